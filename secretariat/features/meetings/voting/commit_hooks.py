"""Check votes when an action commits: report effects on them, erase secret choices, and refuse to reopen one."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import delete, select, update
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.db.attachments import attachment
from secretariat.db.change_journal import journal_change, journal_entry, unpack_row_values
from secretariat.db.model_base import Base
from secretariat.db.statement_cache import find_record_by, load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.live_meeting import LiveMeeting
from secretariat.features.meetings.models.meetings import MeetingAgendaItem
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.models.voting import (
    Candidate,
    Election,
    ElectionRound,
    NamedVote,
    OnlineBox,
    OnlineVote,
    Resolution,
)
from secretariat.features.meetings.queries.proxies import load_proxy_holders
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import ResolutionState, RoundState, VoteProcedure
from secretariat.features.meetings.voting.queries.elections import load_rounds
from secretariat.features.meetings.voting.queries.imported_ballots import has_imported_ballots, map_givers_to_holders
from secretariat.features.meetings.voting.queries.resolutions import find_slate_resolution, load_named_votes
from secretariat.features.members.models import Party


class _JournalledRow(NamedTuple):
    entry_id: int
    row_id: int
    values: dict[str, Any]


def purge_removed_vote_imports(unit: WriteUnit, owner: InstrumentedAttribute[int | None], id_: int) -> None:
    """Erase the journalled choices and stored files of a poll's undone or deleted vote imports.

    ``owner`` is the resolution or election column that ``id_`` refers to. The journal entries concerned can no longer
    be undone or redone.
    """
    session = unit.session
    boxes = _load_journalled_rows(session, OnlineBox)
    import_ids = {box.values["online_vote_id"] for box in boxes if box.values.get(owner.key) == id_}
    removed_ids = {import_id for import_id in import_ids if session.get(OnlineVote, import_id) is None}
    if not removed_ids:
        return

    files = [file for file in _load_journalled_rows(session, OnlineVote) if file.row_id in removed_ids]
    if not files:
        return

    entry_ids = {file.entry_id for file in files}
    is_named = journal_change.c.table_name == NamedVote.__tablename__
    session.execute(delete(journal_change).where(is_named, journal_change.c.entry_id.in_(entry_ids)))
    session.execute(update(journal_entry).where(journal_entry.c.id.in_(entry_ids)).values(is_undoable=False))

    for digest in {file.values["digest"] for file in files if "digest" in file.values}:
        if not _is_digest_referenced(session, digest):
            session.execute(delete(attachment).where(attachment.c.digest == digest))


def _load_journalled_rows(session: Session, kind: type[OnlineBox | OnlineVote]) -> list[_JournalledRow]:
    """Load each insert or delete of a table from the journal."""
    change = journal_change.c
    query = select(change.entry_id, change.first_id, change.before, change.after).where(
        change.table_name == kind.__tablename__, change.operation.in_(("insert", "delete"))
    )
    return [
        _JournalledRow(entry_id, row_id, unpack_row_values(after) or unpack_row_values(before))
        for entry_id, row_id, before, after in session.execute(query)
    ]


def _is_digest_referenced(session: Session, digest: str) -> bool:
    """Return whether any record still refers to the attachment with this digest."""
    tables = (table for table in Base.metadata.tables.values() if table is not attachment)
    columns = (column for table in tables for column in table.c if column.name.endswith("digest"))
    return any(session.scalar(select(column).where(column == digest).limit(1)) for column in columns)


def check_undo_does_not_reopen_vote(unit: WriteUnit) -> None:
    """Raise ``UserError`` if an undo reopens a vote of a meeting that stays closed."""
    if unit.kind != "undo":
        return
    for meeting_id, opened_at in _iter_opened_votes(unit):
        live_meeting = find_record_by(unit.session, LiveMeeting.meeting_id, meeting_id)
        if live_meeting is not None and live_meeting.closed_at and opened_at and opened_at < live_meeting.closed_at:
            raise UserError(N_("The meeting is closed. Correct this vote in the minutes, or undo the closing first."))


def _iter_opened_votes(unit: WriteUnit) -> Iterator[tuple[int, datetime | None]]:
    """Yield (meeting id, opening time) for each changed resolution or round that exists and is open."""
    for id_ in unit.find_changed_rows(Resolution, Resolution.state.key):
        if (vote := unit.session.get(Resolution, id_)) and vote.state is ResolutionState.OPEN:
            yield vote.meeting_id, vote.opened_at
    for id_ in unit.find_changed_rows(ElectionRound, ElectionRound.state.key):
        if (round_ := unit.session.get(ElectionRound, id_)) and round_.state is RoundState.OPEN:
            yield unit.get(Election, round_.election_id).meeting_id, round_.opened_at


def build_vote_notices(unit: WriteUnit) -> Iterator[str]:
    """Propagate agenda changes to votes, and yield notices about votes that need the user's attention.

    Also erases the journalled choices of removed imports when a vote becomes secret.
    """
    yield from _sync_with_agenda_items(unit)
    yield from _build_changed_question_notices(unit)
    yield from _build_lapsed_proxy_notices(unit)
    _erase_newly_secret_choices(unit)


def _sync_with_agenda_items(unit: WriteUnit) -> Iterator[str]:
    """Copy an agenda item's title and secrecy to its votes, and yield notices for those that do not follow."""
    wording = (MeetingAgendaItem.title.key, MeetingAgendaItem.details.key)
    for item_id, (before, after) in unit.find_changed_rows(MeetingAgendaItem, *wording).items():
        if before:  # A new item has no former values.
            yield from _sync_wording(unit, item_id, before, after)

    for item_id, (before, after) in unit.find_changed_rows(MeetingAgendaItem, MeetingAgendaItem.ballot.key).items():
        if before:
            yield from _sync_ballot(unit, item_id, after["ballot"])
    unit.session.flush()


def _sync_wording(unit: WriteUnit, item_id: int, before: dict[str, Any], after: dict[str, Any]) -> Iterator[str]:
    if "title" in before:
        for election in load_records_by(unit.session, Election.agenda_item_id, item_id):
            if election.title == before["title"]:
                election.title = after["title"]
            elif election.title != after["title"] and not election.is_closed:
                yield _(
                    "The title of the election “{title}” has not changed. Remember to edit it too.",
                    title=election.title,
                )

    for resolution in load_records_by(unit.session, Resolution.agenda_item_id, item_id):
        if resolution.title == before.get("title"):
            resolution.title = after["title"]
        if "details" in before and not resolution.has_item_text and resolution.election_id is None:
            yield _(
                "The text of resolution {number} has not changed. Remember to edit it too, as it is the one put "
                "to the vote.",
                number=resolution.number,
            )


def _sync_ballot(unit: WriteUnit, item_id: int, ballot: str) -> Iterator[str]:
    if ballot == Ballot.NONE:
        for election in _load_unclosed_elections(unit, item_id):
            yield _("The election “{title}” is still planned. Remember to remove it too.", title=election.title)

    for resolution in _load_pending_resolutions(unit, item_id):
        if ballot == Ballot.NONE:
            yield _("Resolution {number} is still to be voted on. Remember to remove it too.", number=resolution.number)
        elif ballot != Ballot.SECRET and resolution.method is VoteProcedure.SECRET:
            resolution.method = VoteProcedure.SHOW_OF_HANDS

    if ballot == Ballot.SECRET:
        for title in _make_secret(unit, item_id):
            yield _("The vote “{title}” cannot become secret because open votes were already cast.", title=title)


def _make_secret(unit: WriteUnit, item_id: int) -> Iterator[str]:
    """Make an agenda item's votes secret, yielding the titles of those skipped because voting began."""
    session = unit.session
    for resolution in _load_pending_resolutions(unit, item_id):
        if resolution.method is VoteProcedure.SECRET:
            continue
        has_named_votes = load_named_votes(session, resolution.id)
        if has_named_votes or has_imported_ballots(session, OnlineBox.resolution_id, resolution.id):
            yield resolution.title
            continue
        resolution.method = VoteProcedure.SECRET
        if resolution.election_id is not None:
            unit.get(Election, resolution.election_id).is_secret = True

    for election in _load_unclosed_elections(unit, item_id):
        if election.is_secret or find_slate_resolution(session, election.id) is not None:
            continue
        if load_rounds(session, election.id) or has_imported_ballots(session, OnlineBox.election_id, election.id):
            yield election.title
        else:
            election.is_secret = True


def _build_changed_question_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about texts changed and candidates added after ballots were imported."""
    for resolution, former in _find_former_texts(unit).items():
        has_changed = resolution.state is ResolutionState.PENDING and former.split() != resolution.text.split()
        if former and has_changed and has_imported_ballots(unit.session, OnlineBox.resolution_id, resolution.id):
            yield _(
                "Votes were already cast on the former text of resolution {number}. The chair will decide whether"
                " they count.",
                number=resolution.number,
            )

    for before, after in unit.find_changed_rows(Candidate, Candidate.election_id.key).values():
        if not before and has_imported_ballots(unit.session, OnlineBox.election_id, after["election_id"]):
            yield _("Votes were cast in advance in this election before {name} became a candidate.", name=after["name"])


def _find_former_texts(unit: WriteUnit) -> dict[Resolution, str]:
    """Return the text that resolutions had before this action changed it, on them or on their agenda item."""
    texts = {}
    for item_id, (before, _after) in unit.find_changed_rows(MeetingAgendaItem, MeetingAgendaItem.details.key).items():
        if "details" not in before:
            continue
        for resolution in _load_pending_resolutions(unit, item_id):
            if resolution.has_item_text:
                texts[resolution] = before["details"]

    for id_, (before, _after) in unit.find_changed_rows(Resolution, "text").items():
        if "text" in before:
            resolution = unit.get(Resolution, id_)
            item = resolution.item
            texts[resolution] = item.details if item and before.get("has_item_text") else before["text"]
    return texts


def _build_lapsed_proxy_notices(unit: WriteUnit) -> Iterator[str]:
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
    is_waiting = Resolution.state.in_((ResolutionState.PENDING, ResolutionState.OPEN))
    resolution_ids = select(Resolution.id).where(Resolution.meeting_id == meeting_id, is_waiting)
    elections = select(Election).where(Election.meeting_id == meeting_id)
    election_ids = [election.id for election in session.scalars(elections) if not election.is_closed]
    is_undecided = OnlineBox.resolution_id.in_(resolution_ids) | OnlineBox.election_id.in_(election_ids)
    return session.scalars(select(OnlineBox).where(is_undecided))


def _erase_newly_secret_choices(unit: WriteUnit) -> None:
    """Erase the choices left in the journal by removed imports, for each vote that became secret."""
    if unit.kind != "do":
        return

    for resolution_id, (before, after) in unit.find_changed_rows(Resolution, Resolution.method.key).items():
        if before and after["method"] == VoteProcedure.SECRET:
            purge_removed_vote_imports(unit, OnlineBox.resolution_id, resolution_id)
    for election_id, (before, after) in unit.find_changed_rows(Election, Election.is_secret.key).items():
        if before and after["is_secret"]:
            purge_removed_vote_imports(unit, OnlineBox.election_id, election_id)


def _load_pending_resolutions(unit: WriteUnit, item_id: int) -> Sequence[Resolution]:
    is_pending = Resolution.state == ResolutionState.PENDING
    return unit.session.scalars(select(Resolution).where(Resolution.agenda_item_id == item_id, is_pending)).all()


def _load_unclosed_elections(unit: WriteUnit, item_id: int) -> list[Election]:
    elections = unit.session.scalars(select(Election).where(Election.agenda_item_id == item_id))
    return [election for election in elections if not election.is_closed]
