"""What an event asks, on which footing people come, and what was paid for their places."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from decimal import Decimal
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, select, true
from sqlalchemy.orm import Session

from secretariat.association.reads import standing_locks
from secretariat.association.records import Association
from secretariat.bank.records import BankAccount, BankLine, BankMatch
from secretariat.bank.rules.kinds import Heading
from secretariat.bank.rules.texts import means_in
from secretariat.dues.rules import PaymentMethod
from secretariat.events.records import Event, EventOption, Registration, RegistrationPayment
from secretariat.events.rules.tickets import ZERO, Footing, Money, Offer, Prices, unbanked
from secretariat.members.records import Membership
from secretariat.members.rules import State

_CHUNK = 500
_IN_THE_BOX = (PaymentMethod.CASH, PaymentMethod.CHEQUE)


def prices_of(session: Session, event: Event) -> Prices:
    """The two prices of an event, its tariffs and its options, in the order in which they were typed."""
    query = select(EventOption.name, EventOption.price, EventOption.is_tariff).filter_by(event_id=event.id)
    offers = tuple(Offer(*row) for row in session.execute(query.order_by(EventOption.id)))
    return Prices(event.member_price, event.guest_price, offers)


def late_pay_as_guests(session: Session) -> bool:
    """Whether the price for members is for those only whose dues are not late."""
    return bool(session.scalar(select(Association.late_pay_as_guests).limit(1)))


def footings(session: Session, party_ids: Collection[int | None], on: date, prices: Prices) -> dict[int, Footing]:
    """Which of these parties are active members, and whether they were late on a day, where that changes the price."""
    ids, found = sorted(filter(None, party_ids)), dict[int, Footing]()
    minds_dues = prices.member != prices.guest and late_pay_as_guests(session)
    for start in range(0, len(ids), _CHUNK):
        active = (Membership.party_id.in_(ids[start : start + _CHUNK]), Membership.state == State.ACTIVE)
        members = list(session.scalars(select(Membership.party_id).where(*active)))
        found |= dict.fromkeys(members, Footing.MEMBER)
        if minds_dues and members:
            from secretariat.dues.reads.standings import standings  # few events need it

            stood = standings(session, on, members)
            found |= {id_: Footing.LATE for id_, each in stood.items() if not each.standing.is_up_to_date}
    return found


def footing_of(session: Session, row: Registration, event: Event, prices: Prices) -> Footing:
    """On which footing somebody registered, for themselves or for their organisation."""
    on = row.registered_at.astimezone(ZoneInfo(event.time_zone)).date()
    return max(footings(session, (row.organisation_id, row.person_id), on, prices).values(), default=Footing.GUEST)


def _known(session: Session, last_on: date | None) -> ColumnElement[bool]:
    """The matches that count for a period: once it is locked, not those that came after its lock."""
    locks = [each for each in standing_locks(session) if each.until >= last_on] if last_on else []
    if not locks:
        return true()
    lock = locks[0]
    in_time = BankMatch.counts_on.is_(None) | (BankMatch.counts_on <= lock.until)
    return in_time & (BankLine.id <= lock.last_line_id) & (BankMatch.matched_on <= lock.locked_on)


def moneys(session: Session, *which: ColumnElement[bool], last_on: date | None = None) -> defaultdict[int, list[Money]]:
    """By registration, for those that ``which`` keeps: what was noted, then what lines of the bank show."""
    found: defaultdict[int, list[Money]] = defaultdict(list)
    noted = select(RegistrationPayment).join(Registration).where(*which).order_by(RegistrationPayment.id)
    for row in session.scalars(noted):
        found[row.registration_id].append(Money(row.amount, row.paid_on, row.method, row.is_online, row.id, row.ticket))
    lines = (
        select(Registration.id, BankMatch.amount, BankLine.booked_on, BankLine.text, BankAccount.is_online)
        .join(BankMatch, BankMatch.registration_id == Registration.id)
        .join(BankLine, BankLine.id == BankMatch.line_id)
        .join(BankAccount, BankAccount.id == BankLine.account_id)
        .where(_known(session, last_on))
    )
    for id_, amount, on, text, is_online in session.execute(lines.where(*which).order_by(BankMatch.id)):
        found[id_].append(Money(amount, on, PaymentMethod.CARD if is_online else means_in(text), is_online))
    return found


def in_no_account(session: Session, first_on: date, last_on: date) -> Decimal:
    """What was noted as paid for places from one day to another, and no line of the bank has brought since.

    What was classed under events by hand in those days is taken for it; but a transfer is neither cash nor cheques.
    """
    of_days = select(RegistrationPayment.registration_id).where(RegistrationPayment.paid_on.between(first_on, last_on))
    boxed = sent = ZERO
    for of_place in moneys(session, Registration.id.in_(of_days.correlate(None)), last_on=last_on).values():
        waiting = [each for each in unbanked(of_place) if first_on <= each.on <= last_on]
        boxed += sum(each.amount for each in waiting if each.method in _IN_THE_BOX)
        sent += max(ZERO, sum((each.amount for each in waiting if each.method not in _IN_THE_BOX), ZERO))
    by_hand = select(BankMatch.amount, BankLine.text, BankAccount.is_online).select_from(BankMatch).join(BankLine)
    by_hand = by_hand.join(BankAccount, BankAccount.id == BankLine.account_id).where(
        BankMatch.heading == Heading.EVENT,
        BankMatch.registration_id.is_(None),
        BankMatch.amount > ZERO,
        BankLine.booked_on.between(first_on, last_on),
        _known(session, last_on),
    )
    for amount, text, is_online in session.execute(by_hand):
        if is_online or means_in(text) is PaymentMethod.TRANSFER:
            sent -= amount
        else:
            boxed -= amount
    return max(ZERO, boxed + max(ZERO, sent))
