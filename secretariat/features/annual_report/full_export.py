"""Add the activity reports, their photographs and the typed figures to the full export."""

from functools import partial

from sqlalchemy import select

from secretariat.core.i18n import N_, _
from secretariat.features.annual_report import FEATURE
from secretariat.features.annual_report.indicators import get_indicator
from secretariat.features.annual_report.models import ReportChapter, ReportVersion, TypedFigure
from secretariat.features.annual_report.queries.report_versions import load_report
from secretariat.features.annual_report.service import AnnualReportService
from secretariat.features.annual_report.text import convert_figure_value
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.association.queries import load_currency


@FULL_EXPORT.implement(FEATURE)
def _export_reports(archive: ExportArchive) -> None:
    service = AnnualReportService(archive.store)
    for version in archive.session.scalars(select(ReportVersion).order_by(ReportVersion.id)):
        name = _("{title} (version {number})", title=str(version.year), number=version.number)
        folder = (_("Activity report"), name)
        report = load_report(archive.session, archive.now, version.year, number=version.number)
        archive.add_document((*folder, _("Activity report") + ".pdf"), partial(service.write_pdf, report))

        texts = select(ReportChapter.text).filter_by(report_id=version.id).order_by(ReportChapter.position)
        archive.add_pictures(folder, "\n".join((version.cover, *archive.session.scalars(texts))))

    currency = load_currency(archive.session).code
    archive.add_rows(
        (_("Activity report"), _("Figures of earlier years")),
        archive.session.scalars(select(TypedFigure).order_by(TypedFigure.year, TypedFigure.id)),
        {
            N_("Year"): lambda row: str(row.year),
            N_("Indicator"): lambda row: _(get_indicator(row.key).label),
            N_("Value"): lambda row: convert_figure_value(row.value, None, get_indicator(row.key).unit, currency),
        },
    )
