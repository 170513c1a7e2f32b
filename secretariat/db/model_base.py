"""Define the base class of ORM models, with ids that are never reused and a version column."""

from typing import Any, ClassVar

from sqlalchemy import Column, MetaData
from sqlalchemy.orm import DeclarativeBase, Mapped, declared_attr, mapped_column
from sqlalchemy.types import TypeEngine

from secretariat.core.roles import Permission
from secretariat.core.text_normalization import collapse_spaces, to_single_line
from secretariat.db.column_types import Identifier, is_single_line_type

NAMING_CONVENTION = {
    "ix": "ix_%(table_name)s_%(column_0_N_name)s",
    "uq": "uq_%(table_name)s_%(column_0_N_name)s",
    "ck": "ck_%(table_name)s_%(constraint_name)s",
    "fk": "fk_%(table_name)s_%(column_0_N_name)s",
    "pk": "pk_%(table_name)s",
}


ANNOUNCED: dict[str, object] = {"is_announced": True}
"""Column ``info`` for values that were announced to people, who must be notified of changes."""

DERIVED: dict[str, object] = {"is_derived": True}
"""Column ``info`` for values that look typed, but that the program computes."""

DEFAULT_NAME: dict[str, object] = {"is_default_name": True}
"""Column ``info`` for the choice whose label names a row until it is renamed."""

FREE_FIELDS: dict[str, object] = {"has_free_fields": True}
"""Column ``info`` for the values of the fields that the association has named itself."""

TYPED_UNSIGNED: dict[str, object] = {"is_typed_unsigned": True}
"""Column ``info`` for an amount that is typed without a sign, and stored as negative for an expense."""


def build_permission_info(permission: Permission) -> dict[str, object]:
    """Build the ``info`` of a column whose update needs another permission than its table."""
    return {"permission": permission}


def has_mark(column: Column[Any], mark: dict[str, object]) -> bool:
    return column.info.items() >= mark.items()


class Base(DeclarativeBase):
    """Share one metadata among all tables, with the same constraint names on every database."""

    metadata = MetaData(naming_convention=NAMING_CONVENTION)


class Record(Base):
    """Base class of journaled rows, with an ``id`` that is never reused and a ``version`` counter.

    Use a singular ``__tablename__`` and put indexes and constraints in the tuple ``__extra__``.
    An untranslated ``__label__`` names the rows that users should check on paper after a repair lost some.
    Subclasses may share a table that has a ``kind`` column: each class gives its value as ``__identity__``.

    A change needs the permission of the model's feature, unless ``__permission__`` or, for an update, a column's
    ``build_permission_info`` gives another. An action that changes a row may also change rows of the models in its
    ``__side_effects__``, whatever they need; ``__caused_by__`` says the same from the other side
    (docs/design/sharing.md#roles).
    """

    __abstract__ = True
    __label__: ClassVar[str] = ""
    # For a numbered record: SQL over ``t`` and its ``party`` for the fields of ``RecordDetail`` from ``kind`` on, and
    # the message that names its number.
    __details__: ClassVar[str] = ""
    __number_label__: ClassVar[str] = ""
    __has_legal_number__: ClassVar[bool] = False  # the law forbids giving the same number twice
    __serial_number__: ClassVar[str] = ""  # SQL that gives a number from a counter, as "series-rank"
    __is_derived__: ClassVar[bool] = False  # the program fills the table from what was typed elsewhere
    __extra__: ClassVar[tuple[Any, ...]] = ()
    __identity__: ClassVar[str | None] = None
    __permission__: ClassVar[Permission | None] = None
    __side_effects__: ClassVar[tuple[type, ...]] = ()
    __caused_by__: ClassVar[tuple[type, ...]] = ()

    id: Mapped[int] = mapped_column(Identifier, primary_key=True, sort_order=-2)
    version: Mapped[int] = mapped_column(default=1, sort_order=-1)

    def __setattr__(self, name: str, value: Any) -> None:
        """Remove line breaks from any value assigned to a single-line column."""
        column = self.__table__.columns.get(name)
        if column is not None and is_single_line_type(column.type):
            value = to_single_line(value)
        super().__setattr__(name, value)

    @classmethod
    def column_values(cls, source: object, *, skipped: tuple[str, ...] = ()) -> dict[str, Any]:
        """Return the attributes of ``source`` named like this table's columns, except ``id`` and ``version``.

        Strings are trimmed. If ``source`` is a dataclass, ``skipped`` names its fields that match no column; any other
        such field raises ``TypeError``.
        """
        names = getattr(source, "__dataclass_fields__", ())
        if unmatched := [name for name in names if name not in cls.__table__.columns and name not in skipped]:
            raise TypeError(f"{cls.__name__} lacks columns for {type(source).__name__}: {', '.join(unmatched)}")

        return {
            column.name: _trim(getattr(source, column.name), column.type)
            for column in cls.__table__.columns
            if column.name not in Record.__annotations__ and hasattr(source, column.name)
        }

    @classmethod
    def list_first_rows(cls) -> list[dict[str, Any]]:
        """List the rows that a new association starts with, by column name. A migration gives them to older ones."""
        return []

    @classmethod
    def list_announced_columns(cls) -> tuple[str, ...]:
        """Return the names of the columns marked ``ANNOUNCED``, whose changes people must be notified of."""
        return tuple(column.name for column in cls.__table__.columns if column.info.items() >= ANNOUNCED.items())

    @classmethod
    def get_column_permission(cls, name: str) -> Permission | None:
        """Return the permission that an update of a column needs, if the column declares one."""
        column = cls.__table__.columns.get(name)
        return None if column is None else column.info.get("permission")

    @declared_attr.directive
    def __mapper_args__(cls) -> dict[str, Any]:
        has_own_table = "__tablename__" in cls.__dict__
        arguments: dict[str, Any] = {}
        if has_own_table:
            arguments["version_id_col"] = cls.__table__.c.version
        if not cls.__identity__:
            return arguments

        arguments["polymorphic_identity"] = cls.__identity__
        if has_own_table:
            arguments["polymorphic_on"] = "kind"
        else:
            # A subclass's columns must load with its row, or the journal would not know their value before a change.
            arguments["polymorphic_load"] = "inline"
        return arguments

    @declared_attr.directive
    def __table_args__(cls) -> tuple[Any, ...] | None:
        return (*cls.__extra__, {"sqlite_autoincrement": True}) if "__tablename__" in cls.__dict__ else None


def _trim(value: Any, kind: TypeEngine[Any]) -> Any:
    if type(value) is not str:
        return value
    return collapse_spaces(value) if is_single_line_type(kind) else value.strip()
