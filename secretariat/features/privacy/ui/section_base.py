"""Provide the base class and the person columns shared by the personal data sections."""

from __future__ import annotations

from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.core.routes import Route
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import column, divider_line, fill_layout, row, wrap_layout
from secretariat.ui.widgets.table_column import TableColumn

PERSON_COLUMNS = (
    TableColumn(
        key="name",
        title=lambda: _("Name"),
        kind="two_lines",
        sort=lambda row: row.sort_key,
        width=220,
        second=lambda row: join_details(row.organisation, row.email),
        min_width=170,
        stretch=4,
    ),
    TableColumn(key="standing", title=lambda: _("Who"), kind="muted", width=190, min_width=150),
    TableColumn(
        key="until",
        title=lambda: _("Kept until"),
        value=lambda row: row.until,
        width=150,
        min_width=130,
        text=lambda row: locale_formatting.format_short_date(row.until) if row.until else "",
    ),
)


def fill_remaining_height(view: QWidget) -> None:
    """Make a list take the remaining height, shrinking rather than pushing the title out."""
    view.setMinimumHeight(110)
    view.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)


class PrivacySection(SettingsSection):
    """Provide the personal data sections with a fixed footer of buttons and a strip for hints."""

    def go_to(self, route: Route) -> None:
        self.take_focus()

    def activate(self) -> None:
        self.take_focus()

    def add_footer(self, *items: QWidget | None) -> QWidget:
        """Add a row of buttons under a separator; ``None`` divides left from right."""
        foot = wrap_layout(column(divider_line(), row(*items, margins=(24, 8, 24, 8)), spacing=0))
        fill_layout(self.outer, foot)
        return foot

    def show_hint(self, text: str) -> None:
        """Show an informational message in the section's strip."""
        self.strip.set_result("info", text)
        self.strip.show()
