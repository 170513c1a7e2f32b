"""Name, in letters, the activities and the discounts that a due counts."""

from collections.abc import Mapping, Sequence

from secretariat.core.i18n import ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.members.text import format_discount_size


def format_activities_phrase(enrollees: Sequence[Enrollee], activity_names: Mapping[int, str]) -> str:
    """Format a phrase such as « les activités Piano et Solfège »; empty without activities."""
    taken_ids = {activity_id for member in enrollees for activity_id in member.activities}
    return format_activity_names([name for activity_id, name in activity_names.items() if activity_id in taken_ids])


def format_activity_names(names: Sequence[str]) -> str:
    """Format the phrase of :func:`format_activities_phrase` from the activities' names."""
    if not names:
        return ""
    return ngettext("the activity {names}", "the activities {names}", len(names), names=format_list(names))


def format_applied_discount(enrollees: Sequence[Enrollee], reduction: str, currency: str) -> str:
    """Format the discount of a due's holder, unless the scale's ``reduction`` was better.

    Its reason is left out, since it is a note for the association.
    """
    if reduction or not enrollees or enrollees[0].discount is None:
        return ""
    return format_discount_size(enrollees[0].discount, currency)
