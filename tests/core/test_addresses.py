"""Test the formatting and validation of postal addresses."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.countries import parse_country_code
from secretariat.core.identifier_validation import InvalidIdentifierError
from secretariat.core.postal_addresses import (
    LINE_LENGTH,
    PostalAddress,
    find_address_error,
    format_address_lines,
    get_address_country,
    normalize_address_line,
)

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("typed", "line"),
    [
        ("L'Haÿ-les-Roses", "L HAY LES ROSES"),
        ("Évry-Courcouronnes", "EVRY COURCOURONNES"),
        ("Saint-Ouen-l’Aumône", "SAINT OUEN L AUMONE"),
        ("12, rue de l'Église", "12 RUE DE L EGLISE"),
        ("Nœux-les-Mines", "NOEUX LES MINES"),
        ("Z.I. des Sables n° 3", "Z I DES SABLES N 3"),
        ("5 bis avenue du Général-de-Gaulle", "5 B AVENUE DU GENERAL DE GAULLE"),
        ("5bis, rue X", "5 B RUE X"),
        ("7 ter rue X", "7 T RUE X"),
        ("4 à 8 rue X", "4 RUE X"),
        ("12/14 rue X", "12 RUE X"),
        ("12-14, rue X", "12 RUE X"),
        ("3 A rue du 8 Mai 1945", "3 A RUE DU 8 MAI 1945"),
        ("", ""),
    ],
)
def test_lines_are_normalised_as_the_post_asks(typed: str, line: str) -> None:
    assert normalize_address_line(typed) == line


@pytest.mark.release
@given(st.text())
def test_normalised_lines_hold_capitals_digits_and_single_spaces_only(text: str) -> None:
    line = normalize_address_line(text)
    assert all(c.isascii() and (c.isupper() or c.isdigit() or c == " ") for c in line)
    assert line == " ".join(line.split())


def test_a_company_takes_six_lines_at_most() -> None:
    address = PostalAddress(
        name="Ateliers du Marais – SARL",
        attention="Mme Élise Brun",
        building="Bâtiment B",
        street="5 bis, avenue de l’Océan",
        locality="BP 12",
        postcode="79000",
        city="Niort Cedex 9",
    )
    assert format_address_lines(address) == (
        "Ateliers du Marais – SARL",
        "Mme Élise Brun",
        "Bâtiment B",
        "5 B AVENUE DE L OCEAN",
        "BP 12",
        "79000 NIORT CEDEX 9",
    )


def test_empty_lines_are_left_out() -> None:
    assert format_address_lines(PostalAddress(name="X", postcode="43000", city="Le Puy-en-Velay")) == (
        "X",
        "43000 LE PUY EN VELAY",
    )


def test_only_a_line_that_is_too_long_is_abbreviated() -> None:
    short = PostalAddress(name="X", street="12 boulevard Saint-Martin")
    long = PostalAddress(name="X", street="125 boulevard du Maréchal de Lattre de Tassigny")
    assert format_address_lines(short)[1] == "12 BOULEVARD SAINT MARTIN"
    assert format_address_lines(long)[1] == "125 BD DU MAL DE LATTRE DE TASSIGNY"
    assert len(format_address_lines(long)[1]) <= LINE_LENGTH


@pytest.mark.parametrize(
    ("postcode", "city", "country", "sender", "last"),
    [
        ("98845", "Nouméa Cedex", "FR", "FR", "NOUVELLE-CALEDONIE"),
        ("98845", "Nouméa Cedex", "NC", "FR", "NOUVELLE-CALEDONIE"),
        ("98845", "Nouméa Cedex", "NC", "NC", "98845 NOUMEA CEDEX"),
        ("98845", "Nouméa Cedex", "FR", "NC", "98845 NOUMEA CEDEX"),
        ("79000", "Niort", "FR", "NC", "FRANCE"),
        ("97400", "Saint-Denis", "FR", "FR", "97400 SAINT DENIS"),
        ("1000", "Bruxelles", "BE", "FR", "BELGIQUE"),
        ("98000", "Monaco", "", "FR", "MONACO"),
        ("79000", "Niort", "France", "FR", "79000 NIORT"),
        ("1000", "Bruxelles", "Belgique", "FR", "BELGIQUE"),
        ("", "Abidjan", "Côte d’Ivoire", "FR", "COTE D IVOIRE"),
        ("", "Springfield", "Pays d’ailleurs", "FR", "PAYS D AILLEURS"),
    ],
)
def test_last_line_is_the_country_only_for_a_letter_sent_abroad(
    postcode: str, city: str, country: str, sender: str, last: str
) -> None:
    address = PostalAddress(name="X", street="BP 1", postcode=postcode, city=city, country=country)
    lines = format_address_lines(address, sender)
    assert lines[-1] == last
    assert len(lines) <= 7


@pytest.mark.parametrize(
    ("address", "reason"),
    [
        (PostalAddress(postcode="43000", city="Le Puy"), "nom"),
        (PostalAddress(name="X", postcode="43000"), "ville"),
        (PostalAddress(name="X", city="Le Puy"), "code postal"),
        (PostalAddress(name="X", city="Le Puy", postcode="2A004"), "2A004"),
    ],
)
def test_incomplete_address_error_names_the_faulty_part(address: PostalAddress, reason: str) -> None:
    problem = find_address_error(address)
    assert problem is not None
    assert reason in str(problem)
    assert not isinstance(problem, InvalidIdentifierError)


def test_a_village_needs_no_street_and_a_foreign_city_no_postcode() -> None:
    assert find_address_error(PostalAddress(name="X", postcode="43450", city="Leyvaux")) is None
    assert find_address_error(PostalAddress(name="X", city="Dublin", country="IE")) is None


@pytest.mark.parametrize(
    ("typed", "code"),
    [
        ("France", "FR"),
        ("FRANCE", "FR"),
        ("fr", "FR"),
        ("Nouvelle-Calédonie", "NC"),
        ("NOUVELLE CALEDONIE", "NC"),
        ("Belgium", "BE"),
        ("Royaume-Uni", "GB"),
        ("Syldavie", "Syldavie"),
        ("", ""),
    ],
)
def test_country_name_is_parsed_into_its_code(typed: str, code: str) -> None:
    assert parse_country_code(typed) == code


def test_a_french_address_written_with_its_country_still_needs_a_postcode() -> None:
    assert find_address_error(PostalAddress(name="X", city="Niort", country="France")) is not None


def test_a_letter_within_new_caledonia_has_no_country_line() -> None:
    """Test that the sender's address decides which countries are abroad."""
    noumea = PostalAddress(name="Kaori", street="1 rue de Sébastopol", postcode="98800", city="Nouméa")
    mont_dore = PostalAddress(name="Niaouli", street="2 route du Sud", postcode="98809", city="Mont-Dore")
    paris = PostalAddress(name="Seine", street="3 quai Voltaire", postcode="75007", city="Paris")
    assert format_address_lines(mont_dore, get_address_country(noumea))[-1] == "98809 MONT DORE"
    assert format_address_lines(paris, get_address_country(noumea))[-1] == "FRANCE"
    assert format_address_lines(noumea, get_address_country(paris))[-1] == "NOUVELLE-CALEDONIE"
