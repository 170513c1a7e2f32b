"""Give the right to vote to a member at check-in."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.i18n import _, for_document
from secretariat.features.meetings.rules.presence import Elector
from secretariat.features.meetings.text.meeting_phrases import format_no_vote
from secretariat.ui.widgets.azerty_digit_input import VoteCountField
from secretariat.ui.widgets.basic_controls import button, column, label, row, wrap_layout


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
