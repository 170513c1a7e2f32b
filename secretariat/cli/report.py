"""The command on the report of a year: its figures, the lines behind one, its papers, its freezing."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.base.errors import NotFound, Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.cli.console import ConsoleProgress, say, say_json, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, document, whole_number

if TYPE_CHECKING:
    from secretariat.reports.rows import Report, ReportSheet


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    made = command(commands, "report", report, _("the figures of a year, its report, its freezing"), has_json=True)
    made.add_argument("--year", type=calendar_year, metavar="Y", help=_("the year of the next assembly unless told"))
    made.add_argument("--compare", type=calendar_year, metavar="Y", help=_("the year before unless told"))
    made.add_argument("--number", type=whole_number, metavar="N", help=_("this version, and not the latest"))
    made.add_argument("--lines", metavar="KEY", help=_("what stands behind the figure of this key"))
    made.add_argument("--pdf", metavar="FILE", help=_("write the report for the assembly"))
    made.add_argument("--portrait", metavar="FILE", help=_("write the one page for the press and the region"))
    made.add_argument("--xlsx", metavar="FILE", help=_("write the figures for a spreadsheet"))
    step = made.add_mutually_exclusive_group()
    step.add_argument("--freeze", action="store_true", help=_("keep its figures and sentences as they are now"))
    step.add_argument("--join", metavar="REFERENCE", help=_("freeze it, and join it to this assembly"))
    step.add_argument("--again", action="store_true", help=_("begin the next version of one that is frozen"))


def report(context: CommandContext, arguments: Any) -> None:
    """``report``."""
    service = context.app.reports
    papers = [
        (name, document(target, ending=ending))
        for name, ending in (("pdf", ".pdf"), ("portrait", ".pdf"), ("xlsx", ".xlsx"))
        if (target := getattr(arguments, name))
    ]
    year = arguments.year or service.year_in_hand()
    _step(context, arguments, year)
    sheet = service.sheet(year, compared_year=arguments.compare, number=arguments.number)
    if arguments.lines and arguments.lines not in sheet.lines:
        raise NotFound(N_("No figure has the key “{key}”: “report” lists them."), key=arguments.lines)
    for name, target in papers:
        if name == "xlsx":
            service.write_workbook(sheet.report, target, ConsoleProgress())
        else:
            (service.write_pdf if name == "pdf" else service.write_portrait)(sheet.report, target)
    if arguments.lines:
        _say_lines(sheet, arguments.lines, as_json=arguments.json)
    elif arguments.json:
        say_json(_told(sheet) | {"files": [target for _name, target in papers]})
    elif papers:
        for _name, target in papers:
            say(_("“{name}” saved", name=target))
    else:
        _say_figures(sheet)


def _step(context: CommandContext, arguments: Any, year: int) -> None:
    app = context.app
    if arguments.number and (arguments.freeze or arguments.join or arguments.again):
        raise Refusal(N_("Only the latest version is frozen, joined or made again: leave --number out."))
    if arguments.freeze:
        app.reports.freeze(year, compared_year=arguments.compare)
    elif arguments.join:
        app.reports.join(year, app.meetings.find(arguments.join), compared_year=arguments.compare)
    elif arguments.again:
        app.reports.make_again(year)


def _told(sheet: ReportSheet) -> dict[str, Any]:
    from secretariat.reports.phrases import label_of, plain
    from secretariat.reports.rules import Card
    from secretariat.reports.rules.indicators import INDICATORS
    from secretariat.reports.transfer import unit_name

    report = sheet.report
    # Scripts can rely on the main keys: an unknown figure is null.
    figures: dict[str, dict[str, Any]] = {
        key: {
            "card": indicator.card,
            "label": _(indicator.label),
            "unit": unit_name(indicator.unit, report.currency),
            "value": None,
            "before": None,
            "aside": None,
            "definition": _(indicator.definition),
        }
        for key, indicator in INDICATORS.items()
        if indicator.card is Card.HEAD
    }
    figures |= {
        each.key: {
            "card": each.indicator.card,
            "label": label_of(report, each),
            "unit": unit_name(each.unit, report.currency),
            "value": plain(each.value, each.whole, each.unit, report.currency),
            "before": plain(each.before, each.before_whole, each.unit, report.currency),
            "aside": each.aside,
            "definition": _(each.indicator.definition),
        }
        for each in report.figures
    }
    return {
        "year": report.year,
        "first_on": report.span.first_on,
        "last_on": report.span.last_on,
        "compared_year": report.compared_year,
        "number": report.number,
        "frozen_on": report.frozen_on,
        "approved_on": report.approved_on,
        "changed_since": sheet.changed,
        "figures": figures,
        "sentences": {card.value: said.text for card, said in report.sentences.items()},
    }


def _say_figures(sheet: ReportSheet) -> None:
    from secretariat.reports import phrases
    from secretariat.reports.rules import Card

    report = sheet.report
    say(f"{phrases.period_text(report)}. {phrases.standing_text(report)}")
    if not report.figures:
        say(phrases.no_figures_text(report))
    if sheet.changed:
        say(phrases.changed_text(len(sheet.changed)))
    for card in (card for card in Card if report.of(card)):
        say("")
        say_table(
            (
                phrases.card_title(report, card),
                report.label,
                report.compared_label if report.has_comparison else "",
                "",
                "--lines",
            ),
            [
                (
                    phrases.label_of(report, each),
                    phrases.value_text(report, each),
                    phrases.before_text(report, each),
                    phrases.change_text(each),
                    each.key,
                )
                for each in report.of(card)
            ],
        )
        if card in report.sentences and report.sentences[card].text:
            say(report.sentences[card].text)


def _say_lines(sheet: ReportSheet, key: str, *, as_json: bool) -> None:
    from secretariat.reports.phrases import line_text, plain
    from secretariat.reports.rules.indicators import indicator_of

    report: Report = sheet.today
    lines, unit = sheet.lines[key], indicator_of(key).line_unit
    if as_json:
        say_json(
            [
                {
                    "label": line.label,
                    "kind": line.lead,
                    "id": line.lead_id,
                    "on": line.on,
                    **{name: plain(getattr(line, name), None, unit, report.currency) for name in ("amount", "whole")},
                }
                for line in lines
            ]
        )
    else:
        rows = [(line.on and short_date(line.on), line.label, line_text(line, unit, report.currency)) for line in lines]
        say_table((_("Date"), _("Name"), ""), rows)
