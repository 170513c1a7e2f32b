"""Provide the options that say what an imported list does not say about its money."""

from __future__ import annotations

from argparse import ArgumentParser, BooleanOptionalAction, Namespace
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date

from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.importing.payment_questions import (
    NONE_DEPOSITED,
    PaymentAnswers,
    PaymentQuestions,
    UnknownRefundDateError,
)


def add_payment_options(parser: ArgumentParser, *, has_cheques: bool = True, has_campaign: bool = False) -> None:
    """Add the options that ``parse_payment_options`` reads."""
    parser.set_defaults(deposited_until=None, instalments=None)
    if has_cheques:
        deposit_help = _("the cheques received up to this date are at the bank; the others await a slip")
        parser.add_argument("--deposited-until", metavar="DATE|all|none", help=deposit_help)

    refund_help = _("the date of an order’s refund")
    parser.add_argument("--refunded-on", action="append", default=[], metavar=_("ORDER=DATE"), help=refund_help)
    export_help = _("the day on which an old list of orders was exported")
    parser.add_argument("--exported-on", metavar=_("DATE"), help=export_help)
    old_help = _("the list imported before was exported earlier than the refunds")
    parser.add_argument("--old-export", action="store_true", help=old_help)
    if has_campaign:
        instalments_help = _("whether the HelloAsso campaign can be paid in instalments")
        parser.add_argument("--instalments", action=BooleanOptionalAction, help=instalments_help)


def parse_payment_options(arguments: Namespace, today: date) -> PaymentAnswers:
    """Return the answers that the options give. Raises ``UserError`` for a wrong date or form."""
    refund_dates = {}
    for pair in arguments.refunded_on:
        key, _equals, day = pair.rpartition("=")
        if not key:
            raise UserError(N_("“{pair}” is not of the form ORDER=DATE, for example “71001=15/10/2026”."), pair=pair)
        refund_dates[key.strip()] = parse_date(day, DateTense.PAST, today)

    deposited_until = {"all": today, "none": NONE_DEPOSITED}.get(arguments.deposited_until)
    if arguments.deposited_until and deposited_until is None:
        deposited_until = parse_date(arguments.deposited_until, DateTense.PAST, today)

    return PaymentAnswers(
        deposited_until=deposited_until,
        refund_dates=refund_dates,
        has_instalments=arguments.instalments,
        exported_on=parse_date(arguments.exported_on, DateTense.PAST, today) if arguments.exported_on else None,
        was_export_old=arguments.old_export,
    )


@contextmanager
def naming_refund_option() -> Iterator[None]:
    """Add to the refusal of an undated refund the option that answers it."""
    try:
        yield
    except UnknownRefundDateError as error:
        raise UnknownRefundDateError(N_("{refusal} Add --refunded-on ORDER=DATE."), refusal=error) from error


def iter_payment_notes(questions: PaymentQuestions, arguments: Namespace, currency: str) -> Iterator[str]:
    """Yield the answers that an import took, each with the option that changes it."""
    if questions.cheques:
        in_hand_count = len(questions.cheques_in_hand)
        yield _(
            "Cheques already deposited: {deposited}. Cheques that await a slip: {in_hand}. Use --deposited-until to "
            "change that.",
            deposited=len(questions.cheques) - in_hand_count,
            in_hand=in_hand_count,
        )

    for refund in questions.refunds:
        if refund.needs_date:
            yield _("{refusal} Add --refunded-on ORDER=DATE.", refusal=f"{refund.describe(currency)}.")
            continue
        yield _(
            "{refund}: the refund is dated {day}. Use {option} to choose another date.",
            refund=refund.describe(currency),
            day=format_short_date(refund.day),
            option=f'--refunded-on "{refund.key}={_("DATE")}"',
        )

    if questions.asks_instalments and arguments.instalments is None:
        question = _("Can this campaign be paid in instalments?")
        yield _("{refusal} Add --instalments or --no-instalments.", refusal=question)
    if questions.awaited_count:
        yield ngettext(
            "{count} order awaits HelloAsso’s list of payments. Import it with “secretariat members import”.",
            "{count} orders await HelloAsso’s list of payments. Import it with “secretariat members import”.",
            questions.awaited_count,
        )
