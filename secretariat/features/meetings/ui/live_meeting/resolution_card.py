"""Show the resolution being voted, with its slate and the warnings about it."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout, QPushButton, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.vote_enums import METHOD_LABELS, ResolutionState, VoteProcedure, VotingMethod
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.agenda_points import AgendaPoint
from secretariat.features.meetings.voting.rows import AdvanceVoteIssue, ElectionRow, ResolutionRow, VoteDetail
from secretariat.features.meetings.voting.text import format_advance_vote_issue
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    Pill,
    button,
    clear_layout,
    column,
    label,
    row,
    set_layout_spacing,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.notice_bar import ResultStrip

MAX_SUMMARY_LENGTH = 220
UNFINISHED_STATES = (ResolutionState.PENDING, ResolutionState.OPEN)
_MAX_COLUMNS = 4


def build_flow_row(*parts: QWidget) -> QWidget:
    """Build a container that lays out widgets side by side and wraps them."""
    widget = QWidget()
    flow = FlowLayout(widget, spacing=8)
    for part in parts:
        flow.addWidget(part)
    return widget


def build_voting_method_tag(on: Callable[[], object]) -> QPushButton:
    """Build the tag button that shows and changes the voting method."""
    widget = button("", "tag", icon="down", on=on, tip=_("Change the voting method (M)"))
    widget.setLayoutDirection(Qt.LayoutDirection.RightToLeft)
    return widget


def build_print_ballot_link(on: Callable[[], object]) -> QPushButton:
    return button(_("Print the ballots"), "link", icon="printer", compact=True, on=on)


def build_candidates_link(on: Callable[[], object]) -> QPushButton:
    return button(_("Seats and candidates…"), "link", icon="people", compact=True, on=on)


def build_import_votes_link(on: Callable[[], object]) -> QPushButton:
    """Build the link that imports the result file of votes cast in advance."""
    widget = button(_("Import the result…"), "link", icon="upload", compact=True, on=on)
    widget.setToolTip(_("Import online or postal votes (I)"))
    return widget


def set_card_compact(card: CardPanel, is_compact: bool) -> None:
    """Reduce or restore the margins and spacing of a card, for small windows."""
    margins = (16, 5, 16, 5) if is_compact else (20, 14, 20, 14)
    card.content.setContentsMargins(*margins)
    card.content.setSpacing(0 if is_compact else 8)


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


def strip_markdown_marks(markdown: str) -> str:
    """Remove the heading, quote and bold marks from Markdown text."""
    lines = (line.strip().lstrip("#>").strip() for line in markdown.strip().splitlines())
    return "\n".join(lines).replace("**", "").replace("__", "")


def shorten_to_first_line(text: str) -> str:
    """Return the first line of a text, cut at a word if too long, with an ellipsis if shortened."""
    first = text.partition("\n")[0]
    if len(first) <= MAX_SUMMARY_LENGTH:
        return first + ("…" if first != text else "")
    return first[:MAX_SUMMARY_LENGTH].rpartition(" ")[0] + "…"


class NoCandidatesStrip(ResultStrip):
    """Warn that an election item has no candidates and offer to enter them."""

    candidates_requested = Signal()

    def __init__(self) -> None:
        super().__init__("warn")
        self.enter = button(
            _("Enter the candidates…"), "primary", icon="people", large=True, on=self.candidates_requested.emit
        )
        self.add_action(self.enter)

    def show_point(self, point: AgendaPoint | None) -> None:
        """Show the warning only for an election item whose resolution is pending and has no text."""
        item = point.item if point is not None else None
        resolution = point.resolution if point is not None else None
        is_waiting = resolution is not None and resolution.state is ResolutionState.PENDING and not resolution.text
        is_unprepared = is_waiting and item is not None and item.subject is AgendaSubject.ELECTION
        self.set_result(
            "warn",
            _("No candidate is entered for this election") if is_unprepared else "",
            _("Enter the candidates. A plain for-or-against vote elects nobody."),
        )


class DisputedBallotsStrip(ResultStrip):
    """Ask whether doubtful advance ballots count; ``settled`` carries the doubt and the answer."""

    settled = Signal(object, bool)

    def __init__(self) -> None:
        super().__init__("warn")
        self._doubt: AdvanceVoteIssue | None = None
        self.keep = button(_("Count these votes"), icon="check", on=lambda: self.settled.emit(self._doubt, True))
        self.drop = button(_("Do not count them"), icon="x", on=lambda: self.settled.emit(self._doubt, False))
        self.add_action(wrap_layout(column(self.keep, self.drop, spacing=4)))

    def show_doubt(self, doubt: AdvanceVoteIssue | None) -> None:
        """Show a doubt about advance ballots, or hide the strip for None."""
        self._doubt = doubt
        detail = _("The chair decides. The decision will appear in the minutes.")
        if doubt is not None and doubt.set_aside > doubt.votes:
            detail += " " + _(
                "This vote cannot be removed on its own. All {count} votes cast in advance would be discarded.",
                count=doubt.set_aside,
            )
        self.set_result("warn", format_advance_vote_issue(doubt) if doubt is not None else "", detail)

    def act(self) -> bool:
        """Handle Enter: click the focused button of the strip, and return whether there was one."""
        pressed = next((control for control in (self.keep, self.drop) if control.hasFocus()), None)
        if pressed is not None:
            pressed.click()
        return pressed is not None


class SlateCard(CardPanel):
    """Show the candidates who are elected together by one vote."""

    def __init__(self) -> None:
        super().__init__(margins=(20, 10, 20, 10), spacing=0)
        self._layout_key: object = None
        self._grid = QGridLayout()
        set_layout_spacing(self._grid, spacing=8)
        self.add(self._grid)
        self.hide()

    def show_list(self, election: ElectionRow | None, *, is_compact: bool) -> None:
        """Show the candidates of a slate, or hide the card if there are none."""
        candidates = election.active_candidates if election is not None else ()
        people = [
            (candidate.name, candidate.organisation, format_reasons(candidate.warnings)) for candidate in candidates
        ]
        self.setVisible(bool(people))
        if (people, is_compact) == self._layout_key:
            return

        self._layout_key = (people, is_compact)
        column_count = _MAX_COLUMNS - 1 if is_compact else _MAX_COLUMNS
        clear_layout(self._grid)
        for index, (name, organisation, warning) in enumerate(people):
            labels = [label(name, "medium", wrap=True)]
            if organisation:
                labels.append(label(organisation, "small", wrap=True))
            if warning:
                labels.append(label(warning, "small", tone="warn", wrap=True))
            cell = wrap_layout(row(Avatar(name), (column(*labels, spacing=0), 1)))
            row_index, column_index = divmod(index, column_count)
            self._grid.addWidget(cell, row_index, column_index)

        for index in range(_MAX_COLUMNS):
            self._grid.setColumnStretch(index, 1 if index < column_count else 0)
        show_added_widgets(self._grid)
