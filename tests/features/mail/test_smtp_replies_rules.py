"""Which replies of a mail server mark an address as dead."""

from __future__ import annotations

import pytest

from secretariat.features.mail.rules import BounceReason
from secretariat.features.mail.rules.smtp import classify_bounce, is_unknown_recipient_reply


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
    assert not is_unknown_recipient_reply(reply)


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
    assert (is_unknown_recipient_reply(reply), classify_bounce(reply)) == (True, BounceReason.UNKNOWN)
