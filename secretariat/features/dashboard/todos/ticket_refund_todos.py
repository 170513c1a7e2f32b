"""Build the dashboard items for ticket refunds.

The amounts are computed, so an item appears whatever the cause and disappears after the refund.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import groupby

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_short_day_month
from secretariat.core.routes import EventRoute
from secretariat.features.dashboard.todos import DashboardContext, TodoItem, TodoOwner, Urgency
from secretariat.features.dashboard.todos.upcoming_dates import join_details
from secretariat.features.events.rules.ticket_prices_and_balances import ZERO


def iter_refund_todos(context: DashboardContext) -> Iterable[TodoItem]:
    """Yield a to-do item for each event with registrations to refund."""
    for event_id, group in groupby(context.refunds_due, key=lambda registration: registration.event_id):
        registrations = list(group)
        amount = format_money(
            -sum((registration.left for registration in registrations), ZERO), registrations[0].currency
        )
        names = ", ".join(registration.name for registration in registrations[:2]) + ("…" if registrations[2:] else "")
        yield TodoItem(
            key=f"refund:{event_id}",
            urgency=Urgency.TODAY,
            owner=TodoOwner.TREASURER,
            icon="euro",
            tone="warn",
            title=_("Give {amount} back: {title}", amount=amount, title=registrations[0].title),
            detail=join_details(names, format_short_day_month(registrations[0].held_on, context.today)),
            verb=_("Open"),
            route=EventRoute(event_id),
        )
