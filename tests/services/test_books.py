"""The entries that follow from what was recorded, what is missing, and the file of the accountant."""

from __future__ import annotations

import errno
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.association.records import Association
from secretariat.association.rules import Territory, YearKind
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Cancelled, EnvironmentFault, Invalid
from secretariat.base.progress import Progress
from secretariat.books.commands import NumberAccounts, Unlock, chosen_span
from secretariat.books.phrases import gifts_text
from secretariat.books.rows import Lack, Piece
from secretariat.books.rules.chart import Account
from secretariat.books.rules.entries import Cause
from secretariat.books.rules.periods import Span, receipts_declared_by
from secretariat.books.service import NothingHappened
from secretariat.dues.commands import AddLines, CancelDue, CancelPayment, CreditInvoice, IssueInvoices
from secretariat.dues.rules import Ending, PaymentMethod
from secretariat.dues.rules.invoices import Taxation
from secretariat.events.commands import Register
from secretariat.events.commands.tickets import NotePayment
from secretariat.members.commands import ChangeState
from secretariat.members.records import Party
from secretariat.members.rules import State
from tests.documents.papers import flat
from tests.helpers.reading import pages_of
from tests.helpers.tables import assert_undoable, tables_of
from tests.services import books_sample as sample
from tests.services.books_sample import FEC, NEXT_YEAR, YEAR, explain, files_in, go_to, pay, registered, statement
from tests.services.dues_sample import called, terms
from tests.services.test_events import draft

pytestmark = pytest.mark.both_databases

JUNE, JANUARY = date(2027, 6, 1), date(2028, 1, 12)
on_a_file = pytest.mark.parametrize("target", ["sqlite"], indirect=True)


def moves(app: Application, span: Span = YEAR, *causes: Cause) -> list[dict[str, Decimal]]:
    """The entries beside the calls, or those of some causes: debits less credits by the first digits of accounts."""
    entries = app.books.accounts(span).entries
    return [
        {post.account[:4]: entry.on_account(post.account) for post, _amount in entry.amounts}
        for entry in entries
        if (entry.cause in causes if causes else entry.cause not in (Cause.CALLED, Cause.OPENING))
    ]


def totals(app: Application, span: Span = YEAR) -> list[Decimal]:
    found = app.books.accounts(span).totals
    assert [each.difference for each in found] == [0] * 5
    return [each.amount for each in found]


def lacking(app: Application, span: Span = YEAR) -> dict[Lack, tuple[int, object]]:
    return {gap.lack: (gap.count, gap.amount or gap.days) for gap in app.books.accounts(span).gaps}


def cheque(app: Application, party_id: int, amount: int) -> int:
    return pay(app, party_id, amount, method=PaymentMethod.CHEQUE, deposit_from=app.today)


def test_calls_transfers_cheques_their_slip_and_a_bounce_are_the_usual_entries(
    app: Application, clock: FixedClock
) -> None:
    """Domain 5.1."""
    members = called(app)
    pay(app, members["Nacelle"], 1000)
    first, second = cheque(app, members["Brume"], 600), cheque(app, members["Caillou"], 300)
    go_to(clock, date(2027, 6, 3))
    slip_id = app.dues.make_slip((first, second)).id
    explain(app, statement(app, (date(2027, 6, 3), "REMISE", 900)), MatchKind.SLIP, slip_id=slip_id)
    go_to(clock, JANUARY)
    version = next(row.version for row in app.dues.payments() if row.id == second)
    app.dues.cancel_payment(CancelPayment(id=second, version=version, reason="Impayé", ending=Ending.BOUNCED))
    assert moves(app, YEAR, Cause.CALLED) == [{"4110": amount, "7560": -amount} for amount in (600, 300, 1200)]
    assert moves(app) == [
        {"5120": 1000, "4110": -1000},
        {"5112": 600, "4110": -600},
        {"5112": 300, "4110": -300},
        {"5120": 900, "5112": -900},
    ]
    assert moves(app, NEXT_YEAR, Cause.OPENING, Cause.RETURNED) == [
        {"4110": 200, "8900": -200},
        {"4110": 300, "5120": -300},
    ]
    assert (totals(app), totals(app, NEXT_YEAR)) == ([0, 2100, 1900, 0, 200], [200, 0, -300, 0, 500])


@on_a_file
def test_dues_called_in_december_are_income_in_january_and_an_advance_waits_for_them(
    app: Application, clock: FixedClock
) -> None:
    members = called(app)
    pay(app, members["Caillou"], 350, keep_credit=True)
    pay(app, None, 25, payer="SARL Untel", method=PaymentMethod.CASH)
    assert moves(app) == [{"5120": 350, "4110": -300, "4191": -50}, {"5300": 25, "4710": -25}]
    assert totals(app) == [0, 2100, 375, 75, 1800]
    go_to(clock, date(2027, 12, 10))
    app.dues.call_dues(terms(1, year=2028, called_on=app.today))
    assert moves(app, YEAR, Cause.CALLED)[-1] == {"4110": 1200, "4870": -1200}
    assert moves(app, YEAR, Cause.MOVED) == [{"4191": 50, "4110": -50}]
    assert moves(app, NEXT_YEAR) == [{"4870": amount, "7560": -amount} for amount in (600, 300, 1200)]
    assert totals(app) == [0, 4200, 375, 25, 3850]


@on_a_file
def test_what_is_paid_in_december_for_a_call_of_january_was_an_advance(app: Application, clock: FixedClock) -> None:
    members = called(app)
    go_to(clock, JANUARY)
    app.dues.call_dues(terms(1, year=2028, called_on=date(2028, 1, 4)))
    pay(app, members["Caillou"], 600, date(2027, 12, 28))
    assert (totals(app), totals(app, NEXT_YEAR)) == ([0, 2100, 600, 300, 1800], [1800, 2100, 0, -300, 3600])


@on_a_file
def test_tv_cot_03_tax_is_collected_when_it_is_added_or_invoiced_and_goes_with_its_due(
    app: Application, clock: FixedClock
) -> None:
    members = called(app)
    registered(app)
    (brume,), (caillou,) = app.dues.dues_of(members["Brume"]), app.dues.dues_of(members["Caillou"])
    app.dues.add_lines(AddLines(id=brume.id, version=brume.version, vat_rate=Decimal(20)))
    _same, invoice = app.dues.issue_invoices(IssueInvoices(due_ids=(brume.id, caillou.id), taxation=Taxation.VAT))
    assert moves(app) == [{"4110": 120, "4457": -120}, {"7560": 50, "4457": -50}]
    go_to(clock, JANUARY)
    app.dues.credit_invoice(CreditInvoice(id=invoice, reason="Erreur"))
    app.dues.cancel_due(CancelDue(id=caillou.id, version=app.dues.dues_of(members["Caillou"])[0].version, reason="Fin"))
    assert moves(app, NEXT_YEAR) == [{"7560": 250, "4457": 50, "4110": -300}]
    assert [len(app.books.accounts(span).invoices) for span in (YEAR, NEXT_YEAR)] == [2, 1]


def test_a_bank_line_is_where_it_was_classed_else_waits_and_is_not_counted_beside_its_payment(app: Application) -> None:
    payment = pay(app, called(app)["Caillou"], 300)
    last = statement(app, (JUNE, "VIR CAILLOU", 300), (JUNE, "REGION", 5000), (JUNE, "FRAIS", "-12.90"), (JUNE, "?", 7))
    explain(app, last - 3, MatchKind.PAYMENT, payment_id=payment)
    explain(app, last - 2, MatchKind.CLASSED, heading=Heading.GRANT)
    explain(app, last - 1, MatchKind.CLASSED, heading=Heading.FEES)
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
    members = called(app)
    slipped, alone = cheque(app, members["Brume"], 600), cheque(app, members["Caillou"], 300)
    pay(app, members["Nacelle"], 200, method=PaymentMethod.CARD)
    said = (
        ("REMISE", 600, MatchKind.SLIP, {"slip_id": app.dues.make_slip((slipped,)).id}),
        ("CHEQUE", 300, MatchKind.PAYMENT, {"payment_id": alone}),
        ("VIR NACELLE", 1100, MatchKind.PAYMENT, {"party_id": members["Nacelle"]}),
        ("VIR HELLOASSO", 200, MatchKind.CLASSED, {"heading": Heading.TRANSFER}),
        ("CHEQUE IMPAYE", -600, MatchKind.BOUNCE, {"payment_id": slipped}),
    )
    last = statement(app, *((JUNE, text, amount) for text, amount, _kind, _more in said))
    for line_id, (_text, _amount, kind, more) in enumerate(said, start=last - 4):
        explain(app, line_id, kind, **more)
    entries = app.books.accounts(YEAR).entries
    balances = {account: sum(entry.on_account(account) for entry in entries) for account in Account}
    assert {account: amount for account, amount in balances.items() if amount} == {
        Account.BANK: 1600,
        Account.MEMBERS: 600,
        Account.ADVANCES: -100,
        Account.DUES: -2100,
    }


def test_a_payment_that_is_refunded_although_no_line_takes_it_out_is_told(app: Application) -> None:
    payment_id = pay(app, called(app)["Brume"], 600)
    explain(app, statement(app, (JUNE, "VIR BRUME", 600)), MatchKind.PAYMENT, payment_id=payment_id)
    assert Lack.GONE_BACK not in lacking(app)
    version = app.dues.payments()[0].version
    app.dues.cancel_payment(CancelPayment(id=payment_id, version=version, reason="Doublon", ending=Ending.REFUNDED))
    assert lacking(app)[Lack.GONE_BACK] == (1, 600)
    explain(app, statement(app, (JUNE, "VIR EMIS BRUME", -600)), MatchKind.REFUND, payment_id=payment_id)
    assert Lack.GONE_BACK not in lacking(app)


def test_what_is_missing_is_told_until_it_is_seen_to(app: Application, clock: FixedClock) -> None:
    members = called(app)
    assert lacking(app) == {}, "without any money, no statement is missing"
    app.dues.make_slip((cheque(app, members["Brume"], 600),))
    assert lacking(app).keys() == {Lack.NO_STATEMENT}
    waiting = cheque(app, members["Nacelle"], 1200)
    pay(app, None, 25, payer="SARL Untel")
    app.members.change_state(ChangeState(party_id=members["Caillou"], state=State.RESIGNED, since=JUNE))
    go_to(clock, JANUARY)
    statement(app, (date(2027, 1, 4), "VIR INCONNU", 45), (date(2027, 12, 23), "CHEQUE IMPAYÉ 123", -600))
    assert lacking(app) == {
        Lack.STATEMENT: (1, (date(2027, 12, 24), YEAR.last_on)),
        Lack.CHEQUES: (1, 1200),
        Lack.BOUNCES: (1, 600),
        Lack.LINES: (1, 45),
        Lack.SLIPS: (1, 600),
        Lack.CREDITS: (1, 25),
        Lack.LEFT: (1, 300),
        Lack.UNSEEN: (1, 25),
    }
    app.books.lock(YEAR.last_on)
    before = app.books.accounts(YEAR).entries
    last = statement(app, (date(2027, 12, 28), "FRAIS", -3), (JANUARY, "REMISE", 1200))
    explain(app, last, MatchKind.PAYMENT, payment_id=waiting)
    assert lacking(app).keys() & {Lack.STATEMENT, Lack.CHEQUES, Lack.LATE_LINES} == {Lack.LATE_LINES}
    assert app.books.accounts(YEAR).entries == before
    app.books.unlock(Unlock(first_on=YEAR.first_on, reason="Le relevé de décembre"))
    assert (lacking(app)[Lack.LINES], Lack.LATE_LINES in lacking(app)) == ((2, 42), False)


@on_a_file
def test_the_payments_of_the_file_add_up_one_line_for_each_due_and_the_cancelled_ones_apart(
    app: Application, tmp_path: Path
) -> None:
    """DUES-14: cancelled payments were in the sum, and a payment over two years was one line without a number."""
    members = called(app)
    app.dues.call_dues(terms(1, year=2028, called_on=JUNE))
    pay(app, members["Brume"], 50)
    app.undo()
    pay(app, members["Caillou"], "450.50")
    app.books.make_file(tmp_path / "a.zip", YEAR)
    files = files_in(tmp_path / "a.zip")
    rows, total, below = sample.sheet_rows(files["Paiements reçus.xlsx"])
    assert [(row["N°"], row["Année"], row["Montant"], row["Annulé, non compté"]) for row in rows] == [
        ("0002", "2027", 300, ""),
        ("0002", "2028", 150.5, ""),
        ("0001", "", 0, 50),
    ]
    assert total["Montant"] == 450.5
    paper = flat(pages_of(files["Reste dû au 31 décembre 2027.pdf"]))
    for text in (flat(below), paper):
        assert "du 1er janvier au 31 décembre 2027 ; établi le 1er juin 2027" in text
        assert "provisoires" in text
    assert "Total 3 749,50 €" in paper


@on_a_file
def test_there_is_a_fec_of_a_whole_year_with_a_siren_and_else_a_workbook(app: Application, tmp_path: Path) -> None:
    called(app)

    def journal(span: Span) -> str:
        return app.books.make_file(tmp_path / "a.zip", span, [Piece.JOURNAL]).names[1]

    assert journal(YEAR) == "Journal des écritures.xlsx"
    registered(app)
    assert (journal(YEAR), journal(Span.of_months(YEAR.first_on, 3))) == (FEC, "Journal des écritures.xlsx")
    with app.store.write("From September") as unit:
        unit.get(Association, 1).year_kind, unit.get(Association, 1).year_start_month = YearKind.FIXED, 9
    assert journal(app.books.accounts().span) == "751437872FEC20270831.txt"
    assert list(files_in(tmp_path / "a.zip")) == ["0 Synthèse.pdf", "751437872FEC20270831.txt"]


@on_a_file
def test_new_caledonia_has_no_fec_and_no_decimals(app: Application, tmp_path: Path) -> None:
    members = called(app, currency="XPF")
    registered(app)
    with app.store.write("Nouméa") as unit:
        unit.get(Association, 1).territory = Territory.CALEDONIE
    pay(app, members["Nacelle"], 1000)
    app.books.make_file(tmp_path / "a.zip", YEAR)
    files = files_in(tmp_path / "a.zip")
    assert sample.sheet_rows(files["Journal des écritures.xlsx"])[1]["Débit"] == 3100
    assert not any(name.endswith(".txt") for name in files)
    first = flat(pages_of(files["0 Synthèse.pdf"]))
    assert ("2 100 FCFP" in first, ",00" in first, "€" in first) == (True, False, False)
    (tmp_path / "a.xlsx").write_bytes(files["Paiements reçus.xlsx"])
    assert b'<xf numFmtId="4"' not in files_in(tmp_path / "a.xlsx")["xl/styles.xml"], "Excel’s format with decimals"


def test_made_again_it_is_the_same_file_until_it_is_unlocked(
    app: Application, clock: FixedClock, tmp_path: Path
) -> None:
    members = called(app)

    def made(name: str) -> bytes:
        app.books.make_file(tmp_path / name, YEAR)
        return (tmp_path / name).read_bytes()

    def is_outdated() -> bool:
        given = app.books.accounts(YEAR).given
        assert given is not None
        return given.is_outdated

    provisional = made("a.zip")
    go_to(clock, JANUARY)
    assert made("b.zip") != provisional
    pay(app, members["Brume"], 600, JUNE)
    assert is_outdated()
    given = made("c.zip")
    assert (app.books.locked_until(), is_outdated()) == (None, False), "nothing locks by itself"
    go_to(clock, date(2028, 1, 20))
    before = tables_of(app.store)
    assert (made("d.zip"), tables_of(app.store)) == (given, before)
    app.books.lock(YEAR.last_on)
    pay(app, members["Caillou"], 300)
    with app.store.write("Renamed") as unit:
        unit.get(Party, members["Brume"]).name = "Brume & Cie"
    assert (made("e.zip"), is_outdated()) == (given, False)
    app.books.unlock(Unlock(first_on=YEAR.first_on, reason="Un oubli"))
    assert is_outdated()
    assert made("f.zip") != given
    assert not is_outdated()


@on_a_file
def test_stopped_or_refused_by_the_disk_it_leaves_no_half_file_and_no_trace(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    called(app)
    folder, before, progress = tmp_path / "clé", tables_of(app.store), Progress()
    folder.mkdir()
    (folder / "a.zip").write_bytes(b"before")
    progress.cancel()
    with pytest.raises(Cancelled):
        app.books.make_file(folder / "a.zip", YEAR, progress=progress)
    with pytest.raises(NothingHappened):
        app.books.make_file(folder / "a.zip", Span.of_months(date(2025, 1, 1), 12))

    def full(*_anything: object) -> None:
        raise OSError(errno.ENOSPC, "full")

    for place in ("pathlib.Path.write_bytes", "secretariat.interchange.writers.write_xlsx"):
        with monkeypatch.context() as patch, pytest.raises(EnvironmentFault, match=r"a\.zip"):
            patch.setattr(place, full)
            app.books.make_file(folder / "a.zip", YEAR)
    assert {path.name: path.read_bytes() for path in folder.iterdir()} == {"a.zip": b"before"}
    assert tables_of(app.store) == before


def test_the_accountant_gives_accounts_other_numbers(app: Application, tmp_path: Path) -> None:
    called(app)
    registered(app)
    with pytest.raises(Invalid) as refused:
        NumberAccounts(numbers={Account.DUES: "COTIS", Account.BANK: "", Account.MEMBERS: "411ADH"})
    assert set(refused.value.errors) == {"756000", "512000"}
    assert_undoable(app, lambda: app.books.number_accounts(NumberAccounts(numbers={Account.DUES: "756 200"})))
    app.books.make_file(tmp_path / "a.zip", YEAR, [Piece.JOURNAL])
    assert {row["CompteNum"] for row in sample.fec_rows(files_in(tmp_path / "a.zip")[FEC])} == {"411000", "756200"}


@on_a_file
def test_last_year_is_offered_for_six_months_until_it_is_locked(app: Application, clock: FixedClock) -> None:
    called(app)
    assert app.books.accounts().span == YEAR
    go_to(clock, date(2028, 7, 1))
    assert app.books.accounts().span == NEXT_YEAR
    go_to(clock, JANUARY)
    assert (app.books.accounts().span, app.books.accounts().years) == (YEAR, (NEXT_YEAR, YEAR))
    app.books.lock(YEAR.last_on)
    assert app.books.accounts().span == NEXT_YEAR


def test_a_period_does_not_end_before_it_begins() -> None:
    with pytest.raises(Invalid):
        chosen_span(JANUARY, JUNE)


@pytest.mark.parametrize(
    ("closed_on", "last_on"), [(date(2026, 12, 31), date(2027, 5, 4)), (date(2027, 8, 31), date(2027, 11, 30))]
)
def test_tax_receipts_are_declared_in_three_months_or_early_in_may(closed_on: date, last_on: date) -> None:
    """TV-COT-06."""
    assert receipts_declared_by(closed_on) == last_on


@on_a_file
def test_only_a_year_with_gifts_is_told_to_declare_its_receipts(app: Application) -> None:
    called(app)
    assert not gifts_text(app.books.accounts(YEAR))
    explain(app, statement(app, (JUNE, "DON", 50)), MatchKind.CLASSED, heading=Heading.GIFT)
    assert flat(gifts_text(app.books.accounts(YEAR))).endswith("au plus tard le 3 mai 2028.")


def test_money_for_places_is_told_until_the_bank_brings_it_into_the_accounts(app: Application) -> None:
    called(app)
    event_id = app.events.create_event(draft("Atelier", date(2027, 6, 15), guest_price=Decimal(90)))
    for name in ("Luc Roy", "Zoé Lenoir"):
        app.events.register(Register(event_id=event_id, name=name))
    for row in app.events.registrations(event_id):
        paid = NotePayment(registration_id=row.id, amount=Decimal(90), paid_on=app.today, method=PaymentMethod.CASH)
        app.tickets.note_payment(paid)
    assert lacking(app)[Lack.PLACES] == (1, 180)
    explain(app, statement(app, (app.today, "VERSEMENT ESPECES", 180)), MatchKind.CLASSED, heading=Heading.EVENT)
    assert Lack.PLACES not in lacking(app)
