"""Provide the dialog that changes the same fields of many members."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Self

from PySide6.QtCore import QSize

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import _, ngettext
from secretariat.features.members.commands import BulkChange
from secretariat.features.members.rows import BulkSummary
from secretariat.features.members.rules.members import CHANNEL_LABELS, Channel
from secretariat.features.members.ui.shared.field_widgets import build_extra_field_widget
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.bulk_command_dialog import BulkCommandDialog
from secretariat.features.members_tab.ui.name_choices import describe_member
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.widgets.basic_controls import fill_layout
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.tags_edit import TagsEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget

_NO_COLLEGE = "none"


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

        form.finish()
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
        """Show a custom field's value only once chosen, then refresh the preview."""
        for key, field in self.form.fields.items():
            if key.startswith("extra."):
                field.setVisible(key == f"extra.{self.form.value('custom_field')}")
        super().refresh_preview()

    def show_preview(self, summary: BulkSummary) -> None:
        """Show how many members each change affects."""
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

        title = ngettext("{count} member will change", "{count} members will change", summary.changed_count)
        self.summary.set_result("info" if summary.changed_count else "neutral", title, "\n".join(lines))
        self.submit_button.setText(ngettext("Change {count} member", "Change {count} members", summary.changed_count))
        self.submit_button.setEnabled(bool(summary.changed_count))
