"""Define the command that imports a list of members, and print its report."""

from __future__ import annotations

import re
from argparse import BooleanOptionalAction, Namespace
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.cli.arguments import parse_year_argument
from secretariat.cli.column_option import add_encoding_option, add_figure_option, parse_map_option
from secretariat.cli.command_context import CommandContext, DoneInPartError, add_command
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json, echo_table
from secretariat.cli.payment_options import (
    add_payment_options,
    iter_payment_notes,
    naming_refund_option,
    parse_payment_options,
)
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list, format_number, format_short_date
from secretariat.core.text_normalization import normalize
from secretariat.features.member_import.errors import (
    LoweredDuesError,
    NoNameColumnError,
    NotMemberListError,
    OnlinePaymentsListError,
    ProtectedDuesError,
    TicketListError,
    UnchosenRateError,
    UndatedPaymentsError,
    UnknownDepositError,
    UnknownInstalmentsError,
    UnknownListKindError,
    UnknownTaxError,
    UnpricedSeasonError,
)
from secretariat.features.member_import.list_kinds import ListedTax, ListKind
from secretariat.hookspecs.cli import ONLINE_PAYMENT_COMMANDS, Subparsers

if TYPE_CHECKING:
    from datetime import date

    from secretariat.application import Application
    from secretariat.features.member_import.rows import ImportAnswers, ImportReport, RateAnswer, RateQuestion
    from secretariat.importing.values import ValueQuestion

_HOUSEHOLD_WORDS = ("household", "foyer")
_PAYER_WORDS = ("", "person", "personne", *_HOUSEHOLD_WORDS)
_OPTION_HINTS: dict[type[UserError], str] = {
    LoweredDuesError: N_("{refusal} Add --lower-dues or --no-lower-dues."),
    ProtectedDuesError: N_("{refusal} Add --change-dues or --no-change-dues."),
    UnknownTaxError: N_("{refusal} Add --tax included, --tax excluded or --tax only-in-payments."),
}


class ColumnMappingOptionError(UserError):
    """Raised when ``--map`` is needed."""


def add_import_command(members: Subparsers) -> None:
    """Register ``members import``."""
    import_parser = add_command(
        members, "import", import_members, _("import a list (CSV, XLSX, ODS, XLS or vCard)"), has_json=True
    )
    import_parser.add_argument("source", metavar="SOURCE")
    import_parser.add_argument("--dry-run", action="store_true", help=_("show the changes without saving them"))
    import_parser.add_argument("--map", action="append", default=[], metavar="HEADER=field", dest="mapping")
    add_figure_option(import_parser)
    import_parser.add_argument("--kind", choices=list(map(str, ListKind)), help=_("say what the file holds"))
    tax_help = _("say whether the amounts include the tax, where their titles do not")
    import_parser.add_argument("--tax", choices=list(map(str, ListedTax)), help=tax_help)

    settled_help = _("for a list without payments: the dues were settled before the import")
    import_parser.add_argument("--settled", action="store_true", help=settled_help)
    owing_help = _("like --settled, except for this member, who still owes")
    import_parser.add_argument("--owing", action="append", default=[], metavar=_("NAME"), help=owing_help)
    family_help = _("do not make the family that is announced for this line")
    import_parser.add_argument("--no-family", action="append", default=[], type=int, metavar="N", help=family_help)
    households_help = _("also accept the family ties that are only proposed")
    import_parser.add_argument("--households", action="store_true", help=households_help)

    rate_help = _("say what an unknown rate is: Family=90/household creates it, Teen=Reduced uses an existing one")
    import_parser.add_argument("--rate", action="append", default=[], metavar=_("NAME=…"), dest="rates", help=rate_help)
    default_help = _("the rate of the new members for whom the list gives none")
    import_parser.add_argument("--default-rate", metavar=_("NAME"), help=default_help)
    activity_help = _("say what an unknown activity is: Piano=150 creates it, Singing=Choir uses an existing one")
    import_parser.add_argument(
        "--activity", action="append", default=[], metavar=_("NAME=…"), dest="activities", help=activity_help
    )
    supplement_help = _("create an unknown activity as a supplement, not as a class: Licence=38")
    import_parser.add_argument(
        "--supplement", action="append", default=[], metavar=_("NAME=AMOUNT"), dest="supplements", help=supplement_help
    )
    price_help = _("take what was ordered at this rate as the whole price, not as a deposit")
    import_parser.add_argument(
        "--full-price", action="append", default=[], metavar=_("NAME"), dest="full_prices", help=price_help
    )
    deposit_help = _("take what was ordered at this rate as a deposit: the rest is owed")
    import_parser.add_argument(
        "--deposit", action="append", default=[], metavar=_("NAME"), dest="deposits", help=deposit_help
    )

    family_help = _("do not add to the rates the family discount that explains the list")
    import_parser.add_argument("--no-family-discount", action="store_false", dest="family_discount", help=family_help)

    year_help = _("enrol everybody on the list for the season that starts in this year")
    import_parser.add_argument("--year", type=parse_year_argument, metavar="Y", help=year_help)
    value_help = _("say what a value of a column means: 5:Later=unpaid")
    import_parser.add_argument(
        "--value", action="append", default=[], metavar="N:VALUE=…", dest="values", help=value_help
    )
    import_parser.add_argument("--paid-on", metavar=_("DATE"), help=_("the date of the payments that have none"))
    add_payment_options(import_parser, has_campaign=True)
    import_parser.add_argument("--no-dues", action="store_false", dest="dues", help=_("do not import the payments"))
    lower_help = _("lower the existing dues for which the list gives less, or keep their amounts")
    import_parser.add_argument("--lower-dues", action=BooleanOptionalAction, help=lower_help)
    change_help = _("change the requested or paid dues that the list contradicts, or keep them this season")
    import_parser.add_argument("--change-dues", action=BooleanOptionalAction, help=change_help)
    other_help = _("give its second answer to the question that --dry-run lists under this number")
    import_parser.add_argument("--alternative", action="append", default=[], type=int, metavar="N", help=other_help)

    import_parser.add_argument("--doubtful", action="store_true", help=_("create the possible duplicates too"))
    import_parser.add_argument("--sheet", metavar=_("NAME"), help=_("the worksheet to import"))
    sheets_help = _("read the worksheets that have the same columns as one list")
    import_parser.add_argument("--all-sheets", action="store_true", help=sheets_help)
    add_encoding_option(import_parser)
    anyway_help = _("import a file that looks like tickets or a bank statement")
    import_parser.add_argument("--anyway", action="store_true", help=anyway_help)


def _run_import(context: CommandContext, arguments: Namespace, answers: ImportAnswers) -> ImportReport:
    """Run an import, adding to each refusal the option that answers it."""
    from secretariat.features.member_import.rate_matching import UnknownActivitiesError, UnknownRatesError
    from secretariat.importing.figure_columns import parse_figure_answers

    overrides = parse_map_option(arguments.mapping)
    kind = ListKind(arguments.kind) if arguments.kind else None

    def run(answers: ImportAnswers, *, dry_run: bool) -> ImportReport:
        return context.app.imports.import_file(
            Path(arguments.source),
            overrides,
            dry_run,
            ConsoleProgress(),
            sheet=arguments.sheet,
            encoding=arguments.encoding,
            anyway=arguments.anyway,
            records_dues=arguments.dues,
            takes_doubtful=arguments.doubtful,
            answers=answers,
            kind=kind,
            joins_sheets=arguments.all_sheets,
        )

    preview = partial(run, dry_run=True)
    try:
        for option in arguments.figures:  # one answer may bring another column into question
            figures = parse_figure_answers(preview(answers).figure_columns, [option])
            overrides |= {str(position + 1): key for position, key in figures.items()}
        if context.consents:
            proposed = preview(answers)
            kind = proposed.kind if proposed.is_kind_open else kind
            answers = _take_proposals(proposed, answers, preview)
        for number in sorted(arguments.alternative):  # one answer may bring further questions
            answers = _choose_alternative(preview(answers), answers, number)
        if arguments.settled or arguments.owing:
            answers = replace(answers, owing=_find_line_keys(preview(answers), arguments.owing))
        return run(answers, dry_run=arguments.dry_run)
    except UnknownListKindError as error:
        message = N_("{refusal} Add --kind payments or --kind enrolments.")
        raise UnknownListKindError(message, refusal=error) from error
    except (LoweredDuesError, ProtectedDuesError, UnknownTaxError) as error:
        raise type(error)(_OPTION_HINTS[type(error)], refusal=error) from error
    except UnchosenRateError as error:
        message = N_("{refusal} Add --default-rate with one of: {choices}.")
        raise UnchosenRateError(message, refusal=error, choices=error.values["choices"]) from error
    except UnknownInstalmentsError as error:
        raise UnknownInstalmentsError(N_("{refusal} Add --instalments or --no-instalments."), refusal=error) from error
    except UnknownDepositError as error:
        message = N_('{refusal} Add --deposit "{rate}" or --full-price "{rate}".')
        raise UnknownDepositError(message, refusal=error, rate=error.values["rate"]) from error
    except UnpricedSeasonError as error:
        message = N_("What were the {season} rates ({names})? Add --rate NAME=AMOUNT for each. Nothing was imported.")
        raise UnpricedSeasonError(message, **error.values) from error
    except UndatedPaymentsError as error:
        message = N_("{refusal} Add --paid-on DATE, which decides in which financial year they count.")
        raise UndatedPaymentsError(message, refusal=error) from error
    except UnknownRatesError as error:
        raise UnknownRatesError(
            N_(
                "{refusal} Add --rate NAME=AMOUNT or --rate NAME=AMOUNT/household to create it, or --rate NAME=OTHER "
                "to use an existing rate."
            ),
            refusal=error,
        ) from error
    except UnknownActivitiesError as error:
        message = N_(
            "{refusal} Add --activity NAME=AMOUNT to create it, or --activity NAME=OTHER to use an existing one."
        )
        raise UnknownActivitiesError(message, refusal=error) from error
    except TicketListError as error:
        message = N_("{refusal} Use “secretariat events import”, or add --anyway to import it as members.")
        raise TicketListError(message, refusal=error) from error
    except OnlinePaymentsListError:
        raise
    except NotMemberListError as error:
        message = N_("{refusal} Add --anyway to import it as members.")
        raise NotMemberListError(message, refusal=error) from error
    except NoNameColumnError as error:
        raise ColumnMappingOptionError(
            N_("{refusal} Write for example --map HEADER=name, or --map 1=name for the first column."), refusal=error
        ) from error


def _take_proposals(
    report: ImportReport, answers: ImportAnswers, preview: Callable[[ImportAnswers], ImportReport]
) -> ImportAnswers:
    """Return the answers with the proposed prices, and with the proposed family ties unless they lower the dues."""
    rates = {**_accept_prices(report.rate_questions), **answers.rates}
    answers = replace(
        answers, rates=rates, activities={**_accept_prices(report.activity_questions), **answers.activities}
    )
    if all(proposal.is_accepted for proposal in report.proposals):
        return answers

    with_ties = replace(answers, accepts_all=True)
    before = preview(answers).totals
    after = preview(with_ties).totals
    return answers if before and after and after.season_asked < before.season_asked else with_ties


def _choose_alternative(report: ImportReport, answers: ImportAnswers, number: int) -> ImportAnswers:
    """Return the answers with the alternative of a form's question, counted from 1. Raises ``UserError``."""
    if not 1 <= number <= len(report.form_questions):
        raise UserError(N_("There is no question {number}. Run the import with --dry-run to list them."), number=number)
    return replace(answers, alternatives={**answers.alternatives, report.form_questions[number - 1]: True})


def _accept_prices(questions: Sequence[RateQuestion]) -> dict[str, RateAnswer]:
    from secretariat.features.member_import.rows import RateAnswer

    return {
        question.name: RateAnswer(
            name=question.name,
            amount=question.proposed_amount,
            is_per_household=question.is_per_household,
            is_supplement=question.is_supplement,
        )
        for question in questions
        if question.answer is None and question.proposed_amount is not None and question.is_per_household is not None
    }


@naming_refund_option()
def import_members(context: CommandContext, arguments: Namespace) -> None:
    """Import members from a spreadsheet or vCard file and print a report of the changes.

    Raises ``UserError`` if nothing was saved, and ``DoneInPartError`` if lines or payments were left out.
    """
    from secretariat.features.member_import.rows import get_default_payment_date

    answers = _parse_import_answers(context.app, arguments)
    try:
        report = _run_import(context, arguments, answers)
    except OnlinePaymentsListError:
        for import_payments in ONLINE_PAYMENT_COMMANDS.all():
            import_payments(context.app, Path(arguments.source), arguments)
        return

    _echo_import_counts(report, arguments)
    _echo_import_problems(report, answers)

    # With --json, the standard output holds only the JSON.
    echo_note = echo_error if arguments.json else echo
    paid_on = answers.paid_on or get_default_payment_date(context.app.today)
    for note in _iter_import_notes(report, arguments, paid_on):
        echo_note(note)
    if arguments.dry_run and not arguments.json:
        echo(_("This was a dry run. Nothing was saved."))

    has_open_values = any(question.key not in answers.values for question in report.value_questions)
    has_kept_dues = bool(report.season.lowered_dues) and answers.lowers_dues is None
    if not arguments.dry_run and (has_open_values or has_kept_dues or report.count_left_out()):
        echo_error(_("Some lines or payments were left out, as explained above. The rest was imported."))
        raise DoneInPartError


def _echo_import_counts(report: ImportReport, arguments: Namespace) -> None:
    """Print the counts of an import and, except in JSON, what it changes in existing records."""
    counts = (
        ("new", _("New"), report.new),
        ("changed", _("Changed"), report.changed),
        ("unchanged", _("Unchanged"), report.unchanged),
        ("doubtful", _("Possible duplicates"), report.doubtful),
        ("refused", _("Refused"), report.refused),
        ("warnings", _("Warnings"), report.warnings),
    )
    if arguments.json:
        echo_json({key: count for key, _label, count in counts} | {"dry_run": arguments.dry_run})
        return

    echo_table((_("Import"), ""), [(label, format_number(count)) for _key, label, count in counts])
    for line in report.lines:
        if not line.is_new and line.changes:
            echo(_("Line {line}: {reason}", line=line.line, reason=" · ".join((line.name, *line.changes))))


def _echo_import_problems(report: ImportReport, answers: ImportAnswers) -> None:
    """Print an import's problems, unanswered questions and skipped duplicates on the error output."""
    from secretariat.features.member_import.text import format_lowering_question, format_protected_question
    from secretariat.importing.figure_columns import format_open_figures

    for problem in report.problems():
        echo_error(problem)

    for question in report.value_questions:
        if question.key not in answers.values:
            echo_error(_format_value_question(question))
    if (unrated := report.default_rate_question) and unrated.answer is None:
        message = _("{refusal} Add --default-rate with one of: {choices}.")
        echo_error(message.format(refusal=unrated.text, choices=", ".join(unrated.choices)))
    if (changes := report.season.protected_changes) and answers.changes_protected_dues is None:
        echo_error(_(_OPTION_HINTS[ProtectedDuesError], refusal=format_protected_question(changes)))
    if untaxed := report.season.open_tax_question:
        echo_error(_(_OPTION_HINTS[UnknownTaxError], refusal=untaxed.text))
    if report.is_kind_open:
        echo_error(_("This file seems to list payments. Add --kind payments or --kind enrolments."))
    for question_text in format_open_figures(report.figure_columns, report.currency):
        echo_error(question_text)
    if report.season.lowered_dues and answers.lowers_dues is None:
        lowering = format_lowering_question(report.season.lowered_dues, report.currency)
        echo_error(_("{refusal} Add --lower-dues or --no-lower-dues.", refusal=lowering))
    for number, asked in enumerate(report.form_questions, start=1):
        choices = _(
            "The answer is “{proposed}”, unless you add --alternative {number} for “{alternative}”.",
            proposed=asked.proposed,
            number=number,
            alternative=asked.alternative,
        )
        echo_error(f"{asked.title} {asked.text} {choices}")

    if report.undecided_count:
        echo_error(_("Possible duplicates are skipped. Review them in the window, or add --doubtful to create them."))
    elif report.doubtful and any(line.needs_choice and not line.is_written for line in report.lines):
        echo_error(_("Possible duplicates are skipped. Review them in the window."))


def _find_line_keys(report: ImportReport, names: Sequence[str]) -> frozenset[int]:
    """Return the keys of the lines with these names, in any word order. Raises ``UserError`` unless each has one."""
    keys = set()
    for name in names:
        words = sorted(normalize(name).split())
        found = [line.key for line in report.lines if line.is_written and sorted(normalize(line.name).split()) == words]
        if len(found) != 1:
            raise UserError(
                N_("“{name}” is not the name of exactly one member to import. Check it, or import in the window."),
                name=name,
            )
        keys.add(found[0])
    return frozenset(keys)


def _format_value_question(question: ValueQuestion) -> str:
    placeholder = _("ANSWER")
    return ngettext(
        "“{value}” in the column “{column}” is not understood ({count} line). Run the command again with {option}, "
        "where ANSWER is one of: {choices}.",
        "“{value}” in the column “{column}” is not understood ({count} lines). Run the command again with {option}, "
        "where ANSWER is one of: {choices}.",
        question.count,
        value=question.value,
        column=question.header,
        option=f'--value "{question.column + 1}:{question.value}={placeholder}"',
        choices=", ".join(f"{choice.key} ({_(choice.title)})" for choice in question.choices),
    )


def _parse_price_options(app: Application, options: Sequence[str]) -> dict[str, RateAnswer]:
    """Parse ``NAME=AMOUNT[/household]``, which creates a rate or an activity, and ``NAME=OTHER``, which uses one."""
    from secretariat.core.money import get_currency, parse_amount
    from secretariat.features.member_import.rows import RateAnswer

    rates = {}
    for option in options:
        name, _equals, value = (part.strip() for part in option.partition("="))
        amount_text, _slash, payer = value.partition("/")
        if value[:1].isdecimal() and normalize(payer) in _PAYER_WORDS:
            amount = parse_amount(amount_text, get_currency(app.association.detail().currency))
            rates[name] = RateAnswer(name=name, amount=amount, is_per_household=normalize(payer) in _HOUSEHOLD_WORDS)
        else:
            rates[name] = RateAnswer(name=value)
    return rates


def _parse_import_answers(app: Application, arguments: Namespace) -> ImportAnswers:
    from secretariat.core.date_parsing import DateTense, parse_date
    from secretariat.features.member_import.rows import ImportAnswers
    from secretariat.importing.values import normalize_value

    values = {}
    for option in arguments.values:
        match = re.fullmatch(r"(?P<column>\d+):(?P<value>.*)=(?P<answer>\w+)", option)
        if match is None:
            raise UserError(
                N_("“{pair}” is not of the form N:VALUE=answer, for example “5:Later=unpaid”."), pair=option
            )
        values[int(match["column"]) - 1, normalize_value(match["value"])] = match["answer"]

    activities = _parse_price_options(app, arguments.activities)
    for name, answer in _parse_price_options(app, arguments.supplements).items():
        activities[name] = replace(answer, is_supplement=True)

    paid_on = parse_date(arguments.paid_on, DateTense.PAST, app.today) if arguments.paid_on else None
    return ImportAnswers(
        rates=_parse_price_options(app, arguments.rates),
        default_rate=arguments.default_rate,
        activities=activities,
        year=arguments.year,
        tax=ListedTax(arguments.tax) if arguments.tax else None,
        proposals={f"{kind}:{line}": False for line in arguments.no_family for kind in ("family", "guardian", "split")},
        accepts_all=arguments.households,
        full_prices=dict.fromkeys(arguments.deposits, False) | dict.fromkeys(arguments.full_prices, True),
        takes_family_discount=arguments.family_discount,
        lowers_dues=arguments.lower_dues,
        changes_protected_dues=arguments.change_dues,
        paid_on=paid_on,
        payments=parse_payment_options(arguments, app.today),
        values=values,
    )


def _iter_import_notes(report: ImportReport, arguments: Namespace, paid_on: date) -> Iterator[str]:
    """Yield the sentences on an import's season, rates, households, new fields and payments."""
    from secretariat.features.member_import.text import format_import_totals, format_list_kind, format_totals_detail

    yield _("This file holds: {kind}.", kind=format_list_kind(report.kind, report.season.label))
    if detail := format_totals_detail(report):
        yield format_import_totals(report)
        yield detail
    if report.debts and not (arguments.settled or arguments.owing):
        yield _(
            "This list shows no payment, so everybody owes the dues. If some have already paid, undo any import and "
            "add --settled, with --owing NAME for each member who still owes."
        )

    season = report.season
    if season.label:
        yield _("This list is for the {season} season. Use --year to choose another.", season=season.label)
    if season.family_discount and arguments.family_discount:
        yield _(
            "Families in this list get {discount}. This becomes the family discount, unless you import with "
            "--no-family-discount.",
            discount=season.family_discount,
        )
    for deposit in season.deposit_questions:
        if deposit.is_full_price is None:
            yield _(
                '{orders}. Add --deposit "{rate}" if the rest is owed, or else --full-price "{rate}".',
                orders=deposit.text,
                rate=deposit.rate,
            )

    if season.protected_changes and not arguments.change_dues:
        yield _("The list gives other amounts for these dues: {changes}.", changes=", ".join(season.protected_changes))

    for column in report.figure_columns:
        for choice in column.choices:
            if choice.key == column.meaning:
                total = column.format_total(report.currency)
                yield _(
                    "The column “{column}” comes to {total}: {meaning}.",
                    column=column.header,
                    total=total,
                    meaning=_(choice.title),
                )
    for candidate in report.activity_candidates:
        if not candidate.is_chosen:
            option = f'--map "{candidate.position + 1}={candidate.role}"'
            yield _("If the column “{column}” gives classes, add {option}.", column=candidate.header, option=option)

    for question in report.activity_questions:
        if question.answer is None:
            yield _("The activity “{name}” does not exist yet. Use --activity to say what it is.", name=question.name)
    for question in report.rate_questions:
        if question.answer is None:
            yield _("The rate “{name}” does not exist yet. Use --rate to say what it is.", name=question.name)

    yield from _iter_record_notes(report, arguments, paid_on)
    yield from iter_payment_notes(report.payment_questions, arguments, report.currency)


def _iter_record_notes(report: ImportReport, arguments: Namespace, paid_on: date) -> Iterator[str]:
    """Yield the sentences on an import's family ties, new custom fields and payments."""
    for proposal in report.proposals:
        if proposal.is_accepted:
            yield _("Line {line}: {reason}", line=proposal.line, reason=proposal.text)
        elif proposal.line not in arguments.no_family:
            yield _("Line {line}: {tie}. Add --households to accept this.", line=proposal.line, tie=proposal.text)
    if report.new_fields:
        yield _("New custom fields: {names}.", names=", ".join(report.new_fields))

    if report.payments.count and arguments.dues:
        count = report.payments.count
        detail = report.payments.detail
        yield ngettext("{count} payment: {detail}", "{count} payments: {detail}", count, detail=detail)
        seasons = report.payments.seasons_to_date
        if seasons and not arguments.paid_on:
            yield _(
                "The payments for {seasons} have no date. The import needs --paid-on.", seasons=format_list(seasons)
            )
        elif seasons:
            yield _(
                "The payments for {seasons} without a date are dated {date}.",
                seasons=format_list(seasons),
                date=format_short_date(paid_on),
            )
        elif report.payments.has_undated:
            yield _(
                "The payments without a date are dated {date}. Use --paid-on to choose another date.",
                date=format_short_date(paid_on),
            )
