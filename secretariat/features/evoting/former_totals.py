"""Forget the totals of a replaced import, since their difference with the new ones can reveal a voter's choice."""

from collections.abc import Collection

from secretariat.db.journal_forgetting import forget_former_values
from secretariat.db.journal_reading import Values, load_deleted_rows
from secretariat.db.model_base import Record
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.voting import (
    CandidateVotes,
    Election,
    ElectionRound,
    OnlineBox,
    Resolution,
    VoteCount,
)
from secretariat.features.meetings.rules.vote_keys import split_vote_key

_TOTALS = frozenset(column.key for column in (
    OnlineBox.counts, Resolution.figures, Resolution.stated,
    VoteCount.for_count, VoteCount.against_count, VoteCount.abstention_count,
    ElectionRound.ballot_count, ElectionRound.blank_count, ElectionRound.null_count,
    CandidateVotes.votes, CandidateVotes.against, CandidateVotes.abstentions,
))  # fmt: skip
"""The names of the columns that hold totals, in any table of a vote."""


def forget_former_totals(unit: WriteUnit, vote_key: str) -> None:
    """Remove from the journal the former figures of a vote, if it holds those of an import that no longer counts."""
    resolution_id, election_id = split_vote_key(vote_key)
    column = "resolution_id" if resolution_id else "election_id"
    vote_ids = {resolution_id or election_id}
    former_boxes = _load_deleted(unit, OnlineBox, column, vote_ids)
    if not any("counts" in values for values in former_boxes.values()):
        return

    def forget(kind: type[Record], key: str, parent_ids: Collection[int | None]) -> set[int]:
        existing = unit.session.query(kind.id).filter(kind.__table__.c[key].in_(parent_ids))
        ids = {row.id for row in existing} | _load_deleted(unit, kind, key, parent_ids).keys()
        forget_former_values(unit, kind, ids, _TOTALS)
        return ids

    forget_former_values(unit, OnlineBox, former_boxes, _TOTALS)
    if resolution_id:
        forget(Resolution, "id", vote_ids)
        forget(VoteCount, column, vote_ids)
    else:
        forget(Election, "id", vote_ids)
        forget(CandidateVotes, "round_id", forget(ElectionRound, column, vote_ids))


def _load_deleted(unit: WriteUnit, kind: type[Record], key: str, ids: Collection[int | None]) -> dict[int, Values]:
    """Load by id the deleted rows whose column ``key`` holds one of ``ids``, with those of this action."""
    unit.session.flush()
    deleted = load_deleted_rows(unit.session, kind.metadata.tables[kind.__tablename__])
    rows = {row_id: values for row_id, (values, _deleted_at) in deleted.items()}
    rows |= {change.first_id: change.before for change in unit.find_deleted_rows(kind)}
    return {row_id: values for row_id, values in rows.items() if values.get(key) in ids}
