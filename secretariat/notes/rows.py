"""What screens and commands receive of notes, tasks and files."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime

from secretariat.base.text import is_same_name
from secretariat.notes.rules import NoteKind


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteRow:
    """A note; ``person`` is the name of ``person_id``, empty without one."""

    id: int
    version: int
    party_id: int
    person_id: int | None
    person: str
    kind: NoteKind
    at: datetime
    author: str
    subject: str
    text: str
    promised_on: date | None
    is_pinned: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class TaskRow:
    """A task; ``party`` is the name of ``party_id``, empty without one."""

    id: int
    version: int
    party_id: int | None
    party: str
    text: str
    due_on: date | None
    author: str
    assignee: str
    done_at: datetime | None

    def is_for(self, name: str) -> bool:
        """Whether it is that person's, or everybody's."""
        return not self.assignee.strip() or is_same_name(self.assignee, name)


@dataclass(frozen=True, slots=True, kw_only=True)
class FileRow:
    """A file of a record, of ``size`` bytes; ``note_id`` is the e-mail that it came with or is."""

    id: int
    note_id: int | None
    name: str
    size: int
    added_at: datetime
    author: str
