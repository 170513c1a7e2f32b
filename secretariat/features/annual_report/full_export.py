"""Add the activity reports and their photographs to the full export."""

from functools import partial

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.features.annual_report import FEATURE
from secretariat.features.annual_report.models import ReportChapter, ReportPhoto, ReportVersion
from secretariat.features.annual_report.queries.report_versions import load_report
from secretariat.features.annual_report.service import AnnualReportService
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive


@FULL_EXPORT.implement(FEATURE)
def _export_reports(archive: ExportArchive) -> None:
    service = AnnualReportService(archive.store)
    for version in archive.session.scalars(select(ReportVersion).order_by(ReportVersion.id)):
        name = _("{title} (version {number})", title=str(version.year), number=version.number)
        folder = (_("Activity report"), name)
        report = load_report(archive.session, archive.now, version.year, number=version.number)
        archive.add_document((*folder, _("Activity report") + ".pdf"), partial(service.write_pdf, report))

        texts = select(ReportChapter.text).filter_by(report_id=version.id).order_by(ReportChapter.position)
        archive.add_pictures(folder, "\n".join(archive.session.scalars(texts)))
        photos = select(ReportPhoto).join(ReportChapter).where(ReportChapter.report_id == version.id)
        for photo in archive.session.scalars(photos.order_by(ReportPhoto.id)):
            caption = photo.caption or _("Photo")
            archive.add_attachment((*folder, f"{caption}.jpg"), photo.digest)
