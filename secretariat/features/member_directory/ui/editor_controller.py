"""Open the member editor in place of the inspector, save its changes and close it."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _, pgettext
from secretariat.core.routes import NewMemberRoute
from secretariat.features.member_directory.ui.editor import MemberEditor
from secretariat.features.member_directory.ui.editor_contacts_states_consents import (
    ConsentsBox,
    ContactsBox,
    MemberStatesBox,
)
from secretariat.features.member_directory.ui.form_value_conversion import (
    build_headcount_command,
    build_member_form_values,
)
from secretariat.features.member_directory.ui.page_data import MemberEditorData, load_member_editor_data
from secretariat.features.members.commands import AddMember, EditMember
from secretariat.features.members.rules import PartyKind, State
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.validated_form_grid import ORIGINAL_VALUES_KEY

if TYPE_CHECKING:
    from secretariat.features.member_directory.ui.page import MembersPage

EDITOR_WIDTH = 744


class MemberEditorController(QObject):
    """Manage the page's single member editor. Input is kept as a draft until it is saved or discarded."""

    def __init__(self, page: MembersPage) -> None:
        super().__init__(page)
        self.page = page
        self.editor: MemberEditor | None = None
        self.columns_before: dict[str, Any] | None = None
        self._name = ""
        self._typed: dict[str, Any] | None = None

    @property
    def is_open(self) -> bool:
        return self.editor is not None

    # Opening and closing

    def open_new(self, *, name: str = "", kind: PartyKind = PartyKind.ORGANISATION) -> None:
        """Open the editor for a new member, optionally with the name prefilled."""
        self._name = name
        self._load_and_open(None, kind)

    def open_prefilled(self, route: NewMemberRoute) -> None:
        """Open the editor for a new member, prefilled with the route's name, phone and prospect state."""
        initial_values = {"phone": route.phone, "state": State.PROSPECT if route.is_prospect else ""}
        self._typed = {key: value for key, value in initial_values.items() if value}
        self.open_new(name=route.name)

    def open_edit(self, party_id: int) -> None:
        """Open the editor on an existing member."""
        self._name = ""
        self._load_and_open(party_id, PartyKind.ORGANISATION)

    def close_keeping(self) -> None:
        """Close the editor and keep its unsaved input as a draft."""
        if self.editor is not None:
            self.editor.close_keeping()

    def refresh(self) -> None:
        """Reload the edited member after a change made in a separate dialog, keeping unsaved input."""
        editor = self.editor
        if editor is not None and editor.data.detail is not None:
            editor.keep_draft()
            self._load_and_open(editor.data.detail.id, PartyKind.ORGANISATION)

    def _load_and_open(self, party_id: int | None, kind: PartyKind) -> None:
        app = self.page.app
        act(
            self.page.context,
            lambda _progress: load_member_editor_data(app, party_id, kind),
            on_done=self._open,
            owner=self,
        )

    def _open(self, data: MemberEditorData) -> None:
        page = self.page
        if self.editor is not None:
            self._remove_editor()
        else:
            self._reduce_columns()
        names = {
            row.id: row.name
            for row in page.model.rows
            if row.kind is PartyKind.ORGANISATION and (data.detail is None or row.id != data.detail.id)
        }
        data = replace(data, is_prospect=data.is_new and (self._typed or {}).get("state") == State.PROSPECT)
        editor = MemberEditor(page.context, data, names, extras=self._build_extra_widgets(data))
        self.editor = editor
        editor.recorded.connect(self._save)
        editor.closed.connect(self._on_closed)
        editor.duplicate_requested.connect(self._open_duplicate)
        editor.merge_requested.connect(self._merge_with)
        page.page_layout.replace_panel(editor)
        page.split.show_panel(EDITOR_WIDTH)
        editor.start(self._name, self._typed)
        self._typed = None
        page.refresh_counts()

    def _build_extra_widgets(self, data: MemberEditorData) -> dict[str, QWidget]:
        if data.detail is not None:
            return {
                "contacts": ContactsBox(self.page, data.detail),
                "states": MemberStatesBox(self.page, data.detail),
                "consents": ConsentsBox(self.page, data.detail),
            }
        organisation, person = pgettext("kind", "Organisation"), _("Person")
        kinds = ((PartyKind.ORGANISATION.value, organisation), (PartyKind.PERSON.value, person))
        segment = SegmentedControl(kinds, name=_("Kind of member"))
        segment.choose(data.kind.value)
        segment.chosen.connect(self._change_kind)
        return {"kinds": segment}

    def _change_kind(self, kind: str) -> None:
        if self.editor is not None:
            self._typed = {
                key: typed for key, typed in self.editor.form.build_draft().items() if key != ORIGINAL_VALUES_KEY
            }
            self._load_and_open(None, PartyKind(kind))

    def _open_duplicate(self, party_id: int) -> None:
        self.close_keeping()
        self.page.show_record(party_id)

    def _merge_with(self, party_id: int) -> None:
        from secretariat.features.member_directory.ui.merge_dialog import open_merge_dialog

        if self.editor is not None and (detail := self.editor.data.detail) is not None:
            self.close_keeping()
            open_merge_dialog(self.page, detail.id, party_id)

    def _on_closed(self) -> None:
        self._remove_editor()
        page = self.page
        page.page_layout.set_arranging(True)
        if self.columns_before is not None:
            page.view.column_layout.set_shown("tick", True)
            page.view.restore_columns_state(self.columns_before)
        page.page_layout.set_arranging(False)
        self.columns_before = None
        page.page_layout.replace_panel(None)
        page.show_pending_drafts()
        page.refresh_counts()
        page.activate()

    def _remove_editor(self) -> None:
        editor, self.editor = self.editor, None
        if editor is not None:
            editor.hide()
            editor.setParent(None)
            editor.deleteLater()

    def _reduce_columns(self) -> None:
        """Hide the list columns that do not fit beside the editor."""
        page = self.page
        self.columns_before = page.view.columns_state()
        page.page_layout.set_arranging(True)
        layout = page.view.column_layout
        for column in sorted(page.model.columns, key=lambda column: not column.is_brief):
            layout.set_shown(column.key, column.is_brief)
        page.page_layout.set_arranging(False)

    # Saving

    def _save(self, command: AddMember | EditMember) -> None:
        editor, app = self.editor, self.page.app
        if editor is None:
            return
        headcount = build_headcount_command(editor.data, editor.form.values())
        tasks = [(task.text, task.due_on) for task in editor.note_tasks.tasks()]

        def work(command: AddMember | EditMember) -> int:
            if isinstance(command, AddMember):
                return app.members.add_member(command, tasks)
            app.members.edit_member(command, headcount, tasks)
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
        if editor is not None:
            editor.close_after_save()
        if is_new:
            self.page.reload_and_show_record(party_id)

    def _on_save_error(self, error: UserError) -> None:
        editor = self.editor
        if editor is None:
            return
        if isinstance(error, StaleRecordError) and editor.data.detail is not None:
            editor.keep_draft()
            party_id, app = editor.data.detail.id, self.page.app
            act(
                self.page.context,
                lambda _progress: load_member_editor_data(app, party_id),
                on_done=self._open_conflict_dialog,
                owner=self,
            )
            return
        editor.show_error(error)

    def _open_conflict_dialog(self, fresh: MemberEditorData) -> None:
        from secretariat.features.member_directory.ui.edit_conflict_dialog import MemberConflictDialog

        editor = self.editor
        if editor is None:
            return
        dialog = MemberConflictDialog(self.page, editor, fresh)
        dialog.resolved.connect(lambda values: self._resolve_conflict(fresh, values))
        dialog.open()

    def _resolve_conflict(self, fresh: MemberEditorData, values: dict[str, Any]) -> None:
        """Reset the editor to the current record, apply the chosen values over it, and save."""
        editor = self.editor
        if editor is not None and fresh.detail is not None:
            editor.data = fresh
            editor.form.set_values(values)
            chosen = editor.form.get_raw_input()
            editor.form.set_values(build_member_form_values(fresh))
            editor.form.restore_draft(chosen)
            editor.submit()
