"""Format debtors for the « À encaisser » list: its columns, badges and totals."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_money,
    format_short_date,
    format_short_day_month,
    format_short_money,
)
from secretariat.core.tones import Tone
from secretariat.features.dues.rows.debts import CollectionStatus, DebtRow
from secretariat.features.dues.rules.reminder_schedule import ReminderHoldReason, ReminderLevel
from secretariat.features.dues.text.payment_phrases import format_debt_names
from secretariat.features.dues.ui.column_context import DuesColumnContext
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.widgets.table_column import TableColumn

_HOLD_STYLES: dict[ReminderHoldReason, tuple[Tone, str]] = {
    ReminderHoldReason.PROMISED: ("warn", "part"),
    ReminderHoldReason.UNSENT: ("warn", "part"),
    ReminderHoldReason.AT_BANK: ("info", "wait"),
    ReminderHoldReason.DEBIT: ("info", "wait"),
    ReminderHoldReason.NO_ADDRESS: ("bad", "act"),
}
"""The (tone, symbol) of highlighted hold reasons; the others are grey."""


def format_reminder_level(level: ReminderLevel) -> str:
    """Format a reminder level, such as « Relance 2 » or « Mise en demeure »."""
    if level is ReminderLevel.NOTICE:
        return _(level.label)
    return _("Reminder {rank}", rank=tuple(ReminderLevel).index(level) + 1)


def format_next_letter(row: DebtRow) -> str:
    return format_reminder_level(row.level) if row.is_for_dues else _("To remind")


def build_next_step_pill(row: DebtRow, today: date) -> PillSpec:
    """Build the badge showing a debtor's next reminder, or the reason why none is sent."""
    if not any(due.unpaid for due in row.dues):
        return PillSpec(text=_("Deferred cheques"), tone="info", sign="done")
    if row.collection_status is CollectionStatus.TO_COME:
        text = _("To pay before {day}", day=format_short_day_month(row.since, today))
        return PillSpec(text=text, tone="info", sign="wait")
    if row.held is None:
        return PillSpec(text=format_next_letter(row), tone="bad", sign="act")

    tone, sign = _HOLD_STYLES.get(row.held.hold, ("neutral", "none"))
    return PillSpec(
        text=_(row.held.hold.brief, day=format_short_day_month(row.held.day or today, today)), tone=tone, sign=sign
    )


def format_last_letter(row: DebtRow, today: date) -> str:
    """Format a debtor's latest reminder or sent call, such as « Relance 2 · 2 avr. »; empty if none."""
    if row.reminded and not row.is_for_dues:
        return _("Reminder · {day}", day=format_short_day_month(row.reminded[-1], today))
    if row.last_level:
        return f"{format_reminder_level(row.last_level)} · {format_short_day_month(row.reminded[-1], today)}"
    day = _get_last_sent_date(row)
    return _("Request · {day}", day=format_short_day_month(day, today)) if day else ""


def _get_last_sent_date(row: DebtRow) -> date | None:
    return max(row.reminded or [due.last_sent_on for due in row.dues if due.last_sent_on], default=None)


def _format_years(row: DebtRow) -> str:
    """Name the dues, places or sales owed, after any refused instalment or bounced payment."""
    years = format_debt_names((due.label, due.is_due) for due in row.dues)
    if row.refused_on is not None:
        return _("Instalment refused") + f" · {years}"
    if row.bounced_on:
        return pgettext("payment", "Bounced") + f" · {years}"
    return years


def format_debt_totals(rows: Iterable[DebtRow], currency_code: str) -> tuple[str, str]:
    """Format the total owed and the total overdue of some debtors."""
    owed = late = ZERO
    for debt in rows:
        owed += debt.owed
        late += debt.late
    return (
        _("owed {amount}", amount=format_money(owed, currency_code)),
        _("late {amount}", amount=format_money(late, currency_code)),
    )


def build_debt_columns(context: DuesColumnContext) -> tuple[TableColumn, ...]:
    """Build the columns of the debtors table."""

    def step(row: DebtRow) -> PillSpec:
        return build_next_step_pill(row, context.today)

    return (
        TableColumn(
            key="name",
            title=lambda: _("Name"),
            sort=lambda row: row.sort_key,
            kind="strong",
            width=180,
            min_width=158,
            stretch=1,
        ),
        TableColumn(key="number", title=lambda: _("No."), width=64, kind="muted", is_hidden=True),
        TableColumn(
            key="years",
            title=lambda: _("For"),
            text=_format_years,
            width=190,
            min_width=116,
            stretch=3,
            tone=lambda row: "bad" if row.bounced_on or row.refused_on else "text2",
            tip=_format_years,
        ),
        TableColumn(
            key="owed",
            title=lambda: pgettext("debts", "Owed"),
            width=92,
            kind="amount",
            value=lambda row: row.owed,
            text=lambda row: format_short_money(row.owed, context.currency),
        ),
        TableColumn(
            key="late",
            title=lambda: pgettext("dues", "Late"),
            width=92,
            kind="amount",
            value=lambda row: row.late,
            text=lambda row: format_short_money(row.late, context.currency) if row.late else "",
            tone=lambda _row: "bad",
        ),
        TableColumn(
            key="since",
            title=lambda: _("Due date"),
            width=104,
            text=lambda row: format_short_date(row.since),
            value=lambda row: row.since,
            tone=lambda row: "bad" if row.late else "text2",
        ),
        TableColumn(
            key="last",
            title=lambda: _("Last sent"),
            width=132,
            min_width=104,
            stretch=1,
            kind="muted",
            sort=_get_last_sent_date,
            text=lambda row: format_last_letter(row, context.today),
        ),
        TableColumn(
            key="next",
            title=lambda: _("What to do"),
            width=200,
            min_width=176,
            stretch=1,
            kind="pill",
            text=lambda row: step(row).text,
            tone=lambda row: step(row).tone,
            sign=lambda row: step(row).sign,
            tip=lambda row: row.held.text if row.held else "",
        ),
        TableColumn(key="person", title=lambda: _("Contact"), width=160, kind="muted", is_hidden=True),
        TableColumn(key="email", title=lambda: _("E-mail"), width=200, kind="muted", is_hidden=True),
    )


def format_remind_action(debt: DebtRow) -> str:
    return _("Give notice") if debt.level is ReminderLevel.NOTICE else pgettext("dues", "Remind")


def format_debtor_count(count: int, *, are_members: bool) -> str:
    if are_members:
        return ngettext("{count} member", "{count} members", count)
    return ngettext("{count} line", "{count} lines", count)
