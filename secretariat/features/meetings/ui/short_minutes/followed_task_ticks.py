"""Tick the to-dos of earlier meetings in short minutes."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.features.meetings.short_minutes.documents import format_followed_heading
from secretariat.features.meetings.short_minutes.rows import FollowedTask, ShortMinutes
from secretariat.features.meetings.ui.short_minutes.tick_boxes import make_tick_box, make_tick_heading
from secretariat.ui.widgets.basic_controls import clear_layout
from secretariat.ui.widgets.flow_layout import FlowLayout


class FollowedTaskTicks(QWidget):
    """List the to-dos of earlier meetings, or hide if there are none. ``edited`` emits all of them."""

    edited = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._tasks: tuple[FollowedTask, ...] = ()
        self.boxes: list[QCheckBox] = []
        self._flow = FlowLayout(self, spacing=10)

    def show_tasks(self, content: ShortMinutes) -> None:
        tasks = content.followed
        if [task.text for task in tasks] != [task.text for task in self._tasks]:
            clear_layout(self._flow)
            self.boxes = [make_tick_box(task.text) for task in tasks]
            if tasks:
                for widget in (make_tick_heading(format_followed_heading(content)), *self.boxes):
                    self._flow.addWidget(widget)
                    widget.show()
            for index, box in enumerate(self.boxes):
                box.clicked.connect(partial(self._on_tick, index))

        self._tasks = tasks
        for box, task in zip(self.boxes, tasks, strict=True):
            box.setChecked(task.is_done)
        self.setVisible(bool(tasks))

    def _on_tick(self, index: int, _checked: bool = False) -> None:
        tasks = list(self._tasks)
        tasks[index] = replace(tasks[index], is_done=self.boxes[index].isChecked())
        self.edited.emit(tuple(tasks))
