"""« Répartir autrement »: parts of a line, each for a member or under a heading, until nothing is left."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.bank.rows import MatchRow
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.proposals import Share, classed
from secretariat.base.errors import Refusal
from secretariat.base.formats import money
from secretariat.base.i18n import N_, _
from secretariat.base.money import Currency
from secretariat.dues.rows import PayerRow
from secretariat.ui import theme
from secretariat.ui.dues.payer import PayerEdit
from secretariat.ui.widgets.basics import KeyCap, button, column, icon_button, label, named, named_line, row, set_shown
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.recording import records
from secretariat.ui.widgets.tabbing import set_tab_order
from secretariat.ui.widgets.values import MoneyEdit


class _Part(QWidget):
    """One part; amounts are typed without the sign of their line."""

    def __init__(self, share: Share, payers: Sequence[PayerRow], currency: Currency, sign: int) -> None:
        super().__init__()
        self._first, self._sign = share, sign
        options: list[tuple[Heading | None, str]] = [(None, _("Payment of dues"))] if sign > 0 else []
        options += ((each, _(each.label)) for each in Heading if each.fits(Decimal(sign)) or each is share.heading)
        self.kind = named(ComboField(options), _("What it is"), width=170)
        self.kind.set_value(share.heading or (None if sign > 0 else Heading.OTHER))
        self.member, self.words = named(PayerEdit(), _("Member")), named_line(_("In a few words"))
        self.member.set_payers(payers)
        self.member.set_value(share.party_id)
        self.words.setText(share.label)
        self.amount = named(MoneyEdit(abs(share.amount) or None, currency=currency), _("Amount"), width=120)
        self.remove = icon_button("x", _("Remove this part"))
        self.setLayout(row(self.kind, (self.member, 1), (self.words, 1), self.amount, self.remove))
        self.kind.currentIndexChanged.connect(lambda _at: self._follow())
        self._follow()

    def _follow(self) -> None:
        self.member.setVisible(self.kind.value() is None)
        self.words.setVisible(self.kind.value() is not None)

    def share(self) -> Share | None:
        """Nothing where no amount is typed. Raises the refusal of a field, which gets the cursor."""
        field: QWidget = self.amount
        try:
            if not (amount := self.amount.checked_value()):
                return None
            if (heading := self.kind.value()) is not None:
                place_id = self._first.registration_id if heading is Heading.EVENT else None
                return classed(amount * self._sign, heading, self.words.text())._replace(registration_id=place_id)
            field = self.member
            if (party_id := self.member.checked_value()) is None:
                raise Refusal(N_("Choose who pays."))
        except Refusal:
            field.setFocus()
            raise
        if party_id == self._first.party_id and amount <= self._first.amount:
            return self._first._replace(amount=amount)
        return Share(MatchKind.PAYMENT, amount, party_id, name=self.member.text().partition(" · ")[0])


class SharingCard(Card):
    """Begins with the shares of a proposal. ``asked`` gives shares; the service says whether they fit."""

    asked = Signal(object)
    closed = Signal()

    def __init__(self, line: MatchRow, shares: Sequence[Share], payers: Sequence[PayerRow], currency: Currency) -> None:
        super().__init__(_("Share otherwise"), spacing=8)
        self.setProperty("chosen", True)
        self._payers, self._currency = payers, currency
        self._whole, self._sign = abs(line.line.amount), 1 if line.line.amount > 0 else -1
        self.parts: list[_Part] = []
        self._rows, self.rest, self.problem = column(spacing=6), label("", "strong"), ResultStrip("bad")
        self.more = button(_("Add a part"), "link", icon="plus", on=self._add_rest)
        self.save = button(_("Match"), "primary", icon="link", on=self._ask)
        self._leave = button(_("Cancel"), on=self.closed.emit)
        self.add(
            self._rows,
            row(self.more, None, self.rest),
            self.problem,
            row(self.save, KeyCap("Ctrl+Return"), None, self._leave),
        )
        kept = [each for each in shares if each.party_id or each.heading]
        for share in kept or [Share(MatchKind.PAYMENT, self._whole)]:
            self._add(share)

    def take_focus(self) -> None:
        """The first thing to type."""
        first = self.parts[0]
        (first.member if first.kind.value() is None and first.member.value() is None else first.amount).setFocus()

    def _left(self) -> Decimal:
        return self._whole - sum((part.amount.value() or 0 for part in self.parts), Decimal(0))

    def _add(self, share: Share) -> None:
        part = _Part(share, self._payers, self._currency, self._sign)
        self.parts.append(part)
        self._rows.addWidget(part)
        set_shown(part, True)
        part.amount.value_changed.connect(lambda _amount: self._say_rest())
        part.remove.clicked.connect(lambda: self._remove(part))
        order = [each for one in self.parts for each in (one.kind, one.member, one.words, one.amount, one.remove)]
        set_tab_order(self, (*order, self.more, self.save, self._leave))
        self._say_rest()

    def _add_rest(self) -> None:
        self._add(Share(MatchKind.PAYMENT, max(self._left(), Decimal(0))))
        self.parts[-1].kind.setFocus()

    def _remove(self, part: _Part) -> None:
        self.more.setFocus()
        self.parts.remove(part)
        part.hide()
        part.deleteLater()
        self._say_rest()

    def _say_rest(self) -> None:
        self.rest.setText(_("Left to share: {amount}", amount=money(self._left(), self._currency)))
        theme.set_prop(self.rest, tone="warn" if self._left() else "ok")
        self.problem.set_result("bad", "")

    def _ask(self) -> None:
        try:
            self.asked.emit(tuple(filter(None, (part.share() for part in self.parts))))
        except Refusal as refusal:
            self.problem.set_result("bad", str(refusal))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Entrée goes on: to the next field, to a part for what is left, and records when nothing is."""
        focus = self.focusWidget()
        if event.key() == Qt.Key.Key_Escape:
            self.closed.emit()
        elif records(event):
            self.save.click()
        elif event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter) or event.isAutoRepeat():
            return
        elif focus in (self.more, self.save, self._leave):
            focus.click()
        elif self.parts and focus is self.parts[-1].amount:
            (self.more if self._left() > 0 else self.save).click()
        elif later := [after for part, after in zip(self.parts, self.parts[1:], strict=False) if focus is part.amount]:
            later[0].kind.setFocus()
        else:
            self.focusNextChild()
