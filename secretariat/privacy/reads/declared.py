"""Every table of the file, with what it holds of people: the one list that papers, data and erasure are made from.

A table stands behind those that it takes its owners from. A test fails for a table that is missing, for a link to a
party that is not named, and for a text without a fate in a table whose rows are somebody's (decision 057).
"""

from __future__ import annotations

from functools import partial

from secretariat.association import records as association
from secretariat.bank import records as bank
from secretariat.base.i18n import N_
from secretariat.bodies.records import Body, Declaration, HourRate, HoursGiven, Mandate
from secretariat.books.records import AccountNumber, Handover
from secretariat.dues import records as dues
from secretariat.dues.records import Due, Invoice, Payment
from secretariat.events import records as events
from secretariat.events.records import Event, Registration, RegistrationPayment
from secretariat.guard.records import GuardLimits
from secretariat.mailing.records import Mailing, Message, MessageFile
from secretariat.meetings import records as meetings
from secretariat.meetings.decisions.records import Decision
from secretariat.meetings.proxies.records import Proxy, ProxyHanding
from secretariat.meetings.records import Attendance, Meeting, RollLine
from secretariat.meetings.register.records import Seal, SignedPaper
from secretariat.meetings.sitting import records as sitting
from secretariat.meetings.voting import records as voting
from secretariat.meetings.voting.records import Candidate, NamedVote, Recusal, Resolution
from secretariat.members import records as members
from secretariat.members.records import Consent, Contact, Membership, MembershipState, Party, PartyAddress
from secretariat.members.rules.facts import ADDRESS_FACTS, ANSWERS, PARTY_FACTS, REGISTER, telling
from secretariat.newsletter.records import Issue, IssueBlock, Tender
from secretariat.notes.records import Note, PartyFile, Task
from secretariat.objectives.records import Action, Objective
from secretariat.pledges.records import Approach, Edition, Pledge, Signature
from secretariat.press.records import Coverage, PressContact, Release
from secretariat.privacy.reads.holdings import Fact, Holding, Law, erased, named, stays
from secretariat.privacy.records import DataRequest, Erasure, Reprieve, Retention
from secretariat.projects import records as projects
from secretariat.reports.records import ReportFigure, ReportText, ReportVersion
from secretariat.store.base import Record
from secretariat.subsidies import records as subsidies

_DAY, _SINCE, _UNTIL, _AMOUNT, _STATE = N_("Day"), N_("Since"), N_("Until"), N_("Sum"), N_("State")
_NAME, _NUMBER, _EMAIL, _REASON = N_("Name"), N_("Number"), N_("E-mail"), N_("Reason")
_FIRM, _EVENT, _REFERENCE, _TEXT = N_("Organisation"), N_("Event"), N_("Reference"), N_("Text")
_MEETING = (stays(Meeting.held_on, _DAY), stays(Meeting.title, N_("Meeting")))
_COUNTED = (Party.legal_form, Party.ape, Party.ape_version, Party.country, Party.departement, Party.channel)
"""What figures are made of; every other fact of a record is erased, one that is added later too."""


def _of_record(name: str) -> Fact:
    attribute = getattr(Party, name)
    if any(attribute is each for each in _COUNTED):
        return stays(attribute)
    if attribute is Party.name or attribute is Party.last_name:
        return named(attribute, tells=attribute is Party.name)
    return erased(attribute, tells=name in telling(ANSWERS, REGISTER) or attribute is Party.iban)


def _nobodys(title: str, *kinds: type[Record], law: Law | None = None) -> tuple[Holding, ...]:
    return tuple(Holding(kind, title, law=law) for kind in kinds)


_PEOPLE = (
    Holding(
        Party,
        N_("Records"),
        (*map(_of_record, PARTY_FACTS), named(Party.sort_key), erased(Party.folded_name)),
        beside=(Party.parent_id,),
    ),
    Holding(
        members.PartyName,
        N_("Former names"),
        (
            named(members.PartyName.name, _NAME, tells=True),
            stays(members.PartyName.until, _UNTIL),
        ),
        whose=(members.PartyName.party_id,),
        goes=True,
    ),
    Holding(
        PartyAddress,
        N_("Other addresses"),
        tuple(erased(getattr(PartyAddress, name), N_("Address")) for name in ADDRESS_FACTS),
        whose=(PartyAddress.party_id,),
        goes=True,
    ),
    Holding(
        Membership,
        N_("Memberships"),
        (
            stays(Membership.number, _NUMBER),
            stays(Membership.category_id, N_("Category")),
            stays(Membership.joined_on, _SINCE),
            stays(Membership.left_on, _UNTIL),
            stays(Membership.college_id, N_("College")),
            stays(Membership.admitted_by, N_("Admitted by")),
        ),
        whose=(Membership.party_id,),
    ),
    Holding(
        MembershipState,
        N_("Course of the membership"),
        (
            stays(MembershipState.since, _SINCE),
            stays(MembershipState.state, _STATE),
            stays(MembershipState.decided_by, N_("Decided by")),
            erased(MembershipState.reason, _REASON),
        ),
        whose=(MembershipState.membership_id,),
    ),
    Holding(
        members.Headcount,
        N_("Headcounts"),
        (
            stays(members.Headcount.counted_on, _DAY),
            stays(members.Headcount.count, N_("Headcount")),
        ),
        whose=(members.Headcount.party_id,),
    ),
    Holding(
        members.PartyDomain,
        N_("Domains"),
        (stays(members.PartyDomain.domain_id, N_("Domain")),),
        whose=(members.PartyDomain.party_id,),
    ),
    Holding(
        Contact,
        N_("Contacts"),
        (
            stays(Contact.organisation_id, _FIRM),
            stays(Contact.person_id, N_("Person")),
            erased(Contact.function, N_("Function")),
            erased(Contact.email, _EMAIL, tells=True),
            erased(Contact.phone, N_("Phone"), tells=True),
            stays(Contact.since, _SINCE),
            stays(Contact.until, _UNTIL),
        ),
        whose=(Contact.person_id,),
        beside=(Contact.organisation_id,),
    ),
    Holding(
        members.ContactRole,
        N_("Roles"),
        (
            stays(Contact.organisation_id, _FIRM),
            stays(members.ContactRole.role, N_("Role")),
            stays(members.ContactRole.since, _SINCE),
            stays(members.ContactRole.until, _UNTIL),
        ),
        whose=(members.ContactRole.contact_id,),
    ),
    Holding(
        Consent,
        N_("Consents"),
        (
            stays(Consent.purpose, N_("Purpose")),
            stays(Consent.given_on, N_("Given on")),
            stays(Consent.withdrawn_on, N_("Withdrawn on")),
            erased(Consent.wording, N_("In these words")),
        ),
        whose=(Consent.party_id,),
        goes=True,
    ),
    Holding(members.PartyMerge, "", beside=(members.PartyMerge.kept_id, members.PartyMerge.absorbed_id)),
    Holding(members.NotTwins, "", beside=(members.NotTwins.one_id, members.NotTwins.other_id)),
    Holding(
        Note,
        N_("Notes and calls"),
        (
            stays(Note.at, _DAY),
            erased(Note.subject, N_("Subject")),
            erased(Note.text, _TEXT),
            erased(Note.author),
        ),
        whose=(Note.party_id, Note.person_id),
        goes=True,
    ),
    Holding(
        Task,
        N_("Tasks"),
        (
            stays(Task.due_on, _DAY),
            erased(Task.text, _TEXT),
            erased(Task.author),
            erased(Task.assignee),
        ),
        whose=(Task.party_id, Task.note_id),
        goes=True,
    ),
    Holding(
        PartyFile,
        N_("Documents"),
        (
            stays(PartyFile.added_at, _DAY),
            erased(PartyFile.name, _NAME),
            erased(PartyFile.author),
            stays(PartyFile.digest),
        ),
        whose=(PartyFile.party_id,),
        goes=True,
        file=PartyFile.digest,
    ),
    Holding(
        association.Signatory,
        N_("Signatures of letters"),
        (
            named(association.Signatory.name, _NAME),
            stays(association.Signatory.title, N_("Function")),
            stays(association.Signatory.signature_digest),
        ),
        known_by=(association.Signatory.name,),
        goes=True,
        file=association.Signatory.signature_digest,
    ),
    Holding(
        Mandate,
        N_("Mandates"),
        (
            stays(Mandate.body_id, N_("Body")),
            stays(Mandate.function, N_("Function")),
            stays(Mandate.starts_on, _SINCE),
            stays(Mandate.ended_on, _UNTIL),
            stays(Mandate.title, N_("Title")),
            erased(Mandate.end_reason, _REASON),
        ),
        whose=(Mandate.person_id,),
        beside=(Mandate.organisation_id,),
    ),
    Holding(
        HoursGiven,
        N_("Hours given"),
        (
            stays(HoursGiven.given_on, _DAY),
            stays(HoursGiven.minutes, N_("Length in minutes")),
            stays(HoursGiven.task, N_("Task")),
        ),
        whose=(HoursGiven.person_id,),
        beside=(HoursGiven.organisation_id,),
    ),
)

_PUBLIC = (
    Holding(Edition, N_("Pledges"), file=Edition.digest),
    *_nobodys(N_("Pledges"), Pledge, Approach),
    Holding(
        Signature,
        N_("Texts signed"),
        (
            stays(Signature.signed_on, _DAY),
            stays(Edition.pledge_id, _TEXT),
            stays(Edition.number, N_("Number of the version")),
            named(Signature.name, _NAME, tells=True),
            erased(Signature.email, _EMAIL),
            erased(Signature.signer, N_("Person")),
            erased(Signature.capacity, N_("Function")),
            stays(Signature.is_public, N_("Leave to publish")),
            stays(Signature.withdrawn_on, N_("Withdrawn on")),
            stays(Signature.digest),
        ),
        whose=(Signature.party_id,),
        goes=True,
        file=Signature.digest,
    ),
    Holding(
        PressContact,
        N_("Press and partners"),
        (
            named(PressContact.name, _NAME, tells=True),
            erased(PressContact.medium, N_("Medium")),
            erased(PressContact.email, _EMAIL, tells=True),
            erased(PressContact.phone, N_("Phone")),
            erased(PressContact.subjects, N_("Subjects followed")),
            erased(PressContact.area),
            erased(PressContact.rhythm),
            stays(PressContact.heard_on, N_("Last exchange")),
            stays(PressContact.refused_on, N_("Withdrawn on")),
        ),
        known_by=(PressContact.name, PressContact.email),
        goes=True,
    ),
    *_nobodys(N_("Press and partners"), Release, Coverage),
)

_EVENTS = (
    Holding(
        Registration,
        N_("Events"),
        (
            stays(Event.starts_at, _DAY),
            stays(Event.title, _EVENT),
            named(Registration.name, _NAME, tells=True),
            stays(Registration.state, _STATE),
            stays(Registration.organisation_name, _FIRM),
            erased(Registration.email, _EMAIL, tells=True),
            stays(Registration.price, N_("Price")),
            stays(Registration.tariff, N_("Tariff")),
            erased(Registration.ticket, N_("Ticket")),
            erased(Registration.options, N_("Answers")),
            erased(Registration.note, N_("Note")),
            erased(Registration.folded_name),
        ),
        whose=(Registration.person_id,),
        beside=(Registration.organisation_id,),
    ),
    Holding(
        RegistrationPayment,
        N_("Places paid"),
        (
            stays(RegistrationPayment.paid_on, _DAY),
            stays(Event.title, _EVENT),
            stays(RegistrationPayment.amount, _AMOUNT),
            erased(RegistrationPayment.reference, _REFERENCE),
            erased(RegistrationPayment.payer_email, _EMAIL),
            erased(RegistrationPayment.ticket, N_("Ticket")),
        ),
        whose=(RegistrationPayment.registration_id,),
    ),
    Holding(
        events.Presence,
        N_("Half-days signed"),
        (
            stays(Event.title, _EVENT),
            stays(events.HalfDay.starts, N_("Hour")),
        ),
        whose=(events.Presence.registration_id,),
    ),
)

_MONEY = (
    Holding(
        Due,
        N_("Dues"),
        (
            stays(Due.called_on, _DAY),
            stays(Due.reference, _REFERENCE),
            stays(Due.amount, _AMOUNT),
            stays(Due.bracket, N_("Bracket")),
            erased(Due.reason, _REASON),
            stays(Due.cancelled_on, N_("Cancelled on")),
        ),
        whose=(Due.party_id,),
    ),
    Holding(
        dues.DueLine,
        N_("Changes of dues"),
        (
            stays(dues.DueLine.noted_on, _DAY),
            stays(Due.reference, _REFERENCE),
            stays(dues.DueLine.amount, _AMOUNT),
            erased(dues.DueLine.reason, _REASON),
        ),
        whose=(dues.DueLine.due_id,),
    ),
    Holding(
        dues.Instalment,
        N_("Instalments"),
        (
            stays(dues.Instalment.due_on, _DAY),
            stays(Due.reference, _REFERENCE),
            stays(dues.Instalment.amount, _AMOUNT),
        ),
        whose=(dues.Instalment.due_id,),
    ),
    Holding(
        Invoice,
        N_("Invoices"),
        (
            stays(Invoice.issued_on, _DAY),
            stays(Invoice.number, _NUMBER),
            stays(Invoice.net, _AMOUNT),
            erased(Invoice.order_reference, _REFERENCE),
            erased(Invoice.reason, _REASON),
            named(Invoice.particulars),
        ),
        whose=(Invoice.party_id,),
        law=Law.VOUCHER,
        dated=Invoice.issued_on,
    ),
    Holding(
        Payment,
        N_("Payments"),
        (
            stays(Payment.paid_on, _DAY),
            stays(Payment.number, _NUMBER),
            stays(Payment.amount, _AMOUNT),
            stays(Payment.method, N_("Means")),
            named(Payment.payer, N_("Payer")),
            erased(Payment.cheque_number, N_("Cheque")),
            erased(Payment.bank, N_("Bank")),
            erased(Payment.reference, _REFERENCE),
            erased(Payment.note, N_("Note")),
            stays(Payment.cancelled_on, N_("Cancelled on")),
            erased(Payment.cancel_reason, _REASON),
            stays(Payment.operation),
        ),
        whose=(Payment.party_id,),
        known_by=(Payment.payer,),
    ),
    Holding(
        dues.Refund,
        N_("Refunds"),
        (stays(dues.Refund.refunded_on, _DAY), stays(dues.Refund.amount, _AMOUNT)),
        whose=(dues.Refund.payment_id,),
    ),
    Holding(
        bank.BankMatch,
        "",
        (stays(bank.BankMatch.label), stays(bank.BankMatch.matched_by)),
        whose=(bank.BankMatch.payment_id, bank.BankMatch.refund_id, bank.BankMatch.registration_id),
    ),
    Holding(
        bank.BankLine,
        N_("Lines of the bank"),
        (
            stays(bank.BankLine.booked_on, _DAY),
            stays(bank.BankLine.amount, _AMOUNT),
            named(bank.BankLine.text, _TEXT),
            named(bank.BankLine.payer, N_("Payer")),
            erased(bank.BankLine.iban, "IBAN"),
            erased(bank.BankLine.email, _EMAIL),
            erased(bank.BankLine.reference, _REFERENCE),
        ),
        whose=(bank.BankMatch.line_id,),
        known_by=(bank.BankLine.payer, bank.BankLine.iban, bank.BankLine.email),
    ),
    Holding(
        bank.BankStatement,
        N_("Bank statements"),
        law=Law.VOUCHER,
        dated=bank.BankStatement.last_on,
        file=bank.BankStatement.digest,
    ),
    Holding(
        Handover, N_("Files made for the accountant"), law=Law.VOUCHER, dated=Handover.last_on, file=Handover.digest
    ),
)

_MAIL = (
    Holding(Mailing, N_("Mailings")),
    Holding(
        Message,
        N_("Letters and e-mails"),
        (
            stays(Message.state_at, _DAY),
            stays(Mailing.title, N_("Title")),
            erased(Message.address, N_("Address")),
            stays(Message.state, _STATE),
            erased(Message.subject),
            stays(Message.name),
            erased(Message.reply),
            stays(Message.number),
            stays(Message.digest),
            stays(Message.paper),
            stays(Message.return_reason),
        ),
        whose=(Message.party_id, Message.contact_id),
        known_by=(Message.address, Message.name),
    ),
    Holding(
        MessageFile,
        "",
        (erased(MessageFile.name), stays(MessageFile.media_type), stays(MessageFile.pieces)),
        whose=(MessageFile.message_id,),
        goes=True,
    ),
    Holding(IssueBlock, N_("The letter"), file=IssueBlock.digest),
    *_nobodys(N_("The letter"), Issue, Tender),
)

_held = partial(Holding, law=Law.MEETING)
_OF_MEETINGS = N_("Meetings")
_MEETINGS = (
    *_nobodys(_OF_MEETINGS, Meeting, meetings.AgendaItem, meetings.Roll, voting.Election, Resolution, law=Law.MEETING),
    *_nobodys(N_("Minutes"), meetings.Minutes, law=Law.MEETING),
    *_nobodys("", SignedPaper, Seal, voting.OnlineVote, law=Law.MEETING),
    *_nobodys(
        _OF_MEETINGS,
        sitting.SittingPause,
        sitting.SittingNote,
        voting.VoteCount,
        voting.ElectionRound,
        voting.OnlineBox,
        law=Law.MEETING,
    ),
    _held(meetings.MeetingDocument, _OF_MEETINGS, file=meetings.MeetingDocument.digest),
    _held(meetings.Annex, _OF_MEETINGS, file=meetings.Annex.digest),
    _held(
        RollLine,
        N_("Lists of voters"),
        (
            *_MEETING,
            stays(RollLine.votes, N_("Votes")),
            named(RollLine.name),
            named(RollLine.sort_key),
            stays(RollLine.number),
            stays(RollLine.representative),
            stays(RollLine.college),
            stays(RollLine.reasons),
            erased(RollLine.correction, N_("Note")),
        ),
        whose=(RollLine.party_id,),
    ),
    _held(
        Attendance,
        N_("Attendance at meetings"),
        (
            *_MEETING,
            stays(Attendance.presence, N_("Presence")),
            stays(Attendance.name, _NAME),
            stays(Attendance.organisation, _FIRM),
            stays(Attendance.title),
            stays(Attendance.represented_by),
        ),
        whose=(Attendance.party_id,),
        known_by=(Attendance.name,),
    ),
    _held(
        sitting.Movement,
        N_("Arrivals and departures"),
        (
            *_MEETING,
            stays(sitting.Movement.at, N_("Hour")),
            stays(sitting.Movement.person, N_("Person")),
        ),
        whose=(sitting.Movement.party_id,),
        known_by=(sitting.Movement.person,),
    ),
    _held(
        Proxy,
        N_("Pouvoirs"),
        (
            *_MEETING,
            stays(Proxy.giver_id, N_("Given by")),
            stays(Proxy.holder_id, N_("Held by")),
            stays(Proxy.holder_name),
            stays(Proxy.instructions),
            stays(Proxy.withdrawal_reason),
        ),
        whose=(Proxy.giver_id, Proxy.holder_id),
    ),
    _held(ProxyHanding, N_("Pouvoirs handed on"), _MEETING, whose=(ProxyHanding.holder_id,)),
    _held(sitting.Sitting, _OF_MEETINGS, beside=(sitting.Sitting.chair_id, sitting.Sitting.president_id)),
    _held(sitting.OfficersChange, _OF_MEETINGS, beside=(sitting.OfficersChange.chair_id,)),
    _held(
        NamedVote,
        N_("Votes by name"),
        (
            *_MEETING,
            stays(Resolution.title, N_("Resolution")),
            stays(NamedVote.choice, N_("Vote")),
        ),
        whose=(NamedVote.party_id,),
    ),
    _held(voting.BallotMark, "", whose=(voting.BallotMark.party_id,)),
    _held(
        Recusal,
        N_("Votes left to others"),
        (
            *_MEETING,
            stays(Resolution.title, N_("Resolution")),
            erased(Recusal.reason, _REASON),
        ),
        whose=(Recusal.party_id,),
    ),
    _held(
        Candidate,
        N_("Candidacies"),
        (
            *_MEETING,
            stays(voting.Election.title, N_("Election")),
            named(Candidate.name),
            stays(Candidate.organisation, _FIRM),
            stays(Candidate.list_name),
            erased(Candidate.born_on),
            erased(Candidate.statement, _TEXT),
        ),
        whose=(Candidate.person_id,),
        known_by=(Candidate.name,),
        beside=(Candidate.organisation_id,),
    ),
    _held(voting.CandidateVotes, ""),
    Holding(
        Decision,
        N_("Decisions"),
        (
            stays(Decision.reference, _REFERENCE),
            stays(Decision.text, _TEXT),
            stays(Decision.state, _STATE),
            named(Decision.responsible),
            stays(Decision.outcome),
        ),
        whose=(Decision.person_id,),
    ),
    Holding(Objective, N_("Objectives")),
    Holding(
        Action,
        N_("Actions in charge"),
        (
            stays(Action.name, _NAME),
            stays(Action.due_on, _DAY),
            stays(Action.state, _STATE),
            named(Action.responsible),
            stays(Action.standing),
        ),
        whose=(Action.person_id,),
        known_by=(Action.responsible,),
    ),
    Holding(
        projects.Project,
        N_("Labelled projects"),
        beside=(projects.Project.carrier_id,),
        facts=(
            stays(projects.Project.received_on, _DAY),
            stays(projects.Project.title, N_("Project")),
        ),
    ),
    Holding(
        projects.ProjectPartner,
        N_("Partners of projects"),
        (
            stays(projects.Project.title, N_("Project")),
            named(projects.ProjectPartner.name),
        ),
        whose=(projects.ProjectPartner.party_id,),
        known_by=(projects.ProjectPartner.name,),
    ),
    Holding(
        projects.Review,
        N_("Projects read as a rapporteur"),
        (
            stays(projects.Project.title, N_("Project")),
            stays(projects.Review.marks),
            stays(projects.Review.comment),
        ),
        whose=(projects.Review.person_id,),
    ),
    *_nobodys(N_("Labelled projects"), projects.LabelRules, projects.Examination, projects.FollowUp),
)

_REQUESTS = (
    Holding(
        DataRequest,
        N_("Requests about data"),
        (
            stays(DataRequest.received_on, N_("Received on")),
            stays(DataRequest.kind, N_("Request")),
            stays(DataRequest.answered_on, N_("Answered on")),
            stays(DataRequest.answer, N_("Answer given")),
            named(DataRequest.name),
            erased(DataRequest.email),
            erased(DataRequest.identity, N_("How the identity was checked")),
        ),
        whose=(DataRequest.party_id,),
        known_by=(DataRequest.name, DataRequest.email),
    ),
    Holding(
        Reprieve,
        N_("Kept longer"),
        (
            stays(Reprieve.until, _UNTIL),
            erased(Reprieve.reason, _REASON),
            named(Reprieve.name),
            erased(Reprieve.email),
        ),
        whose=(Reprieve.party_id,),
        known_by=(Reprieve.name, Reprieve.email),
        goes=True,
    ),
)

_NOBODYS = (
    *_nobodys(
        N_("Statutes"), association.Association, association.StatuteText, association.StatuteParameter, law=Law.STATUTES
    ),
    *_nobodys(
        N_("Subsidies"),
        subsidies.Funder,
        subsidies.Subsidy,
        subsidies.SubsidyStep,
        subsidies.Expense,
        subsidies.ExpenseShare,
    ),
    Holding(
        subsidies.SubsidyFile,
        N_("Files of subsidies"),
        law=Law.VOUCHER,
        dated=subsidies.SubsidyFile.added_on,
        file=subsidies.SubsidyFile.digest,
    ),
    *_nobodys(N_("Events"), Event, events.NamedKind, events.Closing, events.EventOption, events.HalfDay),
    *_nobodys(
        N_("Dues"),
        dues.Scale,
        dues.ScaleLine,
        dues.ScaleReduction,
        dues.Campaign,
        dues.Slip,
        dues.Allocation,
        bank.BankAccount,
        bank.BankLayout,
        association.Lock,
        AccountNumber,
    ),
    *_nobodys(N_("Settings"), HourRate, GuardLimits),
    *_nobodys(N_("Activity report"), ReportVersion, ReportFigure, ReportText),
    *_nobodys(
        N_("Settings"),
        association.Wording,
        members.Category,
        members.College,
        members.OwnField,
        members.CompetenceDomain,
        members.ImportMapping,
        members.SavedList,
        Body,
        Declaration,
        Retention,
        Erasure,
    ),
)

HOLDINGS = (*_PEOPLE, *_PUBLIC, *_EVENTS, *_MONEY, *_MAIL, *_MEETINGS, *_REQUESTS, *_NOBODYS)
BY_TABLE = {each.name: each for each in HOLDINGS}


def holding_of(kind: type[Record]) -> Holding:
    """The declaration of a table."""
    return BY_TABLE[kind.__tablename__]
