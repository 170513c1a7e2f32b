"""Turn a listed payment's promotion code into a discount, until the order's members are known.

See docs/design/imports.md#online-orders.
"""

from collections.abc import Collection
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.due_states import load_due_states
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.corrections import announce_correction_date
from secretariat.features.ledger.models import Payment, ReceivableAdjustment, Split
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind


def apply_promotion_codes(unit: WriteUnit, line_ids: Collection[int]) -> None:
    """Lower the dues on which lines that were just matched leave exactly the amount of their code."""
    query = select(BankLine.promo_amount, Payment).select_from(BankLine).join(BankMatch)
    query = query.join(Payment, Payment.id == BankMatch.transaction_id).where(BankLine.promo_amount > ZERO)
    for condition in iter_id_filters(BankLine.id, line_ids):
        for amount, payment in unit.session.execute(query.where(condition)).all():
            _apply_code(unit, payment, amount or ZERO)


def _apply_code(unit: WriteUnit, payment: Payment, amount: Decimal) -> None:
    today = load_today(unit)
    paid_ids = select(Split.receivable_id).where(Split.transaction_id == payment.id).correlate(None)
    for due_id, state in load_due_states(unit.session, today, Due.id.in_(paid_ids)).items():
        owed, paid = load_amount_and_paid(unit.session, due_id)
        if owed - paid != amount or state.is_invoiced or state.tax:
            continue

        discount = ReceivableAdjustment(
            receivable_id=due_id,
            kind=AdjustmentKind.REDUCTION,
            amount=-amount,
            reason=_("Promo code"),
            noted_on=announce_correction_date(unit, min(max(payment.paid_on, state.due.called_on), today)),
            payment_id=payment.id,
        )
        unit.add(discount)
        unit.touch(state.due)

        amount_text = format_money(amount, load_currency(unit.session))
        notice = _("The due of {name} is lowered by {amount}, the amount of the promo code.")
        unit.notices.append(notice.format(name=state.enrollees[0].name, amount=amount_text))
        return


def withdraw_promotion_codes(unit: WriteUnit) -> None:
    """Take back the discounts whose payment was a mistake, or turned out to be for another due."""
    query = select(ReceivableAdjustment, Payment.id).join(Payment, Payment.id == ReceivableAdjustment.payment_id)
    query = query.where(ReceivableAdjustment.kind == AdjustmentKind.REDUCTION, Payment.ending.is_(None))
    for discount, payment_id in unit.session.execute(query).all():
        allocations = load_allocations(unit.session, is_of_payments([payment_id]))
        if all(paid.receivable_id != discount.receivable_id for paid in allocations):
            withdraw_promotion_code(unit, discount)


def withdraw_promotion_code(unit: WriteUnit, discount: ReceivableAdjustment) -> None:
    """Delete a discount or, if its date is locked, offset it on the first open day."""
    unit.touch(unit.get(Due, discount.receivable_id))
    if discount.noted_on >= load_first_unlocked_date(unit.session):
        unit.delete(discount)
        return

    discount.payment_id = None
    offset = ReceivableAdjustment(
        receivable_id=discount.receivable_id,
        kind=AdjustmentKind.COMPLEMENT,
        amount=-discount.amount,
        reason=discount.reason,
        noted_on=announce_correction_date(unit, discount.noted_on),
    )
    unit.add(offset)
