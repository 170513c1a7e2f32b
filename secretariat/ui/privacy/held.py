"""One person at a glance: until when, what was agreed to, and the first lines of each thing that is held."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtWidgets import QGridLayout, QWidget

from secretariat.base.i18n import _, ngettext
from secretariat.privacy.phrases import keeping_text
from secretariat.privacy.rows import Dossier, Part
from secretariat.ui.members.consents import ConsentLines
from secretariat.ui.widgets.basics import Avatar, Pill, boxed, button, clear, column, fill, label, line, row, show_added
from secretariat.ui.widgets.panels import SectionTitle

_FIRST = 3
_LONGEST = 160


class HeldSheet(QWidget):
    """``consent`` is called with a purpose and whether it is refused; without it nothing is offered that records."""

    def __init__(self, consent: Callable[[str, bool], Any] | None, request: Callable[[], Any]) -> None:
        super().__init__()
        self._consent, self._request = consent, request
        self._box = column(spacing=10)
        self.setLayout(self._box)
        self._held: Dossier | None = None

    def wait(self) -> None:
        """Show nobody while the next one is read."""
        self._held = None
        clear(self._box)
        fill(self._box, label(_("Looking through the file"), "muted"), None)

    def show_held(self, held: Dossier) -> None:
        """Show a person; the same one stays as he is under the hand."""
        if held == self._held:
            return
        self._held, person = held, held.person
        clear(self._box)
        state = Pill(person.standing, "warn" if person.until and person.until < held.on else "neutral", small=True)
        said = " · ".join(filter(None, (person.organisation, person.email)))
        name = column(label(person.name, "sub", wrap=True), label(said, "small", wrap=True), spacing=1)
        fill(self._box, boxed(row(Avatar(person.name, 40), (name, 1), state, spacing=12)))
        if person.standing:
            fill(self._box, label(keeping_text(person, held.on), "muted", wrap=True))
        if self._consent is not None:
            noting = button(_("Note a request…"), "link", icon="plus", compact=True, on=self._request)
            fill(self._box, boxed(row(noting, None)))
        if person.id > 0:
            fill(self._box, line(), SectionTitle(_("Consents")), ConsentLines(held.consents, self._consent))
        first, *others = held.parts
        fill(self._box, line(), SectionTitle(first.title), _fields(first))
        for part in others:
            if part.title != _("Consents"):
                fill(self._box, line(), SectionTitle(f"{part.title} ({len(part.rows)})"), _lines(part))
        fill(self._box, None)
        show_added(self._box)


def _fields(part: Part) -> QWidget:
    grid = QGridLayout()
    grid.setContentsMargins(0, 0, 0, 0)
    grid.setHorizontalSpacing(16)
    grid.setVerticalSpacing(4)
    grid.setColumnStretch(1, 1)
    for at, (title, value) in enumerate(part.rows):
        grid.addWidget(label(title, "muted"), at, 0)
        grid.addWidget(label(_short(value), wrap=True), at, 1)
    return boxed(grid)


def _lines(part: Part) -> QWidget:
    """The latest ones."""
    said = [label(_short(" · ".join(filter(None, cells))), wrap=True) for cells in reversed(part.rows[-_FIRST:])]
    if (more := len(part.rows) - _FIRST) > 0:
        said.append(label(ngettext("and {count} other, in the PDF", "and {count} others, in the PDF", more), "small"))
    return boxed(column(*said, spacing=4))


def _short(text: str) -> str:
    text = " ".join(text.split(" ")).replace("\n", ", ")
    return text if len(text) <= _LONGEST else text[:_LONGEST].rpartition(" ")[0] + " …"
