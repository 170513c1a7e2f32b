"""Provide what the dialogs of votes and elections share: the agenda item, the attendance and the result."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from PySide6.QtCore import QSize, QTimer, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, for_document
from secretariat.core.structs import Struct
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.vote_enums import BallotChoice, VoteProcedure
from secretariat.features.meetings.ui.alert_strip import MeetingAlertStrip
from secretariat.features.meetings.ui.elected_board_dialog import ElectedBoardDialog
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.shared.hookspecs import MEETING_TOOLS, MeetingTool, MeetingToolRequest
from secretariat.features.meetings.voting.choices import ElectedBoard, VoteContext, VotePreview
from secretariat.features.meetings.voting.commands import RecordElection
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.page_base import find_parent_page
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.widgets.basic_controls import button, row, wrap_layout
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.value_edits import CountEdit

_PREVIEW_DELAY_MS = 250
_TOTALS_LABELS = {"present": N_("Present at this vote"), "represented": N_("Represented"), "votes": N_("Their votes")}


class BallotRequest(Struct, frozen=True, kw_only=True):
    """Say where a dialog was opened, and whom it tells.

    Attributes:
        item_id: The agenda item proposed for a new vote.
        heading: The heading above its block, which titles a new vote that has no agenda item.
        position: Where the block of a new vote goes in the minutes.
        prepares: Whether it was opened from the agenda, where a vote is usually still to come and can be removed.
        clicked_line: The line of its block that was clicked, at ``clicked_offset``.
        on_saved: Takes the key of the vote that was saved.
        open_next: Takes the key of the following vote that has no result, and opens its dialog.
    """

    item_id: int | None = None
    heading: str = ""
    position: int | None = None
    prepares: bool = False
    clicked_line: str = ""
    clicked_offset: int = 0
    on_saved: Callable[[str], object] | None = None
    open_next: Callable[[str], object] | None = None


def build_count_field() -> CountEdit:
    return CountEdit(minimum=0, max_digits=6)


class BallotDialog(FactDialog):
    """Edit a vote or an election, with what it would give shown under the form. Add fields, then call :meth:`start`."""

    previewed = Signal(object)  # a ``VotePreview``

    def __init__(self, owner: QWidget, title: str, subtitle: str, meeting: VoteContext, *, size: QSize) -> None:
        super().__init__(
            find_parent_page(owner).context, owner, title, subtitle, height=size.height(), width=size.width()
        )
        self._owner = owner
        self._meeting = meeting
        self._preview: Callable[[Any], VotePreview] = lambda _command: VotePreview()  # set by ``start``
        self._key = ""  # once it is saved
        self.preview = VotePreview()

        self.result_strip = ResultStrip()
        self.warning_strip = ResultStrip()
        self.body.setStretch(0, 1)  # The form takes the room that the strips leave.
        self.body.addWidget(self.warning_strip)
        self.body.addWidget(self.result_strip)

        self._timer = QTimer(self, singleShot=True, interval=_PREVIEW_DELAY_MS)
        self._timer.timeout.connect(self.refresh_preview)
        self.form.changed.connect(lambda _key: self._timer.start())

    def add_item_field(self, span: int) -> None:
        """Add the choice of the agenda item, under the key ``item_id``."""
        options = [(None, _("Not on the agenda")), *self._meeting.agenda]
        self.form.add("item_id", _("Agenda item"), ComboField(options), span).setVisible(bool(self._meeting.agenda))

    def format_count_title(self, title: str) -> str:
        """Say in the title of a figure that it is the room's, if online votes are added to it."""
        return _("{label}, in the room", label=title) if self._meeting.has_online_votes else title

    def add_method_field(self, span: int) -> None:
        methods = [(None, _("Not specified")), *((method, _(method.label)) for method in VoteProcedure)]
        self.form.add("method", _("Voting method"), ComboField(methods), span)

    def add_casting_field(self) -> None:
        choices = [(None, "—"), (BallotChoice.FOR, _("For")), (BallotChoice.AGAINST, _("Against"))]
        self.form.add("casting", _("Chair’s vote in a tie"), ComboField(choices))

    def add_alert_strip(self) -> MeetingAlertStrip:
        strip = MeetingAlertStrip(self._context, self)
        self.body.insertWidget(self.body.indexOf(self.warning_strip), strip)  # A long list must not hide it.
        return strip

    def add_totals_fields(self, totals: AttendanceTotals | None) -> dict[str, int | None]:
        """Add the attendance at this vote if the meeting only has totals, and return the initial values by key."""
        if self._meeting.totals is None:
            return {}

        for key, text in _TOTALS_LABELS.items():
            field = build_count_field()
            field.setPlaceholderText(str(getattr(self._meeting.totals, key) or ""))
            self.form.add(key, _(text), field, 4)
        return {key: getattr(totals, key) if totals else None for key in _TOTALS_LABELS}

    def read_totals(self, typed: Mapping[str, Any]) -> AttendanceTotals | None:
        """Return the attendance at this vote; None if it is that of the meeting, which fills any empty field."""
        usual = self._meeting.totals
        if usual is None or all(typed[key] is None for key in _TOTALS_LABELS):
            return None
        if usual.votes is not None and typed["votes"] is None:
            message = N_("Some members have several votes. Enter the votes of those present or represented.")
            raise ValidationError({"votes": UserError(message)})
        return replace(usual, **{key: typed[key] for key in _TOTALS_LABELS if typed[key] is not None})

    def start(
        self,
        key: str | None,
        request: BallotRequest,
        values: dict[str, Any],
        build_command: Callable[[dict[str, Any]], Any],
        save: Callable[[Any], str],
        preview: Callable[[Any], VotePreview],
    ) -> None:
        """Open the dialog on the vote with this key, or on a new one. ``save`` returns the key."""
        meeting = self._meeting
        self._preview = preview
        self.saved.connect(self._remember_key)
        if request.on_saved is not None:
            self.saved.connect(request.on_saved)

        if key is not None and request.prepares:
            self.add_secondary_action(_("Delete"), partial(self._remove, key))
        if key is not None and meeting.allows_online_votes:
            self._add_tool_links(key)
        if request.open_next is not None and meeting.next_key is not None:
            self.add_follow_up(_("Save and go to the next vote"), partial(request.open_next, meeting.next_key))

        draft_name = f"ballot:{meeting.meeting_id}:{key or self.windowTitle()}:{request.item_id or 0}"
        self.open_with(draft_name, values, build_command, save)
        self.refresh_preview()

    def _add_tool_links(self, key: str) -> None:
        for tool in MEETING_TOOLS.enabled(self._context.features):
            link = button(_(tool.title), "link", icon="upload", on=partial(self._open_tool, tool, key))
            self.head.insertWidget(1, link)

    def _open_tool(self, tool: MeetingTool, key: str) -> None:
        self.reject()  # What was typed stays as a draft.
        tool.open(find_parent_page(self._owner), MeetingToolRequest(meeting_id=self._meeting.meeting_id, vote_key=key))

    def build_print_button(self) -> QWidget:
        """Return a link that saves the vote and opens its ballot papers."""
        link = button(
            _("Print the ballots"), "link", icon="printer", compact=True, on=lambda: self._submit(self._print)
        )
        return wrap_layout(row(link, None))

    def refresh_preview(self) -> None:
        """Show what the form would give now. A form that cannot be saved yet shows no result."""
        self._timer.stop()
        try:
            command = self._build_command(self.form.values())
        except UserError:
            self._show_preview(VotePreview(voters=self.preview.voters, rule=self.preview.rule))
            return

        act(
            self._context,
            lambda _progress: self._preview(command),
            on_done=self._show_preview,
            on_refused=lambda error: self._show_preview(VotePreview(warnings=(str(error),))),
            owner=self,
        )

    def _show_preview(self, preview: VotePreview) -> None:
        self.preview = preview
        self.error_strip.set_result("bad", "")
        self.warning_strip.set_result("warn", "\n".join(preview.warnings))
        if preview.result:
            self.result_strip.set_result("ok" if preview.is_carried else "neutral", preview.result, preview.voters)
        else:
            self.result_strip.set_result("neutral", preview.voters)
        self.previewed.emit(preview)

    def _send(self, command: Any, follow_up: Callable[[], object] | None) -> None:
        """Save a vote, or go on to the table of the board that an election ends on."""
        if not (isinstance(command, RecordElection) and command.is_held):
            super()._send(command, follow_up)
            return

        def show(board: ElectedBoard) -> None:
            dialog = ElectedBoardDialog(self._context, self, board, self._save)
            keys: list[object] = []
            dialog.saved.connect(keys.append)
            dialog.accepted.connect(lambda: self._on_saved(keys[0], follow_up))

        preview = self._context.opened.voting.preview_board
        submit_form_command(
            self._context, self.form, command, preview, on_done=show, on_refused=self._on_error, owner=self
        )

    def _on_error(self, error: UserError) -> None:
        self._timer.stop()
        self.warning_strip.set_result("warn", "")  # It would say the same.
        if isinstance(error, ValidationError):
            for key in error.errors.keys() & self.form.fields.keys():
                self.form.fields[key].show()
        super()._on_error(error)

    def done(self, result: int) -> None:
        self._timer.stop()
        super().done(result)

    def _remember_key(self, key: str) -> None:
        self._key = key

    def _remove(self, key: str) -> None:
        voting = self._context.opened.voting
        if voting.undone_mandates(key):
            raise UserError(N_("This election gave mandates. Remove it from the minutes."))
        voting.remove_vote(self._meeting.meeting_id, key)

    def _print(self) -> None:
        minutes = self._context.opened.minutes
        work = partial(minutes.print_vote_ballots, self._meeting.meeting_id, self._key)
        title = _("Ballots")
        preview_print(
            self._context, self._owner, work, title=title, file_name=f"{for_document(title)}.pdf", progress_title=title
        )
