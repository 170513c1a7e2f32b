"""Commands on dues: debts; dues list, call, pay, change, instalments."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import NotFound, Refusal, SamePayment
from secretariat.base.fields import made_from
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.money import EUR, currency, parse_amount
from secretariat.cli.console import ConsoleProgress, complain, say, say_rows, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, group
from secretariat.dues.commands import AddLines, AgreeInstalments, CallDues, RecordPayment
from secretariat.dues.rows import DueRow, state_word
from secretariat.dues.rules import ZERO, LineKind, PaymentMethod, allocate
from secretariat.dues.rules.instalments import Part

if TYPE_CHECKING:
    from secretariat.application import Application


class NoScale(Refusal):
    """Dues cannot be called before a scale is recorded."""


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    debts = command(commands, "debts", list_debts, _("who owes what, of every year together"), has_json=True)
    debts.add_argument("--on", metavar=_("DATE"), default="")

    dues = group(commands, "dues", _("dues called and received"))
    listing = command(dues, "list", list_dues, _("what is called, paid, due and late"), has_json=True)
    listing.add_argument("--year", type=calendar_year, metavar="Y")

    calling = command(dues, "call", call_dues, _("call the dues of a year from all active members"))
    calling.add_argument("--year", type=calendar_year, metavar="Y")
    calling.add_argument("--due", metavar=_("DATE"))

    paying = command(dues, "pay", pay, _("record a payment"))
    paying.add_argument("number", metavar=_("MEMBER"))
    paying.add_argument("amount", metavar=_("AMOUNT"))
    paying.add_argument("--on", metavar=_("DATE"), default="")
    paying.add_argument("--method", choices=[str(method) for method in PaymentMethod], default="transfer")
    paying.add_argument("--reference", default="", metavar="TEXT")
    paying.add_argument("--cheque", default="", metavar=_("NUMBER"), help=_("it is the cheque of this number"))
    paying.add_argument("--bank", default="", metavar="TEXT")
    paying.add_argument("--credit", action="store_true", help=_("keep what exceeds the dues as credit"))
    paying.add_argument("--again", action="store_true", help=_("the same amount was received a second time"))
    paying.add_argument(
        "--for",
        dest="debtors",
        action="append",
        default=[],
        metavar=_("MEMBER"),
        help=_("pay the dues of this member instead"),
    )
    paying.add_argument("--unknown", action="store_true", help=_("MEMBER is the name of somebody who is none"))
    paying.add_argument("--bank-from", metavar=_("DATE"), default="", help=_("keep the cheque until this day"))
    paying.add_argument("--operation", metavar="TEXT", help=_("a number under which it is recorded only once"))

    changing = command(dues, "change", change_due, _("add an amount to a due, or take one off"))
    changing.add_argument("reference", metavar=_("REFERENCE"))
    for kind in LineKind:
        changing.add_argument(f"--{kind.replace('_', '-')}", dest=kind, metavar="%" if kind == "vat" else _("AMOUNT"))
    changing.add_argument("--reason", default="", metavar="TEXT")

    parting = command(dues, "instalments", agree_instalments, _("let a due be paid in parts, each by its day"))
    parting.add_argument("reference", metavar=_("REFERENCE"))
    parting.add_argument("parts", nargs="*", metavar=_("DATE=AMOUNT"))


def list_debts(context: CommandContext, arguments: Any) -> None:
    """``debts``."""
    app = context.app
    rows = app.dues.debts(parse_date(arguments.on, Tense.PAST, app.today) if arguments.on else app.today)
    if arguments.json:
        say_rows(rows, "number name reference year called paid balance overdue due_on standing")
        return
    code = app.association.sheet().currency
    say_table(
        (_("No."), _("Member"), _("Reference"), _("Due date"), _("Balance"), _("State")),
        [
            (row.number, row.name, row.reference, short_date(row.due_on), money(row.balance, code), state_word(row))
            for row in rows
        ],
    )
    count = len({row.party_id for row in rows})
    owed = money(sum((row.balance for row in rows), ZERO), code)
    say(ngettext("{count} member owes {owed}.", "{count} members owe {owed}.", count, owed=owed))


def list_dues(context: CommandContext, arguments: Any) -> None:
    """``dues list``."""
    sheet = context.app.dues.campaign_sheet(arguments.year)
    if arguments.json:
        say_rows(sheet.rows, "reference number name year called paid balance due_on standing")
        return

    def shown(amount: Any) -> str:
        return money(amount, sheet.currency)

    say_table(
        (_("Reference"), _("Member"), _("Called"), _("Received"), _("Balance"), _("Due date"), _("State")),
        [
            (
                row.reference,
                row.name,
                shown(row.called),
                shown(row.paid),
                shown(row.balance),
                short_date(row.due_on),
                state_word(row),
            )
            for row in sheet.rows
        ],
    )
    figures = sheet.figures
    say(
        _(
            "Called {called}, received {collected}, late {late}.",
            called=shown(figures.called.amount),
            collected=shown(figures.collected.amount),
            late=shown(figures.late.amount),
        )
    )


def call_dues(context: CommandContext, arguments: Any) -> None:
    """``dues call``."""
    dues = context.app.dues
    draft = dues.campaign_draft(arguments.year)
    if draft.scale_id is None:
        raise NoScale(N_("Record a scale first (Dues ▸ Scale): dues are computed from it."))
    command = made_from(
        CallDues,
        draft,
        due_on=parse_date(arguments.due, Tense.COMING, draft.called_on) if arguments.due else draft.due_on,
    )
    preview = dues.campaign_preview(command)
    dues.call_dues(command, ConsoleProgress())
    say(ngettext("{count} call of dues {year}.", "{count} calls of dues {year}.", preview.count, year=draft.label))
    for left in preview.left_out:
        complain(_("Not called: {name} ({reason})", name=left.name, reason=left.problem))


def pay(context: CommandContext, arguments: Any) -> None:
    """``dues pay``."""
    from secretariat.dues.service.payments import Overpaid

    app = context.app
    unit = currency(app.association.sheet().currency)
    today = app.today
    amount = parse_amount(arguments.amount, unit)
    party_id = None if arguments.unknown else member_numbered(app, arguments.number)
    debtors = [member_numbered(app, number) for number in arguments.debtors]
    charges = [due.charge for debtor in debtors for due in app.dues.payment_draft(debtor).dues]
    command = RecordPayment(
        party_id=party_id,
        payer=arguments.number if arguments.unknown else "",
        paid_on=parse_date(arguments.on, Tense.PAST, today) if arguments.on else today,
        amount=amount,
        method=PaymentMethod.CHEQUE if arguments.cheque else PaymentMethod(arguments.method),
        cheque_number=arguments.cheque,
        bank=arguments.bank,
        reference=arguments.reference,
        allocation=allocate(amount, charges).parts if debtors else None,
        keep_credit=arguments.credit,
        is_another=arguments.again,
        deposit_from=parse_date(arguments.bank_from, Tense.COMING, today) if arguments.bank_from else None,
        operation=arguments.operation,
    )
    try:
        app.dues.record_payment(command)
    except Overpaid as refusal:
        raise Overpaid(N_("{refusal} To keep it: --credit."), refusal=refusal) from refusal
    except SamePayment as refusal:
        raise SamePayment(N_("{refusal} If this is another one: --again."), refusal=refusal) from refusal
    for each in debtors or filter(None, [party_id]):
        draft = app.dues.payment_draft(each)
        say(_("Payment recorded for {name}; left to pay: {balance}.", name=draft.name, balance=money(draft.owed, unit)))
    if arguments.unknown:
        say(_("Payment recorded; “payments share” gives it to the dues that it is for."))


def change_due(context: CommandContext, arguments: Any) -> None:
    """``dues change``."""
    app = context.app
    row = due_called(app, arguments.reference)
    unit = currency(app.association.sheet().currency)
    typed = {kind: text for kind in LineKind if (text := getattr(arguments, kind))}
    rate = typed.pop(LineKind.VAT, None)
    command = AddLines(
        id=row.id,
        version=row.version,
        amounts={kind: parse_amount(text, unit) for kind, text in typed.items()},
        vat_rate=parse_amount(rate, EUR) if rate else None,
        reason=arguments.reason,
    )
    app.dues.add_lines(command)
    _say_due(app, arguments.reference)


def agree_instalments(context: CommandContext, arguments: Any) -> None:
    """``dues instalments``: without any part the whole is asked for again."""
    app = context.app
    row = due_called(app, arguments.reference)
    unit = currency(app.association.sheet().currency)
    parts = []
    for day, _sign, amount in (text.partition("=") for text in arguments.parts):
        parts.append(Part(due_on=parse_date(day, Tense.COMING, app.today), amount=parse_amount(amount, unit)))
    app.dues.agree_instalments(AgreeInstalments(id=row.id, version=row.version, parts=tuple(parts)))
    _say_due(app, arguments.reference)


def member_numbered(app: Application, number: str) -> int:
    """The party id of a member's number. Raises ``NotFound``."""
    found = next((row.id for row in app.directory.rows() if row.number == number), None)
    if found is None:
        raise NotFound(N_("No member has the number “{number}”: look at “members list”."), number=number)
    return found


def due_called(app: Application, reference: str) -> DueRow:
    """The due of a reference. Raises ``NotFound``."""
    found = app.dues.find_due(reference)
    if found is None:
        raise NotFound(N_("No due has the reference “{reference}”: look at “dues list”."), reference=reference)
    return found


def _say_due(app: Application, reference: str) -> None:
    row, code = due_called(app, reference), app.association.sheet().currency
    say(
        _(
            "{reference}: {called} called, {balance} left, due on {date}.",
            reference=reference,
            called=money(row.called, code),
            balance=money(row.balance, code),
            date=short_date(row.due_on),
        )
    )
