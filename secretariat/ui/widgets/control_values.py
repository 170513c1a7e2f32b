"""Read, write and watch the value of an input control, whatever its class."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import SignalInstance
from PySide6.QtWidgets import (
    QCheckBox,
    QComboBox,
    QLineEdit,
    QPlainTextEdit,
    QSpinBox,
    QTextEdit,
    QWidget,
)


def get_control_value(control: QWidget) -> Any:
    """Return a control's value: its ``value()``, its stripped text, or its checked state."""
    value = getattr(control, "value", None)
    if callable(value):
        return value()
    if isinstance(control, QLineEdit):
        return control.text().strip()
    if isinstance(control, (QPlainTextEdit, QTextEdit)):
        return control.toPlainText().strip()
    if isinstance(control, QCheckBox):
        return control.isChecked()
    raise TypeError(f"a form cannot read a {type(control).__name__}")


def set_control_value(control: QWidget, value: Any) -> None:
    """Set the value shown by an input control."""
    setter = getattr(control, "set_value", None)
    if callable(setter):
        setter(value)
    elif isinstance(control, QLineEdit):
        control.setText("" if value is None else str(value))
    elif isinstance(control, (QPlainTextEdit, QTextEdit)):
        control.setPlainText("" if value is None else str(value))
    elif isinstance(control, QCheckBox):
        control.setChecked(bool(value))
    elif isinstance(control, QSpinBox):
        control.setValue(int(value or 0))
    else:
        raise TypeError(f"a form cannot write a {type(control).__name__}")


def get_control_raw_input(control: QWidget) -> Any:
    """Return a control's unparsed content. One made of several inputs has its own ``get_raw_input``."""
    if hasattr(control, "get_raw_input"):
        return control.get_raw_input()
    return control.text() if isinstance(control, QLineEdit) else get_control_value(control)


def set_control_raw_input(control: QWidget, raw_input: Any) -> None:
    if hasattr(control, "set_raw_input"):
        control.set_raw_input(raw_input)
    elif isinstance(control, QLineEdit):
        control.setText(str(raw_input or ""))
    else:
        set_control_value(control, raw_input)


def describe_control_value(control: QWidget, raw_input: Any) -> str:
    if hasattr(control, "describe_value"):
        return str(control.describe_value())
    return control.currentText() if isinstance(control, QComboBox) else str(raw_input or "")


def list_change_signals(control: QWidget) -> list[SignalInstance]:
    """Return the signals that tell of an edit in a control, whichever of the usual ones its class has."""
    names = ["textEdited", "value_changed", "activated", "toggled", "textChanged", "valueChanged"]
    if isinstance(control, QLineEdit):
        names.remove("textChanged")  # it also fires when the program sets the text
    return [signal for name in names if (signal := getattr(control, name, None)) is not None]
