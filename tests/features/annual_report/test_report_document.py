"""Test the annual report as a document: its chapters, lists and photos, in PDF and DOCX."""

from __future__ import annotations

import io
from collections.abc import Iterator
from datetime import date, time, timedelta
from pathlib import Path

import docx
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


def add_photo(app: Application, key: str, folder: Path) -> int:
    exif = Image.Exif()
    exif[ExifTags.Base.Make] = "Marque du téléphone"
    file = folder / "photo.jpg"
    Image.new("RGB", (3000, 2000), "teal").save(file, exif=exif)
    photo_id = app.annual_report.add_photo(YEAR, key, file)
    app.annual_report.set_photo_caption(photo_id, "Le chœur [au complet]")
    return photo_id


def test_an_unwritten_report_names_the_events_and_has_no_empty_chapter(app: Application) -> None:
    text = read_pdf_text(app)
    assert "Répétition : 32 séances, du 8 septembre au 13 avril" in text
    assert "Concert *de* Noël : 19 décembre" in text
    assert [word for word in ("Le mot", "Commissions", "Actions", "En tête", "jamais", " 0 ") if word in text] == []


def test_many_different_events_are_grouped_by_kind(app: Application) -> None:
    for day in range(1, 27):
        add_events(
            app, f"Sortie Étape {day}" if day % 2 else f"Sortie Lac {day}", date(2026, 10, day), kind=EventKind.OUTING
        )
    assert "Sorties (26 événements). Étape 1 (1er octobre), Lac 2 (2 octobre)" in read_pdf_text(app)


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


def test_a_photo_is_resized_stripped_of_its_metadata_and_captioned(app: Application, tmp_path: Path) -> None:
    add_photo(app, "president", tmp_path)
    (photo,) = app.annual_report.chapters(app.annual_report.report(YEAR))[0].photos
    with Image.open(io.BytesIO(photo.content)) as stored:
        assert stored.width == 1400
        assert dict(stored.getexif()) == {}
    assert "Le chœur [au complet]" in read_pdf_text(app)
    assert "Figure" in str(read_tagged_elements(render_pdf(app)))


def test_a_file_that_is_no_image_is_refused_as_a_photo(app: Application, tmp_path: Path) -> None:
    wrong = tmp_path / "notes.jpg"
    wrong.write_text("pas une photo")
    with pytest.raises(UserError, match="PNG ou JPEG"):
        app.annual_report.add_photo(YEAR, "president", wrong)


def test_a_frozen_report_keeps_its_text_lists_and_photos(app: Application, tmp_path: Path) -> None:
    write_chapter(app, "president", "Merci à tous.")
    photo_id = add_photo(app, "events", tmp_path)
    app.annual_report.freeze(YEAR)
    frozen = read_pdf_text(app)

    for change in (lambda: write_chapter(app, "president", "Non."), lambda: app.annual_report.delete_photo(photo_id)):
        with pytest.raises(ReportFrozenError):
            change()

    add_events(app, "Galette", date(2027, 1, 9))
    app.annual_report.start_new_version(YEAR)
    assert all(text in read_pdf_text(app) for text in ("Merci à tous.", "Galette", "Le chœur"))

    write_chapter(app, "president", "Autre chose.")
    assert read_pdf_text(app, number=1) == frozen


def test_a_report_frozen_before_chapters_existed_prints_its_figures(app: Application) -> None:
    app.annual_report.freeze(YEAR)
    with app.store.write() as unit:
        unit.session.execute(delete(ReportChapter))

    text = read_pdf_text(app)
    assert "Événements tenus 33" in text
    assert "Noël" not in text


def test_the_word_file_has_the_paragraphs_and_photos_of_the_pdf(app: Application, tmp_path: Path) -> None:
    write_chapter(app, "president", "Merci à **tous**.")
    add_photo(app, "president", tmp_path)
    file = tmp_path / "rapport.docx"
    app.annual_report.write_docx(app.annual_report.report(YEAR), file)

    document = docx.Document(str(file))
    printed = read_pdf_text(app)
    paragraphs = [collapse_spaces(paragraph.text) for paragraph in document.paragraphs]
    assert "Merci à tous." in paragraphs
    assert [text for text in paragraphs if text not in printed] == []
    assert len(document.inline_shapes) == 1
