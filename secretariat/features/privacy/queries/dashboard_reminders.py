"""Load the personal data reminders shown on the dashboard."""

from __future__ import annotations

from datetime import UTC, date, datetime, time

from sqlalchemy import exists, or_, select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.features.events.models import Event, Registration
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.rules import ENDED, State
from secretariat.features.privacy.queries import load_data_requests, load_retention_years
from secretariat.features.privacy.rows import PrivacyReminders
from secretariat.features.privacy.rules import RetentionCategory, years_after


def load_privacy_reminders(session: Session, today: date) -> PrivacyReminders:
    """Load the open GDPR requests and the number of people whose retention has expired.

    The number is 0 unless a period had expired by 1 January, so that the reminder comes once a year.
    """
    new_year, count = date(today.year, 1, 1), 0
    if _may_have_expired_people(session, new_year):
        from secretariat.features.privacy.queries.data_subjects import load_data_subjects

        expiry_dates = [
            person.until
            for person in load_data_subjects(session, today)
            if person.until is not None and person.until < today
        ]
        count = len(expiry_dates) if expiry_dates and min(expiry_dates) < new_year else 0
    return PrivacyReminders(requests=load_data_requests(session, only_open=True), lapsed_count=count)


def _may_have_expired_people(session: Session, on: date) -> bool:
    """Return whether any retention period can have expired, to avoid scanning a recent database."""
    cutoffs = {category: years_after(on, -years) for category, years in load_retention_years(session).items()}
    left = max(
        cutoffs[RetentionCategory.MEMBER], cutoffs[RetentionCategory.PROSPECT], cutoffs[RetentionCategory.CONTACT]
    )
    guests, deleted = (
        datetime.combine(cutoffs[category], time.max, UTC)
        for category in (RetentionCategory.GUEST, RetentionCategory.DELETED)
    )
    old = (
        exists().where(Membership.state.in_((*ENDED, State.PROSPECT)), Membership.state_since < left),
        exists().where(Membership.left_on < left),
        exists().where(Contact.until < cutoffs[RetentionCategory.CONTACT]),
        exists().where(Event.ends_at < guests, Registration.event_id == Event.id),
        exists().where(
            journal_entry.c.at < deleted,
            journal_change.c.entry_id == journal_entry.c.id,
            journal_change.c.table_name == Party.__tablename__,
            journal_change.c.operation == "delete",
        ),
    )
    return bool(session.scalar(select(or_(*old))))
