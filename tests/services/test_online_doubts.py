"""Votes cast in advance on something that changed since: the chair decides, and the minutes say it."""

from __future__ import annotations

from dataclasses import replace

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.meetings.printing.voting import advance_text, candidacy_text
from secretariat.meetings.sitting.commands import CheckIn
from secretariat.meetings.voting.commands import SaveResolution
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.words import VoteMethod
from secretariat.meetings.voting.service.base import WrongStep
from secretariat.meetings.voting.service.doubts import ChairToDecide
from secretariat.store.attachments import attachment
from secretariat.store.journal import journal_change
from tests.helpers.meetings import generate_minutes
from tests.services.online_sample import EVENING, Online, file_of, online

FIRST = "Numéro;Rapport moral"


@pytest.fixture
def held(app: Application, clock: FixedClock) -> Online:
    return online(app, clock)


def minutes(held: Online) -> str:
    return " ".join(generate_minutes(held.app, held.meeting).split())


def withdraw(held: Online) -> None:
    (pouvoir,) = held.app.sitting.sheet(held.meeting).pouvoirs
    held.app.proxies.withdraw(pouvoir.id)


@pytest.mark.parametrize(
    ("are_counted", "left", "said"), [(True, 2, "décide de les compter"), (False, 0, "les écarte")]
)
def test_votes_on_a_text_that_changed_wait_for_the_chair(held: Online, are_counted: bool, left: int, said: str) -> None:
    voting = held.app.voting
    text = SaveResolution(meeting_id=held.meeting, resolution_id=held.first, title="Rapport moral", text="10 €.")
    voting.save_resolution(text)
    held.take(file_of(FIRST, "1;Pour", "2;Pour"))
    held.sit(3)
    assert not voting.doubts(held.meeting)
    voting.save_resolution(replace(text, text="500 €."))
    with pytest.raises(ChairToDecide):
        voting.open_vote(held.first)
    (doubt,) = voting.doubts(held.meeting)
    voting.settle_doubt(held.meeting, doubt, are_counted=are_counted)
    with pytest.raises(WrongStep):
        voting.settle_doubt(held.meeting, doubt, are_counted=are_counted)
    assert f"modifié après avoir reçu 2 voix exprimées à l’avance. La présidence de séance {said}." in minutes(held)
    held.app.undo()
    assert voting.doubts(held.meeting) == (doubt,)
    held.app.redo()
    voting.open_vote(held.first)
    sheet = voting.vote_sheet(held.first)
    assert (sheet.tally.for_count, sheet.votes_present) == (left, left + 1)


@pytest.mark.parametrize(
    ("method", "are_counted", "left"),
    [
        (VoteMethod.SHOW_OF_HANDS, True, Tally(for_count=2, against_count=1)),
        (VoteMethod.SHOW_OF_HANDS, False, Tally(for_count=1, against_count=1)),
        (VoteMethod.SECRET, False, Tally()),
    ],
)
def test_a_pouvoir_that_fell_after_it_voted_waits_for_the_chair(
    held: Online, method: VoteMethod, are_counted: bool, left: Tally
) -> None:
    voting = held.app.voting
    voting.set_method(held.first, method)
    held.give(2, 1)
    held.take(file_of(FIRST, "1;Pour", "4;Contre"))
    assert not voting.doubts(held.meeting)
    withdraw(held)
    held.sit(3)
    (doubt,) = voting.doubts(held.meeting)
    voting.settle_doubt(held.meeting, doubt, are_counted=are_counted)
    voting.open_vote(held.first)
    sheet = voting.vote_sheet(held.first)
    assert (sheet.tally, sheet.votes_present) == (left, left.total + 1)
    assert ("écarte les 3 voix" in minutes(held)) is (method is VoteMethod.SECRET)


def test_no_round_opens_on_ballots_in_doubt(held: Online) -> None:
    election, _ids = held.election("Lucie Vannier", "Hugo Pelletan")
    held.give(2, 1)
    held.take(file_of("Numéro;Élection du conseil", "1;Lucie Vannier", "4;Hugo Pelletan"))
    withdraw(held)
    held.sit(3)
    with pytest.raises(ChairToDecide):
        held.app.voting.open_round(election)
    held.app.voting.settle_doubt(held.meeting, held.app.voting.doubts(held.meeting)[0], are_counted=False)
    held.app.voting.open_round(election)
    assert not held.app.voting.election(election).round_rows[0].ballot_count


def test_a_file_taken_openly_and_undone_leaves_no_choice_once_its_vote_is_secret(held: Online) -> None:
    def kept() -> tuple[bool, bool]:
        with held.app.store.read() as unit:
            names = unit.session.scalars(select(journal_change.c.table_name)).all()
            files = unit.session.scalars(select(attachment.c.content)).all()
        return "named_vote" in names, any(b"Contre" in bytes(each) for each in files)

    file = file_of(FIRST, "1;Pour", "2;Contre")
    held.take(file)
    held.app.undo()
    assert kept() == (True, True)
    held.app.voting.set_method(held.first, VoteMethod.SECRET)
    held.take(file)
    assert kept() == (False, False)


def test_the_minutes_name_the_pouvoirs_used_online_and_those_that_come_late(held: Online) -> None:
    held.give(2, 1)
    held.give(5, 4)
    held.take(file_of(FIRST, "1;Pour"))
    assert held.app.voting.voted_ahead(held.meeting).keys() == {held.members[1], held.members[2]}
    held.sit(3)
    held.clock.instant = EVENING.replace(hour=19)
    held.app.sitting.check_in(CheckIn(meeting_id=held.meeting, party_id=held.members[4]))
    assert "a voté avec le pouvoir d" in minutes(held)
    assert "rejoint la séance à 19 h 30, avec le pouvoir d" in minutes(held)
    assert len(held.app.writing.facts(held.meeting).attendance.voters_ahead) == 2


def test_a_vote_counted_after_the_sitting_has_no_hour_of_it(held: Online) -> None:
    held.sit(3)
    held.app.sitting.close_sitting(held.meeting)
    held.clock.instant = EVENING.replace(day=22, hour=9)
    held.take(file_of(FIRST, "1;Pour", "2;Pour"))
    entry = next(each for each in held.app.writing.page(held.meeting).entries if each.key == f"vote {held.first}")
    assert entry.at is None
    assert "après la séance, le 22 mai" in " ".join(" ".join(entry.blocks).split())


def test_the_convocation_names_each_election_with_who_stands_and_the_online_vote(held: Online) -> None:
    held.election("Lucie Vannier", "Hugo Pelletan")
    held.election(title="Comité d’éthique", seats=1)
    draft = held.app.meetings.convocation_draft(held.meeting)
    assert [" ".join(each.split()) for each in candidacy_text(draft)] == [
        "Élection du conseil : 2 sièges à pourvoir. Candidatures reçues au 14 mai 2026 :"
        " Hugo Pelletan et Lucie Vannier.",
        "Comité d’éthique : 1 siège à pourvoir.",
    ]
    assert "voter en ligne (art. 9)." in " ".join(advance_text(draft.meeting.statutes)[0].split())
    assert not advance_text(replace(draft.meeting.statutes, electronic_vote_allowed=False))


def test_beside_a_written_call_only_several_elections_get_a_line_and_no_name(held: Online) -> None:
    def said() -> list[str]:
        draft = held.app.meetings.convocation_draft(held.meeting)
        called = replace(draft, meeting=replace(draft.meeting, candidacy_text="Écrivez au siège."))
        return [" ".join(each.split()) for each in candidacy_text(called)]

    held.election("Lucie Vannier", "Hugo Pelletan")
    assert said() == ["Écrivez au siège."]
    held.election(title="Comité d’éthique", seats=1)
    assert said()[1:] == ["Élection du conseil : 2 sièges à pourvoir.", "Comité d’éthique : 1 siège à pourvoir."]
