"""Test what minutes say about votes: the quorum of each, votes that were not taken, and results of earlier versions."""

from __future__ import annotations

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.meetings.models.voting import Election, Resolution
from secretariat.features.meetings.rules.minutes_text import format_block
from secretariat.features.meetings.rules.vote_enums import ElectionKind, ResolutionState, VoteProcedure
from secretariat.features.meetings.voting.commands import StatedBallots
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from tests.helpers.services.holding import read_minutes, record_stay
from tests.helpers.services.voting_elections import add_election, elect
from tests.helpers.services.voting_sample import add_resolution, board_in_session


def test_a_vote_that_was_not_taken_is_reported_with_its_reason(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)

    reason = "Le texte sera revu."
    add_resolution(
        app, board.meeting, resolution_id=board.resolution, outcome=ResolutionState.NOT_PUT, explanation=reason
    )

    assert "« Budget 2028 » n’est pas mise aux voix. Le texte sera revu." in read_minutes(app, board.meeting)


def test_minutes_give_the_figures_of_a_quorum_lost_during_the_meeting(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    board.vote(17)
    second = add_resolution(app, board.meeting, "Charte")

    # Nine of the 17 members leave, which is one too many for the quorum.
    for party_id in list(board.people.values())[5:14]:
        record_stay(app, board.meeting, party_id, left_after=board.resolution)
    board.vote(8, resolution=second)

    first_part, second_part = read_minutes(app, board.meeting).split("résolution n° 2")
    assert "8 présents ou représentés sur 17" not in first_part
    assert "8 présents ou représentés sur 17" in second_part


def test_minutes_give_the_ballots_of_an_election_and_its_secrecy_only_if_stated(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    scores = {"Hugo": (16,), "Léa": (12,)}
    rounds = (StatedBallots(ballot_count=17, blank_count=1),)

    election = elect(board, scores, rounds=rounds)
    assert "17 bulletins, 1 blanc." in read_minutes(app, board.meeting)
    assert "Le scrutin est secret." not in read_minutes(app, board.meeting)

    elect(board, scores, rounds=rounds, election_id=election, stated=StatedResult(method=VoteProcedure.SECRET))
    assert "Le scrutin est secret." in read_minutes(app, board.meeting)


def test_a_list_that_an_earlier_version_elected_through_a_resolution_keeps_its_figures_when_corrected(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    board.vote(13, 2, 2)
    election = add_election(board, "Hugo", "Léa", is_held=True, kind=ElectionKind.TOGETHER)
    with app.store.write("Earlier version") as unit:
        unit.get(Election, election).stated = None
        unit.get(Resolution, board.resolution).stated = None
        unit.get(Resolution, board.resolution).election_id = election

    before = read_minutes(app, board.meeting)
    app.voting.record_election(app.voting.election_choices(board.meeting, None, election).typed)

    for text in (before, read_minutes(app, board.meeting)):
        assert "13 voix pour, 2 contre et 2 abstentions" in text
        assert "M. Hugo Delmas et Mme Léa Guérin" in text


def test_a_vote_without_text_is_one_sentence_that_names_it(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    board.vote(17)
    add_resolution(app, board.meeting, "Charte", outcome=ResolutionState.WITHDRAWN)

    blocks = app.minutes.page(board.meeting).blocks.values()

    assert [" ".join(block.text.split()) for block in blocks] == [
        "Mise aux voix, la résolution n° 1 « Budget 2028 » est **adoptée** à l’unanimité (17 voix).",
        "La résolution n° 2 « Charte » est retirée ; elle n’est pas mise aux voix.",
    ]


def test_the_extract_of_a_vote_without_text_quotes_what_is_written_above_it(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    board.vote(17)
    second = add_resolution(app, board.meeting, "Charte", text="La charte est approuvée.")
    paragraphs = (
        *(
            "Bienvenue.",
            "## 1. Budget",
            "Le budget est de 900 €.",
            format_block(f"vote {board.resolution}"),
            "Il vaut un an.",
        ),
        *("## 2. Charte", "On en débat.", format_block(f"vote {second}")),
    )
    app.minutes.save_text(board.meeting, None, "\n\n".join(paragraphs))

    budget, charter = app.minute_book.extract_choices(board.meeting).votes

    assert budget.text.startswith("Le budget est de 900 €.\n\nMise aux voix")
    assert "un an" not in budget.text  # What follows the vote may be about something else.
    assert "débat" not in charter.text


@pytest.mark.parametrize(
    ("text", "headings", "title"),
    [
        ("Le budget est adopté.", "## 1. Budget 2029", "Budget 2029"),
        ("Le budget est adopté.", "## 1. Budget 2028\n\n## 2. Débat", "Budget 2028"),
        ("Le budget est adopté.", "", "Budget 2028"),
        ("", "## 1. Finances", "Budget 2028"),
    ],
)
def test_title_of_a_resolution_with_a_text_follows_its_corrected_heading(
    app: Application, clock: FixedClock, text: str, headings: str, title: str
) -> None:
    board = board_in_session(app, clock)
    add_resolution(app, board.meeting, resolution_id=board.resolution, text=text)
    block = format_block(f"vote {board.resolution}")
    app.minutes.save_text(board.meeting, None, f"## Accueil\n\n## 1. Budget 2028\n\n{block}\n")

    app.minutes.save_text(board.meeting, None, f"## Accueil\n\n{headings}\n\n{block}\n")

    with app.store.read() as unit:
        assert unit.session.get_one(Resolution, board.resolution).title == title
