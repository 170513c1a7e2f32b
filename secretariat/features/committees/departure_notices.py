"""Build notices about mandates that remain active after their holder has left."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import or_, select, tuple_

from secretariat.core.i18n import ngettext
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.members.queries.departures import find_departures


def build_mandate_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about mandates still active although the holder or organisation left or lost a board seat."""
    yield from _build_bureau_notices(unit)

    departures = find_departures(unit)
    if departures is None:
        return

    from secretariat.features.association.queries import load_today
    from secretariat.features.committees.queries.mandates import load_unended_mandate_ids

    query = (
        select(Committee.name)
        .join(Mandate, Mandate.body_id == Committee.id)
        .where(
            Mandate.ended_on.is_(None),
            Mandate.id.in_(load_unended_mandate_ids(unit.session, load_today(unit))),
            or_(
                Mandate.organisation_id.in_(departures.members),
                Mandate.person_id.in_(departures.members),
                tuple_(Mandate.person_id, Mandate.organisation_id).in_(departures.contacts),
            ),
        )
        .order_by(Committee.position, Committee.id)
    )

    if committee_names := unit.session.scalars(query).all():
        yield ngettext(
            "A mandate is still running ({bodies}). End it if necessary.",
            "{count} mandates are still running ({bodies}). End them if necessary.",
            len(committee_names),
            bodies=", ".join(dict.fromkeys(committee_names)),
        )


def _build_bureau_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield notices about people who leave the board at a renewal but keep a bureau mandate."""
    changes = unit.find_changed_rows(Mandate, "starts_on")
    created_ids = (mandate_id for mandate_id, (before, _after) in changes.items() if not before)
    for day in {unit.get(Mandate, mandate_id).starts_on for mandate_id in created_ids}:
        from secretariat.features.committees.queries.officer_notices import build_remaining_bureau_notices

        yield from build_remaining_bureau_notices(unit.session, day)
