"""Build the volunteer hours documents: timesheets, certificates and the annex to the accounts."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_date,
    format_duration,
    format_hours,
    format_money,
    format_month_year,
    format_number,
    format_short_date,
)
from secretariat.core.text_normalization import sort_name
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.closing.rows import VolunteerPeriodRow
from secretariat.features.volunteering.rows import AnnualVolunteerHours, HoursRow
from secretariat.features.volunteering.rules import minutes_to_workdays, sum_volunteer_hours
from secretariat.features.volunteering.text import format_hours_purpose, format_rate_warning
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
            _build_time_column(),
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
        columns=(PdfColumn(title=_("Volunteer activity"), width=8.6), _build_time_column()),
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


def build_volunteering_annex(
    year: AnnualVolunteerHours, label: str, periods: Sequence[VolunteerPeriodRow], stationery: Stationery
) -> SectionedSummaryContent:
    """Build the annex to the accounts on contributions in kind, without names (ANC 2018-06, NET-51)."""
    totals = sum_volunteer_hours(year.entries)
    parts = (
        _build_activities_section(year),
        _build_rates_section(year, periods),
        _build_accounting_section(totals.worth, year.currency),
    )

    counted = ngettext(
        "{count} person gave {time}: {days} days of 7 hours, {fte} full-time equivalent of 1,607 hours.",
        "{count} persons gave {time}: {days} days of 7 hours, {fte} full-time equivalent of 1,607 hours.",
        len({entry.person_id for entry in year.entries}),
        time=format_hours(totals.minutes),
        days=format_number(minutes_to_workdays(totals.minutes)),
        fte=format_number(totals.fte),
    )
    return SectionedSummaryContent(
        letterhead=build_letterhead(stationery.association, stationery.logo),
        parts=parts,
        title=_("Notes to the accounts: volunteering in {year}", year=label),
        notes=(counted, _("Drawn up on {date}.", date=format_date(stationery.on))),
    )


def _build_activities_section(year: AnnualVolunteerHours) -> SummarySection:
    """Build the table of time and value by committee, events and other tasks, the longest first."""
    entries_by_purpose = defaultdict(list)
    for entry in year.entries:
        entries_by_purpose[entry.body or (_("Events") if entry.event else _("Other tasks"))].append(entry)

    subtotals = {name: sum_volunteer_hours(entries) for name, entries in entries_by_purpose.items()}
    lines = [(name, subtotals[name]) for name in sorted(subtotals, key=lambda name: -subtotals[name].minutes)]
    lines.append((_("Total"), sum_volunteer_hours(year.entries)))
    return SummarySection(
        title=_("Volunteer time"),
        columns=(PdfColumn(title=_("Volunteer activity"), width=6.8), _build_time_column(), _build_value_column()),
        rows=[
            (name, format_duration(total.minutes), format_money(total.worth, year.currency)) for name, total in lines
        ],
    )


def _build_rates_section(year: AnnualVolunteerHours, periods: Sequence[VolunteerPeriodRow]) -> SummarySection:
    return SummarySection(
        title=_("Hourly rates"),
        columns=(
            PdfColumn(title=_("Period"), width=5),
            PdfColumn(title=_("Hourly rate"), width=1.8, align=Align.RIGHT),
            _build_time_column(),
            _build_value_column(),
        ),
        rows=[
            (
                f"{format_short_date(period.first_on)} – {format_short_date(period.last_on)}",
                format_money(period.rate, year.currency),
                format_duration(period.minutes),
                format_money(period.worth, year.currency),
            )
            for period in periods
        ],
        texts=tuple(filter(None, (_describe_valuation(year), format_rate_warning(year)))),
    )


def _build_accounting_section(worth: Decimal, currency: str) -> SummarySection:
    """Build the suggested accounting entry, which has no rows if the time has no value."""
    rows = []
    notes: tuple[str, ...] = ()
    if worth:
        amount = format_money(worth, currency)
        rows = [("864000 " + _("Unpaid staff"), amount, ""), ("875000 " + _("Volunteering"), "", amount)]
        notes = (
            _(
                "Both accounts appear at the foot of the income statement and do not affect the result. Ask your "
                "accountant whether time paid by an employer counts as volunteering."
            ),
        )

    return SummarySection(
        title=_("Suggested accounting entry"),
        columns=(
            PdfColumn(title=pgettext("books", "Account"), width=6.4),
            PdfColumn(title=pgettext("books", "Debit"), width=1.8, align=Align.RIGHT),
            PdfColumn(title=pgettext("books", "Credit"), width=1.8, align=Align.RIGHT),
        ),
        rows=rows,
        texts=notes,
    )


def _describe_valuation(year: AnnualVolunteerHours) -> str:
    rates = [entry.rate for entry in year.entries if entry.rate]
    sentences = []
    if rates:
        sentences.append(_("The same rate applies to everyone: the rate in force on the day worked."))
    if not all(rate.is_own for rate in rates):
        sentences.append(_("If the association set no rate, the gross minimum wage is used."))
    return " ".join(sentences)


def _build_value_column() -> PdfColumn:
    return PdfColumn(title=pgettext("hours", "Value of the time"), width=1.8, align=Align.RIGHT)


def _build_time_column() -> PdfColumn:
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
