"""Provide the input control for each type of statute rule."""

from __future__ import annotations

from fractions import Fraction
from typing import Any

from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_fraction
from secretariat.features.association.rules import ParameterType, StatuteParameterSpec
from secretariat.features.meetings.statutes.rules.blanks import SHARES
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.value_edits import WholeNumberEdit

NO_LIMIT = "none"
"""The choice that the statutes rule out a limit or a quorum. In a control, None means that they say nothing."""
_MAX_CLAUSE_LENGTH = 300  # The clause must fit in a box on every convocation.
_CHOICES: dict[ParameterType, tuple[Any, ...]] = {
    ParameterType.YES_NO: (True, False),
    ParameterType.LIMIT: (NO_LIMIT, *range(101), *range(105, 501, 5), 1000),
    ParameterType.FRACTION: (NO_LIMIT, "1/1", *SHARES),
}


def build_statute_control(parameter: StatuteParameterSpec, value: Any, default: Any) -> QWidget:
    """Build a control that can show ``value``. While it is empty, it names the default that applies."""
    if parameter.type is ParameterType.TEXT:
        return QLineEdit(maxLength=_MAX_CLAUSE_LENGTH)

    hint = _("Default: {value}", value=_format_value(parameter, default))
    if parameter.type is ParameterType.COUNT:
        edit = WholeNumberEdit(may_be_none=True)
        edit.setPlaceholderText(hint)
        return edit

    choices = list(parameter.words or _CHOICES[parameter.type])
    if parameter.type is ParameterType.LIMIT:
        choices = [choice for choice in choices if choice == NO_LIMIT or choice <= parameter.most]
    if value is not None and value not in choices:
        choices.append(value)
    return ComboField([(None, hint), *((choice, _format_value(parameter, choice)) for choice in choices)])


def _format_value(parameter: StatuteParameterSpec, value: Any) -> str:
    if parameter.type is ParameterType.YES_NO:
        return _("yes") if value else _("no")
    if value in (None, NO_LIMIT) and parameter.name == "majority":
        return _("a simple majority")
    if value in (None, NO_LIMIT):
        return _("no limit") if parameter.type is ParameterType.LIMIT else _("none")
    if parameter.type is ParameterType.FRACTION:
        return format_fraction(Fraction(value))
    if parameter.type is ParameterType.WORD:
        return _(parameter.words[value])
    return str(value)
