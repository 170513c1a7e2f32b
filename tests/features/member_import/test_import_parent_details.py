"""Test that an import updates a guardian's e-mail address and phone, and gives each parent the right address."""

from datetime import datetime
from decimal import Decimal
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.member_import.rows import ImportAnswers, ImportReport, LineStatus
from secretariat.features.members.commands import EditMember
from secretariat.features.members.models import Party
from tests.helpers import member_imports
from tests.helpers.club import create_club

PARENTS = "Nom;Prénom;Date de naissance;Adresse;Mère;Mail mère;Tél mère;Père;Mail père"
FORUM = "Nom;Prénom;Date de naissance;Adresse;Responsable;E-mail papa;E-mail maman"
NINA = "Durand;Nina;09/07/2018;3 rue Basse"
TOM = "Durand;Tom;09/07/2020;3 rue Basse"
ALICE = "Morel;Alice;01/02/1985;3 rue Basse"


@pytest.fixture(autouse=True)
def _club(app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    app.store.clock = FixedClock(datetime(2026, 12, 29, 10, tzinfo=ZoneInfo("Europe/Paris")))
    create_club(app, (Rate(name="Tous", amount=Decimal(80)),))


def import_lines(app: Application, *lines: str, year: int | None = None) -> ImportReport:
    path = Path("liste.csv").resolve()
    path.write_text("\n".join(lines).replace("@", "@example.org"), encoding="utf-8")
    return member_imports.import_file(app, path, answers=ImportAnswers(year=year))


def with_parents(child: str, email: str = "am1@", phone: str = "0639982000") -> str:
    return f"{child};Alice Morel;{email};{phone};Marc Durand;md1@"


def load_person(app: Application, first_name: str) -> Party:
    with app.store.read() as unit:
        person = unit.session.scalars(select(Party).filter_by(first_name=first_name)).one()
        unit.session.expunge(person)
        return person


def load_emails(app: Application) -> tuple[str, str]:
    """Return Alice's address and Nina's second address, without their domain."""
    second = load_person(app, "Nina").extra.get("second_email", "")
    return load_person(app, "Alice").email.removesuffix("example.org"), second.removesuffix("example.org")


def test_a_guardians_new_email_and_phone_are_shown_and_saved(app: Application) -> None:
    import_lines(app, PARENTS, with_parents(NINA))
    (line,) = import_lines(app, PARENTS, with_parents(NINA, "am2@", "0639982001")).lines

    assert (line.status, line.warnings) == (LineStatus.CHANGED, ())
    assert "am1@example.org → am2@example.org" in line.summary
    assert load_emails(app) == ("am2@", "md1@")
    assert load_person(app, "Alice").mobile == "+33639982001"


def test_empty_cells_keep_a_guardians_details(app: Application) -> None:
    import_lines(app, PARENTS, with_parents(NINA))
    assert not import_lines(app, PARENTS, with_parents(NINA, "", "")).to_change


def test_a_guardians_former_email_does_not_come_back(app: Application) -> None:
    import_lines(app, PARENTS, with_parents(NINA))
    import_lines(app, PARENTS, with_parents(NINA, "am2@"))
    (line,) = import_lines(app, PARENTS, with_parents(NINA, "am1@", "")).lines

    assert "Alice Morel" in line.warnings[0]
    assert load_emails(app) == ("am2@", "md1@")


def test_a_guardians_email_typed_by_hand_is_kept(app: Application) -> None:
    import_lines(app, PARENTS, f"{ALICE};;;;;", with_parents(NINA))
    alice = load_person(app, "Alice")
    app.members.edit_member(EditMember(party_id=alice.id, version=alice.version, email="typed@example.org"))

    (line,) = import_lines(app, PARENTS, with_parents(NINA, "am2@")).lines

    assert line.is_held
    assert load_emails(app) == ("typed@", "md1@")


def test_lines_that_disagree_on_a_guardians_email_change_nothing(app: Application) -> None:
    import_lines(app, PARENTS, with_parents(NINA), with_parents(TOM))
    report = import_lines(app, PARENTS, with_parents(NINA, "am2@"), with_parents(TOM))

    assert "am2@" in report.lines[0].warnings[0]
    assert load_emails(app) == ("am1@", "md1@")


def test_a_new_child_with_another_email_for_a_known_guardian_is_to_check(app: Application) -> None:
    import_lines(app, PARENTS, with_parents(NINA))
    (line,) = import_lines(app, PARENTS, with_parents(TOM.replace("Durand", "Morel"), "am2@")).lines

    assert "am2@" in line.warnings[0]
    assert load_emails(app) == ("am1@", "md1@")


@pytest.mark.parametrize(("own", "expected"), [("", "am2@"), ("am2@", "am2@"), ("am1@", "am1@"), ("am3@", "am3@")])
def test_the_own_line_of_a_guardian_who_is_a_member_prevails(app: Application, own: str, expected: str) -> None:
    header = f"{PARENTS};E-mail"
    import_lines(app, header, f"{ALICE};;;;;;am1@", with_parents(NINA) + ";")
    report = import_lines(app, header, f"{ALICE};;;;;;{own}", with_parents(NINA, "am2@") + ";")

    assert load_emails(app) == (expected, "md1@")
    assert bool(report.lines[1].warnings) == (expected != "am2@")


def test_a_family_name_alone_does_not_change_the_guardians_email(app: Application) -> None:
    import_lines(app, PARENTS, with_parents(NINA))
    header = "Nom;Prénom;Date de naissance;Adresse;Parent;Mail parent"
    (line,) = import_lines(app, header, f"{NINA};M. Morel;other@").lines

    assert "other@" in line.warnings[0]
    assert load_emails(app) == ("am1@", "md1@")


def test_a_guardian_in_the_second_parents_columns_gets_her_own_email(app: Application) -> None:
    import_lines(app, PARENTS, with_parents(NINA))
    header = "Nom;Prénom;Date de naissance;Adresse;Père;Mail père;Mère;Mail mère"
    import_lines(app, header, f"{NINA};Marc Durand;md2@;Alice Morel;am2@")

    assert load_emails(app) == ("am2@", "md2@")


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ("marc.morel@;alice.morel@", ("alice.morel@", "marc.morel@")),
        ("alice.morel@;marc.morel@", ("alice.morel@", "marc.morel@")),
        ("md1@;amorel45@", ("amorel45@", "md1@")),
        (";alice45@", ("alice45@", "")),
        ('"md1@ ; alice@";', ("alice@", "md1@")),
    ],
)
def test_a_new_guardian_gets_the_address_that_bears_her_name(
    app: Application, cells: str, expected: tuple[str, str]
) -> None:
    (line,) = import_lines(app, FORUM, f"{NINA};Alice Morel;{cells}").lines
    assert (load_emails(app), line.warnings) == (expected, ())


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ("md1@;am1@", ("am1@", "md1@")),
        ("md2@;am1@", ("am1@", "md2@")),
        ("md1@;am2@", ("am2@", "md1@")),
        (";am1@", ("am1@", "md1@")),
        ("md1@;", ("am1@", "md1@")),
        ("am1@;am1@", ("am1@", "md1@")),
    ],
)
def test_known_addresses_tell_the_parents_apart(app: Application, cells: str, expected: tuple[str, str]) -> None:
    import_lines(app, PARENTS, with_parents(NINA))
    (line,) = import_lines(app, FORUM, f"{NINA};Alice Morel;{cells}").lines
    assert (load_emails(app), line.warnings) == (expected, ())


def test_addresses_that_cannot_be_told_apart_are_to_check(app: Application) -> None:
    (line,) = import_lines(app, FORUM, f"{NINA};Alice Morel;x1@;x2@").lines
    assert "Alice Morel" in line.warnings[0]
    assert load_emails(app) == ("x1@", "x2@")


def test_addresses_that_cannot_be_told_apart_replace_nothing(app: Application) -> None:
    import_lines(app, PARENTS, with_parents(NINA))
    (line,) = import_lines(app, FORUM, f"{NINA};Alice Morel;x1@;x2@").lines

    assert "x2@" in line.warnings[0]
    assert load_emails(app) == ("am1@", "md1@")


@pytest.mark.parametrize("cells", ["x1@;", ";x1@"])
def test_a_single_address_of_an_unknown_parent_is_said_not_to_be_imported(app: Application, cells: str) -> None:
    import_lines(app, PARENTS, with_parents(NINA))
    (line,) = import_lines(app, FORUM, f"{NINA};Alice Morel;{cells}").lines

    (warning,) = line.warnings
    assert "ou de l’autre parent" in warning
    assert "x1@example.org n’est pas importée" in warning
    assert load_emails(app) == ("am1@", "md1@")


def test_a_single_address_that_fills_an_empty_field_is_only_to_check(app: Application) -> None:
    (line,) = import_lines(app, FORUM, f"{NINA};Alice Morel;x1@;").lines

    (warning,) = line.warnings
    assert "n’est pas importée" not in warning
    assert load_emails(app) == ("x1@", "")


@pytest.mark.parametrize("emails", ["md1@;am1@", ";"])
def test_the_fathers_phone_does_not_replace_the_mothers(app: Application, emails: str) -> None:
    import_lines(app, PARENTS, with_parents(NINA))
    import_lines(app, f"{FORUM};Tél papa;Tél maman", f"{NINA};Alice Morel;{emails};0639982009;0639982001")

    assert load_person(app, "Alice").mobile == "+33639982000"


@pytest.mark.parametrize("child", [NINA, TOM], ids=["enrolled since", "brother who has left"])
def test_last_seasons_list_keeps_the_guardians_details(app: Application, child: str) -> None:
    import_lines(app, PARENTS, with_parents(NINA), with_parents(TOM), year=2026)
    app.store.clock = FixedClock(datetime(2027, 9, 29, 10, tzinfo=ZoneInfo("Europe/Paris")))
    import_lines(app, PARENTS, with_parents(NINA), year=2027)

    import_lines(app, PARENTS, with_parents(child, "am0@", "0639982009"), year=2026)

    assert load_emails(app) == ("am1@", "md1@")
    assert load_person(app, "Alice").mobile == "+33639982000"
