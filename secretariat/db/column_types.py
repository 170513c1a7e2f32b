"""Define column types for money, datetimes, enums and JSON, on both SQLite and PostgreSQL."""

from __future__ import annotations

import enum
import json
from datetime import UTC, datetime
from decimal import Decimal
from typing import Any

from sqlalchemy import BigInteger, ColumnElement, DateTime, Integer, String, Text, type_coerce
from sqlalchemy.engine import Dialect
from sqlalchemy.sql import operators
from sqlalchemy.sql.operators import OperatorType
from sqlalchemy.types import TypeDecorator, TypeEngine

from secretariat.core.text_normalization import name_key

LargeInteger = BigInteger().with_variant(Integer(), "sqlite")
Identifier = LargeInteger
NormalizedString = String().with_variant(String(collation="C"), "postgresql")


class NameKeyType(TypeDecorator[str]):
    """Reduce a name to its comparison key whenever it is stored, searched for or restored."""

    impl = String
    cache_ok = True

    def load_dialect_impl(self, dialect: Dialect) -> TypeEngine[Any]:
        return dialect.type_descriptor(String(collation="C") if dialect.name == "postgresql" else String())

    def process_bind_param(self, value: str | None, dialect: Dialect) -> str | None:
        return None if value is None else name_key(value)


def is_single_line_type(column_type: TypeEngine[Any]) -> bool:
    """Return whether a column type holds single-line text. Multi-line columns use ``Text``."""
    return type(column_type) is String


class Cents(TypeDecorator[Decimal]):
    """Store money as whole hundredths. Floats and amounts with a third decimal are rejected."""

    impl = BigInteger
    cache_ok = True

    class Comparator(TypeDecorator.Comparator[Decimal]):
        """Keep a sum or a difference in this type. It would otherwise be read as a plain number, 100 times too big."""

        def operate(self, op: OperatorType, *other: Any, **kwargs: Any) -> ColumnElement[Any]:
            result = super().operate(op, *other, **kwargs)
            return type_coerce(result, self.type) if op in (operators.add, operators.sub) else result

    comparator_factory = Comparator

    @property
    def python_type(self) -> type[Decimal]:
        return Decimal

    def process_bind_param(self, value: Decimal | None, dialect: Dialect) -> int | None:
        """Convert an amount to integer cents, rejecting floats and fractions of a cent."""
        if value is None:
            return None
        if isinstance(value, float):
            raise TypeError("money is a Decimal, never a float")
        cents = Decimal(value) * 100
        if cents != cents.to_integral_value():
            raise ValueError(f"money has two decimals at most, not {value}")
        return int(cents)

    def process_result_value(self, value: int | None, dialect: Dialect) -> Decimal | None:
        return None if value is None else Decimal(value).scaleb(-2)


class UtcDateTime(TypeDecorator[datetime]):
    """Store a timezone-aware datetime in UTC."""

    impl = DateTime
    cache_ok = True

    @property
    def python_type(self) -> type[datetime]:
        return datetime

    def load_dialect_impl(self, dialect: Dialect) -> TypeEngine[Any]:
        return dialect.type_descriptor(DateTime(timezone=dialect.name == "postgresql"))

    def process_bind_param(self, value: datetime | None, dialect: Dialect) -> datetime | None:
        """Convert an aware datetime to UTC, dropping the zone for SQLite; reject naive ones."""
        if value is None:
            return None
        if value.tzinfo is None:
            raise ValueError("an instant needs a time zone")
        value = value.astimezone(UTC)
        return value if dialect.name == "postgresql" else value.replace(tzinfo=None)

    def process_result_value(self, value: datetime | None, dialect: Dialect) -> datetime | None:
        """Return the stored value as an aware UTC datetime."""
        if value is None:
            return None
        return value.replace(tzinfo=UTC) if value.tzinfo is None else value.astimezone(UTC)


class EnumType(TypeDecorator[enum.StrEnum]):
    """Store a member of a string enum by its value."""

    impl = String
    cache_ok = True

    def __init__(self, enum_class: type[enum.StrEnum], length: int | None = 32) -> None:
        super().__init__(length)
        self.enum_class = enum_class

    def process_bind_param(self, value: str | None, dialect: Dialect) -> str | None:
        return None if value is None else str(self.enum_class(value))

    def process_result_value(self, value: str | None, dialect: Dialect) -> enum.StrEnum | None:
        return None if value is None else self.enum_class(value)

    def result_processor(self, dialect: Dialect, coltype: object) -> Any:
        """Return a fast lookup from value to enum member: a list of 100,000 people reads four per row."""
        members: dict[str | None, enum.StrEnum | None] = {member.value: member for member in self.enum_class}
        members[None] = None
        return members.__getitem__


class Json(TypeDecorator[Any]):
    """Store a small structure of plain values as JSON text with sorted keys."""

    impl = Text
    cache_ok = True

    def process_bind_param(self, value: Any, dialect: Dialect) -> str | None:
        return None if value is None else json.dumps(value, ensure_ascii=False, sort_keys=True)

    def process_result_value(self, value: str | None, dialect: Dialect) -> Any:
        return None if value is None else json.loads(value)


class JsonOrNone(Json):
    """Store JSON in which None is a real value (« no limit »), distinct from SQL NULL."""

    cache_ok = True
    should_evaluate_none = True

    def process_bind_param(self, value: Any, dialect: Dialect) -> str | None:
        return json.dumps(value, ensure_ascii=False, sort_keys=True)
