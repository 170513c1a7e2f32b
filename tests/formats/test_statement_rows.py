"""Test the ambiguous rows of a bank statement: balances, pending lines, fees and truncated endings."""

from __future__ import annotations

from datetime import date
from typing import Any

import pytest

from secretariat.formats.table_types import UnreadableFileError
from tests.helpers.formats.statement_samples import LISTS
from tests.helpers.formats.statements import read

pytestmark = pytest.mark.quick

LCL = """02/03/2026;480;Virement;;;VIR SEPA ALIZE SAS;;
13/03/2026;-12,9;Prélèvement;;FRAIS TENUE DE COMPTE;;;
16/03/2026;-60;Chèque;7654321;;;;
"""
OPENING_ROW = "01/03/2026;1000,00;;00999 123456Z\n"
CLOSING_ROW = "31/03/2026;1407,1;;00999 123456Z\n"
PLAIN = "Date;Libellé;Montant\n02/03/2026;VIR ALIZE;480,00\n13/03/2026;FRAIS;-12,90\n"


def read_section_fields(text: str, *names: str, **answers: str) -> tuple[Any, ...]:
    (section,) = read(text, **answers).metadata["sections"]
    return tuple(section[name] for name in names)


def amounts(text: str, **answers: str) -> list[int]:
    return [line.amount for line in read(text, **answers).lines]


def fingerprints(text: str) -> list[int]:
    return [line.fingerprint for line in read(text).lines]


@pytest.mark.parametrize(
    ("text", "opening"),
    [
        (OPENING_ROW + LCL + CLOSING_ROW, 100000),
        (LCL + CLOSING_ROW, None),
        (CLOSING_ROW + LCL, None),
        (LCL + CLOSING_ROW.replace("Z", "Z;;;;"), None),
        ("".join(reversed((OPENING_ROW + LCL + CLOSING_ROW).splitlines(keepends=True))), 100000),
    ],
    ids=["both balances", "closing last", "closing first", "trailing separators", "latest row first"],
)
def test_row_with_an_account_number_and_no_text_is_a_balance(text: str, opening: int | None) -> None:
    assert read_section_fields(text, "number", "count", "opening", "closing") == ("00999123456Z", 3, opening, 140710)


@pytest.mark.parametrize("label", ["", "SOLDE", "Solde 2026"])
def test_row_that_may_be_a_balance_or_a_payment_raises_a_question(label: str) -> None:
    text = f"{PLAIN}31/03/2026;{label};150,00\n"
    question = read(text).metadata["question"]
    assert question.about == "bare"
    assert question.sample.startswith("31/03/2026")
    assert read_section_fields(text, "count", "closing", bare="balance") == (2, 15000)
    assert read_section_fields(text, "count", "closing", bare="movement") == (3, None)


def test_row_labelled_as_the_balance_of_a_day_is_a_balance() -> None:
    assert read_section_fields(PLAIN + "31/03/2026;SOLDE AU 31/03/2026;150,00\n", "count", "closing") == (2, 15000)


def test_row_with_a_payer_is_a_payment_even_if_labelled_as_a_balance() -> None:
    assert amounts("Date;Nom;Libellé;Montant\n13/03/2026;ORME;Solde 2026;1,00\n14/03/2026;EAU;X;-2,00\n") == [100, -200]


def test_row_with_an_amount_and_no_date_is_reported_as_unread() -> None:
    assert read_section_fields(PLAIN + ";VIR ORME;50,00\n;Total;517,10\n", "count", "unread") == (2, [(4, "VIR ORME")])


STATES = "Date;Libellé;Montant;État\n13/03/2026;VIR ALIZE;480,00;Terminé\n14/03/2026;HOTEL;-50,00;{}\n"


@pytest.mark.parametrize("state", ["RENVOYÉ", "Paiement refusé", "En attente de validation", "DECLINED"])
def test_line_that_was_never_booked_is_counted_as_pending(state: str) -> None:
    assert read_section_fields(STATES.format(state), "total", "pending") == (48000, 1)


@pytest.mark.parametrize(("state", "about"), [("Gelé", "state gele"), ("Non payé", "state non-paye")])
def test_unknown_state_raises_a_question(state: str, about: str) -> None:
    text = STATES.format(state)
    assert read(text).metadata["question"].about == about
    assert amounts(text, **{about: "yes"}) == [48000, -5000]
    assert amounts(text, **{about: "no"}) == [48000]


WALLET = [
    "Virement,2026-03-02 08:41:36,2026-03-02 12:58:21,ALIZE,480.00,0.00,EUR,TERMINÉ,1480.00\n",
    "Virement,2026-03-12 08:41:36,2026-03-13 12:58:21,LOYER,-200.00,0.20,EUR,TERMINÉ,1279.80\n",
    "Carte,2026-03-14 08:00:00,,HOTEL,-50.00,0.00,EUR,INCONNU,\n",
    "Virement,2026-03-16 08:41:36,2026-03-16 12:58:21,ORME,60.00,1.00,EUR,TERMINÉ,1338.80\n",
]


@pytest.mark.parametrize("step", [1, -1], ids=["oldest first", "latest first"])
def test_fees_confirmed_by_the_balance_become_separate_lines(step: int) -> None:
    text = "Type,Date de début,Date de fin,Description,Montant,Frais,Devise,État,Solde\n" + "".join(WALLET[::step])
    assert amounts(text)[::step] == [48000, -20000, -20, 6000, -100]
    assert read_section_fields(text, "opening", "closing", "pending") == (100000, 133880, 1)


@pytest.mark.parametrize(
    "text",
    [
        "id,Amount,Fee,Net,Currency,Available On (UTC),Created (UTC),Description\n"
        "t1,480.00,7.45,472.55,eur,2026-03-20 00:00,2026-03-13 09:00,ALIZE\n"
        "t2,-60.00,-1.15,-58.85,eur,2026-03-21 00:00,2026-03-14 09:00,ORME\n",
        "Date;Description;Avant commission;Commission;Net;Solde\n"
        "13/03/2026;ALIZE;480,00;-7,45;472,55;472,55\n14/03/2026;ORME;-60,00;1,15;-58,85;413,70\n",
    ],
    ids=["English headers with two dates", "French headers with a balance"],
)
def test_payment_has_its_gross_amount_and_creation_date_and_a_separate_fee(text: str) -> None:
    # Repeat the first payment on 15 March, with the balance that follows it.
    text += text.splitlines(keepends=True)[1].replace(";472,55\n", ";886,25\n").replace("13", "15")
    assert amounts(text) == [48000, -745, -6000, 115, 48000, -745]
    assert read_section_fields(text, "first_on") == (date(2026, 3, 13),)


def test_fees_without_a_balance_to_confirm_them_raise_a_question() -> None:
    text = "Date;Libellé;Montant;Frais\n13/03/2026;ALIZE;480,00;\n14/03/2026;LOYER;-200,00;0,20\n"
    assert read(text).metadata["question"].about == "fees"
    assert amounts(text, fees="apart") == [48000, -20000, -20]
    assert amounts(text, fees="within") == [48000, -20000]


def test_balances_are_kept_when_a_row_is_missing() -> None:
    rows = LISTS["Crédit mutuel"].splitlines(keepends=True)
    text = "".join(rows[:3] + rows[4:])
    assert read_section_fields(text, "opening", "total", "closing") == (100000, 165378 + 1290, 265378)


def test_end_of_day_balance_repeated_on_each_line_gives_no_opening_balance() -> None:
    rows = LISTS["Crédit mutuel"].splitlines(keepends=True)
    text = "".join(rows).replace("1467,10", "1419,22").replace(rows[4], "")
    assert read_section_fields(text, "opening") == (None,)


def test_lines_in_another_currency_are_not_added_to_euros() -> None:
    text = "Date;Libellé;{};Montant\n13/03/2026;A;USD;-12,00\n14/03/2026;B;JPY;5000\n15/03/2026;C;EUR;-11,00\n"
    assert read_section_fields(text.format("Devise"), "currency", "total", "foreign") == ("EUR", -1100, 2)
    assert read_section_fields(text.format("Devise d'origine"), "currency", "count") == ("", 3)


@pytest.mark.parametrize("end", ["16/03/2026;VIR ORME;12", "16/03/2026;VIR ORME;1250,5", "16/03/2026;VIR OR"])
def test_last_line_that_may_be_truncated_raises_a_question(end: str) -> None:
    assert read(PLAIN + end).metadata["question"].about == "end"
    assert read_section_fields(PLAIN + end, "count", "unread_count", end="cut") == (2, 1)


def test_last_line_without_a_newline_can_be_complete() -> None:
    assert amounts(PLAIN.rstrip()) == [48000, -1290]
    assert amounts(PLAIN + "16/03/2026;VIR ORME;12", end="whole") == [48000, -1290, 1200]


def test_rows_pasted_twice_have_the_same_fingerprints() -> None:
    assert set(fingerprints(PLAIN + PLAIN.partition("\n")[2])) == set(fingerprints(PLAIN))


def test_implausibly_large_amount_is_refused() -> None:
    with pytest.raises(UnreadableFileError, match="VIR ALIZE"):
        read(PLAIN.replace("480", "999999999999"))


def test_helloasso_payment_has_its_payer_and_its_own_date_rather_than_that_of_the_payout() -> None:
    (line,) = read(
        "Montant total;Date du versement;Date du paiement;Versé;Nom payeur;Prénom payeur;Email payeur;Raison sociale;"
        "Campagne;Moyen de paiement\n60,00;21/03/2026;15/03/2026;Oui;Odin;Hugo;h@ecume.example;Écume;Adhésion;Carte\n"
    ).lines
    assert (line.booked_on, line.amount) == (date(2026, 3, 15), 6000)
    assert (line.text, line.payer) == ("Écume Adhésion", "Hugo Odin")


def test_transaction_id_goes_into_the_reference_and_not_the_text() -> None:
    text = "Date,Amount,Counterparty name,Transaction ID,Reference\n2026-03-13,-9.00,Orme,qt_001,FAC 12\n"
    line = read(text).lines[0]
    assert (line.text, line.payer, line.iban, line.email, line.reference) == ("FAC 12", "Orme", "", "", "qt_001")
