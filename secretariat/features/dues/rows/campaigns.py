"""Define the rows of campaigns: their totals, their previews, and the drafts of the next one."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from fractions import Fraction

import msgspec

from secretariat.core.errors import UserError
from secretariat.core.structs import Struct
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.rows.dues import DueRow, DuesTotal
from secretariat.features.dues.rows.scales import ScaleRow
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.rules.settlement import DuesOrigin, Prorata
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.discounts import Discount


class CampaignRow(Struct, frozen=True, kw_only=True):
    """Hold a dues campaign for lists and selectors."""

    id: int
    version: int
    year: int  # the season's starting year
    label: str
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    sent_on: date | None
    closed_on: date | None
    origin: DuesOrigin = DuesOrigin.CALL

    @property
    def is_automatic(self) -> bool:
        """Return whether the members owe this year's dues without a call."""
        return self.origin is DuesOrigin.AUTOMATIC

    @property
    def is_open(self) -> bool:
        return self.closed_on is None


class CampaignFigures(Struct, frozen=True, kw_only=True):
    """Hold a campaign's called, collected, upcoming and overdue totals as of a date.

    ``collected.count`` counts the dues paid in full; ``partly_count`` those paid in part, late or not.
    """

    called: DuesTotal
    collected: DuesTotal
    to_come: DuesTotal
    late: DuesTotal
    partly_count: int
    held: Decimal = ZERO  # the part of ``to_come`` that cheques kept for later cover

    def apply_change(self, removed: CampaignFigures, added: CampaignFigures) -> CampaignFigures:
        """Return new campaign totals with ``removed`` subtracted and ``added`` added."""
        return CampaignFigures(
            called=self.called.apply_change(removed.called, added.called),
            collected=self.collected.apply_change(removed.collected, added.collected),
            to_come=self.to_come.apply_change(removed.to_come, added.to_come),
            late=self.late.apply_change(removed.late, added.late),
            partly_count=self.partly_count - removed.partly_count + added.partly_count,
            held=self.held - removed.held + added.held,
        )

    @property
    def share(self) -> Fraction:
        """Return the collected fraction, rounded down to a whole percent so that 100 % means fully paid."""
        ratio = Fraction(self.collected.amount) / Fraction(self.called.amount) if self.called.amount else Fraction(1)
        return Fraction(int(ratio * 100), 100)


class CampaignStatus(Struct, frozen=True, kw_only=True):
    """A campaign among the others, and who is left to call; ``campaign`` is None if there is none."""

    campaign: CampaignRow | None
    campaigns: tuple[CampaignRow, ...]
    uncalled_count: int
    has_members: bool


class CampaignDetail(CampaignStatus, frozen=True, kw_only=True):
    """A campaign with its dues as of a date."""

    figures: CampaignFigures
    rows: tuple[DueRow, ...]
    currency: str
    on: date


class UncallableMember(Struct, frozen=True, kw_only=True):
    """Hold an active member whose dues cannot be computed, with the error to fix."""

    party_id: int
    membership_id: int
    number: str
    name: str
    problem: UserError


class CampaignPreview(Struct, frozen=True, kw_only=True):
    """Hold the totals that a campaign would call; ``by_category`` is keyed by category name."""

    count: int
    total: Decimal
    exempt_count: int
    reduced_count: int
    left_out: tuple[UncallableMember, ...]
    by_category: Mapping[str, DuesTotal] = msgspec.field(default_factory=dict)
    reductions: DuesTotal = msgspec.field(default_factory=DuesTotal)  # already deducted from the other amounts
    currency: str = "EUR"


class CampaignDraft(Struct, frozen=True, kw_only=True):
    """Hold the default values of a new campaign; ``scale_id`` is None if there is no scale."""

    year: int  # the season's starting year
    label: str
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    scale_id: int | None
    prorata: Prorata
    scales: tuple[ScaleRow, ...]
    currency: str


class RenewableDiscount(Struct, frozen=True, kw_only=True):
    """Hold a member's discount that a new season may keep. It ``is_proposed`` unless it was typed for one season."""

    party_id: int
    name: str
    discount: Discount
    is_proposed: bool


class SeasonDraft(Struct, frozen=True, kw_only=True):
    """Hold the season to prepare, with the rates that apply to it so far and the number of members who stay."""

    period: MembershipPeriod
    previous: MembershipPeriod
    has_begun: bool
    is_over: bool
    rates: tuple[Rate, ...]
    member_count: int
    currency: str
    late_joining: LateJoining
    family_discount: FamilyDiscount | None
    taxation: Taxation | None
    activities: tuple[PricedActivity, ...]
    discounts: tuple[RenewableDiscount, ...]  # empty once the season has its own prices
    stop_days: Mapping[int, date]  # by activity id, the classes stopped in the previous season and not offered again
    stopped_classes: tuple[PricedActivity, ...]  # the same, with their last prices
