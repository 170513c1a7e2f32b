"""Answers that several services give together: whether a file holds, and who has paid ahead."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from secretariat.association.rules import Period, YearKind
from secretariat.dues.rules import Standing
from secretariat.store.migrate import head

if TYPE_CHECKING:
    from secretariat.application import Application


def check(app: Application) -> dict[str, Any]:
    """What ``check`` reports: integrity, schema, the key figures of today, and whether the register holds.

    ``integrity`` is ``ok``, ``altered`` when a byte is not as the program left it, or what the database found.
    ``register`` is ``ok``, or the sentence that names the first broken link.
    """
    counts = app.directory.counts()
    broken = app.register.verify()
    events = app.events.counts(app.today.year)
    return {
        "integrity": app.store.integrity(),
        "schema": head(),
        "association": app.association.sheet().name,
        "members": counts.members,
        "up_to_date": counts.up_to_date,
        "late": counts.late,
        "jobs_represented": counts.jobs_represented,
        "departments": len(counts.departements),
        "events": events.total,
        "events_held": events.held,
        "meetings": len(app.meetings.meetings()),
        "register_sealed": len(app.register.entries()),
        "register": "ok" if broken is None else str(broken),
    }


def paid_ahead(app: Application) -> tuple[Period, frozenset[int] | None] | None:
    """The coming membership year and, once its dues are called, the members who owe nothing of it (party ids).

    None where each member's year begins on the day of joining.
    """
    if app.association.sheet().year_kind is YearKind.ROLLING:
        return None
    coming = app.association.period(app.association.period().ends_on + timedelta(days=1))
    sheet = app.dues.campaign_sheet(coming.year)
    if sheet.campaign is None:
        return coming, None
    settled = (Standing.UP_TO_DATE, Standing.EXEMPT)
    return coming, frozenset(row.party_id for row in sheet.rows if row.standing in settled and not row.is_cancelled)
