"""The amounts of one category: a flat one, or brackets of headcount, corrected where they are typed."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from PySide6.QtCore import QRegularExpression, Qt, Signal
from PySide6.QtGui import QRegularExpressionValidator
from PySide6.QtWidgets import QLabel, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.base.money import Currency
from secretariat.dues.phrases.scales import change_text, members_text
from secretariat.dues.rows.scales import CategoryChoice
from secretariat.dues.rules.forecast import Effect
from secretariat.dues.rules.scales import BadBracket, BadStart, ScaleLineRow
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import boxed, button, column, icon_button, label, named, row
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.values import MoneyEdit, TypedOver

LEAD_WIDTH, AMOUNT_WIDTH = 256, 112


class Consequence(QWidget):
    """At the right of an amount: how many members it is for, and what it changes. It keeps its room while empty."""

    def __init__(self) -> None:
        super().__init__()
        self.count, self.change = label("", "small"), label("", "strong")
        self.change.setMinimumWidth(96)
        self.change.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.setLayout(row(self.count, self.change))

    def say(self, count: str, change: str, *, is_nil: bool = False) -> None:
        self.count.setText(count)
        self.change.setText(change)
        set_prop(self.change, role="small" if is_nil else "strong")


class BracketRow(QWidget):
    """One bracket: from, to (empty: no upper bound), amount; and what is wrong with it."""

    edited = Signal()
    ended_at = Signal(int)
    remove_asked = Signal()

    def __init__(self, line: ScaleLineRow | None, currency: Currency, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.from_edit = _number(_("From how many employees"), line.from_headcount if line else 0)
        self.to_edit = _number(_("To how many employees"), line.to_headcount if line else None)
        self.to_edit.setPlaceholderText(_("and more"))
        self.amount = named(
            MoneyEdit(line.amount if line else None, currency=currency), _("Amount of the dues"), width=AMOUNT_WIDTH
        )
        self.wrong: TypedOver = self.amount
        self.remove = icon_button("x", _("Remove this bracket"), on=self.remove_asked.emit)
        self.message: QLabel = label("", "small", tone="bad", wrap=True)
        self.message.hide()
        self._bounds = boxed(
            row(
                label(pgettext("bracket", "from"), "small"),
                self.from_edit,
                label(pgettext("bracket", "to"), "small"),
                self.to_edit,
                label(_("employees:"), "small"),
                None,
            )
        )
        self._all = ElidedLabel(_("the same for all:"), "small")
        for each in (self._all, self._bounds):
            each.setFixedWidth(LEAD_WIDTH)
        self.split = icon_button("plus", _("Add a bracket"))
        self.consequence = Consequence()
        buttons = row(self.remove, self.split, spacing=0)
        cells = row(self._all, self._bounds, self.amount, buttons, None, self.consequence)
        self.setLayout(column(cells, self.message, spacing=2))
        self.to_edit.textEdited.connect(lambda text: self.ended_at.emit(int(text)) if text else None)
        for edit in (self.from_edit, self.to_edit, self.amount):
            edit.textEdited.connect(lambda _text: self.edited.emit())
        self.amount.editingFinished.connect(lambda: self.edited.emit() if self.is_left_unread else None)

    @property
    def is_left_unread(self) -> bool:
        """Whether the keyboard has left an amount that is not understood."""
        return bool(self.amount.text().strip()) and self.amount.value() is None and not self.amount.hasFocus()

    def line(self, category: CategoryChoice) -> ScaleLineRow:
        """The bracket as typed; an amount that is missing counts as −1, which is refused beside it."""
        amount = self.amount.value()
        return ScaleLineRow(
            category_id=category.id,
            category=category.name,
            from_headcount=int(self.from_edit.text() or 0),
            to_headcount=int(self.to_edit.text()) if self.to_edit.text() else None,
            amount=Decimal(-1) if amount is None else amount,
        )

    def amount_fault(self) -> Refusal | None:
        """What is wrong with the amount by itself."""
        try:
            return None if self.amount.checked_value() is not None else Refusal(N_("Type an amount: 0 for no dues."))
        except Refusal as refusal:
            return refusal

    def say(self, fault: Refusal | None) -> None:
        """Show what is wrong, and in which box, or nothing."""
        self.message.setText(str(fault or ""))
        self.message.setVisible(fault is not None)
        is_bound, is_start = isinstance(fault, BadBracket), isinstance(fault, BadStart)
        self.wrong = self.from_edit if is_start else self.to_edit if is_bound else self.amount
        for edit in (self.from_edit, self.to_edit, self.amount):
            set_prop(edit, state="error" if fault is not None and edit is self.wrong else "")

    def set_flat(self, is_flat: bool, title: str = "") -> None:
        """The only bracket of a category from 0 on is one amount for all; with its ``title``, it is the whole card."""
        self._all.setText(title or _("the same for all:"))
        set_prop(self._all, role="strong" if title else "small")
        self.split.setVisible(bool(title) and not self.amount.isReadOnly())
        self._all.setVisible(is_flat)
        self._bounds.setVisible(not is_flat)

    def set_read_only(self, is_read_only: bool) -> None:
        for edit in (self.from_edit, self.to_edit, self.amount):
            set_prop(edit, readOnly=is_read_only)  # before setReadOnly, after which nothing is left to restyle
            edit.setReadOnly(is_read_only)
        self.remove.setVisible(not is_read_only)


class CategoryCard(Card):
    """The amounts of one category. ``changed`` at each change by the user.

    One amount for all takes one line where the card ``is_brief``.
    """

    changed = Signal()

    def __init__(
        self,
        category: CategoryChoice,
        lines: tuple[ScaleLineRow, ...],
        currency: Currency,
        *,
        is_read_only: bool,
        is_brief: bool = False,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(margins=(16, 9, 16, 9), spacing=6, parent=parent)
        self.category, self._currency, self._is_brief = category, currency, is_brief
        self.rows: list[BracketRow] = []
        members = ngettext("{count} active member", "{count} active members", category.member_count)
        self.add_bracket = button(_("Add a bracket"), "link", icon="plus", on=self.add_row, compact=True)
        self._head = boxed(row(label(category.name, "strong"), label(members, "small"), None, self.add_bracket))
        self._box = column(spacing=4)
        self.add(self._head, self._box)
        self._hint = label("", "small", wrap=True)
        self.add(self._hint)
        self._is_read_only = is_read_only
        self.add_bracket.setVisible(not is_read_only)
        for line in lines:
            self._insert(BracketRow(line, currency))
        self._say_hint()

    def add_row(self) -> None:
        """Add a bracket above the last one, which gets an upper bound."""
        start = 0
        if self.rows:
            last = self.rows[-1]
            if not last.to_edit.text():
                last.to_edit.setText(str(int(last.from_edit.text() or 0) + 9))
            start = int(last.to_edit.text()) + 1
        made = BracketRow(None, self._currency)
        made.from_edit.setText(str(start))
        self._insert(made)
        made.amount.setFocus()
        self._say_hint()
        self.changed.emit()

    def lines(self) -> tuple[ScaleLineRow, ...]:
        return tuple(each.line(self.category) for each in self.rows)

    def show_effects(self, effects: Sequence[Effect] | None, *, is_compared: bool) -> None:
        """Say beside each amount whom it is for, and what it changes where there is a scale before; or nothing."""
        for at, each in enumerate(self.rows):
            if self.category.is_honorary:
                each.consequence.say(members_text(self.category.member_count), _("exempt"), is_nil=True)
            elif effects is None:
                each.consequence.say("", "")
            else:
                effect, is_told = effects[at], is_compared and each.line(self.category).amount >= 0
                change = change_text(effect.change, self._currency.code) if is_told and effect.count else ""
                each.consequence.say(members_text(effect.count), change, is_nil=not effect.change)

    def _insert(self, made: BracketRow) -> None:
        made.split.clicked.connect(self.add_row)
        made.set_read_only(self._is_read_only)
        made.edited.connect(self.changed)
        made.ended_at.connect(lambda count: self._begin_after(made, count))
        made.remove_asked.connect(lambda: self._remove(made))
        self.rows.append(made)
        self._box.addWidget(made)

    def _begin_after(self, before: BracketRow, count: int) -> None:
        for following in self.rows[self.rows.index(before) + 1 :][:1]:
            following.from_edit.setText(str(count + 1))

    def _remove(self, gone: BracketRow) -> None:
        at = self.rows.index(gone)
        was_last = at == len(self.rows) - 1
        self.rows.remove(gone)
        self._box.removeWidget(gone)
        gone.hide()
        gone.deleteLater()
        # The others still cover everybody: the neighbour takes the bracket over.
        if was_last and self.rows:
            self.rows[-1].to_edit.clear()
        elif self.rows:
            self.rows[at].from_edit.setText(gone.from_edit.text())
        self._say_hint()
        self.changed.emit()

    def _say_hint(self) -> None:
        said = ""
        is_flat = len(self.rows) == 1 and self.lines()[0].is_flat
        for each in self.rows:
            each.set_flat(is_flat, self.category.name if is_flat and self._is_brief else "")
        self._head.setVisible(not (is_flat and self._is_brief))
        if not self.rows:
            said = (
                _("Exempt: its members are not called and are never late.")
                if self.category.is_honorary
                else _("No amount: the members of this category cannot be called.")
            )
        self._hint.setText(said)
        self._hint.setVisible(bool(said))


def _number(name: str, value: int | None) -> TypedOver:
    made = TypedOver("" if value is None else str(value))
    made.setValidator(QRegularExpressionValidator(QRegularExpression("[0-9]{0,7}"), made))
    made.setFixedWidth(70)
    made.setAccessibleName(name)
    return made
