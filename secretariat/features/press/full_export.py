"""Add press contacts and coverage to the full export."""

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.press import FEATURE
from secretariat.features.press.models import PressContact, PressCoverage


@FULL_EXPORT.implement(FEATURE)
def _export_press(archive: ExportArchive) -> None:
    folder = _("Press")
    archive.add_records(
        (folder, _("Contacts")),
        {
            N_("Name"): PressContact.name,
            N_("Media outlet"): PressContact.medium,
            N_("Type"): PressContact.kind,
            N_("Area"): PressContact.area,
            N_("Frequency"): PressContact.rhythm,
            N_("Subjects"): PressContact.subjects,
            N_("E-mail"): PressContact.email,
            N_("Phone"): PressContact.phone,
            N_("Unsubscribed on"): PressContact.refused_on,
        },
    )

    archive.add_records(
        (folder, _("Press coverage")),
        {
            N_("Date"): PressCoverage.published_on,
            N_("Media outlet"): PressCoverage.medium,
            N_("Title"): PressCoverage.title,
            N_("Author"): PressCoverage.author,
            N_("Link"): PressCoverage.link,
            N_("Agency story used"): PressCoverage.dispatch,
            N_("Note"): PressCoverage.note,
        },
    )
