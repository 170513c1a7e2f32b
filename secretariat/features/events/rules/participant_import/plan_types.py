"""Define the context, the user's answers and the resulting plan of a participant import."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from decimal import Decimal

import msgspec

from secretariat.core.structs import Struct
from secretariat.core.text_normalization import name_key, split_words
from secretariat.features.events.rules.events import CHARGED_STATES, RegistrationState
from secretariat.features.events.rules.participant_import.match_types import (
    ParticipantCandidate,
    ParticipantMatch,
    ParticipantMatchReason,
)
from secretariat.features.events.rules.participant_import.participant_line import ParticipantLine
from secretariat.features.events.rules.tickets import (
    ZERO,
    EventPrices,
    ParticipantPriceCategory,
    PriceSource,
    RegistrationChannel,
    TicketPaymentEntry,
    choose_price_category,
)
from secretariat.importing.left_out import LeftOutAmount

RegistrationKey = int | str
"""The id of an existing registration, or that of the line which creates one."""

_GUEST_TARIFF_WORDS = frozenset(("non", "invite", "invites", "guest"))
_MEMBER_TARIFF_WORDS = frozenset(("adherent", "adherents", "membre", "membres", "member"))
_GENERIC_TARIFF_WORDS = _GUEST_TARIFF_WORDS | _MEMBER_TARIFF_WORDS | {"tarif", "billet", "place", "ticket", "e", "s"}


class ParticipantImportAction(enum.StrEnum):
    """List the actions for an imported line, and the reasons for skipping it."""

    CHOOSE = "choose"
    REGISTER = "register"
    WAIT = "wait"
    PRESENT = "present"
    UPDATE = "update"
    WITHDRAW = "withdraw"
    ALREADY = "already"
    TWICE = "twice"
    WITHDRAWN = "withdrawn"
    CANCELLED = "cancelled"
    DECLINED = "declined"
    ELSEWHERE = "elsewhere"
    NOBODY = "nobody"
    ERASED = "erased"
    SUPERSEDED = "superseded"
    UNANSWERED = "unanswered"
    UNCLEAR = "unclear"


ADDING_ACTIONS = frozenset(
    {ParticipantImportAction.REGISTER, ParticipantImportAction.WAIT, ParticipantImportAction.PRESENT}
)


class PlannedRegistration(Struct, frozen=True, kw_only=True):
    """Hold an existing registration (with an ``id``) or one to create, identified by ``key``.

    ``paid`` counts the held cheques, as a list does. ``by_ticket`` is the amount recorded per ticket. ``at_bank`` is
    the part of ``paid`` known only from a ticket site's statement lines. ``refunds`` were made before this import.
    ``by_hand`` are payments recorded without a ticket, which may turn out to be for one. ``listed_state`` and
    ``listed_at`` are the last answer that a list gave, and its time.
    """

    key: RegistrationKey
    participant: ParticipantCandidate
    id: int | None = None
    email: str = ""
    is_payers_email: bool = False
    state: RegistrationState
    price: Decimal = ZERO
    price_source: PriceSource = PriceSource.RATE
    paid: Decimal = ZERO
    at_bank: Decimal = ZERO
    by_ticket: Mapping[str, Decimal] = msgspec.field(default_factory=dict)
    refunds: tuple[TicketPaymentEntry, ...] = ()
    by_hand: tuple[TicketPaymentEntry, ...] = ()
    ticket: str = ""
    ticket_type: str = ""
    options: Mapping[str, str] = msgspec.field(default_factory=dict)
    note: str = ""
    channel: RegistrationChannel = RegistrationChannel.TYPED
    registered_on: date | None = None
    first_paid_on: date | None = None
    listed_state: RegistrationState | None = None
    listed_at: datetime | None = None
    is_erased: bool = False

    @property
    def own_email(self) -> str:
        return "" if self.is_payers_email else self.email.lower()

    def is_paid_by_other_means(self, line: ParticipantLine) -> bool:
        """Return whether the place has payments without a ticket, none of which can be that of a line."""
        return bool(line.paid and self.by_hand) and all(line.has_other_means(paid.method) for paid in self.by_hand)

    def get_refund_day(self, line: ParticipantLine) -> date | None:
        """Return the day of a negative line; None if the file dates it like the sale, or not at all."""
        day = line.ordered_on
        if line.is_given_back and day and self.first_paid_on and day > self.first_paid_on:
            return day
        return None

    @property
    def paid_before_refunds(self) -> Decimal:
        """Return what the place has received, which a list that knows of no refund still says."""
        return self.paid - sum(refund.amount for refund in self.refunds)

    @property
    def is_imported(self) -> bool:
        return self.channel is RegistrationChannel.FILE

    @property
    def left(self) -> Decimal:
        """Return the amount left to pay: negative if overpaid, zero if the registration is not charged."""
        return self.price - self.paid if self.state in CHARGED_STATES else ZERO


class ParticipantImportContext(Struct, frozen=True, kw_only=True):
    """Hold the matched lines of a participant list and the event's state as of ``today``.

    ``price_categories`` is keyed by (party id, order date), guests omitted. ``visits`` counts the events that each
    person attended in the last year. ``decimals`` are those of the currency.
    """

    lines: Sequence[ParticipantMatch]
    registrations: Sequence[PlannedRegistration] = ()
    prices: EventPrices = msgspec.field(default_factory=EventPrices)
    decimals: int = 2
    today: date
    is_over: bool = False
    price_categories: Mapping[tuple[int | None, date], ParticipantPriceCategory] = msgspec.field(default_factory=dict)
    visits: Mapping[int | None, int] = msgspec.field(default_factory=dict)

    def get_order_date(self, line: ParticipantLine) -> date:
        """Return the order date of a line, or today if it is missing or in the future."""
        return min(line.ordered_on or self.today, self.today)

    def get_payment_date(self, line: ParticipantLine) -> date:
        """Return the date of a line's payment, by default that of its order."""
        return line.paid_on or self.get_order_date(line)

    def get_price_category(self, candidate: ParticipantCandidate, line: ParticipantLine) -> ParticipantPriceCategory:
        """Return whether a candidate is priced as a member, late member or guest on the order date."""
        parties = (candidate.organisation_id, candidate.person_id)
        return choose_price_category(self.price_categories.get((id_, self.get_order_date(line))) for id_ in parties)

    def compute_price(self, line: ParticipantLine, price_category: ParticipantPriceCategory) -> tuple[Decimal, str]:
        """Return (price after discount, ticket type name) for a line; the name is empty for standard prices.

        A ticket sold at neither the member nor the guest price is taken as a ticket type created on the ticket site,
        unless its name only refers to members or guests. A ticket that an order paid leaves nothing owed.
        """
        prices = self.prices
        ticket_type = ""
        base_price = prices.get_base_price(price_category, line.ticket_type)
        is_named = not _GENERIC_TARIFF_WORDS.issuperset(split_words(line.ticket_type))
        is_of_site = not (prices.member or prices.guest) or bool(is_named and line.ticket)
        if event_ticket_type := prices.find_ticket_type(line.ticket_type):
            ticket_type = event_ticket_type.name
        elif is_of_site and (line.total or line.amount) not in (None, prices.member, prices.guest):
            base_price = line.amount or ZERO
            ticket_type = line.ticket_type

        if line.total is not None:
            return line.total, ticket_type
        if line.amount is not None and line.states_price:
            base_price = line.amount
        elif line.amount is not None and _is_priced_by_order(line):
            # The list of members may come later, so who is a member must not change the price.
            is_raised = self.is_member_at_guest_price(line, price_category)
            base_price = line.amount if is_raised else min(base_price, line.amount)

        sold = set(map(name_key, line.extras))
        unpriced_options = {
            question: answer for question, answer in line.options.items() if name_key(question) not in sold
        }
        options_price = prices.compute_options_price(unpriced_options) + sum(line.extras.values(), ZERO)
        return max(ZERO, base_price + options_price - line.discount), ticket_type

    def find_price_source(self, line: ParticipantLine, price_category: ParticipantPriceCategory) -> PriceSource:
        """Return what sets a line's price. As in the form, a listed price that is the event's keeps following it."""
        if not line.states_price:
            return PriceSource.RATE if line.amount is None else PriceSource.ORDER
        price, ticket_type = self.compute_price(line, price_category)
        rate = self.prices.compute_price(price_category, ticket_type, line.options)
        return PriceSource.RATE if price == rate and not line.ticket else PriceSource.ORDER

    def is_member_at_guest_price(self, line: ParticipantLine, price_category: ParticipantPriceCategory) -> bool:
        """Return whether an order charged a member more than her price, and no more than a guest's."""
        includes_options = line.is_final_price and self.prices.compute_options_price(line.options)
        if line.amount is None or includes_options or not _is_priced_by_order(line):
            return False
        guest_price = self.prices.get_base_price(ParticipantPriceCategory.GUEST, line.ticket_type)
        return self.prices.get_base_price(price_category, line.ticket_type) < line.amount <= guest_price

    def is_guest_at_member_price(self, line: ParticipantLine, price_category: ParticipantPriceCategory) -> bool:
        """Return whether an order gave the members' price to somebody who would have paid more here."""
        if not _is_priced_by_order(line) or self.prices.get_base_price(price_category) <= self.prices.member:
            return False
        is_guest_ticket = not _GUEST_TARIFF_WORDS.isdisjoint(split_words(line.ticket_type))
        return (
            line.amount == self.prices.member
            and not is_guest_ticket
            and not self.prices.find_ticket_type(line.ticket_type)
        )


def _is_priced_by_order(line: ParticipantLine) -> bool:
    return line.is_paid and (line.is_final_price or bool(line.ticket and line.reference))


class ParticipantImportAnswers(Struct, frozen=True, kw_only=True):
    """Hold the user's decisions by line id.

    ``chosen`` gives the key of the candidate picked, ``twice`` the same for a duplicate name, and ``ticked`` whether
    the line is applied. With ``are_other_payments``, those that seem to be recorded already are imported too.
    """

    chosen: Mapping[str, str] = msgspec.field(default_factory=dict)
    twice: Mapping[str, str] = msgspec.field(default_factory=dict)
    ticked: Mapping[str, bool] = msgspec.field(default_factory=dict)
    are_other_payments: bool = False

    def with_choice(self, step: ParticipantImportStep, number: int) -> ParticipantImportAnswers:
        """Return these answers with the choice ``number``, from 1, for a step."""
        choice = {step.id: step.choices[number - 1].key}
        if step.is_twice:
            return replace(self, twice={**self.twice, **choice})
        return replace(self, chosen={**self.chosen, **choice})


class ParticipantImportStep(Struct, frozen=True, kw_only=True):
    """Hold the action to apply for one line if it ``is_ticked``.

    ``registration`` is the state after the step and ``before`` the earlier one. ``money`` is the amount to record, in
    place of the manual ``replaced_payment`` if any. ``participant`` is None until one of the ``choices`` is picked.
    """

    line: ParticipantLine
    reason: ParticipantMatchReason
    action: ParticipantImportAction
    choices: tuple[ParticipantCandidate, ...] = ()
    participant: ParticipantCandidate | None = None
    registration: PlannedRegistration | None = None
    before: PlannedRegistration | None = None
    money: Decimal = ZERO
    sold_for: Decimal = ZERO  # the amount of a new ticket, even if a statement has brought its money
    replaced_payment: TicketPaymentEntry | None = None
    is_late: bool = False
    is_guest_at_member_price: bool = False
    is_member_at_guest_price: bool = False
    is_twice: bool = False
    can_tick: bool = False
    is_ticked: bool = False
    awaits_tick: bool = False  # it is not ticked by default, and the user has not answered

    @property
    def id(self) -> str:
        return self.line.id

    @property
    def is_open(self) -> bool:
        """Return whether the line is left out until the user answers."""
        return self.awaits_tick or self.action is ParticipantImportAction.CHOOSE

    @property
    def has_proposal(self) -> bool:
        """Return whether the line needs a choice of which the first is likely, unlike one between namesakes."""
        is_even = self.is_twice or self.reason is ParticipantMatchReason.NAMESAKES
        return self.action is ParticipantImportAction.CHOOSE and self.line.is_active and not is_even

    @property
    def questions_price(self) -> bool:
        """Return whether the step lowers the price of a place, or raises one that no list had set."""
        before = self.before
        if before is None or self.registration is None or before.state not in CHARGED_STATES or not self.line.is_active:
            return False
        rise = self.registration.price - before.price
        return rise < 0 or (rise > 0 and self.line.states_price and before.price_source is PriceSource.RATE)

    @property
    def is_ticked_withdrawal(self) -> bool:
        return self.is_ticked and self.action is ParticipantImportAction.WITHDRAW

    @property
    def is_left_unticked(self) -> bool:
        """Return whether the line has an action to apply, but is not ticked."""
        return self.can_tick and not self.is_ticked

    @property
    def name(self) -> str:
        if self.participant:
            return self.participant.name
        return self.line.name or self.line.email

    @property
    def left(self) -> Decimal:
        """Return the amount left to pay after this step; negative if a refund is due."""
        return self.registration.left if self.registration else ZERO


class ParticipantImportPlan(Struct, frozen=True, kw_only=True):
    """The import steps in order, and the amounts that they do not record.

    ``drops_payments`` is False if these are only cancelled online orders and repeats of a ticket.
    """

    steps: tuple[ParticipantImportStep, ...] = ()
    left_out: tuple[LeftOutAmount, ...] = ()
    drops_payments: bool = False

    @property
    def nameless_places(self) -> int:
        return sum(step.action is ParticipantImportAction.NOBODY and step.line.counts_places for step in self.steps)

    @property
    def is_partial(self) -> bool:
        """Return whether a sum, a place or a change of the list is not imported."""
        return self.drops_payments or bool(self.nameless_places) or any(step.is_open for step in self.steps)

    @property
    def ticked(self) -> tuple[ParticipantImportStep, ...]:
        return tuple(step for step in self.steps if step.is_ticked)

    def count(self, *actions: ParticipantImportAction) -> int:
        """Count the steps that have one of these actions, excluding unticked steps."""
        return sum(step.action in actions and not step.is_left_unticked for step in self.steps)

    @property
    def unchanged_since(self) -> date | None:
        """Return the latest registration date if the list brings nothing new, otherwise None."""
        if self.ticked or self.count(ParticipantImportAction.CHOOSE):
            return None

        known = [step.registration for step in self.steps if step.action is ParticipantImportAction.ALREADY]
        days = [registration.registered_on for registration in known if registration and registration.registered_on]
        return max(days, default=None)
