"""Add search text, notes, tasks, member merges, event kinds, tickets, check-in and privacy tables."""

import json
from datetime import UTC, date, datetime
from zoneinfo import ZoneInfo

import sqlalchemy as sa
from alembic import op

from secretariat.db.change_journal import pack_row_values, to_journal_value, unpack_row_values

revision = "0025"
down_revision = "0024"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _notes()
    _exchanges()
    _lives()
    _seasons()
    _tickets()
    _sessions()
    _personal_data()
    _passages()


def _notes() -> None:
    op.create_table(
        "note",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id"), nullable=False, index=True),
        sa.Column("person_id", _ID, sa.ForeignKey("party.id"), nullable=True, index=True),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("at", sa.DateTime(timezone=True), nullable=False),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("author", "subject")),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("promised_on", sa.Date(), nullable=True),
        sa.Column("is_pinned", sa.Boolean(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "task",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id"), nullable=True, index=True),
        sa.Column("note_id", _ID, sa.ForeignKey("note.id"), nullable=True, index=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("text", "author", "assignee")),
        sa.Column("due_on", sa.Date(), nullable=True),
        sa.Column("done_at", sa.DateTime(timezone=True), nullable=True),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "party_file",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id"), nullable=False, index=True),
        sa.Column("note_id", _ID, sa.ForeignKey("note.id"), nullable=True, index=True),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("digest", "name", "author")),
        sa.Column("added_at", sa.DateTime(timezone=True), nullable=False),
        sqlite_autoincrement=True,
    )


def _exchanges() -> None:
    """Convert the exchanges stored on dues to notes, keeping their journal entries undoable."""
    connection, instant = op.get_bind(), sa.DateTime(timezone=True)
    actions = sa.text(
        "SELECT entry.id, entry.at, entry.actor, change.after FROM journal_entry AS entry"
        " JOIN journal_change AS change ON change.entry_id = entry.id WHERE change.table_name = 'due'"
        " AND change.first_id = :due AND entry.message = :message AND entry.kind = 'do' AND entry.undone_by IS NULL"
    ).columns(at=instant)
    adding = sa.text(
        "INSERT INTO note (version, party_id, kind, at, author, subject, text, promised_on, is_pinned)"
        " VALUES (:version, :party_id, :kind, :at, :author, :subject, :text, :promised_on, :is_pinned) RETURNING id"
    ).bindparams(sa.bindparam("at", type_=instant), sa.bindparam("promised_on", type_=sa.Date()))
    journaling = sa.text(
        "INSERT INTO journal_change (entry_id, table_name, first_id, last_id, operation, after)"
        " VALUES (:entry, 'note', :id, :id, 'insert', :after)"
    )
    message = "Exchange with {name} noted"
    zone = ZoneInfo(connection.scalar(sa.text("SELECT time_zone FROM association")) or "UTC")
    dues = connection.execute(sa.text("SELECT id, party_id, exchanges FROM due WHERE exchanges LIKE '[[%' ORDER BY id"))
    for due_id, party_id, kept in dues.all():
        journal_rows = connection.execute(actions, {"due": due_id, "message": message}).all()
        by_count = {len(unpack_row_values(change.after).get("exchanges") or ()): change for change in journal_rows}
        for count, (day, text, promised) in enumerate(json.loads(kept), 1):
            action = by_count.get(count)
            at = action.at if action else datetime.fromisoformat(f"{day}T00:00").replace(tzinfo=zone)
            row = {
                "version": 1,
                "party_id": party_id,
                "kind": "note",
                "author": action.actor if action else "",
                "at": at.replace(tzinfo=at.tzinfo or UTC).astimezone(UTC),
                "subject": "",
                "text": text,
                "promised_on": date.fromisoformat(promised) if promised else None,
                "is_pinned": False,
            }
            row["id"] = connection.scalar(adding, row)
            if action:
                connection.execute(
                    journaling, {"entry": action.id, "id": row["id"], "after": pack_row_values(to_journal_value(row))}
                )
    # One that was undone has no note to bring back.
    ended = "UPDATE journal_entry SET is_undoable = :no WHERE message = :message AND undone_by IS NOT NULL"
    connection.execute(sa.text(ended), {"no": False, "message": message})
    op.execute("ALTER TABLE due DROP COLUMN exchanges")


def _lives() -> None:
    def table(name: str, *parts: sa.schema.SchemaItem) -> sa.Table:
        record = (sa.Column("id", _ID, primary_key=True), sa.Column("version", sa.Integer(), nullable=False))
        return op.create_table(name, *record, *parts, sqlite_autoincrement=True)

    def party(name: str, *, index: bool = True) -> sa.Column[int]:
        return sa.Column(name, _ID, sa.ForeignKey("party.id"), nullable=False, index=index)

    names = table(
        "party_name",
        party("party_id"),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("until", sa.Date(), nullable=True),
    )
    table(
        "party_merge",
        party("kept_id"),
        party("absorbed_id", index=False),
        sa.Column("merged_on", sa.Date(), nullable=False),
        sa.Column("within_id", _ID, sa.ForeignKey("party_merge.id"), nullable=True),
        sa.UniqueConstraint("absorbed_id", name=op.f("uq_party_merge_absorbed_id")),
    )
    table("not_twins", party("one_id"), party("other_id"))
    table(
        "saved_list",
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("criteria", sa.Text(), nullable=False),
        sa.UniqueConstraint("name", name=op.f("uq_saved_list_name")),
    )
    for money in ("due", "payment"):
        op.add_column(money, sa.Column("booked_to", _ID, nullable=True))
    # Former names stood beside the columns, in one text.
    bind = op.get_bind()
    for id_, text in bind.execute(sa.text("SELECT id, extra FROM party WHERE extra LIKE '%formerly%'")).all():
        extra = json.loads(text)
        for name in filter(None, str(extra.pop("formerly", "")).split(" ; ")):
            bind.execute(names.insert().values(version=1, party_id=id_, name=name))
        rest = json.dumps(extra, ensure_ascii=False, sort_keys=True)
        bind.execute(sa.text("UPDATE party SET extra = :rest WHERE id = :id"), {"rest": rest, "id": id_})


def _seasons() -> None:
    op.add_column("association", sa.Column("season_start_month", sa.Integer(), nullable=False, server_default="9"))
    op.create_table(
        "event_kind",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("family", sa.String(32), nullable=False),
        sa.Column("delivered", sa.String(32), nullable=True),
        sa.Column("is_offered", sa.Boolean(), nullable=False),
        sa.UniqueConstraint("delivered", name=op.f("uq_event_kind_delivered")),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "office_closing",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        *(sa.Column(name, sa.Date(), nullable=False) for name in ("starts_on", "ends_on")),
        sqlite_autoincrement=True,
    )
    named = {"kind_id": "event_kind", "body_id": "body", "copied_from_id": "event"}
    with op.batch_alter_table("event", table_kwargs={"sqlite_autoincrement": True}) as batch:
        for name, table in named.items():
            batch.add_column(sa.Column(name, _ID, nullable=True))
            batch.create_foreign_key(f"fk_event_{name}", table, [name], ["id"])
    for name in named:
        op.create_index(f"ix_event_{name}", "event", [name])


def _tickets() -> None:
    late: sa.Column[bool] = sa.Column("late_pay_as_guests", sa.Boolean(), nullable=False, server_default=sa.false())
    op.add_column("association", late)
    op.add_column("registration", sa.Column("channel", sa.String(32), nullable=False, server_default="typed"))
    for name in ("ticket", "tariff"):
        op.add_column("registration", sa.Column(name, sa.String(), nullable=False, server_default=""))
    op.add_column("registration", sa.Column("options", sa.Text(), nullable=True))
    op.add_column("registration", sa.Column("kept", sa.BigInteger(), nullable=False, server_default="0"))
    op.create_table(
        "event_option",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("event_id", _ID, sa.ForeignKey("event.id"), nullable=False, index=True),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("price", sa.BigInteger(), nullable=False),
        sa.Column("is_tariff", sa.Boolean(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "registration_payment",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("registration_id", _ID, sa.ForeignKey("registration.id"), nullable=False, index=True),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("paid_on", sa.Date(), nullable=False),
        sa.Column("method", sa.String(32), nullable=False),
        sa.Column("is_online", sa.Boolean(), nullable=False),
        *(sa.Column(name, sa.String(), nullable=False) for name in ("ticket", "reference", "payer_email")),
        sqlite_autoincrement=True,
    )
    with op.batch_alter_table("bank_match", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.add_column(sa.Column("registration_id", _ID, nullable=True))
        batch.create_foreign_key("fk_bank_match_registration_id", "registration", ["registration_id"], ["id"])
    op.create_index("ix_bank_match_registration_id", "bank_match", ["registration_id"])


def _sessions() -> None:
    op.create_table(
        "half_day",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("event_id", _ID, sa.ForeignKey("event.id"), nullable=False, index=True),
        sa.Column("days_after", sa.Integer(), nullable=False),
        *(sa.Column(name, sa.Time(), nullable=False) for name in ("starts", "ends")),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "presence",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("half_day_id", _ID, sa.ForeignKey("half_day.id"), nullable=False),
        sa.Column("registration_id", _ID, sa.ForeignKey("registration.id"), nullable=False, index=True),
        sa.UniqueConstraint("half_day_id", "registration_id", name=op.f("uq_presence_half_day_id_registration_id")),
        sqlite_autoincrement=True,
    )


def _personal_data() -> None:
    op.create_table(
        "data_request",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id"), nullable=True, index=True),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("email", sa.String(), nullable=False),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("received_on", sa.Date(), nullable=False),
        sa.Column("identity", sa.String(), nullable=False),
        sa.Column("is_extended", sa.Boolean(), nullable=False),
        sa.Column("answered_on", sa.Date(), nullable=True),
        sa.Column("answer", sa.Text(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "retention",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("tie", sa.String(32), nullable=False),
        sa.Column("years", sa.Integer(), nullable=False),
        sa.UniqueConstraint("tie"),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "reprieve",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id"), nullable=True, index=True),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("email", sa.String(), nullable=False),
        sa.Column("until", sa.Date(), nullable=False),
        sa.Column("reason", sa.String(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "erasure",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("party_id", sa.Integer(), nullable=True, index=True),
        sa.Column("erased_on", sa.Date(), nullable=False),
        sa.Column("erased_by", sa.String(), nullable=False),
        sqlite_autoincrement=True,
    )


def _passages() -> None:
    op.create_table(
        "attachment_text",
        sa.Column("digest", sa.String(64), sa.ForeignKey("attachment.digest", ondelete="CASCADE"), primary_key=True),
        sa.Column("pages", sa.Text(), nullable=False),
    )
