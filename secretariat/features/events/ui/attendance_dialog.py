"""Tick who came to an event on the list of members."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from PySide6.QtCore import QModelIndex, QSize
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_long_date, format_money
from secretariat.core.name_comparison import is_same_name, starts_name_words
from secretariat.core.text_normalization import capitalize_name, collapse_spaces
from secretariat.features.events.rows.events import AttendanceListRow, EventDetail
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.form_frame import FormErrorSummary
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel


class EventAttendanceDialog(ModalDialog):
    """Show the members with tick boxes; all changes are saved together, as one undo step."""

    help_page = "presences"

    def __init__(
        self, parent: QWidget, context: UiContext, detail: EventDetail, people: Sequence[AttendanceListRow]
    ) -> None:
        subtitle = f"{detail.row.title} · {format_long_date(detail.row.starts_on)}"
        super().__init__(parent, _("Who was present?"), subtitle, size=QSize(640, 700))
        self._context = context
        self._event_id = detail.row.id
        self._people = list(people)
        self._ticked = {person.id for person in people if person.is_present}

        self.search = SearchField(_("Find a member, or type a guest’s name"))
        self.add_guest = button(_("Add as a guest"), icon="plus", on=self._add_guest)
        self.tick_all = button(_("Tick all"), on=lambda: self._tick(self.model.shown_rows(), is_ticked=True))
        self.untick_all = button(_("Untick all"), on=lambda: self._tick(self.model.shown_rows(), is_ticked=False))
        self.show_all_box = QCheckBox(
            _("Also show the members who do not take “{name}”", name=detail.activity.replace("&", "&&"))
        )
        self.count_label = label("", "strong")

        self.model = RowTableModel(
            (
                checkbox_column(self._is_ticked),
                TableColumn(key="name", title=lambda: _("Name"), width=240, stretch=1, is_sortable=False),
                TableColumn(key="from", title=lambda: "", text=_format_origin, kind="muted", stretch=4),
            )
        )
        self.table = CheckableTableView(self.model, self._is_ticked, row_height=30, name=_("Attendance"), lead=12)
        self.table.horizontalHeader().hide()

        self.charge_price_box = QCheckBox(_format_price_option(detail))
        self.problems = FormErrorSummary()

        self.body.setSpacing(8)
        self.body.addLayout(row(self.tick_all, self.untick_all, None, self.count_label))
        self.body.addLayout(row((self.search, 1), self.add_guest))
        self.body.addWidget(wrap_in_card(self.table), 1)
        self.body.addWidget(self.show_all_box)
        self.body.addWidget(self.charge_price_box)
        self.body.addWidget(self.problems)
        self.charge_price_box.setVisible(bool(detail.member_price or detail.guest_price))
        self.save_button = self.add_form_buttons(_("Save"), on=self._save)

        self.show_all_box.setVisible(not all(person.is_expected for person in people))
        self.show_all_box.toggled.connect(self._show_people)
        self.table.ticked.connect(self._tick)
        self.table.clicked.connect(self._on_cell_clicked)
        self.search.textChanged.connect(self._show_people)
        self.search.entered.connect(self._tick_best_match)
        self.search.list_focus_requested.connect(self.table.setFocus)

        self._show_people()
        self.search.setFocus()

    def _is_ticked(self, person: AttendanceListRow) -> bool:
        return person.id in self._ticked

    def _list_group(self) -> list[AttendanceListRow]:
        """List the people shown without a search: those expected and those ticked, or everybody on request."""
        if self.show_all_box.isChecked():
            return self._people
        return [person for person in self._people if person.is_expected or self._is_ticked(person)]

    def _show_people(self) -> None:
        text = self.search.text()
        people = self._people if text.strip() else self._list_group()
        best_first = sorted(
            people, key=lambda person: not starts_name_words(text, person.name, person.organisation_name)
        )
        self.model.replace(best_first)
        self.model.set_search(text)

        is_listed = any(is_same_name(text, person.name) for person in self.model.shown_rows())
        self.add_guest.setEnabled(any(map(str.isalpha, text)) and not is_listed)
        self._show_count()

    def _show_count(self) -> None:
        count = len(self._ticked)
        total = len(self._list_group())
        self.count_label.setText(
            ngettext("{count} present of {registered}", "{count} present of {registered}", count, registered=total)
        )
        self.table.viewport().update()

    def _tick(self, people: Sequence[AttendanceListRow], is_ticked: bool) -> None:
        ids = {person.id for person in people}
        if is_ticked:
            self._ticked |= ids
        else:
            self._ticked -= ids
        self._show_count()

    def _on_cell_clicked(self, index: QModelIndex) -> None:
        """Toggle a person on a click on the name; the table handles clicks on the box."""
        person = self.model.row_at(index.row())
        if index.column() > 0 and person is not None:
            self._tick((person,), not self._is_ticked(person))

    def _tick_best_match(self) -> None:
        """Tick the single match; among several, let the user choose in the list."""
        text = self.search.text().strip()
        if not text:
            return

        shown = self.model.shown_rows()
        matches = [person for person in shown if starts_name_words(text, person.name)] or shown
        if len(matches) > 1:
            self.table.setFocus()
        elif matches:
            self._tick(matches, is_ticked=True)
            self.search.setFocus()
            self.search.selectAll()  # the tick stays in sight until the next name is typed
        else:
            self.add_guest.setFocus()

    def _add_guest(self) -> None:
        guest = AttendanceListRow(name=capitalize_name(collapse_spaces(self.search.text())))
        self._people.insert(0, guest)
        self._ticked.add(guest.id)
        self.search.clear()
        self.table.scrollToTop()
        self.search.setFocus()

    def _list_changes(self) -> list[AttendanceListRow]:
        return [
            replace(person, is_present=not person.is_present)
            for person in self._people
            if self._is_ticked(person) != person.is_present
        ]

    def _save(self) -> None:
        events = self._context.opened.events
        changes = self._list_changes()
        charges = self.charge_price_box.isChecked()
        if not changes:
            self.accept()
            return

        act(
            self._context,
            lambda _progress: events.save_attendance(self._event_id, changes, charges_price=charges),
            on_done=lambda _nothing: self.accept(),
            on_refused=lambda error: self.problems.show_message(str(error)),
            owner=self,
        )

    def reject(self) -> None:
        """Close the dialog, after a confirmation if ticks would be lost."""
        may_close = not self._list_changes() or self._confirm_losing_ticks()
        if may_close:
            super().reject()

    def _confirm_losing_ticks(self) -> bool:
        return self._context.ask(
            self,
            _("Close without saving?"),
            _("Your ticks will be lost."),
            verb=_("Close without saving"),
            safe=_("Go back"),
        )


def _format_origin(person: AttendanceListRow) -> str:
    if person.organisation_name:
        return person.organisation_name
    return person.groups if person.is_member else _("Guest")


def _format_price_option(detail: EventDetail) -> str:
    member, guest = (format_money(price, detail.currency) for price in (detail.member_price, detail.guest_price))
    if member == guest or not detail.guest_price:
        return _("Ask those who were not registered to pay ({price})", price=member)
    return _("Ask those who were not registered to pay ({member}, guests {guest})", member=member, guest=guest)
