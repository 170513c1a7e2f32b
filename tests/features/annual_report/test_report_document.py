"""Test the annual report as a document: its chapters, lists and photos, in PDF and DOCX."""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from datetime import date, time, timedelta
from pathlib import Path

import docx
import pypdfium2
import pytest
from PIL import ExifTags, Image
from sqlalchemy import delete

from secretariat.application import Application
from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import get_language, set_language
from secretariat.core.text_normalization import collapse_spaces
from secretariat.features.annual_report.commands import SaveReportChapter
from secretariat.features.annual_report.models import ReportChapter
from secretariat.features.annual_report.mutations import ReportFrozenError
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.events.commands.events import BulkEvent, EventFields
from secretariat.features.events.rules.events import EventKind
from secretariat.features.members.models import Consent, Party
from secretariat.features.members.rules.members import Purpose
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.pdf.tagged_pdf import read_tagged_elements
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.board_entry import enter_officers

pytestmark = pytest.mark.both_databases

YEAR = 2026


@pytest.fixture(autouse=True)
def _choir(app: Application) -> Iterator[None]:
    former = get_language()
    set_language("fr")
    create_club(app)
    add_events(app, "Répétition", *(date(2026, 9, 8) + timedelta(weeks=week) for week in range(32)))
    add_events(app, "Concert *de* Noël", date(2026, 12, 19), kind=EventKind.PERFORMANCE)
    yield
    set_language(former)


def add_events(app: Application, title: str, *days: date, kind: EventKind = EventKind.REHEARSAL) -> None:
    fields = (
        EventFields(title=title, kind=kind, starts_on=on, starts=time(9), ends_on=on, ends=time(10)) for on in days
    )
    app.events.add_events_in_bulk([BulkEvent(details=details) for details in fields])


def render_pdf(app: Application, number: int | None = None) -> bytes:
    pdf = io.BytesIO()
    app.annual_report.write_pdf(app.annual_report.report(YEAR, number=number), pdf)
    return pdf.getvalue()


def read_pdf_text(app: Application, number: int | None = None) -> str:
    return collapse_spaces(extract_pdf_text(render_pdf(app, number)))


def write_chapter(app: Application, key: str, text: str, title: str = "") -> None:
    app.annual_report.save_chapter(SaveReportChapter(year=YEAR, key=key, title=title, text=text))


def write_photo(folder: Path) -> Path:
    exif = Image.Exif()
    exif[ExifTags.Base.Make] = "Marque du téléphone"
    file = folder / "photo.jpg"
    Image.new("RGB", (3000, 2000), "teal").save(file, exif=exif)
    return file


def count_pictures(pdf: bytes) -> list[int]:
    """Count the pictures of each page."""
    with pypdfium2.PdfDocument(pdf) as document:
        return [len(list(page.get_objects([pypdfium2.raw.FPDF_PAGEOBJ_IMAGE]))) for page in document]


def test_an_unwritten_report_names_the_events_and_has_no_empty_chapter(app: Application) -> None:
    text = read_pdf_text(app)
    assert "Répétition : 32 séances, du 8 septembre au 13 avril" in text
    assert "Concert *de* Noël : 19 décembre" in text
    assert [word for word in ("Le mot", "Commissions", "Actions", "En tête", "jamais") if word in text] == []
    assert " 0 " not in text.partition("Événements par mois")[0]


def test_many_different_events_are_grouped_by_kind(app: Application) -> None:
    for day in range(1, 27):
        add_events(
            app, f"Sortie Étape {day}" if day % 2 else f"Sortie Lac {day}", date(2026, 10, day), kind=EventKind.OUTING
        )
    assert "Sorties (26 événements). Étape 1 (1er octobre), Lac 2 (2 octobre)" in read_pdf_text(app)


@pytest.mark.release
def test_chapters_are_added_renamed_moved_left_out_and_deleted(app: Application) -> None:
    first = app.annual_report.add_chapter(YEAR)
    second = app.annual_report.add_chapter(YEAR, after=first)
    write_chapter(app, first, "À Brest.", "Notre voyage")
    write_chapter(app, second, "Un disque.", "Nos projets")
    write_chapter(app, "events", "Une belle saison.", "Nos rendez-vous")

    app.annual_report.swap_chapters(YEAR, first, second)
    assert "Nos projets Un disque. Notre voyage À Brest. Nos rendez-vous Une belle saison." in read_pdf_text(app)

    app.annual_report.set_chapter_included(YEAR, "events", False)
    app.annual_report.delete_chapter(YEAR, first)
    assert [word for word in ("Brest", "belle saison", "Noël", "disque") if word in read_pdf_text(app)] == ["disque"]

    with pytest.raises(UserError, match="ne peut pas être supprimé"):
        app.annual_report.delete_chapter(YEAR, "events")


def test_a_chapter_changed_by_a_colleague_is_not_overwritten(app: Application) -> None:
    write_chapter(app, "president", "De Basile")
    with pytest.raises(StaleRecordError):
        app.annual_report.save_chapter(SaveReportChapter(year=YEAR, key="president", text="De moi", over=("", "")))


def test_officers_are_named_unless_they_refuse_publication(app: Application) -> None:
    president = add_person(app, "Anne Allain")
    treasurer = add_person(app, "Yves Briand")
    offices = ((MandateFunction.PRESIDENT, president), (MandateFunction.TREASURER, treasurer))
    enter_officers(app, offices)
    with app.store.write("Sample") as unit:
        unit.get(Party, president).civility = "Mme"
        unit.add(Consent(party_id=treasurer, purpose=Purpose.PUBLICATION, given_on=app.today, withdrawn_on=app.today))
    write_chapter(app, "president", "Merci à tous.")

    text = read_pdf_text(app)
    assert "Le mot de la présidente Merci à tous." in text
    assert "Présidente : Anne Allain" in text
    assert "Briand" not in text


def test_the_cover_shows_a_reduced_photo_without_its_metadata(app: Application, tmp_path: Path) -> None:
    app.annual_report.set_cover(YEAR, write_photo(tmp_path))

    (content,) = app.pictures.load(app.annual_report.report(YEAR).cover).values()
    with Image.open(io.BytesIO(content)) as stored:
        assert stored.width == 1200
        assert dict(stored.getexif()) == {}
    assert count_pictures(render_pdf(app))[0] == 1
    assert "Rapport d’activité 2026-2027" in collapse_spaces(extract_pdf_text(render_pdf(app), 1))

    app.annual_report.set_cover(YEAR, None)
    assert not any(count_pictures(render_pdf(app)))


def test_a_file_that_is_no_image_is_refused_as_a_cover(app: Application, tmp_path: Path) -> None:
    wrong = tmp_path / "notes.jpg"
    wrong.write_text("pas une photo")
    with pytest.raises(UserError, match="PNG ou JPEG"):
        app.annual_report.set_cover(YEAR, wrong)


@pytest.mark.release
def test_the_table_of_contents_gives_the_page_on_which_each_chapter_starts(app: Application) -> None:
    for number in range(1, 36):  # more than the page of key figures has room for
        key = app.annual_report.add_chapter(YEAR)
        write_chapter(app, key, "Une ligne.\n\n" * (number % 7 + 1), f"Sujet {number}.")

    with pypdfium2.PdfDocument(render_pdf(app)) as document:
        pages = [collapse_spaces(page.get_textpage().get_text_range()) for page in document]
    entries = re.findall(r"(Sujet \d+\.) (\d+)", " ".join(pages[1:3]))
    assert len(entries) == 35
    assert [title for title, number in entries if f"{title} Une ligne." not in pages[int(number) - 1]] == []


def test_the_key_figures_are_left_out_with_their_chapter(app: Application) -> None:
    assert "Chiffres clés" in read_pdf_text(app)
    app.annual_report.set_chapter_included(YEAR, "figures", False)
    assert [text for text in ("Chiffres clés", "par mois") if text in read_pdf_text(app)] == []


def test_events_without_attendance_are_charted_by_their_number(app: Application) -> None:
    text = read_pdf_text(app)
    assert "Type 2026-2027 Répétitions et entraînements 32 Concerts et spectacles 1" in text
    assert "Mois sept. oct. nov. déc. janv. févr. mars avr. mai juin 2026-2027 4 4 4 6 4 4 5 2 0 0" in text
    assert "Événements par mois" in str(read_tagged_elements(render_pdf(app)))
    assert [title for title in ("Origine des recettes", "au fil des ans", "tranche d’âge") if title in text] == []


def test_a_frozen_report_keeps_its_text_lists_charts_and_cover(app: Application, tmp_path: Path) -> None:
    write_chapter(app, "president", "Merci à tous.")
    app.annual_report.set_cover(YEAR, write_photo(tmp_path))
    app.annual_report.freeze(YEAR)
    frozen = read_pdf_text(app)

    for change in (lambda: write_chapter(app, "president", "Non."), lambda: app.annual_report.set_cover(YEAR, None)):
        with pytest.raises(ReportFrozenError):
            change()

    add_events(app, "Galette", date(2027, 1, 9))
    app.annual_report.start_new_version(YEAR)
    assert all(text in read_pdf_text(app) for text in ("Merci à tous.", "Galette", "entraînements 33"))
    assert count_pictures(render_pdf(app))[0] == 1

    write_chapter(app, "president", "Autre chose.")
    app.annual_report.set_cover(YEAR, None)
    assert read_pdf_text(app, number=1) == frozen
    assert count_pictures(render_pdf(app, number=1))[0] == 1


def test_a_report_frozen_before_chapters_existed_prints_its_figures(app: Application) -> None:
    app.annual_report.freeze(YEAR)
    with app.store.write() as unit:
        unit.session.execute(delete(ReportChapter))

    text = read_pdf_text(app)
    assert "Événements tenus 33" in text
    assert "Noël" not in text


def test_the_word_file_has_the_texts_figures_and_pictures_of_the_pdf(app: Application, tmp_path: Path) -> None:
    photo = write_photo(tmp_path)
    write_chapter(app, "president", f'Merci à **tous**.\n\n![Le chœur]({app.pictures.add(photo, photo.name)} "small")')
    app.annual_report.set_cover(YEAR, photo)
    file = tmp_path / "rapport.docx"
    app.annual_report.write_docx(app.annual_report.report(YEAR), file)

    document = docx.Document(str(file))
    printed = read_pdf_text(app)
    paragraphs = [collapse_spaces(paragraph.text) for paragraph in document.element.xpath("//w:p")]
    assert {"Merci à tous.", "Sommaire", "33", "Concerts et spectacles", "32", "déc."} <= set(paragraphs)
    assert [text for text in paragraphs if text not in printed] == []
    assert document.element.xpath("//wp:docPr/@descr") == [
        "Photo de couverture",
        "Le chœur",
        "Événements par type",
        "Événements par mois",
    ]

    references = [field.split()[1] for field in document.element.xpath("//w:fldSimple/@w:instr")]
    assert references == document.element.xpath("//w:bookmarkStart/@w:name") != []
