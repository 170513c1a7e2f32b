"""Define the rows, columns and groups of the table that lists the lines of an import."""

from __future__ import annotations

from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.core.tones import Tone
from secretariat.features.member_import.rows import (
    ImportLine,
    LineStatus,
    MemberImportAction,
)
from secretariat.ui.widgets.table_column import TableColumn

NON_MEMBER_CHIP = "nobody"  # lines that are headings, totals, gifts, refunds or further contacts


class _PillStyle(NamedTuple):
    tone: Tone
    sign: str


_PILL_STYLES = {
    LineStatus.NEW: _PillStyle("ok", "done"),
    LineStatus.CHANGED: _PillStyle("info", "part"),
    LineStatus.UNCHANGED: _PillStyle("neutral", "none"),
    LineStatus.DOUBTFUL: _PillStyle("warn", "act"),
    LineStatus.REFUSED: _PillStyle("bad", "act"),
}


class ImportReviewRow(Struct, frozen=True, kw_only=True):
    """Wrap an imported line as a table row whose id is the line's key."""

    id: int
    line: ImportLine


def build_review_columns() -> tuple[TableColumn, ...]:
    return (
        TableColumn(
            key="line",
            title=lambda: _("Line"),
            text=lambda row: str(row.line.line),
            sort=lambda row: row.line.line,
            width=64,
            kind="number",
        ),
        TableColumn(
            key="name",
            title=lambda: _("Name"),
            text=lambda row: row.line.name or "—",
            width=180,
            stretch=1,
        ),
        TableColumn(
            key="status",
            title=lambda: _("What will be done"),
            text=lambda row: format_line_outcome(row.line),
            kind="pill",
            tone=lambda row: _get_pill_style(row.line).tone,
            sign=lambda row: _get_pill_style(row.line).sign,
            width=150,
        ),
        TableColumn(
            key="detail",
            title=lambda: _("Detail"),
            text=lambda row: _format_detail(row.line),
            kind="muted",
            width=220,
            stretch=6,
            tip=lambda row: _format_detail(row.line),
        ),
    )


def _format_detail(line: ImportLine) -> str:
    """Return a line's summary or, for a new member, the warnings and values not shown in other columns."""
    if not line.is_new or line.reasons:
        return line.summary
    values = [
        difference.after for difference in line.differences if difference.after and difference.after not in line.name
    ]
    return " · ".join((*line.warnings, *values))


def get_chip_key(line: ImportLine) -> str:
    """Return the key of a line's filter chip. Headings and totals do not count as rejected."""
    if line.handling and line.status in (LineStatus.REFUSED, LineStatus.UNCHANGED):
        return NON_MEMBER_CHIP
    return str(line.status)


def get_group_heading(row: ImportReviewRow) -> tuple[int, str]:
    """Return the ``(rank, title)`` of a line's group. Lines that need attention rank first."""
    line = row.line
    if line.status is LineStatus.DOUBTFUL:
        return 0, _("To decide")
    if get_chip_key(line) == LineStatus.REFUSED:
        return 1, _("To correct in your file")
    is_named = line.may_be_member and bool(line.handling)  # a heading in capitals, or a firm with only a name
    if is_named or line.is_held or (line.warnings and not line.handling):
        return 2, _("To check")
    if line.status is LineStatus.CHANGED:
        return (3, _("Payments")) if line.is_payment else (4, _("Changed"))
    if get_chip_key(line) == NON_MEMBER_CHIP:
        return 7, _("Other lines")
    if line.status is LineStatus.NEW:
        return 5, _("New")
    return 6, _("Nothing to do")


def format_line_outcome(line: ImportLine) -> str:
    """Return the label of what the import will do with a line, given the user's choice."""
    if line.needs_choice:
        return _("To be chosen")
    if line.handling or line.choice is MemberImportAction.SKIP:
        return line.handling or _("Line skipped")
    if line.status is LineStatus.DOUBTFUL:
        return _("To be created") if line.choice is MemberImportAction.CREATE else _("To be merged")
    if line.is_payment and line.status is LineStatus.CHANGED:
        return _("Payment")
    return {
        LineStatus.NEW: _("To be created"),
        LineStatus.CHANGED: _("To be changed"),
        LineStatus.UNCHANGED: _("No change"),
        LineStatus.REFUSED: _("Line rejected"),
    }[line.status]


def _get_pill_style(line: ImportLine) -> _PillStyle:
    if line.status is LineStatus.DOUBTFUL and not line.needs_choice:
        chosen = {
            MemberImportAction.CREATE: LineStatus.NEW,
            MemberImportAction.MERGE: LineStatus.CHANGED,
            MemberImportAction.SKIP: LineStatus.UNCHANGED,
        }
        return _PILL_STYLES[chosen[line.choice]]

    is_skipped = line.handling or (line.choice is MemberImportAction.SKIP and line.status is not LineStatus.DOUBTFUL)
    if line.warnings and line.is_written and not is_skipped:
        return _PillStyle("warn", "part")
    return _PILL_STYLES[LineStatus.UNCHANGED if is_skipped else line.status]
