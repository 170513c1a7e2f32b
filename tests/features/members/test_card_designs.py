"""Test the designs of membership cards, their backs, and that the file keeps these choices."""

from __future__ import annotations

import io
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import zxingcpp
from PIL import Image

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.features.association.rows import CardDesign
from secretariat.features.mail.service.enclosures import build_card_enclosure
from secretariat.features.members.card_content import CardIssuer, CardSides, CardStyle
from secretariat.features.members.commands import ChangeCardStyle
from secretariat.features.members.membership_card_pdf import write_cards
from secretariat.features.members.models import Category
from secretariat.features.members.queries.dues_options import load_rate_names
from secretariat.pdf.front_pages import asks_for_two_sides, read_front_pages
from secretariat.pdf.label_sheet_geometry import LABEL_SHEETS, locate_cell
from tests.helpers.club import CHOIR_RATES, create_club
from tests.helpers.families import add_person
from tests.helpers.pdf.logos import BURGUNDY, GREEN, draw_logo, encode_picture, list_printed_colours
from tests.helpers.pdf.pdf_samples import card, find_printed_bounds, flat, render_grey_page, texts
from tests.helpers.portraits import draw_portrait
from tests.helpers.tables import assert_undoable

BLACK_PICTURE = encode_picture(Image.new("RGB", (60, 40)))
WITH_BACK = CardStyle(back_text="Carte personnelle")


def print_cards(style: CardStyle, cards: list[Any], **options: Any) -> bytes:
    file = io.BytesIO()
    write_cards(file, CardIssuer(name="Judo Club", accent="#222222", style=style), cards, **options)
    return file.getvalue()


@pytest.mark.parametrize("sheet", ["C32011", "L7414", "PLAIN"])
@pytest.mark.parametrize("design", CardDesign)
def test_every_design_prints_all_texts_and_a_code_that_scans(design: CardDesign, sheet: str) -> None:
    member = card(details=("Judo enfants",), photo=draw_portrait())
    pdf = print_cards(CardStyle(design=design, picture=BLACK_PICTURE, line="<b>Dojo</b>"), [member], sheet=sheet)

    assert [code.text for code in zxingcpp.read_barcodes(render_grey_page(pdf))] == [member.token]
    expected = ("Judo Club", "2027", member.name, member.holder, "Judo enfants", "0003", member.group, "<b>Dojo</b>")
    assert [text for text in expected if text not in flat(texts(pdf)[0])] == []


def test_a_picture_stays_within_its_card_and_the_gutter() -> None:
    pdf = print_cards(CardStyle(design=CardDesign.PICTURE, picture=BLACK_PICTURE), [card()], start_cell=3)
    assert find_printed_bounds(render_grey_page(pdf), 13, 20, 101.8, 200) == pytest.approx(
        (13.5, 67.5, 101.5, 121.5), abs=0.3
    )


def test_the_square_code_can_be_left_out() -> None:
    assert zxingcpp.read_barcodes(render_grey_page(print_cards(CardStyle(has_code=False), [card()]))) == []


@pytest.mark.parametrize(("sides", "page"), [(CardSides.BOTH, 1), (CardSides.BACKS, 0)])
def test_a_back_is_behind_its_front_on_a_shifted_printer_and_an_off_centre_sheet(sides: CardSides, page: int) -> None:
    sheet = LABEL_SHEETS["L4785"]
    pdf = print_cards(WITH_BACK, [card()], sheet=sheet.reference, start_cell=3, offset_mm=(2.0, -1.0), sides=sides)
    left, top, right, bottom = find_printed_bounds(render_grey_page(pdf, page), 0, 12, 210, 297)

    _page, x, y = locate_cell(sheet, 3)
    assert 210 - ((left + right) / 2 - 2.0) == pytest.approx(x + sheet.width / 2, abs=0.4)
    assert y + 4 < top + 1.0 < bottom + 1.0 < y + sheet.height - 4


def test_each_sheet_has_as_many_backs_as_fronts() -> None:
    cards = [card(number) for number in range(14)]
    both, fronts, backs = (
        print_cards(WITH_BACK, cards, start_cell=8, sides=sides)
        for sides in (CardSides.BOTH, CardSides.FRONTS, CardSides.BACKS)
    )

    def count_backs(pdf: bytes) -> list[int]:
        return [text.count("Carte personnelle") for text in texts(pdf)]

    assert (count_backs(both), count_backs(fronts), count_backs(backs)) == ([0, 3, 0, 10, 0, 1], [0, 0, 0], [3, 10, 1])
    assert read_front_pages(both, 6) == [1, 3, 5]
    assert [asks_for_two_sides(pdf) for pdf in (both, fronts, backs)] == [True, False, False]


@pytest.mark.parametrize("text", ["W" * 600, "ligne\n" * 100, "Un mot de plus. " * 37], ids=["word", "lines", "prose"])
def test_the_longest_back_is_printed_whole_within_its_card(text: str) -> None:
    pdf = print_cards(CardStyle(back_text=text), [card()], sheet="PLAIN", sides=CardSides.BACKS)
    left, top, right, bottom = find_printed_bounds(render_grey_page(pdf), 0, 12, 210, 297)

    assert "".join(text.split()) in "".join(texts(pdf)[0].split())
    assert 119 < left < right < 186
    assert 19 < top < bottom < 51


def test_the_style_is_kept_in_the_file_for_every_way_of_making_cards(app: Application, tmp_path: Path) -> None:
    create_club(app)
    party_id = add_person(app, "Léa Roy")
    app.association.set_colour(GREEN)
    app.cards.set_picture(draw_logo(BURGUNDY))
    change = ChangeCardStyle(line=" 05 36  49 00 01", back_text="Carte personnelle\n", has_code=False)
    assert_undoable(app, lambda: app.cards.change_style(change))

    app.print_cards(tmp_path / "cards.pdf")
    (emailed,) = build_card_enclosure(app.store, app.association.detail(), app.today, {}).make(party_id)
    for pdf in ((tmp_path / "cards.pdf").read_bytes(), emailed.content):
        text = flat(" ".join(texts(pdf)))
        assert "05 36 49 00 01" in text
        assert "Carte personnelle" in text
        assert {GREEN, BURGUNDY} <= list_printed_colours(pdf)
        assert zxingcpp.read_barcodes(render_grey_page(pdf)) == []

    style = app.cards.draft().style
    app.cards.set_picture(None)
    assert app.cards.draft().style == replace(style, design=CardDesign.PLAIN, picture=None)


def test_a_missing_picture_or_back_and_a_long_line_are_refused(app: Application, tmp_path: Path) -> None:
    create_club(app)
    with pytest.raises(UserError, match="image de fond"):
        app.cards.change_style(ChangeCardStyle(design=CardDesign.PICTURE))
    with pytest.raises(UserError, match="pas de verso"):
        app.cards.print_cards(app.cards.draft(), tmp_path / "backs.pdf", sides=CardSides.BACKS)
    with pytest.raises(UserError, match="trop long"):
        ChangeCardStyle(line="a" * 71)


def test_the_rate_is_printed_only_if_there_are_several(app: Application) -> None:
    create_club(app, CHOIR_RATES[:1])
    add_person(app, "Léa Roy")
    assert [row.category for row in app.cards.draft().cards] == [""]

    with app.store.write("Rate added") as unit:
        (rate,) = load_rate_names(unit.session).values()
        unit.add(Category(name="Réduit", position=9))
    assert [row.category for row in app.cards.draft().cards] == [rate]
