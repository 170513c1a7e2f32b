"""What a year's figures say in words: their names, their values, their changes."""

from __future__ import annotations

from datetime import date
from decimal import ROUND_HALF_UP, Decimal
from fractions import Fraction
from itertools import pairwise

from secretariat.base import formats
from secretariat.base.formats import MINUS, NO_BREAK, NOTHING
from secretariat.base.i18n import N_, _, ngettext
from secretariat.bodies.rules.worth import FULL_TIME_HOURS
from secretariat.events.rules.kinds import PLURALS, plural_of
from secretariat.reports.rows import Figure, Line, Report
from secretariat.reports.rules import COMERS, SHARED_OUT, SIZES, Card, Unit, change, shares

NO_FIGURES = N_("The file holds no figures for {year}.")
_YEAR_OF_WORK = FULL_TIME_HOURS * 60
_OF_PROVINCES = {
    Card.AREAS.label: N_("Participations by province"),
    Card.PLACES.label: N_("Members by province"),
    Card.JOBS.label: N_("Jobs by province"),
    N_("Départements covered"): N_("Provinces covered"),
}
_ASIDES = {
    Card.KINDS: N_("events"),
    Card.MONTHS: N_("events"),
    Card.AREAS: N_("Members"),
    Card.FIRMS: N_("people"),
    Card.JOBS: N_("headcounts known"),
}


def year_label(first_on: date) -> str:
    """« 2026 », or « 2026-2027 » for a year that begins in another month than January."""
    return str(first_on.year) if first_on.month == 1 else f"{first_on.year}-{first_on.year + 1}"


def kind_name(key: str, word: str) -> str:
    """« Webinaires »; the association's own ``word`` for a kind stays as it was typed."""
    return plural_of(key, word) or word


def kind_in_sentence(figure: Figure) -> str:
    """« les webinaires », « les rencontres “Café RH” »."""
    if figure.name in map(_, PLURALS.values()):
        return _("the {kinds}", kinds=figure.name.lower())
    return _("the “{kind}” events", kind=figure.name)


def size_name(least: int | None) -> str:
    """« 10 à 49 emplois »."""
    if not least:
        return _("Headcount not known") if least is None else _("Without any employee")
    most = dict(pairwise(SIZES)).get(least)
    return _("{least} to {most} jobs", least=least, most=most - 1) if most else _("{least} jobs or more", least=least)


def comers_name(least: int) -> str:
    """« jusqu'à 5 fois »."""
    most = dict(pairwise(COMERS)).get(least)
    return _("never") if not least else _("up to {most} times", most=most - 1) if most else _("more often")


def card_title(report: Report, card: Card) -> str:
    """With provinces where the association has those."""
    return _(_OF_PROVINCES.get(card.label, card.label) if report.has_provinces else card.label)


def label_of(report: Report, figure: Figure) -> str:
    """The same for a figure."""
    said = figure.indicator.label
    return figure.name or _(_OF_PROVINCES.get(said, said) if report.has_provinces else said)


def aside_title(card: Card) -> str:
    """What the small numbers of a card count; nothing where it has none."""
    return _("share") if card in SHARED_OUT else _(_ASIDES[card]).lower() if card in _ASIDES else ""


def asides(card: Card, figures: tuple[Figure, ...]) -> list[str]:
    """The small number of each figure of a whole card; shares add up to 100 %."""
    if card in SHARED_OUT:
        return [formats.percent(Fraction(each, 1000)) for each in shares([figure.value for figure in figures])]
    return ["" if figure.aside is None else formats.number(figure.aside) for figure in figures]


def plain(value: int | None, whole: int | None, unit: Unit, currency: str) -> int | Decimal | None:
    """The number for a spreadsheet or a program: hours, money, full-time jobs, a rate in percents."""
    if value is None or (unit is Unit.RATE and not whole):
        return None
    if unit in (Unit.COUNT, Unit.BALANCE):
        return value
    if unit is Unit.MONEY and currency == "XPF":
        return value // 100
    if unit is Unit.RATE:
        return (Decimal(100 * value) / (whole or 1)).quantize(Decimal("0.1"), ROUND_HALF_UP)
    by = {Unit.MINUTES: 60, Unit.FULL_TIME: _YEAR_OF_WORK, Unit.MONEY: 100}[unit]
    return (Decimal(value) / by).quantize(Decimal("0.01"), ROUND_HALF_UP)


def amount_text(value: int | None, whole: int | None, unit: Unit, currency: str) -> str:
    """« 4 859 », « + 8 », « 1 240 h 30 », « 91,5 % », « 1 250,00 € »; a dash for a rate of nothing."""
    if value is None or (unit is Unit.RATE and not whole):
        return NOTHING
    match unit:
        case Unit.RATE:
            return formats.percent(Fraction(value, whole or 1))
        case Unit.MONEY:
            return formats.short_money(Decimal(value) / 100, currency)
        case Unit.MINUTES:
            return formats.duration(value)
        case Unit.BALANCE:
            return _signed(value)
    return formats.number(plain(value, whole, unit, currency) or 0)


def value_text(report: Report, figure: Figure) -> str:
    """Its value this year."""
    return amount_text(figure.value, figure.whole, figure.unit, report.currency)


def large_text(report: Report, figure: Figure) -> str:
    """The same in large letters: from a thousand hours on, no minutes."""
    if figure.unit is Unit.MINUTES and figure.value >= 1000 * 60:
        return amount_text((figure.value + 30) // 60 * 60, None, figure.unit, report.currency)
    return value_text(report, figure)


def before_text(report: Report, figure: Figure) -> str:
    """Its value in the year compared; nothing where that is not known."""
    if figure.before is None or (figure.unit is Unit.RATE and not figure.before_whole):
        return ""
    return amount_text(figure.before, figure.before_whole, figure.unit, report.currency)


def before_sentence(report: Report, figure: Figure) -> str:
    """« 169 en 2025 »."""
    said = before_text(report, figure)
    return said and _("{figure} in {year}", figure=said, year=report.compared_label)


def change_text(figure: Figure) -> str:
    """« + 37 % », « nouveau »; nothing for a rate, a balance, or a year with none before it."""
    if figure.before is None or figure.unit in (Unit.RATE, Unit.BALANCE):
        return ""
    if (found := change(figure.value, figure.before)) is None:
        return _("new this year") if figure.value else ""
    return _signed(found) + formats.percent(Fraction(0))[1:] if found else "="


def basis_text(report: Report, figure: Figure) -> str:
    """What a figure rests on: « 155 sur 178 », « effectif connu pour 176 adhérents sur 184 », « 15 événements »."""
    family, aside = figure.key.partition(":")[0], figure.aside or 0
    if figure.unit is Unit.RATE and figure.whole:
        return line_text(Line("", amount=figure.value, whole=figure.whole), figure.indicator.of_lines, report.currency)
    if family in ("jobs", "job"):
        members = report.value("members" if family == "jobs" else figure.key.replace("job", "place", 1))
        return ngettext(
            "headcount known for {count} member out of {members}",
            "headcount known for {count} members out of {members}",
            aside,
            members=members,
        )
    if family in ("participations", "kind", "month"):
        return ngettext("{count} event held", "{count} events held", aside)
    return ngettext("{count} different person", "{count} different people", aside) if family == "firm" else ""


def line_text(line: Line, unit: Unit, currency: str) -> str:
    """What a line adds to its figure: « 212 », « 12 sur 16 »; nothing where it is only one of those counted."""
    part, whole = (amount_text(each, None, unit, currency) for each in (line.amount, line.whole))
    if line.whole is not None:
        return _("{part} out of {whole}", part=part, whole=whole)
    return "" if line.amount is None else part


def changed_text(count: int) -> str:
    """« 3 chiffres ont changé depuis »."""
    return ngettext("{count} figure has changed since", "{count} figures have changed since", count)


def period_text(report: Report) -> str:
    """« Du 1er janvier au 31 décembre 2026 »."""
    first, last = report.span
    since = formats.full_day_month(first) if first.year == last.year else formats.date_text(first)
    return _("From {first} to {last} included", first=since, last=formats.date_text(last))


def period_name(report: Report) -> str:
    """« 2026 », « 2027 jusqu'au 1er juin »."""
    if report.is_whole:
        return report.label
    return _("{year} until {day}", year=report.label, day=formats.full_day_month(report.span.last_on))


def no_figures_text(report: Report) -> str:
    """Return the sentence that replaces the figures of an unknown year; empty if the report has figures."""
    return "" if report.figures else _(NO_FIGURES, year=report.label)


def standing_text(report: Report) -> str:
    """The last words of a paper: whether its figures may still change."""
    said = _("Draft: these figures are not frozen yet.")
    if report.frozen_on is not None:
        said = _("Figures frozen on {day}.", day=formats.date_text(report.frozen_on))
        if report.number > 1:
            said += " " + _("Version {number} of this report.", number=report.number)
    if told := [f"{each.label.lower()} {value_text(report, each)}" for each in report.restated]:
        said += " " + _(
            "The year {year} is counted anew here; its frozen report gave: {figures}.",
            year=report.compared_label,
            figures=", ".join(told),
        )
    return said


def file_name(report: Report, ending: str = ".pdf") -> str:
    """« Rapport d'activité 2026.pdf »."""
    return version_name(report.span.first_on, report.number) + ending


def version_name(first_on: date, number: int) -> str:
    """« Rapport d'activité 2026 v2 »."""
    return _("Activity report {year}", year=year_label(first_on)) + (f" v{number}" if number > 1 else "")


def _signed(value: int) -> str:
    return f"{'+' if value > 0 else MINUS}{NO_BREAK}{formats.number(abs(value))}" if value else "0"
