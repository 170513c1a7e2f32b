"""Edit the signatories of letters and their signature images."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.association.commands import SaveSignatory
from secretariat.features.association.rows import SignatoryRow
from secretariat.features.association.ui.image_field import ImageField
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_card import CardList, RecordEditCard
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import button, icon_button, label, row
from secretariat.ui.widgets.draft_autosave_badge import DraftAutosavePill
from secretariat.ui.widgets.layout_containers import SectionTitle

if TYPE_CHECKING:
    from secretariat.application import Application


_MIN_LOGO_PIXELS = 600


class SignatoriesSection(SettingsSection):
    """Edit the logo and the signatories. Each change can be undone."""

    permission = Permission.COMMON

    def __init__(self, context: UiContext) -> None:
        description = _("The logo and signatures appear on letters, cards and minutes.")
        super().__init__(context, _("Logo and signatures"), description)
        self.has_default = False  # if set, a new signatory does not become the default

        self.logo = ImageField(context, _("Logo"), QSize(220, 110))
        self.logo.chosen.connect(lambda image: self.run_change(lambda app: app.association.set_logo(image)))
        self.logo.refused.connect(lambda text: self.show_error(UserError(text)))
        self.body.add(SectionTitle(_("Logo"), role="sub"), self.logo)
        self.small_logo_warning = label("", "small", tone="warn", wrap=True)
        self.body.add(
            label(_("A PNG or JPEG image of at least {count} pixels.", count=_MIN_LOGO_PIXELS), "small"),
            self.small_logo_warning,
        )

        self.list = CardList(
            context.drafts,
            "signatory",
            partial(SignatoryCard, self),
            empty=_("There is no signatory. Letters are signed by whoever writes them."),
            spacing=12,
        )
        self.add_button = button(_("Add a signatory"), icon="plus", on=self.list.add)
        self.body.add(8, row(label(_("Signatories"), "sub"), None, self.add_button), self.list, None)

    def load(self) -> None:
        self.run_query(lambda app: (app.association.logo(), app.association.signatories()), self._show)

    def _show(self, result: tuple[bytes | None, Sequence[SignatoryRow]]) -> None:
        logo, rows = result
        self.logo.show_image(logo)
        size = self.logo.preview.image_size()
        self.small_logo_warning.setVisible(logo is not None and max(size.width(), size.height()) < _MIN_LOGO_PIXELS)
        self.small_logo_warning.setText(
            _(
                "The logo has only {wide} × {high} pixels: it will look blurred on paper.",
                wide=size.width(),
                high=size.height(),
            )
        )

        self.has_default = any(signatory.is_default for signatory in rows)
        self.list.show_rows(rows)


class SignatoryCard(RecordEditCard):
    """Edit a signatory's name, title, default status and signature."""

    record: SignatoryRow | None

    def __init__(self, section: SignatoriesSection, record: SignatoryRow | None, position: int, draft: str) -> None:
        super().__init__(section, record, position, margins=(16, 12, 16, 12), spacing=10)
        self.form.add_text("name", _("Name"), span=5, required=True)
        self.form.add_text("title", _("Position (for example President)"), span=5, required=True)

        holder = QWidget()
        remove = icon_button("trash", _("Remove this signatory"), on=self.remove)
        save = button(_("Save"), "primary" if record is None else "secondary", on=self.save, compact=True)
        self.default = QCheckBox(_("Default signatory"))
        self.default.setChecked(record.is_default if record is not None else not section.has_default)
        if record is not None:
            self.form.set_values({"name": record.name, "title": record.title})

        self.draft = DraftAutosavePill(section.context.drafts, draft, self.form, {"is_default": self.default})
        holder.setLayout(row(None, self.draft, remove, save))
        self.add(self.form, row(self.default, None, holder))

        if record is not None:
            image = ImageField(section.context, _("Signature of {name}", name=record.name), QSize(180, 72))
            image.show_image(record.signature)
            image.chosen.connect(self._save_signature)
            image.refused.connect(lambda text: section.show_error(UserError(text)))
            self.add(image)

    def build_command(self, row_id: int | None, version: int | None) -> SaveSignatory:
        return SaveSignatory(
            id=row_id,
            version=version,
            position=self.position,
            is_default=self.default.isChecked(),
            **self.form.values(),
        )

    def execute_command(self, app: Application, command: SaveSignatory) -> None:
        app.association.save_signatory(command)

    def delete_record(self, app: Application, row_id: int) -> None:
        app.association.remove_signatory(row_id)

    def _save_signature(self, image: bytes | None) -> None:
        record = self.record
        if record is not None:
            self.section.run_change(lambda app: app.association.set_signature(record.id, image))
