"""Give the family discount to members who are about to be enrolled."""

import enum
from collections.abc import Hashable, Mapping, Sequence
from dataclasses import replace

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.enrolments import load_enrollees, load_later_joiner_ids
from secretariat.features.dues.queries.household_dues import load_related_ids
from secretariat.features.dues.queries.season_prices import SeasonPrices
from secretariat.features.dues.rules.family_discount import FamilyReduction
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.members.queries.season_members import MAX_FILTERED_PARTIES


class Companions(enum.Enum):
    """Say who is taken to enrol on the same day as a member. Relatives who are enrolled already always count."""

    NOBODY = enum.auto()  # but those who share her due
    CHOSEN = enum.auto()  # the others who are planned with her
    FAMILY = enum.auto()  # all her relatives who are to renew


def add_family_reductions(
    session: Session, prices: SeasonPrices, groups: Mapping[Hashable, list[Enrollee]], companions: Companions
) -> dict[Hashable, list[Enrollee]]:
    """Return the groups of members who would owe one due, with their family reductions and ranks."""
    newcomers = [member for group in groups.values() for member in group if member.household_ids]
    if not newcomers:
        return dict(groups)
    enrolled, charged = _load_enrolled_relatives(session, prices, newcomers)

    if companions is Companions.NOBODY:
        reductions = {}
        for group in groups.values():
            relatives = enrolled.get(group[0].household_id, [])
            reductions |= prices.compute_family_reductions([*relatives, *group], charged)
    else:
        if companions is Companions.FAMILY:
            later_ids = load_later_joiner_ids(session, prices.terms.year)
            newcomers = [member for member in newcomers if member.party_id not in later_ids]
        by_id = {member.party_id: member for family in (*enrolled.values(), newcomers) for member in family}
        reductions = prices.compute_family_reductions(by_id.values(), charged)

    def reduce(member: Enrollee) -> Enrollee:
        reduction = reductions.get(member.party_id, FamilyReduction())
        return replace(member, family_reduction=reduction.amount, family_rank=reduction.rank)

    return {key: [reduce(member) for member in group] for key, group in groups.items()}


def _load_enrolled_relatives(
    session: Session, prices: SeasonPrices, members: Sequence[Enrollee]
) -> tuple[dict[int | None, list[Enrollee]], dict[int, Due]]:
    """Load at least the enrollees of some members' families, by household id, and their dues by party id.

    An enrolment whose due was cancelled counts as none.
    """
    year = prices.terms.year
    conditions = [Enrolment.year == year]
    if len(members) <= MAX_FILTERED_PARTIES:
        related_ids = load_related_ids(session, year, [member.party_id for member in members])
        conditions.append(Enrolment.party_id.in_(related_ids))

    dues = select(Enrolment.party_id, Due).join(Due, Due.id == Enrolment.due_id)
    charged = dict(session.execute(dues.where(Due.cancelled_on.is_(None), *conditions)).all())

    by_household: dict[int | None, list[Enrollee]] = {}
    for enrolment, member in load_enrollees(session, prices.terms.priced_on, *conditions).items():
        if enrolment.due_id is None or member.party_id in charged:
            for household_id in member.household_ids:
                by_household.setdefault(household_id, []).append(member)
    return by_household, charged
