"""Test the page « Opérations » in the window of a new club."""

from __future__ import annotations

from datetime import date, time, timedelta
from decimal import Decimal
from pathlib import Path
from unittest.mock import Mock

import pytest
from PySide6.QtCore import QUrl
from PySide6.QtGui import QDesktopServices
from PySide6.QtWidgets import QAbstractButton

from secretariat.core.clock import FixedClock
from secretariat.features.accounts_tab.transaction_routes import (
    AccountListRoute,
    FinanceCategoriesRoute,
    NewReceivableRoute,
    ReceivablesRoute,
)
from secretariat.features.association.queries import load_association, load_enabled_features
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.events.commands.events import CreateEvent
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.commands import SaveReceivable, SaveTransaction, SplitDraft
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.routes import NewTransactionRoute, TransactionsRoute
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rules.kinds import (
    AccountingBasis,
    AccountKind,
    AdjustmentKind,
    BookFigure,
    CategoryKey,
    CategoryKind,
    PaymentMethod,
)
from secretariat.features.ledger.ui.shared.payment_means_picker import NewPaymentMeansDialog, PaymentMeansPicker
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rules.members import PartyKind
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.dialogs.form import FormDialog
from tests.helpers.backdating import on_day
from tests.helpers.club_year import settle_debt
from tests.helpers.services.bank_sample import class_line
from tests.helpers.services.grants import granted
from tests.helpers.ui.book_driver import TODAY, BookDriver, show_book
from tests.helpers.ui.money_received import fill_payment, save_payment
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.treasurer_driver import labels, morning
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.usefixtures("no_stray_windows")


@pytest.fixture
def book(window: MainWindow, user: SimulatedUser, home: Path) -> BookDriver:
    return BookDriver(window, user, home)


def get_category_id(book: BookDriver, key: CategoryKey) -> int:
    return next(row.id for row in book.app.ledger.categories() if row.key is key)


def add_rent(book: BookDriver, amount: int, label: str = "Salle", on: date = TODAY) -> None:
    split = SplitDraft(Decimal(-amount), category_id=get_category_id(book, CategoryKey.RENT))
    book.app.ledger.save_transaction(SaveTransaction(paid_on=on, splits=(split,), description=label))
    settle(book.window)


def add_alice(book: BookDriver) -> None:
    member = AddMember(kind=PartyKind.PERSON, first_name="Alice", last_name="Martin", category_id=book.rates["Normal"])
    book.app.members.add_member(member)
    settle(book.window)


@pytest.mark.quick
def test_an_expense_is_entered_by_keyboard_corrected_deleted_and_restored_by_undo(book: BookDriver) -> None:
    book.user.press("Ctrl+N")

    # Date, amount, label, then the first letters of the category and of the account.
    for text in ("12/03", "600", "Location", "Loy", "B"):
        book.user.type(text)
        book.user.press("Return")
    assert book.lines("date", "label", "category", "account", "expense") == [
        "12/03/2027 Location Loyers et salles Banque 600"
    ]
    assert book.balances() == "−600 · 0"
    assert book.form.value("paid_on") == date(2027, 3, 12)
    assert book.form.value("amount") is None

    book.user.press("Esc", "F2")
    book.save(amount="650")
    assert book.lines("expense") == ["650"]

    book.user.press("Del")
    assert book.lines("expense") == []

    book.user.press("Ctrl+Z")
    assert book.lines("expense") == ["650"]


def test_opening_balances_are_asked_for_until_given_and_are_one_undo_step(book: BookDriver) -> None:
    book.click(book.page.opening_button)
    book.save()
    assert book.form.invalid_keys() == ("balance_1",)
    assert book.form.fields["balance_1"].control.hasFocus()

    book.form.focus("opened_on")
    for text in ("01/09/2026", "1200", "45", "3000"):
        book.user.type(text)
        book.user.press("Return")
    assert book.balances() == "1200 · 3000 · 45"
    assert not book.page.opening_strip.isVisible()
    assert {row.opened_on for row in book.app.ledger.accounts()} == {date(2026, 9, 1), None}

    book.user.press("Ctrl+Z")
    assert book.balances() == "0 · 0"
    assert book.page.opening_strip.isVisible()


def test_ticking_updates_the_cleared_balance_and_each_side_of_a_transfer_is_ticked_separately(book: BookDriver) -> None:
    add_rent(book, 600)
    book.record(book.page.transfer_button, amount="300")
    assert book.lines("label", "category", "account", "income")[0] == "Dépôt d’espèces Dépôt de 300 Caisse → Banque –"

    show_book(book.window, TransactionsRoute(TransactionFilter(account_id=1)))
    assert book.footer().startswith("Solde vérifié : 0 · Entrées : 300 · Sorties : 600")

    # Space ticks the selected line.
    book.select("Dépôt")
    book.user.press("Space")
    assert book.footer().startswith("Solde vérifié : 300 ")

    # A click in the last column ticks the rent, and undo unticks it.
    table = book.page.transactions.list.table
    model = book.page.transactions.list.model
    book.user.click(table.viewport(), table.visualRect(model.index(1, model.columnCount() - 1)).center())
    assert book.footer().startswith("Solde vérifié : −300 ")

    book.user.press("Ctrl+Z")
    assert [book.page.transactions.is_ticked(row) for row in model.shown_rows()] == [True, False]

    # The transfer was ticked on the bank's side only.
    cash_id = next(row.id for row in book.page.book.accounts if row.name == "Caisse")
    show_book(book.window, TransactionsRoute(TransactionFilter(account_id=cash_id)))
    assert book.footer().startswith("Solde vérifié : 0 ")


def test_a_members_money_pays_her_dues_only_if_chosen_and_the_rest_needs_a_category(book: BookDriver) -> None:
    add_alice(book)
    book.click(book.page.income_button)
    form = fill_payment(book.window, "100", name="martin alice")
    form.name.accept_text()
    form.update_hints()

    # None of the money goes to her due yet.
    assert form.read_entry().split_own_amount(form.cache).parts == {}

    # Without the line of the income, her due is paid first, and the remaining 60 can be given.
    form.income.remove.click()
    form.income_link.click()
    form.income.category.set_value(None)
    assert form.income.field.message == "60,00\xa0€"
    form.submit()
    assert form.income.field.state == "error"

    save_payment(book.window, category="Dons")
    assert book.lines("label", "category", "income") == ["Alice Martin Cotisations, Dons 100"]
    assert book.page.book.owed == ()
    assert book.balances() == "0 · 0 · 100"
    assert book.app.dues.undeposited_cheques().total == 100


def test_a_cheque_requires_a_payer_name_and_accepts_one_without_a_record(book: BookDriver) -> None:
    book.click(book.page.income_button)
    form = fill_payment(book.window, "200", category="Dons", method="cheque")

    form.submit()
    assert form.fields[form.name].state == "error"
    assert "chèque" in form.fields[form.name].message

    save_payment(book.window, name="Jeanne Moreau", number="123")
    (row,) = book.app.ledger.transactions(TransactionFilter())
    assert (row.party_id, row.name, row.cheque_number, row.account) == (
        None,
        "Jeanne Moreau",
        "123",
        "Chèques à encaisser",
    )


def test_a_claim_is_offered_in_the_expense_form_paid_from_the_receivables_list_and_owed_again_if_underpaid(
    book: BookDriver,
) -> None:
    show_book(book.window, NewReceivableRoute())
    book.save(amount="36", party_id="Paul", description="Essence", category_id="Déplacements")
    assert book.footer() == "1 ligne · À recevoir : 0 · À payer : 36"

    # The expense form offers the claim for the same amount.
    book.click(book.page.expense_button)
    book.fill(amount="36")
    assert book.form.fields["receivable_id"].isVisible()
    book.page.transactions.pane.form().discard_and_close()

    # Paying the claim moves it from the receivables to the transactions.
    show_book(book.window, ReceivablesRoute())
    book.select("Essence")
    book.user.press("Return", "Ctrl+Return")
    assert book.lines("label") == []
    show_book(book.window)
    assert book.lines("label", "category", "expense") == ["Essence · Paul Déplacements 36"]

    # Lowering the payment leaves the difference owed.
    book.run_action("Essence", "Modifier")
    book.save(amount="30")
    assert [row.balance for row in book.page.book.owed] == [30 - 36]


def test_an_expense_is_split_for_an_event_with_a_new_category_and_a_receipt(
    book: BookDriver, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    event = CreateEvent(title="Concert", starts_on=TODAY, starts=time(20), ends_on=TODAY, ends=time(22))
    event_id = book.app.events.create_event(event)
    scan = home / "ticket.jpg"
    opened = list[QUrl]()
    scan.write_bytes(b"scan")
    book.window.context.ask_open = lambda *_given: scan

    def open_url(url: QUrl) -> bool:
        opened.append(url)
        return True

    monkeypatch.setattr(QDesktopServices, "openUrl", open_url)

    book.click(book.page.expense_button)
    form = book.form

    # The entry "+" opens the form of a new category.
    book.fill(amount="100", category_id="+")
    book.save(name="Partitions")
    form.window().activateWindow()
    form.more.click()
    form.split_button.click()
    form.fields["receipt"].control.click()

    # A part cannot exceed the whole amount.
    book.save(category_1="Réceptions", amount_1="130", part="Concert")
    assert form.invalid_keys() == ("amount",)

    book.save(amount_1="30")
    (row,) = book.app.ledger.transactions(TransactionFilter(event_id=event_id))
    assert [(split.destination, split.amount) for split in row.splits] == [("Partitions", -70), ("Réceptions", -30)]

    # A correction keeps the parts and the receipt.
    book.run_action("Partitions", "Modifier")
    book.save(description="Courses")
    (corrected,) = book.app.ledger.transactions(TransactionFilter(event_id=event_id))
    assert corrected.splits == row.splits
    assert corrected.description == "Courses"

    book.run_action("Courses", "Ouvrir le justificatif")
    assert Path(opened[0].toLocalFile()).read_bytes() == b"scan"


def test_an_expense_of_an_event_takes_the_usual_five_fields_and_names_its_event(book: BookDriver) -> None:
    event = CreateEvent(title="Concert", starts_on=TODAY, starts=time(20), ends_on=TODAY, ends=time(22))
    chosen = TransactionFilter(event_id=book.app.events.create_event(event))
    book.window.resize(1366, 700)
    settle(book.window)

    show_book(book.window, NewTransactionRoute(chosen))
    assert "Concert" in labels(book.form)
    assert not book.page.transactions.pane.form().record.visibleRegion().isEmpty()

    for text in ("12/03", "58", "Buffet", "Loy", "B"):
        book.user.type(text)
        book.user.press("Return")
    assert len(book.app.ledger.transactions(chosen)) == 1
    assert "Concert" in labels(book.form)

    book.user.press("Esc")
    book.click(book.page.expense_button)
    assert "Concert" not in labels(book.form)

    book.user.press("Esc")
    book.select("Buffet")
    assert "Concert" in labels(book.page.transactions.inspector)


def test_a_report_figure_lists_its_transactions_under_removable_filter_chips(book: BookDriver) -> None:
    add_alice(book)
    add_rent(book, 15)
    add_rent(book, 7, on=date(2026, 5, 1))
    assert book.lines("expense") == ["15"]

    year = {"first_on": date(2026, 9, 1), "last_on": date(2027, 8, 31)}
    result = TransactionFilter(**year, basis=AccountingBasis.ACCRUAL, figure=BookFigure.RESULT)
    show_book(book.window, TransactionsRoute(result, "Résultat"))
    assert book.footer() == "2 lignes · Recettes : 40 · Dépenses : 15 · Différence : 25"

    chips = book.page.transactions.list.chips
    chips.chip("other").removed.emit()
    settle(book.window)
    assert book.footer() == "1 ligne · Total : 15"
    assert not chips.chip("other").isVisible()

    show_book(book.window, TransactionsRoute(TransactionFilter(**year, account_id=1, figure=BookFigure.BALANCE)))
    assert book.footer() == "2 lignes · Solde final : −22"  # both rents: 15 + 7

    chips.chip("year").removed.emit()
    settle(book.window)
    assert book.lines("expense") == ["15", "7"]


def test_an_expense_of_another_year_is_shown_once_saved(book: BookDriver) -> None:
    book.record(book.page.expense_button, paid_on="10/08/2026", amount="5", category_id="Assurance")
    assert book.lines("date") == ["10/08/2026"]


def test_collected_vat_is_paid_from_the_receivables_list(book: BookDriver) -> None:
    services = get_category_id(book, CategoryKey.SERVICES)
    sale = SaveReceivable(
        called_on=TODAY, amount=Decimal(100), category_id=services, description="Stage", counterparty="X"
    )
    sale_id = book.app.ledger.save_receivable(sale)
    with book.app.store.write("TVA") as unit:
        unit.add(
            ReceivableAdjustment(receivable_id=sale_id, kind=AdjustmentKind.VAT, amount=Decimal(20), noted_on=TODAY)
        )

    show_book(book.window, ReceivablesRoute())
    book.run_action("Stage", "Saisir un paiement")
    save_payment(book.window, method="transfer")

    book.run_action("TVA", "Saisir un paiement")
    book.save()
    assert book.lines("label") == []
    assert book.balances() == "100 · 0"


def test_an_account_is_closed_only_when_empty_and_the_form_omits_closed_accounts_and_hidden_categories(
    book: BookDriver,
) -> None:
    show_book(book.window, AccountListRoute())
    for name, balance in (("Livret A", "50"), ("Livret B", "0")):
        book.user.press("Ctrl+N")
        book.save(name=name, opening_balance=balance, opened_on="01/01")
        book.run_action(name, "Clôturer")
    assert [row.name for row in book.page.book.accounts if row.is_closed] == ["Livret B"]

    show_book(book.window, FinanceCategoriesRoute())
    book.run_action("Assurance", "Masquer")

    show_book(book.window, NewTransactionRoute(kind=CategoryKind.EXPENSE))
    assert book.form.fields["category_id"].control.findText("Assurance") == -1
    assert book.form.fields["account_id"].control.findText("Livret B") == -1


def test_the_search_finds_the_forms_the_balances_and_a_transaction_by_its_label(book: BookDriver) -> None:
    add_rent(book, 600, "Location du gymnase")
    expected = {
        "dépense": "Nouvelle dépense",
        "recette": "Nouvelle recette",
        "virement": "Virement entre vos comptes",
        "solde banque": "Soldes des comptes",
        "note de frais": "Note de frais ou facture à payer",
        "gymnase": "Location du gymnase",
    }

    for query, title in expected.items():
        book.window.find_everywhere(query)
        book.user.wait(600)
        assert book.window.search_palette.results_view.sections[0].hits[0].title.text == title

    # With a second transaction in the book, opening the last hit must list only the one found.
    add_rent(book, 5)
    book.user.press("Return")
    assert book.lines("label") == ["Location du gymnase"]


def test_with_the_tab_disabled_shortcuts_skip_it_and_its_route_shows_a_notice(book: BookDriver) -> None:
    book.user.press("Ctrl+1", "Ctrl+4")
    assert book.window.page_key == "transactions"

    book.app.association.set_feature_enabled("accounts_tab", False)
    settle(book.window)
    book.user.press("Ctrl+4")
    assert book.window.header.tab("events").isChecked()

    book.window.go_to(TransactionsRoute())
    assert "désactivée" in labels(book.window.overlay.notice)


def test_the_footer_shows_an_early_renewal_as_received_in_advance_like_the_report(book: BookDriver) -> None:
    add_alice(book)
    book.app.dues.enrol(year=2027)
    for due in book.app.ledger.receivables(ReceivableFilter()):
        settle_debt(book.app, due.id, "40", TODAY, party_id=due.party_id, is_another=True)
    add_rent(book, 10)

    assert book.footer() == "3 lignes · Recettes : 40 · Dépenses : 10 · Différence : 30 · Reçu d’avance : 40"
    assert book.app.ledger.report(2026).result == 40 - 10

    with on_day(book.app, date(2027, 9, 5)):
        add_rent(book, 15, on=book.app.today)
        book.window.go_to(TransactionsRoute(TransactionFilter(first_on=date(2027, 9, 1))))
        settle(book.window)
        assert book.footer() == (
            "1 ligne · Recettes : 40 · Dépenses : 15 · Différence : 25 · Reçu d’avance : 40 au début, 0 à la fin"
        )
        assert book.app.ledger.report(2027).result == 40 - 15


def test_dues_of_the_next_season_are_not_listed_as_receivable_before_it_starts(book: BookDriver) -> None:
    add_alice(book)
    season = book.app.association.period()
    book.app.dues.enrol(year=season.year + 1)
    settle(book.window)

    show_book(book.window, ReceivablesRoute())
    assert len(book.lines("label")) == 1


def test_a_refund_by_cheque_is_limited_to_its_expense_lowers_it_and_awaits_a_slip(book: BookDriver) -> None:
    add_rent(book, 100)
    book.run_action("Salle", "Enregistrer un remboursement")
    book.save(amount="140", account_id="Chèques", cheque_number="123")
    assert book.form.invalid_keys() == ("amount",)

    book.save(amount="40")
    report = book.app.ledger.report()
    assert report.income == 0
    assert report.expenses == 100 - 40
    assert book.app.dues.undeposited_cheques().total == 40


def test_the_same_refund_is_recorded_again_once_confirmed(book: BookDriver) -> None:
    add_rent(book, 100)
    rent = book.select("Salle").transaction
    questions: list[str] = []

    def confirm(_parent: object, title: str, *_more: object, **_options: object) -> bool:
        questions.append(title)
        return True

    book.window.context.ask = confirm

    # Only the second, identical refund asks for confirmation.
    for _time in range(2):
        book.page.transactions.start_refund(rent)
        settle(book.window)
        book.save(amount="10")

    assert len(questions) == 1
    assert book.app.ledger.report().expenses == 100 - 2 * 10


def test_a_claim_holds_its_receipt_and_is_waived(book: BookDriver, home: Path) -> None:
    scan = home / "ticket.jpg"
    scan.write_bytes(b"scan")
    book.window.context.ask_open = lambda *_given: scan

    show_book(book.window, NewReceivableRoute())
    book.form.fields["receipt"].control.click()
    book.fill(amount="36", party_id="Paul", description="Essence")

    # The category picker completes what is typed, and does not offer the write-offs.
    book.form.focus("category_id")
    book.user.type("dep")
    picker = book.form.fields["category_id"].control
    assert picker.currentText() == "Déplacements"
    assert picker.findText("Impayés abandonnés") == -1

    # The receipt is saved with the claim.
    book.save()
    assert book.app.ledger.receipt(book.select("Essence").id, is_receivable=True).content == b"scan"

    # A waived claim counts as an expense and as a gift.
    book.run_action("Essence", "Transformer en don")
    book.save()
    show_book(book.window)
    assert book.lines("account", "income", "expense") == ["Abandon de frais 36 36"]


def add_travel_claim(book: BookDriver, *, party_id: int | None = None, counterparty: str = "") -> None:
    category = next(row for row in book.app.ledger.categories() if row.name == "Déplacements")
    claim = SaveReceivable(
        called_on=book.app.today,
        amount=Decimal(-90),
        category_id=category.id,
        description="Trajet",
        party_id=party_id,
        counterparty=counterparty,
    )
    book.app.ledger.save_receivable(claim)
    show_book(book.window, ReceivablesRoute())


def test_the_action_that_waives_a_claim_calls_a_person_of_the_directory_a_volunteer(book: BookDriver) -> None:
    add_alice(book)
    add_travel_claim(book, party_id=book.app.overview.rows()[0].id)

    book.run_action("Trajet", "Le bénévole y renonce")
    book.save()

    show_book(book.window)
    assert book.lines("account", "income", "expense") == ["Abandon de frais 90 90"]


def test_the_action_that_waives_a_claim_speaks_of_a_gift_for_a_creditor_without_a_record(book: BookDriver) -> None:
    add_alice(book)
    add_travel_claim(book, counterparty="Cars Martin")

    book.run_action("Trajet", "Transformer en don")
    book.save()

    show_book(book.window)
    assert book.lines("account", "income", "expense") == ["Abandon de frais 90 90"]


def test_the_panel_of_a_due_shows_its_last_button(book: BookDriver) -> None:
    add_alice(book)
    book.window.resize(1366, 768)
    show_book(book.window, ReceivablesRoute())
    book.select("Alice")
    settle(book.window)
    more = book.page.receivables.inspector.more
    assert more.visibleRegion().boundingRect() == more.rect()


def test_a_named_means_is_created_in_the_picker_then_reimbursed_from_its_balance(book: BookDriver) -> None:
    picker = PaymentMeansPicker(book.window.context)
    picker.setParent(book.window)
    picker.show()
    picker.set_value(PaymentMethod.VOUCHER)

    for name in ("Bon CAF", "Pass’Sport"):
        picker.add_button.click()
        dialog = next(dialog for dialog in book.window.findChildren(NewPaymentMeansDialog) if dialog.isVisible())
        dialog.name.setText(name)
        dialog.submit()
        settle(book.window)
        assert picker.named.currentText() == name

    split = SplitDraft(Decimal(50), category_id=get_category_id(book, CategoryKey.SALES))
    income = SaveTransaction(paid_on=TODAY, splits=(split,), method=picker.value(), account_id=picker.account_id())
    book.app.ledger.save_transaction(income)
    settle(book.window)

    next(link for link in book.window.findChildren(QAbstractButton) if link.text() == "Remboursé…").click()
    settle(book.window)
    book.save(amount="50")
    assert book.balances() == "50 · 0"
    assert book.page.transactions.filter.account_id is None


def test_the_picker_is_wide_enough_for_the_name_of_a_means(book: BookDriver) -> None:
    picker = PaymentMeansPicker(book.window.context, stretch=False)
    picker.setParent(book.window)
    picker.set_value(PaymentMethod.VOUCHER)
    picker.show()
    settle(book.window)

    picker.named.set_options([(1, "Chèques-vacances")])
    picker.named.show()
    settle(book.window)
    picker.adjustSize()
    settle(book.window)

    arrow_width = picker.named.height()
    assert picker.named.width() >= picker.named.fontMetrics().horizontalAdvance("Chèques-vacances") + arrow_width


def test_refunds_together_cannot_exceed_their_expense(book: BookDriver) -> None:
    add_rent(book, 100)
    rent = book.select("Salle").transaction

    for amount in ("70", "31"):
        book.page.transactions.start_refund(rent)
        settle(book.window)
        book.save(amount=amount)
    assert "30,00" in book.form.fields["amount"].message  # 100 - 70 is left to refund

    book.save(amount="30")

    # The limit also applies when a refund is corrected.
    book.run_action("Remboursement", "Modifier")
    book.save(amount="71")
    assert book.form.invalid_keys() == ("amount",)
    assert book.app.ledger.report().expenses == 0


def test_an_income_is_split_for_an_event_with_a_new_category(book: BookDriver) -> None:
    event = CreateEvent(title="Concert", starts_on=TODAY, starts=time(20), ends_on=TODAY, ends=time(22))
    event_id = book.app.events.create_event(event)
    book.click(book.page.income_button)
    income = fill_payment(book.window, "100", method="cash").income
    assert not income.part_choice.isVisible()

    income.more.click()
    income.part_choice.set_value(event_id)

    income.new_category.click()
    category_form = income.window().findChild(FormDialog).form
    category_form.set_values({"name": "Buvette"})
    category_form.submitted.emit()
    settle(book.window)

    income.split_link.click()
    settle(book.window)
    book.window.activateWindow()
    assert book.form.fields["category_1"].isVisible()
    book.save(category_1="Dons", amount_1="30")

    (row,) = book.app.ledger.transactions(TransactionFilter(event_id=event_id))
    assert [(split.destination, split.amount) for split in row.splits] == [("Buvette", 70), ("Dons", 30)]
    assert row.share == 100


def test_opening_balances_are_proposed_for_the_year_of_the_first_transaction(book: BookDriver) -> None:
    add_rent(book, 30, on=date(2026, 2, 2))
    book.click(book.page.opening_button)
    assert book.form.value("opened_on") == date(2025, 9, 1)


def test_opening_balances_are_proposed_for_the_year_of_the_first_season(book: BookDriver) -> None:
    book.app.dues.start_season(StartSeason(year=2025, rates=book.app.dues.rates()))
    book.click(book.page.opening_button)
    assert book.form.value("opened_on") == date(2025, 9, 1)


def test_a_repeated_expense_that_is_declined_stays_in_the_form(
    book: BookDriver, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(book.window.context, "ask", lambda *_arguments, **_options: False)
    book.user.press("Ctrl+N")
    for text in ("12/03", "600", "Location", "Loy", "B"):
        book.user.type(text)
        book.user.press("Return")

    book.save(amount="600", description="Location")
    assert "Une dépense de 600 est déjà enregistrée" in labels(book.page)
    assert book.lines("expense") == ["600"]
    assert book.form.value("amount") == 600


def test_the_income_button_is_beside_the_expense_button(book: BookDriver) -> None:
    book.window.resize(1366, 768)
    page = book.page
    assert 0 < page.expense_button.x() - page.income_button.geometry().right() < 20


def test_a_search_with_a_single_match_selects_it(book: BookDriver) -> None:
    add_rent(book, 10, "Stade")
    add_rent(book, 20, "Gymnase")
    page = book.page

    for text in ("Stade", "Gymnase"):
        page.transactions.list.search.setText(text)
        settle(book.window)
        assert [line.transaction.description for line in page.transactions.list.table.selected_rows()] == [text]


def test_a_new_form_does_not_propose_the_last_date_once_it_is_locked(book: BookDriver) -> None:
    last_date = TODAY - timedelta(days=10)
    book.page.transactions.last_date = last_date
    book.window.context.opened.closing.lock(last_date)
    settle(book.window)

    book.click(book.page.transfer_button)

    assert book.form.value("paid_on") == TODAY


def test_an_income_corrected_into_dues_is_listed_among_the_payments(book: BookDriver) -> None:
    add_alice(book)
    split = SplitDraft(Decimal(238), category_id=get_category_id(book, CategoryKey.OTHER_INCOME))
    book.app.ledger.save_transaction(SaveTransaction(paid_on=TODAY, splits=(split,), description="Virement"))
    (due,) = book.app.ledger.receivables(ReceivableFilter())
    settle(book.window)

    book.run_action("Virement", "Modifier")
    book.fill(party_id="Alice Martin")
    book.user.press("Tab")
    book.save(receivable_id=f"{due.balance:.0f}")

    (payment,) = book.app.dues.payments()
    assert (payment.name, payment.amount, payment.allocated_to) == ("Alice Martin", 238, due.reference)


def test_an_income_edited_into_the_dues_of_a_member_to_renew_enrols_her(book: BookDriver) -> None:
    add_alice(book)
    next_season = book.app.association.period().year + 1
    paid_on = date(next_season, 10, 20)
    book.app.store.clock = FixedClock(morning(paid_on))
    book.app.dues.mark_paid([book.app.dues.payers()[0].party_id], PaymentMethod.CASH, TODAY, next_season - 1)
    split = SplitDraft(Decimal(40), category_id=get_category_id(book, CategoryKey.OTHER_INCOME))
    income_id = book.app.ledger.save_transaction(
        SaveTransaction(paid_on=paid_on, splits=(split,), description="Divers")
    )
    book.page.transactions.narrow(first_on=None, last_on=None)
    settle(book.window)
    book.window.context.choose = Mock(return_value=True)

    book.run_action("Divers", "Modifier")
    book.save(party_id="Alice Martin", category_id="Cotisations")

    assert book.window.context.choose.call_args.args[1].alternative == "Régler ce qui est dû"
    (payment,) = book.app.dues.payments(ids=[income_id])
    assert {due.year: due.balance for due in book.app.dues.member_dues(payment.party_id)}[next_season] == 0


def test_an_income_in_the_category_of_dues_pays_them_when_saved_unchanged(book: BookDriver) -> None:
    add_alice(book)
    party_id = book.app.dues.payers()[0].party_id
    split = SplitDraft(Decimal(40), category_id=get_category_id(book, CategoryKey.DUES))
    income_id = book.app.ledger.save_transaction(
        SaveTransaction(paid_on=TODAY, splits=(split,), description="Divers", party_id=party_id)
    )
    settle(book.window)
    book.window.context.choose = Mock(return_value=True)

    book.run_action("Divers", "Modifier")
    book.save()

    assert book.window.context.choose.call_args.args[1].alternative == "Régler ce qui est dû"
    assert book.app.dues.payments(ids=[income_id])[0].allocated_to


def test_importing_a_statement_switches_the_bank_on_and_only_matched_lines_are_ticked(
    book: BookDriver, tmp_path: Path
) -> None:
    window = book.window
    add_rent(book, 600)
    file = tmp_path / "releve.csv"
    file.write_text(f"Date;Libellé;Débit;Crédit\n{TODAY};FRAIS;3,00;\n", encoding="utf-8")
    window.context.ask_open = lambda *_given: file
    assert "bank" not in window.context.features

    book.user.click(book.page.import_button)
    book.user.wait(500)
    assert window.page_key == "bank"
    assert window.current_page().detail.waiting_count == 1

    app = get_app(window)
    class_line(app, *app.service(BankService).unmatched_lines(), CategoryKey.BANK_FEES)
    show_book(window, TransactionsRoute(TransactionFilter(account_id=1)))
    page = window.current_page()
    boxes = page.transactions.list.model.columns[-1]
    assert {row.expense: boxes.value(row) for row in page.transactions.rows} == {3: True, 600: False}
    assert not page.cleared_balance.text()


def test_an_expense_names_a_class_and_a_grant_that_can_change_after_a_lock(book: BookDriver) -> None:
    app = book.app
    app.dues.save_activities([PricedActivity(name="Jazz", amount=Decimal(300))])
    with app.store.write("Sample") as unit:
        association = load_association(unit.session)
        association.enabled_features = [*load_enabled_features(unit.session), "grants"]
    grant_id = granted(app, 1000)
    settle(book.window)
    book.page = show_book(book.window)  # switching a feature on rebuilds the pages

    book.click(book.page.expense_button)
    book.form.more.click()
    book.save(paid_on="12/03", amount="120", description="Cachet", category_id="Honoraires", part="Jazz")
    book.user.press("Esc")
    assert [(row.name, row.expenses) for row in app.ledger.report().breakdown.parts] == [("Jazz", 120), ("", 0)]

    app.closing.lock(date(2027, 3, 31))
    settle(book.window)
    book.run_action("Cachet", "Modifier")
    book.form.more.click()
    book.save(grant_id="Animation")
    assert app.service(GrantsService).statement(grant_id).spent == 120


def test_counting_the_cash_box_shows_the_gap_before_recording_it(book: BookDriver) -> None:
    cash = book.page.book.find_account(AccountKind.CASH)
    book.page.count_cash(cash)
    settle(book.window)
    book.fill(amount="12,50")
    settle(book.window)
    assert book.form.gap_text.text().startswith("Il y a 12,50")
    assert book.lines("label") == []

    book.save()
    assert book.lines("label", "category") == ["Écart de caisse Autres recettes"]
