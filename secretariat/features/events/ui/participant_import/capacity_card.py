"""Show what a participant import does to the event's places."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.widgets.basic_controls import (
    label,
    row,
)
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.layout_containers import CardPanel


class EventCapacityCard(CardPanel):
    """Show the places already taken and those added by the import, against the capacity."""

    def __init__(self) -> None:
        super().__init__(margins=(16, 10, 16, 10), spacing=6)
        self.summary = label("", "small")
        self._bar = StackBar()
        self._legend = Legend()
        self.add(row(label(_("Places"), "strong"), None, self.summary), self._bar, self._legend)

    def show_places(self, taken: int, count: int, waiting: int, capacity: int) -> None:
        """Show the places ``taken`` before an import, their ``count`` after it, and those that it puts on hold."""
        taken = min(taken, count)
        added = count - taken
        if waiting:
            outcome = ngettext("{count} on the waiting list", "{count} on the waiting list", waiting)
        elif count < capacity:
            outcome = ngettext("{count} will be left", "{count} will be left", capacity - count)
        else:
            outcome = _("no place left")
        self.summary.setText(_("{count} of {total}, {then}", count=count, total=capacity, then=outcome))

        before = ngettext("{count} place already taken", "{count} places already taken", taken)
        parts = [
            BarPart(value=taken, token="ok_fill", text=before),
            BarPart(value=added, token="accent", text=ngettext("{count} added", "{count} added", added)),
        ]
        self._bar.set_parts(parts, total=max(capacity, count), sentence=self.summary.text())
        self._legend.set_parts(parts)
