"""Finish the minutes, after showing what they lack and what contradicts them."""

from __future__ import annotations

from collections.abc import Callable, Sequence

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, ngettext
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.minutes.book_rows import SignedDocumentRow
from secretariat.features.meetings.minutes.rows import MinutesPage
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.states import MinutesKind
from secretariat.features.meetings.ui.icon_row import build_icon_row
from secretariat.features.meetings.ui.minutes.step_dialog import STEP_DIALOG_SIZE, MinutesStepDialog
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

_MAX_VISIBLE_ISSUES = 5
_ISSUE_HEIGHT = 44
_FORM_HEIGHT = 110
_EMPTY_HEADINGS_HEIGHT = 90


class FinishDialog(MinutesStepDialog):
    """List what is required, if anything is missing. Otherwise list the contradictions, and ask for the date and place.

    ``issue_chosen`` emits the target of the first issue when the user chooses to settle it.
    """

    issue_chosen = Signal(str)

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        detail: MeetingDetail,
        page: MinutesPage,
        on_done: Callable[[SignedDocumentRow], object],
        place: str,
        empty_headings: Sequence[str],
    ) -> None:
        required = [issue for issue in page.issues if issue.is_blocking]
        self._is_blocked = bool(required)
        self._issues = required or page.issues

        height = STEP_DIALOG_SIZE.height() + _ISSUE_HEIGHT * min(len(self._issues), _MAX_VISIBLE_ISSUES)
        if empty_headings and not required:
            height += _EMPTY_HEADINGS_HEIGHT
        super().__init__(
            context,
            parent,
            _("Finish the notes") if detail.minutes_kind is MinutesKind.SHORT else _("Finish these minutes"),
            detail,
            _("Finish"),
            lambda app, values: app.minute_book.finish(
                detail.id,
                values["on"],
                place=values["place"],
                closes=values.get("closes"),
                removes_empty_headings=values.get("removes_headings", False),
            ),
            on_done,
            QSize(560, height - _FORM_HEIGHT if required else height),
        )

        self.place = QLineEdit(place)
        self.form.add("place", _("Written in"), self.place, 4)
        self.on = DateEdit(DateTense.PAST, context.today(), today=context.today)
        self.form.add("on", _("On"), self.on, 4, required=True)
        if page.header.closes is None and detail.kind in ASSEMBLIES and not page.versions:
            self.form.add("closes", _("End time"), TimeEdit(), 4, help=_("Optional"))
        if empty_headings:
            text = ngettext(
                "Remove the heading that has no text",
                "Remove the {count} headings that have no text",
                len(empty_headings),
            )
            self.form.add_checkbox("removes_headings", "", True, text=text)
            self.form.add_widget(label(", ".join(empty_headings), wrap=True))
        explanation = _("The minutes will be added to the minute book. You can still correct them with a new version.")
        self.form.add_widget(label(explanation, "small", wrap=True))

        self.on.setFocus()
        if self._issues:
            self._show_issues()

    def submit(self) -> None:
        """Finish the minutes, unless something required is missing."""
        if not self._is_blocked:
            super().submit()

    def _show_issues(self) -> None:
        listed = Panel("surface", margins=(0,), spacing=6)
        listed.add(label(_("To complete before finishing") if self._is_blocked else _("To check"), "strong"))
        icon, tone = ("errorc", "bad") if self._is_blocked else ("alert", "warn")
        listed.add(*(build_icon_row(icon, tone, issue.text) for issue in self._issues), None)
        self.body.insertWidget(0, ScrollColumn(listed), 100)

        if self._is_blocked:
            self.complete = self.add_button(_("Complete"), "primary", on=self._choose_issue, is_default=True)
            self.form.hide()
            self.submit_button.hide()
            self.complete.setFocus()
        else:
            self.complete = self.add_button(_("See"), "secondary", on=self._choose_issue)

    def _choose_issue(self) -> None:
        self.reject()
        self.issue_chosen.emit(self._issues[0].target)
