"""What the first page says of personal data."""

from __future__ import annotations

from datetime import UTC, date, datetime, time

from sqlalchemy import exists, or_, select
from sqlalchemy.orm import Session

from secretariat.events.records import Event, Registration
from secretariat.members.records import Contact, Membership, Party
from secretariat.members.rules import ENDED, State
from secretariat.privacy.reads import requests, years_kept
from secretariat.privacy.rows import Waiting
from secretariat.privacy.rules import Tie, years_after
from secretariat.store.journal import journal_change, journal_entry


def waiting(session: Session, today: date) -> Waiting:
    """The list of a year is told from its first day, if anybody's time was over by then: once, not at each one."""
    new_year, count = date(today.year, 1, 1), 0
    if _has_old_ties(session, new_year):
        from secretariat.privacy.reads.people import people

        over = [each.until for each in people(session, today) if each.until is not None and each.until < today]
        count = len(over) if over and min(over) < new_year else 0
    return Waiting(requests=requests(session, only_open=True), lapsed_count=count)


def _has_old_ties(session: Session, on: date) -> bool:
    """Whether anybody's time can be over: a young file is not gone through."""
    before = {tie: years_after(on, -years) for tie, years in years_kept(session).items()}
    left = max(before[Tie.MEMBER], before[Tie.PROSPECT], before[Tie.CONTACT])
    guests, deleted = (datetime.combine(before[tie], time.max, UTC) for tie in (Tie.GUEST, Tie.DELETED))
    old = (
        exists().where(Membership.state.in_((*ENDED, State.PROSPECT)), Membership.state_since < left),
        exists().where(Membership.left_on < left),
        exists().where(Contact.until < before[Tie.CONTACT]),
        exists().where(Event.ends_at < guests, Registration.event_id == Event.id),
        exists().where(
            journal_entry.c.at < deleted,
            journal_change.c.entry_id == journal_entry.c.id,
            journal_change.c.table_name == Party.__tablename__,
            journal_change.c.operation == "delete",
        ),
    )
    return bool(session.scalar(select(or_(*old))))
