"""Write what a sitting, or a vote between texts, recorded about a resolution in its explanation, which minutes print.

Before any record changes, find which corrections under way can still be discarded (decision 050).
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0090"
down_revision = "0089"

_OF_MEETING = "meeting_id = :id"
_OF_ELECTION = "meeting_id = :id AND former_ids IS NULL"  # Seals hold the other elections in tables of their own.
_OF_ELECTIONS = f"election_id IN (SELECT id FROM election WHERE {_OF_ELECTION})"

# The rows that a correction could change, with the columns that tell. A merge of two members changes none of them.
_COMPARED = {
    "resolution": (_OF_MEETING, ("title", "state", "figures", "stated")),
    "election": (_OF_ELECTION, ("seats", "for_count", "against_count", "abstention_count", "stated")),
    "candidate": (_OF_ELECTIONS, ("elected_in", "functions")),
    "election_round": (_OF_ELECTIONS, ("ballot_count", "blank_count", "null_count")),
    "candidate_votes": (f"round_id IN (SELECT id FROM election_round WHERE {_OF_ELECTIONS})", ("votes", "against")),
    "attendance": (_OF_MEETING, ("presence",)),
    "movement": (_OF_MEETING, ("kind",)),
    "meeting": ("id = :id", ("attendance_totals",)),
}
_JSON_COLUMNS = ("figures", "stated", "functions", "attendance_totals")

_CHOICES = {"for": "Pour", "against": "Contre", "abstention": "Abstention", "blank": "Blanc", "null": "Nul"}
_OUTCOME = re.compile(r"Résolution (adoptée|rejetée)\.|Cette résolution n’est pas mise aux voix\.")


def upgrade() -> None:
    _mark_changed_corrections()

    for resolution in _select("SELECT * FROM resolution WHERE stated IS NULL OR presented_text <> ''"):
        remarks = [remark for remark in _iter_remarks(resolution) if remark]
        if remarks:
            earlier = [] if resolution.explanation in ("", *remarks) else [resolution.explanation]
            text = " ".join(map(_end_sentence, (*earlier, *remarks)))
            update = sa.text("UPDATE resolution SET explanation = :text WHERE id = :id")
            op.execute(update.bindparams(text=text, id=resolution.id))

    for resolution in _select("SELECT * FROM resolution WHERE result_text <> ''"):
        _convert_vote_between_texts(resolution)


def _select(query: str, **values: Any) -> list[Any]:
    return list(op.get_bind().execute(sa.text(query), values))


def _mark_changed_corrections() -> None:
    """Leave no hash to a correction that changed only the text, and one that nothing matches to the others."""
    op.execute("UPDATE minutes SET correction_hash = NULL")
    contents: dict[int, str] = {}
    for table in ("seal", "signed_paper"):  # Only the first seals had no signed document.
        query = (
            f"SELECT meeting_id, content FROM {table} JOIN meeting ON meeting.id = meeting_id"
            f" WHERE minutes_state = 'draft' AND {table}.kind <> 'erratum' ORDER BY {table}.id"
        )
        contents |= {row.meeting_id: row.content for row in _select(query)}

    for meeting_id, content in contents.items():
        try:
            is_unchanged = _has_sealed_records(meeting_id, json.loads(content)["facts"])
        except (ValueError, TypeError, KeyError):  # The version is damaged, which verification reports.
            is_unchanged = False
        update = sa.text("UPDATE minutes SET correction_hash = :digest WHERE meeting_id = :id")
        op.execute(update.bindparams(digest=None if is_unchanged else "changed", id=meeting_id))


def _has_sealed_records(meeting_id: int, facts: dict[str, Any]) -> bool:
    if "people" in facts:  # short minutes
        query = "SELECT presence, represented_by FROM attendance WHERE meeting_id = :id ORDER BY id"
        return [person[3:] for person in facts["people"]] == [list(row) for row in _select(query, id=meeting_id)]

    for table, (condition, columns) in _COMPARED.items():
        rows = _select(f"SELECT {', '.join(columns)} FROM {table} WHERE {condition} ORDER BY id", id=meeting_id)
        sealed_rows = [facts[table]] if table == "meeting" else facts[table]
        if len(rows) != len(sealed_rows):
            return False

        for row, sealed in zip(rows, sealed_rows, strict=True):
            for name, stored in zip(columns, row, strict=True):
                value = json.loads(stored) if stored and name in _JSON_COLUMNS else stored
                if sealed.get(name, value) != value:
                    return False
    return True


def _iter_remarks(resolution: sa.Row[Any]) -> Iterator[str]:
    figures = json.loads(resolution.figures or "null") or {}
    yield figures.get("explanation", "")

    if reason := figures.get("quorum", {}).get("reason"):
        yield f"Le vote a lieu sans le quorum, pour ce motif\u00a0: {reason}"

    if resolution.presented_text:
        author = f", sur proposition faite par {resolution.amended_by}" if resolution.amended_by else ""
        presented = " ".join(resolution.presented_text.split())
        yield f"Le texte a été modifié en séance{author}. Texte présenté\u00a0: «\u00a0{presented}\u00a0»"

    if resolution.method == "roll_call":
        yield from _iter_roll_call(resolution)
    if resolution.state == "open":
        yield _describe_unfinished_count(resolution.id)
    if resolution.election_id is not None:  # An election has no recusals.
        query = "SELECT name, reason FROM recusal JOIN party ON party.id = party_id WHERE resolution_id = :id"
        for name, reason in _select(query, id=resolution.id):
            yield f"{name} ne prend pas part au vote" + (f" ({reason})" if reason else "")


def _iter_roll_call(resolution: sa.Row[Any]) -> Iterator[str]:
    query = (
        "SELECT choice, name FROM named_vote JOIN roll_line ON roll_line.party_id = named_vote.party_id"
        " JOIN roll ON roll.id = roll_id WHERE resolution_id = :id AND meeting_id = :meeting_id"
        " AND counted_as NOT IN ('electronic', 'postal') ORDER BY sort_key"
    )
    votes = _select(query, id=resolution.id, meeting_id=resolution.meeting_id)
    for choice, label in _CHOICES.items():
        if names := [vote.name for vote in votes if vote.choice == choice]:
            yield f"{label}\u00a0: {', '.join(names)}"


def _convert_vote_between_texts(resolution: sa.Row[Any]) -> None:
    """Make the account of a vote between several texts its explanation. Only a final vote keeps its figures."""
    lines = re.sub(r":\n- ", ": ", resolution.result_text).replace("\n- ", "\u00a0; ").splitlines()
    account = " ".join(_end_sentence(line) for line in lines if line.strip() and not _OUTCOME.fullmatch(line))
    if resolution.explanation not in account:
        account += f" {resolution.explanation}"
    update = sa.text("UPDATE resolution SET explanation = :text WHERE id = :id")
    op.execute(update.bindparams(text=account, id=resolution.id))

    tally = (json.loads(resolution.figures or "null") or {}).get("tally", {})
    if not tally or not all(name.endswith("_count") for name in tally):
        op.execute(sa.text("UPDATE resolution SET figures = NULL WHERE id = :id").bindparams(id=resolution.id))
        op.execute(sa.text("DELETE FROM vote_count WHERE resolution_id = :id").bindparams(id=resolution.id))


def _describe_unfinished_count(resolution_id: int) -> str:
    sums = ", ".join(f"SUM({choice}_count)" for choice in _CHOICES)
    query = (
        f"SELECT college, {sums} FROM vote_count WHERE resolution_id = :id"
        " AND counted_as NOT IN ('electronic', 'postal') GROUP BY college ORDER BY college"
    )
    counts = []
    for college, *totals in _select(query, id=resolution_id):
        votes = zip(_CHOICES.values(), totals, strict=True)
        if typed := ", ".join(f"{label.lower()} {count}" for label, count in votes if count):
            counts.append(f"{typed} ({college})" if college else typed)
    return "Décompte saisi, sans résultat proclamé\u00a0: " + "\u00a0; ".join(counts) if counts else ""


def _end_sentence(text: str) -> str:
    text = text.strip()
    return text[:1].upper() + text[1:] + ("" if text.endswith((".", "!", "?", "…", ".\u00a0»")) else ".")
