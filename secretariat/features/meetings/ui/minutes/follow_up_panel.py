"""Show the side panel of finished minutes: their versions and the follow-up tasks."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, timedelta
from functools import partial
from itertools import pairwise
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton, QVBoxLayout, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_date,
    format_day_month,
    format_list,
    format_short_day_month,
    join_details,
)
from secretariat.core.roles import Permission
from secretariat.core.routes import CommitteesRoute, Route, StatutesRoute
from secretariat.core.tones import Tone
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.commands import RecordDeclaration
from secretariat.features.mail.routes import MailingRoute
from secretariat.features.meetings.minutes.book_rows import (
    ApprovalRow,
    ApprovingMeeting,
    PostMeetingTasks,
    SignedDocumentRow,
)
from secretariat.features.meetings.routes import MinuteBookRoute, SendMinutesRoute
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES, MinutesKind, MinutesState
from secretariat.features.meetings.ui.minutes.finishing import MinutesWorkflow
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog, build_fact_draft_name
from secretariat.features.meetings.ui.prefecture_pack_dialog import open_prefecture_pack_dialog
from secretariat.features.meetings.ui.print_dialogs import MeetingPrintActions
from secretariat.ui.context import UiContext
from secretariat.ui.design_tokens import ButtonKind
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    button,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

if TYPE_CHECKING:
    from secretariat.application import Application

_TOP = Qt.AlignmentFlag.AlignTop


def _load_approval(app: Application, meeting_id: int) -> tuple[ApprovalRow, PostMeetingTasks | None]:
    approval = app.minute_book.approval(meeting_id)
    tasks = app.minute_book.post_meeting_tasks(meeting_id) if approval.state is MinutesState.SEALED else None
    return approval, tasks


class FinishedMinutesPanel(Panel):
    """List the tasks that follow finished minutes. ``buttons`` maps action keys to their buttons."""

    def __init__(self, context: UiContext, workflow: MinutesWorkflow) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self._context = context
        self._app = context.opened
        self._detail: MeetingDetail | None = None
        self._loaded: tuple[ApprovalRow, PostMeetingTasks | None] | None = None
        self.workflow = workflow
        self._print_actions = MeetingPrintActions(context, self)
        self._live = LiveQuery(self, context)

        self.buttons: dict[str, QPushButton] = {}
        self._tasks = Panel("surface", margins=(0,), spacing=10)
        holder = Panel("surface", margins=(16, 14, 16, 8), spacing=0)
        holder.add(self._tasks, None)
        self.add((ScrollColumn(holder), 1))

    def open_meeting(self, meeting: MeetingDetail) -> None:
        """Show the follow-up tasks of a meeting's minutes. Nothing is reloaded if the meeting is the same."""
        is_other_meeting = self._detail is None or self._detail.id != meeting.id
        self._detail = meeting
        if is_other_meeting:
            self._loaded = None
            clear_layout(self._tasks.content)
            self._live.set_query(partial(_load_approval, meeting_id=meeting.id), self._show)

    def _show(self, loaded: tuple[ApprovalRow, PostMeetingTasks | None]) -> None:
        approval, follow_up = loaded
        meeting = self._detail
        if loaded == self._loaded or meeting is None:
            return

        focused_key = ""
        if self._loaded is not None:
            focused_key = next((key for key, task_button in self.buttons.items() if task_button.hasFocus()), "")
        self._loaded = loaded
        self.buttons = {}
        clear_layout(self._tasks.content)
        if follow_up is None:
            return

        self._show_versions(approval)
        self._tasks.add(divider_line(), label(_("Next steps"), "sub"))
        self._show_declaration(meeting, approval, follow_up)
        self._show_articles(meeting, follow_up)
        self._show_sending(meeting, follow_up)
        self._show_mandates(follow_up)
        self._show_approval(meeting, approval)

        buttons = list(self.buttons.values())
        for before, after in pairwise(buttons):
            QWidget.setTabOrder(before, after)
        if focused_key and buttons:
            self.buttons.get(focused_key, buttons[0]).setFocus()

    def _show_versions(self, approval: ApprovalRow) -> None:
        if approval.documents and approval.documents[-1].number is not None:
            title = _("No. {number} in the minute book", number=approval.documents[-1].number)
            see = self._create_link("register", _("See the minute book"), MinuteBookRoute())
            self._add_task("lock", "ok", title, _("Print the PDF to have it signed."), see)

        documents = _list_with_errata(approval)
        if len(documents) == 1:
            return
        for rank, document in enumerate(documents):
            day = format_date(document.signed_on)
            text = _("Version {number} of {date}", number=document.version_number, date=day)
            if document.kind is MinutesKind.ERRATUM:
                text = _("Erratum of {date}", date=day)
            show = partial(self.workflow.open_document, document)
            self._tasks.add(wrap_layout(row(self._create_button(f"document {rank}", text, show, "file", "link"), None)))

    def _show_declaration(self, meeting: MeetingDetail, approval: ApprovalRow, follow_up: PostMeetingTasks) -> None:
        if follow_up.deadline is None and not follow_up.mandate_count and meeting.kind not in ASSEMBLIES:
            return

        is_due = follow_up.deadline is not None and follow_up.declared_on is None
        kind: ButtonKind = "primary" if is_due else "secondary"
        ask = partial(open_prefecture_pack_dialog, self._context, self, meeting)
        buttons = [self._create_button("pack", _("Prepare the folder"), ask, "folder", kind)]

        tone: Tone
        if follow_up.deadline is None:
            title = _("Folder for the bank or a funder")
            detail = _("nothing to declare to the prefecture")
            tone = "neutral"
        elif follow_up.declared_on is not None:
            title = _("Declared to the prefecture")
            detail = _("on {date}", date=format_date(follow_up.declared_on))
            tone = "ok"
            if _is_corrected_since(approval, follow_up.declared_on):
                detail = _("{when}. If the correction changed what you declared, declare it again.", when=detail)
                tone = "warn"
        else:
            title = _format_declaration_title(follow_up)
            day = follow_up.deadline.target
            when = format_day_month(day) if day.year == meeting.today.year else format_date(day)
            if follow_up.deadline.rolled < meeting.today:
                detail = _("to the prefecture: the deadline of {date} has passed", date=when)
                if follow_up.earlier_change_days:
                    detail = _(
                        "to the prefecture: the change of {day} had to be declared by {date}",
                        day=format_date(min(follow_up.earlier_change_days)),
                        date=when,
                    )
                tone = "bad"
            else:
                detail = _("to the prefecture, by {date}", date=when)
                tone = "warn"
            declare = partial(self._declare, meeting, follow_up)
            buttons.append(self._create_button("declared", _("It is done"), declare, kind="link"))

        self._add_task("bank", tone, title, detail, *buttons)

    def _show_sending(self, meeting: MeetingDetail, follow_up: PostMeetingTasks) -> None:
        if follow_up.reader_count:
            title = _("Send the minutes to the members") if meeting.kind in ASSEMBLIES else _("Send the minutes")
            if meeting.minutes_kind is MinutesKind.SHORT:
                title = _("Send the notes")
            detail = ngettext("{count} recipient", "{count} recipients", follow_up.reader_count)
            if follow_up.sent_count:
                detail = _("sent to {count} of {total}", count=follow_up.sent_count, total=follow_up.reader_count)
            route: Route = SendMinutesRoute(meeting.id)
            if follow_up.waiting_mailing_id is not None:
                waiting = ngettext("{count} to send", "{count} to send", follow_up.to_send_count)
                detail = join_details(detail, waiting) if follow_up.sent_count else waiting
                if follow_up.sent_count + follow_up.to_send_count >= follow_up.reader_count:
                    route = MailingRoute(follow_up.waiting_mailing_id)
            send = self._create_link("send", _("Send"), route, "send", "secondary")
            self._add_task(
                "send", "ok" if follow_up.sent_count >= follow_up.reader_count else "info", title, detail, send
            )

        if follow_up.offers_extract:
            choose = self._create_button(
                "extract", _("Choose"), partial(self._print_actions.open_extract_dialog, meeting), "list"
            )
            self._add_task("file", "neutral", _("Extract for the bank"), _("one or several resolutions"), choose)

    def _show_articles(self, meeting: MeetingDetail, follow_up: PostMeetingTasks) -> None:
        for article in follow_up.articles:
            title = _("Article {number} has changed", number=article) if article else _("The statutes have changed")
            update = self._create_link(
                f"article {article}", _("Update"), StatutesRoute(meeting.held_on), "edit", "secondary"
            )
            restrict(Permission.SECRETARIAT, update)
            self._add_task("settings", "warn", title, _("update the rule?"), update)

    def _show_mandates(self, follow_up: PostMeetingTasks) -> None:
        if follow_up.mandate_count:
            title = ngettext("{count} mandate has begun", "{count} mandates have begun", follow_up.mandate_count)
            see = self._create_link("mandates", _("See the members elected"), CommitteesRoute())
            detail = _("enter their offices on the board’s page") if follow_up.lacks_offices else ""
            self._add_task("people", "plum", title, detail, see)

    def _show_approval(self, meeting: MeetingDetail, approval: ApprovalRow) -> None:
        later = approval.approving
        name = _format_approving_meeting(meeting, approval.approving)
        if approval.approved_on is not None:
            detail = _("on {date}", date=format_date(approval.approved_on))
            title = _("Approved by {meeting}", meeting=name) if later else pgettext("minutes", "Approved")
            if _is_corrected_since(approval, approval.approved_on + timedelta(days=1)):
                detail = _("{when}. The minutes were corrected since.", when=detail)
            self._add_task("checkcircle", "ok", title, detail)
        elif approval.asks_approval:
            if later is not None and later.state in ENDED_MEETING_STATES:
                detail = _("the minutes were not approved by a vote of {meeting}", meeting=name)
            elif later is not None and later.position == 1:
                detail = _("first on the agenda of {meeting}", meeting=name)
            elif later is not None and later.position is not None:
                detail = _("item {number} on the agenda of {meeting}", number=later.position, meeting=name)
            elif later is not None:
                detail = _("will be suggested for the agenda of {meeting}", meeting=name)
            else:
                detail = _("will be first on the agenda of {meeting}", meeting=name)

            note = self._create_button("approve", _("Mark as approved…"), self.workflow.approve, kind="link")
            restrict(Permission.SECRETARIAT, note)
            self._add_task("checkcircle", "neutral", _("Approval"), detail, note)

    def _add_task(self, icon: str, tone: Tone, title: str, detail: str, *buttons: QPushButton) -> None:
        texts = _build_text_column(title, detail)
        if buttons:
            above = 0 if buttons[0].property("kind") == "link" else 5
            texts.addLayout(row(*buttons, None, spacing=4, margins=(0, above, 0, 0)))
        for task_button in buttons:
            task_button.setAccessibleDescription(f"{title}, {detail}")
        self._tasks.add(wrap_layout(row((IconTile(icon, tone, 32), _TOP), (texts, 1), spacing=10)))

    def _create_button(
        self, key: str, text: str, on: Callable[[], object], icon: str = "", kind: ButtonKind = "secondary"
    ) -> QPushButton:
        """Create the button of a task, and record it in ``buttons`` under ``key``."""
        task_button = button(text, kind, icon=icon, on=on, compact=True)
        self.buttons[key] = task_button
        return task_button

    def _create_link(self, key: str, text: str, route: Route, icon: str = "", kind: ButtonKind = "link") -> QPushButton:
        return self._create_button(key, text, partial(self._context.go_to, route), icon, kind)

    @needs(Permission.SECRETARIAT)
    def _declare(self, meeting: MeetingDetail, follow_up: PostMeetingTasks) -> None:
        subtitle = ""
        if follow_up.earlier_change_days:
            subtitle = ngettext(
                "The change of officers on {dates} will also be marked as declared.",
                "The changes of officers on {dates} will also be marked as declared.",
                len(follow_up.earlier_change_days),
                dates=format_list([format_date(day) for day in follow_up.earlier_change_days]),
            )

        height = 300 if subtitle else 240
        dialog = FactDialog(self._context, self, _("Declared to the prefecture"), subtitle, height=height)
        dialog.form.add(
            "declared_on", _("Declared on"), DateEdit(DateTense.PAST, today=self._context.today), 6, required=True
        )
        dialog.open_with(
            build_fact_draft_name(meeting.id, "declaration"),
            {"declared_on": meeting.today},
            lambda values: RecordDeclaration(changed_on=meeting.held_on, **values),
            self._app.committees.record_declaration,
            "declared_on",
        )


def _list_with_errata(approval: ApprovalRow) -> list[SignedDocumentRow]:
    return [document for version in approval.documents for document in (version, *version.errata)]


def _is_corrected_since(approval: ApprovalRow, day: date) -> bool:
    """Return whether a later version or an erratum was signed on or after a day."""
    corrections = _list_with_errata(approval)[1:]  # The first document is the first version.
    return any(document.signed_on >= day for document in corrections)


def _build_text_column(title: str, detail: str) -> QVBoxLayout:
    texts = column(label(title, "medium", wrap=True), spacing=0)
    if detail:
        texts.addWidget(label(detail, "small", wrap=True))
    return texts


def _format_declaration_title(follow_up: PostMeetingTasks) -> str:
    subjects = []
    if follow_up.has_other_officers:
        subjects.append(_("the change of officers"))
    if follow_up.amending:
        subjects.append(_("the new statutes"))
    if follow_up.moves_head_office:
        subjects.append(_("the new registered office"))
    return _("Declare {things}", things=format_list(subjects or [_("the dissolution")]))


def _format_approving_meeting(meeting: MeetingDetail, later: ApprovingMeeting | None) -> str:
    """Name the later meeting that approves the minutes, e.g. « l’AG 2028 » or « la prochaine réunion »."""
    if (later or meeting).kind in ASSEMBLIES:
        if later is not None and later.held_on.year == meeting.held_on.year:
            return _("the general assembly of {date}", date=format_short_day_month(later.held_on))
        return _("the {year} general assembly", year=later.held_on.year) if later else _("the next general assembly")
    if later:
        return _("the meeting of {date}", date=format_short_day_month(later.held_on, meeting.today))
    return _("the next meeting")
