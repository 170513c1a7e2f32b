"""Preload each member's open dues and payment habits, so that payment entry never waits for the database."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import search_key
from secretariat.features.dues.models import Allocation, Campaign, Due, Payment
from secretariat.features.dues.queries.balance_sql import LATEST, is_allocation_active, load_instalment_plans
from secretariat.features.dues.queries.payments_and_credits import load_held_amounts, load_open_charges
from secretariat.features.dues.rows.deposit_slips_and_batches import PayerAccount
from secretariat.features.dues.rules import ZERO, apply_allocations
from secretariat.features.dues.rules.expected_payment_and_batch_total import compute_expected_amounts
from secretariat.features.members.models import Party


def load_payer_and_debtor_ids(session: Session, payment_ids: Collection[int], due_ids: Collection[int]) -> set[int]:
    """Load the ids of the parties who made the given payments or owe the given dues."""
    payers = session.scalars(select(Payment.party_id).where(Payment.id.in_(payment_ids)))
    return {*filter(None, payers), *session.scalars(select(Due.party_id).where(Due.id.in_(due_ids)))}


def load_payer_accounts(
    session: Session, on: date, party_ids: Collection[int] | None = None, without: int | None = None
) -> dict[int, PayerAccount]:
    """Load the open dues, expected amount, last bank and other payers of members, by party id.

    Args:
        party_ids: Parties to load; by default all that have any such data.
        without: Id of a payment being corrected, whose allocations are ignored.
    """
    conditions = () if party_ids is None else (Due.party_id.in_(party_ids),)
    reversals: defaultdict[int, Decimal] = defaultdict(Decimal)
    allocations = select(Allocation.due_id, Allocation.amount).where(
        Allocation.payment_id == without, is_allocation_active()
    )
    for due_id, part in session.execute(allocations) if without else ():
        reversals[due_id or 0] -= part
    charges = load_open_charges(session, party_ids, settled=reversals)
    held_amounts = load_held_amounts(session, Payment.id != (without or 0))
    instalments = load_instalment_plans(session, LATEST, *conditions)
    labels = dict(session.execute(select(Campaign.year, Campaign.label)).all())
    references = dict(session.execute(select(Due.id, Due.reference).where(*conditions)).all())
    banks, paid_by = _load_last_banks(session, party_ids), _load_other_payers(session, party_ids)
    accounts = dict.fromkeys(party_ids or (), PayerAccount())
    for party_id in {*charges, *banks, *paid_by}:
        owed = apply_allocations(charges.get(party_id, ()), reversals)
        dues = tuple(due for due in apply_allocations(owed, held_amounts) if due.balance > 0)
        accounts[party_id] = PayerAccount(
            dues=dues,
            owed=sum((due.balance for due in owed), ZERO),
            expected=compute_expected_amounts(dues, instalments, on),
            labels={due.id: labels[due.year] or str(due.year) for due in dues},
            paid_by=paid_by.get(party_id, {}),
            search_key=search_key(*(references[due.id] for due in dues), *paid_by.get(party_id, ())),
        )
        if party_id in banks:
            accounts[party_id] = replace(accounts[party_id], bank=banks[party_id][0], bank_year=banks[party_id][1])
    return accounts


def _load_last_banks(session: Session, party_ids: Collection[int] | None) -> dict[int, tuple[str, int]]:
    """Load the (bank, year) of each member's last cheque, by party id."""
    last = select(func.max(Payment.id)).where(Payment.bank != "", Payment.cancelled_on.is_(None))
    if party_ids is not None:
        last = last.where(Payment.party_id.in_(party_ids))
    query = select(Payment.party_id, Payment.bank, Payment.paid_on)
    query = query.where(Payment.id.in_(last.group_by(Payment.party_id).correlate(None)))
    return {party_id: (bank, paid_on.year) for party_id, bank, paid_on in session.execute(query) if party_id}


def _load_other_payers(session: Session, party_ids: Collection[int] | None) -> dict[int, dict[str, int]]:
    """Load by party id the third parties who paid a member's dues, as {name: latest year}."""
    query = (
        select(Due.party_id, func.coalesce(Party.name, Payment.payer), Payment.paid_on)
        .select_from(Allocation)
        .join(Due, Due.id == Allocation.due_id)
        .join(Payment, Payment.id == Allocation.payment_id)
        .outerjoin(Party, Party.id == Payment.party_id)
        .where(is_allocation_active(), Payment.party_id.is_distinct_from(Due.party_id))
        .order_by(Payment.paid_on)
    )
    if party_ids is not None:
        query = query.where(Due.party_id.in_(party_ids))
    payers: dict[int, dict[str, int]] = {}
    for party_id, name, paid_on in session.execute(query):
        payers.setdefault(party_id, {})[name] = paid_on.year
    return payers
