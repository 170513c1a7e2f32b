"""What may be asked about notes and tasks."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.notes.rules import LONGEST_NOTE, LONGEST_TASK, NoteKind


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveTask:
    """Add a task, or change the one of ``id``. Without an ``assignee`` it is everybody's."""

    id: int | None = None
    version: int | None = None
    party_id: int | None = None
    text: str
    due_on: date | None = None
    assignee: str = ""

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze_all()
        check.require("text", N_("Type what there is to do."))
        if len(self.text) > LONGEST_TASK:
            check.refuse("text", N_("A task is said in {most} letters: put the rest in a note."), most=LONGEST_TASK)
        check.years()
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class AddNote:
    """Note what a party said, or its contact ``person_id``, now; the ``tasks`` that it speaks of are made with it."""

    party_id: int
    text: str
    kind: NoteKind = NoteKind.NOTE
    person_id: int | None = None
    tasks: tuple[SaveTask, ...] = ()

    def __post_init__(self) -> None:
        _check_note(self)


@dataclass(frozen=True, slots=True, kw_only=True)
class EditNote:
    """Correct a note; its hour and its author stay."""

    id: int
    version: int
    text: str
    kind: NoteKind = NoteKind.NOTE
    person_id: int | None = None

    def __post_init__(self) -> None:
        _check_note(self)


def _check_note(request: AddNote | EditNote) -> None:
    check = FieldCheck(request)
    check.require("text", N_("Type what was said, then note it."))
    if len(request.text) > LONGEST_NOTE:
        check.refuse("text", N_("This is too long for a note: save it as a file, and drop that on the record."))
    check.word("kind", NoteKind)
    check.finish()
