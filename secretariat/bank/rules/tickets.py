"""Lines that pay places at events: an order of HelloAsso by its address, a transfer by the name that it bears."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from decimal import Decimal

from secretariat.bank.rules.kinds import Heading
from secretariat.bank.rules.known import Ticket
from secretariat.bank.rules.proposals import PROBABLE, About, Clue, Proof, Proposal, Share, classed, named_clue
from secretariat.bank.rules.texts import Said, mark
from secretariat.base.i18n import N_
from secretariat.base.text import sort_name, words

_ORDERED = 90


class Tickets:
    """Finds the places that a line may pay by its amount and a word of it."""

    def __init__(self, tickets: Iterable[Ticket]) -> None:
        self._ordered: defaultdict[tuple[str, Decimal], list[Ticket]] = defaultdict(list)
        self._named: defaultdict[tuple[str, Decimal], list[tuple[str, Ticket]]] = defaultdict(list)
        for ticket in tickets:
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
        for word in dict.fromkeys(said.words):
            for name, ticket in self._named.get((word, line.amount), ()):
                if said.names(name):
                    whose = Clue(About.AMOUNT, "for", N_("what {name} has to pay for it"), {"name": ticket.names[0]})
                    yield Proposal(_shares(ticket), PROBABLE, (named_clue(name), whose))


def _shares(ticket: Ticket) -> tuple[Share, ...]:
    whole = classed(ticket.price, Heading.EVENT, ticket.title)
    return tuple(whole._replace(amount=amount, registration_id=id_) for id_, amount in ticket.places) or (whole,)
