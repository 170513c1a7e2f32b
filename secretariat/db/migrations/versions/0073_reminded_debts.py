"""Store the debts that each reminder named. An earlier one is taken to have named those that were late on its day."""

import json
from collections import defaultdict
from collections.abc import Sequence
from datetime import UTC, date
from typing import Any
from zoneinfo import ZoneInfo

import sqlalchemy as sa
from alembic import op

revision = "0073"
down_revision = "0072"

_REMINDERS = sa.text(
    """SELECT message.id, mailing_id, party_id, name, kind, created_at FROM message
    JOIN mailing ON mailing.id = mailing_id WHERE kind IN ('reminder', 'formal_notice', 'payment_reminder')"""
).columns(created_at=sa.DateTime)

# The debts of a party, of its household, or of a guest who has that name, which were unpaid on a day.
_UNPAID_DEBTS = (
    sa.text(
        """SELECT id, kind, due_on, origin FROM due
        WHERE (
            party_id = :party_id
            OR id IN (SELECT due_id FROM enrolment WHERE party_id = :party_id)
            OR (:party_id IS NULL AND counterparty = :name)
        )
        AND called_on <= :day
        AND amount + (SELECT coalesce(sum(amount), 0) FROM due_line WHERE receivable_id = due.id AND noted_on <= :day)
        > (
            SELECT coalesce(sum(split.amount), 0) FROM split JOIN payment ON payment.id = split.transaction_id
            WHERE split.receivable_id = due.id AND booked_on <= :day
        )
        ORDER BY id"""
    )
    .bindparams(sa.bindparam("party_id", type_=sa.Integer), sa.bindparam("day", type_=sa.Date))
    .columns(due_on=sa.Date)
)
_INSERTIONS = sa.text(
    """SELECT first_id, last_id, entry_id FROM journal_change
    WHERE table_name = :table AND operation IN ('insert', 'block') ORDER BY entry_id DESC"""
)


def upgrade() -> None:
    op.add_column("message", sa.Column("receivable_ids", sa.Text))

    connection = op.get_bind()
    reminders = connection.execute(_REMINDERS).all()
    if not reminders:
        return

    zone = ZoneInfo(connection.execute(sa.text("SELECT time_zone FROM association")).scalar_one())
    debt_entries = _load_creating_entries(connection, "due")
    mailing_entries = _load_creating_entries(connection, "mailing")
    for message in reminders:
        day = message.created_at.replace(tzinfo=message.created_at.tzinfo or UTC).astimezone(zone).date()
        parameters = {"party_id": message.party_id, "name": message.name, "day": day}
        debts = connection.execute(_UNPAID_DEBTS, parameters).all()

        # A debt may have been entered after the letter, with an earlier date.
        if letter_entry := mailing_entries[message.mailing_id]:
            debts = [debt for debt in debts if debt_entries[debt.id] < letter_entry]

        if debt_ids := _select_named_ids(message.kind, debts, day):
            connection.execute(
                sa.text("UPDATE message SET receivable_ids = :ids WHERE id = :id"),
                {"ids": json.dumps(debt_ids), "id": message.id},
            )


def _load_creating_entries(connection: sa.Connection, table: str) -> defaultdict[int, int]:
    """Load by row id the first journal entry that inserted each row of a table; 0 where the journal lacks it."""
    entries: defaultdict[int, int] = defaultdict(int)
    for first_id, last_id, entry_id in connection.execute(_INSERTIONS, {"table": table}):
        entries.update(dict.fromkeys(range(first_id, last_id + 1), entry_id))
    return entries


def _select_named_ids(mailing_kind: str, debts: Sequence[sa.Row[Any]], day: date) -> list[int]:
    if mailing_kind != "payment_reminder":
        # A due that is owed without a call is late from its first day.
        dues = [debt for debt in debts if debt.kind == "due"]
        return [due.id for due in dues if due.due_on < day or (due.due_on == day and due.origin == "automatic")]

    # A place can be reminded before it is late.
    others = [debt for debt in debts if debt.kind in ("ticket", "other")]
    return [debt.id for debt in others if debt.due_on < day] or [debt.id for debt in others]
