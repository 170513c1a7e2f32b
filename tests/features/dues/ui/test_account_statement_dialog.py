"""Test the dialog « Relevé du compte », and the lines of refunds in « Paiements »."""

from collections.abc import Iterator
from decimal import Decimal

import pytest
from PySide6.QtWidgets import QApplication

from secretariat.application import Application
from secretariat.core.member_kind import MemberKind
from secretariat.core.routes import PaymentsRoute, Route
from secretariat.features.dues.commands import RefundCredit
from secretariat.features.dues.routes import SendAccountStatementRoute
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.dues.ui.shared.account_statement_dialog import AccountStatementDialog
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.theme import Theme
from tests.helpers.account_statements import lower_due
from tests.helpers.family_club import FamilyClub
from tests.helpers.services.accounting_sample import pay
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.page_setup import make_settle, recording_context, show_page


@pytest.fixture
def arthur(app: Application) -> int:
    """Return a child who paid 150 and got 100 back, and whose sister owes 200."""
    _lucie, arthur = FamilyClub(app, rule=None).add_siblings()
    pay(app, arthur, 150)
    lower_due(app, arthur, 50, is_refunded=False)
    (row,) = app.dues.payments()
    app.dues.refund_credit(RefundCredit(id=row.id, version=row.version, amount=Decimal(100), refunded_on=app.today))
    return arthur


@pytest.fixture
def page(app: Application, arthur: int, app_theme: Theme) -> Iterator[DuesPage]:
    for context in recording_context(app, JobRunner(), app_theme, []):
        context.member_kind = MemberKind.PERSONS
        dues_page = DuesPage(context)
        for _page in show_page(dues_page, make_settle(context.runner)):
            yield dues_page


def test_the_statement_opens_from_a_members_menu_with_or_without_her_family(page: DuesPage, arthur: int) -> None:
    wait = make_settle(page.context.runner)
    routes: list[Route] = []
    page.context.go_to = routes.append
    page.season.list.table.select_id(arthur)
    menu = page.season.build_row_menu([page.season.list.table.current_row()])
    entries = [entry for action in menu.actions() for entry in (action.menu().actions() if action.menu() else [action])]

    next(entry for entry in entries if entry.text() == "Relevé du compte").trigger()
    wait()

    dialog = QApplication.activeModalWidget()
    assert isinstance(dialog, AccountStatementDialog)
    assert " ".join(dialog.balance.text().split()) == "Reste 200,00 € à payer"
    assert_accessible(dialog)
    assert_no_cut_text(dialog)

    dialog.with_family.click()
    wait()
    assert dialog.balance.text() == "Rien à payer"

    dialog.send_button.click()
    assert routes == [SendAccountStatementRoute(arthur, with_family=False)]


def test_a_refund_has_its_own_line_in_payments_and_shows_its_payment(page: DuesPage) -> None:
    page.go_to(PaymentsRoute())
    make_settle(page.context.runner)()
    view = page.payments
    refund, payment = view.list.model.shown_rows()

    view.list.table.select_id(refund.id)

    assert (refund.amount, payment.amount) == (-100, 150)
    assert view.inspector.amount.text().startswith("150,00")
    assert "reçu 50,00 €" in " ".join(" ".join(view.list.table.notes([refund, payment])).split())
