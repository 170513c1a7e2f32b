"""Test who an import takes each line for: the name, the consents, the family and the possible duplicates."""

from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.member_import.rows import ImportReport
from secretariat.features.member_import.text import format_import_totals
from secretariat.features.members.commands import AddConsent
from secretariat.features.members.queries.season_members import load_season_members
from secretariat.features.members.rules.members import Purpose, State
from secretariat.features.newsletter.audience import load_newsletter_audience
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.services.import_files import counts, names


@pytest.fixture(autouse=True)
def _club(app: Application) -> None:
    create_club(app)


def import_lines(app: Application, folder: Path, *lines: str, takes_doubtful: bool = False) -> ImportReport:
    path = folder / "liste.csv"
    path.write_text("\n".join(lines), encoding="utf-8")
    return member_imports.import_file(app, path, takes_doubtful=takes_doubtful)


def list_name_parts(app: Application) -> set[str]:
    return {f"{row.first_name}/{row.last_name}" for row in app.overview.rows()}


def list_readers(app: Application) -> list[str]:
    with app.store.read() as unit:
        ids = load_newsletter_audience(unit.session, app.today).readers
    return [row.first_name for row in app.overview.rows() if row.id in ids]


@pytest.mark.parametrize(("header", "pattern"), [("Nom & prénom", "{1} {0}"), ("Prénom et nom", "{0} {1}")])
def test_order_of_the_column_splits_every_name(app: Application, tmp_path: Path, header: str, pattern: str) -> None:
    sure = [
        "Claire/Aubert",
        "Inès/Da Silva",
        "Maria/Dos Santos",
        "Karim/Ait Ahmed",
        "Anne Marie/Huet",
        "Eva/de LA TOUR",
    ]
    doubtful = ["Soline/Bernard", "Maëlle/Robert", "Yanis/Thomas", "Anne/Garcia Lopez"]
    lines = [pattern.format(*name.split("/")) + ";Niort" for name in sure + doubtful]

    report = import_lines(app, tmp_path, f"{header};Ville", *lines)

    assert list_name_parts(app) == {*sure, *doubtful}
    assert [line.name for line in report.lines if line.warnings] == [name.replace("/", " ") for name in doubtful]


def test_family_names_that_are_first_names_do_not_reverse_a_short_list(app: Application, tmp_path: Path) -> None:
    import_lines(app, tmp_path, "Nom et prénom;Ville", "Bernard Soline;Niort", "Thomas Yanis;Niort")

    assert list_name_parts(app) == {"Soline/Bernard", "Yanis/Thomas"}


def test_guardian_keeps_the_family_name_of_the_child(app: Application, tmp_path: Path) -> None:
    lines = ("Bernard;Lou;01/02/2018;Bernard Jade", "Thomas;Nino;01/02/2018;Yanis Thomas")
    import_lines(app, tmp_path, "Nom;Prénom;Né le;Responsable légal", *lines)

    assert [row.guardian for row in app.overview.rows()] == ["Jade Bernard", "Yanis Thomas"]


@pytest.mark.parametrize(
    ("cells", "readers"),
    [
        pytest.param(("Oui", "", "x"), ["Alice", "Chloé"], id="ticks only"),
        pytest.param(("01/02/2025", "", ""), ["Alice"], id="dates only"),
        pytest.param(("Oui", "", "Non"), ["Alice", "Bruno"], id="yes and no"),
        pytest.param(("", "", ""), ["Alice", "Bruno", "Chloé"], id="empty column"),
    ],
)
def test_empty_cell_refuses_only_in_a_column_of_ticks(
    app: Application, tmp_path: Path, cells: tuple[str, ...], readers: list[str]
) -> None:
    people = ("Aubert;Alice;a@example.org", "Barré;Bruno;b@example.org", "Caron;Chloé;c@example.org")
    lines = map(";".join, zip(people, cells, strict=True))
    import_lines(app, tmp_path, "Nom;Prénom;E-mail;Inscription à la lettre d'information", *lines)

    assert list_readers(app) == readers


@pytest.mark.parametrize(("cells", "readers"), [(("", "Oui"), ["Alice"]), (("Oui", "Non"), [])])
def test_member_on_two_lines_keeps_her_written_answer(
    app: Application, tmp_path: Path, cells: tuple[str, ...], readers: list[str]
) -> None:
    lines = (f"Aubert;Alice;a@example.org;{cell}" for cell in cells)
    import_lines(app, tmp_path, "Nom;Prénom;E-mail;Newsletter", *lines)

    assert list_readers(app) == readers


def test_a_later_list_of_ticks_warns_of_the_recorded_answers_that_it_does_not_change(
    app: Application, tmp_path: Path
) -> None:
    header = "Nom;Prénom;E-mail;Newsletter"
    import_lines(app, tmp_path, header, "Aubert;Alice;a@example.org;x", "Barré;Bruno;b@example.org;")
    alice = app.overview.rows()[0].id
    app.members.add_consent(AddConsent(party_id=alice, purpose=Purpose.NEWSLETTER, given_on=app.today))

    report = import_lines(app, tmp_path, header, "Aubert;Alice;a@example.org;", "Barré;Bruno;b@example.org;x")

    assert list_readers(app) == ["Alice"]
    assert [len(line.warnings) for line in report.lines] == [1, 1]


@pytest.mark.parametrize("is_known", [False, True])
@pytest.mark.parametrize(
    ("first", "second", "doubtful"),
    [
        pytest.param(
            "Léa;t@example.org;1 rue Haute;02/08/1985",
            "Mila;t@example.org;1 rue Haute;17/03/2016",
            0,
            id="other birth dates",
        ),
        pytest.param(
            "Jules;a@example.org;1 rue Haute;", "Julie;b@example.org;9 rue Basse;", 0, id="other email and street"
        ),
        pytest.param(
            "Nathalie;a@example.org;1 rue Haute;02/08/1985",
            "Natalie;b@example.org;9 rue Basse;02/08/1985",
            1,
            id="same birth date",
        ),
    ],
)
def test_similar_first_names_are_two_people_if_their_details_differ(
    app: Application, tmp_path: Path, first: str, second: str, doubtful: int, is_known: bool
) -> None:
    header = "Nom;Prénom;E-mail;Adresse;Né le;Code postal"
    lines = [f"Tessier;{first};79000", f"Tessier;{second};79000"]
    if is_known:
        import_lines(app, tmp_path, header, lines.pop(0))

    assert import_lines(app, tmp_path, header, *lines).doubtful == doubtful


def test_possible_duplicate_left_out_is_created_once_when_asked(app: Application, tmp_path: Path) -> None:
    lines = ("Nom;Prénom;E-mail;Payé", "Roy;Nathalie;roy@example.org;20", "Roy;Natalie;roy@example.org;30")
    import_lines(app, tmp_path, *lines)
    assert names(app) == ["Nathalie Roy"]

    # The second import must add neither a member nor a payment.
    for _attempt in range(2):
        import_lines(app, tmp_path, *lines, takes_doubtful=True)
        assert [(row.first_name, row.own_paid) for row in app.overview.rows()] == [("Natalie", 30), ("Nathalie", 20)]


@pytest.mark.parametrize(("other", "state"), [("Membres actifs", State.RESIGNED), ("Nouveaux membres", State.ACTIVE)])
def test_a_category_of_former_members_ends_the_membership_unless_it_is_opposed_to_new_members(
    app: Application, tmp_path: Path, other: str, state: State
) -> None:
    lines = ("Allard;Luc;05/09/2024;Anciens membres", f"Roy;Anne;05/09/2024;{other}")
    import_lines(app, tmp_path, "Nom;Prénom;Date d'inscription;Catégorie", *lines)

    luc, anne = app.overview.rows()
    assert (luc.state, anne.state) == (state, State.ACTIVE)
    assert bool(luc.balance) == (state is State.ACTIVE)


def test_attached_members_share_a_household_and_minors_get_a_guardian(app: Application, tmp_path: Path) -> None:
    lines = (
        "Nom & prénom;Date de naissance;Rattaché à;Membres rattachés",
        "Aubert Claire;21/01/1984;;Aubert Lou, Barré Paul",
        "Aubert Lou;10/03/2016;Aubert Claire;",
        "Barré Paul;19/01/1982;Aubert Claire;",
        "Caron Léa;21/10/1953;Caron Marc;",
    )
    report = import_lines(app, tmp_path, *lines)

    rows = app.overview.rows()
    assert [bool(row.household) for row in rows] == [True, True, True, False]
    assert [row.guardian for row in rows] == ["", "Claire Aubert", "", ""]
    assert "Caron Marc" in app.members.member(rows[3].id).notes
    assert report.new_fields == ()
    assert counts(import_lines(app, tmp_path, *lines)) == {"unchanged": 4}


@pytest.mark.parametrize("headers", ["Date d'inscription;Date d'inscription", "Date d'adhésion;Première adhésion"])
def test_earlier_of_two_joining_columns_gives_the_date(app: Application, tmp_path: Path, headers: str) -> None:
    import_lines(app, tmp_path, f"Nom;Prénom;{headers}", "Aubert;Claire;12/09/2026;2025-09-05")

    assert app.overview.rows()[0].joined_on == date(2025, 9, 5)


def test_former_member_without_a_date_is_not_of_this_season(app: Application, tmp_path: Path) -> None:
    lines = ("Allard;Luc;05/09/2024;Anciens membres", "Roy;Anne;05/09/2024;Membres actifs")

    # Importing the list again gives the same totals and changes nothing.
    for _attempt in range(2):
        report = import_lines(app, tmp_path, "Nom;Prénom;Date d'inscription;Catégorie", *lines)
        assert format_import_totals(report).startswith("1 adhérent · 1 ancien")
    assert not report.to_change

    with app.store.read() as unit:
        for year, count in ((2025, 2), (2026, 1)):
            assert sum(member.is_member for member in load_season_members(unit.session, year).values()) == count
