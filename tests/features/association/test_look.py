"""Test that papers take the association's colour and logo, and that issued ones keep theirs."""

from __future__ import annotations

import io
import zipfile
from collections.abc import Callable
from contextlib import closing
from dataclasses import replace
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.gifts.service import GiftsService
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.models import Invoice
from secretariat.features.meetings.minutes.models import SignedDocument
from secretariat.features.meetings.minutes.queries.quoted_text import load_quoted_text
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.pdf.letter_content import LetterParagraphs
from secretariat.pdf.letter_to_email import render_letter_html
from secretariat.pdf.styles import ACCENT
from tests.helpers.club import create_club
from tests.helpers.pdf.logos import BURGUNDY, GREEN, draw_logo, draw_noise, encode_picture, list_printed_colours
from tests.helpers.services import gifts
from tests.helpers.services.after_the_assembly import held
from tests.helpers.services.office_elections import Club
from tests.helpers.stored_formats import unpack_stored_file
from tests.helpers.tables import assert_undoable

ORANGE = "#F28C00"
PURPLE = "#6A3D9A"


def set_first_look(app: Application) -> None:
    app.association.set_logo(draw_logo(ORANGE))
    app.association.set_colour(BURGUNDY)


def set_second_look(app: Application) -> None:
    app.association.set_logo(draw_logo(PURPLE))
    app.association.set_colour(GREEN)


def list_look_colours(write: Callable[[io.BytesIO], object]) -> set[str]:
    file = io.BytesIO()
    write(file)
    return list_printed_colours(file.getvalue()) & {ORANGE, BURGUNDY, PURPLE, GREEN, ACCENT}


def test_the_colour_follows_the_logo_until_one_is_chosen(app: Application) -> None:
    create_club(app)
    for logo, colour in ((draw_logo(ORANGE), ORANGE), (None, ACCENT), (draw_logo(BURGUNDY), BURGUNDY)):
        app.association.set_logo(logo)
        assert app.association.letterhead().accent == colour

    assert_undoable(app, lambda: app.association.set_colour(GREEN.lower()))
    app.association.set_logo(draw_logo(ORANGE))
    look = app.association.logo_and_colour()
    assert (look.colour, look.logo_colours) == (GREEN, (ORANGE,))


@pytest.mark.parametrize("text", ["", "vert", "#12345", "#12345G"])
def test_a_text_that_is_not_a_colour_is_refused(app: Application, text: str) -> None:
    create_club(app)
    with pytest.raises(UserError, match="couleur"):
        app.association.set_colour(text)


def test_a_heavy_logo_is_stored_small(app: Application) -> None:
    create_club(app)
    app.association.set_logo(encode_picture(draw_noise("RGB", (1400, 1000)), "JPEG"))
    assert 0 < len(app.association.logo()) <= 32_000


def test_a_finalised_report_keeps_its_look_and_its_next_version_takes_the_new_one(app: Application) -> None:
    create_club(app)
    reports = app.annual_report
    year = app.association.period().year
    set_first_look(app)
    reports.freeze(year)
    set_second_look(app)
    reports.start_new_version(year)

    assert list_look_colours(lambda file: reports.write_pdf(reports.report(year, number=1), file)) == {ORANGE, BURGUNDY}
    assert list_look_colours(lambda file: reports.write_pdf(reports.report(year), file)) == {PURPLE, GREEN}


def test_the_word_copy_of_finished_minutes_keeps_their_look(app: Application, clock, tmp_path: Path) -> None:
    meeting_id = held(app, clock)
    set_first_look(app)
    logo = app.association.logo()
    app.minute_book.finish(meeting_id)
    set_second_look(app)

    app.minute_book.export_minutes_docx(meeting_id, tmp_path / "copy.docx")
    with zipfile.ZipFile(tmp_path / "copy.docx") as copy:
        parts = [copy.read(name) for name in copy.namelist()]
    assert logo in parts
    assert any(BURGUNDY[1:].encode() in part for part in parts)
    assert not any(GREEN[1:].encode() in part for part in parts)


def test_a_tax_receipt_keeps_its_look_on_paper_and_by_email(app: Application) -> None:
    Club(app).name_first_officers()
    gifts.confirm_entitlement(app)
    set_first_look(app)
    receipt_id = gifts.issue(app, gifts.give(app, "20"))
    set_second_look(app)

    service = app.service(GiftsService)
    assert list_look_colours(lambda file: service.write_receipt(receipt_id, file)) == {ORANGE, BURGUNDY}

    letters = service.prepare_receipts([receipt_id])
    email = letters.build_letter(letters.addressees[0], by_email=True)
    panel = LetterParagraphs(paragraphs=("Merci.",), is_boxed=True)
    assert BURGUNDY in render_letter_html(replace(email, parts=(panel,)))


def test_the_papers_of_an_earlier_file_keep_their_look_and_their_seals(tmp_path: Path) -> None:
    with closing(Application(Store.open(unpack_stored_file("cluster-0096", tmp_path)))) as app:
        logo = app.association.logo()
        assert logo is not None
        set_second_look(app)

        with app.store.read() as unit:
            invoice_id = unit.session.scalars(select(Invoice.id)).first()
            meeting_id = unit.session.scalars(select(SignedDocument.meeting_id).order_by(SignedDocument.id)).all()[-1]
            minutes = load_quoted_text(unit.session, unit.get(Meeting, meeting_id), app.today).document
        (invoice_head,) = app.service(InvoicesService).prepare_invoices([invoice_id]).letterheads.values()

        assert (invoice_head.logo, invoice_head.accent) == (logo, ACCENT)
        assert (minutes.letterhead.logo, minutes.letterhead.accent) == (logo, ACCENT)
        assert app.minute_book.verify() is None
