"""Show signatories: in the list, beside it, and on a member’s record."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import NOTHING, format_date, format_short_date, join_details
from secretariat.core.routes import Route
from secretariat.core.tones import Tone
from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.charters.rows import SignatoryLine, SignatureRow
from secretariat.features.charters.rules import SignatureStatus
from secretariat.features.charters.service import ChartersService
from secretariat.features.charters.text import format_signer
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.side_panel_form import SIDE_PANEL_WIDTH
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    KeyCap,
    Pill,
    button,
    clear_layout,
    column,
    icon_button,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.inspector_items import ListEntry
from secretariat.ui.widgets.inspector_panel import Inspector, SidePanelSection
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.table_column import checkbox_column

SIGNATURE_STATUS_STYLES: dict[SignatureStatus, tuple[Tone, str]] = {
    SignatureStatus.SIGNED: ("ok", "done"),
    SignatureStatus.OUTDATED: ("warn", "part"),
    SignatureStatus.UNSIGNED: ("info", "wait"),
    SignatureStatus.WITHDRAWN: ("neutral", "none"),
}
"""Colour tone and symbol of each signature status."""


def build_signatory_pill(line: SignatoryLine) -> PillSpec:
    """Build a signatory's status pill; « Former member » if the signature no longer counts."""
    if not line.is_counted:
        return PillSpec(text=_("Former member"), sign="none")
    tone, sign = SIGNATURE_STATUS_STYLES[line.commitment]
    return PillSpec(text=_(line.commitment.label), tone=tone, sign=sign)


def format_signature(signature: SignatureRow) -> str:
    """Format the edition and date of a signature: « Version 2, le 15/01/2027 »."""
    return _("Version {number}, on {date}", number=signature.number, date=format_short_date(signature.signed_on))


def format_publication_consent(signature: SignatureRow) -> str:
    """Describe whether the names of the signatory and the signer may be published."""
    if not signature.is_public:
        return _("Not to be published")
    return _("Publication allowed, with the signer’s name") if signature.is_signer_public else _("Publication allowed")


def build_signatory_columns(is_ticked: Callable[[SignatoryLine], bool]) -> Columns[SignatoryLine]:
    """Build the table columns: name, status, signed edition, signer and last request."""
    columns = Columns[SignatoryLine]([checkbox_column(is_ticked)])
    columns.add_name(
        "name", _("Name"), lambda line: line.name, width=190, min_width=140, stretch=3, sort=lambda line: line.sort_key
    )
    columns.add_status("state", _("State"), build_signatory_pill, width=158)
    columns.add_number(
        "version", _("Version"), lambda line: line.signature.number if line.signature else None, kind="text", width=72
    )
    columns.add_date(
        "signed_on", _("Signed on"), lambda line: line.signature.signed_on if line.signature else None, width=98
    )
    columns.add_text(
        "signer",
        _("Signed by"),
        lambda line: line.signature.signer if line.signature else "",
        kind="muted",
        width=140,
        min_width=90,
        stretch=1,
        tip=format_signer,
    )
    columns.add_text("capacity", _("In the capacity of"), _get_capacity, width=180, is_hidden=True)
    columns.add_text("public", _("On the list"), _format_published, width=72)
    columns.add_date("asked_on", _("Last asked"), lambda line: line.asked_on, _format_request, width=104)
    columns.add_text("number", _("No."), lambda line: line.number, width=64, is_hidden=True)
    columns.add_text("city", _("Town"), lambda line: line.city, width=140, is_hidden=True)
    return columns


def _get_capacity(line: SignatoryLine) -> str:
    return line.signature.capacity if line.signature else ""


def _format_published(line: SignatoryLine) -> str:
    if not line.is_signatory:
        return NOTHING
    return _("Yes") if line.is_published else _("No")


def _format_request(line: SignatoryLine) -> str:
    if line.has_pending_request:
        return _("queued for sending")
    return format_short_date(line.asked_on) if line.asked_on else NOTHING


class SignatoryInspector(Inspector):
    """Show all signatures of one signatory; ``file_requested`` carries the digest of a proof."""

    file_requested = Signal(str)

    def __init__(self) -> None:
        super().__init__(SIDE_PANEL_WIDTH, can_enlarge=False)
        self._avatar = Avatar(size=40, square=True)
        self.state = Pill()
        self.name = ElidedLabel("", "title")
        self._about = ElidedLabel("", "small")
        self._request_label = label("", "small", wrap=True)
        self.sign_button = button("", "primary", icon="sign")
        self.more = icon_button("more", _("Other actions"), kind="secondary")

        top = Panel("surface", margins=(16, 2, 16, 12), spacing=10)
        top.add(
            row(self._avatar, (column(self.name, self._about, spacing=0), 1), spacing=12),
            row(self.state, (self._request_label, 1)),
            row(self.sign_button, KeyCap("Return"), None, self.more, spacing=6),
        )

        self._signatures = column(spacing=10)
        section = SidePanelSection(_("Signatures given"))
        section.add(self._signatures)
        self.panel.add_section(top, rule=False)
        self.panel.add_section(section)
        self.panel.body.add(None)

    def show_signatory(self, signatory: SignatoryLine) -> None:
        """Show a signatory's status and signature history."""
        self._avatar.set_name(signatory.name)
        self.name.setText(signatory.name)

        if signatory.number:
            membership_text = _("No. {number}", number=signatory.number)
        elif signatory.is_member:
            membership_text = ""
        else:
            membership_text = _("Not a member")
        self._about.setText(join_details(membership_text, signatory.city))

        state = build_signatory_pill(signatory)
        self.state.set_state(state.text, state.tone, state.sign)
        request_text = ""
        if signatory.is_to_ask:
            if signatory.has_pending_request:
                request_text = _("request queued")
            elif signatory.asked_on:
                request_text = _("requested on {date}", date=format_date(signatory.asked_on))
        self._request_label.setText(request_text)

        self.sign_button.setText(_("Record the signature") if signatory.can_sign else _("Change the signature"))

        clear_layout(self._signatures)
        for signature in signatory.signatures:
            self._signatures.addWidget(self._build_signature_widget(signature))
        if not signatory.signatures:
            self._signatures.addWidget(label(_("Nothing yet."), "small"))

    def _build_signature_widget(self, signature: SignatureRow) -> QWidget:
        head = row(label(format_signature(signature), "strong"), None)
        if signature.digest:
            head.addWidget(
                button(
                    _("View the signed copy"),
                    "link",
                    compact=True,
                    on=partial(self.file_requested.emit, signature.digest),
                )
            )
        details = (
            ", ".join(filter(None, (signature.signer, signature.capacity))),
            signature.email,
            f"{_(signature.means.label)} · {format_publication_consent(signature)}",
            _("Withdrawn on {date}", date=format_date(signature.withdrawn_on)) if signature.withdrawn_on else "",
        )
        return wrap_layout(column(head, *(label(text, "small", wrap=True) for text in details if text), spacing=1))


def load_record_entries(app: Application, party_id: int) -> list[tuple[ListEntry, Route]]:
    """Load the entries of the « Chartes » section of a member's record."""
    return [
        (
            ListEntry(
                title=charter.title,
                detail=format_signature(signatory.signature) if signatory.signature else "",
                icon="sign",
                pills=(build_signatory_pill(signatory),),
                tip=_("Open the charter"),
            ),
            ChartersRoute(charter.id, party_id),
        )
        for charter, signatory in app.service(ChartersService).party_charters(party_id)
    ]
