"""Define ``Route``, and the routes that features link to without depending on the one that shows them."""

from __future__ import annotations

import enum
from dataclasses import dataclass, replace
from pathlib import Path


@dataclass(frozen=True)
class Route:
    """Identify a destination in the program. Each direct subclass is a page, and is a usable route itself."""


class MeetingStep(enum.StrEnum):
    """List the steps of a meeting, from preparation to follow-up."""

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


class HomeRoute(Route):
    """Open the dashboard."""


class MyTasksRoute(HomeRoute):
    """Show all tasks of the current user."""


class AllTasksRoute(HomeRoute):
    """Show everybody's tasks, grouped by objective."""


@dataclass(frozen=True)
class NewTaskRoute(HomeRoute):
    """Start a task without a member, prefilled with ``text``."""

    text: str = ""


class MembersRoute(Route):
    """Open the member list."""


@dataclass(frozen=True)
class MemberRoute(MembersRoute):
    """Show a member's record regardless of the filters; ``person_id`` is the contact who is calling."""

    party_id: int
    person_id: int | None = None


class LogCallRoute(MemberRoute):
    """Show a member's record with the cursor in the field for noting a call."""


class OfficerDetailsRoute(MemberRoute):
    """Open the form of a contact or individual member at the details that the prefecture requires of officers."""


@dataclass(frozen=True)
class MemberJournalRoute(MemberRoute):
    """Show a member's journal at a note or a file."""

    note_id: int | None = None
    file_id: int | None = None


@dataclass(frozen=True)
class NewMemberRoute(MembersRoute):
    """Open a prefilled form for a new member."""

    name: str = ""
    phone: str = ""
    is_prospect: bool = False


class ApplicantsRoute(MembersRoute):
    """List the applicants for membership."""


class UnreachableMembersRoute(MembersRoute):
    """List the members without a usable address."""


class UndatedMembersRoute(MembersRoute):
    """List the organisations whose founding date is unknown."""


class DuplicatesRoute(MembersRoute):
    """Review likely duplicate records pair by pair, to merge them."""


@dataclass(frozen=True)
class UnmergeRoute(MembersRoute):
    """Preview the separation of two merged records."""

    merge_id: int = 0


@dataclass(frozen=True)
class SavedListRoute(MembersRoute):
    """List the members that match a saved list."""

    list_id: int = 0


class NewSavedListRoute(MembersRoute):
    """Open the editor that combines criteria into a saved list."""


class PrintCardsRoute(MembersRoute):
    """Print membership cards for the ticked members, or else for all listed ones."""


class PrintLabelsRoute(MembersRoute):
    """Print address labels for the ticked members, or else for all listed ones."""


class MessageListedMembersRoute(MembersRoute):
    """Write to the ticked members, or else to all listed ones."""


class DuesRoute(Route):
    """Open the latest dues campaign."""


@dataclass(frozen=True)
class MemberDuesRoute(DuesRoute):
    """Show the dues of one member."""

    party_id: int


@dataclass(frozen=True)
class NewPaymentRoute(DuesRoute):
    """Enter a member's payment or, without a member, a batch of payments."""

    party_id: int | None = None


class NewDepositSlipRoute(DuesRoute):
    """Prepare a deposit slip for the undeposited cheques."""


class LateDuesRoute(DuesRoute):
    """List the unpaid dues of all years."""


class NewCampaignRoute(DuesRoute):
    """Preview the next year's call for dues."""


class CallMissingDuesRoute(DuesRoute):
    """Call dues from the members that the campaign left out."""


@dataclass(frozen=True)
class BankLinesRoute(DuesRoute):
    """Show the bank lines, after importing ``file`` if given."""

    file: Path | None = None


class DuesScalesRoute(DuesRoute):
    """Show the dues scales."""


class HeadcountsRoute(DuesRoute):
    """Show the headcounts declared for the latest campaign, and the dues to correct."""


@dataclass(frozen=True)
class CampaignYearRoute(DuesRoute):
    """Show one year's dues campaign."""

    year: int


@dataclass(frozen=True)
class PaymentsRoute(DuesRoute):
    """List all payments; with ``payment_id``, offer to cancel that payment as of today."""

    payment_id: int | None = None


class PaymentRoute(PaymentsRoute):
    """List all payments with one selected, without offering to cancel it."""


class AccountingRoute(DuesRoute):
    """Open the page that exports and locks the accounts."""


class EventsRoute(Route):
    """Open the events, in the view last used."""


class CalendarRoute(EventsRoute):
    """Show the events as a month."""


class EventListRoute(EventsRoute):
    """Show the events as a list."""


@dataclass(frozen=True)
class EventRoute(EventsRoute):
    """Show an event, with the cursor in the name field or on one registration."""

    event_id: int
    registration_id: int | None = None


@dataclass(frozen=True)
class NewEventRoute(EventsRoute):
    """Open the form for a new event, optionally of a club or commission."""

    body_id: int | None = None


class MeetingsRoute(Route):
    """Open the meeting list."""


@dataclass(frozen=True)
class MinutesQuote:
    """Hold a sentence found in minutes, with its heading and the search text."""

    heading: str
    sentence: str
    sought: str


@dataclass(frozen=True)
class MeetingRoute(MeetingsRoute):
    """Show a step of a meeting, by default of the meeting already displayed."""

    meeting_id: int | None = None
    step: MeetingStep = MeetingStep.PREPARE
    decision_id: int | None = None
    quoted: MinutesQuote | None = None


class NewMeetingRoute(MeetingsRoute):
    """Open the form for a new meeting."""


class AttendanceSheetRoute(MeetingsRoute):
    """Print the attendance sheet of the displayed meeting."""


class CertifiedExtractRoute(MeetingsRoute):
    """Prepare an extract of the displayed meeting's minutes."""


@dataclass(frozen=True)
class DecisionsRoute(MeetingsRoute):
    """List the decisions of all meetings, optionally only the late ones."""

    only_late: bool = False


class MinuteBookRoute(MeetingsRoute):
    """Open the minute book."""


class CommitteesRoute(MeetingsRoute):
    """Show the board and the bureau."""


@dataclass(frozen=True)
class CommitteeRoute(Route):
    """Show a club or a commission, by default the last one displayed."""

    body_id: int | None = None


@dataclass(frozen=True)
class LiveMeetingRoute(Route):
    """Open a meeting in progress."""

    meeting_id: int


class WindowRoute(Route):
    """Group the routes that the main window handles itself."""


class PreviousPageRoute(WindowRoute):
    """Go back to the previous page as it was left."""


class ReopenFileRoute(WindowRoute):
    """Reopen the current file."""


@dataclass(frozen=True)
class MembersImportRoute(WindowRoute):
    """Import members, from ``file`` if given. For a file of orders, only ``payers`` are imported."""

    file: Path | None = None
    payers: tuple[str, ...] = ()


class IdentitySettingsRoute(WindowRoute):
    """Edit the association's name, address and hours."""


class FeatureSettingsRoute(WindowRoute):
    """Switch the optional features on or off."""


class DeleteDemonstrationRoute(WindowRoute):
    """Offer to delete the open demonstration."""


class StatuteSettingsRoute(WindowRoute):
    """Edit the rules of the statutes that the questionnaire does not ask about."""


class SignatoriesRoute(WindowRoute):
    """Edit the association's signatories."""


@dataclass(frozen=True)
class StatutesRoute(WindowRoute):
    """Open the statutes questionnaire, or the rule of ``article`` to change it from a meeting's date on."""

    article: str = ""
    meeting_id: int | None = None


class EventSettingsRoute(WindowRoute):
    """Edit the kinds of event."""


class CustomFieldsRoute(WindowRoute):
    """Edit the custom member fields."""


class MailAccountRoute(WindowRoute):
    """Edit the e-mail sender account and its password."""


class BackupsRoute(WindowRoute):
    """Open the backup settings."""


class HistoryRoute(WindowRoute):
    """Show the history of all actions."""


@dataclass(frozen=True)
class PersonalDataRoute(WindowRoute):
    """List all people in the database, or show the data held on one person."""

    person_id: int | None = None


@dataclass(frozen=True)
class DataRequestsRoute(WindowRoute):
    """Open the register of personal data requests."""

    request_id: int | None = None


class PeopleToEraseRoute(WindowRoute):
    """List the people whose retention period is over."""


@dataclass(frozen=True)
class MailRoute(Route):
    """List the mailings and their delivery status."""


@dataclass(frozen=True)
class MailingRoute(MailRoute):
    """Show one mailing."""

    mailing_id: int


@dataclass(frozen=True)
class FailedDeliveriesRoute(MailRoute):
    """List the messages that did not reach their recipients."""


@dataclass(frozen=True)
class LettersToPostRoute(MailRoute):
    """List the letters that are printed but not posted."""


class TemplatesRoute(MailRoute):
    """List the letter templates."""


class ComposerRoute(Route):
    """Compose a personalised mailing. Used directly, it opens a letter without recipients."""

    @property
    def record_ids(self) -> tuple[int, ...]:
        """Return the ids of the members, payments, etc. that set this letter's draft apart from others."""
        return ()

    @property
    def preselected_ids(self) -> tuple[int, ...]:
        """Return the party ids of the recipients to tick; empty means all."""
        return ()

    def with_kind(self, kind: str) -> ComposerRoute:
        """Return the route to the same recipients with another template, for routes that offer several."""
        return self


@dataclass(frozen=True)
class WriteToMembersRoute(ComposerRoute):
    """Compose a letter to members.

    Attributes:
        kind: Name of the template.
        draft: Key that distinguishes drafts without recipients.
        enclosing: Key of the enclosure to tick.
        by_email: Use e-mail whatever the members' preferred channel.
    """

    party_ids: tuple[int, ...] = ()
    kind: str = "letter"
    draft: str = ""
    enclosing: str = ""
    by_email: bool = False

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids

    def with_kind(self, kind: str) -> ComposerRoute:
        return replace(self, kind=kind)


@dataclass(frozen=True)
class EditTemplateRoute(ComposerRoute):
    """Edit a letter template beside a preview; nothing is sent.

    With ``is_copy``, start a custom template as a copy of that one.
    """

    name: str = "letter"
    is_copy: bool = False


@dataclass(frozen=True)
class SendConvocationRoute(ComposerRoute):
    """Compose a meeting's convocation, by default to everyone. An erratum replaces the previous one."""

    meeting_id: int
    is_erratum: bool = False
    party_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids

    @property
    def preselected_ids(self) -> tuple[int, ...]:
        return self.party_ids


@dataclass(frozen=True)
class SendMinutesRoute(ComposerRoute):
    """Compose the mailing of a meeting's signed minutes to the people convened."""

    meeting_id: int


@dataclass(frozen=True)
class SendDuesCallRoute(ComposerRoute):
    """Compose the call for a year's dues."""

    year: int


class RequestHeadcountsRoute(ComposerRoute):
    """Compose the request to members that have not declared their headcount."""


class SendDuesCorrectionsRoute(ComposerRoute):
    """Compose the letter to members whose dues changed with their headcount."""


@dataclass(frozen=True)
class SendRemindersRoute(ComposerRoute):
    """Compose reminders, by default to all late members."""

    party_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids


@dataclass(frozen=True)
class SendFormalNoticeRoute(SendRemindersRoute):
    """Compose the formal notice to members that were already reminded."""


@dataclass(frozen=True)
class SendReceiptsRoute(ComposerRoute):
    """Compose the receipts for payments."""

    payment_ids: tuple[int, ...]

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.payment_ids


@dataclass(frozen=True)
class SendDuesCertificatesRoute(ComposerRoute):
    """Compose certificates that a year's dues are paid, by default for all members that paid."""

    year: int
    party_ids: tuple[int, ...] = ()

    @property
    def record_ids(self) -> tuple[int, ...]:
        return self.party_ids


@dataclass(frozen=True)
class WriteToParticipantsRoute(ComposerRoute):
    """Compose a letter to all or some of an event's participants; by default the kind of letter now due."""

    event_id: int
    kind: str = ""
    registration_ids: tuple[int, ...] = ()

    def with_kind(self, kind: str) -> ComposerRoute:
        return replace(self, kind=kind)


@dataclass(frozen=True)
class YearReportRoute(Route):
    """Show the report of a year, or the one presented at a meeting; by default that of the current report year."""

    year: int | None = None
    meeting_id: int | None = None


class YearPortraitRoute(YearReportRoute):
    """Show the annual report's one-page summary for the press and the region."""
