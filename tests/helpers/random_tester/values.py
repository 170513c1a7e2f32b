"""Invent what to type: mostly what a field expects, sometimes what nobody expects."""

from __future__ import annotations

import re
from datetime import timedelta
from random import Random

from PySide6.QtWidgets import QComboBox, QLineEdit, QWidget

from secretariat.core.clock import read_system_date
from secretariat.features.dues.ui.payer_field import PayerNameEdit
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.name_picker import NamePicker
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import MoneyEdit, SelectOnFocusEdit
from tests.helpers.random_tester.controls import TEXT_FIELDS, Controls

ODD_TEXTS = (
    "", " ", "0", "-1", "0,001", "1e9", "9" * 12, "9" * 25, "NaN", "²", "½", "١٢٣", "31/02/2027", "01/01/0001",
    "31/12/9999", "01/01/1900", "25:61", "x" * 300, "mot " * 1500, "👩‍👩‍👧 é\u0301", "\u202eabc", "日本語", "ß İ ǆ",
    "a\tb\nc", "\u200b", "a\x01b", "<b>&amp;<img src=x>", "{0} {nom} %s", "{{ 7*7 }} {%", "'\";--", "\\", "../..",
    "%_*(", "=1+1", "a@", "CON",
)  # fmt: skip
_TEXTS_BY_LABEL = {
    r"e-mail|courriel|les réponses": ("marie@example.org", "paul@example.org", "bureau@example.com"),
    r"téléphone|portable|mobile": ("06 12 34 56 78", "05 49 00 11 22"),
    r"code postal": ("79000", "69001"),
    r"ville|commune": ("Niort", "Lyon"),
    r"siret": ("73282932000074",),
    r"siren": ("732829320",),
    r"\brna\b": ("W792001234",),
    r"\b(naf|ape)\b": ("94.99Z",),
    r"iban": ("FR7630006000011234567890189",),
    r"\bbic\b": ("AGRIFRPP",),
    r"\b(site|lien|web)\b": ("https://example.org",),
    r"nombre|heures|durée|taux|effectif|numéro|n°|%": ("1", "2", "12", "30"),
}
_SYLLABLES = ("ma", "ri", "lé", "du", "pon", "ber", "na", "tin", "ço", "vel")
_EXTRA_FIELDS = 2  # on average
_ODD_FORM_SHARE = 0.15


def is_input(control: object) -> bool:
    return isinstance(control, QComboBox) or (isinstance(control, TEXT_FIELDS) and not control.isReadOnly())


def invent_form_values(form: QWidget, controls: Controls, random: Random) -> dict[str, str | int]:
    """Return values for the missing and refused fields of a form or dialog, and for a few others, by control name."""
    inputs = {name: control for name, control in controls.items() if is_input(control) and form.isAncestorOf(control)}
    if isinstance(form, FormWidget):
        required = [form.fields[key].control for key in form._required]
    else:
        required = list(inputs.values())

    values: dict[str, str | int] = {}
    for name, control in inputs.items():
        is_refused = control.property("state") == "error"
        is_empty = _is_empty(control)
        if is_refused and not is_empty and control not in required and isinstance(control, TEXT_FIELDS):
            values[name] = ""
        elif is_refused or (is_empty and control in required) or random.random() < _EXTRA_FIELDS / len(inputs):
            values[name] = invent_valid_value(control, random)

    # A single odd text among valid ones has a chance to get past the form, to the service and the documents.
    text_keys = [key for key, value in values.items() if isinstance(value, str)]
    if text_keys and random.random() < _ODD_FORM_SHARE:
        values[random.choice(text_keys)] = random.choice(ODD_TEXTS)
    return values


def invent_missing_values(form: QWidget, controls: Controls, random: Random) -> dict[str, str | int]:
    """Return valid values for the missing and refused fields only, as somebody who wants the form saved."""
    required = [form.fields[key].control for key in form._required] if isinstance(form, FormWidget) else []

    values: dict[str, str | int] = {}
    for name, control in controls.items():
        if not is_input(control) or not form.isAncestorOf(control):
            continue

        is_refused = "error" in (control.property("state"), control.parent().property("state"))  # of several controls
        is_needed = control in required or isinstance(control, MoneyEdit | PayerNameEdit)
        if is_refused and isinstance(control, DateEdit):
            values[name] = f"{read_system_date():%d/%m/%Y}"
        elif is_refused and not is_needed and isinstance(control, TEXT_FIELDS) and not _is_empty(control):
            values[name] = ""
        elif is_refused or (is_needed and _is_empty(control)):
            values[name] = invent_valid_value(control, random)
    return values


def _is_empty(control: QWidget) -> bool:
    if isinstance(control, QComboBox):
        return control.currentData() is None
    if isinstance(control, QLineEdit):
        return not control.text().strip()
    return not control.toPlainText().strip()


def invent_valid_value(control: QWidget, random: Random) -> str | int:
    """Return a text that suits a field, or the index of an option."""
    if isinstance(control, QComboBox):
        return random.randrange(max(1, control.count()))
    if isinstance(control, DateEdit):
        days = random.choice((0, 0, 0, -1, -20, -400, 1, 30))
        return f"{read_system_date() + timedelta(days):%d/%m/%Y}"
    if texts := _list_expected_texts(control):
        return random.choice(texts)
    return "".join(random.choices(_SYLLABLES, k=3)).capitalize()


def _list_expected_texts(control: QWidget) -> tuple[str, ...]:
    match control:
        case TimeEdit():
            return ("09:00", "14:00", "18:30")
        case MoneyEdit():
            return ("5", "12", "40", "48,50", "1500")
        case SelectOnFocusEdit():
            return ("1", "2", "3", "12")
        case SearchField():
            return ("", "a", "e", "ma")
        case NamePicker():
            return tuple(control.choices)
        case PayerNameEdit():
            return tuple(payer.name for payer in control._cache.list_payers())
        case QLineEdit() if control.text().isdecimal():
            return (control.text()[:-1] + "1",)

    label = control.accessibleName().lower()
    return next((texts for pattern, texts in _TEXTS_BY_LABEL.items() if re.search(pattern, label)), ())
