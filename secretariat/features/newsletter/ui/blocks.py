"""Show the newsletter's blocks in a list that the user can reorder."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QApplication, QCheckBox, QWidget

from secretariat.core.i18n import _
from secretariat.features.newsletter.rows import (
    BlockRow,
)
from secretariat.features.newsletter.rules import STANDARD_BLOCKS
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    column,
    divider_line,
    icon_button,
    label,
    row,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

_DEBOUNCE_MS = 300
_INDENT = 62
_RIGHT_MARGIN = 16
_SCROLLBAR_WIDTH = 12


class BlockDragHandle(ThemedIcon):
    """Emit ``dragged`` with the pointer's global y coordinate, and ``dropped`` on release."""

    dragged = Signal(int)
    dropped = Signal()

    def __init__(self) -> None:
        super().__init__("grip", "text3")
        self.setCursor(Qt.CursorShape.SizeVerCursor)
        self.setToolTip(_("Drag this section to move it (or Alt+↑ and Alt+↓)"))

    def mousePressEvent(self, event: QMouseEvent) -> None:
        event.accept()  # needed to receive the move and release events

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        self.dragged.emit(event.globalPosition().toPoint().y())

    def mouseReleaseEvent(self, _event: QMouseEvent) -> None:
        self.dropped.emit()


class BlockFrame(Panel):
    """Show one block: a header with checkbox, title, ``note`` and ``link``, above its ``body``.

    Emits ``switched`` when the checkbox is toggled, and ``removed`` when the remove button is clicked.
    """

    switched = Signal(bool)
    removed = Signal()

    def __init__(self, block: BlockRow, body: QWidget) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self.block = block
        self.body = body
        self.is_read_only = False

        name = _(block.kind.label)
        self.grip = BlockDragHandle()
        self.box = QCheckBox()
        self.box.setAccessibleName(name)
        self.box.setFixedWidth(28)
        self.note = ElidedLabel("", "small")
        self.typed_by = label("", "small", tone="accent")
        self.link = button("", "link", compact=True)
        self.remove = icon_button("x", _("Remove this part"), on=self.removed.emit, compact=True)

        self._head = wrap_layout(
            row(
                self.grip,
                6,
                self.box,
                label(name, "strong"),
                9,
                (self.note, 1),
                self.typed_by,
                self.link,
                self.remove,
                spacing=0,
                margins=(12, 0, _RIGHT_MARGIN, 0),
            )
        )
        self._head.setFixedHeight(28)
        self._holder = wrap_layout(column(body, spacing=0, margins=(_INDENT, 4, _RIGHT_MARGIN, 0)))
        self.add(9, self._head, self._holder, 10, divider_line())

        self.box.toggled.connect(self._holder.setVisible)
        self.box.toggled.connect(self.switched)
        set_shown(self.link, False)
        self.show_block(block)

    def show_block(self, block: BlockRow, *, is_read_only: bool = False) -> None:
        """Show whether the block is enabled, and who is editing it on another workstation."""
        self.block = block
        self.is_read_only = is_read_only
        self.box.blockSignals(True)
        self.box.setChecked(block.is_on)
        self.box.blockSignals(False)
        self.box.setEnabled(not is_read_only)
        self.typed_by.setText(_("{name} is editing this section", name=block.typed_by) if block.typed_by else "")
        set_shown(self.typed_by, bool(block.typed_by))
        set_shown(self.grip, not is_read_only)
        set_shown(self.remove, block.kind not in STANDARD_BLOCKS and not is_read_only)
        set_shown(self._holder, block.is_on)

    def set_right_margin(self, margin: int) -> None:
        """Set the right margin of the header and the body, in pixels."""
        for part in (self._head, self._holder):
            layout = part.layout()
            assert layout is not None
            margins = layout.contentsMargins()
            margins.setRight(margin)
            layout.setContentsMargins(margins)

    def set_header_texts(self, note: str, link: str = "") -> None:
        """Set the note and the link text beside the block's title."""
        self.note.setText(note)
        self.link.setText(link)
        set_shown(self.link, bool(link) and self.block.is_on)


class NewsletterBlockList(ScrollColumn):
    """Show reorderable block frames. ``moved`` emits a block's id and new position when a move ends."""

    moved = Signal(int, int)

    def __init__(self, *below: QWidget) -> None:
        self._container = Panel("surface", margins=(0,), spacing=0)
        super().__init__(self._container)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.frames: list[BlockFrame] = []
        self._container.add(*below, None)
        self.verticalScrollBar().rangeChanged.connect(self._adjust_margins)
        self._moved: BlockFrame | None = None
        self._move_timer = make_debounce_timer(self, _DEBOUNCE_MS, self.flush_move)

    @property
    def is_moving(self) -> bool:
        """Return whether a block was moved and ``moved`` has not been emitted yet."""
        return self._moved is not None

    def show_frames(self, frames: Sequence[BlockFrame]) -> None:
        """Show these frames in this order and delete the others."""
        for frame in self.frames:
            if frame not in frames:
                self._container.content.removeWidget(frame)
                frame.hide()
                frame.deleteLater()

        for index, frame in enumerate(frames):
            if frame not in self.frames:
                frame.grip.dragged.connect(lambda y, frame=frame: self._drag(frame, y))
                frame.grip.dropped.connect(self.flush_move)
            if self._container.content.indexOf(frame) != index:
                self._container.content.insertWidget(index, frame)

        self.frames = list(frames)
        self._adjust_margins(0, self.verticalScrollBar().maximum())

    def _adjust_margins(self, _minimum: int, maximum: int) -> None:
        """Take the scrollbar's width from the right margin, so that text does not reflow when it appears."""
        for frame in self.frames:
            frame.set_right_margin(_RIGHT_MARGIN - _SCROLLBAR_WIDTH if maximum else _RIGHT_MARGIN)

    def move_focused_block(self, step: int) -> None:
        """Move the block that has the focus up (-1) or down (1)."""
        focus = QApplication.focusWidget()
        focused_frame = next((frame for frame in self.frames if focus is not None and frame.isAncestorOf(focus)), None)
        if focused_frame is not None:
            self._move_frame(focused_frame, self.frames.index(focused_frame) + step)

    def _drag(self, frame: BlockFrame, y: int) -> None:
        """Move the dragged frame when the pointer passes the middle of a neighbour."""
        local_y = self._container.mapFromGlobal(QPoint(0, y)).y()
        others_above = [
            other for other in self.frames if other is not frame and other.geometry().center().y() < local_y
        ]
        self._move_frame(frame, len(others_above))

    def _move_frame(self, frame: BlockFrame, index: int) -> None:
        if frame.is_read_only or not 0 <= index < len(self.frames) or index == self.frames.index(frame):
            return

        if self._moved is not frame:
            self.flush_move()
        self.frames.remove(frame)
        self.frames.insert(index, frame)
        self._container.content.insertWidget(index, frame)
        self._moved = frame
        self._move_timer.start()
        scroll_into_view(frame)

    def flush_move(self) -> None:
        """Emit ``moved`` now for the pending block move, if there is one."""
        moved = self._moved
        self._moved = None
        if moved is not None:
            self._move_timer.stop()
            self.moved.emit(moved.block.id, self.frames.index(moved))
