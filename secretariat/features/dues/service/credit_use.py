"""Spend a member's credit at the user's request, on more than the dues that it pays by itself."""

from collections.abc import Collection, Sequence
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.queries.expected_dues import load_payment_season
from secretariat.features.dues.rules.settlement import Charge, apply_allocations, split_payment
from secretariat.features.dues.service.advances import redo_allocations
from secretariat.features.dues.service.allocations import allocate_credit
from secretariat.features.dues.service.family_dues import ask_family_dues, load_ids_with_owing_relatives
from secretariat.features.dues.service.freed_money import complete_other_debts
from secretariat.features.dues.service.payer_debts import load_payer_debts, lock_debts
from secretariat.features.ledger.models import Payment, ReceivableAdjustment, Split
from secretariat.features.ledger.queries.allocations import PaymentCredit, load_credits, load_held_amounts
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.queries.households import load_household_ids


def spend_credits(unit: WriteUnit, party_id: int, credits: Sequence[PaymentCredit]) -> Decimal:
    """Allocate credits to a member's open debts, then on a yes to her family's dues; return the amount used."""
    paid_on = max((credit.paid_on for credit in credits), default=None)
    charges = load_payer_debts(unit, party_id, load_payment_season(unit.session, load_today(unit), paid_on=paid_on))
    held = load_held_amounts(unit.session, Split.receivable_id.in_([charge.id for charge in charges]))
    charges = apply_allocations(charges, held)

    own_ids = [charge.id for charge in charges if not charge.is_only_marked]
    rest = split_payment(sum((credit.amount for credit in credits), ZERO), charges).rest
    charges += tuple(ask_family_dues(unit, party_id, rest, load_today(unit)))
    return _allocate_credits(unit, credits, charges, own_ids)


def offer_credits_to_relatives(unit: WriteUnit, party_ids: Collection[int]) -> None:
    """Ask whether a credit in the households of some members, whose dues just changed, pays what a relative owes."""
    session = unit.session
    household_ids = load_household_ids(session)
    concerned_ids = {household_ids.get(party_id) for party_id in party_ids}
    family_ids = [party_id for party_id, household_id in household_ids.items() if household_id in concerned_ids]
    if not load_credits(session, family_ids):
        return

    # Only what is left by the other debts of its payment, and by the holder's own dues, is offered.
    complete_other_debts(unit, unit.list_changed_ids(ReceivableAdjustment))
    holder_ids = sorted(load_credits(session, family_ids))
    redo_allocations(unit, holder_ids)

    # Asking takes several statements, and after a class stops nearly everybody holds a credit.
    asked_ids = load_ids_with_owing_relatives(session, holder_ids, load_today(unit))
    for holder_id in sorted(asked_ids):
        credits = [credit for credit in load_credits(session, [holder_id]).get(holder_id, ()) if not credit.is_reserved]
        amount = sum((credit.amount for credit in credits), ZERO)
        _allocate_credits(unit, credits, ask_family_dues(unit, holder_id, amount, load_today(unit)))


def _allocate_credits(
    unit: WriteUnit, credits: Sequence[PaymentCredit], charges: Sequence[Charge], first_ids: Sequence[int] = ()
) -> Decimal:
    used = ZERO
    for credit in credits:
        parts = split_payment(credit.amount, charges, first_ids=first_ids).parts
        charges = apply_allocations(charges, parts)
        used += sum(parts.values(), ZERO)
        allocate_credit(unit, credit.allocation, parts)
    return used


def release_credit(unit: WriteUnit, payment: Payment) -> None:
    """Lift any reservation of a payment's credit and spend it, with a notice if nothing takes it."""
    payment.reserved_on = None
    payment.reserved_year = None
    unit.touch(payment)

    party_id = payment.party_id
    if party_id is None:
        return

    lock_debts(unit, party_id)
    before = _load_payment_credits(unit, party_id, payment.id)
    redo_allocations(unit, [party_id])
    spend_credits(unit, party_id, _load_payment_credits(unit, party_id, payment.id))

    if before and before == _load_payment_credits(unit, party_id, payment.id):
        unit.notices.append(_("The credit has paid nothing. It is kept for the next dues."))


def _load_payment_credits(unit: WriteUnit, party_id: int, payment_id: int) -> list[PaymentCredit]:
    credits = load_credits(unit.session, [party_id]).get(party_id, ())
    return [credit for credit in credits if credit.allocation.payment_id == payment_id]
