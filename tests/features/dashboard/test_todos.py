"""Test the to-dos, figures and next dates of the home page, from rows built by hand."""

from __future__ import annotations

from dataclasses import fields, replace
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from types import SimpleNamespace
from typing import Any, cast
from zoneinfo import ZoneInfo

import pytest

from secretariat.core.i18n import set_language
from secretariat.core.routes import EventRoute
from secretariat.features.association.rules import MeetingKind, MembershipYearKind, compute_membership_period
from secretariat.features.dashboard.todos import iter_backup_todos, select_nearest_dates, sort_todos
from secretariat.features.dues.campaign_todos import iter_call_todos
from secretariat.features.dues.debt_todos import iter_debt_todos
from secretariat.features.dues.routes import SendDuesCallRoute, SendFormalNoticeRoute, SendRemindersRoute
from secretariat.features.dues.rows.campaigns import CampaignDetail, CampaignFigures
from secretariat.features.dues.rows.debts import DebtRow, DebtsDetail
from secretariat.features.dues.rows.dues import DuesTotal
from secretariat.features.dues.rules.reminder_schedule import ReminderHold, ReminderHoldReason, ReminderLevel
from secretariat.features.events.dashboard import build_events_figure, iter_event_dates, iter_event_todos
from secretariat.features.events.rows.events import RegistrationCounts
from secretariat.features.events.rules.events import EventMode, EventStatus
from secretariat.features.mail.dashboard import iter_mailing_todos
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.meetings.dashboard import (
    build_convocation_todo,
    iter_meeting_dates,
    iter_minutes_todos,
    iter_todays_meeting_todos,
)
from secretariat.features.meetings.routes import ConveneMeetingRoute, MeetingRoute, MeetingStep
from secretariat.features.meetings.rows import MeetingDetail, MeetingRow
from secretariat.features.meetings.rules.convocation import ConvocationDeadline
from secretariat.features.meetings.rules.states import MeetingState, MinutesState
from secretariat.features.members.rules.members import State
from secretariat.features.members.rules.membership_history_completeness import MembershipHistoryCoverage
from secretariat.features.members_tab.dashboard import (
    MemberFigures,
    build_members_figure,
    compute_member_figures,
    iter_member_todos,
)
from secretariat.hookspecs.dashboard import MonthChart, TodoItem, Urgency

TODAY = date(2027, 6, 1)
NOON = datetime(2027, 6, 1, 12, 0, tzinfo=ZoneInfo("Europe/Paris"))

PERIOD = compute_membership_period(MembershipYearKind.CIVIL, 1, TODAY)


@pytest.fixture(autouse=True)
def _french() -> None:
    set_language("fr")


def build_meeting(day: date, **changes: Any) -> MeetingRow:
    values: dict[str, Any] = {
        "id": 1,
        "version": 1,
        "reference": "AGO-2027-01",
        "kind": MeetingKind.ORDINARY,
        "title": "Assemblée",
        "held_on": day,
        "starts": time(18, 30),
        "ends": None,
        "place": "",
        "has_video": False,
        "committee_id": 1,
        "committee": "",
        "state": MeetingState.DRAFT,
        "minutes_state": MinutesState.NONE,
        "agenda_count": 1,
        "is_past": day < TODAY,
        "search_key": "",
    }
    missing = {field.name: None for field in fields(MeetingRow)}
    return MeetingRow(**{**missing, **values, **changes})


def build_draft_meeting(days_left: int) -> MeetingDetail:
    limit = ConvocationDeadline(
        last_on=TODAY + timedelta(days=days_left),
        raw_on=TODAY,
        days_left=days_left,
        notice_days=15,
        notice_given=15,
        is_clear=True,
        article="art. 11",
    )
    detail = SimpleNamespace(
        id=1, title="AG du 17 juin", held_on=TODAY + timedelta(days=70), sending=limit, shows_deadline=True
    )
    return cast(MeetingDetail, detail)


def build_campaign(**changes: Any) -> CampaignDetail:
    campaign = SimpleNamespace(year=2027, label="Cotisations 2027", is_open=True, id=1, sent_on=TODAY, due_on=TODAY)
    nothing = DuesTotal()
    values: dict[str, Any] = {
        "campaign": campaign,
        "campaigns": (campaign,),
        "rows": (),
        "uncalled_count": 0,
        "figures": CampaignFigures(called=nothing, collected=nothing, to_come=nothing, late=nothing, partly_count=0),
        "has_members": True,
        "currency": "EUR",
        "on": TODAY,
    }
    return CampaignDetail(**{**values, **changes})


def build_event(on: date, **changes: Any) -> Any:
    start = datetime(on.year, on.month, on.day, 8, 30, tzinfo=NOON.tzinfo)
    values = {
        "id": 7,
        "title": "Petit déjeuner",
        "starts_at": start,
        "ends_at": start,
        "starts_on": on,
        "ends_on": on,
        "status": EventStatus.OPEN,
        "mode": EventMode.ON_SITE,
        "place": "Salle Lavande",
        "counts": RegistrationCounts(expected=60),
    }
    return SimpleNamespace(**{**values, **changes})


def test_nothing_to_do_gives_no_line() -> None:
    assert list(iter_member_todos(MemberFigures(count=10))) == []
    assert list(iter_call_todos(build_campaign(), PERIOD, (), TODAY, tuple)) == []
    assert list_debt_todos() == []


@pytest.mark.parametrize(
    ("days", "urgency", "when"),
    [
        (0, Urgency.URGENT, "dernier jour pour convoquer"),
        (-3, Urgency.URGENT, "délai dépassé"),
        (2, Urgency.URGENT, "jusqu’au 3\u00a0juin"),
        (6, Urgency.TODAY, "jusqu’au 7\u00a0juin"),
        (30, Urgency.UPCOMING, "jusqu’au 1er\u00a0juil."),
    ],
)
def test_convocations_become_urgent_as_their_last_day_comes(days: int, urgency: Urgency, when: str) -> None:
    line = build_convocation_todo(build_draft_meeting(days), 178, TODAY)
    assert line is not None
    assert line.urgency is urgency
    assert line.when.startswith(when)
    assert "178 membres à convoquer" in line.detail
    assert "15 jours francs" in line.detail
    assert line.route == ConveneMeetingRoute(1)


def test_a_convened_meeting_of_today_has_a_todo_that_opens_its_attendance_list() -> None:
    day = (build_meeting(TODAY, state=MeetingState.CONVENED), build_meeting(TODAY, id=2, state=MeetingState.CLOSED))
    (line,) = iter_todays_meeting_todos(day, TODAY)
    assert (line.route, line.when) == (MeetingRoute(1, MeetingStep.ATTEND), "18\u00a0h\u00a030")


def test_a_campaign_has_a_todo_until_its_dues_requests_are_queued() -> None:
    detail = build_campaign()
    cast(Any, detail.campaign).sent_on = None
    (line,) = iter_call_todos(detail, PERIOD, (), TODAY, tuple)
    assert line.route == SendDuesCallRoute(2027)

    queued_mailing = SimpleNamespace(
        kind="dues_call", about_id=1, is_paused=False, created_at=NOON, count=lambda _states: 0
    )
    assert list(iter_call_todos(detail, PERIOD, cast(Any, (queued_mailing,)), TODAY, tuple)) == []


def test_convocations_far_ahead_are_not_listed() -> None:
    assert build_convocation_todo(build_draft_meeting(61), 178, TODAY) is None


def build_debt(year: int, amount: int, days: int, **changes: Any) -> DebtRow:
    due = SimpleNamespace(id=year, label=str(year), overdue=Decimal(amount), is_automatic=False)
    row = DebtRow(
        id=1,
        number="",
        name="",
        sort_key="",
        search_key="",
        person="",
        email="",
        dues=cast(Any, (due,)),
        held=None,
        owed=due.overdue,
        late=due.overdue,
        since=TODAY - timedelta(days=days),
        level=ReminderLevel.FIRST,
        reminded=(),
    )
    return replace(row, **changes)


def list_debt_todos(*rows: DebtRow) -> list[TodoItem]:
    return list(iter_debt_todos(DebtsDetail(rows=rows, label="2027", currency="EUR", on=TODAY)))


def test_late_dues_of_all_years_share_one_urgent_todo() -> None:
    (line,) = list_debt_todos(*[build_debt(2026, 600, 30)] * 8, *[build_debt(2025, 500, 400)] * 6)
    assert line.urgency is Urgency.URGENT
    assert line.title == "14 adhérents en retard à relancer"
    assert "7\u202f800,00\u00a0€" in line.detail
    assert "2025, 2026" in line.detail
    assert line.when == "depuis le 27\u00a0avr.\u00a026", "the date of the oldest debt"


def test_late_dues_are_urgent_only_while_somebody_is_still_to_remind() -> None:
    reminded = build_debt(
        2027, 600, 30, held=ReminderHold(ReminderHoldReason.REMINDED, TODAY), next_on=date(2027, 7, 1)
    )
    (line,) = list_debt_todos(*[reminded] * 8)
    assert line.urgency is Urgency.UPCOMING
    assert line.title == "8 adhérents en retard de paiement, pas de relance aujourd’hui"
    assert "Prochaine relance à partir du 1er" in line.detail

    (line,) = list_debt_todos(*[reminded] * 7, build_debt(2027, 600, 30))
    assert line.urgency is Urgency.URGENT
    assert line.title.startswith("1 adhérent en retard")
    assert line.detail.startswith("600,00")


def test_formal_notices_have_their_own_line() -> None:
    lines = list_debt_todos(build_debt(2027, 600, 30), *[build_debt(2026, 600, 400, level=ReminderLevel.NOTICE)] * 2)
    assert [(line.title[0], line.route) for line in lines] == [
        ("1", SendRemindersRoute()),
        ("2", SendFormalNoticeRoute()),
    ]


def test_a_year_without_a_campaign_has_a_todo_to_request_the_dues() -> None:
    (line,) = iter_call_todos(build_campaign(campaign=None, campaigns=()), PERIOD, (), TODAY, tuple)
    assert line.title == "Demander les cotisations 2027"


def test_the_next_call_is_prepared_in_the_last_weeks_of_the_year() -> None:
    lines = iter_call_todos(build_campaign(), PERIOD, (), TODAY.replace(month=12), tuple)
    assert [line.key for line in lines] == ["call-next"]


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        (MinutesState.NONE, "Rédiger"),
        (MinutesState.DRAFT, "Terminer"),
    ],
)
def test_the_todo_of_unfinished_minutes_names_their_next_step(state: MinutesState, expected: str) -> None:
    meeting = build_meeting(date(2027, 5, 11), state=MeetingState.CLOSED, minutes_state=state)
    (line,) = iter_minutes_todos([meeting], TODAY)
    assert line.title.startswith(expected)
    assert line.urgency is Urgency.TODAY


def test_sealed_minutes_and_cancelled_meetings_have_no_todo() -> None:
    sealed = build_meeting(date(2027, 5, 11), state=MeetingState.CLOSED, minutes_state=MinutesState.SEALED)
    cancelled = build_meeting(date(2027, 5, 11), state=MeetingState.CANCELLED)
    assert [
        *iter_minutes_todos([sealed, cancelled], TODAY),
        *iter_todays_meeting_todos([sealed, cancelled], TODAY),
    ] == []


def test_events_of_today_and_of_this_week_have_a_todo_but_later_ones_do_not() -> None:
    events = (
        build_event(TODAY),
        build_event(TODAY + timedelta(days=2), id=8),
        build_event(TODAY + timedelta(days=30), id=9),
    )
    lines = list(iter_event_todos(events, TODAY))
    assert [(line.urgency, line.route) for line in lines] == [
        (Urgency.TODAY, EventRoute(7)),
        (Urgency.UPCOMING, EventRoute(8)),
    ]
    assert lines[0].when == "8\u00a0h\u00a030"
    assert lines[1].when == "jeu.\u00a03"


def test_a_cancelled_event_is_not_listed() -> None:
    assert list(iter_event_todos([build_event(TODAY, status=EventStatus.CANCELLED)], TODAY)) == []


def test_an_old_external_backup_gives_a_todo_with_its_age() -> None:
    (line,) = iter_backup_todos(copied_on=TODAY - timedelta(days=21), first_used_on=None, today=TODAY)
    assert "21 jours" in line.detail


def test_an_external_backup_under_two_weeks_old_gives_no_todo() -> None:
    lines = iter_backup_todos(
        copied_on=TODAY - timedelta(days=13), first_used_on=TODAY - timedelta(days=21), today=TODAY
    )
    assert list(lines) == []


def test_weeks_of_use_without_any_external_backup_give_a_todo() -> None:
    lines = iter_backup_todos(copied_on=None, first_used_on=TODAY - timedelta(days=21), today=TODAY)
    assert [line.key for line in lines] == ["copy"]


def test_a_season_counts_arrivals_from_its_first_month() -> None:
    rows: Any = [
        SimpleNamespace(
            joined_on=day,
            left_on=None,
            state=State.ACTIVE,
            name="A",
            is_unreachable=False,
            missing_papers=(),
            is_enrolled=False,
            is_to_renew=False,
        )
        for day in (date(2026, 8, 31), date(2026, 9, 1), date(2027, 1, 5))
    ]
    figures = compute_member_figures(
        rows, date(2027, 2, 1), MembershipHistoryCoverage(date(2026, 1, 1)), date(2026, 9, 1)
    )
    assert build_members_figure(figures).sentence == "+2 depuis septembre"


def test_an_arrival_to_come_is_not_counted_yet() -> None:
    coming: Any = SimpleNamespace(
        joined_on=date(2027, 2, 3),
        left_on=None,
        state=State.ACTIVE,
        is_unreachable=False,
        missing_papers=(),
        is_enrolled=False,
        is_to_renew=False,
    )

    figures = compute_member_figures(
        [coming], date(2027, 1, 4), MembershipHistoryCoverage(date(2026, 1, 1)), date(2027, 1, 1)
    )

    assert (figures.count, figures.joined_count) == (0, 0)


def test_urgent_lines_come_first() -> None:
    convocation = build_convocation_todo(build_draft_meeting(0), 3, TODAY)
    assert convocation is not None
    members = MemberFigures(count=3, candidates=("Bocage",), unreachable_count=2)
    lines = [*iter_member_todos(members), *iter_event_todos([build_event(TODAY)], TODAY), convocation]
    assert [line.urgency for line in sort_todos(lines)] == [
        Urgency.URGENT,
        Urgency.TODAY,
        Urgency.UPCOMING,
        Urgency.UPCOMING,
    ]


def test_member_figures_count_arrivals_departures_and_the_trend_of_twelve_months() -> None:
    def row(joined: date | None, left: date | None = None, state: State = State.ACTIVE, **more: Any) -> Any:
        values = {
            "joined_on": joined,
            "left_on": left,
            "is_enrolled": False,
            "is_to_renew": False,
            "has_left": left is not None,
            "state": state,
            "name": "A",
            "is_unreachable": False,
            "missing_papers": (),
        }
        return SimpleNamespace(**{**values, **more})

    figures = compute_member_figures(
        [
            row(None),
            row(date(2020, 1, 1)),
            row(date(2027, 3, 2)),
            row(date(2019, 1, 1), date(2027, 2, 1), State.RESIGNED),
            row(None, state=State.CANDIDATE, name="Bocage"),
            row(date(2020, 1, 1), is_unreachable=True),
        ],
        TODAY,
        MembershipHistoryCoverage(date(2020, 1, 1)),
        date(TODAY.year, 1, 1),
    )

    assert figures.count == 4
    assert (figures.joined_count, figures.left_count, figures.unreachable_count) == (1, 1, 1)
    assert figures.candidates == ("Bocage",)
    assert len(figures.trend) == 12
    assert figures.trend[0] == 4  # with the one who left, without the one who joined
    assert figures.trend[-1] == 4
    assert min(figures.trend) == 3


def test_events_count_by_month_without_the_cancelled_ones() -> None:
    held = build_event(date(2027, 1, 5), status=EventStatus.HELD, attendance=12)
    coming = build_event(date(2027, 9, 5))
    cancelled = build_event(date(2027, 9, 6), status=EventStatus.CANCELLED)
    last_year = build_event(date(2026, 9, 6), status=EventStatus.HELD)
    card = build_events_figure(
        [held, coming, cancelled, last_year], TODAY, compute_membership_period(MembershipYearKind.FIXED, 1, TODAY)
    )
    assert card.figure == "1 sur 2"
    assert card.sentence.split()[0] == "12"
    assert isinstance(card.chart, MonthChart)
    assert card.chart.values == (1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0)


def test_the_next_dates_of_one_day_are_sorted_by_time() -> None:
    day = TODAY + timedelta(days=5)
    dates = select_nearest_dates(
        [*iter_meeting_dates([build_meeting(day)], TODAY), *iter_event_dates([build_event(day)], TODAY)]
    )
    assert [type(line.route) for line in dates] == [EventRoute, MeetingRoute]


def test_the_next_dates_mix_meetings_and_events_in_order() -> None:
    meetings = [build_meeting(TODAY + timedelta(days=5), agenda_count=0)]
    events = [build_event(TODAY + timedelta(days=9)), build_event(TODAY + timedelta(days=2))]
    dates = select_nearest_dates([*iter_meeting_dates(meetings, TODAY), *iter_event_dates(events, TODAY)])
    assert [type(line.route) for line in dates] == [EventRoute, MeetingRoute, EventRoute]
    assert "ordre du jour à compléter" in dates[1].detail


def test_unsent_emails_become_urgent_after_a_while() -> None:
    def describe_todos(minutes: int) -> list[str]:
        waiting = {MessageState.WAITING: 48}
        mailing = SimpleNamespace(
            id=1,
            title="Convocation",
            is_paused=False,
            hold=None,
            created_at=NOON - timedelta(minutes=minutes),
            count=lambda states: sum(waiting.get(state, 0) for state in states),
        )
        return [f"{line.urgency} {line.title}" for line in iter_mailing_todos(cast(Any, (mailing,)), NOON)]

    assert describe_todos(2) == ["today 48 e-mails ne sont pas encore envoyés"]
    assert describe_todos(20) == ["urgent 48 e-mails ne sont pas encore envoyés"]
