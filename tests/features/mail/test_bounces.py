"""Test reading bounces and unsubscribe requests from an IMAP mailbox, whatever its server does."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from dataclasses import replace
from datetime import timedelta

import keyring
import pytest

from secretariat.application import Application
from secretariat.core import credentials
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.features.mail.commands import QueueMailing
from secretariat.features.mail.mailbox_scanner import BounceAndUnsubscribeScanner
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.members.rules.members import Purpose
from secretariat.features.newsletter.text import UNSUBSCRIBED_MESSAGES
from secretariat.net import imap_mailbox_reader
from secretariat.net.smtp_replies import BounceReason
from tests.helpers import bounce_samples
from tests.helpers.bounce_samples import build_raw_report
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, USER
from tests.helpers.mailbox_server import FakeMailbox, mailbox_server
from tests.helpers.services.mail_sample import (
    account_at,
    add_association,
    add_recipient,
    build_email,
    queue_messages,
    states,
)

LETTER = b"From: Ami <ami@x.example>\r\nSubject: Bonjour\r\n\r\nMerci de votre envoi.\r\n"
Serve = Callable[..., FakeMailbox]


@pytest.fixture(autouse=True)
def _isolate_workstation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setattr(credentials, "_session_passwords", {})
    monkeypatch.setattr(keyring, "set_password", lambda *_secret: None)


@pytest.fixture
def serve(app: Application, monkeypatch: pytest.MonkeyPatch) -> Iterator[Serve]:
    """Yield a function that starts a fake IMAP server and configures the application to use it."""
    add_association(app)
    with ExitStack() as running:

        def start(**behaviour: object) -> FakeMailbox:
            box = FakeMailbox(**behaviour)  # type: ignore[arg-type]
            server = running.enter_context(mailbox_server(box))
            monkeypatch.setattr(imap_mailbox_reader, "PORT", server.port)
            mail_account = replace(account_at(465), incoming="localhost")
            credentials.save_password(mail_account.keyring_key, PASSWORD)
            app.list_usable_mail_accounts = lambda: (mail_account,)
            return box

        yield start


def record_accepted_emails(app: Application, *names: str) -> tuple[int, dict[str, str]]:
    """Record an accepted e-mail to each company; return the mailing id and message numbers by name."""
    mailing = queue_messages(
        app,
        *(
            build_email(add_recipient(app, name, f"{name}@asso.example"), name, f"{name}@asso.example")
            for name in names
        ),
    )

    numbers = {}
    while (due := app.outbox.claim_next_email(USER)) is not None:
        app.outbox.record_outcome(due.number, MessageState.ACCEPTED)
        numbers[due.content.name] = due.number
    return mailing, numbers


def test_bounces_mark_their_messages_as_refused_and_other_mail_is_not_opened(app: Application, serve: Serve) -> None:
    mailing, numbers = record_accepted_emails(app, "Abeille", "Bourdon", "Cigale", "Fourmi")
    box = serve(
        messages={
            3: LETTER,
            4: build_raw_report(bounce_samples.EXCHANGE, numbers["Abeille"]),
            7: build_raw_report(bounce_samples.OUT_OF_OFFICE, numbers["Bourdon"]),
            8: build_raw_report(bounce_samples.POSTFIX_DELAY, numbers["Cigale"]),
            9: build_raw_report(bounce_samples.POSTFIX, "<another@program.example>"),
            11: build_raw_report(bounce_samples.QMAIL, numbers["Fourmi"]),
        }
    )

    result = app.mail_reader.read()
    assert {row.name: row.trouble for row in result.messages} == {
        "Abeille": BounceReason.FULL,
        "Fourmi": BounceReason.UNKNOWN,
    }
    assert states(app.outbox.messages(mailing)) == {
        "Abeille": "refused",
        "Bourdon": "accepted",
        "Cigale": "accepted",
        "Fourmi": "refused",
    }
    assert box.opened == [4, 8, 9, 11]
    assert result.errors == {}


@pytest.mark.release
def test_each_reading_resumes_where_the_last_one_ended_even_with_a_new_scanner(app: Application, serve: Serve) -> None:
    _mailing, numbers = record_accepted_emails(app, "Abeille", "Bourdon")
    box = serve(messages={2: build_raw_report(bounce_samples.GMAIL, numbers["Abeille"])})
    assert len(app.mail_reader.read().messages) == 1
    assert app.mail_reader.read().messages == []
    assert BounceAndUnsubscribeScanner(app.outbox, app.list_usable_mail_accounts, app.clock).read().messages == []

    box.messages[5] = build_raw_report(bounce_samples.POSTFIX, numbers["Bourdon"])
    (row,) = app.mail_reader.read().messages
    assert row.name == "Bourdon"
    assert box.opened == [2, 5]

    box.validity = 2  # the server numbered everything again
    assert app.mail_reader.read().messages[0].state is MessageState.REFUSED
    assert box.opened == [2, 5, 2, 5]


def test_a_mailbox_of_5000_messages_is_read_from_the_last_month_on(
    app: Application, serve: Serve, clock: FixedClock
) -> None:
    _mailing, numbers = record_accepted_emails(app, "Abeille")
    today = clock.today("Europe/Paris")
    messages = dict.fromkeys(range(1, 5001), LETTER) | {
        4000: build_raw_report(bounce_samples.GMAIL, numbers["Abeille"])
    }

    # The same bounce also lies among the messages that are 40 days old.
    messages[10] = messages[4000]
    box = serve(messages=messages, arrived_on={number: today - timedelta(days=40) for number in range(1, 1000)})

    assert len(app.mail_reader.read().messages) == 1
    assert box.opened == [4000]


def test_an_unreadable_mailbox_reports_the_reason_and_loses_no_bounce(app: Application, serve: Serve) -> None:
    _mailing, numbers = record_accepted_emails(app, "Abeille")
    box = serve(messages={1: build_raw_report(bounce_samples.POSTFIX, numbers["Abeille"])})

    for behaviour, message in (
        ({"on_password": "NO [AUTHENTICATIONFAILED] IMAP is off"}, "n’autorise pas la lecture de cette boîte"),
        ({"offers_plain": False}, "n’autorise pas la lecture de cette boîte"),  # accents need PLAIN
        ({"on_password": "NO [UNAVAILABLE] later"}, "refuse les envois pour l’instant"),
        ({"cuts_at": "AUTHENTICATE"}, "Vérifiez votre connexion Internet"),
        ({"cuts_at": "FETCH"}, "Vérifiez votre connexion Internet"),
    ):
        vars(box).update({"on_password": "", "offers_plain": True, "cuts_at": ""} | behaviour)
        result = app.mail_reader.read()
        assert result.messages == []
        assert message in result.errors[USER]

    box.cuts_at = ""
    assert len(app.mail_reader.read().messages) == 1


def test_reading_a_silent_server_ends_without_error_on_timeout_or_when_stopped(
    app: Application, serve: Serve, monkeypatch: pytest.MonkeyPatch
) -> None:
    silence = threading.Event()
    box = serve(silence=silence)
    with monkeypatch.context() as short:
        short.setattr(BounceAndUnsubscribeScanner, "timeout_s", 0.05)
        assert app.mail_reader.read().errors == {}

    progress = Progress()
    with ThreadPoolExecutor(1) as executor:
        reading = executor.submit(app.mail_reader.read, progress)
        assert box.search_received.wait(30)
        app.mail_reader.stop()
        assert reading.result(60).errors == {}
    silence.set()


def test_a_mailbox_is_not_read_if_its_account_has_no_incoming_server(app: Application, serve: Serve) -> None:
    _mailing, numbers = record_accepted_emails(app, "Abeille")
    box = serve(messages={1: build_raw_report(bounce_samples.POSTFIX, numbers["Abeille"])})
    (allowed,) = app.list_usable_mail_accounts()
    app.list_usable_mail_accounts = lambda: (replace(allowed, incoming=""),)
    assert app.mail_reader.read().messages == []
    assert box.opened == []


def test_an_unsubscribe_email_is_recorded_for_good_and_leaves_queued_mail_waiting(
    app: Application, serve: Serve
) -> None:
    mailing = app.outbox.enqueue(
        QueueMailing(
            kind="newsletter",
            title="La lettre",
            sender=USER,
            held_s=0,
            messages=[
                build_email(add_recipient(app, "Abeille", "abeille@asso.example"), "Abeille", "abeille@asso.example")
            ],
        )
    )

    opt_out_mail = b"Subject: =?utf-8?Q?Re_:_Ne_plus_recevoir_la_lettre?=\r\n\r\n"
    box = serve(
        messages={
            1: b"From: Abeille <abeille@asso.example>\r\n" + opt_out_mail,
            2: b"From: nobody@x.example\r\n" + opt_out_mail,
            3: b"From: ami@x.example\r\nSubject: =?utf-99?Q?Ne?=\r\n\r\n",
        }
    )

    result = app.mail_reader.read()
    assert result.opt_outs == [_(UNSUBSCRIBED_MESSAGES[Purpose.NEWSLETTER], name="Abeille")]
    assert result.errors == {}
    assert box.opened == [1, 2]

    with pytest.raises(UserError):
        app.undo(app.history(limit=1)[0].id)
    assert states(app.outbox.messages(mailing)) == {"Abeille": "waiting"}
