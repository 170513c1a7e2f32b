"""List the members who paid their dues in advance."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from secretariat.features.association.rules import MembershipPeriod, MembershipYearKind

if TYPE_CHECKING:
    from secretariat.application import Application


def load_prepaid_members(app: Application) -> tuple[MembershipPeriod, frozenset[int] | None] | None:
    """Return the next membership year and the party ids of the members who owe nothing for it.

    The ids are None until somebody is enrolled for that year. Returns None with rolling membership years.
    """
    if app.association.detail().year_kind is MembershipYearKind.ROLLING:
        return None
    next_period = app.association.period(app.association.period().ends_on + timedelta(days=1))
    enrolled = [member for member in app.dues.season_list(next_period.year).rows if member.is_enrolled]
    if not enrolled:
        return next_period, None
    return next_period, frozenset(member.id for member in enrolled if not member.owed)
