"""« Modèles »: every text that is delivered, when it was last sent, and whether the association made it its own."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date

from secretariat.application import Application
from secretariat.application.wordings import GROUPS
from secretariat.base.formats import short_date
from secretariat.base.i18n import _
from secretariat.directory.phrases import own_letters
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.widgets.basics import button, label, row
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.panels import Panel, framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView


@dataclass(frozen=True, slots=True, kw_only=True)
class WordingRow:
    """One text; ``used_for`` is the part of the program that sends it."""

    id: int
    name: str
    label: str
    used_for: str
    last_on: date | None
    is_changed: bool


class WordingList(Panel):
    """``opened`` is called with the name of a text at Entrée or a double click, ``copied`` at « Nouveau »."""

    def __init__(self, context: UiContext, opened: Callable[[str], object], copied: Callable[[str], object]) -> None:
        super().__init__("window", margins=(16, 12, 16, 16), spacing=12)
        self._context = context
        self.model = RowsModel(_columns(), search=lambda row: row.label)
        self.table = RowsView(self.model, name=_("Models"))
        self.table.setSelectionMode(RowsView.SelectionMode.SingleSelection)
        self.table.activated_row.connect(lambda chosen: opened(chosen.name))
        change = button(_("Change the text"), icon="edit", on=lambda: self._open(opened))
        self.new = button(_("New model"), icon="plus", on=lambda: self._open(copied))
        self.new.setToolTip(_("Begins with the chosen letter to members, else with the free letter"))
        self.add(row(label(_("One text serves the e-mail and the letter."), "muted"), None, self.new, change))
        self.add((framed(self.table), 1))
        self._live = Live(self, context, self._read, self.model.replace)

    def _open(self, opened: Callable[[str], object]) -> None:
        """The text that is chosen, or the first one."""
        chosen = self.table.current_row() or next(iter(self.model.shown_rows()), None)
        if chosen is not None:
            opened(chosen.name)

    def _read(self, app: Application) -> tuple[WordingRow, ...]:
        last = {row.kind: self._context.local(row.created_at).date() for row in reversed(app.outbox.mailings())}
        changed = app.association.changed_wordings()
        kinds = [(group, kind) for group, kinds in GROUPS.items() for kind in kinds]
        kinds += [(kinds[-1][0], kind) for kind in own_letters(changed)]
        return tuple(
            WordingRow(
                id=at,
                name=kind.name,
                label=_(kind.label),
                used_for=_(group),
                last_on=last.get(kind.name),
                is_changed=kind.name in changed,
            )
            for at, (group, kind) in enumerate(kinds, start=1)
        )


def _columns() -> tuple[Column, ...]:
    return (
        Column(key="label", title=lambda: _("Model"), width=300, stretch=1),
        Column(key="used_for", title=lambda: _("Used for"), width=160, kind="muted"),
        Column(key="last_on", title=lambda: _("Last sent"), width=120, kind="muted", value=lambda row: row.last_on,
               text=lambda row: short_date(row.last_on) if row.last_on else ""),
        Column(key="is_changed", title=lambda: _("Text"), width=160, kind="muted",
               text=lambda row: _("Your own text") if row.is_changed else _("As delivered")),
    )  # fmt: skip
