"""Make resolutions and elections follow the changes of their agenda item."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import MeetingAgendaItem
from secretariat.features.meetings.models.voting import (
    Election,
    OnlineBox,
    Resolution,
)
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import ResolutionState, VoteProcedure
from secretariat.features.meetings.voting.changed_rows import ColumnValues, find_updated_rows
from secretariat.features.meetings.voting.queries.elections import load_rounds
from secretariat.features.meetings.voting.queries.imported_ballots import has_imported_ballots
from secretariat.features.meetings.voting.queries.resolutions import find_slate_resolution, load_named_votes


def sync_votes_with_agenda(unit: WriteUnit) -> list[str]:
    """Copy the changed titles and secrecy of agenda items to their votes; return notices for those that keep theirs."""
    notices = []
    wording = (MeetingAgendaItem.title.key, MeetingAgendaItem.details.key)
    for item_id, (before, after) in find_updated_rows(unit, MeetingAgendaItem, *wording).items():
        notices += _sync_wording(unit, item_id, before, after)

    for item_id, (_before, after) in find_updated_rows(unit, MeetingAgendaItem, MeetingAgendaItem.ballot.key).items():
        notices += _sync_ballot(unit, item_id, after["ballot"])

    unit.session.flush()
    return notices


def _sync_wording(unit: WriteUnit, item_id: int, before: ColumnValues, after: ColumnValues) -> list[str]:
    """Rename the votes that bore an item's former title; return notices for those with a wording of their own."""
    notices = []
    if "title" in before:
        for election in load_records_by(unit.session, Election.agenda_item_id, item_id):
            if election.title == before["title"]:
                election.title = after["title"]
            elif election.title != after["title"] and not election.is_closed:
                notices.append(
                    _(
                        "The title of the election “{title}” has not changed. Remember to edit it too.",
                        title=election.title,
                    )
                )

    for resolution in load_records_by(unit.session, Resolution.agenda_item_id, item_id):
        if resolution.title == before.get("title"):
            resolution.title = after["title"]
        if "details" in before and not resolution.has_item_text and resolution.election_id is None:
            notices.append(
                _(
                    "The text of resolution {number} has not changed. Remember to edit it too, as it is the one put "
                    "to the vote.",
                    number=resolution.number,
                )
            )
    return notices


def _sync_ballot(unit: WriteUnit, item_id: int, ballot: str) -> list[str]:
    """Make an item's coming votes follow its new kind of ballot; return notices for those that do not."""
    notices = []
    if ballot == Ballot.NONE:
        for election in _load_unclosed_elections(unit, item_id):
            notices.append(
                _("The election “{title}” is still planned. Remember to remove it too.", title=election.title)
            )

    for resolution in load_pending_resolutions(unit, item_id):
        if ballot == Ballot.NONE:
            notices.append(
                _("Resolution {number} is still to be voted on. Remember to remove it too.", number=resolution.number)
            )
        elif ballot != Ballot.SECRET and resolution.method is VoteProcedure.SECRET:
            resolution.method = VoteProcedure.SHOW_OF_HANDS

    if ballot == Ballot.SECRET:
        notices += _make_resolutions_secret(unit, item_id)
        notices += _make_elections_secret(unit, item_id)
    return notices


def _make_resolutions_secret(unit: WriteUnit, item_id: int) -> list[str]:
    """Make an item's pending resolutions secret; return notices for those on which voting has begun."""
    session = unit.session
    notices = []
    for resolution in load_pending_resolutions(unit, item_id):
        if resolution.method is VoteProcedure.SECRET:
            continue

        has_named_votes = load_named_votes(session, resolution.id)
        if has_named_votes or has_imported_ballots(session, OnlineBox.resolution_id, resolution.id):
            notices.append(_format_still_open(resolution.title))
            continue

        resolution.method = VoteProcedure.SECRET
        if resolution.election_id is not None:
            unit.get(Election, resolution.election_id).is_secret = True
    return notices


def _make_elections_secret(unit: WriteUnit, item_id: int) -> list[str]:
    """Make an item's unclosed elections secret; return notices for those in which voting has begun."""
    session = unit.session
    notices = []
    for election in _load_unclosed_elections(unit, item_id):
        # An election that is voted as a resolution takes its secrecy from that resolution.
        if election.is_secret or find_slate_resolution(session, election.id) is not None:
            continue

        if load_rounds(session, election.id) or has_imported_ballots(session, OnlineBox.election_id, election.id):
            notices.append(_format_still_open(election.title))
        else:
            election.is_secret = True
    return notices


def _format_still_open(title: str) -> str:
    return _("The vote “{title}” cannot become secret because open votes were already cast.", title=title)


def load_pending_resolutions(unit: WriteUnit, item_id: int) -> Sequence[Resolution]:
    """Load the resolutions of an agenda item that are still to be voted on."""
    is_pending = Resolution.state == ResolutionState.PENDING
    return unit.session.scalars(select(Resolution).where(Resolution.agenda_item_id == item_id, is_pending)).all()


def _load_unclosed_elections(unit: WriteUnit, item_id: int) -> list[Election]:
    elections = unit.session.scalars(select(Election).where(Election.agenda_item_id == item_id))
    return [election for election in elections if not election.is_closed]
