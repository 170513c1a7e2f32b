"""Build the menus of a meeting."""

from __future__ import annotations

from functools import partial

from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_time
from secretariat.core.roles import Permission
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.meetings.routes import MeetingStep, MinuteBookRoute
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.states import (
    ENDED_MEETING_STATES,
    MeetingState,
    MinutesState,
)
from secretariat.features.meetings.ui.meeting_actions import MeetingActions
from secretariat.features.meetings.ui.meeting_overview import MeetingView
from secretariat.features.meetings.ui.shared.hookspecs import (
    MEETING_TOOLS,
)
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu


class MeetingMenus:
    """Build the menus of the meeting shown: its actions, and its documents."""

    def __init__(self, page: Page, view: MeetingView, actions: MeetingActions) -> None:
        self._page = page
        self._view = view
        self._actions = actions
        self._context = page.context

    def open_menu(self, anchor: QWidget) -> None:
        """Open the menu of meeting actions below ``anchor``."""
        self.build_menu().popup(anchor.mapToGlobal(anchor.rect().bottomLeft()))

    def build_menu(self) -> QMenu:
        """Build the menu of all actions available for the meeting shown."""
        detail = self._view.detail
        menu = PlainMenu(self._page)
        if detail is None:
            menu.addAction(_("New meeting"), self._actions.create_requested.emit, needs=Permission.SECRETARIAT)
            return menu

        is_over = detail.state in ENDED_MEETING_STATES
        edit = menu.addAction(_("Edit the meeting"), self._actions.edit_requested.emit, needs=Permission.SECRETARIAT)
        edit.setVisible(not is_over)
        self._add_step_entries(menu.add_group(_("Steps")), detail)
        convocations = menu.add_group(_("Convocations"))
        self._add_sending_entries(convocations, detail)

        menu.addSeparator()
        if not is_over:
            self._add_ending_entries(menu, detail)
        if detail.state is MeetingState.CANCELLED:
            menu.addAction(_("Restore the meeting"), self._actions.restore_meeting)
        if detail.state is MeetingState.DRAFT:
            menu.addAction(_("Delete the meeting"), self._actions.remove_meeting)

        menu.addSeparator()
        menu.addAction(_("Add the deadlines to my calendar…"), self._actions.export_calendar)
        second = self._view.plan.second if self._view.plan is not None else None
        if second is not None and second.meeting_id is None:
            convocations.addAction(_("Call a second meeting…"), self._actions.call_second_meeting)
        return menu

    def _add_step_entries(self, menu: PlainMenu, detail: MeetingDetail) -> None:
        if detail.roll_frozen_at is not None or not detail.is_informal:
            menu.addAction(_("Electoral roll"), lambda: self._actions.step_requested.emit(MeetingStep.ROLL))
        menu.addAction(_("Attendance"), lambda: self._actions.step_requested.emit(MeetingStep.ATTEND))
        for tool in MEETING_TOOLS.enabled(self._context.features):
            if tool.applies_to(detail):
                menu.addAction(_(tool.title), partial(self._actions.open_tool, tool))

        menu.addAction(_(detail.minutes_kind.label), lambda: self._actions.step_requested.emit(MeetingStep.MINUTES))

    def _add_sending_entries(self, menu: PlainMenu, detail: MeetingDetail) -> None:
        self._add_mailings_menu(menu, detail)
        if detail.to_send_count:
            return
        if detail.state is MeetingState.DRAFT and detail.convened_on is None:
            menu.addAction(_("Mark as already convened…"), self._actions.record_convened)
        elif detail.convened_on and not detail.issued_count and detail.minutes_state is not MinutesState.SEALED:
            menu.addAction(_("Correct the convocation date…"), self._actions.record_convened)
        elif detail.state is MeetingState.CONVENED and detail.issued_count:
            menu.addAction(_("Send a corrected convocation…"), self._actions.compose_corrected_convocation)

    def _add_ending_entries(self, menu: PlainMenu, detail: MeetingDetail) -> None:
        held = menu.addAction(
            _("Mark as held"), lambda: self._actions.end_meeting(MeetingState.CLOSED), needs=Permission.SECRETARIAT
        )
        failed = menu.addAction(
            _("Record that the quorum was not reached"),
            lambda: self._actions.end_meeting(MeetingState.QUORUM_FAILED),
            needs=Permission.SECRETARIAT,
        )
        held.setVisible(detail.held_on <= detail.today)
        failed.setVisible(held.isVisible() and detail.shows_quorum and not detail.has_results)

        menu.addAction(
            _("Cancel the meeting"),
            lambda: self._actions.end_meeting(MeetingState.CANCELLED),
            needs=Permission.SECRETARIAT,
        )

    def open_documents_menu(self, anchor: QWidget) -> None:
        """Open the menu of the meeting's printable and attached documents below ``anchor``."""
        menu = PlainMenu(self._page)
        self._add_convocations_entry(menu)
        menu.addAction(_("Attendance sheet…"), self._actions.print_attendance)
        menu.addAction(_("Minutes as PDF…"), self._actions.print_minutes)

        others = PlainMenu(menu)
        others.setTitle(_("Other documents"))
        menu.addMenu(others)
        if self._view.can_quote_minutes:
            others.addAction(_("Minutes for Word…"), self._actions.export_minutes_to_word)
        if self._view.detail is not None:
            self._actions.print_actions.populate_menu(
                others, self._view.detail, with_extract=self._view.can_quote_minutes
            )
            others.addSeparator()
            for document in self._view.detail.documents:
                if document.digest:
                    others.addAction(document.title, partial(self._actions.files.open_document, document))

        others.addSeparator()
        others.addAction(_("Register of minutes"), partial(self._context.go_to, MinuteBookRoute()))
        menu.popup(anchor.mapToGlobal(anchor.rect().bottomLeft()))

    def _add_convocations_entry(self, menu: PlainMenu) -> None:
        """Offer the composer until the meeting begins, and afterwards the letters that were sent, if any."""
        detail = self._view.detail
        if detail is None:
            return

        if detail.state in (MeetingState.DRAFT, MeetingState.CONVENED) and not detail.is_past:
            menu.addAction(_("Convocations…"), self._actions.compose_convocations)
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
