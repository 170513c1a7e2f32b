"""Load the recipients of letters about an event, with each participant's own address."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_
from secretariat.core.postal_addresses import PostalAddress, get_address_country
from secretariat.core.text_normalization import normalize
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_association_detail
from secretariat.features.events.models import Registration
from secretariat.features.members.models import Party
from secretariat.features.members.queries.addressees import FamilyDirectory, MemberEmailResolver, build_addressee
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules import Channel
from secretariat.features.members.rules.name_parsing import split_full_name


def load_participant_recipients(session: Session, event_id: int, on: date) -> dict[int, MemberAddressee]:
    """Load the letter recipients of an event by registration id.

    Guests who are not in the directory can only be reached by e-mail.
    """
    mailboxes, home = MemberEmailResolver(session, on), get_address_country(load_association_detail(session).address)
    organisation = alias(Party, "organisation")
    query = (
        select(Registration, Party, organisation)
        .outerjoin(Party, Party.id == Registration.person_id)
        .outerjoin(organisation, organisation.id == Registration.organisation_id)
        .where(Registration.event_id == event_id)
    )
    recipients = {
        row.id: build_guest_recipient(-row.id, row.name, row.email, row.organisation_name)
        if person is None
        else build_addressee(
            person,
            number="",
            email=row.email
            or mailboxes.get_person_email(person.id, person.email, row.organisation_id)
            or (mailboxes.get_organisation_email(employer.id, employer.email) if employer else ""),
            people=(),
            postal=None,
            home=home,
            organisation=employer,
        )
        for row, person, employer in session.execute(query)
    }
    families = FamilyDirectory(session, on)
    return {key: families.route(reader) if reader.party_id > 0 else reader for key, reader in recipients.items()}


def load_guest_emails(session: Session) -> dict[int, str]:
    """Load the e-mail addresses of the guests who are not in the directory, by the receivable id of their place."""
    query = select(Registration.receivable_id, Registration.email).filter_by(person_id=None, organisation_id=None)
    return {id_: email for id_, email in session.execute(query.where(Registration.receivable_id.is_not(None))) if id_}


def build_guest_recipient(key: int, full_name: str, email: str, organisation: str = "") -> MemberAddressee:
    """Build the recipient for a guest known only by name and e-mail; ``key`` is a negative stand-in id."""
    name = split_full_name(full_name)
    return MemberAddressee(
        party_id=key,
        number="",
        name=full_name,
        sort_key=normalize(f"{name.last_name} {name.first_name}"),
        is_organisation=False,
        civility=name.civility,
        first_name=name.first_name,
        last_name=name.last_name,
        function="",
        representative=organisation,
        channel=Channel.EMAIL,
        email=email,
        address=PostalAddress(),
        address_lines=(),
        address_problem=(N_("has no e-mail address"), {}),
    )
