"""Test the tab « Cotisations »: the campaign, payments, calling a year, and the scale."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal
from inspect import unwrap
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QDialog, QLabel, QMenu, QWidget
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.routes import DuesRoute, NewPaymentRoute
from secretariat.core.workstation_settings import Settings
from secretariat.features.dues.campaign_todos import load_dues_card
from secretariat.features.dues.commands import RecordPayment, SetDueFollowUp
from secretariat.features.dues.routes import (
    LateDuesRoute,
    NewCampaignRoute,
    SendDuesCallRoute,
    SendReceiptsRoute,
    SendRemindersRoute,
)
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.dues.ui.calls_sent_dialog import CallsSentDialog
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.dues.ui.request_dues_dialogs import RequestDuesDialog
from secretariat.features.dues.ui.shared.enrolment_dialog import EnrolmentDialog
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.commands import SaveAccount
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod
from secretariat.features.members.commands import EditMember
from secretariat.ui.context import make_context
from secretariat.ui.list_export import build_exportable_list
from secretariat.ui.theme import Theme
from secretariat.ui.widgets.form_panel import FormPanel
from tests.helpers.services.dues_sample import add_member, build_dues_call, prepare, prepare_with_dues, save_scale
from tests.helpers.services.invoices import settle
from tests.helpers.services.other_debts import add_sale
from tests.helpers.ui.dues_page import NOON, Screen
from tests.helpers.ui.dues_page import app as app
from tests.helpers.ui.dues_page import members as members
from tests.helpers.ui.dues_page import screen as screen
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.menus import list_entries
from tests.helpers.ui.payment_panel import run_payment_action
from tests.helpers.ui.windows import preview_shown


def test_the_campaign_shows_its_figures_its_dues_and_the_first_debtor(screen: Screen) -> None:
    view = screen.page.season
    assert screen.shown() == ["Atelier Brume", "Caillou & Fils", "Nacelle"]
    assert view.card.title.text() == "Cotisations 2027"
    assert view.card.late._amount.text() == "2\u202f100,00\u00a0€"
    assert view.list.table.current_row().name == "Atelier Brume"

    form = screen.open_payment("Atelier Brume")
    assert (form.name.text(), form.amount.value()) == ("Atelier Brume · 0001", 600)
    assert view.list.footer.left.text().startswith("3 adhérents · demandé 2\u202f100,00\u00a0€")


def test_no_text_is_cut_and_every_control_has_an_accessible_name(screen: Screen) -> None:
    for part in ("campaign", "payments", "scale"):
        screen.page.show_subtab(part)
        screen.settle()
        assert_no_cut_text(screen.page)
        assert_accessible(screen.page)

    screen.page.show_subtab("dues")
    screen.page.resize(1366, 639)
    screen.settle()
    assert_no_cut_text(screen.page)


def test_a_payment_is_typed_and_recorded_from_the_keyboard(screen: Screen, app: Application) -> None:
    view = screen.page.season
    form = screen.open_payment("Caillou & Fils")
    qtbot = screen.qtbot
    form.amount.selectAll()
    qtbot.keyClicks(form.amount, "100")
    assert form.debts._lines[0].rest_label.text() == "200,00\u00a0€"

    form.method.set_value(PaymentMethod.CHEQUE)
    qtbot.keyClicks(form.number, "4471208")
    qtbot.keyClick(form.number, Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)
    screen.settle()

    (payment,) = app.dues.payments()
    assert (payment.name, payment.amount, payment.method, payment.cheque_number) == (
        "Caillou & Fils",
        Decimal("100.00"),
        PaymentMethod.CHEQUE,
        "4471208",
    )
    row = view.list.table.current_row()
    assert row is not None
    assert (row.name, row.balance) == ("Caillou & Fils", Decimal("200.00"))
    assert QApplication.activeModalWidget() is None


def test_a_refused_payment_date_takes_the_focus_and_nothing_typed_is_lost(screen: Screen, app: Application) -> None:
    form = screen.open_payment("Atelier Brume")
    form.paid_on.set_value(date(2027, 6, 2))
    form.submit()
    screen.settle()

    assert form.window().focusWidget() is form.paid_on
    assert "Saisissez une date passée" in form.strip.text.text()
    assert form.amount.value() == Decimal("600.00")
    assert app.dues.payments() == ()


def test_a_payment_draft_is_restored_for_its_member_until_discarded(screen: Screen) -> None:
    form = screen.open_payment("Caillou & Fils")
    form.amount.selectAll()
    screen.qtbot.keyClicks(form.amount, "123")
    form.window().reject()

    # Another member's form has no draft. Caillou's is restored once, then discarded.
    for name, amount in (("Nacelle", 1200), ("Caillou & Fils", 123), ("Caillou & Fils", 300)):
        form = screen.open_payment(name)
        assert form.amount.value() == amount
        form.window().form_footer.discard_button.click()


def pay_elsewhere(app: Application, members: dict[str, int], name: str, amount: int, day: int = 28) -> None:
    """Record a payment in May 2027 without using the UI."""
    app.dues.record_payment(RecordPayment(party_id=members[name], paid_on=date(2027, 5, day), amount=Decimal(amount)))


def test_an_open_payment_follows_what_was_paid_elsewhere_and_keeps_what_was_typed(
    screen: Screen, app: Application, members: dict[str, int]
) -> None:
    screen.page.season.list.select_filter("open")
    form = screen.open_payment("Caillou & Fils")
    screen.qtbot.keyClicks(form.reference, "VIR CAILLOU")

    pay_elsewhere(app, members, "Caillou", 100)
    screen.settle()
    assert (form.reference.text(), form.amount.value()) == ("VIR CAILLOU", Decimal("200.00"))
    assert "200,00" in form.strip.text.text(), "the user is told that the amount changed"

    pay_elsewhere(app, members, "Caillou", 200)
    screen.settle()
    assert "Caillou & Fils" not in screen.shown(), "it has left the list of those who owe"
    assert form.name.text()[:7] == "Caillou"
    assert form.reference.text() == "VIR CAILLOU"
    assert form.amount.value() is None
    assert form.debts._lines == []


def test_a_due_that_was_unticked_stays_so_when_another_one_is_paid_elsewhere(
    screen: Screen, app: Application, members: dict[str, int]
) -> None:
    card = screen.open_payment("Caillou & Fils").debts
    party_id = members["Caillou"]
    due = app.dues.payment_draft(party_id).dues[0]
    dues = tuple(replace(due, charge=replace(due.charge, id=id_)) for id_ in (901, 902))
    card.set_draft(replace(app.dues.payment_draft(party_id), dues=dues))

    card._lines[0].box.setChecked(False)
    card.set_draft(replace(app.dues.payment_draft(party_id), dues=dues, credit=Decimal(1)))
    assert [line.box.isChecked() for line in card._lines] == [False, True]


def test_the_typed_amount_follows_when_the_payer_is_changed(screen: Screen, members: dict[str, int]) -> None:
    form = screen.open_payment("Atelier Brume")
    form.amount.selectAll()
    screen.qtbot.keyClicks(form.amount, "120")
    form.focus(form.name)
    screen.qtbot.keyClicks(form.name, "nacelle")
    form.name.accept_suggestion()
    screen.settle()
    assert (form.name.party_id, form.amount.value()) == (members["Nacelle"], Decimal(120))
    assert screen.context.drafts.names() == (f"payment:{members['Nacelle']}",), "nothing was begun for the other one"


def test_a_payment_typed_while_another_workstation_recorded_one_needs_confirmation(
    screen: Screen, app: Application, members: dict[str, int]
) -> None:
    form = screen.open_payment("Caillou & Fils")
    form.amount.selectAll()
    screen.qtbot.keyClicks(form.amount, "100")

    screen.context.feed.blockSignals(True)  # as if another workstation's change had not arrived yet
    pay_elsewhere(app, members, "Caillou", 100)
    screen.context.feed.blockSignals(False)

    form.submit()
    screen.settle()
    assert len(app.dues.payments()) == 1
    assert "200,00" in form.strip.text.text()
    assert form.amount.value() == Decimal(100)

    form.submit()
    screen.settle()
    assert len(app.dues.payments()) == 2, "submitting again confirms the payment"


@pytest.mark.parametrize("part", ["campaign", "payments"])
def test_a_new_payment_starts_without_a_payer_whatever_row_is_selected(screen: Screen, part: str) -> None:
    screen.select("Nacelle")
    screen.page.show_subtab(part)
    if part == "payments":
        screen.page.new_record()
    else:
        screen.page.go_to(NewPaymentRoute())
    screen.settle()
    row = screen.page.batch.row
    assert (row.name.text(), row.amount.value()) == ("", None)
    assert screen.page.focusWidget() is row.name


def test_chips_and_search_narrow_the_list_and_an_empty_one_says_why(screen: Screen, app: Application) -> None:
    view = screen.page.season
    app.dues.record_payment(RecordPayment(party_id=1, paid_on=date(2027, 5, 1), amount=Decimal(600)))
    screen.settle()

    view.list.select_filter("late")
    assert screen.shown() == ["Caillou & Fils", "Nacelle"]

    field = screen.page.search_field()
    assert field is not None
    field.setText("cot-2027-0003")
    assert screen.shown() == ["Nacelle"]

    field.setText("zzz")
    assert view.list.empty.title.text() == "Rien ne correspond à «\u00a0zzz\u00a0»"

    view.list.clear_filters()
    assert len(screen.shown()) == 3


def test_a_due_takes_a_promise_beside_the_list_then_another_amount(screen: Screen, app: Application) -> None:
    view = screen.page.season
    screen.select("Nacelle")
    row = view.list.table.current_row()
    assert row is not None
    menu = view.build_row_menu((row,))
    assert isinstance(menu, QMenu)
    assert [action.text() for action in menu.actions()[:2]] == ["A payé…", "Relancer"]

    next(action for action in list_entries(menu) if action.text().startswith("Promesse")).trigger()
    form = view._split.side.currentWidget()
    assert isinstance(form, FormPanel)

    form.form.set_values({"promised_on": date(2027, 5, 30), "is_disputed": False})
    form.submit()
    screen.settle()
    assert app.dues.member_dues(row.id)[0].promised_on == date(2027, 5, 30)
    assert view.list.chips.chip("promised").isVisible()

    screen.page.edit_record()
    screen.settle()
    dialog = screen.page.findChild(EnrolmentDialog)
    dialog.form.set_values({"amount": Decimal(900), "reason": "Effectif revu"})
    dialog.submit()
    screen.settle()
    assert app.dues.member_dues(row.id)[0].called == Decimal("900.00")
    assert not view._split.is_panel_shown


def test_a_payment_is_cancelled_with_its_reason(screen: Screen, app: Application) -> None:
    app.dues.record_payment(RecordPayment(party_id=2, paid_on=date(2027, 5, 1), amount=Decimal(300)))
    screen.page.show_subtab("payments")
    screen.settle()
    view = screen.page.payments
    view.list.table.selectRow(0)
    assert view.inspector.title.text() == "PAI-2027-0001"

    run_payment_action(view, "Annuler le paiement…")
    form = view._split.side.currentWidget()
    assert isinstance(form, FormPanel)
    form.form.set_values({"reason": "Chèque sans provision"})
    form.submit()
    screen.settle()

    assert app.dues.payments()[0].cancel_reason == "Chèque sans provision"
    assert view.inspector.pill.text == "Annulé"
    assert view.inspector.more.isHidden()
    assert app.dues.dues_status(2).standing is DuesStatus.LATE


def test_the_payment_chips_are_not_cut_in_a_narrow_list(
    screen: Screen, app: Application, members: dict[str, int]
) -> None:
    voucher_id = app.ledger.save_account(SaveAccount(name="Pass’Sport", kind=AccountKind.VOUCHERS))
    for method in PaymentMethod:
        account_id = voucher_id if method is PaymentMethod.VOUCHER else None
        app.dues.record_payment(
            RecordPayment(
                party_id=members["Nacelle"],
                paid_on=date(2027, 5, 1),
                amount=Decimal(1),
                method=method,
                account_id=account_id,
                is_another=True,
            )
        )

    screen.page.show_subtab("payments")
    screen.settle()
    screen.page.payments.list.setFixedWidth(600)
    screen.settle()
    assert_no_cut_text(screen.page.payments.list.chips)


def test_a_year_is_called_from_its_preview_in_one_step(qtbot: QtBot, app_theme: Theme, app: Application) -> None:
    prepare(app)
    add_member(app, "Sans Effectif")
    save_scale(app)
    screen = Screen(qtbot, app_theme, app)
    assert screen.page.season._empty.title.text() == "Aucune cotisation demandée"
    assert_no_cut_text(screen.page)

    screen.page.go_to(NewCampaignRoute())
    screen.settle()
    dialog = next(
        widget
        for widget in QApplication.topLevelWidgets()
        if isinstance(widget, RequestDuesDialog) and widget.isVisible()
    )
    assert dialog.figure.text() == "2\u202f100,00\u00a0€"
    assert dialog.call_button.text() == "Demander 3 cotisations"
    assert_no_cut_text(dialog)
    assert_accessible(dialog)

    dialog.call_button.click()
    screen.settle()
    assert not [
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, QDialog) and widget.isVisible()
    ]
    assert screen.shown() == ["Atelier Brume", "Caillou & Fils", "Nacelle"]
    assert screen.page.season.card.missing.isVisible()
    assert screen.page.season.card.missing.text() == "Demander 1 cotisation de plus"

    app.undo()
    screen.settle()
    assert screen.page.season._empty.isVisible()
    screen.close()


def test_a_first_call_in_december_proposes_the_coming_year(qtbot: QtBot, app_theme: Theme, app: Application) -> None:
    prepare(app)
    save_scale(app)
    app.store.clock = FixedClock(NOON.replace(month=12, day=30))
    assert [todo.key for todo in load_dues_card(app, app.today).todos] == ["call-next"]

    screen = Screen(qtbot, app_theme, app)
    screen.page.go_to(NewCampaignRoute())
    screen.settle()
    dialog = screen.page.findChild(RequestDuesDialog)
    assert dialog.title.text() == "Demander les cotisations 2028"

    dialog.year.set_value(2027)
    assert dialog.title.text() == "Demander les cotisations 2027"
    assert dialog.form.value("due_on") == date(2028, 1, 29)

    dialog.year.set_value(2028)
    dialog.refresh_preview()
    screen.settle()
    dialog.call_dues()
    screen.settle()
    assert screen.page.season.card.title.text() == "Cotisations 2028"
    assert [todo.key for todo in load_dues_card(app, app.today).todos] == ["calls"]
    screen.close()


def test_without_members_or_scale_the_tab_says_what_comes_first(
    qtbot: QtBot, app_theme: Theme, app: Application
) -> None:
    screen = Screen(qtbot, app_theme, app)
    assert screen.page.season._empty.title.text() == "Aucun adhérent"

    unwrap(prepare)(app)  # the cached sample would be restored without the page being told
    screen.settle()
    assert screen.page.season._empty.title.text() == "Aucun tarif"
    assert_no_cut_text(screen.page)
    screen.close()


def test_a_scale_shows_its_errors_beside_the_brackets_and_is_saved_once_corrected(
    qtbot: QtBot, app_theme: Theme, app: Application
) -> None:
    prepare(app)
    screen = Screen(qtbot, app_theme, app)
    screen.page.show_subtab("scale")
    screen.settle()
    view = screen.page.scale
    companies = view.cards[0]

    companies.rows[0].amount.set_value(Decimal(300))
    companies.add_row()
    companies.rows[1].amount.set_value(Decimal(600))
    companies.rows[1].from_edit.setText("12")

    view.save_button.click()
    assert "pas de tarif entre les tranches 0–9 et 12 et +" in companies.rows[1].message.text()
    assert view.cards[2].rows[0].message.text() == "Saisissez un montant, ou 0 si la cotisation est gratuite."

    companies.rows[1].from_edit.setText("10")
    view.cards[2].rows[0].amount.set_value(Decimal(0))
    assert_no_cut_text(screen.page)
    view.save_button.click()
    screen.settle()

    (scale,) = app.dues.scale_detail().scales
    assert [(line.category, line.bracket, line.amount) for line in scale.lines] == [
        ("Entreprises", "0-9", Decimal("300.00")),
        ("Entreprises", "10+", Decimal("600.00")),
        ("Écoles", "", Decimal("0.00")),
    ]
    screen.close()


@pytest.mark.parametrize(
    ("row", "box", "typed", "wrong_row", "wrong_box"),
    [
        pytest.param(1, "to_edit", "20", 2, "from_edit", id="gap"),
        pytest.param(1, "to_edit", "30", 2, "from_edit", id="overlap"),
        pytest.param(0, "from_edit", "1", 0, "from_edit", id="not from zero"),
        pytest.param(1, "to_edit", "5", 1, "to_edit", id="end before start"),
        pytest.param(3, "to_edit", "90", 3, "to_edit", id="last bracket closed"),
        pytest.param(2, "amount", "", 2, "amount", id="no amount"),
        pytest.param(2, "amount", "-5", 2, "amount", id="negative amount"),
    ],
)
def test_the_invalid_field_of_a_scale_is_highlighted_and_focused(
    screen: Screen, row: int, box: str, typed: str, wrong_row: int, wrong_box: str
) -> None:
    screen.page.show_subtab("scale")
    screen.settle()
    view = screen.page.scale
    view.duplicate()
    rows = view.cards[0].rows

    getattr(rows[row], box).setText(typed)
    view.save()
    screen.settle()

    boxes = {}
    for index, bracket in enumerate(rows):
        boxes[index, "from_edit"] = bracket.from_edit
        boxes[index, "to_edit"] = bracket.to_edit
        boxes[index, "amount"] = bracket.amount
    framed = [key for key, edit in boxes.items() if edit.property("state") == "error"]
    assert framed == [(wrong_row, wrong_box)]
    assert view.window().focusWidget() is boxes[framed[0]]


def test_a_scale_in_use_is_read_only_and_can_be_duplicated(screen: Screen) -> None:
    screen.page.show_subtab("scale")
    screen.settle()
    view = screen.page.scale
    assert view.strip.isVisible()
    assert not view.save_button.isVisible()

    view.duplicate()
    assert view.name.text() == "Tarifs 2028"
    assert view.save_button.isVisible()
    assert [row.amount.value() for row in view.cards[0].rows] == [300, 600, 900, 1200]


def test_the_list_is_exported_as_it_is_shown(screen: Screen, tmp_path: Path) -> None:
    target = tmp_path / "dues.csv"
    screen.context.ask_save = lambda *_args, **_more: target
    screen.page.season.list.search.setText("caillou")
    screen.page.export_rows()
    screen.settle()

    lines = target.read_text(encoding="utf-8-sig").splitlines()
    assert lines[0].split(";")[:3] == ["Adhérent", "Référence", "Tranche"]
    assert len(lines) == 2
    assert "300,00" in lines[1]


def test_the_name_and_remarks_columns_stay_readable_when_the_panel_is_open(
    screen: Screen, app: Application, members: dict[str, int]
) -> None:
    (due,) = app.dues.member_dues(members["Nacelle"])
    app.dues.set_due_follow_up(SetDueFollowUp(id=due.id, version=due.version, promised_on=date(2027, 9, 28)))
    table = screen.page.season.list.table
    menu = screen.page.season.build_row_menu(table.selected_rows())
    next(action for action in list_entries(menu) if action.text().startswith("Promesse")).trigger()

    for width in (1366, 1280):
        screen.page.resize(width, 719)
        screen.settle()
        assert screen.page.season._split.is_panel_shown
        widths = {column.key: table.columnWidth(index) for index, column in enumerate(table.rows_model().columns)}
        assert widths["name"] >= 150, width
        text_width = table.fontMetrics().horizontalAdvance("Promesse · 28 sept.")
        assert widths["remarks"] > text_width + 16


def test_a_printed_list_notes_its_filters_and_its_totals(screen: Screen, app: Application) -> None:
    view = screen.page.season
    view.list.select_filter("late")
    view.list.search.setText("caillou")
    screen.settle()
    assert [note.replace("\u00a0", " ") for note in build_exportable_list(view.list.table).notes] == [
        "Un filtre est actif : En retard, « caillou ».",
        "demandé 300,00 € · reçu 0,00 € · reste 300,00 €",
    ]


def test_the_list_is_printed(screen: Screen, tmp_path: Path) -> None:
    target = tmp_path / "dues.pdf"
    screen.context.ask_save = lambda *_args, **_more: target
    screen.page.print_rows()
    screen.settle()
    preview = preview_shown()
    preview.save_as()
    screen.settle()
    preview.reject()
    assert target.read_bytes().startswith(b"%PDF")


def test_a_payment_has_its_receipt_until_it_is_cancelled(screen: Screen, app: Application) -> None:
    payment = app.dues.record_payment(RecordPayment(party_id=2, paid_on=date(2027, 5, 1), amount=Decimal(300)))
    screen.page.show_subtab("payments")
    screen.settle()
    view = screen.page.payments
    view.list.table.selectRow(0)

    screen.qtbot.mouseClick(view.inspector.receipt, Qt.MouseButton.LeftButton)
    assert screen.went == [SendReceiptsRoute((payment,))]
    (recipient,) = app.dues_letters.prepare_receipts([payment]).addressees
    assert recipient.name == "Caillou & Fils"

    app.undo()
    screen.settle()
    assert view.inspector.receipt.isHidden()


def test_the_footer_counts_and_totals_the_filtered_or_selected_rows(screen: Screen) -> None:
    footer = screen.page.season.list.footer
    assert "3 adhérents" in footer_text(footer)
    assert "sur" not in footer_text(footer)

    screen.page.season.list.search.setText("caillou")
    screen.settle()
    assert "1 adhérent sur 3" in footer_text(footer)
    assert "demandé 300,00\u00a0€" in footer_text(footer)

    screen.page.season.list.search.clear()
    screen.page.season.list.table.selectAll()
    screen.settle()
    assert "3 adhérents sélectionnés" in footer_text(footer)
    assert "demandé 2\u202f100,00\u00a0€" in footer_text(footer)


def footer_text(footer: QWidget) -> str:
    return " · ".join(label.text() for label in footer.findChildren(QLabel) if label.text())


def test_the_chosen_columns_of_both_lists_are_restored_on_a_new_page(
    screen: Screen, qtbot: QtBot, app_theme: Theme, app: Application
) -> None:
    page = screen.page
    settings = Settings()
    page.context.settings = settings
    page.season.list.table.column_layout.set_shown("number", True)
    page.payments.list.table.column_layout.set_shown("bank", True)
    page.save_state()

    context = make_context(app_theme, app_theme, app, settings)
    again = DuesPage(context)
    qtbot.addWidget(again)
    assert "number" in [column.key for column in again.season.list.table.shown_columns()]
    assert "bank" in [column.key for column in again.payments.list.table.shown_columns()]

    again.season.list.table.restore_columns()
    assert "number" not in [column.key for column in again.season.list.table.shown_columns()]
    context.runner.close()


def test_escape_clears_the_search_then_closes_the_panel(screen: Screen) -> None:
    view = screen.page.season
    view.list.search.setText("nac")
    screen.page.on_escape()
    assert view.list.search.text() == ""
    screen.page.on_escape()
    assert view._split.side.isHidden()


def test_no_text_is_cut_on_a_narrow_window(qtbot: QtBot, app_theme: Theme, app: Application) -> None:
    prepare_with_dues(app)
    screen = Screen(qtbot, app_theme, app, width=900)
    assert_no_cut_text(screen.page, allow_elided=True)
    screen.close()


def test_closing_a_year_asks_once(screen: Screen, app: Application) -> None:
    asked: list[str] = []

    def answer(_parent: object, title: str, text: str = "", **_more: object) -> bool:
        asked.append(f"{title} {text}")
        return True

    screen.context.ask = answer
    screen.page.season.year_actions.close_year()
    screen.settle()

    assert asked == [
        "Clôturer l’année 2027\u202f? 3 cotisations restent dues et pourront être payées après la clôture."
    ]
    detail = app.dues.campaign_detail()
    assert detail.campaign is not None
    assert not detail.campaign.is_open
    assert screen.page.season.card.closed.isVisible()


def test_late_dues_stay_listed_when_the_next_year_is_called(screen: Screen, app: Application) -> None:
    scale_id = app.dues.campaign_draft().scale_id
    assert scale_id is not None
    app.dues.call_dues(replace(build_dues_call(scale_id, year=2028), due_on=date(2028, 3, 31)))
    screen.settle()
    detail = app.dues.campaign_detail()
    assert detail.campaign is not None
    assert detail.campaign.year == 2028
    assert app.dues.season_totals().earlier == 2100

    screen.page.go_to(LateDuesRoute())
    screen.settle()
    late = [row.name for row in screen.page.debts.list.table.shown_rows() if row.late]
    assert late == ["Atelier Brume", "Caillou & Fils", "Nacelle"]

    screen.page.go_to(DuesRoute())
    screen.page.season.show_year(2027)
    screen.settle()
    assert screen.page.season.card.title.text() == "Cotisations 2027"
    assert screen.shown() == late


def test_the_remind_and_send_calls_actions_open_their_letters(screen: Screen, members: dict[str, int]) -> None:
    view = screen.page.season
    assert view.card.remind.isVisible()
    view.card.remind.click()
    menu = view.build_row_menu(tuple(view.list.model.rows[:2]))
    next(action for action in list_entries(menu) if action.text() == "Relancer").trigger()
    next(action for action in list_entries(view.build_more_menu()) if action.text() == "Envoyer les appels").trigger()
    assert screen.went == [
        SendRemindersRoute(),
        SendRemindersRoute((members["Brume"], members["Caillou"])),
        SendDuesCallRoute(2027),
    ]


def test_the_send_calls_button_is_hidden_once_the_calls_are_marked_as_sent_on_a_typed_date(
    qtbot: QtBot, app_theme: Theme, app: Application
) -> None:
    prepare(app)
    app.dues.call_dues(replace(build_dues_call(save_scale(app)), called_on=date(2027, 6, 1), due_on=date(2027, 7, 1)))
    screen = Screen(qtbot, app_theme, app)
    assert screen.page.season.card.send_calls.isVisible()

    screen.page.season.year_actions.mark_sent()
    dialog = screen.page.findChild(CallsSentDialog)
    dialog.day.setText("")
    dialog.submit()
    screen.settle()
    assert dialog.isVisible()
    assert app.dues.campaign_detail().campaign.sent_on is None

    dialog.day.setText("28/05/2027")
    dialog.submit()
    screen.settle()
    assert {due.last_sent_on for due in app.dues.campaign_detail().rows} == {date(2027, 5, 28)}
    assert screen.page.season.card.send_calls.isHidden()
    screen.close()


def test_a_form_opened_right_after_a_row_change_stays_open(screen: Screen) -> None:
    """Test ↓ and Del arriving together, as they may on a slow computer."""
    view = screen.page.season
    view.list.table.step(1)
    view.list.table.remove_requested.emit(view.list.table.selected_rows())
    screen.settle()
    assert isinstance(view._split.form(), FormPanel)

    view.on_escape()
    assert not view._split.is_panel_shown


@pytest.mark.parametrize("in_batch", [False, True])
def test_an_invoice_number_typed_as_the_payer_pays_that_invoice_and_not_the_dues(
    screen: Screen, app: Application, members: dict[str, int], in_batch: bool
) -> None:
    address = {"street": "2 rue du Port", "postcode": "79000", "city": "Niort"}
    settle(app, **address)
    customer = app.members.member(members["Caillou"])
    app.members.edit_member(EditMember(party_id=customer.id, version=customer.version, **address))
    sale_id = add_sale(app, "Formation", 80, party_id=members["Caillou"])
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(sale_id,), taxation=next(iter(Taxation))))

    if in_batch:
        screen.page.go_to(NewPaymentRoute())
        screen.settle()
        form = screen.page.batch.row
    else:
        form = screen.open_payment("Nacelle")

    form.focus(form.name)
    screen.qtbot.keyClicks(form.name, "FAC-2027-0001")
    form.name.accept_suggestion()
    screen.settle()
    form.submit()
    screen.settle()
    assert [(part.label, part.amount) for part in app.dues.payments()[0].parts] == [("Formation", 80)]


def test_an_excess_is_kept_as_credit_and_only_a_likely_typo_is_held_back(screen: Screen, app: Application) -> None:
    form = screen.open_payment("Caillou & Fils")
    for amount, hint, credits in (("3000", "de trop", []), ("350", "50,00\xa0€ comme avance", [50])):
        form.focus(form.amount)
        screen.qtbot.keyClicks(form.amount, amount)
        assert hint in form.fields[form.amount].message
        form.submit()
        screen.settle()
        assert [payment.credit for payment in app.dues.payments()] == credits


def test_a_payer_is_found_by_words_in_any_order_and_stays_when_the_list_is_read_again(
    screen: Screen, app: Application, members: dict[str, int]
) -> None:
    form = screen.open_payment("Nacelle")
    form.focus(form.name)
    screen.qtbot.keyClicks(form.name, "fils cail")
    screen.qtbot.keyClick(form.name, Qt.Key.Key_Return)
    pay_elsewhere(app, members, "Nacelle", 100)
    screen.settle()
    assert (form.name.text(), form.amount.value()) == ("Caillou & Fils · 0002", 300)
