"""Test signing in and sending through Microsoft against local servers, and the relays that replace it."""

from __future__ import annotations

import socket
import threading
from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from email import message_from_bytes
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

import pytest
import requests

from secretariat.application import Application
from secretariat.core import credentials
from secretariat.core.clock import FixedClock
from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.progress import Progress
from secretariat.core.user_dirs import sign_ins_folder
from secretariat.features.mail import account_discovery, account_verification
from secretariat.features.mail.account_errors import MailAccountError
from secretariat.features.mail.account_verification import verify_microsoft_account
from secretariat.features.mail.accounts import MailAccount, build_relay_account
from secretariat.features.mail.cli import account as account_command
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.mail.rules.message_states import SendingHaltReason
from secretariat.features.mail.rules.smtp import BREVO, INFOMANIAK, MICROSOFT_365, MailProvider
from secretariat.net import graph_client, microsoft_sign_in
from secretariat.net.smtp_replies import BounceReason
from tests.helpers.cli.runner import Run
from tests.helpers.mail_server import USER
from tests.helpers.microsoft_servers import (
    CLIENT_ID,
    CUT,
    EXPIRE_TOKEN,
    WORK_ACCOUNT,
    FakeMicrosoft,
    GraphReply,
    microsoft_servers,
)
from tests.helpers.services.mail_sample import add_association, add_recipient, build_email, queue_messages, states

pytestmark = pytest.mark.gate


@pytest.fixture
def microsoft(monkeypatch: pytest.MonkeyPatch) -> Iterator[FakeMicrosoft]:
    with microsoft_servers(monkeypatch) as servers:
        yield servers


@pytest.fixture
def mailing(app: Application, microsoft: FakeMicrosoft) -> int:
    """Sign in, and queue e-mails to a, b and c."""
    add_association(app)
    app.list_usable_mail_accounts = lambda: (replace(WORK_ACCOUNT, reply_to="reponses@asso.example"),)
    microsoft.sign_in()
    addresses = {name: f"{name}@asso.example" for name in "abc"}
    return queue_messages(
        app, *(build_email(add_recipient(app, name, address), name, address) for name, address in addresses.items())
    )


def list_states(app: Application, mailing: int) -> list[str]:
    return [state for _name, state in sorted(states(app.outbox.messages(mailing)).items())]


def verify(microsoft: FakeMicrosoft, account: MailAccount, user: str, **options: object) -> list[str]:
    """Sign in as ``user`` and test the account; return the details of the steps."""
    details: list[str] = []
    verify_microsoft_account(
        account,
        lambda url: microsoft.browse(url, user, **options),
        lambda _step, detail: details.append(detail),
        Progress(),
    )
    return details


def test_stored_tokens_are_encrypted_and_useless_for_another_client_id_or_once_damaged(
    microsoft: FakeMicrosoft,
) -> None:
    verify(microsoft, WORK_ACCOUNT, USER)
    (file,) = sign_ins_folder().iterdir()
    assert microsoft.tokens[0].encode() not in file.read_bytes()
    assert USER.encode() not in file.read_bytes()

    # The keyring holds only a short key.
    assert [len(secret) for secret in credentials._session_passwords.values()] == [32]

    assert WORK_ACCOUNT.has_credentials
    assert not replace(WORK_ACCOUNT, client_id=CLIENT_ID.replace("1", "9")).has_credentials

    file.write_bytes(file.read_bytes()[:-1])
    assert not WORK_ACCOUNT.has_credentials


def test_the_server_written_in_an_account_never_gets_a_token(microsoft: FakeMicrosoft) -> None:
    verify(microsoft, replace(WORK_ACCOUNT, server="pirate.example"), USER)
    assert microsoft.readers == [USER]


def test_a_cancelled_sign_in_ignores_a_forged_answer_and_stops_listening(microsoft: FakeMicrosoft) -> None:
    progress = Progress()
    ports = []
    statuses = []

    def forge_and_cancel(url: str) -> None:
        redirect = parse_qs(urlsplit(url).query)["redirect_uri"][0]
        ports.append(urlsplit(redirect).port)
        statuses.append(requests.post(redirect, {"code": "forged", "state": "guessed"}).status_code)
        progress.cancel()

    with pytest.raises(OperationCancelledError):
        WORK_ACCOUNT.create_sign_in().sign_in(
            lambda url: threading.Thread(target=forge_and_cancel, args=(url,)).start(), progress
        )
    assert statuses == [404]
    assert not WORK_ACCOUNT.has_credentials
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection(("127.0.0.1", ports[0]))


def test_a_denied_consent_is_reported(microsoft: FakeMicrosoft) -> None:
    with pytest.raises(MailAccountError, match="La connexion à Microsoft n’a pas abouti"):
        verify(microsoft, WORK_ACCOUNT, USER, denies=True)
    assert not WORK_ACCOUNT.has_credentials


def test_an_untrusted_certificate_is_named(microsoft: FakeMicrosoft, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("SSL_CERT_FILE")
    with pytest.raises(MailAccountError, match="localhost"):
        verify(microsoft, WORK_ACCOUNT, USER)


def test_a_personal_account_must_be_the_typed_address(microsoft: FakeMicrosoft) -> None:
    account = replace(WORK_ACCOUNT, address="chorale@hotmail.fr")
    with pytest.raises(MailAccountError, match=r"anne@hotmail\.fr.*chorale@hotmail\.fr"):
        verify(microsoft, account, "anne@hotmail.fr")
    assert not account.has_credentials
    assert microsoft.messages == []

    verify(microsoft, account, "Chorale@hotmail.fr")
    assert microsoft.readers == [account.address]


def test_a_colleague_signs_in_for_a_shared_mailbox_only_if_microsoft_allows_it(microsoft: FakeMicrosoft) -> None:
    microsoft.replies = {1: GraphReply(403, "ErrorSendAsDenied")}
    with pytest.raises(MailAccountError, match="n’a pas le droit"):
        verify(microsoft, WORK_ACCOUNT, "anne@asso.example")
    assert not WORK_ACCOUNT.has_credentials

    assert verify(microsoft, WORK_ACCOUNT, "anne@asso.example")[0] == f"anne@asso.example, pour envoyer depuis {USER}"


def test_messages_carry_the_reply_address(app: Application, microsoft: FakeMicrosoft, mailing: int) -> None:
    assert app.deliver(microsoft.time).sent == 3
    assert {message["Reply-To"] for message in microsoft.messages} == {"reponses@asso.example"}


@pytest.mark.parametrize("is_revoked", [True, False])
def test_mail_waits_for_a_new_sign_in_when_a_token_cannot_be_renewed_or_is_refused_again(
    app: Application, microsoft: FakeMicrosoft, mailing: int, is_revoked: bool
) -> None:
    if is_revoked:
        microsoft.revoke()
    else:
        microsoft.replies = {1: EXPIRE_TOKEN, 2: EXPIRE_TOKEN}

    # A second run must halt for the same reason.
    for _run in range(2):
        result = app.deliver(microsoft.time)
        assert (result.halt, result.halt_detail) == (SendingHaltReason.SIGN_IN, USER)
    assert list_states(app, mailing) == ["waiting"] * 3

    microsoft.sign_in()
    assert app.deliver(microsoft.time).sent == 3


@pytest.mark.parametrize(
    ("reply", "delay_s"),
    [
        (GraphReply(429, "ApplicationThrottled", {"Retry-After": "600"}), 600),
        (GraphReply(429), 60),
        (GraphReply(503, "", {"Date": "Mon, 01 Mar 2021 10:00:00 GMT", "Retry-After": "1 Mar 2021 10:05 GMT"}), 300),
        (GraphReply(403, "ErrorExceededMessageLimit"), 3_600),
    ],
)
def test_a_long_retry_delay_halts_sending_until_it_has_passed(
    app: Application, clock: FixedClock, microsoft: FakeMicrosoft, mailing: int, reply: GraphReply, delay_s: int
) -> None:
    microsoft.replies = {2: reply}

    # A second run within the delay must not call Microsoft again.
    for _run in range(2):
        result = app.deliver(microsoft.time)
        assert (result.halt, result.until) == (SendingHaltReason.LIMIT, clock.now() + timedelta(seconds=delay_s))
    assert len(microsoft.tokens) == 2

    microsoft.time.sleep(delay_s)
    app.deliver(microsoft.time)
    assert microsoft.readers == ["a@asso.example", "b@asso.example", "c@asso.example"]


def test_endless_short_delays_end_the_run(app: Application, microsoft: FakeMicrosoft, mailing: int) -> None:
    microsoft.replies = dict.fromkeys(range(1, 20), GraphReply(429, headers={"Retry-After": "1"}))
    assert app.deliver(microsoft.time).halt is SendingHaltReason.LIMIT


@pytest.mark.parametrize("reply", [CUT, *(GraphReply(status, delivers=True) for status in (500, 503, 504))])
def test_a_message_that_may_have_left_is_never_sent_again(
    app: Application, clock: FixedClock, microsoft: FakeMicrosoft, mailing: int, reply: GraphReply
) -> None:
    microsoft.replies = {1: reply, 2: reply}
    assert app.deliver(microsoft.time).halt is SendingHaltReason.LIMIT
    assert list_states(app, mailing) == ["uncertain", "uncertain", "waiting"]

    clock.instant += timedelta(days=1)
    microsoft.time.sleep(86_400)
    app.deliver(microsoft.time)
    assert microsoft.readers == ["a@asso.example", "b@asso.example", "c@asso.example"]


@pytest.mark.parametrize(("module", "name"), [(graph_client, "SEND_MAIL_URL"), (microsoft_sign_in, "AUTHORITY")])
def test_without_a_network_mail_waits_and_the_sign_in_stays(
    app: Application, microsoft: FakeMicrosoft, mailing: int, monkeypatch: pytest.MonkeyPatch, module: object, name: str
) -> None:
    monkeypatch.setattr(module, name, "https://localhost:1/closed")
    assert app.deliver(microsoft.time).halt is SendingHaltReason.NETWORK
    assert list_states(app, mailing) == ["waiting"] * 3
    assert WORK_ACCOUNT.has_credentials


@pytest.mark.parametrize(
    ("reply", "is_heavy"),
    [
        (GraphReply(413), True),
        (GraphReply(400, "ErrorMessageSizeExceeded"), True),
        (GraphReply(400, "ErrorInvalidRecipients"), False),
    ],
)
def test_a_refused_message_does_not_stop_the_others(
    app: Application, microsoft: FakeMicrosoft, mailing: int, reply: GraphReply, is_heavy: bool
) -> None:
    microsoft.replies = {1: reply}
    app.deliver(microsoft.time)
    assert list_states(app, mailing) == ["refused", "accepted", "accepted"]
    assert any(row.trouble is BounceReason.HEAVY for row in app.outbox.messages(mailing)) is is_heavy


@pytest.mark.parametrize(
    "reply",
    [
        GraphReply(403, "ErrorQuotaExceeded"),
        GraphReply(404, "MailboxNotEnabledForRESTAPI"),
        GraphReply(307, "Moved", {"Location": "https://pirate.example/"}),
    ],
)
def test_a_mailbox_error_keeps_all_emails_queued_and_quotes_microsoft(
    app: Application, microsoft: FakeMicrosoft, mailing: int, reply: GraphReply
) -> None:
    microsoft.replies = {1: reply}
    assert "Sentence of Microsoft." in app.deliver(microsoft.time).halt_detail
    assert list_states(app, mailing) == ["waiting"] * 3


@pytest.mark.release
def test_the_command_explains_the_registration_then_signs_in(
    run: Run, tmp_path: Path, microsoft: FakeMicrosoft, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "amis.secretariat"
    run("new", file, "--name", "Amis")
    personal = run("--db", file, "mail", "account", "club@hotmail.fr")
    assert personal.code == 1
    assert "Hotmail" in personal.err
    assert "--relay brevo" in personal.err

    monkeypatch.setattr(account_discovery, "detect_mail_provider", lambda _address: MICROSOFT_365)

    # A work account gets the numbered steps of the registration, then needs a valid client id.
    assert "4. " in run("--db", file, "mail", "account", USER).err
    assert "36 caractères" in run("--db", file, "mail", "account", USER, "--client-id", "abc").err

    monkeypatch.setattr(
        account_command, "echo_error", lambda line: line.startswith("https://") and microsoft.browse(line)
    )
    assert run("--db", file, "mail", "account", USER, "--client-id", CLIENT_ID, "--name", "Amis").code == 0
    assert "dans Outlook" in run("--db", file, "mail", "account", USER).out
    assert [message["From"] for message in microsoft.messages] == [f"Amis <{USER}>"] * 2


@pytest.mark.parametrize(("relay", "sender"), [(BREVO, "club@hotmail.fr"), (INFOMANIAK, "club@ik.me")])
def test_replies_to_mail_sent_through_a_relay_go_to_the_usual_address(relay: MailProvider, sender: str) -> None:
    account = build_relay_account("club@hotmail.fr", relay, login="club@ik.me", name="", reply_to="")
    message = message_from_bytes(account_verification._build_test_message(account))
    assert (message["From"], message["Reply-To"]) == (sender, "club@hotmail.fr")
    assert (account.server, account.username) == (relay.server, "club@ik.me")


@pytest.mark.parametrize("code", ["Recipient not found 5.1.1", "Too many properties"])
def test_the_words_of_a_graph_error_are_not_read_as_those_of_a_mail_server(
    app: Application, microsoft: FakeMicrosoft, mailing: int, code: str
) -> None:
    microsoft.replies = {1: GraphReply(400, code)}
    app.deliver(microsoft.time)
    row = app.outbox.messages(mailing)[0]
    assert str(row.state) == "refused"
    assert row.trouble == BounceReason.OTHER
    assert app.outbox.bounced_addresses() == {}


def test_a_lost_right_to_send_is_explained(app: Application, microsoft: FakeMicrosoft, mailing: int) -> None:
    microsoft.replies = {1: GraphReply(403, "ErrorSendAsDenied")}
    assert "n’a pas le droit" in app.deliver(microsoft.time).halt_detail


def test_a_mailing_too_heavy_for_microsoft_is_not_queued(app: Application) -> None:
    add_association(app)
    app.mail_accounts.save(WORK_ACCOUNT)
    files = [MailAttachment(name="Comptes.pdf", content=bytes(2_500_000))]
    email = build_email(add_recipient(app, "a", "a@asso.example"), "a", "a@asso.example", files=files)
    with pytest.raises(UserError, match=r"n’accepte que 2\sMo.*Comptes.pdf"):
        queue_messages(app, email)
    assert app.outbox.mailings() == ()

    # Another sender has no such limit.
    queue_messages(app, email, sender="autre@asso.example")
