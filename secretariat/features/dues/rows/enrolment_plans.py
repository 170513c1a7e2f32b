"""Define the terms of a season, and the plans of enrolments and of the payments that make them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from secretariat.features.dues.rows.campaigns import CampaignPreview, UncallableMember
from secretariat.features.dues.rows.dues import DuesTotal
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.settlement import Charge, DuesOrigin, Prorata
from secretariat.features.dues.rules.shares import DueShare
from secretariat.features.ledger.rules.kinds import ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class SeasonTerms:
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

    @property
    def is_past_club_season(self) -> bool:
        """Return whether the season is over, and has prices and automatic dues."""
        return self.ends_on < self.today and self.origin is DuesOrigin.AUTOMATIC and self.scale_id is not None

    @property
    def priced_on(self) -> date:
        """Return the date of the headcounts and ages that count."""
        return self.called_on if self.origin is DuesOrigin.CALL else min(self.today, self.ends_on)


@dataclass(frozen=True, slots=True, kw_only=True)
class PlannedDue:
    """Hold what enrolling one member, or those who share a household rate, would cost.

    The scale's rule named ``reduction`` deducts ``taken_off`` from ``amount``. With ``due_id``, the enrollees join
    their household's existing due and ``amount`` is what they add to it. ``shares`` add up to ``owed``.
    """

    enrollees: tuple[Enrollee, ...]
    holder: Enrollee
    year: int  # the season's starting year
    label: str
    category: str
    headcount: int | None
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
        has_priced_activity = any(any(member.activities.values()) for member in self.enrollees)
        return not (self.full_amount or self.amount or has_priced_activity or self.due_id)


@dataclass(frozen=True, slots=True, kw_only=True)
class EnrolmentPlan:
    """Hold the dues to create, sorted by member name, those who would pay nothing, and those without a price.

    For members without a headcount, ``by_price`` gives the possible dues by (party id, bracket price).
    """

    terms: SeasonTerms
    currency: str
    dues: tuple[PlannedDue, ...] = ()
    free: tuple[PlannedDue, ...] = ()
    left_out: tuple[UncallableMember, ...] = ()
    unpriced: tuple[Enrollee, ...] = ()  # the same members as ``left_out``
    by_price: Mapping[tuple[int, Decimal], PlannedDue] = field(default_factory=dict)

    @property
    def by_party(self) -> dict[int, PlannedDue]:
        """Return the plan of each member who has a price, free ones included; a household's members share one."""
        return {party_id: due for due in (*self.dues, *self.free) for party_id in due.party_ids}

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


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpectedDue:
    """Hold a planned due as a charge with an ``ExpectedDueId``.

    The credit that enrolling would use counts as paid on it. For those who join their household's due, the charge
    includes what is left to pay on that due.
    """

    plan: PlannedDue
    charge: Charge


@dataclass(frozen=True, slots=True, kw_only=True)
class FullPaymentChoices:
    """Hold the housemates whom the user unticked and the earlier seasons whose debts she ticked.

    Those who share a household rate are renewed together; ``with_housemates`` adds those who have their own rate.
    With ``for_debts``, all that is owed today is paid, whatever its season, and nobody is enrolled.
    """

    left_out_ids: frozenset[int] = frozenset()
    kept_ids: frozenset[int] = frozenset()  # housemates whose open dues are paid too, unless they are left out
    debt_years: frozenset[int] = frozenset()  # starting years
    with_season: bool = True  # false to pay only earlier debts
    with_housemates: bool = False
    for_debts: bool = False

    @property
    def paid_housemate_ids(self) -> frozenset[int]:
        """Return the housemates who are paid for if they are enrolled already."""
        return self.kept_ids - self.left_out_ids


SEASON_CHOICES = FullPaymentChoices(with_housemates=True)
DEBT_CHOICES = FullPaymentChoices(for_debts=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class FullPaymentPlan:
    """Hold the payments and enrolments to record, and what the user may tick or untick.

    Seasons are given by their starting year.
    """

    charges: Mapping[int, Sequence[Charge]]  # by payer; a household's due is under one of its members
    renewals: Sequence[ExpectedDue]
    names: Mapping[int, str]  # of the chosen members who are concerned, by party id
    housemates: Mapping[int, str]  # who can be renewed with them, ticked or not
    owing_housemates: Mapping[int, str]  # who are enrolled and owe for the season, ticked or not
    debts: Mapping[int, Decimal]  # by earlier season, ticked or not
    season_years: Sequence[int]  # of what is to pay apart from those, ticked or not
    labels: Mapping[int, str]  # of the seasons, by year
    currency: str

    @property
    def total(self) -> Decimal:
        return sum((charge.balance for charges in self.charges.values() for charge in charges), ZERO)

    @property
    def credit_used(self) -> Decimal:
        return sum((due.charge.paid for due in self.renewals), ZERO)

    @property
    def years(self) -> list[int]:
        return sorted({charge.year for charges in self.charges.values() for charge in charges})
