"""« Engagements »: one text at a time, every member and signatory in a list, and signatures typed in a row."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from PySide6.QtCore import QModelIndex
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.directory.places import AskingSignatures, Members, NewSignature, Place, Pledges
from secretariat.pledges.phrases import edition_words, tally
from secretariat.pledges.rows import Lobbying, PledgeRow, PledgeSheet, SignatoryLine, SignatureRow
from secretariat.pledges.rules import Commitment
from secretariat.ui.act import send
from secretariat.ui.context import UiContext
from secretariat.ui.dues.list import ListCard
from secretariat.ui.dues.payment import WIDTH
from secretariat.ui.dues.side import LOW, ListWithSide, SideForm
from secretariat.ui.live import Live
from secretariat.ui.page import Page
from secretariat.ui.pledges import forms
from secretariat.ui.pledges.actions import PledgeActions, drop
from secretariat.ui.pledges.card import PledgeCard, asking
from secretariat.ui.pledges.signatory import SignatorySheet
from secretariat.ui.pledges.words import columns
from secretariat.ui.widgets.basics import button, column, label, named, set_shown
from secretariat.ui.widgets.fields import ComboField, SearchField
from secretariat.ui.widgets.notices import BulkBar
from secretariat.ui.widgets.panels import EmptyState, Toolbar
from secretariat.ui.widgets.rows_ticked import TickedRowsView

_Found = tuple[tuple[PledgeRow, ...], PledgeSheet | None, Lobbying]


def _stands(commitment: Commitment, line: SignatoryLine) -> bool:
    return line.is_counted and line.commitment is commitment


class PledgesPage(Page):
    """The bar that chooses a text, its card, the list, and beside it one signatory or a form.

    Ticks outlast a search: a pile of signed sheets is ticked name by name, then recorded at once.
    """

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context, self.can_write = context, not context.opened.store.is_read_only
        self.sheet: PledgeSheet | None = None
        self._lobbying: Lobbying | None = None
        self._wanted: int | None = None
        self._usual: dict[str, Any] = {}
        self.ticks: set[int] = set()
        self.actions_, self.card, self.side = PledgeActions(self), PledgeCard(), SignatorySheet()
        self._build_bar()
        self._build_list()
        self.empty = EmptyState(
            "sign",
            _("No charter or manifesto yet"),
            _("Type the text once: who signed which version, the letters and the lists follow."),
        )
        self.empty.set_actions([button(_("New text"), "primary", icon="plus", on=self.new_text)] * self.can_write)
        self.split = ListWithSide(self.card, self.list, empty=self.empty, record=self.side)
        self.setLayout(column(self.bar, (self.split, 1), spacing=0))
        self.live = Live(self, context, self._read, self._show)
        self._connect()

    def _build_bar(self) -> None:
        back = button(_("Members"), "quiet", icon="back", on=lambda: self.context.go_to(Members()))
        self.texts = named(ComboField(), _("Text"), least=240, most=420)
        self.texts.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)
        self.add_text = button(_("New text"), icon="plus", on=self.new_text)
        self.add_text.setEnabled(self.can_write)
        self.bar = Toolbar()
        self.bar.add_left(back, 4, label(_("Pledges"), "sub"), 8, self.texts)
        self.bar.add_right(self.add_text)

    def _build_list(self) -> None:
        def is_ticked(line: SignatoryLine) -> bool:
            return line.id in self.ticks

        chips = (
            ("all", pgettext("debts", "All"), bool),
            ("ask", _("To be asked"), lambda line: line.is_to_ask),
            (Commitment.OUTDATED, _("Outdated version"), partial(_stands, Commitment.OUTDATED)),
            (Commitment.SIGNED, _("Signatories of it"), partial(_stands, Commitment.SIGNED)),
            ("others", _("Non-members"), lambda line: not line.is_member),
        )
        self.list = ListCard(
            columns(is_ticked),
            chips,
            hint=_("Who signed?"),
            name=_("Pledges"),
            nothing=_("Nobody here"),
            is_ticked=is_ticked,
        )
        self.stranger = button(
            _("Non-member"),
            icon="plus",
            on=partial(self.sign, None),
            compact=True,
            tip=_("Record the signature of somebody who is no member"),
        )
        self.list.bar.insertWidget(self.list.bar.count() - 1, self.stranger)
        acts = self.actions_
        self.bulk = BulkBar(
            [(_("Record the signatures"), "sign", self.sign_ticked)] * self.can_write
            + [
                (_("Ask to sign"), "send", lambda: self.context.go_to(AskingSignatures(self.pledge.id, (*self.ticks,))))
            ],
            [
                (_("Print the text to sign"), "printer", lambda: acts.print_sheets((*self.ticks,))),
                (_("Print the certificates"), "printer", lambda: acts.print_certificates((*self.ticks,))),
            ],
        )
        self.list.add(self.bulk)
        self.bulk.hide()

    def _connect(self) -> None:
        table, card, acts = self.list.table, self.card, self.actions_
        assert isinstance(table, TickedRowsView)
        self.texts.activated.connect(lambda _at: self._choose(self.texts.value()))
        table.ticked.connect(self._tick)
        self.bulk.clear_asked.connect(self._untick)
        table.current_changed.connect(lambda _row: self._follow_current())
        self.split.follow(table, lambda: self.split.form() is None)
        table.clicked.connect(self._look)
        table.activated_row.connect(lambda _row: self.edit_record())
        table.edit_asked.connect(lambda _row: self.edit_record())
        table.menu_asked.connect(lambda place, rows: acts.line_menu(rows[0]).popup(place))
        table.notes = lambda _rows: self._notes()
        self.list.search.left_down.connect(lambda: None if table.current_row() else table.step(1))
        self.list.shown_changed.connect(self._say_list)
        card.ask.clicked.connect(lambda: self.context.go_to(asking(self.sheet)[1]) if self.sheet else None)
        card.publish.clicked.connect(lambda: drop(acts.publish_menu(), card.publish))
        card.more.clicked.connect(lambda: drop(acts.text_menu(), card.more))
        card.approaches.clicked.connect(lambda: self.note_approach())
        self.side.go.clicked.connect(lambda: self.edit_record())
        self.side.more.clicked.connect(self._show_more)
        self.side.file_asked.connect(acts.open_file)
        self.side.previous_asked.connect(partial(table.step, -1))
        self.side.next_asked.connect(partial(table.step, 1))
        self.side.closed.connect(self._close_panel)

    @property
    def pledge(self) -> PledgeRow:
        """The text that is shown; nothing acts on it before there is one."""
        assert self.sheet is not None
        return self.sheet.pledge

    # Reading and showing

    def _read(self, app: Application) -> _Found:
        texts = app.pledges.pledges()
        chosen = next((each for each in texts if each.id == self._wanted), texts[0] if texts else None)
        return texts, app.pledges.sheet(chosen.id) if chosen else None, app.pledges.lobbying()

    def _choose(self, pledge_id: int) -> None:
        self._wanted = pledge_id
        self.live.again()

    def _show(self, found: _Found) -> None:
        texts, sheet, self._lobbying = found
        is_another = sheet is None or self.sheet is None or sheet.pledge.edition.id != self.pledge.edition.id
        self.sheet = sheet
        self.texts.set_options([(each.id, each.title) for each in texts])
        for part in (self.texts, self.add_text):
            part.setVisible(bool(texts))
        self.split.set_empty(sheet is None)
        if is_another:
            self.split.leave_form()
            self._usual, self.ticks = {}, set()
            self.list.clear_filters()
        if sheet is None:
            return
        self.ticks &= {each.id for each in sheet.lines}
        self.texts.set_value(sheet.pledge.id)
        self.card.show_sheet(sheet, self._lobbying)
        self.card.approaches.setEnabled(self.can_write)
        self.stranger.setVisible(sheet.pledge.is_open and self.can_write)
        self.list.set_rows(sheet.lines)
        self.list.hide_unused((Commitment.OUTDATED, "others"))
        if is_another and sheet.lines:
            self.list.table.select_id(sheet.lines[0].id)
            if not self.split.is_narrow:
                self.split.show_panel(WIDTH)
        self._say_list()

    def _notes(self) -> tuple[str, ...]:
        return (
            (f"{self.pledge.title} · {edition_words(self.pledge.edition)}", *self.list.notes(tally(self.sheet)))
            if self.sheet
            else ()
        )

    def _say_list(self) -> None:
        count = self.list.model.shown_count()
        self.list.footer.say(
            ngettext("{count} line", "{count} lines", count),
            right=_("Space ticks · Enter records a signature") if self.can_write else "",
        )
        self.bulk.set_count(ngettext("{count} selected line", "{count} selected lines", len(self.ticks)))
        set_shown(self.bulk, bool(self.ticks))
        self.list.footer.setVisible(not self.ticks)
        who = self.list.table.current_row() if count else None
        self.side.set_position(self.list.table.currentIndex().row() + 1 if who else 0, count)
        if who is not None:
            self.side.show_line(who, can_write=self.can_write)

    def _follow_current(self) -> None:
        """Who goes to another line leaves the form, whose draft is kept."""
        if self.list.table.hasFocus():
            self.split.leave_form()
        self._say_list()

    def _tick(self, lines: Sequence[SignatoryLine], is_ticked: bool) -> None:
        ids = {each.id for each in lines}
        self.ticks = self.ticks | ids if is_ticked else self.ticks - ids
        self._say_list()
        if is_ticked and self.list.search.text() and self.list.model.shown_count() == 1:
            self.list.search.take_focus()  # the next name is typed over this one

    def _look(self, index: QModelIndex) -> None:
        """A click beside the box shows the line, unless something is being typed."""
        if index.column() and self.split.form() is None:
            self.split.show_record()

    def _show_more(self) -> None:
        if (who := self.list.table.current_row()) is not None:
            drop(self.actions_.line_menu(who), self.side.more)

    def _begin_again(self) -> None:
        self._untick()
        self.list.search.clear()

    def _untick(self) -> None:
        self.ticks = set()
        self.list.table.viewport().update()
        self._say_list()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.card.set_compact(self.split.height() < LOW)
        self.split.set_tight(self.split.height() < LOW)

    # Typing

    def _open(self, form: SideForm, call: Callable[[Any], object], then: Callable[[], object] = tuple) -> None:
        def done(command: Any, _result: object) -> None:
            self._usual |= {key: getattr(command, key) for key in ("signed_on", "means") if is_new(command, key)}
            form.give_up()
            then()

        def is_new(command: Any, key: str) -> bool:
            return hasattr(command, key) and not getattr(command, "id", None)

        self.split.open_form(form)
        form.closed.connect(self._back_to_list)
        form.recorded.connect(
            lambda command: send(
                self.context,
                form.form,
                command,
                call,
                on_done=partial(done, command),
                on_refused=form.show_refusal,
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

    def _next_name(self) -> None:
        """Who looked a name up is ready to type the next one."""
        if self.list.search.text():
            self.list.search.take_focus()

    def sign(self, who: SignatoryLine | None, kept: SignatureRow | None = None) -> None:
        """Type the signature of a line, or of somebody who has none yet; or correct one that is ``kept``."""
        form = forms.signature_form(self.context, self.pledge, who, kept, self._usual)
        self._open(
            form, self.context.opened.pledges.save_signature, self._next_name if who else partial(self.sign, None)
        )

    def sign_ticked(self) -> None:
        """The same for all who are ticked and have not signed."""
        lines = [
            each for each in self.list.model.rows if each.id in self.ticks and each.is_counted and not each.is_signatory
        ]
        if not lines:
            self.context.notify(_("All of them have signed this version already."), kind="refused")
            return
        form = forms.together_form(self.context, self.pledge, lines, self._usual)
        self._open(form, self.context.opened.pledges.sign_together, self._begin_again)

    def withdraw(self, who: SignatoryLine) -> None:
        """Type the day on which he took his signature back."""
        self._open(forms.withdrawal_form(self.context, who), self.context.opened.pledges.withdraw)

    def note_approach(self) -> None:
        """Type an approach to an official, above those that were made."""
        assert self._lobbying is not None
        pledges = self.context.opened.pledges
        remove = partial(self.actions_.do, pledges.remove_approach, then=self._back_to_list)
        self._open(forms.approach_form(self.context, self.pledge, self._lobbying, remove), pledges.note_approach)

    def new_text(self) -> None:
        """A charter or a manifesto."""
        forms.open_text(self, None, self._choose, is_correction=False)

    def change_text(self, *, is_correction: bool) -> None:
        """The next version, or the one in force."""
        forms.open_text(self, self.pledge, self._choose, is_correction=is_correction)

    # What the window asks

    def activate(self) -> None:
        self.list.table.setFocus()

    def go_to(self, place: Place) -> None:
        if isinstance(place, Pledges):
            self._choose(place.pledge_id or self._wanted or 0)
            self.live.when_shown(partial(self._arrive, place))

    def _arrive(self, place: Pledges) -> None:
        if place.party_id is not None:
            self.list.clear_filters()
            if self.list.table.select_id(place.party_id):
                self.split.show_record()
        elif isinstance(place, NewSignature):
            self.new_record()

    def search_field(self) -> SearchField | None:
        return self.list.search if self.sheet else None

    def new_record(self) -> None:
        """Ctrl+N: the first text; then the signatures of those who are ticked, else a name to look up."""
        if self.can_write and self.sheet is None:
            self.new_text()
        elif self.can_write and self.ticks:
            self.sign_ticked()
        elif self.sheet is not None:
            self.list.search.take_focus()

    def edit_record(self) -> None:
        """Entrée, F2: the signature of the current line."""
        if self.can_write and (who := self.list.table.current_row()) is not None:
            self.sign(who, who.signature if who.is_signatory or not who.is_counted else None)

    def step_back(self) -> None:
        """Échap: leave what is typed, empty the search, untick, close the panel."""
        if self.split.is_panel_shown and self.split.form() is not None:
            self._back_to_list()
        elif self.list.search.text():
            self.list.search.clear()
        elif self.ticks:
            self._untick()
        else:
            self._close_panel()

    def areas(self) -> list[QWidget]:
        return [self.bar, self.card, self.list.table, self.bulk, self.split.side]
