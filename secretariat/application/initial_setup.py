"""Validate and create a new association, for the creation page and the command line."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.member_kind import MemberKind
from secretariat.core.structs import Struct
from secretariat.core.time_zones import NOUMEA, detect_french_zone
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MembershipYearKind, Territory
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.rate_validation import find_activity_errors, find_rate_errors
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.ledger.rules.invoice_tax import Taxation

if TYPE_CHECKING:
    from secretariat.application.facade import Application

CURRENCIES = {Territory.METROPOLE: "EUR", Territory.CALEDONIE: "XPF"}


def _choose_time_zone(territory: Territory) -> str:
    """Return the computer's French zone, or that of Nouméa for a Caledonian association created elsewhere."""
    zone = detect_french_zone()
    # Polynesia and Wallis choose this territory too, for its CFP francs.
    if territory is Territory.CALEDONIE and not zone.startswith("Pacific/"):
        return NOUMEA
    return zone


def get_default_start_month(member_kind: MemberKind) -> int:
    """Return the month in which the year usually starts: September for a club, otherwise January."""
    return 9 if member_kind is MemberKind.PERSONS else 1


class InitialSetup(Struct, frozen=True):
    """Hold a new association and its first rates. Raises ``UserError`` for an invalid rate.

    ``brackets`` price the default category, if there are no ``rates``. The amounts include the ``taxation``, if
    they were typed before it. Legal defaults apply until its statutes are entered.
    """

    association: CreateAssociation
    rates: tuple[Rate, ...] = ()
    brackets: tuple[ScaleLineRow, ...] = ()
    taxation: Taxation | None = None
    family_discount: FamilyDiscount | None = None
    activities: tuple[PricedActivity, ...] = ()

    def __post_init__(self) -> None:
        if errors := [*find_rate_errors(self.rates).values(), *find_activity_errors(self.activities).values()]:
            raise errors[0]
        if not self.association.member_kind.has_persons and any(rate.is_per_household for rate in self.rates):
            raise UserError(N_("A rate per household is only possible when some members are individuals."))
        if not self.association.member_kind.has_persons and self.family_discount is not None:
            raise UserError(N_("A family discount is only possible when some members are individuals."))

    @classmethod
    def from_answers(
        cls,
        name: str,
        member_kind: MemberKind,
        start_month: int,
        territory: Territory,
        rates: tuple[Rate, ...],
        accounts_start_month: int | None = None,
    ) -> InitialSetup:
        """Build the setup, with the territory's currency and the computer's time zone. Raises ``UserError``."""
        association = CreateAssociation(
            name=name,
            member_kind=member_kind,
            year_kind=MembershipYearKind.CIVIL if start_month == 1 else MembershipYearKind.FIXED,
            year_start_month=start_month,
            accounts_start_month=accounts_start_month,
            territory=territory,
            currency=CURRENCIES[territory],
            time_zone=_choose_time_zone(territory),
        )
        return cls(association, rates)

    @document_language()
    def perform(self, app: Application) -> None:
        """Create the association with its rates or, without any, with default categories.

        Must run on the database thread.
        """
        dues_taxation = self.taxation.value if self.taxation else None
        app.association.create_association(replace(self.association, dues_taxation=dues_taxation))
        self._save_prices(app)
        if self.activities:
            app.dues.save_activities(self.activities)
        if self.family_discount is not None:
            app.dues.save_family_discount(self.family_discount)

    def _save_prices(self, app: Application) -> None:
        from secretariat.features.dues.commands import SaveScale, StartSeason
        from secretariat.features.members.commands import SaveCategory

        if self.rates:
            year = app.association.period().year
            app.dues.start_season(StartSeason(year=year, rates=self.rates, taxation=self.taxation))
            return

        category_id = app.members.save_category(SaveCategory(name=_("Member"), position=1))
        if self.association.member_kind.has_organisations:
            honorary = SaveCategory(name=_("Honorary member"), position=2, is_voting=False, is_honorary=True)
            app.members.save_category(honorary)

        if self.brackets:
            period = app.association.period()
            lines = tuple(replace(line, category_id=category_id) for line in self.brackets)
            name = _("Rates {year}", year=period.label)
            app.dues.save_scale(
                SaveScale(name=name, effective_on=period.starts_on, lines=lines, taxation=self.taxation)
            )
