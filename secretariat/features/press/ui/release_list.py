"""List, write and send the press releases."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QPlainTextEdit

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import (
    format_date,
)
from secretariat.core.roles import Permission
from secretariat.features.press.commands import SavePressRelease
from secretariat.features.press.letters import PressDocumentsService
from secretariat.features.press.routes import (
    SendPressReleaseRoute,
)
from secretariat.features.press.rows import ReleaseDefaults, ReleaseRow
from secretariat.features.press.service import PressService
from secretariat.features.press.text import format_embargo, format_quote_warning
from secretariat.features.press.ui.coverage_list import CoverageSummarizer
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.list_page import ListPage
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.validated_form_grid import FormWidget


class PressReleaseList(ListPage[ReleaseRow]):
    """List, write, preview and send press releases."""

    permission = Permission.SECRETARIAT
    title = N_("Press releases")
    new_label = N_("New press release")
    search_hint = N_("Title")
    empty_icon = "send"
    empty_title = N_("No press release yet")
    empty_hint = N_("Each new release starts with the association’s current figures.")

    def __init__(
        self, context: UiContext, summarize_coverage: CoverageSummarizer, add_coverage: Callable[[int], None]
    ) -> None:
        super().__init__(context)
        self._summarize_coverage = summarize_coverage
        self._add_coverage = add_coverage

    def load(self, app: Application) -> Sequence[ReleaseRow]:
        return app.service(PressService).releases()

    def delete(self, app: Application, row: ReleaseRow) -> None:
        app.service(PressService).remove_release(row.id)

    def add_columns(self, columns: Columns[ReleaseRow]) -> None:
        columns.add_date("dated_on", _("Date"), lambda row: row.dated_on)
        columns.add_name("title", _("Title"), lambda row: row.title)
        columns.add_status("state", _("State"), _build_release_pill)
        columns.add_number("coverage", _("Press mentions"), lambda row: row.coverage, width=100)

    def list_filters(self) -> list[tuple[str, str, Callable[[ReleaseRow], bool]]]:
        return [("unsent", _("To send"), lambda row: not row.sent or row.waiting > 0)]

    def format_footer(self, rows: Sequence[ReleaseRow]) -> str:
        return ngettext("{count} press release", "{count} press releases", len(rows))

    def summarize(self, row: ReleaseRow) -> RecordSummary:
        sections = {
            _("Before it is sent"): format_quote_warning(row),
            _("Embargo until"): format_embargo(row.embargo_at) if row.is_embargoed and row.embargo_at else "",
            _("Lead paragraph"): row.lead,
            **self._summarize_coverage(lambda article: article.release_id == row.id),
        }
        return RecordSummary(row.title, [format_date(row.dated_on)], sections, _build_release_pill(row))

    def list_actions(self, row: ReleaseRow) -> list[MenuItem]:
        send = (_("Send the release…"), partial(self.context.go_to, SendPressReleaseRoute(row.id)), self.permission)
        preview = (_("Preview the release"), partial(self._preview, row), True)
        edit = self.get_edit_action(row)
        add_coverage = (_("New press mention"), partial(self._add_coverage, row.id), self.permission)
        delete = self.get_delete_action(row)

        # While the quotation awaits approval, the next step is to edit the release.
        if format_quote_warning(row):
            return [send, edit, preview, add_coverage, delete]
        return [send, preview, edit, add_coverage, delete]

    def edit(self, row: ReleaseRow | None) -> None:
        """Compute today's figures, then open the dialog."""
        documents = self.context.opened.service(PressDocumentsService)
        act(
            self.context,
            lambda _progress: documents.build_release_defaults(),
            owner=self,
            on_done=partial(self.open_release_dialog, row),
        )

    def open_release_dialog(self, row: ReleaseRow | None, defaults: ReleaseDefaults) -> None:
        """Open the form of a release, or of a new one that starts from ``defaults``."""
        if self.findChild(FormDialog):  # the user clicked twice while the figures were computed
            return

        form = FormWidget(self.context, "release", row)
        hint = _("For example “120 first aiders trained in a year”.")
        title = form.add_text("title", _("Title"), row.title if row else "", required=True, help=hint)
        hint = _("The essentials in a few lines: who, what, where, when and why.")
        lead = form.add_paragraphs("lead", _("Lead paragraph"), row.lead if row else "", required=True, help=hint)
        text = form.add_paragraphs("text", _("Text"), row.text if row else defaults.figures, height=132)
        _add_figures_link(form, defaults.figures)

        quote = form.add_paragraphs("quote", _("Quotation"), row.quote if row else "", height=58)
        quoted = form.add_text("quoted", _("Author’s name and position"), row.quoted if row else "", span=7)
        is_approved = form.add_checkbox(
            "is_quote_approved",
            _("Author’s approval"),
            row.is_quote_approved if row else False,
            text=_("The quotation is approved"),
            span=5,
        )

        about = form.add_paragraphs("about", _("About the association"), (row or defaults).about)
        hint = _("A name, a mobile number, an e-mail address.")
        contact = form.add_text("contact", _("Press contact"), (row or defaults).contact, help=hint)

        day = row.dated_on if row else self.context.today()
        dated_on = form.add_date("released_on", _("Date"), day, required=True, tense=DateTense.EITHER, span=4)
        embargo = row.embargo_at if row else None
        embargo_on = form.add_date(
            "embargo_on", _("Embargo until"), embargo.date() if embargo else None, tense=DateTense.COMING, span=4
        )
        embargo_time = form.add_time("embargo_time", _("Time"), embargo.time() if embargo else None, span=4)

        def build_command() -> SavePressRelease:
            return SavePressRelease(
                id=form.record_id,
                version=form.version,
                title=title(),
                lead=lead(),
                text=text(),
                quote=quote(),
                quoted=quoted(),
                is_quote_approved=is_approved(),
                about=about(),
                contact=contact(),
                dated_on=dated_on(),
                embargo_on=embargo_on(),
                embargo_time=embargo_time(),
            )

        heading = _("Edit the release") if row else _("New press release")
        save = self.context.opened.service(PressService).save_release
        self.open_dialog(form, heading, build_command, save, size=QSize(820, 700))

    def _preview(self, row: ReleaseRow) -> None:
        documents = self.context.opened.service(PressDocumentsService)
        preview_print(
            self.context,
            self,
            lambda target, _progress: documents.write_release(row.id, target),
            title=_("Press release"),
            file_name=safe_file_name(f"{row.title}.pdf"),
        )


def _add_figures_link(form: FormWidget, figures: str) -> None:
    """Add to the text field a link that inserts today's figures at the cursor."""
    text_edit = form.get_control("text", QPlainTextEdit)
    link = button(_("Insert today’s figures"), "link", compact=True, tip=figures, on=text_edit.setFocus)
    link.clicked.connect(lambda: text_edit.insertPlainText(figures))
    form.fields["text"].add_link(link)


def _build_release_pill(row: ReleaseRow) -> PillSpec:
    if row.waiting:
        text = ngettext("{count} queued for sending", "{count} queued for sending", row.waiting)
        return PillSpec(text=text, tone="info", sign="part")
    if row.sent:
        return PillSpec(text=_("Sent to {count} recipients", count=row.sent), tone="ok", sign="done")
    if format_quote_warning(row):
        return PillSpec(text=_("Quotation to approve"), tone="warn", sign="act")
    return PillSpec(text=_("Not sent yet"), sign="wait")
