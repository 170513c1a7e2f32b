"""Provide the base of the pages that list mandates and edit committees."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import cached_property, partial
from typing import Any

from PySide6.QtCore import QPoint
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QComboBox, QStackedWidget, QWidget

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _
from secretariat.core.roles import Permission
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import search_key
from secretariat.features.committees.commands import EndMandate, SaveCommittee
from secretariat.features.committees.rows import CommitteePersonChoice, CommitteeRow, MandateRow
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.ui.committee_editor import CommitteeEditor
from secretariat.features.committees.ui.mandate_editor import MandateEditor
from secretariat.features.committees.ui.shared.mandate_columns import build_mandate_columns
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.subview_frame import MeetingSubview
from secretariat.ui.list_export import ExportableList, build_exportable_list
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    add_page,
    button,
    fill_layout,
    label,
    make_stack,
    row,
    set_layout_spacing,
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.layout_containers import Panel, make_centred_panel, wrap_in_card
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.segmented_control import SegmentedControl
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

MANDATES = "mandates"
_SIDE_BY_SIDE_WIDTH = 900  # the page width, in pixels, from which an editor fits beside the list


class MandatesData(Struct, frozen=True, kw_only=True):
    """Hold the committees of a page, their mandates as of ``on``, and the people who may hold one."""

    committees: tuple[CommitteeRow, ...]
    mandates: tuple[MandateRow, ...]
    people: tuple[CommitteePersonChoice, ...]
    on: date
    today: date


def _load_mandates(app: Application, kinds: Sequence[CommitteeKind], on: date | None) -> MandatesData:
    today = app.today
    return MandatesData(
        committees=tuple(committee for committee in app.committees.committees(today) if committee.kind in kinds),
        mandates=tuple(
            mandate for mandate in app.committees.mandates(on=on or today) if mandate.committee_kind in kinds
        ),
        people=app.committees.person_choices(),
        on=on or today,
        today=today,
    )


class MandatesPage(MeetingSubview):
    """Switch between the list of mandates and the parts that a subclass adds, with editors opening on the right.

    It shows the committees of the given ``kinds``; a new one is of the first kind.
    """

    has_export = True
    new_label = N_("New mandate")

    def __init__(self, context: UiContext, title: str, kinds: Sequence[CommitteeKind]) -> None:
        self.add = button(_(self.new_label), "primary", icon="plus", on=self.new_mandate)
        self.new_committee_button = button(
            _("New board or committee"), on=lambda: self._open_committee(None), needs=Permission.SECRETARIAT
        )
        super().__init__(title, self.new_committee_button, self.add)

        self.context = context
        self._app = context.opened
        self._kinds = kinds
        self._loaded: MandatesData | None = None
        self._is_wide = True
        self._live = LiveQuery(self, context, partial(_load_mandates, kinds=kinds, on=None), self._show)

        self._parts = QStackedWidget()
        self._side = QStackedWidget()
        self._side_card = wrap_in_card(self._side)
        self._side_card.setFixedWidth(420)
        self._side_card.hide()
        self._mandates_part = self._build_mandates_page()

        self.search.connect_table(self.table)
        self.choice.currentIndexChanged.connect(lambda _index: self._show_mandates())
        self.on.value_changed.connect(self._on_day_changed)
        self.table.activated_row.connect(self._open_mandate)
        self.table.edit_requested.connect(self._open_mandate)
        self.table.remove_requested.connect(self._end_mandates)
        self.table.menu_requested.connect(self._show_context_menu)

    @cached_property
    def mandate_editor(self) -> MandateEditor:
        editor = MandateEditor(self.context.drafts)
        self._add_editor(editor, self._app.committees.save_mandate)
        return editor

    @cached_property
    def committee_editor(self) -> CommitteeEditor:
        editor = CommitteeEditor(self.context.drafts, self._kinds)
        self._add_editor(editor, self._save_committee)
        editor.delete_requested.connect(self._delete_committee)
        return editor

    def _save_committee(self, command: SaveCommittee) -> int:
        return self._app.committees.save_committee(command)

    def _set_parts(self, parts: Mapping[str, tuple[str, QWidget]]) -> None:
        """Lay the page out. ``parts`` gives each label and widget by key."""
        widgets = {key: widget for key, (_text, widget) in parts.items()}
        self.parts = SegmentedControl([(key, text) for key, (text, _widget) in parts.items()], name=_("Committee view"))
        self.parts.chosen.connect(lambda key: self._parts.setCurrentWidget(widgets[key]))
        self.header.add_filters(self.parts)

        fill_layout(self.body, (row((self._parts, 1), self._side_card, spacing=16), 1))
        for widget in widgets.values():
            add_page(self._parts, widget)

    def _add_editor(self, editor: FormPanel, save: Callable[[Any], object]) -> None:
        self._side.addWidget(editor)
        editor.closed.connect(self._close_side)
        editor.recorded.connect(partial(editor.execute_command, self.context, call=save))

    def _build_mandates_page(self) -> QWidget:
        self.choice = with_accessible_name(ComboField([(None, _("All bodies"))]), _("Member of"), min_width=190)
        self.choice.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToContents)
        self.on = with_accessible_name(
            DateEdit(DateTense.EITHER, self.context.today(), today=self.context.today), _("In office on"), width=136
        )
        self.search = SearchField(_("Type a name…"), widths=(120, 216))
        self.edit_committee_button = button(_("Committee settings"), "link", on=self._edit_selected_committee)

        self.model = RowTableModel(
            build_mandate_columns(lambda: self._loaded.on if self._loaded is not None else self.context.today()),
            search=lambda mandate: search_key(mandate.person, mandate.organisation, mandate.title, mandate.committee),
            group=lambda mandate: (not mandate.is_sitting, mandate.committee),
        )
        self.table = RowTableView(self.model, row_height=46, name=_("Mandates"))

        self.empty = EmptyState(
            "people",
            _("No members in this committee yet"),
            _("Add the first mandate."),
            [button(_(self.new_label), on=self.new_mandate)],
        )
        self._empty_panel = make_centred_panel(self.empty)
        self._stack = make_stack(self.table, self._empty_panel)
        card = wrap_in_card(self._stack)

        page = Panel("window", margins=(0,), spacing=12)
        page.add(
            row(
                label(_("In office on"), "small"),
                self.on,
                8,
                self.search,
                8,
                self.choice,
                self.edit_committee_button,
                None,
            ),
            (card, 1),
        )
        set_layout_spacing(page.content, spacing=12)
        return page

    def load(self) -> None:
        """Reload the committees and their mandates."""
        self._live.set_query(partial(_load_mandates, kinds=self._kinds, on=self.on.value()), self._show)

    def _on_day_changed(self, day: date | None) -> None:
        if day is not None:
            self.load()

    def get_exportable_list(self) -> ExportableList:
        return build_exportable_list(self.table)

    @needs(Permission.SECRETARIAT)
    def new_mandate(self) -> None:
        """Open the form for a new mandate in the selected committee."""
        self._open_mandate(None)

    @needs(Permission.SECRETARIAT)
    def new_record(self) -> None:
        self.new_mandate()

    def _show(self, loaded: MandatesData) -> None:
        self._loaded = loaded
        chosen = self.choice.value()
        self.choice.set_options(
            [
                (None, _("All bodies")),
                *((committee.id, f"{committee.name} ({committee.sitting_count})") for committee in loaded.committees),
            ]
        )
        self.choice.set_value(chosen)
        self._show_mandates()

    def _show_mandates(self) -> None:
        if self._loaded is None:
            return
        chosen = self.choice.value()
        rows = [mandate for mandate in self._loaded.mandates if chosen in (None, mandate.committee_id)]
        self.model.replace(rows)
        self._stack.setCurrentWidget(self.table if rows else self._empty_panel)
        self.edit_committee_button.setVisible(chosen is not None)

    def _show_editor(self, editor: FormPanel) -> None:
        self._side.setCurrentWidget(editor)
        # Hide the list first, or the list and the editor together would widen a narrow window.
        self._parts.setVisible(self.width() >= _SIDE_BY_SIDE_WIDTH)
        self._side_card.show()
        self._lay_out()

    def _lay_out(self) -> None:
        """Place the open editor beside the list, or instead of it in a narrow window."""
        is_wide = self.width() >= _SIDE_BY_SIDE_WIDTH
        self._parts.setVisible(self._side_card.isHidden() or is_wide)
        if is_wide != self._is_wide:
            self._is_wide = is_wide
            for key in ("since", "origin"):
                self.table.column_layout.set_shown(key, is_wide)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Adapt the layout to the new size."""
        super().resizeEvent(event)
        self._lay_out()

    @needs(Permission.SECRETARIAT)
    def _open_mandate(self, mandate: MandateRow | None, committee_id: int | None = None) -> None:
        if self._loaded is None:
            return

        # The assembly has no mandates: every member belongs to it.
        committees = [
            committee for committee in self._loaded.committees if committee.kind is not CommitteeKind.ASSEMBLY
        ]
        if not committees:
            self._open_committee(None)
            return

        self._show_editor(self.mandate_editor)
        self.mandate_editor.open_mandate(
            committees,
            self._loaded.people,
            mandates=self._loaded.mandates,
            mandate=mandate,
            committee_id=committee_id or self.choice.value(),
            today=self._loaded.today,
        )

    def _open_mandate_by_id(self, mandate_id: int) -> None:
        if self._loaded is not None:
            self._open_mandate(next((mandate for mandate in self._loaded.mandates if mandate.id == mandate_id), None))

    @needs(Permission.SECRETARIAT)
    def _open_committee(self, committee: CommitteeRow | None) -> None:
        self._show_editor(self.committee_editor)
        self.committee_editor.open_committee(committee)

    def _delete_committee(self, committee: CommitteeRow) -> None:
        act(
            self.context,
            lambda _progress: self._app.committees.remove_committee(committee.id, committee.version),
            on_done=lambda _result: self.committee_editor.close_after_save(),
            on_refused=self.committee_editor.show_error,
            owner=self,
        )

    def _open_committee_by_id(self, committee_id: int) -> None:
        if self._loaded is not None:
            self._open_committee(
                next((committee for committee in self._loaded.committees if committee.id == committee_id), None)
            )

    @needs(Permission.SECRETARIAT)
    def _edit_selected_committee(self) -> None:
        self._open_committee_by_id(self.choice.value())

    @needs(Permission.SECRETARIAT)
    def _run_action(self, work: Callable[[], Any]) -> None:
        act(self.context, lambda _progress: work(), owner=self)

    @needs(Permission.SECRETARIAT)
    def _end_mandates(self, mandates: Sequence[MandateRow]) -> None:
        """End the active mandates today; the Delete key calls this instead of erasing them."""
        today = self._loaded.today if self._loaded is not None else self.context.today()
        for mandate in mandates:
            if mandate.is_sitting:
                command = EndMandate(mandate_id=mandate.id, ended_on=max(today, mandate.starts_on))
                self._run_action(partial(self._app.committees.end_mandate, command))

    def _show_context_menu(self, position: QPoint, mandates: Sequence[MandateRow]) -> None:
        if not mandates:
            return

        mandate = mandates[0]
        menu = PlainMenu(self)
        menu.addAction(_("Edit"), lambda: self._open_mandate(mandate), needs=Permission.SECRETARIAT)
        end_action = menu.addAction(_("End today"), lambda: self._end_mandates(mandates), needs=Permission.SECRETARIAT)
        end_action.setEnabled(mandate.is_sitting)
        menu.addAction(_("All mandates of {name}", name=mandate.person), lambda: self._show_person(mandate.person))
        menu.addAction(
            _("Remove (typed by mistake)"),
            lambda: self._run_action(partial(self._app.committees.remove_mandate, mandate.id, mandate.version)),
            needs=Permission.SECRETARIAT,
        )
        menu.popup(position)

    def _show_person(self, name: str) -> None:
        self.choice.set_value(None)
        self.search.setText(name)
        self.model.set_search(name)

    def _close_side(self) -> None:
        self._side_card.hide()
        self._lay_out()
        self._focus_current_part()

    def _focus_current_part(self) -> None:
        if self.table.isVisible():
            self.table.setFocus()
        else:
            self._parts.setFocus()
