"""Record the SQL statements that an association runs."""

from collections import Counter
from collections.abc import Callable

from sqlalchemy import event

from secretariat.application import Application


def count_statements(app: Application, action: Callable[[], object]) -> Counter[str]:
    """Run an action, and return how many times it sent each statement."""
    statements = Counter[str]()

    def count(_connection: object, _cursor: object, statement: str, *_more: object) -> None:
        statements[statement] += 1

    event.listen(app.store.engine, "before_cursor_execute", count)
    try:
        action()
    finally:
        event.remove(app.store.engine, "before_cursor_execute", count)
    return statements
