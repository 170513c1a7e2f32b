"""Enter, assign, distribute and withdraw the proxies of a meeting."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, datetime, time
from functools import partial
from typing import TypeVar
from zoneinfo import ZoneInfo

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, Reason, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_time, join_details
from secretariat.core.name_matching import NameChoice
from secretariat.core.roles import Permission
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import search_key
from secretariat.core.tones import Tone
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.proxies.rows import ProxiesDetail, ProxyRow
from secretariat.features.meetings.rows import AttendanceDetail, MeetingDetail, ScannedVoter
from secretariat.features.meetings.rules.presence import Elector
from secretariat.features.meetings.rules.proxies import (
    ASSIGNABLE_STATUSES,
    PROXY_STATUS_LABELS,
    VALID_PROXY_STATUSES,
    WAIVABLE_DEFECTS,
    ProxyStatus,
)
from secretariat.features.meetings.ui.attendance_table import build_holder_choices
from secretariat.features.meetings.ui.proxy_columns import build_proxy_columns
from secretariat.ui.actions import act
from secretariat.ui.barcode_scanner import ScanHandler
from secretariat.ui.context import UiContext
from secretariat.ui.kit.subview_frame import MeetingSubview
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict, with_permission
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    fill_layout,
    label,
    row,
    set_shown,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn, wrap_in_card
from secretariat.ui.widgets.name_picker import NamePicker
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_NARROW_WIDTH = 820
_MIN_TABLE_HEIGHT = 176
_UNFINISHED = N_("This scan was ignored. Finish entering the current proxy, then scan again.")
_ALL_CHIP = "all"
_VALID_CHIP = "good"
_TO_ASSIGN_CHIP = "open"
_INVALID_CHIP = "bad"

_Result = TypeVar("_Result")


class _ProxiesData(Struct, frozen=True, kw_only=True):
    proxies: ProxiesDetail
    attendance: AttendanceDetail
    warnings: tuple[Reason, ...]


def _load_data(app: Application, meeting_id: int) -> _ProxiesData:
    return _ProxiesData(
        proxies=app.proxies.detail(meeting_id),
        attendance=app.meetings.attendance_detail(meeting_id),
        warnings=app.meetings.list_warnings(meeting_id),
    )


def _build_picker(hint: str) -> NamePicker[int]:
    picker: NamePicker[int] = NamePicker(hint=hint, unknown=N_("Nobody has this name. Choose somebody from the list."))
    return with_accessible_name(picker, hint)


def _build_choice(elector: Elector) -> NameChoice[int]:
    aliases = (elector.representative,) if elector.representative else ()
    key = search_key(elector.name, *aliases)
    return NameChoice(elector.party_id, elector.name, number=elector.number, aliases=aliases, key=key)


class ProxiesView(MeetingSubview, ScanHandler):
    """Show the proxy entry form and table of the meeting given to :meth:`open_meeting`."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context = context
        self._app = context.opened
        self._meeting_id = 0  # set by ``open_meeting``, before the view is shown
        self._refused: RecordProxy | None = None  # the last refused proxy, which may be recorded anyway
        self._detail: MeetingDetail | None = None

        self.share = button(_("Share out blank proxies"), icon="split", on=self._distribute)
        self.blank_rule = button(_("Blank proxies…"), "quiet", on=self._change_blank_policy)
        super().__init__(_("Proxies"), self.blank_rule, self.share, parent=parent)

        self.giver = _build_picker(_("Given by (name, number or scanned form)"))
        self.holder = _build_picker(_("Given to (empty for a blank proxy)"))
        self.dated = DateEdit(DateTense.PAST, today=self._today)
        with_accessible_name(self.dated, _("Dated"), width=140)
        self.received = with_accessible_name(DateEdit(DateTense.PAST, today=self._today), _("Received on"), width=140)
        self._received_box = wrap_layout(column(label(_("Received on"), "field"), self.received, None, spacing=4))
        self.record = button(_("Save"), "primary", icon="plus", on=self._record)

        self.status_strip = ResultStrip()
        self.anyway = button(_("Record anyway"), on=self._record_anyway)
        self.status_strip.add_action(self.anyway)
        self.warnings_strip = ResultStrip("warn")

        self.chips = ChipBar()
        for key, text in (
            (_ALL_CHIP, _("All")),
            (_VALID_CHIP, pgettext("proxies", "Valid")),
            (_TO_ASSIGN_CHIP, _("To assign")),
            (_INVALID_CHIP, _("Not valid")),
        ):
            self.chips.add_state(key, text)

        self.model = RowTableModel(build_proxy_columns(), search=lambda proxy: search_key(proxy.giver, proxy.holder))
        self.table = RowTableView(self.model, row_height=46, name=_("Proxies"))
        self.target = _build_picker(_("Assign this proxy to…"))
        restrict(Permission.SECRETARIAT, self.giver, self.holder, self.target, self.dated)

        self._lay_out()
        self._connect()
        self.status_strip.hide()
        self.warnings_strip.hide()

    def _today(self) -> date:
        return self._context.today() if self._detail is None else self._detail.today

    def _lay_out(self) -> None:
        entry_card = CardPanel(margins=(16, 12, 16, 12), spacing=8)
        fields = row(spacing=12)
        for text, control in ((_("Given by"), self.giver), (_("Proxy holder"), self.holder)):
            control.setAccessibleName(text)
            fields.addLayout(column(label(text, "field"), control, None, spacing=4), 1)
        fill_layout(
            fields,
            column(label(_("Dated"), "field"), self.dated, None, spacing=4),
            self._received_box,
            column(label("", "field"), self.record, None, spacing=4),
        )
        entry_card.add(fields, self.status_strip)

        table = wrap_in_card(self.table)
        service = self._app.proxies
        self.withdraw = button(_("Withdraw"), icon="back", on=self._bind(service.withdraw))
        self.remove = button(_("Delete (entered by mistake)"), "quiet", icon="trash", on=self._bind(service.remove))
        self.overrule = button(_("Count anyway"), on=self._bind(service.overrule))
        self.overrule.hide()

        foot = row(
            (self.target, 1),
            (self.withdraw, Qt.AlignmentFlag.AlignTop),
            (self.remove, Qt.AlignmentFlag.AlignTop),
            spacing=8,
        )

        table.setMinimumHeight(self._context.theme.px(_MIN_TABLE_HEIGHT))
        page = Panel("window", margins=(24, 12, 24, 16), spacing=12)
        page.add(entry_card, self.warnings_strip, row(self.chips, None, self.overrule), (table, 1), foot)
        self.body.setContentsMargins(0, 0, 0, 0)
        self.body.addWidget(ScrollColumn(page))

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Hide the date column when the view is narrow."""
        super().resizeEvent(event)
        self.table.column_layout.set_shown("dated", self.width() >= self._context.theme.px(_NARROW_WIDTH))

    def _connect(self) -> None:
        self._live = LiveQuery(self, self._context)
        self.giver.returnPressed.connect(self._start_proxy)
        self.holder.returnPressed.connect(self._focus_date)
        self.target.returnPressed.connect(self._assign)
        for picker in (self.giver, self.holder):
            picker.textEdited.connect(self.status_strip.hide)
        self.dated.returnPressed.connect(self._record)

        self.chips.chosen.connect(self._filter)
        self.table.current_changed.connect(self._update_actions)
        self.table.remove_requested.connect(lambda _row: self._bind(self._app.proxies.withdraw)())
        self.table.activated_row.connect(lambda _row: self.target.setFocus())

    # Display

    def open_meeting(self, detail: MeetingDetail) -> None:
        """Show the proxies of a meeting and focus the entry form."""
        if detail.id != self._meeting_id:
            self._clear()
            self.status_strip.hide()

        self._meeting_id = detail.id
        self._detail = detail
        self.dated.set_value(detail.today if detail.today <= detail.held_on else None)
        self.received.set_value(detail.today)
        # The day of receipt matters only after the last day for proxies.
        set_shown(self._received_box, detail.proxies_due_on is not None and detail.proxies_due_on < detail.today)
        self.load()
        self.giver.setFocus()

    def load(self) -> None:
        """Reload the proxies in the background."""
        self._live.set_query(partial(_load_data, meeting_id=self._meeting_id), self._show_data)

    def _show_data(self, data: _ProxiesData) -> None:
        proxies = data.proxies
        if proxies.meeting_id != self._meeting_id or self._detail is None:
            return

        counting = data.attendance.counting
        self.giver.set_choices(map(_build_choice, counting.electors.values()))
        members = [line for line in data.attendance.rows if line.is_on_roll]
        self.holder.set_choices(build_holder_choices(data.attendance, members))

        # Once people are ticked, a proxy can be assigned only to one of them.
        present_ids = counting.at_end().present
        has_attendees = bool(present_ids)
        attendees = [line for line in members if line.party_id in present_ids]
        self.target.set_choices(build_holder_choices(data.attendance, attendees or members))

        self.model.replace(proxies.rows)
        self.chips.set_counts(
            {
                _ALL_CHIP: len(proxies.rows),
                _VALID_CHIP: proxies.counting,
                _TO_ASSIGN_CHIP: proxies.open_count,
                _INVALID_CHIP: proxies.refused,
            }
        )

        self.header.set_texts(_("Proxies"), self._format_subtitle(proxies))
        meeting = data.attendance.meeting
        concerns_blank_proxies = meeting.blank_proxies is not None or any(not proxy.holder for proxy in proxies.rows)
        self.blank_rule.setVisible(concerns_blank_proxies and not meeting.statutes.specifies("blank_proxies"))
        self.share.setEnabled(bool(proxies.open_count) and has_attendees)
        self.share.setToolTip(
            "" if has_attendees else _("You can share out blank proxies once people have checked in.")
        )

        sentences = " ".join(str(UserError(message, **values)) for message, values in data.warnings)
        self.warnings_strip.set_result("warn", _("To check") if sentences else "", sentences)
        self.record.setEnabled(meeting.statutes.proxies_allowed)
        if not meeting.statutes.proxies_allowed:
            self._show_status("neutral", _("The statutes allow no proxies at this meeting."))
        self._update_actions(self.table.current_row())

    def _format_subtitle(self, proxies: ProxiesDetail) -> str:
        assert self._detail is not None
        if proxies.limit is None:
            limit = _("no limit of number")
        else:
            limit = ngettext("{count} at most per person", "{count} at most per person", proxies.limit)
        article = f" ({proxies.article})" if proxies.article else ""

        parts = [
            self._detail.title,
            ngettext("{count} valid proxy", "{count} valid proxies", proxies.counting),
            f"{limit}{article}",
        ]
        if proxies.due_at is not None:
            due = proxies.due_at.astimezone(ZoneInfo(self._detail.time_zone))
            parts.append(_("until {date} at {time}", date=format_date(due.date()), time=format_time(due.time())))
        return join_details(*parts)

    def _filter(self, key: str) -> None:
        tests = {
            _VALID_CHIP: lambda proxy: proxy.standing in VALID_PROXY_STATUSES,
            _TO_ASSIGN_CHIP: lambda proxy: proxy.standing in ASSIGNABLE_STATUSES,
            _INVALID_CHIP: lambda proxy: (
                proxy.standing not in VALID_PROXY_STATUSES and proxy.standing not in ASSIGNABLE_STATUSES
            ),
        }
        self.model.set_filter("standing", tests.get(key))

    def _update_actions(self, proxy: ProxyRow | None) -> None:
        status = proxy.standing if proxy is not None else None
        self.target.setEnabled(status in ASSIGNABLE_STATUSES)
        self.withdraw.setEnabled(status is not None and status is not ProxyStatus.WITHDRAWN)
        self.remove.setEnabled(status is not None)
        self.overrule.setVisible(status in WAIVABLE_DEFECTS)

    # Typing

    def handle_scan(self, code: str) -> bool:
        """Take a scanned code for the giver, then a card for the holder. Warn if a proxy is left unfinished."""

        def start(voter: ScannedVoter) -> None:
            if self.giver.known_value() is None or self._refused is not None:
                self.giver.set_value(voter.party_id)
                self._start_proxy()
            elif voter.is_proxy_form:
                self._show_status("warn", _(_UNFINISHED))
            else:
                # Only one line of a family is offered as a holder, but any of its cards may be scanned.
                self.holder.add_choice(next(row for row in self.giver.choices.values() if row.value == voter.party_id))
                self.holder.set_value(voter.party_id)
                self._focus_date()

        meeting_id = self._meeting_id
        self._run_action(lambda: self._app.meetings.read_code(meeting_id, code), then=start)
        return True

    def _start_proxy(self) -> None:
        giver_id = self.giver.known_value()
        if giver_id is None:
            return
        if self._refused is not None and self._refused.giver_id != giver_id:
            self._refused = None
            self.holder.clear()  # Do not carry the refused form's holder over to the next one.
        self.status_strip.hide()
        self.holder.setFocus()

    def _focus_date(self) -> None:
        self.dated.setFocus()
        self.dated.selectAll()

    @needs(Permission.SECRETARIAT)
    def _record(self) -> None:
        try:
            # A name that matches nobody must not become a blank proxy, which someone else would vote with.
            self.giver.checked_value()
            self.holder.checked_value()
            command = RecordProxy(
                meeting_id=self._meeting_id,
                giver_id=self.giver.known_value(),
                holder_id=self.holder.known_value(),
                dated_on=self.dated.checked_value(),
                received_at=self._get_received_at(),
            )
        except UserError as error:
            self._show_status("warn", str(error))
            return
        self._submit(command, even_if_void=False)

    def _get_received_at(self) -> datetime | None:
        """Return the start of the day on which the proxy was received if that day is past; else None, meaning now."""
        day = self.received.checked_value()
        if self._detail is None or day is None or day >= self._today():
            return None
        return datetime.combine(day, time.min, ZoneInfo(self._detail.time_zone))

    @needs(Permission.SECRETARIAT)
    def _change_blank_policy(self) -> None:
        if (detail := self._detail) is not None:
            act(self._context, lambda _p: self._app.proxies.change_blank_policy(detail.id), owner=self)

    @needs(Permission.SECRETARIAT)
    def _record_anyway(self) -> None:
        if self._refused is not None:
            self._submit(self._refused, even_if_void=True)

    def _submit(self, command: RecordProxy, *, even_if_void: bool) -> None:
        proxies = self._app.proxies

        def on_done(proxy: ProxyRow) -> None:
            status = _(PROXY_STATUS_LABELS[proxy.standing])
            tone: Tone = "ok" if proxy.standing in VALID_PROXY_STATUSES else "warn"
            self._clear()
            message = _("Proxy of {name}: {standing}.", name=proxy.giver, standing=status)
            holder_text = _("Holder: {name}.", name=proxy.holder) if proxy.holder else ""
            self._show_status(tone, f"{message} {holder_text}".strip())
            self.giver.setFocus()

        def on_error(error: UserError) -> None:
            self._refused = command
            self._show_status("bad", str(error), can_force=True)
            self.giver.setFocus()  # Further typing must not trigger « Record anyway ».

        act(
            self._context,
            lambda _p: proxies.record(command, even_if_void=even_if_void),
            on_done=on_done,
            on_refused=on_error,
            owner=self,
            is_quiet=True,
        )

    def _clear(self) -> None:
        self._refused = None
        self.giver.clear()
        self.holder.clear()

    def _show_status(self, tone: Tone, text: str, *, can_force: bool = False) -> None:
        self.anyway.setVisible(can_force)
        self.status_strip.set_result(tone, text)

    # Actions on the selected proxy

    @needs(Permission.SECRETARIAT)
    def _assign(self) -> None:
        party_id = self.target.known_value()
        chosen = self.table.select_action_row()
        if chosen is not None and party_id is not None:
            self.target.clear()
            self._run_action(lambda: self._app.proxies.assign(chosen.id, party_id, chosen.version))

    def _bind(self, change: Callable[[int, int], None]) -> Callable[[], None]:
        """Return an action that calls a method of the service with the id and the version of the selected proxy."""

        def change_selected() -> None:
            if self._context.check_permission(Permission.SECRETARIAT) and (chosen := self.table.select_action_row()):
                self._run_action(lambda: change(chosen.id, chosen.version))

        return with_permission(Permission.SECRETARIAT, change_selected)

    @needs(Permission.SECRETARIAT)
    def _distribute(self) -> None:
        meeting_id = self._meeting_id

        def on_done(count: int) -> None:
            self._show_status("ok", ngettext("{count} proxy shared.", "{count} proxies shared.", count))

        self._run_action(lambda: self._app.proxies.distribute(meeting_id), then=on_done)

    def _run_action(self, work: Callable[[], _Result], then: Callable[[_Result], None] | None = None) -> None:
        act(
            self._context,
            lambda _progress: work(),
            on_done=then,
            on_refused=lambda error: self._show_status("warn", str(error)),
            owner=self,
        )
