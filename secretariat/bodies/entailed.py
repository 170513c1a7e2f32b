"""What an action means for the mandates of those who leave."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import or_, select, tuple_

from secretariat.base.i18n import ngettext
from secretariat.bodies.records import Body, Mandate
from secretariat.members.entailed import who_leaves
from secretariat.store.units import WriteUnit


def mandates_entailed(unit: WriteUnit) -> Iterator[str]:
    """Mandates that go on although their holder, or its organisation, has left, or was not elected again."""
    yield from _left_in_bureau(unit)
    leaving = who_leaves(unit)
    if leaving is None:
        return
    query = (
        select(Body.name)
        .join(Mandate, Mandate.body_id == Body.id)
        .where(
            Mandate.ended_on.is_(None),
            or_(
                Mandate.organisation_id.in_(leaving.members),
                Mandate.person_id.in_(leaving.members),
                tuple_(Mandate.person_id, Mandate.organisation_id).in_(leaving.contacts),
            ),
        )
        .order_by(Body.position, Body.id)
    )
    if bodies := unit.session.scalars(query).all():
        yield ngettext(
            "A mandate goes on ({bodies}): end it if it stops too.",
            "{count} mandates go on ({bodies}): end them if they stop too.",
            len(bodies),
            bodies=", ".join(dict.fromkeys(bodies)),
        )


def _left_in_bureau(unit: WriteUnit) -> Iterator[str]:
    """Who leaves the board on the day that others enter it stays on the list for the prefecture by an office."""
    made = (id_ for id_, (before, _after) in unit.changed(Mandate, "starts_on").items() if not before)
    for day in {unit.get(Mandate, id_).starts_on for id_ in made}:
        from secretariat.bodies.reads.officers import left_in_bureau  # every action comes here, and few need it

        yield from left_in_bureau(unit.session, day)
