"""Names that are inserted by thousands are stored as those of single rows are."""

from __future__ import annotations

from hypothesis import given
from hypothesis import strategies as st
from sqlalchemy import Column, Integer, MetaData, Table, create_engine, insert, select
from sqlalchemy.orm import Session

from secretariat.db.bulk_insert import insert_columns
from secretariat.db.column_types import NameKeyType

NAMES = Table("name", MetaData(), Column("id", Integer, primary_key=True), Column("bare", NameKeyType, nullable=False))


@given(st.lists(st.text("ab1") | st.text("aB '-.\t\n_é’Œ") | st.text(st.characters(max_codepoint=0x17F)), min_size=1))
def test_many_names_are_as_bare_as_each_alone(names: list[str]) -> None:
    engine = create_engine("sqlite://")
    NAMES.create(engine)
    with Session(engine) as session:
        insert_columns(session, NAMES, [list(range(len(names))), names])
        for name in names:
            session.execute(insert(NAMES).values(bare=name))
        stored = session.scalars(select(NAMES.c.bare).order_by(NAMES.c.id)).all()
    engine.dispose()
    assert stored[: len(names)] == stored[len(names) :]
