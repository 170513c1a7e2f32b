"""Votes cast in advance on something that changed since: the chair decides, and the minutes say it."""

from __future__ import annotations

from dataclasses import replace

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.attachments import attachment
from secretariat.db.change_journal import journal_change
from secretariat.features.meetings.documents.convocation_content import (
    format_advance_voting_paragraphs,
    format_candidacy_paragraphs,
)
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn
from secretariat.features.meetings.rules.vote_enums import VoteProcedure
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.service.advance_vote_rulings import ChairRulingRequiredError
from secretariat.features.meetings.voting.service.service_base import VoteStateError
from tests.helpers.meetings import generate_minutes
from tests.helpers.services.evoting_sample import EVENING, EvotingSample, build_vote_file, prepare_evoting

pytestmark = pytest.mark.release  # imports of whole files

FIRST = "Numéro;Rapport moral"


@pytest.fixture
def held(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock)


def minutes(held: EvotingSample) -> str:
    return " ".join(generate_minutes(held.app, held.meeting).split())


def withdraw(held: EvotingSample) -> None:
    (pouvoir,) = held.app.live_meeting.detail(held.meeting).proxies
    held.app.proxies.withdraw(pouvoir.id)


@pytest.mark.parametrize(
    ("are_counted", "left", "expected"),
    [(True, 2, "décide de compter ces voix"), (False, 0, "décide de ne pas compter ces voix")],
)
def test_votes_on_a_text_that_changed_wait_for_the_chair(
    held: EvotingSample, are_counted: bool, left: int, expected: str
) -> None:
    voting = held.app.voting
    text = SaveResolution(meeting_id=held.meeting, resolution_id=held.first, title="Rapport moral", text="10 €.")
    voting.save_resolution(text)
    held.import_votes(build_vote_file(FIRST, "1;Pour", "2;Pour"))
    held.open_meeting(3)
    assert not voting.advance_vote_issues(held.meeting)
    voting.save_resolution(replace(text, text="500 €."))
    with pytest.raises(ChairRulingRequiredError):
        voting.open_vote(held.first)
    (doubt,) = voting.advance_vote_issues(held.meeting)
    voting.record_chair_ruling(held.meeting, doubt, are_counted=are_counted)
    with pytest.raises(VoteStateError):
        voting.record_chair_ruling(held.meeting, doubt, are_counted=are_counted)
    assert f"modifié après avoir reçu 2 voix exprimées à l’avance. La personne qui préside {expected}." in minutes(held)
    held.app.undo()
    assert voting.advance_vote_issues(held.meeting) == (doubt,)
    held.app.redo()
    voting.open_vote(held.first)
    detail = voting.vote_detail(held.first)
    assert (detail.tally.for_count, detail.votes_present) == (left, left + 1)


@pytest.mark.parametrize(
    ("method", "are_counted", "left"),
    [
        (VoteProcedure.SHOW_OF_HANDS, True, VoteTally(for_count=2, against_count=1)),
        (VoteProcedure.SHOW_OF_HANDS, False, VoteTally(for_count=1, against_count=1)),
        (VoteProcedure.SECRET, False, VoteTally()),
    ],
)
def test_a_pouvoir_that_fell_after_it_voted_waits_for_the_chair(
    held: EvotingSample, method: VoteProcedure, are_counted: bool, left: VoteTally
) -> None:
    voting = held.app.voting
    voting.set_method(held.first, method)
    held.give_proxy(2, 1)
    held.import_votes(build_vote_file(FIRST, "1;Pour", "4;Contre"))
    assert not voting.advance_vote_issues(held.meeting)
    withdraw(held)
    held.open_meeting(3)
    (doubt,) = voting.advance_vote_issues(held.meeting)
    voting.record_chair_ruling(held.meeting, doubt, are_counted=are_counted)
    voting.open_vote(held.first)
    detail = voting.vote_detail(held.first)
    assert (detail.tally, detail.votes_present) == (left, left.total + 1)
    assert ("ne pas compter les 3 voix" in minutes(held)) is (method is VoteProcedure.SECRET)


def test_no_round_opens_on_ballots_in_doubt(held: EvotingSample) -> None:
    election, _ids = held.add_election("Lucie Vannier", "Hugo Pelletan")
    held.give_proxy(2, 1)
    held.import_votes(build_vote_file("Numéro;Élection du conseil", "1;Lucie Vannier", "4;Hugo Pelletan"))
    withdraw(held)
    held.open_meeting(3)
    with pytest.raises(ChairRulingRequiredError):
        held.app.voting.open_round(election)
    held.app.voting.record_chair_ruling(
        held.meeting, held.app.voting.advance_vote_issues(held.meeting)[0], are_counted=False
    )
    held.app.voting.open_round(election)
    assert not held.app.voting.election(election).round_rows[0].ballot_count


def test_a_file_taken_openly_and_undone_leaves_no_choice_once_its_vote_is_secret(held: EvotingSample) -> None:
    def kept() -> tuple[bool, bool]:
        with held.app.store.read() as unit:
            names = unit.session.scalars(select(journal_change.c.table_name)).all()
            files = unit.session.scalars(select(attachment.c.content)).all()
        return "named_vote" in names, any(b"Contre" in bytes(content) for content in files)

    file = build_vote_file(FIRST, "1;Pour", "2;Contre")
    held.import_votes(file)
    held.app.undo()
    assert kept() == (True, True)
    held.app.voting.set_method(held.first, VoteProcedure.SECRET)
    held.import_votes(file)
    assert kept() == (False, False)


def test_the_minutes_name_the_pouvoirs_used_online_and_those_that_come_late(held: EvotingSample) -> None:
    held.give_proxy(2, 1)
    held.give_proxy(5, 4)
    held.import_votes(build_vote_file(FIRST, "1;Pour"))
    assert held.app.voting.advance_polls_by_party(held.meeting).keys() == {held.members[1], held.members[2]}
    held.open_meeting(3)
    held.clock.instant = EVENING.replace(hour=19)
    held.app.live_meeting.check_in(MeetingCheckIn(meeting_id=held.meeting, party_id=held.members[4]))
    assert "a voté avec le pouvoir d" in minutes(held)
    assert ") a voté avec" not in minutes(held)  # Which of a company's contacts voted is not recorded.
    assert "rejoint la séance à 19 h 30, avec le pouvoir d" in minutes(held)
    assert len(held.app.minutes.facts(held.meeting).attendance.imported_voters) == 2


def test_a_vote_counted_after_the_sitting_has_no_hour_of_it(held: EvotingSample) -> None:
    held.open_meeting(3)
    held.app.live_meeting.close_meeting(held.meeting)
    held.clock.instant = EVENING.replace(day=22, hour=9)
    held.import_votes(build_vote_file(FIRST, "1;Pour", "2;Pour"))
    entry = next(entry for entry in held.app.minutes.page(held.meeting).entries if entry.key == f"vote {held.first}")
    assert entry.at is None
    assert "après la séance, le 22 mai" in " ".join(" ".join(entry.blocks).split())


def test_the_convocation_names_each_election_with_who_stands_and_the_online_vote(held: EvotingSample) -> None:
    held.add_election("Lucie Vannier", "Hugo Pelletan")
    held.add_election(title="Comité d’éthique", seats=1)
    draft = held.app.meetings.convocation_draft(held.meeting)
    assert [" ".join(line.split()) for line in format_candidacy_paragraphs(draft)] == [
        "Élection du conseil : 2 postes à pourvoir. Candidatures reçues au 14 mai 2026 :"
        " Hugo Pelletan et Lucie Vannier.",
        "Comité d’éthique : 1 poste à pourvoir.",
        "Pour présenter votre candidature, adressez-vous à l’association.",
    ]
    assert "voter en ligne (art. 9)." in " ".join(format_advance_voting_paragraphs(draft.meeting.statutes)[0].split())
    assert not format_advance_voting_paragraphs(replace(draft.meeting.statutes, electronic_vote_allowed=False))


def test_beside_a_written_call_only_several_elections_get_a_line_and_no_name(held: EvotingSample) -> None:
    def candidacy_lines() -> list[str]:
        draft = held.app.meetings.convocation_draft(held.meeting)
        called = replace(draft, meeting=replace(draft.meeting, candidacy_text="Écrivez au siège."))
        return [" ".join(line.split()) for line in format_candidacy_paragraphs(called)]

    held.add_election("Lucie Vannier", "Hugo Pelletan")
    assert candidacy_lines() == ["Écrivez au siège."]
    held.add_election(title="Comité d’éthique", seats=1)
    assert candidacy_lines()[1:] == [
        "Élection du conseil : 2 postes à pourvoir.",
        "Comité d’éthique : 1 poste à pourvoir.",
    ]
