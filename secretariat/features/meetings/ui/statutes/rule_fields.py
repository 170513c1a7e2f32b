"""Provide the input control for each type of statute rule."""

from __future__ import annotations

from fractions import Fraction
from typing import Any

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.association.rules import ParameterType, StatuteParameterSpec
from secretariat.features.meetings.ui.statutes.rule_explanations import QUORUM_FRACTIONS
from secretariat.ui.widgets.count_and_money_fields import WholeNumberEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField


class FractionField(ComboField):
    """Choose a common fraction or « aucun ». The value is the exact fraction as text."""

    def __init__(self) -> None:
        super().__init__(
            [
                (None, _("none")),
                *[(str(fraction), locale_formatting.format_fraction(fraction)) for fraction in QUORUM_FRACTIONS],
            ]
        )

    def set_value(self, value: Any) -> None:
        """Select the fraction, adding it to the choices if it is missing."""
        plain = None if value is None else str(Fraction(value))
        if plain is not None and self.findData(plain) < 0:
            self.addItem(plain, plain)
        super().set_value(plain)


def build_statute_control(parameter: StatuteParameterSpec) -> Any:
    """Build the input control for the value of a statute rule."""
    if parameter.type is ParameterType.YES_NO:
        return ComboField([(True, _("yes")), (False, _("no"))])
    if parameter.type is ParameterType.WORD:
        return ComboField([(str(choice), _(text)) for choice, text in parameter.words.items()])
    if parameter.type is ParameterType.FRACTION:
        return FractionField()
    return WholeNumberEdit(may_be_none=parameter.type is ParameterType.LIMIT)
