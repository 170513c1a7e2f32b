"""Test that labels, lists, attendance sheets and minutes are printed whole and in order, with repeated headers."""

from __future__ import annotations

import io
import re
import zlib
from collections.abc import Callable
from dataclasses import replace
from itertools import pairwise

import pytest

from secretariat.features.members.address_label_pdf import AddressLabel, write_labels
from secretariat.pdf.attendance_sheet import write_attendance_sheet
from secretariat.pdf.markdown_layout import lay_out_markdown
from secretariat.pdf.printed_list import PdfColumn, PrintedList, write_listing
from secretariat.pdf.writer import NothingToPrintError
from tests.helpers.pdf.other_documents import build_listing_pdf, build_sample_attendance_sheet, build_sample_minutes_pdf
from tests.helpers.pdf.pdf_samples import HEAD, find_printed_bounds, flat, fonts, render_grey_page, texts

pytestmark = pytest.mark.quick


def test_labels_stay_inside_their_cells() -> None:
    labels = [AddressLabel(lines=("ÉTABLISSEMENT PUBLIC DE COOPÉRATION " + "W" * 30, *("X" * 30,) * 6))] * 3
    file = io.BytesIO()
    assert write_labels(file, labels, author="A", start_cell=20, is_demonstration=True) == 2

    # Cells 20 and 21 end the first sheet. They start 73.24 and 139.28 mm from the left and 243.75 mm from the top, and
    # measure 63.5 by 38.1 mm.
    page = render_grey_page(file.getvalue())
    box = find_printed_bounds(page, 73.24, 240, 210, 297)
    assert box is not None
    left, top, right, bottom = box
    assert left >= 73.24 + 2.9
    assert top >= 243.75
    assert right <= 139.28 + 63.5
    assert bottom <= 243.75 + 38.1
    assert find_printed_bounds(page, 0, 0, 210, 243) is None
    assert labels[0].lines[0] in texts(file.getvalue())[0]


def test_no_label_at_all_is_refused() -> None:
    with pytest.raises(NothingToPrintError):
        write_labels(io.BytesIO(), [], author="A")


@pytest.mark.parametrize("is_landscape", [False, True])
def test_a_list_repeats_its_header_and_loses_no_row(is_landscape: bool) -> None:
    pages = texts(build_listing_pdf(is_landscape=is_landscape))
    assert len(pages) > 2
    assert all("Organisation\n" in page or "Organisation Dû" in flat(page) for page in pages)
    assert f"Page 1 sur {len(pages)}" in pages[0]
    full_text = flat(" ".join(pages))
    assert all(f"{n:04d} Organisation {n} {n},00" in full_text for n in range(120))


def test_a_cell_longer_than_a_page_is_printed_whole() -> None:
    words = [f"mot{n}" for n in range(2500)]
    full_text = flat(" ".join(texts(build_listing_pdf(rows=[("1", " ".join(words), ""), ("2", "fin", "")]))))
    assert all(f"{word} " in full_text for word in words)
    assert "fin" in full_text


def test_an_empty_list_still_has_its_title() -> None:
    assert "Adhérents à jour" in texts(build_listing_pdf(rows=[]))[0]


def test_an_attendance_sheet_repeats_its_header_and_cuts_no_row() -> None:
    file = io.BytesIO()
    count = write_attendance_sheet(file, build_sample_attendance_sheet(30), invariant=True)
    pages = texts(file.getvalue())
    assert count == len(pages) == 3
    assert all("Signature, ou représenté par" in page for page in pages)

    for n in range(30):
        (page,) = [page for page in pages if f"\n{n:04d}" in page or f" {n:04d}" in page]
        assert f"Organisation {n}" in page

    last = flat(pages[-1])
    order = ["Présents", "Représentés", "6", "certifiée exacte", "La présidente", "Hélène Fournier"]
    assert [last.index(word) for word in order] == sorted(last.index(word) for word in order)


def test_signature_rows_are_sixteen_millimetres_high() -> None:
    file = io.BytesIO()
    write_attendance_sheet(file, replace(build_sample_attendance_sheet(0), spare_line_count=5, facts=()))
    page = render_grey_page(file.getvalue())

    # The page is rendered at 8 pixels per millimetre. Find the table's rules in a narrow vertical strip.
    zone = page.crop((150 * 8, 50 * 8, 151 * 8, 200 * 8))
    rule_ys = [y for y in range(zone.height) if zone.getpixel((2, y)) < 225 and zone.getpixel((2, y - 1)) >= 225]
    steps = [after - before for before, after in pairwise(rule_ys)]
    assert steps[-4:] == [pytest.approx(128, abs=1)] * 4


def test_parts_of_minutes_are_printed_in_order() -> None:
    text = flat(" ".join(texts(build_sample_minutes_pdf())))
    words = [
        "Procès-verbal",
        "Projet",
        "Lieu",
        "Amphi Cassin",
        "Débats",
        "valablement",
        "à bon droit",
        "1. premier point",
        "2. deuxième point",
        "• sous-point",
        "Résolution Pour Contre",
        "Rapport moral 57 40",
        "<script>brut</script> & fin",
        "La présidente",
        "Le secrétaire",
        "Empreinte",
    ]

    start = 0
    for word in words:
        position = text.find(word, start)
        assert position >= 0, word
        start = position


def test_long_minutes_lose_nothing() -> None:
    body = "\n\n".join(f"## Résolution {n}\n\n" + f"mot{n} " * 200 for n in range(40))
    pages = texts(build_sample_minutes_pdf(body))
    full_text = flat(" ".join(pages))
    assert len(pages) > 6
    assert all(full_text.count(f"mot{n} ") == 200 for n in range(40))
    assert f"Page {len(pages)} sur {len(pages)}" in pages[-1]


def test_a_heading_never_stands_alone_at_the_foot() -> None:
    for lines in range(20, 50):
        body = "\n\n".join(["ligne"] * lines) + "\n\n# Titre seul\n\nSuite du texte."
        (page,) = [page for page in texts(build_sample_minutes_pdf(body)) if "Titre seul" in page]
        assert "Suite du texte." in page


def test_bold_and_italic_have_their_faces_embedded() -> None:
    used_fonts = dict(fonts(build_sample_minutes_pdf()))
    assert all(used_fonts.values())
    assert {name.split("+")[1] for name in used_fonts} >= {"Inter-Regular", "Inter-SemiBold", "Inter-Italic"}


@pytest.mark.parametrize("make", [build_sample_minutes_pdf, build_listing_pdf])
def test_same_document_gives_the_same_bytes(make: Callable[[], bytes]) -> None:
    assert make() == make()


def test_a_list_breaks_no_word_beside_an_empty_column() -> None:
    columns = tuple(PdfColumn(title=title) for title in ("Nom", "Ville", "Téléphone", "Notes", "E-mail"))
    rows = [("Caillou", "Usson-en-Forez (42)", "", "", f"secretariat-{n}@caillou.example.org") for n in range(5)]
    text = texts(build_listing_pdf(columns=columns, rows=rows))[0]
    assert "Usson-en-Forez" in text
    assert all(row[-1] in text for row in rows)


def test_object_streams_of_a_very_long_list_have_correct_offsets() -> None:
    """Test a list long enough for its object numbers to gain a digit, such as the journal of a year."""
    columns = tuple(PdfColumn(title="A") for _column in range(9))
    file = io.BytesIO()
    write_listing(file, PrintedList(letterhead=HEAD, title="A", columns=columns, rows=[["1"] * 9] * 950))
    object_streams = list(re.finditer(rb"/First (\d+)/Filter/FlateDecode/Length \d+>>stream\n", file.getvalue()))
    assert len(object_streams) > 9

    for stream in object_streams:
        text = zlib.decompressobj().decompress(file.getvalue()[stream.end() :])
        first = int(stream[1])
        assert {text[first + int(offset) - 1] for offset in text[:first].split()[1::2]} == {ord("\n")}


def test_signatures_follow_the_closing_sentence_and_the_annexes_follow_them() -> None:
    text = flat(
        " ".join(texts(build_sample_minutes_pdf(body="Il a été dressé.\n\n## Annexes\n\n- Statuts\n- Budget\n")))
    )
    assert re.search(r"Il a été dressé\..*Hélène Fournier.*Annexes • Statuts • Budget", text)


def test_a_short_table_is_never_cut_between_two_pages() -> None:
    table = "| Version | Voix |\n|---|---|\n| Alpha | 1 |\n| Bravo | 2 |\n| Charlie | 3 |\n\n"
    for lines in range(3):
        pages = texts(build_sample_minutes_pdf(body="Texte.\n\n" * lines + table * 20 + "Fin."))
        assert [page.count("Alpha") for page in pages] == [page.count("Charlie") for page in pages]


def test_tenth_item_of_a_list_has_a_space_after_its_number() -> None:
    assert "10. Pouvoirs" in flat(" ".join(texts(build_sample_minutes_pdf(body="9. Budget\n10. Pouvoirs"))))


def test_headings_of_the_same_level_get_the_same_tag() -> None:
    (block,) = lay_out_markdown("## Un\n\n### Vote\n\n## Deux")
    marks = [text.mark.begins for strip in block.strips for text in strip.texts if text.mark]
    assert marks == [("H2",), ("H3",), ("H2",)]
