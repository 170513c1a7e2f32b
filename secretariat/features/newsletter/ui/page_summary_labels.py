"""Format the captions of the weekly newsletter page."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_day_month, format_short_day_month, format_time, format_weekday
from secretariat.features.newsletter.rows import IssueDetail, TenderRow


def format_reader_counts(issue: IssueDetail) -> str:
    """Format the numbers of readers and opt-outs: « 171 lecteurs, 13 ne la veulent plus »."""
    text = ngettext("{count} reader", "{count} readers", issue.reader_count)
    if not issue.refusing_count:
        return text
    opt_outs = ngettext("{count} wants it no more", "{count} want it no more", issue.refusing_count)
    return f"{text}, {opt_outs}"


def format_programme_summary(issue: IssueDetail) -> str:
    """Summarise the announced dates: « 5 rendez-vous, jusqu’au 26 janvier »."""
    dates = issue.chosen_dates
    if not dates:
        return _("nothing in the next six weeks") if not issue.dates else _("nothing chosen")
    last = format_day_month(dates[-1].on)
    return ngettext("{count} date, on {last}", "{count} dates, until {last}", len(dates), last=last)


def format_newcomer_count(issue: IssueDetail) -> str:
    """Format the number of new members: « 3 depuis la dernière lettre »."""
    count = len(issue.newcomers)
    return (
        ngettext("{count} since the last letter", "{count} since the last letter", count)
        if count
        else _("nobody since the last letter")
    )


def format_tender_summary(tender: TenderRow) -> str:
    """Format a tender's deadline and domains: « 15 janv. · Cybersécurité, Réseaux »."""
    until = format_short_day_month(tender.answer_by) if tender.answer_by else ""
    return " · ".join(filter(None, (until, ", ".join(tender.domains))))


def format_issue_sent_time(issue: IssueDetail) -> str:
    """Format the time at which an issue was sent: « Partie vendredi à 10 h 04 »."""
    assert issue.sent_at is not None
    return _(
        "Left on {day} at {time}", day=format_weekday(issue.sent_at.date()), time=format_time(issue.sent_at.time())
    )
