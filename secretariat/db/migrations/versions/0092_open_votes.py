"""Give the votes of a sitting the forms that the dialogs store: nothing is open, and a slate is its election."""

from __future__ import annotations

import json
import re
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_keeping import format_fields, keep_item

revision = "0092"
down_revision = "0091"

_OF_CLOSED_SITTINGS = (
    "SELECT meeting.id FROM meeting JOIN sitting ON meeting_id = meeting.id"
    " WHERE state = 'closed' AND closed_at IS NOT NULL"
)
_PROPOSED_SLATE = re.compile(
    r".*(les candidats sont soumis ensemble à un seul vote|are put to one vote, all together)\."
)
_EMPTY_ROUNDS = (
    "SELECT id FROM election_round WHERE state = 'open' AND ballot_count + blank_count + null_count = 0"
    " AND id NOT IN (SELECT round_id FROM candidate_votes WHERE votes + against > 0)"
)


def upgrade() -> None:
    # The count of an open vote is now a sentence of the minutes, unless they are locked.
    for resolution in _execute("SELECT * FROM resolution WHERE state = 'open'").all():
        _keep_texts(resolution, "")
    op.execute("DELETE FROM vote_count WHERE resolution_id IN (SELECT id FROM resolution WHERE state = 'open')")
    op.execute("UPDATE resolution SET state = 'pending', explanation = '' WHERE state = 'open'")

    # An open round keeps its figures, which the dialog shows.
    for table in ("ballot_mark", "candidate_votes"):
        op.execute(f"DELETE FROM {table} WHERE round_id IN ({_EMPTY_ROUNDS})")
    op.execute(f"DELETE FROM election_round WHERE id IN ({_EMPTY_ROUNDS})")
    op.execute("UPDATE election_round SET state = 'closed' WHERE state = 'open'")

    # Whoever withdrew between two rounds stays a candidate, or her first score would be lost at the next count.
    op.execute(
        "UPDATE candidate SET withdrawn_at = NULL"
        " WHERE elected_in IS NULL AND id IN (SELECT candidate_id FROM candidate_votes WHERE votes > 0)"
    )

    query = "SELECT * FROM resolution WHERE election_id IS NOT NULL AND state IN ('pending', 'adopted') ORDER BY id"
    for slate in _execute(query).all():
        _convert_slate(slate)
    # A slate that failed stays a resolution, since its candidates were then voted on one by one.
    op.execute("UPDATE resolution SET election_id = NULL")

    op.execute(
        f"UPDATE resolution SET state = 'not_put' WHERE state = 'pending' AND meeting_id IN ({_OF_CLOSED_SITTINGS})"
    )
    op.execute(f"UPDATE meeting SET went_ahead = TRUE WHERE id IN ({_OF_CLOSED_SITTINGS})")


def _execute(statement: str, **values: Any) -> sa.CursorResult[Any]:
    return op.get_bind().execute(sa.text(statement), values)


def _keep_texts(resolution: sa.Row[Any], wording: str) -> None:
    """Keep the wording of a vote, and its explanation unless the previous revision wrote that into a draft."""
    query = "SELECT title, held_on, minutes_state FROM meeting WHERE id = :id"
    meeting = _execute(query, id=resolution.meeting_id).one()
    explanation = "" if meeting.minutes_state == "draft" else resolution.explanation
    if text := format_fields(("Texte", wording), ("Précision", explanation)):
        keep_item("Réunions", f"Vote «\u00a0{resolution.title}\u00a0» ({meeting.title})", text, on=meeting.held_on)


def _convert_slate(slate: sa.Row[Any]) -> None:
    _keep_texts(slate, "" if _PROPOSED_SLATE.fullmatch(slate.text) else slate.text)
    if slate.state == "adopted":
        _store_list_vote(slate)

    ids = {"id": slate.id, "election_id": slate.election_id}
    _execute("UPDATE online_box SET election_id = :election_id, resolution_id = NULL WHERE resolution_id = :id", **ids)
    _execute("UPDATE decision SET resolution_id = NULL WHERE resolution_id = :id", id=slate.id)
    for table in ("vote_count", "named_vote", "ballot_mark", "recusal"):
        _execute(f"DELETE FROM {table} WHERE resolution_id = :id", id=slate.id)
    _execute("DELETE FROM resolution WHERE id = :id", id=slate.id)


def _store_list_vote(slate: sa.Row[Any]) -> None:
    """Give an election the result of its slate. Its totals include the online votes, which ``stated`` repeats."""
    figures = json.loads(slate.figures or "null") or {}
    tally = figures.get("tally", {})
    by_college = {college["college"]: college["tally"] for college in figures.get("by_college", ())}

    online: dict[str, dict[str, int]] = {}
    for box in _execute("SELECT counts FROM online_box WHERE resolution_id = :id", id=slate.id).all():
        for college, counts in json.loads(box.counts).items():
            total = online.setdefault(college, {})
            total |= {answer: total.get(answer, 0) + votes for answer, votes in counts.items()}

    stated = json.loads(slate.stated or "null") or {"is_unanimous": False, "method": slate.method, "empty_boxes": []}
    stated["at"] = None
    stated["online"] = {"1": online} if online else {}
    stated["list_vote"] = {
        "rejected_ids": [],
        "by_college": by_college,
        "score": figures.get("score", ""),
        "casting": figures.get("casting"),
    }

    totals = {
        f"{choice}_count": None if by_college or choice in stated["empty_boxes"] else tally.get(f"{choice}_count")
        for choice in ("for", "against", "abstention")
    }
    _execute(
        "UPDATE election SET stated = :stated, for_count = :for_count, against_count = :against_count,"
        " abstention_count = :abstention_count WHERE id = :id",
        id=slate.election_id,
        stated=json.dumps(stated),
        **totals,
    )

    if tally.get("blank_count") or tally.get("null_count"):
        _execute(
            "INSERT INTO election_round (version, election_id, number, state, opened_at, ballot_count, blank_count,"
            " null_count) SELECT 1, election_id, 1, 'closed', COALESCE(closed_at, CURRENT_TIMESTAMP), 0, :blank, :null"
            " FROM resolution WHERE id = :id",
            id=slate.id,
            blank=tally["blank_count"],
            null=tally["null_count"],
        )
