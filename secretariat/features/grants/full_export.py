"""Add the grants, with their payments and files, to the full export."""

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.grants import FEATURE
from secretariat.features.grants.queries import load_grant_payments, load_grants


@FULL_EXPORT.implement(FEATURE)
def _export_grants(archive: ExportArchive) -> None:
    grants = load_grants(archive.session)
    archive.add_rows(
        (_("Grants"), _("Grants")),
        grants,
        {
            N_("Funder"): lambda row: row.funder,
            N_("Purpose of the grant"): lambda row: row.purpose,
            N_("Year"): lambda row: row.period.label,
            N_("Type of aid"): lambda row: row.aid,
            N_("State"): lambda row: row.state,
            N_("Amount requested"): lambda row: row.asked,
            N_("Amount granted"): lambda row: row.granted,
            N_("Date of the answer"): lambda row: row.decided_on,
            N_("Received"): lambda row: row.received,
            N_("Remainder given up"): lambda row: row.given_up or None,
            N_("Report due on"): lambda row: row.report_deadline if row.granted else row.report_due_on,
            N_("Report sent on"): lambda row: row.reported_on,
            N_("Other task"): lambda row: row.task,
            N_("Deadline"): lambda row: row.task_due_on,
            N_("Note"): lambda row: row.note,
        },
    )

    archive.add_rows(
        (_("Grants"), _("Grant payments")),
        load_grant_payments(archive.session),
        {
            N_("Date"): lambda row: row.paid_on,
            N_("Funder"): lambda row: row.funder or row.payer,
            N_("Grant"): lambda row: row.grant,
            N_("Amount"): lambda row: row.amount,
        },
    )

    for grant in grants:
        folder = f"{grant.id:02} {grant.period.label} {grant.funder} - {grant.purpose}"
        for file in grant.files:
            archive.add_attachment((_("Grants"), folder, file.name), file.digest)
