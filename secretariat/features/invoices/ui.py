"""Show the list of invoices, and the menu actions and forms that issue, send and cancel them."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, fields
from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar

from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.roles import Permission
from secretariat.core.routes import DuesRoute, MemberRoute, Route
from secretariat.features.association.routes import IdentitySettingsRoute
from secretariat.features.association.rules import Territory
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.ui.shared.hookspecs import DueMenuAction
from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices, SaveDebtor
from secretariat.features.invoices.routes import InvoiceRoute, SendInvoicesRoute
from secretariat.features.invoices.rows import DebtorDetails, InvoiceBook, InvoicedDebt, ListedInvoice
from secretariat.features.invoices.rules import group_by_invoice
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.invoices.text import IBAN_MISSING, format_undeliverable_invoice_warning
from secretariat.features.ledger.routes import InvoiceReceivablesRoute
from secretariat.features.ledger.rows.invoices import InvoiceRow
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rules.members import PartyKind
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.list_page import ListPage
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, label
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.application import Application


C = TypeVar("C")


class InvoicesPage(ListPage[ListedInvoice]):
    """List the invoices and credit notes. They are issued from what is owed, and never edited or deleted."""

    permission = Permission.MONEY
    title = N_("Invoices")
    search_hint = N_("Name or reference")
    empty_icon = "file"
    empty_title = N_("No invoice")
    empty_hint = N_("To issue an invoice, right-click a due, a participant in an event or an amount to receive.")

    def build_empty_actions(self) -> list[QPushButton]:
        return [button(_("See the dues"), "primary", on=lambda: self.context.go_to(DuesRoute()))]

    def load(self, app: Application) -> Sequence[ListedInvoice]:
        return app.service(InvoicesService).listed_invoices()

    def add_columns(self, columns: Columns[ListedInvoice]) -> None:
        columns.add_text("number", _("No."), lambda row: row.invoice.number, width=136, is_brief=True)
        columns.add_date("issued_on", _("Date"), lambda row: row.invoice.issued_on)
        columns.add_name("name", _("Name"), lambda row: row.invoice.name)
        columns.add_text("reference", _("Reference"), lambda row: row.debt.reference, width=136, kind="muted")
        columns.add_number("total", _("Total"), lambda row: row.signed_total, _format_total, width=120)
        columns.add_status("state", pgettext("dues", "State"), _get_status, width=150)

    def list_filters(self) -> list[tuple[str, str, Callable[[ListedInvoice], bool]]]:
        return [
            ("open", pgettext("dues", "To collect"), lambda row: row.invoice.is_active and row.debt.balance > 0),
            ("credit_notes", _("Credit notes"), lambda row: bool(row.invoice.cancels)),
        ]

    def format_footer(self, rows: Sequence[ListedInvoice]) -> str:
        count = super().format_footer(rows)
        total = sum((row.signed_total for row in rows), ZERO)
        return f"{count} · {format_money(total, rows[0].currency)}" if rows else count

    def summarize(self, row: ListedInvoice) -> RecordSummary:
        invoice = row.invoice
        return RecordSummary(
            invoice.number,
            (invoice.name, format_short_date(invoice.issued_on)),
            {
                _("Invoice details"): "\n".join(text for text, _amount in invoice.lines),
                _("Total"): f"{_format_total(row)} · {_(invoice.taxation.label)}",
                _("Order number"): invoice.order_reference,
                _("Invoice that is cancelled"): invoice.cancels,
                _("Reason of the credit note"): invoice.reason,
                _("Credit note"): invoice.cancelled_by,
            },
            _get_status(row),
        )

    def list_actions(self, row: ListedInvoice) -> list[MenuItem]:
        context = self.context
        invoice = row.invoice
        print_copy = partial(_print_invoice, self, context, invoice)

        actions: list[MenuItem] = [
            (_("Send"), partial(_send_invoices, context, (row.id,)), self.permission),
            (_("Print…"), print_copy, True),
        ]
        if invoice.is_active and row.debt.balance > 0:
            pay = partial(open_payment_form, self, context, receivable_id=invoice.receivable_ids[0])
            actions.append((_("Record a payment…"), pay, self.permission))
        if invoice.is_active and row.debt.paid:
            title = _("Print {number} with its payments…", number=invoice.number)
            actions.append((title, partial(print_copy, is_updated=True), True))

        if invoice.is_active:
            actions.append((_("Cancel the invoice by a credit note…"), partial(self._cancel, row), self.permission))
        elif row.debt.is_invoiceable:
            route = InvoiceReceivablesRoute(invoice.receivable_ids)
            actions.append((_("Invoice again…"), partial(self.go_to, route), self.permission))

        if row.is_for_member:
            actions.append((_("Open the record"), partial(context.go_to, MemberRoute(invoice.party_id)), True))
        return actions

    def go_to(self, route: Route) -> None:
        """Select a route's invoice, or open the form for its receivables that have none."""
        if isinstance(route, InvoiceRoute):
            self.select_row(route.invoice_id)
        elif isinstance(route, InvoiceReceivablesRoute):
            service = self.context.opened.service(InvoicesService)
            act(
                self.context,
                lambda _progress: (service.debts_to_invoice(route.receivable_ids), service.invoices()),
                on_done=lambda loaded: self._offer_invoices(route, *loaded),
                owner=self,
            )

    @needs(Permission.MONEY)
    def _offer_invoices(self, route: InvoiceReceivablesRoute, debts: Sequence[InvoicedDebt], book: InvoiceBook) -> None:
        asked_ids = set(route.receivable_ids)
        issued_ids = [row.id for row in book.rows if row.is_active and asked_ids.intersection(row.receivable_ids)]
        offered = [debt for debt in debts if debt.is_invoiceable]
        if issued_ids and not offered:
            self.select_row(issued_ids[0])
            return
        if not debts:
            return

        def on_issued(invoice_ids: tuple[int, ...]) -> None:
            self.select_row(invoice_ids[-1])
            _send_invoices(self.context, invoice_ids)

        form = build_invoice_form(offered or debts, book, self.context)  # the service says why there is nothing
        self.pane.show_form(form, self.context.opened.service(InvoicesService).issue_invoices, on_issued)

    def _cancel(self, row: ListedInvoice) -> None:
        self.pane.show_form(
            build_credit_note_form(row.invoice, row.currency, self.context.drafts),
            self.context.opened.service(InvoicesService).credit_invoice,
            lambda note_id: _send_invoices(self.context, (note_id,)),
        )


def _format_total(row: ListedInvoice) -> str:
    return format_money(row.signed_total, row.currency)


def _get_status(row: ListedInvoice) -> PillSpec:
    if row.invoice.cancels:
        return PillSpec(text=_("Credit note"), tone="plum")
    if row.invoice.cancelled_by:
        return PillSpec(text=pgettext("invoice", "Cancelled"))
    if row.debt.held and not row.debt.unpaid:
        return PillSpec(text=_("Cheques handed in"), tone="info", sign="done")
    if row.debt.balance > 0:
        return PillSpec(text=pgettext("dues", "To collect"), tone="info", sign="wait")
    return PillSpec(text=pgettext("invoice", "Paid"), tone="ok", sign="done")


class InvoiceMenu:
    """Add the actions on invoices to the menus of a view of dues. New invoices are opened for sending."""

    def __init__(self, view: QWidget, context: UiContext, show_form: Callable[[FormPanel], object]) -> None:
        self._view = view
        self._context = context
        self._show_form = show_form
        self._service = context.opened.service(InvoicesService)
        self._book: InvoiceBook | None = None
        LiveQuery(view, context, lambda app: app.service(InvoicesService).invoices(), self._keep_book)

    def _keep_book(self, book: InvoiceBook) -> None:
        self._book = book

    def build_actions(self, dues: Sequence[DueRow]) -> list[DueMenuAction]:
        """Build the actions on some dues. For a single due, each invoice and credit note can be sent or printed."""
        book = self._book
        if book is None:
            return []

        due_ids = {due.id for due in dues}
        documents = [row for row in book.rows if due_ids.intersection(row.receivable_ids)]
        active = [row for row in documents if row.is_active]
        invoiced_ids = {due_id for row in active for due_id in row.receivable_ids}
        uninvoiced = [due for due in dues if due.called and not due.is_cancelled and due.id not in invoiced_ids]

        actions: list[DueMenuAction] = []
        if uninvoiced:
            text = ngettext("Issue the invoice…", "Issue the {count} invoices of this list…", len(uninvoiced))
            actions.append((text, partial(self._issue, uninvoiced, book)))

        if len(dues) > 1:
            if active:
                text = ngettext("Send or print the invoice", "Send or print {count} invoices", len(active))
                actions.append((text, partial(_send_invoices, self._context, tuple(row.id for row in active))))
            return actions

        for row in documents:
            actions += self._list_document_actions(row, dues[0])
        for row in active:
            actions.append((_("Cancel the invoice by a credit note…"), partial(self._cancel, row, book.currency)))
        return actions

    def _list_document_actions(self, invoice: InvoiceRow, due: DueRow) -> list[DueMenuAction]:
        print_copy = partial(_print_invoice, self._view, self._context, invoice)
        actions: list[DueMenuAction] = [
            (_("Send {number}", number=invoice.number), partial(_send_invoices, self._context, (invoice.id,))),
            (_("Print {number}…", number=invoice.number), print_copy),
        ]
        if invoice.is_active and due.paid:
            title = _("Print {number} with its payments…", number=invoice.number)
            actions.append((title, partial(print_copy, is_updated=True)))
        return actions

    @needs(Permission.MONEY)
    def _issue(self, dues: Sequence[DueRow], book: InvoiceBook) -> None:
        debts = [_build_debt(due) for due in dues]
        self._open(build_invoice_form(debts, book, self._context), self._service.issue_invoices)

    @needs(Permission.MONEY)
    def _cancel(self, invoice: InvoiceRow, currency_code: str) -> None:
        form = build_credit_note_form(invoice, currency_code, self._context.drafts)

        def issue_credit_note(command: CreditInvoice) -> tuple[int, ...]:
            return (self._service.credit_invoice(command),)

        self._open(form, issue_credit_note)

    def _open(self, panel: FormPanel, save: Callable[[C], tuple[int, ...]]) -> None:
        context = self._context

        def on_saved(invoice_ids: tuple[int, ...]) -> None:
            panel.close_after_save()
            _send_invoices(context, invoice_ids)

        self._show_form(panel)
        panel.recorded.connect(lambda command: panel.execute_command(context, command, save, on_saved))


def _build_debt(due: DueRow) -> InvoicedDebt:
    return InvoicedDebt(
        id=due.id,
        non_member=None,
        is_due=True,
        event_id=None,
        reference=due.reference,
        description="",
        party_id=due.party_id,
        name=due.name,
        starts_on=due.starts_on,
        ends_on=due.ends_on,
        due_on=due.due_on,
        amount=due.called,
        paid=due.paid,
        balance=due.balance,
        held=due.held,
        last_paid_on=due.last_paid_on,
        is_invoiceable=True,
    )


@needs(Permission.MONEY)
def _send_invoices(context: UiContext, invoice_ids: tuple[int, ...]) -> None:
    context.go_to(SendInvoicesRoute(invoice_ids))


def _print_invoice(owner: QWidget, context: UiContext, invoice: InvoiceRow, *, is_updated: bool = False) -> None:
    """Preview and print an invoice again, without marking it as sent."""
    write = partial(context.opened.service(InvoicesService).write_invoice, invoice.id, is_updated=is_updated)
    preview_print(
        context,
        owner,
        write,
        title=invoice.number,
        file_name=f"{invoice.number}.pdf",
        progress_title=_("Preparing the messages"),
    )


def _list_addressed(offered: Sequence[InvoicedDebt]) -> Sequence[InvoicedDebt]:
    """List the debts whose address need not be typed, or else those of the first invoice."""
    addressed = [debt for debt in offered if debt.non_member is None or debt.non_member.street]
    return addressed or group_by_invoice(offered)[0]


def _add_debtor_fields(form: FormWidget, details: DebtorDetails, territory: Territory, *, is_new: bool) -> None:
    if is_new:
        kinds = [(PartyKind.ORGANISATION, _("A business")), (PartyKind.PERSON, _("An individual"))]
        form.add("kind", _("Issued to"), ComboField(kinds))
    form.add_text("street", _("Address"), required=True)
    form.add_text("postcode", _("Postcode"), span=4)
    form.add_text("city", _("Town"), span=8, required=True)
    form.add_text("country", _("Country"), help=_("Leave empty for France."))
    if territory is Territory.METROPOLE:
        form.add_text("siret", _("SIRET"), help=_("Optional"))
    form.add_text("email", _("E-mail"), help=_("Optional"))
    form.set_values({key: value for key, value in asdict(details).items() if key in form.fields})


def build_invoice_form(offered: Sequence[InvoicedDebt], book: InvoiceBook, context: UiContext) -> FormPanel:
    """Build the form that issues invoices, preselecting the tax of the last one alike."""
    debts = _list_addressed(offered)
    count = len(group_by_invoice(debts))
    non_member = debts[0].non_member if count == 1 else None

    form = FormWidget()
    _add_seller_warnings(form, book, context)
    taxes = _add_tax_field(form, book, is_for_dues=debts[0].is_due)
    if count == 1:
        form.add_text("order_reference", _("Order number"), help=_("Optional"))
    if non_member is not None:
        _add_debtor_fields(form, non_member, book.territory, is_new=debts[0].party_id is None)

    left_out = ", ".join(dict.fromkeys(debt.name for debt in offered if debt not in debts))
    if left_out:
        missing = _("Invoice these one by one, to type their address: {names}.", names=left_out)
        form.add_widget(label(missing, "small", tone="warn", wrap=True))
    _add_tax_notices(form, taxes, debts, book)

    def build_command(values: Mapping[str, Any]) -> IssueInvoices:
        debtor_keys = {field.name for field in fields(DebtorDetails)}
        debtor_values = {key: value for key, value in values.items() if key in debtor_keys}
        invoice_values = {key: value for key, value in values.items() if key not in debtor_keys}
        debtor = None if non_member is None else SaveDebtor(**asdict(non_member) | debtor_values)
        return IssueInvoices(due_ids=tuple(debt.id for debt in debts), debtor=debtor, **invoice_values)

    return FormPanel(
        form,
        build_command,
        title=_("Invoice") if count == 1 else _("Invoices"),
        hint=_describe_invoices(debts, count, book.currency),
        verb=ngettext("Issue the invoice", "Issue the invoices", count),
        drafts=context.drafts,
        draft_name=f"due-invoiced:{debts[0].id}:{len(debts)}",
    )


def _add_seller_warnings(form: FormWidget, book: InvoiceBook, context: UiContext) -> None:
    if not book.has_seller_address:
        form.add_widget(label(_("The address of the association is missing."), "small", tone="warn", wrap=True))
        form.add_widget(button(_("Give the address"), on=lambda: context.go_to(IdentitySettingsRoute())))
    if not book.has_iban:
        form.add_widget(label(_(IBAN_MISSING), "small", tone="warn", wrap=True))
        form.add_widget(button(_("Give the IBAN"), on=lambda: context.go_to(IdentitySettingsRoute())))


def _add_tax_field(form: FormWidget, book: InvoiceBook, *, is_for_dues: bool) -> ComboField:
    taxes = ComboField([(regime, _(regime.label)) for regime in Taxation if regime.territory is book.territory])
    last_taxation = book.find_last_taxation(is_for_dues=is_for_dues)
    taxes.setCurrentIndex(taxes.findData(last_taxation) if last_taxation else -1)
    form.add(
        "taxation",
        _("VAT") if book.territory is Territory.METROPOLE else _("TGC"),
        taxes,
        required=True,
        help=_("If in doubt, ask your accountant. The amount owed does not change: it includes the tax."),
    )
    return taxes


def _add_tax_notices(form: FormWidget, taxes: ComboField, debts: Sequence[InvoicedDebt], book: InvoiceBook) -> None:
    """Add the notice and the warning about electronic invoicing, which follow the chosen tax."""
    notice = label("", "small", wrap=True)
    warning = label("", "small", tone="warn", wrap=True)
    form.add_widget(notice)
    form.add_widget(warning)

    def update_notices() -> None:
        taxation = Taxation(taxes.currentData()) if taxes.currentIndex() >= 0 else None
        notice.setText(_(taxation.e_invoicing_notice) if taxation else "")
        warning.setText(format_undeliverable_invoice_warning(debts, book, taxation) if taxation else "")

    taxes.currentIndexChanged.connect(lambda _index: update_notices())
    update_notices()


def _describe_invoices(debts: Sequence[InvoicedDebt], invoice_count: int, currency: str) -> str:
    name = debts[0].name
    if len(debts) > 1:
        name += ", " + ngettext("{count} place", "{count} places", len(debts))
    return ngettext(
        "{name}, {total}. The invoice gets its number now. Only a credit note can cancel it.",
        "{count} invoices, {total}. They get their numbers now. Only credit notes can cancel them.",
        invoice_count,
        name=name,
        total=format_money(sum((debt.amount for debt in debts), ZERO), currency),
    )


def build_credit_note_form(invoice: InvoiceRow, currency_code: str, drafts: FormDrafts) -> FormPanel:
    """Build the form that cancels an invoice by a credit note."""
    form = FormWidget()
    form.add_text("reason", pgettext("dues", "Reason"), required=True, help=_("Printed on the credit note."))

    answers = [
        (None, _("To choose")),
        ("no", _("No, it is no longer owed")),
        ("yes", _("Yes, I will invoice it again")),
    ]
    form.add(
        "is_still_owed", _("Is the amount still owed?"), ComboField(answers), missing=_("Say if it is still owed.")
    )
    if len(invoice.receivable_ids) > 1:
        hint = _("To remove a single place, cancel that registration in the event instead.")
        form.add_widget(label(hint, "small", wrap=True))

    total = format_money(invoice.total, currency_code)
    sentence = _(
        "The credit note cancels all of invoice {number} of {total}, issued to {name}.",
        number=invoice.number,
        total=total,
        name=invoice.name,
    )

    def build_command(values: Mapping[str, Any]) -> CreditInvoice:
        return CreditInvoice(id=invoice.id, reason=values["reason"], is_still_owed=values["is_still_owed"] == "yes")

    return FormPanel(
        form,
        build_command,
        title=_("Credit note"),
        hint=sentence,
        verb=_("Issue the credit note"),
        drafts=drafts,
        draft_name=f"invoice-credited:{invoice.id}",
    )
