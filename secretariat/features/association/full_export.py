"""Add the association's identity, logo and statutes to the full export."""

from sqlalchemy import select

from secretariat.core.i18n import N_, _
from secretariat.features.association import FEATURE
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.association.models import Association, StatuteText
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS


@FULL_EXPORT.implement(FEATURE)
def _export_identity(archive: ExportArchive) -> None:
    folder = _("Association")
    archive.add_records(
        (folder, _("Identity")),
        {
            N_("Name"): Association.name,
            N_("Short name"): Association.short_name,
            N_("Purpose"): Association.purpose,
            N_("Address"): Association.street,
            N_("Locality"): Association.locality,
            N_("Postcode"): Association.postcode,
            N_("Town"): Association.city,
            N_("Country"): Association.country,
            N_("RNA"): Association.rna,
            N_("SIRET"): Association.siret,
            N_("RIDET"): Association.ridet,
            N_("E-mail"): Association.email,
            N_("Phone"): Association.phone,
            N_("Website"): Association.website,
            N_("IBAN"): Association.iban,
            N_("BIC"): Association.bic,
        },
    )

    # The pictures of signatures stay out: they would let anybody sign for the association.
    logo_digest = archive.session.scalar(select(Association.logo_digest))
    archive.add_attachment((folder, _("Logo")), logo_digest, adds_extension=True)
    card_picture_digest = archive.session.scalar(select(Association.card_picture_digest))
    archive.add_attachment((folder, _("Background picture")), card_picture_digest, adds_extension=True)

    for statutes in archive.session.scalars(select(StatuteText).order_by(StatuteText.effective_on)):
        name = _("Statutes")
        if statutes.effective_on != SINCE_ALWAYS:
            name = f"{name} {statutes.effective_on}"
        archive.add_attachment((folder, f"{name}.pdf"), statutes.digest)
