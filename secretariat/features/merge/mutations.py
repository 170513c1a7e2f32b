"""Merge one record into another.

Each step is flushed separately and so has its own row change in the journal; unmerging reverts those that are still
current (docs/design/members.md#merging).
"""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from sqlalchemy import Column, select
from sqlalchemy.orm import Query

from secretariat.db.model_base import Record
from secretariat.db.partial_revert import (
    get_model_class,
    get_row_values,
    violates_unique_constraint,
)
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.committees.models import Signature
from secretariat.features.dues.models import Due, WaitingPupil
from secretariat.features.dues.service.enrolment_merging import merge_enrolments
from secretariat.features.ledger.models import Receivable, Transaction
from secretariat.features.ledger.mutations import reassign_to_party
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules.message_states import (
    UNDELIVERED_STATES,
    UNSENT_STATES,
    MessageState,
)
from secretariat.features.members.models import (
    SIZE_MODELS,
    DatedSize,
    Membership,
    OnMerge,
    Party,
    PartyAddress,
    PartyMerge,
)
from secretariat.features.members.mutations.family_ties import merge_family_links
from secretariat.features.members.mutations.party_names import (
    set_former_names,
    update_name_references,
    update_party_names,
)
from secretariat.features.members.queries.former_identities import load_former_names
from secretariat.features.members.rules.members import AddressKind
from secretariat.features.merge.deduplication import deduplicate_moved_rows, merge_roll_lines
from secretariat.features.merge.field_comparison_queries import (
    COLUMNS_BY_FIELD,
    EXTRA,
    NAME,
)
from secretariat.features.merge.membership_merging import merge_memberships
from secretariat.features.merge.policies import belongs_to_final_meeting, get_merge_policies


def apply_merge(unit: WriteUnit, merge: PartyMerge, taken_keys: Collection[str]) -> None:
    """Merge the absorbed record into the kept one and archive it.

    ``taken_keys`` lists the compared fields for which the absorbed record's value wins.
    """
    kept = unit.get(Party, merge.kept_id)
    absorbed = unit.get(Party, merge.absorbed_id)
    on = merge.merged_on
    former_name = kept.name

    # When a company merges with its parent, the result belongs to the parent's own group.
    if kept.parent_id == absorbed.id:
        kept.parent_id = absorbed.parent_id
    _take_values(unit, kept, absorbed, taken_keys)
    _drop_rejected_rows(unit, kept, absorbed, taken_keys)
    membership = merge_memberships(unit, kept, absorbed, taken_keys, on)

    merge_enrolments(unit, kept.id, absorbed.id)
    _move_money(unit, absorbed.id, kept.id, membership)
    merge_roll_lines(unit, kept, absorbed.id, membership, on)
    merge_family_links(unit, kept.id, absorbed.id)
    _keep_one_signature(unit, kept.id, absorbed.id)
    _keep_earliest_waits(unit, kept.id, absorbed.id)
    moved = _move_rows(unit, absorbed.id, kept.id)
    deduplicate_moved_rows(unit, kept.id, moved, on)
    _break_parent_cycle(unit, kept)

    names = load_former_names(unit.session, kept.id).get(kept.id, ())
    set_former_names(unit, kept, [*names, former_name, absorbed.name], on)
    for name in (former_name, absorbed.name):
        update_name_references(unit, name, kept.name)
    unit.session.flush()

    if not absorbed.is_archived:
        kept.is_archived = False
        absorbed.is_archived = True
    unit.session.flush()


def _take_values(unit: WriteUnit, kept: Party, absorbed: Party, taken_keys: Collection[str]) -> None:
    for key in taken_keys:
        for name in COLUMNS_BY_FIELD.get(key, ()):
            value = getattr(absorbed, name)
            setattr(kept, name, None if name == Party.parent_id.key and value == kept.id else value)
        if key == NAME:
            update_party_names(kept)
        if key.startswith(EXTRA):
            name = key.removeprefix(EXTRA)
            extra = {other: value for other, value in kept.extra.items() if other != name}
            if name in absorbed.extra:
                extra[name] = absorbed.extra[name]
            kept.extra = extra
        unit.session.flush()

    if absorbed.notes.strip() not in kept.notes:
        kept.notes = "\n".join(filter(None, (kept.notes.strip(), absorbed.notes.strip())))
    unit.session.flush()


def _drop_rejected_rows(unit: WriteUnit, kept: Party, absorbed: Party, taken_keys: Collection[str]) -> None:
    """Delete the addresses, headcounts and turnovers that conflict with the chosen ones."""
    session = unit.session
    for kind in AddressKind:
        loser = kept if kind.value in taken_keys else absorbed
        for address in session.query(PartyAddress).filter_by(party_id=loser.id, kind=kind).all():
            unit.delete(address)

    for measure, model in SIZE_MODELS.items():
        winner, loser = (absorbed, kept) if measure in taken_keys else (kept, absorbed)
        _drop_rejected_sizes(unit, model, winner, loser)


def _drop_rejected_sizes(unit: WriteUnit, model: type[DatedSize], winner: Party, loser: Party) -> None:
    latest_first: Query[Any] = unit.session.query(model).order_by(model.counted_on.desc())
    chosen = latest_first.filter_by(party_id=winner.id).first()
    losing_sizes = latest_first.filter_by(party_id=loser.id).all()
    if chosen is not None and losing_sizes and losing_sizes[0].count == chosen.count:
        return  # both records end on the same figure
    for size in losing_sizes:
        if chosen is None or size.counted_on >= chosen.counted_on:
            unit.delete(size)


def _keep_one_signature(unit: WriteUnit, kept_id: int, absorbed_id: int) -> None:
    """Of two signatures, keep the one that has an image, or else that of the kept record."""
    rows = unit.session.scalars(select(Signature).where(Signature.person_id.in_((kept_id, absorbed_id)))).all()
    if len(rows) < 2:
        return

    winner, loser = sorted(rows, key=lambda row: (row.digest is None, row.person_id != kept_id))
    winner.title = winner.title or loser.title
    winner.is_usual = winner.is_usual or loser.is_usual
    unit.delete(loser)
    unit.session.flush()


def _keep_earliest_waits(unit: WriteUnit, kept_id: int, absorbed_id: int) -> None:
    """Keep the better turn of somebody who is twice on one waiting list."""
    query = select(WaitingPupil).where(WaitingPupil.party_id.in_((kept_id, absorbed_id)))
    lists = set()
    for wait in unit.session.scalars(query.order_by(WaitingPupil.since, WaitingPupil.id)).all():
        if (wait.activity_id, wait.year) in lists:
            unit.delete(wait)
        lists.add((wait.activity_id, wait.year))
    unit.session.flush()


def _move_money(unit: WriteUnit, absorbed_id: int, kept_id: int, membership: Membership | None) -> None:
    open_on = load_first_unlocked_date(unit.session)
    for receivable in unit.session.query(Receivable).filter_by(party_id=absorbed_id).all():
        with unit.session.no_autoflush:  # unmerging expects one row change
            reassign_to_party(unit, receivable, kept_id, open_on)
            if isinstance(receivable, Due):
                assert membership is not None
                receivable.membership_id = membership.id
    for transaction in unit.session.query(Transaction).filter_by(party_id=absorbed_id).all():
        reassign_to_party(unit, transaction, kept_id, open_on)

    kept_name = unit.get(Party, kept_id).name
    for transaction in unit.session.query(Transaction).filter_by(guardian_id=absorbed_id).all():
        transaction.guardian_id = kept_id
        if transaction.payer_name:  # otherwise she paid for herself
            transaction.payer_name = kept_name
    unit.session.flush()


def _move_rows(unit: WriteUnit, absorbed_id: int, kept_id: int) -> set[Record]:
    """Point the movable rows at the kept record, and return those that were moved."""
    session = unit.session
    moved: set[Record] = set()
    for column, policy in get_merge_policies().items():
        if policy not in (OnMerge.FOLLOWS, OnMerge.UNTIL_HELD):
            continue

        kind = get_model_class(column.table.name)
        rows = session.scalars(select(kind).where(column == absorbed_id).order_by(kind.id)).all()
        rows = [row for row in rows if not (isinstance(row, Message) and _is_duplicate_message(unit, row, kept_id))]
        for row in rows:
            if _may_move(unit, row, column, kept_id):
                setattr(row, column.name, kept_id)
                moved.add(row)
        session.flush()
    return moved


def _may_move(unit: WriteUnit, row: Record, column: Column[Any], kept_id: int) -> bool:
    values = get_row_values(row) | {column.name: kept_id}
    if belongs_to_final_meeting(unit.session, column.table.name, values):
        return False
    return not violates_unique_constraint(unit.session, column.table, values)


def _is_duplicate_message(unit: WriteUnit, message: Message, kept_id: int) -> bool:
    """Return whether an unsent message was also written to the kept record.

    It then stays with the absorbed record and is never sent. A numbered document is never a duplicate.
    """
    if message.state not in UNSENT_STATES or message.paper:
        return False
    same = select(Message.id).filter_by(mailing_id=message.mailing_id, party_id=kept_id)
    is_effective = Message.state.not_in((*UNDELIVERED_STATES, MessageState.WITHDRAWN))
    return unit.session.scalar(same.where(is_effective).limit(1)) is not None


def _break_parent_cycle(unit: WriteUnit, kept: Party) -> None:
    """Clear the parent of a record that the merge made its own ancestor."""
    seen = {kept.id}
    ancestor_id = kept.parent_id
    while ancestor_id is not None and ancestor_id not in seen:
        seen.add(ancestor_id)
        ancestor_id = unit.get(Party, ancestor_id).parent_id
    if ancestor_id == kept.id:
        kept.parent_id = None
    unit.session.flush()
