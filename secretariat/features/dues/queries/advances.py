"""Load the dues and payments between which members' advances move."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from decimal import Decimal
from itertools import zip_longest
from typing import Any

import msgspec
from sqlalchemy import ColumnElement, CompoundSelect, select, union
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.core.structs import Struct
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY, chunk_ids
from secretariat.db.statement_cache import Query, bind_ids, cache_statement
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import Campaign, Due, Enrolment, OrderItem
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.rules.advances import AdvanceSource, DueTimeline, HeldCover, MoneyMove, sum_daily_moves
from secretariat.features.ledger.models import (
    Credit,
    Payment,
    Reallocation,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.conditions import (
    is_booked,
    is_held,
    is_of_payments,
    original_payment_id,
    select_splits,
)
from secretariat.features.ledger.rules.kinds import ZERO, PaymentSharing, ReceivableKind


class AdvanceHistory(Struct):
    """Hold linked dues and payments, by id. The ``automatic`` moves can be redone, unlike the ``fixed`` ones."""

    dues: dict[int, DueTimeline] = msgspec.field(default_factory=dict)
    payments: dict[int, AdvanceSource] = msgspec.field(default_factory=dict)
    fixed: list[MoneyMove] = msgspec.field(default_factory=list)
    automatic: list[MoneyMove] = msgspec.field(default_factory=list)

    def compute_room_at_deposit(self, cheque: AdvanceSource, due: DueTimeline, on: date) -> Decimal:
        """Return what other payments left of a due by the day on which a held cheque was deposited."""
        # An earlier advance that was typed after the cheque found the due covered, so it gives way.
        yielding_ids = {
            other.id for other in self.payments.values() if other.id > cheque.id and other.rank < cheque.rank
        }
        automatic = [move for move in self.automatic if move.payment_id not in yielding_ids]
        others = [move for move in (*self.fixed, *automatic) if move.payment_id != cheque.id and move.due_id == due.id]
        return due.compute_amount(on) - sum((move.amount for move in others if move.on <= on), ZERO)


def load_advance_holder_ids(
    session: Session, receivable_ids: Collection[int], transaction_ids: Collection[int]
) -> set[int]:
    """Load the parties whom these rows concern, and who ever had an advance or a payment that was changed later."""
    party_ids = set[int]()
    for receivables, transactions in zip_longest(chunk_ids(receivable_ids), chunk_ids(transaction_ids), fillvalue=()):
        parameters = {"receivable_ids": receivables, "transaction_ids": transactions}
        party_ids.update(filter(None, session.scalars(_select_advance_holders(), parameters)))
    return party_ids


@cache_statement
def _select_advance_holders() -> Query:
    receivable_ids = bind_ids("receivable_ids")
    paying_ids = select_splits(original_payment_id()).where(Split.receivable_id.in_(receivable_ids))
    is_changed = Transaction.id.in_(paying_ids.correlate(None)) | Transaction.id.in_(bind_ids("transaction_ids"))
    concerned_ids: CompoundSelect[int | None] = union(
        select(Receivable.party_id).where(Receivable.id.in_(receivable_ids)),
        select(Enrolment.party_id).where(Enrolment.due_id.in_(receivable_ids)),
        select(Transaction.party_id).where(is_changed).correlate(None),
    )

    followed_ids = union(
        select(Receivable.payment_id).where(_is_set(Receivable.payment_id)),
        select(Transaction.payment_id).where(_is_set(Transaction.payment_id)).correlate(None),
    )
    return select(Transaction.party_id).where(Transaction.party_id.in_(concerned_ids), Transaction.id.in_(followed_ids))


def load_debtor_ids(session: Session, receivable_ids: Collection[int]) -> set[int]:
    """Load the parties who are asked to pay some debts."""
    query = select(Receivable.party_id).where(_is_among(Receivable.id, receivable_ids))
    return set(filter(None, session.scalars(query)))


def load_payments_to_resplit(session: Session, party_ids: Collection[int], since: date) -> list[Payment]:
    """Load in date order the open payments, from a date on, of some members and of those who share their dues.

    Payments that do not say what they were for are left out, like those whose money a user has moved or reserved.
    """
    return _load_splittable_payments(session, party_ids, Payment.paid_on >= since)


def load_cheques_to_resplit(session: Session, party_ids: Collection[int], on: date) -> list[Payment]:
    """Load the cheques that were held on a date and deposited since, chosen as by :func:`load_payments_to_resplit`."""
    return _load_splittable_payments(session, party_ids, (Payment.paid_on < on) & (Payment.booked_on > on))


def _load_splittable_payments(
    session: Session, party_ids: Collection[int], condition: ColumnElement[bool]
) -> list[Payment]:
    due_ids = select(Enrolment.due_id).where(_is_among(Enrolment.party_id, party_ids)).correlate(None)
    sharer_ids = select(Enrolment.party_id).where(Enrolment.due_id.in_(due_ids))
    moved_ids = select(Reallocation.payment_id).where(_is_set(Reallocation.payment_id), ~Reallocation.is_automatic)
    query = select(Payment).where(
        _is_among(Payment.party_id, {*party_ids, *_load_fellow_payer_ids(session, party_ids)})
        | Payment.party_id.in_(sharer_ids),
        condition,
        Payment.paid_on >= load_first_unlocked_date(session),
        is_booked() | is_held(),
        Payment.is_split_automatic | Payment.season_year.is_not(None) | (Payment.sharing == PaymentSharing.PROPOSED),
        Payment.reserved_on.is_(None) | (Payment.reserved_on > Payment.paid_on),
        Payment.id.not_in(moved_ids.correlate(None)),
    )
    return list(session.scalars(query.order_by(Payment.paid_on, Payment.id)))


def _load_fellow_payer_ids(session: Session, party_ids: Collection[int]) -> set[int]:
    """Load the payers and the debtors of the payments that are shared with some members."""
    debt_ids = select(Receivable.id).where(_is_among(Receivable.party_id, party_ids)).correlate(None)
    paying_ids = select(Split.transaction_id).where(Split.receivable_id.in_(debt_ids)).correlate(None)
    query = select_splits(Transaction.party_id, Receivable.party_id).join(
        Receivable, Receivable.id == Split.receivable_id
    )
    query = query.where(
        _is_among(Transaction.party_id, party_ids) | Transaction.id.in_(paying_ids),
        Transaction.party_id != Receivable.party_id,
    )
    return {party_id for pair in session.execute(query) for party_id in pair}


def _is_set(id_column: InstrumentedAttribute[int | None]) -> ColumnElement[bool]:
    """Build the SQL condition that a column holds an id. SQLite answers a range from the index, unlike IS NOT NULL."""
    return id_column > 0


def _is_among(column: InstrumentedAttribute[Any], ids: Collection[int]) -> ColumnElement[bool]:
    """Build an SQL condition that holds for these ids and, if there are too many to list, for those in between."""
    return column.in_(ids) if len(ids) <= MAX_IDS_IN_QUERY else column.between(min(ids), max(ids))


def load_advance_history(session: Session, party_ids: Collection[int], open_on: date, today: date) -> AdvanceHistory:
    """Load the history of some parties, and of all who share a due or a payment with them."""
    due_ids_by_party, payments = _load_linked(session, party_ids)
    due_ids = set[int]().union(*due_ids_by_party.values())

    history = AdvanceHistory(dues=_load_timelines(session, due_ids, today))
    ordered_years = _load_ordered_years(session, {payment.reference for payment in payments if payment.reference})
    for payment in payments:
        payer_due_ids = () if payment.party_id is None else due_ids_by_party.get(payment.party_id, ())
        history.payments[payment.id] = AdvanceSource(
            id=payment.id,
            party_id=payment.party_id,
            paid_on=payment.paid_on,
            reserved_on=payment.reserved_on,
            reserved_year=payment.reserved_year,
            season_year=payment.season_year,
            ordered_year=ordered_years.get(payment.reference),
            has_typed_shares=payment.sharing is PaymentSharing.TYPED,
            due_ids=set(payer_due_ids),
        )
    _add_moves(session, history, open_on)
    _add_limits(history)
    _join_shares(history)
    return history


def _load_ordered_years(session: Session, references: Collection[str]) -> dict[str, int | None]:
    """Load by reference the season of those that are online orders."""
    if not references:
        return {}
    query = select(OrderItem.reference, OrderItem.year).where(OrderItem.reference.in_(references), OrderItem.year > 0)
    return dict(session.execute(query).all())


def _load_linked(session: Session, party_ids: Collection[int]) -> tuple[dict[int, set[int]], list[Transaction]]:
    """Load the ids of the linked dues by debtor, and the linked payments."""
    linked_ids = set(party_ids)
    while True:
        own_due_ids = select(Due.id).where(is_due_of(linked_ids)).correlate(None)
        paying_ids = select_splits(original_payment_id()).where(Split.receivable_id.in_(own_due_ids)).correlate(None)
        is_linked = Transaction.party_id.in_(linked_ids) | Transaction.id.in_(paying_ids)
        payments = list(session.scalars(select(Transaction).where(is_linked)))

        paid_ids = select_splits(Split.receivable_id).where(is_of_payments([payment.id for payment in payments]))
        debtors = select(Due.id, Due.party_id, Enrolment.party_id).outerjoin(Enrolment, Enrolment.due_id == Due.id)
        debtors = debtors.where(Due.id.in_(own_due_ids) | Due.id.in_(paid_ids))
        due_ids_by_party = defaultdict[int, set[int]](set)
        for due_id, holder_id, enrollee_id in session.execute(debtors):
            due_ids_by_party[holder_id].add(due_id)
            due_ids_by_party[enrollee_id or holder_id].add(due_id)

        found_ids = {*due_ids_by_party, *(payment.party_id for payment in payments if payment.party_id)}
        if found_ids <= linked_ids:
            return due_ids_by_party, payments
        linked_ids |= found_ids


def _load_timelines(session: Session, due_ids: Collection[int], today: date) -> dict[int, DueTimeline]:
    timelines = {}
    for due, year in session.execute(select(Due, Campaign.year).join(Campaign).where(Due.id.in_(due_ids))):
        timelines[due.id] = DueTimeline(
            id=due.id,
            year=year,
            amount=due.amount,
            exists_on=min(due.called_on, due.renewed_on or today),
            called_on=due.called_on,
            cancelled_on=due.cancelled_on,
        )

    for line in session.scalars(select(ReceivableAdjustment).where(ReceivableAdjustment.receivable_id.in_(due_ids))):
        timelines[line.receivable_id].changes.append((line.noted_on, line.amount))

    first_days: dict[int, date] = {}
    enrolments = select(Enrolment.due_id, Enrolment.party_id, Enrolment.enrolled_on).order_by(Enrolment.enrolled_on)
    for due_id, party_id, enrolled_on in session.execute(enrolments.where(Enrolment.due_id.in_(due_ids))):
        if due_id is None or enrolled_on is None:
            continue
        if enrolled_on > first_days.setdefault(due_id, enrolled_on):
            timelines[due_id].shared_since[party_id] = enrolled_on
    return timelines


def _add_moves(session: Session, history: AdvanceHistory, open_on: date) -> None:
    """Add to the history what each payment put on a due or kept as an advance, and what held cheques covered.

    An automatic move that was booked before ``open_on`` counts as fixed.
    """
    query = (
        select_splits(Transaction, Split.receivable_id, Split.amount)
        .join(Receivable, Receivable.id == Split.receivable_id)
        .where(is_of_payments(list(history.payments)), is_booked() | is_held())
        .where(Receivable.kind.in_((ReceivableKind.DUE, ReceivableKind.CREDIT)))
    )
    with_credit_ids = set(session.scalars(select(Credit.payment_id).where(Credit.payment_id.in_(history.payments))))
    created_on = {due.id: due.exists_on for due in history.dues.values()}

    for transaction, receivable_id, amount in session.execute(query):
        payment = history.payments[transaction.payment_id or transaction.id]
        booked_on = transaction.booked_on
        due = history.dues.get(receivable_id)

        if due is None and booked_on is None:
            payment.held_surplus += amount

        if due is not None:
            was_held = booked_on != transaction.paid_on
            is_later_due = payment.paid_on < created_on[due.id] and payment.season_year != due.year
            is_surplus = was_held and is_later_due and payment.id in with_credit_ids

            # A renewal is paid before its season. A surplus was not handed in for it, so it does not date it.
            paid_on = (booked_on or date.max) if is_surplus else transaction.paid_on
            due.exists_on = min(due.exists_on, paid_on)
            if was_held:
                is_lent = is_surplus and booked_on is None
                due.covers.append(HeldCover(payment.id, transaction.paid_on, booked_on or date.max, amount, is_lent))

        if booked_on is not None:
            moves = history.automatic if transaction.is_automatic and booked_on >= open_on else history.fixed
            moves.append(MoneyMove(booked_on, payment.id, due.id if due else None, amount))
            is_share = transaction.id == payment.id or isinstance(transaction, Reallocation)
            if due is not None and is_share and not transaction.is_automatic:
                payment.shares.append(moves[-1])

    _mark_covers_of_settled_dues(history, with_credit_ids)


def _mark_covers_of_settled_dues(history: AdvanceHistory, with_credit_ids: Collection[int]) -> None:
    """Mark as lent what a surplus covers on its member's dues that had nothing left to pay on the cheque's day."""
    moves = history.fixed + history.automatic
    for due in history.dues.values():
        for rank, cover in enumerate(due.covers):
            may_be_surplus = cover.deposited_on == date.max and cover.payment_id in with_credit_ids
            is_own_due = due.id in history.payments[cover.payment_id].due_ids
            if may_be_surplus and is_own_due and due.compute_balance(cover.handed_on, moves) <= 0:
                due.covers[rank] = cover._replace(is_lent=True)


def _add_limits(history: AdvanceHistory) -> None:
    """Note the most that each payment has paid on a due of somebody else, which its advance must not exceed."""
    for moves in (history.fixed, history.fixed + history.automatic):
        totals = defaultdict[tuple[int, int], Decimal](Decimal)
        for (_day, payment_id), parts in sorted(sum_daily_moves(moves).items()):
            payment = history.payments[payment_id]
            for due_id in parts.keys() - payment.due_ids:
                totals[payment_id, due_id] += parts[due_id]
                payment.limits[due_id] = max(payment.limits.get(due_id, ZERO), totals[payment_id, due_id])


def _join_shares(history: AdvanceHistory) -> None:
    """Let the payments that a member made on one day pass freed money on to each other's dues."""
    together = defaultdict[tuple[int | None, date], list[AdvanceSource]](list)
    for payment in history.payments.values():
        if payment.party_id is not None:
            together[payment.party_id, payment.paid_on].append(payment)

    for payments in together.values():
        due_ids = {share.due_id for payment in payments for share in payment.shares if share.due_id}
        first_shares = [share for payment in payments for share in payment.shares if share.amount > 0]
        for payment in payments:
            payment.shares += [share._replace(amount=ZERO) for share in first_shares if share.payment_id != payment.id]
            for due_id in due_ids - payment.due_ids:
                payment.limits.setdefault(due_id, ZERO)
