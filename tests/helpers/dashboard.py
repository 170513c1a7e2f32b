"""Read the to-do list of the home page without a window."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.features.dashboard.todos import sort_todos
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem


def load_todos(app: Application) -> tuple[TodoItem, ...]:
    """Load the to-do items of the features in use, in the order of the page."""
    now = app.clock.now().astimezone(app.zone)
    return sort_todos(item for load in TODO_ITEMS.enabled(app.enabled_features) for item in load(app, now))
