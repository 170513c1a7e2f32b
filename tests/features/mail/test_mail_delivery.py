"""Test that e-mails are sent exactly once through a real SMTP connection, whatever the server does."""

from __future__ import annotations

import sqlite3
import threading
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from pathlib import Path
from types import SimpleNamespace

import keyring
import pytest

from secretariat.application import Application
from secretariat.bootstrap import open_association
from secretariat.core import credentials
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.progress import Progress
from secretariat.core.workstation_settings import Settings
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.backups.repair import repair_file
from secretariat.db.change_feed import Changes
from secretariat.db.raw_sqlite import raw_connection
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.rows import DeliveryResult, MailAttachment
from secretariat.features.mail.rules.message_states import SendingHaltReason
from secretariat.features.mail.rules.smtp import BREVO
from secretariat.features.mail.sender import MailSender
from secretariat.features.members.commands import EditMember
from secretariat.net import smtp_client
from secretariat.net.smtp_replies import BounceReason
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, USER, MailServer, SmtpBehaviour, mail_server
from tests.helpers.services.mail_sample import (
    account,
    add_association,
    add_recipient,
    build_email,
    queue_messages,
    states,
)
from tests.helpers.workstations import other_workstation

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]

Serve = Callable[..., MailServer]


@pytest.fixture(autouse=True)
def _isolate_workstation(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setattr(credentials, "_session_passwords", {})
    monkeypatch.setattr(keyring, "set_password", lambda *_secret: None)
    monkeypatch.setattr(MailSender, "pace_s", 0.0)


@pytest.fixture
def serve(app: Application) -> Iterator[Serve]:
    """Yield a function that starts a fake SMTP server and configures the application to use it."""
    add_association(app)
    with ExitStack() as running:

        def start(*, is_wrapped: bool = True, **behaviour: object) -> MailServer:
            server = running.enter_context(mail_server(SmtpBehaviour(**behaviour), is_wrapped=is_wrapped))  # type: ignore[arg-type]
            mail_account = account(server)
            credentials.save_password(mail_account.keyring_key, PASSWORD)
            app.list_usable_mail_accounts = lambda: (mail_account,)
            return server

        yield start


def write_to(app: Application, *names: str, **options: object) -> int:
    """Create a company for each name, queue an e-mail to each, and return the id of the mailing."""
    readers = [
        build_email(add_recipient(app, name, f"{name}@asso.example"), name, f"{name}@asso.example") for name in names
    ]
    return queue_messages(app, *readers, **options)  # type: ignore[arg-type]


@pytest.mark.parametrize("is_wrapped", [True, False])
def test_an_email_arrives_with_its_headers_text_and_attachment_and_is_recorded(
    app: Application, serve: Serve, clock: FixedClock, is_wrapped: bool
) -> None:
    server = serve(is_wrapped=is_wrapped)
    attachment = MailAttachment(name="Convocation, « AG ».pdf", content=b"%PDF-1.7 \x00\xff")
    abeille = add_recipient(app, "Abeille & Fils, SARL", "abeille@asso.example")
    mailing = queue_messages(
        app, build_email(abeille, "Abeille & Fils, SARL", "abeille@asso.example", files=[attachment])
    )

    assert app.deliver().sent == 1
    message = server.message("abeille@asso.example")
    assert [address.addr_spec for address in message["To"].addresses] == ["abeille@asso.example"]
    assert message["From"].addresses[0].display_name == "Arvenne, « Numérique »"
    assert message["Message-ID"].endswith("@asso.example>")
    assert message["X-Unsent"] is None

    text = message.get_body(("plain",))
    page = message.get_body(("html",))
    assert text is not None
    assert page is not None
    assert text.get_content().replace("\r\n", "\n") == "Bonjour Abeille & Fils, SARL,\n.\nÀ bientôt\n"
    (attached,) = message.iter_attachments()
    assert (attached.get_filename(), attached.get_content()) == (attachment.name, attachment.content)

    (row,) = app.outbox.messages(mailing)
    assert (str(row.state), row.sent_on, row.reply) == ("accepted", clock.today(), "250 taken")
    assert app.outbox.message_content(row.id).files == (attachment,)


def test_a_held_email_is_not_sent_yet_and_can_be_undone(app: Application, serve: Serve, clock: FixedClock) -> None:
    server = serve()
    write_to(app, "abeille", "balise", held_s=20)
    result = app.deliver()
    assert (result.sent, result.until) == (0, clock.now() + timedelta(seconds=20))

    app.undo()
    clock.instant += timedelta(minutes=1)
    assert app.deliver() == DeliveryResult()
    assert server.accepted == []
    assert app.outbox.mailings() == ()


def test_a_refused_recipient_blocks_nobody_and_alone_is_resent_once_corrected(
    app: Application, serve: Serve, clock: FixedClock
) -> None:
    refused = "550 5.1.1 unknown user"
    server = serve(rcpt_replies={"cinq@asso.example": refused})
    mailing = write_to(app, "un", "deux", "trois", "quatre", "cinq", "six")

    assert app.deliver().sent == 5
    row = next(row for row in app.outbox.messages(mailing) if row.name == "cinq")
    assert (str(row.state), row.reply, row.trouble) == ("refused", refused, BounceReason.UNKNOWN)
    assert not row.is_ready
    with pytest.raises(UserError):
        app.undo()  # five have left

    # With a corrected address, that e-mail alone is resent, and only once.
    member = app.members.member(row.party_id)
    app.members.edit_member(EditMember(party_id=member.id, version=member.version, email="nouveau@asso.example"))
    rows = app.outbox.messages(mailing)
    assert [row.name for row in rows if row.is_ready] == ["cinq"]
    assert app.outbox.resend([row.id for row in rows]) == 1
    with pytest.raises(UserError):
        app.outbox.resend([row.id for row in rows])

    clock.instant += timedelta(seconds=20)
    assert app.deliver().sent == 1
    assert sorted(server.readers) == sorted(
        [
            "un@asso.example",
            "deux@asso.example",
            "trois@asso.example",
            "quatre@asso.example",
            "six@asso.example",
            "nouveau@asso.example",
        ]
    )
    assert "Bonjour cinq" in str(server.message("nouveau@asso.example").get_body(("plain",)))
    assert set(states(app.outbox.messages(mailing)).values()) == {"accepted"}


@pytest.mark.parametrize("pipelines", [False, True])
@pytest.mark.parametrize("quirk", [{}, {"takes_any_text": True}, {"hangs_up_on_refusal": True}], ids=str)
def test_a_refusal_is_attributed_to_the_right_recipient_with_or_without_pipelining(
    app: Application, serve: Serve, pipelines: bool, quirk: dict[str, bool]
) -> None:
    server = serve(rcpt_replies={"deux@asso.example": "550 5.1.1 no"}, pipelines=pipelines, **quirk)
    mailing = write_to(app, "un", "deux", "trois")
    app.deliver()
    assert states(app.outbox.messages(mailing)) == {"un": "accepted", "deux": "refused", "trois": "accepted"}
    assert server.readers == ["un@asso.example", "trois@asso.example"]


def test_a_resend_can_be_undone_only_while_it_is_held(app: Application, serve: Serve, clock: FixedClock) -> None:
    server = serve(rcpt_replies={"un@asso.example": "552 5.2.2 mailbox full"})
    mailing = write_to(app, "un")
    app.deliver()
    (refused,) = app.outbox.messages(mailing)

    server.behaviour.rcpt_replies = {}
    app.outbox.resend([refused.id])
    result = app.deliver()
    assert (result.sent, result.until) == (0, clock.now() + timedelta(seconds=20))

    # Undone while it is held, the resend can be neither redone nor sent.
    app.undo()
    with pytest.raises(UserError):
        app.redo()
    clock.instant += timedelta(minutes=1)
    assert app.deliver() == DeliveryResult()

    # Once sent, it cannot be undone.
    app.outbox.resend([refused.id])
    clock.instant += timedelta(seconds=20)
    assert app.deliver().sent == 1

    with pytest.raises(UserError, match="déjà été envoyé à un"):
        app.undo()
    assert states(app.outbox.messages(mailing)) == {"un": "accepted"}
    assert server.readers == ["un@asso.example"]


def test_an_address_change_cannot_be_undone_once_an_email_was_sent_to_it(
    app: Application, serve: Serve, clock: FixedClock
) -> None:
    serve()
    mailing = write_to(app, "un", held_s=20)
    (row,) = app.outbox.messages(mailing)
    member = app.members.member(row.party_id)
    app.members.edit_member(EditMember(party_id=member.id, version=member.version, email="nouveau@asso.example"))

    clock.instant += timedelta(seconds=20)
    assert app.deliver().sent == 1
    with pytest.raises(UserError):
        app.undo()
    assert [message.address for message in app.outbox.messages(mailing)] == ["nouveau@asso.example"]


def test_an_email_disconnected_before_the_reply_is_not_retried_and_stays_uncertain_until_marked_as_sent(
    app: Application, serve: Serve, clock: FixedClock
) -> None:
    server = serve(cuts_before_answer={1})
    mailing = write_to(app, "un", "deux", "trois")
    assert app.deliver().sent == 2
    assert states(app.outbox.messages(mailing)) == {"un": "accepted", "deux": "uncertain", "trois": "accepted"}

    clock.instant += timedelta(days=8)
    assert app.deliver().sent == 0
    assert len(server.accepted) == 3  # only the server knows that it had the second one

    (row,) = [row for row in app.outbox.messages(mailing) if row.name == "deux"]
    assert not row.is_ready
    app.outbox.mark_sent(mailing, message_ids=[row.id])
    assert set(states(app.outbox.messages(mailing)).values()) == {"accepted"}


@pytest.mark.release
def test_an_email_disconnected_during_its_text_is_deferred_or_uncertain(app: Application, serve: Serve) -> None:
    server = serve(cuts_in_text={0, 2})
    heavy = MailAttachment(name="Comptes.pdf", content=bytes(range(256)) * 40_000)
    readers = [
        build_email(add_recipient(app, name, f"{name}@asso.example"), name, f"{name}@asso.example", files=[heavy])
        for name in ("un", "deux", "trois")
    ]
    mailing = queue_messages(app, *readers)

    assert app.deliver().sent == 1
    assert server.readers == ["deux@asso.example"]
    states_by_name = states(app.outbox.messages(mailing))
    assert states_by_name["deux"] == "accepted"
    assert {states_by_name["un"], states_by_name["trois"]} <= {"later", "uncertain"}


def test_a_deferred_email_is_retried_for_five_days_then_refused(
    app: Application, serve: Serve, clock: FixedClock
) -> None:
    server = serve(rcpt_replies={"un@asso.example": "452 4.2.2 mailbox full"})
    mailing = write_to(app, "un", "deux")
    assert app.deliver().sent == 1

    waits = []
    while (row := app.outbox.messages(mailing)[1]).next_at is not None:
        waits.append(row.next_at - clock.now())
        clock.instant = row.next_at
        assert app.deliver().sent == 0

    assert waits == [timedelta(minutes=15), timedelta(hours=1), timedelta(hours=4), *[timedelta(days=1)] * 5]
    assert (str(row.state), row.trouble, row.attempts) == ("refused", BounceReason.FULL, 9)
    assert row.is_ready
    assert server.readers == ["deux@asso.example"]


def test_a_rate_limit_slows_then_pauses_sending_without_counting_an_attempt(
    app: Application, serve: Serve, clock: FixedClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    # The time that an attempt takes is deducted from the next pause.
    monkeypatch.setattr("secretariat.features.mail.sender.time", SimpleNamespace(monotonic=lambda: 0.0))
    too_many = "451 4.7.1 too many messages, slow down"
    server = serve(rcpt_replies={"deux@asso.example": too_many})
    mailing = write_to(app, "un", "deux", "trois")
    assert app.deliver(RecordingProgress()).sent == 2
    deux = next(row for row in app.outbox.messages(mailing) if row.name == "deux")
    assert (str(deux.state), deux.attempts, deux.next_at) == ("later", 0, clock.now() + timedelta(minutes=15))

    server.behaviour.on_sender = too_many
    clock.instant += timedelta(minutes=15)
    write_to(app, *(f"lecteur-{rank}" for rank in range(9)))
    progress = RecordingProgress()
    result = app.deliver(progress)
    assert (result.sent, result.halt, result.until) == (0, SendingHaltReason.LIMIT, clock.now() + timedelta(minutes=15))
    assert progress.pauses == [1, 2, 4, 8, 16, 32]  # twice as slow each time, then not at all for a while

    server.behaviour.on_sender = "250 ok"
    server.behaviour.rcpt_replies = {}
    clock.instant += timedelta(minutes=15)
    assert app.deliver().sent == 1 + 9  # « deux » and the second mailing


SIX_NAMES = ("a", "b", "c", "d", "e", "f")


def refuse(names: Iterable[str], reply: str) -> dict[str, str]:
    """Return the server's reply by address; ``{address}`` and ``{queue_id}`` differ for each."""
    return {
        f"{name}@asso.example": reply.format(address=f"{name}@asso.example", queue_id=f"4F{rank}C{name}")
        for rank, name in enumerate(names)
    }


@pytest.mark.parametrize(
    ("step", "reply", "halt"),
    [
        ("data", "554 5.7.0 This account has exceeded its allowance of outgoing messages", SendingHaltReason.LIMIT),
        ("rcpt", "554 5.7.1 <unknown[203.0.113.7]>: Client host rejected: Access denied", SendingHaltReason.SERVER),
        ("data", "550 {queue_id} Words that nobody has seen", SendingHaltReason.SERVER),
        ("rcpt", "550 5.1.1 <{address}>: User unknown", SendingHaltReason.SERVER),
        ("rcpt", "451 4.3.0 {queue_id} Local problem", SendingHaltReason.SERVER),
    ],
)
def test_three_identical_refusals_halt_the_mailing_until_the_server_accepts_again(
    app: Application, serve: Serve, step: str, reply: str, halt: SendingHaltReason
) -> None:
    replies = refuse(SIX_NAMES[1:], reply)
    server = serve(**{f"{step}_replies": replies})
    mailing = write_to(app, *SIX_NAMES)

    result = app.deliver()
    assert result.sent == 1
    assert result.halt == halt
    assert [email.name for email in result.undelivered] == ["b", "c", "d"]
    assert replies["d@asso.example"] in result.halt_detail
    assert list(states(app.outbox.messages(mailing)).values()) == ["accepted", *["later"] * 3, "waiting", "waiting"]
    assert app.outbox.bounced_addresses() == {}

    replies.clear()
    assert app.deliver().sent == 5
    assert len(set(server.readers)) == len(server.readers) == 6


def test_a_server_that_refuses_everybody_marks_no_address_as_bounced(
    app: Application, serve: Serve, clock: FixedClock
) -> None:
    serve(rcpt_replies=refuse("abcd", "550 5.1.1 <{address}>: User unknown"))
    mailing = write_to(app, *"abcd")
    for _run in range(8):
        app.deliver()
        clock.instant += timedelta(minutes=15)
    assert set(states(app.outbox.messages(mailing)).values()) == {"later"}
    assert app.outbox.bounced_addresses() == {}


def test_three_unknown_addresses_in_a_row_count_as_bounced_once_another_email_is_accepted(
    app: Application, serve: Serve
) -> None:
    dead = refuse("abc", "550 5.1.1 <{address}>: User unknown")
    serve(rcpt_replies=dead)
    mailing = write_to(app, *SIX_NAMES)
    assert app.deliver().sent == 0
    result = app.deliver()
    assert result.sent == 3
    assert result.halt is None
    assert set(app.outbox.bounced_addresses()) == set(dead)
    assert list(states(app.outbox.messages(mailing)).values()) == ["refused"] * 3 + ["accepted"] * 3


def test_a_mailing_to_three_unknown_addresses_only_ends_as_refused(
    app: Application, serve: Serve, clock: FixedClock
) -> None:
    serve(rcpt_replies=refuse("abc", "550 5.1.1 User unknown"))
    mailing = write_to(app, *"abc")
    for _day in range(10):
        app.deliver()
        clock.instant += timedelta(days=1)
    assert set(states(app.outbox.messages(mailing)).values()) == {"refused"}


def test_a_refusal_that_blames_the_sender_for_one_recipient_holds_nobody_back(
    app: Application, serve: Serve, clock: FixedClock
) -> None:
    serve(rcpt_replies=refuse("a", "554 5.7.1 Relay access denied"))
    mailing = write_to(app, *"ab")
    assert app.deliver().halt is None
    assert states(app.outbox.messages(mailing)) == {"a": "later", "b": "accepted"}

    clock.instant += timedelta(minutes=15)
    write_to(app, "c")
    app.deliver()
    row = app.outbox.messages(mailing)[0]
    assert (str(row.state), row.trouble) == ("refused", BounceReason.SENDER)
    assert row.is_ready


def test_a_refused_sender_halts_sending_and_shows_the_servers_reply(app: Application, serve: Serve) -> None:
    server = serve(on_sender="501 5.1.0 Emetteur invalide. Invalid Sender. OFR004_405 [405]")
    mailing = write_to(app, *"ab")
    assert server.behaviour.on_sender in app.deliver().halt_detail
    assert states(app.outbox.messages(mailing)) == {"a": "waiting", "b": "waiting"}


def test_a_deferred_email_is_resent_without_waiting_for_its_turn(app: Application, serve: Serve) -> None:
    server = serve(rcpt_replies=refuse("a", "452 4.2.2 mailbox full"))
    mailing = write_to(app, "a")
    app.deliver()
    server.behaviour.rcpt_replies.clear()
    assert app.outbox.resend([row.id for row in app.outbox.messages(mailing)], held_s=0) == 1
    assert app.deliver().sent == 1


def test_forgetting_the_refusals_of_a_mailing_brings_its_addresses_back_in_one_undo_step(
    app: Application, serve: Serve
) -> None:
    serve(rcpt_replies=refuse("ab", "550 5.1.1 User unknown"))
    mailing = write_to(app, *"abc")
    app.deliver()

    assert app.outbox.forget_refusals(mailing) == 2
    assert app.outbox.bounced_addresses() == {}
    assert sum(row.is_ready for row in app.outbox.messages(mailing)) == 2
    with pytest.raises(UserError):
        app.outbox.forget_refusals(mailing)

    app.undo()
    assert len(app.outbox.bounced_addresses()) == 2


class RecordingProgress(Progress):
    """A progress that records the pauses between messages instead of waiting."""

    def __init__(self) -> None:
        super().__init__()
        self.pauses: list[int] = []

    def sleep(self, seconds: float) -> bool:
        self.pauses.append(round(seconds))
        return False


def test_sending_stops_after_the_current_email_when_cancelled_and_a_paused_mailing_waits(
    app: Application, serve: Serve
) -> None:
    server = serve()
    mailing = write_to(app, "un", "deux", "trois")
    assert app.deliver(CancellingProgress(after=2)).sent == 2
    app.outbox.pause(mailing)
    assert app.deliver().sent == 0
    app.outbox.resume(mailing)
    assert app.deliver().sent == 1
    assert server.readers == ["un@asso.example", "deux@asso.example", "trois@asso.example"]


class CancellingProgress(Progress):
    """A progress that cancels itself during the pause that follows ``after`` messages."""

    def __init__(self, after: int) -> None:
        super().__init__()
        self._left = after

    def sleep(self, _seconds: float) -> bool:
        self._left -= 1
        if not self._left:
            self.cancel()
        return self.is_cancelled


def test_nothing_is_sent_to_a_server_with_an_untrusted_certificate(
    app: Application, serve: Serve, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", "")
    server = serve()
    mailing = write_to(app, "un")
    result = app.deliver()
    assert (result.sent, result.halt) == (0, SendingHaltReason.SERVER)
    assert "identité" in result.halt_detail
    assert server.texts == 0
    assert states(app.outbox.messages(mailing)) == {"un": "waiting"}


def test_nothing_is_sent_to_a_server_without_tls(app: Application, serve: Serve) -> None:
    server = serve(is_wrapped=False, offers_tls=False)
    write_to(app, "un")
    assert app.deliver().halt is SendingHaltReason.SERVER
    assert server.texts == 0


def test_an_email_halted_by_a_wrong_password_is_sent_once_the_password_is_corrected(
    app: Application, serve: Serve
) -> None:
    server = serve()
    write_to(app, "un")
    (mail_account,) = app.list_usable_mail_accounts()
    credentials.save_password(mail_account.keyring_key, "autre")
    assert app.deliver().halt is SendingHaltReason.PASSWORD
    credentials.save_password(mail_account.keyring_key, PASSWORD)
    assert app.deliver().sent == 1
    assert server.readers == ["un@asso.example"]


def test_a_missing_password_halts_sending_without_connecting(
    app: Application, serve: Serve, monkeypatch: pytest.MonkeyPatch
) -> None:
    server = serve()
    write_to(app, "un")
    monkeypatch.setattr(credentials, "_session_passwords", {})  # the program was closed since
    monkeypatch.setattr(keyring, "get_password", lambda *_args: None)
    assert app.deliver().halt is SendingHaltReason.UNTYPED
    assert server.connection_count == 0
    credentials.save_password(app.list_usable_mail_accounts()[0].keyring_key, PASSWORD)
    assert app.deliver().sent == 1


def test_a_silent_server_leaves_the_email_uncertain_and_an_unreachable_one_is_retried_in_a_minute(
    app: Application, serve: Serve, clock: FixedClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    server = serve(wait=threading.Event())
    monkeypatch.setattr(smtp_client, "TIMEOUT_S", 0.3)
    mailing = write_to(app, "un")
    assert app.deliver().sent == 0
    assert states(app.outbox.messages(mailing)) == {"un": "uncertain"}  # the text had left

    server.server_close()
    write_to(app, "deux")
    result = app.deliver()
    assert (result.halt, result.until) == (SendingHaltReason.NETWORK, clock.now() + timedelta(minutes=1))


def test_sending_reconnects_when_the_server_limits_messages_per_connection(app: Application, serve: Serve) -> None:
    server = serve(max_per_connection=2)
    write_to(app, "un", "deux", "trois", "quatre", "cinq")
    assert app.deliver().sent == 5
    assert server.connection_count == 3


def test_two_workstations_sending_at_once_send_each_email_once(app: Application, serve: Serve) -> None:
    server = serve()
    names = [f"lecteur-{rank}" for rank in range(30)]
    mailing = write_to(app, *names)
    with other_workstation(app) as other, ThreadPoolExecutor() as pool:
        other.list_usable_mail_accounts = app.list_usable_mail_accounts
        results = list(pool.map(lambda workstation: workstation.deliver(), (app, other)))

    assert sum(result.sent for result in results) == 30
    assert sorted(server.readers) == sorted(f"{name}@asso.example" for name in names)
    assert set(states(app.outbox.messages(mailing)).values()) == {"accepted"}


def test_delivery_adds_no_history_entry_but_other_workstations_see_it(app: Application, serve: Serve) -> None:
    serve()
    mailing = write_to(app, "un", "deux")
    published_changes: list[Changes] = []
    with other_workstation(app) as other:
        other.changes.subscribe(published_changes.append)
        before = len(app.history())
        app.deliver()
        other.store.poll()
        assert len(app.history()) == before
        assert any("message" in changes.tables for changes in published_changes)
        assert not any(changes.is_undoable for changes in published_changes)
        assert set(states(other.outbox.messages(mailing)).values()) == {"accepted"}


sqlite_only = pytest.mark.parametrize("target", ["sqlite"], indirect=True)


@dataclass(frozen=True)
class WaitingEmail:
    """An e-mail that waits in an association's file, in its backup and in a copy made by hand."""

    server: MailServer
    mailing_id: int
    file: Path
    backup: Path
    copy: Path


@pytest.fixture
def waiting(app: Application, serve: Serve) -> WaitingEmail:
    server = serve()
    file = Path(app.store.target)
    mailing_id = write_to(app, "abeille")

    backup = app.backup_now()
    assert backup is not None
    by_hand = file.with_stem("asso - Copie")
    with raw_connection(file) as original, closing(sqlite3.connect(by_hand)) as copy:
        original.backup(copy)
        copy.execute("PRAGMA journal_mode=WAL")  # as the file manager leaves it
    return WaitingEmail(server, mailing_id, file, backup.path, by_hand)


@pytest.fixture
def sent(app: Application, waiting: WaitingEmail) -> WaitingEmail:
    """Send the e-mail from the original file and close it; the e-mail still waits in the copies."""
    app.deliver()
    app.close_without_backup()
    return waiting


@pytest.fixture
def unsent(app: Application, waiting: WaitingEmail) -> WaitingEmail:
    """Close the original file without sending the e-mail."""
    app.close_without_backup()
    return waiting


def deliver_from(app: Application, file: Path, email: WaitingEmail, *, workstation: str = "") -> dict[str, str]:
    """Open ``file``, by default at the workstation of ``app``, deliver, and return the states by recipient."""
    reopened = open_association(file, Settings(seat=workstation or app.store.workstation), clock=app.clock)
    reopened.list_usable_mail_accounts = app.list_usable_mail_accounts
    reopened.deliver()
    states_by_name = states(reopened.outbox.messages(email.mailing_id))
    reopened.close_without_backup()
    return states_by_name


@sqlite_only
def test_an_email_is_not_sent_again_from_a_restored_backup(
    app: Application, sent: WaitingEmail, clock: FixedClock
) -> None:
    restore_backup(sent.backup, sent.file, now=clock.now())

    assert deliver_from(app, sent.file, sent) == {"abeille": "uncertain"}
    assert len(sent.server.readers) == 1


@sqlite_only
def test_an_email_is_not_sent_again_from_a_repaired_file(
    app: Application, sent: WaitingEmail, clock: FixedClock
) -> None:
    sent.file.write_bytes(bytes(4096))
    repair_file(sent.file, now=clock.now())

    assert deliver_from(app, sent.file, sent) == {"abeille": "uncertain"}
    assert len(sent.server.readers) == 1


@sqlite_only
def test_an_email_is_not_sent_again_from_a_backup_opened_as_a_file(app: Application, sent: WaitingEmail) -> None:
    moved_backup = sent.backup.rename(sent.file.with_stem("copie"))

    assert deliver_from(app, moved_backup, sent) == {"abeille": "uncertain"}
    assert len(sent.server.readers) == 1


@sqlite_only
def test_an_email_is_not_sent_again_from_a_copy_made_by_hand(app: Application, sent: WaitingEmail) -> None:
    assert deliver_from(app, sent.copy, sent) == {"abeille": "uncertain"}
    assert len(sent.server.readers) == 1


@sqlite_only
def test_an_email_is_not_sent_again_from_a_copy_put_back_over_the_file(app: Application, sent: WaitingEmail) -> None:
    sent.copy.replace(sent.file)

    assert deliver_from(app, sent.file, sent) == {"abeille": "uncertain"}
    assert len(sent.server.readers) == 1


@sqlite_only
def test_an_email_is_not_sent_again_from_a_copy_on_another_computer(
    app: Application, sent: WaitingEmail, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SECRETARIAT_HOME", str(sent.file.with_name("ailleurs")))

    assert deliver_from(app, sent.copy, sent, workstation="other") == {"abeille": "uncertain"}
    assert len(sent.server.readers) == 1


@sqlite_only
def test_a_waiting_email_is_sent_when_the_file_is_reopened(app: Application, unsent: WaitingEmail) -> None:
    assert deliver_from(app, unsent.file, unsent) == {"abeille": "accepted"}
    assert len(unsent.server.readers) == 1


@sqlite_only
def test_a_waiting_email_is_sent_from_the_renamed_file(app: Application, unsent: WaitingEmail) -> None:
    renamed = unsent.file.rename(unsent.file.with_stem("nouveau nom"))

    assert deliver_from(app, renamed, unsent) == {"abeille": "accepted"}
    assert len(unsent.server.readers) == 1


@sqlite_only
def test_a_waiting_email_is_sent_from_the_file_after_somebody_worked_in_its_copy(
    app: Application, unsent: WaitingEmail, clock: FixedClock
) -> None:
    clock.instant += timedelta(hours=2)
    trial = open_association(unsent.copy, Settings(), clock=clock)
    trial.backup_now()
    trial.close_without_backup()

    assert deliver_from(app, unsent.file, unsent) == {"abeille": "accepted"}
    assert len(unsent.server.readers) == 1


@sqlite_only
def test_a_waiting_email_is_sent_from_the_file_after_a_colleague_opened_it(
    app: Application, unsent: WaitingEmail, clock: FixedClock, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as elsewhere:
        elsewhere.setenv("SECRETARIAT_HOME", str(unsent.file.with_name("ailleurs")))
        open_association(unsent.file, Settings(seat="other"), clock=clock).close_without_backup()

    assert deliver_from(app, unsent.file, unsent) == {"abeille": "accepted"}
    assert len(unsent.server.readers) == 1


def test_a_reply_that_only_quotes_the_sender_marks_no_address(app: Application, serve: Serve) -> None:
    serve(rcpt_replies=refuse("ab", f"550 5.1.1 <{USER.upper()}> User unknown"))
    mailing = write_to(app, *"ab")
    assert app.deliver().halt == SendingHaltReason.SERVER
    assert app.outbox.bounced_addresses() == {}

    write_to(app, "c")
    app.deliver()
    assert {(str(row.state), row.trouble) for row in app.outbox.messages(mailing)} == {("refused", BounceReason.SENDER)}
    assert app.outbox.bounced_addresses() == {}


@pytest.mark.parametrize("refused", ["a", "c"])
@pytest.mark.parametrize(
    "reply", ["550 5.7.1 Sender address rejected by recipient", "550 Too many messages", "451 Too many messages"]
)
def test_one_email_refused_among_accepted_ones_halts_nothing_and_is_given_up(
    app: Application, serve: Serve, clock: FixedClock, refused: str, reply: str
) -> None:
    serve(rcpt_replies=refuse(refused, reply))
    mailing = write_to(app, *"abc")
    for _day in range(11):
        assert app.deliver(RecordingProgress()).halt is None
        clock.instant += timedelta(days=1)
    assert states(app.outbox.messages(mailing))[refused] == "refused"
    assert app.outbox.bounced_addresses() == {}


@pytest.mark.release
@pytest.mark.parametrize(("has_paid_plan", "first_day_count"), [(False, 300), (True, 302)])
def test_brevo_gets_300_e_mails_a_day_unless_its_plan_is_paid(
    app: Application,
    serve: Serve,
    clock: FixedClock,
    monkeypatch: pytest.MonkeyPatch,
    has_paid_plan: bool,
    first_day_count: int,
) -> None:
    serve()
    (local_account,) = app.list_usable_mail_accounts()
    brevo_account = replace(local_account, server=BREVO.server, has_paid_plan=has_paid_plan)
    credentials.save_password(brevo_account.keyring_key, PASSWORD)
    connect_locally = partial(MailAccount.create_smtp_connection, local_account)
    monkeypatch.setattr(MailAccount, "create_smtp_connection", lambda _account: connect_locally())
    app.list_usable_mail_accounts = lambda: (brevo_account,)
    write_to(app, *(f"lecteur-{rank}" for rank in range(302)))

    assert app.deliver().sent == first_day_count
    clock.instant += timedelta(hours=25)
    assert app.deliver().sent == 302 - first_day_count
