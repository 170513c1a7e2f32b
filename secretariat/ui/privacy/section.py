"""What the sections about personal data share: a foot of buttons, and the columns that tell a person."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.ui.context import UiContext
from secretariat.ui.settings.section import Section
from secretariat.ui.widgets.basics import boxed, column, fill, line, row, set_shown
from secretariat.ui.widgets.columns import Column

if TYPE_CHECKING:
    from secretariat.ui.privacy.dialog import PrivacyDialog

PERSON_COLUMNS = (
    Column(
        key="name",
        title=lambda: _("Name"),
        kind="two_lines",
        sort=lambda row: row.sort_key,
        width=220,
        second=lambda row: " · ".join(filter(None, (row.organisation, row.email))),
        min_width=170,
        stretch=4,
    ),
    Column(key="standing", title=lambda: _("Who"), kind="muted", width=190, min_width=150),
    Column(
        key="until",
        title=lambda: _("Kept until"),
        value=lambda row: row.until,
        width=150,
        min_width=130,
        text=lambda row: formats.short_date(row.until) if row.until else "",
    ),
)


def take_what_is_left(view: QWidget) -> None:
    """A list scrolls by itself: in a low window it gets less, rather than push the title out."""
    view.setMinimumHeight(110)
    view.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)


class DataSection(Section):
    """A section whose buttons stay in sight below it; those that record are not there in a file that is only read."""

    def __init__(self, context: UiContext, window: Any, title: str, text: str = "") -> None:
        super().__init__(context, window, title, text)
        self.is_read_only = self.app.store.is_read_only

    @property
    def dialog(self) -> PrivacyDialog:
        return cast("PrivacyDialog", self.window())

    def add_foot(self, *items: QWidget | None) -> QWidget:
        """Buttons below a hairline; ``None`` stands between those at the left and those at the right."""
        foot = boxed(column(line(), row(*items, margins=(24, 8, 24, 8)), spacing=0))
        fill(self.outer, foot)
        return foot

    def recording(self, button: QWidget) -> QWidget:
        """A button that changes the file."""
        set_shown(button, not self.is_read_only)
        return button

    def say(self, text: str) -> None:
        """Tell what is lacking."""
        self.strip.set_result("info", text)
        self.strip.show()

    def step_back(self) -> bool:
        """Échap: whether there was something to leave before the dialog itself."""
        return False

    def offer_unfinished(self) -> None:
        """A form over the section was closed: what was typed is there when it is opened again."""
