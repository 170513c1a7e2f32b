"""Declare what follows an action for mandates."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees import FEATURE
from secretariat.features.committees.models import Mandate
from secretariat.features.members.models import Contact, MembershipState
from secretariat.hookspecs.database import effect, notice


@effect(FEATURE, follows=(MembershipState, Contact))
def settle_leaving_officers(unit: WriteUnit) -> None:
    from secretariat.features.members.queries.departures import find_departures

    if unit.kind == "do" and (leavers := find_departures(unit)):
        from secretariat.features.committees.departed_officers import ask_about_leaving_officers

        ask_about_leaving_officers(unit, leavers)


@notice(FEATURE, follows=(Mandate, MembershipState, Contact), after=("meetings.report_convocations_and_proxies",))
def report_mandates(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.committees.departure_notices import build_mandate_notices

    return build_mandate_notices(unit)
