"""Receive, allocate and refund the money of online orders in the ledger (docs/design/imports.md#online-orders)."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import cached_property
from typing import NamedTuple

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.text_normalization import name_key
from secretariat.db.id_chunks import chunk_ids, iter_id_filters
from secretariat.db.statement_cache import find_record_by, load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.importing.order_lists import RefundDates
from secretariat.features.dues.importing.order_money import (
    negate_splits,
    sum_row_amounts,
    take_parts,
)
from secretariat.features.dues.models import Due, Enrolment, OrderItem
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql
from secretariat.features.dues.queries.online_orders import (
    OnlineOrder,
)
from secretariat.features.dues.service.payment_resplitting import file_under_member
from secretariat.features.dues.text.payment_phrases import format_locked_payments_note
from secretariat.features.ledger.bank_models import BankMatch
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Payment, Receivable, Refund, Reversal, Split, Transaction
from secretariat.features.ledger.mutations import add_transaction, delete_transaction
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.allocations import Allocation, load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments, select_splits
from secretariat.features.ledger.reallocations import move_amounts
from secretariat.features.ledger.receiving import IncomingMoney, name_payer, receive_money_in_bulk
from secretariat.features.ledger.reversals import refund_credit, reverse_payment
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    ZERO,
    CategoryKey,
    PaymentMethod,
    PaymentReversal,
    TransactionKind,
)
from secretariat.features.members.models import Erasure, Membership, Party
from secretariat.features.members.queries.merges import select_absorbed_ids
from secretariat.features.members.rules.members import PartyKind, State

CORRECTION_PREFIX = "order-correction:"
"""Start of the key of a refund that moved no real money: it takes back instalments that were counted too early."""


class OrderPayment(NamedTuple):
    """A payment of an order, before it is recorded."""

    order: OnlineOrder
    day: date
    party_id: int | None
    splits: Sequence[SplitDraft]


class OrderBook:
    """Write the transactions of online orders within one action. ``notes`` tell the user what she did not ask for."""

    def __init__(self, unit: WriteUnit) -> None:
        self._unit = unit
        self._session = unit.session
        self.today = load_today(unit)
        self.open_on = load_first_unlocked_date(unit.session)
        self.currency = load_currency(unit.session)
        self.gifts_id = load_category_id(unit.session, CategoryKey.GIFTS)
        self.notes: list[str] = []
        self.advice: list[str] = []  # about the whole list, whereas each note is about one change
        self.payment_count = 0
        self.refund_dates = RefundDates(unit)
        self._parties: list[Party] = []  # the session forgets the records that nothing holds
        self._enrolments: dict[tuple[int, int], Enrolment] = {}  # by (party id, year)

    def _load_members(self, items: Collection[OrderItem]) -> None:
        """Load at once the records and enrolments that paying some items will ask for one by one."""
        for ids in chunk_ids({item.party_id for item in items if item.party_id}):
            self._parties += self._session.scalars(select(Party).where(Party.id.in_(ids)))
            for enrolment in self._session.scalars(select(Enrolment).where(Enrolment.party_id.in_(ids))):
                self._enrolments[enrolment.party_id, enrolment.year] = enrolment

    def confirm_enrolments(self, items: Sequence[OrderItem]) -> None:
        """Let orders keep their members enrolled, even while the first instalments pay only for a brother."""
        self._load_members(items)
        for enrolment in filter(None, map(self._find_enrolment, items)):
            enrolment.is_from_payment = False

    def find_open_date(self, day: date) -> date:
        """Return the nearest day that is neither locked nor in the future."""
        return max(min(day, self.today), self.open_on)

    def receive_dues(self, order: OnlineOrder, day: date, amount: Decimal, items: Sequence[OrderItem]) -> Payment:
        """Record a payment of an order for the dues or the places of some items."""
        (payment,) = self.receive([self.build_dues_payment(order, day, amount, items, self.load_rooms(items))])
        return payment

    def build_dues_payment(
        self, order: OnlineOrder, day: date, amount: Decimal, items: Sequence[OrderItem], rooms: dict[int, Decimal]
    ) -> OrderPayment:
        """Describe a payment for the dues or the places of some items, and deduct it from their ``rooms``."""
        splits = self.split_among_dues(order, amount, items, rooms)
        return OrderPayment(order, day, self._choose_party_id(order, items, splits), splits)

    def refile(self, order: OnlineOrder, payment: Payment, splits: Sequence[SplitDraft]) -> None:
        """File a payment that was matched before its order's members were known as ``receive_dues`` would have."""
        # A gift keeps its donor, who may have a tax receipt.
        if self.sum_gifts(payment):
            return

        party_id = self._choose_party_id(order, order.items, splits)
        if party_id is None:
            return

        typed_name = payment.payer_name if payment.guardian_id is None else ""
        file_under_member(self._unit, payment, party_id)
        if payment.party_id == party_id:
            payment.payer = ""
            name_payer(self._unit, payment, typed_name or self._find_payer_name(order, party_id))

    def _choose_party_id(
        self, order: OnlineOrder, items: Sequence[OrderItem], splits: Sequence[SplitDraft]
    ) -> int | None:
        """Return the party under whom a payment for some items is filed."""
        member_ids = [item.party_id for item in items if item.party_id]
        party_id = self._find_debtor_id(order) if order.place_ids else self._find_payer_id(order)
        if member_ids and party_id not in member_ids:
            # A credit belongs to the payment's party, so that must be a member: one of the order if credit is left now.
            has_credit = any(split.receivable_id is None for split in splits)
            if has_credit or not self._is_active_member(party_id):
                party_id = member_ids[0]
        return party_id

    def _find_payer_name(self, order: OnlineOrder, party_id: int | None) -> str:
        """Return the name to store as having paid for a party; empty if the payment names only its party."""
        # An organisation pays in its own name, whoever places its order.
        is_for_person = party_id is not None and self._unit.get(Party, party_id).kind is PartyKind.PERSON
        names_payer = is_for_person and not (order.place_ids or self._has_erased_member(order))
        return order.payer if names_payer else ""

    def _find_debtor_id(self, order: OnlineOrder) -> int | None:
        """Return who owes an order's first place or membership; None for a guest without a record."""
        if order.place_ids:
            return self._unit.get(Receivable, order.place_ids[0]).party_id
        return order.items[0].party_id if order.items else None

    def _is_active_member(self, party_id: int | None) -> bool:
        return party_id in self._active_ids

    @cached_property
    def _active_ids(self) -> set[int]:
        return set(self._session.scalars(select(Membership.party_id).where(Membership.state == State.ACTIVE)))

    def receive_gift(self, order: OnlineOrder, day: date, amount: Decimal) -> Payment:
        """Record a gift, unless it was typed already, and return its payment."""
        gift = self.build_gift_payment(order, day, amount)
        return self.claim_typed_gift(gift) or self.receive([gift])[0]

    def build_gift_payment(self, order: OnlineOrder, day: date, amount: Decimal) -> OrderPayment:
        """Describe a gift apart from the dues, since its tax receipt is for the payer, who may not be a member."""
        return OrderPayment(order, day, self._find_payer_id(order), [SplitDraft(amount, category_id=self.gifts_id)])

    def claim_typed_gift(self, gift: OrderPayment) -> Payment | None:
        """Give an order the payment that a user has typed for its gift, if there is one, and return it."""
        amount = sum_row_amounts(gift.splits)
        same = select(Payment).filter_by(paid_on=gift.day, amount=amount, party_id=gift.party_id, reference="")
        for typed in self._session.scalars(same).all():
            is_same_donor = gift.party_id or name_key(typed.payer) == name_key(gift.order.payer)
            if is_same_donor and self.sum_gifts(typed) == amount:
                gift.order.payments.append(typed)
                return typed
        return None

    def receive(self, payments: Sequence[OrderPayment]) -> list[Payment]:
        """Record payments in bulk, add them to their orders, and return them in the same order."""
        note = format_locked_payments_note(self.open_on)
        if any(payment.day < self.open_on for payment in payments) and note not in self.notes:
            self.notes.append(note)

        # Unlike a typed payment's, these numbers are released if the import is undone.
        ids = receive_money_in_bulk(self._unit, [self._build_money(payment) for payment in payments])
        saved: list[Payment] = []
        for condition in iter_id_filters(Payment.id, ids):
            saved += self._session.scalars(select(Payment).where(condition).order_by(Payment.id))

        for payment, row in zip(payments, saved, strict=True):
            payment.order.payments.append(row)
        self.payment_count += len(saved)
        return saved

    def _build_money(self, payment: OrderPayment) -> IncomingMoney:
        order, day, party_id, splits = payment
        values = {
            "party_id": party_id,
            "payer_name": self._find_payer_name(order, party_id),
            "payer": "" if party_id else order.payer or "?",
            "paid_on": self.find_open_date(day),
            "amount": sum_row_amounts(splits),
            "method": order.method,
            "reference": order.reference,
        }
        return IncomingMoney(values, splits, order.is_online)

    def _has_erased_member(self, order: OnlineOrder) -> bool:
        return any(item.party_id in self._erased_ids for item in order.items)

    @cached_property
    def _erased_ids(self) -> set[int]:
        return {party_id for party_id in self._session.scalars(select(Erasure.party_id)) if party_id}

    def load_rooms(self, items: Iterable[OrderItem]) -> dict[int, Decimal]:
        """Load by id what the dues of some items can still receive."""
        rooms = {}
        for condition in iter_id_filters(Due.id, set(filter(None, map(self.find_due_id, items)))):
            ledger = DuesBalanceSql(LATEST, condition)
            for due_id, owed, paid, mark in self._session.execute(
                ledger.select(Due.id, ledger.amount, ledger.paid, ledger.mark)
            ):
                rooms[due_id] = owed + max(mark, ZERO) - paid
        return rooms

    def split_among_dues(
        self, order: OnlineOrder, amount: Decimal, items: Sequence[OrderItem], rooms: dict[int, Decimal]
    ) -> list[SplitDraft]:
        """Pay the items' dues in turn, each up to what was ordered for it, and deduct that from their ``rooms``.

        The rest is kept as credit.
        """
        ordered: dict[int, Decimal] = {}
        for item in items:
            if not item.is_refunded and (due_id := self.find_due_id(item)):
                ordered[due_id] = ordered.get(due_id, ZERO) + item.amount
        if order.place_ids:
            return self._split_among_places(order, amount, ordered)

        # An instalment goes on to the next member, even if the first has other debts.
        if len(ordered) > 1 and len(items) == len(order.items):
            for payment in order.payments:
                for given in self.load_allocations(payment):
                    if given.receivable_id in ordered:
                        ordered[given.receivable_id] -= given.amount

        splits = []
        for due_id, limit in ordered.items():
            if (part := min(amount, limit, rooms[due_id])) > 0:
                splits.append(SplitDraft(part, due_id))
                rooms[due_id] -= part
                amount -= part
        if amount:
            splits.append(SplitDraft(amount))
            note = _("Order {order} pays {amount} more than is due. That is kept as a credit.")
            self.notes.append(note.format(order=order.reference, amount=format_money(amount, self.currency)))
        return splits

    def _split_among_places(
        self, order: OnlineOrder, amount: Decimal, ordered: Mapping[int, Decimal]
    ) -> list[SplitDraft]:
        """Give each place what was ordered for it, even if it is not owed. The rest is an income of the event."""
        allocations = [
            paid for payment in order.payments if payment.booked_on for paid in self.load_allocations(payment)
        ]
        splits = []
        for place_id, limit in ordered.items():
            received = sum(paid.amount for paid in allocations if paid.receivable_id == place_id)
            if (part := min(amount, limit - received)) > 0:
                splits.append(SplitDraft(part, place_id))
                amount -= part

        if amount:
            place = self._unit.get(Receivable, order.place_ids[0])
            splits.append(SplitDraft(amount, category_id=place.finance_category_id, event_id=place.event_id))
            note = _("Order {order} pays {amount} more than its imported tickets. That counts as income of the event.")
            self.notes.append(note.format(order=order.reference, amount=format_money(amount, self.currency)))
        return splits

    def ask_refund_date(self, order: OnlineOrder, amount: Decimal) -> date:
        """Return the open day on which an amount of an order was refunded, which no list gives."""
        if amount <= 0:
            return self.today
        party_id = self._find_debtor_id(order)
        name = order.payer or (self._unit.get(Party, party_id).name if party_id else "")
        return self.find_open_date(self.refund_dates.ask(order.reference, name, amount, order.ordered_on))

    def sum_unrefunded(self, order: OnlineOrder, payments: Sequence[Payment]) -> Decimal:
        """Return what is left to refund of some payments of an order."""
        standing = [payment for payment in payments if payment.cancelled_on is None]
        return sum_row_amounts([*standing, *self.load_repayments(standing), *self.load_place_refunds(order)])

    def reverse(self, order: OnlineOrder, payments: Sequence[Payment], day: date) -> None:
        """Refund all that is left of some payments of an order, and note it."""
        day = self.find_open_date(day)
        if noted := self.load_place_refunds(order):
            self._refund_rest(order, payments, noted, day)
            return

        total = ZERO
        for payment in payments:
            if payment.cancelled_on is not None:
                continue
            if rest := sum_row_amounts([payment, *self.load_repayments([payment])]):
                reverse_payment(self._unit, payment, _("Refunded"), self.today, day, PaymentReversal.REFUNDED)
                total += rest
        self.note_refund(order, total, day)

    def _refund_rest(self, order: OnlineOrder, payments: Sequence[Payment], noted: Sequence[Split], day: date) -> None:
        """Refund what payments brought beyond the refunds that were noted on their places."""
        refunded: dict[int | None, Decimal] = defaultdict(Decimal)
        for split in noted:
            refunded[split.receivable_id] -= split.amount

        total = ZERO
        for payment in payments:
            parts = []
            for paid in self.load_allocations(payment):
                covered = min(paid.amount, refunded[paid.receivable_id])
                refunded[paid.receivable_id] -= covered
                parts += take_parts([paid], paid.amount - covered)
            if parts:
                total -= self.refund(payment, parts, day).amount
        self.note_refund(order, total, day)

    def refund(self, payment: Payment, parts: Sequence[SplitDraft], day: date) -> Refund:
        """Turn parts of a payment into credit, and refund that."""
        amount = sum_row_amounts(parts)
        move_amounts(self._unit, payment.id, [*negate_splits(parts), SplitDraft(amount)], day)
        account_id = payment.account_id if payment.method is PaymentMethod.CARD else None
        return refund_credit(self._unit, payment.id, amount, day, payment.method, account_id)

    def note_refund(self, order: OnlineOrder, amount: Decimal, day: date) -> None:
        if not amount:
            return

        if order.place_ids or not order.items:
            note = _("A refund of {amount} is recorded on {day} for order {order}. Check the list of participants.")
        else:
            note = _(
                "A refund of {amount} is recorded on {day} for order {order}. If a member has left, record the "
                "departure."
            )
        amount_text = format_money(amount, self.currency)
        self.notes.append(note.format(amount=amount_text, day=format_short_date(day), order=order.reference))

    def _find_enrolment(self, item: OrderItem) -> Enrolment | None:
        if item.party_id is None or item.year is None:
            return None
        if enrolment := self._enrolments.get((item.party_id, item.year)):
            return enrolment
        return self._session.scalar(select(Enrolment).filter_by(party_id=item.party_id, year=item.year))

    def find_due_id(self, item: OrderItem) -> int | None:
        """Return the due or the place that an item pays, if there is one."""
        enrolment = self._find_enrolment(item)
        return enrolment.due_id if enrolment else item.receivable_id

    def _find_payer_id(self, order: OnlineOrder) -> int | None:
        """Return the party who paid: the organisation that joins, or else the only one who has the payer's name."""
        member_ids = [item.party_id for item in order.items if item.party_id]
        if member_ids and (not order.payer or self._unit.get(Party, member_ids[0]).kind is PartyKind.ORGANISATION):
            return member_ids[0]
        namesakes = self._ids_by_name.get(name_key(order.payer), [])
        namesakes = [party_id for party_id in namesakes if party_id in member_ids] or namesakes
        return namesakes[0] if len(namesakes) == 1 else None

    @cached_property
    def _ids_by_name(self) -> dict[str, list[int]]:
        ids: dict[str, list[int]] = {}
        query = select(Party.id, Party.name).where(Party.id.not_in(select_absorbed_ids()))
        for party_id, name in self._session.execute(query):
            ids.setdefault(name_key(name), []).append(party_id)
        return ids

    def load_allocations(self, payment: Payment) -> list[Allocation]:
        return load_allocations(self._session, is_of_payments([payment.id]))

    def sum_gifts(self, payment: Payment) -> Decimal:
        """Return the gift that a payment brought, even if it was refunded since; zero if it was a mistake."""
        splits = load_records_by(self._session, Split.transaction_id, payment.id) if payment.booked_on else []
        return sum_row_amounts(split for split in splits if split.category_id == self.gifts_id)

    def has_gift(self, order: OnlineOrder) -> bool:
        return any(self.sum_gifts(payment) for payment in order.payments)

    def load_repayments(self, payments: Sequence[Payment]) -> list[Transaction]:
        """Load the refunds and reversals of some payments."""
        repayments: list[Transaction] = []
        for payment in payments:
            later = load_records_by(self._session, Transaction.payment_id, payment.id)
            repayments += [transaction for transaction in later if isinstance(transaction, Refund | Reversal)]
        return repayments

    def load_corrections(self, payments: Sequence[Payment]) -> list[Transaction]:
        """Load the refunds that only took back instalments that were counted too early."""
        repayments = self.load_repayments(payments)
        return [later for later in repayments if (later.operation or "").startswith(CORRECTION_PREFIX)]

    def sum_received(self, payments: Sequence[Payment]) -> Decimal:
        """Return what payments brought in, before any real refund."""
        booked = [payment for payment in payments if payment.booked_on]
        return sum_row_amounts([*booked, *self.load_corrections(booked)])

    def load_place_refunds(self, order: OnlineOrder) -> Sequence[Split]:
        """Load the card refunds noted on an order's places, which name no payment and which no line confirms."""
        if not order.place_ids:
            return []
        query = select_splits(Split).where(
            Split.receivable_id.in_(order.place_ids),
            Split.amount < ZERO,
            Transaction.kind == TransactionKind.OTHER,
            Transaction.method == PaymentMethod.CARD,
            Transaction.reference.in_(("", order.reference)),
            ~Transaction.is_cleared,
        )
        return self._session.scalars(query).all()

    def replace_other_income(self, order: OnlineOrder, match: BankMatch) -> None:
        """Replace by a payment the anonymous income that the user recorded for a line, if she did."""
        income = self._unit.get(Transaction, match.transaction_id)
        if income.kind is not TransactionKind.OTHER or income.amount <= 0 or income.account_id is None:
            return
        if not (drafts := self._load_plain_splits(income)):
            return

        (payment,) = self.receive([OrderPayment(order, income.paid_on, self._find_debtor_id(order), drafts)])
        payment.account_id = income.account_id
        payment.is_cleared = True
        match.transaction_id = payment.id
        self._session.flush()

        self._take_back(income, drafts, _("Replaced by payment {number}", number=payment.number))

    def _load_plain_splits(self, transaction: Transaction) -> list[SplitDraft]:
        """Load a transaction's splits if they all go to categories and nothing was refunded; else none."""
        splits = load_records_by(self._session, Split.transaction_id, transaction.id)
        is_refunded = find_record_by(self._session, Transaction.payment_id, transaction.id) is not None
        if is_refunded or not all(split.category_id for split in splits):
            return []
        return [SplitDraft.from_split(split) for split in splits]

    def _take_back(self, transaction: Transaction, splits: Sequence[SplitDraft], description: str) -> None:
        """Delete a transaction or, if it is locked, offset it on the first open day."""
        if transaction.paid_on >= self.open_on:
            delete_transaction(self._unit, transaction)
            return

        offset = Transaction(account_id=transaction.account_id, paid_on=self.open_on, amount=-transaction.amount)
        offset.description = description
        offset.is_cleared = True
        add_transaction(self._unit, offset, negate_splits(splits))
