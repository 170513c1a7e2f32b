"""The entries that follow from dues, payments, slips and bank lines (domain 5.1); none is stored.

Each of them stands somewhere in the accounts on each day, and an entry is the difference between two days. So every
entry balances, and none depends on what happened after its day. Amounts are debits above zero, credits below.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.bank.rules.kinds import Heading
from secretariat.base.i18n import N_, Labelled
from secretariat.books.rules.chart import Account, Book
from secretariat.dues.rules import ZERO

_CARRIED = frozenset((Account.MEMBERS, Account.ADVANCES, Account.WAITING, Account.DEFERRED, Account.CHEQUES))
_HEADED = {
    Heading.GRANT: (Account.GRANTS, Account.GRANTS),
    Heading.EVENT: (Account.EVENTS, Account.EVENT_COSTS),
    Heading.GIFT: (Account.GIFTS, Account.OTHER_COSTS),
    Heading.FEES: (Account.FEES, Account.FEES),
    Heading.TRANSFER: (Account.TRANSFERS, Account.TRANSFERS),
    Heading.OTHER: (Account.OTHER_INCOME, Account.OTHER_COSTS),
}
"""Where money goes that came in, and money that was spent."""


class Cause(Labelled):
    """Why there is an entry; its label is written from what it is ``about`` and the ``name`` of its member."""

    OPENING = "opening", N_("Brought forward")
    CALLED = "called", N_("Dues {about} {name}")
    CHANGED = "changed", N_("Dues {about} changed {name}")
    CANCELLED = "cancelled", N_("Dues {about} cancelled {name}")
    TAXED = "taxed", N_("Tax on dues {about} {name}")
    BEGUN = "begun", N_("Dues {about} called ahead {name}")
    AHEAD = "ahead", N_("Advance on dues {about} {name}")
    RECEIVED = "received", N_("Payment {name}")
    RETURNED = "returned", N_("Payment unpaid or given back {name}")
    REFUNDED = "refunded", N_("Credit refunded {name}")
    MOVED = "moved", N_("Advance used {name}")
    BANKED = "banked", N_("Brought to the bank {about}")
    LINE = "line", N_("Bank: {about}")


class Post(NamedTuple):
    """An account, and for those of members whose."""

    account: Account
    party_id: int | None = None


Position = dict[Post, Decimal]


class Entry(NamedTuple):
    """What moved on a day, debits first; its amounts add up to zero and none of them is zero.

    ``of_line`` is what it moves in the suspense account for a bank line that waited there, not for a payer.
    """

    on: date
    book: Book
    piece: str
    cause: Cause
    amounts: tuple[tuple[Post, Decimal], ...]
    about: str = ""
    name: str = ""
    of_line: Decimal = ZERO

    def on_account(self, *accounts: Account) -> Decimal:
        """Debits less credits."""
        return sum((amount for post, amount in self.amounts if post.account in accounts), ZERO)


class Share(NamedTuple):
    """A part of a payment that is at a due of a member, or at none, from a day on and until another."""

    due_id: int | None
    party_id: int | None
    amount: Decimal
    begins_on: date
    ends_on: date | None

    def counts(self, on: date) -> bool:
        return self.begins_on <= on and (self.ends_on is None or on < self.ends_on)


class Change(NamedTuple):
    """A line of a due."""

    on: date
    amount: Decimal
    is_tax: bool


class Invoiced(NamedTuple):
    """An invoice with its tax; a credit note has none."""

    on: date
    number: str
    tax: Decimal | None


class Banking(NamedTuple):
    """When money that was received reached an account, by a slip or by a line of the bank."""

    on: date
    piece: str
    account: Account


class Outflow(NamedTuple):
    """Money of a payment that went back to who paid it, on a day and out of an account."""

    on: date
    amount: Decimal
    account: Account


class Typed(NamedTuple):
    """Money that a payment, a refund or a slip moves on an account, in or out; ``on`` no day if it never counted."""

    piece: str
    on: date | None
    amount: Decimal
    account: Account

    def counts(self, on: date) -> bool:
        return self.on is not None and self.on <= on


@dataclass(slots=True, kw_only=True)
class DueStory:
    """All that happened to a due; ``year_on`` is the first day of the year that it is for."""

    reference: str
    party_id: int
    name: str
    year: str
    year_on: date
    called_on: date
    amount: Decimal
    cancelled_on: date | None
    changes: list[Change] = field(default_factory=list)
    invoices: list[Invoiced] = field(default_factory=list)  # in the order of their issue
    shares: list[Share] = field(default_factory=list)

    def amount_on(self, on: date) -> Decimal:
        if on < self.called_on or (self.cancelled_on is not None and self.cancelled_on <= on):
            return ZERO
        return sum((change.amount for change in self.changes if change.on <= on), self.amount)


@dataclass(slots=True, kw_only=True)
class PaymentStory:
    """All that happened to a payment; its money is ``held_in`` an account until it is banked.

    One that came and went on the same day counted for no day, and has no shares: it is ``passing``. It is
    ``taken_from`` the account whose line had shown it going back by then, whichever way it came.
    """

    number: str
    name: str
    amount: Decimal
    held_in: Account
    banking: Banking | None = None
    shares: list[Share] = field(default_factory=list)
    party_id: int | None = None
    refunds: list[Outflow] = field(default_factory=list)
    passing: Share | None = None
    taken_from: Account | None = None

    @property
    def came_on(self) -> date | None:
        begun = (each.begins_on for each in (*self.shares, self.passing) if each is not None)
        return min((*begun, *(each.on for each in self.refunds)), default=None)

    @property
    def went_on(self) -> date | None:
        """Of one that was cancelled, the day on which it stopped counting."""
        return max((each.ends_on for each in (*self.shares, self.passing) if each and each.ends_on), default=None)

    def amount_on(self, on: date) -> Decimal:
        return sum((share.amount for share in self.shares if share.counts(on)), ZERO)

    def credit_on(self, on: date) -> Decimal:
        return sum((share.amount for share in self.shares if share.due_id is None and share.counts(on)), ZERO)

    def refunded_by(self, on: date) -> Decimal:
        return sum((each.amount for each in self.refunds if each.on <= on), ZERO)

    def brought_on(self, on: date) -> Decimal:
        """What goes to the bank on a day: all of it once it came, whatever was refunded or went back."""
        return self.amount if (self.came_on or date.max) <= on else ZERO

    def leaves(self, on: date) -> Account:
        """Where it goes back from. On the day of its slip a cheque is received, brought, and only then comes back."""
        return self.taken_from or (self.banking.account if self.banking and self.banking.on <= on else self.held_in)


@dataclass(slots=True, kw_only=True)
class LineStory:
    """A line of the bank. Its ``parts`` are those that no payment or slip tells, each with its account.

    Until it is ``explained_on`` a day, all its ``amount`` waits: that is its own day unless a lock held it. What is
    ``typed`` of it waits until that counts too; what was typed as leaving another account is put back there.
    """

    on: date
    explained_on: date | None
    amount: Decimal
    text: str
    account: Account
    parts: list[tuple[Account, Decimal]]
    typed: list[Typed] = field(default_factory=list)

    def waits(self, on: date) -> bool:
        return self.explained_on is None or on < self.explained_on

    def parts_on(self, on: date) -> list[tuple[Account, Decimal]]:
        if self.waits(on):
            return [(Account.WAITING, self.amount)]
        ahead = [(Account.WAITING, each.amount) for each in self.typed if not each.counts(on)]
        left = (each for each in self.typed if each.counts(on) and each.amount < 0)
        return [*self.parts, *ahead, *((each.account, each.amount) for each in left if each.account != self.account)]


def statement_piece(on: date) -> str:
    """What the entries of a month's statement are filed under (TV-FEC-01)."""
    return f"REL-{on.year}-{on.month:02d}"


def account_of(heading: Heading | None, amount: Decimal) -> Account:
    """Where a part of a bank line goes that is no dues; without a heading it waits."""
    return _HEADED[heading][amount < 0] if heading else Account.WAITING


def journal(dues: Iterable[DueStory], payments: Sequence[PaymentStory], lines: Collection[LineStory]) -> list[Entry]:
    """All entries since the beginning, in the order of their days."""
    found = [entry for due in dues for entry in _of_due(due)]
    found += [entry for payment in payments for entry in _of_payment(payment)]
    found += _bankings(payments)
    found = [*_out_of_waiting(found, lines), *(entry for line in lines for entry in _of_line(line))]
    ranks = {book: rank for rank, book in enumerate(Book)}
    return sorted(found, key=lambda entry: (entry.on, ranks[entry.book], entry.piece))


def of_period(entries: Sequence[Entry], first_on: date, last_on: date) -> list[Entry]:
    """The entries of a period, both days included, after the balances of the accounts that are kept here whole."""
    before = (entry for entry in entries if entry.on < first_on)
    carried = _added(each for entry in before for each in entry.amounts if each[0].account in _CARRIED)
    carried[Post(Account.OPENING)] = -sum(carried.values(), ZERO)
    opening = Entry(first_on, Book.OPENING, f"AN{first_on.year}", Cause.OPENING, _sides(carried))
    return [opening] * bool(opening.amounts) + [entry for entry in entries if first_on <= entry.on <= last_on]


def _of_due(due: DueStory) -> Iterator[Entry]:
    member = Post(Account.MEMBERS, due.party_id)

    def owed(on: date) -> Position:
        amount = due.amount_on(on)
        tax = next((each.tax for each in reversed(due.invoices) if each.on <= on), None)
        if tax is None:
            tax = sum((change.amount for change in due.changes if change.is_tax and change.on <= on), ZERO)
        tax = min(tax, amount)
        earned = Account.DUES if on >= due.year_on else Account.DEFERRED
        return {member: amount, Post(earned): tax - amount, Post(Account.TAX): -tax}

    def ahead(on: date) -> Position:
        over = max(ZERO, sum((share.amount for share in due.shares if share.counts(on)), ZERO) - due.amount_on(on))
        return {member: over, Post(Account.ADVANCES, due.party_id): -over}

    # Of what happens on one day, the last one named here gives its name to the entry.
    causes = {due.year_on: (Cause.BEGUN, due.reference)}
    causes |= {each.on: (Cause.TAXED, each.number) for each in due.invoices}
    causes |= {each.on: (Cause.CHANGED, due.reference) for each in due.changes}
    if due.cancelled_on is not None:
        causes[due.cancelled_on] = Cause.CANCELLED, due.reference
    causes[due.called_on] = Cause.CALLED, due.reference
    for on, moved in _moves(causes, owed):
        cause, piece = causes[on]
        yield Entry(on, Book.OTHER if cause is Cause.BEGUN else Book.DUES, piece, cause, moved, due.year, due.name)
    for on, moved in _moves({*causes, *_days(due.shares)}, ahead) if due.shares else ():
        yield Entry(on, Book.OTHER, due.reference, Cause.AHEAD, moved, due.year, due.name)


def _of_payment(payment: PaymentStory) -> Iterator[Entry]:
    credit = Post(Account.WAITING) if payment.party_id is None else Post(Account.ADVANCES, payment.party_id)

    def given(on: date) -> Position:  # a refund has an entry of its own, which takes it out of the credit
        counted = [(_post_of(share), -share.amount) for share in payment.shares if share.counts(on)]
        return _added([*counted, (credit, -payment.refunded_by(on))])

    def entry(on: date, cause: Cause, account: Account, moved: Position) -> Entry:
        came = -sum(moved.values(), ZERO)
        book = Book.OTHER if not came else Book.CASH if account is Account.CASH else Book.BANK
        return Entry(on, book, payment.number, cause, _sides({Post(account): came, **moved}), name=payment.name)

    moves = list(_moves({*_days(payment.shares), *(each.on for each in payment.refunds)}, given))
    if (passing := payment.passing) is not None:
        moves += [(passing.begins_on, ((_post_of(passing), sign * passing.amount),)) for sign in (-1, 1)]
    for on, moved in moves:
        came, banking = -sum((amount for _post, amount in moved), ZERO), payment.banking
        account = banking.account if banking and banking.on < on else payment.held_in
        cause = Cause.RECEIVED if came > 0 else Cause.RETURNED if came else Cause.MOVED
        yield entry(on, cause, payment.leaves(on) if came < 0 else account, dict(moved))
    for each in payment.refunds:
        yield entry(each.on, Cause.REFUNDED, each.account, {credit: each.amount})


def _post_of(share: Share) -> Post:
    if share.party_id is None:
        return Post(Account.WAITING)
    return Post(Account.ADVANCES if share.due_id is None else Account.MEMBERS, share.party_id)


def _bankings(payments: Iterable[PaymentStory]) -> Iterator[Entry]:
    """One entry for all the cheques of a slip, as the bank has one line."""
    together: dict[Banking, list[tuple[Post, Decimal]]] = {}
    for payment in payments:
        if (banking := payment.banking) is not None:
            amount = payment.brought_on(banking.on)
            together.setdefault(banking, []).extend(((Post(banking.account), amount), (Post(payment.held_in), -amount)))
    for banking, amounts in together.items():
        if moved := _sides(_added(amounts)):
            yield Entry(banking.on, Book.BANK, banking.piece, Cause.BANKED, moved, banking.piece)


def _of_line(line: LineStory) -> Iterator[Entry]:
    def stands(on: date) -> Position:
        parts = line.parts_on(on)
        amounts = [(Post(line.account), amount) for _account, amount in parts]
        return _added([*amounts, *((Post(account), -amount) for account, amount in parts)])

    for on, moved in _moves({line.on, line.explained_on or line.on}, stands):
        yield Entry(on, Book.BANK, statement_piece(line.on), Cause.LINE, moved, line.text)


def _out_of_waiting(entries: Iterable[Entry], lines: Iterable[LineStory]) -> Iterator[Entry]:
    """What counts after its line was explained is at the bank already: its entry takes it from where it waits."""
    late = Counter(
        (each.piece, each.on, Post(line.account), each.amount)
        for line in lines
        for each in line.typed
        if line.explained_on and not each.counts(line.explained_on)
    )
    for entry in entries:
        if (told := next((each for each in entry.amounts if late[entry.piece, entry.on, *each]), None)) is None:
            yield entry
        else:
            late[entry.piece, entry.on, *told] -= 1
            amounts = tuple((Post(Account.WAITING), each[1]) if each is told else each for each in entry.amounts)
            yield entry._replace(amounts=amounts, of_line=told[1])


def _days(shares: Iterable[Share]) -> set[date]:
    return {day for share in shares for day in (share.begins_on, share.ends_on) if day is not None}


def _moves(
    days: Iterable[date], position: Callable[[date], Position]
) -> Iterator[tuple[date, tuple[tuple[Post, Decimal], ...]]]:
    """What differs on each of these days from the one before."""
    before: Position = {}
    for on in sorted(days):
        now = position(on)
        if moved := _sides({post: now.get(post, ZERO) - before.get(post, ZERO) for post in now | before}):
            yield on, moved
        before = now


def _added(amounts: Iterable[tuple[Post, Decimal]]) -> Position:
    found: Position = {}
    for post, amount in amounts:
        found[post] = found.get(post, ZERO) + amount
    return found


def _sides(position: Mapping[Post, Decimal]) -> tuple[tuple[Post, Decimal], ...]:
    moved = (each for each in position.items() if each[1])
    return tuple(sorted(moved, key=lambda each: (each[1] < 0, each[0].account, each[0].party_id or 0)))
