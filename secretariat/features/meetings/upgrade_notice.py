"""Name the draft minutes whose quorum an upgrade changed."""

from collections.abc import Iterator
from datetime import datetime
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.listed_attendance import count_quorum_as_listed, load_listed_snapshot
from secretariat.features.meetings.queries.meetings import load_attendance_records
from secretariat.features.meetings.queries.quorum import load_counting_detail
from secretariat.features.meetings.rules.states import MinutesState


def describe_changed_quorums(session: Session, now: datetime) -> Iterator[str]:
    """Yield a sentence for each draft whose attendance list counts differently now that its proxies are checked."""
    drafts = select(Meeting).where(Meeting.minutes_state == MinutesState.DRAFT).order_by(Meeting.held_on)
    for meeting in session.scalars(drafts).all():
        detail = load_counting_detail(session, meeting, now.astimezone(ZoneInfo(meeting.time_zone)).date())
        if detail.has_check_ins or meeting.totals:
            continue

        before = count_quorum_as_listed(detail, load_attendance_records(session, meeting.id))
        after = load_listed_snapshot(session, meeting, detail).quorum
        if before.counted == after.counted:
            continue

        message = N_(
            "“{title}” ({date}): the count for the quorum goes from {before} to {after} in the draft minutes. "
            "Check the proxies."
        )
        if before.is_reached and not after.is_reached:
            message = N_(
                "“{title}” ({date}): the quorum is no longer reached in the draft minutes ({after} instead of "
                "{before}). Check the proxies."
            )
        day = format_short_date(meeting.held_on)
        yield _(message, title=meeting.title, date=day, before=before.counted, after=after.counted)
