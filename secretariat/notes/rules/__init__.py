"""The kinds of notes, and how much a record keeps."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from secretariat.base.i18n import N_, Labelled
from secretariat.base.text import bare, is_same_name

LONGEST_NOTE, LONGEST_TASK = 20_000, 200  # letters


class NoteKind(Labelled):
    """How something came to be known."""

    CALL = "call", N_("Phone call")
    NOTE = "note", N_("Note")
    APPOINTMENT = "appointment", N_("Appointment")
    EMAIL = "email", N_("E-mail")


WRITTEN_KINDS = (NoteKind.CALL, NoteKind.NOTE, NoteKind.APPOINTMENT)
"""Those that somebody types; an e-mail stays as it was written."""
LOOKS = {
    NoteKind.CALL: ("phone", "warn"),
    NoteKind.NOTE: ("note", "neutral"),
    NoteKind.APPOINTMENT: ("calendar", "info"),
    NoteKind.EMAIL: ("mail", "accent"),
}
"""The pictogram and the tone of each kind."""


@dataclass(frozen=True, slots=True)
class SaidTask:
    """What a note says is to be done, and by when if it says so."""

    text: str
    due_on: date | None = None


def colleague_named(typed: str, colleagues: Sequence[str]) -> str:
    """The one colleague who has this name, or this first name; nothing where none has it, or several."""
    whole = [name for name in colleagues if typed and is_same_name(typed, name)]
    found = whole or [name for name in colleagues if typed and bare(name.partition(" ")[0]) == bare(typed)]
    return found[0] if len(found) == 1 else ""
