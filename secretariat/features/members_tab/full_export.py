"""Add the members' records, former members included, to the full export."""

from functools import partial

from secretariat.core.i18n import _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members_tab import FEATURE
from secretariat.features.members_tab.member_export import export_members


@FULL_EXPORT.implement(FEATURE)
def _export_members(archive: ExportArchive) -> None:
    members = load_members_on(archive.session, archive.today, with_coming=True)
    archived_ids = [party_id for party_id, member in members.items() if member.is_archived]
    _add_records(archive, _("Members"), None)

    # Archived members have their own list, or importing the members would bring them back.
    if archived_ids:
        _add_records(archive, _("Archived members"), archived_ids)


def _add_records(archive: ExportArchive, title: str, party_ids: list[int] | None) -> None:
    write = partial(export_members, archive.session, on=archive.today, only=party_ids, progress=archive.progress)
    result = archive.add_document((_("Members"), f"{title}.xlsx"), write)
    if result is not None and result.notes:
        # Excel's format may have cut a text, which this one keeps whole. Contacts beyond the last column are in the
        # list of contacts.
        archive.add_document((_("Members"), f"{title}.ods"), write)
