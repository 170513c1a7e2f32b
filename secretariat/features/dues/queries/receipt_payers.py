"""Load the payers who receive receipts, and the receipts that they already have."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.features.dues.queries.due_balances import load_dues_paid_by
from secretariat.features.dues.queries.letter_recipients import (
    get_recipient_sort_key,
    load_due_readers,
    load_letter_readers,
)
from secretariat.features.dues.queries.other_debts import load_other_debts
from secretariat.features.dues.queries.payments import load_attested_payment_rows
from secretariat.features.dues.rows.dues import OutsiderId
from secretariat.features.dues.rows.payment_entry import PayerKey, get_payer_key
from secretariat.features.dues.rows.payments import Payer, PaymentRow
from secretariat.features.dues.text.letter_template_types import RECEIPT
from secretariat.features.ledger.models import (
    Payment,
    Receivable,
    Split,
)
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.pending_messages import has_changed_since_mailing
from secretariat.features.mail.rules.message_states import (
    UNDELIVERED_STATES,
    MessageState,
)
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import Channel


class _Letter(NamedTuple):
    mailing_id: int
    about_id: int | None
    sent_on: date | None


def load_payers(session: Session, on: date, payment_ids: Collection[int]) -> tuple[Payer, ...]:
    """Load those who made the payments, sorted by name; one who is not in the directory has an ``OutsiderId``.

    Cancelled payments and held cheques are ignored.
    """
    payments = {row.id: row for row in reversed(load_attested_payment_rows(session, payment_ids)) if row.is_received}
    dues = {row.id: row for row in load_dues_paid_by(session, payment_ids, on)}
    allocations = load_allocations(session, is_of_payments(list(payments)))
    other_ids = {part.receivable_id for part in allocations if part.receivable_id and not part.is_credit} - dues.keys()
    if other_ids:
        dues |= {row.id: row for row in load_other_debts(session, on, Receivable.id.in_(other_ids), settled=other_ids)}

    names = {id_: payment.payer_name or payment.name for id_, payment in payments.items()}
    reader_ids = _find_receipt_readers(session, on, payments.values())
    outsider_ids: dict[PayerKey, OutsiderId] = {}

    def assign_payer_id(payment: PaymentRow) -> int | None:
        """Return the id of the receipt's reader. An outsider is known by her first payment."""
        party_id = reader_ids[payment.id]
        if party_id is not None:
            return party_id
        if not (payment.name and (payment.parts or payment.payer_name)):
            return None
        return outsider_ids.setdefault(get_payer_key(None, names[payment.id]), OutsiderId.for_record(payment.id))

    payment_ids_by_payer: defaultdict[int, set[int]] = defaultdict(set)
    due_ids_by_payer: defaultdict[int, set[int]] = defaultdict(set)
    for allocation in allocations:
        payer_id = assign_payer_id(payments[allocation.payment_id])
        if payer_id is None:
            continue
        payment_ids_by_payer[payer_id].add(allocation.payment_id)
        if allocation.receivable_id in dues:
            due_ids_by_payer[payer_id].add(allocation.receivable_id)

    people = {
        party_id: (names[min(ids)], [dues[id_] for id_ in due_ids_by_payer[party_id]])
        for party_id, ids in payment_ids_by_payer.items()
    }
    readers = load_letter_readers(session, on, people)

    # The receipt of a child's payment also concerns the other children for whom it pays.
    paid_ids = {
        party_id: {debt.party_id for debt in people[party_id][1] if debt.is_due}
        for party_id, reader in readers.items()
        if reader.family and reader.family.children
    }
    if paid_ids:
        readers |= load_due_readers(session, on, paid_ids)

    payers = (
        Payer(
            reader=_fall_back_to_paper(reader),
            payments=tuple(payment for id_, payment in payments.items() if id_ in payment_ids_by_payer[party_id]),
            dues=tuple(due for id_, due in dues.items() if id_ in due_ids_by_payer[party_id]),
        )
        for party_id, reader in readers.items()
    )
    return tuple(sorted(payers, key=get_recipient_sort_key))


def _find_receipt_readers(session: Session, on: date, payments: Collection[PaymentRow]) -> dict[int, int | None]:
    """Return by payment id the party whose mail reaches its payer; None if the payer is known only by name."""
    reader_ids = {payment.id: payment.party_id for payment in payments}
    if not (paid_by_others := [payment for payment in payments if payment.payer_name]):
        return reader_ids

    adults = PayingAdults(session)
    for payment in paid_by_others:
        guardian = adults.find(payment.party_id, on)
        if guardian is None or guardian.party_id != payment.guardian_id:
            payer = adults.find_donor(payment.party_id, on, payment.payer_name, payment.guardian_id)
            reader_ids[payment.id] = payer.party_id if payer else None
    return reader_ids


def _fall_back_to_paper(reader: MemberAddressee) -> MemberAddressee:
    if reader.number or reader.email or reader.address_lines:
        return reader
    # Without any address, the receipt of somebody who is no member is printed to be handed over.
    return replace(reader, channel=Channel.PAPER, address_lines=(reader.name,), address_problem=None)


def find_acknowledged_payers(
    session: Session, kind: str, people: Iterable[Payer], campaign_id: int | None = None
) -> dict[int, date | None]:
    """Find the payers who already have an up-to-date receipt or certificate for all their payments.

    Returns the sending date (None if unsent) by party id. A receipt about one payment covers only that payment; a
    certificate covers its ``campaign_id``.
    """
    replaced = select(Message.replaces_id).where(Message.replaces_id.is_not(None))
    is_valid = Message.state.not_in(UNDELIVERED_STATES | {MessageState.WITHDRAWN}) & Message.id.not_in(replaced)
    query = select(Message.party_id, Mailing.id, Mailing.about_id, Message.sent_on).join(Mailing)
    by_party: dict[int | None, list[_Letter]] = defaultdict(list)
    for party_id, *letter in session.execute(query.where(Mailing.kind == kind, is_valid).order_by(Message.id.desc())):
        by_party[party_id].append(_Letter._make(letter))

    def find_letter(party_id: int, payment_id: int) -> _Letter | None:
        about = (campaign_id,) if campaign_id is not None else (None, payment_id)
        last = next((letter for letter in by_party[party_id] if letter.about_id in about), None)
        if last is None or has_changed_since_mailing(session, last.mailing_id, Payment, Payment.id == payment_id):
            return None
        return last

    sent_dates = {}
    for payer in people:
        letters = [find_letter(payer.reader.party_id, payment.id) for payment in payer.payments]
        if letters and None not in letters:
            latest = max(filter(None, letters), key=lambda letter: letter.mailing_id)
            sent_dates[payer.reader.party_id] = latest.sent_on
    return sent_dates


def has_receipt(session: Session, payment: Payment) -> bool:
    """Return whether a receipt was written for a payment, or for several of its payer's since it was entered."""
    is_about_payment: ColumnElement[bool] = Mailing.about_id == payment.id
    if payment.party_id is not None:
        is_about_payment |= Mailing.about_id.is_(None) & (Message.party_id == payment.party_id)  # a grouped receipt
    mailing_ids = (
        select(Mailing.id)
        .join(Message, Message.mailing_id == Mailing.id)
        .where(Mailing.kind == RECEIPT.name, Message.state != MessageState.WITHDRAWN)
        .where(is_about_payment)
    )
    of_payment = Split.transaction_id == payment.id
    return any(
        not has_changed_since_mailing(session, id_, Split, of_payment) for id_ in session.scalars(mailing_ids).all()
    )
