"""Payments, what they may go to, and who may pay."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Container
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, case, func, or_, select
from sqlalchemy.orm import Session

from secretariat.base.errors import NotFound
from secretariat.base.fields import made_from
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_
from secretariat.base.text import search_key, sort_name
from secretariat.dues.reads.ledger import LATEST, Ledger, counts, is_kept, plans, stands
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Allocation, Campaign, Due, Payment, Refund, Slip
from secretariat.dues.rows import OpenDue, PayerRow, PaymentDraft, PaymentRow, RefundRow
from secretariat.dues.rules import ZERO, Charge, PartRefunded, after
from secretariat.dues.rules.piles import expected
from secretariat.members.records import Contact, Membership, Party
from secretariat.members.rules import ENDED
from secretariat.store.types import Cents

_MOST_BANKS, _RECENT = 12, 2_000  # of so many payments
_PAYMENT_COLUMNS = (
    Payment.id,
    Payment.version,
    Payment.party_id,
    Payment.number,
    Payment.paid_on,
    Payment.amount,
    Payment.method,
    Payment.cheque_number,
    Payment.bank,
    Payment.reference,
    Payment.note,
    Payment.cancelled_on,
    Payment.cancel_reason,
    Payment.payer,
    Payment.deposit_from,
    Payment.slip_id,
    Payment.ending,
)


def open_charges(
    session: Session,
    party_ids: Collection[int | None] | None = None,
    due_ids: Collection[int] = (),
    *,
    settled: Collection[int] = (),
) -> dict[int, tuple[Charge, ...]]:
    """The dues that still owe something, by party, with all that was received for them; the oldest first.

    Those of all, or of these parties and these dues beside; the ``settled`` ones also where they owe nothing.
    """
    which = () if party_ids is None else (Due.party_id.in_(party_ids) | Due.id.in_(due_ids),)
    ledger = Ledger(LATEST, *which)
    query = (
        ledger.dues(
            Due.party_id,
            Due.id,
            Campaign.year,
            ledger.amount,
            Due.called_on,
            Due.due_on,
            Due.starts_on,
            Due.ends_on,
            ledger.paid,
        )
        .where(stands(), or_(ledger.amount > ledger.paid, *(Due.id == each for each in settled)))
        .order_by(Due.due_on, Due.id)
    )
    charges: dict[int, list[Charge]] = {}
    for party_id, id_, year, amount, called_on, due_on, starts_on, ends_on, paid in session.execute(query):
        charges.setdefault(party_id, []).append(
            Charge(
                id=id_,
                year=year,
                amount=amount,
                called_on=called_on,
                due_on=due_on,
                starts_on=starts_on,
                ends_on=ends_on,
                paid=paid,
            )
        )
    return {party_id: tuple(found) for party_id, found in charges.items()}


def kept_parts(session: Session, *which: ColumnElement[bool]) -> dict[int, Decimal]:
    """What the cheques that are kept will pay, by due; of the allocations and payments that fulfil the conditions."""
    query = (
        select(Allocation.due_id, func.sum(Allocation.amount, type_=Cents))
        .join(Payment, Payment.id == Allocation.payment_id)
        .where(is_kept(), *which)
        .group_by(Allocation.due_id)
    )
    return {due_id: part for due_id, part in session.execute(query) if due_id is not None}


def credits_of(session: Session, party_ids: Collection[int] | None = None) -> dict[int, list[Allocation]]:
    """What was received and goes to no due yet, by who paid it, the oldest first."""
    query = (
        select(Payment.party_id, Allocation)
        .join(Payment, Payment.id == Allocation.payment_id)
        .where(Allocation.due_id.is_(None), counts())
        .order_by(Payment.paid_on, Payment.id)
    )
    if party_ids is not None:
        query = query.where(Payment.party_id.in_(party_ids))
    found: dict[int, list[Allocation]] = {}
    for party_id, credit in session.execute(query):
        found.setdefault(party_id or 0, []).append(credit)
    return found


def refuse_refunded(session: Session, payment_ids: Collection[int]) -> None:
    """Raise ``PartRefunded`` where a refund was taken from one of these payments."""
    query = select(Refund.amount, Refund.refunded_on, Payment.number).join(Payment).where(Payment.id.in_(payment_ids))
    if (found := session.execute(query.limit(1)).first()) is not None:
        raise PartRefunded(
            N_("{amount} of the payment {number} were refunded on {date}: first take that refund away."),
            amount=money(found.amount, currency_of(session)),
            number=found.number,
            date=short_date(found.refunded_on),
        )


def payments_rows(
    session: Session, since: date | None = None, ids: Collection[int] | None = None, waiting: Container[int] = ()
) -> tuple[PaymentRow, ...]:
    """The payments received since a day (or these), the latest first, cancelled ones included. Five statements."""
    currency = currency_of(session)
    query = (
        select(*_PAYMENT_COLUMNS, Party.name, Party.sort_key, Slip.number)
        .outerjoin(Party, Party.id == Payment.party_id)
        .outerjoin(Slip, Slip.id == Payment.slip_id)
        .order_by(Payment.paid_on.desc(), Payment.id.desc())
    )
    # A payment that was cancelled says still what it was for.
    parts = (
        select(Allocation.payment_id, Due.reference, Allocation.amount, Allocation.begins_on)
        .join(Payment, Payment.id == Allocation.payment_id)
        .outerjoin(Due, Due.id == Allocation.due_id)
        .where(Allocation.ends_on.is_(None) | Payment.cancelled_on.is_not(None))
    )
    numbers = select(Membership.party_id, func.max(Membership.number)).group_by(Membership.party_id)
    refunded = select(Refund).order_by(Refund.refunded_on, Refund.id)
    if since is not None:
        query = query.where(Payment.paid_on >= since)
        parts = parts.where(Payment.paid_on >= since)
    if ids is not None:
        query, parts = query.where(Payment.id.in_(ids)), parts.where(Allocation.payment_id.in_(ids))
        numbers = numbers.where(Membership.party_id.in_(select(Payment.party_id).where(Payment.id.in_(ids))))
        refunded = refunded.where(Refund.payment_id.in_(ids))
    refunds: dict[int, tuple[RefundRow, ...]] = {}
    for refund in session.scalars(refunded):
        refunds[refund.payment_id] = (*refunds.get(refund.payment_id, ()), made_from(RefundRow, refund))
    references: dict[int, dict[str, None]] = {}
    credits: dict[int, Decimal] = {}
    received = set(refunds)
    for payment_id, due, amount, begins_on in session.execute(parts.order_by(Allocation.id)):
        if begins_on is not None:
            received.add(payment_id)
        if due is None:
            credits[payment_id] = credits.get(payment_id, ZERO) + amount
        else:
            references.setdefault(payment_id, {})[due] = None
    number_of = dict(session.execute(numbers).all())
    rows = []
    for (
        id_,
        version,
        party_id,
        number,
        paid_on,
        amount,
        method,
        cheque_number,
        bank,
        reference,
        note,
        cancelled_on,
        cancel_reason,
        payer,
        deposit_from,
        slip_id,
        ending,
        name,
        sort_key,
        slip,
    ) in session.execute(query):
        member_number = number_of.get(party_id or 0, "")
        name = name or payer
        named = ", ".join(references.get(id_, ()))
        rows.append(
            PaymentRow(
                id=id_,
                version=version,
                party_id=party_id,
                member_number=member_number,
                name=name,
                sort_key=sort_key or sort_name(payer),
                number=number,
                paid_on=paid_on,
                amount=amount,
                method=method,
                cheque_number=cheque_number,
                bank=bank,
                reference=reference,
                note=note,
                allocated_to=named,
                credit=ZERO if cancelled_on else credits.get(id_, ZERO),
                kept_until=None if cancelled_on or id_ in received else deposit_from,
                slip_id=slip_id,
                slip=slip or "",
                cancelled_on=cancelled_on,
                cancel_reason=cancel_reason,
                ending=ending,
                is_waiting=id_ in waiting,
                refunds=refunds.get(id_, ()),
                search_key=search_key(
                    name,
                    member_number,
                    number,
                    cheque_number,
                    bank,
                    reference,
                    named,
                    short_date(paid_on),
                    money(amount, currency),
                    slip or "",
                ),
            )
        )
    return tuple(rows)


def payment_draft(session: Session, party_id: int, on: date) -> PaymentDraft:
    """What the entry of a payment starts from on a day. Raises ``NotFound``."""
    party = session.get(Party, party_id)
    if party is None:
        raise NotFound(N_("This member no longer exists: it was deleted elsewhere."))
    charges = open_charges(session, [party_id]).get(party_id, ())
    ids = [charge.id for charge in charges]
    named = session.execute(select(Due.id, Due.reference, Campaign.label).join(Campaign).where(Due.id.in_(ids)))
    names = {id_: (reference, label) for id_, reference, label in named}
    left = after(charges, kept_parts(session, Allocation.due_id.in_(ids)))
    return PaymentDraft(
        party_id=party_id,
        number=session.scalar(select(func.max(Membership.number)).where(Membership.party_id == party_id)) or "",
        name=party.name,
        dues=tuple(
            OpenDue(charge=charge, reference=names[charge.id][0], label=names[charge.id][1] or str(charge.year))
            for charge in charges
        ),
        credit=sum((credit.amount for credit in credits_of(session, [party_id]).get(party_id, ())), ZERO),
        owed=sum((charge.balance for charge in charges), ZERO),
        expected=sum(expected(left, plans(session, LATEST, Due.party_id == party_id), on).values(), ZERO),
        banks=bank_names(session),
        currency=currency_of(session).code,
    )


def bank_names(session: Session) -> tuple[str, ...]:
    """The banks of the last cheques, the most frequent first."""
    latest = select(func.max(Payment.id)).scalar_subquery()
    query = (
        select(Payment.bank)
        .where(Payment.bank != "", Payment.id > latest - _RECENT)
        .group_by(Payment.bank)
        .order_by(func.count(Payment.id).desc(), Payment.bank)
        .limit(_MOST_BANKS)
    )
    return tuple(session.scalars(query))


def payer_rows(session: Session) -> tuple[PayerRow, ...]:
    """Every party that is or was a member, by name, those who left at the end."""
    has_left = func.min(case((Membership.state.in_(ENDED), 1), else_=0))
    also = (Party.short_name, Party.siret, Party.ridet)
    query = (
        select(Party.id, func.max(Membership.number), Party.name, Party.sort_key, has_left, *also)
        .join(Membership, Membership.party_id == Party.id)
        .where(Party.is_archived.is_(False))
        .group_by(Party.id, Party.name, Party.sort_key, *also)
        .order_by(has_left, Party.sort_key, Party.id)
    )
    people: defaultdict[int, list[str]] = defaultdict(list)
    of_today = select(Contact.organisation_id, Party.name).join(Party, Party.id == Contact.person_id)
    for organisation_id, name in session.execute(of_today.where(Contact.until.is_(None)).order_by(Contact.position)):
        people[organisation_id].append(name)
    return tuple(
        PayerRow(
            party_id=id_,
            number=number,
            name=name,
            sort_key=sort_key,
            search_key=search_key(name, number, *people[id_], *others),
            people=tuple(people[id_]),
            has_left=bool(is_gone),
        )
        for id_, number, name, sort_key, is_gone, *others in session.execute(query)
    )


def called_dues(session: Session, years: Collection[int]) -> dict[tuple[int, int], Any]:
    """The dues of these years by party and year: ``id``, ``amount``, what they ``received``, and what they ``ever``
    did, payments that were cancelled since included."""
    ever = select(func.coalesce(func.sum(Allocation.amount), 0, type_=Cents)).where(Allocation.due_id == Due.id)
    ledger = Ledger()
    query = ledger.dues(
        Due.party_id,
        Campaign.year,
        Due.id,
        ledger.amount.label("amount"),
        ledger.paid.label("received"),
        ever.correlate(Due).scalar_subquery().label("ever"),
    ).where(stands(), Campaign.year.in_(years))
    return {(row.party_id, row.year): row for row in session.execute(query)}
