"""What the program does beside its menus, in the words that people look for it with."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.base.i18n import N_
from secretariat.directory.places import (
    Accountant,
    AskingNews,
    AssemblyPage,
    AttendanceSheet,
    BankLines,
    Bodies,
    Candidates,
    CardsToPrint,
    CertifiedExtract,
    DataRequests,
    Decisions,
    Dues,
    DuesCall,
    Events,
    EventSettings,
    Headcounts,
    LabelsToPrint,
    LateDues,
    Mail,
    MeetingStep,
    Members,
    MessageToMembers,
    MinutesRegister,
    Models,
    MyTasks,
    NewAction,
    NewEvent,
    NewList,
    NewMeeting,
    NewMember,
    NewPayment,
    NewProject,
    NewRelease,
    NewSignature,
    NewSlip,
    NewSubsidy,
    NewTask,
    NextSeason,
    Objectives,
    OneGroup,
    OneMeeting,
    OnlineVoting,
    OwnFields,
    Payments,
    PeopleToErase,
    Place,
    Pledges,
    Press,
    Projects,
    Reminding,
    RulesOfLabel,
    Scales,
    Subsidies,
    Twins,
    VotersTies,
    WeeklyLetter,
    YearPortrait,
    YearReport,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Known:
    """Something that is done at a place; ``words`` are others that people type for it, singular and plural.

    What is done to one record leads to where they are, and tells the ``way`` from there.
    """

    title: str
    words: str
    icon: str
    place: Place
    way: str = ""


_OF_MEMBER, _OF_EVENT = N_("Choose the member, then “⋯”"), N_("Choose the event, then “⋯”")
_OF_PARTICIPANT = N_("Choose the event, then right-click the person")
KNOWN = (
    Known(title=N_("Membership cards"), words=N_("card badges print"), icon="card", place=CardsToPrint()),
    Known(title=N_("Address labels"), words=N_("label envelopes mailing post"), icon="tag", place=LabelsToPrint()),
    Known(
        title=N_("Write to the members"),
        words=N_("emails mails messages circular newsletter"),
        icon="mail",
        place=MessageToMembers(),
    ),
    Known(title=N_("The letter"), words=N_("weekly newsletter"), icon="mail", place=WeeklyLetter()),
    Known(title=N_("Models"), words=N_("model templates texts wording"), icon="edit", place=Models()),
    Known(title=N_("Mailings"), words=N_("outbox sent drafts begun letters"), icon="send", place=Mail()),
    Known(title=N_("New member"), words=N_("add join application membership"), icon="plus", place=NewMember()),
    Known(
        title=N_("New prospect"),
        words=N_("add create caller interested firm"),
        icon="plus",
        place=NewMember(is_prospect=True),
    ),
    Known(
        title=N_("Add a contact to a member"),
        words=N_("new person employee"),
        icon="user",
        place=Members(),
        way=_OF_MEMBER,
    ),
    Known(
        title=N_("A contact changes firm"),
        words=N_("change employer company post leaves"),
        icon="building",
        place=Members(),
        way=_OF_MEMBER,
    ),
    Known(
        title=N_("Death of a contact"), words=N_("death deceased died"), icon="user", place=Members(), way=_OF_MEMBER
    ),
    Known(
        title=N_("Change the state of a member"),
        icon="usercheck",
        place=Members(),
        way=_OF_MEMBER,
        words=N_("resignation resigns death deceased dissolution liquidation strike off exclusion suspension"),
    ),
    Known(
        title=N_("Add a file to a record"),
        words=N_("attach attachment document scan keep"),
        icon="upload",
        place=Members(),
        way=_OF_MEMBER,
    ),
    Known(
        title=N_("Separate two merged records"),
        words=N_("separating undo merge"),
        icon="link",
        place=Members(),
        way=N_("Choose the member, then the line of the merge in its journal"),
    ),
    Known(
        title=N_("Paste or import participants"),
        words=N_("list tickets HelloAsso Eventbrite file registrations"),
        icon="upload",
        place=Events(),
        way=_OF_EVENT,
    ),
    Known(
        title=N_("Export the participants, list for the caterer"),
        words=N_("registered Excel meals"),
        icon="download",
        place=Events(),
        way=_OF_EVENT,
    ),
    Known(
        title=N_("Participants and waiting list"),
        words=N_("unregister withdraw registration"),
        icon="people",
        place=Events(),
        way=_OF_PARTICIPANT,
    ),
    Known(
        title=N_("Places to be paid or refunded"),
        words=N_("unpaid place ticket"),
        icon="euro",
        place=Events(),
        way=_OF_PARTICIPANT,
    ),
    Known(
        title=N_("Certificates of a training"),
        words=N_("attestation of attendance half-days trainees"),
        icon="sign",
        place=Events(),
        way=_OF_EVENT,
    ),
    Known(title=N_("My tasks"), words=N_("to do list task pending"), icon="check", place=MyTasks()),
    Known(title=N_("New task"), words=N_("add tasks write note memo"), icon="plus", place=NewTask()),
    Known(
        title=N_("Fields of the association"),
        words=N_("own custom field add column"),
        icon="columns",
        place=OwnFields(),
    ),
    Known(title=N_("Candidates"), words=N_("admission applications applicants"), icon="usercheck", place=Candidates()),
    Known(title=N_("Merge two records"), words=N_("merging duplicates twins twice"), icon="link", place=Twins()),
    Known(
        title=N_("New list of members"),
        words=N_("lists saved criteria filters selection"),
        icon="filter",
        place=NewList(),
    ),
    Known(
        title=N_("Record a payment"),
        words=N_("payments cheques transfers cash receipts paid"),
        icon="euro",
        place=NewPayment(),
    ),
    Known(title=N_("Payments"), words=N_("list received cancel refund receipts"), icon="list", place=Payments()),
    Known(title=N_("Campaign"), words=N_("dues year called certificates"), icon="euro", place=Dues()),
    Known(title=N_("Cheque deposit"), words=N_("slips bank pile"), icon="cheque", place=NewSlip()),
    Known(
        title=N_("Statement of the bank"),
        words=N_("statements import match matching HelloAsso"),
        icon="bank",
        place=BankLines(),
    ),
    Known(title=N_("Call the dues of a year"), words=N_("calls campaign invoices"), icon="mail", place=DuesCall()),
    Known(title=N_("Remind those who are late"), words=N_("reminders remind"), icon="send", place=Reminding()),
    Known(title=N_("Late dues"), words=N_("late unpaid owed debts to collect"), icon="alert", place=LateDues()),
    Known(title=N_("Scale of dues"), words=N_("scales prices amounts brackets rates"), icon="table", place=Scales()),
    Known(
        title=N_("File for the accountant"),
        words=N_("accounts FEC journal entries lock unlock closing"),
        icon="lock",
        place=Accountant(),
    ),
    Known(
        title=N_("Subsidies"),
        words=N_("grants funders convention financial account dossier cerfa expenses"),
        icon="folder",
        place=Subsidies(),
    ),
    Known(title=N_("New request for a subsidy"), words=N_("grants funders ask"), icon="folder", place=NewSubsidy()),
    Known(
        title=N_("Headcounts"),
        words=N_("headcounts employees answers brackets correct calls"),
        icon="people",
        place=Headcounts(),
    ),
    Known(
        title=N_("New event"),
        words=N_("events breakfast training conference invitations"),
        icon="calendar",
        place=NewEvent(),
    ),
    Known(
        title=N_("Do the season again"),
        words=N_("events copy duplicate repeat series programme year"),
        icon="copy",
        place=NextSeason(),
    ),
    Known(
        title=N_("Door and badges of an event"),
        icon="door",
        place=Events(),
        words=N_("check in telephones registered participants certificate half-days"),
    ),
    Known(
        title=N_("Kinds of event"), words=N_("sorts closings holidays season"), icon="settings", place=EventSettings()
    ),
    Known(title=N_("Clubs and commissions"), words=N_("group groups committee"), icon="people", place=OneGroup()),
    Known(title=N_("New meeting"), words=N_("meetings assembly general board AGM"), icon="meeting", place=NewMeeting()),
    Known(
        title=N_("Convocations"),
        words=N_("convocation convene invitations notice"),
        icon="mail",
        place=OneMeeting(step=MeetingStep.CONVENE),
    ),
    Known(
        title=N_("Proxies"),
        words=N_("proxy pouvoirs represented holder"),
        icon="people",
        place=OneMeeting(step=MeetingStep.PROXIES),
    ),
    Known(
        title=N_("Electoral roll"),
        words=N_("voters voting list who votes"),
        icon="vote",
        place=OneMeeting(step=MeetingStep.ROLL),
    ),
    Known(
        title=N_("Online vote"),
        icon="vote",
        place=OnlineVoting(),
        words=N_("prepare take in votes electronic postal Belenios Balotilo LimeSurvey"),
    ),
    Known(
        title=N_("Ties between voters"),
        words=N_("guard takeover entryism groups newcomers"),
        icon="link",
        place=VotersTies(),
    ),
    Known(
        title=N_("Attendance sheet"), words=N_("sign presence present signatures"), icon="sign", place=AttendanceSheet()
    ),
    Known(title=N_("Minutes"), words=N_("report PV write up"), icon="note", place=OneMeeting(step=MeetingStep.MINUTES)),
    Known(
        title=N_("Certified extract"),
        words=N_("extracts resolution bank certify"),
        icon="sign",
        place=CertifiedExtract(),
    ),
    Known(title=N_("Decisions"), words=N_("decision follow up actions to do"), icon="check", place=Decisions()),
    Known(
        title=N_("Labelled projects"),
        words=N_("project labelling committee rapporteurs opinion"),
        icon="tag",
        place=Projects(),
    ),
    Known(title=N_("New project"), words=N_("projects labelling file call"), icon="plus", place=NewProject()),
    Known(
        title=N_("Grid of the projects"),
        words=N_("criteria weights marks labelling"),
        icon="table",
        place=RulesOfLabel(),
    ),
    Known(
        title=N_("Ask for news of the projects"),
        words=N_("yearly carriers aid obtained"),
        icon="mail",
        place=AskingNews(),
    ),
    Known(
        title=N_("Objectives and actions"),
        words=N_("plan roadmap short middle long term"),
        icon="compass",
        place=Objectives(),
    ),
    Known(title=N_("New action"), words=N_("actions objective plan"), icon="plus", place=NewAction()),
    Known(
        title=N_("Where our objectives stand"),
        words=N_("progress of the actions"),
        icon="printer",
        place=AssemblyPage(),
    ),
    Known(title=N_("Register of minutes"), words=N_("registers seal sealed"), icon="folder", place=MinutesRegister()),
    Known(
        title=N_("Bodies and mandates"),
        words=N_("body board bureau officers president elected commission"),
        icon="people",
        place=Bodies(),
    ),
    Known(
        title=N_("Year’s report"),
        words=N_("activity report yearly figures statistics indicators jobs"),
        icon="table",
        place=YearReport(),
    ),
    Known(
        title=N_("Portrait in figures"),
        words=N_("key figures one page press region network"),
        icon="file",
        place=YearPortrait(),
    ),
    Known(
        title=N_("Hours given"), words=N_("hour volunteers volunteering time"), icon="clock", place=Bodies(hours=True)
    ),
    Known(
        title=N_("Requests about personal data"),
        words=N_("GDPR register access copy erasure"),
        icon="lock",
        place=DataRequests(),
    ),
    Known(
        title=N_("People to make anonymous"),
        words=N_("GDPR former erase purge time of keeping"),
        icon="lock",
        place=PeopleToErase(),
    ),
    Known(
        title=N_("Pledges"),
        words=N_("charter manifesto signatories versions wall certificate"),
        icon="sign",
        place=Pledges(),
    ),
    Known(
        title=N_("Record the signature"), words=N_("charter manifesto sign signed"), icon="sign", place=NewSignature()
    ),
    Known(
        title=N_("Press and partners"),
        words=N_("journalists media newspapers radio"),
        icon="people",
        place=Press("contacts"),
    ),
    Known(title=N_("New press release"), words=N_("releases journalists embargo"), icon="send", place=NewRelease()),
    Known(
        title=N_("Press mentions"),
        words=N_("articles press review published coverage"),
        icon="globe",
        place=Press("coverage"),
    ),
)
"""Whatever is not in the menus of the window, which are searched too."""

USUAL = (NewMember(), NewPayment(), Reminding(), MessageToMembers(), NewEvent())
"""What is offered before anything is typed, until this seat has habits of its own."""
