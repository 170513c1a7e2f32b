"""Load the dashboard's reminders: open GDPR requests and people past their retention period."""

from __future__ import annotations

from datetime import UTC, date, datetime, time

from sqlalchemy import exists, or_, select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.features.events.models import Event, Registration
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.rules.members import ENDED, State
from secretariat.features.privacy.queries.data_requests import load_data_requests, load_retention_years
from secretariat.features.privacy.rows import (
    PrivacyReminders,
)
from secretariat.features.privacy.rules.data_rights import RetentionCategory, years_after
from secretariat.hookspecs.people import EXTERNAL_PEOPLE


def load_privacy_reminders(session: Session, today: date) -> PrivacyReminders:
    """Load the open GDPR requests and the number of people whose retention has expired.

    The number is 0 unless a period had expired by 1 January, so that the reminder comes once a year.
    """
    new_year = date(today.year, 1, 1)
    count = 0
    if _may_have_expired_people(session, new_year):
        from secretariat.features.privacy.queries.data_subjects import load_data_subjects

        expiry_dates = [
            person.until
            for person in load_data_subjects(session, today)
            if person.until is not None and person.until < today
        ]
        if expiry_dates and min(expiry_dates) < new_year:
            count = len(expiry_dates)

    return PrivacyReminders(requests=load_data_requests(session, only_open=True), lapsed_count=count)


def _may_have_expired_people(session: Session, on: date) -> bool:
    """Return whether any retention period can have expired, to avoid scanning a recent database."""
    cutoffs = {category: years_after(on, -years) for category, years in load_retention_years(session).items()}
    departure_cutoff = max(
        cutoffs[RetentionCategory.MEMBER], cutoffs[RetentionCategory.PROSPECT], cutoffs[RetentionCategory.CONTACT]
    )
    event_cutoff = datetime.combine(cutoffs[RetentionCategory.GUEST], time.max, UTC)
    deletion_cutoff = datetime.combine(cutoffs[RetentionCategory.DELETED], time.max, UTC)

    has_old_rows = or_(
        exists().where(
            Membership.state.in_((*ENDED, State.PROSPECT, State.WAITING)), Membership.state_since < departure_cutoff
        ),
        exists().where(Membership.left_on < departure_cutoff),
        exists().where(Contact.until < cutoffs[RetentionCategory.CONTACT]),
        exists().where(Event.ends_at < event_cutoff, Registration.event_id == Event.id),
        exists().where(
            journal_entry.c.at < deletion_cutoff,
            journal_change.c.entry_id == journal_entry.c.id,
            journal_change.c.table_name == Party.__tablename__,
            journal_change.c.operation == "delete",
        ),
    )
    if session.scalar(select(has_old_rows)):
        return True

    for list_people in EXTERNAL_PEOPLE.all():
        for person in list_people(session):
            category = RetentionCategory.DELETED if person.is_deleted else RetentionCategory.OUTSIDER
            if person.last_active.toordinal() <= cutoffs[category].toordinal():  # a date or an instant
                return True
    return False
