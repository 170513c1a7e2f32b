"""Create a club whose class is full, and answer the question about it."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.dues.models import ClassSchedule
from tests.helpers.dance_club import DanceClub
from tests.helpers.families import add_person


@contextmanager
def choosing(*, waits: bool) -> Iterator[list[ActionQuestion]]:
    """Answer the questions about full classes, and collect them. Other questions take their proposed answer."""
    asked = []

    def answer(question: ActionQuestion) -> bool:
        if "est complet" not in question.title:
            return False
        asked.append(question)
        return waits

    with answering(answer):
        yield asked


class FullClub(DanceClub):
    """The dance club, in which Bea holds the only place in Jazz."""

    def __init__(self, app: Application) -> None:
        super().__init__(app)
        self.set_capacity(1)
        self.notices: list[str] = []
        app.store.changes.subscribe(lambda change: self.notices.extend(change.notices))

    def set_capacity(self, capacity: int) -> None:
        with self.app.store.write("Places changed") as unit:
            schedule = unit.session.scalar(select(ClassSchedule)) or ClassSchedule(activity_id=self.jazz, year=2026)
            schedule.capacity = capacity
            unit.add(schedule)

    def add(self, name: str, *activity_ids: int, waits: bool = True, year: int = 2026, **fields: Any) -> int:
        """Add a member as her form does, by default for Jazz."""
        with choosing(waits=waits):
            ids = activity_ids or (self.jazz,)
            return add_person(self.app, name, joined_on=self.app.today, season_year=year, activity_ids=ids, **fields)

    def list_waiting(self, year: int = 2026) -> list[str]:
        return [row.name for row in self.app.dues.waiting_pupils(year)]
