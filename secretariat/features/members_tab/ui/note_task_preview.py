"""Show under the notes of the member form the tasks that they will create."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date

from secretariat.core.i18n import _
from secretariat.features.tasks.rules.task_extraction_from_notes import (
    MAX_TASKS_PER_NOTE,
    TASK_SCAN_LENGTH,
    extract_tasks,
)
from secretariat.features.tasks.rules.tasks import ParsedTask, format_task_preview
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.validated_form_grid import FormWidget

_NOTES_KEY = "notes"


class NoteTaskPreview:
    """Preview the tasks that the notes field will create.

    Sentences already in ``saved_notes`` create no task again. ``member_name`` returns the name to use in the tasks.
    """

    def __init__(
        self, form: FormWidget, saved_notes: Callable[[], str], member_name: Callable[[], str], today: date
    ) -> None:
        self._form = form
        self._saved_notes = saved_notes
        self._member_name = member_name
        self._today = today
        self._is_wanted = True

        self.dismiss_button = button(_("Do not create a task"), "link", compact=True, on=self._dismiss_tasks)
        self.dismiss_button.hide()
        form.fields[_NOTES_KEY].add_action(self.dismiss_button)
        form.set_check(_NOTES_KEY, lambda _text: self._compute_hint())
        self.refresh()

    def tasks(self) -> tuple[ParsedTask, ...]:
        """Return the new tasks detected in the notes, or none if the user dismissed them."""
        if not self._is_wanted:
            return ()

        typed_tasks = self._extract_tasks(str(self._form.value(_NOTES_KEY)))
        saved_tasks = self._extract_tasks(self._saved_notes())
        return tuple(task for task in typed_tasks if task not in saved_tasks)[:MAX_TASKS_PER_NOTE]

    def _extract_tasks(self, text: str) -> Sequence[ParsedTask]:
        return extract_tasks(text[:TASK_SCAN_LENGTH], self._today, self._member_name())

    def refresh(self) -> None:
        """Update the task preview and the dismiss button from the typed notes."""
        self._form.validate(_NOTES_KEY)
        self.dismiss_button.setVisible(bool(self.tasks()))

    def _compute_hint(self) -> tuple[str, str] | None:
        hint = "\n".join(format_task_preview(task, self._today) for task in self.tasks())
        return ("ok", hint) if hint else None

    def _dismiss_tasks(self) -> None:
        self._is_wanted = False
        self._form.focus(_NOTES_KEY)
        self.refresh()
