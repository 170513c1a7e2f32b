"""Define the columns of the « Effectifs » list."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_money
from secretariat.core.tones import Tone
from secretariat.features.dues.rows.headcounts import DueHeadcountRow
from secretariat.features.dues.rules.headcount_corrections import (
    HeadcountOutcome,
)
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.text.dues_phrases import format_signed_money
from secretariat.features.dues.ui.column_context import DuesColumnContext
from secretariat.ui.widgets.table_column import TableColumn

if TYPE_CHECKING:
    pass


class _OutcomeStyle(NamedTuple):
    tone: Tone
    sign: str


_OUTCOME_STYLES = {
    HeadcountOutcome.UNKNOWN: _OutcomeStyle("bad", "act"),
    HeadcountOutcome.AMEND: _OutcomeStyle("info", "wait"),
    HeadcountOutcome.COMPLEMENT: _OutcomeStyle("warn", "part"),
    HeadcountOutcome.CREDIT: _OutcomeStyle("warn", "part"),
    HeadcountOutcome.INVOICED: _OutcomeStyle("plum", "act"),
    HeadcountOutcome.BY_HAND: _OutcomeStyle("plum", "act"),
    HeadcountOutcome.CORRECTED: _OutcomeStyle("ok", "done"),
    HeadcountOutcome.SAME: _OutcomeStyle("ok", "done"),
}


_DEFAULT_STYLE = _OutcomeStyle("neutral", "none")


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
        TableColumn(key="number", title=lambda: _("No."), width=64, kind="muted", is_hidden=True),
        TableColumn(
            key="known",
            title=lambda: pgettext("headcount", "Known"),
            text=lambda row: format_count(row.known),
            value=lambda row: row.known,
            width=92,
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
            title=lambda: _("Effect on dues"),
            text=lambda row: _(row.outcome.label),
            width=150,
            kind="pill",
            tone=lambda row: _OUTCOME_STYLES.get(row.outcome, _DEFAULT_STYLE).tone,
            sign=lambda row: _OUTCOME_STYLES.get(row.outcome, _DEFAULT_STYLE).sign,
            sort=lambda row: list(HeadcountOutcome).index(row.outcome),
        ),
    )
