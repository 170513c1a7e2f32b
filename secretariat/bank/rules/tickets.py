"""Lines that pay places: an order of HelloAsso by its address, a transfer by its name, a deposit by its sum."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal

from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.known import Deposit, Ticket
from secretariat.bank.rules.owing import NEAR
from secretariat.bank.rules.proposals import PROBABLE, About, Clue, Proof, Proposal, Share, classed, named_clue
from secretariat.bank.rules.texts import BOUNCED, Said, mark, means_in
from secretariat.base.i18n import N_
from secretariat.base.text import sort_name, words
from secretariat.dues.rules import PaymentMethod

_ORDERED, _POSSIBLE = 90, 50


class Tickets:
    """Finds the places that a line may pay by its amount and a word of it."""

    def __init__(self, tickets: Iterable[Ticket], slips: Sequence[Deposit]) -> None:
        self._slips = slips
        self._handed: defaultdict[tuple[PaymentMethod, Decimal], list[Ticket]] = defaultdict(list)
        self._ordered: defaultdict[tuple[str, Decimal], list[Ticket]] = defaultdict(list)
        self._named: defaultdict[tuple[str, Decimal], list[tuple[str, Ticket]]] = defaultdict(list)
        for ticket in tickets:
            if ticket.means:
                self._handed[ticket.means, ticket.price].append(ticket)
                continue
            if ticket.email:
                self._ordered[mark(ticket.email), ticket.price].append(ticket)
            for name in ticket.names:
                self._named[max(words(sort_name(name)), key=len, default=""), ticket.price].append((name, ticket))

    def proposals(self, said: Said) -> Iterator[Proposal]:
        """A name and an amount prove nothing: a transfer is never certain."""
        line = said.line
        if line.is_online:
            for ticket in self._ordered.get((mark(line.email), line.amount), ()):
                clue = Clue(About.PAYER, "for", N_("is registered, at this price"))
                yield Proposal(_shares(ticket), _ORDERED, (clue,), Proof.TICKET)
            return
        if self._handed:
            yield from self._deposits(said)
        for word in dict.fromkeys(said.words):
            for name, ticket in self._named.get((word, line.amount), ()):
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


def _noted(ticket: Ticket) -> Clue:
    if ticket.names:
        return Clue(About.AMOUNT, "for", N_("noted for the place of {name}"), {"name": ticket.names[0]})
    values = {"number": len(ticket.places), "day": ticket.since}
    return Clue(About.AMOUNT, "for", N_("noted for {number} places, by {day}"), values)


def _shares(ticket: Ticket) -> tuple[Share, ...]:
    whole = classed(ticket.price, Heading.EVENT, ticket.title)
    return tuple(whole._replace(amount=amount, registration_id=id_) for id_, amount in ticket.places) or (whole,)
