"""Build the treasurer's to-do list for a campaign: members to call, and late, promised or disputed dues."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.features.dues.rows import CampaignDetail, DueRow
from secretariat.features.dues.ui.payment_entry_panel import TreasurerTask


def is_promised(row: DueRow) -> bool:
    """Return whether a due is unpaid and has a promised payment date."""
    return row.promised_on is not None and row.balance > 0


def build_campaign_tasks(
    campaign_detail: CampaignDetail,
    *,
    call: Callable[[], None],
    choose: Callable[[str], None],
    show_late: Callable[[int], None],
) -> list[TreasurerTask]:
    """Build the treasurer's to-do list for a dues campaign.

    Args:
        call: Opens the dialog that calls the missing members.
        choose: Selects a list filter by key.
        show_late: Shows the overdue dues of a year.
    """
    tasks: list[TreasurerTask] = []
    if campaign_detail.uncalled_count:
        count = campaign_detail.uncalled_count
        tasks.append(
            TreasurerTask(
                icon="people",
                tone="info",
                title=ngettext("{count} member to call", "{count} members to call", count),
                detail=_("Joined since, or something was missing"),
                verb=pgettext("task", "Call"),
                call=call,
            )
        )
    for late in campaign_detail.late:
        count = late.figure.count
        detail = _("{amount} to ask for", amount=format_money(late.figure.amount, campaign_detail.currency))
        tasks.append(
            TreasurerTask(
                icon="alert",
                tone="bad",
                title=ngettext("{count} due is late", "{count} dues are late", count),
                detail=f"{late.year} · {detail}",
                verb=pgettext("task", "See"),
                call=partial(show_late, late.year),
            )
        )
    missed = [
        row
        for row in campaign_detail.rows
        if row.promised_on and row.promised_on < campaign_detail.on and is_promised(row)
    ]
    if missed:
        tasks.append(
            TreasurerTask(
                icon="clock",
                tone="plum",
                title=ngettext("{count} promise not kept", "{count} promises not kept", len(missed)),
                detail=_format_names(missed),
                verb=pgettext("task", "See"),
                call=lambda: choose("promised"),
            )
        )
    disputed = [row for row in campaign_detail.rows if row.is_disputed and row.balance > 0]
    if disputed:
        tasks.append(
            TreasurerTask(
                icon="note",
                tone="warn",
                title=ngettext("{count} due is disputed", "{count} dues are disputed", len(disputed)),
                detail=_format_names(disputed),
                verb=pgettext("task", "See"),
                call=lambda: choose("disputed"),
            )
        )
    return tasks


def _format_names(rows: list[DueRow]) -> str:
    return ", ".join(row.name for row in rows[:3]) + ("…" if len(rows) > 3 else "")
