"""Show the most important message about a vote file, with a button to act on it."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from PySide6.QtCore import Signal

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_day_month
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportOptions, VoteImportPreview
from secretariat.features.evoting.ui.vote_import_text import format_poll_names
from secretariat.features.meetings.ui.shared.vote_text import translate_reason
from secretariat.features.meetings.voting.rules.imported_ballots import VoteImportSummary
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip

_MAX_MAPPINGS_SHOWN = 8
_CONFIRMATION_QUESTIONS = {
    VoteImportBlocker.ELSEWHERE: N_("Is this file of another meeting?"),
    VoteImportBlocker.ROUND: N_("Is this file of an earlier round?"),
    VoteImportBlocker.ROOM: N_("Is this file the vote of those who are present?"),
    VoteImportBlocker.ROLL: N_("Is this file only a list of members?"),
}


def format_earlier_import(summary: VoteImportSummary, import_context: VoteImportContext) -> str:
    """Describe an earlier vote import, e.g. « Déjà relevé le 16 novembre : 69 votes »."""
    day = format_day_month(summary.taken_at.astimezone(ZoneInfo(import_context.live_meeting.meeting.time_zone)))
    what = ngettext("{count} vote cast online", "{count} votes cast online", summary.voter_count)
    what = what if summary.voter_count else _("totals without names")
    return _("Taken in on {day} already: {what}", day=day, what=what)


def _format_replacement_note(preview: VoteImportPreview, import_context: VoteImportContext) -> str:
    """State that the file replaces an earlier import, except for the polls that it does not cover."""
    untouched_keys = {key for summary in preview.earlier for key in summary.polls} - {
        box.poll.key for box in preview.replacing_boxes
    }
    if untouched_polls := [poll for poll in import_context.polls if poll.key in untouched_keys]:
        return _("This file takes its place, except for: {names}.", names=format_poll_names(untouched_polls))
    return _("This file takes its place.")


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
                _("It is the right one"),
                is_confirmed=True,
            )
        elif preview.blocker in (VoteImportBlocker.STATUTES, VoteImportBlocker.COLUMNS):
            self._show_message("warn", obstacle)
        elif preview.earlier and answers.replaces:
            self._show_message(
                "info",
                format_earlier_import(preview.earlier[-1], import_context),
                _format_replacement_note(preview, import_context),
                _("Add to it instead"),
                replaces=False,
            )
        elif preview.earlier and not preview.replaces and (preview.table is not None or not answers.is_confirmed):
            self._show_message(
                "info",
                format_earlier_import(preview.earlier[-1], import_context),
                _("This file adds those who have not voted yet."),
                _("Replace"),
                replaces=True,
            )
        elif preview.blocker is VoteImportBlocker.FILE:
            self._show_message("warn", obstacle)
        elif warnings:
            self._show_message("warn", warnings)
        elif preview.translated:
            mappings = [f"{word} = {meaning}" for word, meaning in preview.translated.items()]
            pairs = " · ".join(mappings[:_MAX_MAPPINGS_SHOWN] + ["…"] * (len(mappings) > _MAX_MAPPINGS_SHOWN))
            columns = {
                key: column_meaning for key, column_meaning in preview.meanings.items() if key.startswith("column")
            }
            self._show_message("neutral", pairs, "", _("Change"), forgets=True, meanings=columns)
        elif preview.needs_totals and preview.table is not None:
            detail = _("No vote is inferred from it. The totals are typed, or come from the file of results.")
            self._show_message("info", _("This list says who voted, not how"), detail)
        elif preview.needs_totals and not preview.voter_count:
            self._show_message(
                "info", _("Without a list of voters, these totals are the vote of those who are present.")
            )
        else:
            self._show_message("info", "")
        is_all_known = bool(preview.earlier) and not preview.replaces and preview.blocker is VoteImportBlocker.FILE
        self.has_question = bool(self._button_options) and (preview.blocker in _CONFIRMATION_QUESTIONS or is_all_known)

    def _show_message(self, tone: str, text: str, detail: str = "", verb: str = "", **options: object) -> None:
        self._button_options = options
        self.action.setText(verb)
        self.action.setVisible(bool(verb))
        self.set_result(tone, text, detail)
