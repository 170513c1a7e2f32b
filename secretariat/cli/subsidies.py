"""Commands on subsidies: list, show, deadlines, add, step, expense, keep, dossier."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.base.errors import Refusal, SamePayment
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.cli.console import say, say_json, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, document, whole_number
from secretariat.subsidies.rules import PAID, SENT, Aid, Nature, StepKind
from secretariat.subsidies.rules.papers import Paper

if TYPE_CHECKING:
    from secretariat.subsidies.rows import SubsidyRow


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    listing = command(commands, "subsidies", list_subsidies, _("subsidies and where each stands"), has_json=True)
    below = listing.add_subparsers(dest="action")
    command(below, "deadlines", deadlines, _("what is late or due within 60 days"), has_json=True)
    adding = command(below, "add", add, _("begin a request"), has_json=True)
    for name in ("funder", "name", "amount"):
        adding.add_argument(name, metavar="ACTION" if name == "name" else name.upper())
    adding.add_argument("year", type=calendar_year, metavar="YEAR")
    adding.add_argument("--until", type=calendar_year, metavar="YEAR")
    adding.add_argument("--kind", choices=[*map(str, Aid)], default="money")
    made = [
        command(below, name, run, words, has_json=True)
        for name, run, words in (
            ("show", show, _("one subsidy: costs, what is asked twice, papers")),
            ("step", step, _("date a step, or note a payment")),
            ("expense", expense, _("add or change an expense, with its shares")),
            ("keep", keep, _("keep files with a subsidy")),
            ("dossier", dossier, _("write the dossier as a ZIP or one PDF")),
        )
    ]
    for each in made:
        each.add_argument("id", type=whole_number, metavar="N")
    _showing, stepping, spending, keeping, writing = made
    stepping.add_argument("kind", choices=[*map(str, StepKind)])
    for name, what in (("on", "DATE"), ("due", "DATE"), ("amount", "AMOUNT"), ("refused", "TEXT"), ("ref", "TEXT")):
        stepping.add_argument(f"--{name}", default="", metavar=what)
    stepping.add_argument("--again", action="store_true", help=_("the same amount was received a second time"))
    stepping.add_argument("--cap", type=whole_number, metavar="PERCENT")
    spending.add_argument("label", metavar="TEXT")
    spending.add_argument("nature", choices=[*map(str, Nature)])
    spending.add_argument("shares", nargs="+", metavar="ACTION=PERCENT")
    for name in ("--paid", "--planned"):
        spending.add_argument(name, default="", metavar="AMOUNT")
    spending.add_argument("--year", type=calendar_year)
    keeping.add_argument("paper", choices=[str(each) for each in Paper if each is not Paper.DOSSIER])
    keeping.add_argument("files", nargs="+", type=Path, metavar="FILE")
    writing.add_argument("target", metavar="FILE")
    for each in (keeping, writing):
        each.add_argument("--step", choices=[*map(str, SENT)])


def _told(row: SubsidyRow) -> dict[str, Any]:
    keys = "id title funder action aid year_from year_to asked granted received awaited standing current report_due_on"
    return {key: getattr(row, key) for key in keys.split()} | {"currency": row.currency.code}


def list_subsidies(context: CommandContext, arguments: Any) -> None:
    """``subsidies``."""
    from secretariat.subsidies import phrases

    found = context.app.subsidies.overview()
    if arguments.json:
        say_json({"subsidies": [_told(row) for row in found.rows], "years": found.totals})
    elif not found.rows:
        say(_("No subsidy yet"))
    else:
        say_table(
            (_("No."), _("Title"), _("Funder"), _("Amount"), _("State")),
            [
                (row.id, row.title, row.funder, phrases.sum_text(row.amount, row.currency), phrases.state(row)[0])
                for row in found.rows
            ],
        )
        for year in found.totals:
            say(" · ".join(phrases.total_sentences(year, found.currency)))


def deadlines(context: CommandContext, arguments: Any) -> None:
    """``subsidies deadlines``."""
    from secretariat.subsidies.phrases import to_do

    found = context.app.subsidies.deadlines()
    if arguments.json:
        say_json(
            [
                {"id": each.subsidy.id, "title": each.subsidy.title, "step": each.kind, "due_on": each.due_on}
                for each in found
            ]
        )
    else:
        say_table(
            (_("No."), _("By when"), _("Task")),
            [(each.subsidy.id, short_date(each.due_on), to_do(each)) for each in found],
        )


def show(context: CommandContext, arguments: Any) -> None:
    """``subsidies show``."""
    from secretariat.subsidies import phrases
    from secretariat.subsidies.phrases.papers import readiness_text

    found = context.app.subsidies.dossier(arguments.id)
    sheet, row = found.sheet, found.sheet.row
    if arguments.json:
        say_json(
            _told(row)
            | {
                "steps": row.steps,
                "costs": sheet.costs,
                "kept": sheet.kept,
                "planned": sheet.planned,
                "asked_twice": sheet.twice,
                "over_ceiling": sheet.over_ceiling,
                "papers": [
                    {"paper": each.paper, "state": each.readiness, "lacks": each.lacks} for each in found.wanted
                ],
            }
        )
        return
    say(f"{row.title} · {phrases.second_line(row)} · {phrases.state(row)[0]}")
    say_table(
        (_("Expense"), _("Paid in all"), "%", _("Kept here"), _("Forecast")),
        [
            (
                each.label,
                phrases.sum_text(each.paid, row.currency),
                each.own.percent,
                *(phrases.sum_text(amount, row.currency) for amount in (each.own.kept, each.own.planned)),
            )
            for each in sheet.costs
        ],
    )
    for caution in phrases.cautions(sheet):
        say("\n".join(filter(None, caution[1:])))
    for paper in found.wanted:
        say(f"{paper.title} · {readiness_text(paper)}")


def _amount(context: CommandContext, text: str) -> Decimal | None:
    from secretariat.base.money import currency, parse_amount

    return parse_amount(text, currency(context.app.association.sheet().currency)) if text else None


def _say_done(context: CommandContext, arguments: Any, id_: int) -> None:
    if arguments.json:
        say_json({"id": id_})
    else:
        say(context.app.history(limit=1)[0].label)


def add(context: CommandContext, arguments: Any) -> None:
    """``subsidies add``."""
    from secretariat.subsidies.commands import SaveSubsidy

    _say_done(
        context,
        arguments,
        context.app.subsidies.save_subsidy(
            SaveSubsidy(
                funder=arguments.funder,
                action=arguments.name,
                asked=_amount(context, arguments.amount) or Decimal(0),
                year_from=arguments.year,
                year_to=arguments.until,
                aid=arguments.kind,
            )
        ),
    )


def step(context: CommandContext, arguments: Any) -> None:
    """``subsidies step``; what is not given stays as it was, and a payment that is expected is the one that came."""
    from secretariat.base.dates import Tense, parse_date
    from secretariat.subsidies.commands import DateStep, RecordConvention, RecordDecision, SaveInstalment

    service, kind, amount = context.app.subsidies, StepKind(arguments.kind), _amount(context, arguments.amount)
    row = service.sheet(arguments.id).row
    was = row.step(kind)

    def day(text: str, tense: Tense, before: date | None) -> date | None:
        return parse_date(text, tense, row.today) if text else before

    if kind is StepKind.ADVANCE:
        fitting = (each for each in row.advances if arguments.on and not each.done_on and amount in (None, each.amount))
        was = next(fitting, type(was)(kind=kind))
    days: dict[str, Any] = {
        "subsidy_id": row.id,
        "due_on": day(arguments.due, Tense.COMING, was.due_on),
        "done_on": day(arguments.on, Tense.PAST, was.done_on),
    }
    if kind in PAID:
        try:
            service.save_instalment(
                SaveInstalment(
                    **days,
                    id=was.id,
                    version=was.version,
                    kind=kind,
                    amount=amount or was.amount,
                    line_id=was.line_id,
                    is_another=arguments.again,
                )
            )
        except SamePayment as refusal:
            raise SamePayment(N_("{refusal} If this is another one: --again."), refusal=refusal) from refusal
    elif kind is StepKind.DECISION:
        told = (amount, arguments.refused) if amount or arguments.refused else (row.granted, row.refusal)
        service.record_decision(RecordDecision(**days, granted=told[0], refusal=told[1]))
    elif kind is StepKind.CONVENTION:
        service.record_convention(
            RecordConvention(
                **days,
                reference=arguments.ref or row.reference,
                cap_percent=arguments.cap or row.cap_percent,
                gap_percent=row.gap_percent,
                volunteering=row.volunteering,
            )
        )
    else:
        service.date_step(DateStep(**days, kind=kind))
    _say_done(context, arguments, row.id)


def expense(context: CommandContext, arguments: Any) -> None:
    """``subsidies expense``; one of the same label and year is changed."""
    from secretariat.base.text import bare
    from secretariat.subsidies.commands import SaveExpense

    sheet = context.app.subsidies.sheet(arguments.id)
    shares = [each.rpartition("=")[::2] for each in arguments.shares]
    if not all(percent.isdecimal() and len(percent) <= len("100") for _name, percent in shares):
        raise Refusal(N_("Write each share as “Salon=30”."))
    year = arguments.year or sheet.row.year_from
    was = next(
        (
            each
            for each in (*sheet.costs, *sheet.spare)
            if (bare(each.label), each.year) == (bare(arguments.label), year)
        ),
        None,
    )
    paid, planned = _amount(context, arguments.paid), _amount(context, arguments.planned)
    _say_done(
        context,
        arguments,
        context.app.subsidies.save_expense(
            SaveExpense(
                subsidy_id=sheet.row.id,
                id=was.id if was else None,
                version=was.version if was else None,
                label=arguments.label,
                nature=arguments.nature,
                year=year,
                paid=was.paid if was and paid is None else paid,
                planned=was.own.planned if was and planned is None else planned,
                shares=tuple((name, int(percent)) for name, percent in shares),
            )
        ),
    )


def keep(context: CommandContext, arguments: Any) -> None:
    """``subsidies keep``."""
    service = context.app.subsidies
    of_step = StepKind(arguments.step) if arguments.step else service.sheet(arguments.id).row.dossier_step
    service.keep_files(arguments.id, of_step, Paper(arguments.paper), arguments.files)
    _say_done(context, arguments, arguments.id)


def dossier(context: CommandContext, arguments: Any) -> None:
    """``subsidies dossier``."""
    target = document(arguments.target, ending=".pdf" if arguments.target.lower().endswith(".pdf") else ".zip")
    left = context.app.subsidies.save_dossier(
        arguments.id, target, StepKind(arguments.step) if arguments.step else None
    )
    if arguments.json:
        say_json({"file": str(target), "to_supply": left})
    else:
        say("\n".join((_("“{name}” saved", name=target.name), *left)))
