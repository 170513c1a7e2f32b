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
    waiting = [row for id_, row in stories.line_rows.items() if id_ not in stories.matches]
    waiting = [row for row in waiting if span.holds(stories.lines[row.id].on)]
    late = [row for id_, row in stories.line_rows.items() if stories.lines[id_].on > span.last_on]
    typed = typed_already(session) if waiting else set()
    twice, waiting = [row for row in waiting if row.id in typed], [row for row in waiting if row.id not in typed]
    bounces = [line for line in waiting if line.amount < 0 and BOUNCED.search(fold(line.text))]
    matched = {match.slip_id for matches in stories.matches.values() for match in matches}
    told_until = max((row.booked_on for row in stories.line_rows.values() if not row.is_online), default=date.min)
    slips = [row for id_, row in stories.slip_rows.items() if id_ not in matched and span.holds(row.deposited_on)]
    received = [story for story in stories.payments.values() if story.amount_on(span.last_on)]
    in_hand = [story for story in received if story.held_in is Account.CHEQUES and story.banking is None]
    gone_back = [row for row in _gone_back(stories, matched) if span.holds(row.cancelled_on)]
    explained = [line for line in stories.lines.values() if line.explained_on and span.holds(line.on)]
    amounts: dict[Lack, list[Decimal]] = {
        Lack.LATE_LINES: [row.amount for row in late if span.holds(row.booked_on)],
        Lack.TWICE: [line.amount for line in twice],
        Lack.CHEQUES: [story.amount for story in in_hand if story.amount_on(LATEST) or story.refunds],
        Lack.KEPT: [each.amount for each in kept_cheques(session) if each.paid_on <= span.last_on],
        Lack.BOUNCES: [-line.amount for line in bounces],
        Lack.LINES: [line.amount for line in waiting if line not in bounces],
        Lack.LATER: [
            line.amount
            if line.waits(span.last_on)
            else sum((each.amount for each in line.typed if not each.counts(span.last_on)), ZERO)
            for line in explained
        ],
        Lack.SLIPS: [row.total for row in slips if lines and row.deposited_on <= told_until],
        Lack.CREDITS: [min(each.credit_on(span.last_on), each.credit_on(LATEST)) for each in received],
        Lack.LEFT: [row.balance for row in debts(session, today, Due.called_on <= span.last_on) if row.has_left],
    }
    counted = {lack: [amount for amount in each if amount] for lack, each in amounts.items()}
    found = [_added(lack, each) for lack, each in counted.items() if each]
    if gone_back:
        rests = [row.amount - stories.payments[row.id].refunded_by(LATEST) for row in gone_back]
        found.append(_added(Lack.GONE_BACK, rests, tuple(row.number for row in gone_back)))
    missing = list(_statements(session, span, today))
    said = {row.number for row in (*stories.slip_rows.values(), *gone_back)}
    found += _unseen(stories, span, [each.days for each in missing if each.lack is Lack.STATEMENT], said)
    if difference := apart(entries, stories.lines.values(), stories.unseen, span):
        found.append(Gap(lack=Lack.APART, amount=difference))
    return (*_no_statement(session, stories, span), *missing, *sorted(found, key=lambda gap: [*Lack].index(gap.lack)))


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
