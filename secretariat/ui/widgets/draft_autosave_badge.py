"""Save a form's input as a draft, and show a « Brouillon gardé » badge."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from PySide6.QtWidgets import QCheckBox

from secretariat.core.i18n import _
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import Pill, set_shown
from secretariat.ui.widgets.validated_form_grid import ORIGINAL_VALUES_KEY, FormWidget, build_draft_diff


class DraftAutosavePill(Pill):
    """Keep the input of a form and its check boxes as a draft, and show a badge while one exists.

    Create it after filling the form with the saved values: an existing draft is restored over them.
    """

    def __init__(
        self, drafts: FormDrafts, name: str, form: FormWidget, boxes: Mapping[str, QCheckBox] | None = None
    ) -> None:
        super().__init__(_("Draft kept"), "neutral", "none", small=True)
        self._drafts, self._name, self._form, self._boxes = drafts, name, form, boxes or {}
        form.sending.forget_draft = partial(drafts.discard, name)
        self._saved_values = self._read_input()
        draft = drafts.get(name)
        if draft is not None and all(
            self._saved_values.get(key) == draft[key] for key in draft if key != ORIGINAL_VALUES_KEY
        ):
            drafts.discard(name)
            draft = None
        if draft is not None:
            form.restore_draft(draft)
            for key, box in self._boxes.items():
                box.setChecked(bool(draft.get(key, box.isChecked())))
        set_shown(self, draft is not None)
        form.changed.connect(self._save_draft)
        for box in self._boxes.values():
            box.toggled.connect(self._save_draft)

    def discard(self) -> None:
        """Delete the draft and hide the badge."""
        self._drafts.discard(self._name)
        self.hide()

    def _read_input(self) -> dict[str, Any]:
        return self._form.get_raw_input() | {key: box.isChecked() for key, box in self._boxes.items()}

    def _save_draft(self, *_values: object) -> None:
        typed = build_draft_diff(self._saved_values, self._read_input())
        if typed:
            self._drafts.save(self._name, typed)
            self.show()
        else:
            self.discard()
