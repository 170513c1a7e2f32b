"""Load the debts that a statement of account shows, with the lines that say what was asked."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_list, join_details
from secretariat.core.structs import Struct
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.household_dues import is_due_of, load_covered_members
from secretariat.features.dues.queries.other_debts import is_other_debt
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.rows.account_statements import AccountStatementLine
from secretariat.features.dues.rules.settlement import format_year_label
from secretariat.features.ledger.models import Receivable, ReceivableAdjustment, Split, Transaction
from secretariat.features.ledger.queries.conditions import select_splits
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind, TransactionKind

# A reason may be private, so a line gives only the kind of change.
_CHANGE_LABELS = {
    AdjustmentKind.ENTRY_FEE: N_("Entry fee"),
    AdjustmentKind.COMPLEMENT: N_("Additional amount"),
    AdjustmentKind.REDUCTION: N_("Reduction"),
    AdjustmentKind.VAT: N_("VAT"),
}


class StatementDebt(Struct, frozen=True, kw_only=True):
    """Hold a due, a place or a sale.

    As on the other screens, ``held`` is what held cheques cover of it, and ``unpaid`` what is left after them.
    """

    id: int
    year: int
    season: str
    party_ids: frozenset[int]
    lines: tuple[AccountStatementLine, ...]
    unpaid: Decimal
    held: Decimal
    is_coming: bool


def load_statement_debts(
    session: Session, party_ids: Collection[int], names: Mapping[int, str], on: date
) -> list[StatementDebt]:
    """Load the debts of some parties as of a date. ``names`` are, by party id, the only persons who may be named.

    A debt that will be requested later is left out, unless it is an early renewal or money was handed in for it.
    """
    of_parties = is_due_of(party_ids)
    due_ids = select(Due.id).where(of_parties).correlate(None)
    is_own = is_other_debt() & Receivable.party_id.in_(party_ids) & (Receivable.amount >= 0)
    ids = session.scalars(due_ids.union(select(Receivable.id).where(is_own))).all()

    seasons = select(Due.id, Campaign.year, Campaign.label).join(Campaign).where(of_parties)
    due_seasons = {id_: (year, format_year_label(year, label)) for id_, year, label in session.execute(seasons)}
    covered = load_covered_members(session, of_parties)
    changes = _load_changes(session, ids, on)
    refunds = select_splits(Split.receivable_id).where(Transaction.kind == TransactionKind.OTHER, Split.amount < 0)
    refunded_ids = set(session.scalars(refunds.where(Split.receivable_id.in_(ids))))

    ledger = BalanceSql(Receivable, on, Receivable.id.in_(ids))
    query = ledger.select(Receivable, ledger.paid, ledger.held, ledger.balance).order_by(Receivable.id)
    debts = []
    for debt, paid, held, balance in session.execute(query):
        if debt.called_on > on and not (debt.renewed_on or paid or held):
            continue

        debtor_ids = {debt.party_id, *(member.party_id for member in covered.get(debt.id, ()))}
        if debt.id in due_seasons:
            year, season = due_seasons[debt.id]
            subject = pgettext("one year", "Dues")
        else:
            period = load_period(session, debt.starts_on)
            year = period.year
            season = period.label
            subject = debt.description or debt.reference

        debtors = [name for id_, name in names.items() if id_ in debtor_ids and name not in subject]
        label = join_details(subject, format_list(debtors))
        lines = _list_asked_lines(debt, changes[debt.id], label, on)
        if not lines and debt.id in refunded_ids:  # a place that was cancelled on its first day explains its refund
            lines = (AccountStatementLine(on=debt.called_on, label=_("Cancellation: {subject}", subject=label)),)

        covered_amount = min(held, max(balance, ZERO))
        debts.append(
            StatementDebt(
                id=debt.id,
                year=year,
                season=season,
                party_ids=frozenset(debtor_ids),
                lines=lines,
                unpaid=balance - covered_amount,
                held=covered_amount,
                is_coming=debt.called_on > on,
            )
        )
    return debts


def _load_changes(session: Session, ids: Collection[int], on: date) -> dict[int, list[ReceivableAdjustment]]:
    query = select(ReceivableAdjustment).where(
        ReceivableAdjustment.receivable_id.in_(ids), ReceivableAdjustment.noted_on <= on
    )
    changes = defaultdict(list)
    for change in session.scalars(query.order_by(ReceivableAdjustment.noted_on, ReceivableAdjustment.id)):
        changes[change.receivable_id].append(change)
    return changes


def _list_asked_lines(
    debt: Receivable, changes: Sequence[ReceivableAdjustment], label: str, on: date
) -> tuple[AccountStatementLine, ...]:
    """List a debt and its later changes. A mistake is corrected as of its own day, so it leaves no line."""
    first_on = min(debt.called_on, debt.renewed_on or on)
    amounts = {(first_on, label): debt.amount}
    settled = ZERO
    for change in changes:
        if change.kind is AdjustmentKind.SETTLED:
            settled -= change.amount
            continue
        key = (first_on, label)
        if change.noted_on > first_on:
            key = (change.noted_on, join_details(_(_CHANGE_LABELS[change.kind]), label))
        amounts[key] = amounts.get(key, ZERO) + change.amount

    if debt.cancelled_on is not None and debt.cancelled_on <= on:
        key = (first_on, label)
        if debt.cancelled_on > first_on:
            key = (debt.cancelled_on, _("Cancellation: {subject}", subject=label))
        amounts[key] = amounts.get(key, ZERO) + settled - sum(amounts.values(), ZERO)

    lines = [AccountStatementLine(on=day, label=text, asked=asked) for (day, text), asked in amounts.items() if asked]
    if settled:
        lines.append(AccountStatementLine(on=first_on, label=join_details(_("Paid earlier"), label), paid=settled))
    return tuple(lines)
