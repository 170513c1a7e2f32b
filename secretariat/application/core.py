"""An open association: its services, and what needs several of them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from secretariat.application.copies import Copies
from secretariat.application.loading import _later, _service
from secretariat.base.clock import Clock
from secretariat.base.progress import Progress
from secretariat.store.backup import Backup
from secretariat.store.changes import ChangeFeed
from secretariat.store.journal import HistoryRow, history
from secretariat.store.operations import answering
from secretariat.store.store import Store
from secretariat.store.undo import UndoLog

if TYPE_CHECKING:
    from secretariat.application.papers import PrintedConvocations
    from secretariat.application.post import Postman
    from secretariat.application.refusals import MailReader
    from secretariat.association.service import AssociationService
    from secretariat.bank.service import BankService
    from secretariat.bodies.service import BodiesService
    from secretariat.books.service import BooksService
    from secretariat.directory.service import DirectoryService
    from secretariat.directory.service.letters import MemberLettersService
    from secretariat.dues.service import DuesService
    from secretariat.dues.service.letters import DuesLettersService
    from secretariat.events.service import EventsService
    from secretariat.events.service.attendance import AttendanceService
    from secretariat.events.service.letters import EventLettersService
    from secretariat.events.service.tickets import TicketsService
    from secretariat.guard.service import GuardService
    from secretariat.lives.service import LivesService
    from secretariat.mailing.accounts import Account
    from secretariat.mailing.rows import Round
    from secretariat.mailing.service import OutboxService
    from secretariat.meetings.decisions.service import DecisionsService
    from secretariat.meetings.preparing.service import PreparingService
    from secretariat.meetings.register.service import RegisterService
    from secretariat.meetings.service import MeetingsService
    from secretariat.meetings.sitting.service import SittingService
    from secretariat.meetings.sitting.service.desk import ProxiesDesk
    from secretariat.meetings.sitting.service.hours import PresenceHoursService
    from secretariat.meetings.statutes.service import StatutesService
    from secretariat.meetings.voting.service import VotingService
    from secretariat.meetings.writing.service import WritingService
    from secretariat.members.service import MembersService
    from secretariat.members.service.cards import CardsService, PrintedCards
    from secretariat.members.transfer.service import ImportsService
    from secretariat.newsletter.service import NewsletterService
    from secretariat.notes.service import NotesService
    from secretariat.objectives.service import ObjectivesService
    from secretariat.pledges.service import PledgesService
    from secretariat.pledges.service.papers import PledgePapersService
    from secretariat.press.service import PressService
    from secretariat.press.service.papers import PressPapersService
    from secretariat.privacy.service import PrivacyService
    from secretariat.projects.service import ProjectsService
    from secretariat.reports.service import ReportsService
    from secretariat.reports.service.member_year import MemberYearsService
    from secretariat.search.service import SearchService
    from secretariat.seasons.service import SeasonsService
    from secretariat.subsidies.service import SubsidiesService


class Application:
    """An open association. Services do the work; each of their calls is one action."""

    association: AssociationService = _service(
        "association.service:AssociationService",
        has_amounts="dues.reads.scales:has_amounts",
        followed="meetings.statutes.service:followed",
    )
    members: MembersService = _service(
        "members.service:MembersService",
        cancel_dues="dues.service.single:cancel_dues",
        add_tasks="notes.changes:add_tasks",
    )
    imports: ImportsService = _service(
        "members.transfer.service:ImportsService",
        dues="application.lists:listed_dues",
        are_of_tickets="events.rules.lists.columns:are_of_tickets",
    )
    notes: NotesService = _service("notes.service:NotesService")
    cards: CardsService = _service("members.service.cards:CardsService")
    dues: DuesService = _service(
        "dues.service:DuesService", matches="application.matches:matches", at_bank="bank.reads.matching:at_the_bank"
    )
    dues_letters: DuesLettersService = _service(
        "dues.service.letters:DuesLettersService",
        next_vote="meetings.reads.ruling:next_vote_on",
        with_call="reports.service.member_year:with_call",
        at_bank="bank.reads.matching:at_the_bank",
    )
    bank: BankService = _service(
        "bank.service:BankService",
        call="dues.service.campaigns:raise_dues",
        record="dues.service.payments:insert_payments",
        end="dues.service.payments:end_payment",
        give_back="dues.service.refunds:give_back",
        withdraw="dues.service.refunds:take_back",
        tickets="events.reads.awaited:tickets",
    )
    books: BooksService = _service(
        "books.service:BooksService",
        volunteered="bodies.reads.hours:volunteered",
        for_places="events.reads.tickets:in_no_account",
        places="events.reads.places:paid_places",
    )
    events: EventsService = _service("events.service:EventsService")
    attendance: AttendanceService = _service("events.service.attendance:AttendanceService")
    tickets: TicketsService = _service("events.service.tickets:TicketsService")
    event_letters: EventLettersService = _service("events.service.letters:EventLettersService")
    bodies: BodiesService = _service("bodies.service:BodiesService")
    meetings: MeetingsService = _service(
        "meetings.service:MeetingsService",
        proxies="meetings.proxies.reads:held_proxies",
        begin_agenda="meetings.preparing.service:begin_agenda",
        mark="meetings.register.reads:latest_mark",
        sitting_attendees="meetings.sitting.reads:find_sitting_attendees",
        elections="meetings.voting.reads.elections:announced",
        drop_votes="meetings.voting.service.resolutions:drop_votes",
    )
    guard: GuardService = _service("guard.service:GuardService")
    presence_hours: PresenceHoursService = _service("meetings.sitting.service.hours:PresenceHoursService")
    preparing: PreparingService = _service("meetings.preparing.service:PreparingService")
    proxies: ProxiesDesk = _service(
        "meetings.sitting.service.desk:ProxiesDesk", votes="meetings.voting.service.course:votes_so_far"
    )
    voting: VotingService = _service("meetings.voting.service:VotingService")
    sitting: SittingService = _service(
        "meetings.sitting.service:SittingService",
        votes="meetings.voting.service.course:votes_so_far",
        end_votes="meetings.preparing.service.offers:end_votes",
    )
    register: RegisterService = _service("meetings.register.service:RegisterService")
    statutes: StatutesService = _service("meetings.statutes.service:StatutesService")
    decisions: DecisionsService = _service("meetings.decisions.service:DecisionsService")
    writing: WritingService = _service("meetings.writing.service:WritingService")
    outbox: OutboxService = _service(
        "mailing.service:OutboxService",
        when_taken="application.writing:is_taken",
        when_due="application.moot:is_moot",
        when_left="application.writing:has_left",
    )
    newsletter: NewsletterService = _service("newsletter.service:NewsletterService")
    member_years: MemberYearsService = _service("reports.service.member_year:MemberYearsService")
    objectives: ObjectivesService = _service("objectives.service:ObjectivesService")
    projects: ProjectsService = _service("projects.service:ProjectsService")
    pledges: PledgesService = _service("pledges.service:PledgesService")
    pledge_papers: PledgePapersService = _service("pledges.service.papers:PledgePapersService")
    press: PressService = _service("press.service:PressService")
    press_papers: PressPapersService = _service(
        "press.service.papers:PressPapersService", figures="application.releases:release_figures"
    )
    subsidies: SubsidiesService = _service(
        "subsidies.service:SubsidiesService",
        figures="application.dossiers:year_figures",
        frozen_paper="reports.service.given:frozen_paper",
    )
    seasons: SeasonsService = _service("seasons.service:SeasonsService")
    privacy: PrivacyService = _service("privacy.service:PrivacyService")
    reports: ReportsService = _service("reports.service:ReportsService")
    directory: DirectoryService = _service("directory.service:DirectoryService")
    lives: LivesService = _service(
        "lives.service:LivesService",
        join_dues="dues.service.joining:join_dues",
        add_item="meetings.service.agenda:add_item",
        give_places="events.service.desk:promote_waiting",
    )
    search: SearchService = _service("search.service:SearchService")
    member_letters: MemberLettersService = _service("directory.service.letters:MemberLettersService")

    # What a text for many takes: each of them is a function that is given the application.
    write_out = _later("application.writing:write_out")
    try_out = _later("application.writing:try_out")
    write_drafts = _later("application.writing:write_drafts")
    hold_back = _later("application.writing:hold_back")
    print_again = _later("application.printing_again:print_again")
    print_letters = _later("application.printing_again:print_letters")

    def __init__(self, store: Store) -> None:
        self.store = store
        store.consequences = (
            _later("events.entailed:events_entailed"),
            _later("meetings.proxies.entailed:meetings_entailed"),
            _later("meetings.voting.entailed:votes_entailed"),
            _later("meetings.statutes.entailed:rules_entailed"),
            _later("projects.entailed:opinions_entailed"),
            _later("bodies.entailed:mandates_entailed"),
            _later("dues.entailed:dues_entailed"),
            _later("application.matches:lines_entailed"),
            _later("subsidies.entailed:grants_entailed"),
            _later("members.entailed:members_entailed"),
            _later("notes.entailed:notes_entailed"),
            _later("mailing.entailed:mailings_entailed"),
        )
        store.sequels = (
            _later("application.matches:follow_payments"),
            _later("application.matches:follow_locks"),
            _later("subsidies.entailed:follow_grants"),
            _later("meetings.register.entailed:follow_approvals"),
            _later("projects.entailed:follow_ties"),
            _later("reports.entailed:follow_reports"),
            _later("notes.entailed:follow_deaths"),
        )
        store.checks = (
            _later("books.entailed:refuse_locked"),
            _later("events.entailed:refuse_locked_places"),
            _later("dues.entailed:refuse_called_twice"),
            _later("lives.entailed:refuse_absorbed"),
            _later("meetings.voting.entailed.undoing:refuse_left_open"),
        )
        self.copies = Copies(
            store,
            count_members=self._member_count,
            exists=lambda: self.association.exists(),
            zone=lambda: self.zone,
        )
        self.accounts: Callable[[], Sequence[Account]] = tuple  # the addresses that this seat sends from
        self.drafts: dict[int, list[Path]] = {}  # by mailing, those that were written since the file was opened
        self._is_closed = False

    def _member_count(self) -> int:
        from secretariat.members.reads import member_count

        today = self.today
        with self.store.read() as unit:
            return member_count(unit.session, today)

    def load(self) -> None:
        """Load every service now: a window asks for them on the spot, and must not wait for them then."""
        for name, made in vars(Application).items():
            if isinstance(made, cached_property):
                getattr(self, name)

    @cached_property
    def undo_log(self) -> UndoLog:
        """What takes actions back, or counters those that must leave a trace."""
        log = answering(UndoLog(self.store))
        for service in (self.dues, self.bank, self.register, self.outbox):
            service.register_counters(log)
        log.register("separation", _later("lives.service:undo_merge"))
        log.guard(_later("meetings.voting.service.course:refuse_replaying"))
        return log

    @cached_property
    def postman(self) -> Postman:
        """What sends e-mails from this seat."""
        made: Postman = _later("application.post:Postman")(self.outbox, lambda: self.accounts(), self.clock)
        return made

    def deliver(self, progress: Progress | None = None) -> Round:
        """Send the e-mails that are due from this seat; one that is asked to stop ends after the message under way."""
        return self.postman.deliver(progress or Progress())

    @cached_property
    def mail_reader(self) -> MailReader:
        """What reads the refusals that came back to this seat's mailboxes."""
        made: MailReader = _later("application.refusals:MailReader")(self)
        return made

    @property
    def changes(self) -> ChangeFeed:
        return self.store.changes

    @property
    def clock(self) -> Clock:
        return self.store.clock

    @property
    def zone(self) -> ZoneInfo:
        """The association's time zone (one read)."""
        return ZoneInfo(self.association.sheet().time_zone)

    @property
    def today(self) -> date:
        """Which day it is for the association."""
        return self.clock.today(str(self.zone))

    def undo(self, entry_id: int | None = None) -> str:
        """Take the last action of this seat back, or the given one; its label."""
        label = self.undo_log.undo(entry_id)
        if self.drafts:
            _later("application.writing:remove_undone_drafts")(self)
        return label

    def redo(self) -> str:
        """Make the last undone action again; its label."""
        return self.undo_log.redo()

    def history(self, *, table: str = "", row_id: int = 0, limit: int = 50, before_id: int = 0) -> list[HistoryRow]:
        """The latest actions, newest first; of one record when its table and id are given."""
        with self.store.read() as unit:
            return history(unit.session, table=table, row_id=row_id, limit=limit, before_id=before_id)

    def build_demonstration(
        self, *, profile: str = "metropole", members: int | None = None, progress: Progress | None = None
    ) -> None:
        """Fill this empty database with the demonstration association; its making cannot be undone."""
        from secretariat.demo.build import PROFILES, build

        today = self.clock.today(PROFILES[profile].time_zone)
        build(self, profile=profile, members=members, today=today, progress=progress or Progress())
        self.store.seal_history()

    import_sample_statement = _later("demo.bank:import_sample")
    anonymise = _later("application.erasing:anonymise")
    check = _later("application.surveys:check")
    paid_ahead = _later("application.surveys:paid_ahead")

    def next_assembly_reference(self) -> str:
        """The reference of the next assembly to convene; raises ``NoAssembly``."""
        from secretariat.application.papers import next_assembly_reference

        return next_assembly_reference(self.meetings)

    def print_convocations(
        self, reference: str, target: Path, *, record: bool = False, progress: Progress | None = None
    ) -> PrintedConvocations:
        """Print the convocations of a meeting; give them to the outbox, to be posted, when ``record``."""
        from secretariat.application.papers import print_convocations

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
        """Print one card per active member, in the order of names."""
        draft = self.cards.draft(year=year)
        return self.cards.print_cards(draft, target, sheet=sheet, start_cell=start_cell, progress=progress)

    def print_minutes(self, reference: str, target: Path, progress: Progress | None = None) -> int:
        """Print the minutes of a meeting; the number of pages."""
        return self.register.print_minutes(self.meetings.find(reference), target, progress)

    def print_attendance_sheet(self, reference: str, target: Path, progress: Progress | None = None) -> int:
        """Print the sheet to sign at a meeting; the number of pages."""
        return self.writing.print_attendance_sheet(self.meetings.find(reference), target, progress)

    def backups(self) -> list[Backup]:
        """The backups of this file, newest first; none on a server, which has its own."""
        return self.copies.here()

    def backup_now(self) -> Backup | None:
        """Make a verified backup of the file, which is never thinned out; nothing on a server."""
        return self.copies.make(is_by_hand=True)

    def copy_to(self, target: Path) -> None:
        """Write a verified copy of the whole file elsewhere, for example on another medium.

        It replaces nothing but an earlier copy of the same association.
        """
        self.copies.copy_to(target)

    def close(self) -> None:
        """Make the backup that is due, and let go of the file."""
        if self._is_closed:
            return
        self._end_work()
        try:
            self.copies.make_if_due()
        finally:
            self.store.close()

    def let_go(self) -> None:
        """Close the file as it stands, without a backup."""
        self._end_work()
        self.store.close()

    def _end_work(self) -> None:
        """Wait for what is done in other threads."""
        self._is_closed = True
        for name in {"postman", "mail_reader", "search"} & vars(self).keys():
            getattr(self, name).end()
        self.store.end_steps()
