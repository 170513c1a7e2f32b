"""Show the candidates of an election by a single vote."""

from __future__ import annotations

from PySide6.QtWidgets import QGridLayout

from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.meetings.voting.rows import ElectionRow
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    clear_layout,
    column,
    label,
    row,
    set_layout_spacing,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel

_MAX_COLUMNS = 4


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
