"""Load the headcounts declared for a campaign and their effect on its dues."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import chain
from typing import Any

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.db.column_types import Cents
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Due, Scale
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active
from secretariat.features.dues.queries.due_balances import load_due_rows
from secretariat.features.dues.queries.enrolments import load_enrollees_by_due
from secretariat.features.dues.queries.rates import load_never_reduced
from secretariat.features.dues.queries.scales import load_scale_lines
from secretariat.features.dues.rows.dues import CampaignRow, DueRow, DuesTotal
from secretariat.features.dues.rows.headcounts import DueHeadcountRow, HeadcountDetail, HeadcountTally
from secretariat.features.dues.rules.headcount_corrections import DueBasis, HeadcountOutcome, get_headcount_date
from secretariat.features.dues.rules.pricing import Enrollee, NeverReduced
from secretariat.features.dues.rules.scale_brackets import find_scale_line, group_lines_by_category
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind
from secretariat.features.members.models import Headcount, Membership, Party
from secretariat.features.members.rules.members import ENDED


def load_headcount_detail(session: Session, campaign: CampaignRow | None, on: date) -> HeadcountDetail:
    """Load the campaign's dues that depend on a headcount, sorted by name, excluding former members."""
    if campaign is None:
        return HeadcountDetail(
            campaign=None, counted_on=on, is_open=False, lines={}, currency=load_currency(session).code
        )
    detail = _load_empty_detail(session, campaign, on)
    in_campaign = Due.campaign_id == campaign.id
    ledger = DuesBalanceSql(on, in_campaign)
    called = session.scalar(ledger.select_dues(func.sum(ledger.amount, type_=Cents)).where(is_due_active(on)))
    return replace(
        _add_rows(session, detail, _load_headcount_records(session, detail, on), on, in_campaign), called=called or ZERO
    )


def load_bracket_changes(
    session: Session, campaign: CampaignRow, on: date, *conditions: ColumnElement[bool]
) -> HeadcountDetail:
    """Load only the dues whose declared headcount falls in a bracket with a different amount."""
    detail = _load_empty_detail(session, campaign, on)
    return _add_changed_rows(session, detail, _load_headcount_records(session, detail, on, *conditions), on)


def load_headcount_tally(session: Session, campaign: CampaignRow, on: date) -> HeadcountTally:
    """Count the headcounts requested, those still missing, and the dues to correct for a campaign."""
    detail = _load_empty_detail(session, campaign, on)
    if all(line.is_flat for lines in detail.lines.values() for line in lines):
        return HeadcountTally()
    records = _load_headcount_records(session, detail, on)
    rows = _add_changed_rows(session, detail, records, on).to_correct
    return HeadcountTally(
        asked_count=len(records),
        silent_count=sum(_get_declared_count(record, detail) is None for record in records.values()),
        to_correct=DuesTotal(amount=sum((row.change for row in rows), ZERO), count=len(rows)),
    )


def _load_empty_detail(session: Session, campaign: CampaignRow, on: date) -> HeadcountDetail:
    return HeadcountDetail(
        campaign=campaign,
        counted_on=min(get_headcount_date(campaign.starts_on, campaign.called_on), on),
        is_open=campaign.is_open and on <= campaign.ends_on,
        lines=group_lines_by_category(load_scale_lines(session, campaign.scale_id).get(campaign.scale_id, ())),
        currency=load_currency(session).code,
    )


def _load_headcount_records(
    session: Session, detail: HeadcountDetail, on: date, *conditions: ColumnElement[bool]
) -> dict[int, Any]:
    """Load by due id the basis of the call, and the member's ``latest`` headcount with its date."""
    assert detail.campaign is not None
    own = (Headcount.party_id == Due.party_id, Headcount.counted_on <= on)
    latest = select(Headcount.count).where(*own).order_by(Headcount.counted_on.desc()).limit(1).correlate(Due)
    day = select(func.max(Headcount.counted_on)).where(*own).correlate(Due)
    query = (
        select(
            Due.id,
            Due.category_id,
            Due.headcount,
            Due.full_amount,
            Scale.late_percent,
            Scale.late_from,
            latest.scalar_subquery().label("latest"),
            day.scalar_subquery().label("counted_on"),
        )
        .select_from(Due)
        .join(Membership, Membership.id == Due.membership_id)
        .join(Scale, Scale.id == detail.campaign.scale_id)
        .where(
            Due.campaign_id == detail.campaign.id,
            Due.bracket != "",
            Due.category_id.in_(detail.lines),
            is_due_active(on),
            Membership.state.not_in(ENDED),
            *conditions,
        )
    )
    return {row.id: row for row in session.execute(query)}


def _get_declared_count(record: Any, detail: HeadcountDetail) -> int | None:
    """Return the declared headcount, or None if it is old and unchanged since the call."""
    is_answer = record.latest is not None and (
        record.counted_on >= detail.counted_on or record.latest != record.headcount
    )
    return int(record.latest) if is_answer else None


def _add_changed_rows(
    session: Session, detail: HeadcountDetail, records: Mapping[int, Any], on: date
) -> HeadcountDetail:
    assert detail.campaign is not None
    changed = {
        id_: record
        for id_, record in records.items()
        if record.latest not in (None, record.headcount)
        and find_scale_line(detail.lines[record.category_id], record.latest, "").amount != record.full_amount
    }
    condition = Due.id.in_(changed) if len(changed) <= MAX_IDS_IN_QUERY else Due.campaign_id == detail.campaign.id
    return _add_rows(session, detail, changed, on, condition) if changed else detail


def _add_rows(
    session: Session, detail: HeadcountDetail, records: Mapping[int, Any], on: date, condition: ColumnElement[bool]
) -> HeadcountDetail:
    dues = load_due_rows(session, on, condition, order_by=(Party.sort_key, Due.id))
    enrollees = load_enrollees_by_due(session, on, condition)
    assert detail.campaign is not None
    whole = load_never_reduced(session, detail.campaign.year, chain.from_iterable(detail.lines.values()))
    rows = (
        _build_row(detail, due, records[due.id], enrollees.get(due.id, ()), whole) for due in dues if due.id in records
    )
    return replace(detail, rows=tuple(rows))


def _build_row(
    detail: HeadcountDetail, due: DueRow, record: Any, enrollees: tuple[Enrollee, ...], never_reduced: NeverReduced
) -> DueHeadcountRow:
    assert detail.campaign is not None
    later = [line for line in due.lines if line.former_headcount is None and not line.is_automatic]
    basis = DueBasis(
        full_amount=due.full_amount,
        reduction_percent=due.reduction_percent,
        prorata=detail.campaign.prorata,
        late_percent=record.late_percent,
        late_from=record.late_from,
        never_reduced=never_reduced,
        enrollees=enrollees,
        starts_on=due.starts_on,
        ends_on=due.ends_on,
        called=due.called,
        is_invoiced=bool(due.invoice),
        tax=_sum_lines(due.lines, AdjustmentKind.VAT),
        by_hand=_sum_lines(later, AdjustmentKind.COMPLEMENT, AdjustmentKind.REDUCTION),
        paid=due.paid,
    )
    row = DueHeadcountRow(
        id=due.party_id,
        due_id=due.id,
        number=due.number,
        name=due.name,
        sort_key=due.sort_key,
        search_key=due.search_key,
        category_id=record.category_id,
        known=due.headcount,
        former_bracket=due.bracket,
        bracket=due.bracket,
        full_amount=due.full_amount,
        price=due.called,
        outcome=HeadcountOutcome.SILENT,
        basis=basis,
    )
    if (declared := _get_declared_count(record, detail)) is None:
        return row
    row = detail.apply_headcount(row, declared)
    if row.outcome is not HeadcountOutcome.SAME or not due.corrections:
        return row
    former_count = due.corrections[0].former_headcount
    return replace(
        row,
        outcome=HeadcountOutcome.CORRECTED,
        known=former_count,
        change=sum((c.amount for c in due.corrections), ZERO),
        former_bracket=find_scale_line(detail.lines[row.category_id], former_count, "").bracket,
    )


def _sum_lines(lines: Sequence[Any], *kinds: AdjustmentKind) -> Decimal:
    return sum((line.amount for line in lines if line.kind in kinds), ZERO)
