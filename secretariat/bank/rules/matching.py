"""What each line of the bank may be, the most likely first (domain 4.9). Everything is found by a look-up.

A proposal is certain when it has a proof, and nothing else that is nearly as good could be meant.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from itertools import accumulate
from operator import attrgetter

from secretariat.bank.rules.credits import Credits
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.known import Deposit, Known, Lesson, Movement, Paid
from secretariat.bank.rules.owing import FAR, NEAR, Owing, typed_clue, typed_share
from secretariat.bank.rules.payers import Lead, Payers
from secretariat.bank.rules.proposals import (
    CERTAIN,
    PROBABLE,
    TWICE,
    About,
    Clue,
    Proof,
    Proposal,
    Share,
    classed,
    named_clue,
)
from secretariat.bank.rules.texts import BOUNCED, CHEQUES, DEBITED, PAID_OUT, REFUNDED, Said, mark, numbers
from secretariat.bank.rules.tickets import Tickets, ticket_of
from secretariat.base.i18n import N_
from secretariat.base.text import fold

_SHOWN, _FEW, _LESSONS = 5, 3, 12
_SURE, _GOOD, _HINTED, _WEAK = 99, 90, 74, 50
_RIVAL = 66
"""From this score on another answer is possible: a member of the payer's group who owes just as much."""
_PAYOUT_DAYS = 45
_TYPED_LATE = 60  # days after which cheques that went to the bank may still be typed
_CHEQUE_FIGURES = 7
_OTHER_CHEQUE = 35  # what is taken off a score where the text gives the number of another
_PAID_ON = attrgetter("paid_on")


def propose(lines: Iterable[Movement], known: Known) -> dict[int, tuple[Proposal, ...]]:
    """The proposals of each line, by its id. No two lines are certain of the same due, payment or slip."""
    matcher = _Matcher(known)
    return {line.id: matcher.judge(line) for line in sorted(lines, key=attrgetter("booked_on", "id"))}


def propose_for(line: Movement, party_id: int, known: Known) -> tuple[Proposal, ...]:
    """What a line may be for the member whom the user names."""
    return _Matcher(known).of_member(line, party_id)


class Payouts:
    """Tells which days of HelloAsso a transfer pays out."""

    def __init__(self, online: Sequence[tuple[date, Decimal]]) -> None:
        self._days = [day for day, _amount in online]
        self._sums = [Decimal(0), *accumulate(amount for _day, amount in online)]
        self._places = {total: at for at, total in enumerate(self._sums)}

    def days(self, line: Movement) -> tuple[date, date] | None:
        """The first and the last of the days in a row, shortly before a line, whose payments add up to it."""
        least = bisect_left(self._days, line.booked_on - timedelta(days=_PAYOUT_DAYS))
        for last in range(bisect_right(self._days, line.booked_on), least, -1):
            if (first := self._places.get(self._sums[last] - line.amount, last)) < last:
                return self._days[first], self._days[last - 1]
        return None


class _Matcher:
    """Judges lines in the order of their days."""

    def __init__(self, known: Known) -> None:
        self._payers, self._open_on = Payers(known), known.open_on
        self._owing = Owing(known, self._payers)
        self._credits = Credits(known)
        self._payouts = Payouts(known.online)
        self._slips: defaultdict[Decimal, list[Deposit]] = defaultdict(list)
        self._awaited: defaultdict[Decimal, list[Paid]] = defaultdict(list)
        self._cheques: defaultdict[Decimal, list[Paid]] = defaultdict(list)
        self._paid: defaultdict[tuple[object, Decimal], list[Paid]] = defaultdict(list)  # by member, and by cheque
        self._tickets = Tickets(known.tickets, known.slips)
        self._habits: defaultdict[tuple[str, bool], list[Lesson]] = defaultdict(list)
        self._claimed: set[object] = set()  # by an earlier line, probably
        self._taken: set[object] = set()  # certainly
        for slip in known.slips:
            self._slips[slip.total].append(slip)
        for paid in sorted(known.payments, key=_PAID_ON):
            if paid.is_awaited:
                self._awaited[paid.amount].append(paid)
            if paid.is_gone or paid.refunded == paid.amount:
                continue
            for key in (*(paid.party_ids or [None]), *filter(None, [paid.cheque_number.lstrip("0")])):
                for amount in {paid.amount, paid.amount - paid.refunded}:
                    self._paid[key, amount].append(paid)
            if paid.is_cheque:
                self._cheques[paid.amount].append(paid)
        for lesson in known.lessons:
            if lesson.heading is not None:
                self._habits[Said(lesson.line).key, lesson.line.amount > 0].append(lesson)
                self._claimed.add((mark(lesson.line.email), lesson.label))

    def judge(self, line: Movement) -> tuple[Proposal, ...]:
        if (sold := self._tickets.take_sold(line)) is not None:
            return (sold._replace(score=_SURE) if sold.proof else sold,)
        said = Said(line)
        leads = self._payers.leads(said)
        found, places = [*self._as_before(said, leads), *self._hinted(said)], [*self._tickets.proposals(said)]
        if line.amount > 0 and places and not line.is_online:  # a habit would name the last event, and pay no place
            found = [each for each in found if each.shares[0].heading is not Heading.EVENT or each.score < PROBABLE]
        found += (*places, *self._online(said))
        if line.amount > 0 and ticket_of(line):  # no dues, unless the user names the member
            found = [*places, *self._hinted(said)]
        elif (heading := said.campaign_heading) is not None:
            clue = Clue(About.TEXT, "for", N_("“{name}” is in the text"), {"name": said.campaign_type})
            share = classed(line.amount, heading if heading.fits(line.amount) else Heading.OTHER)
            found = [Proposal((share,), _HINTED, (clue,))]
            found += places if places and heading is Heading.EVENT else self._as_before(said, leads)
        elif line.amount > 0 and said.campaign_type:  # a membership, whatever the campaign is called
            found = [*self._owing.proposals(said, leads)]
        elif line.amount > 0:
            found += (*self._propose_dues(said, leads), *self._deposited(said, leads))
        elif line.amount < 0:
            found += self._gone_back(said, leads)
        best: dict[tuple[Share, ...], Proposal] = {}
        for each in sorted(found, key=lambda each: (-each.score, each.proof is None)):
            if self._taken.isdisjoint(_claims(line, each)):
                best.setdefault(each.shares, each._replace(score=min(each.score, CERTAIN - 1)))
        ranked = list(best.values())[:_SHOWN]
        if not ranked:
            return ()
        first, claims = ranked[0], _claims(line, ranked[0])
        if first.proof and not self._claimed.isdisjoint(claims):
            twice = Clue(About.DATE, "against", TWICE)
            ranked[0] = first._replace(clues=(*first.clues[:3], twice))
        elif first.proof and not any(_is_rival(first, other) for other in ranked[1:]):
            ranked[0] = first._replace(score=_SURE)
            self._owing.settle(first.shares[0])
            self._taken.update(claims if first.proof is not Proof.TICKET else ())
        if first.score >= _RIVAL:
            self._claimed.update(claims)
        return tuple(ranked)

    def of_member(self, line: Movement, party_id: int) -> tuple[Proposal, ...]:
        if party_id not in self._payers.members:
            return ()
        said = Said(line)
        lead = next((each for each in self._payers.leads(said) if each.party_id == party_id), Lead(party_id))
        lead.is_chosen, lead.score = True, _GOOD
        found = self._owing.proposals(said, [lead]) if line.amount > 0 else self._gone_back(said, [lead])
        theirs = (each for each in found if each.clues[0] == lead.clues[0])
        return tuple(sorted(theirs, key=lambda each: -each.score)[:_SHOWN])

    def _propose_dues(self, said: Said, leads: Sequence[Lead]) -> Iterator[Proposal]:
        """Yield the dues that a line may pay, ranked below the gift when its label mentions only a gift."""
        donor_ids = {lead.party_id for lead in leads if said.is_gift_only(lead.naming)}
        for proposal in self._owing.proposals(said, leads):
            # A payment that was typed keeps its rank, or the money would be counted twice.
            if proposal.shares[0].party_id in donor_ids and proposal.shares[0].payment_id is None:
                yield proposal._replace(score=proposal.score * _RIVAL // _SURE)
            else:
                yield proposal

    def _as_before(self, said: Said, leads: Sequence[Lead]) -> Iterator[Proposal]:
        """The same text was classed before: proposed, and certain once that was done alike in two months."""
        amount = said.line.amount
        lessons = self._habits.get((said.key, amount > 0), [])[-_LESSONS:] if said.key else []
        if not lessons or (last := lessons[-1]).heading is None:
            return
        if last.heading is Heading.TRANSFER and amount > 0 and not said.line.is_online and PAID_OUT.search(said.folded):
            return  # no habit: each of these transfers has payments of its own, to be found or asked for
        is_members = any(lead.is_payer or lead.quoted for lead in leads)
        # A shop sells all kinds of things: only what is taken by itself may vary.
        leeway = abs(amount) / 4 if DEBITED.search(said.folded) or last.heading is Heading.FEES else 0
        is_habit = (
            len({(each.heading, each.label) for each in lessons}) == 1
            and len({each.line.booked_on.replace(day=1) for each in lessons}) > 1
            and any(abs(amount - each.line.amount) <= leeway for each in lessons)
            and not is_members
        )
        clue = Clue(About.TEXT, "for", N_("the same was classed so on {day}"), {"day": last.line.booked_on})
        share, score = classed(amount, last.heading, last.label), _HINTED if is_members else _GOOD
        yield Proposal((share,), score, (clue,), Proof.HABIT if is_habit else None)

    def _hinted(self, said: Said) -> Iterator[Proposal]:
        if said.hint is not None:
            heading, word = said.hint
            clue = Clue(About.TEXT, "open", N_("“{name}” is in the text"), {"name": word.upper()})
            yield Proposal((classed(said.line.amount, heading),), _HINTED - 4, (clue,))

    def _deposited(self, said: Said, leads: Sequence[Lead]) -> Iterator[Proposal]:
        """A slip of that total; or a payment of that amount, of those days, where the line names nobody."""
        line, is_cheques = said.line, bool(CHEQUES.search(said.folded))
        same = self._slips.get(line.amount, ())
        slips = [each for each in same if -NEAR <= (line.booked_on - each.deposited_on).days <= FAR]
        slips = slips or [each for each in same if 0 < (each.deposited_on - line.booked_on).days <= _TYPED_LATE]
        slips.sort(key=lambda each: abs(line.booked_on - each.deposited_on))
        for rank, slip in enumerate(slips[:_FEW]):
            is_quoted = not set(numbers(fold(slip.number))).isdisjoint(said.numbers)
            short = slip.number.rpartition("-")[2].lstrip("0")
            is_named = is_quoted or (is_cheques and f"bordereau {short} " in " ".join((*_figures(said), "")))
            clues = (
                Clue(About.AMOUNT, "for", N_("the total of the slip of {day}"), {"day": slip.deposited_on}),
                Clue(About.REFERENCE, "for", N_("{number} is in the text"), {"number": slip.number})
                if is_named
                else Clue(About.REFERENCE, "open", N_("none in the text")),
            )
            share = Share(MatchKind.SLIP, line.amount, slip_id=slip.id, number=slip.number)
            score = CERTAIN if is_named else (_GOOD if is_cheques else _WEAK) - rank
            yield Proposal((share,), score, clues, Proof.NUMBER if is_named else None)
        if not (said.hint or line.is_online or any(lead.is_payer or lead.naming for lead in leads)):
            stranger = Clue(About.NAME, "against", N_("the text names somebody else"))
            others = (stranger,) if said.payer_key and not is_cheques else ()
            near = _between(self._awaited.get(line.amount, []), line.booked_on, NEAR, NEAR)
            for paid in near:
                score = (PROBABLE if len(near) == 1 else _HINTED) if is_cheques and paid.is_cheque else _WEAK
                dated = typed_clue(paid, line, self._open_on)
                if said.names(paid.name):
                    yield Proposal((typed_share(paid),), max(score, PROBABLE), (named_clue(paid.name), dated))
                else:
                    yield Proposal((typed_share(paid),), score, (*others, dated))

    def _online(self, said: Said) -> Iterator[Proposal]:
        """The fee of a payment at HelloAsso, or what HelloAsso pays out."""
        line = said.line
        if line.is_online and line.amount < 0 and not line.email:
            clue = Clue(About.AMOUNT, "for", N_("kept of a payment before it was paid out"))
            yield Proposal((classed(line.amount, Heading.FEES),), CERTAIN, (clue,), Proof.FEE)
        if line.amount > 0 and not line.is_online and PAID_OUT.search(said.folded):
            share = classed(line.amount, Heading.TRANSFER, "HelloAsso")
            if days := self._payouts.days(line):
                message, values = N_("the payments from {first} to {last}"), {"first": days[0], "last": days[1]}
                yield Proposal((share,), CERTAIN, (Clue(About.AMOUNT, "for", message, values),), Proof.PAYOUT)
            else:
                clue = Clue(About.AMOUNT, "against", N_("no payments of HelloAsso add up to it: import them"))
                yield Proposal((share,), CERTAIN if said.hint else _HINTED, (clue,))

    def _gone_back(self, said: Said, leads: Sequence[Lead]) -> Iterator[Proposal]:
        """A payment that the bank took back, or money that was given back: never certain."""
        line, is_bounce = said.line, bool(BOUNCED.search(said.folded))
        found: list[tuple[Paid, int, tuple[Clue, ...]]] = []
        for word in _figures(said) if is_bounce else ():
            clue = Clue(About.REFERENCE, "for", N_("{number} is in the text"), {"number": word})
            found += ((paid, CERTAIN, (clue,)) for paid in self._paid.get((word, -line.amount), ()))
        less = 0 if is_bounce or REFUNDED.search(said.folded) else NEAR
        for lead in leads:
            theirs = self._paid.get((lead.party_id, -line.amount), [])[: -_FEW - 1 : -1]
            theirs.sort(key=lambda paid: not (paid.is_cheque if is_bounce else paid.is_spare))
            if not (is_bounce or any(paid.is_spare for paid in theirs)):  # a whole payment too many is given back whole
                yield from self._credits.proposals(line, lead)
            found += ((paid, lead.score - less - rank, lead.clues) for rank, paid in enumerate(theirs))
        if not any(lead.is_payer for lead in leads):
            theirs = [paid for paid in self._paid.get((None, -line.amount), [])[-_SHOWN:] if said.names(paid.name)]
            found += ((paid, PROBABLE + 2, (named_clue(paid.name),)) for paid in theirs)
            yield from () if is_bounce else self._credits.of_strangers(said)
        if is_bounce:
            last = _between(self._cheques.get(-line.amount, []), line.booked_on, FAR, 0)
            found += ((paid, PROBABLE if len(last) == 1 else _WEAK, ()) for paid in last)
        cheques = {word.lstrip("0") for word in said.words if word.isdecimal() and len(word) == _CHEQUE_FIGURES}
        for paid, score, clues in found:
            if is_bounce and cheques and paid.cheque_number and paid.cheque_number.lstrip("0") not in cheques:
                message = N_("its cheque is no. {number}")
                other = Clue(About.REFERENCE, "against", message, {"number": paid.cheque_number})
                score, clues = score - _OTHER_CHEQUE, (*clues[:2], other)
            if paid.paid_on <= max(line.booked_on, self._open_on):
                yield _going_back(line, paid, MatchKind.BOUNCE if is_bounce else MatchKind.REFUND, score, clues)


def _going_back(line: Movement, paid: Paid, kind: MatchKind, score: int, clues: Sequence[Clue]) -> Proposal:
    """What was refunded of a payment does not go back again: if the bank takes that too, it is lost until repaid."""
    share = Share(kind, paid.refunded - paid.amount, payment_id=paid.id, name=paid.name, number=paid.number)
    if lost := line.amount - share.amount:
        message = N_("{amount} of it had been refunded: noted as an expense, to be asked back")
        clue = Clue(About.AMOUNT, "open", message, {"amount": paid.refunded})
        return Proposal((share, classed(lost, Heading.OTHER, f"{paid.name} {paid.number}")), score, (*clues, clue))
    message = N_("what is left of the payment of {day}") if paid.refunded else N_("that of the payment of {day}")
    return Proposal((share,), score, (*clues, Clue(About.AMOUNT, "for", message, {"day": paid.paid_on})))


def _figures(said: Said) -> list[str]:
    """The words of a line, numbers without the zeros before them."""
    return [word.lstrip("0") for word in said.words]


def _between(payments: Sequence[Paid], day: date, before: int, after: int) -> list[Paid]:
    """The last few of the payments, which are in order, around a day; the latest first."""
    first = bisect_left(payments, day - timedelta(days=before), key=_PAID_ON)
    last = bisect_right(payments, day + timedelta(days=after), key=_PAID_ON)
    return list(reversed(payments[max(first, last - _FEW) : last]))


def _claims(line: Movement, proposal: Proposal) -> list[object]:
    """What only one line can be."""
    if proposal.proof is Proof.TICKET:
        return [(mark(line.email), proposal.shares[0].label)]
    return [
        (each.kind, each.party_id, each.due_id, each.payment_id, each.slip_id, each.refund_id)
        for each in proposal.shares
        if each.left == 0 or each.payment_id or each.slip_id or each.refund_id
    ]


def _is_rival(first: Proposal, other: Proposal) -> bool:
    """Whether another answer is possible too. A payment that was typed before always is: nothing is recorded twice."""
    share = other.shares[0]
    if first.proof is Proof.NUMBER:
        return other.proof is not None
    if share.kind is MatchKind.CLASSED and other.score < PROBABLE:  # a word in the text, no more
        return False
    if share.payment_id is not None and other.score > _WEAK:
        return True
    is_same_member = share.party_id is not None and share.party_id == first.shares[0].party_id
    if first.proof is Proof.REFERENCE and (is_same_member or other.score < PROBABLE):
        return False
    return other.score >= _RIVAL
