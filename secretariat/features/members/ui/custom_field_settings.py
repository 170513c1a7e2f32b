"""Edit the custom fields that the association adds to member records."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.roles import Permission
from secretariat.features.members.commands import SaveCustomField
from secretariat.features.members.rows import CustomFieldRow
from secretariat.features.members.rules.extra_fields import (
    EXTRA_KIND_LABELS,
    PAPER_KINDS,
    ExtraKind,
    PaperAudience,
    PaperValidity,
)
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_card import CardList, RecordEditCard
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.combo_field import ComboField, EnumField
from secretariat.ui.widgets.tags_edit import TagsEdit
from secretariat.ui.widgets.value_edits import CountEdit

if TYPE_CHECKING:
    from secretariat.application import Application


class CustomFieldsSection(SettingsSection):
    """Show one card per custom field, each with its own Save button."""

    permission = Permission.COMMON

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("Custom fields"),
            _(
                "Add your own fields to member records, such as a licence number. You can show them as columns, "
                "filter on them and export them."
            ),
        )
        self.fields = CardList(
            context.drafts, "own_field", partial(CustomFieldCard, self), empty=_("None yet."), spacing=8
        )
        self.head.addWidget(button(_("Add a field"), icon="plus", on=self.fields.add))
        self.body.add(self.fields, None)

    def load(self) -> None:
        self.run_query(lambda app: app.members.custom_fields(), self.fields.show_rows)


class CustomFieldCard(RecordEditCard):
    """Edit the name, type and choices of a custom field, and whether it is a required paper."""

    record: CustomFieldRow | None

    def __init__(self, section: CustomFieldsSection, record: CustomFieldRow | None, position: int, draft: str) -> None:
        super().__init__(section, record, position, margins=(8, 8, 8, 10), spacing=6)
        self.form.add_text("name", _("Name"), record.name if record else "", span=7, required=True)
        self.kind = EnumField(ExtraKind, EXTRA_KIND_LABELS)
        self.kind.set_value(record.kind if record else ExtraKind.TEXT)
        self.form.add("kind", _("Field type"), self.kind, 5)

        choices = TagsEdit(name=_("Choices"))
        choices.set_value(record.choices if record else ())
        self.form.add("choices", _("Choices"), choices, 12, help=_("Press Enter after each choice"))

        self._has_persons = section.context.member_kind.has_persons
        self._add_paper_fields(record)

        self.kind.currentIndexChanged.connect(self._show_relevant_fields)
        self.validity.currentIndexChanged.connect(self._show_relevant_fields)
        self._show_relevant_fields()

        used = record.used_count if record is not None else 0
        remove = self.add_footer(draft, ngettext("{count} record", "{count} records", used), {})
        remove.setToolTip(_("The values of this field will also be erased from the records."))

    def _add_paper_fields(self, record: CustomFieldRow | None) -> None:
        self.validity = ComboField(
            [(None, _("Not required")), *((choice, _(choice.label)) for choice in PaperValidity)]
        )
        audience = ComboField([(None, _("All the members")), *((choice, _(choice.label)) for choice in PaperAudience)])
        years = CountEdit(N_("Type a number of years, for example 3."))
        if record is not None:
            self.validity.set_value(record.validity)
            audience.set_value(record.audience)
            years.set_value(record.validity_years)

        self.form.add("validity", _("Required paper"), self.validity, 5)
        self.form.add("audience", _("Members concerned"), audience, 4)
        self.form.add("validity_years", _("Number of years"), years, 3)

    def _show_relevant_fields(self, _index: int = 0) -> None:
        can_be_paper = self.kind.value() in PAPER_KINDS
        validity = self.validity.value() if can_be_paper else None
        self.form.fields["validity"].setVisible(can_be_paper)
        self.form.fields["audience"].setVisible(validity is not None and self._has_persons)
        self.form.fields["validity_years"].setVisible(validity == PaperValidity.YEARS)
        self.form.fields["choices"].setVisible(self.kind.value() is ExtraKind.CHOICE)

    def build_command(self, row_id: int | None, version: int | None) -> SaveCustomField:
        return SaveCustomField(id=row_id, version=version, position=self.position, **self.form.values())

    def execute_command(self, app: Application, command: SaveCustomField) -> None:
        app.members.save_custom_field(command)

    def delete_record(self, app: Application, row_id: int) -> None:
        app.members.remove_custom_field(row_id)
