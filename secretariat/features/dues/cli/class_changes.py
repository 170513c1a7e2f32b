"""Define the commands that stop, change and merge classes."""

from __future__ import annotations

from argparse import Namespace
from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING

from secretariat.cli.arguments import find_by_name, parse_year_argument
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import Currency, get_currency, parse_amount
from secretariat.core.questions import ChoiceQuestion, Choices, answering_choices
from secretariat.features.dues.commands import MergeActivities, SaveEnrolment
from secretariat.features.dues.rules.class_changes import LoweringAnswer, LoweringChoice
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.cli import find_member_ids
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application

_CHOICES = {"nothing": LoweringChoice.NOTHING, "weeks": LoweringChoice.WEEKS}
_REFUND_METHODS = (PaymentMethod.TRANSFER, PaymentMethod.CHEQUE, PaymentMethod.CARD, PaymentMethod.CASH)


def add_class_change_commands(dues: Subparsers) -> None:
    """Register ``dues stop`` and ``dues merge``."""
    stop = add_command(dues, "stop", stop_class, _("stop or change a class for some members, or for all"))
    stop.add_argument("activity", metavar=_("NAME"))
    stop.add_argument("members", nargs="*", metavar=_("MEMBER"))
    stop.add_argument("--all", action="store_true", help=_("for all the members who take it"))
    stop.add_argument("--on", metavar=_("DATE"), default="")
    stop.add_argument("--lower", metavar="nothing|weeks|N", help=_("by how much each due is lowered"))
    stop.add_argument("--take", metavar=_("NAME"), help=_("the class that they take instead"))
    stop.add_argument("--lower-new", metavar="nothing|weeks|N", help=_("how much is taken off the new class"))
    stop.add_argument("--mistake", action="store_true", help=_("erase the class, which was entered by mistake"))
    stop.add_argument("--refund", choices=[str(one) for one in _REFUND_METHODS], help=_("refund what was overpaid"))

    merge = add_command(dues, "merge", merge_classes, _("merge the first activity into the second"))
    merge.add_argument("absorbed", metavar=_("NAME"))
    merge.add_argument("kept", metavar=_("NAME"))
    merge.add_argument("--both", choices=("keep", "erase"), help=_("what becomes of the second price of those in both"))

    for parser in (stop, merge):
        parser.add_argument("--year", type=parse_year_argument, metavar="Y")


def stop_class(context: CommandContext, arguments: Namespace) -> None:
    """Stop, change or erase a class, and print the new total. Raises ``UserError`` with the amounts to choose from."""
    app = context.app
    on = parse_date(arguments.on, DateTense.PAST, app.today) if arguments.on else None
    period = app.association.period(date(arguments.year, 12, 31) if arguments.year else on)
    currency = get_currency(app.association.detail().currency)
    if arguments.mistake and (arguments.on or arguments.lower or arguments.lower_new):
        raise UserError(N_("A mistake has no date and no sum. Leave out --on, --lower and --lower-new."))

    stopped_id = _find_activity_id(app, arguments.activity, period.year)
    taken_id = _find_activity_id(app, arguments.take, period.year) if arguments.take else None
    if taken_id == stopped_id:
        raise UserError(N_("Choose two different activities."))
    answers = {stopped_id: arguments.lower, taken_id: arguments.lower_new}
    command = SaveEnrolment(
        party_ids=_find_pupil_ids(app, arguments, stopped_id, period.year),
        year=period.year,
        edit=EnrolmentEdit(removed_ids=frozenset({stopped_id}), added_ids=frozenset(filter(None, [taken_id]))),
        is_mistake=arguments.mistake,
        changed_on=on,
        closed_id=stopped_id if arguments.all else None,
        lowerings={id_: _parse_answer(text, currency) for id_, text in answers.items() if id_ and text},
    )

    # A quote rehearses the whole action, and serves only to give the amounts for a missing answer.
    is_answered = arguments.mistake or all(text for id_, text in answers.items() if id_)
    for question in () if is_answered else app.dues.quote_enrolment(command).lowerings:
        if question.chosen_amount is None:
            raise UserError(
                N_("For “{activity}”, add {option} nothing, {option} weeks ({amount}) or a sum up to {cost}."),
                activity=question.name,
                option="--lower" if question.is_stop else "--lower-new",
                amount=format_money(question.weeks_amount, currency),
                cost=format_money(question.highest_cost, currency),
            )

    if arguments.refund:
        command = replace(command, refund_method=PaymentMethod(arguments.refund))
    quote = app.dues.save_enrolment(command)
    echo(_("Total for {year}: {amount}", year=period.label, amount=format_money(quote.after, currency)))


def merge_classes(context: CommandContext, arguments: Namespace) -> None:
    """Merge two activities from a season on. Raises ``UserError`` if somebody takes both and ``--both`` is missing."""
    app = context.app
    if not arguments.year and app.dues.next_season():
        raise UserError(N_("Two seasons are open. Add --year to say from which one the activities are merged."))
    period = app.association.period(date(arguments.year, 12, 31) if arguments.year else None)
    command = MergeActivities(
        absorbed_id=_find_activity_id(app, arguments.absorbed, period.year),
        kept_id=_find_activity_id(app, arguments.kept, period.year),
        year=period.year,
    )

    def choose(question: ChoiceQuestion) -> Choices:
        if arguments.both is None:
            message = N_("{names}: both activities are taken. Add --both keep or --both erase.")
            raise UserError(message, names=", ".join(name for name, _options in question.fields))
        return (0 if arguments.both == "erase" else None,) * len(question.fields)

    with answering_choices(choose):
        app.dues.merge_activities(command)
    echo(_("The activities are merged from {year} on.", year=period.label))


def _find_activity_id(app: Application, name: str, year: int) -> int:
    activities = app.dues.activities(year)
    activity = find_by_name(activities, name)
    if activity is not None and activity.activity_id:
        return activity.activity_id
    names = ", ".join(activity.name for activity in activities)
    raise NotFoundError(N_("“{name}” does not exist. Choose among: {names}."), name=name, names=names)


def _find_pupil_ids(app: Application, arguments: Namespace, activity_id: int, year: int) -> tuple[int, ...]:
    if arguments.all == bool(arguments.members):
        raise UserError(N_("Name the members, or else add --all."))

    pupil_ids = app.dues.list_takers(activity_id, year)
    if arguments.all:
        return pupil_ids

    typed_names = dict(zip(find_member_ids(app, arguments.members), arguments.members, strict=True))
    for party_id, name in typed_names.items():
        if party_id not in pupil_ids:
            raise UserError(N_("{name} does not take “{activity}”."), name=name, activity=arguments.activity)
    return tuple(typed_names)


def _parse_answer(text: str, currency: Currency) -> LoweringAnswer:
    return _CHOICES.get(text) or parse_amount(text, currency)
