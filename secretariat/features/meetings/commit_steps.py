"""Declare what follows an action for meetings. The effects on votes come after those on who may vote."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees.models import Mandate
from secretariat.features.meetings import FEATURE
from secretariat.features.meetings.models.meetings import Attendance, Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.models.voting import Candidate, Recusal, Resolution
from secretariat.features.members.models import Contact, MembershipState
from secretariat.hookspecs.database import effect, notice, question


@effect(FEATURE, follows=(Meeting, Mandate))
def reapply_elections(unit: WriteUnit) -> None:
    from secretariat.features.meetings.voting.mandate_sync import sync_elections

    sync_elections(unit)


@effect(FEATURE, follows=(Mandate,), after=("meetings.reapply_elections", "dues.record_rises"))
def seat_guests(unit: WriteUnit) -> None:
    from secretariat.features.meetings.service.seated_guests import seat_guests_with_new_mandates

    if unit.kind != "undo":
        seat_guests_with_new_mandates(unit)


@effect(FEATURE, follows=(MeetingAgendaItem,), after=("meetings.seat_guests",))
def follow_agenda(unit: WriteUnit) -> None:
    from secretariat.features.meetings.voting.agenda_sync import sync_votes_with_agenda

    if unit.kind != "undo":
        unit.notices += sync_votes_with_agenda(unit)


@effect(FEATURE, follows=(MeetingAgendaItem,), after=("meetings.follow_agenda",))
def update_majorities(unit: WriteUnit) -> None:
    from secretariat.features.meetings.statutes.majority_sync import sync_majorities

    if unit.kind != "undo":
        unit.notices += sync_majorities(unit)


@effect(FEATURE, follows=(Meeting, MeetingAgendaItem, Resolution, Attendance), after=("meetings.update_majorities",))
def settle_rules(unit: WriteUnit) -> None:
    from secretariat.features.meetings.statutes.unanswered_rules import settle_rules_that_now_matter

    if unit.kind != "undo":
        settle_rules_that_now_matter(unit)


@question(FEATURE, follows=(MeetingAgendaItem, Resolution, Candidate))
def confirm_online_votes(unit: WriteUnit) -> None:
    from secretariat.features.meetings.voting.imported_ballot_notices import confirm_changed_ballots

    if unit.kind == "do":
        confirm_changed_ballots(unit)


@notice(FEATURE, follows=(Meeting, MembershipState, Contact))
def report_convocations_and_proxies(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.meetings.proxies.change_notices import build_meetings_notices

    return build_meetings_notices(unit)


@notice(FEATURE, follows=(Recusal, Proxy, Attendance))
def report_online_votes(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.meetings.voting.imported_ballot_notices import iter_imported_ballot_notices

    return iter_imported_ballot_notices(unit)
