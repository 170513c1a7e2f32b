"""The fictional time given, at sittings and beside them; and three members who belong together."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date
from decimal import Decimal
from random import Random
from typing import Any

from secretariat.base.fields import made_from
from secretariat.bodies.commands import SaveHours, SetHourRate
from secretariat.bodies.rules import BodyKind
from secretariat.demo.bodies import Board
from secretariat.demo.figures import Profile
from secretariat.demo.programme import days_of
from secretariat.events.commands import BulkEvent
from secretariat.events.rules import EventKind, RegistrationState
from secretariat.members.commands import EditMember
from secretariat.members.rules import State
from secretariat.seasons.rules import Rank

_SEED = 53
# At an event: the task, how many of those present take it on, for so many minutes each.
_HELP = {
    EventKind.BREAKFAST: ("Témoignage à un petit déjeuner", 1, 180),
    EventKind.WORKSHOP: ("Animation d’un atelier", 2, 300),
    EventKind.CONFERENCE: ("Accueil d’une conférence", 3, 180),
    EventKind.WEBINAR: ("Animation d’un webinaire", 1, 240),
    EventKind.VISIT: ("Organisation d’une visite", 1, 240),
    EventKind.FAIR: ("Tenue du stand au salon", 10, 480),
}
# Month after month: the seat of the board, for which body, its task, its day, about so many minutes.
_DUTIES = (
    (0, BodyKind.BUREAU, "Rendez-vous avec les financeurs", Rank(1, 0), 420),
    (0, BodyKind.BUREAU, "Point avec l’équipe", Rank(3, 4), 180),
    (1, BodyKind.BUREAU, "Visites aux nouveaux adhérents", Rank(2, 2), 420),
    (2, BodyKind.COMMISSION, "Relecture des dossiers de label", Rank(2, 4), 240),
    (3, BodyKind.BOARD, "Interventions dans les écoles", Rank(3, 3), 240),
    (4, BodyKind.BOARD, "Parrainage de jeunes entreprises", Rank(1, 4), 300),
    (5, BodyKind.BUREAU, "Suivi des comptes", Rank(4, 0), 360),
    (6, BodyKind.BUREAU, "Courrier et comptes rendus", Rank(4, 2), 180),
    (11, BodyKind.CLUB, "Préparation du club", Rank(1, 0), 180),
)


def save_hours(services: Any, profile: Profile, board: Board, events: Mapping[int, BulkEvent], today: date) -> None:
    """What members did for the events, and the board between its sittings."""
    if profile.currency != "EUR":
        services.bodies.set_hour_rate(SetHourRate(since=date(today.year - 2, 1, 1), amount=Decimal(1_000)))
    services.bodies.add_hours_in_bulk([*_help(services, events), *_duties(profile, board, today)])


def _help(services: Any, events: Mapping[int, BulkEvent]) -> Iterator[SaveHours]:
    joined = {row.id: row.joined_on for row in services.directory.rows() if row.state is State.ACTIVE}
    for event_id, event in events.items():
        day, (task, count, minutes) = event.details.starts_on, _HELP.get(event.details.kind, ("", 0, 0))
        there = [
            each
            for each in event.registrations
            if each.state is RegistrationState.PRESENT and joined.get(each.organisation_id, day) < day
        ]
        for each in there[:count]:
            yield made_from(SaveHours, each, given_on=day, minutes=minutes, task=task, event_id=event_id)


def _duties(profile: Profile, board: Board, today: date) -> Iterator[SaveHours]:
    random = Random(_SEED)
    for year in range(today.year - 2, today.year + 1):
        for seat, body, task, rank, minutes in _DUTIES:
            for day in days_of(profile, rank, year):
                if day < today:
                    yield made_from(
                        SaveHours,
                        board.people[seat],
                        given_on=day,
                        task=task,
                        body_id=board.bodies[body],
                        minutes=minutes + 30 * random.randint(-2, 2),
                    )


def note_hours(services: Any, years: range, waiting: int = 0) -> None:
    """From the presences; so many of the latest sittings of the last year are ``waiting`` for their click."""
    for year in years:
        found = services.presence_hours.occasions(year)
        if keys := {
            each.key for each in (found[:-waiting] if waiting and year == years[-1] else found) if each.minutes
        }:
            services.presence_hours.note(year, keys)


def tie_members(services: Any, profile: Profile, seated: set[int]) -> None:
    """A company and its two subsidiaries, none of which sits on the board."""
    meeting_id = services.meetings.find(services.next_assembly_reference())
    roll = services.meetings.roll(meeting_id).entries
    voters = [each.party_id for each in roll if each.may_vote and each.college == "Entreprises"]
    head, *others = [each for each in voters if each not in seated][-9::3]
    for party_id in others:
        version = services.members.member(party_id).version
        services.members.edit_member(
            EditMember(party_id=party_id, version=version, parent_id=head, territory=profile.territory)
        )
