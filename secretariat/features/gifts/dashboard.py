"""List on the home page what is to do about tax receipts."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime

from secretariat.application import Application
from secretariat.features.gifts import FEATURE
from secretariat.features.gifts.service import GiftsService
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem


@TODO_ITEMS.implement(FEATURE)
def _list_todo_items(app: Application, _now: datetime) -> Iterable[TodoItem]:
    return app.service(GiftsService).todo_items()
