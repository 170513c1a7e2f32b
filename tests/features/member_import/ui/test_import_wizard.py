"""Test the import wizard: choosing a file, mapping its columns, reviewing its lines, importing and undoing."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtCore import QCoreApplication, QMimeData, QPointF, Qt, QUrl
from PySide6.QtGui import QDropEvent, QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QWidget
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.field_copying import copy_fields
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.commands import CallDues, SaveScale
from secretariat.features.dues.queries.open_charges import load_called_dues
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.member_import.rows import LineStatus, MemberImportAction
from secretariat.features.member_import.ui.dues_prompt import ImportDuesPrompt
from secretariat.features.member_import.ui.review_table import format_line_outcome
from secretariat.features.member_import.ui.shared.import_wizard import (
    COLUMNS,
    FILE,
    REVIEW,
    MemberImportWizard,
    open_member_import,
)
from secretariat.features.members.commands import SaveCustomField
from secretariat.ui.context import UiContext, make_context
from secretariat.ui.theme import Theme
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.club_lists import GYM, JUDO, JUDO_RATES, write_workbook
from tests.helpers.services.import_files import csv_file, names
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list, import_members_list
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text

PAHEKO_MEMBERS = Path(__file__).parents[3] / "data/paheko/paheko-members.csv"
ROWS = (
    ("Machin", "CP", "Ville", "Courriel"),
    ("Menuiserie Océane", "17000", "La Rochelle", "contact@menuiserie.fr"),
    ("Menuiserie Oceanne", "17000", "La Rochelle", "autre@menuiserie.fr"),
    ("", "79000", "Niort", "seul@exemple.fr"),
)


@pytest.fixture
def app(tmp_path: Path) -> Iterator[Application]:
    application = Application(Store.create(tmp_path / "a.secretariat", actor="Camille", workstation="s"))
    application.association.create_association(CreateAssociation(name="Les Amis du Marais"))
    yield application
    application.close_without_backup()


@pytest.fixture
def window(qtbot: QtBot) -> QWidget:
    widget = QWidget()
    widget.resize(1366, 768)
    qtbot.addWidget(widget)
    widget.show()
    return widget


@pytest.fixture
def context(window: QWidget, app_theme: Theme, app: Application) -> Iterator[UiContext]:
    ui_context = make_context(window, app_theme, app)
    yield ui_context
    ui_context.runner.close()


@pytest.fixture
def source(tmp_path: Path) -> Path:
    return csv_file(tmp_path / "liste.csv", ROWS)


def _open_wizard(qtbot: QtBot, window: QWidget, context: UiContext, source: Path | None) -> MemberImportWizard:
    wizard = open_member_import(window, context, source)
    context.runner.wait_idle()
    return wizard


def _get_step(wizard: MemberImportWizard) -> int:
    return wizard.steps.currentIndex()


@pytest.mark.quick
def test_a_list_is_imported_in_three_steps(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, source: Path
) -> None:
    wizard = _open_wizard(qtbot, window, context, source)
    assert _get_step(wizard) == COLUMNS
    assert [combo.key() for combo in wizard.columns_step.review.choosers] == ["extra", "postcode", "city", "email"]

    _choose_field(wizard, 0, "name")
    wizard.next.click()
    context.runner.wait_idle()
    assert _get_step(wizard) == REVIEW

    report = wizard.review_step.report
    assert report is not None
    assert [line.status for line in report.lines] == [LineStatus.NEW, LineStatus.DOUBTFUL, LineStatus.REFUSED]
    assert wizard.next.text() == "Importer 1 adhérent"
    assert "1 ligne «\u00a0À choisir\u00a0»" in wizard.undecided_label.text()

    # The key 2 chooses to create the doubtful line.
    qtbot.keyClick(wizard.review_step.view, "2")
    context.runner.wait_idle()
    assert wizard.next.text() == "Importer 2 adhérents"
    assert wizard.undecided_label.text() == ""

    wizard.next.click()
    context.runner.wait_idle()
    assert not wizard.isVisible()
    assert len(names(app)) == 2

    app.undo()
    assert names(app) == []


def test_a_list_with_known_headers_skips_the_columns_step(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    rows = (("Société", *ROWS[0][1:]), *ROWS[1:])
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "liste.csv", rows))
    assert _get_step(wizard) == REVIEW
    assert wizard.focusWidget() is wizard.review_step.view
    first = wizard.review_step.view.current_row()
    assert first is not None
    assert first.line.status is LineStatus.DOUBTFUL
    assert format_line_outcome(first.line) == "À choisir"

    # The key 1 chooses to leave the line out.
    qtbot.keyClick(wizard.review_step.view, "1")
    assert wizard.review_step.choices() == {3: MemberImportAction.SKIP}
    assert wizard.next.text() == "Importer 1 adhérent"

    wizard.next.click()
    context.runner.wait_idle()
    assert names(app) == ["Menuiserie Océane"]


def test_cells_pasted_from_a_spreadsheet_or_a_web_page_are_imported(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application
) -> None:
    QGuiApplication.clipboard().setText("Société\tVille\nMenuiserie Océane\tLa Rochelle\n")
    wizard = _open_wizard(qtbot, window, context, None)
    qtbot.waitUntil(wizard.isActiveWindow)
    qtbot.keyClick(wizard, "v", Qt.KeyboardModifier.ControlModifier)
    context.runner.wait_idle()
    assert _get_step(wizard) == REVIEW

    data = QMimeData()
    data.setHtml("<table><tr><th>Société<th>Ville<tr><td>Garage de l'Étoile<td>Niort</table>")
    QGuiApplication.clipboard().setMimeData(data)
    wizard.paste()
    context.runner.wait_idle()
    wizard.next.click()
    context.runner.wait_idle()
    assert names(app) == ["Garage de l'Étoile"]


@pytest.mark.parametrize(
    ("copied", "expected_names"),
    [
        pytest.param(
            "Outillage Perrin\tPerrin\tLouis\tlouis@example.org\n", ["Outillage Perrin"], id="spreadsheet row"
        ),
        pytest.param(
            'Claire Roy <c@example.org>; "MOREL, Antoine" <a@example.org>',
            ["Claire Roy", "Antoine MOREL"],
            id="recipient list",
        ),
        pytest.param(
            "1. Jean Dupont - 06 00 00 00 01 - jd@example.org\n2. Paul Roy - 06 00 00 00 03",
            ["Jean Dupont", "Paul Roy"],
            id="numbered list",
        ),
        pytest.param(
            "Nos adhérents\n• Cycles Morin – Roanne\n• Mairie de Firminy",
            ["Cycles Morin", "Mairie de Firminy"],
            id="bulleted list",
        ),
    ],
)
def test_a_pasted_row_recipient_list_or_bulleted_list_is_read_as_members(
    qtbot: QtBot, window: QWidget, context: UiContext, copied: str, expected_names: list[str]
) -> None:
    QGuiApplication.clipboard().setText(copied)
    wizard = _open_wizard(qtbot, window, context, None)
    wizard.paste()
    context.runner.wait_idle()
    assert [row.line.name for row in wizard.review_step.model.rows] == expected_names

    # Showing another source, as choosing another sheet does, leaves one visible chooser for each of its columns.
    columns = wizard.columns_step
    columns.show()
    columns.show_source(context.opened.imports.read_source(b"Nom;Ville\nAlpha;Pau\n"))
    assert [chooser.isVisibleTo(columns) for chooser in columns.review.choosers] == [True, True]
    wizard.reject()


def test_pasting_a_single_word_shows_a_hint(qtbot: QtBot, window: QWidget, context: UiContext) -> None:
    QGuiApplication.clipboard().setText("bonjour")
    wizard = _open_wizard(qtbot, window, context, None)
    wizard.paste()
    assert "Copiez" in wizard.problem.text.text()
    wizard.reject()


def test_the_notes_of_the_review_are_not_repeated_as_notices_after_the_import(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    rows = (*ROWS[:1], ("Menuiserie Océane", "17000", "La Rochelle", "contact@menuiserie.fr", "trop", "trop"))
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "large.csv", rows))
    _choose_field(wizard, 0, "name")
    wizard.check_lines()
    context.runner.wait_idle()
    assert wizard.review_step.report is not None
    assert wizard.review_step.report.notes, "the line with too many cells gives a note"

    messages: list[str] = []
    monkeypatch.setattr(UiContext, "notify", lambda _context, text, **_options: messages.append(text))
    wizard.next.click()
    context.runner.wait_idle()
    assert len(names(app)) == 1
    assert messages == []


def _choose_field(wizard: MemberImportWizard, column: int, key: str) -> None:
    combo = wizard.columns_step.review.choosers[column]
    combo.setCurrentIndex(combo.findData(key))
    combo.activated.emit(combo.currentIndex())


def test_a_file_without_a_name_column_stays_on_the_columns_step_with_an_error(
    qtbot: QtBot, window: QWidget, context: UiContext, source: Path
) -> None:
    wizard = _open_wizard(qtbot, window, context, source)
    wizard.next.click()
    context.runner.wait_idle()
    assert _get_step(wizard) == COLUMNS
    assert "Machin" in wizard.problem.text.text()
    wizard.reject()


def test_a_doubtful_line_is_skipped_with_the_space_bar_on_its_card(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, source: Path
) -> None:
    wizard = _open_wizard(qtbot, window, context, source)
    _choose_field(wizard, 0, "name")
    wizard.check_lines()
    context.runner.wait_idle()

    review = wizard.review_step
    current = review.view.current_row()
    assert current is not None
    assert current.line.status is LineStatus.DOUBTFUL
    assert review.panel.card(MemberImportAction.MERGE) is None

    review.panel.card(MemberImportAction.SKIP).setFocus()
    qtbot.keyClick(review.panel.card(MemberImportAction.SKIP), Qt.Key.Key_Space)
    assert review.choices() == {3: MemberImportAction.SKIP}
    assert wizard.next.text() == "Importer 1 adhérent"

    wizard.next.click()
    context.runner.wait_idle()
    assert names(app) == ["Menuiserie Océane"]


def test_a_changed_line_shows_its_new_and_its_former_value(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    first = csv_file(tmp_path / "a.csv", (("Société", "CP", "Ville"), ("Les Roseaux", "16000", "Angoulême")))
    member_imports.import_file(app, first)

    later = csv_file(tmp_path / "b.csv", (("Société", "CP", "Ville"), ("Les Roseaux", "16000", "Soyaux")))
    wizard = _open_wizard(qtbot, window, context, later)
    wizard.check_lines()
    context.runner.wait_idle()

    texts = [label.text() for label in wizard.review_step.panel._texts.findChildren(type(wizard.title))]
    assert texts == ["Ville", "Soyaux", "avant\u00a0: Angoulême"]
    wizard.reject()


def test_the_review_panel_shows_the_values_of_a_new_member(
    qtbot: QtBot, window: QWidget, context: UiContext, tmp_path: Path
) -> None:
    rows = (("Société", "Resp.", "Mail", "Cotis."), ("Moreau Frères", "Moreau J.-L.", "a@m.fr; b@m.fr", "900"))
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "a.csv", rows))
    wizard.check_lines()
    context.runner.wait_idle()

    review = wizard.review_step
    texts = [label.text() for label in review.panel._texts.findChildren(type(wizard.title))]
    summary = dict(zip(texts[::2], texts[1::2], strict=True))
    assert summary["Contact (prénom / nom)"] == "J.-L. / Moreau"
    assert summary["Deuxième e-mail"] == "b@m.fr"
    assert "900" in " ".join(summary.values()), "a column without a field is kept on the record, and shown"
    wizard.reject()


def test_choosing_to_merge_a_line_previews_its_changes(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    headers = ("Société", "CP", "Ville", "Courriel")
    member_imports.import_file(
        app, csv_file(tmp_path / "a.csv", (headers, ("Alpha Conseil", "16000", "Angoulême", "vieux@alpha.fr")))
    )
    later = (headers, ("Alfa Conseil", "16000", "Angoulême", "neuf@alpha.fr"))

    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "b.csv", later))
    wizard.check_lines()
    context.runner.wait_idle()

    review = wizard.review_step
    merge = review.panel.card(MemberImportAction.MERGE)
    assert merge.accessibleName() == "1 · Alpha Conseil"
    assert "sur sa fiche\u00a0: vieux@alpha.fr" in merge.accessibleDescription()

    def panel_texts() -> list[str]:
        blocks = [review.panel._list.itemAt(index).widget() for index in range(review.panel._list.count())]
        return [label.text() for block in blocks for label in block.findChildren(type(wizard.title))]

    assert "avant\u00a0: vieux@alpha.fr" not in panel_texts()

    merge.setFocus()
    qtbot.keyClick(merge, Qt.Key.Key_Space)
    context.runner.wait_idle()
    assert {"neuf@alpha.fr", "avant\u00a0: vieux@alpha.fr"} <= set(panel_texts())
    assert merge.hasFocus()
    current = review.view.current_row()
    assert current is not None
    assert "vieux@alpha.fr → neuf@alpha.fr" in current.line.summary

    review.panel.card(MemberImportAction.CREATE).click()
    context.runner.wait_idle()
    assert "avant\u00a0: vieux@alpha.fr" not in panel_texts()
    wizard.reject()


def test_a_choice_is_kept_after_going_back_to_the_columns(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    existing_name = "Agglomération de communes du Haut-Estuaire"
    headers = ("Société", "CP", "Ville")
    member_imports.import_file(app, csv_file(tmp_path / "a.csv", (headers, (existing_name, "16000", "Angoulême"))))
    later = csv_file(tmp_path / "b.csv", (headers, (f"{existing_name}s", "16000", "Angoulême")))

    wizard = _open_wizard(qtbot, window, context, later)
    wizard.check_lines()
    context.runner.wait_idle()
    review = wizard.review_step
    card = review.panel.card(MemberImportAction.MERGE)
    assert card.width() <= review.panel.parentWidget().width(), "a long name widens nothing"

    # The key 3 chooses to leave the line out.
    qtbot.keyClick(review.view, Qt.Key.Key_3)
    context.runner.wait_idle()

    wizard.back.click()
    wizard.next.click()
    context.runner.wait_idle()
    assert review.choices() == {2: MemberImportAction.SKIP}
    assert review.view.current_row().line.choice is MemberImportAction.SKIP  # type: ignore[union-attr]
    wizard.reject()


def test_the_chips_filter_the_lines(qtbot: QtBot, window: QWidget, context: UiContext, source: Path) -> None:
    wizard = _open_wizard(qtbot, window, context, source)
    _choose_field(wizard, 0, "name")
    wizard.check_lines()
    context.runner.wait_idle()
    wizard.review_step.chips.choose(str(LineStatus.REFUSED))
    assert [row.id for row in wizard.review_step.model.shown_rows()] == [4]
    wizard.reject()


def test_unticking_the_header_box_reads_the_first_row_as_data(
    qtbot: QtBot, window: QWidget, context: UiContext, source: Path
) -> None:
    wizard = _open_wizard(qtbot, window, context, source)
    wizard.columns_step.has_header.click()
    context.runner.wait_idle()
    assert wizard.source is not None
    assert not wizard.source.table.has_header
    assert len(wizard.source.table.rows) == 4
    wizard.reject()


def test_an_unreadable_file_is_refused_on_the_file_step(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    broken = tmp_path / "liste.pdf"
    broken.write_bytes(b"%PDF-1.4 something")
    context.ask_open = lambda *_args, **_more: broken
    wizard = _open_wizard(qtbot, window, context, None)
    wizard.file_step.button.click()
    context.runner.wait_idle()
    assert _get_step(wizard) == FILE
    assert "PDF" in wizard.problem.text.text()
    assert names(app) == []
    wizard.reject()


def test_a_column_for_a_sixth_contact_is_offered_that_field_but_not_a_seventh(
    qtbot: QtBot, window: QWidget, context: UiContext, tmp_path: Path
) -> None:
    file = csv_file(tmp_path / "six.csv", (("Nom de l’organisation", "Contact 6 – nom"), ("Océane", "Aubert")))
    wizard = _open_wizard(qtbot, window, context, file)
    combo = wizard.columns_step.review.choosers[1]
    assert (combo.key(), combo.currentText()) == ("contact.6.last_name", "Contact 6 – nom de famille")
    assert combo.findText("Contact 7 – nom de famille") == -1
    wizard.reject()


def test_a_dropped_file_is_read(qtbot: QtBot, window: QWidget, context: UiContext, source: Path) -> None:
    wizard = _open_wizard(qtbot, window, context, None)
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(source))])
    wizard.dropEvent(
        QDropEvent(
            QPointF(50, 50),
            Qt.DropAction.CopyAction,
            data,
            Qt.MouseButton.LeftButton,
            Qt.KeyboardModifier.NoModifier,
        )
    )
    context.runner.wait_idle()
    assert _get_step(wizard) == COLUMNS
    wizard.reject()


def test_a_second_contact_is_added_and_leaves_nothing_to_check(
    qtbot: QtBot, window: QWidget, context: UiContext, tmp_path: Path
) -> None:
    source = tmp_path / "contacts.csv"
    source.write_text("Raison sociale;Prénom;Nom;Ville\nZénith;Marie;Dupont;Niort\nZénith;Paul;Martin;Niort", "utf-8")
    wizard = _open_wizard(qtbot, window, context, source)
    wizard.check_lines()
    context.runner.wait_idle()
    review = wizard.review_step
    assert review.model.rows[1].line.handling == "Contact ajouté"
    assert review.chips.chip("unchanged").isHidden()
    assert wizard.save_button.isHidden()
    wizard.reject()


def test_the_report_can_be_saved(
    qtbot: QtBot, window: QWidget, context: UiContext, source: Path, tmp_path: Path
) -> None:
    target = tmp_path / "rapport.csv"
    context.ask_save = lambda *_args, **_more: target
    wizard = _open_wizard(qtbot, window, context, source)
    _choose_field(wizard, 0, "name")
    wizard.check_lines()
    context.runner.wait_idle()
    wizard.save_button.click()
    context.runner.wait_idle()
    lines = target.read_text(encoding="utf-8-sig").splitlines()
    assert len(lines) == 4
    assert lines[0].startswith("Ligne;Nom")
    wizard.reject()


def test_going_back_keeps_the_column_mapping(qtbot: QtBot, window: QWidget, context: UiContext, source: Path) -> None:
    wizard = _open_wizard(qtbot, window, context, source)
    _choose_field(wizard, 0, "name")
    wizard.check_lines()
    context.runner.wait_idle()
    wizard.back.click()
    assert _get_step(wizard) == COLUMNS
    assert wizard.columns_step.mapping().keys[0] == "name"
    wizard.reject()


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("size", [(1366, 768), (900, 500)])
def test_every_step_is_named_and_nothing_is_cut(
    qtbot: QtBot,
    window: QWidget,
    context: UiContext,
    source: Path,
    app_theme: Theme,
    scheme: str,
    size: tuple[int, int],
) -> None:
    app_theme.choose(scheme=scheme)
    window.resize(*size)

    wizard = _open_wizard(qtbot, window, context, source)
    _choose_field(wizard, 0, "name")
    wizard.check_lines()
    context.runner.wait_idle()

    for step in (FILE, COLUMNS, REVIEW):
        wizard._show_step(step)
        QCoreApplication.processEvents()
        assert wizard.width() <= size[0]
        assert_accessible(wizard)
        assert_no_cut_text(wizard)
    wizard.reject()


def test_return_on_the_payment_question_imports_the_paid_column_as_payments(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    _call_dues(app)
    path = csv_file(tmp_path / "a.csv", (("Société", "Payé"), ("Les Roseaux", "oui"), ("Les Aulnes", "non")))
    wizard = _open_wizard(qtbot, window, context, path)
    question = wizard.review_step.question
    assert "un adhérent" in question.text.text()
    assert wizard.focusWidget() is question.buttons[True]

    qtbot.keyClick(question.buttons[True], Qt.Key.Key_Return)
    context.runner.wait_idle()
    assert not question.is_open
    assert wizard.focusWidget() is wizard.review_step.view
    assert "30,00" in wizard.review_step.model.shown_rows()[0].line.summary

    qtbot.keyClick(wizard.review_step.view, Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)
    context.runner.wait_idle()
    assert [row.name for row in app.dues.payments()] == ["Les Roseaux"]

    app.undo()
    assert app.dues.payments() == ()


def test_delete_on_the_payment_question_imports_no_payment(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    _call_dues(app)
    path = csv_file(tmp_path / "a.csv", (("Société", "Payé"), ("Les Roseaux", "oui"), ("Les Aulnes", "non")))
    wizard = _open_wizard(qtbot, window, context, path)
    qtbot.keyClick(wizard.review_step.question.buttons[True], Qt.Key.Key_Delete)
    context.runner.wait_idle()
    wizard.next.click()
    context.runner.wait_idle()
    assert app.dues.payments() == ()


def test_any_line_can_be_left_out(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    path = csv_file(tmp_path / "a.csv", (("Société", "Ville"), ("Les Roseaux", "Niort"), ("Les Aulnes", "Saintes")))
    wizard = _open_wizard(qtbot, window, context, path)

    # The key 2 chooses to leave the current line out.
    qtbot.keyClick(wizard.review_step.view, "2")
    context.runner.wait_idle()
    assert wizard.next.text() == "Importer 1 adhérent"
    wizard.next.click()
    context.runner.wait_idle()
    assert names(app) == ["Les Aulnes"]


def test_an_undecided_line_is_not_imported_and_a_notice_says_so(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "a.csv", (("Société", *ROWS[0][1:]), *ROWS[1:])))
    messages: list[str] = []
    monkeypatch.setattr(UiContext, "notify", lambda _context, text, **_options: messages.append(text))
    wizard.next.click()
    context.runner.wait_idle()
    assert names(app) == ["Menuiserie Océane"]
    assert messages == ["1 ligne « À choisir » n’est pas importée."]


def test_a_choice_made_with_a_french_keyboard_key_is_kept_after_closing_the_wizard(
    qtbot: QtBot, window: QWidget, context: UiContext, tmp_path: Path
) -> None:
    path = csv_file(tmp_path / "a.csv", (("Société", *ROWS[0][1:]), *ROWS[1:]))
    wizard = _open_wizard(qtbot, window, context, path)
    qtbot.waitUntil(wizard.isActiveWindow)

    # On a French keyboard, the key 2 types « é » unless Shift is held.
    QTest.simulateEvent(wizard.windowHandle(), True, Qt.Key.Key_Eacute, Qt.KeyboardModifier.NoModifier, "é", False)
    context.runner.wait_idle()
    wizard.reject()

    again = _open_wizard(qtbot, window, context, path)
    assert again.review_step.choices() == {3: MemberImportAction.CREATE}
    again.reject()


def test_a_line_read_as_a_title_can_be_made_a_member_with_one_key(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    rows = (("Nom", "Prénom", "Ville"), ("Adam", "Lucie", "Niort"), ("Duval", "", ""), ("Cler", "Tom", "Niort"))
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "a.csv", rows))
    wizard.review_step.view.select_id(3)

    # The key 1 chooses to create the line.
    qtbot.keyClick(wizard.review_step.view, "1")
    context.runner.wait_idle()
    wizard.next.click()
    context.runner.wait_idle()
    assert names(app) == ["Lucie Adam", "Tom Cler", "Duval"]


def test_a_column_is_mapped_to_an_existing_or_a_new_custom_field(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    app.members.save_custom_field(SaveCustomField(name="Taille du maillot"))
    rows = (("Société", "T-shirt", "Stand"), ("Les Roseaux", "M", "B12"))
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "a.csv", rows))
    assert "T-shirt, Stand" in wizard.review_step.notes.text.text()

    wizard.back.click()
    _choose_field(wizard, 1, "own:Taille du maillot")
    _choose_field(wizard, 2, "extra")
    for _step_left in (COLUMNS, REVIEW):
        wizard.next.click()
        context.runner.wait_idle()

    assert app.overview.rows()[0].extra == {"Taille du maillot": "M", "Stand": "B12"}
    assert [field.title for field in app.members.extra_fields()][-2:] == ["Taille du maillot", "Stand"]

    # The mapping is remembered for the next list with these headers.
    later = app.imports.read_source(csv_file(tmp_path / "b.csv", (rows[0], ("Les Aulnes", "L", "C3"))))
    assert later.mapping.custom_columns == {1: "Taille du maillot"}

    # Undoing the import removes the field that it created.
    app.undo()
    assert [field.title for field in app.members.extra_fields()][-1] == "Taille du maillot"


def test_nothing_is_imported_while_the_question_about_payments_waits(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    _call_dues(app)
    rows = (("Société", "Ville", "Payé"), ("Les Roseaux", "Niort", "oui"))
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "a.csv", rows))
    question = wizard.review_step.question
    year = app.association.period().label
    assert (
        question.source.text() == f"Total de 30,00\u00a0€ pour {year}, d’après ce qui est noté dans «\u00a0Payé\u00a0»."
    )

    wizard.review_step.view.setFocus()
    wizard.next.click()
    context.runner.wait_idle()
    assert wizard.isVisible()
    assert wizard.focusWidget() is question.buttons[True]
    wizard.reject()


def _call_dues(app: Application) -> None:
    """Import two members and call 30 € from each for the current season."""
    app.store.clock = FixedClock(datetime(2026, 3, 10, 10, tzinfo=UTC))  # from October on, the season is asked
    members = [("Les Roseaux",), ("Les Aulnes",)]
    path = csv_file(app.store.file.parent / "membres.csv", (("Société",), *members))  # type: ignore[union-attr]
    member_imports.import_file(app, path)

    category = app.members.categories()[0]
    line = ScaleLineRow(category_id=category.id, category=category.name, from_headcount=0, amount=Decimal(30))
    draft = app.dues.campaign_draft()
    scale = app.dues.save_scale(SaveScale(name="Tarifs", effective_on=draft.starts_on, lines=(line,)))
    app.dues.call_dues(copy_fields(CallDues, draft, scale_id=scale))


def test_return_presses_the_button_that_has_the_focus(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    dialog_titles: list[str] = []
    context.ask_open = lambda _parent, title, *_more: dialog_titles.append(title)
    wizard = _open_wizard(qtbot, window, context, None)
    qtbot.keyClick(wizard.file_step.button, Qt.Key.Key_Return)
    assert dialog_titles

    wizard.read(csv_file(tmp_path / "a.csv", (("Société", "Ville"), ("Les Roseaux", "Niort"))))
    context.runner.wait_idle()
    wizard.cancel_button.setFocus()
    qtbot.keyClick(wizard.cancel_button, Qt.Key.Key_Return)
    context.runner.wait_idle()
    assert not wizard.isVisible()
    assert names(app) == []


@pytest.mark.quick
def test_a_club_answers_about_rates_households_and_the_date_on_one_page(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat", actor="Camille", workstation="s"))
    club.store.clock = FixedClock(datetime(2026, 12, 29, 10, tzinfo=UTC))
    create_club(club, JUDO_RATES)
    context = make_context(window, app_theme, club)

    wizard = _open_wizard(qtbot, window, context, write_workbook(tmp_path / "judo.xlsx", JUDO))
    review = wizard.review_step
    assert [column.header for column in review.report.open_columns] == ["Cotis. 25/26", "Cotis. 26/27"]
    review.figures.choosers[12].choose("payment")
    context.runner.wait_idle()
    assert review.question.text.text() == "Les 6 paiements seront importés."
    assert [box.isChecked() for box in review.proposals.boxes.values()] == [True, True]
    assert_accessible(wizard)

    # A club is offered no field that concerns organisations.
    choices = wizard.columns_step.review.choosers[0]
    offered = " ".join(choices.itemText(index) for index in range(choices.count())).lower()
    assert not [word for word in ("organisation", "siret", "effectif", "collège", "facturation") if word in offered]

    # The import waits for the price of the unknown rate.
    wizard.next.click()
    assert "Baby judo" in wizard.problem.text.text()

    qtbot.keyClicks(review.rates.rows[0].amount, "80")
    roux_family, _petit_family = review.proposals.boxes.values()
    roux_family.click()
    review.question.paid_on.setText("01/12/2026")
    context.runner.wait_idle()
    wizard.next.click()
    context.runner.wait_idle()
    context.runner.close()

    payments = {payment.name: payment for payment in club.dues.payments()}
    assert (payments["Noé FAURE"].amount, payments["Noé FAURE"].paid_on.month) == (80, 12)
    assert [rate.name for rate in club.dues.rates()][-1] == "Baby judo"
    assert len(club.members.member(payments["Marc PETIT"].party_id).household) == 2
    assert not club.members.member(payments["Léo ROUX"].party_id).household
    club.close()


def test_only_unknown_values_are_asked_before_the_import(
    qtbot: QtBot, window: QWidget, context: UiContext, app: Application, tmp_path: Path
) -> None:
    rows = [("Nom", "Prénom", "Désinscrit"), ("Aubert", "Alice", "non"), ("Caron", "Chloé", "oui")]
    wizard = _open_wizard(
        qtbot, window, context, csv_file(tmp_path / "liste.csv", [*rows, ("Faure", "Fanny", "à voir")])
    )
    wizard.next.click()
    context.runner.wait_idle()
    assert names(app) == []
    assert len(wizard.review_step.values.choosers) == 1

    for chooser in wizard.review_step.values.choosers.values():
        chooser.setCurrentIndex(1)
    context.runner.wait_idle()

    wizard.next.click()
    context.runner.wait_idle()
    assert [len(app.members.member(row.id).consents) for row in app.overview.rows()] == [0, 1, 1]


def test_list_that_looks_like_a_statement_can_be_imported_anyway(
    qtbot: QtBot, window: QWidget, context: UiContext, tmp_path: Path
) -> None:
    file = csv_file(tmp_path / "a.csv", (("Date", "Nom", "Solde"), ("02/01/2026", "Tannerie du Port", "30")))
    wizard = _open_wizard(qtbot, window, context, file)
    assert "relevé" in wizard.suggestion.text.text()
    assert wizard.anyway_button.isVisible()
    assert_no_cut_text(wizard)
    wizard.anyway_button.click()
    context.runner.wait_idle()
    assert [row.line.name for row in wizard.review_step.model.rows] == ["Tannerie du Port"]
    assert not wizard.suggestion.isVisible()
    wizard.reject()


def test_a_list_paid_last_season_waits_for_its_season_and_enrols_for_that_one_alone(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat", actor="Camille", workstation="s"))
    club.store.clock = FixedClock(datetime(2026, 9, 10, 10, tzinfo=UTC))
    create_club(club)
    member_imports.import_file(
        club, csv_file(tmp_path / "a.csv", [("Nom", "Prénom", "Tarif"), ("Noel", "Bea", "Normal")])
    )
    club.store.clock = FixedClock(datetime(2027, 10, 10, 10, tzinfo=UTC))

    context = make_context(window, app_theme, club)
    rows = [("Nom", "Prénom", "Tarif", "Payé", "Date de paiement"), ("Roux", "Léa", "Réduit", "25", "14/09/2026")]
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "b.csv", rows))
    wizard.review_step.findChild(ImportDuesPrompt).buttons[True].click()
    context.runner.wait_idle()
    wizard.next.click()
    assert "saison" in wizard.problem.text.text()

    wizard.review_step.season.kind.answer.set_value("enrolments 2026")
    context.runner.wait_idle()
    wizard.next.click()
    context.runner.wait_idle()

    assert [club.dues.season_totals(year).asked for year in (2026, 2027)] == [40 + 25, 0]
    club.close()


def test_the_date_of_undated_payments_is_empty_and_required_while_an_ended_season_is_chosen(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat", actor="Camille", workstation="s"))
    club.store.clock = FixedClock(datetime(2026, 9, 10, 10, tzinfo=UTC))
    create_club(club)
    member_imports.import_file(
        club, csv_file(tmp_path / "a.csv", [("Nom", "Prénom", "Tarif"), ("Noel", "Bea", "Normal")])
    )
    club.store.clock = FixedClock(datetime(2027, 9, 20, 10, tzinfo=UTC))

    context = make_context(window, app_theme, club)
    rows = [("Nom", "Prénom", "Tarif", "Payé 2026-2027"), ("Roux", "Léa", "Réduit", "25")]
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "b.csv", rows))
    prompt = wizard.review_step.question
    prompt.buttons[True].click()
    context.runner.wait_idle()

    wizard.review_step.season.kind.answer.set_value("enrolments 2026")
    context.runner.wait_idle()
    assert prompt.paid_on.text() == ""
    assert "2026-2027, car elle décide de leur exercice" in prompt.date_hint.text()
    assert_no_cut_text(wizard)

    # Without its year, the date would be that of this month.
    prompt.paid_on.setText("15/09")
    wizard.next.click()
    context.runner.wait_idle()
    assert "année" in wizard.problem.text.text()

    prompt.paid_on.setText("15/09/2026")
    wizard.next.click()
    context.runner.wait_idle()
    context.runner.close()

    assert [payment.paid_on.isoformat() for payment in club.dues.payments()] == ["2026-09-15"]
    club.close()


@pytest.mark.parametrize(("year", "expected"), [(2026, {2026: 190}), (2027, {2026: 25, 2027: 190})])
def test_a_list_in_june_asks_its_season_the_price_of_an_activity_and_about_a_paid_due(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path, year: int, expected: dict[int, int]
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat", actor="Camille", workstation="s"))
    club.store.clock = FixedClock(datetime(2027, 6, 21, 10, tzinfo=UTC))
    create_club(club)
    rows = [("Nom", "Prénom", "Tarif", "Payé"), ("Roux", "Léa", "Réduit", "25")]
    member_imports.import_file(club, csv_file(tmp_path / "a.csv", rows))

    context = make_context(window, app_theme, club)
    rows = [("Nom", "Prénom", "Tarif", "Activités"), ("Roux", "Léa", "Normal", "Piano")]
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "b.csv", rows))
    questions = wizard.review_step.season

    # The import waits for the season, then for the price of the new activity.
    wizard.next.click()
    assert "saison" in wizard.problem.text.text()

    questions.kind.answer.set_value(f"enrolments {year}")
    wizard.next.click()
    assert "Piano" in wizard.problem.text.text()
    assert "0 si c’est gratuit" in wizard.problem.text.text()

    wizard.review_step.rates.rows[0].amount.setText("150")
    context.runner.wait_idle()

    # Only in the current season would the list change a due that is already paid.
    assert ("190,00" in questions.protected.text.text()) is (year == 2026)
    assert_accessible(wizard)

    # Nothing tells whether the list or the due is right, so no answer is proposed.
    wizard.review_step.owing.everybody.answer.set_value(True)
    assert ("dès cette saison" in wizard.review_step.focus_problem()) is (year == 2026)
    questions.protected.answer.set_value(year == 2026)
    context.runner.wait_idle()
    wizard.next.click()
    context.runner.wait_idle()
    context.runner.close()

    with club.store.read() as unit:
        assert {due.year: due.amount for due in load_called_dues(unit.session, [2026, 2027]).values()} == expected
    club.close()


def test_a_list_that_only_refunds_an_order_can_be_imported(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat", actor="Camille", workstation="s"))
    rate = next(iter(create_club(club)))
    order = SampleOrder(9001, club.today, "Sophie Roux", [OrderedMember("Chloé Petit", rate, 20)])
    import_members_list(club, build_members_list(order))
    file = tmp_path / "export.csv"
    file.write_bytes(build_members_list(order._replace(status="Remboursé")))
    context = make_context(window, app_theme, club)

    try:
        wizard = _open_wizard(qtbot, window, context, file)
        assert wizard.next.text() == "Importer les commandes"
        wizard.next.click()
        context.runner.wait_idle()
        assert not any(account.closing for account in club.ledger.report().accounts)
    finally:
        context.runner.close()
        club.close()


def test_the_proposed_price_of_a_new_activity_keeps_its_order_free_of_warnings(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat", actor="Camille", workstation="s"))
    create_club(club)
    member = OrderedMember("Anne Blanc", "Normal", 40, options={"Piano": 30})
    file = tmp_path / "export.csv"
    file.write_bytes(build_members_list(SampleOrder(9001, club.today, member.name, [member])))
    context = make_context(window, app_theme, club)

    try:
        wizard = _open_wizard(qtbot, window, context, file)
        context.runner.wait_idle()
        assert wizard.review_step.report.lines[0].warnings == ()
        wizard.review_step.payments.instalments.set_value(False)
        wizard.next.click()
        context.runner.wait_idle()
    finally:
        context.runner.close()
        club.close()


def test_a_low_order_becomes_the_price_when_the_user_says_so(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat", actor="Camille", workstation="s"))
    create_club(club)
    members = [OrderedMember("Anne Blanc", "Normal", 5), OrderedMember("Anne Blanc", "Yoga", 180)]
    file = tmp_path / "export.csv"
    file.write_bytes(build_members_list(SampleOrder(9001, club.today, "Anne Blanc", members)))
    context = make_context(window, app_theme, club)

    try:
        wizard = _open_wizard(qtbot, window, context, file)
        context.runner.wait_idle()
        wizard.review_step.payments.instalments.set_value(False)
        context.runner.wait_idle()
        wizard.next.click()
        context.runner.wait_idle()
        assert not club.dues.payments()  # no answer is proposed

        wizard.review_step.deposits.fields["Normal"].set_value(True)
        context.runner.wait_idle()
        wizard.next.click()
        context.runner.wait_idle()
        assert club.dues.debts() == ()
        assert [payment.credit for payment in club.dues.payments()] == [0]
    finally:
        context.runner.close()
        club.close()


@pytest.fixture
def club_context(window: QWidget, app_theme: Theme, tmp_path: Path) -> Iterator[UiContext]:
    club = Application(Store.create(tmp_path / "club.secretariat", actor="Camille", workstation="s"))
    club.store.clock = FixedClock(datetime(2027, 1, 2, 10, tzinfo=UTC))
    create_club(club, (Rate(name="Adulte", amount=Decimal(80)), Rate(name="Jeune", amount=Decimal(50))))
    ui_context = make_context(window, app_theme, club)
    yield ui_context
    ui_context.runner.close()
    club.close()


def _read_totals(wizard: MemberImportWizard) -> str:
    wizard.context.runner.wait_idle()
    QCoreApplication.processEvents()
    return " ".join(wizard.review_step.totals.text().split())


def test_a_list_of_instalments_counts_and_shows_payments(qtbot, window, club_context, tmp_path) -> None:
    rows = [
        ("Date", "Nom", "Prénom", "Montant payé"),
        *((f"02/{month}/2026", "Roy", "Anne", "40") for month in (10, 11)),
    ]
    wizard = _open_wizard(qtbot, window, club_context, csv_file(tmp_path / "paiements.csv", rows))

    assert wizard.next.text() == "Importer 2 paiements"
    assert [format_line_outcome(row.line) for row in wizard.review_step.model.rows] == ["À créer", "Paiement"]
    wizard.reject()


def test_a_list_without_payments_asks_who_still_owes(qtbot: QtBot, window: QWidget, club_context: UiContext) -> None:
    wizard = _open_wizard(qtbot, window, club_context, PAHEKO_MEMBERS)
    review = wizard.review_step
    review.default_rate.choice.answer.set_value("Adulte")
    assert _read_totals(wizard) == "62 adhérents · 4 960,00 € demandés · 0,00 € reçus"
    wizard.next.click()
    assert "doit encore" in wizard.problem.text.text()

    review.owing.everybody.answer.set_value(False)
    next(iter(review.owing.boxes.values())).click()
    assert _read_totals(wizard) == "62 adhérents · 80,00 € demandés · 0,00 € reçus"
    assert_accessible(wizard)

    # The ticks outlive closing the dialog.
    wizard.reject()
    wizard = _open_wizard(qtbot, window, club_context, PAHEKO_MEMBERS)
    wizard.review_step.default_rate.choice.answer.set_value("Adulte")
    assert _read_totals(wizard) == "62 adhérents · 80,00 € demandés · 0,00 € reçus"
    wizard.review_step.switch.click()
    assert wizard.review_step.view.isVisible()
    wizard.next.click()
    club_context.runner.wait_idle()
    assert [(due.name, due.balance) for due in club_context.opened.dues.debts()] == [("Agnès Arnaud", 80)]


def test_the_totals_follow_a_skipped_line(
    qtbot: QtBot, window: QWidget, club_context: UiContext, tmp_path: Path
) -> None:
    rows = (("Nom", "Prénom", "Tarif", "Payé"), ("Roux", "Léa", "Jeune", "50"), ("Blanc", "Luc", "Adulte", "40"))
    wizard = _open_wizard(qtbot, window, club_context, csv_file(tmp_path / "liste.csv", rows))
    assert _read_totals(wizard) == "2 adhérents · 130,00 € demandés · 90,00 € reçus"
    assert not wizard.review_step.owing.isVisible()

    # The second card leaves the current line out.
    wizard.review_step.panel.cards[1].click()
    assert _read_totals(wizard) == "1 adhérent · 80,00 € demandés · 40,00 € reçus"
    wizard.reject()


@pytest.mark.gate
def test_new_club_imports_its_workbook_with_the_proposed_answers(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat"))
    create_club(club, ())
    context = make_context(window, app_theme, club)
    wizard = _open_wizard(qtbot, window, context, GYM)
    assert [box.text().split()[0] for box in wizard.review_step.columns.boxes.values() if box.isChecked()] == ["Cours"]

    wizard.next.click()
    context.runner.wait_idle()
    assert sum(payment.amount for payment in club.dues.payments()) == Decimal("11302.50")
    assert sum(row.asked for row in club.dues.season_list(2026).rows) == Decimal("15372.50")
    context.runner.close()
    club.close_without_backup()


def test_amount_that_may_be_due_or_paid_waits_for_an_answer(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat"))
    create_club(club)
    context = make_context(window, app_theme, club)
    wizard = _open_wizard(
        qtbot, window, context, write_workbook(tmp_path / "a.xlsx", "Nom|Prénom|Cotisation\nRoy|Eva|40")
    )
    wizard.next.click()
    context.runner.wait_idle()
    assert names(club) == []

    for _choice in ("due", "paid"):
        QTest.keyClick(wizard.review_step.figures.choosers[2], Qt.Key.Key_Down)
    context.runner.wait_idle()
    wizard.review_step.default_rate.choice.answer.set_value("Normal")
    wizard.next.click()
    context.runner.wait_idle()
    assert [payment.amount for payment in club.dues.payments()] == [40]
    context.runner.close()
    club.close_without_backup()


def test_list_that_seems_to_hold_payments_waits_for_its_kind(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat"))
    create_club(club)
    context = make_context(window, app_theme, club)
    path = write_workbook(tmp_path / "a.xlsx", "Date|Nom|Prénom|Montant|Mode\n12/09/2026|Roy|Eva|10|Espèces")
    wizard = _open_wizard(qtbot, window, context, path)
    wizard.next.click()
    context.runner.wait_idle()
    assert names(club) == []

    wizard.review_step.season.kind.answer.set_value("payments")
    context.runner.wait_idle()
    assert wizard.review_step.season.kind.answer.currentText() == "Paiements 2026-2027"
    wizard.review_step.default_rate.choice.answer.set_value("Normal")
    wizard.next.click()
    context.runner.wait_idle()
    assert [payment.amount for payment in club.dues.payments()] == [10]
    context.runner.close()
    club.close_without_backup()


def test_sheets_of_classes_are_read_together_on_request(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path
) -> None:
    clock = FixedClock(datetime(2027, 1, 3, 12, tzinfo=UTC))
    club = Application(Store.create(tmp_path / "club.secretariat", clock=clock))
    create_club(club, ())
    context = make_context(window, app_theme, club)

    # One click reads all the sheets, and a second returns to one. The later imports change no total.
    for clicks, count in ((1, 32), (1, 32), (2, 14)):
        wizard = _open_wizard(qtbot, window, context, GYM.with_name("yoga.xlsx"))
        assert _read_totals(wizard).startswith("14 adhérents")
        for _click in range(clicks):
            wizard.review_step.sheets_button.click()
            context.runner.wait_idle()
        for column in wizard.review_step.report.open_columns:
            wizard.review_step.figures.choosers[column.position].choose("instalment")
        assert _read_totals(wizard).startswith(f"{count} adhérents")

        wizard.next.click()
        context.runner.wait_idle()
        wizard.reject()
        assert sum(row.asked for row in club.dues.season_list(2026).rows) == 6935
        assert sum(payment.amount for payment in club.dues.payments()) == 6070
        assert sorted(due.balance for due in club.dues.debts()) == [25, 65, 65, 100, 130, 130, 130, 220]
    context.runner.close()
    club.close_without_backup()


def test_a_payment_left_out_is_named_before_and_after_the_import(
    qtbot: QtBot, window: QWidget, app_theme: Theme, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    club = Application(Store.create(tmp_path / "club.secretariat", actor="Camille", workstation="s"))
    create_club(club)
    context = make_context(window, app_theme, club)
    line = ("Roux", "Léa", "Réduit", "10", "14/09/2026", "Espèces")
    rows = [("Nom", "Prénom", "Tarif", "Montant payé", "Date de paiement", "Mode de paiement"), line, line]

    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "a.csv", rows))
    warning = wizard.review_step.total_warning.text()
    assert " ".join(warning.split()) == "1 paiement de 10,00 € n’est pas importé : ligne 3 (Léa Roux, 10,00 €)."

    messages: list[str] = []
    monkeypatch.setattr(UiContext, "notify", lambda _context, text, **_options: messages.append(text))
    (question,) = wizard.review_step.form_questions.rows.values()
    wizard.next.click()
    context.runner.wait_idle()
    assert wizard.focusWidget() is question.answer
    assert question.answer.isVisible()
    assert any("Répondez d’abord" in text.text() for text in wizard.problem.findChildren(QLabel))
    assert not messages

    question.answer.set_value(False)
    context.runner.wait_idle()
    wizard.next.click()
    context.runner.wait_idle()
    assert messages == [warning]
    context.runner.close()
    club.close_without_backup()


def test_choosing_an_encoding_in_the_preview_reads_the_list_again(
    qtbot: QtBot, window: QWidget, context: UiContext, tmp_path: Path
) -> None:
    file = tmp_path / "liste.csv"
    file.write_bytes(b"Raison sociale;Ville\nCaf\x8e du port;Niort\n")
    wizard = _open_wizard(qtbot, window, context, file)
    field = wizard.review_step.encoding

    for encoding, name in (("cp850", "CafÄ du port"), ("mac-roman", "Café du port")):
        field.set_value(encoding)
        field.activated.emit(field.currentIndex())
        context.runner.wait_idle()
        assert [line.name for line in wizard.review_step.report.lines] == [name]
        assert field.isVisible()
    wizard.reject()


def test_a_list_without_rates_asks_for_that_of_its_newcomers(
    qtbot: QtBot, window: QWidget, context: UiContext, tmp_path: Path
) -> None:
    app = context.opened
    for name, amount in (("Adulte", 60), ("Enfant", 40)):
        app.dues.add_rate(Rate(name=name, amount=Decimal(amount)), None)
    rows = (("Nom", "Prénom", "Statut"), ("Roy", "Anne", ""), ("Sol", "Tom", ""), ("Blin", "Luc", "Démissionnaire"))
    wizard = _open_wizard(qtbot, window, context, csv_file(tmp_path / "liste.csv", rows))

    wizard.next.click()
    context.runner.wait_idle()
    assert wizard.isVisible()
    question = wizard.review_step.default_rate.choice
    assert "2 nouveaux" in question.text.text()
    assert_accessible(wizard)
    assert_no_cut_text(wizard)

    question.answer.set_value("Enfant")
    wizard.next.click()
    context.runner.wait_idle()
    assert not wizard.isVisible()
    assert [row.category for row in app.overview.rows() if "Blin" not in row.name] == ["Enfant", "Enfant"]
