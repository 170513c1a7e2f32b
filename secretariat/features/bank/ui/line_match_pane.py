"""Show one bank line with its proposals and manual matching controls, or with its existing match."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from decimal import Decimal
from functools import partial
from itertools import pairwise

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent
from PySide6.QtWidgets import QApplication, QPushButton, QStackedWidget, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_short_date, join_details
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
from secretariat.features.bank.text.amounts import format_bank_amount, get_input_currency
from secretariat.features.bank.text.matches import (
    format_match_clue,
    format_share_labels,
    format_share_title,
    format_shares_summary,
)
from secretariat.features.bank.ui.key_hints import build_key_hints
from secretariat.features.bank.ui.statement_line_columns import get_confidence_pill
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.features.members.rows import PayerRow
from secretariat.features.members.ui.shared.member_choices import build_payer_picker, describe_payer
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    fill_layout,
    icon_button,
    label,
    make_placeholder_edit,
    make_stack,
    row,
    set_shown,
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.form_footer import FormFooter
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn
from secretariat.ui.widgets.notice_bar import ResultStrip
from secretariat.ui.widgets.tab_key_navigation import set_tab_order
from secretariat.ui.widgets.value_edits import MoneyEdit

_VERDICT_ICONS = {"for": ("check", "ok_fill"), "open": ("minus", "warn_fill"), "against": ("x", "text2")}
_ENTER_KEYS = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


def build_share_row(share: BankLineShare, currency: str) -> QWidget:
    """Build a widget showing a share's beneficiary, its amount and the remaining balance of its due."""
    name, detail = format_share_labels(share)
    tag = share.number if share.receivable_id else detail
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
    if first.kind in (MatchKind.REFUND, MatchKind.CREDIT) and first.transaction_id is None:
        return _("Refund to {name}", name=first.name)
    if all(share.transaction_id for share in shares):
        return _("Already entered (no duplicate will be created)")
    return " + ".join(dict.fromkeys(map(format_share_title, shares)))


def _list_counterparts(choices: MatchChoices, line: ReconciliationLineRow) -> list[tuple[Counterpart, str]]:
    """List the categories of a line's own side, the other accounts, then the other categories, each with its label."""
    amount = line.line.amount

    def rank(item: Counterpart) -> int:
        if item.is_income is None:
            return 1
        return 0 if item.is_income == (amount > 0) else 2

    offered = [
        item for item in choices.counterparts if item.account_id != line.account_id and item.can_be_chosen(amount)
    ]
    return [(item, format_share_title(build_category_share(amount, item))) for item in sorted(offered, key=rank)]


# The values of the « Nature » field. Any other value is the index of a category or an account.
_DUES = "dues"
_OWED = "owed"
_TYPED = "typed"


class _ShareEditor(QWidget):
    """Edit one part of a bank line; the amount is entered without a sign."""

    def __init__(
        self, share: BankLineShare, line: ReconciliationLineRow, payers: Sequence[PayerRow], choices: MatchChoices
    ) -> None:
        super().__init__()
        self._initial_share = share
        self._sign = 1 if line.line.amount > 0 else -1

        self._counterparts = _list_counterparts(choices, line)
        if share.counterpart and not share.transaction_id and share.counterpart not in dict(self._counterparts):
            self._counterparts.append((share.counterpart, share.counterpart.name))

        records = [(record, day) for record, day in choices.records if record.amount * self._sign > 0]
        self._records = [record for record, _day in records]
        self._record_options: dict[object, list[tuple[int | None, str]]] = {
            kind: [(None, _("Choose…"))] for kind in (_OWED, _TYPED)
        }
        for index, (record, day) in enumerate(records):
            amount = format_bank_amount(abs(record.amount), line.currency)
            text = f"{format_shares_summary([record])} · {amount} · {format_short_date(day)}"
            self._record_options[_OWED if record.receivable_id else _TYPED].append((index, text))

        self.kind = with_accessible_name(ComboField(self._list_kinds()), _("Nature"), width=190)
        self.record = with_accessible_name(ComboField(), _("Related item"))
        self.event_field = with_accessible_name(ComboField([(None, _("No event")), *choices.events]), _("Event"))
        self.member = with_accessible_name(build_payer_picker(), _("Member"))
        self.description = make_placeholder_edit(_("Short description"))
        self.member.set_choices(map(describe_payer, payers))
        self.member.set_value(share.party_id)
        self.amount = with_accessible_name(
            MoneyEdit(abs(share.amount) or None, currency=get_input_currency(line.currency)), _("Amount"), width=120
        )
        self.remove = icon_button("x", _("Remove this part"))

        stretched = (self.member, self.record, self.description, self.event_field)
        self.fields = (self.kind, *stretched, self.amount, self.remove)
        self.setLayout(row(self.kind, *((field, 1) for field in stretched), self.amount, self.remove))

        self._show_share(share)
        self.kind.currentIndexChanged.connect(lambda _index: self._update_visible_fields())
        self.record.activated.connect(lambda _index: self._take_record_amount())

    def _list_kinds(self) -> list[tuple[object, str]]:
        """List the choices of the « Nature » field, without the kinds of which there is no record."""
        kinds: list[tuple[object, str]] = []
        if self._sign > 0:
            kinds.append((_DUES, _("Payment of dues")))
        if any(record.receivable_id for record in self._records):
            kinds.append((_OWED, _("Place, invoice or subsidy") if self._sign > 0 else _("Bill or expense claim")))
        if any(not record.receivable_id for record in self._records):
            kinds.append((_TYPED, _("Already entered")))
        return [*kinds, *enumerate(text for _item, text in self._counterparts)]

    def _show_share(self, share: BankLineShare) -> None:
        ids = [(record.receivable_id, record.transaction_id) for record in self._records]
        is_record = (share.receivable_id, share.transaction_id) in ids
        if is_record or (share.kind is MatchKind.PAYMENT and share.label):
            self.kind.set_value(_TYPED if share.transaction_id else _OWED)
        elif share.counterpart is not None and not share.transaction_id:
            self.kind.set_value([item for item, _text in self._counterparts].index(share.counterpart))
            self.description.setText(share.label)
            self.event_field.set_value(share.event_id)

        self._update_visible_fields()
        if is_record:
            self.record.set_value(ids.index((share.receivable_id, share.transaction_id)))

    def _get_counterpart(self) -> Counterpart | None:
        index = self.kind.value()
        if not isinstance(index, int):
            return None
        counterpart, _text = self._counterparts[index]
        return counterpart

    def _update_visible_fields(self) -> None:
        kind = self.kind.value()
        counterpart = self._get_counterpart()
        is_gift = counterpart is not None and counterpart.key is CategoryKey.GIFTS and self._sign > 0

        self.record.set_options(self._record_options.get(kind, ()))
        self.record.setVisible(kind in self._record_options)
        self.member.setVisible(kind == _DUES or is_gift)
        self.description.setVisible(counterpart is not None and not is_gift)
        has_events = self.event_field.count() > 1
        self.event_field.setVisible(has_events and not is_gift and bool(counterpart and counterpart.category_id))

    def _take_record_amount(self) -> None:
        """Take the chosen record's amount, unless a smaller one is typed for a receivable."""
        if (index := self.record.value()) is None:
            return

        record = self._records[index]
        amount = abs(record.amount)
        typed = self.amount.value()
        if typed and record.receivable_id:
            amount = min(amount, typed)
        self.amount.set_value(amount)

    def read_share(self) -> BankLineShare | None:
        """Return the entered share, or None without an amount.

        For an invalid field, focuses the field and raises ``UserError``.
        """
        with _focus_on_error(self.amount):
            amount = self.amount.checked_value()
        if not amount:
            return None

        if self.kind.value() in self._record_options:
            with _focus_on_error(self.record):
                return self._read_record_share(amount)

        with _focus_on_error(self.member):
            if (counterpart := self._get_counterpart()) is not None:
                return self._read_category_share(amount, counterpart)
            return self._read_dues_share(amount)

    def _read_member(self) -> tuple[int | None, str]:
        """Return the id and name of the chosen member; ``(None, "")`` if the field is hidden or empty."""
        if self.member.isHidden() or not self.member.checked_value():
            return None, ""
        party_id = self.member.known_value()
        name, _separator, _details = self.member.text().partition(" · ")
        return party_id, name if party_id else ""

    def _read_record_share(self, amount: Decimal) -> BankLineShare:
        index: int | None = self.record.value()
        if index is None:
            raise UserError(N_("Choose the amount owed or the transaction for this part."))
        return self._records[index]._replace(amount=amount * self._sign)

    def _read_category_share(self, amount: Decimal, counterpart: Counterpart) -> BankLineShare:
        party_id, name = self._read_member()
        if self._initial_share.counterpart and self.member.isHidden():
            party_id = self._initial_share.party_id
            name = self._initial_share.name

        share = build_category_share(amount * self._sign, counterpart, self.description.text())
        event_id = None if self.event_field.isHidden() else self.event_field.value()
        return share._replace(party_id=party_id, name=name, event_id=event_id)

    def _read_dues_share(self, amount: Decimal) -> BankLineShare:
        party_id, name = self._read_member()
        if party_id is None:
            raise UserError(N_("Choose the member who paid."))

        # The proposed share keeps its due as long as the member is the same and the amount has not grown.
        initial = self._initial_share
        is_dues = initial.kind is MatchKind.PAYMENT and not initial.label
        if is_dues and party_id == initial.party_id and amount <= initial.amount:
            return initial._replace(amount=amount)
        return BankLineShare(MatchKind.PAYMENT, amount, party_id, name=name)


@contextmanager
def _focus_on_error(field: QWidget) -> Iterator[None]:
    try:
        yield
    except UserError:
        field.setFocus()
        raise


class LineSplitCard(CardPanel):
    """Edit a line's shares, starting from a proposal. ``submitted`` carries them; the service validates them."""

    submitted = Signal(object)
    closed = Signal()

    def __init__(
        self,
        line: ReconciliationLineRow,
        shares: Sequence[BankLineShare],
        payers: Sequence[PayerRow],
        choices: MatchChoices,
    ) -> None:
        super().__init__(_("Split the amount"), spacing=8)
        self.setProperty("chosen", True)
        self._line = line
        self._payers = payers
        self._choices = choices
        self._total = abs(line.line.amount)
        self.parts: list[_ShareEditor] = []

        self._rows = column(spacing=6)
        self.rest = label("", "strong")
        self.problem = ResultStrip("bad")
        self.add_button = button(_("Add a part"), "link", icon="plus", on=self._add_rest)
        self._footer = FormFooter()
        self.save = self._footer.add_form_buttons(_("Match"), icon="link", on=self._submit, on_close=self.closed.emit)
        self.add(
            self._rows,
            row(self.add_button, None, self.rest),
            self.problem,
            self._footer,
        )

        editable_shares = [
            share for share in shares if share.kind in (MatchKind.PAYMENT, MatchKind.CLASSED, MatchKind.SLIP)
        ]
        for share in editable_shares or [BankLineShare(MatchKind.PAYMENT, self._total)]:
            self._add_part(share)

    def take_focus(self) -> None:
        """Focus the first field that needs input."""
        first = self.parts[0]
        empty = (field for field in (first.member, first.record) if not field.isHidden() and field.value() is None)
        next(empty, first.amount).setFocus()

    def _compute_remainder(self) -> Decimal:
        return self._total - sum((part.amount.value() or 0 for part in self.parts), Decimal(0))

    def _add_part(self, share: BankLineShare) -> None:
        part = _ShareEditor(share, self._line, self._payers, self._choices)
        self.parts.append(part)
        self._rows.addWidget(part)
        set_shown(part, True)

        part.amount.value_changed.connect(lambda _amount: self._show_remainder())
        part.remove.clicked.connect(lambda: self._remove(part))
        order = [field for editor in self.parts for field in editor.fields]
        set_tab_order(self, (*order, self.add_button, self.save, self._footer.close_button))
        self._show_remainder()

    def _add_rest(self) -> None:
        self._add_part(BankLineShare(MatchKind.PAYMENT, max(self._compute_remainder(), Decimal(0))))
        self.parts[-1].kind.setFocus()

    def _remove(self, part: _ShareEditor) -> None:
        self.add_button.setFocus()
        self.parts.remove(part)
        part.hide()
        part.deleteLater()
        self._show_remainder()

    def _show_remainder(self) -> None:
        self.rest.setText(
            _("Left to allocate: {amount}", amount=format_bank_amount(self._compute_remainder(), self._line.currency))
        )
        theme.set_prop(self.rest, tone="warn" if self._compute_remainder() else "ok")
        self.problem.set_result("bad", "")

    def _submit(self) -> None:
        try:
            self.submitted.emit(tuple(filter(None, (part.read_share() for part in self.parts))))
        except UserError as error:
            self.problem.set_result("bad", str(error))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Make Enter move to the next field, add a part for the remainder, or submit if nothing remains."""
        focus = self.focusWidget()
        if event.key() == Qt.Key.Key_Escape:
            self.closed.emit()
        elif is_submit_key(event):
            self.save.click()
        elif event.key() not in _ENTER_KEYS or event.isAutoRepeat():
            return
        elif focus in (self.add_button, self.save, self._footer.close_button):
            focus.click()
        elif self.parts and focus is self.parts[-1].amount:
            next_button = self.add_button if self._compute_remainder() > 0 else self.save
            next_button.click()
        else:
            self._focus_next_field(focus)

    def _focus_next_field(self, focus: QWidget | None) -> None:
        """Move to the next field; from an amount, straight to the next part."""
        for part, next_part in pairwise(self.parts):
            if focus is part.amount:
                next_part.kind.setFocus()
                return
        self.focusNextChild()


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
        self._payers: Sequence[PayerRow] = ()
        self._choices = MatchChoices()
        self._counterparts: list[tuple[Counterpart, str]] = []
        self._suggested: int | None = None
        self._rank: int | None = None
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
        has_input = self.split_card is not None or self.member.text()
        if before == line or (is_same and has_input):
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
        self._show_proposals(line.proposals)

    def show_error(self, error: UserError) -> None:
        """Show an error in the split editor if it is open, otherwise in this pane."""
        strip = self.problem if self.split_card is None else self.split_card.problem
        strip.set_result("bad", str(error))

    @property
    def _is_editable(self) -> bool:
        return self.row is not None and not (self.row.shares or self.row.is_locked or self._is_read_only)

    def _show_proposals(self, proposals: Sequence[BankMatchProposal], rank: int | None = None) -> None:
        """Show the proposals and select the one at ``rank``, by default the first.

        A doubtful proposal is not preselected, because users press Enter in quick succession.
        """
        assert self.row is not None
        if rank is None and not needs_explicit_choice(proposals):
            rank = 0
        self.proposals = proposals
        self._rank = rank
        self.split_card = None

        cards: list[QWidget] = []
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

        if self._rank is None and self._is_editable:
            message = _("This line has no sure match. Choose a suggestion, a member or a category.")
            if self.proposals and self.proposals[0].lacks_payments:
                message = _(
                    "The HelloAsso account holds less than this payout. Import your HelloAsso list, or choose the "
                    "transfer below if you typed these payments or will import them later."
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
        if self.proposals and self._rank is not None:
            self._request_match(self.proposals[self._rank].shares)

    def _select_proposal(self, rank: int) -> None:
        if rank != self._rank and rank < len(self.proposals):
            self._show_proposals(self.proposals, rank)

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
        elif key is CategoryKey.EVENTS and self._choices.events:
            self._edit_shares([self._build_share(counterpart)])
        else:
            self._request_match((self._build_share(counterpart),))

    def _build_share(self, counterpart: Counterpart, description: str = "") -> BankLineShare:
        assert self.row is not None
        return attribute_to_payer(build_category_share(self.row.line.amount, counterpart, description), self.proposals)

    def _show_description_field(self) -> None:
        assert self.row is not None
        self._counterparts = _list_counterparts(self._choices, self.row)
        self.counterpart.set_options(list(enumerate(text for _item, text in self._counterparts)))
        self._suggested = self.counterpart.value()
        self._suggest_counterpart(self.description.text())
        self._other.show()
        self._focus_field(self.description)

    def _suggest_counterpart(self, text: str) -> None:
        """Select the category that the description names, else a sundry one, unless the user has chosen another."""
        if self.row is None or self.counterpart.value() != self._suggested:
            return

        offered = [item for item, _text in self._counterparts]
        amount = self.row.line.amount
        sundry_key = CategoryKey.OTHER_INCOME if amount > 0 else CategoryKey.OTHER_EXPENSES
        sundry = next((item for item in offered if item.key is sundry_key), None)
        chosen = find_named_counterpart(offered, text, amount) or sundry

        self._suggested = offered.index(chosen) if chosen else 0
        self.counterpart.set_value(self._suggested)

    def _categorise_as_other(self) -> None:
        if (index := self.counterpart.value()) is not None:
            counterpart, _text = self._counterparts[index]
            self._request_match((self._build_share(counterpart, self.description.text()),))

    def _ignore(self) -> None:
        assert self.row is not None
        self._request_match((BankLineShare(MatchKind.IGNORED, self.row.line.amount),))

    def _focus_field(self, field: QWidget) -> None:
        field.setFocus()
        self._scroll.ensureWidgetVisible(self._manual_card)

    def _open_split_editor(self) -> None:
        is_slip = bool(self.proposals) and self.proposals[0].shares[0].kind is MatchKind.SLIP
        rank = 0 if self._rank is None and is_slip else self._rank
        self._edit_shares(self.proposals[rank].shares if self.proposals and rank is not None else ())

    def _edit_shares(self, shares: Sequence[BankLineShare]) -> None:
        assert self.row is not None
        self.split_card = LineSplitCard(self.row, shares, self._payers, self._choices)
        self.split_card.submitted.connect(self._request_match)
        self.split_card.closed.connect(self.on_escape)
        self._set_cards(self.split_card)
        self._manual_card.hide()
        self.split_card.take_focus()

    def _on_member_chosen(self, party_id: int | None) -> None:
        """Load and show the line's proposals for the chosen member."""
        line = self.row
        bank = self._context.opened.service(BankService)
        if line is None or party_id is None:
            return

        def on_loaded(proposals: Sequence[BankMatchProposal]) -> None:
            if self.row is not None and self.row.id == line.id:
                empty_message = _("This member has no payment of this amount. Choose a category for the line.")
                self.problem.set_result("warn", "" if proposals else empty_message)
                self._show_proposals(proposals or line.proposals, 0 if proposals else None)
                self.editing_finished.emit()

        act(self._context, lambda _progress: bank.proposals_for(line.id, party_id), on_done=on_loaded, owner=self)

    def on_escape(self) -> None:
        """Discard the manual input and show the original proposals again."""
        if self.row is not None:
            self.member.set_value(None)
            self._other.hide()
            self._hints.setCurrentIndex(_MAIN_HINTS)
            self._show_proposals(self.row.proposals)
        self.editing_finished.emit()

    def handle_key(self, event: QKeyEvent) -> bool:
        """Run the shortcut for a key press and return whether the key was consumed."""
        key = event.key()
        typed = "\r" if key in _ENTER_KEYS else event.text().upper()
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
        if isinstance(focus, QPushButton) and event.key() in _ENTER_KEYS:
            if not event.isAutoRepeat():
                focus.click()
        elif focus is self.counterpart and event.key() in _ENTER_KEYS:
            self._categorise_as_other()
        elif is_in_field and event.key() == Qt.Key.Key_Escape:
            self.on_escape()
        elif is_in_field or not self.handle_key(event):
            super().keyPressEvent(event)
