"""Show one match proposal with its score, shares and clues."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QRectF, Qt, Signal
from PySide6.QtGui import QMouseEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.features.accounting.rules.bank_lines import MatchKind
from secretariat.features.bank.rules.match_proposal_types import BankLineShare, BankMatchProposal, merge_ticket_shares
from secretariat.features.bank.text import format_bank_amount, format_match_clue, format_share_labels
from secretariat.features.bank.ui.statement_line_columns import get_confidence_pill
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import KeyCap, Pill, ThemedIcon, column, label, row, wrap_layout
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel

_VERDICT_ICONS = {"for": ("check", "ok_fill"), "open": ("minus", "warn_fill"), "against": ("x", "text2")}
_RING_SIZE = 48


class _ScoreRing(QWidget):
    """Draw a score out of 100 as a ring; the adjacent pill gives the same information as text."""

    def __init__(self, score: int, tone: str) -> None:
        super().__init__()
        self._score, self._tone = score, tone
        self.setFixedSize(_RING_SIZE, _RING_SIZE)

    def paintEvent(self, event: QPaintEvent) -> None:
        current_theme, painter, box = theme.current(), QPainter(self), QRectF(self.rect()).adjusted(3, 3, -3, -3)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        for token, percent in (("border", 100), (f"{self._tone}_fill", self._score)):
            painter.setPen(QPen(current_theme.color(token), 4, Qt.PenStyle.SolidLine, Qt.PenCapStyle.RoundCap))
            painter.drawArc(box, 90 * 16, -percent * 360 * 16 // 100)
        painter.setPen(current_theme.color("text"))
        painter.setFont(current_theme.font("body", 600))
        painter.drawText(box, Qt.AlignmentFlag.AlignCenter, str(self._score))
        painter.end()


def build_share_row(share: BankLineShare, currency: str) -> QWidget:
    """Build a widget showing a share's beneficiary, its amount and the remaining balance of its due."""
    name, noted = format_share_labels(share)
    left = (
        []
        if share.left is None
        else [
            label(
                _("{amount} left", amount=format_bank_amount(share.left, currency)),
                "small",
                tone="warn" if share.left else "ok",
            )
        ]
    )
    return wrap_layout(
        row(
            Pill(share.number if share.due_id else noted),
            (ElidedLabel(name), 1),
            label(format_bank_amount(share.amount, currency), "strong"),
            *left,
            spacing=10,
        )
    )


class ProposalCard(CardPanel):
    """Show a proposal, with ``buttons`` if selected, else with its shortcut key. A click emits ``chosen``."""

    chosen = Signal()

    def __init__(self, proposal: BankMatchProposal, currency: str, rank: int, buttons: QWidget | None) -> None:
        super().__init__(margins=(16, 12, 16, 12))
        self.setProperty("chosen", buttons is not None)
        self.setProperty("is_needed", buttons is not None)  # notices must not cover the clues
        state = get_confidence_pill(proposal)
        self.title = ElidedLabel(_format_title(proposal.shares), "strong")
        key = [KeyCap(str(rank))] if buttons is None else []
        body = column(row((self.title, 1), *key, Pill(*state)), spacing=4)
        for share in merge_ticket_shares(proposal.shares):
            body.addWidget(build_share_row(share, currency))
        clues = column(spacing=4)
        for clue in proposal.clues:
            topic_label = label(_(clue.about.label), "small")
            topic_label.setMinimumWidth(theme.current().px(64))
            clue_label = ElidedLabel(format_match_clue(clue, currency), "small")
            clues.addLayout(row(ThemedIcon(*_VERDICT_ICONS[clue.verdict], 14), topic_label, (clue_label, 1)))
        body.addLayout(row((clues, 1), *([] if buttons is None else [(buttons, Qt.AlignmentFlag.AlignBottom)])))
        if buttons is None:
            self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.add(row((_ScoreRing(proposal.score, state[1]), Qt.AlignmentFlag.AlignTop), (body, 1), spacing=16))

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        self.chosen.emit()


def _format_title(shares: Sequence[BankLineShare]) -> str:
    first, members = shares[0], {share.party_id for share in shares if share.party_id}
    if len(members) > 1:
        return ngettext("Paid for {count} member", "Paid at once for {count} members", len(members))
    if first.kind is MatchKind.BOUNCE:
        return _("The payment of {name} came back", name=first.name)
    if first.kind in (MatchKind.REFUND, MatchKind.CREDIT) and first.refund_id is None:
        return _("Refund to {name}", name=first.name)
    if first.payment_id or first.refund_id:
        return _("Typed already: nothing is recorded twice")
    return " + ".join(dict.fromkeys(format_share_labels(share)[0] for share in shares))
