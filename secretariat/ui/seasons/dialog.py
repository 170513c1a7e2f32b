"""« Refaire… »: one list for a copy, a series and a whole season (decision 054)."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import TYPE_CHECKING

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.seasons.commands import Repeat
from secretariat.seasons.rules.judging import Ground
from secretariat.seasons.rules.occasions import Occasion
from secretariat.seasons.rules.plans import Way
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import LOW, SheetDialog
from secretariat.ui.icons import set_icon
from secretariat.ui.live import Live
from secretariat.ui.seasons import words
from secretariat.ui.seasons.plan import Plan
from secretariat.ui.seasons.rule import LineStrip, RuleBar
from secretariat.ui.seasons.table import DatesView
from secretariat.ui.seasons.year import SeasonView
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import (
    KeyCap,
    Picture,
    Pill,
    boxed,
    button,
    column,
    icon_button,
    label,
    line,
    row,
    spaced,
)
from secretariat.ui.widgets.panels import framed
from secretariat.ui.widgets.recording import records
from secretariat.ui.widgets.typed_ahead import TypedAhead

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.seasons.service import Repeated
    from secretariat.ui.jobs import Job

_SIZE = QSize(1224, 720)
_WIDE = 1120


class RepeatDialog(SheetDialog):
    """Does again the events or meetings of some ``keys``; without any, the season of ``day``.

    ``made`` gives the first of what was created.
    """

    made = Signal(object)

    def __init__(self, parent: QWidget, context: UiContext, keys: Sequence[str], day: date) -> None:
        super().__init__(parent, _("Do again"), size=_SIZE)
        self._context, self._day = context, day
        self._draft_name = " ".join(("repeat", *sorted(keys)))
        self.plan: Plan | None = None
        self._job: Job | None = None
        self._ahead = TypedAhead(self)  # until the dates are read
        self._overtaken = 0
        self._shows_calendar = False
        self.rule, self.table, self.strip, self.year = RuleBar(context.today), DatesView(), LineStrip(), SeasonView()
        self._build()
        self._connect()
        self._ahead.begin()

        def read(app: Application) -> tuple[Ground, tuple[Occasion, ...]]:
            ground, models = app.seasons.ground(keys, day)
            ground.calendar.holiday(min(ground.calendar.holidays(day.year)))  # their names are long to load
            return ground, models

        self._live = Live(self, context)
        self._live.ask(read, self._show_ground, on_refused=self._leave)

    def _build(self) -> None:
        self._hint_sign, self.hint = Picture("info", "text2", 14), label("", "small")
        self._hint_row = boxed(row(self._hint_sign, (self.hint, 1), spacing=6))
        self.season = label("", "strong")
        self.earlier = icon_button("left", _("Season before"), on=lambda: self._turn(-1), compact=True, steps=True)
        self.later = icon_button("right", _("Next season"), on=lambda: self._turn(1), compact=True, steps=True)
        self._list = framed(self.table)
        self._months = boxed(column(row(self.season, None, self.earlier, self.later, spacing=2), (self.year, 1)))
        self._left = column(self.rule, self._hint_row, (self._list, 1), self.strip, spacing=6)
        self._right = row(margins=(20, 14, 22, 10))
        self._beside = boxed(row(line(vertical=True), (self._right, 1), spacing=0))
        self._right.addWidget(self._months)
        spaced(self.body, spacing=0)
        self.body.addLayout(column(line(), row((self._left, 3), (self._beside, 2), spacing=0), spacing=0))
        self._kept = Pill(_("Draft kept"), "neutral", "none", small=True)
        self.drop = button(_("Forget it"), "quiet", compact=True, on=self._forget)
        self.drop.setToolTip(_("Close and forget what was typed"))
        for at, widget in enumerate((self._kept, self.drop), 1):
            self.head.insertWidget(at, widget, 0, Qt.AlignmentFlag.AlignVCenter)
            widget.hide()
        self.promise = label("", "small")
        self.footer.insertWidget(0, self.promise)
        self.add_button(_("Close"), on=self.reject).setToolTip(_("Close; what was typed is kept"))
        self.record = self.add_button(words.verb(1), "primary", icon="check", on=self.submit)
        self.record.setEnabled(False)
        self.footer.addWidget(KeyCap("Ctrl+Return"))
        self.setTabOrder(self.record, self.drop)  # never on the way from the themes to the button

    def _connect(self) -> None:
        self.rule.begun.connect(self._begin)
        self.rule.changed.connect(self._rule_changed)
        self.rule.calendar.clicked.connect(self._swap)
        self.table.edited.connect(self._edited)
        self.table.current_changed.connect(self._show_current)
        self.table.ended.connect(self._say_end)
        self.strip.day_chosen.connect(self.table.move_to)
        self.year.day_chosen.connect(self._clicked_day)

    # Showing

    def _show_ground(self, found: tuple[Ground, tuple[Occasion, ...]]) -> None:
        if self.plan is not None:
            self.plan.stand_on(found[0])
            self.table.show_lines()
            self._show()
            return
        self.plan = Plan(*found, self._day)
        if draft := self._context.drafts.get(self._draft_name):
            self.plan.take_draft(draft)
        self.rule.hour.set_value(self.plan.hour)
        self._begin()
        self.table.take_cursor()
        self._ahead.replay()

    def _begin(self) -> None:
        assert self.plan is not None
        self._overtaken = 0
        self.table.begin(self.plan)
        self._show()
        if self.rule.ways.underMouse():  # who clicked goes on typing; the arrows go on among the ways
            self.table.take_cursor()

    def _rule_changed(self) -> None:
        self.table.show_lines()
        self._edited()

    def _edited(self) -> None:
        assert self.plan is not None
        if draft := self.plan.draft():
            self._context.drafts.keep(self._draft_name, draft)
        self._show()

    def _show(self) -> None:
        plan = self.plan
        assert plan is not None
        title, subtitle = words.head(plan)
        self.title.setText(title)
        self.setAccessibleName(title)
        self.set_subtitle(subtitle)
        self.rule.show_plan(plan)
        sign, tone, hint = words.hint(plan)
        if self._overtaken:
            sign, tone, hint = (
                "alert",
                "warn",
                ngettext(
                    "{count} date was taken by somebody else meanwhile: look at it again.",
                    "{count} dates were taken by somebody else meanwhile: look at them again.",
                    self._overtaken,
                ),
            )
        self._hint_sign.set_picture(sign, tone or "text2")
        self.hint.setText(hint)
        set_prop(self.hint, tone=tone)
        self.season.setText(_("Season {season}", season=plan.season.name))
        self.earlier.setEnabled(plan.season > plan.first_season)
        self.promise.setText(words.promise(plan))
        self.record.setText(words.verb(len(plan.ticked), sum(each.completed is not None for each in plan.ticked)))
        self.record.setEnabled(bool(plan.ticked) and not self._context.opened.store.is_read_only)
        for widget in (self._kept, self.drop):
            widget.setVisible(self._context.drafts.get(self._draft_name) is not None)
        self._show_current()
        self._lay_out()

    def _show_current(self, _line: object = None) -> None:
        plan, current = self.plan, self.table.current_row()
        if plan is None:
            return
        if plan.lines:
            self.strip.show_line(current, plan.ground.calendar)
        else:
            self.strip.say(_("No event last season") if plan.way is Way.SEASON else words.hint(plan)[2])
        has_day = current is not None and not current.wish.model.is_assembly
        self.year.show_plan(plan, current.day if has_day and current is not None else None)
        if plan.way is Way.ONCE and plan.lines:
            self.rule.show_day(plan.lines[0].day)

    def _say_end(self) -> None:
        self.strip.say(_("That was the last date. Ctrl+Enter records what is ticked."), "check", "ok")

    def _turn(self, by: int) -> None:
        if self.plan is not None:
            self.plan.turn(by)
            (self._show if self.plan.way is Way.ONCE else self._begin)()

    def _clicked_day(self, day: date) -> None:
        self.table.move_to(day)
        if self._shows_calendar:
            self._swap()
        self.table.take_cursor()

    # Room

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()

    def _swap(self) -> None:
        self._shows_calendar = not self._shows_calendar
        self.rule.calendar.setFocus()
        self._lay_out()
        if not self._shows_calendar:
            self.table.take_cursor()

    def _lay_out(self) -> None:
        """Where there is no room for both, the calendar is shown in the place of the list, on request."""
        look, window = theme.current(), self.parentWidget() or self
        is_wide, is_low = window.width() >= look.px(_WIDE), window.height() < look.px(LOW)
        self._shows_calendar &= not is_wide
        if is_wide != (self._right.indexOf(self._months) >= 0):
            if is_wide:
                self._right.addWidget(self._months)
            else:
                self._left.insertWidget(2, self._months, 1)
        self._beside.setVisible(is_wide)
        self._list.setVisible(not self._shows_calendar)
        self.strip.setVisible(not (self._shows_calendar and is_low))
        self._months.setVisible(is_wide or self._shows_calendar)
        self._hint_row.setVisible(not is_low or bool(self._overtaken))
        self.rule.calendar.setVisible(not is_wide)
        self.rule.calendar.setText(_("List") if self._shows_calendar else _("Calendar"))
        set_icon(self.rule.calendar, "list" if self._shows_calendar else "calendar")
        self._left.setContentsMargins(26, 8, 16 if is_wide else 26, 8)
        self.head.setContentsMargins(26, 10 if is_low else 14, 20, 8 if is_low else 10)
        self.footer.setContentsMargins(26, 8 if is_low else 10, 26, 8 if is_low else 12)

    # Creating

    def submit(self) -> None:
        """Create what is ticked, as one action."""
        plan, app = self.plan, self._context.opened
        if plan is None or self._job is not None or app.store.is_read_only:
            return
        if fault := self.rule.fault():
            fault[0].setFocus()
            self.strip.say(fault[1], "errorc", "bad")
            return
        plan.judge()
        try:
            command = Repeat.of(plan.lines)
        except Refusal as refusal:
            self._say(refusal)
            return
        self._job = act(
            self._context,
            lambda progress: app.seasons.repeat(command, progress),
            on_done=self._done,
            on_refused=self._say,
            title=_("Creating the events"),
        )
        self._job.ended.connect(self._ended)

    def _ended(self) -> None:
        self._job = None

    def _say(self, refusal: Refusal) -> None:
        self.strip.say(str(refusal), "errorc", "bad")

    def _done(self, repeated: Repeated) -> None:
        assert self.plan is not None
        self._context.drafts.forget(self._draft_name)
        if repeated.overtaken:
            self._overtaken = len(repeated.overtaken)
            self.plan.keep_only(repeated.overtaken)
            self.table.begin(self.plan)
            self._edited()
            self._live.again()
        else:
            self._live.forget()
            self.accept()
        if repeated.made:
            self.made.emit(repeated.made[0])

    def _leave(self, refusal: Refusal) -> None:
        super().reject()
        self._context.notify(str(refusal), kind="refused")

    def _forget(self) -> None:
        self._context.drafts.forget(self._draft_name)
        self.reject()

    def reject(self) -> None:
        """Échap stops what is being created, which leaves nothing; else it closes, and what was typed is kept."""
        if self._job is not None:
            self._job.cancel()
        else:
            super().reject()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if self._ahead.keeps(event):
            return
        if records(event):
            self.submit()
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.table.take_cursor()  # from the rule on to the themes
        else:
            super().keyPressEvent(event)
