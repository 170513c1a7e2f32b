"""Who gave its headcount for the latest campaign, and which calls that changes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.dues.reads.debts import dues_where
from secretariat.dues.reads.ledger import Ledger, stands
from secretariat.dues.reads.scales import currency_of, scale_lines
from secretariat.dues.records import Due
from secretariat.dues.rows import CampaignRow, DueRow, Figure
from secretariat.dues.rows.headcounts import HeadcountRow, HeadcountSheet, HeadcountTally
from secretariat.dues.rules import ZERO, LineKind
from secretariat.dues.rules.headcounts import Basis, Outcome, counted_from
from secretariat.dues.rules.scales import by_category, line_for
from secretariat.members.records import Headcount, Membership, Party
from secretariat.members.rules import ENDED
from secretariat.store.types import Cents

_FEW = 500


def headcount_sheet(session: Session, campaign: CampaignRow | None, on: date) -> HeadcountSheet:
    """Every due of a campaign that depends on a headcount, by name; those of members who left apart."""
    if campaign is None:
        return HeadcountSheet(campaign=None, counted_on=on, is_open=False, lines={}, currency=currency_of(session).code)
    frame, own = _frame(session, campaign, on), Due.campaign_id == campaign.id
    ledger = Ledger(on, own)
    called = session.scalar(ledger.dues(func.sum(ledger.amount, type_=Cents)).where(stands(on)))
    return replace(_filled(session, frame, _told(session, frame, on), on, own), called=called or ZERO)


def changed_calls(session: Session, campaign: CampaignRow, on: date, *which: ColumnElement[bool]) -> HeadcountSheet:
    """The same of the dues whose headcount is in a bracket of another amount only."""
    frame = _frame(session, campaign, on)
    return _changed(session, frame, _told(session, frame, on, *which), on)


def headcount_tally(session: Session, campaign: CampaignRow, on: date) -> HeadcountTally:
    """How many were asked, how many did not answer, and the calls to correct."""
    frame = _frame(session, campaign, on)
    if all(line.is_flat for lines in frame.lines.values() for line in lines):
        return HeadcountTally()
    told = _told(session, frame, on)
    rows = _changed(session, frame, told, on).to_correct
    return HeadcountTally(
        asked_count=len(told),
        silent_count=sum(_declared(each, frame) is None for each in told.values()),
        to_correct=Figure(amount=sum((row.change for row in rows), ZERO), count=len(rows)),
    )


def _frame(session: Session, campaign: CampaignRow, on: date) -> HeadcountSheet:
    return HeadcountSheet(
        campaign=campaign,
        counted_on=min(counted_from(campaign.starts_on, campaign.called_on), on),
        is_open=campaign.is_open and on <= campaign.ends_on,
        lines=by_category(scale_lines(session, campaign.scale_id).get(campaign.scale_id, ())),
        currency=currency_of(session).code,
    )


def _told(session: Session, frame: HeadcountSheet, on: date, *which: ColumnElement[bool]) -> dict[int, Any]:
    """By due: what it was called with, and the ``latest`` headcount of its member with the day it was counted on."""
    assert frame.campaign is not None
    own = (Headcount.party_id == Due.party_id, Headcount.counted_on <= on)
    latest = select(Headcount.count).where(*own).order_by(Headcount.counted_on.desc()).limit(1).correlate(Due)
    day = select(func.max(Headcount.counted_on)).where(*own).correlate(Due)
    query = (
        select(
            Due.id,
            Due.category_id,
            Due.headcount,
            Due.full_amount,
            Membership.joined_on,
            latest.scalar_subquery().label("latest"),
            day.scalar_subquery().label("counted_on"),
        )
        .join(Membership, Membership.id == Due.membership_id)
        .where(
            Due.campaign_id == frame.campaign.id,
            Due.bracket != "",
            Due.category_id.in_(frame.lines),
            stands(on),
            Membership.state.not_in(ENDED),
            *which,
        )
    )
    return {row.id: row for row in session.execute(query)}


def _declared(told: Any, frame: HeadcountSheet) -> int | None:
    """An older headcount is no answer, unless it was put right since the call."""
    is_answer = told.latest is not None and (told.counted_on >= frame.counted_on or told.latest != told.headcount)
    return int(told.latest) if is_answer else None


def _changed(session: Session, frame: HeadcountSheet, told: Mapping[int, Any], on: date) -> HeadcountSheet:
    assert frame.campaign is not None
    changed = {
        id_: each
        for id_, each in told.items()
        if each.latest not in (None, each.headcount)
        and line_for(frame.lines[each.category_id], each.latest, "").amount != each.full_amount
    }
    which = Due.id.in_(changed) if len(changed) <= _FEW else Due.campaign_id == frame.campaign.id
    return _filled(session, frame, changed, on, which) if changed else frame


def _filled(
    session: Session, frame: HeadcountSheet, told: Mapping[int, Any], on: date, which: ColumnElement[bool]
) -> HeadcountSheet:
    dues = dues_where(session, on, which, by=(Party.sort_key, Due.id))
    return replace(frame, rows=tuple(_row(frame, due, told[due.id]) for due in dues if due.id in told))


def _row(frame: HeadcountSheet, due: DueRow, told: Any) -> HeadcountRow:
    assert frame.campaign is not None
    later = [line for line in due.lines[bool(due.reduction) :] if line.former_headcount is None]
    basis = made_from(
        Basis,
        due,
        prorata=frame.campaign.prorata,
        joined_on=told.joined_on,
        is_invoiced=bool(due.invoice),
        tax=_of(due.lines, LineKind.VAT),
        by_hand=_of(later, LineKind.COMPLEMENT, LineKind.REDUCTION),
    )
    row = made_from(
        HeadcountRow,
        due,
        id=due.party_id,
        due_id=due.id,
        category_id=told.category_id,
        known=due.headcount,
        former_bracket=due.bracket,
        price=due.called,
        outcome=Outcome.SILENT,
        basis=basis,
    )
    if (declared := _declared(told, frame)) is None:
        return row
    row = frame.at(row, declared)
    if row.outcome is not Outcome.SAME or not due.corrections:
        return row
    known = due.corrections[0].former_headcount
    return replace(
        row,
        outcome=Outcome.CORRECTED,
        known=known,
        change=sum((c.amount for c in due.corrections), ZERO),
        former_bracket=line_for(frame.lines[row.category_id], known, "").bracket,
    )


def _of(lines: Sequence[Any], *kinds: LineKind) -> Decimal:
    return sum((line.amount for line in lines if line.kind in kinds), ZERO)
