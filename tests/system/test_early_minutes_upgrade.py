"""Test that the minutes of the versions before 1.2.0 keep their seals, their papers and their texts.

See docs/design/meetings.md#seals.
"""

# ruff: noqa: F811  (a fixture is taken by name from the helpers)
from __future__ import annotations

import io
import sqlite3
from contextlib import closing
from datetime import date
from hashlib import sha256
from pathlib import Path

import pytest
from sqlalchemy import text

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.questions import answering
from secretariat.features.kept_items.service import KeptItemService
from secretariat.features.meetings.minutes.queries.hash_chain import load_undone_fingerprints
from secretariat.features.meetings.minutes.queries.quoted_text import MinutesNotQuotableError
from secretariat.features.meetings.rules.states import MinutesState
from tests.helpers.cli.runner import Run
from tests.helpers.early_minutes import (  # noqa: F401
    BOARD_WITH_ERRATUM,
    BOARD_WITHOUT_PDF,
    CLUB_OF_1_0_0,
    CLUSTER_OF_1_0_0,
    DRAFT_ASSEMBLY,
    DRAFT_LISTED_BOARD,
    FIRST_ASSEMBLY,
    FIRST_CLUSTER,
    SEALED_ASSEMBLY,
    SEALED_LISTED_BOARD,
    SIGNED_ASSEMBLY,
    SUBMITTED_BOARD,
    OpenEarly,
    open_early,
    unpack_early_file,
    write_upgraded_file,
)
from tests.helpers.minute_book import finish_again
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.minute_book import change
from tests.helpers.services.paper_assembly import read_extract, read_word_copy

pytestmark = pytest.mark.upgrade

TEXT_CHANGED = "le texte du procès-verbal a été modifié"
RECORDS_CHANGED = "informations de la réunion"


def print_minutes(app: Application, meeting_id: int) -> bytes:
    file = io.BytesIO()
    app.minute_book.print_minutes(meeting_id, file)
    return file.getvalue()


def read_page(app: Application, meeting_id: int) -> str:
    return flat(app.minutes.page(meeting_id).printed_text)


def read_kept_items(app: Application) -> str:
    return flat(" ".join(f"{item.title} {item.text}" for item in app.service(KeptItemService).list_items()))


@pytest.mark.parametrize(("name", "count"), [(FIRST_CLUSTER, 6), (CLUB_OF_1_0_0, 3)])
def test_the_upgrade_changes_no_seal_and_no_pdf_and_the_book_verifies(
    open_early: OpenEarly, tmp_path: Path, name: str, count: int
) -> None:
    query = (
        "SELECT number, seal.content, previous, fingerprint, attachment.content FROM seal"
        " JOIN attachment ON digest = pdf_digest ORDER BY number"
    )
    with closing(sqlite3.connect(unpack_early_file(name, tmp_path / "before.secretariat"))) as connection:
        seals = connection.execute(query).fetchall()

    app = open_early(name)

    with app.store.read() as unit:
        assert [tuple(row) for row in unit.session.execute(text(query))] == seals
    verification = app.minute_book.verify_against()
    assert (verification.count, verification.faults) == (count, ())


@pytest.mark.parametrize(
    ("name", "statement", "message"),
    [
        (FIRST_CLUSTER, "UPDATE resolution SET state = 'rejected' WHERE id = 1", RECORDS_CHANGED),
        (CLUB_OF_1_0_0, "UPDATE elected_officer SET name = 'Zoé'", RECORDS_CHANGED),
        (CLUB_OF_1_0_0, f"UPDATE minutes SET body = 'Autre' WHERE meeting_id = {SIGNED_ASSEMBLY}", TEXT_CHANGED),
    ],
)
def test_a_change_made_before_the_upgrade_is_reported(
    open_early: OpenEarly, name: str, statement: str, message: str
) -> None:
    assert message in str(open_early(name, statement).minute_book.verify())


@pytest.mark.parametrize(
    ("name", "statement", "message"),
    [
        (FIRST_CLUSTER, "UPDATE seal SET content = replace(content, 'adopt', 'rejet') WHERE id = 1", "ne correspond"),
        (FIRST_CLUSTER, "UPDATE seal SET content = content || ' ' WHERE kind = 'erratum'", "ne correspond"),
        (FIRST_CLUSTER, "UPDATE meeting_minutes SET body = 'Autre' WHERE meeting_id = 1", TEXT_CHANGED),
        (FIRST_CLUSTER, "UPDATE meeting SET held_on = '2025-01-01' WHERE id = 1", RECORDS_CHANGED),
        (
            FIRST_CLUSTER,
            "UPDATE attachment SET content = x'00' WHERE digest = (SELECT pdf_digest FROM seal WHERE id = 1)",
            "le PDF",
        ),
        (
            FIRST_CLUSTER,
            f"UPDATE meeting SET minutes_state = 'sealed' WHERE id = {SUBMITTED_BOARD}",
            "devrait être dans le registre",
        ),
        (CLUB_OF_1_0_0, "UPDATE signed_document SET content = content || ' ' WHERE kind = 'erratum'", "ne correspond"),
        (
            CLUB_OF_1_0_0,
            f"UPDATE meeting_minutes SET body = 'Autre' WHERE meeting_id = {SIGNED_ASSEMBLY}",
            TEXT_CHANGED,
        ),
    ],
)
def test_a_change_made_after_the_upgrade_is_reported(
    open_early: OpenEarly, name: str, statement: str, message: str
) -> None:
    app = open_early(name)

    change(app, statement)

    assert message in str(app.minute_book.verify())


def test_a_pdf_of_the_first_format_agrees_with_the_book(open_early: OpenEarly, tmp_path: Path) -> None:
    app = open_early(FIRST_CLUSTER)
    paper = tmp_path / "paper.pdf"
    paper.write_bytes(print_minutes(app, BOARD_WITH_ERRATUM))

    assert app.minute_book.verify_against([paper]).faults == ()


def test_the_fingerprint_of_an_undone_signature_is_named_as_such(open_early: OpenEarly) -> None:
    app = open_early(CLUSTER_OF_1_0_0)
    with app.store.read() as unit:
        (fingerprint,) = load_undone_fingerprints(unit.session)

    (fault,) = app.minute_book.verify_against([fingerprint]).faults

    assert "la signature a été défaite" in fault


@pytest.mark.parametrize(
    ("name", "meeting_id"), [(FIRST_CLUSTER, BOARD_WITH_ERRATUM), (CLUB_OF_1_0_0, SIGNED_ASSEMBLY)]
)
def test_early_minutes_offer_their_pdf_and_erratum_but_no_extract_or_word_copy(
    open_early: OpenEarly, name: str, meeting_id: int
) -> None:
    app = open_early(name)
    (version,) = app.minute_book.approval(meeting_id).documents

    files = dict(app.minute_book.build_filing_pack(meeting_id, departed_stay=True).files)

    assert sha256(print_minutes(app, meeting_id)).hexdigest() == version.pdf_digest
    assert {version.pdf_digest, version.errata[0].pdf_digest} <= {sha256(pdf).hexdigest() for pdf in files.values()}
    assert [file_name for file_name in files if "Extrait" in file_name] == []
    assert "Rectificatif du" in read_page(app, meeting_id)
    for read in (read_extract, read_word_copy):
        with pytest.raises(MinutesNotQuotableError):
            read(app, meeting_id)


def test_commands_write_the_pdf_of_early_minutes_and_refuse_their_extract_and_word_copy(
    run: Run, tmp_path: Path
) -> None:
    database = ("--db", write_upgraded_file(CLUB_OF_1_0_0, tmp_path))

    assert run(*database, "minutes", "2025-AGO-01", tmp_path / "minutes.pdf").code == 0
    word_copy = run(*database, "minutes", "2025-AGO-01", tmp_path / "minutes.docx")
    extract = run(*database, "extract", "2025-AGO-01", "--elections", tmp_path / "extract.pdf")

    for refused in (word_copy, extract):
        assert refused.code != 0
        assert "Utilisez son PDF" in refused.err
    assert [file.name for file in (*tmp_path.glob("*.pdf"), *tmp_path.glob("*.docx"))] == ["minutes.pdf"]


@pytest.mark.parametrize(
    ("name", "meeting_id"),
    [(FIRST_CLUSTER, FIRST_ASSEMBLY), (CLUB_OF_1_0_0, SIGNED_ASSEMBLY), (CLUB_OF_1_0_0, SEALED_ASSEMBLY)],
)
def test_a_discarded_correction_returns_to_the_early_version(open_early: OpenEarly, name: str, meeting_id: int) -> None:
    app = open_early(name)
    page = app.minutes.page(meeting_id)

    app.minute_book.correct(meeting_id)
    app.minute_book.discard_correction(meeting_id)

    assert app.minutes.page(meeting_id) == page
    assert app.minute_book.verify() is None


def test_corrected_early_minutes_state_each_vote_once_and_offer_extracts(open_early: OpenEarly) -> None:
    app = open_early(FIRST_CLUSTER)
    entries = app.minute_book.entries()

    assert finish_again(app, BOARD_WITH_ERRATUM).version_number == 2

    copy = read_word_copy(app, BOARD_WITH_ERRATUM)
    assert (copy.count("se sont réunis"), copy.count("sont admises"), copy.count("adoptée")) == (1, 1, 1)
    assert "Saisi à la main, erratum scellé" in copy
    assert "sont admises" in read_extract(app, BOARD_WITH_ERRATUM, 1)
    assert set(entries) < set(app.minute_book.entries())
    assert app.minute_book.verify() is None


def test_corrected_minutes_with_a_reworded_opening_get_no_second_opening(open_early: OpenEarly) -> None:
    app = open_early(CLUSTER_OF_1_0_0)
    meeting_id = app.meetings.find("2026-AGO-02")

    app.minute_book.correct(meeting_id)

    page = read_page(app, meeting_id)
    assert "Saisi à la main, ouverture reformulée" in page
    assert page.count("À l’ouverture, on compte") == 1


def test_signed_minutes_enter_the_book_only_as_a_new_version(open_early: OpenEarly) -> None:
    app = open_early(CLUB_OF_1_0_0)
    assert not app.minute_book.entries(SIGNED_ASSEMBLY)

    version = finish_again(app, SIGNED_ASSEMBLY)

    assert (version.version_number, version.number) == (2, 2)
    assert sorted(row.first_name for row in app.committees.officers(date(2026, 7, 1))) == ["Alice", "Bruno"]
    assert app.minute_book.verify() is None


def test_minutes_locked_without_a_pdf_keep_their_text_and_get_no_seal(open_early: OpenEarly) -> None:
    app = open_early(FIRST_CLUSTER)

    approval = app.minute_book.approval(BOARD_WITHOUT_PDF)

    assert (approval.state, approval.documents) == (MinutesState.SEALED, ())
    assert not app.minute_book.entries(BOARD_WITHOUT_PDF)
    assert "La trésorière rappelle les cotisations" in flat(" ".join(texts(print_minutes(app, BOARD_WITHOUT_PDF))))
    assert not app.minute_book.can_quote(BOARD_WITHOUT_PDF)


def test_minutes_locked_without_a_pdf_are_corrected_only_with_consent(open_early: OpenEarly) -> None:
    app = open_early(FIRST_CLUSTER)

    with pytest.raises(UserError, match="pas été modifié"):
        app.minute_book.correct(BOARD_WITHOUT_PDF)
    with answering(lambda _question: False):
        version = finish_again(app, BOARD_WITHOUT_PDF)

    assert (version.version_number, version.number) == (1, 7)
    assert "La trésorière rappelle les cotisations" in read_kept_items(app)
    assert app.minute_book.verify() is None


def test_a_submitted_draft_keeps_its_text_and_states_each_vote_once(open_early: OpenEarly) -> None:
    app = open_early(FIRST_CLUSTER)

    page = read_page(app, SUBMITTED_BOARD)

    assert "deux dossiers incomplets sont reportés" in page
    assert (page.count("se sont réunis"), page.count("Première résolution"), page.count("adoptée")) == (1, 1, 2)
    assert page.index("Première résolution") < page.index("2. Suivi des décisions", page.index("Rapporteur"))
    assert "Soumis le : 03/12/2026" in read_kept_items(app)


@pytest.mark.parametrize("meeting_id", [SEALED_LISTED_BOARD, DRAFT_LISTED_BOARD])
def test_a_proxy_to_a_typed_name_still_counts_and_names_its_holder(open_early: OpenEarly, meeting_id: int) -> None:
    app = open_early(FIRST_CLUSTER)
    if meeting_id == SEALED_LISTED_BOARD:
        app.minute_book.correct(meeting_id)

    quorum = app.meetings.quorum(meeting_id)

    assert (quorum.represented, quorum.counted) == (1, 11)
    assert "(pouvoir à Saisi à la main, mandataire" in read_page(app, meeting_id)


def test_a_late_payer_and_a_member_on_video_stay_out_of_the_quorum_but_not_their_proxies(open_early: OpenEarly) -> None:
    roll = f"(SELECT id FROM roll WHERE meeting_id = {DRAFT_ASSEMBLY})"
    unpaid = """'[["{year} dues unpaid", {"year": "2026"}]]'"""
    app = open_early(
        FIRST_CLUSTER,
        f"UPDATE roll_line SET may_vote = FALSE, votes = 0, reasons = {unpaid} WHERE party_id = 3 AND roll_id = {roll}",
        f"UPDATE movement SET mode = 'remote' WHERE party_id = 27 AND meeting_id = {DRAFT_ASSEMBLY}",
        f"UPDATE attendance SET presence = 'remote' WHERE party_id = 27 AND meeting_id = {DRAFT_ASSEMBLY}",
        "UPDATE meeting SET statutes = json_set(statutes, '$.quorum_counts_remote', json('false'))"
        f" WHERE id = {DRAFT_ASSEMBLY}",
    )

    quorum = app.meetings.quorum(DRAFT_ASSEMBLY)

    assert (quorum.counted, quorum.base, quorum.threshold) == (18, 43, 11), "as 1.2.0 counts this file"
    assert "Présence sans droit de vote" in read_kept_items(app)


def test_votes_between_texts_keep_their_results_in_words(open_early: OpenEarly) -> None:
    app = open_early("1.0.0/open-votes")

    rows = app.voting.resolutions(1)

    assert [row.state.value for row in rows] == ["adopted", "adopted", "not_put", "pending"]
    assert "Un seul collège." in rows[3].text
    page = read_page(app, 1)
    assert "Tour 2 : A : 9 ; B : 8. La version A est retenue." in page
    assert "La proposition B est retenue" in page
    assert "A : 4. Ce vote n’a pas été mené à son terme." in page


def test_a_seal_covers_the_columns_of_votes_between_texts(open_early: OpenEarly) -> None:
    app = open_early("1.0.0/sealed-votes", "UPDATE resolution SET earlier = NULL WHERE id = 1")

    assert RECORDS_CHANGED in str(app.minute_book.verify())


def test_sealed_votes_between_texts_verify(open_early: OpenEarly) -> None:
    assert open_early("1.0.0/sealed-votes").minute_book.verify() is None


@pytest.mark.parametrize(
    "subject", ["profession de foi", "retrait du pouvoir", "consigne du pouvoir", "note de séance", "mandataire hors"]
)
def test_texts_without_a_field_are_kept(open_early: OpenEarly, subject: str) -> None:
    assert f"Saisi à la main, {subject}" in read_kept_items(open_early(FIRST_CLUSTER))
