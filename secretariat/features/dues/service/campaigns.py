"""Call the dues of a year, add members who joined later, and close campaigns."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from sqlalchemy import select

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_season_calendar
from secretariat.features.association.rules import compute_membership_period
from secretariat.features.dues import queries
from secretariat.features.dues.commands import CallDues, CallMissingDues, CloseCampaign, MarkCallsSent
from secretariat.features.dues.models import Campaign, Due, Enrolment, Scale
from secretariat.features.dues.queries.season_list import refresh_season_list
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.rows.campaigns import CampaignDetail, CampaignDraft, CampaignPreview, CampaignRow
from secretariat.features.dues.rows.enrolment_plans import EnrolmentPlan, SeasonTerms
from secretariat.features.dues.rules.reminder_schedule import CALL
from secretariat.features.dues.rules.season_change import is_ending
from secretariat.features.dues.rules.settlement import MIN_PAYMENT_TERM, DuesOrigin, Prorata, format_year_label
from secretariat.features.dues.service.due_changes import lock_due_creation
from secretariat.features.dues.service.enrolling import enrol
from secretariat.features.ledger.queries.invoices import load_invoiced_receivable_ids
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import MANUAL_SEND_STATES

_MONTHS_TO_PAY = 2
"""Default time to pay a call, from the start of its season."""


class YearAlreadyCalledError(UserError):
    """The dues of the year were called already."""


class NobodyToCallError(UserError):
    """No member is left to call."""


class YearClosedError(UserError):
    """Raised when changing the calls of a closed campaign."""


class CampaignActions(BaseService):
    """Create, extend and close dues campaigns."""

    refresh_season_list = query_method(refresh_season_list)

    def campaign_detail(self, year: int | None = None, on: date | None = None) -> CampaignDetail:
        """Load the campaign of the season that starts in ``year`` (default: the latest) as of a date or today."""
        with self._store.read() as unit:
            return queries.load_campaign_detail(unit.session, year, on or self._today(unit))

    def campaign_draft(self, year: int | None = None) -> CampaignDraft:
        """Return the default dates and scale of the campaign for the season that starts in ``year``.

        By default that is the season after the latest campaign; ``YearAlreadyCalledError`` is then raised if that
        campaign has not started yet.
        """
        with self._store.read() as unit:
            session = unit.session
            campaigns = queries.load_campaign_rows(session)
            scales = queries.load_scale_rows(session)
            kind, month = load_season_calendar(session)
            today = self._today(unit)
            period = compute_membership_period(kind, month, _find_day_in_season_to_call(year, campaigns, today))

            in_force = (row for row in scales if row.effective_on <= period.starts_on)
            oldest_scale = scales[-1] if scales else None
            scale = next(in_force, oldest_scale)

            due_on = add_months(period.starts_on, _MONTHS_TO_PAY) - timedelta(days=1)
            return copy_fields(
                CampaignDraft,
                period,
                called_on=today,
                due_on=max(due_on, today + MIN_PAYMENT_TERM),
                scale_id=scale.id if scale else None,
                prorata=scale.prorata if scale else Prorata.NONE,
                scales=scales,
                currency=load_currency(session).code,
            )

    def campaign_drafts(self, year: int | None = None) -> list[CampaignDraft]:
        """Return the drafts of the seasons that can be called, the proposed one first.

        That is the one that starts in ``year``, or else the running one, or the next during its last months. Raises
        ``YearAlreadyCalledError`` if all were called.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            running = load_period(unit.session, today)
            campaigns = queries.load_campaign_rows(unit.session)

        next_year = running.year + 1
        if year is None:
            year = next_year if is_ending(running.ends_on, today) else running.year
        years = [year, *(other for other in (running.year, next_year) if other != year)]

        called_years = {campaign.year for campaign in campaigns}
        drafts = [self.campaign_draft(candidate) for candidate in years if candidate not in called_years]
        if not drafts:
            raise _build_already_called_error(campaigns[0])
        return drafts

    def preview_campaign(self, command: CallDues) -> CampaignPreview:
        """Compute the totals that a campaign would call and the members left out, without saving."""
        with self._store.read() as unit:
            return queries.plan_enrolments(unit.session, _build_terms(command, self._today(unit))).build_preview()

    def preview_missing_dues(self, command: CallMissingDues) -> CampaignPreview:
        """Compute the dues of the members that an existing campaign has not called yet, without saving."""
        with self._store.read() as unit:
            terms = build_late_call_terms(unit.get(Campaign, command.campaign_id), command, self._today(unit))
            return queries.plan_enrolments(unit.session, terms).build_preview()

    def call_dues(self, command: CallDues, progress: Progress | None = None) -> int:
        """Create a campaign and enrol all active members for its year; return the campaign id.

        Honorary members and those with a zero amount get no due; :meth:`preview_campaign` lists the members who cannot
        be called. Raises ``YearAlreadyCalledError`` or ``NobodyToCallError``.
        """
        with self._store.write(
            N_("Dues {year} requested"), year=format_year_label(command.year, command.label)
        ) as unit:
            lock_due_creation(unit)
            campaign = unit.session.scalar(select(Campaign).where(Campaign.year == command.year))
            if campaign is not None and campaign.origin is not DuesOrigin.UNCALLED:
                raise _build_already_called_error(queries.build_campaign_row(campaign))

            unit.get(Scale, command.scale_id)  # fails if the scale no longer exists
            terms = _build_terms(command, self._today(unit))
            if campaign is None:
                campaign = unit.save(Campaign, None, command)
                _check_somebody_called(enrol(unit, terms, progress=progress))
            else:
                _mark_called(unit, campaign, command)
                _extend_time_to_pay(unit, campaign, terms.today)
                enrol(unit, terms, progress=progress)
            return campaign.id

    def call_missing_dues(self, command: CallMissingDues, progress: Progress | None = None) -> int:
        """Create dues for the members that a campaign has not called yet, and return their number.

        Raises ``YearClosedError`` or ``NobodyToCallError``.
        """
        with self._store.write(N_("Dues requested from members")) as unit:
            campaign = _load_open_campaign(unit, command.campaign_id)
            plan = enrol(unit, build_late_call_terms(campaign, command, self._today(unit)), progress=progress)
            _check_somebody_called(plan)

            if len(plan.dues) == 1:
                message = N_("Dues {year} requested from one more member")
            else:
                message = N_("Dues {year} requested from {count} more members")
            unit.label(message, year=campaign.year_label, count=len(plan.dues))
            return len(plan.dues)

    def mark_calls_sent(self, command: MarkCallsSent) -> None:
        """Record that a campaign's calls were sent outside the program; it can then only be corrected due by due.

        Raises ``UserError`` while some are drafts or letters to post, which are confirmed in the outbox, and
        ``ValidationError`` for a date in the future.
        """
        with self._store.write(N_("Dues requests sent")) as unit:
            campaign = unit.load(Campaign, command.id, command.version)
            _check_no_call_to_confirm(unit, campaign)
            if command.sent_on > self._today(unit):
                error = UserError(N_("This date is in the future. Choose today or an earlier date."))
                raise ValidationError({"sent_on": error})

            unit.label(N_("Dues requests of {year} marked as sent"), year=campaign.year_label)
            campaign.sent_on = command.sent_on

    def close_campaign(self, command: CloseCampaign) -> None:
        """Close a dues campaign. Raises ``YearClosedError`` if it is already closed."""
        with self._store.write(N_("Year closed")) as unit:
            campaign = unit.load(Campaign, command.id, command.version)
            _check_open(campaign)
            unit.label(N_("Year {year} closed"), year=campaign.year_label)
            campaign.closed_on = self._today(unit)


def _check_no_call_to_confirm(unit: WriteUnit, campaign: Campaign) -> None:
    calls = select(Message.id).join(Mailing).where(Mailing.kind == CALL, Mailing.about_id == campaign.id)
    if unit.session.scalar(calls.where(Message.state.in_(MANUAL_SEND_STATES)).limit(1)) is not None:
        raise UserError(N_("Some dues requests are waiting in the Mail tab. Confirm there that you sent them."))


def _find_day_in_season_to_call(year: int | None, campaigns: Sequence[CampaignRow], today: date) -> date:
    """Return a day of the season that starts in ``year``, or else of the one after the latest campaign."""
    if year is not None:
        return date(year, 12, 31)
    if not campaigns:
        return today

    latest = campaigns[0]
    if latest.starts_on > today:
        raise _build_already_called_error(latest)
    return latest.ends_on + timedelta(days=1)


def _mark_called(unit: WriteUnit, campaign: Campaign, command: CallDues) -> None:
    """Turn the campaign that held the dues paid before the call into the year's call."""
    values = Campaign.column_values(command) | {"origin": DuesOrigin.CALL}
    if campaign.called_on < load_first_unlocked_date(unit.session):
        del values["called_on"], values["starts_on"]
    for name, value in values.items():
        setattr(campaign, name, value)

    # The call asks them too, so they stay enrolled even if their payment turns out to be a mistake.
    for enrolment in load_records_by(unit.session, Enrolment.year, campaign.year):
        enrolment.is_from_payment = False


def _extend_time_to_pay(unit: WriteUnit, campaign: Campaign, today: date) -> None:
    """Give the call's later due date to the dues entered before it, unless they are late, invoiced or locked."""
    open_on = load_first_unlocked_date(unit.session)
    dues = load_records_by(unit.session, Due.campaign_id, campaign.id)
    invoiced_ids = load_invoiced_receivable_ids(unit.session, [due.id for due in dues])
    for due in dues:
        if today <= due.due_on < campaign.due_on and due.called_on >= open_on and due.id not in invoiced_ids:
            due.due_on = campaign.due_on


def _build_already_called_error(campaign: CampaignRow) -> YearAlreadyCalledError:
    year = campaign.label
    if campaign.is_automatic:
        return YearAlreadyCalledError(N_("The members already owe the {year} dues."), year=year)
    message = N_("The {year} dues were already requested. You can still request them from the members left out.")
    return YearAlreadyCalledError(message, year=year)


def _build_terms(command: CallDues, today: date) -> SeasonTerms:
    return copy_fields(
        SeasonTerms,
        command,
        origin=DuesOrigin.CALL,
        today=today,
        defaulted=("listed_on", "members_on", "is_closed", "last_day_to_pay", "renewed_on"),
    )


def _check_somebody_called(plan: EnrolmentPlan) -> None:
    if not plan.dues:
        raise NobodyToCallError(N_("There are no dues to request. Check the scale and the headcounts."))


def build_late_call_terms(campaign: Campaign, command: CallMissingDues, today: date) -> SeasonTerms:
    """Build the terms for calling dues from members added to an existing campaign."""
    return copy_fields(
        SeasonTerms,
        campaign,
        called_on=command.called_on,
        due_on=command.due_on,
        origin=DuesOrigin.CALL,
        today=today,
        defaulted=("listed_on", "members_on", "is_closed", "last_day_to_pay", "renewed_on"),
    )


def _load_open_campaign(unit: WriteUnit, campaign_id: int) -> Campaign:
    campaign = unit.load(Campaign, campaign_id)
    _check_open(campaign)
    return campaign


def _check_open(campaign: Campaign) -> None:
    if campaign.closed_on is not None:
        raise YearClosedError(
            N_("The year {year} is closed. Its dues can no longer be requested."),
            year=campaign.year_label,
        )
