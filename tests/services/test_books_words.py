"""What is said of the accounts is what they hold."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

from secretariat.application import Application
from secretariat.books.phrases import gap_words, term_words
from secretariat.books.printing.tables import tables
from secretariat.books.rows import Lack, Piece
from secretariat.books.rules.chart import Account
from secretariat.books.rules.totals import Term
from secretariat.dues.rules import PaymentMethod
from tests.documents.papers import flat
from tests.services.bank_sample import statement as bank_file
from tests.services.books_sample import YEAR, files_in, pay, statement
from tests.services.dues_sample import called, terms


def test_a_year_is_not_complete_while_nothing_was_checked_against_the_bank(app: Application) -> None:
    members = called(app)

    def lacks() -> bool:
        return Lack.NO_STATEMENT in {gap.lack for gap in app.books.accounts(YEAR).gaps}

    pay(app, members["Caillou"], 300, method=PaymentMethod.CASH)
    assert not lacks()
    pay(app, members["Brume"], 600)
    assert lacks()
    statement(app, (app.today, "VIR BRUME", 600))
    assert not lacks()


def test_what_came_in_and_what_went_out_are_not_added_up(app: Application) -> None:
    called(app)
    statement(app, (date(2027, 5, 3), "VIR INCONNU", 250), (date(2027, 5, 4), "PRLV LOYER", -900))
    accounts = app.books.accounts(YEAR)
    (gap,) = (each for each in accounts.gaps if each.lack is Lack.LINES)
    assert flat(gap_words(gap, "EUR")[1]) == "250,00 € reçus et 900,00 € dépensés, en compte d’attente"
    assert gap.amount == -sum(entry.on_account(Account.WAITING) for entry in accounts.entries) == Decimal(-650)
    assert flat(tables(accounts)[Piece.LINES].detail) == "2 lignes, dont 2 sans explication"


def test_the_file_holds_the_statements_of_its_period_as_they_came(app: Application, tmp_path: Path) -> None:
    called(app)
    sent = [bank_file(f"{day};VIR BRUME;;600,00") for day in ("15/12/2026", "15/03/2027", "15/04/2027")]
    for content in (*sent, sent[1]):
        app.bank.import_file(content, file_name="../export.csv")

    def originals(*pieces: Piece) -> list[bytes]:
        app.books.make_file(tmp_path / "a.zip", YEAR, pieces)
        held = {name: content for name, content in files_in(tmp_path / "a.zip").items() if "/" in name}
        assert all(name.count("/") == 1 for name in held)
        return list(held.values())

    assert (originals(Piece.LINES), originals(Piece.DUES)) == (sent[1:], [])
    for _step in ("an archive", "the other one", "the import of April"):
        app.undo()
    assert originals(Piece.LINES) == sent[1:2]


def test_what_is_called_for_next_year_is_told_apart(app: Application) -> None:
    pay(app, called(app)["Brume"], 600)
    app.dues.call_dues(terms(app.dues.scale_sheet().scales[0].id, called_on=app.today, year=2028))
    accounts = app.books.accounts(YEAR)
    assert [flat(term_words(accounts, accounts.total(term))[2]) for term in (Term.CALLED, Term.OWED_AFTER)] == [
        "6 appels, dont 2 100,00 € pour 2028",
        "3 adhérents, dont 2 100,00 € pour 2028",
    ]
