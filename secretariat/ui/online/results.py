"""What a file would decide, beside its lines: each result, the quorum, the sentence of the minutes."""

from __future__ import annotations

from dataclasses import replace
from zoneinfo import ZoneInfo

from PySide6.QtWidgets import QWidget

from secretariat.base.formats import enumeration
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import votes_text
from secretariat.meetings.voting.phrases.proposals import counts_line, mention_of, outcome_title
from secretariat.meetings.voting.rules.elections import RoundOutcome
from secretariat.meetings.voting.rules.figures import Decision
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.mentions import ranked
from secretariat.meetings.voting.rules.online.boxes import Box
from secretariat.meetings.voting.rules.online.polls import Ground, Poll
from secretariat.meetings.voting.rules.online.reading import Reading
from secretariat.meetings.voting.rules.online.telling import online_sentence, turnout_text
from secretariat.meetings.voting.rules.words import CountedAs
from secretariat.ui.draw import BarPart
from secretariat.ui.sitting import words as sitting_words
from secretariat.ui.widgets.basics import Item, Pill, boxed, clear, column, label, line, row, show_added
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Card

_NAMES = 3


def poll_title(poll: Poll) -> ElidedLabel:
    return ElidedLabel(poll.title if poll.number is None else f"{poll.number}  {poll.title}", "medium")


def is_shown(box: Box) -> bool:
    """No result is shown of a vote that the room has still to begin (AG-31)."""
    return box.is_final or box.poll.is_running


class ResultCard(Card):
    """The result of each vote that the file is about."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 12), spacing=8)
        self.turnout = label("", "small")
        self._polls = column(spacing=8)
        self.add(row(label(_("Result"), "sub"), None, self.turnout), self._polls)

    def show_reading(self, reading: Reading) -> None:
        self.turnout.setText(turnout_text(reading.voter_count, reading.votes) if reading.voter_count else "")
        clear(self._polls)
        boxes = [box for box in reading.boxes if box.whole]
        is_named = any(file is not None and file.tool == "Belenios" for file in (reading.table, reading.result))
        is_quorate = reading.quorum is None or reading.quorum.is_reached
        for at, box in enumerate(filter(is_shown, boxes)):
            if at:
                self._polls.addWidget(line())
            is_held_back = box.poll in reading.swayed
            self._polls.addWidget(_result(box, is_held_back=is_held_back, of_belenios=is_named, is_quorate=is_quorate))
        hidden = [box.poll.name for box in boxes if not is_shown(box)]
        if hidden or not boxes:
            said = _("The result is hidden until the vote in the sitting.") if hidden else _("No vote is counted yet.")
            if 0 < len(hidden) < len(boxes):
                said = _("{name}: {reason}", name=enumeration(hidden), reason=said)
            self._polls.addWidget(label(said, "small", wrap=True))
        for poll in reading.barred:
            said = _("{name} is not taken in: {reason}.", name=poll.name, reason=_(poll.bar))
            self._polls.addWidget(label(said, "small", tone="warn", wrap=True))
        show_added(self._polls)


def _result(box: Box, *, is_held_back: bool, of_belenios: bool, is_quorate: bool) -> QWidget:
    awaits_room, box = not box.is_final, replace(box, is_final=box.is_final and is_quorate)
    pill, outcome = Pill(small=True), box.outcome()
    parts: list[Item] = []
    if is_held_back or outcome is None:
        parts.append(label(_("Hidden until the lines that wait are settled."), "small", tone="warn", wrap=True))
    elif isinstance(outcome, RoundOutcome):
        parts += _election(box, outcome)
    else:
        parts += _resolution(box, outcome, of_belenios=of_belenios)
        if box.is_final and box.poll.is_plain and not outcome.awaits_casting:
            pill.set_state(*((_("Adopted"), "ok", "done") if outcome.is_adopted else (_("Rejected"), "bad", "none")))
    if not awaits_room and not is_quorate:
        pill.set_state(_("Without the quorum"), "warn", "act")
    if awaits_room and not is_held_back:
        parts.append(label(_("The votes of the room are still to be added."), "small", wrap=True))
    return boxed(column(row(poll_title(box.poll), pill), *parts, spacing=4))


def _resolution(box: Box, outcome: Decision, *, of_belenios: bool) -> list[Item]:
    stage = box.poll.stage
    assert stage is not None
    tally = sum((each.tally for each in box.before), Tally.from_json(box.whole))
    if outcome.ranking is not None:
        ranking = outcome.ranking
        said = [outcome_title(stage, outcome)] * box.is_final + [counts_line(stage, tally)]
        if box.poll.is_by_mentions:
            said += [_("{name}: {title}", name=each, title=mention_of(stage, ranking, each)) for each in ranking.order]
        if box.poll.is_by_mentions and of_belenios:
            order = ", ".join(ranked(ranking.profiles, takes_higher=True))
            said.append(_("Ranking of Belenios, which takes the higher of two middle voters: {order}.", order=order))
        return [label(each, "small" if at else "medium", wrap=True) for at, each in enumerate(said)]
    counts = sitting_words.tally_sentence(tally)
    parts = [
        BarPart(value=tally.for_count, token="ok_fill"),
        BarPart(value=tally.against_count, token="bad_fill"),
        BarPart(value=tally.total - tally.expressed, token="border_strong"),
    ]
    needed = outcome.needed if box.is_final else 0
    bar = StackBar(parts, total=max(tally.total, needed), mark=needed or None, thickness=8, sentence=counts)
    required = ngettext("{count} required", "{count} required", needed) if needed else ""
    return [bar, row((label(counts, "small", wrap=True), 1), label(required, "small"))]


def _election(box: Box, outcome: RoundOutcome) -> list[Item]:
    counts, lines = box.whole, []
    for key, name in sorted(box.poll.subjects.items(), key=lambda each: -counts[each[0]]):
        votes = votes_text(counts[key])
        if box.poll.is_by_approval:
            votes = _("{yes} yes, {no} no", yes=counts[key], no=counts[f"-{key}"])
        pill = Pill(_("Has a seat") if box.is_final and int(key) in outcome.elected else "", "ok", "done", small=True)
        lines.append(row(ElidedLabel(name, "small"), pill, label(votes, "small")))
    others = [f"{word} {counts[key]}" for key, word in box.poll.others.items() if counts[key]]
    return [*lines, *([label(" · ".join(others), "small")] if others else [])]


class QuorumCard(Card):
    """The quorum with the voters of the file, and the pouvoirs that fall."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 12), spacing=6)
        self.pill, self.article = Pill(small=True), label("", "small")
        self.bar = StackBar(thickness=8)
        self.text, self.fallen = label("", "small", wrap=True), label("", "small", wrap=True)
        self.add(row(label(_("Quorum"), "sub"), self.pill, None, self.article), self.bar, self.text, self.fallen)

    def show_reading(self, reading: Reading, ground: Ground) -> None:
        quorum, statutes = reading.quorum, ground.sitting.statutes
        assert quorum is not None
        has_quorum = quorum.threshold is not None
        state = (_("Reached"), "ok", "done") if quorum.is_reached else (_("Not reached"), "warn", "act")
        self.pill.set_state(*(state if has_quorum else ("",)))
        self.article.setText(statutes.articles.get("quorum", ""))
        said = _(
            "{counted} of {base}, {needed} required.", counted=quorum.counted, base=quorum.base, needed=quorum.threshold
        )
        if has_quorum and not statutes.quorum_counts_advance:
            said += " " + _("Your statutes do not count these votes for the quorum.")
        self.text.setText(said if has_quorum else sitting_words.margin_sentence(quorum))
        parts = sitting_words.quorum_parts(
            quorum, with_remote=statutes.quorum_counts_remote, with_proxies=statutes.quorum_counts_represented
        )
        self.bar.set_parts(parts, total=max(quorum.base, 1), mark=quorum.threshold, sentence=said)
        self.bar.setVisible(has_quorum)
        names = [ground.electors[each].name for each in reading.fallen]
        count, names = len(names), names[:_NAMES] + ["…"] * (len(names) > _NAMES)
        self.fallen.setText(
            ngettext(
                "{count} proxy falls: {names} voted.",
                "{count} proxies fall: {names} voted.",
                count,
                names=", ".join(names),
            )
        )
        self.fallen.setVisible(bool(count))


class MinutesCard(Card):
    """What the minutes will say."""

    def __init__(self) -> None:
        super().__init__(_("In the minutes"), margins=(16, 12), spacing=6)
        self.text = label("", "small", wrap=True)
        self.add(self.text)

    def show_reading(self, reading: Reading, ground: Ground, counted_as: CountedAs) -> None:
        meeting = ground.sitting.meeting
        told = reading.told(counted_as, ground.sitting.now)
        sentence = online_sentence(told, meeting.held_on, ZoneInfo(meeting.time_zone), ground.sitting.closed_at)
        self.text.setText(_("“{text}”", text=sentence))
        self.setVisible(bool(reading.voter_count))
