"""What is known of each member before its payment is typed: read beforehand, so that no key waits for the file."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.base.text import search_key
from secretariat.dues.reads.ledger import LATEST, counts, plans
from secretariat.dues.reads.payments import kept_parts, open_charges
from secretariat.dues.records import Allocation, Campaign, Due, Payment
from secretariat.dues.rows.piles import Owing
from secretariat.dues.rules import ZERO, after
from secretariat.dues.rules.piles import expected
from secretariat.members.records import Party


def parties_of(session: Session, payment_ids: Collection[int], due_ids: Collection[int]) -> set[int]:
    """Who made these payments, and who owes these dues."""
    payers = session.scalars(select(Payment.party_id).where(Payment.id.in_(payment_ids)))
    return {*filter(None, payers), *session.scalars(select(Due.party_id).where(Due.id.in_(due_ids)))}


def owings(
    session: Session, on: date, party_ids: Collection[int] | None = None, without: int | None = None
) -> dict[int, Owing]:
    """By party, of all of whom there is something to know or of these; ``without`` a payment that is corrected."""
    theirs = () if party_ids is None else (Due.party_id.in_(party_ids),)
    own: defaultdict[int, Decimal] = defaultdict(Decimal)
    given = select(Allocation.due_id, Allocation.amount).where(Allocation.payment_id == without, counts())
    for due_id, part in session.execute(given) if without else ():
        own[due_id or 0] -= part
    charges = open_charges(session, party_ids, settled=own)
    kept = kept_parts(session, Payment.id != (without or 0))
    agreed = plans(session, LATEST, *theirs)
    labels = dict(session.execute(select(Campaign.year, Campaign.label)).all())
    references = dict(session.execute(select(Due.id, Due.reference).where(*theirs)).all())
    banks, paid_by = _banks(session, party_ids), _paid_by(session, party_ids)
    found = dict.fromkeys(party_ids or (), Owing())
    for party_id in {*charges, *banks, *paid_by}:
        owed = after(charges.get(party_id, ()), own)
        dues = tuple(due for due in after(owed, kept) if due.balance > 0)
        found[party_id] = Owing(
            dues=dues,
            owed=sum((due.balance for due in owed), ZERO),
            expected=expected(dues, agreed, on),
            labels={due.id: labels[due.year] or str(due.year) for due in dues},
            paid_by=paid_by.get(party_id, {}),
            search_key=search_key(*(references[due.id] for due in dues), *paid_by.get(party_id, ())),
        )
        if party_id in banks:
            found[party_id] = replace(found[party_id], bank=banks[party_id][0], bank_year=banks[party_id][1])
    return found


def _banks(session: Session, party_ids: Collection[int] | None) -> dict[int, tuple[str, int]]:
    """The bank and the year of each member's last cheque."""
    last = select(func.max(Payment.id)).where(Payment.bank != "", Payment.cancelled_on.is_(None))
    if party_ids is not None:
        last = last.where(Payment.party_id.in_(party_ids))
    query = select(Payment.party_id, Payment.bank, Payment.paid_on)
    query = query.where(Payment.id.in_(last.group_by(Payment.party_id).correlate(None)))
    return {party_id: (bank, paid_on.year) for party_id, bank, paid_on in session.execute(query) if party_id}


def _paid_by(session: Session, party_ids: Collection[int] | None) -> dict[int, dict[str, int]]:
    """Who else paid each member's dues, and in which year last."""
    query = (
        select(Due.party_id, func.coalesce(Party.name, Payment.payer), Payment.paid_on)
        .select_from(Allocation)
        .join(Due, Due.id == Allocation.due_id)
        .join(Payment, Payment.id == Allocation.payment_id)
        .outerjoin(Party, Party.id == Payment.party_id)
        .where(counts(), Payment.party_id.is_distinct_from(Due.party_id))
        .order_by(Payment.paid_on)
    )
    if party_ids is not None:
        query = query.where(Due.party_id.in_(party_ids))
    found: dict[int, dict[str, int]] = {}
    for party_id, name, paid_on in session.execute(query):
        found.setdefault(party_id, {})[name] = paid_on.year
    return found
