"""What may be done with one due, from whichever list, and the short form that does it."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from functools import partial
from typing import Any

from secretariat.base.i18n import _
from secretariat.directory.places import Invoicing
from secretariat.dues.commands import (
    AdjustDue,
    AgreeInstalments,
    CancelDue,
    CreditInvoice,
    FollowDue,
    IssueInvoices,
    NoteExchange,
)
from secretariat.dues.rows import DueRow
from secretariat.ui.act import act, send
from secretariat.ui.context import UiContext
from secretariat.ui.dues.invoices import Offer
from secretariat.ui.dues.side import SideForm, adjust_form, cancel_due_form, follow_form, instalments_form


def due_offers(
    due: DueRow, code: str, today: date, context: UiContext, show: Callable[[SideForm], object]
) -> list[Offer]:
    """The verbs of a due that stands, in the currency of that ``code``; ``show`` is given the form that one opens."""
    drafts, dues = context.drafts, context.opened.dues
    offers: list[Offer] = [(_("Promise, debit or dispute…"), lambda: show(follow_form(due, today, drafts)))]
    if due.balance > 0:
        offers.append((_("Pay in instalments…"), lambda: show(instalments_form(due, code, today, drafts))))
    if due.balance > 0 and due.instalments:
        whole = AgreeInstalments(id=due.id, version=due.version)
        offers.append((_("End the instalments"), partial(act, context, lambda _p: dues.agree_instalments(whole))))
    return [
        *offers,
        (_("Change the amount due…"), lambda: show(adjust_form(due, code, drafts))),
        (_("Cancel the due…"), lambda: show(cancel_due_form(due, drafts))),
    ]


def carry_out(context: UiContext, form: SideForm, command: object) -> None:
    """Do what a short form asks; it closes then, or says why not."""
    dues = context.opened.dues
    works: dict[type, Callable[[Any], tuple[int, ...] | None]] = {
        AdjustDue: dues.adjust_due,
        CancelDue: dues.cancel_due,
        FollowDue: dues.follow_due,
        AgreeInstalments: dues.agree_instalments,
        IssueInvoices: dues.issue_invoices,
        NoteExchange: dues.note_exchange,
        CreditInvoice: lambda asked: (dues.credit_invoice(asked),),
    }

    def done(invoice_ids: tuple[int, ...] | None) -> None:
        form.give_up()
        if invoice_ids:
            context.go_to(Invoicing(invoice_ids))

    send(context, form.form, command, works[type(command)], on_done=done, on_refused=form.show_refusal, owner=form)
