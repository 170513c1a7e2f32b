"""One line at a time: what it may be, something else, or what it was found to be."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QPushButton, QWidget

from secretariat.bank.phrases import amount_text, typed_in
from secretariat.bank.rows import MatchRow
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.proposals import Proposal, Share, classed, gathered, is_guess
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import _, pgettext
from secretariat.dues.rows import PayerRow
from secretariat.ui.act import act
from secretariat.ui.bank.certain import key_hints
from secretariat.ui.bank.proposal import ProposalCard, share_line
from secretariat.ui.bank.sharing import SharingCard
from secretariat.ui.context import UiContext
from secretariat.ui.dues.payer import PayerEdit
from secretariat.ui.widgets.basics import (
    KeyCap,
    Picture,
    boxed,
    button,
    clear,
    column,
    icon_button,
    label,
    named,
    named_line,
    row,
    show_added,
    stacked,
)
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card, Panel, ScrollColumn

_OFFERED = {Heading.GRANT: "bank", Heading.EVENT: "calendar", Heading.GIFT: "star", Heading.FEES: "card"}
_UNSHIFTED = "&é\"'("  # what the keys of the first figures give on a French keyboard


class LinePane(Panel):
    """``decided`` gives the row and its shares; ``stepped`` -1 or 1; ``left`` says that nothing is typed any more."""

    decided = Signal(object, object)
    reopened = Signal(object)
    forgotten = Signal(object)
    stepped = Signal(int)
    left = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__("window", margins=(0, 12, 0, 12), spacing=8)
        self._context, self._is_read_only = context, context.opened.store.is_read_only
        self.row: MatchRow | None = None
        self.proposals: Sequence[Proposal] = ()
        self.sharing: SharingCard | None = None
        self._payers: Sequence[PayerRow] = ()
        self._rank: int | None = None
        self._shown: Sequence[QWidget] = ()
        self.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self.setAccessibleName(_("Line of the bank"))
        self.title = label("", "sub")
        self._text, self._about = label("", "strong", wrap=True), label("", "small", wrap=True)
        self._amount, self.problem, self._cards = label("", "fig"), ResultStrip("bad"), column(spacing=10)
        told = Panel("soft", margins=(16, 8, 16, 8))
        told.add(row(Picture("bank"), (column(self._text, self._about, spacing=0), 1), self._amount, spacing=14))
        self._else = self._something_else()
        parts = (self.problem, self._cards, self._else, (QWidget(), 100))
        self._content = boxed(column(*parts, spacing=10, margins=(24, 0)))
        self._scroll = ScrollColumn(self._content)
        self._keys = pgettext("keys of Grant, Event, Gift, Bank fees, Other", "GEDFO")
        self._hints = stacked(
            key_hints(
                ("↑ ↓", _("line")),
                ("1–5", _("choose")),
                ("Return", _("match")),
                ("N", _("no dues")),
                ("I", _("ignore")),
                ("Ctrl+Z", _("undo")),
            ),
            key_hints(*zip(self._keys, (_(each.label) for each in (*_OFFERED, Heading.OTHER)), strict=True)),
        )
        steps = (
            icon_button(icon, name, on=partial(self.stepped.emit, by), steps=True)
            for icon, name, by in (("up", _("Previous line"), -1), ("down", _("Next line"), 1))
        )
        self._head = boxed(row(self.title, None, *steps, margins=(24, 0)))
        self.add(self._head, row(told, margins=(24, 0)), (self._scroll, 1), row(self._hints, margins=(24, 0)))

    def _something_else(self) -> Card:
        self.member = named(PayerEdit(), _("Another member"))
        self.member.setPlaceholderText(_("Another member: name or number"))
        self.member.value_changed.connect(self._of_member)
        self.words = named_line(_("What it is: rent, insurance…"))
        self.words.returnPressed.connect(self._class_other)
        transfer = button(_(Heading.TRANSFER.label), on=partial(self._class, Heading.TRANSFER))
        self._other = boxed(row((self.words, 1), button(_("Class it"), on=self._class_other), transfer))
        self.headings = {
            each: button(_(each.label), icon=icon, on=partial(self._class, each), compact=True)
            for each, icon in _OFFERED.items()
        }
        offered = [*self.headings.values(), button(_("Other…"), on=self._ask_words, compact=True)]
        made = Card(spacing=8, margins=(16, 10, 16, 12))
        made.add(
            row(
                label(_("Something else"), "strong"),
                None,
                button(_("Share otherwise"), "link", icon="split", on=self._share, compact=True),
                KeyCap("R"),
                button(_("Ignore"), "link", on=self._ignore, compact=True),
                KeyCap("I"),
            ),
            row((self.member, 1), KeyCap("/")),
            row(label(_("No dues:"), "small"), *offered, None, spacing=6),
            self._other,
        )
        return made

    # What is shown

    def set_payers(self, payers: Sequence[PayerRow]) -> None:
        """Those who may be searched for."""
        self._payers = payers
        self.member.set_payers(payers)

    def set_narrow(self, is_narrow: bool) -> None:
        """Where there is little room, a notice covers the keys rather than the reasons."""
        self._hints.setProperty("is_needed", not is_narrow)
        self.content.setContentsMargins(0, 0 if is_narrow else 12, 0, 12)

    def show_row(self, line: MatchRow, title: str) -> None:
        """What is typed for a line stays as long as that line waits."""
        before, self.row = self.row, line
        self.title.setText(title)
        is_same = before is not None and (before.id, before.shares, before.is_locked) == (
            line.id,
            line.shares,
            line.is_locked,
        )
        if before == line or (is_same and (self.sharing is not None or self.member.text())):
            return
        if not is_same:
            self.problem.set_result("bad", "")
            self.member.set_value(None)
            self.words.clear()
            self._other.hide()
            self._hints.setCurrentIndex(0)
        told = line.line
        for heading, made in self.headings.items():
            made.setVisible(heading.fits(told.amount))
        self._text.setText(told.text)
        self._about.setText(" · ".join(filter(None, (date_text(told.booked_on), told.payer, told.email, told.iban))))
        self._amount.setText(amount_text(told.amount, line.currency))
        self._offer(line.proposals)

    def refuse(self, refusal: Refusal) -> None:
        """Say why, where it was asked."""
        (self.sharing or self).problem.set_result("bad", str(refusal))

    @property
    def _is_open(self) -> bool:
        return self.row is not None and not (self.row.shares or self.row.is_locked or self._is_read_only)

    def _offer(self, proposals: Sequence[Proposal], rank: int | None = None) -> None:
        """Entrée is pressed in a rhythm: it takes no guess that was not chosen."""
        assert self.row is not None
        if rank is None and not is_guess(proposals):
            rank = 0
        self.proposals, self._rank, self.sharing = proposals, rank, None
        cards: list[QWidget] = [self._explained(self.row)] if self.row.shares else []
        for at, each in enumerate(proposals):
            card = ProposalCard(each, self.row.currency, at + 1, self._buttons() if at == rank else None)
            card.chosen.connect(partial(self._choose, at))
            cards.append(card)
        if self.row.is_locked:
            cards.append(ResultStrip("neutral", _("This line is in a locked period: it no longer changes.")))
        elif self.row.counts_on is not None:
            said = _("This line is of a locked period: what it is counts on {day}.", day=date_text(self.row.counts_on))
            cards.insert(len(cards) if self.row.shares else 0, ResultStrip("neutral", said))
        if rank is None and self._is_open:
            said = _("Nothing tells enough what this line is: choose with its key, or say something else below.")
            if proposals and proposals[0].lacks_payments:
                said = _(
                    "Import the payments of HelloAsso first (Ctrl+I): without them, whoever paid there is still "
                    "shown as owing. To go on without them, press 1."
                )
            cards.insert(0, ResultStrip("warn", said))
        self._put(*cards)
        self._else.setVisible(self._is_open)
        self._scroll.verticalScrollBar().setValue(0)
        if rank:
            self._content.adjustSize()
            self._scroll.ensureWidgetVisible(cards[rank - len(proposals)])

    def _put(self, *cards: QWidget) -> None:
        if any(each.isAncestorOf(QApplication.focusWidget() or self) for each in self._shown):
            self.setFocus()
        self._shown = cards
        clear(self._cards)
        for card in cards:
            self._cards.addWidget(card)
        show_added(self._cards)

    def _buttons(self) -> QWidget:
        self.match: QPushButton = button(_("Match"), "primary", icon="link", on=self._accept)
        self.match.setEnabled(self._is_open)
        return boxed(row(KeyCap("Return"), self.match, margins=(0, 4, 0, 0)))

    def _explained(self, line: MatchRow) -> Card:
        assert line.matched_on is not None
        made = Card(_("Noted on {day} by {name}", day=date_text(line.matched_on), name=line.matched_by), spacing=8)
        made.add(*(share_line(each, line.currency) for each in gathered(line.shares)))
        buttons = (
            [] if line.is_locked else [button(_("Decide again"), icon="undo", on=partial(self.reopened.emit, line))]
        )
        if line.is_remembered and line.shares[0].kind in (MatchKind.PAYMENT, MatchKind.CLASSED):
            tip = _("The next lines of this payer, or with this text, are no longer proposed like this one.")
            said = _("No longer propose this for the same payer")
            buttons.append(button(said, "link", on=partial(self.forgotten.emit, line), tip=tip))
        if not self._is_read_only:
            made.add(row(*buttons, None))
        return made

    # What is asked

    def _decide(self, shares: tuple[Share, ...]) -> None:
        if self._is_open:
            self.decided.emit(self.row, shares)

    def _accept(self) -> None:
        if self.proposals and self._rank is not None:
            self._decide(self.proposals[self._rank].shares)

    def _choose(self, rank: int) -> None:
        if rank != self._rank and rank < len(self.proposals):
            self._offer(self.proposals, rank)

    def _class(self, heading: Heading, words: str = "") -> None:
        assert self.row is not None
        if heading.fits(self.row.line.amount):
            self._decide((classed(self.row.line.amount, heading, words),))

    def _ask_words(self) -> None:
        self._other.show()
        self._go(self.words)

    def _class_other(self) -> None:
        self._class(Heading.OTHER, self.words.text())

    def _ignore(self) -> None:
        assert self.row is not None
        self._decide((Share(MatchKind.IGNORED, self.row.line.amount),))

    def _go(self, field: QWidget) -> None:
        field.setFocus()
        self._scroll.ensureWidgetVisible(self._else)

    def _share(self) -> None:
        assert self.row is not None
        shares = self.proposals[self._rank].shares if self.proposals and self._rank is not None else ()
        self.sharing = SharingCard(self.row, shares, self._payers, typed_in(self.row.currency))
        self.sharing.asked.connect(self._decide)
        self.sharing.closed.connect(self.step_back)
        self._put(self.sharing)
        self._else.hide()
        self.sharing.take_focus()

    def _of_member(self, party_id: int | None) -> None:
        """Offer what the line may be for the member who was chosen."""
        line, bank = self.row, self._context.opened.bank
        if line is None or party_id is None:
            return

        def offer(found: Sequence[Proposal]) -> None:
            if self.row is not None and self.row.id == line.id:
                none = _("This member made no payment of this amount that could come back: class the line.")
                self.problem.set_result("warn", "" if found else none)
                self._offer(found or line.proposals, 0 if found else None)
                self.left.emit()

        act(self._context, lambda _progress: bank.proposals_for(line.id, party_id), on_done=offer, owner=self)

    def step_back(self) -> None:
        """Échap: back to what was proposed."""
        if self.row is not None:
            self.member.set_value(None)
            self._other.hide()
            self._hints.setCurrentIndex(0)
            self._offer(self.row.proposals)
        self.left.emit()

    def take_key(self, event: QKeyEvent) -> bool:
        """Do what a key is for; whether it is one of this pane."""
        key = event.key()
        typed = "\r" if key in (Qt.Key.Key_Return, Qt.Key.Key_Enter) else event.text().upper()
        if event.modifiers() & (Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.AltModifier):
            return False
        if key in (Qt.Key.Key_Up, Qt.Key.Key_Down):
            self.stepped.emit(-1 if key == Qt.Key.Key_Up else 1)
            return True
        if not typed or not self._is_open or key in (Qt.Key.Key_Tab, Qt.Key.Key_Backtab):
            return False
        is_classing = bool(self._hints.currentIndex())
        if key == Qt.Key.Key_Escape and not is_classing:
            return False
        if event.isAutoRepeat() or self.sharing is not None:
            return True
        self._hints.setCurrentIndex(typed == "N")
        calls: dict[str, Callable[[], None]] = {
            "\r": self._accept,
            "I": self._ignore,
            "R": self._share,
            "/": partial(self._go, self.member),
        }
        for rank, unshifted in enumerate(_UNSHIFTED):
            calls |= dict.fromkeys((str(rank + 1), unshifted.upper()), partial(self._choose, rank))
        if is_classing:
            calls = dict(
                zip(self._keys, (*(partial(self._class, each) for each in _OFFERED), self._ask_words), strict=True)
            )
        calls.get(typed, lambda: None)()
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        focus = self.focusWidget()
        if isinstance(focus, QPushButton) and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            if not event.isAutoRepeat():
                focus.click()
        elif focus in (self.member, self.words) and event.key() == Qt.Key.Key_Escape:
            self.step_back()
        elif focus in (self.member, self.words) or not self.take_key(event):
            super().keyPressEvent(event)
