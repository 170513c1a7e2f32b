"""List and edit the press mentions."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import (
    format_date,
    format_year_containing,
)
from secretariat.core.roles import Permission
from secretariat.features.press.commands import SavePressCoverage
from secretariat.features.press.rows import CoverageRow, PressContactRow
from secretariat.features.press.service import PressService
from secretariat.ui.context import UiContext
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.list_page import ListPage
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.open_external import open_web_link
from secretariat.ui.widgets.name_picker import build_text_picker
from secretariat.ui.widgets.validated_form_grid import FormWidget


class PressCoverageList(ListPage[CoverageRow]):
    """List and edit the articles and broadcasts that mention the association."""

    permission = Permission.SECRETARIAT
    title = N_("Press mentions")
    new_label = N_("New press mention")
    search_hint = N_("Title, outlet")
    empty_icon = "globe"
    empty_title = N_("No press mention yet")
    empty_hint = N_("Add each article or broadcast. They are counted in the activity report.")

    def __init__(self, context: UiContext, contacts: ListPage[PressContactRow]) -> None:
        super().__init__(context)
        self._contacts = contacts

    def load(self, app: Application) -> Sequence[CoverageRow]:
        return app.service(PressService).coverage()

    def delete(self, app: Application, row: CoverageRow) -> None:
        app.service(PressService).remove_coverage(row.id)

    def add_columns(self, columns: Columns[CoverageRow]) -> None:
        columns.add_date("published_on", _("Date"), lambda row: row.published_on)
        columns.add_text("medium", _("Media outlet"), lambda row: row.medium, width=170, stretch=1, is_brief=True)
        columns.add_name("title", _("Title"), lambda row: row.title)
        columns.add_text("author", _("Written by"), lambda row: row.author, kind="muted", width=130, stretch=1)
        columns.add_text("dispatch", _("Agency story used"), lambda row: row.dispatch, width=140, is_hidden=True)
        columns.add_text("link", _("Link"), lambda row: row.link, width=240, is_hidden=True)
        columns.add_text("note", _("Note"), lambda row: row.note, width=240, is_hidden=True)

    def list_filters(self) -> list[tuple[str, str, Callable[[CoverageRow], bool]]]:
        def is_of_this_year(row: CoverageRow) -> bool:
            month = self.context.year_start_month
            today = self.context.today()
            return format_year_containing(row.published_on, month) == format_year_containing(today, month)

        return [("year", _("This year"), is_of_this_year)]

    def format_footer(self, rows: Sequence[CoverageRow]) -> str:
        return ngettext("{count} press mention", "{count} press mentions", len(rows))

    def summarize(self, row: CoverageRow) -> RecordSummary:
        sections = {_("Note"): row.note, _("Agency story used"): row.dispatch}
        return RecordSummary(row.title, [row.medium, format_date(row.published_on), row.author], sections)

    def list_actions(self, row: CoverageRow) -> list[MenuItem]:
        open_link = partial(open_web_link, self.context, row.link)
        return [(_("Read the article"), open_link, bool(row.link)), *super().list_actions(row)]

    def edit(self, row: CoverageRow | None) -> None:
        form = FormWidget(self.context, "coverage", row)
        contacts = self._contacts.rows
        media = [contact.medium for contact in contacts] + [article.medium for article in self.rows]
        authors = [contact.name for contact in contacts]
        dispatches = [article.dispatch for article in self.rows]

        title = form.add_text("title", _("Title"), row.title if row else "", required=True)
        form.add(
            "medium", _("Media outlet"), build_text_picker(media), 6, value=row.medium if row else "", required=True
        )
        medium = partial(form.value, "medium")
        day = row.published_on if row else self.context.today()
        published_on = form.add_date(
            "published_on", _("Published on"), day, required=True, tense=DateTense.PAST, span=6
        )

        link = form.add_text("link", _("Link"), row.link if row else "")
        author = form.add_text("author", _("Written by"), row.author if row else "", suggestions=authors, span=6)
        dispatch = form.add_text(
            "dispatch", _("Agency story used"), row.dispatch if row else "", suggestions=dispatches, span=6
        )
        note = form.add_text("note", _("Note"), row.note if row else "")

        def build_command() -> SavePressCoverage:
            return SavePressCoverage(
                id=form.record_id,
                version=form.version,
                title=title(),
                medium=medium(),
                published_on=published_on(),
                link=link(),
                author=author(),
                dispatch=dispatch(),
                note=note(),
            )

        heading = _("Edit the press mention") if row else _("New press mention")
        hint = _("Enter the link and a summary. Sharing a copy of the article requires permission.")
        self.open_form(form, heading, build_command, self.context.opened.service(PressService).save_coverage, hint=hint)
