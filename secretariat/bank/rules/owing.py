"""Which dues, or which payment that was typed before, money from members is for."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import combinations

from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.known import Known, Movement, Owed, Paid, Uncalled
from secretariat.bank.rules.payers import Lead, Payers
from secretariat.bank.rules.proposals import PROBABLE, About, Clue, Proof, Proposal, Share, classed
from secretariat.bank.rules.texts import BILLED, Said
from secretariat.base.i18n import N_
from secretariat.dues.rules import ZERO

NEAR, FAR = 15, 180
"""Days between a payment that was typed and its line: as a rule, and at most."""
_MOST_DUES = 8  # of several members, among which sums are looked for
_FEW = 3
_BY_AMOUNT = 45
_EXPLAINED, _MORE, _PART, _SPARE = 4, 14, 18, 22  # what is taken off a score where the amount is not what is owed


class Owing:
    """What is owed, less what the lines before were certain to pay."""

    def __init__(self, known: Known, payers: Payers) -> None:
        self._members, self._open_on = payers.members, known.open_on
        self._open: defaultdict[int, dict[int, Owed]] = defaultdict(dict)
        self._by_amount: defaultdict[Decimal, list[Owed]] = defaultdict(list)
        self._typed: defaultdict[tuple[int, Decimal], list[Paid]] = defaultdict(list)
        self._uncalled: defaultdict[int, dict[Decimal | None, Uncalled]] = defaultdict(dict)
        for each in known.uncalled:
            self._uncalled[each.party_id][each.price] = each
        self._kept = {each.party_id: each for each in reversed(known.kept)}
        for due in known.dues:
            if due.left > 0 and due.party_id in self._members:
                self._open[due.party_id][due.id] = due
                self._by_amount[due.left].append(due)
        for paid in known.payments:
            for party_id in paid.party_ids if paid.is_awaited else ():
                self._typed[party_id, paid.amount].append(paid)

    def settle(self, share: Share) -> None:
        """A line is certain to pay all of a due."""
        self._open[share.party_id or 0].pop(share.due_id or 0, None)
        if share.is_called:
            del self._uncalled[share.party_id or 0]

    def proposals(self, said: Said, leads: Sequence[Lead]) -> Iterator[Proposal]:
        """All that money which came in may be for members; nothing is certain of one whose cheque is kept."""
        for each in self._split_extra_gift(said, leads):
            theirs = (self._kept.get(share.party_id or 0) for share in each.shares) if self._kept else ()
            if (kept := next(filter(None, theirs), None)) is None:
                yield each
            else:
                message = N_("a cheque of {amount} is kept for it until {day}")
                clue = Clue(About.AMOUNT, "against", message, {"amount": kept.amount, "day": kept.until})
                yield each._replace(clues=(*each.clues[:3], clue), proof=None)

    def _split_extra_gift(self, said: Said, leads: Sequence[Lead]) -> Iterator[Proposal]:
        """Yield the proposals for the amount without HelloAsso's extra gift, which gets its own share."""
        if not 0 < said.extra_gift < said.line.amount:
            yield from self._possible(said, leads)
            return
        for lead in leads:  # the whole amount may have been typed already
            yield from self._typed_before(said, lead)
        membership = Said(said.line._replace(amount=said.line.amount - said.extra_gift))
        membership.hint = None  # the word « don » is accounted for
        gift = classed(said.extra_gift, Heading.GIFT)
        for proposal in self._possible(membership, leads):
            yield proposal._replace(shares=(*proposal.shares, gift), proof=None)

    def _possible(self, said: Said, leads: Sequence[Lead]) -> Iterator[Proposal]:
        for lead in leads:
            yield from self._typed_before(said, lead)
            prices = self._uncalled.get(lead.party_id, {})
            if (newcomer := prices.get(said.line.amount) or prices.get(None)) and not self._open[lead.party_id]:
                yield self._of_newcomer(said, lead, newcomer)
            else:
                yield from self._of_one(said, lead)
        yield from self._of_several(said, leads)
        same = self._by_amount.get(said.line.amount, ())
        if len(same) <= _FEW and not (said.hint or said.line.is_online or any(lead.is_payer for lead in leads)):
            for due in same:
                if due.id in self._open[due.party_id]:
                    clues = (_exact(due), *Lead(due.party_id).clues)
                    yield Proposal((self._share(due, due.left),), _BY_AMOUNT, clues)

    def _typed_before(self, said: Said, lead: Lead) -> Iterator[Proposal]:
        for paid in self._typed.get((lead.party_id, said.line.amount), ()):
            days = abs((said.line.booked_on - paid.paid_on).days)
            quoted = next((due for due in lead.quoted if due.id in paid.due_ids), None)
            if paid.ended_on is not None:  # the line is its coming, or the member pays anew: only a person knows
                if (since := (said.line.booked_on - paid.ended_on).days) <= NEAR and days <= FAR:
                    clues = (*lead.clues, typed_clue(paid, said.line, self._open_on), _reference(said, lead, quoted))
                    yield Proposal((typed_share(paid),), lead.score + (1 if since <= 0 else -1), clues)
            elif quoted or days <= FAR:
                is_near = days <= NEAR and not (paid.is_cheque or paid.is_cash)
                clues = (*lead.clues, typed_clue(paid, said.line, self._open_on), _reference(said, lead, quoted))
                score = lead.score + 1 if is_near else lead.score - (1 if quoted else _MORE)
                yield Proposal((typed_share(paid),), score, clues, _proof(said, lead, quoted) if is_near else None)

    def _of_newcomer(self, said: Said, lead: Lead, newcomer: Uncalled) -> Proposal:
        amount, (party_id, year, asked, price, bracket) = said.line.amount, newcomer
        name, is_exact = self._members[party_id].name, amount == asked
        if asked is None:
            message = N_("not called for {year}, for want of a headcount or a price: this will pay its call")
            clues = (*lead.clues, Clue(About.AMOUNT, "open", message, {"year": str(year)}))
            return Proposal((Share(MatchKind.PAYMENT, amount, party_id, name=name),), lead.score - _MORE, clues)
        share = Share(MatchKind.PAYMENT, amount, party_id, name=name, left=max(asked - amount, ZERO), is_called=True)
        message, values = N_("the scale asks {owed} for {year}"), {"owed": asked, "year": str(year)}
        if price is not None:  # its headcount corrects the call once it is known
            message = N_("no headcount known: bracket {bracket} by the amount, {owed} owed for {year}")
            is_exact, values = False, values | {"bracket": bracket}
        clues = (*lead.clues, Clue(About.AMOUNT, "for" if is_exact else "open", message, values))
        if is_exact:
            return Proposal((share,), lead.score, clues, _proof(said, lead, None) if _fits(said, year) else None)
        return Proposal((share,), lead.score - _MORE, clues)

    def _of_one(self, said: Said, lead: Lead) -> Iterator[Proposal]:
        amount, quoted = said.line.amount, {due.id for due in lead.quoted}
        dues = sorted(
            self._open[lead.party_id].values(), key=lambda due: (due.id not in quoted, str(due.year) not in said.words)
        )
        exact = [due for due in dues if due.left == amount]
        for rank, due in enumerate(exact):
            named = due if due.id in quoted else None
            clues = (*lead.clues, _exact(due), _reference(said, lead, named))
            proof = _proof(said, lead, named) if named or _fits(said, due.year) else None
            score = lead.score - (_PART if rank and exact[0].id in quoted else rank)
            if due.called_on > said.line.booked_on:
                early = Clue(About.DATE, "against", N_("before the call of {day}"), {"day": due.called_on})
                clues, proof = (*clues[:3], early), None
            yield Proposal((self._share(due, amount),), score, clues, proof)
        if exact or not (lead.is_payer or lead.quoted or (lead.naming and dues)):
            return
        shares, rest = [], amount
        for due in dues:
            if rest > 0 and (due is dues[0] or not said.hint or due.left <= rest):
                shares.append(self._share(due, min(rest, due.left)))
                rest -= shares[-1].amount
        owed = sum((due.left for due in dues), ZERO)
        if rest:
            spare = Share(MatchKind.PAYMENT, rest, lead.party_id, name=self._members[lead.party_id].name)
            shares.append(classed(rest, said.hint[0]) if said.hint and dues else spare)
            message = N_("{rest} more than what is owed") if dues else N_("this member owes nothing")
            less = _SPARE if not dues else _EXPLAINED if said.hint else _MORE
            clue = Clue(About.AMOUNT, "open" if dues else "against", message, {"rest": rest})
        elif not shares[-1].left:
            less, clue = 1, _sum(shares)
        elif amount in dues[0].parts:
            less, clue = 1, Clue(About.AMOUNT, "for", N_("that of an instalment"))
        else:
            less, clue = _PART, Clue(About.AMOUNT, "open", N_("a part of the {owed} that are owed"), {"owed": owed})
        reference = _reference(said, lead, next(iter(lead.quoted), None))
        yield Proposal(tuple(shares), lead.score - less, (*lead.clues, clue, reference))

    def _of_several(self, said: Said, leads: Sequence[Lead]) -> Iterator[Proposal]:
        """Dues of several members that add up to the line: never certain."""
        amount = said.line.amount
        pool = [(lead, due) for lead in leads for due in self._open[lead.party_id].values() if due.left < amount]
        pool = sorted(pool, key=lambda each: each[1] not in each[0].quoted)[:_MOST_DUES]
        if sum(due.left for _lead, due in pool) < amount:
            return
        for size in range(2, len(pool) + 1):
            for chosen in combinations(pool, size):
                if sum(due.left for _lead, due in chosen) == amount and _are_several([lead for lead, _due in chosen]):
                    shares = tuple(self._share(due, due.left) for _lead, due in chosen)
                    score = sum(lead.score for lead, _due in chosen) // size
                    first, last = chosen[0][0], chosen[-1][0]
                    clues = (*last.clues[:1], _sum(shares), _reference(said, first, next(iter(first.quoted), None)))
                    yield Proposal(shares, max(score, min(first.score, PROBABLE) - 1), clues)

    def _share(self, due: Owed, amount: Decimal) -> Share:
        name = self._members[due.party_id].name
        return Share(
            MatchKind.PAYMENT, amount, due.party_id, due.id, name=name, number=due.reference, left=due.left - amount
        )


def typed_share(paid: Paid) -> Share:
    """A line that is a payment which was typed before."""
    return Share(MatchKind.PAYMENT, paid.amount, payment_id=paid.id, name=paid.name, number=paid.number)


def typed_clue(paid: Paid, line: Movement, open_on: date) -> Clue:
    """When it was received, and whether the bank knows better."""
    days, message = abs((line.booked_on - paid.paid_on).days), N_("the same amount was typed as received on {day}")
    if paid.ended_on is not None:
        message = N_("typed as received on {day}, gone back on {ended}")
        return Clue(About.DATE, "open", message, {"day": paid.paid_on, "ended": paid.ended_on})
    is_moved = line.booked_on < paid.paid_on or (days and paid.is_transfer)
    if is_moved and min(line.booked_on, paid.paid_on) >= open_on:
        message = N_("typed as received on {day}: it takes the day of the bank")
    return Clue(About.DATE, "for" if days <= NEAR else "open", message, {"day": paid.paid_on})


def _proof(said: Said, lead: Lead, quoted: Owed | None) -> Proof | None:
    """A number proves nothing when a stranger pays, a payer nothing when the text speaks of something else."""
    if said.has_other_purpose(lead.naming):
        return None
    if quoted is not None:
        return Proof.REFERENCE if lead.is_payer or not (said.key or said.marks) else None
    if lead.is_marked and not (said.hint or said.numbers or BILLED.search(said.folded)):
        return Proof.EMAIL if said.line.is_online else Proof.PAYER
    return None


def _are_several(leads: Sequence[Lead]) -> bool:
    """Two companies of one name are not named both by it."""
    return len({lead.naming.places if lead.naming and not lead.paid_on else lead.party_id for lead in leads}) > 1


def _fits(said: Said, year: int) -> bool:
    """Whether the text names no other year than that of a due."""
    years = {word for word in said.words if len(word) == 4 and word.startswith("20")}
    return not years or str(year) in years


def _exact(due: Owed) -> Clue:
    return Clue(About.AMOUNT, "for", N_("exactly what is left of {year}"), {"year": str(due.year)})


def _sum(shares: Sequence[Share]) -> Clue:
    values = {"parts": tuple(each.amount for each in shares), "total": sum(each.amount for each in shares)}
    return Clue(About.AMOUNT, "for", N_("{parts} = {total}"), values)


def _reference(said: Said, lead: Lead, quoted: Owed | None) -> Clue:
    if quoted is not None:
        return Clue(About.REFERENCE, "for", N_("{number} is in the text"), {"number": quoted.reference})
    if lead.quoted:
        return Clue(About.REFERENCE, "open", N_("that of another of its calls"))
    if said.numbers:
        return Clue(About.REFERENCE, "against", N_("the text gives another one"))
    return Clue(About.REFERENCE, "open", N_("none in the text"))
