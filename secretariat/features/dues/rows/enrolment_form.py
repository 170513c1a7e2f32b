"""Define what the form of an enrolment shows."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.features.association.rules.statutory_dates import MembershipPeriod
from secretariat.features.dues.rows.deposits import HeldSurplus
from secretariat.features.dues.rows.enrolment_plans import CallHeadcount
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.season_rows import SeasonChoice


@dataclass(frozen=True, slots=True, kw_only=True)
class SeasonOffer:
    """Hold what a season offers, and by party id what the members take in it or would renew with."""

    period: MembershipPeriod
    activity_prices: Mapping[int, Decimal]
    choices: Mapping[int, SeasonChoice]
    enrolled_ids: frozenset[int]
    can_enrol: bool  # none of them is enrolled, and some can be
    is_over: bool
    bracket_rate_ids: frozenset[int]  # the rates whose price depends on the headcount
    headcount: CallHeadcount | None  # only for one member, if some rate has brackets

    @property
    def discounts(self) -> set[Discount | None]:
        """Return the members' distinct discounts, with None for those who have none."""
        return {choice.discount for choice in self.choices.values()}

    @property
    def has_mixed_discounts(self) -> bool:
        """Return whether the members' discounts differ, so that one field cannot show them."""
        return len(self.discounts) > 1


@dataclass(frozen=True, slots=True, kw_only=True)
class EnrolmentDraft:
    """Hold by starting year the seasons that the form offers. It opens on ``year``."""

    party_ids: tuple[int, ...]  # empty for a new member
    name: str  # of the first of them
    seasons: Mapping[int, SeasonOffer]
    year: int
    asks_season: bool  # ``year`` is running and the next season is open
    rate_names: Mapping[int, str]
    activity_names: Mapping[int, str]
    currency: str
    today: date

    @property
    def is_for_new_member(self) -> bool:
        return not self.party_ids

    @property
    def is_for_several_members(self) -> bool:
        return len(self.party_ids) > 1

    @property
    def next_year(self) -> int:
        """Return the starting year of the season after ``year``, which is the other choice with ``asks_season``."""
        return self.year + 1


@dataclass(frozen=True, slots=True, kw_only=True)
class EnrolmentQuote:
    """Hold the total of the dues that an enrolment concerns, before and after it is saved."""

    before: Decimal = ZERO
    after: Decimal = ZERO
    excess: Decimal = ZERO  # received beyond the new amount
    held_surpluses: tuple[HeldSurplus, ...] = ()  # not received yet, so they cannot be refunded
    has_price: bool = True  # false for a prospect, or while a headcount is missing
    is_protected: bool = False
    is_shared: bool = False  # it also counts other members of the household
    cancels_invoice: bool = False
