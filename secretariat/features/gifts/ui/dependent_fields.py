"""Show the fields of a form that depend on one of its choices."""

from __future__ import annotations

from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget


def show_fields_for(form: FormWidget, choice: ComboField, value: object, *keys: str) -> None:
    """Show some fields only while a choice has a value."""

    def update() -> None:
        for key in keys:
            form.fields[key].setHidden(choice.value() != value)

    choice.currentIndexChanged.connect(lambda _index: update())
    update()
