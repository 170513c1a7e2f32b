"""Ask the user, on the home page, to check the conversion of the accounts."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.features.accounts_tab import FEATURE
from secretariat.features.accounts_tab.transaction_routes import ConversionNotesRoute
from secretariat.features.accounts_tab.transaction_rows import format_conversion_notice
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem, Urgency


@TODO_ITEMS.implement(FEATURE, order=24)
def _iter_conversion_todos(app: Application, _now: datetime) -> Iterator[TodoItem]:
    if notes := app.ledger.conversion_notes():
        yield TodoItem(
            key="conversion_notes",
            urgency=Urgency.TODAY,
            icon="bank",
            tone="warn",
            title=_("Check the conversion of your accounts"),
            detail=format_conversion_notice(len(notes)),
            verb=_("Read"),
            route=ConversionNotesRoute(),
        )
