"""Drop the tables of the live sitting, and the columns that only the former screens of meetings used.

What was typed in them is kept, unless the minutes of its meeting already say it.
"""

from __future__ import annotations

import json
from typing import Any

from secretariat.db.migration_keeping import format_day, format_fields, keep_item, read_rows
from secretariat.db.migration_operations import drop_columns, drop_tables

revision = "0093"
down_revision = "0092"

_CHOICES = {"for": "pour", "against": "contre", "abstention": "abstention", "blank": "blanc", "null": "nul"}


class _Meeting:
    """Keep the items of one meeting."""

    def __init__(self, row: Any) -> None:
        self.row = row
        texts = self.read(
            "SELECT body || ' ' || chaired_by || ' ' || secretary AS text FROM minutes WHERE meeting_id = :id"
            " UNION ALL SELECT text || ' ' || explanation FROM resolution WHERE meeting_id = :id"
            " UNION ALL SELECT organisation FROM attendance WHERE meeting_id = :id"
        )
        self._said = _flatten(" ".join(text for (text,) in texts))

    def read(self, query: str) -> list[Any]:
        return read_rows(query, id=self.row.id)

    def says(self, text: str) -> bool:
        """Return whether the minutes, or a field that remains, hold a text."""
        return _flatten(text) in self._said

    def keep(self, title: str, text: str, **persons: Any) -> None:
        if text.strip():
            keep_item("Réunions", f"{title} ({self.row.title})", text, on=self.row.held_on, **persons)

    def keep_unless_said(self, title: str, text: str, **persons: Any) -> None:
        if not self.says(text):
            self.keep(title, text, **persons)


def _flatten(text: str) -> str:
    """Return a text without the marks of Markdown, its line breaks and its final stop."""
    return " ".join(text.translate(dict.fromkeys(map(ord, "\\*"))).split()).rstrip(". ")


def upgrade() -> None:
    for row in read_rows("SELECT * FROM meeting ORDER BY held_on, id"):
        meeting = _Meeting(row)
        _keep_sitting(meeting)
        _keep_votes(meeting)
        _keep_proxies(meeting)
        _keep_minutes(meeting)

    drop_tables("sitting", "officers_change", "sitting_pause", "movement", "sitting_note", "named_vote", "ballot_mark")
    drop_columns(
        "resolution",
        "opened_at",
        "closed_at",
        "presented_text",
        "amended_by",
        "election_id",
        "result_text",
        "former_columns",
    )
    drop_columns("election", "former_ids")
    drop_columns("election_round", "state", "opened_at", "closed_at")
    drop_columns("roll_line", "history")
    drop_columns("candidate", "received_on", "statement")
    drop_columns("proxy", "may_be_passed_on", "instructions", "withdrawal_reason", "holder_name")
    drop_columns(
        "online_vote", "taken_at", "layout", "meanings", "first_at", "last_at", "voter_count", "votes", "aside_count"
    )
    drop_columns("minutes", "is_short", "saved_at", "rewordings", "submitted_on", "signed_on")
    drop_columns("body", "has_formal_minutes")
    drop_columns("statute_text", "pages")


def _keep_sitting(meeting: _Meeting) -> None:
    for row in meeting.read("SELECT * FROM sitting WHERE meeting_id = :id"):
        # Minutes printed each name with a civility.
        if not all(map(meeting.says, row.tellers.split(","))):
            meeting.keep("Scrutateurs", row.tellers)
        meeting.keep_unless_said("Motif de l’ouverture sans quorum", row.opening_reason)
        meeting.keep_unless_said("Motif de la poursuite des votes sans quorum", row.no_quorum_reason)

    officers = "SELECT chaired_by, secretary FROM {} WHERE meeting_id = :id"
    for row in meeting.read(f"{officers.format('sitting')} UNION {officers.format('officers_change')}"):
        meeting.keep_unless_said("Présidence de la séance", row.chaired_by, person_name=row.chaired_by)
        meeting.keep_unless_said("Secrétariat de la séance", row.secretary, person_name=row.secretary)

    for row in meeting.read("SELECT text FROM sitting_note WHERE meeting_id = :id ORDER BY id"):
        meeting.keep_unless_said("Note prise en séance", row.text)
    for row in meeting.read("SELECT DISTINCT party_id, person FROM movement WHERE meeting_id = :id"):
        meeting.keep_unless_said("Personne venue en séance", row.person, party_id=row.party_id, person_name=row.person)

    for line in meeting.read("SELECT roll_line.* FROM roll_line JOIN roll ON roll.id = roll_id WHERE meeting_id = :id"):
        for change in json.loads(line.history or "null") or ():
            if change["reason"] != line.correction:
                meeting.keep_unless_said(
                    "Motif d’un changement de droit de vote", change["reason"], party_id=line.party_id
                )


def _keep_votes(meeting: _Meeting) -> None:
    for row in meeting.read("SELECT * FROM resolution WHERE meeting_id = :id ORDER BY number"):
        meeting.keep_unless_said(
            f"Auteur d’un amendement à «\u00a0{row.title}\u00a0»", row.amended_by, person_name=row.amended_by
        )
        question = json.loads(row.former_columns or "{}").get("question") or {}
        for proposal in question.get("proposals", ()):
            meeting.keep_unless_said(f"Proposition pour «\u00a0{row.title}\u00a0»", proposal)

    query = "SELECT candidate.* FROM candidate JOIN election ON election.id = election_id WHERE meeting_id = :id"
    for row in meeting.read(f"{query} ORDER BY candidate.id"):
        meeting.keep(
            "Candidature",
            format_fields(("Reçue le", format_day(row.received_on)), ("Profession de foi", row.statement)),
            party_id=row.person_id,
            person_id=row.organisation_id,
            person_name="" if row.person_id else row.name,
        )


def _keep_proxies(meeting: _Meeting) -> None:
    for row in meeting.read("SELECT * FROM proxy WHERE meeting_id = :id ORDER BY id"):
        instructions = json.loads(row.instructions or "null") or {}
        text = format_fields(
            ("Mandataire inconnu du fichier", row.holder_name if row.holder_id == row.giver_id else ""),
            *(
                (f"Consigne pour la résolution {number}", _CHOICES.get(vote, vote))
                for number, vote in instructions.items()
            ),
            ("Peut être transmis", bool(row.may_be_passed_on)),
            ("Motif du retrait", "" if meeting.says(row.withdrawal_reason) else row.withdrawal_reason),
        )
        holder_id = None if row.holder_id == row.giver_id else row.holder_id
        meeting.keep("Pouvoir", text, party_id=row.giver_id, person_id=holder_id)


def _keep_minutes(meeting: _Meeting) -> None:
    for row in meeting.read("SELECT * FROM minutes WHERE meeting_id = :id"):
        meeting.keep("Procès-verbal soumis à approbation", format_fields(("Soumis le", format_day(row.submitted_on))))

        # Each rewording was stored as a quotation, under the reference of the passage that it replaced.
        for passage in row.rewordings.split("\n\n"):
            wording = "\n".join(line[1:].strip() for line in passage.splitlines() if line.startswith(">"))
            meeting.keep_unless_said("Passage reformulé du procès-verbal", wording)

        # A correction would leave no other trace of these minutes.
        versions = "SELECT id FROM seal WHERE meeting_id = :id UNION SELECT id FROM signed_paper WHERE meeting_id = :id"
        if meeting.row.minutes_state in ("signed", "approved") and not meeting.read(versions):
            text = format_fields(
                ("Signé le", format_day(row.signed_on)),
                ("Présidence de la séance", row.chaired_by),
                ("Secrétariat de la séance", row.secretary),
                ("Texte", row.body),
            )
            meeting.keep("Procès-verbal signé sans PDF archivé", text)
