"""Test a whole assembly, from its agenda to the minute book, and the text of its printed minutes."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime, time
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import get_language, set_language
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.convocation_printing import print_convocations
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.proxies.service import InvalidProxyError
from secretariat.features.meetings.rules.states import AttendanceStatus, Ballot, MinutesState
from secretariat.features.meetings.rules.vote_enums import VoteProcedure
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote, StatedBallots, StatedCandidate
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from tests.helpers.minute_book import sealed_pdf
from tests.helpers.pdf.body_text import extract_body_text
from tests.helpers.services.assembly_sample import AssemblySample, create_assembly_sample
from tests.helpers.services.holding import (
    list_issues,
    name_chair,
    record_stay,
    tick,
)
from tests.helpers.services.meetings_sample import mark_convocations_sent

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]

HELD_ON = date(2027, 6, 17)
ROOM = 110
REMOTE = 10
PROXIES = 12
# The votes against and the abstentions of each resolution. All other votes present are for.
COUNTS = ((0, 0), (0, 2), (0, 0), (3, 4), (1, 1), (0, 1), (40, 8), (90, 2), (5, 0), (0, 0))
VOTES = (132, 132, 132, 131, 131, 131, 128, 127, 128, 128)


def at(hour: int, minute: int = 0) -> datetime:
    return datetime(2027, 6, 17, hour, minute, tzinfo=ZoneInfo("Europe/Paris"))


@pytest.fixture
def sample(app: Application) -> AssemblySample:
    return create_assembly_sample(app)


def prepare(app: Application, sample: AssemblySample) -> tuple[int, tuple[int, ...], RecordElection]:
    """Create the assembly; return its id, those of ten resolutions, and its election as prepared."""
    meeting = app.meetings.save_meeting(
        SaveMeeting(
            kind=MeetingKind.ORDINARY,
            held_on=HELD_ON,
            starts=time(18, 30),
            room="Amphi Cassin",
            city="Clermont-Ferrand",
            video_link="https://visio.example.org/ag2027",
            proxies_due_on=date(2027, 6, 15),
            proxies_due_at=time(12),
            convened_by="la présidente",
            with_typical_agenda=True,
        )
    )
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Adhésion à la fédération", position=8))

    agenda = app.meetings.detail(meeting).agenda
    election = RecordElection(
        meeting_id=meeting,
        committee_id=sample.board_id,
        is_held=False,
        seats=2,
        agenda_item_id=next(row.id for row in agenda if row.ballot is Ballot.SECRET),
        candidates=tuple(
            StatedCandidate(person=sample.people[member], organisation_id=member) for member in sample.members[10:13]
        ),
    )
    election = replace(election, election_id=app.voting.record_election(election))

    resolutions = app.voting.create_resolutions_from_agenda(meeting)
    for row in app.voting.resolutions(meeting):
        app.voting.record_vote(
            RecordVote(
                meeting_id=meeting,
                title=row.title,
                text=f"L’assemblée adopte : {row.title}.",
                agenda_item_id=row.agenda_item_id,
                resolution_id=row.id,
            )
        )
    return meeting, resolutions, election


def receive_proxies(app: Application, sample: AssemblySample, meeting: int) -> None:
    """Record twelve valid proxies, and check that one given to a member who has not paid is refused."""
    givers = sample.members[130 : 130 + PROXIES]
    for rank, giver in enumerate(givers):
        app.proxies.record(
            RecordProxy(meeting_id=meeting, giver_id=giver, holder_id=sample.members[rank // 2], dated_on=HELD_ON)
        )
    with pytest.raises(InvalidProxyError):
        app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=sample.members[9], holder_id=sample.members[-1]))


def vote_all(app: Application, sample: AssemblySample, meeting: int, resolutions: tuple[int, ...]) -> None:
    """Hold ten votes, one of them secret, with three departures between them."""
    members = sample.members
    record_stay(app, meeting, members[100], left_after=resolutions[2])
    record_stay(app, meeting, members[101], left_after=resolutions[4], holder_id=members[20])
    record_stay(app, meeting, members[5], left_after=resolutions[5])  # Both of the proxies held lapse.

    for rank, resolution in enumerate(resolutions):
        against, abstained = COUNTS[rank]
        tally = VoteTally(
            for_count=VOTES[rank] - against - abstained, against_count=against, abstention_count=abstained
        )
        command = RecordVote(meeting_id=meeting, resolution_id=resolution, counts=(GroupTally(tally=tally),))
        if rank == 7:
            command = replace(command, method=VoteProcedure.SECRET, recusals={members[30]: "partie à la convention"})
        app.voting.record_vote(command)

    assert tuple(row.figures.votes_present for row in app.voting.resolutions(meeting)) == VOTES


def elect(app: Application, election: RecordElection) -> None:
    """Fill one of two seats in the first round, and the other in the second."""
    scores = zip(election.candidates, ((90,), (50, 70), (40, 46)), strict=True)
    app.voting.record_election(
        replace(
            election,
            is_held=True,
            candidates=tuple(replace(candidate, votes=votes) for candidate, votes in scores),
            rounds=(
                StatedBallots(ballot_count=120, blank_count=3, null_count=1),
                StatedBallots(ballot_count=118, blank_count=2),
            ),
        )
    )


def test_an_assembly_is_prepared_held_written_approved_and_sealed(
    app: Application, clock: FixedClock, sample: AssemblySample, tmp_path: Path
) -> None:
    former = get_language()
    set_language("fr")
    try:
        meeting = hold_assembly(app, clock, sample, tmp_path)
        text = extract_body_text(sealed_pdf(app, meeting))
    finally:
        set_language(former)

    assert app.minute_book.verify() is None
    assert len(app.minute_book.entries(meeting)) == 1
    missing = [phrase for phrase in list_expected_phrases() if phrase not in text]
    assert missing == [], text


def hold_assembly(app: Application, clock: FixedClock, sample: AssemblySample, folder: Path) -> int:
    """Convene and hold the assembly, finish and approve its minutes, and return its id."""
    meeting, resolutions, election = prepare(app, sample)
    assert len(resolutions) == 10

    reference = app.meetings.detail(meeting).reference
    printed = print_convocations(app, reference, folder / "convocations.pdf", record=True)
    assert printed.count == len(sample.members)
    assert mark_convocations_sent(app, meeting) == printed.count

    clock.instant = datetime(2027, 6, 10, 10, tzinfo=ZoneInfo("Europe/Paris"))
    receive_proxies(app, sample, meeting)

    clock.instant = at(18, 20)
    tick(app, meeting, sample.members[:ROOM])
    tick(app, meeting, sample.members[ROOM : ROOM + REMOTE], AttendanceStatus.REMOTE)
    name_chair(app, meeting, "Claire Aubert-Aubert", "Basile Bonneau-Aubert")
    app.minutes.save_text(meeting, None, f"Trois clubs sont nés cette année.\n\n{app.minutes.page(meeting).text}")

    vote_all(app, sample, meeting, resolutions)
    elect(app, election)
    assert list_issues(app, meeting) == []
    finish_and_approve(app, clock, meeting)
    return meeting


def finish_and_approve(app: Application, clock: FixedClock, meeting: int) -> None:
    """Finish the minutes, then have the next assembly approve them."""
    app.minute_book.finish(meeting)
    following = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=date(2028, 6, 15), starts=time(18, 30), with_typical_agenda=True)
    )
    titles = [row.title for row in app.meetings.detail(following).agenda]
    assert "17 juin 2027" in titles[0].replace("\u00a0", " ")

    clock.instant = datetime(2028, 6, 15, 19, tzinfo=ZoneInfo("Europe/Paris"))
    app.minute_book.approve(meeting, following)
    assert app.meetings.detail(meeting).minutes_state is MinutesState.SEALED


def list_expected_phrases() -> tuple[str, ...]:
    """Return a phrase of the minutes for each fact of the meeting."""
    return (
        "Le 17 juin 2027",
        "La séance est présidée par Mme Claire Aubert-Aubert.",
        "110 membres présents en salle, 10 à distance et 12 représentés",
        "Le quorum est atteint : 132 présents ou représentés sur 180, pour 45 requis",
        "Trois clubs sont nés cette année.",
        "Première résolution",
        "à l’unanimité (132 voix)",
        "par 130 voix pour et 2 abstentions",
        "Après le vote « Rapport d’activité 2026 », Kiosque Conseil (Mme Claire Évrard-Delmas) quitte la séance.",
        "par 124 voix pour, 3 contre et 4 abstentions",
        "Après le vote « Quitus aux administrateurs », Kiosque Data (M. Basile Fournier-Delmas)",
        "pouvoir à Cobalt Conseil",
        "Après le vote « Affectation du résultat », Abeille Logiciel (Mme Claire Fournier-Aubert) quitte la séance ;",
        "ne sont plus comptés.",
        "Le quorum est atteint : 128 présents ou représentés sur 180",
        "par 80 voix pour, 40 contre et 8 abstentions",
        "Vote à bulletin secret",
        "partie à la convention",
        "rejetée",
        "Dixième résolution",
        "2 postes sont à pourvoir. Le scrutin est secret.",
        "Premier tour : 120 bulletins, 3 blancs, 1 nul. La majorité absolue est de 59 voix.",
        "Deuxième tour : 118 bulletins, 2 blancs",
        "élit au conseil d’administration Mme Claire Évrard-Aubert (Brume Conseil) et M. Basile Fournier-Aubert",
    )
