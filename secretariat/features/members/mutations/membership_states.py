"""Change the state of a membership, at once or on a scheduled date (docs/design/members.md#states)."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_parsing import check_not_far_future
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.calendar_entries import revert_premature_entries, write_calendar_entry
from secretariat.db.change_journal import RowChange, from_journal_value, to_journal_value
from secretariat.db.statement_cache import load_record_groups
from secretariat.db.store import Store
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_time_zone, load_today
from secretariat.features.members.models import Membership, MembershipState, Party
from secretariat.features.members.rules.errors import WrongStateError
from secretariat.features.members.rules.members import ENDED, TRANSITIONS, State, adapt_state_to_kind


def change_membership_state(
    unit: WriteUnit, membership: Membership, state: State, since: date, decided_by: str, reason: str, *, today: date
) -> None:
    """Move a membership to another state, recording the date, the deciding committee and the reason.

    A future date schedules the change. Any change scheduled before is cancelled; asking for the current state does only
    that. Raises ``WrongStateError``, or ``UserError`` if the date is too far off.
    """
    change = MembershipState(
        membership_id=membership.id, state=state, since=since, decided_by=decided_by, reason=reason
    )
    unit.defer(_change_states, membership, (change, today))


def _change_states(unit: WriteUnit, changes: Mapping[Membership, tuple[MembershipState, date]]) -> None:
    parties = unit.get_all(Party, {membership.party_id for membership in changes})
    ids = [membership.id for membership in changes]
    histories = load_record_groups(unit.session, MembershipState.membership_id, ids, MembershipState.since)
    for membership, (change, today) in changes.items():
        change.state = adapt_state_to_kind(parties[membership.party_id].kind, change.state)
        _change_state(unit, membership, histories[membership.id], change, today)


def _change_state(
    unit: WriteUnit, membership: Membership, history: list[MembershipState], change: MembershipState, today: date
) -> None:
    state = change.state
    since = change.since
    scheduled = [row for row in history if row.since > max(today, membership.state_since or today)]
    if scheduled:
        for row in scheduled:
            unit.delete(row)
            history.remove(row)
        if membership.state not in ENDED:
            membership.left_on = None
        if state is membership.state:
            return

    if state in ENDED:
        _drop_day_of_entry(unit, membership, history, since)
    _check_state_change(membership, history, state, since, today)
    unit.add_later(change)
    if state is State.DECEASED:
        from secretariat.features.members.mutations.guardians import end_guardianships  # not needed at start

        end_guardianships(unit, membership.party_id)
    if state in ENDED:
        # Set at once: a member leaving on 31 December must get no dues call for next year, nor be on its rolls.
        membership.left_on = since

    if since <= today:
        _apply_state(membership, change)
    elif membership.state_since is None:
        membership.state_since = min(membership.joined_on or today, today)


def correct_departure(unit: WriteUnit, membership: Membership, left_on: date | None, *, today: date) -> None:
    """Remove a membership's departure from its history, and record it again if it has a right date.

    Raises ``WrongStateError`` if the membership has not ended, else like :func:`change_membership_state`.
    """
    if membership.state not in ENDED:
        raise WrongStateError(N_("This member has not left."))
    if left_on is not None and left_on == membership.left_on:
        return

    query = select(MembershipState).filter_by(membership_id=membership.id)
    history = unit.session.scalars(query.order_by(MembershipState.since, MembershipState.id)).all()
    earlier = [row for row in history if row.state not in ENDED]
    departures = [row for row in history if row.state in ENDED]
    ended_state = membership.state
    decided_by = departures[-1].decided_by if departures else ""
    reason = departures[-1].reason if departures else ""

    # A list of former members may give their departure and nothing else.
    known_since = min(membership.joined_on or membership.state_since or today, left_on or today, today)
    if not earlier:
        earlier.append(unit.add(MembershipState(membership_id=membership.id, state=State.ACTIVE, since=known_since)))

    if ended_state is State.DECEASED and departures:
        from secretariat.features.members.mutations.guardians import restore_guardianships  # not needed at start

        # A death with another date ends them again below, so that a later correction still finds them.
        restore_guardianships(unit, membership.party_id, departures[-1].id)

    for row in departures:
        unit.delete(row)
    membership.state = earlier[-1].state
    membership.state_since = earlier[-1].since
    membership.left_on = None

    if left_on is not None:
        change_membership_state(unit, membership, ended_state, left_on, decided_by, reason, today=today)


def _drop_day_of_entry(unit: WriteUnit, membership: Membership, history: list[MembershipState], left_on: date) -> None:
    """Make room for a departure older than the member's entry in the file, from which an undated first state runs.

    That state goes back to the joining date. Without one the history keeps only the departure, as when a list of former
    members gives nothing else. Updates ``history``.
    """
    if len(history) != 1:
        return
    first = history[0]
    if first.state is not State.ACTIVE or first.since <= left_on:
        return

    if membership.joined_on is None:
        unit.delete(history.pop())
    else:
        first.since = min(first.since, membership.joined_on)


def _check_state_change(
    membership: Membership, history: Sequence[MembershipState], state: State, since: date, today: date
) -> None:
    """Raise ``WrongStateError`` or ``UserError`` unless the membership can enter the state on that date."""
    current_label = _(membership.state.label)
    new_label = _(state.label)
    if state not in TRANSITIONS[membership.state]:
        if membership.state in ENDED:
            raise WrongStateError(
                N_("This membership has ended ({state}). Readmit the member instead."), state=current_label
            )
        raise WrongStateError(N_("A member cannot go from “{now}” to “{then}”."), now=current_label, then=new_label)

    check_not_far_future(since, today)
    if state is State.DECEASED and since > today:
        raise WrongStateError(N_("{date} is in the future. Check the date of death."), date=format_short_date(since))

    if history and since < history[-1].since:
        raise WrongStateError(
            N_("The status “{now}” started on {date}. Choose a later date."),
            now=current_label,
            date=format_short_date(history[-1].since),
        )


def apply_scheduled_states(store: Store) -> int:
    """Apply the state changes whose date has come, and return their number.

    First takes back what was applied while the clock was ahead.
    """
    if not store.may_do_upkeep:
        return 0
    remaining = revert_premature_entries(store)
    if remaining:
        with write_calendar_entry(store) as unit:
            _restore_memberships(unit, remaining)
    return _apply_due_states(store)


def _restore_memberships(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Take back states applied too early, in the fields that nobody has changed since."""
    today = load_today(unit)
    for change in changes:
        if change.table != Membership.__tablename__ or not change.before or not change.after:
            continue
        membership = unit.session.get(Membership, change.first_id)
        if membership is None or (membership.state_since or today) <= today:
            continue

        for name in change.before.keys() - {"version"}:
            if to_journal_value(getattr(membership, name)) == change.after[name]:
                setattr(membership, name, from_journal_value(Membership.__table__.c[name], change.before[name]))


def _apply_due_states(store: Store) -> int:
    with store.read() as unit:
        today = store.clock.today(load_time_zone(unit.session))
        if not _load_reached_state_ids(unit.session, today):
            return 0

    with write_calendar_entry(store) as unit:
        state_ids = _load_reached_state_ids(unit.session, today)
        for state_id in state_ids:
            row = unit.get(MembershipState, state_id)
            _apply_state(unit.get(Membership, row.membership_id), row)
        return len(state_ids)


def _load_reached_state_ids(session: Session, today: date) -> list[int]:
    """Return the ids of the scheduled states whose date has come, oldest first."""
    query = (
        select(MembershipState.id)
        .join(Membership, Membership.id == MembershipState.membership_id)
        .where(MembershipState.since > Membership.state_since, MembershipState.since <= today)
        .order_by(MembershipState.since, MembershipState.id)
    )
    return list(session.scalars(query))


def _apply_state(membership: Membership, row: MembershipState) -> None:
    was_member = membership.state is State.SUSPENDED  # an unknown joining date then stays unknown
    membership.state = row.state
    membership.state_since = row.since

    if row.state is State.ACTIVE and membership.joined_on is None and not was_member:
        membership.joined_on = row.since
    if row.state is State.ACTIVE and row.decided_by and not membership.admitted_by:
        membership.admitted_by = row.decided_by
        membership.admitted_on = row.since
