"""Test what each section of the settings saves and refuses, on a real association."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import QCoreApplication, Qt
from PySide6.QtGui import QColor, QImage
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QCheckBox, QComboBox, QLineEdit, QPushButton, QWidget
from pytestqt.qtbot import QtBot

from secretariat.db.errors import UndoConflictError
from secretariat.features.association.rules import (
    MeetingKind,
)
from secretariat.features.association.ui.identity_settings import IdentitySection
from secretariat.features.committees.ui.signature_settings import SignaturesSection
from secretariat.features.meetings.documents.sample_convocation import build_sample_convocation_values
from secretariat.features.meetings.text.letter_templates import MERGE_FIELDS
from secretariat.features.meetings.ui.statutes.other_rules_form import StatutesSection
from secretariat.features.members.commands import EditMember, SaveCollege
from secretariat.features.members.ui.category_settings import CategoriesSection, MemberCategoryCard
from secretariat.shell.ui.delete_demo import delete_demonstration
from secretariat.shell.ui.main_window import MainWindow
from secretariat.shell.ui.settings.backups import BackupsSection
from secretariat.shell.ui.settings.dialog import SettingsDialog, list_sections
from secretariat.shell.ui.settings.undo_history import HistorySection
from secretariat.shell.ui.settings.workstation import WorkstationSection
from secretariat.shell.ui.welcome_page import WelcomePage
from secretariat.ui.kit.settings_card import RecordEditCard
from tests.helpers.pdf.logos import draw_noise
from tests.helpers.ui.layout_checks import assert_no_cut_text
from tests.helpers.ui.screens_steps import walk
from tests.helpers.ui.windows import settle, until

pytestmark = pytest.mark.leaves_home


@pytest.fixture
def settings(demo_window: MainWindow) -> Iterator[SettingsDialog]:
    dialog = demo_window.show_settings("seat")
    settle(demo_window)
    yield dialog
    for open_dialog in demo_window.findChildren(SettingsDialog):
        open_dialog.close()
    QCoreApplication.processEvents()


def _open_section(settings: SettingsDialog, window: MainWindow, key: str) -> Any:
    settings.choose(key)
    settle(window)
    return settings.section(key)


@pytest.mark.parametrize("size", [(1366, 768), (1366, 688), (900, 500)])
def test_every_section_fits_the_window_and_is_accessible(
    either_demonstration: MainWindow, size: tuple[int, int]
) -> None:
    window = either_demonstration
    window.resize(*size)
    cut_texts = []
    for section in list_sections(window, window.context):
        dialog = window.show_settings(section.key)
        walk(window)
        assert_no_cut_text(dialog)
        cut_texts += [f"{section.key}: {text}" for text in _iter_cut_field_texts(dialog)]
        dialog.close()
    assert not cut_texts, "\n".join(cut_texts)


def _iter_cut_field_texts(dialog: QWidget) -> Iterator[str]:
    """Yield the placeholders and the selected choices that are wider than their field."""
    for field in filter(QWidget.isVisible, dialog.findChildren(QWidget)):
        if isinstance(field, QComboBox):
            text = field.currentText()
            padding = 36  # with the arrow
        elif isinstance(field, QLineEdit):
            text = field.placeholderText()
            padding = 20
        else:
            continue
        if field.fontMetrics().horizontalAdvance(text) > field.width() - padding:
            yield text


def test_five_sections_are_listed_until_the_others_are_asked_for(settings: SettingsDialog) -> None:
    def list_titles() -> list[str]:
        return [entry.text() for entry in settings.nav.findChildren(QPushButton) if entry.isVisible()]

    essentials = ["Cet ordinateur", "Association", "Logo et signatures", "Compte d’envoi", "Sauvegardes"]
    assert list_titles() == [*essentials, "Autres réglages"]

    settings.more_button.click()
    assert list_titles()[:6] == [*essentials, "Fonctionnalités"]


def test_without_an_association_only_the_workstation_section_is_shown(window: MainWindow) -> None:
    dialog = window.show_settings("statutes")
    assert isinstance(dialog.section("seat"), WorkstationSection)
    dialog.close()


def test_showing_the_settings_again_changes_the_section_of_the_open_dialog(
    demo_window: MainWindow, settings: SettingsDialog
) -> None:
    assert demo_window.show_settings("history") is settings
    settle(demo_window)
    assert isinstance(settings.stack.currentWidget(), HistorySection)


def test_new_user_name_is_recorded_with_the_next_action(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: WorkstationSection = _open_section(settings, demo_window, "seat")
    section.actor.setText("Léa Ursin")
    section.actor.editingFinished.emit()

    app = demo_window.context.app
    assert app is not None
    app.members.save_college(SaveCollege(name="Nouveau"))
    assert app.history(limit=1)[0].actor == "Léa Ursin"
    settle(demo_window)


def test_the_identity_is_recorded(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: IdentitySection = _open_section(settings, demo_window, "association")
    section.form.restore_draft({"short_name": "ARN", "email": "bonjour@arvenne.fr", "iban": ""})
    section.save()
    settle(demo_window)

    app = demo_window.context.app
    assert app is not None
    detail = app.association.detail()
    assert (detail.short_name, detail.email) == ("ARN", "bonjour@arvenne.fr")


def test_a_new_enrolment_link_needs_its_season(demo_window: MainWindow, settings: SettingsDialog, qtbot: QtBot) -> None:
    section: IdentitySection = _open_section(settings, demo_window, "association")
    association = demo_window.context.opened.association
    year = association.period().year
    section.link_season.set_value(year)
    qtbot.keyClicks(section.form.fields["enrolment_url"].control, "https://example.org/adhesion")
    section.save()
    settle(demo_window)
    assert section.form.invalid_keys() == ("enrolment_url_year",)

    section.link_season.set_value(year + 1)
    section.save()
    settle(demo_window)
    assert [bool(association.detail().get_enrolment_url(asked)) for asked in (year, year + 1)] == [False, True]


def test_invalid_siret_is_reported_beside_its_field(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: IdentitySection = _open_section(settings, demo_window, "association")
    section.form.restore_draft({"siret": "812 345 678 00011"})
    section.save()
    settle(demo_window)
    assert section.form.invalid_keys() == ("siret",)
    assert section.form.fields["siret"].message


def test_the_currency_cannot_change_once_amounts_exist(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: IdentitySection = _open_section(settings, demo_window, "association")
    section.form.restore_draft({"currency": "XPF"})
    section.save()
    settle(demo_window)
    assert section.strip.isVisible()

    app = demo_window.context.app
    assert app is not None
    assert app.association.detail().currency == "EUR"


def test_only_the_changed_rules_are_saved_as_one_action(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: StatutesSection = _open_section(settings, demo_window, "statutes")
    app = demo_window.context.opened
    before = app.association.statute_rows()

    section.kind.set_value(MeetingKind.MIXED)
    assert section.form is not None
    section.form.restore_draft({"quorum": "2/3", "quorum:article": "99", "max_proxies": "none", "casting_vote": False})
    section.save()
    settle(demo_window)

    changed = {rule.name: rule for rule in app.association.statute_rows() if rule not in before}
    values = {name: rule.value for name, rule in changed.items()}
    assert values == {"quorum": "2/3", "max_proxies": None, "casting_vote": False}
    assert changed["quorum"].article == "99"
    assert app.association.statutes(MeetingKind.MIXED, app.today).max_proxies is None

    app.undo()
    assert app.association.statutes(MeetingKind.MIXED, app.today).max_proxies is not None
    settle(demo_window)


def _type_new_rule_value(window: MainWindow) -> SettingsDialog:
    """Open the statutes, and type another article and number of days for the documents without saving."""
    dialog = window.show_settings("statutes")
    settle(window)
    section: StatutesSection = _open_section(dialog, window, "statutes")
    assert window.context.drafts.names() == ()

    _append_text(section, "documents_days:article", "9 bis")
    _append_text(section, "documents_days", "0")  # 15 becomes 150
    return dialog


def _check_rule_draft_returns_and_is_saved(demo_window: MainWindow, dialog: SettingsDialog) -> None:
    section = _open_section(dialog, demo_window, "statutes")
    form = section.form
    assert form is not None
    assert _read_article(section).endswith(" bis")
    assert form.value("effective_on") is None

    # The draft is saved once it has a date, and applies only from that day.
    form.restore_draft({"effective_on": f"{demo_window.context.today():%d/%m/%Y}"})
    days = form.value("documents_days")
    since = form.value("effective_on")
    assert days == 150
    section.save()
    settle(demo_window)

    app = demo_window.context.app
    assert app is not None
    assert app.association.statutes(MeetingKind.ORDINARY, since).documents_days == days
    assert app.association.statutes(MeetingKind.ORDINARY, since - timedelta(days=1)).documents_days == 15
    assert demo_window.context.drafts.names() == ()
    dialog.close()


def test_a_typed_rule_comes_back_as_a_draft_after_another_kind_of_meeting(demo_window: MainWindow) -> None:
    dialog = _type_new_rule_value(demo_window)
    section = dialog.section("statutes")
    assert isinstance(section, StatutesSection)

    section.kind.set_value(MeetingKind.EXTRAORDINARY)
    assert not _read_article(section).endswith(" bis")
    section.kind.set_value(MeetingKind.ORDINARY)

    _check_rule_draft_returns_and_is_saved(demo_window, dialog)


def test_a_typed_rule_comes_back_as_a_draft_after_another_section(demo_window: MainWindow) -> None:
    dialog = _type_new_rule_value(demo_window)
    _open_section(dialog, demo_window, "history")
    _check_rule_draft_returns_and_is_saved(demo_window, dialog)


def test_a_typed_rule_comes_back_as_a_draft_after_the_settings_are_closed(demo_window: MainWindow) -> None:
    _type_new_rule_value(demo_window).close()
    reopened = demo_window.show_settings("statutes")
    _check_rule_draft_returns_and_is_saved(demo_window, reopened)


def _read_article(section: StatutesSection) -> str:
    assert section.form is not None
    return str(section.form.value("documents_days:article"))


def test_a_number_out_of_bounds_is_refused_in_its_field(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: StatutesSection = _open_section(settings, demo_window, "statutes")
    form = section.form
    assert form is not None
    form.restore_draft({"documents_days": "999"})
    section.save()
    assert form.invalid_keys() == ("documents_days",)


def test_category_is_added_beside_those_in_use(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: CategoriesSection = _open_section(settings, demo_window, "categories")
    section.add_category.click()
    section.categories.cards[-1].form.set_values({"name": "Bienfaiteurs"})
    section.categories.cards[-1].save()
    settle(demo_window)

    app = demo_window.context.app
    assert app is not None
    rows = {category.name: category for category in app.members.categories()}
    assert "Bienfaiteurs" in rows
    assert any(category.used_count for category in rows.values())


def test_category_card_shows_the_former_name_when_it_is_kept(demo_window: MainWindow, settings: SettingsDialog) -> None:
    demo_window.context.choose = lambda _parent, _question: False
    section: CategoriesSection = _open_section(settings, demo_window, "categories")
    card = section.categories.cards[0]

    _append_text(card, "name", " A")
    card.save()
    settle(demo_window)

    assert section.categories.cards[0].form.values()["name"] == card.record.name


def test_a_logo_above_two_megabytes_is_accepted_and_a_click_chooses_the_colour(
    demo_window: MainWindow, settings: SettingsDialog, home: Path
) -> None:
    draw_noise("RGB", (1000, 800)).save(home / "logo.png")
    assert (home / "logo.png").stat().st_size > 2_000_000
    demo_window.context.ask_open = lambda *_given: home / "logo.png"
    association = demo_window.context.opened.association

    section: SignaturesSection = _open_section(settings, demo_window, "signatories")
    section.logo.choose_button.click()
    settle(demo_window)
    assert association.logo() is not None

    swatch = section.colour.usual_swatches[-1]
    swatch.click()
    settle(demo_window)
    assert (association.detail().colour, swatch.isChecked()) == (swatch.colour, True)


def test_small_logo_is_saved_with_a_warning(demo_window: MainWindow, settings: SettingsDialog, home: Path) -> None:
    image = QImage(40, 20, QImage.Format.Format_RGB32)
    image.fill(QColor("white"))
    image.save(str(home / "logo.png"))

    section: SignaturesSection = _open_section(settings, demo_window, "signatories")
    section.logo.chosen.emit((home / "logo.png").read_bytes())
    settle(demo_window)

    app = demo_window.context.app
    assert app is not None
    assert app.association.logo() is not None
    assert section.small_logo_warning.isVisibleTo(section)
    assert "40 × 20 pixels" in section.small_logo_warning.text()


def test_a_director_is_added_and_is_a_usual_signer_only_once_ticked(
    demo_window: MainWindow, settings: SettingsDialog
) -> None:
    section: SignaturesSection = _open_section(settings, demo_window, "signatories")
    section.add_button.click()
    settle(demo_window)
    dialog = QApplication.activeModalWidget()
    dialog.form.set_values({"person": "Zoé Quillec", "title": "Directrice"})
    dialog.submit()
    settle(demo_window)

    director = demo_window.context.opened.association.signers()[-1]
    assert (director.name, director.title, director.is_usual) == ("Zoé Quillec", "Directrice", False)

    *_others, usual = section.findChildren(QCheckBox)
    usual.click()
    settle(demo_window)
    assert demo_window.context.opened.association.signers()[-1].is_usual


def test_the_offices_that_usually_sign_follow_their_boxes(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: SignaturesSection = _open_section(settings, demo_window, "signatories")
    ticked = {office for office, box in section.office_boxes.items() if box.isChecked()}
    assert ticked

    for box in section.office_boxes.values():
        box.click()
        settle(demo_window)

    assert set(demo_window.context.opened.association.signing_offices()) == set(section.office_boxes) - ticked


def test_saving_a_card_keeps_what_is_typed_in_another(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: CategoriesSection = _open_section(settings, demo_window, "categories")
    for name in ("Bienfaiteurs", "Mécènes"):
        section.categories.add()
        section.categories.cards[-1].form.set_values({"name": name})

    *_others, first, second = section.categories.cards
    _append_text(second, "name", " typed")
    first.save()
    settle(demo_window)
    assert second in section.categories.cards
    assert second.form.value("name") == "Mécènes typed"

    second.save()
    settle(demo_window)
    assert demo_window.context.drafts.names() == ()


def _append_text(card: RecordEditCard | StatutesSection, key: str, text: str) -> None:
    assert card.form is not None
    control = card.form.fields[key].control
    assert isinstance(control, QLineEdit)
    control.end(False)
    QTest.keyClicks(control, text)


def test_tab_order_is_kept_after_a_card_is_saved(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: CategoriesSection = _open_section(settings, demo_window, "categories")
    first, second, *_others = section.categories.cards

    _append_text(first, "name", " A")
    first.save()
    settle(demo_window)
    assert section.categories.cards[0] is not first
    assert section.categories.cards[1] is second

    widget: QWidget | None = section.categories.cards[0].form.fields["name"].control
    visited = []
    while widget is not None and widget is not second.form.fields["name"].control:
        visited.append(widget)
        widget = widget.nextInFocusChain()
        assert widget is not visited[0]

    assert section.categories.cards[0].form.fields["votes"].control in visited
    assert settings.close_button not in visited


def _type_in_cards(demo_window: MainWindow) -> SettingsDialog:
    """Type in two categories and a college without saving."""
    dialog = demo_window.show_settings("categories")
    settle(demo_window)
    section: CategoriesSection = _open_section(dialog, demo_window, "categories")
    _append_text(section.categories.cards[0], "name", " bis")
    section.colleges.cards[0].form.fields["weight"].control.setFocus()
    _append_text(section.colleges.cards[0], "weight", "1/2")
    section.add_category.click()
    _append_text(section.categories.cards[-1], "name", "Bienfaiteurs")
    added = section.categories.cards[-1]
    assert isinstance(added, MemberCategoryCard)
    added.is_honorary.click()

    _open_section(dialog, demo_window, "signatories")
    return dialog


def _check_card_drafts_return_until_saved(demo_window: MainWindow, dialog: SettingsDialog) -> None:
    section = _open_section(dialog, demo_window, "categories")
    assert section.categories.cards[0].form.value("name").endswith(" bis")
    assert section.colleges.cards[0].form.value("weight").endswith("1/2")
    added = section.categories.cards[-1]
    assert isinstance(added, MemberCategoryCard)
    assert added.form.value("name") == "Bienfaiteurs"
    assert added.is_honorary.isChecked()

    # Saving the cards drops their drafts.
    demo_window.context.choose = lambda _parent, question: question.alternative == "Renommer partout"
    for edited_card in (added, section.categories.cards[0]):
        edited_card.save()
        settle(demo_window)

    app = demo_window.context.app
    assert app is not None
    names = [category.name for category in app.members.categories()]
    assert names[0].endswith(" bis")
    assert names[-1] == "Bienfaiteurs"
    assert not [name for name in demo_window.context.drafts.names() if name.startswith("category")]
    dialog.close()


def test_what_is_typed_in_a_card_comes_back_as_a_draft_after_another_section(demo_window: MainWindow) -> None:
    dialog = _type_in_cards(demo_window)
    _check_card_drafts_return_until_saved(demo_window, dialog)


def test_what_is_typed_in_a_card_comes_back_as_a_draft_after_the_settings_are_closed(demo_window: MainWindow) -> None:
    _type_in_cards(demo_window).close()
    reopened = demo_window.show_settings("signatories")
    _check_card_drafts_return_until_saved(demo_window, reopened)


def test_removed_new_card_leaves_no_draft(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: CategoriesSection = _open_section(settings, demo_window, "categories")
    count = len(section.categories.cards)

    section.categories.add()
    _append_text(section.categories.cards[-1], "name", "Paul Roux")
    section.categories.cards[-1].remove()
    settle(demo_window)

    assert len(section.categories.cards) == count
    assert demo_window.context.drafts.names() == ()


def test_a_card_typed_back_as_it_was_leaves_no_draft(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: CategoriesSection = _open_section(settings, demo_window, "categories")
    card = section.categories.cards[0]
    _append_text(card, "name", "x")
    assert len(demo_window.context.drafts.names()) == 1
    assert not card.draft.isHidden()

    QTest.keyClick(card.form.fields["name"].control, Qt.Key.Key_Backspace)
    assert demo_window.context.drafts.names() == ()
    assert card.draft.isHidden()


def test_logo_that_is_not_an_image_is_refused(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: SignaturesSection = _open_section(settings, demo_window, "signatories")
    section.logo.chosen.emit(b"hello")
    settle(demo_window)
    assert section.strip.isVisible()


def test_truncated_logo_is_refused_and_the_complete_one_is_saved(
    demo_window: MainWindow, settings: SettingsDialog, home: Path
) -> None:
    image = QImage(700, 300, QImage.Format.Format_RGB32)
    image.fill(QColor("white"))
    image.save(str(home / "logo.png"))
    content = (home / "logo.png").read_bytes()

    section: SignaturesSection = _open_section(settings, demo_window, "signatories")
    section.logo.chosen.emit(content[: len(content) // 2])
    settle(demo_window)
    assert section.strip.isVisible()
    assert demo_window.context.app is not None
    assert demo_window.context.app.association.logo() is None

    section.logo.chosen.emit(content)
    settle(demo_window)
    stored = QImage.fromData(demo_window.context.app.association.logo() or b"")
    assert stored == image.scaled(stored.size())
    assert not section.small_logo_warning.isVisibleTo(section)


def test_sample_convocation_has_a_value_for_every_merge_field() -> None:
    assert set(build_sample_convocation_values()) == set(MERGE_FIELDS)


def test_an_action_is_undone_from_the_history(demo_window: MainWindow, settings: SettingsDialog) -> None:
    app = demo_window.context.app
    assert app is not None
    app.members.save_college(SaveCollege(name="Nouveau"))
    section: HistorySection = _open_section(settings, demo_window, "history")

    entry = app.history(limit=1)[0]
    assert section.view.select_id(entry.id)
    assert section.undo.isEnabled()

    section.undo.click()
    settle(demo_window)
    assert "Nouveau" not in [college.name for college in app.members.colleges()]


def test_history_shows_old_and_new_values_and_a_conflicting_undo_names_the_later_action(
    demo_window: MainWindow, settings: SettingsDialog
) -> None:
    app = demo_window.context.app
    assert app is not None
    member = app.overview.rows()[0]
    for town in ("Clairvent", "Belmarais"):
        version = app.members.member(member.id).version
        app.members.edit_member(EditMember(party_id=member.id, version=version, city=town))

    section: HistorySection = _open_section(settings, demo_window, "history")
    latest, earlier = section.view.shown_rows()[:2]
    assert "Clairvent → Belmarais" in latest.changes

    with pytest.raises(UndoConflictError, match=latest.label):
        app.undo(earlier.id)


def test_a_backup_is_listed_with_its_members_and_copied_elsewhere(
    demo_window: MainWindow, settings: SettingsDialog, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    section: BackupsSection = _open_section(settings, demo_window, "backups")
    section.backup_now()
    settle(demo_window)
    backup = section.selected_backup()
    assert backup is not None
    assert backup.member_count == 40

    demo_window.context.ask_save = lambda *_arguments, **_more: home / "copie.secretariat"
    section.copy_elsewhere()
    settle(demo_window)
    assert (home / "copie.secretariat").is_file()
    assert not demo_window.settings.ui.get("copies"), "the same disk is not elsewhere"

    monkeypatch.setattr("secretariat.core.unsafe_locations.is_on_same_disk", lambda *_files: False)
    section.copy_elsewhere()
    settle(demo_window)
    assert demo_window.settings.ui["copies"][demo_window.settings.last_file]


def test_the_backup_just_made_is_selected(demo_window: MainWindow, settings: SettingsDialog, qtbot: QtBot) -> None:
    section: BackupsSection = _open_section(settings, demo_window, "backups")
    section.backup_now()
    settle(demo_window)
    older = {line.backup.path for line in section.view.shown_rows()}

    qtbot.wait(1100)  # a backup is named after its second
    section.backup_now()
    settle(demo_window)
    (new,) = (line.backup for line in section.view.shown_rows() if line.backup.path not in older)
    assert section.selected_backup() == new


def test_backup_opens_in_a_read_only_viewer(demo_window: MainWindow, settings: SettingsDialog, qtbot: QtBot) -> None:
    section: BackupsSection = _open_section(settings, demo_window, "backups")
    section.backup_now()
    settle(demo_window)

    section.view_backup()
    settle(demo_window)
    (viewer,) = demo_window.backup_viewers
    settle(viewer)
    assert viewer.context.app is not None
    assert viewer.context.app.store.is_read_only
    assert viewer.context.app.overview.counts().members == 40

    viewer.close()
    qtbot.waitUntil(lambda: not demo_window.backup_viewers)


def test_restore_confirmation_says_what_is_lost_and_the_replaced_file_is_kept(
    demo_window: MainWindow, settings: SettingsDialog, home: Path, qtbot: QtBot
) -> None:
    section: BackupsSection = _open_section(settings, demo_window, "backups")
    section.backup_now()
    settle(demo_window)

    app = demo_window.context.app
    assert app is not None
    app.members.save_college(SaveCollege(name="Après la sauvegarde"))
    settle(demo_window)
    questions: list[tuple[str, str]] = []

    def ask(_parent: object, title: str, text: str = "", **options: Any) -> bool:
        questions.append((title, text))
        assert options["is_final"]
        return True

    demo_window.context.ask = ask
    section.restore()
    until(demo_window, lambda: demo_window.context.app is not None and demo_window.context.app is not app, qtbot)
    title, text = questions[0]
    assert "40 adhérents" in text
    assert "Après la sauvegarde" in text
    assert "sauvegarde du" in title

    restored = demo_window.context.app
    assert restored is not None
    assert "Après la sauvegarde" not in [college.name for college in restored.members.colleges()]
    assert list(home.glob("demo-avant-restauration-*.secretariat"))


def test_refusing_to_restore_changes_nothing(demo_window: MainWindow, settings: SettingsDialog) -> None:
    section: BackupsSection = _open_section(settings, demo_window, "backups")
    section.backup_now()
    settle(demo_window)

    demo_window.context.ask = lambda *_arguments, **_more: False
    app = demo_window.context.app
    section.restore()
    settle(demo_window)
    assert demo_window.context.app is app


def test_unsaved_identity_comes_back_as_a_draft_until_it_is_saved_or_typed_back(demo_window: MainWindow) -> None:
    dialog = demo_window.show_settings("association")
    settle(demo_window)
    section = dialog.section("association")
    assert isinstance(section, IdentitySection)
    section.form.fields["tagline"].control.setText("Une ligne")  # type: ignore[attr-defined]
    section.form.changed.emit("tagline")
    dialog.close()

    reopened = demo_window.show_settings("association")
    settle(demo_window)
    section = reopened.section("association")
    assert isinstance(section, IdentitySection)
    assert section.form.value("tagline") == "Une ligne"
    assert section.strip.isVisible()

    section.save()
    settle(demo_window)
    app = demo_window.context.app
    assert app is not None
    assert app.association.detail().tagline == "Une ligne"
    assert demo_window.context.drafts.names() == ()

    for text in ("Une autre", "Une ligne"):  # typed back as it was
        section.form.fields["tagline"].control.setText(text)  # type: ignore[attr-defined]
        section.form.changed.emit("tagline")
    section.load()
    settle(demo_window)
    assert not section.strip.isVisible()
    reopened.close()


def test_demonstration_is_deleted_with_its_backups_after_confirmation(
    demo_window: MainWindow, settings: SettingsDialog, home: Path, qtbot: QtBot
) -> None:
    file = home / "demo.secretariat"
    app = demo_window.context.app
    assert app is not None
    app.backup_now()
    section: IdentitySection = _open_section(settings, demo_window, "association")
    assert section.delete_example.isVisible()

    demo_window.context.ask = lambda *_arguments, **_more: False
    section.delete_example.click()
    settle(demo_window)
    assert file.exists()

    questions: list[tuple[str, str]] = []

    def ask(_parent: object, title: str, text: str = "", **options: Any) -> bool:
        questions.append((title, str(options["verb"])))
        return True

    demo_window.context.ask = ask
    section.delete_example.click()
    until(demo_window, lambda: not file.exists(), qtbot)
    assert questions == [("Supprimer les données d’exemple\u202f?", "Supprimer les données d’exemple")]
    assert isinstance(demo_window.current_page(), WelcomePage)
    assert not list(home.rglob("*.secretariat*"))
    assert demo_window.settings.last_file == ""
    assert str(file) not in demo_window.settings.recent_files


def test_real_association_is_never_deleted_as_a_demonstration(
    demo_window: MainWindow, home: Path, qtbot: QtBot
) -> None:
    demo_window.context.ask = lambda *_arguments, **_more: True
    with sqlite3.connect(home / "demo.secretariat") as connection:
        connection.execute("UPDATE association SET is_demonstration = 0")

    delete_demonstration(demo_window, demo_window.context)
    until(demo_window, demo_window.overlay.notice.isVisible, qtbot)
    assert demo_window.context.app is not None
    assert (home / "demo.secretariat").exists()


def test_colleges_say_whether_their_weights_add_up_to_100_percent(
    demo_window: MainWindow, settings: SettingsDialog, qtbot: QtBot
) -> None:
    app = demo_window.context.app
    assert app is not None
    first, *others = app.members.colleges()

    # The first college has a half and the others share a quarter, so a quarter is missing.
    app.members.save_college(SaveCollege(id=first.id, name=first.name, weight="1/2"))
    for college in others:
        app.members.save_college(SaveCollege(id=college.id, name=college.name, weight=f"1/{4 * len(others)}"))

    section: CategoriesSection = _open_section(settings, demo_window, "categories")
    until(demo_window, lambda: "1/4" in section.weights.text(), qtbot)
    assert section.weights.text() == "Les parts des collèges dans le vote ne totalisent pas 100 %. Il manque 1/4."

    card = section.colleges.cards[0]
    card.form.set_values({"weight": "75 %"})
    card.save()
    settle(demo_window)
    assert section.weights.text() == "Les parts des collèges dans le vote totalisent bien 100 %."
