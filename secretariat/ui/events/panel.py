"""One event beside the month or the list: what, when, where, how many, and who."""

from __future__ import annotations

from datetime import date

from PySide6.QtCore import QPoint, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QLabel, QWidget

from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.directory.places import WritingToGuests
from secretariat.events.rows import EventRow, EventSheet
from secretariat.events.rules import EventKind, EventStatus, RegistrationState
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.draw import BarPart
from secretariat.ui.events import words
from secretariat.ui.events.attendance import open_badges, open_half_days
from secretariat.ui.events.door import Door
from secretariat.ui.events.people import TABLES
from secretariat.ui.online.drops import VoteDrops
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import Picture, Pill, boxed, button, column, icon_button, label, line, row
from secretariat.ui.widgets.charts import StackBar
from secretariat.ui.widgets.panels import Panel, SidePanel

WIDTH = 392
_LOW = 510  # below this height, the place, the prices and the figures leave no room for three people


class EventPanel(SidePanel):
    """Follows one event; ``menu_asked`` gives the place for the menu of further actions."""

    edit_asked = Signal()
    menu_asked = Signal(QPoint)
    sheet_asked = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(WIDTH, parent=parent)
        self._context = context
        self.sheet: EventSheet | None = None
        self._kind = Pill()
        self._state = Pill()
        self.edit = icon_button("edit", _("Edit the event"), on=self.edit_asked.emit, key="F2")
        self.more = icon_button("more", _("More actions"), on=self._open_more)
        self.set_head(4, self._kind, self._state, None, self.edit, self.more)
        self._title = label("", "title", wrap=True)
        self._when = label("", wrap=True)
        self._where = label("", wrap=True)
        self._where_row = boxed(row(Picture("pin", "text2", 16), 2, self._where, spacing=6))
        self._price = label("", wrap=True)
        self._price_row = boxed(row(Picture("euro", "text2", 16), 2, self._price, spacing=6))
        self._is_unfolded = False
        self._in_short = label("", "small", wrap=True)
        self.details = button("", "link", compact=True, on=self._turn_details, tip=_("Place, prices and figures"))
        self._fill()
        self.door = Door(context)
        self.door.field.textEdited.connect(lambda _text: self._fold(False))
        self.body.add(line(), (self.door, 1))
        for target in (self, self.door.field):
            VoteDrops(target, lambda paths: self.door.take(paths[0]), lambda: self.door.takes_lists, TABLES)
        self.attendance = button(
            _("Attendance sheet"),
            icon="printer",
            on=self.sheet_asked.emit,
            compact=True,
            tip=_("Print the sheet to sign"),
        )
        self.write = button(pgettext("mail", "Write"), icon="mail", on=self._write, compact=True)
        self.badges = button(_("Badges"), icon="card", on=lambda: open_badges(self, context, self.sheet), compact=True)
        self.half_days = button(_("Half-days"), icon="grid", on=lambda: open_half_days(self, self.sheet), compact=True)
        self.set_foot(self.attendance, self.badges, self.half_days, self.write, None)

    def _fill(self) -> None:
        identity = Panel("surface", margins=(16, 0, 16, 8), spacing=2)
        for said in (self._when, self._where, self._price):
            said.setSizePolicy(said.sizePolicy().horizontalPolicy(), said.sizePolicy().Policy.Preferred)
        when = row(Picture("clock", "text2", 16), 2, (self._when, 1), spacing=6)
        facts = boxed(column(self._where_row, self._price_row, spacing=2))
        identity.add(row((self._title, 1), self.details), when, self._in_short, facts)
        figures = row(spacing=0)
        self._figures: dict[str, tuple[QLabel, QLabel]] = {}
        tones = {"registered": "", "present": "ok", "expected": "", "excused": "", "waiting": "warn"}
        for name, tone in tones.items():
            figure, word = label("0", "fig", tone=tone), label("", "small")
            self._figures[name] = (figure, word)
            figures.addLayout(column(figure, word, spacing=0), 1)
        self._bar = StackBar(thickness=8)
        counts = Panel("surface", margins=(16, 8, 16, 12), spacing=8)
        counts.add(figures, self._bar)
        rule = line()
        self.body.add(identity, rule, counts)
        self._folding = (facts, rule, counts)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fold(self._is_unfolded)

    def _turn_details(self) -> None:
        self._fold(not self._is_unfolded)

    def _fold(self, is_unfolded: bool) -> None:
        """In a low window the people come first, and the rest is one click away."""
        self._is_unfolded, is_low = is_unfolded, self.height() < theme.current().px(_LOW)
        for part in self._folding:
            part.setVisible(is_unfolded or not is_low)
        self._in_short.setVisible(is_low and not is_unfolded)
        self.details.setText(pgettext("event", "Fold") if is_unfolded else pgettext("event", "Details"))
        self.details.setVisible(is_low)
        set_prop(self.door.field, large=not is_low)

    def set_sheet(self, sheet: EventSheet) -> None:
        """Show an event."""
        if self.sheet is not None and self.sheet.row.id != sheet.row.id:
            self.scroller.verticalScrollBar().setValue(0)  # its title is at the top
        self.sheet = sheet
        event = sheet.row
        self._kind.set_state(words.kind_word(event), words.GROUP_TONES[event.group])
        self._kind.setToolTip(event.kind_name)
        state = words.status_pill(event.status)
        self._state.set_state(state.text, state.tone, state.sign)
        self._title.setText(event.title)
        self._when.setText(words.when_long(event.starts_at, event.ends_at))
        where = words.where(sheet)
        self._where.setText(where)
        self._where_row.setVisible(bool(where))
        price = words.prices(sheet)
        self._price.setText(price)
        self._price_row.setVisible(bool(price))
        self._show_counts(event)
        people = [row for row in sheet.registrations if row.state is not RegistrationState.CANCELLED]
        self.write.setEnabled(bool(people))
        self.half_days.setVisible(event.kind is EventKind.TRAINING)
        self.badges.setVisible(self.half_days.isHidden())  # the menu has both
        self.door.set_sheet(sheet)

    def shows_elsewhere(self, event_id: int | None, day: date) -> bool:
        """Whether it shows an event that would be taken for one of the month of that day, and is not."""
        if self.sheet is None or self.sheet.row.id != event_id:
            return False
        return day < self.sheet.row.starts_on.replace(day=1) or day.replace(day=1) > self.sheet.row.ends_on

    def _write(self) -> None:
        """To everybody on the list: what is due now."""
        if self.sheet is not None:
            self._context.go_to(WritingToGuests(self.sheet.row.id))

    def _show_counts(self, event: EventRow) -> None:
        """The bar is that of the places until people arrive, then that of who came."""
        counts, is_over = event.counts, event.status is EventStatus.HELD
        missing = counts.expected + (counts.absent if is_over else 0)
        shown = (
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
        said = []
        for name, count, word in shown:
            figure, under = self._figures[name]
            figure.setText(str(count))
            under.setText(word)
            said.append(f"{count} {word}")
        self._in_short.setText(" · ".join(f"{count} {word}" for _name, count, word in shown if count) or said[0])
        if counts.present or is_over or event.status is EventStatus.RUNNING:
            total, parts = (
                counts.registered,
                [
                    BarPart(value=counts.present, token="ok_fill", text=shown[1][2]),
                    BarPart(value=counts.excused, token="neutral_fill", text=shown[3][2]),
                ],
            )
        else:
            total, parts = event.capacity or 0, [BarPart(value=counts.taken, token="accent", text=shown[2][2])]
        self._bar.set_parts(parts, total=max(total, counts.taken, 1), sentence=", ".join(said))
        self._bar.setVisible(bool(total))

    def _open_more(self) -> None:
        self.menu_asked.emit(self.more.mapToGlobal(QPoint(0, self.more.height() + 2)))
