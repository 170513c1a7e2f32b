"""Provide the actions on an event's participants, and the menu entries that lead to them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from pathlib import Path

from PySide6.QtCore import QObject
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.core.roles import Permission
from secretariat.features.dues.routes import SendReceivableReceiptsRoute, SendReceivableRemindersRoute
from secretariat.features.events.rows.events import EventDetail, RegistrationRow
from secretariat.features.events.rules.events import EventState
from secretariat.features.events.ui.change_date_form import open_change_date_form
from secretariat.features.events.ui.participant_lists import build_participant_list
from secretariat.features.ledger.routes import InvoiceReceivablesRoute, NewTransactionRoute, TransactionsRoute
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.kinds import CategoryKind
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.icons import icon
from secretariat.ui.list_export import ExportableList, export_list_to_file, preview_list_print
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs, with_permission
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu

PARTICIPANT_FILE_SUFFIXES = (".csv", ".tsv", ".txt", ".xlsx", ".xls", ".ods")
ParticipantMenuEntry = tuple[str, str, Callable[[], object]]
"""A menu entry: (text, icon name, callback)."""


def add_menu_entries(menu: PlainMenu, entries: Iterable[ParticipantMenuEntry], title: str = "") -> None:
    """Add entries to a menu; with a ``title``, several entries go in a submenu."""
    keywords = {  # extra search terms for these actions
        _("Import participants…"): _("list tickets HelloAsso Eventbrite file registrations"),
        _("Export participants…"): _("registered Excel meals"),
        _("Half-days and attendance…"): _("attestation of attendance half-days trainees"),
    }
    entries = list(entries)
    target = menu.add_group(title) if title and len(entries) > 1 else menu
    for text, icon_name, call in entries:
        target.addAction(icon(icon_name), text, call).setData(keywords.get(text))


def open_event_transactions(
    context: UiContext, detail: EventDetail | None, new_kind: CategoryKind | None = None
) -> None:
    """Open the book at an event's transactions or, with ``new_kind``, at the form of its new income or expense."""
    if detail is not None:
        chosen = TransactionFilter(event_id=detail.row.id)
        title = detail.row.title
        context.go_to(NewTransactionRoute(chosen, kind=new_kind) if new_kind else TransactionsRoute(chosen, title))


class ParticipantActions(QObject):
    """Open the dialogs about an event's participants, importing each on first use."""

    def __init__(self, context: UiContext, owner: QWidget) -> None:
        super().__init__(owner)
        self._context = context
        self._owner = owner

    @property
    def _page(self) -> Page:
        widget: QWidget | None = self._owner
        while widget is not None and not isinstance(widget, Page):
            widget = widget.parentWidget()
        assert widget is not None
        return widget

    def iter_event_actions(self, detail: EventDetail) -> Iterator[ParticipantMenuEntry]:
        """Yield the entries of an event's menu that concern its participants."""
        if detail.row.state is not EventState.CANCELLED:
            paste = with_permission(
                Permission.SECRETARIAT, lambda: self.open_import(detail, QGuiApplication.clipboard().text())
            )
            yield _("Paste participants…"), "people", paste
            yield _("Import participants…"), "upload", partial(self._choose_file, detail)
            yield _("Ticket types and options…"), "euro", partial(self.edit_ticket_types, detail)
        if detail.registrations:
            yield _("Export participants…"), "download", partial(self._export, detail)

    def iter_money_actions(self, detail: EventDetail) -> Iterator[ParticipantMenuEntry]:
        """Yield the entries of an event's menu that concern its income and expenses."""
        if "accounts_tab" in self._context.features:
            open_book = partial(open_event_transactions, self._context, detail)
            add_income = with_permission(Permission.MONEY, partial(open_book, CategoryKind.INCOME))
            add_expense = with_permission(Permission.MONEY, partial(open_book, CategoryKind.EXPENSE))
            yield _("See the income and expenses"), "list", open_book
            yield _("Add income…"), "plus", add_income
            yield _("Add an expense…"), "plus", add_expense
        yield from self._iter_letter_actions(detail, detail.registrations)

    def _iter_letter_actions(
        self, detail: EventDetail, rows: Sequence[RegistrationRow]
    ) -> Iterator[ParticipantMenuEntry]:
        """Yield the entries for the invoices, receipts and reminders of some registrations."""
        go_to = self._context.go_to
        booked = {row.receivable_id: row for row in rows if row.receivable_id}

        charged_ids = tuple(id_ for id_, row in booked.items() if row.price and row.is_charged)
        if charged_ids and "invoices" in self._context.features and detail.row.state is not EventState.CANCELLED:
            if uninvoiced_count := sum(not booked[id_].is_invoiced for id_ in charged_ids):
                text = ngettext("Invoice the place…", "Invoice the places…", uninvoiced_count)
            else:
                text = ngettext("See the place’s invoice", "See the places’ invoices", len(charged_ids))
            yield text, "file", partial(go_to, InvoiceReceivablesRoute(charged_ids))

        paid_ids = tuple(id_ for id_, row in booked.items() if any(payment.number for payment in row.payments))
        if paid_ids:
            text = ngettext("Send the receipt…", "Send the receipts…", len(paid_ids))
            yield text, "mail", partial(go_to, SendReceivableReceiptsRoute(paid_ids))

        unpaid_ids = tuple(id_ for id_, row in booked.items() if row.uncovered > 0)
        if unpaid_ids:
            text = ngettext("Send a reminder to pay…", "Send reminders to pay…", len(unpaid_ids))
            yield text, "mail", partial(go_to, SendReceivableRemindersRoute(unpaid_ids))

    def iter_registration_actions(self, detail: EventDetail, row: RegistrationRow) -> Iterator[ParticipantMenuEntry]:
        """Yield the menu entries that edit one registration or its payments."""
        yield _("Edit the registration…"), "edit", partial(self.edit, detail, row)
        if row.uncovered > 0:
            yield _("Has paid"), "euro", partial(self.record_payment, row)
        if row.paid > 0:
            yield _("Record a refund…"), "euro", partial(self.refund, detail, row)
        if row.left < 0:
            keep_text = _(
                "Do not refund the {amount}",
                amount=locale_formatting.format_money(-row.left, detail.currency),
            )
            yield keep_text, "check", partial(self.keep_overpaid, detail, row)

        yield from self._iter_letter_actions(detail, (row,))

        for payment in row.payments:
            if payment.is_editable:
                text = _(
                    "Delete the {amount} of {day}, entered by mistake",
                    amount=locale_formatting.format_money(payment.amount, detail.currency),
                    day=locale_formatting.format_short_day_month(payment.on),
                )
                yield text, "trash", partial(self._delete_payment, payment.id)

    @needs(Permission.SECRETARIAT)
    def open_import(self, detail: EventDetail, source: Path | str) -> None:
        """Open the participant import preview for a file or pasted text."""
        from secretariat.features.events.ui.participant_import.dialog import ParticipantImportDialog

        ParticipantImportDialog(self._owner, self._context, detail.row.id, source).begin()

    @needs(Permission.SECRETARIAT)
    def edit(self, detail: EventDetail, row: RegistrationRow) -> None:
        """Open the form of a registration."""
        from secretariat.features.events.ui.registration_forms import open_registration_form

        show = partial(open_registration_form, self._page, detail, row)
        if not self._context.member_kind.has_organisations:
            show(None)
            return

        tickets = self._context.opened.tickets
        act(self._context, lambda _progress: tickets.known_employers(detail.row.starts_on), on_done=show, owner=self)

    @needs(Permission.MONEY)
    def record_payment(self, row: RegistrationRow) -> None:
        """Open the payment form for a place."""
        from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form

        open_payment_form(self._page, self._context, receivable_id=row.receivable_id)

    @needs(Permission.MONEY)
    def refund(self, detail: EventDetail, row: RegistrationRow) -> None:
        """Open the form that records the refund of a place."""
        from secretariat.features.events.ui.refund_form import open_ticket_refund_form

        open_ticket_refund_form(self._page, detail, row)

    @needs(Permission.MONEY)
    def keep_overpaid(self, detail: EventDetail, row: RegistrationRow) -> None:
        """Ask from which date the association keeps what it would have refunded."""
        last_on = max([detail.row.starts_on, *(payment.on for payment in row.payments)])
        open_change_date_form(
            self._page,
            verb=_("Do not refund the {amount}", amount=locale_formatting.format_money(-row.left, detail.currency)),
            subject=f"{detail.row.title} · {row.name}",
            proposed_on=min(last_on, self._context.today()),
            save=partial(self._context.opened.tickets.keep_overpaid, row.id),
            draft_name=f"place-kept:{row.id}",
        )

    @needs(Permission.SECRETARIAT)
    def withdraw_on_date(self, detail: EventDetail, row: RegistrationRow) -> None:
        """Ask on which date somebody withdrew from a past event."""
        events = self._context.opened.events
        open_change_date_form(
            self._page,
            verb=_("Unregister"),
            subject=f"{detail.row.title} · {row.name}",
            proposed_on=detail.row.starts_on,
            save=lambda day: events.cancel_registration(row.id, row.version, changed_on=day),
            draft_name=f"place-withdrawal:{row.id}",
        )

    @needs(Permission.SECRETARIAT)
    def cancel_event_on_date(self, detail: EventDetail) -> None:
        """Ask on which date a past event was cancelled."""
        open_change_date_form(
            self._page,
            verb=_("Cancel the event"),
            subject=detail.row.title,
            proposed_on=detail.row.starts_on,
            save=partial(self._context.opened.events.cancel_event, detail.row.id),
            draft_name=f"event-cancellation:{detail.row.id}",
        )

    @needs(Permission.SECRETARIAT)
    def edit_ticket_types(self, detail: EventDetail) -> None:
        """Open the form of an event's ticket types and options."""
        from secretariat.features.events.ui.ticket_types_form import open_ticket_types_form

        tickets = self._context.opened.tickets
        show = partial(open_ticket_types_form, self._page, detail)
        act(self._context, lambda _progress: tickets.late_pay_as_guests(), on_done=show, owner=self)

    @needs(Permission.MONEY)
    def _delete_payment(self, payment_id: int) -> None:
        tickets = self._context.opened.tickets
        act(self._context, lambda _progress: tickets.delete_payment(payment_id))

    @needs(Permission.SECRETARIAT)
    def _choose_file(self, detail: EventDetail) -> None:
        kinds = (
            (_("Lists of participants"), " ".join(f"*{suffix}" for suffix in PARTICIPANT_FILE_SUFFIXES)),
            (_("All files"), "*"),
        )
        if chosen := self._context.ask_open(self._owner, _("Choose the file of participants"), kinds):
            self.open_import(detail, chosen)

    def _export(self, detail: EventDetail) -> None:
        people = build_participant_list(detail, has_organisations=self._context.member_kind.has_organisations)
        export_list_to_file(self._context, self._owner, people)

    def print_list(self, build_list: Callable[[EventDetail], ExportableList], detail: EventDetail) -> None:
        """Open the print preview of a list of the participants."""
        preview_list_print(self._context, self._owner, build_list(detail))
