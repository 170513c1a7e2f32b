"""Who is written to about dues or payments, with all that the letters say of them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Mapping
from datetime import date, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_row, time_zone
from secretariat.dues.reads.debts import dues_paid_by
from secretariat.dues.reads.invoices import is_credited
from secretariat.dues.reads.ledger import counts
from secretariat.dues.reads.payments import payments_rows
from secretariat.dues.records import Allocation, Due, Invoice, Payment, Refund
from secretariat.dues.rows import DueRow, Payer
from secretariat.dues.rows.debtors import Bounce, Debtor
from secretariat.dues.rules import Ending
from secretariat.dues.rules.reminders import CALL, NOTICE, REMINDER, Cycle, Written
from secretariat.mailing.reads import Leaving, changed_since
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rules import NEVER_ARRIVED, REACHED, MessageState
from secretariat.members.reads import present_memberships
from secretariat.members.reads.readers import DUES_TO, readers
from secretariat.members.records import Headcount, Membership
from secretariat.members.rules import ENDED

AtBank = Callable[[Session], Mapping[int, date]]
"""Finds the members whom a bank line that waits probably pays for, with its day: the bank stands above dues."""


def debtors(session: Session, on: date, dues: Iterable[DueRow], at_bank: AtBank | None = None) -> tuple[Debtor, ...]:
    """Those who owe these dues, in the order of names. Nine statements, and those of ``at_bank``."""
    seen = at_bank(session) if at_bank is not None else {}
    owed: dict[int, list[DueRow]] = {}
    for due in dues:
        owed.setdefault(due.party_id, []).append(due)
    written = _written(session)
    left, cycle, bounces = _left(session), reminder_cycle(session), _bounces(session, on)
    found = (
        Debtor(
            reader=reader,
            dues=tuple(owed[party_id]),
            cycle=cycle,
            bounces=tuple(bounces.get(party_id, ())),
            left_on=left.get(party_id),
            at_bank_on=seen.get(party_id),
            written=tuple(written.get(party_id, ())),
        )
        for party_id, reader in readers(session, on, DUES_TO, owed).items()
    )
    return tuple(sorted(found, key=lambda debtor: (debtor.reader.sort_key, debtor.reader.party_id)))


def _bounces(session: Session, on: date) -> dict[int, list[Bounce]]:
    """By the party that owed."""
    query = select(Due.party_id, Due.id, Allocation.ends_on, Payment.amount, Payment.method, Payment.cheque_number)
    unpaid = (Payment.ending == Ending.BOUNCED, Allocation.ends_on <= on)
    found: defaultdict[int, list[Bounce]] = defaultdict(list)
    query = query.select_from(Allocation).join(Payment).join(Due).where(*unpaid)
    for party_id, due_id, ended_on, amount, method, number in session.execute(query):
        found[party_id].append(Bounce(due_id, ended_on or on, amount, method, number))
    return found


def reminder_cycle(session: Session) -> Cycle:
    """When the association reminds (COT-8)."""
    row = association_row(session)
    return Cycle(timedelta(row.reminder_after_days), timedelta(row.reminder_every_days), row.reminder_count)


def payers(session: Session, on: date, payment_ids: Collection[int], *, are_debtors: bool = False) -> tuple[Payer, ...]:
    """Those who made these payments, or those whose dues they paid, in the order of names.

    What was cancelled, or is not at the bank yet, counts for nothing.
    """
    payments = {row.id: row for row in reversed(payments_rows(session, ids=payment_ids)) if row.is_received}
    dues = {row.id: row for row in dues_paid_by(session, payment_ids, on)}
    paid = select(Allocation.payment_id, Allocation.due_id).where(Allocation.payment_id.in_(payments), counts())
    links = [(payments[payment_id], dues.get(due_id or 0)) for payment_id, due_id in session.execute(paid)]
    theirs: dict[int, tuple[set[int], set[int]]] = {}
    for payment, due in links:
        party_id = payment.party_id if not are_debtors else due.party_id if due is not None else None
        if party_id is not None:
            of_payments, of_dues = theirs.setdefault(party_id, (set(), set()))
            of_payments.add(payment.id)
            of_dues.update([due.id] if due is not None else [])
    found = (
        Payer(
            reader=reader,
            payments=tuple(payment for id_, payment in payments.items() if id_ in theirs[party_id][0]),
            dues=tuple(due for id_, due in dues.items() if id_ in theirs[party_id][1]),
        )
        for party_id, reader in readers(session, on, DUES_TO, theirs).items()
    )
    return tuple(sorted(found, key=lambda payer: (payer.reader.sort_key, payer.reader.party_id)))


def asked_by(session: Session, people: Iterable[Debtor]) -> dict[int, list[int]]:
    """The messages that asked these members for what they still owe, by party: of each due its invoice, else its call.

    Only what reached them counts, and no invoice that was cancelled.
    """
    reached = (Message.state.in_(REACHED), Message.digest != "")
    calls = (
        select(Due.id, Message.id)
        .join(Mailing, (Mailing.kind == CALL) & (Mailing.about_id == Due.campaign_id))
        .join(Message, (Message.mailing_id == Mailing.id) & (Message.party_id == Due.party_id))
    )
    invoices = select(Invoice.due_id, Message.id).join(Message, Message.paper == Invoice.number)
    invoices = invoices.where(Invoice.cancels_id.is_(None), ~is_credited())
    sent = (session.execute(each.where(*reached).order_by(Message.id)) for each in (calls, invoices))
    latest: dict[int, int] = {due_id: message_id for rows in sent for due_id, message_id in rows}
    found = {each.reader.party_id: [latest[due.id] for due in each.dues if due.id in latest] for each in people}
    return {party_id: messages for party_id, messages in found.items() if messages}


def bears_credited(it: Leaving) -> bool:
    """Whether it brings an invoice that a credit note has cancelled."""
    borne = select(Message.paper).where(Message.mailing_id == it.mailing.id, Message.party_id.in_(it.party_ids))
    return it.session.scalar(select(Invoice.id).where(Invoice.number.in_(borne), is_credited()).limit(1)) is not None


def reminders_stamp(session: Session, but: int = 0) -> str:
    """Another one once a mailing (``but`` this one) reminds somebody; one that was taken back does not."""
    query = select(func.max(Message.mailing_id)).join(Mailing, Mailing.id == Message.mailing_id)
    written = (Mailing.kind.in_((REMINDER, NOTICE)), Message.state != MessageState.WITHDRAWN)
    return str(session.scalar(query.where(*written, Mailing.id != but)) or "")


def owed_since(it: Leaving) -> bool:
    """Whether what its readers owe has changed since it was written: paid, promised, cancelled…"""
    return any(it.has_changed(kind, kind.party_id.in_(it.party_ids)) for kind in (Due, Payment))


def counted_since(it: Leaving) -> bool:
    """Whether its readers have given their headcount since."""
    return all(it.has_changed(Headcount, Headcount.party_id == each) for each in it.party_ids)


def unpaid_since(it: Leaving) -> bool:
    """Whether a payment by or for its readers went back since."""
    for_them = select(Allocation.payment_id).join(Due).where(Due.party_id.in_(it.party_ids))
    theirs = Payment.party_id.in_(it.party_ids) | Payment.id.in_(for_them)
    went_back = Payment.cancelled_on.is_not(None) | Payment.id.in_(select(Refund.payment_id))
    return it.has_changed(Payment, theirs & went_back)


def acknowledged(
    session: Session, kind: str, people: Iterable[Payer], campaign_id: int | None = None
) -> dict[int, date | None]:
    """Those who were written a letter of this kind since each of their payments last changed, with the day it left.

    A receipt that speaks of one payment answers for that one only, a certificate for its ``campaign_id``.
    """
    replaced = select(Message.replaces_id).where(Message.replaces_id.is_not(None))
    stands = Message.state.not_in(NEVER_ARRIVED | {MessageState.WITHDRAWN}) & Message.id.not_in(replaced)
    query = select(Message.party_id, Mailing.id, Mailing.about_id, Message.sent_on).join(Mailing)
    written: dict[int | None, list[Any]] = defaultdict(list)
    for row in session.execute(query.where(Mailing.kind == kind, stands).order_by(Message.id.desc())):
        written[row.party_id].append(row)

    def letter_for(party_id: int, payment_id: int) -> Any:
        about = (campaign_id,) if campaign_id is not None else (None, payment_id)
        last = next((each for each in written[party_id] if each.about_id in about), None)
        return None if last is None or changed_since(session, last.id, Payment, Payment.id == payment_id) else last

    had = {}
    for payer in people:
        letters = [letter_for(payer.reader.party_id, each.id) for each in payer.payments]
        if letters and None not in letters:
            had[payer.reader.party_id] = max(letters, key=lambda each: each.id).sent_on
    return had


def _left(session: Session) -> dict[int, date]:
    query = present_memberships(Membership.party_id, Membership.left_on, Membership.state_since)
    ended = session.execute(query.where(Membership.state.in_(ENDED)))
    return {party_id: left_on or since or date.min for party_id, left_on, since in ended}


def _written(session: Session) -> dict[int, list[Written]]:
    """The reminders and formal notices that reached each member, or are on their way."""
    zone = ZoneInfo(time_zone(session))
    replaced = select(Message.replaces_id).where(Message.replaces_id.is_not(None))
    query = (
        select(Message.party_id, Mailing.kind, Mailing.created_at, func.min(Message.sent_on))
        .join(Mailing, Mailing.id == Message.mailing_id)
        .group_by(Message.party_id, Mailing.id, Mailing.kind, Mailing.created_at)  # by e-mail and on paper, it is one
        .where(
            Mailing.kind.in_((REMINDER, NOTICE)),
            Message.state.not_in(NEVER_ARRIVED | {MessageState.WITHDRAWN}),
            Message.id.not_in(replaced),
        )
    )
    found: dict[int, list[Written]] = {}
    for party_id, kind, created_at, sent_on in session.execute(query):
        made_on = created_at.astimezone(zone).date()
        found.setdefault(party_id or 0, []).append(Written(made_on=made_on, sent_on=sent_on, is_notice=kind == NOTICE))
    return found
