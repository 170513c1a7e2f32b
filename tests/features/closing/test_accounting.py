"""Test the accounting entries, the list of missing items and the accountant's archive."""

from __future__ import annotations

import errno
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import InfrastructureError, OperationCancelledError, ValidationError
from secretariat.core.progress import Progress
from secretariat.features.association.models import Association
from secretariat.features.association.rules import MembershipYearKind, Territory
from secretariat.features.bank.service import BankService
from secretariat.features.closing.commands import SetAccountNumbers, UnlockAccounts, build_accounting_period
from secretariat.features.closing.rows import AccountingDocumentKind, ClosingIssueKind
from secretariat.features.closing.rules.chart_of_accounts import JournalCode, LedgerAccount
from secretariat.features.closing.service import EmptyPeriodError
from secretariat.features.closing.text import format_gift_declaration_reminder
from secretariat.features.dues.commands import AddDueLines, CancelDue, CancelPayment
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.commands import (
    ReceiptFile,
    SaveAccount,
    SaveFinanceCategory,
    SaveReceivable,
    SaveTransaction,
    SplitDraft,
)
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import (
    AccountingBasis,
    AccountKind,
    CategoryKey,
    CategoryKind,
    PaymentMethod,
    PaymentReversal,
)
from secretariat.features.ledger.rules.periods import AccountingPeriod, compute_tax_receipt_deadline
from secretariat.features.members.commands import ChangeState, NewGuardian
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import State
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services import accounting_sample as sample
from tests.helpers.services.accounting import cheque, lacking
from tests.helpers.services.accounting_sample import (
    FEC,
    NEXT_YEAR,
    YEAR,
    add_invoicing_details,
    files_in,
    pay,
    set_clock_date,
)
from tests.helpers.services.bank_sample import accept_first_proposals
from tests.helpers.services.dues_sample import build_dues_call, prepare_with_dues
from tests.helpers.services.privacy_sample import add_person_member
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = pytest.mark.both_databases

JUNE = date(2027, 6, 1)
JANUARY = date(2028, 1, 12)
sqlite_only = pytest.mark.parametrize("target", ["sqlite"], indirect=True)


def list_entry_amounts(
    app: Application, span: AccountingPeriod = YEAR, *books: JournalCode
) -> list[dict[str, Decimal]]:
    """Return each entry's net amounts by account prefix; by default skip the dues and the opening entries."""
    entries = app.closing.accounts(span).entries
    if books:
        entries = [entry for entry in entries if entry.book in books]
    else:
        entries = [entry for entry in entries if entry.book not in (JournalCode.DUES, JournalCode.OPENING)]
    return [{line.account[:4]: entry.net_amount(line.account[:4]) for line in entry.lines} for entry in entries]


def list_totals(app: Application, span: AccountingPeriod = YEAR) -> list[Decimal]:
    """Return the dues owed at the start, called, received, received in advance, and owed at the end."""
    return [total.amount for total in app.closing.accounts(span).totals]


def open_account(app: Application, name: str, kind: AccountKind, amount: int) -> int:
    command = SaveAccount(name=name, kind=kind, opening_balance=Decimal(amount), opened_on=YEAR.first_on)
    return app.ledger.save_account(command)


def record(app: Application, amount: int, category: CategoryKey | int, on: date = JUNE, **more: Any) -> int:
    category_id = next(row.id for row in app.ledger.categories() if category in (row.key, row.id))
    split = SplitDraft(Decimal(amount), category_id=category_id)
    return app.ledger.save_transaction(SaveTransaction(paid_on=on, splits=(split,), **more))


def export_fec(app: Application, folder: Path) -> list[dict[str, Any]]:
    app.closing.export_archive(folder / "a.zip", YEAR, [AccountingDocumentKind.JOURNAL])
    return sample.fec_rows(files_in(folder / "a.zip")[FEC])


def test_dues_payments_a_deposit_slip_and_a_bounce_give_the_usual_entries(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    pay(app, members["Nacelle"], 1000)
    first = cheque(app, members["Brume"], 600)
    second = cheque(app, members["Caillou"], 300)

    set_clock_date(clock, date(2027, 6, 3))
    app.dues.create_deposit_slip((first, second))

    set_clock_date(clock, JANUARY)
    version = next(row.version for row in app.dues.payments() if row.id == second)
    app.dues.cancel_payment(CancelPayment(id=second, version=version, reason="Impayé", ending=PaymentReversal.BOUNCED))

    assert list_entry_amounts(app, YEAR, JournalCode.DUES) == [
        {"4110": amount, "7560": -amount} for amount in (600, 300, 1200)
    ]
    assert list_entry_amounts(app) == [
        {"5120": 1000, "4110": -1000},
        {"5112": 600, "4110": -600},
        {"5112": 300, "4110": -300},
        {"5120": 900, "5112": -900},
    ]
    assert list_entry_amounts(app, NEXT_YEAR, JournalCode.OPENING, JournalCode.BANK) == [
        {"4110": 200, "5120": 1900, "1100": -2100},
        {"4110": 300, "5120": -300},
    ]
    assert list_totals(app) == [0, 2100, 1900, 0, 200]
    assert list_totals(app, NEXT_YEAR) == [200, 0, -300, 0, 500]


@sqlite_only
def test_dues_called_in_december_are_income_of_the_next_year_and_use_up_an_advance(
    app: Application, clock: FixedClock
) -> None:
    members = prepare_with_dues(app)
    pay(app, members["Caillou"], 350, keep_credit=True)
    pay(app, None, 25, payer="SARL Untel", method=PaymentMethod.CASH)
    assert list_entry_amounts(app) == [{"5120": 350, "4110": -300, "4191": -50}, {"5300": 25, "4710": -25}]
    assert list_totals(app) == [0, 2100, 375, 75, 1800]

    set_clock_date(clock, date(2027, 12, 10))
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=app.today))
    assert list_entry_amounts(app, YEAR, JournalCode.DUES)[-1] == {"4110": 1200, "4870": -1200}
    assert list_entry_amounts(app, YEAR, JournalCode.OTHER) == [{"4191": 50, "4110": -50}]
    assert list_entry_amounts(app, NEXT_YEAR) == [{"4870": amount, "7560": -amount} for amount in (600, 300, 1200)]
    assert list_totals(app) == [0, 4200, 375, 25, 3850]


@sqlite_only
def test_a_december_payment_for_dues_called_in_january_is_an_advance(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    set_clock_date(clock, JANUARY)
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=date(2028, 1, 4)))
    pay(app, members["Caillou"], 600, date(2027, 12, 28))
    assert list_totals(app) == [0, 2100, 600, 300, 1800]
    assert list_totals(app, NEXT_YEAR) == [1800, 2100, 0, -300, 3600]


@sqlite_only
def test_vat_is_booked_when_added_or_invoiced_and_reversed_with_its_due(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    add_invoicing_details(app)
    (brume,) = app.dues.member_dues(members["Brume"])
    (caillou,) = app.dues.member_dues(members["Caillou"])

    app.dues.add_due_lines(AddDueLines(id=brume.id, version=brume.version, vat_rate=Decimal(20), changed_on=app.today))
    _brume_invoice, invoice = app.service(InvoicesService).issue_invoices(
        IssueInvoices(due_ids=(brume.id, caillou.id), taxation=Taxation.VAT)
    )
    assert list_entry_amounts(app, YEAR, JournalCode.DUES)[3:] == [
        {"4110": 120, "4457": -120},
        {"7560": 50, "4457": -50},
    ]

    set_clock_date(clock, JANUARY)
    app.service(InvoicesService).credit_invoice(CreditInvoice(id=invoice, reason="Erreur"))
    app.dues.cancel_dues(
        [CancelDue(id=caillou.id, version=app.dues.member_dues(members["Caillou"])[0].version, reason="Fin")]
    )
    assert list_entry_amounts(app, NEXT_YEAR, JournalCode.DUES) == [{"4457": 50, "7560": 250, "4110": -300}]

    vouchers = [entry.piece for span in (YEAR, NEXT_YEAR) for entry in app.closing.accounts(span).entries]
    assert {"FAC-2027-0001", "FAC-2027-0002", "AV-2028-0001"} <= set(vouchers)
    assert [len(app.closing.accounts(span).invoices) for span in (YEAR, NEXT_YEAR)] == [2, 1]


@sqlite_only
def test_the_payments_worksheet_has_one_row_per_due_and_leaves_cancelled_payments_out_of_its_total(
    app: Application, tmp_path: Path
) -> None:
    members = prepare_with_dues(app)
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=JUNE))
    pay(app, members["Brume"], 50)
    app.undo()
    pay(app, members["Caillou"], "450.50")

    app.closing.export_archive(tmp_path / "a.zip", YEAR)
    files = files_in(tmp_path / "a.zip")

    rows, total, footer = sample.read_worksheet_rows(files["Paiements reçus.xlsx"])
    assert [(row["N°"], row["Année"], row["Montant"], row["Annulé, non compté"]) for row in rows] == [
        ("0002", "2027", 300, ""),
        ("0002", "2028", 150.5, ""),
        ("0001", "", 0, 50),
    ]
    assert total["Montant"] == 450.5

    pdf_text = flat(extract_pdf_text(files["Reste dû au 31 décembre 2027.pdf"]))
    for text in (flat(footer), pdf_text):
        assert "du 1er janvier au 31 décembre 2027. Document établi le 1er juin 2027" in text
        assert "provisoires" in text
    assert "Total 3 749,50 €" in pdf_text


@sqlite_only
def test_the_journal_is_a_fec_for_a_whole_year_with_a_siren_and_otherwise_a_workbook(
    app: Application, tmp_path: Path
) -> None:
    prepare_with_dues(app)

    def export_journal_name(span: AccountingPeriod) -> str:
        return app.closing.export_archive(tmp_path / "a.zip", span, [AccountingDocumentKind.JOURNAL]).names[1]

    assert export_journal_name(YEAR) == "Journal des écritures.xlsx"

    add_invoicing_details(app)
    assert export_journal_name(YEAR) == FEC
    assert export_journal_name(AccountingPeriod.from_months(YEAR.first_on, 3)) == "Journal des écritures.xlsx"

    with app.store.write("From September") as unit:
        unit.get(Association, 1).year_kind = MembershipYearKind.FIXED
        unit.get(Association, 1).year_start_month = 9
    assert export_journal_name(app.closing.accounts().span) == "751437872FEC20270831.txt"
    assert list(files_in(tmp_path / "a.zip")) == ["0 Synthèse.pdf", "751437872FEC20270831.txt"]


@sqlite_only
def test_new_caledonia_has_no_fec_and_no_decimals(app: Application, tmp_path: Path) -> None:
    members = prepare_with_dues(app, currency="XPF")
    add_invoicing_details(app)
    with app.store.write("Nouméa") as unit:
        unit.get(Association, 1).territory = Territory.CALEDONIE
    pay(app, members["Nacelle"], 1000)

    app.closing.export_archive(tmp_path / "a.zip", YEAR)
    files = files_in(tmp_path / "a.zip")

    assert sample.read_worksheet_rows(files["Journal des écritures.xlsx"])[1]["Débit"] == 3100
    assert not any(name.endswith(".txt") for name in files)
    summary = flat(extract_pdf_text(files["0 Synthèse.pdf"]))
    assert "2 100 FCFP" in summary
    assert ",00" not in summary
    assert "€" not in summary

    (tmp_path / "a.xlsx").write_bytes(files["Paiements reçus.xlsx"])
    assert b'<xf numFmtId="4"' not in files_in(tmp_path / "a.xlsx")["xl/styles.xml"], "Excel’s format with decimals"


def test_the_archive_is_identical_when_exported_again_until_the_period_changes_or_is_unlocked(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    members = prepare_with_dues(app)

    def export_archive(name: str) -> bytes:
        app.closing.export_archive(tmp_path / name, YEAR)
        return (tmp_path / name).read_bytes()

    def is_outdated() -> bool:
        last_export = app.closing.accounts(YEAR).last_export
        assert last_export is not None
        return last_export.is_outdated

    # An archive made during the year differs from one made after its end.
    provisional = export_archive("a.zip")
    set_clock_date(clock, JANUARY)
    assert export_archive("b.zip") != provisional

    # A late payment in the period outdates the last export.
    pay(app, members["Brume"], 600, JUNE)
    assert is_outdated()
    exported = export_archive("c.zip")
    assert app.closing.locked_until() is None, "nothing locks by itself"
    assert not is_outdated(), "nothing locks by itself"

    # Another day gives the same bytes, and writes nothing.
    set_clock_date(clock, date(2028, 1, 20))
    before = dump_tables(app.store)
    assert export_archive("d.zip") == exported
    assert dump_tables(app.store) == before

    # Once the year is locked, later payments and changes of name do not reach its archive.
    app.closing.lock(YEAR.last_on)
    pay(app, members["Caillou"], 300)
    with app.store.write("Renamed") as unit:
        unit.get(Party, members["Brume"]).name = "Brume & Cie"
    assert export_archive("e.zip") == exported
    assert not is_outdated()

    # Unlocking outdates the export again.
    app.closing.unlock(UnlockAccounts(first_on=YEAR.first_on, reason="Un oubli"))
    assert is_outdated()
    assert export_archive("f.zip") != exported
    assert not is_outdated()


@sqlite_only
def test_a_cancelled_or_failed_export_leaves_the_previous_file_and_the_database_unchanged(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    prepare_with_dues(app)
    folder = tmp_path / "clé"
    before = dump_tables(app.store)
    progress = Progress()
    folder.mkdir()
    (folder / "a.zip").write_bytes(b"before")
    progress.cancel()

    with pytest.raises(OperationCancelledError):
        app.closing.export_archive(folder / "a.zip", YEAR, progress=progress)

    with pytest.raises(EmptyPeriodError):
        app.closing.export_archive(folder / "a.zip", AccountingPeriod.from_months(date(2025, 1, 1), 12))

    def raise_disk_full(*_anything: object) -> None:
        raise OSError(errno.ENOSPC, "full")

    for patch_target in ("pathlib.Path.write_bytes", "secretariat.formats.table_writer.write_xlsx"):
        with monkeypatch.context() as patch, pytest.raises(InfrastructureError, match=r"a\.zip"):
            patch.setattr(patch_target, raise_disk_full)
            app.closing.export_archive(folder / "a.zip", YEAR)

    assert {path.name: path.read_bytes() for path in folder.iterdir()} == {"a.zip": b"before"}
    assert dump_tables(app.store) == before


@sqlite_only
def test_last_year_is_offered_for_six_months_until_it_is_locked(app: Application, clock: FixedClock) -> None:
    prepare_with_dues(app)
    assert app.closing.accounts().span == YEAR

    set_clock_date(clock, date(2028, 7, 1))
    assert app.closing.accounts().span == NEXT_YEAR

    set_clock_date(clock, JANUARY)
    assert app.closing.accounts().span == YEAR
    assert app.closing.accounts().years == (NEXT_YEAR, YEAR)

    app.closing.lock(YEAR.last_on)
    assert app.closing.accounts().span == NEXT_YEAR


def test_a_period_does_not_end_before_it_begins() -> None:
    with pytest.raises(ValidationError):
        build_accounting_period(JANUARY, JUNE)


@pytest.mark.parametrize(
    ("closed_on", "last_on"), [(date(2026, 12, 31), date(2027, 5, 4)), (date(2027, 8, 31), date(2027, 11, 30))]
)
def test_tax_receipts_are_declared_within_three_months_or_early_in_may(closed_on: date, last_on: date) -> None:
    assert compute_tax_receipt_deadline(closed_on) == last_on


@sqlite_only
def test_only_a_year_with_gifts_has_a_reminder_to_declare_tax_receipts(app: Application) -> None:
    prepare_with_dues(app)
    assert not format_gift_declaration_reminder(app.closing.accounts(YEAR))

    record(app, 50, CategoryKey.GIFTS)
    assert flat(format_gift_declaration_reminder(app.closing.accounts(YEAR))).endswith("au plus tard le 3 mai 2028.")


def test_opening_entries_carry_each_accounts_balance_and_the_result_forward(app: Application) -> None:
    members = prepare_with_dues(app)
    app.ledger.set_basis(AccountingBasis.CASH)
    bank = open_account(app, "Banque", AccountKind.BANK, 8000)
    open_account(app, "Autre banque", AccountKind.BANK, 500)
    cash = open_account(app, "Caisse", AccountKind.CASH, 45)
    pay(app, members["Caillou"], 80, method=PaymentMethod.CASH)
    deposit = SaveTransaction(paid_on=JUNE, account_id=bank, splits=(SplitDraft(Decimal(80), account_id=cash),))
    app.ledger.save_transaction(deposit)
    record(app, -9000, CategoryKey.RENT)

    opening, next_opening = (app.closing.accounts(span).entries[0].lines for span in (YEAR, NEXT_YEAR))
    unchanged = {"512001": 500, "530000": 45}
    assert {line.account: line.amount for line in opening} == {"512000": 8000, "110000": -8545} | unchanged
    assert {line.account: line.amount for line in next_opening} == {"512000": -920, "119000": 375} | unchanged


@sqlite_only
def test_the_fec_has_the_users_labels_and_one_account_number_per_category(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    add_invoicing_details(app)
    for name in ("Arbitres", "Coupes"):
        category_id = app.ledger.save_category(SaveFinanceCategory(name=name, kind=CategoryKind.EXPENSE))
        record(app, -10, category_id, description="Tournoi")
    record(app, -900, CategoryKey.RENT, payer="SCI du Port")

    expenses = [row for row in export_fec(app, tmp_path) if row["CompteNum"].startswith("6")]
    assert [(row["CompteNum"], row["CompteLib"], row["EcritureLib"]) for row in expenses] == [
        ("658001", "Arbitres", "Tournoi"),
        ("658002", "Coupes", "Tournoi"),
        ("613000", "Loyers et salles", "Loyers et salles SCI du Port"),
    ]


@sqlite_only
def test_on_the_cash_basis_a_payment_names_its_invoice(app: Application, tmp_path: Path) -> None:
    members = prepare_with_dues(app)
    add_invoicing_details(app)
    app.ledger.set_basis(AccountingBasis.CASH)
    (due,) = app.dues.member_dues(members["Caillou"])
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(due.id,), taxation=Taxation.VAT))
    pay(app, members["Caillou"], 300)

    rows = export_fec(app, tmp_path)
    assert {row["CompteNum"]: row["net"] for row in rows} == {"512000": 300, "756000": -250, "445710": -50}
    assert {row["EcritureLib"] for row in rows} == {"Cotisations 2027 Caillou & Fils FAC-2027-0001"}


@sqlite_only
def test_the_archive_holds_the_receipts_even_those_attached_after_the_lock(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    prepare_with_dues(app)
    rent = record(app, -900, CategoryKey.RENT, receipt=ReceiptFile(name="bail.pdf", content=b"bail"))
    insurance = record(app, -90, CategoryKey.INSURANCE)
    set_clock_date(clock, JANUARY)
    app.closing.lock(YEAR.last_on)

    app.closing.export_archive(tmp_path / "a.zip", YEAR, [AccountingDocumentKind.RECEIPTS])
    app.ledger.attach_receipt(insurance, ReceiptFile(name="avis.pdf", content=b"avis"))
    app.closing.export_archive(tmp_path / "a.zip", YEAR, [AccountingDocumentKind.RECEIPTS])

    assert {name: content for name, content in files_in(tmp_path / "a.zip").items() if "/" in name} == {
        f"Justificatifs/OP-{rent} bail.pdf": b"bail",
        f"Justificatifs/OP-{insurance} avis.pdf": b"avis",
    }


def test_account_numbers_are_validated_and_replace_the_defaults_in_the_fec(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    add_invoicing_details(app)
    with pytest.raises(ValidationError) as refused:
        SetAccountNumbers(numbers={LedgerAccount.TAX: "TVA", LedgerAccount.WAITING: "", LedgerAccount.MEMBERS: "411A"})
    assert set(refused.value.errors) == {"445710", "471000"}

    command = SetAccountNumbers(numbers={LedgerAccount.MEMBERS: "411 adh"})
    assert_undoable(app, lambda: app.closing.set_account_numbers(command))
    assert {row["CompteNum"] for row in export_fec(app, tmp_path)} == {"411ADH", "756000"}


def test_closing_issues_are_listed_until_they_are_resolved(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    assert lacking(app) == {}, "without any money, nothing is missing"

    record(app, -50, CategoryKey.SUPPLIES, method=PaymentMethod.CASH)
    assert lacking(app).keys() == {ClosingIssueKind.NO_OPENING, ClosingIssueKind.NEGATIVE_CASH}

    open_account(app, "Caisse", AccountKind.CASH, 20)
    waiting = cheque(app, members["Nacelle"], 1200)
    pay(app, None, 25, payer="SARL Untel", method=PaymentMethod.CASH)
    app.members.change_state(ChangeState(party_id=members["Caillou"], state=State.RESIGNED, since=JUNE))
    assert lacking(app) == {
        ClosingIssueKind.NEGATIVE_CASH: (1, -5),
        ClosingIssueKind.CHEQUES: (1, 1200),
        ClosingIssueKind.CREDITS: (1, 25),
        ClosingIssueKind.LEFT: (1, 300),
    }

    set_clock_date(clock, JANUARY)
    app.dues.create_deposit_slip((waiting,))
    assert ClosingIssueKind.CHEQUES not in lacking(app)


def test_deferred_cheque_whose_date_has_passed_puts_the_balances_in_doubt(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    held = pay(app, members["Nacelle"], 100, method=PaymentMethod.CHEQUE, deposit_from=YEAR.last_on)
    pay(app, members["Nacelle"], 200, method=PaymentMethod.CHEQUE, deposit_from=JANUARY)

    def list_doubts() -> list[str]:
        return [warning for warning in app.closing.balance_warnings(YEAR) if "différé" in warning]

    assert list_doubts() == []

    set_clock_date(clock, JANUARY)
    (doubt,) = list_doubts()
    assert "100" in doubt
    assert lacking(app)[ClosingIssueKind.KEPT] == (1, 200)

    app.dues.create_deposit_slip((held,))
    assert list_doubts() == []


def test_the_ledger_is_compared_with_the_balance_of_the_statement(app: Application) -> None:
    members = prepare_with_dues(app)
    bank = open_account(app, "Banque", AccountKind.BANK, 8000)
    service = app.service(BankService)
    pay(app, members["Brume"], 600, date(2027, 3, 1))
    pay(app, members["Caillou"], 300, date(2027, 5, 19))
    lines = ("02/03/2027;VIR ATELIER BRUME;600,00;8600,00", "20/05/2027;VIR CAILLOU ET FILS;300,00;8900,00")
    content = "\n".join(("Date;Libellé;Montant;Solde", *lines)).encode()
    service.import_file(content, file_name="releve.csv", account_id=bank)

    def find_bank_issues() -> dict[ClosingIssueKind, tuple[int, object]]:
        return {kind: gap for kind, gap in lacking(app).items() if kind is not ClosingIssueKind.STATEMENT}

    assert find_bank_issues() == {ClosingIssueKind.LINES: (2, 900)}

    accept_first_proposals(app, *service.unmatched_lines())
    assert find_bank_issues() == {}

    record(app, -70, CategoryKey.RENT, date(2027, 4, 1))
    assert find_bank_issues() == {ClosingIssueKind.UNSEEN: (1, -70)}


@sqlite_only
def test_each_invoice_and_credit_note_of_one_day_has_its_entry(app: Application, tmp_path: Path) -> None:
    members = prepare_with_dues(app)
    service = app.service(InvoicesService)
    add_invoicing_details(app)
    (due,) = app.dues.member_dues(members["Caillou"])
    for is_still_owed in (True, False):
        (invoice,) = service.issue_invoices(IssueInvoices(due_ids=(due.id,), taxation=Taxation.VAT))
        service.credit_invoice(CreditInvoice(id=invoice, reason="Erreur", is_still_owed=is_still_owed))

    rows = export_fec(app, tmp_path)
    assert [(row["PieceRef"], row["net"]) for row in rows if row["CompteNum"] == "445710"] == [
        ("FAC-2027-0001", -50),
        ("AV-2027-0001", 50),
        ("FAC-2027-0002", -50),
        ("AV-2027-0002", 50),
    ]
    assert sum(row["net"] for row in rows if row["PieceRef"] == "AV-2027-0002" and row["CompteNum"] == "756000") == 250


@sqlite_only
def test_an_entry_label_does_not_repeat_a_name_that_is_in_the_description(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    add_invoicing_details(app)
    category = next(row for row in app.ledger.categories() if row.key is CategoryKey.SPONSORING)
    names = {"description": "Logo Sylva", "counterparty": "Sylva"}
    app.ledger.save_receivable(SaveReceivable(called_on=app.today, amount=Decimal(8), category_id=category.id, **names))
    assert "Logo Sylva" in {row["EcritureLib"] for row in export_fec(app, tmp_path)}


@pytest.mark.parametrize(("paid_on", "payer"), [(date(2027, 4, 30), "Claire Aubrac"), (JUNE, "Léa Belloir")])
def test_the_guardian_is_the_payer_until_the_child_comes_of_age(app: Application, paid_on: date, payer: str) -> None:
    prepare_with_dues(app)
    child = add_person_member(app, "Léa", "Belloir", born_on=date(2009, 5, 1))
    app.members.set_guardian(child, NewGuardian(first_name="Claire", last_name="Aubrac"))
    mistake = pay(app, child, 30, paid_on, keep_credit=True)
    version = next(row.version for row in app.dues.payments() if row.id == mistake)
    app.dues.cancel_payment(CancelPayment(id=mistake, version=version, reason="Erreur", ended_on=app.today))
    deposited = pay(app, child, 80, paid_on, method=PaymentMethod.CHEQUE, keep_credit=True)
    app.dues.create_deposit_slip((deposited,))

    accounts = app.closing.accounts(YEAR)
    assert [row.name for row in accounts.cheques] == [payer]
    assert {(row.name, row.payer, bool(row.cancelled)) for row in accounts.payments} == {
        ("Léa Belloir", payer, False),
        ("Léa Belloir", payer, True),
    }


def test_a_credit_note_of_a_later_year_lowers_the_income(app: Application, clock: FixedClock) -> None:
    (due,) = app.dues.member_dues(prepare_with_dues(app)["Caillou"])
    add_invoicing_details(app)
    invoices = app.service(InvoicesService)
    (invoice_id,) = invoices.issue_invoices(IssueInvoices(due_ids=(due.id,), taxation=Taxation.VAT))

    set_clock_date(clock, JANUARY)
    invoices.credit_invoice(CreditInvoice(id=invoice_id, reason="Erreur", is_still_owed=False))
    assert list_entry_amounts(app, NEXT_YEAR, JournalCode.DUES) == [{"4457": 50, "7560": 250, "4110": -300}]


@pytest.mark.parametrize(
    ("changed_on", "account"),
    [pytest.param(None, "7560", id="corrected"), pytest.param(JANUARY, "6540", id="given up in January")],
)
def test_a_locked_due_is_an_expense_only_if_given_up(
    app: Application, clock: FixedClock, changed_on: date | None, account: str
) -> None:
    members = prepare_with_dues(app)
    (brume,) = app.dues.member_dues(members["Brume"])
    (caillou,) = app.dues.member_dues(members["Caillou"])
    set_clock_date(clock, JANUARY)
    app.closing.lock(date(2027, 12, 31))

    change = {"reason": "Décision du bureau", "changed_on": changed_on}
    set_due_amount(app, brume, 300, **change)
    app.dues.cancel_dues([CancelDue(id=caillou.id, version=caillou.version, **change)])
    assert list_entry_amounts(app, NEXT_YEAR, JournalCode.DUES) == [{account: 300, "4110": -300}] * 2
