"""Show press releases, contacts and mentions (« Presse et partenaires », under Courrier)."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from PySide6.QtCore import QUrl
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.routes import NewPressReleaseRoute, PressRoute, Route, SendPressReleaseRoute
from secretariat.features.press.rows import CoverageRow, PressContactRow, ReleaseRow
from secretariat.features.press.rules import ContactKind
from secretariat.features.press.text import format_coverage_counts, format_quote_warning
from secretariat.features.press.ui import edit_forms
from secretariat.features.press.ui.inspector import summarize_article, summarize_press_contact, summarize_release
from secretariat.features.press.ui.list_pane import PressListPane
from secretariat.features.press.ui.table_columns import (
    build_coverage_columns,
    build_press_contact_columns,
    build_release_columns,
)
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.open_external import open_external_url
from secretariat.ui.page_base import Page
from secretariat.ui.pdf_preview_and_printing import preview_print
from secretariat.ui.widgets.basic_controls import add_page, button, column, make_stack
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.labelled_search_combo_fields import SearchField
from secretariat.ui.widgets.layout_containers import EmptyState, Toolbar

_PageData = tuple[tuple[ReleaseRow, ...], tuple[PressContactRow, ...], tuple[CoverageRow, ...]]
_NO_DATA: _PageData = ((), (), ())
RELEASES, CONTACTS, COVERAGE = "releases", "contacts", "coverage"


class PressPage(Page):
    """Switch between three lists; the primary button adds to the visible one."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context, self._can_write = context, not context.opened.store.is_read_only
        self._releases, self._contacts, self._coverage = _NO_DATA
        self._tab_labels = {RELEASES: _("Press releases"), CONTACTS: _("Contacts"), COVERAGE: _("Press mentions")}
        self._add_labels = {
            RELEASES: _("New press release"),
            CONTACTS: _("New contact"),
            COVERAGE: _("New press mention"),
        }
        self.choice = SegmentedControl([*self._tab_labels.items()], name=_("Press and partners"))
        self.new = button(self._add_labels[RELEASES], "primary", icon="plus", on=self.new_record, tip="Ctrl+N")
        self.new.setEnabled(self._can_write)
        self.bar = Toolbar()
        self.bar.add_left(self.choice)
        self.bar.add_right(self.new)
        self.parts = {
            RELEASES: self._build_releases(),
            CONTACTS: self._build_contacts(),
            COVERAGE: self._build_coverage(),
        }
        self._stack = make_stack(self.parts[RELEASES])
        add_page(self._stack, self.parts[CONTACTS])
        add_page(self._stack, self.parts[COVERAGE])
        self.setLayout(column(self.bar, (self._stack, 1), spacing=0))
        self.choice.chosen.connect(lambda _key: self._show_current_pane())
        self.live = LiveQuery(self, context, self._load_data, self._show_data)

    def _build_pane(
        self,
        rows: FilteredListCard,
        empty: EmptyState,
        describe: Callable[..., Any],
        remove: Callable[[int], object],
        build_actions: Callable[[Any], list[MenuItem]],
        edit: Callable[[Any], object],
        count: Callable[..., str],
    ) -> PressListPane:
        def delete(row: Any) -> None:
            if self._can_write:
                act(self.context, lambda _progress: remove(row.id), owner=self)

        return PressListPane(
            self.context,
            rows,
            empty,
            describe=lambda row: describe(row, self._coverage),
            remove=delete,
            count=count,
            build_actions=lambda row: [*build_actions(row), (_("Delete"), partial(delete, row), self._can_write)],
            edit=lambda row: self._can_write and edit(row),
        )

    def _build_releases(self) -> PressListPane:
        chips = (
            ("all", pgettext("debts", "All"), bool),
            ("unsent", _("To send"), lambda row: not row.sent or row.waiting),
        )
        rows = FilteredListCard(
            build_release_columns(), chips, hint=_("Title"), name=self._tab_labels[RELEASES], nothing=_("Nothing here")
        )
        empty = EmptyState(
            "send", _("No press release yet"), _("A new one begins with today’s figures of the association.")
        )

        def build_actions(row: ReleaseRow) -> list[MenuItem]:
            see: MenuItem = (_("See the page"), partial(self.print_release, row), True)
            change: MenuItem = (_("Edit"), partial(self.edit_release, row), self._can_write)
            return [
                (_("Send the release…"), partial(self.context.go_to, SendPressReleaseRoute(row.id)), self._can_write),
                *((change, see) if format_quote_warning(row) else (see, change)),
                (_("New press mention"), partial(self.edit_article, None, row.id), self._can_write),
            ]

        return self._build_pane(
            rows,
            empty,
            summarize_release,
            self.context.opened.press.remove_release,
            build_actions,
            self.edit_release,
            lambda visible_rows: ngettext("{count} press release", "{count} press releases", len(visible_rows)),
        )

    def _build_contacts(self) -> PressListPane:
        chips = (
            ("all", pgettext("debts", "All"), bool),
            ("press", _("Journalists"), lambda row: row.kind is ContactKind.JOURNALIST),
            ("partners", _("Partners"), lambda row: row.kind is ContactKind.PARTNER),
            ("stale", _("Silent for 3 years"), lambda row: row.is_stale),
        )
        rows = FilteredListCard(
            build_press_contact_columns(),
            chips,
            hint=_("Medium, name, area"),
            name=_("Press and partners"),
            nothing=_("Nobody here"),
        )
        empty = EmptyState(
            "people", _("No contact yet"), _("Add the journalists and partners who are to get your releases.")
        )

        def build_actions(row: PressContactRow) -> list[MenuItem]:
            return [
                (_("Edit"), partial(self.edit_contact, row), self._can_write),
                (_("Copy the address"), partial(self._copy, row.email), bool(row.email)),
            ]

        return self._build_pane(
            rows,
            empty,
            summarize_press_contact,
            self.context.opened.press.remove_contact,
            build_actions,
            self.edit_contact,
            lambda visible_rows: ngettext("{count} contact", "{count} contacts", len(visible_rows)),
        )

    def _build_coverage(self) -> PressListPane:
        year = self.context.today().year
        chips = (
            ("all", pgettext("decisions", "All"), bool),
            ("year", _("This year"), lambda row: row.published_on.year == year),
        )
        rows = FilteredListCard(
            build_coverage_columns(),
            chips,
            hint=_("Title, medium"),
            name=self._tab_labels[COVERAGE],
            nothing=_("Nothing here"),
        )
        empty = EmptyState(
            "globe", _("No press mention yet"), _("Note each article or broadcast: the report counts them.")
        )

        def build_actions(row: CoverageRow) -> list[MenuItem]:
            return [
                (
                    _("Read the article"),
                    partial(open_external_url, QUrl(row.link), partial(self._copy, row.link)),
                    bool(row.link),
                ),
                (_("Edit"), partial(self.edit_article, row), self._can_write),
            ]

        return self._build_pane(
            rows,
            empty,
            summarize_article,
            self.context.opened.press.remove_coverage,
            build_actions,
            self.edit_article,
            format_coverage_counts,
        )

    @property
    def current_pane(self) -> PressListPane:
        """Return the visible list pane."""
        return self.parts[self.choice.current()]

    def _load_data(self, app: Application) -> _PageData:
        return app.press.releases(), app.press.contacts(), app.press.coverage()

    def _show_data(self, data: _PageData) -> None:
        self._releases, self._contacts, self._coverage = data
        for (key, part), rows in zip(self.parts.items(), data, strict=True):
            part.show_rows(rows)
            self.choice.set_text(key, f"{self._tab_labels[key]} · {len(rows)}" if rows else self._tab_labels[key])
        self.parts[CONTACTS].list.hide_unused_filters(("stale",))

    def _show_current_pane(self) -> None:
        self._stack.setCurrentWidget(self.current_pane)
        self.new.setText(self._add_labels[self.choice.current()])

    def _copy(self, text: str) -> None:
        QGuiApplication.clipboard().setText(text)
        self.context.notify(_("Copied: {text}", text=text))

    def edit_release(self, row: ReleaseRow | None) -> None:
        """Compute today's figures, then open the dialog of a release (a new one if None)."""
        documents = self.context.opened.press_documents
        act(
            self.context,
            lambda _progress: documents.build_release_defaults(),
            owner=self,
            on_done=lambda start: (
                self.findChild(FormDialog)
                or edit_forms.open_release_dialog(self, row, start, self.parts[RELEASES].select_row)
            ),
        )

    def edit_contact(self, row: PressContactRow | None) -> None:
        """Open the form of a press contact, or of a new one if None."""
        form = edit_forms.build_press_contact_form(self.context, row, self._contacts)
        self.parts[CONTACTS].edit_in_form(form, self.context.opened.press.save_contact)

    def edit_article(self, row: CoverageRow | None, release_id: int | None = None) -> None:
        """Open the form of a press mention, or of a new one optionally linked to a release."""
        suggestions: dict[str, Sequence[str]] = {
            "medium": [
                *(contact.medium for contact in self._contacts),
                *(article.medium for article in self._coverage),
            ],
            "author": [contact.name for contact in self._contacts],
            "dispatch": [article.dispatch for article in self._coverage],
        }
        self.choice.choose(COVERAGE)
        form = edit_forms.build_coverage_form(self.context, row, self._releases, suggestions, release_id)
        self.parts[COVERAGE].edit_in_form(form, self.context.opened.press.save_coverage)

    def print_release(self, row: ReleaseRow) -> None:
        """Open the print preview of a press release."""
        documents = self.context.opened.press_documents
        preview_print(
            self.context,
            self,
            lambda target, _progress: documents.write_release(row.id, target),
            title=_("Press release"),
            file_name=safe_file_name(f"{row.title}.pdf"),
        )

    # Page interface

    def activate(self) -> None:
        self.current_pane.list.table.setFocus()

    def go_to(self, route: Route) -> None:
        """Show the list that the route names, and start a press release if it asks for one."""
        if isinstance(route, PressRoute):
            self.choice.choose(route.part or RELEASES)
            self.live.call_when_loaded(self.new_record if isinstance(route, NewPressReleaseRoute) else self.activate)

    def search_field(self) -> SearchField:
        return self.current_pane.list.search

    def new_record(self) -> None:
        """Open a blank release, contact or mention form, depending on the list shown."""
        edit: dict[str, Callable[[None], None]] = {
            RELEASES: self.edit_release,
            CONTACTS: self.edit_contact,
            COVERAGE: self.edit_article,
        }
        if self._can_write:
            edit[self.choice.current()](None)

    def on_escape(self) -> None:
        self.current_pane.on_escape()

    def focus_areas(self) -> list[QWidget]:
        return [self.bar, self.current_pane.list, self.current_pane.side]
