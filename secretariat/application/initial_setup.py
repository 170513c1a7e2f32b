"""Validate and create a new association, for the setup wizard and the command line."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, fields
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from secretariat.core.i18n import _
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MembershipYearKind, Territory
from secretariat.features.dues.rules.rates import Rate

if TYPE_CHECKING:
    from secretariat.application.facade import Application

ZONES = {Territory.METROPOLE: "Europe/Paris", Territory.CALEDONIE: "Pacific/Noumea"}
CURRENCIES = {Territory.METROPOLE: "EUR", Territory.CALEDONIE: "XPF"}


@dataclass(frozen=True, slots=True, kw_only=True)
class InitialSetup:
    """Hold a new association with its first dues amount and its colleges.

    Legal defaults apply until its statutes are entered.
    """

    association: CreateAssociation
    due_amount: Decimal | None
    colleges: tuple[str, ...]
    rates: tuple[Rate, ...] = ()

    @classmethod
    def from_values(cls, values: Mapping[str, Any]) -> InitialSetup:
        """Build the setup from form values by key. Raises ``ValidationError`` with the same keys."""
        arguments = {field.name: values[field.name] for field in fields(CreateAssociation) if field.name in values}
        arguments["time_zone"] = ZONES[Territory(values["territory"])]
        if values["year_kind"] is not MembershipYearKind.FIXED:
            del arguments["year_start_month"]
        return cls(
            association=CreateAssociation(**arguments),
            due_amount=values["due_amount"],
            colleges=tuple(values["colleges"]),
        )

    @classmethod
    def with_defaults(cls, association: CreateAssociation) -> InitialSetup:
        """Build a setup from the association's identity alone, without dues or colleges."""
        return cls(association=association, due_amount=None, colleges=())

    def perform(self, app: Application) -> None:
        """Create the association, its default categories, colleges and first dues scale.

        Must run on the database thread.
        """
        from secretariat.features.dues.commands import SaveScale
        from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
        from secretariat.features.members.commands import SaveCategory, SaveCollege

        app.association.create_association(self.association)
        if self.rates:
            period, lines = app.association.period(), []
            for position, rate in enumerate(self.rates, start=1):
                category = SaveCategory(name=rate.name, position=position, is_per_household=rate.is_per_household)
                lines.append(ScaleLineRow(category_id=app.members.save_category(category), amount=rate.amount))
            name = _("Rates {year}", year=period.label)
            app.dues.save_scale(SaveScale(name=name, effective_on=period.starts_on, lines=tuple(lines)))
            return
        member = app.members.save_category(SaveCategory(name=_("Member"), position=1))
        honorary = app.members.save_category(
            SaveCategory(name=_("Honorary member"), position=2, is_voting=False, is_honorary=True)
        )
        for position, name in enumerate(self.colleges, start=1):
            app.members.save_college(SaveCollege(name=name, position=position))
        if self.due_amount is not None:
            period = app.association.period()
            app.dues.save_scale(
                SaveScale(
                    name=_("Scale {year}", year=period.label),
                    effective_on=period.starts_on,
                    lines=(
                        ScaleLineRow(category_id=member, amount=self.due_amount),
                        ScaleLineRow(category_id=honorary, amount=Decimal(0)),
                    ),
                )
            )
