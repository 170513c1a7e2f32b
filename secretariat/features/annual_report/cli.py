"""Define the command that shows, exports and freezes the annual report."""

from __future__ import annotations

from argparse import Namespace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.cli.arguments import check_document_path, parse_positive_int, parse_year_argument
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import ConsoleProgress, echo, echo_json, echo_table
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.annual_report.rows import AnnualReport, ReportDetail


def add_commands(commands: Subparsers) -> None:
    """Register the ``report`` command."""
    parser = add_command(
        commands, "report", run_report_command, _("show, export or freeze a year’s activity report"), has_json=True
    )
    parser.add_argument(
        "--year", type=parse_year_argument, metavar="Y", help=_("default: the year presented at the next assembly")
    )
    parser.add_argument("--compare", type=parse_year_argument, metavar="Y", help=_("default: the previous year"))
    parser.add_argument(
        "--number", type=parse_positive_int, metavar="N", help=_("version number (default: the latest)")
    )

    parser.add_argument("--lines", metavar="KEY", help=_("show the details of the figure with this key"))
    parser.add_argument("--pdf", metavar="FILE", help=_("save the report for the assembly"))
    parser.add_argument("--docx", metavar="FILE", help=_("save the report as a Word document"))
    parser.add_argument("--xlsx", metavar="FILE", help=_("save the figures as a spreadsheet"))

    exclusive_group = parser.add_mutually_exclusive_group()
    exclusive_group.add_argument("--freeze", action="store_true", help=_("freeze the report’s figures and text"))
    exclusive_group.add_argument(
        "--join", metavar="REFERENCE", help=_("freeze the report and attach it to this assembly")
    )
    exclusive_group.add_argument("--again", action="store_true", help=_("create a new version of a frozen report"))


def run_report_command(context: CommandContext, arguments: Namespace) -> None:
    """Print or export the annual report, after freezing it or starting a new version if requested.

    ``--year`` and ``--compare`` are the starting years of seasons. Raises ``NotFoundError`` if no figure has the key
    ``--lines``, and ``UserError`` if ``--number`` comes with an option that changes the report.
    """
    service = context.app.annual_report
    pdf_path = _check_optional_path(arguments.pdf, ".pdf")
    docx_path = _check_optional_path(arguments.docx, ".docx")
    xlsx_path = _check_optional_path(arguments.xlsx, ".xlsx")

    year = arguments.year or service.reporting_year()
    _apply_version_option(context, arguments, year)
    detail = service.detail(year, compared_year=arguments.compare, number=arguments.number)
    if arguments.lines and arguments.lines not in detail.lines:
        if detail.report.get(arguments.lines) is not None:
            raise NotFoundError(N_("The details are no longer available"))
        raise NotFoundError(N_("No figure has the key “{key}”. Run “report” to list the keys."), key=arguments.lines)

    if pdf_path:
        service.write_pdf(detail.report, pdf_path)
    if docx_path:
        service.write_docx(detail.report, docx_path)
    if xlsx_path:
        service.write_workbook(detail.report, xlsx_path, ConsoleProgress())
    saved_paths = [path for path in (pdf_path, docx_path, xlsx_path) if path]

    if arguments.lines:
        _echo_figure_lines(detail, arguments.lines, as_json=arguments.json)
    elif arguments.json:
        echo_json(_serialize_report(detail) | {"files": saved_paths})
    elif saved_paths:
        for path in saved_paths:
            echo(_("“{name}” saved", name=path))
    else:
        _echo_figures(detail)


def _check_optional_path(target: str | None, ending: str) -> Path | None:
    return check_document_path(target, ending=ending) if target else None


def _apply_version_option(context: CommandContext, arguments: Namespace, year: int) -> None:
    app = context.app
    if arguments.number and (arguments.freeze or arguments.join or arguments.again):
        raise UserError(N_("This action only applies to the latest version. Remove --number."))
    if arguments.freeze:
        app.annual_report.freeze(year, compared_year=arguments.compare)
    elif arguments.join:
        app.annual_report.attach_to_assembly(year, app.meetings.find(arguments.join), compared_year=arguments.compare)
    elif arguments.again:
        app.annual_report.start_new_version(year)


def _serialize_report(detail: ReportDetail) -> dict[str, Any]:
    report = detail.report
    return {
        "year": report.year,
        "first_on": report.span.first_on,
        "last_on": report.span.last_on,
        "compared_year": report.compared_year,
        "number": report.number,
        "frozen_on": report.frozen_on,
        "approved_on": report.approved_on,
        "changed_since": detail.changed,
        "figures": _serialize_figures(detail),
        "sentences": {card.value: sentence.text for card, sentence in report.sentences.items()},
    }


def _serialize_figures(detail: ReportDetail) -> dict[str, dict[str, Any]]:
    from secretariat.features.annual_report.indicators import get_all_indicators
    from secretariat.features.annual_report.rules import ReportCard
    from secretariat.features.annual_report.text import (
        convert_figure_value,
        format_figure_definition,
        format_figure_label,
    )
    from secretariat.features.annual_report.workbook_export import get_unit_symbol

    # Scripts can rely on the main keys: an unknown figure is null.
    report = detail.report
    figures: dict[str, dict[str, Any]] = {
        key: {
            "card": indicator.card,
            "label": _(indicator.label),
            "unit": get_unit_symbol(indicator.unit, report.currency),
            "value": None,
            "before": None,
            "aside": None,
            "is_typed": False,
            "is_before_typed": False,
            "definition": _(indicator.definition),
        }
        for key, indicator in get_all_indicators().items()
        if indicator.card is ReportCard.HEAD and key in detail.counted_keys
    }

    figures |= {
        figure.key: {
            "card": figure.indicator.card,
            "label": format_figure_label(report, figure),
            "unit": get_unit_symbol(figure.unit, report.currency),
            "value": convert_figure_value(figure.value, figure.whole, figure.unit, report.currency),
            "before": convert_figure_value(figure.before, figure.before_whole, figure.unit, report.currency),
            "aside": figure.aside,
            "is_typed": figure.is_typed,
            "is_before_typed": figure.is_before_typed,
            "definition": format_figure_definition(report, figure),
        }
        for figure in report.figures
    }
    return figures


def _echo_figures(detail: ReportDetail) -> None:
    from secretariat.features.annual_report import text as reports_text
    from secretariat.features.annual_report.rules import ReportCard

    report = detail.report
    echo(f"{reports_text.format_report_period(report)}. {reports_text.format_report_status(report)}")
    if not report.figures:
        echo(reports_text.format_no_figures_notice(report))
    if detail.changed:
        echo(reports_text.format_changed_figure_count(len(detail.changed)))

    for card in ReportCard:
        figures = report.get_card_figures(card)
        if not figures:
            continue

        compared_label = report.compared_label if report.has_comparison else ""
        titles = (reports_text.format_card_title(report, card), report.label, compared_label, "", "--lines")
        rows = [
            (
                reports_text.format_figure_label(report, figure),
                reports_text.format_figure_value(report, figure),
                reports_text.format_compared_value(report, figure),
                reports_text.format_figure_change(figure),
                figure.key,
            )
            for figure in figures
        ]
        echo("")
        echo_table(titles, rows)
        if card in report.sentences and report.sentences[card].text:
            echo(report.sentences[card].text)


def _echo_figure_lines(detail: ReportDetail, key: str, *, as_json: bool) -> None:
    from secretariat.features.annual_report.indicators import get_indicator
    from secretariat.features.annual_report.text import convert_figure_value, format_line_contribution

    report: AnnualReport = detail.today
    lines = detail.lines[key]
    unit = get_indicator(key).line_unit

    if as_json:
        echo_json(
            [
                {
                    "label": line.label,
                    "kind": line.lead,
                    "id": line.lead_id,
                    "on": line.on,
                    "amount": convert_figure_value(line.amount, None, unit, report.currency),
                    "whole": convert_figure_value(line.whole, None, unit, report.currency),
                }
                for line in lines
            ]
        )
    else:
        rows = [
            (
                format_short_date(line.on) if line.on else None,
                line.label,
                format_line_contribution(line, unit, report.currency),
            )
            for line in lines
        ]
        echo_table((_("Date"), _("Name"), ""), rows)
