"""Make awarded grants, their payments and their expenses receivables and transactions. Amounts are in cents."""

import json
from collections import Counter, defaultdict
from datetime import date, timedelta
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import format_cents, format_fields, keep_item, read_rows

revision = "0035"
down_revision = "0034"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
_DAY = timedelta(days=1)
_SAME_PAYMENT_DAYS = 120
_FIRST_YEAR, _LAST_YEAR, _MAX_YEARS = 1990, 2160, 10
_CATEGORY_KEYS = {"60": "supplies", "61": "rent", "62": "professional_fees", "63": "taxes", "64": "salaries"}
_NEW_CATEGORIES = {
    "66": ("Charges financières", "668000"),
    "67": ("Charges exceptionnelles", "678000"),
    "68": ("Dotations aux amortissements", "681000"),
    "indirect": ("Charges indirectes", "658000"),
}


def upgrade() -> None:
    """Add the budgets, convert the rows, then drop what they replace."""
    op.create_table(
        "action_budget",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("action_id", _ID, sa.ForeignKey("task.id", name="fk_action_budget_action_id"), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column(
            "category_id",
            _ID,
            sa.ForeignKey("finance_category.id", name="fk_action_budget_category_id"),
            nullable=False,
        ),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_action_budget"),
        sa.UniqueConstraint("action_id", "year", "category_id", name="uq_action_budget_action_id_year_category_id"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_action_budget_category_id", "action_budget", ["category_id"])
    op.add_column("subsidy_step", sa.Column("last_transaction_id", _ID, nullable=False, server_default="0"))
    op.add_column("expense_share", sa.Column("year", sa.Integer(), nullable=False, server_default="0"))
    for table in ("expense_share", "subsidy_file"):
        keys = sa.inspect(op.get_bind()).get_foreign_keys(table)
        with _alter(table) as batch:
            batch.drop_constraint(
                next(key["name"] for key in keys if key["referred_table"] == "expense"), type_="foreignkey"
            )
    _Conversion().run()
    op.execute(
        "UPDATE journal_entry SET is_undoable = FALSE WHERE id IN (SELECT entry_id FROM journal_change WHERE table_name"
        " IN ('subsidy', 'subsidy_step', 'subsidy_file', 'expense', 'expense_share'))"
    )
    op.execute("UPDATE subsidy SET granted = NULL WHERE aid <> 'in_kind'")
    op.execute("ALTER TABLE subsidy RENAME COLUMN granted TO granted_in_kind")
    for table, column in (("subsidy_step", "line_id"), ("expense_share", "planned")):
        with _alter(table) as batch:
            batch.drop_column(column)
    op.drop_table("expense")


def _alter(table: str) -> Any:
    return op.batch_alter_table(table, table_kwargs={"sqlite_autoincrement": True})


class _Conversion:
    """Link what the book already has, and add the rest so that no account and no locked total changes by mistake."""

    def __init__(self) -> None:
        self._connection, self._metadata = op.get_bind(), sa.MetaData()
        locks = (lock.until + _DAY for lock in self._load("books_lock") if lock.unlocked_on is None)
        self._open_on = max(locks, default=date.min)
        association = next(iter(self._load("association")), None)
        is_fixed = association and association.year_kind == "fixed" and 1 <= association.year_start_month <= 12
        self._start_month = association.year_start_month if association and is_fixed else 1
        self._unit = 100 if association and association.currency == "XPF" else 1
        currencies = ("", association and association.currency)
        banks = (row for row in self._load("bank_account") if row.kind == "bank" and row.currency in currencies)
        self._bank_id = next(banks).id
        categories = self._load("finance_category")
        self._category_ids = {row.key: row.id for row in categories}
        self._expense_category_ids = {row.id for row in categories if row.kind == "expense"}
        payment, split = self._get_table("payment"), self._get_table("split")
        query = sa.select(split, payment.c.booked_on, payment.c.amount.label("total"))
        query = query.join_from(split, payment, payment.c.id == split.c.transaction_id)
        query = query.where(
            split.c.category_id.is_not(None), payment.c.kind == "other", payment.c.booked_on.is_not(None)
        )
        self._free_splits = list(self._connection.execute(query.order_by(split.c.id)))
        self._numbers: Counter[str] = Counter()

    def run(self) -> None:
        steps = defaultdict(list)
        for step in self._load("subsidy_step"):
            steps[step.subsidy_id].append(step)
        linked = self._take_linked_splits()
        for grant in self._load("subsidy"):
            if grant.aid == "in_kind":
                for step in (step for step in steps[grant.id] if step.id in linked):
                    self._update("subsidy_step", step.id, done_on=linked[step.id][0].booked_on)
            elif grant.granted:
                self._convert_grant(grant, steps[grant.id], linked)
        self._convert_expenses()
        for series, last in self._numbers.items():
            self._connection.execute(self._get_table("counter").insert().values(series=series, next=last + 1))
        op.execute(
            "UPDATE subsidy_step SET last_transaction_id = (SELECT coalesce(max(id), 0) FROM payment)"
            " WHERE kind IN ('advance', 'balance') AND done_on IS NULL AND last_transaction_id = 0"
        )

    def _take_linked_splits(self) -> dict[int, list[Any]]:
        """Return, by step id, the splits that the step's bank line became."""
        query = sa.text(
            "SELECT s.id, m.transaction_id FROM subsidy_step s JOIN bank_match m ON m.line_id = s.line_id"
            " WHERE m.heading = 'grant' AND m.amount > 0 ORDER BY s.id, m.id"
        )
        linked = defaultdict(list)
        for step_id, transaction_id in self._connection.execute(query).all():
            for split in [split for split in self._free_splits if split.transaction_id == transaction_id]:
                self._free_splits.remove(split)
                linked[step_id].append(split)
        return dict(linked)

    def _convert_grant(self, grant: Any, steps: list[Any], linked: dict[int, list[Any]]) -> None:
        funder, action = self._connection.execute(
            sa.text("SELECT f.name, t.text FROM funder f, task t WHERE f.id = :funder AND t.id = :action"),
            {"funder": grant.funder_id, "action": grant.action_id},
        ).one()
        payments: list[tuple[date, int, int]] = []  # date, transaction id, amount
        received_ids, has_memo = set(), False
        for step in (step for step in steps if step.kind in ("advance", "balance")):
            splits = linked.get(step.id) or self._take_same_payment(step, funder)
            for split in splits:
                self._delete("split", split.id)
            parts = [(split.booked_on, split.transaction_id, split.amount) for split in splits]
            if not parts and step.done_on and step.amount:
                is_memo = self._may_be_in_book(step)
                has_memo |= is_memo
                parts = [
                    (
                        step.done_on,
                        self._add_transaction(step.done_on, step.amount, action, funder, is_memo=is_memo),
                        step.amount,
                    )
                ]
                self._add_note(
                    "grant_payment_memo" if is_memo else "grant_payment_added", funder, step.done_on, step.amount
                )
            if parts:
                received_ids.add(step.id)
                payments += parts
                if step.due_on or step.kind == "balance":
                    self._update("subsidy_step", step.id, done_on=None, amount=parts[0][2], last_transaction_id=-1)
                else:
                    self._delete("subsidy_step", step.id)
        decisions = (step.done_on for step in steps if step.kind == "decision" and step.done_on)
        called_on = next(decisions, self._get_year_start(grant.year_from))
        first_on = min([called_on, *(payment[0] for payment in payments)])
        values = {"grant_id": grant.id, "counterparty": funder, "called_on": called_on}
        left = self._add_receivables(grant, action, values | {"is_accrued": first_on >= self._open_on and not has_memo})
        for _day, transaction_id, amount in sorted(payments):
            for receivable_id, part in _spread(amount, left):
                self._add_split(transaction_id, part, receivable_id=receivable_id)
        if (rest := sum(left.values())) > 0 and any(
            step.kind == "balance" and step.id in received_ids for step in steps
        ):
            advances, last_on = [step.id for step in steps if step.kind == "advance"], max(payments)[0]
            is_given_up = advances and received_ids.issuperset(advances)
            self._add_note("grant_given_up" if is_given_up else "grant_still_awaited", funder, last_on, rest)
            for receivable_id, part in _spread(rest, left) if is_given_up else ():
                change = {"kind": "reduction", "amount": -part, "reason": "", "noted_on": last_on, "is_automatic": True}
                self._insert("due_line", receivable_id=receivable_id, **change)
            for step in (step for step in steps if step.kind == "balance" and not is_given_up):
                self._delete("subsidy_step", step.id)

    def _list_income_near(self, day: date) -> list[Any]:
        return [
            split
            for split in self._free_splits
            if split.amount > 0 and abs((split.booked_on - day).days) <= _SAME_PAYMENT_DAYS
        ]

    def _take_same_payment(self, step: Any, funder: str) -> list[Any]:
        """Return the one split of the category of grants that has the amount of a payment typed by hand, if any."""
        near = self._list_income_near(step.done_on) if step.done_on else []
        same = [
            split for split in near if (split.category_id, split.amount) == (self._category_ids["grants"], step.amount)
        ]
        if len(same) != 1:
            return []
        self._free_splits.remove(same[0])
        self._add_note("grant_payment_linked", funder, same[0].booked_on, step.amount)
        return same

    def _may_be_in_book(self, step: Any) -> bool:
        """Return whether a payment typed by hand is locked, or may be all or part of a bank line."""
        return step.done_on < self._open_on or any(
            split.amount == step.amount or split.category_id == self._category_ids["grants"]
            for split in self._list_income_near(step.done_on)
        )

    def _add_receivables(self, grant: Any, action: str, values: dict[str, Any]) -> dict[int, int]:
        """Add a receivable for each year of a grant, and return their amounts by id."""
        count, amounts, series = (
            min(max(1, grant.year_to - grant.year_from + 1), _MAX_YEARS),
            {},
            f"SUB-{values['called_on'].year}",
        )
        for index in range(count):
            before, after = (grant.granted * rank // count // self._unit * self._unit for rank in (index, index + 1))
            amount = (grant.granted if index == count - 1 else after) - before
            starts_on, ends_on = (
                self._get_year_start(grant.year_from + index),
                self._get_year_start(grant.year_from + index + 1) - _DAY,
            )
            self._numbers[series] += 1
            receivable_id = self._insert(
                "due",
                kind="grant",
                reference=f"{series}-{self._numbers[series]:04d}",
                description=f"{action} {starts_on.year}" + f"-{ends_on.year}" * (ends_on.year != starts_on.year),
                finance_category_id=self._category_ids["grants"],
                amount=amount,
                starts_on=starts_on,
                ends_on=ends_on,
                due_on=max(values["called_on"], ends_on),
                bracket="",
                reason="",
                origin="call",
                is_disputed=False,
                is_withdrawn=False,
                **values,
            )
            amounts[receivable_id] = amount
        return amounts

    def _convert_expenses(self) -> None:
        expenses, shares = self._load("expense"), defaultdict(list)
        for share in self._load("expense_share"):
            shares[share.expense_id].append(share)
        twins = Counter((expense.year, expense.paid) for expense in expenses)
        budgets: Counter[tuple[int, int, int]] = Counter()
        category_ids: dict[int, int] = {}
        for table in ("expense_share", "subsidy_file"):  # old and new ids overlap, and uniqueness is checked row by row
            op.execute(f"UPDATE {table} SET expense_id = -expense_id")
        for expense in expenses:
            transaction_id, category_ids[expense.id] = self._convert_expense(
                expense, twins[expense.year, expense.paid] == 1
            )
            if transaction_id is None or any(share.planned for share in shares[expense.id]):
                _keep_planned_expense(expense)
            files = self._get_table("subsidy_file")
            self._connection.execute(
                files.update().where(files.c.expense_id == -expense.id).values(expense_id=transaction_id)
            )
            for share in shares[expense.id]:
                budgets[share.action_id, expense.year, category_ids[expense.id]] += share.planned or 0
                if transaction_id is None:
                    self._delete("expense_share", share.id)
                else:
                    self._update("expense_share", share.id, expense_id=transaction_id, year=expense.year)
        for (action_id, year, category_id), amount in (+budgets).items():
            self._insert("action_budget", action_id=action_id, year=year, category_id=category_id, amount=amount)
        for grant in self._load("subsidy"):
            self._move_explanations(grant, category_ids)

    def _convert_expense(self, expense: Any, is_unique: bool) -> tuple[int | None, int]:
        """Return the ids of an expense's transaction, None if nothing was paid, and of its category."""
        if not expense.paid:
            return None, self._get_category_id(expense.nature)
        starts_on, next_on = self._get_year_start(expense.year), self._get_year_start(expense.year + 1)
        same = [
            split
            for split in self._free_splits
            if split.category_id in self._expense_category_ids
            and split.amount == split.total == -expense.paid
            and starts_on <= split.booked_on < next_on
        ]
        if is_unique and len(same) == 1:
            split, category_id = same[0], same[0].category_id
            if split.booked_on >= self._open_on:
                self._update("payment", split.transaction_id, description=expense.label)
                if category_id == self._category_ids["other_expenses"]:
                    self._update("split", split.id, category_id=(category_id := self._get_category_id(expense.nature)))
            self._add_note("grant_expense_linked", expense.label, split.booked_on, expense.paid)
            return split.transaction_id, category_id
        transaction_id = self._add_transaction(starts_on, -expense.paid, expense.label, "", is_memo=True)
        self._add_split(
            transaction_id, -expense.paid, category_id=(category_id := self._get_category_id(expense.nature))
        )
        self._add_note("grant_expense_memo", f"{expense.label} ({expense.year})", None, expense.paid)
        return transaction_id, category_id

    def _move_explanations(self, grant: Any, category_ids: dict[int, int]) -> None:
        """Keep what was said of each expense's gap to the budget, under its category."""
        if '"gap:' not in grant.answers:
            return
        answers: dict[str, str] = {}
        for key, text in json.loads(grant.answers).items():
            if not key.startswith("gap:"):
                answers[key] = text
            elif category_id := category_ids.get(int(key.removeprefix("gap:"))):
                answers[f"gap:{category_id}"] = f"{answers.get(f'gap:{category_id}', '')} {text}".strip()
            elif text:  # its expense was deleted
                keep_item("Subventions", "Explication d’un écart au budget", text)
        self._update("subsidy", grant.id, answers=json.dumps(answers, ensure_ascii=False))

    def _get_category_id(self, nature: str) -> int:
        if nature in _NEW_CATEGORIES and nature not in self._category_ids:
            name, number = _NEW_CATEGORIES[nature]
            self._category_ids[nature] = self._insert(
                "finance_category", name=name, kind="expense", ledger_number=number, is_hidden=False
            )
        return int(
            self._category_ids[nature if nature in _NEW_CATEGORIES else _CATEGORY_KEYS.get(nature, "other_expenses")]
        )

    def _get_year_start(self, year: int) -> date:
        return date(min(max(year, _FIRST_YEAR), _LAST_YEAR), self._start_month, 1)

    def _add_transaction(self, day: date, amount: int, description: str, payer: str, *, is_memo: bool) -> int:
        return self._insert(
            "payment",
            kind="memo" if is_memo else "other",
            account_id=None if is_memo else self._bank_id,
            paid_on=day,
            booked_on=day,
            amount=amount,
            description=description,
            payer=payer,
            method="unknown",
            **dict.fromkeys(("cheque_number", "bank", "reference", "note", "cancel_reason"), ""),
        )

    def _add_split(self, transaction_id: int, amount: int, **destination: int) -> None:
        self._insert("split", transaction_id=transaction_id, amount=amount, is_cleared=False, **destination)

    def _add_note(self, code: str, subject: str, day: date | None, amount: int) -> None:
        self._insert("conversion_note", code=code, subject=subject, dated_on=day, amount=amount, is_read=False)

    def _get_table(self, name: str) -> sa.Table:
        return sa.Table(name, self._metadata, autoload_with=self._connection, resolve_fks=False)

    def _load(self, name: str) -> list[Any]:
        table = self._get_table(name)
        return list(self._connection.execute(table.select().order_by(table.c.id)))

    def _insert(self, name: str, /, **values: Any) -> int:
        table = self._get_table(name)
        return int(
            self._connection.execute(table.insert().values(version=1, **values).returning(table.c.id)).scalar_one()
        )

    def _update(self, name: str, row_id: int, /, **values: Any) -> None:
        table = self._get_table(name)
        self._connection.execute(table.update().where(table.c.id == row_id).values(values))

    def _delete(self, name: str, row_id: int) -> None:
        table = self._get_table(name)
        self._connection.execute(table.delete().where(table.c.id == row_id))


def _keep_planned_expense(expense: Any) -> None:
    """Keep the label and the shares of a line of a budget, since budgets are only totals by category."""
    shares = read_rows(
        "SELECT task.text AS action, percent, planned FROM expense_share JOIN task ON task.id = action_id"
        " WHERE expense_id = :id ORDER BY expense_share.id",
        id=-expense.id,
    )
    paragraphs = [format_fields(("Année", expense.year), ("Payé", format_cents(expense.paid)))]
    paragraphs += [
        format_fields(
            ("Action", share.action), ("Part", f"{share.percent}\u00a0%"), ("Prévu", format_cents(share.planned))
        )
        for share in shares
    ]
    keep_item("Subventions", f"Dépense prévue\u00a0: {expense.label}", "\n\n".join(paragraphs))


def _spread(amount: int, left: dict[int, int]) -> list[tuple[int, int]]:
    """Take an amount off what is ``left`` on each receivable, oldest first; the last takes any excess."""
    parts = []
    for receivable_id, balance in left.items():
        if part := amount if receivable_id == max(left) else max(0, min(amount, balance)):
            parts.append((receivable_id, part))
            left[receivable_id] -= part
            amount -= part
    return parts
