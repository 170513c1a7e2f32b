"""The columns of a file of participants, each with what it holds: asked when its headers do not tell."""

from __future__ import annotations

from functools import partial
from itertools import islice

from PySide6.QtCore import Signal

from secretariat.base.i18n import _, labels
from secretariat.events.commands.tickets import ListFile
from secretariat.events.rules.lists.columns import SEVERAL, Held
from secretariat.ui.widgets.basics import label, named, row
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import EnumField
from secretariat.ui.widgets.panels import Panel, ScrollColumn

_SHOWN, _LOOKED_AT, _MOST_COLUMNS = 3, 20, 120


class MeaningsPane(ScrollColumn):
    """``changed`` when a column is said to hold something else."""

    changed = Signal()

    def __init__(self, file: ListFile) -> None:
        pane = Panel("surface", margins=(26, 12, 26, 12), spacing=6)
        super().__init__(pane)
        self._beyond = file.held[_MOST_COLUMNS:]
        self.combos: list[EnumField] = []
        pane.add(label(_("What does each column hold?"), "sub"))
        rows = list(islice(file.table.rows, _LOOKED_AT))
        for at, header in enumerate(file.table.headers[:_MOST_COLUMNS]):
            combo = named(EnumField(Held, labels(Held)), _("Column: {name}", name=header), width=270)
            combo.set_value(file.held[at])
            combo.activated.connect(partial(self._choose, at))
            seen = list(dict.fromkeys(" ".join(each.cells[at].split()) for each in rows if each.cells[at]))[:_SHOWN]
            cells = ElidedLabel(" · ".join(seen), "small")
            pane.add(row((ElidedLabel(header, "strong"), 2), (cells, 3), combo, spacing=16))
            self.combos.append(combo)
        pane.add(None)

    def held(self) -> tuple[Held, ...]:
        """What each column is said to hold."""
        return (*(Held(combo.value()) for combo in self.combos), *self._beyond)

    def _choose(self, chosen: int, _index: int) -> None:
        """What only one column can hold leaves the other one."""
        held = self.held()
        for at, combo in enumerate(self.combos):
            if at != chosen and held[at] is held[chosen] and held[at] not in SEVERAL:
                combo.set_value(Held.NOTHING)
        self.changed.emit()
