"""Test splitting a name that is written in one cell."""

from __future__ import annotations

import pytest

from secretariat.features.members.rules.name_parsing import NameOrder, detect_name_order, split_full_name

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        ("Claire AUBERT", ("", "Claire", "AUBERT", "")),
        ("AUBERT Claire", ("", "Claire", "AUBERT", "")),
        ("Claire Aubert", ("", "Claire", "Aubert", "")),
        ("Aubert", ("", "", "Aubert", "")),
        ("", ("", "", "", "")),
        ("M. Paul Martin", ("M.", "Paul", "Martin", "")),
        ("Mme Zoé Élie", ("Mme", "Zoé", "Élie", "")),
        ("Monsieur MARTIN Paul", ("Monsieur", "Paul", "MARTIN", "")),
        ("M. Martin", ("M.", "", "Martin", "")),
        ("M. et Mme Martin", ("M. et Mme", "", "Martin", "")),
        ("J.-P. Martin", ("", "J.-P.", "Martin", "")),
        ("J.-P. MARTIN", ("", "J.-P.", "MARTIN", "")),
        ("Marie DUPONT, gérante", ("", "Marie", "DUPONT", "gérante")),
        ("Mme Dupont, Présidente", ("Mme", "", "Dupont", "Présidente")),
        ("Dupont, gérante", ("", "", "Dupont", "gérante")),
        ("Jade Bernard", ("", "Jade", "Bernard", "")),
        ("Dupont Thomas", ("", "Thomas", "Dupont", "")),
        ("d'ARC Jade", ("", "Jade", "d'ARC", "")),
        ("Ben MARTIN", ("", "Ben", "MARTIN", "")),
        ("Da Silva, Inès", ("", "Inès", "Da Silva", "")),
        ("Dupont, Marie", ("", "Marie", "Dupont", "")),
        ("DE LA TOUR, Anne", ("", "Anne", "DE LA TOUR", "")),
    ],
)
def test_a_full_name_is_split_into_civility_first_name_last_name_and_function(
    text: str, parts: tuple[str, str, str, str]
) -> None:
    assert split_full_name(text) == parts


@pytest.mark.parametrize(
    ("text", "first", "last"),
    [
        ("Aubert Claire", "Claire", "Aubert"),
        ("Aubert Marie Claire", "Marie Claire", "Aubert"),
        ("Do Anne", "Anne", "Do"),
        ("Villiers Anne de", "Anne", "de Villiers"),
        ("Pereira da Silva Jade", "Jade", "Pereira da Silva"),
        ("Le Goff Anne", "Anne", "Le Goff"),
        ("De La Tour Jean", "Jean", "De La Tour"),
        ("Claire AUBERT", "Claire", "AUBERT"),
        ("Aubert", "", "Aubert"),
    ],
)
def test_the_family_name_comes_first_where_the_column_says_so(text: str, first: str, last: str) -> None:
    parts = split_full_name(text, NameOrder(family_first=True))
    assert (parts.first_name, parts.last_name) == (first, last)


@pytest.mark.parametrize(
    ("text", "organisation", "first", "last"),
    [
        ("M. Moreau Jean-Luc", "ste MOREAU FRERES", "Jean-Luc", "Moreau"),
        ("Guérin P.", "Garage GUÉRIN", "P.", "Guérin"),
        ("Le Gall Yann", "Atlantique Voiles", "Yann", "Le Gall"),
        ("Petit Bernard", "SARL Petit & Fils", "Bernard", "Petit"),
        ("Martin Josette", "ste COQUILLAGES MARTIN", "Josette", "Martin"),
        ("Marie-Claude Gautier-Dupré", "Ferme des Aubépines", "Marie-Claude", "Gautier-Dupré"),
        ("Claire Fontaine", "Claire Fontaine SARL", "Claire", "Fontaine"),
        ("M. Le Goff", "", "", "Le Goff"),
        ("Anne Le Goff", "", "Anne", "Le Goff"),
    ],
)
def test_the_organisations_name_and_known_first_names_identify_the_last_name(
    text: str, organisation: str, first: str, last: str
) -> None:
    parts = split_full_name(text, organisation=organisation)
    assert (parts.first_name, parts.last_name) == (first, last)


def test_the_name_order_of_a_column_follows_most_of_its_names() -> None:
    names = ["Zyta Quorin", "Guérin P.", "Moreau Jean-Luc", "Claire Aubert"]
    assert detect_name_order(names).family_first
    assert not detect_name_order([*names, "Paul CARON", "Anne Roux"], is_listed=True).family_first
    assert detect_name_order(["Zyta Quorin"], is_listed=True).family_first
