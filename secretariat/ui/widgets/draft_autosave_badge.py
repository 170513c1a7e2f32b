"""Keep a form's input as a draft, at once or after a pause, with a badge if the form has no footer."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QCheckBox

from secretariat.core.i18n import _
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import Pill, set_shown
from secretariat.ui.widgets.validated_form_grid import ORIGINAL_VALUES_KEY, FormWidget, build_draft_diff

_TYPING_PAUSE_MS = 300


class FormDraft(QObject):
    """Keep the input of a form and its check boxes as a draft. ``kept_changed`` tells whether there is one.

    Only changed fields are kept, so that the others still follow other users' edits.
    """

    kept_changed = Signal(bool)

    def __init__(self, drafts: FormDrafts, form: FormWidget, boxes: Mapping[str, QCheckBox] | None = None) -> None:
        super().__init__(form)
        self._drafts = drafts
        self._form = form
        self._boxes = boxes or {}
        self._name = ""  # empty until ``begin`` has ended: nothing is saved meanwhile
        self._saved_values: dict[str, Any] = {}
        form.changed.connect(self._on_changed)
        for box in self._boxes.values():
            box.toggled.connect(self._on_changed)

    def begin(self, name: str) -> None:
        """Take what the form shows as the saved values, and restore the draft of that name over them."""
        self._name = ""  # restoring is not typing
        self._form.sending.forget_draft = partial(self._drafts.discard, name)
        self._saved_values = self._read_input()

        draft = self._drafts.get(name)
        if draft is not None and self._is_saved(draft):
            self._drafts.discard(name)
            draft = None
        if draft is not None:
            self._form.restore_draft(draft)
            for key, box in self._boxes.items():
                box.setChecked(bool(draft.get(key, box.isChecked())))

        self._name = name
        self.kept_changed.emit(draft is not None)

    def save(self) -> None:
        """Save the draft, or delete it if nothing differs from the saved values."""
        typed = self._build_draft() if self._name else {}
        if typed:
            self._drafts.save(self._name, typed)
            self.kept_changed.emit(True)
        else:
            self.discard()

    def discard(self) -> None:
        self._drafts.discard(self._name)
        self.kept_changed.emit(False)

    def end(self) -> None:
        """Delete the draft of a form that is closing, and keep no other until ``begin``."""
        self.discard()
        self._name = ""  # a field may still change as it loses the focus, which would bring the draft back

    def _is_saved(self, draft: Mapping[str, Any]) -> bool:
        """Return whether every change that a draft holds is already among the saved values."""
        changed_keys = draft.get(ORIGINAL_VALUES_KEY, {})
        return bool(changed_keys) and all(self._saved_values.get(key) == draft.get(key) for key in changed_keys)

    def _read_input(self) -> dict[str, Any]:
        return self._form.get_raw_input() | {key: box.isChecked() for key, box in self._boxes.items()}

    def _build_draft(self) -> dict[str, Any]:
        return build_draft_diff(self._saved_values, self._read_input())

    def _on_changed(self, *_values: object) -> None:
        self.save()


class DelayedFormDraft(FormDraft):
    """Save the draft after a pause in typing, for a form that is filled again with other records."""

    def __init__(self, drafts: FormDrafts, form: FormWidget) -> None:
        super().__init__(drafts, form)
        self.keeps_all_fields = False
        self._timer = make_debounce_timer(self, _TYPING_PAUSE_MS, self.save)
        self.kept_changed.connect(self._timer.stop)

    def flush(self) -> None:
        """Save now what is waiting for the pause."""
        if self._timer.isActive():
            self.save()

    def _build_draft(self) -> dict[str, Any]:
        edited = self._form.build_draft()  # its initial values change when a colleague's edits are merged
        return self._read_input() if edited and self.keeps_all_fields else edited

    def _on_changed(self, *_values: object) -> None:
        self._timer.start()


class DraftAutosavePill(Pill):
    """Keep the draft of a form that has no footer, and show a badge while there is one."""

    def __init__(
        self, drafts: FormDrafts, name: str, form: FormWidget, boxes: Mapping[str, QCheckBox] | None = None
    ) -> None:
        super().__init__(_("Draft kept"), "neutral", "none", small=True)
        self._draft = FormDraft(drafts, form, boxes)
        self._draft.kept_changed.connect(self._set_shown)
        self._draft.begin(name)

    def discard(self) -> None:
        """Delete the draft and hide the badge."""
        self._draft.discard()

    def _set_shown(self, is_shown: bool) -> None:
        set_shown(self, is_shown)
