"""Test the page of committees and mandates."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QComboBox, QLabel, QPushButton, QWidget

from secretariat.application import Application
from secretariat.features.committees.board_rules import BoardLine, Seat
from secretariat.features.committees.commands import SaveBoard, SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction, MandateOrigin, SignaturePower
from secretariat.features.committees.ui.committee_editor import CommitteeEditor
from secretariat.features.committees.ui.mandate_editor import MandateEditor
from secretariat.features.committees.ui.page import CommitteesPage
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.meetings_sample import MeetingSample
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.meetings import Settle, app, context, notice_texts, sample, settle  # noqa: F401
from tests.helpers.ui.page_setup import show_page


@pytest.fixture
def page(context: UiContext, sample: MeetingSample, settle: Settle) -> Iterator[CommitteesPage]:
    yield from show_page(CommitteesPage(context), settle)


def join_label_texts(widget: QWidget) -> str:
    return " ".join(label.text() for label in widget.findChildren(QLabel))


def click_button(widget: QWidget, text: str) -> None:
    next(button for button in widget.findChildren(QPushButton) if button.text() == text).click()


def edit_mandate(page: CommitteesPage, app: Application, settle: Settle) -> MandateEditor:
    """Seat Claire Aubert on the board since always, and open her mandate."""
    claire = next(person for person in app.committees.person_choices() if person.organisation == "Abeille Data")
    line = BoardLine(person=claire.person_id, organisation_id=claire.organisation_id, seat=Seat.BOARD)
    app.committees.save_board(SaveBoard(lines=(line,)))
    settle()
    page.table.edit_requested.emit(page.model.shown_rows()[0])
    return page.mandate_editor


def test_a_mandate_is_corrected_from_the_history(page: CommitteesPage, app: Application, settle: Settle) -> None:
    editor = edit_mandate(page, app, settle)
    editor.form.set_values({"function": MandateFunction.PRESIDENT, "title": "Présidente"})
    assert_accessible(page)
    assert_no_cut_text(page, allow_elided=True)

    editor.submit()
    settle()

    (mandate,) = app.committees.mandates()
    assert (mandate.person, mandate.organisation, mandate.title) == ("Claire Aubert", "Abeille Data", "Présidente")
    assert app.committees.declarations() == ()


def test_the_delete_key_ends_a_mandate_instead_of_removing_it(
    page: CommitteesPage,
    app: Application,
    settle: Settle,
) -> None:
    committee = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    choice = app.committees.person_choices()[0]
    app.committees.save_mandate(
        SaveMandate(committee_id=committee, person_id=choice.person_id, starts_on=date(2025, 1, 1))
    )
    settle()

    table = page.table
    table.setFocus()
    table.select_id(page.model.shown_rows()[0].id)
    QTest.keyClick(table, Qt.Key.Key_Delete)
    settle()

    (mandate,) = app.committees.mandates()
    assert mandate.ended_on == date(2027, 6, 1)


def test_the_board_page_shows_warnings_and_records_a_ratification_and_a_declaration(
    page: CommitteesPage, app: Application, settle: Settle, sample: MeetingSample
) -> None:
    committee = app.committees.save_committee(
        SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD, seats=3, min_seats=2, term_months=36)
    )
    choice = next(person for person in app.committees.person_choices() if person.organisation == "Abeille Data")
    app.committees.save_mandate(
        SaveMandate(
            committee_id=committee,
            person_id=choice.person_id,
            organisation_id=choice.organisation_id,
            starts_on=date(2027, 4, 1),
            origin=MandateOrigin.CO_OPTED,
            function=MandateFunction.PRESIDENT,
        )
    )
    settle()

    # The warnings are folded at first.
    click_button(page.board, "2 points à vérifier")
    settle()
    board_text = join_label_texts(page.board)
    assert "Membres en fonction : 1. Les statuts en exigent au moins 2." in board_text
    assert "À pourvoir à l’assemblée du 17/06/2027\u00a0: 2 postes (2 postes déjà vacants)" in board_text
    assert "Le changement de dirigeants du 01/04/2027 est à déclarer avant le 01/07/2027." in board_text
    assert_accessible(page)
    assert_no_cut_text(page, allow_elided=True)

    # Each banner's button asks for a date.
    for action, proposed, day in (
        ("Confirmer la nomination", None, date(2027, 5, 20)),
        ("Marquer comme déclaré", app.today, date(2027, 5, 28)),
    ):
        click_button(page.board, action)
        (dialog,) = (dialog for dialog in page.findChildren(FormDialog) if dialog.isVisible())
        assert dialog.form.values() == {"on": proposed}
        dialog.form.set_values({"on": day})
        dialog.submit()
        settle()

    (mandate,) = app.committees.mandates()
    assert mandate.ratified_on == date(2027, 5, 20)
    assert app.committees.declarations()[0].declared_on == date(2027, 5, 28)
    assert "déclaré le 28/05/2027" in join_label_texts(page.board)


def test_the_mandates_table_shows_who_sat_on_a_chosen_day_and_filters_by_person(
    page: CommitteesPage, app: Application, settle: Settle
) -> None:
    committee = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    first, second, *_others = {person.person_id: person for person in app.committees.person_choices()}.values()
    for choice, starts_on, ended_on in ((first, date(2016, 6, 1), date(2020, 6, 1)), (second, date(2020, 6, 1), None)):
        app.committees.save_mandate(
            SaveMandate(committee_id=committee, person_id=choice.person_id, starts_on=starts_on, ended_on=ended_on)
        )
    settle()

    page.parts.choose("mandates")
    page.on.set_value(date(2018, 1, 1))
    page.load()
    settle()
    sitting = [line.person for line in page.model.shown_rows() if line.is_sitting]
    assert sitting == [first.name]
    assert_no_cut_text(page, allow_elided=True)

    # Filter the table on one person.
    page._show_person(second.name)
    assert [line.person for line in page.model.shown_rows()] == [second.name]


def test_how_a_person_signs_is_chosen_in_the_mandate_and_shown_on_the_board_page(
    page: CommitteesPage, app: Application, settle: Settle
) -> None:
    editor = edit_mandate(page, app, settle)
    editor.form.set_values({"function": MandateFunction.CO_PRESIDENT, "signature": SignaturePower.JOINT})
    editor.submit()
    settle()

    (mandate,) = app.committees.mandates()
    assert mandate.signature is SignaturePower.JOINT
    shown = join_label_texts(page.board)
    assert "Claire Aubert — Abeille Data signe avec une autre personne" in shown  # a first mandate has no start date
    assert "personne d’autre n’a le droit de signer" in shown

    # Remove the power to sign.
    page._open_mandate_by_id(mandate.id)
    editor.form.set_values({"signature": None})
    editor.submit()
    settle()
    assert app.committees.mandates()[0].signature is None
    assert "signe avec une autre personne" not in join_label_texts(page.board)


def test_in_a_small_window_the_editor_covers_the_list(page: CommitteesPage, app: Application, settle: Settle) -> None:
    app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    page.resize(880, 460)
    settle()

    for part in ("board", "mandates"):
        page.parts.choose(part)
        settle()
        assert_no_cut_text(page, allow_elided=True)

    edit_mandate(page, app, settle)
    settle()
    assert page._parts.isHidden()
    assert_no_cut_text(page, allow_elided=True)

    page.mandate_editor.discard_and_close()
    assert not page._parts.isHidden()


def test_a_committee_created_by_mistake_is_deleted_from_its_editor(
    page: CommitteesPage, app: Application, settle: Settle
) -> None:
    committee_id = app.committees.save_committee(SaveCommittee(name="Doublon", kind=CommitteeKind.BUREAU))
    settle()
    page.board.committee_requested.emit(committee_id)
    settle()
    assert_no_cut_text(page, allow_elided=True)

    page.committee_editor.delete_button.click()
    settle()
    assert committee_id not in [committee.id for committee in app.committees.committees()]
    assert not page.committee_editor.isVisible()


def test_commissions_and_clubs_are_neither_shown_nor_offered(
    page: CommitteesPage, app: Application, settle: Settle
) -> None:
    app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    app.committees.save_committee(SaveCommittee(name="Club données", kind=CommitteeKind.CLUB))
    settle()

    edit_mandate(page, app, settle)
    options = [box.itemText(index) for box in page.findChildren(QComboBox) for index in range(box.count())]
    shown = " ".join((join_label_texts(page), *options)).lower()
    assert "conseil" in shown
    assert "club" not in shown
    assert "commission" not in shown
    page.mandate_editor.discard_and_close()


def test_the_banner_gives_the_earlier_of_two_deadlines_until_they_are_declared(
    page: CommitteesPage, app: Application, settle: Settle
) -> None:
    dialog = open_declaration_of_two_changes(page, app, settle)
    assert len(app.committees.declarations()) == 2
    assert "du 01/04/2027 est à déclarer avant le 01/07/2027." in join_label_texts(page.board)

    # One declaration covers both changes.
    dialog.form.set_values({"on": app.today})
    dialog.submit()
    settle()
    assert "est à déclarer" not in join_label_texts(page.board)


def test_vice_presidents_are_sorted_by_rank_and_share_one_folded_warning(
    page: CommitteesPage, app: Application, settle: Settle
) -> None:
    board = SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD)
    committee = app.committees.save_committee(board)
    for person, title in zip(app.committees.person_choices(), ("3e VP", "1re VP", "2e VP"), strict=False):
        app.committees.save_mandate(
            SaveMandate(
                committee_id=committee,
                person_id=person.person_id,
                starts_on=date(2027, 1, 1),
                function=MandateFunction.VICE_PRESIDENT,
                title=title,
            )
        )

    # The term is set afterwards, so that no mandate has a planned end.
    app.committees.save_committee(replace(board, committee_id=committee, term_months=36))
    settle()

    assert [mandate.title for mandate in app.committees.mandates()] == ["1re VP", "2e VP", "3e VP"]
    (warning,) = (text for text in page.board.findChildren(QLabel) if "Aucune fin de mandat" in text.text())
    assert not warning.isVisible()

    click_button(page.board, "1 point à vérifier")
    assert warning.isVisible()


def open_declaration_of_two_changes(page: CommitteesPage, app: Application, settle: Settle) -> FormDialog:
    """Change the board on 1 and 8 April, then click « Marquer comme déclaré »."""
    committee = app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    person_ids = sorted({person.person_id for person in app.committees.person_choices()})
    for person_id, day in zip(person_ids, (date(2027, 4, 1), date(2027, 4, 8)), strict=False):
        app.committees.save_mandate(SaveMandate(committee_id=committee, person_id=person_id, starts_on=day))
    settle()

    click_button(page.board, "Marquer comme déclaré")
    (dialog,) = (dialog for dialog in page.findChildren(FormDialog) if dialog.isVisible())
    return dialog


def test_the_banner_and_its_dialog_name_every_undeclared_change(
    page: CommitteesPage, app: Application, settle: Settle
) -> None:
    dialog = open_declaration_of_two_changes(page, app, settle)
    assert "Le changement du 08/04/2027 est aussi à déclarer." in join_label_texts(page.board)
    assert "01/04/2027 et 08/04/2027" in join_label_texts(dialog)
    assert_no_cut_text(dialog)
    dialog.reject()


def test_no_day_is_proposed_for_declaring_several_changes(
    page: CommitteesPage, app: Application, settle: Settle
) -> None:
    dialog = open_declaration_of_two_changes(page, app, settle)
    assert dialog.form.values() == {"on": None}
    dialog.reject()


def test_the_banner_corrects_the_date_of_the_last_change(
    page: CommitteesPage, app: Application, settle: Settle
) -> None:
    open_declaration_of_two_changes(page, app, settle).reject()
    click_button(page.board, "Corriger la date")
    (dialog,) = (dialog for dialog in page.findChildren(FormDialog) if dialog.isVisible())
    dialog.form.set_values({"on": date(2027, 4, 20)})
    dialog.submit()
    settle()

    assert [row.changed_on for row in app.committees.declarations()] == [date(2027, 4, 20), date(2027, 4, 1)]


def test_a_declaration_leaves_a_later_change_to_declare(page: CommitteesPage, app: Application, settle: Settle) -> None:
    dialog = open_declaration_of_two_changes(page, app, settle)
    dialog.form.set_values({"on": date(2027, 4, 5)})
    dialog.submit()
    settle()

    assert [row.declared_on for row in app.committees.declarations()] == [None, date(2027, 4, 5)]
    assert "du 08/04/2027 est à déclarer" in join_label_texts(page.board)


def test_renewal_groups_are_asked_for_a_board_but_not_for_a_club(page: CommitteesPage, context: UiContext) -> None:
    editor = CommitteeEditor(context.drafts, (CommitteeKind.BOARD, CommitteeKind.CLUB), page)
    editor.open_committee(None)
    lots = editor.form.fields["lots"]
    assert not lots.isHidden()

    QTest.keyClick(editor.form.fields["kind"].control, Qt.Key.Key_Down)
    assert lots.isHidden()
    editor.discard_and_close()


def test_the_company_that_an_officer_represents_is_stored_and_printed(
    page: CommitteesPage, app: Application, settle: Settle, tmp_path: Path
) -> None:
    page.new_mandate()
    settle()
    dialog = page.findChild(FormDialog)
    dialog.form.restore_draft({"person_0": "abeille", "details_0": True})
    settle()
    dialog.submit()
    settle()

    app.committees.print_officers(tmp_path / "list.pdf", app.today)
    assert "représentant Abeille Data" in flat(" ".join(texts((tmp_path / "list.pdf").read_bytes())))
