"""Show the resolution being voted, with the links that act on it."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.features.meetings.rules.vote_enums import METHOD_LABELS, ResolutionState, VoteProcedure, VotingMethod
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.card_parts import (
    build_candidates_link,
    build_flow_row,
    build_import_votes_link,
    build_print_ballot_link,
    build_voting_method_tag,
    set_card_compact,
)
from secretariat.features.meetings.ui.live_meeting.text_summary import (
    MAX_SUMMARY_LENGTH,
    shorten_to_first_line,
    strip_markdown_marks,
)
from secretariat.features.meetings.voting.rows import ElectionRow, ResolutionRow, VoteDetail
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    column,
    label,
    row,
)
from secretariat.ui.widgets.layout_containers import CardPanel

UNFINISHED_STATES = (ResolutionState.PENDING, ResolutionState.OPEN)


class ResolutionCard(CardPanel):
    """Show the resolution put to the vote, with its actions."""

    method_pressed = Signal()
    voting_method_pressed = Signal()
    print_requested = Signal()
    split_slate_requested = Signal()
    recuse_requested = Signal()
    import_requested = Signal()
    amend_requested = Signal()
    candidates_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(20, 14, 20, 14), spacing=8, parent=parent)
        self._text = ""
        self._is_expanded = False
        self.allows_import = False
        self.is_compact = False
        self.point_number: int | None = None  # of the agenda point

        self.number_pill = Pill()
        self.rule = Pill()
        self.late = Pill()
        self.method = button("", "tag", on=self.method_pressed.emit)
        self.method.setToolTip(_("Change the voting method"))
        self.voting_method_button = build_voting_method_tag(self.voting_method_pressed.emit)

        self.other_methods = button(
            _("Other voting methods…"), "link", compact=True, on=self.voting_method_pressed.emit
        )
        self.ballot = build_print_ballot_link(self.print_requested.emit)
        self.split_button = button(
            _("Vote on each candidate"), "link", icon="list", compact=True, on=self.split_slate_requested.emit
        )
        self.candidates_button = build_candidates_link(self.candidates_requested.emit)
        self.recuse = button(_("Does not take part…"), "link", compact=True, on=self.recuse_requested.emit)
        self.recuse.setToolTip(_("Exclude someone with a conflict of interest from this vote (D)"))
        self.amend = button(_("Amend…"), "link", icon="edit", compact=True, on=self.amend_requested.emit)
        self.import_button = build_import_votes_link(self.import_requested.emit)
        self.expand_button = button(_("Full text"), "link", icon="file", compact=True, on=self._toggle_full_text)

        pills = build_flow_row(self.number_pill, self.rule, self.voting_method_button, self.method, self.late)
        self._corner = column(self.candidates_button, self.split_button, spacing=0)
        head = row((pills, 1), self._corner, spacing=4)
        self.links = (self.amend, self.import_button, self.recuse, self.ballot, self.other_methods)  # below the result

        self.title = label("", "title", wrap=True)
        self.text = label("", "lead", wrap=True)
        self.recused = label("", "small", wrap=True)
        self.late_reason = label("", "small", wrap=True)
        self.advance_warning = label("", "small", tone="warn", wrap=True)
        self._title_row = row((self.title, 1), (self.expand_button, Qt.AlignmentFlag.AlignTop))
        self.add(head, self._title_row, self.text, self.late_reason, self.recused, self.advance_warning)

    def show_resolution(
        self, detail: VoteDetail, count: int, slate: ElectionRow | None, *, allows_import: bool
    ) -> None:
        """Show one of ``count`` resolutions; ``allows_import`` offers to import advance votes."""
        resolution = detail.resolution
        is_done = resolution.state not in UNFINISHED_STATES
        self.number_pill.set_state(self._format_numbering(resolution, count, slate), "info")
        self.rule.set_state(captions.format_majority_name(resolution.rule), "neutral")

        self.voting_method_button.setText(_(VotingMethod.WHOLE_LIST.label))
        self.voting_method_button.setEnabled(not is_done)
        self.voting_method_button.setVisible(slate is not None)
        self.other_methods.setVisible(slate is None and not is_done)
        self.split_button.setVisible(slate is not None and not is_done)
        has_ballots = resolution.method in (VoteProcedure.PAPER, VoteProcedure.SECRET)
        self.ballot.setVisible(has_ballots and not is_done)

        self.late.set_state(_("Not in the convocation") if resolution.is_late else "", "warn", "act")
        self.late_reason.setText(_("Reason for the vote: {reason}", reason=resolution.explanation))
        self.late_reason.setVisible(resolution.is_late and not is_done and bool(resolution.explanation))

        self.method.setText(_(METHOD_LABELS[resolution.method]))
        self.method.setEnabled(not is_done)
        self.allows_import = allows_import and not is_done
        self.import_button.setVisible(self.allows_import)
        self.recuse.setVisible(not is_done)
        self.amend.setVisible(resolution.state is ResolutionState.PENDING and slate is None)
        has_item = slate is not None and slate.agenda_item_id is not None
        self.candidates_button.setVisible(has_item and resolution.state is ResolutionState.PENDING)

        self.title.setText(resolution.title)
        text = resolution.text
        if text != self._text:
            self._is_expanded = False
        self._text = text

        names = ", ".join(row.name for row in resolution.recused)
        self.recused.setText(
            ngettext(
                "{names} takes no part in this vote.",
                "{names} take no part in this vote.",
                len(resolution.recused),
                names=names,
            )
        )
        self.recused.setVisible(bool(names))
        self._update_text()

    def _format_numbering(self, resolution: ResolutionRow, count: int, slate: ElectionRow | None) -> str:
        # The agenda column numbers points, so give both numbers when they differ.
        if self.point_number not in (None, resolution.number):
            template = _("Item {point} · resolution {number}")
        elif slate is not None:
            template = _("Election {number} of {count}")
        else:
            template = _("Resolution {number} of {count}")
        return template.format(number=resolution.number, count=count, point=self.point_number)

    def show_advance_warning(self, text: str) -> None:
        """Show the warning about attendees who already voted in advance; hide it if empty."""
        self.advance_warning.setText(text)
        self.advance_warning.setVisible(bool(text))

    def set_compact(self, is_compact: bool) -> None:
        """Switch to the small-window layout."""
        self.is_compact = is_compact
        set_card_compact(self, is_compact)

        # addWidget() alone would free the button's layout item without telling PySide.
        for layout in (self._title_row, self._corner):
            layout.removeWidget(self.split_button)
        target = self._title_row if is_compact else self._corner  # The pills keep to one line.
        target.addWidget(self.split_button)

        set_prop(self.text, role="muted" if is_compact else "lead")
        self._update_text()

    def _toggle_full_text(self) -> None:
        self._is_expanded = not self._is_expanded
        self._update_text()

    def _update_text(self) -> None:
        plain = strip_markdown_marks(self._text)
        is_long = len(plain) > MAX_SUMMARY_LENGTH or "\n" in plain
        self.expand_button.setVisible(is_long)
        self.expand_button.setText(_("Show less") if self._is_expanded else _("Full text"))
        self.text.setText(plain.strip() if self._is_expanded else shorten_to_first_line(plain))
        self.text.setVisible(bool(self.text.text()))
