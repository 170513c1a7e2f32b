"""Show a party's signatures, beside the charter's list and on the member's record."""

from __future__ import annotations

from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date
from secretariat.core.routes import ChartersRoute, Route
from secretariat.features.charters.rows import SignatoryLine, SignatureRow
from secretariat.features.charters.service import ChartersService
from secretariat.features.charters.ui.signatory_columns import (
    build_signatory_pill,
    format_publication_consent,
    format_signature,
)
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
from secretariat.ui.widgets.layout_containers import Inspector, Panel, SidePanelSection


class SignatoryInspector(Inspector):
    """Show all signatures of one signatory; ``file_requested`` carries the digest of a proof."""

    file_requested = Signal(str)

    def __init__(self) -> None:
        super().__init__(SIDE_PANEL_WIDTH, can_enlarge=False)
        self._avatar, self.state = Avatar(size=40, square=True), Pill()
        self.name, self._about = ElidedLabel("", "title"), ElidedLabel("", "small")
        self._request_label = label("", "small", wrap=True)
        self.sign_button = button("", "primary", icon="sign")
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        top = Panel("surface", margins=(16, 2, 16, 12), spacing=10)
        top.add(
            row(self._avatar, (column(self.name, self._about, spacing=0), 1), spacing=12),
            row(self.state, (self._request_label, 1)),
            row(self.sign_button, KeyCap("Return"), None, self.more, spacing=6),
        )
        self._signatures, section = column(spacing=10), SidePanelSection(_("Signatures given"))
        section.add(self._signatures)
        self.panel.add_section(top, rule=False)
        self.panel.add_section(section)
        self.panel.body.add(None)

    def show_signatory(self, signatory: SignatoryLine, *, can_write: bool) -> None:
        """Show a signatory's status and signature history."""
        self._avatar.set_name(signatory.name)
        self.name.setText(signatory.name)
        membership_text = (
            _("No. {number}", number=signatory.number)
            if signatory.number
            else ""
            if signatory.is_member
            else _("Not a member")
        )
        self._about.setText(" · ".join(filter(None, (membership_text, signatory.city))))
        state = build_signatory_pill(signatory)
        self.state.set_state(state.text, state.tone, state.sign)
        request_text = _("asked on {date}", date=format_date(signatory.asked_on)) if signatory.asked_on else ""
        self._request_label.setText(
            ""
            if not signatory.is_to_ask
            else _("request still to leave")
            if signatory.has_pending_request
            else request_text
        )
        self.sign_button.setText(
            _("Change the signature")
            if signatory.is_signatory or not signatory.is_counted
            else _("Record the signature")
        )
        self.sign_button.setEnabled(can_write)
        clear_layout(self._signatures)
        for signature in signatory.signatures:
            self._signatures.addWidget(self._build_signature_widget(signature))
        if not signatory.signatures:
            self._signatures.addWidget(label(_("Nothing yet."), "small"))

    def _build_signature_widget(self, signature: SignatureRow) -> QWidget:
        head = row(label(format_signature(signature), "strong"), None)
        if signature.digest:
            head.addWidget(
                button(_("See the proof"), "link", compact=True, on=partial(self.file_requested.emit, signature.digest))
            )
        details = (
            ", ".join(filter(None, (signature.signer, signature.capacity))),
            signature.email,
            f"{_(signature.means.label)} · {format_publication_consent(signature)}",
            signature.withdrawn_on and _("Taken back on {date}", date=format_date(signature.withdrawn_on)),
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
