"""Test « Saisir des paiements » by keyboard, at a user's pace: nothing is recorded twice or lost."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path
from unittest.mock import Mock
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import InfrastructureError
from secretariat.core.routes import DuesRoute, HomeRoute, MemberRoute, NewPaymentRoute, PaymentsRoute
from secretariat.db.store import Store
from secretariat.features.closing.rows import ClosingIssueKind
from secretariat.features.dashboard.ui.todo_list import TodoRow
from secretariat.features.dues.routes import (
    BouncedPaymentRoute,
    CollectReceivableRoute,
    LateDuesRoute,
    NewDepositSlipRoute,
)
from secretariat.features.dues.ui.deposit_slip_dialog import DepositSlipDialog
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.dues.ui.payment_batch import PaymentBatchView
from secretariat.features.ledger.commands import SaveAccount
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.deposit_slips import read_deposit_slip_lines
from tests.helpers.services.deposit_slips import cheque
from tests.helpers.services.dues_sample import add_member, build_dues_call, prepare, save_scale
from tests.helpers.services.other_debts import add_sale
from tests.helpers.ui.forms import close_dialogs, find_open_form, get_members_page
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.menus import list_entries
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page, preview_shown, settle
from tests.helpers.workstations import other_workstation

NOON = datetime(2027, 6, 1, 12, tzinfo=ZoneInfo("Europe/Paris"))
FORTY_NAMES = [f"{first}{vowel}x Conseil" for first in "DGJKMPRZ" for vowel in "aeiou"]
BRUME = 1  # owes 600 €
CAILLOU = 2  # owes 300 €
NACELLE = 3  # owes 1 200 €


def open_batch(
    window: MainWindow, home: Path, *names: str, currency: str = "EUR", read_only: bool = False
) -> PaymentBatchView:
    file = home / "pile.secretariat"
    app = Application(Store.create(file, clock=FixedClock(NOON)))
    prepare(app, currency=currency)
    for name in names:
        add_member(app, name, headcount=1)
    app.dues.call_dues(build_dues_call(save_scale(app)))
    app.close_without_backup()

    window.opening.open_with = lambda target, _settings, **_how: Application(
        Store.open(target, clock=FixedClock(NOON), workstation="seat-1", read_only=read_only)
    )
    open_on_blank_page(window, str(file))
    window.go_to(NewDepositSlipRoute() if read_only else NewPaymentRoute())
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    return page.batch


@pytest.fixture
def batch(window: MainWindow, home: Path, no_stray_windows: None) -> Iterator[PaymentBatchView]:
    yield open_batch(window, home)
    close_dialogs(window)


def enter(user: SimulatedUser, *texts: str) -> None:
    """Type each text, and press Enter after it."""
    for text in texts:
        user.type(text)
        user.press("Return")


def list_payments(window: MainWindow) -> list[tuple[str, Decimal, str]]:
    rows = reversed(get_app(window).dues.payments())
    return [(row.name, row.amount, row.cheque_number) for row in rows if row.cancelled_on is None]


def field_message(batch: PaymentBatchView, control: object) -> str:
    return " ".join(batch.row.fields[control].message.split())  # type: ignore[index]


def test_forty_cheques_are_entered_with_thirteen_keys_each_then_put_on_one_slip(
    window: MainWindow, home: Path, user: SimulatedUser
) -> None:
    """Test typing three letters of a name and a number of seven digits, with Enter after each and on the amount."""
    batch = open_batch(window, home, *FORTY_NAMES)
    names = FORTY_NAMES[1::2] + FORTY_NAMES[::2]
    user.type("12000", into=batch.total.control_total_edit)
    user.press("Return")

    typed = [(name[:3].lower(), str(4_410_000 + rank)) for rank, name in enumerate(names)]
    for name, number in typed:
        keys = (name, "", number)
        assert len("".join(keys)) + len(keys) == 13
        enter(user, *keys)
    assert batch.total.field.message == "Le total est exact"
    assert batch.total.print_buttons[0].property("kind") == "primary"

    user.press_twice("Ctrl+P")
    assert preview_shown().preview.page_count == 4
    close_dialogs(window)
    dues = get_app(window).dues
    (deposit_slip,) = dues.deposit_slips()
    assert deposit_slip.number == "REM-2027-001"
    assert deposit_slip.total == 12_000
    assert batch.lines() == []
    assert [(line.name, line.cheque_number) for line in read_deposit_slip_lines(get_app(window), deposit_slip.id)] == [
        (name, number) for name, (_keys, number) in zip(names, typed, strict=True)
    ]

    user.press("Ctrl+Z")
    assert len(batch.lines()) == 40


def test_double_clicks_and_doubled_keys_record_once(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    user.type("nac")
    user.press_twice("Return")
    assert list_payments(window) == []
    assert batch.row.number.hasFocus()

    user.type("11")
    user.press_twice("Return")

    enter(user, "bru", "")
    user.type("12")
    user.double_click(batch.row.record)
    assert list_payments(window) == [("Nacelle", 1200, "11"), ("Atelier Brume", 600, "12")]
    assert not batch.row.record.isEnabled()
    assert batch.row.name.hasFocus()
    assert batch.row.number.text() == ""


def test_on_a_slow_computer_no_key_is_lost_and_the_slip_includes_the_last_cheque(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    with user.slow_computer():
        enter(user, "nac", "", "11", "", "cai", "", "12")
        user.press("Ctrl+P")
    user.wait()
    assert list_payments(window) == [("Nacelle", 1200, "11"), ("Caillou & Fils", 300, "12")]
    assert [deposit_slip.total for deposit_slip in get_app(window).dues.deposit_slips()] == [1500]


def test_a_cheque_just_entered_on_another_workstation_is_refused_and_stays_in_the_row(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    enter(user, "nac", "")
    user.type("77")
    user.press("Tab")
    user.type("Banque du Val")

    with other_workstation(get_app(window)) as other:
        other.dues.record_payment(cheque(NACELLE, "100", "77"))
    user.press("Return")
    assert list_payments(window) == [("Nacelle", 100, "77")]
    assert "déjà saisi" in batch.row.strip.text.text()
    assert batch.row.number.text() == "77"

    enter(user, "cai")
    assert batch.row.number.text() == ""
    assert batch.row.bank.text() == ""
    assert batch.row.amount.value() == 300


def test_tab_from_the_name_visits_the_amount(window: MainWindow, batch: PaymentBatchView, user: SimulatedUser) -> None:
    for text in ("nac", "200"):
        user.type(text)
        user.press("Tab")
    enter(user, "77")
    assert list_payments(window) == [("Nacelle", 200, "77")]


def test_an_amount_typed_after_the_name_replaces_the_proposed_one(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    enter(user, "nac", "348", "4410021")
    assert list_payments(window) == [("Nacelle", 348, "4410021")]


def test_the_start_of_a_known_banks_name_is_completed(batch: PaymentBatchView, user: SimulatedUser) -> None:
    for name, number, bank in (("nac", "11", "Banque du Val"), ("cai", "12", "Ban")):
        enter(user, name, "")
        user.type(number)
        user.press("Tab")
        enter(user, bank)
    assert [line.bank for line in batch.lines()] == ["Banque du Val"] * 2


def test_the_same_amount_again_is_recorded_by_one_more_key_but_not_by_a_doubled_one(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    batch.row.method.set_value(PaymentMethod.CASH)

    # The same payment is typed twice, each time with a doubled Enter: the second one waits for confirmation.
    for _twice in range(2):
        enter(user, "nac")
        enter(user, "100")
        user.press_twice("Return")
    assert len(list_payments(window)) == 1
    assert batch.row.see_duplicate_link.isVisible()

    user.press("Return")
    assert len(list_payments(window)) == 2
    assert batch.row.method.value() == PaymentMethod.CASH


@pytest.mark.expects_warnings  # a system failure is logged
def test_a_payment_that_could_not_be_saved_returns_to_the_entry_row(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Store, "write", Mock(side_effect=InfrastructureError("Disque plein")))
        enter(user, "nac", "", "11")
    assert list_payments(window) == []
    assert batch.row.number.text() == "11"

    user.press("Ctrl+Return")
    assert list_payments(window) == [("Nacelle", 1200, "11")]


def test_an_excess_pays_another_member_or_else_is_kept_as_credit(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    enter(user, "nac")
    enter(user, "1500", "11", "")
    assert list_payments(window) == []
    assert field_message(batch, batch.row.amount) == "300,00 € de trop"
    assert_no_cut_text(batch, allow_elided=True)
    assert_accessible(batch)

    enter(user, "cai", "")
    assert [(share.name, share.left) for share in batch.lines()[0].shares] == [("Nacelle", 0), ("Caillou & Fils", 0)]

    enter(user, "bru")
    enter(user, "650", "12")
    assert batch.lines()[1].credit == 50


def test_a_likely_typo_is_kept_as_credit_only_on_request(batch: PaymentBatchView, user: SimulatedUser) -> None:
    enter(user, "bru")
    enter(user, "6000", "12")
    assert batch.lines() == []

    user.click(batch.row.others[0].credit)
    user.press("Return")
    assert batch.lines()[0].credit == 5400


def test_adding_another_member_raises_the_proposed_amount(batch: PaymentBatchView, user: SimulatedUser) -> None:
    enter(user, "nac")
    user.press("Alt+A")
    enter(user, "cai", "400")
    assert batch.lines() == []
    assert batch.row.others[0].part_field.state == "error"

    enter(user, "300")
    assert [line.amount for line in batch.lines()] == [1500]


def test_a_held_cheque_counts_in_the_total_stays_off_the_slip_and_its_due_is_not_proposed_again(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    enter(user, "nac", "", "11", "cai", "")
    user.type("12")
    user.press("Alt+P")
    enter(user, "30/6", "cai")
    assert batch.row.amount.value() is None
    assert "déjà enregistré" in field_message(batch, batch.row.name)
    assert [" ".join(widget.text().split()) for widget in (batch.total.entered_label, batch.total.to_bank)] == [
        "1 500,00 €",
        "1 200,00 €",
    ]

    # No slip is printed until the entry row is cleared.
    user.press("Ctrl+P")
    assert get_app(window).dues.deposit_slips() == (), "a cheque is being typed"
    assert batch.row.strip.isVisible(), "a cheque is being typed"

    user.press("Ctrl+N", "Backspace", "Ctrl+P")
    assert [deposit_slip.total for deposit_slip in get_app(window).dues.deposit_slips()] == [1200]
    assert get_app(window).dues.payments()[0].kept_until == date(2027, 6, 30)
    assert batch.total.held_section.isVisible()
    assert any(
        "à déposer en banque à partir du 30" in action.text() for action in list_entries(batch.build_more_menu())
    )


def test_held_cheques_are_a_closing_issue_and_appear_on_the_home_page_as_their_date_nears(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    for party_id, day in ((BRUME, 8), (CAILLOU, 9)):
        get_app(window).dues.record_payment(cheque(party_id, "100", str(party_id), deposit_from=date(2027, 6, day)))

    window.go_to(HomeRoute())
    user.wait(200)
    titles = [widget.line.title for widget in window.current_page().findChildren(TodoRow)]
    assert [title for title in titles if "différé" in title] == ["Chèque différé d’Atelier Brume"]
    assert [gap.amount for gap in get_app(window).closing.accounts().issues if gap.lack is ClosingIssueKind.KEPT] == [
        200
    ]


def test_a_wrong_control_total_and_a_missing_cheque_number_warn_but_do_not_block_the_slip(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    user.type("1400", into=batch.total.control_total_edit)
    enter(user, "", "nac")
    user.press("Ctrl+Return")
    assert "sans numéro" in batch.total.checks_label.text()

    for answer, slip_count in ((False, 0), (True, 1)):
        window.context.ask = ask = Mock(return_value=answer)
        user.press("Ctrl+P")
        assert "200,00" in ask.call_args.args[2]
        assert len(get_app(window).dues.deposit_slips()) == slip_count


def test_a_line_of_the_batch_is_corrected_in_place_or_deleted(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    enter(user, "cai", "", "11", "bru", "", "12")
    user.press("Down", "Down", "F2", "Return", "Return")
    assert field_message(batch, batch.row.amount) == "Somme due"
    assert batch.row.number.text() == "11"

    enter(user, "21")
    assert list_payments(window) == [("Caillou & Fils", 300, "21"), ("Atelier Brume", 600, "12")]

    # Escape abandons a correction without leaving the batch.
    user.press("F2", "Esc")
    assert batch.isVisible()
    assert batch.row.is_blank

    user.press("Down", "Del")
    assert [line.name for line in batch.lines()] == ["Caillou & Fils"]


def test_an_unknown_payer_is_recorded_by_name_and_a_misspelled_member_must_be_chosen(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    enter(user, "SARL Untel", "25", "11", "nacelel")
    assert list_payments(window) == [("SARL Untel", 25, "11")]
    assert batch.row.name.choice is None

    user.press("Down", "Return")
    assert batch.row.read_entry().party_id == NACELLE


@pytest.mark.parametrize(("typed", "party_id"), [("2", CAILLOU), ("COT-2027-0003", NACELLE), ("n", NACELLE)])
def test_a_member_number_a_due_reference_or_an_initial_finds_the_payer(
    batch: PaymentBatchView, user: SimulatedUser, typed: str, party_id: int
) -> None:
    enter(user, typed)
    assert batch.row.read_entry().party_id == party_id


def test_held_cheques_do_not_widen_the_totals_panel(batch: PaymentBatchView, user: SimulatedUser) -> None:
    for name, number in (("nac", "11"), ("cai", "12")):
        enter(user, name, "")
        user.type(number)
        user.press("Alt+P")
        enter(user, "30/9")
    assert batch.total.held_label.text().startswith("2 chèques")
    total = batch.total.entered_label
    assert total.visibleRegion().boundingRect() == total.rect()


def test_a_locked_day_is_refused_and_what_was_typed_stays(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    get_app(window).closing.lock(date(2027, 3, 31))
    user.click(batch.row.paid_on)
    user.press("Ctrl+A")
    enter(user, "15/3", "nac", "", "11")
    assert "verrouillés" in batch.row.strip.text.text()
    assert batch.row.paid_on.hasFocus()

    enter(user, "1/4", "", "", "")
    assert list_payments(window) == [("Nacelle", 1200, "11")]


def test_undeposited_cheques_are_on_the_home_page_and_are_added_to_the_batch_from_there(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    for party_id in (BRUME, CAILLOU):
        get_app(window).dues.record_payment(cheque(party_id, "100", str(party_id), paid_on=date(2027, 5, 10)))

    window.go_to(HomeRoute())
    user.wait(200)
    line = next(widget for widget in window.current_page().findChildren(TodoRow) if widget.line.key == "cheques")
    assert line.line.title == "2 chèques à remettre en banque"

    line.action_button.click()
    user.wait()
    assert len(batch.lines()) == 2

    user.press("Down", "Del")
    # Removing such a cheque from the batch does not cancel its payment.
    assert len(batch.lines()) == 1
    assert len(list_payments(window)) == 2
    assert batch.total.add_waiting_button.isVisible()


def test_on_a_narrow_window_a_fraction_of_a_franc_is_refused_and_the_shortcuts_still_work(
    window: MainWindow, home: Path, user: SimulatedUser
) -> None:
    window.resize(911, 500)
    batch = open_batch(window, home, currency="XPF")
    enter(user, "nac", "", "11", "cai")
    enter(user, "10,5", "12")
    assert len(list_payments(window)) == 1
    assert batch.row.fields[batch.row.amount].state == "error"

    enter(user, "10")
    user.press("Alt+P")
    assert batch.total.bar.isVisible()
    assert not batch.row.defer_link.isVisible()
    assert batch.row.later.isVisible()
    assert window.size().toTuple() == (911, 500)
    assert_no_cut_text(batch, allow_elided=True)


def test_on_a_low_window_the_entry_row_has_room_for_a_second_member(
    window: MainWindow, home: Path, user: SimulatedUser
) -> None:
    window.resize(911, 485)
    batch = open_batch(window, home)
    enter(user, "nac")
    user.press("Alt+A")
    enter(user, "cai")
    assert batch.row.others
    assert batch.row.height() >= batch.row.sizeHint().height()


def test_a_name_that_starts_with_the_text_comes_before_a_debtor_whose_name_only_contains_it(
    window: MainWindow, home: Path, user: SimulatedUser
) -> None:
    batch = open_batch(window, home, "Argile Energie", "Argile Ingenierie")
    enter(user, "argile ener", "", "11")
    user.type("argile en")
    assert batch.row.name.proposals.currentIndex().data().startswith("Argile Energie")


def test_a_read_only_file_disables_every_payment_button(window: MainWindow, home: Path) -> None:
    batch = open_batch(window, home, read_only=True)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    for route in (LateDuesRoute(), PaymentsRoute(), DuesRoute(), MemberRoute(NACELLE)):
        window.go_to(route)
        settle(window)

    buttons = (
        batch.row.record,
        *batch.total.print_buttons,
        page.debts.card.pay,
        page.debts.inspector.pay,
        page.payments.entry_button,
        page.season.paid_button,
        page.payments.inspector.edit,
        get_members_page(window).inspector.payment,
    )
    assert not [widget.text() for widget in buttons if widget.isEnabled()]


def test_reopening_the_batch_resets_its_date_to_today(
    window: MainWindow, user: SimulatedUser, batch: PaymentBatchView
) -> None:
    today = batch.row.paid_on.value()
    assert today is not None
    batch.row.paid_on.set_value(today.replace(year=today.year - 1))
    user.press("Esc")
    window.go_to(NewPaymentRoute())
    assert batch.row.paid_on.value() == today


def list_parts(batch: PaymentBatchView) -> list[list[tuple[str, Decimal]]]:
    return [[(part.label, part.amount) for part in line.parts] for line in batch.lines()]


def test_a_sale_is_offered_beside_the_dues_and_a_non_member_pays_his_own_sale(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    add_sale(get_app(window), "Formation", 25, party_id=CAILLOU)
    add_sale(get_app(window), "Concert", 12, counterparty="Luc Roy")
    settle(window)

    enter(user, "cai")
    assert " ".join(batch.row.also_owed.text.text().split()) == "Cet adhérent doit aussi 25,00 € : Formation"

    user.click(batch.row.add_owed_link)
    enter(user, "11", "luc", "", "12")
    assert list_parts(batch) == [[("2027", 300), ("Formation", 25)], [("Concert", 12)]]
    assert get_app(window).dues.other_debts() == ()
    assert batch.model.index(0, 3).data() == "À remettre"

    # Correcting the number keeps what the cheque pays.
    user.press("F2", "Return", "Return")
    enter(user, "21")
    assert list_parts(batch)[1] == [("Concert", 12)]
    assert batch.lines()[1].cheque_number == "21"


def test_the_rest_or_the_whole_of_a_cheque_is_a_gift(batch: PaymentBatchView, user: SimulatedUser) -> None:
    enter(user, "cai")
    enter(user, "1000", "11")
    user.click(batch.row.others[0].gift)
    assert_no_cut_text(batch, allow_elided=True)
    assert_accessible(batch)

    # Alt+D makes the whole cheque of a non-member a gift.
    enter(user, "", "Zoé Untel", "200")
    user.press("Alt+D")

    # A cheque that only pays its member's dues leaves nothing to give.
    enter(user, "12", "bru")
    user.press("Alt+D")
    enter(user, "13")
    assert batch.row.income.field.state == "error"
    assert list_parts(batch) == [[("2027", 300), ("Don", 700)], [("Don", 200)]]


def test_collecting_a_sale_pays_that_sale_and_not_dues_of_the_same_amount(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    window.go_to(CollectReceivableRoute(add_sale(get_app(window), "Formation", 300, party_id=CAILLOU)))
    settle(window)
    enter(user, "", "11")
    assert [(part.label, part.amount) for part in get_app(window).dues.payments()[0].parts] == [("Formation", 300)]


def test_an_earlier_slip_takes_the_cheques_of_its_day_to_the_chosen_bank_and_one_bounces_with_a_fee(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    app = get_app(window)
    app.ledger.save_account(SaveAccount(name="Banque Nord", kind=AccountKind.BANK))
    account_id = app.ledger.save_account(SaveAccount(name="Banque Sud", kind=AccountKind.BANK))
    first, later = (
        app.dues.record_payment(cheque(party_id, "100", str(party_id), paid_on=date(2027, 5, day)))
        for party_id, day in ((BRUME, 10), (CAILLOU, 20))
    )
    settle(window)

    window.go_to(NewDepositSlipRoute())
    settle(window)
    user.press("Ctrl+P")
    dialog = window.findChild(DepositSlipDialog)
    dialog.bank.set_value(account_id)
    enter(user, "12/5")
    user.press("Ctrl+Return")
    close_dialogs(window)
    (slip,) = app.dues.deposit_slips()
    assert slip.deposited_on == date(2027, 5, 12)
    assert slip.total == 100
    assert app.dues.undeposited_cheques().ids == (later,)

    window.go_to(BouncedPaymentRoute(first))
    settle(window)
    form = find_open_form(window)
    form.fields["fee"].control.set_value(Decimal(15))
    form.submitted.emit()
    settle(window)
    assert {row.id: row.balance for row in app.ledger.accounts()}[account_id] == -15


def test_delete_cancels_every_selected_due_in_one_step(
    window: MainWindow, batch: PaymentBatchView, user: SimulatedUser
) -> None:
    window.go_to(DuesRoute())
    settle(window)
    window.current_page().season.list.table.setFocus()
    user.press("Ctrl+A", "Del")
    user.type("Erreur")
    user.press("Ctrl+Return")
    assert get_app(window).dues.debts() == ()

    get_app(window).undo()
    assert len(get_app(window).dues.debts()) == 3
