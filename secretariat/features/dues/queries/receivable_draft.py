"""Load the payment form's data for a given due, place, sale or grant."""

from collections.abc import Collection, Iterable
from dataclasses import replace

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.queries.other_debts import load_other_charges
from secretariat.features.dues.queries.payment_draft import add_amounts_to_pay, load_payment_draft
from secretariat.features.dues.rows.payment_entry import get_payer_key
from secretariat.features.dues.rows.payments import OpenDue, PaymentChoices, PaymentDraft, PaymentScope
from secretariat.features.dues.rules.payment_season import PaymentSeason
from secretariat.features.ledger.models import GrantReceivable, Invoice, InvoiceItem
from secretariat.features.ledger.queries.invoices import select_invoiced
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKind


def load_receivable_draft(
    session: Session, season: PaymentSeason, receivable_ids: Collection[int], choices: PaymentChoices
) -> PaymentDraft:
    """Propose receivables of one debtor with the rest of their invoice or grant, and offer the other debts unticked.

    Raises ``UserError`` if nothing is left to pay.
    """
    invoices = select_invoiced(Invoice.id, Invoice.party_id).where(InvoiceItem.receivable_id.in_(receivable_ids))
    customer_ids: dict[int, int | None] = dict(session.execute(invoices).all())
    items = select(InvoiceItem.receivable_id).where(InvoiceItem.invoice_id.in_(customer_ids))
    grant_ids = select(GrantReceivable.grant_id).where(GrantReceivable.id.in_(receivable_ids)).correlate(None)
    later_years = select(GrantReceivable.id).where(
        GrantReceivable.grant_id.in_(grant_ids), GrantReceivable.id > min(receivable_ids)
    )
    ids = {*receivable_ids, *session.scalars(items), *session.scalars(later_years)}

    rows = load_receivable_rows(session, ReceivableFilter(ids=tuple(ids), side=CategoryKind.INCOME))
    if not rows:
        raise UserError(N_("There is nothing left to pay."))

    party_id = next(iter(customer_ids.values()), rows[0].party_id)
    if party_id is None:
        currency = load_currency(session).code
        draft = PaymentDraft(
            party_id=None, number="", name=rows[0].name, dues=(), credit=ZERO, owed=ZERO, currency=currency
        )
    else:
        draft = load_payment_draft(session, season, [party_id], replace(choices, scope=PaymentScope.NOTHING))

    # Grants, and the debts of somebody who has no record, are not listed yet.
    listed_ids = {debt.charge.id for debt in draft.others}
    references = {row.id: row.reference for row in rows}
    missing = [
        OpenDue(charge=charge, reference=references.get(charge.id, ""), label=charge.label)
        for charge in load_other_charges(session, get_payer_key(party_id, draft.name), ids)
        if charge.id not in listed_ids
    ]

    def propose(debts: Iterable[OpenDue]) -> tuple[OpenDue, ...]:
        return tuple(replace(debt, is_proposed=debt.charge.id in ids) for debt in debts)

    others = (*draft.others, *add_amounts_to_pay(session, missing))
    return replace(draft, number="", dues=propose(draft.dues), others=propose(others))
