"""Issue the demo invoices: for paid and unpaid dues, with one replaced after a credit note."""

from __future__ import annotations

from secretariat.demo.context import DemoContext
from secretariat.features.association.rules import Territory
from secretariat.features.invoices import FEATURE
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.hookspecs.demo import DEMO_STEPS

_PAID_COUNT = 5
_UNPAID_COUNT = 3


@DEMO_STEPS.implement(FEATURE, order=64)
def _issue_demo_invoices(demo: DemoContext) -> None:
    if not demo.is_full:
        return

    service = demo.app.service(InvoicesService)
    taxation = Taxation.OUTSIDE if demo.profile.territory is Territory.METROPOLE else Taxation.NO_TGC
    addressed_names = {member.name for member in demo.members if member.street and member.city}
    dues = [due for due in demo.app.dues.enrolled_dues() if due.name in addressed_names]

    # An invoiced due can no longer be changed, so the top of the list is left for the visitor to try things on.
    paid_ids = [due.id for due in dues if due.paid and not due.balance][-_PAID_COUNT:]
    corrected_id, *unpaid_ids = [due.id for due in dues if due.balance > 0][-_UNPAID_COUNT:]

    service.issue_invoices(IssueInvoices(due_ids=(*paid_ids, *unpaid_ids), taxation=taxation))
    (invoice_id,) = service.issue_invoices(IssueInvoices(due_ids=(corrected_id,), taxation=taxation))
    service.credit_invoice(CreditInvoice(id=invoice_id, reason="Numéro de bon de commande oublié"))
    service.issue_invoices(IssueInvoices(due_ids=(corrected_id,), taxation=taxation, order_reference="BC-0412"))
