"""Test advance votes on something that has since changed: the chair decides, and the minutes record it."""

from __future__ import annotations

from dataclasses import replace

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.attachments import attachment
from secretariat.db.change_journal import journal_change
from secretariat.features.meetings.documents.reply_page import (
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

FIRST_RESOLUTION_HEADER = "Numéro;Rapport moral"


@pytest.fixture
def sample(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock)


def read_minutes(sample: EvotingSample) -> str:
    return " ".join(generate_minutes(sample.app, sample.meeting).split())


def withdraw_proxy(sample: EvotingSample) -> None:
    (proxy,) = sample.app.live_meeting.detail(sample.meeting).proxies
    sample.app.proxies.withdraw(proxy.id)


@pytest.mark.parametrize(
    ("are_counted", "left", "expected"),
    [(True, 2, "décide de compter ces voix"), (False, 0, "décide de ne pas compter ces voix")],
)
def test_votes_on_a_text_that_changed_need_the_chairs_ruling(
    sample: EvotingSample, are_counted: bool, left: int, expected: str
) -> None:
    voting = sample.app.voting
    text = SaveResolution(meeting_id=sample.meeting, resolution_id=sample.first, title="Rapport moral", text="10 €.")
    voting.save_resolution(text)
    sample.import_votes(build_vote_file(FIRST_RESOLUTION_HEADER, "1;Pour", "2;Pour"))
    sample.open_meeting(3)
    assert not voting.advance_vote_issues(sample.meeting)

    voting.save_resolution(replace(text, text="500 €."))
    with pytest.raises(ChairRulingRequiredError):
        voting.open_vote(sample.first)

    (issue,) = voting.advance_vote_issues(sample.meeting)
    voting.record_chair_ruling(sample.meeting, issue, are_counted=are_counted)
    with pytest.raises(VoteStateError):
        voting.record_chair_ruling(sample.meeting, issue, are_counted=are_counted)
    assert f"modifié après avoir reçu 2 voix exprimées à l’avance. La personne qui préside {expected}." in read_minutes(
        sample
    )

    # Undoing the ruling brings the question back.
    sample.app.undo()
    assert voting.advance_vote_issues(sample.meeting) == (issue,)
    sample.app.redo()

    voting.open_vote(sample.first)
    detail = voting.vote_detail(sample.first)
    assert detail.tally.for_count == left
    assert detail.votes_present == left + 1  # member 3 is in the room


@pytest.mark.parametrize(
    ("method", "are_counted", "left"),
    [
        (VoteProcedure.SHOW_OF_HANDS, True, VoteTally(for_count=2, against_count=1)),
        (VoteProcedure.SHOW_OF_HANDS, False, VoteTally(for_count=1, against_count=1)),
        (VoteProcedure.SECRET, False, VoteTally()),
    ],
)
def test_the_vote_of_a_withdrawn_proxy_needs_the_chairs_ruling(
    sample: EvotingSample, method: VoteProcedure, are_counted: bool, left: VoteTally
) -> None:
    voting = sample.app.voting
    voting.set_method(sample.first, method)
    sample.give_proxy(2, 1)
    sample.import_votes(build_vote_file(FIRST_RESOLUTION_HEADER, "1;Pour", "4;Contre"))
    assert not voting.advance_vote_issues(sample.meeting)

    withdraw_proxy(sample)
    sample.open_meeting(3)

    (issue,) = voting.advance_vote_issues(sample.meeting)
    voting.record_chair_ruling(sample.meeting, issue, are_counted=are_counted)

    voting.open_vote(sample.first)
    detail = voting.vote_detail(sample.first)
    assert detail.tally == left
    assert detail.votes_present == left.total + 1  # member 3 is in the room
    assert ("ne pas compter les 3 voix" in read_minutes(sample)) is (method is VoteProcedure.SECRET)


def test_an_election_round_cannot_open_before_the_chair_rules_on_doubtful_ballots(sample: EvotingSample) -> None:
    election, _ids = sample.add_election("Lucie Vannier", "Hugo Pelletan")
    sample.give_proxy(2, 1)
    sample.import_votes(build_vote_file("Numéro;Élection du conseil", "1;Lucie Vannier", "4;Hugo Pelletan"))
    withdraw_proxy(sample)
    sample.open_meeting(3)

    with pytest.raises(ChairRulingRequiredError):
        sample.app.voting.open_round(election)

    sample.app.voting.record_chair_ruling(
        sample.meeting, sample.app.voting.advance_vote_issues(sample.meeting)[0], are_counted=False
    )
    sample.app.voting.open_round(election)
    assert not sample.app.voting.election(election).round_rows[0].ballot_count


def test_an_undone_open_import_leaves_no_named_choice_once_the_vote_is_secret(sample: EvotingSample) -> None:
    def has_named_votes_in_journal() -> bool:
        with sample.app.store.read() as unit:
            return "named_vote" in unit.session.scalars(select(journal_change.c.table_name)).all()

    def has_choice_in_attachment() -> bool:
        with sample.app.store.read() as unit:
            files = unit.session.scalars(select(attachment.c.content)).all()
        return any(b"Contre" in bytes(content) for content in files)

    file = build_vote_file(FIRST_RESOLUTION_HEADER, "1;Pour", "2;Contre")
    sample.import_votes(file)
    sample.app.undo()
    assert has_named_votes_in_journal()
    assert has_choice_in_attachment()

    sample.app.voting.set_method(sample.first, VoteProcedure.SECRET)
    sample.import_votes(file)
    assert not has_named_votes_in_journal()
    assert not has_choice_in_attachment()


def test_the_minutes_name_the_proxies_used_online_and_those_of_late_arrivals(sample: EvotingSample) -> None:
    sample.give_proxy(2, 1)
    sample.give_proxy(5, 4)
    sample.import_votes(build_vote_file(FIRST_RESOLUTION_HEADER, "1;Pour"))
    assert sample.app.voting.advance_polls_by_party(sample.meeting).keys() == {sample.members[1], sample.members[2]}

    sample.open_meeting(3)
    sample.clock.instant = EVENING.replace(hour=19)
    sample.app.live_meeting.check_in(MeetingCheckIn(meeting_id=sample.meeting, party_id=sample.members[4]))

    assert "a voté avec le pouvoir d" in read_minutes(sample)
    assert ") a voté avec" not in read_minutes(sample)  # Which of a company's contacts voted is not recorded.
    assert "rejoint la séance à 19 h 30, avec le pouvoir d" in read_minutes(sample)
    assert len(sample.app.minutes.facts(sample.meeting).attendance.imported_voters) == 2


def test_a_vote_counted_after_the_meeting_has_a_date_but_no_time_in_the_minutes(sample: EvotingSample) -> None:
    sample.open_meeting(3)
    sample.app.live_meeting.close_meeting(sample.meeting)
    sample.clock.instant = EVENING.replace(day=22, hour=9)
    sample.import_votes(build_vote_file(FIRST_RESOLUTION_HEADER, "1;Pour", "2;Pour"))

    entry = next(
        entry for entry in sample.app.minutes.page(sample.meeting).entries if entry.key == f"vote {sample.first}"
    )
    assert entry.at is None
    assert "après la séance, le 22 mai" in " ".join(" ".join(entry.blocks).split())


def test_the_convocation_lists_each_election_with_its_candidates(
    sample: EvotingSample,
) -> None:
    sample.add_election("Lucie Vannier", "Hugo Pelletan")
    sample.add_election(title="Comité d’éthique", seats=1)
    draft = sample.app.meetings.convocation_draft(sample.meeting)
    assert [" ".join(line.split()) for line in format_candidacy_paragraphs(draft)] == [
        "Élection du conseil : 2 postes à pourvoir. Candidatures reçues au 14 mai 2026 :"
        " Hugo Pelletan et Lucie Vannier.",
        "Comité d’éthique : 1 poste à pourvoir.",
        "Pour présenter votre candidature, adressez-vous à l’association.",
    ]


def test_the_convocation_mentions_online_voting_only_if_the_statutes_allow_it(sample: EvotingSample) -> None:
    draft = sample.app.meetings.convocation_draft(sample.meeting)
    assert "voter en ligne (art. 9)." in " ".join(format_advance_voting_paragraphs(draft.meeting.statutes)[0].split())
    assert not format_advance_voting_paragraphs(replace(draft.meeting.statutes, electronic_vote_allowed=False))


def test_with_a_custom_call_for_candidates_elections_are_listed_only_if_there_are_several(
    sample: EvotingSample,
) -> None:
    def candidacy_lines() -> list[str]:
        draft = sample.app.meetings.convocation_draft(sample.meeting)
        called = replace(draft, meeting=replace(draft.meeting, candidacy_text="Écrivez au siège."))
        return [" ".join(line.split()) for line in format_candidacy_paragraphs(called)]

    sample.add_election("Lucie Vannier", "Hugo Pelletan")
    assert candidacy_lines() == ["Écrivez au siège."]

    sample.add_election(title="Comité d’éthique", seats=1)
    assert candidacy_lines()[1:] == [
        "Élection du conseil : 2 postes à pourvoir.",
        "Comité d’éthique : 1 poste à pourvoir.",
    ]
