"""Where a line of the first page, an answer of the search or a link leads; the page that shows the place answers it."""

from __future__ import annotations

import enum
from dataclasses import dataclass
from pathlib import Path

from secretariat.directory.places.mail import *  # noqa: F403
from secretariat.directory.places.place import Place as Place
from secretariat.directory.places.pledges import *  # noqa: F403
from secretariat.directory.places.projects import *  # noqa: F403
from secretariat.directory.places.reports import *  # noqa: F403
from secretariat.directory.places.writing import *  # noqa: F403  (all places are asked for here)


class MeetingStep(enum.StrEnum):
    """What is done for one meeting, from its preparation to what follows from it."""

    PREPARE = "prepare"
    CONVENE = "convene"
    SECOND = "second"
    REGISTER = "register"
    ROLL = "roll"
    PROXIES = "proxies"
    SITTING = "sitting"
    ATTEND = "attend"
    VOTE = "vote"
    MINUTES = "minutes"
    DECISIONS = "decisions"
    FOLLOW = "follow"


class Home(Place):
    """What is to be done today."""


class MyTasks(Home):
    """All the tasks of who works here."""


@dataclass(frozen=True)
class NewTask(Home):
    """A task of no member to type, which may be begun."""

    text: str = ""


class Members(Place):
    """The list of members."""


@dataclass(frozen=True)
class OneMember(Members):
    """A member's card, whatever the filters; ``person_id`` is the contact who calls."""

    party_id: int
    person_id: int | None = None


class NotingCall(OneMember):
    """The same with the cursor where a call is noted."""


class Particulars(OneMember):
    """The form of that contact, or of the member in person, for what the prefecture asks of officers."""


@dataclass(frozen=True)
class InJournal(OneMember):
    """The journal of a member, at a note or at a file."""

    note_id: int | None = None
    file_id: int | None = None


@dataclass(frozen=True)
class NewMember(Members):
    """A member's form, with what is known already."""

    name: str = ""
    phone: str = ""
    is_prospect: bool = False


class Candidates(Members):
    """Those who apply to join."""


class UnreachableMembers(Members):
    """The members without a usable address."""


class UndatedMembers(Members):
    """The organisations whose founding day is not known."""


class Twins(Members):
    """The records that look alike, pair by pair, to be merged."""


@dataclass(frozen=True)
class Separating(Members):
    """What separating the records of a merge would do."""

    merge_id: int = 0


@dataclass(frozen=True)
class OneList(Members):
    """Those who answer a saved list."""

    list_id: int = 0


class NewList(Members):
    """Criteria to combine, and to save as a list."""


class CardsToPrint(Members):
    """The cards of the members that are ticked, else of all those of the list."""


class LabelsToPrint(Members):
    """Their address labels."""


class MessageToMembers(Members):
    """A message to them."""


class Dues(Place):
    """The latest campaign."""


@dataclass(frozen=True)
class DuesOf(Dues):
    """What one member owes."""

    party_id: int


@dataclass(frozen=True)
class NewPayment(Dues):
    """The payment of a member to type; where none is named, a pile of them."""

    party_id: int | None = None


class NewSlip(Dues):
    """The cheques that wait, ready for their slip."""


class LateDues(Dues):
    """Who owes what, of every year."""


class DuesCall(Dues):
    """The call of the next year, to look at before it is made."""


class MissingCall(Dues):
    """The call of the members whom the campaign left out."""


@dataclass(frozen=True)
class BankLines(Dues):
    """The lines of the bank; a ``file`` is imported first."""

    file: Path | None = None


class Scales(Dues):
    """What each category pays."""


class Headcounts(Dues):
    """Who gave its headcount for the latest campaign, and the calls to correct."""


@dataclass(frozen=True)
class YearOfDues(Dues):
    """The campaign of one year."""

    year: int


@dataclass(frozen=True)
class Payments(Dues):
    """Every payment; one that is named is to be cancelled from today on."""

    payment_id: int | None = None


class OnePayment(Payments):
    """The same at a payment, only to be read."""


@dataclass(frozen=True)
class Subsidies(Dues):
    """« Financements », at one of them if told."""

    subsidy_id: int | None = None


class NewSubsidy(Subsidies):
    """The form of a new request."""


class Accountant(Dues):
    """The file for the accountant, and the lock."""


class Events(Place):
    """The calendar."""


@dataclass(frozen=True)
class OneEvent(Events):
    """An event, with the cursor where names are typed, or on one of its people."""

    event_id: int
    registration_id: int | None = None


@dataclass(frozen=True)
class NewEvent(Events):
    """An empty event's form; it may belong to a club or a commission from the start."""

    body_id: int | None = None


class NextSeason(Events):
    """The events of a whole season, to be done again."""


class Meetings(Place):
    """The list of meetings."""


@dataclass(frozen=True)
class Quoted:
    """A sentence of minutes below its heading, and what was typed to find it."""

    heading: str
    sentence: str
    sought: str


@dataclass(frozen=True)
class OneMeeting(Meetings):
    """A meeting, at one of its steps; without a meeting, the one that is shown."""

    meeting_id: int | None = None
    step: MeetingStep = MeetingStep.PREPARE
    decision_id: int | None = None
    quoted: Quoted | None = None


class NewMeeting(Meetings):
    """An empty meeting's form."""


class AttendanceSheet(Meetings):
    """The sheet to sign at the meeting that is shown."""


class OnlineVoting(Meetings):
    """The desk of online votes of the meeting that is shown, else of the next assembly."""


class VotersTies(Meetings):
    """What ties the voters of the assembly that is shown, else of the next one."""


class CertifiedExtract(Meetings):
    """An extract of the minutes of the meeting that is shown."""


@dataclass(frozen=True)
class Decisions(Meetings):
    """What was decided in any meeting; only what is late, if asked."""

    only_late: bool = False


class MinutesRegister(Meetings):
    """Everything that was sealed."""


@dataclass(frozen=True)
class Bodies(Meetings):
    """Who sits where; or the hours given."""

    hours: bool = False


@dataclass(frozen=True)
class OneGroup(Bodies):
    """The page of a club or a commission; without any named, of the one that was shown last."""

    body_id: int | None = None


@dataclass(frozen=True)
class Sitting(Place):
    """A meeting while it is held."""

    meeting_id: int


class Program(Place):
    """What the window itself opens."""


class PageBefore(Program):
    """The page that one came from, as it was left."""


class SameFile(Program):
    """The file that is open, opened again."""


@dataclass(frozen=True)
class MembersImport(Program):
    """A list of members to take over, which may be known already; of orders, only those of these ``payers``."""

    file: Path | None = None
    payers: tuple[str, ...] = ()


class Identity(Program):
    """The name, the address and the hours of the association."""


class Signatories(Program):
    """Who signs for the association."""


@dataclass(frozen=True)
class YourStatutes(Program):
    """The questions about the statutes; or the rule of an ``article``, to change from the day of a meeting on."""

    article: str = ""
    meeting_id: int | None = None


class EventSettings(Program):
    """The kinds of event, the first month of a season, the days on which the office is closed."""


class OwnFields(Program):
    """The fields that the association adds to those of its members."""


class SendingAccount(Program):
    """The address that e-mails leave from, with its password."""


class Backups(Program):
    """The copies of the file."""


class History(Program):
    """Everything that was done."""


@dataclass(frozen=True)
class PersonalData(Program):
    """Everybody whom the file knows; or all that is held on one of them."""

    person_id: int | None = None


@dataclass(frozen=True)
class DataRequests(Program):
    """The register of requests about personal data."""

    request_id: int | None = None


class PeopleToErase(Program):
    """Those who were kept long enough."""
