"""Test what follows a credit note for a debt that is still owed."""

from datetime import datetime, time, timedelta

import pytest

from secretariat.application import Application
from secretariat.features.invoices import FEATURE
from secretariat.features.invoices.commands import CreditInvoice
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.routes import InvoiceReceivablesRoute
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem
from tests.helpers.services.dues_letters_sample import create_debtors
from tests.helpers.services.invoices import due_of, issue


def issue_and_credit(app: Application, party_id: int, *, is_still_owed: bool = True, order: str = "") -> None:
    (invoice_id,) = issue(app, party_id, order_reference=order)
    command = CreditInvoice(id=invoice_id, reason="Adresse", is_still_owed=is_still_owed)
    app.service(InvoicesService).credit_invoice(command)


def list_todos(app: Application, *, days_later: int = 0) -> list[TodoItem]:
    now = datetime.combine(app.today + timedelta(days=days_later), time(10))
    return [item for list_items in TODO_ITEMS.enabled({FEATURE.name}) for item in list_items(app, now) if is_ours(item)]


def is_ours(item: TodoItem) -> bool:
    return isinstance(item.route, InvoiceReceivablesRoute)


@pytest.mark.both_databases
def test_the_home_page_asks_for_a_new_invoice_until_it_is_issued(app: Application) -> None:
    members = create_debtors(app)
    issue(app, members["Nuage"])
    issue_and_credit(app, members["Écume"], is_still_owed=False)
    issue_and_credit(app, members["Horizon"])

    (todo,) = list_todos(app)
    assert "Horizon & Fils" in todo.detail
    assert todo.route == InvoiceReceivablesRoute((due_of(app, members["Horizon"]).id,))
    assert list_todos(app, days_later=61) == []

    issue(app, members["Horizon"])
    assert list_todos(app) == []


def test_new_invoices_keep_the_order_numbers_of_those_that_they_replace(app: Application) -> None:
    members = create_debtors(app)
    issue_and_credit(app, members["Horizon"], order="BC-1")
    issue_and_credit(app, members["Écume"], order="BC-2")

    issue(app, members["Horizon"], members["Écume"], members["Nuage"])
    orders = {row.name: row.order_reference for row in app.service(InvoicesService).invoices().rows if row.is_active}
    assert orders == {"Horizon & Fils": "BC-1", "Écume": "BC-2", "Nuage IA": ""}


@pytest.mark.parametrize("order", ["", "BC-9"])
def test_the_order_number_of_a_new_invoice_can_be_changed_or_removed(app: Application, order: str) -> None:
    party_id = create_debtors(app)["Horizon"]
    issue_and_credit(app, party_id, order="BC-1")

    issue(app, party_id, order_reference=order)
    assert app.service(InvoicesService).invoices().rows[-1].order_reference == order
