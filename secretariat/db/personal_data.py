"""Define how a table declares its row owners, erasure policies and legal retention (docs/design/sharing.md#erasure).

Exports and erasure are driven by these declarations. A test fails for a missing table, an undeclared link to a party,
or a text column without an erasure policy in a table with owners.
"""

from __future__ import annotations

import enum
from collections.abc import Mapping
from functools import cached_property
from typing import Any

from sqlalchemy import Column, String, Table
from sqlalchemy.orm import InstrumentedAttribute
from sqlalchemy.types import TypeDecorator

from secretariat.core.structs import Struct
from secretariat.db.column_types import EnumType
from secretariat.db.model_base import Record

Attribute = InstrumentedAttribute[Any]


class ErasurePolicy(enum.Enum):
    """Effect of anonymisation on a column of a person's own rows."""

    ERASED = "erased"
    NAMED = "named"  # replaced by the pseudonym
    STAYS = "stays"  # kept, though identifiers in it are replaced as in any other text


class LegalRetention(enum.Enum):
    """Legal reason for leaving rows unchanged, whoever they name."""

    MEETING = "meeting"  # records of a meeting that was held
    VOUCHER = "voucher"  # accounting vouchers, for ten years
    STATUTES = "statutes"  # the association's identity and statutes


class PersonalColumnSpec(Struct, frozen=True):
    """Declare a column of a table or of a linked table; with a ``label`` it appears in the PDF.

    The value of a column that ``is_identifier`` is searched for in all other texts.
    """

    attribute: Attribute
    label: str
    policy: ErasurePolicy
    is_identifier: bool = False

    @property
    def column(self) -> Column[Any]:
        return get_mapped_column(self.attribute)


def erased_column(attribute: Attribute, label: str = "", *, is_identifier: bool = False) -> PersonalColumnSpec:
    """Declare a column that anonymisation blanks."""
    return PersonalColumnSpec(attribute, label, ErasurePolicy.ERASED, is_identifier)


def pseudonym_column(attribute: Attribute, label: str = "", *, is_identifier: bool = False) -> PersonalColumnSpec:
    """Declare a column that anonymisation replaces with the person's pseudonym."""
    return PersonalColumnSpec(attribute, label, ErasurePolicy.NAMED, is_identifier)


def kept_column(attribute: Attribute, label: str = "") -> PersonalColumnSpec:
    """Declare a column that anonymisation keeps."""
    return PersonalColumnSpec(attribute, label, ErasurePolicy.STAYS)


class PersonalDataSpec(Struct, frozen=True, eq=False, dict=True):
    """Declare the personal data of one table. Its texts are cleaned unless a ``law`` retains them.

    A row belongs to a person when a link in ``whose`` refers to the person or to one of the person's rows (for a column
    of another table: when the person's row there refers to it), or when a column in ``known_by`` mentions the person.
    Links in ``beside`` add a row to a person's export without making the person its owner. Owned rows are deleted if
    ``delete_on_erasure``. Voucher retention starts at the date in ``dated``; ``file`` is the attachment column.
    With ``dated`` but no ``law``, only the file is a voucher. Users see the file under the first filled column of
    ``file_named_by``, else under the name with which it was stored.
    The date in ``active_on`` counts as dealings with the parties in ``whose``, and restarts their retention period.
    """

    kind: type[Record]
    title: str
    facts: tuple[PersonalColumnSpec, ...] = ()
    whose: tuple[Attribute, ...] = ()
    known_by: tuple[Attribute, ...] = ()
    beside: tuple[Attribute, ...] = ()
    delete_on_erasure: bool = False
    law: LegalRetention | None = None
    dated: Attribute | None = None
    file: Attribute | None = None
    file_named_by: tuple[Attribute, ...] = ()
    active_on: Attribute | None = None

    @property
    def table(self) -> Table:
        return self.kind.__table__  # type: ignore[return-value]

    @property
    def name(self) -> str:
        return self.table.name

    @property
    def has_owners(self) -> bool:
        return self.name == "party" or bool(self.whose or self.known_by)

    @cached_property
    def text_columns(self) -> tuple[str, ...]:
        """Return the names of the columns that can hold free text."""
        return tuple(column.name for column in self.table.columns if is_free_text_column(column))

    @cached_property
    def column_specs(self) -> Mapping[str, PersonalColumnSpec]:
        """Return the declarations of the table's own columns, by column name."""
        return {fact.column.name: fact for fact in self.facts if fact.column.table is self.table}


def ownerless_tables(title: str, *kinds: type[Record], law: LegalRetention | None = None) -> list[PersonalDataSpec]:
    """Declare tables whose rows belong to nobody. Their texts are still searched for names."""
    return [PersonalDataSpec(kind, title, law=law) for kind in kinds]


def get_mapped_column(attribute: Attribute) -> Column[Any]:
    column: Column[Any] = attribute.property.columns[0]
    return column


def is_free_text_column(column: Column[Any]) -> bool:
    """Return whether a column holds text or JSON, as opposed to an enum or another type."""
    if isinstance(column.type, EnumType):
        return False
    stored_type = column.type.impl if isinstance(column.type, TypeDecorator) else column.type
    return isinstance(stored_type, String)


def get_erased_value(column: Column[Any]) -> Any:
    """Return the value of an erased column: None if nullable, else its default or an empty string."""
    default: Any = column.default
    if column.nullable:
        return None
    if default is None:
        return ""
    if default.is_callable:
        return default.arg(None)
    return default.arg
