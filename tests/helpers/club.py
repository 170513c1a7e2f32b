"""Create an empty association of persons, with a September season and a choir's rates."""

from decimal import Decimal

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.members.commands import EditMember
from secretariat.features.members.rules.discounts import Discount

CHOIR_RATES = (
    Rate(name="Normal", amount=Decimal(40)),
    Rate(name="Réduit", amount=Decimal(25)),
    Rate(name="Étudiant", amount=Decimal(25)),
    Rate(name="Couple", amount=Decimal(65), is_per_household=True),
    Rate(name="Gratuit", amount=Decimal(0)),
)


def create_club(
    app: Application, rates: tuple[Rate, ...] = CHOIR_RATES, accounts_start_month: int | None = None
) -> dict[str, int]:
    """Create the association in an empty file, and return the category id of each rate by name."""
    association = CreateAssociation(
        name="Chorale La Clé des Champs",
        member_kind=MemberKind.PERSONS,
        year_kind=MembershipYearKind.FIXED,
        year_start_month=9,
        accounts_start_month=accounts_start_month,
    )
    InitialSetup(association, rates).perform(app)
    return {category.name: category.id for category in app.members.categories()}


def give_discount(app: Application, party_id: int, discount: Discount | None) -> None:
    """Edit the discount on a member's record."""
    version = app.members.member(party_id).version
    app.members.edit_member(EditMember(party_id=party_id, version=version, discount=discount))
