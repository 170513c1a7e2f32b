"""Rights, the time to answer, and how long people are kept (GDPR-3, GDPR-4)."""

from __future__ import annotations

from datetime import date

from secretariat.base.dates import add_months
from secretariat.base.i18n import N_, Labelled, _


class Right(Labelled):
    """What somebody may ask of the association about his data."""

    ACCESS = "access", N_("To get a copy of the data")
    RECTIFICATION = "rectification", N_("To have the data corrected")
    ERASURE = "erasure", N_("To have the data erased")
    OBJECTION = "objection", N_("To be written to no more")
    LIMITATION = "limitation", N_("To have the data left as they are")


class Tie(Labelled):
    """What somebody was to the association; each has its time of keeping."""

    MEMBER = "member", N_("Former member")
    CONTACT = "contact", N_("Former contact")
    PROSPECT = "prospect", N_("Prospect")
    GUEST = "guest", N_("Guest of an event")
    OUTSIDER = "outsider", N_("Journalist, partner or signatory")
    DELETED = "deleted", N_("Deleted record")


YEARS = {Tie.MEMBER: 3, Tie.CONTACT: 1, Tie.PROSPECT: 3, Tie.GUEST: 3, Tie.OUTSIDER: 3, Tie.DELETED: 1}
"""How long each is kept after the last thing that tied him, until the association chooses otherwise (GDPR-4)."""
MOST_YEARS = 10
VOUCHER_YEARS = 10
"""How long invoices and the accountant's files are kept (Code de commerce, art. L123-22)."""
DEBT_YEARS = 5
"""How long dues can be claimed (Code civil, art. 2224)."""
ANSWER = "data_answer"
"""The kind of the letter that answers a request for a copy."""


def answer_by(received_on: date, *, is_extended: bool = False) -> date:
    """The last day to answer a request: one month, or three when the person was told so (RGPD, art. 12)."""
    return add_months(received_on, 3 if is_extended else 1)


def years_after(day: date, years: int) -> date:
    """The same day so many years later, or earlier; the 28th for a 29th of February."""
    return add_months(day, 12 * years)


def pseudonym(number: int) -> str:
    """What somebody is called once he is anonymous (GDPR-5)."""
    return _("Anonymous person no. {number}", number=number)
