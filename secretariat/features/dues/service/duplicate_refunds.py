"""Keep the refunds of a payment that turns out to have been entered twice."""

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.core.questions import ActionQuestion, obtains_consent
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Credit, Payment, Refund, Split
from secretariat.features.ledger.mutations import replace_splits
from secretariat.features.ledger.queries.conditions import is_of_payments, select_splits
from secretariat.features.ledger.rules.kinds import ZERO


def offer_to_move_refunds(unit: WriteUnit, duplicate: Payment) -> None:
    """Ask whether the credit refunded on a payment to cancel was refunded on its twin, and move the refunds if so."""
    session = unit.session
    refunds = session.scalars(select(Refund).filter_by(payment_id=duplicate.id)).all()
    if not refunds or duplicate.party_id is None:
        return

    credit_ids = select(Credit.id).where(Credit.payment_id == duplicate.id)
    of_refunds = Split.transaction_id.in_([refund.id for refund in refunds])
    of_credit = session.scalars(select(Split.amount).where(of_refunds, Split.receivable_id.in_(credit_ids)))
    refunded = -sum((refund.amount for refund in refunds), ZERO)
    first_on = min(refund.paid_on for refund in refunds)
    if -sum(of_credit, ZERO) != refunded or first_on < load_first_unlocked_date(session):
        return

    twins = select(Payment).filter_by(party_id=duplicate.party_id, amount=duplicate.amount, cancelled_on=None)
    twins = twins.where(Payment.id != duplicate.id, Payment.booked_on <= first_on)
    twin = min(session.scalars(twins), key=lambda other: abs(other.paid_on - duplicate.paid_on), default=None)
    if twin is None or sum(session.scalars(select_splits(Split.amount).where(is_of_payments([twin.id])))) < refunded:
        return

    question = ActionQuestion(
        title=_("Was this payment entered twice?"),
        text=_(
            "A refund of {amount} was recorded on this payment. It can move to payment {number}, of the same amount.",
            amount=format_money(refunded, load_currency(session)),
            number=twin.number,
        ),
        proposed=_("Move the refund"),
        alternative=_("Do not move it"),
        needs_consent=True,
    )
    if obtains_consent(question):
        for refund in refunds:
            refund.payment_id = twin.id
            replace_splits(unit, refund, [SplitDraft(refund.amount)])
        unit.touch(twin)
