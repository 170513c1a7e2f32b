"""Create a board, persons and companies for the tests of terms of office."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.core.text_normalization import normalize, sort_name
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import PartyKind
from tests.helpers.statutes import record_usual_statutes


def create_board(app: Application) -> int:
    """Create an association with a seven-seat board renewed by thirds; return the board's id."""
    app.association.create_association(CreateAssociation(name="Arvenne", city="Clermont-Ferrand"))
    record_usual_statutes(app)
    return app.committees.save_committee(
        SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD, seats=7, min_seats=3, term_months=36, lots=3)
    )


def person(app: Application, name: str, **more: object) -> int:
    """Add a person who is not a member, and return the party id."""
    with app.store.write("Person") as unit:
        first, _space, last = name.partition(" ")
        values = {
            "kind": PartyKind.PERSON,
            "name": name,
            "sort_key": sort_name(name),
            "folded_name": normalize(name),
            "first_name": first,
            "last_name": last,
            **more,
        }
        return unit.add(Party(**values)).id


def company(app: Application, name: str, parent_id: int | None = None) -> int:
    """Add a company that is not a member, and return its party id."""
    with app.store.write("Company") as unit:
        return unit.add(Party(name=name, sort_key=sort_name(name), folded_name=normalize(name), parent_id=parent_id)).id
