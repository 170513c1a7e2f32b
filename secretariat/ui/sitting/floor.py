"""What the floor brings while the sitting runs: a text that is changed, the ages that break a tie."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from secretariat.base.dates import Tense
from secretariat.base.i18n import _
from secretariat.meetings.voting.rows import CandidateRow, ResolutionRow
from secretariat.ui.context import UiContext
from secretariat.ui.meetings.minutes_dialog import FactDialog
from secretariat.ui.sitting.officer_names import whole_names
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit


def ask_amendment(context: UiContext, parent: QWidget, resolution: ResolutionRow, known: Collection[str]) -> FactDialog:
    """Change the text that will be voted; the minutes give it beside the one that was presented."""
    dialog = FactDialog(context, parent, _("Text changed in the sitting"), resolution.title, height=380)
    dialog.form.add(
        "text",
        _("Text put to the vote"),
        QPlainTextEdit(),
        required=True,
        help=_("The minutes keep the text that was presented."),
    )
    author = QLineEdit()
    author.setCompleter(completion(sorted(known), author, _("Proposals")))
    author.editingFinished.connect(lambda: author.setText(whole_names(author.text(), known)))

    def judge(typed: str) -> tuple[str, str] | None:
        name = whole_names(typed, known)
        return None if name in known or " " in name else ("error", _("Give the first name and the family name."))

    dialog.form.add("amended_by", _("Proposed by"), author, check=judge)

    def amend(values: dict[str, Any]) -> None:
        context.opened.voting.amend(resolution.id, values["text"], whole_names(values["amended_by"], known))

    return dialog.ask(f"sitting:amendment:{resolution.id}", {"text": resolution.text}, dict, amend, "text")


def ask_births(
    context: UiContext, parent: QWidget, round_id: int, level: Sequence[CandidateRow], today: date
) -> FactDialog:
    """The days of birth of those who have as many votes; the lot remains for who will not tell."""
    voting = context.opened.voting
    dialog = FactDialog(context, parent, _("Who is the eldest?"), _("Your statutes elect the eldest."), height=340)
    for each in level:
        dialog.form.add(str(each.id), each.name, DateEdit(Tense.ORIGIN, today=lambda: today), 6, required=True)
    dialog.offer(_("Draw lots"), partial(voting.draw_lot, round_id), icon="grid")

    def make(values: dict[str, Any]) -> dict[int, date]:
        return {int(key): day for key, day in values.items()}

    values = {str(each.id): each.born_on for each in level}
    return dialog.ask(f"sitting:births:{round_id}", values, make, partial(voting.tell_births, round_id))
