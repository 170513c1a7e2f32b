"""Test paying a due « Réglé avant l'import » in the payment dialog and in the batch."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton

from secretariat.application import Application
from secretariat.core.routes import DuesRoute, NewPaymentRoute
from secretariat.db.store import Store
from secretariat.features.dues.ui.payment_form import PaymentForm
from secretariat.features.dues.ui.season_view import SeasonView
from secretariat.features.dues.ui.shared.payment_dialog import PaymentDialog, open_payment_form
from secretariat.features.ledger.routes import FinancialReportRoute
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.services.marked_club import MarkedClub
from tests.helpers.ui.forms import close_dialogs
from tests.helpers.ui.money_received import fill_payment, list_ticked_debts, save_payment
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page, settle


@pytest.fixture
def club(window: MainWindow, home: Path) -> Iterator[MarkedClub]:
    file = home / "club.secretariat"
    club = MarkedClub(Application(Store.create(file)), home)
    clock = club.app.store.clock
    club.app.close_without_backup()

    window.opening.open_with = lambda target, _settings, **_how: Application(Store.open(target, clock=clock))
    open_on_blank_page(window, str(file))
    club.app = window.context.opened
    window.go_to(DuesRoute())
    settle(window)
    yield club
    close_dialogs(window)


def open_form(window: MainWindow, club: MarkedClub, *first_names: str) -> PaymentForm:
    open_payment_form(window, window.context, party_ids=[club.find(name).id for name in first_names], year=2026)
    return fill_payment(window)


@pytest.mark.release
@pytest.mark.parametrize(("typed", "paid", "credit"), [("", 80, 0), ("30", 30, 0), ("90", 80, 10)])
def test_the_dialog_proposes_the_mark_before_an_advance(
    window: MainWindow, club: MarkedClub, typed: str, paid: int, credit: int
) -> None:
    form = open_form(window, club, "Carla")
    assert (list_ticked_debts(form), form.amount.value()) == (["Cotisation 2026-2027 · Réglé avant l’import"], 80)

    save_payment(window, typed)
    assert (club.read_money("Carla"), club.read_mark("Carla")) == ((paid, 0, credit), 80 - paid)


def test_the_dialog_proposes_only_the_class_that_a_marked_member_owes(window: MainWindow, club: MarkedClub) -> None:
    club.edit("Carla", added_ids=club.yoga)
    assert open_form(window, club, "Carla").amount.value() == 30

    save_payment(window)
    assert (club.read_money("Carla"), club.read_mark("Carla")) == ((30, 0, 0), 80)


@pytest.mark.parametrize(("other", "paid"), [("Alice", (230, 0, 80)), ("Bruno", (0, 80, 0))])
def test_the_marks_of_several_members_are_ticked_unless_one_of_them_owes(
    window: MainWindow, club: MarkedClub, other: str, paid: tuple[int, ...]
) -> None:
    open_form(window, club, other, "Carla")
    window.findChild(PaymentDialog).record.click()
    settle(window)
    assert tuple(club.find(name).paid for name in ("Alice", "Bruno", "Carla")) == paid


def test_a_cheque_of_the_batch_replaces_the_mark(window: MainWindow, club: MarkedClub, user: SimulatedUser) -> None:
    window.go_to(NewPaymentRoute())
    settle(window)
    form = window.current_page().batch.row
    form.focus(form.name)

    for text in ("cos", "", "4410001"):
        user.type(text)
        user.press("Return")
    settle(window)
    assert (club.read_money("Carla"), club.read_mark("Carla")) == ((80, 0, 0), 0)


def test_the_warning_of_the_report_opens_the_season_of_the_marks(window: MainWindow, club: MarkedClub) -> None:
    club.move_to(club.app.today.replace(month=10))
    window.go_to(FinancialReportRoute(2026))
    settle(window)

    buttons = window.current_page().warnings.findChildren(QPushButton)
    next(button for button in buttons if "2 cotisations portent" in button.accessibleName()).click()
    settle(window)
    assert window.findChild(SeasonView).season.year == 2026
