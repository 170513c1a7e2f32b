"""Number and delete decisions, and unlink the tasks of meetings, inside a unit of work."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.db.model_base import Base, Record
from secretariat.db.statement_cache import find_record_by, load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.decisions.rules import format_decision_reference, format_decision_series
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.tasks.models import Task


def take_decision_reference(unit: WriteUnit, meeting: Meeting) -> str:
    """Take the next reference in the series of a meeting's decisions."""
    number = unit.take_number(f"decision-{format_decision_series(meeting.kind, meeting.held_on)}")
    return format_decision_reference(meeting.kind, meeting.held_on, number)


def delete_decision(unit: WriteUnit, decision: MeetingDecision) -> None:
    """Delete a decision, and its task unless another row refers to that task."""
    if task := find_record_by(unit.session, Task.decision_id, decision.id):
        task.decision_id = None
        unit.session.flush()
        delete_unless_used(unit, task)
    unit.delete(decision)


def unlink_tasks(unit: WriteUnit, meeting_id: int) -> None:
    """Let the remaining tasks of a meeting outlive it."""
    for task in load_records_by(unit.session, Task.meeting_id, meeting_id):
        task.meeting_id = None
    unit.session.flush()


def delete_unless_used(unit: WriteUnit, row: Record | None) -> None:
    """Delete a row unless another one, such as a grant, refers to it. A row that is in use stays, without an error."""
    if row is None:
        return
    keys = (key for table in Base.metadata.tables.values() for key in table.foreign_keys)
    referring_columns = [key.parent for key in keys if key.column.table is row.__table__]
    for column in referring_columns:
        if unit.session.scalar(select(column).where(column == row.id).limit(1)) is not None:
            return
    unit.delete(row)
