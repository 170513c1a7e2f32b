"""What becomes of a message: each state is said by a server or by a person, never supposed."""

from __future__ import annotations

from secretariat.base.i18n import N_, Labelled


class MessageState(Labelled):
    """One e-mail or one letter, from the moment it is written for its reader."""

    WAITING = "waiting", N_("Waiting")  # an e-mail that has not left
    SENDING = "sending", N_("On its way")  # its text may be on the line at this moment
    ACCEPTED = "accepted", N_("Delivered")  # the server answered 250: « Remis », which is not « lu »
    LATER = "later", N_("Tried again later")  # the server asked for patience
    REFUSED = "refused", N_("Refused by the server")  # at once, or by a failure report
    UNCERTAIN = "uncertain", N_("Uncertain")  # cut between the text and the answer: never sent again by itself
    DRAFTED = "drafted", N_("Draft to send")  # a file for the mail program, until somebody says that it left
    PRINTED = "printed", N_("To post")
    POSTED = "posted", N_("Posted")
    HANDED = "handed", N_("Handed over")
    RETURNED = "returned", N_("Returned")
    WITHDRAWN = "withdrawn", N_("Taken back")  # before it left


COPY = "copy"
"""The kind of a mailing that is one e-mail, sent once more because its reader asked."""

HELD_S = 20
"""So many seconds a sending can be held back."""

REACHED = frozenset({MessageState.ACCEPTED, MessageState.POSTED, MessageState.HANDED})
"""Somebody or some server said that it left for its reader."""

NEVER_ARRIVED = frozenset({MessageState.REFUSED, MessageState.RETURNED})
"""Somebody or some server said that its reader does not have it."""

TO_REDO = NEVER_ARRIVED | {MessageState.UNCERTAIN}
"""« À reprendre »: a person decides."""

BY_A_PERSON = frozenset({MessageState.DRAFTED, MessageState.PRINTED})
"""Made, for a person to send and to say so."""

ON_THE_WAY = frozenset({MessageState.WAITING, MessageState.SENDING, MessageState.LATER})
"""The program still has something to do for it."""

BY_ITSELF = frozenset({MessageState.WAITING, MessageState.LATER})
"""E-mails that leave by themselves, and can still be kept here."""

STILL_HERE = BY_ITSELF | BY_A_PERSON
"""Nobody was sent it, as far as is known."""

ASKING_AGAIN = ("reminder", "formal_notice")
"""The kinds of mailing that ask for all that is late, whatever the year."""

ABOUT_MONEY = frozenset(
    {
        "dues_call",
        *ASKING_AGAIN,
        "receipt",
        "payment_certificate",
        "invoice",
        "credit_note",
        "headcount_request",
        "dues_correction",
    }
)
"""The kinds of mailing that go to whoever settles the invoices."""


class Moot(Labelled):
    """Why something that was written does not leave any more: it says what is no longer so, or no longer meant."""

    OWED = "owed", N_("Not sent: what is owed has changed since")
    PAYMENT = "payment", N_("Not sent: a payment was cancelled since")
    CONSENT = "consent", N_("Not sent: no longer wants the letter")
    MEETING = "meeting", N_("Not sent: the meeting has changed since, or is off")
    EVENT = "event", N_("Not sent: the event has changed since, or is off")
    PROJECT = "project", N_("Not sent: the project was ended, or its label withdrawn")
    PLACE = "place", N_("Not sent: the registration was cancelled since")
    ANSWERED = "answered", N_("Not sent: the answer has come since")
    LEFT = "left", N_("Not sent: the membership has ended since")
    DECEASED = "deceased", N_("Not sent: the recipient has died")
    TEXT = "text", N_("Not sent: the text has changed since")
    SIGNATURE = "signature", N_("Not sent: the signature no longer holds")
    RELEASE = "release", N_("Not sent: no longer accepts such releases")
    MERGED = "merged", N_("Not sent: this record was merged with another")
    GIVEN_UP = "given_up", N_("Not sent: the rest of the mailing was given up")
    KEPT = "kept", N_("Not posted: it was taken out")


class Trouble(Labelled):
    """Why an e-mail did not reach its reader."""

    UNKNOWN = "unknown", N_("Address refused: it does not exist")
    FULL = "full", N_("Mailbox full")
    HEAVY = "heavy", N_("Attachments too heavy")
    BLOCKED = "blocked", N_("Refused as unwanted mail")
    OTHER = "other", N_("Refused by the server")


class ReturnReason(Labelled):
    """What the post wrote on a letter that came back."""

    GONE = "gone", N_("Moved without an address")
    REFUSED = "refused", N_("Refused by its reader")
    UNCLAIMED = "unclaimed", N_("Not claimed")


class Halt(Labelled):
    """Why nothing leaves for now: no reader is to blame, and no message is lost."""

    NETWORK = "network", N_("No network")
    PASSWORD = "password", N_("Password refused")
    UNTYPED = "untyped", N_("Password to type again")  # nothing on this computer keeps it between two starts
    LIMIT = "limit", N_("The provider asks for patience")
    ACCOUNT = "account", N_("No address to send from on this computer")
    SERVER = "server", N_("The server refuses")
