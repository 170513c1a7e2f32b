"""Simulate the demo board meetings: the latest ones in full, the older ones briefly."""

from __future__ import annotations

from datetime import timedelta
from random import Random
from typing import NamedTuple

from secretariat.features.committees.demo_board import DemoBoard
from secretariat.features.meetings.commands import SaveMinutes
from secretariat.features.meetings.decisions.commands import SaveDecision
from secretariat.features.meetings.demo.simulator import SECRETARY, LiveMeetingSimulator, enter_in_minute_book
from secretariat.features.meetings.live_meeting.commands import (
    OpenLiveMeeting,
    TakeNote,
)
from secretariat.features.meetings.proxies.commands import RecordProxy

BOARD_NOTES = (
    "Les candidatures reçues depuis la dernière réunion sont examinées ; deux dossiers incomplets sont reportés.",
    "Le programme du trimestre est arrêté.",
    "La trésorière rappelle les cotisations en retard.",
)


class _Decision(NamedTuple):
    text: str
    due_in_days: int


# The decisions of each fully simulated meeting, earliest meeting first.
DECISIONS = (
    (
        _Decision("Renouveler la convention de financement", due_in_days=45),
        _Decision("Relancer les cotisations en retard de plus de soixante jours", due_in_days=20),
    ),
    (
        _Decision("Choisir le lieu de l’assemblée générale", due_in_days=40),
        _Decision("Rédiger la charte des clubs", due_in_days=200),
    ),
    (
        _Decision("Mettre à jour la page des adhérents du site", due_in_days=15),
        _Decision("Étudier une offre de formation mutualisée", due_in_days=150),
    ),
    (
        _Decision("Préparer l’appel à candidatures au conseil", due_in_days=30),
        _Decision("Demander trois devis pour l’impression de l’annuaire", due_in_days=12),
    ),
)


# The board's topic in each quarter, and the template of its minutes.
QUARTERLY_TOPICS = (
    "le budget de l’année",
    "les comptes de l’exercice",
    "les demandes de subvention",
    "le programme à venir",
)

SHORT_MINUTES = """Convoqué par e-mail, le conseil se réunit à 12 h. Le quorum est atteint.

Ordre du jour : les demandes d’adhésion ; {subject}.

Le conseil admet les candidats dont le dossier est complet, puis examine {subject}, sans objection.

La séance est levée à 14 h."""


def simulate_board_meeting(meeting: LiveMeetingSimulator, random: Random, board: DemoBoard, rank: int) -> None:
    """Simulate a board meeting with a few absences, a proxy, votes and two decisions to follow up."""
    app = meeting.app
    meeting_id = meeting.meeting_id
    resolutions = app.voting.create_resolutions_from_agenda(meeting_id)
    app.meetings.convene(meeting_id, on=meeting.held_on - timedelta(days=10))

    member_ids = [entry.party_id for entry in app.meetings.roll(meeting_id).entries]
    chair_id = board.people[0].person_id
    absent = random.sample([member_id for member_id in member_ids if member_id != chair_id], k=5)
    present = [member_id for member_id in member_ids if member_id not in absent]
    proxy_giver_id, excused_id, *_other_absent_ids = absent
    app.proxies.record(
        RecordProxy(
            meeting_id=meeting_id,
            giver_id=proxy_giver_id,
            holder_id=present[-1],
            dated_on=meeting.held_on - timedelta(days=1),
            received_at=meeting.time_at(9, 30) - timedelta(days=1),
        )
    )
    meeting.excuse([excused_id])

    meeting.check_in(present, meeting.time_at(11, 52))
    app.live_meeting.open_meeting(
        OpenLiveMeeting(
            meeting_id=meeting_id,
            chair_id=chair_id,
            chaired_by=board.people[0].name,
            secretary=SECRETARY,
            at=meeting.time_at(12, 4),
        )
    )
    app.live_meeting.take_note(TakeNote(meeting_id=meeting_id, text=BOARD_NOTES[rank % len(BOARD_NOTES)]))

    for position, resolution_id in enumerate(resolutions):
        meeting.vote(
            resolution_id, meeting.time_at(12, 20) + timedelta(minutes=15 * position), abstentions=(rank + position) % 2
        )

    for position, decision in enumerate(DECISIONS[rank]):
        app.decisions.save_decision(
            SaveDecision(
                meeting_id=meeting_id,
                text=decision.text,
                person_id=board.people[(rank * 3 + position) % len(board.people)].person_id,
                due_on=meeting.held_on + timedelta(days=decision.due_in_days),
            )
        )

    app.live_meeting.close_meeting(meeting_id, meeting.time_at(13, 50))
    meeting.write_minutes(board.people[0].name)


def record_older_board_meeting(meeting: LiveMeetingSimulator, random: Random, board: DemoBoard) -> None:
    """Record a board meeting's attendance and brief minutes, without any vote."""
    meetings = meeting.app.meetings
    meeting_id = meeting.meeting_id
    chair = board.people[0]
    meetings.convene(meeting_id, on=meeting.held_on - timedelta(days=10))

    others = [entry.party_id for entry in meetings.roll(meeting_id).entries if entry.party_id != chair.person_id]
    meeting.check_in((chair.person_id, *random.sample(others, k=random.randint(9, 12))), meeting.time_at(11, 52))
    meeting.app.live_meeting.open_meeting(
        OpenLiveMeeting(meeting_id=meeting_id, chaired_by=chair.name, secretary=SECRETARY, at=meeting.time_at(12, 0))
    )
    meeting.app.live_meeting.close_meeting(meeting_id, meeting.time_at(14, 0))

    quarter_index = (meeting.held_on.month - 1) // 3
    text = SHORT_MINUTES.format(subject=QUARTERLY_TOPICS[quarter_index])
    meetings.save_minutes(SaveMinutes(meeting_id=meeting_id, body=text, chaired_by=chair.name, secretary=SECRETARY))
    enter_in_minute_book(meeting)
