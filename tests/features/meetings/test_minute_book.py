"""The register of minutes: one path to the seal, a chain that shows any change, errata instead of edits."""

from __future__ import annotations

import io
import json
from datetime import date

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.application.integrity_checks import build_integrity_report
from secretariat.core.clock import FixedClock
from secretariat.db.change_journal import journal_change
from secretariat.db.errors import UndoConflictError
from secretariat.features.meetings.commands import RecordPresence, SaveDocument, SaveMinutes
from secretariat.features.meetings.minute_book.models import Seal
from secretariat.features.meetings.minute_book.rules import SealKind, compute_chain_fingerprint, to_canonical_json
from secretariat.features.meetings.minute_book.service import (
    EmptyErratumError,
    MeetingNotHeldError,
    MinutesIncompleteError,
    MinutesStateError,
    SealUndoError,
)
from secretariat.features.meetings.minute_book.service.generate_official_documents import MinutesNotSignedError
from secretariat.features.meetings.proxies.models import Proxy, ProxyAssignment
from secretariat.features.meetings.rules import AttendanceStatus, MeetingState, MinutesState
from secretariat.features.meetings.service.base_and_state_checks import MeetingSealedError, MinutesLockedError
from tests.helpers.meetings import generate_minutes
from tests.helpers.minute_book import seal_in_legacy_format, seal_minutes, sealed_pdf
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.board_sample import at
from tests.helpers.services.decisions import board
from tests.helpers.services.minute_book import change
from tests.helpers.services.minutes_generation import held
from tests.helpers.setup_cache import cached_setup
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = pytest.mark.both_databases


@cached_setup
def signed(app: Application, clock: FixedClock) -> int:
    """Hold the board meeting, then write, sign and approve its minutes."""
    meeting = held(app, clock)
    app.meetings.save_minutes(
        SaveMinutes(
            meeting_id=meeting,
            body=generate_minutes(app, meeting),
            chaired_by="Alix Renard",
            secretary="Inès Carlier",
        )
    )
    app.minute_book.sign(meeting)
    app.minute_book.approve(meeting, board(app, date(2027, 9, 14)))
    return meeting


@cached_setup
def sealed(app: Application, clock: FixedClock) -> int:
    meeting = signed(app, clock)
    app.minute_book.seal(meeting)
    return meeting


def test_minutes_are_signed_in_the_week_and_approved_months_later(app: Application, clock: FixedClock) -> None:
    """MEETINGS-11."""
    meeting = held(app, clock)
    app.meetings.save_minutes(
        SaveMinutes(meeting_id=meeting, body="Texte", chaired_by="Alix Renard", secretary="Inès Carlier")
    )
    for too_early in (app.minute_book.approve, app.minute_book.seal):
        with pytest.raises(MinutesNotSignedError, match="brouillon"):
            too_early(meeting)
    assert_undoable(app, lambda: app.minute_book.sign(meeting, date(2027, 6, 24)))
    file = io.BytesIO()
    app.minute_book.print_minutes(meeting, file)
    assert "Brouillon" not in " ".join(texts(file.getvalue()))
    with pytest.raises(MinutesStateError, match="déjà signé"):
        app.minute_book.sign(meeting)
    with pytest.raises(MinutesStateError, match="doit être approuvé"):
        app.minute_book.seal(meeting)
    september = board(app, date(2027, 9, 14))
    assert_undoable(app, lambda: app.minute_book.approve(meeting, september))
    with pytest.raises(MinutesStateError, match="déjà approuvé"):
        app.minute_book.approve(meeting)
    app.minute_book.seal(meeting)
    steps = app.minute_book.approval(meeting)
    assert steps.approving is not None
    assert (steps.signed_on, steps.approved_on, steps.approving.id) == (date(2027, 6, 24), date(2027, 9, 14), september)
    assert (steps.state, [seal.number for seal in steps.seals]) == (MinutesState.SEALED, [1])
    assert sealed_pdf(app, meeting) == file.getvalue(), "what is sealed is the very PDF that was signed"


def test_minutes_are_signed_without_a_secretary_and_approved_by_a_later_meeting(
    app: Application, clock: FixedClock
) -> None:
    meeting = held(app, clock)
    without_chair = board(app, date(2027, 4, 13))
    app.meetings.save_minutes(SaveMinutes(meeting_id=without_chair, body="Texte"))
    with pytest.raises(MinutesIncompleteError, match="Il manque"):
        app.minute_book.sign(without_chair, is_held=True)
    app.meetings.save_minutes(SaveMinutes(meeting_id=meeting, body="Texte"))
    with pytest.raises(MinutesStateError, match="ne peut pas précéder la réunion"):
        app.minute_book.sign(meeting, date(2027, 6, 1))
    app.minute_book.sign(meeting)
    with pytest.raises(MinutesStateError, match="plus récente"):
        app.minute_book.approve(meeting, board(app, date(2027, 5, 11)))
    with pytest.raises(MinutesStateError, match="ne peut pas précéder la réunion"):
        app.minute_book.approve(meeting, None, date(2027, 6, 1))


def test_whether_a_past_meeting_took_place_is_said_with_its_signature(app: Application, clock: FixedClock) -> None:
    """MEETINGS-12: the cure was in the menu of another page."""
    held(app, clock)
    meeting, off = board(app, date(2027, 5, 11)), board(app, date(2027, 4, 13))
    for meeting_id in (meeting, off):
        app.meetings.save_minutes(SaveMinutes(meeting_id=meeting_id, body="Texte", chaired_by="A", secretary="B"))
    with pytest.raises(MeetingNotHeldError, match="a eu lieu"):
        app.minute_book.sign(meeting)
    assert_undoable(app, lambda: app.minute_book.sign(meeting, is_held=True))
    assert app.meetings.detail(meeting).state is MeetingState.CLOSED
    assert seal_minutes(app, meeting).number == 1
    assert app.minute_book.verify() is None
    app.meetings.end_meeting(off, MeetingState.CANCELLED)
    with pytest.raises(MinutesStateError, match="annulée"):
        app.minute_book.sign(off, is_held=True)


def test_signed_papers_bear_their_fingerprint_and_are_numbered_and_chained(app: Application, clock: FixedClock) -> None:
    meeting = signed(app, clock)
    assert_undoable(app, lambda: app.minute_book.add_erratum(meeting, "Page 2, lire « quinze » au lieu de « seize »."))
    app.minute_book.seal(meeting)
    app.minute_book.add_erratum(meeting, "Page 3, lire « mardi ».")
    first, second, third = app.minute_book.entries()
    assert [(row.number, row.kind) for row in (first, second, third)] == [
        (1, SealKind.MINUTES),
        (2, SealKind.ERRATUM),
        (3, SealKind.ERRATUM),
    ]
    assert (first.previous, second.previous) == ("", first.fingerprint)
    with app.store.read() as unit:
        contents = list(unit.session.scalars(select(Seal.content).order_by(Seal.number)))
    assert compute_chain_fingerprint("", contents[0]) == first.fingerprint
    assert compute_chain_fingerprint(first.fingerprint, contents[1]) == second.fingerprint
    documents = app.minute_book.approval(meeting).documents
    for row, document in zip((first, second, third), documents, strict=True):
        assert document.number == row.number
        pages = map(flat, texts(app.minute_book.archived_pdf(row.id)))
        assert all(f"{document.name} · SHA-256 {document.fingerprint}" in page for page in pages)
    assert "lire « quinze »" in flat(" ".join(texts(app.minute_book.archived_pdf(second.id)))).replace("\u00a0", " ")
    assert app.minute_book.verify() is None


def test_nothing_of_a_sealed_meeting_is_edited(app: Application, clock: FixedClock) -> None:
    meeting = sealed(app, clock)
    with pytest.raises(MinutesLockedError):
        app.meetings.save_minutes(SaveMinutes(meeting_id=meeting, body="Autre"))
    presence = RecordPresence(meeting_id=meeting, presence=AttendanceStatus.EXCUSED, name="Zoé Tanguy")
    with pytest.raises(MeetingSealedError, match="rectificatif"):
        app.meetings.record_presence(presence)
    with pytest.raises(MeetingSealedError):
        app.meetings.record_presences((1,), presence)
    guest = next(row for row in app.meetings.attendance(meeting) if row.name == "Zoé Tanguy")
    assert guest.attendance_id is not None
    with pytest.raises(MeetingSealedError):
        app.meetings.remove_presence(guest.attendance_id)
    with pytest.raises(MeetingSealedError):
        app.meetings.save_document(SaveDocument(meeting_id=meeting, title="Ajouté après coup"))
    with pytest.raises(MeetingSealedError):
        app.minute_book.approve(meeting)
    with pytest.raises(MinutesStateError):
        app.minute_book.seal(meeting)


def test_undo_never_takes_a_seal_back_nor_what_led_to_it(app: Application, clock: FixedClock) -> None:
    meeting = sealed(app, clock)
    with pytest.raises(SealUndoError, match="rectificatif"):
        app.undo()
    tables = ("movement", "proxy", "sitting", "sitting_note", "attendance", "minutes", "resolution", "vote_count")
    with app.store.read() as unit:
        query = select(journal_change.c.entry_id).where(journal_change.c.table_name.in_(tables)).distinct()
        touching = sorted(unit.session.scalars(query))
    assert len(touching) > 30
    before = dump_tables(app.store)
    errors = set()
    for entry_id in touching:
        with pytest.raises((SealUndoError, UndoConflictError)) as refused:
            app.undo(entry_id)
        errors.add(type(refused.value))
    assert SealUndoError in errors
    assert dump_tables(app.store) == before
    assert len(app.minute_book.entries(meeting)) == 1
    assert app.minute_book.verify() is None


def test_an_erratum_needs_signed_minutes_and_words(app: Application, clock: FixedClock) -> None:
    meeting = signed(app, clock)
    with pytest.raises(MinutesNotSignedError):
        app.minute_book.add_erratum(board(app, date(2027, 5, 11)), "Erreur")
    with pytest.raises(EmptyErratumError):
        app.minute_book.add_erratum(meeting, "  ")


@pytest.mark.parametrize(
    ("statement", "message"),
    [
        (
            "UPDATE seal SET content = replace(content, '2027', '2026') WHERE number = 1",
            "ne correspond plus à son code",
        ),
        (
            "UPDATE signed_paper SET content = replace(content, 'Budget', 'Budgey') WHERE kind = 'minutes'",
            "ne correspond plus à son code",
        ),
        ("UPDATE signed_paper SET signed_on = '2027-06-30' WHERE kind = 'minutes'", "sa date"),
        ("DELETE FROM signed_paper WHERE kind = 'erratum'", "un document qui a été modifié ou supprimé"),
        ("UPDATE minutes SET approved_on = '2027-10-01'", "informations de la réunion"),
        (
            "UPDATE seal SET fingerprint = 'x' || substr(fingerprint, 2) WHERE number = 1",
            "ne correspond plus à son code",
        ),
        ("UPDATE seal SET previous = 'a' WHERE number = 2", "ne fait plus suite au document qui le précède"),
        ("UPDATE seal SET title = 'Autre' WHERE number = 1", "son titre"),
        ("UPDATE minutes SET body = replace(body, '17 voix', '18 voix')", "le texte du procès-verbal a été modifié"),
        ("UPDATE minutes SET secretary = 'Quelqu''un'", "le texte du procès-verbal a été modifié"),
        ("UPDATE movement SET mode = 'remote' WHERE id = (SELECT max(id) FROM movement)", "informations de la réunion"),
        ("UPDATE resolution SET figures = replace(figures, '17', '18') WHERE number = 1", "informations de la réunion"),
        ("DELETE FROM sitting_note WHERE id = (SELECT min(id) FROM sitting_note)", "informations de la réunion"),
        ("DELETE FROM seal WHERE number = 1", "n° 1 manque dans le registre"),
        ("DELETE FROM seal WHERE number = 2", "n° 2 manque dans le registre"),
        (
            "UPDATE meeting SET minutes_state = 'signed' WHERE id = (SELECT meeting_id FROM seal WHERE number = 1)",
            "n'est plus marquée comme signée ou ajoutée au registre",
        ),
        (
            "DELETE FROM attachment WHERE digest = (SELECT pdf_digest FROM seal WHERE number = 1)",
            "PDF archivé a disparu",
        ),
        (
            "UPDATE seal SET pdf_digest = (SELECT pdf_digest FROM seal WHERE number = 2) WHERE number = 1",
            "le PDF archivé a été modifié",
        ),
    ],
)
def test_any_change_of_what_is_sealed_is_found_and_named(
    app: Application, clock: FixedClock, statement: str, message: str
) -> None:
    meeting = sealed(app, clock)
    app.minute_book.add_erratum(meeting, "Une précision.")
    assert build_integrity_report(app)["register"] == "ok"
    change(app, statement)
    broken = app.minute_book.verify()
    assert broken is not None
    assert message.replace("'", "’") in str(broken).replace("\u00a0", " ")
    report = build_integrity_report(app)
    assert report["register"] == str(broken)


def test_one_byte_of_the_archived_pdf_is_found(app: Application, clock: FixedClock) -> None:
    sealed(app, clock)
    (row,) = app.minute_book.entries()
    pdf = bytearray(app.minute_book.archived_pdf(row.id))
    pdf[len(pdf) // 2] ^= 1
    change(
        app,
        "UPDATE attachment SET content = :content WHERE digest = :digest",
        content=bytes(pdf),
        digest=row.pdf_digest,
    )
    broken = app.minute_book.verify()
    assert broken is not None
    assert broken.number == 1
    assert "PDF archivé a été modifié" in str(broken)


def test_a_new_column_or_a_renamed_member_breaks_nothing(app: Application, clock: FixedClock) -> None:
    sealed(app, clock)
    change(app, "UPDATE party SET name = 'Karim Autre' WHERE name = 'Karim Khelifi'")
    change(app, "UPDATE association SET name = 'Nouveau nom'")
    assert app.minute_book.verify() is None


def test_a_seal_made_before_each_handing_on_was_kept_still_holds(app: Application, clock: FixedClock) -> None:
    meeting = held(app, clock)
    with app.store.write("Handed on") as unit:
        proxy = unit.session.scalars(select(Proxy).where(Proxy.meeting_id == meeting)).one()
        for minute in (20, 10):
            unit.add(ProxyAssignment(proxy_id=proxy.id, holder_id=proxy.giver_id + minute // 10, at=at(16, minute)))
    seal_in_legacy_format(app, meeting)
    with app.store.read() as unit:
        content = json.loads(unit.session.scalars(select(Seal.content)).one())
    del content["facts"]["proxy_handing"]
    (proxy_form,) = content["facts"]["proxy"]
    assert proxy_form["assigned_id"] == proxy_form["giver_id"] + 2
    old = to_canonical_json(content)
    change(
        app,
        "UPDATE seal SET content = :content, fingerprint = :fingerprint",
        content=old,
        fingerprint=compute_chain_fingerprint("", old),
    )
    assert app.minute_book.verify() is None
    change(app, "UPDATE proxy_handing SET holder_id = 1 WHERE holder_id = :holder", holder=proxy_form["assigned_id"])
    assert "informations de la réunion" in str(app.minute_book.verify())


def test_an_empty_register_holds_and_prints(app: Application, clock: FixedClock) -> None:
    held(app, clock)
    assert app.minute_book.verify() is None
    assert build_integrity_report(app)["register_sealed"] == 0
    assert app.minute_book.print_minute_book(io.BytesIO()) == 1


def test_the_register_is_printed_with_its_fingerprints(app: Application, clock: FixedClock) -> None:
    meeting = sealed(app, clock)
    app.minute_book.add_erratum(meeting, "Une précision.")
    file = io.BytesIO()
    assert app.minute_book.print_minute_book(file) == 1
    (page,) = texts(file.getvalue())
    page = flat(page)
    for row in app.minute_book.entries():
        assert row.fingerprint in page.replace(" ", "")
        assert row.printed in page.replace(" ", "")
        assert row.reference in page
    assert "Registre des procès-verbaux" in page
    assert "Rectificatif" in page


def test_two_seats_seal_one_after_the_other(app: Application, clock: FixedClock, target: str) -> None:
    from secretariat.db.store import Store

    meeting = signed(app, clock)
    other = Application(Store.open(target, clock=clock, actor="Autre", workstation="seat-2"))
    try:
        other.minute_book.seal(meeting)
        with pytest.raises(MinutesStateError):
            app.minute_book.seal(meeting)
        assert [row.number for row in app.minute_book.entries()] == [1]
    finally:
        other.close()


def test_a_seal_stays_dated_when_the_clock_goes_on(app: Application, clock: FixedClock) -> None:
    sealed(app, clock)
    clock.instant = at(23, 59)
    assert app.minute_book.verify() is None
