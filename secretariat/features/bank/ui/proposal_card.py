"""Show one proposal for a bank line, with its shares and clues."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import join_details
from secretariat.features.bank.rules.proposals import (
    BankLineShare,
    BankMatchProposal,
    MatchKind,
)
from secretariat.features.bank.text.amounts import format_bank_amount
from secretariat.features.bank.text.matches import (
    format_match_clue,
    format_share_labels,
    format_share_title,
)
from secretariat.features.bank.ui.statement_line_columns import get_confidence_pill
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    Pill,
    ThemedIcon,
    column,
    fill_layout,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel

_VERDICT_ICONS = {"for": ("check", "ok_fill"), "open": ("minus", "warn_fill"), "against": ("x", "text2")}


def build_share_row(share: BankLineShare, currency: str) -> QWidget:
    """Build a widget showing a share's beneficiary, its amount and the remaining balance of its due."""
    name, detail = format_share_labels(share)
    tag = share.number if share.receivable_id and not share.is_due_refund else detail
    text = join_details(name, detail if share.label and tag != detail else "")

    layout = row(spacing=10)
    if tag:
        layout.addWidget(Pill(tag))
    fill_layout(layout, (ElidedLabel(text), 1), label(format_bank_amount(share.amount, currency), "strong"))
    if share.left is not None:
        left_text = _("{amount} left", amount=format_bank_amount(abs(share.left), currency))
        layout.addWidget(label(left_text, "small", tone="warn" if share.left else "ok"))
    return wrap_layout(layout)


class ProposalCard(CardPanel):
    """Show a proposal, with ``buttons`` if selected, else with its shortcut key. A click emits ``chosen``."""

    chosen = Signal()

    def __init__(self, proposal: BankMatchProposal, currency: str, rank: int, buttons: QWidget | None) -> None:
        super().__init__(margins=(16, 12, 16, 12))
        self.setProperty("chosen", buttons is not None)
        self.setProperty("is_needed", buttons is not None)  # notices must not cover the clues

        self.title = ElidedLabel(_format_title(proposal.shares), "strong")
        head = row((self.title, 1))
        if buttons is None:
            head.addWidget(KeyCap(str(rank)))
        head.addWidget(Pill(*get_confidence_pill(proposal)))

        body = column(head, spacing=4)
        for share in proposal.shares:
            body.addWidget(build_share_row(share, currency))

        clues = column(spacing=4)
        for clue in proposal.clues:
            topic_label = label(_(clue.about.label), "small")
            topic_label.setMinimumWidth(theme.current().px(64))
            clue_label = ElidedLabel(format_match_clue(clue, currency), "small")
            clues.addLayout(row(ThemedIcon(*_VERDICT_ICONS[clue.verdict], 14), topic_label, (clue_label, 1)))

        foot = row((clues, 1))
        if buttons is None:
            self.setCursor(Qt.CursorShape.PointingHandCursor)
        else:
            fill_layout(foot, (buttons, Qt.AlignmentFlag.AlignBottom))
        body.addLayout(foot)
        self.add(body)

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        self.chosen.emit()


def _format_title(shares: Sequence[BankLineShare]) -> str:
    first = shares[0]
    members = {share.party_id for share in shares if share.party_id}
    if len(members) > 1 and not any(share.label for share in shares):
        return ngettext("Payment for {count} member", "One payment for {count} members", len(members))
    if first.kind is MatchKind.BOUNCE:
        return _("The payment from {name} bounced", name=first.name)
    if first.is_due_refund:
        return _("Refund {name}", name=first.name)
    if first.kind in (MatchKind.REFUND, MatchKind.CREDIT) and first.transaction_id is None:
        return _("Refund to {name}", name=first.name)
    if all(share.transaction_id for share in shares):
        return _("Already entered (no duplicate will be created)")
    return " + ".join(dict.fromkeys(map(format_share_title, shares)))
