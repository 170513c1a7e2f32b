"""What is done for each line of a list: a pure function of the list, of the event, and of what the user answered."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal

from secretariat.base.text import Namesakes
from secretariat.dues.rules import PaymentMethod
from secretariat.events.rules import EXPECTED, TAKES_A_PLACE, RegistrationState
from secretariat.events.rules.lists.known import may_be_one_firm
from secretariat.events.rules.lists.lines import ListLine, Order, companion_name
from secretariat.events.rules.lists.recognising import By, Recognised, Sort, Who
from secretariat.events.rules.lists.steps import ADDING, Answers, Deed, Ground, Plan, Seat, Step
from secretariat.events.rules.tickets import ZERO, Footing, RegistrationChannel

_GONE = RegistrationState.CANCELLED
_COMING = EXPECTED | {RegistrationState.WAITING}


def plan(ground: Ground, answers: Answers) -> Plan:
    """What a list does. Orders that stand come first, the oldest first: they take the places that are left."""
    planner = _Planner(ground, answers)
    standing = [each for each in ground.lines if each.line.order is Order.STANDS]
    standing.sort(key=lambda each: each.line.ordered_on or date.max)
    steps = [planner.standing(each) for each in standing]
    steps += [planner.ended(each) for each in ground.lines if each.line.order is not Order.STANDS]
    return _placed(ground, steps)


@dataclass
class _Planner:
    """Follows what the lines so far have made of the list of the event."""

    ground: Ground
    answers: Answers
    seats: dict[object, Seat] = field(default_factory=dict)
    by_ticket: dict[str, object] = field(default_factory=dict)
    by_person: defaultdict[int | None, list[object]] = field(default_factory=lambda: defaultdict(list))
    by_name: Namesakes[object] = field(default_factory=Namesakes)
    named: set[object] = field(default_factory=set)  # by a line that stands
    tickets: set[str] = field(default_factory=set)  # of those lines
    refunds: Counter[tuple[object, Decimal]] = field(default_factory=Counter)  # negative lines, by seat and amount
    companions: Counter[str] = field(default_factory=Counter)

    def __post_init__(self) -> None:
        for seat in self.ground.seats:
            self._keep(seat)
        lines = (each.line for each in self.ground.lines)
        self._ended = {line.ticket for line in lines if line.order is not Order.STANDS and not line.kept}

    def standing(self, found: Recognised) -> Step:
        """The step of a line whose order stands."""
        line = found.line
        step, seat = self._who(found)
        if not (line.name or line.email):
            return replace(step, deed=Deed.NOBODY, choices=())
        if line.ticket and (line.ticket in self.tickets or line.ticket in self._ended):
            return replace(step, deed=Deed.TWICE, choices=())
        self.tickets.add(line.ticket)
        if step.who is None:
            return step
        if seat is None:
            return self._done(self._new(step, step.who))
        if seat.state is _GONE:
            again = self._new(step, step.who, seat)
            was_withdrawn = step.by is By.TICKET or (line.number and not line.ticket and seat.is_imported)
            return self._done(again, is_wanted=False, if_not=Deed.WITHDRAWN) if was_withdrawn else self._done(again)
        is_first_ticket = seat.ticket in ("", line.ticket) or seat.ticket in self._ended or not line.ticket
        is_elsewhere = seat.who.person_id is None and "" not in (own := {seat.own_email, line.own_email.lower()})
        is_elsewhere = is_elsewhere and len(own) > 1
        if step.by is By.TICKET or (is_first_ticket and seat.key not in self.named and not is_elsewhere):
            return self._done(self._updated(step, seat))
        return self._twice(step, seat, is_elsewhere=is_elsewhere)

    def ended(self, found: Recognised) -> Step:
        """The step of a line whose order was cancelled or refunded, or that says no."""
        line = found.line
        step, seat = self._who(found)
        idle = {Order.DECLINED: Deed.DECLINED, Order.ELSEWHERE: Deed.ELSEWHERE}.get(line.order, Deed.CANCELLED)
        step = replace(step, deed=idle, choices=())
        if seat is None or line.order is Order.ELSEWHERE:
            return step
        back = seat.by_ticket.get(line.ticket, ZERO) if line.ticket and line.order is Order.REFUNDED else ZERO
        back = max(ZERO, min(back, seat.paid))
        if line.is_given_back and back and (part := self._given_back(line, seat, back)) < back:
            return self._done(_reduced(step, seat, part))
        after = replace(seat, paid=seat.paid - back, by_ticket={**seat.by_ticket, line.ticket: ZERO})
        step = replace(step, seat=seat)
        may_leave = seat.state in _COMING if line.order is Order.DECLINED else seat.state is not _GONE
        if may_leave and seat.key not in self.named and seat.ticket in ("", line.ticket):
            # Who was registered by hand may pay otherwise, and who is here has come.
            is_wanted = seat.ticket == line.ticket and seat.state is not RegistrationState.PRESENT
            leaving = replace(step, deed=Deed.WITHDRAW, seat=replace(after, state=_GONE), before=seat, money=-back)
            return self._done(leaving, is_wanted=is_wanted)
        return self._done(replace(step, deed=Deed.UPDATE, seat=after, before=seat, money=-back)) if back else step

    def _given_back(self, line: ListLine, seat: Seat, held: Decimal) -> Decimal:
        """What a negative line takes of the money ``held`` for its ticket; each noted refund stands for one line."""
        amount = line.with_options
        self.refunds[seat.key, amount] += 1
        is_noted = self.refunds[seat.key, amount] <= seat.refunds.count(amount)
        return ZERO if is_noted else max(ZERO, min(amount, held - line.kept))

    def _who(self, found: Recognised) -> tuple[Step, Seat | None]:
        """Whom a line names, if that is known, and their seat if they have one."""
        line = found.line
        step = Step(line=line, by=found.by, choices=found.choices, deed=Deed.CHOOSE)
        if line.ticket in self.by_ticket:
            seat = self.seats[self.by_ticket[line.ticket]]
            return replace(step, by=By.TICKET, who=seat.who, choices=()), seat
        chosen = next((each for each in found.choices if each.key == self.answers.chosen.get(line.id)), None)
        who = chosen or (found.choices[0] if found.is_sure else None)
        if who is None or who.person_id is None:
            seats = self._seats(self.by_name[line.name or found.choices[0].name])
            same = [each for each in seats if line.email and each.email.lower() == line.email.lower()]
            if same and chosen is None:
                return replace(step, by=By.EMAIL, who=same[0].who, choices=()), same[0]
        if who is None:
            return step, None
        step = replace(step, who=who, by=By.CHOSEN if chosen else found.by)
        namesakes = [
            each
            for each in self._seats(self.by_name[who.name])
            if may_be_one_firm(who.organisation_name, each.who.organisation_name)
            and (each.who.person_id is None or (who.person_id is None and chosen is None))
        ]
        return step, next(iter((self._seats(self.by_person[who.person_id]) if who.person_id else []) + namesakes), None)

    def _seats(self, keys: Sequence[object]) -> list[Seat]:
        return sorted((self.seats[key] for key in keys), key=lambda each: each.state is _GONE)

    def _new(self, step: Step, who: Who, before: Seat | None = None) -> Step:
        line, footing = step.line, self.ground.footing(who, step.line)
        price, tariff = self.ground.price(line, footing)
        email = line.own_email or next(filter(None, who.emails), "") or line.email
        seat = Seat(
            key=line.id,
            who=who,
            email=email,
            is_payers_email=email == line.email and line.is_payers_email,
            state=RegistrationState.REGISTERED,
            price=price,
            tariff=tariff,
            ticket=line.ticket,
            options=line.options,
            note=line.note,
            channel=RegistrationChannel.FILE if line.number else RegistrationChannel.PASTED,
        )
        if before is not None:
            seat = replace(
                seat, key=before.key, id=before.id, paid=before.paid, by_ticket=before.by_ticket, by_hand=before.by_hand
            )
        is_present = self.ground.is_over and line.came is not False
        step = replace(step, who=who, deed=Deed.PRESENT if is_present else Deed.REGISTER, before=before)
        step = replace(step, is_late=footing is Footing.LATE)
        return _paying(step, replace(seat, state=RegistrationState.PRESENT) if is_present else seat)

    def _updated(self, step: Step, seat: Seat) -> Step:
        """What a line adds to somebody who is on the list: never anything but what it says."""
        line, prices = step.line, self.ground.prices
        is_own = seat.ticket in ("", line.ticket) or seat.ticket in self._ended
        options = {**seat.options, **line.options} if is_own or not line.ticket else seat.options
        after = replace(seat, options=options, email=seat.email or line.own_email)
        after = replace(after, price=seat.price + prices.of_options(options) - prices.of_options(seat.options))
        if line.ticket and is_own and seat.ticket != line.ticket:
            after = replace(after, ticket=line.ticket)
            if seat.ticket or seat.price in (prices.member, prices.guest):  # a price that was typed stays
                price, tariff = self.ground.price(replace(line, options=options), self.ground.footing(seat.who, line))
                after = replace(after, price=price, tariff=tariff)
        # A file that is read again after the event does not say that those who bought a ticket came.
        has_come = line.came if line.came is not None else step.by is not By.TICKET and not line.ticket
        is_present = self.ground.is_over and has_come and seat.state is not RegistrationState.PRESENT
        after = replace(after, state=RegistrationState.PRESENT) if is_present else after
        step = _paying(replace(step, before=seat), after)
        return replace(step, deed=Deed.PRESENT if is_present else Deed.ALREADY if step.seat == seat else Deed.UPDATE)

    def _twice(self, step: Step, seat: Seat, *, is_elsewhere: bool) -> Step:
        """A name that has its seat already: one place more, or a mistake. It is asked when money or an address tell."""
        line, name = step.line, seat.who.name
        rank = self.companions[name] + 1
        while self.by_name[called := companion_name(name, rank)]:
            rank += 1
        other = Who(Sort.OTHER, called, None, seat.who.organisation_id, seat.who.organisation_name)
        if is_elsewhere and step.who is not None:
            other = step.who._replace(sort=Sort.OTHER)
        same = seat.who._replace(sort=Sort.SAME)
        chosen = self.answers.twice.get(line.id)
        step = replace(step, choices=(other, same) if line.paid or is_elsewhere else (same, other), is_twice=True)
        if chosen == other.key:
            self.companions[name] = rank
            return self._done(self._new(replace(step, by=By.CHOSEN), other))
        if chosen is None and (is_elsewhere or (line.paid and line.ticket)):
            return replace(step, who=None)
        step = replace(step, who=same)
        if line.paid and line.ticket:
            return self._done(_paying(replace(step, deed=Deed.UPDATE, before=seat), seat))
        return replace(step, deed=Deed.TWICE, seat=seat)

    def _done(self, step: Step, *, is_wanted: bool = True, if_not: Deed | None = None) -> Step:
        """Tick a step as it was answered; the next lines see what a ticked one does."""
        assert step.seat is not None
        if step.line.order is Order.STANDS:
            self.named.add(step.seat.key)
        if step.deed is Deed.ALREADY:
            return step
        is_ticked = self.answers.ticked.get(step.line.id, is_wanted)
        if is_ticked:
            self._keep(step.seat)
        return replace(step, can_tick=True, is_ticked=is_ticked, deed=step.deed if is_ticked else if_not or step.deed)

    def _keep(self, seat: Seat) -> None:
        if seat.key not in self.seats:
            self.by_person[seat.who.person_id].append(seat.key)
            self.by_name[seat.who.name].append(seat.key)
        self.seats[seat.key] = seat
        self.by_ticket.update(dict.fromkeys(filter(None, (seat.ticket, *seat.by_ticket)), seat.key))


def _paying(step: Step, seat: Seat) -> Step:
    """A step with the money that its line tells and that was not noted before: once for each ticket.

    The same sum by the same means, noted by hand, is that money where both would be more than the price.
    """
    line: ListLine = step.line
    said = seat.price if line.is_settled else line.paid
    money = (ZERO if line.ticket in seat.by_ticket else said) if line.ticket else max(ZERO, said - seat.paid)
    if not money:
        return replace(step, seat=seat)
    by_ticket: Mapping[str, Decimal] = {**seat.by_ticket, line.ticket: money} if line.ticket else seat.by_ticket
    seen = min(money, seat.at_bank) if line.is_online else ZERO
    paid = replace(seat, paid=seat.paid + money - seen, at_bank=seat.at_bank - seen, by_ticket=by_ticket)
    if line.ticket and paid.paid > seat.price:
        for each in seat.by_hand:
            if each.amount == money and len({each.method, line.method} - {PaymentMethod.UNKNOWN}) <= 1:
                others = tuple(other for other in seat.by_hand if other is not each)
                return replace(step, seat=replace(paid, paid=paid.paid - money, by_hand=others), money=money, same=each)
    return replace(step, seat=paid, money=money)


def _reduced(step: Step, seat: Seat, back: Decimal) -> Step:
    """The place stays; what is given back comes off its price, unless it was due back anyway."""
    ticket, too_much = step.line.ticket, seat.paid if seat.state is _GONE else max(ZERO, seat.paid - seat.price)
    after = replace(
        seat,
        paid=seat.paid - back,
        price=seat.price - max(ZERO, back - too_much),
        by_ticket={**seat.by_ticket, ticket: seat.by_ticket[ticket] - back},
    )
    return replace(step, deed=Deed.UPDATE if back else Deed.ALREADY, seat=after, before=seat, money=-back)


def _placed(ground: Ground, steps: Sequence[Step]) -> Plan:
    """Give the places: those that are given up go to who waited already, what is left to the list, in its order."""
    leaving = [each.before.state for each in steps if each.is_ticked and each.deed is Deed.WITHDRAW and each.before]
    states = Counter(each.state for each in ground.seats) - Counter(leaving)
    taken = sum(states[each] for each in TAKES_A_PLACE)
    if ground.capacity is not None and ground.gives_places:
        taken += max(0, min(ground.capacity - taken, states[RegistrationState.WAITING]))
    count, waiting, placed = taken, set(), []
    for step in steps:
        is_full = ground.capacity is not None and count >= ground.capacity and not ground.is_over
        if step.seat is not None and (step.seat.key in waiting or (step.deed is Deed.REGISTER and is_full)):
            waiting.add(step.seat.key)
            deed = Deed.WAIT if step.deed is Deed.REGISTER else step.deed
            step = replace(step, deed=deed, seat=replace(step.seat, state=RegistrationState.WAITING))
        elif step.is_ticked and step.deed in ADDING and not (step.before and step.before.state in TAKES_A_PLACE):
            count += 1
        placed.append(step)
    return Plan(steps=tuple(placed), taken=taken, added=count - taken)
