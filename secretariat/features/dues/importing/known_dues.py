"""Load the prices, dues and payments that the readers of a list are given."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date, timedelta
from functools import cache, partial

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.member_kind import MemberKind
from secretariat.features.association.queries import (
    load_currency,
    load_financial_years,
    load_first_unlocked_date,
    load_member_kind,
    load_season_calendar,
)
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues import queries
from secretariat.features.dues.importing.member_list_ledger import load_listed_ledger
from secretariat.features.dues.importing.understanding.known_dues import (
    KnownDues,
    KnownSeason,
    ListedMoney,
    SimilarPayment,
)
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.call_headcounts import load_default_headcount_date
from secretariat.features.dues.queries.deposits import has_cheques_since
from secretariat.features.dues.queries.due_states import load_due_states
from secretariat.features.dues.queries.enrolment_plan import plan_enrolments
from secretariat.features.dues.queries.enrolments import load_enrollees
from secretariat.features.dues.queries.rates import find_year_scale, load_activities, load_rates
from secretariat.features.dues.queries.renewal_choices import load_later_record_choices
from secretariat.features.dues.queries.scales import load_scale_reductions
from secretariat.features.dues.queries.season_periods import (
    find_open_next_season,
    load_first_year,
    load_period,
    load_season,
)
from secretariat.features.dues.queries.season_prices import SeasonPrices, load_season_terms
from secretariat.features.dues.rules.settlement import format_year_label
from secretariat.features.dues.service.enrolling import check_can_enrol
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.duplicates import Duplicate, NewMoney, find_duplicates
from secretariat.features.ledger.models import Transaction
from secretariat.features.ledger.rules.duplicates import DuplicateReason
from secretariat.features.member_import.import_groups import build_category_finder
from secretariat.features.members.queries.dues_options import (
    load_activity_names,
    load_listed_discount_ids,
    load_member_activity_ids,
    load_rate_names,
)
from secretariat.features.members.queries.membership_history_completeness import precedes_member_list


def load_known_dues(session: Session, today: date, named_year: int | None) -> KnownDues:
    """Load what a list is compared with. ``named_year`` is the starting year of the season that the user named.

    Raises ``UserError`` if that season is closed or too far ahead.
    """
    running = load_period(session, today)
    period = running if named_year is None else load_season(session, named_year)
    terms = load_season_terms(session, today, period.year)
    if named_year is not None:
        check_can_enrol(session, terms)

    is_club = load_member_kind(session) is MemberKind.PERSONS
    scale = find_year_scale(session, period)
    has_scale = scale is not None
    campaigns = queries.load_campaign_rows(session)
    years = {
        row.year: MembershipPeriod(
            year=row.year, starts_on=row.starts_on, ends_on=row.ends_on, label=format_year_label(row.year, row.label)
        )
        for row in campaigns
    }
    if is_club or has_scale:
        years.setdefault(period.year, period)
    if is_club:
        # Nobody is enrolled yet for a season that is entered after its end.
        first_year = min(*years, load_first_year(session, running))
        years |= {year: load_season(session, year) for year in range(first_year, running.year) if year not in years}

    rate_names = load_rate_names(session)
    return KnownDues(
        currency=load_currency(session),
        is_club=is_club,
        open_on=load_first_unlocked_date(session),
        financial_year_starts_on=load_financial_years(session).find_start(today),
        calendar=load_season_calendar(session),
        running=running,
        period=period,
        years=years,
        campaigns={row.year: row.is_open for row in campaigns},
        is_next_season_open=find_open_next_season(session, today) is not None,
        has_scale=has_scale,
        taxation=scale.taxation if scale else None,
        has_reductions=any(rule.is_applied for rules in load_scale_reductions(session).values() for rule in rules),
        has_season_cheques=has_cheques_since(session, period.starts_on),
        has_later_member_list=precedes_member_list(session, running.starts_on - timedelta(days=1)),
        rate_names=rate_names,
        activity_names=load_activity_names(session),
        rate_amounts={rate.name: rate.amount for rate in load_rates(session, period.starts_on)},
        activity_amounts={activity.name: activity.amount for activity in load_activities(session, period.year)},
        find_category=build_category_finder(session),
        default_headcount_date=load_default_headcount_date(session, today),
        # A list that is for no season in particular tells of today.
        later_choices={} if named_year is None else load_later_record_choices(session, named_year),
        listed_discount_ids=() if named_year is None else load_listed_discount_ids(session),
        ledger=load_listed_ledger(session, years),
        get_season=cache(partial(_load_known_season, session, today)),
        find_similar=partial(_find_similar_payments, session),
    )


def _load_known_season(session: Session, today: date, year: int) -> KnownSeason:
    terms = load_season_terms(session, today, year)
    due_ids = select(Enrolment.due_id).where(Enrolment.year == year)
    states = load_due_states(session, today, Due.id.in_(due_ids.correlate(None))).values()
    without_due = load_enrollees(session, today, Enrolment.year == year, Enrolment.due_id.is_(None))
    enrolled = {member.party_id: member for member in without_due.values()}
    enrolled |= {member.party_id: member for state in states for member in state.enrollees}

    plan = plan_enrolments(session, terms)
    to_enrol = [member for due in (*plan.dues, *plan.free) for member in due.enrollees]
    return KnownSeason(
        prices=SeasonPrices(session, terms),
        states={member.party_id: state for state in states for member in state.enrollees},
        enrolled=enrolled,
        members={member.party_id: member for member in (*to_enrol, *plan.unpriced)} | enrolled,
        record_activity_ids=load_member_activity_ids(session),
    )


def _find_similar_payments(
    session: Session, payments: Sequence[ListedMoney], excluded_ids: Collection[int]
) -> list[SimilarPayment | None]:
    entries = []
    for payment in payments:
        transaction = Transaction(
            party_id=payment.party_id,
            payer=payment.name,
            paid_on=payment.paid_on,
            amount=payment.amount,
            method=payment.method,
            cheque_number=payment.cheque_number,
        )
        entries.append(NewMoney(transaction, [SplitDraft(payment.amount, due_id) for due_id in payment.due_ids]))

    duplicates = find_duplicates(session, entries, excluded_ids=excluded_ids)
    return [_describe_duplicate(duplicate) if duplicate else None for duplicate in duplicates]


def _describe_duplicate(duplicate: Duplicate) -> SimilarPayment:
    recorded = duplicate.transaction
    is_same_cheque = duplicate.reason is DuplicateReason.SAME_CHEQUE
    return SimilarPayment(recorded.id, recorded.amount, recorded.paid_on, is_same_cheque)
