"""What may be done with the people of an event, all or one: lists in and out, corrections, money."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

from PySide6.QtCore import QObject
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QWidget

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.events.rows import EventSheet, RegistrationRow
from secretariat.events.rules import TAKES_A_PLACE, EventState
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.page import Page

TABLES = (".csv", ".tsv", ".txt", ".xlsx", ".xls", ".ods")
Offered = tuple[str, str, Callable[[], object]]
"""The words of an action, its pictogram, and what it does."""


class PeopleActions(QObject):
    """Opens the sheets and forms about the people of an event; each is loaded when it is first asked for."""

    def __init__(self, context: UiContext, owner: QWidget) -> None:
        super().__init__(owner)
        self._context, self._owner = context, owner

    @property
    def _page(self) -> Page:
        found: QWidget | None = self._owner
        while found is not None and not isinstance(found, Page):
            found = found.parentWidget()
        assert found is not None
        return found

    @property
    def may_record(self) -> bool:
        return not self._context.opened.store.is_read_only

    def of_event(self, sheet: EventSheet) -> Iterator[Offered]:
        """What the menu of an event offers about its people."""
        if self.may_record and sheet.row.state is not EventState.CANCELLED:
            yield _("Paste participants…"), "people", lambda: self.take(sheet, QGuiApplication.clipboard().text())
            yield _("Import participants…"), "upload", partial(self._choose_file, sheet)
            yield _("Tariffs and options…"), "euro", partial(self.edit_offers, sheet)
        if sheet.registrations:
            yield _("Export the people…"), "download", partial(self._export, sheet)
        if sheet.row.counts.taken:
            yield _("List for the caterer…"), "printer", partial(self._print_for_caterer, sheet)
        if emails := [row.email for row in sheet.registrations if row.email and row.state in TAKES_A_PLACE]:
            yield _("Copy the addresses"), "mail", partial(self._copy, list(dict.fromkeys(emails)))

    def of_person(self, sheet: EventSheet, row: RegistrationRow) -> Iterator[Offered]:
        """What the menu of a person offers about their place."""
        if not self.may_record:
            return
        tickets = self._context.opened.tickets
        yield _("Edit the registration…"), "edit", partial(self.edit, sheet, row)
        if row.price > row.paid:
            yield _("Note a payment…"), "euro", partial(self.note_payment, sheet, row)
        if row.paid > 0:
            yield _("Note a refund…"), "euro", partial(self.note_payment, sheet, row, is_refund=True)
        if row.left < 0:
            kept = _("Keep the {amount}: nothing is given back", amount=formats.money(-row.left, sheet.currency))
            yield kept, "check", partial(self._do, tickets.keep_overpaid, row.id)
        for each in row.moneys:
            if each.id is not None:
                said = _(
                    "Noted by mistake: {amount} on {day}",
                    amount=formats.money(each.amount, sheet.currency),
                    day=formats.day_month(each.on),
                )
                yield said, "trash", partial(self._do, tickets.forget_payment, each.id)

    def take(self, sheet: EventSheet, source: Path | str) -> None:
        """Show what a file or a pasted text would do to the list of an event."""
        from secretariat.ui.events.lists.dialog import ListDialog

        ListDialog(self._owner, self._context, sheet.row.id, source).begin()

    def edit(self, sheet: EventSheet, row: RegistrationRow) -> None:
        """Open the form of a registration."""
        from secretariat.ui.events.place_forms import edit_registration

        if self.may_record:
            edit_registration(self._page, sheet, row)

    def note_payment(self, sheet: EventSheet, row: RegistrationRow, *, is_refund: bool = False) -> None:
        """Open the form of money that came, or went back."""
        from secretariat.ui.events.place_forms import note_payment

        note_payment(self._page, sheet, row, is_refund=is_refund)

    def edit_offers(self, sheet: EventSheet) -> None:
        """Open the form of tariffs and options."""
        from secretariat.ui.events.place_forms import edit_offers

        tickets, show = self._context.opened.tickets, partial(edit_offers, self._page, sheet)
        act(self._context, lambda _progress: tickets.late_pay_as_guests(), on_done=show, owner=self)

    def _do(self, call: Callable[[int], None], id_: int) -> None:
        act(self._context, lambda _progress: call(id_))

    def _choose_file(self, sheet: EventSheet) -> None:
        kinds = ((_("Lists of participants"), " ".join(f"*{each}" for each in TABLES)), (_("All files"), "*"))
        if chosen := self._context.ask_open(self._owner, _("Choose the file of participants"), kinds):
            self.take(sheet, chosen)

    def _export(self, sheet: EventSheet) -> None:
        from secretariat.ui.events.participants import participants
        from secretariat.ui.shown_list import export_shown

        export_shown(self._context, self._owner, participants(sheet))

    def _print_for_caterer(self, sheet: EventSheet) -> None:
        from secretariat.ui.events.participants import for_caterer
        from secretariat.ui.shown_list import print_shown

        print_shown(self._context, self._owner, for_caterer(sheet))

    def _copy(self, emails: list[str]) -> None:
        from secretariat.ui.handing import copy_addresses

        copy_addresses(self._context, emails)
