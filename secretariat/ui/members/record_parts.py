"""Parts of a record that are there at times only: its drafts, a number to add, the association's own fields."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QWidget

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.directory.rows import NewPhone
from secretariat.ui.notes.tasks import ask_task
from secretariat.ui.widgets.basics import Picture, boxed, button, clear, column, label, row, show_added, spaced
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage

_WIDEST_TITLE = 132

Offer = tuple[str, Callable[[], object]]


def unfinished(page: MembersPage) -> list[Offer]:
    """What waits for the member shown, in words, and what opens it again as it was left."""
    if page.sheet is None:
        return []
    detail, asked, kept = page.sheet.detail, page.actions_, page.context.drafts.names()
    offers: dict[str, Offer] = {
        f"member:{detail.id}": (_("Draft: changes to the record"), page.edit_record),
        f"contact:new:{detail.id}": (_("Draft: new contact"), asked.add_contact),
        f"payment:{detail.id}": (_("Draft: payment"), asked.record_payment),
        f"state:{detail.id}": (_("Draft: change of state"), asked.change_state),
        f"readmission:{detail.id}": (_("Draft: readmission"), asked.readmit),
        f"task:new:{detail.id}": (_("Draft: task"), partial(ask_task, page, party=(detail.id, detail.name))),
        f"headcount:{detail.id}": (_("Draft: headcount"), asked.record_headcount),
    }
    for contact in detail.contacts:
        offers[f"contact:{contact.id}"] = _("Draft: {name}", name=contact.name), partial(asked.edit_contact, contact)
    return [offer for name, offer in offers.items() if name in kept]


class Unfinished(QWidget):
    """A line for each draft, with its button; hidden when there is none."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._lines = column(spacing=2)
        self.setLayout(self._lines)
        self.hide()

    def offer(self, offers: list[Offer]) -> None:
        """Show other drafts."""
        clear(self._lines)
        for said, take_up in offers:
            resume = button(_("Resume"), "link", compact=True, on=take_up, tip=_("Go on with what was typed"))
            resume.setAccessibleDescription(said)
            line = boxed(row(Picture("edit", "warn", 16), (ElidedLabel(said, "small"), 1), resume, spacing=6))
            self._lines.addWidget(line)
        self.setVisible(bool(offers))


class PhoneOffer(Panel):
    """A number that an e-mail was signed with, to be given to its contact; hidden when there is none."""

    def __init__(self, add: Callable[[], object]) -> None:
        super().__init__("soft", margins=(12, 8, 8, 4), spacing=0)
        self._said, self.add_it = label("", "small", wrap=True), button("", "link", compact=True, on=add)
        self.add(self._said, (self.add_it, Qt.AlignmentFlag.AlignRight))
        self.hide()

    def offer(self, new: NewPhone | None) -> None:
        """Show another number, or none."""
        if new is not None:
            self._said.setText(
                _(
                    "{name} signs with a number that the record does not have: {number}.",
                    name=new.contact.name,
                    number=formats.phone(new.number),
                )
            )
            replacing = new.replaced and _("Put it in the place of {number}", number=formats.phone(new.replaced))
            self.add_it.setText(replacing or _("Add to the contact"))
        self.setVisible(new is not None)


class FieldValues(QWidget):
    """Titles and what they hold, in two columns."""

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout(self)
        spaced(self._grid, spacing=4)
        self._grid.setHorizontalSpacing(12)
        self._grid.setColumnStretch(1, 1)
        self._shown: Mapping[str, str] | None = None

    def set_values(self, values: Mapping[str, str]) -> None:
        """Show other fields; there is a sentence for none."""
        if values == self._shown:
            return
        self._shown = values
        clear(self._grid)
        for at, (title, text) in enumerate(values.items()):
            named = ElidedLabel(title, "small")
            named.setFixedWidth(min(_WIDEST_TITLE, named.sizeHint().width() + 4))
            self._grid.addWidget(named, at, 0)
            self._grid.addWidget(ElidedLabel(text), at, 1)
        if not values:
            self._grid.addWidget(label(_("None is filled in."), "small"), 0, 0, 1, 2)
        show_added(self._grid)
