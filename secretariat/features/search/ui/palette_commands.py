"""List the palette's commands that are not in the menus, with their search keywords."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.i18n import N_
from secretariat.core.routes import (
    AccountingRoute,
    AllTasksRoute,
    ApplicantsRoute,
    AttendanceSheetRoute,
    BankLinesRoute,
    CertifiedExtractRoute,
    ChartersRoute,
    CommitteeRoute,
    CommitteesRoute,
    CustomFieldsRoute,
    DataRequestsRoute,
    DecisionsRoute,
    DuesRoute,
    DuesScalesRoute,
    DuplicatesRoute,
    EventSettingsRoute,
    EventsRoute,
    GrantsRoute,
    HeadcountsRoute,
    LabelRulesRoute,
    LateDuesRoute,
    MailRoute,
    MeetingRoute,
    MeetingStep,
    MembersRoute,
    MessageListedMembersRoute,
    MinuteBookRoute,
    MyTasksRoute,
    NewCampaignRoute,
    NewCharterSignatureRoute,
    NewDepositSlipRoute,
    NewEventRoute,
    NewGrantRoute,
    NewMeetingRoute,
    NewMemberRoute,
    NewPaymentRoute,
    NewPressReleaseRoute,
    NewProjectRoute,
    NewSavedListRoute,
    NewsletterRoute,
    NewTaskRoute,
    PaymentsRoute,
    PeopleToEraseRoute,
    PressRoute,
    PrintCardsRoute,
    PrintLabelsRoute,
    ProjectsRoute,
    RequestProjectNewsRoute,
    Route,
    SendRemindersRoute,
    TemplatesRoute,
    YearPortraitRoute,
    YearReportRoute,
)
from secretariat.features.evoting.routes import OnlineVotingRoute
from secretariat.features.related_members.routes import RelatedVotersRoute
from secretariat.features.volunteering.routes import VolunteerHoursRoute


@dataclass(frozen=True, slots=True, kw_only=True)
class PaletteCommand:
    """Describe a command that opens a route; ``keywords`` are other words that users type for it.

    A command for a single record opens the list of records, and ``instructions`` gives the remaining steps.
    """

    title: str
    keywords: str
    icon: str
    route: Route
    instructions: str = ""


_MEMBER_STEPS, _EVENT_STEPS = N_("Choose the member, then “⋯”"), N_("Choose the event, then “⋯”")
_PARTICIPANT_STEPS = N_("Choose the event, then right-click the person")
PALETTE_COMMANDS = (
    PaletteCommand(
        title=N_("Membership cards"), keywords=N_("card badges print"), icon="card", route=PrintCardsRoute()
    ),
    PaletteCommand(
        title=N_("Address labels"), keywords=N_("label envelopes mailing post"), icon="tag", route=PrintLabelsRoute()
    ),
    PaletteCommand(
        title=N_("Write to the members"),
        keywords=N_("emails mails messages circular newsletter"),
        icon="mail",
        route=MessageListedMembersRoute(),
    ),
    PaletteCommand(title=N_("The letter"), keywords=N_("weekly newsletter"), icon="mail", route=NewsletterRoute()),
    PaletteCommand(
        title=N_("Models"), keywords=N_("model templates texts wording"), icon="edit", route=TemplatesRoute()
    ),
    PaletteCommand(
        title=N_("Mailings"), keywords=N_("outbox sent drafts begun letters"), icon="send", route=MailRoute()
    ),
    PaletteCommand(
        title=N_("New member"), keywords=N_("add join application membership"), icon="plus", route=NewMemberRoute()
    ),
    PaletteCommand(
        title=N_("New prospect"),
        keywords=N_("add create caller interested firm"),
        icon="plus",
        route=NewMemberRoute(is_prospect=True),
    ),
    PaletteCommand(
        title=N_("Add a contact to a member"),
        keywords=N_("new person employee"),
        icon="user",
        route=MembersRoute(),
        instructions=_MEMBER_STEPS,
    ),
    PaletteCommand(
        title=N_("A contact changes firm"),
        keywords=N_("change employer company post leaves"),
        icon="building",
        route=MembersRoute(),
        instructions=_MEMBER_STEPS,
    ),
    PaletteCommand(
        title=N_("Death of a contact"),
        keywords=N_("death deceased died"),
        icon="user",
        route=MembersRoute(),
        instructions=_MEMBER_STEPS,
    ),
    PaletteCommand(
        title=N_("Change the state of a member"),
        icon="usercheck",
        route=MembersRoute(),
        instructions=_MEMBER_STEPS,
        keywords=N_("resignation resigns death deceased dissolution liquidation strike off exclusion suspension"),
    ),
    PaletteCommand(
        title=N_("Add a file to a record"),
        keywords=N_("attach attachment document scan keep"),
        icon="upload",
        route=MembersRoute(),
        instructions=_MEMBER_STEPS,
    ),
    PaletteCommand(
        title=N_("Separate two merged records"),
        keywords=N_("separating undo merge"),
        icon="link",
        route=MembersRoute(),
        instructions=N_("Choose the member, then the line of the merge in its journal"),
    ),
    PaletteCommand(
        title=N_("Paste or import participants"),
        keywords=N_("list tickets HelloAsso Eventbrite file registrations"),
        icon="upload",
        route=EventsRoute(),
        instructions=_EVENT_STEPS,
    ),
    PaletteCommand(
        title=N_("Export the participants, list for the caterer"),
        keywords=N_("registered Excel meals"),
        icon="download",
        route=EventsRoute(),
        instructions=_EVENT_STEPS,
    ),
    PaletteCommand(
        title=N_("Participants and waiting list"),
        keywords=N_("unregister withdraw registration"),
        icon="people",
        route=EventsRoute(),
        instructions=_PARTICIPANT_STEPS,
    ),
    PaletteCommand(
        title=N_("Places to be paid or refunded"),
        keywords=N_("unpaid place ticket"),
        icon="euro",
        route=EventsRoute(),
        instructions=_PARTICIPANT_STEPS,
    ),
    PaletteCommand(
        title=N_("Certificates of a training"),
        keywords=N_("attestation of attendance half-days trainees"),
        icon="sign",
        route=EventsRoute(),
        instructions=_EVENT_STEPS,
    ),
    PaletteCommand(title=N_("My tasks"), keywords=N_("to do list task pending"), icon="check", route=MyTasksRoute()),
    PaletteCommand(title=N_("New task"), keywords=N_("add tasks write note memo"), icon="plus", route=NewTaskRoute()),
    PaletteCommand(
        title=N_("Fields of the association"),
        keywords=N_("own custom field add column"),
        icon="columns",
        route=CustomFieldsRoute(),
    ),
    PaletteCommand(
        title=N_("Candidates"),
        keywords=N_("admission applications applicants"),
        icon="usercheck",
        route=ApplicantsRoute(),
    ),
    PaletteCommand(
        title=N_("Merge two records"),
        keywords=N_("merging duplicates twins twice"),
        icon="link",
        route=DuplicatesRoute(),
    ),
    PaletteCommand(
        title=N_("New list of members"),
        keywords=N_("lists saved criteria filters selection"),
        icon="filter",
        route=NewSavedListRoute(),
    ),
    PaletteCommand(
        title=N_("Record a payment"),
        keywords=N_("payments cheques transfers cash receipts paid"),
        icon="euro",
        route=NewPaymentRoute(),
    ),
    PaletteCommand(
        title=N_("Payments"), keywords=N_("list received cancel refund receipts"), icon="list", route=PaymentsRoute()
    ),
    PaletteCommand(title=N_("Campaign"), keywords=N_("dues year called certificates"), icon="euro", route=DuesRoute()),
    PaletteCommand(
        title=N_("Cheque deposit"), keywords=N_("slips bank pile"), icon="cheque", route=NewDepositSlipRoute()
    ),
    PaletteCommand(
        title=N_("Statement of the bank"),
        keywords=N_("statements import match matching HelloAsso"),
        icon="bank",
        route=BankLinesRoute(),
    ),
    PaletteCommand(
        title=N_("Call the dues of a year"),
        keywords=N_("calls campaign invoices"),
        icon="mail",
        route=NewCampaignRoute(),
    ),
    PaletteCommand(
        title=N_("Remind those who are late"), keywords=N_("reminders remind"), icon="send", route=SendRemindersRoute()
    ),
    PaletteCommand(
        title=N_("Late dues"), keywords=N_("late unpaid owed debts to collect"), icon="alert", route=LateDuesRoute()
    ),
    PaletteCommand(
        title=N_("Scale of dues"),
        keywords=N_("scales prices amounts brackets rates"),
        icon="table",
        route=DuesScalesRoute(),
    ),
    PaletteCommand(
        title=N_("File for the accountant"),
        keywords=N_("accounts FEC journal entries lock unlock closing"),
        icon="lock",
        route=AccountingRoute(),
    ),
    PaletteCommand(
        title=N_("Subsidies"),
        keywords=N_("grants funders convention financial account dossier cerfa expenses"),
        icon="folder",
        route=GrantsRoute(),
    ),
    PaletteCommand(
        title=N_("New request for a subsidy"), keywords=N_("grants funders ask"), icon="folder", route=NewGrantRoute()
    ),
    PaletteCommand(
        title=N_("Headcounts"),
        keywords=N_("headcounts employees answers brackets correct calls"),
        icon="people",
        route=HeadcountsRoute(),
    ),
    PaletteCommand(
        title=N_("New event"),
        keywords=N_("events breakfast training conference invitations"),
        icon="calendar",
        route=NewEventRoute(),
    ),
    PaletteCommand(
        title=N_("Repeat or duplicate events"),
        keywords=N_("events copy duplicate repeat series programme year"),
        icon="copy",
        route=EventsRoute(),
    ),
    PaletteCommand(
        title=N_("Door and badges of an event"),
        icon="door",
        route=EventsRoute(),
        keywords=N_("check in telephones registered participants certificate half-days"),
    ),
    PaletteCommand(
        title=N_("Kinds of event"),
        keywords=N_("sorts closings holidays season"),
        icon="settings",
        route=EventSettingsRoute(),
    ),
    PaletteCommand(
        title=N_("Clubs and commissions"), keywords=N_("group groups committee"), icon="people", route=CommitteeRoute()
    ),
    PaletteCommand(
        title=N_("New meeting"),
        keywords=N_("meetings assembly general board AGM"),
        icon="meeting",
        route=NewMeetingRoute(),
    ),
    PaletteCommand(
        title=N_("Convocations"),
        keywords=N_("convocation convene invitations notice"),
        icon="mail",
        route=MeetingRoute(step=MeetingStep.CONVENE),
    ),
    PaletteCommand(
        title=N_("Proxies"),
        keywords=N_("proxy pouvoirs represented holder"),
        icon="people",
        route=MeetingRoute(step=MeetingStep.PROXIES),
    ),
    PaletteCommand(
        title=N_("Electoral roll"),
        keywords=N_("voters voting list who votes"),
        icon="vote",
        route=MeetingRoute(step=MeetingStep.ROLL),
    ),
    PaletteCommand(
        title=N_("Online vote"),
        icon="vote",
        route=OnlineVotingRoute(),
        keywords=N_("prepare take in votes electronic postal Belenios Balotilo LimeSurvey"),
    ),
    PaletteCommand(
        title=N_("Ties between voters"),
        keywords=N_("guard takeover entryism groups newcomers"),
        icon="link",
        route=RelatedVotersRoute(),
    ),
    PaletteCommand(
        title=N_("Attendance sheet"),
        keywords=N_("sign presence present signatures"),
        icon="sign",
        route=AttendanceSheetRoute(),
    ),
    PaletteCommand(
        title=N_("Minutes"),
        keywords=N_("report PV write up"),
        icon="note",
        route=MeetingRoute(step=MeetingStep.MINUTES),
    ),
    PaletteCommand(
        title=N_("Certified extract"),
        keywords=N_("extracts resolution bank certify"),
        icon="sign",
        route=CertifiedExtractRoute(),
    ),
    PaletteCommand(
        title=N_("Decisions"), keywords=N_("decision follow up actions to do"), icon="check", route=DecisionsRoute()
    ),
    PaletteCommand(
        title=N_("Labelled projects"),
        keywords=N_("project labelling committee rapporteurs opinion"),
        icon="tag",
        route=ProjectsRoute(),
    ),
    PaletteCommand(
        title=N_("New project"), keywords=N_("projects labelling file call"), icon="plus", route=NewProjectRoute()
    ),
    PaletteCommand(
        title=N_("Grid of the projects"),
        keywords=N_("criteria weights marks labelling"),
        icon="table",
        route=LabelRulesRoute(),
    ),
    PaletteCommand(
        title=N_("Ask for news of the projects"),
        keywords=N_("yearly carriers aid obtained"),
        icon="mail",
        route=RequestProjectNewsRoute(),
    ),
    PaletteCommand(
        title=N_("Tasks by objective"),
        keywords=N_("plan roadmap short middle long term"),
        icon="compass",
        route=AllTasksRoute(),
    ),
    PaletteCommand(
        title=N_("Register of minutes"), keywords=N_("registers seal sealed"), icon="folder", route=MinuteBookRoute()
    ),
    PaletteCommand(
        title=N_("Bodies and mandates"),
        keywords=N_("body board bureau officers president elected commission"),
        icon="people",
        route=CommitteesRoute(),
    ),
    PaletteCommand(
        title=N_("Year’s report"),
        keywords=N_("activity report yearly figures statistics indicators jobs"),
        icon="table",
        route=YearReportRoute(),
    ),
    PaletteCommand(
        title=N_("Portrait in figures"),
        keywords=N_("key figures one page press region network"),
        icon="file",
        route=YearPortraitRoute(),
    ),
    PaletteCommand(
        title=N_("Hours given"),
        keywords=N_("hour volunteers volunteering time"),
        icon="clock",
        route=VolunteerHoursRoute(),
    ),
    PaletteCommand(
        title=N_("Requests about personal data"),
        keywords=N_("GDPR register access copy erasure"),
        icon="lock",
        route=DataRequestsRoute(),
    ),
    PaletteCommand(
        title=N_("People to make anonymous"),
        keywords=N_("GDPR former erase purge time of keeping"),
        icon="lock",
        route=PeopleToEraseRoute(),
    ),
    PaletteCommand(
        title=N_("Pledges"),
        keywords=N_("charter manifesto signatories versions wall certificate"),
        icon="sign",
        route=ChartersRoute(),
    ),
    PaletteCommand(
        title=N_("Record the signature"),
        keywords=N_("charter manifesto sign signed"),
        icon="sign",
        route=NewCharterSignatureRoute(),
    ),
    PaletteCommand(
        title=N_("Press and partners"),
        keywords=N_("journalists media newspapers radio"),
        icon="people",
        route=PressRoute("contacts"),
    ),
    PaletteCommand(
        title=N_("New press release"),
        keywords=N_("releases journalists embargo"),
        icon="send",
        route=NewPressReleaseRoute(),
    ),
    PaletteCommand(
        title=N_("Press mentions"),
        keywords=N_("articles press review published coverage"),
        icon="globe",
        route=PressRoute("coverage"),
    ),
)
"""Commands that are searched in addition to the window's menus."""

DEFAULT_PALETTE_ROUTES = (
    NewMemberRoute(),
    NewPaymentRoute(),
    SendRemindersRoute(),
    MessageListedMembersRoute(),
    NewEventRoute(),
)
"""Routes suggested for an empty query until this workstation has its own usage counts."""
