"""Test that every kind of document has black text and clears the printer's margins."""

from __future__ import annotations

import io
import shutil
from collections.abc import Callable
from pathlib import Path

import docx
import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.meetings.pdf.minutes import MinutesContent, write_minutes_docx
from secretariat.features.members.card_content import CardIssuer
from secretariat.features.members.membership_card_pdf import write_card
from secretariat.features.projects.certificate import LabelCertificate, write_label_certificate
from secretariat.pdf.booklet import BarChart, Booklet, BookletChapter, BookletFigure, ChartSeries
from secretariat.pdf.booklet_pdf import write_booklet_pdf
from secretariat.pdf.label_sheet_geometry import LABEL_SHEETS
from tests.helpers.pdf.batches import (
    LETTER_KINDS,
    OTHER_BATCHES,
    SHEETS_TO_CUT,
    build_badges,
    build_cards,
    build_labels,
    build_letters,
    find_print_defects,
    write_to_bytes,
)
from tests.helpers.pdf.other_documents import BODY, SIGNATORIES, build_listing_pdf, build_sample_minutes_pdf
from tests.helpers.pdf.pdf_samples import HEAD, card


def _attestation() -> bytes:
    certificate = LabelCertificate(
        letterhead=HEAD,
        title="Label",
        number="1",
        statement="Atteste",
        facts=(("Projet", "Pixel"),),
        remark="",
        place_and_date="Niort",
        signatories=SIGNATORIES,
    )
    return write_to_bytes(write_label_certificate, certificate)


def _annual_report() -> bytes:
    body = f"{BODY}\n\n[Site](https://example.org)"
    series = (ChartSeries("2026", ("3", "4"), (3, 4)), ChartSeries("2025", ("1", "2"), (1, 2)))
    charts = (
        BarChart(title="Venues", subject="Mois", labels=("mai", "juin"), series=series, is_vertical=is_vertical)
        for is_vertical in (True, False)
    )
    booklet = Booklet(
        letterhead=HEAD,
        title="Rapport 2026",
        cover_titles=("Rapport", "2026"),
        key_figures=(BookletFigure("Adhérents", "56", "50 en 2025"),),
        chapters=(BookletChapter("Le mot", (body,)), BookletChapter("Les chiffres", tuple(charts))),
    )
    return write_to_bytes(write_booklet_pdf, booklet)


def _single_card() -> bytes:
    return write_to_bytes(write_card, CardIssuer(name="Arvenne"), card())


@pytest.mark.parametrize(
    "build",
    [
        *SHEETS_TO_CUT,
        *OTHER_BATCHES,
        build_listing_pdf,
        build_sample_minutes_pdf,
        _attestation,
        _annual_report,
        _single_card,
    ],
)
def test_text_is_black_and_clear_of_the_edges(build: Callable[[], bytes]) -> None:
    assert not find_print_defects(build())


@pytest.mark.parametrize("sheet", [name for name, layout in LABEL_SHEETS.items() if layout.is_cards])
def test_cards_and_badges_are_clear_of_the_edges_on_every_card_sheet(sheet: str) -> None:
    assert not find_print_defects(build_cards(sheet))
    assert not find_print_defects(build_badges(sheet))


@pytest.mark.parametrize("sheet", [name for name, layout in LABEL_SHEETS.items() if not layout.is_cards])
def test_labels_are_clear_of_the_edges_on_every_label_sheet(sheet: str) -> None:
    assert not find_print_defects(build_labels(sheet))


@pytest.mark.release
def test_letters_and_reports_are_black_and_clear_of_the_edges(small_demonstration: Path, tmp_path: Path) -> None:
    app = Application(Store.open(shutil.copy(small_demonstration, tmp_path)))
    try:
        for kind in LETTER_KINDS:
            letters = build_letters(app, kind)
            letters.write_pages(tmp_path / f"{kind}.pdf", letters.addressees, ())

        assembly = app.meetings.next_assembly_reference()
        app.print_attendance_sheet(assembly, tmp_path / "attendance.pdf")
        app.ledger.write_report_pdf(app.ledger.report(), tmp_path / "accounts.pdf")
        app.minute_book.print_minute_book(tmp_path / "book.pdf")
        app.committees.print_officers(tmp_path / "officers.pdf", app.today)
    finally:
        app.store.close()

    for file in tmp_path.glob("*.pdf"):
        assert not find_print_defects(file.read_bytes()), file.name


def test_word_minutes_are_black_with_their_fingerprint_clear_of_the_edge() -> None:
    minutes = MinutesContent(letterhead=HEAD, title="Procès-verbal", facts=(), body=BODY, mark="Empreinte 7ead81a4")
    document = docx.Document(io.BytesIO(write_to_bytes(write_minutes_docx, minutes)))
    (section,) = document.sections

    assert section.footer_distance.mm >= 7
    for paragraph in (*document.paragraphs, *section.footer.paragraphs):
        assert str(paragraph.style.font.color.rgb) == "000000"
        assert not any(run.font.color.rgb for run in paragraph.runs)
