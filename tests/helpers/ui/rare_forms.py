"""Open the forms that need prepared data or a selection.

They use the same containers as other forms, so only double clicks and date fields are tested, many in one window.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

from secretariat.core.routes import DuesRoute
from secretariat.features.accounts_tab.ui.accountant_page import open_account_numbers_dialog
from secretariat.features.accounts_tab.ui.financial_report_page import open_treasurer_comment_dialog
from secretariat.features.charters.routes import NewCharterSignatureRoute
from secretariat.features.charters.ui.forms import build_signatures_form
from secretariat.features.closing.routes import AccountingRoute
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.routes import NewDepositSlipRoute, PaymentRoute
from secretariat.features.dues.ui.calls_sent_dialog import CallsSentDialog
from secretariat.features.dues.ui.deposit_slip_dialog import DepositSlipDialog
from secretariat.features.dues.ui.payment_side_forms import (
    build_bounce_form,
    build_cancel_payment_form,
    build_credit_form,
    build_shares_form,
)
from secretariat.features.dues.ui.shared import payment_edit_dialog
from secretariat.features.dues.ui.shared.enrolment_dialog import EnrolmentDialog
from secretariat.features.dues.ui.side_forms import build_cancel_due_form, build_follow_up_form
from secretariat.features.events.ui.change_date_form import open_change_date_form
from secretariat.features.events.ui.refund_form import open_ticket_refund_form
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.invoices.ui.credit_note_form import build_credit_note_form, build_partial_credit_note_form
from secretariat.features.ledger.routes import FinancialReportRoute
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.ledger.ui.shared.payment_means_picker import NewPaymentMeansDialog
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members_tab.ui.become_contact_dialog import open_become_contact_dialog
from secretariat.features.members_tab.ui.state_dialogs import (
    open_departure_correction_dialog,
    open_readmission_dialog,
)
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.widgets.control_values import set_control_value
from tests.helpers.services import event_tickets
from tests.helpers.ui import registration_forms
from tests.helpers.ui.forms import (
    FormBuilder,
    WindowAction,
    find_open_form,
    get_members_page,
    open_charters_page,
)
from tests.helpers.ui.gift_forms import GIFT_OPENERS
from tests.helpers.ui.menus import list_entries
from tests.helpers.ui.payment_panel import run_payment_action
from tests.helpers.ui.windows import settle


def _with_values(way: WindowAction, **values: object) -> WindowAction:
    def opener(window: MainWindow) -> None:
        way(window)
        settle(window)
        for key, value in values.items():
            set_control_value(find_open_form(window).fields[key].control, value)

    return opener


def _go_to(window: MainWindow, route: DuesRoute) -> Any:
    window.go_to(route)
    settle(window)
    return window.current_page()


def _make_due_opener(verb: str, *, is_invoiced: bool = False) -> WindowAction:
    def opener(window: MainWindow) -> None:
        view = _go_to(window, DuesRoute()).season
        member = next(row for row in view.list.model.rows if row.balance and not row.paid and not row.is_cancelled)
        if is_invoiced:
            window.context.opened.service(InvoicesService).issue_invoices(
                IssueInvoices(due_ids=(member.due.id,), taxation=next(iter(Taxation)))
            )
            settle(window)
        view.list.table.select_id(member.id)
        next(
            action for action in list_entries(view.build_row_menu((member,))) if action.text().startswith(verb)
        ).trigger()

    return opener


def _date_a_deposit_slip(window: MainWindow) -> None:
    app = window.context.opened
    day = app.today - timedelta(days=1)
    method = PaymentMethod.CHEQUE
    app.dues.record_payment(
        RecordPayment(payer="Luc Roy", paid_on=day, amount=Decimal(9), method=method, is_another=True)
    )
    settle(window)
    batch = _go_to(window, NewDepositSlipRoute()).batch
    settle(window)
    batch.print_deposit_slip()


def _make_credit_opener(action: str) -> WindowAction:
    def opener(window: MainWindow) -> None:
        app = window.context.opened
        paid = RecordPayment(party_id=2, paid_on=app.today, amount=Decimal(9000), keep_credit=True, is_another=True)
        payment_id = app.dues.record_payment(replace(paid, method=PaymentMethod.CHEQUE) if "impayé" in action else paid)
        settle(window)
        run_payment_action(_go_to(window, PaymentRoute(payment_id)).payments, action)

    return opener


def _lower_a_share(window: MainWindow) -> None:
    app = window.context.opened
    due = app.dues.debts()[0]
    payment_id = app.dues.record_payment(
        RecordPayment(party_id=due.party_id, paid_on=app.today, amount=due.balance, is_another=True)
    )
    settle(window)
    run_payment_action(_go_to(window, PaymentRoute(payment_id)).payments, "Modifier la répartition…")
    settle(window)
    share = next(share for share in app.dues.payment_shares(payment_id).shares if share.amount)
    set_control_value(find_open_form(window).fields[share.field].control, share.amount - 1)


def _date_the_calls(window: MainWindow) -> None:
    CallsSentDialog(window, window.context, window.context.opened.dues.campaign_detail().campaign).open()


def _open_refund(window: MainWindow) -> None:
    app = window.context.opened
    row = registration_forms.show_priced_registration(window)[2]
    if row.left > 0:
        event_tickets.pay(app, row, row.left)
    actions, detail, row = registration_forms.show_priced_registration(window)
    actions.refund(detail, row)


def _open_dated_withdrawal(window: MainWindow) -> None:
    actions, detail, _row = registration_forms.show_priced_registration(window)
    actions.withdraw_on_date(detail, next(row for row in detail.registrations if row.state != "cancelled"))


def _make_member_opener(opener: Callable[..., object], is_fit: Callable[[Any], bool]) -> WindowAction:
    def open_form(window: MainWindow) -> object:
        window.context.choose = lambda _parent, _question: False  # unpaid dues stay owed
        page = get_members_page(window)
        return opener(page, next(filter(is_fit, page.model.rows)))

    return open_form


def _open_new_contact(window: MainWindow) -> None:
    page = get_members_page(window)
    page.app.members.add_member(
        AddMember(
            kind=PartyKind.PERSON,
            last_name="Lenoir",
            category_id=page.setting.categories[0].id,
            joined_on=page.app.today,
        )
    )
    settle(window)
    _make_member_opener(open_become_contact_dialog, lambda row: row.kind is PartyKind.PERSON)(window)


def _open_signatures(window: MainWindow) -> None:
    page = open_charters_page(window)
    signed_ids = {row.party_id for row in page.rows}
    party_ids = [row.party_id for row in page.data.members if row.party_id not in signed_ids]
    window.go_to(NewCharterSignatureRoute(party_ids=tuple(party_ids[:2])))


def open_treasurer_comment(window: MainWindow) -> None:
    _go_to(window, FinancialReportRoute()).comment_button.click()


def open_account_numbers(window: MainWindow) -> None:
    _go_to(window, AccountingRoute()).build_more_menu().actions()[1].trigger()


RARE: dict[str, list[tuple[FormBuilder, WindowAction]]] = {
    "dues, paid": [(DepositSlipDialog, _date_a_deposit_slip)],
    "dues, shares": [(build_shares_form, _lower_a_share)],
    "dues, calls sent": [(CallsSentDialog, _date_the_calls)],
    "dues, enrolment": [
        (EnrolmentDialog, _with_values(_make_due_opener("Modifier l’inscription"), amount=Decimal(5))),
    ],
    "dues, rare": [
        (build_follow_up_form, _with_values(_make_due_opener("Promesse"), is_disputed=True)),
        (build_cancel_due_form, _make_due_opener("Annuler la cotisation")),
        (build_credit_form, _with_values(_make_credit_opener("Avance…"), use="refund", amount=Decimal(10))),
        (build_bounce_form, _make_credit_opener("Déclarer impayé…")),
        (
            payment_edit_dialog._build_form,
            _with_values(_make_credit_opener("Modifier le paiement…"), amount=Decimal(10)),
        ),
        (build_cancel_payment_form, _make_credit_opener("Annuler le paiement…")),
        (open_treasurer_comment_dialog, _with_values(open_treasurer_comment, text="Bonne saison.")),
        (open_account_numbers_dialog, _with_values(open_account_numbers, **{"411000": "411100"})),
        (build_credit_note_form, _make_due_opener("Annuler la facture", is_invoiced=True)),
        (
            build_partial_credit_note_form,
            _with_values(_make_due_opener("Émettre un avoir partiel", is_invoiced=True), amount=Decimal(10)),
        ),
    ],
    "gifts": GIFT_OPENERS,
    "members, rare": [
        (open_readmission_dialog, _make_member_opener(open_readmission_dialog, lambda row: row.has_left)),
        (
            open_departure_correction_dialog,
            _make_member_opener(open_departure_correction_dialog, lambda row: row.has_left),
        ),
        (open_become_contact_dialog, _open_new_contact),
        (open_ticket_refund_form, _with_values(_open_refund, amount=Decimal(10))),
        (open_change_date_form, _with_values(_open_dated_withdrawal, changed_on=date(2026, 12, 1))),
        (build_signatures_form, _open_signatures),
    ],
    "dues, means": [(NewPaymentMeansDialog, lambda window: NewPaymentMeansDialog(window, window.context).open())],
}
