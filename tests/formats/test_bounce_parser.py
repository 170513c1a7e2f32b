"""Test that the bounces of every mail server are parsed, and that similar messages are ignored."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.formats.bounce_parser import may_be_bounce, parse_bounce, parse_reply_headers
from secretariat.net.smtp_replies import BounceReason, classify_reply
from tests.helpers import bounce_samples
from tests.helpers.bounce_samples import build_raw_report

pytestmark = pytest.mark.quick

MESSAGE_ID = "<6f0c2d@asso.example>"


def extract_headers(content: bytes) -> bytes:
    return content.partition(b"\r\n\r\n")[0]


@pytest.mark.parametrize(
    ("server", "reason", "reply"),
    [
        ("POSTFIX", BounceReason.UNKNOWN, "550 5.1.1 <abeille@asso.example>: Recipient address"),
        ("EXCHANGE", BounceReason.FULL, "554 5.2.2 mailbox full"),
        ("GMAIL", BounceReason.BLOCKED, "550-5.7.1 This message was refused"),
        ("QMAIL", BounceReason.UNKNOWN, "550 5.1.1 no such user"),
    ],
)
def test_bounce_of_each_server_gives_the_message_id_and_the_reason(
    server: str, reason: BounceReason, reply: str
) -> None:
    content = build_raw_report(getattr(bounce_samples, server), MESSAGE_ID)
    report = parse_bounce(content)
    assert report is not None
    assert MESSAGE_ID in report.message_ids
    assert report.reply.startswith(reply)
    assert classify_reply(report.reply).reason is reason
    assert may_be_bounce(extract_headers(content))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Recipient address\n    rejected: User unknown", "User unknown\n    550 Sender verify failed"),
        ("It's attached below.", "550 5.1.1 User unknown (in reply to MAIL\n    FROM command)"),
        ("Action: failed", "Original-Recipient: rfc822;bureau@asso.example\nAction: failed"),
    ],
    ids=["second line", "sender refused", "forwarded"],
)
def test_bounce_about_another_address_does_not_mark_the_recipient_unknown(old: str, new: str) -> None:
    report = parse_bounce(build_raw_report(bounce_samples.POSTFIX.replace(old, new), MESSAGE_ID))
    assert report is not None
    assert classify_reply(report.reply).reason is not BounceReason.UNKNOWN


def test_personal_reply_from_a_postmaster_is_not_a_bounce() -> None:
    answer = f"From: postmaster@petite.example\nIn-Reply-To: {MESSAGE_ID}\n\nMerci, je viendrai."
    assert parse_bounce(answer.encode()) is None


@pytest.mark.parametrize("other", ["POSTFIX_DELAY", "OLD_DELAY", "OUT_OF_OFFICE", "READ_RECEIPT"])
def test_delay_absence_and_read_receipt_are_not_bounces(other: str) -> None:
    assert parse_bounce(build_raw_report(getattr(bounce_samples, other), MESSAGE_ID)) is None


def test_only_headers_from_a_mail_system_may_be_a_bounce() -> None:
    assert not may_be_bounce(extract_headers(build_raw_report(bounce_samples.OUT_OF_OFFICE, MESSAGE_ID)))
    assert not may_be_bounce(b"From: Ami <ami@x.example>\r\nSubject: mailer-daemon and postmaster\r\n")
    assert may_be_bounce(b'From: "Mail Delivery"\r\n <Postmaster@x.example>\r\nSubject: ?\r\n')


def test_truncated_bounce_is_still_parsed() -> None:
    content = build_raw_report(bounce_samples.GMAIL, MESSAGE_ID)
    report = parse_bounce(content[: content.index(b"Last-Attempt")])
    assert report is not None
    assert report.message_ids == (MESSAGE_ID,)


def test_deeply_nested_message_is_not_a_bounce() -> None:
    """Anybody can write to the association, and the mailbox would never be read past this message."""
    nested = b"From: mailer-daemon@x.example\n" + b"Content-Type: message/rfc822\n\n" * 5_000
    assert parse_bounce(nested) is None


def test_message_that_takes_too_long_to_parse_is_not_a_bounce(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("secretariat.formats.bounce_parser._TIMEOUT_S", 1)
    assert parse_bounce(b"From: mailer-daemon@x.example\n\n<" + b"@" * 2_000_000) is None


def test_unreadable_headers_do_not_hide_those_of_other_messages() -> None:
    nested = b"From: " + b"(" * 5_000 + b"\nSubject: deux\n"
    parsed = parse_reply_headers([b"Subject: un\n", nested, b"Subject: trois\nDate: 1 Jun 2027 10:00 +0200\n"])
    assert len(parsed) == 3
    assert parsed[0].subject == "un"
    assert (parsed[2].subject, parsed[2].on) == ("trois", date(2027, 6, 1))
