"""Labels and cards on the sheets that lie in the printer."""

# ruff: noqa: F811  (fixtures are asked for by name)

from __future__ import annotations

import io
import sys
from collections.abc import Callable
from datetime import date
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QCheckBox

from secretariat.features.dues.commands import CallDues, RecordPayment
from secretariat.features.dues.prepaid_members import load_prepaid_members
from secretariat.features.member_directory.member_display_status import MemberStatus
from secretariat.features.member_directory.ui.address_labels_dialog import AddressLabelsDialog
from secretariat.features.member_directory.ui.membership_cards_dialog import MembershipCardsDialog
from secretariat.features.member_directory.ui.page import MembersPage
from secretariat.features.members.address_label_pdf import AddressLabel, write_labels
from secretariat.features.members.ui.shared.label_printing_dialog_base import LabelSheetDialog
from secretariat.pdf.label_sheet_geometry import LABEL_SHEETS
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from tests.helpers.ui.members_sample import app, page, settle  # noqa: F401

OPEN: dict[str, Callable[[MembersPage], LabelSheetDialog]] = {
    "labels": lambda page: AddressLabelsDialog(page, page.view.shown_rows()[:30]).begin(),
    "cards": lambda page: MembershipCardsDialog(page, page.context).begin(),
}


@pytest.mark.parametrize("kind", OPEN)
def test_the_printer_is_measured_once(
    page: MembersPage, qtbot: Any, monkeypatch: pytest.MonkeyPatch, tmp_path: Path, kind: str
) -> None:
    """MEMBERS-14: sheet, shift and next free cell are there the next time."""
    monkeypatch.setattr(page.context, "ask_save", lambda *_given: tmp_path / "sheets.pdf")
    dialog = OPEN[kind](page)
    settle(page, qtbot)
    other = [ref for ref, sheet in LABEL_SHEETS.items() if sheet.is_cards == (kind == "cards")][-1]
    dialog.form.set_values({"sheet": other, "start_cell": 2, "right": 1.5, "down": -0.5})
    count = dialog._count
    dialog.save_pdf()
    settle(page, qtbot)
    again = OPEN[kind](page)
    settle(page, qtbot)
    placing = again.build_placement()
    assert placing is not None
    assert (placing.sheet, placing.offset_mm) == (other, (1.5, -0.5))
    assert placing.start_cell == (1 + count) % LABEL_SHEETS[other].cell_count + 1
    again.reject()
    settle(page, qtbot)


@pytest.mark.parametrize("kind", OPEN)
def test_the_preview_says_how_many_sheets_will_be_printed(page: MembersPage, qtbot: Any, kind: str) -> None:
    """MEMBERS-15"""
    dialog = OPEN[kind](page)
    settle(page, qtbot)
    sheet_count = -(-dialog._count // LABEL_SHEETS[dialog.form.value("sheet")].cell_count)
    assert sheet_count > 1
    assert dialog.preview.position_label.text().endswith(str(sheet_count))
    assert dialog.page_count_label.text().startswith(str(sheet_count))
    dialog.preview.show_pdf(_first_page(), total_pages=6)
    settle(page, qtbot)
    assert dialog.preview.position_label.text().endswith("6"), "of many members only the first sheets are drawn"
    dialog.reject()
    settle(page, qtbot)


def test_the_cards_of_next_year_are_printed_before_its_dues_are_called(
    page: MembersPage, qtbot: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert page.context.app is not None
    app = page.context.app
    coming = app.association.period(date(app.association.period().year + 1, 1, 1))
    monkeypatch.setattr(
        sys.modules[MembershipCardsDialog.__module__], "load_prepaid_members", lambda _app: (coming, None)
    )
    dialog = MembershipCardsDialog(page, page.context).begin()
    settle(page, qtbot)
    assert dialog.draft is not None
    count = len(dialog.draft.cards)
    years = dialog.form.fields["year"].control
    assert isinstance(years, ComboField)
    years.setFocus()
    QTest.keyClick(years, Qt.Key.Key_Down)
    settle(page, qtbot)
    assert {card.valid_until for card in dialog.draft.cards} == {coming.ends_on}
    assert len(dialog.draft.cards) == count
    dialog.reject()
    settle(page, qtbot)


def test_the_cards_of_next_year_are_printed_for_those_who_have_paid_it(page: MembersPage, qtbot: Any) -> None:
    assert page.context.app is not None
    app = page.context.app
    today, coming = app.clock.today(str(app.zone)), app.association.period().year + 1
    if load_prepaid_members(app) == (app.association.period(date(coming, 1, 1)), None):
        plan = app.dues.campaign_draft(coming)
        app.dues.call_dues(
            CallDues(
                year=coming,
                starts_on=date(coming, 1, 1),
                ends_on=date(coming, 12, 31),
                called_on=today,
                due_on=date(coming, 2, 28),
                scale_id=plan.scales[0].id,
            )
        )
    detail = app.dues.campaign_detail(coming)
    payer = next(row for row in detail.rows if row.balance and not row.is_cancelled)
    owed = app.dues.payment_draft(payer.party_id).owed
    app.dues.record_payment(RecordPayment(party_id=payer.party_id, paid_on=today, amount=owed))
    unpaid = next(row for row in detail.rows if row.balance and row.party_id != payer.party_id)
    dialog = MembershipCardsDialog(page, page.context, [payer.party_id, unpaid.party_id]).begin()
    settle(page, qtbot)
    assert dialog.draft is not None
    assert len(dialog.draft.cards) == 2
    assert dialog.form.fields["year"].isVisible()
    years = dialog.form.fields["year"].control
    assert isinstance(years, ComboField)
    years.setFocus()
    QTest.keyClick(years, Qt.Key.Key_Down)
    settle(page, qtbot)
    assert [(card.party_id, card.valid_until) for card in dialog.draft.cards] == [
        (payer.party_id, date(coming, 12, 31))
    ]
    assert f"cotisation {coming} n’est pas payée" in dialog.left_out.text().replace("\u00a0", " ")
    dialog.reject()
    settle(page, qtbot)


def test_whoever_is_late_with_the_dues_can_be_left_without_a_card(page: MembersPage, qtbot: Any) -> None:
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


def _first_page() -> bytes:
    buffer = io.BytesIO()
    write_labels(buffer, [AddressLabel(lines=("Cobalt", "79000 NIORT"))], author="", sheet="L7160")
    return buffer.getvalue()
