"""Test the families that an import makes, and where it stores a parent's e-mail address and phone."""

from datetime import UTC, datetime
from decimal import Decimal

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportAnswers, ImportReport
from secretariat.features.members.models import Party
from secretariat.features.members.queries.households import load_household_ids
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.dues_sheets import format_dues

HEADERS = "Nom;Prénom;Né le;Adresse;Tél;Mail;Parent"
LEO = "Aubry;Léo;14/03/2016;12 rue des Lilas;06 39 98 10 01;sandrine@example.org;Sandrine Aubry"
MANON = LEO.replace("Léo;14/03/2016", "Manon;02/09/2019")
TOM = LEO.replace("Léo;14/03/2016", "Tom;05/01/2021")
SANDRINE = "Aubry;Sandrine;01/02/1985;12 rue des Lilas;06 39 98 10 01;sandrine@example.org;"
MOTHERS_DETAILS = ("sandrine@example.org", "+33639981001")


@pytest.fixture(autouse=True)
def _club(app: Application) -> None:
    app.store.clock = FixedClock(datetime(2026, 10, 25, 10, tzinfo=UTC))
    create_club(app, (Rate(name="Normal", amount=Decimal(100)),))


def import_lines(app: Application, *lines: str, headers: str = HEADERS, unticked: int = 0) -> ImportReport:
    source = app.imports.read_source("\n".join((headers, *lines)).encode())
    answers = ImportAnswers(proposals={f"family:{unticked}": False})
    return member_imports.run(app, ImportMembers(source=source, mapping=source.mapping, answers=answers))


def load_families(app: Application) -> list[str]:
    """Return the first names in each family, such as « Léo Manon »."""
    with app.store.read() as unit:
        families: dict[int, list[str]] = {}
        for party_id, household_id in load_household_ids(unit.session).items():
            families.setdefault(household_id, []).append(unit.session.get_one(Party, party_id).first_name)
    return sorted(" ".join(sorted(names)) for names in families.values())


def load_details(app: Application) -> dict[str, tuple[str, str]]:
    """Return by first name the e-mail address and phone on each record that has any."""
    with app.store.read() as unit:
        details = {row.first_name: (row.email, row.mobile or row.phone) for row in unit.session.scalars(select(Party))}
    return {name: values for name, values in details.items() if any(values)}


def find_id(app: Application, first_name: str) -> int:
    with app.store.read() as unit:
        return unit.session.scalars(select(Party.id).filter_by(first_name=first_name)).one()


@pytest.mark.parametrize(
    ("lines", "families"),
    [
        pytest.param(["Roy;Eva;;3 rue Haute;;;", "ROY;Paul;;3, r. Haute;;;"], ["Eva Paul"], id="address and name"),
        pytest.param(["Roy;Eva;;3 rue Haute;;;", "Roy;Paul;;8 rue Basse;;;"], [], id="namesakes"),
        pytest.param(["Roy;Eva;;3 rue Haute;;;", "Guy;Paul;;3 rue Haute;;;"], [], id="neighbours"),
        pytest.param(
            ["Roy;Eva;;3 rue Haute;;roy@example.org;", "Guy;Paul;;8 rue Basse;;roy@example.org;"],
            [],
            id="an adult who reads a friend's mail",
        ),
        pytest.param(
            ["Roy;Eva;01/02/2015;;06 39 98 10 09;;", "Guy;Paul;01/02/2018;;06 39 98 10 09;;"],
            ["Eva Paul"],
            id="children with the phone of an unnamed parent",
        ),
        pytest.param(
            [LEO, "Petit;Zoé;01/02/2012;8 rue Basse;;sandrine@example.org;Sandrine Aubry"],
            ["Léo Sandrine Zoé"],
            id="half-siblings",
        ),
        pytest.param(
            [LEO, "Aubry;Zoé;01/02/2012;8 rue Basse;;other@example.org;Sandrine Aubry"],
            ["Léo Sandrine", "Sandrine Zoé"],
            id="mothers of the same name",
        ),
        pytest.param(
            [SANDRINE, LEO, "Aubry;Zoé;01/02/2012;12 rue des Lilas;;;Marc Aubry", "Aubry;Marc;;8 rue Basse;;;"],
            ["Léo Sandrine", "Marc Zoé"],
            id="separated parents",
        ),
    ],
)
def test_families_are_made_without_an_answer(app: Application, lines: list[str], families: list[str]) -> None:
    import_lines(app, *lines)
    assert load_families(app) == families


def test_only_families_of_several_members_are_offered_and_one_can_be_unticked(app: Application) -> None:
    others = ("Roy;Eva;;3 rue Haute;;;", "Roy;Paul;;3 rue Haute;;;", "Guy;Zoé;01/02/2012;;;;Anne Guy")

    report = import_lines(app, LEO, MANON, *others, unticked=4)

    assert [proposal.line for proposal in report.proposals] == [2, 4]
    assert load_families(app) == ["Anne Zoé", "Léo Manon Sandrine"]


@pytest.mark.release
@pytest.mark.parametrize("removes_guardian", [False, True])
def test_a_split_family_is_not_remade_even_by_a_new_sibling(app: Application, removes_guardian: bool) -> None:
    import_lines(app, LEO, MANON)
    if removes_guardian:
        app.members.set_guardian(find_id(app, "Manon"), None)
    app.members.remove_from_household(find_id(app, "Manon"))

    import_lines(app, LEO, MANON)
    assert load_families(app) == ["Léo Sandrine"]

    import_lines(app, LEO, MANON, TOM)
    assert load_families(app) == ["Léo Sandrine Tom"]


def test_one_payment_for_a_family_is_not_recorded_again_after_a_split(app: Application) -> None:
    lines = (f"{LEO};200", f"{MANON};")
    import_lines(app, *lines, headers=f"{HEADERS};Payé")
    app.members.remove_from_household(find_id(app, "Manon"))

    import_lines(app, *lines, "Roy;Eva;;;;;;", headers=f"{HEADERS};Payé")

    assert format_dues(app) == "100/100 100/100 100/0"
    assert [payment.amount for payment in app.dues.payments()] == [200]


def test_a_child_who_moves_to_her_other_parent_leaves_the_first_ones_family(app: Application) -> None:
    import_lines(app, LEO, MANON)
    import_lines(app, LEO, "Aubry;Manon;02/09/2019;8 rue Basse;;marc@example.org;Marc Aubry")
    assert load_families(app) == ["Léo Sandrine", "Manon Marc"]


def test_the_details_on_the_childrens_lines_are_stored_once_and_updated_on_the_guardian(app: Application) -> None:
    import_lines(app, LEO, MANON)
    assert load_details(app) == {"Sandrine": MOTHERS_DETAILS}
    assert not import_lines(app, LEO, MANON).to_change

    import_lines(app, *(line.replace("sandrine@", "s.aubry@") for line in (LEO, MANON)))
    assert load_details(app) == {"Sandrine": ("s.aubry@example.org", "+33639981001")}


def test_a_child_keeps_the_details_that_bear_her_first_name(app: Application) -> None:
    import_lines(app, LEO.replace("10 01;sandrine@", "10 02;leo.aubry16@"), MANON)
    assert load_details(app) == {"Sandrine": MOTHERS_DETAILS, "Léo": ("leo.aubry16@example.org", "+33639981002")}


def test_a_child_keeps_an_address_that_is_not_her_guardians(app: Application) -> None:
    import_lines(app, SANDRINE, LEO.replace("sandrine@", "marc@"))
    assert load_details(app) == {"Sandrine": MOTHERS_DETAILS, "Léo": ("marc@example.org", "")}


def test_a_child_keeps_her_own_phone_beside_a_column_for_the_parents(app: Application) -> None:
    import_lines(app, f"{LEO};", "Guy;Zoé;01/02/2012;;;;Anne Guy;06 39 98 10 09", headers=f"{HEADERS};Tél parent")
    assert load_details(app)["Léo"] == ("", "+33639981001")


@pytest.mark.parametrize("others", [(), (LEO, MANON)], ids=["alone", "with her children"])
def test_a_guardian_who_joins_keeps_her_record(app: Application, others: tuple[str, ...]) -> None:
    import_lines(app, LEO)
    guardian_id = find_id(app, "Sandrine")

    import_lines(app, "Roy;Eva;;;;;", SANDRINE, *others)

    assert find_id(app, "Sandrine") == guardian_id
    assert app.members.member(guardian_id).street == "12 rue des Lilas"
    assert load_families(app) == ["Léo Manon Sandrine" if others else "Léo Sandrine"]
    assert format_dues(app).split() == ["100/0"] * (4 if others else 3)


def test_a_guardians_namesake_who_joins_is_another_person(app: Application) -> None:
    import_lines(app, LEO)
    guardian_id = find_id(app, "Sandrine")

    import_lines(app, "Aubry;Sandrine;01/02/1960;8 rue Basse;;other@example.org;")

    assert guardian_id not in {row.id for row in app.overview.rows()}
    assert load_families(app) == ["Léo Sandrine"]
