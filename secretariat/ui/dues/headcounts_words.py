"""The columns of « Effectifs », and the words for what a headcount does to a call."""

from __future__ import annotations

from collections.abc import Mapping

from secretariat.base.formats import money, short_money
from secretariat.base.i18n import _, pgettext
from secretariat.dues.phrases import signed_money
from secretariat.dues.rows.headcounts import HeadcountRow
from secretariat.dues.rules.headcounts import Outcome
from secretariat.dues.rules.scales import bracket_text
from secretariat.ui.dues.columns import Setting
from secretariat.ui.widgets.columns import Column

_LOOKS: Mapping[Outcome, tuple[str, str]] = {
    Outcome.UNKNOWN: ("bad", "act"),
    Outcome.AMEND: ("info", "wait"),
    Outcome.COMPLEMENT: ("warn", "part"),
    Outcome.CREDIT: ("warn", "part"),
    Outcome.INVOICED: ("plum", "act"),
    Outcome.BY_HAND: ("plum", "act"),
    Outcome.CORRECTED: ("ok", "done"),
    Outcome.SAME: ("ok", "done"),
}
_PLAIN = ("neutral", "none")


def consequence(row: HeadcountRow | None, currency: str) -> str:
    """« Même cotisation », « 300,00 € de plus : 600,00 € »; who has no call by bracket keeps it for the next one."""
    if row is None or row.outcome is Outcome.NEXT_CALL:
        return _("Will serve for the next call")
    if not row.change:
        return _(Outcome.SAME.label)
    values = {"amount": money(abs(row.change), currency), "price": money(row.price, currency)}
    return _("{amount} more: {price}", **values) if row.change > 0 else _("{amount} less: {price}", **values)


def headcount_columns(setting: Setting) -> tuple[Column, ...]:
    """In the design's order and widths."""

    def brackets(row: HeadcountRow) -> str:
        return " → ".join(map(bracket_text, dict.fromkeys((row.former_bracket, row.bracket))))

    def counted(count: int | None) -> str:
        return "" if count is None else str(count)

    return (
        Column(
            key="name",
            title=lambda: _("Member"),
            sort=lambda row: row.sort_key,
            kind="strong",
            width=184,
            min_width=130,
            stretch=1,
        ),
        Column(key="number", title=lambda: _("N°"), width=64, kind="muted", is_hidden=True),
        Column(
            key="known",
            title=lambda: pgettext("headcount", "Known"),
            text=lambda row: counted(row.known),
            value=lambda row: row.known,
            width=70,
            kind="number",
            tone=lambda _row: "text2",
        ),
        Column(
            key="declared",
            title=lambda: pgettext("headcount", "Declared"),
            text=lambda row: counted(row.declared),
            value=lambda row: row.declared,
            width=76,
            kind="number",
        ),
        Column(
            key="bracket",
            title=lambda: _("Bracket"),
            text=brackets,
            sort=lambda row: row.full_amount,
            width=136,
            kind="muted",
        ),
        Column(
            key="price",
            title=lambda: pgettext("one year", "Dues"),
            value=lambda row: row.price,
            width=100,
            text=lambda row: "" if row.price is None else short_money(row.price, setting.currency),
            kind="amount",
        ),
        Column(
            key="change",
            title=lambda: _("Difference"),
            value=lambda row: row.change,
            width=108,
            kind="amount",
            text=lambda row: signed_money(row.change, setting.currency) if row.change else "",
        ),
        Column(
            key="outcome",
            title=lambda: _("Its call"),
            text=lambda row: _(row.outcome.label),
            width=150,
            kind="pill",
            tone=lambda row: _LOOKS.get(row.outcome, _PLAIN)[0],
            sign=lambda row: _LOOKS.get(row.outcome, _PLAIN)[1],
            sort=lambda row: list(Outcome).index(row.outcome),
        ),
    )
