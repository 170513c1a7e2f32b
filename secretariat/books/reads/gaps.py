"""What is missing in a period, and still can be seen to: a cheque that was banked in January lacks nothing."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

from sqlalchemy.orm import Session

from secretariat.bank import reads as bank
from secretariat.bank.reads.matching import typed_already
from secretariat.bank.rules import FindingKind
from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.rules.texts import BOUNCED
from secretariat.base.text import fold
from secretariat.books.reads.stories import Stories
from secretariat.books.rows import Booked, Gap, Lack
from secretariat.books.rules.chart import Account
from secretariat.books.rules.comparing import apart
from secretariat.books.rules.entries import Entry
from secretariat.books.rules.periods import DAY, Span
from secretariat.dues.reads import debts
from secretariat.dues.reads.ledger import LATEST
from secretariat.dues.reads.slips import kept_cheques
from secretariat.dues.records import Due
from secretariat.dues.rules import ZERO, PaymentMethod

_QUIET = timedelta(days=7)
"""A file begins with its first movement: so many days before it may have had none."""
_TRANSIT = timedelta(days=7)
"""What is typed may take so long to be on a statement."""
_AWAITED = timedelta(days=40)
"""The statement of a month that is running has not come yet."""


def gaps(
    session: Session, stories: Stories, entries: Sequence[Entry], lines: Sequence[Booked], span: Span, today: date
) -> tuple[Gap, ...]:
    """The gravest first."""
    matched_slip_ids = {match.slip_id for matches in stories.matches.values() for match in matches}
    amounts_by_kind: dict[Lack, list[Decimal]] = {
        **_collect_unmatched_lines(session, stories, span),
        **_collect_late_lines(stories, span),
        **_collect_open_amounts(session, stories, span, today),
        Lack.SLIPS: _collect_unmatched_slips(stories, span, matched_slip_ids) if lines else [],
    }
    money_gaps = []
    for kind, amounts in amounts_by_kind.items():
        if nonzero := [amount for amount in amounts if amount]:
            money_gaps.append(_added(kind, nonzero))
    cancelled = [row for row in _gone_back(stories, matched_slip_ids) if span.holds(row.cancelled_on)]
    if cancelled:
        unrefunded = [row.amount - stories.payments[row.id].refunded_by(LATEST) for row in cancelled]
        money_gaps.append(_added(Lack.GONE_BACK, unrefunded, tuple(row.number for row in cancelled)))
    statement_gaps = list(_statements(session, span, today))
    missing_periods = [gap.days for gap in statement_gaps if gap.lack is Lack.STATEMENT]
    checked_numbers = {row.number for row in (*stories.slip_rows.values(), *cancelled)}
    money_gaps += _unseen(stories, span, missing_periods, checked_numbers)
    if difference := apart(entries, stories.lines.values(), stories.unseen, span):
        money_gaps.append(Gap(lack=Lack.APART, amount=difference))
    money_gaps.sort(key=lambda gap: [*Lack].index(gap.lack))
    return (*_no_statement(session, stories, span), *statement_gaps, *money_gaps)


def _collect_unmatched_lines(session: Session, stories: Stories, span: Span) -> dict[Lack, list[Decimal]]:
    """Return the amounts of the period's unmatched bank lines: those already typed, bounced payments, and the rest."""
    unmatched = [row for line_id, row in stories.line_rows.items() if line_id not in stories.matches]
    unmatched = [row for row in unmatched if span.holds(stories.lines[row.id].on)]
    typed_ids = typed_already(session) if unmatched else set()
    amounts: dict[Lack, list[Decimal]] = {Lack.TWICE: [], Lack.BOUNCES: [], Lack.LINES: []}
    for row in unmatched:
        if row.id in typed_ids:
            amounts[Lack.TWICE].append(row.amount)
        elif row.amount < 0 and BOUNCED.search(fold(row.text)):
            amounts[Lack.BOUNCES].append(-row.amount)
        else:
            amounts[Lack.LINES].append(row.amount)
    return amounts


def _collect_late_lines(stories: Stories, span: Span) -> dict[Lack, list[Decimal]]:
    """Return the amounts of the period's bank lines that enter the accounts, or are explained, only after its end."""
    late = [row for line_id, row in stories.line_rows.items() if stories.lines[line_id].on > span.last_on]
    explained = [line for line in stories.lines.values() if line.explained_on and span.holds(line.on)]
    return {
        Lack.LATE_LINES: [row.amount for row in late if span.holds(row.booked_on)],
        Lack.LATER: [
            line.amount
            if line.waits(span.last_on)
            else sum((movement.amount for movement in line.typed if not movement.counts(span.last_on)), ZERO)
            for line in explained
        ],
    }


def _collect_open_amounts(session: Session, stories: Stories, span: Span, today: date) -> dict[Lack, list[Decimal]]:
    """Return the amounts of cheques not deposited, of unused credits, and of the debts of members who left."""
    received = [payment for payment in stories.payments.values() if payment.amount_on(span.last_on)]
    in_hand = [payment for payment in received if payment.held_in is Account.CHEQUES and payment.banking is None]
    return {
        Lack.CHEQUES: [cheque.amount for cheque in in_hand if cheque.amount_on(LATEST) or cheque.refunds],
        Lack.KEPT: [cheque.amount for cheque in kept_cheques(session) if cheque.paid_on <= span.last_on],
        Lack.CREDITS: [min(payment.credit_on(span.last_on), payment.credit_on(LATEST)) for payment in received],
        Lack.LEFT: [row.balance for row in debts(session, today, Due.called_on <= span.last_on) if row.has_left],
    }


def _collect_unmatched_slips(stories: Stories, span: Span, matched_ids: Container[int | None]) -> list[Decimal]:
    """Return the totals of the period's unmatched deposit slips, up to the date of the last imported bank line."""
    last_booked_on = max((row.booked_on for row in stories.line_rows.values() if not row.is_online), default=date.min)
    return [
        row.total
        for slip_id, row in stories.slip_rows.items()
        if slip_id not in matched_ids and span.holds(row.deposited_on) and row.deposited_on <= last_booked_on
    ]


def of_places(missing: Decimal) -> tuple[Gap, ...]:
    """What was paid for places in a period and is in no account (decision 055)."""
    return (Gap(lack=Lack.PLACES, amount=missing),) if missing else ()


def _added(lack: Lack, amounts: Sequence[Decimal], pieces: tuple[str, ...] = ()) -> Gap:
    spent = -sum((each for each in amounts if each < 0), ZERO)
    return Gap(lack=lack, count=len(amounts), amount=sum(amounts, ZERO), spent=spent, pieces=pieces)


def _unseen(stories: Stories, span: Span, missing: Sequence[Span | None], said: Container[str]) -> Iterator[Gap]:
    """Payments and refunds that the statements should show by now, and that no line which waits can be."""
    if not (days := [row.booked_on for row in stories.line_rows.values() if not row.is_online]):
        return
    told = Span(max(days[0], span.first_on), days[-1] - _TRANSIT)
    waiting = Counter(row.amount for id_, row in stories.line_rows.items() if id_ not in stories.matches)
    net: dict[str, Decimal] = {}
    overdue: set[str] = set()
    for each in stories.unseen:
        if each.account is Account.BANK and each.on and each.on <= span.last_on and each.piece not in said:
            net[each.piece] = net.get(each.piece, ZERO) + each.amount
            if told.holds(each.on) and not any(hole and hole.holds(each.on) for hole in missing):
                waiting[each.amount] -= 1
                overdue.update([each.piece] if waiting[each.amount] < 0 else ())
    if pieces := tuple(sorted(piece for piece in overdue if net[piece])):
        yield _added(Lack.UNSEEN, [net[piece] for piece in pieces], pieces)


def _no_statement(session: Session, stories: Stories, span: Span) -> Iterator[Gap]:
    """Money came through a bank of which no file tells anything by the end of the period."""
    if any(span.holds(row.paid_on) and row.method is not PaymentMethod.CASH for row in stories.payment_rows.values()):
        told = (bank.statements(session, account.id) for account in bank.accounts(session) if not account.is_online)
        if not any(each and each[0].first_on <= span.last_on for each in told):
            yield Gap(lack=Lack.NO_STATEMENT)


def _gone_back(stories: Stories, slip_ids: Container[int | None]) -> Iterator[Any]:
    """Payments that a line of the bank brought, and that were cancelled although no line takes them back."""
    kinds = {(match.payment_id, match.kind) for matches in stories.matches.values() for match in matches}
    for id_, row in stories.payment_rows.items():
        came = (id_, MatchKind.PAYMENT) in kinds or (row.slip_id is not None and row.slip_id in slip_ids)
        went = (id_, MatchKind.BOUNCE) in kinds or (id_, MatchKind.REFUND) in kinds
        if row.cancelled_on is not None and came and not went:
            yield row


def _statements(session: Session, span: Span, today: date) -> Iterator[Gap]:
    """The days of the period that no file told, of each account that was known by its end."""
    found = list(bank.missing(session))
    for account in bank.accounts(session):
        told = bank.statements(session, account.id)
        if account.is_online or not told or told[0].first_on > span.last_on:
            continue
        own = [each.finding for each in found if each.account.id == account.id]
        days = [Span(each.first_on, each.last_on) for each in own if each.kind is not FindingKind.DIFFERENT]
        for each in own:
            if each.kind is FindingKind.DIFFERENT and each.first_on <= span.last_on and each.last_on >= span.first_on:
                yield Gap(lack=Lack.DISAGREEING, days=Span(each.first_on, each.last_on), account=account.name)
        if told[0].first_on - span.first_on > _QUIET:
            days.insert(0, Span(span.first_on, told[0].first_on - DAY))
        reached = max(each.last_on for each in told)
        closed = sorted(each.closing_on or each.last_on for each in told if each.closing is not None)
        if closed and closed[0] <= reached and not own:  # two balances prove that nothing moved until the later one
            reached = max(reached, closed[-1])
        if span.last_on < today or today - reached > _AWAITED:
            days.append(Span(reached + DAY, today))
        for first_on, last_on in days:
            within = Span(max(first_on, span.first_on), min(last_on, span.last_on))
            if within.first_on <= within.last_on:
                yield Gap(lack=Lack.STATEMENT, days=within, account=account.name)
