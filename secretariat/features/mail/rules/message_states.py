"""Define the states of a message, and the reasons why one is not sent or not delivered.

Delivery is confirmed by a server or a user, never assumed.
"""

from __future__ import annotations

from datetime import date

from secretariat.core.i18n import N_, TextChoices, _
from secretariat.core.locale_formatting import format_date
from secretariat.features.members.rules.members import Channel


class MessageState(TextChoices):
    """Delivery state of an e-mail or letter."""

    WAITING = "waiting", N_("Waiting")  # a queued e-mail
    SENDING = "sending", N_("Sending")  # may be in transmission right now
    ACCEPTED = "accepted", N_("Delivered")  # the server answered 250: « Remis », which is not « lu »
    LATER = "later", N_("Will be retried")  # the server reported a temporary failure
    REFUSED = "refused", N_("Refused by the server")  # immediately, or by a bounce report
    UNCERTAIN = "uncertain", N_("Possibly sent")  # interrupted before the reply: never resent automatically
    DRAFTED = "drafted", N_("Draft to send")  # for the user's mail program, until she confirms sending
    PRINTED = "printed", N_("To post")
    POSTED = "posted", N_("Posted")
    HANDED = "handed", N_("Handed over")
    RETURNED = "returned", N_("Returned")
    WITHDRAWN = "withdrawn", N_("Sending cancelled")  # before it was sent


SEND_DELAY_S = 20
"""Seconds during which sending can still be cancelled."""

SENT_STATES = frozenset({MessageState.ACCEPTED, MessageState.POSTED, MessageState.HANDED})
"""States in which a user or server has confirmed sending."""

UNDELIVERED_STATES = frozenset({MessageState.REFUSED, MessageState.RETURNED})
"""States in which a user or server has reported a failed delivery."""

NEEDS_REVIEW_STATES = UNDELIVERED_STATES | {MessageState.UNCERTAIN}
"""States listed under « À vérifier », in which a user decides whether to resend."""

MANUAL_SEND_STATES = frozenset({MessageState.DRAFTED, MessageState.PRINTED})
"""States of messages that a user has to send and confirm."""

SENT_STATE_BY_CHANNEL = {
    Channel.EMAIL: MessageState.ACCEPTED,
    Channel.PAPER: MessageState.POSTED,
    Channel.REGISTERED: MessageState.POSTED,
    Channel.HAND: MessageState.HANDED,
}
"""State of a message once a user confirms that she sent it."""

IN_PROGRESS_STATES = frozenset({MessageState.WAITING, MessageState.SENDING, MessageState.LATER})
"""States of e-mails that the program is still trying to deliver."""

QUEUED_STATES = frozenset({MessageState.WAITING, MessageState.LATER})
"""States of e-mails that will be sent automatically and can still be withdrawn."""

UNSENT_STATES = QUEUED_STATES | MANUAL_SEND_STATES
"""States of messages that have not been sent, as far as is known."""


class StaleReason(TextChoices):
    """Reason why a queued message is out of date or no longer wanted, and is not sent."""

    OWED = "owed", N_("Not sent: what is owed has changed since")
    PAYMENT = "payment", N_("Not sent: a payment was cancelled or changed since")
    TAX_RECEIPT = "tax_receipt", N_("Not sent: the tax receipt is no longer valid")
    CONSENT = "consent", N_("Not sent: unsubscribed from the newsletter")
    MEETING = "meeting", N_("Not sent: the meeting was changed or cancelled")
    EVENT = "event", N_("Not sent: the event was changed or cancelled")
    # Only letters that version 1.2.0 wrote to the leaders of projects have this reason.
    PROJECT = "project", N_("Not sent: the project was ended, or its label withdrawn")
    PLACE = "place", N_("Not sent: the registration was cancelled since")
    STANDING = "standing", N_("Not sent: the registration has changed since")
    ANSWERED = "answered", N_("Not sent: the answer has been received")
    RENEWED = "renewed", N_("Not sent: the membership was renewed since")
    PAPERS = "papers", N_("Not sent: the papers were handed in since")
    PRICE = "price", N_("Not sent: a price or a schedule has changed since")
    LEFT = "left", N_("Not sent: the membership has ended since")
    DECEASED = "deceased", N_("Not sent: the recipient has died")
    ERASED = "erased", N_("Not sent: the recipient’s data was erased")
    CONTACT = "contact", N_("Not sent: the contact has left the organisation")
    FAMILY = "family", N_("Not sent: the household or the legal guardian has changed since")
    TEXT = "text", N_("Not sent: the text has changed since")
    SIGNATURE = "signature", N_("Not sent: the signature is no longer valid")
    RELEASE = "release", N_("Not sent: no longer accepts such releases")
    UPGRADE = "upgrade", N_("Not sent: written before the program was updated")
    MERGED = "merged", N_("Not sent: this record was merged with another")
    GIVEN_UP = "given_up", N_("Not sent: the rest of the mailing was cancelled")
    KEPT = "kept", N_("Not posted: removed from the mailing")


PERSONAL_STALE_REASONS = (
    StaleReason.MERGED,
    StaleReason.DECEASED,
    StaleReason.CONTACT,
    StaleReason.LEFT,
    StaleReason.CONSENT,
)
"""Reasons that concern one member of a shared e-mail; the others at this address still get it."""

REMAKE_REASONS = (StaleReason.TEXT, StaleReason.SIGNATURE)
"""Reasons that concern the whole text of a mailing, which the user is offered to make again."""


class HoldReason(TextChoices):
    """Reason why queued e-mails wait until a person releases them."""

    ELSEWHERE = "elsewhere", N_("These e-mails are waiting on another computer")
    DATE = "date", N_("Check this computer’s date")

    def format_risk(self, today: date) -> str:
        """Return what the user must know before releasing the e-mails."""
        if self is HoldReason.ELSEWHERE:
            return _(
                "The other computer may have sent them already. Ask your colleague before you send them from here, "
                "or they may arrive twice."
            )
        return _(
            "These e-mails were prepared on another date, and this computer says it is {date}. If that is right, you "
            "can send them: those that are out of date will be cancelled.",
            date=format_date(today),
        )


class ReturnReason(TextChoices):
    """Reason given by the postal service for a returned letter."""

    GONE = "gone", N_("Moved without an address")
    REFUSED = "refused", N_("Refused by the recipient")
    UNCLAIMED = "unclaimed", N_("Not claimed")


class SendingHaltReason(TextChoices):
    """Reason why all sending is suspended. It concerns no particular recipient, and no message is lost."""

    NETWORK = "network", N_("No network")
    PASSWORD = "password", N_("Password refused")
    # this computer cannot store the password between runs
    UNTYPED = "untyped", N_("Password to type again")
    SIGN_IN = "sign_in", N_("Microsoft sign-in to renew")
    LIMIT = "limit", N_("The provider asks to try again later")
    ACCOUNT = "account", N_("No address to send from on this computer")
    SERVER = "server", N_("The server rejects the e-mails")
