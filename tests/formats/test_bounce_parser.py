"""What came back is read in the words of every server; what only looks like it is left alone."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.formats.bounce_parser import may_be_bounce, parse_bounce, parse_reply_headers
from secretariat.net.smtp_replies import BounceReason, classify_reply
from tests.helpers import bounce_samples
from tests.helpers.bounce_samples import build_raw_report

pytestmark = pytest.mark.quick

NUMBER = "<6f0c2d@asso.example>"


def head(content: bytes) -> bytes:
    return content.partition(b"\r\n\r\n")[0]


@pytest.mark.parametrize(
    ("server", "trouble", "reply"),
    [
        ("POSTFIX", BounceReason.UNKNOWN, "550 5.1.1 <abeille@asso.example>: Recipient address"),
        ("EXCHANGE", BounceReason.FULL, "554 5.2.2 mailbox full"),
        ("GMAIL", BounceReason.BLOCKED, "550-5.7.1 This message was refused"),
        ("QMAIL", BounceReason.UNKNOWN, "550 5.1.1 no such user"),
    ],
)
def test_every_server_tells_which_message_came_back_and_why(server: str, trouble: BounceReason, reply: str) -> None:
    content = build_raw_report(getattr(bounce_samples, server), NUMBER)
    report = parse_bounce(content)
    assert report is not None
    assert NUMBER in report.message_ids
    assert report.reply.startswith(reply)
    assert classify_reply(report.reply).reason is trouble
    assert may_be_bounce(head(content))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Recipient address\n    rejected: User unknown", "User unknown\n    550 Sender verify failed"),
        ("It's attached below.", "550 5.1.1 User unknown (in reply to MAIL\n    FROM command)"),
        ("Action: failed", "Original-Recipient: rfc822;bureau@asso.example\nAction: failed"),
    ],
    ids=["second line", "sender refused", "forwarded"],
)
def test_a_report_about_another_address_does_not_deny_the_recipient(old: str, new: str) -> None:
    report = parse_bounce(build_raw_report(bounce_samples.POSTFIX.replace(old, new), NUMBER))
    assert report is not None
    assert classify_reply(report.reply).reason is not BounceReason.UNKNOWN


def test_a_postmaster_who_writes_himself_refuses_nothing() -> None:
    answer = f"From: postmaster@petite.example\nIn-Reply-To: {NUMBER}\n\nMerci, je viendrai."
    assert parse_bounce(answer.encode()) is None


@pytest.mark.parametrize("other", ["POSTFIX_DELAY", "OLD_DELAY", "OUT_OF_OFFICE", "READ_RECEIPT"])
def test_a_delay_an_absence_and_a_receipt_are_no_refusals(other: str) -> None:
    assert parse_bounce(build_raw_report(getattr(bounce_samples, other), NUMBER)) is None


def test_letters_of_people_are_not_opened() -> None:
    assert not may_be_bounce(head(build_raw_report(bounce_samples.OUT_OF_OFFICE, NUMBER)))
    assert not may_be_bounce(b"From: Ami <ami@x.example>\r\nSubject: mailer-daemon and postmaster\r\n")
    assert may_be_bounce(b'From: "Mail Delivery"\r\n <Postmaster@x.example>\r\nSubject: ?\r\n')


def test_a_report_that_was_cut_off_in_the_middle_is_still_one() -> None:
    content = build_raw_report(bounce_samples.GMAIL, NUMBER)
    report = parse_bounce(content[: content.index(b"Last-Attempt")])
    assert report is not None
    assert report.message_ids == (NUMBER,)


def test_a_message_made_to_break_its_reader_is_no_report() -> None:
    """Anybody can write to the association, and the mailbox would never be read past this message."""
    nested = b"From: mailer-daemon@x.example\n" + b"Content-Type: message/rfc822\n\n" * 5_000
    assert parse_bounce(nested) is None


def test_a_message_made_to_hold_its_reader_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("secretariat.formats.bounce_parser._TIMEOUT_S", 1)
    assert parse_bounce(b"From: mailer-daemon@x.example\n\n<" + b"@" * 2_000_000) is None


def test_a_head_that_cannot_be_read_hides_none_of_the_others() -> None:
    nested = b"From: " + b"(" * 5_000 + b"\nSubject: deux\n"
    parsed = parse_reply_headers([b"Subject: un\n", nested, b"Subject: trois\nDate: 1 Jun 2027 10:00 +0200\n"])
    assert (len(parsed), parsed[0].subject, parsed[2].subject, parsed[2].on) == (3, "un", "trois", date(2027, 6, 1))
