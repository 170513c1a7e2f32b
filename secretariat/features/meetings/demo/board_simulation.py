"""Simulate the demo board meetings: the latest ones in full, the older ones briefly."""

from __future__ import annotations

from datetime import timedelta
from random import Random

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


# (text, days until due); two per board meeting, earliest meeting first.
DECISIONS = (
    ("Renouveler la convention de financement", 45),
    ("Relancer les cotisations en retard de plus de soixante jours", 20),
    ("Choisir le lieu de l’assemblée générale", 40),
    ("Rédiger la charte des clubs", 200),
    ("Mettre à jour la page des adhérents du site", 15),
    ("Étudier une offre de formation mutualisée", 150),
    ("Préparer l’appel à candidatures au conseil", 30),
    ("Demander trois devis pour l’impression de l’annuaire", 12),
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
    app.proxies.record(
        RecordProxy(
            meeting_id=meeting_id,
            giver_id=absent[0],
            holder_id=present[-1],
            dated_on=meeting.held_on - timedelta(days=1),
            received_at=meeting.time_at(9, 30) - timedelta(days=1),
        )
    )
    meeting.excuse([absent[1]])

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

    for position, (text, days) in enumerate(DECISIONS[2 * rank : 2 * rank + 2]):
        app.decisions.save_decision(
            SaveDecision(
                meeting_id=meeting_id,
                text=text,
                person_id=board.people[(rank * 3 + position) % len(board.people)].person_id,
                due_on=meeting.held_on + timedelta(days=days),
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

    text = SHORT_MINUTES.format(subject=QUARTERLY_TOPICS[(meeting.held_on.month - 1) // 3])
    meetings.save_minutes(SaveMinutes(meeting_id=meeting_id, body=text, chaired_by=chair.name, secretary=SECRETARY))
    enter_in_minute_book(meeting)
