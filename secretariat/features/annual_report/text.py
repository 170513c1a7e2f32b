"""Format the report's figures, titles, periods and lists."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from itertools import pairwise

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, document_language, ngettext, retranslatable
from secretariat.core.locale_formatting import MINUS, NO_BREAK, NOTHING, format_day_month, format_list, format_number
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.features.annual_report.indicators import ENROLMENT_DEFINITIONS, get_indicator_key
from secretariat.features.annual_report.rows import AnnualReport, IndicatorFigure
from secretariat.features.annual_report.rules import (
    ATTENDANCE_BRACKETS,
    DUE_LINE_PREFIX,
    FULL_TIME_HOURS,
    HEADCOUNT_BRACKETS,
    SHARE_CARDS,
    FigureSourceLine,
    FigureUnit,
    ReportCard,
    compute_per_mille_shares,
    compute_percent_change,
)
from secretariat.features.events.rules.events import PLURALS, format_kind_plural

NO_FIGURES = N_("There are no figures for {year}.")
TYPED_NOTE = N_("* Figure typed by hand, for the whole year.")
_FULL_TIME_MINUTES = FULL_TIME_HOURS * 60
_MINUTES_ROUNDED_IN_TILES = 1000 * 60
_PROVINCE_LABELS = {
    ReportCard.AREAS.label: N_("Participations by province"),
    ReportCard.PLACES.label: N_("Members by province"),
    ReportCard.JOBS.label: N_("Jobs by province"),
    N_("Départements covered"): N_("Provinces covered"),
}
_CLUB_TEXTS = {
    ReportCard.FIRMS.label: N_("By member"),
    ReportCard.CATEGORIES.label: N_("Members by rate"),
    ReportCard.DUES.label: N_("Dues collected by rate"),
    ReportCard.NETWORK.label: N_("Activities of the association"),
    N_("In {year}, the network had {members}"): N_("In {year}, the association had {members}"),
    N_("Participations by a company’s staff are counted while it is a member."): N_(
        "The number of events at which each member was present."
    ),
    N_("Number of members with no overdue dues at the end of the period."): N_(
        "The members who had paid their dues, or had nothing to pay, on the last day."
    ),
    N_("Total dues requested"): N_("Total dues expected"),
    N_("The year’s dues requested by the end of the period, after discounts. Cancelled dues are excluded."): N_(
        "The dues of the year, paid or not."
    ),
    N_("Share of the dues requested that were paid."): N_("Share of the dues expected that were paid."),
    N_("{share} of the dues requested had been paid by {day}."): N_("{share} of the dues had been paid on {day}."),
}
_PRINTED_LABELS = {
    "came": N_("Members who attended at least one event"),
    "people": N_("Different people at the events"),
    "organisations": N_("Different organisations at the events"),
    "subsidies": N_("Grants cashed during the year"),
    "sittings": N_("Board and committee meetings"),
}
_SECONDARY_TITLES = {
    ReportCard.KINDS: N_("events"),
    ReportCard.MONTHS: N_("events"),
    ReportCard.AREAS: N_("Members"),
    ReportCard.FIRMS: N_("people"),
    ReportCard.JOBS: N_("headcounts known"),
}


def format_report_year(first_on: date) -> str:
    """Name the year starting on a date: « 2026 », or « 2026-2027 » if not from January."""
    return locale_formatting.format_year_containing(first_on, first_on.month)


def format_event_kind_plural(key: str, custom_name: str) -> str:
    """Return the plural name of an event kind (« Webinaires »); a custom name stays as typed."""
    return format_kind_plural(key, custom_name) or custom_name


def format_kind_with_article(figure: IndicatorFigure) -> str:
    """Name an event kind within a sentence: « les webinaires », « les rencontres “Café RH” »."""
    if figure.name in map(_, PLURALS.values()):
        return _("the {kinds}", kinds=figure.name.lower())
    return _("the “{kind}” events", kind=figure.name)


def format_size_bracket(lower_bound: int | None) -> str:
    """Name a headcount bracket (« 10 à 49 emplois »); None means an unknown headcount."""
    if lower_bound is None:
        return _("Headcount not known")
    if lower_bound == 0:
        return _("No employees")

    next_bound = dict(pairwise(HEADCOUNT_BRACKETS)).get(lower_bound)
    if next_bound:
        return _("{least} to {most} jobs", least=lower_bound, most=next_bound - 1)
    return _("{least} jobs or more", least=lower_bound)


def format_attendance_bracket(lower_bound: int) -> str:
    """Name a bracket of attendance frequency: « 1 à 5 fois »."""
    next_bound = dict(pairwise(ATTENDANCE_BRACKETS)).get(lower_bound)
    if not lower_bound:
        return _("never")
    if next_bound is None:
        return _("more than {count} times", count=lower_bound - 1)
    return _("{least} to {most} times", least=lower_bound, most=next_bound - 1)


def translate_for_report(report: AnnualReport, message: str, **values: object) -> str:
    """Translate a message in the words that suit the association: provinces, and no company word for persons."""
    if report.has_provinces:
        message = _PROVINCE_LABELS.get(message, message)
    if not report.member_kind.has_organisations:
        message = _CLUB_TEXTS.get(message, message)
    return _(message, **values)


def format_figure_definition(report: AnnualReport, figure: IndicatorFigure) -> str:
    definition = figure.indicator.definition
    if report.counts_enrolments:
        definition = ENROLMENT_DEFINITIONS.get(get_indicator_key(figure.key), definition)
    text = translate_for_report(report, definition)

    for year, is_typed in (
        (figure.name or report.label, figure.is_typed),
        (report.compared_label, figure.is_before_typed),
    ):
        if is_typed:
            text += " " + _("The figure for {year} was typed by hand.", year=year)
    return text


def format_card_title(report: AnnualReport, card: ReportCard) -> str:
    """Return a report card's title, with provinces instead of départements where they apply."""
    if card is ReportCard.MONEY and report.get("income") is not None:
        return _("The finances")
    if card is ReportCard.MONEY and report.get("subsidies") is None:
        return _("Dues")
    if card is ReportCard.DUES and any(row.key.startswith(DUE_LINE_PREFIX) for row in report.get_card_figures(card)):
        return _("Dues collected by activity")
    return translate_for_report(report, card.label)


@retranslatable
def format_figure_label(report: AnnualReport, figure: IndicatorFigure) -> str:
    """Return a figure's label, with provinces instead of départements where they apply."""
    return figure.name or translate_for_report(report, figure.indicator.label)


def format_printed_label(report: AnnualReport, figure: IndicatorFigure) -> str:
    """Return a figure's label as it is understood without the title of its card."""
    label = _PRINTED_LABELS.get(figure.key)
    return _(label) if label else format_figure_label(report, figure)


def format_secondary_title(card: ReportCard) -> str:
    """Return the heading of a card's secondary numbers; empty if it has none."""
    if card in SHARE_CARDS:
        return _("share")
    if card in _SECONDARY_TITLES:
        return _(_SECONDARY_TITLES[card]).lower()
    return ""


def format_secondary_values(card: ReportCard, figures: tuple[IndicatorFigure, ...]) -> list[str]:
    """Format the secondary number of every figure of a card; shares add up to 100 %."""
    if card in SHARE_CARDS:
        return [
            locale_formatting.format_percent(Fraction(per_mille, 1000))
            for per_mille in compute_per_mille_shares([figure.value for figure in figures])
        ]
    return ["" if figure.aside is None else locale_formatting.format_number(figure.aside) for figure in figures]


def convert_figure_value(value: int | None, whole: int | None, unit: FigureUnit, currency: str) -> int | Decimal | None:
    """Convert a stored value to hours, money, full-time jobs or a percentage, for export.

    ``whole`` is the denominator of a rate. Returns None if the value is unknown or the rate undefined.
    """
    if value is None or (unit is FigureUnit.RATE and not whole):
        return None
    if unit in (FigureUnit.COUNT, FigureUnit.BALANCE):
        return value
    if unit is FigureUnit.MONEY and currency == "XPF":
        return value // 100
    if unit is FigureUnit.RATE:
        return (Decimal(100 * value) / (whole or 1)).quantize(Decimal("0.1"), ROUND_HALF_UP)
    divisor = {FigureUnit.MINUTES: 60, FigureUnit.FULL_TIME: _FULL_TIME_MINUTES, FigureUnit.MONEY: 100}[unit]
    return (Decimal(value) / divisor).quantize(Decimal("0.01"), ROUND_HALF_UP)


def format_figure_amount(value: int | None, whole: int | None, unit: FigureUnit, currency: str) -> str:
    """Format a value in its unit: « 4 859 », « + 8 », « 1 240 h 30 », « 91,5 % », « 1 250,00 € ».

    An unknown value, or a rate without a denominator ``whole``, gives a dash.
    """
    if value is None or (unit is FigureUnit.RATE and not whole):
        return NOTHING
    match unit:
        case FigureUnit.RATE:
            return locale_formatting.format_percent(Fraction(value, whole or 1))
        case FigureUnit.MONEY:
            return locale_formatting.format_money(Decimal(value) / 100, currency)
        case FigureUnit.MINUTES:
            return locale_formatting.format_duration(value)
        case FigureUnit.BALANCE:
            return _format_signed(value)
    return locale_formatting.format_number(convert_figure_value(value, whole, unit, currency) or 0)


def format_figure_value(report: AnnualReport, figure: IndicatorFigure) -> str:
    """Format a figure's value for the report's year, with an asterisk if it was typed."""
    text = format_figure_amount(figure.value, figure.whole, figure.unit, report.currency)
    return f"{text}*" if figure.is_typed else text


def format_headline_value(report: AnnualReport, figure: IndicatorFigure) -> str:
    """Format a figure's value for a large tile, rounding to the hour from 1,000 hours."""
    if figure.unit is FigureUnit.MINUTES and figure.value >= _MINUTES_ROUNDED_IN_TILES:
        figure = replace(figure, value=(figure.value + 30) // 60 * 60)
    return format_figure_value(report, figure)


def format_compared_value(report: AnnualReport, figure: IndicatorFigure) -> str:
    """Format a figure's value in the comparison year; empty if unknown."""
    if figure.before is None or (figure.unit is FigureUnit.RATE and not figure.before_whole):
        return ""
    earlier = replace(figure, value=figure.before, whole=figure.before_whole, is_typed=figure.is_before_typed)
    return format_figure_value(report, earlier)


def format_compared_value_with_year(report: AnnualReport, figure: IndicatorFigure) -> str:
    """Format a figure's comparison value with its year (« 169 en 2025 »); empty if unknown."""
    text = format_compared_value(report, figure)
    return _("{figure} in {year}", figure=text, year=report.compared_label) if text else ""


def format_figure_change(figure: IndicatorFigure) -> str:
    """Format the change since the comparison year: « + 37 % », « nouveau ».

    Empty for a rate, a balance, or a figure without a comparison value.
    """
    if figure.before is None or figure.unit in (FigureUnit.RATE, FigureUnit.BALANCE):
        return ""

    percentage = compute_percent_change(figure.value, figure.before)
    if percentage is None:
        return _("new this year") if figure.value else ""
    if percentage == 0:
        return "="
    percent_sign = locale_formatting.format_percent(Fraction(0))[1:]  # with the language's spacing
    return _format_signed(percentage) + percent_sign


def format_figure_basis(report: AnnualReport, figure: IndicatorFigure) -> str:
    """Describe the base that a figure is computed on: « 155 sur 178 », « 15 événements »."""
    if figure.is_typed:
        return _("typed by hand")
    if figure.unit is FigureUnit.RATE and figure.whole:
        return format_line_contribution(
            FigureSourceLine("", amount=figure.value, whole=figure.whole), figure.indicator.of_lines, report.currency
        )

    family = get_indicator_key(figure.key)
    secondary = figure.aside or 0
    if family in ("jobs", "job"):
        # The members of the area of ``job:43`` are counted by ``place:43``.
        members = report.value("members" if family == "jobs" else figure.key.replace("job", "place", 1))
        return ngettext(
            "headcount known for {count} member out of {members}",
            "headcount known for {count} members out of {members}",
            secondary,
            members=members,
        )
    if family in ("participations", "kind", "month"):
        return ngettext("{count} event held", "{count} events held", secondary)
    if family == "firm" and figure.aside is not None:
        return ngettext("{count} different person", "{count} different people", secondary)
    return ""


def format_line_contribution(line: FigureSourceLine, unit: FigureUnit, currency: str) -> str:
    """Format a row's contribution to its figure (« 212 », « 12 sur 16 »); empty if merely counted."""
    part = format_figure_amount(line.amount, None, unit, currency)
    if line.whole is not None:
        whole = format_figure_amount(line.whole, None, unit, currency)
        return _("{part} out of {whole}", part=part, whole=whole)
    return "" if line.amount is None else part


def format_changed_figure_count(count: int) -> str:
    """Format the number of figures changed since freezing: « 3 chiffres ont changé depuis »."""
    return ngettext("{count} figure has changed", "{count} figures have changed", count)


def format_report_period(report: AnnualReport) -> str:
    """Format the dates that a report covers: « Du 1er janvier au 31 décembre 2026 »."""
    first, last = report.span
    if first.year == last.year:
        since = locale_formatting.format_day_month(first)
    else:
        since = locale_formatting.format_date(first)
    return _("From {first} to {last} included", first=since, last=locale_formatting.format_date(last))


def format_report_period_name(report: AnnualReport) -> str:
    """Name a report's period: « 2026 », or « 2027 jusqu'au 1er juin » for a partial year."""
    if report.is_whole:
        return report.label
    return _("{year} until {day}", year=report.label, day=locale_formatting.format_day_month(report.span.last_on))


def format_no_figures_notice(report: AnnualReport) -> str:
    """Return the sentence that replaces the figures of an unknown year; empty if the report has figures."""
    return "" if report.figures else _(NO_FIGURES, year=report.label)


def format_report_status(report: AnnualReport) -> str:
    """State whether a report is a draft or frozen, and list any restated comparison figures."""
    text = _("Draft: these figures are not frozen yet.")
    if report.frozen_on is not None:
        text = _("Figures frozen on {day}.", day=locale_formatting.format_date(report.frozen_on))
        if report.number > 1:
            text += " " + _("Version {number} of this report.", number=report.number)

    if restated := [f"{figure.label.lower()} {format_figure_value(report, figure)}" for figure in report.restated]:
        text += " " + _(
            "The figures for {year} have been recalculated. Its frozen report showed: {figures}.",
            year=report.compared_label,
            figures=", ".join(restated),
        )
    return f"{text} {_(TYPED_NOTE)}" if report.has_typed_figures else text


def format_figures_note(report: AnnualReport) -> str:
    """State the period of the printed figures, what they are compared with, and whether they are frozen."""
    sentences = [f"{format_report_period(report)}."]
    if report.value("participations"):
        sentences.append(_("A participation is one person present at one event."))
    if report.has_comparison and not report.is_whole:
        sentences.append(_("Compared with the same period of {year}.", year=report.compared_label))
    sentences.append(format_report_status(report))
    return " ".join(sentences)


@document_language()
def format_report_file_name(report: AnnualReport, suffix: str = ".pdf") -> str:
    """Return a report's file name: « Rapport d'activité 2026.pdf »."""
    return format_report_version_name(report.span.first_on, report.number) + suffix


def format_report_version_name(first_on: date, number: int) -> str:
    """Name a version of a report: « Rapport d'activité 2026 v2 ». The first version has no number."""
    return _("Activity report {year}", year=format_report_year(first_on)) + (f" v{number}" if number > 1 else "")


def format_entry(name: str, details: str = "", *, note: str = "") -> str:
    """Format plain texts as an entry of a Markdown list: « **name** : details (note) »."""
    text = f"**{escape_markdown_inline(name.strip())}**"
    if details:
        text = _("{name}: {value}", name=text, value=escape_markdown_inline(details))
    return f"{text} ({escape_markdown_inline(note)})" if note else text


def format_bullets(entries: Iterable[str]) -> str:
    """Join Markdown entries as a list. Its « + » marker keeps it apart from a typed list just above."""
    return "\n".join(f"+ {entry}" for entry in entries)


def _format_signed(value: int) -> str:
    if not value:
        return "0"
    sign = "+" if value > 0 else MINUS
    return f"{sign}{NO_BREAK}{locale_formatting.format_number(abs(value))}"


def format_participations(count: int) -> str:
    return ngettext("{count} participation", "{count} participations", count, shown=format_number(count))


def format_day_list(days: Iterable[date]) -> str:
    """List dates by day and month, each once."""
    return format_list([format_unbroken_day(day) for day in dict.fromkeys(days)])


def format_unbroken_day(day: date) -> str:
    """Format a day and its month so that they stay on one line."""
    return format_day_month(day).replace(" ", NO_BREAK)
