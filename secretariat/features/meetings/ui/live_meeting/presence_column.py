"""Show the left column of the live meeting: quorum, check-in, and arrivals and departures."""

from __future__ import annotations

from PySide6.QtCore import QTimer, Signal
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget
from shiboken6 import isValid

from secretariat.core.i18n import _, for_document, ngettext
from secretariat.core.locale_formatting import format_list, join_details
from secretariat.core.tones import Tone
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.rules.presence import Elector, ParticipationMode
from secretariat.features.meetings.text.meeting_phrases import format_no_vote, format_representative
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.live_meeting.people_list_widget import PeopleList, PersonLine
from secretariat.features.meetings.ui.shared.vote_text import build_quorum_segments, format_quorum_margin
from secretariat.features.meetings.ui.shared.voter_picker import VoterPicker, VoterSearchIndex
from secretariat.ui.screen_reader import announce
from secretariat.ui.widgets.azerty_digit_input import VoteCountField
from secretariat.ui.widgets.basic_controls import KeyCap, Pill, button, column, divider_line, label, row, wrap_layout
from secretariat.ui.widgets.charts import Gauge, Legend
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.notice_bar import ResultStrip

WIDTH = 336
GAUGE_WIDTH = 226
SMALL_GAUGE_WIDTH = 140
_REPEAT_GUARD_MS = 1500  # An extra Enter after a name or a card must not open the meeting.


class RollCorrectionPanel(QWidget):
    """Offer to correct the roll for a member without a vote, then ask for the reason and the votes."""

    vote_granted = Signal(int, str, int)  # party id, reason, votes
    begun = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._elector: Elector | None = None
        self.is_frozen = False

        self.explanation = label("", "small", wrap=True)
        self.start_button = button(_("Correct the roll…"), "link", icon="edit", compact=True, on=self.begin)

        self.reason = QLineEdit()
        self.reason.setAccessibleName(_("Reason for the correction"))
        self.votes = VoteCountField(_("Votes held"))
        self.record = button(_("Grant the vote"), "primary", on=self._submit)
        self._form = wrap_layout(
            column(
                label(_("Reason for the correction"), "small"),
                self.reason,
                row(label(_("Votes held")), self.votes, None, self.record),
                spacing=6,
            )
        )
        self.setLayout(column(self.explanation, row(self.start_button, None), self._form, spacing=4))

        self.reason.textChanged.connect(lambda _text: self._update_button())
        self.votes.textChanged.connect(lambda _text: self._update_button())
        self.reason.returnPressed.connect(self._submit)
        self.votes.moved.connect(lambda _field, step: self._submit() if step > 0 else self.reason.setFocus())
        self.show_for(None)

    @property
    def is_form_open(self) -> bool:
        return not self._form.isHidden()

    def show_for(self, elector: Elector | None) -> None:
        """Show the roll correction link for a member without a vote; hide the panel otherwise."""
        self._elector = elector if elector is not None and not elector.may_vote else None
        self._form.hide()
        self.start_button.show()
        self.setVisible(self._elector is not None)
        if self._elector is not None:
            text = format_no_vote(self._elector.reasons)
            if self.is_frozen:  # A payment recorded after freezing does not change the roll.
                text = _("{reason} when the roll was frozen", reason=text)
            self.explanation.setText(_("{name}: {reason}", name=self._elector.name, reason=text))

    def begin(self) -> None:
        """Open the form for the reason and the number of votes."""
        if self._elector is not None:
            self.explanation.setText(_("{name}: remember to record the payment under “Dues”.", name=self._elector.name))
            self.votes.setText(str(self._elector.weight))
        self.start_button.hide()
        self._form.show()
        self.reason.setText(for_document(_("Dues paid at the door")))
        self.begun.emit()
        self.reason.setFocus()
        self.reason.selectAll()

    def _update_button(self) -> None:
        self.record.setEnabled(bool(self.reason.text().strip()) and self.votes.number > 0)

    def _submit(self) -> None:
        if self._elector is not None and self.record.isEnabled():
            self.vote_granted.emit(self._elector.party_id, self.reason.text().strip(), self.votes.number)


class QuorumPanel(Panel):
    """Show the quorum gauge, its legend and the margin above or below the threshold."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("surface", margins=(16, 12, 16, 12), spacing=4, parent=parent)
        self.title = label(_("Quorum"), "sub")
        self.pill = Pill()
        self.gauge = Gauge(GAUGE_WIDTH)
        self.legend = Legend()
        self.sentence = label("", "small", wrap=True)
        self.add(
            row(self.title, None, self.pill),
            row(None, self.gauge, None),
            self.legend,
            self.sentence,
        )

    def show_quorum(self, live: LiveMeetingState) -> None:
        """Show the current quorum of the meeting."""
        quorum = live.quorum
        self.title.setText(_("Quorum") if live.part_quorum is None else _("Quorum, extraordinary part"))
        parts = build_quorum_segments(quorum)
        margin = format_quorum_margin(quorum)
        caption = captions.format_quorum_caption(quorum)

        if quorum.threshold is None:
            self.pill.set_state(_("No quorum"), "neutral", "none")
        elif quorum.is_in_doubt:
            self.pill.set_state(_("To check"), "warn", "act")
        elif quorum.is_reached:
            self.pill.set_state(_("Reached"), "ok", "done")
        else:
            # Before the opening people are still coming: nothing is wrong yet.
            self.pill.set_state(_("Not reached"), "bad" if live.is_open else "warn", "act")

        self.gauge.set_gauge(
            parts,
            total=max(quorum.base, 1),
            threshold=quorum.threshold or 0,
            figure=f"{quorum.counted}",
            caption=caption,
            sentence=_(
                "Quorum: {figure} {caption}. {state}.", figure=quorum.counted, caption=caption, state=self.pill.text
            ),
        )
        self.legend.set_parts(parts)
        self.sentence.setText(f"{margin} {captions.format_uncounted_remote(quorum)}".strip())

    def set_low(self, is_low: bool) -> None:
        """Shrink the gauge for a low window."""
        self.gauge.set_width(SMALL_GAUGE_WIDTH if is_low else GAUGE_WIDTH)
        self.sentence.setVisible(not is_low)


class MeetingCheckInPanel(Panel):
    """Record arrivals (F2) and departures (F3), with an optional proxy on leaving."""

    check_in_requested = Signal(int, object, str, str)  # party id, mode, card number, what to say about the card
    check_out_requested = Signal(int, object)  # party id, id of the proxy holder or None
    removal_requested = Signal(int)
    undo_requested = Signal(int)
    newcomers_requested = Signal()
    opening_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("surface", margins=(16, 10, 16, 8), spacing=8, parent=parent)
        self._undo_entry_id = 0
        self._repeat_guard = QTimer(self, singleShot=True, interval=_REPEAT_GUARD_MS)
        self._previous_focus: QWidget | None = None  # set if the search began in another widget
        self._live: LiveMeetingState | None = None
        self._finder = VoterSearchIndex(())
        self._leaver_id: int | None = None

        self.title = label(_("Arrivals"), "sub")
        self.mode = SegmentedControl(
            ((ParticipationMode.ROOM.value, _("Room")), (ParticipationMode.REMOTE.value, _("Video"))),
            name=_("How they attend"),
        )
        self.departure = button(_("Departure"), "link", compact=True, on=self.begin_departure)

        self.arrival = VoterPicker(_("Member’s card or name"), _("Answers"), large=True)
        self.arrival.field.setToolTip(_("Enter uses the selected mode (room or video). Ctrl+Enter uses the other."))
        self.leaver = VoterPicker(_("Name of the person leaving"), _("People present"), large=True)
        self.holder = VoterPicker(_("Gives a proxy to… (optional)"), _("People present"), large=True)
        self.mistake = QCheckBox(_("Checked in by mistake"))
        self.mistake.clicked.connect(lambda: self.leaver.field.setFocus())
        self.leaver_label = label("", "strong", wrap=True)

        self.correction = RollCorrectionPanel()
        self.status_strip = ResultStrip()
        self.undo = button(_("Undo"), "link", compact=True, on=lambda: self.undo_requested.emit(self._undo_entry_id))
        self.status_strip.add_action(self.undo)
        self.newcomers = button(
            _("Add a new member"),
            "link",
            compact=True,
            on=self.newcomers_requested.emit,
            tip=_("Add the members who joined after the roll was frozen"),
        )

        self._key = KeyCap("F2")
        self.back = button(_("Back"), "link", compact=True, on=self.end_departure)
        self._head = row(self.title, None, self.mode, self._key, self.back)
        self.add(
            self._head,
            self.leaver_label,
            self.arrival,
            self.leaver,
            self.mistake,
            self.holder,
            self.correction,
            row(self.status_strip, None, self.departure),
            row(self.newcomers, None),
        )

        self._connect()
        self.end_departure()
        self.show_status("ok", "")

    def _connect(self) -> None:
        self.arrival.picked.connect(self._on_arrival_picked)
        self.arrival.not_found.connect(self._on_not_found)
        self.arrival.not_found.connect(self._show_newcomers_link)
        self.arrival.not_found.connect(self.restore_focus)
        self.arrival.field.textEdited.connect(self._on_search_edited)
        self.arrival.results.selectionModel().currentChanged.connect(lambda *_indexes: self._update_correction())
        self.correction.begun.connect(self._on_correction_begun)
        self.leaver.picked.connect(self._on_leaver_picked)
        self.leaver.not_found.connect(self._on_not_found)
        self.leaver.field.escaped.connect(self.end_departure)
        self.holder.picked.connect(self._request_check_out)
        self.holder.not_found.connect(self._on_not_found)
        self.holder.field.escaped.connect(self.begin_departure)

    def set_live(self, live: LiveMeetingState, finder: VoterSearchIndex) -> None:
        """Switch the check-in panel to another or a reloaded meeting."""
        meeting = live.detail.meeting
        if self._live is None or self._live.detail.meeting.id != meeting.id:
            self._repeat_guard.start()
            is_by_video = bool(meeting.video_link) and not meeting.place and live.detail.statutes.allows_remote
            mode = ParticipationMode.REMOTE if is_by_video else ParticipationMode.ROOM
            self.mode.choose(mode.value)

        self._live = live
        self._finder = finder
        self.correction.is_frozen = meeting.roll_frozen_at is not None

        for picker in (self.arrival, self.leaver, self.holder):
            picker.finder = finder
            picker.describe = self._describe
        self.arrival.last = lambda: frozenset(live.attendee_ids())
        self.leaver.keep = live.is_present
        self.holder.keep = lambda party_id: party_id in live.snapshot.present and party_id != self._leaver_id
        self.setEnabled(live.detail.closed_at is None)

    @property
    def chosen_mode(self) -> ParticipationMode:
        return ParticipationMode(self.mode.current())

    @property
    def is_departing(self) -> bool:
        return not self.leaver.isHidden() or not self.holder.isHidden()

    @property
    def is_busy(self) -> bool:
        """Return whether a departure or a roll correction is in progress."""
        return self.is_departing or self.correction.is_form_open

    def begin_arrival(self) -> None:
        """Switch to arrivals and focus the search field (F2)."""
        self._previous_focus = None
        self.arrival.has_shortcuts = True
        self.end_departure()
        self.arrival.field.setFocus()
        self.arrival.field.selectAll()

    def begin_with(self, text: str) -> bool:
        """Start a check-in search with text typed elsewhere; return False if check-in is closed."""
        if self.isEnabled():
            previous_focus = self.window().focusWidget()
            self.begin_arrival()
            self._previous_focus = previous_focus
            self.arrival.has_shortcuts = False  # « A2 » may still be meant as a count
            self.arrival.field.insert(text)
        return self.isEnabled()

    def restore_focus(self) -> bool:
        """Move the focus back to the widget where the search began; return whether there was one."""
        previous_focus = self._previous_focus
        self._previous_focus = None
        self.arrival.has_shortcuts = True
        if previous_focus is None or not isValid(previous_focus) or not previous_focus.isVisible():
            return False
        self.arrival.clear()
        previous_focus.setFocus()
        return True

    def take_focus(self) -> None:
        """Focus the arrival search field."""
        self.begin_arrival()

    def begin_departure(self) -> None:
        """Switch to departures and focus the search field (F3)."""
        self._leaver_id = None
        self._show_picker(self.leaver)
        self.title.setText(_("Departure"))
        self.leaver.clear()
        self.leaver.field.setFocus()

    def end_departure(self) -> None:
        """Switch the panel back to arrivals."""
        focus = self.focusWidget()
        had_focus = focus is not None and focus is not self.arrival.field and focus.isVisibleTo(self)
        self._leaver_id = None
        self.title.setText(_("Arrivals"))
        self._show_picker(self.arrival)
        if had_focus:
            self.arrival.field.setFocus()

    def show_status(self, tone: Tone, text: str, detail: str = "", *, undo_entry_id: int = 0) -> None:
        """Show a check-in result or error, with an Undo button if a journal entry is given."""
        self._undo_entry_id = undo_entry_id
        self.undo.setVisible(bool(undo_entry_id))
        self.newcomers.hide()
        self.status_strip.set_result(tone, text, detail)
        self.status_strip.setAccessibleName(f"{text}. {detail}" if detail else text)
        announce(self.status_strip, text, detail)

    def _on_search_edited(self, _text: str) -> None:
        self.status_strip.hide()
        self.newcomers.hide()
        self._update_correction()

    def _show_newcomers_link(self) -> None:
        """Offer to extend an assembly's roll, since an unknown person may have just joined."""
        self.newcomers.setVisible(self._live is not None and self._live.detail.meeting.kind in ASSEMBLIES)

    def _update_correction(self) -> None:
        """Offer a roll correction if the selected result has no vote."""
        current = self.arrival.results.current_id() if self.arrival.field.text() else None
        live = self._live
        self.correction.show_for(live.elector(current) if live is not None and current is not None else None)

    def _on_correction_begun(self) -> None:
        for widget in (self.arrival, self.status_strip, self.departure):
            widget.hide()
        self.back.show()

    def _show_picker(self, picker: VoterPicker) -> None:
        is_arrival = picker is self.arrival
        for other in (self.arrival, self.leaver, self.holder):
            other.setVisible(other is picker)
            if other is not picker:
                other.clear()

        self.correction.show_for(None)
        for widget in (self.departure, self.mode, self._key):
            widget.setVisible(is_arrival)
        self.back.setVisible(not is_arrival)
        self.mistake.setVisible(picker is self.leaver)
        self.mistake.setChecked(False)
        self.leaver_label.setVisible(picker is self.holder)

    def _describe(self, elector: Elector) -> PersonLine:
        live = self._live
        assert live is not None
        last = live.last_movement(elector.party_id)
        detail = join_details(format_representative(elector.representative, elector.reasons), elector.number)

        if not live.is_present(elector.party_id):
            if not elector.may_vote:
                detail = format_no_vote(elector.reasons) or _("no voting right")
            return PersonLine(
                id=elector.party_id,
                icon="user" if elector.may_vote else "alert",
                token="text2" if elector.may_vote else "warn",
                text=elector.name,
                detail=detail,
            )

        arrival_time = live.format_time(last.at) if last is not None else ""
        icon, token = captions.MODE_ICONS[last.mode if last is not None else ParticipationMode.ROOM]
        return PersonLine(
            id=elector.party_id,
            icon=icon,
            token=token,
            text=elector.name,
            detail=detail,
            right=arrival_time,
            is_faint=self.arrival.isVisibleTo(self),
        )

    def _on_arrival_picked(self, party_id: int, with_control: bool) -> None:
        live = self._live
        is_repeat = self._repeat_guard.isActive()
        self._repeat_guard.start()
        if live is None:
            return
        if not party_id:  # Enter in the empty field
            if not is_repeat and not live.is_open and live.attendee_ids():
                self.opening_requested.emit()
            return

        mode = self.chosen_mode
        if with_control:
            mode = ParticipationMode.REMOTE if mode is ParticipationMode.ROOM else ParticipationMode.ROOM
        last = live.last_movement(party_id)
        if live.is_present(party_id) and last is not None and last.mode is mode:
            self.show_status(
                "warn", live.name(party_id), _("already checked in at {time}", time=live.format_time(last.at))
            )
        else:
            text = self.arrival.field.text()
            code = self._finder.codes.read(text)
            self.check_in_requested.emit(
                party_id, mode, self._finder.parse_card_number(text), code.note if code else ""
            )

        self.arrival.clear()
        self.restore_focus()
        if not self.correction.is_form_open:  # A member without a vote may still pay at check-in.
            self.correction.show_for(live.elector(party_id))

    def _on_leaver_picked(self, party_id: int, _with_control: bool) -> None:
        if party_id and self.mistake.isChecked():
            self.removal_requested.emit(party_id)
            self.end_departure()
            return

        live = self._live
        if live is None or not party_id:
            return
        self._leaver_id = party_id
        may_give_proxy = party_id in live.snapshot.present or party_id in live.detail.non_voting_giver_ids
        if not may_give_proxy or not live.detail.statutes.proxies_allowed:
            self.check_out_requested.emit(party_id, None)
            return

        message = _("{name} leaves.", name=live.name(party_id))
        if givers := [live.name(giver_id) for giver_id in live.snapshot.givers_of(party_id)]:
            message += " " + ngettext(
                "This person will no longer vote with the proxy of {names}.",
                "This person will no longer vote with the proxies of {names}.",
                len(givers),
                names=format_list(givers),
            )
        self.leaver_label.setText(message)
        self._show_picker(self.holder)
        self.holder.field.setFocus()

    def _request_check_out(self, holder_id: int, _with_control: bool) -> None:
        if self._leaver_id is not None:
            self.check_out_requested.emit(self._leaver_id, holder_id or None)

    def _on_not_found(self, text: str) -> None:
        self.show_status("warn", text)


class PresenceColumn(QWidget):
    """Stack the quorum, the check-in panel and the list of arrivals and departures."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setFixedWidth(WIDTH)
        self._is_low = False
        self.quorum = QuorumPanel()
        self.check_in = MeetingCheckInPanel()

        self.movements = PeopleList(_("Arrivals and departures"))
        self.movements.setMinimumHeight(24)  # Search results and the gauge have priority on a low window.
        self.empty_hint = label(
            _("Nobody has arrived yet. Scan a card, or type the start of a name and press Enter."), "small", wrap=True
        )
        self.empty_hint.setContentsMargins(16, 8, 16, 8)

        rest = Panel("surface", margins=(0,), spacing=0)
        rest.add(self.empty_hint, (self.movements, 1))
        rest.content.addStretch(0)
        self.setLayout(column(self.quorum, divider_line(), self.check_in, (rest, 1), spacing=0))

    def set_low(self, is_low: bool) -> None:
        """Adapt the column to a low window."""
        self._is_low = is_low
        self.empty_hint.setVisible(not is_low and not self.movements.lines())
        self.quorum.set_low(is_low)
        for picker in (self.check_in.arrival, self.check_in.leaver, self.check_in.holder):
            picker.max_rows = 2 if is_low else 5

    def show_live(self, live: LiveMeetingState) -> None:
        """Show the current quorum and the list of arrivals and departures."""
        self.quorum.show_quorum(live)
        lines = captions.build_movement_lines(live)
        self.movements.show_lines(lines)
        self.empty_hint.setVisible(not lines and not self._is_low)
        self.movements.setVisible(bool(lines))
