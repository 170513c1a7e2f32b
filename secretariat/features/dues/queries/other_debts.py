"""Load what is owed besides dues: places at events, sales and sponsors' promises, but neither grants nor bills.

These debts are collected like dues, and never affect a member's dues status or right to vote.
"""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Select, bindparam, func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key, search_key, sort_name
from secretariat.db.statement_cache import Query, bind_ids, cache_statement
from secretariat.features.dues.rows.dues import DueRow, OutsiderId
from secretariat.features.dues.rows.payment_entry import PayerKey, get_payer_key
from secretariat.features.dues.rules.settlement import Charge, compute_single_due_status
from secretariat.features.ledger.models import Invoice, InvoiceItem, Receivable, Split, Transaction
from secretariat.features.ledger.queries.conditions import is_held, select_splits
from secretariat.features.ledger.queries.invoices import build_due_date, select_invoiced
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, ReceivableKind
from secretariat.features.members.models import Membership, Party


class _DebtRecord(NamedTuple):
    """Hold the columns of ``_select_debt_records``, in order."""

    debt: Receivable
    party_name: str | None
    sort_key: str | None
    due_on: date
    amount: Decimal
    paid: Decimal
    cheques_total: Decimal
    last_paid_on: date | None
    kept_until: date | None
    member_number: str | None
    invoice_number: str | None

    @property
    def name(self) -> str:
        return self.party_name or self.debt.counterparty


def is_other_debt() -> ColumnElement[bool]:
    """Build the SQL condition that a receivable is a place, or was entered by the user; bills match it too."""
    return Receivable.kind.in_((ReceivableKind.TICKET, ReceivableKind.OTHER))


def is_owed_by(keys: Collection[PayerKey]) -> ColumnElement[bool]:
    """Build the SQL condition that a receivable may be owed by one of the payers; names are not compared."""
    of_parties = Receivable.party_id.in_([key for key in keys if isinstance(key, int)])
    if any(isinstance(key, str) for key in keys):
        return of_parties | Receivable.party_id.is_(None)
    return of_parties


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
    query = _select_debt_records(ledger, on).where(
        ledger.amount > 0, (ledger.amount > ledger.paid) | Receivable.id.in_(settled)
    )

    rows = []
    outsider_ids: dict[str, OutsiderId] = {}  # by name, so that the debts of one person share an id
    for record in map(_DebtRecord._make, session.execute(query)):
        party_id = record.debt.party_id
        if party_id is None:
            party_id = outsider_ids.setdefault(name_key(record.name), OutsiderId.for_record(record.debt.id))
        rows.append(_build_row(record, party_id, on))
    return tuple(rows)


def _select_debt_records(ledger: BalanceSql, on: date) -> Select[Any]:
    """Select the ledger's receivables that exist and are not cancelled on a date, oldest first."""
    due_date = build_due_date(on).label("pay_by")
    last_cheque = select_splits(func.max(Transaction.deposit_from)).where(
        Split.receivable_id == Receivable.id, is_held()
    )
    number = select(func.max(Membership.number)).where(Membership.party_id == Receivable.party_id)
    invoice = select_invoiced(Invoice.number).where(InvoiceItem.receivable_id == Receivable.id)

    return (
        ledger.select(
            Receivable,
            Party.name,
            Party.sort_key,
            due_date,
            ledger.amount,
            ledger.paid,
            ledger.held,
            ledger.last_paid_on,
            last_cheque.scalar_subquery(),
            number.scalar_subquery(),
            invoice.scalar_subquery(),
        )
        .outerjoin(Party, Party.id == Receivable.party_id)
        .where(Receivable.cancelled_on.is_(None) | (Receivable.cancelled_on > on), Receivable.called_on <= on)
        .order_by(due_date, Receivable.id)
    )


def _build_row(record: _DebtRecord, party_id: int, on: date) -> DueRow:
    debt = record.debt
    balance = record.amount - record.paid
    held = min(record.cheques_total, max(balance, ZERO))

    return DueRow(
        id=debt.id,
        version=debt.version,
        party_id=party_id,
        number=record.member_number or "",
        name=record.name,
        sort_key=record.sort_key or sort_name(record.name),
        reference=debt.reference,
        year=debt.called_on.year,
        label=debt.description or debt.reference,
        category="",
        bracket="",
        headcount=None,
        full_amount=record.amount,
        called=record.amount,
        paid=record.paid,
        balance=balance,
        held=held,
        overdue=balance - held if record.due_on < on else ZERO,
        starts_on=debt.starts_on,
        ends_on=debt.ends_on,
        called_on=debt.called_on,
        due_on=record.due_on,
        instalments=(),
        standing=compute_single_due_status(record.amount, record.paid, record.due_on, on, held),
        last_paid_on=record.last_paid_on,
        last_sent_on=None,
        reminded_on=None,
        promised_on=debt.promised_on,
        debited_on=debt.debited_on,
        is_disputed=debt.is_disputed,
        kept_until=record.kept_until,
        has_left=False,
        is_cancelled=False,
        lines=(),
        reason="",
        search_key=search_key(record.name, record.member_number or "", debt.reference, debt.description),
        invoice=record.invoice_number or "",
        is_due=False,
    )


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
    # Most members have never had another debt than dues, and the balances are slow to build.
    if isinstance(key, int) and session.scalar(_select_any_other_debt(), {"party_id": key, "ids": list(ids)}) is None:
        return ()

    of_payer = is_other_debt() & is_owed_by([key] if key else [])
    debts = load_other_debts(session, LATEST, of_payer | Receivable.id.in_(ids), with_grants=True)
    return tuple(
        build_charge(debt) for debt in debts if debt.id in ids or get_payer_key(debt.party_id, debt.name) == key
    )


@cache_statement
def _select_any_other_debt() -> Query:
    is_wanted = (Receivable.party_id == bindparam("party_id")) | Receivable.id.in_(bind_ids("ids"))
    return select(Receivable.id).where(is_wanted, Receivable.kind != ReceivableKind.DUE).limit(1)
