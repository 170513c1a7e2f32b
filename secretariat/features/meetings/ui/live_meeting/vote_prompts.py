"""Ask for a reason to go on, an amendment, or the birth dates that break a tie, each in a small dialog."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.features.meetings.ui.live_meeting.name_completion import complete_names
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.voting.rows import CandidateRow, ResolutionRow
from secretariat.features.members.rules.name_parsing import build_name_sort_key
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.name_picker import build_text_picker


def ask_reason_to_go_on(
    context: UiContext, parent: QWidget, meeting_id: int, verb: str, caution: str, call: Callable[[str], object]
) -> FactDialog:
    """Open the dialog that asks why the meeting goes on despite a ``caution``, and passes the reason to ``call``."""
    dialog = FactDialog(context, parent, verb, caution, height=280)
    dialog.form.add_text("reason", _("Reason"), required=True, help=_("The reason will appear in the minutes."))
    dialog.submit_button.setText(verb)
    return dialog.open_with(
        f"sitting:reason:{meeting_id}", {"reason": ""}, dict, lambda values: call(values["reason"]), "reason"
    )


def ask_amendment(
    context: UiContext, parent: QWidget, resolution: ResolutionRow, known_names: Collection[str]
) -> FactDialog:
    """Open the dialog that amends a resolution before its vote. The minutes keep both texts."""
    dialog = FactDialog(context, parent, _("Text changed in the meeting"), resolution.title, height=380)
    dialog.form.add_paragraphs(
        "text", _("Text put to the vote"), required=True, help=_("The original text will also appear in the minutes.")
    )

    author = build_text_picker(sorted(known_names, key=build_name_sort_key))
    author.editingFinished.connect(lambda: author.setText(complete_names(author.text(), known_names)))

    def validate_author(typed: str) -> tuple[str, str] | None:
        name = complete_names(typed, known_names)
        return None if name in known_names or " " in name else ("error", _("Enter the first and last name."))

    dialog.form.add("amended_by", _("Proposed by"), author, check=validate_author)

    def amend(values: dict[str, Any]) -> None:
        context.opened.voting.amend(resolution.id, values["text"], complete_names(values["amended_by"], known_names))

    return dialog.open_with(f"sitting:amendment:{resolution.id}", {"text": resolution.text}, dict, amend, "text")


def ask_birth_dates(
    context: UiContext, parent: QWidget, round_id: int, tied: Sequence[CandidateRow], today: date
) -> FactDialog:
    """Open the dialog for the birth dates of tied candidates, with the option of drawing lots."""
    voting = context.opened.voting
    dialog = FactDialog(
        context, parent, _("Who is the eldest?"), _("In a tie, your statutes elect the eldest."), height=340
    )
    for candidate in tied:
        dialog.form.add(
            str(candidate.id), candidate.name, DateEdit(DateTense.ORIGIN, today=lambda: today), 6, required=True
        )
    dialog.add_secondary_action(_("Draw lots"), partial(voting.draw_lot, round_id), icon="grid")

    def to_birth_dates(values: dict[str, Any]) -> dict[int, date]:
        return {candidate.id: values[str(candidate.id)] for candidate in tied}

    values = {str(candidate.id): candidate.born_on for candidate in tied}
    return dialog.open_with(
        f"sitting:births:{round_id}", values, to_birth_dates, partial(voting.record_birth_dates, round_id)
    )
