"""The words and the columns of those who owe."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from secretariat.base.formats import day_month, money, short_date, short_money
from secretariat.base.i18n import _, pgettext
from secretariat.dues.rows.debts import Course, DebtRow
from secretariat.dues.rules import ZERO
from secretariat.dues.rules.reminders import Hold, Level
from secretariat.ui.draw import PillSpec
from secretariat.ui.dues.columns import Setting
from secretariat.ui.widgets.columns import Column

_LOOKS = {
    **dict.fromkeys((Hold.PROMISED, Hold.UNSENT), ("warn", "part")),
    **dict.fromkeys((Hold.AT_BANK, Hold.CHEQUE, Hold.DEBIT), ("info", "wait")),
    Hold.NO_ADDRESS: ("bad", "act"),
}
"""The holds that stand out; the others are grey."""


def level_text(level: Level) -> str:
    """« Relance 2 », « Mise en demeure »."""
    return _(level.label) if level is Level.NOTICE else _("Reminder {rank}", rank=tuple(Level).index(level) + 1)


def next_step(row: DebtRow, today: date) -> PillSpec:
    """« Suite à donner »."""
    if row.course is Course.TO_COME:
        return PillSpec(text=pgettext("dues", "To come"), tone="info", sign="wait")
    if row.held is None:
        return PillSpec(text=level_text(row.level), tone="bad", sign="act")
    tone, sign = _LOOKS.get(row.held.hold, ("neutral", "none"))
    return PillSpec(text=_(row.held.hold.brief, day=day_month(row.held.day or today, today)), tone=tone, sign=sign)


def last_letter(row: DebtRow, today: date) -> str:
    """« Relance 2 · 2 avr. », else the call if it left."""
    if row.reminded:
        level = tuple(Level)[min(len(row.reminded), len(Level)) - 1]
        return f"{level_text(level)} · {day_month(row.reminded[-1], today)}"
    day = _last_on(row)
    return _("Call · {day}", day=day_month(day, today)) if day else ""


def _last_on(row: DebtRow) -> date | None:
    return max(row.reminded or [due.last_sent_on for due in row.dues if due.last_sent_on], default=None)


def _years(row: DebtRow) -> str:
    """« 2026, 2027 », « Impayé · 2027 »."""
    years = ", ".join(dict.fromkeys(due.label for due in row.dues))
    return pgettext("payment", "Bounced") + f" · {years}" if row.bounced_on else years


def debt_totals(rows: Iterable[DebtRow], code: str) -> tuple[str, str]:
    """What some members owe, and what of it is late."""
    owed = late = ZERO
    for row in rows:
        owed, late = owed + row.owed, late + row.late
    return _("owed {amount}", amount=money(owed, code)), _("late {amount}", amount=money(late, code))


def debt_columns(setting: Setting) -> tuple[Column, ...]:
    """In the design's order and widths."""

    def step(row: DebtRow) -> PillSpec:
        return next_step(row, setting.today)

    return (
        Column(
            key="name",
            title=lambda: _("Member"),
            sort=lambda row: row.sort_key,
            kind="strong",
            width=200,
            min_width=190,
            stretch=4,
        ),
        Column(key="number", title=lambda: _("N°"), width=64, kind="muted", is_hidden=True),
        Column(
            key="years",
            title=lambda: _("Dues"),
            text=_years,
            width=148,
            min_width=84,
            stretch=1,
            tone=lambda row: "bad" if row.bounced_on else "text2",
            tip=_years,
        ),
        Column(
            key="owed",
            title=lambda: pgettext("debts", "Owed"),
            width=92,
            kind="amount",
            value=lambda row: row.owed,
            text=lambda row: short_money(row.owed, setting.currency),
        ),
        Column(
            key="late",
            title=lambda: pgettext("dues", "Late"),
            width=92,
            kind="amount",
            value=lambda row: row.late,
            text=lambda row: short_money(row.late, setting.currency) if row.late else "",
            tone=lambda _row: "bad",
        ),
        Column(
            key="since",
            title=lambda: _("Due date"),
            width=104,
            text=lambda row: short_date(row.since),
            value=lambda row: row.since,
            tone=lambda row: "bad" if row.late else "text2",
        ),
        Column(
            key="last",
            title=lambda: _("Last sent"),
            width=132,
            min_width=104,
            stretch=1,
            kind="muted",
            sort=_last_on,
            text=lambda row: last_letter(row, setting.today),
        ),
        Column(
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
        Column(key="person", title=lambda: _("Contact"), width=160, kind="muted", is_hidden=True),
        Column(key="email", title=lambda: _("E-mail"), width=200, kind="muted", is_hidden=True),
    )
