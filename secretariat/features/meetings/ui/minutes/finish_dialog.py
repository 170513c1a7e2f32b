"""Finish the minutes, after showing what they lack."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, ngettext
from secretariat.features.meetings.finished_minutes.rows import SignedDocumentRow
from secretariat.features.meetings.minutes.rules.completeness_checks import MinutesCheck
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.ui.icon_row import build_icon_row
from secretariat.features.meetings.ui.minutes.checklist import format_missing_count
from secretariat.features.meetings.ui.minutes.step_dialog import STEP_DIALOG_SIZE, MinutesStepDialog
from secretariat.ui.context import UiContext
from secretariat.ui.design_tokens import ButtonKind
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip

# Size of the list of missing items.
_MAX_VISIBLE_ITEMS = 5

_ITEM_HEIGHT = 24


class FinishDialog(MinutesStepDialog):
    """Ask for the date and place that end the minutes, showing the missing items.

    A missing required item blocks finishing. ``missing_requested`` fires when the user chooses to complete the items.
    """

    missing_requested = Signal()

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        detail: MeetingDetail,
        missing: Sequence[MinutesCheck],
        on_done: Callable[[SignedDocumentRow], object],
        place: str = "",
    ) -> None:
        self._is_blocked = any(check.is_required for check in missing)

        extra_lines = min(len(missing), _MAX_VISIBLE_ITEMS)
        if self._is_blocked or not missing:  # The form is hidden, or there is no strip.
            extra_lines -= 2
        super().__init__(
            context,
            parent,
            _("Finish these minutes"),
            detail,
            _("Finish"),
            lambda app, values: app.minute_book.finish(detail.id, values["on"], place=values["place"]),
            on_done,
            QSize(560, STEP_DIALOG_SIZE.height() + _ITEM_HEIGHT * extra_lines),
        )

        self.place = QLineEdit(place)
        self.form.add("place", _("Written in"), self.place, 6)
        self.on = DateEdit(DateTense.PAST, context.today(), today=context.today)
        self.form.add("on", _("On"), self.on, 6, required=True)
        explanation = _("The minutes will be added to the minute book. You can still correct them with a new version.")
        self.form.add_widget(label(explanation, "small", wrap=True))
        if missing:
            self._show_missing(missing)
        target = self.complete if self._is_blocked else self.on
        target.setFocus()

    def submit(self) -> None:
        """Finish the minutes, unless a required item is missing."""
        if not self._is_blocked:
            super().submit()

    def _show_missing(self, missing: Sequence[MinutesCheck]) -> None:
        listed = Panel("surface", margins=(0,), spacing=6)
        for check in sorted(missing, key=lambda check: not check.is_required):
            if check.is_required:
                listed.add(build_icon_row("errorc", "bad", check.text))
            else:
                listed.add(build_icon_row("alert", "warn", check.text))

        content = Panel("surface", margins=(0,), spacing=0)
        content.add(listed, None)

        has_facts_to_check = not self._is_blocked and not all(check.is_omission for check in missing)
        if self._is_blocked:
            message = format_missing_count([check for check in missing if check.is_required])
        elif has_facts_to_check:
            message = format_missing_count(missing)
        else:
            message = ngettext(
                "{count} optional detail can be added", "{count} optional details can be added", len(missing)
            )
        reason = _("Complete the items marked in red before finishing.") if self._is_blocked else ""
        self.body.insertWidget(0, ResultStrip("bad" if self._is_blocked else "warn", message, reason))
        self.body.insertWidget(1, ScrollColumn(content), 100)

        kind: ButtonKind = "primary" if self._is_blocked else "secondary"
        verb = _("See") if has_facts_to_check else _("Complete them")
        self.complete = self.add_button(verb, kind, on=self._complete, is_default=self._is_blocked)
        if self._is_blocked:
            self.form.hide()
            self.submit_button.hide()

    def _complete(self) -> None:
        self.reject()
        self.missing_requested.emit()
