"""Define what the form of an enrolment shows."""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.association.rules.statutory_dates import MembershipPeriod
from secretariat.features.dues.rows.deposits import HeldSurplus
from secretariat.features.dues.rows.enrolment_plans import CallHeadcount
from secretariat.features.dues.rules.class_changes import Lowering
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members.season_rows import SeasonChoice


class SeasonOffer(Struct, frozen=True, kw_only=True):
    """Hold what a season offers, and by party id what the members take in it or would renew with."""

    period: MembershipPeriod
    activity_prices: Mapping[int, Decimal]
    choices: Mapping[int, SeasonChoice]
    enrolled_ids: frozenset[int]
    enrollable_ids: frozenset[int]
    awaits_call: bool  # dues are called, and those of this season are not yet
    is_over: bool
    bracket_rate_ids: frozenset[int]  # the rates whose price depends on the headcount
    measure: SizeMeasure
    headcount: CallHeadcount | None  # in that measure; only for one member, if some rate has brackets
    stopped_on: Mapping[int, date] = msgspec.field(default_factory=dict)  # only for one member, by activity id

    @property
    def can_enrol(self) -> bool:
        """Return whether saving the members' choices also enrols them."""
        return bool(self.enrollable_ids) and not self.enrolled_ids and not self.awaits_call

    def depends_on_headcount(self, edits: Mapping[int, EnrolmentEdit]) -> bool:
        """Return whether the offer is for one member, whose rate has brackets after her edit; those are by party id."""
        if self.headcount is None:
            return False
        ((party_id, choice),) = self.choices.items()
        return party_id in edits and edits[party_id].apply_to(choice).category_id in self.bracket_rate_ids


class EnrolmentDraft(Struct, frozen=True, kw_only=True):
    """Hold by starting year the seasons that the form offers. It opens on ``year``."""

    names: Mapping[int, str]  # by party id, in alphabetical order; empty for a new member
    seasons: Mapping[int, SeasonOffer]
    year: int
    asks_season: bool  # ``year`` is running and the next season is open
    rate_names: Mapping[int, str]
    activity_names: Mapping[int, str]
    currency: str
    today: date
    renewed_ids: frozenset[int] | None = None  # who is ticked at first, if the form is opened to renew

    @property
    def is_renewal(self) -> bool:
        return self.renewed_ids is not None


class FreedMoney(Struct, frozen=True, kw_only=True):
    """Describe where the overpaid money goes when dues are lowered.

    Attributes:
        refundable: By payment id, what is left once ``passed_on`` and ``offered`` are spent.
        refunds: The same sums, by the name of whom they go to.
        passed_on: By debtor's name, what goes to other debts without a question.
        offered: By debtor's name, what saving asks to spend on relatives' debts.
        spent_unless_refunded: By member's name, the part of ``refundable`` that would pay her own other dues.
    """

    refundable: Mapping[int, Decimal] = msgspec.field(default_factory=dict)
    refunds: Mapping[str, Decimal] = msgspec.field(default_factory=dict)
    passed_on: Mapping[str, Decimal] = msgspec.field(default_factory=dict)
    offered: Mapping[str, Decimal] = msgspec.field(default_factory=dict)
    spent_unless_refunded: Mapping[str, Decimal] = msgspec.field(default_factory=dict)


class LoweringQuestion(Struct, frozen=True, kw_only=True):
    """The question by how much dues are lowered for a class that pupils stop, or start during the season.

    Attributes:
        cost: What the class costs all those pupils after discounts. The other amounts are totals too.
        highest_cost: The largest sum that may be typed for each pupil.
        weeks: The weeks that each does not take between ``first_on`` and ``last_on``; None if they differ.
        chosen_amount: What the user's answer takes off; None without an answer.
        kept_cost: The part of ``cost`` that is still charged for a class that was stopped and is resumed.
        is_optional: The class is simply added, so it costs its whole price unless the user says otherwise.
    """

    activity_id: int
    name: str
    is_stop: bool
    pupil_count: int
    cost: Decimal
    highest_cost: Decimal
    weeks_amount: Decimal
    weeks: Lowering | None
    first_on: date
    last_on: date
    chosen_amount: Decimal | None
    kept_cost: Decimal = ZERO
    is_optional: bool = False


class EnrolmentQuote(Struct, frozen=True, kw_only=True):
    """Hold the total of the dues that an enrolment concerns, before and after it is saved."""

    before: Decimal = ZERO
    after: Decimal = ZERO
    amounts: Mapping[int, Decimal] = msgspec.field(
        default_factory=dict
    )  # the new totals, by party id of who holds each due
    holder_ids: Mapping[int, int] = msgspec.field(default_factory=dict)  # by party id, who holds her due
    family_reduction: Decimal = ZERO  # what the family discount has taken off ``after``, before late joining
    relative_amounts: Mapping[str, Decimal] = msgspec.field(default_factory=dict)  # the other dues that change, by name
    received: Decimal = ZERO  # on these dues beforehand, with the cheques that are held
    freed: FreedMoney = msgspec.field(default_factory=FreedMoney)  # only known from a rehearsal
    held_surpluses: tuple[HeldSurplus, ...] = ()  # not received yet, so they cannot be refunded
    has_price: bool = True  # false for a prospect, or while a headcount is missing
    is_protected: bool = False
    is_shared: bool = False  # it also counts other members of the household
    needs_credit_note: bool = False
    lowerings: tuple[LoweringQuestion, ...] = ()  # an unanswered one lowers nothing in ``after``

    @property
    def excess(self) -> Decimal:
        """Return what can be refunded."""
        return sum(self.freed.refundable.values(), ZERO)
