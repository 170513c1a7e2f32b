"""Statements on their way in: each line once, whatever the file is called, and what is missing told."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.progress import Progress
from secretariat.features.bank.importing import AmbiguousAccountError, UnansweredImportQuestionError
from secretariat.features.bank.reading.statement_file import open_statement
from secretariat.features.bank.rows import BankImportResult
from secretariat.features.bank.rules.line_text_parsing import are_line_texts_compatible
from secretariat.features.bank.rules.matching_types import MatchKind
from secretariat.features.bank.rules.statement_checks import is_same_account
from secretariat.features.bank.service import BankService, LineStillMatchedError, SharedLinesError
from secretariat.features.bank.text import format_bank_import_result, format_statement_issue
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.formats.table_types import UnreadableFileError
from tests.helpers.formats.statement_samples import CFONB, CFONB_FRANCS, LISTS, OFX, camt
from tests.helpers.services.accounting_sample import match_bank_line
from tests.helpers.services.bank import APRIL, HEADERS, KNOWN, take
from tests.helpers.services.import_files import create_association
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases

MUTUEL = LISTS["Crédit mutuel"]


def plain(text: str) -> str:
    return text.replace("\u00a0", " ").replace("\u202f", " ")


@pytest.fixture
def bank(app: Application) -> Application:
    return create_association(app)


def test_a_statement_comes_in_as_one_action_that_undo_takes_back(bank: Application) -> None:
    taken: BankImportResult = assert_undoable(bank, lambda: take(bank, MUTUEL, "mars.csv"))
    (statement,) = taken.statements
    assert (statement.added_count, statement.total, statement.closing) == (4, Decimal("1653.78"), Decimal("2653.78"))
    assert format_bank_import_result(taken) == "4 nouvelles lignes."
    assert next((line.booked_on, line.amount) for line in bank.service(BankService).lines(year=2026)) == (
        date(2026, 3, 2),
        480,
    )
    (account,) = bank.service(BankService).accounts()
    assert (account.line_count, account.balance, account.balance_on) == (4, Decimal("2653.78"), date(2026, 3, 16))
    assert bank.history(limit=1)[0].label == "Relevé «\u00a0mars.csv\u00a0» importé"


@pytest.mark.parametrize("text", [MUTUEL, LISTS["BoursoBank"], CFONB, OFX, camt()])
def test_the_same_file_adds_nothing_twice_whatever_its_name_or_length(bank: Application, text: str) -> None:
    first = take(bank, text)
    before = dump_tables(bank.store)
    again = take(bank, text, "copie (2).csv")
    assert (first.added_count, again.added_count) == (4, 0)
    assert plain(format_bank_import_result(again)) == "Ces 4 lignes ont déjà été importées."
    doubled = take(bank, text + text)
    assert (doubled.is_doubled, doubled.added_count) == (True, 0)
    assert dump_tables(bank.store) == before


def test_a_longer_file_adds_what_is_new_and_two_lines_alike_are_two(bank: Application) -> None:
    take(bank, APRIL)
    longer = APRIL + "27/04/2026;VIR SORBIER;;50,00;2853,78\n02/05/2026;VIR ORME;;100,00;2953,78\n"
    assert take(bank, longer).added_count == 2
    assert take(bank, HEADERS + "".join(longer.splitlines(keepends=True)[2:])).added_count == 0
    assert not bank.service(BankService).statement_issues()


@pytest.mark.parametrize("text", [OFX, camt("02"), LISTS["BNP, avec en-têtes"], LISTS["La Banque postale"]])
def test_another_format_of_the_same_days_adds_nothing(bank: Application, text: str) -> None:
    take(bank, MUTUEL)
    (account,) = bank.service(BankService).accounts()
    assert take(bank, text, account_id=account.id).added_count == 0


def test_two_members_who_pay_the_same_on_the_last_day_of_a_file_may_be_two(bank: Application) -> None:
    take(bank, "Date;Libellé;Montant\n02/04/2026;FRAIS;-2,00\n27/04/2026;VIR SEPA ORME;50,00\n")
    other = "Date opération;Date valeur;Libellé;Montant\n27/04/2026;;{};50,00\n28/04/2026;28/04/2026;FRAIS;-2,00\n"
    with pytest.raises(UnansweredImportQuestionError):
        take(bank, other.format("VIREMENT RECU DE SORBIER"))
    assert take(bank, other.format("VIREMENT RECU DE SORBIER"), answers={"twins": "other"}).added_count == 2
    assert take(bank, other.format("VIREMENT RECU DE ORME")).added_count == 0


OTHER = "Date;Libellé;Débit;Crédit\n17/04/2026;VIR SORBIER COTISATION 2026;;50,00\n"


@pytest.mark.parametrize(("answer", "count"), [("other", 1), ("same", 0)])
def test_a_line_of_a_known_day_and_amount_but_another_name_is_asked(bank: Application, answer: str, count: int) -> None:
    take(bank, KNOWN)
    before = dump_tables(bank.store)
    with pytest.raises(UnansweredImportQuestionError) as asked:
        take(bank, OTHER)
    assert ("SORBIER" in asked.value.question.sample, "ORME" in asked.value.question.sample) == (True, True)
    assert dump_tables(bank.store) == before
    assert take(bank, OTHER, answers={"twins": answer}).added_count == count
    assert take(bank, OTHER).added_count == 0, "the same file asks nothing again"
    with pytest.raises(UnansweredImportQuestionError):
        take(bank, OTHER.replace("SORBIER", "AUBE"))


def test_a_known_line_that_the_file_has_too_is_no_twin_of_another(bank: Application) -> None:
    take(bank, KNOWN)
    assert take(bank, OTHER + "17/04/2026;VIREMENT DE ORME;;50,00\n").added_count == 1


@pytest.mark.parametrize(
    "later",
    [
        "Date;Libellé;Montant\n17/04/2026;VIR ORME COTISATION 2026;50,00\n30/04/2026;FRAIS;-1,00\n",
        "Date;Libellé;Débit;Crédit\n17/04/2026;VIREMENT DE ORME;;50,00\n30/04/2026;FRAIS;1,00;\n",
    ],
)
def test_a_line_that_a_later_file_holds_too_stays_when_the_first_is_taken_back(bank: Application, later: str) -> None:
    take(bank, KNOWN, "avril.csv")
    entry_id = bank.history(limit=1)[0].id
    take(bank, later, "mai.csv")
    with pytest.raises(SharedLinesError, match=r"mai\.csv"):
        bank.undo(entry_id)
    first, _second = bank.service(BankService).detail().accounts[0].statements
    assert_undoable(bank, lambda: bank.service(BankService).remove_statement(first.id))
    assert [line.amount for line in bank.service(BankService).lines()] == [50, -1]
    assert take(bank, later).added_count == 0


def test_a_file_whose_line_is_explained_is_not_removed(bank: Application) -> None:
    take(bank, KNOWN)
    match_bank_line(bank, bank.service(BankService).lines()[0].id, MatchKind.IGNORED)
    with pytest.raises(LineStillMatchedError, match="FRAIS"):
        bank.service(BankService).remove_statement(bank.service(BankService).detail().accounts[0].statements[0].id)


def test_a_balance_of_a_day_before_the_last_lines_is_not_theirs(bank: Application) -> None:
    text = "Solde au 02/04/2026;13,00;\n\nDate;Libellé;Montant\n02/04/2026;FRAIS;-2,00\n17/04/2026;VIR;50,00\n"
    take(bank, text + "18/04/2026;VIR;5?,00\n")
    (statement_row,) = bank.service(BankService).detail().accounts[0].statements
    assert (statement_row.closing, statement_row.closing_on, statement_row.unread_count) == (63, date(2026, 4, 17), 1)


def test_credits_alone_need_no_question_where_a_balance_or_an_earlier_file_tells(bank: Application) -> None:
    lines = "Date;Libellé;Montant;Solde\n13/03/2026;VIR ORME;50,00;150,00\n14/03/2026;VIR AUBE;50,00;{}\n"
    with pytest.raises(UnansweredImportQuestionError):
        take(bank, lines.format("100,00"))
    assert take(bank, lines.format("200,00")).statements[0].total == 100
    take(bank, KNOWN, account_id=1)
    assert take(bank, "Date;Libellé;Montant\n17/05/2026;VIR AUBE;70,00\n").statements[0].total == 70


def test_the_fees_of_online_payments_are_lines_and_the_transfer_is_what_is_left(bank: Application) -> None:
    take(bank, "Date;Nom;Email;Montant;Frais\n14/04/2026;Aubert;claire@abeille.example;60,00;1,15\n")
    take(bank, "Date;Libellé;Débit;Crédit\n20/04/2026;VIR HELLOASSO;;58,85\n")
    amounts = [row.line.amount for row in bank.service(BankService).unmatched_lines()]
    assert amounts == [60, Decimal("-1.15"), Decimal("58.85")]
    assert [row.is_certain for row in bank.service(BankService).unmatched_lines()] == [False, True, True]


def test_one_balance_alone_does_not_say_that_nothing_is_missing(bank: Application) -> None:
    take(bank, "Solde au 27/04/2026;150,00;\n\nDate;Libellé;Montant\n02/04/2026;FRAIS;-2,00\n17/04/2026;VIR;50,00\n")
    assert not bank.service(BankService).detail().accounts[0].reconciliation.has_two_balances
    take(bank, "Solde au 27/05/2026;148,00;\n\nDate;Libellé;Montant\n02/05/2026;FRAIS;-2,00\n")
    assert bank.service(BankService).detail().accounts[0].reconciliation.has_two_balances


def test_days_that_no_file_told_are_named_with_the_money(bank: Application) -> None:
    take(bank, MUTUEL)
    text = HEADERS + "20/03/2026;VIR ORME;;100,00;2853,78\n21/03/2026;VIR ORME;;1,00;2854,78\n"
    (missing,) = take(bank, text, account_id=1).findings
    message = "Il manque 3 jours dans les relevés : du 17/03/2026 au 19/03/2026, et le solde diffère de 100,00 €."
    assert plain(format_statement_issue(missing)) == message
    late = HEADERS + "17/03/2026;VIR AUBE;;60,00;2713,78\n18/03/2026;VIR AUBE;;40,00;2753,78\n"
    assert not take(bank, late).findings, "the file that was missing closes the gap"


def test_a_file_that_does_not_add_up_says_by_how_much(bank: Application) -> None:
    taken = take(bank, LISTS["Caisse d'épargne, ancien"].replace("-47,88", "-4?,88"))
    assert taken.statements[0].unread == ((8, "-4?,88"),)
    (missing,) = taken.findings
    assert (missing.finding.kind, missing.finding.amount) == ("sum", Decimal("-47.88"))


def test_a_statement_of_another_account_is_added_when_the_user_says_so(bank: Application) -> None:
    take(bank, CFONB)
    with pytest.raises(AmbiguousAccountError, match="14889000810009876543"):
        take(bank, CFONB_FRANCS)
    assert len(bank.service(BankService).accounts()) == 1
    take(bank, CFONB_FRANCS, adds_account=True)
    assert [(row.name, row.currency) for row in bank.service(BankService).accounts()] == [
        ("Banque", "EUR"),
        ("Compte …5432", "XPF"),
    ]
    take(bank, CFONB.replace("99999", "99998"), adds_account=True)
    assert bank.service(BankService).accounts()[2].name == "Compte 999980000100012345678", (
        "the same end at another bank"
    )
    with pytest.raises(AmbiguousAccountError, match="Choisissez"):
        take(bank, MUTUEL)
    first, *_others = bank.service(BankService).accounts()
    take(bank, MUTUEL, account_id=first.id)
    assert take(bank, MUTUEL.replace("16/03", "17/03")).statements[0].account == first.name, "remembered by its headers"


def test_an_iban_is_the_number_that_it_holds() -> None:
    iban = "FR7630001007941234567890185"
    assert is_same_account(iban, "300010079412345678901")
    assert is_same_account("12345678901", iban)
    assert is_same_account("****8901", iban)
    assert not is_same_account("300040079412345678901", iban)
    assert not is_same_account("****8902", iban)
    assert are_line_texts_compatible("VIR SEPA ALIZE", "VIREMENT RECU ALIZÉ SAS")
    assert not are_line_texts_compatible("VIR SEPA ALIZE", "VIR SEPA ORME")


def test_an_answer_is_remembered_for_the_next_file_of_the_same_layout(bank: Application) -> None:
    text = "Date;Texte;Somme\n02/03/2026;VIR;12,00\n"
    with pytest.raises(UnansweredImportQuestionError) as asked:
        take(bank, text)
    assert asked.value.question.about == "sign"
    assert take(bank, text, answers={"sign": "in"}).added_count == 1
    assert take(bank, text.replace("02/03", "09/03")).statements[0].total == 12


def test_a_statement_of_years_ago_is_doubted_as_it_comes_in(bank: Application) -> None:
    old = APRIL.replace("/2026", "/2019")
    assert "Ce relevé s’arrête au 27 avril 2019" in plain(format_bank_import_result(take(bank, old)))
    assert "2019" not in format_bank_import_result(take(bank, old)), "nothing came in: nothing is to be undone"


def test_a_dry_run_tells_and_writes_nothing(bank: Application) -> None:
    before = dump_tables(bank.store)
    taken = take(bank, MUTUEL, dry_run=True)
    assert (taken.added_count, taken.is_written) == (4, False)
    assert dump_tables(bank.store) == before


def test_a_file_that_is_cut_or_stopped_brings_nothing(bank: Application, tmp_path: Path) -> None:
    before = dump_tables(bank.store)
    with pytest.raises(UnreadableFileError, match="endommagé ou incomplet"):
        take(bank, camt()[:-40])
    progress = Progress()
    progress.cancel()
    with pytest.raises(OperationCancelledError):
        take(bank, MUTUEL, progress=progress)
    file = tmp_path / "vide.csv"
    file.touch()
    with pytest.raises(UserError, match="vide"):
        bank.service(BankService).import_file(file)
    assert dump_tables(bank.store) == before


def test_two_seats_that_import_the_same_file_at_once_have_each_line_once(bank: Application) -> None:
    with other_workstation(bank) as other, ThreadPoolExecutor() as pool:
        taken = [pool.submit(take, app, MUTUEL) for app in (bank, other)]
        assert sorted(future.result().added_count for future in taken) == [0, 4]
    assert [row.line_count for row in bank.service(BankService).accounts()] == [4]


def test_payments_of_helloasso_have_an_account_of_their_own(bank: Application) -> None:
    take(bank, MUTUEL)
    taken = take(
        bank,
        "Référence commande;Date de la commande;Statut de la commande;Nom payeur;Email payeur;Montant tarif\n"
        "1;01/02/2026 14:25;Validé;Aubert;claire@abeille.example;60,00\n",
    )
    assert [statement.account for statement in taken.statements] == ["HelloAsso"]
    assert bank.service(BankService).lines(year=2026)[0].email == "claire@abeille.example"


@pytest.mark.parametrize("text", [MUTUEL, OFX, CFONB, camt(), LISTS["Shine"]])
def test_a_statement_among_the_members_is_told_its_place(bank: Application, text: str, tmp_path: Path) -> None:
    file = tmp_path / "mars.csv"
    file.write_text(text, encoding="utf-8")
    with pytest.raises(UserError, match=r"relevé bancaire.*secretariat bank import"):
        bank.imports.import_file(file)


def test_two_forms_of_helloasso_with_the_same_price_are_told_apart(bank: Application) -> None:
    """Each is exported by itself, with headers of its own."""
    members = "Référence commande;Date de la commande;Statut de la commande;Email payeur;Montant tarif\n"
    dinner = members.replace("Email", "Nom payeur;Email")
    days = range(1, 4)
    first = "".join(f"{day};0{day}/02/2026 14:25;Validé;claire{day}@abeille.example;60,00\n" for day in days)
    take(bank, members + first)
    others = "".join(f"9{day};0{day}/02/2026 14:25;Validé;Odin;hugo{day}@ecume.example;60,00\n" for day in days)
    assert take(bank, dinner + others).added_count == 3
    again = "9;02/02/2026 14:25;Validé;Aubert;claire2@abeille.example;60,00\n"
    assert take(bank, dinner + again).added_count == 0, "the same payment in another export"


WHOLE = "Date;Libellé;Montant\n16/03/2026;FRAIS;-5,00\n17/03/2026;VIR ORME;900,00\n18/03/2026;VIR SORBIER;1200,00\n"


@pytest.mark.parametrize("before", [WHOLE[:-6] + "\n", WHOLE.replace("SORBIER", "AUBE")], ids=["cut off", "other"])
def test_two_files_that_tell_the_same_days_otherwise_are_named(bank: Application, before: str) -> None:
    take(bank, before, "coupé.csv")
    (finding,) = take(bank, WHOLE, "entier.csv", answers={"twins": "other"}).findings
    assert (finding.finding.kind, finding.files) == ("different", ("entier.csv", "coupé.csv"))
    assert "VIR SORBIER, 1 200,00 € le 18/03/2026" in plain(format_statement_issue(finding))
    bank.service(BankService).remove_statement(bank.service(BankService).statements(finding.account.id)[0].id)
    assert (
        bank.service(BankService).statement_issues(),
        [line.amount for line in bank.service(BankService).lines()],
    ) == ((), [-5, 900, 1200])


def test_a_total_is_no_movement_and_a_fuller_file_contradicts_nothing(bank: Application) -> None:
    take(bank, WHOLE)
    taken = take(bank, WHOLE + "18/03/2026;TOTAL ENERGIES;-60,00\n18/03/2026;Total des mouvements;2040,00\n")
    assert (taken.added_count, len(taken.findings)) == (1, 0)


@pytest.mark.parametrize("encoding", ["cp1252", "utf-16", "utf-8-sig"])
def test_neither_the_encoding_nor_the_name_of_a_file_changes_what_it_tells(bank: Application, encoding: str) -> None:
    text = MUTUEL.replace("CHEQUES", "CHÈQUES")
    assert bank.service(BankService).import_file(text.encode(encoding), file_name="releve.pdf").added_count == 4
    assert (bank.service(BankService).lines()[-1].text, take(bank, text, "releve.ofx").added_count) == (
        "REMISE 3 CHÈQUES",
        0,
    )


def test_a_long_file_comes_in_block_by_block_and_a_longer_one_keeps_few_words_of_it(bank: Application) -> None:
    """What lets a million lines through."""
    text = "Date;Libellé;Débit;Crédit\n" + "".join(f"17/03/2026;VIR {number};;1,00\n" for number in range(4_100))
    assert [len(lines) for _at, lines in open_statement(text.encode()).blocks] == [2_000, 2_000, 100]
    assert [take(bank, content).added_count for content in (text, text + "18/03/2026;FRAIS;2,00;\n")] == [4_100, 1]
    with bank.store.read() as unit:
        assert unit.get(BankStatement, 2).shared == {"runs": [[1, 4_100]], "prints": {}}


def test_accounts_without_a_number_have_names_of_their_own_and_go_with_their_last_file(bank: Application) -> None:
    for text in (WHOLE, KNOWN):
        take(bank, text, adds_account=True)
    first, second = bank.service(BankService).accounts()
    assert (first.name, second.name) == ("Banque", "Compte bancaire")
    assert_undoable(
        bank, lambda: bank.service(BankService).remove_statement(bank.service(BankService).statements(second.id)[0].id)
    )
    assert bank.service(BankService).accounts() == (first,)
