"""What the file knows that lines are matched with, in a constant number of statements."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, Select, exists, func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import first_open_day
from secretariat.bank.records import BankAccount, BankLine, BankMatch
from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.rules.known import (
    Credit,
    Deposit,
    Kept,
    Known,
    Lesson,
    Member,
    Movement,
    Owed,
    Paid,
    Ticket,
    Uncalled,
)
from secretariat.bank.rules.owing import FAR
from secretariat.base.fields import made_from
from secretariat.dues.reads.calls import Plan, Terms, plan_calls
from secretariat.dues.reads.invoices import is_credited
from secretariat.dues.reads.ledger import LATEST, Ledger, counts, plans, stands
from secretariat.dues.reads.slips import kept_cheques
from secretariat.dues.records import Allocation, Campaign, Due, Invoice, Payment, Refund, Slip
from secretariat.dues.rules import TERM, ZERO, PaymentMethod
from secretariat.dues.rules.scales import bracket_text
from secretariat.members.reads import absorbed
from secretariat.members.records import Contact, Membership, Party

Tickets = Callable[[Session, date], Sequence[Ticket]]
"""Finds what is paid for the events from a day on: they stand above the bank."""

_REMEMBERED = timedelta(days=3 * 366)


def movements(*others: Any) -> Select[Any]:
    """The columns of a :class:`Movement`, then others."""
    own = (getattr(BankLine, name) for name in Movement._fields[:-1])
    joined = select(*own, BankAccount.is_online, *others).select_from(BankLine)
    return joined.join(BankAccount, BankAccount.id == BankLine.account_id).order_by(BankLine.booked_on, BankLine.id)


def known(session: Session, since: date, today: date | None = None, tickets: Tickets | None = None) -> Known:
    """What may explain the lines from a day on; with ``today``, also the dues that could be called then."""
    early, open_on = since - timedelta(days=FAR), first_open_day(session)
    slips = select(*(getattr(Slip, name) for name in Deposit._fields)).where(
        Slip.cancelled_on.is_(None), ~exists().where(BankMatch.slip_id == Slip.id)
    )
    newcomers = [
        each for campaign, plan in (uncalled(session, today) if today else ()) for each in _asked(campaign.year, plan)
    ]
    return Known(
        members=list(_members(session)),
        dues=list(_dues(session)),
        open_on=open_on,
        payments=list(_payments(session, early)),
        slips=[Deposit(*row) for row in session.execute(slips)],
        tickets=tickets(session, early) if tickets else (),
        lessons=list(_lessons(session, since - _REMEMBERED)),
        online=online_days(session),
        uncalled=newcomers,
        credits=list(_credits(session, early)),
        kept=[Kept(party_id, each.amount, each.until) for each in kept_cheques(session) for party_id in each.party_ids],
    )


def uncalled(session: Session, today: date) -> Iterator[tuple[Campaign, Plan]]:
    """The campaign that runs, if one does, with the dues of those whom it has not called."""
    runs = (Campaign.closed_on.is_(None), Campaign.starts_on <= today, Campaign.ends_on >= today)
    for campaign in session.scalars(select(Campaign).where(*runs).order_by(Campaign.year.desc()).limit(1)).all():
        due_on = max(today + TERM, campaign.due_on)
        terms = made_from(Terms, campaign, called_on=today, due_on=due_on, campaign_id=campaign.id)
        yield campaign, plan_calls(session, terms)


def _asked(year: int, plan: Plan) -> Iterator[Uncalled]:
    yield from (Uncalled(due.party_id, year, due.owed) for due in plan.dues)
    yield from (Uncalled(each.party_id, year, None) for each in plan.left_out)
    for (party_id, price), due in plan.by_price.items():
        yield Uncalled(party_id, year, due.owed, price, bracket_text(due.bracket))


def online_days(session: Session) -> list[tuple[date, Decimal]]:
    """What HelloAsso took in, day by day."""
    days = select(BankLine.booked_on, func.sum(BankLine.amount)).join(BankAccount).where(BankAccount.is_online)
    return [
        (day, total) for day, total in session.execute(days.group_by(BankLine.booked_on).order_by(BankLine.booked_on))
    ]


def _members(session: Session) -> Iterator[Member]:
    people: defaultdict[int, list[str]] = defaultdict(list)
    emails: defaultdict[int, list[str]] = defaultdict(list)
    contacts = select(Contact.organisation_id, Party.name, Contact.email, Party.email)
    for party_id, name, *theirs in session.execute(
        contacts.join(Party, Party.id == Contact.person_id).where(Contact.until.is_(None))
    ):
        people[party_id].append(name)
        emails[party_id] += theirs
    query = select(Party.id, Party.name, Party.short_name, Party.parent_id, Party.iban, Party.email)
    for id_, name, short_name, parent_id, *marks in session.execute(
        query.where(exists().where(Membership.party_id == Party.id), Party.id.not_in(absorbed())).order_by(Party.id)
    ):
        yield Member(id_, name, short_name, parent_id, tuple(people[id_]), (*marks, *emails[id_]))


def _dues(session: Session) -> Iterator[Owed]:
    standing = select(Invoice.due_id, Invoice.number).where(Invoice.cancels_id.is_(None), ~is_credited())
    invoices, agreed, ledger = dict(session.execute(standing).all()), plans(session, LATEST), Ledger()
    query = ledger.dues(Due.id, Due.party_id, Due.reference, Campaign.year, Due.called_on, ledger.amount, ledger.paid)
    for id_, party_id, reference, year, called_on, amount, paid in session.execute(
        query.where(stands()).order_by(Due.due_on, Due.id)
    ):
        parts = tuple(part.amount for part in agreed.get(id_, ()))
        yield Owed(id_, party_id, reference, year, called_on, amount - paid, invoices.get(id_, ""), parts)


def was_received() -> ColumnElement[bool]:
    """Whether the bank may have had a payment: no cheque that is kept, and no mistake that never left the office."""
    begun = exists().where(Allocation.payment_id == Payment.id, Allocation.begins_on.is_not(None)).correlate(Payment)
    return begun & (Payment.cancelled_on.is_(None) | Payment.ending.is_not(None) | Payment.slip_id.is_not(None))


def _payments(session: Session, since: date) -> Iterator[Paid]:
    """Those that were truly received. Coming and going back have a line each, in whichever order they are decided."""
    its, recent = BankMatch.payment_id == Payment.id, Payment.paid_on >= since
    counted = Allocation.ends_on.is_(None) | (Allocation.ends_on > Allocation.begins_on) | Payment.ending.is_not(None)
    where: defaultdict[int, dict[int, int]] = defaultdict(dict)
    parts = select(Allocation.payment_id, Due.id, Due.party_id).select_from(Allocation).join(Payment).join(Due)
    for payment_id, due_id, party_id in session.execute(parts.where(counted, recent)):
        where[payment_id][due_id] = party_id
    ends = select(Payment.id, func.max(Allocation.ends_on)).join(Allocation).where(Payment.cancelled_on.is_not(None))
    ended = dict(session.execute(ends.where(recent).group_by(Payment.id)).all())
    refunded = dict(session.execute(select(Refund.payment_id, func.sum(Refund.amount)).group_by("payment_id")).all())
    query = select(
        Payment.id,
        Payment.number,
        func.coalesce(Party.name, Payment.payer),
        Payment.paid_on,
        Payment.amount,
        Payment.party_id,
        Payment.cheque_number,
        Payment.method,
        Payment.slip_id.is_(None) & ~exists().where(its, BankMatch.kind == MatchKind.PAYMENT),
        exists().where(its, BankMatch.kind != MatchKind.PAYMENT),
    ).outerjoin(Party, Party.id == Payment.party_id)
    for id_, number, name, paid_on, amount, payer_id, cheque, method, is_free, is_gone in session.execute(
        query.where(recent, was_received()).order_by(Payment.id)
    ):
        parties = {*filter(None, [payer_id]), *where[id_].values()}
        yield Paid(
            id_,
            number,
            name,
            paid_on,
            amount,
            tuple(parties),
            tuple(where[id_]),
            cheque,
            is_cheque=method is PaymentMethod.CHEQUE,
            is_awaited=bool(is_free),
            is_spare=not where[id_],
            is_transfer=method is PaymentMethod.TRANSFER,
            is_cash=method is PaymentMethod.CASH,
            ended_on=ended.get(id_),
            is_gone=bool(is_gone),
            refunded=refunded.get(id_, ZERO),
        )


def _credits(session: Session, since: date) -> Iterator[Credit]:
    """Those that payments hold, the oldest first; then the refunds that wait for their line."""
    whose = (Payment.id, Payment.number, Payment.party_id, Party.name, Payment.payer)
    named = select(*whose).select_from(Payment).outerjoin(Party, Party.id == Payment.party_id)
    held = named.add_columns(func.sum(Allocation.amount)).join(Allocation, Allocation.payment_id == Payment.id)
    held = held.where(Allocation.due_id.is_(None), counts())
    typed = named.add_columns(Refund.amount, Refund.id, Refund.refunded_on)
    typed = typed.join(Refund, Refund.payment_id == Payment.id).where(
        Refund.refunded_on >= since,
        Refund.method != PaymentMethod.CASH,
        ~exists().where(BankMatch.refund_id == Refund.id),
    )
    for query in (held.group_by(*whose), typed):
        for id_, number, party_id, name, payer, *more in session.execute(query.order_by(Payment.id)):
            yield Credit(id_, number, party_id, name or payer, *more)


def _lessons(session: Session, since: date) -> Iterator[Lesson]:
    """Whom lines paid for, and how those were classed that were nothing else."""
    kept = (BankMatch.is_remembered, BankLine.booked_on >= since)
    whose = func.coalesce(Due.party_id, Payment.party_id)
    paid = (
        movements(whose)
        .join(BankMatch)
        .join(Payment, Payment.id == BankMatch.payment_id)
        .join(Allocation)
        .outerjoin(Due)
        .where(*kept, BankMatch.kind == MatchKind.PAYMENT, whose.is_not(None))
    )
    for *line, party_id in session.execute(paid):
        yield Lesson(Movement(*line), (party_id,))
    classed = movements(BankMatch.heading, BankMatch.label).join(BankMatch)
    for *line, heading, label in session.execute(
        classed.where(*kept, BankMatch.kind == MatchKind.CLASSED, BankMatch.amount == BankLine.amount)
    ):
        yield Lesson(Movement(*line), heading=heading, label=label)
