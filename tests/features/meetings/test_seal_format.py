"""Test what the seal of finished minutes covers, and pin the names under which it does (docs/design/meetings.md#seals).

These names are a file format. If renaming a table, a column or a field fails a test here, fix the code.
"""

from __future__ import annotations

import json
from datetime import date
from hashlib import sha256
from typing import Any

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.features.meetings.minutes.commands import AddAnnex
from secretariat.features.meetings.minutes.models import Seal, SignedDocument
from secretariat.features.meetings.models.voting import Candidate, CandidateVotes, ElectionRound
from tests.helpers.services.holding import write_notes
from tests.helpers.services.minute_book import change
from tests.helpers.services.paper_assembly import PaperAssembly, type_up_assembly

pytestmark = pytest.mark.gate

ANNEX = b"Budget : 900 euros"
COMMON_KEYS = {"format", "kind", "meeting_id", "reference", "association", "previous_pdf", "quotes"}
VERSION_KEYS = COMMON_KEYS | {"signed_on", "place", "after_seal", "version", "identity", "record", "printed"}


@pytest.fixture
def assembly(app: Application) -> PaperAssembly:
    """Finish the minutes of an assembly with an annex, a vote, and an election that has a counted round."""
    assembly = type_up_assembly(app)
    app.minutes.add_annex(AddAnnex(meeting_id=assembly.id, title="Budget", file_name="budget.txt", content=ANNEX))
    with app.store.write("Round") as unit:
        candidate = unit.session.scalars(select(Candidate)).one()
        round_ = ElectionRound(election_id=candidate.election_id, number=1)
        round_.ballot_count = 5
        round_.blank_count = 1
        unit.add(CandidateVotes(round_id=unit.add(round_).id, candidate_id=candidate.id, votes=4))

    app.minute_book.finish(assembly.id)
    return assembly


def finish_notes(app: Application) -> int:
    meeting_id = write_notes(app, date(2026, 4, 1))
    app.minute_book.finish(meeting_id)
    return meeting_id


def read_last_content(app: Application, model: type[Seal | SignedDocument]) -> dict[str, Any]:
    with app.store.read() as unit:
        return json.loads(unit.session.scalar(select(model.content).order_by(model.id.desc()).limit(1)))


def test_minutes_seal_their_text_annexes_and_results_under_fixed_names(
    app: Application, assembly: PaperAssembly
) -> None:
    content = read_last_content(app, SignedDocument)
    votes = {"for": 3, "against": 2, "abstention": 0, "blank": 0, "null": 0}

    assert content["format"] == 3
    assert content.keys() == VERSION_KEYS
    assert content["record"] == {
        "meeting": {"reference": "2026-AGO-01", "title": "Assemblée générale ordinaire 2026", "date": "2026-03-12"},
        "minutes": {
            "text": app.meetings.minutes(assembly.id).body,
            "chair": "Anne Aubert",
            "secretary": "",
            "left_out": [],
            "scrutineers": "",
            "closing_hour": "",
            "lists_agenda": False,
        },
        "annexes": [{"title": "Budget", "file_name": "budget.txt", "digest": sha256(ANNEX).hexdigest()}],
        "resolutions": [
            {
                "number": 1,
                "title": "Budget",
                "text": "Le budget est porté à 900 euros.",
                "outcome": "adopted",
                "is_stated_unanimous": False,
                "votes": votes,
                "colleges": [{"name": "", "votes": votes}],
            }
        ],
        "elections": [
            {
                "title": "Élection du bureau",
                "seats": 1,
                "is_stated_unanimous": False,
                "votes": {"for": None, "against": None, "abstention": None},
                "candidates": [
                    {"name": "Anne Bubert", "is_elected": True, "offices": ["president"], "other_office": ""}
                ],
                "rounds": [
                    {
                        "ballots": 5,
                        "blank": 1,
                        "null": 0,
                        "candidates": [{"name": "Anne Bubert", "for": 4, "against": 0}],
                    }
                ],
            }
        ],
    }


@pytest.mark.usefixtures("assembly")
def test_the_printed_text_and_the_entry_of_the_minute_book_have_fixed_names(app: Application) -> None:
    content = read_last_content(app, SignedDocument)
    document = {"letterhead", "title", "subtitle", "facts", "agenda", "body", "attendees", "signatories"}
    passages = {
        "reference",
        "of_meeting",
        "held_on",
        "secretary",
        "opening",
        "attendance",
        "rules",
        "votes",
        "decisions",
    }
    letterhead = {"name", "tagline", "address_lines", "footer_lines", "accent", "is_demonstration", "logo"}

    assert content["printed"].keys() == document | passages
    assert content["printed"]["letterhead"].keys() == letterhead
    assert content["identity"].keys() == {"name", "street", "locality", "postcode", "city"}
    assert read_last_content(app, Seal).keys() == COMMON_KEYS | {"number", "title", "sealed_on", "pdf"}


@pytest.mark.both_databases
@pytest.mark.usefixtures("assembly")
@pytest.mark.parametrize(
    ("statement", "message"),
    [
        ("UPDATE meeting_minutes SET body = replace(body, 'Budget', 'Comptes')", "le texte du procès-verbal"),
        ("DELETE FROM meeting_minutes", "le texte du procès-verbal"),
        ("UPDATE resolution SET text = 'Autre', has_item_text = FALSE", "informations de la réunion"),
        ("UPDATE candidate SET name = 'Anne Cubert'", "informations de la réunion"),
        ("UPDATE candidate SET elected_in = NULL", "informations de la réunion"),
        ("UPDATE candidate_votes SET votes = 2", "informations de la réunion"),
        ("UPDATE annex SET digest = (SELECT pdf_digest FROM seal)", "une annexe"),
        ("DELETE FROM annex", "une annexe"),
        ("UPDATE attachment SET content = '990' WHERE digest = (SELECT digest FROM annex)", "une annexe"),
    ],
)
def test_a_changed_text_result_or_annex_is_detected(app: Application, statement: str, message: str) -> None:
    assert app.minute_book.verify() is None

    change(app, statement)

    assert message in str(app.minute_book.verify())


@pytest.mark.usefixtures("assembly")
def test_finished_short_minutes_are_shown_as_sealed_and_their_changed_text_is_detected(app: Application) -> None:
    meeting_id = finish_notes(app)
    finished = app.minutes.page(meeting_id).printed_text

    change(app, "UPDATE attendance SET presence = 'absent' WHERE meeting_id = :id", id=meeting_id)
    change(app, "UPDATE meeting SET room = 'Ailleurs' WHERE id = :id", id=meeting_id)
    change(app, "UPDATE meeting_minutes SET body = 'Autre' WHERE meeting_id = :id", id=meeting_id)

    assert app.minutes.page(meeting_id).printed_text == finished
    assert "le texte du procès-verbal" in str(app.minute_book.verify())


@pytest.mark.usefixtures("assembly")
def test_an_annex_added_to_short_minutes_needs_a_new_version(app: Application) -> None:
    meeting_id = finish_notes(app)
    app.minute_book.correct(meeting_id)
    app.minutes.add_annex(AddAnnex(meeting_id=meeting_id, title="Devis", file_name="devis.txt", content=b"Piano"))

    with pytest.raises(UserError, match="terminez la correction"):
        app.minute_book.discard_correction(meeting_id)
    app.minute_book.finish(meeting_id)

    assert len(app.minute_book.entries(meeting_id)) == 2
    assert app.minute_book.verify() is None
