"""The entries that follow from what was recorded, what is missing, and the file of the accountant."""

from __future__ import annotations

import errno
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import InfrastructureError, OperationCancelledError, ValidationError
from secretariat.core.progress import Progress
from secretariat.features.accounting.commands import SetAccountNumbers, UnlockAccounts, build_accounting_period
from secretariat.features.accounting.rows import AccountingDocumentKind, ClosingIssueKind
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind
from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.accounting.rules.journal_entries import EntryCause
from secretariat.features.accounting.service import EmptyPeriodError
from secretariat.features.accounting.text import format_gift_declaration_reminder
from secretariat.features.association.models import Association
from secretariat.features.association.rules import MembershipYearKind, Territory
from secretariat.features.dues.commands import AddDueLines, CancelDue, CancelPayment
from secretariat.features.events.commands import RegisterParticipant
from secretariat.features.events.commands.tickets import RecordTicketPayment
from secretariat.features.finance.rules import PaymentMethod, PaymentReversal
from secretariat.features.finance.rules.invoice_tax import Taxation
from secretariat.features.finance.rules.periods import AccountingPeriod, compute_tax_receipt_deadline
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.models import Party
from secretariat.features.members.rules import State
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
    match_bank_line,
    pay,
    set_clock_date,
    statement,
)
from tests.helpers.services.dues_sample import build_dues_call, prepare_with_dues
from tests.helpers.services.events import draft
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = pytest.mark.both_databases

JUNE, JANUARY = date(2027, 6, 1), date(2028, 1, 12)
on_a_file = pytest.mark.parametrize("target", ["sqlite"], indirect=True)


def moves(app: Application, span: AccountingPeriod = YEAR, *causes: EntryCause) -> list[dict[str, Decimal]]:
    """Return each entry's net amounts by account prefix; by default skip call and opening entries."""
    entries = app.accounting.accounts(span).entries
    return [
        {post.account[:4]: entry.net_amount(post.account) for post, _amount in entry.amounts}
        for entry in entries
        if (entry.cause in causes if causes else entry.cause not in (EntryCause.CALLED, EntryCause.OPENING))
    ]


def totals(app: Application, span: AccountingPeriod = YEAR) -> list[Decimal]:
    total_rows = app.accounting.accounts(span).totals
    assert [total.difference for total in total_rows] == [0] * 5
    return [total.amount for total in total_rows]


def test_calls_transfers_cheques_their_deposit_slip_and_a_bounce_are_the_usual_entries(
    app: Application, clock: FixedClock
) -> None:
    """Domain 5.1."""
    members = prepare_with_dues(app)
    pay(app, members["Nacelle"], 1000)
    first, second = cheque(app, members["Brume"], 600), cheque(app, members["Caillou"], 300)
    set_clock_date(clock, date(2027, 6, 3))
    slip_id = app.dues.create_deposit_slip((first, second)).id
    match_bank_line(app, statement(app, (date(2027, 6, 3), "REMISE", 900)), MatchKind.SLIP, slip_id=slip_id)
    set_clock_date(clock, JANUARY)
    version = next(row.version for row in app.dues.payments() if row.id == second)
    app.dues.cancel_payment(CancelPayment(id=second, version=version, reason="Impayé", ending=PaymentReversal.BOUNCED))
    assert moves(app, YEAR, EntryCause.CALLED) == [{"4110": amount, "7560": -amount} for amount in (600, 300, 1200)]
    assert moves(app) == [
        {"5120": 1000, "4110": -1000},
        {"5112": 600, "4110": -600},
        {"5112": 300, "4110": -300},
        {"5120": 900, "5112": -900},
    ]
    assert moves(app, NEXT_YEAR, EntryCause.OPENING, EntryCause.RETURNED) == [
        {"4110": 200, "8900": -200},
        {"4110": 300, "5120": -300},
    ]
    assert (totals(app), totals(app, NEXT_YEAR)) == ([0, 2100, 1900, 0, 200], [200, 0, -300, 0, 500])


@on_a_file
def test_dues_called_in_december_are_income_in_january_and_an_advance_waits_for_them(
    app: Application, clock: FixedClock
) -> None:
    members = prepare_with_dues(app)
    pay(app, members["Caillou"], 350, keep_credit=True)
    pay(app, None, 25, payer="SARL Untel", method=PaymentMethod.CASH)
    assert moves(app) == [{"5120": 350, "4110": -300, "4191": -50}, {"5300": 25, "4710": -25}]
    assert totals(app) == [0, 2100, 375, 75, 1800]
    set_clock_date(clock, date(2027, 12, 10))
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=app.today))
    assert moves(app, YEAR, EntryCause.CALLED)[-1] == {"4110": 1200, "4870": -1200}
    assert moves(app, YEAR, EntryCause.MOVED) == [{"4191": 50, "4110": -50}]
    assert moves(app, NEXT_YEAR) == [{"4870": amount, "7560": -amount} for amount in (600, 300, 1200)]
    assert totals(app) == [0, 4200, 375, 25, 3850]


@on_a_file
def test_what_is_paid_in_december_for_a_call_of_january_was_an_advance(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    set_clock_date(clock, JANUARY)
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=date(2028, 1, 4)))
    pay(app, members["Caillou"], 600, date(2027, 12, 28))
    assert (totals(app), totals(app, NEXT_YEAR)) == ([0, 2100, 600, 300, 1800], [1800, 2100, 0, -300, 3600])


@on_a_file
def test_tv_cot_03_tax_is_collected_when_it_is_added_or_invoiced_and_goes_with_its_due(
    app: Application, clock: FixedClock
) -> None:
    members = prepare_with_dues(app)
    add_invoicing_details(app)
    (brume,), (caillou,) = app.dues.member_dues(members["Brume"]), app.dues.member_dues(members["Caillou"])
    app.dues.add_due_lines(AddDueLines(id=brume.id, version=brume.version, vat_rate=Decimal(20)))
    _same, invoice = app.service(InvoicesService).issue_invoices(
        IssueInvoices(due_ids=(brume.id, caillou.id), taxation=Taxation.VAT)
    )
    assert moves(app) == [{"4110": 120, "4457": -120}, {"7560": 50, "4457": -50}]
    set_clock_date(clock, JANUARY)
    app.service(InvoicesService).credit_invoice(CreditInvoice(id=invoice, reason="Erreur"))
    app.dues.cancel_due(
        CancelDue(id=caillou.id, version=app.dues.member_dues(members["Caillou"])[0].version, reason="Fin")
    )
    assert moves(app, NEXT_YEAR) == [{"7560": 250, "4457": 50, "4110": -300}]
    assert [len(app.accounting.accounts(span).invoices) for span in (YEAR, NEXT_YEAR)] == [2, 1]


def test_a_bank_line_is_where_it_was_classed_else_waits_and_is_not_counted_beside_its_payment(app: Application) -> None:
    payment = pay(app, prepare_with_dues(app)["Caillou"], 300)
    last = statement(app, (JUNE, "VIR CAILLOU", 300), (JUNE, "REGION", 5000), (JUNE, "FRAIS", "-12.90"), (JUNE, "?", 7))
    match_bank_line(app, last - 3, MatchKind.PAYMENT, payment_id=payment)
    match_bank_line(app, last - 2, MatchKind.CLASSED, heading=BankCategory.GRANT)
    match_bank_line(app, last - 1, MatchKind.CLASSED, heading=BankCategory.FEES)
    assert moves(app) == [
        {"5120": 300, "4110": -300},
        {"5120": 5000, "7410": -5000},
        {"6270": Decimal("12.90"), "5120": Decimal("-12.90")},
        {"5120": 7, "4710": -7},
    ]
    assert totals(app) == [0, 2100, 300, 0, 1800]


@on_a_file
def test_once_all_lines_are_explained_the_bank_account_moves_as_the_statement_and_nothing_waits(
    app: Application,
) -> None:
    members = prepare_with_dues(app)
    slipped, alone = cheque(app, members["Brume"], 600), cheque(app, members["Caillou"], 300)
    pay(app, members["Nacelle"], 200, method=PaymentMethod.CARD)
    bank_lines = (
        ("REMISE", 600, MatchKind.SLIP, {"slip_id": app.dues.create_deposit_slip((slipped,)).id}),
        ("CHEQUE", 300, MatchKind.PAYMENT, {"payment_id": alone}),
        ("VIR NACELLE", 1100, MatchKind.PAYMENT, {"party_id": members["Nacelle"]}),
        ("VIR HELLOASSO", 200, MatchKind.CLASSED, {"heading": BankCategory.TRANSFER}),
        ("CHEQUE IMPAYE", -600, MatchKind.BOUNCE, {"payment_id": slipped}),
    )
    last = statement(app, *((JUNE, text, amount) for text, amount, _kind, _more in bank_lines))
    for line_id, (_text, _amount, kind, more) in enumerate(bank_lines, start=last - 4):
        match_bank_line(app, line_id, kind, **more)
    entries = app.accounting.accounts(YEAR).entries
    balances = {account: sum(entry.net_amount(account) for entry in entries) for account in LedgerAccount}
    assert {account: amount for account, amount in balances.items() if amount} == {
        LedgerAccount.BANK: 1600,
        LedgerAccount.MEMBERS: 600,
        LedgerAccount.ADVANCES: -100,
        LedgerAccount.DUES: -2100,
    }


def test_a_payment_that_is_refunded_although_no_line_takes_it_out_is_told(app: Application) -> None:
    payment_id = pay(app, prepare_with_dues(app)["Brume"], 600)
    match_bank_line(app, statement(app, (JUNE, "VIR BRUME", 600)), MatchKind.PAYMENT, payment_id=payment_id)
    assert ClosingIssueKind.GONE_BACK not in lacking(app)
    version = app.dues.payments()[0].version
    app.dues.cancel_payment(
        CancelPayment(id=payment_id, version=version, reason="Doublon", ending=PaymentReversal.REFUNDED)
    )
    assert lacking(app)[ClosingIssueKind.GONE_BACK] == (1, 600)
    match_bank_line(app, statement(app, (JUNE, "VIR EMIS BRUME", -600)), MatchKind.REFUND, payment_id=payment_id)
    assert ClosingIssueKind.GONE_BACK not in lacking(app)


def test_what_is_missing_is_told_until_it_is_seen_to(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    assert lacking(app) == {}, "without any money, no statement is missing"
    app.dues.create_deposit_slip((cheque(app, members["Brume"], 600),))
    assert lacking(app).keys() == {ClosingIssueKind.NO_STATEMENT}
    waiting = cheque(app, members["Nacelle"], 1200)
    pay(app, None, 25, payer="SARL Untel")
    app.members.change_state(ChangeState(party_id=members["Caillou"], state=State.RESIGNED, since=JUNE))
    set_clock_date(clock, JANUARY)
    statement(app, (date(2027, 1, 4), "VIR INCONNU", 45), (date(2027, 12, 23), "CHEQUE IMPAYÉ 123", -600))
    assert lacking(app) == {
        ClosingIssueKind.STATEMENT: (1, (date(2027, 12, 24), YEAR.last_on)),
        ClosingIssueKind.CHEQUES: (1, 1200),
        ClosingIssueKind.BOUNCES: (1, 600),
        ClosingIssueKind.LINES: (1, 45),
        ClosingIssueKind.SLIPS: (1, 600),
        ClosingIssueKind.CREDITS: (1, 25),
        ClosingIssueKind.LEFT: (1, 300),
        ClosingIssueKind.UNSEEN: (1, 25),
    }
    app.accounting.lock(YEAR.last_on)
    before = app.accounting.accounts(YEAR).entries
    last = statement(app, (date(2027, 12, 28), "FRAIS", -3), (JANUARY, "REMISE", 1200))
    match_bank_line(app, last, MatchKind.PAYMENT, payment_id=waiting)
    assert lacking(app).keys() & {
        ClosingIssueKind.STATEMENT,
        ClosingIssueKind.CHEQUES,
        ClosingIssueKind.LATE_LINES,
    } == {ClosingIssueKind.LATE_LINES}
    assert app.accounting.accounts(YEAR).entries == before
    app.accounting.unlock(UnlockAccounts(first_on=YEAR.first_on, reason="Le relevé de décembre"))
    assert (lacking(app)[ClosingIssueKind.LINES], ClosingIssueKind.LATE_LINES in lacking(app)) == ((2, 42), False)


@on_a_file
def test_the_payments_of_the_file_add_up_one_line_for_each_due_and_the_cancelled_ones_apart(
    app: Application, tmp_path: Path
) -> None:
    """DUES-14: cancelled payments were in the sum, and a payment over two years was one line without a number."""
    members = prepare_with_dues(app)
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=JUNE))
    pay(app, members["Brume"], 50)
    app.undo()
    pay(app, members["Caillou"], "450.50")
    app.accounting.export_archive(tmp_path / "a.zip", YEAR)
    files = files_in(tmp_path / "a.zip")
    rows, total, below = sample.read_worksheet_rows(files["Paiements reçus.xlsx"])
    assert [(row["N°"], row["Année"], row["Montant"], row["Annulé, non compté"]) for row in rows] == [
        ("0002", "2027", 300, ""),
        ("0002", "2028", 150.5, ""),
        ("0001", "", 0, 50),
    ]
    assert total["Montant"] == 450.5
    pdf_text = flat(extract_pdf_text(files["Reste dû au 31 décembre 2027.pdf"]))
    for text in (flat(below), pdf_text):
        assert "du 1er janvier au 31 décembre 2027 ; établi le 1er juin 2027" in text
        assert "provisoires" in text
    assert "Total 3 749,50 €" in pdf_text


@on_a_file
def test_there_is_a_fec_of_a_whole_year_with_a_siren_and_else_a_workbook(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)

    def journal(span: AccountingPeriod) -> str:
        return app.accounting.export_archive(tmp_path / "a.zip", span, [AccountingDocumentKind.JOURNAL]).names[1]

    assert journal(YEAR) == "Journal des écritures.xlsx"
    add_invoicing_details(app)
    assert (journal(YEAR), journal(AccountingPeriod.from_months(YEAR.first_on, 3))) == (
        FEC,
        "Journal des écritures.xlsx",
    )
    with app.store.write("From September") as unit:
        unit.get(Association, 1).year_kind, unit.get(Association, 1).year_start_month = MembershipYearKind.FIXED, 9
    assert journal(app.accounting.accounts().span) == "751437872FEC20270831.txt"
    assert list(files_in(tmp_path / "a.zip")) == ["0 Synthèse.pdf", "751437872FEC20270831.txt"]


@on_a_file
def test_new_caledonia_has_no_fec_and_no_decimals(app: Application, tmp_path: Path) -> None:
    members = prepare_with_dues(app, currency="XPF")
    add_invoicing_details(app)
    with app.store.write("Nouméa") as unit:
        unit.get(Association, 1).territory = Territory.CALEDONIE
    pay(app, members["Nacelle"], 1000)
    app.accounting.export_archive(tmp_path / "a.zip", YEAR)
    files = files_in(tmp_path / "a.zip")
    assert sample.read_worksheet_rows(files["Journal des écritures.xlsx"])[1]["Débit"] == 3100
    assert not any(name.endswith(".txt") for name in files)
    first = flat(extract_pdf_text(files["0 Synthèse.pdf"]))
    assert ("2 100 FCFP" in first, ",00" in first, "€" in first) == (True, False, False)
    (tmp_path / "a.xlsx").write_bytes(files["Paiements reçus.xlsx"])
    assert b'<xf numFmtId="4"' not in files_in(tmp_path / "a.xlsx")["xl/styles.xml"], "Excel’s format with decimals"


def test_made_again_it_is_the_same_file_until_it_is_unlocked(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    members = prepare_with_dues(app)

    def export_archive(name: str) -> bytes:
        app.accounting.export_archive(tmp_path / name, YEAR)
        return (tmp_path / name).read_bytes()

    def is_outdated() -> bool:
        given = app.accounting.accounts(YEAR).last_export
        assert given is not None
        return given.is_outdated

    provisional = export_archive("a.zip")
    set_clock_date(clock, JANUARY)
    assert export_archive("b.zip") != provisional
    pay(app, members["Brume"], 600, JUNE)
    assert is_outdated()
    given = export_archive("c.zip")
    assert (app.accounting.locked_until(), is_outdated()) == (None, False), "nothing locks by itself"
    set_clock_date(clock, date(2028, 1, 20))
    before = dump_tables(app.store)
    assert (export_archive("d.zip"), dump_tables(app.store)) == (given, before)
    app.accounting.lock(YEAR.last_on)
    pay(app, members["Caillou"], 300)
    with app.store.write("Renamed") as unit:
        unit.get(Party, members["Brume"]).name = "Brume & Cie"
    assert (export_archive("e.zip"), is_outdated()) == (given, False)
    app.accounting.unlock(UnlockAccounts(first_on=YEAR.first_on, reason="Un oubli"))
    assert is_outdated()
    assert export_archive("f.zip") != given
    assert not is_outdated()


@on_a_file
def test_stopped_or_refused_by_the_disk_it_leaves_no_half_file_and_no_trace(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    prepare_with_dues(app)
    folder, before, progress = tmp_path / "clé", dump_tables(app.store), Progress()
    folder.mkdir()
    (folder / "a.zip").write_bytes(b"before")
    progress.cancel()
    with pytest.raises(OperationCancelledError):
        app.accounting.export_archive(folder / "a.zip", YEAR, progress=progress)
    with pytest.raises(EmptyPeriodError):
        app.accounting.export_archive(folder / "a.zip", AccountingPeriod.from_months(date(2025, 1, 1), 12))

    def full(*_anything: object) -> None:
        raise OSError(errno.ENOSPC, "full")

    for patch_target in ("pathlib.Path.write_bytes", "secretariat.formats.table_writer.write_xlsx"):
        with monkeypatch.context() as patch, pytest.raises(InfrastructureError, match=r"a\.zip"):
            patch.setattr(patch_target, full)
            app.accounting.export_archive(folder / "a.zip", YEAR)
    assert {path.name: path.read_bytes() for path in folder.iterdir()} == {"a.zip": b"before"}
    assert dump_tables(app.store) == before


def test_the_accountant_gives_accounts_other_numbers(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    add_invoicing_details(app)
    with pytest.raises(ValidationError) as refused:
        SetAccountNumbers(
            numbers={LedgerAccount.DUES: "COTIS", LedgerAccount.BANK: "", LedgerAccount.MEMBERS: "411ADH"}
        )
    assert set(refused.value.errors) == {"756000", "512000"}
    assert_undoable(
        app, lambda: app.accounting.set_account_numbers(SetAccountNumbers(numbers={LedgerAccount.DUES: "756 200"}))
    )
    app.accounting.export_archive(tmp_path / "a.zip", YEAR, [AccountingDocumentKind.JOURNAL])
    assert {row["CompteNum"] for row in sample.fec_rows(files_in(tmp_path / "a.zip")[FEC])} == {"411000", "756200"}


@on_a_file
def test_last_year_is_offered_for_six_months_until_it_is_locked(app: Application, clock: FixedClock) -> None:
    prepare_with_dues(app)
    assert app.accounting.accounts().span == YEAR
    set_clock_date(clock, date(2028, 7, 1))
    assert app.accounting.accounts().span == NEXT_YEAR
    set_clock_date(clock, JANUARY)
    assert (app.accounting.accounts().span, app.accounting.accounts().years) == (YEAR, (NEXT_YEAR, YEAR))
    app.accounting.lock(YEAR.last_on)
    assert app.accounting.accounts().span == NEXT_YEAR


def test_a_period_does_not_end_before_it_begins() -> None:
    with pytest.raises(ValidationError):
        build_accounting_period(JANUARY, JUNE)


@pytest.mark.parametrize(
    ("closed_on", "last_on"), [(date(2026, 12, 31), date(2027, 5, 4)), (date(2027, 8, 31), date(2027, 11, 30))]
)
def test_tax_receipts_are_declared_in_three_months_or_early_in_may(closed_on: date, last_on: date) -> None:
    """TV-COT-06."""
    assert compute_tax_receipt_deadline(closed_on) == last_on


@on_a_file
def test_only_a_year_with_gifts_is_told_to_declare_its_receipts(app: Application) -> None:
    prepare_with_dues(app)
    assert not format_gift_declaration_reminder(app.accounting.accounts(YEAR))
    match_bank_line(app, statement(app, (JUNE, "DON", 50)), MatchKind.CLASSED, heading=BankCategory.GIFT)
    assert flat(format_gift_declaration_reminder(app.accounting.accounts(YEAR))).endswith("au plus tard le 3 mai 2028.")


def test_money_for_places_is_told_until_the_bank_brings_it_into_the_accounts(app: Application) -> None:
    prepare_with_dues(app)
    event_id = app.events.create_event(draft("Atelier", date(2027, 6, 15), guest_price=Decimal(90)))
    for name in ("Luc Roy", "Zoé Lenoir"):
        app.events.register(RegisterParticipant(event_id=event_id, name=name))
    for row in app.events.registrations(event_id):
        paid = RecordTicketPayment(
            registration_id=row.id, amount=Decimal(90), paid_on=app.today, method=PaymentMethod.CASH
        )
        app.tickets.record_payment(paid)
    assert lacking(app)[ClosingIssueKind.PLACES] == (1, 180)
    match_bank_line(
        app, statement(app, (app.today, "VERSEMENT ESPECES", 180)), MatchKind.CLASSED, heading=BankCategory.EVENT
    )
    assert ClosingIssueKind.PLACES not in lacking(app)
