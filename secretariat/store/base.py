"""The common ancestor of mapped classes: integer ids never reused, and a version on every record."""

from typing import Any, ClassVar

from sqlalchemy import MetaData
from sqlalchemy.orm import DeclarativeBase, Mapped, declared_attr, mapped_column
from sqlalchemy.types import TypeEngine

from secretariat.base.text import on_one_line, squeeze
from secretariat.store.types import Identifier, is_one_line

NAMING = {
    "ix": "ix_%(table_name)s_%(column_0_N_name)s",
    "uq": "uq_%(table_name)s_%(column_0_N_name)s",
    "ck": "ck_%(table_name)s_%(constraint_name)s",
    "fk": "fk_%(table_name)s_%(column_0_N_name)s",
    "pk": "pk_%(table_name)s",
}


ANNOUNCED = {"is_announced": True}
"""The ``info`` of a column that people were told, and whose change they do not know of by themselves."""


class Base(DeclarativeBase):
    """All tables share this metadata; constraints have the same names on every database."""

    metadata = MetaData(naming_convention=NAMING)


class Record(Base):
    """A journaled row: ``id`` (never reused) and ``version`` (one more at every change).

    Define ``__tablename__`` in the singular. Indexes and constraints go to ``__extra__``, a tuple. The rows of a
    table that is ``__repeated__`` are copied with the event that they name.
    """

    __abstract__ = True
    __extra__: ClassVar[tuple[Any, ...]] = ()
    __repeated__: ClassVar[bool] = False

    id: Mapped[int] = mapped_column(Identifier, primary_key=True, sort_order=-2)
    version: Mapped[int] = mapped_column(default=1, sort_order=-1)

    def __setattr__(self, name: str, value: Any) -> None:
        """Names, titles, places: what was pasted on several lines is kept on one, whatever way it came."""
        column = self.__table__.columns.get(name)
        super().__setattr__(name, on_one_line(value) if column is not None and is_one_line(column.type) else value)

    @classmethod
    def told_by(cls, source: object) -> dict[str, Any]:
        """What a request, or another row, says of a row of this table: by column, its fields of the same names."""
        return {
            each.name: _trimmed(getattr(source, each.name), each.type)
            for each in cls.__table__.columns
            if each.name not in Record.__annotations__ and hasattr(source, each.name)
        }

    @classmethod
    def announced(cls) -> tuple[str, ...]:
        """The columns that are :data:`ANNOUNCED`."""
        return tuple(each.name for each in cls.__table__.columns if each.info == ANNOUNCED)

    @declared_attr.directive
    def __mapper_args__(cls) -> dict[str, Any]:
        return {"version_id_col": cls.__table__.c.version} if "__tablename__" in cls.__dict__ else {}

    @declared_attr.directive
    def __table_args__(cls) -> tuple[Any, ...]:
        return (*cls.__extra__, {"sqlite_autoincrement": True})


def _trimmed(value: Any, kind: TypeEngine[Any]) -> Any:
    if type(value) is not str:
        return value
    return squeeze(value) if is_one_line(kind) else value.strip()
