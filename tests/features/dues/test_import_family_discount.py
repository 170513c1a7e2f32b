"""Test that an import recognises a family discount, and that the amounts of a list stand beside that rule."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.member_import.rows import ImportReport
from secretariat.features.members.queries.dues_options import load_discounts
from secretariat.features.members.queries.households import share_household
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.families import add_person
from tests.helpers.services.online_club import Club
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, import_members_list
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.release

TWENTY = Discount(amount=Decimal(20))
ROUX = "Roux Léa Enfant 80, Roux Tom Enfant 60"
PETIT = "Petit Yanis Enfant 80, Petit Karim Adulte 100"  # the dearer one has the discount


@pytest.fixture
def club(app: Application) -> Club:
    """Create a club whose rates are 120 € for an adult and 80 € for a child."""
    return Club(app)


def import_families(club: Club, *families: str, titles: str = "À payer", **answers: Any) -> ImportReport:
    """Import families written as « Roux Léa Enfant 80, Roux Tom Enfant 60 »; those of one name share an address."""
    lines = [f"Adresse;CP;Ville;Nom;Prénom;Tarif;{titles}"]
    for member in ", ".join(families).split(", "):
        cells = member.split()
        lines.append(f"1 rue {cells[0]};45770;Saran;{';'.join(cells)}")
    return import_members_list(club.app, "\n".join(lines).encode(), **answers)


def set_rule(club: Club, rule: FamilyDiscount) -> None:
    club.app.dues.start_season(StartSeason(year=2026, rates=club.app.dues.rates(), family_discount=rule))


def get_rule(club: Club, year: int = 2026) -> FamilyDiscount | None:
    return club.app.dues.season_draft(year).family_discount


def list_asked(club: Club, year: int = 2026) -> dict[str, Decimal]:
    return {name: asked for name, (asked, _received) in club.dues(year).items()}


def list_own_discounts(club: Club) -> list[str]:
    """List the first names of those whose record has a discount."""
    with club.app.store.read() as unit:
        party_ids = load_discounts(unit.session)
    return sorted(club.app.members.member(party_id).name.split()[0] for party_id in party_ids)


@pytest.mark.parametrize(
    ("families", "rule", "own"),
    [
        ([ROUX, PETIT], FamilyDiscount(TWENTY), []),
        (["Roux Léa Enfant 70, Roux Tom Enfant 70", PETIT], FamilyDiscount(TWENTY), []),
        (
            ["Roux Léa Enfant 80, Roux Tom Enfant 72", "Petit Anne Adulte 120, Petit Karim Adulte 108"],
            FamilyDiscount(Discount(percent=10)),
            [],
        ),
        (
            [ROUX, "Blanc Ava Enfant 80, Blanc Eva Enfant 60, Blanc Ida Enfant 50", PETIT],
            FamilyDiscount(TWENTY, Discount(amount=Decimal(30))),
            [],
        ),
        (
            [ROUX, "Blanc Ava Enfant 30, Blanc Eva Enfant 80, Blanc Ida Enfant 80", PETIT],
            FamilyDiscount(TWENTY, Discount(amount=Decimal(30))),
            [],
        ),
        (
            [ROUX, PETIT, "Blanc Ava Adulte 60, Blanc Eva Enfant 60, Blanc Ida Enfant 60"],
            FamilyDiscount(TWENTY),
            ["Ava"],
        ),
        (
            [ROUX, PETIT, "Blanc Ava Enfant 80, Blanc Eva Enfant 10", "Amar Zoé Enfant 60"],
            FamilyDiscount(TWENTY),
            ["Eva", "Zoé"],
        ),
        ([ROUX, "Blanc Ava Adulte 0, Blanc Eva Enfant 80"], FamilyDiscount(TWENTY), ["Ava"]),
        ([ROUX, PETIT, "Blanc Ava Enfant 80, Blanc Eva Enfant 80"], None, ["Karim", "Tom"]),
        (["Roux Léa Enfant 60", "Petit Karim Adulte 100"], None, ["Karim", "Léa"]),
        (["Blanc Ava Adulte 120, Blanc Eva Enfant 80, Blanc Ida Enfant 73"], None, ["Ida"]),
    ],
    ids=[
        "a sum on any member",
        "a sum shared out",
        "a percentage",
        "another sum from the third",
        "the second and the third on one line",
        "a coach with two children",
        "two hardships",
        "a free parent",
        "a family at the full price",
        "no family",
        "one discount among three members",
    ],
)
def test_the_rule_that_explains_the_totals_is_adopted_and_only_other_discounts_stay_personal(
    club: Club, families: list[str], rule: FamilyDiscount | None, own: list[str]
) -> None:
    report = import_families(club, *families)

    assert get_rule(club) == rule
    assert bool(report.season.family_discount) == (rule is not None)
    assert list_own_discounts(club) == own

    listed = (member.split() for member in ", ".join(families).split(", "))
    assert list_asked(club) == {name: int(amount) for _family, name, _rate, amount in listed}


def test_a_declined_rule_leaves_the_discounts_to_their_members(club: Club) -> None:
    report = import_families(club, ROUX, PETIT, takes_family_discount=False)
    assert report.season.family_discount
    assert get_rule(club) is None
    assert list_own_discounts(club) == ["Karim", "Tom"]

    # The same list with a newcomer does not ask again.
    assert not import_families(club, ROUX, PETIT, "Amar Zoé Enfant 80").season.family_discount


def test_a_column_of_discounts_gives_the_rule_in_its_own_unit(club: Club) -> None:
    import_families(club, "Roux Léa Enfant -, Roux Tom Enfant 25%", titles="Réduction")
    assert get_rule(club) == FamilyDiscount(Discount(percent=25))
    assert list_asked(club) == {"Léa": 80, "Tom": 60}
    assert not list_own_discounts(club)


@pytest.mark.parametrize(("reason", "own"), [("étudiant", ["Tom"]), ("fratrie", [])])
def test_a_discount_with_a_reason_of_its_own_stays_personal(club: Club, reason: str, own: list[str]) -> None:
    import_families(club, f"Roux Léa Enfant -, Roux Tom Enfant 20€({reason})", titles="Réduction")
    assert list_own_discounts(club) == own


@pytest.mark.both_databases
def test_adopting_the_rule_is_part_of_the_imports_undo_step(club: Club) -> None:
    assert_undoable(club.app, lambda: import_families(club, ROUX, PETIT))


@pytest.mark.parametrize("has_rule", [False, True], ids=["rule adopted", "rule already there"])
def test_listed_amounts_stand_when_prices_change_or_a_sibling_joins(club: Club, has_rule: bool) -> None:
    if has_rule:
        set_rule(club, FamilyDiscount(TWENTY))
    import_families(club, PETIT)
    assert list_asked(club) == {"Yanis": 80, "Karim": 100}
    assert not list_own_discounts(club)

    club.go_to(2026, 12, 1)
    rates = club.app.dues.rates()
    lina = add_person(club.app, "Lina Petit", category_id=rates[1].category_id)
    club.app.members.group_into_household([club.find("Karim"), club.find("Yanis"), lina])
    assert list_asked(club) == {"Yanis": 80, "Karim": 100, "Lina": 60}

    with answering(lambda _question: True):
        club.app.dues.save_rates([replace(rate, amount=rate.amount + 5) for rate in rates])
    assert list_asked(club) == {"Yanis": 85, "Karim": 105, "Lina": 65}

    club.app.dues.enrol([club.find("Karim"), club.find("Yanis")], 2027)
    assert list_asked(club, 2027) == {"Karim": 125, "Yanis": 65}


def test_a_season_that_is_already_open_gets_the_rule_too(club: Club) -> None:
    club.app.dues.start_season(StartSeason(year=2027, rates=club.app.dues.rates()))
    import_families(club, ROUX, year=2026)
    assert get_rule(club, 2027) == FamilyDiscount(TWENTY)


@pytest.mark.parametrize(
    ("titles", "family", "asked"),
    [
        ("À payer", "Petit Yanis Enfant 80, Petit Karim Adulte 120", {"Yanis": 80, "Karim": 120}),
        ("Réduction", "Petit Yanis Enfant -, Petit Karim Adulte 20", {"Yanis": 80, "Karim": 100}),
        ("Payé", "Petit Yanis Enfant oui, Petit Karim Adulte oui", {"Yanis": 60, "Karim": 120}),
    ],
    ids=["full prices", "a column of discounts", "no amounts"],
)
def test_the_clubs_rule_applies_only_where_a_list_does_not_say_what_is_owed(
    club: Club, titles: str, family: str, asked: dict[str, int]
) -> None:
    set_rule(club, FamilyDiscount(TWENTY))
    report = import_families(club, family, titles=titles)

    assert list_asked(club) == asked
    assert "credits" not in club.figures()
    assert [f"{amount},00" in line.summary for line, amount in zip(report.lines, asked.values(), strict=True)] == [
        True
    ] * 2


@pytest.mark.parametrize("is_one_file", [True, False], ids=["one file", "a file per order"])
@pytest.mark.parametrize("promos", [(0, 20), (20, 0), (0, 0)], ids=["code on the second", "on the first", "no code"])
def test_orders_get_no_second_discount_from_the_clubs_rule(
    club: Club, promos: tuple[int, int], is_one_file: bool
) -> None:
    set_rule(club, FamilyDiscount(TWENTY))
    orders = [
        SampleOrder(rank, date(2026, 9, rank), "Sophie Roux", [OrderedMember(name, "Enfant", 80, promo=promo)])
        for rank, name, promo in zip((1, 2), ("Léa Roux", "Tom Roux"), promos, strict=True)
    ]
    if not is_one_file:
        club.import_members(orders[0])
    club.import_members(*orders)

    with club.app.store.read() as unit:
        assert share_household(unit.session, club.find("Léa"), club.find("Tom"))
    assert club.dues() == {"Léa": (80 - promos[0],) * 2, "Tom": (80 - promos[1],) * 2}
    assert not list_own_discounts(club)
