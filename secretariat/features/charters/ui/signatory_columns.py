"""Define the columns and status labels of the signatory list."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import NOTHING, format_short_date
from secretariat.features.charters.rows import SignatoryLine, SignatureRow
from secretariat.features.charters.rules import SignatureStatus
from secretariat.features.charters.text import format_signer
from secretariat.ui.badge_and_gauge_painting import PillSpec
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column

SIGNATURE_STATUS_STYLES = {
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
    return _("Published with the signer") if signature.is_signer_public else _("Leave to publish")


def _format_date(day: date | None) -> str:
    return format_short_date(day) if day else NOTHING


def _get_signature_date(line: SignatoryLine) -> date | None:
    return line.signature.signed_on if line.signature else None


def _format_published(line: SignatoryLine) -> str:
    return (_("Yes") if line.is_published else _("No")) if line.is_signatory else NOTHING


def build_signatory_columns(is_ticked: Callable[[SignatoryLine], bool]) -> tuple[TableColumn, ...]:
    """Build the table columns: name, status, signed edition, signer and last request."""
    return (
        checkbox_column(is_ticked),
        TableColumn(
            key="name",
            title=lambda: _("Name"),
            kind="strong",
            width=190,
            min_width=140,
            stretch=3,
            is_brief=True,
            sort=lambda line: line.sort_key,
        ),
        TableColumn(
            key="state",
            title=lambda: _("State"),
            kind="pill",
            text=lambda line: build_signatory_pill(line).text,
            width=158,
            tone=lambda line: build_signatory_pill(line).tone,
            sign=lambda line: build_signatory_pill(line).sign,
            is_brief=True,
        ),
        TableColumn(
            key="version",
            title=lambda: _("Version"),
            width=72,
            text=lambda line: str(line.signature.number) if line.signature else NOTHING,
            value=lambda line: line.signature.number if line.signature else None,
        ),
        TableColumn(
            key="signed_on",
            title=lambda: _("Signed on"),
            text=lambda line: _format_date(_get_signature_date(line)),
            width=98,
            value=_get_signature_date,
        ),
        TableColumn(
            key="signer",
            title=lambda: _("Signed by"),
            kind="muted",
            width=140,
            min_width=90,
            stretch=1,
            text=lambda line: line.signature.signer if line.signature else "",
            tip=format_signer,
        ),
        TableColumn(
            key="capacity",
            title=lambda: _("In the capacity of"),
            width=180,
            is_hidden=True,
            text=lambda line: line.signature.capacity if line.signature else "",
        ),
        TableColumn(key="public", title=lambda: _("On the list"), text=_format_published, width=72),
        TableColumn(
            key="asked_on",
            title=lambda: _("Last asked"),
            width=104,
            value=lambda line: line.asked_on,
            text=lambda line: _("still to leave") if line.has_pending_request else _format_date(line.asked_on),
        ),
        TableColumn(key="number", title=lambda: _("No."), width=64, is_hidden=True),
        TableColumn(key="city", title=lambda: _("Town"), width=140, is_hidden=True),
    )
