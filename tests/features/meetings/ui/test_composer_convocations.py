"""Test convening a meeting from the mail composer: its recipients, its text and the record of its sending."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from PySide6.QtWidgets import QAbstractButton, QApplication, QLabel

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.commands import SetTemplate
from secretariat.features.mail.ui.composer.email_body_view import EmailBodyView
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.mail.ui.composer.recipients import format_exclusion_reason
from secretariat.features.meetings.commands import SaveAgendaItem
from secretariat.features.meetings.routes import SendConvocationRoute
from secretariat.features.meetings.rules.states import AssemblyPart, MeetingState
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import Channel, State
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_output import PrintPreview
from secretariat.ui.theme import Theme
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.meetings_sample import MeetingSample, list_convocations, prepare
from tests.helpers.services.signers import remove_signers
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.page_setup import new_file, recording_context
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import home

pytestmark = pytest.mark.leaves_home
__all__ = ["home"]

NOON = datetime(2027, 6, 1, 12, 0, tzinfo=ZoneInfo("Europe/Paris"))


@pytest.fixture
def app(tmp_path: Path) -> Iterator[Application]:
    yield from new_file(tmp_path, FixedClock(NOON))


@pytest.fixture
def sample(app: Application) -> MeetingSample:
    return prepare(app)


@pytest.fixture
def context(home: Path, app: Application, runner: JobRunner, app_theme: Theme) -> Iterator[UiContext]:
    for ui_context in recording_context(app, runner, app_theme, []):
        ui_context.settings = Settings()
        app.mail_accounts.choose_sender("drafts")
        yield ui_context


@pytest.fixture
def composer(context: UiContext, sample: MeetingSample, user: SimulatedUser) -> Iterator[MailComposerPage]:
    page = MailComposerPage(context)
    page.resize(1366, 728)
    page.show()
    open_convocation(page, user, sample)
    yield page
    user.wait()
    page.close()
    page.deleteLater()


def open_convocation(
    composer: MailComposerPage, user: SimulatedUser, sample: MeetingSample, *, is_erratum: bool = False
) -> None:
    composer.go_to(SendConvocationRoute(sample.meeting_id, is_erratum=is_erratum))
    user.wait(200)


def selected_names(composer: MailComposerPage) -> list[str]:
    return [recipient.addressee.name for recipient in composer.recipients.selected()]


def exclusion_reasons(composer: MailComposerPage) -> dict[str, str]:
    return {
        excluded.recipient.addressee.name: format_exclusion_reason(excluded)
        for excluded in composer.recipients.exclusions()
    }


def send(composer: MailComposerPage, user: SimulatedUser) -> None:
    """Press Ctrl+Enter, then close the print preview of the letters."""
    user.press("Ctrl+Return")
    user.wait(200)
    for widget in QApplication.topLevelWidgets():
        if isinstance(widget, PrintPreview) and widget.isVisible():
            widget.reject()
    user.wait()


def mark_all_sent(app: Application) -> None:
    """Mark every draft and letter as sent."""
    for mailing in app.outbox.mailings():
        app.outbox.mark_sent(mailing.id)


def test_unreachable_member_is_excluded_with_the_reason(composer: MailComposerPage) -> None:
    assert selected_names(composer) == ["Abeille Data", "Atelier Brume", "Doyenne", "L’Amie du numérique", "Tramontane"]
    assert "Société Perdue" in exclusion_reasons(composer)
    assert_accessible(composer)
    assert_no_cut_text(composer, allow_elided=True)


def test_cancelled_meeting_offers_a_cancellation_notice_to_those_convened(
    composer: MailComposerPage, app: Application, sample: MeetingSample, user: SimulatedUser
) -> None:
    convened = selected_names(composer)
    send(composer, user)
    mark_all_sent(app)

    app.meetings.end_meeting(sample.meeting_id, MeetingState.CANCELLED)
    open_convocation(composer, user, sample)
    assert selected_names(composer) == convened
    assert composer.correspondence is not None
    assert composer.correspondence.kind == "cancellation"


def test_member_who_leaves_before_the_meeting_is_excluded_with_the_date(
    composer: MailComposerPage, app: Application, sample: MeetingSample, user: SimulatedUser
) -> None:
    leave = ChangeState(party_id=sample.members["Abeille"], state=State.RESIGNED, since=date(2027, 6, 16))
    app.members.change_state(leave)
    user.wait(200)
    assert "Abeille Data" not in selected_names(composer)
    assert exclusion_reasons(composer)["Abeille Data"] == "Quitte l’association le 16/06/2027"


@pytest.mark.quick
def test_convocations_are_recorded_when_queued_and_convene_the_meeting_once_sent(
    composer: MailComposerPage, app: Application, sample: MeetingSample, user: SimulatedUser
) -> None:
    assert composer.foot.send.text().replace("\u00a0", " ") == "Préparer 4 brouillons et 1 lettre"

    send(composer, user)
    rows = {row.name: row for row in list_convocations(app, sample.meeting_id)}
    assert set(rows) == {"Abeille Data", "Atelier Brume", "Doyenne", "L’Amie du numérique", "Tramontane"}
    assert {row.channel for row in rows.values()} == {Channel.EMAIL, Channel.PAPER}
    assert app.meetings.detail(sample.meeting_id).state is MeetingState.DRAFT

    mark_all_sent(app)
    assert app.meetings.detail(sample.meeting_id).state is MeetingState.CONVENED

    open_convocation(composer, user, sample)
    assert selected_names(composer) == []  # nobody is convened twice by a second opening
    assert not composer.foot.send.isEnabled()


def test_an_item_added_since_is_put_on_the_agenda_by_a_corrected_convocation(
    composer: MailComposerPage, app: Application, sample: MeetingSample, user: SimulatedUser
) -> None:
    clock = app.clock
    assert isinstance(clock, FixedClock)
    clock.instant += timedelta(hours=1)  # the agenda is older than the letters
    send(composer, user)
    mark_all_sent(app)

    clock.instant += timedelta(hours=1)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=sample.meeting_id, title="Achat d’un local"))
    clock.instant += timedelta(hours=1)

    open_convocation(composer, user, sample, is_erratum=True)
    assert len(selected_names(composer)) == 5
    assert "Achat d’un local" in composer.message.mail.text.toPlainText()


def test_an_incomplete_convocation_says_what_is_missing(
    composer: MailComposerPage, app: Application, sample: MeetingSample, user: SimulatedUser
) -> None:
    remove_signers(app)
    user.wait(200)
    assert not composer.foot.send.isEnabled()
    assert "la personne qui signe" in composer.foot.send.toolTip()


# Editing the text of the convocation


def open_text(composer: MailComposerPage, user: SimulatedUser) -> None:
    user.click(composer.options.text.link)  # type: ignore[arg-type]
    user.wait(200)


def test_edited_text_applies_only_to_this_mailing(
    composer: MailComposerPage, app: Application, user: SimulatedUser
) -> None:
    """A text written for one assembly does not appear in later convocations."""
    open_text(composer, user)
    user.type("Chers amis, ")
    user.press("Ctrl+Return")
    user.wait(200)
    assert "Chers amis" in composer.message.mail.text.toPlainText()
    assert "Chers amis" not in app.association.template("convocation")


def test_edited_text_saved_as_the_template_is_used_from_then_on(
    composer: MailComposerPage, app: Application, context: UiContext, user: SimulatedUser
) -> None:
    open_text(composer, user)
    user.type("Chers amis, ")
    user.wait(600)
    assert "Chers amis" in extract_pdf_text(composer.message.pages._source)

    user.click(composer.editing.editor.save_template_box)
    user.press("Ctrl+Return")
    user.wait(200)
    assert composer.list.isVisible()
    assert app.association.template("convocation").startswith("Chers amis")
    assert context.drafts.names() == ()


def test_template_changed_by_a_colleague_is_replaced_only_after_confirmation(
    composer: MailComposerPage, app: Application, context: UiContext, user: SimulatedUser
) -> None:
    open_text(composer, user)
    user.type("Mien ")
    app.association.set_template(
        SetTemplate(name="convocation", body="Sien " + app.association.template("convocation"))
    )
    user.click(composer.editing.editor.save_template_box)

    # The user first declines to replace the colleague's text, then agrees.
    for agrees, text in ((False, "Sien"), (True, "Mien")):
        context.ask = lambda *_question, answer=agrees, **_options: answer
        user.press("Ctrl+Return")
        assert app.association.template("convocation").startswith(text)


def test_text_left_with_escape_is_restored_as_a_draft(
    composer: MailComposerPage, app: Application, user: SimulatedUser
) -> None:
    open_text(composer, user)
    user.type("Chers amis, ")
    user.wait(600)

    composer.on_escape()
    user.wait(200)
    assert "Chers amis" not in app.association.template("convocation")

    open_text(composer, user)
    assert composer.editing.editor.body_editor.markdown().startswith("Chers amis")


def test_cancelled_edit_leaves_the_text_unchanged_and_no_draft(
    composer: MailComposerPage, context: UiContext, user: SimulatedUser
) -> None:
    open_text(composer, user)
    user.type("Chers amis, ")
    user.wait(600)
    user.click(composer.editing.editor.cancel)
    user.wait(200)
    assert "Chers amis" not in composer.message.mail.text.toPlainText()
    assert context.drafts.names() == ()


def test_invalid_text_shows_an_error_and_is_not_saved(
    composer: MailComposerPage, app: Application, user: SimulatedUser
) -> None:
    before = app.association.template("convocation")
    open_text(composer, user)
    composer.editing.editor.body_editor.replace_markdown(
        "{{ inconnu }}\n[ordre du jour]\n[encadré]\n[fin de l’encadré]"
    )
    user.wait(600)
    assert composer.editing.editor.fault.isVisible()
    user.click(composer.editing.editor.accept_button)
    assert app.association.template("convocation") == before


def test_selecting_everybody_leaves_out_unreachable_members(composer: MailComposerPage) -> None:
    first = composer.recipients.selected()[0]
    composer.recipients.set_selected([first], False)
    composer.recipients.set_selected(composer.recipients.all.values(), True)
    assert first.addressee.name in selected_names(composer)
    assert "Société Perdue" in exclusion_reasons(composer), "who cannot be reached is not included with the others"


def test_nothing_about_emails_is_shown_when_all_is_on_paper(
    composer: MailComposerPage, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(MailComposerPage, "can_send_test", True)
    composer.show_senders()
    about_emails = {"Aucun test envoyé", "M’envoyer un test", "Date pour votre agenda"}

    def list_shown() -> set[str]:
        widgets = (*composer.findChildren(QLabel), *composer.findChildren(QAbstractButton))
        return about_emails & {widget.text() for widget in widgets if widget.isVisible()}

    assert list_shown() == about_emails

    composer.options.all_on_paper.click()
    composer.update_layout()
    user.wait(200)
    assert not list_shown()

    composer.options.all_on_paper.click()
    user.wait(200)
    assert list_shown() == about_emails


def test_the_preview_shows_the_parts_and_resolutions_of_the_agenda(
    composer: MailComposerPage, app: Application, sample: MeetingSample, user: SimulatedUser
) -> None:
    text = "Le siège passe à Lyon."
    app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=sample.meeting_id, title="Siège", details=text, part=AssemblyPart.EXTRAORDINARY)
    )
    user.wait(200)
    shown = composer.findChild(EmailBodyView).toPlainText()
    assert "Siège" in shown
    assert "Partie extraordinaire" in shown
    assert text in shown
