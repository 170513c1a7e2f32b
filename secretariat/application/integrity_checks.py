"""Check a file's integrity with the help of several services."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.db.migrate import get_head_revision

if TYPE_CHECKING:
    from secretariat.application import Application


def build_integrity_report(app: Application) -> dict[str, Any]:
    """Build the report of the ``check`` command: integrity, schema, key figures and state of the minute book.

    ``integrity`` is ``ok``, ``altered`` if the file was modified outside the program, or the database's error.
    ``register`` is ``ok``, or a description of the first broken link of the minute book.
    ``unbalanced_transactions`` counts those whose splits do not add up, which only a repair can leave.
    """
    counts = app.overview.counts()
    broken_link = app.minute_book.verify()
    events = app.events.counts(app.association.period().year)

    return {
        "integrity": app.store.check_integrity(),
        "schema": get_head_revision(),
        "association": app.association.detail().name,
        "members": counts.members,
        "up_to_date": counts.up_to_date,
        "late": counts.late,
        "jobs_represented": counts.jobs_represented,
        "departments": counts.departement_count,
        "events": events.total,
        "events_held": events.held,
        "unbalanced_transactions": app.ledger.count_unbalanced(),
        "meetings": len(app.meetings.meetings()),
        "register_sealed": len(app.minute_book.entries()),
        "register": "ok" if broken_link is None else str(broken_link),
    }
