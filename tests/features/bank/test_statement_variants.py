"""Test statements that a spreadsheet saved again, that group transfers, or that hold nothing to import."""

from __future__ import annotations

import re
from datetime import date

import pytest

from secretariat.application import Application
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text.imports import format_bank_import_result
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.formats.table_types import UnreadableFileError
from tests.helpers.formats.statement_samples import OFX, camt
from tests.helpers.formats.statements import read
from tests.helpers.services.bank import take
from tests.helpers.services.import_files import create_association

QIF_ACCOUNT = "!Account\nN{0}\nTBank\n^\n!Type:Bank\nD13/10/2026\nT50.00\nPROY\n^\nD14/10/2026\nT-12.00\nPFRAIS\n^\n"


@pytest.fixture
def bank(app: Application) -> Application:
    return create_association(app)


def build_camt(entries: str) -> str:
    return re.sub("<Bal>.*</Ntry>", entries, camt("02"))


def build_grouped_entry(total: int, **amounts: int) -> str:
    details = "".join(
        f"<TxDtls><AmtDtls><TxAmt><Amt>{amount}</Amt></TxAmt></AmtDtls>"
        f"<RltdPties><Dbtr><Nm>{name}</Nm></Dbtr></RltdPties></TxDtls>"
        for name, amount in amounts.items()
    )
    return (
        f"<Ntry><Amt Ccy='EUR'>{total}</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts>"
        f"<BookgDt><Dt>2026-03-02</Dt></BookgDt><NtryDtls>{details}</NtryDtls></Ntry>"
    )


def test_column_of_receipts_and_expenses_gives_the_signs() -> None:
    text = "Date;Libellé;Montant;Type\n05/09/2026;VIR ROY;120,00;Recette\n12/09/2026;ASSURANCE;84,35;Dépense\n"
    assert [line.amount for line in read(text).lines] == [12000, -8435]


@pytest.mark.parametrize("day", ["46270", "5 sept.", "05/09"])
def test_column_of_dates_takes_numbers_and_days_without_a_year(day: str) -> None:
    lines = read(f"Relevé en date du jour\nDate;Libellé;Montant\n{day};DON;46270\n{day};LOYER;-45000\n").lines
    assert [(line.booked_on, line.amount) for line in lines] == [
        (date(2026, 9, 5), 4627000),
        (date(2026, 9, 5), -4500000),
    ]


def test_dash_of_the_accounting_format_is_no_amount() -> None:
    text = "Date;Libellé;Débit;Crédit\n05/09/2026;DON; -   € ;60€50\n12/09/2026;LOYER;1 250,00 €; -   € \n"
    assert [line.amount for line in read(text).lines] == [6050, -125000]


def test_statement_is_read_in_the_given_encoding() -> None:
    data = "Date;Libellé;Montant\n05/09/2026;Hélène;-12,00\n".encode("cp850")
    assert read(data, encoding="cp850").lines[0].text == "Hélène"


def test_qif_file_of_one_account_is_read_and_that_of_two_is_refused() -> None:
    assert len(read(QIF_ACCOUNT.format("Courant")).lines) == 2
    with pytest.raises(UnreadableFileError, match="plusieurs comptes"):
        read(QIF_ACCOUNT.format("Courant") + QIF_ACCOUNT.format("Livret A"))


def test_ofx_name_in_a_literal_section_is_kept() -> None:
    text = re.sub("<NAME>[^<]*", "<NAME><![CDATA[VIR <ROY> & FILS]]>", OFX)
    assert all("VIR <ROY> & FILS" in line.text for line in read(text).lines)


def test_grouped_entry_gives_a_line_to_each_payer(bank: Application) -> None:
    text = build_camt(build_grouped_entry(150, Roy=50, Keller=100) + build_grouped_entry(150, Morel=150))

    assert (take(bank, text).added_count, take(bank, text).added_count) == (3, 0)
    assert [(line.payer, line.amount) for line in read(text).lines[:2]] == [("Roy", 5000), ("Keller", 10000)]


def test_grouped_entry_that_does_not_add_up_has_no_payer() -> None:
    (line,) = read(build_camt(build_grouped_entry(150, Roy=50, Keller=50))).lines
    assert (line.payer, line.amount) == ("", 15000)


def test_grouped_entry_already_stored_as_one_line_is_not_counted_twice(bank: Application) -> None:
    take(bank, build_camt(build_grouped_entry(150, Roy=50)))

    grouped = build_camt(build_grouped_entry(150, Roy=50, Keller=100))
    bank.service(BankService).import_file(grouped.encode(), answers={"twins": "same"})

    assert [line.amount for line in bank.service(BankService).lines(year=2026)] == [150]


def test_grouped_entry_that_was_split_is_not_counted_again_from_a_table(bank: Application) -> None:
    grouped = build_camt(build_grouped_entry(150, Roy=50, Keller=100))
    day = read(grouped).lines[0].booked_on
    take(bank, grouped)

    table = f"Date;Libellé;Montant\n{day:%d/%m/%Y};VIREMENTS GROUPES;150,00\n{day:%d/%m/%Y};FRAIS;-12,00\n"
    account_id = next(account.id for account in bank.ledger.accounts() if account.kind is AccountKind.BANK)
    take(bank, table, account_id=account_id, answers={"days": "dmy"})

    assert sorted(line.amount for line in bank.service(BankService).lines(year=2026)) == [-12, 50, 100]


def test_statement_with_only_a_balance_says_so(bank: Application) -> None:
    result = take(bank, re.sub("(?s)<STMTTRN>.*</STMTTRN>", "", OFX))
    assert "aucune opération" in format_bank_import_result(result)


@pytest.mark.parametrize(
    ("text", "reason"),
    [
        (camt().replace("Stmt>", "Ntfctn>"), "CAMT.054"),
        (build_camt(build_grouped_entry(50, Roy=50).replace("BOOK", "PDNG")), "en attente"),
        (build_camt(""), "aucune opération"),
    ],
    ids=["notice", "pending", "empty"],
)
def test_file_without_booked_transactions_is_refused_with_the_reason(text: str, reason: str) -> None:
    with pytest.raises(UnreadableFileError, match=reason):
        read(text)
