"""Find the income of a period that counts with its tax, for want of an invoice or of a price typed before tax."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator
from decimal import Decimal

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.features.closing.rows import ClosingIssue, ClosingIssueKind
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.scales import select_taxed_dues
from secretariat.features.ledger.models import Invoice, InvoiceItem, Receivable, ReceivableAdjustment
from secretariat.features.ledger.queries.accounts import load_category_rows
from secretariat.features.ledger.queries.entries import load_entries, load_period_basis
from secretariat.features.ledger.queries.invoices import load_initial_dues_taxation, select_invoiced, select_invoiced_on
from secretariat.features.ledger.rules.entries import TargetKind
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind, ReceivableKind
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.models import Party


def iter_uninvoiced_issues(session: Session, span: AccountingPeriod) -> Iterator[ClosingIssue]:
    """Yield an issue for each taxed category whose income includes debts that had no invoice at the period's end."""
    category_ids = _load_taxed_category_ids(session, span)
    if not category_ids:
        return

    income = _load_income_by_receivable(session, span, category_ids)
    with_tax_line = select(ReceivableAdjustment.receivable_id).filter_by(kind=AdjustmentKind.VAT)
    query = (
        select(Receivable.finance_category_id, Receivable.id, func.coalesce(Party.name, Receivable.counterparty))
        .outerjoin(Party, Party.id == Receivable.party_id)
        .where(
            Receivable.finance_category_id.in_(category_ids),
            Receivable.kind != ReceivableKind.GRANT,
            Receivable.id.not_in(select_invoiced_on(span.last_on)),
            Receivable.id.not_in(with_tax_line),
            Receivable.taxation.is_(None),
        )
        .order_by(Receivable.id)
    )

    debtors_by_category: defaultdict[int | None, dict[int, str]] = defaultdict(dict)
    for category_id, receivable_id, name in session.execute(query):
        if income.get(receivable_id, ZERO) > 0:
            debtors_by_category[category_id][receivable_id] = name

    for category in load_category_rows(session):
        debtors = debtors_by_category[category.id]
        if not debtors:
            continue

        yield ClosingIssue(
            lack=ClosingIssueKind.UNINVOICED,
            count=len(debtors),
            amount=sum((income[receivable_id] for receivable_id in debtors), ZERO),
            account=category.name,
            receivable_ids=tuple(debtors),
            debtors=tuple(dict.fromkeys(filter(None, debtors.values()))),
        )


def _load_taxed_category_ids(session: Session, span: AccountingPeriod) -> set[int]:
    """Load the categories in which a debt of this period or an earlier one is taxed."""
    invoiced = select_invoiced(InvoiceItem.receivable_id).where(Invoice.tax != 0)
    is_taxed: ColumnElement[bool] = Receivable.id.in_(invoiced) | Receivable.taxation.is_not(None)
    is_taxed |= Receivable.id.in_(select_taxed_dues().with_only_columns(Due.id).correlate(None))
    if load_initial_dues_taxation(session) is not None:
        is_taxed |= Receivable.kind == ReceivableKind.DUE

    query = select(Receivable.finance_category_id).where(is_taxed, Receivable.starts_on <= span.last_on)
    return set(filter(None, session.scalars(query.distinct())))


def _load_income_by_receivable(
    session: Session, span: AccountingPeriod, category_ids: Collection[int]
) -> dict[int, Decimal]:
    """Load what each receivable adds to some categories in the financial report of a period."""
    basis = load_period_basis(session, span.last_on)
    income: dict[int, Decimal] = {}
    for entry in load_entries(session, basis, span.last_on, first_on=span.first_on, category_ids=category_ids):
        for target, amount, receivable_id, *_links in entry.postings:
            if receivable_id is not None and target.kind is TargetKind.CATEGORY and target.id in category_ids:
                income[receivable_id] = income.get(receivable_id, ZERO) - amount
    return income
