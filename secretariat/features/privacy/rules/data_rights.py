"""Define data subject rights, response deadlines and retention periods (GDPR-3, GDPR-4)."""

from __future__ import annotations

from datetime import date

from secretariat.core.date_arithmetic import add_months
from secretariat.core.i18n import N_, TextChoices


class DataSubjectRight(TextChoices):
    """Right that a person may exercise over personal data."""

    ACCESS = "access", N_("To get a copy of the data")
    RECTIFICATION = "rectification", N_("To have the data corrected")
    ERASURE = "erasure", N_("To have the data erased")
    OBJECTION = "objection", N_("To receive no more messages")
    LIMITATION = "limitation", N_("To restrict the use of the data")


class RetentionCategory(TextChoices):
    """Past relationship with the association, which determines the retention period."""

    MEMBER = "member", N_("Former member")
    CONTACT = "contact", N_("Former contact")
    PROSPECT = "prospect", N_("Prospect")
    GUEST = "guest", N_("Event guest")
    OUTSIDER = "outsider", N_("Outside contact")
    DELETED = "deleted", N_("Deleted record")


DEFAULT_RETENTION_YEARS = {
    RetentionCategory.MEMBER: 3,
    RetentionCategory.CONTACT: 1,
    RetentionCategory.PROSPECT: 3,
    RetentionCategory.GUEST: 3,
    RetentionCategory.OUTSIDER: 3,
    RetentionCategory.DELETED: 1,
}
"""Default years of retention after the last activity, by category (GDPR-4)."""
MAX_RETENTION_YEARS = 10
VOUCHER_YEARS = 10
"""Retention of invoices and accounting files (Code de commerce, art. L123-22)."""
DEBT_YEARS = 5
"""Limitation period for unpaid dues (Code civil, art. 2224)."""


def compute_answer_deadline(received_on: date, *, is_extended: bool = False) -> date:
    """Return the deadline to answer a request: one month, or three if extended (GDPR, art. 12)."""
    return add_months(received_on, 3 if is_extended else 1)


def years_after(day: date, years: int) -> date:
    """Add years (possibly negative) to a date; 29 February becomes the 28th if needed."""
    return add_months(day, 12 * years)
