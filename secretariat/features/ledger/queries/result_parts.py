"""Divide a year's result among its classes and events, and find what its supplements and grants come to."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency, load_enabled_features
from secretariat.features.ledger.hookspecs import DUE_LINES, EVENT_NAMES, GRANT_NAMES, SUPPLEMENT_COUNTS
from secretariat.features.ledger.models import FinanceCategory, LockedPart
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rows.financial_report import PartFigures, ResultBreakdown, SupplementFigures
from secretariat.features.ledger.rules.entries import BookEntry, Posting, PostingTarget, TargetKind
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, CategoryKey, CategoryKind
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.ledger.rules.result_parts import (
    GENERAL_RUNNING,
    DueLines,
    ResultPart,
    divide_amount,
    find_part,
    spread_dues,
)
from secretariat.features.members.models import Activity
from secretariat.features.members.queries.dues_options import load_class_names


def load_part_choices(session: Session, event_names: Mapping[int, str]) -> tuple[tuple[ResultPart, str], ...]:
    """List the classes, then some events, with their names."""
    classes = ((ResultPart(activity_id=id_), name) for id_, name in load_class_names(session).items())
    return (*classes, *((ResultPart(event_id=id_), name) for id_, name in event_names.items()))


def load_grant_names(session: Session) -> dict[int, str]:
    """Load by id the grants that an expense can be charged to; none while that feature is off."""
    loaders = GRANT_NAMES.enabled(load_enabled_features(session))
    return {id_: name for load_names in loaders for id_, name in load_names(session).items()}


def load_spread_entries(session: Session, history: Sequence[BookEntry], period: AccountingPeriod) -> list[BookEntry]:
    """Return a period's entries with the income of each due spread over the lines that it has on the last day.

    ``history`` has those entries, and at least the earlier ones of their dues.
    """
    entries = [entry for entry in history if entry.on >= period.first_on]
    if session.scalar(select(Activity.id).limit(1)) is None:
        return entries

    ids = {posting.receivable_id for posting in _iter_category_postings(entries) if posting.receivable_id}
    earlier_totals: defaultdict[tuple[int | None, PostingTarget], Decimal] = defaultdict(lambda: ZERO)
    for posting in _iter_category_postings(entry for entry in history if entry.on < period.first_on):
        if posting.receivable_id in ids:
            earlier_totals[posting.receivable_id, posting.target] += posting.amount

    currency = load_currency(session)
    lines = _load_due_lines(session, ids, period.last_on)
    earlier_ids = {due_id for due_id, _target in earlier_totals if due_id}
    earlier_lines = _load_due_lines(session, earlier_ids, period.day_before) if earlier_ids else {}
    brought_forward = {
        (due_id, target): divide_amount(total, earlier_lines.get(due_id), currency)
        for (due_id, target), total in earlier_totals.items()
        if due_id in lines or due_id in earlier_lines
    }
    return list(spread_dues(entries, lines, brought_forward, currency))


def _load_due_lines(session: Session, receivable_ids: Collection[int], on: date) -> dict[int | None, DueLines]:
    return {id_: lines for load in DUE_LINES.all() for id_, lines in load(session, receivable_ids, on).items()}


def load_charged_entries(session: Session, entries: Sequence[BookEntry], grant_id: int) -> list[BookEntry]:
    """Return the entries that charge expenses to a grant, with those postings only.

    What is given up of the grant itself is an expense too, but not one that it pays for.
    """
    query = select(FinanceCategory.id).filter_by(kind=CategoryKind.EXPENSE)
    category_ids = set(session.scalars(query)) - {load_category_id(session, CategoryKey.BAD_DEBTS)}
    targets = {PostingTarget(TargetKind.CATEGORY, category_id) for category_id in category_ids}

    charged = []
    for entry in entries:
        if postings := tuple(one for one in entry.postings if one.grant_id == grant_id and one.target in targets):
            charged.append(entry._replace(postings=postings))
    return charged


def load_result_breakdown(
    session: Session, period: AccountingPeriod, basis: AccountingBasis, history: Sequence[BookEntry]
) -> ResultBreakdown:
    """Load the parts and the supplements of a period from the entries, on a basis, up to its end."""
    entries = load_spread_entries(session, history, period)
    return ResultBreakdown(
        parts=_load_parts(session, entries), supplements=_load_supplements(session, period, basis, entries)
    )


def load_locked_breakdown(session: Session, period: AccountingPeriod) -> ResultBreakdown | None:
    """Load what was stored when a financial year was locked, or None."""
    rows = session.scalars(select(LockedPart).filter_by(ends_on=period.last_on).order_by(LockedPart.id)).all()
    if not rows:
        return None

    parts = []
    supplements = []
    for row in rows:
        if row.supplement_count is None:
            part = ResultPart(row.event_id, row.activity_id)
            parts.append(PartFigures(part=part, name=row.name, income=row.income, expenses=row.expenses))
        else:
            supplements.append(SupplementFigures(name=row.name, count=row.supplement_count, collected=row.income))
    return ResultBreakdown(parts=tuple(parts), supplements=tuple(supplements), is_stored=True)


def _iter_category_postings(entries: Iterable[BookEntry]) -> Iterator[Posting]:
    for entry in entries:
        for posting in entry.postings:
            if posting.target.kind is TargetKind.CATEGORY:
                yield posting


def _load_parts(session: Session, entries: Sequence[BookEntry]) -> tuple[PartFigures, ...]:
    """Add up the classes, then the events, that have income or expenses, and always the general running."""
    class_names = load_class_names(session)
    expense_ids = set(session.scalars(select(FinanceCategory.id).filter_by(kind=CategoryKind.EXPENSE)))
    income: defaultdict[ResultPart, Decimal] = defaultdict(lambda: ZERO)
    expenses: defaultdict[ResultPart, Decimal] = defaultdict(lambda: ZERO)
    for posting in _iter_category_postings(entries):
        if posting.target.id in expense_ids:
            expenses[find_part(posting, class_names)] += posting.amount
        else:
            income[find_part(posting, class_names)] -= posting.amount

    event_names = {id_: name for load_names in EVENT_NAMES.all() for id_, name in load_names(session).items()}
    names = {part: name for part, name in load_part_choices(session, event_names) if income[part] or expenses[part]}
    names[GENERAL_RUNNING] = ""
    return tuple(
        PartFigures(part=part, name=name, income=income[part], expenses=expenses[part]) for part, name in names.items()
    )


def _load_supplements(
    session: Session, period: AccountingPeriod, basis: AccountingBasis, spread_entries: Sequence[BookEntry]
) -> tuple[SupplementFigures, ...]:
    query = select(Activity.id, Activity.name).where(Activity.is_supplement).order_by(Activity.position, Activity.id)
    names = dict(session.execute(query).all())
    if not names:
        return ()

    dues_id = load_category_id(session, CategoryKey.DUES)
    if basis is not AccountingBasis.CASH:  # what is collected is what the cash basis counts
        paid = load_entries(
            session,
            AccountingBasis.CASH,
            period.last_on,
            first_on=period.first_on,
            category_ids=[dues_id],
            with_history=True,
        )
        spread_entries = load_spread_entries(session, paid, period)

    collected: defaultdict[int | None, Decimal] = defaultdict(lambda: ZERO)
    for posting in _iter_category_postings(spread_entries):
        if posting.target.id == dues_id:
            collected[posting.activity_id] -= posting.amount

    counts: dict[int, int] = {}
    for count in SUPPLEMENT_COUNTS.all():
        counts |= count(session, period)
    return tuple(
        SupplementFigures(name=name, count=counts.get(id_, 0), collected=collected[id_])
        for id_, name in names.items()
        if id_ in counts or collected[id_]
    )
