"""Declare the personal data of every table; exports and erasure are driven by this list.

A table comes after the tables from which its owners are derived. A test fails for a missing table, an undeclared link
to a party, or a text column without an erasure policy in a table with owners (decision 057).
"""

from __future__ import annotations

from functools import partial

from secretariat.core.i18n import N_
from secretariat.db.model_base import Record
from secretariat.features.accounting import models as bank
from secretariat.features.accounting.models import AccountantExport, AccountNumber
from secretariat.features.association import models as association
from secretariat.features.charters.models import Charter, CharterEdition, CharterSignature, LobbyingApproach
from secretariat.features.committees.models import Committee, Declaration, Mandate
from secretariat.features.dues import models as dues
from secretariat.features.dues.models import Due, Invoice, Payment
from secretariat.features.events import models as events
from secretariat.features.events.models import Event, Registration, RegistrationPayment
from secretariat.features.grants import models as grants
from secretariat.features.mail.models import Mailing, Message, MessageFile
from secretariat.features.meetings import models as meetings
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.live_meeting import models as live_meeting
from secretariat.features.meetings.minute_book.models import Seal, SignedDocument
from secretariat.features.meetings.models import Attendance, Meeting, RollLine
from secretariat.features.meetings.proxies.models import Proxy, ProxyAssignment
from secretariat.features.meetings.voting import models as voting
from secretariat.features.meetings.voting.models import Candidate, NamedVote, Recusal, Resolution
from secretariat.features.members import models as members
from secretariat.features.members.models import Consent, Contact, Membership, MembershipState, Party, PartyAddress
from secretariat.features.members.rules.field_definitions_and_defaults import (
    ADDRESS_FACTS,
    CONTACT_DETAIL,
    PARTY_FACTS,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.features.newsletter.models import Issue, IssueBlock, Tender
from secretariat.features.press.models import PressContact, PressCoverage, PressRelease
from secretariat.features.privacy.models import DataRequest, Erasure, Retention, RetentionExtension
from secretariat.features.privacy.queries.erasure_policy_types import (
    LegalRetention,
    PersonalColumnSpec,
    PersonalDataSpec,
    erased_column,
    kept_column,
    pseudonym_column,
)
from secretariat.features.projects import models as projects
from secretariat.features.related_members.models import RelatedMembersSettings
from secretariat.features.reports.models import ReportFigure, ReportText, ReportVersion
from secretariat.features.tasks.models import Note, Objective, PartyFile, Task
from secretariat.features.volunteering.models import HourRate, VolunteerHours

_DAY, _SINCE, _UNTIL, _AMOUNT, _STATE = N_("Day"), N_("Since"), N_("Until"), N_("Sum"), N_("State")
_NAME, _NUMBER, _EMAIL, _REASON = N_("Name"), N_("Number"), N_("E-mail"), N_("Reason")
_FIRM, _EVENT, _REFERENCE, _TEXT = N_("Organisation"), N_("Event"), N_("Reference"), N_("Text")
_MEETING = (kept_column(Meeting.held_on, _DAY), kept_column(Meeting.title, N_("Meeting")))
_STATISTICAL_COLUMNS = (Party.legal_form, Party.ape, Party.ape_version, Party.country, Party.departement, Party.channel)
"""Party columns kept for statistics; every other one, including future ones, is erased."""


def _build_party_column_spec(name: str) -> PersonalColumnSpec:
    attribute = getattr(Party, name)
    if any(attribute is column for column in _STATISTICAL_COLUMNS):
        return kept_column(attribute)
    if attribute is Party.name or attribute is Party.last_name:
        return pseudonym_column(attribute, is_identifier=attribute is Party.name)
    return erased_column(
        attribute, is_identifier=name in list_fields_tagged(CONTACT_DETAIL, REGISTRY_ID) or attribute is Party.iban
    )


def _build_ownerless_specs(
    title: str, *kinds: type[Record], law: LegalRetention | None = None
) -> tuple[PersonalDataSpec, ...]:
    return tuple(PersonalDataSpec(kind, title, law=law) for kind in kinds)


_PEOPLE = (
    PersonalDataSpec(
        Party,
        N_("Records"),
        (
            *map(_build_party_column_spec, PARTY_FACTS),
            pseudonym_column(Party.sort_key),
            erased_column(Party.folded_name),
        ),
        beside=(Party.parent_id,),
    ),
    PersonalDataSpec(
        members.PartyName,
        N_("Former names"),
        (
            pseudonym_column(members.PartyName.name, _NAME, is_identifier=True),
            kept_column(members.PartyName.until, _UNTIL),
        ),
        whose=(members.PartyName.party_id,),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(
        PartyAddress,
        N_("Other addresses"),
        tuple(erased_column(getattr(PartyAddress, name), N_("Address")) for name in ADDRESS_FACTS),
        whose=(PartyAddress.party_id,),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(
        Membership,
        N_("Memberships"),
        (
            kept_column(Membership.number, _NUMBER),
            kept_column(Membership.category_id, N_("Category")),
            kept_column(Membership.joined_on, _SINCE),
            kept_column(Membership.left_on, _UNTIL),
            kept_column(Membership.college_id, N_("College")),
            kept_column(Membership.admitted_by, N_("Admitted by")),
        ),
        whose=(Membership.party_id,),
    ),
    PersonalDataSpec(
        MembershipState,
        N_("Course of the membership"),
        (
            kept_column(MembershipState.since, _SINCE),
            kept_column(MembershipState.state, _STATE),
            kept_column(MembershipState.decided_by, N_("Decided by")),
            erased_column(MembershipState.reason, _REASON),
        ),
        whose=(MembershipState.membership_id,),
    ),
    PersonalDataSpec(
        members.Headcount,
        N_("Headcounts"),
        (
            kept_column(members.Headcount.counted_on, _DAY),
            kept_column(members.Headcount.count, N_("Headcount")),
        ),
        whose=(members.Headcount.party_id,),
    ),
    PersonalDataSpec(
        members.PartyDomain,
        N_("Domains"),
        (kept_column(members.PartyDomain.domain_id, N_("Domain")),),
        whose=(members.PartyDomain.party_id,),
    ),
    PersonalDataSpec(
        Contact,
        N_("Contacts"),
        (
            kept_column(Contact.organisation_id, _FIRM),
            kept_column(Contact.person_id, N_("Person")),
            erased_column(Contact.function, N_("Function")),
            erased_column(Contact.email, _EMAIL, is_identifier=True),
            erased_column(Contact.phone, N_("Phone"), is_identifier=True),
            kept_column(Contact.since, _SINCE),
            kept_column(Contact.until, _UNTIL),
        ),
        whose=(Contact.person_id,),
        beside=(Contact.organisation_id,),
    ),
    PersonalDataSpec(
        members.ContactRole,
        N_("Roles"),
        (
            kept_column(Contact.organisation_id, _FIRM),
            kept_column(members.ContactRole.role, N_("Role")),
            kept_column(members.ContactRole.since, _SINCE),
            kept_column(members.ContactRole.until, _UNTIL),
        ),
        whose=(members.ContactRole.contact_id,),
    ),
    PersonalDataSpec(
        Consent,
        N_("Consents"),
        (
            kept_column(Consent.purpose, N_("Purpose")),
            kept_column(Consent.given_on, N_("Given on")),
            kept_column(Consent.withdrawn_on, N_("Withdrawn on")),
            erased_column(Consent.wording, N_("In these words")),
        ),
        whose=(Consent.party_id,),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(members.PartyMerge, "", beside=(members.PartyMerge.kept_id, members.PartyMerge.absorbed_id)),
    PersonalDataSpec(
        members.NonDuplicatePair, "", beside=(members.NonDuplicatePair.one_id, members.NonDuplicatePair.other_id)
    ),
    PersonalDataSpec(
        Note,
        N_("Notes and calls"),
        (
            kept_column(Note.at, _DAY),
            erased_column(Note.subject, N_("Subject")),
            erased_column(Note.text, _TEXT),
            erased_column(Note.author),
        ),
        whose=(Note.party_id, Note.person_id),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(
        Task,
        N_("Tasks"),
        (
            kept_column(Task.due_on, _DAY),
            erased_column(Task.text, _TEXT),
            erased_column(Task.progress, _TEXT),
            erased_column(Task.author),
            erased_column(Task.assignee),
        ),
        whose=(Task.party_id, Task.note_id),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(
        PartyFile,
        N_("Documents"),
        (
            kept_column(PartyFile.added_at, _DAY),
            erased_column(PartyFile.name, _NAME),
            erased_column(PartyFile.author),
            kept_column(PartyFile.digest),
        ),
        whose=(PartyFile.party_id,),
        delete_on_erasure=True,
        file=PartyFile.digest,
    ),
    PersonalDataSpec(
        association.AssociationSignatory,
        N_("Signatures of letters"),
        (
            pseudonym_column(association.AssociationSignatory.name, _NAME),
            kept_column(association.AssociationSignatory.title, N_("Function")),
            kept_column(association.AssociationSignatory.signature_digest),
        ),
        known_by=(association.AssociationSignatory.name,),
        delete_on_erasure=True,
        file=association.AssociationSignatory.signature_digest,
    ),
    PersonalDataSpec(
        Mandate,
        N_("Mandates"),
        (
            kept_column(Mandate.body_id, N_("Body")),
            kept_column(Mandate.function, N_("Function")),
            kept_column(Mandate.starts_on, _SINCE),
            kept_column(Mandate.ended_on, _UNTIL),
            kept_column(Mandate.title, N_("Title")),
            erased_column(Mandate.end_reason, _REASON),
        ),
        whose=(Mandate.person_id,),
        beside=(Mandate.organisation_id,),
    ),
    PersonalDataSpec(
        VolunteerHours,
        N_("Hours given"),
        (
            kept_column(VolunteerHours.given_on, _DAY),
            kept_column(VolunteerHours.minutes, N_("Length in minutes")),
            kept_column(VolunteerHours.task, N_("Task")),
        ),
        whose=(VolunteerHours.person_id,),
        beside=(VolunteerHours.organisation_id,),
    ),
)

_PUBLIC = (
    PersonalDataSpec(CharterEdition, N_("Pledges"), file=CharterEdition.digest),
    *_build_ownerless_specs(N_("Pledges"), Charter, LobbyingApproach),
    PersonalDataSpec(
        CharterSignature,
        N_("Texts signed"),
        (
            kept_column(CharterSignature.signed_on, _DAY),
            kept_column(CharterEdition.pledge_id, _TEXT),
            kept_column(CharterEdition.number, N_("Number of the version")),
            pseudonym_column(CharterSignature.name, _NAME, is_identifier=True),
            erased_column(CharterSignature.email, _EMAIL),
            erased_column(CharterSignature.signer, N_("Person")),
            erased_column(CharterSignature.capacity, N_("Function")),
            kept_column(CharterSignature.is_public, N_("Leave to publish")),
            kept_column(CharterSignature.withdrawn_on, N_("Withdrawn on")),
            kept_column(CharterSignature.digest),
        ),
        whose=(CharterSignature.party_id,),
        delete_on_erasure=True,
        file=CharterSignature.digest,
    ),
    PersonalDataSpec(
        PressContact,
        N_("Press and partners"),
        (
            pseudonym_column(PressContact.name, _NAME, is_identifier=True),
            erased_column(PressContact.medium, N_("Medium")),
            erased_column(PressContact.email, _EMAIL, is_identifier=True),
            erased_column(PressContact.phone, N_("Phone")),
            erased_column(PressContact.subjects, N_("Subjects followed")),
            erased_column(PressContact.area),
            erased_column(PressContact.rhythm),
            kept_column(PressContact.heard_on, N_("Last exchange")),
            kept_column(PressContact.refused_on, N_("Withdrawn on")),
        ),
        known_by=(PressContact.name, PressContact.email),
        delete_on_erasure=True,
    ),
    *_build_ownerless_specs(N_("Press and partners"), PressRelease, PressCoverage),
)

_EVENTS = (
    PersonalDataSpec(
        Registration,
        N_("Events"),
        (
            kept_column(Event.starts_at, _DAY),
            kept_column(Event.title, _EVENT),
            pseudonym_column(Registration.name, _NAME, is_identifier=True),
            kept_column(Registration.state, _STATE),
            kept_column(Registration.organisation_name, _FIRM),
            erased_column(Registration.email, _EMAIL, is_identifier=True),
            kept_column(Registration.price, N_("Price")),
            kept_column(Registration.tariff, N_("Tariff")),
            erased_column(Registration.ticket, N_("Ticket")),
            erased_column(Registration.options, N_("Answers")),
            erased_column(Registration.note, N_("Note")),
            erased_column(Registration.folded_name),
        ),
        whose=(Registration.person_id,),
        beside=(Registration.organisation_id,),
    ),
    PersonalDataSpec(
        RegistrationPayment,
        N_("Places paid"),
        (
            kept_column(RegistrationPayment.paid_on, _DAY),
            kept_column(Event.title, _EVENT),
            kept_column(RegistrationPayment.amount, _AMOUNT),
            erased_column(RegistrationPayment.reference, _REFERENCE),
            erased_column(RegistrationPayment.payer_email, _EMAIL),
            erased_column(RegistrationPayment.ticket, N_("Ticket")),
        ),
        whose=(RegistrationPayment.registration_id,),
    ),
    PersonalDataSpec(
        events.HalfDayAttendance,
        N_("Half-days signed"),
        (
            kept_column(Event.title, _EVENT),
            kept_column(events.HalfDay.starts, N_("Hour")),
        ),
        whose=(events.HalfDayAttendance.registration_id,),
    ),
)

_MONEY = (
    PersonalDataSpec(
        Due,
        N_("Dues"),
        (
            kept_column(Due.called_on, _DAY),
            kept_column(Due.reference, _REFERENCE),
            kept_column(Due.amount, _AMOUNT),
            kept_column(Due.bracket, N_("Bracket")),
            erased_column(Due.reason, _REASON),
            kept_column(Due.cancelled_on, N_("Cancelled on")),
        ),
        whose=(Due.party_id,),
    ),
    PersonalDataSpec(
        dues.DueLine,
        N_("Changes of dues"),
        (
            kept_column(dues.DueLine.noted_on, _DAY),
            kept_column(Due.reference, _REFERENCE),
            kept_column(dues.DueLine.amount, _AMOUNT),
            erased_column(dues.DueLine.reason, _REASON),
        ),
        whose=(dues.DueLine.due_id,),
    ),
    PersonalDataSpec(
        dues.Instalment,
        N_("Instalments"),
        (
            kept_column(dues.Instalment.due_on, _DAY),
            kept_column(Due.reference, _REFERENCE),
            kept_column(dues.Instalment.amount, _AMOUNT),
        ),
        whose=(dues.Instalment.due_id,),
    ),
    PersonalDataSpec(
        Invoice,
        N_("Invoices"),
        (
            kept_column(Invoice.issued_on, _DAY),
            kept_column(Invoice.number, _NUMBER),
            kept_column(Invoice.net, _AMOUNT),
            erased_column(Invoice.order_reference, _REFERENCE),
            erased_column(Invoice.reason, _REASON),
            pseudonym_column(Invoice.particulars),
        ),
        whose=(Invoice.party_id,),
        law=LegalRetention.VOUCHER,
        dated=Invoice.issued_on,
    ),
    PersonalDataSpec(
        Payment,
        N_("Payments"),
        (
            kept_column(Payment.paid_on, _DAY),
            kept_column(Payment.number, _NUMBER),
            kept_column(Payment.amount, _AMOUNT),
            kept_column(Payment.method, N_("Means")),
            pseudonym_column(Payment.payer, N_("Payer")),
            erased_column(Payment.cheque_number, N_("Cheque")),
            erased_column(Payment.bank, N_("Bank")),
            erased_column(Payment.reference, _REFERENCE),
            erased_column(Payment.note, N_("Note")),
            kept_column(Payment.cancelled_on, N_("Cancelled on")),
            erased_column(Payment.cancel_reason, _REASON),
            kept_column(Payment.operation),
        ),
        whose=(Payment.party_id,),
        known_by=(Payment.payer,),
    ),
    PersonalDataSpec(
        dues.Refund,
        N_("Refunds"),
        (kept_column(dues.Refund.refunded_on, _DAY), kept_column(dues.Refund.amount, _AMOUNT)),
        whose=(dues.Refund.payment_id,),
    ),
    PersonalDataSpec(
        bank.BankMatch,
        "",
        (kept_column(bank.BankMatch.label), kept_column(bank.BankMatch.matched_by)),
        whose=(bank.BankMatch.payment_id, bank.BankMatch.refund_id, bank.BankMatch.registration_id),
    ),
    PersonalDataSpec(
        bank.BankLine,
        N_("Lines of the bank"),
        (
            kept_column(bank.BankLine.booked_on, _DAY),
            kept_column(bank.BankLine.amount, _AMOUNT),
            pseudonym_column(bank.BankLine.text, _TEXT),
            pseudonym_column(bank.BankLine.payer, N_("Payer")),
            erased_column(bank.BankLine.iban, "IBAN"),
            erased_column(bank.BankLine.email, _EMAIL),
            erased_column(bank.BankLine.reference, _REFERENCE),
        ),
        whose=(bank.BankMatch.line_id,),
        known_by=(bank.BankLine.payer, bank.BankLine.iban, bank.BankLine.email),
    ),
    PersonalDataSpec(
        bank.BankStatement,
        N_("Bank statements"),
        law=LegalRetention.VOUCHER,
        dated=bank.BankStatement.last_on,
        file=bank.BankStatement.digest,
    ),
    PersonalDataSpec(
        AccountantExport,
        N_("Files made for the accountant"),
        law=LegalRetention.VOUCHER,
        dated=AccountantExport.last_on,
        file=AccountantExport.digest,
    ),
)

_MAIL = (
    PersonalDataSpec(Mailing, N_("Mailings")),
    PersonalDataSpec(
        Message,
        N_("Letters and e-mails"),
        (
            kept_column(Message.state_at, _DAY),
            kept_column(Mailing.title, N_("Title")),
            erased_column(Message.address, N_("Address")),
            kept_column(Message.state, _STATE),
            erased_column(Message.subject),
            kept_column(Message.name),
            erased_column(Message.reply),
            kept_column(Message.number),
            kept_column(Message.digest),
            kept_column(Message.paper),
            kept_column(Message.return_reason),
        ),
        whose=(Message.party_id, Message.contact_id),
        known_by=(Message.address, Message.name),
    ),
    PersonalDataSpec(
        MessageFile,
        "",
        (erased_column(MessageFile.name), kept_column(MessageFile.media_type), kept_column(MessageFile.pieces)),
        whose=(MessageFile.message_id,),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(IssueBlock, N_("The letter"), file=IssueBlock.digest),
    *_build_ownerless_specs(N_("The letter"), Issue, Tender),
)

_meeting_spec = partial(PersonalDataSpec, law=LegalRetention.MEETING)
_OF_MEETINGS = N_("Meetings")
_MEETINGS = (
    *_build_ownerless_specs(
        _OF_MEETINGS,
        Meeting,
        meetings.MeetingAgendaItem,
        meetings.Roll,
        voting.Election,
        Resolution,
        law=LegalRetention.MEETING,
    ),
    *_build_ownerless_specs(N_("Minutes"), meetings.MeetingMinutes, law=LegalRetention.MEETING),
    *_build_ownerless_specs("", SignedDocument, Seal, voting.OnlineVote, law=LegalRetention.MEETING),
    *_build_ownerless_specs(
        _OF_MEETINGS,
        live_meeting.LiveMeetingPause,
        live_meeting.LiveMeetingNote,
        voting.VoteCount,
        voting.ElectionRound,
        voting.OnlineBox,
        law=LegalRetention.MEETING,
    ),
    _meeting_spec(meetings.MeetingDocument, _OF_MEETINGS, file=meetings.MeetingDocument.digest),
    _meeting_spec(meetings.Annex, _OF_MEETINGS, file=meetings.Annex.digest),
    _meeting_spec(
        RollLine,
        N_("Lists of voters"),
        (
            *_MEETING,
            kept_column(RollLine.votes, N_("Votes")),
            pseudonym_column(RollLine.name),
            pseudonym_column(RollLine.sort_key),
            kept_column(RollLine.number),
            kept_column(RollLine.representative),
            kept_column(RollLine.college),
            kept_column(RollLine.reasons),
            erased_column(RollLine.correction, N_("Note")),
        ),
        whose=(RollLine.party_id,),
    ),
    _meeting_spec(
        Attendance,
        N_("Attendance at meetings"),
        (
            *_MEETING,
            kept_column(Attendance.presence, N_("Presence")),
            kept_column(Attendance.name, _NAME),
            kept_column(Attendance.organisation, _FIRM),
            kept_column(Attendance.title),
            kept_column(Attendance.represented_by),
        ),
        whose=(Attendance.party_id,),
        known_by=(Attendance.name,),
    ),
    _meeting_spec(
        live_meeting.AttendeeMovement,
        N_("Arrivals and departures"),
        (
            *_MEETING,
            kept_column(live_meeting.AttendeeMovement.at, N_("Hour")),
            kept_column(live_meeting.AttendeeMovement.person, N_("Person")),
        ),
        whose=(live_meeting.AttendeeMovement.party_id,),
        known_by=(live_meeting.AttendeeMovement.person,),
    ),
    _meeting_spec(
        Proxy,
        N_("Pouvoirs"),
        (
            *_MEETING,
            kept_column(Proxy.giver_id, N_("Given by")),
            kept_column(Proxy.holder_id, N_("Held by")),
            kept_column(Proxy.holder_name),
            kept_column(Proxy.instructions),
            kept_column(Proxy.withdrawal_reason),
        ),
        whose=(Proxy.giver_id, Proxy.holder_id),
    ),
    _meeting_spec(ProxyAssignment, N_("Pouvoirs handed on"), _MEETING, whose=(ProxyAssignment.holder_id,)),
    _meeting_spec(
        live_meeting.LiveMeeting,
        _OF_MEETINGS,
        beside=(live_meeting.LiveMeeting.chair_id, live_meeting.LiveMeeting.president_id),
    ),
    _meeting_spec(live_meeting.OfficerHandover, _OF_MEETINGS, beside=(live_meeting.OfficerHandover.chair_id,)),
    _meeting_spec(
        NamedVote,
        N_("Votes by name"),
        (
            *_MEETING,
            kept_column(Resolution.title, N_("Resolution")),
            kept_column(NamedVote.choice, N_("Vote")),
        ),
        whose=(NamedVote.party_id,),
    ),
    _meeting_spec(voting.BallotMark, "", whose=(voting.BallotMark.party_id,)),
    _meeting_spec(
        Recusal,
        N_("Votes left to others"),
        (
            *_MEETING,
            kept_column(Resolution.title, N_("Resolution")),
            erased_column(Recusal.reason, _REASON),
        ),
        whose=(Recusal.party_id,),
    ),
    _meeting_spec(
        Candidate,
        N_("Candidacies"),
        (
            *_MEETING,
            kept_column(voting.Election.title, N_("Election")),
            pseudonym_column(Candidate.name),
            kept_column(Candidate.organisation, _FIRM),
            kept_column(Candidate.list_name),
            erased_column(Candidate.born_on),
            erased_column(Candidate.statement, _TEXT),
        ),
        whose=(Candidate.person_id,),
        known_by=(Candidate.name,),
        beside=(Candidate.organisation_id,),
    ),
    _meeting_spec(voting.CandidateVotes, ""),
    PersonalDataSpec(
        MeetingDecision,
        N_("Decisions"),
        (
            kept_column(MeetingDecision.reference, _REFERENCE),
            kept_column(MeetingDecision.text, _TEXT),
            kept_column(MeetingDecision.state, _STATE),
            pseudonym_column(MeetingDecision.responsible),
            kept_column(MeetingDecision.outcome),
        ),
        whose=(MeetingDecision.person_id,),
    ),
    PersonalDataSpec(Objective, N_("Objectives")),
    PersonalDataSpec(
        projects.Project,
        N_("Labelled projects"),
        beside=(projects.Project.carrier_id,),
        facts=(
            kept_column(projects.Project.received_on, _DAY),
            kept_column(projects.Project.title, N_("Project")),
        ),
    ),
    PersonalDataSpec(
        projects.ProjectPartner,
        N_("Partners of projects"),
        (
            kept_column(projects.Project.title, N_("Project")),
            pseudonym_column(projects.ProjectPartner.name),
        ),
        whose=(projects.ProjectPartner.party_id,),
        known_by=(projects.ProjectPartner.name,),
    ),
    PersonalDataSpec(
        projects.Review,
        N_("Projects read as a rapporteur"),
        (
            kept_column(projects.Project.title, N_("Project")),
            kept_column(projects.Review.marks),
            kept_column(projects.Review.comment),
        ),
        whose=(projects.Review.person_id,),
    ),
    *_build_ownerless_specs(N_("Labelled projects"), projects.LabelRules, projects.Examination, projects.FollowUp),
)

_REQUESTS = (
    PersonalDataSpec(
        DataRequest,
        N_("Requests about data"),
        (
            kept_column(DataRequest.received_on, N_("Received on")),
            kept_column(DataRequest.kind, N_("Request")),
            kept_column(DataRequest.answered_on, N_("Answered on")),
            kept_column(DataRequest.answer, N_("Answer given")),
            pseudonym_column(DataRequest.name),
            erased_column(DataRequest.email),
            erased_column(DataRequest.identity, N_("How the identity was checked")),
        ),
        whose=(DataRequest.party_id,),
        known_by=(DataRequest.name, DataRequest.email),
    ),
    PersonalDataSpec(
        RetentionExtension,
        N_("Kept longer"),
        (
            kept_column(RetentionExtension.until, _UNTIL),
            erased_column(RetentionExtension.reason, _REASON),
            pseudonym_column(RetentionExtension.name),
            erased_column(RetentionExtension.email),
        ),
        whose=(RetentionExtension.party_id,),
        known_by=(RetentionExtension.name, RetentionExtension.email),
        delete_on_erasure=True,
    ),
)

_OWNERLESS = (
    *_build_ownerless_specs(
        N_("Statutes"),
        association.Association,
        association.StatuteText,
        association.StatuteParameter,
        law=LegalRetention.STATUTES,
    ),
    *_build_ownerless_specs(
        N_("Subsidies"),
        grants.Funder,
        grants.Grant,
        grants.GrantStep,
        grants.Expense,
        grants.ExpenseShare,
    ),
    PersonalDataSpec(
        grants.GrantFile,
        N_("Files of subsidies"),
        law=LegalRetention.VOUCHER,
        dated=grants.GrantFile.added_on,
        file=grants.GrantFile.digest,
    ),
    *_build_ownerless_specs(
        N_("Events"), Event, events.CustomEventKind, events.OfficeClosure, events.EventOption, events.HalfDay
    ),
    *_build_ownerless_specs(
        N_("Dues"),
        dues.Scale,
        dues.ScaleLine,
        dues.ScaleReduction,
        dues.Campaign,
        dues.DepositSlip,
        dues.Allocation,
        bank.BankAccount,
        bank.BankLayout,
        association.PeriodLock,
        AccountNumber,
    ),
    *_build_ownerless_specs(N_("Settings"), HourRate, RelatedMembersSettings),
    *_build_ownerless_specs(N_("Activity report"), ReportVersion, ReportFigure, ReportText),
    *_build_ownerless_specs(
        N_("Settings"),
        association.CustomisedTemplate,
        members.Category,
        members.College,
        members.CustomField,
        members.CompetenceDomain,
        members.ImportMapping,
        members.SavedList,
        Committee,
        Declaration,
        Retention,
        Erasure,
    ),
)

PERSONAL_DATA_SPECS = (*_PEOPLE, *_PUBLIC, *_EVENTS, *_MONEY, *_MAIL, *_MEETINGS, *_REQUESTS, *_OWNERLESS)
SPECS_BY_TABLE = {spec.name: spec for spec in PERSONAL_DATA_SPECS}


def get_data_spec(kind: type[Record]) -> PersonalDataSpec:
    """Return the personal data declaration of a model's table."""
    return SPECS_BY_TABLE[kind.__tablename__]
