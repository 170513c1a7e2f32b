"""Beside the questions: what the answers give for the next assembly, or what one change does and what came before."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.association.rules import MeetingKind
from secretariat.base.formats import date_text
from secretariat.base.i18n import _
from secretariat.meetings.statutes.rows import Effect, Outcome
from secretariat.meetings.statutes.rules import Answer, Question
from secretariat.meetings.statutes.rules.questions import QUESTION_OF
from secretariat.ui.draw import BarPart
from secretariat.ui.widgets.basics import Item, Pill, clear, column, icon_button, label, line, row, show_added
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.panels import Card, Panel

_NUMBERS = {key: number for number, key in enumerate(QUESTION_OF, start=1)}


class EffectsPanel(Panel):
    """Cards on the colour of the window; ``forget_asked`` gives the day of an answer to take away."""

    forget_asked = Signal(object)

    def __init__(self) -> None:
        super().__init__("window", margins=(16, 14, 16, 14), spacing=12)
        self.lit: QWidget | None = None

    def show_effects(self, outcome: Outcome, lit: str) -> None:
        """The usual figures and the one that is ``lit``, in the order of the questions."""
        card = _card(_("What it gives"), for_assembly(outcome))
        shown = [each for key, each in outcome.after.items() if each.is_shown_always or key == lit]
        made = {effect.key: _effect(effect, lit) for effect in shown}
        for at, (key, entry) in enumerate(made.items()):
            card.add(*([line()] if at and lit not in (key, shown[at - 1].key) else []), entry)
        self._show(card, lit=made.get(lit))

    def show_change(self, outcome: Outcome, question: Question, history: Sequence[Answer]) -> None:
        """Before and after one change, the assembly that it leaves alone, and the rule through time."""
        before, after = outcome.before[question.effect], outcome.after[question.effect]
        change = _card(_("What it changes"))
        value = after.value if before.value == after.value else f"{before.value} → {after.value}"
        detail = " · ".join(filter(None, (after.title, after.detail)))
        change.add(_entry(outcome.title or for_assembly(outcome), value, detail))
        if outcome.kept_on is not None and question.main.kind is not MeetingKind.BOARD:
            title = _("Assembly of {day}", day=date_text(outcome.kept_on))
            kept = _("unchanged, it keeps the rules of its convocation")
            change.add(line(), _entry(title, outcome.kept[question.effect].value, kept))
        times, until = _card(_("This rule through time")), None
        for answer in history:
            assert answer.since is not None
            when = _("from {day} on", day=date_text(answer.since))
            if until is not None:
                when = _("from {first} to {last}", first=date_text(answer.since), last=date_text(until))
            filled = answer.lines.get(question.main.key)
            said = [words for words, name in question.main.pieces(filled) if name] if filled else []
            first, *rest = said or (_("the law"), _(question.silence))
            entry = _entry(when, first, ", ".join(rest))
            times.add(row((entry, 1), self._forget(answer.since), spacing=0), line())
            until = answer.since - timedelta(days=1) if answer.since > date.min else date.min
        when = _("before {day}", day=date_text(until + timedelta(days=1))) if until else _("until now")
        times.add(_entry(when, _("the law"), _(question.silence)))
        self._show(change, times)

    def _forget(self, day: date) -> QWidget:
        name = _("Remove the value of {day}", day=date_text(day))
        return icon_button("trash", name, on=partial(self.forget_asked.emit, day), compact=True)

    def _show(self, *cards: Card, lit: QWidget | None = None) -> None:
        self.lit = lit
        clear(self.content)
        self.add(*cards, None)
        show_added(self.content)


def for_assembly(outcome: Outcome) -> str:
    """« pour l’assemblée du 17 juin 2027 », or the day that is supposed."""
    day = date_text(outcome.held_on)
    return _("for the assembly of {day}", day=day) if outcome.title else _("if an assembly met on {day}", day=day)


def _card(title: str, subtitle: str = "") -> Card:
    card = Card(margins=(8, 12, 8, 8), spacing=0)
    said = [label(subtitle, "small", wrap=True)] if subtitle else []
    card.add(column(label(title, "sub"), *said, spacing=0, margins=(12, 0, 8, 4)))
    return card


def _effect(effect: Effect, lit: str) -> QWidget:
    detail = effect.detail or (_("question {number}", number=_NUMBERS[effect.question]) if effect.is_law else "")
    bar = []
    if effect.share is not None:
        part = BarPart(value=effect.share, token="accent", text=effect.value)
        bar = [StackBar([part], total=1, thickness=8, sentence=f"{effect.value}, {detail}")]
    made = _entry(effect.title, effect.value, detail, *bar, pill=_("the law") if effect.is_law else "")
    made.setProperty("current", effect.key == lit)
    return made


def _entry(title: str, value: str, detail: str, *more: Item, pill: str = "") -> QFrame:
    made = QFrame()
    made.setProperty("hit", True)
    head = row((label(title, "small", wrap=True), 1), *([Pill(pill, small=True)] if pill else []))
    said = [label(detail, "small", wrap=True)] if detail else []
    made.setLayout(column(head, label(value, "sub", wrap=True), *more, *said, spacing=2, margins=(12, 8, 8, 8)))
    return made
