"""Test the ``mail`` commands: sending, listing and following up on e-mails."""

from __future__ import annotations

import io
import json
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import keyring
import pytest

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core import credentials
from secretariat.core.clock import FixedClock, SystemClock
from secretariat.core.workstation_settings import load_settings
from secretariat.features.mail import account_discovery
from secretariat.features.mail.rules.smtp import MailProvider
from secretariat.features.mail.sender import MailSender
from secretariat.features.members.rules.members import Channel
from secretariat.net import imap_mailbox_reader
from tests.helpers.bounce_samples import POSTFIX, build_raw_report
from tests.helpers.cli.runner import Run
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, USER, SmtpBehaviour, mail_server
from tests.helpers.mailbox_server import FakeMailbox, mailbox_server
from tests.helpers.services.mail_sample import account, add_recipient, build_email, queue_messages

pytestmark = pytest.mark.release


class Terminal(io.StringIO):
    def isatty(self) -> bool:
        return True


def queue_two_emails(file: Path, days_ago: int = 1) -> int:
    """Queue two e-mails in the file, dated ``days_ago`` days back, and return the id of their mailing."""
    clock = FixedClock(SystemClock().now() - timedelta(days=days_ago))
    app: Application = bootstrap.open_association(file, load_settings(), clock=clock)
    readers = [
        build_email(add_recipient(app, name, f"{name}@asso.example"), name, f"{name}@asso.example")
        for name in ("un", "deux")
    ]
    mailing = queue_messages(app, *readers)
    app.store.close()
    return mailing


def test_mail_is_sent_followed_and_sent_again_from_the_command_line(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setattr(credentials, "_session_passwords", {})
    monkeypatch.setattr(keyring, "set_password", lambda *_secret: None)
    monkeypatch.setattr(MailSender, "pace_s", 0.0)
    file = tmp_path / "amis.secretariat"
    assert run("new", file, "--name", "Amis").code == 0
    mailing = queue_two_emails(file)

    def mail(*arguments: object) -> list[dict[str, object]]:
        rows: list[dict[str, object]] = json.loads(run("--db", file, "mail", *arguments, "--json").out)
        return rows

    # Without an account, nothing can be sent or read.
    assert mail("send", "--dry-run") == [{"id": mailing, "waiting": 2}]
    refused = run("--db", file, "mail", "send")
    assert refused.code == 1
    assert "Pas d’adresse d’envoi" in refused.err
    assert "--refusals" in run("--db", file, "mail", "refusals").err

    rcpt_replies = {"un@asso.example": "552 5.2.2 full"}
    box = FakeMailbox()
    with mail_server(SmtpBehaviour(rcpt_replies=rcpt_replies)) as server, mailbox_server(box) as mailbox:
        monkeypatch.setattr(imap_mailbox_reader, "PORT", mailbox.port)
        mail_account = account(server)
        monkeypatch.setattr(
            account_discovery,
            "detect_mail_provider",
            lambda _address: MailProvider(name="Amis", server=mail_account.server, port=mail_account.port),
        )

        monkeypatch.setattr("sys.stdin", io.StringIO(f"{PASSWORD}\n"))
        assert run("--db", file, "mail", "account", USER, "--name", "Amis").code == 0

        # The password is asked for on a terminal only.
        monkeypatch.setattr(credentials, "_session_passwords", {})  # another day, without a keyring
        assert mail("send")["halt"] == "untyped"
        monkeypatch.setattr("sys.stdin", Terminal())
        monkeypatch.setattr("getpass.getpass", lambda prompt: PASSWORD if USER in prompt else "")
        sending = run("--db", file, "mail", "send", "--json")
        undelivered = [{"name": "un", "address": "un@asso.example", "reply": "552 5.2.2 full"}]
        assert json.loads(sending.out) == {
            "sent": 1,
            "until": None,
            "halt": None,
            "said": "",
            "undelivered": undelivered,
        }
        assert sending.code == 1

        (row,) = mail("list")
        assert row["emails"] == {"accepted": 1, "refused": 1}
        assert {row["name"]: row["trouble"] for row in mail("show", mailing)} == {"deux": None, "un": "full"}

        # The refused e-mail is sent again.
        assert [row["name"] for row in mail("again", mailing, "--dry-run")] == ["un"]
        server.behaviour.rcpt_replies.clear()
        assert [row["name"] for row in mail("again", mailing)] == ["un"]
        assert "1 e-mail envoyé" in run("--db", file, "mail", "send").out
        assert run("--db", file, "mail", "post", mailing).code == 1  # nothing is left to post

        # The other e-mail bounces afterwards.
        box.messages[1] = build_raw_report(POSTFIX, str(server.message("deux@asso.example")["Message-ID"]))
        assert [(row["name"], row["trouble"]) for row in mail("refusals")] == [("deux", "unknown")]
        assert "0 e-mail non distribué" in run("--db", file, "mail", "refusals").out
        assert [row["name"] for row in mail("again", mailing)] == ["deux"]  # although it is said not to exist
        server.behaviour.rcpt_replies["deux@asso.example"] = "550 5.1.1 User unknown"
        sending = run("--db", file, "mail", "send")
        assert sending.code == 1
        assert "550 5.1.1 User unknown" in sending.out
        assert "2 échecs d’envoi ignorés" in run("--db", file, "mail", "forget", mailing).out

    # An e-mail that is no bounce and an unknown mailing are refused.
    letter = tmp_path / "letter.eml"
    letter.write_bytes(b"From: ami@x.example\n\nMerci")
    assert "aucun e-mail envoyé" in run("--db", file, "mail", "report", letter).err
    assert run("--db", file, "mail", "show", mailing + 1).code == 1
    assert sorted(server.readers) == ["deux@asso.example", USER, "un@asso.example"]


def test_held_mail_is_released_only_once_the_risk_is_accepted(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "amis.secretariat"
    run("new", file, "--name", "Amis")
    mailing = queue_two_emails(file, days_ago=60)
    assert "--yes" in run("--db", file, "mail", "release", mailing).err
    assert f"mail release {mailing}" in run("--db", file, "mail", "send", "--dry-run").err
    assert run("--db", file, "mail", "release", mailing, "--yes").code == 0
    assert "2 e-mails" in run("--db", file, "mail", "send", "--dry-run").out.replace("\N{NO-BREAK SPACE}", " ")


def test_posting_letters_leaves_the_drafts_waiting(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "amis.secretariat"
    run("new", file, "--name", "Amis")
    app = bootstrap.open_association(file, load_settings())
    draft, letter = (build_email(add_recipient(app, name, ""), name, f"{name}@asso.example") for name in ("un", "deux"))
    mailing = queue_messages(app, draft, replace(letter, channel=Channel.PAPER), sender="")
    app.store.close()

    assert "--letters" in run("--db", file, "mail", "post", mailing).err
    assert run("--db", file, "mail", "post", mailing, "--letters").code == 0

    (row,) = json.loads(run("--db", file, "mail", "list", "--json").out)
    assert (row["letters"], row["emails"]) == ({"posted": 1}, {"drafted": 1})
    assert run("--db", file, "mail", "post", mailing, "--letters").code == 1
    assert run("--db", file, "mail", "post", mailing).code == 0
