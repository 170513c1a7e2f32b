"""Define ``Application``, which wires the services of an open association together."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable, Collection, Sequence
from datetime import date
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, TypeVar
from zoneinfo import ZoneInfo

from secretariat.application.backup_manager import BackupManager
from secretariat.core.clock import Clock
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.i18n import N_
from secretariat.core.member_kind import MemberKind
from secretariat.core.progress import Progress
from secretariat.core.registry import import_models
from secretariat.db.backups.backup import Backup
from secretariat.db.change_feed import ChangeFeed
from secretariat.db.change_journal import load_journal_history
from secretariat.db.history_row import HistoryRow
from secretariat.db.idempotency import make_idempotent
from secretariat.db.pipeline import Pipeline
from secretariat.db.sharing.kept_versions import list_version_files
from secretariat.db.sharing.shared_folder import NotPublishedError, SharedFolder
from secretariat.db.store import Store
from secretariat.db.undo import UndoLog
from secretariat.features.association.queries import load_enabled_features, load_member_kind
from secretariat.features.association.user_accounts import UserAccountsService
from secretariat.features.mail.account_storage import MailAccountStorage
from secretariat.hookspecs.database import COMMIT_STEPS, UNDO_GUARDS, UNDO_HANDLERS

if TYPE_CHECKING:
    from secretariat.features.annual_report.service import AnnualReportService
    from secretariat.features.association.pictures_service import PicturesService
    from secretariat.features.association.service import AssociationService
    from secretariat.features.closing.service import ClosingService
    from secretariat.features.committees.service import CommitteesService
    from secretariat.features.dues.service.dues import DuesService
    from secretariat.features.dues.service.letters import DuesLettersService
    from secretariat.features.events.service.attendance import AttendanceService
    from secretariat.features.events.service.event_mailings import EventLettersService
    from secretariat.features.events.service.events import EventsService
    from secretariat.features.events.service.tickets import TicketsService
    from secretariat.features.ledger.service import LedgerService
    from secretariat.features.mail.accounts import MailAccount
    from secretariat.features.mail.draft_files import DraftFiles
    from secretariat.features.mail.mailbox_scanner import BounceAndUnsubscribeScanner
    from secretariat.features.mail.rows import DeliveryResult
    from secretariat.features.mail.sender import MailSender
    from secretariat.features.mail.service.outbox import OutboxService
    from secretariat.features.meetings.decisions.service import DecisionsService
    from secretariat.features.meetings.minutes.service.minute_book import MinuteBookService
    from secretariat.features.meetings.minutes.service.minutes import MinutesService
    from secretariat.features.meetings.planning.service.planning import MeetingPlanningService
    from secretariat.features.meetings.proxies.service import ProxiesService
    from secretariat.features.meetings.service.meetings import MeetingsService
    from secretariat.features.meetings.statutes.service import StatutesService
    from secretariat.features.meetings.voting.service.voting import VotingService
    from secretariat.features.member_import.service import MemberImportService
    from secretariat.features.members.cards_service import CardsService, PrintedCards
    from secretariat.features.members.photos_service import PhotosService
    from secretariat.features.members.service.members import MembersService
    from secretariat.features.members_tab.service.member_letters import MemberLettersService
    from secretariat.features.members_tab.service.overview import MemberOverviewService
    from secretariat.features.merge.service import MergeService
    from secretariat.features.privacy.rows import ErasureResult
    from secretariat.features.privacy.service import PrivacyService
    from secretariat.features.search.service import SearchService
    from secretariat.features.tasks.service import TasksService

S = TypeVar("S")

# Import all models: opening a file checks every table, and a deletion or an undo may affect any of them.
import_models()


class Application:
    """The services of an open association. Each service call is one action."""

    def __init__(self, store: Store) -> None:
        self.store = store
        store.pipeline = Pipeline(COMMIT_STEPS.all())

        self.backup_manager = BackupManager(
            store,
            count_members=self._count_active_members,
            exists=lambda: self.association.exists(),
            zone=lambda: self.zone,
            name=lambda: self.association.detail().name,
        )

        self._services: dict[object, Any] = {}
        self.mail_accounts = self.service(MailAccountStorage)
        self.list_usable_mail_accounts: Callable[[], Sequence[MailAccount]] = self.mail_accounts.list_confirmed

        self._is_closed = False
        self.shared_folder: SharedFolder | None = None
        self.users = self.service(UserAccountsService)  # created now, to follow role changes before any screen

    def service(self, service_class: Callable[[Store], S]) -> S:
        """Return this association's instance of a service class, creating it on first use.

        Optional features reach their services this way, since nothing outside them may name these classes.
        """
        if service_class not in self._services:
            self._services.setdefault(service_class, make_idempotent(service_class(self.store)))
        service: S = self._services[service_class]
        return service

    @property
    def enabled_features(self) -> frozenset[str]:
        """Return the names of the features in use, optional or not; each access reads the database."""
        with self.store.read() as unit:
            return load_enabled_features(unit.session)

    @property
    def member_kind(self) -> MemberKind:
        """Return who the members are; each access reads the database."""
        with self.store.read() as unit:
            return load_member_kind(unit.session)

    # Each service is imported on first use, which keeps the start fast.

    @cached_property
    def association(self) -> AssociationService:
        from secretariat.features.association.service import AssociationService

        return self.service(AssociationService)

    @cached_property
    def pictures(self) -> PicturesService:
        from secretariat.features.association.pictures_service import PicturesService

        return self.service(PicturesService)

    @cached_property
    def members(self) -> MembersService:
        from secretariat.features.members.service.members import MembersService

        return self.service(MembersService)

    @cached_property
    def imports(self) -> MemberImportService:
        from secretariat.features.member_import.service import MemberImportService

        return self.service(MemberImportService)

    @cached_property
    def tasks(self) -> TasksService:
        from secretariat.features.tasks.service import TasksService

        return self.service(TasksService)

    @cached_property
    def ledger(self) -> LedgerService:
        from secretariat.features.ledger.service import LedgerService

        return self.service(LedgerService)

    @cached_property
    def dues(self) -> DuesService:
        from secretariat.features.dues.service.dues import DuesService

        return self.service(DuesService)

    @cached_property
    def dues_letters(self) -> DuesLettersService:
        from secretariat.features.dues.service.letters import DuesLettersService

        return self.service(DuesLettersService)

    @cached_property
    def closing(self) -> ClosingService:
        from secretariat.features.closing.service import ClosingService

        return self.service(ClosingService)

    @cached_property
    def cards(self) -> CardsService:
        from secretariat.features.members.cards_service import CardsService

        return self.service(CardsService)

    @cached_property
    def photos(self) -> PhotosService:
        from secretariat.features.members.photos_service import PhotosService

        return self.service(PhotosService)

    @cached_property
    def events(self) -> EventsService:
        from secretariat.features.events.service.events import EventsService

        return self.service(EventsService)

    @cached_property
    def attendance(self) -> AttendanceService:
        from secretariat.features.events.service.attendance import AttendanceService

        return self.service(AttendanceService)

    @cached_property
    def tickets(self) -> TicketsService:
        from secretariat.features.events.service.tickets import TicketsService

        return self.service(TicketsService)

    @cached_property
    def event_letters(self) -> EventLettersService:
        from secretariat.features.events.service.event_mailings import EventLettersService

        return self.service(EventLettersService)

    @cached_property
    def committees(self) -> CommitteesService:
        from secretariat.features.committees.service import CommitteesService

        return self.service(CommitteesService)

    @cached_property
    def meetings(self) -> MeetingsService:
        from secretariat.features.meetings.service.meetings import MeetingsService

        return self.service(MeetingsService)

    @cached_property
    def proxies(self) -> ProxiesService:
        from secretariat.features.meetings.proxies.service import ProxiesService

        return self.service(ProxiesService)

    @cached_property
    def planning(self) -> MeetingPlanningService:
        from secretariat.features.meetings.planning.service.planning import MeetingPlanningService

        return self.service(MeetingPlanningService)

    @cached_property
    def voting(self) -> VotingService:
        from secretariat.features.meetings.voting.service.voting import VotingService

        return self.service(VotingService)

    @cached_property
    def minute_book(self) -> MinuteBookService:
        from secretariat.features.meetings.minutes.service.minute_book import MinuteBookService

        return self.service(MinuteBookService)

    @cached_property
    def statutes(self) -> StatutesService:
        from secretariat.features.meetings.statutes.service import StatutesService

        return self.service(StatutesService)

    @cached_property
    def merge(self) -> MergeService:
        from secretariat.features.merge.service import MergeService

        return self.service(MergeService)

    @cached_property
    def decisions(self) -> DecisionsService:
        from secretariat.features.meetings.decisions.service import DecisionsService

        return self.service(DecisionsService)

    @cached_property
    def minutes(self) -> MinutesService:
        from secretariat.features.meetings.minutes.service.minutes import MinutesService

        return self.service(MinutesService)

    @cached_property
    def privacy(self) -> PrivacyService:
        from secretariat.features.privacy.service import PrivacyService

        return self.service(PrivacyService)

    @cached_property
    def annual_report(self) -> AnnualReportService:
        from secretariat.features.annual_report.service import AnnualReportService

        return self.service(AnnualReportService)

    @cached_property
    def overview(self) -> MemberOverviewService:
        from secretariat.features.members_tab.service.overview import MemberOverviewService

        return self.service(MemberOverviewService)

    @cached_property
    def search(self) -> SearchService:
        from secretariat.features.search.service import SearchService

        return self.service(SearchService)

    @cached_property
    def member_letters(self) -> MemberLettersService:
        from secretariat.features.members_tab.service.member_letters import MemberLettersService

        return self.service(MemberLettersService)

    def _count_active_members(self) -> int:
        from secretariat.features.members.queries.members import count_active_members

        today = self.today
        with self.store.read() as unit:
            return count_active_members(unit.session, today)

    def load_services(self) -> None:
        """Load all services now, so that the window does not have to wait for them on first use."""
        for name, attribute in vars(Application).items():
            if isinstance(attribute, cached_property):
                getattr(self, name)

    @cached_property
    def undo_log(self) -> UndoLog:
        """Return the undo log, which undoes actions or reverses those that must leave an audit trail."""
        log = make_idempotent(UndoLog(self.store))
        for get_handlers in UNDO_HANDLERS.all():
            for name, handler in get_handlers().items():
                log.register(name, handler)
        for guard in UNDO_GUARDS.all():
            log.add_guard(guard)
        return log

    @cached_property
    def outbox(self) -> OutboxService:
        from secretariat.features.mail.service.outbox import OutboxService

        return self.service(OutboxService)

    @cached_property
    def draft_files(self) -> DraftFiles:
        from secretariat.features.mail.draft_files import DraftFiles

        return DraftFiles(self.outbox, self.changes)

    @cached_property
    def mail_sender(self) -> MailSender:
        """Return the sender of this workstation's queued e-mails."""
        from secretariat.features.mail.sender import MailSender

        return MailSender(self.outbox, lambda: self.list_usable_mail_accounts(), self.clock)

    def recover_sent_mail(self) -> None:
        """Record the mail that left from the other versions kept on this computer, unless the file is read-only."""
        file = self.store.file
        if file is None or self.store.is_read_only:
            return

        # The store reports a damaged file.
        with suppress_and_log("the mail sent from kept versions was not recovered", sqlite3.Error):
            for version in list_version_files(file):
                self.outbox.recover_sent_mail(version)

    def deliver(self, progress: Progress | None = None) -> DeliveryResult:
        """Send the e-mails that are due from this workstation; cancelling stops after the current message."""
        self.store.date_guard.check()  # the date decides what is due
        return self.mail_sender.deliver(progress or Progress())

    @cached_property
    def mail_reader(self) -> BounceAndUnsubscribeScanner:
        """Return the reader of bounces in this workstation's mailboxes."""
        from secretariat.features.mail.mailbox_scanner import BounceAndUnsubscribeScanner

        return BounceAndUnsubscribeScanner(self.outbox, lambda: self.list_usable_mail_accounts(), self.clock)

    @property
    def changes(self) -> ChangeFeed:
        return self.store.changes

    @property
    def clock(self) -> Clock:
        return self.store.clock

    @property
    def zone(self) -> ZoneInfo:
        """Return the association's time zone; each access reads the database."""
        return ZoneInfo(self.association.detail().time_zone)

    @property
    def today(self) -> date:
        """Return today's date in the association's time zone."""
        return self.clock.today(str(self.zone))

    def undo(self, entry_id: int | None = None) -> str:
        """Undo the given journal entry, or this workstation's last action, and return its label."""
        return self.undo_log.undo(entry_id)

    def redo(self) -> str:
        """Redo the last undone action and return its label."""
        return self.undo_log.redo()

    def history(
        self, *, table: str = "", row_id: int | None = None, limit: int = 50, before_id: int | None = None
    ) -> list[HistoryRow]:
        """Return the latest actions, newest first, limited to one record if ``table`` and ``row_id`` are given.

        With ``before_id``, only the journal entries older than that one are returned.
        """
        with self.store.read() as unit:
            return load_journal_history(unit.session, table=table, row_id=row_id, limit=limit, before_id=before_id)

    def print_cards(
        self,
        target: Path,
        *,
        year: int | None = None,
        sheet: str = "C32011",
        start_cell: int = 1,
        progress: Progress | None = None,
    ) -> PrintedCards:
        """Write a PDF with the membership cards of a season, sorted by name.

        ``year`` is the season's starting year (default: the current season).
        """
        draft = self.cards.draft(year=year)
        return self.cards.print_cards(draft, target, sheet=sheet, start_cell=start_cell, progress=progress)

    def print_minutes(self, reference: str, target: Path, progress: Progress | None = None) -> int:
        """Write the minutes of a meeting to a PDF and return the number of pages."""
        return self.minute_book.print_minutes(self.meetings.find(reference), target, progress)

    def print_attendance_sheet(self, reference: str, target: Path, progress: Progress | None = None) -> int:
        """Write the attendance sheet of a meeting to a PDF and return the number of pages."""
        return self.meetings.print_attendance_sheet(self.meetings.find(reference), target, progress)

    def anonymise(
        self,
        person_ids: Collection[int],
        *,
        with_documents: bool = False,
        with_firm_details: bool = False,
        progress: Progress | None = None,
    ) -> ErasureResult:
        """Anonymise people through the privacy service and discard the search index, so that it is rebuilt."""
        self.search.clear_index()  # the database log cannot be truncated while the indexer is reading
        try:
            return self.privacy.anonymise(
                person_ids, with_documents=with_documents, with_firm_details=with_firm_details, progress=progress
            )
        finally:
            self.search.clear_index()

    def backups(self) -> list[Backup]:
        """Return the local backups, newest first."""
        return self.backup_manager.list_local()

    def backup_now(self) -> Backup:
        """Create a verified manual backup, which is never pruned."""
        return self.backup_manager.create_backup(is_manual=True)

    def copy_to(self, target: Path) -> None:
        """Write a verified copy of the file to ``target``, for example on another drive.

        Overwrites only an earlier copy of the same association.
        """
        self.backup_manager.copy_to(target)

    def close(self) -> None:
        """Stop background work, create a backup if one is due, close the file and publish it if it is shared.

        Raises ``NotPublishedError`` if changes did not reach the shared folder.
        """
        if self._is_closed:
            return

        self._stop_background_work()
        try:
            self.backup_manager.back_up_if_due()
        finally:
            is_published = self._close_file()

        if self.store.has_written and not is_published:
            raise NotPublishedError(
                N_(
                    "Your latest changes are not in the shared folder, so the others cannot see them. They are kept on"
                    " this computer: open the association again once the folder can be reached."
                )
            )

    def close_without_backup(self) -> None:
        """Stop background work and close the file without creating a backup."""
        self._stop_background_work()
        self._close_file()

    def _close_file(self) -> bool:
        """Close the file, and return false if it is shared and the folder lacks some of it."""
        self.store.close()
        return self.shared_folder is None or self.shared_folder.close()

    def _stop_background_work(self) -> None:
        """Stop the work in other threads and wait for it to end."""
        self._is_closed = True

        # A cached property is in ``vars(self)`` once it has been used. Do not create a service only to stop it.
        if "mail_sender" in vars(self):
            self.mail_sender.stop()
        if "mail_reader" in vars(self):
            self.mail_reader.stop()
        if "search" in vars(self):
            self.search.stop()
        self.store.stop_background_checkpoints()
