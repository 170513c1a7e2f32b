"""Find the money that a list of members says was paid for something other than the dues."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from secretariat.core.i18n import _
from secretariat.features.member_import.amount_cells import sum_cell
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.imported_lines import ImportedLines
from secretariat.features.member_import.money_titles import TitleHint, find_title_hint, has_other_subject
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.formats.header_detection import split_header_words
from secretariat.importing.left_out import LeftOutAmount


def iter_other_amounts(lines: ImportedLines, dues_columns: Collection[int]) -> Iterator[LeftOutAmount]:
    """Yield the amounts of the columns such as « Don » and « Repas payé », which only stay on the records."""
    for position, header in enumerate(lines.table.headers):
        role = lines.mapping.roles.get(position, ColumnRole.INFORMATION)
        is_text = lines.mapping.keys[position] == KEPT_AS_EXTRA and role is ColumnRole.INFORMATION
        if not is_text or position in dues_columns or not _is_other_payment_title(header):
            continue

        reason = _("The column “{column}” is not about dues.", column=header)
        for index, draft in enumerate(lines.drafts):
            amount = sum_cell(lines.get_cells(index)[position])
            if amount and not (draft.is_title_or_total or draft.is_second):
                yield LeftOutAmount(draft.line, draft.name, amount, reason)


def _is_other_payment_title(header: str) -> bool:
    hint = find_title_hint(header)
    is_other_subject = has_other_subject(" ".join(split_header_words(header)))
    return hint is TitleHint.APART or (hint is TitleHint.PAID and is_other_subject)
