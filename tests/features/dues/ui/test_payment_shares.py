"""Test through the window how a payment for a brother and a sister is shared."""

from collections.abc import Iterator
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.member_kind import MemberKind
from secretariat.core.routes import NewPaymentRoute
from secretariat.features.dues.routes import PaymentRoute
from secretariat.features.dues.ui.page import DuesPage
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.theme import Theme
from tests.helpers.dashboard import load_todos
from tests.helpers.services.siblings import MARCH, Siblings
from tests.helpers.ui.layout_checks import assert_no_cut_text
from tests.helpers.ui.page_setup import make_settle, recording_context, show_page
from tests.helpers.ui.simulated_user import SimulatedUser


@pytest.fixture
def club(app: Application) -> Siblings:
    return Siblings(app)


@pytest.fixture
def page(club: Siblings, app_theme: Theme) -> Iterator[DuesPage]:
    for context in recording_context(club.app, JobRunner(), app_theme, []):
        context.member_kind = MemberKind.PERSONS
        context.choose = lambda _parent, _question: False
        dues_page = DuesPage(context)
        for _page in show_page(dues_page, make_settle(context.runner)):
            yield dues_page


def read_panel(page: DuesPage) -> list[str]:
    return [" ".join(line.split()) for line in page.payments.inspector.lines.text().splitlines()[1:]]


def test_the_panel_shows_each_share_and_its_form_changes_them(club: Siblings, page: DuesPage) -> None:
    wait = make_settle(page.context.runner)
    page.go_to(PaymentRoute(club.pay(club.leo, 166, 142)))
    wait()
    assert read_panel(page) == [
        "Léo Roux · Cotisation 2026-2027 : 166,00 €",
        "Manon Roux · Cotisation 2026-2027 : 142,00 €",
    ]

    page.payments.inspector.shares.click()
    wait()
    panel = page.payments._split.form()
    panel.form.set_values(dict(zip(panel.form.fields, (Decimal(142), Decimal(166)), strict=True)))
    assert_no_cut_text(panel)
    panel.submit()
    wait()

    assert club.read_balances() == (24, 0, 0)


@pytest.mark.parametrize(("typed", "balances"), [("", (0, 0, 0)), ("150", (0, 16, 16))])
def test_only_a_share_that_was_typed_in_the_form_stays_after_a_correction(
    club: Siblings, page: DuesPage, typed: str, balances: tuple[int, ...]
) -> None:
    page.go_to(NewPaymentRoute())
    make_settle(page.context.runner)()
    form = page.batch.row
    user = SimulatedUser(lambda: [page.context.runner])
    user.type("Léo", into=form.name)
    user.press("Return")
    form.amount.clear()
    user.type("308", into=form.amount)

    form.add_other_member()
    user.type("Manon", into=form.others[0].name)
    user.press("Return")
    if typed:
        form.others[0].part.clear()
        user.type(typed, into=form.others[0].part)
    form.record.click()
    make_settle(page.context.runner)()

    club.go_to(MARCH)
    club.set_rate(club.leo, "Enfant")
    assert club.read_balances() == balances


def test_home_offers_to_spend_a_stored_advance_on_the_relative_in_debt(club: Siblings, page: DuesPage) -> None:
    club.set_rate(club.leo, "Enfant")
    club.forget_sharing(club.pay(club.leo, 142, 142, credit=24))
    (todo,) = [todo for todo in load_todos(club.app) if todo.key.startswith("advance:")]
    assert " ".join(todo.title.split()) == "Une avance de 24,00 € peut régler la cotisation de Manon Roux"

    page.go_to(todo.route)
    make_settle(page.context.runner)()

    assert club.read_balances() == (0, 0, 0)
