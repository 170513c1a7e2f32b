"""Provide the rows of the form of an enrolment: who is concerned, with which rate and activities, for how much."""

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money, join_texts
from secretariat.features.dues.rows.enrolment_form import EnrolmentDraft, EnrolmentQuote, SeasonOffer
from secretariat.features.dues.rules.enrolment_edits import NO_EDIT, EnrolmentEdit
from secretariat.features.dues.ui.shared.choice_fields import ChoiceFields
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    label,
    row,
    set_shown,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel

_MAX_UNFOLDED_ROWS = 6  # a family; a longer list takes one line per person
_NAME_WIDTH = 190
_AMOUNT_WIDTH = 90


class EnrolmentRow(QWidget):
    """Show one person to renew, or the members whose enrolments change together. ``fields`` is None while folded."""

    changed = Signal()

    def __init__(self, draft: EnrolmentDraft, party_ids: Sequence[int], rate_title: str) -> None:
        super().__init__()
        self.party_ids = party_ids
        self.fields: ChoiceFields | None = None
        self._draft = draft
        self._offer = draft.seasons[draft.year]
        self._rate_title = rate_title

        name = draft.names[party_ids[0]]
        self.tick = QCheckBox(name.replace("&", "&&"))
        self.tick.setFixedWidth(max(_NAME_WIDTH, self.tick.sizeHint().width()))
        self.tick.setChecked(draft.renewed_ids is None or party_ids[0] in draft.renewed_ids)
        self.tick.clicked.connect(self.changed)

        self.summary = ElidedLabel()
        self.edit = button(_("Edit"), "link", compact=True, on=self.unfold)
        self.add_discount = button(_("Discount…"), "link", compact=True, on=self._ask_for_discount)
        self.amount = label("", "strong")
        self.amount.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.amount.setMinimumWidth(_AMOUNT_WIDTH)

        self._line = row(self.tick, (self.summary, 1), self.edit, self.add_discount, self.amount)
        self._lines = column(self._line, spacing=6)
        self.setLayout(self._lines)
        self.add_discount.hide()
        if not draft.is_renewal:
            self.tick.hide()
            self.amount.hide()

    @property
    def is_ticked(self) -> bool:
        return self.tick.isChecked() and not self.isHidden()

    def unfold(self) -> ChoiceFields:
        """Replace the summary with the controls, and return them."""
        if self.fields is not None:
            return self.fields

        fields = self.fields = ChoiceFields(self._draft, self._offer, self.party_ids)
        self._line.insertWidget(1, with_accessible_name(fields.rate, self._rate_title), 1)
        self._discount_line = wrap_layout(column(label(_("Discount"), "field"), fields.discount, spacing=4))
        details = column(with_accessible_name(fields.activities, _("Activities")), self._discount_line)
        if warning := _warn_of_replaced_discounts(fields):
            details.addWidget(label(warning, "small", wrap=True))
        if self._draft.is_renewal:  # under the rate, or the boxes of activities would pass for those of people
            details.setContentsMargins(self.tick.maximumWidth() + self._line.spacing(), 0, 0, 4)
        self._lines.addLayout(details)

        set_shown(fields.activities, bool(fields.activities.boxes))
        self.summary.hide()
        self.edit.hide()
        self._show_discount(is_asked=not self._draft.is_renewal)
        self.setFocusProxy(fields.rate)

        for signal in (fields.rate.activated, fields.activities.value_changed, fields.discount.value_changed):
            signal.connect(self._tick_edited)
        return fields

    def read_edit(self) -> EnrolmentEdit:
        return NO_EDIT if self.fields is None else self.fields.read_edit()

    def show_offer(self, offer: SeasonOffer) -> None:
        """Show a season. A renewal lists only those who can be enrolled for it."""
        self._offer = offer
        if self._draft.is_renewal:
            set_shown(self, self.party_ids[0] in offer.enrollable_ids)

        if self.fields is not None:
            self.fields.show_offer(offer)
            self._show_discount(is_asked=not self._discount_line.isHidden())
        elif choice := offer.choices.get(self.party_ids[0]):
            activities = [name for id_, name in self._draft.activity_names.items() if id_ in choice.activity_ids]
            self.summary.setText(" + ".join((self._draft.rate_names[choice.category_id], *activities)))

    def show_amount(self, quote: EnrolmentQuote | None) -> None:
        party_id = self.party_ids[0]
        if quote is None or not self.is_ticked:
            self.amount.clear()
        elif (holder_id := quote.holder_ids.get(party_id, party_id)) != party_id:
            self.amount.setText(_("With {names}", names=self._draft.names.get(holder_id, "…")))
        else:
            self.amount.setText(format_money(quote.amounts.get(party_id, ZERO), self._draft.currency))

    def get_raw_input(self) -> list[Any]:
        """Return for a draft whether the row is ticked, then what its controls show, if it is unfolded."""
        if self.fields is None:
            return [self.tick.isChecked()]
        activities = list(self.fields.activities.get_raw_input())
        return [self.tick.isChecked(), self.fields.rate.value(), activities, list(self.fields.discount.get_raw_input())]

    def set_raw_input(self, raw_input: Sequence[Any]) -> None:
        """Show again what :meth:`get_raw_input` returned."""
        is_ticked, *edited = raw_input
        self.tick.setChecked(is_ticked)
        if edited:
            rate_id, activity_ids, discount = edited
            fields = self.unfold()
            fields.rate.set_value(rate_id)
            fields.activities.set_raw_input(activity_ids)
            fields.discount.set_raw_input(discount)
            self._show_discount(is_asked=not self._discount_line.isHidden())

    def _show_discount(self, *, is_asked: bool) -> None:
        is_shown = is_asked or bool(self.unfold().discount.number.text())
        self._discount_line.setVisible(is_shown)
        self.add_discount.setVisible(not is_shown)

    def _ask_for_discount(self) -> None:
        self._show_discount(is_asked=True)
        self.unfold().discount.setFocus()

    def _tick_edited(self) -> None:
        self.tick.setChecked(True)  # or her new rate would be lost without a word
        self.changed.emit()


class EnrolmentRows(QWidget):
    """Offer a row per person to renew, or else one row for all the members. It is a field of a form."""

    value_changed = Signal()

    def __init__(self, draft: EnrolmentDraft, rate_title: str) -> None:
        super().__init__()
        if draft.is_renewal:
            renewable_ids = {id_ for offer in draft.seasons.values() for id_ in offer.enrollable_ids}
            groups = [[party_id] for party_id in draft.names if party_id in renewable_ids]
        else:
            groups = [list(draft.names)]

        self.rows = [EnrolmentRow(draft, party_ids, rate_title) for party_ids in groups]
        self.setLayout(column(*self.rows, spacing=8))
        for member_row in self.rows:
            member_row.changed.connect(self.value_changed)
            member_row.show_offer(draft.seasons[draft.year])
            if len(self.rows) <= _MAX_UNFOLDED_ROWS:
                member_row.unfold()
        if self.rows:
            self.setFocusProxy(self.rows[0])

    def value(self) -> dict[int, EnrolmentEdit]:
        """Return the edits of the ticked members, by party id."""
        edits: dict[int, EnrolmentEdit] = {}
        for member_row in self.rows:
            if member_row.is_ticked:
                edits |= dict.fromkeys(member_row.party_ids, member_row.read_edit())
        return edits

    def checked_value(self) -> dict[int, EnrolmentEdit]:
        """Return the same as :meth:`value`. Raises ``UserError`` for a discount that is invalid."""
        for member_row in self.rows:
            if member_row.is_ticked and member_row.fields is not None:
                member_row.fields.discount.checked_value()
        return self.value()

    def show_offer(self, offer: SeasonOffer) -> None:
        for member_row in self.rows:
            member_row.show_offer(offer)

    def show_amounts(self, quote: EnrolmentQuote | None) -> None:
        for member_row in self.rows:
            member_row.show_amount(quote)

    def describe_value(self) -> str:
        return ", ".join(member_row.fields.describe() for member_row in self.rows if member_row.fields)

    def get_raw_input(self) -> tuple[list[Any], ...]:
        """Return for a draft each row's first party id, followed by its input."""
        return tuple([member_row.party_ids[0], *member_row.get_raw_input()] for member_row in self.rows)

    def set_raw_input(self, raw_input: Sequence[Sequence[Any]]) -> None:
        """Show again what :meth:`get_raw_input` returned, for the members who are still listed."""
        by_party = {party_id: row_input for party_id, *row_input in raw_input}
        for member_row in self.rows:
            if row_input := by_party.get(member_row.party_ids[0]):
                member_row.set_raw_input(row_input)


def _warn_of_replaced_discounts(fields: ChoiceFields) -> str:
    """Say that the discount of several members takes the place of some that one field cannot show, if it does."""
    if len(set(fields.discounts)) < 2:
        return ""

    warning = ngettext(
        "{count} member already has a discount. This one replaces it, even if it is smaller.",
        "{count} members already have a discount. This one replaces it, even if it is smaller.",
        sum(discount is not None for discount in fields.discounts),
    )
    return join_texts(warning, _("Enter 0 to remove all their discounts."))
