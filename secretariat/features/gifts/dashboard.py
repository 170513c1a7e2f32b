"""List on the home page what is to do about tax receipts."""

from __future__ import annotations

from datetime import datetime

from secretariat.application import Application
from secretariat.features.gifts import FEATURE
from secretariat.features.gifts.summaries import iter_todo_items
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem


@TODO_ITEMS.implement(FEATURE)
def list_gift_todos(app: Application, now: datetime) -> list[TodoItem]:
    with app.store.read() as unit:
        return list(iter_todo_items(unit.session, now.date()))
