"""Test that the codes of cards, badges and proxies are read back, and that no other code is accepted."""

from __future__ import annotations

import inspect
import random
import string
from collections.abc import Callable, Iterator
from datetime import date

import pytest

from secretariat.core import signed_qr_codes
from secretariat.core.i18n import get_language, set_language
from secretariat.core.signed_qr_codes import (
    CodeRejectedError,
    CodeStatus,
    ScannedCodeVerifier,
    build_card_code,
    build_proxy_code,
    compute_code_signature,
    has_valid_signature,
    is_code_or_prefix,
    is_scanned_code,
)

pytestmark = pytest.mark.quick

KEY = "cle-de-test"
READER = ScannedCodeVerifier(key=KEY, on=date(2027, 6, 1), meetings=frozenset({"2027-AGO-01"}), event_id=58)
WRITER_ARGUMENTS = {
    "key": KEY,
    "number": "0042",
    "valid_until": date(2027, 12, 31),
    "meeting": "2027-AGO-01",
    "event_id": 58,
}
# Every public function of the module that returns a string builds a code, so a new one is tested automatically.
WRITERS: dict[str, Callable[..., str]] = {
    name: function
    for name, function in inspect.getmembers(signed_qr_codes, inspect.isfunction)
    if function.__module__ == signed_qr_codes.__name__
    and not name.startswith("_")
    and function is not compute_code_signature
    and inspect.signature(function).return_annotation == "str"
}
# What a French keyboard layout makes of the keys sent by a US scanner: plain, with Caps Lock, and on a Mac.
FRENCH = str.maketrans("1234567890-AQWZM|", "&é\"'(-è_çà)QAZW?µ")
FRENCH_LOCKED = str.maketrans("AQWZM|-", "qazw,*°")
MAC = str.maketrans("1234567890-AQWZM|", "&é\"'(§è!çà)QAZW?£")


def build_code(writer: Callable[..., str], **changes: object) -> str:
    return writer(**{name: {**WRITER_ARGUMENTS, **changes}[name] for name in inspect.signature(writer).parameters})


def test_card_code_matches_the_reference_value() -> None:
    assert compute_code_signature(KEY, "ASSO1|M0042|20271231") == "P2WYDJD6GVKD62CH"
    assert build_card_code(KEY, "0042", date(2027, 12, 31)) == "ASSO1|M0042|20271231|P2WYDJD6GVKD62CH"


def test_code_writers_are_all_discovered() -> None:
    assert set(WRITERS) == {"build_badge_code", "build_card_code", "build_proxy_code"}


@pytest.mark.parametrize("writer", WRITERS.values(), ids=WRITERS)
@pytest.mark.parametrize("number", ["0042", "0042-02", "M7", "2024-12", "a|b", "é1"])
def test_every_code_that_is_printed_is_read_back(writer: Callable[..., str], number: str) -> None:
    parsed = READER.read_valid(build_code(writer, number=number))
    assert parsed is not None
    assert parsed.status is CodeStatus.GENUINE
    assert parsed.number == number
    assert parsed.error is None


@pytest.mark.parametrize("writer", WRITERS.values(), ids=WRITERS)
@pytest.mark.parametrize(
    "typed",
    [
        lambda code: code,
        lambda code: f" {code}\r",
        str.lower,
        lambda code: code.translate(FRENCH),
        lambda code: code.translate(MAC),
        lambda code: code.lower().upper().translate(FRENCH_LOCKED).swapcase().lower(),
    ],
    ids=["plain", "spaces", "capital lock", "French keys", "French keys of a Mac", "French keys, capital lock"],
)
def test_a_scanner_is_understood_whatever_the_keyboard_of_the_computer(
    writer: Callable[..., str], typed: Callable[[str], str]
) -> None:
    code = typed(build_code(writer, number="0042-02"))
    parsed = READER.read(code)
    assert parsed is not None
    assert (parsed.status, parsed.member_numbers) == (CodeStatus.GENUINE, ("0042-02", "0042"))
    assert is_scanned_code(code)
    assert all(is_code_or_prefix(code.strip()[:length]) for length in range(1, len(code.strip())))


@pytest.fixture
def in_french() -> Iterator[None]:
    former = get_language()
    set_language("fr")
    yield
    set_language(former)


@pytest.mark.usefixtures("in_french")
def test_expired_card_is_refused_with_its_last_day() -> None:
    expired = build_card_code(KEY, "0042", date(2026, 12, 31))
    with pytest.raises(
        CodeRejectedError, match=r"^Cette carte a expiré le 31 décembre 2026\. Cherchez la personne par son nom\.$"
    ):
        READER.read_valid(expired)


@pytest.mark.usefixtures("in_french")
def test_proxy_code_of_another_meeting_is_refused_with_its_reference() -> None:
    with pytest.raises(CodeRejectedError, match=r"une autre réunion \(2026-AGO-01\)"):
        READER.read_valid(build_proxy_code(KEY, "2026-AGO-01", "0042"))


@pytest.mark.usefixtures("in_french")
@pytest.mark.parametrize(
    "forged",
    ["ASSO1|M0042|20271231|AAAAAAAAAAAAAAAA", "POUV1|2027-AGO-01|0042|", "ASSO1|M0042", "POUV2|x|y"],
    ids=["wrong signature", "no signature", "truncated", "unknown version"],
)
def test_forged_code_is_refused_as_unknown(forged: str) -> None:
    with pytest.raises(CodeRejectedError, match="n’est pas reconnu"):
        READER.read_valid(forged)


def test_card_is_valid_until_its_last_day() -> None:
    code = build_card_code(KEY, "0042", date(2027, 6, 1))
    assert READER.read_valid(code) is not None
    tomorrow = ScannedCodeVerifier(key=KEY, on=date(2027, 6, 2)).read(code)
    assert tomorrow is not None
    assert tomorrow.status is CodeStatus.EXPIRED


@pytest.mark.parametrize(
    ("number", "year", "is_accepted", "has_note"),
    [
        pytest.param("0042", 2027, True, False, id="this year"),
        pytest.param("0042-02", 2026, True, True, id="last year, active member"),
        pytest.param("0042", 2025, False, False, id="two years ago"),
        pytest.param("0043", 2026, False, False, id="last year, not active"),
    ],
)
def test_last_years_card_is_accepted_for_an_active_member_only(
    number: str, year: int, is_accepted: bool, has_note: bool
) -> None:
    reader = ScannedCodeVerifier(key=KEY, on=date(2027, 1, 20), active_numbers=frozenset({"0042"}))
    code = reader.read(build_card_code(KEY, number, date(year, 12, 31)))
    assert code is not None
    assert (code.error is None) is is_accepted
    assert bool(code.note) is has_note


@pytest.mark.parametrize("text", ["", "Martin", "0042", "Asso des parents", "ASSO", "Anne|Paul", "33", "Pouvreau"])
def test_name_or_number_is_not_taken_for_a_code(text: str) -> None:
    assert READER.read_valid(text) is None
    assert not is_scanned_code(text)


def test_no_code_is_genuine_without_a_key() -> None:
    assert not has_valid_signature("", build_card_code("", "0042", date(2027, 12, 31)))
    parsed = ScannedCodeVerifier().read(build_card_code("", "0042", date(2027, 12, 31)))
    assert parsed is not None
    assert parsed.status is CodeStatus.UNKNOWN


def test_altered_or_invented_code_is_never_accepted_with_other_content() -> None:
    generator = random.Random(7)
    characters = string.ascii_letters + string.digits + "|-&é\"'(è_çà)µ?*,£ \0😀"
    genuine_codes = [build_code(writer, number=number) for writer in WRITERS.values() for number in ("0042", "0042-02")]
    genuine_contents = {
        (parsed.number, parsed.valid_until, parsed.meeting) for code in genuine_codes if (parsed := READER.read(code))
    }

    for _turn in range(20_000):
        # Insert, delete or replace a few characters of a genuine code.
        code = list(generator.choice(genuine_codes))
        for _change in range(generator.randint(1, 3)):
            position = generator.randrange(len(code))
            code[position : position + generator.randint(0, 2)] = generator.choices(
                characters, k=generator.randint(0, 2)
            )
            code = code or ["|"]

        parsed = READER.read("".join(code))
        if parsed is not None and parsed.status is not CodeStatus.UNKNOWN:
            assert (parsed.number, parsed.valid_until, parsed.meeting) in genuine_contents

        # A random signature is never accepted.
        invented = f"ASSO1|M0042|20271231|{''.join(generator.choices(string.ascii_uppercase + '234567', k=16))}"
        refused = READER.read(invented)
        assert refused is not None
        assert refused.status is CodeStatus.UNKNOWN
