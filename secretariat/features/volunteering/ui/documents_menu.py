"""Build the menu that prints the documents on volunteer hours."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, for_document
from secretariat.core.progress import Progress
from secretariat.features.volunteering.rows import AnnualVolunteerHours, HoursRow
from secretariat.features.volunteering.service import VolunteeringService
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_output import PdfWriteFunction, preview_print
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu


def build_hours_documents_menu(
    context: UiContext, owner: QWidget, hours: AnnualVolunteerHours, entry: HoursRow | None
) -> PlainMenu:
    """Build the print menu for a year's volunteer documents, starting with those of the entry's person."""
    service = context.opened.service(VolunteeringService)
    period = hours.period
    menu = PlainMenu(owner)
    menu.aboutToHide.connect(menu.deleteLater)

    def add_entry(title: str, write: PdfWriteFunction, year: str = period.label) -> None:
        menu.addAction(
            title if year == period.label else f"{title} {year}",
            lambda: preview_print(
                context,
                owner,
                write,
                title=title,
                progress_title=title,
                file_name=f"{for_document(title)} {year}.pdf",
            ),
        )

    def write_hours(
        target: Path, progress: Progress, person_id: int | None = None, is_attestation: bool = False
    ) -> int:
        return service.print_hours(target, period.year, progress, person_id=person_id, is_attestation=is_attestation)

    def write_annex(year: int, target: Path, _progress: Progress) -> int:
        return service.print_hours_annex(target, year)

    if entry is not None:
        add_entry(_("Sheet to sign: {name}", name=entry.person), partial(write_hours, person_id=entry.person_id))
        add_entry(
            _("Certificate: {name}", name=entry.person),
            partial(write_hours, person_id=entry.person_id, is_attestation=True),
        )
        menu.addSeparator()
    add_entry(_("Sheets to sign, one for each person"), write_hours)
    add_entry(_("Volunteering certificates"), partial(write_hours, is_attestation=True))

    # This paper goes with the accounts, and a season may overlap two financial years.
    for year in reversed(hours.financial_years.list_between(period.starts_on, min(period.ends_on, context.today()))):
        add_entry(_("Notes to the accounts"), partial(write_annex, year.key), year.label)
    return menu
