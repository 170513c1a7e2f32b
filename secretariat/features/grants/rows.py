"""Define the read-only rows of grants, of their payments and of their files."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.money import Currency
from secretariat.core.structs import Struct
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.grants.rules import AidType, GrantState, compute_report_due_date, format_grant_title
from secretariat.features.ledger.rules.kinds import ZERO


class GrantPaymentRow(Struct, frozen=True, kw_only=True):
    """The part of a transaction that pays one grant, or that is in the category of grants and pays none.

    ``id`` is that of its first split, since one transaction may pay several grants; ``version`` is the transaction's.
    ``grant`` and ``funder`` are the title and the funder of its grant, or empty.
    A refund or a bounced cheque is negative, and names the payment that it follows in ``payment_id``.
    """

    id: int
    version: int
    transaction_id: int
    payment_id: int | None
    grant_id: int | None
    grant: str
    funder: str
    paid_on: date
    amount: Decimal
    payer: str
    description: str
    currency: Currency


class GrantFileRow(Struct, frozen=True, kw_only=True):
    """A file attached to a grant."""

    id: int
    name: str
    digest: str
    added_on: date


class GrantDeadline(NamedTuple):
    """Something to do for a grant by a date: its report to the funder, or the task that was typed."""

    due_on: date
    task: str
    is_report: bool


class GrantRow(Struct, frozen=True, kw_only=True):
    """A grant, with what the ledger holds of it. ``period`` joins its financial years.

    ``settled`` was received outside the accounts. ``given_up`` is the part of ``granted`` that is no longer awaited,
    since ``given_up_on``. The other fields are those of ``Grant``.
    """

    id: int
    version: int
    funder_id: int
    funder: str
    purpose: str
    aid: AidType
    year_from: int
    year_to: int
    period: FinancialYear
    asked: Decimal | None
    granted: Decimal | None
    decided_on: date | None
    is_refused: bool
    settled: Decimal
    given_up: Decimal
    given_up_on: date | None
    report_due_on: date | None
    reported_on: date | None
    task: str
    task_due_on: date | None
    note: str
    payments: tuple[GrantPaymentRow, ...]
    files: tuple[GrantFileRow, ...]
    currency: Currency

    @property
    def title(self) -> str:
        return format_grant_title(self.purpose, self.period)

    @property
    def is_owed(self) -> bool:
        """Return whether money was granted, as opposed to nothing or to aid in kind."""
        return bool(self.granted) and self.aid is not AidType.IN_KIND

    @property
    def received(self) -> Decimal:
        return sum((payment.amount for payment in self.payments), self.settled)

    @property
    def awaited(self) -> Decimal:
        """Return the money still to receive."""
        if self.granted is None or not self.is_owed:
            return ZERO
        return max(ZERO, self.granted - self.given_up - self.received)

    @property
    def state(self) -> GrantState:
        if self.is_refused:
            return GrantState.REFUSED
        if not self.granted:
            return GrantState.REQUESTED
        if not self.received:
            return GrantState.GRANTED
        return GrantState.PARTLY_PAID if self.awaited else GrantState.PAID

    @property
    def report_deadline(self) -> date:
        """Return when the report to the funder is due: on the agreed date, else on the legal one."""
        return self.report_due_on or compute_report_due_date(self.period.ends_on)

    @property
    def deadlines(self) -> list[GrantDeadline]:
        """List what is still to do, earliest first (NET-21)."""
        deadlines = []
        if self.granted and self.reported_on is None:
            deadlines.append(GrantDeadline(self.report_deadline, _("Send the grant report"), is_report=True))
        if self.task_due_on is not None:
            deadlines.append(GrantDeadline(self.task_due_on, self.task, is_report=False))
        return sorted(deadlines)

    @property
    def is_open(self) -> bool:
        """Return whether an answer or money is awaited, or something is still to do."""
        return self.state is GrantState.REQUESTED or bool(self.awaited or self.deadlines)
