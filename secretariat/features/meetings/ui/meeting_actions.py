"""Run the user actions on one meeting: agenda, convocations, attachments, printing and closing."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cached_property, partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import _, for_document
from secretariat.core.locale_formatting import format_date, format_time
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.routes import YearReportRoute
from secretariat.core.text_normalization import name_key
from secretariat.db.attachments import read_attachment_file
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.meetings.commands import SaveAgendaItem, SaveDocument
from secretariat.features.meetings.planning.commands import AcceptAgendaSuggestions
from secretariat.features.meetings.routes import DecisionsRoute, MeetingStep, MinuteBookRoute, SendConvocationRoute
from secretariat.features.meetings.rows import AgendaRow, DocumentRow, MeetingDetail
from secretariat.features.meetings.rules.states import (
    ENDED_MEETING_STATES,
    LOCKED_MINUTES,
    AssemblyPart,
    MeetingState,
    MinutesState,
    awaits_closing,
)
from secretariat.features.meetings.ui.meeting_overview import MeetingView
from secretariat.features.meetings.ui.print_dialogs import MeetingPrintActions
from secretariat.features.meetings.ui.resolution_editor import ResolutionEditor
from secretariat.features.meetings.ui.shared.hookspecs import (
    MEETING_TOOLS,
    MeetingTool,
    MeetingToolRequest,
    find_meeting_tool,
)
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.features.meetings.voting.rows import ResolutionRow
from secretariat.ui.actions import act
from secretariat.ui.open_external import open_file, write_temporary_copy
from secretariat.ui.page_base import Page
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.save_file import get_pdf_file_types, notify_file_saved, save_word_document, write_file
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu

_BEFORE_MINUTES = (MeetingState.DRAFT, MeetingState.CONVENED, MeetingState.CLOSED)


class MeetingAttachmentActions:
    """Attach, open and remove the documents of the meeting shown, in the background."""

    def __init__(self, page: Page, view: MeetingView) -> None:
        self._page = page
        self._view = view
        self._context = page.context
        self._app = page.context.opened

    @needs(Permission.SECRETARIAT)
    def remove_document(self, document: DocumentRow) -> None:
        act(
            self._context,
            lambda _progress: self._app.meetings.remove_document(document.id, document.version),
            owner=self._page,
        )

    @needs(Permission.SECRETARIAT)
    def add(self) -> None:
        """Ask for a file and attach it to the meeting."""
        if (path := self._choose_file()) is not None:
            self.attach_new(path)

    @needs(Permission.SECRETARIAT)
    def attach(self, document: DocumentRow) -> None:
        """Ask for a file and attach it to an existing document of the meeting."""
        if (path := self._choose_file()) is not None:
            self._attach(path, document.title, document)

    def _choose_file(self) -> Path | None:
        return self._context.ask_open(self._page, _("Attach a file"), [(_("All files"), "*")])

    @needs(Permission.SECRETARIAT)
    def attach_new(self, path: Path) -> None:
        """Attach a file to the expected document of the same name, or else as a new document."""
        detail = self._view.detail
        documents = detail.documents if detail is not None else ()
        expected = [document for document in documents if not document.digest]
        file_key = name_key(path.stem.replace("_", " "))
        matching = next((document for document in expected if name_key(document.title) == file_key), None)
        self._attach(path, matching.title if matching else path.stem, matching)

    def _attach(self, path: Path, title: str, document: DocumentRow | None) -> None:
        detail = self._view.detail
        if detail is None:
            return

        def work(progress: Progress) -> Any:
            media_type = guess_media_type(path.name)
            return self._app.meetings.save_document(
                SaveDocument(
                    meeting_id=detail.id,
                    title=title,
                    content=read_attachment_file(path, progress),
                    file_name=path.name,
                    media_type=media_type,
                    document_id=document.id if document else None,
                    version=document.version if document else None,
                )
            )

        act(self._context, work, owner=self._page)

    def open_document(self, document: DocumentRow) -> None:
        """Open a temporary copy of an attached file in its default application."""

        def work(_progress: Progress) -> Path:
            content = self._app.meetings.document_content(document.digest or "")
            return write_temporary_copy(document.file_name or document.title, content)

        act(self._context, work, on_done=partial(open_file, self._context), owner=self._page)


class MeetingActions(QObject):
    """Run the actions of the meetings page in the background and report them in the notice bar."""

    step_requested = Signal(str)
    create_requested = Signal()
    edit_requested = Signal()
    minutes_kind_changed = Signal(int)
    meeting_added = Signal(int)

    def __init__(self, page: Page, view: MeetingView) -> None:
        super().__init__(page)
        self._page = page
        self._view = view
        self._context = page.context
        self._app = page.context.opened
        self.print_actions = MeetingPrintActions(page.context, page)
        self.files = MeetingAttachmentActions(page, view)

        view.documents.add_requested.connect(self.files.add)
        view.documents.attach_requested.connect(self.files.attach)
        view.documents.open_requested.connect(self.files.open_document)
        view.documents.remove_requested.connect(self.files.remove_document)
        view.documents.dropped.connect(self.files.attach_new)
        view.quorum.tool_requested.connect(lambda: self.open_step_tool(MeetingStep.ROLL))
        view.rules.tool_requested.connect(lambda: self.open_step_tool(MeetingStep.ROLL))
        view.agenda.items.resolution_requested.connect(self.edit_resolution)
        view.agenda.items.election_requested.connect(self.edit_election)
        view.agenda.items.part_requested.connect(self.set_part)
        view.agenda.items.report_requested.connect(self.open_report)
        view.documents.report_requested.connect(self.open_report)
        view.earlier_statutes_requested.connect(self._apply_statutes_since_always)

    @needs(Permission.SECRETARIAT)
    def _apply_statutes_since_always(self) -> None:
        act(self._context, lambda _progress: self._app.statutes.apply_since_always(), owner=self._page)

    @cached_property
    def resolution_editor(self) -> ResolutionEditor:
        """Return the resolution editor shown beside the meeting, creating it on first use."""
        editor = ResolutionEditor(self._context.drafts)
        editor.recorded.connect(self._save_resolution)
        editor.closed.connect(lambda: self._view.show_side(None))
        return editor

    @property
    def _detail(self) -> MeetingDetail | None:
        return self._view.detail

    # Agenda

    @needs(Permission.SECRETARIAT)
    def move_item(self, item_id: int, position: int) -> None:
        self._run_action(lambda: self._app.meetings.move_agenda_item(item_id, position))

    @needs(Permission.SECRETARIAT)
    def remove_item(self, item: AgendaRow) -> None:
        self._run_action(lambda: self._app.meetings.remove_agenda_item(item.id, item.version))

    @needs(Permission.SECRETARIAT)
    def add_suggested_items(self, keys: tuple[str, ...]) -> None:
        """Add to the agenda the given items left over from earlier meetings."""
        detail = self._detail
        if detail is not None:
            self._run_action(
                lambda: self._app.planning.accept_suggestions(AcceptAgendaSuggestions(meeting_id=detail.id, keys=keys))
            )

    def open_report(self) -> None:
        """Go to the annual report presented at this meeting."""
        self._context.go_to(YearReportRoute(meeting_id=self._detail.id if self._detail else None))

    def set_part(self, item: AgendaRow, part: AssemblyPart) -> None:
        """Move an agenda item to the ordinary or extraordinary part of a mixed assembly."""
        detail = self._detail
        if detail is not None:
            command = SaveAgendaItem(
                meeting_id=detail.id,
                item_id=item.id,
                version=item.version,
                title=item.title,
                details=item.details,
                presenter=item.presenter,
                ballot=item.ballot,
                majority=item.majority,
                part=part,
            )
            self._run_action(lambda: self._app.meetings.save_agenda_item(command))

    @needs(Permission.SECRETARIAT)
    def edit_resolution(self, item: AgendaRow) -> None:
        """Open the editor for an agenda item's resolution in the right column."""
        detail = self._detail
        if detail is None:
            return

        def show(resolutions: tuple[ResolutionRow, ...]) -> None:
            existing = next((resolution for resolution in resolutions if resolution.agenda_item_id == item.id), None)
            self._view.show_side(self.resolution_editor)
            self.resolution_editor.open_resolution(detail, item, existing)

        act(self._context, lambda _p: self._app.voting.resolutions(detail.id), on_done=show, owner=self._page)

    @needs(Permission.SECRETARIAT)
    def edit_election(self, item: AgendaRow) -> None:
        """Open the dialog for the seats and candidates of an agenda item's election."""
        from secretariat.features.meetings.ui.election_setup_dialog import ElectionSetupDialog

        if self._detail is not None:
            dialog = ElectionSetupDialog(self._context, self._page, self._detail, item)
            dialog.open()

    def _save_resolution(self, command: SaveResolution) -> None:
        self.resolution_editor.execute_command(self._context, command, self._app.voting.save_resolution)

    # Tools of optional features

    def find_tool(self, step: MeetingStep) -> MeetingTool | None:
        """Return the tool that an optional feature offers for a step of the meeting shown, or None."""
        return find_meeting_tool(self._context.features, step, self._detail) if self._detail is not None else None

    def open_step_tool(self, step: MeetingStep) -> None:
        """Open the tool for a step of the meeting shown, if there is one."""
        if (tool := self.find_tool(step)) is not None:
            self.open_tool(tool)

    def open_tool(self, tool: MeetingTool, files: Sequence[Path] = ()) -> None:
        """Open a tool for the meeting shown."""
        if (detail := self._detail) is not None:
            is_ahead = detail.held_on > detail.today
            tool.open(self._page, MeetingToolRequest(meeting_id=detail.id, is_ahead=is_ahead, files=files))

    def open_tool_for_nearest_meeting(self, tool: MeetingTool) -> None:
        """Open a tool for the meeting shown if it applies to it, or else for the next assembly."""
        if self._detail is not None and tool.applies_to(self._detail):
            self.open_tool(tool)
            return
        meetings = self._app.meetings
        act(
            self._context,
            lambda _progress: meetings.find(meetings.next_assembly_reference()),
            on_done=lambda meeting_id: tool.open(self._page, MeetingToolRequest(meeting_id=meeting_id, is_ahead=True)),
            owner=self._page,
        )

    # The meeting as a whole

    def build_menu(self) -> QMenu:
        """Build the menu of all actions available for the meeting shown."""
        detail = self._detail
        menu = PlainMenu(self._page)
        if detail is None:
            menu.addAction(_("New meeting"), self.create_requested.emit, needs=Permission.SECRETARIAT)
            return menu

        is_over = detail.state in ENDED_MEETING_STATES
        edit = menu.addAction(_("Edit the meeting"), self.edit_requested.emit, needs=Permission.SECRETARIAT)
        edit.setVisible(not is_over)
        self._add_step_entries(menu.add_group(_("Steps")), detail)
        convocations = menu.add_group(_("Convocations"))
        self._add_sending_entries(convocations, detail)

        menu.addSeparator()
        if not is_over and not awaits_closing(detail.state, detail.minutes_state):
            self._add_ending_entries(menu, detail)
        if detail.state is MeetingState.DRAFT:
            menu.addAction(_("Delete the meeting"), self.remove_meeting)

        menu.addSeparator()
        menu.addAction(_("Add the deadlines to my calendar…"), self.export_calendar)
        second = self._view.plan.second if self._view.plan is not None else None
        if second is not None and second.meeting_id is None:
            convocations.addAction(_("Call a second meeting…"), self.call_second_meeting)
        return menu

    def _add_step_entries(self, menu: PlainMenu, detail: MeetingDetail) -> None:
        has_formal_roll = detail.roll_frozen_at is not None and not detail.has_short_minutes
        if has_formal_roll or not detail.is_informal:
            menu.addAction(_("Electoral roll"), lambda: self.step_requested.emit(MeetingStep.ROLL))
        menu.addAction(_("Attendance"), lambda: self.step_requested.emit(MeetingStep.ATTEND))
        for tool in MEETING_TOOLS.enabled(self._context.features):
            if tool.applies_to(detail):
                menu.addAction(_(tool.title), partial(self.open_tool, tool))

        minutes_label = _("Meeting notes") if detail.has_short_minutes else _("Minutes")
        menu.addAction(minutes_label, lambda: self.step_requested.emit(MeetingStep.MINUTES))
        awaits_minutes = detail.minutes_state is MinutesState.NONE and detail.state in _BEFORE_MINUTES
        if detail.kind not in ASSEMBLIES and awaits_minutes:
            other_label = _("Write formal minutes") if detail.has_short_minutes else _("Write simple meeting notes")
            menu.addAction(other_label, partial(self._choose_minutes_kind, detail))
        menu.addAction(_("Decisions of the meeting"), lambda: self.step_requested.emit(MeetingStep.DECISIONS))

    def _add_sending_entries(self, menu: PlainMenu, detail: MeetingDetail) -> None:
        self._add_mailings_menu(menu, detail)
        if detail.to_send_count:
            menu.addAction(_("Mark the convocations as sent…"), lambda: self.step_requested.emit(MeetingStep.CONVENE))
        elif detail.state is MeetingState.DRAFT and detail.convened_on is None:
            menu.addAction(_("Mark as already convened…"), self.record_convened)
        elif detail.convened_on and not detail.issued_count and detail.minutes_state not in LOCKED_MINUTES:
            menu.addAction(_("Correct the convocation date…"), self.record_convened)
        elif detail.state is MeetingState.CONVENED and detail.issued_count:
            menu.addAction(_("Send a corrected convocation…"), self.compose_corrected_convocation)

    def _add_ending_entries(self, menu: PlainMenu, detail: MeetingDetail) -> None:
        held = menu.addAction(
            _("Mark as held"), lambda: self.end_meeting(MeetingState.CLOSED), needs=Permission.SECRETARIAT
        )
        failed = menu.addAction(
            _("Record that the quorum was not reached"),
            lambda: self.end_meeting(MeetingState.QUORUM_FAILED),
            needs=Permission.SECRETARIAT,
        )
        held.setVisible(detail.held_on <= detail.today)
        failed.setVisible(held.isVisible() and detail.shows_quorum)

        menu.addAction(
            _("Cancel the meeting"), lambda: self.end_meeting(MeetingState.CANCELLED), needs=Permission.SECRETARIAT
        )

    @needs(Permission.SECRETARIAT)
    def _choose_minutes_kind(self, detail: MeetingDetail) -> None:
        service = self._context.opened.short_minutes
        act(
            self._context,
            lambda _progress: service.choose_formal(detail.id, is_formal=detail.has_short_minutes),
            on_done=lambda _result: self.minutes_kind_changed.emit(detail.id),
            owner=self,
        )

    def open_menu(self, anchor: QWidget) -> None:
        """Open the menu of meeting actions below ``anchor``."""
        self.build_menu().popup(anchor.mapToGlobal(anchor.rect().bottomLeft()))

    def open_documents_menu(self, anchor: QWidget) -> None:
        """Open the menu of the meeting's printable and attached documents below ``anchor``."""
        menu = PlainMenu(self._page)
        self._add_convocations_entry(menu)
        menu.addAction(_("Attendance sheet…"), self.print_attendance)
        menu.addAction(_("Minutes as PDF…"), self.print_minutes)

        others = PlainMenu(menu)
        others.setTitle(_("Other documents"))
        menu.addMenu(others)
        others.addAction(_("Minutes for Word…"), self.export_minutes_to_word)
        if self._detail is not None:
            self.print_actions.populate_menu(others, self._detail)
            others.addSeparator()
            for document in self._detail.documents:
                if document.digest:
                    others.addAction(document.title, partial(self.files.open_document, document))

        others.addSeparator()
        others.addAction(_("Register of minutes"), partial(self._context.go_to, MinuteBookRoute()))
        others.addAction(_("All decisions"), partial(self._context.go_to, DecisionsRoute()))
        menu.popup(anchor.mapToGlobal(anchor.rect().bottomLeft()))

    @needs(Permission.SECRETARIAT)
    def record_convened(self) -> None:
        """Ask when and how the meeting shown was convened outside the program."""
        from secretariat.features.meetings.ui.minutes.fact_dialogs import open_convocation_dialog

        if self._detail is not None:
            open_convocation_dialog(self._context, self._page, self._detail)

    @needs(Permission.SECRETARIAT)
    def end_meeting(self, state: MeetingState) -> None:
        """End the meeting shown as held, cancelled or lacking a quorum, according to ``state``."""
        detail = self._detail
        if detail is not None:
            self._run_action(lambda: self._app.meetings.end_meeting(detail.id, state, detail.version))

    @needs(Permission.SECRETARIAT)
    def remove_meeting(self) -> None:
        detail = self._detail
        if detail is not None:
            self._run_action(lambda: self._app.meetings.remove_meeting(detail.id, detail.version))

    @needs(Permission.SECRETARIAT)
    def compose_corrected_convocation(self) -> None:
        """Open the composer to send a corrected convocation to everybody already convened.

        This is the only way to put an item added since on everybody's agenda (AG-10).
        """
        if self._detail is not None:
            self._context.go_to(SendConvocationRoute(self._detail.id, is_erratum=True))

    def _add_convocations_entry(self, menu: PlainMenu) -> None:
        """Offer the composer until the meeting begins, and afterwards the letters that were sent, if any."""
        detail = self._detail
        if detail is None:
            return

        if detail.state in (MeetingState.DRAFT, MeetingState.CONVENED) and not detail.is_past:
            menu.addAction(_("Convocations…"), self.compose_convocations)
        elif len(detail.mailings) == 1:
            menu.addAction(_("Convocations…"), partial(self._context.go_to, MailingRoute(detail.mailings[0].id)))
        else:
            self._add_mailings_menu(menu, detail)

    def _add_mailings_menu(self, menu: PlainMenu, detail: MeetingDetail) -> None:
        """Add a submenu that opens each mailing of convocations in the outbox."""
        if not detail.mailings:
            return
        submenu = PlainMenu(menu)
        submenu.setTitle(_("Convocations sent"))
        menu.addMenu(submenu)
        for mailing in detail.mailings:
            created_at = self._context.to_local_time(mailing.created_at)
            text = _("{date} at {time}", date=format_date(created_at.date()), time=format_time(created_at.time()))
            if mailing.is_erratum:
                text = _("{date} (corrected convocation)", date=text)
            submenu.addAction(text, partial(self._context.go_to, MailingRoute(mailing.id)))

    @needs(Permission.SECRETARIAT)
    def compose_convocations(self) -> None:
        """Open the composer for the convocations of the meeting shown."""
        if (detail := self._detail) is not None:
            self._context.go_to(SendConvocationRoute(detail.id))

    @needs(Permission.SECRETARIAT)
    def call_second_meeting(self) -> None:
        """Open the dialog that schedules a second meeting after a failed quorum."""
        from secretariat.features.meetings.ui.meeting_forms import SecondMeetingDialog

        detail = self._detail
        plan = self._view.plan
        if detail is None or plan is None or plan.second is None:
            return
        dialog = SecondMeetingDialog(self._context, self._page, detail, plan.second, self.meeting_added.emit)
        dialog.open()

    def export_calendar(self) -> None:
        """Export the meeting and its deadlines to an iCalendar file chosen by the user."""
        detail = self._detail
        if detail is None:
            return

        name = for_document(_("Deadlines")) + f" {detail.reference}.ics"
        target = self._context.ask_save(
            self._page, _("Add the deadlines to my calendar"), name, ((_("Calendar"), "*.ics"),)
        )
        if target is not None:
            write_file(
                self._context,
                target,
                lambda _progress: self._app.planning.export_calendar(target, [detail.id]),
                title=_("Deadlines"),
                format_message=lambda _count: _("“{name}” saved", name=target.name),
                owner=self._page,
            )

    # Printing

    def print_attendance(self) -> None:
        """Open a print preview of the attendance sheet."""
        detail = self._detail
        if detail is None:
            return
        app = self._app

        def work(target: Path, progress: Progress) -> None:
            app.minutes.print_attendance_sheet(detail.id, target, progress)

        name = _("Attendance sheet {reference}", reference=detail.reference)
        preview_print(
            self._context,
            self._page,
            work,
            title=name,
            file_name=f"{detail.today.isoformat()} {for_document(name)}.pdf",
            progress_title=_("Attendance sheet"),
        )

    def print_minutes(self) -> None:
        """Save the minutes to a PDF file chosen by the user."""
        detail = self._detail
        if detail is None:
            return
        target = self._choose_pdf_path(_("Minutes {reference}", reference=detail.reference))
        if target is None:
            return

        def work(progress: Progress) -> Path:
            self._app.minute_book.print_minutes(detail.id, target, progress)
            return target

        act(self._context, work, on_done=self._on_saved, owner=self._page, title=_("Minutes"))

    def export_minutes_to_word(self) -> None:
        """Save the minutes to a Word document chosen by the user."""
        if (detail := self._detail) is not None:
            name = _("Minutes {reference}", reference=detail.reference)
            book = self._app.minute_book
            save_word_document(self._context, self._page, name, lambda path: book.export_minutes_docx(detail.id, path))

    def _choose_pdf_path(self, name: str) -> Path | None:
        detail = self._detail
        day = detail.today.isoformat() if detail is not None else ""
        return self._context.ask_save(self._page, name, f"{day} {for_document(name)}.pdf", get_pdf_file_types())

    def _on_saved(self, target: Path) -> None:
        notify_file_saved(self._context, self._page, _("“{name}” saved", name=target.name), target)

    def _run_action(self, work: Callable[[], Any]) -> None:
        act(self._context, lambda _progress: work(), owner=self._page)
