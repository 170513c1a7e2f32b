"""Define the columns and status labels of the signatory list."""

from __future__ import annotations

from collections.abc import Callable

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import NOTHING, format_short_date
from secretariat.features.charters.rows import SignatoryLine, SignatureRow
from secretariat.features.charters.rules import SignatureStatus
from secretariat.features.charters.text import format_signer
from secretariat.ui.badge_and_gauge_painting import PillSpec
from secretariat.ui.kit.columns import Columns
from secretariat.ui.widgets.table_column import checkbox_column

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
    return (_("Yes") if line.is_published else _("No")) if line.is_signatory else NOTHING


def _format_request(line: SignatoryLine) -> str:
    if line.has_pending_request:
        return _("still to leave")
    return format_short_date(line.asked_on) if line.asked_on else NOTHING
