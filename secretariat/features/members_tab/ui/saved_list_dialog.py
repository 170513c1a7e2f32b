"""Provide the dialog that filters the member list by criteria, once or as a saved list."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.members.commands import SaveList
from secretariat.features.members.rows import SavedListRow
from secretariat.features.members.rules.filter_criteria import Criterion
from secretariat.features.members_tab.member_filter_evaluation import (
    format_criterion_value,
)
from secretariat.features.members_tab.member_filter_fields import (
    GROUP,
    MemberFilterField,
    get_filter_field,
)
from secretariat.features.members_tab.ui.criteria_edit import CriteriaEdit, CriterionInput, MemberFiltering
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.permissions import restrict
from secretariat.ui.widgets.basic_controls import (
    button,
)
from secretariat.ui.widgets.validated_form_grid import FormWidget


def _to_criterion_input(criterion: Criterion, fields: Mapping[str, MemberFilterField]) -> CriterionInput:
    text = format_criterion_value(criterion, get_filter_field(criterion.field, fields))
    return CriterionInput(criterion.field, criterion.test, text)


def open_saved_list_dialog(filtering: MemberFiltering, saved: SavedListRow | None = None) -> FormDialog:
    """Open the criteria dialog on a saved list, or on the active filters if ``saved`` is None."""
    page = filtering.page
    form = FormWidget()
    edit = CriteriaEdit(filtering)
    members = page.app.members

    form.add(
        "criteria",
        _("Criteria"),
        edit,
        missing=_("Add at least one criterion."),
        help=_("A member must meet all criteria. If “is” is used twice on one field, either value matches."),
    )
    name = QLineEdit()
    name.setPlaceholderText(_("For example: Summer fair volunteers"))
    form.add("name", _("Name of the list"), name, missing=_("Give the list a name, or show it without saving."))

    saved_id: int | None = None

    def build_command(values: dict[str, Any]) -> SaveList:
        identity = {"id": saved.id, "version": saved.version} if saved else {}
        return SaveList(name=values["name"], criteria=edit.checked_value(), **identity)

    def show() -> None:
        if form.validate("criteria"):
            filtering.show_criteria(edit.checked_value())
            dialog.accept()

    def save(command: SaveList) -> None:
        nonlocal saved_id
        saved_id = members.save_list(command)

    def show_saved_list() -> None:
        if saved_id is not None:
            filtering.reload_and_show_list(saved_id)

    def remove(list_id: int) -> None:
        act(
            page.context,
            lambda _progress: members.remove_saved_list(list_id),
            on_done=lambda _none: dialog.accept(),
            on_refused=dialog.show_error,
            owner=dialog,
        )

    dialog = FormDialog(
        page,
        form,
        title=saved.name if saved else _("Custom list"),
        verb=_("Save the list"),
        subtitle=_("The list updates automatically from your criteria."),
        make=build_command,
        send=save,
        then=show_saved_list,
        size=QSize(800, 480),
        draft_name=f"list:{saved.id if saved else 'new'}",
    )

    dialog.add_button(_("Show without saving"), on=show)
    restrict(Permission.COMMON, dialog.record)
    if saved is not None:
        dialog.footer.insertWidget(
            0, button(_("Delete the list"), "quiet", icon="trash", on=lambda: remove(saved.id), needs=Permission.COMMON)
        )

    criteria = saved.criteria if saved else filtering.collect_active_criteria()
    typed = [_to_criterion_input(criterion, filtering.subjects) for criterion in criteria]
    dialog.begin({"name": saved.name if saved else "", "criteria": typed or [CriterionInput(GROUP)]})
    if not criteria:
        form.focus("criteria")
    return dialog
