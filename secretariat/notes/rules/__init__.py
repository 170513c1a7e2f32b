"""The kinds of notes, and how much a record keeps."""

from __future__ import annotations

from secretariat.base.i18n import N_, Labelled

LONGEST_NOTE, LONGEST_TASK = 20_000, 200  # letters


class NoteKind(Labelled):
    """How something came to be known."""

    CALL = "call", N_("Phone call")
    NOTE = "note", N_("Note")
    APPOINTMENT = "appointment", N_("Appointment")
    EMAIL = "email", N_("E-mail")
