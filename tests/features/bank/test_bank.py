"""Test importing bank statements: each line is stored once, and missing lines are reported."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.progress import Progress
from secretariat.features.bank.import_errors import AmbiguousAccountError, UnansweredImportQuestionError
from secretariat.features.bank.reading.statement_file import open_statement
from secretariat.features.bank.rows import BankImportResult
from secretariat.features.bank.rules.account_numbers import is_same_account
from secretariat.features.bank.rules.line_text_parsing import are_line_texts_compatible
from secretariat.features.bank.rules.proposals import MatchKind
from secretariat.features.bank.service import BankService
from secretariat.features.bank.statement_removal import LineStillMatchedError, SharedLinesError
from secretariat.features.bank.text.checks import format_statement_issue
from secretariat.features.bank.text.imports import format_bank_import_result
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.formats.table_types import UnreadableFileError
from tests.helpers import member_imports
from tests.helpers.formats.statement_samples import CFONB, CFONB_FRANCS, LISTS, OFX, camt
from tests.helpers.services.accounting_sample import match_bank_line
from tests.helpers.services.bank import APRIL, HEADERS, KNOWN, take
from tests.helpers.services.import_files import create_association
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases

MUTUEL = LISTS["Crédit mutuel"]


def normalise_spaces(text: str) -> str:
    return text.replace("\u00a0", " ").replace("\u202f", " ")


@pytest.fixture
def bank(app: Application) -> Application:
    return create_association(app)


def test_importing_a_statement_is_one_undoable_action(bank: Application) -> None:
    result: BankImportResult = assert_undoable(bank, lambda: take(bank, MUTUEL, "mars.csv"))

    (statement,) = result.statements
    assert (statement.added_count, statement.total, statement.closing) == (4, Decimal("1653.78"), Decimal("2653.78"))
    assert format_bank_import_result(result) == "4 nouvelles lignes."
    assert next((line.booked_on, line.amount) for line in bank.service(BankService).lines(year=2026)) == (
        date(2026, 3, 2),
        480,
    )
    (account,) = bank.service(BankService).accounts()
    assert (account.line_count, account.balance) == (4, Decimal("2653.78"))
    assert bank.history(limit=1)[0].label == "Relevé «\u00a0mars.csv\u00a0» importé"


@pytest.mark.parametrize(
    "text",
    [MUTUEL, LISTS["BoursoBank"], CFONB, OFX, camt()],
    ids=["Crédit mutuel", "BoursoBank", "CFONB", "OFX", "CAMT"],
)
def test_reimporting_a_file_adds_nothing_even_if_renamed_or_doubled(bank: Application, text: str) -> None:
    first = take(bank, text)
    before = dump_tables(bank.store)

    again = take(bank, text, "copie (2).csv")
    assert (first.added_count, again.added_count) == (4, 0)
    assert normalise_spaces(format_bank_import_result(again)) == "Ces 4 lignes ont déjà été importées."

    doubled = take(bank, text + text)
    assert doubled.is_doubled
    assert doubled.added_count == 0
    assert dump_tables(bank.store) == before


def test_a_longer_file_adds_only_its_new_lines_including_a_second_identical_one(bank: Application) -> None:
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


def test_the_same_amount_from_another_payer_on_the_last_imported_day_raises_a_question(bank: Application) -> None:
    take(bank, "Date;Libellé;Montant\n02/04/2026;FRAIS;-2,00\n27/04/2026;VIR SEPA ORME;50,00\n")
    other = "Date opération;Date valeur;Libellé;Montant\n27/04/2026;;{};50,00\n28/04/2026;28/04/2026;FRAIS;-2,00\n"

    with pytest.raises(UnansweredImportQuestionError):
        take(bank, other.format("VIREMENT RECU DE SORBIER"))
    assert take(bank, other.format("VIREMENT RECU DE SORBIER"), answers={"twins": "other"}).added_count == 2
    assert take(bank, other.format("VIREMENT RECU DE ORME")).added_count == 0


OTHER_PAYER = "Date;Libellé;Débit;Crédit\n17/04/2026;VIR SORBIER COTISATION 2026;;50,00\n"


@pytest.mark.parametrize(("answer", "count"), [("other", 1), ("same", 0)])
def test_a_line_with_a_known_day_and_amount_but_another_name_raises_a_question(
    bank: Application, answer: str, count: int
) -> None:
    take(bank, KNOWN)
    before = dump_tables(bank.store)

    with pytest.raises(UnansweredImportQuestionError) as raised:
        take(bank, OTHER_PAYER)
    assert "SORBIER" in raised.value.question.sample
    assert "ORME" in raised.value.question.sample
    assert dump_tables(bank.store) == before

    assert take(bank, OTHER_PAYER, answers={"twins": answer}).added_count == count
    assert take(bank, OTHER_PAYER).added_count == 0, "the same file asks nothing again"

    with pytest.raises(UnansweredImportQuestionError):
        take(bank, OTHER_PAYER.replace("SORBIER", "AUBE"))


def test_no_duplicate_question_is_asked_when_the_file_also_holds_the_known_line(bank: Application) -> None:
    take(bank, KNOWN)
    assert take(bank, OTHER_PAYER + "17/04/2026;VIREMENT DE ORME;;50,00\n").added_count == 1


@pytest.mark.parametrize(
    "later",
    [
        "Date;Libellé;Montant\n17/04/2026;VIR ORME COTISATION 2026;50,00\n30/04/2026;FRAIS;-1,00\n",
        "Date;Libellé;Débit;Crédit\n17/04/2026;VIREMENT DE ORME;;50,00\n30/04/2026;FRAIS;1,00;\n",
    ],
)
def test_a_line_shared_with_a_later_file_stays_when_the_first_file_is_removed(bank: Application, later: str) -> None:
    take(bank, KNOWN, "avril.csv")
    entry_id = bank.history(limit=1)[0].id
    take(bank, later, "mai.csv")

    with pytest.raises(SharedLinesError, match=r"mai\.csv"):
        bank.undo(entry_id)

    first, _second = bank.service(BankService).detail().accounts[0].statements
    assert_undoable(bank, lambda: bank.service(BankService).remove_statement(first.id))
    assert [line.amount for line in bank.service(BankService).lines()] == [50, -1]
    assert take(bank, later).added_count == 0


def test_a_statement_with_a_matched_line_cannot_be_removed(bank: Application) -> None:
    take(bank, KNOWN)
    match_bank_line(bank, bank.service(BankService).lines()[0].id, MatchKind.IGNORED)
    with pytest.raises(LineStillMatchedError, match="FRAIS"):
        bank.service(BankService).remove_statement(bank.service(BankService).detail().accounts[0].statements[0].id)


def test_a_balance_dated_before_the_last_lines_is_carried_forward_to_the_closing_balance(bank: Application) -> None:
    text = "Solde au 02/04/2026;13,00;\n\nDate;Libellé;Montant\n02/04/2026;FRAIS;-2,00\n17/04/2026;VIR;50,00\n"
    take(bank, text + "18/04/2026;VIR;5?,00\n")
    (statement_row,) = bank.service(BankService).detail().accounts[0].statements
    assert (statement_row.closing, statement_row.closing_on, statement_row.unread_count) == (63, date(2026, 4, 17), 1)


def test_a_file_of_only_credits_needs_no_sign_question_if_balances_or_an_earlier_file_show_the_sign(
    bank: Application,
) -> None:
    lines = "Date;Libellé;Montant;Solde\n13/03/2026;VIR ORME;50,00;150,00\n14/03/2026;VIR AUBE;50,00;{}\n"

    # A balance that falls with a positive amount leaves the sign in doubt; one that rises settles it.
    with pytest.raises(UnansweredImportQuestionError):
        take(bank, lines.format("100,00"))
    assert take(bank, lines.format("200,00")).statements[0].total == 100

    # An earlier file of the same layout, with debits, settles it too.
    take(bank, KNOWN, account_id=1)
    assert take(bank, "Date;Libellé;Montant\n17/05/2026;VIR AUBE;70,00\n").statements[0].total == 70


def test_online_payment_fees_become_lines_and_the_net_payout_is_a_certain_match(bank: Application) -> None:
    take(bank, "Date;Nom;Email;Montant;Frais\n14/04/2026;Aubert;claire@abeille.example;60,00;1,15\n")
    take(bank, "Date;Libellé;Débit;Crédit\n20/04/2026;VIR HELLOASSO;;58,85\n")
    amounts = [row.line.amount for row in bank.service(BankService).unmatched_lines()]
    assert amounts == [60, Decimal("-1.15"), Decimal("58.85")]
    assert [row.is_certain for row in bank.service(BankService).unmatched_lines()] == [False, True, True]


def test_checking_for_missing_lines_needs_two_balances(bank: Application) -> None:
    take(bank, "Solde au 27/04/2026;150,00;\n\nDate;Libellé;Montant\n02/04/2026;FRAIS;-2,00\n17/04/2026;VIR;50,00\n")
    assert not bank.service(BankService).detail().accounts[0].reconciliation.has_two_balances
    take(bank, "Solde au 27/05/2026;148,00;\n\nDate;Libellé;Montant\n02/05/2026;FRAIS;-2,00\n")
    assert bank.service(BankService).detail().accounts[0].reconciliation.has_two_balances


def test_a_gap_between_statements_is_reported_with_its_days_and_amount(bank: Application) -> None:
    take(bank, MUTUEL)
    text = HEADERS + "20/03/2026;VIR ORME;;100,00;2853,78\n21/03/2026;VIR ORME;;1,00;2854,78\n"

    (missing,) = take(bank, text, account_id=1).findings
    message = "Il manque 3 jours dans les relevés : du 17/03/2026 au 19/03/2026, et le solde diffère de 100,00 €."
    assert normalise_spaces(format_statement_issue(missing)) == message

    late = HEADERS + "17/03/2026;VIR AUBE;;60,00;2713,78\n18/03/2026;VIR AUBE;;40,00;2753,78\n"
    assert not take(bank, late).findings, "the file that was missing closes the gap"


def test_a_file_that_does_not_add_up_is_reported_with_the_difference(bank: Application) -> None:
    result = take(bank, LISTS["Caisse d'épargne, ancien"].replace("-47,88", "-4?,88"))
    assert result.statements[0].unread == ((8, "-4?,88"),)
    (missing,) = result.findings
    assert missing.finding.kind == "sum"
    assert missing.finding.amount == Decimal("-47.88")


def test_a_statement_of_another_account_adds_it_only_on_request_and_a_file_without_a_number_then_needs_a_choice(
    bank: Application,
) -> None:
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

    # With several accounts, a file that gives no account number needs a choice, once.
    with pytest.raises(AmbiguousAccountError, match="Choisissez"):
        take(bank, MUTUEL)

    first, *_others = bank.service(BankService).accounts()
    take(bank, MUTUEL, account_id=first.id)
    assert take(bank, MUTUEL.replace("16/03", "17/03")).statements[0].account == first.name, "remembered by its headers"


def test_an_iban_matches_the_account_number_that_it_contains() -> None:
    iban = "FR7630001007941234567890185"
    assert is_same_account(iban, "300010079412345678901")
    assert is_same_account("12345678901", iban)
    assert is_same_account("****8901", iban)
    assert not is_same_account("300040079412345678901", iban)
    assert not is_same_account("****8902", iban)


def test_line_texts_are_compatible_only_if_they_name_the_same_payer() -> None:
    assert are_line_texts_compatible("VIR SEPA ALIZE", "VIREMENT RECU ALIZÉ SAS")
    assert not are_line_texts_compatible("VIR SEPA ALIZE", "VIR SEPA ORME")


def test_an_answer_is_remembered_for_the_next_file_of_the_same_layout(bank: Application) -> None:
    text = "Date;Texte;Somme\n02/03/2026;VIR;12,00\n"
    with pytest.raises(UnansweredImportQuestionError) as raised:
        take(bank, text)
    assert raised.value.question.about == "sign"

    assert take(bank, text, answers={"sign": "in"}).added_count == 1
    assert take(bank, text.replace("02/03", "09/03")).statements[0].total == 12


def test_importing_a_statement_from_years_ago_gives_a_warning(bank: Application) -> None:
    old = APRIL.replace("/2026", "/2019")
    assert "Ce relevé s’arrête au 27 avril 2019" in normalise_spaces(format_bank_import_result(take(bank, old)))
    assert "2019" not in format_bank_import_result(take(bank, old)), "nothing came in: nothing is to be undone"


def test_a_dry_run_counts_the_lines_and_writes_nothing(bank: Application) -> None:
    before = dump_tables(bank.store)
    result = take(bank, MUTUEL, dry_run=True)
    assert result.added_count == 4
    assert not result.is_written
    assert dump_tables(bank.store) == before


def test_a_truncated_file_is_refused_and_writes_nothing(bank: Application) -> None:
    before = dump_tables(bank.store)
    with pytest.raises(UnreadableFileError, match="endommagé ou incomplet"):
        take(bank, camt()[:-40])
    assert dump_tables(bank.store) == before


def test_a_cancelled_import_writes_nothing(bank: Application) -> None:
    before = dump_tables(bank.store)
    progress = Progress()
    progress.cancel()
    with pytest.raises(OperationCancelledError):
        take(bank, MUTUEL, progress=progress)
    assert dump_tables(bank.store) == before


def test_an_empty_file_is_refused_and_writes_nothing(bank: Application, tmp_path: Path) -> None:
    before = dump_tables(bank.store)
    file = tmp_path / "vide.csv"
    file.touch()
    with pytest.raises(UserError, match="vide"):
        bank.service(BankService).import_file(file)

    assert dump_tables(bank.store) == before


def test_two_workstations_importing_the_same_file_at_once_store_each_line_once(bank: Application) -> None:
    with other_workstation(bank) as other, ThreadPoolExecutor() as pool:
        futures = [pool.submit(take, app, MUTUEL) for app in (bank, other)]
        assert sorted(future.result().added_count for future in futures) == [0, 4]
    assert [row.line_count for row in bank.service(BankService).accounts()] == [4]


def test_payments_of_helloasso_have_an_account_of_their_own(bank: Application) -> None:
    take(bank, MUTUEL)
    result = take(
        bank,
        "Référence commande;Date de la commande;Statut de la commande;Nom payeur;Email payeur;Montant tarif\n"
        "1;01/02/2026 14:25;Validé;Aubert;claire@abeille.example;60,00\n",
    )
    assert [statement.account for statement in result.statements] == ["HelloAsso"]
    assert bank.service(BankService).lines(year=2026)[0].email == "claire@abeille.example"


@pytest.mark.parametrize("text", [MUTUEL, OFX, CFONB, camt(), LISTS["Shine"]])
def test_the_member_import_refuses_a_statement_and_points_to_the_bank_import(
    bank: Application, text: str, tmp_path: Path
) -> None:
    file = tmp_path / "mars.csv"
    file.write_text(text, encoding="utf-8")
    with pytest.raises(UserError, match=r"relevé bancaire.*secretariat bank import"):
        member_imports.import_file(bank, file)


def test_payments_of_two_helloasso_forms_with_the_same_price_are_not_duplicates(bank: Application) -> None:
    """Test two forms that are exported separately, each with its own headers."""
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
def test_two_files_that_disagree_about_the_same_days_are_reported(bank: Application, before: str) -> None:
    take(bank, before, "coupé.csv")
    (finding,) = take(bank, WHOLE, "entier.csv", answers={"twins": "other"}).findings
    assert finding.finding.kind == "different"
    assert finding.files == ("entier.csv", "coupé.csv")
    assert "VIR SORBIER, 1 200,00 € le 18/03/2026" in normalise_spaces(format_statement_issue(finding))

    bank.service(BankService).remove_statement(bank.service(BankService).statements(finding.account.id)[0].id)
    assert bank.service(BankService).statement_issues() == ()
    assert [line.amount for line in bank.service(BankService).lines()] == [-5, 900, 1200]


def test_a_totals_row_is_skipped_and_a_fuller_file_is_not_reported_as_a_conflict(bank: Application) -> None:
    take(bank, WHOLE)
    result = take(bank, WHOLE + "18/03/2026;TOTAL ENERGIES;-60,00\n18/03/2026;Total des mouvements;2040,00\n")
    assert result.added_count == 1
    assert len(result.findings) == 0


@pytest.mark.parametrize("encoding", ["cp1252", "utf-16", "utf-8-sig"])
def test_the_encoding_and_extension_of_a_file_do_not_change_its_lines(bank: Application, encoding: str) -> None:
    text = MUTUEL.replace("CHEQUES", "CHÈQUES")
    assert bank.service(BankService).import_file(text.encode(encoding), file_name="releve.pdf").added_count == 4
    assert bank.service(BankService).lines()[-1].text == "REMISE 3 CHÈQUES"
    assert take(bank, text, "releve.ofx").added_count == 0


@pytest.mark.release
def test_a_long_file_is_read_in_blocks_and_its_overlap_with_a_later_file_is_stored_as_one_range(
    bank: Application,
) -> None:
    """Test the two measures that keep very large imports feasible."""
    text = "Date;Libellé;Débit;Crédit\n" + "".join(f"17/03/2026;VIR {number};;1,00\n" for number in range(4_100))
    assert [len(lines) for _position, lines in open_statement(text.encode()).blocks] == [2_000, 2_000, 100]
    assert [take(bank, content).added_count for content in (text, text + "18/03/2026;FRAIS;2,00;\n")] == [4_100, 1]
    with bank.store.read() as unit:
        assert unit.get(BankStatement, 2).shared == {"runs": [[1, 4_100]], "prints": {}}


def test_accounts_without_a_number_get_distinct_names_and_are_deleted_with_their_last_statement(
    bank: Application,
) -> None:
    for text in (WHOLE, KNOWN):
        take(bank, text, adds_account=True)
    first, second = bank.service(BankService).accounts()
    assert (first.name, second.name) == ("Banque", "Compte bancaire")

    assert_undoable(
        bank, lambda: bank.service(BankService).remove_statement(bank.service(BankService).statements(second.id)[0].id)
    )
    assert bank.service(BankService).accounts() == (first,)
