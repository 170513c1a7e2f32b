"""Above the list: the way, its rule, why it is proposed. Below it: what is said of one line, and the days left."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _, pgettext
from secretariat.seasons.phrases import in_full, rank_words
from secretariat.seasons.rules import LAST, Calendar, Rank
from secretariat.seasons.rules.judging import Line, other_days
from secretariat.seasons.rules.plans import Way
from secretariat.ui.events.words import short_day
from secretariat.ui.seasons import words
from secretariat.ui.seasons.plan import Plan
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import Picture, button, label, named, row, set_shown
from secretariat.ui.widgets.chips import Chip, Segment
from secretariat.ui.widgets.dates import DateEdit, TimeEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Panel
from secretariat.ui.widgets.plain import PlainMenu

_RANKS = tuple(Rank(number, weekday) for weekday in range(7) for number in range(1, LAST + 1))
_MOST_DAYS = 5


class RuleBar(QWidget):
    """Changes the rule of a plan. ``begun`` when its lines are others, ``changed`` when they are the same ones."""

    begun = Signal()
    changed = Signal()

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__()
        self._plan: Plan | None = None
        ways = {Way.ONCE: _("One date"), Way.SERIES: _("A series"), Way.SEASON: _("The whole season")}
        self.ways = Segment([(way.value, text) for way, text in ways.items()], name=_("What to do again"))
        self.rank = named(ComboField([(at, rank_words(rank)) for at, rank in enumerate(_RANKS)]), _("Day of the month"))
        self.rank.setMinimumContentsLength(10)
        self.day = named(DateEdit(Tense.COMING, today=today), _("Date"), width=132)
        self.hour = named(TimeEdit(), _("Start hour"), width=76)
        self.hour.setPlaceholderText("")
        self._on, self._at = label(pgettext("date", "on")), label()
        self.kinds = Chip(_("All kinds"), kind="field")
        self.calendar = button(_("Calendar"), icon="calendar")
        self.setLayout(
            row(self.ways, 6, self._on, self.rank, self.day, self._at, self.hour, None, self.kinds, self.calendar)
        )
        for each in (self._on, self.rank, self.day, self._at, self.hour, self.kinds, self.calendar):
            each.hide()
        self.ways.chosen.connect(self._choose_way)
        self.rank.activated.connect(self._choose_rank)
        self.day.value_changed.connect(self._typed_day)
        self.hour.value_changed.connect(self._typed_hour)
        self.kinds.clicked.connect(self._open_kinds)
        self.kinds.removed.connect(lambda: self._choose_sort(""))

    def show_plan(self, plan: Plan) -> None:
        """Show the rule as it stands, but not over what is being typed."""
        self._plan, way = plan, plan.way
        self.ways.choose(way.value)
        for key in (Way.ONCE, Way.SERIES):
            self.ways.offer(key.value, "" if plan.model else _("Choose one event first"))
        has_season = plan.has_season or plan.model is None
        self.ways.offer(Way.SEASON.value, "" if has_season else _("No event last season"))
        shown = dict.fromkeys((self._on, self._at, self.hour), way is not Way.SEASON)
        shown |= {self.rank: way is Way.SERIES, self.day: way is Way.ONCE}
        for widget, is_shown in sorted((shown | {self.kinds: way is Way.SEASON}).items(), key=lambda each: each[1]):
            widget.setVisible(is_shown)
        self._at.setText(_("of each month, at") if way is Way.SERIES else pgettext("hour", "at"))
        self.rank.set_value(_RANKS.index(plan.rank))
        self.kinds.set_value(plan.sorts.get(plan.sort, ""))
        if self.hour.isHidden() or not self.hour.text():
            self.hour.set_value(plan.hour)

    def show_day(self, day: date) -> None:
        """The one date was moved from elsewhere."""
        if not self.day.hasFocus():
            self.day.set_value(day)

    def fault(self) -> tuple[QWidget, str] | None:
        """The field in which something else than a day or an hour was typed, and what to say of it."""
        for field in (self.day, self.hour):
            try:
                if not field.isHidden() and field.checked_value() is None:
                    raise Refusal(N_("Give the date and the hour."))
            except Refusal as refusal:
                return field, str(refusal)
        return None

    def _choose_way(self, key: str) -> None:
        if self._plan is not None and self._plan.way != key:
            self._plan.set_way(Way(key))
            self.begun.emit()

    def _choose_rank(self, at: int) -> None:
        if self._plan is not None:
            self._plan.set_rank(_RANKS[at])
            self.changed.emit()

    def _typed_day(self, _value: object) -> None:
        day = self.day.value()
        if self._plan is not None and self._plan.lines and day not in (None, self._plan.lines[0].day):
            assert day is not None
            self._plan.move(self._plan.lines[0], day)
            self.changed.emit()

    def _typed_hour(self, _value: object) -> None:
        hour = self.hour.value()
        if self._plan is not None and hour is not None and hour != self._plan.hour:
            self._plan.hour = hour
            self._plan.begin()
            self.changed.emit()

    def _open_kinds(self) -> None:
        if self._plan is None:
            return
        menu = PlainMenu(self)
        for key, name in (("", _("All kinds")), *sorted(self._plan.sorts.items(), key=lambda each: each[1])):
            action = menu.addAction(name, lambda key=key: self._choose_sort(key))
            action.setCheckable(True)
            action.setChecked(key == self._plan.sort)
        self.kinds.open_menu(menu)

    def _choose_sort(self, key: str) -> None:
        if self._plan is not None:
            self._plan.sort = key
            self._plan.begin()
            self.begun.emit()


class LineStrip(Panel):
    """``day_chosen`` gives the day that is preferred for the current line."""

    day_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 6, 8, 6), spacing=0)
        self._offered: tuple[date, ...] = ()
        self._sign, self.text = Picture("calendar", "info", 16), label("", "medium", wrap=True)
        self._rather = label(_("Rather"), "muted")
        self.days = Segment([(str(at), "") for at in range(_MOST_DAYS)], name=_("Another day"))
        self.add(row(self._sign, (self.text, 1), self._rather, self.days, spacing=10))
        self.setMinimumHeight(46)
        self.days.chosen.connect(self._choose)
        self.say("")

    def say(self, text: str, sign: str = "info", token: str = "text2") -> None:
        """A sentence that is about no day."""
        self._offered = ()
        self._sign.set_picture(sign, token)
        self.text.setText(text)
        set_prop(self.text, tone="bad" if token == "bad" else "")
        for each in (self._rather, self.days):
            set_shown(each, False)

    def show_line(self, line: Line | None, calendar: Calendar) -> None:
        """Explain a line and offer the days around it; on a heading, tell the keys."""
        if line is None:
            self.say(_("→ opens a heading, Enter goes to the next theme to find."))
            return
        sign, token = words.sign(line)
        if line.wish.model.is_assembly:
            self.say(in_full(line), sign, token)
            return
        self._sign.set_picture(sign or "check", token if sign else "ok")
        self.text.setText(in_full(line))
        set_prop(self.text, tone="")
        offered, self._offered = other_days(line, calendar), ()
        for at in range(_MOST_DAYS):
            day = offered[at] if at < len(offered) else None
            said = short_day(day) if day else ""
            self.days.set_text(str(at), _("{day}, holiday", day=said) if day and calendar.holiday(day) else said)
        self.days.choose(str(offered.index(line.day)))
        self._offered = offered
        for each in (self._rather, self.days):
            each.show()

    def _choose(self, key: str) -> None:
        if int(key) < len(self._offered):
            self.day_chosen.emit(self._offered[int(key)])
