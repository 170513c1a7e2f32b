"""Offer the voting procedures of a resolution, and record a request for a secret ballot."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.features.meetings.rules.vote_enums import METHOD_LABELS, VoteProcedure
from secretariat.features.meetings.voting.rows import VoteDetail
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.azerty_digit_input import VoteCountField
from secretariat.ui.widgets.basic_controls import (
    button,
    label,
    row,
)
from secretariat.ui.widgets.layout_containers import CardPanel


def format_secret_ballot_rule(detail: VoteDetail) -> str:
    """State how many voters can impose a secret ballot, with the article of the statutes."""
    needed = detail.secret_if_asked_by
    article = detail.secret_article
    if needed is None:
        text = _("Nobody can impose a secret ballot")
    else:
        text = ngettext(
            "Secret ballot as soon as {count} voter of {present} asks for it",
            "Secret ballot as soon as {count} voters of {present} ask for it",
            max(needed, 1),
            present=len(detail.voters),
        )
    return f"{text} ({article})" if article else text


def build_vote_method_menu(
    parent: QWidget, detail: VoteDetail, choose: Callable[[VoteProcedure], None], ask_secret: Callable[[], None]
) -> QMenu:
    """Build the menu of vote methods, with an entry for requesting a secret ballot."""
    menu = PlainMenu(parent)
    for method in VoteProcedure:
        action = menu.addAction(_(METHOD_LABELS[method]))
        action.setCheckable(True)
        action.setChecked(method is detail.resolution.method)
        action.triggered.connect(lambda _checked=False, chosen=method: choose(chosen))

    menu.addSeparator()
    can_be_requested = detail.secret_if_asked_by is not None
    rule = format_secret_ballot_rule(detail)
    secret_action = menu.addAction(f"{rule}…" if can_be_requested else rule)
    secret_action.setEnabled(can_be_requested)
    secret_action.triggered.connect(lambda _checked=False: ask_secret())
    return menu


class SecretBallotRequestPanel(CardPanel):
    """Ask how many voters request a secret ballot. Hidden until requested."""

    submitted = Signal(int)
    closed = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(20, 12, 20, 12), spacing=8, parent=parent)
        self.rule = label("", "small", wrap=True)
        self.count = VoteCountField(_("How many voters ask for it?"))
        self.error_label = label("", "small", tone="bad", wrap=True)
        self.submit_button = button(_("Hold a secret ballot"), "primary", on=self.act)
        self.add(
            row(
                label(_("Secret ballot requested"), "sub"),
                None,
                button(_("Close"), "link", compact=True, on=self.leave),
            ),
            self.rule,
            row(label(_("How many voters ask for it?"), "medium"), self.count, self.submit_button, None),
            self.error_label,
        )
        self.count.moved.connect(lambda _field, step: self.act() if step > 0 else None)
        self.hide()

    def begin(self, detail: VoteDetail) -> None:
        """Open the panel and ask how many voters request a secret ballot."""
        self.rule.setText(f"{format_secret_ballot_rule(detail)}.")
        self.count.clear()
        self.show_error("")
        self.show()
        self.count.setFocus()

    def show_error(self, text: str) -> None:
        """Show why the secret ballot is not granted; empty text clears the message."""
        self.error_label.setText(text)
        self.error_label.setVisible(bool(text))

    def act(self) -> None:
        """Submit the number of voters requesting a secret ballot, unless it is zero."""
        if self.count.number:
            self.submitted.emit(self.count.number)

    def leave(self) -> None:
        """Close the panel."""
        self.hide()
        self.closed.emit()
