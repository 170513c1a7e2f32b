"""Provide the dialogs that change or admit many members in one step, with a preview."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable, Sequence
from datetime import date
from typing import Any, Self

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.members.commands import AdmitMembers, BulkChange
from secretariat.features.members.rows import AdmissionSummary, BulkSummary
from secretariat.features.members.rules.members import CHANNEL_LABELS, STATE_LABELS, Channel, State
from secretariat.features.members.ui.shared.field_widgets import build_extra_field_widget
from secretariat.features.members_tab.member_display_status import is_state_offered
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.name_choices import describe_member
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.notice_bar import ResultStrip
from secretariat.ui.widgets.tags_edit import TagsEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget

_DEBOUNCE_MS = 250
_NO_COLLEGE = "none"
_MAX_MEETINGS = 24
_MAX_NAMES = 5
_HELD_STATES = (MeetingState.OPEN, MeetingState.CLOSED, MeetingState.CONVENED)


class BulkCommandDialog(ModalDialog):
    """Base class of dialogs that preview a command on many members before it can be submitted."""

    def __init__(
        self, page: BaseMembersPage, rows: Sequence[MemberRow], title: str, subtitle: str, size: QSize
    ) -> None:
        super().__init__(page, title, subtitle, size=size)
        self.page = page
        self.ids = tuple(row.id for row in rows)
        self.summary = ResultStrip("neutral", "")
        self._command: Any = None

    def set_up_form(
        self, form: FormWidget, verb: str, preview: Callable[[Any], Any], execute: Callable[[Any], Any]
    ) -> None:
        """Connect the form to the dialog and add the Cancel and submit buttons.

        Args:
            verb: Text of the submit button.
            preview: Returns a summary of the effects of a command.
            execute: Runs a command.
        """
        self.form = form
        self._preview = preview
        self._execute = execute

        self.submit_button = self.add_form_buttons(verb, on=self.submit)
        self.submit_button.setEnabled(False)

        self._preview_timer = make_debounce_timer(self, _DEBOUNCE_MS, self.refresh_preview)
        form.changed.connect(lambda _key: self._preview_timer.start())
        form.submitted.connect(self.submit)

    @abstractmethod
    def build_command(self) -> Any:
        """Build the command from the form. Raises ``ValidationError`` if the form is incomplete."""

    @abstractmethod
    def show_preview(self, summary: Any) -> None:
        """Show the effects of the command, and enable the submit button if it changes anything."""

    def refresh_preview(self) -> None:
        """Rebuild the command from the form and load a preview of its effects."""
        self._preview_timer.stop()
        self.submit_button.setEnabled(False)
        for field in self.form.fields.values():
            field.set_state("")

        self._command = None
        try:
            self._command = command = self.build_command()
        except ValidationError as error:
            self.show_incomplete(error)
            return

        act(
            self.page.context,
            lambda _progress: self._preview(command),
            on_done=self.show_preview,
            on_refused=self.show_error,
            owner=self,
        )

    def submit(self) -> None:
        """Run the previewed command, or only refresh the preview if it is not ready."""
        if self._preview_timer.isActive() or not self.submit_button.isEnabled() or self._command is None:
            self.refresh_preview()
            return

        submit_form_command(
            self.page.context,
            self.form,
            self._command,
            self._execute,
            on_done=lambda _count: self.accept(),
            on_refused=self.show_error,
            owner=self,
        )

    def show_incomplete(self, validation_error: ValidationError) -> None:
        """Show in the summary why the form is incomplete."""
        self.summary.set_result("neutral", str(validation_error))

    def show_error(self, error: UserError) -> None:
        """Show the error in the summary and disable the submit button."""
        self.submit_button.setEnabled(False)
        self.summary.set_result("bad", str(error))


class BulkEditDialog(BulkCommandDialog):
    """Change the chosen fields of many members, after showing how many members are affected."""

    def __init__(self, page: BaseMembersPage, rows: Sequence[MemberRow], field: str) -> None:
        count = ngettext("{count} member", "{count} members", len(rows))
        super().__init__(page, rows, _("Change {members}", members=count), "", QSize(680, 560))

        members = page.app.members
        self.set_up_form(self._build_form(), _("Change"), members.preview_bulk_change, members.bulk_change)

        holder = Panel("surface", margins=(0, 0, 8, 0))
        holder.add(self.form)
        fill_layout(self.body, (ScrollColumn(holder), 1), self.summary)
        self._initial_field = "add_domains" if field == "domains" else field
        self.summary.set_result("neutral", _("Choose at least one field to change."))

    def _build_form(self) -> FormWidget:
        setting = self.page.setting
        no_change = (None, _("No change"))
        form = FormWidget()

        if setting.member_kind.has_organisations:
            colleges = [
                no_change,
                *((college.id, college.name) for college in setting.colleges),
                (_NO_COLLEGE, _("None")),
            ]
            form.add("college_id", _("College"), ComboField(colleges), 6)
        channels = [(channel, _(CHANNEL_LABELS[channel])) for channel in Channel]
        form.add("channel", _("Contact method"), ComboField([no_change, *channels]), 6)

        if setting.member_kind.has_organisations:
            domain_names = [domain.name for domain in setting.domains]
            for key, title in (("add_domains", _("Domains to add")), ("remove_domains", _("Domains to remove"))):
                form.add(
                    key, title, TagsEdit(suggestions=domain_names, is_closed=key == "remove_domains", name=title), 12
                )

        if setting.custom_fields:
            titles = [no_change, *((field.name, field.title) for field in setting.custom_fields)]
            form.add("custom_field", _("Custom field"), ComboField(titles), 12)
            names = [describe_member(row) for row in self.page.model.rows]
            for custom_field in setting.custom_fields:
                control = build_extra_field_widget(custom_field, names, lambda: setting.today)
                help_text = _("Leave empty to erase the current values.")
                form.add(f"extra.{custom_field.name}", custom_field.title, control, 12, help=help_text).hide()

        states = [(state, _(STATE_LABELS[state])) for state in State if is_state_offered(state, setting.member_kind)]
        form.add("state", _("State"), ComboField([no_change, *states]), 6)
        self._state_fields = (  # asked for only once a state is chosen
            form.add("since", _("From"), DateEdit(DateTense.EITHER, today=lambda: setting.today), 6),
            form.add("decided_by", _("Decided by"), QLineEdit(), 6),
            form.add("reason", _("Reason"), QLineEdit(), 6),
        )

        form.finish()
        form.set_values({"since": setting.today})
        for field in self._state_fields:
            field.hide()
        return form

    def begin(self) -> Self:
        """Open the dialog with the focus on the requested field."""
        self.enable_draft(self.page.context.drafts, f"bulk:{hash(self.ids)}", self.form)
        self.open()
        self.form.focus(self._initial_field)
        self.refresh_preview()
        return self

    def build_command(self) -> BulkChange:
        """Build the bulk change from the fields that were filled in."""
        values = self.form.values()
        changes = {key: value for key, value in values.items() if value is not None and not key.startswith("extra.")}

        if name := changes.get("custom_field"):
            key = f"extra.{name}"
            if not self.form.validate(key):
                raise ValidationError({key: UserError("{reason}", reason=self.form.fields[key].message)})
            value = values[key]
            if isinstance(value, date):
                value = value.isoformat()
            changes["custom_value"] = None if value == "" else value

        if changes.get("college_id") == _NO_COLLEGE:
            changes["college_id"] = None
        return BulkChange(party_ids=self.ids, **changes)

    def refresh_preview(self) -> None:
        """Show the state's extra fields and a custom field's value only once chosen, then refresh the preview."""
        for key, field in self.form.fields.items():
            if key.startswith("extra."):
                field.setVisible(key == f"extra.{self.form.value('custom_field')}")
        for field in self._state_fields:
            field.setVisible(self.form.value("state") is not None)
        super().refresh_preview()

    def show_incomplete(self, validation_error: ValidationError) -> None:
        """Show what is missing: as field errors if a state is chosen, otherwise as a hint."""
        is_wrong = self.form.value("state") is not None
        if is_wrong:
            for key, error in validation_error.errors.items():
                self.form.set_error(key, str(error))
        self.summary.set_result("bad" if is_wrong else "neutral", str(validation_error))

    def show_preview(self, summary: BulkSummary) -> None:
        """Show how many members each change affects, and name those who cannot take the state."""
        lines = []
        for line in summary.lines:
            count = ngettext("{count} member to change", "{count} members to change", line.changed_count)
            if line.same_count:
                text = _(
                    "{label}: “{value}” – {count}, no change for {same}",
                    label=line.label,
                    value=line.value,
                    count=count,
                    same=line.same_count,
                )
            else:
                text = _("{label}: “{value}” – {count}", label=line.label, value=line.value, count=count)
            lines.append(text)

        if summary.refused:
            names = _format_name_preview(summary.refused)
            lines.append(_("This status is not possible for {names}. Deselect them first.", names=names))
            self.summary.set_result("bad", "\n".join(lines))
            return

        title = ngettext("{count} member will change", "{count} members will change", summary.changed_count)
        self.summary.set_result("info" if summary.changed_count else "neutral", title, "\n".join(lines))
        self.submit_button.setText(ngettext("Change {count} member", "Change {count} members", summary.changed_count))
        self.submit_button.setEnabled(bool(summary.changed_count))


def _format_name_preview(names: Sequence[str]) -> str:
    """Join the first few names, with an ellipsis if there are more."""
    text = ", ".join(names[:_MAX_NAMES])
    return f"{text}…" if len(names) > _MAX_NAMES else text


class AdmissionDialog(BulkCommandDialog):
    """Ask who admitted the members and when. Choosing a past meeting fills in both fields."""

    def __init__(self, page: BaseMembersPage, rows: Sequence[MemberRow]) -> None:
        count = ngettext("{count} member", "{count} members", len(rows))
        super().__init__(
            page,
            rows,
            _("Admit {members}", members=count),
            _("Candidates become members on the day of the decision."),
            QSize(600, 420),
        )
        self._meetings: dict[int, MeetingRow] = {}
        self.meeting = ComboField([(None, "—")])

        form = FormWidget()
        members = page.app.members
        form.add("meeting", _("Meeting that approved the admission"), self.meeting)
        form.add_text(
            "admitted_by", _("Admitted by"), span=8, required=True, help=_("For example: board meeting of 12 March")
        )
        day = DateEdit(DateTense.ORIGIN, today=lambda: page.setting.today)
        form.add("admitted_on", _("Admitted on"), day, 4, required=True)

        self.set_up_form(form, _("Admit"), members.preview_admission, members.admit_members)
        fill_layout(self.body, form, self.summary, None)
        self.meeting.activated.connect(self._on_meeting_chosen)

    def begin(self) -> Self:
        """Open the dialog and load the meetings that may have decided the admission."""
        self.form.set_values({"admitted_on": self.page.setting.today})
        self.enable_draft(self.page.context.drafts, "admission", self.form)
        self.open()
        self.form.focus("meeting")
        meetings = self.page.app.meetings
        act(self.page.context, lambda _progress: meetings.meetings(), on_done=self._set_meeting_options, owner=self)
        self.refresh_preview()
        return self

    def _set_meeting_options(self, meetings: Sequence[MeetingRow]) -> None:
        today = self.page.setting.today
        past_meetings = [meeting for meeting in meetings if meeting.held_on <= today and meeting.state in _HELD_STATES]
        past_meetings.sort(key=lambda meeting: meeting.sort_key, reverse=True)
        self._meetings = {meeting.id: meeting for meeting in past_meetings[:_MAX_MEETINGS]}

        options = [
            (meeting.id, f"{format_short_date(meeting.held_on)} · {meeting.title}")
            for meeting in self._meetings.values()
        ]
        self.meeting.set_options([(None, "—"), *options])
        self.form.fields["meeting"].setVisible(bool(self._meetings))

    def _on_meeting_chosen(self, _index: int) -> None:
        meeting = self._meetings.get(self.meeting.value() or 0)
        if meeting is not None:
            self.form.set_values({"admitted_by": meeting.title, "admitted_on": meeting.held_on})
            self.refresh_preview()

    def build_command(self) -> AdmitMembers:
        values = self.form.values()
        return AdmitMembers(party_ids=self.ids, admitted_on=values["admitted_on"], admitted_by=values["admitted_by"])

    def show_preview(self, summary: AdmissionSummary) -> None:
        """Show how many candidates would be admitted, or name those who cannot be."""
        if summary.refused:
            names = _format_name_preview(summary.refused)
            self.summary.set_result("bad", _("This decision cannot admit {names}. Deselect them first.", names=names))
            return

        lines = []
        if summary.completed_count:
            lines.append(
                ngettext(
                    "{count} is already a member. The admission decision will be recorded.",
                    "{count} are already members. The admission decision will be recorded.",
                    summary.completed_count,
                )
            )
        if summary.known_count:
            lines.append(
                ngettext(
                    "{count} was admitted already and does not change.",
                    "{count} were admitted already and do not change.",
                    summary.known_count,
                )
            )

        title = ngettext(
            "{count} candidate becomes a member", "{count} candidates become members", summary.admitted_count
        )
        self.summary.set_result("info" if summary.changed_count else "neutral", title, "\n".join(lines))
        self.submit_button.setEnabled(bool(summary.changed_count))
