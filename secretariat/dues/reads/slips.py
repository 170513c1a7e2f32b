"""Slips, the payments of a pile, and the cheques that wait.

``matches`` has a row for what lines of the bank were found to be, with its ``slip_id`` and its ``payment_id``.
"""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, Subquery, exists, func, select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.dues.reads.ledger import LATEST, Ledger, is_kept
from secretariat.dues.reads.payments import bank_names, open_charges
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Allocation, Campaign, Due, Payment, Slip
from secretariat.dues.rows.piles import KeptCheque, PileLine, PileSheet, Share, SlipRow, Waiting
from secretariat.dues.rules import ZERO, PaymentMethod
from secretariat.members.records import Party

_LATEST_SLIPS = 3


def slip_series(on: date) -> str:
    """Slips are numbered by year."""
    return f"REM-{on.year}"


def slip_number(on: date, rank: int) -> str:
    """« REM-2027-012 »."""
    return f"{slip_series(on)}-{rank:03d}"


def is_at_hand(matches: Subquery) -> ColumnElement[bool]:
    """Whether a payment stands, and is neither on a slip nor on a statement."""
    is_matched = exists().where(matches.c.payment_id == Payment.id)
    return Payment.cancelled_on.is_(None) & Payment.slip_id.is_(None) & ~is_matched


def waits(matches: Subquery, on: date) -> ColumnElement[bool]:
    """Whether a payment is a cheque that could be brought to the bank on a day."""
    return (Payment.deposit_from <= on) & is_at_hand(matches)


def slip_rows(
    session: Session, matches: Subquery, *which: ColumnElement[bool], most: int | None = None
) -> tuple[SlipRow, ...]:
    """The slips that fulfil the conditions, the latest first."""
    query = select(Slip, exists().where(matches.c.slip_id == Slip.id)).where(*which).order_by(Slip.id.desc())
    return tuple(
        made_from(SlipRow, slip, is_matched=bool(is_matched)) for slip, is_matched in session.execute(query.limit(most))
    )


def waiting_cheques(session: Session, matches: Subquery, on: date, but: Collection[int] = ()) -> Waiting:
    """The cheques that could be brought to the bank on a day, ``but`` these."""
    query = select(Payment.id, Payment.amount, Payment.deposit_from).order_by(Payment.id)
    found = session.execute(query.where(waits(matches, on), Payment.id.not_in(but))).all()
    return Waiting(
        ids=tuple(each.id for each in found),
        total=sum((each.amount for each in found), ZERO),
        since=min((each.deposit_from for each in found), default=None),
        currency=currency_of(session).code,
        kept=tuple(each for each in kept_cheques(session) if each.id not in but),
    )


def kept_cheques(session: Session) -> tuple[KeptCheque, ...]:
    """The cheques that are kept, the first to go to the bank first. Two statements, one where there is none."""
    query = (
        select(Payment, func.coalesce(Party.name, Payment.payer), Allocation.due_id, Allocation.amount, Due.party_id)
        .join(Allocation, Allocation.payment_id == Payment.id)
        .outerjoin(Party, Party.id == Payment.party_id)
        .outerjoin(Due, Due.id == Allocation.due_id)
        .where(is_kept())
        .order_by(Payment.deposit_from, Payment.id)
    )
    if not (parts := session.execute(query).all()):
        return ()
    charges = open_charges(session, (), {part.due_id for part in parts if part.due_id})
    left: dict[int | None, Decimal] = {each.id: each.balance for theirs in charges.values() for each in theirs}
    found: dict[int, KeptCheque] = {}
    for payment, name, due_id, amount, party_id in parts:
        so_far, room = found.get(payment.id), left.get(due_id, ZERO)
        left[due_id] = max(room - amount, ZERO)
        found[payment.id] = made_from(
            KeptCheque,
            payment,
            name=name,
            until=payment.deposit_from,
            party_ids=frozenset(filter(None, (payment.party_id, party_id, *(so_far.party_ids if so_far else ())))),
            spare=(so_far.spare if so_far else ZERO) + (max(amount - room, ZERO) if due_id else ZERO),
        )
    return tuple(found.values())


def pile_lines(session: Session, on: date, *which: ColumnElement[bool]) -> tuple[PileLine, ...]:
    """The payments that fulfil the conditions on a day, in the order of their entry."""
    theirs = (Allocation.payment_id.in_(select(Payment.id).where(*which)), Allocation.ends_on.is_(None))
    ledger = Ledger(LATEST, Due.id.in_(select(Allocation.due_id).where(*theirs).correlate(None)))
    parts = (
        ledger.dues(
            Allocation.payment_id,
            Due.party_id,
            Party.name,
            Campaign.label,
            Campaign.year,
            Due.reference,
            Allocation.amount,
            ledger.amount.label("called"),
            ledger.paid.label("paid"),
            Allocation.begins_on,
        )
        .join(Allocation, Allocation.due_id == Due.id)
        .join(Party, Party.id == Due.party_id)
        .where(*theirs)
        .order_by(Allocation.id)
    )
    shares: dict[int, list[Share]] = {}
    for payment_id, party_id, name, label, year, reference, amount, called, paid, since in session.execute(parts):
        shares.setdefault(payment_id, []).append(
            Share(
                party_id=party_id,
                name=name,
                label=label or str(year),
                reference=reference,
                amount=amount,
                left=called - paid if since else max(called - paid - amount, ZERO),
            )  # kept: once it is banked
        )
    query = select(Payment, Party.name).outerjoin(Party, Party.id == Payment.party_id).where(*which)
    return tuple(
        made_from(
            PileLine,
            payment,
            name=name or payment.payer,
            shares=tuple(shares.get(payment.id, ())),
            kept_until=payment.deposit_from if (payment.deposit_from or on) > on else None,
        )
        for payment, name in session.execute(query.order_by(Payment.id))
    )


def pile_sheet(session: Session, matches: Subquery, on: date, ids: Collection[int]) -> PileSheet:
    """Those of these payments that are still at hand, and what stands beside them."""
    # A cheque without a day went to the bank otherwise.
    is_left = Payment.deposit_from.is_not(None) | (Payment.method != PaymentMethod.CHEQUE)
    made = session.scalar(select(func.count(Slip.id)).where(Slip.number.startswith(f"{slip_series(on)}-"))) or 0
    return PileSheet(
        lines=pile_lines(session, on, Payment.id.in_(ids), is_at_hand(matches), is_left),
        waiting=waiting_cheques(session, matches, on, ids),
        slips=slip_rows(session, matches, Slip.cancelled_on.is_(None), most=_LATEST_SLIPS),
        number=slip_number(on, made + 1),
        banks=bank_names(session),
        currency=currency_of(session).code,
        on=on,
    )
