"""Test how the money of an outing is entered from its panel: « A payé » for a place, « + Recette » for the rest."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint

from secretariat import bootstrap
from secretariat.core.progress import Progress
from secretariat.core.routes import EventRoute
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.ui.shared.payment_dialog import PaymentDialog
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.events import EventKind
from secretariat.features.events.ui.detail_panel import EventPanel
from secretariat.features.events.ui.participant_lists import build_organiser_list
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.list_export import write_list_pdf
from secretariat.ui.widgets.table_view import RowTableView
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.ui.events_page import event
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle


@pytest.fixture
def club_window(window: MainWindow, home: Path) -> MainWindow:
    app = bootstrap.new_association(home / "club.secretariat", window.settings)
    create_club(app)
    app.close_without_backup()
    window.open_target(str(home / "club.secretariat"))
    settle(window)
    return window


@pytest.fixture
def outing_id(club_window: MainWindow) -> int:
    """Create next week's outing, for which Michel and Sandrine each owe 12."""
    app = club_window.context.opened
    day = app.today + timedelta(days=7)
    outing = event(day, "Sortie", EventKind.OTHER, "Michel Boucher", "Sandrine Roy", guest_price=Decimal(12))
    (event_id,) = app.events.add_events_in_bulk([outing])
    return event_id


def show_panel(window: MainWindow, event_id: int) -> EventPanel:
    window.go_to(EventRoute(event_id))
    settle(window)
    return window.current_page().panel


def list_buttons(table: RowTableView) -> list[str]:
    (column,) = (column for column in table.rows_model().columns if column.kind == "button")
    return [column.text(row) for row in table.rows_model().shown_rows()]


def locate_first_button(table: RowTableView) -> QPoint:
    kinds = [column.kind for column in table.rows_model().columns]
    return table.visualRect(table.rows_model().index(0, kinds.index("button"))).center()


def list_open_dialogs(window: MainWindow) -> list[ModalDialog]:
    return [dialog for dialog in window.findChildren(ModalDialog) if dialog.isVisible()]


@pytest.mark.parametrize("is_enlarged", [False, True])
def test_an_outings_cheque_takes_two_clicks_after_the_one_that_opens_the_outing(
    club_window: MainWindow, user: SimulatedUser, outing_id: int, is_enlarged: bool
) -> None:
    panel = show_panel(club_window, outing_id)
    panel.enlarge_requested.emit(is_enlarged)
    user.wait(200)
    people = panel.check_in.people
    assert list_buttons(people) == ["A payé", "A payé"]

    user.click(people.viewport(), locate_first_button(people))
    user.wait(600)
    (dialog,) = list_open_dialogs(club_window)
    user.click(dialog.record)
    user.wait(200)

    app = club_window.context.opened
    assert {row.name: row.left for row in app.events.registrations(outing_id)} == {
        "Michel Boucher": 0,
        "Sandrine Roy": 12,
    }
    assert app.dues.payments()[0].method is PaymentMethod.CHEQUE
    assert list_buttons(people) == ["", "A payé"]


def test_a_double_click_on_has_paid_opens_only_the_payment_dialog(
    club_window: MainWindow, user: SimulatedUser, outing_id: int
) -> None:
    people = show_panel(club_window, outing_id).check_in.people

    user.double_click(people.viewport(), locate_first_button(people))
    user.wait(600)

    assert [type(dialog) for dialog in list_open_dialogs(club_window)] == [PaymentDialog]
    user.press("Escape")


def test_other_income_has_the_same_form_from_an_event_and_from_the_accounts(
    club_window: MainWindow, user: SimulatedUser, outing_id: int
) -> None:
    user.click(show_panel(club_window, outing_id).add_income)
    user.wait(600)
    (from_event,) = list_open_dialogs(club_window)
    assert from_event.title.text() == "Nouvelle recette"
    user.press("Escape")

    club_window.go_to(TransactionsRoute())
    user.wait(600)
    user.click(club_window.current_page().income_button)
    user.wait(600)
    (from_accounts,) = list_open_dialogs(club_window)
    assert from_accounts.title.text() == "Nouvelle recette"
    user.press("Escape")


def test_an_events_income_does_not_give_its_event_to_the_next_transaction(
    club_window: MainWindow, user: SimulatedUser, outing_id: int
) -> None:
    user.click(show_panel(club_window, outing_id).add_income)
    user.wait(600)
    (from_event,) = list_open_dialogs(club_window)
    assert from_event.form.read_entry().part.event_id == outing_id
    user.press("Escape")

    user.click(club_window.current_page().income_button)
    user.wait(600)
    (from_accounts,) = list_open_dialogs(club_window)
    event_id = from_accounts.form.read_entry().part.event_id
    user.press("Escape")
    assert event_id is None


def pay_place(window: MainWindow, event_id: int, name: str) -> RegistrationRow:
    app = window.context.opened
    (row,) = (row for row in app.events.registrations(event_id) if row.name == name)
    allocation = {row.receivable_id: row.left}
    app.dues.record_payment(
        RecordPayment(payer=name, amount=row.left, method=PaymentMethod.CASH, paid_on=app.today, allocation=allocation)
    )
    return row


def test_the_sheet_to_sign_says_who_has_paid_and_only_the_organisers_list_has_telephones(
    club_window: MainWindow, outing_id: int, tmp_path: Path
) -> None:
    app = club_window.context.opened
    anne = add_person(app, "Anne Vidal", phone="06 12 34 56 78", email="anne@exemple.fr")
    app.events.register(RegisterParticipant(event_id=outing_id, person_id=anne))
    pay_place(club_window, outing_id, "Michel Boucher")

    app.events.write_attendance_sheet(outing_id, tmp_path / "sheet.pdf")
    sheet = collapse_spaces(extract_pdf_text((tmp_path / "sheet.pdf").read_bytes()))
    assert "Michel Boucher Quai Libre · payé" in sheet
    assert "Sandrine Roy Quai Libre · 12,00 € à payer" in sheet
    assert "56 78" not in sheet
    assert "anne@" not in sheet

    table = build_organiser_list(app.events.detail(outing_id))
    with ThreadPoolExecutor() as worker:  # the window's thread may run no SQL
        worker.submit(write_list_pdf, app, tmp_path / "list.pdf", table, Progress()).result()
    listed = collapse_spaces(extract_pdf_text((tmp_path / "list.pdf").read_bytes()))
    assert "06 12 34 56 78 anne@exemple.fr" in listed
    assert "Michel Boucher payé" in listed


def test_a_paid_place_that_was_cancelled_shows_a_button_to_refund_it(
    club_window: MainWindow, user: SimulatedUser, outing_id: int
) -> None:
    app = club_window.context.opened
    for name in ("Michel Boucher", "Sandrine Roy"):
        app.events.cancel_registration(pay_place(club_window, outing_id, name).id)

    people = show_panel(club_window, outing_id).check_in.people
    user.wait(200)
    assert list_buttons(people) == ["Rembourser", "Rembourser"]

    user.click(people.viewport(), locate_first_button(people))
    user.wait(600)
    (dialog,) = list_open_dialogs(club_window)
    assert dialog.windowTitle() == "Remboursement à Quai Libre"
    dialog.reject()
