"""Test the search for the names closest to a mistyped one."""

from __future__ import annotations

import pytest

from secretariat.core.fuzzy import find_similar_names

pytestmark = pytest.mark.quick

NAMES = (
    "Abeille IA",
    "Alizé Studio",
    "Verrerie Gaillard & Fils",
    "Marie Gaillard",
    "Yann Le Goff",
    "L’Œuvre d’Été",
    "Martin",
    "Marin",
    "Atelier Brume",
)


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("abeile", "Abeille IA"),
        ("marie galliard", "Marie Gaillard"),
        ("galliard", "Verrerie Gaillard & Fils"),
        ("legof", "Yann Le Goff"),
        ("goff yan", "Yann Le Goff"),
        ("ateleir", "Atelier Brume"),
        ("oeuvrre", "L’Œuvre d’Été"),
    ],
)
def test_a_mistyped_name_finds_the_nearest(typed: str, meant: str) -> None:
    assert find_similar_names(typed, NAMES)[0] == meant


@pytest.mark.parametrize("typed", ["", "xyz", "gai", "0549", "tramontane", "marie dupond"])
def test_text_unlike_any_name_finds_nothing(typed: str) -> None:
    assert find_similar_names(typed, NAMES) == ()
