"""Test convening by e-mail, post and hand: envelopes, receipts, enclosures and corrected convocations."""

from __future__ import annotations

import random
from datetime import date, time
from io import BytesIO
from pathlib import Path
from unittest.mock import Mock

import pypdfium2
import pytest

from secretariat.application import Application
from secretariat.core.i18n import set_language
from secretariat.core.rich_text import format_markdown
from secretariat.core.sandbox import WorkerDiedError
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveAgendaItem, SaveDocument, SaveMeeting
from secretariat.features.meetings.documents.convocation_content import ConvocationBuilder
from secretariat.features.meetings.documents.convocation_values import ConvocationOptions
from secretariat.features.meetings.rows import group_by_envelope
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.members.rules.members import Channel
from secretariat.pdf import enclosures
from secretariat.pdf.enclosures import UnreadablePdfError
from tests.helpers.services.convening import board, issue, page_count, pdf
from tests.helpers.services.convocations import text_of
from tests.helpers.services.meetings_sample import (
    MeetingSample,
    convoke,
    list_convocations,
    load_default_channels,
    mark_convocations_sent,
    prepare,
)


@pytest.fixture(autouse=True)
def _french() -> None:
    set_language("fr")


def channels_with_hand_delivery(app: Application, sample: MeetingSample) -> dict[int, Channel]:
    return {**load_default_channels(app, sample.meeting_id), sample.members["Doyenne"]: Channel.HAND}


def test_each_convocation_is_recorded_with_its_channel_address_and_digest(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    (file,) = issue(
        app,
        sample.meeting_id,
        tmp_path / "a.pdf",
        channels=channels_with_hand_delivery(app, sample),
        enclosures=["convocation"],
    )
    assert "Abeille" not in text_of(file)  # Abeille gets an e-mail.

    rows = {row.party_id: row for row in list_convocations(app, sample.meeting_id)}
    handed = rows[sample.members["Doyenne"]]
    assert (handed.channel, handed.address) == (Channel.HAND, "")
    assert rows[sample.members["Abeille"]].address == "contact@example.org"
    assert len({row.digest for row in rows.values()}) == len(rows)


def test_hand_delivered_convocations_come_with_a_receipt_to_sign(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    (file,) = issue(app, sample.meeting_id, tmp_path / "a.pdf", channels=channels_with_hand_delivery(app, sample))
    with pypdfium2.PdfDocument(file) as document:
        receipts = document[len(document) - 1].get_textpage().get_text_bounded()
    assert "Doyenne" in receipts
    assert "Tramontane" not in receipts
    assert "en main propre" in receipts


def test_letters_to_the_same_organisation_share_one_envelope(app: Application, tmp_path: Path) -> None:
    meeting = board(app, prepare(app))
    rows = app.meetings.convocation_draft(meeting).recipients
    assert [len(envelope) for envelope in group_by_envelope(rows)] == [2]
    (file,) = issue(app, meeting, tmp_path / "lettres.pdf")
    assert "Enveloppe 1 : lettre 1 sur 2" in text_of(file)
    assert "Enveloppe 1 : lettre 2 sur 2" in text_of(file)


def test_enclosed_documents_are_printed_once_for_each_envelope(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    app.meetings.save_document(
        SaveDocument(meeting_id=sample.meeting_id, title="Comptes 2026", content=pdf(3), file_name="comptes.pdf")
    )
    (plain,), (with_enclosures,) = issue_without_then_with_enclosures(app, sample, tmp_path)
    recipient_count = len(load_default_channels(app, sample.meeting_id))
    added = page_count(with_enclosures) - page_count(plain)
    assert added == 3 * recipient_count


def issue_without_then_with_enclosures(
    app: Application, sample: MeetingSample, folder: Path
) -> tuple[tuple[Path, ...], tuple[Path, ...]]:
    """Issue the convocations without, then with enclosures, and return both sets of files."""
    keys = [enclosure.key for enclosure in app.meetings.convocation_letters(sample.meeting_id).enclosures]
    plain = issue(app, sample.meeting_id, folder / "a.pdf")
    return plain, issue(app, sample.meeting_id, folder / "b.pdf", enclosures=keys)


def test_enclosed_document_is_stored_once_in_the_pdf_for_all_letters(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    heavy = _build_heavy_pdf()
    app.meetings.save_document(
        SaveDocument(meeting_id=sample.meeting_id, title="Comptes", content=heavy, file_name="c.pdf")
    )
    (plain,), (with_enclosures,) = issue_without_then_with_enclosures(app, sample, tmp_path)
    assert with_enclosures.stat().st_size < plain.stat().st_size + 2 * len(heavy)


def _build_heavy_pdf() -> bytes:
    """Build a PDF of one page with an incompressible image."""
    with pypdfium2.PdfDocument.new() as document:
        page = document.new_page(595, 842)
        image = pypdfium2.PdfImage.new(document)
        data = bytearray(random.Random(1).randbytes(200 * 200 * 3))
        bitmap = pypdfium2.PdfBitmap.new_native(200, 200, pypdfium2.raw.FPDFBitmap_BGR)
        bitmap.buffer[: len(data)] = bytes(data[: len(bitmap.buffer)])
        image.set_bitmap(bitmap)
        page.insert_obj(image)
        page.gen_content()
        page.close()
        file = BytesIO()
        document.save(file)
    return file.getvalue()


def test_unreadable_enclosure_is_refused_by_its_title(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    app.meetings.save_document(
        SaveDocument(meeting_id=sample.meeting_id, title="Budget", content=b"%PDF-1.4 broken", file_name="b.pdf")
    )
    with pytest.raises(UnreadablePdfError, match="Budget"):
        issue_without_then_with_enclosures(app, sample, tmp_path)
    assert [path.name for path in tmp_path.glob("*.pdf")] == ["a.pdf"]  # only the run without enclosures wrote a file


def test_enclosure_is_read_again_after_a_failure_of_the_sandbox(monkeypatch: pytest.MonkeyPatch) -> None:
    file = BytesIO()
    with pypdfium2.PdfDocument.new() as document:
        document.new_page(123, 456).close()
        document.save(file)

    with monkeypatch.context() as busy:
        busy.setattr(enclosures, "transform_in_sandbox", Mock(side_effect=WorkerDiedError))
        with pytest.raises(UnreadablePdfError):
            enclosures.sanitize_enclosure("Budget", file.getvalue())

    assert enclosures.count_pdf_pages(enclosures.sanitize_enclosure("Budget", file.getvalue())) == 1


def test_a_bounced_convocation_is_sent_again_as_a_corrected_one(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    issue(app, sample.meeting_id, tmp_path / "a.pdf", channels=load_default_channels(app, sample.meeting_id))
    mark_convocations_sent(app, sample.meeting_id)
    first = next(row for row in list_convocations(app, sample.meeting_id) if row.party_id == sample.members["Abeille"])
    app.outbox.record_return(first.id, "Boîte pleine")

    file = tmp_path / "b.pdf"
    convoke(app, sample.meeting_id, file, party_ids=[first.party_id], is_erratum=True)
    assert "Convocation rectificative, qui annule et remplace la précédente" in text_of(file)
    member_rows = [row for row in list_convocations(app, sample.meeting_id) if row.party_id == first.party_id]
    assert {(row.is_erratum, row.channel, row.return_reason) for row in member_rows} == {
        (True, Channel.PAPER, ""),
        (False, Channel.EMAIL, "Boîte pleine"),
    }


def test_the_convocation_quotes_the_rules_where_they_apply(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    for name, value, article in (
        ("second_gap_days", 20, "art. 13"),
        ("majority", "2/3", "art. 14"),
        ("majority_is_strict", False, "art. 14"),
        ("max_proxies", 3, "art. 11"),
    ):
        app.association.set_statute(
            SetStatute(
                meeting_kind=MeetingKind.ORDINARY,
                name=name,
                value=value,
                article=article,
                effective_on=date(2020, 1, 1),
            )
        )

    (file,) = issue(app, sample.meeting_id, tmp_path / "a.pdf")
    pdf_text = text_of(file)
    assert "(art. 12 des statuts)" in pdf_text
    assert "au moins vingt jours francs plus tard sur le même ordre du jour, sans quorum (art. 13)" in pdf_text
    assert "deux tiers au moins des suffrages exprimés (art. 14 des statuts)" in pdf_text.lower()
    assert "au plus (art. 11)" in pdf_text


def test_a_mixed_assembly_announces_its_two_parts_and_both_majorities(app: Application, tmp_path: Path) -> None:
    prepare(app)
    meeting = app.meetings.save_meeting(
        SaveMeeting(
            kind=MeetingKind.MIXED,
            held_on=date(2027, 6, 24),
            starts=time(18),
            room="Amphi",
            proxies_due_on=date(2027, 6, 22),
        )
    )
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Statuts", part=AssemblyPart.EXTRAORDINARY))
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Comptes"))

    (file,) = issue(app, meeting, tmp_path / "a.pdf")
    pdf_text = text_of(file)
    assert pdf_text.index("Partie ordinaire") < pdf_text.index("1. Comptes") < pdf_text.index("Partie extraordinaire")
    assert "partie extraordinaire, elle doit obtenir deux tiers au moins des suffrages exprimés" in pdf_text


def test_convocation_has_notices_on_quorum_majority_voting_rights_and_proxies(app: Application) -> None:
    draft = app.meetings.convocation_draft(prepare(app).meeting_id)
    notices = ConvocationBuilder(draft, ConvocationOptions()).shared_content.notices
    assert [format_markdown([notice]).split(".")[0] for notice in notices] == [
        "**Quorum",
        "**Majorité",
        "**Droit de vote",
        "**Pouvoir",
    ]
