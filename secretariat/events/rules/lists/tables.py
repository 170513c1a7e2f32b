"""The people of a table: HelloAsso's and Eventbrite's exports, the answers of a form, a sheet of the office."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from itertools import combinations, pairwise

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.money import Currency, check_amount
from secretariat.base.text import bare, is_named_in, is_same_name, squeeze, words
from secretariat.base.totals import is_likely_total
from secretariat.dues.rules import PaymentMethod
from secretariat.events.rules.lists.columns import Held, header_key
from secretariat.events.rules.lists.lines import ListLine, Order, companion_name, is_sum, sorted_email, tidy_name
from secretariat.events.rules.tickets import ZERO, Prices, is_taken
from secretariat.interchange.shapes import Row, Table
from secretariat.interchange.statements.cells import DAY_FIRST, amount_of, day_of, mark_of, order_of
from secretariat.members.rules.names import lists_family_first, split_full_name

MOST_LINES = 20_000
_MOST_PLACES = 50
_LONGEST = 200
_UNNAMED = "inforequested"  # what Eventbrite writes for the name of somebody whom the buyer did not name
_METHODS = {
    "carte": PaymentMethod.CARD,
    "cb": PaymentMethod.CARD,
    "card": PaymentMethod.CARD,
    "cheque": PaymentMethod.CHEQUE,
    "check": PaymentMethod.CHEQUE,
    "especes": PaymentMethod.CASH,
    "espece": PaymentMethod.CASH,
    "cash": PaymentMethod.CASH,
    "virement": PaymentMethod.TRANSFER,
    "transfer": PaymentMethod.TRANSFER,
}
_CANCELLED = (
    "annul",
    "cancel",
    "refus",
    "abandon",
    "echec",
    "echou",
    "expir",
    "delet",
    "supprim",
    "transferred",
    "desinscri",
)
_UNPAID = ("attente", "pending", "unpaid", "impaye", "door", "invoice", "payer", "regler")
_DISPUTED = ("contest", "litige", "disput", "chargeback")
_PAID = ("pay", "regl", "paid", "encaiss", "recu", "valid")
_NOT = ("non", "not", "pas")
_CAME = ("checked", "scanne", "enregistre", "present")
_SETTLED = frozenset(("oui", "yes", "x", "ok", "paye", "regle", "vrai", "true", "paid"))


class WrongList(Refusal):
    """A table cannot be read as a list of participants."""


def lines_of_table(
    table: Table, held: Sequence[Held], title: str, prices: Prices, currency: Currency
) -> list[ListLine]:
    """A line for each place of a table whose columns hold this, for the event of that title and these prices.

    Raises :class:`WrongList` for more than :data:`MOST_LINES` rows, and for an amount that cannot be read.
    """
    if len(table.rows) > MOST_LINES:
        raise WrongList(N_("This list has more than {count} lines: is it the list of one event?"), count=MOST_LINES)
    reader = _Reader(table, held, prices, currency)
    own = _own_event(title, {reader.cell(row, Held.EVENT) for row in table.rows} - {""})
    lines = [
        line if reader.cell(row, Held.EVENT) in ("", *own) else replace(line, order=Order.ELSEWHERE)
        for row in table.rows
        if not reader.is_foot(row)
        for line in reader.places(row)
    ]
    return _told_apart(_netted(lines))


class _Reader:
    """Reads the rows of one table."""

    def __init__(self, table: Table, held: Sequence[Held], prices: Prices, currency: Currency) -> None:
        self._headers, self._currency = table.headers, currency
        self._at = {each: at for at, each in reversed(list(enumerate(held)))}
        self._prices = {prices.member, prices.guest, *(each.price for each in prices.tariffs)}
        self._questions = [at for at, each in enumerate(held) if each is Held.QUESTION]
        self._fees = [at for at, each in enumerate(held) if each is Held.FEES]
        asked = {header_key(table.headers[at]): at for at in self._questions}
        self._priced = {
            at: asked.get(header_key(table.headers[at]).removeprefix("montant "), at)
            for at, each in enumerate(held)
            if each is Held.OPTION_AMOUNT
        }

        def column(*which: Held) -> list[str]:
            return [cell for each in which for row in table.rows if (cell := self.cell(row, each))]

        self._mark = mark_of(column(Held.AMOUNT, Held.PAID))
        self._days = order_of(column(Held.DAY), is_french=True) or DAY_FIRST
        self._is_sold = Held.ORDER in self._at
        self._tells_who_came = self._is_sold and any(_says(cell, _CAME) for cell in column(Held.STATUS))
        self._family_first = lists_family_first(column(Held.NAME, Held.LAST_NAME), unless_told=False)
        self._rows = Counter(column(Held.ORDER))
        self._buyers: dict[str, str] = {}
        self._companions: Counter[str] = Counter()

    def cell(self, row: Row, held: Held) -> str:
        return squeeze(row.cells[self._at[held]])[:_LONGEST] if held in self._at else ""

    def is_foot(self, row: Row) -> bool:
        """Whether a row sums up the others, and reaches nobody."""
        cells = (self.cell(row, each) for each in (Held.NAME, Held.FIRST_NAME, Held.LAST_NAME))
        name = " ".join(cell for cell in cells if any(map(str.isalpha, cell)))
        said = " ".join(row.cells)
        has_amount = any(self.cell(row, each) for each in (Held.AMOUNT, Held.PAID))
        return "@" not in said and (is_sum(name or said) or (has_amount and is_likely_total(name)))

    def places(self, row: Row) -> Iterator[ListLine]:
        """The line of a row, and one more for each further place that it takes."""
        line = self._line(row)
        if bare(line.name) in (_UNNAMED, _UNNAMED * 2):
            line = self._companion(line, self._buyers.get(line.reference, line.reference))
        self._buyers.setdefault(line.reference, line.name)
        count, share = self._count(row), line.amount
        if line.amount is not None and Held.AMOUNT not in self._at:  # what was paid is for all of them
            share = (line.amount / count).quantize(Decimal(1).scaleb(-self._currency.decimals), "ROUND_DOWN")
            line = replace(line, amount=line.amount - share * (count - 1))
        yield line
        for rank in range(1, count):
            ticket = line.ticket and f"{line.ticket}+{rank}"
            more = replace(line, id=f"{line.id}+{rank}", ticket=ticket, amount=share, extras={}, discount=ZERO)
            yield replace(self._companion(more, line.name), options={})

    def _count(self, row: Row) -> int:
        # Where each place of an order has its row, the number is that of the whole order.
        is_listed = Held.TICKET in self._at and self._rows[self.cell(row, Held.ORDER)] > 1
        quantity = "" if is_listed else self.cell(row, Held.QUANTITY)
        return int(quantity) if quantity.isdecimal() and 0 < int(quantity) <= _MOST_PLACES else 1

    def _less_fees(self, row: Row, paid: Decimal) -> Decimal:
        """No file says who bore the fees: the buyer did where that leaves a price of the event, or else a round sum."""
        fees = [self._amount(row, at) or ZERO for at in self._fees]
        nets = [paid - fee for fee in (ZERO, *map(sum, combinations(fees, 2)), *fees) if fee < paid]
        known = [net for net in nets if net / self._count(row) in self._prices]
        return (known or [net for net in nets if not net % 1] or [paid])[0]

    def _companion(self, line: ListLine, name: str) -> ListLine:
        self._companions[name] += 1
        called = companion_name(name, self._companions[name])
        return replace(line, name=called, last_name="", is_companion=True, is_payers_email=True)

    def _line(self, row: Row) -> ListLine:
        def cell(held: Held) -> str:
            return self.cell(row, held)

        payer = f"{cell(Held.PAYER_FIRST_NAME)} {cell(Held.PAYER_LAST_NAME)}".strip()
        name, last_name = self._read_name(row, payer)
        own_email = cell(Held.EMAIL) if bare(cell(Held.EMAIL)) != _UNNAMED else ""
        email, unusable = sorted_email(own_email or cell(Held.PAYER_EMAIL))
        status = cell(Held.STATUS)
        amount = self._read_price(row)
        is_refund = self._is_refund(row)
        method, is_online = self._read_payment_method(row)
        is_part, is_disputed = _says(status, ("partiel", "partial")), _says(status, _DISPUTED)
        return ListLine(
            id=str(row.line),
            number=row.line,
            name=name,
            last_name=last_name,
            email=email,
            organisation=cell(Held.ORGANISATION),
            payer_email=cell(Held.PAYER_EMAIL) or email,
            is_payers_email=not own_email and bool(payer) and not is_same_name(payer, name),
            note=" · ".join(filter(None, (cell(Held.NOTE), unusable, status if is_part or is_disputed else ""))),
            ticket=cell(Held.TICKET) or (cell(Held.ORDER) and f"{cell(Held.ORDER)}/"),
            reference=cell(Held.ORDER),
            ordered_on=day_of(cell(Held.DAY), self._days),
            status=status,
            tariff=cell(Held.TARIFF),
            amount=amount,
            order=Order.REFUNDED if is_refund else Order.STANDS if is_part else _order(status, cell(Held.ATTENDS)),
            is_given_back=is_refund,
            extras=self._read_extras(row, is_refund=is_refund),
            discount=self._amount(row, self._at.get(Held.DISCOUNT)) or ZERO,
            is_paid=amount is not None and not is_disputed and self._is_marked_paid(row),
            is_settled=amount is None and " ".join(words(cell(Held.PAID))) in _SETTLED | _METHODS.keys(),
            method=method,
            is_online=is_online,
            options={self._question(at): squeeze(row.cells[at])[:_LONGEST] for at in self._questions if row.cells[at]},
            came=_says(status, _CAME) if self._tells_who_came else None,
        )

    def _read_name(self, row: Row, payer: str) -> tuple[str, str]:
        """Return the full name and the last name of the attendee, or of the payer if the row names no attendee."""
        first, last = self.cell(row, Held.FIRST_NAME), self.cell(row, Held.LAST_NAME)
        if not (first and last):
            full_name = self.cell(row, Held.NAME) or last or first or payer
            parts = split_full_name(full_name, family_first=self._family_first)
            first, last = parts.first_name, parts.last_name
        name = tidy_name(f"{first} {last}") if any(map(str.isalpha, first + last)) else ""
        return name, tidy_name(last)

    def _read_price(self, row: Row) -> Decimal | None:
        """Return the amount of a row, else what was paid less the buyer's fees, else ``None``."""
        price = self._amount(row, self._at.get(Held.AMOUNT))
        # In a hand-made list, the « Payé » column may hold « oui » instead of an amount.
        if price is None and (self._is_sold or any(map(str.isdecimal, self.cell(row, Held.PAID)))):
            paid = self._amount(row, self._at.get(Held.PAID))
            return None if paid is None else self._less_fees(row, paid)
        return price

    def _is_refund(self, row: Row) -> bool:
        return any(self._has_minus(row, self._at[column]) for column in (Held.AMOUNT, Held.PAID) if column in self._at)

    def _read_payment_method(self, row: Row) -> tuple[PaymentMethod, bool]:
        """Return the payment method, and whether the payment was made online."""
        text = f"{self.cell(row, Held.METHOD)} {self.cell(row, Held.PAID)}"
        method = next((_METHODS[word] for word in words(text) if word in _METHODS), None)
        status = self.cell(row, Held.STATUS)
        is_online = self._is_sold and method in (None, PaymentMethod.CARD) and "hors" not in words(status)
        return method or (PaymentMethod.CARD if is_online else PaymentMethod.UNKNOWN), is_online

    def _is_marked_paid(self, row: Row) -> bool:
        """Return whether a row counts as paid; an order of a ticketing site does, unless a cell says otherwise."""
        status = f"{self.cell(row, Held.STATUS)} {self.cell(row, Held.METHOD)}"
        paid_text = self.cell(row, Held.PAID)
        if _says(status, _UNPAID) or _denies(status, _PAID) or _says(paid_text, _UNPAID):
            return False
        return is_taken(paid_text) if paid_text else self._is_sold

    def _read_extras(self, row: Row, *, is_refund: bool) -> dict[str, Decimal]:
        """Return the prices of the paid options by title; on a refund they are all positive."""
        return {
            self._question(title_index): -price if self._has_minus(row, price_index) and not is_refund else price
            for price_index, title_index in self._priced.items()
            if (price := self._amount(row, price_index))
        }

    def _question(self, at: int) -> str:
        return squeeze(self._headers[at]).removeprefix("Champ additionnel:").strip()[:_LONGEST]

    def _has_minus(self, row: Row, at: int) -> bool:
        return bool(row.cells[at]) and (amount_of(row.cells[at], self._mark) or 0) < 0

    def _amount(self, row: Row, at: int | None) -> Decimal | None:
        if at is None or not (cell := row.cells[at]):
            return None
        cents = 0 if words(cell) in (("gratuit",), ("free",), ()) else amount_of(cell, self._mark)
        try:
            if cents is not None:
                return check_amount(abs(Decimal(cents).scaleb(-2)), self._currency)
        except Refusal:
            pass
        raise WrongList(
            N_("Line {line}: “{text}” below “{column}” is no amount. Correct it, or leave this column out."),
            line=row.line,
            text=cell[:40],
            column=self._headers[at],
        )


def _says(cell: str, beginnings: tuple[str, ...]) -> bool:
    """Whether a word begins so, and is not denied: « non remboursé » says no refund."""
    return any(word.startswith(beginnings) and before not in _NOT for before, word in pairwise(("", *words(cell))))


def _denies(cell: str, beginnings: tuple[str, ...]) -> bool:
    said = (word for word in words(cell) if word not in ("encore", "yet"))
    return any(word.startswith(beginnings) and before in _NOT for before, word in pairwise(said))


def _netted(lines: Sequence[ListLine]) -> list[ListLine]:
    """A negative line takes back the place that another line sold, or a part of its price."""
    sold: defaultdict[tuple[str, str], list[int]] = defaultdict(list)
    found, kept, parts = dict(enumerate(lines)), dict[int, Decimal](), dict[int, int]()
    for at, line in found.items():
        if line.order is Order.STANDS and line.paid:
            sold[line.ticket, bare(line.name)].append(at)
    for at, back in enumerate(lines):
        if back.is_given_back and back.order is Order.REFUNDED and (same := sold[back.ticket, bare(back.name)]):
            sale, amount = same[-1], found.pop(at).with_options
            line = found[sale]
            kept[sale] = kept.get(sale, line.paid) - amount
            if kept[sale] <= ZERO:
                found[same.pop()] = replace(line, order=Order.REFUNDED)
            elif line.ticket:
                parts[at] = sale
            else:  # without a ticket, a list only tells what was paid in all
                found[sale] = replace(line, discount=line.discount + amount)
    found |= {at: replace(lines[at], kept=kept[sale]) for at, sale in parts.items() if kept[sale] > ZERO}
    return list(found.values())


def _order(status: str, attends: str) -> Order:
    if _says(status, ("rembours", "refund")):
        return Order.REFUNDED
    if _says(status, _CANCELLED) or " ".join(words(status)) in ("not attending", "ne participe pas"):
        return Order.CANCELLED
    is_declined = (attends and not is_taken(attends)) or _says(f"{attends} {status}", ("absent", "excus"))
    return Order.DECLINED if is_declined else Order.STANDS


def _own_event(title: str, named: set[str]) -> set[str]:
    """Of the events that a file names, those that are most like the one that it is read for."""
    shared = {name: len(set(words(name)) & set(words(title))) for name in named}
    return {name for name, count in shared.items() if count == max(shared.values())}


def _told_apart(lines: Sequence[ListLine]) -> list[ListLine]:
    """Give each ticket a number of its own, and see which addresses stand for several people: they are the buyer's."""
    names_at: defaultdict[str, set[str]] = defaultdict(set)
    names_on: defaultdict[str, set[str]] = defaultdict(set)
    for line in lines:
        names_at[line.email.lower()].update(() if line.is_payers_email else (bare(line.name),))
        names_on[line.ticket].add(bare(line.name))
    seen: Counter[str] = Counter()
    found = []
    for line in lines:
        ticket, is_numbered = line.ticket, not line.ticket.endswith("/")
        if ticket and (not is_numbered or len(names_on[ticket]) > 1):
            ticket = f"{ticket.removesuffix('/')}/{bare(line.name)}"
        seen[ticket] += not line.kept
        if not is_numbered and seen[ticket] > 1:  # one order, the same name on two places
            ticket += f"+{seen[ticket] - 1}"
        is_shared = len(names_at[line.email.lower()]) > 1 and not _bears(line)
        found.append(replace(line, ticket=ticket, is_payers_email=line.is_payers_email or is_shared))
    return found


def _bears(line: ListLine) -> bool:
    """Whether an address spells the whole name of a line."""
    return is_named_in(line.name, line.email.partition("@")[0])
