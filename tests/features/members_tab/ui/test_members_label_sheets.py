"""Test printing labels and cards on sheets."""

# ruff: noqa: F811  (fixtures are asked for by name)

from __future__ import annotations

import io
import math
from collections.abc import Callable
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QCheckBox

from secretariat.core.errors import UserError
from secretariat.features.association.rows import CardDesign
from secretariat.features.members.address_label_pdf import AddressLabel, write_labels
from secretariat.features.members.commands import SaveCustomField
from secretariat.features.members.ui.shared.label_printing_dialog_base import LabelSheetDialog
from secretariat.features.members.ui.shared.millimetre_edit import MillimetreEdit
from secretariat.features.members_tab.member_display_status import MemberStatus
from secretariat.features.members_tab.ui.address_labels_dialog import AddressLabelsDialog
from secretariat.features.members_tab.ui.membership_cards_dialog import MembershipCardsDialog
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.pdf.label_sheet_geometry import LABEL_SHEETS
from tests.helpers.pdf.logos import BURGUNDY, draw_logo
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.ui.members_sample import app, page, settle  # noqa: F401

DIALOG_OPENERS: dict[str, Callable[[MembersPage], LabelSheetDialog]] = {
    "labels": lambda page: AddressLabelsDialog(page, page.view.shown_rows()[:30]).begin(),
    "cards": lambda page: MembershipCardsDialog(page, page.context).begin(),
}


@pytest.mark.parametrize("kind", DIALOG_OPENERS)
def test_the_sheet_the_offsets_and_the_next_free_cell_are_remembered(
    page: MembersPage, qtbot: Any, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, kind: str
) -> None:
    monkeypatch.setattr(page.context, "ask_save", lambda *_given: tmp_path / "sheets.pdf")
    dialog = DIALOG_OPENERS[kind](page)
    settle(page, qtbot)
    other = [ref for ref, sheet in LABEL_SHEETS.items() if sheet.is_cards == (kind == "cards")][-1]
    dialog.form.set_values({"sheet": other, "start_cell": 2, "right": 1.5, "down": -0.5})
    count = dialog._count
    dialog.save_pdf()
    settle(page, qtbot)

    again = DIALOG_OPENERS[kind](page)
    settle(page, qtbot)
    placing = again.build_placement()
    assert placing is not None
    assert (placing.sheet, placing.offset_mm) == (other, (1.5, -0.5))
    assert placing.start_cell == 2, "the same batch is a reprint"

    # Another batch starts after the cells that the first one used, from cell 2 on.
    again.set_ready(["somebody else"], today="")
    assert again.form.value("start_cell") == (1 + count) % LABEL_SHEETS[other].cell_count + 1
    again.reject()
    settle(page, qtbot)


@pytest.mark.parametrize("kind", DIALOG_OPENERS)
def test_the_preview_says_how_many_sheets_will_be_printed(page: MembersPage, qtbot: Any, kind: str) -> None:
    dialog = DIALOG_OPENERS[kind](page)
    settle(page, qtbot)
    sheet_count = math.ceil(dialog._count / LABEL_SHEETS[dialog.form.value("sheet")].cell_count)
    assert sheet_count > 1
    assert dialog.preview.position_label.text().endswith(str(sheet_count))
    assert dialog.page_count_label.text().startswith(str(sheet_count))

    # Give the preview one drawn page of six.
    dialog.preview.show_pdf(build_one_page_pdf(), total_pages=6)
    settle(page, qtbot)
    assert dialog.preview.position_label.text().endswith("6"), "of many members only the first sheets are drawn"
    dialog.reject()
    settle(page, qtbot)


def choose_next_option(dialog: MembershipCardsDialog, key: str) -> None:
    field = dialog.form.fields[key]
    assert field.isVisible()
    field.control.setFocus()
    QTest.keyClick(field.control, Qt.Key.Key_Down)


@pytest.mark.quick
def test_ticked_members_get_next_years_cards_on_a_new_sheet(
    page: MembersPage, qtbot: Any, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(page.context, "ask_save", lambda *_given: tmp_path / "sheets.pdf")
    ticked_ids = [card.party_id for card in page.app.cards.draft().cards[:5]]
    dialog = MembershipCardsDialog(page, page.context, ticked_ids).begin()
    settle(page, qtbot)
    dialog.save_pdf()
    settle(page, qtbot)

    # The next batch of this year would start after these five cards.
    ticked_ids = ticked_ids[:4]
    dialog = MembershipCardsDialog(page, page.context, ticked_ids).begin()
    settle(page, qtbot)
    assert dialog.form.value("start_cell") == 6

    choose_next_option(dialog, "year")
    settle(page, qtbot)
    assert dialog.form.value("start_cell") == 1
    assert dialog.draft is not None
    assert [card.party_id for card in dialog.draft.cards] == ticked_ids
    assert {card.valid_until for card in dialog.draft.cards} == {date(page.app.today.year + 1, 12, 31)}
    dialog.reject()


def test_the_cards_dialog_keeps_the_chosen_field_and_shows_the_offsets_on_request(
    page: MembersPage, qtbot: Any
) -> None:
    page.app.members.save_custom_field(SaveCustomField(name="Licence"))
    dialog = MembershipCardsDialog(page, page.context, [page.view.shown_rows()[0].id]).begin()
    settle(page, qtbot)
    choose_next_option(dialog, "first_field")
    settle(page, qtbot)
    assert dialog.draft is not None
    assert dialog.draft.field_keys == (dialog.form.value("first_field"),)

    # The offsets are hidden until the user asks to align the sheet.
    assert not dialog.form.fields["right"].isVisible()
    dialog.align_button.click()
    assert dialog.form.fields["right"].isVisible()
    dialog.reject()


@pytest.mark.parametrize("text", ["nan", "inf", "5,1", "-6", "deux"])
def test_an_offset_that_is_not_a_number_within_five_millimetres_is_refused(qtbot: Any, text: str) -> None:
    edit = MillimetreEdit(text)
    qtbot.addWidget(edit)

    with pytest.raises(UserError, match="5"):
        edit.checked_value()


def test_members_late_with_their_dues_can_be_left_out_of_the_cards(page: MembersPage, qtbot: Any) -> None:
    late = {row.id for row in page.model.rows if row.status is MemberStatus.LATE}
    dialog = MembershipCardsDialog(page, page.context).begin()
    settle(page, qtbot)
    assert dialog.draft is not None
    assert late & {card.party_id for card in dialog.draft.cards}

    box = dialog.form.fields["no_late"].control
    assert isinstance(box, QCheckBox)
    assert str(len(late)) in box.text()
    box.click()
    settle(page, qtbot)
    assert not late & {card.party_id for card in dialog.draft.cards}
    dialog.reject()
    settle(page, qtbot)


def build_one_page_pdf() -> bytes:
    buffer = io.BytesIO()
    write_labels(buffer, [AddressLabel(lines=("Cobalt", "79000 NIORT"))], author="", sheet="L7160")
    return buffer.getvalue()


def test_cards_already_printed_for_the_season_can_be_left_out(
    page: MembersPage, qtbot: Any, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(page.context, "ask_save", lambda *_given: tmp_path / "sheets.pdf")
    party_ids = [card.party_id for card in page.app.cards.draft().cards[:5]]
    dialog = MembershipCardsDialog(page, page.context, party_ids[:3]).begin()
    settle(page, qtbot)
    assert not dialog.form.fields["no_printed"].isVisible()
    dialog.save_pdf()
    settle(page, qtbot)

    dialog = MembershipCardsDialog(page, page.context, party_ids).begin()
    settle(page, qtbot)
    dialog.form.fields["no_printed"].control.click()
    settle(page, qtbot)
    assert [card.party_id for card in dialog.draft.cards] == party_ids[3:]

    choose_next_option(dialog, "year")
    settle(page, qtbot)
    assert [card.party_id for card in dialog.draft.cards] == party_ids
    dialog.reject()


def test_the_cards_dialog_saves_the_look_in_the_file(
    page: MembersPage, qtbot: Any, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    (tmp_path / "logo.png").write_bytes(draw_logo(BURGUNDY))
    monkeypatch.setattr(page.context, "ask_open", lambda *_given: tmp_path / "logo.png")
    dialog = MembershipCardsDialog(page, page.context, [page.view.shown_rows()[0].id]).begin()
    settle(page, qtbot)

    dialog.tabs.choose("look")
    picture_tile = dialog.designs.tiles[CardDesign.PICTURE]
    for control in (dialog.look.logo.choose_button, picture_tile, dialog.look.form.fields["has_code"].control):
        control.click()
        settle(page, qtbot)
    assert picture_tile.isChecked()
    assert not picture_tile.image.isNull()

    QTest.keyClicks(dialog.look.line, "05 36 49 00 01")
    dialog.reject()
    settle(page, qtbot)
    draft = page.app.cards.draft()
    assert (draft.style.design, draft.style.has_code, draft.style.line) == (CardDesign.PICTURE, False, "05 36 49 00 01")
    assert draft.association.colour == BURGUNDY


def test_the_backs_follow_the_fronts_on_the_same_cells(
    page: MembersPage, qtbot: Any, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    files = [tmp_path / "fronts.pdf", tmp_path / "backs.pdf"]
    targets = iter(files)
    monkeypatch.setattr(page.context, "ask_save", lambda *_given: next(targets))
    dialog = MembershipCardsDialog(page, page.context, [card.party_id for card in page.app.cards.draft().cards[:3]])
    dialog.begin()
    settle(page, qtbot)
    QTest.keyClicks(dialog.look.back_text, "Personnelle")

    dialog.save.click()
    settle(page, qtbot)
    assert (dialog.turning_hint.isVisible(), dialog.form.value("start_cell")) == (True, 1)
    dialog.save.click()
    settle(page, qtbot)

    counts = [[text.count("Personnelle") for text in texts(file.read_bytes())] for file in files]
    assert counts == [[0], [3]]
