"""The treasurer's list beside a campaign: whom to call, what is late, promised or disputed."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from secretariat.base.formats import money
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.dues.rows import CampaignSheet, DueRow
from secretariat.ui.dues.payment import Task


def is_promised(row: DueRow) -> bool:
    """Still owed, with a day given for it."""
    return row.promised_on is not None and row.balance > 0


def campaign_tasks(
    sheet: CampaignSheet, *, call: Callable[[], None], choose: Callable[[str], None], show_late: Callable[[int], None]
) -> list[Task]:
    """What is left to do; ``call`` opens the call of who is missing, ``choose`` a state of the list by its key,
    ``show_late`` what is late of a year."""
    tasks: list[Task] = []
    if sheet.uncalled_count:
        count = sheet.uncalled_count
        tasks.append(
            Task(
                icon="people",
                tone="info",
                title=ngettext("{count} member to call", "{count} members to call", count),
                detail=_("Joined since, or something was missing"),
                verb=pgettext("task", "Call"),
                call=call,
            )
        )
    for late in sheet.late:
        count = late.figure.count
        detail = _("{amount} to ask for", amount=money(late.figure.amount, sheet.currency))
        tasks.append(
            Task(
                icon="alert",
                tone="bad",
                title=ngettext("{count} due is late", "{count} dues are late", count),
                detail=f"{late.year} · {detail}",
                verb=pgettext("task", "See"),
                call=partial(show_late, late.year),
            )
        )
    missed = [row for row in sheet.rows if row.promised_on and row.promised_on < sheet.on and is_promised(row)]
    if missed:
        tasks.append(
            Task(
                icon="clock",
                tone="plum",
                title=ngettext("{count} promise not kept", "{count} promises not kept", len(missed)),
                detail=_names(missed),
                verb=pgettext("task", "See"),
                call=lambda: choose("promised"),
            )
        )
    disputed = [row for row in sheet.rows if row.is_disputed and row.balance > 0]
    if disputed:
        tasks.append(
            Task(
                icon="note",
                tone="warn",
                title=ngettext("{count} due is disputed", "{count} dues are disputed", len(disputed)),
                detail=_names(disputed),
                verb=pgettext("task", "See"),
                call=lambda: choose("disputed"),
            )
        )
    return tasks


def _names(rows: list[DueRow]) -> str:
    return ", ".join(row.name for row in rows[:3]) + ("…" if len(rows) > 3 else "")
