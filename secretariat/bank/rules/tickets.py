"""Lines that pay places: a ticket by its number, an order by its address, a transfer by name, a deposit by sum."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal

from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.known import Deposit, Movement, Ticket
from secretariat.bank.rules.owing import NEAR
from secretariat.bank.rules.proposals import PROBABLE, About, Clue, Proof, Proposal, Share, classed, named_clue
from secretariat.bank.rules.texts import BOUNCED, TICKET, Said, mark, means_in
from secretariat.base.i18n import N_
from secretariat.base.text import is_same_name, sort_name, word_runs, words
from secretariat.dues.rules import PaymentMethod

_ORDERED, _POSSIBLE = 90, 50


class Tickets:
    """Finds the places that a line may pay by its amount and a word of it."""

    def __init__(self, tickets: Iterable[Ticket], slips: Sequence[Deposit]) -> None:
        self._slips = slips
        self._handed: defaultdict[tuple[PaymentMethod, Decimal], list[Ticket]] = defaultdict(list)
        self._ordered: defaultdict[tuple[str, Decimal], list[Ticket]] = defaultdict(list)
        self._named: defaultdict[tuple[str, Decimal], list[tuple[str, Ticket]]] = defaultdict(list)
        self._sold: dict[tuple[str, str, bool], Ticket] = {}
        for ticket in tickets:
            if ticket.sold_as:
                self._sold[(*ticket.sold_as, ticket.price > 0)] = ticket
                continue
            if ticket.means:
                self._handed[ticket.means, ticket.price].append(ticket)
                continue
            if ticket.email:
                self._ordered[mark(ticket.email), ticket.price].append(ticket)
            for name in ticket.names:
                parts = words(sort_name(name))
                for run in word_runs(parts):
                    if max(parts, key=len) in run:
                        self._named[run, ticket.price].append((name, ticket))

    def take_sold(self, line: Movement) -> Proposal | None:
        """The place whose ticket a line names, or refunds; no later line is given it."""
        number = ticket_of(line)
        if not line.amount or (ticket := self._sold.pop((line.reference, number, line.amount > 0), None)) is None:
            return None
        quoted = Clue(About.REFERENCE, "for", N_("{number} is in the text"), {"number": number})
        if abs(line.amount) > abs(ticket.price):
            less = Clue(About.AMOUNT, "against", N_("the place was sold for less: check its promo code"))
            rest = classed(line.amount - ticket.price, Heading.EVENT, ticket.title)
            return Proposal((*_shares(ticket), rest), _POSSIBLE, (quoted, less))
        share = _shares(ticket)[0]._replace(amount=line.amount)
        if line.amount != ticket.price:
            more = Clue(About.AMOUNT, "against", N_("the place was sold for more: check its promo code"))
            return Proposal((share,), _POSSIBLE, (quoted, more))
        return Proposal((share,), _ORDERED, (quoted, _noted(ticket)), Proof.TICKET)

    def proposals(self, said: Said) -> Iterator[Proposal]:
        """A name and an amount prove nothing: a transfer is never certain."""
        line = said.line
        if line.is_online:
            for ticket in self._ordered.get((mark(line.email), line.amount), ()):
                if ticket_of(line) and not any(is_same_name(line.payer, name) for name in ticket.names):
                    continue  # the address is that of who ordered, perhaps for somebody else
                clue = Clue(About.PAYER, "for", N_("is registered, at this price"))
                yield Proposal(_shares(ticket), _ORDERED, (clue,), Proof.TICKET)
            return
        if self._handed:
            yield from self._deposits(said)
        runs = word_runs(said.words) if self._named else ()
        for name, ticket in dict.fromkeys(each for run in runs for each in self._named.get((run, line.amount), ())):
            if said.names(name):
                owed = N_("what {name} has to pay for it") if line.amount > 0 else N_("what {name} is to get back")
                whose = Clue(About.AMOUNT, "for", owed, {"name": ticket.names[0]})
                yield Proposal(_shares(ticket), PROBABLE, (named_clue(name), whose))

    def _deposits(self, said: Said) -> Iterator[Proposal]:
        """What was handed over for places, alone or brought with a slip of dues; or a cheque that goes out."""
        line, is_unpaid = said.line, bool(BOUNCED.search(said.folded))
        means = PaymentMethod.CHEQUE if is_unpaid else means_in(line.text)
        slips = (
            (Share(MatchKind.SLIP, slip.total, slip_id=slip.id, number=slip.number),)
            for slip in (self._slips if means is PaymentMethod.CHEQUE else ())
            if slip.total < line.amount and abs(line.booked_on - slip.deposited_on).days <= NEAR
        )
        for beside in ((), *slips):
            for ticket in self._handed.get((means, line.amount - sum(each.amount for each in beside)), ()):
                if ticket.is_unpaid == is_unpaid and (ticket.since - line.booked_on).days <= NEAR:
                    named = [named_clue(name) for name in ticket.names if said.names(name)][:1]
                    score = PROBABLE + 2 if named else _POSSIBLE if line.amount < 0 else PROBABLE
                    yield Proposal((*beside, *_shares(ticket)), score, (*named, _noted(ticket)))


def ticket_of(line: Movement) -> str:
    """The number of the ticket that a line of a ticket site is, if it is one."""
    return found[1] if line.is_online and (found := TICKET.search(line.text)) else ""


def _noted(ticket: Ticket) -> Clue:
    if ticket.names:
        return Clue(About.AMOUNT, "for", N_("noted for the place of {name}"), {"name": ticket.names[0]})
    values = {"number": len(ticket.places), "day": ticket.since}
    return Clue(About.AMOUNT, "for", N_("noted for {number} places, by {day}"), values)


def _shares(ticket: Ticket) -> tuple[Share, ...]:
    whole = classed(ticket.price, Heading.EVENT, ticket.title)
    return tuple(whole._replace(amount=amount, registration_id=id_) for id_, amount in ticket.places) or (whole,)
