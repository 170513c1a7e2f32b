"""Show on a member's record which charters the member signed."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.core.routes import Route
from secretariat.features.charters.routes import ChartersRoute, NewCharterSignatureRoute
from secretariat.features.charters.rows import SignatureRow
from secretariat.features.charters.rules import SignatureStatus
from secretariat.features.charters.service import ChartersService
from secretariat.features.charters.text import format_signature_date
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.widgets.inspector_items import ListEntry


def build_status_pill(signature: SignatureRow) -> PillSpec:
    if signature.status is SignatureStatus.SIGNED:
        return PillSpec(text=_(signature.status.label), tone="ok", sign="done")
    return PillSpec(text=_(signature.status.label), sign="none")


def load_record_entries(app: Application, party_id: int) -> list[tuple[ListEntry, Route]]:
    """Load an entry for each charter that a party signed, and one that records its signature of each other in force."""
    entries: list[tuple[ListEntry, Route]] = []
    for detail in app.service(ChartersService).details(party_id):
        charter = detail.charter
        if detail.signatures:
            latest = detail.signatures[0]
            entry = ListEntry(
                title=charter.title,
                detail=format_signature_date(latest),
                icon="sign",
                pills=(build_status_pill(latest),),
                tip=_("Open the charter"),
            )
            entries.append((entry, ChartersRoute(charter.id, latest.id)))
        elif not charter.has_ended(detail.on):
            entry = ListEntry(title=charter.title, detail=_("Not signed. Click to record the signature."), icon="plus")
            entries.append((entry, NewCharterSignatureRoute(charter.id, party_ids=(party_id,))))
    return entries
