"""Show one event in the side panel: title, time, venue, counts and participants."""

from __future__ import annotations

from datetime import date

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QLabel, QPushButton, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.roles import Permission
from secretariat.core.tones import OptionalTone
from secretariat.features.events.routes import WriteToParticipantsRoute
from secretariat.features.events.rows.events import EventDetail, EventRow
from secretariat.features.events.rules.events import EventKind, EventState, EventStatus, RegistrationState
from secretariat.features.events.ui.checkin_panel import EventCheckInPanel
from secretariat.features.events.ui.participant_actions import PARTICIPANT_FILE_SUFFIXES, open_event_transactions
from secretariat.features.events.ui.shared import event_text
from secretariat.features.ledger.rules.kinds import CategoryKind
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.indicator_painting import BarPart
from secretariat.ui.page_base import Page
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
from secretariat.ui.widgets.layout_containers import Panel, SidePanel


def open_badges(parent: QWidget, context: UiContext, detail: EventDetail | None) -> None:
    """Open the dialog that prints or saves an event's badges."""
    from secretariat.features.events.ui.badge_print_dialog import BadgesDialog

    if detail is not None:
        BadgesDialog(parent, context, detail).begin()


def can_tick_attendance(context: UiContext, event: EventRow) -> bool:
    """Return whether attendance can be ticked: from the day of an event that was not called off."""
    is_called_off = event.state in (EventState.CANCELLED, EventState.POSTPONED)
    return event.starts_on <= context.today() and not is_called_off


@needs(Permission.SECRETARIAT)
def open_attendance(parent: QWidget, context: UiContext, detail: EventDetail | None) -> None:
    """Load the members, then open the dialog in which those who came to an event are ticked."""
    from secretariat.features.events.ui.attendance_dialog import EventAttendanceDialog

    if detail is not None:
        events = context.opened.events
        act(
            context,
            lambda _progress: events.attendance_list(detail.row.id),
            on_done=lambda people: EventAttendanceDialog(parent, context, detail, people).open(),
            owner=parent,
        )


def open_half_days(widget: QWidget, detail: EventDetail | None) -> None:
    """Open an event's half-day attendance dialog over the page that contains ``widget``."""
    from secretariat.features.events.ui.half_day_attendance_dialog import HalfDaysDialog

    page: QWidget | None = widget
    while page is not None and not isinstance(page, Page):
        page = page.parentWidget()
    if page is not None and detail is not None:
        HalfDaysDialog(page, detail.row.id).open()


WIDTH = 392
_OVERVIEW_WIDTH = 320
_COMPACT_HEIGHT = 510  # below this height, venue, prices and counts leave no space for three participants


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
        self._kind = Pill()
        self._state = Pill()
        self.edit = icon_button(
            "edit", _("Edit the event"), on=self.edit_requested.emit, key="F2", needs=Permission.SECRETARIAT
        )
        self.more = icon_button("more", _("More actions"), on=self._open_more)
        self.is_enlarged = False
        self.enlarge = icon_button("expand", _("Enlarge"), on=lambda: self.enlarge_requested.emit(True))
        self.back = button(_("Back to the events"), "quiet", icon="back", on=lambda: self.enlarge_requested.emit(False))
        self.back.hide()
        # A club's kinds have long names, so they go with the details.
        pills = (self._state,) if self._is_club else (self._kind, self._state)
        self.set_head(self.back, 4, *pills, None, self.edit, self.more, self.enlarge)
        self._title = label("", "title", wrap=True)
        self._when = label("", wrap=True)
        self._where = label("", wrap=True)
        self._where_row = wrap_layout(row(ThemedIcon("pin", "text2", 16), 2, self._where, spacing=6))
        self._activity = label("", wrap=True)
        self._activity_row = wrap_layout(row(ThemedIcon("people", "text2", 16), 2, self._activity, spacing=6))
        self._price = label("", wrap=True)
        self._price_row = wrap_layout(row(ThemedIcon("euro", "text2", 16), 2, self._price, spacing=6))
        self.transactions = self._build_book_link(_("Transactions"))
        self.add_income = self._build_book_link(_("+ Income"), CategoryKind.INCOME)
        self.add_expense = self._build_book_link(_("+ Expense"), CategoryKind.EXPENSE)
        self._book_row = wrap_layout(row(18, self.transactions, self.add_income, self.add_expense, None, spacing=6))
        self._is_unfolded = False
        self._summary = label("", "small", wrap=True)
        self.details = button("", "link", compact=True, on=self._toggle_details, tip=_("Venue, prices and attendance"))
        self._build_body()
        self.check_in = EventCheckInPanel(context)
        self.check_in.field.textEdited.connect(lambda _text: self._set_expanded(False))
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

    def _build_book_link(self, text: str, new: CategoryKind | None = None) -> QPushButton:
        link = button(text, "link", compact=True, on=lambda: open_event_transactions(self._context, self.detail, new))
        restrict(None if new is None else Permission.MONEY, link)
        return link

    def _build_body(self) -> None:
        identity = Panel("surface", margins=(16, 0, 16, 8), spacing=2)
        for fact_label in (self._when, self._where, self._price):
            fact_label.setSizePolicy(
                fact_label.sizePolicy().horizontalPolicy(), fact_label.sizePolicy().Policy.Preferred
            )
        when = row(ThemedIcon("clock", "text2", 16), 2, (self._when, 1), spacing=6)
        kind_rows = [row(self._kind, None, margins=(0, 2))] if self._is_club else []
        facts = wrap_layout(
            column(self._where_row, self._activity_row, self._price_row, self._book_row, *kind_rows, spacing=2)
        )
        identity.add(row((self._title, 1), self.details), when, self._summary, facts)
        figures = self._figures_row = row(spacing=0)
        self._figures: dict[str, tuple[QLabel, QLabel]] = {}
        tones: dict[str, OptionalTone] = {
            "registered": "",
            "present": "ok",
            "expected": "",
            "excused": "",
            "waiting": "warn",
        }
        for name, tone in tones.items():
            figure = label("0", "fig", tone=tone)
            caption = label("", "small")
            self._figures[name] = (figure, caption)
            figures.addLayout(column(figure, caption, spacing=0), 1)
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
        self._set_expanded(False)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Return to the side panel on Escape, rather than close an enlarged panel."""
        if self.is_enlarged and event.key() == Qt.Key.Key_Escape:
            self.enlarge_requested.emit(False)
        else:
            super().keyPressEvent(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Reapply the expanded or collapsed layout for the new size."""
        super().resizeEvent(event)
        self._set_expanded(self._is_unfolded)

    def _toggle_details(self) -> None:
        self._set_expanded(not self._is_unfolded)

    def _set_expanded(self, is_unfolded: bool) -> None:
        """Expand or collapse the details, which give way to the participants in a short window."""
        self._is_unfolded = is_unfolded
        is_low = not self.is_enlarged and self.height() < theme.current().px(_COMPACT_HEIGHT)
        for part in self._folding:
            part.setVisible(is_unfolded or not is_low)
        self._summary.setVisible(is_low and not is_unfolded)
        self.details.setText(pgettext("event", "Hide") if is_unfolded else pgettext("event", "Details"))
        self.details.setVisible(is_low)
        set_prop(self.check_in.field, large=not is_low)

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
        self.half_days.setVisible(event.kind is EventKind.TRAINING)
        self.badges.setVisible(self.half_days.isHidden() and not self._is_club)  # the menu has both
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
        """Show the counts; the bar shows places taken until people arrive, then attendance."""
        counts = event.counts
        is_over = event.status is EventStatus.HELD
        missing = counts.expected + (counts.absent if is_over else 0)
        figures = (
            ("registered", counts.registered, ngettext("registered", "registered", counts.registered)),
            ("present", counts.present, ngettext("present", "present", counts.present)),
            (
                "expected",
                missing,
                ngettext("absent", "absent", missing) if is_over else ngettext("expected", "expected", missing),
            ),
            ("excused", counts.excused, ngettext("excused", "excused", counts.excused)),
            ("waiting", counts.waiting, pgettext("people", "waiting")),
        )
        descriptions = []
        for position, (name, count, caption) in enumerate(figures):
            figure, caption_label = self._figures[name]
            figure.setText(str(count))
            caption_label.setText(caption)
            # A club mostly takes no registrations: it sees only the counts that say something.
            is_telling = count > counts.present if name == "registered" else bool(count)
            is_main = name == ("present" if is_over or counts.present else "registered")
            is_shown = not self._is_club or is_telling or is_main
            self._figures_row.setStretch(position, is_shown)
            for widget in (figure, caption_label):
                widget.setVisible(is_shown)
            descriptions.append(f"{count} {caption}")
        self._summary.setText(
            " · ".join(f"{count} {caption}" for _name, count, caption in figures if count) or descriptions[0]
        )
        if counts.present or is_over or event.status is EventStatus.RUNNING:
            total = counts.registered
            parts = [
                BarPart(value=counts.present, token="ok_fill", text=figures[1][2]),
                BarPart(value=counts.excused, token="neutral_fill", text=figures[3][2]),
            ]
        else:
            total = event.capacity or 0
            parts = [BarPart(value=counts.taken, token="accent", text=figures[2][2])]
        self._bar.set_parts(parts, total=max(total, counts.taken, 1), sentence=", ".join(descriptions))
        self._bar.setVisible(bool(total) and not (self._is_club and total == counts.present))

    def _open_more(self) -> None:
        self.menu_requested.emit(self.more.mapToGlobal(QPoint(0, self.more.height() + 2)))
