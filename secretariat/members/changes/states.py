"""The states of a membership: moved today, or recorded ahead and taking effect on their day (decision 026)."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.base.dates import refuse_far
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.members.records import Membership, MembershipState, Party
from secretariat.members.rules import ENDED, TRANSITIONS, State, said_of
from secretariat.members.rules.refusals import WrongState
from secretariat.store.store import Store
from secretariat.store.units import WriteUnit


def move_state(
    unit: WriteUnit, membership: Membership, state: State, since: date, decided_by: str, reason: str, *, today: date
) -> None:
    """Move a membership to another state and keep when, by whom and why. Raises ``WrongState``, ``WrongDate``.

    A day to come leaves the present state as it is until then; whatever else was to come is forgotten, and the
    present state asked for again does only that.
    """
    state = said_of(unit.get(Party, membership.party_id).kind, state)
    coming = _coming(unit, membership, today)
    if coming:
        for row in coming:
            unit.delete(row)
        if membership.state not in ENDED:
            membership.left_on = None
        if state is membership.state:
            return
    now, then = _(membership.state.label), _(state.label)
    if state not in TRANSITIONS[membership.state]:
        if membership.state in ENDED:
            raise WrongState(N_("This membership has ended ({state}). Readmit the member instead."), state=now)
        raise WrongState(N_("A member cannot go from “{now}” to “{then}”."), now=now, then=then)
    refuse_far(since, today)
    if state is State.DECEASED and since > today:
        raise WrongState(N_("{date} is still to come: check the day of the death."), date=short_date(since))
    last = (
        unit.session.query(MembershipState)
        .filter_by(membership_id=membership.id)
        .order_by(MembershipState.since.desc(), MembershipState.id.desc())
        .first()
    )
    if last is not None and since < last.since:
        raise WrongState(
            N_("The state “{now}” holds since {date}: choose a later day."),
            now=now,
            date=short_date(last.since),
        )
    entered = unit.add(
        MembershipState(membership_id=membership.id, state=state, since=since, decided_by=decided_by, reason=reason)
    )
    if state in ENDED:
        # Known at once: who leaves on 31 December is neither called for the next year nor on its rolls.
        membership.left_on = since
    if since <= today:
        _enter(membership, entered)
    elif membership.state_since is None:
        membership.state_since = min(membership.joined_on or today, today)


def begin_day(store: Store) -> int:
    """Let the states that were recorded ahead take effect, those whose day has come; how many did."""
    with store.read() as unit:
        today = store.clock.today(time_zone(unit.session))
        if not _arrived(unit.session, today):
            return 0
    with store.write(N_("States recorded ahead take effect")) as unit:
        unit.is_undoable = False
        due = _arrived(unit.session, today)
        for state_id in due:
            row = unit.get(MembershipState, state_id)
            _enter(unit.get(Membership, row.membership_id), row)
        return len(due)


def _arrived(session: Session, today: date) -> list[int]:
    """The states recorded ahead whose day has come, in their order."""
    query = (
        select(MembershipState.id)
        .join(Membership, Membership.id == MembershipState.membership_id)
        .where(MembershipState.since > Membership.state_since, MembershipState.since <= today)
        .order_by(MembershipState.since, MembershipState.id)
    )
    return list(session.scalars(query))


def _coming(unit: WriteUnit, membership: Membership, today: date) -> list[MembershipState]:
    rows = unit.session.query(MembershipState).filter_by(membership_id=membership.id)
    since = membership.state_since
    return [row for row in rows if row.since > today and (since is None or row.since > since)]


def _enter(membership: Membership, row: MembershipState) -> None:
    was_member = membership.state is State.SUSPENDED  # since a day that nobody knows, if it has none
    membership.state, membership.state_since = row.state, row.since
    if row.state is State.ACTIVE and membership.joined_on is None and not was_member:
        membership.joined_on = row.since
    if row.state is State.ACTIVE and row.decided_by and not membership.admitted_by:
        membership.admitted_by = row.decided_by
        membership.admitted_on = row.since
