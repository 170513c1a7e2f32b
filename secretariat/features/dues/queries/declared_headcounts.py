"""Load the headcounts declared for a campaign and their effect on its dues."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import chain
from typing import NamedTuple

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
from secretariat.features.dues.rows.campaigns import CampaignRow
from secretariat.features.dues.rows.dues import DueChange, DueRow, DuesTotal
from secretariat.features.dues.rows.headcounts import DueHeadcountRow, HeadcountDetail, HeadcountTally
from secretariat.features.dues.rules.headcount_corrections import DueBasis, HeadcountOutcome, get_headcount_date
from secretariat.features.dues.rules.pricing import Enrollee, NeverReduced
from secretariat.features.dues.rules.scale_brackets import find_scale_line, group_lines_by_category
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind
from secretariat.features.members.models import Headcount, Membership, Party
from secretariat.features.members.rules.members import ENDED


class _HeadcountRecord(NamedTuple):
    """Hold the basis on which a due was called, and its member's latest headcount, if any."""

    due_id: int
    category_id: int
    called_count: int | None
    full_amount: Decimal
    late_percent: int | None
    late_from: date | None
    latest_count: int | None
    counted_on: date | None  # the date of ``latest_count``

    def find_declared_count(self, answers_from: date) -> int | None:
        """Return the latest headcount, or None if it is older than ``answers_from`` and unchanged since the call."""
        is_recent = self.counted_on is not None and self.counted_on >= answers_from
        return self.latest_count if is_recent or self.latest_count != self.called_count else None


def load_headcount_detail(session: Session, campaign: CampaignRow | None, on: date) -> HeadcountDetail:
    """Load the campaign's dues that depend on a headcount, sorted by name, excluding former members."""
    if campaign is None:
        return HeadcountDetail(
            campaign=None, counted_on=on, is_open=False, lines={}, currency=load_currency(session).code
        )

    loader = _HeadcountLoader(session, campaign, on)
    in_campaign = Due.campaign_id == campaign.id
    ledger = DuesBalanceSql(on, in_campaign)
    called = session.scalar(ledger.select_dues(func.sum(ledger.amount, type_=Cents)).where(is_due_active(on)))
    return replace(loader.load_detail(loader.load_records(), in_campaign), called=called or ZERO)


def load_bracket_changes(
    session: Session, campaign: CampaignRow, on: date, *conditions: ColumnElement[bool]
) -> HeadcountDetail:
    """Load only the dues whose declared headcount falls in a bracket with a different amount."""
    loader = _HeadcountLoader(session, campaign, on)
    return loader.load_detail_of_changes(loader.load_records(*conditions))


def load_headcount_tally(session: Session, campaign: CampaignRow, on: date) -> HeadcountTally:
    """Count the headcounts requested, those still missing, and the dues to correct for a campaign."""
    loader = _HeadcountLoader(session, campaign, on)
    detail = loader.empty_detail
    if all(line.is_flat for lines in detail.lines.values() for line in lines):
        return HeadcountTally()

    records = loader.load_records()
    rows = loader.load_detail_of_changes(records).to_correct
    return HeadcountTally(
        asked_count=len(records),
        silent_count=sum(record.find_declared_count(detail.counted_on) is None for record in records.values()),
        to_correct=DuesTotal(amount=sum((row.change for row in rows), ZERO), count=len(rows)),
    )


class _HeadcountLoader:
    """Load the headcounts of one campaign as of a date. ``empty_detail`` holds all but the rows and the total."""

    def __init__(self, session: Session, campaign: CampaignRow, on: date) -> None:
        self._session = session
        self._campaign = campaign
        self._on = on
        self._lines = group_lines_by_category(load_scale_lines(session, campaign.scale_id).get(campaign.scale_id, ()))
        self.empty_detail = HeadcountDetail(
            campaign=campaign,
            counted_on=min(get_headcount_date(campaign.starts_on, campaign.called_on), on),
            is_open=campaign.is_open and on <= campaign.ends_on,
            lines=self._lines,
            currency=load_currency(session).code,
        )

    def load_records(self, *conditions: ColumnElement[bool]) -> dict[int, _HeadcountRecord]:
        """Load by due id the records of current members' dues that have a bracket and match the conditions."""
        of_member = (Headcount.party_id == Due.party_id, Headcount.counted_on <= self._on)
        latest = select(Headcount.count).where(*of_member).order_by(Headcount.counted_on.desc()).limit(1).correlate(Due)
        counted_on = select(func.max(Headcount.counted_on)).where(*of_member).correlate(Due)

        query = (
            select(
                Due.id,
                Due.category_id,
                Due.headcount,
                Due.full_amount,
                Scale.late_percent,
                Scale.late_from,
                latest.scalar_subquery(),
                counted_on.scalar_subquery(),
            )
            .select_from(Due)
            .join(Membership, Membership.id == Due.membership_id)
            .join(Scale, Scale.id == self._campaign.scale_id)
            .where(
                Due.campaign_id == self._campaign.id,
                Due.bracket != "",
                Due.category_id.in_(self._lines),
                is_due_active(self._on),
                Membership.state.not_in(ENDED),
                *conditions,
            )
        )
        records = map(_HeadcountRecord._make, self._session.execute(query))
        return {record.due_id: record for record in records}

    def load_detail(self, records: Mapping[int, _HeadcountRecord], condition: ColumnElement[bool]) -> HeadcountDetail:
        """Load the detail with one row per record. ``condition`` must match at least their dues."""
        dues = load_due_rows(self._session, self._on, condition, order_by=(Party.sort_key, Due.id))
        enrollees = load_enrollees_by_due(self._session, self._on, condition)
        never_reduced = load_never_reduced(
            self._session, self._campaign.year, chain.from_iterable(self._lines.values())
        )

        rows = []
        for due in dues:
            if due.id in records:
                basis = self._build_basis(due, records[due.id], enrollees.get(due.id, ()), never_reduced)
                rows.append(self._build_row(due, records[due.id], basis))
        return replace(self.empty_detail, rows=tuple(rows))

    def load_detail_of_changes(self, records: Mapping[int, _HeadcountRecord]) -> HeadcountDetail:
        """Load the detail with only the records whose latest headcount gives another amount."""
        changed = {due_id: record for due_id, record in records.items() if self._changes_amount(record)}
        if not changed:
            return self.empty_detail

        condition = Due.id.in_(changed) if len(changed) <= MAX_IDS_IN_QUERY else Due.campaign_id == self._campaign.id
        return self.load_detail(changed, condition)

    def _changes_amount(self, record: _HeadcountRecord) -> bool:
        if record.latest_count in (None, record.called_count):
            return False
        return find_scale_line(self._lines[record.category_id], record.latest_count, "").amount != record.full_amount

    def _build_basis(
        self, due: DueRow, record: _HeadcountRecord, enrollees: tuple[Enrollee, ...], never_reduced: NeverReduced
    ) -> DueBasis:
        manual_lines = [line for line in due.lines if line.former_headcount is None and not line.is_automatic]
        return DueBasis(
            full_amount=due.full_amount,
            reduction_percent=due.reduction_percent,
            prorata=self._campaign.prorata,
            late_percent=record.late_percent,
            late_from=record.late_from,
            never_reduced=never_reduced,
            enrollees=enrollees,
            starts_on=due.starts_on,
            ends_on=due.ends_on,
            called=due.called,
            is_invoiced=bool(due.invoice),
            tax=_sum_lines(due.lines, AdjustmentKind.VAT),
            by_hand=_sum_lines(manual_lines, AdjustmentKind.COMPLEMENT, AdjustmentKind.REDUCTION),
            paid=due.paid,
        )

    def _build_row(self, due: DueRow, record: _HeadcountRecord, basis: DueBasis) -> DueHeadcountRow:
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
        declared = record.find_declared_count(self.empty_detail.counted_on)
        if declared is None:
            return row

        row = self.empty_detail.apply_headcount(row, declared)
        if row.outcome is not HeadcountOutcome.SAME or not due.corrections:
            return row

        # The due has been corrected already, so the row shows what it was before.
        former_count = due.corrections[0].former_headcount
        return replace(
            row,
            outcome=HeadcountOutcome.CORRECTED,
            known=former_count,
            change=sum((correction.amount for correction in due.corrections), ZERO),
            former_bracket=find_scale_line(self._lines[row.category_id], former_count, "").bracket,
        )


def _sum_lines(lines: Sequence[DueChange], *kinds: AdjustmentKind) -> Decimal:
    return sum((line.amount for line in lines if line.kind in kinds), ZERO)
