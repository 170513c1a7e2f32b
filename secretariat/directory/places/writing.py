"""The places at the desk: one for each kind of text that is written to many."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.directory.places.place import Place


class Writing(Place):
    """A text for many, each in his own name; this one is a letter whose readers are still to be chosen."""


@dataclass(frozen=True)
class WritingToMembers(Writing):
    """A letter to members; ``kind`` is the name of its wording, ``draft`` tells those apart that name nobody.

    What goes with it under the key ``enclosing`` is ticked. ``by_email`` goes over the way that they prefer.
    """

    party_ids: tuple[int, ...] = ()
    kind: str = "letter"
    draft: str = ""
    enclosing: str = ""
    by_email: bool = False


@dataclass(frozen=True)
class Rewording(Writing):
    """The model of a kind of letter, changed beside the page of a reader; nothing is sent from there.

    A new model of the association's own may begin as a copy of it.
    """

    name: str = "letter"
    is_copy: bool = False


@dataclass(frozen=True)
class Convening(Writing):
    """The convocation to a meeting; an erratum takes the place of the one before. Without any named, to all."""

    meeting_id: int
    is_erratum: bool = False
    party_ids: tuple[int, ...] = ()


@dataclass(frozen=True)
class SendingMinutes(Writing):
    """The signed minutes of a meeting, to those who were convened."""

    meeting_id: int


@dataclass(frozen=True)
class CallingDues(Writing):
    """The call of a year's dues."""

    year: int


class AskingHeadcounts(Writing):
    """The request to those who did not give their headcount."""


class TellingCorrections(Writing):
    """The letter to those whose call another headcount changed."""


@dataclass(frozen=True)
class Reminding(Writing):
    """A reminder to members who are late; without any named, to all of them."""

    party_ids: tuple[int, ...] = ()


@dataclass(frozen=True)
class GivingNotice(Reminding):
    """The formal notice to those who had the reminders."""


@dataclass(frozen=True)
class Acknowledging(Writing):
    """The receipts of payments."""

    payment_ids: tuple[int, ...]


@dataclass(frozen=True)
class Invoicing(Writing):
    """Invoices or credit notes that were issued."""

    invoice_ids: tuple[int, ...]


@dataclass(frozen=True)
class Certifying(Writing):
    """What says that the dues of a year are paid; without any members named, of all who paid them."""

    year: int
    party_ids: tuple[int, ...] = ()


@dataclass(frozen=True)
class WritingToGuests(Writing):
    """A letter to those who are registered for an event, or to some of them; without a kind, the one that is due."""

    event_id: int
    kind: str = ""
    registration_ids: tuple[int, ...] = ()
