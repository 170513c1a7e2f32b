"""How an association begins, from the assistant or from the command: checked at once, then granted by the services."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, fields
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from secretariat.association.commands import CreateAssociation
from secretariat.association.rules import Territory, YearKind
from secretariat.base.i18n import _

if TYPE_CHECKING:
    from secretariat.application.core import Application

ZONES = {Territory.METROPOLE: "Europe/Paris", Territory.CALEDONIE: "Pacific/Noumea"}
CURRENCIES = {Territory.METROPOLE: "EUR", Territory.CALEDONIE: "XPF"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Founding:
    """One association with its year and its first scale; until its statutes are told, the law applies."""

    association: CreateAssociation
    due_amount: Decimal | None
    colleges: tuple[str, ...]

    @classmethod
    def from_values(cls, values: Mapping[str, Any]) -> Founding:
        """From the values of the forms by key. Raises ``Invalid`` with the keys of the forms."""
        told = {each.name: values[each.name] for each in fields(CreateAssociation) if each.name in values}
        told["time_zone"] = ZONES[Territory(values["territory"])]
        if values["year_kind"] is not YearKind.FIXED:
            del told["year_start_month"]
        return cls(
            association=CreateAssociation(**told),
            due_amount=values["due_amount"],
            colleges=tuple(values["colleges"]),
        )

    @classmethod
    def usual(cls, association: CreateAssociation) -> Founding:
        """An association of which only the identity is known."""
        return cls(association=association, due_amount=None, colleges=())

    def perform(self, app: Application) -> None:
        """Create everything (database lane)."""
        from secretariat.dues.commands import SaveScale
        from secretariat.dues.rules.scales import ScaleLineRow
        from secretariat.members.commands import SaveCategory, SaveCollege

        app.association.create_association(self.association)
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
