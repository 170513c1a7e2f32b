"""Make one membership of those of two merged records."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from typing import Any

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import (
    Membership,
    MembershipState,
    Party,
)
from secretariat.features.members.rules.members import ENDED, State
from secretariat.features.merge.field_comparison_queries import (
    CATEGORY,
    COLLEGE,
)
from secretariat.features.merge.queries import is_oldest_undated
from secretariat.features.merge.rules import RUNNING_STATES, rank_membership_state


def merge_memberships(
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
    both_run = {surviving.state, duplicate.state} <= RUNNING_STATES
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
