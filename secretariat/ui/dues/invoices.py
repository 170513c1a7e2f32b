"""Invoices in the menu of dues: issue them, send them, cancel one by a credit note."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.association.rules import Territory
from secretariat.base.formats import money
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.directory.places import Invoicing
from secretariat.dues.commands import CreditInvoice, IssueInvoices
from secretariat.dues.phrases.invoices import unaddressed_text
from secretariat.dues.rows import DueRow
from secretariat.dues.rows.invoices import InvoiceBook, InvoiceRow
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.invoices import Taxation
from secretariat.ui.context import UiContext
from secretariat.ui.drafts import Drafts
from secretariat.ui.dues.side import SideForm
from secretariat.ui.printing import preview_print
from secretariat.ui.widgets.basics import label
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form

Offer = tuple[str, Callable[[], object]]


def invoice_offers(
    owner: QWidget,
    dues: Sequence[DueRow],
    book: InvoiceBook,
    context: UiContext,
    open_form: Callable[[SideForm], object],
) -> list[Offer]:
    """What may be done about the invoices of these dues; of one due, all its papers can be written again."""
    chosen = {due.id for due in dues}
    papers = [row for row in book.rows if row.due_id in chosen]
    standing = [row for row in papers if row.stands]
    invoiced = {row.due_id for row in standing}
    offers: list[Offer] = []
    if wanted := [due for due in dues if due.called and not due.is_cancelled and due.id not in invoiced]:
        text = ngettext("Issue the invoice…", "Issue the {count} invoices of this list…", len(wanted))
        offers.append((text, lambda: open_form(issue_form(wanted, book, context.drafts))))
    if len(dues) > 1:
        text = ngettext("Send or print the invoice", "Send or print {count} invoices", len(standing))
        place = Invoicing(tuple(row.id for row in standing))
        return [*offers, (text, partial(context.go_to, place))] if standing else offers
    for row in papers:
        offers.append((_("Send {number}", number=row.number), partial(context.go_to, Invoicing((row.id,)))))
        offers.append((_("Print {number}…", number=row.number), partial(_print, owner, context, row)))
        if row.stands and dues[0].paid:
            said = _("Print {number} with what was paid…", number=row.number)
            offers.append((said, partial(_print, owner, context, row, is_updated=True)))
    for row in standing:
        offers.append(
            (
                _("Cancel the invoice by a credit note…"),
                lambda row=row: open_form(credit_form(row, book.currency, context.drafts)),  # type: ignore[misc]
            )
        )
    return offers


def _print(owner: QWidget, context: UiContext, invoice: InvoiceRow, *, is_updated: bool = False) -> None:
    """Its page once more; nothing is noted as sent."""
    write = partial(context.opened.dues_letters.write_invoice, invoice.id, is_updated=is_updated)
    preview_print(
        context,
        owner,
        write,
        title=invoice.number,
        file_name=f"{invoice.number}.pdf",
        waiting=_("Writing the messages"),
    )


def issue_form(dues: Sequence[DueRow], book: InvoiceBook, drafts: Drafts) -> SideForm:
    """The tax is that of the last invoice; the first time it is asked."""
    form = Form()
    taxes = ComboField([(each, _(each.label)) for each in Taxation if each.territory is book.territory])
    taxes.setCurrentIndex(taxes.findData(book.rows[-1].taxation) if book.rows else -1)
    form.add(
        "taxation",
        _("VAT") if book.territory is Territory.METROPOLE else _("TGC"),
        taxes,
        required=True,
        help=_("Your accountant knows which. The amount that is owed stays the same: it holds the tax."),
    )
    if len(dues) == 1:
        form.add("order_reference", _("Member’s order number"), QLineEdit(), help=_("If the member gave you one."))
    form.add_widget(reform := label("", "small", wrap=True))
    form.add_widget(lacking := label("", "small", tone="warn", wrap=True))

    def say_reform() -> None:
        taxation = Taxation(taxes.currentData()) if taxes.currentIndex() >= 0 else None
        reform.setText(_(taxation.reform) if taxation else "")
        lacking.setText(unaddressed_text(dues, book, taxation) if taxation else "")

    taxes.currentIndexChanged.connect(lambda _index: say_reform())
    say_reform()
    total = money(sum((due.called for due in dues), ZERO), book.currency)
    sentence = ngettext(
        "{name}, {total}. The invoice gets its number now, and is never changed: only a credit note cancels it.",
        "{count} dues, {total}. The invoices get their numbers now, and never change: only credit notes cancel them.",
        len(dues),
        name=dues[0].name,
        total=total,
    )

    def make(values: Mapping[str, Any]) -> IssueInvoices:
        return IssueInvoices(due_ids=tuple(due.id for due in dues), **values)

    verb = ngettext("Issue the invoice", "Issue the invoices", len(dues))
    return SideForm(
        _("Invoice") if len(dues) == 1 else _("Invoices"),
        sentence,
        form,
        make,
        verb=verb,
        drafts=drafts,
        draft_name=f"due-invoiced:{dues[0].id}:{len(dues)}",
    )


def credit_form(invoice: InvoiceRow, code: str, drafts: Drafts) -> SideForm:
    """An invoice that is wrong, or whose due is to change."""
    form = Form()
    form.add("reason", pgettext("dues", "Reason"), QLineEdit(), required=True, help=_("Printed on the credit note."))
    total = money(invoice.total, code)
    sentence = _(
        "{number}, {total} to {name}: the credit note cancels all of it. The due stays owed, and can be "
        "changed or invoiced again.",
        number=invoice.number,
        total=total,
        name=invoice.name,
    )

    def make(values: Mapping[str, Any]) -> CreditInvoice:
        return CreditInvoice(id=invoice.id, reason=values["reason"])

    return SideForm(
        _("Credit note"),
        sentence,
        form,
        make,
        verb=_("Issue the credit note"),
        drafts=drafts,
        draft_name=f"invoice-credited:{invoice.id}",
    )
