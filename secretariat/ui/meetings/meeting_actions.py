"""What is done about one meeting: its agenda, its convocations, its documents and papers, its ends."""

from __future__ import annotations

import mimetypes
from collections.abc import Callable, Sequence
from functools import cached_property, partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from PySide6.QtWidgets import QMenu, QWidget

from secretariat.association.rules import ASSEMBLIES
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.leftovers import passing, passing_folder
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.base.text import bare
from secretariat.directory.places import Convening, MeetingStep, YearReport
from secretariat.documents.target import fault
from secretariat.meetings.commands import SaveAgendaItem, SaveDocument
from secretariat.meetings.preparing.commands import TakeOffers
from secretariat.meetings.rows import AgendaRow, DocumentRow, MeetingSheet
from secretariat.meetings.rules import MeetingState, Part, awaits_closing
from secretariat.meetings.voting.commands import SaveResolution
from secretariat.meetings.voting.rows import ResolutionRow
from secretariat.meetings.voting.rules.electorate import ways_in_advance
from secretariat.store.attachments import read_attached
from secretariat.ui.act import act
from secretariat.ui.handing import open_file
from secretariat.ui.meetings.meeting_papers import MeetingPapers
from secretariat.ui.meetings.resolution_editor import ResolutionEditor
from secretariat.ui.online.opening import open_desk
from secretariat.ui.printing import preview_print
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.written import pdf_kinds, say_written, write_file

if TYPE_CHECKING:
    from secretariat.ui.meetings.page import MeetingsPage


class MeetingFiles:
    """The actions on the documents of the meeting shown; each runs away from the window."""

    def __init__(self, page: MeetingsPage) -> None:
        self._page, self._context, self._app = page, page.context, page.app

    def remove_document(self, document: DocumentRow) -> None:
        act(
            self._context,
            lambda _progress: self._app.meetings.remove_document(document.id, document.version),
            owner=self._page,
        )

    def add(self) -> None:
        """Choose the file of a new document."""
        if (path := self._ask()) is not None:
            self.attach_new(path)

    def attach(self, document: DocumentRow) -> None:
        """Choose the file of a document."""
        if (path := self._ask()) is not None:
            self._attach(path, document.title, document)

    def _ask(self) -> Path | None:
        return self._context.ask_open(self._page, _("Attach a file"), [(_("All files"), "*")])

    def attach_new(self, path: Path) -> None:
        """Attach a file under its own name; to the document that was expected under that name, if there is one."""
        sheet = self._page.view.sheet
        expected = (each for each in sheet.documents if not each.digest) if sheet is not None else ()
        found = next((each for each in expected if bare(each.title) == bare(path.stem.replace("_", " "))), None)
        self._attach(path, found.title if found else path.stem, found)

    def _attach(self, path: Path, title: str, document: DocumentRow | None) -> None:
        sheet = self._page.view.sheet
        if sheet is None:
            return

        def work(progress: Progress) -> Any:
            media_type = mimetypes.guess_type(path.name)[0] or "application/octet-stream"
            return self._app.meetings.save_document(
                SaveDocument(
                    meeting_id=sheet.id,
                    title=title,
                    content=read_attached(path, progress),
                    file_name=path.name,
                    media_type=media_type,
                    document_id=document.id if document else None,
                    version=document.version if document else None,
                )
            )

        act(self._context, work, owner=self._page)

    def open_document(self, document: DocumentRow) -> None:
        """Open an attached file in its own program, from a copy."""

        def work(_progress: Progress) -> Path:
            folder = passing_folder("documents")
            copy = passing(folder / safe_file_name(document.file_name or document.title))
            content = self._app.meetings.document_content(document.digest or "")
            try:
                copy.write_bytes(content)
            except OSError as error:
                raise fault(error, copy.name, folder=str(folder)) from error
            return copy

        act(self._context, work, on_done=partial(open_file, self._context), owner=self._page)


class MeetingActions:
    """The actions of the page; each runs away from the window and tells the notice bar."""

    def __init__(self, page: MeetingsPage) -> None:
        self._page = page
        self._context = page.context
        self._app = page.app
        self.papers = MeetingPapers(page.context, page)
        self.files = MeetingFiles(page)
        page.view.documents.add_asked.connect(self.files.add)
        page.view.documents.attach_asked.connect(self.files.attach)
        page.view.documents.open_asked.connect(self.files.open_document)
        page.view.documents.remove_asked.connect(self.files.remove_document)
        page.view.documents.dropped.connect(self.files.attach_new)
        page.view.quorum.ties_asked.connect(self.show_ties)
        page.view.agenda.items.resolution_asked.connect(self.edit_resolution)
        page.view.agenda.items.election_asked.connect(self.edit_election)
        page.view.agenda.items.part_asked.connect(self.set_part)
        page.view.agenda.items.report_asked.connect(self.open_report)
        page.view.documents.report_asked.connect(self.open_report)

    @cached_property
    def resolution_editor(self) -> ResolutionEditor:
        """The form of a resolution, beside its meeting."""
        made = ResolutionEditor(self._context.drafts)
        made.recorded.connect(self._save_resolution)
        made.closed.connect(lambda: self._page.view.show_side(None))
        return made

    @property
    def _sheet(self) -> MeetingSheet | None:
        return self._page.view.sheet

    # Agenda

    def move_item(self, item_id: int, position: int) -> None:
        self._do(lambda: self._app.meetings.move_agenda_item(item_id, position))

    def remove_item(self, item: AgendaRow) -> None:
        self._do(lambda: self._app.meetings.remove_agenda_item(item.id, item.version))

    def take_offers(self, keys: tuple[str, ...]) -> None:
        """Put what earlier meetings left on the agenda."""
        sheet = self._sheet
        if sheet is not None:
            self._do(lambda: self._app.preparing.take_offers(TakeOffers(meeting_id=sheet.id, keys=keys)))

    def open_report(self) -> None:
        """Go to the report of the year that this meeting hears about."""
        self._context.go_to(YearReport(meeting_id=self._sheet.id if self._sheet else None))

    def set_part(self, item: AgendaRow, part: Part) -> None:
        """Put an item into the other part of a mixed assembly."""
        sheet = self._sheet
        if sheet is not None:
            command = SaveAgendaItem(
                meeting_id=sheet.id,
                item_id=item.id,
                version=item.version,
                title=item.title,
                details=item.details,
                presenter=item.presenter,
                ballot=item.ballot,
                majority=item.majority,
                part=part,
            )
            self._do(lambda: self._app.meetings.save_agenda_item(command))

    def edit_resolution(self, item: AgendaRow) -> None:
        """Type the resolution of an item in the right column."""
        sheet = self._sheet
        if sheet is None:
            return

        def show(resolutions: tuple[ResolutionRow, ...]) -> None:
            found = next((each for each in resolutions if each.agenda_item_id == item.id), None)
            self._page.view.show_side(self.resolution_editor)
            self.resolution_editor.open_resolution(sheet, item, found)

        act(self._context, lambda _p: self._app.voting.resolutions(sheet.id), on_done=show, owner=self._page)

    def edit_election(self, item: AgendaRow) -> None:
        """Say how many seats are filled and who stands."""
        from secretariat.ui.meetings.candidates import CandidatesDialog

        if self._sheet is not None:
            dialog = CandidatesDialog(self._context, self._page, self._sheet, item)
            dialog.open()

    def _save_resolution(self, command: SaveResolution) -> None:
        self.resolution_editor.carry_out(self._context, command, self._app.voting.save_resolution)

    def _open_from_menu(self, document: DocumentRow, _checked: bool = False) -> None:
        self.files.open_document(document)

    # The meeting as a whole

    def show_ties(self) -> None:
        """The confidential page of the assembly shown; from another meeting, that of the next assembly."""
        from secretariat.ui.meetings.ties import TiesDialog

        if (sheet := self._sheet) is not None and sheet.kind in ASSEMBLIES:
            TiesDialog(self._page, sheet.id).open()
        else:
            self._on_next_assembly(lambda meeting_id: TiesDialog(self._page, meeting_id).open())

    def _on_next_assembly(self, call: Callable[[int], object]) -> None:
        app = self._app
        act(self._context, lambda _p: app.meetings.find(app.next_assembly_reference()), owner=self._page, on_done=call)

    def menu(self) -> QMenu:
        """All that may be done about the meeting shown."""
        page, sheet = self._page, self._sheet
        menu = PlainMenu(page)
        if sheet is None:
            menu.addAction(_("New meeting"), page.new_record)
            return menu
        is_over = sheet.state in (MeetingState.CLOSED, MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)
        menu.addAction(_("Edit the meeting"), page.edit_record).setEnabled(not is_over)
        menu.addAction(_("Electoral roll"), lambda: page.go(MeetingStep.ROLL))
        if sheet.kind in ASSEMBLIES:
            menu.addAction(_("Ties between voters"), self.show_ties)
        menu.addAction(_("Register of convocations"), lambda: page.go(MeetingStep.REGISTER))
        menu.addAction(_("Attendance"), lambda: page.go(MeetingStep.ATTEND))
        if self.takes_online():
            menu.addAction(_("Online vote…"), lambda: self.open_online())
        menu.addAction(_("Minutes"), lambda: page.go(MeetingStep.MINUTES))
        menu.addAction(_("Decisions of the meeting"), lambda: page.go(MeetingStep.DECISIONS))
        menu.addAction(_("Follow up a decision…"), lambda: page.go(MeetingStep.FOLLOW))
        menu.addSeparator()
        if sheet.to_send_count:
            menu.addAction(_("Note the sending of the convocations…"), lambda: page.go(MeetingStep.REGISTER))
        elif sheet.state is MeetingState.DRAFT:
            menu.addAction(_("Record as convened"), self.record_convened)
        elif sheet.state is MeetingState.CONVENED and sheet.issued_count:
            menu.addAction(_("Send everybody a corrected convocation…"), self.correct_all)
        if not is_over and not awaits_closing(sheet.state, sheet.minutes_state):
            held = menu.addAction(_("Record as held"), lambda: self.end(MeetingState.CLOSED))
            failed = menu.addAction(_("Record that the quorum failed"), lambda: self.end(MeetingState.QUORUM_FAILED))
            for action in (held, failed):
                action.setEnabled(sheet.held_on <= sheet.today)
            menu.addAction(_("Cancel the meeting"), lambda: self.end(MeetingState.CANCELLED))
        if sheet.state is MeetingState.DRAFT:
            menu.addAction(_("Remove the meeting"), self.remove)
        menu.addSeparator()
        menu.addAction(_("Planning to my calendar…"), self.export_calendar)
        second = page.view.plan.second if page.view.plan is not None else None
        if second is not None and second.meeting_id is None:
            menu.addAction(_("Call a second meeting…"), self.call_second)
        return menu

    def takes_online(self) -> bool:
        """Whether votes of the meeting shown may come in a file."""
        sheet = self._sheet
        is_held = sheet is not None and sheet.state not in (MeetingState.CANCELLED, MeetingState.QUORUM_FAILED)
        return sheet is not None and is_held and bool(ways_in_advance(sheet.statutes))

    def find_online(self) -> None:
        """The desk of the meeting shown if it takes such votes, else that of the next assembly."""
        if self.takes_online():
            self.open_online()
        else:
            self._on_next_assembly(lambda meeting_id: open_desk(self._page, self._context, meeting_id, prepares=True))

    def open_online(self, files: Sequence[Path] = ()) -> None:
        """Open the desk of online votes: on the voters' file until the day of the meeting, then on the votes."""
        if (sheet := self._sheet) is not None:
            prepares = not files and sheet.held_on > sheet.today
            open_desk(self._page, self._page.context, sheet.id, files, prepares=prepares)

    def open_menu(self, at: QWidget) -> None:
        self.menu().popup(at.mapToGlobal(at.rect().bottomLeft()))

    def open_papers(self, at: QWidget) -> None:
        """The papers that the meeting gives."""
        menu = PlainMenu(self._page)
        menu.addAction(_("Convocations…"), self.convene)
        menu.addAction(_("Attendance sheet…"), self.print_attendance)
        menu.addAction(_("Minutes as PDF…"), self.print_minutes)
        if self._sheet is not None:
            self.papers.fill(menu, self._sheet)
        if self._sheet is not None and any(document.digest for document in self._sheet.documents):
            menu.addSeparator()
            for document in self._sheet.documents:
                if document.digest:
                    menu.addAction(document.title).triggered.connect(partial(self._open_from_menu, document))
        menu.popup(at.mapToGlobal(at.rect().bottomLeft()))

    def record_convened(self) -> None:
        sheet = self._sheet
        if sheet is not None:
            self._do(lambda: self._app.meetings.convene(sheet.id, sheet.version))

    def end(self, state: MeetingState) -> None:
        sheet = self._sheet
        if sheet is not None:
            self._do(lambda: self._app.meetings.end_meeting(sheet.id, state, sheet.version))

    def remove(self) -> None:
        sheet = self._sheet
        if sheet is not None:
            self._do(lambda: self._app.meetings.remove_meeting(sheet.id, sheet.version))

    def correct_all(self) -> None:
        """Convene everybody who was convened once more: only so is an item added since on the agenda of all (AG-10)."""
        if self._sheet is not None:
            self._context.go_to(Convening(self._sheet.id, is_erratum=True))

    def convene(self) -> None:
        """Write the convocations."""
        if self._sheet is not None:
            self._context.go_to(Convening(self._sheet.id))

    def call_second(self) -> None:
        """Ask when a meeting without a quorum is held again."""
        from secretariat.ui.meetings.second_call import SecondCallDialog

        sheet, plan = self._sheet, self._page.view.plan
        if sheet is None or plan is None or plan.second is None:
            return
        dialog = SecondCallDialog(self._context, self._page, sheet, plan.second, self._page.show_new)
        dialog.open()

    def export_calendar(self) -> None:
        """Write the meeting and its deadlines for a calendar program."""
        sheet = self._sheet
        if sheet is None:
            return
        name = _("Planning") + f" {sheet.reference}.ics"
        target = self._context.ask_save(self._page, _("Planning to my calendar"), name, ((_("Calendar"), "*.ics"),))
        if target is not None:
            write_file(
                self._context,
                target,
                lambda _progress: self._app.preparing.export_calendar(target, [sheet.id]),
                title=_("Planning"),
                said=lambda _count: _("“{name}” saved", name=target.name),
                owner=self._page,
            )

    # Papers

    def print_attendance(self) -> None:
        """Show the sheet to sign, to print or to keep."""
        sheet = self._sheet
        if sheet is None:
            return
        app = self._app

        def work(target: Path, progress: Progress) -> None:
            app.writing.print_attendance_sheet(sheet.id, target, progress)

        name = _("Attendance sheet {reference}", reference=sheet.reference)
        preview_print(
            self._context,
            self._page,
            work,
            title=name,
            file_name=f"{sheet.today.isoformat()} {name}.pdf",
            waiting=_("Attendance sheet"),
        )

    def print_minutes(self) -> None:
        """Save the minutes, and open them."""
        sheet = self._sheet
        if sheet is None:
            return
        target = self._ask_pdf(_("Minutes {reference}", reference=sheet.reference))
        if target is not None:

            def work(progress: Progress) -> Path:
                self._app.register.print_minutes(sheet.id, target, progress)
                return target

            act(self._context, work, on_done=self._saved, owner=self._page, title=_("Minutes"))

    def _ask_pdf(self, name: str) -> Path | None:
        sheet = self._sheet
        day = sheet.today.isoformat() if sheet is not None else ""
        return self._context.ask_save(self._page, name, f"{day} {name}.pdf", pdf_kinds())

    def _saved(self, target: Path) -> None:
        say_written(self._context, self._page, _("“{name}” saved", name=target.name), target)

    def _do(self, work: Callable[[], Any], on_refused: Callable[[Refusal], Any] | None = None) -> None:
        act(self._context, lambda _progress: work(), on_refused=on_refused, owner=self._page)
