"""Give the family discount to members who are about to be enrolled, and load that of those who are."""

import enum
from collections.abc import Collection, Hashable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.enrolments import load_enrollees, load_later_joiner_ids
from secretariat.features.dues.queries.household_dues import load_related_ids
from secretariat.features.dues.queries.season_prices import SeasonPrices
from secretariat.features.dues.rules.family_discount import FamilyReduction
from secretariat.features.dues.rules.family_offers import CountedEnrolment, FamilyOffer
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.queries.season_members import MAX_FILTERED_PARTIES


class Companions(enum.Enum):
    """Say who is taken to enrol on the same day as a member. Relatives who are enrolled already always count."""

    NOBODY = enum.auto()  # but those who share her due
    CHOSEN = enum.auto()  # the others who are planned with her
    FAMILY = enum.auto()  # all her relatives who are to renew


class FamilyPlanner:
    """Rank members who are not enrolled yet among their relatives. It reads nothing without a family discount."""

    def __init__(self, session: Session, prices: SeasonPrices, members: Iterable[Enrollee]) -> None:
        self._session = session
        self._prices = prices
        self._enrolled: dict[int | None, list[Enrollee]] = {}  # by household id
        self._dues: dict[int, Due] = {}  # by party id

        party_ids = [member.party_id for member in members if member.household_id is not None]
        self._is_needed = prices.family_discount is not None and bool(party_ids)
        if self._is_needed:
            self._load_relatives(party_ids)

    def _load_relatives(self, party_ids: Collection[int]) -> None:
        """Load at least the enrollees of some members' families. One whose due was cancelled counts for nothing."""
        terms = self._prices.terms
        conditions = [Enrolment.year == terms.year]
        if len(party_ids) <= MAX_FILTERED_PARTIES:
            conditions.append(Enrolment.party_id.in_(load_related_ids(self._session, terms.year, party_ids)))

        dues = select(Enrolment.party_id, Due).join(Due, Due.id == Enrolment.due_id)
        self._dues = dict(self._session.execute(dues.where(Due.cancelled_on.is_(None), *conditions)).all())

        for enrolment, member in load_enrollees(self._session, terms.priced_on, *conditions).items():
            if (enrolment.due_id is None or member.party_id in self._dues) and self._prices.takes_part(member):
                for household_id in member.household_ids:
                    self._enrolled.setdefault(household_id, []).append(member)

    def add_reductions(
        self, groups: Mapping[Hashable, list[Enrollee]], companions: Companions
    ) -> Mapping[Hashable, list[Enrollee]]:
        """Return the groups of members who would owe one due, with their family reductions and ranks."""
        if not self._is_needed:
            return groups

        reductions: dict[int, FamilyReduction] = {}
        for newcomers in self._list_joint_enrolments(groups.values(), companions):
            ranked = {other.party_id: other for member in newcomers for other in self._list_relatives(member)}
            ranked |= {member.party_id: member for member in newcomers}
            reductions |= self._prices.compute_family_reductions(ranked.values(), self._dues)

        def reduce(member: Enrollee) -> Enrollee:
            reduction = reductions.get(member.party_id, FamilyReduction())
            return replace(member, family_reduction=reduction.amount, family_rank=reduction.rank)

        return {key: [reduce(member) for member in group] for key, group in groups.items()}

    def _list_joint_enrolments(
        self, groups: Iterable[list[Enrollee]], companions: Companions
    ) -> Iterable[list[Enrollee]]:
        """Return the lists of members who are ranked together."""
        if companions is Companions.NOBODY:
            return groups

        absent_ids: Collection[int] = ()
        if companions is Companions.FAMILY:
            absent_ids = load_later_joiner_ids(self._session, self._prices.terms.year)
        return [[member for group in groups for member in group if member.party_id not in absent_ids]]

    def _list_relatives(self, member: Enrollee) -> list[Enrollee]:
        return self._enrolled.get(member.household_id, [])

    def build_offer(self, group: Sequence[Enrollee]) -> FamilyOffer | None:
        """Build the offer of those who would owe one due; None without a family or a family discount."""
        rule = self._prices.family_discount
        if rule is None or group[0].household_id is None:
            return None

        first_on = min(member.enrolled_on or date.min for member in group)
        existing = []
        for relative in self._list_relatives(group[0]):
            due = self._dues.get(relative.party_id)
            may_follow = (relative.enrolled_on or date.min) >= first_on and not relative.is_family_reduction_fixed
            counted = self._count(relative)
            existing.append(replace(counted, due_id=due.id) if due and may_follow else counted)

        return FamilyOffer(
            year=self._prices.terms.year,
            rule=rule,
            currency=self._prices.currency,
            new=tuple(self._count(member) for member in group),
            existing=tuple(existing),
        )

    def _count(self, member: Enrollee) -> CountedEnrolment:
        return CountedEnrolment(
            price=self._prices.build_family_price(member, self._dues.get(member.party_id)),
            reduction=member.family_reduction,
            late_share=self._prices.compute_late_share(member),
        )


def load_family_reductions(session: Session, year: int) -> dict[int, Decimal]:
    """Load by party id the family reductions of a season's enrolments, before late joining; none is zero."""
    query = select(Enrolment.party_id, Enrolment.family_reduction).where(Enrolment.year == year)
    return dict(session.execute(query.where(Enrolment.family_reduction > ZERO)).all())
