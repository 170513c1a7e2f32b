"""Define the commands on scales, dues and payments; each validates and normalises its fields."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import NamedTuple

import msgspec

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import UNCHANGED, Unchanged
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.features.dues.rows.campaigns import SeasonDraft
from secretariat.features.dues.rules.class_changes import LoweringAnswer
from secretariat.features.dues.rules.due_schedules import ScheduledInstalment
from secretariat.features.dues.rules.enrolment_edits import NO_EDIT, EnrolmentEdit
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.rules.reductions import REDUCTION_PARAMETERS, Reduction
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow, find_bracket_errors
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.ledger.commands import clean_cheque_number
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind, CategoryKey, PaymentMethod, PaymentReversal
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.members.season_rows import SeasonChoice

INVALID_PERCENT_MESSAGE = N_("Enter a whole percentage from 1 to 100, for example 50.")
REASON_REQUIRED = N_("Enter a short reason. It is kept in the history.")


class SaveScale(Struct, frozen=True, kw_only=True):
    """Add a scale, or update the scale ``id``; ``lines`` are in the order of the form.

    Raises ``ValidationError`` with keys such as ``lines.2`` (third line) or ``reductions.0`` (first rule).
    """

    id: int | None = None
    version: int | None = None
    name: str
    effective_on: date
    prorata: Prorata = Prorata.NONE
    late_percent: int | None = None
    late_from: date | None = None
    family_discount: FamilyDiscount | Unchanged | None = UNCHANGED  # a new scale then takes that of the one before
    taxation: Taxation | None = None  # the tax that the amounts include, if they were typed before tax
    measure: SizeMeasure = SizeMeasure.HEADCOUNT
    lines: tuple[ScaleLineRow, ...] = ()
    reductions: tuple[Reduction, ...] = ()

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name", N_("Give the scale a name, for example “Scale 2027”."))
        check.parse_choice("prorata", Prorata)
        if self.prorata is Prorata.FROM_DATE and not (self.late_percent and self.late_from):
            check.add_error("prorata", N_("Enter the date from which the price is reduced."))

        if not self.lines:
            check.add_error("lines", N_("Add at least one amount to the scale."))
        for index, error in find_bracket_errors(self.lines).items():
            check.add_error(f"lines.{index}", error.message, **error.values)
        for index, line in enumerate(self.lines):
            if line.amount < 0:
                check.add_error(f"lines.{index}", N_("Dues cannot be negative. Enter 0 if they are free."))

        seen = set()
        for index, rule in enumerate(self.reductions):
            if not 0 < rule.percent <= 100:
                check.add_error(f"reductions.{index}", INVALID_PERCENT_MESSAGE)
            elif rule.parameter not in REDUCTION_PARAMETERS[rule.kind]:
                check.add_error(f"reductions.{index}", N_("Choose one of the listed values."))
            elif (rule.kind, rule.parameter) in seen:
                check.add_error(f"reductions.{index}", N_("This rule already exists. Remove one of the two."))
            seen.add((rule.kind, rule.parameter))
        check.finish()


class StartSeason(Struct, frozen=True, kw_only=True):
    """Set all the rates of the season that starts in ``year``, before or after it began.

    None leaves the activities or the rule for late joining as they are, but removes the family discount.
    ``shown`` is the season from which the user started, so that a colleague's later change is not overwritten.
    ``kept_discounts`` says by party id whether a member's discount becomes lasting, or ends with the season before.
    """

    year: int
    rates: tuple[Rate, ...]
    activities: tuple[PricedActivity, ...] | None = None
    late_joining: LateJoining | None = None
    family_discount: FamilyDiscount | Unchanged | None = UNCHANGED
    taxation: Taxation | Unchanged | None = UNCHANGED
    shown: SeasonDraft | None = None
    kept_discounts: Mapping[int, bool] = msgspec.field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveEnrolment:
    """Apply an edit to some members for the season that starts in ``year``. Raises ``ValidationError``.

    If none of them is enrolled, they are, where that is possible. For those who stay unenrolled, the edit is what their
    renewal will propose.

    Attributes:
        own_edits: By party id, what a member takes instead of ``edit``.
        is_choice_only: Enrol nobody.
        is_renewal: Enrol them even before the season's call, and refuse if one of them is enrolled already.
        is_mistake: The enrolments were wrong, so the change has no date of its own (docs/design/money.md#corrections).
        changed_on: By default ``refunded_on``, or else today. In a season that has ended, a change requires one of the
            two, and new enrolments take its first day.
        lowerings: By activity id, how much less is owed for a class that is stopped, or started in place of another or
            after a stop. Each that costs something needs an answer, unless the enrolments were wrong.
        closed_id: The activity id of a class that is stopped as a whole, if the edit leaves it no pupil.
        offers_missed_weeks: ``lowerings`` may also answer for a class that is added, or was waited for, once it has
            run for a month.
        amount: The total of one member's due, or of her household's, instead of the proposed one.
        headcount: The headcount of one member on the day of her call, which replaces that of her due and her record.
        turnover: The same, if the scale goes by turnover.
        reason: Why it has that amount. With the present amount, it replaces the reason of the last change.
        refund_method: How the excess that the change leaves was paid back. Without it, that stays as credit.
        refunded_on: When it was paid back, by default today.
        seen_amount: The new total that the user saw. A protected due takes no other.
        over: By party id, what the form started from, so that a colleague's later change is not overwritten.
    """

    party_ids: tuple[int, ...]
    year: int
    edit: EnrolmentEdit = NO_EDIT
    own_edits: Mapping[int, EnrolmentEdit] = field(default_factory=dict)
    is_choice_only: bool = False
    is_renewal: bool = False
    is_mistake: bool = False
    changed_on: date | None = None
    lowerings: Mapping[int, LoweringAnswer] = field(default_factory=dict)
    closed_id: int | None = None
    offers_missed_weeks: bool = False
    amount: Decimal | None = None
    headcount: int | None = None
    turnover: int | None = None
    reason: str = ""
    refund_method: PaymentMethod | None = None
    refunded_on: date | None = None
    seen_amount: Decimal | None = None
    over: Mapping[int, SeasonChoice] | None = None

    def __post_init__(self) -> None:
        if self.amount is not None and len(self.party_ids) != 1:
            raise ValueError("an amount is set for one member at a time")
        check = FieldValidator(self)
        check.collapse_spaces("reason")
        for measure in self.sizes:
            check.check_range(measure.value, 0, measure.largest)
        if not self.party_ids:
            check.add_error("members", N_("Tick the members to renew."))
        if self.amount is not None and self.amount < 0:
            check.add_error("amount", N_("Dues cannot be negative. Enter 0 if they are free."))
        check.finish()

    @property
    def sizes(self) -> dict[SizeMeasure, int]:
        """Return the headcount or the turnover that is given, by measure."""
        sizes = {measure: measure.pick(self.headcount, self.turnover) for measure in SizeMeasure}
        return {measure: size for measure, size in sizes.items() if size is not None}

    @property
    def edits(self) -> dict[int, EnrolmentEdit]:
        """Return each member's edit, by party id."""
        return {party_id: self.own_edits.get(party_id, self.edit) for party_id in self.party_ids}


class MergeActivities(Struct, frozen=True, kw_only=True):
    """A request to give one activity the pupils of another, from the season that starts in ``year`` on."""

    absorbed_id: int
    kept_id: int
    year: int


class SimulateScale(Struct, frozen=True, kw_only=True):
    """Hold an unsaved scale, with valid brackets, whose expected total is wanted."""

    effective_on: date
    lines: tuple[ScaleLineRow, ...]
    reductions: tuple[Reduction, ...] = ()
    family_discount: FamilyDiscount | None = None
    measure: SizeMeasure = SizeMeasure.HEADCOUNT


class DeleteScale(Struct, frozen=True, kw_only=True):
    """Remove a scale that no campaign has used."""

    id: int
    version: int


class CallDues(Struct, frozen=True, kw_only=True):
    """Call the dues of the season that starts in ``year`` from all active members. Raises ``ValidationError``."""

    year: int
    label: str = ""
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    scale_id: int
    prorata: Prorata = Prorata.NONE

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("label")
        check.parse_choice("prorata", Prorata)
        if self.ends_on <= self.starts_on:
            check.add_error("ends_on", N_("The year ends before it starts. Correct one of the two dates."))
        if self.due_on < self.called_on:
            check.add_error("due_on", N_("The due date is before the request date. Choose a later date."))
        check.finish()


class CallMissingDues(Struct, frozen=True, kw_only=True):
    """Add to a campaign the members not called yet, such as new members or those whose headcount was missing.

    Raises ``ValidationError`` if ``due_on`` precedes ``called_on``.
    """

    campaign_id: int
    called_on: date
    due_on: date

    def __post_init__(self) -> None:
        _check_due_date(self.called_on, self.due_on)


class Cheque(NamedTuple):
    """Hold one of several cheques that were handed in together."""

    amount: Decimal
    number: str = ""
    deposit_from: date | None = None


class RecordPayment(Struct, frozen=True, kw_only=True):
    """Record money received from a member, or from a ``payer`` who is not in the database.

    Raises ``ValidationError``. Probable duplicates are rejected: the same amount on the same date, dues already covered
    by a held cheque, or a balance that no longer equals ``owed``. The same cheque of the same bank is always rejected.
    Other income that is not a cheque needs no payer.

    Attributes:
        operation: An idempotency key.
        deposit_from: A cheque with a future date here is held until it is put on a deposit slip.
        year: The starting year of the season that is paid first; by default the running one.
        allocation: Amounts by receivable id, possibly of other people. By default the season ``year`` is paid first,
            which enrols the payer if need be, then her oldest dues, then places and sales.
        keep_credit: Keep an excess for the member's next dues. Without this or ``rest_category``, it is rejected.
        rest_category: The id or the key of the category that takes an excess, as for a gift.
        cheques: Several cheques that total ``amount``. Each becomes a payment.
        is_another: Accept a probable duplicate.
    """

    party_id: int | None = None
    payer: str = ""
    payer_name: str = ""  # who paid for the member; by default herself or, for a child, her guardian
    account_id: int | None = None  # by default the account of the method
    is_online: bool = False  # the default account is then the online one
    operation: str | None = None
    deposit_from: date | None = None
    paid_on: date
    amount: Decimal
    method: PaymentMethod = PaymentMethod.TRANSFER
    cheque_number: str = ""
    bank: str = ""
    reference: str = ""
    note: str = ""
    year: int | None = None
    renewals: Mapping[int, tuple[int, ...]] | None = None  # by year, exactly whom to enrol first
    allocation: Mapping[int, Decimal] | None = None
    is_allocation_proposed: bool = False  # the form worked it out from the amount, with nothing to tick
    has_typed_shares: bool = False  # the user typed what another member gets, so no correction changes it
    keep_credit: bool = False
    rest_category: CategoryKey | int | None = None
    event_id: int | None = None  # of what goes to ``rest_category``
    activity_id: int | None = None  # likewise, a class
    description: str = ""
    receipt_path: Path | None = None
    cheques: tuple[Cheque, ...] = ()
    owed: Decimal | None = None
    seen_balances: Mapping[int, Decimal] | None = None  # of places, sales and grants, when the form opened
    is_another: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.parse("cheque_number", clean_cheque_number)
        check.parse_choice("method", PaymentMethod)

        if self.amount <= 0:
            check.add_error("amount", N_("Enter the amount received."))
        needs_payer = self.allocation or not self.rest_category or self.method is PaymentMethod.CHEQUE
        if self.is_anonymous and needs_payer:
            check.add_error("party_id", N_("Choose the member who paid."))

        if (self.deposit_from or self.cheques) and self.method is not PaymentMethod.CHEQUE:
            check.add_error("deposit_from", N_("Only a cheque can be deposited later."))
        if self.cheques and sum(cheque.amount for cheque in self.cheques) != self.amount:
            check.add_error("amount", N_("The total of the cheques differs from the amount of the payment."))
        numbers = [clean_cheque_number(cheque.number).lstrip("0") for cheque in self.cheques if cheque.number.strip()]
        if len(set(numbers)) < len(numbers):
            check.add_error("cheque_number", N_("Two cheques have the same number."))
        check.finish()

    @property
    def is_anonymous(self) -> bool:
        return self.party_id is None and not self.payer

    def split_by_cheque(self) -> list[RecordPayment]:
        """Return one command for each of ``cheques``, or else this one."""
        commands = [
            replace(self, cheques=(), amount=amount, cheque_number=number, deposit_from=deposit_from)
            for amount, number, deposit_from in self.cheques
        ]
        return commands or [self]


class CorrectPayment(Struct, frozen=True, kw_only=True):
    """Overwrite a mistyped payment with the values of ``payment``."""

    id: int
    version: int
    payment: RecordPayment


class EditPayment(Struct, frozen=True, kw_only=True):
    """Correct a payment as if it had been right from the start; None leaves a value as it is.

    ``payer_name`` is the name on the cheque or the transfer, ``party_id`` the member for whom it was paid, and ``year``
    the starting year of the season that it pays first. Raises ``ValidationError``.
    """

    id: int
    version: int | None = None
    amount: Decimal | None = None
    paid_on: date | None = None
    method: PaymentMethod | None = None
    account_id: int | None = None  # by default the same or, with another method, the account of that method
    cheque_number: str | None = None
    bank: str | None = None
    reference: str | None = None
    deposit_from: date | None = None
    payer_name: str | None = None
    party_id: int | None = None
    year: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        if self.cheque_number is not None:
            check.parse("cheque_number", clean_cheque_number)
        if self.method is not None:
            check.parse_choice("method", PaymentMethod)
        if self.amount is not None and self.amount <= 0:
            check.add_error("amount", N_("Enter the amount received."))
        check.finish()


class AllocatePaymentCredit(Struct, frozen=True, kw_only=True):
    """Allocate the credit of a payment to dues of any member; ``allocation`` gives amounts by due id."""

    id: int
    version: int
    allocation: Mapping[int, Decimal]


class SharePayment(Struct, frozen=True, kw_only=True):
    """Say what a payment pays, as amounts by debt id. The rest becomes credit, and any gift or income stays."""

    id: int
    version: int | None = None
    shares: Mapping[int, Decimal]


class ReserveCredit(Struct, frozen=True, kw_only=True):
    """Keep the credit of the payment ``id`` for the season that starts in ``year``, or for a refund.

    With neither, the credit pays what its payer owes now, and any due afterwards.
    """

    id: int
    version: int
    year: int | None = None
    is_to_refund: bool = False


class GiveCredit(Struct, frozen=True, kw_only=True):
    """Turn credit of the payment ``id`` into a gift from its payer. Raises ``ValidationError``."""

    id: int
    version: int
    amount: Decimal
    given_on: date

    def __post_init__(self) -> None:
        if self.amount <= 0:
            raise ValidationError({"amount": UserError(N_("Enter the amount."))})


class RecordChequeDeposit(Struct, frozen=True, kw_only=True):
    """Record that a cheque was deposited without a deposit slip from this program."""

    id: int
    version: int
    banked_on: date


class CancelPayment(Struct, frozen=True, kw_only=True):
    """Cancel a payment with a reason; it keeps its number but no longer pays any due.

    ``ended_on`` is the bank date on which the money went back (default: today) and ``ending`` how it did. Without
    either, the payment was an entry mistake and counts on no date outside locked periods. ``fee`` is what the bank
    charged for a payment that bounced. Raises ``ValidationError``.
    """

    id: int
    version: int
    reason: str
    ended_on: date | None = None
    ending: PaymentReversal | None = None
    fee: Decimal = ZERO

    def __post_init__(self) -> None:
        _check_reason(self)
        if self.fee < 0 or (self.fee and self.ending is not PaymentReversal.BOUNCED):
            message = N_("Enter what the bank charged for the unpaid payment, or leave this empty.")
            raise ValidationError({"fee": UserError(message)})


class RefundCredit(Struct, frozen=True, kw_only=True):
    """Record a refund of credit from the payment ``id``. Raises ``ValidationError``."""

    id: int
    version: int
    amount: Decimal
    refunded_on: date
    method: PaymentMethod = PaymentMethod.TRANSFER

    def __post_init__(self) -> None:
        if self.amount <= 0:
            raise ValidationError({"amount": UserError(N_("Enter the amount that was paid back, for example 280."))})


class CancelDue(Struct, frozen=True, kw_only=True):
    """Cancel a due for which nothing was received. Raises ``ValidationError`` without a reason."""

    id: int
    version: int
    reason: str
    changed_on: date | None = None  # the date of the change; without it, a mistake is corrected
    ends_enrolment: bool = False  # its members are then no longer enrolled

    def __post_init__(self) -> None:
        _check_reason(self)


class AddDueLines(Struct, frozen=True, kw_only=True):
    """Add fees or reductions to a due, with a reason.

    ``amounts`` has one positive amount per kind of line, reductions included. ``vat_rate`` adds tax on the resulting
    total. Raises ``ValidationError``.
    """

    id: int
    version: int
    amounts: Mapping[AdjustmentKind, Decimal] = msgspec.field(default_factory=dict)
    vat_rate: Decimal | None = None
    reason: str = ""
    changed_on: date | None = None  # the date of the change; without it, a mistake is corrected

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("reason")
        if not self.amounts and self.vat_rate is None:
            check.add_error("amounts", N_("Enter the reason for the increase or reduction."))
        if any(amount <= 0 for amount in self.amounts.values()) or (self.vat_rate is not None and self.vat_rate <= 0):
            check.add_error("amounts", N_("Enter an amount above zero, without a minus sign."))
        check.finish()


class AgreeInstalments(Struct, frozen=True, kw_only=True):
    """Split the balance of a due into instalments; empty ``parts`` removes the instalment plan."""

    id: int
    version: int
    parts: tuple[ScheduledInstalment, ...] = ()


class SetDueFollowUp(Struct, frozen=True, kw_only=True):
    """Record a dispute, a promised payment date or a direct debit date, which suspends reminders (COT-8)."""

    id: int
    version: int
    is_disputed: bool = False
    promised_on: date | None = None
    debited_on: date | None = None


class RecordDebtorNote(Struct, frozen=True, kw_only=True):
    """Record a note of a conversation with a debtor; ``promised_on`` applies to all overdue dues.

    Without ``is_about_dues``, it applies to the places and sales instead. Raises ``ValidationError`` without a text.
    """

    party_id: int
    is_about_dues: bool = True
    text: str
    promised_on: date | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("text")
        check.require("text")
        check.finish()


class CloseCampaign(Struct, frozen=True, kw_only=True):
    """Close a campaign to further calls; unpaid dues remain owed and can still be paid."""

    id: int
    version: int


class MarkCallsSent(Struct, frozen=True, kw_only=True):
    """Record the date on which the calls were sent; the campaign can then no longer be undone."""

    id: int
    version: int
    sent_on: date


def _check_reason(request: CancelPayment | CancelDue) -> None:
    check = FieldValidator(request)
    check.collapse_spaces("reason")
    check.require("reason", REASON_REQUIRED)
    check.finish()


def _check_due_date(called_on: date, due_on: date) -> None:
    if due_on < called_on:
        raise ValidationError(
            {"due_on": UserError(N_("The due date is before the request date. Choose a later date."))}
        )
