"""What the window may ask of a page: the type that every page has."""

from __future__ import annotations

from typing import TYPE_CHECKING, Protocol

from PySide6.QtWidgets import QMenu, QWidget

if TYPE_CHECKING:
    from secretariat.directory.places import Place
    from secretariat.ui.context import UiContext
    from secretariat.ui.shown_list import ShownList


class Searched(Protocol):
    """A field where one types what to look for."""

    def take_focus(self) -> None:
        """Put the cursor into it, its text selected."""


class Page(QWidget):
    """What the window asks of the page that is shown. A page answers what it knows, the rest does nothing."""

    has_own_frame = False  # shown without the tabs
    context: UiContext

    def came_from(self, page: str) -> None:
        """The words of the page that this one, which has its own frame, was opened from."""

    def activate(self) -> None:
        """The page was gone to: put the cursor where one goes on."""

    def refresh(self) -> None:
        """F5: read again what is shown."""
        from secretariat.ui.live import Live

        for each in self.findChildren(Live):
            each.refresh()

    def go_to(self, place: Place) -> None:
        """Show a place of this page, with its list read and the cursor where one goes on."""

    def search_field(self) -> Searched | None:
        """Where Ctrl+F goes."""
        return None

    def new_record(self) -> None:
        """Ctrl+N."""

    def edit_record(self) -> None:
        """F2."""

    def repeat_record(self) -> None:
        """Ctrl+D: where no event is shown, the season."""
        from secretariat.directory.places import NextSeason

        if not self.has_own_frame:
            self.context.go_to(NextSeason())

    def note_call(self) -> bool:
        """Ctrl+J: put the cursor where a call is noted; false where no record is shown."""
        return False

    def menu_in_hand(self) -> tuple[str, QMenu] | None:
        """The name of the record that is shown, and its menu « ⋯ » made anew: the search offers what is in it."""
        return None

    def shown_list(self) -> ShownList | None:
        """What « Exporter » and « Imprimer » give: the table on the screen."""
        from secretariat.ui.shown_list import list_of
        from secretariat.ui.widgets.rows_view import RowsView

        return next((list_of(view) for view in self.findChildren(RowsView) if view.isVisible()), None)

    def export_rows(self) -> None:
        """Write the list shown as a table."""
        from secretariat.ui.shown_list import export_shown

        shown = self.shown_list()
        if shown is not None:
            export_shown(self.context, self, shown)

    def export_records(self) -> None:
        """Write all that is known of what the list shows; where its columns are all, the list."""
        self.export_rows()

    def print_rows(self) -> None:
        """Print the list shown."""
        from secretariat.ui.shown_list import print_shown

        shown = self.shown_list()
        if shown is not None:
            print_shown(self.context, self, shown)

    def offer_unfinished(self) -> None:
        """A form over the page was closed: offer what was typed and not recorded."""

    def step_back(self) -> None:
        """Échap."""

    def areas(self) -> list[QWidget]:
        """Where F6 goes."""
        return [self]

    def save_state(self) -> None:
        """Keep widths and columns in the settings of the seat."""
