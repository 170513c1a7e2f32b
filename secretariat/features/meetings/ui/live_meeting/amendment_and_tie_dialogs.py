"""Ask for an amendment to a resolution, or for the birth dates that break an election tie."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _
from secretariat.features.meetings.ui.live_meeting.officer_name_completion import complete_names
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.voting.rows import CandidateRow, ResolutionRow
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.date_time_fields import DateEdit


def ask_amendment(
    context: UiContext, parent: QWidget, resolution: ResolutionRow, known_names: Collection[str]
) -> FactDialog:
    """Open the dialog that amends a resolution before its vote. The minutes keep both texts."""
    dialog = FactDialog(context, parent, _("Text changed in the sitting"), resolution.title, height=380)
    dialog.form.add(
        "text",
        _("Text put to the vote"),
        QPlainTextEdit(),
        required=True,
        help=_("The minutes keep the text that was presented."),
    )
    author = QLineEdit()
    author.setCompleter(make_completer(sorted(known_names), author, _("Proposals")))
    author.editingFinished.connect(lambda: author.setText(complete_names(author.text(), known_names)))

    def validate_author(typed: str) -> tuple[str, str] | None:
        name = complete_names(typed, known_names)
        return None if name in known_names or " " in name else ("error", _("Give the first name and the family name."))

    dialog.form.add("amended_by", _("Proposed by"), author, check=validate_author)

    def amend(values: dict[str, Any]) -> None:
        context.opened.voting.amend(resolution.id, values["text"], complete_names(values["amended_by"], known_names))

    return dialog.open_with(f"sitting:amendment:{resolution.id}", {"text": resolution.text}, dict, amend, "text")


def ask_birth_dates(
    context: UiContext, parent: QWidget, round_id: int, tied: Sequence[CandidateRow], today: date
) -> FactDialog:
    """Open the dialog for the birth dates of tied candidates, with the option of drawing lots."""
    voting = context.opened.voting
    dialog = FactDialog(context, parent, _("Who is the eldest?"), _("Your statutes elect the eldest."), height=340)
    for candidate in tied:
        dialog.form.add(
            str(candidate.id), candidate.name, DateEdit(DateTense.ORIGIN, today=lambda: today), 6, required=True
        )
    dialog.add_secondary_action(_("Draw lots"), partial(voting.draw_lot, round_id), icon="grid")

    def to_birth_dates(values: dict[str, Any]) -> dict[int, date]:
        return {int(key): day for key, day in values.items()}

    values = {str(candidate.id): candidate.born_on for candidate in tied}
    return dialog.open_with(
        f"sitting:births:{round_id}", values, to_birth_dates, partial(voting.record_birth_dates, round_id)
    )
