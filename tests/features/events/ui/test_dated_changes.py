"""Check that the window asks for the date of a change to a past event's places."""

from datetime import date
from decimal import Decimal

from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.features.events.rules.events import EventKind
from secretariat.features.events.ui.checkin_controller import EventCheckInController
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.theme import Theme
from tests.helpers.ui.events_page import app, clock, event, show

__all__ = ["app", "clock"]  # fixtures


def test_a_withdrawal_from_a_past_event_takes_the_date_typed(qtbot: QtBot, app_theme: Theme, app: Application) -> None:
    past = event(date(2027, 5, 20), "Repas", EventKind.PARTY, "Paul Roy", guest_price=Decimal(20))
    (meal,) = app.events.add_events_in_bulk([past])
    screen = show(qtbot, app_theme, app)
    screen.page.show_record(meal)
    screen.settle()

    screen.page.findChild(EventCheckInController).withdraw(app.events.registrations(meal)[0])
    dialog = screen.page.findChild(FormDialog)
    assert dialog.form.value("changed_on") == date(2027, 5, 20)
    dialog.form.set_values({"changed_on": date(2027, 5, 12)})
    dialog.submit()
    screen.settle()

    with app.store.read() as unit:
        assert unit.session.query(ReceivableAdjustment).one().noted_on == date(2027, 5, 12)
