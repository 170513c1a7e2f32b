"""Work out what a corrected payment pays. Later payments and advances then follow, in date order."""

from collections.abc import Collection, Mapping, Sequence
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.models import Campaign, Due, Enrolment
from secretariat.features.dues.queries.advances import load_payments_to_resplit
from secretariat.features.dues.queries.expected_dues import load_expected_dues, load_payment_season
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.marked_dues import load_marks
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.payment_edits import load_paid_years
from secretariat.features.dues.queries.season_periods import load_season
from secretariat.features.dues.queries.shared_payments import load_original_split_groups
from secretariat.features.dues.rows.enrolment_plans import ExpectedDue
from secretariat.features.dues.rules.payment_season import EARLY_PAYMENT
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.service.allocations import has_own_payment
from secretariat.features.dues.service.due_changes import withdraw_due
from secretariat.features.dues.service.payer_enrolment import PayerEnrolment
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.corrections import announce_correction_date
from secretariat.features.ledger.models import Payment, Receivable, Split, Transaction
from secretariat.features.ledger.mutations import reassign_to_party, replace_splits, reserve_credit
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.allocations import (
    UNKNOWN_PAYER_ID,
    check_not_refunded,
    list_usable_credits,
    load_allocations,
    load_credits,
)
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.reallocations import allocate_anew
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, CategoryKey
from secretariat.features.members.models import Membership, Party

NO_RECORD_ID = 0
"""Stands in a query for the debt or the slip that a payment does not have, and matches nothing."""


def load_current_splits(unit: WriteUnit, payment: Payment) -> list[SplitDraft]:
    """Load what a payment pays today, leaving out its credit."""
    allocations = load_allocations(unit.session, is_of_payments([payment.id]))
    return [SplitDraft.from_allocation(part, part.amount) for part in allocations if not part.is_credit]


def load_original_splits(unit: WriteUnit, payment: Payment) -> list[SplitDraft]:
    """Load what a payment paid on its day, leaving out its credit."""
    return load_original_split_groups(unit.session, [payment.id])[payment.id]


def load_original_excess(unit: WriteUnit, payment: Payment) -> Decimal:
    """Load what a payment left as credit on its day."""
    return payment.amount - sum((split.amount for split in load_original_splits(unit, payment)), ZERO)


def spend_excess(unit: WriteUnit, payment: Payment, parts: Mapping[int, Decimal]) -> None:
    """Make an unlocked payment pay more debts (amounts by id) from its day, out of what it left as credit.

    A negative amount goes back from its debt to the credit.
    """
    splits = load_original_splits(unit, payment)
    splits += [SplitDraft(part, debt_id) for debt_id, part in parts.items()]
    rest = payment.amount - sum((split.amount for split in splits), ZERO)

    replace_splits(unit, payment, [*splits, SplitDraft(rest)])
    unit.touch(payment)


def offer_excess_as_gift(unit: WriteUnit, payment: Payment, amount: Decimal) -> None:
    """Ask whether part of what an unlocked payment left as credit is a gift, and make it one from its day if so."""
    question = ActionQuestion(
        title=_("Is the excess a gift?"),
        text=_(
            "This payment exceeds what is owed by {amount}.", amount=format_money(amount, load_currency(unit.session))
        ),
        proposed=_("Keep the credit"),
        alternative=_("Record it as a gift"),
    )
    if chooses_alternative(question):
        gift = SplitDraft(amount, category_id=load_category_id(unit.session, CategoryKey.GIFTS))
        rest = SplitDraft(load_original_excess(unit, payment) - amount)
        replace_splits(unit, payment, [*load_original_splits(unit, payment), gift, rest])


def resize_splits(unit: WriteUnit, payment: Payment, splits: Sequence[SplitDraft], amount: Decimal) -> list[SplitDraft]:
    """Spread another amount over a payment's destinations: its debts first, then a gift, or else its credit."""
    resized = []
    rest = amount
    for split in sorted(splits, key=lambda split: split.receivable_id is None):
        resized.append(split._replace(amount=min(split.amount, rest)))
        rest -= resized[-1].amount

    # What was already kept as credit stays so; only an increase is spread.
    increase = min(rest, max(amount - payment.amount, ZERO))
    for split in resized[:]:
        part = increase
        if split.receivable_id is not None:
            part = min(increase, max(_load_room(unit, payment, split.receivable_id) - split.amount, ZERO))
        resized.append(split._replace(amount=part))
        increase -= part
        rest -= part
    return [split for split in (*resized, SplitDraft(rest)) if split.amount]


def _load_room(unit: WriteUnit, payment: Payment, receivable_id: int) -> Decimal:
    """Load how much of a debt a payment can pay.

    Of a due, that is what was left on the payment's day, since later payments are then allocated again.
    """
    debt = unit.get(Receivable, receivable_id)
    on = LATEST
    if isinstance(debt, Due) and payment.booked_on is not None:
        on = max(payment.booked_on, load_first_unlocked_date(unit.session))
    if debt.cancelled_on is not None and debt.cancelled_on <= on:
        return ZERO

    ledger = BalanceSql(Receivable, max(on, debt.called_on), Receivable.id == debt.id)
    room: Decimal = sum(unit.session.execute(ledger.select(ledger.amount, ledger.mark)).first() or (), ZERO)
    for other in load_allocations(unit.session, Split.receivable_id == debt.id):
        if other.payment_id != payment.id and unit.get(Transaction, other.payment_id).paid_on <= on:
            room -= other.amount
    return max(room, ZERO)


def can_hand_over(unit: WriteUnit, payment: Payment, party_id: int) -> bool:
    """Return whether ``resplit_payments`` would find by itself what a payment pays for another member."""
    kept = _list_parts_of_others(unit, payment, party_id, load_current_splits(unit, payment))
    is_running = Due.ends_on >= payment.paid_on
    if any(split.receivable_id for split in kept) or load_marks(unit.session, is_due_of([party_id]), is_running):
        return False
    return payment in load_payments_to_resplit(unit.session, [payment.party_id or UNKNOWN_PAYER_ID], payment.paid_on)


def hand_over(unit: WriteUnit, payment: Payment, party_id: int) -> None:
    """Make the member's part of a payment another member's credit. Raises ``PartlyRefundedError``."""
    check_not_refunded(unit.session, [payment.id])
    kept = _list_parts_of_others(unit, payment, party_id, load_current_splits(unit, payment))
    rest = payment.amount - sum((split.amount for split in kept), ZERO)

    file_under_member(unit, payment, party_id)
    allocate_anew(unit, payment, [*kept, SplitDraft(rest)], payment.paid_on)


def is_for_dues(unit: WriteUnit, payment: Payment) -> bool:
    """Return whether some of a payment pays a due, or is kept as credit for one."""
    allocations = load_allocations(unit.session, is_of_payments([payment.id]))
    return any(part.is_credit for part in allocations) or bool(load_paid_years(unit.session, payment))


def list_misfiled_incomes(unit: WriteUnit, payment: Payment) -> list[SplitDraft]:
    """List the incomes that become dues when a season is chosen for a payment that has nothing else to give it.

    A gift is among them only if it is the whole payment. What a supplier paid back never is.
    """
    if payment.refunded_expense_id is not None or is_for_dues(unit, payment):
        return []

    splits = load_current_splits(unit, payment)
    incomes = [split for split in splits if split.category_id is not None and split.amount > 0]
    if len(splits) == 1:
        return incomes

    gifts_id = load_category_id(unit.session, CategoryKey.GIFTS)
    return [split for split in incomes if split.category_id != gifts_id]


def move_payment(unit: WriteUnit, payment: Payment, party_id: int, year: int | None) -> None:
    """Make a payment pay a member's season, and enrol her if need be.

    That season starts in ``year``; by default it is the one that the payment pays now. Gifts stay, like the places
    that a user chose. What it pays for other members stays theirs, and moves to the season ``year``. With ``year``,
    the incomes of :func:`list_misfiled_incomes` become dues.

    Raises ``PartlyRefundedError``, or ``ValidationError`` if a locked payment would leave another member a credit.
    """
    check_not_refunded(unit.session, [payment.id])
    open_on = load_first_unlocked_date(unit.session)
    enrolment = PayerEnrolment(unit, payment.paid_on, with_leavers=True)
    former = load_current_splits(unit, payment)
    own_year = year or min(load_paid_years(unit.session, payment), default=None)

    if year is not None and (incomes := list_misfiled_incomes(unit, payment)):
        former = [split for split in former if split not in incomes]
        amount = format_money(sum((split.amount for split in incomes), ZERO), load_currency(unit.session))
        unit.notices.append(_("The income of {amount} becomes a dues payment.", amount=amount))

    splits: list[SplitDraft] = []
    for split in _list_parts_of_others(unit, payment, party_id, former):
        debt = unit.session.get(Receivable, split.receivable_id or NO_RECORD_ID)
        if year is not None and isinstance(debt, Due):
            due_ids = _get_or_create_dues(unit, enrolment, payment, debt.party_id, split.amount, year)
            _pay_dues(unit, payment, splits, due_ids, split.amount)
        else:
            splits.append(split)

    available = payment.amount - sum((split.amount for split in splits), ZERO)
    due_ids = _get_or_create_dues(unit, enrolment, payment, party_id, available, own_year)
    if year is None:
        season = load_payment_season(unit.session, load_today(unit), paid_on=payment.paid_on)
        dues = load_open_charges(unit.session, [party_id], with_covered=True, season=season).get(party_id, ())
        due_ids += [due.id for due in sorted(dues, key=lambda due: due.is_only_marked)]
    rest = _pay_dues(unit, payment, splits, due_ids, available)

    # The credit of a locked payment would stay in the account of the party to whom it is booked.
    is_locked = payment.booked_on is not None and announce_correction_date(unit, payment.booked_on) != payment.booked_on
    is_booked_to_another = is_locked and party_id not in (payment.party_id, payment.booked_to)
    if is_booked_to_another and (rest or not available):
        message = N_("{name} owes only {owed}, and this payment is in a locked period. Unlock the accounts first.")
        owed = format_money(available - rest, load_currency(unit.session))
        raise ValidationError({"party_id": UserError(message, name=unit.get(Party, party_id).name, owed=owed)})

    file_under_member(unit, payment, party_id)
    allocate_anew(unit, payment, [*splits, SplitDraft(rest)], open_on)
    enrolment.link_payments([payment.id])
    if year is not None:
        if rest and not due_ids:  # it waits for the due of that season
            reserve_credit(payment, payment.paid_on, year)
        _withdraw_newcomer_dues(unit, payment, [split.receivable_id for split in former], year)


def file_under_member(unit: WriteUnit, payment: Payment, party_id: int) -> None:
    """Make lists and receipts name another member for a payment. Locked accounts go on naming the former one.

    A locked payment without a party stays so.
    """
    if party_id == payment.party_id:
        return

    open_on = load_first_unlocked_date(unit.session)
    if payment.booked_on is None or payment.booked_on >= open_on:
        payment.party_id = party_id
        payment.booked_to = None
    elif payment.party_id is not None:
        reassign_to_party(unit, payment, party_id, open_on)


def _list_parts_of_others(
    unit: WriteUnit, payment: Payment, party_id: int, splits: Sequence[SplitDraft]
) -> list[SplitDraft]:
    """List the parts that are for the dues of neither member. A whole payment for others' dues goes to the new one."""
    paid_dues = select(Due.id).where(Due.id.in_([split.receivable_id for split in splits]))
    due_ids = set(unit.session.scalars(paid_dues))
    member_ids = [party_id, payment.party_id or UNKNOWN_PAYER_ID]
    own_ids = set(unit.session.scalars(paid_dues.where(is_due_of(member_ids))))
    if payment.is_split_automatic and party_id != payment.party_id:
        own_ids.update(split.receivable_id for split in load_original_splits(unit, payment) if split.receivable_id)
    others = [split for split in splits if split.receivable_id not in own_ids]

    is_all_for_others = sum(split.amount for split in others if split.receivable_id in due_ids) == payment.amount
    return [] if is_all_for_others and party_id != payment.party_id else others


def _get_or_create_dues(
    unit: WriteUnit, enrolment: PayerEnrolment, payment: Payment, party_id: int, amount: Decimal, year: int | None
) -> list[int]:
    """Return the ids of a member's dues for a season, even if a later payment settles them; enrol her if need be."""
    of_season = select(Due.id).join(Campaign).where(is_due_of([party_id]), Campaign.year == year)
    if due_ids := list(unit.session.scalars(of_season.where(Due.cancelled_on.is_(None)))):
        return due_ids

    debts = load_open_charges(unit.session, [party_id], with_covered=True).get(party_id, ())
    due_ids = enrolment.choose_dues(party_id, amount, debts, year, with_next=True)
    if due_ids or year is None or not amount:
        return due_ids

    # The renewal seems to ask for nothing when this very payment lies there as an advance.
    season = load_payment_season(unit.session, load_today(unit), year)
    if any(_is_renewed_by(unit, payment, due) for due in load_expected_dues(unit.session, season, [party_id])):
        enrolment.enrol([party_id], year)
    return list(unit.session.scalars(of_season.where(Due.cancelled_on.is_(None))))


def _is_renewed_by(unit: WriteUnit, payment: Payment, due: ExpectedDue) -> bool:
    """Return whether a payment makes a renewal. One that finds its own debts skips what earlier advances cover."""
    if not payment.is_split_automatic:
        return True

    credits = list_usable_credits(load_credits(unit.session, with_held=True), due.plan.party_ids, due.plan.year)
    earlier = (part for part in credits if (part.paid_on, part.allocation.payment_id) < (payment.paid_on, payment.id))
    return sum((part.amount for part in earlier), ZERO) < due.charge.amount


def _pay_dues(
    unit: WriteUnit, payment: Payment, splits: list[SplitDraft], due_ids: Sequence[int], amount: Decimal
) -> Decimal:
    """Add to ``splits`` what an amount pays of some dues, in their order, and return the rest."""
    for due_id in due_ids:
        taken = sum((split.amount for split in splits if split.receivable_id == due_id), ZERO)
        if (part := min(amount, _load_room(unit, payment, due_id) - taken)) > 0:
            splits.append(SplitDraft(part, due_id))
            amount -= part
    return amount


def _withdraw_newcomer_dues(unit: WriteUnit, payment: Payment, due_ids: Collection[int | None], year: int) -> None:
    """Take out of another season those who came with this payment, which turns out to be for the season ``year``."""
    others = select(Due, Campaign.year).join(Campaign).where(Due.id.in_(due_ids), Campaign.year != year)
    for due, due_year in unit.session.execute(others.where(Due.cancelled_on.is_(None))).all():
        if not _is_unpaid_first_due(unit, payment, due, due_year, year):
            continue

        values = {"name": unit.get(Party, due.party_id).name, "season": load_season(unit.session, due_year).label}
        question = ActionQuestion(
            title=_("Was the enrolment for the wrong season too?"),
            text=_("{name} had just joined. If the enrolment for {season} stays, its dues are owed.", **values),
            proposed=_("Remove this enrolment"),
            alternative=_("Keep this enrolment"),
        )
        if not chooses_alternative(question):
            withdraw_due(unit, due, _("Entered by mistake"), due.called_on)
            unit.notices.append(_("The enrolment of {name} for {season} is removed.", **values))


def _is_unpaid_first_due(unit: WriteUnit, payment: Payment, due: Due, due_year: int, new_year: int) -> bool:
    """Return whether nothing pays a due, whose members joined with the payment and are enrolled for ``new_year``."""
    session = unit.session
    if has_own_payment(unit, due):
        return False

    for enrolment in session.scalars(select(Enrolment).filter_by(due_id=due.id)).all():
        party_id = enrolment.party_id
        years = list(session.scalars(select(Enrolment.year).filter_by(party_id=party_id).order_by(Enrolment.id)))
        if new_year < due_year:
            # She was entered late, so her joining date is no evidence. What a payment enrolled ends by itself.
            if years != [due_year, new_year] or enrolment.is_from_payment or due.origin is DuesOrigin.CALL:
                return False
            continue

        joining_dates = session.scalars(select(Membership.joined_on).filter_by(party_id=party_id))
        joined_on = min(day or due.called_on for day in joining_dates)
        if min(years) < due_year or new_year not in years or joined_on < payment.paid_on - EARLY_PAYMENT:
            return False
    return True
