"""Test the CSV file of votes that is attached to the PDF of minutes and extracts."""

from __future__ import annotations

import csv
import io

import pypdf

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.meetings.voting.commands import RecordRound
from tests.helpers.pdf.tagged_pdf import read_tagged_elements
from tests.helpers.services.board_sample import check_in_all_and_open, prepare_board
from tests.helpers.services.voting_elections import add_election, stand
from tests.helpers.services.voting_sample import VotingSample, add_resolution, board_in_session


def read_vote_rows(pdf: bytes) -> list[tuple[str, ...]]:
    """Return the rows of the PDF's ``votes.csv`` attachment, without the first two columns."""
    assert read_tagged_elements(pdf)
    (data,) = pypdf.PdfReader(io.BytesIO(pdf)).attachments["votes.csv"]
    headers, *lines = csv.reader(io.StringIO(data.decode("utf-8-sig")), delimiter=";")
    assert headers[2:] == ["N°", "Objet", "Tour", "Proposition ou candidature", "Choix", "Voix", "Résultat du vote"]
    return [tuple(line[2:]) for line in lines]


def print_minutes(board: VotingSample) -> bytes:
    file = io.BytesIO()
    board.app.minute_book.print_minutes(board.meeting, file)
    return file.getvalue()


def read_counted_rows(board: VotingSample) -> list[tuple[str, ...]]:
    """Return the round, option, choice, votes and result of the rows that have votes."""
    rows = read_vote_rows(print_minutes(board))
    return [
        (round_, option, choice, votes, result)
        for _number, _subject, round_, option, choice, votes, result in rows
        if votes not in ("", "0")
    ]


def test_minutes_attach_every_vote_and_an_extract_only_its_own(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    board.vote(13, 3, 1)
    app.voting.proclaim(board.resolution)

    # This resolution is not voted on, and its title must not become a formula in a spreadsheet.
    add_resolution(app, board.meeting, "=SOMME(A1)")

    assert read_counted_rows(board) == [
        ("1", "", "Pour", "13", "Adoptée"),
        ("1", "", "Contre", "3", "Adoptée"),
        ("1", "", "Abstention", "1", "Adoptée"),
    ]
    assert read_vote_rows(print_minutes(board))[-1] == ("2", "'=SOMME(A1)", "", "", "", "", "À voter")

    file = io.BytesIO()
    app.minute_book.print_extract(board.meeting, [1], file)
    assert {number for number, *_rest in read_vote_rows(file.getvalue())} == {"1"}


def test_attached_votes_give_the_votes_for_and_against_each_candidate(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, candidates_approved=True)
    election = add_election(board, seats=1)
    hugo, léa = stand(board, election, "Hugo", "Léa")
    round_ = app.voting.open_round(election)
    app.voting.record_round(RecordRound(round_id=round_, ballot_count=17, votes={hugo: 5, léa: 15}, against={hugo: 11}))
    app.voting.close_round(round_)

    rows = [("Léa" in option, *rest) for _round, option, *rest in read_counted_rows(board)]
    # The first value says whether the row is Léa's.
    assert sorted(rows) == [
        (False, "Contre", "11", ""),
        (False, "Pour", "5", ""),
        (False, "Total des bulletins", "17", ""),
        (True, "Pour", "15", "Obtient un poste"),
    ]


def test_minutes_without_a_vote_have_no_attachment(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    check_in_all_and_open(app, clock, meeting, people)
    board = VotingSample(app=app, meeting=meeting, people=people, resolution=0)
    assert not pypdf.PdfReader(io.BytesIO(print_minutes(board))).attachments
