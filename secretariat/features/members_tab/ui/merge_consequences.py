"""Show the consequences of a merge or of its separation."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QRadioButton, QSizePolicy, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.merge.rows import DuplicateDues, MergeEffect, MergePreview, RecordCard
from secretariat.ui import theme
from secretariat.ui.design_tokens import LabelRole
from secretariat.ui.widgets.basic_controls import ThemedIcon, button, column, label, row
from secretariat.ui.widgets.layout_containers import Panel

_MAX_ROWS = 30
_NAME_WIDTH = 140
_INDENT = 26  # the width of a radio button
_TOP = Qt.AlignmentFlag.AlignTop


def build_wrapped_label(text: str, role: LabelRole) -> QLabel:
    """Build a word-wrapped label that is only as tall as its text needs."""
    widget = label(text, role, wrap=True)
    widget.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
    widget.setWordWrap(True)
    return widget


def _format_affected_rows(rows: Sequence[str]) -> str:
    lines = list(rows[:_MAX_ROWS])
    if len(rows) > _MAX_ROWS:
        lines.append(ngettext("and {count} more", "and {count} more", len(rows) - _MAX_ROWS))
    return "\n".join(lines)


class ConsequenceLine(QWidget):
    """Show one consequence, with an expandable list of the affected rows."""

    def __init__(self, consequence: MergeEffect) -> None:
        super().__init__()
        texts = [build_wrapped_label(consequence.title, "medium")]
        if consequence.detail:
            texts.append(build_wrapped_label(consequence.detail, "small"))
        labels = column(*texts, spacing=0)
        line = row(
            (ThemedIcon(consequence.icon, "warn" if consequence.icon == "alert" else "text2"), _TOP),
            (labels, 1),
            spacing=10,
        )
        self.setLayout(line)

        if consequence.rows:
            self.rows = build_wrapped_label(_format_affected_rows(consequence.rows), "small")
            self.rows.setContentsMargins(0, 4, 0, 0)
            self.rows.hide()
            labels.addWidget(self.rows)
            self.unfold = button(_("See"), "link", compact=True, on=self._toggle_rows)
            self.unfold.setAccessibleDescription(consequence.title)
            line.addWidget(self.unfold, 0, _TOP)

    def _toggle_rows(self) -> None:
        self.rows.setVisible(self.rows.isHidden())
        self.unfold.setText(_("See") if self.rows.isHidden() else _("Hide"))


class DuplicateDueBox(Panel):
    """Ask which of two dues of the same year to keep, and explain what happens to the other.

    ``is_chosen`` becomes true once the user chooses. Until then the default depends on the kept record.
    """

    def __init__(self, duplicate: DuplicateDues, comparison: MergePreview, chosen: Collection[int]) -> None:
        super().__init__("soft", margins=(12, 10, 12, 10), spacing=6)
        self._duplicate = duplicate
        self._currency = comparison.currency
        self.is_chosen = any(due.id in chosen for due in duplicate.calls)

        one, other = (format_money(due.amount, comparison.currency) for due in duplicate.calls)
        if one == other:
            title = _("Two dues requests of {amount} for {year}", amount=one, year=duplicate.year)
        else:
            title = _("Two dues requests for {year}: {one} and {other}", one=one, other=other, year=duplicate.year)
        self.add(row((ThemedIcon("alert", "warn"), _TOP), (build_wrapped_label(title, "strong"), 1)))

        self.choices: dict[int, QRadioButton] = {}
        kept_due, _other_due = duplicate.pick_due_to_keep(chosen)
        cards = (comparison.kept, comparison.absorbed)
        for due, amount, card in zip(duplicate.calls, (one, other), cards, strict=True):
            self.choices[due.id] = self._add_choice(card, amount, due.reference, is_checked=due is kept_due)

        self.explanation = build_wrapped_label("", "small")
        self.add(self.explanation)
        for choice in self.choices.values():
            choice.clicked.connect(self._on_chosen)
            choice.toggled.connect(self._on_toggled)  # for the arrow keys
        self._update_explanation()

    def _add_choice(self, card: RecordCard, amount: str, reference: str, *, is_checked: bool) -> QRadioButton:
        """Add the radio button of one record's due, with the record's number and the due's reference under it."""
        name = self.fontMetrics().elidedText(card.name, Qt.TextElideMode.ElideMiddle, theme.current().px(_NAME_WIDTH))
        number = _("No. {number}", number=card.number) if card.number else ""
        caption = join_details(number, reference)

        choice = QRadioButton(f"{amount} · {name}".replace("&", "&&"), self)
        choice.setAccessibleName(f"{amount} · {card.name} · {caption}")
        choice.setChecked(is_checked)

        below = label(caption, "small")
        below.setIndent(theme.current().px(_INDENT))
        self.add(column(choice, below, spacing=0))
        return choice

    @property
    def kept_due_id(self) -> int:
        """Return the id of the due selected to be kept."""
        return next(id_ for id_, radio in self.choices.items() if radio.isChecked())

    def _on_toggled(self, is_checked: bool) -> None:
        if is_checked:
            self._on_chosen()

    def _on_chosen(self) -> None:
        self.is_chosen = True
        self._update_explanation()

    def _update_explanation(self) -> None:
        kept_due, other = self._duplicate.pick_due_to_keep({self.kept_due_id})
        if other.invoice:
            parts = [
                _(
                    "The other request will be cancelled. A credit note will cancel its invoice {number}.",
                    number=other.invoice,
                )
            ]
        else:
            parts = [_("This request is kept. The other will be cancelled.")]

        total = kept_due.amount + kept_due.added
        if kept_due.added:
            amount = format_money(total, self._currency)
            parts.append(_("With the activities of both records, the dues come to {amount}.", amount=amount))
            if kept_due.invoice:
                parts.append(_("Changing an invoiced due needs a credit note."))

        moved = min(other.paid, max(total - kept_due.paid, ZERO))
        if moved:
            parts.append(
                _(
                    "The {amount} already received will move to this request.",
                    amount=format_money(moved, self._currency),
                )
            )
        if credit := other.paid - moved:
            parts.append(
                _("The {amount} overpaid will be kept as credit.", amount=format_money(credit, self._currency))
            )
        self.explanation.setText(" ".join(parts))
