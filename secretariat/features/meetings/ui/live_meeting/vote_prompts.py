"""Ask for a recusal, a secret ballot, an amendment, or the birth dates that break a tie."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QTimer, Signal
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, ngettext
from secretariat.features.meetings.rules.vote_enums import METHOD_LABELS, VoteProcedure
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.features.meetings.ui.live_meeting.name_completion import complete_names
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.shared.voter_picker import VoterPicker, VoterSearchIndex
from secretariat.features.meetings.voting.rows import CandidateRow, ResolutionRow, VoteDetail
from secretariat.features.members.rules.name_parsing import build_name_sort_key
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.azerty_digit_input import VoteCountField
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    label,
    make_placeholder_edit,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.name_picker import build_text_picker


class RecusalPanel(CardPanel):
    """Record the voters who take no part in a vote. Hidden until requested."""

    submitted = Signal(int, str)
    removal_requested = Signal(int)
    closed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(20, 12, 20, 12), spacing=8, parent=parent)
        self._chosen: int | None = None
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
        self._chosen = None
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
        if not party_id or self._live is None:
            return
        self._chosen = party_id
        self.picker.field.setText(self._live.name(party_id))
        self.picker.results.hide()
        self.reason.show()
        self.reason.setFocus()

    def _submit(self) -> None:
        if self._chosen is not None:
            self.submitted.emit(self._chosen, self.reason.text().strip())
            # Defer closing, so that this Enter key does not also open the vote.
            QTimer.singleShot(0, self, self.leave)


def format_secret_ballot_rule(detail: VoteDetail) -> str:
    """State how many voters can impose a secret ballot, with the article of the statutes."""
    needed = detail.secret_if_asked_by
    article = detail.secret_article
    if needed is None:
        text = _("Nobody can impose a secret ballot")
    else:
        text = ngettext(
            "Secret ballot as soon as {count} voter of {present} asks for it",
            "Secret ballot as soon as {count} voters of {present} ask for it",
            max(needed, 1),
            present=len(detail.voters),
        )
    return f"{text} ({article})" if article else text


def build_vote_method_menu(
    parent: QWidget, detail: VoteDetail, choose: Callable[[VoteProcedure], None], ask_secret: Callable[[], None]
) -> QMenu:
    """Build the menu of vote methods, with an entry for requesting a secret ballot."""
    menu = PlainMenu(parent)
    for method in VoteProcedure:
        action = menu.addAction(_(METHOD_LABELS[method]))
        action.setCheckable(True)
        action.setChecked(method is detail.resolution.method)
        action.triggered.connect(lambda _checked=False, chosen=method: choose(chosen))

    menu.addSeparator()
    can_be_requested = detail.secret_if_asked_by is not None
    rule = format_secret_ballot_rule(detail)
    secret_action = menu.addAction(f"{rule}…" if can_be_requested else rule)
    secret_action.setEnabled(can_be_requested)
    secret_action.triggered.connect(lambda _checked=False: ask_secret())
    return menu


class SecretBallotRequestPanel(CardPanel):
    """Ask how many voters request a secret ballot. Hidden until requested."""

    submitted = Signal(int)
    closed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(20, 12, 20, 12), spacing=8, parent=parent)
        self.rule = label("", "small", wrap=True)
        self.count = VoteCountField(_("How many voters ask for it?"))
        self.error_label = label("", "small", tone="bad", wrap=True)
        self.submit_button = button(_("Hold a secret ballot"), "primary", on=self.act)
        self.add(
            row(
                label(_("Secret ballot requested"), "sub"),
                None,
                button(_("Close"), "link", compact=True, on=self.leave),
            ),
            self.rule,
            row(label(_("How many voters ask for it?"), "medium"), self.count, self.submit_button, None),
            self.error_label,
        )
        self.count.moved.connect(lambda _field, step: self.act() if step > 0 else None)
        self.hide()

    def begin(self, detail: VoteDetail) -> None:
        """Open the panel and ask how many voters request a secret ballot."""
        self.rule.setText(f"{format_secret_ballot_rule(detail)}.")
        self.count.clear()
        self.show_error("")
        self.show()
        self.count.setFocus()

    def show_error(self, text: str) -> None:
        """Show why the secret ballot is not granted; empty text clears the message."""
        self.error_label.setText(text)
        self.error_label.setVisible(bool(text))

    def act(self) -> None:
        """Submit the number of voters requesting a secret ballot, unless it is zero."""
        if self.count.number:
            self.submitted.emit(self.count.number)

    def leave(self) -> None:
        """Close the panel."""
        self.hide()
        self.closed.emit()


def ask_reason_to_go_on(
    context: UiContext, parent: QWidget, meeting_id: int, verb: str, caution: str, call: Callable[[str], object]
) -> FactDialog:
    """Open the dialog that asks why the meeting goes on despite a ``caution``, and passes the reason to ``call``."""
    dialog = FactDialog(context, parent, verb, caution, height=280)
    dialog.form.add_text("reason", _("Reason"), required=True, help=_("The reason will appear in the minutes."))
    dialog.submit_button.setText(verb)
    return dialog.open_with(
        f"sitting:reason:{meeting_id}", {"reason": ""}, dict, lambda values: call(values["reason"]), "reason"
    )


def ask_amendment(
    context: UiContext, parent: QWidget, resolution: ResolutionRow, known_names: Collection[str]
) -> FactDialog:
    """Open the dialog that amends a resolution before its vote. The minutes keep both texts."""
    dialog = FactDialog(context, parent, _("Text changed in the meeting"), resolution.title, height=380)
    dialog.form.add_paragraphs(
        "text", _("Text put to the vote"), required=True, help=_("The original text will also appear in the minutes.")
    )

    author = build_text_picker(sorted(known_names, key=build_name_sort_key))
    author.editingFinished.connect(lambda: author.setText(complete_names(author.text(), known_names)))

    def validate_author(typed: str) -> tuple[str, str] | None:
        name = complete_names(typed, known_names)
        return None if name in known_names or " " in name else ("error", _("Enter the first and last name."))

    dialog.form.add("amended_by", _("Proposed by"), author, check=validate_author)

    def amend(values: dict[str, Any]) -> None:
        context.opened.voting.amend(resolution.id, values["text"], complete_names(values["amended_by"], known_names))

    return dialog.open_with(f"sitting:amendment:{resolution.id}", {"text": resolution.text}, dict, amend, "text")


def ask_birth_dates(
    context: UiContext, parent: QWidget, round_id: int, tied: Sequence[CandidateRow], today: date
) -> FactDialog:
    """Open the dialog for the birth dates of tied candidates, with the option of drawing lots."""
    voting = context.opened.voting
    dialog = FactDialog(
        context, parent, _("Who is the eldest?"), _("In a tie, your statutes elect the eldest."), height=340
    )
    for candidate in tied:
        dialog.form.add(
            str(candidate.id), candidate.name, DateEdit(DateTense.ORIGIN, today=lambda: today), 6, required=True
        )
    dialog.add_secondary_action(_("Draw lots"), partial(voting.draw_lot, round_id), icon="grid")

    def to_birth_dates(values: dict[str, Any]) -> dict[int, date]:
        return {int(key): day for key, day in values.items()}

    values = {str(candidate.id): candidate.born_on for candidate in tied}
    return dialog.open_with(
        f"sitting:births:{round_id}", values, to_birth_dates, partial(voting.record_birth_dates, round_id)
    )
