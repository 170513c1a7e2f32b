"""The fictional time given, from the presences; and three members who belong together."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.bodies.commands import SetHourRate
from secretariat.bodies.rules import BodyKind
from secretariat.demo.figures import Profile
from secretariat.events.rules import EventKind
from secretariat.members.commands import EditMember

_LEFT_TO_NOTE = 2


def note_hours(services: Any, profile: Profile, bodies: Mapping[BodyKind, int], today: date) -> None:
    """Last year's are all noted; the latest sittings of this year wait for their click."""
    if profile.currency != "EUR":
        services.bodies.set_hour_rate(SetHourRate(since=date(today.year - 2, 1, 1), amount=Decimal(1_000)))
    before = services.events.year_rows(today.year - 1)
    for kind, body in ((EventKind.CLUB, BodyKind.CLUB), (EventKind.COMMISSION, BodyKind.COMMISSION)):
        if ids := [row.id for row in before if row.kind is kind]:
            services.events.give_events(ids, bodies[body])
    for year, left in ((today.year - 1, None), (today.year, -_LEFT_TO_NOTE)):
        if keys := {each.key for each in services.presence_hours.occasions(year)[:left] if each.minutes}:
            services.presence_hours.note(year, keys)


def tie_members(services: Any, profile: Profile, seated: set[int]) -> None:
    """A company and its two subsidiaries, none of which sits on the board."""
    meeting_id = services.meetings.find(services.next_assembly_reference())
    roll = services.meetings.roll(meeting_id).entries
    voters = [each.party_id for each in roll if each.may_vote and each.college == "Entreprises"]
    head, *others = [each for each in voters if each not in seated][-9::3]
    for party_id in others:
        version = services.members.member(party_id).version
        services.members.edit_member(
            EditMember(party_id=party_id, version=version, parent_id=head, territory=profile.territory)
        )
