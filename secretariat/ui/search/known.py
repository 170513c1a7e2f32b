"""What the program does beside its menus, in the words that people look for it with."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.base.i18n import N_
from secretariat.directory.places import (
    Accountant,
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
    MessageToMembers,
    MinutesRegister,
    Models,
    MyTasks,
    NewEvent,
    NewList,
    NewMeeting,
    NewMember,
    NewPayment,
    NewSlip,
    NewSubsidy,
    NewTask,
    NextSeason,
    OneGroup,
    OneMeeting,
    OwnFields,
    Payments,
    PeopleToErase,
    Place,
    Reminding,
    Scales,
    Subsidies,
    Twins,
    VotersTies,
    WeeklyLetter,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Known:
    """Something that is done at a place; ``words`` are others that people type for it, singular and plural."""

    title: str
    words: str
    icon: str
    place: Place


KNOWN = (
    Known(title=N_("Membership cards"), words=N_("card badges print"), icon="card", place=CardsToPrint()),
    Known(title=N_("Address labels"), words=N_("label envelopes mailing post"), icon="tag", place=LabelsToPrint()),
    Known(title=N_("Write to the members"), words=N_("emails mails messages circular newsletter"), icon="mail",
          place=MessageToMembers()),
    Known(title=N_("The letter"), words=N_("weekly newsletter"), icon="mail", place=WeeklyLetter()),
    Known(title=N_("Models"), words=N_("model templates texts wording"), icon="edit", place=Models()),
    Known(title=N_("Mailings"), words=N_("outbox sent drafts begun letters"), icon="send", place=Mail()),
    Known(title=N_("New member"), words=N_("add join application membership"), icon="plus", place=NewMember()),
    Known(title=N_("My tasks"), words=N_("to do list task pending"), icon="check", place=MyTasks()),
    Known(title=N_("New task"), words=N_("add tasks write note memo"), icon="plus", place=NewTask()),
    Known(title=N_("Fields of the association"), words=N_("own custom field add column"), icon="columns",
          place=OwnFields()),
    Known(title=N_("Candidates"), words=N_("admission applications applicants"), icon="usercheck",
          place=Candidates()),
    Known(title=N_("Merge two records"), words=N_("merging duplicates twins twice"), icon="link", place=Twins()),
    Known(title=N_("New list of members"), words=N_("lists saved criteria filters selection"), icon="filter",
          place=NewList()),
    Known(title=N_("Record a payment"), words=N_("payments cheques transfers cash receipts paid"), icon="euro",
          place=NewPayment()),
    Known(title=N_("Payments"), words=N_("list received cancel refund receipts"), icon="list", place=Payments()),
    Known(title=N_("Campaign"), words=N_("dues year called certificates"), icon="euro", place=Dues()),
    Known(title=N_("Cheque deposit"), words=N_("slips bank pile"), icon="cheque", place=NewSlip()),
    Known(title=N_("Statement of the bank"), words=N_("statements import match matching HelloAsso"), icon="bank",
          place=BankLines()),
    Known(title=N_("Call the dues of a year"), words=N_("calls campaign invoices"), icon="mail", place=DuesCall()),
    Known(title=N_("Remind those who are late"), words=N_("reminders remind"), icon="send", place=Reminding()),
    Known(title=N_("Late dues"), words=N_("late unpaid owed debts to collect"), icon="alert", place=LateDues()),
    Known(title=N_("Scale of dues"), words=N_("scales prices amounts brackets rates"), icon="table", place=Scales()),
    Known(title=N_("File for the accountant"), words=N_("accounts FEC journal entries lock unlock closing"),
          icon="lock", place=Accountant()),
    Known(title=N_("Subsidies"), words=N_("grants funders convention financial account dossier cerfa expenses"),
          icon="folder", place=Subsidies()),
    Known(title=N_("New request for a subsidy"), words=N_("grants funders ask"), icon="folder", place=NewSubsidy()),
    Known(title=N_("Headcounts"), words=N_("headcounts employees answers brackets correct calls"), icon="people",
          place=Headcounts()),
    Known(title=N_("New event"), words=N_("events breakfast training conference invitations"), icon="calendar",
          place=NewEvent()),
    Known(title=N_("Do the season again"), words=N_("events copy duplicate repeat series programme year"),
          icon="copy", place=NextSeason()),
    Known(title=N_("Door and badges of an event"), icon="door", place=Events(),
          words=N_("check in telephones registered participants certificate half-days")),
    Known(title=N_("Kinds of event"), words=N_("sorts closings holidays season"), icon="settings",
          place=EventSettings()),
    Known(title=N_("Clubs and commissions"), words=N_("group groups committee"), icon="people", place=OneGroup()),
    Known(title=N_("New meeting"), words=N_("meetings assembly general board AGM"), icon="meeting",
          place=NewMeeting()),
    Known(title=N_("Convocations"), words=N_("convocation convene invitations notice"), icon="mail",
          place=OneMeeting(step=MeetingStep.CONVENE)),
    Known(title=N_("Proxies"), words=N_("proxy pouvoirs represented holder"), icon="people",
          place=OneMeeting(step=MeetingStep.PROXIES)),
    Known(title=N_("Electoral roll"), words=N_("voters voting list who votes"), icon="vote",
          place=OneMeeting(step=MeetingStep.ROLL)),
    Known(title=N_("Ties between voters"), words=N_("guard takeover entryism groups newcomers"), icon="link",
          place=VotersTies()),
    Known(title=N_("Attendance sheet"), words=N_("sign presence present signatures"), icon="sign",
          place=AttendanceSheet()),
    Known(title=N_("Minutes"), words=N_("report PV write up"), icon="note", place=OneMeeting(step=MeetingStep.MINUTES)),
    Known(title=N_("Certified extract"), words=N_("extracts resolution bank certify"), icon="sign",
          place=CertifiedExtract()),
    Known(title=N_("Decisions"), words=N_("decision follow up actions to do"), icon="check", place=Decisions()),
    Known(title=N_("Register of minutes"), words=N_("registers seal sealed"), icon="folder", place=MinutesRegister()),
    Known(title=N_("Bodies and mandates"), words=N_("body board bureau officers president elected commission"),
          icon="people", place=Bodies()),
    Known(title=N_("Hours given"), words=N_("hour volunteers volunteering time"), icon="clock",
          place=Bodies(hours=True)),
    Known(title=N_("Requests about personal data"), words=N_("GDPR register access copy erasure"), icon="lock",
          place=DataRequests()),
    Known(title=N_("People to make anonymous"), words=N_("GDPR former erase purge time of keeping"), icon="lock",
          place=PeopleToErase()),
)  # fmt: skip
"""Whatever is not in the menus of the window, which are searched too."""

USUAL = (NewMember(), NewPayment(), Reminding(), MessageToMembers(), NewEvent())
"""What is offered before anything is typed, until this seat has habits of its own."""
