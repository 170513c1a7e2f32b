"""« Modèles »: every text that is delivered, when it was last sent, and whether the association made it its own."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from PySide6.QtCore import QModelIndex

from secretariat.application import Application
from secretariat.application.wordings import GROUPS
from secretariat.association.commands import SetWording
from secretariat.base.formats import short_date
from secretariat.base.i18n import _
from secretariat.directory.phrases import OWN, own_letters
from secretariat.directory.places import Rewording
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.mailing.desk_drafts import model_name, typed_name
from secretariat.ui.widgets.basics import button, label, row, set_shown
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
    """A text is changed on the desk, beside the page of a reader; so is a new one, which begins as a copy."""

    def __init__(self, context: UiContext) -> None:
        super().__init__("window", margins=(16, 12, 16, 16), spacing=12)
        self._context = context
        self.model = RowsModel(_columns(), search=lambda row: row.label)
        self.table = RowsView(self.model, name=_("Models"))
        self.table.setSelectionMode(RowsView.SelectionMode.SingleSelection)
        self.table.activated_row.connect(lambda _row: self._open())
        self.table.remove_asked.connect(lambda _rows: self._delete())
        self.table.current_changed.connect(lambda _row: self._offer())
        self.model.shown_changed.connect(self._offer)
        is_read_only = context.opened.store.is_read_only
        change = button(_("See the text") if is_read_only else _("Change the text"), icon="edit", on=self._open)
        self.new = button(_("New model"), icon="plus", on=lambda: self._open(is_copy=True))
        self.new.setToolTip(_("Begins with the chosen letter to members, else with the free letter"))
        self.delete = button(_("Delete this model"), "quiet", icon="trash", on=self._delete)
        said = label(_("One text serves the e-mail and the letter."), "muted")
        self.add(row(said, None, self.delete, self.new, change))
        self.add((framed(self.table), 1))
        set_shown(self.new, not is_read_only)
        self._offer()
        self._live = Live(self, context, self._read, self._show)

    def _show(self, rows: tuple[WordingRow, ...]) -> None:
        """A model that was just made is the chosen one."""
        known = {each.name for each in self.model.rows}
        self.model.replace(rows)
        if known and (new := next((each for each in rows if each.name not in known), None)):
            self.table.select_id(new.id)

    def _open(self, *, is_copy: bool = False) -> None:
        """The text that is chosen, or the first one."""
        chosen = self.table.current_row() or next(iter(self.model.shown_rows()), None)
        if chosen is not None:
            self._context.go_to(Rewording(chosen.name, is_copy))

    def _own(self) -> str:
        """The name of the chosen model, if it is one that can be deleted."""
        chosen = self.table.current_row()
        name = str(chosen.name) if chosen is not None else ""
        return name if name.startswith(OWN) and not self._context.opened.store.is_read_only else ""

    def _offer(self) -> None:
        set_shown(self.delete, bool(self._own()))

    def _delete(self) -> None:
        """« Annuler » brings it back."""
        app = self._context.opened
        if name := self._own():
            self._context.drafts.forget(typed_name(model_name(name)))
            self.table.clearSelection()  # a key struck twice takes no second one
            self.table.setCurrentIndex(QModelIndex())
            act(
                self._context, lambda _progress: app.association.set_wording(SetWording(name=name, body="")), owner=self
            )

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
        Column(
            key="last_on",
            title=lambda: _("Last sent"),
            width=120,
            kind="muted",
            value=lambda row: row.last_on,
            text=lambda row: short_date(row.last_on) if row.last_on else "",
        ),
        Column(
            key="is_changed",
            title=lambda: _("Text"),
            width=160,
            kind="muted",
            text=lambda row: _("Your own text") if row.is_changed else _("As delivered"),
        ),
    )
