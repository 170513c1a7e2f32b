"""Add persons and families to an association."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from secretariat.application import Application
from secretariat.features.members.commands import AddMember, NewGuardian
from secretariat.features.members.rules import PartyKind


def add_person(app: Application, name: str, **fields: Any) -> int:
    """Add a member named like « Monique Barbier », with a postal address unless ``fields`` say otherwise."""
    first_name, last_name = name.split(" ", 1)
    fields.setdefault("category_id", app.members.categories()[0].id)
    address = {"street": f"{len(last_name)} rue des Lilas", "postcode": "63000", "city": "Clermont-Ferrand"}
    return app.members.add_member(
        AddMember(kind=PartyKind.PERSON, first_name=first_name, last_name=last_name, **address | fields)
    )


@dataclass(frozen=True)
class Families:
    """Hold the party ids of a couple, and of two children whose mother is no member."""

    jean_pierre: int
    monique: int
    hugo: int
    lea: int
    mother: int


def add_families(app: Application) -> Families:
    """Add the Barbiers, who have one e-mail address, and the Chevalier children. Léa turns 18 on 1 July 2027."""
    jean_pierre = add_person(app, "Jean-Pierre Barbier", civility="Monsieur", email="barbier@example.org")
    monique = add_person(app, "Monique Barbier", civility="Madame")
    app.members.group_into_household([jean_pierre, monique])
    hugo = add_person(app, "Hugo Chevalier", born_on=date(2013, 3, 2))
    lea = add_person(app, "Léa Chevalier", born_on=date(2009, 7, 1), email="lea@example.org")
    guardian = NewGuardian(first_name="Sophie", last_name="Martin", email="sophie@example.org")
    mother = app.members.set_guardian(hugo, guardian)
    assert mother is not None
    app.members.set_guardian(lea, guardian)
    return Families(jean_pierre, monique, hugo, lea, mother)
