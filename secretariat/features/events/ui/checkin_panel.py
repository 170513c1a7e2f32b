"""Show an event's check-in panel: scan field, last result and participant list."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial
from pathlib import Path

from PySide6.QtCore import QEvent, QPoint, Qt
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QApplication, QSizePolicy, QWidget

from secretariat.core import locale_formatting
from secretariat.core.fuzzy import find_similar_names
from secretariat.core.i18n import _, ngettext
from secretariat.core.name_comparison import starts_name_words
from secretariat.core.name_matching import NameChoice, match_names
from secretariat.core.roles import Permission
from secretariat.core.signed_qr_codes import is_card_number, is_scanned_code
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.rows.events import EventCardHolder, EventDetail, ParticipantSuggestion, RegistrationRow
from secretariat.features.events.rules.events import EventState, EventStatus, RegistrationState
from secretariat.features.events.rules.participant_import.participant_line import is_participant_list
from secretariat.features.events.ui import checkin_messages
from secretariat.features.events.ui.checkin_controller import EventCheckInController
from secretariat.features.events.ui.checkin_suggestions import CheckInSuggestions, TypingSuggestions
from secretariat.features.events.ui.checkin_widgets import CheckInResultBanner, ScanField
from secretariat.features.events.ui.participant_actions import ParticipantActions
from secretariat.features.events.ui.participant_columns import (
    build_participant_columns,
    build_payment_column,
    build_wide_participant_columns,
    sort_participants,
)
from secretariat.features.events.ui.participant_menu import build_participant_menu
from secretariat.features.events.ui.shared import event_text
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.basic_controls import column, divider_line, label, row
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

REFOCUS_DELAY_MS = 5_000
_ONE_LINE_HEIGHT = 30
_TWO_LINE_HEIGHT = 44
_MIN_SUGGESTED_LETTERS = 2


class EventCheckInPanel(QWidget):
    """Register participants before the event's date and check them in from that date on."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._detail: EventDetail | None = None
        self._is_wide = False
        self._takes_payments = False
        self._searched_text = ""  # the text of the search that is under way
        self._consumed_text = ""  # the text that was cleared from the field, to put back after a refusal

        self.title = label("", "strong")
        self.status_label = label("", "small")
        self.field = ScanField()
        restrict(Permission.SECRETARIAT, self.field)
        self.namesake_hint = label(
            _("This name is already listed. Press Enter to register somebody else with the same name."),
            "small",
            wrap=True,
        )
        self.namesake_hint.hide()
        self.result = CheckInResultBanner()

        self.participant_actions = ParticipantActions(context, self)
        self.controller = EventCheckInController(context, self.result, self.participant_actions)
        self._suggestions = CheckInSuggestions(self, self.field)
        self.typing_suggestions = TypingSuggestions()
        self._directory_query = LiveQuery(self, context)

        box = Panel("surface", margins=(16, 10, 16, 12), spacing=8)
        heading = row((self.title, 1), self.status_label, spacing=0)
        box.add(heading, self.field, self.typing_suggestions, self.namesake_hint, self.result)

        self.model = RowTableModel(build_participant_columns(self._is_over, self._format_second_line))
        self.people = RowTableView(self.model, row_height=_TWO_LINE_HEIGHT, lead=12, name=_("People"))
        self.people.setSelectionMode(RowTableView.SelectionMode.SingleSelection)
        self.people.horizontalHeader().hide()
        self.people.setMinimumHeight(44)
        self.people.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)  # it scrolls by itself

        self.empty = label("", "small", wrap=True)
        self.empty.setContentsMargins(16, 12, 16, 12)
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)

        self.setLayout(column(box, divider_line(), (self.empty, 1), (self.people, 1), spacing=0))
        self._refocus_timer = make_debounce_timer(self, REFOCUS_DELAY_MS, self._take_focus_back)
        self._connect()

    def _connect(self) -> None:
        self.field.textChanged.connect(self._filter)
        self.field.returnPressed.connect(self._on_return_pressed)
        self.field.list_pasted.connect(self.open_import)
        self.field.down_pressed.connect(self._go_to_people)
        self.field.installEventFilter(self)
        self.people.installEventFilter(self)

        self._suggestions.arrived.connect(self._check_in)
        self._suggestions.person_chosen.connect(self._add_person)
        self.typing_suggestions.chosen.connect(self._add_person)
        self._suggestions.guest_named.connect(self._add_guest)

        self.controller.done.connect(self._focus_for_next)
        self.controller.refused.connect(self._restore_input)
        self.controller.identified.connect(self._on_identified)

        self.people.activated_row.connect(self._on_row_activated)
        self.people.edit_requested.connect(self._edit)
        self.people.remove_requested.connect(self._withdraw)
        self.people.menu_requested.connect(self._open_menu)

    # Display

    def set_wide(self, is_wide: bool) -> None:
        """Show the participants as a table with sortable headings, or as the side panel's short list."""
        self._is_wide = is_wide
        self._set_columns()
        self.people.horizontalHeader().setVisible(is_wide)
        self.people.set_row_height(_ONE_LINE_HEIGHT if is_wide else _TWO_LINE_HEIGHT)

    def _set_columns(self) -> None:
        build_columns = build_wide_participant_columns if self._is_wide else build_participant_columns
        columns = list(build_columns(self._is_over, self._format_second_line))
        if self._takes_payments:
            columns.insert(-1, build_payment_column(self._settle))

        self.model.sort_by(None)
        self.model.set_columns(columns)
        self.people.column_layout.set_columns(self.model.columns)
        self.people.restore_columns()

    def _settle(self, registration: RegistrationRow) -> None:
        if registration.uncovered > 0:
            self.participant_actions.record_payment(registration)
        elif self._detail is not None:
            self.participant_actions.refund(self._detail, registration)

    def set_detail(self, detail: EventDetail) -> None:
        """Show an event's participants; the last result stays visible if the event is the same."""
        is_other = self._detail is None or self._detail.row.id != detail.row.id
        self._detail = self.controller.detail = detail
        if is_other:
            self.field.clear()
            self.result.hide()

        has_prices = any(registration.price or registration.left for registration in detail.registrations)
        takes_payments = has_prices and self._context.can_write(Permission.MONEY)
        if takes_payments != self._takes_payments:
            self._takes_payments = takes_payments
            self._set_columns()

        self._show_prompts()
        self.field.setEnabled(detail.row.state is not EventState.CANCELLED)
        self.status_label.setText(self._format_status(detail))
        self.status_label.setVisible(bool(self.status_label.text()))

        self._rank_people()
        self._show_people()

    def _show_prompts(self) -> None:
        """Word the title and the field for registering or for checking in."""
        has_organisations = self._context.member_kind.has_organisations
        if has_organisations:
            self.field.setToolTip(_("For a new person, type “Name, organisation” and press Enter."))

        if not self.is_check_in:
            self.title.setText(_("Registrations"))
            self.field.setPlaceholderText(_("Type a name to register"))
            self.field.setAccessibleName(_("Name to register"))
            return

        self.field.setAccessibleName(_("Badge or name to check in"))
        if has_organisations:
            self.title.setText(_("Check-in at the door"))
            self.field.setPlaceholderText(_("Scan the badge or type a name"))
        else:
            self.title.setText(_("Attendance"))
            self.field.setPlaceholderText(_("Type a name to add one person"))

    def _rank_people(self) -> None:
        """List the participants, starting with those who have a name that begins with the typed text."""
        if self._detail is not None:
            people = sort_participants(self._detail.registrations, is_over=self._is_over())
            self.model.replace(sorted(people, key=lambda person: not self._is_best_match(person)))

    def _is_best_match(self, person: RegistrationRow | ParticipantSuggestion) -> bool:
        return starts_name_words(_get_typed_name(self.field.text()), person.name, person.organisation_name)

    def _find_registration(self, choice: ParticipantSuggestion) -> RegistrationRow | None:
        if choice.person_id is None:
            return None
        for registration in self.model.rows:
            if registration.person_id == choice.person_id and registration.state is not RegistrationState.CANCELLED:
                return registration
        return None

    def _show_people(self) -> None:
        """Show the participants that match the typed text, or a message if there are none."""
        has_any = bool(self.model.shown_count())
        self.people.setVisible(has_any)
        self.empty.setVisible(not has_any)
        self.namesake_hint.setVisible(
            has_any and not self.is_check_in and self.model.shown_count() < len(self.model.rows)
        )

        message = self._format_empty_message()
        if not has_any and (near_names := find_similar_names(self.field.text(), (row.name for row in self.model.rows))):
            heading = _("Nearby names:")
            message += f"\n{heading} {', '.join(near_names)}"
        self.empty.setText(message)

    def _format_empty_message(self) -> str:
        if self.model.rows:
            return _("Nobody with this name is registered. Press Enter to add them.")
        if self.is_check_in and not self._context.member_kind.has_organisations:
            return _("Nobody is ticked as present yet.")

        message = _("Nobody has registered yet.")
        if not self.can_import:
            return message
        hint = _("Type a name above. You can also paste a list, or drop a HelloAsso or Eventbrite file here.")
        return f"{message}\n{hint}"

    @property
    def is_check_in(self) -> bool:
        """Return whether people are checked in rather than registered: from the event's date on."""
        return self._detail is not None and self._detail.row.starts_on <= self._today()

    def _format_status(self, detail: EventDetail) -> str:
        since = detail.check_in_since
        if self.is_check_in and since is not None and detail.row.status is EventStatus.RUNNING:
            return _("running since {time}", time=locale_formatting.format_time(since.time()))
        if self._is_over() and detail.registrations and self._context.member_kind.has_organisations:
            return _("Tick the people who were present")

        free = detail.row.free_count
        if free is None or self.is_check_in:
            return ""
        if free == 0:
            return _("no place left")
        return ngettext(
            "{count} place free of {total}", "{count} places free of {total}", free, total=detail.row.capacity
        )

    def _today(self) -> date:
        app = self._context.app
        detail = self._detail
        return date.max if app is None or detail is None else app.clock.today(detail.time_zone)

    def _is_over(self) -> bool:
        return self._detail is not None and self._detail.row.status is EventStatus.HELD

    def _format_second_line(self, row: RegistrationRow) -> str:
        return "" if self._detail is None else event_text.format_participant_subtitle(row, self._detail)

    @property
    def accepts_input(self) -> bool:
        """Return whether names may be entered: the field is disabled for a cancelled event, or by the user's role."""
        return self.field.isEnabled()

    @property
    def can_import(self) -> bool:
        return self._detail is not None and self.accepts_input

    @needs(Permission.SECRETARIAT)
    def open_import(self, source: Path | str) -> None:
        """Open the participant import preview for a file or pasted text."""
        if self._detail is not None and self.can_import:
            self.result.hide()  # its undo link would refer to another person
            self.participant_actions.open_import(self._detail, source)

    @needs(Permission.SECRETARIAT)
    def _edit(self, registration: RegistrationRow) -> None:
        if self._detail is not None:
            self.participant_actions.edit(self._detail, registration)

    # Typing and scanning

    def _filter(self, text: str) -> None:
        is_name = not is_scanned_code(text) and not is_participant_list(text)
        name = _get_typed_name(text).strip() if is_name else ""
        self._rank_people()
        self.model.set_search(name)
        self._show_people()

        if sum(map(str.isalpha, name)) >= _MIN_SUGGESTED_LETTERS:
            self._directory_query.set_query(lambda app: app.events.search_people(name), self._suggest_while_typing)
        else:
            self._directory_query.clear()
            self._suggest_while_typing(())

    def _suggest_while_typing(self, choices: Sequence[ParticipantSuggestion]) -> None:
        self.typing_suggestions.show_people(
            [choice for choice in choices if not choice.is_near and self._find_registration(choice) is None]
        )

    def _on_return_pressed(self) -> None:
        text = self.field.text().strip()
        if not text or self._detail is None:
            return

        if is_scanned_code(text) or is_card_number(text):
            self._consume_input()
            self._consumed_text = ""  # a rejected code is not restored: nobody corrects one by hand
            self.controller.identify(text)
            return
        if is_participant_list(text):
            self._consume_input()
            self.open_import(text)
            return

        self.field.selectAll()  # the next name may come before the answer
        matches = list(filter(self._is_best_match, self.model.shown_rows()))
        if self.is_check_in and matches:
            self._check_in_one_of(matches)
        else:
            self._search(text)

    @needs(Permission.SECRETARIAT)
    def _check_in_one_of(self, matches: Sequence[RegistrationRow]) -> None:
        if len(matches) == 1:
            self._check_in(matches[0])
        else:
            self._suggestions.choose_among(matches)

    def _on_identified(self, holder: EventCardHolder) -> None:
        """Handle an identified card without a popup, because the next scan may have started."""
        matches = [registration for registration in self.model.rows if registration.id in holder.registration_ids]
        if self.is_check_in and len(matches) == 1:
            self.controller.check_in(matches[0].id)
            return

        if len(holder.people) == 1 and not matches:
            (person,) = holder.people
            self.controller.show_message(
                checkin_messages.build_not_registered_message(holder),
                next_text=_("Add"),
                on_next=lambda: self._add_person(person),
            )
        else:
            self.controller.show_message(
                checkin_messages.build_ambiguous_card_message(
                    holder, [registration.name for registration in matches], are_here=self.is_check_in
                )
            )

        # The name filters the list below, and is selected so that the next scan overwrites it.
        self._consumed_text = holder.name
        self._restore_input()

    def _search(self, text: str) -> None:
        app = self._context.app
        if app is None:
            return
        self._searched_text = text

        # « Name, organisation » may be a new contact, which opens the import dialog; check-in leaves no time for it.
        may_import = "," in text and not self.is_check_in and self.can_import and self._detail is not None

        def find_choices(_progress: object) -> Sequence[ParticipantSuggestion] | None:
            if may_import and app.tickets.names_new_contact(text):
                return None
            return app.events.search_people(_get_typed_name(text))

        act(self._context, find_choices, on_done=self._on_search_done)

    def _on_search_done(self, choices: Sequence[ParticipantSuggestion] | None) -> None:
        """Show the suggestions; None means a new contact of a known firm, handled like pasted text."""
        if self.field.text().strip() != self._searched_text:
            return
        if choices is None:
            self._consume_input()
            self.open_import(self._searched_text)
            return

        matches = self.model.shown_rows()
        if self.is_check_in and matches and not any(map(self._is_best_match, (*matches, *choices))):
            self._check_in_one_of(matches)  # no name begins so: the middle of a registered name will do
        elif person := self._find_single_match(choices):
            self._add_person(person)
        else:
            self._suggestions.show_suggestions(self._searched_text, choices)

    def _find_single_match(self, choices: Sequence[ParticipantSuggestion]) -> ParticipantSuggestion | None:
        """Return the only person whom the text names, unless a participant has that name already."""
        if any(map(self._is_best_match, self.model.shown_rows())):
            return None
        people = [
            NameChoice(
                person, person.name, f"{person.name} {person.organisation_name}", aliases=(person.organisation_name,)
            )
            for person in choices
        ]
        matches = match_names(self._searched_text, people)
        best = matches.exact or matches.started
        return best[0].value if len(best) == 1 else None

    def _search_again(self, text: str) -> None:
        """Search the directory for another person with the same name."""
        self.field.setText(text)
        self.field.selectAll()
        self._search(text)

    @needs(Permission.SECRETARIAT)
    def _add_person(self, choice: ParticipantSuggestion) -> None:
        assert self._detail is not None
        if self.is_check_in and (registration := self._find_registration(choice)):
            self._check_in(registration)
            return
        self._consume_input()
        self.controller.add(
            partial(
                RegisterParticipant,
                event_id=self._detail.row.id,
                person_id=choice.person_id,
                organisation_id=choice.organisation_id,
                name=choice.name if choice.person_id is None else "",
                email=choice.email,
            ),
            is_here=self.is_check_in,
        )

    @needs(Permission.SECRETARIAT)
    def _add_guest(self, name: str, organisation: str) -> None:
        assert self._detail is not None
        self._consume_input()
        self.controller.add(
            partial(RegisterParticipant, event_id=self._detail.row.id, name=name, organisation_name=organisation),
            is_here=self.is_check_in,
        )

    def _consume_input(self) -> None:
        """Remember and clear the input at once, because the next scan may arrive before the result."""
        self._consumed_text = self.field.text()
        self.field.clear()

    def _restore_input(self) -> None:
        """Restore and select the rejected input, unless the next name is being typed."""
        if self._consumed_text and not self.field.text():
            self.field.setText(self._consumed_text)
            self.field.selectAll()
        self.field.setFocus()

    @needs(Permission.SECRETARIAT)
    def _check_in(self, registration: RegistrationRow) -> None:
        self._consume_input()
        text = self._consumed_text.strip() or registration.name
        self.controller.check_in(
            registration.id, next_text=_("Another person"), on_next=lambda: self._search_again(text)
        )

    def _on_row_activated(self, registration: RegistrationRow) -> None:
        """Toggle a participant's check-in, or edit the registration before the event's date."""
        if not self.is_check_in or registration.state is RegistrationState.CANCELLED:
            self._edit(registration)
        elif registration.state is RegistrationState.PRESENT:
            self.controller.withdraw_check_in(registration.id)
        else:
            self._check_in(registration)

    @needs(Permission.SECRETARIAT)
    def _withdraw(self, rows: Sequence[RegistrationRow]) -> None:
        if rows:
            self.controller.withdraw(rows[0])

    # Menus and focus

    def _open_menu(self, position: QPoint, rows: Sequence[RegistrationRow]) -> None:
        if not rows or self._detail is None:
            return
        menu = build_participant_menu(
            self,
            rows[0],
            toggle=self._on_row_activated if self.is_check_in else None,
            mark=self.controller.mark,
            withdraw=lambda registration: self._withdraw((registration,)),
            extra_actions=self.participant_actions.iter_registration_actions(self._detail, rows[0]),
        )
        menu.popup(position)

    def _focus_for_next(self) -> None:
        """Focus the input field, unless the user is ticking the list after the event."""
        if not (self._is_over() and self.people.hasFocus()):
            self.field.setFocus()

    def focus_registration(self, registration_id: int | None) -> None:
        """Select and focus a registration, or else focus the input field."""
        if registration_id is not None:
            self.field.clear()
            if self.people.select_id(registration_id):
                self.people.setFocus()
                return
        self.field.setFocus()

    def _go_to_people(self) -> None:
        if self.model.shown_count():
            self.people.setFocus()
            if self.people.current_row() is None:
                self.people.step(1)

    def eventFilter(self, watched: QWidget, event: QEvent) -> bool:  # type: ignore[override]
        """Redirect typing and scans from the list to the field, so that Enter does not act on a row.

        While the event runs, the field also regains the focus after 5 s without typing.
        """
        if watched is self.people:
            return self._filter_list_event(event)
        if watched is self.field and isinstance(event, QFocusEvent) and event.gotFocus():
            self._refocus_timer.stop()
        return False

    def _filter_list_event(self, event: QEvent) -> bool:
        """Handle an event of the participant list, and return whether it was consumed."""
        kind = event.type()
        typed = event.text() if isinstance(event, QKeyEvent) and kind == QEvent.Type.KeyPress else ""
        if typed.strip() and typed.isprintable() and self.accepts_input:
            self.field.setFocus()
            self.field.setText(typed)
            return True

        # After the event, Space ticks the current person and moves to the next.
        registration = self.people.current_row() if typed == " " and self._is_over() else None
        if registration is not None:
            if registration.state not in (RegistrationState.PRESENT, RegistrationState.CANCELLED):
                self._check_in(registration)
            self.people.step(1)
            return True

        if kind in (QEvent.Type.FocusIn, QEvent.Type.KeyPress):
            self._refocus_timer.start()
        return False

    def _take_focus_back(self) -> None:
        is_running = self._detail is not None and self._detail.row.status is EventStatus.RUNNING
        if is_running and self.people.hasFocus() and QApplication.activePopupWidget() is None:
            self.field.setFocus()


def _get_typed_name(text: str) -> str:
    """Return the name in a text of the form « Name, organisation »."""
    name, _comma, _organisation = text.partition(",")
    return name
