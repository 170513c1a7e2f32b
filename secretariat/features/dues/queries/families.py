"""Group members by family, for payments that may be made together."""

from collections.abc import Collection, Hashable, Sequence
from datetime import date

from sqlalchemy.orm import Session

from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.households import load_household_ids
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES
from secretariat.features.members.rules.family_mail import HomeKey


def group_by_family(session: Session, party_ids: Sequence[int], on: date) -> list[list[int]]:
    """Group the parties who share a household or a dues letter, those who pay in their own name on a date first."""
    if len(party_ids) <= 1:
        return [[party_id] for party_id in party_ids]

    links = _load_family_links(session, party_ids, on)
    group_by_link: dict[Hashable, set[int]] = {}
    for party_id in party_ids:
        group = {party_id}.union(*(group_by_link.get(link, ()) for link in links[party_id]))
        for member_id in group:
            group_by_link.update(dict.fromkeys(links[member_id], group))

    families: dict[int, list[int]] = {}  # by lowest party id
    for party_id in party_ids:
        families.setdefault(min(group_by_link[party_id]), []).append(party_id)

    adults = PayingAdults(session, party_ids)
    return [sorted(family, key=lambda id_: adults.find(id_, on) is not None) for family in families.values()]


def _load_family_links(session: Session, party_ids: Collection[int], on: date) -> dict[int, list[Hashable]]:
    """Load by party id what a party may share with relatives: its id, household, envelope and e-mail address."""
    household_ids = load_household_ids(session)
    readers = load_addressees(session, on, DUES_RECIPIENT_ROLES, party_ids, with_non_members=True)

    links: dict[int, list[Hashable]] = {}
    for party_id, reader in readers.items():
        links[party_id] = [party_id]
        if party_id in household_ids:
            links[party_id].append(HomeKey(household_id=household_ids[party_id]))
        if reader.family is None:  # organisations never share a letter
            continue

        links[party_id].append(reader.family.home_key)
        if reader.email:
            links[party_id].append(reader.email.casefold())
    return links
