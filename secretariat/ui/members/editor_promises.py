"""What the notes of a record promise becomes tasks, as under Ctrl+J: shown below the field before it is recorded."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from secretariat.base.i18n import _
from secretariat.notes.phrases import task_sentence
from secretariat.notes.rules import SaidTask
from secretariat.notes.rules.sentences import MOST_TASKS, READ_FOR_TASKS, tasks_in
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.form import Form

_KEY = "notes"


class Promises:
    """``before`` are the notes as they are recorded, whose sentences make nothing again; ``who`` is to be called."""

    def __init__(self, form: Form, before: Callable[[], str], who: Callable[[], str], today: date) -> None:
        self._form, self._before, self._who, self._today = form, before, who, today
        self._is_wanted = True
        self.leave_out = button(_("Make no task of it"), "link", compact=True, on=self._leave_out)
        self.leave_out.hide()
        form.fields[_KEY].add_action(self.leave_out)
        form.set_check(_KEY, lambda _text: self._sentence())
        self.say()

    def tasks(self) -> tuple[SaidTask, ...]:
        """Those that are shown."""
        typed, before = (
            tasks_in(text[:READ_FOR_TASKS], self._today, self._who())
            for text in (str(self._form.value(_KEY)), self._before())
        )
        return tuple(each for each in typed if self._is_wanted and each not in before)[:MOST_TASKS]

    def say(self) -> None:
        """Follow what is typed."""
        self._form.validate(_KEY)
        self.leave_out.setVisible(bool(self.tasks()))

    def _sentence(self) -> tuple[str, str] | None:
        said = "\n".join(task_sentence(each, self._today) for each in self.tasks())
        return ("ok", said) if said else None

    def _leave_out(self) -> None:
        self._is_wanted = False
        self._form.focus(_KEY)
        self.say()
