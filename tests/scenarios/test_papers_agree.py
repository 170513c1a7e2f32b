"""Test that the papers of an assembly state what happened, however late it was typed, postponed or corrected.

Each seed draws two years. The expected values come from that history, so papers that are all wrong alike also fail.
"""

import re
from datetime import date, timedelta
from functools import partial
from itertools import pairwise
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.text.notice_periods import format_notice_warning
from tests.helpers.assemblies.history import (
    FIRST_BOARD,
    FOUNDED_ON,
    NOTICE_DAYS,
    TERM,
    Assembly,
    Board,
    Mistake,
    draw_assemblies,
)
from tests.helpers.assemblies.papers import (
    build_date_pattern,
    print_papers,
    read_count,
    read_names,
    read_officers,
    read_pdf,
    read_report_officers,
)
from tests.helpers.assemblies.secretary import Club, Secretary, Step
from tests.helpers.stress_rounds import rounds

pytestmark = pytest.mark.gate

GATE_SEEDS = range(len(Mistake))
RELEASE_SEEDS = [pytest.param(seed, marks=pytest.mark.release) for seed in range(len(GATE_SEEDS), rounds(40, 200))]

FUNCTION_TITLES = {
    MandateFunction.PRESIDENT: "Président",
    MandateFunction.TREASURER: "Trésorier",
    MandateFunction.SECRETARY: "Secrétaire",
    MandateFunction.MEMBER: "Administrateur",
}
OFFICE_WORDS = {
    MandateFunction.PRESIDENT: "à la présidence",
    MandateFunction.TREASURER: "à la trésorerie",
    MandateFunction.SECRETARY: "au secrétariat",
}


@pytest.mark.parametrize("seed", [*GATE_SEEDS, *RELEASE_SEEDS])
def test_papers_give_the_true_dates_counts_and_names(app: Application, tmp_path: Path, seed: int) -> None:
    club = Club(app, has_end_dates=seed % 2 == 0)
    assemblies = draw_assemblies(seed)
    print(*assemblies, sep="\n")  # shown if the test fails

    # The papers are read as soon as they are right, and again long after the last term has run out.
    much_later = assemblies[-1].held_on + 2 * TERM
    steps: list[Step] = []
    for assembly in assemblies:
        secretary = Secretary(club, assembly, tmp_path)
        check = partial(check_papers, app, secretary)
        steps += [*secretary.list_steps(), (assembly.corrected_on, check), (much_later, check)]

        # An undeclared change would be carried into the next assembly's list.
        steps.append((assembly.typed_on, secretary.record_declaration))

    club.play(steps)

    check_history_of_officers(app, assemblies, tmp_path)
    assert app.minute_book.verify() is None


def check_papers(app: Application, secretary: Secretary) -> None:
    assembly = secretary.assembly
    papers = print_papers(app, secretary.meeting_id)

    if not assembly.is_convened_outside:
        check_letters([read_pdf(content) for content in secretary.letters], assembly)
    for text in (papers.minutes, papers.word_copy):
        check_convocation_dates(text, assembly)
    for text in (papers.minutes, papers.word_copy, papers.extract):
        check_proceedings(text, assembly)
    check_officers(papers.officers, assembly.held_on, assembly.former_board, assembly.board)

    notice = assembly.held_on - assembly.convocations[-1].sent_on
    warning = format_notice_warning(app.meetings.detail(secretary.meeting_id))
    assert bool(warning) == (notice.days < NOTICE_DAYS)


def check_letters(batches: list[str], assembly: Assembly) -> None:
    member_count = len(assembly.members)
    presidents = list_holders(assembly.former_board, MandateFunction.PRESIDENT)

    for text, convocation in zip(batches, assembly.convocations, strict=True):
        assert re.search(f"Clermont-Ferrand, le {build_date_pattern(convocation.sent_on)}", text)
        assert len(re.findall(rf"se tiendra le \w+ {build_date_pattern(convocation.planned_on)}", text)) == member_count
        assert re.search(rf"soit \d+ sur {member_count}\b", text)
        signatures = text.partition("distinguées.")[2].rpartition("Président")[0]
        assert all(name in signatures[: 40 * len(presidents)] for name in presidents)

    assert "reportée" not in batches[0]
    for text, (cancelled, new) in zip(batches[1:], pairwise(assembly.convocations), strict=True):
        dates = f"du {build_date_pattern(cancelled.planned_on)} est reportée au {build_date_pattern(new.planned_on)}"
        assert len(re.findall(dates, text)) == member_count


def check_convocation_dates(text: str, assembly: Assembly) -> None:
    first, *later = assembly.convocations
    assert text.count("reportée") == len(later)
    if not later:
        assert re.search(f"Convocation envoyée le {build_date_pattern(first.sent_on)}", text)
        return

    pattern = f"le {build_date_pattern(first.sent_on)} pour le {build_date_pattern(first.planned_on)}"
    for convocation in later:
        pattern += f", reportée au {build_date_pattern(convocation.planned_on)}"
        pattern += f" par convocation du {build_date_pattern(convocation.sent_on)}"
    assert re.search(pattern, text)


def check_proceedings(text: str, assembly: Assembly) -> None:
    assert re.search(rf"assemblée générale ordinaire (\(version 2\) )?\w+ {build_date_pattern(assembly.held_on)}", text)

    assert read_count(text, "membres présents") == len(assembly.present)
    assert read_count(text, "représentés") == len(assembly.proxies)
    assert re.search(rf"quorum est atteint : {assembly.voter_count} \D+ sur {len(assembly.members)}\b", text)

    assert read_count(text, "voix pour") == assembly.for_count
    assert read_count(text, "contre") == assembly.against_count
    assert read_count(text, "abstention") == assembly.abstention_count

    assert read_names(text, "élit") == assembly.board.keys() - {assembly.sharing}
    for office, words in OFFICE_WORDS.items():
        named = set(re.findall(rf"(\w+ \w+),? {words}", text))
        assert named == list_holders(assembly.board, office) - {assembly.sharing}
    assert read_names(text, "quitte") == assembly.former_board.keys() - assembly.board.keys()


def check_officers(text: str, day: date, former_board: Board, board: Board) -> None:
    expected = {}
    for name, function in (former_board | board).items():
        if name not in board:
            section = "leaving"
        elif name not in former_board:
            section = "new"
        elif function is former_board[name]:
            section = "unchanged"
        else:
            section = "changed"
        expected[name] = (section, FUNCTION_TITLES[function])

    assert re.search(build_date_pattern(day), text)
    assert read_officers(text) == expected


def list_holders(board: Board, office: MandateFunction) -> set[str]:
    return {name for name, function in board.items() if function is office}


def check_history_of_officers(app: Application, assemblies: list[Assembly], folder: Path) -> None:
    """Check who signs around each change, the lists of the promotions, and the activity reports."""
    boards = {FOUNDED_ON: FIRST_BOARD}
    for assembly in assemblies:
        boards[assembly.held_on] = assembly.board
        if assembly.promoted:
            boards[assembly.promoted_on] = assembly.next_board
            app.committees.print_officers(folder / "list.pdf", assembly.promoted_on)
            text = read_pdf((folder / "list.pdf").read_bytes())
            check_officers(text, assembly.promoted_on, assembly.board, assembly.next_board)

    def get_officers(day: date) -> dict[str, str]:
        board = boards[max(changed_on for changed_on in boards if changed_on <= day)]
        return {name: FUNCTION_TITLES[office] for name, office in board.items() if office in OFFICE_WORDS}

    for changed_on in list(boards)[1:]:
        for day in (changed_on - timedelta(days=1), changed_on):
            assert {row.name: row.title for row in app.association.signers(day)} == get_officers(day)

    for assembly in assemblies:
        day, officers = read_report_officers(app, assembly.held_on.year)
        assert officers == get_officers(day)
