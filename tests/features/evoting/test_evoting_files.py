"""Test reading the files of voting tools: correct totals, and a question for whatever is not understood."""

from __future__ import annotations

import shutil
from datetime import UTC, date
from pathlib import Path
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.evoting.rules.ballot_lines import SET_ASIDE, BallotStatus
from secretariat.features.evoting.rules.column_meanings import VoteColumnRole
from secretariat.features.evoting.rules.import_analysis import may_store_original_file
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportPreview
from secretariat.features.evoting.rules.timestamps import parse_vote_timestamps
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
CODED_FILE = "limesurvey-codes.csv"
FILE_WITH_A_PROXY = "ag-vote-votes.csv"
FILE_WITH_A_STRANGER = "nextcloud-forms.csv"

# The files, their tool, and the totals (for, against, abstention) by resolution.
CLEAR_FILES: list[tuple[tuple[str, ...], str, list[tuple[int, ...]]]] = [
    (("limesurvey.csv",), "LimeSurvey", [(4, 1, 1), (3, 2, 1)]),
    ((RECORDS, "belenios-resultat.json", "belenios-election.json"), "Belenios", [(3, 1, 1), (2, 2, 0)]),
    (("google-forms.csv",), "Google Forms", [(4, 0, 1), (3, 1, 1)]),
    (("microsoft-forms-en.csv",), "Microsoft Forms", [(3, 2, 1)]),
    (("microsoft-forms-fr.csv",), "Microsoft Forms", [(3, 2, 1)]),
    ((RECORDS, "ag-vote-resultats.csv"), "AG-Vote", [(3, 1, 1), (2, 3, 0)]),
    (("loomio.csv",), "Loomio", [(3, 1, 1)]),
    (("framaforms.tsv",), "Framaforms", [(3, 1, 0), (1, 2, 1)]),
    (("tally.csv",), "Tally", [(1, 3, 0), (3, 0, 1)]),
    (("decidim.csv",), "Decidim", [(2, 0, 1), (1, 2, 0)]),
    ((RECORDS, "helios-result.json", "helios-election.json"), "Helios", [(4, 1, 0), (2, 2, 1)]),
]
FILES_WITH_A_LIKELY_MEMBER: list[tuple[str, str, list[tuple[int, ...]]]] = [
    ("framadate.csv", "Framadate", [(4, 2, 0), (3, 3, 0)]),
    ("framadate-virgule.csv", "Framadate", [(4, 2, 0), (3, 3, 0)]),
    ("zoom-sondage.csv", "Zoom", [(3, 1, 1)]),
]


@pytest.fixture
def target(tmp_path: Path, empty_file: Path) -> str:
    """Use an SQLite file only, since these tests do not depend on the backend."""
    return str(shutil.copy(empty_file, tmp_path / "test.secretariat"))


@pytest.fixture
def sample(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock)


def get_proposals(preview: VoteImportPreview) -> dict[str, Any]:
    return {prompt.key: prompt.proposal for prompt in preview.prompts}


def ballot_statuses(preview: VoteImportPreview) -> list[BallotStatus]:
    return [line.status for line in preview.lines]


def list_unknown_voter_lines(preview: VoteImportPreview) -> list[int]:
    return [line.id for line in preview.unresolved_lines if line.status is not BallotStatus.UNCLEAR]


def assert_totals_are_imported(
    sample: EvotingSample, imported: VoteImportPreview, totals: list[tuple[int, ...]]
) -> None:
    """Check the totals that the import gave, then those that it stored."""
    assert counts(imported) == totals

    polls = sample.app.service(EvotingService).load_import_context(sample.meeting).polls
    stored_counts = [poll.counted for poll in polls if poll.counted]
    tallies = [count.tally for (count,) in stored_counts]
    assert [(tally.for_count, tally.against_count, tally.abstention_count) for tally in tallies] == totals


@pytest.mark.parametrize(("names", "tool", "totals"), CLEAR_FILES, ids=[names[-1] for names, *_rest in CLEAR_FILES])
def test_a_clear_sample_file_is_imported_without_a_question(
    sample: EvotingSample, names: tuple[str, ...], tool: str, totals: list[tuple[int, ...]]
) -> None:
    files = [load_sample_votes(name) for name in names]
    preview = sample.examine(*files)
    assert files[-1].tool == tool
    assert not preview.prompts
    assert list_unknown_voter_lines(preview) == []

    assert_totals_are_imported(sample, sample.import_votes(*files), totals)


def test_a_file_with_a_vote_by_proxy_is_imported_without_a_question(sample: EvotingSample) -> None:
    sample.give_proxy(7, 3)
    file = load_sample_votes(FILE_WITH_A_PROXY)
    preview = sample.examine(file)
    assert file.tool == "AG-Vote"
    assert not preview.prompts
    assert list_unknown_voter_lines(preview) == []

    assert_totals_are_imported(sample, sample.import_votes(file), [(3, 1, 1), (2, 3, 0)])


def test_a_file_of_answer_codes_is_imported_with_their_proposed_meanings(sample: EvotingSample) -> None:
    file = load_sample_votes(CODED_FILE)
    preview = sample.examine(file)
    assert file.tool == "LimeSurvey"
    assert preview.prompts
    assert list_unknown_voter_lines(preview) == []

    imported = sample.import_votes(file, meanings=get_proposals(preview))
    assert_totals_are_imported(sample, imported, [(3, 1, 1), (2, 3, 0)])


@pytest.mark.parametrize(("name", "tool", "totals"), FILES_WITH_A_LIKELY_MEMBER)
def test_a_file_is_imported_once_its_unknown_voter_is_identified_as_the_likely_member(
    sample: EvotingSample, name: str, tool: str, totals: list[tuple[int, ...]]
) -> None:
    file = load_sample_votes(name)
    preview = sample.examine(file)
    assert file.tool == tool
    assert not preview.prompts
    (unknown_line,) = list_unknown_voter_lines(preview)
    assert preview.unresolved_lines[0].likely_party_id == sample.members[5]

    imported = sample.import_votes(file, people={unknown_line: sample.members[5]})
    assert_totals_are_imported(sample, imported, totals)


def test_a_file_is_imported_once_its_unknown_voter_is_set_aside(sample: EvotingSample) -> None:
    file = load_sample_votes(FILE_WITH_A_STRANGER)
    preview = sample.examine(file)
    assert file.tool == "Nextcloud Forms"
    assert not preview.prompts
    (unknown_line,) = list_unknown_voter_lines(preview)

    imported = sample.import_votes(file, people={unknown_line: SET_ASIDE})
    assert_totals_are_imported(sample, imported, [(2, 1, 1), (2, 1, 0)])


def test_every_sample_file_is_tested() -> None:
    tried = {CODED_FILE, FILE_WITH_A_PROXY, FILE_WITH_A_STRANGER}
    tried.update(name for names, *_rest in CLEAR_FILES for name in names)
    tried.update(name for name, *_rest in FILES_WITH_A_LIKELY_MEMBER)
    assert {path.name for path in FILES.iterdir()} - tried == {"README.md", "membres.csv"}


def test_the_separate_process_reads_a_file_like_the_direct_parser() -> None:
    for name in ("zoom-sondage.csv", "belenios-election.json"):
        assert open_votes(FILES / name) == load_sample_votes(name)


@pytest.mark.parametrize(
    "header", ["A voté", "Voté", "Voted", "A participé", "Émargement", "Participation", "A voté résolution 1"]
)
def test_a_list_of_who_voted_never_becomes_a_vote(sample: EvotingSample, header: str) -> None:
    preview = sample.examine(
        build_vote_file(f"Numéro;Nom;{header}", "0001;Lucie;Oui", "0002;Hugo;Non", "0003;Inès;Oui")
    )
    assert preview.needs_totals
    assert preview.voter_count == 2
    assert counts(preview) == []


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
def test_a_column_that_may_be_either_a_vote_or_participation_is_asked_about(sample: EvotingSample, header: str) -> None:
    preview = sample.examine(build_vote_file(f"Numéro;{header}", "0001;Oui", "0002;Non"))
    assert preview.blocker == VoteImportBlocker.ASKS
    assert get_proposals(preview) == {"column|1": None}
    assert counts(preview) == []

    # Under the same header, « Pour » and « Contre » can only be votes.
    assert counts(sample.examine(build_vote_file(f"Numéro;{header}", "0001;Pour", "0002;Contre"))) == [(1, 1, 0)]


@pytest.mark.parametrize("header", ["Votant", "Présent", "Présence"])
def test_a_column_that_may_be_eligibility_or_presence_is_asked_about(sample: EvotingSample, header: str) -> None:
    preview = sample.examine(build_vote_file(f"Numéro;{header}", "0001;Oui", "0002;Non"))
    assert preview.blocker == VoteImportBlocker.ASKS
    assert get_proposals(preview) == {"column|1": None}


def test_a_file_of_separators_alone_is_blocked_for_lack_of_columns(sample: EvotingSample) -> None:
    assert sample.examine(parse_vote_file(b",\n,\n")).blocker is VoteImportBlocker.COLUMNS


@pytest.mark.parametrize(
    "lines",
    [
        ("lucie.vannier@exemple.example", "hugo.pelletan@exemple.example"),
        ("ID;First name;Last name;Email;Voted;Weight", "0001;L;V;;true;1", "0002;H;P;;true;1", "0003;I;D;;false;1"),
        ("Nom;Date du vote", "Lucie Vannier;12/05/2026", "Hugo Pelletan;12/05/2026", "Omar Sablier;"),
        ('"2026-05-12 10:03:10.000" "0001"', '"2026-05-12 11:03:10.000" "0002"'),
    ],
)
def test_a_list_of_voters_without_choices_needs_totals(sample: EvotingSample, lines: tuple[str, ...]) -> None:
    preview = sample.examine(build_vote_file(*lines))
    assert preview.needs_totals
    assert preview.voter_count == 2
    assert counts(preview) == []
    assert preview.blocker is None


def test_columns_are_matched_to_resolutions_by_their_number(sample: EvotingSample) -> None:
    file = build_vote_file("Numéro;Vote résolution 2;Vote résolution 1", "0001;Contre;Pour", "2;Contre;Approuve")
    assert counts(sample.examine(file)) == [(2, 0, 0), (0, 2, 0)]


def test_ticks_and_crosses_under_the_title_of_a_resolution_are_read_as_votes(sample: EvotingSample) -> None:
    signs = build_vote_file("Text option,Rapport moral,Comptes 2025", "Lucie Vannier,✔,❌", "Brasserie du Gué,✔,✔")
    assert counts(sample.examine(signs)) == [(2, 0, 0), (1, 1, 0)]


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
def test_a_column_that_does_not_clearly_name_a_resolution_is_asked_about(
    sample: EvotingSample, header: str, cell: str
) -> None:
    file = build_vote_file(f"Numéro;{header}", f"0001;{cell}")
    preview = sample.examine(file)
    assert preview.blocker == VoteImportBlocker.ASKS
    assert [prompt.text for prompt in preview.prompts] == [header]
    assert counts(preview) == []

    assert counts(sample.examine(file, meanings={"column|1": f"r{sample.second}"})) == [(1, 0, 0)]


def test_a_generic_choice_column_goes_to_the_current_vote_and_a_date_column_is_the_time(sample: EvotingSample) -> None:
    file = build_vote_file("Numéro;Date du vote;Choix", "1;12/05/2026;Pour", "2;12/05/2026;Je m'abstiens")
    preview = sample.examine(file, current_poll_key=f"r{sample.second}")
    assert preview.columns.meanings == (VoteColumnRole.NUMBER, VoteColumnRole.TIME, f"r{sample.second}")
    assert counts(preview) == [(1, 0, 1)]


def test_a_response_id_is_not_read_as_a_member_number(sample: EvotingSample) -> None:
    file = build_vote_file(
        "ID,Start time,Email,Rapport moral", *(f"{rank},5/12/26 10:00,anonymous,Pour" for rank in (1, 2))
    )
    preview = sample.examine(file)
    assert preview.voter_count == 0
    assert counts(preview) == [(2, 0, 0)]
    assert preview.blocker is VoteImportBlocker.FILE


def test_anonymous_ballots_are_imported_as_totals_and_their_file_is_not_stored(sample: EvotingSample) -> None:
    sample.app.voting.set_method(sample.first, VoteProcedure.SECRET)
    choices = enumerate(("Pour;Pour", "Pour;Contre", "Contre;Pour", "Pour;Abstention"), start=1)
    file = build_vote_file(
        "Réponse n°;Envoyée le;Rapport moral;Comptes 2025",
        *(f"a{rank};2026-05-12 09:0{rank};{choice}" for rank, choice in choices),
    )

    context = sample.app.service(EvotingService).load_import_context(sample.meeting)
    assert not may_store_original_file(sample.examine(file), context)
    preview = sample.import_votes(file, build_vote_file("Numéro", "0001", "0002", "0003", "0004"))
    assert preview.voter_count == 4
    assert counts(preview) == [(3, 1, 0), (2, 1, 1)]


@pytest.mark.parametrize("title", ["Text option", "Sondage"])
def test_titles_above_the_headers_are_skipped(sample: EvotingSample, title: str) -> None:
    lines = (",Rapport moral,Comptes 2025", "0001,Oui,Oui", "0002,Oui,Non", "0003,Non,Oui")
    preview = sample.examine(build_vote_file(f"{title},,", "Assemblée de décembre,,", *lines))
    assert preview.blocker is None
    assert counts(preview) == [(2, 1, 0), (2, 1, 0)]


def test_a_word_that_is_not_understood_is_asked_once_and_remembered(sample: EvotingSample) -> None:
    file = build_vote_file("Numéro;Rapport moral", "0001;Pour", "0002;Si nécessaire", "0003;Contre")
    preview = sample.examine(file)
    assert counts(preview) == [(1, 1, 0)]
    assert get_proposals(preview) == {"word||Si nécessaire": None}
    sample.import_votes(file, meanings={"word||Si nécessaire": "abstention_count"})

    assert counts(sample.examine(file, replaces=True)) == [(1, 1, 1)]
    assert sample.examine(file, replaces=True, forgets=True).prompts


def test_a_members_latest_ballot_counts_whatever_the_order_of_lines(sample: EvotingSample) -> None:
    file = build_vote_file("Heure;Numéro;Rapport moral", "13/05/2026 09:00;1;Contre", "12/05/2026 21:00;0001;Pour")
    assert ballot_statuses(sample.examine(file)) == [BallotStatus.COUNTED, BallotStatus.REPLACED]

    # With the latest ballot set aside, the earlier one counts.
    assert counts(sample.examine(file, people={2: SET_ASIDE})) == [(1, 0, 0)]


def test_without_times_a_members_last_line_counts(sample: EvotingSample) -> None:
    assert counts(sample.examine(build_vote_file("Numéro;Rapport moral", "1;Contre", "1;Pour"))) == [(1, 0, 0)]


def test_a_line_that_mixes_two_members_or_has_the_wrong_weight_is_asked_about(sample: EvotingSample) -> None:
    file = build_vote_file("Numéro;Courriel;Voix;Rapport moral", "1;hugo.pelletan@exemple.example;1;Pour", "3;;5;Pour")
    assert ballot_statuses(sample.examine(file)) == [BallotStatus.UNKNOWN, BallotStatus.WEIGHT]
    assert counts(sample.examine(file, people={3: sample.members[3]})) == [(1, 0, 0)]


def test_a_number_beside_the_name_and_the_address_of_a_stranger_is_asked(sample: EvotingSample) -> None:
    lines = ("1;Zoé Kerbrat;zk@ailleurs.example;Pour", "2;M. Pelletan;h@chez.example;Pour")
    file = build_vote_file("Numéro;Nom;Courriel;Rapport moral", *lines)
    assert ballot_statuses(sample.examine(file)) == [BallotStatus.UNKNOWN, BallotStatus.COUNTED]


def test_unresolved_lines_block_the_import_only_if_they_could_change_a_result(sample: EvotingSample) -> None:
    for resolution in (sample.first, sample.second):
        sample.app.voting.set_method(resolution, VoteProcedure.ELECTRONIC)
    lines = ("Nom;Rapport moral;Comptes 2025", "Lucie Vannier;Pour;Pour", "Hugo Pelletan;Pour;Pour", "X;Pour;Pour")

    preview = sample.examine(build_vote_file(*lines))
    assert preview.blocker is None
    assert preview.aside_count == 1

    preview = sample.examine(build_vote_file(*lines, "Omar Sablier;Pour;Contre"))
    assert preview.blocker == VoteImportBlocker.LINES
    assert [poll.number for poll in preview.uncertain_polls] == [2]


def test_a_file_dated_from_another_assembly_needs_confirmation(sample: EvotingSample) -> None:
    file = build_vote_file("2025-05-12T10:03:10 0001", "2025-05-12T11:03:10 0002")
    assert sample.examine(file).blocker is VoteImportBlocker.ELSEWHERE
    assert sample.examine(file, is_confirmed=True).blocker is None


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
def test_the_day_and_month_of_a_timestamp_are_swapped_only_when_the_context_suggests_it(
    cell: str, held_on: date, today: date, meant: date
) -> None:
    (instant,) = parse_vote_timestamps((cell,), held_on, today, UTC)
    assert instant is not None
    assert instant.date() == meant


def test_a_list_of_members_is_accepted_as_the_voters_only_after_confirmation(sample: EvotingSample) -> None:
    members = load_sample_votes("membres.csv")
    assert sample.examine(members).blocker == VoteImportBlocker.ROLL
    assert sample.examine(members, is_confirmed=True).blocker is None


@pytest.mark.parametrize("tool", VotingTool)
def test_the_exported_voter_list_is_not_accepted_as_those_who_voted(sample: EvotingSample, tool: VotingTool) -> None:
    exported = format_voter_list(
        tool, build_invited_voters(sample.app.service(EvotingService).load_import_context(sample.meeting))
    )
    assert sample.examine(parse_vote_file(exported.encode())).blocker is not None


def test_a_result_without_its_questions_is_not_guessed(sample: EvotingSample) -> None:
    preview = sample.examine(load_sample_votes(RECORDS), load_sample_votes("belenios-resultat.json"))
    assert preview.blocker == VoteImportBlocker.ASKS
    assert len(preview.prompts) == 6
    assert counts(preview) == []


def test_a_result_that_does_not_fit_its_election_file_is_blocked(sample: EvotingSample) -> None:
    other = parse_vote_file(b'{"result": [[1, 2, 2]]}')
    assert (
        sample.examine(load_sample_votes(RECORDS), other, load_sample_votes("belenios-election.json")).blocker
        is VoteImportBlocker.FILE
    )


def test_a_result_with_a_negative_count_is_unreadable() -> None:
    with pytest.raises(UnreadableFileError):
        parse_vote_file(b'{"result": [[1, -2]]}')


def test_headers_split_by_an_unquoted_comma_are_asked_about(sample: EvotingSample) -> None:
    preview = sample.examine(build_vote_file(",Rapport moral, Comptes 2025,Divers,", '"Lucie Vannier","Oui","Non",'))
    assert len(preview.prompts) == 2
    assert counts(preview) == []


def test_candidates_are_read_from_one_cell_or_a_column_each_and_too_many_spoil_the_ballot(
    sample: EvotingSample,
) -> None:
    _election, (lucie, hugo, omar) = sample.add_election("Lucie Vannier", "Hugo Pelletan", "Omar Sablier")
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
    assert [sample.examine(file).boxes[0].total_counts for file in (together, column_per_candidate)] == [wanted, wanted]


def test_exported_questions_are_recognised_as_column_headers(sample: EvotingSample) -> None:
    voting = sample.app.voting
    voting.save_resolution(SaveResolution(meeting_id=sample.meeting, title="Budget (2026)"))
    _election, (lucie, hugo) = sample.add_election("Lucie Vannier", "Hugo Pelletan", kind=ElectionKind.APPROVAL)

    polls = sample.app.service(EvotingService).load_import_context(sample.meeting).polls
    blocks = [block.splitlines() for block in format_poll_questions(polls).split("\n\n")]

    columns = [["Numéro", "1", "2"], *(block[:3] for block in blocks)]
    preview = sample.examine(build_vote_file(*("\t".join(line) for line in zip(*columns, strict=True))))
    assert [dict(box.total_counts) for box in preview.boxes] == [
        {"for_count": 1, "against_count": 1},
        {"for_count": 1, "against_count": 1},
        {"for_count": 1, "against_count": 1},
        {str(lucie): 1, str(hugo): 1, f"-{lucie}": 1, f"-{hugo}": 1, "ballot_count": 2},
    ]


def test_a_graded_question_of_belenios_has_no_totals() -> None:
    assert parse_vote_file(b'{"result": [[[1, 2], [2, 2]], [3, 1]]}').results == [[], [3, 1]]


def list_voters_with_a_proxy(sample: EvotingSample, tool: VotingTool) -> str:
    """Give the proxy of member 7 to member 3, Inès Dortignac, and return the voter list for ``tool``."""
    sample.give_proxy(7, 3)
    rows = build_invited_voters(sample.app.service(EvotingService).load_import_context(sample.meeting))
    return format_voter_list(tool, rows)


def test_the_belenios_voter_list_adds_a_proxy_to_the_weight_of_its_holder(sample: EvotingSample) -> None:
    lines = list_voters_with_a_proxy(sample, VotingTool.BELENIOS).splitlines()
    assert len(lines) == 7
    assert lines[:2] == ["ines.dortignac@exemple.example,0003,2", "lucie.vannier@exemple.example,0001,1"]


def test_the_limesurvey_voter_list_has_distinct_tokens_that_the_import_recognises(sample: EvotingSample) -> None:
    lines = list_voters_with_a_proxy(sample, VotingTool.LIMESURVEY).splitlines()
    header, *voters = (line.split(",") for line in lines)
    assert header == ["firstname", "lastname", "email", "token", "attribute_1"]
    assert len({voter[header.index("token")] for voter in voters}) == 7

    first_name, last_name, _email, token, weight = voters[0]
    assert (first_name, last_name, weight) == ("Inès", "Dortignac", "2")
    assert counts(sample.examine(build_vote_file("token;Rapport moral", f"{token};Pour"))) == [(2, 0, 0)]


def test_the_voter_list_for_a_form_leaves_out_the_giver_of_a_proxy(sample: EvotingSample) -> None:
    assert list_voters_with_a_proxy(sample, VotingTool.FORM).count("@") == 7


def test_the_balotilo_voter_list_leaves_out_the_giver_of_a_proxy(sample: EvotingSample) -> None:
    _header, *voters = list_voters_with_a_proxy(sample, VotingTool.BALOTILO).splitlines()
    assert len(voters) == 7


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
def test_a_tools_question_number_is_not_taken_for_a_resolution_number(
    sample: EvotingSample, lines: tuple[str, ...]
) -> None:
    add_resolution(sample.app, sample.meeting)
    preview = sample.examine(load_sample_votes(RECORDS), build_vote_file(*lines))
    assert [prompt.proposal for prompt in preview.prompts] == [None, None]
    assert counts(preview) == []
    labels = [dict(prompt.options)[f"r{sample.second}"] for prompt in preview.prompts]
    assert all(label.endswith("Comptes 2025") for label in labels)


def test_unnamed_totals_follow_the_users_mapping_and_the_next_file_is_asked_about_again(sample: EvotingSample) -> None:
    third = add_resolution(sample.app, sample.meeting)
    files = load_sample_votes(RECORDS), load_sample_votes("belenios-resultat.json")

    mapping = dict(zip(get_proposals(sample.examine(*files)), (f"r{third}", f"r{sample.first}"), strict=True))
    imported = sample.import_votes(*files, meanings=mapping | get_proposals(sample.examine(*files, meanings=mapping)))
    assert {box.poll.id: box.total_counts["for_count"] for box in imported.boxes_to_record} == {
        third: 3,
        sample.first: 1,
    }

    assert get_proposals(sample.examine(load_sample_votes(RECORDS), parse_vote_file(b'{"result": [[5, 0, 0]]}'))) == {
        "topic|Question 1": None
    }


def test_unnamed_questions_are_proposed_in_order_when_there_are_as_many_as_votes(sample: EvotingSample) -> None:
    files = load_sample_votes(RECORDS), load_sample_votes("belenios-resultat.json")
    first = sample.examine(*files)
    assert [prompt.text.split(" · ")[-1] for prompt in first.prompts] == ["Rapport moral"] * 3 + ["Comptes 2025"] * 3
    assert sample.examine(*files, meanings=get_proposals(first)).blocker is None
    assert list(get_proposals(sample.examine(*files, forgets=True))) == ["topic|Question 1", "topic|Question 2"]


@pytest.mark.parametrize(("text", "count"), [("", 2), ("L’assemblée élit Lucie Vannier.", 3)])
def test_an_election_without_candidate_or_text_is_not_voted_for_or_against(
    sample: EvotingSample, text: str, count: int
) -> None:
    item = SaveAgendaItem(meeting_id=sample.meeting, title="Élection d’administrateurs", details=text)
    sample.app.meetings.save_agenda_item(item)
    sample.app.voting.create_resolutions_from_agenda(sample.meeting)
    assert len(sample.examine(load_sample_votes(RECORDS)).boxes) == count
