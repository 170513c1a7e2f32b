"""The door of an event: one field for scanner and keyboard, what it did last, and the people."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from pathlib import Path

from PySide6.QtCore import QEvent, QPoint, Qt
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QApplication, QBoxLayout, QSizePolicy, QWidget

from secretariat.association.rules.codes import is_card_number, is_code
from secretariat.base import formats
from secretariat.base.i18n import _, ngettext
from secretariat.base.near import near_names
from secretariat.events.commands import Register
from secretariat.events.commands.tickets import TakeList
from secretariat.events.rows import Bearer, EventSheet, PersonChoice, RegistrationRow
from secretariat.events.rules import EventState, EventStatus, RegistrationState
from secretariat.events.rules.lists.lines import is_list
from secretariat.events.rules.lists.recognising import Sort
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.events import said, words
from secretariat.ui.events.columns import people_columns, people_in_order
from secretariat.ui.events.door_desk import DoorDesk
from secretariat.ui.events.door_offers import DoorOffers, LastResult, ScanField, person_menu
from secretariat.ui.events.people import PeopleActions
from secretariat.ui.events.phones_button import PhonesButton
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import column, label, line, row
from secretariat.ui.widgets.panels import Panel
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

BACK_MS = 5_000


class Door(QWidget):
    """Registers people before the day and checks them in on it."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._sheet: EventSheet | None = None
        self._typed = self._sent = ""
        self.title = label("", "strong")
        self.beside = label("", "small")
        self.field = ScanField()
        self.others = label(_("Registered already, below. Enter: somebody else of this name."), "small", wrap=True)
        self.others.hide()
        self.result = LastResult()
        self.of_people = PeopleActions(context, self)
        self.desk = DoorDesk(context, self.result, self.of_people)
        self._offers = DoorOffers(self, self.field)
        box = Panel("surface", margins=(16, 10, 16, 12), spacing=8)
        self.phones = PhonesButton(context)
        self._heading = row((self.title, 1), self.beside, spacing=0)
        box.add(row((self._heading, 1), self.phones), self.field, self.others, self.result)
        self.model = RowsModel(people_columns(self._is_over, self._second_line))
        self.people = RowsView(self.model, row_height=44, lead=12, name=_("People"))
        self.people.setSelectionMode(RowsView.SelectionMode.SingleSelection)
        self.people.horizontalHeader().hide()
        self.people.setMinimumHeight(44)
        self.people.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)  # it scrolls by itself
        self.empty = label("", "small", wrap=True)
        self.empty.setContentsMargins(16, 12, 16, 12)
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.setLayout(column(box, line(), (self.empty, 1), (self.people, 1), spacing=0))
        self._back = pause(self, BACK_MS, self._take_focus_back)
        self._connect()

    def _connect(self) -> None:
        self.field.textChanged.connect(self._filter)
        self.field.returnPressed.connect(self._enter)
        self.field.list_pasted.connect(self.take)
        self.field.left_down.connect(self._go_to_people)
        self.field.installEventFilter(self)
        self.people.installEventFilter(self)
        self._offers.arrived.connect(self._check_in)
        self._offers.person_chosen.connect(self._add_person)
        self._offers.guest_named.connect(self._add_guest)
        self.phones.returned.connect(self.field.setFocus)
        self.phones.scanned.connect(self.desk.identify)
        self.desk.done.connect(self._await_next)
        self.desk.refused.connect(self._keep_typed)
        self.desk.identified.connect(self._identified)
        self.people.activated_row.connect(self._toggle)
        self.people.edit_asked.connect(self._edit)
        self.people.remove_asked.connect(self._withdraw)
        self.people.menu_asked.connect(self._open_menu)

    # What is shown

    def set_sheet(self, sheet: EventSheet) -> None:
        """Show the people of an event; the last result stays while the event does."""
        is_other = self._sheet is None or self._sheet.row.id != sheet.row.id
        self._sheet = self.desk.sheet = sheet
        if is_other:
            self.field.clear()
            self.result.hide()
        is_door = self.is_door
        self.title.setText(_("Check-in at the door") if is_door else _("Registrations"))
        self.field.setPlaceholderText(_("Scan the badge or type a name") if is_door else _("Type a name to register"))
        self.field.setAccessibleName(_("Check in: badge or name") if is_door else _("Register: name"))
        self.field.setToolTip(_("Somebody unknown: “Name, organisation”, then Enter."))
        self.field.setEnabled(sheet.row.state is not EventState.CANCELLED)
        self.beside.setText(self._said_beside(sheet))
        self.beside.setVisible(bool(self.beside.text()))
        self.phones.set_event(sheet.row)
        ways = QBoxLayout.Direction
        self._heading.setDirection(ways.LeftToRight if self.phones.isHidden() else ways.TopToBottom)
        self.model.replace(people_in_order(sheet.registrations, is_over=self._is_over()))
        self._show_people()

    def _show_people(self) -> None:
        """The people who answer to what is typed, or that there are none."""
        has_any = bool(self.model.shown_count())
        self.people.setVisible(has_any)
        self.empty.setVisible(not has_any)
        self.others.setVisible(has_any and not self.is_door and self.model.shown_count() < len(self.model.rows))
        said = _("Nobody has registered yet.")
        if self.takes_lists:
            how = _("Paste a list or an e-mail in the field, or drop the file of HelloAsso or Eventbrite here.")
            said = f"{said}\n{how}"
        if self.model.rows:
            said = _("Nobody of this name is registered. Enter: add them.")
        near = near_names(self.field.text(), (row.name for row in self.model.rows)) if not has_any else ()
        self.empty.setText("\n".join((said, " ".join((_("Nearby names:"), ", ".join(near))))) if near else said)

    @property
    def is_door(self) -> bool:
        """On the day and after it, people are checked in; before, they are registered."""
        return self._sheet is not None and self._sheet.row.starts_on <= self._today()

    def _said_beside(self, sheet: EventSheet) -> str:
        since = sheet.check_in_since
        if self.is_door and since is not None and sheet.row.status is EventStatus.RUNNING:
            return _("running since {time}", time=formats.time_text(since.time()))
        if self._is_over() and sheet.registrations:
            return _("↓ passes, Space: has signed")
        free = sheet.row.free_count
        if free is None or self.is_door:
            return ""
        return (
            _("no place left")
            if free == 0
            else ngettext(
                "{count} place free of {total}", "{count} places free of {total}", free, total=sheet.row.capacity
            )
        )

    def _today(self) -> date:
        app, sheet = self._context.app, self._sheet
        return date.max if app is None or sheet is None else app.clock.today(sheet.time_zone)

    def _is_over(self) -> bool:
        return self._sheet is not None and self._sheet.row.status is EventStatus.HELD

    def _second_line(self, row: RegistrationRow) -> str:
        return "" if self._sheet is None else words.place_line(row, self._sheet)

    @property
    def takes_lists(self) -> bool:
        return self._sheet is not None and self.field.isEnabled() and self.of_people.may_record

    def take(self, source: Path | str) -> None:
        """Show what a file or a pasted text would do to the list."""
        if self._sheet is not None and self.takes_lists:
            self.result.hide()  # its « Annuler » is of somebody else
            self.of_people.take(self._sheet, source)

    def _edit(self, chosen: RegistrationRow) -> None:
        if self._sheet is not None:
            self.of_people.edit(self._sheet, chosen)

    # Typing and scanning

    def _filter(self, text: str) -> None:
        is_name = not is_code(text) and not is_list(text)
        self.model.set_search(text.split(",")[0] if is_name else "")
        self._show_people()

    def _enter(self) -> None:
        text = self.field.text().strip()
        if not text or self._sheet is None:
            return
        if is_code(text) or is_card_number(text):
            self._send_off()
            self._sent = ""  # what is refused is named, and nobody mends a code by hand
            self.desk.identify(text)
            return
        if is_list(text):
            self._send_off()
            self.take(text)
            return
        self.field.selectAll()  # the next name may come before the answer
        found = list(self.model.shown_rows())
        if self.is_door and len(found) == 1:
            self._check_in(found[0])
        elif self.is_door and found:
            self._offers.choose_among(found)
        else:
            self._search(text)

    def _identified(self, bearer: Bearer) -> None:
        """Nothing opens over the field: the next card may be scanned already."""
        found = [each for each in self.model.rows if each.id in bearer.registration_ids]
        if self.is_door and len(found) == 1:
            self.desk.check_in(found[0].id)
            return
        if len(bearer.people) == 1 and not found:
            (person,) = bearer.people
            self.desk.say(said.not_registered(bearer), next_text=_("Add"), on_next=lambda: self._add_person(person))
        else:
            self.desk.say(said.several(bearer, [each.name for each in found], are_here=self.is_door))
        # Their people are shown below, and the next card is typed over the name.
        self._sent = bearer.name
        self._keep_typed()

    def _search(self, text: str) -> None:
        app = self._context.app
        if app is None:
            return
        self._typed = text
        is_read = "," in text and not self.is_door and self.takes_lists  # at the door there is no time for a sheet
        asked = TakeList(event_id=self._sheet.row.id, text=text) if is_read and self._sheet is not None else None

        def look(_progress: object) -> Sequence[PersonChoice] | None:
            lines = app.tickets.examine(asked).ground.lines if asked is not None else ()
            is_new_contact = any(who.sort is Sort.NEW_CONTACT for each in lines for who in each.choices[:1])
            return None if is_new_contact else app.events.people(text.split(",")[0])

        act(self._context, look, on_done=self._offer)

    def _offer(self, choices: Sequence[PersonChoice] | None) -> None:
        """``None`` for somebody new of a known organisation: typed, the line does what it does pasted."""
        if self.field.text().strip() != self._typed:
            return
        if choices is None:
            self._send_off()
            self.take(self._typed)
        else:
            self._offers.offer(self._typed, choices)

    def _search_again(self, text: str) -> None:
        """Somebody else of the same name."""
        self.field.setText(text)
        self.field.selectAll()
        self._search(text)

    def _add_person(self, choice: PersonChoice) -> None:
        assert self._sheet is not None
        self._send_off()
        self.desk.add(
            Register(
                event_id=self._sheet.row.id,
                person_id=choice.person_id,
                organisation_id=choice.organisation_id,
                name=choice.name if choice.person_id is None else "",
                email=choice.email,
            ),
            is_here=self.is_door,
        )

    def _add_guest(self, name: str, organisation: str) -> None:
        assert self._sheet is not None
        self._send_off()
        self.desk.add(
            Register(event_id=self._sheet.row.id, name=name, organisation_name=organisation), is_here=self.is_door
        )

    def _send_off(self) -> None:
        """The field is free at once: the next card or name may come before the answer."""
        self._sent = self.field.text()
        self.field.clear()

    def _keep_typed(self) -> None:
        """What was refused comes back, ready to be typed over, unless the next name is being typed."""
        if self._sent and not self.field.text():
            self.field.setText(self._sent)
            self.field.selectAll()
        self.field.setFocus()

    def _check_in(self, chosen: RegistrationRow) -> None:
        self._send_off()
        text = self._sent.strip() or chosen.name
        self.desk.check_in(chosen.id, next_text=_("Another person"), on_next=lambda: self._search_again(text))

    def _toggle(self, chosen: RegistrationRow) -> None:
        """Entrée or a double click on a person: here, or not here after all; before the day, their registration."""
        if not self.is_door or chosen.state is RegistrationState.CANCELLED:
            self._edit(chosen)
        elif chosen.state is RegistrationState.PRESENT:
            self.desk.withdraw_check_in(chosen.id)
        else:
            self._check_in(chosen)

    def _withdraw(self, rows: Sequence[RegistrationRow]) -> None:
        if rows:
            self.desk.withdraw(rows[0])

    # Menus and focus

    def _open_menu(self, place: QPoint, rows: Sequence[RegistrationRow]) -> None:
        if not rows or self._sheet is None:
            return
        menu = person_menu(
            self,
            rows[0],
            toggle=self._toggle if self.is_door else None,
            mark=self.desk.mark,
            withdraw=lambda chosen: self._withdraw((chosen,)),
            more=self.of_people.of_person(self._sheet, rows[0]),
        )
        menu.popup(place)

    def _await_next(self) -> None:
        """The next one is scanned or typed; but who goes down a signed sheet stays in the list."""
        if not (self._is_over() and self.people.hasFocus()):
            self.field.setFocus()

    def enter(self, registration_id: int | None) -> None:
        """Put the cursor on somebody, or else where names are typed."""
        if registration_id is not None:
            self.field.clear()
        is_found = registration_id is not None and self.people.select_id(registration_id)
        (self.people if is_found else self.field).setFocus()

    def _go_to_people(self) -> None:
        if self.model.shown_count():
            self.people.setFocus()
            if self.people.current_row() is None:
                self.people.step(1)

    def eventFilter(self, watched: QWidget, event: QEvent) -> bool:  # type: ignore[override]
        """What is typed or scanned over the people belongs to the field: its Entrée would act on the chosen one.

        While people arrive the field also takes the focus back from them after 5 s without typing.
        """
        kind = event.type()
        typed = event.text() if isinstance(event, QKeyEvent) and kind == QEvent.Type.KeyPress else ""
        if watched is self.people and typed.strip() and typed.isprintable() and self.field.isEnabled():
            self.field.setFocus()
            self.field.setText(typed)
            return True
        if watched is self.people and typed == " " and self._is_over() and (chosen := self.people.current_row()):
            if chosen.state not in (RegistrationState.PRESENT, RegistrationState.CANCELLED):
                self._check_in(chosen)
            self.people.step(1)
            return True
        if watched is self.people and kind in (QEvent.Type.FocusIn, QEvent.Type.KeyPress):
            self._back.start()
        elif watched is self.field and isinstance(event, QFocusEvent) and event.gotFocus():
            self._back.stop()
        return False

    def _take_focus_back(self) -> None:
        is_running = self._sheet is not None and self._sheet.row.status is EventStatus.RUNNING
        if is_running and self.people.hasFocus() and QApplication.activePopupWidget() is None:
            self.field.setFocus()
