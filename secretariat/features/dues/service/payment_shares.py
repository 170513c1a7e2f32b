"""Change which debts a payment pays, at the user's request (docs/design/money.md#sharing-payments)."""

from collections.abc import Mapping
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import NotFoundError, UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.commands import SharePayment
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.advances import load_debtor_ids
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.payment_shares import load_payment_shares
from secretariat.features.dues.queries.shared_payments import load_stranded_advances
from secretariat.features.dues.rows.payment_shares import PaymentSharesDraft, StrandedAdvance
from secretariat.features.dues.service.advances import redo_allocations
from secretariat.features.dues.service.allocations import load_first_payable_date
from secretariat.features.dues.service.due_changes import lock_due_creation
from secretariat.features.dues.service.later_payments import resplit_payments
from secretariat.features.dues.service.payer_debts import lock_debts
from secretariat.features.dues.service.payment_checks import PaymentCancelledError
from secretariat.features.dues.service.payment_resplitting import load_current_splits, spend_excess
from secretariat.features.dues.text.payment_phrases import describe_stranded_advance
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.corrections import announce_correction_date
from secretariat.features.ledger.duplicates import get_payer_name
from secretariat.features.ledger.field_checks import check_field_amount
from secretariat.features.ledger.models import Payment, Reallocation
from secretariat.features.ledger.mutations import delete_transaction
from secretariat.features.ledger.queries.allocations import load_credit_date
from secretariat.features.ledger.reallocations import move_amounts
from secretariat.features.ledger.rules.kinds import ZERO, PaymentSharing

_SHARES_CHANGED = N_("Allocation of payment {number} changed")


class PaymentShareActions(BaseService):
    """Show and change how payments are shared among debts."""

    def payment_shares(self, payment_id: int) -> PaymentSharesDraft:
        """Load what a payment pays and could pay. Raises ``PaymentCancelledError``."""
        with self._store.read() as unit:
            payment = unit.get(Payment, payment_id)
            _check_not_cancelled(payment)
            return load_payment_shares(unit.session, payment)

    def share_payment(self, command: SharePayment) -> None:
        """Give a payment the shares that the user typed, from its date or the first open day. They then stay.

        Raises ``ValidationError``, ``NotFoundError`` or ``PaymentCancelledError``.
        """
        with self._store.write() as unit:
            lock_due_creation(unit)
            payment = unit.load(Payment, command.id, command.version)
            _check_not_cancelled(payment)
            unit.label(_SHARES_CHANGED, number=payment.number)

            lock_debts(unit, payment.party_id, ids=command.shares)
            draft = load_payment_shares(unit.session, payment)
            _check_shares(unit, draft, command.shares)
            if any(command.shares.get(share.debt_id, ZERO) != share.amount for share in draft.shares):
                _save_shares(unit, payment, draft, command.shares)

    def settle_stranded_advance(self, payment_id: int) -> None:
        """Ask whether such a payment's advance pays the relative, and remember the answer. Raises ``NotFoundError``."""
        with self._store.write() as unit:
            lock_due_creation(unit)
            advances = load_stranded_advances(unit.session, Payment.id == payment_id)
            if not advances:
                raise NotFoundError(N_("This credit has just been used or changed. Check the payment."))

            payment = unit.get(Payment, payment_id)
            question = ActionQuestion(
                title=_("Is this money for the family’s dues?"),
                text=describe_stranded_advance(advances[0]),
                proposed=_("Pay these dues"),
                alternative=_("Keep the credit"),
                needs_consent=True,
            )
            if chooses_alternative(question):
                unit.label(N_("Use of the credit saved"))
                payment.sharing = PaymentSharing.TYPED
            else:
                unit.label(N_("Credit of {name} used"), name=get_payer_name(unit, payment))
                _spend_stranded_advance(unit, payment, advances[0])
            unit.touch(payment)


def _check_not_cancelled(payment: Payment) -> None:
    if payment.cancelled_on is not None:
        raise PaymentCancelledError(N_("This payment was already cancelled."))


def _check_shares(unit: WriteUnit, draft: PaymentSharesDraft, amounts: Mapping[int, Decimal]) -> None:
    known_ids = {share.debt_id for share in draft.shares}
    if any(amount and debt_id not in known_ids for debt_id, amount in amounts.items()):
        raise NotFoundError(N_("One of the chosen dues has just been paid or changed. Check the amounts."))

    for share in draft.shares:
        amount = amounts.get(share.debt_id, ZERO)
        if not ZERO <= amount <= share.limit:
            limit = format_money(share.limit, draft.currency)
            raise ValidationError({share.field: UserError(N_("Enter an amount between 0 and {limit}."), limit=limit)})
        if amount:
            check_field_amount(unit, share.field, amount)

    if sum(amounts.values(), ZERO) > draft.available:
        message = N_("Only {amount} can be allocated. Lower one of the amounts.")
        raise UserError(message, amount=format_money(draft.available, draft.currency))


def _save_shares(unit: WriteUnit, payment: Payment, draft: PaymentSharesDraft, amounts: Mapping[int, Decimal]) -> None:
    session = unit.session
    open_on = load_first_unlocked_date(session)
    moves = select(Reallocation).filter_by(payment_id=payment.id)
    for move in session.scalars(moves.where(Reallocation.is_automatic, Reallocation.booked_on >= open_on)).all():
        delete_transaction(unit, move)

    chosen = {split.receivable_id: split.amount for split in load_current_splits(unit, payment) if split.receivable_id}
    changes = {debt_id: amounts.get(debt_id, ZERO) - chosen.get(debt_id, ZERO) for debt_id in (*chosen, *amounts)}

    # What its advance pays by itself on the member's later dues keeps its own date.
    own_ids = set(session.scalars(select(Due.id).where(is_due_of([payment.party_id]))))
    for share in draft.shares:
        if share.debt_id in own_ids - chosen.keys() and amounts.get(share.debt_id) == share.amount:
            del changes[share.debt_id]

    changes_by_day: dict[date, dict[int, Decimal]] = {}
    for debt_id, change in changes.items():
        day = payment.paid_on
        if change > 0 and debt_id not in chosen:
            day = max(day, load_first_payable_date(unit, debt_id))
        if change:
            changes_by_day.setdefault(day, {})[debt_id] = change

    is_first_choice = (payment.booked_on or date.max) >= open_on and session.scalar(moves.limit(1)) is None
    for day, parts in sorted(changes_by_day.items()):
        if day == payment.paid_on and is_first_choice:
            spend_excess(unit, payment, parts)
        else:
            _move_from_credit(unit, payment, parts, day)

    payment.sharing = PaymentSharing.TYPED
    payment.season_year = None
    payment.is_split_automatic = False
    unit.touch(payment)

    party_ids = load_debtor_ids(session, changes.keys()) | set(filter(None, [payment.party_id]))
    resplit_payments(unit, party_ids, payment.paid_on, payment)
    redo_allocations(unit, party_ids)


def _spend_stranded_advance(unit: WriteUnit, payment: Payment, advance: StrandedAdvance) -> None:
    # Money that a due freed moves by itself. Credit that the payment left on its day needs the user's word.
    party_ids = load_debtor_ids(unit.session, advance.parts)
    redo_allocations(unit, party_ids)

    for rest in load_stranded_advances(unit.session, Payment.id == payment.id):
        credit_on = load_credit_date(unit.session, payment.id) or payment.paid_on
        for due_id, part in rest.parts.items():
            _move_from_credit(unit, payment, {due_id: part}, max(credit_on, load_first_payable_date(unit, due_id)))
        redo_allocations(unit, party_ids)


def _move_from_credit(unit: WriteUnit, payment: Payment, parts: Mapping[int, Decimal], on: date) -> None:
    """Move amounts, given by debt id, from a payment's credit to debts; a negative amount goes back."""
    splits = [SplitDraft(part, debt_id) for debt_id, part in parts.items()]
    on = announce_correction_date(unit, max(on, payment.booked_on or on))
    move_amounts(unit, payment.id, [SplitDraft(-sum(parts.values(), ZERO)), *splits], on)
