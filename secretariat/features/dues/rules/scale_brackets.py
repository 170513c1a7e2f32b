"""Validate the brackets of a dues scale and find the line that applies to a member (COT-2)."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_number
from secretariat.core.structs import Struct
from secretariat.features.members.rules.sizes import SizeMeasure


class InvalidBracketError(UserError):
    """Error for a bracket that leaves a gap, overlaps another or has impossible bounds."""


class BracketStartError(InvalidBracketError):
    """The bracket begins at the wrong headcount."""


class MissingHeadcountError(UserError):
    """The dues depend on a headcount that is not known."""


class MissingScaleLineError(UserError):
    """The scale has no amount for the category."""


class ScaleLineRow(Struct, frozen=True, kw_only=True):
    """Hold a category's amount between two sizes, both included; the last bracket has no upper bound."""

    category_id: int
    category: str = ""
    from_headcount: int = 0
    to_headcount: int | None = None
    amount: Decimal
    is_never_reduced: bool = False

    @property
    def is_flat(self) -> bool:
        """Return whether the amount applies to every headcount."""
        return self.from_headcount == 0 and self.to_headcount is None

    @property
    def bracket(self) -> str:
        """Return the bracket code stored with a due: ``10-25``, ``51+``, or empty for a flat amount."""
        return "" if self.is_flat else encode_bracket(self.from_headcount, self.to_headcount)

    def covers(self, headcount: int) -> bool:
        return self.from_headcount <= headcount and (self.to_headcount is None or headcount <= self.to_headcount)


def encode_bracket(from_headcount: int, to_headcount: int | None) -> str:
    """Return the stored code of a headcount bracket, such as ``10-25`` or ``51+``."""
    return f"{from_headcount}+" if to_headcount is None else f"{from_headcount}-{to_headcount}"


def format_bracket(bracket: str) -> str:
    """Format a headcount bracket code for display: « 10–25 », « 51 et + », or empty for a flat amount."""
    bracket = re.sub("[0-9]+", lambda bound: format_number(int(bound[0])), bracket)
    if bracket.endswith("+"):
        return _("{count} and more", count=bracket[:-1])
    return bracket.replace("-", "–")


def find_bracket_errors(lines: Sequence[ScaleLineRow]) -> dict[int, UserError]:
    """Return the errors in a scale's headcount brackets, by line index; empty if all are valid.

    In each category, brackets must start at 0, have no gap or overlap, and end open. Only the first error of a category
    is reported, because the later brackets depend on it.
    """
    errors: dict[int, UserError] = {}
    for indices in _group_indices_by_category(lines).values():
        errors.update(_find_category_errors(lines, indices))
    return errors


def find_scale_line(
    lines: Iterable[ScaleLineRow], headcount: int | None, category: str, measure: SizeMeasure = SizeMeasure.HEADCOUNT
) -> ScaleLineRow:
    """Find the line that covers a size among the scale lines of one category.

    Raises ``MissingScaleLineError`` or ``MissingHeadcountError``.
    """
    candidates = list(lines)
    if len(candidates) == 1 and candidates[0].is_flat:
        return candidates[0]

    for line in candidates:
        if headcount is None:
            raise MissingHeadcountError(
                measure.pick(
                    N_("The headcount is not known: enter it on the member's sheet."),
                    N_("The turnover is not known: enter it on the member’s record."),
                )
            )
        if line.covers(headcount):
            return line
    raise MissingScaleLineError(N_("The category “{category}” has no rate. Add it to the scale."), category=category)


def group_lines_by_category(lines: Iterable[ScaleLineRow]) -> Mapping[int, tuple[ScaleLineRow, ...]]:
    """Group scale lines by category id, in ascending bracket order."""
    grouped: dict[int, list[ScaleLineRow]] = {}
    for line in lines:
        grouped.setdefault(line.category_id, []).append(line)
    return {key: tuple(sorted(group, key=lambda line: line.from_headcount)) for key, group in grouped.items()}


def _group_indices_by_category(lines: Sequence[ScaleLineRow]) -> Mapping[int, list[int]]:
    grouped: dict[int, list[int]] = {}
    for index, line in enumerate(lines):
        grouped.setdefault(line.category_id, []).append(index)
    for indices in grouped.values():
        indices.sort(key=lambda index: lines[index].from_headcount)
    return grouped


def _find_category_errors(lines: Sequence[ScaleLineRow], indices: Sequence[int]) -> dict[int, UserError]:
    expected_start = 0
    previous: ScaleLineRow | None = None
    for index in indices:
        line = lines[index]
        error = _find_line_error(line, previous, expected_start)
        if error is not None:
            return {index: error}
        if line.to_headcount is not None:
            expected_start = max(expected_start, line.to_headcount + 1)
        previous = line

    if previous is None or previous.to_headcount is None:
        return {}
    unbounded = InvalidBracketError(
        N_("“{category}” has no rate above {last}. Leave the maximum of {bracket} empty."),
        category=previous.category,
        last=format_number(previous.to_headcount),
        bracket=format_bracket(previous.bracket),
    )
    return {indices[-1]: unbounded}


def _find_line_error(line: ScaleLineRow, previous: ScaleLineRow | None, expected: int) -> UserError | None:
    bracket = format_bracket(encode_bracket(line.from_headcount, line.to_headcount))
    if line.from_headcount < 0 or (line.to_headcount is not None and line.to_headcount < line.from_headcount):
        return InvalidBracketError(
            N_("“{category}”: the bracket {bracket} ends before it starts. Correct one of its bounds."),
            category=line.category,
            bracket=bracket,
        )

    if previous is None:
        if line.from_headcount == 0:
            return None
        return BracketStartError(
            N_("“{category}”: the first bracket must start at 0, not at {start}."),
            category=line.category,
            start=line.from_headcount,
        )

    if previous.to_headcount is None or line.from_headcount < expected:
        return BracketStartError(
            N_("“{category}”: the brackets {previous} and {bracket} overlap. Correct one of their bounds."),
            category=line.category,
            previous=format_bracket(encode_bracket(previous.from_headcount, previous.to_headcount)),
            bracket=bracket,
        )
    if line.from_headcount > expected:
        return BracketStartError(
            N_("“{category}” has no rate between {previous} and {bracket}. Start the second one at {expected}."),
            category=line.category,
            previous=format_bracket(previous.bracket),
            bracket=bracket,
            expected=expected,
        )
    return None
