"""Ask for the sum counted in a cash box, show the gap, and record it."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.features.accounts_tab.ui.book_list import BookList
from secretariat.features.ledger.commands import CountCash
from secretariat.features.ledger.report_text import describe_cash_gap
from secretariat.features.ledger.rows.book import AccountRow
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit


class CashCountForm(FormWidget):
    """The day and the sum of a cash count. The gap shows as they are typed, and saving records it."""

    def __init__(self, beside: BookList[Any], account: AccountRow) -> None:
        super().__init__(beside.context, f"cash_count:{account.id}", None)
        self._account_id = account.id
        self._currency = beside.host.book.currency
        self.add_date("counted_on", _("Date"), beside.context.today(), required=True, tense=DateTense.PAST, span=6)
        self.add("amount", _("Sum counted"), MoneyEdit(currency=self._currency), 6, required=True)

        self.gap_text = label("", "strong", wrap=True)
        self.advice = label("", "small", wrap=True)
        self.add_widget(self.gap_text)
        self.add_widget(self.advice)
        self._live = LiveQuery(self, beside.context)
        self.changed.connect(self._compare)

    def build_command(self) -> CountCash:
        return CountCash(account_id=self._account_id, counted_on=self.value("counted_on"), amount=self.value("amount"))

    def restore_draft(self, draft: Mapping[str, Any]) -> None:
        super().restore_draft(draft)
        self._compare()

    def _compare(self, _key: str = "") -> None:
        self._show_gap(None)
        amount = self.value("amount")
        if amount is None or amount < 0 or self.value("counted_on") is None:
            self._live.clear()
            return
        command = self.build_command()

        def load_gap(app: Application) -> Decimal | None:
            try:
                return app.ledger.compute_cash_gap(command)
            except UserError:  # saving shows the refusal beside its field
                return None

        self._live.set_query(load_gap, self._show_gap)

    def _show_gap(self, gap: Decimal | None) -> None:
        self.gap_text.setText("" if gap is None else describe_cash_gap(gap, self._currency))
        advice = ""
        if gap:
            advice = _(
                "The accounts say {balance}. Look first for a forgotten transaction or opening balance. “Save” records "
                "the gap as a sundry income or expense.",
                balance=format_money((self.value("amount") or ZERO) - gap, self._currency),
            )
        self.advice.setText(advice)


def open_cash_count_form(beside: BookList[Any], account: AccountRow) -> None:
    form = CashCountForm(beside, account)
    record = beside.context.opened.ledger.record_cash_gap
    beside.pane.edit_beside(form, _("Count the cash box"), form.build_command, record, hint=account.name)
    form.focus("amount")
