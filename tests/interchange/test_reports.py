"""What came back is read in the words of every server; what only looks like it is left alone."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.interchange.reports import may_be_report, read_answers, read_report
from secretariat.mailing.rules import Trouble
from secretariat.mailing.rules.replies import trouble_of
from tests.helpers import reports
from tests.helpers.reports import arrived

NUMBER = "<6f0c2d@asso.example>"


def head(content: bytes) -> bytes:
    return content.partition(b"\r\n\r\n")[0]


@pytest.mark.parametrize(
    ("server", "trouble", "reply"),
    [
        ("POSTFIX", Trouble.UNKNOWN, "550 5.1.1 <abeille@asso.example>: Recipient address"),
        ("EXCHANGE", Trouble.FULL, "554 5.2.2 mailbox full"),
        ("GMAIL", Trouble.BLOCKED, "550-5.7.1 This message was refused"),
        ("QMAIL", Trouble.UNKNOWN, "550 5.1.1 no such user"),
    ],
)
def test_every_server_tells_which_message_came_back_and_why(server: str, trouble: Trouble, reply: str) -> None:
    content = arrived(getattr(reports, server), NUMBER)
    report = read_report(content)
    assert report is not None
    assert NUMBER in report.numbers
    assert report.reply.startswith(reply)
    assert trouble_of(report.reply) is trouble
    assert may_be_report(head(content))


def test_a_postmaster_who_writes_himself_refuses_nothing() -> None:
    answer = f"From: postmaster@petite.example\nIn-Reply-To: {NUMBER}\n\nMerci, je viendrai."
    assert read_report(answer.encode()) is None


@pytest.mark.parametrize("other", ["POSTFIX_DELAY", "OLD_DELAY", "OUT_OF_OFFICE", "READ_RECEIPT"])
def test_a_delay_an_absence_and_a_receipt_are_no_refusals(other: str) -> None:
    assert read_report(arrived(getattr(reports, other), NUMBER)) is None


def test_letters_of_people_are_not_opened() -> None:
    assert not may_be_report(head(arrived(reports.OUT_OF_OFFICE, NUMBER)))
    assert not may_be_report(b"From: Ami <ami@x.example>\r\nSubject: mailer-daemon and postmaster\r\n")
    assert may_be_report(b'From: "Mail Delivery"\r\n <Postmaster@x.example>\r\nSubject: ?\r\n')


def test_a_report_that_was_cut_off_in_the_middle_is_still_one() -> None:
    content = arrived(reports.GMAIL, NUMBER)
    report = read_report(content[: content.index(b"Last-Attempt")])
    assert report is not None
    assert report.numbers == (NUMBER,)


def test_a_message_made_to_break_its_reader_is_no_report() -> None:
    """IMPORT-05: anybody can write to the association, and the mailbox would never be read past this message."""
    nested = b"From: mailer-daemon@x.example\n" + b"Content-Type: message/rfc822\n\n" * 5_000
    assert read_report(nested) is None


def test_a_message_made_to_hold_its_reader_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("secretariat.interchange.reports._SECONDS", 1)
    assert read_report(b"From: mailer-daemon@x.example\n\n<" + b"@" * 2_000_000) is None


def test_a_head_that_cannot_be_read_hides_none_of_the_others() -> None:
    nested = b"From: " + b"(" * 5_000 + b"\nSubject: deux\n"
    found = read_answers([b"Subject: un\n", nested, b"Subject: trois\nDate: 1 Jun 2027 10:00 +0200\n"])
    assert (len(found), found[0].subject, found[2].subject, found[2].on) == (3, "un", "trois", date(2027, 6, 1))
