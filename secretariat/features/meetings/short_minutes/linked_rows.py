"""Keep decisions and tasks in step with the lines of short minutes that state them."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.decisions.mutations import (
    delete_decision,
    delete_unless_used,
    take_decision_reference,
)
from secretariat.features.meetings.decisions.rules import format_decision_series
from secretariat.features.meetings.models.meetings import Meeting, MeetingMinutes
from secretariat.features.meetings.short_minutes.comparison import pair_lines
from secretariat.features.meetings.short_minutes.rows import ShortMinutes
from secretariat.features.meetings.short_minutes.rules import read_decisions, read_todos
from secretariat.features.tasks.models import Task


def sync_linked_rows(
    unit: WriteUnit, meeting: Meeting, minutes: MeetingMinutes, old: ShortMinutes, new: ShortMinutes
) -> None:
    """Add, change and delete rows after an edit. A row changed or deleted elsewhere stays so until its line changes."""
    links = minutes.links or {"decisions": [], "tasks": []}

    _sync_done_tasks(unit, old, new)
    minutes.links = {
        "decisions": _sync_decisions(unit, meeting, links["decisions"], old, new),
        "tasks": _sync_tasks(unit, meeting, links["tasks"], old, new),
        "followed": [[task.id, task.text, task.since.isoformat(), task.is_done] for task in new.followed],
    }


def _sync_done_tasks(unit: WriteUnit, old: ShortMinutes, new: ShortMinutes) -> None:
    """Mark as done, or as still to do, the tasks of earlier meetings whose tick changed."""
    was_done = {task.id: task.is_done for task in old.followed}
    for followed in new.followed:
        has_changed = followed.id in was_done and followed.is_done != was_done[followed.id]
        if has_changed and (task := unit.session.get(Task, followed.id)):
            task.done_at = (task.done_at or unit.now) if followed.is_done else None


def _sync_decisions(
    unit: WriteUnit, meeting: Meeting, ids: Sequence[int], old: ShortMinutes, new: ShortMinutes
) -> list[int]:
    """Store the decisions of the new text and return their ids. ``ids`` are those of the old text, line by line."""
    before = read_decisions(old.text)[: len(ids)]
    after = read_decisions(new.text)
    pairs = pair_lines(before, after)
    series = format_decision_series(meeting.kind, meeting.held_on)

    new_ids = []
    for index, text in enumerate(after):
        old_index = pairs.get(index)
        decision = None
        is_unchanged = False
        if old_index is not None:
            decision = unit.session.get(MeetingDecision, ids[old_index])
            is_unchanged = before[old_index] == text
            if decision is None and is_unchanged:  # It was deleted elsewhere, and stays so.
                new_ids.append(ids[old_index])
                continue

        decision = decision or MeetingDecision(meeting_id=meeting.id, body_id=meeting.body_id, reference="")
        if not is_unchanged:
            decision.text = text
        if old.body != new.body:
            decision.body_id = meeting.body_id
        if not decision.reference.startswith(series):
            decision.reference = take_decision_reference(unit, meeting)
        new_ids.append(unit.add(decision).id)

    for index in set(range(len(ids))) - set(pairs.values()):
        if decision := unit.session.get(MeetingDecision, ids[index]):
            delete_decision(unit, decision)
    return new_ids


def _sync_tasks(
    unit: WriteUnit, meeting: Meeting, ids: Sequence[int], old: ShortMinutes, new: ShortMinutes
) -> list[int]:
    """Store the to-dos of the new text and return their ids. ``ids`` are those of the old text, line by line."""
    before = read_todos(old)[: len(ids)]
    after = read_todos(new)
    pairs = pair_lines([line.text for line in before], [line.text for line in after])

    new_ids = []
    for index, line in enumerate(after):
        old_index = pairs.get(index)
        if old_index is not None and before[old_index] == line:
            new_ids.append(ids[old_index])
            continue

        task = None if old_index is None else unit.session.get(Task, ids[old_index])
        task = task or Task(author=unit.actor)
        task.text = line.text
        task.assignee = line.person
        task.due_on = line.due_on
        task.meeting_id = meeting.id
        new_ids.append(unit.add(task).id)

    for index in set(range(len(ids))) - set(pairs.values()):
        delete_unless_used(unit, unit.session.get(Task, ids[index]))
    return new_ids
