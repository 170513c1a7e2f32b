"""Build the parts that the cards of a resolution and of an election share."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import _
from secretariat.ui.widgets.basic_controls import (
    button,
)
from secretariat.ui.widgets.flow_layout import FlowLayout
from secretariat.ui.widgets.layout_containers import CardPanel


def build_flow_row(*parts: QWidget) -> QWidget:
    """Build a container that lays out widgets side by side and wraps them."""
    widget = QWidget()
    flow = FlowLayout(widget, spacing=8)
    for part in parts:
        flow.addWidget(part)
    return widget


def build_voting_method_tag(on: Callable[[], object]) -> QPushButton:
    """Build the tag button that shows and changes the voting method."""
    widget = button("", "tag", icon="down", on=on, tip=_("Change the voting method (M)"))
    widget.setLayoutDirection(Qt.LayoutDirection.RightToLeft)
    return widget


def build_print_ballot_link(on: Callable[[], object]) -> QPushButton:
    return button(_("Print the ballots"), "link", icon="printer", compact=True, on=on)


def build_candidates_link(on: Callable[[], object]) -> QPushButton:
    return button(_("Seats and candidates…"), "link", icon="people", compact=True, on=on)


def build_import_votes_link(on: Callable[[], object]) -> QPushButton:
    """Build the link that imports the result file of votes cast in advance."""
    widget = button(_("Import the result…"), "link", icon="upload", compact=True, on=on)
    widget.setToolTip(_("Import online or postal votes (I)"))
    return widget


def set_card_compact(card: CardPanel, is_compact: bool) -> None:
    """Reduce or restore the margins and spacing of a card, for small windows."""
    margins = (16, 5, 16, 5) if is_compact else (20, 14, 20, 14)
    card.content.setContentsMargins(*margins)
    card.content.setSpacing(0 if is_compact else 8)
