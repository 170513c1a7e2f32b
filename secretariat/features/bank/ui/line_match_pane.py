"""Show one bank line with the controls that match it, or with its existing match."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QPushButton, QStackedWidget, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_date, join_details
from secretariat.core.roles import Permission
from secretariat.features.bank.rows import MatchChoices, ReconciliationLineRow
from secretariat.features.bank.rules.line_text_parsing import find_named_counterpart
from secretariat.features.bank.rules.matching_types import Counterpart, choose_category_key
from secretariat.features.bank.rules.proposals import (
    BankLineShare,
    BankMatchProposal,
    MatchKind,
    attribute_to_payer,
    build_category_share,
    needs_explicit_choice,
)
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text.amounts import format_bank_amount
from secretariat.features.bank.ui.deposit_card import DepositCard
from secretariat.features.bank.ui.key_hints import ENTER_KEYS, build_key_hints
from secretariat.features.bank.ui.line_split_card import LineSplitCard
from secretariat.features.bank.ui.proposal_card import ProposalCard, build_share_row
from secretariat.features.bank.ui.share_editor import list_line_counterparts
from secretariat.features.dues.routes import SlipPaymentsRoute
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.features.members.rows import PayerRow
from secretariat.features.members.ui.shared.member_choices import build_payer_picker, describe_payer
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    ThemedIcon,
    button,
    clear_layout,
    column,
    icon_button,
    label,
    make_placeholder_edit,
    make_stack,
    row,
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip

_QUICK_CATEGORIES = {
    CategoryKey.GRANTS: (N_("Grant"), "bank"),
    CategoryKey.EVENTS: (N_("Event"), "calendar"),
    CategoryKey.GIFTS: (N_("Gift"), "star"),
    CategoryKey.BANK_FEES: (N_("Bank fees"), "card"),
}
_UNSHIFTED = "&é\"'("  # the keys 1 to 5 without Shift on a French keyboard
# The pages of the key hints. The second shows after N, while the next key chooses a category.
_MAIN_HINTS = 0
_CATEGORY_HINTS = 1


class LineMatchPane(Panel):
    """Let the user match one bank line.

    ``match_requested`` carries the row and its shares, and ``step_requested`` -1 or 1. ``editing_finished`` is emitted
    when text entry ends.
    """

    match_requested = Signal(object, object)
    unmatch_requested = Signal(object)
    forget_requested = Signal(object)
    step_requested = Signal(int)
    editing_finished = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__("window", margins=(0, 12, 0, 12), spacing=8)
        self._context = context
        self._is_read_only = not context.can_write(Permission.MONEY)
        self.row: ReconciliationLineRow | None = None
        self.proposals: Sequence[BankMatchProposal] = ()
        self.split_card: LineSplitCard | None = None
        self.deposit_card: DepositCard | None = None
        self._payers: Sequence[PayerRow] = ()
        self._choices = MatchChoices()
        self._counterparts: list[tuple[Counterpart, str]] = []
        self._suggested_index: int | None = None  # in ``_counterparts``, of the one that the program selected
        self._rank: int | None = None  # of the selected proposal, from 0
        self._visible_cards: Sequence[QWidget] = ()

        self.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self.setAccessibleName(_("Bank line"))
        self.title = label("", "sub")
        self._text = label("", "strong", wrap=True)
        self._subtitle = label("", "small", wrap=True)
        self._amount = label("", "fig")
        self.problem = ResultStrip("bad")
        self._cards = column(spacing=10)

        summary_panel = Panel("soft", margins=(16, 8, 16, 8))
        summary_panel.add(
            row(ThemedIcon("bank"), (column(self._text, self._subtitle, spacing=0), 1), self._amount, spacing=14)
        )

        self._manual_card = self._build_manual_card()
        parts = (self.problem, self._cards, self._manual_card, (QWidget(), 100))
        self._content = wrap_layout(column(*parts, spacing=10, margins=(24, 0)))
        self._scroll = ScrollColumn(self._content)

        self._category_keys = pgettext("keys of Grant, Event, Gift, Bank fees, Other", "GEDFO")
        self._hints = self._build_hints()

        steps = (
            icon_button("up", _("Previous line"), on=partial(self.step_requested.emit, -1), repeatable=True),
            icon_button("down", _("Next line"), on=partial(self.step_requested.emit, 1), repeatable=True),
        )
        self._head = wrap_layout(row(self.title, None, *steps, margins=(24, 0)))
        self.add(self._head, row(summary_panel, margins=(24, 0)), (self._scroll, 1), row(self._hints, margins=(24, 0)))

    def _build_hints(self) -> QStackedWidget:
        main_hints = build_key_hints(
            ("↑ ↓", _("line")),
            ("1–5", _("choose")),
            ("Return", _("match")),
            ("N", _("categorise")),
            ("I", _("ignore")),
            ("Ctrl+Z", _("undo")),
        )
        categories = [_(text) for text, _icon in _QUICK_CATEGORIES.values()] + [_("Another choice")]
        return make_stack(main_hints, build_key_hints(*zip(self._category_keys, categories, strict=True)))

    def _build_manual_card(self) -> CardPanel:
        self.member = with_accessible_name(build_payer_picker(), _("Another member"))
        self.member.setPlaceholderText(_("Another member: name or number"))
        self.member.value_changed.connect(self._on_member_chosen)

        self.description = make_placeholder_edit(_("Description (rent, insurance…)"))
        self.description.returnPressed.connect(self._categorise_as_other)
        self.description.textEdited.connect(self._suggest_counterpart)
        self.counterpart = with_accessible_name(ComboField(), _("Category"), width=220)
        self._other = wrap_layout(
            row((self.description, 1), self.counterpart, button(_("Categorise"), on=self._categorise_as_other))
        )

        self.category_buttons = {
            key: button(_(text), icon=icon, on=partial(self._categorise, key), compact=True)
            for key, (text, icon) in _QUICK_CATEGORIES.items()
        }
        buttons = [*self.category_buttons.values(), button(_("Other…"), on=self._show_description_field, compact=True)]

        card = CardPanel(spacing=8, margins=(16, 10, 16, 12))
        card.add(
            row(
                label(_("Another choice"), "strong"),
                None,
                button(_("Split the amount"), "link", icon="split", on=self._open_split_editor, compact=True),
                KeyCap("R"),
                button(_("Ignore"), "link", on=self._ignore, compact=True),
                KeyCap("I"),
            ),
            row((self.member, 1), KeyCap("/")),
            row(label(_("Categorise as:"), "small"), *buttons, None, spacing=6),
            self._other,
        )
        return card

    # Display

    def set_payers(self, payers: Sequence[PayerRow]) -> None:
        """Set the members offered by the payer search field."""
        self._payers = payers
        self.member.set_choices(map(describe_payer, payers))

    def set_choices(self, choices: MatchChoices) -> None:
        """Set the categories, accounts and records that a line can be given by hand."""
        self._choices = choices

    def set_narrow(self, is_narrow: bool) -> None:
        """Switch the narrow layout, in which notices cover the key hints rather than the clues."""
        self._hints.setProperty("is_needed", not is_narrow)
        self.content.setContentsMargins(0, 0 if is_narrow else 12, 0, 12)

    def show_row(self, line: ReconciliationLineRow, title: str) -> None:
        """Show a bank line, keeping the user's input if it is still the same unmatched line."""
        before = self.row
        self.row = line
        self.title.setText(title)

        is_same = (
            before is not None
            and before.id == line.id
            and before.shares == line.shares
            and before.is_locked == line.is_locked
        )
        if is_same and self.split_card is not None:
            return
        if is_same and (party_id := self.member.known_value()) is not None:
            self._load_member_proposals(party_id)  # they may have changed although the line's have not
            return
        if before == line:
            return

        if not is_same:
            self.problem.set_result("bad", "")
            self.member.set_value(None)
            self.description.clear()
            self._other.hide()
            self._hints.setCurrentIndex(_MAIN_HINTS)

        movement = line.line
        for key, category_button in self.category_buttons.items():
            category_button.setVisible(self._find_quick_category(key) is not None)
        self._text.setText(movement.text)
        self._subtitle.setText(
            join_details(format_date(movement.booked_on), movement.payer, movement.email, movement.iban)
        )
        self._amount.setText(format_bank_amount(movement.amount, line.currency))
        self._show_line_proposals(line)

    def show_error(self, error: UserError) -> None:
        """Show an error in the split editor if it is open, otherwise in this pane."""
        strip = self.problem if self.split_card is None else self.split_card.problem
        strip.set_result("bad", str(error))

    @property
    def _is_editable(self) -> bool:
        return self.row is not None and not (self.row.shares or self.row.is_locked or self._is_read_only)

    def _show_line_proposals(self, line: ReconciliationLineRow) -> None:
        """Show a line's own proposals, or for a deposit that no slip explains, the cheques to tick before the others.

        A doubtful proposal is not preselected, because users press Enter in quick succession.
        """
        proposals = line.proposals
        is_sure = bool(proposals) and not needs_explicit_choice(proposals)
        listed = {item.share for item in line.deposit.items}
        others = [proposal for proposal in proposals if not listed.issuperset(proposal.shares)]

        is_slip = is_sure and [share.kind for share in proposals[0].shares] == [MatchKind.SLIP]
        is_other_entry = (
            is_sure and proposals[0] in others and all(share.transaction_id for share in proposals[0].shares)
        )
        if is_slip or is_other_entry or not (listed and self._is_editable):
            self._show_proposals(proposals, 0 if is_sure else None)
        else:
            ticked = proposals[0].shares if is_sure and proposals[0] not in others else ()
            self._show_proposals(others, None, self._build_deposit_card(line, ticked))

    def _build_deposit_card(self, line: ReconciliationLineRow, ticked: Sequence[BankLineShare]) -> DepositCard:
        card = DepositCard(line, ticked)
        card.submitted.connect(self._request_match)
        card.split_requested.connect(self._edit_shares)
        card.slip_requested.connect(lambda number: self._context.go_to(SlipPaymentsRoute(number=number)))
        return card

    def _show_proposals(
        self, proposals: Sequence[BankMatchProposal], rank: int | None, deposit_card: DepositCard | None = None
    ) -> None:
        """Show proposals, under the cheques to tick if there are some, and select the one at ``rank``."""
        assert self.row is not None
        self.proposals = proposals
        self._rank = rank
        self.split_card = None
        self.deposit_card = deposit_card

        cards: list[QWidget] = [deposit_card] if deposit_card else []
        if self.row.shares:
            cards.append(self._build_matched_card(self.row))
        for index, proposal in enumerate(proposals):
            buttons = self._build_match_button() if index == rank else None
            card = ProposalCard(proposal, self.row.currency, index + 1, buttons)
            card.chosen.connect(partial(self._select_proposal, index))
            cards.append(card)
        self._add_notices(cards, self.row)

        self._set_cards(*cards)
        self._manual_card.setVisible(self._is_editable)
        self._scroll.verticalScrollBar().setValue(0)
        if rank:
            self._content.adjustSize()
            # Counted from the end, since notices may precede the proposals.
            self._scroll.ensureWidgetVisible(cards[rank - len(proposals)])

    def _add_notices(self, cards: list[QWidget], line: ReconciliationLineRow) -> None:
        """Add to the cards a notice about a locked period, and a warning if no proposal is selected."""
        if line.is_locked:
            cards.append(ResultStrip("neutral", _("This line is in a locked period. It cannot be changed.")))
        elif line.counts_on is not None:
            message = _(
                "This line is in a locked period. It will be recorded on {day}.", day=format_date(line.counts_on)
            )
            cards.insert(len(cards) if line.shares else 0, ResultStrip("neutral", message))

        if self._rank is None and self.deposit_card is None and self._is_editable:
            message = _("This line has no sure match. Choose a suggestion, a member or a category.")
            if self.proposals and self.proposals[0].lacks_payments:
                message = _(
                    "Some payments of this payout are missing. Export the list of payments from HelloAsso, not the "
                    "list of members, and import it here. If you typed them, or will import them later, choose the "
                    "transfer below."
                )
            cards.insert(0, ResultStrip("warn", message))

    def _set_cards(self, *cards: QWidget) -> None:
        if any(widget.isAncestorOf(QApplication.focusWidget() or self) for widget in self._visible_cards):
            self.setFocus()
        self._visible_cards = cards
        clear_layout(self._cards)
        for card in cards:
            self._cards.addWidget(card)
        show_added_widgets(self._cards)

    def _build_match_button(self) -> QWidget:
        self.match: QPushButton = button(_("Match"), "primary", icon="link", on=self._accept)
        self.match.setEnabled(self._is_editable)
        return wrap_layout(row(KeyCap("Return"), self.match, margins=(0, 4, 0, 0)))

    def _build_matched_card(self, line: ReconciliationLineRow) -> CardPanel:
        assert line.matched_on is not None
        card = CardPanel(
            _("Recorded on {day} by {name}", day=format_date(line.matched_on), name=line.matched_by), spacing=8
        )
        card.add(*(build_share_row(share, line.currency) for share in line.shares))

        buttons = []
        if not line.is_locked:
            unmatch = partial(self.unmatch_requested.emit, line)
            buttons.append(button(_("Unmatch"), icon="undo", on=unmatch, needs=Permission.MONEY))
        if line.is_remembered and line.shares[0].kind in (MatchKind.PAYMENT, MatchKind.CLASSED):
            tip = _("This match will no longer be suggested for this payer or description.")
            text = _("Stop suggesting this for this payer")
            buttons.append(
                button(text, "link", on=partial(self.forget_requested.emit, line), tip=tip, needs=Permission.MONEY)
            )
        card.add(row(*buttons, None))
        return card

    # User actions

    def _request_match(self, shares: tuple[BankLineShare, ...]) -> None:
        if self._is_editable:
            self.match_requested.emit(self.row, shares)

    def _accept(self) -> None:
        if self._rank is not None:
            self._request_match(self.proposals[self._rank].shares)
        elif self.deposit_card is not None:
            self.deposit_card.match.click()

    def _select_proposal(self, rank: int) -> None:
        if self.row is not None and rank != self._rank and rank < len(self.proposals):
            deposit_card = self._build_deposit_card(self.row, ()) if self.deposit_card else None
            self._show_proposals(self.proposals, rank, deposit_card)

    def _find_quick_category(self, key: CategoryKey) -> Counterpart | None:
        """Return the category of a button, unless it is hidden or the line spends what can only be received."""
        if self.row is None:
            return None
        amount = self.row.line.amount
        key = choose_category_key(key, amount)
        return next((item for item in self._choices.counterparts if item.key is key and item.accepts(amount)), None)

    def _categorise(self, key: CategoryKey) -> None:
        """Put the line in a category, but first ask which place or grant it pays if some are awaited."""
        if self.row is None or (counterpart := self._find_quick_category(key)) is None:
            return

        amount = self.row.line.amount
        if amount > 0 and key in self._choices.awaited:
            self._edit_shares([BankLineShare(MatchKind.PAYMENT, amount, label=counterpart.name)])
        elif key is CategoryKey.EVENTS and any(part.event_id for part, _name in self._choices.parts):
            self._edit_shares([self._build_share(counterpart)])
        else:
            self._request_match((self._build_share(counterpart),))

    def _build_share(self, counterpart: Counterpart, description: str = "") -> BankLineShare:
        assert self.row is not None
        return attribute_to_payer(build_category_share(self.row.line.amount, counterpart, description), self.proposals)

    def _show_description_field(self) -> None:
        assert self.row is not None
        self._counterparts = list_line_counterparts(self._choices, self.row)
        self.counterpart.set_options([(None, _("Choose…")), *enumerate(text for _item, text in self._counterparts)])
        self._suggested_index = self.counterpart.value()
        self._suggest_counterpart(self.description.text())
        self._other.show()
        self._focus_field(self.description)

    def _suggest_counterpart(self, text: str) -> None:
        """Select the category that the description names, or none, unless the user has chosen another."""
        if self.row is None or self.counterpart.value() != self._suggested_index:
            return

        offered = [item for item, _text in self._counterparts]
        chosen = find_named_counterpart(offered, text, self.row.line.amount)
        self._suggested_index = offered.index(chosen) if chosen else None
        self.counterpart.set_value(self._suggested_index)

    def _categorise_as_other(self) -> None:
        index = self.counterpart.value()
        if index is None:
            self.problem.set_result("warn", _("Choose a category."))
            self._focus_field(self.counterpart)
            return

        counterpart, _text = self._counterparts[index]
        self._request_match((self._build_share(counterpart, self.description.text()),))

    def _ignore(self) -> None:
        assert self.row is not None
        self._request_match((BankLineShare(MatchKind.IGNORED, self.row.line.amount),))

    def _focus_field(self, field: QWidget) -> None:
        field.setFocus()
        self._scroll.ensureWidgetVisible(self._manual_card)

    def _open_split_editor(self) -> None:
        if self._rank is not None:
            self._edit_shares(self.proposals[self._rank].shares)
        else:
            self._edit_shares(self.deposit_card.list_shares() if self.deposit_card else ())

    def _edit_shares(self, shares: Sequence[BankLineShare]) -> None:
        assert self.row is not None
        self.split_card = LineSplitCard(self.row, shares, self._payers, self._choices)
        self.split_card.submitted.connect(self._request_match)
        self.split_card.closed.connect(self.on_escape)
        self.deposit_card = None
        self._set_cards(self.split_card)
        self._manual_card.hide()
        self.split_card.take_focus()

    def _on_member_chosen(self, party_id: int | None) -> None:
        if party_id is not None:
            self._load_member_proposals(party_id, is_new_choice=True)

    def _load_member_proposals(self, party_id: int, *, is_new_choice: bool = False) -> None:
        """Load and show the line's proposals for the chosen member. Unchanged ones keep their selection."""
        line = self.row
        bank = self._context.opened.service(BankService)
        if line is None:
            return

        def on_loaded(proposals: Sequence[BankMatchProposal]) -> None:
            is_current = self.row is not None and self.row.id == line.id and self.member.value() == party_id
            if not is_current or (not is_new_choice and (self.split_card or proposals == self.proposals)):
                return

            self.problem.set_result("warn", "" if proposals else _explain_no_member_proposal(line))
            if proposals:
                self._show_proposals(proposals, 0)
            else:
                self._show_line_proposals(line)
            if is_new_choice:
                self.editing_finished.emit()

        act(self._context, lambda _progress: bank.proposals_for(line.id, party_id), on_done=on_loaded, owner=self)

    def on_escape(self) -> None:
        """Discard the manual input and show the original proposals again."""
        if self.row is not None:
            self.member.set_value(None)
            self._other.hide()
            self._hints.setCurrentIndex(_MAIN_HINTS)
            self._show_line_proposals(self.row)
        self.editing_finished.emit()

    def handle_key(self, event: QKeyEvent) -> bool:
        """Run the shortcut for a key press and return whether the key was consumed."""
        key = event.key()
        typed = "\r" if key in ENTER_KEYS else event.text().upper()
        if event.modifiers() & (Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.AltModifier):
            return False
        if key in (Qt.Key.Key_Up, Qt.Key.Key_Down):
            self.step_requested.emit(-1 if key == Qt.Key.Key_Up else 1)
            return True

        if not typed or not self._is_editable or key in (Qt.Key.Key_Tab, Qt.Key.Key_Backtab):
            return False
        is_choosing_category = self._hints.currentIndex() == _CATEGORY_HINTS
        if key == Qt.Key.Key_Escape and not is_choosing_category:
            return False
        if event.isAutoRepeat() or self.split_card is not None:
            return True

        self._hints.setCurrentIndex(_CATEGORY_HINTS if typed == "N" else _MAIN_HINTS)
        shortcuts = self._build_category_shortcuts() if is_choosing_category else self._build_main_shortcuts()
        if typed in shortcuts:
            shortcuts[typed]()
        return True

    def _build_main_shortcuts(self) -> dict[str, Callable[[], None]]:
        shortcuts: dict[str, Callable[[], None]] = {
            "\r": self._accept,
            "I": self._ignore,
            "R": self._open_split_editor,
            "/": partial(self._focus_field, self.member),
        }
        for rank, unshifted in enumerate(_UNSHIFTED):
            shortcuts |= dict.fromkeys((str(rank + 1), unshifted.upper()), partial(self._select_proposal, rank))
        return shortcuts

    def _build_category_shortcuts(self) -> dict[str, Callable[[], None]]:
        actions: list[Callable[[], None]] = [partial(self._categorise, category) for category in _QUICK_CATEGORIES]
        actions.append(self._show_description_field)
        return dict(zip(self._category_keys, actions, strict=True))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Click the focused button on Enter, handle Escape in the fields and shortcuts outside them."""
        focus = self.focusWidget()
        is_in_field = focus in (self.member, self.description, self.counterpart)
        if isinstance(focus, QPushButton) and event.key() in ENTER_KEYS:
            if not event.isAutoRepeat():
                focus.click()
        elif focus is self.counterpart and event.key() in ENTER_KEYS:
            self._categorise_as_other()
        elif is_in_field and event.key() == Qt.Key.Key_Escape:
            self.on_escape()
        elif is_in_field or not self.handle_key(event):
            super().keyPressEvent(event)


def _explain_no_member_proposal(line: ReconciliationLineRow) -> str:
    if line.line.amount > 0:
        return _("This member has no payment of this amount. Choose a category for the line.")
    return _(
        "No paid dues or advance of this member can be refunded for this amount. If the line repays an expense, choose "
        "its category."
    )
