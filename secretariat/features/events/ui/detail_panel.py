"""Show one event in the side panel: title, time, venue, counts and participants."""

from __future__ import annotations

from datetime import date

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QPushButton, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.core.roles import Permission
from secretariat.core.tones import OptionalTone
from secretariat.features.events.routes import WriteToParticipantsRoute
from secretariat.features.events.rows.events import EventDetail, EventRow
from secretariat.features.events.rules.events import (
    EventKind,
    EventStatus,
    RegistrationState,
)
from secretariat.features.events.ui.checkin_panel import EventCheckInPanel
from secretariat.features.events.ui.event_dialogs import (
    can_tick_attendance,
    open_attendance,
    open_badges,
    open_half_days,
)
from secretariat.features.events.ui.participant_actions import PARTICIPANT_FILE_SUFFIXES, open_event_transactions
from secretariat.features.events.ui.shared import event_text
from secretariat.features.ledger.rules.kinds import CategoryKind
from secretariat.ui import theme
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.context import UiContext
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    Pill,
    ThemedIcon,
    button,
    column,
    divider_line,
    icon_button,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.file_drop import FileDropFilter
from secretariat.ui.widgets.inspector_panel import SidePanel
from secretariat.ui.widgets.layout_containers import Panel

WIDTH = 392
_OVERVIEW_WIDTH = 320
_COMPACT_HEIGHT = 510  # below this height, venue, prices and counts leave no space for three participants


class _Figure:
    """Show one count of participants above its caption."""

    def __init__(self, figures_row: QBoxLayout, tone: OptionalTone = "") -> None:
        self.count = 0
        self.caption = ""
        self._row = figures_row
        self._position = figures_row.count()
        self._count_label = label("0", "fig", tone=tone)
        self._caption_label = label("", "small")
        figures_row.addLayout(column(self._count_label, self._caption_label, spacing=0), 1)

    def set_count(self, count: int, caption: str) -> None:
        self.count = count
        self.caption = caption
        self._count_label.setText(str(count))
        self._caption_label.setText(caption)

    def set_visible(self, is_visible: bool) -> None:
        self._row.setStretch(self._position, 1 if is_visible else 0)
        self._count_label.setVisible(is_visible)
        self._caption_label.setVisible(is_visible)

    def describe(self) -> str:
        return f"{self.count} {self.caption}"


class EventPanel(SidePanel):
    """Show one event; ``menu_requested`` carries the screen position for its action menu."""

    edit_requested = Signal()
    enlarge_requested = Signal(bool)
    menu_requested = Signal(QPoint)
    attendance_sheet_requested = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(WIDTH, parent=parent)
        self._context = context
        self._is_club = not context.member_kind.has_organisations
        self.detail: EventDetail | None = None
        self.is_enlarged = False
        self._is_unfolded = False

        self._build_head()
        self._build_facts()
        self._build_overview()
        self._build_participants()
        self._build_foot()

    def _build_head(self) -> None:
        self._kind = Pill()
        self._state = Pill()
        self.edit = icon_button(
            "edit", _("Edit the event"), on=self.edit_requested.emit, key="F2", needs=Permission.SECRETARIAT
        )
        self.more = icon_button("more", _("More actions"), on=self._open_more)
        self.enlarge = icon_button("expand", _("Enlarge"), on=lambda: self.enlarge_requested.emit(True))
        self.back = button(_("Back to the events"), "quiet", icon="back", on=lambda: self.enlarge_requested.emit(False))
        self.back.hide()

        # A club's kinds have long names, so they go with the details.
        pills = (self._state,) if self._is_club else (self._kind, self._state)
        self.set_head(self.back, 4, *pills, None, self.edit, self.more, self.enlarge)

    def _build_facts(self) -> None:
        self._title = label("", "title", wrap=True)
        self._when = label("", wrap=True)
        self._where = label("", wrap=True)
        self._where_row = wrap_layout(row(ThemedIcon("pin", "text2", 16), 2, self._where, spacing=6))
        self._activity = label("", wrap=True)
        self._activity_row = wrap_layout(row(ThemedIcon("people", "text2", 16), 2, self._activity, spacing=6))
        self._price = label("", wrap=True)
        self._price_row = wrap_layout(row(ThemedIcon("euro", "text2", 16), 2, self._price, spacing=6))
        for fact_label in (self._when, self._where, self._price):
            policy = fact_label.sizePolicy()
            fact_label.setSizePolicy(policy.horizontalPolicy(), policy.Policy.Preferred)

        self.transactions = self._build_book_link(_("Transactions"))
        self.add_income = self._build_book_link(_("+ Income"), CategoryKind.INCOME)
        self.add_expense = self._build_book_link(_("+ Expense"), CategoryKind.EXPENSE)
        self._book_row = wrap_layout(row(18, self.transactions, self.add_income, self.add_expense, None, spacing=6))

        # In a short window, these stand in for the facts and the counts.
        self._summary = label("", "small", wrap=True)
        self.details = button("", "link", compact=True, on=self._toggle_details, tip=_("Venue, prices and attendance"))

    def _build_book_link(self, text: str, new_kind: CategoryKind | None = None) -> QPushButton:
        """Build a link to the event's transactions or, with ``new_kind``, to the form of a new income or expense."""
        link = button(
            text, "link", compact=True, on=lambda: open_event_transactions(self._context, self.detail, new_kind)
        )
        restrict(None if new_kind is None else Permission.MONEY, link)
        return link

    def _build_overview(self) -> None:
        identity = Panel("surface", margins=(16, 0, 16, 8), spacing=2)
        when = row(ThemedIcon("clock", "text2", 16), 2, (self._when, 1), spacing=6)
        facts_column = column(self._where_row, self._activity_row, self._price_row, self._book_row, spacing=2)
        if self._is_club:
            facts_column.addLayout(row(self._kind, None, margins=(0, 2)))
        facts = wrap_layout(facts_column)
        identity.add(row((self._title, 1), self.details), when, self._summary, facts)

        figures = row(spacing=0)
        self._registered = _Figure(figures)
        self._present = _Figure(figures, "ok")
        self._expected = _Figure(figures)
        self._excused = _Figure(figures)
        self._waiting = _Figure(figures, "warn")
        self._bar = StackBar(thickness=8)
        counts = Panel("surface", margins=(16, 8, 16, 12), spacing=8)
        counts.add(figures, self._bar)

        rule = divider_line()
        self.tick = button(
            _("Tick who was present…"),
            "primary",
            icon="check",
            on=lambda: open_attendance(self, self._context, self.detail),
            needs=Permission.SECRETARIAT,
        )
        self._tick_row = wrap_layout(row((self.tick, 1), margins=(16, 0, 16, 10)))
        self._tick_row.hide()

        self._overview = wrap_layout(column(identity, self._tick_row, rule, counts, None, spacing=0))
        self._folding = (facts, rule, counts)

    def _build_participants(self) -> None:
        self.check_in = EventCheckInPanel(self._context)
        self.check_in.field.textEdited.connect(lambda _text: self._set_unfolded(False))
        self._rule_above_people = divider_line()
        self._rule_beside_people = divider_line(vertical=True)
        self._rule_beside_people.hide()
        self.body.add(self._overview, self._rule_above_people, self._rule_beside_people, (self.check_in, 1))

        for target in (self, self.check_in.field):
            FileDropFilter(
                target,
                lambda paths: self.check_in.open_import(paths[0]),
                lambda: self.check_in.can_import,
                PARTICIPANT_FILE_SUFFIXES,
            )

    def _build_foot(self) -> None:
        context = self._context
        self.attendance = button(
            _("Attendance sheet"),
            icon="printer",
            on=self.attendance_sheet_requested.emit,
            compact=True,
            tip=_("Print the attendance sheet"),
        )
        self.write = button(pgettext("mail", "Write"), icon="mail", on=self._write_to_participants, compact=True)
        self.badges = button(_("Badges"), icon="card", on=lambda: open_badges(self, context, self.detail), compact=True)
        self.half_days = button(_("Half-days"), icon="grid", on=lambda: open_half_days(self, self.detail), compact=True)
        self.set_foot(self.attendance, self.badges, self.half_days, self.write, None)

    def set_enlarged(self, is_enlarged: bool) -> None:
        """Put the participants beside the event's details, as a table for the whole page, or back below them."""
        self.is_enlarged = is_enlarged
        directions = QBoxLayout.Direction
        self.body.content.setDirection(directions.LeftToRight if is_enlarged else directions.TopToBottom)
        if is_enlarged:
            self._overview.setFixedWidth(theme.current().px(_OVERVIEW_WIDTH))
        else:
            self._overview.setMinimumWidth(0)
            self._overview.setMaximumWidth(self.maximumWidth())

        self.back.setVisible(is_enlarged)
        self.enlarge.setHidden(is_enlarged)
        self._rule_beside_people.setVisible(is_enlarged)
        self._rule_above_people.setHidden(is_enlarged)
        self.check_in.set_wide(is_enlarged)
        self._set_unfolded(False)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Return to the side panel on Escape, rather than close an enlarged panel."""
        if self.is_enlarged and event.key() == Qt.Key.Key_Escape:
            self.enlarge_requested.emit(False)
        else:
            super().keyPressEvent(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Reapply the expanded or collapsed layout for the new size."""
        super().resizeEvent(event)
        self._set_unfolded(self._is_unfolded)

    def _toggle_details(self) -> None:
        self._set_unfolded(not self._is_unfolded)

    def _set_unfolded(self, is_unfolded: bool) -> None:
        """Expand or collapse the details, which give way to the participants in a short window."""
        self._is_unfolded = is_unfolded
        is_short = not self.is_enlarged and self.height() < theme.current().px(_COMPACT_HEIGHT)
        for part in self._folding:
            part.setVisible(is_unfolded or not is_short)
        self._summary.setVisible(is_short and not is_unfolded)
        self.details.setText(pgettext("event", "Hide") if is_unfolded else pgettext("event", "Details"))
        self.details.setVisible(is_short)
        set_prop(self.check_in.field, large=not is_short)

    def set_detail(self, detail: EventDetail) -> None:
        """Show an event."""
        if self.detail is not None and self.detail.row.id != detail.row.id:
            self.scroller.verticalScrollBar().setValue(0)  # scroll back to the title
        self.detail = detail
        event = detail.row

        kind = event_text.format_kind_label(event, has_families=not self._is_club)
        self._kind.set_state(kind, event_text.GROUP_TONES[event.group])
        self._kind.setToolTip(event.kind_name)
        state = event_text.build_event_status_pill(event.status)
        self._state.set_state(state.text, state.tone, state.sign)

        self._title.setText(event.title)
        self._when.setText(event_text.format_long_schedule(event.starts_at, event.ends_at))
        where = event_text.format_venue(detail)
        self._where.setText(where)
        self._where_row.setVisible(bool(where))
        self._activity.setText(detail.activity)
        self._activity_row.setVisible(bool(detail.activity))
        price = event_text.format_prices(detail)
        self._price.setText(price)
        self._price_row.setVisible(bool(price))
        self._book_row.setVisible(bool(price) and "accounts_tab" in self._context.features)

        self._show_counts(event)

        people = [row for row in detail.registrations if row.state is not RegistrationState.CANCELLED]
        self.write.setEnabled(bool(people) or event.status is EventStatus.OPEN)  # an open event has its invitation
        is_training = event.kind is EventKind.TRAINING
        self.half_days.setVisible(is_training)
        self.badges.setVisible(not is_training and not self._is_club)  # the menu has both
        self._tick_row.setVisible(self._is_club and can_tick_attendance(self._context, event))
        self.check_in.set_detail(detail)

    def is_event_outside_month(self, event_id: int | None, day: date) -> bool:
        """Return whether the panel shows this event and it lies outside the month of ``day``."""
        if self.detail is None or self.detail.row.id != event_id:
            return False
        return day < self.detail.row.starts_on.replace(day=1) or day.replace(day=1) > self.detail.row.ends_on

    @needs(Permission.COMMON)
    def _write_to_participants(self) -> None:
        """Open the composer with the message now due to the participants."""
        if self.detail is not None:
            self._context.go_to(WriteToParticipantsRoute(self.detail.row.id))

    def _show_counts(self, event: EventRow) -> None:
        """Show the counts of participants, their summary and their bar."""
        counts = event.counts
        is_over = event.status is EventStatus.HELD
        missing = counts.expected + (counts.absent if is_over else 0)
        self._registered.set_count(counts.registered, ngettext("registered", "registered", counts.registered))
        self._present.set_count(event.attendance, ngettext("present", "present", event.attendance))
        if is_over:
            self._expected.set_count(missing, ngettext("absent", "absent", missing))
        else:
            self._expected.set_count(missing, ngettext("expected", "expected", missing))
        self._excused.set_count(counts.excused, ngettext("excused", "excused", counts.excused))
        self._waiting.set_count(counts.waiting, pgettext("people", "waiting"))

        # A club mostly takes no registrations: it sees the main count, and only those others that add something.
        figures = (self._registered, self._present, self._expected, self._excused, self._waiting)
        main_figure = self._present if is_over or event.attendance else self._registered
        for figure in figures:
            is_informative = figure.count > (counts.present if figure is self._registered else 0)
            figure.set_visible(not self._is_club or is_informative or figure is main_figure)

        summary = join_details(*(figure.describe() for figure in figures if figure.count))
        self._summary.setText(summary or self._registered.describe())
        self._show_bar(event, ", ".join(figure.describe() for figure in figures))

    def _show_bar(self, event: EventRow, sentence: str) -> None:
        """Show the places taken until people arrive, then the attendance."""
        counts = event.counts
        if counts.present or event.status in (EventStatus.HELD, EventStatus.RUNNING):
            total = counts.registered
            parts = [
                BarPart(value=counts.present, token="ok_fill", text=self._present.caption),
                BarPart(value=counts.excused, token="neutral_fill", text=self._excused.caption),
            ]
        else:
            total = event.capacity or 0
            parts = [BarPart(value=counts.taken, token="accent", text=self._expected.caption)]

        self._bar.set_parts(parts, total=max(total, counts.taken, 1), sentence=sentence)
        self._bar.setVisible(bool(total) and not (self._is_club and total == counts.present))

    def _open_more(self) -> None:
        self.menu_requested.emit(self.more.mapToGlobal(QPoint(0, self.more.height() + 2)))
