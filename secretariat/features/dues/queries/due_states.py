"""Load dues with their enrollees and what has happened to them: calls, invoices, payments and changes."""

from datetime import date
from decimal import Decimal
from itertools import pairwise
from typing import Any

import msgspec
from sqlalchemy import ColumnElement, Select, exists, func, select
from sqlalchemy.orm import Session

from secretariat.core.money import Currency
from secretariat.core.structs import Struct
from secretariat.db.statement_cache import alias
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.enrolments import load_enrollees_by_due
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.reminder_schedule import CALL
from secretariat.features.dues.rules.settlement import DuesOrigin, compute_vat
from secretariat.features.ledger.models import Invoice, InvoiceItem, Payment, ReceivableAdjustment, Split, Transaction
from secretariat.features.ledger.queries.conditions import original_payment_id, select_splits
from secretariat.features.ledger.queries.invoices import select_invoiced
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind, PaymentReversal, TransactionKind
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import MessageState


class DueState(Struct, kw_only=True):
    """Hold an uncancelled due with its enrollees, holder first, and what has happened to it."""

    due: Due
    enrollees: tuple[Enrollee, ...]
    lines: list[ReceivableAdjustment] = msgspec.field(default_factory=list)
    payer_ids: set[int | None] = msgspec.field(default_factory=set)
    is_invoiced: bool = False
    is_called: bool = False

    @property
    def total(self) -> Decimal:
        return sum((line.amount for line in self.lines), self.due.amount)

    @property
    def tax(self) -> Decimal:
        return sum((line.amount for line in self.lines if line.kind is AdjustmentKind.VAT), ZERO)

    @property
    def settled(self) -> Decimal:
        """Return what was settled before the import, which is no part of the total."""
        return -sum((line.amount for line in self.lines if line.kind is AdjustmentKind.SETTLED), ZERO)

    @property
    def replacements(self) -> dict[int, Decimal]:
        """Return by payment id what payments have replaced of the amount that was settled before the import."""
        amounts: dict[int, Decimal] = {}
        for line in self.lines:
            if line.is_replacement and line.payment_id:
                amounts[line.payment_id] = amounts.get(line.payment_id, ZERO) + line.amount
        return amounts

    @property
    def price(self) -> Decimal:
        """Return the part of the total that follows from the enrolments, without tax and changes made by hand."""
        return self.total + self.settled - self.tax - sum((line.amount for line in self.list_manual_lines()), ZERO)

    @property
    def is_protected(self) -> bool:
        """Return whether the amount changes only on request: it was called, invoiced, paid or set by hand."""
        return self.is_called or self.is_invoiced or bool(self.payer_ids or self.settled) or self.is_set_by_hand

    @property
    def is_set_by_hand(self) -> bool:
        return any(line.kind is not AdjustmentKind.ENTRY_FEE for line in self.list_manual_lines())

    def list_typed_lines(self) -> list[ReceivableAdjustment]:
        """List the lines that gave the due a total typed by hand."""
        lines = self._list_effective_lines()
        return [
            line for line in self.list_manual_lines() if line.kind is not AdjustmentKind.ENTRY_FEE and line in lines
        ]

    @property
    def first_on(self) -> date:
        return self.due.renewed_on or self.due.called_on

    def find_typed_day(self, line: ReceivableAdjustment) -> date:
        """Return the day of a typed total. That of an early enrolment bears a later date, up to the season's start."""
        is_first = line.id == min(other.id for other in self.lines) and not line.is_waiver
        return self.first_on if is_first and line.noted_on <= self.due.called_on else line.noted_on

    def list_followed_lines(self) -> list[ReceivableAdjustment]:
        """List the lines by which the total followed the enrolments."""
        return [line for line in self._list_effective_lines() if line.is_automatic]

    def _list_effective_lines(self) -> list[ReceivableAdjustment]:
        """List the lines, without each change of price that the next line offsets to keep the total."""
        lines = sorted(self.lines, key=lambda line: line.id)
        offset = set()
        for line, following in pairwise(lines):
            is_opposite = (following.noted_on, following.amount) == (line.noted_on, -line.amount)
            if is_opposite and line.is_automatic and not following.is_automatic:
                offset |= {line, following}
        return [line for line in lines if line not in offset]

    def list_manual_lines(self) -> list[ReceivableAdjustment]:
        lines = [line for line in self.lines if not line.is_automatic]
        return [line for line in lines if line.kind not in (AdjustmentKind.VAT, AdjustmentKind.SETTLED)]


def compute_new_total(state: DueState, change: Decimal, currency: Currency) -> Decimal:
    """Return a due's total, tax included, once its price has changed by an amount. It is never below zero."""
    net = state.total - state.tax
    change = max(change, -net)
    if not (state.tax and net and change):
        return state.total + change

    # The rate is recovered from the amounts, to one decimal because of the overseas rate of 8.5 %.
    vat_rate = round(state.tax * 100 / net, 1)
    return net + change + compute_vat(net + change, vat_rate, currency)


def load_due_states(session: Session, on: date, *conditions: ColumnElement[bool]) -> dict[int, DueState]:
    """Load by id the uncancelled dues that match conditions."""
    conditions = (*conditions, Due.cancelled_on.is_(None))
    is_invoiced = select_invoiced(Invoice.id).where(InvoiceItem.receivable_id == Due.id).exists()
    has_call_letter = exists().where(
        Message.party_id == Due.party_id,
        Message.state != MessageState.WITHDRAWN,
        Message.mailing_id == Mailing.id,
        Mailing.kind == CALL,
        Mailing.about_id == Due.campaign_id,
    )
    rows = session.execute(select(Due, is_invoiced, has_call_letter).where(*conditions).order_by(Due.id)).all()
    if not rows:
        return {}

    enrollees = load_enrollees_by_due(session, on, *conditions)
    states = {
        due.id: DueState(
            due=due,
            enrollees=enrollees.get(due.id, ()),
            is_invoiced=has_invoice,
            is_called=has_letter or due.origin is DuesOrigin.CALL,
        )
        for due, has_invoice, has_letter in rows
    }

    for line in session.scalars(select(ReceivableAdjustment).join(Due).where(*conditions)):
        states[line.receivable_id].lines.append(line)

    payers = select_received(Split.receivable_id, alias(Payment, "original").party_id)
    for due_id, payer_id in session.execute(payers.join(Due, Due.id == Split.receivable_id).where(*conditions)):
        states[due_id].payer_ids.add(payer_id)
    return states


def select_received(*columns: Any) -> Select[Any]:
    """Select one row for each payment that pays a receivable, or stopped only because it bounced."""
    payment = alias(Payment, "original")
    stands = payment.cancelled_on.is_(None) | (payment.ending == PaymentReversal.BOUNCED)
    return (
        select_splits(*columns)
        .join(payment, payment.id == original_payment_id())
        .where(stands, Transaction.kind != TransactionKind.REVERSAL)
        .group_by(Split.receivable_id, payment.id, payment.party_id)
        .having(func.sum(Split.amount) > 0)
    )
