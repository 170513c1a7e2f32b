"""Calling dues: campaigns, late joiners, single dues, and the end of a year."""

from __future__ import annotations

from datetime import date, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import select

from secretariat.association.actions import Actions, reading
from secretariat.association.reads import time_zone
from secretariat.association.records import Association
from secretariat.association.rules import YearKind, membership_period
from secretariat.base.dates import add_months
from secretariat.base.errors import Refusal
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.base.progress import Progress
from secretariat.dues import reads
from secretariat.dues.commands import CallDues, CallMissing, CloseCampaign, MarkCallsSent
from secretariat.dues.reads.calls import Plan, Terms
from secretariat.dues.reads.debtors import reminders_stamp
from secretariat.dues.reads.ledger import LATEST, Ledger, stands
from secretariat.dues.reads.payments import credits_of
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Campaign, Due, DueLine, Scale
from secretariat.dues.rows import CampaignDraft, CampaignPreview, CampaignSheet
from secretariat.dues.rules import TERM, LineKind, Prorata
from secretariat.dues.rules.reminders import CALL, NOTICE, REMINDER
from secretariat.dues.service.payments import spend
from secretariat.mailing.records import Mailing, Message
from secretariat.store.units import WriteUnit

_BLOCK = 5_000


class YearCalled(Refusal):
    """The dues of the year were called already."""


class YearClosed(Refusal):
    """The year is closed: nothing is called for it any more."""


class NobodyToCall(Refusal):
    """No member is left to call."""


class RemindedMeanwhile(Refusal):
    """Reminders were written since those to be sent were read: some members would get two."""


class CampaignActions(Actions):
    """Campaigns and their dues."""

    campaign_after = reading(reads.campaign_after)

    def campaign_sheet(self, year: int | None = None, on: date | None = None) -> CampaignSheet:
        """The campaign of a year (the latest by default) as it stands on a day (today by default)."""
        with self._store.read() as unit:
            return reads.campaign_sheet(unit.session, year, on or self._today(unit))

    def campaign_draft(self, year: int | None = None) -> CampaignDraft:
        """What a year's campaign starts from: the scale in force, a due date; by default the year after the latest.

        Raises ``YearCalled`` when that one is still to come.
        """
        with self._store.read() as unit:
            session = unit.session
            campaigns = reads.campaign_rows(session)
            scales = reads.scale_rows(session)
            kind, month = session.execute(select(Association.year_kind, Association.year_start_month)).first() or (
                YearKind.CIVIL,
                1,
            )
            now = self._today(unit)
            if year is None and campaigns and campaigns[0].starts_on > now:
                raise _called_already(campaigns[0].label)
            if year is not None:
                day = date(year, 12, 31)
            else:
                day = campaigns[0].ends_on + timedelta(days=1) if campaigns else now
            period = membership_period(kind, month, day)
            in_force = (row for row in scales if row.effective_on <= period.starts_on)
            scale = next(in_force, scales[-1] if scales else None)
            due_on = add_months(period.starts_on, 2) - timedelta(days=1)
            return made_from(
                CampaignDraft,
                period,
                called_on=now,
                due_on=max(due_on, now + TERM),
                scale_id=scale.id if scale else None,
                prorata=scale.prorata if scale else Prorata.NONE,
                scales=scales,
                currency=currency_of(session).code,
            )

    def campaign_preview(self, command: CallDues) -> CampaignPreview:
        """Whom the campaign would call and for how much, and whom it cannot call; nothing is written."""
        with self._store.read() as unit:
            return reads.plan_calls(unit.session, _terms(command)).preview()

    def missing_preview(self, command: CallMissing) -> CampaignPreview:
        """Whom a campaign that exists would still call."""
        with self._store.read() as unit:
            terms = called_again(unit.get(Campaign, command.campaign_id), command)
            return reads.plan_calls(unit.session, terms).preview()

    def call_dues(self, command: CallDues, progress: Progress | None = None) -> int:
        """Raise the year's dues of all active members in one step; the campaign's id.

        Honorary members and those whose scale is at zero owe nothing and get no due; members who cannot be called
        are those of :meth:`campaign_preview`. Raises ``YearCalled``, ``NobodyToCall``.
        """
        with self._store.write(N_("Dues {year} called"), year=command.label or str(command.year)) as unit:
            if unit.session.scalar(select(Campaign.id).where(Campaign.year == command.year)) is not None:
                raise _called_already(str(command.year))
            unit.get(Scale, command.scale_id)
            plan = reads.plan_calls(unit.session, _terms(command))
            campaign = unit.save(Campaign, None, command)
            raise_dues(unit, campaign, plan, command.called_on, progress)
            return campaign.id

    def call_missing(self, command: CallMissing, progress: Progress | None = None) -> int:
        """Call the members a campaign has not called yet; how many. Raises ``YearClosed``, ``NobodyToCall``."""
        with self._store.write(N_("Dues called")) as unit:
            campaign = _open_campaign(unit, command.campaign_id)
            plan = reads.plan_calls(unit.session, called_again(campaign, command))
            unit.label(
                N_("Dues {year} called from one more member")
                if len(plan.dues) == 1
                else N_("Dues {year} called from {count} more members"),
                year=campaign.label or str(campaign.year),
                count=len(plan.dues),
            )
            raise_dues(unit, campaign, plan, command.called_on, progress)
            return len(plan.dues)

    def mark_calls_sent(self, command: MarkCallsSent) -> None:
        """Note that the calls left the house: the campaign is then corrected due by due, no longer undone."""
        with self._store.write(N_("Calls sent")) as unit:
            campaign = unit.load(Campaign, command.id, command.version)
            unit.label(N_("Calls of {year} marked as sent"), year=campaign.label or str(campaign.year))
            campaign.sent_on = command.sent_on

    def close_campaign(self, command: CloseCampaign) -> None:
        """Close a year. Raises ``YearClosed`` when it is closed already."""
        with self._store.write(N_("Year closed")) as unit:
            campaign = unit.load(Campaign, command.id, command.version)
            _refuse_closed(campaign)
            unit.label(N_("Year {year} closed"), year=campaign.label or str(campaign.year))
            campaign.closed_on = self._today(unit)


def raise_dues(
    unit: WriteUnit, campaign: Campaign, plan: Plan, called_on: date, progress: Progress | None = None
) -> list[int]:
    """Insert the planned dues with their references and let earlier credit pay them; their ids."""
    if not plan.dues:
        raise NobodyToCall(N_("There is no member to call: check the scale and the headcounts."))
    series = f"COT-{campaign.year}"
    first = unit.take_number(series)
    unit.keep_numbers(series, first + len(plan.dues) - 1)
    shared = {"campaign_id": campaign.id, "called_on": called_on}
    ids: list[int] = []
    for start in range(0, len(plan.dues), _BLOCK):
        if progress is not None:
            progress.update(start, len(plan.dues))
        block = enumerate(plan.dues[start : start + _BLOCK], start=first + start)
        ids += unit.insert_rows(
            Due, [Due.told_by(due) | shared | {"reference": f"{series}-{number:04d}"} for number, due in block]
        )
    on = min(called_on, unit.now.astimezone(ZoneInfo(time_zone(unit.session))).date())  # a call may be dated ahead
    unit.insert_rows(
        DueLine,
        [
            {
                "due_id": id_,
                "kind": LineKind.REDUCTION,
                "amount": -due.taken_off,
                "reason": due.reduction,
                "noted_on": on,
            }
            for due, id_ in zip(plan.dues, ids, strict=True)
            if due.reduction
        ],
    )
    _spend_credit(unit, dict(zip((due.party_id for due in plan.dues), ids, strict=True)), plan, on)
    if progress is not None:
        progress.update(len(ids), len(ids))
    return ids


def reminders_taken(unit: WriteUnit, mailing: Mailing, stamp: str) -> None:
    """The outbox takes reminders: not those of somebody who did not see that others were written meanwhile."""
    if mailing.kind in (REMINDER, NOTICE) and reminders_stamp(unit.session, mailing.id) != stamp:
        raise RemindedMeanwhile(
            N_("Somebody else wrote reminders meanwhile. Look again at who is left out now, then send yours.")
        )


def calls_left(unit: WriteUnit, mailing: Mailing) -> None:
    """Calls left the house: their campaign is no longer undone, and was sent once nobody who owes lacks his."""
    if mailing.kind != CALL or (campaign := unit.session.get(Campaign, mailing.about_id)) is None:
        return
    had = (
        select(Message.party_id, Message.sent_on)
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(Mailing.kind == CALL, Mailing.about_id == campaign.id)
    )
    days = {party_id: sent_on for party_id, sent_on in unit.session.execute(had) if sent_on is not None}
    ledger = Ledger(LATEST, Due.campaign_id == campaign.id)
    owing = ledger.dues(Due.party_id).where(stands(), ledger.amount > ledger.paid)
    if not days:
        return
    unit.touch(campaign)
    if campaign.sent_on is None and days.keys() >= set(unit.session.scalars(owing)):
        campaign.sent_on = max(days.values())


def _called_already(year: str) -> YearCalled:
    said = N_("The dues of {year} were called already: call the members who are missing instead.")
    return YearCalled(said, year=year)


def _spend_credit(unit: WriteUnit, due_ids: dict[int, int], plan: Plan, on: date) -> None:
    """Let what was paid in advance go to the dues that are called."""
    owed = {due.party_id: due.owed for due in plan.dues}
    for party_id, credits in credits_of(unit.session).items():
        if party_id in owed:
            spend(unit, credits, due_ids[party_id], owed[party_id], on)


def _terms(command: CallDues) -> Terms:
    return made_from(Terms, command)


def called_again(campaign: Campaign, command: CallMissing) -> Terms:
    """The terms on which a campaign calls who joined since."""
    return made_from(Terms, campaign, called_on=command.called_on, due_on=command.due_on, campaign_id=campaign.id)


def _open_campaign(unit: WriteUnit, campaign_id: int) -> Campaign:
    campaign = unit.load(Campaign, campaign_id)
    _refuse_closed(campaign)
    return campaign


def _refuse_closed(campaign: Campaign) -> None:
    if campaign.closed_on is not None:
        raise YearClosed(
            N_("The year {year} is closed: nothing is called for it any more."),
            year=campaign.label or str(campaign.year),
        )
