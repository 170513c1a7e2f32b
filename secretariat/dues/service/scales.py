"""Keeping the scales of dues."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.association.actions import Actions, reading
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import N_
from secretariat.base.money import Currency, check_amount
from secretariat.dues import reads
from secretariat.dues.commands import DeleteScale, SaveScale, TieScale, TryScale
from secretariat.dues.reads.forecast import forecast_sheet
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.records import Campaign, Scale, ScaleLine, ScaleReduction
from secretariat.dues.rows.scales import ForecastSheet
from secretariat.store.units import WriteUnit


class ScaleInUse(Refusal):
    """The scale served for a campaign: its amounts are what was voted and called."""


class ScaleActions(Actions):
    """The scales: amounts by category and headcount, voted for the years from a day on."""

    scale_sheet = reading(reads.scale_sheet)

    def try_scale(self, command: TryScale) -> ForecastSheet:
        """What a scale would bring and who would pay more, with the members of today; nothing is written."""
        with self._store.read() as unit:
            return forecast_sheet(unit.session, command, self._today(unit))

    def save_scale(self, command: SaveScale) -> int:
        """Add or change a scale; its id. Raises ``ScaleInUse`` and ``Invalid`` (fractions of a franc)."""
        label = N_("Scale {name} saved") if command.id else N_("Scale {name} added")
        with self._store.write(label, name=command.name) as unit:
            _check_amounts(command, currency_of(unit.session))
            if command.id is not None:
                _refuse_if_used(unit, unit.get(Scale, command.id))
            scale = unit.save(Scale, command.id, command)
            if command.id is not None:
                _remove_lines(unit, scale.id)
                unit.touch(scale)
            for line in command.lines:
                unit.add(ScaleLine(scale_id=scale.id, **ScaleLine.told_by(line)))
            for rule in command.reductions:
                unit.add(ScaleReduction(scale_id=scale.id, **ScaleReduction.told_by(rule)))
            return scale.id

    def tie_scale(self, command: TieScale) -> None:
        """Say by which resolution a scale is voted, also one that has served. Raises ``NotFound``."""
        with self._store.write(N_("Vote of the scale noted")) as unit:
            unit.load(Scale, command.id).resolution_id = command.resolution_id

    def delete_scale(self, command: DeleteScale) -> None:
        """Remove a scale. Raises ``ScaleInUse``."""
        with self._store.write(N_("Scale deleted")) as unit:
            scale = unit.load(Scale, command.id, command.version)
            unit.label(N_("Scale {name} deleted"), name=scale.name)
            _refuse_if_used(unit, scale)
            _remove_lines(unit, scale.id)
            unit.delete(scale)


def _remove_lines(unit: WriteUnit, scale_id: int) -> None:
    for kind in (ScaleLine, ScaleReduction):
        for line in unit.session.scalars(select(kind).where(kind.scale_id == scale_id)).all():
            unit.delete(line)


def _refuse_if_used(unit: WriteUnit, scale: Scale) -> None:
    year = unit.session.scalar(select(Campaign.year).where(Campaign.scale_id == scale.id).limit(1))
    if year is not None:
        raise ScaleInUse(
            N_("The scale “{name}” was used to call the dues of {year}: duplicate it to change its amounts."),
            name=scale.name,
            year=str(year),
        )


def _check_amounts(command: SaveScale, currency: Currency) -> None:
    errors: dict[str, Refusal] = {}
    for index, line in enumerate(command.lines):
        try:
            check_amount(line.amount, currency)
        except Refusal as refusal:
            errors[f"lines.{index}"] = refusal
    if errors:
        raise Invalid(errors)
