"""What the first page says of those who are late: what « À encaisser » says, from the same sheet."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from secretariat.base.formats import day_month, money
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.directory.agenda import Desk, Facts, TodayLine, Urgency
from secretariat.directory.agenda.dates import said
from secretariat.directory.places import GivingNotice, LateDues, Place, Reminding
from secretariat.dues.rows.debts import DebtRow, DebtsSheet
from secretariat.dues.rules import ZERO


def debt_lines(facts: Facts) -> Iterable[TodayLine]:
    """The letters of today; when there is none, those who are late all the same."""
    if (sheet := facts.debts) is None:
        return
    reminded, warned = (sheet.to_write(is_notice=each) for each in (False, True))
    if reminded:
        title = ngettext("{count} late member to remind", "{count} late members to remind", len(reminded))
        yield _letters("late", title, reminded, sheet, pgettext("dues", "Remind"), Reminding())
    if warned:
        title = ngettext("{count} formal notice to send", "{count} formal notices to send", len(warned))
        yield _letters("notice", title, warned, sheet, _("Write"), GivingNotice())
    if not (reminded or warned) and (late := [row for row in sheet.rows if row.late]):
        coming = _("Next reminder from {day}", day=day_month(sheet.next_on, sheet.on)) if sheet.next_on else ""
        yield TodayLine(
            key="late",
            urgency=Urgency.WEEK,
            desk=Desk.TREASURER,
            icon="clock",
            tone="neutral",
            title=ngettext(
                "{count} late member, no reminder today", "{count} late members, no reminder today", len(late)
            ),
            detail=said(_amount(late, sheet), coming),
            verb=_("See"),
            place=LateDues(),
        )


def _letters(key: str, title: str, rows: Sequence[DebtRow], sheet: DebtsSheet, verb: str, place: Place) -> TodayLine:
    years = sorted({due.label for row in rows for due in row.dues if due.overdue})
    return TodayLine(
        key=key,
        urgency=Urgency.URGENT,
        desk=Desk.TREASURER,
        icon="alert",
        tone="bad",
        title=title,
        detail=said(_amount(rows, sheet), ", ".join(years)),
        is_late=True,
        verb=verb,
        place=place,
        when=_("since {day}", day=day_month(min(row.since for row in rows), sheet.on)),
    )


def _amount(rows: Iterable[DebtRow], sheet: DebtsSheet) -> str:
    return _("{amount} late", amount=money(sum((row.late for row in rows), ZERO), sheet.currency))
