"""Test the dialog of the sending account against a real server, and the window's background sender."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from typing import Any

import pytest
from PySide6.QtCore import QUrl
from PySide6.QtGui import QDesktopServices
from PySide6.QtWidgets import QApplication, QPushButton
from pytestqt.qtbot import QtBot

from secretariat.core import credentials
from secretariat.features.mail.account_storage import save_mail_account
from secretariat.features.mail.rules.smtp import MICROSOFT_365, Encryption, MailProvider
from secretariat.features.mail.sender import MailSender
from secretariat.features.mail.ui import account_dialog as account_module
from secretariat.features.mail.ui.account_dialog import MailAccountDialog
from secretariat.features.mail.ui.bounce_watcher import _AFTER_SENDING_MS
from secretariat.features.mail.ui.failed_deliveries import FailedDeliveryRow
from secretariat.features.mail.ui.page import MailPage
from secretariat.features.mail.ui.shared.background_sender import BackgroundMailSender
from secretariat.net import graph_client, imap_mailbox_reader
from secretariat.net.mail_results import MailConnectionError, MailConnectionFault
from secretariat.net.smtp_client import SmtpConnection
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.bounce_samples import POSTFIX, build_raw_report
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, USER, MailServer, SmtpBehaviour, mail_server
from tests.helpers.mailbox_server import FakeMailbox, mailbox_server
from tests.helpers.microsoft_servers import CLIENT_ID, microsoft_servers
from tests.helpers.services.mail_sample import account, account_at, states
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.mail_page import EMAIL, MailPageDriver, members, write_to
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import until

pytestmark = pytest.mark.leaves_home
Serve = Callable[..., MailServer]


@pytest.fixture(autouse=True)
def _isolate_workstation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setattr(credentials, "_session_passwords", {})
    monkeypatch.setattr(MailSender, "pace_s", 0.0)


@pytest.fixture
def serve(monkeypatch: pytest.MonkeyPatch) -> Iterator[Serve]:
    """Yield a function that starts a fake SMTP server, detected as the provider of any address."""
    with ExitStack() as running:

        def start(*, name: str = "OVHcloud", **behaviour: Any) -> MailServer:
            server = running.enter_context(mail_server(SmtpBehaviour(**behaviour)))
            host = MailProvider(name=name, server="localhost", port=server.port, encryption=Encryption.TLS)
            monkeypatch.setattr(account_module, "detect_mail_provider", lambda _address: host)
            return server

        yield start


def open_account_dialog(window: MainWindow, user: SimulatedUser) -> MailAccountDialog:
    """Open the dialog by clicking the sending address on the mail page."""
    window.show_tab("mail")
    user.wait()
    page = window.current_page()
    assert isinstance(page, MailPage)
    user.click(page.account)
    return next(
        widget
        for widget in QApplication.topLevelWidgets()
        if isinstance(widget, MailAccountDialog) and widget.isVisible()
    )


def type_address(dialog: MailAccountDialog, user: SimulatedUser, address: str) -> None:
    dialog.form.focus("address")
    user.press("Ctrl+A")
    user.type(address)
    user.press("Tab")


def fill_in(dialog: MailAccountDialog, user: SimulatedUser, password: str = PASSWORD) -> None:
    """Enter the address and password with the keyboard."""
    dialog.form.focus("address")
    user.press("Ctrl+A")
    user.type(USER)
    user.press("Return")
    user.type(password)
    user.press("Return")


def checks_text(dialog: MailAccountDialog) -> str:
    return " · ".join(widget.text() for widget in dialog.checks.findChildren(type(dialog.title)) if widget.isVisible())


def test_an_account_is_tested_with_an_address_and_password_and_saved_only_once_confirmed(
    demo_window: MainWindow, user: SimulatedUser, serve: Serve
) -> None:
    server = serve()
    dialog = open_account_dialog(demo_window, user)
    assert dialog.form.fields["server"].isHidden()

    fill_in(dialog, user)
    assert dialog.form.fields["address"].message == "Messagerie OVHcloud"
    assert server.readers == [USER]
    assert "E-mail de test envoyé" in checks_text(dialog)
    assert get_app(demo_window).list_usable_mail_accounts() == ()
    assert_accessible(dialog)
    assert_no_cut_text(dialog)

    user.click(dialog.use_button)
    (saved_account,) = get_app(demo_window).list_usable_mail_accounts()
    assert (saved_account.address, saved_account.server, saved_account.port) == (USER, "localhost", server.port)
    assert PASSWORD not in repr(demo_window.settings)
    page = demo_window.current_page()
    assert isinstance(page, MailPage)
    assert page.account.text() == USER


def test_a_refused_password_is_marked_in_its_field_and_can_be_typed_again(
    demo_window: MainWindow, user: SimulatedUser, serve: Serve
) -> None:
    serve()
    dialog = open_account_dialog(demo_window, user)
    fill_in(dialog, user, "azerty")
    assert dialog.form.fields["password"].state == "error"
    assert dialog.form.fields["password"].control.hasFocus()
    assert dialog.use_button.isHidden()

    user.type(PASSWORD)
    user.press("Return")
    assert dialog.use_button.isVisible()
    dialog.reject()


def test_a_test_email_that_does_not_arrive_gives_advice_and_can_be_resent(
    demo_window: MainWindow, user: SimulatedUser, serve: Serve
) -> None:
    server = serve()
    dialog = open_account_dialog(demo_window, user)
    fill_in(dialog, user)
    user.click(dialog.not_received_button)
    assert "courrier indésirable" in checks_text(dialog)

    resend_button = next(
        widget for widget in dialog.checks.findChildren(type(dialog.use_button)) if widget.text() == "Renvoyer"
    )
    user.click(resend_button)
    assert server.readers == [USER, USER]

    dialog.reject()
    assert get_app(demo_window).list_usable_mail_accounts() == ()


def test_an_unknown_provider_reveals_the_server_settings(
    demo_window: MainWindow, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(account_module, "detect_mail_provider", lambda _address: None)
    dialog = open_account_dialog(demo_window, user)
    type_address(dialog, user, USER)
    assert dialog.form.fields["server"].isVisible()
    assert "serveur sortant" in dialog.form.fields["server"].message
    assert "Le serveur d’asso.example n’a pas été trouvé" in checks_text(dialog)
    dialog.reject()


def find_button(dialog: MailAccountDialog, text: str) -> QPushButton:
    return next(widget for widget in dialog.findChildren(QPushButton) if widget.isVisible() and widget.text() == text)


def list_visible_fields(dialog: MailAccountDialog) -> list[str]:
    return [key for key, field in dialog.form.fields.items() if field.isVisible()]


@pytest.mark.expects_warnings  # the OpenID Connect server logs the revoked token
def test_an_office_signs_in_with_microsoft_and_again_once_that_is_revoked(
    demo_window: MainWindow, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch, qtbot: QtBot
) -> None:
    pages: list[str] = []
    monkeypatch.setattr(account_module, "detect_mail_provider", lambda _address: MICROSOFT_365)
    monkeypatch.setattr(QDesktopServices, "openUrl", lambda url: not pages.append(url.toString(QUrl.FullyEncoded)))
    monkeypatch.setattr(graph_client, "INTERVAL_S", 0.0)

    def start_signing_in(dialog: MailAccountDialog) -> str:
        dialog.test.click()  # the simulated user would wait for the job, which waits for the browser
        qtbot.waitUntil(lambda: bool(pages), timeout=60_000)
        return pages.pop()

    with microsoft_servers(monkeypatch) as microsoft:
        dialog = open_account_dialog(demo_window, user)
        type_address(dialog, user, USER)
        assert dialog.password.isVisible() is False
        assert "Nouvelle inscription" in checks_text(dialog)
        assert find_button(dialog, "Utiliser Brevo")
        assert_accessible(dialog)
        assert_no_cut_text(dialog)

        # Signing in needs a client id.
        user.click(dialog.test)
        assert dialog.form.invalid_keys() == ("client_id",)
        user.type(CLIENT_ID)
        assert dialog.test.text() == "Se connecter avec Microsoft"

        # The user starts signing in, then cancels.
        start_signing_in(dialog)
        qtbot.waitUntil(lambda: "copiez le lien" in checks_text(dialog))
        find_button(dialog, "Annuler la connexion").click()
        user.wait()
        assert "dans Outlook" in checks_text(dialog)

        # The second attempt succeeds and sends the test e-mail.
        microsoft.browse(start_signing_in(dialog))
        user.wait()
        user.click(dialog.use_button)
        assert microsoft.readers == [USER]

        # Once access is revoked, e-mails wait and a notice asks to sign in again.
        microsoft.revoke()
        app = get_app(demo_window)
        notice = demo_window.overlay.notice
        mailing = write_to(app, EMAIL)
        until(demo_window, lambda: "Reconnectez-vous" in notice.text.text(), qtbot)
        assert set(states(app.outbox.messages(mailing)).values()) == {"waiting"}

        # Signing in from that notice sends them.
        user.click(notice.action)
        dialog = MailPageDriver(demo_window, user).dialog(MailAccountDialog)
        microsoft.browse(start_signing_in(dialog))
        user.wait()
        user.click(dialog.use_button)
        user.wait()
        assert set(states(app.outbox.messages(mailing)).values()) == {"accepted"}


def test_the_steps_follow_the_provider_with_a_relay_for_hotmail_and_an_app_password_for_gmail(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    dialog = open_account_dialog(demo_window, user)
    type_address(dialog, user, "chorale@hotmail.fr")
    assert "Hotmail" in checks_text(dialog)
    assert "gère" not in checks_text(dialog)
    assert_no_cut_text(dialog)
    assert dialog.test.text() != "Se connecter avec Microsoft"
    assert list_visible_fields(dialog) == ["address", "method", "login", "password", "name"]
    assert "clé SMTP" in checks_text(dialog)
    assert dialog.paid_plan.isVisible()
    assert_accessible(dialog)
    assert_no_cut_text(dialog)

    type_address(dialog, user, "chorale@yahoo.fr")
    assert "Yahoo" in checks_text(dialog)
    assert dialog.form.fields["password"].title.text() == "Mot de passe d’application"
    assert not dialog.paid_plan.isVisible()

    # A Gmail address typed next is asked for its application password, of 16 letters.
    type_address(dialog, user, "chorale@gmail.com")
    assert list_visible_fields(dialog)[:3] == ["address", "method", "password"]
    assert "16" in checks_text(dialog)
    assert dialog.form.fields["password"].title.text() == "Mot de passe d’application"
    dialog.reject()


def test_being_offline_blames_no_setting_and_keeps_the_steps(
    demo_window: MainWindow, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(_connection: SmtpConnection) -> None:
        raise MailConnectionError(MailConnectionFault.UNREACHABLE)

    monkeypatch.setattr(SmtpConnection, "connect", fail)
    dialog = open_account_dialog(demo_window, user)
    type_address(dialog, user, "chorale@orange.fr")
    dialog.password.setText(PASSWORD)
    user.click(dialog.test)
    assert "Vérifiez votre connexion Internet" in checks_text(dialog)
    assert dialog.form.invalid_keys() == ()

    # The steps for the relay stay beside the error.
    dialog.choose_method("brevo")
    user.type("login")
    user.click(dialog.test)
    assert "Vérifiez votre connexion Internet" in checks_text(dialog)
    assert "clé SMTP" in checks_text(dialog)
    assert_no_cut_text(dialog)

    # The server can still be typed by hand; Microsoft's switches to its sign-in.
    dialog.choose_method("password")
    dialog.expand_server_settings()
    user.type("smtp.office365.com")
    assert dialog.test.text() == "Se connecter avec Microsoft"
    dialog.reject()


@pytest.mark.parametrize("count", [1, 4])
def test_e_mails_held_by_a_limit_are_explained_and_can_be_tried_at_once(
    demo_window: MainWindow, user: SimulatedUser, serve: Serve, count: int
) -> None:
    driver = MailPageDriver(demo_window, user)
    reply = "550 5.4.5 Daily user sending limit exceeded."
    server = serve(rcpt_replies={email: reply for _id, _name, email in members(driver.app, count)})
    save_mail_account(driver.app.mail_accounts, account(server), PASSWORD)
    mailing = write_to(driver.app, *[EMAIL] * count)
    user.wait()

    demo_window.show_tab("home")
    user.wait(300)
    assert "mail-waiting" in [item.key for item in demo_window.current_page().today.visible_items()]  # type: ignore[attr-defined]

    page = driver.open()
    assert "limite le nombre" in page.card.strip.text.text()
    advice, quote = page.card.strip.detail.text().splitlines()
    assert advice.startswith(f"{count} e-mail")
    assert reply in quote
    assert not page.panel.failed_deliveries.isVisible()
    assert [
        line.message.next_at for line in page.panel.waiting_emails.findChildren(FailedDeliveryRow) if line.isVisible()
    ] == [None] * count

    # The provider lifts its limit.
    server.behaviour.rcpt_replies.clear()
    user.click(page.card.retry_button)
    user.wait(300)
    assert set(states(driver.app.outbox.messages(mailing)).values()) == {"accepted"}


def test_queued_emails_are_sent_once_an_account_is_set_up(
    demo_window: MainWindow, user: SimulatedUser, serve: Serve
) -> None:
    server = serve()
    app = get_app(demo_window)
    mailing = write_to(app, EMAIL, EMAIL)
    driver = MailPageDriver(demo_window, user)
    page = driver.open()
    assert page.card.isVisible()
    assert "adresse d’envoi sur cet ordinateur" in page.card.strip.text.text()

    user.click(page.card._fix_button)
    dialog = driver.dialog(MailAccountDialog)
    assert isinstance(dialog, MailAccountDialog)
    fill_in(dialog, user)
    user.click(dialog.use_button)
    user.wait()

    assert set(states(app.outbox.messages(mailing)).values()) == {"accepted"}
    assert len(server.readers) == 3  # the test e-mail and the two that were queued
    assert page.card.isHidden()


def test_a_paused_mailing_waits_until_it_is_resumed(demo_window: MainWindow, user: SimulatedUser, serve: Serve) -> None:
    serve()
    driver = MailPageDriver(demo_window, user)
    mailing = write_to(driver.app, EMAIL)
    page = driver.open()
    user.click(page.card.pause_button)
    assert page.card.pill.text == "Suspendu"

    user.click(page.account)
    dialog = driver.dialog(MailAccountDialog)
    assert isinstance(dialog, MailAccountDialog)
    fill_in(dialog, user)
    user.click(dialog.use_button)
    assert set(states(driver.app.outbox.messages(mailing)).values()) == {"waiting"}

    user.click(page.card.pause_button)
    user.wait()
    assert set(states(driver.app.outbox.messages(mailing)).values()) == {"accepted"}


def test_an_interrupted_mailing_resumes_with_a_notice_once_there_is_an_account(
    demo_window: MainWindow, user: SimulatedUser, serve: Serve
) -> None:
    server = serve()
    app = get_app(demo_window)
    notice = demo_window.overlay.notice
    write_to(app, EMAIL, EMAIL)
    user.wait()
    notice.dismiss()

    demo_window.context.shared(BackgroundMailSender).start()
    user.wait()
    assert notice.isHidden()  # there is no address to send from yet

    save_mail_account(get_app(demo_window).mail_accounts, account(server), PASSWORD)
    demo_window.context.shared(BackgroundMailSender).start()
    user.wait()
    assert len(server.readers) == 2
    assert "reprend. Il reste 2 e-mails" in notice.text.text()


def test_bounces_are_read_shortly_after_sending_when_the_option_is_ticked(
    demo_window: MainWindow, user: SimulatedUser, serve: Serve, monkeypatch: pytest.MonkeyPatch
) -> None:
    server = serve()
    app = get_app(demo_window)
    notice = demo_window.overlay.notice
    box = FakeMailbox()
    save_mail_account(get_app(demo_window).mail_accounts, account(server), PASSWORD)

    with mailbox_server(box) as mailbox:
        monkeypatch.setattr(imap_mailbox_reader, "PORT", mailbox.port)
        dialog = open_account_dialog(demo_window, user)
        user.click(dialog.read_bounces)
        user.click(dialog.test)  # the password is known
        assert "Suivi des e-mails non distribués activé" in checks_text(dialog)
        assert_accessible(dialog)
        assert_no_cut_text(dialog)
        user.click(dialog.use_button)
        assert get_app(demo_window).list_usable_mail_accounts()[0].incoming == "localhost"

        mailing = write_to(app, EMAIL)
        user.wait()
        assert set(states(app.outbox.messages(mailing)).values()) == {"accepted"}

        # A bounce report arrives. The check is scheduled; the test runs it instead of waiting.
        box.messages[1] = build_raw_report(POSTFIX, str(server.message(server.readers[-1])["Message-ID"]))
        notice.dismiss()
        watcher = demo_window.context.shared(BackgroundMailSender).bounce_watcher
        assert watcher._timer.isActive()
        assert watcher._timer.interval() == _AFTER_SENDING_MS
        watcher.poll()
        user.wait()
        assert set(states(app.outbox.messages(mailing)).values()) == {"refused"}
        assert "n’a pas été distribué" in notice.text.text()

        # If the mailbox can no longer be read, the account's tooltip says so.
        box.on_password = "NO IMAP is off"
        watcher.poll()
        user.wait()

    page = demo_window.current_page()
    assert isinstance(page, MailPage)
    assert "n’autorise pas la lecture de cette boîte" in page.account.toolTip()


def test_a_missing_password_is_asked_for_by_a_notice_when_mail_is_waiting(
    demo_window: MainWindow, user: SimulatedUser, serve: Serve, qtbot: QtBot
) -> None:
    server = serve()
    app = get_app(demo_window)
    notice = demo_window.overlay.notice
    save_mail_account(get_app(demo_window).mail_accounts, account(server), "")
    mailing = write_to(app, EMAIL)
    until(demo_window, lambda: f"mot de passe de {USER}" in notice.text.text(), qtbot)

    user.click(notice.action)
    dialog = next(
        widget
        for widget in QApplication.topLevelWidgets()
        if isinstance(widget, MailAccountDialog) and widget.isVisible()
    )

    assert dialog.password.hasFocus()
    user.type(PASSWORD)
    user.press("Return")
    user.click(dialog.use_button)
    user.wait()
    assert set(states(app.outbox.messages(mailing)).values()) == {"accepted"}


def test_a_colleagues_account_only_needs_its_password_and_a_stored_one_is_not_offered(
    demo_window: MainWindow, user: SimulatedUser, serve: Serve
) -> None:
    server = serve()
    app = get_app(demo_window)
    save_mail_account(app.mail_accounts, account(server), PASSWORD)
    demo_window.settings.mail.clear()  # as on another computer
    dialog = open_account_dialog(demo_window, user)
    assert (
        dialog.form.fields["password"].message
        == "Le mot de passe sera transmis uniquement à cette messagerie : localhost."
    )

    user.click(dialog.test)
    assert server.connection_count == 0

    user.type(PASSWORD)
    user.press("Return")
    user.click(dialog.use_button)
    assert [saved.address for saved in app.list_usable_mail_accounts()] == [USER]


def test_an_address_used_here_for_another_association_brings_its_server_but_not_its_password(
    demo_window: MainWindow, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(account_module, "detect_mail_provider", lambda _address: None)
    app = get_app(demo_window)
    save_mail_account(app.mail_accounts, account_at(4650), PASSWORD)
    demo_window.settings.mail["another association"] = demo_window.settings.mail.popitem()[1]
    app.undo()

    dialog = open_account_dialog(demo_window, user)
    type_address(dialog, user, USER)
    assert (dialog.form.value("server"), dialog.form.value("port")) == ("localhost", 4650)

    user.click(dialog.test)
    assert dialog.form.invalid_keys() == ("password",)
    dialog.reject()


def test_a_refused_sender_is_announced_on_any_page(demo_window: MainWindow, serve: Serve, qtbot: QtBot) -> None:
    server = serve(on_sender="550 5.7.1 Not your address")
    save_mail_account(get_app(demo_window).mail_accounts, account(server), PASSWORD)
    write_to(get_app(demo_window), EMAIL)
    qtbot.waitUntil(lambda: "interrompu" in demo_window.overlay.notice.text.text(), timeout=10_000)


def test_the_dialog_uses_the_height_of_a_small_screen(demo_window: MainWindow, user: SimulatedUser) -> None:
    demo_window.resize(1366, 728)
    dialog = open_account_dialog(demo_window, user)
    assert dialog.height() == 680  # nearly all of the window's 728 pixels
    dialog.reject()


@pytest.mark.parametrize("is_readable", [True, False])
def test_new_account_reads_bounces_if_it_can(
    demo_window: MainWindow, user: SimulatedUser, serve: Serve, monkeypatch: pytest.MonkeyPatch, is_readable: bool
) -> None:
    serve()
    box = FakeMailbox()
    if not is_readable:
        box.on_password = "NO IMAP is off"

    with mailbox_server(box) as mailbox:
        monkeypatch.setattr(imap_mailbox_reader, "PORT", mailbox.port)
        dialog = open_account_dialog(demo_window, user)
        assert dialog.read_bounces.isChecked()
        user.click(dialog.form.fields["address"].control)
        user.press("Ctrl+A")
        user.type(USER)
        user.click(dialog.password)
        user.type(PASSWORD)
        user.click(dialog.test)

    assert dialog.read_bounces.isChecked() == is_readable
    assert ("ne seront pas repérés" in checks_text(dialog)) != is_readable
    assert_no_cut_text(dialog)
    user.click(dialog.use_button)
    assert bool(get_app(demo_window).list_usable_mail_accounts()[0].incoming) == is_readable
