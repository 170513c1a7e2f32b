"""The parts of the letter, one below the other: each with its box and the grip that moves it."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QApplication, QCheckBox, QWidget

from secretariat.base.i18n import _
from secretariat.newsletter.rows import BlockRow
from secretariat.newsletter.rules import STANDING
from secretariat.ui.pause import pause
from secretariat.ui.sight import keep_in_sight
from secretariat.ui.widgets.basics import Picture, boxed, button, column, icon_button, label, line, row, set_shown
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Panel, ScrollColumn

_PAUSE_MS = 300
_INDENT, _RIGHT, _BAR = 62, 16, 12


class Grip(Picture):
    """``dragged`` gives where the pointer is on the screen, ``dropped`` when it lets go."""

    dragged = Signal(int)
    dropped = Signal()

    def __init__(self) -> None:
        super().__init__("grip", "text3")
        self.setCursor(Qt.CursorShape.SizeVerCursor)
        self.setToolTip(_("Drag it, or press Alt+↑ ↓, to move this part"))

    def mousePressEvent(self, event: QMouseEvent) -> None:
        event.accept()  # what follows comes here too

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        self.dragged.emit(event.globalPosition().toPoint().y())

    def mouseReleaseEvent(self, _event: QMouseEvent) -> None:
        self.dropped.emit()


class BlockFrame(Panel):
    """One part: ``body`` is what it holds, ``note`` and ``link`` stand beside its title.

    ``switched`` when its box was clicked, ``removed`` when somebody takes out what was added.
    """

    switched = Signal(bool)
    removed = Signal()

    def __init__(self, block: BlockRow, body: QWidget) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self.block, self.body = block, body
        name = _(block.kind.label)
        self.grip, self.box = Grip(), QCheckBox()
        self.box.setAccessibleName(name)
        self.box.setFixedWidth(28)
        self.note = ElidedLabel("", "small")
        self.typed_by = label("", "small", tone="accent")
        self.link = button("", "link", compact=True)
        self.remove = icon_button("x", _("Remove this part"), on=self.removed.emit, compact=True)
        self._head = boxed(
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
                margins=(12, 0, _RIGHT, 0),
            )
        )
        self._head.setFixedHeight(28)
        self._holder = boxed(column(body, spacing=0, margins=(_INDENT, 4, _RIGHT, 0)))
        self.add(9, self._head, self._holder, 10, line())
        self.box.toggled.connect(self._holder.setVisible)
        self.box.toggled.connect(self.switched)
        set_shown(self.link, False)
        self.show_block(block)

    def show_block(self, block: BlockRow, *, is_read_only: bool = False) -> None:
        """Show whether it is in the letter, and who works on it elsewhere."""
        self.block = block
        self.box.blockSignals(True)
        self.box.setChecked(block.is_on)
        self.box.blockSignals(False)
        self.box.setEnabled(not is_read_only)
        self.typed_by.setText(_("{name} is writing here", name=block.typed_by) if block.typed_by else "")
        set_shown(self.typed_by, bool(block.typed_by))
        set_shown(self.grip, not is_read_only)
        set_shown(self.remove, block.kind not in STANDING and not is_read_only)
        set_shown(self._holder, block.is_on)

    def set_right(self, margin: int) -> None:
        """Leave that much free at the right."""
        for part in (self._head, self._holder):
            layout = part.layout()
            assert layout is not None
            around = layout.contentsMargins()
            around.setRight(margin)
            layout.setContentsMargins(around)

    def say(self, note: str, link: str = "") -> None:
        """What stands beside the title."""
        self.note.setText(note)
        self.link.setText(link)
        set_shown(self.link, bool(link) and self.block.is_on)


class Blocks(ScrollColumn):
    """``moved`` gives the id of a part and its new place, once it has come to rest."""

    moved = Signal(int, int)

    def __init__(self, *below: QWidget) -> None:
        self._paper = Panel("surface", margins=(0,), spacing=0)
        super().__init__(self._paper)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.frames: list[BlockFrame] = []
        self._paper.add(*below, None)
        self.verticalScrollBar().rangeChanged.connect(self._make_room)
        self._moved: BlockFrame | None = None
        self._rest = pause(self, _PAUSE_MS, self.tell)

    @property
    def is_moving(self) -> bool:
        """A part was moved, and nobody was told yet."""
        return self._moved is not None

    def show_frames(self, frames: Sequence[BlockFrame]) -> None:
        """Show these parts in this order; the others go."""
        for each in self.frames:
            if each not in frames:
                self._paper.content.removeWidget(each)
                each.hide()
                each.deleteLater()
        for at, each in enumerate(frames):
            if each not in self.frames:
                each.grip.dragged.connect(lambda y, each=each: self._drag(each, y))
                each.grip.dropped.connect(self.tell)
            if self._paper.content.indexOf(each) != at:
                self._paper.content.insertWidget(at, each)
        self.frames = list(frames)
        self._make_room(0, self.verticalScrollBar().maximum())

    def _make_room(self, _least: int, most: int) -> None:
        """The bar stands in the margin: no line gets shorter when it comes."""
        for each in self.frames:
            each.set_right(_RIGHT - _BAR if most else _RIGHT)

    def step(self, by: int) -> None:
        """Move the part in which the cursor is up (-1) or down (1)."""
        focus = QApplication.focusWidget()
        found = next((each for each in self.frames if focus is not None and each.isAncestorOf(focus)), None)
        if found is not None:
            self._put(found, self.frames.index(found) + by)

    def _drag(self, frame: BlockFrame, y: int) -> None:
        """Follow the pointer past the middle of the neighbours."""
        place = self._paper.mapFromGlobal(QPoint(0, y)).y()
        self._put(frame, sum(each.geometry().center().y() < place for each in self.frames if each is not frame))

    def _put(self, frame: BlockFrame, at: int) -> None:
        if frame.grip.isHidden() or not 0 <= at < len(self.frames) or at == self.frames.index(frame):
            return
        if self._moved is not frame:
            self.tell()
        self.frames.remove(frame)
        self.frames.insert(at, frame)
        self._paper.content.insertWidget(at, frame)
        self._moved = frame
        self._rest.start()
        keep_in_sight(frame)

    def tell(self) -> None:
        """Tell where the part that was moved last came to rest."""
        moved, self._moved = self._moved, None
        if moved is not None:
            self._rest.stop()
            self.moved.emit(moved.block.id, self.frames.index(moved))
