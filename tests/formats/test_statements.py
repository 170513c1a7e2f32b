"""Test that every format of bank statement gives the same lines, with the totals that the bank counts."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.features.bank.reading.sandboxed_statement_reader import stream_statement
from secretariat.features.bank.reading.statement_file import open_statement
from secretariat.formats.cell_readers import detect_decimal_mark
from secretariat.formats.statements.cell_parsing import (
    detect_date_order,
    parse_amount_cell,
    parse_date_cell,
)
from secretariat.formats.statements.statement_types import StatementFile, StatementLine
from secretariat.formats.table_types import UnreadableFileError
from tests.helpers.formats.statement_samples import CFONB, CFONB_FRANCS, HELLOASSO, LINES, LISTS, OFX, camt
from tests.helpers.formats.statements import read

pytestmark = pytest.mark.quick


def summarise(lines: list[StatementLine]) -> list[tuple[str, int, str]]:
    return sorted((str(line.booked_on), line.amount, line.text) for line in lines)


def fingerprints(text: str | bytes) -> list[int]:
    return [line.fingerprint for line in read(text).lines]


@pytest.mark.parametrize("bank", LISTS)
def test_the_list_of_each_bank_gives_its_movements_without_a_question(bank: str) -> None:
    metadata, lines = read(LISTS[bank])
    assert summarise(lines) == sorted(LINES)
    (section,) = metadata["sections"]
    assert (section["total"], section["unread"]) == (165378, [])
    if section["opening"] is not None:
        assert (section["opening"], section["closing"]) == (100000, 265378)


@pytest.mark.parametrize(
    ("bank", "number"),
    [
        ("Crédit agricole", "04106119371"),
        ("Caisse d'épargne, ancien", "04123456789"),
        ("BNP, sans en-têtes", "****1234"),
        ("Société générale", "0000000012345678"),
        ("La Banque postale", "5380245H033"),
        ("BoursoBank", "00040123456"),
        ("BNP, avec en-têtes", ""),
    ],
)
def test_the_account_is_known_where_the_file_names_it(bank: str, number: str) -> None:
    (section,) = read(LISTS[bank]).metadata["sections"]
    assert section["number"] == number


@pytest.mark.parametrize(
    ("text", "pending"), [(OFX, 0), (camt("02"), 1), (camt("08"), 1)], ids=["OFX", "camt version 2", "camt version 8"]
)
def test_ofx_and_camt_give_the_same_lines_and_balance(text: str, pending: int) -> None:
    metadata, lines = read(text)
    assert summarise(lines) == sorted(LINES)
    (section,) = metadata["sections"]
    assert (section["closing"], section["closing_on"]) == (265378, date(2026, 3, 16))
    assert section["pending"] == pending


def test_camt_payer_is_the_counterparty_of_each_line() -> None:
    _metadata, lines = read(camt())
    assert [line.payer for line in lines] == ["Payeur", "Payé", "Payé", "Payeur"]


def test_cfonb_file_gives_the_balances_payers_and_references() -> None:
    metadata, lines = read(CFONB)
    (section,) = metadata["sections"]
    assert (section["opening"], section["closing"], section["total"]) == (1250000, 1375472, 125472)
    assert [str(line.booked_on) for line in lines] == ["2026-09-01", "2026-09-02", "2026-09-02", "2026-09-03"]

    first = lines[0]
    assert (first.amount, first.payer) == (48000, "ACME NUMERIQUE SAS")
    assert first.text == "VIR SEPA RECU ACME NUMERIQUE COTISATION 2026 COT-2026-0042"
    assert (first.reference, str(lines[1].value_on)) == ("COT-2026-0042", "2026-09-03")


@pytest.mark.parametrize(
    ("decimals", "written", "hundredths"),
    [
        (2, "0000000004800{", 480_00),
        (2, "0000000000129}", -12_90),
        (2, "0000000000478Q", -47_88),
        (2, "0000012345678I", 1_234_567_89),
        (2, "0000000000000J", -1),
        (2, "0000000001904}", -190_40),
        (2, "0000000000322J", -32_21),
        (2, "0000000166956E", 16_695_65),
        (2, "0000000000227R", -22_79),
        (2, "0000000166728F", 16_672_86),
        (0, "0000000166587J", -1_665_871_00),
    ],
)
def test_last_character_of_a_cfonb_amount_gives_its_last_digit_and_its_sign(
    decimals: int, written: str, hundredths: int
) -> None:
    text = CFONB.replace("0000000004800{", written).replace("EUR2", f"EUR{decimals}")
    assert read(text).lines[0].amount == hundredths


def test_a_cfonb_file_in_francs_has_no_decimals() -> None:
    (section,) = read(CFONB_FRANCS).metadata["sections"]
    assert (section["currency"], section["total"], section["closing"]) == ("XPF", 5968500, 155968500)


def test_a_cfonb_file_without_ends_of_lines_or_with_blank_ones_is_read_the_same() -> None:
    expected = read(CFONB).lines
    assert read(CFONB.replace("\n", "")).lines == expected
    assert read(CFONB.replace("\n", "\r\n\r\n")).lines == expected
    assert read("\n".join(line.rstrip() for line in CFONB.split("\n"))).lines == expected


@pytest.mark.parametrize(
    ("text", "amount"),
    [
        ("-123 456,78", -12345678),
        ("+30,00", 3000),
        ("-6,4", -640),
        (" 45", 4500),
        ("13561,25", 1356125),
        ("1.234,56", 123456),
        ("1,234.56", 123456),
        ("1\ufffd620,00", 162000),
        ("(12.50)", -1250),
        ("12,50-", -1250),
        ("12,50 €", 1250),
        ("EUR 12.50", 1250),
        ("-,109.59", -10959),
        ("-1,222.33", -122233),
        ("60 000 F", 6000000),
        ("12.50 DR", -1250),
        ("not-a-number", None),
        ("", None),
        ("1,2,3.456", None),
    ],
)
def test_amounts_are_read_as_banks_write_them(text: str, amount: int | None) -> None:
    assert parse_amount_cell(text.strip()) == amount


def test_decimal_mark_is_detected_from_the_whole_column() -> None:
    def read_first(*cells: str) -> int | None:
        return parse_amount_cell(cells[0], detect_decimal_mark(cells))

    assert read_first("60.000", "1.500") == 6_000_000
    assert read_first("60.000", "1.500", "12.5") == 6_000
    assert read_first("1,500", "12,345,678") == 150_000


@pytest.mark.parametrize(
    ("text", "day"),
    [
        ("2026-01-10 08:00:00", "2026-01-10"),
        ("15-03-2025 10:00:00", "2025-03-15"),
        ("20260316", "2026-03-16"),
        ("16.03.26", "2026-03-16"),
        ("Mar 16, 2026", "2026-03-16"),
        ("16-Mar-2026", "2026-03-16"),
        ("16 mars 2026", "2026-03-16"),
        ("31/02/2026", "None"),
        ("12,50", "None"),
        ("Solde", "None"),
    ],
)
def test_days_are_read_as_banks_write_them(text: str, day: str) -> None:
    assert str(parse_date_cell(text)) == day


def test_the_day_comes_first_unless_the_file_proves_otherwise() -> None:
    assert detect_date_order(["07/15/08", "07/10/08"], is_french=True) == "mdy"
    assert detect_date_order(["02/03/2026", "05/03/2026", "09/03/2026"], is_french=True) == "dmy"
    assert detect_date_order(["02/03/2026"], is_french=True) == "dmy"
    assert detect_date_order(["02/03/2026", "05/03/2026"], is_french=False) == ""
    # A French site used in English: the order stays undecided.
    assert detect_date_order(["03/02/2026", "03/05/2026", "03/09/2026"], is_french=True) == ""
    assert detect_date_order(["03/02/2026", "03/05/2026", "03/09/2026", "04/01/2026"], is_french=False) == "mdy"


def test_each_ambiguity_raises_one_question_and_remembered_answers_are_reused() -> None:
    text = "Data,Opis,Kwota A,Kwota B\n01/02/2026,chleb,10,20\n02/02/2026,mleko,11,5\n"
    metadata, _lines = read(text)
    assert metadata["question"].about == "column"
    assert [answer for answer, _meaning in metadata["question"].choices] == ["3", "4"]

    metadata, _lines = read(text, column="4")
    assert metadata["question"].about == "sign"
    metadata, _lines = read(text, column="4", sign="out")
    assert metadata["question"].about == "days"

    metadata, lines = read(text, column="4", sign="out", days="mdy")
    assert summarise(lines) == [("2026-01-02", -2000, "chleb"), ("2026-02-02", -500, "mleko")]

    parsed = stream_statement(
        text.encode(),
        file_name="x",
        answers={},
        remembered={metadata["layout"]: {"column": "3", "sign": "in", "days": "dmy"}},
    )
    assert next(parsed)["sections"][0]["total"] == 2100


def test_payments_of_helloasso_are_money_that_came_in() -> None:
    metadata, lines = read(HELLOASSO)
    assert metadata["is_online"]
    assert metadata["sections"][0]["pending"] == 1
    assert [(line.amount, line.payer, line.email) for line in lines] == [(6000, "Aubert", "claire@abeille.example")]


def test_line_has_the_same_fingerprint_in_every_encoding_and_a_repeat_gets_a_new_one() -> None:
    text = LISTS["Crédit agricole"].replace("3 CHEQUES", "3 CHÈQUES é")
    expected = fingerprints(text)
    assert len(set(expected)) == 4
    assert fingerprints(text.encode("cp1252")) == expected
    assert fingerprints(text.encode("utf-8").decode("cp1252")) == expected, "accents read wrongly once"

    with_repeat = fingerprints(text + "16/03/2026;REMISE 3 CHÈQUES é;;1 234,56;;\n")
    assert with_repeat[:4] == expected
    assert len(set(with_repeat)) == 5


@pytest.mark.parametrize(
    "text",
    [LISTS["Crédit mutuel"], LISTS["Crédit agricole"], CFONB, OFX],
    ids=["Crédit mutuel", "Crédit agricole", "CFONB", "OFX"],
)
def test_file_that_contains_itself_twice_gives_no_new_fingerprint(text: str) -> None:
    expected = set(fingerprints(text))
    assert set(fingerprints(text + text)) == expected
    assert set(fingerprints(text + "\n" + text)) == expected


def test_unreadable_line_is_reported_with_its_number() -> None:
    text = LISTS["Fortuneo"].replace("47,88", "4?,88").replace("02/03", "99/03")
    (section,) = read(text).metadata["sections"]
    assert (section["count"], section["unread"]) == (2, [(2, "99/03/2026"), (4, "-4?,88")])


@pytest.mark.parametrize(
    ("data", "message"),
    [
        (b"", "est vide"),
        (b"%PDF-1.7", "est un PDF"),
        (CFONB[:-130].encode(), "endommagé ou incomplet"),
        (OFX[:-30].encode(), "endommagé ou incomplet"),
        (camt()[:-9].encode(), "endommagé ou incomplet"),
        ("Date;Libellé;Débit;Crédit\n".encode(), "aucune opération bancaire"),
        (b"Nom,Email,Naissance,Numero\nA,a@b.fr,01/02/1980,12\nB,b@b.fr,01/02/1990,14\n", "Aucune ligne"),
        (b"JournalCode;EcritureNum;EcritureDate;CompteNum;Debit;Credit\nVE;1;20260101;411;12,00;0,00\n", "FEC"),
        (b"Date;Compte de debit;Compte de credit;Montant\n2026-09-12;512A;756;80,00\n", "logiciel de comptabilité"),
        (b"Date;Compte;Debit;Credit\n2026-09-12;512;80,00;\n2026-09-12;756;;80,00\n", "logiciel de comptabilité"),
    ],
)
def test_truncated_or_foreign_file_is_refused_with_its_reason(data: bytes, message: str) -> None:
    with pytest.raises(UnreadableFileError, match=message):
        read(data)


def test_statement_is_read_through_the_sandbox() -> None:
    file = open_statement(camt().encode())
    assert isinstance(file, StatementFile)
    (section,) = file.sections
    assert (section.first_on, section.total) == (date(2026, 3, 2), 165378)
    ((section_index, lines),) = file.blocks
    assert section_index == 0
    assert [(str(line.booked_on), line.amount, line.text) for line in lines] == LINES


def test_question_is_returned_from_the_sandbox() -> None:
    file = open_statement(b"Date;Texte;Somme\n02/03/2026;VIR;12,00\n")
    assert file.question
    assert file.question.choices[0][0] == "in"


def test_truncated_statement_is_refused_through_the_sandbox() -> None:
    with pytest.raises(UnreadableFileError, match="endommagé ou incomplet"):
        open_statement(camt()[:-9].encode())


def _card_statement(*operations: tuple[str, str], extra: str = "") -> str:
    lines = "".join(
        f"<STMTTRN><TRNTYPE>{kind}<DTPOSTED>2026030{day}<TRNAMT>{amount}<NAME>ACHAT {day}{extra}</STMTTRN>"
        for day, (kind, amount) in enumerate(operations, start=1)
    )
    return (
        "<OFX><CCSTMTRS><CURDEF>EUR<CCACCTFROM><ACCTID>4970</CCACCTFROM>"
        f"<BANKTRANLIST>{lines}</BANKTRANLIST></CCSTMTRS></OFX>"
    )


def test_ofx_purchases_without_a_sign_are_asked_about() -> None:
    text = _card_statement(("POS", "12.50"), ("POS", "30.00"), ("CREDIT", "-5.00"))
    assert read(text).metadata["question"].about == "direction"
    assert [line.amount for line in read(text, direction="out").lines] == [-1250, -3000, 500]
    assert [line.amount for line in read(text, direction="in").lines] == [1250, 3000, -500]


def test_ofx_operations_with_the_usual_signs_raise_no_question() -> None:
    for plain in (_card_statement(("CREDIT", "12.50")), _card_statement(("POS", "12.50"), ("FEE", "-1.00"))):
        assert "question" not in read(plain).metadata


def test_ofx_line_in_another_currency_is_left_out_unless_it_is_converted() -> None:
    for tag, count in (("CURRENCY", 0), ("ORIGCURRENCY", 1)):
        foreign = _card_statement(("POS", "-9.00"), extra=f"<{tag}><CURRATE>1.1<CURSYM>USD</{tag}>")
        euro_line = "<STMTTRN><DTPOSTED>20260309<TRNAMT>-1.00</STMTTRN></BANKTRANLIST>"
        (section,) = read(foreign.replace("</BANKTRANLIST>", euro_line)).metadata["sections"]
        assert (section["count"], section["foreign"]) == (1 + count, 1 - count)


def _camt_entries(*entries: tuple[str, str]) -> str:
    lines = "".join(
        f'<Ntry><Amt Ccy="{code}">10.00</Amt><CdtDbtInd>{side}</CdtDbtInd><BookgDt><Dt>2026-03-02</Dt></BookgDt></Ntry>'
        for code, side in entries
    )
    account = "<Acct><Id><IBAN>CH93</IBAN></Id></Acct>"
    return f"<Document><BkToCstmrStmt><Stmt>{account}{lines}</Stmt></BkToCstmrStmt></Document>"


def test_camt_takes_the_currency_of_its_amounts() -> None:
    (section,) = read(_camt_entries(("CHF", "CRDT"), ("CHF", "DBIT"), ("EUR", "CRDT"))).metadata["sections"]
    assert (section["currency"], section["count"], section["foreign"]) == ("CHF", 2, 1)


def test_camt_entry_without_a_direction_raises_a_question() -> None:
    assert read(_camt_entries(("EUR", ""))).metadata["question"].about == "direction"


def test_columns_chosen_by_the_user_replace_the_detected_ones() -> None:
    text = "Saisi;Passé;Libellé;Pourquoi;A;B;Après\n01/03/2026;13/03/2026;x1;LOYER;40,00;;60,00\n"
    text += "02/03/2026;14/03/2026;x2;DON;;15,00;75,00\n"
    metadata, lines = read(text, columns=",day,,text,debit,credit,balance")
    assert [(line.booked_on.day, line.amount, line.text) for line in lines] == [(13, -4000, "LOYER"), (14, 1500, "DON")]
    assert (metadata["sections"][0]["opening"], metadata["sections"][0]["closing"]) == (10_000, 7500)
