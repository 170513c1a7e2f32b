"""Tell the user once, when the association is opened, what an upgrade changed."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.core.i18n import N_, _
from secretariat.db.store import Store
from secretariat.features.ledger.models import ConversionNote
from secretariat.hookspecs.database import UPGRADE_NOTICES

_UPGRADE_SENTENCES = {
    "upgrade_copy": N_("Your data was upgraded for this version. A copy made just before is kept: {subject}"),
    "upgrade_server": N_("Your data was upgraded for this version."),
    "upgrade_minutes": N_("Minutes that were submitted or approved, but not signed, are drafts again."),
    "upgrade_actions": N_("The actions of your objectives are now tasks."),
    "upgrade_charters": N_("The dates “Charter signed on” are now in the page “Charters”."),
    "upgrade_book": N_("Payments are now transactions of your accounts."),
}
"""Sentences by the codes of ``db/upgrade_notes.py``. They are shown once, when the association is opened."""


def take_upgrade_notice(store: Store) -> list[str]:
    """Return the sentences about the last upgrade and mark them as read; empty if they were shown already."""
    if store.is_read_only:
        return []

    is_wanted = ~ConversionNote.is_read & ConversionNote.code.startswith("upgrade_")
    with store.read() as reading:
        if reading.session.scalar(select(ConversionNote.id).where(is_wanted).limit(1)) is None:
            return []

    with store.write_upkeep("") as unit:
        unit.is_undoable = False
        unit.workstation = ""
        notes = unit.session.scalars(select(ConversionNote).where(is_wanted).order_by(ConversionNote.id)).all()

        sentences = []
        for note in notes:
            note.is_read = True
            if note.code in _UPGRADE_SENTENCES:
                sentences.append(_(_UPGRADE_SENTENCES[note.code], subject=note.subject))
            for describe in UPGRADE_NOTICES.all():
                sentences.extend(describe(unit, note.code))

    # Shown for every file, since one may be passed round on a stick or a network drive.
    return [*sentences, _("If colleagues also open this association, they must install this version of Secrétariat.")]
