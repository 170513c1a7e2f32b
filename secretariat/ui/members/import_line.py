"""One line of an import beside the list: who it may be, as cards that a key chooses, and what it gives."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtWidgets import QPushButton, QSizePolicy, QWidget

from secretariat.base.i18n import _
from secretariat.members.transfer.rows import Choice, ImportLine, LineStatus
from secretariat.ui.widgets.basics import Avatar, KeyCap, Picture, boxed, clear, column, label, row
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Panel

_SIGNS = 4


class Offer(NamedTuple):
    """What may be done with a line; ``signs`` speak for it or against it."""

    choice: Choice
    title: str
    detail: str = ""
    signs: Sequence[tuple[bool, str]] = ()


def offers_of(line: ImportLine) -> Iterator[Offer]:
    """What may be done with a line, the likeliest first; the keys 1, 2 and 3 follow this order."""
    twin, left = line.twin, Offer(Choice.SKIP, _("Leave this line out"))
    if twin is not None and twin.party_id is not None:
        said = (_("No. {number}", number=twin.number) if twin.number else "", twin.place)
        signs = sorted(twin.signs, key=lambda each: each[0])[:_SIGNS]  # what differs is looked at first
        yield Offer(Choice.MERGE, twin.name, " · ".join(filter(None, said)), signs)
        yield from (Offer(Choice.CREATE, _("Somebody else"), _("A new member is made")), left)
    elif twin is not None:
        yield from (left, Offer(Choice.CREATE, _("Somebody else"), _("A new member is made")))
    elif line.may_be_member:
        yield Offer(Choice.CREATE, _("It is a member"), _("A new member is made"))
    elif line.is_held:
        yield Offer(Choice.CREATE, _("Keep what was typed"))
        yield from (Offer(Choice.MERGE, _("Take what the list says")), left)
    elif line.is_written or line.choice is Choice.SKIP:
        yield from (Offer(Choice.CREATE, _("Import this line")), left)


class ChoiceCard(QPushButton):
    """One thing that may be done with a line, with its key."""

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("kind", "card")
        self.setCheckable(True)
        self.setAutoDefault(False)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._content = column(spacing=4, margins=(12, 8, 12, 8))
        self.setLayout(self._content)

    def show_offer(self, offer: Offer, key: int, *, is_member: bool) -> None:
        """Say what it does; a member is shown by its initials."""
        clear(self._content)
        said = [ElidedLabel(text, role) for text, role in ((offer.title, "strong"), (offer.detail, "small")) if text]
        initials = [Avatar(offer.title, 32, square=True)] if is_member else []
        parts = [boxed(row(*initials, (column(*said, spacing=0), 1), KeyCap(str(key)), spacing=10))]
        for is_same, text in offer.signs:
            sign = Picture("check", "ok", 14) if is_same else Picture("alert", "warn", 14)
            parts.append(boxed(row(sign, (ElidedLabel(text, "small"), 1))))
        for part in parts:
            part.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
            self._content.addWidget(part)
            part.show()
        self.setAccessibleName(f"{key} · {offer.title}")
        self.setAccessibleDescription(", ".join((offer.detail, *(text for _is_same, text in offer.signs))))
        self.updateGeometry()

    def sizeHint(self) -> QSize:
        return self._content.sizeHint()  # Qt measures a button by its text, and this one has none

    def minimumSizeHint(self) -> QSize:
        return QSize(0, self.sizeHint().height())

    def nextCheckState(self) -> None:
        """A click chooses; what is chosen is told by the line."""


class LinePanel(Panel):
    """One line: why it is refused or doubtful, what it gives field by field, what was read otherwise than written."""

    chosen = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__("surface", margins=(4, 0, 4, 0), spacing=8, parent=parent)
        self.name = label("", "sub", wrap=True)
        self.place = label("", "small", wrap=True)
        self.reason = ResultStrip("bad")
        self.cards = [ChoiceCard() for _choice in Choice]
        self.offers: list[Choice] = []
        for at, card in enumerate(self.cards):
            card.clicked.connect(lambda _checked=False, at=at: self.chosen.emit(self.offers[at]))
        self._texts = Panel("soft", margins=(14, 10, 14, 12), spacing=8)
        self._list = self._texts.content
        for said in (self.name, self.place):
            said.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        self.add(self.name, self.place, self.reason, *self.cards, self._texts, None)
        self.show_line(None)

    def card(self, choice: Choice) -> ChoiceCard | None:
        """The card of a choice, if the line shown offers it."""
        return self.cards[self.offers.index(choice)] if choice in self.offers else None

    def show_line(self, line: ImportLine | None) -> None:
        """Show another line, or that there is none."""
        clear(self._list)
        name = _("Choose a line") if line is None else line.name or _("Line {line}", line=line.line)
        self.name.setText(_("Who is {name}?", name=name) if line is not None and line.is_asked else name)
        is_refused = line is not None and line.status is LineStatus.REFUSED
        said = () if line is None else line.reasons if line.twin is not None else (line.place,)
        self.place.setText(" ".join(said))
        self.place.setVisible(bool(self.place.text()))
        reasons = " ".join(line.reasons) if line is not None and is_refused else ""
        self.reason.set_result("neutral" if line is not None and line.done else "bad", reasons)
        self._show_offers(line)
        for text in line.warnings if line is not None else ():
            self._add(_("To look at"), text)
        for each in line.differences if line is not None else ():
            before = _("before: {value}", value=each.before) if each.before else ""
            self._add(each.label, each.after or "—", before)
        self._texts.setVisible(self._list.count() > 0)

    def _show_offers(self, line: ImportLine | None) -> None:
        offers = list(offers_of(line)) if line is not None else []
        self.offers = [each.choice for each in offers]
        for key, (card, offer) in enumerate(zip(self.cards, offers, strict=False), start=1):
            assert line is not None
            card.show_offer(offer, key, is_member=offer.choice is Choice.MERGE and line.twin is not None)
            card.setChecked(line.choice is offer.choice and not line.is_asked and not line.may_be_member)
        for at, card in enumerate(self.cards):
            card.setVisible(at < len(offers))

    def _add(self, title: str, text: str, below: str = "") -> None:
        texts = ((title, "caption"), (text, ""), (below, "small"))
        said = [label(words, role, wrap=True) for words, role in texts if words]
        self._list.addWidget(boxed(column(*said, spacing=2)))
