"""Open the dialog that adds a charter or an edition, or corrects the current edition."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _
from secretariat.features.charters.commands import (
    SaveCharter,
)
from secretariat.features.charters.rows import CharterRow
from secretariat.features.charters.rules import CharterKind
from secretariat.features.charters.service import ChartersService
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget

_TEXT_HEIGHT = 190


def open_charter_dialog(
    page: Page, charter: CharterRow | None, then: Callable[[int], object], *, is_correction: bool
) -> FormDialog:
    """Open a dialog to add a charter, add an edition or correct the current edition."""
    context = page.context
    form = FormWidget()
    today = context.today()
    correction_box = QCheckBox(_("Keep the existing signatures"))
    saved_ids = list[int]()  # filled by ``send``, whose result the dialog does not pass on
    day = DateEdit(DateTense.PAST, today=lambda: today)
    open_box = QCheckBox(_("Allow non-members"))

    _add_text_fields(form, charter)
    form.add(
        "dated_on",
        _("Adopted on"),
        day,
        4,
        value=charter.edition.dated_on if charter and is_correction else today,
        required=True,
    )
    form.add_text("adopted_by", _("Adopted by"), charter.edition.adopted_by if charter else "", span=4)
    form.add("is_open", _("Who may sign"), open_box, 4, value=bool(charter and charter.is_open))
    if charter is not None:
        form.add("is_correction", _("Spelling or layout only"), correction_box, value=is_correction)

    def build_command(values: dict[str, Any]) -> SaveCharter:
        return SaveCharter(id=charter.id if charter else None, version=charter.version if charter else None, **values)

    def on_saved() -> None:
        if saved_ids:
            then(saved_ids[-1])

    dialog = FormDialog(
        page,
        form,
        title=_("New charter") if charter is None else charter.title,
        verb=_("Save"),
        make=build_command,
        send=lambda command: saved_ids.append(context.opened.service(ChartersService).save_charter(command)),
        size=QSize(760, 620),
        then=on_saved,
        draft_name=f"pledge:{charter.id}:{is_correction}" if charter else "pledge:new",
    )

    def update_fields(key: str = "") -> None:
        """Force a manifesto to be open to all, and give a correction the date of its edition."""
        is_manifesto = form.value("kind") is CharterKind.MANIFESTO
        open_box.setEnabled(not is_manifesto)
        if is_manifesto:
            open_box.setChecked(True)

        if charter is not None:
            edition = charter.edition
            if key == "is_correction" and day.value() in (today, edition.dated_on):
                day.set_value(edition.dated_on if correction_box.isChecked() else today)
            dialog.set_subtitle(_format_edit_effect(edition.number, is_correction=correction_box.isChecked()))

    dialog.begin()
    form.changed.connect(update_fields)
    update_fields()
    form.focus("text" if charter else "title")
    return dialog


def _add_text_fields(form: FormWidget, charter: CharterRow | None) -> None:
    form.add_text("title", _("Title"), charter.title if charter else "", span=8, required=True)
    form.add_enum("kind", _("Kind"), charter.kind if charter else CharterKind.CHARTER, span=4)
    form.add_paragraphs("text", _("Text"), charter.edition.text if charter else "", required=True, height=_TEXT_HEIGHT)


def _format_edit_effect(number: int, *, is_correction: bool) -> str:
    if is_correction:
        return _("You are correcting version {number}. Existing signatures remain valid.", number=number)
    return _("Everyone will have to sign version {number}. Earlier signatures stay in the history.", number=number + 1)
