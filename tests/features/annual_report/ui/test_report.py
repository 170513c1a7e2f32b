"""Test the page of the annual report."""

from __future__ import annotations

import re
from pathlib import Path

import docx
import pytest
from PIL import Image
from PySide6.QtWidgets import QMenu, QToolButton

from secretariat.core.locale_formatting import NOTHING
from secretariat.core.routes import YearReportRoute
from secretariat.features.annual_report.commands import SaveReportChapter, SaveReportSentence
from secretariat.features.annual_report.rules import ReportCard
from secretariat.features.annual_report.ui.drill_down import DrillDownPanel
from secretariat.features.annual_report.ui.figure_cards import ReportCardGrid
from secretariat.features.annual_report.ui.page import ReportPage
from secretariat.features.events.ui.page import EventsPage
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.ui.forms import find_open_form
from tests.helpers.ui.screens import assembly, get_app
from tests.helpers.ui.screens_steps import walk
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import preview_shown, settle

pytestmark = pytest.mark.leaves_home


def get_report_page(window: MainWindow) -> ReportPage:
    settle(window)
    page = window.current_page()
    assert isinstance(page, ReportPage)
    return page


@pytest.fixture
def page(demo_window: MainWindow) -> ReportPage:
    """Open the report on its figures."""
    demo_window.go_to(YearReportRoute())
    page = get_report_page(demo_window)
    page.head.views.choose("figures")
    page.cards.tiles["members"].setFocus()
    return get_report_page(demo_window)


def choose(menu: QMenu, prefix: str) -> None:
    next(action for action in menu.actions() if action.text().startswith(prefix)).trigger()
    menu.deleteLater()


def test_the_report_opens_from_its_tab_and_from_the_agenda_of_an_assembly(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.show_page("report")
    assert get_report_page(demo_window).detail is not None

    app = get_app(demo_window)
    past_assembly = next(row for row in app.meetings.meetings() if "AGO" in row.reference and row.is_past)
    demo_window.go_to(MeetingRoute(past_assembly.id))
    settle(demo_window)
    item = next(row for row in app.meetings.detail(past_assembly.id).agenda if row.subject is AgendaSubject.ACTIVITY)
    choose(demo_window.current_page().view.agenda.items.build_item_menu(item), "Ouvrir le rapport d’activité")  # type: ignore[attr-defined]
    head = get_report_page(demo_window).head
    assert head.title.text() == f"Rapport d’activité {past_assembly.held_on.year - 1}"
    assert head.pill.text.split()[0] == "Approuvé"


def test_the_keyboard_opens_the_rows_of_a_figure_and_one_of_them(
    demo_window: MainWindow, page: ReportPage, user: SimulatedUser
) -> None:
    assert page.detail is not None
    kinds = page.detail.report.get_card_figures(ReportCard.KINDS)
    lines = page.cards.cards[ReportCard.KINDS].lines

    # Tab from the first tile to the card of the kinds, open its rows, and go down to its second figure.
    user.press(*["Tab"] * 6, "Return", "Down")
    assert page.key == kinds[1].key
    assert lines.hasFocus()
    assert page.panel.table is not None
    assert sum(row.value for row in page.panel.table.shown_rows()) == kinds[1].value

    user.press("Return", "Esc")
    assert not page.panel.isVisible()
    assert lines.hasFocus()

    user.press("Return", "Return", "Return")
    assert isinstance(demo_window.current_page(), EventsPage)


def test_escape_keeps_the_typed_sentence(page: ReportPage, user: SimulatedUser) -> None:
    card = page.cards.cards[ReportCard.KINDS]
    card.lines.setFocus()
    user.press("F2", "Ctrl+A")
    user.type("Oui")
    user.press("Esc")
    assert page.detail is not None
    assert page.detail.report.sentences[ReportCard.KINDS] == ("Oui", True)
    assert card.sentence.pencil.hasFocus()


def test_leaving_a_suggested_sentence_unchanged_does_not_store_it(page: ReportPage, user: SimulatedUser) -> None:
    assert page.detail is not None
    sentences = page.detail.report.sentences
    key = next(key for key in page.cards.cards if key in sentences and "\u00a0" in sentences[key].text)

    page.cards.cards[key].sentence.start_editing()
    user.press("Esc")

    assert page.detail.report.sentences[key] == (sentences[key].text, False)


def test_a_sentence_is_saved_discarded_validated_protected_from_conflicts_and_reset(
    page: ReportPage, user: SimulatedUser
) -> None:
    card = page.cards.cards[ReportCard.KINDS]
    proposed = card.sentence.text_label.text()

    # Save one text, then discard a second edit.
    card.lines.setFocus()
    user.press("F2", "Ctrl+A")
    user.type("Oui")
    user.press("Return", "F2")
    user.type(" non")
    user.press("Tab", "Tab", "Space")  # « Effacer la saisie »
    assert card.sentence.text_label.text() == "Oui"
    assert card.sentence.pencil.hasFocus()

    # A text that is too long is refused. Leaving the field saves a valid one.
    user.press("F2")
    card.sentence.field.text.setPlainText("a" * 601)
    user.press("Return")
    assert card.sentence.field.foot.isVisible()
    card.sentence.field.text.setPlainText("Oui !")
    user.click(page.cards.tiles["jobs"])
    assert page.detail is not None
    assert page.detail.report.sentences[ReportCard.KINDS] == ("Oui !", True)

    # After a colleague's edit, her text is shown and ours is kept to be saved again.
    card.sentence.start_editing()
    user.type("!")
    concurrent_edit = SaveReportSentence(year=page.detail.report.year, card=ReportCard.KINDS, text="De Basile")
    page.context.opened.annual_report.save_sentence(concurrent_edit)
    user.press("Return")
    user.click(page.cards.tiles["jobs"])
    assert card.sentence.text_label.text() == "De Basile"
    assert card.sentence.field.foot.isVisible()
    card.sentence.start_editing()
    user.press("Return")
    assert card.sentence.text_label.text() == "Oui !!"

    # Go back to the proposed sentence.
    card.sentence.start_editing()
    user.press("Tab", "Space")
    assert card.sentence.text_label.text() == proposed


def test_an_attached_report_is_frozen_shows_later_changes_and_gets_a_new_version(
    demo_window: MainWindow, page: ReportPage, user: SimulatedUser
) -> None:
    app = get_app(demo_window)
    head = page.head
    demo_window.context.ask = lambda *_question, **_options: True

    user.double_click(head.attach_button)
    assert head.pill.text.split()[0] == "Finalisé"
    assert not head.attach_button.isVisible()
    assert [document.title for document in app.meetings.detail(assembly(app)).documents if document.digest] == [
        "Rapport d’activité"
    ]

    # Cancelling an event leaves the frozen figure as it is.
    assert page.detail is not None
    events = page.cards.tiles["events"].figure.whole_text()
    app.events.cancel_event(page.detail.lines["events"][0].lead_id or 0)
    user.wait()
    assert page.cards.tiles["events"].figure.whole_text() == events

    # The panel gives today's count beside it, and fits a small window.
    user.click(head.changed_button)
    demo_window.resize(911, 512)
    walk(demo_window)
    user.click(page.cards.tiles["events"])
    assert f"{int(events) - 1}." in page.panel.recount_label.text()

    choose(page.build_more_menu(page.detail), "Créer une nouvelle version")
    user.wait()
    assert head.pill.text == "Brouillon"
    assert page.cards.tiles["events"].figure.whole_text() == str(int(events) - 1)
    walk(demo_window)

    choose(page.build_years_menu(page.detail), "Version 1")
    user.wait()
    assert page.cards.tiles["events"].figure.whole_text() == events


def export(page: ReportPage, choice: str) -> None:
    assert page.detail is not None
    menu = page.build_export_menu(page.detail)
    next(action for action in menu.actions() if action.text() == choice).trigger()


def test_the_page_exports_previews_changes_year_and_writes_to_members_who_never_came(
    demo_window: MainWindow, page: ReportPage, tmp_path: Path
) -> None:
    # Export the figures and preview the PDF.
    demo_window.context.ask_save = lambda *_args: tmp_path / "bilan.xlsx"
    export(page, "Les chiffres, pour Excel")
    page.show_pdf()
    settle(demo_window)
    preview_shown().reject()
    assert (tmp_path / "bilan.xlsx").is_file()

    # A year before the file began has no figure.
    page.show_year(get_app(demo_window).today.year - 6)
    settle(demo_window)
    assert page.cards.empty.isVisible()
    assert {tile.figure.whole_text() for tile in page.cards.tiles.values()} == {NOTHING}

    # The link of last year's card of attendance opens the mail composer.
    page.show_year(get_app(demo_window).today.year - 1)
    settle(demo_window)
    page.cards.cards[ReportCard.COMERS].link.click()
    settle(demo_window)
    assert isinstance(demo_window.current_page(), MailComposerPage)


def test_the_tile_of_the_hours_stays_only_in_a_frozen_report_while_volunteering_is_off(demo_window: MainWindow) -> None:
    app = get_app(demo_window)
    year = app.annual_report.reporting_year()
    if app.annual_report.report(year).frozen_on is None:
        app.annual_report.freeze(year)
    app.association.set_feature_enabled("volunteering", False)
    settle(demo_window)
    demo_window.go_to(YearReportRoute())
    page = get_report_page(demo_window)
    page.head.views.choose("figures")
    hours = page.findChild(ReportCardGrid).tiles["hours"]
    hours.click()
    assert hours.isVisible()
    assert not page.findChild(DrillDownPanel).open_button.isVisible()

    app.annual_report.start_new_version(year)
    settle(demo_window)
    assert not hours.isVisible()


def test_a_chapter_just_typed_is_in_the_word_file_with_its_photo(
    demo_window: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    demo_window.go_to(YearReportRoute())
    page = get_report_page(demo_window)
    Image.new("RGB", (90, 60)).save(tmp_path / "photo.png")
    demo_window.context.ask_open = lambda *_args: tmp_path / "photo.png"
    demo_window.context.ask_save = lambda *_args: tmp_path / "rapport.docx"

    user.click(page.editor.add_button)
    user.type("Cap")
    user.press("Return")
    user.type("Oui")

    (picture_button,) = (tool for tool in page.editor.findChildren(QToolButton) if tool.text() == "Image")
    user.click(picture_button)
    user.type("Le cap")
    user.press("Return")
    user.type("Bien")
    page.editor.save_pending()
    settle(demo_window)

    service = get_app(demo_window).annual_report
    year = service.reporting_year()
    (chapter,) = (chapter for chapter in service.chapters(service.report(year)) if chapter.title == "Cap")
    assert re.fullmatch(r'Oui\n\n!\[Le cap\]\(picture:\w+ "medium"\)\n\nBien', chapter.text)

    page.editor.text.setFocus()
    user.type(" !")
    export(page, "Le rapport, pour Word")
    settle(demo_window)
    paragraphs = [paragraph.text for paragraph in docx.Document(str(tmp_path / "rapport.docx")).paragraphs]
    assert paragraphs[paragraphs.index("Cap") :][:4] == ["Cap", "Oui", "", "Bien !"]
    assert not [name for name in demo_window.context.drafts.names() if name.startswith("report:")]


def test_a_chapter_is_left_out_of_the_report_with_its_check_box(demo_window: MainWindow) -> None:
    demo_window.go_to(YearReportRoute())
    get_report_page(demo_window).editor.included.click()
    settle(demo_window)
    service = get_app(demo_window).annual_report
    first_chapter = service.chapters(service.report(service.reporting_year()))[0]
    assert not first_chapter.is_included


def test_the_text_of_a_chapter_does_not_look_read_only(demo_window: MainWindow) -> None:
    demo_window.go_to(YearReportRoute())
    image = get_report_page(demo_window).editor.text.grab().toImage()
    assert image.pixelColor(image.width() // 2, image.height() - 4) == demo_window.context.theme.color("surface")


def test_a_chapter_changed_by_a_colleague_keeps_both_texts_until_one_is_chosen(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.go_to(YearReportRoute())
    editor = get_report_page(demo_window).editor
    service = get_app(demo_window).annual_report
    report = service.report(service.reporting_year())

    editor.text.selectAll()
    editor.text.insertPlainText("De moi")
    service.save_chapter(SaveReportChapter(year=report.year, key="president", text="De Basile"))
    editor.save_pending()
    settle(demo_window)
    assert editor.text.markdown() == "De moi"
    assert service.chapters(report)[0].text == "De Basile"

    user.click(editor.keep_button)
    assert not editor.conflict_bar.isVisible()
    assert service.chapters(report)[0].text == "De moi"


def test_a_cover_photo_is_chosen_shown_and_removed(
    demo_window: MainWindow, user: SimulatedUser, tmp_path: Path
) -> None:
    demo_window.go_to(YearReportRoute())
    cover = get_report_page(demo_window).editor.cover
    Image.new("RGB", (90, 60), "red").save(tmp_path / "photo.png")
    demo_window.context.ask_open = lambda *_args: tmp_path / "photo.png"

    user.click(cover.choose_button)
    settle(demo_window)
    assert cover.thumbnail.pixmap().toImage().pixelColor(5, 5).name() == "#ff0000"

    user.click(cover.remove_button)
    page = get_report_page(demo_window)
    assert page.detail is not None
    assert page.detail.report.cover == ""
    assert not cover.thumbnail.isVisible()


def test_figures_typed_for_an_earlier_year_are_shown_as_typed(demo_window: MainWindow, user: SimulatedUser) -> None:
    year = get_app(demo_window).today.year - 5
    demo_window.go_to(YearReportRoute(year))
    page = get_report_page(demo_window)

    user.click(page.head.typing_button)
    form = find_open_form(demo_window)
    for key, text in (("members", "120"), ("hours", "300"), ("income", "1 250,5")):
        user.click(form.fields[f"{key}:{year}"].control)
        user.type(text)
    user.press("Ctrl+Return")
    settle(demo_window)

    assert page.detail is not None
    assert page.detail.typed_figures == {(year, "members"): 120, (year, "hours"): 18_000, (year, "income"): 1250_50}
    assert page.cards.tiles["members"].figure.whole_text() == "120*"
