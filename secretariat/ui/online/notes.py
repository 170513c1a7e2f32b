"""The one thing that is said above the lines of a file, with what can be done about it."""

from __future__ import annotations

from zoneinfo import ZoneInfo

from PySide6.QtCore import Signal

from secretariat.base.formats import full_day_month
from secretariat.base.i18n import N_, _, ngettext
from secretariat.meetings.voting.rules.online.polls import Ground, Taken
from secretariat.meetings.voting.rules.online.reading import Answers, Hitch, Reading
from secretariat.ui.online.words import some_names
from secretariat.ui.sitting.entry import said
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.notices import ResultStrip

_PAIRS = 8
_DOUBTS = {
    Hitch.ELSEWHERE: N_("Is this file of another meeting?"),
    Hitch.ROUND: N_("Is this file of an earlier round?"),
    Hitch.ROOM: N_("Is this file the vote of those who are present?"),
    Hitch.ROLL: N_("Is this file only a list of members?"),
}


def taken_text(taken: Taken, ground: Ground) -> str:
    """« Déjà relevé le 16 novembre : 69 votes »."""
    day = full_day_month(taken.taken_at.astimezone(ZoneInfo(ground.sitting.meeting.time_zone)))
    what = ngettext("{count} vote cast online", "{count} votes cast online", taken.voter_count)
    what = what if taken.voter_count else _("totals without names")
    return _("Taken in on {day} already: {what}", day=day, what=what)


def _replacing(reading: Reading, ground: Ground) -> str:
    """The votes that a file says nothing of keep what they were brought."""
    left = {key for each in reading.earlier for key in each.polls} - {box.poll.key for box in reading.replaced}
    if kept := [poll for poll in ground.polls if poll.key in left]:
        return _("This file takes its place, except for: {names}.", names=some_names(kept))
    return _("This file takes its place.")


class NoteStrip(ResultStrip):
    """``said`` gives what its button tells, as fields of ``Answers``; it ``has_question`` when that comes first."""

    said = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("is_needed", True)
        self._told: dict[str, object] = {}
        self.has_question = False
        self.action = button("", compact=True, on=lambda: self.said.emit(self._told))
        self.action.setAutoDefault(True)
        self.add_action(self.action)

    def refuse(self, text: str) -> None:
        """Say why what was asked for is not done."""
        self._say("bad", text)

    def show_reading(self, reading: Reading, ground: Ground, answers: Answers) -> None:
        obstacle = said(reading.obstacle) if reading.obstacle else ""
        warnings = " ".join(reading.table.warnings) if reading.table is not None else ""
        if reading.hitch in _DOUBTS:
            self._say("warn", _(_DOUBTS[reading.hitch]), obstacle, _("It is the right one"), is_confirmed=True)
        elif reading.hitch in (Hitch.STATUTES, Hitch.COLUMNS):
            self._say("warn", obstacle)
        elif reading.earlier and answers.replaces:
            self._say(
                "info",
                taken_text(reading.earlier[-1], ground),
                _replacing(reading, ground),
                _("Add to it instead"),
                replaces=False,
            )
        elif reading.earlier and not reading.replaces and (reading.table is not None or not answers.is_confirmed):
            self._say(
                "info",
                taken_text(reading.earlier[-1], ground),
                _("This file adds those who have not voted yet."),
                _("Replace"),
                replaces=True,
            )
        elif reading.hitch is Hitch.FILE:
            self._say("warn", obstacle)
        elif warnings:
            self._say("warn", warnings)
        elif reading.translated:
            told = [f"{word} = {meaning}" for word, meaning in reading.translated.items()]
            pairs = " · ".join(told[:_PAIRS] + ["…"] * (len(told) > _PAIRS))
            columns = {key: each for key, each in reading.meanings.items() if key.startswith("column")}
            self._say("neutral", pairs, "", _("Change"), forgets=True, meanings=columns)
        elif reading.takes_totals and reading.table is not None:
            detail = _("No vote is inferred from it. The totals are typed, or come from the file of results.")
            self._say("info", _("This list says who voted, not how"), detail)
        elif reading.takes_totals and not reading.voter_count:
            self._say("info", _("Without a list of voters, these totals are the vote of those who are present."))
        else:
            self._say("info", "")
        is_all_known = bool(reading.earlier) and not reading.replaces and reading.hitch is Hitch.FILE
        self.has_question = bool(self._told) and (reading.hitch in _DOUBTS or is_all_known)

    def _say(self, tone: str, text: str, detail: str = "", verb: str = "", **told: object) -> None:
        self._told = told
        self.action.setText(verb)
        self.action.setVisible(bool(verb))
        self.set_result(tone, text, detail)
