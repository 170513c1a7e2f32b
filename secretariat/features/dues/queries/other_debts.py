"""Load what is owed besides dues: places at events, sales and sponsors' promises, but neither grants nor bills.

These debts are collected like dues, and never affect a member's dues status or right to vote.
"""

from __future__ import annotations

from collections.abc import Collection
from datetime import date

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key, search_key, sort_name
from secretariat.features.dues.rows.deposits import PayerKey, get_payer_key
from secretariat.features.dues.rows.dues import DueRow, OutsiderId
from secretariat.features.dues.rules.settlement import Charge, compute_single_due_status
from secretariat.features.ledger.models import Invoice, InvoiceItem, Receivable, Split, Transaction
from secretariat.features.ledger.queries.allocations import is_held, select_splits
from secretariat.features.ledger.queries.invoices import build_due_date, select_invoiced
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, ReceivableKind
from secretariat.features.members.models import Membership, Party


def is_other_debt() -> ColumnElement[bool]:
    """Build the SQL condition that a receivable is a place, or was entered by the user; bills match it too."""
    return Receivable.kind.in_((ReceivableKind.TICKET, ReceivableKind.OTHER))


def is_owed_by(keys: Collection[PayerKey]) -> ColumnElement[bool]:
    """Build the SQL condition that a receivable may be owed by one of the payers; names are not compared."""
    of_parties = Receivable.party_id.in_([key for key in keys if isinstance(key, int)])
    return of_parties | Receivable.party_id.is_(None) if any(isinstance(key, str) for key in keys) else of_parties


def load_other_debts(
    session: Session,
    on: date,
    *conditions: ColumnElement[bool],
    settled: Collection[int] = (),
    with_grants: bool = False,
) -> tuple[DueRow, ...]:
    """Load the debts that are unpaid as of a date, and those with the ids ``settled``, oldest first."""
    of_kinds = is_other_debt()
    if with_grants:
        of_kinds |= Receivable.kind == ReceivableKind.GRANT
    ledger = BalanceSql(Receivable, on, of_kinds, *conditions)
    last_cheque = select_splits(func.max(Transaction.deposit_from)).where(
        Split.receivable_id == Receivable.id, is_held()
    )
    number = select(func.max(Membership.number)).where(Membership.party_id == Receivable.party_id)
    columns = (
        ledger.amount,
        ledger.paid,
        ledger.held,
        ledger.last_paid_on,
        last_cheque.scalar_subquery(),
        number.scalar_subquery(),
    )
    due_date = build_due_date(on).label("pay_by")
    invoice = select_invoiced(Invoice.number).where(InvoiceItem.receivable_id == Receivable.id).scalar_subquery()
    query = (
        ledger.select(Receivable, Party.name, Party.sort_key, due_date, *columns, invoice)
        .outerjoin(Party, Party.id == Receivable.party_id)
        .where(Receivable.cancelled_on.is_(None) | (Receivable.cancelled_on > on), Receivable.called_on <= on)
        .where(ledger.amount > 0, (ledger.amount > ledger.paid) | Receivable.id.in_(settled))
        .order_by(due_date, Receivable.id)
    )
    rows = []
    stand_in_ids = dict[str, int]()
    for *row, invoice_number in session.execute(query):
        debt, party_name, sort_key, due_on, amount, paid, cheques_total, last_paid_on, kept_until, member_number = row
        held = min(cheques_total, max(amount - paid, ZERO))
        name = party_name or debt.counterparty
        rows.append(
            DueRow(
                id=debt.id,
                version=debt.version,
                party_id=debt.party_id or stand_in_ids.setdefault(name_key(name), OutsiderId.for_record(debt.id)),
                number=member_number or "",
                name=name,
                sort_key=sort_key or sort_name(name),
                reference=debt.reference,
                year=debt.called_on.year,
                label=debt.description or debt.reference,
                category="",
                bracket="",
                headcount=None,
                full_amount=amount,
                called=amount,
                paid=paid,
                balance=amount - paid,
                held=held,
                overdue=amount - paid - held if due_on < on else ZERO,
                starts_on=debt.starts_on,
                ends_on=debt.ends_on,
                called_on=debt.called_on,
                due_on=due_on,
                instalments=(),
                standing=compute_single_due_status(amount, paid, due_on, on, held),
                last_paid_on=last_paid_on,
                last_sent_on=None,
                reminded_on=None,
                promised_on=debt.promised_on,
                debited_on=debt.debited_on,
                is_disputed=debt.is_disputed,
                kept_until=kept_until,
                has_left=False,
                is_cancelled=False,
                lines=(),
                reason="",
                search_key=search_key(name, member_number or "", debt.reference, debt.description),
                invoice=invoice_number or "",
                is_due=False,
            )
        )
    return tuple(rows)


def build_charge(debt: DueRow) -> Charge:
    return Charge(
        id=debt.id,
        year=debt.year,
        amount=debt.called,
        called_on=debt.called_on,
        due_on=debt.due_on,
        starts_on=debt.starts_on,
        ends_on=debt.ends_on,
        paid=debt.paid,
        label=debt.label,
        held=debt.held,
        is_due=debt.is_due,
    )


def load_other_charges(session: Session, key: PayerKey | None, ids: Collection[int] = ()) -> tuple[Charge, ...]:
    """Load the open debts of a payer, and those of anybody that have one of the ``ids``, even grants."""
    own = is_other_debt() & is_owed_by([key] if key else [])
    debts = load_other_debts(session, LATEST, own | Receivable.id.in_(ids), with_grants=True)
    return tuple(
        build_charge(debt) for debt in debts if debt.id in ids or get_payer_key(debt.party_id, debt.name) == key
    )
