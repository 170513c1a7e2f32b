"""Name on the home page the first person who waits for a class in which a place is free."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime
from typing import TYPE_CHECKING

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.classes import FEATURE
from secretariat.features.classes.routes import EnrolWaitingPupilRoute
from secretariat.features.dues.queries.class_places import load_awaited_places
from secretariat.features.dues.text.place_phrases import format_former_pupils, format_waiting_count
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem, Urgency

if TYPE_CHECKING:
    from secretariat.application import Application


@TODO_ITEMS.implement(FEATURE, order=21)
def _load_waiting_todos(app: Application, now: datetime) -> Iterator[TodoItem]:
    for places in app.store.query(load_awaited_places, now.date()):
        first = places.waiting[0]
        former_pupils = format_former_pupils(len(places.to_renew_ids))
        yield TodoItem(
            key=f"waiting:{first.id}",
            urgency=Urgency.TODAY,
            icon="usercheck",
            tone="info",
            title=_("A place is free in “{activity}” for {name}", activity=places.name, name=first.name),
            detail=join_details(format_waiting_count(len(places.waiting)), former_pupils),
            verb=_("Enrol"),
            route=EnrolWaitingPupilRoute(first.activity_id, first.year, party_id=first.party_id),
        )
