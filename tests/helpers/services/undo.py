"""Provide a minimal action for the undo tests."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.features.members.models import Category


def add_category(app: Application, name: str) -> int:
    with app.store.write("Category {name} added", name=name) as unit:
        return unit.add(Category(name=name)).id
