"""Define the validated commands for the annual report."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.annual_report.rules import LONGEST_SENTENCE, TYPED_KEYS, ReportCard


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveReportSentence:
    """Set the sentence under a card of a year's draft report; an empty text means no sentence."""

    year: int  # the season's starting year
    card: ReportCard
    text: str
    over: str | None = None  # the sentence that the edit started from

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        if len(self.text) > LONGEST_SENTENCE:
            check.add_error(
                "text",
                N_("This comment is longer than {most} characters. Shorten it."),
                most=LONGEST_SENTENCE,
            )
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveReportChapter:
    """Set the title and Markdown text of a chapter of a year's draft report; no title keeps the standard one."""

    year: int  # the season's starting year
    key: str
    title: str = ""
    text: str
    over: tuple[str, str] | None = None  # the title and text that the edit started from


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveTypedFigures:
    """A request to set figures by (starting year, key), in their indicators' units; None removes one."""

    values: Mapping[tuple[int, str], int | None]

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        for (year, key), value in self.values.items():
            if key not in TYPED_KEYS:
                raise ValueError(key)
            if value is not None and value < 0:
                check.add_error(f"{key}:{year}", N_("This figure cannot be negative."))
        check.finish()
