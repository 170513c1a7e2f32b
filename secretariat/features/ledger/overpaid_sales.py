"""Give back to its payments what a sale has received beyond its corrected amount."""

from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.corrections import announce_correction_date
from secretariat.features.ledger.models import Payment, Receivable, Split, Transaction
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.reallocations import reallocate
from secretariat.features.ledger.rules.kinds import ZERO


def offer_overpayment_as_credit(unit: WriteUnit, sale: Receivable, amount: Decimal) -> Decimal:
    """Ask whether what a sale has beyond an amount becomes credit, latest payment first.

    Returns how much did, without what held cheques give back.
    """
    allocations = load_allocations(unit.session, Split.receivable_id == sale.id)
    payments = [unit.get(Transaction, allocation.payment_id) for allocation in allocations]
    excess = sum((allocation.amount for allocation in allocations), ZERO) - amount
    if excess <= 0 or not all(isinstance(payment, Payment) for payment in payments):
        return ZERO

    question = ActionQuestion(
        title=_("Keep the excess as a credit?"),
        text=_(
            "What was paid exceeds the new amount by {amount}.",
            amount=format_money(excess, load_currency(unit.session)),
        ),
        proposed=_("Leave the payments as they are"),
        alternative=_("Keep the credit"),
        highlights_alternative=True,
    )
    if not chooses_alternative(question):
        return ZERO

    freed = ZERO
    for allocation, payment in zip(reversed(allocations), reversed(payments), strict=True):
        if (part := min(allocation.amount, excess)) > 0:
            on = payment.paid_on if payment.booked_on is None else announce_correction_date(unit, payment.booked_on)
            reallocate(unit, allocation, {sale.id: allocation.amount - part}, on)
            excess -= part
            if not allocation.is_held:
                freed += part
    return freed
