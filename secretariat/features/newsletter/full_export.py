"""Add the calls for tenders to the full export. ``mail`` adds the newsletters that were sent."""

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.newsletter import FEATURE
from secretariat.features.newsletter.queries import load_tenders


@FULL_EXPORT.implement(FEATURE)
def _export_tenders(archive: ExportArchive) -> None:
    archive.add_rows(
        (_("Newsletter"), _("Calls for tenders")),
        load_tenders(archive.session, archive.today),
        {
            N_("Title"): lambda tender: tender.title,
            N_("Link"): lambda tender: tender.link,
            N_("Reply deadline"): lambda tender: tender.answer_by,
            N_("Areas of expertise"): lambda tender: ", ".join(tender.domains),
        },
    )
