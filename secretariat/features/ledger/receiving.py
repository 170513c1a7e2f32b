"""Bring money into the book. Dues, places, gifts, invoices, grants, other income, files and bank lines pass here."""

from __future__ import annotations

import enum
from collections.abc import Collection, Mapping, Sequence
from typing import Any, NamedTuple

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.ledger.commands import SplitDraft, clean_cheque_number
from secretariat.features.ledger.duplicates import NewMoney, check_new_cheques, check_not_duplicate
from secretariat.features.ledger.hookspecs import INCOME_SAVED
from secretariat.features.ledger.models import Account, Credit, Payment, Split, Transaction
from secretariat.features.ledger.mutations import add_account, build_credit_values, replace_splits, take_payment_number
from secretariat.features.ledger.queries.accounts import load_account_id_for, load_default_account_id
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod, TransactionKind
from secretariat.features.ledger.rules.numbering import format_payment_series, format_serial_number
from secretariat.importing.payment_questions import is_cheque_deposited


class MoneySource(enum.Enum):
    """List the ways in which the program learns of money."""

    FORM = enum.auto()
    """Somebody typed it, perhaps twice."""
    STATEMENT = enum.auto()
    """A bank line shows it in its account, and the user matched the line with no existing transaction."""


class IncomingMoney(NamedTuple):
    """Hold the column values and the splits of a transaction from a file. Its ``kind`` is by default a payment.

    With ``is_deposited``, a cheque is known to have left the association's hands.
    """

    values: Mapping[str, Any]
    splits: Sequence[SplitDraft]
    is_online: bool = False
    is_deposited: bool = False


def receive_money(
    unit: WriteUnit,
    money: Transaction,
    splits: Collection[SplitDraft],
    *,
    source: MoneySource = MoneySource.FORM,
    is_another: bool = False,
    is_online: bool = False,
    excluded_ids: Collection[int] = (),
) -> Transaction:
    """Save money received, new or corrected, with its splits. A ``Payment`` gets a number if it has none.

    A cheque in hand is held if ``deposit_from`` is later than ``paid_on``. Other money goes to ``account_id``, by
    default the online account if it was paid online, or else the account of its method.

    The user may choose to pay a debt with a new income, which is then returned as another object, a ``Payment``.

    Raises ``DuplicateChequeError``, or ``DuplicatePaymentError`` for money that may be recorded already, unless
    it ``is_another``. The transactions of ``excluded_ids`` are known to be other money.
    """
    is_new = money.id is None
    with unit.session.no_autoflush:
        if isinstance(money, Payment) and not money.number:
            # Taking a number blocks while another workstation records the same cheque.
            money.number = take_payment_number(unit, money.paid_on)
        if is_new:
            name_payer(unit, money, money.payer_name or "")

        is_on_statement = source is MoneySource.STATEMENT
        values = Transaction.column_values(money)
        for column, value in _Routing(unit).complete(values, is_online=is_online, is_deposited=is_on_statement).items():
            setattr(money, column, value)

        check_not_duplicate(
            unit,
            NewMoney(money, splits),
            is_on_statement=is_on_statement,
            is_another=is_another,
            excluded_ids=excluded_ids,
        )

    replace_splits(unit, unit.add(money), splits)
    if is_new and any(split.category_id for split in splits):
        return offer_income_to_debts(unit, money)
    return money


def offer_income_to_debts(unit: WriteUnit, income: Transaction) -> Transaction:
    """Let the user pay with a saved income what its payer owes, and return it, perhaps as a ``Payment``."""
    income_id = income.id
    for react in INCOME_SAVED.all():
        react(unit, income_id)
    return unit.get(Transaction, income_id)


def receive_money_in_bulk(unit: WriteUnit, entries: Sequence[IncomingMoney]) -> list[int]:
    """Do what :func:`receive_money` does for a whole file in a few statements, and return the ids.

    An entry's own ``booked_on`` is kept. Undoing the action releases the numbers. Raises ``DuplicateChequeError``.
    """
    rows = _build_transaction_values(unit, entries)
    _number_payments(unit, [row for row in rows if row["kind"] is TransactionKind.PAYMENT])
    check_new_cheques(unit, [(row["cheque_number"], row.get("bank", "")) for row in rows])

    ids = unit.insert_rows(Transaction, rows)
    _insert_splits(unit, ids, entries)
    return ids


def convert_to_payment(unit: WriteUnit, income: Transaction) -> Payment:
    """Turn a saved income into a numbered payment, which keeps its id and so its bank line.

    Undoing the action releases the number.
    """
    payment = unit.change_kind(income, Payment)
    (payment.number,) = _take_undoable_numbers(unit, payment.paid_on.year, count=1)
    return unit.add(payment)


def _build_transaction_values(unit: WriteUnit, entries: Sequence[IncomingMoney]) -> list[dict[str, Any]]:
    """Build the column values of each entry, completed with its account, its dates and its payer."""
    routing = _Routing(unit)
    party_ids = None  # all of them, unless there is a single entry
    if len(entries) == 1:
        party_id = entries[0].values.get("party_id")
        party_ids = [party_id] if party_id else []
    adults = PayingAdults(unit.session, party_ids)

    rows = []
    for entry in entries:
        row = {"kind": TransactionKind.PAYMENT, "number": None, **entry.values}
        row |= routing.complete(row, is_online=entry.is_online, is_deposited=entry.is_deposited)
        row["booked_on"] = entry.values.get("booked_on", row["booked_on"])
        if not row.get("guardian_id"):
            payer = adults.identify_payer(row.get("party_id"), row["paid_on"], row.get("payer_name", ""))
            row["guardian_id"], row["payer_name"] = payer
        rows.append(row)
    return rows


def _insert_splits(unit: WriteUnit, transaction_ids: Sequence[int], entries: Sequence[IncomingMoney]) -> None:
    """Insert the splits of new transactions, and a credit for each split that has no destination."""
    splits = []
    credits = []
    credit_splits = []
    for transaction_id, entry in zip(transaction_ids, entries, strict=True):
        for draft in entry.splits:
            split: dict[str, Any] = {"transaction_id": transaction_id, **draft._asdict()}
            splits.append(split)
            if not (draft.receivable_id or draft.category_id or draft.account_id):
                credits.append(build_credit_values(transaction_id, entry.values["paid_on"]))
                credit_splits.append(split)

    for split, credit_id in zip(credit_splits, unit.insert_rows(Credit, credits), strict=True):
        split["receivable_id"] = credit_id
    unit.insert_rows(Split, splits)


def name_payer(unit: WriteUnit, money: Transaction, typed_name: str = "") -> None:
    """Store who paid for a transaction's party: the name typed, by default that of a child's guardian."""
    money.guardian_id = None
    money.payer_name = ""
    if money.party_id is not None:
        with unit.session.no_autoflush:
            adults = PayingAdults(unit.session, [money.party_id])
            money.guardian_id, money.payer_name = adults.identify_payer(money.party_id, money.paid_on, typed_name)


def get_or_create_online_account_id(unit: WriteUnit, name: str = "HelloAsso") -> int:
    """Return the account in which money paid online awaits its payout; if there is none, create it under ``name``."""
    query = select(Account.id).filter_by(kind=AccountKind.ONLINE)
    query = query.order_by(Account.is_closed, Account.name != name, Account.id)
    return unit.session.scalar(query.limit(1)) or add_account(unit, AccountKind.ONLINE, name).id


class _Routing:
    """Decide where money goes and from when it counts, looking each account up once."""

    def __init__(self, unit: WriteUnit) -> None:
        self._unit = unit
        self._account_ids: dict[PaymentMethod | AccountKind, int] = {}

    def complete(self, values: Mapping[str, Any], *, is_online: bool, is_deposited: bool) -> dict[str, Any]:
        """Return the column values that the rules set for a transaction."""
        paid_on = values["paid_on"]
        deposit_from = None
        if self._is_cheque_in_hand(values, is_deposited=is_deposited):
            deposit_from = max(values.get("deposit_from") or paid_on, paid_on)
            account_id = self._resolve_account_id(AccountKind.CHEQUES)
        else:
            destination = AccountKind.ONLINE if is_online else values["method"]
            account_id = values.get("account_id") or self._resolve_account_id(destination)

        return {
            "cheque_number": clean_cheque_number(values.get("cheque_number") or ""),
            "account_id": account_id,
            "deposit_from": deposit_from,
            "booked_on": paid_on if deposit_from in (None, paid_on) else None,
        }

    def _is_cheque_in_hand(self, values: Mapping[str, Any], *, is_deposited: bool) -> bool:
        """Return True for a cheque, unless a statement shows it or the user of an import says that it is deposited."""
        # Only a numbered payment can go on a deposit slip.
        if values["method"] != PaymentMethod.CHEQUE or values["kind"] != TransactionKind.PAYMENT:
            return False
        if values.get("deposit_from") is not None:
            return True
        return not (is_deposited or is_cheque_deposited(values["paid_on"], values["amount"]))

    def _resolve_account_id(self, destination: PaymentMethod | AccountKind) -> int:
        if destination not in self._account_ids:
            if destination is AccountKind.ONLINE:
                account_id = get_or_create_online_account_id(self._unit)
            elif isinstance(destination, AccountKind):
                account_id = load_default_account_id(self._unit.session, destination)
            else:
                account_id = load_account_id_for(self._unit.session, destination)
            self._account_ids[destination] = account_id
        return self._account_ids[destination]


def _number_payments(unit: WriteUnit, rows: Sequence[dict[str, Any]]) -> None:
    for year in sorted({row["paid_on"].year for row in rows}):
        of_year = [row for row in rows if row["paid_on"].year == year]
        for row, number in zip(of_year, _take_undoable_numbers(unit, year, count=len(of_year)), strict=True):
            row["number"] = number


def _take_undoable_numbers(unit: WriteUnit, year: int, count: int) -> list[str]:
    series = format_payment_series(year)
    first = unit.take_number(series)
    unit.reserve_undoable_numbers(series, first, first + count - 1)
    return [format_serial_number(series, number) for number in range(first, first + count)]
