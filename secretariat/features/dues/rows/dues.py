"""Define the rows of dues, with their adjustments and totals."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Self

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.structs import Struct
from secretariat.features.dues.rules.due_schedules import OnlineInstalments, ScheduledInstalment
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind
from secretariat.features.mail.rules.recipient_ids import build_stand_in_id


class DueChange(Struct, frozen=True, kw_only=True):
    """Hold a dated increase or decrease of a due."""

    kind: AdjustmentKind
    amount: Decimal
    reason: str
    noted_on: date
    is_automatic: bool = False  # it follows from the enrolment; no user entered it


class CoveredMember(Struct, frozen=True, kw_only=True):
    """Hold a member for whom another member's household due counts."""

    party_id: int
    number: str
    name: str
    has_left: bool


class OutsiderId(int):
    """Stand for the party id of a debtor or a payer who is not in the directory.

    It is an ``int`` that no party has, so that both kinds share the same mappings. It is also the stand-in id by which
    mail knows this person.
    """

    __slots__ = ()

    @classmethod
    def for_record(cls, record_id: int) -> Self:
        """Return the id of the person who is named on the receivable or the payment ``record_id``."""
        return cls(build_stand_in_id(record_id))


class DueRow(Struct, frozen=True, kw_only=True):
    """Hold a due with its balance and status as of a date.

    Without ``is_due`` it holds a place, a sale or a sponsor's promise: ``label`` then says what it is for, and
    ``party_id`` is an ``OutsiderId`` for a debtor who is not in the directory.
    """

    id: int
    version: int
    party_id: int
    number: str
    name: str
    sort_key: str
    reference: str
    year: int  # the season's starting year
    label: str  # of the season, « 2026-2027 »
    category: str
    bracket: str
    headcount: int | None
    turnover: int | None = None
    full_amount: Decimal
    called: Decimal
    paid: Decimal
    balance: Decimal
    overdue: Decimal  # the part of ``unpaid`` past its due date
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date  # of the oldest unpaid part
    instalments: tuple[ScheduledInstalment, ...]
    standing: DuesStatus
    last_paid_on: date | None
    last_sent_on: date | None
    reminded_on: date | None
    promised_on: date | None
    debited_on: date | None  # date of a planned direct debit
    is_disputed: bool
    kept_until: date | None  # deposit date of a held cheque for this due
    has_left: bool
    is_cancelled: bool
    lines: tuple[DueChange, ...]
    reason: str
    search_key: str
    invoice: str = ""  # number of the uncancelled invoice
    credit_notes: tuple[str, ...] = ()  # numbers of those that lower it; only reminders load them
    is_invoice_mailed: bool = False  # it was sent, or is waiting to be
    invoice_sent_on: date | None = None
    reduction_percent: int | None = None
    is_automatic: bool = False  # owed without a call
    awaits_call: bool = False  # not among the calls that were sent, and sent none since
    covered: tuple[CoveredMember, ...] = ()  # the other members of a household that shares this due
    unpaid_parts: tuple[ScheduledInstalment, ...] = ()  # of a due, each with its last day to pay, oldest first
    online: OnlineInstalments | None = None
    is_due: bool = True
    held: Decimal = ZERO  # the part of the balance that cheques kept for later cover

    @property
    def unpaid(self) -> Decimal:
        """Return what the debtor still has to hand in."""
        return self.balance - self.held

    @property
    def refused_on(self) -> date | None:
        """Return the date of the latest online instalment that was refused and is still owed."""
        return self.online.refused_on if self.online else None

    @property
    def settled(self) -> Decimal:
        """Return what was settled before the import, which is part of neither ``called`` nor ``paid``."""
        return ZERO if self.is_cancelled else sum_settled(self.lines)

    @property
    def can_be_settled(self) -> bool:
        """Return whether the rest may be marked as settled before the import. An invoice or tax needs a payment."""
        has_tax = any(line.kind is AdjustmentKind.VAT for line in self.lines)
        return self.is_due and self.unpaid > 0 and not self.invoice and not has_tax

    @property
    def party_ids(self) -> tuple[int, ...]:
        """Return the ids of all the members for whom the due counts, its holder first."""
        return self.party_id, *(member.party_id for member in self.covered)

    @property
    def names(self) -> str:
        """Return the names of the holder and of the covered members who have not left, as one phrase."""
        others = [member.name for member in self.covered if not member.has_left]
        return format_list([self.name, *others]) if others else self.name

    @property
    def reduction(self) -> str:
        """Return the name of the reduction rule applied when the due was called; empty if none."""
        if not (self.reduction_percent and self.lines):
            return ""

        # The rule leaves no line if the member's discount was better. Its name ends with its percentage.
        first_line = self.lines[0]
        return first_line.reason if first_line.is_automatic and first_line.reason.endswith("%") else ""

    def list_payable_parts(self) -> list[ScheduledInstalment]:
        """Split what is left to pay by the dates to quote, oldest first. None is before ``due_on``."""
        parts = []
        rest = self.unpaid  # after ``limit_to_overdue``, only the oldest parts are left
        for part in self.unpaid_parts:
            if rest > 0:
                parts.append(ScheduledInstalment(due_on=max(part.due_on, self.due_on), amount=part.amount))
            rest -= part.amount
        return parts or [ScheduledInstalment(due_on=self.due_on, amount=self.unpaid)]

    def count_cheques_as_paid(self) -> DueRow:
        """Return the due as its debtor sees it, for use in a letter that asks for money."""
        return replace(self, paid=self.paid + self.held, balance=self.unpaid, held=ZERO) if self.held else self

    def limit_to_overdue(self) -> DueRow:
        """Return a copy of the due without the amounts not yet payable, for use in a reminder."""
        return replace(
            self.count_cheques_as_paid(), called=self.called - self.unpaid + self.overdue, balance=self.overdue
        )


def sum_settled(lines: tuple[DueChange, ...]) -> Decimal:
    """Return what a due's adjustments mark as settled before the import."""
    return -sum((line.amount for line in lines if line.kind is AdjustmentKind.SETTLED), ZERO)


def format_due_status(row: DueRow) -> str:
    """Return the translated status of a due, such as « En retard », « Réglée » or « Annulée »."""
    if row.is_cancelled:
        return pgettext("dues", "Cancelled")
    return {
        DuesStatus.UP_TO_DATE: pgettext("dues", "Paid"),
        DuesStatus.CHEQUES_HELD: _("Deferred cheques"),
        DuesStatus.PARTLY: pgettext("dues", "Partly paid"),
        DuesStatus.DUE: pgettext("dues", "To come"),
        DuesStatus.LATE: pgettext("dues", "Late"),
        DuesStatus.EXEMPT: pgettext("dues", "Exempt"),
        DuesStatus.NOT_CALLED: pgettext("dues", "Not requested"),
    }[row.standing]


class DuesTotal(Struct, frozen=True, kw_only=True):
    """Hold a total amount and the number of dues in it."""

    amount: Decimal = ZERO
    count: int = 0

    def apply_change(self, removed: DuesTotal, added: DuesTotal) -> DuesTotal:
        """Return a new total with ``removed`` subtracted and ``added`` added."""
        return DuesTotal(
            amount=self.amount - removed.amount + added.amount, count=self.count - removed.count + added.count
        )
