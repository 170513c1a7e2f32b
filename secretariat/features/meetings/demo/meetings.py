"""Create the demo meetings: the last assembly and four board meetings in full, older ones briefly, and the next."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, time, timedelta
from random import Random
from typing import NamedTuple

from secretariat.application import Application
from secretariat.core.working_days import next_working_day
from secretariat.demo.association_profiles import DemoProfile
from secretariat.demo.context import DemoContext
from secretariat.demo.placeholder_pdf import build_placeholder_pdf
from secretariat.demo.schedule import (
    compute_next_assembly_date,
    compute_past_assembly_date,
    compute_report_year,
    find_next_thursday,
)
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.demo import appoint_bureau_and_co_opt, create_demo_mandates
from secretariat.features.committees.demo_board import DemoBoard
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings import FEATURE
from secretariat.features.meetings.commands import SaveDocument, SaveMeeting
from secretariat.features.meetings.demo.assemblies import (
    hold_last_assembly,
    hold_older_assembly,
    prepare_next_assembly,
)
from secretariat.features.meetings.demo.board_meetings import hold_board_meeting, hold_older_board_meeting
from secretariat.features.meetings.demo.held_meeting import HeldMeeting
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import FIRST_CONVOCATION, SECOND_CONVOCATION
from secretariat.hookspecs.demo import DEMO_STEPS

_MAX_MEMBERS_FOR_QUORUM = 240  # above this, the assembly is a second call, which needs no quorum
_BOARD_MEETING_COUNT = 4


class _Address(NamedTuple):
    street: str
    postcode: str
    city: str


def create_older_meetings(demo: DemoContext) -> None:
    """Create the mandates and, in a full demonstration, the meetings held before the last assembly."""
    app = demo.app
    profile = demo.profile
    today = demo.today
    board = demo.board
    address = _build_address(demo)
    report_year = compute_report_year(today)
    held_on = compute_past_assembly_date(profile, today, report_year)

    create_demo_mandates(app, board, held_on, compute_next_assembly_date(today))
    if demo.is_full:
        older_on = compute_past_assembly_date(profile, today, report_year - 1)
        older = _build_assembly(board, address, older_on, president="", rank=FIRST_CONVOCATION)
        hold_older_assembly(_create_meeting(app, older), demo.random, board)
    _record_boards(app, demo.random, board, address, [day for day in _list_quarterly_dates(demo) if day < held_on])


def prepare_last_assembly(demo: DemoContext) -> None:
    """Create the last assembly as a draft, to which other features may attach documents."""
    app = demo.app
    held_on = compute_past_assembly_date(demo.profile, demo.today, compute_report_year(demo.today))
    rank = FIRST_CONVOCATION if demo.member_count <= _MAX_MEMBERS_FOR_QUORUM else SECOND_CONVOCATION
    last_assembly = _create_meeting(
        app, _build_assembly(demo.board, _build_address(demo), held_on, demo.board.people[0].name, rank)
    )

    for title in (f"Comptes {held_on.year - 1}", "Rapport du commissaire aux comptes"):
        app.meetings.save_document(
            SaveDocument(
                meeting_id=last_assembly.meeting_id,
                title=title,
                content=build_placeholder_pdf(app, title),
                file_name=f"{title}.pdf",
            )
        )


def find_last_assembly(app: Application) -> MeetingRow:
    """Return the latest ordinary assembly created so far."""
    return max(
        (row for row in app.meetings.meetings() if row.kind is MeetingKind.ORDINARY), key=lambda row: row.held_on
    )


@DEMO_STEPS.implement(FEATURE, order=74)
def create_latest_meetings(demo: DemoContext) -> None:
    """Hold the last assembly and the board meetings since then, with their minutes, and plan the next meetings."""
    app = demo.app
    profile = demo.profile
    today = demo.today
    board = demo.board
    address = _build_address(demo)
    random = demo.random
    held_on = compute_past_assembly_date(profile, today, compute_report_year(today))

    last_assembly = HeldMeeting(app=app, meeting_id=find_last_assembly(app).id, held_on=held_on)
    hold_last_assembly(last_assembly, random, board)
    appoint_bureau_and_co_opt(app, board, today, held_on)

    _record_boards(app, random, board, address, [day for day in _list_quarterly_dates(demo) if day > held_on])
    _hold_boards(app, random, board, address, compute_board_dates(profile, today), last_assembly.meeting_id)

    _plan_next_assembly(demo, address)
    _plan_next_committee_meetings(demo, address)


def _plan_next_assembly(demo: DemoContext, address: _Address) -> None:
    app = demo.app
    held_on = compute_next_assembly_date(demo.today)
    president = demo.board.people[0].name
    meeting_id = app.meetings.save_meeting(_build_assembly(demo.board, address, held_on, president, FIRST_CONVOCATION))

    # With ten items, the convocation fits on one page even with the line about unpaid dues.
    for item in app.meetings.detail(meeting_id).agenda:
        if item.subject in (AgendaSubject.RESULT, AgendaSubject.FORMALITIES):
            app.meetings.remove_agenda_item(item.id)

    for title in ("Rapport moral", "Rapport d’activité", "Comptes"):
        app.meetings.save_document(SaveDocument(meeting_id=meeting_id, title=title))
    prepare_next_assembly(app, demo.board, meeting_id, demo.today)


def _plan_next_committee_meetings(demo: DemoContext, address: _Address) -> None:
    app = demo.app
    profile = demo.profile
    today = demo.today
    board = demo.board

    next_board = _find_board_date(profile, today + timedelta(days=24))
    app.meetings.save_meeting(_build_board_meeting(board, address, next_board))

    app.meetings.save_meeting(
        SaveMeeting(
            kind=MeetingKind.BUREAU,
            held_on=next_working_day(today + timedelta(days=12), profile.territory.value),
            starts=time(12),
            ends=time(13),
            committee_id=board.committees[CommitteeKind.BUREAU],
            room="Siège",
            with_typical_agenda=True,
            street=address.street,
            postcode=address.postcode,
            city=address.city,
        )
    )


def compute_board_dates(profile: DemoProfile, today: date) -> list[date]:
    """Return the dates of the latest board meetings, oldest first."""
    return [
        _find_board_date(profile, today - timedelta(weeks=3 + 7 * meetings_ago))
        for meetings_ago in reversed(range(_BOARD_MEETING_COUNT))
    ]


def _create_meeting(app: Application, meeting: SaveMeeting) -> HeldMeeting:
    assert meeting.held_on is not None
    meeting_id = app.meetings.save_meeting(meeting)
    return HeldMeeting(app=app, meeting_id=meeting_id, held_on=meeting.held_on)


def _find_board_date(profile: DemoProfile, near: date) -> date:
    """Return the board's Tuesday near a date, or the next working day if that is a holiday."""
    return next_working_day(find_next_thursday(near) - timedelta(days=2), profile.territory.value)


def _build_address(demo: DemoContext) -> _Address:
    street = f"2, {demo.profile.localize('allée des Tilleuls')}"
    return _Address(street=street, postcode=demo.profile.postcode, city=demo.profile.city)


def _list_quarterly_dates(demo: DemoContext) -> list[date]:
    """List the dates of the older board meetings, which only a full demonstration has."""
    if not demo.is_full:
        return []
    profile = demo.profile
    first_year = compute_report_year(demo.today) - 1
    first_recent_on = compute_board_dates(profile, demo.today)[0]
    days = (date(year, month, 6) for year in range(first_year, first_recent_on.year + 1) for month in (2, 4, 9, 12))
    return [_find_board_date(profile, day) for day in days if day < first_recent_on - timedelta(weeks=3)]


def _record_boards(app: Application, random: Random, board: DemoBoard, address: _Address, days: list[date]) -> None:
    for day in days:
        meeting = replace(_build_board_meeting(board, address, day), with_typical_agenda=False)
        hold_older_board_meeting(_create_meeting(app, meeting), random, board)


def _hold_boards(
    app: Application, random: Random, board: DemoBoard, address: _Address, days: list[date], assembly_id: int
) -> None:
    """Record four board meetings, seven weeks apart.

    Each approves the previous minutes; the first approves those of the assembly.
    """
    previous_id = assembly_id
    for index, day in enumerate(days):
        app.minute_book.finish(
            previous_id,
            app.meetings.detail(previous_id).held_on + timedelta(days=7),
            place=app.association.detail().city,
            departed_stay=True,
        )

        meeting = _create_meeting(app, _build_board_meeting(board, address, day))
        meeting_id = meeting.meeting_id
        hold_board_meeting(meeting, random, board, index)

        if previous_id == assembly_id:  # board minutes are approved by a vote at the next meeting
            app.minute_book.approve(previous_id, meeting_id)
        previous_id = meeting_id

        if index == 1:  # after the second meeting, one of the tasks that the decisions left is done
            tasks = [task for task in app.tasks.tasks() if task.meeting_id is not None]
            app.tasks.finish_task(tasks[-1].id)


def _build_assembly(board: DemoBoard, address: _Address, held_on: date, president: str, rank: int) -> SaveMeeting:
    return SaveMeeting(
        kind=MeetingKind.ORDINARY,
        held_on=held_on,
        starts=time(18, 30),
        ends=time(20, 30),
        committee_id=board.committees[CommitteeKind.ASSEMBLY],
        rank=rank,
        room="Amphi Cassin",
        video_link=f"https://visio.example/ag{held_on.year}",
        video_opens=time(18),
        convened_by=president,
        candidacy_text="Cinq sièges sont à pourvoir pour trois ans. Les candidatures sont reçues au siège ou par "
        "e-mail jusqu’à la veille de l’assemblée. Un bulletin portant plus de cinq noms est nul.",
        proxies_due_on=held_on - timedelta(days=2),
        proxies_due_at=time(12),
        with_typical_agenda=True,
        street=address.street,
        postcode=address.postcode,
        city=address.city,
    )


def _build_board_meeting(board: DemoBoard, address: _Address, held_on: date) -> SaveMeeting:
    return SaveMeeting(
        kind=MeetingKind.BOARD,
        held_on=held_on,
        starts=time(12),
        ends=time(14),
        committee_id=board.id,
        room="Siège",
        with_typical_agenda=True,
        street=address.street,
        postcode=address.postcode,
        city=address.city,
    )


@DEMO_STEPS.implement(FEATURE, order=70)
def _create_older_demo_meetings(demo: DemoContext) -> None:
    create_older_meetings(demo)
    prepare_last_assembly(demo)
