"""Test that the FEC is written in the format that the tax office reads."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.formats.fec_writer import ENCODING, FecLine, build_fec_bytes, build_fec_file_name

pytestmark = pytest.mark.quick

EXPECTED_FEC = """\
JournalCode→JournalLib→EcritureNum→EcritureDate→CompteNum→CompteLib→CompAuxNum→CompAuxLib→PieceRef→PieceDate→\
EcritureLib→Debit→Credit→EcritureLet→DateLet→ValidDate→Montantdevise→Idevise
AN→A nouveaux→1→20260101→512000→Banque→→→AN2026→20260101→A nouveau 2026→12500,00→0,00→→→20260131→→
AN→A nouveaux→1→20260101→110000→Report a nouveau→→→AN2026→20260101→A nouveau 2026→0,00→12500,00→→→20260131→→
CO→Cotisations→2→20260105→411000→Adherents→M0042→ACME NUMERIQUE SAS→COT-2026-0042→20260105→\
Cotisation 2026 ACME NUMERIQUE SAS→480,00→0,00→AA→20260901→20260131→→
CO→Cotisations→2→20260105→756100→Cotisations sans contrepartie→→→COT-2026-0042→20260105→\
Cotisation 2026 ACME NUMERIQUE SAS→0,00→480,00→→→20260131→→
BQ→Banque→3→20260901→512000→Banque→→→REL-2026-09→20260901→VIR SEPA RECU ACME NUMERIQUE→480,00→0,00→→→20260930→→
BQ→Banque→3→20260901→411000→Adherents→M0042→ACME NUMERIQUE SAS→REL-2026-09→20260901→\
VIR SEPA RECU ACME NUMERIQUE→0,00→480,00→AA→20260901→20260930→→
"""
NEW_YEAR = date(2026, 1, 1)
CALLED = date(2026, 1, 5)
PAID = date(2026, 9, 1)
ZERO = Decimal(0)
OPENING = FecLine(
    book="AN",
    book_name="A nouveaux",
    number=1,
    on=NEW_YEAR,
    account="512000",
    account_name="Banque",
    piece="AN2026",
    piece_on=NEW_YEAR,
    label="A nouveau 2026",
    debit=Decimal(12500),
    credit=ZERO,
    valid_on=date(2026, 1, 31),
)


def test_fec_matches_the_expected_file_byte_for_byte() -> None:
    call = replace(
        OPENING,
        book="CO",
        book_name="Cotisations",
        number=2,
        on=CALLED,
        piece="COT-2026-0042",
        piece_on=CALLED,
        label="Cotisation 2026 ACME NUMERIQUE SAS",
        debit=Decimal(480),
    )
    paid = replace(
        call,
        book="BQ",
        book_name="Banque",
        number=3,
        on=PAID,
        piece="REL-2026-09",
        piece_on=PAID,
        label="VIR SEPA RECU ACME NUMERIQUE",
        valid_on=date(2026, 9, 30),
    )

    def of_member(line: FecLine) -> FecLine:
        return replace(
            line,
            account="411000",
            account_name="Adherents",
            party="M0042",
            letter="AA",
            party_name="ACME NUMERIQUE SAS",
            lettered_on=PAID,
        )

    def credited(line: FecLine) -> FecLine:
        return replace(line, debit=ZERO, credit=line.debit)

    lines = (
        OPENING,
        replace(credited(OPENING), account="110000", account_name="Report a nouveau"),
        of_member(call),
        replace(credited(call), account="756100", account_name="Cotisations sans contrepartie"),
        paid,
        of_member(credited(paid)),
    )
    assert build_fec_bytes(lines) == EXPECTED_FEC.replace("→", "\t").replace("\n", "\r\n").encode("ascii")
    assert len(EXPECTED_FEC.splitlines()[0]) == 185
    assert sum(line.debit for line in lines) == sum(line.credit for line in lines) == 13460


def test_file_is_named_by_the_siren_and_the_closing_day() -> None:
    """Test rule FEC-4 of ``docs/rules.md``."""
    assert build_fec_file_name("123456782", date(2026, 12, 31)) == "123456782FEC20261231.txt"


def test_french_letters_are_kept_and_other_characters_are_approximated() -> None:
    written = build_fec_bytes([replace(OPENING, label="L’Œuvre – Dvořák 5\u00a0€ 株")]).decode(ENCODING)
    assert "\tL'Œuvre - Dvorák 5 € ?\t" in written


@given(st.text())
def test_no_text_adds_a_column_or_a_line(text: str) -> None:
    lines = build_fec_bytes([replace(OPENING, label=text, party_name=text)]).decode(ENCODING).splitlines()
    assert [len(line.split("\t")) for line in lines] == [18, 18]
    assert not any("|" in line for line in lines)


def test_a_label_that_starts_like_a_formula_stays_text() -> None:
    assert b"\t =SOMME(A1)\t" in build_fec_bytes([replace(OPENING, label="=SOMME(A1)")])
