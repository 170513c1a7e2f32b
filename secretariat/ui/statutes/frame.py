"""What stands around the questions: the head, the figures at the right and the foot, for each width and each use."""

from __future__ import annotations

from abc import abstractmethod
from datetime import date
from typing import Any

from PySide6.QtCore import QEvent, QPoint, QSize
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.statutes.phrases import waiting_text
from secretariat.meetings.statutes.rows import Interview
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.draw import BarPart
from secretariat.ui.overlay import focus_into
from secretariat.ui.statutes.changing import ChangeFoot
from secretariat.ui.statutes.effects import EffectsPanel
from secretariat.ui.statutes.lines import QuestionList
from secretariat.ui.widgets.basics import KeyCap, boxed, button, column, fill, label, line, named, row, spaced
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import ScrollColumn
from secretariat.ui.widgets.tabbing import TabKey, tab_on

_SIZE = QSize(1224, 720)
_NARROW, _SIDE = 1000, 330


class StatutesFrame(SheetDialog):
    """``is_asking`` during the interview; in a narrow window the figures take the place of the questions on demand."""

    def __init__(self, window: Any, context: UiContext) -> None:
        super().__init__(window, _("Your statutes"), size=_SIZE)
        self.is_asking, self.is_read_only = False, context.opened.store.is_read_only
        self._today, self._tab_key = context.today(), TabKey(self)
        self.file = button("", icon="file", on=self.attach)
        self.since = named(DateEdit(Tense.ENTRY, today=self.today), _("In force since"), width=132)
        self._dated = boxed(row(self.file, label(_("In force since"), "small"), self.since, spacing=10))
        self.list, self.effects = QuestionList(), EffectsPanel()
        self.search = SearchField(_("Quorum, proxies…"), key="Ctrl+F", scope=self, widths=(220, 220))
        self.search.setAccessibleName(_("Find a rule"))
        self.search.searched.connect(self.list.seek)
        self.search.left_down.connect(self._go_to_found)
        self._read = boxed(row(self.search, button(_("Print"), icon="printer", on=self.print_rules), spacing=10))
        self.head.insertWidget(1, self._dated)
        self.head.insertWidget(2, self._read)
        self.strip = ResultStrip("info")
        self.scroller, self._side = ScrollColumn(self.list), ScrollColumn(self.effects)
        self._edge = line(vertical=True)
        spaced(self.body, spacing=0)
        sides = row((self.scroller, 1), self._edge, self._side, spacing=0)
        self.body.addLayout(column(line(), self.strip, (sides, 1), spacing=0))
        self.progress, self.standing = StackBar(thickness=8), label("", "small")
        self.progress.setFixedWidth(160)
        self.again = button(_("Take up the questions again"), "link", compact=True, on=self.ask_again)
        fill(self.footer, self.progress, self.standing, self.again, 8)  # at the left, notices would hide them
        self.gives = button(_("What it gives"), icon="list", on=self._arrange)
        self.gives.setCheckable(True)
        self.next = boxed(row(KeyCap("Return"), button(_("Next question"), "primary", icon="down", on=self.go_on)))
        self.later = button(_("Close"), on=self.leave)
        self.save = button("", "primary", icon="check", on=self.go_on)
        self.save.hide()
        fill(self.footer, self.gives, self.later, self.next, self.save)
        for widget in (self._dated, self._read, self.strip, self.progress, self.again, self.gives, self.next):
            widget.hide()

    @abstractmethod
    def attach(self) -> None:
        """Take the PDF of the statutes."""

    @abstractmethod
    def print_rules(self) -> None:
        """Print the rules as they are recorded."""

    @abstractmethod
    def ask_again(self) -> None:
        """Go back to the interview."""

    @abstractmethod
    def go_on(self) -> None:
        """Keep the answer."""

    @abstractmethod
    def leave(self) -> None:
        """Close without losing anything."""

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self.windowHandle().installEventFilter(self._tab_key)

    def focusNextPrevChild(self, is_forward: bool) -> bool:
        # Cards and sentences come and go: Tab follows what is read, not the order in which it was made.
        return (self._tab_key.take() and tab_on(self, is_forward)) or super().focusNextPrevChild(is_forward)

    def today(self) -> date:
        return self._today

    @property
    def is_narrow(self) -> bool:
        return self.width() < theme.current().px(_NARROW)

    def say(self, text: str, tone: str = "info") -> None:
        """Say something above the questions; nothing takes it away."""
        self.strip.set_result(tone, text)

    def refuse(self, refusal: Refusal) -> None:
        self.say(str(refusal), "bad")

    def _go_to_found(self) -> None:
        """From the search to the first sentence that it leaves, else to the card that is open."""
        focus_into(next((each for each in self.list.lines.values() if not each.isHidden()), self.list))

    def show_change(self, change: ChangeFoot | None) -> None:
        """In a narrow window, the button that records a change stands at the foot, where it is always seen."""
        self.save.setVisible(change is not None and self.is_narrow)
        if change is not None:
            self.save.setText(change.save.text())
            change.save.setVisible(not self.is_narrow)

    def reveal(self, card: QWidget) -> None:
        """Scroll so that a card stands whole, with the lines before it where there is room."""
        _lay_out()
        room = self.scroller.viewport().height() - card.height()
        self.scroller.verticalScrollBar().setValue(card.mapTo(self.list, QPoint()).y() - max(4, room * 3 // 5))

    def reveal_effect(self) -> None:
        """Scroll no further than it takes to see the line that is lit."""
        if (lit := self.effects.lit) is not None and self._side.isVisible():
            _lay_out()
            foot = lit.mapTo(self.effects, QPoint(0, lit.height())).y() + theme.current().px(24)
            self._side.verticalScrollBar().setValue(foot - self._side.viewport().height())

    def show_standing(self, interview: Interview, waiting: int) -> None:
        """Say how far the answers are, and offer what goes with it."""
        count = len(interview.answers)
        done, theirs = count - waiting, sum(bool(each.lines) for each in interview.answers.values())
        is_asking, is_narrow = self.is_asking, self.is_narrow
        if is_asking:
            silence = _("Where they are silent, the law answers.")
            asked = _("{count} questions, in the words of statutes.", count=count)
            self.set_subtitle(silence if is_narrow else f"{asked} {silence}")
            kept = ngettext("{count} answer of {all}, kept", "{count} answers of {all}, all kept", done, all=count)
            self.standing.setText(_("{at} of {count}", at=done, count=count) if is_narrow else kept)
            self.progress.set_parts([BarPart(value=done, token="accent", text=kept)], total=count, sentence=kept)
        else:
            rules = ngettext(
                "{count} rule from your statutes, {law} from the law.",
                "{count} rules from your statutes, {law} from the law.",
                theirs,
                law=count - theirs,
            )
            is_bare = is_narrow or self.is_read_only
            self.set_subtitle(rules if is_bare else rules + " " + _("Click a sentence to change it."))
            rewritten = _("Statutes rewritten as a whole? Take up the questions with the new day.")
            left = waiting_text(waiting)
            self.standing.setText("" if is_bare else left if waiting else rewritten)
        self.later.setText(_("Resume later") if is_asking else _("Close"))
        self.later.setVisible(not (is_asking and is_narrow))
        self.next.setVisible(is_asking and is_narrow)
        self.again.setVisible(not is_asking and not self.is_read_only and self.save.isHidden())
        self._read.setVisible(not is_asking)
        self._dated.setVisible(is_asking)
        self.progress.setVisible(is_asking)
        self._arrange()

    def _arrange(self) -> None:
        is_narrow = self.is_narrow
        is_instead = is_narrow and self.gives.isChecked()
        self.gives.setVisible(is_narrow)
        self.scroller.setVisible(not is_instead)
        self._edge.setVisible(not is_narrow)
        self._side.setVisible(is_instead or not is_narrow)
        self._side.setFixedWidth(self.width() - 2 if is_instead else theme.current().px(_SIDE))
        self.reveal_effect()


def _lay_out() -> None:
    for _pass in range(3):  # each layout measures the one inside it first
        QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
