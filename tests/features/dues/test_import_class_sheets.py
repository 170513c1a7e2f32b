"""Test reading a workbook with one sheet per class as one list."""

from pathlib import Path

import pytest
from sqlalchemy import select
from xlsxwriter import Workbook

from secretariat.application.facade import Application
from secretariat.core.errors import UserError
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportReport
from secretariat.features.members.models import Party
from tests.helpers import member_imports
from tests.helpers.dues_sheets import create_school, format_dues

HEADERS = "Nom;Prénom;Dû;Payé;Date de naissance;Mode;Téléphone;Adresse"
TUESDAY = "Roy;Anne;60;60;01/02/1980;chq|Blin;Luc;60;20;03/04/1975"


def write_class_workbook(
    folder: Path, second: str, name: str = "Jeudi", first: str = TUESDAY, headers: str = HEADERS
) -> Path:
    """Write the sheet « Mardi » and a second sheet; ``|`` separates the rows and ``;`` the cells."""
    path = folder / "club.xlsx"
    with Workbook(str(path)) as book:
        for title, text in (("Mardi", first), (name, second)):
            sheet = book.add_worksheet(title)
            for index, line in enumerate(f"{headers}|{text}".split("|")):
                sheet.write_row(index, 0, line.split(";"))
    return path


def import_joined_sheets(app: Application, path: Path) -> ImportReport:
    source = app.imports.read_source(path, sheet="Mardi", joins_sheets=True)
    return member_imports.run(app, ImportMembers(source=source, mapping=source.mapping))


def test_amounts_of_two_sheets_are_added_once_as_the_workbook_grows(app: Application, tmp_path: Path) -> None:
    create_school(app)

    # The workbook is imported as Anne's payments grow, once without any change.
    for paid in (0, 20, 20, 60):
        method = "chèque" if paid else ""
        report = import_joined_sheets(
            app, write_class_workbook(tmp_path, f"Sol;Eve;40;40|ROY;Anne;60;{paid};;{method}")
        )
        assert format_dues(app) == f"120/{60 + paid} 60/20 40/40"
        assert "Roy Anne" in report.total_warning


def test_a_members_record_names_the_sheets_that_list_her(app: Application, tmp_path: Path) -> None:
    create_school(app)
    report = import_joined_sheets(app, write_class_workbook(tmp_path, "Sol;Eve;40;40|Roy;Anne;60"))
    assert ("Feuille", "Mardi, Jeudi") in [(field.label, field.after) for field in report.lines[0].differences]


@pytest.mark.parametrize("details", ["0622222222;3 rue Haute", "0611111111;3 r. Haute"])
def test_a_pupil_whose_details_differ_between_sheets_has_her_amounts_added(
    app: Application, tmp_path: Path, details: str
) -> None:
    create_school(app)
    first = "Roy;Anne;60;60;;chq;0611111111;3 rue Haute|Blin;Luc;60;20"
    path = write_class_workbook(tmp_path, f"Sol;Eve;40;40|Roy;Anne;40;10;;chq;{details}", first=first)
    report = import_joined_sheets(app, path)

    assert format_dues(app) == "100/70 60/20 40/40"
    shown = " ".join(field.after for field in report.lines[0].differences).replace("\u00a0", " ")
    assert all(detail.replace(" ", "") in shown.replace(" ", "") for detail in details.split(";"))


def write_children_workbook(folder: Path, first: str, second: str) -> Path:
    """Write two sheets that both list Léo Roy, with these cells after his name."""
    headers = "Nom;Prénom;Date de naissance;Tarif;Dû;Responsable légal;E-mail du responsable"
    tuesday = f"Roy;Léo;{first}|Blin;Luc;01/02/2017;Enfant;40;Ana Blin;ana@example.org"
    thursday = f"Sol;Eve;01/02/2016;Enfant;40;Tom Sol;tom@example.org|Roy;Léo;{second}"
    return write_class_workbook(folder, thursday, first=tuesday, headers=headers)


@pytest.mark.parametrize("born_on", ["01/02/2018", ""])
def test_two_rates_for_one_pupil_are_refused(app: Application, tmp_path: Path, born_on: str) -> None:
    create_school(app)
    with pytest.raises(UserError, match="Roy Léo"):
        import_joined_sheets(app, write_children_workbook(tmp_path, "01/02/2018;Enfant", f"{born_on};Adulte"))


def test_namesakes_keep_their_own_rates(app: Application, tmp_path: Path) -> None:
    create_school(app)
    import_joined_sheets(app, write_children_workbook(tmp_path, "01/02/2018;Enfant;40", "03/04/1980;Adulte;60"))
    assert sorted(row.asked for row in app.dues.season_list(2026).rows) == [40, 40, 40, 60]


@pytest.mark.parametrize("born_on", ["01/02/2018", ""])
@pytest.mark.parametrize("email", ["marie@example.org", ""])
def test_two_parents_of_one_pupil_are_kept_apart(app: Application, tmp_path: Path, born_on: str, email: str) -> None:
    create_school(app)
    first = f"01/02/2018;Enfant;40;Marie Roy;{email}"
    path = write_children_workbook(tmp_path, first, f"{born_on};Enfant;30;Paul Roy;paul@example.org")
    report = import_joined_sheets(app, path)

    shown = " ".join(field.after for line in report.lines for field in line.differences)
    assert all(text in shown for text in ("Marie Roy", "Paul Roy", "paul@example.org"))
    with app.store.read() as unit:
        assert unit.session.scalars(select(Party.email).filter_by(name="Marie Roy")).all() == [email]
    assert sum(row.asked for row in app.dues.season_list(2026).rows) == 150


def test_namesakes_keep_their_own_amounts(app: Application, tmp_path: Path) -> None:
    create_school(app)
    import_joined_sheets(app, write_class_workbook(tmp_path, "Sol;Eve;40;40|Roy;Anne;40;10;05/06/1999"))
    assert sorted(row.asked for row in app.dues.season_list(2026).rows) == [40, 40, 60, 60]


@pytest.mark.parametrize("cells", ["40;oui", "40;chèque", "40;40 rejeté", "60;60;;virement", "60;0;;à voir"])
def test_amounts_that_cannot_be_added_across_sheets_are_refused(app: Application, tmp_path: Path, cells: str) -> None:
    create_school(app)
    with pytest.raises(UserError, match="Roy Anne"):
        import_joined_sheets(app, write_class_workbook(tmp_path, f"Sol;Eve;40;40|Roy;Anne;{cells}"))


def test_partly_struck_sheet_is_refused_only_when_it_is_joined(app: Application, tmp_path: Path) -> None:
    create_school(app)
    path = tmp_path / "club.xlsx"
    with Workbook(str(path)) as book:
        for title, name in (("Mardi", "Roy"), ("Jeudi", "Sol"), ("Samedi", "Blin")):
            sheet = book.add_worksheet(title)
            sheet.write_row(0, 0, ("Nom", "Prénom", "Dû"))
            sheet.write_row(1, 0, (name, "Anne", 60))
        sheet.write(1, 0, "Blin", book.add_format({"font_strikeout": True}))

    assert app.imports.read_source(path, sheet="Mardi").class_sheets
    with pytest.raises(UserError, match="Samedi"):
        import_joined_sheets(app, path)


def test_classes_paid_in_different_ways_are_added(app: Application, tmp_path: Path) -> None:
    create_school(app)
    report = import_joined_sheets(app, write_class_workbook(tmp_path, "Sol;Eve;40;40|Roy;Anne;40;40;;virement"))
    assert format_dues(app) == "100/100 60/20 40/40"
    assert "lignes différentes" in report.total_warning


def test_a_section_of_former_members_ends_with_its_sheet(app: Application, tmp_path: Path) -> None:
    create_school(app)
    report = import_joined_sheets(
        app, write_class_workbook(tmp_path, "Sol;Eve;40;40", first=f"{TUESDAY}|Anciens membres|Faure;Léa;0")
    )
    assert not report.lines[-1].warnings


@pytest.mark.parametrize("name", ["2025-2026", "25-26", "Anciens", "Liste d’attente", "Saison dernière"])
def test_sheets_of_other_seasons_or_of_non_members_are_not_offered_as_classes(
    app: Application, tmp_path: Path, name: str
) -> None:
    create_school(app)
    assert not app.imports.read_source(
        write_class_workbook(tmp_path, "Sol;Eve;40;40", name), sheet="Mardi"
    ).class_sheets


def test_a_copy_of_the_list_is_not_offered_as_a_class(app: Application, tmp_path: Path) -> None:
    create_school(app)
    assert not app.imports.read_source(write_class_workbook(tmp_path, TUESDAY)).class_sheets


def write_school_workbook(folder: Path, sheets: dict[str, str]) -> Path:
    """Write one sheet per class; each word of its text is a pupil, who owes the sheet's own price."""
    path = folder / "ecole.xlsx"
    with Workbook(str(path)) as book:
        for rank, (title, names) in enumerate(sheets.items()):
            sheet = book.add_worksheet(title)
            sheet.write_row(0, 0, ("Nom", "Prénom", "Dû"))
            for index, name in enumerate(names.split(), start=1):
                sheet.write_row(index, 0, (name, "Anne", 100 + rank))
    return path


@pytest.mark.parametrize(
    ("sheets", "are_offered"),
    [
        ({"Solfège": "Roy Blin Sol Faure", "Harpe": "Roy Blin", "Éveil": "Gay Hue Joly Lamy"}, True),
        ({"Piano": "Roy Blin", "Danse": "Roy Blin"}, True),
        ({"Tous": "Roy Blin Sol Faure", "Harpe": "Roy Blin", "Éveil": "Sol Faure"}, False),
        ({"Harpe": "Roy Blin", "Harpe bis": "Roy Blin", "Éveil": "Gay Hue Joly Lamy"}, False),
    ],
    ids=["theory and instrument", "known classes", "full list", "edited copy"],
)
def test_classes_may_share_their_pupils(
    app: Application, tmp_path: Path, sheets: dict[str, str], are_offered: bool
) -> None:
    create_school(app)
    assert bool(app.imports.read_source(write_school_workbook(tmp_path, sheets)).class_sheets) is are_offered


def test_the_preview_asks_whether_the_sheets_are_classes(app: Application, tmp_path: Path) -> None:
    create_school(app)
    report = import_joined_sheets(app, write_class_workbook(tmp_path, "Sol;Eve;40;40"))
    assert [(column.header, column.is_chosen) for column in report.activity_candidates] == [("Feuille", False)]


def test_sheets_named_after_classes_enrol_their_pupils(app: Application, tmp_path: Path) -> None:
    create_school(app)
    first = "Roy;Anne;60;60;;chq;0611111111;3 rue Haute|Blin;Luc;60;20"
    second = "Sol;Eve;40;40|Roy;Anne;150;10;;chq;0622222222;3 rue Haute"
    source = app.imports.read_source(
        write_class_workbook(tmp_path, second, "Piano", first), sheet="Mardi", joins_sheets=True
    )
    assert source.mapping.roles[source.sheet_column] is ColumnRole.ACTIVITIES
    assert source.table.rows[0].cells[source.sheet_column] == "Mardi, Piano"
