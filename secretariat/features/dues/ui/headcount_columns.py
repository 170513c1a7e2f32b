"""Define the columns of the « Effectifs » table and the text for a headcount's effect on a due."""

from __future__ import annotations

from collections.abc import Mapping

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_money
from secretariat.features.dues.rows.declared_headcounts import DueHeadcountRow
from secretariat.features.dues.rules.headcount_corrections import HeadcountOutcome
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.text import format_signed_money
from secretariat.features.dues.ui.due_and_payment_columns import DuesColumnContext
from secretariat.ui.widgets.table_column import TableColumn

_OUTCOME_STYLES: Mapping[HeadcountOutcome, tuple[str, str]] = {
    HeadcountOutcome.UNKNOWN: ("bad", "act"),
    HeadcountOutcome.AMEND: ("info", "wait"),
    HeadcountOutcome.COMPLEMENT: ("warn", "part"),
    HeadcountOutcome.CREDIT: ("warn", "part"),
    HeadcountOutcome.INVOICED: ("plum", "act"),
    HeadcountOutcome.BY_HAND: ("plum", "act"),
    HeadcountOutcome.CORRECTED: ("ok", "done"),
    HeadcountOutcome.SAME: ("ok", "done"),
}
_DEFAULT_STYLE = ("neutral", "none")


def format_headcount_effect(row: DueHeadcountRow | None, currency: str) -> str:
    """Format the effect of a headcount on a due, such as « 300,00 € de plus : 600,00 € ».

    Without a row, the text states that the headcount will be used for the next call.
    """
    if row is None or row.outcome is HeadcountOutcome.NEXT_CALL:
        return _("Will serve for the next call")
    if not row.change:
        return _(HeadcountOutcome.SAME.label)
    values = {"amount": format_money(abs(row.change), currency), "price": format_money(row.price, currency)}
    return _("{amount} more: {price}", **values) if row.change > 0 else _("{amount} less: {price}", **values)


def build_headcount_columns(context: DuesColumnContext) -> tuple[TableColumn, ...]:
    """Build the columns of the headcounts table."""

    def format_brackets(row: DueHeadcountRow) -> str:
        return " → ".join(map(format_bracket, dict.fromkeys((row.former_bracket, row.bracket))))

    def format_count(count: int | None) -> str:
        return "" if count is None else str(count)

    return (
        TableColumn(
            key="name",
            title=lambda: _("Member"),
            sort=lambda row: row.sort_key,
            kind="strong",
            width=184,
            min_width=130,
            stretch=1,
        ),
        TableColumn(key="number", title=lambda: _("N°"), width=64, kind="muted", is_hidden=True),
        TableColumn(
            key="known",
            title=lambda: pgettext("headcount", "Known"),
            text=lambda row: format_count(row.known),
            value=lambda row: row.known,
            width=70,
            kind="number",
            tone=lambda _row: "text2",
        ),
        TableColumn(
            key="declared",
            title=lambda: pgettext("headcount", "Declared"),
            text=lambda row: format_count(row.declared),
            value=lambda row: row.declared,
            width=76,
            kind="number",
        ),
        TableColumn(
            key="bracket",
            title=lambda: _("Bracket"),
            text=format_brackets,
            sort=lambda row: row.full_amount,
            width=136,
            kind="muted",
        ),
        TableColumn(
            key="price",
            title=lambda: pgettext("one year", "Dues"),
            value=lambda row: row.price,
            width=100,
            text=lambda row: "" if row.price is None else format_short_money(row.price, context.currency),
            kind="amount",
        ),
        TableColumn(
            key="change",
            title=lambda: _("Difference"),
            value=lambda row: row.change,
            width=108,
            kind="amount",
            text=lambda row: format_signed_money(row.change, context.currency) if row.change else "",
        ),
        TableColumn(
            key="outcome",
            title=lambda: _("Its call"),
            text=lambda row: _(row.outcome.label),
            width=150,
            kind="pill",
            tone=lambda row: _OUTCOME_STYLES.get(row.outcome, _DEFAULT_STYLE)[0],
            sign=lambda row: _OUTCOME_STYLES.get(row.outcome, _DEFAULT_STYLE)[1],
            sort=lambda row: list(HeadcountOutcome).index(row.outcome),
        ),
    )
