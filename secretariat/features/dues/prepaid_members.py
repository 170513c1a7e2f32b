"""List the members who paid their dues in advance."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from secretariat.features.association.rules import MembershipPeriod, MembershipYearKind
from secretariat.features.dues.rules import DuesStatus

if TYPE_CHECKING:
    from secretariat.application import Application


def load_prepaid_members(app: Application) -> tuple[MembershipPeriod, frozenset[int] | None] | None:
    """Return the next membership year and the party ids of the members who owe nothing for it.

    The ids are None until that year's dues are called. Returns None with rolling membership years.
    """
    if app.association.detail().year_kind is MembershipYearKind.ROLLING:
        return None
    next_period = app.association.period(app.association.period().ends_on + timedelta(days=1))
    detail = app.dues.campaign_detail(next_period.year)
    if detail.campaign is None:
        return next_period, None
    settled = (DuesStatus.UP_TO_DATE, DuesStatus.EXEMPT)
    return next_period, frozenset(
        id_ for row in detail.rows if row.standing in settled and not row.is_cancelled for id_ in row.party_ids
    )
