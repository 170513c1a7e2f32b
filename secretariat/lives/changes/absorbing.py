"""One record takes in another: the values that were chosen, the membership, then all that names it.

Each step is written by itself, so that each has its own image in the journal: separating puts back those that still
stand (decision 053).
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from datetime import date
from typing import Any

from sqlalchemy import Column, select

from secretariat.association.reads import first_open_day
from secretariat.dues.records import Allocation, Due, Payment
from secretariat.lives.changes import doubles
from secretariat.lives.reads.fates import Fate, fates
from secretariat.lives.reads.meetings import is_of_held
from secretariat.lives.reads.points import CATEGORY, COLLEGE, COLUMNS, EXTRA, HEADCOUNT, NAME
from secretariat.lives.rules import liveliness
from secretariat.mailing.records import Message
from secretariat.mailing.rules import BY_ITSELF, NEVER_ARRIVED, MessageState
from secretariat.members.changes.names import call, follow_name, set_former_names
from secretariat.members.reads import former_names
from secretariat.members.records import Headcount, Membership, MembershipState, Party, PartyAddress, PartyMerge
from secretariat.members.rules import ENDED, AddressKind, State
from secretariat.store.base import Record
from secretariat.store.reverting import clashes, kind_of, values_of
from secretariat.store.units import WriteUnit


def absorb(unit: WriteUnit, merge: PartyMerge, taken: Collection[str]) -> None:
    """Carry a merge out; ``taken`` are the keys of the points on which the absorbed record's value is the right one."""
    kept, absorbed, on = unit.get(Party, merge.kept_id), unit.get(Party, merge.absorbed_id), merge.merged_on
    before = kept.name
    _take_values(unit, kept, absorbed, taken)
    _take_rows(unit, kept, absorbed, taken)
    membership = _go_on(unit, kept, absorbed, taken, on)
    _move_money(unit, absorbed.id, kept.id, membership)
    doubles.correct_rolls(unit, kept, absorbed.id, membership, on)
    moved = set(_move_rows(unit, absorbed.id, kept.id))
    doubles.count_once(unit, kept.id, moved, on)
    _leave_own_group(unit, kept)
    names = former_names(unit.session, kept.id).get(kept.id, ())
    set_former_names(unit, kept, [*names, before, absorbed.name], on)
    for name in (before, absorbed.name):
        follow_name(unit, name, kept.name)
    unit.session.flush()
    if not absorbed.is_archived:
        kept.is_archived, absorbed.is_archived = False, True
    unit.session.flush()


def rebook(unit: WriteUnit, row: Due | Payment, party_id: int, open_on: date) -> None:
    """Give a due or a payment to another party; locked accounts go on holding it under the one that they name."""
    is_locked = (row.called_on if isinstance(row, Due) else row.paid_on) < open_on
    if isinstance(row, Due) and not is_locked and open_on > date.min:  # it may have been paid before it was called
        early = select(Allocation.id).where(Allocation.due_id == row.id, Allocation.begins_on < open_on)
        is_locked = unit.session.scalar(early.limit(1)) is not None
    booked_to = row.booked_to or (row.party_id if is_locked else None)
    row.party_id, row.booked_to = party_id, None if booked_to == party_id else booked_to


def _take_values(unit: WriteUnit, kept: Party, absorbed: Party, taken: Collection[str]) -> None:
    for key in taken:
        for name in COLUMNS.get(key, ()):
            value = getattr(absorbed, name)
            setattr(kept, name, None if name == Party.parent_id.key and value == kept.id else value)
        if key == NAME:
            call(kept)
        if key.startswith(EXTRA):
            name = key.removeprefix(EXTRA)
            rest = {other: value for other, value in kept.extra.items() if other != name}
            kept.extra = rest | ({name: absorbed.extra[name]} if name in absorbed.extra else {})
        unit.session.flush()
    if absorbed.notes.strip() not in kept.notes:
        kept.notes = "\n".join(filter(None, (kept.notes.strip(), absorbed.notes.strip())))
    unit.session.flush()


def _take_rows(unit: WriteUnit, kept: Party, absorbed: Party, taken: Collection[str]) -> None:
    """The other addresses and the headcounts: what would stand in the way of those that were chosen goes."""
    session = unit.session
    for kind in AddressKind:
        loser = kept if kind.value in taken else absorbed
        for address in session.query(PartyAddress).filter_by(party_id=loser.id, kind=kind).all():
            unit.delete(address)
    winner, loser = (absorbed, kept) if HEADCOUNT in taken else (kept, absorbed)
    chosen = session.query(Headcount).filter_by(party_id=winner.id).order_by(Headcount.counted_on.desc()).first()
    theirs = session.query(Headcount).filter_by(party_id=loser.id).order_by(Headcount.counted_on.desc()).all()
    if chosen is None or not theirs or theirs[0].count != chosen.count:
        for count in (each for each in theirs if chosen is None or each.counted_on >= chosen.counted_on):
            unit.delete(count)


def _go_on(unit: WriteUnit, kept: Party, absorbed: Party, taken: Collection[str], on: date) -> Membership | None:
    """Let the livelier of two memberships go on under the kept number, and end the absorbed one as if it had never run
    apart; the present membership of the kept record."""
    ours, theirs = (
        unit.session.query(Membership).filter_by(party_id=each.id).order_by(Membership.id.desc()).first()
        for each in (kept, absorbed)
    )
    if ours is None or theirs is None:
        return ours
    groups = {f"{key}_id": getattr(theirs if key in taken else ours, f"{key}_id") for key in (CATEGORY, COLLEGE)}
    states = unit.session.query(MembershipState).filter_by(membership_id=theirs.id).order_by(MembershipState.id).all()
    coming = [each for each in states if each.since > on]
    if liveliness(theirs.state) > liveliness(ours.state):
        period = Membership.told_by(theirs) | {"party_id": kept.id, "number": ours.number}
        ours, copied = _written(unit, Membership() if ours.state in ENDED else ours, period), states
    elif ours.state is theirs.state and ours.left_on is None and coming:
        copied = coming
        _written(unit, ours, {"left_on": theirs.left_on, "state_since": ours.state_since or on})
    else:
        copied = []
    for state in copied:
        unit.add(MembershipState(**MembershipState.told_by(state) | {"membership_id": ours.id}))
    _written(unit, ours, groups)
    both_run = {ours.state, theirs.state} <= {State.ACTIVE, State.SUSPENDED}
    if both_run or ours.state is theirs.state:
        # Seniority can decide who votes, so it must not depend on which record is kept.
        is_theirs_older = both_run and (theirs.joined_on or date.max) < (ours.joined_on or date.max)
        first, second = (theirs, ours) if is_theirs_older else (ours, theirs)
        for column in (Membership.joined_on, Membership.admitted_by, Membership.admitted_on):
            _written(unit, ours, {column.key: getattr(first, column.key) or getattr(second, column.key)})
    for state in coming:
        unit.delete(state)
    if theirs.state not in ENDED:
        left_on = min(theirs.joined_on or on, on)
        _written(unit, theirs, {"state": State.DISSOLVED, "state_since": on, "left_on": left_on})
    return ours


def _written(unit: WriteUnit, row: Membership, values: dict[str, Any]) -> Membership:
    for name, value in values.items():
        setattr(row, name, value)
    return unit.add(row)


def _move_money(unit: WriteUnit, absorbed_id: int, kept_id: int, membership: Membership | None) -> None:
    open_on = first_open_day(unit.session)
    for due in unit.session.query(Due).filter_by(party_id=absorbed_id).all():
        assert membership is not None
        rebook(unit, due, kept_id, open_on)
        due.membership_id = membership.id
    for payment in unit.session.query(Payment).filter_by(party_id=absorbed_id).all():
        rebook(unit, payment, kept_id, open_on)
    unit.session.flush()


def _move_rows(unit: WriteUnit, absorbed_id: int, kept_id: int) -> Iterator[Record]:
    """Give the kept record all that follows; each row that moved."""
    session = unit.session
    for column in (column for column, fate in fates().items() if fate in (Fate.FOLLOWS, Fate.UNTIL_HELD)):
        kind = kind_of(column.table.name)
        rows = session.scalars(select(kind).where(column == absorbed_id).order_by(kind.id)).all()
        for row in [each for each in rows if not (isinstance(each, Message) and _is_twice(unit, each, kept_id))]:
            if _may_move(unit, row, column, kept_id):
                setattr(row, column.name, kept_id)
                yield row
        session.flush()


def _may_move(unit: WriteUnit, row: Record, column: Column[Any], kept_id: int) -> bool:
    values = values_of(row) | {column.name: kept_id}
    return not is_of_held(unit.session, column.table.name, values) and not clashes(unit.session, column.table, values)


def _is_twice(unit: WriteUnit, message: Message, kept_id: int) -> bool:
    """What has not left, and was written to the kept record too, stays behind, where it does not leave any more; a
    numbered paper is never the same as another."""
    if message.state not in {*BY_ITSELF, MessageState.PRINTED} or message.paper:
        return False
    same = select(Message.id).filter_by(mailing_id=message.mailing_id, party_id=kept_id)
    stands = Message.state.not_in((*NEVER_ARRIVED, MessageState.WITHDRAWN))
    return unit.session.scalar(same.where(stands).limit(1)) is not None


def _leave_own_group(unit: WriteUnit, kept: Party) -> None:
    """A record that belonged to its twin, even through others, does not belong to itself."""
    seen, above = {kept.id}, kept.parent_id
    while above is not None and above not in seen:
        seen.add(above)
        above = unit.get(Party, above).parent_id
    if above == kept.id:
        kept.parent_id = None
    unit.session.flush()
