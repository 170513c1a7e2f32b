"""What the parts of the meetings' service share: the store, the association's day, and loading a meeting."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime

from sqlalchemy.orm import Session

from secretariat.association.actions import Actions
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.meetings import reads
from secretariat.meetings.reads import electors
from secretariat.meetings.records import Meeting
from secretariat.meetings.rows import ElectionAnnounced, MeetingSheet, RollSheet
from secretariat.meetings.rules import ENDINGS
from secretariat.meetings.service.sealing import refuse_signed
from secretariat.store.store import Store
from secretariat.store.units import ReadUnit, WriteUnit


class MeetingEnded(Refusal):
    """The meeting was held or cancelled: what prepared it no longer changes."""


class MeetingsPart(Actions):
    """Holds the store for one part of the service.

    ``proxies`` reads who gave a proxy to whom at a meeting (giver → holder), ``begin_agenda`` gives a new meeting its
    usual agenda, ``drop_votes`` removes those prepared for an item, or for all, ``mark`` quotes the last fingerprint
    of the register, ``elections`` tells those of a meeting, ``sitting_attendees`` who attended its closed sitting:
    the rooms that know stand above this one.
    """

    def __init__(
        self,
        store: Store,
        *,
        proxies: Callable[[Session, int], Mapping[int, int]] = lambda _session, _meeting: {},
        begin_agenda: Callable[[WriteUnit, Meeting], None] = lambda _unit, _meeting: None,
        drop_votes: Callable[[WriteUnit, int, int | None], None] = lambda _unit, _meeting, _item: None,
        mark: Callable[[Session], str] = lambda _session: "",
        elections: Callable[[Session, int], tuple[ElectionAnnounced, ...]] = lambda _session, _meeting: (),
        sitting_attendees: Callable[[Session, Meeting, datetime], set[int]] = lambda _session, _meeting, _now: set(),
    ) -> None:
        super().__init__(store)
        self._proxies, self._mark, self._elections = proxies, mark, elections
        self._begin_agenda, self._drop_votes = begin_agenda, drop_votes
        self._sitting_attendees = sitting_attendees

    def _sheet(self, unit: ReadUnit, meeting_id: int) -> MeetingSheet:
        return reads.meeting_sheet(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

    def _roll(self, unit: ReadUnit, meeting: Meeting) -> RollSheet:
        statutes = reads.statutes_of(unit.session, meeting)
        return electors.roll_sheet(unit.session, meeting, statutes, self._today(unit))


def refuse_ended(meeting: Meeting) -> None:
    """Raise :class:`MeetingEnded` for a meeting that is over, ``MinutesLocked`` for one with signed minutes."""
    refuse_over(meeting)
    refuse_signed(meeting)


def refuse_over(meeting: Meeting) -> None:
    """Raise :class:`MeetingEnded` for a meeting that is over."""
    if meeting.state in ENDINGS:
        raise MeetingEnded(
            N_("“{title}” is over: its preparation no longer changes. Write what happened in the minutes."),
            title=meeting.title,
        )
