"""Combine several services to check a file's integrity and to list the members who paid in advance."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING, Any

from secretariat.association.rules import MembershipPeriod, MembershipYearKind
from secretariat.db.migrate import get_head_revision
from secretariat.dues.rules import DuesStatus

if TYPE_CHECKING:
    from secretariat.application import Application


def build_integrity_report(app: Application) -> dict[str, Any]:
    """Build the report of the ``check`` command: integrity, schema, key figures and minute book
    status.

    ``integrity`` is ``ok``, ``altered`` if the file was modified outside the program, or the database's error.
    ``register`` is ``ok``, or a description of the first broken link of the minute book.
    """
    counts = app.overview.counts()
    broken = app.minute_book.verify()
    events = app.events.counts(app.today.year)
    return {
        "integrity": app.store.check_integrity(),
        "schema": get_head_revision(),
        "association": app.association.detail().name,
        "members": counts.members,
        "up_to_date": counts.up_to_date,
        "late": counts.late,
        "jobs_represented": counts.jobs_represented,
        "departments": len(counts.departements),
        "events": events.total,
        "events_held": events.held,
        "meetings": len(app.meetings.meetings()),
        "register_sealed": len(app.minute_book.entries()),
        "register": "ok" if broken is None else str(broken),
    }


def load_prepaid_members(app: Application) -> tuple[MembershipPeriod, frozenset[int] | None] | None:
    """Return the next membership year and the party ids of the members who owe nothing for it.

    The ids are None until that year's dues are called. Returns None with rolling membership years.
    """
    if app.association.detail().year_kind is MembershipYearKind.ROLLING:
        return None
    next_period = app.association.period(app.association.period().ends_on + timedelta(days=1))
    detail = app.dues.campaign_detail(next_period.year)
    if detail.campaign is None:
        return next_period, None
    settled = (DuesStatus.UP_TO_DATE, DuesStatus.EXEMPT)
    return next_period, frozenset(
        row.party_id for row in detail.rows if row.standing in settled and not row.is_cancelled
    )
