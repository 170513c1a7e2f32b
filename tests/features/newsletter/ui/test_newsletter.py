"""Test the newsletter page: editing blocks, previewing each reader's letter, and sending."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.workstation_settings import Settings
from secretariat.features.mail.ui.composer.email_preview import MailAttachmentTile
from secretariat.features.mail.ui.shared import composer_page as composer_sending
from secretariat.features.newsletter.commands import AddBlock, SetBlock
from secretariat.features.newsletter.rows import TenderRow
from secretariat.features.newsletter.rules import BlockKind, IssueState
from secretariat.features.newsletter.service import NewsletterService
from secretariat.features.newsletter.ui.blocks import BlockFrame
from secretariat.features.newsletter.ui.page import NewsletterPage
from secretariat.features.newsletter.ui.readers_dialog import NewsletterReadersDialog
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.context import Notice, UiContext
from secretariat.ui.pdf_output import PrintPreview
from secretariat.ui.theme import Theme
from tests.helpers.services.newsletter import event, tender
from tests.helpers.services.newsletter_sample import MAN, SAFETY, WEB, WOMAN, add_newsletter_readers
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text, assert_within_reach
from tests.helpers.ui.page_setup import new_file, recording_context
from tests.helpers.ui.simulated_user import SimulatedUser

MONDAY = datetime(2027, 5, 31, 9, 0, tzinfo=ZoneInfo("Europe/Paris"))
LINK = "https://marches.example/annonce/12"


@pytest.fixture
def app(tmp_path: Path) -> Iterator[Application]:
    """Create an association with three readers, two upcoming events and a call for tenders."""
    for application in new_file(tmp_path, FixedClock(MONDAY)):
        add_newsletter_readers(application)
        event(application, "Les mots de passe", date(2027, 6, 17))
        event(application, "La facture électronique", date(2027, 6, 24))
        tender(application)
        yield application


@pytest.fixture
def context(app: Application, runner: JobRunner, app_theme: Theme) -> Iterator[UiContext]:
    for ui_context in recording_context(app, runner, app_theme, []):
        ui_context.settings = Settings()
        ui_context.zone = app.zone
        app.mail_accounts.load_and_watch(ui_context.settings)
        app.mail_accounts.choose_sender("drafts")
        yield ui_context


@pytest.fixture
def page(context: UiContext, user: SimulatedUser) -> Iterator[NewsletterPage]:
    widget = NewsletterPage(context)
    widget.resize(1366, 680)
    widget.show()
    widget.activateWindow()
    widget.activate()
    user.wait(300)
    yield widget
    widget.close()
    user.wait()
    widget.deleteLater()


def find_block_frame(page: NewsletterPage, kind: BlockKind) -> BlockFrame:
    return next(frame for frame in page.parts.view.frames if frame.block.kind is kind)


def list_block_kinds(page: NewsletterPage) -> list[str]:
    return [block.kind.value for block in page.issue.blocks]


def read_preview(page: NewsletterPage) -> str:
    """Return the text of the newsletter preview."""
    return page.message.mail.text.toPlainText()


def test_a_typed_greeting_is_previewed_at_once_and_saved_when_it_loses_the_focus(
    page: NewsletterPage, app: Application, user: SimulatedUser
) -> None:
    before = len(app.history())
    user.type("Bel été à tous")
    user.wait(600)
    assert "Bonjour Claire,\nBel été à tous\n" in read_preview(page)
    assert len(app.history()) == before  # it is a draft until the cursor leaves it

    user.click(page.parts.tenders.link)
    assert "Bel été à tous" in app.service(NewsletterService).issue().blocks[0].text
    assert len(app.history()) == before + 1
    assert "Bel été à tous" in read_preview(page)


def test_an_unsaved_greeting_is_restored_when_the_page_opens_again(
    page: NewsletterPage, context: UiContext, user: SimulatedUser
) -> None:
    user.type("Bel été")
    page.keep_draft()

    reopened = NewsletterPage(context)
    reopened.resize(1366, 680)
    reopened.show()
    user.wait(300)
    assert "Bel été" in reopened.parts.texts[reopened.issue.blocks[0].id].text()
    reopened.close()
    reopened.deleteLater()


def test_pasting_a_link_starts_a_call_for_tenders(
    page: NewsletterPage, app: Application, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    tender_row = TenderRow(id=0, title="Audit de la mairie", link=LINK, answer_by=date(2027, 6, 20), domains=(SAFETY,))
    monkeypatch.setattr(
        type(app.service(NewsletterService)._service),
        "suggest_tender_from_link",
        lambda _self, _link: tender_row,
        raising=False,
    )

    QApplication.clipboard().setText(LINK)
    user.press("Ctrl+V")
    assert LINK not in page.parts.texts[page.issue.blocks[0].id].text()

    user.press("Return")  # every field was suggested, so one key saves the form
    user.wait(300)
    assert [tender.title for tender in page.issue.tenders] == ["Audit du CHU", "Audit de la mairie"]
    assert "Deux appels d’offres pour vous" in read_preview(page)


def test_a_typed_tender_title_is_not_replaced_by_the_suggested_one(
    page: NewsletterPage, app: Application, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    tender_row = TenderRow(id=0, title="Accueil - marches.example", domains=(SAFETY,))
    monkeypatch.setattr(
        type(app.service(NewsletterService)._service),
        "suggest_tender_from_link",
        lambda _self, _link: tender_row,
        raising=False,
    )
    page.parts.start_tender_from_link(LINK)
    form = page.parts.tenders.form
    assert form is not None

    form.form.fields["title"].control.setText("Audit")  # type: ignore[attr-defined]
    user.wait()
    assert (form.form.value("title"), form.form.value("domains")) == ("Audit", (SAFETY,))

    form.form.focus("domains")
    user.type(WEB)
    user.press("Ctrl+Return")  # a word that is still being typed counts
    user.wait(200)
    assert page.issue.tenders[-1].domains == (SAFETY, WEB)


def test_a_block_is_moved_in_one_action_with_the_keyboard_or_the_mouse(
    page: NewsletterPage, app: Application, user: SimulatedUser
) -> None:
    before = len(app.history())
    user.press("Alt+Down", "Alt+Down")
    user.wait(400)
    assert list_block_kinds(page) == ["programme", "tenders", "greeting", "newcomers"]
    assert len(app.history()) == before + 1

    frame = find_block_frame(page, BlockKind.GREETING)
    first = find_block_frame(page, BlockKind.PROGRAMME)
    QTest.mousePress(frame.grip, Qt.MouseButton.LeftButton)
    QTest.mouseMove(frame.grip, frame.grip.mapFromGlobal(first.mapToGlobal(QPoint(4, 4))))
    QTest.mouseRelease(frame.grip, Qt.MouseButton.LeftButton)
    user.wait(400)
    assert list_block_kinds(page) == ["greeting", "programme", "tenders", "newcomers"]


def test_an_unticked_date_is_removed_from_the_preview(page: NewsletterPage, user: SimulatedUser) -> None:
    user.click(find_block_frame(page, BlockKind.PROGRAMME).link)
    user.press("Space")
    user.wait(300)
    assert "Les mots de passe" not in read_preview(page)
    assert "La facture électronique" in read_preview(page)

    page.on_escape()
    assert not page.parts.programme.boxes


def test_an_unticked_block_is_removed_from_the_preview_and_the_recipients_follow(
    page: NewsletterPage, user: SimulatedUser
) -> None:
    user.click(find_block_frame(page, BlockKind.TENDERS).box)
    user.wait(300)
    assert "Audit" not in read_preview(page)
    assert "Bonjour Claire" in read_preview(page)

    user.click(find_block_frame(page, BlockKind.PROGRAMME).box)
    user.wait(300)
    assert page.recipients.selected() == [], "the usual greeting alone is not worth sending"
    assert not page.foot.send.isEnabled()

    user.click(find_block_frame(page, BlockKind.TENDERS).box)
    user.wait(300)
    assert "Audit" in read_preview(page)
    assert "Programme" not in read_preview(page)
    assert [recipient.addressee.name for recipient in page.recipients.selected()] == [WOMAN]


def test_choosing_a_reader_of_a_tender_previews_her_letter(page: NewsletterPage, user: SimulatedUser) -> None:
    user.press("Alt+Right")
    assert page.message.name.whole_text() == MAN
    page.parts.tenders.readers_requested.emit(page.issue.tenders[0])
    user.wait(200)
    dialog = next(child for child in page.findChildren(NewsletterReadersDialog))
    assert [recipient.addressee.name for recipient in dialog.table.shown_rows()] == [WOMAN]

    user.press("Down", "Return")
    user.wait(200)
    assert page.message.name.whole_text() == WOMAN


def test_a_text_block_is_added_and_removed(page: NewsletterPage, user: SimulatedUser) -> None:
    page.parts._add_block(BlockKind.TEXT)
    user.wait(300)
    user.type("Nos bureaux ferment le 14 juillet.")
    user.wait(600)
    assert "14 juillet" in read_preview(page)

    user.click(find_block_frame(page, BlockKind.TEXT).remove)
    user.wait(300)
    assert "14 juillet" not in read_preview(page)


def test_an_added_document_is_attached_in_the_preview(
    page: NewsletterPage, context: UiContext, user: SimulatedUser, tmp_path: Path
) -> None:
    file = tmp_path / "Plan d’accès.txt"
    file.write_text("Tout droit.", encoding="utf-8")
    context.ask_open = lambda *_args: file
    page.parts._add_block(BlockKind.DOCUMENT)
    user.wait(300)
    (tile,) = page.message.mail.findChildren(MailAttachmentTile)
    assert "Plan d’accès" in tile.accessibleName()


def test_sending_includes_the_last_edits_and_can_be_undone_from_the_notice(
    page: NewsletterPage,
    context: UiContext,
    app: Application,
    user: SimulatedUser,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    notices: list[Notice] = []
    context.notices.posted.connect(notices.append)
    monkeypatch.setattr(composer_sending, "ask_folder", lambda *_args: tmp_path)
    assert page.foot.send.text() == "Préparer 2\u00a0brouillons et imprimer 1\u00a0lettre"

    user.type("Bel été")
    with user.slow_computer():
        user.click(find_block_frame(page, BlockKind.PROGRAMME).box)
        user.press("Ctrl+Return")
    user.wait(600)
    for preview in page.findChildren(PrintPreview):
        preview.reject()
    user.wait(300)

    assert page.issue.state is IssueState.SENT
    (mailing,) = app.outbox.mailings()
    sent = app.outbox.message_content(app.outbox.messages(mailing.id)[0].id).text
    assert "Bel été" in sent
    assert "Programme" not in sent
    assert page.sent_footer.isVisible()
    assert page.head.status.text == "Envoi à terminer"
    assert not page.foot.isVisible()
    assert not page.parts.texts[page.issue.blocks[0].id].isEnabled()

    undo_notice = next(notice for notice in notices if notice.text_at is not None)
    assert undo_notice.on_action is not None
    undo_notice.on_action()
    user.wait(300)
    assert page.issue.state is IssueState.DRAFT
    assert page.foot.isVisible()


def test_an_empty_issue_gives_the_next_date_and_can_be_skipped_or_written_anyway(
    page: NewsletterPage, app: Application, user: SimulatedUser
) -> None:
    app.service(NewsletterService).remove_tender(page.issue.tenders[0].id)
    app.store.clock.instant = datetime(2027, 7, 12, 9, 0, tzinfo=ZoneInfo("Europe/Paris"))  # type: ignore[attr-defined]
    event(app, "La rentrée", date(2027, 9, 7))
    user.wait(300)
    assert page.empty.isVisible()
    assert page.empty.title.text() == "Aucun rendez-vous avant le 7 septembre"

    page._skip()
    user.wait(300)
    assert page.issue.state is IssueState.SKIPPED

    page._write_anyway()
    user.wait(300)
    assert not page.empty.isVisible()
    assert page.foot.isVisible()


@pytest.mark.parametrize("size", [(1366, 600), (911, 424)])
def test_the_page_is_accessible_uncut_and_within_reach(
    page: NewsletterPage, user: SimulatedUser, size: tuple[int, int]
) -> None:
    page.resize(*size)
    user.wait(300)

    # Check the page, then again with its preview opened where a small window had hidden it.
    for _shown in range(2):
        assert_accessible(page)
        assert_no_cut_text(page, allow_elided=True)
        assert_within_reach(page)
        if page.head.preview.isVisible() and not page.head.preview.isChecked():
            user.click(page.head.preview)
    assert page.message.isVisible()


def test_a_concurrent_edit_of_a_block_keeps_both_texts(
    page: NewsletterPage, app: Application, user: SimulatedUser
) -> None:
    user.type("Bel été")
    user.wait(600)
    block_id = page.issue.blocks[0].id
    app.service(NewsletterService).set_block(SetBlock(week=page.issue.week, block_id=block_id, text="Bonnes vacances"))
    user.wait(300)

    page.typed.save()
    user.wait(300)
    for text in (app.service(NewsletterService).issue().blocks[0].text, page.parts.texts[block_id].text()):
        assert "Bonnes vacances" in text
        assert "Bel été" in text


def test_a_link_pasted_in_a_sentence_is_inserted_as_text(page: NewsletterPage, user: SimulatedUser) -> None:
    QApplication.clipboard().setText(LINK)
    user.type("Ici ")
    user.press("Ctrl+V")
    assert f"Ici {LINK}" in page.parts.texts[page.issue.blocks[0].id].text()


def test_the_draft_of_a_block_is_dropped_when_the_block_is_removed(
    page: NewsletterPage, app: Application, user: SimulatedUser
) -> None:
    block_id = app.service(NewsletterService).add_block(AddBlock(week=page.issue.week, kind=BlockKind.TEXT))
    user.wait(300)
    page.typed.update_text(block_id, "Perdu")
    app.undo()
    user.wait(300)
    assert not page.typed.texts


def test_a_letter_that_nobody_would_get_is_not_called_ready(
    page: NewsletterPage, app: Application, user: SimulatedUser
) -> None:
    assert page.head.status.text == "Prête"
    service = app.service(NewsletterService)
    for frame in (find_block_frame(page, BlockKind.PROGRAMME), find_block_frame(page, BlockKind.TENDERS)):
        service.set_block(SetBlock(week=page.issue.week, block_id=frame.block.id, is_on=False))
    user.wait(300)
    assert page.head.status.text == "Pas prête"
