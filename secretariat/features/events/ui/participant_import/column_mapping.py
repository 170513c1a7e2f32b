"""Let the user assign roles to the columns of a participant file whose headers are unclear."""

from __future__ import annotations

from functools import partial
from itertools import islice

from PySide6.QtCore import Signal

from secretariat.core.i18n import _, get_choice_labels
from secretariat.features.events.commands.tickets_and_participant_import import ParticipantFile
from secretariat.features.events.rules.participant_import.column_detection import REPEATABLE_COLUMNS, ParticipantColumn
from secretariat.ui.widgets.basic_controls import label, row, with_accessible_name
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.labelled_search_combo_fields import EnumField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

_SAMPLES_SHOWN, _ROWS_SAMPLED, _MAX_COLUMNS = 3, 20, 120


class ParticipantColumnsPane(ScrollColumn):
    """Show a role selector for each column; emit ``changed`` when a role is picked."""

    changed = Signal()

    def __init__(self, file: ParticipantFile) -> None:
        pane = Panel("surface", margins=(26, 12, 26, 12), spacing=6)
        super().__init__(pane)
        self._hidden_roles = file.held[_MAX_COLUMNS:]
        self.combos: list[EnumField] = []
        pane.add(label(_("What does each column hold?"), "sub"))
        rows = list(islice(file.table.rows, _ROWS_SAMPLED))
        for position, header in enumerate(file.table.headers[:_MAX_COLUMNS]):
            combo = with_accessible_name(
                EnumField(ParticipantColumn, get_choice_labels(ParticipantColumn)),
                _("Column: {name}", name=header),
                width=270,
            )
            combo.set_value(file.held[position])
            combo.activated.connect(partial(self._on_role_chosen, position))
            samples = list(
                dict.fromkeys(
                    " ".join(table_row.cells[position].split()) for table_row in rows if table_row.cells[position]
                )
            )[:_SAMPLES_SHOWN]
            cells = ElidedLabel(" · ".join(samples), "small")
            pane.add(row((ElidedLabel(header, "strong"), 2), (cells, 3), combo, spacing=16))
            self.combos.append(combo)
        pane.add(None)

    def column_roles(self) -> tuple[ParticipantColumn, ...]:
        """Return the role selected for each column of the file."""
        return (*(ParticipantColumn(combo.value()) for combo in self.combos), *self._hidden_roles)

    def _on_role_chosen(self, chosen: int, _index: int) -> None:
        """Remove a non-repeatable role from the column that had it before."""
        roles = self.column_roles()
        for position, combo in enumerate(self.combos):
            if position != chosen and roles[position] is roles[chosen] and roles[position] not in REPEATABLE_COLUMNS:
                combo.set_value(ParticipantColumn.NOTHING)
        self.changed.emit()
