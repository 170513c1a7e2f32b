"""Load what the enrolments of a due and of its family held after each of their changes."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.structs import Struct
from secretariat.features.dues.rules.class_changes import drop_last_change
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.shares import ShareKey
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import FormerChoice


class DueStage(Struct, frozen=True, kw_only=True):
    """Hold a due's members, holder first, and their relatives after one change. An activity erased since is free."""

    day: date
    members: tuple[Enrollee, ...]
    relatives: tuple[Enrollee, ...]
    stopped: tuple[ShareKey, ...] = ()  # if the change only erases activities, or stopped them before 2.1
    is_own: bool = True  # false for the change of a relative


def load_due_stages(
    session: Session, year: int, members: Sequence[Enrollee], relatives: Sequence[Enrollee]
) -> list[DueStage]:
    """Load in order the stages of a due of the season that starts in ``year``, from its first enrolment on."""
    family = {member.party_id: member for member in (*members, *relatives)}
    enrolled_on = {party_id: member.enrolled_on or date.min for party_id, member in family.items()}
    query = select(FormerChoice).where(FormerChoice.party_id.in_(family), FormerChoice.year == year)

    # On one day, members are enrolled in the order of their records, before any change.
    changes: list[tuple[date, int, int, FormerChoice | None]] = [
        (enrolled_on[party_id], rank - len(family), party_id, None) for rank, party_id in enumerate(sorted(family))
    ]
    changes += [
        (max(row.changed_on, enrolled_on[row.party_id]), row.id, row.party_id, row) for row in session.scalars(query)
    ]

    stages = []
    for day, _rank, party_id, former in sorted(changes, key=lambda change: change[:2], reverse=True):
        if not (present := _select(family, members)):
            break

        after = family[party_id]
        before = None if former is None else _restore(after, former)
        is_own = after in present
        stopped = _list_stopped(before, after) if is_own and before is not None else ()
        others = _select(family, relatives)
        stages.append(DueStage(day=day, members=present, relatives=others, stopped=stopped, is_own=is_own))
        if before is None:
            del family[party_id]
        else:
            family[party_id] = before
    return stages[::-1]


def _select(family: Mapping[int, Enrollee], members: Sequence[Enrollee]) -> tuple[Enrollee, ...]:
    return tuple(family[member.party_id] for member in members if member.party_id in family)


def _restore(member: Enrollee, former: FormerChoice) -> Enrollee:
    choice = former.choice
    activities = {id_: member.charged_activities.get(id_, ZERO) for id_ in choice.activity_ids}
    last_days = {change.activity_id: change.changed_on for change in member.changes}
    changed_ids = [
        id_ for id_ in member.activities.keys() ^ activities.keys() if last_days.get(id_) == former.changed_on
    ]
    return replace(
        member,
        category_id=choice.category_id,
        activities=activities,
        changes=drop_last_change(member.changes, changed_ids),
        discount=choice.discount,
    )


def _list_stopped(before: Enrollee, after: Enrollee) -> tuple[ShareKey, ...]:
    if after.activities.keys() - before.activities.keys() or replace(after, activities=before.activities) != before:
        return ()
    return tuple(ShareKey(after.party_id, id_) for id_ in before.activities.keys() - after.activities.keys())
