"""What the files of voting tools mean: the totals that a person counts, and nothing that was not understood."""

from __future__ import annotations

import shutil
from datetime import UTC, date
from pathlib import Path
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.evoting.rules.ballot_lines import SET_ASIDE, BallotStatus
from secretariat.features.evoting.rules.column_detection import VoteColumnRole
from secretariat.features.evoting.rules.import_preview import (
    VoteImportBlocker,
    VoteImportPreview,
    may_store_original_file,
)
from secretariat.features.evoting.rules.value_matching import parse_vote_timestamps
from secretariat.features.evoting.rules.voter_list_export import (
    VotingTool,
    build_invited_voters,
    format_poll_questions,
    format_voter_list,
)
from secretariat.features.evoting.service import EvotingService
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.rules.vote_enums import ElectionKind, VoteProcedure
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.formats.sandboxed_readers import open_votes
from secretariat.formats.table_types import UnreadableFileError
from tests.helpers.services.evoting_sample import (
    FILES,
    EvotingSample,
    build_vote_file,
    counts,
    load_sample_votes,
    parse_vote_file,
    prepare_evoting,
)
from tests.helpers.services.voting_sample import add_resolution

pytestmark = pytest.mark.release  # imports of whole files

RECORDS = "belenios-emargement.txt"
# The files, the tool, what one choice is needed for, and the totals of the resolutions that they are about.
TOOLS: list[tuple[tuple[str, ...], str, str, list[tuple[int, ...]]]] = [
    (("limesurvey.csv",), "LimeSurvey", "", [(4, 1, 1), (3, 2, 1)]),
    (("limesurvey-codes.csv",), "LimeSurvey", "words", [(3, 1, 1), (2, 3, 0)]),
    ((RECORDS, "belenios-resultat.json", "belenios-election.json"), "Belenios", "", [(3, 1, 1), (2, 2, 0)]),
    (("framadate.csv",), "Framadate", "who", [(4, 2, 0), (3, 3, 0)]),
    (("framadate-virgule.csv",), "Framadate", "who", [(4, 2, 0), (3, 3, 0)]),
    (("google-forms.csv",), "Google Forms", "", [(4, 0, 1), (3, 1, 1)]),
    (("microsoft-forms-en.csv",), "Microsoft Forms", "", [(3, 2, 1)]),
    (("microsoft-forms-fr.csv",), "Microsoft Forms", "", [(3, 2, 1)]),
    (("zoom-sondage.csv",), "Zoom", "who", [(3, 1, 1)]),
    (("ag-vote-votes.csv",), "AG-Vote", "", [(3, 1, 1), (2, 3, 0)]),
    ((RECORDS, "ag-vote-resultats.csv"), "AG-Vote", "", [(3, 1, 1), (2, 3, 0)]),
    (("nextcloud-forms.csv",), "Nextcloud Forms", "aside", [(2, 1, 1), (2, 1, 0)]),
    (("loomio.csv",), "Loomio", "", [(3, 1, 1)]),
    (("framaforms.tsv",), "Framaforms", "", [(3, 1, 0), (1, 2, 1)]),
    (("tally.csv",), "Tally", "", [(1, 3, 0), (3, 0, 1)]),
    (("decidim.csv",), "Decidim", "", [(2, 0, 1), (1, 2, 0)]),
    ((RECORDS, "helios-result.json", "helios-election.json"), "Helios", "", [(4, 1, 0), (2, 2, 1)]),
]


@pytest.fixture
def target(tmp_path: Path, empty_file: Path) -> str:
    """Use an SQLite file only, since these tests do not depend on the backend."""
    return str(shutil.copy(empty_file, tmp_path / "test.secretariat"))


@pytest.fixture
def held(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock)


def proposed(reading: VoteImportPreview) -> dict[str, Any]:
    return {ask.key: ask.proposal for ask in reading.prompts}


def ballot_statuses(reading: VoteImportPreview) -> list[BallotStatus]:
    return [line.status for line in reading.lines]


@pytest.mark.parametrize(("names", "tool", "choice", "totals"), TOOLS, ids=[tool_case[0][-1] for tool_case in TOOLS])
def test_each_file_enters_by_one_choice_at_most(
    held: EvotingSample, names: tuple[str, ...], tool: str, choice: str, totals: list[tuple[int, ...]]
) -> None:
    if "ag-vote-votes.csv" in names:
        held.give_proxy(7, 3)
    files = [load_sample_votes(name) for name in names]
    first = held.examine(*files)
    assert files[-1].tool == tool
    unknown = [line for line in first.unresolved_lines if line.status is not BallotStatus.UNCLEAR]
    assert (bool(first.prompts), len(unknown)) == (choice == "words", int(choice in ("who", "aside")))
    people = {line.id: held.members[5] if choice == "who" else SET_ASIDE for line in unknown}
    assert choice != "who" or first.unresolved_lines[0].likely_party_id == held.members[5]
    assert counts(held.import_votes(*files, meanings=proposed(first), people=people)) == totals
    kept = [
        poll.counted
        for poll in held.app.service(EvotingService).load_import_context(held.meeting).polls
        if poll.counted
    ]
    assert [(one.tally.for_count, one.tally.against_count, one.tally.abstention_count) for (one,) in kept] == totals


def test_no_sample_is_left_out_and_the_process_apart_reads_the_same() -> None:
    tried = {name for names, *_rest in TOOLS for name in names}
    assert {path.name for path in FILES.iterdir()} - tried == {"README.md", "membres.csv"}
    for name in ("zoom-sondage.csv", "belenios-election.json"):
        assert open_votes(FILES / name) == load_sample_votes(name)


@pytest.mark.parametrize(
    "header", ["A voté", "Voté", "Voted", "A participé", "Émargement", "Participation", "A voté résolution 1"]
)
def test_a_list_of_who_voted_never_becomes_a_vote(held: EvotingSample, header: str) -> None:
    reading = held.examine(build_vote_file(f"Numéro;Nom;{header}", "0001;Lucie;Oui", "0002;Hugo;Non", "0003;Inès;Oui"))
    assert (reading.needs_totals, reading.voter_count, counts(reading)) == (True, 2, [])


@pytest.mark.parametrize(
    "header",
    [
        "Émargement résolution 1",
        "Présent vote 1",
        "Participation au vote sur le rapport moral",
        "Bulletin reçu R1",
        "A voté en ligne sur la résolution 1",
    ],
)
def test_a_column_that_names_a_vote_and_may_tell_who_took_part_is_asked(held: EvotingSample, header: str) -> None:
    reading = held.examine(build_vote_file(f"Numéro;{header}", "0001;Oui", "0002;Non"))
    assert (reading.blocker, proposed(reading), counts(reading)) == (VoteImportBlocker.ASKS, {"column|1": None}, [])
    assert counts(held.examine(build_vote_file(f"Numéro;{header}", "0001;Pour", "0002;Contre"))) == [(1, 1, 0)]


@pytest.mark.parametrize("header", ["Votant", "Présent", "Présence"])
def test_a_column_that_may_tell_who_can_vote_or_came_is_asked(held: EvotingSample, header: str) -> None:
    reading = held.examine(build_vote_file(f"Numéro;{header}", "0001;Oui", "0002;Non"))
    assert (reading.blocker, proposed(reading)) == (VoteImportBlocker.ASKS, {"column|1": None})


def test_a_file_of_separators_alone_names_nobody(held: EvotingSample) -> None:
    assert held.examine(parse_vote_file(b",\n,\n")).blocker is VoteImportBlocker.COLUMNS


@pytest.mark.parametrize(
    "lines",
    [
        ("lucie.vannier@exemple.example", "hugo.pelletan@exemple.example"),
        ("ID;First name;Last name;Email;Voted;Weight", "0001;L;V;;true;1", "0002;H;P;;true;1", "0003;I;D;;false;1"),
        ("Nom;Date du vote", "Lucie Vannier;12/05/2026", "Hugo Pelletan;12/05/2026", "Omar Sablier;"),
        ('"2026-05-12 10:03:10.000" "0001"', '"2026-05-12 11:03:10.000" "0002"'),
    ],
)
def test_other_lists_say_who_voted_and_not_how(held: EvotingSample, lines: tuple[str, ...]) -> None:
    reading = held.examine(build_vote_file(*lines))
    assert (reading.needs_totals, reading.voter_count, counts(reading), reading.blocker) == (True, 2, [], None)


def test_each_resolution_has_its_own_column(held: EvotingSample) -> None:
    file = build_vote_file("Numéro;Vote résolution 2;Vote résolution 1", "0001;Contre;Pour", "2;Contre;Approuve")
    assert counts(held.examine(file)) == [(2, 0, 0), (0, 2, 0)]
    signs = build_vote_file("Text option,Rapport moral,Comptes 2025", "Lucie Vannier,✔,❌", "Brasserie du Gué,✔,✔")
    assert counts(held.examine(signs)) == [(2, 0, 0), (1, 1, 0)]


@pytest.mark.parametrize(
    ("header", "cell"),
    [
        ("Choix", "Pour"),
        ("Vote", "Oui"),
        ("Résolution 7", "Pour"),
        ("Résolution 1 : comptes 2025", "Pour"),
        ("Voulez-vous la lettre ?", "Oui"),
    ],
)
def test_a_column_that_names_no_vote_for_sure_is_asked(held: EvotingSample, header: str, cell: str) -> None:
    file = build_vote_file(f"Numéro;{header}", f"0001;{cell}")
    reading = held.examine(file)
    assert (reading.blocker, [ask.text for ask in reading.prompts], counts(reading)) == (
        VoteImportBlocker.ASKS,
        [header],
        [],
    )
    assert counts(held.examine(file, meanings={"column|1": f"r{held.second}"})) == [(1, 0, 0)]


def test_a_plain_choice_is_on_the_vote_in_hand_and_a_day_is_no_choice(held: EvotingSample) -> None:
    file = build_vote_file("Numéro;Date du vote;Choix", "1;12/05/2026;Pour", "2;12/05/2026;Je m'abstiens")
    reading = held.examine(file, current_poll_key=f"r{held.second}")
    assert reading.columns.meanings == (VoteColumnRole.NUMBER, VoteColumnRole.TIME, f"r{held.second}")
    assert counts(reading) == [(1, 0, 1)]


def test_the_rank_of_an_answer_is_no_member_number(held: EvotingSample) -> None:
    file = build_vote_file(
        "ID,Start time,Email,Rapport moral", *(f"{rank},5/12/26 10:00,anonymous,Pour" for rank in (1, 2))
    )
    reading = held.examine(file)
    assert (reading.voter_count, counts(reading)) == (0, [(2, 0, 0)])
    assert reading.blocker is VoteImportBlocker.FILE


def test_ballots_without_names_are_totals_whose_times_are_not_kept(held: EvotingSample) -> None:
    held.app.voting.set_method(held.first, VoteProcedure.SECRET)
    choices = enumerate(("Pour;Pour", "Pour;Contre", "Contre;Pour", "Pour;Abstention"), start=1)
    file = build_vote_file(
        "Réponse n°;Envoyée le;Rapport moral;Comptes 2025",
        *(f"a{rank};2026-05-12 09:0{rank};{choice}" for rank, choice in choices),
    )
    context = held.app.service(EvotingService).load_import_context(held.meeting)
    assert not may_store_original_file(held.examine(file), context)
    reading = held.import_votes(file, build_vote_file("Numéro", "0001", "0002", "0003", "0004"))
    assert (reading.voter_count, counts(reading)) == (4, [(3, 1, 0), (2, 1, 1)])


@pytest.mark.parametrize("title", ["Text option", "Sondage"])
def test_titles_above_the_headers_are_skipped(held: EvotingSample, title: str) -> None:
    lines = (",Rapport moral,Comptes 2025", "0001,Oui,Oui", "0002,Oui,Non", "0003,Non,Oui")
    reading = held.examine(build_vote_file(f"{title},,", "Assemblée de décembre,,", *lines))
    assert (reading.blocker, counts(reading)) == (None, [(2, 1, 0), (2, 1, 0)])


def test_a_word_that_is_not_understood_is_asked_once_and_remembered(held: EvotingSample) -> None:
    file = build_vote_file("Numéro;Rapport moral", "0001;Pour", "0002;Si nécessaire", "0003;Contre")
    reading = held.examine(file)
    assert (counts(reading), proposed(reading)) == ([(1, 1, 0)], {"word||Si nécessaire": None})
    held.import_votes(file, meanings={"word||Si nécessaire": "abstention_count"})
    assert counts(held.examine(file, replaces=True)) == [(1, 1, 1)]
    assert held.examine(file, replaces=True, forgets=True).prompts


def test_the_last_hour_counts_wherever_its_line_stands(held: EvotingSample) -> None:
    file = build_vote_file("Heure;Numéro;Rapport moral", "13/05/2026 09:00;1;Contre", "12/05/2026 21:00;0001;Pour")
    assert ballot_statuses(held.examine(file)) == [BallotStatus.COUNTED, BallotStatus.REPLACED]
    assert counts(held.examine(file, people={2: SET_ASIDE})) == [(1, 0, 0)]
    assert counts(held.examine(build_vote_file("Numéro;Rapport moral", "1;Contre", "1;Pour"))) == [(1, 0, 0)]


def test_a_number_and_an_address_of_two_people_or_another_weight_are_asked(held: EvotingSample) -> None:
    file = build_vote_file("Numéro;Courriel;Voix;Rapport moral", "1;hugo.pelletan@exemple.example;1;Pour", "3;;5;Pour")
    assert ballot_statuses(held.examine(file)) == [BallotStatus.UNKNOWN, BallotStatus.WEIGHT]
    assert counts(held.examine(file, people={3: held.members[3]})) == [(1, 0, 0)]


def test_a_number_beside_the_name_and_the_address_of_a_stranger_is_asked(held: EvotingSample) -> None:
    lines = ("1;Zoé Kerbrat;zk@ailleurs.example;Pour", "2;M. Pelletan;h@chez.example;Pour")
    file = build_vote_file("Numéro;Nom;Courriel;Rapport moral", *lines)
    assert ballot_statuses(held.examine(file)) == [BallotStatus.UNKNOWN, BallotStatus.COUNTED]


def test_lines_that_wait_are_left_out_only_if_they_change_nothing(held: EvotingSample) -> None:
    for resolution in (held.first, held.second):
        held.app.voting.set_method(resolution, VoteProcedure.ELECTRONIC)
    lines = ("Nom;Rapport moral;Comptes 2025", "Lucie Vannier;Pour;Pour", "Hugo Pelletan;Pour;Pour", "X;Pour;Pour")
    assert (held.examine(build_vote_file(*lines)).blocker, held.examine(build_vote_file(*lines)).aside_count) == (
        None,
        1,
    )
    reading = held.examine(build_vote_file(*lines, "Omar Sablier;Pour;Contre"))
    assert (reading.blocker, [poll.number for poll in reading.uncertain_polls]) == (VoteImportBlocker.LINES, [2])


def test_the_list_of_another_assembly_is_taken_on_the_users_word_only(held: EvotingSample) -> None:
    file = build_vote_file("2025-05-12T10:03:10 0001", "2025-05-12T11:03:10 0002")
    assert held.examine(file).blocker is VoteImportBlocker.ELSEWHERE
    assert held.examine(file, is_confirmed=True).blocker is None


@pytest.mark.parametrize(
    ("cell", "held_on", "today", "meant"),
    [
        ("12/05/2026 10:00", date(2026, 12, 10), date(2026, 12, 9), date(2026, 5, 12)),  # last spring's file
        ("5/12/26 10:00", date(2026, 12, 10), date(2026, 12, 1), date(2026, 5, 12)),  # nobody voted next week
        ("05/12/2026 10:00", date(2026, 5, 20), date(2026, 5, 20), date(2026, 5, 12)),
        ("12/05/2026 10:00", date(2026, 12, 5), date(2026, 12, 5), date(2026, 12, 5)),  # a poll in the sitting
        ("12/05/2026 10:00 AM", date(2026, 12, 10), date(2026, 12, 9), date(2026, 12, 5)),
        ("12/5/26 10:00", date(2026, 12, 10), date(2026, 12, 9), date(2026, 12, 5)),
    ],
)
def test_day_and_month_of_a_vote_change_places_only_on_a_sign(
    cell: str, held_on: date, today: date, meant: date
) -> None:
    assert [instant and instant.date() for instant in parse_vote_timestamps((cell,), held_on, today, UTC)] == [meant]


def test_a_list_of_members_passes_for_those_who_voted_on_the_users_word_only(held: EvotingSample) -> None:
    members = load_sample_votes("membres.csv")
    assert (held.examine(members).blocker, held.examine(members, is_confirmed=True).blocker) == (
        VoteImportBlocker.ROLL,
        None,
    )


@pytest.mark.parametrize("tool", VotingTool)
def test_the_list_that_was_given_to_a_tool_does_not_come_back_as_those_who_voted(
    held: EvotingSample, tool: VotingTool
) -> None:
    given = format_voter_list(
        tool, build_invited_voters(held.app.service(EvotingService).load_import_context(held.meeting))
    )
    assert held.examine(parse_vote_file(given.encode())).blocker is not None


def test_a_result_without_its_questions_is_not_guessed(held: EvotingSample) -> None:
    reading = held.examine(load_sample_votes(RECORDS), load_sample_votes("belenios-resultat.json"))
    assert (reading.blocker, len(reading.prompts), counts(reading)) == (VoteImportBlocker.ASKS, 6, [])
    other = parse_vote_file(b'{"result": [[1, 2, 2]]}')
    assert (
        held.examine(load_sample_votes(RECORDS), other, load_sample_votes("belenios-election.json")).blocker
        is VoteImportBlocker.FILE
    )
    with pytest.raises(UnreadableFileError):
        parse_vote_file(b'{"result": [[1, -2]]}')


def test_titles_that_a_comma_cut_beyond_mending_are_asked(held: EvotingSample) -> None:
    reading = held.examine(build_vote_file(",Rapport moral, Comptes 2025,Divers,", '"Lucie Vannier","Oui","Non",'))
    assert (len(reading.prompts), counts(reading)) == (2, [])


def test_names_come_in_one_cell_or_in_a_column_each_and_too_many_void_a_ballot(held: EvotingSample) -> None:
    _election, (lucie, hugo, omar) = held.add_election("Lucie Vannier", "Hugo Pelletan", "Omar Sablier")
    together = build_vote_file(
        "Numéro,Élection du conseil",
        "1,Lucie Vannier;Hugo Pelletan",
        '2,"Pelletan Hugo, Omar Sablier"',
        "3,Blanc",
        "4,Lucie Vannier;Hugo Pelletan;Omar Sablier",
    )
    column_per_candidate = build_vote_file(
        "Numéro;Lucie Vannier;Hugo Pelletan;Omar Sablier", "1;X;X;", "2;;X;X", "3;Non;Non;Non", "4;1;1;1"
    )
    wanted = {str(lucie): 1, str(hugo): 2, str(omar): 1, "blank_count": 1, "null_count": 1, "ballot_count": 4}
    assert [held.examine(file).boxes[0].total_counts for file in (together, column_per_candidate)] == [wanted, wanted]


def test_the_questions_that_leave_are_known_when_they_come_back(held: EvotingSample) -> None:
    voting = held.app.voting
    voting.save_resolution(SaveResolution(meeting_id=held.meeting, title="Budget (2026)"))
    _election, (lucie, hugo) = held.add_election("Lucie Vannier", "Hugo Pelletan", kind=ElectionKind.APPROVAL)
    blocks = [
        block.splitlines()
        for block in format_poll_questions(
            held.app.service(EvotingService).load_import_context(held.meeting).polls
        ).split("\n\n")
    ]
    columns = [["Numéro", "1", "2"], *(block[:3] for block in blocks)]
    reading = held.examine(build_vote_file(*("\t".join(line) for line in zip(*columns, strict=True))))
    assert [dict(box.total_counts) for box in reading.boxes] == [
        {"for_count": 1, "against_count": 1},
        {"for_count": 1, "against_count": 1},
        {"for_count": 1, "against_count": 1},
        {str(lucie): 1, str(hugo): 1, f"-{lucie}": 1, f"-{hugo}": 1, "ballot_count": 2},
    ]


def test_a_graded_question_of_belenios_has_no_totals() -> None:
    assert parse_vote_file(b'{"result": [[[1, 2], [2, 2]], [3, 1]]}').results == [[], [3, 1]]


def test_the_voters_file_carries_the_pouvoirs_and_comes_back_recognised(held: EvotingSample) -> None:
    held.give_proxy(7, 3)
    rows = build_invited_voters(held.app.service(EvotingService).load_import_context(held.meeting))
    lines = format_voter_list(VotingTool.BELENIOS, rows).splitlines()
    assert len(lines) == 7
    assert lines[:2] == ["ines.dortignac@exemple.example,0003,2", "lucie.vannier@exemple.example,0001,1"]
    header, first, *others = (line.split(",") for line in format_voter_list(VotingTool.LIMESURVEY, rows).splitlines())
    assert header == ["firstname", "lastname", "email", "token", "attribute_1"]
    assert (first[:2], first[4], len({first[3], *(row[3] for row in others)})) == (["Inès", "Dortignac"], "2", 7)
    assert counts(held.examine(build_vote_file("token;Rapport moral", f"{first[3]};Pour"))) == [(2, 0, 0)]
    assert (
        format_voter_list(VotingTool.FORM, rows).count("@")
        == len(format_voter_list(VotingTool.BALOTILO, rows).splitlines()) - 1
        == 7
    )


@pytest.mark.parametrize(
    "lines",
    [
        ('{"result": [[3, 1, 1], [1, 2, 2]]}',),
        ("Numéro,Q1,Q2", "1,AO01,AO02"),
        ("Numéro,1. Êtes-vous d’accord ?,Point 2", "1,Pour,Contre"),
        ("Numéro,Question,Réponse", "1,1,Pour", "1,2,Contre"),
        ("Question,Pour,Contre", "1,3,2", "2,1,4"),
    ],
)
def test_the_rank_of_a_question_in_a_tool_names_no_resolution(held: EvotingSample, lines: tuple[str, ...]) -> None:
    add_resolution(held.app, held.meeting)
    reading = held.examine(load_sample_votes(RECORDS), build_vote_file(*lines))
    assert ([ask.proposal for ask in reading.prompts], counts(reading)) == ([None, None], [])
    assert {dict(ask.options)[f"r{held.second}"][-12:] for ask in reading.prompts} == {"Comptes 2025"}


def test_unnamed_totals_go_where_the_user_says_and_the_next_ones_are_asked_again(held: EvotingSample) -> None:
    third = add_resolution(held.app, held.meeting)
    files = load_sample_votes(RECORDS), load_sample_votes("belenios-resultat.json")
    mapping = dict(zip(proposed(held.examine(*files)), (f"r{third}", f"r{held.first}"), strict=True))
    taken = held.import_votes(*files, meanings=mapping | proposed(held.examine(*files, meanings=mapping)))
    assert {box.poll.id: box.total_counts["for_count"] for box in taken.boxes_to_record} == {third: 3, held.first: 1}
    assert proposed(held.examine(load_sample_votes(RECORDS), parse_vote_file(b'{"result": [[5, 0, 0]]}'))) == {
        "topic|Question 1": None
    }


def test_as_many_unnamed_questions_as_votes_are_confirmed_at_once_by_their_titles(held: EvotingSample) -> None:
    files = load_sample_votes(RECORDS), load_sample_votes("belenios-resultat.json")
    first = held.examine(*files)
    assert [ask.text.split(" · ")[-1] for ask in first.prompts] == ["Rapport moral"] * 3 + ["Comptes 2025"] * 3
    assert held.examine(*files, meanings=proposed(first)).blocker is None
    assert list(proposed(held.examine(*files, forgets=True))) == ["topic|Question 1", "topic|Question 2"]


@pytest.mark.parametrize(("text", "count"), [("", 2), ("L’assemblée élit Lucie Vannier.", 3)])
def test_an_election_without_candidate_or_text_is_not_voted_for_or_against(
    held: EvotingSample, text: str, count: int
) -> None:
    item = SaveAgendaItem(meeting_id=held.meeting, title="Élection d’administrateurs", details=text)
    held.app.meetings.save_agenda_item(item)
    held.app.voting.create_resolutions_from_agenda(held.meeting)
    assert len(held.examine(load_sample_votes(RECORDS)).boxes) == count
