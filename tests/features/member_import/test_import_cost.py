"""Test that a list of families or of orders is imported with few SQL statements."""

from collections import Counter
from datetime import date
from itertools import product

import pytest

from secretariat.application import Application
from secretariat.db.pipeline import Pipeline
from tests.helpers.family_club import FamilyClub
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list, import_members_list
from tests.helpers.sql_statements import count_statements

FAMILY_NAMES = [
    "".join(parts)
    for parts in product(("Bar", "Cour", "Mal", "Pich", "Vign"), "aeiou", ("din", "tet", "lac", "mont", "sson", "vert"))
]
HEADER = "Nom;Prénom;Date de naissance;Adresse;CP;Ville;Tarif;Activités;Parent;Email parent;Téléphone parent"


def build_list(family_names: list[str], competitors: list[str]) -> bytes:
    lines = [HEADER]
    for name, (child, year) in product(family_names, (("Léo", 2014), ("Emma", 2017))):
        number = FAMILY_NAMES.index(name) + 100
        rate = "Compétition" if name in competitors and child == "Léo" else "Jeune"
        parent = f"Claire {name};{name.lower()}@example.org;0639980{number}"
        lines.append(
            f"{name};{child};{number % 28 + 1}/03/{year};{number} rue Haute;45770;Saran;{rate};Licence;{parent}"
        )
    return "\n".join(lines).encode()


def count_import(app: Application, content: bytes, year: int) -> Counter[str]:
    return count_statements(app, lambda: import_members_list(app, content, year=year))


def test_families_take_under_three_statements_a_line_in_each_season(
    app: Application, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(Pipeline, "is_strict", False)
    club = FamilyClub(app)
    first = count_import(app, build_list(FAMILY_NAMES[:130], []), 2026)
    assert len(app.members.member(app.overview.rows()[0].id).household) == 2

    club.open_next_season()
    club.go_to(date(2027, 9, 10))
    second = count_import(app, build_list(FAMILY_NAMES[20:], FAMILY_NAMES[20:100]), 2027)
    assert len(app.overview.rows()) == 300

    assert first.total() < 3 * 260, first.most_common(3)
    assert second.total() < 3 * 260, second.most_common(3)


def test_orders_take_under_three_statements_a_line(app: Application, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Pipeline, "is_strict", False)
    FamilyClub(app, rule=None)
    names = [f"{child} {name}" for name, child in product(FAMILY_NAMES, ("Léo", "Emma", "Karim", "Odile"))]
    orders = [
        SampleOrder(1000 + rank, date(2026, 9, 1 + rank % 8), name, [OrderedMember(name, "Jeune", 150)])
        for rank, name in enumerate(names)
    ]

    statements = count_import(app, build_members_list(*orders), 2026)

    assert len(app.dues.payments()) == len(orders)
    assert statements.total() < 3 * len(orders), statements.most_common(3)
