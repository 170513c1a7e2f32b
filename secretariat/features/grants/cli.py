"""Define the grant commands: subsidies, with show, deadlines, add, step, import, keep, dossier."""

from __future__ import annotations

from dataclasses import asdict
from datetime import date
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.cli.column_option import add_map_hint, add_map_option, parse_map_option
from secretariat.cli.command_context import (
    CommandContext,
    add_command,
    check_document_path,
    parse_positive_int,
    parse_year_argument,
)
from secretariat.cli.console import echo, echo_json, echo_table
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.grants.rules import (
    DOSSIER_STEPS,
    PAYMENT_STEPS,
    AidType,
    GrantDocumentKind,
    GrantStepKind,
)

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.grants.rows import GrantDetail, GrantExpenseRow, GrantRow
    from secretariat.features.grants.service import GrantsService


def add_commands(commands: Any) -> None:
    """Register ``subsidies`` and its subcommands."""
    list_parser = add_command(commands, "subsidies", list_grants, _("list grants and their status"), has_json=True)
    subcommands = list_parser.add_subparsers(dest="action")
    add_command(
        subcommands,
        "deadlines",
        list_deadlines,
        _("list the deadlines that are overdue or within 60 days"),
        has_json=True,
    )
    add_parser = add_command(subcommands, "add", add_grant, _("create a grant application"), has_json=True)
    for name in ("funder", "name", "amount"):
        add_parser.add_argument(name, metavar="ACTION" if name == "name" else name.upper())
    add_parser.add_argument("year", type=parse_year_argument, metavar="YEAR")
    add_parser.add_argument("--until", type=parse_year_argument, metavar="YEAR")
    add_parser.add_argument("--kind", choices=[*map(str, AidType)], default="money")
    parsers = [
        add_command(subcommands, name, run, help_text, has_json=True)
        for name, run, help_text in (
            ("show", show_grant, _("show a grant with its expenses, warnings and documents")),
            ("step", record_grant_step, _("record the date of a step, or a payment")),
            ("import", import_grant_expenses, _("import a table of expenses")),
            ("keep", attach_grant_files, _("attach files to a grant")),
            ("dossier", export_grant_dossier, _("save the grant file as a ZIP or a single PDF")),
        )
    ]
    for parser in parsers:
        parser.add_argument("id", type=parse_positive_int, metavar="N")
    _show_parser, step_parser, import_parser, keep_parser, dossier_parser = parsers
    step_parser.add_argument("kind", choices=[*map(str, GrantStepKind)])
    for name, metavar in (("on", "DATE"), ("due", "DATE"), ("amount", "AMOUNT"), ("refused", "TEXT"), ("ref", "TEXT")):
        step_parser.add_argument(f"--{name}", default="", metavar=metavar)
    step_parser.add_argument("--again", action="store_true", help=_("the same amount was received a second time"))
    step_parser.add_argument("--cap", type=parse_positive_int, metavar="PERCENT")
    import_parser.add_argument("source", type=Path, metavar="FILE")
    add_map_option(import_parser, "label, paid, planned, account, day, year")
    for parser in (step_parser, import_parser):
        parser.add_argument("--account", default="", metavar="NAME", help=_("default: the bank account"))
    keep_parser.add_argument(
        "paper", choices=[str(kind) for kind in GrantDocumentKind if kind is not GrantDocumentKind.DOSSIER]
    )
    keep_parser.add_argument("files", nargs="+", type=Path, metavar="FILE")
    dossier_parser.add_argument("target", metavar="FILE")
    for parser in (keep_parser, dossier_parser):
        parser.add_argument("--step", choices=[*map(str, DOSSIER_STEPS)])


def _serialize_grant(row: GrantRow) -> dict[str, Any]:
    keys = "id title funder action aid year_from year_to asked granted received awaited standing current report_due_on"
    return {key: getattr(row, key) for key in keys.split()} | {"currency": row.currency.code}


def _serialize_cost(detail: GrantDetail, cost: GrantExpenseRow) -> dict[str, Any]:
    return asdict(cost) | {"nature": next(line.ledger_number[:2] for line in detail.lines if line.id in cost.parts)}


def list_grants(context: CommandContext, arguments: Any) -> None:
    """Print the grants with their status, and the totals of each year."""
    from secretariat.features.grants import text as grants_text

    overview = _get_service(context.app).overview()
    if arguments.json:
        echo_json({"subsidies": [_serialize_grant(row) for row in overview.rows], "years": overview.totals})
    elif not overview.rows:
        echo(_("No grants yet"))
    else:
        echo_table(
            (_("No."), _("Title"), _("Funder"), _("Amount"), _("State")),
            [
                (
                    row.id,
                    row.title,
                    row.funder,
                    grants_text.format_grant_amount(row.amount, row.currency),
                    grants_text.format_grant_status(row)[0],
                )
                for row in overview.rows
            ],
        )
        for year in overview.totals:
            echo(" · ".join(grants_text.format_year_total(year, overview.currency)))


def list_deadlines(context: CommandContext, arguments: Any) -> None:
    """Print the grant deadlines that are overdue or fall within 60 days."""
    from secretariat.features.grants.text import format_deadline_task

    rows = _get_service(context.app).deadlines()
    if arguments.json:
        echo_json(
            [
                {
                    "id": deadline.grant.id,
                    "title": deadline.grant.title,
                    "step": deadline.kind,
                    "due_on": deadline.due_on,
                }
                for deadline in rows
            ]
        )
    else:
        echo_table(
            (_("No."), _("By when"), _("Task")),
            [
                (deadline.grant.id, format_short_date(deadline.due_on), format_deadline_task(deadline))
                for deadline in rows
            ],
        )


def show_grant(context: CommandContext, arguments: Any) -> None:
    """Print a grant with its expenses, warnings and required documents."""
    from secretariat.features.grants import text as grants_text
    from secretariat.features.grants.text import format_document_readiness

    grant_dossier = _get_service(context.app).dossier(arguments.id)
    detail = grant_dossier.detail
    row = grant_dossier.detail.row
    if arguments.json:
        echo_json(
            _serialize_grant(row)
            | {
                "steps": row.steps,
                "costs": [_serialize_cost(detail, cost) for cost in detail.costs],
                "lines": [asdict(line) | {"planned": line.planned} for line in detail.lines],
                "kept": detail.actual_cost,
                "planned": detail.planned,
                "asked_twice": detail.claimed_twice,
                "over_ceiling": detail.over_ceiling,
                "papers": [
                    {"paper": requirement.kind, "state": requirement.readiness, "lacks": requirement.lacks}
                    for requirement in grant_dossier.required_documents
                ],
            }
        )
        return
    format_sum = partial(grants_text.format_grant_amount, currency=row.currency)
    echo(f"{row.title} · {grants_text.format_grant_subtitle(row)} · {grants_text.format_grant_status(row)[0]}")
    echo_table(
        (_("Expense"), _("Total paid"), "%", _("Charged here")),
        [(cost.label, format_sum(cost.paid), cost.own.percent, format_sum(cost.own.kept)) for cost in detail.costs],
    )
    echo_table(
        (_("Category"), _("Forecast"), _("Actual spending")),
        [(line.label, format_sum(line.planned), format_sum(line.kept)) for line in detail.lines],
    )
    for caution in grants_text.iter_grant_warnings(detail):
        echo("\n".join(filter(None, caution[1:])))
    for requirement in grant_dossier.required_documents:
        echo(f"{requirement.title} · {format_document_readiness(requirement)}")


def _parse_optional_amount(context: CommandContext, text: str) -> Decimal | None:
    from secretariat.core.money import get_currency, parse_amount

    return parse_amount(text, get_currency(context.app.association.detail().currency)) if text else None


def _find_account_id(context: CommandContext, name: str) -> int | None:
    from secretariat.features.ledger.cli import find_by_name

    return find_by_name(context.app.ledger.accounts(), name).id if name else None


def _echo_result(context: CommandContext, arguments: Any, id_: int | None) -> None:
    if arguments.json:
        echo_json({"id": id_})
    else:
        echo(context.app.history(limit=1)[0].label)


def add_grant(context: CommandContext, arguments: Any) -> None:
    """Create a grant application."""
    from secretariat.features.grants.commands import SaveGrant

    _echo_result(
        context,
        arguments,
        _get_service(context.app).save_grant(
            SaveGrant(
                funder=arguments.funder,
                action=arguments.name,
                asked=_parse_optional_amount(context, arguments.amount) or Decimal(0),
                year_from=arguments.year,
                year_to=arguments.until,
                aid=arguments.kind,
            )
        ),
    )


def record_grant_step(context: CommandContext, arguments: Any) -> None:
    """Record the dates of a grant's step, or its decision, agreement or payment.

    Omitted options keep their values. A received advance is matched with an expected one if possible.
    """
    from secretariat.core.date_parsing import DateTense, parse_date
    from secretariat.features.grants.commands import (
        RecordGrantAgreement,
        RecordGrantDecision,
        SaveGrantInstalment,
        SetGrantStepDates,
    )

    service = _get_service(context.app)
    kind = GrantStepKind(arguments.kind)
    amount = _parse_optional_amount(context, arguments.amount)
    row = service.detail(arguments.id).row
    existing = row.step(kind)

    def parse_optional_date(text: str, tense: DateTense, default: date | None) -> date | None:
        return parse_date(text, tense, row.today) if text else default

    if kind is GrantStepKind.ADVANCE:
        candidates = (
            advance
            for advance in row.advances
            if arguments.on and not advance.done_on and amount in (None, advance.amount)
        )
        existing = next(candidates, type(existing)(kind=kind))
    common_fields: dict[str, Any] = {
        "subsidy_id": row.id,
        "due_on": parse_optional_date(arguments.due, DateTense.COMING, existing.due_on),
        "done_on": parse_optional_date(arguments.on, DateTense.PAST, existing.done_on),
    }
    if kind in PAYMENT_STEPS:
        service.save_instalment(
            SaveGrantInstalment(
                **common_fields,
                id=existing.id,
                version=existing.version,
                kind=kind,
                amount=amount or existing.amount,
                transaction_id=existing.transaction_id,
                account_id=_find_account_id(context, arguments.account),
                is_another=arguments.again,
            )
        )
    elif kind is GrantStepKind.DECISION:
        decision = (amount, arguments.refused) if amount or arguments.refused else (row.granted, row.refusal)
        service.record_decision(RecordGrantDecision(**common_fields, granted=decision[0], refusal=decision[1]))
    elif kind is GrantStepKind.CONVENTION:
        service.record_agreement(
            RecordGrantAgreement(
                **common_fields,
                reference=arguments.ref or row.reference,
                cap_percent=arguments.cap or row.cap_percent,
                gap_percent=row.gap_percent,
                volunteering=row.volunteering,
            )
        )
    else:
        service.set_step_dates(SetGrantStepDates(**common_fields, kind=kind))
    _echo_result(context, arguments, row.id)


def import_grant_expenses(context: CommandContext, arguments: Any) -> None:
    """Import the expenses of a spreadsheet into a grant."""
    from secretariat.importing.proposal import UnclearColumnsError

    account_id = _find_account_id(context, arguments.account)
    pointed = parse_map_option(arguments.mapping)
    try:
        _get_service(context.app).import_expenses(arguments.id, arguments.source, None, account_id, pointed)
    except UnclearColumnsError as error:
        raise add_map_hint(error) from error
    _echo_result(context, arguments, arguments.id)


def attach_grant_files(context: CommandContext, arguments: Any) -> None:
    """Attach files to a step of a grant."""
    service = _get_service(context.app)
    step_kind = GrantStepKind(arguments.step) if arguments.step else service.detail(arguments.id).row.dossier_step
    service.attach_files(arguments.id, step_kind, GrantDocumentKind(arguments.paper), arguments.files)
    _echo_result(context, arguments, arguments.id)


def export_grant_dossier(context: CommandContext, arguments: Any) -> None:
    """Write a grant's dossier as a ZIP or PDF file, and list the documents still to supply."""
    target = check_document_path(
        arguments.target, ending=".pdf" if arguments.target.lower().endswith(".pdf") else ".zip"
    )
    missing = _get_service(context.app).save_dossier(
        arguments.id, target, GrantStepKind(arguments.step) if arguments.step else None
    )
    if arguments.json:
        echo_json({"file": str(target), "to_supply": missing})
    else:
        echo("\n".join((_("“{name}” saved", name=target.name), *missing)))


def _get_service(app: Application) -> GrantsService:
    from secretariat.features.grants.service import GrantsService  # --help must not load the database

    return app.service(GrantsService)
