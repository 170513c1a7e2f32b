"""One thing that a line may be: how sure, for whom, and why."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QMouseEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QWidget

from secretariat.bank.phrases import amount_text, clue_text, share_texts
from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.rules.proposals import Proposal, Share, gathered
from secretariat.base.i18n import _, ngettext
from secretariat.ui import theme
from secretariat.ui.bank.lines import degree
from secretariat.ui.widgets.basics import KeyCap, Picture, Pill, boxed, column, label, row
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Card

_VERDICTS = {"for": ("check", "ok_fill"), "open": ("minus", "warn_fill"), "against": ("x", "text2")}
_RING = 48


class _Ring(QWidget):
    """A score out of 100; the pill beside it says the same in a word."""

    def __init__(self, score: int, tone: str) -> None:
        super().__init__()
        self._score, self._tone = score, tone
        self.setFixedSize(_RING, _RING)

    def paintEvent(self, event: QPaintEvent) -> None:
        look, painter, box = theme.current(), QPainter(self), QRectF(self.rect()).adjusted(3, 3, -3, -3)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        for token, share in (("border", 100), (f"{self._tone}_fill", self._score)):
            painter.setPen(QPen(look.color(token), 4, Qt.PenStyle.SolidLine, Qt.PenCapStyle.RoundCap))
            painter.drawArc(box, 90 * 16, -share * 360 * 16 // 100)
        painter.setPen(look.color("text"))
        painter.setFont(look.font("body", 600))
        painter.drawText(box, Qt.AlignmentFlag.AlignCenter, str(self._score))
        painter.end()


def share_line(share: Share, currency: str) -> QWidget:
    """Whom a share is for, how much, and what is left of the due then."""
    name, noted = share_texts(share)
    left = (
        []
        if share.left is None
        else [
            label(
                _("{amount} left", amount=amount_text(share.left, currency)),
                "small",
                tone="warn" if share.left else "ok",
            )
        ]
    )
    return boxed(
        row(
            Pill(share.number if share.due_id else noted),
            (ElidedLabel(name), 1),
            label(amount_text(share.amount, currency), "strong"),
            *left,
            spacing=10,
        )
    )


class ProposalCard(Card):
    """The one that is chosen has the ``buttons``; another one has its key, and is ``chosen`` by a click."""

    chosen = Signal()

    def __init__(self, proposal: Proposal, currency: str, rank: int, buttons: QWidget | None) -> None:
        super().__init__(margins=(16, 12, 16, 12))
        self.setProperty("chosen", buttons is not None)
        self.setProperty("is_needed", buttons is not None)  # no notice covers its reasons
        state = degree(proposal)
        self.title = ElidedLabel(_title(proposal.shares), "strong")
        key = [KeyCap(str(rank))] if buttons is None else []
        body = column(row((self.title, 1), *key, Pill(*state)), spacing=4)
        for share in gathered(proposal.shares):
            body.addWidget(share_line(share, currency))
        clues = column(spacing=4)
        for clue in proposal.clues:
            about = label(_(clue.about.label), "small")
            about.setMinimumWidth(theme.current().px(64))
            said = ElidedLabel(clue_text(clue, currency), "small")
            clues.addLayout(row(Picture(*_VERDICTS[clue.verdict], 14), about, (said, 1)))
        body.addLayout(row((clues, 1), *([] if buttons is None else [(buttons, Qt.AlignmentFlag.AlignBottom)])))
        if buttons is None:
            self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.add(row((_Ring(proposal.score, state[1]), Qt.AlignmentFlag.AlignTop), (body, 1), spacing=16))

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        self.chosen.emit()


def _title(shares: Sequence[Share]) -> str:
    first, members = shares[0], {each.party_id for each in shares if each.party_id}
    if len(members) > 1:
        return ngettext("Paid for {count} member", "Paid at once for {count} members", len(members))
    if first.kind is MatchKind.BOUNCE:
        return _("The payment of {name} came back", name=first.name)
    if first.kind in (MatchKind.REFUND, MatchKind.CREDIT) and first.refund_id is None:
        return _("Refund to {name}", name=first.name)
    if first.payment_id or first.refund_id:
        return _("Typed already: nothing is recorded twice")
    return " + ".join(dict.fromkeys(share_texts(each)[0] for each in shares))
