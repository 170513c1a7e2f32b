"""Open, save and close the member editor in the side panel of the members page.

The editor is imported when it is first opened, so that the list does not wait for its forms.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Any, Protocol

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _, pgettext
from secretariat.core.roles import Permission
from secretariat.core.routes import NewMemberRoute
from secretariat.features.members.commands import AddMember, EditMember
from secretariat.features.members.rules.errors import NotAdmittedError
from secretariat.features.members.rules.members import PartyKind, State
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, column, wrap_layout
from secretariat.ui.widgets.segmented_control import SegmentedControl
from secretariat.ui.widgets.table_column import TICK_COLUMN_KEY

if TYPE_CHECKING:
    from secretariat.features.members_tab.ui.editor import MemberEditor
    from secretariat.features.members_tab.ui.editor_data import MemberEditorData

EDITOR_WIDTH = 744


class MemberEditorHost(Protocol):
    """Make room for the member editor in the page's layout."""

    def replace_panel(self, widget: QWidget | None) -> None: ...

    def set_arranging(self, is_arranging: bool) -> None: ...

    def update_custom_field_columns(self) -> None: ...


class MemberEditorController(QObject):
    """Manage the page's single member editor. Input is kept as a draft until it is saved or discarded."""

    def __init__(self, page: BaseMembersPage, layout: MemberEditorHost) -> None:
        super().__init__(page)
        self.page = page
        self._layout = layout
        self.editor: MemberEditor | None = None
        self.columns_before: dict[str, Any] | None = None  # set while the editor is open

        # What the editor starts with once its data is loaded.
        self._initial_name = ""
        self._initial_values: dict[str, Any] | None = None
        self._after_save: Callable[[], object] | None = None

    @property
    def is_open(self) -> bool:
        return self.editor is not None

    # Opening and closing

    @needs(Permission.COMMON)
    def open_new(self, *, name: str = "", kind: PartyKind | None = None) -> None:
        """Open the editor for a new member, by default of the association's usual kind."""
        self._initial_name = name
        usual_kind = PartyKind.ORGANISATION if self.page.context.member_kind.has_organisations else PartyKind.PERSON
        self._load_and_open(None, kind or usual_kind)

    @needs(Permission.COMMON)
    def open_prefilled(self, route: NewMemberRoute) -> None:
        """Open the editor for a new member, prefilled with the route's values."""
        is_prospect = route.is_prospect and self.page.context.member_kind.has_organisations
        initial_values = {
            "phone": route.phone,
            "state": State.PROSPECT if is_prospect else "",
            "season_year": route.year,
            "activity_ids": [route.activity_id] if route.activity_id else [],
        }
        self._initial_values = {key: value for key, value in initial_values.items() if value}
        self.open_new(name=route.name)

    @needs(Permission.COMMON)
    def open_edit(self, party_id: int) -> None:
        """Open the editor on an existing member."""
        self._initial_name = ""
        self._load_and_open(party_id)

    @needs(Permission.COMMON)
    def open_officer_details(self, party_id: int, after_save: Callable[[], object] | None) -> None:
        """Open the editor on a member at the details that the prefecture requires, which are otherwise folded."""
        from secretariat.features.members_tab.ui.editor_data import load_member_editor_data

        def show(data: MemberEditorData) -> None:
            self._initial_name = ""
            self._open(data)
            self._after_save = after_save
            assert self.editor is not None
            self.editor.form.focus("profession")

        load = partial(load_member_editor_data, self.page.app, party_id, year=self.page.year)
        act(self.page.context, lambda _progress: load(), on_done=show, owner=self)

    def close_keeping(self) -> None:
        """Close the editor and keep its unsaved input as a draft."""
        if self.editor is not None:
            self.editor.close_keeping()

    def refresh(self) -> None:
        """Reload the edited member after a change made in a separate dialog, keeping unsaved input."""
        editor = self.editor
        if editor is not None and editor.data.detail is not None:
            editor.keep_draft()
            self._load_and_open(editor.data.detail.id)

    def _load_and_open(self, party_id: int | None, kind: PartyKind = PartyKind.ORGANISATION) -> None:
        """Load and edit a member, or a new one of ``kind`` if ``party_id`` is None."""
        from secretariat.features.members_tab.ui.editor_data import load_member_editor_data

        app = self.page.app
        year = self.page.year
        act(
            self.page.context,
            lambda _progress: load_member_editor_data(app, party_id, kind, year),
            on_done=self._open,
            owner=self,
        )

    def _open(self, data: MemberEditorData) -> None:
        from secretariat.features.members_tab.ui.editor import MemberEditor
        from secretariat.features.members_tab.ui.name_choices import describe_member

        page = self.page
        if self.editor is not None:
            self._remove_editor()
        else:
            self._reduce_columns()

        names = [
            describe_member(row)
            for row in page.model.rows
            if row.kind in (PartyKind.ORGANISATION, data.kind) and (data.detail is None or row.id != data.detail.id)
        ]
        initial_state = (self._initial_values or {}).get("state")
        data = replace(data, is_prospect=data.is_new and initial_state == State.PROSPECT)
        editor = MemberEditor(
            page.context, data, names, members=page.model.rows, extras=self._build_extra_widgets(data)
        )

        self.editor = editor
        editor.recorded.connect(self._save)
        editor.closed.connect(self._on_closed)
        editor.duplicate_requested.connect(self._open_duplicate)
        editor.merge_requested.connect(self._merge_with)

        self._layout.replace_panel(editor)
        page.split.show_panel(EDITOR_WIDTH)
        editor.start(self._initial_name, self._initial_values)
        self._initial_values = None
        page.refresh_counts()

    def _build_extra_widgets(self, data: MemberEditorData) -> dict[str, QWidget]:
        from secretariat.features.members_tab.ui.editor_contacts_states_consents import (
            ConsentsBox,
            ContactsBox,
            MemberStatesBox,
        )

        if data.detail is not None:
            enrolment = button(_("Change the enrolment…"), on=self._change_enrolment)
            boxes: dict[str, QWidget] = {
                "enrolment": wrap_layout(column(None, enrolment)),
                "states": MemberStatesBox(self.page, data.detail, self.refresh),
                "consents": ConsentsBox(self.page, data.detail, self.refresh),
            }
            if data.kind is PartyKind.ORGANISATION:
                boxes["contacts"] = ContactsBox(self.page, data.detail, self.refresh)
            return boxes

        if not data.setting.member_kind.has_organisations:
            return {}
        kinds = (
            (PartyKind.ORGANISATION.value, pgettext("kind", "Organisation")),
            (PartyKind.PERSON.value, _("Person")),
        )
        segment = SegmentedControl(kinds, name=_("Member type"))
        segment.choose(data.kind.value)
        segment.chosen.connect(self._change_kind)
        return {"kinds": segment}

    def _change_enrolment(self) -> None:
        from secretariat.features.dues.ui.shared.enrolment_dialog import open_enrolment_dialog

        if self.editor is not None and (detail := self.editor.data.detail) is not None:
            open_enrolment_dialog(self.page, [detail.id], self.page.setting.season.year, self.refresh)

    def _change_kind(self, kind: str) -> None:
        from secretariat.ui.widgets.validated_form_grid import ORIGINAL_VALUES_KEY

        if self.editor is not None:
            self._initial_values = {
                key: typed for key, typed in self.editor.form.build_draft().items() if key != ORIGINAL_VALUES_KEY
            }
            self._load_and_open(None, PartyKind(kind))

    def _open_duplicate(self, party_id: int) -> None:
        self.close_keeping()
        self.page.show_record(party_id)

    def _merge_with(self, party_id: int) -> None:
        from secretariat.features.members_tab.ui.merge_dialogs import open_merge_dialog

        if self.editor is not None and (detail := self.editor.data.detail) is not None:
            self.close_keeping()
            open_merge_dialog(self.page, detail.id, party_id)

    def _on_closed(self) -> None:
        self._remove_editor()
        page = self.page

        self._layout.set_arranging(True)
        if self.columns_before is not None:
            page.view.column_layout.set_shown(TICK_COLUMN_KEY, True)
            page.view.restore_columns_state(self.columns_before)
        self._layout.set_arranging(False)
        self.columns_before = None

        self._layout.update_custom_field_columns()
        self._layout.replace_panel(None)
        page.show_pending_drafts()
        page.refresh_counts()
        page.activate()

    def _remove_editor(self) -> None:
        editor = self.editor
        self.editor = None
        self._after_save = None
        if editor is not None:
            editor.hide()
            editor.deleteLater()

    def _reduce_columns(self) -> None:
        """Hide the list columns that do not fit beside the editor."""
        page = self.page
        self.columns_before = page.view.columns_state()
        self._layout.set_arranging(True)
        layout = page.view.column_layout
        for table_column in sorted(page.model.columns, key=lambda table_column: not table_column.is_brief):
            layout.set_shown(table_column.key, table_column.is_brief)
        self._layout.set_arranging(False)

    # Saving

    def _save(self, command: AddMember | EditMember) -> None:
        from secretariat.features.members_tab.ui.form_value_conversion import build_size_commands

        editor = self.editor
        app = self.page.app
        if editor is None:
            return

        sizes = build_size_commands(editor.data, editor.form.values())
        tasks = [(task.text, task.due_on) for task in editor.note_tasks.tasks()]

        def work(command: AddMember | EditMember) -> int:
            if isinstance(command, AddMember):
                return app.members.add_member(command, tasks)
            app.members.edit_member(command, sizes, tasks)
            return command.party_id

        submit_form_command(
            self.page.context,
            editor.form,
            command,
            work,
            on_done=self._on_saved,
            on_refused=self._on_save_error,
            owner=editor,
        )

    def _on_saved(self, party_id: int) -> None:
        editor = self.editor
        is_new = editor is not None and editor.data.is_new
        after_save = self._after_save
        if editor is not None:
            editor.close_after_save()
        if is_new:
            self.page.reload_and_show_record(party_id)
        if after_save is not None:
            after_save()

    def _on_save_error(self, error: UserError) -> None:
        from secretariat.features.members_tab.ui.editor_data import load_member_editor_data

        editor = self.editor
        if editor is None:
            return
        if isinstance(error, StaleRecordError) and editor.data.detail is not None:
            editor.keep_draft()
            party_id = editor.data.detail.id
            app = self.page.app
            act(
                self.page.context,
                lambda _progress: load_member_editor_data(app, party_id),
                on_done=self._merge_concurrent_edits,
                owner=self,
            )
            return

        if isinstance(error, NotAdmittedError):
            editor.form.focus("admitted_by")
        editor.show_error(error)

    def _merge_concurrent_edits(self, fresh: MemberEditorData) -> None:
        from secretariat.features.members_tab.ui.edit_conflict_dialog import ConcurrentMemberEdits, MemberConflictDialog

        editor = self.editor
        if editor is None:
            return

        edits = ConcurrentMemberEdits(editor, fresh)
        if not edits.conflicts:
            self._resolve_conflict(fresh, edits.merge())
            return
        dialog = MemberConflictDialog(self.page, editor, fresh)
        dialog.resolved.connect(lambda values: self._resolve_conflict(fresh, values))
        dialog.open()

    def _resolve_conflict(self, fresh: MemberEditorData, values: dict[str, Any]) -> None:
        """Reset the editor to the current record, apply the chosen values over it, and save."""
        from secretariat.features.members_tab.ui.form_value_conversion import build_member_form_values

        editor = self.editor
        if editor is not None and fresh.detail is not None:
            editor.data = fresh
            editor.form.set_values(values)
            chosen = editor.form.get_raw_input()
            editor.form.set_values(build_member_form_values(fresh))
            editor.form.restore_draft(chosen)
            editor.submit()
