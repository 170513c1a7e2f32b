"""Test the checks of the identifiers of organisations and bank accounts: SIRET, VAT, APE, RNA, RIDET, IBAN, BIC."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.identifier_validation import (
    InvalidIdentifierError,
    are_sirets,
    check_ape,
    check_bic,
    check_iban,
    check_iban_fully,
    check_ridet,
    check_rna,
    check_siret,
    check_siret_fully,
    check_vat,
)

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    "siret",
    ["12345678200010", "12345678200028", "73282932000074", "35600000000048", "35600000009075", "35600000049837"],
)
def test_valid_sirets_are_kept(siret: str) -> None:
    assert check_siret(f" {siret[:9]} {siret[9:]}") == siret


@pytest.mark.parametrize("siret", ["12345678200011", "73282932000079", "35600000049838"])
def test_siret_with_a_wrong_check_digit_is_refused(siret: str) -> None:
    with pytest.raises(InvalidIdentifierError) as caught:
        check_siret(siret)
    assert str(caught.value) == "Ce numéro n’est pas valide. Vérifiez chaque chiffre."


def test_siret_of_a_wrong_length_is_refused_with_its_digit_count() -> None:
    with pytest.raises(InvalidIdentifierError) as caught:
        check_siret("7328293200007")
    assert str(caught.value) == "Un SIRET a 14 chiffres. Vous en avez saisi 13."


@pytest.mark.parametrize("abbreviated", ["7,32829E+13", "7.32829e+13", "7E+13"])
def test_siret_in_scientific_notation_is_blamed_on_the_spreadsheet(abbreviated: str) -> None:
    with pytest.raises(InvalidIdentifierError, match="tableur a abrégé"):
        check_siret(abbreviated)


@pytest.mark.parametrize("vat", ["FR11123456782", "FR44732829320", "FR83404833048", "FR46443121975"])
def test_a_vat_number_is_kept_without_its_spaces(vat: str) -> None:
    assert check_vat(f"{vat[:2].lower()} {vat[2:4]} {vat[4:]}") == vat


@pytest.mark.parametrize("vat", ["FRK7399859412", "FR4Z123456782", "BE0403019261", "LU15027442"])
def test_vat_numbers_with_a_lettered_key_or_of_another_country_are_valid(vat: str) -> None:
    assert check_vat(vat) == vat


@pytest.mark.parametrize("vat", ["FR12123456782", "FR1112345678", "11123456782", "", "FRIO123456782", "ZZ123"])
def test_invalid_vat_numbers_are_refused(vat: str) -> None:
    with pytest.raises(InvalidIdentifierError):
        check_vat(vat)


def test_an_ape_code_is_kept_without_its_point() -> None:
    assert check_ape("62.01Z") == check_ape("6201z") == "6201Z"


def test_malformed_ape_code_is_refused() -> None:
    for wrong in ("62.01", "6201ZZ", "", "ABCDE"):
        with pytest.raises(InvalidIdentifierError, match="code d’activité"):
            check_ape(wrong)


def test_rna_number_is_upper_cased() -> None:
    assert check_rna("W791234567") == ("W791234567", None)
    assert check_rna("w791234567") == ("W791234567", None)


def test_rna_number_with_a_letter_is_accepted_with_a_warning() -> None:
    number, warning = check_rna("W9N1000123")
    assert number == "W9N1000123"
    assert warning is not None
    assert "outre-mer" in warning


def test_malformed_rna_number_is_refused() -> None:
    for wrong in ("W79123456", "791234567", "WN91000123", ""):
        with pytest.raises(InvalidIdentifierError, match="RNA"):
            check_rna(wrong)


def test_a_ridet_is_padded_to_ten_digits() -> None:
    for typed in ("0 123 456.001", "123456 001", "123456001", "0123456001"):
        assert check_ridet(typed) == "0123456001"


def test_malformed_ridet_is_refused() -> None:
    for wrong in ("12345", "1234567", "01234567001", "A123456001", ""):
        with pytest.raises(InvalidIdentifierError, match="RIDET"):
            check_ridet(wrong)


@pytest.mark.parametrize(
    "iban",
    [
        "FR14 2004 1010 0505 0001 3M02 606",
        "FR7699999000010001234567809",
        "fr76 3000 3001 0012 3456 7890 135",
        "IBAN : FR7610278022040001234560307",
        "BE68539007547034",
    ],
)
def test_valid_ibans_are_kept_without_spaces(iban: str) -> None:
    assert check_iban(iban) == iban.replace("IBAN :", "").replace(" ", "").upper()


@pytest.mark.parametrize(
    ("iban", "reason"),
    [
        ("FR7699999000010001234567810", "chaque groupe de chiffres"),
        ("FR5430006000011234567890100", "chaque groupe de chiffres"),
        ("FR76 3000 3001", "12 caractères"),
        ("XX7630003001001234567890135", "XX"),
        ("30003001001234567890135", "FR76"),
        ("", "FR76"),
    ],
)
def test_invalid_ibans_say_why(iban: str, reason: str) -> None:
    with pytest.raises(InvalidIdentifierError, match=reason):
        check_iban(iban)


def test_bic_of_eight_or_eleven_characters_is_kept_in_capitals_without_spaces() -> None:
    assert check_bic("psst fr pp xxx") == "PSSTFRPPXXX"
    assert check_bic("PSSTFRPP") == "PSSTFRPP"


def test_malformed_bic_is_refused() -> None:
    for wrong in ("PSSTFRP", "PSSTFRPPXX", "1SSTFRPP", ""):
        with pytest.raises(InvalidIdentifierError, match="BIC"):
            check_bic(wrong)


@given(st.text(max_size=40))
@pytest.mark.parametrize("check", [check_siret, check_vat, check_ape, check_rna, check_ridet, check_iban, check_bic])
def test_any_text_is_refused_or_normalised_to_a_stable_value(check: Callable[[str], object], text: str) -> None:
    try:
        normalised = check(text)
    except InvalidIdentifierError:
        return
    assert check(normalised[0] if isinstance(normalised, tuple) else str(normalised)) == normalised


_digits = st.text("0123456789", min_size=21, max_size=21)


def _check_or_none(check: Callable[[str], str], number: str) -> str | None:
    try:
        return check(number)
    except InvalidIdentifierError:
        return None


@given(st.sampled_from(["FR", "MC"]), _digits, st.sampled_from([0, 0, 0, 1, 97]), st.sampled_from([0, 0, 0, 1, 97]))
def test_fast_and_full_iban_checks_agree(country: str, body: str, key_error: int, check_error: int) -> None:
    bank = int(body[:5])
    branch = int(body[5:10])
    account = int(body[10:])

    # An error of 0 gives a valid number; one of 97 keeps the remainder modulo 97 unless it wraps at 100.
    key = (97 - (89 * bank + 15 * branch + 3 * account) % 97 + key_error) % 100
    letters = {"FR": "1527", "MC": "2212"}[country]  # the country's letters as numbers, from A = 10
    check = (98 - int(f"{body}{key:02d}{letters}00") % 97 + check_error) % 100
    number = f"{country}{check:02d}{body}{key:02d}"

    assert _check_or_none(check_iban, number) == _check_or_none(check_iban_fully, number)
    if not key_error and not check_error:
        assert check_iban(number) == number


@given(
    st.one_of(st.text("0123456789", min_size=8, max_size=8), st.just("35600000")),
    st.text("0123456789", min_size=4, max_size=4),
    st.sampled_from([0, 0, 0, 1]),
    st.sampled_from([0, 0, 0, 1]),
)
def test_fast_and_full_siret_checks_agree(company: str, establishment: str, siren_error: int, siret_error: int) -> None:
    siren = f"{company}{(_luhn_key(company) + siren_error) % 10}"
    number = f"{siren}{establishment}{(_luhn_key(siren + establishment) + siret_error) % 10}"

    expected = _check_or_none(check_siret_fully, number) if int(number) else None
    assert _check_or_none(check_siret, number) == expected


_SIRETS = ["55208131766522", "75143787200029", "13428611100080", "31915803600057"]


@given(st.lists(st.sampled_from(_SIRETS), min_size=1, max_size=40))
def test_column_of_valid_sirets_passes_the_bulk_check(column: list[str]) -> None:
    assert are_sirets(column)


@given(
    st.lists(st.sampled_from(_SIRETS), max_size=10),
    st.one_of(
        st.text("0123456789", min_size=14, max_size=14),
        st.sampled_from(["", "0" * 14, "35600000000048", "751437872 00029", "7514378720002٩", "7514378720002"]),
    ),
)
def test_column_passes_the_bulk_check_only_if_each_siret_passes_unchanged(column: list[str], other: str) -> None:
    def is_kept(text: str) -> bool:
        try:
            # The SIRETs of La Poste have their own check rule, so the bulk check does not pass them.
            return check_siret(text) == text and not text.startswith("356000000")
        except InvalidIdentifierError:
            return False

    assert are_sirets([*column, other]) is is_kept(other)
    assert are_sirets([other, *column]) is is_kept(other)


def _luhn_key(digits: str) -> int:
    doubled = (int(digit) * (2 - index % 2) for index, digit in enumerate(reversed(digits)))
    return -sum(value // 10 + value % 10 for value in doubled) % 10
