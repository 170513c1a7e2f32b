"""The sheet of the sending account, against a real server; and the window's postman, who sends by it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import ExitStack
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from secretariat.application.post import Postman
from secretariat.base import servers
from secretariat.interchange import imap
from secretariat.mailing.accounts import Encryption, Provider, keep_account, kept_accounts
from secretariat.ui.mailing import account as sheet_module
from secretariat.ui.mailing.account import AccountSheet
from secretariat.ui.mailing.page import MailPage
from secretariat.ui.main_window import MainWindow
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, USER, Behaviour, MailServer, mail_server
from tests.helpers.mailbox_server import Box, mailbox_server
from tests.helpers.reports import POSTFIX, arrived
from tests.services.mail_sample import account, states
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text
from tests.ui.screens import an_app
from tests.ui.test_mail_page import EMAIL, Desk, write_to
from tests.ui.windows import until

pytestmark = pytest.mark.leaves_home
Serve = Callable[..., MailServer]


@pytest.fixture(autouse=True)
def _seat(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setattr(servers, "_in_hand", {})
    monkeypatch.setattr(Postman, "pace_s", 0.0)


@pytest.fixture
def serve(monkeypatch: pytest.MonkeyPatch) -> Iterator[Serve]:
    """A server that hosts every address."""
    with ExitStack() as running:

        def start(*, name: str = "OVHcloud", **behaviour: Any) -> MailServer:
            server = running.enter_context(mail_server(Behaviour(**behaviour)))
            host = Provider(name=name, server="localhost", port=server.port, encryption=Encryption.TLS)
            monkeypatch.setattr(sheet_module, "provider_of", lambda _address: host)
            return server

        yield start


def open_sheet(window: MainWindow, hands: Hands) -> AccountSheet:
    """By the address at the right of the tab."""
    window.show_tab("mail")
    hands.wait()
    page = window.current_page()
    assert isinstance(page, MailPage)
    hands.click(page.account)
    return next(each for each in QApplication.topLevelWidgets() if isinstance(each, AccountSheet) and each.isVisible())


def fill_in(sheet: AccountSheet, hands: Hands, password: str = PASSWORD) -> None:
    """The address first, then the password, with the keyboard alone."""
    sheet.form.focus("address")
    hands.press("Ctrl+A")
    hands.type(USER)
    hands.press("Return")
    hands.type(password)
    hands.press("Return")


def said(sheet: AccountSheet) -> str:
    return " · ".join(each.text() for each in sheet.checks.findChildren(type(sheet.title)) if each.isVisible())


def test_an_address_and_a_password_are_enough_and_nothing_is_green_before_a_message_has_left(
    opened: MainWindow, hands: Hands, serve: Serve
) -> None:
    server = serve()
    sheet = open_sheet(opened, hands)
    assert sheet.form.fields["server"].isHidden()
    fill_in(sheet, hands)
    assert sheet.form.fields["address"].message == "Hébergée par OVHcloud"
    assert server.readers == [USER]
    assert "Essai parti" in said(sheet)
    assert kept_accounts(opened.settings) == ()
    assert_accessible(sheet)
    assert_no_cut_text(sheet)
    hands.click(sheet.use)
    (kept,) = kept_accounts(opened.settings)
    assert (kept.address, kept.server, kept.port) == (USER, "localhost", server.port)
    assert PASSWORD not in repr(opened.settings)
    page = opened.current_page()
    assert isinstance(page, MailPage)
    assert page.account.text() == USER


def test_a_refused_password_is_said_beside_it_and_may_be_typed_again(
    opened: MainWindow, hands: Hands, serve: Serve
) -> None:
    serve()
    sheet = open_sheet(opened, hands)
    fill_in(sheet, hands, "azerty")
    assert sheet.form.fields["password"].state == "error"
    assert sheet.form.fields["password"].control.hasFocus()
    assert sheet.use.isHidden()
    hands.type(PASSWORD)
    hands.press("Return")
    assert sheet.use.isVisible()
    sheet.reject()


def test_where_nothing_arrives_the_likeliest_reasons_come_first(opened: MainWindow, hands: Hands, serve: Serve) -> None:
    server = serve()
    sheet = open_sheet(opened, hands)
    fill_in(sheet, hands)
    hands.click(sheet.nothing)
    assert "indésirables" in said(sheet)
    again = next(each for each in sheet.checks.findChildren(type(sheet.use)) if each.text() == "Renvoyer")
    hands.click(again)
    assert server.readers == [USER, USER]
    sheet.reject()
    assert kept_accounts(opened.settings) == ()


def test_an_unknown_host_unfolds_the_settings(
    opened: MainWindow, hands: Hands, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sheet_module, "provider_of", lambda _address: None)
    sheet = open_sheet(opened, hands)
    sheet.form.focus("address")
    hands.press("Ctrl+A")
    hands.type(USER)
    hands.press("Tab")
    assert sheet.form.fields["server"].isVisible()
    assert "serveur sortant" in sheet.form.fields["server"].message
    assert "Le serveur d’asso.example n’a pas été trouvé" in said(sheet)
    sheet.reject()


def test_what_waits_leaves_once_there_is_an_address(opened: MainWindow, hands: Hands, serve: Serve) -> None:
    server, app = serve(), an_app(opened)
    mailing = write_to(app, EMAIL, EMAIL)
    desk = Desk(opened, hands)
    page = desk.open()
    assert page.card.isVisible()
    assert "adresse d’envoi sur cet ordinateur" in page.card.strip.text.text()
    hands.click(page.card._mend)
    sheet = desk.dialog(AccountSheet)
    assert isinstance(sheet, AccountSheet)
    fill_in(sheet, hands)
    hands.click(sheet.use)
    hands.wait()
    assert set(states(app.outbox.messages(mailing)).values()) == {"accepted"}
    assert len(server.readers) == 3
    assert page.card.isHidden()


def test_a_suspended_mailing_stays_until_it_is_told_to_go_on(opened: MainWindow, hands: Hands, serve: Serve) -> None:
    serve()
    desk = Desk(opened, hands)
    mailing = write_to(desk.app, EMAIL)
    page = desk.open()
    hands.click(page.card.hold)
    assert page.card.pill.text == "Suspendu"
    hands.click(page.account)
    sheet = desk.dialog(AccountSheet)
    assert isinstance(sheet, AccountSheet)
    fill_in(sheet, hands)
    hands.click(sheet.use)
    assert set(states(desk.app.outbox.messages(mailing)).values()) == {"waiting"}
    hands.click(page.card.hold)
    hands.wait()
    assert set(states(desk.app.outbox.messages(mailing)).values()) == {"accepted"}


def test_what_was_leaving_when_the_program_was_closed_goes_on_and_it_is_said_once_it_does(
    opened: MainWindow, hands: Hands, serve: Serve
) -> None:
    server, app, notice = serve(), an_app(opened), opened.overlay.notice
    write_to(app, EMAIL, EMAIL)
    hands.wait()
    notice.dismiss()
    opened.context.postman.begin()
    hands.wait()
    assert notice.isHidden()  # there is no address to send from yet
    keep_account(opened.settings, account(server), PASSWORD)
    opened.context.postman.begin()
    hands.wait()
    assert len(server.readers) == 2
    assert "l’envoi reprend, encore 2 e-mails" in notice.text.text()


def test_refusals_are_read_where_the_tick_allows_it_a_minute_after_the_e_mails_left(
    opened: MainWindow, hands: Hands, serve: Serve, monkeypatch: pytest.MonkeyPatch
) -> None:
    server, app, notice, box = serve(), an_app(opened), opened.overlay.notice, Box()
    keep_account(opened.settings, account(server), PASSWORD)
    with mailbox_server(box) as mailbox:
        monkeypatch.setattr(imap, "PORT", mailbox.port)
        sheet = open_sheet(opened, hands)
        hands.click(sheet.refusals)
        hands.click(sheet.test)  # the password is known
        assert "Refus lisibles" in said(sheet)
        assert_accessible(sheet)
        assert_no_cut_text(sheet)
        hands.click(sheet.use)
        assert kept_accounts(opened.settings)[0].incoming == "localhost"
        mailing = write_to(app, EMAIL)
        hands.wait()
        assert set(states(app.outbox.messages(mailing)).values()) == {"accepted"}
        box.messages[1] = arrived(POSTFIX, str(server.message(server.readers[-1])["Message-ID"]))
        notice.dismiss()
        watch = opened.context.postman.refusals
        assert watch.is_soon
        watch.look()
        hands.wait()
        assert set(states(app.outbox.messages(mailing)).values()) == {"refused"}
        assert "est revenu" in notice.text.text()
        box.on_password = "NO IMAP is off"
        watch.look()
        hands.wait()
    page = opened.current_page()
    assert isinstance(page, MailPage)
    assert "ne laisse aucun programme lire cette boîte" in page.account.toolTip()


def test_a_password_that_nothing_keeps_is_asked_for_on_any_page_where_something_waits(
    opened: MainWindow, hands: Hands, serve: Serve, qtbot: QtBot
) -> None:
    server, app, notice = serve(), an_app(opened), opened.overlay.notice
    keep_account(opened.settings, account(server), "")
    mailing = write_to(app, EMAIL)
    until(opened, lambda: f"mot de passe de {USER}" in notice.text.text(), qtbot)
    hands.click(notice.action)
    sheet = next(each for each in QApplication.topLevelWidgets() if isinstance(each, AccountSheet) and each.isVisible())
    assert sheet.password.hasFocus()
    hands.type(PASSWORD)
    hands.press("Return")
    hands.click(sheet.use)
    hands.wait()
    assert set(states(app.outbox.messages(mailing)).values()) == {"accepted"}
