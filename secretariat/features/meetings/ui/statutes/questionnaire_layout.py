"""Lay out the « Vos statuts » dialog: its tools, its two sides and its footer."""

from __future__ import annotations

from abc import abstractmethod
from datetime import date

from PySide6.QtCore import QEvent, QPoint, QSize
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QApplication, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.roles import Permission
from secretariat.core.tones import Tone
from secretariat.features.meetings.statutes.rows import StatutesInterview
from secretariat.features.meetings.statutes.rules.questions import list_questions
from secretariat.features.meetings.statutes.text import format_unanswered_count
from secretariat.features.meetings.ui.statutes.effects_panel import StatuteEffectsPanel
from secretariat.features.meetings.ui.statutes.question_list import QuestionList
from secretariat.features.meetings.ui.statutes.rule_change_footer import RuleChangeFooter
from secretariat.ui import theme
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.notice_overlay import focus_into
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    fill_layout,
    label,
    row,
    set_layout_spacing,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.layout_containers import ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.tab_key_navigation import TabKeyWatcher, focus_next_tab_stop

_SIZE = QSize(1224, 720)

_NARROW_WIDTH = 1000

_SIDE_WIDTH = 330


class StatutesDialogBase(ModalDialog):
    """Lay out the statutes dialog; ``is_asking`` is true during the interview.

    In a narrow window, a toggle shows the effects instead of the questions.
    """

    help_page = "statuts"

    def __init__(self, window: QWidget, context: UiContext) -> None:
        super().__init__(window, _("Your statutes"), size=_SIZE)
        self.is_asking = False
        self.is_read_only = not context.can_write(Permission.SECRETARIAT)
        self._today = context.today()
        self._tab_key = TabKeyWatcher(self)

        self.file = button("", icon="file", on=self.attach_pdf)
        self.since = with_accessible_name(DateEdit(DateTense.ENTRY, today=self.today), _("In force since"), width=132)
        self._since_row = wrap_layout(row(label(_("In force since"), "small"), self.since, spacing=10))
        self._interview_tools = wrap_layout(row(self.file, self._since_row, spacing=10))

        self._questions = list_questions(context.member_kind)
        self._keys = tuple(self._questions)
        self.list = QuestionList(self._questions.values())
        self.effects = StatuteEffectsPanel(self._keys)

        self.search = SearchField(_("Quorum, proxies…"), key="Ctrl+F", scope=self, widths=(220, 220))
        self.search.setAccessibleName(_("Find a rule"))
        self.search.searched.connect(self.list.filter_questions)
        self.search.list_focus_requested.connect(self._focus_first_match)
        self._review_tools = wrap_layout(
            row(self.search, button(_("Print"), icon="printer", on=self.print_rules), spacing=10)
        )
        self.head.insertWidget(1, self._interview_tools)
        self.head.insertWidget(2, self._review_tools)

        self.strip = ResultStrip("info")
        self.scroller = ScrollColumn(self.list)
        self._side = ScrollColumn(self.effects)
        self._edge = divider_line(vertical=True)
        set_layout_spacing(self.body, spacing=0)
        sides = row((self.scroller, 1), self._edge, self._side, spacing=0)
        self.body.addLayout(column(divider_line(), self.strip, (sides, 1), spacing=0))

        self.progress = StackBar(thickness=8)
        self.status_label = label("", "small")
        self.progress.setFixedWidth(160)
        self.resume_button = button(_("Go through the questions again"), "link", compact=True, on=self.resume_interview)
        # On the left, notices would hide them.
        fill_layout(self.footer, self.progress, self.status_label, self.resume_button, 8)

        self.effects_toggle = button(_("Effect of your rules"), icon="list", on=self._update_layout)
        self.effects_toggle.setCheckable(True)
        self.next = button(_("Next question"), "primary", icon="down", on=self.save_and_continue)
        self.close_button = button(_("Close"), on=self.request_close)
        self.save = button("", "primary", icon="check", on=self.save_and_continue)
        self.save.hide()
        fill_layout(self.footer, self.effects_toggle, self.close_button, self.next, self.save)

        for widget in (
            self._interview_tools,
            self._review_tools,
            self.strip,
            self.progress,
            self.resume_button,
            self.effects_toggle,
            self.next,
        ):
            widget.hide()

    @abstractmethod
    @needs(Permission.SECRETARIAT)
    def attach_pdf(self) -> None:
        """Ask for the PDF of the statutes and store it."""

    @abstractmethod
    def print_rules(self) -> None:
        """Print the recorded rules of the statutes."""

    @abstractmethod
    @needs(Permission.SECRETARIAT)
    def resume_interview(self) -> None:
        """Resume the interview about the statutes."""

    @abstractmethod
    def save_and_continue(self) -> None:
        """Save the current answer and move on."""

    @abstractmethod
    def request_close(self) -> None:
        """Close the dialog after dealing with unsaved edits."""

    def showEvent(self, event: QShowEvent) -> None:
        """Start watching the window for Tab key presses."""
        super().showEvent(event)
        self.windowHandle().installEventFilter(self._tab_key)

    def focusNextPrevChild(self, is_forward: bool) -> bool:
        """Move the focus in reading order when Tab was pressed."""
        # Cards and sentences are created on the fly, so Tab follows reading order, not creation order.
        if self._tab_key.consume_press() and focus_next_tab_stop(self, is_forward):
            return True
        return super().focusNextPrevChild(is_forward)

    def today(self) -> date:
        return self._today

    @property
    def is_narrow(self) -> bool:
        return self.width() < theme.current().px(_NARROW_WIDTH)

    def show_message(self, text: str, tone: Tone = "info") -> None:
        """Show a message above the questions; an empty text hides it."""
        self.strip.set_result(tone, text)

    def show_error(self, error: UserError) -> None:
        self.show_message(str(error), "bad")

    def _focus_first_match(self) -> None:
        """Focus the first question that matches the search, else the open card."""
        focus_into(
            next((answer_line for answer_line in self.list.lines.values() if not answer_line.isHidden()), self.list)
        )

    def position_save_button(self, change: RuleChangeFooter | None) -> None:
        """Move a rule change's save button to the always visible footer if the window is narrow."""
        self.save.setVisible(change is not None and self.is_narrow)
        if change is not None:
            self.save.setText(change.save.text())
            change.save.setVisible(not self.is_narrow)

    def scroll_to_card(self, card: QWidget) -> None:
        """Scroll until a card is fully visible, with the preceding questions if they fit."""
        _flush_layout_requests()
        free_height = self.scroller.viewport().height() - card.height()
        self.scroller.verticalScrollBar().setValue(card.mapTo(self.list, QPoint()).y() - max(4, free_height * 3 // 5))

    def scroll_to_effect(self) -> None:
        """Scroll just far enough to show the highlighted effect."""
        if (highlighted := self.effects.highlighted) is not None and self._side.isVisible():
            _flush_layout_requests()
            bottom = highlighted.mapTo(self.effects, QPoint(0, highlighted.height())).y() + theme.current().px(24)
            self._side.verticalScrollBar().setValue(bottom - self._side.viewport().height())

    def show_progress(self, interview: StatutesInterview, unanswered_count: int) -> None:
        """Show the progress of the interview and the buttons of the current mode."""
        is_asking = self.is_asking
        is_narrow = self.is_narrow
        if is_asking:
            self._show_interview_progress(len(interview.answers), unanswered_count)
        else:
            self._show_review_summary(interview, unanswered_count)

        self.next.setVisible(is_asking and is_narrow)
        self.resume_button.setVisible(not is_asking and not self.is_read_only and self.save.isHidden())
        self._review_tools.setVisible(not is_asking)
        self._interview_tools.setVisible(is_asking)
        self.progress.setVisible(is_asking)
        self._update_layout()

    def _show_interview_progress(self, count: int, unanswered_count: int) -> None:
        silence = _("If your statutes say nothing, the default rule applies.")
        intro = _("{count} questions.", count=count)
        self.set_subtitle(silence if self.is_narrow else f"{intro} {silence}")

        answered = count - unanswered_count
        progress_text = ngettext("{count} answer of {all}", "{count} answers of {all}", answered, all=count)
        self.status_label.setText(_("{at} of {count}", at=answered, count=count) if self.is_narrow else progress_text)
        self.progress.set_parts(
            [BarPart(value=answered, token="accent", text=progress_text)], total=count, sentence=progress_text
        )

    def _show_review_summary(self, interview: StatutesInterview, unanswered_count: int) -> None:
        from_statutes = sum(bool(answer.lines) for answer in interview.answers.values())
        rules = ngettext(
            "{count} rule comes from your statutes. Default rules: {law}.",
            "{count} rules come from your statutes. Default rules: {law}.",
            from_statutes,
            law=len(interview.answers) - from_statutes,
        )
        hide_hints = self.is_narrow or self.is_read_only
        self.set_subtitle(rules if hide_hints else rules + " " + _("Click a sentence to change it."))

        if hide_hints:
            status = ""
        elif unanswered_count:
            status = format_unanswered_count(unanswered_count)
        else:
            status = _("If your statutes were completely rewritten, go through the questions again.")
        self.status_label.setText(status)

    def _update_layout(self) -> None:
        is_narrow = self.is_narrow
        effects_only = is_narrow and self.effects_toggle.isChecked()
        self.effects_toggle.setVisible(is_narrow)
        self.scroller.setVisible(not effects_only)
        self._edge.setVisible(not is_narrow)
        self._side.setVisible(effects_only or not is_narrow)
        self._side.setFixedWidth(self.width() - 2 if effects_only else theme.current().px(_SIDE_WIDTH))
        self.scroll_to_effect()


def _flush_layout_requests() -> None:
    for _pass in range(3):  # each layout measures the one inside it first
        QApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
