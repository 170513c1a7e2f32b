"""Load the grants, and read from the ledger what was granted and received."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import join_details
from secretariat.core.structs import Struct
from secretariat.db.column_types import Cents
from secretariat.features.association.queries import load_currency, load_financial_years
from secretariat.features.grants.models import Funder, Grant, GrantFile
from secretariat.features.grants.rows import GrantDeadline, GrantFileRow, GrantPaymentRow, GrantRow
from secretariat.features.grants.rules import compute_grant_period, format_grant_title
from secretariat.features.ledger.models import GrantReceivable, Receivable, ReceivableAdjustment, Split, Transaction
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.conditions import is_booked, select_splits
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind, CategoryKey
from secretariat.features.members.models import Party


class _Award(Struct):
    """The money granted, the part of it that is already settled, and the part that is no longer awaited."""

    granted: Decimal = ZERO
    settled: Decimal = ZERO
    given_up: Decimal = ZERO
    given_up_on: date = date.min


def load_grants(session: Session) -> list[GrantRow]:
    """Load all grants, those of the latest years first."""
    query = select(Grant, Funder.name).join(Funder).order_by(Grant.year_to.desc(), Grant.id.desc())
    records = session.execute(query).all()
    if not records:
        return []

    currency = load_currency(session)
    years = load_financial_years(session)
    awards = _load_awards(session)
    payments = load_grant_payments(session)
    files = defaultdict(list)
    for file in session.scalars(select(GrantFile).order_by(GrantFile.id)):
        files[file.grant_id].append(
            GrantFileRow(id=file.id, name=file.name, digest=file.digest, added_on=file.added_on)
        )

    rows = []
    for grant, funder in records:
        award = awards[grant.id]
        rows.append(
            GrantRow(
                id=grant.id,
                version=grant.version,
                funder_id=grant.funder_id,
                funder=funder,
                purpose=grant.purpose,
                aid=grant.aid,
                year_from=grant.year_from,
                year_to=grant.year_to,
                period=compute_grant_period(years, grant.year_from, grant.year_to),
                asked=grant.asked,
                granted=award.granted or grant.granted_in_kind,
                decided_on=grant.decided_on,
                is_refused=grant.is_refused,
                settled=award.settled,
                given_up=award.given_up,
                given_up_on=award.given_up_on if award.given_up else None,
                report_due_on=grant.report_due_on,
                reported_on=grant.reported_on,
                task=grant.task,
                task_due_on=grant.task_due_on,
                note=grant.note,
                payments=tuple(payment for payment in payments if payment.grant_id == grant.id),
                files=tuple(files[grant.id]),
                currency=currency,
            )
        )
    return rows


def load_grant(session: Session, grant_id: int) -> GrantRow:
    """Load one grant. Raises ``NotFoundError``."""
    for row in load_grants(session):
        if row.id == grant_id:
            return row
    raise NotFoundError(N_("There is no grant {number}. Check the number in the list."), number=grant_id)


def load_grant_deadlines(session: Session, last_on: date) -> list[tuple[GrantRow, GrantDeadline]]:
    """Load what is to do for all grants by a date, earliest first."""
    pairs = [(row, deadline) for row in load_grants(session) for deadline in row.deadlines]
    return sorted((pair for pair in pairs if pair[1].due_on <= last_on), key=lambda pair: pair[1].due_on)


def _load_awards(session: Session) -> defaultdict[int | None, _Award]:
    """Load the awards by grant id. An automatic adjustment is a part given up; a manual one corrects the amount."""
    awards = defaultdict[int | None, _Award](_Award)
    for grant_id, amount in session.execute(select(GrantReceivable.grant_id, GrantReceivable.amount)):
        awards[grant_id].granted += amount

    changes = select(GrantReceivable.grant_id, ReceivableAdjustment).join_from(ReceivableAdjustment, GrantReceivable)
    for grant_id, change in session.execute(changes):
        award = awards[grant_id]
        if change.kind is AdjustmentKind.SETTLED:
            award.settled -= change.amount
        elif change.is_automatic:
            award.given_up -= change.amount
            award.given_up_on = max(award.given_up_on, change.noted_on)
        else:
            award.granted += change.amount
    return awards


def load_grant_income(session: Session) -> list[GrantPaymentRow]:
    """Load what settles a grant or is in the category of grants, oldest first, refunds and bounced cheques included."""
    columns = (
        Transaction.id,
        Transaction.version,
        Transaction.payment_id,
        Receivable.grant_id,
        Transaction.booked_on,
        Transaction.description,
        func.coalesce(Party.name, Transaction.payer).label("payer"),
    )
    totals = (func.min(Split.id).label("split_id"), func.sum(Split.amount, type_=Cents).label("amount"))

    settles_grant = Split.receivable_id.in_(select(GrantReceivable.id).correlate(None))
    query = (
        select_splits(*columns, *totals)
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .outerjoin(Party, Party.id == Transaction.party_id)
        .where(is_booked(), settles_grant | (Split.category_id == load_category_id(session, CategoryKey.GRANTS)))
        .group_by(*columns)
        .order_by(Transaction.booked_on, Transaction.id)
    )

    currency = load_currency(session)
    years = load_financial_years(session)
    titles: dict[int | None, str] = {}
    funders: dict[int | None, str] = {}
    for grant, funder in session.execute(select(Grant, Funder.name).join(Funder)):
        period = compute_grant_period(years, grant.year_from, grant.year_to)
        titles[grant.id] = format_grant_title(grant.purpose, period)
        funders[grant.id] = funder

    return [
        GrantPaymentRow(
            id=row.split_id,
            version=row.version,
            transaction_id=row.id,
            payment_id=row.payment_id,
            grant_id=row.grant_id,
            grant=titles.get(row.grant_id, ""),
            funder=funders.get(row.grant_id, ""),
            paid_on=row.booked_on,
            amount=row.amount,
            payer=row.payer,
            description=row.description,
            currency=currency,
        )
        for row in session.execute(query)
    ]


def load_grant_payments(session: Session) -> list[GrantPaymentRow]:
    """Load the payments that stand, oldest first, each less what went back."""
    payments: dict[tuple[int | None, int], GrantPaymentRow] = {}
    for income in load_grant_income(session):
        key = (income.grant_id, income.payment_id or income.transaction_id)
        first = payments.get(key)
        payments[key] = replace(first, amount=first.amount + income.amount) if first else income
    return [payment for payment in payments.values() if payment.amount]


def load_chargeable_grants(session: Session) -> dict[int, str]:
    """Load by id the title and funder of the grants that were not refused, those of the latest years first."""
    query = select(Grant, Funder.name).join(Funder).where(~Grant.is_refused)
    years = load_financial_years(session)
    names = {}
    for grant, funder in session.execute(query.order_by(Grant.year_to.desc(), Grant.id.desc())):
        period = compute_grant_period(years, grant.year_from, grant.year_to)
        names[grant.id] = join_details(format_grant_title(grant.purpose, period), funder)
    return names
