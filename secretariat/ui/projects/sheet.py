"""One project, step by step: title, rail, cards."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from PySide6.QtCore import Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QApplication, QBoxLayout, QFrame

from secretariat.base.i18n import _
from secretariat.projects import phrases
from secretariat.projects.rows import ProjectRow, RulesRow
from secretariat.ui.meetings.beside import Heading
from secretariat.ui.projects import cards, words
from secretariat.ui.projects.words import Ask
from secretariat.ui.widgets.basics import Pill, button, clear, column, fill, icon_button, line, show_added, spaced
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.steps import StepsRail

_RIGHT_WIDTH, _STACKED_BELOW, _ANY = 320, 820, 16_777_215


@dataclass(frozen=True, slots=True, kw_only=True)
class Loaded:
    """All that the page shows."""

    projects: tuple[ProjectRow, ...]
    rules: RulesRow
    currency: str
    today: date


class ProjectView(QFrame):
    """``asked`` gives the name of an :class:`Ask` with the rapporteur or the news that are meant, if any."""

    asked = Signal(str, object)
    news_removed = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "window")
        self.project: ProjectRow | None = None
        self._shown: object = None
        self._next = Ask.EDIT
        self.pill = Pill()
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        self.papers = button(_("Documents"), icon="file")
        self.papers.setAccessibleName(_("Documents"))
        self.main = button("", "primary", on=lambda: self._ask(self._next))
        self.heading = Heading(self.more, self.papers, self.main, pill=self.pill)
        self.rail = StepsRail()
        self.rail.chosen.connect(lambda name: self._ask(Ask[name]))
        head = Panel("surface", margins=(20, 12, 20, 12), spacing=14)
        head.add(self.heading, self.rail)
        self._left, self._right = (Panel("window", margins=(0,), spacing=12) for _side in range(2))
        self._columns = QBoxLayout(QBoxLayout.Direction.TopToBottom)
        spaced(self._columns, spacing=16)
        fill(self._columns, (self._left, 1), self._right)
        body = Panel("window", margins=(20, 12, 20, 16), spacing=0)
        body.add(self._columns)
        self._scroller = ScrollColumn(body)
        self.setLayout(column(head, line(), (self._scroller, 1), spacing=0))

    def show_project(self, project: ProjectRow, loaded: Loaded) -> None:
        """Show another project, or what became of the same one."""
        if self._shown == (project, loaded.rules, loaded.today):
            return
        if self.project is None or self.project.id != project.id:
            self._scroller.verticalScrollBar().setValue(0)
        self.project, self._shown = project, (project, loaded.rules, loaded.today)
        self.heading.title.setText(project.title)
        self._say_state()
        self.rail.set_steps(words.steps_of(project, loaded.today))
        self._next = words.next_of(project, loaded.today)
        self.main.setText(_(self._next.value))
        if (focused := QApplication.focusWidget()) is not None and self._scroller.isAncestorOf(focused):
            self.main.setFocus()
        ask, told = self._ask, [each for each in project.opinions if each.figures or each.is_awaited]
        left = [cards.opinion_card(project, each, ask) for each in told[-1:]]
        if project.label is not None and (project.label.notified_on or project.follow_ups):
            left.append(cards.news_card(project, loaded.currency, ask, self.news_removed.emit))
        file, grid = cards.file_card(project, loaded.currency, ask), cards.grid_card(project, ask)
        left += [grid, file] if told else [file, grid]
        left += [cards.opinion_card(project, each, ask) for each in reversed(told[:-1])]
        right = [cards.days_card(project, loaded.rules.delays, loaded.today)]
        right += [cards.committee_card(each, ask) for each in told[-1:]]
        for side, made in ((self._left, left), (self._right, right)):
            clear(side.content)
            side.add(*made, None)
            show_added(side.content)

    def _ask(self, ask: Ask, about: object = None) -> None:
        self.asked.emit(ask.name, about)

    def _say_state(self) -> None:
        """On a small window the title needs the room: the state is said below it."""
        is_narrow = self.width() < _STACKED_BELOW
        self.papers.setText("" if is_narrow else _("Documents"))
        self.papers.setToolTip(_("Documents") if is_narrow else "")
        if (project := self.project) is not None:
            self.pill.set_state(*(("",) if is_narrow else words.state_look(project)))
            said = (phrases.state_text(project) if is_narrow else "", project.carrier, phrases.call_text(project))
            self.heading.subtitle.setText(" · ".join(filter(None, said)))

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        is_narrow = self.width() < _STACKED_BELOW
        self._say_state()
        self._columns.setDirection(QBoxLayout.Direction.TopToBottom if is_narrow else QBoxLayout.Direction.LeftToRight)
        self._right.setMinimumWidth(0 if is_narrow else _RIGHT_WIDTH)
        self._right.setMaximumWidth(_ANY if is_narrow else _RIGHT_WIDTH)
