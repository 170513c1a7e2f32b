"""Show the most important warning or note about an import of votes, with its button."""

from __future__ import annotations

from PySide6.QtCore import Signal

from secretariat.core.i18n import N_, _
from secretariat.core.tones import Tone
from secretariat.features.evoting.rules.column_meanings import COLUMN_KEY_PREFIX
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportOptions, VoteImportPreview
from secretariat.features.evoting.ui.import_texts import (
    format_earlier_import,
    format_poll_names,
    truncate_list,
)
from secretariat.features.meetings.ui.shared.vote_text import (
    translate_reason,
)
from secretariat.ui.widgets.basic_controls import (
    button,
)
from secretariat.ui.widgets.result_strip import ResultStrip

_MAX_MAPPINGS_SHOWN = 8

_CONFIRMATION_QUESTIONS = {
    VoteImportBlocker.ELSEWHERE: N_("Is this file from another meeting?"),
    VoteImportBlocker.ROUND: N_("Is this file from an earlier round?"),
    VoteImportBlocker.ROOM: N_("Does this file hold the votes of those present?"),
    VoteImportBlocker.ROLL: N_("Is this file only a list of members?"),
}


def _format_replacement_note(preview: VoteImportPreview, import_context: VoteImportContext) -> str:
    """State that the file replaces an earlier import, except for the polls that it does not cover."""
    untouched_keys: set[str] = set()
    for summary in preview.earlier:
        untouched_keys |= summary.polls
    untouched_keys -= {box.poll.key for box in preview.replacing_boxes}

    if untouched_polls := [poll for poll in import_context.polls if poll.key in untouched_keys]:
        return _(
            "This file replaces the earlier import, except for: {names}.", names=format_poll_names(untouched_polls)
        )
    return _("This file replaces the earlier import.")


class VoteImportBanner(ResultStrip):
    """Show a message whose button emits ``options_chosen`` with ``VoteImportOptions`` field values.

    ``has_question`` is true if the user must respond before importing.
    """

    options_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("is_needed", True)
        self._button_options: dict[str, object] = {}
        self.has_question = False
        self.action = button("", compact=True, on=lambda: self.options_chosen.emit(self._button_options))
        self.action.setAutoDefault(True)
        self.add_action(self.action)

    def show_error(self, text: str) -> None:
        self._show_message("bad", text)

    def show_preview(
        self, preview: VoteImportPreview, import_context: VoteImportContext, answers: VoteImportOptions
    ) -> None:
        """Show the most important warning or note about a vote import."""
        obstacle = translate_reason(preview.obstacle) if preview.obstacle else ""
        warnings = " ".join(preview.table.warnings) if preview.table is not None else ""

        if preview.blocker in _CONFIRMATION_QUESTIONS:
            self._show_message(
                "warn",
                _(_CONFIRMATION_QUESTIONS[preview.blocker]),
                obstacle,
                _("This is the right file"),
                is_confirmed=True,
            )
        elif preview.blocker in (VoteImportBlocker.STATUTES, VoteImportBlocker.COLUMNS):
            self._show_message("warn", obstacle)
        elif preview.earlier and answers.replaces:
            self._show_message(
                "info",
                format_earlier_import(preview.earlier[-1], import_context),
                _format_replacement_note(preview, import_context),
                _("Add without replacing"),
                replaces=False,
            )
        elif preview.earlier and not preview.replaces and (preview.has_voter_list or not answers.is_confirmed):
            self._show_message(
                "info",
                format_earlier_import(preview.earlier[-1], import_context),
                _("Only the new voters in this file will be added."),
                _("Replace"),
                replaces=True,
            )
        elif preview.blocker is VoteImportBlocker.FILE:
            self._show_message("warn", obstacle)
        elif warnings:
            self._show_message("warn", warnings)
        elif preview.translated:
            self._show_mappings(preview)
        elif preview.needs_totals and preview.has_voter_list:
            detail = _("Enter the totals, or add the result file.")
            self._show_message("info", _("This list has the voters, but not their votes"), detail)
        elif preview.needs_totals and not preview.voter_count:
            self._show_message("info", _("Without a list of voters, these totals count as the votes of those present."))
        else:
            self._show_message("info", "")

        is_all_known = bool(preview.earlier) and not preview.replaces and preview.blocker is VoteImportBlocker.FILE
        self.has_question = bool(self._button_options) and (preview.blocker in _CONFIRMATION_QUESTIONS or is_all_known)

    def _show_mappings(self, preview: VoteImportPreview) -> None:
        """Show how unknown values were read, with a button that forgets all mappings but those of the columns."""
        mappings = [f"{word} = {meaning}" for word, meaning in preview.translated.items()]
        text = " · ".join(truncate_list(mappings, _MAX_MAPPINGS_SHOWN))
        columns = {key: meaning for key, meaning in preview.meanings.items() if key.startswith(COLUMN_KEY_PREFIX)}
        self._show_message("neutral", text, verb=_("Change"), forgets=True, meanings=columns)

    def _show_message(self, tone: Tone, text: str, detail: str = "", verb: str = "", **options: object) -> None:
        self._button_options = options
        self.action.setText(verb)
        self.action.setVisible(bool(verb))
        self.set_result(tone, text, detail)
