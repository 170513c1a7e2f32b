"""Give the home page the bank lines that are not matched yet."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime

from secretariat.application import Application
from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import (
    BankLinesRoute,
)
from secretariat.features.bank import FEATURE
from secretariat.features.bank.queries.reconciliation_lines import load_unmatched_dates
from secretariat.hookspecs.dashboard import (
    TODO_ITEMS,
    TodoItem,
    Urgency,
)


def iter_bank_todos(days: Sequence[date], today: date) -> Iterator[TodoItem]:
    """Yield a to-do item if there are unmatched lines, whose dates are given oldest first."""
    if days:
        yield TodoItem(
            key="bank",
            urgency=Urgency.TODAY,
            icon="bank",
            tone="warn",
            title=ngettext("{count} bank line to match", "{count} bank lines to match", len(days)),
            detail=_("Some payments may not be counted yet"),
            verb=_("Reconcile"),
            route=BankLinesRoute(),
            when=_("since {day}", day=locale_formatting.format_short_day_month(days[0], today)),
        )


@TODO_ITEMS.implement(FEATURE, order=22)
def _load_bank_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    with app.store.read() as unit:  # the service would also import the readers of statements
        return iter_bank_todos(load_unmatched_dates(unit.session), now.date())
