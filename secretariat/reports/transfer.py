"""A year's report as the sheets of a workbook: numbers are numbers, days are days."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal

from secretariat.base.i18n import _
from secretariat.interchange.writers import Sheet, Value
from secretariat.reports import phrases
from secretariat.reports.rows import Figure, Report
from secretariat.reports.rows.participations import Participation
from secretariat.reports.rules import SHARED_OUT, Card, Unit, change, shares


def sheets(report: Report, came: Sequence[Participation], members: Mapping[int | None, tuple[str, str]]) -> list[Sheet]:
    """One for each card, then the participations; ``members`` gives the name and the place of each ``member_id``."""
    headers = (
        _("Day"),
        _("Event"),
        _("Kind"),
        _("Person"),
        _("Organisation"),
        _("Member"),
        _("Province") if report.has_provinces else _("Département"),
    )
    rows = [
        (
            each.event.held_on,
            each.event.title,
            each.event.kind_name,
            each.name,
            each.organisation_name,
            *members[each.member_id],
        )
        for each in came
    ]
    cards = [_sheet(report, card) for card in Card if report.of(card)]
    return [*cards, Sheet(_("Raw data"), headers, rows), _about(report)]


def unit_name(unit: Unit, currency: str) -> str:
    """What a plain number is, where that is no count."""
    return {Unit.MINUTES: "h", Unit.RATE: "%", Unit.MONEY: currency}.get(unit, "")


def _sheet(report: Report, card: Card) -> Sheet:
    figures, aside = report.of(card), phrases.aside_title(card).capitalize()
    small: list[Value] = [figure.aside for figure in figures]
    if card in SHARED_OUT:
        aside, small = f"{aside} (%)", [Decimal(each) / 10 for each in shares([figure.value for figure in figures])]
    headers = ["", report.label, report.compared_label, _("Change (%)"), _("Unit"), aside, _("Definition")]
    rows = [
        [*_cells(report, figure), each, _(figure.indicator.definition)]
        for figure, each in zip(figures, small, strict=True)
    ]
    headers[0] = phrases.card_title(report, card)
    used = [at for at in range(len(headers)) if headers[at] and any(row[at] not in (None, "") for row in rows)]
    return Sheet(headers[0], [headers[at] for at in used], [[row[at] for at in used] for row in rows])


def _cells(report: Report, figure: Figure) -> list[Value]:
    unit, currency = figure.unit, report.currency
    return [
        phrases.label_of(report, figure),
        phrases.plain(figure.value, figure.whole, unit, currency),
        phrases.plain(figure.before, figure.before_whole, unit, currency),
        None if unit in (Unit.RATE, Unit.BALANCE) else change(figure.value, figure.before),
        unit_name(unit, currency),
    ]


def _about(report: Report) -> Sheet:
    rows = [(phrases.period_text(report), phrases.standing_text(report))]
    if not report.figures:
        rows.append((_(Card.HEAD.label), phrases.no_figures_text(report)))
    if report.frozen_on is not None:
        rows.append((_("Raw data"), _("As they are known today: a correction made since the freezing shows there.")))
    rows += [(phrases.card_title(report, card), said.text) for card, said in report.sentences.items() if said.text]
    return Sheet(_("Sentences"), (_("Subject"), _("Text")), rows)
