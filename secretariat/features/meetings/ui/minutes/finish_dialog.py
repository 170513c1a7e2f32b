"""Finish the minutes, after showing what they lack and what contradicts them."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, ngettext
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.minutes.rows import MinutesPage
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.states import MinutesKind
from secretariat.features.meetings.ui.icon_row import build_icon_row
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog, build_fact_draft_name
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

_MAX_VISIBLE_ISSUES = 5
_ISSUE_HEIGHT = 44
_HEIGHT = 340
_FORM_HEIGHT = 110
_EMPTY_HEADINGS_HEIGHT = 90


class FinishDialog(FactDialog):
    """List what is required, if anything is missing. Otherwise list the contradictions, and ask for the date and place.

    It opens at once. ``issue_chosen`` emits the target of the first issue when the user chooses to settle it.
    """

    issue_chosen = Signal(str)

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        detail: MeetingDetail,
        page: MinutesPage,
        place: str,
        empty_headings: Sequence[str],
    ) -> None:
        required = [issue for issue in page.issues if issue.is_blocking]
        self._is_blocked = bool(required)
        self._issues = required or page.issues

        height = _HEIGHT + _ISSUE_HEIGHT * min(len(self._issues), _MAX_VISIBLE_ISSUES)
        if required:
            height -= _FORM_HEIGHT
        elif empty_headings:
            height += _EMPTY_HEADINGS_HEIGHT
        title = _("Finish the notes") if detail.minutes_kind is MinutesKind.SHORT else _("Finish these minutes")
        super().__init__(context, parent, title, detail.title, height=height, verb=_("Finish"))

        self.place = QLineEdit(place)
        self.form.add("place", _("Written in"), self.place, 4)
        self.on = DateEdit(DateTense.PAST, context.today(), today=context.today)
        self.form.add("on", _("On"), self.on, 4, required=True)
        if page.header.closes is None and detail.kind in ASSEMBLIES and not page.versions:
            self.form.add("closes", _("Meeting closed at"), TimeEdit(), 4, help=_("Optional"))
        if empty_headings:
            text = ngettext(
                "Remove the heading that has no text",
                "Remove the {count} headings that have no text",
                len(empty_headings),
            )
            self.form.add_checkbox("removes_empty_headings", "", True, text=text)
            self.form.add_widget(label(", ".join(empty_headings), wrap=True))
        explanation = _("The minutes will be added to the minute book. You can still correct them with a new version.")
        if detail.minutes_kind is MinutesKind.SHORT:
            explanation = _(
                "The notes will be added to the minute book. You can still correct them with a new version."
            )
        self.form.add_widget(label(explanation, "small", wrap=True))

        self.open_with(
            build_fact_draft_name(detail.id, "finishing"),
            {},
            dict,
            lambda values: context.opened.minute_book.finish(detail.id, **values),
            "on",
        )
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
        self.body.insertWidget(0, ScrollColumn(listed), 1)
        self.fields_area.setMinimumHeight(self.form.sizeHint().height())

        if self._is_blocked:
            self.complete = self.add_button(_("Complete"), "primary", on=self._choose_issue, is_default=True)
            self.fields_area.hide()
            self.submit_button.hide()
            self.complete.setFocus()
        else:
            self.complete = self.add_button(_("See"), "secondary", on=self._choose_issue)

    def _choose_issue(self) -> None:
        self.reject()
        self.issue_chosen.emit(self._issues[0].target)
