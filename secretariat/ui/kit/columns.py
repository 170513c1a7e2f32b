"""Declare the columns of a list with functions that mypy checks against its row class."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal
from typing import Generic, TypedDict, TypeVar, Unpack

from secretariat.core.locale_formatting import NOTHING, format_short_date
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.widgets.table_column import ColumnKind, TableColumn

R = TypeVar("R")


class ColumnOptions(TypedDict, Generic[R], total=False):
    """Hold the appearance of a column; see ``TableColumn``."""

    kind: ColumnKind
    width: int
    min_width: int
    stretch: int
    is_brief: bool
    is_hidden: bool
    sort: Callable[[R], object]
    tip: Callable[[R], str]


class Columns(list[TableColumn], Generic[R]):
    """Collect the columns of a list of ``R``. Each has a unique key, a title and a function that reads a row."""

    def add_text(self, key: str, title: str, text: Callable[[R], str], **options: Unpack[ColumnOptions[R]]) -> None:
        self.append(TableColumn(key=key, title=lambda: title, text=text, **options))

    def add_name(self, key: str, title: str, text: Callable[[R], str], **options: Unpack[ColumnOptions[R]]) -> None:
        """Add the column that identifies a row: in bold, wide, and kept in a narrow window."""
        defaults = ColumnOptions[R](kind="strong", width=260, min_width=160, stretch=4, is_brief=True)
        self.add_text(key, title, text, **(defaults | options))

    def add_date(
        self,
        key: str,
        title: str,
        day: Callable[[R], date | None],
        text: Callable[[R], str] | None = None,
        **options: Unpack[ColumnOptions[R]],
    ) -> None:
        """Add a column that sorts and exports ``day``. It shows ``text``, or the short date."""

        def format_day(row: R) -> str:
            value = day(row)
            return format_short_date(value) if value else NOTHING

        options.setdefault("width", 108)
        self.append(TableColumn(key=key, title=lambda: title, text=text or format_day, value=day, **options))

    def add_number(
        self,
        key: str,
        title: str,
        number: Callable[[R], int | Decimal | None],
        text: Callable[[R], str] | None = None,
        **options: Unpack[ColumnOptions[R]],
    ) -> None:
        """Add a column that sorts and exports ``number``. It shows ``text``, or the number with a dash for zero."""
        options.setdefault("kind", "number")
        text = text or (lambda row: str(number(row) or NOTHING))
        self.append(TableColumn(key=key, title=lambda: title, text=text, value=number, **options))

    def add_status(self, key: str, title: str, status: Callable[[R], PillSpec], *, width: int = 176) -> None:
        """Add a column of coloured badges."""
        self.append(
            TableColumn(
                key=key,
                title=lambda: title,
                kind="pill",
                text=lambda row: status(row).text,
                tone=lambda row: status(row).tone,
                sign=lambda row: status(row).sign,
                width=width,
                is_brief=True,
            )
        )
