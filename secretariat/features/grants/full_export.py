"""Add the grants, with their steps, expenses and files, to the full export."""

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.grants import FEATURE
from secretariat.features.grants.queries.grant_detail import load_grant_detail
from secretariat.features.grants.queries.grants import load_grants
from secretariat.features.grants.rows import GrantDetail
from secretariat.features.grants.rules import QUESTIONS
from secretariat.features.grants.text import format_grant_status


@FULL_EXPORT.implement(FEATURE)
def _export_grants(archive: ExportArchive) -> None:
    grants = load_grants(archive.session, archive.today)
    archive.add_rows(
        (_("Grants"), _("Grants")),
        grants,
        {
            N_("Funder"): lambda row: row.funder,
            N_("Action"): lambda row: row.action,
            N_("Year"): lambda row: row.years,
            N_("Type"): lambda row: row.aid,
            N_("Reference"): lambda row: row.reference,
            N_("Step"): lambda row: row.current or format_grant_status(row).text,
            N_("Amount asked"): lambda row: row.asked,
            N_("Granted"): lambda row: row.granted,
            N_("Received"): lambda row: row.received,
            N_("Reason"): lambda row: row.refusal,
        },
    )

    for grant in grants:
        _add_grant(archive, load_grant_detail(archive.session, grant.id, archive.today))


def _add_grant(archive: ExportArchive, detail: GrantDetail) -> None:
    grant = detail.row
    folder = (_("Grants"), f"{grant.id:02} {grant.years} {grant.funder} - {grant.action}")
    archive.add_rows(
        (*folder, _("Steps")),
        grant.steps,
        {
            N_("Step"): lambda row: row.kind,
            N_("Deadline"): lambda row: row.due_on,
            N_("Date"): lambda row: row.done_on,
            N_("Amount"): lambda row: row.amount,
        },
    )
    archive.add_rows(
        (*folder, _("Budget")),
        detail.lines,
        {
            N_("Category"): lambda row: row.label,
            N_("Budget"): lambda row: row.planned,
            N_("Expenses"): lambda row: row.charged,
        },
    )
    archive.add_rows(
        (*folder, _("Expenses")),
        detail.costs,
        {
            N_("Date"): lambda row: row.on,
            N_("Description"): lambda row: row.label,
            N_("Category"): lambda row: row.category,
            N_("Paid"): lambda row: row.paid,
            N_("Share of the action"): lambda row: row.action_share.charged,
        },
    )

    labels = {question.key: _(question.label) for questions in QUESTIONS.values() for question in questions}
    answered_keys = [key for key, text in detail.answers.items() if text]
    archive.add_rows(
        (*folder, _("Answers")), answered_keys, {N_("Subject"): labels.get, N_("Text"): detail.answers.get}
    )

    for file in detail.files:
        archive.add_attachment((*folder, file.name), file.digest)
