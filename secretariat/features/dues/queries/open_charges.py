"""Load what was asked and received for dues, in the form that allocating a payment needs."""

from __future__ import annotations

from collections.abc import Collection
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import bindparam, case, func, type_coerce
from sqlalchemy.orm import Session

from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import Query, bind_ids, cache_statement
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active
from secretariat.features.dues.queries.household_dues import is_due_of, is_shared_due, load_covered_members
from secretariat.features.dues.rules.payment_season import PaymentSeason
from secretariat.features.dues.rules.settlement import Charge
from secretariat.features.ledger.models import (
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.conditions import is_held, select_splits
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    TransactionKind,
)


class CalledDueTotals(NamedTuple):
    """Hold what was asked and received for a due of the season that starts in ``year``. Held cheques count."""

    party_id: int
    year: int
    id: int
    amount: Decimal
    received: Decimal
    ever: Decimal  # the total received, including the payments cancelled since
    mark: Decimal  # settled before the import, and no part of ``amount``


def load_open_charges(
    session: Session,
    party_ids: Collection[int | None] | None = None,
    due_ids: Collection[int] = (),
    *,
    settled: Collection[int] = (),
    with_covered: bool = False,
    season: PaymentSeason | None = None,
) -> dict[int, tuple[Charge, ...]]:
    """Load the dues with an outstanding balance, by party id, oldest first.

    Args:
        party_ids: Parties to load; all by default.
        due_ids: Dues to load besides those of ``party_ids``.
        settled: Ids of dues to include even if fully paid.
        with_covered: Also list a household's due under each member whom it covers, not only under its holder.
        season: That of a payment, to load the marks that it may replace besides those of ``due_ids``. Money that comes
            after a marked season is not what was paid before the import, unless it names that season.
    """
    query = _select_open_charges(is_narrowed=party_ids is not None, with_covered=with_covered)
    parameters = {
        "party_ids": list(party_ids or ()),
        "due_ids": list(due_ids),
        "settled_ids": list(settled),
        "paid_on": season.paid_on if season else None,
        "year": season.year if season else None,
    }
    rows = session.execute(query, parameters).all()

    covered = {}
    if with_covered and any(is_shared for *_columns, is_shared in rows):
        conditions = () if party_ids is None else (is_due_of(party_ids) | Due.id.in_(due_ids),)
        covered = load_covered_members(session, *conditions)

    charges: dict[int, list[Charge]] = {}
    for party_id, id_, year, amount, called_on, due_on, starts_on, ends_on, paid, marked, _is_shared in rows:
        charge = Charge(
            id=id_,
            year=year,
            amount=amount,
            called_on=called_on,
            due_on=due_on,
            starts_on=starts_on,
            ends_on=ends_on,
            paid=paid,
            mark=marked,
        )
        for debtor_id in (party_id, *(member.party_id for member in covered.get(id_, ()))):
            charges.setdefault(debtor_id, []).append(charge)
    return {party_id: tuple(party_charges) for party_id, party_charges in charges.items()}


@cache_statement
def _select_open_charges(*, is_narrowed: bool, with_covered: bool) -> Query:
    """Build the query of :func:`load_open_charges`, which every payment runs."""
    party_ids = bind_ids("party_ids")
    is_named = Due.id.in_(bind_ids("due_ids"))
    conditions = []
    if is_narrowed:
        of_parties = is_due_of(party_ids) if with_covered else Due.party_id.in_(party_ids)
        conditions.append(of_parties | is_named)

    # Without a season both parameters are NULL, which matches nothing.
    has_payable_mark = is_named | (Due.ends_on >= bindparam("paid_on")) | (Campaign.year == bindparam("year"))
    ledger = DuesBalanceSql(LATEST, *conditions)
    mark = type_coerce(case((has_payable_mark, ledger.mark), else_=0), Cents)
    return (
        ledger.select_dues(
            Due.party_id,
            Due.id,
            Campaign.year,
            ledger.amount,
            Due.called_on,
            Due.due_on,
            Due.starts_on,
            Due.ends_on,
            ledger.paid,
            mark,
            is_shared_due(),
        )
        .where(is_due_active(), (ledger.amount + mark > ledger.paid) | Due.id.in_(bind_ids("settled_ids")))
        .order_by(Due.due_on, Due.id)
    )


def load_called_dues(session: Session, years: Collection[int]) -> dict[tuple[int, int], CalledDueTotals]:
    """Load the uncancelled dues of the seasons that start in ``years``, keyed by (party id, starting year)."""
    total = select_splits(func.coalesce(func.sum(Split.amount), 0, type_=Cents)).where(Split.receivable_id == Due.id)
    ever = total.where(Transaction.kind != TransactionKind.REVERSAL)
    held = total.where(is_held()).correlate(Due).scalar_subquery()

    ledger = DuesBalanceSql()
    query = ledger.select_dues(
        Due.party_id,
        Campaign.year,
        Due.id,
        ledger.amount,
        ledger.paid + held,
        ever.correlate(Due).scalar_subquery(),
        ledger.mark,
    ).where(is_due_active(), Campaign.year.in_(years))
    return {(due.party_id, due.year): due for due in map(CalledDueTotals._make, session.execute(query))}
