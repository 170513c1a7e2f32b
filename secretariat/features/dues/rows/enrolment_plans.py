"""Define the terms of a season, and the plans of enrolments."""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.dues.rows.campaigns import CampaignPreview, UncallableMember
from secretariat.features.dues.rows.dues import DuesTotal
from secretariat.features.dues.rules.family_offers import FamilyOffer
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.settlement import Charge, DuesOrigin, Prorata
from secretariat.features.dues.rules.shares import DueShare
from secretariat.features.ledger.rules.kinds import ZERO


class SeasonTerms(Struct, frozen=True, kw_only=True):
    """Hold the dates, scale and prorata with which members are enrolled for the season that starts in ``year``."""

    year: int
    label: str
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    scale_id: int | None
    prorata: Prorata
    origin: DuesOrigin
    today: date
    is_closed: bool = False
    last_day_to_pay: date | None = None  # a club's first day, or the due date of the call; None before a call
    renewed_on: date | None = None  # the date of an enrolment made before its season
    listed_on: date | None = None  # the one date of the enrolments that a list makes, so that relatives rank by price
    members_on: date | None = None  # those who left after this day can still be enrolled

    @property
    def is_past_club_season(self) -> bool:
        """Return whether the season is over, and has prices and automatic dues."""
        return self.ends_on < self.today and self.origin is DuesOrigin.AUTOMATIC and self.scale_id is not None

    @property
    def priced_on(self) -> date:
        """Return the date of the headcounts and ages that count."""
        if self.origin is DuesOrigin.CALL:
            return self.called_on
        return min(self.today if self.origin is DuesOrigin.AUTOMATIC else self.called_on, self.ends_on)

    def get_enrolment_date(self, joined_on: date | None) -> date:
        """Return the date of a member's enrolment on these terms: never before she joins, unless it is made early."""
        return self.listed_on or self.renewed_on or min(max(self.called_on, joined_on or date.min), self.today)


class CallHeadcount(Struct, frozen=True, kw_only=True):
    """Hold the headcount or turnover that prices a member's due, None if it is unknown, and the day of the call."""

    count: int | None
    counted_on: date


class PlannedDue(Struct, frozen=True, kw_only=True):
    """Hold what enrolling one member, or those who share a household rate, would cost.

    The scale's rule named ``reduction`` deducts ``taken_off`` from ``amount``. With ``due_id``, the enrollees join
    their household's existing due and ``amount`` is what they add to it. ``shares`` add up to ``owed``.
    ``family_reduction`` is what the family discount has taken off ``amount``, after late joining.
    """

    enrollees: tuple[Enrollee, ...]
    holder: Enrollee
    year: int  # the season's starting year
    label: str
    category: str
    headcount: int | None
    turnover: int | None
    bracket: str
    full_amount: Decimal
    amount: Decimal
    starts_on: date
    ends_on: date
    due_on: date
    shares: tuple[DueShare, ...]
    reduction: str = ""
    reduction_percent: int | None = None
    taken_off: Decimal = ZERO
    family_reduction: Decimal = ZERO
    family_offer: FamilyOffer | None = None  # only where each due is planned alone
    due_id: int | None = None

    @property
    def party_id(self) -> int:
        return self.enrollees[0].party_id

    @property
    def party_ids(self) -> tuple[int, ...]:
        return tuple(member.party_id for member in self.enrollees)

    @property
    def owed(self) -> Decimal:
        return self.amount - self.taken_off

    @property
    def is_free(self) -> bool:
        """Return whether nothing is charged even before a discount, in which case no due is created."""
        has_priced_activity = any(any(member.charged_activities.values()) for member in self.enrollees)
        return not (self.full_amount or self.amount or has_priced_activity or self.due_id)


class EnrolmentPlan(Struct, frozen=True, kw_only=True):
    """Hold the dues to create, sorted by member name, those who would pay nothing, and those without a price.

    For members without a headcount, ``by_price`` gives the possible dues by (party id, bracket price).
    """

    currency: str
    dues: tuple[PlannedDue, ...] = ()
    free: tuple[PlannedDue, ...] = ()
    left_out: tuple[UncallableMember, ...] = ()
    unpriced: tuple[Enrollee, ...] = ()  # the same members as ``left_out``
    by_price: Mapping[tuple[int, Decimal], PlannedDue] = msgspec.field(default_factory=dict)

    @property
    def by_party(self) -> dict[int, PlannedDue]:
        """Return the plan of each member who has a price, free ones included; a household's members share one."""
        return {party_id: due for due in (*self.dues, *self.free) for party_id in due.party_ids}

    @property
    def party_ids(self) -> set[int]:
        """Return the party ids of all its members, with or without a price."""
        return {*self.by_party, *(member.party_id for member in self.unpriced)}

    @property
    def exempt_ids(self) -> frozenset[int]:
        return frozenset(party_id for due in self.free for party_id in due.party_ids)

    def build_preview(self) -> CampaignPreview:
        """Summarise the planned dues as counts and totals, overall and by category."""
        by_category: dict[str, DuesTotal] = {}
        for due in self.dues:
            total = by_category.get(due.category, DuesTotal())
            by_category[due.category] = DuesTotal(amount=total.amount + due.owed, count=total.count + 1)

        taken_off = [due.taken_off for due in self.dues if due.taken_off]
        return CampaignPreview(
            count=len(self.dues),
            exempt_count=len(self.exempt_ids),
            total=sum((due.owed for due in self.dues), ZERO),
            reductions=DuesTotal(amount=sum(taken_off, ZERO), count=len(taken_off)),
            currency=self.currency,
            reduced_count=sum(due.amount < due.full_amount for due in self.dues),
            left_out=self.left_out,
            by_category=by_category,
        )


class ExpectedDue(Struct, frozen=True, kw_only=True):
    """Hold a planned due as a charge with an ``ExpectedDueId``.

    The credit that enrolling would use counts as paid on it. For those who join their household's due, the charge
    includes what is left to pay on that due.
    """

    plan: PlannedDue
    charge: Charge
