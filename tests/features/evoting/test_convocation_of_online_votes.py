"""Test what a convocation says of the candidates and of voting online."""

from __future__ import annotations

from dataclasses import replace

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.documents.reply_page import (
    format_advance_voting_paragraphs,
    format_candidacy_paragraphs,
)
from tests.helpers.services.evoting_sample import EvotingSample, prepare_evoting


@pytest.fixture
def sample(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock)


def test_the_convocation_lists_each_election_with_its_candidates(
    sample: EvotingSample,
) -> None:
    sample.add_election("Lucie Vannier", "Hugo Pelletan")
    sample.add_election(committee_id=CommitteeKind.BUREAU, seats=1)
    draft = sample.app.meetings.convocation_draft(sample.meeting)
    assert [" ".join(line.split()) for line in format_candidacy_paragraphs(draft)] == [
        "Conseil d’administration : 2 postes à pourvoir. Candidatures reçues au 14 mai 2026 :"
        " Hugo Pelletan et Lucie Vannier.",
        "Élection du bureau : 1 poste à pourvoir.",
        "Pour présenter votre candidature, adressez-vous à l’association.",
    ]


def test_the_convocation_mentions_online_voting_only_if_the_statutes_allow_it(sample: EvotingSample) -> None:
    draft = sample.app.meetings.convocation_draft(sample.meeting)
    assert "voter en ligne (art. 9)." in " ".join(format_advance_voting_paragraphs(draft.meeting)[0].split())
    forbidding = replace(draft.meeting.statutes, electronic_vote_allowed=False)
    assert not format_advance_voting_paragraphs(replace(draft.meeting, statutes=forbidding))


def test_with_a_custom_call_for_candidates_elections_are_listed_only_if_there_are_several(
    sample: EvotingSample,
) -> None:
    def candidacy_lines() -> list[str]:
        draft = sample.app.meetings.convocation_draft(sample.meeting)
        called = replace(draft, meeting=replace(draft.meeting, candidacy_text="Écrivez au siège."))
        return [" ".join(line.split()) for line in format_candidacy_paragraphs(called)]

    sample.add_election("Lucie Vannier", "Hugo Pelletan")
    assert candidacy_lines() == ["Écrivez au siège."]

    sample.add_election(committee_id=CommitteeKind.BUREAU, seats=1)
    assert candidacy_lines()[1:] == [
        "Conseil d’administration : 2 postes à pourvoir.",
        "Élection du bureau : 1 poste à pourvoir.",
    ]
