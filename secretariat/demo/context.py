"""Define what the steps of the demonstration share."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from random import Random
from typing import TYPE_CHECKING

from secretariat.core.progress import Progress
from secretariat.demo.association_profiles import DemoProfile

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.committees.demo_board import DemoBoard
    from secretariat.features.committees.rows import CommitteePersonChoice
    from secretariat.features.events.commands.events import BulkEvent
    from secretariat.features.members.commands import NewMemberData


@dataclass(kw_only=True)
class DemoContext:
    """Hold the settings of a demonstration being built, and what its earlier steps have created.

    Attributes:
        random: Shared by the always-on features. An optional one seeds its own, so that removing it changes no other
            feature's data.
        is_full: False if a member count was requested; part of the history is then omitted.
        categories: Ids of the member categories, by key.
        people: Contacts of the members, shuffled.
        commission: The people who sit on the labelling commission.
        events: The saved events, by id.
    """

    app: Application
    profile: DemoProfile
    today: date
    random: Random
    progress: Progress
    member_count: int
    is_full: bool
    categories: Mapping[str, int] = field(init=False)
    members: Sequence[NewMemberData] = field(init=False)
    people: Sequence[CommitteePersonChoice] = field(init=False)
    board: DemoBoard = field(init=False)
    commission: Sequence[CommitteePersonChoice] = field(init=False)
    events: Mapping[int, BulkEvent] = field(init=False)
