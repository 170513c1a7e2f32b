"""Make the prices and payments of event tickets receivables and transactions."""

import re
import unicodedata
from collections import defaultdict
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import sqlalchemy as sa
from alembic import op

from secretariat.core.clock import read_system_time

revision = "0034"
down_revision = "0033"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
_CHARGED = ("registered", "confirmed", "present", "absent")
_METHOD_PATTERNS = (
    ("transfer", r"\bvir(?:t|ement)?\b"),
    ("cheque", r"\b(?:chq|cheques?)\b"),
    ("card", r"\b(?:cb|cartes?|tpe)\b"),
    ("cash", r"\b(?:esp|especes?|numeraire|versement|vrst)\b"),
    ("cheque", r"\b(?:remise|bordereau)\b"),
)
_ENTRY_DELAY = timedelta(days=31)  # a payment may be noted this long after its bank line


@dataclass
class _Money:
    """Hold a typed payment or a bank match; ``rest`` is the part, in cents, not yet paired with the other kind."""

    row: Any
    method: str
    is_online: bool
    rest: int


def upgrade() -> None:
    """Link registrations to receivables, convert their money, then drop the table of ticket payments."""
    op.add_column("payment", sa.Column("ticket", sa.String(), nullable=False, server_default=""))
    with op.batch_alter_table("registration", table_kwargs={"sqlite_autoincrement": True}) as batch:
        key = sa.ForeignKey("due.id", name="fk_registration_receivable_id")
        batch.add_column(sa.Column("receivable_id", _ID, key))
    op.create_index("ix_registration_receivable_id", "registration", ["receivable_id"])
    _Converter(op.get_bind()).convert()
    op.execute(
        "UPDATE journal_entry SET is_undoable = FALSE WHERE id IN (SELECT entry_id FROM journal_change"
        " WHERE table_name IN ('registration', 'registration_payment'))"
    )
    op.drop_table("registration_payment")
    with op.batch_alter_table("registration", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.drop_column("kept")


class _Converter:
    def __init__(self, connection: sa.Connection) -> None:
        self._connection, self._metadata = connection, sa.MetaData()
        locks = self._read("SELECT until FROM books_lock WHERE unlocked_on IS NULL", "until")
        self._open_on = max((lock.until + timedelta(days=1) for lock in locks), default=date.min)
        self._categories = dict(self._read('SELECT "key", id FROM finance_category'))
        accounts = self._read(
            "SELECT kind, id FROM bank_account WHERE currency = '' OR currency IN (SELECT currency FROM association)"
            " ORDER BY id DESC"
        )
        self._accounts = dict(accounts)
        # Money classed « event » without a registration may be that of any earlier place.
        unnamed = self._read(
            "SELECT l.booked_on FROM bank_match m JOIN bank_line l ON l.id = m.line_id"
            " WHERE m.heading = 'event' AND m.registration_id IS NULL AND m.amount > 0",
            "booked_on",
        )
        self._unnamed_until = max((line.booked_on + _ENTRY_DELAY for line in unnamed), default=date.min)
        self._counts: defaultdict[str, int] = defaultdict(int)
        self._notes: defaultdict[tuple[str, str, date | None], int] = defaultdict(int)

    def convert(self) -> None:
        typed: defaultdict[int, list[_Money]] = defaultdict(list)
        for row in self._read("SELECT * FROM registration_payment ORDER BY id", "paid_on"):
            typed[row.registration_id].append(_Money(row, row.method, bool(row.is_online), row.amount))
        lines: defaultdict[int, list[_Money]] = defaultdict(list)
        for row in self._read(
            "SELECT m.registration_id, m.amount, m.transaction_id, t.booked_on, l.text, a.kind FROM bank_match m"
            " JOIN bank_line l ON l.id = m.line_id JOIN bank_account a ON a.id = l.account_id"
            " JOIN payment t ON t.id = m.transaction_id WHERE m.registration_id IS NOT NULL ORDER BY m.id",
            "booked_on",
        ):
            method = "card" if row.kind == "online" else _detect_method(row.text)
            lines[row.registration_id].append(_Money(row, method, row.kind == "online", row.amount))
        query = sa.text(
            "SELECT r.*, e.title, e.kind, e.state AS event_state, e.starts_at, e.ends_at, e.time_zone"
            " FROM registration r JOIN event e ON e.id = r.event_id ORDER BY r.id"
        ).columns(starts_at=sa.DateTime, ends_at=sa.DateTime, registered_at=sa.DateTime)
        rows = self._connection.execute(query).all()
        tracked = {row.event_id for row in rows if row.id in typed or row.id in lines}
        for row in rows:
            if row.price > 0 or row.id in typed or row.id in lines:
                self._convert_registration(row, typed[row.id], lines[row.id], is_tracked=row.event_id in tracked)
        for series, count in self._counts.items():
            self._connection.execute(self._table("counter").insert(), {"series": series, "next": count + 1})
        for (code, title, day), amount in self._notes.items():
            if amount:
                self._insert("conversion_note", code=code, subject=title, dated_on=day, amount=amount, is_read=False)

    def _convert_registration(self, row: Any, typed: list[_Money], lines: list[_Money], *, is_tracked: bool) -> None:
        day = _to_local_date(row.starts_at, row.time_zone)
        registered_on = min(day, _to_local_date(row.registered_at, row.time_zone))
        called_on = max(registered_on, self._open_on)
        twins = _pair(typed, lines)
        unbanked = [money for money in typed if money.rest]
        paid = sum(line.row.amount for line in lines) + sum(money.rest for money in unbanked)
        owed = row.price if row.state in _CHARGED and row.event_state != "cancelled" else 0
        has_locked_line = any((line.row.booked_on or date.max) < self._open_on for line in lines)
        may_be_in_unnamed_line = paid < owed and registered_on <= self._unnamed_until
        has_memo = any(self._is_memo(money) for money in unbanked)
        series = f"BIL-{registered_on.year}"
        self._counts[series] += 1
        party_id = row.organisation_id or row.person_id
        name, description = "" if party_id else row.organisation_name or row.name, f"{row.title} – {row.name}"
        receivable_id = self._insert(
            "due",
            kind="ticket",
            reference=f"{series}-{self._counts[series]:04d}",
            party_id=party_id,
            counterparty=name,
            description=description,
            finance_category_id=self._categories[
                "services" if row.kind == "training" and not has_locked_line else "events"
            ],
            event_id=row.event_id,
            amount=owed,
            called_on=called_on,
            starts_on=day,
            ends_on=_to_local_date(row.ends_at, row.time_zone),
            due_on=max(day, called_on),
            is_accrued=not (day < self._open_on or has_locked_line or has_memo or may_be_in_unnamed_line),
        )
        self._update("registration", "id", row.id, receivable_id=receivable_id)
        if (kept := min(row.kept, paid - owed)) > 0:
            self._insert("due_line", receivable_id=receivable_id, kind="complement", amount=kept, noted_on=called_on)
        if not is_tracked and day < _to_local_date(read_system_time(), row.time_zone):
            self._notes["tickets_unpaid", row.title, day] += owed
        for index, line in enumerate(lines):
            transaction_id = line.row.transaction_id
            self._update("split", "transaction_id", transaction_id, receivable_id=receivable_id, category_id=None)
            self._update("payment", "id", transaction_id, method=line.method, **_merge_texts(twins[index]))
        for money in unbanked:
            is_memo = self._is_memo(money)
            transaction_id = self._insert(
                "payment",
                kind="memo" if is_memo else "other",
                account_id=None if is_memo else self._get_account_id(money),
                paid_on=money.row.paid_on,
                booked_on=money.row.paid_on,
                amount=money.rest,
                method=money.method,
                description=description,
                party_id=party_id,
                payer=name,
                **_merge_texts([money]),
            )
            self._insert("split", transaction_id=transaction_id, receivable_id=receivable_id, amount=money.rest)
            self._notes["tickets_outside" if is_memo else "tickets_booked", "", None] += money.rest

    def _is_memo(self, money: _Money) -> bool:
        return bool(money.row.paid_on < self._open_on or money.row.paid_on <= self._unnamed_until)

    def _get_account_id(self, money: _Money) -> int:
        kind = "online" if money.is_online else "cash" if money.method == "cash" else "bank"
        if kind not in self._accounts:
            self._accounts[kind] = self._insert("bank_account", kind=kind, ledger_number="511500")
        return int(self._accounts[kind])

    def _read(self, sql: str, *dates: str) -> Any:
        return self._connection.execute(sa.text(sql).columns(**dict.fromkeys(dates, sa.Date))).all()

    def _table(self, name: str) -> sa.Table:
        if name not in self._metadata.tables:
            sa.Table(name, self._metadata, autoload_with=self._connection, resolve_fks=False)
        return self._metadata.tables[name]

    def _insert(self, table_name: str, **values: Any) -> int:
        """Insert a row and return its id; required columns without a value or default are empty, false or zero."""
        table = self._table(table_name)
        required = (
            column for column in table.c if not (column.nullable or column.primary_key or column.server_default)
        )
        blanks = {column.name: column.type.python_type() for column in required if column.name not in values}
        result = self._connection.execute(table.insert(), blanks | {"version": 1} | values)
        return int(result.inserted_primary_key[0])  # type: ignore[index]

    def _update(self, table_name: str, key: str, id_: int, **values: Any) -> None:
        assignments = ", ".join(f"{name} = :{name}" for name in values)
        statement = sa.text(f"UPDATE {table_name} SET {assignments} WHERE {key} = :row_id")
        self._connection.execute(statement, values | {"row_id": id_})


def _merge_texts(typed: list[_Money]) -> dict[str, str]:
    """Return the texts of the transaction that stands for these typed payments. What has no column is in its note."""
    ticket = typed[0].row.ticket if typed else ""
    reference = typed[0].row.reference if typed else ""
    others = (text for money in typed for text in (money.row.ticket, money.row.reference, money.row.payer_email))
    note = ", ".join(text for text in dict.fromkeys(others) if text not in ("", ticket, reference))
    return {"ticket": ticket, "reference": reference, "note": note}


def _pair(typed: list[_Money], lines: list[_Money]) -> dict[int, list[_Money]]:
    """Deduct from typed payments what bank lines cover, and return by line index the payments covered.

    A line first covers payments with its method; then transfers, unless it is a ticket site's; then unknown methods.
    """
    twins: dict[int, list[_Money]] = defaultdict(list)
    ranks = ((_rank(line, money), i, j) for i, line in enumerate(lines) for j, money in enumerate(typed))
    for rank, line_index, typed_index in sorted(ranks):
        line, money = lines[line_index], typed[typed_index]
        if rank and line.rest * money.rest > 0:
            covered = min(line.rest, money.rest, key=abs)
            line.rest -= covered
            money.rest -= covered
            twins[line_index].append(money)
    return twins


def _rank(line: _Money, money: _Money) -> int:
    """Rank how well a bank line matches a typed payment: 1 is best, 0 is no match."""
    if money.is_online:
        return int(line.is_online)
    if money.method == "unknown":
        return 3
    if line.is_online:
        return 0
    return 1 if line.method == money.method else 2 * (money.method == "transfer")


def _detect_method(text: str) -> str:
    letters = (char for char in unicodedata.normalize("NFKD", text.casefold()) if not unicodedata.combining(char))
    folded = "".join(letters).replace("_", " ")
    return next((method for method, pattern in _METHOD_PATTERNS if re.search(pattern, folded)), "unknown")


def _to_local_date(moment: datetime, zone: str) -> date:
    moment = moment if moment.tzinfo else moment.replace(tzinfo=UTC)
    try:
        return moment.astimezone(ZoneInfo(zone)).date()
    except (KeyError, ValueError, OSError):
        return moment.date()
