"""List and edit the calls for tenders of an issue."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_short_day_month, join_details
from secretariat.features.newsletter.commands import SaveTender
from secretariat.features.newsletter.rows import (
    NEW_TENDER_ID,
    IssueDetail,
    TenderRow,
)
from secretariat.features.newsletter.service import NewsletterService
from secretariat.features.newsletter.ui.text_field import get_clipboard_link
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.ensure_visible import scroll_into_view
from secretariat.ui.icons import FieldIcon
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    label,
    row,
    set_shown,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.draft_autosave_badge import FormDraft
from secretariat.ui.widgets.form_footer import FormFooter
from secretariat.ui.widgets.form_frame import format_edit_conflict_message
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.inspector_items import ListEntry, ListEntryButton
from secretariat.ui.widgets.tags_edit import TagsEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget


def format_tender_summary(tender: TenderRow) -> str:
    """Format a tender's deadline and domains: « 15 janv. · Cybersécurité, Réseaux »."""
    until = format_short_day_month(tender.answer_by) if tender.answer_by else ""
    return join_details(until, _("Everybody") if tender.is_for_all else ", ".join(tender.domains))


class TenderForm(QWidget):
    """Edit one call for tenders; emit ``closed`` once it is saved or cancelled.

    When started from a URL, the fields still empty are filled from that web page.
    """

    closed = Signal()

    def __init__(self, context: UiContext, tender: TenderRow, domains: Sequence[str]) -> None:
        super().__init__()
        self._context = context
        self.tender = tender

        form = FormWidget(context)
        self.form = form
        form.add_text("title", _("Title"), required=True)
        self._link = QLineEdit()
        form.add("link", _("Link to the notice"), self._link, 7)
        form.add_date("answer_by", _("Answer before"), tense=DateTense.COMING, span=5)
        self._domains = TagsEdit(suggestions=domains, is_closed=True)
        form.add(
            "domains",
            _("Areas of expertise"),
            self._domains,
            help=_("Leave it empty to announce it to all recipients."),
        )
        form.set_values(_build_form_values(tender))
        form.submitted.connect(self.save)

        self.remove_button = button(_("Remove"), "quiet", on=self._remove, compact=True)
        set_shown(self.remove_button, tender.is_saved)
        footer = FormFooter()
        footer.buttons.insertWidget(0, self.remove_button)
        self.save_button = footer.add_form_buttons(_("Save"), on=self.save, on_close=self.closed.emit)

        self._draft = FormDraft(context.drafts, form)
        footer.follow_draft(self._draft, self.closed.emit)
        self._draft.begin(f"tender:{tender.id}" if tender.is_saved else "tender:new")
        self.setLayout(column(form, footer, margins=(0, 4, 0, 4)))

    def start_editing(self, link: str = "") -> None:
        """Focus the form and, given a link, fetch its page in the background to prefill the fields."""
        if link:
            self.form.restore_draft({"link": link})
            self._link.home(False)
            newsletter = self._context.opened.service(NewsletterService)
            act(
                self._context,
                lambda _progress: newsletter.suggest_tender_from_link(link),
                on_done=self._fill_empty_fields,
                owner=self,
                lane="files",
            ).hide_progress()

        if self.tender.is_saved:
            self.form.focus("title")
        else:
            self._focus_first_empty_field()

    def _focus_first_empty_field(self) -> None:
        """Focus the first empty field, or else the last one, where Enter submits the form."""
        keys = [key for key in self.form.fields if key != "link"]
        self.form.focus(next((key for key in keys if not self.form.value(key)), keys[-1]))

    def _fill_empty_fields(self, fetched: TenderRow) -> None:
        was_typing = bool(self.form.value("title"))
        for key, value in _build_form_values(fetched).items():
            if value and not self.form.value(key):
                set_control_value(self.form.fields[key].control, value)
        if not was_typing:
            self._focus_first_empty_field()

    def save(self) -> None:
        """Save the call for tenders, including the domain that is still being typed."""
        self._domains.add_typed()

        def on_error(error: UserError) -> None:
            if not show_field_errors(self.form, error):
                message = format_edit_conflict_message() if isinstance(error, StaleRecordError) else str(error)
                self._context.notify(message, kind="refused")

        command = build_command_from_form(self.form, self._build_command, on_refused=on_error)
        if command is not None:
            submit_form_command(
                self._context,
                self.form,
                command,
                self._context.opened.service(NewsletterService).save_tender,
                on_done=lambda _id: self.discard_and_close(),
                on_refused=on_error,
                owner=self,
            )

    def _build_command(self, values: dict[str, Any]) -> SaveTender:
        if self.tender.is_saved:
            return SaveTender(id=self.tender.id, version=self.tender.version, **values)
        return SaveTender(id=None, version=None, **values)

    def discard_and_close(self) -> None:
        """Delete the form's draft and emit ``closed``."""
        self._draft.discard()
        self.closed.emit()

    def _remove(self) -> None:
        newsletter = self._context.opened.service(NewsletterService)
        tender = self.tender
        act(
            self._context,
            lambda _progress: newsletter.remove_tender(tender.id),
            on_done=lambda _none: self.discard_and_close(),
            owner=self,
        )

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close the form on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.closed.emit()
        else:
            super().keyPressEvent(event)


class TenderLinkField(QLineEdit):
    """Start a call for tenders: emit ``submitted`` with a pasted URL, or with the text on Enter."""

    submitted = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        with_accessible_name(self, _("Paste the link to a call for tenders…"))
        self.setPlaceholderText(self.accessibleName())
        FieldIcon(self, "link")
        self.returnPressed.connect(self._submit)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit a link as soon as it is pasted."""
        if event.matches(QKeySequence.StandardKey.Paste) and (link := get_clipboard_link()):
            self.submitted.emit(link)
        else:
            super().keyPressEvent(event)

    def _submit(self) -> None:
        text = self.text().strip()
        self.clear()
        self.submitted.emit(text)


class TendersBlock(QWidget):
    """List the calls for tenders with their reader counts, above a form to edit one of them.

    ``readers_requested`` carries a tender; ``unreached_members_requested`` asks for the members without a domain.
    """

    readers_requested = Signal(object)
    unreached_members_requested = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self._context = context
        self._tenders: tuple[TenderRow, ...] = ()
        self._domains: tuple[str, ...] = ()

        self._lines = column(spacing=5)
        self.link = TenderLinkField()
        self.link.submitted.connect(self.start_new_tender)
        self.form: TenderForm | None = None
        self._form_layout = column(self.link, spacing=0)
        self._unreached_label = label("", "small")
        complete = button(_("Complete"), "link", compact=True, on=self.unreached_members_requested.emit)
        self._unreached_row = wrap_layout(row(self._unreached_label, complete, None, spacing=4))

        self.setLayout(column(self._lines, self._form_layout, self._unreached_row, spacing=8))
        self._is_read_only = False

    def show_tenders(self, issue: IssueDetail, domains: Sequence[str], *, is_read_only: bool) -> None:
        """Show the calls for tenders of an issue, leaving an open form untouched."""
        self._domains = tuple(domains)
        tenders = issue.tenders
        unreached_count = issue.without_domains_count
        self._unreached_label.setText(
            ngettext("{count} member without a domain", "{count} members without a domain", unreached_count)
        )
        has_targeted = any(not tender.is_for_all for tender in tenders)
        set_shown(self._unreached_row, bool(unreached_count) and has_targeted and not is_read_only)
        set_shown(self.link, not is_read_only and self.form is None)

        if tenders == self._tenders and is_read_only == self._is_read_only:
            return
        self._tenders = tenders
        self._is_read_only = is_read_only
        clear_layout(self._lines)
        for tender in tenders:
            self._lines.addWidget(self._build_tender_line(tender))

    def _build_tender_line(self, tender: TenderRow) -> QWidget:
        entry = ListEntryButton()
        tip = "" if self._is_read_only else _("Change")
        entry.set_entry(ListEntry(title=tender.title, detail=format_tender_summary(tender), tip=tip))
        entry.setEnabled(not self._is_read_only)
        entry.clicked.connect(lambda: self.edit(tender))

        count = ngettext("{count} recipient", "{count} recipients", tender.reader_count)
        readers = button(count, "link", compact=True, on=lambda: self.readers_requested.emit(tender))
        readers.setAccessibleDescription(tender.title)
        return wrap_layout(row((entry, 1), readers, spacing=8))

    def start_new_tender(self, link_or_title: str) -> None:
        """Open the form for a new call for tenders, prefilled from a URL or a title."""
        link = link_or_title if "://" in link_or_title or link_or_title.startswith("www.") else ""
        self.edit(TenderRow(id=NEW_TENDER_ID, title="" if link else link_or_title), link)

    def edit(self, tender: TenderRow, link: str = "") -> None:
        """Open the form of a call for tenders below the list."""
        self._close_form()
        self.form = TenderForm(self._context, tender, self._domains)
        self.form.closed.connect(self._close_form)
        self._form_layout.addWidget(self.form)
        self.link.hide()
        self.form.start_editing(link)
        scroll_into_view(self.form)

    def _close_form(self) -> None:
        if self.form is not None:
            self.form.hide()
            self.form.deleteLater()
            self.form = None
            self.link.setVisible(not self._is_read_only)
            self.link.setFocus()


def _build_form_values(tender: TenderRow) -> dict[str, Any]:
    return {"title": tender.title, "link": tender.link, "answer_by": tender.answer_by, "domains": tender.domains}
