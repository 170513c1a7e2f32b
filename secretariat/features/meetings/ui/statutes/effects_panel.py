"""Show the effects of the rules of the statutes, and the history of a rule."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, join_details
from secretariat.core.roles import Permission
from secretariat.features.association.rules import MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.meetings.statutes.rows import StatuteEffect, StatuteEffectsPreview
from secretariat.features.meetings.statutes.rules.interview import StatuteAnswer, StatuteQuestion
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.widgets.basic_controls import (
    LayoutItem,
    Pill,
    clear_layout,
    column,
    divider_line,
    icon_button,
    label,
    row,
    show_added_widgets,
)
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.layout_containers import CardPanel, Panel


class StatuteEffectsPanel(Panel):
    """Show the effects of the rules. ``delete_requested`` carries the date of the answer to delete."""

    delete_requested = Signal(object)

    def __init__(self, question_keys: Sequence[str]) -> None:
        super().__init__("window", margins=(16, 14, 16, 14), spacing=12)
        self._numbers = {key: number for number, key in enumerate(question_keys, start=1)}
        self.highlighted: QWidget | None = None

    def show_effects(self, outcome: StatuteEffectsPreview, highlighted_key: str) -> None:
        """Show the main effects of the statutes and the highlighted one, in question order."""
        card = _build_card(_("Effect of your rules"), format_assembly_caption(outcome))
        effects = [effect for key, effect in outcome.after.items() if effect.is_shown_always or key == highlighted_key]
        widgets = {
            effect.key: _build_effect_entry(effect, self._numbers[effect.question], highlighted_key)
            for effect in effects
        }

        previous_key = None
        for key, entry in widgets.items():
            # The highlighted entry has no divider on either side.
            if previous_key is not None and highlighted_key not in (key, previous_key):
                card.add(divider_line())
            card.add(entry)
            previous_key = key

        self._show_cards(card, highlighted=widgets.get(highlighted_key))

    def show_change(
        self, outcome: StatuteEffectsPreview, question: StatuteQuestion, history: Sequence[StatuteAnswer]
    ) -> None:
        """Show a rule's effect before and after a change, the unaffected assembly and the rule's history."""
        before = outcome.before[question.effect]
        after = outcome.after[question.effect]

        change = _build_card(_("Effect of the change"))
        value = after.value if before.value == after.value else f"{before.value} → {after.value}"
        detail = join_details(after.title, after.detail)
        change.add(_build_entry(outcome.title or format_assembly_caption(outcome), value, detail))
        if outcome.frozen_held_on is not None and question.main.kind is not MeetingKind.BOARD:
            title = _("Assembly of {day}", day=format_date(outcome.frozen_held_on))
            unchanged_note = _("keeps the rules in force when it was convened")
            change.add(divider_line(), _build_entry(title, outcome.frozen[question.effect].value, unchanged_note))

        self._show_cards(change, self._build_history_card(question, history))

    def _build_history_card(self, question: StatuteQuestion, history: Sequence[StatuteAnswer]) -> CardPanel:
        """List the successive answers to a question, from the latest back to the default that came before them."""
        history_card = _build_card(_("History of this rule"))
        until = None
        for answer in history:
            assert answer.since is not None
            when = _format_period(answer.since, until)
            line = next((line for line in question.lines if line.key in answer.lines), question.main)
            filled = answer.lines[line.key] if question.is_covered_by(answer) else None
            values = [text for text, name in line.iter_pieces(filled) if name] if filled else []
            first, *rest = values or (_("by default"), _(question.silence))
            entry = _build_entry(when, first, ", ".join(rest))
            history_card.add(row((entry, 1), self._build_delete_button(answer.since), spacing=0), divider_line())
            until = answer.since - timedelta(days=1) if answer.since > date.min else date.min

        if until is None or until >= SINCE_ALWAYS:
            when = _("before {day}", day=format_date(until + timedelta(days=1))) if until else _("until now")
            history_card.add(_build_entry(when, _("by default"), _(question.silence)))
        return history_card

    def _build_delete_button(self, day: date) -> QWidget:
        name = _("Remove the first value")
        if day != SINCE_ALWAYS:
            name = _("Remove the value of {day}", day=format_date(day))
        return icon_button(
            "trash", name, on=partial(self.delete_requested.emit, day), compact=True, needs=Permission.SECRETARIAT
        )

    def _show_cards(self, *cards: CardPanel, highlighted: QWidget | None = None) -> None:
        self.highlighted = highlighted
        clear_layout(self.content)
        self.add(*cards, None)
        show_added_widgets(self.content)


def format_assembly_caption(outcome: StatuteEffectsPreview) -> str:
    """Format the caption naming the planned or hypothetical assembly that the effects apply to.

    Example: « pour l’assemblée du 17 juin 2027 ».
    """
    day = format_date(outcome.held_on)
    return _("for the assembly of {day}", day=day) if outcome.title else _("if an assembly met on {day}", day=day)


def _format_period(since: date, until: date | None) -> str:
    if since == SINCE_ALWAYS:
        return _("until {date}", date=format_date(until)) if until else _("from the start")
    if until is None:
        return _("from {day} on", day=format_date(since))
    return _("from {first} to {last}", first=format_date(since), last=format_date(until))


def _build_card(title: str, subtitle: str = "") -> CardPanel:
    card = CardPanel(margins=(8, 12, 8, 8), spacing=0)
    subtitle_labels = [label(subtitle, "small", wrap=True)] if subtitle else []
    card.add(column(label(title, "sub"), *subtitle_labels, spacing=0, margins=(12, 0, 8, 4)))
    return card


def _build_effect_entry(effect: StatuteEffect, question_number: int, highlighted_key: str) -> QWidget:
    detail = effect.detail or (_("question {number}", number=question_number) if effect.is_law else "")
    bar = []
    if effect.share is not None:
        part = BarPart(value=effect.share, token="accent", text=effect.value)
        bar = [StackBar([part], total=1, thickness=8, sentence=f"{effect.value}, {detail}")]
    entry = _build_entry(effect.title, effect.value, detail, *bar, pill=_("by default") if effect.is_law else "")
    entry.setProperty("current", effect.key == highlighted_key)
    return entry


def _build_entry(title: str, value: str, detail: str, *more: LayoutItem, pill: str = "") -> QFrame:
    frame = QFrame()
    frame.setProperty("hit", True)
    head = row((label(title, "small", wrap=True), 1))
    if pill:
        head.addWidget(Pill(pill, small=True))
    detail_labels = [label(detail, "small", wrap=True)] if detail else []
    frame.setLayout(
        column(head, label(value, "sub", wrap=True), *more, *detail_labels, spacing=2, margins=(12, 8, 8, 8))
    )
    return frame
