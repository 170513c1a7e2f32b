"""Record the voters who take no part in a vote of a live meeting."""

from __future__ import annotations

from PySide6.QtCore import QTimer, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.shared.voter_picker import NOBODY, VoterPicker
from secretariat.features.meetings.ui.shared.voter_search_index import VoterSearchIndex
from secretariat.features.meetings.voting.rows import ResolutionRow
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    label,
    make_placeholder_edit,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel


class RecusalPanel(CardPanel):
    """Record the voters who take no part in a vote. Hidden until requested."""

    submitted = Signal(int, str)
    removal_requested = Signal(int)
    closed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(20, 12, 20, 12), spacing=8, parent=parent)
        self._chosen_party_id: int | None = None
        self._live: LiveMeetingState | None = None

        self.picker = VoterPicker(_("Who takes no part in this vote?"), _("Answers"))
        self.picker.max_rows = 3
        self.reason = make_placeholder_edit(_("Reason, then Enter"))
        self._names = column(spacing=2)
        self.add(
            row(
                label(_("Takes no part in this vote"), "sub"),
                None,
                button(_("Close"), "link", compact=True, on=self.leave),
            ),
            self.picker,
            self.reason,
            self._names,
        )

        self.picker.picked.connect(self._on_voter_picked)
        self.picker.not_found.connect(self.picker.show_message)
        self.picker.field.escaped.connect(self.leave)
        self.reason.returnPressed.connect(self._submit)
        self.hide()

    def set_live(self, live: LiveMeetingState, finder: VoterSearchIndex) -> None:
        """Limit the search to the voters of the given meeting."""
        self._live = live
        self.picker.finder = finder
        electors = live.snapshot.electors
        self.picker.keep = lambda party_id: party_id in electors

    def show_resolution(self, resolution: ResolutionRow) -> None:
        """List the voters already recused from a resolution."""
        clear_layout(self._names)
        for recusal in resolution.recused:
            text = _("{name}: {reason}", name=recusal.name, reason=recusal.reason) if recusal.reason else recusal.name
            back = button(_("Takes part again"), "link", compact=True)
            back.setAccessibleName(_("{name} takes part again", name=recusal.name))
            back.clicked.connect(
                lambda _checked=False, party_id=recusal.party_id: self.removal_requested.emit(party_id)
            )
            self._names.addWidget(wrap_layout(row(label(text), back, None)))

    def begin(self) -> None:
        """Open the panel and ask for the voter to recuse."""
        self._chosen_party_id = None
        self.picker.clear()
        self.reason.clear()
        self.reason.hide()
        self.show()
        self.picker.field.setFocus()

    def leave(self) -> None:
        """Close the panel."""
        self.hide()
        self.closed.emit()

    def _on_voter_picked(self, party_id: int, _with_control: bool) -> None:
        if party_id == NOBODY or self._live is None:
            return
        self._chosen_party_id = party_id
        self.picker.field.setText(self._live.name(party_id))
        self.picker.results.hide()
        self.reason.show()
        self.reason.setFocus()

    def _submit(self) -> None:
        if self._chosen_party_id is not None:
            self.submitted.emit(self._chosen_party_id, self.reason.text().strip())
            # Defer closing, so that this Enter key does not also open the vote.
            QTimer.singleShot(0, self, self.leave)
