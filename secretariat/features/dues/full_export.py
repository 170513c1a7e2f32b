"""Add every season's dues, the rates and all payments to the full export."""

from sqlalchemy import select

from secretariat.core.i18n import N_, _
from secretariat.db.personal_data import Attribute
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.association.queries import load_currency, load_member_kind
from secretariat.features.dues import FEATURE
from secretariat.features.dues.models import ActivityChange, ActivityPrice, Enrolment, Scale, ScaleLine, WaitingPupil
from secretariat.features.dues.queries.payments import load_payment_rows
from secretariat.features.dues.queries.season_list import load_season_list
from secretariat.features.dues.rows.dues import format_due_status
from secretariat.features.dues.rows.season_list import SeasonList
from secretariat.features.dues.text.enrolment_phrases import format_family_rule
from secretariat.features.dues.text.payment_phrases import format_means
from secretariat.features.members.models import Activity, Category


@FULL_EXPORT.implement(FEATURE)
def _export_seasons(archive: ExportArchive) -> None:
    running_season = load_season_list(archive.session, None, archive.today)
    years = {*running_season.labels, *archive.session.scalars(select(Enrolment.year).distinct())}
    for year in sorted(years):
        _add_season(archive, load_season_list(archive.session, year, archive.today))


def _add_season(archive: ExportArchive, season: SeasonList) -> None:
    # The screen also lists those who might renew, of whom nothing was asked.
    rows = [row for row in season.rows if row.is_enrolled or row.due is not None]
    archive.add_rows(
        (_("Dues"), _("Dues") + f" {season.label}"),
        sorted(rows, key=lambda row: row.sort_key),
        {
            N_("Member"): lambda row: row.name,
            N_("Rate"): lambda row: row.rate,
            N_("Activities"): lambda row: ", ".join(season.activity_names[id_] for id_ in row.activity_ids),
            N_("Family discount"): lambda row: row.family_reduction or None,
            N_("Amount asked"): lambda row: row.asked,
            N_("Paid"): lambda row: row.paid,
            N_("Settled before the import"): lambda row: row.due.settled if row.due and row.due.settled else None,
            N_("Left to pay"): lambda row: row.balance,
            N_("State"): lambda row: format_due_status(row.due) if row.due else None,
            N_("Reference"): lambda row: row.due.reference if row.due else None,
            N_("Household"): lambda row: ", ".join(row.shared_with),
        },
    )


@FULL_EXPORT.implement(FEATURE)
def _export_prices(archive: ExportArchive) -> None:
    columns: dict[str, Attribute] = {
        N_("Start"): Scale.effective_on,
        N_("Rate"): ScaleLine.category_id,
        N_("Amount"): ScaleLine.amount,
    }
    member_kind = load_member_kind(archive.session)
    if member_kind.has_persons:
        columns[N_("Per household")] = Category.is_per_household
    if member_kind.has_organisations:
        columns[N_("Brackets")] = Scale.measure
        columns[N_("Minimum")] = ScaleLine.from_headcount
        columns[N_("Maximum")] = ScaleLine.to_headcount
    joins = (ScaleLine.scale_id == Scale.id, ScaleLine.category_id == Category.id)
    archive.add_records((_("Dues"), _("Rates")), columns, *joins)

    if member_kind.has_persons:
        scales = archive.session.scalars(select(Scale).order_by(Scale.effective_on))
        rules = [(scale.effective_on, rule) for scale in scales if (rule := scale.family_discount)]
        currency = load_currency(archive.session)
        archive.add_rows(
            (_("Dues"), _("Family discount")),
            rules,
            {N_("Start"): lambda row: row[0], N_("Discount"): lambda row: format_family_rule(row[1], currency)},
        )

    archive.add_records(
        (_("Dues"), _("Activities")),
        {
            N_("Year"): ActivityPrice.year,
            N_("Activity"): ActivityPrice.activity_id,
            N_("Amount"): ActivityPrice.amount,
            N_("Supplement"): Activity.is_supplement,
        },
        Activity.id == ActivityPrice.activity_id,
    )


@FULL_EXPORT.implement(FEATURE)
def _export_waiting_lists(archive: ExportArchive) -> None:
    archive.add_records(
        (_("Dues"), _("Waiting lists")),
        {
            N_("Year"): WaitingPupil.year,
            N_("Activity"): WaitingPupil.activity_id,
            N_("Name"): WaitingPupil.party_id,
            N_("Waiting since"): WaitingPupil.since,
        },
    )


@FULL_EXPORT.implement(FEATURE)
def _export_class_changes(archive: ExportArchive) -> None:
    archive.add_records(
        (_("Dues"), _("Stopped or changed activities")),
        {
            N_("Date"): ActivityChange.changed_on,
            N_("Member"): Enrolment.party_id,
            N_("Year"): Enrolment.year,
            N_("Activity"): ActivityChange.activity_id,
            N_("Stopped"): ActivityChange.is_stop,
            N_("Weeks deducted"): ActivityChange.weeks_off,
            N_("Weeks"): ActivityChange.week_count,
            N_("Sum deducted"): ActivityChange.amount_off,
        },
        ActivityChange.enrolment_id == Enrolment.id,
    )


@FULL_EXPORT.implement(FEATURE)
def _export_payments(archive: ExportArchive) -> None:
    archive.add_rows(
        (_("Dues"), _("Payments")),
        load_payment_rows(archive.session),
        {
            N_("Date"): lambda row: row.paid_on,
            N_("Number"): lambda row: row.number,
            N_("Name"): lambda row: row.name,
            N_("Paid by"): lambda row: row.payer_name,
            N_("Amount"): lambda row: row.amount,
            N_("Amount kept"): lambda row: row.received,
            N_("Means of payment"): lambda row: format_means(row.method, row.means_name),
            N_("Cheque number"): lambda row: row.cheque_number,
            N_("Bank"): lambda row: row.bank,
            N_("Subject"): lambda row: row.allocated_to,
            N_("Deposit slip"): lambda row: row.deposit_slip,
            N_("Cancelled on"): lambda row: row.cancelled_on or row.reversed_on,
            N_("Reason"): lambda row: row.cancel_reason,
            N_("Note"): lambda row: row.note,
        },
    )
