"""Manage the side panel of the members page, which shows the inspector or the editor, and the columns beside it."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from PySide6.QtCore import QObject, Qt, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _, pgettext
from secretariat.core.roles import Permission
from secretariat.core.routes import NewMemberRoute
from secretariat.features.members.commands import AddMember, EditMember
from secretariat.features.members.rules.errors import NotAdmittedError
from secretariat.features.members.rules.members import PartyKind, State
from secretariat.features.members_tab.ui.editor import MemberEditor
from secretariat.features.members_tab.ui.editor_contacts_states_consents import (
    ConsentsBox,
    ContactsBox,
    MemberStatesBox,
)
from secretariat.features.members_tab.ui.form_value_conversion import build_headcount_command, build_member_form_values
from secretariat.features.members_tab.ui.inspector import WIDE_WIDTH, WIDTH
from secretariat.features.members_tab.ui.name_choices import describe_member
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.members_tab.ui.page_data import MemberEditorData, load_member_editor_data
from secretariat.features.members_tab.ui.table_columns import WIDE_COLUMNS, build_member_columns
from secretariat.ui import theme
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, column, wrap_layout
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.validated_form_grid import ORIGINAL_VALUES_KEY

EDITOR_WIDTH = 744
_LIST_WIDTH = 410  # beside an enlarged record
_RECORD_WIDTH = 880  # at least


class MemberEditorController(QObject):
    """Manage the page's single member editor. Input is kept as a draft until it is saved or discarded."""

    def __init__(self, page: BaseMembersPage, layout: MembersPageLayout) -> None:
        super().__init__(page)
        self.page = page
        self._layout = layout
        self.editor: MemberEditor | None = None
        self.columns_before: dict[str, Any] | None = None
        self._name = ""
        self._typed: dict[str, Any] | None = None

    @property
    def is_open(self) -> bool:
        return self.editor is not None

    # Opening and closing

    @needs(Permission.COMMON)
    def open_new(self, *, name: str = "", kind: PartyKind | None = None) -> None:
        """Open the editor for a new member, by default of the association's usual kind."""
        self._name = name
        usual_kind = PartyKind.ORGANISATION if self.page.context.member_kind.has_organisations else PartyKind.PERSON
        self._load_and_open(None, kind or usual_kind)

    @needs(Permission.COMMON)
    def open_prefilled(self, route: NewMemberRoute) -> None:
        """Open the editor for a new member, prefilled with the route's name, phone and prospect state."""
        is_prospect = route.is_prospect and self.page.context.member_kind.has_organisations
        initial_values = {"phone": route.phone, "state": State.PROSPECT if is_prospect else ""}
        self._typed = {key: value for key, value in initial_values.items() if value}
        self.open_new(name=route.name)

    @needs(Permission.COMMON)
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
        year = self.page.year
        act(
            self.page.context,
            lambda _progress: load_member_editor_data(app, party_id, kind, year),
            on_done=self._open,
            owner=self,
        )

    def _open(self, data: MemberEditorData) -> None:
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
        data = replace(data, is_prospect=data.is_new and (self._typed or {}).get("state") == State.PROSPECT)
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
        editor.start(self._name, self._typed)
        self._typed = None
        page.refresh_counts()

    def _build_extra_widgets(self, data: MemberEditorData) -> dict[str, QWidget]:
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
        if self.editor is not None:
            self._typed = {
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
            page.view.column_layout.set_shown("tick", True)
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
        if editor is not None:
            editor.hide()
            editor.setParent(None)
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
        editor = self.editor
        app = self.page.app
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
        editor = self.editor
        if editor is not None and fresh.detail is not None:
            editor.data = fresh
            editor.form.set_values(values)
            chosen = editor.form.get_raw_input()
            editor.form.set_values(build_member_form_values(fresh))
            editor.form.restore_draft(chosen)
            editor.submit()


class MembersPageLayout(QObject):
    """Adapt the panel and columns to the window width, until the user customises them.

    The user's choices are saved in the workstation's settings.
    """

    compact_changed = Signal()

    def __init__(self, page: BaseMembersPage) -> None:
        super().__init__(page)
        self._page = page
        # The two sets of columns differ, and one computer may open associations of both kinds.
        self._settings_key = "members" if page.context.member_kind.has_organisations else "members_persons"
        self.editing = MemberEditorController(page, self)
        self._columns_before: dict[str, Any] | None = None  # set while the list is compact
        self._list_width = _LIST_WIDTH
        self._is_panel_wanted = True
        self._is_temporarily_hidden = False
        self._has_custom_columns = False
        self._is_arranging = False
        self._saved_columns: dict[str, Any] | None = None
        self._box = column(page.inspector, spacing=0)
        page.right.setLayout(self._box)

    def save(self) -> None:
        """Save the state of the columns and the panel in the workstation's settings."""
        page = self._page
        if page.context.settings is not None:
            page.context.settings.ui[self._settings_key] = {
                "columns": self._full_columns_state() or self.editing.columns_before or page.view.columns_state(),
                "list_width": page.split.list_width or self._list_width,
                "has_chosen": self._has_custom_columns,
                "panel": self._is_panel_wanted,
            }

    def restore(self) -> None:
        """Restore the state of the columns and the panel from the workstation's settings."""
        page = self._page
        saved = page.context.settings.ui.get(self._settings_key, {}) if page.context.settings is not None else {}
        self._has_custom_columns = bool(saved.get("has_chosen", False))
        self._is_panel_wanted = bool(saved.get("panel", True))
        self._list_width = int(saved.get("list_width", _LIST_WIDTH))
        self._saved_columns = saved.get("columns")
        if isinstance(self._saved_columns, dict):
            page.view.restore_columns_state(self._saved_columns)

    def update_custom_field_columns(self) -> None:
        """Rebuild the table columns to include the custom fields, which are only known after loading."""
        page = self._page
        columns = build_member_columns(lambda: page.setting)
        if self.editing.is_open:
            return

        saved_columns = self._saved_columns
        self._saved_columns = None
        if [spec.title() for spec in columns] == [spec.title() for spec in page.model.columns]:
            return

        was_compact = self.is_compact
        self._set_compact(False)
        self._is_arranging = True
        state = page.view.columns_state()
        page.model.set_columns(columns)
        page.view.column_layout.set_columns(columns)
        page.view.restore_columns_state(saved_columns or state)
        self._is_arranging = False
        self._set_compact(was_compact)

    def open_panel(self, *, focus: bool = False) -> None:
        """Show the inspector. With ``focus``, also focus its Edit button."""
        self._is_panel_wanted = True
        self._is_temporarily_hidden = False
        if not self.editing.is_open:
            self._show_panel()
        if focus and not self.editing.is_open:
            self._page.inspector.edit.setFocus(Qt.FocusReason.OtherFocusReason)

    def open_panel_on_current_row(self) -> None:
        """Open the inspector and scroll the current row away from the bottom, where notifications appear."""
        self.open_panel()
        view = self._page.view
        row_rect = view.visualRect(view.currentIndex())
        if row_rect.bottom() > view.viewport().height() - 2 * row_rect.height():
            bar = view.horizontalScrollBar()
            scroll_x = bar.value()
            view.scrollTo(view.currentIndex(), view.ScrollHint.PositionAtCenter)
            bar.setValue(scroll_x)

    def close_panel(self) -> None:
        """Close the inspector and focus the list."""
        self.set_large(False)
        self._is_panel_wanted = False
        self._hide_panel()
        self._page.view.setFocus()

    def hide_panel_temporarily(self) -> None:
        """Hide the inspector until a member is clicked again."""
        is_wanted = self._is_panel_wanted and not self._page.split.is_narrow
        self.close_panel()
        self._is_panel_wanted = self._is_temporarily_hidden = is_wanted

    def reopen_hidden_panel(self) -> None:
        """Reopen the inspector if it was only hidden temporarily."""
        if self._is_temporarily_hidden:
            self.open_panel()

    def open_or_enlarge_panel(self) -> None:
        """Handle Enter on a member: open the inspector, or enlarge it if it is already open."""
        page = self._page
        if page.split.is_panel_shown and not self.editing.is_open and not page.inspector.is_large:
            self.set_large(True)
        else:
            self.open_panel(focus=True)

    def toggle_enlarged(self) -> None:
        """Toggle the inspector's size and refocus the page, so that arrow keys still move between members."""
        page = self._page
        self.set_large(not page.inspector.is_large)
        page.activate()

    def set_large(self, is_large: bool) -> None:
        """Enlarge the inspector and reduce the list to numbers, names and states, or undo both."""
        page = self._page
        if is_large == page.inspector.is_large or self.editing.is_open:
            return
        page.inspector.set_large(is_large)
        self.open_panel()

    @property
    def is_compact(self) -> bool:
        """Return whether the list is reduced to its number, name and status columns."""
        return self._columns_before is not None

    def _set_compact(self, is_compact: bool) -> None:
        page = self._page
        if not (is_compact or self.is_compact):
            return

        self._is_arranging = True
        if not self.is_compact:
            self._columns_before = page.view.columns_state()
            for spec in sorted(page.model.columns, key=lambda spec: not spec.is_brief):
                page.view.column_layout.set_shown(spec.key, spec.is_brief and spec.key != "city")
        elif not is_compact:
            page.view.restore_columns_state(self._full_columns_state())
            self._columns_before = None

        page.view.column_layout.set_shown("tick", not page.inspector.is_large)
        self._is_arranging = False
        self.compact_changed.emit()

    def _full_columns_state(self) -> dict[str, Any]:
        """Return the column state from before compact mode with the current sort, or ``{}`` if not compact."""
        before = self._columns_before
        now = self._page.view.columns_state()
        return {**before, "sort": now.get("sort", [])} if before else {}

    def _hide_panel(self) -> None:
        self._page.split.hide_panel()
        self._set_compact(False)

    def _show_panel(self) -> None:
        page = self._page
        self._set_compact(page.inspector.is_large or page.split.is_narrow)
        self._list_width = page.split.list_width or self._list_width
        if page.inspector.is_large:
            page.split.widen_panel(self._list_width, theme.current().px(_RECORD_WIDTH))
        else:
            page.split.show_panel(WIDE_WIDTH if page.split.is_wide else WIDTH, is_beside=True)
        self._set_list_visible(not (page.inspector.is_large and page.split.is_narrow))

    def _set_list_visible(self, is_shown: bool) -> None:
        """Show or hide the list and toolbar, so that they get no keys while the inspector covers them."""
        page = self._page
        was_shown = not page.toolbar.isHidden()
        if is_shown == was_shown:
            return

        if not is_shown and not page.right.isAncestorOf(page.focusWidget() or page):
            page.inspector.panel.setFocus()
        page.header.setVisible(is_shown)
        page.toolbar.setVisible(is_shown)
        page.left.setVisible(is_shown)

    def update_layout(self, *, keeps_panel: bool = False) -> None:
        """Show or hide the panel and the optional columns according to the window width.

        With ``keeps_panel``, a panel that was opened in a narrow window stays open.
        """
        page = self._page
        if self.editing.is_open:
            return

        is_beside = self._is_panel_wanted and not self._is_temporarily_hidden and not page.split.is_narrow
        if is_beside or page.inspector.is_large or (keeps_panel and page.split.is_panel_shown):
            self._show_panel()
        else:
            self._hide_panel()

        if page.setting.member_kind.has_organisations and not self._has_custom_columns and not self.is_compact:
            self._is_arranging = True
            for key in WIDE_COLUMNS:
                useful = key != "college" or bool(page.setting.colleges)
                page.view.column_layout.set_shown(key, page.split.is_wide and useful)
            self._is_arranging = False

    def on_columns_changed(self) -> None:
        """Record whether the user's columns differ from the automatic ones, and save the layout."""
        page = self._page
        if self._is_arranging or self.editing.is_open or self.is_compact:
            return

        visible_keys = {column.key for column in page.view.shown_columns()}
        default_keys = {column.key for column in page.model.columns if not column.is_hidden} - {"tick"}
        automatic_keys = set(default_keys)
        if page.split.is_wide:
            automatic_keys.update(WIDE_COLUMNS)
        self._has_custom_columns = visible_keys not in (automatic_keys, default_keys)
        self.save()

    def set_arranging(self, is_arranging: bool) -> None:
        """Set whether column changes come from the program, and so must not be saved as the user's choice."""
        self._is_arranging = is_arranging

    def replace_panel(self, widget: QWidget | None) -> None:
        """Replace the inspector with ``widget``, or show the inspector again if ``widget`` is None."""
        if widget is not None:
            self._box.addWidget(widget)
            self._page.inspector.hide()
            self._list_width = self._page.split.list_width or self._list_width
            self._set_list_visible(True)
            return
        self._page.inspector.show()
        self.update_layout()
