"""Build the documents on one volunteer's hours: her timesheet and her certificate."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import date

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import (
    format_date,
    format_duration,
    format_hours,
    format_month_year,
    format_short_date,
)
from secretariat.core.text_normalization import sort_name
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.volunteering.rows import AnnualVolunteerHours, HoursRow
from secretariat.features.volunteering.rules import sum_volunteer_hours
from secretariat.features.volunteering.text import format_hours_purpose
from secretariat.pdf.sectioned_summary import SectionedSummaryContent, SummarySection
from secretariat.pdf.signature_blocks import DocumentSignatory
from secretariat.pdf.table_layout import Align, PdfColumn

_LINES_ON_A_PAGE = 22


def group_entries_by_person(year: AnnualVolunteerHours) -> list[list[HoursRow]]:
    """Group a year's entries by person, with people sorted by name and entries by date."""
    groups = defaultdict(list)
    for entry in reversed(year.entries):
        groups[entry.person_id].append(entry)
    return sorted(groups.values(), key=lambda entries: sort_name(entries[0].person))


def build_timesheet(
    entries: Sequence[HoursRow], year: MembershipPeriod, stationery: Stationery
) -> SectionedSummaryContent:
    """Build one person's timesheet, to be signed by the volunteer and the association.

    Entries are grouped by month if they would not fit on one page.
    """
    minutes = sum_volunteer_hours(entries).minutes
    person = entries[0].person
    firms = dict.fromkeys(entry.organisation for entry in entries if entry.organisation)
    table = SummarySection(
        title=_("Volunteer time"),
        columns=(
            PdfColumn(title=_("Date"), width=1.6),
            PdfColumn(title=_("Volunteer activity"), width=7),
            build_time_column(),
        ),
        rows=[*_build_timesheet_rows(entries), (_("Total"), "", format_duration(minutes))],
    )

    declaration = _(
        "I certify that I volunteered {time} for the association between {first} and {last}, as detailed above.",
        time=format_hours(minutes),
        **_format_period(entries, year, stationery.on),
    )
    return SectionedSummaryContent(
        letterhead=build_letterhead(stationery.association, stationery.logo),
        title=_("Volunteer time sheet for {year}", year=year.label),
        notes=(" · ".join((person, *firms)),),
        parts=(table,),
        closing=(declaration, _("Place and date:")),
        signatories=(
            DocumentSignatory(role=_("The volunteer"), name=person),
            _get_default_signatory(stationery, with_image=False),
        ),
    )


def _build_timesheet_rows(entries: Sequence[HoursRow]) -> list[tuple[str, ...]]:
    if len(entries) <= _LINES_ON_A_PAGE:
        return [
            (format_short_date(entry.given_on), format_hours_purpose(entry), format_duration(entry.minutes))
            for entry in entries
        ]

    totals: Counter[tuple[str, str]] = Counter()
    for entry in entries:
        totals[format_month_year(entry.given_on), _get_activity(entry)] += entry.minutes
    return [(month, activity, format_duration(minutes)) for (month, activity), minutes in totals.items()]


def _get_activity(entry: HoursRow) -> str:
    return entry.body or entry.event or entry.task


def build_volunteer_certificate(
    entries: Sequence[HoursRow], year: MembershipPeriod, stationery: Stationery
) -> SectionedSummaryContent:
    """Build the certificate of one person's volunteer hours for a year, without monetary value."""
    association = stationery.association
    minutes_by_activity: Counter[str] = Counter()
    for entry in entries:
        minutes_by_activity[_get_activity(entry)] += entry.minutes
    table = SummarySection(
        title=_("Volunteer time"),
        columns=(PdfColumn(title=_("Volunteer activity"), width=8.6), build_time_column()),
        rows=[(activity, format_duration(minutes)) for activity, minutes in minutes_by_activity.most_common()],
    )

    statement = _(
        "{association} certifies that {person} volunteered {time} between {first} and {last}.",
        association=association.name,
        time=format_hours(sum_volunteer_hours(entries).minutes),
        person=entries[0].person,
        **_format_period(entries, year, stationery.on),
    )
    dated = _("{city}, {date}", city=association.city, date=format_date(stationery.on))
    return SectionedSummaryContent(
        letterhead=build_letterhead(association, stationery.logo),
        title=_("Volunteering certificate, {year}", year=year.label),
        notes=(entries[0].person,),
        parts=(table,),
        closing=(statement, dated if association.city else format_date(stationery.on)),
        signatories=(_get_default_signatory(stationery, with_image=True),),
    )


def build_time_column() -> PdfColumn:
    """Build the column of durations that the volunteering documents share."""
    return PdfColumn(title=pgettext("hours", "Time"), width=1.4, align=Align.RIGHT)


def _format_period(entries: Sequence[HoursRow], year: MembershipPeriod, today: date) -> dict[str, str]:
    """Return the formatted ``first`` and ``last`` dates certified, leaving out the rest of a running year."""
    last_on = max(min(year.ends_on, today), entries[-1].given_on)
    return {"first": format_date(year.starts_on), "last": format_date(last_on)}


def _get_default_signatory(stationery: Stationery, *, with_image: bool) -> DocumentSignatory:
    for signatory in stationery.signatories:
        if signatory.is_default:
            return DocumentSignatory(
                role=signatory.title, name=signatory.name, image=signatory.signature if with_image else None
            )
    return DocumentSignatory(role=_("For the association"), name="")
