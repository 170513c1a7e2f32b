"""Show the right column of the live meeting: the agenda points with their results, above the notes card."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QSize, Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QAbstractButton, QLayout, QWidget

from secretariat.core.i18n import N_, _, pgettext
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.agenda_points import AgendaPoint
from secretariat.features.meetings.ui.live_meeting.notes_card import NotesCard
from secretariat.features.meetings.voting.rules.election_winners import keeps_seat
from secretariat.ui import theme
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    clear_layout,
    column,
    icon_button,
    label,
    row,
)
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.row_button import RowButton

WIDTH = 264
_STATE_LABELS = {
    ResolutionState.WITHDRAWN: N_("withdrawn"),
    ResolutionState.NOT_PUT: N_("not put to the vote"),
    ResolutionState.OPEN: N_("vote running"),
}


def format_point_status(point: AgendaPoint) -> str:
    """Describe a point's result or voting method, noting if it was not on the agenda sent (AG-10)."""
    is_late = point.resolution is not None and point.resolution.is_late
    status = _format_progress(point)
    return _("{said}, not in the convocation", said=status) if is_late else status


def _format_progress(point: AgendaPoint) -> str:
    resolution = point.resolution
    election = point.election
    if point.slate is not None and point.is_done:
        resolution = None
        election = point.slate

    if resolution is not None:
        if resolution.figures is not None:
            return captions.format_agenda_result(resolution.figures)
        if resolution.state in _STATE_LABELS:
            return _(_STATE_LABELS[resolution.state])
        return captions.format_majority_name(resolution.rule).lower()

    if election is not None:
        if election.is_closed:
            return _("{count} elected", count=sum(map(keeps_seat, election.candidates)))
        if election.round_rows:
            return _("round {number}", number=election.round_rows[-1].number)
        return _("secret ballot") if election.is_secret else _("election")
    # Its resolution is created at the opening.
    return _("to be voted") if point.lacks_vote else pgettext("point", "no vote")


class _PointRow(RowButton):
    def __init__(self, point: AgendaPoint, *, is_current: bool) -> None:
        super().__init__()
        self.setCheckable(False)
        self._is_current = is_current

        title = label(point.title, "medium", wrap=True)
        title.setMinimumWidth(1)
        if is_current:
            set_prop(title, tone="accent")
        number = label(str(point.number), "strong", tone="accent" if is_current else "")
        number.setFixedWidth(22)
        number.setAlignment(Qt.AlignmentFlag.AlignTop)
        status = format_point_status(point)
        status_label = label(status, "small", wrap=True)
        status_label.setMinimumWidth(1)

        inside = row(number, (column(title, status_label, spacing=0), 1), spacing=4, margins=(8, 4, 8, 4))
        if point.is_done:
            if point.resolution is None or point.resolution.state is ResolutionState.ADOPTED:
                inside.addWidget(ThemedIcon("checkcircle", "ok", 16))
            else:
                inside.addWidget(ThemedIcon("x", "bad", 16))
        elif is_current:
            inside.addWidget(ThemedIcon("right", "accent_text", 16))

        inside.setSizeConstraint(QLayout.SizeConstraint.SetNoConstraint)
        self.setLayout(inside)
        for child in self.findChildren(QWidget):
            child.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.setAccessibleName(f"{point.number}. {point.title}, {status}")

    def sizeHint(self) -> QSize:
        # Keep to the column width so that long titles wrap.
        width = WIDTH - 48
        return QSize(width, self.heightForWidth(width))

    def minimumSizeHint(self) -> QSize:
        return self.sizeHint()

    def hasHeightForWidth(self) -> bool:
        return True

    def heightForWidth(self, width: int) -> int:
        layout = self.layout()
        assert layout is not None
        return layout.heightForWidth(width)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        # Leave Enter to the vote; Space selects the point.
        QAbstractButton.keyPressEvent(self, event)

    def paintEvent(self, event: QPaintEvent) -> None:
        if self._is_current:
            painter = QPainter(self)
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(theme.current().color("selected"))
            painter.drawRoundedRect(self.rect().toRectF(), 6, 6)
            painter.end()
        super().paintEvent(event)


class AgendaColumn(Panel):
    """Show the list of agenda points above the notes card."""

    chosen = Signal(str)
    add_requested = Signal()
    offices_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("surface", margins=(0,), spacing=0, parent=parent)
        self.setFixedWidth(WIDTH)
        self.count = label("", "small")
        self.add_button = icon_button("plus", _("Add a resolution"), on=self.add_requested.emit, key="F7")
        self.offices_button = icon_button("usercheck", _("Election of officers…"), on=self.offices_requested.emit)
        head = row(
            label(_("Agenda"), "sub"), None, self.count, self.offices_button, self.add_button, margins=(20, 8, 12, 4)
        )

        self._holder = Panel("surface", margins=(12, 0, 12, 8), spacing=3)
        self.notes = NotesCard()
        foot = Panel("surface", margins=(12, 8, 12, 12), spacing=0)
        foot.add(self.notes)
        self.add(head)
        self._scroll = ScrollColumn(self._holder)
        self._current: QWidget | None = None
        self._scroll.verticalScrollBar().rangeChanged.connect(lambda _least, _most: self._scroll_to_current())
        self.add((self._scroll, 1), foot)

    def show_points(self, points: Sequence[AgendaPoint], current: str, *, has_opened: bool) -> None:
        """Show the agenda points and highlight the one whose key is ``current``."""
        clear_layout(self._holder.content)
        self._current = None
        for point in points:
            point_row = _PointRow(point, is_current=point.key == current)
            point_row.clicked.connect(lambda _checked=False, key=point.key: self.chosen.emit(key))
            self._holder.add(point_row)
            if point.key == current:
                self._current = point_row
        self._holder.add(None)

        votes = [point for point in points if point.has_vote]
        done = sum(point.is_done for point in votes)
        self.count.setText(_("{done} of {count}", done=done, count=len(votes)) if votes and has_opened else "")

        if self._current is not None:
            QTimer.singleShot(0, self._current, self._scroll_to_current)  # The row has no position until laid out.

    def _scroll_to_current(self) -> None:
        if self._current is not None and self._current.parent() is self._holder:
            self._scroll.ensureWidgetVisible(self._current, 0, 24)
