"""Test that each route leads to its page or dialog."""

from __future__ import annotations

import inspect
from dataclasses import fields
from decimal import Decimal
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QDialog

from secretariat.core.routes import (
    DeleteDemonstrationRoute,
    EventRoute,
    HelpRoute,
    MemberRoute,
    OtherDemonstrationRoute,
    PreviousPageRoute,
    ReopenFileRoute,
    Route,
    WindowRoute,
)
from secretariat.features.charters.service import ChartersService
from secretariat.features.classes.commands import SaveSchedule
from secretariat.features.classes.routes import PrintClassListsRoute, PrintTimetableRoute
from secretariat.features.classes.service import ClassService
from secretariat.features.dues.routes import MemberDuesRoute
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.ui.season_view import SeasonView
from secretariat.features.evoting.routes import OnlineVotingRoute
from secretariat.features.gifts.routes import SendTaxReceiptsRoute
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.routes import InvoiceRoute, SendInvoicesRoute
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.meetings.routes import ConveneMeetingRoute, MeetingRoute, MeetingStep
from secretariat.features.members.rules.members import Channel
from secretariat.features.members_tab.routes import MessageListedMembersRoute
from secretariat.hookspecs import window as hookspecs
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.classes import MONDAY
from tests.helpers.services.gifts import confirm_entitlement, give, issue
from tests.helpers.ui.mail_page import write_to
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import get_page_key


def _list_with_subclasses(kind: type[Route]) -> list[type[Route]]:
    return [kind, *(subclass for route_type in kind.__subclasses__() for subclass in _list_with_subclasses(route_type))]


# Left out: the base classes, and the routes that open another file or return to an earlier page.
ROUTES = [
    route_type
    for route_type in _list_with_subclasses(Route)
    if route_type
    not in (Route, WindowRoute, ReopenFileRoute, PreviousPageRoute, DeleteDemonstrationRoute, OtherDemonstrationRoute)
]


BY_HOOK = {OnlineVotingRoute}  # the meetings page passes these on to their features


def _build_route(kind: type[Route], demo_window: MainWindow) -> Route:
    app = demo_window.context.app
    assert app is not None
    finders = {
        "party_id": lambda: app.overview.rows()[0].id,
        "event_id": lambda: app.events.year_rows(app.clock.today(str(app.zone)).year)[0].id,
        "meeting_id": lambda: next(meeting.id for meeting in app.meetings.meetings() if not meeting.is_past),
        "mailing_id": lambda: write_to(app, Channel.EMAIL) if kind is MailingRoute else 0,
        "year": lambda: app.association.period().year,
        "payment_ids": lambda: tuple(payment.id for payment in app.dues.payments()[:1]),
        "receivable_ids": lambda: tuple(due.id for due in app.dues.campaign_detail().rows if due.paid)[:1],
        "receivable_id": lambda: app.dues.debts()[0].id,
        "charter_id": lambda: app.service(ChartersService).charters()[0].id,
        "project_id": lambda: 1,
    }

    ids = {field.name: finders[field.name]() for field in fields(kind) if field.name in finders}
    if kind is SendTaxReceiptsRoute:
        confirm_entitlement(app)
        ids["receipt_ids"] = (issue(app, give(app, "50")),)
    if kind in (PrintClassListsRoute, PrintTimetableRoute):
        app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
        (piano_id,) = app.members.class_names()
        app.service(ClassService).save_schedule(SaveSchedule(activity_id=piano_id, year=ids["year"], slots=(MONDAY,)))
    if kind in (SendInvoicesRoute, InvoiceRoute):
        due = app.dues.campaign_detail().rows[0]
        ids["invoice_ids"] = app.service(InvoicesService).issue_invoices(
            IssueInvoices(due_ids=(due.id,), taxation=Taxation.OUTSIDE)
        )
        ids["invoice_id"] = ids["invoice_ids"][0]

    return kind(**{field.name: ids[field.name] for field in fields(kind) if field.name in ids})


@pytest.mark.parametrize("kind", ROUTES, ids=lambda kind: kind.__name__)
@pytest.mark.leaves_home
def test_route_opens_its_page_or_dialog(demo_window: MainWindow, user: SimulatedUser, kind: type[Route]) -> None:
    route = _build_route(kind, demo_window)
    demo_window.context.ask_open = lambda *_arguments, **_options: None  # the user chooses no file
    demo_window.go_to(route)
    user.wait()

    dialogs = [
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, QDialog) and widget.isVisible()
    ]
    if isinstance(route, HelpRoute):
        assert demo_window.help_window.isVisible()
        demo_window.help_window.close()
    elif isinstance(route, WindowRoute):
        assert dialogs
    else:
        # A message to the listed members and a convocation both continue to the composer.
        opens_composer = isinstance(route, (MessageListedMembersRoute, ConveneMeetingRoute))
        shown = "writing" if opens_composer else get_page_key(route)
        assert demo_window.current_page() is demo_window.page(shown)

    for dialog in dialogs:
        dialog.close()
    user.wait()


def _is_named_in(kind: type[Route], source: str) -> bool:
    """Return whether code matches a kind of route, rather than only imports it."""
    return f"{kind.__name__}(" in source or f"isinstance(route, {kind.__name__})" in source


def test_every_route_of_a_page_with_several_is_named_by_that_page() -> None:
    """A route that its page does not name would show the page, and nothing else."""
    for key in ("members", "dues", "events", "meetings", "mail"):
        spec = next(spec for spec in hookspecs.PAGES.all() if spec.key == key)
        source = inspect.getsource(inspect.getmodule(spec.load()))
        if key == "dues":  # the page hands its other routes to the list of the season
            source += inspect.getsource(SeasonView.go_to)

        elsewhere = {kind for other in hookspecs.PAGES.all() if other.load is not spec.load for kind in other.routes}
        own_routes = [kind for kind in spec.routes[0].__subclasses__() if kind not in elsewhere | BY_HOOK]
        assert own_routes
        assert not [kind.__name__ for kind in own_routes if not _is_named_in(kind, source)]


@pytest.mark.parametrize("step", [step for step in MeetingStep if step is not MeetingStep.PREPARE])
@pytest.mark.leaves_home
def test_route_to_a_deleted_meeting_does_not_act_on_the_meeting_shown(
    demo_window: MainWindow, user: SimulatedUser, step: MeetingStep
) -> None:
    demo_window.go_to(MeetingRoute())
    user.wait()
    page: Any = demo_window.page("meetings")
    assert page.view.detail is not None
    visited_steps: list[str] = []
    page.go_to_step = visited_steps.append

    demo_window.go_to(MeetingRoute(999_999, step))
    user.wait()
    assert not visited_steps


@pytest.mark.parametrize(
    "route",
    [
        MemberRoute(999_999),
        MemberDuesRoute(999_999),
        EventRoute(999_999),
    ],
)
@pytest.mark.leaves_home
def test_route_to_a_deleted_record_opens_its_page_and_stops_loading(
    demo_window: MainWindow, user: SimulatedUser, route: Route
) -> None:
    demo_window.go_to(route)
    user.wait()
    assert not demo_window.context.runner.pending()
    assert demo_window.current_page() is demo_window.page(get_page_key(route))


def test_a_payment_can_be_typed_on_the_first_visit_of_the_dues(demo_window: MainWindow, user: SimulatedUser) -> None:
    user.click(demo_window.page("home").payment_button)  # type: ignore[attr-defined]
    page: Any = demo_window.page("dues")
    assert page.isVisible()
    assert page.batch.row.isAncestorOf(QApplication.focusWidget())
