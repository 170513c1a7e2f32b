"""Test printing enrolment sheets from the list of members, and choosing one renewal message in Bcc."""

from pathlib import Path
from unittest.mock import Mock

import pytest
from PySide6.QtWidgets import QAbstractButton

from secretariat import bootstrap
from secretariat.features.dues.routes import SendRenewalLettersRoute
from secretariat.features.dues.rows.enrolment_sheets import SheetAudience
from secretariat.features.dues.ui.enrolment_sheets_dialog import EnrolmentSheetsDialog
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.enrolment_sheets import create_school, read_pdf
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle


@pytest.fixture
def school(window: MainWindow, home: Path) -> MainWindow:
    app = bootstrap.new_association(home / "club.secretariat", window.settings)
    create_school(app)
    app.store.close()
    window.resize(1366, 768)
    window.open_target(str(home / "club.secretariat"))
    settle(window)
    return window


def open_dialog(window: MainWindow, user: SimulatedUser) -> EnrolmentSheetsDialog:
    for text in ("Adhérents", "Fiche d’inscription…"):
        buttons = window.findChildren(QAbstractButton)
        user.click(next(button for button in buttons if button.isVisible() and button.text() == text))
        user.wait(300)
    return next(dialog for dialog in window.findChildren(EnrolmentSheetsDialog) if dialog.isVisible())


def test_all_returning_members_sheets_are_saved_with_the_ticks_that_are_remembered(
    school: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    dialog = open_dialog(school, user)
    assert dialog.audiences[SheetAudience.TO_RENEW].isChecked()
    assert_accessible(dialog)
    assert_no_cut_text(dialog)

    _allergies, school_field = dialog.fields.values()
    user.click(school_field.prefilled)
    user.wait(300)
    dialog.reject()

    dialog = open_dialog(school, user)
    assert [ticks.asked.isChecked() for ticks in dialog.fields.values()] == [False, True]
    school.context.ask_save = Mock(return_value=tmp_path / "fiches.pdf")
    user.click(dialog.save_button)
    user.wait(300)

    dialog.reject()
    text = read_pdf((tmp_path / "fiches.pdf").read_bytes())
    assert text.count("Merci de vérifier") == 4
    assert "Jules-Ferry" in text
    assert "Arachide" not in text


def test_renewal_drafts_become_one_message_in_bcc_and_back(school: MainWindow, user: SimulatedUser) -> None:
    school.context.go_to(SendRenewalLettersRoute(2027))
    user.wait(400)
    composer = school.current_page()
    assert flat(composer.foot.send.text()) == "Préparer 2 brouillons et 1 lettre"
    assert "sheet" in composer.enclosure_keys()

    user.click(composer.options.bcc)
    user.wait(400)
    assert flat(composer.foot.send.text()) == "Préparer l’e-mail en Cci et 1 lettre"
    assert "notice_sheet" in composer.enclosure_keys()
    assert "Piano" in composer.message.mail.text.toPlainText()

    user.click(composer.options.bcc)
    user.wait(400)
    assert flat(composer.foot.send.text()) == "Préparer 2 brouillons et 1 lettre"


def test_her_own_text_is_printed_as_typed_and_kept_in_the_file(
    school: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    text = "Tenue <b>obligatoire</b> & chaussons.\nAucun remboursement."
    dialog = open_dialog(school, user)
    dialog.own_text.setPlainText(text)
    dialog.reject()
    user.wait(300)

    dialog = open_dialog(school, user)
    assert dialog.own_text.toPlainText() == text
    school.context.ask_save = Mock(return_value=tmp_path / "fiches.pdf")
    user.click(dialog.save_button)
    user.wait(300)

    dialog.reject()
    assert read_pdf((tmp_path / "fiches.pdf").read_bytes()).count("Tenue <b>obligatoire</b> & chaussons.") == 4
