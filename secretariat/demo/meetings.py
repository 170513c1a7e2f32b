"""The fictional meetings: the last assembly and four boards held in full, earlier ones in short, and those to come."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, time, timedelta
from random import Random
from typing import Any

from secretariat.association.rules import MeetingKind
from secretariat.base.dates import next_working_day
from secretariat.bodies.rules import BodyKind
from secretariat.demo.bodies import Board, save_after_assembly, save_mandates
from secretariat.demo.documents import specimen
from secretariat.demo.figures import Profile
from secretariat.demo.hours import note_hours
from secretariat.demo.programme import coming_assembly, past_assembly, thursday, year_heard
from secretariat.demo.sittings import (
    Sitting,
    hold_assembly,
    hold_board,
    hold_former_assembly,
    prepare_coming,
    record_board,
)
from secretariat.meetings.commands import SaveDocument, SaveMeeting
from secretariat.reports.reads.versions import versions_of

_QUORUM_IN_REACH = 240  # members: with more, the assembly is a second one, that decides whatever the number present
_BOARDS, _SEALED = 4, 2


def save_meetings(
    services: Any,
    random: Random,
    profile: Profile,
    place: Mapping[str, Any],
    today: date,
    board: Board,
    *,
    active: int,
    is_whole: bool,
) -> None:
    """Meetings held and written up, then those to come; only a demonstration that ``is_whole`` has earlier ones."""
    heard = year_heard(today)
    held_on, coming_on = past_assembly(profile, today, heard), coming_assembly(today)
    save_mandates(services, board, held_on, coming_on)
    latest = board_days(profile, today)
    earlier = _quarterly(profile, heard - 1, latest[0]) if is_whole else []
    if is_whole:
        day = past_assembly(profile, today, heard - 1)
        former = replace(_assembly(board, place, day, "", 1), with_typical_agenda=False)
        hold_former_assembly(_sitting(services, former), random, board)
    _record_boards(services, random, board, place, [day for day in earlier if day < held_on])
    note_hours(services, range(today.year - 2, heard))  # before the assembly freezes their year
    president = board.people[0].name
    rank = 1 if active <= _QUORUM_IN_REACH else 2
    past = _sitting(services, _assembly(board, place, held_on, president, rank))
    for title in (f"Comptes {held_on.year - 1}", "Rapport du commissaire aux comptes"):
        services.meetings.save_document(
            SaveDocument(
                meeting_id=past.meeting_id, title=title, content=specimen(services, title), file_name=f"{title}.pdf"
            )
        )
    hold_assembly(past, random, board, held_on - timedelta(days=22))
    with services.store.write("") as unit:  # the vote froze the report today, and was on that evening
        for version in versions_of(unit.session, held_on.year - 1):
            version.frozen_at = past.at(19, 0)
    save_after_assembly(services, board, today, held_on)
    _record_boards(services, random, board, place, [day for day in earlier if day > held_on])
    _hold_boards(services, random, board, place, latest, past.meeting_id)
    coming = services.meetings.save_meeting(_assembly(board, place, coming_on, president, 1))
    # Formalities need no power this year: the convocation of eleven items, with its rules, fits on one page.
    formalities = services.meetings.sheet(coming).agenda[-2]
    services.meetings.remove_agenda_item(formalities.id)
    for title in ("Rapport moral", "Rapport d’activité", "Comptes"):
        services.meetings.save_document(SaveDocument(meeting_id=coming, title=title))
    prepare_coming(services, board, coming, today)
    next_board = _tuesday(profile, today + timedelta(days=24))
    services.meetings.save_meeting(_board(board, place, next_board))
    services.meetings.save_meeting(
        SaveMeeting(
            kind=MeetingKind.BUREAU,
            held_on=next_working_day(today + timedelta(days=12), profile.territory.value),
            starts=time(12),
            ends=time(13),
            body_id=board.bodies[BodyKind.BUREAU],
            room="Siège",
            with_typical_agenda=True,
            **place,
        )
    )


def board_days(profile: Profile, today: date) -> list[date]:
    """The days of the board's latest meetings, the oldest first."""
    return [_tuesday(profile, today - timedelta(days=21 + 49 * back)) for back in reversed(range(_BOARDS))]


def _sitting(services: Any, meeting: SaveMeeting) -> Sitting:
    assert meeting.held_on is not None
    meeting_id = services.meetings.save_meeting(meeting)
    return Sitting(services=services, meeting_id=meeting_id, held_on=meeting.held_on, zone=services.zone)


def _tuesday(profile: Profile, near: date) -> date:
    """The day of the board; the next one after a holiday."""
    return next_working_day(thursday(near) - timedelta(days=2), profile.territory.value)


def _quarterly(profile: Profile, since: int, before: date) -> list[date]:
    months = (date(year, month, 6) for year in range(since, before.year + 1) for month in (2, 4, 9, 12))
    return [_tuesday(profile, each) for each in months if each < before - timedelta(days=21)]


def _record_boards(services: Any, random: Random, board: Board, place: Mapping[str, Any], days: list[date]) -> None:
    for day in days:
        record_board(_sitting(services, replace(_board(board, place, day), with_typical_agenda=False)), random, board)


def _hold_boards(
    services: Any, random: Random, board: Board, place: Mapping[str, Any], days: list[date], assembly_id: int
) -> None:
    """Four boards, one every seven weeks; each approves the minutes before it, the first those of the assembly too."""
    earlier = assembly_id
    for rank, day in enumerate(days):
        services.register.sign(earlier, services.meetings.sheet(earlier).held_on + timedelta(days=7))
        sitting = _sitting(services, _board(board, place, day))
        meeting_id = sitting.meeting_id
        hold_board(sitting, random, board, rank)
        if earlier == assembly_id:  # those of a board are approved by the vote of the next one
            services.register.approve(earlier, meeting_id)
        if rank <= _SEALED:
            services.register.seal(earlier)
        earlier = meeting_id
        if rank == 1:
            first = services.decisions.decisions(open_only=True)[-1]
            services.decisions.close(first.id, "Convention signée.", on=day)


def _assembly(board: Board, place: Mapping[str, Any], held_on: date, president: str, rank: int) -> SaveMeeting:
    return SaveMeeting(
        kind=MeetingKind.ORDINARY,
        held_on=held_on,
        starts=time(18, 30),
        ends=time(20, 30),
        body_id=board.bodies[BodyKind.ASSEMBLY],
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
        **place,
    )


def _board(board: Board, place: Mapping[str, Any], held_on: date) -> SaveMeeting:
    return SaveMeeting(
        kind=MeetingKind.BOARD,
        held_on=held_on,
        starts=time(12),
        ends=time(14),
        body_id=board.id,
        room="Siège",
        with_typical_agenda=True,
        **place,
    )
