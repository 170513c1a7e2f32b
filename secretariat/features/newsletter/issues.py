"""Create a week's issue when it is first needed, and keep it from changing once it is sent."""

from __future__ import annotations

from datetime import date

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail.models import Mailing
from secretariat.features.newsletter import queries
from secretariat.features.newsletter.models import Issue, IssueBlock


class IssueSentError(UserError):
    """Raised on an attempt to change or resend an issue that was already sent."""


class IssueChangedError(StaleRecordError):
    """Raised when an announcement was cancelled, moved or added after the issue was loaded."""


def get_or_create_issue(unit: WriteUnit, week: date) -> Issue:
    """Return the stored issue of a week, creating it from the previous issue if it does not exist."""
    issue = queries.find_issue(unit.session, week)
    if issue is None:
        before = queries.find_latest_issue(unit.session, week)
        blocks = queries.load_block_rows(unit.session, week)
        issue = unit.add(Issue(week=week, left_out=before.left_out if before else []))
        for position, row in enumerate(blocks):
            unit.add(IssueBlock(**IssueBlock.column_values(row), issue_id=issue.id, position=position))
    return issue


def check_issue_not_sent(unit: WriteUnit, issue: Issue) -> None:
    """Raise ``IssueSentError`` if the issue was sent or is queued."""
    if queries.find_issue_mailing(unit.session, Issue.id == issue.id) is not None:
        message = N_("The newsletter for week {week} has already been sent. Prepare next week’s.")
        raise IssueSentError(message, week=issue.week.isocalendar().week)


def on_newsletter_queued(unit: WriteUnit, mailing: Mailing, stamp: str) -> None:
    """Link a newsletter mailing to its issue when it enters the outbox.

    Raises ``IssueSentError`` if the issue was already sent, and ``IssueChangedError`` if its announcements no longer
    match ``stamp``.
    """
    issue = get_or_create_issue(unit, queries.parse_stamp_week(stamp))
    unit.session.refresh(issue, with_for_update=True)  # another workstation may be sending it
    check_issue_not_sent(unit, issue)
    if queries.compute_issue_stamp(queries.load_issue_detail(unit.session, issue.week, unit.now)) != stamp:
        raise IssueChangedError(
            N_("The newsletter’s content has changed in the meantime. Read it again, then send it.")
        )

    mailing.about_table = Issue.__tablename__
    mailing.about_id = issue.id
    issue.is_skipped = False
