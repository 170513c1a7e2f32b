"""Merge one record into another, remove the duplicates that this creates, and undo a merge.

Each step is flushed separately and so has its own row change in the journal; unmerging reverts those that are still
current (decision 053).
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterator, Sequence
from datetime import date
from typing import Any, TypeVar

from sqlalchemy import Column, select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.model_base import Record
from secretariat.db.partial_revert import (
    delete_inserted_rows,
    get_model_class,
    get_row_values,
    iter_referencing_rows,
    restore_row,
    violates_unique_constraint,
)
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.queries.mandates import load_unended_mandate_ids
from secretariat.features.committees.rules import get_mandate_end
from secretariat.features.dues.models import Due
from secretariat.features.dues.service.enrolment_merging import merge_enrolments, repair_dues, repair_enrolments
from secretariat.features.events.models import Registration
from secretariat.features.events.rules.events import EXPECTED, RegistrationState
from secretariat.features.ledger.models import Receivable, Transaction
from secretariat.features.ledger.mutations import reassign_to_party
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules.message_states import QUEUED_STATES, UNDELIVERED_STATES, MessageState
from secretariat.features.meetings.models.meetings import Attendance, RollLine
from secretariat.features.meetings.rules.electoral_roll import MERGED
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.members.models import (
    Consent,
    Contact,
    ContactRole,
    Headcount,
    Membership,
    MembershipState,
    OnMerge,
    Party,
    PartyAddress,
    PartyMerge,
)
from secretariat.features.members.mutations.contacts import end_role
from secretariat.features.members.mutations.family_ties import merge_family_links
from secretariat.features.members.mutations.party_names import (
    set_former_names,
    update_name_references,
    update_party_names,
)
from secretariat.features.members.queries.former_identities import load_former_names
from secretariat.features.members.rules.members import ENDED, AddressKind, ContactRoleKind, State
from secretariat.features.merge.field_comparison_queries import (
    CATEGORY,
    COLLEGE,
    COLUMNS_BY_FIELD,
    EXTRA,
    HEADCOUNT,
    NAME,
)
from secretariat.features.merge.policies import belongs_to_final_meeting, get_merge_policies
from secretariat.features.merge.queries import build_party_filter, is_oldest_undated, load_merge
from secretariat.features.merge.rules import rank_membership_state
from secretariat.features.merge.unmerge_queries import RevertibleMerge

R = TypeVar("R", bound=Record)

_ATTENDING = (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE)


def merge_roll_lines(unit: WriteUnit, kept: Party, absorbed_id: int, membership: Membership | None, on: date) -> None:
    """Leave a merged member one voting line on the frozen roll of each upcoming meeting.

    The other line stays, without a vote and with the reason.
    """
    session = unit.session
    correction = _("Records merged on {date}: {name}", date=format_short_date(on), name=kept.name)

    for line in session.query(RollLine).filter_by(party_id=absorbed_id).all():
        if belongs_to_final_meeting(session, RollLine.__tablename__, get_row_values(line)):
            continue

        kept_line = session.query(RollLine).filter_by(roll_id=line.roll_id, party_id=kept.id).first()
        if kept_line is None:
            line.party_id = kept.id
            line.membership_id = membership.id if membership and line.membership_id else None
        else:
            if line.may_vote and not kept_line.may_vote:  # the dues were paid under the other record
                kept_line.may_vote = True
                kept_line.votes = line.votes
                kept_line.reasons = line.reasons
                kept_line.correction = correction
            line.may_vote = False
            line.votes = 0
            line.reasons = [[MERGED, {"name": kept.name}]]
        line.correction = correction
        session.flush()


def deduplicate_moved_rows(unit: WriteUnit, kept_id: int, moved: Collection[Record], on: date) -> None:
    """Combine each row that a merge ``moved`` with the kept record's equivalent row, if any."""

    def iter_duplicates(kind: type[R], get_key: Callable[[R], Hashable | None]) -> Iterator[tuple[R, R]]:
        """Yield (existing row, moved row) pairs with the same key, skipping rows without a key."""
        rows = unit.session.scalars(select(kind).where(build_party_filter(kind, kept_id)).order_by(kind.id)).all()
        existing_by_key = {get_key(row): row for row in rows if row not in moved}
        for row in rows:
            key = get_key(row) if row in moved else None
            if key is not None and key in existing_by_key:
                yield existing_by_key.pop(key), row
                unit.session.flush()

    def get_contact_key(contact: Contact) -> Hashable | None:
        has_left = contact.until is not None and contact.until < on
        return None if has_left else (contact.organisation_id, contact.person_id)

    def get_mandate_key(mandate: Mandate) -> Hashable | None:
        return (mandate.body_id, mandate.person_id) if mandate.id in current_mandate_ids else None

    for kept_contact, moved_contact in iter_duplicates(Contact, get_contact_key):
        _join_contacts(unit, kept_contact, moved_contact, on)
    _keep_one_representative(unit, kept_id, moved, on)
    _apply_later_opt_outs(unit, kept_id)

    for kept_registration, moved_registration in iter_duplicates(Registration, _get_registration_key):
        _join_registrations(unit, kept_registration, moved_registration)
    for kept_row, moved_row in iter_duplicates(Attendance, lambda row: row.meeting_id):
        is_only_moved_present = moved_row.presence in _ATTENDING and kept_row.presence not in _ATTENDING
        unit.delete(kept_row if is_only_moved_present else moved_row)

    current_mandate_ids = load_unended_mandate_ids(unit.session, on)
    for kept_mandate, moved_mandate in iter_duplicates(Mandate, get_mandate_key):
        if _is_redundant_mandate(unit, moved_mandate, kept_mandate):
            unit.delete(moved_mandate)
        elif _is_redundant_mandate(unit, kept_mandate, moved_mandate):
            unit.delete(kept_mandate)


def _is_redundant_mandate(unit: WriteUnit, mandate: Mandate, other: Mandate) -> bool:
    """Return whether another mandate covers this one's function and dates, and no row refers to this one."""
    is_within = other.starts_on <= mandate.starts_on and _get_end_date(mandate) <= _get_end_date(other)
    return is_within and mandate.function is other.function and not _is_referenced(unit, mandate)


def _join_contacts(unit: WriteUnit, kept: Contact, duplicate: Contact, on: date) -> None:
    """Merge two contacts into one with the roles of both."""
    roles = unit.session.query(ContactRole).order_by(ContactRole.id)
    current_roles = {
        kept_role.role for kept_role in roles.filter_by(contact_id=kept.id) if (kept_role.until or on) >= on
    }
    for role in roles.filter_by(contact_id=duplicate.id).all():
        if role.role in current_roles:
            unit.delete(role)
        else:
            role.contact_id = kept.id

    for column in (Contact.function, Contact.email, Contact.phone):
        setattr(kept, column.key, getattr(kept, column.key) or getattr(duplicate, column.key))
        unit.session.flush()
    unit.delete(duplicate)


def _keep_one_representative(unit: WriteUnit, kept_id: int, moved: Collection[Record], on: date) -> None:
    """Keep the kept record's representative and make the other one an alternate."""
    query = select(ContactRole, Contact).join(Contact, Contact.id == ContactRole.contact_id)
    query = query.where(Contact.organisation_id == kept_id, ContactRole.until.is_(None)).order_by(ContactRole.id)
    current_roles = unit.session.execute(query).all()
    alternates = {contact.id for role, contact in current_roles if role.role is ContactRoleKind.ALTERNATE}

    # Sort the kept record's own representatives before those that the merge moved.
    moved_role_ids = {change.first_id for change in unit.row_changes if change.table == ContactRole.__tablename__}
    representatives = [row for row in current_roles if row.ContactRole.role is ContactRoleKind.REPRESENTATIVE]
    representatives.sort(key=lambda row: row.Contact in moved or row.ContactRole.id in moved_role_ids)

    for role, contact in representatives[1:]:
        end_role(unit, role, on)
        if contact.id not in alternates:
            unit.add(ContactRole(contact_id=contact.id, role=ContactRoleKind.ALTERNATE, since=on))


def _apply_later_opt_outs(unit: WriteUnit, kept_id: int) -> None:
    """Withdraw a consent if the other record holds a withdrawal for the same purpose that is, or may be, later."""
    consents = unit.session.query(Consent).filter_by(party_id=kept_id).order_by(Consent.id).all()
    moved_ids = {change.first_id for change in unit.row_changes if change.table == Consent.__tablename__}
    opt_outs = [(consent, consent.withdrawn_on) for consent in consents if consent.withdrawn_on]

    for active in (consent for consent in consents if consent.withdrawn_on is None):
        days = []
        for opt_out, day in opt_outs:
            is_of_other_record = (opt_out.id in moved_ids) != (active.id in moved_ids)
            may_be_later = day > active.given_on or (active.is_undated and is_of_other_record)
            if opt_out.purpose == active.purpose and may_be_later:
                days.append(max(day, active.given_on))
        active.withdrawn_on = min(days, default=None)
    unit.session.flush()


def _get_registration_key(row: Registration) -> Hashable | None:
    if row.state is RegistrationState.CANCELLED:
        return None
    return row.event_id, row.person_id or row.folded_name


def _join_registrations(unit: WriteUnit, *both: Registration) -> None:
    """Keep the paid or signed registration, with the more advanced state, and cancel the other."""

    def progress(row: Registration) -> tuple[bool, bool]:
        return row.state is RegistrationState.PRESENT, row.state in EXPECTED

    def is_used(row: Registration) -> bool:
        if row.receivable_id is not None:
            _amount, paid = load_amount_and_paid(unit.session, row.receivable_id)
            if paid > 0:
                return True
        return _is_referenced(unit, row)

    staying, other = sorted(both, key=lambda row: (is_used(row), progress(row)), reverse=True)
    if progress(other) > progress(staying):
        staying.state = other.state
        staying.arrived_at = other.arrived_at
    other.state = RegistrationState.CANCELLED
    other.arrived_at = None


def _get_end_date(mandate: Mandate) -> date:
    return get_mandate_end(mandate.planned_end_on, mandate.ended_on) or date.max


def _is_referenced(unit: WriteUnit, row: Record) -> bool:
    return any(iter_referencing_rows(unit.session, row.__tablename__, row.id))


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
    membership = _merge_memberships(unit, kept, absorbed, taken_keys, on)

    merge_enrolments(unit, kept.id, absorbed.id)
    _move_money(unit, absorbed.id, kept.id, membership)
    merge_roll_lines(unit, kept, absorbed.id, membership, on)
    merge_family_links(unit, kept.id, absorbed.id)
    moved = set(_move_rows(unit, absorbed.id, kept.id))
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
    """Delete the addresses and headcounts that conflict with the chosen ones."""
    session = unit.session
    for kind in AddressKind:
        loser = kept if kind.value in taken_keys else absorbed
        for address in session.query(PartyAddress).filter_by(party_id=loser.id, kind=kind).all():
            unit.delete(address)

    winner, loser = (absorbed, kept) if HEADCOUNT in taken_keys else (kept, absorbed)
    chosen = session.query(Headcount).filter_by(party_id=winner.id).order_by(Headcount.counted_on.desc()).first()
    losing_counts = session.query(Headcount).filter_by(party_id=loser.id).order_by(Headcount.counted_on.desc()).all()
    if chosen is not None and losing_counts and losing_counts[0].count == chosen.count:
        return  # both records end on the same count
    for headcount in losing_counts:
        if chosen is None or headcount.counted_on >= chosen.counted_on:
            unit.delete(headcount)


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
        "category_id": duplicate.category_id if CATEGORY in taken_keys else surviving.category_id,
        "college_id": duplicate.college_id if COLLEGE in taken_keys else surviving.college_id,
    }
    states = (
        unit.session.query(MembershipState).filter_by(membership_id=duplicate.id).order_by(MembershipState.id).all()
    )
    future_states = [change for change in states if change.since > on]

    if rank_membership_state(duplicate.state) > rank_membership_state(surviving.state):
        period = Membership.column_values(duplicate) | {"party_id": kept.id, "number": surviving.number}
        surviving = _update_membership(unit, Membership() if surviving.state in ENDED else surviving, period)
        _copy_states(unit, states, surviving)
    elif surviving.state is duplicate.state and surviving.left_on is None and future_states:
        _update_membership(unit, surviving, {"left_on": duplicate.left_on, "state_since": surviving.state_since or on})
        _copy_states(unit, future_states, surviving)
    _update_membership(unit, surviving, groups)
    _merge_seniority(unit, surviving, duplicate, states)

    for state in future_states:
        unit.delete(state)
    if duplicate.state not in ENDED:
        left_on = min(duplicate.joined_on or on, on)
        _update_membership(unit, duplicate, {"state": State.DISSOLVED, "state_since": on, "left_on": left_on})
    return surviving


def _merge_seniority(
    unit: WriteUnit, surviving: Membership, duplicate: Membership, duplicate_states: Sequence[MembershipState]
) -> None:
    """Combine the joining dates and admissions of two memberships that both run, or are in the same state."""
    both_run = {surviving.state, duplicate.state} <= {State.ACTIVE, State.SUSPENDED}
    if not both_run and surviving.state is not duplicate.state:
        return

    # Seniority can decide who votes, so it must not depend on which record is kept.
    is_duplicate_older = both_run and (duplicate.joined_on or date.max) < (surviving.joined_on or date.max)
    first, second = (duplicate, surviving) if is_duplicate_older else (surviving, duplicate)
    seniority: dict[str, Any] = {
        "joined_on": first.joined_on or second.joined_on,
        "admitted_by": first.admitted_by or second.admitted_by,
        "admitted_on": first.admitted_on or second.admitted_on,
    }

    if is_oldest_undated((surviving, duplicate)):
        seniority["joined_on"] = None
        if surviving.joined_on and surviving.state is duplicate.state:
            # Without a joining date, only the first state tells since when the member counts.
            seniority["state_since"] = duplicate.state_since
            _copy_states(unit, duplicate_states[:1], surviving)
    _update_membership(unit, surviving, seniority)


def _copy_states(unit: WriteUnit, states: Sequence[MembershipState], membership: Membership) -> None:
    for state in states:
        unit.add(MembershipState(**MembershipState.column_values(state) | {"membership_id": membership.id}))


def _update_membership(unit: WriteUnit, row: Membership, values: dict[str, Any]) -> Membership:
    for name, value in values.items():
        setattr(row, name, value)
    return unit.add(row)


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
        transaction.payer_name = kept_name
    unit.session.flush()


def _move_rows(unit: WriteUnit, absorbed_id: int, kept_id: int) -> Iterator[Record]:
    """Point the movable rows at the kept record, yielding each row moved."""
    session = unit.session
    for column, policy in get_merge_policies().items():
        if policy not in (OnMerge.FOLLOWS, OnMerge.UNTIL_HELD):
            continue

        kind = get_model_class(column.table.name)
        rows = session.scalars(select(kind).where(column == absorbed_id).order_by(kind.id)).all()
        rows = [row for row in rows if not (isinstance(row, Message) and _is_duplicate_message(unit, row, kept_id))]
        for row in rows:
            if _may_move(unit, row, column, kept_id):
                setattr(row, column.name, kept_id)
                yield row
        session.flush()


def _may_move(unit: WriteUnit, row: Record, column: Column[Any], kept_id: int) -> bool:
    values = get_row_values(row) | {column.name: kept_id}
    if belongs_to_final_meeting(unit.session, column.table.name, values):
        return False
    return not violates_unique_constraint(unit.session, column.table, values)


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
    seen = {kept.id}
    ancestor_id = kept.parent_id
    while ancestor_id is not None and ancestor_id not in seen:
        seen.add(ancestor_id)
        ancestor_id = unit.get(Party, ancestor_id).parent_id
    if ancestor_id == kept.id:
        kept.parent_id = None
    unit.session.flush()


def unmerge_records(unit: WriteUnit, merge_id: int) -> tuple[str, str]:
    """Revert the changes of a merge that are still current; return (absorbed name, kept name).

    Raises ``CannotUnmergeError`` or ``NotFoundError``.
    """
    session = unit.session
    merge = load_merge(session, merge_id)
    merged = RevertibleMerge(session, merge)

    open_on = load_first_unlocked_date(session)
    if merged.obstacle:
        raise merged.obstacle

    for change in reversed(merged.row_changes):
        if change.operation == "insert":
            continue
        row = session.get(get_model_class(change.table), change.first_id)
        if not isinstance(row, Receivable | Transaction) or "party_id" not in (change.after or ()):
            restore_row(unit, change)
        elif row.party_id == change.after["party_id"]:  # its period may have been locked since the merge
            reassign_to_party(unit, row, change.before["party_id"], open_on)
            if isinstance(row, Due):
                row.membership_id = change.before.get("membership_id", row.membership_id)
            session.flush()

    delete_inserted_rows(unit, [row_change for row_change in merged.row_changes if row_change.operation == "insert"])
    repair_enrolments(unit)
    repair_dues(unit, (merge.kept_id, merge.absorbed_id))

    for note in load_invoice_rows(session, merged.credit_notes):
        notice = _(
            "The invoice {invoice} stays cancelled by the credit note {note}. Issue a new one from “Invoices”.",
            invoice=note.cancels,
            note=note.number,
        )
        unit.notices.append(notice)
    return merge.name, unit.get(Party, merge.kept_id).name
