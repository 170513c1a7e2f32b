"""Define what a member was on a day or in a season, and the enrolments from which that is worked out."""

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from typing import NamedTuple

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import State


class SeasonChoice(NamedTuple):
    """Hold the rate, the activities and the discount of an enrolment, or those that a renewal would have."""

    category_id: int
    activity_ids: frozenset[int] = frozenset()
    discount: Discount | None = None


def follow_successors(activity_ids: Iterable[int], successors: Mapping[int, int]) -> frozenset[int]:
    """Return the ids of some activities, each replaced by its successor if it has one."""
    return frozenset(successors.get(activity_id, activity_id) for activity_id in activity_ids)


class SeasonEnrolments(Struct, frozen=True, kw_only=True):
    """Hold, by party id, who is enrolled for a season and with what.

    Attributes:
        choices: The enrolment of each member, or else what she would renew with.
        cancelled_ids: Those whose due was cancelled, or who withdrew. They are neither enrolled nor to renew.
        later_starter_ids: Those whose first enrolment is for a later season, and who have nothing to renew.
        later_joiner_ids: Those of them who are known not to have been members before.
        successors: By id, what renewals take in place of the activities that have ended.
        has_prices: Whether the season has a price list, without which nobody is to renew.
        is_called: Whether the season's dues are called, rather than owed at once as in a club.
    """

    choices: Mapping[int, SeasonChoice]
    enrolled_ids: Collection[int]
    cancelled_ids: Collection[int]
    later_starter_ids: Collection[int] = ()
    later_joiner_ids: Collection[int] = ()
    offered_activity_ids: Collection[int] = ()
    successors: Mapping[int, int] = msgspec.field(default_factory=dict)
    has_prices: bool = False
    is_called: bool = False


class SeasonMember(NamedTuple):
    """Hold what somebody was on a day or in a season.

    Attributes:
        state: That of the day, or of the season's last day. Before she joined, it is her first state.
        is_member: Whether she had joined, was active or suspended, and was not archived.
        joins_later: Whether she joins after the season or, in a club, is first enrolled for a later one.
        is_enrolled: Whether she has the season's enrolment, even if she has left since. If not, the rate, the
            activities and the discount are those that she would renew with.
        has_changed: Whether her record may say something else today.
    """

    membership_id: int
    state: State
    is_member: bool
    joins_later: bool
    is_archived: bool
    joined_on: date | None
    left_on: date | None
    is_enrolled: bool
    is_to_renew: bool
    category_id: int
    activity_ids: frozenset[int]
    discount: Discount | None
    has_changed: bool = False

    def name_activities(self, names: Mapping[int, str]) -> dict[int, str]:
        """Return the names by id of her activities, in the order of ``names``."""
        return {id_: name for id_, name in names.items() if id_ in self.activity_ids}
