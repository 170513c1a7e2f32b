"""Stage the events and their check-in."""

from __future__ import annotations

from datetime import time, timedelta
from decimal import Decimal

from guide_builder.scene import Scene, Subject, picture
from secretariat.core.routes import EventRoute, NewEventRoute
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.rules.events import EventKind


def _show_meal(scene: Scene, days_ahead: int) -> int:
    """Create a meal with a few registered members, show it and return its id."""
    events = scene.app.events
    day = scene.context.today() + timedelta(days=days_ahead)
    event_id = events.create_event(
        CreateEvent(
            title="Repas de l’association",
            kind=EventKind.PARTY,
            starts_on=day,
            starts=time(19),
            ends_on=day,
            ends=time(23, 30),
            place="Salle des fêtes",
            capacity=60,
            member_price=Decimal(15),
            guest_price=Decimal(20),
        )
    )
    for member in scene.app.overview.rows()[:6]:
        events.register(RegisterParticipant(event_id=event_id, person_id=member.id))
    scene.go_to(EventRoute(event_id))
    return event_id


@picture("creer-evenement", size=(1100, 970))
def new_event(scene: Scene) -> Subject:
    scene.go_to(NewEventRoute())
    scene.fill("Titre", "Repas de l’association")
    return scene.front


@picture("inscriptions", size=(1366, 720))
def registrations(scene: Scene) -> Subject:
    _show_meal(scene, 10)
    return scene.window


@picture("presences")
def attendance(scene: Scene) -> Subject:
    _show_meal(scene, 0)
    scene.click("Cocher les présents")
    return scene.click("Tout cocher")
