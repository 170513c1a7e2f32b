"""Load what a payment pays, with the other debts that it could pay."""

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.other_debts import is_other_debt
from secretariat.features.dues.queries.shared_payments import load_named_debt_ids, load_unpaid_debts
from secretariat.features.dues.rows.payment_shares import PaymentShareRow, PaymentSharesDraft
from secretariat.features.ledger.models import Payment, Receivable
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Party
from secretariat.features.members.queries.households import load_own_relative_ids


def load_payment_shares(session: Session, payment: Payment) -> PaymentSharesDraft:
    """Load the debts that a payment pays, then what its member, her family and its other debtors still owe."""
    allocations = load_allocations(session, is_of_payments([payment.id]))
    paid = {part.receivable_id: part.amount for part in allocations if part.receivable_id and not part.is_credit}
    credit = sum((part.amount for part in allocations if part.is_credit), ZERO)

    named_ids = [*paid, *load_named_debt_ids(session, payment)]
    party_ids = set(session.scalars(select(Receivable.party_id).where(Receivable.id.in_(named_ids))))
    if payment.party_id is not None:
        party_ids |= {payment.party_id, *load_own_relative_ids(session, payment.party_id)}

    due_ids = session.scalars(select(Due.id).where(is_due_of(party_ids)).order_by(Due.id))
    others = select(Receivable.id).where(is_other_debt(), Receivable.party_id.in_(party_ids)).order_by(Receivable.id)
    debts = load_unpaid_debts(session, [*named_ids, *due_ids, *session.scalars(others)])
    unpaid = {debt.id: debt.balance - debt.held for debt in debts}

    shares = []
    for debt_id in paid | unpaid:
        debt = session.get_one(Receivable, debt_id)
        label = debt.description or debt.reference
        if isinstance(debt, Due):
            label = session.get_one(Campaign, debt.campaign_id).year_label
        share = PaymentShareRow(
            debt_id=debt_id,
            reference=debt.reference,
            debtor=debt.counterparty if debt.party_id is None else session.get_one(Party, debt.party_id).name,
            label=label,
            is_due=isinstance(debt, Due),
            amount=paid.get(debt_id, ZERO),
            limit=paid.get(debt_id, ZERO) + unpaid.get(debt_id, ZERO),
        )
        shares.append(share)

    return PaymentSharesDraft(
        id=payment.id,
        version=payment.version,
        number=payment.number,
        shares=tuple(shares),
        available=sum(paid.values(), credit),
        currency=load_currency(session).code,
    )
