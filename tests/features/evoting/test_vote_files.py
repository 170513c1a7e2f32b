"""Test the reading of files of online votes: their columns, their voters and their answers."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.features.evoting.rules.file_reading import NOBODY
from secretariat.features.evoting.service import EvotingService
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.formats.table_reader import read_table
from secretariat.formats.table_writer import write_table
from tests.helpers.services.evoting_sample import FILES, EvotingSample, import_table, prepare_evoting

CANDIDATES = ("Lucie Vannier", "Hugo Pelletan", "Omar Sablier")


@pytest.fixture
def sample(app: Application, clock: FixedClock) -> EvotingSample:
    return prepare_evoting(app, clock)


def import_file(sample: EvotingSample, name: str, **options: object) -> list[str]:
    table = read_table((FILES / name).read_bytes(), file_name=name)
    return normalize(import_table(sample.app, sample.meeting, table, **options).uncounted)  # type: ignore[arg-type]


def normalize(texts: list[str]) -> list[str]:
    return [" ".join(text.split()) for text in texts]


def read_scores(sample: EvotingSample) -> dict[str, int]:
    poll = sample.polls[-1]
    return {poll.candidates[id_]: votes for id_, votes in poll.imported.round_count.votes.items()}


@pytest.mark.parametrize(
    ("name", "totals", "uncounted"),
    [
        ("limesurvey.csv", [(4, 1, 1), (3, 2, 1)], ["Ligne 8, 0007 : n’a pas voté"]),
        ("tally.csv", [(1, 3, 0), (3, 0, 1)], []),
        ("decidim.csv", [(2, 0, 1), (1, 2, 0)], []),
        ("framaforms.tsv", [(3, 1, 0), (1, 2, 1)], ["Ligne 6, yann.kermorvan@exemple.example : n’a pas voté"]),
        ("microsoft-forms-en.csv", [(3, 2, 1)], []),
        ("microsoft-forms-fr.csv", [(3, 2, 1)], []),
    ],
)
def test_the_file_of_a_voting_site_is_imported_without_a_question(
    sample: EvotingSample, name: str, totals: list[tuple[int, int, int]], uncounted: list[str]
) -> None:
    assert import_file(sample, name) == uncounted
    assert sample.read_totals() == totals


def test_the_last_line_of_a_voter_counts_and_the_first_is_listed(sample: EvotingSample) -> None:
    (uncounted,) = import_file(sample, "google-forms.csv")

    assert uncounted.startswith("Ligne 3, hugo.pelletan@")
    assert uncounted.endswith("a voté de nouveau à la ligne 6")
    assert sample.read_totals() == [(4, 0, 1), (3, 1, 1)]


def test_an_unknown_voter_is_asked_about(sample: EvotingSample) -> None:
    with pytest.raises(UserError, match="colonne qui indique qui a voté"):
        import_file(sample, "framadate.csv")
    with pytest.raises(UserError, match=r"Yann K\."):
        import_file(sample, "framadate.csv", pointed={"1": "name"})

    import_file(sample, "framadate.csv", pointed={"1": "name"}, values={(0, "yann k"): str(sample.members[5])})
    assert sample.read_totals() == [(4, 2, 0), (3, 3, 0)]

    (uncounted,) = import_file(sample, "framadate.csv", pointed={"1": "name"}, values={(0, "yann k"): NOBODY})
    assert "Yann K." in uncounted
    assert sample.read_totals() == [(4, 1, 0), (2, 3, 0)]


def test_unknown_answers_are_asked_about(sample: EvotingSample) -> None:
    pointed = {"R01": "1. Rapport moral", "R02": "2. Comptes 2025"}
    with pytest.raises(UserError, match="AO01"):
        import_file(sample, "limesurvey-codes.csv", pointed=pointed)

    codes = {"ao01": "for_count", "ao02": "against_count", "ao03": "abstention_count"}
    values = {(column, code): key for column in (6, 7) for code, key in codes.items()}
    import_file(sample, "limesurvey-codes.csv", pointed=pointed, values=values)
    assert sample.read_totals() == [(3, 1, 1), (2, 3, 0)]


@pytest.mark.parametrize("line", ["1;Hugo Pelletan;Pour", "1;Jean Inconnu;Pour"])
def test_a_number_beside_another_name_is_asked_about(sample: EvotingSample, line: str) -> None:
    with pytest.raises(UserError, match="ce que signifie"):
        sample.import_votes("Numéro;Nom;Rapport moral", line)


def test_a_voter_is_found_from_two_columns_of_names(sample: EvotingSample) -> None:
    sample.import_votes("Nom;Prénom;Rapport moral", "VANNIER;Lucie;Pour", "Le Bihan;Soizic;Contre")
    assert sample.read_totals() == [(1, 1, 0)]


@pytest.mark.parametrize("header", ["Question 2", "Vote", "Présent"])
def test_a_column_that_names_no_vote_is_not_counted_in_one(sample: EvotingSample, header: str) -> None:
    with pytest.raises(UserError, match="indique seulement qui a voté"):
        sample.import_votes(f"Numéro;{header}", "1;Oui")


def test_two_columns_for_one_vote_are_refused(sample: EvotingSample) -> None:
    with pytest.raises(UserError, match="Plusieurs colonnes"):
        sample.import_votes("Numéro;Rapport moral;Avez-vous lu le rapport moral ?", "1;Contre;Oui")


def test_candidates_are_read_from_one_cell_and_too_many_spoil_the_ballot(sample: EvotingSample) -> None:
    sample.add_election(*CANDIDATES)
    sample.import_votes(
        "Numéro;Choix",
        "1;Lucie Vannier (Atelier, SA), PELLETAN Hugo",
        "2;Lucie Vannier",
        "3;Lucie Vannier, Hugo Pelletan et Omar Sablier",
        "4;Blanc",
        "5;",
        pointed={"Choix": sample.polls[-1].key},
    )

    count = sample.polls[-1].imported.round_count
    assert read_scores(sample) == {"Lucie Vannier": 2, "Hugo Pelletan": 1}
    assert (count.ballot_count, count.blank_count, count.null_count) == (4, 1, 1)


def test_candidates_are_read_from_a_column_each(sample: EvotingSample) -> None:
    sample.add_election(*CANDIDATES)
    sample.import_votes("Numéro;Conseil [Lucie Vannier];Conseil [Hugo Pelletan]", "1;x;x", "2;Oui;Non", "3;Non;Non")

    assert read_scores(sample) == {"Lucie Vannier": 2, "Hugo Pelletan": 1}
    assert sample.polls[-1].imported.round_count.blank_count == 1


def test_a_vote_on_each_candidate_counts_votes_against_and_abstentions(sample: EvotingSample) -> None:
    sample.add_election("Lucie Vannier", kind=ElectionKind.APPROVAL)
    sample.import_votes("Numéro;Lucie Vannier", "1;Pour", "2;Pour", "3;Contre", "4;Abstention")

    count = sample.polls[-1].imported.round_count
    assert [*count.votes.values(), *count.against.values(), *count.abstentions.values()] == [2, 1, 1]


def test_the_exported_list_gives_the_votes_of_a_proxy_to_its_holder(sample: EvotingSample, tmp_path: Path) -> None:
    sample.give_proxy(2, 1)
    target = tmp_path / "voters.csv"

    assert sample.app.service(EvotingService).write_voters(sample.meeting, target) == 7
    first, second, *_others = read_table(target.read_bytes(), file_name=target.name).rows
    assert first.cells[:5] == ("0001", "Atelier Marjolaine", "Lucie", "Vannier", "lucie.vannier@exemple.example")
    assert first.cells[6:] == ("2", "Brasserie du Gué")
    assert second.cells[1] == "Cartonnage Océan"


@pytest.mark.parametrize(
    ("header", "later", "earlier"),
    [
        ("Horodateur", "06/05/2026 11:30:00", "05/05/2026 12:12:00"),
        ("Horodateur", "2026/05/12 1:03:11 PM UTC+2", "2026/05/12 12:03:11 PM UTC+2"),
        ("Completion time", "5/1/26 9:00:00", "4/30/26 10:00:00"),
        ("Date de soumission", "2026-05-12T10:03:12", "2026-05-12T10:03:11"),
    ],
)
def test_the_later_answer_of_a_voter_counts_in_a_file_that_lists_the_newest_first(
    sample: EvotingSample, header: str, later: str, earlier: str
) -> None:
    count = sample.import_votes(f"{header};Numéro;Rapport moral", f"{later};1;Contre", f"{earlier};1;Pour")

    assert sample.read_totals() == [(0, 1, 0)]
    assert normalize(count.uncounted) == ["Ligne 3, 1 : a voté de nouveau à la ligne 2"]


def test_the_times_of_a_workbook_tell_two_answers_of_one_day_apart(sample: EvotingSample, tmp_path: Path) -> None:
    file = tmp_path / "votes.xlsx"
    rows = [(datetime(2026, 5, 12, hour), "Lucie Vannier", choice) for hour, choice in ((11, "Contre"), (9, "Pour"))]
    write_table(file, ("Horodateur", "Nom", "Rapport moral"), rows, title="Votes")

    import_table(sample.app, sample.meeting, read_table(file.read_bytes(), file_name=file.name))
    assert sample.read_totals() == [(0, 1, 0)]


@pytest.mark.parametrize("times", [("", ""), ("12/05/2026", "12/05/2026"), ("04/05/2026 9:00", "05/04/2026 9:00")])
def test_different_answers_that_no_time_tells_apart_are_asked_about_without_the_choices(
    sample: EvotingSample, times: tuple[str, str]
) -> None:
    lines = ("Nom;Rapport moral;Horodateur", f"Lucie Vannier;Contre;{times[0]}", f"Lucie Vannier;Pour;{times[1]}")
    with pytest.raises(UserError, match="Lucie Vannier a voté différemment aux lignes 2 et 3") as refusal:
        sample.import_votes(*lines)
    assert "Contre" not in str(refusal.value)

    sample.import_votes(*lines, values={(0, "lucie vannier 2 3"): "2"})
    assert sample.read_totals() == [(0, 1, 0)]


def test_the_same_answer_twice_counts_once_without_a_question(sample: EvotingSample) -> None:
    sample.import_votes("Numéro;Rapport moral", "1;Pour", "1;Oui")
    assert sample.read_totals() == [(1, 0, 0)]
