"""Test the « Coller ou importer des inscrits » dialog, and what the panel then shows of the participants."""

from __future__ import annotations

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtCore import QMimeData, QPointF, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QGuiApplication
from PySide6.QtWidgets import QApplication, QDialog, QLabel, QWidget
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.progress import Progress
from secretariat.core.questions import answering
from secretariat.core.routes import EventRoute
from secretariat.db.store import Store
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import ImportParticipants
from secretariat.features.events.routes import WriteToParticipantsRoute
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.text import format_wrong_event_warning
from secretariat.features.events.ui.participant_import.dialog import ParticipantImportDialog
from secretariat.features.events.ui.participant_import.preview import ParticipantPreviewTable
from secretariat.features.events.ui.participant_lists import build_caterer_list, build_participant_list
from secretariat.features.member_import.ui.shared.import_wizard import open_member_import
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.list_export import write_list_pdf, write_list_spreadsheet
from secretariat.ui.theme import Theme
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.events import draft
from tests.helpers.services.tickets_sample import (
    HELLOASSO,
    TWELVE_TICKETS,
    ask_guest_price,
    build_list_import,
    plan_list_import,
    prepare_workshop,
    registrations_by_name,
    write_ticket_file,
)
from tests.helpers.ui.events_page import Screen, clock, show
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text, assert_within_reach
from tests.helpers.ui.simulated_user import SimulatedUser

__all__ = ["clock"]  # a fixture


@pytest.fixture
def app(tmp_path: Path, clock: FixedClock) -> Iterator[Application]:
    application = Application(
        Store.create(tmp_path / "events.secretariat", clock=clock, actor="Camille", workstation="seat-1")
    )
    prepare_workshop(application)
    yield application
    application.store.close()


@pytest.fixture
def screen(qtbot: QtBot, app_theme: Theme, app: Application) -> Screen:
    events_screen = show(qtbot, app_theme, app)
    events_screen.page.show_record(1)
    events_screen.settle()
    return events_screen


def visible_dialog() -> QDialog:
    (dialog,) = (
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, QDialog) and widget.isVisible()
    )
    return dialog


def drop(file: Path, target: QWidget, user: SimulatedUser) -> ParticipantImportDialog:
    """Drop the file on a widget and return the import dialog that opens."""
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(file))])
    centre = target.rect().center()
    buttons = (Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier)
    QApplication.sendEvent(target, QDragEnterEvent(centre, Qt.DropAction.CopyAction, data, *buttons))
    QApplication.sendEvent(target, QDropEvent(QPointF(centre), Qt.DropAction.CopyAction, data, *buttons))
    user.wait()

    dialog = visible_dialog()
    assert isinstance(dialog, ParticipantImportDialog)
    return dialog


@pytest.mark.parametrize("size", [(1366, 719), (911, 485)])
def test_a_dropped_ticket_file_is_imported_from_the_keyboard_and_adds_nothing_the_second_time(
    screen: Screen, user: SimulatedUser, app: Application, tmp_path: Path, size: tuple[int, int]
) -> None:
    routes: list[object] = []
    screen.context.go_to = routes.append
    screen.page.resize(*size)
    file = write_ticket_file(tmp_path, HELLOASSO, *TWELVE_TICKETS)

    dialog = drop(file, screen.page.panel, user)
    assert dialog.choices.title.text() == "Quel Julien Marchand\u202f?"
    assert dialog.record.text() == "Inscrire 8 personnes"
    assert dialog.size().boundedTo(screen.page.size()) == dialog.size()
    assert_no_cut_text(dialog, allow_elided=True)
    assert_within_reach(dialog)
    assert_accessible(dialog)

    user.type("é")  # 2, on a French keyboard
    user.press("Return")
    assert dialog.record.text() == "Inscrire 9 personnes"
    assert app.events.registrations(1) == ()

    # Confirming twice on a slow computer imports only once.
    last_change_id = app.history(limit=1)[0].id
    with user.slow_computer():
        user.press("Ctrl+Return", "Ctrl+Return")
    rows = registrations_by_name(app, 1)
    assert app.history(limit=1)[0].id == last_change_id + 1
    assert len(rows) == 9
    assert rows["Julien Marchand"].organisation_name == "Corail Interactive"
    assert routes == [WriteToParticipantsRoute(1, "registration", tuple(sorted(row.id for row in rows.values())))]

    again = drop(file, screen.page.panel.check_in.field, user)
    assert again.empty.title.text().split()[:8] == ["Rien", "de", "nouveau", "dans", "cette", "liste", "depuis", "le"]
    assert not again.record.isEnabled()
    user.press("Esc")


def test_a_pasted_text_highlights_its_names_survives_escape_and_updates_the_count(
    screen: Screen, user: SimulatedUser
) -> None:
    QGuiApplication.clipboard().setText("Bonjour 😀\nNadia Nasri\n")
    user.press("Ctrl+V")
    user.type("Paul Martin")
    user.press("Esc")

    # Opened again, the dialog still holds the pasted and the typed name.
    screen.page.activateWindow()
    user.click(screen.page.panel.check_in.field)
    user.press("Ctrl+V")
    dialog = visible_dialog()
    assert isinstance(dialog, ParticipantImportDialog)
    coloured = [selection.cursor.selectedText() for selection in dialog.pasted.edit.extraSelections()]
    assert coloured == ["Nadia Nasri", "Paul Martin"]
    assert dialog.record.text() == "Inscrire 2 personnes"

    # Untick one of the two people.
    user.press("Tab", "Space")
    assert dialog.record.text() == "Inscrire 1 personne"
    table = dialog.findChild(ParticipantPreviewTable)
    assert sorted(map(table._format_action, table.shown_rows())) == ["Ignoré (non coché)", "Inscrire"]

    dialog.pasted.edit.clear()
    user.wait(200)
    assert dialog.empty.title.text() == "Aucune personne dans ce texte"
    assert not dialog.record.isEnabled()
    user.press("Esc")


@pytest.mark.parametrize("size", [(1366, 719), (911, 485)])
def test_the_pasted_text_stays_visible_while_a_namesake_is_chosen(
    screen: Screen, user: SimulatedUser, size: tuple[int, int]
) -> None:
    screen.page.resize(*size)
    screen.page.panel.check_in.field.setFocus()
    QGuiApplication.clipboard().setText("Julien Marchand\n" + "\n" * 40 + "Paul Martin")
    user.press("Ctrl+V")
    dialog = visible_dialog()
    assert dialog.pasted.isVisible()
    assert dialog.table.isVisible()
    assert dialog.choices.isVisible()
    assert dialog.pasted.edit.firstVisibleBlock().text() == "Julien Marchand"
    assert not dialog.table.horizontalScrollBar().maximum()
    assert_within_reach(dialog)

    # Choose the first namesake, then the second.
    user.type("12")
    assert dialog.current_step().participant.organisation_name == "Corail Interactive", "a choice can be put right"
    user.press("Esc")


@pytest.mark.parametrize(
    ("name", "is_reported"),
    [
        ("export-soiree-des-voeux", True),
        ("billets-2027-06-22", False),
        ("liste-des-inscrits", False),
        ("atelier-facture-electronique-et-soiree-des-voeux", False),
    ],
)
def test_a_file_named_after_another_event_gets_a_warning(app: Application, name: str, is_reported: bool) -> None:
    app.events.create_event(draft("Soirée des vœux", date(2027, 6, 22)))
    command = build_list_import(1, HELLOASSO, TWELVE_TICKETS[2])
    detail = app.tickets.preview_import(replace(command, file=replace(command.file, name=f"{name}.csv")))
    assert ("Soirée des vœux" in format_wrong_event_warning(detail)) is is_reported


def test_the_bar_of_a_coming_event_shows_the_places_taken(screen: Screen, app: Application) -> None:
    event_id = app.events.create_event(draft("Soirée", date(2027, 6, 22), capacity=2))
    screen.page.show_record(event_id)
    bar = screen.page.panel._bar
    filled = []
    for name in ("Luc Roy", "Zoé Lenoir"):
        app.events.register(RegisterParticipant(event_id=event_id, name=name))
        screen.settle()
        image = bar.grab().toImage()
        filled += [image.pixel(image.width() * quarter // 4, image.height() // 2) for quarter in (1, 3)]

    # The bar is sampled at a quarter and at three quarters: half filled by one person, wholly filled by two.
    assert [colour == filled[0] for colour in filled] == [True, False, True, True]


def test_typing_a_new_person_with_a_member_organisation_creates_a_contact(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    user.type("Paul Ravel, Corail Interactive")
    user.press("Return")
    assert visible_dialog().record.text() == "Inscrire 1 personne"
    user.press("Ctrl+Return")
    row = registrations_by_name(app, 1)["Paul Ravel"]
    assert row.person_id in [contact.person_id for contact in app.members.member(row.organisation_id).contacts]


def test_the_dialog_warns_of_tickets_imported_for_another_event_and_of_an_unticked_refund(
    screen: Screen, user: SimulatedUser, app: Application, tmp_path: Path
) -> None:
    app.events.register(RegisterParticipant(event_id=1, name="Yves Lebrun", email="yves@courriel.example"))
    other = app.events.create_event(draft("Soirée", date(2027, 6, 22)))
    app.tickets.import_participants(build_list_import(other, HELLOASSO, TWELVE_TICKETS[2]))
    assert not app.tickets.preview_import(build_list_import(other, HELLOASSO, TWELVE_TICKETS[2])).elsewhere
    screen.settle()

    dialog = drop(write_ticket_file(tmp_path, HELLOASSO, TWELVE_TICKETS[2], TWELVE_TICKETS[9]), screen.page.panel, user)
    assert any("Soirée" in widget.text() for widget in dialog.problem.findChildren(QLabel) if widget.isVisible())
    assert dialog.footer_hint.whole_text().startswith("1 personne s’est désistée")
    user.press("Esc")


@pytest.mark.gate
def test_tickets_that_another_event_has_are_imported_only_after_a_question(app: Application) -> None:
    other = app.events.create_event(draft("Soirée", date(2027, 6, 22)))
    app.tickets.import_participants(build_list_import(other, HELLOASSO, TWELVE_TICKETS[2]))
    command = build_list_import(1, HELLOASSO, TWELVE_TICKETS[2])
    before = registrations_by_name(app, 1).keys()

    with answering(lambda question: question.highlights_alternative), pytest.raises(OperationCancelledError):
        app.tickets.import_participants(command)
    assert registrations_by_name(app, 1).keys() == before

    with answering(lambda _question: False):
        app.tickets.import_participants(command)
    assert registrations_by_name(app, 1).keys() > before


def test_a_file_without_headers_shows_its_columns_first(screen: Screen, user: SimulatedUser, tmp_path: Path) -> None:
    dialog = drop(write_ticket_file(tmp_path, "Nadia Nasri;Cobalt", "Paul Martin;Marais"), screen.page.panel, user)
    assert dialog.record.text() == "Continuer"
    user.press("Ctrl+Return")
    assert dialog.record.text() == "Inscrire 2 personnes"
    user.press("Esc")


def test_unknown_answer_is_explained_before_registering_and_kept_in_the_draft(
    screen: Screen, user: SimulatedUser, tmp_path: Path
) -> None:
    lines = (
        "Nom;Société;Viendrez-vous ?",
        "Nadia Nasri;;Oui",
        "Paul Martin;;À voir",
        "Zoé Lenoir;;Non",
        "Luc Roy;Cobalt;Oui",
    )
    file = write_ticket_file(tmp_path, *lines)

    dialog = drop(file, screen.page.panel, user)
    (chooser,) = dialog.questions.choosers.values()
    assert not dialog.record.isEnabled()
    assert chooser.hasFocus()

    chooser.choose("coming")
    user.wait()
    assert dialog.record.isEnabled()
    assert dialog.record.text() == "Inscrire 2 personnes"
    assert dialog.choices.title.text().split() == ["Travaille", "chez", "Cobalt", "Sécurité", "?"]

    user.press("Esc")
    dialog = drop(file, screen.page.panel, user)
    assert dialog.record.isEnabled()
    assert dialog.record.text() == "Inscrire 2 personnes"
    user.press("Esc")


def test_doubtful_column_of_pasted_cells_is_checked_first(screen: Screen, user: SimulatedUser) -> None:
    text = "Nom\tPrésence au repas\tPrésence à la réunion\nNadia Nasri\tNon\tOui\nPaul Martin\tOui\tOui"
    dialog = ParticipantImportDialog(screen.page, screen.context, 1, text).begin()
    user.wait()
    assert dialog.record.text() == "Continuer"
    dialog.column_mapping.set_keys(("name", "question", "attends"))
    user.press("Ctrl+Return")
    assert dialog.record.text() == "Inscrire 2 personnes"
    user.press("Esc")


def test_missing_name_column_error_disappears_when_a_field_is_chosen(screen: Screen, user: SimulatedUser) -> None:
    text = "Nom\tPrésence au repas\tPrésence à la réunion\nNadia Nasri\tNon\tOui\nPaul Martin\tOui\tOui"
    dialog = ParticipantImportDialog(screen.page, screen.context, 1, text).begin()
    user.wait()
    dialog.column_mapping.set_keys(("", "question", "attends"))
    user.press("Ctrl+Return")
    assert dialog.problem.isVisible()

    dialog.column_mapping.choosers[0].setFocus()
    user.press("Down")
    assert not dialog.problem.isVisible()
    user.press("Esc")


def test_tickets_imported_as_members_ask_for_their_event(screen: Screen, user: SimulatedUser, tmp_path: Path) -> None:
    routes: list[object] = []
    screen.context.go_to = routes.append
    open_member_import(screen.page, screen.context, write_ticket_file(tmp_path, HELLOASSO, *TWELVE_TICKETS))
    user.wait()
    user.click(visible_dialog().elsewhere_button)
    assert visible_dialog().windowTitle() == "Pour quel événement\u202f?"
    user.press("Return")
    assert type(visible_dialog()) is ParticipantImportDialog
    assert routes == [EventRoute(1)]
    user.press("Esc")


def test_a_misspelt_name_is_corrected_by_f2_with_its_price(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    app.tickets.import_participants(ImportParticipants(event_id=1, text="Nadya Nasry"))
    user.wait()
    user.press("Down", "F2")
    user.type("Nadia Nasri")
    user.press("Ctrl+Return")
    (row,) = app.events.registrations(1)
    assert (row.name, row.organisation_name, row.price) == ("Nadia Nasri", "Cobalt Sécurité", 45)


def test_check_in_shows_the_balance(screen: Screen, user: SimulatedUser, app: Application, clock: FixedClock) -> None:
    app.tickets.import_participants(build_list_import(1, HELLOASSO, TWELVE_TICKETS[2]))
    ask_guest_price(app, 1, "Pauline Quéré")
    clock.instant = clock.instant.replace(day=15)
    screen.page.show_record(1)
    user.wait()

    check_in = screen.page.panel.check_in
    user.type("quere")
    user.press("Return")
    assert check_in.result.detail.text().startswith("45,00\u00a0€ à payer")
    assert check_in.result.text.width() > check_in.result.width() * 0.6


def test_exported_participants_are_recognised_when_imported_again(app: Application, tmp_path: Path) -> None:
    app.tickets.import_participants(build_list_import(1, HELLOASSO, *TWELVE_TICKETS))
    detail = app.events.detail(1)
    write_list_spreadsheet(tmp_path / "a.csv", build_participant_list(detail), Progress())
    headers, *lines = (tmp_path / "a.csv").read_text("utf-8-sig").splitlines()
    assert headers.endswith("Prix à payer;Tarif;Payé;Reste dû;Déjeuner;Notes;État;Mode d’inscription")
    assert {step.action for step in plan_list_import(app, build_list_import(1, headers, *lines)).steps} == {"already"}


def test_the_caterers_list_has_counts_and_no_email_address(app: Application, tmp_path: Path) -> None:
    app.tickets.import_participants(build_list_import(1, HELLOASSO, *TWELVE_TICKETS))
    detail = app.events.detail(1)
    with ThreadPoolExecutor() as executor:
        executor.submit(write_list_pdf, app, tmp_path / "a.pdf", build_caterer_list(detail)).result()

    text = " ".join(extract_pdf_text((tmp_path / "a.pdf").read_bytes()).split())
    assert "8 personnes attendues" in text
    assert "Déjeuner : Oui × 1" in text
    assert "@" not in text


def test_the_import_dialog_counts_the_excused_as_registered_like_the_panel(screen: Screen, user: SimulatedUser) -> None:
    check_in = screen.page.panel.check_in
    check_in.controller.add(
        lambda: RegisterParticipant(event_id=check_in.controller.detail.row.id, name="Xavier Ailleurs"), is_here=False
    )
    user.wait()
    check_in.controller.mark(
        next(row for row in check_in.model.rows if row.name == "Xavier Ailleurs"), RegistrationState.EXCUSED
    )
    user.wait()

    check_in.open_import("Nadia Nasri\nPaul Martin")
    user.wait()
    dialog = visible_dialog()
    counts = check_in.controller.detail.row.counts
    text = " ".join(widget.text() for widget in dialog.findChildren(QLabel)).replace("\u00a0", " ")
    dialog.reject()
    assert counts.excused == 1
    assert f" {counts.registered} inscrit" in text


def test_registration_says_whether_its_organisation_is_a_member(
    screen: Screen, user: SimulatedUser, app: Application
) -> None:
    app.tickets.import_participants(ImportParticipants(event_id=1, text="Marc Second"))
    user.wait()
    user.press("Down", "F2", "Tab")
    dialog = visible_dialog()
    assert isinstance(dialog, FormDialog)
    field = dialog.form.fields["organisation_name"]

    user.type("cobalt")
    assert field.state == "warning"
    user.type(" securite")
    assert field.message == "Adhérent reconnu\u00a0: Cobalt Sécurité"

    user.press("Ctrl+Return")
    assert app.events.registrations(1)[0].member_number


def test_choosing_an_encoding_reads_the_participants_again(screen: Screen, tmp_path: Path) -> None:
    file = tmp_path / "inscrits.csv"
    file.write_bytes("Nom;Prénom\nLefèvre;Hélène\n".encode("mac-roman"))
    dialog = ParticipantImportDialog(screen.page, screen.context, 1, file).begin()
    screen.settle()

    dialog.encoding.set_value("mac-roman")
    dialog.encoding.activated.emit(dialog.encoding.currentIndex())
    screen.settle()

    assert dialog.encoding.isVisible()
    assert "Hélène" in repr(dialog.plan.steps)
    dialog.reject()


def test_a_listed_payment_is_refused_for_a_date_that_the_form_refuses(app: Application) -> None:
    text = "Nom\tMontant payé\tDate de paiement\nLuc Roy\t20\t12/03/2007"
    with pytest.raises(UserError, match="dix ans"):
        app.tickets.import_participants(ImportParticipants(event_id=1, text=text))


def test_column_of_figures_and_a_payment_left_out_wait_for_an_answer(
    screen: Screen, user: SimulatedUser, app: Application, tmp_path: Path
) -> None:
    lines = ("Nom;Couverts;Total;Payé", "Hélène Lefèvre;2;150,50;oui", ";1;10;oui", "Zoé Berthier;1;90;non")
    dialog = drop(write_ticket_file(tmp_path, *lines), screen.page.panel, user)
    assert dialog.figures.choosers[1].hasFocus()
    assert not dialog.record.isEnabled()

    dialog.figures.choosers[1].choose("quantity")
    user.wait()
    assert " ".join(dialog.totals.whole_text().split()).endswith("3 places, 240,50 € demandés, 150,50 € reçus")
    assert not dialog.record.isEnabled()
    assert_no_cut_text(dialog, allow_elided=True)
    assert_within_reach(dialog)

    user.click(dialog.accepts_losses)
    user.press("Ctrl+Return")
    assert sum(row.paid for row in app.events.registrations(1)) == 150.5


@pytest.mark.parametrize("size", [(1366, 719), (911, 485)])
def test_many_questions_take_turns_with_the_list(
    screen: Screen, user: SimulatedUser, tmp_path: Path, size: tuple[int, int]
) -> None:
    screen.page.resize(*size)
    lines = ("Nom;Adultes;Enfants;Total dû;Payé;Mode;Tombola", "Luc Roy;2;1;200;200;chèque;4")
    dialog = drop(write_ticket_file(tmp_path, *lines), screen.page.panel, user)
    assert dialog.payments.deposited.isVisible()
    assert not dialog.figures.choosers[6].visibleRegion().isEmpty()
    assert not dialog.payments.deposited.visibleRegion().isEmpty()
    assert not dialog.table.isVisible()

    user.click(dialog.switch)
    assert not dialog.figures.isVisible()
    assert dialog.table.viewport().height() >= 3 * dialog.table.rowHeight(0)
    user.press("Esc")


def test_line_of_the_file_shows_what_the_whole_line_paid(screen: Screen, user: SimulatedUser, tmp_path: Path) -> None:
    lines = ("Nom;Nombre de places;Chèque;Espèces", "Luc Roy;3;130;95")
    dialog = drop(write_ticket_file(tmp_path, *lines), screen.page.panel, user)
    texts = [" ".join(text.text().split()) for text in dialog.choices.findChildren(QLabel)]
    assert any(text.startswith("130,00 €") and "+ 95,00 €" in text for text in texts), texts
    user.press("Esc")
