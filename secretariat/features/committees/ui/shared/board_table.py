"""Show the board and the bureau as a table with a row for each person."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QLineEdit, QSizePolicy, QWidget

from secretariat.core.i18n import _, document_language, pgettext
from secretariat.features.committees.board_rules import BoardLine, Seat
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.rules import format_offices_title
from secretariat.features.committees.ui.shared.board_fields import OfficeField, SegmentedField
from secretariat.ui.widgets.validated_form_grid import FormWidget

_MIN_OFFICE_WIDTH = 132


@document_language()
def format_line_office(line: BoardLine, civility: str) -> str:
    return line.title or (format_offices_title(line.offices, civility) if line.offices else "")


def build_fixed_text(text: str) -> QLineEdit:
    field = QLineEdit(text)
    field.setReadOnly(True)
    field.setFocusPolicy(Qt.FocusPolicy.NoFocus)
    field.setCursorPosition(0)
    return field


class BoardTable(FormWidget):
    """A form whose fields are named after their column and row: ``seat_of_12`` for the person whose id is 12.

    Without ``organisations``, the column of those represented is left out.
    """

    def __init__(
        self, people: Sequence[CommitteePersonChoice], organisations: Mapping[int, str], *, is_commission: bool
    ) -> None:
        super().__init__()
        self.people = {person.person_id: person for person in reversed(people)}
        self.organisations = organisations
        self.is_commission = is_commission
        self.rows: list[str] = []
        self._grid.setAlignment(Qt.AlignmentFlag.AlignTop)
        self._grid.setVerticalSpacing(6)
        self._grid.setHorizontalSpacing(8)

    def finish(self) -> None:
        """Add no final stretch, since rows are added later."""

    def add_row(self, row: str, name: QWidget, organisation: QWidget, *others: tuple[str, str, QWidget, int]) -> None:
        """Add a row. ``others`` are the name, title, control and span of further columns, two spans wide in all."""
        seats: list[tuple[Any, str]] = [(Seat.BOARD, pgettext("function", "Member"))]
        if not self.is_commission:
            seats = [(Seat.BUREAU, pgettext("seat", "Executive")), (Seat.BOARD, pgettext("seat", "Board"))]
            seats.append((Seat.BOTH, pgettext("seat", "Both")))
        seat = SegmentedField([*seats, (Seat.NONE, pgettext("seat", "Leaves")), (None, "")])

        cells = [("person", _("Name"), name, 3 if self.organisations else 4), *others[:-1]]
        if self.organisations:
            cells.append(("organisation", _("Represents"), organisation, 2))
        office = OfficeField()
        office.setMinimumWidth(_MIN_OFFICE_WIDTH)
        cells.append(("office", pgettext("mandate", "Position"), office, 2 if self.organisations else 3))
        cells += [("seat", _("Sits on"), seat, 3), others[-1]]

        self._next_line()
        self.rows.append(row)
        for column, title, control, span in cells:
            self.add(f"{column}_{row}", title, control, span).title.setVisible(len(self.rows) == 1)

        text = _("Shared office: this person keeps it too")
        shares = self.add(f"shares_{row}", text, QCheckBox(text))
        shares.control.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)
        shares.title.hide()
        shares.hide()

    def get_office_field(self, row: str) -> OfficeField:
        return self.get_control(f"office_{row}", OfficeField)

    def get_seat_field(self, row: str) -> SegmentedField:
        return self.get_control(f"seat_{row}", SegmentedField)
