"""Add the items kept from an earlier version, and their files, to the full export."""

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.kept_items import FEATURE
from secretariat.features.kept_items.queries import load_kept_items


@FULL_EXPORT.implement(FEATURE)
def _export_kept_items(archive: ExportArchive) -> None:
    folder = _("Kept from an earlier version")
    items = load_kept_items(archive.session)
    archive.add_rows(
        (folder, folder),
        items,
        {
            N_("Origin"): lambda item: item.area,
            N_("Title"): lambda item: item.title,
            N_("Date"): lambda item: item.dated_on,
            N_("Person"): lambda item: item.people,
            N_("Text"): lambda item: item.text,
            N_("Document"): lambda item: item.file_name,
        },
    )
    for item in items:
        archive.add_attachment((folder, item.area, item.file_name), item.digest)
