"""Test the sub-tab « Factures », and the menus of dues with and without invoices."""

from __future__ import annotations

from decimal import Decimal

import pytest
from PySide6.QtWidgets import QPushButton

from secretariat.core.routes import DuesRoute
from secretariat.features.association.commands import CompleteSender
from secretariat.features.association.models import Association
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices
from secretariat.features.invoices.routes import InvoicesRoute
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.invoices.ui.page import InvoicesPage
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.routes import InvoiceReceivablesRoute
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import CategoryKey, ReceivableKind
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.widgets.form_panel import FormPanel
from tests.helpers.services.invoices import SIRET
from tests.helpers.ui.menus import list_entries
from tests.helpers.ui.money_received import save_payment
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.leaves_home


@pytest.mark.quick
def test_an_invoice_is_paid_and_cancelled_from_its_list(demo_window: MainWindow) -> None:
    app = get_app(demo_window)
    due = next(row for row in app.dues.campaign_detail().rows if row.balance > 1 and not row.is_cancelled)
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(due.id,), taxation=Taxation.OUTSIDE))

    demo_window.go_to(InvoicesRoute())
    settle(demo_window)
    page = demo_window.current_page()
    assert isinstance(page, InvoicesPage)

    next(call for text, call, _is_possible in page.list_actions(page.rows[0]) if "un paiement" in text)()
    save_payment(demo_window, "1")
    (row,) = page.rows
    assert row.debt.paid == due.paid + 1

    next(call for text, call, _is_possible in page.list_actions(row) if "avoir" in text)()
    panel = page.pane.form()
    assert panel is not None
    panel.form.set_values({"reason": "Erreur d’adresse", "is_still_owed": "yes"})
    panel.submit()
    settle(demo_window)
    assert [listed.signed_total for listed in app.service(InvoicesService).listed_invoices()] == [
        -due.called,
        due.called,
    ]


def test_a_place_is_credited_from_the_list_of_invoices(demo_window: MainWindow) -> None:
    app = get_app(demo_window)
    service = app.service(InvoicesService)
    debt = next(row for row in app.ledger.receivables(ReceivableFilter(kinds=(ReceivableKind.TICKET,))) if row.party_id)
    app.events.register(RegisterParticipant(event_id=debt.event_id, organisation_id=debt.party_id, name="Luc Roy"))
    service.issue_invoices(IssueInvoices(due_ids=(debt.id,), taxation=Taxation.OUTSIDE))
    demo_window.go_to(InvoicesRoute())
    settle(demo_window)
    page = demo_window.current_page()
    assert isinstance(page, InvoicesPage)
    place = page.rows[0].invoice.shares[-1]

    next(call for text, call, _is_possible in page.list_actions(page.rows[0]) if "avoir partiel" in text)()
    panel = page.pane.form()
    assert panel is not None
    panel.form.set_values({"receivable_id": place.receivable_id, "reason": "Place offerte"})
    panel.submit()
    settle(demo_window)

    assert service.invoices().rows[-1].shares == (place,)


def test_the_form_proposes_the_order_number_of_the_cancelled_invoice(demo_window: MainWindow) -> None:
    app = get_app(demo_window)
    service = app.service(InvoicesService)
    due = next(row for row in app.dues.campaign_detail().rows if row.balance > 1 and not row.is_cancelled)
    command = IssueInvoices(due_ids=(due.id,), taxation=Taxation.OUTSIDE, order_reference="BC-12")
    (invoice_id,) = service.issue_invoices(command)
    service.credit_invoice(CreditInvoice(id=invoice_id, reason="Adresse"))

    demo_window.go_to(InvoiceReceivablesRoute((due.id,)))
    settle(demo_window)
    demo_window.current_page().pane.form().submit()
    settle(demo_window)

    new_invoice = service.invoices().rows[-1]
    assert (new_invoice.is_active, new_invoice.order_reference) == (True, "BC-12")


@pytest.mark.parametrize("is_enabled", [True, False])
def test_dues_mention_invoices_only_while_they_are_on(demo_window: MainWindow, is_enabled: bool) -> None:
    get_app(demo_window).association.set_feature_enabled("invoices", is_enabled=is_enabled)
    settle(demo_window)
    demo_window.go_to(DuesRoute())
    settle(demo_window)
    view = demo_window.current_page().season  # type: ignore[attr-defined]
    due = next(row for row in view.list.model.rows if row.asked and not row.is_cancelled)

    for texts in (
        [action.text() for action in list_entries(view.build_row_menu((due,)))],
        [action.text() for action in list_entries(view.build_more_menu())],
        [column.title() for column in view.list.model.columns],
    ):
        assert any("facture" in text.lower() for text in texts) is is_enabled


def test_the_empty_list_leads_to_the_dues(demo_window: MainWindow) -> None:
    demo_window.go_to(InvoicesRoute())
    settle(demo_window)
    buttons = demo_window.current_page().findChildren(QPushButton)
    next(button for button in buttons if button.isVisible() and button.text() == "Voir les cotisations").click()
    assert demo_window.page_key == "dues"


def test_invoicing_a_ticket_includes_its_firms_other_tickets_and_opens_the_invoice(demo_window: MainWindow) -> None:
    app = get_app(demo_window)
    debt = next(row for row in app.ledger.receivables(ReceivableFilter(kinds=(ReceivableKind.TICKET,))) if row.party_id)
    app.events.register(RegisterParticipant(event_id=debt.event_id, organisation_id=debt.party_id, name="Luc Roy"))
    debts = app.service(InvoicesService).debts_to_invoice([debt.id])
    places = [row for row in debts if (row.party_id, row.event_id) == (debt.party_id, debt.event_id)]
    assert len(places) > 1

    demo_window.go_to(InvoiceReceivablesRoute((debt.id,)))
    settle(demo_window)
    panel = demo_window.current_page().pane.form()
    panel.form.set_values({"taxation": Taxation.EXEMPT_TRAINING})
    panel.submit()
    settle(demo_window)

    (invoice,) = app.service(InvoicesService).invoices().rows
    assert set(invoice.receivable_ids) == {place.id for place in places}
    assert invoice.total == sum(place.amount for place in places)
    assert demo_window.page_key != "invoices", "the invoice is opened for sending"


def test_the_form_asks_the_address_of_a_sponsor_who_has_no_record(demo_window: MainWindow) -> None:
    app = get_app(demo_window)
    category = next(row for row in app.ledger.categories() if row.key is CategoryKey.SPONSORING)
    sale = SaveReceivable(
        called_on=app.today, amount=Decimal(800), category_id=category.id, description="Logo", counterparty="Sylva"
    )

    demo_window.go_to(InvoiceReceivablesRoute((app.ledger.save_receivable(sale),)))
    settle(demo_window)
    panel = demo_window.current_page().pane.form()
    panel.form.set_values(
        {"taxation": Taxation.OUTSIDE, "street": "2 rue du Port", "postcode": "79000", "city": "Niort"}
    )
    panel.submit()
    settle(demo_window)
    assert [row.name for row in app.service(InvoicesService).invoices().rows] == ["Sylva"]


def open_form_for_a_due(window: MainWindow) -> FormPanel:
    due = next(row for row in get_app(window).dues.campaign_detail().rows if row.balance > 1 and not row.is_cancelled)
    window.go_to(InvoiceReceivablesRoute((due.id,)))
    settle(window)
    return window.current_page().pane.form()


def test_the_form_asks_for_what_the_association_lacks_and_saves_it_with_the_invoice(demo_window: MainWindow) -> None:
    app = get_app(demo_window)
    with app.store.write("Sample") as unit:
        association = unit.get(Association, 1)
        association.street = association.locality = association.siret = association.iban = ""

    panel = open_form_for_a_due(demo_window)
    panel.form.set_values({"taxation": Taxation.OUTSIDE})
    assert not panel.form.fields["seller_siret"].isVisible()

    panel.form.set_values({"taxation": Taxation.VAT, "seller_iban": "FR76"})
    panel.submit()
    assert set(panel.form.invalid_keys()) == {"seller_street", "seller_siret", "seller_iban"}

    iban = "FR7630006000011234567890189"
    panel.form.set_values({"seller_street": "5 rue du Pôle", "seller_siret": SIRET, "seller_iban": iban})
    panel.submit()
    settle(demo_window)

    (invoice,) = app.service(InvoicesService).invoices().rows
    assert "5 rue du Pôle" in invoice.parties[0][1]
    assert (app.association.detail().siret, app.association.detail().iban) == (SIRET, iban)


def test_the_form_asks_nothing_about_an_association_that_lacks_nothing(demo_window: MainWindow) -> None:
    get_app(demo_window).association.complete_sender(CompleteSender(siret=SIRET))
    assert set(open_form_for_a_due(demo_window).form.fields) == {"taxation", "order_reference"}
