"""Save, delete and simulate dues scales."""

from __future__ import annotations

from sqlalchemy import ColumnElement, select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import Unchanged
from secretariat.core.i18n import N_
from secretariat.core.money import Currency, check_amount
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.queries import load_currency, load_today
from secretariat.features.dues import queries
from secretariat.features.dues.commands import DeleteScale, SaveScale, SimulateScale
from secretariat.features.dues.models import Campaign, Scale, ScaleLine, ScaleReduction
from secretariat.features.dues.queries.expected_total import load_expected_total
from secretariat.features.dues.queries.rates import find_scale_in_force
from secretariat.features.dues.rows.scales import ExpectedTotal
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.reductions import Reduction
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.service.price_following import following_prices


class ScaleInUseError(UserError):
    """Raised when changing a scale that a campaign has used; the voted amounts must be preserved."""


class ScaleActions(BaseService):
    """Manage the dues scales, which give amounts by category and headcount from a date on."""

    scale_detail = query_method(queries.load_scale_detail)

    def simulate_scale(self, command: SimulateScale) -> ExpectedTotal:
        """Compute what a scale would ask of the current members, without saving."""
        with self._store.read() as unit:
            return load_expected_total(unit.session, command, self._today(unit))

    def save_scale(self, command: SaveScale) -> int:
        """Add or update a dues scale and return its id.

        Raises ``ScaleInUseError``, or ``ValidationError`` for fractions of a franc.
        """
        label = N_("Scale {name} saved") if command.id else N_("Scale {name} added")
        with self._store.write(label, name=command.name) as unit, following_prices(unit):
            _check_amounts(command, load_currency(unit.session))
            if command.id is not None:
                is_past = (Campaign.origin == DuesOrigin.AUTOMATIC) & (Campaign.ends_on < load_today(unit))
                _check_unused(unit, unit.get(Scale, command.id), (Campaign.origin == DuesOrigin.CALL) | is_past)

            scale = _save_scale_record(unit, command)
            if command.id is not None:
                _remove_lines(unit, scale.id)
                unit.touch(scale)

            for line in command.lines:
                add_scale_line(unit, scale.id, line)
            for rule in command.reductions:
                add_scale_reduction(unit, scale.id, rule)
            return scale.id

    def delete_scale(self, command: DeleteScale) -> None:
        """Delete a dues scale. Raises ``ScaleInUseError`` if a campaign has used it."""
        with self._store.write(N_("Scale deleted")) as unit:
            scale = unit.load(Scale, command.id, command.version)
            unit.label(N_("Scale {name} deleted"), name=scale.name)
            _check_unused(unit, scale)
            _remove_lines(unit, scale.id)
            unit.delete(scale)


def _remove_lines(unit: WriteUnit, scale_id: int) -> None:
    for kind in (ScaleLine, ScaleReduction):
        for line in unit.session.scalars(select(kind).where(kind.scale_id == scale_id)).all():
            unit.delete(line)


def _check_unused(unit: WriteUnit, scale: Scale, *conditions: ColumnElement[bool]) -> None:
    campaign = unit.session.scalar(select(Campaign).where(Campaign.scale_id == scale.id, *conditions).limit(1))
    if campaign is not None:
        raise ScaleInUseError(
            N_("The scale “{name}” was used to request the {year} dues. Duplicate it to change its amounts."),
            name=scale.name,
            year=campaign.year_label,
        )


def _check_amounts(command: SaveScale, currency: Currency) -> None:
    errors: dict[str, UserError] = {}
    for index, line in enumerate(command.lines):
        try:
            check_amount(line.amount, currency)
        except UserError as error:
            errors[f"lines.{index}"] = error
    if errors:
        raise ValidationError(errors)


def add_scale_line(unit: WriteUnit, scale_id: int, line: ScaleLine | ScaleLineRow) -> None:
    """Add to a scale a line with the rate, the bracket and the amount of ``line``."""
    unit.add(
        ScaleLine(
            scale_id=scale_id,
            category_id=line.category_id,
            from_headcount=line.from_headcount,
            to_headcount=line.to_headcount,
            amount=line.amount,
            is_never_reduced=line.is_never_reduced,
        )
    )


def add_scale_reduction(unit: WriteUnit, scale_id: int, rule: ScaleReduction | Reduction) -> None:
    """Add to a scale a reduction with the terms of ``rule``."""
    unit.add(
        ScaleReduction(
            scale_id=scale_id,
            kind=rule.kind,
            parameter=rule.parameter,
            percent=rule.percent,
            is_applied=rule.is_applied,
        )
    )


def set_family_discount(unit: WriteUnit, scale: Scale, rule: FamilyDiscount | None) -> None:
    """Set or remove the family discount of a scale. Raises ``ValidationError`` for ``family_discount``."""
    if rule is not None:
        try:
            rule.check(load_currency(unit.session))
        except UserError as error:
            raise ValidationError({"family_discount": error}) from error
    scale.family_discount = rule


def _save_scale_record(unit: WriteUnit, command: SaveScale) -> Scale:
    if command.id is None:
        scale = Scale()
        former = find_scale_in_force(unit.session, command.effective_on)
        scale.family_discount = former.family_discount if former else None
    else:
        scale = unit.edit(Scale, command.id, command.version)

    scale.name = collapse_spaces(command.name)
    scale.effective_on = command.effective_on
    scale.prorata = command.prorata
    scale.measure = command.measure
    scale.taxation = command.taxation
    scale.late_percent = command.late_percent
    scale.late_from = command.late_from
    if not isinstance(command.family_discount, Unchanged):
        set_family_discount(unit, scale, command.family_discount)
    return unit.add(scale)
