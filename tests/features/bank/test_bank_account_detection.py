"""Test how an import finds a statement's account, recognises known lines and refuses implausible files."""

from __future__ import annotations

import pytest

from secretariat.application import Application
from secretariat.features.bank.import_errors import (
    AmbiguousAccountError,
    ImplausibleStatementError,
    UnansweredImportQuestionError,
)
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text.imports import format_skipped_line_notices
from tests.helpers.formats.statement_samples import CFONB_FRANCS
from tests.helpers.services.bank import APRIL, HEADERS, KNOWN, take
from tests.helpers.services.import_files import create_association
from tests.helpers.tables import dump_tables

SAVINGS = HEADERS + "27/04/2026;VIR DU COMPTE COURANT;;500,00;20500,00\n"
AMOUNT_HEADERS = "Date;Libellé;Montant\n"


@pytest.fixture
def bank(app: Application) -> Application:
    return create_association(app)


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (APRIL, SAVINGS),
        (APRIL, SAVINGS.replace("/04", "/06")),
        (KNOWN, AMOUNT_HEADERS + "15/04/2026;INTERETS;7,00\n"),
        (KNOWN, "Created,Description,Amount\n2026-05-13,ORME,60.00\n2026-05-14,PAYOUT,-60.00\n"),
    ],
    ids=["balance", "later balance", "same days", "layout"],
)
def test_a_file_that_does_not_follow_on_from_the_only_account_needs_an_account_choice(
    bank: Application, first: str, second: str
) -> None:
    take(bank, first)
    before = dump_tables(bank.store)

    with pytest.raises(AmbiguousAccountError, match="ne fait pas suite"):
        take(bank, second)
    assert dump_tables(bank.store) == before

    take(bank, second, adds_account=True)
    assert [take(bank, content).added_count for content in (first, second)] == [0, 0]


def test_two_accounts_of_one_bank_are_distinguished_by_their_balances(bank: Application) -> None:
    take(bank, APRIL)
    take(bank, SAVINGS, adds_account=True)
    names = [
        take(bank, f"{HEADERS}27/05/2026;VIR AUBE;;10,00;{balance}\n").statements[0].account
        for balance in ("20510,00", "2813,78")
    ]
    assert names == ["Compte bancaire", "Banque"]
    assert bank.service(BankService).statement_issues() == ()


def test_a_line_with_a_lengthened_text_is_recognised_but_another_name_raises_a_question(bank: Application) -> None:
    take(bank, KNOWN)
    later = (
        AMOUNT_HEADERS + "17/04/2026;VIR {} COTISATION 2026 MERCI;50,00\n27/04/2026;X;-3,00\n30/04/2026;FRAIS;-1,00\n"
    )

    with pytest.raises(UnansweredImportQuestionError, match="autre nom"):
        take(bank, later.format("SORBIER"))
    assert take(bank, later.format("ORME")).added_count == 1
    assert take(bank, later.format("ORME")).added_count == 0, "the same file adds nothing again"


def test_a_new_line_placed_before_a_similar_known_line_is_added(bank: Application) -> None:
    take(bank, KNOWN)
    assert take(bank, KNOWN.replace("17/04", "17/04/2026;VIR ORME COTISATION 2026 BIS;50,00\n17/04")).added_count == 1


def test_a_file_with_a_date_far_in_the_future_is_refused(bank: Application) -> None:
    with pytest.raises(ImplausibleStatementError, match="27/04/2062"):
        take(bank, KNOWN.replace("27/04/2026", "27/04/2062"))


def test_an_account_in_francs_takes_neither_euros_nor_cents(bank: Application) -> None:
    take(bank, CFONB_FRANCS)
    (account,) = bank.service(BankService).accounts()
    with pytest.raises(AmbiguousAccountError, match="EUR"):
        take(bank, KNOWN.replace("Montant", "Montant euros"), account_id=account.id)
    with pytest.raises(ImplausibleStatementError, match="centimes"):
        take(bank, KNOWN.replace("50,00", "50,50"), account_id=account.id)


def test_skipped_lines_are_reported_and_an_unknown_state_is_asked_about_once(bank: Application) -> None:
    text = "Date;Libellé;Montant;Devise;État\n13/03/2026;A;-1,00;EUR;Payé\n14/03/2026;B;-2,00;USD;Payé\n"
    text += "15/03/2026;C;-3,00;EUR;Gelé\n"

    with pytest.raises(UnansweredImportQuestionError) as raised:
        take(bank, text)
    assert raised.value.question.sample == "15/03/2026 · C · -3,00 · EUR · Gelé"

    assert len(format_skipped_line_notices(take(bank, text, answers={"state gele": "no"}).statements)) == 2
    assert take(bank, text.replace("/03/", "/04/")).added_count == 1


@pytest.mark.parametrize(("balance", "differences"), [("130,00", []), ("100,00", [-30])])
def test_balances_dated_on_the_download_day_are_checked_too(
    bank: Application, balance: str, differences: list[int]
) -> None:
    take(bank, f"Solde au 30/04/2026;150,00\n\n{KNOWN}")
    later = f"Solde au 26/05/2026;{balance}\n\n{AMOUNT_HEADERS}27/04/2026;X;-3,00\n23/05/2026;LOYER;-20,00\n"
    assert [row.finding.amount for row in take(bank, later, account_id=1).findings] == differences


def test_removing_a_statement_forgets_its_import_answers(bank: Application) -> None:
    text = AMOUNT_HEADERS + "13/04/2026;VIR ORME;50,00\n"
    take(bank, text, answers={"sign": "out"})
    bank.service(BankService).remove_statement(bank.service(BankService).detail().accounts[0].statements[0].id)
    with pytest.raises(UnansweredImportQuestionError):
        take(bank, text)


def test_the_same_dated_balance_in_two_files_counts_as_one_balance(bank: Application) -> None:
    balance = "Solde au 30/09/2026;150,00\n\n"
    take(bank, balance + KNOWN, account_id=None)
    take(bank, balance + KNOWN.replace("/04/", "/05/"), account_id=1)
    assert not bank.service(BankService).detail().accounts[0].reconciliation.has_two_balances
