"""What the page, the commands and the first page of the file say of the accounts, in the same words."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal

from secretariat.association.rules import Territory
from secretariat.base.formats import date_text, enumeration, full_day_month, money, short_date
from secretariat.base.i18n import _, ngettext
from secretariat.books.rows import Accounts, Called, Gap, Lack, Total
from secretariat.books.rules.chart import Account
from secretariat.books.rules.periods import Span, receipts_declared_by
from secretariat.books.rules.totals import Term

_NAMED = 5  # payments whose numbers are said


def span_text(span: Span) -> str:
    """« du 1er janvier au 31 décembre 2026 »."""
    first = full_day_month if span.first_on.year == span.last_on.year else date_text
    return _("from {first} to {last}", first=first(span.first_on), last=date_text(span.last_on))


def file_name(accounts: Accounts) -> str:
    """« Dossier-2026.zip »."""
    return _("Accounts-{period}", period=accounts.year or "_".join(map(date.isoformat, accounts.span))) + ".zip"


def term_words(accounts: Accounts, total: Total) -> tuple[str, str, str]:
    """The sign, the name and the count of a line of the sum; its amount is shown without a sign."""
    span, year, count = accounts.span, accounts.year, total.count
    plus, minus = "+−" if total.amount >= 0 else "−+"
    members = ngettext("{count} member", "{count} members", count) if count else ""
    match total.term:
        case Term.OWED_BEFORE:
            return "", _("Still owed on {date}", date=date_text(span.first_on)), members
        case Term.CALLED:
            name = _("Called in {year}", year=year) if year else _("Called in the period")
            name = name if total.amount >= 0 else _("Cancelled or reduced, beyond what was called")
            calls = ngettext("{count} call for dues", "{count} calls for dues", count) if count else ""
            return plus, name, _with_later(accounts, calls, lambda due: due.called)
        case Term.RECEIVED:
            name = _("Received in {year}", year=year) if year else _("Received in the period")
            name = name if total.amount >= 0 else _("Unpaid or given back, beyond what was received")
            return minus, name, ngettext("{count} payment", "{count} payments", count) if count else ""
        case Term.ADVANCES:
            return plus, _("Received in advance") if total.amount >= 0 else _("Paid by earlier advances"), ""
    return "=", _("Owed on {date}", date=date_text(span.last_on)), _with_later(accounts, members, lambda due: due.owed)


def _with_later(accounts: Accounts, count: str, part: Callable[[Called], Decimal]) -> str:
    """« 351 appels, dont 121 240,00 € pour 2027 »: what is called ahead is owed already, and no income yet."""
    later = [due for due in accounts.dues if due.starts_on > accounts.span.last_on and part(due) > 0]
    if not (count and later):
        return count
    amount = money(sum(map(part, later), Decimal(0)), accounts.association.currency)
    years = enumeration(sorted({due.year for due in later}))
    return _("{count}, with {amount} for {years}", count=count, amount=amount, years=years)


def difference_text(accounts: Accounts, total: Total) -> str:
    """« 300,00 € d’écart »; nothing where both ways of counting agree."""
    shown = money(abs(total.difference), accounts.association.currency)
    return _("{amount} of difference", amount=shown) if total.difference else ""


def gap_words(gap: Gap, code: str) -> tuple[str, str]:
    """What is missing, and what becomes of it in the accounts."""
    count, amount = gap.count, _both_ways(gap, code) if gap.spent else money(gap.amount, code)
    numbers = ", ".join(gap.pieces[:_NAMED]) + "…" * (count > _NAMED)
    match gap.lack:
        case Lack.NO_STATEMENT:
            return _("No bank statement"), _("Nothing was checked against the bank")
        case Lack.STATEMENT:
            assert gap.days is not None
            said = _("Statement from {first} to {last}", first=short_date(gap.days[0]), last=short_date(gap.days[1]))
            return said, _("{account}: without it, the balance is not verified", account=gap.account)
        case Lack.LATE_LINES:
            said = ngettext("{count} bank line came after the lock", "{count} bank lines came after the lock", count)
            return said, _("{amount}, counted on the first day after it", amount=amount)
        case Lack.DISAGREEING:
            assert gap.days is not None
            first, last = map(short_date, gap.days)
            said = _("Two statements disagree from {first} to {last}", first=first, last=last)
            return said, _("{account}: a movement may be counted twice", account=gap.account)
        case Lack.APART:
            assert gap.amount is not None
            said, amount = _("The accounts differ from the statements"), money(abs(gap.amount), code)
            if gap.amount > 0:
                return said, _("{amount} more than at the bank", amount=amount)
            return said, _("{amount} less than at the bank", amount=amount)
        case Lack.LATER:
            said = ngettext(
                "{count} bank line is explained after the period",
                "{count} bank lines are explained after the period",
                count,
            )
            return said, _("{amount}, in the suspense account", amount=amount)
        case Lack.UNSEEN:
            said = ngettext(
                "{count} payment or refund is on no statement", "{count} payments or refunds are on no statement", count
            )
            return said, _("{amount}, counted at the bank: {numbers}", amount=amount, numbers=numbers)
        case Lack.TWICE:
            said = ngettext(
                "{count} bank line seems to be typed already", "{count} bank lines seem to be typed already", count
            )
            return said, _("{amount}, counted twice at the bank until matched", amount=amount)
        case Lack.CHEQUES:
            said = ngettext("{count} cheque not brought to the bank", "{count} cheques not brought to the bank", count)
            return said, _("{amount}, noted as “to be banked”", amount=amount)
        case Lack.KEPT:
            said = ngettext("{count} cheque kept for later", "{count} cheques kept for later", count)
            return said, _("{amount}, counted as received once brought to the bank", amount=amount)
        case Lack.GONE_BACK:
            said = ngettext(
                "{count} cancelled payment is still at the bank",
                "{count} cancelled payments are still at the bank",
                count,
            )
            return said, _(
                "{amount} came in, and no line of the bank takes them out again: {numbers}",
                amount=amount,
                numbers=numbers,
            )
        case Lack.BOUNCES:
            said = ngettext("{count} unpaid cheque to see to", "{count} unpaid cheques to see to", count)
            return said, _("{amount}, still counted as received", amount=amount)
        case Lack.LINES:
            said = ngettext("{count} bank line not explained", "{count} bank lines not explained", count)
            return said, _("{amount}, in the suspense account", amount=amount)
        case Lack.SLIPS:
            said = ngettext("{count} slip without its bank line", "{count} slips without their bank lines", count)
            return said, _("{amount}, counted as being at the bank", amount=amount)
        case Lack.CREDITS:
            said = ngettext("{count} payment with money left", "{count} payments with money left", count)
            return said, _("{amount}, given to no dues", amount=amount)
        case Lack.LEFT:
            said = ngettext("{count} due of a member who left", "{count} dues of members who left", count)
            return said, _("{amount}, still counted as owed", amount=amount)
        case Lack.PLACES:
            said = _("Money for places at events is in no account")
            return said, _("{amount}: it counts once its bank line is classed under events", amount=amount)


def _both_ways(gap: Gap, code: str) -> str:
    """« 250,00 € reçus et 900,00 € dépensés »: added up they would be the balance of no account."""
    came, spent = gap.spent + (gap.amount or 0), money(gap.spent, code)
    if not came:
        return _("{spent} spent", spent=spent)
    return _("{came} received and {spent} spent", came=money(came, code), spent=spent)


def gifts_text(accounts: Accounts) -> str:
    """What a whole year in which gifts came in may have to declare; nothing for any other period."""
    has_gifts = any(entry.on_account(Account.GIFTS) for entry in accounts.entries)
    if not (has_gifts and accounts.year and accounts.association.territory is Territory.METROPOLE):
        return ""
    said = _("If tax receipts were given for gifts, their number and their total are to be declared online by {date}.")
    return said.format(date=date_text(receipts_declared_by(accounts.span.last_on)))


def standing_text(accounts: Accounts) -> str:
    """Whether the figures may still change; nothing where they may, and the period is over."""
    if (locking := accounts.locking) is None:
        return "" if accounts.is_over else _("The period is not over: these figures are provisional.")
    if locking.locked_by:
        return _("Locked on {date}, by {name}.", date=date_text(locking.locked_on), name=locking.locked_by)
    return _("Locked on {date}", date=date_text(locking.locked_on)) + "."
