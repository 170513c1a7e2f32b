"""What the page of the weekly letter says of it."""

from __future__ import annotations

from secretariat.base.formats import day_month, full_day_month, time_text, weekday
from secretariat.base.i18n import _, ngettext
from secretariat.newsletter.rows import IssueSheet, TenderRow


def readers_text(issue: IssueSheet) -> str:
    """« 171 lecteurs, 13 ne la veulent plus »."""
    text = ngettext("{count} reader", "{count} readers", issue.reader_count)
    if not issue.refusing_count:
        return text
    refusing = ngettext("{count} wants it no more", "{count} want it no more", issue.refusing_count)
    return f"{text}, {refusing}"


def programme_text(issue: IssueSheet) -> str:
    """« 5 rendez-vous, jusqu’au 26 janvier »."""
    dates = issue.chosen_dates
    if not dates:
        return _("nothing in the next six weeks") if not issue.dates else _("nothing chosen")
    last = full_day_month(dates[-1].on)
    return ngettext("{count} date, on {last}", "{count} dates, until {last}", len(dates), last=last)


def newcomers_text(issue: IssueSheet) -> str:
    """« 3 depuis la dernière lettre »."""
    count = len(issue.newcomers)
    return (
        ngettext("{count} since the last letter", "{count} since the last letter", count)
        if count
        else _("nobody since the last letter")
    )


def tender_text(tender: TenderRow) -> str:
    """« 15 janv. · Cybersécurité, Réseaux et télécoms »."""
    until = day_month(tender.answer_by) if tender.answer_by else ""
    return " · ".join(filter(None, (until, ", ".join(tender.domains))))


def sent_text(issue: IssueSheet) -> str:
    """« Partie vendredi à 10 h 04 »."""
    assert issue.sent_at is not None
    return _("Left on {day} at {time}", day=weekday(issue.sent_at.date()), time=time_text(issue.sent_at.time()))
