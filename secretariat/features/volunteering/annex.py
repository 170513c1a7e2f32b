"""Build the annex to the accounts that values the volunteers' time."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from decimal import Decimal

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_date,
    format_duration,
    format_hours,
    format_money,
    format_number,
    format_short_date,
)
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.closing.rows import VolunteerPeriodRow
from secretariat.features.volunteering.documents import build_time_column
from secretariat.features.volunteering.rows import AnnualVolunteerHours
from secretariat.features.volunteering.rules import minutes_to_workdays, sum_volunteer_hours
from secretariat.features.volunteering.text import format_rate_warning
from secretariat.pdf.sectioned_summary import SectionedSummaryContent, SummarySection
from secretariat.pdf.table_layout import Align, PdfColumn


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
        columns=(PdfColumn(title=_("Volunteer activity"), width=6.8), build_time_column(), _build_value_column()),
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
            build_time_column(),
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
