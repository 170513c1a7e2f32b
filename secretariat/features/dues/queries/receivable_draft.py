"""Load the payment form's data for a given due, place, sale or grant."""

from collections.abc import Collection

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Campaign
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.other_debts import load_other_charges
from secretariat.features.dues.rows.payment_entry import get_payer_key
from secretariat.features.dues.rows.payments import OpenDue, PaymentDraft
from secretariat.features.dues.rules.settlement import Charge
from secretariat.features.ledger.models import GrantReceivable, Invoice, InvoiceItem, Split
from secretariat.features.ledger.queries.allocations import load_credits, load_held_amounts
from secretariat.features.ledger.queries.invoices import select_invoiced
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKind
from secretariat.features.members.models import Party


def load_receivable_draft(session: Session, receivable_ids: Collection[int]) -> PaymentDraft:
    """Propose receivables of one debtor with the rest of their invoice or grant, and offer the debtor's other debts.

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
    name = session.scalar(select(Party.name).where(Party.id == party_id)) or rows[0].name

    dues: tuple[Charge, ...] = ()
    credit = ZERO
    if party_id is not None:
        dues = load_open_charges(session, [party_id], with_covered=True).get(party_id, ())
        credit = sum((part.amount for part in load_credits(session, [party_id]).get(party_id, ())), ZERO)

    others = load_other_charges(session, get_payer_key(party_id, name), ids)
    held = load_held_amounts(session, Split.receivable_id.in_([charge.id for charge in (*dues, *others)]))
    seasons = dict(session.execute(select(Campaign.year, Campaign.label)).all())
    references = {row.id: row.reference for row in rows}

    def offer(charge: Charge, label: str) -> OpenDue:
        covered = held.get(charge.id, ZERO)
        return OpenDue(
            charge=charge,
            reference=references.get(charge.id, ""),
            label=label,
            held=covered,
            is_proposed=charge.id in ids,
            expected=max(charge.balance - covered, ZERO),
        )

    open_dues = tuple(offer(due, seasons.get(due.year) or due.year_label) for due in dues)
    open_others = tuple(offer(debt, debt.label) for debt in others)
    return PaymentDraft(
        party_id=party_id,
        number="",
        name=name,
        dues=open_dues,
        others=open_others,
        credit=credit,
        owed=sum((due.balance for due in dues), ZERO),
        expected=sum((due.expected for due in (*open_dues, *open_others) if due.is_proposed), ZERO),
        currency=load_currency(session).code,
    )
