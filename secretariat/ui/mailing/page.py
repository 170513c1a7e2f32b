"""The Courrier tab: every mailing with what became of it, the letter of the week, and the texts that are delivered."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import cached_property
from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.base.i18n import _, pgettext
from secretariat.directory.places import (
    LettersToPost,
    MailToRedo,
    Models,
    OneMailing,
    Place,
    Press,
    WeeklyLetter,
    Writing,
)
from secretariat.mailing.rows import MailingRow
from secretariat.mailing.rules import TO_REDO, MessageState
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.mailing import words
from secretariat.ui.mailing.account import AccountButton, open_kept_account
from secretariat.ui.mailing.actions import MailingActions
from secretariat.ui.mailing.card import LeavingCard
from secretariat.ui.mailing.columns import mailing_columns
from secretariat.ui.mailing.desk_drafts import BegunLetters
from secretariat.ui.mailing.left import open_left
from secretariat.ui.mailing.panel import WIDTH, MailingPanel
from secretariat.ui.mailing.wordings import WordingList
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import add_page, button, column, stacked
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import EmptyState, Panel, Toolbar, centred, framed
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView
from secretariat.ui.widgets.split import PanelSplit
from secretariat.ui.widgets.subtabs import SubTabs

if TYPE_CHECKING:
    from secretariat.ui.newsletter.page import NewsletterPage
    from secretariat.ui.press.page import PressPage

_PAUSE_MS, _LEAST = 150, 64
_FILTERS = {
    "all": lambda _row: True,
    "redo": lambda row: row.count(TO_REDO) > 0,
    "send": lambda row: row.count((MessageState.DRAFTED,)) > 0,
    "post": lambda row: row.count((MessageState.PRINTED,)) > 0,
}


class MailPage(Page):
    """« Envois »: search, chips, what is leaving, the list, and one mailing beside it."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self._wanted: int | None = None
        self._is_first = True
        self.actions_of = MailingActions(context, self)
        self.account = AccountButton(context)
        tabs = [
            ("outbox", _("Mailings")),
            ("letter", _("The letter")),
            ("wordings", _("Models")),
            ("press", _("Press and partners")),
        ]
        self.tabs = SubTabs(tabs, self.account)
        self._build_bar()
        self._build_list()
        self.panel = MailingPanel(context, self.actions_of)
        self.split = PanelSplit(self._left, self.panel, below=self.bar)
        self._parts = stacked(self.split)
        self.tabs.chosen.connect(lambda _key: self._show_part())
        self.tabs.pointed.connect(self.activate)
        self.setLayout(column(self.tabs, (self._parts, 1), spacing=0))
        self.live = Live(self, context, self._read, self._show)
        Live(self, context, lambda app: app.outbox.held_back(), self.begun.follow)
        self._connect()

    def _build_bar(self) -> None:
        self.search = SearchField(_("Person, subject…"), key="Ctrl+F", delay=_PAUSE_MS, widths=(248, 248))
        self.chips = ChipBar()
        for key, text in (
            ("all", pgettext("mailings", "All")),
            ("redo", _("To redo")),
            ("send", _("To send")),
            ("post", _("To post")),
        ):
            self.chips.add_state(key, text)
        self.write = button(_("Write…"), "primary", icon="edit", on=self.new_record)
        self.bar = Toolbar()
        self.bar.add_left(self.search, 8, self.chips)
        self.begun = BegunLetters(self.context)
        self.bar.add_right(self.begun.button, self.write)

    def _build_list(self) -> None:
        self.card = LeavingCard(self.context.postman, self.context.opened.store.seat)
        self.model = RowsModel(
            mailing_columns(self.context.local, self.context.today),
            search=lambda _row: "",
            group=lambda row: words.heading(self._day(row), self.context.today()),
        )
        self.table = RowsView(self.model, row_height=46, name=_("Mailings"))
        self.table.setSelectionMode(RowsView.SelectionMode.SingleSelection)
        self.empty = EmptyState("send", "")
        self._lists = stacked(framed(self.table))
        add_page(self._lists, centred(self.empty, "window"))
        self._lists.setMinimumHeight(_LEAST)  # on a low window the card keeps its height
        shown = Panel("window", margins=(16, 12, 16, 16), spacing=12)
        shown.add(self.card, (self._lists, 1))
        self._left = Panel("window", margins=(0,), spacing=0)
        self._left.add(self.bar, (shown, 1))

    def _connect(self) -> None:
        self.search.searched.connect(lambda _text: self.live.again())
        self.search.left_down.connect(self.table.setFocus)
        self.chips.chosen.connect(self._choose)
        self.model.shown_changed.connect(self._shown)
        self.table.current_changed.connect(self._open_row)
        self.table.clicked.connect(lambda _index: self._open_row(self.table.current_row()))
        self.table.activated_row.connect(lambda _row: self.panel.take_focus())
        self.table.menu_asked.connect(self._open_menu)
        self.panel.closed.connect(self.split.hide_panel)
        self.account.clicked.connect(self._open_account)
        card, acts = self.card, self.actions_of
        card.pause_asked.connect(acts.pause)
        card.go_on_asked.connect(acts.go_on)
        card.give_up_asked.connect(acts.give_up)
        card.left_asked.connect(acts.record_left)
        card.print_asked.connect(acts.print_letters)
        card.some_left_asked.connect(lambda mailing_id: open_left(self, self.context, mailing_id))
        card.opened.connect(self._open)
        card.account_asked.connect(self._open_account)

    @cached_property
    def letter(self) -> NewsletterPage:
        """The letter of the week, built when it is first looked at."""
        from secretariat.ui.newsletter.page import NewsletterPage

        made = NewsletterPage(self.context)
        add_page(self._parts, made)
        return made

    @cached_property
    def wordings(self) -> WordingList:
        """The texts that are delivered, built when they are first looked at."""
        made = WordingList(self.context)
        add_page(self._parts, made)
        return made

    @cached_property
    def press(self) -> PressPage:
        """« Presse et partenaires », built when it is first looked at."""
        from secretariat.ui.press.page import PressPage

        made = PressPage(self.context)
        add_page(self._parts, made)
        return made

    @property
    def _is_on_press(self) -> bool:
        return self.tabs.current() == "press"

    def _show_part(self) -> None:
        shown = {"letter": lambda: self.letter, "wordings": lambda: self.wordings, "press": lambda: self.press}
        self._parts.setCurrentWidget(shown.get(self.tabs.current(), lambda: self.split)())
        if self._is_on_letter:
            self.letter.activate()

    @property
    def _is_on_letter(self) -> bool:
        return self.tabs.current() == "letter"

    # What the window asks

    def activate(self) -> None:
        self.begun.show()
        if self._is_on_letter:
            self.letter.activate()
        elif self._is_on_press:
            self.press.activate()
        else:
            (self.table if self.tabs.current() == "outbox" else self.wordings.table).setFocus()

    def search_field(self) -> SearchField | None:
        return None if self._is_on_letter else self.press.search_field() if self._is_on_press else self.search

    def new_record(self) -> None:
        """« Écrire »."""
        if self._is_on_press:
            self.press.new_record()
        else:
            self.context.go_to(Writing())

    def print_rows(self) -> None:
        if self._is_on_letter:
            self.letter.print_rows()
        else:
            super().print_rows()

    def go_to(self, place: Place) -> None:
        self.tabs.choose("outbox")
        match place:
            case WeeklyLetter():
                self.tabs.choose("letter")
            case Press():
                self.tabs.choose("press")
                self.press.go_to(place)
            case Models():
                self.tabs.choose("wordings")
            case OneMailing(mailing_id):
                self.search.clear()
                self._wanted = mailing_id
                self.live.again()
            case MailToRedo():
                self.live.when_shown(lambda: self._show_first("redo"))
            case LettersToPost():
                self.live.when_shown(lambda: self._show_first("post"))

    def areas(self) -> list[QWidget]:
        if self._is_on_press:
            return [self.tabs, *self.press.areas()]
        return [self.tabs, *(self.letter.areas() if self._is_on_letter else (self.bar, self.table, self.panel))]

    def step_back(self) -> None:
        """Échap: empty the search, close the panel."""
        if self._is_on_letter:
            self.letter.step_back()
        elif self._is_on_press:
            self.press.step_back()
        elif self.search.text():
            self.search.clear()
        elif self.split.is_panel_shown:
            self.split.hide_panel()

    # Reading and showing

    def _day(self, row: MailingRow) -> date:
        return self.context.local(row.created_at).date()

    def _read(self, app: Application) -> tuple[MailingRow, ...]:
        return app.outbox.mailings(self.search.text().strip())

    def _show(self, rows: Sequence[MailingRow]) -> None:
        """What is leaving stands on the card too, unless something is searched."""
        waiting = () if self.search.text().strip() else filter(words.is_on_card, reversed(rows))
        # What leaves by itself comes first: only the card can stop it.
        self.card.show_row(min(waiting, key=lambda row: (not row.count(words.LEAVING), row.is_paused), default=None))
        self.model.replace(rows)
        self.chips.set_counts({key: sum(map(test, rows)) for key, test in _FILTERS.items()})
        for key in ("redo", "send", "post"):
            self.chips.chip(key).setVisible(any(map(_FILTERS[key], rows)) or self.chips.current() == key)
        wanted, self._wanted = self._wanted, None
        if wanted is not None:
            self._open(wanted)
        elif self.split.is_panel_shown and (not rows or (self.search.text() and self.table.current_row() is None)):
            self.split.hide_panel()
        elif self.split.is_panel_shown and self.panel.search != self.search.text().strip():
            self._open_row(self.table.current_row())
        elif self._is_first and not self.split.is_narrow:
            self.table.step(1)
        self._is_first = False

    def _shown(self) -> None:
        is_empty = not self.model.rowCount()
        self._lists.setCurrentIndex(1 if is_empty else 0)
        if not is_empty:
            return
        text, is_filtered = self.search.text().strip(), self.chips.current() != "all"
        if text:
            self.empty.set_texts(_("Nobody and nothing matches “{text}”", text=text))
        else:
            self.empty.set_texts(_("Nothing here") if is_filtered else _("Nothing has left yet."))
        everything = button(_("Show everything"), icon="x", on=self._show_all)
        write = button(_("Write…"), "primary", icon="edit", on=self.new_record)
        self.empty.set_actions([everything if text or is_filtered else write])

    def _show_all(self) -> None:
        self.search.clear()
        self.chips.choose("all")

    def _choose(self, key: str) -> None:
        self.model.set_filter("state", _FILTERS[key])

    def _show_first(self, key: str) -> None:
        self.chips.choose(key)
        rows = self.model.shown_rows()
        if rows:
            self.table.select_id(rows[0].id)

    def _open_row(self, row: MailingRow | None) -> None:
        if row is not None:
            self._open(row.id, select=False)

    def _open(self, mailing_id: int, *, select: bool = True) -> None:
        if select and self.table.select_id(mailing_id):
            return  # the panel follows the list
        self.panel.show_mailing(mailing_id, self.search.text().strip())
        self.split.show_panel(WIDTH)

    def _open_menu(self, place: QPoint, rows: Sequence[MailingRow]) -> None:
        menu = PlainMenu(self)
        self.panel.fill_menu(menu, rows[0])
        menu.popup(place)

    def _open_account(self) -> None:
        open_kept_account(self, self.context)
