"""Guard votes when an action commits: tell of its effects, keep secret ballots out of the journal, refuse reopening."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Any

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


def purge_removed_vote_imports(unit: WriteUnit, owner: InstrumentedAttribute[int | None], id_: int) -> None:
    """Erase the journalled choices and stored files of a poll's undone or deleted vote imports.

    ``owner`` is the resolution or election column that ``id_`` refers to. The journal entries concerned can no longer
    be undone or redone.
    """
    session = unit.session
    ids = {
        row["online_vote_id"]
        for _entry, _id, row in _load_journalled_rows(session, OnlineBox)
        if row.get(owner.key) == id_
    }
    removed_ids = {import_id for import_id in ids if session.get(OnlineVote, import_id) is None}
    if not removed_ids:
        return
    files = [
        (entry, row) for entry, file_id, row in _load_journalled_rows(session, OnlineVote) if file_id in removed_ids
    ]
    if not files:
        return
    entries = {entry for entry, _row in files}
    is_named = journal_change.c.table_name == NamedVote.__tablename__
    session.execute(delete(journal_change).where(is_named, journal_change.c.entry_id.in_(entries)))
    session.execute(update(journal_entry).where(journal_entry.c.id.in_(entries)).values(is_undoable=False))
    for digest in {row["digest"] for _entry, row in files if "digest" in row}:
        if not _is_digest_referenced(session, digest):
            session.execute(delete(attachment).where(attachment.c.digest == digest))


def _load_journalled_rows(
    session: Session, kind: type[OnlineBox | OnlineVote]
) -> list[tuple[int, int, dict[str, Any]]]:
    """Return (entry id, row id, values) for each insert or delete of a table in the journal."""
    change = journal_change.c
    query = select(change.entry_id, change.first_id, change.before, change.after).where(
        change.table_name == kind.__tablename__, change.operation.in_(("insert", "delete"))
    )
    return [
        (entry, id_, unpack_row_values(after) or unpack_row_values(before))
        for entry, id_, before, after in session.execute(query)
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
        if not before:
            continue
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
    for item_id, (before, after) in unit.find_changed_rows(MeetingAgendaItem, MeetingAgendaItem.ballot.key).items():
        if not before:
            continue
        if after["ballot"] == Ballot.NONE:
            for election in _load_unclosed_elections(unit, item_id):
                yield _("The election “{title}” is still planned. Remember to remove it too.", title=election.title)
        for resolution in _load_pending_resolutions(unit, item_id):
            if after["ballot"] == Ballot.NONE:
                yield _(
                    "Resolution {number} is still to be voted on. Remember to remove it too.", number=resolution.number
                )
            elif after["ballot"] != Ballot.SECRET and resolution.method is VoteProcedure.SECRET:
                resolution.method = VoteProcedure.SHOW_OF_HANDS
        if after["ballot"] == Ballot.SECRET:
            for title in _make_secret(unit, item_id):
                yield _("The vote “{title}” cannot become secret because open votes were already cast.", title=title)
    unit.session.flush()


def _make_secret(unit: WriteUnit, item_id: int) -> Iterator[str]:
    """Make an agenda item's votes secret, yielding the titles of those skipped because voting began."""
    session = unit.session
    for resolution in _load_pending_resolutions(unit, item_id):
        if resolution.method is VoteProcedure.SECRET:
            continue
        if load_named_votes(session, resolution.id) or has_imported_ballots(
            session, OnlineBox.resolution_id, resolution.id
        ):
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
    changed_proxies = (
        unit.get(Proxy, id_) for id_ in unit.find_changed_rows(Proxy, Proxy.giver_id.key, Proxy.withdrawn_at.key)
    )
    touched = {(proxy.meeting_id, proxy.giver_id) for proxy in changed_proxies}
    touched |= {
        (deletion.before["meeting_id"], deletion.before["giver_id"]) for deletion in unit.find_deleted_rows(Proxy)
    }
    for meeting_id in sorted({meeting_id for meeting_id, _giver in touched}):
        is_waiting = Resolution.state.in_((ResolutionState.PENDING, ResolutionState.OPEN))
        resolutions = select(Resolution.id).where(Resolution.meeting_id == meeting_id, is_waiting)
        elections = select(Election).where(Election.meeting_id == meeting_id)
        to_hold = [election.id for election in unit.session.scalars(elections) if not election.is_closed]
        query = select(OnlineBox).where(OnlineBox.resolution_id.in_(resolutions) | OnlineBox.election_id.in_(to_hold))
        for giver, holder in map_givers_to_holders(unit.session.scalars(query)).items():
            if (meeting_id, giver) in touched and load_proxy_holders(unit.session, meeting_id).get(giver) != holder:
                yield _(
                    "A proxy vote was already imported for {name}. Import the file again to replace it, or the chair "
                    "will decide whether this vote counts.",
                    name=unit.get(Party, giver).name,
                )


def _erase_newly_secret_choices(unit: WriteUnit) -> None:
    """Erase the choices left in the journal by removed imports, for each vote that became secret."""
    if unit.kind != "do":
        return
    changed: list[tuple[type[Resolution | Election], str, object]] = [
        (Resolution, Resolution.method.key, VoteProcedure.SECRET),
        (Election, Election.is_secret.key, True),
    ]
    for kind, column, secret in changed:
        for id_, (before, after) in unit.find_changed_rows(kind, column).items():
            if before and after[column] == secret:
                purge_removed_vote_imports(
                    unit, OnlineBox.resolution_id if kind is Resolution else OnlineBox.election_id, id_
                )


def _load_pending_resolutions(unit: WriteUnit, item_id: int) -> Sequence[Resolution]:
    is_pending = Resolution.state == ResolutionState.PENDING
    return unit.session.scalars(select(Resolution).where(Resolution.agenda_item_id == item_id, is_pending)).all()


def _load_unclosed_elections(unit: WriteUnit, item_id: int) -> list[Election]:
    elections = unit.session.scalars(select(Election).where(Election.agenda_item_id == item_id))
    return [election for election in elections if not election.is_closed]
