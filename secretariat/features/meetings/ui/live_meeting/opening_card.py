"""Open a live meeting, and name its officers."""

from __future__ import annotations

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QGridLayout, QLineEdit, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import join_texts
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.live_meeting.name_completion import complete_names, find_incomplete_names
from secretariat.features.meetings.ui.live_meeting.pinnable_result_strip import ResultStripSlot
from secretariat.features.meetings.ui.meeting_labels import format_truncated_names
from secretariat.features.meetings.ui.shared.vote_text import format_quorum_margin
from secretariat.features.meetings.ui.shared.voter_picker import NOBODY, VoterPicker
from secretariat.features.meetings.ui.shared.voter_search_index import VoterSearchIndex
from secretariat.ui.barcode_scanner import set_accepts_scans
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    column,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.name_picker import PersonNameEdit
from secretariat.ui.widgets.result_strip import ResultStrip


class OpeningCard(CardPanel):
    """Open the meeting or record a failed quorum; once it is open, change its officers."""

    open_requested = Signal(object)
    open_anyway_requested = Signal(object)
    quorum_failure_requested = Signal(object)
    officers_submitted = Signal(object)
    advance_import_requested = Signal()
    arrivals_requested = Signal(object)
    back_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(24, 20, 24, 20), spacing=14, parent=parent)
        self._meeting_id = 0  # set by ``show_live``, before the card is shown
        self._chair_id: int | None = None
        self._live: LiveMeetingState | None = None
        self._in_office: tuple[MandateRow, ...] = ()
        self._actor = ""

        self.title = label(_("Start the meeting"), "title")
        self.hint = label("", "muted", wrap=True)
        grid = self._build_officer_grid()

        self.strip = ResultStrip()
        self.unsent_strip = ResultStrip(
            "warn",
            _("No convocation is recorded as sent"),
            _("Decisions taken without a convocation may be annulled."),
        )

        self.open_button = button(_("Start the meeting"), "primary", icon="play", large=True, on=self.act)
        self.anyway = button(_("Open anyway…"), icon="play", large=True, on=self._request_open_anyway)
        self.quorum_failure_button = button(
            _("Close for lack of quorum"), icon="x", large=True, on=self._request_quorum_failure
        )
        self.save_button = button(_("Record the officers"), "primary", large=True, on=self._submit_officers)
        self.back = button(_("Back"), "quiet", on=self.back_requested.emit)
        self.import_button = button(_("Import the votes"), icon="download", on=self.advance_import_requested.emit)

        self.premarked_strip = ResultStrip("info")
        self.check_in_button = button(_("Check them in"), icon="check", compact=True, on=self._check_in_premarked)
        self.premarked_strip.add_action(self.check_in_button)

        self._key = KeyCap(pgettext("key", "Enter"))
        self.strip_slot = ResultStripSlot(
            wrap_layout(
                row(
                    self.open_button,
                    self._key,
                    self.anyway,
                    self.quorum_failure_button,
                    self.save_button,
                    self.back,
                    None,
                )
            )
        )
        self.add(
            self.title,
            self.hint,
            self.premarked_strip,
            grid,
            self.strip,
            self.unsent_strip,
            row(self.import_button, None),
            self.strip_slot,
        )
        self.anyway.hide()

        self.chair.picked.connect(self._choose_chair)
        self.chair.not_found.connect(lambda _text: self._go_to_secretary())
        self.chair.field.textEdited.connect(lambda _text: self._forget_chair())
        self.secretary.textEdited.connect(lambda _text: self.secretary.set_names(self.known_names()))
        self.secretary.returnPressed.connect(self.tellers.setFocus)
        self.tellers.returnPressed.connect(self._focus_main_button)
        for field in (self.secretary, self.tellers):
            field.editingFinished.connect(self._complete_names)

    def _build_officer_grid(self) -> QGridLayout:
        self.chair = VoterPicker(_("Type a name, then press Enter"), _("Answers"), parent=self)
        self.chair.hide()  # Its field and results are placed in the grid.
        self.chair.field.setAccessibleName(_("Chair of the meeting"))
        self.chair.max_rows = 3
        # ↓ enters the results; Tab skips them.
        self.chair.results.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        # Cards scanned while this field has focus are check-ins.
        set_accepts_scans(self.chair.field, accepts=False)
        self.secretary = PersonNameEdit()
        self.tellers = QLineEdit()  # several names, which ``complete_names`` writes out

        grid = QGridLayout()
        set_layout_spacing(grid, spacing=12)
        self.chair_row = FieldRow(_("Chair of the meeting"), self.chair.field)
        grid.addWidget(self.chair_row, 0, 0, 1, 2)
        grid.addLayout(column(self.chair.message_label, self.chair.results, spacing=4), 1, 0, 1, 2)
        grid.addWidget(FieldRow(_("Secretary of the meeting"), self.secretary), 2, 0)
        grid.addWidget(FieldRow(_("Tellers"), self.tellers), 2, 1)

        self.name_warning = label("", "small", tone="warn", wrap=True)
        self.name_warning.hide()
        grid.addWidget(self.name_warning, 3, 0, 1, 2)
        return grid

    def set_known_people(self, in_office: tuple[MandateRow, ...], actor: str) -> None:
        """Set the mandate holders and the current user, whose names can be auto-completed."""
        self._in_office = in_office or self._in_office
        self._actor = actor

    def show_live(self, live: LiveMeetingState, finder: VoterSearchIndex) -> None:
        """Show the current quorum and the known officers, preserving typed text."""
        is_other_meeting = self._live is None or self._live.detail.meeting.id != live.detail.meeting.id
        self._live = live
        self._meeting_id = live.detail.meeting.id
        self.chair.finder = finder

        if is_other_meeting:
            self._fill(live)
        elif not live.is_open and not self.chair.field.text() and not self.chair.field.hasFocus():
            self._fill_chair(live)
        is_secretary_untouched = not (self.secretary.text() or self.secretary.isModified() or self.secretary.hasFocus())
        if not live.is_open and is_secretary_untouched:
            self.secretary.setText(self._find_present_secretary(live))

        is_open = live.is_open
        self.title.setText(_("Officers of the meeting") if is_open else _("Start the meeting"))
        self._show_quorum(live)
        self._show_premarked(live)
        meeting = live.detail.meeting
        self.unsent_strip.setVisible(not is_open and (meeting.convened_on is None or bool(meeting.to_send_count)))

        if is_open:
            hint = _(
                "You can correct these names until the next vote or until the chair leaves. After that, a new name is"
                " recorded in the minutes as a replacement."
            )
        else:
            hint = _("Check people in on the left, then open the meeting to start voting.")
        self.hint.setText(hint)
        self._update_buttons(live)

    def _show_quorum(self, live: LiveMeetingState) -> None:
        quorum = live.snapshot.quorum
        if quorum.threshold is None:
            if live.detail.statutes.specifies("quorum"):
                title = _("No quorum is required")
            else:
                title = _("No quorum rule is recorded")
            self.strip.set_result("neutral", title, format_quorum_margin(quorum))
        elif quorum.is_in_doubt:
            self.strip.set_result(
                "warn",
                _("The quorum is reached only with the members on video"),
                _("The recorded statutes say nothing about video. A member could dispute the decisions."),
            )
        elif quorum.is_reached:
            self.strip.set_result("ok", _("The quorum is reached"), captions.format_quorum_progress(quorum))
        else:
            explanation = join_texts(
                captions.format_quorum_progress(quorum),
                captions.format_uncounted_attendees(live),
                captions.format_uncounted_remote(quorum),
            )
            self.strip.set_result("warn", _("The quorum is not reached yet"), explanation)

        self.strip.setVisible(not live.is_open)

    def _show_premarked(self, live: LiveMeetingState) -> None:
        names = [live.name(arrival.party_id) for arrival in _build_premarked_check_ins(live)]
        if not names:
            self.premarked_strip.set_result("info", "", "")
            return

        message = ngettext(
            "{count} person is already marked as present", "{count} people are already marked as present", len(names)
        )
        self.premarked_strip.set_result("info", message, format_truncated_names(names))

    def _update_buttons(self, live: LiveMeetingState) -> None:
        is_open = live.is_open
        self.import_button.setVisible(not is_open and live.can_import_votes)

        quorum = live.snapshot.quorum
        has_quorum = quorum.is_reached and not quorum.is_in_doubt
        with_quorum = (self.open_button, self._key)
        without_quorum = (self.anyway, self.quorum_failure_button)
        # Hide first: all at once would widen the window.
        for widget in without_quorum if has_quorum else with_quorum:
            widget.hide()
        for widget in with_quorum if has_quorum else without_quorum:
            widget.setVisible(not is_open)

        self.open_button.setEnabled(has_quorum)
        self.save_button.setVisible(is_open)
        self.back.setVisible(is_open)

    def fill_officers(self) -> None:
        """Fill the fields with the recorded officers."""
        if self._live is not None:
            self._fill(self._live)

    def _fill(self, live: LiveMeetingState) -> None:
        self._fill_chair(live)
        self.secretary.setText(live.detail.secretary)
        self.tellers.setText(live.detail.tellers)
        self.name_warning.hide()

    def _find_present_secretary(self, live: LiveMeetingState) -> str:
        """Return the name of the association's secretary if present, else an empty string."""
        holders = {mandate.person for mandate in self._in_office if mandate.function is MandateFunction.SECRETARY}
        return min(holders & _map_attendee_names(live).keys(), default="") if holders else ""

    def known_names(self) -> set[str]:
        """Return the names for auto-completion: attendees, mandate holders and the current user."""
        attendees = _map_attendee_names(self._live) if self._live is not None else {}
        return {*attendees, *(mandate.person for mandate in self._in_office), self._actor} - {""}

    def _complete_names(self) -> None:
        """Complete partial names in the officer fields and warn about any that stays incomplete."""
        attendees = _map_attendee_names(self._live) if self._live is not None else {}
        names = self.known_names()

        fields: list[QLineEdit] = [self.secretary, self.tellers]
        if self._chair_id is None:
            fields.insert(0, self.chair.field)
        for field in fields:
            completed = complete_names(field.text(), names)
            if completed != field.text().strip():
                field.setText(completed)
                if field is self.chair.field:
                    self._chair_id = attendees.get(completed)
                    self.chair.results.hide()

        incomplete_names = [name for field in fields for name in find_incomplete_names(field.text())]
        incomplete = incomplete_names[0] if incomplete_names else ""
        self.name_warning.setText(
            _("“{name}” is incomplete. Enter the first and last name for the minutes.", name=incomplete)
        )
        self.name_warning.setVisible(bool(incomplete))

    def _go_to_secretary(self) -> None:
        self._complete_names()
        self.secretary.setFocus()
        self.secretary.selectAll()

    def _fill_chair(self, live: LiveMeetingState) -> None:
        """Fill in the recorded chair, or else the president, but only if present."""
        detail = live.detail
        president_id = live.detail.president_id
        is_proposed = not detail.chaired_by and president_id is not None and live.is_present(president_id)
        self._chair_id = detail.chair_id or (president_id if is_proposed else None)
        name = detail.chaired_by or (_get_person_name(live, self._chair_id) if self._chair_id is not None else "")
        if self._chair_id is not None and live.elector(self._chair_id) is None:
            self._chair_id = None
        self.chair.field.setText(name)

    def build_command(self) -> OpenLiveMeeting:
        """Build the command that opens the meeting from the officer fields."""
        self._complete_names()
        return OpenLiveMeeting(
            meeting_id=self._meeting_id,
            chair_id=self._chair_id,
            chaired_by=self.chair.field.text().strip(),
            secretary=self.secretary.text().strip(),
            tellers=self.tellers.text().strip(),
        )

    def act(self) -> None:
        """Handle Enter: trigger the focused button, or open the meeting if the quorum is reached."""
        if self.quorum_failure_button.hasFocus():
            self._request_quorum_failure()
        elif self.anyway.hasFocus():
            self._request_open_anyway()
        elif self.check_in_button.hasFocus():
            self._check_in_premarked()
        elif self.save_button.hasFocus():
            self._submit_officers()
        elif not self.open_button.isHidden() and self.open_button.isEnabled():
            self.open_requested.emit(self.build_command())

    def _check_in_premarked(self) -> None:
        if self._live is not None:
            self.arrivals_requested.emit(_build_premarked_check_ins(self._live))

    def _request_open_anyway(self) -> None:
        self.open_anyway_requested.emit(self.build_command())

    def _request_quorum_failure(self) -> None:
        self.quorum_failure_requested.emit(self.build_command())

    def _submit_officers(self) -> None:
        self.officers_submitted.emit(self.build_command())

    def _focus_main_button(self) -> None:
        target = self.open_button if self.save_button.isHidden() else self.save_button
        if target.isEnabled():
            wanted = target
        elif self.quorum_failure_button.isHidden():
            wanted = self.anyway
        else:
            wanted = self.quorum_failure_button
        # Defer the focus, so that this Enter key does not also press the button.
        QTimer.singleShot(0, wanted, wanted.setFocus)

    def _forget_chair(self) -> None:
        self._chair_id = None

    def _choose_chair(self, party_id: int, _with_control: bool) -> None:
        live = self._live
        if live is not None and party_id != NOBODY:
            self._chair_id = party_id
            self.chair.field.setText(_get_person_name(live, party_id))
            self.chair.results.hide()
        self._go_to_secretary()


def _build_premarked_check_ins(live: LiveMeetingState) -> list[MeetingCheckIn]:
    return [
        MeetingCheckIn(meeting_id=live.detail.meeting.id, party_id=party_id, mode=mode, person=person)
        for party_id, mode, person in live.detail.premarked
        if not live.is_present(party_id)
    ]


def _map_attendee_names(live: LiveMeetingState) -> dict[str, int | None]:
    """Map the name of each person present to the id of the voter that they attend for."""
    voter_ids: dict[str, int | None] = {}
    for party_id in live.attendee_ids():
        last = live.last_movement(party_id)
        name = last.person if last is not None and last.person else _get_person_name(live, party_id)
        voter_ids[name] = party_id if live.elector(party_id) is not None else None
    return voter_ids


def _get_person_name(live: LiveMeetingState, party_id: int) -> str:
    """Return the name of a member's representative at an assembly, else the party's own name."""
    elector = live.elector(party_id)
    if elector is not None and live.detail.meeting.kind in ASSEMBLIES and elector.representative:
        return elector.representative
    return live.name(party_id)
