"""Check a list of rates or of activities before it is saved."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.errors import UserError
from secretariat.core.field_validation import find_name_length_error
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.rules.rates import PricedActivity, Rate


def find_rate_errors(rates: Sequence[Rate]) -> dict[int, UserError]:
    """Return the error of each invalid rate, by position. Names are compared without case or accents."""
    errors: dict[int, UserError] = {}
    names: set[str] = set()
    for position, rate in enumerate(rates):
        name = normalize(rate.name) or rate.name.strip()
        if not name:
            errors[position] = UserError(N_("Give this rate a name."))
        elif error := find_name_length_error(rate.name):
            errors[position] = error
        elif name in names:
            errors[position] = UserError(N_("Two rates are called “{name}”. Rename one of them."), name=rate.name)
        elif rate.amount < 0:
            errors[position] = UserError(N_("The amount of the rate “{name}” cannot be negative."), name=rate.name)
        names.add(name)
    return errors


def find_activity_errors(activities: Sequence[PricedActivity]) -> dict[int, UserError]:
    """Return the error of each invalid activity, by position. Other seasons' names are checked on saving."""
    errors: dict[int, UserError] = {}
    names: set[str] = set()
    for position, activity in enumerate(activities):
        name = normalize(activity.name)
        if not activity.name.strip():
            errors[position] = UserError(N_("Give this activity a name."))
        elif error := find_name_length_error(activity.name):
            errors[position] = error
        elif name in names:
            errors[position] = build_taken_activity_error(activity.name)
        elif activity.amount < 0:
            errors[position] = UserError(N_("A price cannot be negative. Enter 0 if the activity is free."))
        names.add(name)
    return errors


def build_taken_activity_error(name: str) -> UserError:
    return UserError(N_("The activity “{name}” already exists. Choose another name."), name=name)
