"""Build the volunteer hours documents: timesheets, certificates and the annex to the accounts."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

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
    lines: dict[tuple[object, str, str], int] = defaultdict(int)
    for entry in entries:
        if len(entries) <= _LINES_ON_A_PAGE:
            lines[entry.id, format_short_date(entry.given_on), format_hours_purpose(entry)] += entry.minutes
        else:
            lines[None, format_month_year(entry.given_on), entry.body or entry.event or entry.task] += entry.minutes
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
        rows=[
            *((when, what, format_duration(time)) for (_id, when, what), time in lines.items()),
            (_("Total"), "", format_duration(minutes)),
        ],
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


def build_volunteer_certificate(
    entries: Sequence[HoursRow], year: MembershipPeriod, stationery: Stationery
) -> SectionedSummaryContent:
    """Build the certificate of one person's volunteer hours for a year, without monetary value."""
    association = stationery.association
    lines = defaultdict[str, int](int)
    for entry in entries:
        lines[entry.body or entry.event or entry.task] += entry.minutes
    statement = _(
        "{association} certifies that {person} volunteered {time} between {first} and {last}.",
        association=association.name,
        time=format_hours(sum_volunteer_hours(entries).minutes),
        person=entries[0].person,
        **_format_period(entries, year, stationery.on),
    )
    table = SummarySection(
        title=_("Volunteer time"),
        columns=(PdfColumn(title=_("Volunteer activity"), width=8.6), _build_time_column()),
        rows=[(what, format_duration(time)) for what, time in sorted(lines.items(), key=lambda line: -line[1])],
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
    code = year.currency
    worth = format_money(totals.worth, code)
    people = len({entry.person_id for entry in year.entries})
    amount = PdfColumn(title=pgettext("hours", "Value of the time"), width=1.8, align=Align.RIGHT)
    purposes = defaultdict(list)
    for entry in year.entries:
        purposes[entry.body or (_("Events") if entry.event else _("Other tasks"))].append(entry)
    sums = sorted(
        ((name, sum_volunteer_hours(lines)) for name, lines in purposes.items()), key=lambda line: -line[1].minutes
    )
    last = (_("Total"), format_duration(totals.minutes), worth)
    entry_rows = []
    entry_notes: tuple[str, ...] = ()
    if totals.worth:
        entry_rows = [("864000 " + _("Unpaid staff"), worth, ""), ("875000 " + _("Volunteering"), "", worth)]
        entry_notes = (
            _(
                "Both accounts appear at the foot of the income statement and do not affect the result. Ask your "
                "accountant whether time paid by an employer counts as volunteering."
            ),
        )
    parts = (
        SummarySection(
            title=_("Volunteer time"),
            columns=(PdfColumn(title=_("Volunteer activity"), width=6.8), _build_time_column(), amount),
            rows=[
                *(
                    (name, format_duration(subtotal.minutes), format_money(subtotal.worth, code))
                    for name, subtotal in sums
                ),
                last,
            ],
        ),
        SummarySection(
            title=_("Hourly rates"),
            columns=(
                PdfColumn(title=_("Period"), width=5),
                PdfColumn(title=_("Hourly rate"), width=1.8, align=Align.RIGHT),
                _build_time_column(),
                amount,
            ),
            rows=[
                (
                    f"{format_short_date(period.first_on)} – {format_short_date(period.last_on)}",
                    format_money(period.rate, code),
                    format_duration(period.minutes),
                    format_money(period.worth, code),
                )
                for period in periods
            ],
            texts=tuple(filter(None, (_describe_valuation(year), format_rate_warning(year)))),
        ),
        SummarySection(
            title=_("Suggested accounting entry"),
            columns=(
                PdfColumn(title=pgettext("books", "Account"), width=6.4),
                *(
                    PdfColumn(title=title, width=1.8, align=Align.RIGHT)
                    for title in (pgettext("books", "Debit"), pgettext("books", "Credit"))
                ),
            ),
            rows=entry_rows,
            texts=entry_notes,
        ),
    )
    counted = ngettext(
        "{count} person gave {time}: {days} days of 7 hours, {fte} full-time equivalent of 1,607 hours.",
        "{count} persons gave {time}: {days} days of 7 hours, {fte} full-time equivalent of 1,607 hours.",
        people,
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


def _describe_valuation(year: AnnualVolunteerHours) -> str:
    kinds = {entry.rate.is_own for entry in year.entries if entry.rate}
    sentences = (
        _("The same rate applies to everyone: the rate in force on the day worked.") if kinds else "",
        _("If the association set no rate, the gross minimum wage is used.") if False in kinds else "",
    )
    return " ".join(filter(None, sentences))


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
