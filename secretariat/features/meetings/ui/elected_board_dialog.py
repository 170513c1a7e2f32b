"""End an election on the table of the board that results from it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from secretariat.core.i18n import N_, _, pgettext
from secretariat.features.committees.board_rules import Seat, SeatOutcome
from secretariat.features.committees.ui.shared.board_table import BoardTable, build_fixed_text, format_line_office
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.voting.choices import ElectedBoard
from secretariat.features.meetings.voting.commands import RecordElection
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext

_UNDECIDED = N_("Say whether this person stays.")


def _describe_outcome(outcome: SeatOutcome) -> str:
    if outcome.is_undecided:
        return pgettext("seat", "To decide")
    if not outcome.line.seat:
        return pgettext("seat", "Leaves")
    if not outcome.former.seat:
        return pgettext("seat", "Enters")
    if outcome.is_elected:
        return pgettext("candidate", "Elected")
    return _("Leaves the office") if outcome.lost_offices else _("Stays on")


class ElectedBoardDialog(FactDialog):
    """The last step of an election. Each answer rehearses it again, so the table shows what ``save`` would store."""

    form: BoardTable
    help_page = "ag-election"

    def __init__(
        self, context: UiContext, parent: QWidget, board: ElectedBoard, save: Callable[[RecordElection], object]
    ) -> None:
        table = BoardTable(board.people, board.organisations, is_commission=board.is_commission)
        subtitle = _("This table will give the list of officers for the prefecture.")
        title = _("Who is in office after the election?")
        super().__init__(
            context, parent, title, "" if board.is_commission else subtitle, height=680, width=1200, form=table
        )
        self._board = board
        self._build_command = self._read_answers
        self._call = save

        for outcome in board.outcomes:
            row = f"of_{outcome.person_id}"
            organisation = board.organisations.get(outcome.line.organisation_id or 0, "")
            name = build_fixed_text(table.people[outcome.person_id].name)
            table.add_row(row, name, build_fixed_text(organisation), ("result", _("Result"), build_fixed_text(""), 2))
            table.get_office_field(row).setEnabled(False)
            table.set_required(f"seat_{row}", True, _(_UNDECIDED))
            if not board.is_commission:
                table.get_seat_field(row).set_text(str(Seat.BOTH), _("Officers and board"))
        self._show_board(board)
        table.changed.connect(lambda _key: self._rehearse())
        self.open()
        self.submit_button.setFocus()

    def _show_board(self, board: ElectedBoard) -> None:
        self._board = board
        table = self.form
        civilities = {person.person_id: person.civility for person in board.people}
        # Somebody whom the election adds to the directory may have another id at each rehearsal, but keeps her row.
        for row, outcome in zip(self.form.rows, board.outcomes, strict=False):
            office = table.get_office_field(row)
            office.set_value(format_line_office(outcome.line, civilities[outcome.person_id]))
            office.show_kept_office(format_line_office(outcome.former, civilities[outcome.person_id]))
            table.get_control(f"result_{row}", QLineEdit).setText(_describe_outcome(outcome))

            seat = table.get_seat_field(row)
            seat.set_value(None if outcome.is_undecided else outcome.line.seat)
            for choice in (Seat.BUREAU, Seat.BOARD, Seat.BOTH, Seat.NONE):
                seat.offer(choice, is_offered=choice in outcome.choices)
            table.fields[f"seat_{row}"].set_state(*(("warning", _(_UNDECIDED)) if outcome.is_undecided else ("", "")))
            shares = table.get_control(f"shares_{row}", QCheckBox)
            shares.blockSignals(True)
            shares.setChecked(outcome.person_id in board.command.sharing_ids)
            shares.blockSignals(False)
            table.fields[f"shares_{row}"].setVisible(outcome.may_share)

    def _rehearse(self) -> None:
        command = self._read_answers(self.form.values())
        voting = self._context.opened.voting
        act(
            self._context,
            lambda _progress: voting.preview_board(command),
            on_done=lambda board: self._show_latest(board, command),
            on_refused=self._on_error,
            owner=self,
        )

    def _show_latest(self, board: ElectedBoard, command: RecordElection) -> None:
        if command == self._read_answers(self.form.values()):  # Otherwise a later click is being rehearsed.
            self._show_board(board)

    def _read_answers(self, values: dict[str, Any]) -> RecordElection:
        """Return the election with the answers that differ from the table as it was last shown."""
        command = self._board.command
        for row, outcome in zip(self.form.rows, self._board.outcomes, strict=False):
            ids = {outcome.person_id}
            seat = values[f"seat_{row}"]
            if values[f"shares_{row}"] != (outcome.person_id in command.sharing_ids):
                command = replace(command, sharing_ids=command.sharing_ids ^ ids)
                command = command.answer(outcome.person_id, stays=values[f"shares_{row}"])
            elif seat is not None and (outcome.is_undecided or seat is not outcome.line.seat):
                command = command.answer(outcome.person_id, stays=seat is outcome.choices[0], seat=seat)
        return command
