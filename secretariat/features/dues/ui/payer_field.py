"""Provide the payer field of the payment form, which suggests debtors first and accepts with Enter.

The suggestions overlay the screen and never take the focus, so that no keystroke is lost when typing ahead.
"""

from __future__ import annotations

from collections.abc import Container, Sequence
from heapq import nsmallest

from PySide6.QtCore import QModelIndex, QPersistentModelIndex, QPoint, QSize, Qt, Signal
from PySide6.QtGui import QFocusEvent, QFontMetrics, QKeyEvent, QPainter
from PySide6.QtWidgets import QFrame, QLineEdit, QStyledItemDelegate, QStyleOptionViewItem, QWidget

from secretariat.core.fuzzy import find_similar_names
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.core.name_comparison import is_same_name
from secretariat.core.name_matching import starts_distinct_words
from secretariat.core.text_normalization import collapse_spaces, name_key, parse_search_terms, search_key, split_words
from secretariat.features.dues.ui.payer_cache import (
    PayerCache,
    PayerChoice,
    format_account_debts,
    format_no_dues_reason,
    get_record_id,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.rows import PayerRow
from secretariat.features.members.ui.shared.member_choices import format_payer_label
from secretariat.ui import theme
from secretariat.ui.icons import FieldIcon
from secretariat.ui.widgets.basic_controls import KeyCap, column, divider_line, label, row
from secretariat.ui.widgets.text_list import TextList

_MAX_SUGGESTIONS = 5
_POPUP_WIDTH = 440
_ROW_HEIGHT = 44
_NO_ROW = -1


_NO_PAYER = PayerChoice(party_id=None, name="", display_text="")


def _join_suggestion(title: str, detail: str, amount: str) -> str:
    """Return the text of a suggestion: three lines, which screen readers announce and the delegate lays out."""
    return "\n".join((title, detail, amount))


class _PayerSuggestionDelegate(QStyledItemDelegate):
    """Paint a suggestion: the name, the reason for it, and the amount owed on the right."""

    def sizeHint(self, _option: QStyleOptionViewItem, _index: QModelIndex | QPersistentModelIndex) -> QSize:
        return QSize(1, theme.current().px(_ROW_HEIGHT))

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        look = theme.current()
        view = self.parent()
        flag = Qt.AlignmentFlag
        assert isinstance(view, TextList)
        if index.row() == view.currentRow():
            painter.fillRect(option.rect, look.color("selected"))

        box = option.rect.adjusted(8, 6, -8, -5)
        title, detail, amount = str(index.data()).split("\n")
        text_width = box.width() - QFontMetrics(look.font("body", 600)).horizontalAdvance(amount) - 8

        for text, font, colour, alignment in (
            (title, look.font("bodym"), "text", flag.AlignTop),
            (detail, look.font("small"), "text2", flag.AlignBottom),
            (amount, look.font("body", 600), "text", flag.AlignRight | flag.AlignVCenter),
        ):
            painter.setFont(font)
            painter.setPen(look.color(colour))
            painter.drawText(
                box, int(alignment), painter.fontMetrics().elidedText(text, Qt.TextElideMode.ElideRight, text_width)
            )


class PayerNameEdit(QLineEdit):
    """Choose a payer from suggestions drawn over ``screen``.

    Emits ``chosen`` when ``choice`` is set, and ``dropped`` when the user types over it. A field for an additional
    member gets the main ``payer`` field: members that this payer paid for before rank first, and unknown names are not
    accepted.
    """

    chosen = Signal()
    dropped = Signal()

    def __init__(self, cache: PayerCache, screen: QWidget, payer: PayerNameEdit | None = None) -> None:
        super().__init__()
        self._cache = cache
        self._screen = screen
        self._payer = payer
        self._matches: list[PayerChoice] = []
        self.choice: PayerChoice | None = None
        self.searched_text = ""  # what was typed to find the choice

        self.setPlaceholderText(_("Name or number"))
        FieldIcon(self, "people")

        self._frame = QFrame(screen)
        self._frame.setProperty("popup", True)
        self._frame.hide()
        self.proposals = TextList(self._frame)
        self.proposals.setAccessibleName(_("Members found"))
        self.proposals.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.proposals.setStyleSheet("border: 0; padding: 0; background: transparent")
        self.proposals.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.proposals.setItemDelegate(_PayerSuggestionDelegate(self.proposals))

        keys = row(
            KeyCap("Return"),
            label(_("choose the selected name"), "small"),
            6,
            KeyCap("Up+Down"),
            label(_("choose"), "small"),
            None,
            spacing=6,
            margins=(8, 2),
        )
        self._frame.setLayout(column((self.proposals, 1), divider_line(), keys, spacing=3, margins=(4,)))

        self.proposals.clicked.connect(lambda _index: self.accept_suggestion())
        self.proposals.selectionModel().currentChanged.connect(self._announce_proposal)
        self.textEdited.connect(self._on_text_edited)
        self.destroyed.connect(self._frame.deleteLater)

    def _announce_proposal(self, index: QModelIndex) -> None:
        self.setAccessibleDescription(index.data() or "")

    @property
    def party_id(self) -> int | None:
        """Return the id of the chosen member, or None."""
        return self.choice.party_id if self.choice is not None else None

    def set_choice(self, choice: PayerChoice | None, text: str = "") -> None:
        """Show the chosen payer, or plain ``text`` if there is none."""
        self.choice = choice
        self._close_popup()
        self.setText(choice.display_text if choice is not None else text)
        self.setCursorPosition(0)

    def selectAll(self) -> None:
        """Select backwards, so that a long name shows its start."""
        self.end(False)
        self.home(True)

    def accept_suggestion(self) -> bool:
        """Choose the highlighted suggestion; return False if none is highlighted."""
        index = self.proposals.currentRow()
        if not 0 <= index < len(self._matches):
            return False
        self.searched_text = collapse_spaces(self.text())
        self.set_choice(self._matches[index])
        self.chosen.emit()
        return True

    def accept_text(self) -> None:
        """Take a name that was typed without choosing: the only payer who bears it, or else somebody unknown."""
        text = collapse_spaces(self.text())
        if self.choice is None and text:
            ids = [get_record_id(payer) for payer in self._cache.list_payers() if is_same_name(payer.name, text)]
            self.set_choice(self._cache.build_choice(ids[0] if len(ids) == 1 else None, text))

    def _find_invoiced(self, payer: PayerRow) -> tuple[int, ...]:
        """Return the ids of a payer's debts on the invoice whose number was typed instead of a name."""
        words = parse_search_terms(self.text())
        if all(word in payer.search_key for word in words):
            return ()
        numbers = self._cache.get_account(payer).invoice_numbers
        return tuple(id_ for id_, number in numbers.items() if all(word in search_key(number) for word in words))

    def update_suggestions(self) -> None:
        """Suggest the members that match the text; only a match by name or number is preselected."""
        cache = self._cache
        words = parse_search_terms(self.text())
        text = collapse_spaces(self.text())
        if self.choice is not None or not words or cache.accounts is None or not self.hasFocus():
            self._close_popup()
            return

        candidates = [payer for payer in cache.list_payers() if payer.party_id != self._main_payer.party_id]
        if self._is_for_other_member:
            candidates = [payer for payer in candidates if get_record_id(payer) is not None]
        matches = [
            payer
            for payer in candidates
            if all(word in payer.search_key or word in cache.get_account(payer).search_key for word in words)
        ]

        similar_names: Sequence[str] = ()
        if matches:
            payers = nsmallest(_MAX_SUGGESTIONS, matches, key=lambda payer: self._get_sort_key(payer, words))
        else:
            similar_names = find_similar_names(text, (payer.name for payer in candidates))
            payers = _list_near_matches(candidates, words, similar_names)[: _MAX_SUGGESTIONS - 1]

        self._matches = [self._build_match(payer) for payer in payers]
        lines = [self._format_suggestion(payer, is_near=payer.name in similar_names) for payer in payers]
        if not matches and not self._is_for_other_member:
            self._matches.append(PayerChoice(party_id=None, name=text, display_text=text))
            lines.append(_join_suggestion(_("Record without a member"), text, ""))

        self.setAccessibleDescription("")
        self.proposals.set_texts(lines)
        # A name that is only similar is never preselected, so that Enter does not choose the wrong payer.
        is_preselected = matches or not payers
        self.proposals.setCurrentRow(0 if is_preselected else _NO_ROW)
        self._position_popup(len(lines))

    def _build_match(self, payer: PayerRow) -> PayerChoice:
        return PayerChoice(
            party_id=get_record_id(payer),
            name=payer.name,
            display_text=format_payer_label(payer),
            debt_ids=self._find_invoiced(payer),
        )

    @property
    def _is_for_other_member(self) -> bool:
        return self._payer is not None

    @property
    def _main_payer(self) -> PayerChoice:
        if self._payer is None or self._payer.choice is None:
            return _NO_PAYER
        return self._payer.choice

    def _get_sort_key(self, payer: PayerRow, words: Sequence[str]) -> tuple[bool, ...]:
        """Rank by quality of the name match, then debtors first; a company may pay twice."""
        account = self._cache.get_account(payer)
        name = name_key(payer.name)
        sought = "".join(words)
        is_prefix = starts_distinct_words(words, [split_words(payer.name)]) or all(
            word in account.search_key for word in words
        )
        is_exact = sought == name or sought.lstrip("0") == name_key(payer.number).lstrip("0")
        is_usual = self._main_payer.name in account.paid_by
        return (
            not is_exact,
            not is_prefix,
            not all(word in payer.search_key for word in words),  # a parent comes before her children
            not account.dues,
            not is_usual,
            not name.startswith(sought),
            sought not in name,
        )

    def _format_suggestion(self, payer: PayerRow, *, is_near: bool) -> str:
        account = self._cache.get_account(payer)
        title = format_payer_label(payer)
        if invoiced_ids := self._find_invoiced(payer):
            balance = sum((due.balance for due in account.dues if due.id in invoiced_ids), ZERO)
            numbers = ", ".join(sorted({account.invoice_numbers[id_] for id_ in invoiced_ids}))
            invoice = _("Invoice {number}", number=numbers)
            return _join_suggestion(title, invoice, format_money(balance, self._cache.currency))

        expected = [due.id for due in account.dues if due.id in account.expected or not due.is_due]
        detail = format_account_debts(account, expected) or format_no_dues_reason(account)
        if account.guardian and account.dues:
            detail = join_details(detail, _("Payer: {name}", name=account.guardian))
        elif account.paid_by and account.dues:
            name = self._main_payer.name if self._main_payer.name in account.paid_by else [*account.paid_by][-1]
            detail = _("Previously paid by {name}", name=name)

        amount = format_money(account.expected_amount, self._cache.currency) if account.dues else ""
        return _join_suggestion(_("{name} (similar name)", name=title) if is_near else title, detail, amount)

    def _position_popup(self, count: int) -> None:
        look = theme.current()
        corner = self.mapTo(self._screen, QPoint(0, self.height() + 2))
        height = min(count * look.px(_ROW_HEIGHT) + look.px(18) + 22, self._screen.height() - corner.y())
        self._frame.setGeometry(corner.x(), corner.y(), max(self.width(), look.px(_POPUP_WIDTH)), height)
        self._frame.setVisible(bool(count))
        self._frame.raise_()

    def _close_popup(self) -> None:
        self._matches = []
        self._frame.hide()

    def _on_text_edited(self) -> None:
        if self.choice is not None:
            self.choice = None
            self.dropped.emit()
        self.update_suggestions()

    def focusNextPrevChild(self, is_next: bool) -> bool:
        """Accept the highlighted suggestion on Tab, and go to the next field: only Enter skips a prefilled amount."""
        if is_next and self.accept_suggestion():
            self.setFocus()
        return super().focusNextPrevChild(is_next)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        """Close the suggestions, and show the start of the name when another field takes over."""
        self._close_popup()
        super().focusOutEvent(event)
        if event.reason() not in (Qt.FocusReason.ActiveWindowFocusReason, Qt.FocusReason.PopupFocusReason):
            self.home(False)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Open or move through the suggestions with Up and Down, and close them on Escape."""
        step = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1}.get(Qt.Key(event.key()))
        if step and self._matches:
            self.proposals.setCurrentRow(min(max(self.proposals.currentRow() + step, 0), len(self._matches) - 1))
        elif step and self.text():
            self.update_suggestions()
        elif event.key() == Qt.Key.Key_Escape and self._matches:
            self._close_popup()
        else:
            super().keyPressEvent(event)


def _list_near_matches(
    payers: Sequence[PayerRow], words: Sequence[str], similar_names: Container[str]
) -> list[PayerRow]:
    """List the payers whose name is similar to the text, or whose details hold the words that their name lacks."""
    return [
        payer
        for payer in payers
        if payer.name in similar_names or all(word in payer.search_key or word in payer.details for word in words)
    ]
