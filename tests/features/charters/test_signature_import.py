"""Test that an imported list of members gives signatures."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.charters.rules import CharterKind
from secretariat.features.charters.service import ChartersService
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportReport
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from tests.helpers import member_imports
from tests.helpers.services.charters import FIRST, SECOND, change_signature, sign, write
from tests.helpers.services.newsletter_sample import MAN, PAPER, WOMAN, add_newsletter_readers

pytestmark = pytest.mark.both_databases

HEADERS = "Raison sociale;Charte signée le"


@pytest.fixture(autouse=True)
def ids(app: Application) -> dict[str, int]:
    return add_newsletter_readers(app)


@pytest.fixture
def file(tmp_path: Path) -> Path:
    return tmp_path / "membres.csv"


def import_lines(app: Application, file: Path, *lines: str) -> ImportReport:
    file.write_text("\n".join(lines), encoding="utf-8")
    return member_imports.import_file(app, file)


def load_dates(app: Application) -> dict[str, dict[str, date | None]]:
    """Load the date of each signature that counts, by charter title, then by name."""
    details = app.service(ChartersService).details()
    return {detail.charter.title: {row.name: row.signed_on for row in detail.signatories} for detail in details}


def test_a_column_creates_its_charter_with_the_signatures_of_new_and_known_members_until_undone(
    app: Application, file: Path
) -> None:
    report = import_lines(app, file, HEADERS, f"{WOMAN};10/01/2026", f"{MAN};non", f"{PAPER};", "Zéphyr;oui")

    assert load_dates(app) == {"Charte": {WOMAN: FIRST, "Zéphyr": None}}
    assert (report.to_create, report.to_change, report.new_fields) == (1, 1, ())
    assert "2 signatures" in " ".join(report.notes[0].split())
    assert app.service(ChartersService).details()[0].published == ()

    app.undo()
    assert load_dates(app) == {}


@pytest.mark.parametrize(
    ("header", "existing", "expected"),
    [
        ("Charte", [], "Charte"),
        ("A signé la charte RSE ?", [], "Charte RSE"),
        ("Date de signature du manifeste", ["Charte éthique"], "Manifeste"),
        ("Charte signée (O/N)", ["Engagement responsable"], "Engagement responsable"),
        ("Charte 2026", ["Charte des adhérents"], "Charte des adhérents"),
        ("Charte RSE", ["Charte RSE du réseau", "Charte éthique"], "Charte RSE du réseau"),
        ("Pacte climat", ["Pacte climat", "Charte éthique"], "Pacte climat"),
        ("Date de signature", ["Charte éthique"], "Charte éthique"),
        ("Date de signature", [], None),
        ("Charte envoyée le", ["Charte éthique"], None),
    ],
)
def test_the_header_chooses_the_charter(
    app: Application, file: Path, header: str, existing: Sequence[str], expected: str | None
) -> None:
    for title in existing:
        write(app, title=title)

    import_lines(app, file, f"Raison sociale;{header}", f"{WOMAN};10/01/2026")

    assert [title for title, dates in load_dates(app).items() if dates] == ([expected] if expected else [])


def test_a_column_about_another_subject_does_not_fill_a_signed_charter(
    app: Application, file: Path, ids: dict[str, int]
) -> None:
    sign(app, write(app, title="Charte éthique"), ids[MAN])

    import_lines(app, file, "Raison sociale;Charte RSE", f"{WOMAN};oui")

    assert load_dates(app) == {"Charte éthique": {MAN: SECOND}, "Charte RSE": {WOMAN: None}}


def test_a_year_gives_no_day_and_an_unclear_cell_gives_a_warning_and_a_note(
    app: Application, file: Path, ids: dict[str, int]
) -> None:
    report = import_lines(app, file, HEADERS, f"{WOMAN};2024", f"{MAN};en cours", f"{PAPER};Oui (10/01/2026)")

    assert load_dates(app) == {"Charte": {WOMAN: None, PAPER: FIRST}}
    assert "2024" in app.service(ChartersService).details()[0].signatures[0].note
    assert ["n’est pas importée" in " ".join(line.warnings) for line in report.lines] == [False, True, False]
    assert "en cours" in app.members.member(ids[MAN]).notes


def test_a_column_of_ticks_and_one_of_dates_give_one_signature(app: Application, file: Path) -> None:
    import_lines(app, file, "Raison sociale;Charte signée le;Charte", f"{WOMAN};10/01/2026;x", f"{MAN};;x")

    assert load_dates(app) == {"Charte": {WOMAN: FIRST, MAN: None}}


def test_a_list_dates_an_undated_signature_but_changes_no_other_and_undoes_no_withdrawal(
    app: Application, file: Path, ids: dict[str, int]
) -> None:
    charter = write(app)
    sign(app, charter, ids[WOMAN], signed_on=None)
    sign(app, charter, ids[MAN])
    change_signature(app, charter, sign(app, charter, ids[PAPER], signed_on=FIRST), withdrawn_on=SECOND)
    lines = (HEADERS, *(f"{name};10/01/2026" for name in (WOMAN, MAN, PAPER)))

    assert import_lines(app, file, *lines).to_change == 1
    assert load_dates(app) == {"Charte": {WOMAN: FIRST, MAN: SECOND}}
    assert import_lines(app, file, *lines).to_change == 0


def test_a_person_is_not_imported_as_a_signatory_of_a_manifesto(app: Application, file: Path) -> None:
    """Test rule NET-43."""
    write(app, title="Manifeste", kind=CharterKind.MANIFESTO)

    report = import_lines(app, file, "Prénom;Nom;Manifeste signé", "Ysaline;Quervel;oui")

    assert load_dates(app) == {"Manifeste": {}}
    assert "accord explicite" in " ".join(report.lines[0].warnings)


def test_the_next_list_of_a_layout_goes_to_the_same_charter(app: Application, file: Path) -> None:
    import_lines(app, file, HEADERS, f"{WOMAN};oui")
    write(app, title="Charte de 2027")

    import_lines(app, file, HEADERS, f"{WOMAN};oui", f"{MAN};oui")

    assert load_dates(app) == {"Charte": {WOMAN: None, MAN: None}, "Charte de 2027": {}}


def test_a_column_that_the_user_kept_as_a_custom_field_stays_one(app: Application, file: Path) -> None:
    write(app)
    file.write_text(f"{HEADERS}\n{WOMAN};oui", encoding="utf-8")
    source = app.imports.read_source(file)
    member_imports.run(app, ImportMembers(source=source, mapping=source.mapping.with_column(1, KEPT_AS_EXTRA)))

    import_lines(app, file, HEADERS, f"{MAN};oui")

    assert load_dates(app) == {"Charte": {}}


def test_a_column_is_a_custom_field_while_charters_are_off_and_gives_signatures_once_there_is_a_charter(
    app: Application, file: Path
) -> None:
    app.association.set_feature_enabled("charters", False)
    assert import_lines(app, file, HEADERS, f"{WOMAN};10/01/2026").new_fields == ("Charte signée le",)

    app.association.set_feature_enabled("charters", True)
    write(app)
    member_imports.import_file(app, file)

    assert load_dates(app) == {"Charte": {WOMAN: FIRST}}
