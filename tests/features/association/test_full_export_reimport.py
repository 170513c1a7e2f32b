"""Test importing the list of members that « Tout exporter » writes."""

from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from typing import NamedTuple

import pytest

from secretariat.application import Application
from secretariat.bootstrap import new_association, open_association
from secretariat.core.workstation_settings import Settings
from secretariat.features.dues.commands import SaveScale
from secretariat.features.dues.queries.scales import load_scale_rows
from secretariat.features.dues.queries.season_list import load_season_list
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.member_import.rows import ImportAnswers, ImportReport
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers import member_imports
from tests.helpers.cli.runner import Run
from tests.helpers.club import create_club
from tests.helpers.club_lists import GYM
from tests.helpers.dues_sheets import import_as_proposed
from tests.helpers.families import add_families, add_person
from tests.helpers.services.full_export import MEMBERS, ExportedDemonstration, export, export_demonstration, read_column

pytestmark = pytest.mark.release

COMMON_HEADERS = ("Numéro d’adhérent", "État", "E-mail", "Ville", "Notes", "Inscrit pour la saison")
CLUB_HEADERS = (*COMMON_HEADERS, "Famille", "Responsable légal", "E-mail utilisé pour les envois", "Tarif", "Activités")


class Amounts(NamedTuple):
    """Hold what dues ask, what they have received, and what was settled before an import."""

    asked: Decimal
    received: Decimal
    settled: Decimal


@pytest.fixture
def app(app: Application) -> Application:
    create_club(app)
    return app


@pytest.fixture
def new_club(app: Application, tmp_path: Path) -> Iterator[Application]:
    club = new_association(tmp_path / "new.secretariat", Settings())
    with closing(club.store):
        club.store.clock = app.store.clock
        create_club(club)
        yield club


@pytest.fixture(scope="module")
def exported_club(
    club_demonstration: Path, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[ExportedDemonstration]:
    with export_demonstration(club_demonstration, tmp_path_factory.mktemp("export")) as exported:
        yield exported


@pytest.fixture(scope="module")
def exported_organisations(
    small_demonstration: Path, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[ExportedDemonstration]:
    with export_demonstration(small_demonstration, tmp_path_factory.mktemp("export")) as exported:
        yield exported


def load_amounts(app: Application) -> dict[str, Amounts]:
    """Return the amounts of this season by member's name, and their sum under "total"."""
    with app.store.read() as unit:
        season = load_season_list(unit.session, None, app.today)

    amounts = {
        row.name: Amounts(asked=row.due.called, received=row.due.paid, settled=row.due.settled)
        for row in season.rows
        if row.due
    }
    totals = season.totals
    amounts["total"] = Amounts(asked=totals.asked, received=totals.received, settled=totals.settled)
    return amounts


def read_member_columns(files: dict[str, bytes], headers: tuple[str, ...]) -> dict[str, list[str]]:
    return {header: read_column(files, MEMBERS, header) for header in headers}


def save_members_list(files: dict[str, bytes], folder: Path) -> Path:
    members = folder / "members.xlsx"
    members.write_bytes(files[MEMBERS])
    return members


def import_export(app: Application, target: Application, folder: Path, year: int | None = None) -> ImportReport:
    """Import the members of ``app`` into ``target``, for the season that starts in ``year``."""
    members = save_members_list(export(app, folder), folder)
    return member_imports.import_file(target, members, answers=ImportAnswers(year=year))


def copy_scale(app: Application, file: Path) -> None:
    """Enter the scale of ``app`` in another association, for the categories that both have."""
    with app.store.read() as unit:
        (scale,) = load_scale_rows(unit.session)
    names = {category.id: category.name for category in app.members.categories()}
    copy = open_association(file, Settings())
    with closing(copy.store):
        ids = {category.name: category.id for category in copy.members.categories()}
        used = [line for line in scale.lines if names[line.category_id] in ids]
        lines = tuple(replace(line, category_id=ids[names[line.category_id]]) for line in used)
        copy.dues.save_scale(SaveScale(name=scale.name, effective_on=scale.effective_on, lines=lines))


def add_dues(app: Application, folder: Path) -> None:
    """Add a settled due, one that is partly paid and then settled, and a couple's at a special price."""
    file = folder / "list.csv"
    file.write_text(
        "Nom;Prénom;Tarif;Foyer;Montant dû;Montant payé\n"
        "Aubert;Alice;Normal;;40;\nBlanc;Bruno;Normal;;40;15\nCosta;Zoé;Couple;Costa;50;20\nCosta;Luc;Couple;Costa;;\n",
        encoding="utf-8",
    )
    member_imports.import_file(app, file)

    due_ids = [row.due.id for row in app.dues.season_list().rows if row.due and not row.shared_with]
    app.dues.set_settled_before_import(due_ids, is_settled=True)
    assert load_amounts(app)["total"] == Amounts(asked=Decimal(65), received=Decimal(35), settled=Decimal(65))


def test_members_of_a_club_import_back_with_the_prices_given(
    exported_club: ExportedDemonstration, run: Run, tmp_path: Path
) -> None:
    source = exported_club
    assert set(read_column(source.files, MEMBERS, "État")) > {"Actif"}  # other states must come back too
    members = save_members_list(source.files, tmp_path)
    file = tmp_path / "new.secretariat"
    assert run("new", file, "--name", "Essai", "--members", source.app.member_kind.value).code == 0
    rates = ["--rate=Famille=60/household", "--rate=Adulte=35", "--rate=Jeune=15"]
    activities = ["--activity=Marche nordique=20", "--activity=Orientation=10"]

    # The second import must change nothing.
    for _attempt in range(2):
        result = run("--db", file, "members", "import", members, *rates, *activities)

        assert result.code == 0, result
        copy = open_association(file, Settings())
        with closing(copy.store):
            again = export(copy, tmp_path)
            assert read_member_columns(again, CLUB_HEADERS) == read_member_columns(source.files, CLUB_HEADERS)
            assert load_amounts(copy) == load_amounts(source.app)


def test_organisations_import_back_once_the_scale_is_entered(
    exported_organisations: ExportedDemonstration, run: Run, tmp_path: Path
) -> None:
    source = exported_organisations
    assert set(read_column(source.files, MEMBERS, "État")) > {"Actif"}  # other states must come back too
    members = save_members_list(source.files, tmp_path)
    file = tmp_path / "new.secretariat"
    assert run("new", file, "--name", "Essai", "--members", source.app.member_kind.value).code == 0

    # Without a scale, the import asks for one.
    assert "Saisissez les tarifs" in run("--db", file, "members", "import", members).err
    copy_scale(source.app, file)

    # The second import must change nothing.
    for _attempt in range(2):
        result = run("--db", file, "members", "import", members)

        assert result.code == 0, result
        copy = open_association(file, Settings())
        with closing(copy.store):
            again = export(copy, tmp_path)
            assert read_member_columns(again, COMMON_HEADERS) == read_member_columns(source.files, COMMON_HEADERS)
            assert load_amounts(copy) == load_amounts(source.app)


@pytest.mark.parametrize("fixture_name", ["exported_club", "exported_organisations"])
def test_list_of_members_changes_nothing_in_its_own_association(
    request: pytest.FixtureRequest, fixture_name: str, tmp_path: Path
) -> None:
    exported: ExportedDemonstration = request.getfixturevalue(fixture_name)
    members = save_members_list(exported.files, tmp_path)

    report = member_imports.import_file(exported.app, members, dry_run=True, records_dues=True)

    assert report.to_create == 0
    assert report.to_change == 0
    assert report.payments.count == 0
    assert report.proposals == ()


def test_families_import_back_and_neighbours_stay_apart(
    app: Application, new_club: Application, tmp_path: Path
) -> None:
    families = add_families(app)
    app.members.group_into_household([families.hugo, families.mother])
    add_person(app, "Paul Barbier")

    report = import_export(app, new_club, tmp_path)

    assert report.proposals == ()
    assert report.new_fields == ()
    files = export(app, tmp_path)
    again = export(new_club, tmp_path)
    for header in ("Famille", "Responsable légal", "E-mail", "E-mail utilisé pour les envois"):
        assert read_column(again, MEMBERS, header) == read_column(files, MEMBERS, header)


def test_settled_dues_import_back_without_debt_or_income(
    app: Application, new_club: Application, tmp_path: Path
) -> None:
    add_dues(app, tmp_path)

    report = import_export(app, new_club, tmp_path)

    assert report.debts == ()
    assert report.open_columns == ()
    assert report.new_fields == ()
    assert load_amounts(new_club) == load_amounts(app)
    assert member_imports.import_file(new_club, tmp_path / "members.xlsx").to_change == 0


def test_list_of_members_imports_back_at_the_proposed_prices(tmp_path: Path) -> None:
    source = new_association(tmp_path / "source.secretariat", Settings())
    copy = new_association(tmp_path / "copy.secretariat", Settings())
    with closing(source.store), closing(copy.store):
        create_club(source, (Rate(name="Famille", amount=Decimal(20), is_per_household=True),))
        import_as_proposed(source, GYM, accepts_households=True)
        members = save_members_list(export(source, tmp_path), tmp_path)

        create_club(copy, ())
        report = import_as_proposed(copy, members)

        assert load_amounts(copy)["total"] == load_amounts(source)["total"]
        prices = {activity.name: activity.amount for activity in source.dues.activities()}
        assert {activity.name: activity.amount for activity in copy.dues.activities()} == prices
    assert not [title for title in report.new_fields if title.startswith("Prix")]


def test_exported_amounts_do_not_pay_another_season(app: Application, new_club: Application, tmp_path: Path) -> None:
    add_dues(app, tmp_path)

    report = import_export(app, new_club, tmp_path, app.dues.season_list().year + 1)

    assert report.totals is not None
    assert report.totals.asked == 145  # the full rates: 40 each for Alice and Bruno, and 65 for the couple
    assert report.totals.received == 0
    assert report.totals.settled == 0
    assert any("ne sont pas importés" in note for note in report.notes)


def test_former_member_gets_no_credit_for_what_he_paid_when_imported_back(
    app: Application, new_club: Application, tmp_path: Path
) -> None:
    add_dues(app, tmp_path)
    bruno = next(row for row in app.dues.season_list().rows if row.name == "Bruno Blanc")
    app.members.change_state(ChangeState(party_id=bruno.id, state=State.RESIGNED, since=app.today))

    report = import_export(app, new_club, tmp_path)

    assert report.count_left_out() == 1
    assert new_club.dues.season_totals().credit == 0
