"""Show one record beside its list: title, status, actions and a few paragraphs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import msgspec
from PySide6.QtWidgets import QBoxLayout

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.structs import Struct
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.kit.menus import MenuItem, build_grouped_menu, popup_under_button
from secretariat.ui.kit.side_panel_form import SIDE_PANEL_WIDTH
from secretariat.ui.permissions import get_permission, restrict
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    clear_layout,
    column,
    icon_button,
    label,
    row,
    set_shown,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.inspector_panel import Inspector, SidePanelSection
from secretariat.ui.widgets.layout_containers import Panel

_MARGIN = 16


class RecordSummary(Struct, frozen=True):
    """Hold what the inspector shows. ``sections`` maps headings to texts. Empty texts and subtitles are left out."""

    title: str
    subtitles: Sequence[str] = ()
    sections: Mapping[str, str] = msgspec.field(default_factory=dict)
    status: PillSpec | None = None


class RecordInspector(Inspector):
    """Show a summary. The first two actions are buttons, the next ``link_count`` links; the others are in « ⋯ »."""

    def __init__(self, link_count: int = 0) -> None:
        super().__init__(SIDE_PANEL_WIDTH, can_enlarge=False)
        self._actions: Sequence[MenuItem] = ()
        self.title = label("", "title", wrap=True)
        self._subtitle = label("", "small", wrap=True)
        self.state = Pill()
        self._main_buttons = (
            button("", "primary", on=lambda: self._run_action(0)),
            button("", on=lambda: self._run_action(1)),
        )
        links = [
            button("", "link", compact=True, on=lambda position=position: self._run_action(position))
            for position in range(2, 2 + link_count)
        ]
        self.buttons = (*self._main_buttons, *links)
        self.more = icon_button("more", _("Other actions"), kind="secondary", on=self._show_other_actions)
        self._button_layout = row(*self._main_buttons)

        top = Panel("surface", margins=(_MARGIN, 2, _MARGIN, 12), spacing=10)
        top.add(
            column(self.title, self._subtitle, spacing=2),
            row(self.state, None),
            row(self._button_layout, None, self.more),
        )
        if links:
            top.add(column(*(row(link, None) for link in links), spacing=0))

        self._sections = column(spacing=12)
        body = SidePanelSection()
        body.add(self._sections)
        self.panel.add_section(top, rule=False)
        self.panel.add_section(body)
        self.panel.body.add(None)

    def show_summary(self, summary: RecordSummary, actions: Sequence[MenuItem]) -> None:
        self.title.setText(summary.title)
        self._subtitle.setText(join_details(*summary.subtitles))
        status = summary.status or PillSpec(text="")
        self.state.set_state(status.text, status.tone, status.sign)
        self._show_actions(actions)
        self._show_sections(summary.sections)

    def _show_actions(self, actions: Sequence[MenuItem]) -> None:
        """Show the actions. One that does not apply is disabled if it has a button, and otherwise left out."""
        button_count = len(self.buttons)
        menu_items = [(text, call, condition) for text, call, condition in actions[button_count:] if condition]
        self._actions = [*actions[:button_count], *menu_items]

        for action_button, (text, call, condition) in zip(self.buttons, self._actions, strict=False):
            action_button.setText(text)
            restrict(get_permission(call) if isinstance(condition, bool) else condition, action_button)
            action_button.setEnabled(bool(condition))

        for position, action_button in enumerate((*self.buttons, self.more)):
            set_shown(action_button, position < len(self._actions))
        self._stack_wide_buttons()

    def _show_sections(self, sections: Mapping[str, str]) -> None:
        clear_layout(self._sections)
        for heading, text in sections.items():
            if text:
                section = column(label(heading, "strong"), label(text, wrap=True), spacing=2)
                self._sections.addWidget(wrap_layout(section))
        show_added_widgets(self._sections)

    def _run_action(self, position: int) -> None:
        _text, call, _condition = self._actions[position]
        call()

    def _stack_wide_buttons(self) -> None:
        """Put the second button under the first if the panel cannot hold them side by side."""
        widths = [shown.sizeHint().width() for shown in (*self._main_buttons, self.more)[: len(self._actions)]]
        needed = sum(widths) + (len(widths) - 1) * self._button_layout.spacing() + 2 * _MARGIN
        directions = QBoxLayout.Direction
        self._button_layout.setDirection(
            directions.TopToBottom if needed > SIDE_PANEL_WIDTH else directions.LeftToRight
        )

    def _show_other_actions(self) -> None:
        popup_under_button(build_grouped_menu(self, self._actions[len(self.buttons) :]), self.more)
