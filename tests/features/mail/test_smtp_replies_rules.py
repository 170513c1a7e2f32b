"""Test classifying SMTP replies: whom they blame, and which of them mark an address as bounced."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from secretariat.net.smtp_replies import BounceReason, RefusalScope, SmtpStep, classify_reply, fingerprint_reply

pytestmark = pytest.mark.quick


def read_real_replies() -> Iterator[tuple[str, ...]]:
    """Yield (source, step, scope, reason, reply) for each line of the table."""
    source = ""
    for line in Path(__file__).with_name("smtp_replies.txt").read_text(encoding="utf-8").splitlines():
        if line.startswith("https://"):
            source = line
        elif line and not line.startswith("#"):
            yield source, *line.split(" | ", 3)


@pytest.mark.parametrize(
    ("source", "step", "scope", "reason", "reply"), list(read_real_replies()), ids=lambda text: text[:20]
)
def test_a_real_reply_is_classified(source: str, step: str, scope: str, reason: str, reply: str) -> None:
    refusal = classify_reply(reply, SmtpStep(step))
    assert (refusal.scope.value, refusal.reason.value) == (scope, reason), source
    # The step is not stored with the reply.
    assert (classify_reply(reply).reason is BounceReason.UNKNOWN) == (reason == "unknown"), source


def test_the_smtp_step_decides_whether_a_reply_blames_the_sender_or_the_recipient() -> None:
    assert classify_reply("550 5.1.1 User unknown", SmtpStep.MAIL).reason is BounceReason.SENDER
    assert classify_reply("554 5.7.1 Access denied", SmtpStep.RCPT).scope is RefusalScope.SENDER
    assert classify_reply("554 5.7.1 Access denied", SmtpStep.DATA).scope is RefusalScope.RECIPIENT


def test_the_fingerprint_of_a_reply_ignores_addresses_and_queue_ids() -> None:
    first = fingerprint_reply("550 5.1.1 g1aPogOQcUQ7x <a@b.fr> refused at mx1.b.fr (51/50). s5sm12197523qke.120")
    assert first == fingerprint_reply("550 5.1.1 gaPogOQcUQxx <c@d.fr> refused at mx2.d.fr (52/50). i8sm1815wrw.36")
    assert first != fingerprint_reply("550 5.2.2 <a@b.fr> refused at mx1.b.fr")


@pytest.mark.parametrize(
    "reply",
    [
        "554 5.7.1 <unknown[203.0.113.7]>: Client host rejected: Access denied",
        "550 5.7.1 <[127.0.0.1]>: Helo command rejected: Host not found",
        "550 Helo command rejected: Host not found",
        "552 5.1.1 Boite pleine. Recipient overquota. OFR_417 [417]",
        "552 5.1.1 Boite du destinataire pleine",
        "550 5.1.1 Message rejected as spam",
        "550 5.2.1 The user you are trying to contact is receiving mail too quickly",
        "550 5.1.1 <bureau@asso.example>: Sender address rejected: User unknown",
        "550 Connection from 5.1.1.20 refused",
        "554 Unknown error",
        "450 4.1.1 User unknown",
        "5.4.7 450 4.1.1 User unknown",
    ],
)
def test_a_reply_that_does_not_deny_the_recipient_keeps_the_address(reply: str) -> None:
    assert classify_reply(reply).reason is not BounceReason.UNKNOWN


@pytest.mark.parametrize(
    "reply",
    [
        "5.1.1",
        "550-5.1.1 The email account that you tried to reach does not exist",
        "550 5.1.10 RESOLVER.ADR.RecipientNotFound",
        "550 5.1.1 Adresse d au moins un destinataire invalide. Invalid recipient. OFR_416 [416]",
        "550 5.1.1 <anne@asso.example>: Recipient address rejected: User unknown in relay recipient table",
        "550 5.1.1 <fuller@block.example>: User unknown",
        "550 No such user here",
    ],
)
def test_a_reply_that_the_recipient_does_not_exist_marks_the_address(reply: str) -> None:
    assert classify_reply(reply).reason is BounceReason.UNKNOWN


@pytest.mark.parametrize(
    ("reply", "reason"),
    [
        ("554 5.6.0 The recipient property does not exist", BounceReason.OTHER),
        ("452 4.2.2 Over quota, cannot accept more messages", BounceReason.FULL),
        ("552 5.2.2 Mailbox full: too many messages", BounceReason.FULL),
        ("552 Mailbox is full, too many messages", BounceReason.FULL),
        ("550 5.2.2 Sending quota exceeded", BounceReason.LIMIT),
    ],
)
def test_loose_words_do_not_overrule_a_faulty_content_or_a_full_mailbox(reply: str, reason: BounceReason) -> None:
    assert classify_reply(reply).reason is reason


@pytest.mark.parametrize(
    ("reply", "reason"),
    [
        ("550 5.1.2 <a@lion.example>: Recipient address rejected: Domain not found", "domain"),
        ("550 5.4.310 DNS domain relay-block.example does not exist", "domain"),
        ("5.0.0 DNS type 'mx' lookup of lion.example responded with code NXDOMAIN", "domain"),
        ("5.1.0 Domain lion.example does not accept mail (nullMX)", "domain"),
        ("550 5.1.8 Domain not found", "sender"),
        ("550 Sender address rejected: Domain not found", "sender"),
        ("550 Domain not found", "other"),
        (
            "5.4.4 Host or domain name not found. type=AAAA: Host found but no data record of requested type",
            "unavailable",
        ),
        ("5.4.4 Host or domain name not found. type=MX: Host not found, try again", "unavailable"),
        ("4.4.3 Host or domain name not found. Host not found, try again", "other"),
    ],
)
def test_a_missing_domain_counts_only_if_the_error_is_permanent_and_about_the_recipient(
    reply: str, reason: str
) -> None:
    assert classify_reply(reply).reason == reason
