"""Edit the brackets of headcount of a new association, with the card of the scale's editor."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.money import EUR, Currency
from secretariat.features.dues.rows.scales import CategoryChoice
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow, find_bracket_errors
from secretariat.features.dues.ui.scale_category_card import MISSING_AMOUNT, BracketRow, ScaleCategoryCard
from secretariat.ui.ensure_visible import scroll_into_view

_USUAL_BOUNDS = ((0, 9), (10, 49), (50, 249), (250, None))


class BracketsEditor(ScaleCategoryCard):
    """Propose the usual brackets without amounts; call ``validate`` before using ``brackets``."""

    def __init__(self) -> None:
        category = CategoryChoice(id=0, name=_("Dues by headcount"), is_honorary=False, member_count=0)
        lines = tuple(
            ScaleLineRow(category_id=0, from_headcount=first, to_headcount=last, amount=MISSING_AMOUNT)
            for first, last in _USUAL_BOUNDS
        )
        super().__init__(category, lines, EUR, is_read_only=False)
        for bracket in self.rows:
            bracket.amount.set_value(None)

    def brackets(self) -> tuple[ScaleLineRow, ...]:
        """Return the brackets, or none if no amount is typed."""
        return self.lines() if any(bracket.amount.text().strip() for bracket in self.rows) else ()

    def validate(self) -> bool:
        """Show each bracket's error, focus the first, and return whether there is none."""
        lines = self.brackets()
        bounds_errors = find_bracket_errors(lines)
        invalid_rows = []
        for index, bracket in enumerate(self.rows):
            error = bounds_errors.get(index) or bracket.find_amount_error()
            bracket.show_error(error if lines else None)
            if error and lines:
                invalid_rows.append(bracket)

        if invalid_rows:
            invalid_rows[0].invalid_field.setFocus()
            scroll_into_view(invalid_rows[0])
        return not invalid_rows

    def list_tab_stops(self) -> list[QWidget]:
        """List the controls in reading order. A lower bound follows the bracket above, so it is skipped."""
        return [*(edit for bracket in self.rows for edit in (bracket.to_edit, bracket.amount)), self.add_bracket]

    def set_currency(self, currency: Currency) -> None:
        """Set the currency of the amounts, without converting them."""
        self._currency = currency
        for bracket in self.rows:
            bracket.amount.set_currency(currency)

    def _append_row(self, bracket: BracketRow) -> None:
        bracket.never_reduced.hide()
        super()._append_row(bracket)
