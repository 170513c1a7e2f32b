"""Make dues, payments, refunds, deposit slips and classed bank lines the receivables and transactions of one book."""

import json
import re
import unicodedata
from collections import Counter, defaultdict
from datetime import date, timedelta
from itertools import count
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import format_fields, keep_item

revision = "0033"
down_revision = "0032"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
_CENTS = sa.BigInteger()
_CATEGORIES = {
    "income": {
        "dues": "756000",
        "gifts": "754100",
        "grants": "741000",
        "events": "706000",
        "services": "706100",
        "sponsoring": "706300",
        "sales": "707000",
        "interest": "768000",
        "other_income": "758000",
    },
    "expense": {
        "supplies": "606000",
        "equipment": "606300",
        "rent": "613000",
        "maintenance": "615000",
        "insurance": "616000",
        "professional_fees": "622600",
        "advertising": "623000",
        "travel": "625100",
        "receptions": "625700",
        "postage": "626000",
        "bank_fees": "627000",
        "affiliations": "628100",
        "taxes": "635000",
        "salaries": "641000",
        "social_charges": "645000",
        "bad_debts": "654000",
        "other_expenses": "658000",
    },
}
_CATEGORIES_BY_HEADING = {  # (income, expense)
    "grant": ("grants", "grants"),
    "event": ("events", "receptions"),
    "gift": ("gifts", "other_expenses"),
    "fees": ("bank_fees", "bank_fees"),
}
_PAYOUT = re.compile(r"\b(?:hello ?asso|stripe|lemon ?way)")
_CASH = re.compile(r"\b(?:esp|especes?|numeraire|dab)\b")
_CREDIT = None  # as in the old allocations, the destination of money that pays no due
_DAY = timedelta(days=1)
_CONTROL_ACCOUNTS = ("411000", "419100", "445710", "471000", "487000")  # their numbers stay in ``books_account``


def upgrade() -> None:
    """Add the new tables and columns, convert the rows, then drop what they replace."""
    op.add_column("association", sa.Column("accounting_basis", sa.String(32)))
    op.execute(
        "UPDATE association SET accounting_basis = 'accrual'"  # the basis of the files that accountants already have
        " WHERE EXISTS (SELECT 1 FROM books_lock WHERE unlocked_on IS NULL)"
    )
    _add_accounts()
    _add_categories()
    _generalise_payments()
    _generalise_dues()
    _add_splits()
    _Conversion().run()
    _forbid_undo()
    _drop_replaced_tables()
    _enable_bookkeeping()


def _enable_bookkeeping() -> None:
    connection = op.get_bind()
    for id_, names in connection.execute(sa.text("SELECT id, enabled_features FROM association")).all():
        connection.execute(
            sa.text("UPDATE association SET enabled_features = :names WHERE id = :id"),
            {"names": json.dumps(sorted({*json.loads(names), "bookkeeping"})), "id": id_},
        )


def _create_table(name: str, *columns: Any) -> None:
    op.create_table(
        name,
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        *columns,
        sa.PrimaryKeyConstraint("id", name=f"pk_{name}"),
        sqlite_autoincrement=True,
    )


def _build_key(table: str, name: str, target: str, *, nullable: bool = True) -> sa.Column[Any]:
    return sa.Column(name, _ID, sa.ForeignKey(f"{target}.id", name=f"fk_{table}_{name}"), nullable=nullable)


def _create_indexes(table: str, *names: str) -> None:
    for name in names:
        op.create_index(f"ix_{table}_{name}", table, [name])


def _alter(table: str) -> Any:
    return op.batch_alter_table(table, table_kwargs={"sqlite_autoincrement": True})


def _add_accounts() -> None:
    op.add_column("books_lock", sa.Column("basis", sa.String(32), nullable=False, server_default="accrual"))
    with _alter("bank_account") as batch:
        batch.add_column(sa.Column("kind", sa.String(32), nullable=False, server_default="bank"))
        batch.add_column(sa.Column("ledger_number", sa.String(), nullable=False, server_default="512000"))
        batch.add_column(sa.Column("opening_balance", _CENTS, nullable=False, server_default="0"))
        batch.add_column(sa.Column("opened_on", sa.Date()))
        batch.add_column(sa.Column("opening_counts_from", sa.Date()))
        batch.add_column(sa.Column("is_closed", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.execute("UPDATE bank_account SET kind = 'online', ledger_number = '511500' WHERE is_online")
    with _alter("bank_account") as batch:
        batch.drop_column("is_online")
    for kind, number in (("bank", "512000"), ("cash", "530000"), ("cheques", "511200")):
        op.execute(
            "INSERT INTO bank_account (version, name, number, currency, kind, ledger_number)"
            f" SELECT 1, '', '', '', '{kind}', '{number}' WHERE NOT EXISTS (SELECT 1 FROM bank_account"
            f" WHERE kind = '{kind}' AND (currency = '' OR currency IN (SELECT currency FROM association)))"
        )


def _add_categories() -> None:
    _create_table(
        "finance_category",
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("key", sa.String(32)),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("ledger_number", sa.String(), nullable=False),
        sa.Column("is_hidden", sa.Boolean(), nullable=False),
        sa.UniqueConstraint("key", name="uq_finance_category_key"),
    )
    op.get_bind().execute(
        sa.text(
            'INSERT INTO finance_category (version, name, "key", kind, ledger_number, is_hidden)'
            " VALUES (1, '', :key, :kind, :number, FALSE)"
        ),
        [
            {"key": key, "kind": kind, "number": number}
            for kind, numbers in _CATEGORIES.items()
            for key, number in numbers.items()
        ],
    )
    _create_table(
        "budget",
        _build_key("budget", "category_id", "finance_category", nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("amount", _CENTS, nullable=False),
        sa.UniqueConstraint("category_id", "year", name="uq_budget_category_id_year"),
    )


def _generalise_payments() -> None:
    with _alter("payment") as batch:
        batch.add_column(sa.Column("kind", sa.String(32), nullable=False, server_default="payment"))
        batch.add_column(_build_key("payment", "account_id", "bank_account"))
        batch.add_column(_build_key("payment", "payment_id", "payment"))
        batch.add_column(sa.Column("booked_on", sa.Date()))
        batch.add_column(sa.Column("description", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("is_cleared", sa.Boolean(), nullable=False, server_default=sa.false()))
        batch.add_column(sa.Column("receipt_name", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("receipt_digest", sa.String()))
        batch.add_column(sa.Column("cheque_count", sa.Integer()))
        batch.alter_column("number", nullable=True, existing_type=sa.String())
        batch.drop_constraint("fk_payment_slip_id", type_="foreignkey")
    _create_indexes("payment", "account_id", "payment_id")
    with _alter("bank_match") as batch:
        batch.add_column(_build_key("bank_match", "transaction_id", "payment"))
    _create_indexes("bank_match", "transaction_id")


def _generalise_dues() -> None:
    with _alter("due") as batch:
        batch.add_column(sa.Column("kind", sa.String(32), nullable=False, server_default="due"))
        batch.add_column(sa.Column("counterparty", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("description", sa.String(), nullable=False, server_default=""))
        batch.add_column(_build_key("due", "finance_category_id", "finance_category"))
        batch.add_column(_build_key("due", "event_id", "event"))
        batch.add_column(_build_key("due", "payment_id", "payment"))
        batch.add_column(sa.Column("grant_id", _ID))
        batch.add_column(sa.Column("is_accrued", sa.Boolean(), nullable=False, server_default=sa.true()))
        batch.add_column(sa.Column("earned_on", sa.Date()))
        batch.add_column(sa.Column("former_rules_until", sa.Date()))
        batch.create_unique_constraint("uq_due_payment_id", ["payment_id"])
        for name in ("campaign_id", "party_id", "membership_id", "category_id"):
            batch.alter_column(name, nullable=True, existing_type=_ID)
        batch.alter_column("full_amount", nullable=True, existing_type=_CENTS)
    _create_indexes("due", "finance_category_id", "event_id")
    op.execute("""UPDATE due SET finance_category_id = (SELECT id FROM finance_category WHERE "key" = 'dues')""")
    # The former journal counted a due from the start of its campaign, and had no account for debts given up.
    locked_until = '(SELECT max("until") FROM books_lock WHERE unlocked_on IS NULL)'
    op.execute(
        f"UPDATE due SET former_rules_until = {locked_until},"
        " earned_on = (SELECT starts_on FROM campaign WHERE campaign.id = due.campaign_id)"
        f" WHERE called_on <= {locked_until}"
    )
    for table in ("due_line", "invoice"):
        op.drop_index(f"ix_{table}_due_id", table)
        op.execute(f"ALTER TABLE {table} RENAME COLUMN due_id TO receivable_id")
        _create_indexes(table, "receivable_id")


def _add_splits() -> None:
    _create_table(
        "split",
        _build_key("split", "transaction_id", "payment", nullable=False),
        sa.Column("amount", _CENTS, nullable=False),
        _build_key("split", "receivable_id", "due"),
        _build_key("split", "category_id", "finance_category"),
        _build_key("split", "account_id", "bank_account"),
        _build_key("split", "event_id", "event"),
        sa.Column("is_cleared", sa.Boolean(), nullable=False),
    )
    _create_indexes("split", "transaction_id", "receivable_id", "category_id", "account_id", "event_id")
    _create_table(
        "conversion_note",
        sa.Column("code", sa.String(), nullable=False),
        sa.Column("subject", sa.String(), nullable=False),
        sa.Column("dated_on", sa.Date()),
        sa.Column("amount", _CENTS, nullable=False),
        sa.Column("is_read", sa.Boolean(), nullable=False),
    )


def _drop_replaced_tables() -> None:
    with _alter("payment") as batch:
        batch.create_foreign_key("fk_payment_slip_id", "payment", ["slip_id"], ["id"])
    op.drop_index("ix_bank_match_refund_id", "bank_match")
    with _alter("bank_match") as batch:
        batch.drop_column("slip_id")
        batch.drop_column("refund_id")
    for table in ("allocation", "refund", "slip"):
        op.drop_table(table)


def _forbid_undo() -> None:
    """Refuse to undo or redo the actions on money: their rows no longer have the shape that the journal recorded."""
    op.execute(
        "UPDATE journal_entry SET is_undoable = FALSE WHERE id IN (SELECT entry_id FROM journal_change WHERE table_name"
        " IN ('due_line', 'invoice', 'payment', 'allocation', 'refund', 'slip', 'bank_match', 'bank_account',"
        " 'books_account') OR (table_name = 'due' AND operation <> 'update'))"
    )


class _Conversion:
    """Turn the rows of the old tables into transactions and splits that give the same totals on every locked date.

    Amounts are in cents. The destination of a split is a due's id, ``_CREDIT``, or a ``(column, id)`` pair.
    """

    def __init__(self) -> None:
        self._connection, self._metadata = op.get_bind(), sa.MetaData()
        self._new_rows: dict[str, list[dict[str, Any]]] = {"payment": [], "due": [], "split": [], "conversion_note": []}
        self._updates: defaultdict[str, defaultdict[int, dict[str, Any]]] = defaultdict(lambda: defaultdict(dict))
        self._ids = {name: count(self._find_last_id(name) + 1) for name in self._new_rows}
        self._credit_ids: dict[int, int] = {}
        self._locks = [lock for lock in self._load("books_lock") if lock.unlocked_on is None]
        self._open_on = max((lock.until + _DAY for lock in self._locks), default=date.min)
        currencies = {"", *(row.currency for row in self._load("association"))}
        self._accounts = {row.id: row for row in self._load("bank_account") if row.currency in currencies}
        self._category_ids = {row.key: row.id for row in self._load("finance_category")}
        self._lines = {row.id: row for row in self._load("bank_line") if row.account_id in self._accounts}
        self._matches = [row for row in self._load("bank_match") if row.line_id in self._lines]
        self._matches_by_target = {
            ("refund" if row.kind == "bounce" else row.kind, row.payment_id or row.slip_id or row.refund_id): row
            for row in self._matches
        }
        self._slips: dict[int, dict[str, Any]] = {}
        self._transfer_total = 0

    def run(self) -> None:
        for slip in self._load("slip"):
            self._convert_slip(slip)
        allocations, refunds = self._group("allocation"), self._group("refund")
        for payment in self._load("payment"):
            self._convert_payment(payment, allocations[payment.id], refunds[payment.id])
        for match in self._matches:
            if match.kind == "classed":
                self._convert_classed_line(match)
        if self._transfer_total:
            self._add_note("unknown_transfers", self._transfer_total)
        self._keep_locked_suspense()
        self._set_opening_balances()
        self._set_ledger_numbers()
        self._save()

    def _convert_slip(self, slip: Any) -> None:
        match = self._matches_by_target.get(("slip", slip.id))
        row = self._add_transaction(
            "deposit",
            self._get_account_id(match) or self._find_account_id("bank"),
            slip.deposited_on,
            {("account_id", self._find_account_id("cheques")): slip.total},
            match,
        )
        row |= {"number": slip.number, "reference": slip.account, "cheque_count": slip.cheque_count, "method": "cheque"}
        row |= {"cancelled_on": slip.cancelled_on, "booked_on": None if slip.cancelled_on else slip.deposited_on}
        self._slips[slip.id] = row

    def _convert_payment(self, payment: Any, allocations: list[Any], refunds: list[Any]) -> None:
        slip, match = self._slips.get(payment.slip_id), self._matches_by_target.get(("payment", payment.id))
        changes = _list_changes(payment, allocations, refunds, was_banked=bool(slip or match))
        booked_on, splits = changes[0]
        account_id = self._find_account_id("cheques" if payment.deposit_from else payment.method)
        values = self._updates["payment"][payment.id]
        values |= {"booked_on": booked_on, "slip_id": slip and slip["id"], "is_cleared": match is not None}
        banked = slip and (slip["paid_on"], slip["account_id"])
        if match is not None and (line_account_id := self._get_account_id(match)):
            matched_on = self._compute_match_date(match)
            is_same_kind = self._accounts[line_account_id].kind == self._accounts[account_id].kind
            if is_same_kind or not any((booked_on or date.max) <= lock.until < matched_on for lock in self._locks):
                account_id, values["deposit_from"] = line_account_id, None
                self._updates["bank_match"][match.id]["transaction_id"] = payment.id
            else:  # the locked accounts show it in hand
                transfer = {("account_id", account_id): payment.amount}
                self._add_transaction("other", line_account_id, matched_on, transfer, match)
                banked = (matched_on, line_account_id)
        values["account_id"] = account_id
        self._add_splits(payment.id, payment.id, payment.paid_on, splits)
        for day, splits in changes[1:]:
            amount, ending = sum(splits.values()), self._matches_by_target.get(("refund", payment.id))
            if amount >= 0:
                self._add_transaction("other" if amount else "reallocation", account_id, day, splits, None, payment.id)
                continue
            source_id = self._get_account_id(ending) or (banked[1] if banked and banked[0] <= day else account_id)
            self._add_transaction("reversal", source_id, day, splits, ending, payment.id)["method"] = payment.method
        for refund in refunds:
            line = self._matches_by_target.get(("credit", refund.id))
            source_id = self._get_account_id(line) or self._find_account_id(refund.method)
            row = self._add_transaction(
                "refund", source_id, refund.refunded_on, {_CREDIT: -refund.amount}, line, payment.id
            )
            row["method"] = refund.method

    def _convert_classed_line(self, match: Any) -> None:
        line, day = self._lines[match.line_id], self._compute_match_date(match)
        text = unicodedata.normalize("NFD", line.text).encode("ascii", "ignore").decode().lower()
        if match.heading != "transfer":
            keys = _CATEGORIES_BY_HEADING.get(match.heading, ("other_income", "other_expenses"))
            destination = (
                "category_id",
                self._category_ids["events" if match.registration_id else keys[match.amount < 0]],
            )
        elif _PAYOUT.search(text):
            destination = ("account_id", self._find_account_id("card"))
        elif _CASH.search(text) and day >= self._open_on:
            destination = ("account_id", self._find_account_id("cash"))
            self._add_note("cash_deposit", match.amount, line.text, day)
        else:
            destination = ("account_id", self._find_account_id("transfers"))
            self._transfer_total -= match.amount
        row = self._add_transaction("other", line.account_id, day, {destination: match.amount}, match)
        row["description"] = " ".join((match.label or line.text).split())
        row["payer"] = line.payer

    def _keep_locked_suspense(self) -> None:
        """Keep in the locked accounts the lines that they held unexplained, until the date that explains them."""
        explained: dict[int, tuple[date, int]] = {}
        for match in self._matches:
            if match.kind != "ignored":
                total = explained.get(match.line_id, (date.min, 0))[1] + match.amount
                explained[match.line_id] = (self._compute_match_date(match), total)
        for line in self._lines.values():
            day, (matched_on, amount) = self._compute_line_date(line), explained.get(line.id, (date.min, 0))
            periods = ((amount, matched_on), (line.amount - amount, self._open_on))
            for part, until in periods if day < self._open_on else ():
                if part and until > day:
                    text = " ".join(line.text.split())
                    held = self._add_transaction("other", line.account_id, day, {_CREDIT: part})
                    released = self._add_transaction(
                        "other", line.account_id, until, {_CREDIT: -part}, None, held["id"]
                    )
                    held["description"] = released["description"] = text
                    self._add_note("unexplained_line", part, text, day)

    def _set_opening_balances(self) -> None:
        for statement in sorted(self._load("bank_statement"), key=lambda row: row.first_on):
            account, opening = self._accounts.get(statement.account_id), statement.opening
            if opening is None and statement.closing is not None and statement.closing_on == statement.last_on:
                opening = statement.closing - statement.total
            if account is None or opening is None or "opened_on" in self._updates["bank_account"][account.id]:
                continue
            self._updates["bank_account"][account.id] |= {
                "opening_balance": opening,
                "opened_on": statement.first_on,
                "opening_counts_from": self._open_on if self._locks else None,
            }
            self._add_note("opening_balance", opening, account.name, statement.first_on)

    def _set_ledger_numbers(self) -> None:
        """Move the accountant's own numbers to the accounts and categories, and give each bank its own."""
        custom = {row.account: row.number for row in self._load("books_account")}
        ranks: Counter[str] = Counter()
        for account in self._load("bank_account"):
            number, rank = custom.get(account.ledger_number, account.ledger_number), ranks[account.ledger_number]
            if rank:
                number = str(int(number) + rank) if number.isdecimal() else f"{number}{rank}"
            self._updates["bank_account"][account.id]["ledger_number"] = number
            ranks[account.ledger_number] += 1
        for category in self._load("finance_category"):
            if category.ledger_number in custom:
                self._updates["finance_category"][category.id]["ledger_number"] = custom[category.ledger_number]

        used = {*_CONTROL_ACCOUNTS, *ranks, *(category.ledger_number for category in self._load("finance_category"))}
        unused = [(f"À la place du compte {account}", custom[account]) for account in sorted(custom.keys() - used)]
        if unused:
            keep_item("Comptes", "Numéros de compte de votre comptable", format_fields(*unused))
        op.execute(f"DELETE FROM books_account WHERE account NOT IN {_CONTROL_ACCOUNTS}")

    def _add_transaction(
        self,
        kind: str,
        account_id: int,
        day: date,
        splits: dict[Any, int],
        match: Any = None,
        payment_id: int | None = None,
    ) -> dict[str, Any]:
        """Add a transaction that the bank ``match`` confirms and that follows a payment, and return its values."""
        texts = ("description", "payer", "cheque_number", "bank", "reference", "note", "cancel_reason")
        row: dict[str, Any] = dict.fromkeys(texts, "") | dict.fromkeys(("number", "cheque_count", "cancelled_on"))
        row |= {
            "kind": kind,
            "account_id": None if kind == "reallocation" else account_id,
            "paid_on": day,
            "booked_on": day,
            "amount": sum(splits.values()),
            "method": "unknown",
            "payment_id": payment_id,
            "is_cleared": match is not None,
        }
        transaction_id = self._add_row("payment", row)
        self._add_splits(transaction_id, payment_id or transaction_id, day, splits)
        if match is not None:
            self._updates["bank_match"][match.id]["transaction_id"] = transaction_id
        return row

    def _add_splits(self, transaction_id: int, payment_id: int, day: date, splits: dict[Any, int]) -> None:
        for destination, amount in splits.items():
            if destination is _CREDIT:
                column, target_id = "receivable_id", self._get_credit_id(payment_id, day)
            else:
                column, target_id = destination if isinstance(destination, tuple) else ("receivable_id", destination)
            row = {"receivable_id": None, "category_id": None, "account_id": None, column: target_id}
            self._add_row("split", row | {"transaction_id": transaction_id, "amount": amount, "is_cleared": False})

    def _get_credit_id(self, payment_id: int, day: date) -> int:
        if payment_id not in self._credit_ids:
            row: dict[str, Any] = dict.fromkeys(("starts_on", "ends_on", "called_on", "due_on"), day)
            row |= {"kind": "credit", "payment_id": payment_id, "reference": f"AVO-{payment_id}", "amount": 0}
            row |= {"bracket": "", "reason": "", "is_disputed": False, "origin": "call", "is_withdrawn": False}
            self._credit_ids[payment_id] = self._add_row("due", row)
        return self._credit_ids[payment_id]

    def _add_note(self, code: str, amount: int, subject: str = "", day: date | None = None) -> None:
        row = {"code": code, "subject": " ".join(subject.split()), "dated_on": day, "amount": amount, "is_read": False}
        self._add_row("conversion_note", row)

    def _add_row(self, table: str, row: dict[str, Any]) -> int:
        row_id = next(self._ids[table])
        row |= {"id": row_id, "version": 1}
        self._new_rows[table].append(row)
        return row_id

    def _find_account_id(self, use: str) -> int:
        """Return the account that the old books used for a payment method, « cheques » or « transfers »."""
        kind, name, number = {
            "cheques": ("cheques", "", "511200"),
            "cash": ("cash", "", "530000"),
            "card": ("online", "", "511500"),
            "transfers": ("savings", "Virements internes", "580000"),
        }.get(use, ("bank", "", "512000"))
        for account in self._accounts.values():
            if account.kind == kind:
                return int(account.id)
        table = self._get_table("bank_account")
        values = {"version": 1, "name": name, "number": "", "currency": "", "kind": kind, "ledger_number": number}
        account = self._connection.execute(table.insert().values(values).returning(table)).one()
        self._accounts[account.id] = account
        return int(account.id)

    def _get_account_id(self, match: Any) -> int | None:
        return None if match is None else int(self._lines[match.line_id].account_id)

    def _compute_line_date(self, line: Any) -> date:
        """Return a line's date, or the day after the locks that were set before it was imported."""
        excluding = (lock for lock in self._locks if line.booked_on <= lock.until and line.id > lock.last_line_id)
        day: date = max((lock.until + _DAY for lock in excluding), default=line.booked_on)
        return day

    def _compute_match_date(self, match: Any) -> date:
        day: date = max(self._compute_line_date(self._lines[match.line_id]), match.counts_on or date.min)
        return day

    def _get_table(self, name: str) -> sa.Table:
        return sa.Table(name, self._metadata, autoload_with=self._connection, resolve_fks=False)

    def _load(self, name: str) -> list[Any]:
        table = self._get_table(name)
        return list(self._connection.execute(table.select().order_by(table.c.id)))

    def _group(self, name: str) -> defaultdict[int, list[Any]]:
        rows: defaultdict[int, list[Any]] = defaultdict(list)
        for row in self._load(name):
            rows[row.payment_id].append(row)
        return rows

    def _find_last_id(self, name: str) -> int:
        """Return the highest id that a table ever had, since the journal remembers deleted rows."""
        journaled = sa.text("SELECT max(last_id) FROM journal_change WHERE table_name = :name")
        stored = self._connection.scalar(sa.select(sa.func.max(self._get_table(name).c.id)))
        return max(stored or 0, self._connection.scalar(journaled, {"name": name}) or 0)

    def _save(self) -> None:
        for name, rows in self._new_rows.items():
            if rows:
                self._connection.execute(self._get_table(name).insert(), rows)
                if self._connection.dialect.name == "postgresql":
                    op.execute(f"SELECT setval('{name}_id_seq', {rows[-1]['id']})")
        for name, values_by_id in self._updates.items():
            table = self._get_table(name)
            by_columns: defaultdict[frozenset[str], list[dict[str, Any]]] = defaultdict(list)
            for row_id, values in values_by_id.items():
                by_columns[frozenset(values)].append(values | {"row_id": row_id})
            for rows in (rows for columns, rows in by_columns.items() if columns):
                self._connection.execute(table.update().where(table.c.id == sa.bindparam("row_id")), rows)


def _list_changes(
    payment: Any, allocations: list[Any], refunds: list[Any], *, was_banked: bool
) -> list[tuple[Any, dict[Any, int]]]:
    """List ``(date, amounts by destination)`` for a payment, then for each date on which its allocations changed.

    The first date is None if the payment never counted. Refunded money is taken as credit, which its refund takes back.
    """
    begun = [row for row in allocations if row.begins_on is not None]
    effective = [row for row in begun if row.ends_on is None or row.ends_on > row.begins_on]
    if not effective and begun and payment.cancelled_on and (payment.ending or was_banked):  # returned the same day
        refunded, first = sum(refund.amount for refund in refunds), begun[0]
        received = _fill_with_credit({first.due_id: payment.amount - refunded}, payment.amount)
        return [(first.begins_on, received), (first.begins_on, {first.due_id: refunded - payment.amount})]
    days = {day for row in effective for day in (row.begins_on, row.ends_on) if day}
    changes: list[tuple[Any, dict[Any, int]]] = []
    before: Counter[Any] = Counter()
    for day in sorted(days | {refund.refunded_on for refund in refunds}):
        now: Counter[Any] = Counter()
        for row in effective:
            now[row.due_id] += row.amount if row.begins_on <= day < (row.ends_on or date.max) else 0
        now[_CREDIT] += sum(refund.amount for refund in refunds if refund.refunded_on <= day)
        if moved := {key: now[key] - before[key] for key in now if now[key] != before[key]}:
            changes.append((day, moved))
        before = now
    if not changes:  # held, or cancelled as a mistake
        planned: Counter[Any] = Counter()
        for row in [row for row in allocations if row.ends_on is None] or allocations:
            planned[row.due_id] += min(row.amount, payment.amount - planned.total())
        changes.append((None, dict(planned)))
    return [(changes[0][0], _fill_with_credit(changes[0][1], payment.amount)), *changes[1:]]


def _fill_with_credit(splits: dict[Any, int], total: int) -> dict[Any, int]:
    filled = splits | {_CREDIT: splits.get(_CREDIT, 0) + total - sum(splits.values())}
    return {destination: amount for destination, amount in filled.items() if amount}
