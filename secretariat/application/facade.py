"""Define ``Application``, which wires the services of an open association together."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from secretariat.application.backup_manager import BackupManager
from secretariat.application.models_and_lazy_imports import lazy_import, lazy_service
from secretariat.core.clock import Clock
from secretariat.core.progress import Progress
from secretariat.db.backup import Backup
from secretariat.db.change_feed import ChangeFeed
from secretariat.db.change_journal import HistoryRow, load_journal_history
from secretariat.db.idempotency import make_idempotent
from secretariat.db.store import Store
from secretariat.db.undo import UndoLog

if TYPE_CHECKING:
    from secretariat.accounting.service import AccountingService
    from secretariat.application.bounces_and_unsubscribes import BounceAndUnsubscribeScanner
    from secretariat.application.convocation_printing import PrintedConvocations
    from secretariat.application.mail_sender import MailSender
    from secretariat.association.service import AssociationService
    from secretariat.bank.service import BankService
    from secretariat.charters.service import ChartersService
    from secretariat.charters.service.letters_and_exports import CharterDocumentsService
    from secretariat.committees.service import CommitteesService
    from secretariat.dues.service import DuesService
    from secretariat.dues.service.letters import DuesLettersService
    from secretariat.events.service import EventsService
    from secretariat.events.service.attendance_badges_and_certificates import AttendanceService
    from secretariat.events.service.event_mailings import EventLettersService
    from secretariat.events.service.ticket_edits_and_payments import TicketsService
    from secretariat.grants.service import GrantsService
    from secretariat.mailing.accounts import MailAccount
    from secretariat.mailing.rows import DeliveryResult
    from secretariat.mailing.service import OutboxService
    from secretariat.meetings.decisions.service import DecisionsService
    from secretariat.meetings.live_meeting.service import LiveMeetingService
    from secretariat.meetings.live_meeting.service.proxies import ProxiesService
    from secretariat.meetings.live_meeting.service.volunteer_hours_from_attendance import PresenceHoursService
    from secretariat.meetings.minute_book.service import MinuteBookService
    from secretariat.meetings.minutes.service import MinutesService
    from secretariat.meetings.planning.service import MeetingPlanningService
    from secretariat.meetings.service import MeetingsService
    from secretariat.meetings.statutes.service import StatutesService
    from secretariat.meetings.voting.service import VotingService
    from secretariat.members.importing.service import MemberImportService
    from secretariat.members.service import MembersService
    from secretariat.members.service.membership_cards import CardsService, PrintedCards
    from secretariat.merge.service import MergeService
    from secretariat.newsletter.service import NewsletterService
    from secretariat.notes.service import NotesService
    from secretariat.objectives.service import ObjectivesService
    from secretariat.overview.service import MemberOverviewService
    from secretariat.overview.service.member_letters import MemberLettersService
    from secretariat.press.service import PressService
    from secretariat.press.service.release_documents import PressDocumentsService
    from secretariat.privacy.service import PrivacyService
    from secretariat.projects.service import ProjectsService
    from secretariat.recurrence.service import RecurrenceService
    from secretariat.related_members.service import RelatedMembersService
    from secretariat.reports.service import ReportsService
    from secretariat.reports.service.member_year_summary import MemberYearsService
    from secretariat.search.service import SearchService


class Application:
    """Give access to the services of an open association. Each service call is one action."""

    association: AssociationService = lazy_service(
        "association.service:AssociationService",
        has_amounts="dues.queries.scales:has_amounts",
        followed="meetings.statutes.service:sync_resolution_rules",
    )
    members: MembersService = lazy_service(
        "members.service:MembersService",
        cancel_dues="dues.service.due_adjustment_and_collection:write_off_dues",
        add_tasks="notes.task_mutations:add_tasks",
    )
    imports: MemberImportService = lazy_service(
        "members.importing.service:MemberImportService",
        dues="application.lazy_dues_import_loader:load_listed_dues",
        are_of_tickets="events.rules.participant_import.column_detection:are_ticket_sale_headers",
    )
    notes: NotesService = lazy_service("notes.service:NotesService")
    cards: CardsService = lazy_service("members.service.membership_cards:CardsService")
    dues: DuesService = lazy_service(
        "dues.service:DuesService",
        matches="application.bank_match_payment_sync:build_bank_matches_subquery",
        at_bank="bank.queries.reconciliation_lines:load_probable_payment_dates",
    )
    dues_letters: DuesLettersService = lazy_service(
        "dues.service.letters:DuesLettersService",
        next_vote="meetings.queries.applicable_statutes:find_next_vote_requiring_dues",
        with_call="reports.service.member_year_summary:build_dues_call_enclosures",
        at_bank="bank.queries.reconciliation_lines:load_probable_payment_dates",
    )
    bank: BankService = lazy_service(
        "bank.service:BankService",
        call="dues.service.campaigns:insert_planned_dues",
        record="dues.service.payments:insert_payments",
        end="dues.service.payments:reverse_payment",
        give_back="dues.service.refunds:create_credit_refund",
        withdraw="dues.service.refunds:delete_credit_refund",
        tickets="events.queries.unreconciled_ticket_payments:load_expected_ticket_payments",
    )
    accounting: AccountingService = lazy_service(
        "accounting.service:AccountingService",
        volunteered="committees.queries.volunteer_hours:load_hours_by_rate",
        load_unbanked_tickets="events.queries.ticket_prices_and_payments:compute_unbanked_ticket_total",
        places="events.queries.registration_balances:load_period_ticket_payments",
    )
    events: EventsService = lazy_service("events.service:EventsService")
    attendance: AttendanceService = lazy_service("events.service.attendance_badges_and_certificates:AttendanceService")
    tickets: TicketsService = lazy_service("events.service.ticket_edits_and_payments:TicketsService")
    event_letters: EventLettersService = lazy_service("events.service.event_mailings:EventLettersService")
    committees: CommitteesService = lazy_service("committees.service:CommitteesService")
    meetings: MeetingsService = lazy_service(
        "meetings.service:MeetingsService",
        proxies="meetings.proxies.queries:load_proxy_holders",
        begin_agenda="meetings.planning.service:create_default_agenda",
        mark="meetings.minute_book.queries:load_latest_citation",
        load_attendees="meetings.live_meeting.queries:find_meeting_attendees",
        elections="meetings.voting.queries.elections:load_announced_elections",
        drop_votes="meetings.voting.service.resolution_setup:delete_votes",
    )
    related_members: RelatedMembersService = lazy_service("related_members.service:RelatedMembersService")
    presence_hours: PresenceHoursService = lazy_service(
        "meetings.live_meeting.service.volunteer_hours_from_attendance:PresenceHoursService"
    )
    planning: MeetingPlanningService = lazy_service("meetings.planning.service:MeetingPlanningService")
    proxies: ProxiesService = lazy_service(
        "meetings.live_meeting.service.proxies:ProxiesService",
        votes="meetings.voting.service.vote_times_undo_guard:load_voting_progress",
    )
    voting: VotingService = lazy_service("meetings.voting.service:VotingService")
    live_meeting: LiveMeetingService = lazy_service(
        "meetings.live_meeting.service:LiveMeetingService",
        votes="meetings.voting.service.vote_times_undo_guard:load_voting_progress",
        end_votes="meetings.planning.service.agenda_suggestions:apply_vote_results",
    )
    minute_book: MinuteBookService = lazy_service("meetings.minute_book.service:MinuteBookService")
    statutes: StatutesService = lazy_service("meetings.statutes.service:StatutesService")
    decisions: DecisionsService = lazy_service("meetings.decisions.service:DecisionsService")
    minutes: MinutesService = lazy_service("meetings.minutes.service:MinutesService")
    outbox: OutboxService = lazy_service(
        "mailing.service:OutboxService",
        on_queued="application.mail_merge_and_queueing:on_mailing_queued",
        stale_check="application.stale_mail:find_stale_reason",
        on_sent="application.mail_merge_and_queueing:on_mailing_sent",
    )
    newsletter: NewsletterService = lazy_service("newsletter.service:NewsletterService")
    member_years: MemberYearsService = lazy_service("reports.service.member_year_summary:MemberYearsService")
    objectives: ObjectivesService = lazy_service("objectives.service:ObjectivesService")
    projects: ProjectsService = lazy_service("projects.service:ProjectsService")
    charters: ChartersService = lazy_service("charters.service:ChartersService")
    charter_documents: CharterDocumentsService = lazy_service(
        "charters.service.letters_and_exports:CharterDocumentsService"
    )
    press: PressService = lazy_service("press.service:PressService")
    press_documents: PressDocumentsService = lazy_service(
        "press.service.release_documents:PressDocumentsService",
        figures="application.press_release_figures:load_press_release_figures",
    )
    grants: GrantsService = lazy_service(
        "grants.service:GrantsService",
        figures="application.report_figures_for_grants:load_grant_year_figures",
        load_frozen_report="reports.service.api:render_frozen_report",
    )
    recurrence: RecurrenceService = lazy_service("recurrence.service:RecurrenceService")
    privacy: PrivacyService = lazy_service("privacy.service:PrivacyService")
    reports: ReportsService = lazy_service("reports.service:ReportsService")
    overview: MemberOverviewService = lazy_service("overview.service:MemberOverviewService")
    merge: MergeService = lazy_service(
        "merge.service:MergeService",
        join_dues="dues.service.merge_duplicate_dues:merge_dues",
        add_item="meetings.service.agenda_and_documents:insert_agenda_item",
        promote_waiting="events.service.registration_and_check_in:promote_waiting",
    )
    search: SearchService = lazy_service("search.service:SearchService")
    member_letters: MemberLettersService = lazy_service("overview.service.member_letters:MemberLettersService")

    # Mailing functions, imported lazily and bound as methods: each takes the application as first argument.
    queue_mailing = lazy_import("application.mail_merge_and_queueing:queue_mailing")
    send_test_email = lazy_import("application.mail_merge_and_queueing:send_test_email")
    write_drafts = lazy_import("application.mail_merge_and_queueing:write_drafts")
    withdraw_mailing = lazy_import("application.mail_merge_and_queueing:withdraw_mailing")
    print_resent_letters = lazy_import("application.letter_reprinting:print_resent_letters")
    print_letters = lazy_import("application.letter_reprinting:print_letters")

    def __init__(self, store: Store) -> None:
        self.store = store
        store.notice_hooks = (
            lazy_import("events.commit_hooks:build_events_notices"),
            lazy_import("meetings.proxies.change_notices:build_meetings_notices"),
            lazy_import("meetings.voting.commit_hooks:build_vote_notices"),
            lazy_import("meetings.statutes.majority_sync:build_rules_notices"),
            lazy_import("projects.committee_vote_sync:build_opinion_notices"),
            lazy_import("committees.departure_notices:build_mandate_notices"),
            lazy_import("dues.commit_hooks:build_dues_notices"),
            lazy_import("application.bank_match_payment_sync:build_bank_line_notices"),
            lazy_import("grants.bank_payment_sync:build_grant_notices"),
            lazy_import("members.commit_hooks:build_members_notices"),
            lazy_import("notes.commit_hooks:build_notes_notices"),
            lazy_import("mailing.address_change_sync:build_mailing_notices"),
        )
        store.before_commit_hooks = (
            lazy_import("application.bank_match_payment_sync:sync_matches_with_payments"),
            lazy_import("application.bank_match_payment_sync:reopen_unlocked_bank_lines"),
            lazy_import("grants.bank_payment_sync:link_new_grant_payments"),
            lazy_import("meetings.minute_book.approval_sync:sync_minutes_approvals"),
            lazy_import("projects.committee_vote_sync:update_project_recusals"),
            lazy_import("reports.approval_sync:sync_report_approvals"),
            lazy_import("notes.commit_hooks:flag_tasks_on_death"),
        )
        store.commit_validators = (
            lazy_import("accounting.period_lock_check:check_period_unlocked"),
            lazy_import("events.commit_hooks:check_ticket_payments_unlocked"),
            lazy_import("dues.commit_hooks:check_no_duplicate_due"),
            lazy_import("merge.merged_record_write_check:check_no_write_to_absorbed"),
            lazy_import("meetings.voting.commit_hooks.vote_reopening_undo_guard:check_undo_does_not_reopen_vote"),
        )
        self.backup_manager = BackupManager(
            store,
            count_members=self._member_count,
            exists=lambda: self.association.exists(),
            zone=lambda: self.zone,
        )
        self.accounts: Callable[[], Sequence[MailAccount]] = tuple  # the mail accounts of this workstation
        self.drafts: dict[int, list[Path]] = {}  # draft files written in this session, by mailing id
        self._is_closed = False

    def _member_count(self) -> int:
        from secretariat.members.queries import count_active_members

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
        for service in (self.dues, self.bank, self.minute_book, self.outbox):
            service.register_counters(log)
        log.register("separation", lazy_import("merge.service:undo_merge"))
        log.add_guard(lazy_import("meetings.voting.service.vote_times_undo_guard:check_replay_preserves_votes"))
        return log

    @cached_property
    def mail_sender(self) -> MailSender:
        """Return the sender of this workstation's queued e-mails."""
        sender: MailSender = lazy_import("application.mail_sender:MailSender")(
            self.outbox, lambda: self.accounts(), self.clock
        )
        return sender

    def deliver(self, progress: Progress | None = None) -> DeliveryResult:
        """Send the e-mails that are due from this workstation; cancelling stops after the current message."""
        return self.mail_sender.deliver(progress or Progress())

    @cached_property
    def mail_reader(self) -> BounceAndUnsubscribeScanner:
        """Return the reader of bounces in this workstation's mailboxes."""
        reader: BounceAndUnsubscribeScanner = lazy_import(
            "application.bounces_and_unsubscribes:BounceAndUnsubscribeScanner"
        )(self)
        return reader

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
        label = self.undo_log.undo(entry_id)
        if self.drafts:
            lazy_import("application.mail_merge_and_queueing:remove_undone_drafts")(self)
        return label

    def redo(self) -> str:
        """Redo the last undone action and return its label."""
        return self.undo_log.redo()

    def history(self, *, table: str = "", row_id: int = 0, limit: int = 50, before_id: int = 0) -> list[HistoryRow]:
        """Return the latest actions, newest first, limited to one record if ``table`` and ``row_id`` are given."""
        with self.store.read() as unit:
            return load_journal_history(unit.session, table=table, row_id=row_id, limit=limit, before_id=before_id)

    def build_demonstration(
        self, *, profile: str = "metropole", members: int | None = None, progress: Progress | None = None
    ) -> None:
        """Fill this empty database with the demonstration association. This cannot be undone."""
        from secretariat.demo.build import PROFILES, build_demo

        today = self.clock.today(PROFILES[profile].time_zone)
        build_demo(self, profile=profile, members=members, today=today, progress=progress or Progress())
        self.store.make_history_permanent()

    import_sample_statement = lazy_import("demo.bank_statement:import_sample_statement")
    anonymise = lazy_import("application.anonymisation:anonymise")
    check = lazy_import("application.integrity_checks:build_integrity_report")
    paid_ahead = lazy_import("application.prepaid_members:load_prepaid_members")

    def next_assembly_reference(self) -> str:
        """Return the reference of the next general assembly to convene.

        Raises ``NoAssemblyError`` if there is none.
        """
        from secretariat.application.convocation_printing import next_assembly_reference

        return next_assembly_reference(self.meetings)

    def print_convocations(
        self, reference: str, target: Path, *, record: bool = False, progress: Progress | None = None
    ) -> PrintedConvocations:
        """Write the convocations of a meeting to a PDF; with ``record``, also queue them for posting."""
        from secretariat.application.convocation_printing import print_convocations

        return print_convocations(self, reference, target, record=record, progress=progress or Progress())

    def print_cards(
        self,
        target: Path,
        *,
        year: int | None = None,
        sheet: str = "C32011",
        start_cell: int = 1,
        progress: Progress | None = None,
    ) -> PrintedCards:
        """Write a PDF with one membership card per active member, sorted by name."""
        draft = self.cards.draft(year=year)
        return self.cards.print_cards(draft, target, sheet=sheet, start_cell=start_cell, progress=progress)

    def print_minutes(self, reference: str, target: Path, progress: Progress | None = None) -> int:
        """Write the minutes of a meeting to a PDF and return the number of pages."""
        return self.minute_book.print_minutes(self.meetings.find(reference), target, progress)

    def print_attendance_sheet(self, reference: str, target: Path, progress: Progress | None = None) -> int:
        """Write the attendance sheet of a meeting to a PDF and return the number of pages."""
        return self.minutes.print_attendance_sheet(self.meetings.find(reference), target, progress)

    def backups(self) -> list[Backup]:
        """Return the local backups, newest first; empty for a server database."""
        return self.backup_manager.list_local()

    def backup_now(self) -> Backup | None:
        """Create a verified manual backup, which is never pruned. Returns None for a server database."""
        return self.backup_manager.create_backup(is_manual=True)

    def copy_to(self, target: Path) -> None:
        """Write a verified copy of the file to ``target``, for example on another drive.

        Overwrites only an earlier copy of the same association.
        """
        self.backup_manager.copy_to(target)

    def close(self) -> None:
        """Stop background work, create a backup if one is due, and close the file."""
        if self._is_closed:
            return
        self._stop_background_work()
        try:
            self.backup_manager.back_up_if_due()
        finally:
            self.store.close()

    def close_without_backup(self) -> None:
        """Stop background work and close the file without creating a backup."""
        self._stop_background_work()
        self.store.close()

    def _stop_background_work(self) -> None:
        """Stop the work in other threads and wait for it to end."""
        self._is_closed = True
        for name in {"mail_sender", "mail_reader", "search"} & vars(self).keys():
            getattr(self, name).stop()
        self.store.stop_background_checkpoints()
