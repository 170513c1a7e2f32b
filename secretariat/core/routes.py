"""Define ``Route``, and the routes that features link to without depending on the one that shows them."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import ClassVar

from secretariat.core.roles import Permission
from secretariat.core.structs import Struct


class Route(Struct, frozen=True):
    """Identify a destination in the program. Each direct subclass is a page, and is a usable route itself."""

    permission: ClassVar[Permission | None] = None  # set by the routes that start a change


class HomeRoute(Route, frozen=True):
    """Open the dashboard."""


class MyTasksRoute(HomeRoute, frozen=True):
    """Show all tasks of the current user."""


class AllTasksRoute(HomeRoute, frozen=True):
    """Show everybody's tasks, grouped by objective."""


class NewTaskRoute(HomeRoute, frozen=True):
    """Start a task without a member, prefilled with ``text``."""

    permission = Permission.COMMON

    text: str = ""


class MembersRoute(Route, frozen=True):
    """Open the member list."""


class MemberRoute(MembersRoute, frozen=True):
    """Show a member's record regardless of the filters; ``person_id`` is the contact who is calling."""

    party_id: int
    person_id: int | None = None


class LogCallRoute(MemberRoute, frozen=True):
    """Show a member's record with the cursor in the field for noting a call."""

    permission = Permission.COMMON


class OfficerDetailsRoute(MemberRoute, frozen=True):
    """Open the form of a contact or individual member at the details that the prefecture requires of officers.

    ``back`` is followed once the form is saved.
    """

    permission = Permission.COMMON

    back: Route | None = None


class MemberJournalRoute(MemberRoute, frozen=True):
    """Show a member's journal at a note or a file."""

    note_id: int | None = None
    file_id: int | None = None


class NewMemberRoute(MembersRoute, frozen=True):
    """Open a prefilled form for a new member."""

    permission = Permission.COMMON

    name: str = ""
    phone: str = ""
    is_prospect: bool = False
    activity_id: int | None = None
    year: int | None = None  # the starting year of her first season


class SavedListRoute(MembersRoute, frozen=True):
    """List the members that match a saved list."""

    list_id: int = 0


class DuesRoute(Route, frozen=True):
    """Open the latest dues campaign."""


class NewPaymentRoute(DuesRoute, frozen=True):
    """Enter a batch of payments."""

    permission = Permission.MONEY


class BankLinesRoute(DuesRoute, frozen=True):
    """Show the bank lines, after importing ``file`` if given."""

    file: Path | None = None


class ImportStatementRoute(BankLinesRoute, frozen=True):
    """Ask for a bank statement and import it, after switching bank statements on if need be."""

    permission = Permission.MONEY


class PaymentsRoute(DuesRoute, frozen=True):
    """List all payments; with ``payment_id``, offer to cancel that payment as of today."""

    payment_id: int | None = None


class EventsRoute(Route, frozen=True):
    """Open the events, in the view last used."""


class EventRoute(EventsRoute, frozen=True):
    """Show an event, with the cursor in the name field or on one registration."""

    event_id: int
    registration_id: int | None = None


class NewEventRoute(EventsRoute, frozen=True):
    """Open the form for a new event, optionally of a club or commission."""

    permission = Permission.SECRETARIAT

    committee_id: int | None = None


class MeetingsRoute(Route, frozen=True):
    """Open the meeting list."""


class TaskMeetingRoute(MeetingsRoute, frozen=True):
    """Show the meeting that left a task."""

    meeting_id: int


class CommitteesRoute(MeetingsRoute, frozen=True):
    """Show the board and the bureau. ``asks_officers`` also opens the form that names the first officers."""

    asks_officers: bool = False


class CommitteeRoute(Route, frozen=True):
    """Show a club or a commission, by default the last one displayed."""

    committee_id: int | None = None


class WindowRoute(Route, frozen=True):
    """Group the routes that the main window handles itself."""


class HandoverRoute(WindowRoute, frozen=True):
    """Prepare the file and a note for the user's successor."""


class HelpRoute(WindowRoute, frozen=True):
    """Open a page of the user guide, by default that of the current screen."""

    page: str = ""


class PreviousPageRoute(WindowRoute, frozen=True):
    """Go back to the previous page as it was left."""


class ReopenFileRoute(WindowRoute, frozen=True):
    """Reopen the current file."""


class MembersImportRoute(WindowRoute, frozen=True):
    """Import members, from ``file`` if given. For a file of orders, only ``payers`` are imported.

    With ``is_kind_unknown``, the user did not say that the file lists members: another kind goes to its own screen.
    ``then`` is shown after the import, instead of the members.
    """

    permission = Permission.COMMON

    file: Path | None = None
    payers: tuple[str, ...] = ()
    then: Route | None = None
    is_kind_unknown: bool = False


class FeatureSettingsRoute(WindowRoute, frozen=True):
    """Switch the optional features on or off."""


class DeleteDemonstrationRoute(WindowRoute, frozen=True):
    """Offer to delete the open demonstration."""


class OtherDemonstrationRoute(WindowRoute, frozen=True):
    """Go from the demonstration club to the demonstration cluster, or back."""


class StatutesRoute(WindowRoute, frozen=True):
    """Open the statutes, to enter or correct their rules or to change them from ``changed_on``."""

    changed_on: date | None = None


class BackupsRoute(WindowRoute, frozen=True):
    """Open the backup settings."""


class HistoryRoute(WindowRoute, frozen=True):
    """Show the history of all actions."""


class YearReportRoute(Route, frozen=True):
    """Show the report of a year, or the one presented at a meeting; by default that of the current report year."""

    year: int | None = None
    meeting_id: int | None = None
