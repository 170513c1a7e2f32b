"""Merge one record into another: chosen values, membership, then all rows that refer to it.

Each step is flushed separately and so has its own row change in the journal; unmerging reverts those that are still
current (decision 053).
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from datetime import date
from typing import Any

from sqlalchemy import Column, select

from secretariat.db.model_base import Record
from secretariat.db.partial_revert import get_model_class, get_row_values, violates_unique_constraint
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.dues.models import Allocation, Due, Payment
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules import QUEUED_STATES, UNDELIVERED_STATES, MessageState
from secretariat.features.members.models import (
    Headcount,
    Membership,
    MembershipState,
    OnMerge,
    Party,
    PartyAddress,
    PartyMerge,
)
from secretariat.features.members.mutations.rename_and_convert_party import (
    set_former_names,
    update_name_references,
    update_party_names,
)
from secretariat.features.members.queries import load_former_names
from secretariat.features.members.rules import ENDED, AddressKind, State
from secretariat.features.merge.mutations import post_merge_deduplication
from secretariat.features.merge.queries.field_comparison import (
    CATEGORY,
    COLLEGE,
    COLUMNS_BY_FIELD,
    EXTRA,
    HEADCOUNT,
    NAME,
)
from secretariat.features.merge.queries.fk_policy import get_merge_policies
from secretariat.features.merge.queries.meetings_protected_from_merge import belongs_to_final_meeting
from secretariat.features.merge.rules import rank_membership_state


def apply_merge(unit: WriteUnit, merge: PartyMerge, taken_keys: Collection[str]) -> None:
    """Merge the absorbed record into the kept one and archive it.

    ``taken_keys`` lists the compared fields for which the absorbed record's value wins.
    """
    kept, absorbed, on = unit.get(Party, merge.kept_id), unit.get(Party, merge.absorbed_id), merge.merged_on
    before = kept.name
    _take_values(unit, kept, absorbed, taken_keys)
    _drop_rejected_rows(unit, kept, absorbed, taken_keys)
    membership = _merge_memberships(unit, kept, absorbed, taken_keys, on)
    _move_money(unit, absorbed.id, kept.id, membership)
    post_merge_deduplication.merge_roll_lines(unit, kept, absorbed.id, membership, on)
    moved = set(_move_rows(unit, absorbed.id, kept.id))
    post_merge_deduplication.deduplicate_moved_rows(unit, kept.id, moved, on)
    _break_parent_cycle(unit, kept)
    names = load_former_names(unit.session, kept.id).get(kept.id, ())
    set_former_names(unit, kept, [*names, before, absorbed.name], on)
    for name in (before, absorbed.name):
        update_name_references(unit, name, kept.name)
    unit.session.flush()
    if not absorbed.is_archived:
        kept.is_archived, absorbed.is_archived = False, True
    unit.session.flush()


def reassign_due_or_payment(unit: WriteUnit, row: Due | Payment, party_id: int, open_on: date) -> None:
    """Move a due or payment to another party.

    If it falls in the locked period, before ``open_on``, it stays booked to the original party.
    """
    is_locked = (row.called_on if isinstance(row, Due) else row.paid_on) < open_on
    if isinstance(row, Due) and not is_locked and open_on > date.min:  # it may have been paid before it was called
        early = select(Allocation.id).where(Allocation.due_id == row.id, Allocation.begins_on < open_on)
        is_locked = unit.session.scalar(early.limit(1)) is not None
    booked_to = row.booked_to or (row.party_id if is_locked else None)
    row.party_id, row.booked_to = party_id, None if booked_to == party_id else booked_to


def _take_values(unit: WriteUnit, kept: Party, absorbed: Party, taken_keys: Collection[str]) -> None:
    for key in taken_keys:
        for name in COLUMNS_BY_FIELD.get(key, ()):
            value = getattr(absorbed, name)
            setattr(kept, name, None if name == Party.parent_id.key and value == kept.id else value)
        if key == NAME:
            update_party_names(kept)
        if key.startswith(EXTRA):
            name = key.removeprefix(EXTRA)
            rest = {other: value for other, value in kept.extra.items() if other != name}
            kept.extra = rest | ({name: absorbed.extra[name]} if name in absorbed.extra else {})
        unit.session.flush()
    if absorbed.notes.strip() not in kept.notes:
        kept.notes = "\n".join(filter(None, (kept.notes.strip(), absorbed.notes.strip())))
    unit.session.flush()


def _drop_rejected_rows(unit: WriteUnit, kept: Party, absorbed: Party, taken_keys: Collection[str]) -> None:
    """Delete the addresses and headcounts that conflict with the chosen ones."""
    session = unit.session
    for kind in AddressKind:
        loser = kept if kind.value in taken_keys else absorbed
        for address in session.query(PartyAddress).filter_by(party_id=loser.id, kind=kind).all():
            unit.delete(address)
    winner, loser = (absorbed, kept) if HEADCOUNT in taken_keys else (kept, absorbed)
    chosen = session.query(Headcount).filter_by(party_id=winner.id).order_by(Headcount.counted_on.desc()).first()
    losing_counts = session.query(Headcount).filter_by(party_id=loser.id).order_by(Headcount.counted_on.desc()).all()
    if chosen is None or not losing_counts or losing_counts[0].count != chosen.count:
        for count in (
            headcount for headcount in losing_counts if chosen is None or headcount.counted_on >= chosen.counted_on
        ):
            unit.delete(count)


def _merge_memberships(
    unit: WriteUnit, kept: Party, absorbed: Party, taken_keys: Collection[str], on: date
) -> Membership | None:
    """Continue the more active membership under the kept number; return the kept membership.

    The absorbed membership is ended as if it had never run separately.
    """
    surviving, duplicate = (
        unit.session.query(Membership).filter_by(party_id=party.id).order_by(Membership.id.desc()).first()
        for party in (kept, absorbed)
    )
    if surviving is None or duplicate is None:
        return surviving
    groups = {
        f"{key}_id": getattr(duplicate if key in taken_keys else surviving, f"{key}_id") for key in (CATEGORY, COLLEGE)
    }
    states = (
        unit.session.query(MembershipState).filter_by(membership_id=duplicate.id).order_by(MembershipState.id).all()
    )
    future_states = [change for change in states if change.since > on]
    if rank_membership_state(duplicate.state) > rank_membership_state(surviving.state):
        period = Membership.column_values(duplicate) | {"party_id": kept.id, "number": surviving.number}
        surviving, copied = (
            _update_membership(unit, Membership() if surviving.state in ENDED else surviving, period),
            states,
        )
    elif surviving.state is duplicate.state and surviving.left_on is None and future_states:
        copied = future_states
        _update_membership(unit, surviving, {"left_on": duplicate.left_on, "state_since": surviving.state_since or on})
    else:
        copied = []
    for state in copied:
        unit.add(MembershipState(**MembershipState.column_values(state) | {"membership_id": surviving.id}))
    _update_membership(unit, surviving, groups)
    both_run = {surviving.state, duplicate.state} <= {State.ACTIVE, State.SUSPENDED}
    if both_run or surviving.state is duplicate.state:
        # Seniority can decide who votes, so it must not depend on which record is kept.
        is_duplicate_older = both_run and (duplicate.joined_on or date.max) < (surviving.joined_on or date.max)
        first, second = (duplicate, surviving) if is_duplicate_older else (surviving, duplicate)
        for column in (Membership.joined_on, Membership.admitted_by, Membership.admitted_on):
            _update_membership(unit, surviving, {column.key: getattr(first, column.key) or getattr(second, column.key)})
    for state in future_states:
        unit.delete(state)
    if duplicate.state not in ENDED:
        left_on = min(duplicate.joined_on or on, on)
        _update_membership(unit, duplicate, {"state": State.DISSOLVED, "state_since": on, "left_on": left_on})
    return surviving


def _update_membership(unit: WriteUnit, row: Membership, values: dict[str, Any]) -> Membership:
    for name, value in values.items():
        setattr(row, name, value)
    return unit.add(row)


def _move_money(unit: WriteUnit, absorbed_id: int, kept_id: int, membership: Membership | None) -> None:
    open_on = load_first_unlocked_date(unit.session)
    for due in unit.session.query(Due).filter_by(party_id=absorbed_id).all():
        assert membership is not None
        reassign_due_or_payment(unit, due, kept_id, open_on)
        due.membership_id = membership.id
    for payment in unit.session.query(Payment).filter_by(party_id=absorbed_id).all():
        reassign_due_or_payment(unit, payment, kept_id, open_on)
    unit.session.flush()


def _move_rows(unit: WriteUnit, absorbed_id: int, kept_id: int) -> Iterator[Record]:
    """Point the movable rows at the kept record, yielding each row moved."""
    session = unit.session
    for column in (
        column for column, policy in get_merge_policies().items() if policy in (OnMerge.FOLLOWS, OnMerge.UNTIL_HELD)
    ):
        kind = get_model_class(column.table.name)
        rows = session.scalars(select(kind).where(column == absorbed_id).order_by(kind.id)).all()
        for row in [
            candidate
            for candidate in rows
            if not (isinstance(candidate, Message) and _is_duplicate_message(unit, candidate, kept_id))
        ]:
            if _may_move(unit, row, column, kept_id):
                setattr(row, column.name, kept_id)
                yield row
        session.flush()


def _may_move(unit: WriteUnit, row: Record, column: Column[Any], kept_id: int) -> bool:
    values = get_row_values(row) | {column.name: kept_id}
    return not belongs_to_final_meeting(unit.session, column.table.name, values) and not violates_unique_constraint(
        unit.session, column.table, values
    )


def _is_duplicate_message(unit: WriteUnit, message: Message, kept_id: int) -> bool:
    """Return whether an unsent message was also written to the kept record.

    It then stays with the absorbed record and is never sent. A numbered document is never a duplicate.
    """
    if message.state not in {*QUEUED_STATES, MessageState.PRINTED} or message.paper:
        return False
    same = select(Message.id).filter_by(mailing_id=message.mailing_id, party_id=kept_id)
    is_effective = Message.state.not_in((*UNDELIVERED_STATES, MessageState.WITHDRAWN))
    return unit.session.scalar(same.where(is_effective).limit(1)) is not None


def _break_parent_cycle(unit: WriteUnit, kept: Party) -> None:
    """Clear the parent of a record that the merge made its own ancestor."""
    seen, ancestor_id = {kept.id}, kept.parent_id
    while ancestor_id is not None and ancestor_id not in seen:
        seen.add(ancestor_id)
        ancestor_id = unit.get(Party, ancestor_id).parent_id
    if ancestor_id == kept.id:
        kept.parent_id = None
    unit.session.flush()
