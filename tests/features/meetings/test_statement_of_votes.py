"""Minutes and extracts hold their votes as data, which outlives the program."""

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


def held(pdf: bytes) -> list[tuple[str, ...]]:
    """Return the rows of the PDF's ``votes.csv`` attachment, without the first two columns."""
    assert read_tagged_elements(pdf)
    (data,) = pypdf.PdfReader(io.BytesIO(pdf)).attachments["votes.csv"]
    headers, *lines = csv.reader(io.StringIO(data.decode("utf-8-sig")), delimiter=";")
    assert headers[2:] == ["N°", "Objet", "Tour", "Proposition ou candidature", "Choix", "Voix", "Résultat du vote"]
    return [tuple(line[2:]) for line in lines]


def minutes(board: VotingSample) -> bytes:
    file = io.BytesIO()
    board.app.minute_book.print_minutes(board.meeting, file)
    return file.getvalue()


def counted(board: VotingSample) -> list[tuple[str, ...]]:
    """Round, option, choice, votes and result of the lines that count something."""
    return [line[2:] for line in held(minutes(board)) if line[5] not in ("", "0")]


def test_minutes_hold_every_vote_and_an_extract_its_own(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    board.vote(13, 3, 1)
    app.voting.proclaim(board.resolution)
    add_resolution(app, board.meeting, "=SOMME(A1)")
    assert counted(board) == [
        ("1", "", "Pour", "13", "Adoptée"),
        ("1", "", "Contre", "3", "Adoptée"),
        ("1", "", "Abstention", "1", "Adoptée"),
    ]
    assert held(minutes(board))[-1] == ("2", "'=SOMME(A1)", "", "", "", "", "À voter")
    file = io.BytesIO()
    app.minute_book.print_extract(board.meeting, [1], file)
    assert {line[0] for line in held(file.getvalue())} == {"1"}


def test_candidates_are_held_with_their_yes_and_their_no(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, candidates_approved=True)
    election = add_election(board, seats=1)
    hugo, léa = stand(board, election, "Hugo", "Léa")
    round_ = app.voting.open_round(election)
    app.voting.record_round(RecordRound(round_id=round_, ballot_count=17, votes={hugo: 5, léa: 15}, against={hugo: 11}))
    app.voting.close_round(round_)
    assert sorted(("Léa" in option, *rest) for _round, option, *rest in counted(board)) == [
        (False, "Contre", "11", ""),
        (False, "Pour", "5", ""),
        (False, "Total des bulletins", "17", ""),
        (True, "Pour", "15", "Obtient un poste"),
    ]


def test_minutes_without_a_vote_hold_nothing(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    check_in_all_and_open(app, clock, meeting, people)
    board = VotingSample(app=app, meeting=meeting, people=people, resolution=0)
    assert not pypdf.PdfReader(io.BytesIO(minutes(board))).attachments
