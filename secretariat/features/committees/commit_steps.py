"""Declare what follows an action for mandates."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees import FEATURE
from secretariat.features.committees.models import Mandate
from secretariat.features.members.models import Contact, MembershipState
from secretariat.hookspecs.database import notice


@notice(FEATURE, follows=(Mandate, MembershipState, Contact), after=("meetings.report_convocations_and_proxies",))
def report_mandates(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.committees.departure_notices import build_mandate_notices

    return build_mandate_notices(unit)
