"""Show one charter with its members and signatories, and record signatures (« Engagements »)."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from PySide6.QtCore import QModelIndex
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.routes import ChartersRoute, NewCharterSignatureRoute, RequestSignaturesRoute, Route
from secretariat.features.charters.rows import CharterDetail, CharterRow, LobbyingSummary, SignatoryLine, SignatureRow
from secretariat.features.charters.rules import SignatureStatus
from secretariat.features.charters.text import format_edition, format_signature_rate
from secretariat.features.charters.ui import charter_and_signature_forms
from secretariat.features.charters.ui.menu_actions import CharterActions
from secretariat.features.charters.ui.signatory_columns import build_signatory_columns
from secretariat.features.charters.ui.signatory_panels import SignatoryInspector
from secretariat.features.charters.ui.summary_card import CharterCard, build_ask_button_action
from secretariat.ui.actions import submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.menus import popup_under_button
from secretariat.ui.kit.side_panel_form import COMPACT_HEIGHT, SIDE_PANEL_WIDTH, ListWithSidePanel, SideForm
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import button, column, label, set_shown, with_accessible_name
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, SearchField
from secretariat.ui.widgets.layout_containers import EmptyState, Toolbar
from secretariat.ui.widgets.notice_and_footer_bars import BulkActionBar
from secretariat.ui.widgets.table_checkable import CheckableTableView

_PageData = tuple[tuple[CharterRow, ...], CharterDetail | None, LobbyingSummary]


def _has_status(commitment: SignatureStatus, line: SignatoryLine) -> bool:
    return line.is_counted and line.commitment is commitment


class ChartersPage(Page):
    """Show a charter selector, a summary card, the signatory list, and a side panel or form.

    Ticks survive a search, so that signed forms can be ticked name by name, then recorded at once.
    """

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context, self.can_write = context, not context.opened.store.is_read_only
        self.detail: CharterDetail | None = None
        self._lobbying: LobbyingSummary | None = None
        self._requested_charter_id: int | None = None
        self._form_defaults: dict[str, Any] = {}
        self.ticked_ids: set[int] = set()
        self.actions_, self.card, self.side = CharterActions(self), CharterCard(), SignatoryInspector()
        self._build_bar()
        self._build_list()
        self.empty = EmptyState(
            "sign",
            _("No charter or manifesto yet"),
            _("Type the text once: who signed which version, the letters and the lists follow."),
        )
        self.empty.set_actions([button(_("New text"), "primary", icon="plus", on=self.create_charter)] * self.can_write)
        self.split = ListWithSidePanel(self.card, self.list, empty=self.empty, record=self.side)
        self.setLayout(column(self.bar, (self.split, 1), spacing=0))
        self.live = LiveQuery(self, context, self._load_data, self._show_data)
        self._connect()

    def _build_bar(self) -> None:
        self.charter_selector = with_accessible_name(ComboField(), _("Text"), min_width=240, max_width=420)
        self.charter_selector.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)
        self.add_charter_button = button(_("New text"), icon="plus", on=self.create_charter)
        self.add_charter_button.setEnabled(self.can_write)
        self.bar = Toolbar()
        self.bar.add_left(label(_("Charters"), "sub"), 8, self.charter_selector)
        self.bar.add_right(self.add_charter_button)

    def _build_list(self) -> None:
        def is_ticked(line: SignatoryLine) -> bool:
            return line.id in self.ticked_ids

        chips = (
            ("all", pgettext("debts", "All"), bool),
            ("ask", _("To be asked"), lambda line: line.is_to_ask),
            (SignatureStatus.OUTDATED, _("Outdated version"), partial(_has_status, SignatureStatus.OUTDATED)),
            (SignatureStatus.SIGNED, _("Signatories of it"), partial(_has_status, SignatureStatus.SIGNED)),
            ("others", _("Non-members"), lambda line: not line.is_member),
        )
        self.list = FilteredListCard(
            build_signatory_columns(is_ticked),
            chips,
            hint=_("Who signed?"),
            name=_("Pledges"),
            nothing=_("Nobody here"),
            is_ticked=is_ticked,
        )
        self.non_member_button = button(
            _("Non-member"),
            icon="plus",
            on=partial(self.open_signature_form, None),
            compact=True,
            tip=_("Record the signature of somebody who is no member"),
        )
        self.list.bar.insertWidget(self.list.bar.count() - 1, self.non_member_button)
        acts = self.actions_
        self.bulk = BulkActionBar(
            [(_("Record the signatures"), "sign", self.open_bulk_signature_form)] * self.can_write
            + [
                (
                    _("Ask to sign"),
                    "send",
                    lambda: self.context.go_to(RequestSignaturesRoute(self.charter.id, (*self.ticked_ids,))),
                )
            ],
            [
                (_("Print the text to sign"), "printer", lambda: acts.print_signing_forms((*self.ticked_ids,))),
                (_("Print the certificates"), "printer", lambda: acts.print_certificates((*self.ticked_ids,))),
            ],
        )
        self.list.add(self.bulk)
        self.bulk.hide()

    def _connect(self) -> None:
        table, card, acts = self.list.table, self.card, self.actions_
        assert isinstance(table, CheckableTableView)
        self.charter_selector.activated.connect(lambda _at: self._select_charter(self.charter_selector.value()))
        table.ticked.connect(self._tick)
        self.bulk.clear_requested.connect(self._untick)
        table.current_changed.connect(lambda _row: self._on_current_changed())
        self.split.track_selection(table, lambda: self.split.form() is None)
        table.clicked.connect(self._on_clicked)
        table.activated_row.connect(lambda _row: self.edit_record())
        table.edit_requested.connect(lambda _row: self.edit_record())
        table.menu_requested.connect(lambda position, rows: acts.build_signatory_menu(rows[0]).popup(position))
        table.notes = lambda _rows: self._build_export_notes()
        self.list.search.list_focus_requested.connect(lambda: None if table.current_row() else table.step(1))
        self.list.shown_changed.connect(self._update_footer_and_inspector)
        card.ask.clicked.connect(
            lambda: self.context.go_to(build_ask_button_action(self.detail)[1]) if self.detail else None
        )
        card.publish.clicked.connect(lambda: popup_under_button(acts.build_publish_menu(), card.publish))
        card.more.clicked.connect(lambda: popup_under_button(acts.build_charter_menu(), card.more))
        card.approaches.clicked.connect(lambda: self.open_approach_form())
        self.side.sign_button.clicked.connect(lambda: self.edit_record())
        self.side.more.clicked.connect(self._show_more)
        self.side.file_requested.connect(acts.open_file)
        self.side.previous_requested.connect(partial(table.step, -1))
        self.side.next_requested.connect(partial(table.step, 1))
        self.side.closed.connect(self._close_panel)

    @property
    def charter(self) -> CharterRow:
        """Return the displayed charter; valid only once one is loaded."""
        assert self.detail is not None
        return self.detail.charter

    # Loading and display

    def _load_data(self, app: Application) -> _PageData:
        charters = app.charters.charters()
        chosen = next(
            (charter for charter in charters if charter.id == self._requested_charter_id),
            charters[0] if charters else None,
        )
        return charters, app.charters.detail(chosen.id) if chosen else None, app.charters.lobbying()

    def _select_charter(self, pledge_id: int) -> None:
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
            self._form_defaults, self.ticked_ids = {}, set()
            self.list.clear_filters()
        if detail is None:
            return
        self.ticked_ids &= {line.id for line in detail.lines}
        self.charter_selector.set_value(detail.charter.id)
        self.card.show_detail(detail, self._lobbying)
        self.card.approaches.setEnabled(self.can_write)
        self.non_member_button.setVisible(detail.charter.is_open and self.can_write)
        self.list.set_rows(detail.lines)
        self.list.hide_unused_filters((SignatureStatus.OUTDATED, "others"))
        if edition_changed and detail.lines:
            self.list.table.select_id(detail.lines[0].id)
            if not self.split.is_narrow:
                self.split.show_panel(SIDE_PANEL_WIDTH)
        self._update_footer_and_inspector()

    def _build_export_notes(self) -> tuple[str, ...]:
        return (
            (
                f"{self.charter.title} · {format_edition(self.charter.edition)}",
                *self.list.build_print_notes(format_signature_rate(self.detail)),
            )
            if self.detail
            else ()
        )

    def _update_footer_and_inspector(self) -> None:
        count = self.list.model.shown_count()
        self.list.footer.set_texts(
            ngettext("{count} line", "{count} lines", count),
            right=_("Space ticks · Enter records a signature") if self.can_write else "",
        )
        self.bulk.set_count(ngettext("{count} selected line", "{count} selected lines", len(self.ticked_ids)))
        set_shown(self.bulk, bool(self.ticked_ids))
        self.list.footer.setVisible(not self.ticked_ids)
        signatory = self.list.table.current_row() if count else None
        self.side.set_position(self.list.table.currentIndex().row() + 1 if signatory else 0, count)
        if signatory is not None:
            self.side.show_signatory(signatory, can_write=self.can_write)

    def _on_current_changed(self) -> None:
        """Close the form, keeping its draft, when the user moves to another line."""
        if self.list.table.hasFocus():
            self.split.leave_form()
        self._update_footer_and_inspector()

    def _tick(self, lines: Sequence[SignatoryLine], is_ticked: bool) -> None:
        ids = {line.id for line in lines}
        self.ticked_ids = self.ticked_ids | ids if is_ticked else self.ticked_ids - ids
        self._update_footer_and_inspector()
        if is_ticked and self.list.search.text() and self.list.model.shown_count() == 1:
            self.list.search.take_focus()  # so that the next name replaces this one

    def _on_clicked(self, index: QModelIndex) -> None:
        """Show the clicked signatory, unless the click was on the check box or a form is open."""
        if index.column() and self.split.form() is None:
            self.split.show_record()

    def _show_more(self) -> None:
        if (signatory := self.list.table.current_row()) is not None:
            popup_under_button(self.actions_.build_signatory_menu(signatory), self.side.more)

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

    def _open_form(self, form: SideForm, call: Callable[[Any], object], then: Callable[[], object] = tuple) -> None:
        def on_saved(command: Any, _result: object) -> None:
            self._form_defaults |= {
                key: getattr(command, key) for key in ("signed_on", "means") if is_new(command, key)
            }
            form.discard()
            then()

        def is_new(command: Any, key: str) -> bool:
            return hasattr(command, key) and not getattr(command, "id", None)

        self.split.open_form(form)
        form.closed.connect(self._back_to_list)
        form.recorded.connect(
            lambda command: submit_form_command(
                self.context,
                form.form,
                command,
                call,
                on_done=partial(on_saved, command),
                on_refused=form.show_error,
                owner=form,
            )
        )

    def _back_to_list(self) -> None:
        self.split.leave_form()
        if self.split.is_narrow:
            self.split.hide_panel()
        self.list.table.setFocus()

    def _close_panel(self) -> None:
        self.split.hide_panel()
        self.list.table.setFocus()

    def _refocus_search(self) -> None:
        """Return to the search field, if it was used, for the next name to be typed."""
        if self.list.search.text():
            self.list.search.take_focus()

    def open_signature_form(self, signatory: SignatoryLine | None, existing: SignatureRow | None = None) -> None:
        """Open the form to record a signature (an outsider's if None) or correct an existing one."""
        form = charter_and_signature_forms.build_signature_form(
            self.context, self.charter, signatory, existing, self._form_defaults
        )
        self._open_form(
            form,
            self.context.opened.charters.save_signature,
            self._refocus_search if signatory else partial(self.open_signature_form, None),
        )

    def open_bulk_signature_form(self) -> None:
        """Open the form that records the signatures of all ticked lines not yet signed."""
        lines = [
            line
            for line in self.list.model.rows
            if line.id in self.ticked_ids and line.is_counted and not line.is_signatory
        ]
        if not lines:
            self.context.notify(_("All of them have signed this version already."), kind="refused")
            return
        form = charter_and_signature_forms.build_bulk_signature_form(
            self.context, self.charter, lines, self._form_defaults
        )
        self._open_form(form, self.context.opened.charters.record_signatures, self._clear_ticks_and_search)

    def open_withdrawal_form(self, signatory: SignatoryLine) -> None:
        """Open the form that withdraws a signatory's signature."""
        self._open_form(
            charter_and_signature_forms.build_withdrawal_form(self.context, signatory),
            self.context.opened.charters.withdraw,
        )

    def open_approach_form(self) -> None:
        """Open the form that records a lobbying approach to an official."""
        assert self._lobbying is not None
        charters = self.context.opened.charters
        remove = partial(self.actions_.run_on_record, charters.remove_approach, then=self._back_to_list)
        self._open_form(
            charter_and_signature_forms.build_approach_form(self.context, self.charter, self._lobbying, remove),
            charters.record_approach,
        )

    def create_charter(self) -> None:
        """Open the dialog for a new charter or manifesto."""
        charter_and_signature_forms.open_charter_dialog(self, None, self._select_charter, is_correction=False)

    def edit_charter(self, *, is_correction: bool) -> None:
        """Open the dialog to add an edition or correct the current one."""
        charter_and_signature_forms.open_charter_dialog(
            self, self.charter, self._select_charter, is_correction=is_correction
        )

    # Page interface

    def activate(self) -> None:
        self.list.table.setFocus()

    def go_to(self, route: Route) -> None:
        """Select the route's charter, then apply the rest of the route once it has loaded."""
        if isinstance(route, ChartersRoute):
            self._select_charter(route.pledge_id or self._requested_charter_id or 0)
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

    def new_record(self) -> None:
        """Handle Ctrl+N: create the first charter, record ticked signatures, or focus the search."""
        if self.can_write and self.detail is None:
            self.create_charter()
        elif self.can_write and self.ticked_ids:
            self.open_bulk_signature_form()
        elif self.detail is not None:
            self.list.search.take_focus()

    def edit_record(self) -> None:
        """Open the signature form of the current line (Enter, F2)."""
        if self.can_write and (signatory := self.list.table.current_row()) is not None:
            self.open_signature_form(
                signatory, signatory.signature if signatory.is_signatory or not signatory.is_counted else None
            )

    def on_escape(self) -> None:
        """Handle Escape by one step: close the form, clear the search, untick, or close the panel."""
        if self.split.is_panel_shown and self.split.form() is not None:
            self._back_to_list()
        elif self.list.search.text():
            self.list.search.clear()
        elif self.ticked_ids:
            self._untick()
        else:
            self._close_panel()

    def focus_areas(self) -> list[QWidget]:
        return [self.bar, self.card, self.list.table, self.bulk, self.split.side]
