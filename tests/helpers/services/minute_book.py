"""Tamper with the database, for the tests of the minute book."""

from __future__ import annotations

from typing import Any

from sqlalchemy import text

from secretariat.application import Application


def change(app: Application, statement: str, **values: Any) -> None:
    """Execute raw SQL that must affect exactly one row."""
    with app.store.engine.execution_options(secretariat_write=True).begin() as connection:
        assert connection.execute(text(statement), values).rowcount == 1
