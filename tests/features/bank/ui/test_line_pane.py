"""Test the choices that the page « Banque » offers for one line: cheques to tick, refunds and duplicates."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.routes import BankLinesRoute, HomeRoute
from secretariat.features.bank.service import BankService
from secretariat.features.bank.ui.line_match_pane import LineMatchPane
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.features.members.models import Activity
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.club_year import record
from tests.helpers.services.bank_sample import import_bank_lines
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home
READ_MS = 500


@pytest.fixture
def app(demo_window: MainWindow) -> Application:
    return get_app(demo_window)


def open_line(window: MainWindow, user: SimulatedUser, line: str) -> LineMatchPane:
    app = get_app(window)
    import_bank_lines(app, f"{app.today:%d/%m/%Y};{line}")
    window.go_to(BankLinesRoute())
    user.wait(READ_MS)
    return window.current_page().line


def pay(app: Application, index: int, amount: int, method: PaymentMethod, day: date | None = None) -> int:
    party_id = sorted({due.party_id for due in app.dues.debts()})[index]
    return app.dues.record_payment(
        RecordPayment(party_id=party_id, paid_on=day or app.today, amount=Decimal(amount), method=method)
    )


def test_a_split_offers_dues_once(demo_window: MainWindow, user: SimulatedUser) -> None:
    pane = open_line(demo_window, user, "VIR INCONNU;;17,00")
    pane.setFocus()
    user.press("R")
    kind = pane.split_card.editors[0].kind
    texts = [kind.itemText(index) for index in range(kind.count())]
    assert [text for text in texts if text.startswith("Cotisation")] == ["Cotisation"]


def test_a_line_can_be_an_expense_of_a_class(demo_window: MainWindow, user: SimulatedUser, app: Application) -> None:
    with app.store.write("Sample") as unit:
        unit.add(Activity(name="Jazz"))
    pane = open_line(demo_window, user, "VIR PROFESSEUR;17,00;")
    pane.setFocus()
    user.press("R")
    editor = pane.split_card.editors[0]
    editor.kind.setCurrentIndex(editor.kind.findText("Honoraires"))
    editor.part_field.setCurrentIndex(editor.part_field.findText("Jazz"))
    user.press("Ctrl+Return")
    user.wait(READ_MS)

    first_part = app.ledger.report().breakdown.parts[0]
    assert (first_part.name, first_part.expenses) == ("Jazz", 17)


def test_equal_cheques_are_ticked_by_the_user(demo_window: MainWindow, user: SimulatedUser, app: Application) -> None:
    first, second = (pay(app, index, 17, PaymentMethod.CHEQUE) for index in (0, 1))
    card = open_line(demo_window, user, "REMISE DE CHEQUE;;17,00").deposit_card
    assert not card.match.isEnabled()
    assert_accessible(card)
    assert_no_cut_text(card, allow_elided=True)

    card.table.setFocus()
    card.table.select_id(second)
    user.press("Space", "Return")
    user.wait(READ_MS)
    assert {first, second} & set(app.dues.undeposited_cheques().ids) == {first}


def test_a_deposit_close_to_a_slip_shows_the_gap(
    demo_window: MainWindow, user: SimulatedUser, app: Application
) -> None:
    app.dues.create_deposit_slip([pay(app, 0, 65, PaymentMethod.CHEQUE)])
    card = open_line(demo_window, user, "REMISE DE CHEQUE;;50,00").deposit_card
    assert " ".join(card.title.text().split()).endswith(": 15,00 € d’écart")
    assert not card.match.isEnabled()


def test_the_proposals_of_the_chosen_member_follow_what_is_entered_elsewhere(
    demo_window: MainWindow, user: SimulatedUser, app: Application
) -> None:
    pane = open_line(demo_window, user, "VIR INCONNU;;17,00")
    pane.member.set_value(min(due.party_id for due in app.dues.debts()))
    pane.member.value_changed.emit(pane.member.value())
    user.wait(READ_MS)

    demo_window.go_to(HomeRoute())
    payment_id = pay(app, 0, 17, PaymentMethod.TRANSFER)
    demo_window.go_to(BankLinesRoute())
    user.wait(READ_MS)
    assert pane.proposals[0].shares[0].transaction_id == payment_id


@pytest.mark.parametrize("is_another", [False, True])
def test_categorising_a_line_asks_if_its_expense_is_entered(
    demo_window: MainWindow, user: SimulatedUser, app: Application, monkeypatch: pytest.MonkeyPatch, is_another: bool
) -> None:
    record(app, "-17", CategoryKey.BANK_FEES, app.today)
    pane = open_line(demo_window, user, "PRLV DIVERS;17,00;")
    monkeypatch.setattr(demo_window.context, "ask", lambda *_args, **_options: is_another)

    user.click(pane.category_buttons[CategoryKey.BANK_FEES])
    user.wait(READ_MS)
    assert len(app.service(BankService).unmatched_lines()) == (0 if is_another else 1)


def test_a_description_that_names_no_category_asks_for_one(
    demo_window: MainWindow, user: SimulatedUser, app: Application
) -> None:
    pane = open_line(demo_window, user, "CHEQUE 0000101;17,00;")
    pane.setFocus()
    user.press("N", "A")
    user.type("Location salle")
    user.press("Return")
    user.wait(READ_MS)
    assert len(app.service(BankService).unmatched_lines()) == 1
    assert pane.problem.isVisible()

    user.type("Loyers")
    user.press("Return")
    user.wait(READ_MS)
    (row,) = app.service(BankService).matched_lines()
    assert [(share.category_key, share.label) for share in row.shares] == [(CategoryKey.RENT, "Location salle")]
