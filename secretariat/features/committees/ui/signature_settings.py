"""Edit the logo, the colour, who usually signs, and the signature image of each person."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.association.rows import LogoAndColour, SignerQuestion, SignerRow, SigningOffice
from secretariat.features.association.signers import format_signers
from secretariat.features.association.ui.shared.colour_field import ColourField
from secretariat.features.association.ui.shared.image_field import ImageField
from secretariat.features.association.ui.shared.signer_question import ask_signer
from secretariat.pdf.image_reduction import SIGNATURE_LIMITS, reduce_stored_image
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import button, clear_layout, column, icon_button, label, row
from secretariat.ui.widgets.layout_containers import Panel, SectionTitle

if TYPE_CHECKING:
    from secretariat.application import Application


_MIN_LOGO_PIXELS = 150  # 300 dpi at the top of a letter


class SignaturesSection(SettingsSection):
    """Edit the logo, the colour and the signatures. Each change can be undone."""

    permission = Permission.COMMON

    def __init__(self, context: UiContext) -> None:
        description = _("The logo and signatures appear on letters, cards and minutes.")
        super().__init__(context, _("Logo and signatures"), description)

        self.logo = ImageField(context, _("Logo"), QSize(220, 110))
        self.logo.chosen.connect(lambda image: self.run_change(lambda app: app.association.set_logo(image)))
        self.logo.refused.connect(lambda text: self.show_error(UserError(text)))
        self.colour = ColourField()
        self.colour.chosen.connect(lambda colour: self.run_change(lambda app: app.association.set_colour(colour)))
        self.small_logo_warning = label("", "small", tone="warn", wrap=True)
        self.body.add(
            SectionTitle(_("Logo"), role="sub"),
            self.logo,
            self.small_logo_warning,
            8,
            label(_("Colour of cards, badges, letters and reports"), "sub"),
            self.colour,
        )

        self.office_boxes = {office: QCheckBox(_(office.label)) for office in SigningOffice}
        for office, box in self.office_boxes.items():
            box.clicked.connect(lambda is_checked, office=office: self._set_usual(office, is_checked))
        self.body.add(
            8,
            label(_("Who usually signs"), "sub"),
            row(*self.office_boxes.values(), None, spacing=16),
            label(_("The names come from Meetings › Officers and board."), "small"),
        )

        self.signers = column(spacing=12)
        self.add_button = button(_("Add a signatory"), icon="plus", on=self._add_signer)
        self.body.add(8, row(label(_("Signatories"), "sub"), None, self.add_button), self.signers, None)

    def load(self) -> None:
        def read(app: Application) -> tuple[LogoAndColour, Sequence[str], Sequence[SignerRow]]:
            signers = [
                replace(signer, signature=signer.signature and reduce_stored_image(signer.signature, SIGNATURE_LIMITS))
                for signer in app.association.signers()
            ]
            return app.association.logo_and_colour(), app.association.signing_offices(), signers

        self.run_query(read, self._show)

    def _show(self, result: tuple[LogoAndColour, Sequence[str], Sequence[SignerRow]]) -> None:
        look, offices, signers = result
        logo = look.logo
        self.colour.show_colours(look.colour, look.logo_colours)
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

        for office, box in self.office_boxes.items():
            box.setChecked(office in offices)
        clear_layout(self.signers)
        for signer in signers:
            self.signers.addWidget(self._build_card(signer))

    def _build_card(self, signer: SignerRow) -> QWidget:
        person_id = signer.person_id
        assert person_id is not None
        image = ImageField(self.context, _("Signature of {name}", name=signer.name), QSize(180, 72))
        image.show_image(signer.signature)
        image.chosen.connect(
            lambda chosen: self.run_change(lambda app: app.committees.set_signature(person_id, chosen))
        )
        image.refused.connect(lambda text: self.show_error(UserError(text)))

        header = row(label(format_signers([signer])), None)
        if not signer.offices:
            usual = QCheckBox(_("Default signatory"))
            usual.setChecked(signer.is_usual)
            usual.clicked.connect(lambda is_checked: self._set_usual(person_id, is_checked))
            header.addWidget(usual)
        if not signer.is_officer:
            remove = partial(self.run_change, lambda app: app.committees.remove_signer(person_id))
            header.addWidget(icon_button("trash", _("Remove this signatory"), on=remove))

        card = Panel("card", margins=(16, 12, 16, 12), spacing=10)
        card.add(header, image)
        return card

    def _set_usual(self, signer: SigningOffice | int, is_usual: bool) -> None:
        self.run_change(lambda app: app.committees.set_usual_signer(signer, is_usual))

    def _add_signer(self) -> None:
        def ask(question: SignerQuestion) -> None:
            subtitle = _("An officer, or somebody without an office, such as a director.")
            ask_signer(self, question, lambda _choice: self.load(), subtitle=subtitle)

        association = self.context.opened.association
        act(self.context, lambda _progress: association.signer_question(), on_done=ask, owner=self)
