"""Record who attended a meeting: one list of expected people, each ticked or marked with a single key press."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from functools import partial
from itertools import chain
from typing import Any, NamedTuple

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.name_comparison import is_name_prefix
from secretariat.core.name_matching import NameChoice
from secretariat.core.roles import Permission
from secretariat.core.signed_qr_codes import is_code_or_prefix, is_scanned_code
from secretariat.core.text_normalization import capitalise_first, parse_search_terms, search_key
from secretariat.db.change_feed import Changes
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.rules import GOVERNING_KINDS, CommitteeKind
from secretariat.features.committees.ui.shared.board_dialog import format_members_question, open_board_dialog
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.minutes.rules.attendance_text import format_attendance_totals
from secretariat.features.meetings.planning.rows import SecondMeetingWindow
from secretariat.features.meetings.rows import (
    AttendanceDetail,
    MeetingAttendanceRow,
    MeetingDetail,
    ScannedVoter,
    TotalsFormData,
)
from secretariat.features.meetings.rules.attendance_list import AttendanceList
from secretariat.features.meetings.rules.states import (
    ATTENDING_STATUSES,
    PRESENCE_LABELS,
    AttendanceStatus,
    MeetingState,
    MinutesState,
)
from secretariat.features.meetings.text.quorum import format_quorum_count
from secretariat.features.meetings.text.stays import format_moment, format_remarks, name_holders
from secretariat.features.meetings.ui.alert_strip import MeetingAlertStrip
from secretariat.features.meetings.ui.attendance_table import (
    PRESENCE_KEYS,
    AttendanceTable,
    AttendanceTableRow,
    build_attendance_columns,
    build_holder_choices,
    came_in_person,
    exclude_represented,
    get_search_key,
    has_void_proxy,
    is_attending,
    is_tick_change,
    takes_part,
)
from secretariat.features.meetings.ui.outdated_roll_strip import OutdatedRollStrip
from secretariat.features.meetings.ui.second_meeting_dialog import SecondMeetingDialog
from secretariat.features.meetings.ui.stay_dialog import StayDialog
from secretariat.features.meetings.ui.totals_dialog import AttendanceTotalsDialog
from secretariat.features.meetings.ui.void_proxy_strip import VoidProxyStrip
from secretariat.ui.accidental_shortcut_guard import TypedNameDetector, make_undo_checkpoint
from secretariat.ui.actions import act
from secretariat.ui.barcode_scanner import ScanHandler, set_accepts_scans
from secretariat.ui.context import UiContext
from secretariat.ui.kit.subview_frame import MeetingSubview
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import find_parent_page
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    fill_layout,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.name_picker import NamePicker, PersonNameEdit
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_model import RowTableModel

_EXPECTED_CHIP = "all"
_ATTENDING_CHIP = "attending"
_MISSING_CHIP = "missing"
_MAX_REASONS_SHOWN = 2
_UNKNOWN_NAME_LENGTH = 3  # letters that match nobody this early are a search, not a slip in the holder’s name


def _has_unfinished_minutes(detail: MeetingDetail) -> bool:
    return detail.minutes_state is not MinutesState.SEALED


def _has_minutes_to_write(detail: MeetingDetail) -> bool:
    """Return whether the day of the meeting has come, and its minutes are not finished."""
    return detail.held_on <= detail.today and _has_unfinished_minutes(detail)


def _format_quorum(counting: AttendanceList) -> str:
    """State the quorum at the opening, and after the arrivals and departures if they change it."""
    opening = format_quorum_count(counting.count_opening_quorum())
    latest = format_quorum_count(counting.count_final_quorum())
    if latest == opening:
        return opening
    return _("At the opening: {opening}\nAfter the arrivals and departures: {latest}", opening=opening, latest=latest)


class _Committee(NamedTuple):
    kind: CommitteeKind
    committee_id: int


class AttendanceView(MeetingSubview, ScanHandler):
    """Show the attendance list of a meeting. The letter shortcuts work only while the table has the focus."""

    minutes_requested = Signal()
    second_meeting_added = Signal(int)

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context = context
        self._app = context.opened
        self._meeting_id = 0  # set by ``open_meeting``, before the view is shown
        self.next_button = button(_("Continue to the minutes"), "primary", icon="right")
        self.totals_button = button(_("Enter the totals…"), on=self._edit_totals)
        super().__init__(_("Attendance"), self.totals_button, self.next_button, parent=parent)
        self.next_button.clicked.connect(self._settle_quorum)
        self._detail: AttendanceDetail | None = None
        self._holder_key = ""  # the letter that led to the holder’s field
        self._live = LiveQuery(self, context)
        self._live.find_incremental_query = self._find_tick_query

        self.search = SearchField(_("Type a name, then press Enter…"), widths=(120, 248))
        set_accepts_scans(self.search)
        self.chips = ChipBar()
        for key, text in (
            (_EXPECTED_CHIP, pgettext("attendance", "Expected")),
            (_ATTENDING_CHIP, _("Attending")),
            (_MISSING_CHIP, _("Not recorded yet")),
        ):
            self.chips.add_state(key, text)

        self.model = RowTableModel(build_attendance_columns(self._format_name))
        self.table = AttendanceTable(self.model)
        card = wrap_in_card(self.table)

        self.holder: NamePicker[Any] = NamePicker(hint=_("Name of the holder"))  # a party id, or a guest’s row
        with_accessible_name(self.holder, _("Name of the holder"), width=180)
        self.delegate = with_accessible_name(PersonNameEdit(_("Name of who came")), _("Name of who came"), width=248)
        self.delegate.lists_on_click = True
        marks = self._build_marks()

        self.guest = PersonNameEdit(_("Name of a guest or other person"))
        with_accessible_name(self.guest, self.guest.placeholderText(), min_width=160, max_width=248)
        self.lists_names = QCheckBox(_("List the names in the minutes"))
        self.lists_names.clicked.connect(self._set_names_listed)
        self.counts_video = QCheckBox(_("Count the members on video for the quorum"))
        self.counts_video.clicked.connect(self._set_video_counted)
        restrict(Permission.SECRETARIAT, self.holder, self.delegate, self.guest, self.lists_names, self.counts_video)
        self.quorum_label = label("", wrap=True)
        self.stay_button = button(_("Arrival or departure…"), on=self._edit_stay)
        guest_row = row(
            (self.guest, 100),
            button(_("Add as present"), icon="plus", on=self._add_guest),
            None,
            self.lists_names,
            self.stay_button,
            spacing=6,
        )

        self.tick_all = button(
            _("Tick all"),
            compact=True,
            on=lambda: self._tick(exclude_represented(self.model.shown_rows()), True),
            needs=Permission.SECRETARIAT,
        )

        self.latecomers = QCheckBox()
        self.latecomers.hide()
        self._proposed_vote: str | None = None  # the last one for which late arrivals were proposed

        self.no_vote_strip = ResultStrip("warn", "")
        self.admit_ticked = button(
            _("Let them vote"), compact=True, on=lambda: self._admit(filter(takes_part, self.model.rows))
        )
        self.admit_all = button(_("Let all members vote"), compact=True, on=lambda: self._admit(self.model.rows))
        self.admit_selected = button(
            _("Let the selected member vote"), compact=True, on=lambda: self._admit(self.table.selected_rows())
        )
        self.admit_selected.hide()
        for action in (self.admit_selected, self.admit_ticked, self.admit_all):
            self.no_vote_strip.add_action(action)

        tools = row((self.search, 9), 8, self.chips, None, self.tick_all)
        self._committee: _Committee | None = None  # None for an assembly, and once the minutes are finished
        self._build_strips()
        self._alerts = MeetingAlertStrip(context, self)  # Below the table, so that it moves no line under the mouse.

        # The proxy strip comes and goes while people are ticked: below the list, it moves no row.
        fill_layout(
            self.body,
            self.totals_strip,
            tools,
            self.latecomers,
            self.members_question,
            self.adjourned_strip,
            self.roll_strip,
            self.no_vote_strip,
            (card, 1),
            self._missing_member,
            self._alerts,
            row((self.quorum_label, 1), self.counts_video),
            self.proxy_strip,
            marks,
            guest_row,
        )
        self._connect_signals()

    def _build_marks(self) -> FlowLayout:
        """Build the buttons that mark the selected rows, each beside its shortcut key."""
        marks = FlowLayout(spacing=6)
        marks.addWidget(label(_("Mark the selection as:"), "small"))

        for letter, presence in PRESENCE_KEYS.items():
            mark_button = button(_(PRESENCE_LABELS[presence]), compact=True, on=partial(self.mark_selected, presence))
            mark = wrap_layout(row(mark_button, KeyCap(letter.name.removeprefix("Key_")), spacing=4))
            marks.addWidget(mark)
            if presence is AttendanceStatus.REMOTE:
                self._remote_mark = mark
            if presence is AttendanceStatus.REPRESENTED:
                marks.addWidget(self.holder)

        delegate_button = button(_("Somebody else came"), compact=True, on=self._record_delegate)
        self._delegate_mark = wrap_layout(row(self.delegate, delegate_button, spacing=6))

        self.clear_button = button(_("Clear the attendance"), "quiet", compact=True, on=self._clear_attendance)
        marks.addWidget(self.clear_button)
        marks.addWidget(self._delegate_mark)
        return marks

    def _build_strips(self) -> None:
        self.members_question = ResultStrip("info", "")
        self.members_question.add_action(button(_("Enter their names"), "primary", compact=True, on=self._ask_members))

        self.committee_link = button(_("Change the board"), "link", compact=True, on=self._ask_members)
        self._missing_member = wrap_layout(row(label(_("Is a member missing?"), "small"), self.committee_link, None))

        self.totals_strip = ResultStrip("info", "")
        self.clear_totals_button = button(_("Delete the totals"), compact=True, on=self._clear_totals)
        self.totals_strip.add_action(self.clear_totals_button)

        self.roll_strip = OutdatedRollStrip(self._context, self)
        self.proxy_strip = VoidProxyStrip(self._context)

        self.adjourned_strip = ResultStrip("info", "")
        self.second_button = button(_("Call a second meeting…"), compact=True, on=self._call_second_meeting)
        self.adjourned_strip.add_action(self.second_button)

    def _connect_signals(self) -> None:
        self.table.current_changed.connect(self._on_current_changed)
        self.table.ticked.connect(self._tick)
        self.search.searched.connect(self.model.set_search)
        self.search.list_focus_requested.connect(self._leave_search)
        self.search.entered.connect(self._tick_sole_match)
        self.chips.chosen.connect(self._filter)

        self._spelling = TypedNameDetector(self._is_name_or_code_prefix, self)
        self._spelling.spelled.connect(self._start_search)
        self.table.typed.connect(self._on_letter_typed)
        self.holder.returnPressed.connect(self._record_typed_holder)
        self.holder.textEdited.connect(self._search_if_not_holder)
        self.delegate.returnPressed.connect(self._record_delegate)
        self.guest.textEdited.connect(self._load_guest_names)
        self.guest.returnPressed.connect(self._add_guest)

    def open_meeting(self, detail: MeetingDetail) -> None:
        """Show the attendance of a meeting."""
        if detail.id != self._meeting_id:
            self.search.clear()
            self.holder.clear()
            self.delegate.clear()
            self.guest.clear()
            self._proposed_vote = None
        self._meeting_id = detail.id
        self.roll_strip.open_meeting(detail.id)
        self._alerts.watch(detail.id)

        self.next_button.setVisible(_has_minutes_to_write(detail))
        self._remote_mark.setVisible(detail.shows_remote or self._context.member_kind.has_organisations)
        self._committee = None
        if detail.kind not in ASSEMBLIES and _has_unfinished_minutes(detail):
            self._committee = _Committee(CommitteeKind(detail.kind.value), detail.committee_id)
        self.header.set_texts(_("Attendance"), detail.title)

        self._live.set_query(lambda app: app.meetings.attendance_detail(detail.id), self._show_attendance)

    def _find_tick_query(self, changes: Changes) -> Callable[[Application], AttendanceDetail] | None:
        detail = self._detail
        return (lambda app: app.meetings.reload_ticks(detail)) if detail and is_tick_change(changes) else None

    def _run(self, work: Callable[[int], Any], then: Callable[[Any], object] | None = None) -> None:
        """Call a function in the background with the id of the meeting that is shown now."""
        meeting_id = self._meeting_id
        act(self._context, lambda _progress: work(meeting_id), on_done=then, owner=self)

    def offer_totals(self) -> None:
        """Ask for the totals of the signed sheet, unless this meeting is counted by name."""

        def offer(data: TotalsFormData) -> None:
            if data.is_offered:
                self._open_totals(data)

        self._run(self._app.meetings.totals_form, offer)

    @needs(Permission.SECRETARIAT)
    def _edit_totals(self) -> None:
        self._run(self._app.meetings.totals_form, self._open_totals)

    def _open_totals(self, data: TotalsFormData) -> None:
        if data.required.obstacle:
            self._context.notify(_(data.required.obstacle), kind="refused")
            return
        AttendanceTotalsDialog(
            self._context, self, self._meeting_id, data, on_saved=self._settle_quorum, on_names=self.search.take_focus
        ).ask()

    @needs(Permission.SECRETARIAT)
    def _clear_totals(self) -> None:
        self._run(self._app.meetings.clear_totals)

    def _set_names_listed(self, lists_attendees: bool) -> None:
        self._run(partial(self._app.meetings.set_attendees_listed, lists_attendees=lists_attendees))

    def _set_video_counted(self, is_counted: bool) -> None:
        self._run(partial(self._app.meetings.settle_quorum, counts_video=is_counted))

    def _show_totals(self, detail: MeetingDetail) -> None:
        """Show an assembly's totals, and the choices that remain open until its minutes are finished."""
        is_assembly_to_write_up = detail.kind in ASSEMBLIES and _has_minutes_to_write(detail)
        self.totals_button.setVisible(is_assembly_to_write_up and not detail.statutes.votes_by_college)
        self.totals_button.setText(_("Edit the totals…") if detail.totals else _("Enter the totals…"))
        self.totals_strip.set_result("info", format_attendance_totals(detail.totals) if detail.totals else "")
        self.clear_totals_button.setVisible(_has_unfinished_minutes(detail))
        self.chips.setVisible(detail.totals is None)

        self.lists_names.setVisible(is_assembly_to_write_up)
        self.lists_names.setChecked(detail.lists_attendees)

    def select_member(self, party_id: int) -> None:
        """Select a member's row once the list is loaded, removing any filter that hides it."""

        def select() -> None:
            self.search.clear()
            self.model.set_search("")
            self.chips.choose(_EXPECTED_CHIP)
            for line in self.model.rows:
                if line.row.party_id == party_id:
                    self.table.select_id(line.id)

        self._live.call_when_loaded(select)

    @needs(Permission.SECRETARIAT)
    def _settle_quorum(self) -> None:
        """Ask what the list leaves open, then go to the minutes, or stay to offer the second convocation."""

        def continue_to_minutes(is_adjourned: bool) -> None:
            if not is_adjourned:
                self.minutes_requested.emit()

        self._run(self._app.meetings.settle_quorum, continue_to_minutes)

    @needs(Permission.SECRETARIAT)
    def _call_second_meeting(self) -> None:
        if self._detail is None:
            return
        detail = self._detail.meeting

        def ask(window: SecondMeetingWindow) -> None:
            if window.meeting_id is None:
                SecondMeetingDialog(self._context, self, detail, window, self.second_meeting_added.emit).open()
            else:
                self.second_meeting_added.emit(window.meeting_id)

        act(self._context, lambda _p: self._app.planning.second_meeting_window(detail.id), on_done=ask, owner=self)

    def _on_current_changed(self, line: AttendanceTableRow | None) -> None:
        self.admit_selected.setVisible(line is not None and bool(line.row.no_vote_reason))
        if self._detail is not None and line is not None:
            self.delegate.set_names(self._detail.possible_delegates.get(line.row.party_id or 0, ()))
        self._show_void_proxy()

    @needs(Permission.SECRETARIAT)
    def _record_delegate(self) -> None:
        """Tick the selected company or child under the name of who came, or correct that name."""
        lines = self.table.selected_rows()
        name = str(self.delegate.value() or "")
        if self._detail is None or len(lines) != 1 or lines[0].row.party_id not in self._detail.possible_delegates:
            self._context.notify(_("Select the one member for whom this person came."), kind="refused")
        elif name:
            presence = lines[0].row.presence if came_in_person(lines[0]) else None
            self._mark([lines[0].row], presence or AttendanceStatus.PRESENT, delegate=name)
            self.delegate.clear()
            self.search.clear()
            self.search.take_focus()
        else:
            self.delegate.setFocus()

    def _show_void_proxy(self) -> None:
        """Explain why the selected member's proxy is not counted, or else the first such proxy."""
        lines = (self.table.current_row(), *self.model.rows)
        giver = next((line.row for line in lines if line is not None and has_void_proxy(line)), None)
        if giver is None:
            self.proxy_strip.set_result("warn", "")
            return
        self.proxy_strip.show_proxy(giver.name, giver.proxy, giver.represented_by)

    def _record_typed_holder(self) -> None:
        """Give the selection's proxy to the typed holder, and leave the field so that Enter cannot repeat it."""
        self._holder_key = ""
        self.table.setFocus()
        self.mark_selected(AttendanceStatus.REPRESENTED)

    @needs(Permission.SECRETARIAT)
    def mark_selected(self, presence: AttendanceStatus) -> None:
        """Record the given presence for the selected rows, then move to the next row unless it is a proxy."""
        # Not the current row: Qt puts the cursor on the first one whenever the list gets the focus without one.
        rows = [line.row for line in self.table.selected_rows()]
        holder = self.holder.known_value() if presence is AttendanceStatus.REPRESENTED else None
        if not rows:
            self._context.notify(_("Click the name of the person in the list first."), kind="refused")
            return
        if presence is AttendanceStatus.REPRESENTED and holder is None:
            self._context.notify(_("Type the name of the proxy holder, and choose it from the list."), kind="refused")
            self.holder.setFocus()
            return

        self._mark(rows, presence, holder=holder)
        if presence is AttendanceStatus.REPRESENTED:
            # Enter and the button both record a proxy: using both must not give one for the next member.
            self.holder.clear()
        else:
            self.table.step(1)

    def _mark(
        self,
        rows: Sequence[MeetingAttendanceRow],
        presence: AttendanceStatus,
        *,
        holder: int | MeetingAttendanceRow | None = None,
        delegate: str = "",
    ) -> None:
        """Record a presence. A company that was found by the name of one of its contacts is attended by that person."""
        if len(rows) == 1 and presence in ATTENDING_STATUSES and not delegate:
            names = self._list_searched_delegates(rows[0])
            if len(names) > 1:
                self._ask_delegate(rows[0], self.search.text())
                return
            delegate = "".join(names)

        service = self._app.meetings
        party_ids = [row.party_id for row in rows if row.party_id is not None]
        guests = [row for row in rows if row.party_id is None]
        checks_roll = not self.roll_strip.is_roll_current
        build_command = self._prepare_command(presence)

        def work(_progress: object) -> None:
            if party_ids:
                # The command needs one party to be valid; the service applies it to each of them.
                command = build_command(
                    party_id=party_ids[0],
                    organisation=delegate,
                    holder_id=holder if isinstance(holder, int) else None,
                    holder_attendance_id=holder.attendance_id if isinstance(holder, MeetingAttendanceRow) else None,
                )
                service.record_presences(party_ids, command, checks_roll=checks_roll)
            for guest in guests:
                service.record_presence(build_command(name=guest.name, attendance_id=guest.attendance_id))

        act(self._context, work, owner=self)

    def _ask_delegate(self, attendee: MeetingAttendanceRow, text: str) -> None:
        self.table.select_id(attendee.key)
        self.delegate.setFocus()
        self.delegate.clear()
        self.delegate.insert(text)
        self._context.notify(_("Choose who came for {name}, then press Enter.", name=attendee.organisation))

    def _format_name(self, line: AttendanceTableRow) -> str:
        """Name on a line who came or, until it is ticked, the contacts through whom the search finds it."""
        names = [] if came_in_person(line) else self._list_searched_delegates(line.row)
        return ", ".join(names) or line.row.name

    def _list_searched_delegates(self, attendee: MeetingAttendanceRow) -> list[str]:
        """List the contacts through whom the search finds a line; none if it matches what the line shows."""
        text = self.search.text()
        shown = search_key(attendee.number, attendee.name, attendee.organisation)
        terms = [term for term in parse_search_terms(text) if term not in shown]
        names = self._detail.possible_delegates.get(attendee.party_id or 0, ()) if self._detail and terms else ()
        return [name for name in names if all(term in search_key(name) for term in terms)]

    @needs(Permission.SECRETARIAT)
    def _tick(self, lines: Sequence[AttendanceTableRow], is_ticked: bool) -> None:
        """Mark rows as present, or clear their attendance. Rows that are already so keep their mark."""
        rows = [line.row for line in lines if came_in_person(line) != is_ticked]
        if is_ticked:
            self._mark(rows, AttendanceStatus.PRESENT)
        elif attendance_ids := [attendee.attendance_id for attendee in rows if attendee.attendance_id]:
            self._run(partial(self._app.meetings.clear_presences, attendance_ids=attendance_ids))

    def _prepare_command(self, presence: AttendanceStatus) -> Callable[..., RecordPresence]:
        """Return the constructor of a command for this meeting, with the vote after which people now arrive."""
        arrived_after = self._proposed_vote if self.latecomers.isChecked() else None
        return partial(RecordPresence, meeting_id=self._meeting_id, presence=presence, arrived_after=arrived_after)

    def _propose_late_arrivals(self, detail: AttendanceDetail) -> None:
        """On the night, take whoever is ticked after a result for a latecomer, unless the list is only being begun."""
        last_vote = detail.last_vote
        self.latecomers.setVisible(last_vote is not None and _has_unfinished_minutes(detail.meeting))
        if last_vote is not None and last_vote != self._proposed_vote:
            moment = format_moment(last_vote, detail.vote_titles)
            self.latecomers.setText(_("Those whom I tick now arrived {moment}", moment=moment).replace("&", "&&"))
            self.latecomers.setChecked(bool(detail.counting.context.stays))
        self._proposed_vote = last_vote

    @needs(Permission.SECRETARIAT)
    def _edit_stay(self) -> None:
        lines = self.table.selected_rows()
        if self._detail is None or len(lines) != 1 or not came_in_person(lines[0]):
            self._context.notify(_("Select one person who is ticked."), kind="refused")
            return
        StayDialog(self._context, self, self._detail, lines[0].row).ask()

    @needs(Permission.SECRETARIAT)
    def _admit(self, lines: Iterable[AttendanceTableRow]) -> None:
        """Confirm the right to vote of those among these members who lack it."""
        party_ids = [line.row.party_id for line in lines if line.row.party_id and line.row.no_vote_reason]
        self._run(partial(self._app.meetings.admit_voters, party_ids=party_ids))

    def _show_voteless(self, lines: Sequence[AttendanceTableRow], meeting: MeetingDetail) -> None:
        """Say how many ticked members had no vote on the day of the meeting according to their records, and why."""
        reasons = [line.row.no_vote_reason for line in lines if line.row.no_vote_reason and takes_part(line)]

        title = ngettext(
            "{count} ticked member had no vote that day", "{count} ticked members had no vote that day", len(reasons)
        )
        shown_reasons = list(dict.fromkeys(reasons))[:_MAX_REASONS_SHOWN]
        detail = _("According to your records: {reasons}.", reasons=", ".join(shown_reasons))
        self.no_vote_strip.set_result("warn", title if reasons and _has_minutes_to_write(meeting) else "", detail)

    @needs(Permission.SECRETARIAT)
    def _clear_attendance(self) -> None:
        """Remove the selected guest or proxy, or put the selected member back to « Not recorded »."""
        lines = self.table.selected_rows()
        if len(lines) == 1 and (proxy := lines[0].row.proxy) is not None:
            act(self._context, lambda _p: self._app.proxies.remove(proxy.proxy_id), owner=self)
        elif len(lines) == 1 and (attendance_id := lines[0].row.attendance_id) is not None:
            self._run(partial(self._app.meetings.clear_presences, attendance_ids=[attendance_id]))
        else:
            self._context.notify(_("Select one person whose attendance is recorded."), kind="refused")

    def _on_letter_typed(self, letter: str, presence: AttendanceStatus | None) -> None:
        """Mark the row for the keys P, D, R, E and A, unless the letter begins a name or a scanned card code."""
        is_first_letter = self._spelling.is_idle
        is_spelling = self._spelling.detect_word(letter, is_key=presence is not None)
        if is_spelling or presence is None:
            return
        if presence is AttendanceStatus.REPRESENTED and not self.holder.text().strip():
            if is_first_letter and self.table.selected_rows():
                self._holder_key = letter
                self.holder.setFocus()
            else:
                self._spelling.defer_shortcut(letter, partial(self.mark_selected, presence))
            return

        undo = make_undo_checkpoint(self._context, self)
        row_index = self.table.currentIndex().row()
        if presence is not AttendanceStatus.REPRESENTED and not self.table.selected_rows():
            self.table.selectRow(row_index)  # The list was reached with Tab.

        def undo_mark() -> None:
            undo()
            self.table.selectRow(row_index)

        # The next letters may show that this one began a name; the mark is then undone.
        self._spelling.record_shortcut(letter, undo_mark)
        self.mark_selected(presence)

    def _search_if_not_holder(self, text: str) -> None:
        """Search instead if the letter that led to the holder's field turns out to begin a name, as in « Robert »."""
        word = self._holder_key + text
        if self._holder_key and text and not self._is_name_or_code_prefix(text):
            self._holder_key = ""
            if len(word) <= _UNKNOWN_NAME_LENGTH or self._is_name_or_code_prefix(word):
                self.holder.clear()
                self._start_search(word)

    def _is_name_or_code_prefix(self, text: str) -> bool:
        names = [f"{line.row.name} {line.row.organisation}" for line in self.model.rows]
        names += chain(*self._detail.possible_delegates.values()) if self._detail else ()
        return is_code_or_prefix(text) or any(is_name_prefix(text, name) for name in names)

    def _start_search(self, text: str) -> None:
        self.search.take_focus()
        self.search.insert(text)

    def _load_guest_names(self, text: str) -> None:
        """Load, at the first letter typed, the known people who are not on the list."""
        if len(text) == 1:
            listed = {line.row.name for line in self.model.rows}
            act(
                self._context,
                lambda _p: {person.name for person in self._app.committees.person_choices()} - listed,
                on_done=self.guest.set_names,
                owner=self,
            )

    @needs(Permission.SECRETARIAT)
    def _add_guest(self) -> None:
        name = self.guest.text().strip()
        if name:
            command = self._prepare_command(AttendanceStatus.PRESENT)(name=name)
            act(self._context, lambda _p: self._app.meetings.record_presence(command), owner=self)
            self.guest.clear()

    @needs(Permission.SECRETARIAT)
    def _ask_members(self) -> None:
        if self._committee is not None and self._detail is not None:
            kind, committee_id = self._committee
            open_board_dialog(
                find_parent_page(self), kind=kind, committee_id=committee_id, held_on=self._detail.meeting.held_on
            )

    def _show_attendance(self, attendance: AttendanceDetail) -> None:
        self._detail = attendance
        detail = attendance.meeting
        rows = attendance.rows
        self._propose_late_arrivals(attendance)
        self._show_totals(detail)
        is_adjourned = detail.state is MeetingState.QUORUM_FAILED
        self.adjourned_strip.set_result(
            "info", _("The meeting was adjourned for lack of a quorum.") if is_adjourned else ""
        )

        members_question = ""
        if self._committee is not None and not any(attendee.party_id for attendee in rows):
            members_question = format_members_question(self._committee.kind)
        self.members_question.set_result("info", members_question)
        is_governing = self._committee is not None and self._committee.kind in GOVERNING_KINDS
        self._missing_member.setVisible(is_governing and not members_question)

        names = name_holders(attendance)
        delegates = attendance.possible_delegates
        lines = [
            AttendanceTableRow(
                id=attendee.key,
                row=attendee,
                search_key=get_search_key(
                    attendee.number, attendee.name, attendee.organisation, *delegates.get(attendee.party_id or 0, ())
                ),
                stay=capitalise_first(format_remarks(attendee, attendance, names)),
            )
            for attendee in rows
        ]
        attending_count = sum(map(is_attending, lines))
        missing_count = sum(attendee.presence is None for attendee in rows)
        self.chips.set_counts(
            {_EXPECTED_CHIP: len(rows), _ATTENDING_CHIP: attending_count, _MISSING_CHIP: missing_count}
        )

        self.model.replace(lines)
        self.table.column_layout.set_shown("stay", any(line.stay for line in lines))
        self.stay_button.setVisible(_has_minutes_to_write(detail) and detail.totals is None)
        self._show_voteless(lines, detail)
        self._show_void_proxy()
        guests = [NameChoice[Any](attendee, attendee.name) for attendee in rows if attendee.party_id is None]
        self.holder.set_choices([*build_holder_choices(attendance, rows), *guests])
        self._delegate_mark.setVisible(bool(delegates) and _has_unfinished_minutes(detail))
        video_decision = attendance.counting.figures.video_decision
        self.counts_video.setVisible(video_decision is not None and _has_unfinished_minutes(detail))
        self.counts_video.setChecked(bool(video_decision))

        votes = sum(line.row.votes for line in lines if is_attending(line))
        if detail.totals is not None:
            votes = detail.totals.vote_count
        votes_text = ngettext("{count} vote", "{count} votes", votes)
        self.header.set_subtitle(f"{detail.title} · {votes_text}")
        self.quorum_label.setText(_format_quorum(attendance.counting) if detail.held_on <= detail.today else "")

    def _filter(self, key: str) -> None:
        tests = {
            _ATTENDING_CHIP: is_attending,
            _MISSING_CHIP: lambda line: line.row.presence is None,
        }
        self.model.set_filter("presence", tests.get(key))

    def _leave_search(self) -> None:
        """Check in the card holder if the search text is a scanned code, else focus the matching rows."""
        text = self.search.text()
        if is_scanned_code(text):
            self.search.clear()  # ready at once for the next card
            self.handle_scan(text)
        else:
            self._focus_table()

    @needs(Permission.SECRETARIAT)
    def _tick_sole_match(self) -> None:
        """Tick the only person that the search matches, and get ready for the next name."""
        lines: Sequence[AttendanceTableRow] = self.model.shown_rows()

        # A parent's name also finds the children, whose lines mention it.
        named = [line for line in lines if is_name_prefix(self.search.text(), line.row.name)]
        if len(named) == 1:
            parent = named[0]
            if all(line is parent or parent.row.name in line.row.organisation for line in lines):
                lines = named

        if not self.search.text().strip() or len(lines) != 1:
            return

        names = self._list_searched_delegates(lines[0].row) if len(lines) == 1 else []
        if len(names) > 1 or (names and came_in_person(lines[0])):  # A colleague replaces nobody unasked.
            self._ask_delegate(lines[0].row, self.search.text())
        else:
            self._tick(lines, True)
            self.search.clear()
            self.search.take_focus()

    def handle_scan(self, code: str) -> bool:
        """Tick the holder of a scanned card, or ask who holds a scanned proxy form."""
        build_command = self._prepare_command(AttendanceStatus.PRESENT)
        ticked_ids = {line.row.party_id for line in self.model.rows if came_in_person(line)}

        def check_in(meeting_id: int) -> ScannedVoter:
            voter = self._app.meetings.read_code(meeting_id, code)
            if not voter.is_proxy_form:
                bearer = "" if voter.party_id in ticked_ids else voter.bearer  # A colleague replaces nobody.
                self._app.meetings.record_presence(build_command(party_id=voter.party_id, organisation=bearer))
            return voter

        def show(voter: ScannedVoter) -> None:
            if voter.is_proxy_form:
                self.select_member(voter.party_id)
                self.holder.setFocus()
                self._context.notify(_("This is a proxy form. Type the name of its holder, then press Enter."))
            elif voter.note:
                self._context.notify(voter.note, undo=True)

        self._run(check_in, show)
        return True

    def _focus_table(self) -> None:
        self.table.setFocus()
        visible_rows = self.model.shown_rows()
        if not self.table.selected_rows() and visible_rows:
            self.table.select_id(visible_rows[0].id)
