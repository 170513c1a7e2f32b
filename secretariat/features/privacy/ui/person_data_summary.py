"""Summarise the data held on a person: retention, consents and the latest rows of each kind."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtWidgets import QGridLayout, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.features.members.ui.shared.consent_history_and_dialog import ConsentHistoryWidget
from secretariat.features.privacy.rows import DossierSection, PersonalDataDossier
from secretariat.features.privacy.text import format_retention
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    Pill,
    button,
    clear_layout,
    column,
    divider_line,
    fill_layout,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import SectionTitle

_MAX_ROWS = 3
_MAX_CHARS = 160


class PersonalDataSummary(QWidget):
    """Show a dossier. ``consent`` is called with (purpose, is_refused); None means read-only."""

    def __init__(self, consent: Callable[[str, bool], Any] | None, request: Callable[[], Any]) -> None:
        super().__init__()
        self._consent, self._request = consent, request
        self._box = column(spacing=10)
        self.setLayout(self._box)
        self._dossier: PersonalDataDossier | None = None

    def show_loading(self) -> None:
        """Replace the content with a loading message."""
        self._dossier = None
        clear_layout(self._box)
        fill_layout(self._box, label(_("Looking through the file"), "muted"), None)

    def show_dossier(self, dossier: PersonalDataDossier) -> None:
        """Show a person's data; an unchanged dossier is not redrawn."""
        if dossier == self._dossier:
            return
        self._dossier, person = dossier, dossier.person
        clear_layout(self._box)
        state = Pill(person.standing, "warn" if person.until and person.until < dossier.on else "neutral", small=True)
        subtitle = " · ".join(filter(None, (person.organisation, person.email)))
        name = column(label(person.name, "sub", wrap=True), label(subtitle, "small", wrap=True), spacing=1)
        fill_layout(self._box, wrap_layout(row(Avatar(person.name, 40), (name, 1), state, spacing=12)))
        if person.standing:
            fill_layout(self._box, label(format_retention(person, dossier.on), "muted", wrap=True))
        if self._consent is not None:
            request_button = button(_("Note a request…"), "link", icon="plus", compact=True, on=self._request)
            fill_layout(self._box, wrap_layout(row(request_button, None)))
        if person.id > 0:
            fill_layout(
                self._box,
                divider_line(),
                SectionTitle(_("Consents")),
                ConsentHistoryWidget(dossier.consents, self._consent),
            )
        first, *others = dossier.parts
        fill_layout(self._box, divider_line(), SectionTitle(first.title), _build_field_grid(first))
        for part in others:
            if part.title != _("Consents"):
                fill_layout(
                    self._box,
                    divider_line(),
                    SectionTitle(f"{part.title} ({len(part.rows)})"),
                    _build_latest_rows(part),
                )
        fill_layout(self._box, None)
        show_added_widgets(self._box)


def _build_field_grid(part: DossierSection) -> QWidget:
    grid = QGridLayout()
    grid.setContentsMargins(0, 0, 0, 0)
    grid.setHorizontalSpacing(16)
    grid.setVerticalSpacing(4)
    grid.setColumnStretch(1, 1)
    for index, (title, value) in enumerate(part.rows):
        grid.addWidget(label(title, "muted"), index, 0)
        grid.addWidget(label(_truncate(value), wrap=True), index, 1)
    return wrap_layout(grid)


def _build_latest_rows(part: DossierSection) -> QWidget:
    labels = [
        label(_truncate(" · ".join(filter(None, cells))), wrap=True) for cells in reversed(part.rows[-_MAX_ROWS:])
    ]
    if (more := len(part.rows) - _MAX_ROWS) > 0:
        labels.append(label(ngettext("and {count} other, in the PDF", "and {count} others, in the PDF", more), "small"))
    return wrap_layout(column(*labels, spacing=4))


def _truncate(text: str) -> str:
    text = " ".join(text.split(" ")).replace("\n", ", ")
    return text if len(text) <= _MAX_CHARS else text[:_MAX_CHARS].rpartition(" ")[0] + " …"
