"""Show one charter with its members and signatories, and record signatures (« Chartes »)."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple, TypeVar

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.application import Application
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, for_document, ngettext, pgettext
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.routes import MemberRoute, Route
from secretariat.features.charters.commands import RecordSignatures, SaveSignature
from secretariat.features.charters.routes import (
    ChartersRoute,
    NewCharterSignatureRoute,
    RequestSignaturesRoute,
    SendSignatureCertificatesRoute,
)
from secretariat.features.charters.rows import (
    CharterDetail,
    CharterRow,
    EditionRow,
    LobbyingSummary,
    SignatoryLine,
    SignatureRow,
)
from secretariat.features.charters.rules import SignatureStatus
from secretariat.features.charters.service import ChartersService
from secretariat.features.charters.text import format_edition, format_signature_rate
from secretariat.features.charters.ui import forms
from secretariat.features.charters.ui.approach_form import build_approach_form
from secretariat.features.charters.ui.card import CharterCard, build_ask_button_action, has_signature_status
from secretariat.features.charters.ui.charter_dialog import open_charter_dialog
from secretariat.features.charters.ui.signatories import (
    SignatoryInspector,
    build_signatory_columns,
)
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.list_pane import ListPane
from secretariat.ui.kit.menus import MenuItem, build_grouped_menu, popup_under_button
from secretariat.ui.kit.side_panel_form import COMPACT_HEIGHT
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.open_external import open_file, write_temporary_copy
from secretariat.ui.page_base import Page
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.save_file import get_spreadsheet_file_types, write_file
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    set_shown,
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.list_footer import BulkActionBar
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_checkable import CheckableTableView

if TYPE_CHECKING:
    from secretariat.features.charters.letters import CharterDocumentsService


S = TypeVar("S", SaveSignature, RecordSignatures)


class _PageData(NamedTuple):
    charters: tuple[CharterRow, ...]
    detail: CharterDetail | None  # of the charter shown
    lobbying: LobbyingSummary


class ChartersPage(Page):
    """Show a charter selector, a summary card, the signatory list, and a side panel or form.

    Ticks survive a search, so that signed forms can be ticked name by name, then recorded at once.
    """

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self._charters = context.opened.service(ChartersService)
        self.detail: CharterDetail | None = None
        self._lobbying: LobbyingSummary | None = None
        self._requested_charter_id: int | None = None
        self._form_defaults: dict[str, Any] = {}
        self.ticked_ids: set[int] = set()

        self.card = CharterCard()
        self.side = SignatoryInspector()
        self._build_bar()
        self._build_list()
        self.empty = EmptyState(
            "sign",
            _("No charter or manifesto yet"),
            _("Enter the text of your charter, then ask your members to sign it."),
        )
        self.empty.set_actions([button(_("New charter"), "primary", icon="plus", on=self.create_charter)])

        self.split = ListPane(context, self.list, self.side, self.empty, self.card)
        self.setLayout(column(self.bar, (self.split, 1), spacing=0))
        self.live = LiveQuery(self, context, self._load_data, self._show_data)
        self._connect()

    def _build_bar(self) -> None:
        self.charter_selector = with_accessible_name(ComboField(), _("Text"), min_width=240, max_width=420)
        self.charter_selector.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)
        self.add_charter_button = button(_("New charter"), icon="plus", on=self.create_charter)
        self.bar = PageHeader(_("Charters"), export=self.export_rows)
        self.bar.add_filters(self.charter_selector)
        self.bar.add_main_action(self.add_charter_button)

    def _build_list(self) -> None:
        def is_ticked(line: SignatoryLine) -> bool:
            return line.id in self.ticked_ids

        chips = (
            ("all", pgettext("debts", "All"), lambda _line: True),
            ("ask", _("Yet to sign"), lambda line: line.is_to_ask),
            (SignatureStatus.OUTDATED, _("Outdated version"), partial(has_signature_status, SignatureStatus.OUTDATED)),
            (SignatureStatus.SIGNED, _("Charter signatories"), partial(has_signature_status, SignatureStatus.SIGNED)),
            ("others", _("Non-members"), lambda line: not line.is_member),
        )

        self.list = FilteredListCard(
            build_signatory_columns(is_ticked),
            chips,
            hint=_("Search for a name"),
            name=_("Charters"),
            nothing=_("Nobody matches this filter"),
            is_ticked=is_ticked,
        )

        self.non_member_button = button(
            _("Non-member"),
            icon="plus",
            on=partial(self.open_signature_form, None),
            compact=True,
            tip=_("Record a non-member’s signature"),
        )
        self.list.bar.insertWidget(self.list.bar.count() - 1, self.non_member_button)

        self.bulk = BulkActionBar(
            [
                (_("Record the signatures"), "sign", self.open_bulk_signature_form),
                (
                    _("Ask to sign"),
                    "send",
                    lambda: self.context.go_to(RequestSignaturesRoute(self.charter.id, (*self.ticked_ids,))),
                ),
            ],
            self._fill_bulk_menu,
        )
        self.list.add(self.bulk)
        self.bulk.hide()

    def _connect(self) -> None:
        table = self.list.table
        card = self.card
        assert isinstance(table, CheckableTableView)
        self.charter_selector.activated.connect(lambda _at: self._select_charter(self.charter_selector.value()))

        table.ticked.connect(self._tick)
        self.bulk.clear_requested.connect(self._untick)
        table.activated_row.connect(lambda _row: self.edit_record())
        table.edit_requested.connect(lambda _row: self.edit_record())
        table.menu_requested.connect(lambda position, rows: self.build_signatory_menu(rows[0]).popup(position))
        table.notes = lambda _rows: self._build_export_notes()
        self.list.search.list_focus_requested.connect(self._select_first_line)
        self.split.view_changed.connect(self._update_footer_and_inspector)

        card.ask.clicked.connect(lambda: self._request_signatures())
        card.publish.clicked.connect(lambda: popup_under_button(self.build_publish_menu(), card.publish))
        card.more.clicked.connect(lambda: popup_under_button(self.build_charter_menu(), card.more))
        card.approaches.clicked.connect(lambda: self.open_approach_form())
        self.side.sign_button.clicked.connect(lambda: self.edit_record())
        self.side.more.clicked.connect(self._show_more)
        self.side.file_requested.connect(self.open_file)

    def _select_first_line(self) -> None:
        if not self.list.table.current_row():
            self.list.table.step(1)

    def _request_signatures(self) -> None:
        if self.detail:
            _text, route = build_ask_button_action(self.detail)
            self.context.go_to(route)

    @property
    def charter(self) -> CharterRow:
        """Return the displayed charter; valid only once one is loaded."""
        assert self.detail is not None
        return self.detail.charter

    @property
    def _documents(self) -> CharterDocumentsService:
        from secretariat.features.charters.letters import CharterDocumentsService

        return self.context.opened.service(CharterDocumentsService)

    # Loading and display

    def _load_data(self, _app: Application) -> _PageData:
        charters = self._charters.charters()
        detail = None
        if charters:
            chosen = next((charter for charter in charters if charter.id == self._requested_charter_id), charters[0])
            detail = self._charters.detail(chosen.id)
        return _PageData(charters, detail, self._charters.lobbying())

    def _select_charter(self, pledge_id: int | None) -> None:
        self._requested_charter_id = pledge_id
        self.live.reload()

    def _show_data(self, data: _PageData) -> None:
        charters, detail, self._lobbying = data
        edition_changed = detail is None or self.detail is None or detail.charter.edition.id != self.charter.edition.id
        self.detail = detail

        self.charter_selector.set_options([(charter.id, charter.title) for charter in charters])
        for part in (self.charter_selector, self.add_charter_button):
            part.setVisible(bool(charters))
        self.split.set_empty(detail is None)

        if edition_changed:
            self.split.leave_form()
            self._form_defaults = {}
            self.ticked_ids = set()
            self.list.clear_filters()
        if detail is None:
            return

        self.ticked_ids &= {line.id for line in detail.lines}
        self.charter_selector.set_value(detail.charter.id)
        self.card.show_detail(detail, self._lobbying)
        restrict(Permission.SECRETARIAT, self.card.approaches, self.side.sign_button)
        self.non_member_button.setVisible(detail.charter.is_open)

        self.list.set_rows(detail.lines)
        self.list.hide_unused_filters((SignatureStatus.OUTDATED, "others"))
        if edition_changed and detail.lines:
            self.split.select_row(detail.lines[0].id)
        self._update_footer_and_inspector()

    def _build_export_notes(self) -> tuple[str, ...]:
        if not self.detail:
            return ()
        return (
            f"{self.charter.title} · {format_edition(self.charter.edition)}",
            *self.list.build_print_notes(format_signature_rate(self.detail)),
        )

    def _update_footer_and_inspector(self) -> None:
        count = self.list.model.shown_count()
        if self.context.can_write(Permission.SECRETARIAT):
            hint = _("Space to tick · Enter to record a signature")
        else:
            hint = ""
        self.list.footer.set_texts(
            ngettext("{count} line", "{count} lines", count),
            right=hint,
        )

        self.bulk.set_count(ngettext("{count} selected line", "{count} selected lines", len(self.ticked_ids)))
        set_shown(self.bulk, bool(self.ticked_ids))
        self.list.footer.setVisible(not self.ticked_ids)
        signatory = self.list.table.current_row() if count else None
        if signatory is not None:
            self.side.show_signatory(signatory)

    def _tick(self, lines: Sequence[SignatoryLine], is_ticked: bool) -> None:
        ids = {line.id for line in lines}
        self.ticked_ids = self.ticked_ids | ids if is_ticked else self.ticked_ids - ids
        self._update_footer_and_inspector()
        if is_ticked and self.list.search.text() and self.list.model.shown_count() == 1:
            self.list.search.take_focus()  # so that the next name replaces this one

    def _show_more(self) -> None:
        if (signatory := self.list.table.current_row()) is not None:
            popup_under_button(self.build_signatory_menu(signatory), self.side.more)

    def _clear_ticks_and_search(self) -> None:
        self._untick()
        self.list.search.clear()

    def _untick(self) -> None:
        self.ticked_ids = set()
        self.list.table.viewport().update()
        self._update_footer_and_inspector()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Make the summary card and the list layout compact in a short window."""
        super().resizeEvent(event)
        self.card.set_compact(self.split.height() < COMPACT_HEIGHT)
        self.split.set_compact(self.split.height() < COMPACT_HEIGHT)

    # Forms

    @needs(Permission.SECRETARIAT)
    def _open_signing_form(self, form: FormPanel, save: Callable[[S], object], then: Callable[[], object]) -> None:
        """Open a form of signatures. The date and method of a new one are offered again for the next."""

        def save_and_return(command: S) -> S:
            save(command)
            return command

        def on_saved(command: S) -> None:
            if isinstance(command, RecordSignatures) or command.id is None:
                self._form_defaults = {"signed_on": command.signed_on, "means": command.means}
            then()

        self.split.show_form(form, save_and_return, on_saved)

    def _refocus_search(self) -> None:
        """Return to the search field, if it was used, for the next name to be typed."""
        if self.list.search.text():
            self.list.search.take_focus()

    @needs(Permission.SECRETARIAT)
    def open_signature_form(self, signatory: SignatoryLine | None, existing: SignatureRow | None = None) -> None:
        """Open the form to record a signature (an outsider's if None) or correct an existing one."""
        form = forms.build_signature_form(self.context, self.charter, signatory, existing, self._form_defaults)
        self._open_signing_form(
            form,
            self._charters.save_signature,
            self._refocus_search if signatory else partial(self.open_signature_form, None),
        )

    @needs(Permission.SECRETARIAT)
    def open_bulk_signature_form(self) -> None:
        """Open the form that records the signatures of all ticked lines not yet signed."""
        lines = [line for line in self.list.model.rows if line.id in self.ticked_ids and line.can_sign]
        if not lines:
            self.context.notify(_("All the selected members have already signed this version."), kind="refused")
            return
        form = forms.build_bulk_signature_form(self.context, self.charter, lines, self._form_defaults)
        self._open_signing_form(form, self._charters.record_signatures, self._clear_ticks_and_search)

    @needs(Permission.SECRETARIAT)
    def open_withdrawal_form(self, signatory: SignatoryLine) -> None:
        """Open the form that withdraws a signatory's signature."""
        self.split.show_form(
            forms.build_withdrawal_form(self.context, signatory),
            self._charters.withdraw,
        )

    @needs(Permission.SECRETARIAT)
    def open_approach_form(self) -> None:
        """Open the form that records a lobbying approach to an official."""
        assert self._lobbying is not None
        remove = partial(self.run_on_record, self._charters.remove_approach, then=self.split.close_form)
        self.split.show_form(
            build_approach_form(self.context, self.charter, self._lobbying, remove),
            self._charters.record_approach,
        )

    @needs(Permission.SECRETARIAT)
    def create_charter(self) -> None:
        """Open the dialog for a new charter or manifesto."""
        open_charter_dialog(self, None, self._select_charter, is_correction=False)

    @needs(Permission.SECRETARIAT)
    def edit_charter(self, *, is_correction: bool) -> None:
        """Open the dialog to add an edition or correct the current one."""
        open_charter_dialog(self, self.charter, self._select_charter, is_correction=is_correction)

    # Menus and documents

    def build_charter_menu(self) -> QMenu:
        """Build the menu that edits, prints and deletes the charter's editions."""
        charter = self.charter
        attach = partial(self._charters.attach_document, charter.edition.id)
        digest = charter.edition.digest or ""
        menu = build_grouped_menu(
            self,
            [
                (_("Correct the text"), partial(self.edit_charter, is_correction=True), True),
                (_("New version"), partial(self.edit_charter, is_correction=False), True),
            ],
            [
                (
                    _("Attach the formatted text…"),
                    partial(self._choose_and_attach, _("Text to sign"), attach),
                    True,
                ),
                (_("Open the attached text"), partial(self.open_file, digest), bool(digest)),
            ],
            [
                (
                    _("Delete version {number}", number=charter.edition.number),
                    partial(self.run_on_record, self._charters.remove_edition, charter.id),
                    True,
                ),
            ],
        )

        printing = menu.add_group(_("Print"))
        for edition in reversed(charter.editions):
            printing.addAction(format_edition(edition), partial(self.print_edition, edition))
        return menu

    def _fill_bulk_menu(self, menu: QMenu) -> None:
        ids = tuple(self.ticked_ids)
        menu.addAction(_("Print the text to sign"), partial(self.print_signing_forms, ids))
        menu.addAction(_("Print the certificates"), partial(self.print_certificates, ids))

    def build_publish_menu(self) -> QMenu:
        """Build the menu for the public list, the website export and the certificates."""
        write = partial(self.context.go_to, SendSignatureCertificatesRoute(self.charter.id))
        return build_grouped_menu(
            self,
            [(_("List to display"), self.print_poster, True), (_("Export for the website…"), self.export, True)],
            [(_("Print the certificates"), self.print_certificates, True), (_("Send the certificates"), write, True)],
        )

    def build_signatory_menu(self, signatory: SignatoryLine) -> QMenu:
        open_member = partial(self.context.go_to, MemberRoute(signatory.id))
        return build_grouped_menu(
            self,
            self._list_signing_items(signatory),
            self._list_signature_items(signatory),
            [(_("Open the member"), open_member, not signatory.is_outsider)],
        )

    def _list_signing_items(self, signatory: SignatoryLine) -> list[MenuItem]:
        """List the actions that obtain a signature or, once it is given, certify it."""
        ids = (signatory.id,)
        if signatory.can_sign:
            ask = partial(self.context.go_to, RequestSignaturesRoute(self.charter.id, ids))
            return [
                (_("Record the signature"), partial(self.open_signature_form, signatory), True),
                (_("Ask to sign"), ask, True),
                (_("Print the text to sign"), partial(self.print_signing_forms, ids), True),
            ]

        send = partial(self.context.go_to, SendSignatureCertificatesRoute(self.charter.id, ids))
        return [
            (_("Print the certificate"), partial(self.print_certificates, ids), signatory.is_signatory),
            (_("Send the certificate"), send, signatory.is_signatory),
        ]

    def _list_signature_items(self, signatory: SignatoryLine) -> list[MenuItem]:
        """List the actions on a signatory's latest signature, if there is one."""
        last = signatory.signature
        if last is None:
            return []

        attach = partial(self._choose_and_attach, _("Signed sheet"), partial(self._charters.attach_proof, last.id))
        delete = partial(self.run_on_record, self._charters.remove_signature, last.id)
        may_withdraw = signatory.commitment is not SignatureStatus.WITHDRAWN
        return [
            (_("Change the signature"), partial(self.open_signature_form, signatory, last), True),
            (_("Attach the signed copy…"), attach, True),
            (_("Withdraw the signature"), partial(self.open_withdrawal_form, signatory), may_withdraw),
            (_("Delete (recorded by mistake)"), delete, True),
        ]

    @needs(Permission.SECRETARIAT)
    def run_on_record(
        self, call: Callable[[int], object], row_id: int, then: Callable[[], object] = lambda: None
    ) -> None:
        """Run an undoable service call on a record id in the background, then call ``then``."""
        act(self.context, lambda _progress: call(row_id), on_done=lambda _result: then(), owner=self)

    def _print(self, title: str, write: Callable[[int, Path], object]) -> None:
        charter = self.charter
        preview_print(
            self.context,
            self,
            lambda target, _progress: write(charter.id, target),
            title=title,
            file_name=safe_file_name(f"{for_document(title)} - {charter.title}.pdf"),
        )

    def print_poster(self) -> None:
        """Preview the list of signatories who agreed to be published."""
        self._print(_("List to display"), self._documents.write_poster)

    def print_signing_forms(self, ids: Sequence[int]) -> None:
        """Preview a personal signing form for each of these signatories."""
        self._print(_("Text to sign"), partial(self._documents.write_signing_forms, only=ids))

    def print_edition(self, edition: EditionRow) -> None:
        """Preview an edition of the charter as a blank signing form."""
        self._print(
            format_edition(edition),
            partial(self._documents.write_signing_forms, number=edition.number),
        )

    def print_certificates(self, ids: Sequence[int] = ()) -> None:
        """Preview the certificates of these signatories, or of all if ``ids`` is empty."""
        self._print(_("Certificate of signature"), partial(self._documents.write_certificates, only=ids))

    def export(self) -> None:
        """Ask for a file and export the published signatories as HTML, JSON or a spreadsheet."""
        charter = self.charter
        title = _("Export for the website…")
        documents = self._documents
        kinds = ((_("Web page"), "*.html"), (_("Website data"), "*.json"), *get_spreadsheet_file_types())

        if target := self.context.ask_save(self, title, safe_file_name(f"{charter.title}.html"), kinds):
            write_file(
                self.context,
                target,
                lambda _progress: documents.export_for_website(charter.id, target),
                title=title,
                format_message=lambda count: ngettext(
                    "{count} signatory who agreed to be published: {file}",
                    "{count} signatories who agreed to be published: {file}",
                    count,
                    file=target.name,
                ),
                owner=self,
            )

    @needs(Permission.SECRETARIAT)
    def _choose_and_attach(self, title: str, attach: Callable[[Path], object]) -> None:
        if path := self.context.ask_open(self, title):
            act(self.context, lambda _progress: attach(path), owner=self)

    def open_file(self, digest: str) -> None:
        """Open a temporary copy of a proof or document in the system's default application."""

        def copy(_progress: Progress) -> Path:
            return write_temporary_copy(*self._charters.load_attachment(digest))

        act(self.context, copy, on_done=partial(open_file, self.context), owner=self)

    # Page interface

    def activate(self) -> None:
        self.list.table.setFocus()

    def go_to(self, route: Route) -> None:
        """Select the route's charter, then apply the rest of the route once it has loaded."""
        if isinstance(route, ChartersRoute):
            self._select_charter(route.pledge_id or self._requested_charter_id)
            self.live.call_when_loaded(partial(self._apply_route, route))

    def _apply_route(self, route: ChartersRoute) -> None:
        if route.party_id is not None:
            self.list.clear_filters()
            if self.list.table.select_id(route.party_id):
                self.split.show_record()
        elif isinstance(route, NewCharterSignatureRoute):
            self.new_record()

    def search_field(self) -> SearchField | None:
        return self.list.search if self.detail else None

    @needs(Permission.SECRETARIAT)
    def new_record(self) -> None:
        """Handle Ctrl+N: create the first charter, record ticked signatures, or focus the search."""
        if self.detail is None:
            self.create_charter()
        elif self.ticked_ids:
            self.open_bulk_signature_form()
        else:
            self.list.search.take_focus()

    @needs(Permission.SECRETARIAT)
    def edit_record(self) -> None:
        """Open the signature form of the current line (Enter, F2)."""
        if (signatory := self.list.table.current_row()) is not None:
            existing = None if signatory.can_sign else signatory.signature
            self.open_signature_form(signatory, existing)

    def on_escape(self) -> None:
        """Handle Escape by one step: close the form, clear the search, untick, or close the panel."""
        if self.split.close_form_or_search():
            return
        if self.ticked_ids:
            self._untick()
        else:
            self.split.close_panel()

    def focus_areas(self) -> list[QWidget]:
        return [self.bar, self.card, self.list.table, self.bulk, self.split.side]
