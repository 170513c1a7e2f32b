"""Warn of the changes that affect ballots already imported for a vote."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import MeetingAgendaItem
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.models.voting import (
    Candidate,
    Election,
    OnlineBox,
    Resolution,
)
from secretariat.features.meetings.queries.proxies import load_proxy_holders
from secretariat.features.meetings.rules.vote_enums import UNDECIDED_RESOLUTION_STATES, ResolutionState
from secretariat.features.meetings.voting.agenda_sync import load_pending_resolutions
from secretariat.features.meetings.voting.changed_rows import list_inserted_rows
from secretariat.features.meetings.voting.queries.imported_ballots import has_imported_ballots, map_givers_to_holders
from secretariat.features.members.models import Party


def iter_imported_ballot_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about the texts, candidates and proxies that this action changed after ballots were imported."""
    yield from _iter_changed_question_notices(unit)
    yield from _iter_lapsed_proxy_notices(unit)


def _iter_changed_question_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about texts changed and candidates added after ballots were imported."""
    for resolution, former in _find_former_texts(unit).items():
        has_changed = resolution.state is ResolutionState.PENDING and former.split() != resolution.text.split()
        if former and has_changed and has_imported_ballots(unit.session, OnlineBox.resolution_id, resolution.id):
            yield _(
                "Votes were already cast on the former text of resolution {number}. The chair will decide whether"
                " they count.",
                number=resolution.number,
            )

    for candidate in list_inserted_rows(unit, Candidate, Candidate.election_id.key):
        if has_imported_ballots(unit.session, OnlineBox.election_id, candidate["election_id"]):
            yield _(
                "Votes were cast in advance in this election before {name} became a candidate.", name=candidate["name"]
            )


def _find_former_texts(unit: WriteUnit) -> dict[Resolution, str]:
    """Return the text that resolutions had before this action changed it, on them or on their agenda item."""
    texts = {}
    for item_id, (before, _after) in unit.find_changed_rows(MeetingAgendaItem, MeetingAgendaItem.details.key).items():
        if "details" not in before:
            continue
        for resolution in load_pending_resolutions(unit, item_id):
            if resolution.has_item_text:
                texts[resolution] = before["details"]

    for resolution_id, (before, _after) in unit.find_changed_rows(Resolution, "text").items():
        if "text" in before:
            resolution = unit.get(Resolution, resolution_id)
            item = resolution.item
            texts[resolution] = item.details if item and before.get("has_item_text") else before["text"]
    return texts


def _iter_lapsed_proxy_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about proxies that lapsed after being used in a vote that is still undecided."""
    changed_ids = unit.find_changed_rows(Proxy, Proxy.giver_id.key, Proxy.withdrawn_at.key)
    changed_proxies = [unit.get(Proxy, proxy_id) for proxy_id in changed_ids]
    touched = {(proxy.meeting_id, proxy.giver_id) for proxy in changed_proxies}
    for deletion in unit.find_deleted_rows(Proxy):
        touched.add((deletion.before["meeting_id"], deletion.before["giver_id"]))

    for meeting_id in sorted({meeting_id for meeting_id, _giver in touched}):
        for giver, holder in map_givers_to_holders(_load_undecided_boxes(unit.session, meeting_id)).items():
            if (meeting_id, giver) in touched and load_proxy_holders(unit.session, meeting_id).get(giver) != holder:
                yield _(
                    "A proxy vote was already imported for {name}. Import the file again to replace it, or the chair "
                    "will decide whether this vote counts.",
                    name=unit.get(Party, giver).name,
                )


def _load_undecided_boxes(session: Session, meeting_id: int) -> Iterable[OnlineBox]:
    is_waiting = Resolution.state.in_(UNDECIDED_RESOLUTION_STATES)
    resolution_ids = select(Resolution.id).where(Resolution.meeting_id == meeting_id, is_waiting)
    elections = select(Election).where(Election.meeting_id == meeting_id)
    election_ids = [election.id for election in session.scalars(elections) if not election.is_closed]
    is_undecided = OnlineBox.resolution_id.in_(resolution_ids) | OnlineBox.election_id.in_(election_ids)
    return session.scalars(select(OnlineBox).where(is_undecided))
