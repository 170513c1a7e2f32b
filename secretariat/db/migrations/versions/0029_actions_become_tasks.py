"""Turn the actions of objectives into tasks, in the tables and in the journal, so that they can still be undone.

Actions keep their ids, which grants, expenses and frozen reports refer to. Nothing refers to a task, so the existing
tasks are numbered after them.
"""

from collections.abc import Callable
from datetime import UTC, date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo

import sqlalchemy as sa
from alembic import op

from secretariat.core.i18n import _
from secretariat.db.change_journal import pack_row_values, to_journal_value, unpack_row_values
from secretariat.db.column_types import UtcDateTime

revision = "0029"
down_revision = "0028"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
_REBUILT = {"sqlite_autoincrement": True}
_RENAMED_COLUMNS = {"name": "text", "horizon": "term", "standing": "progress", "noted_on": "progress_on"}
_Values = dict[str, Any]


def upgrade() -> None:
    with op.batch_alter_table("task", table_kwargs=_REBUILT) as batch:
        batch.add_column(sa.Column("objective_id", _ID, nullable=True))
        batch.add_column(sa.Column("term", sa.String(32), nullable=True))
        batch.add_column(sa.Column("progress", sa.Text(), nullable=False, server_default=""))
        batch.add_column(sa.Column("progress_on", sa.Date(), nullable=True))
        for name in ("is_started", "is_dropped"):
            batch.add_column(sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))
        batch.create_foreign_key("fk_task_objective_id", "objective", ["objective_id"], ["id"])
    op.create_index("ix_task_objective_id", "task", ["objective_id"])
    _make_room_for_actions()
    _convert_actions()
    for table in ("subsidy", "expense_share"):
        _drop_link(table, "action_id", new_target="task")
    op.drop_table("action")
    _write_votes_in_details()


def _find_last_id(table: str) -> int:
    """Return the highest id of a table, counting the deleted rows that an undo could restore."""
    connection = op.get_bind()
    journaled = sa.text("SELECT max(last_id) FROM journal_change WHERE table_name = :table").bindparams(table=table)
    return max(connection.scalar(sa.text(f"SELECT max(id) FROM {table}")) or 0, connection.scalar(journaled) or 0)


def _rewrite_journal(table: str, convert: Callable[[int, _Values], _Values]) -> None:
    """Replace the journaled values of a table's rows with ``convert(row id, values)``."""
    connection = op.get_bind()
    query = sa.text('SELECT id, first_id, "before", "after" FROM journal_change WHERE table_name = :table')
    update = sa.text('UPDATE journal_change SET "before" = :before, "after" = :after WHERE id = :id')
    for change_id, row_id, *images in connection.execute(query, {"table": table}).all():
        before, after = (
            pack_row_values(values and to_journal_value(convert(row_id, values)))
            for values in map(unpack_row_values, images)
        )
        connection.execute(update, {"id": change_id, "before": before, "after": after})


def _make_room_for_actions() -> None:
    connection, offset = op.get_bind(), _find_last_id("action")
    if not offset:
        return
    last_id = _find_last_id("task") + offset
    _rewrite_journal("task", lambda row_id, values: values | {"id": row_id + offset} if "id" in values else values)
    op.execute(
        f"UPDATE journal_change SET first_id = first_id + {offset}, last_id = last_id + {offset}"
        " WHERE table_name = 'task'"
    )
    op.execute("UPDATE task SET id = -id")  # in two steps, because uniqueness is checked row by row
    op.execute(f"UPDATE task SET id = {offset} - id")
    if connection.dialect.name == "sqlite":
        op.execute("DELETE FROM sqlite_sequence WHERE name = 'task'")
        op.execute(f"INSERT INTO sqlite_sequence (name, seq) VALUES ('task', {last_id})")
    else:
        op.execute(f"SELECT setval(pg_get_serial_sequence('task', 'id'), {last_id})")


def _convert_actions() -> None:
    connection = op.get_bind()
    zone = ZoneInfo(connection.scalar(sa.text("SELECT time_zone FROM association")) or "Europe/Paris")

    def convert(_row_id: int, action: _Values) -> _Values:
        """Convert a whole row, or only the columns that an update changed."""
        task = {_RENAMED_COLUMNS.get(name, name): value for name, value in action.items()}
        if "person_id" in task or "responsible" in task:
            person = sa.text("SELECT name FROM party WHERE id = :id").bindparams(id=task.pop("person_id", None) or 0)
            typed_name = task.pop("responsible", "")
            task["assignee"] = ", ".join(dict.fromkeys(filter(None, (connection.scalar(person), typed_name))))
        if state := task.pop("state", None):
            task |= {"is_started": state == "in_progress", "is_dropped": state == "dropped"}
        if "closed_on" in task:
            day = task.pop("closed_on")
            task["done_at"] = day and datetime.combine(date.fromisoformat(str(day)), time(12), zone).astimezone(UTC)
        return task | {"author": ""} if "id" in task else task

    actions = sa.Table("action", sa.MetaData(), autoload_with=connection, resolve_fks=False)
    tasks = sa.Table(
        "task", sa.MetaData(), sa.Column("done_at", UtcDateTime), autoload_with=connection, resolve_fks=False
    )
    for action in connection.execute(actions.select()).mappings().all():
        connection.execute(tasks.insert().values(convert(action["id"], dict(action))))
    _rewrite_journal("action", convert)
    op.execute("UPDATE journal_change SET table_name = 'task' WHERE table_name = 'action'")


def _drop_link(table: str, column: str, *, new_target: str = "") -> None:
    """Make a foreign key refer to ``new_target``, or drop its column if there is none."""
    keys = sa.inspect(op.get_bind()).get_foreign_keys(table)
    (name,) = (str(key["name"]) for key in keys if key["constrained_columns"] == [column])
    with op.batch_alter_table(table, table_kwargs=_REBUILT) as batch:
        batch.drop_constraint(name, type_="foreignkey")
        if new_target:
            batch.create_foreign_key(name, new_target, [column], ["id"])
        else:
            batch.drop_index(f"ix_{table}_{column}")
            batch.drop_column(column)


def _write_votes_in_details() -> None:
    """Replace each objective's link to an assembly with a sentence at the end of its text."""
    connection = op.get_bind()
    # An assembly that lacked its quorum passes its objectives on to the second call.
    query = sa.text(
        "SELECT o.id, o.details, r.number, coalesce(again.state, m.state),"
        " coalesce(again.held_on, m.held_on, o.voted_on) FROM objective o"
        " LEFT JOIN meeting m ON m.id = o.meeting_id LEFT JOIN resolution r ON r.id = o.resolution_id"
        " LEFT JOIN meeting again ON again.first_meeting_id = m.id AND again.state <> 'cancelled'"
    )
    sentences: dict[int, str] = {}

    def add_sentence(objective_id: int, values: _Values) -> _Values:
        if "details" not in values or objective_id not in sentences:
            return values
        return values | {"details": f"{values['details']}\n{sentences[objective_id]}.".lstrip()}

    for objective_id, details, number, state, held_on in connection.execute(query).all():
        if held_on is None:
            continue
        day = date.fromisoformat(str(held_on)).strftime("%d/%m/%Y")
        if number is not None:
            sentences[objective_id] = _("Voted by the assembly of {date}, resolution {number}", date=day, number=number)
        elif state in (None, "closed"):
            sentences[objective_id] = _("Voted by the assembly of {date}", date=day)
        else:
            sentences[objective_id] = _("Proposed to the assembly of {date}", date=day)
        connection.execute(
            sa.text("UPDATE objective SET details = :details WHERE id = :id"),
            add_sentence(objective_id, {"id": objective_id, "details": details}),
        )
    _rewrite_journal("objective", add_sentence)
    for column in ("meeting_id", "resolution_id"):
        _drop_link("objective", column)
    with op.batch_alter_table("objective", table_kwargs=_REBUILT) as batch:
        batch.drop_column("voted_on")
