"""Export all data held on a person as a PDF and as JSON."""

from __future__ import annotations

import io
import json
from collections.abc import Iterator, Sequence

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import NOTHING, format_date, join_details
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.privacy.rows import DossierSection, PersonalDataDossier
from secretariat.pdf import sectioned_summary
from secretariat.pdf.styles import TEXT_WIDTH
from secretariat.pdf.table_layout import PdfColumn, fit_column_widths

_MAX_COLUMNS = 5
_MIN_COLUMN_WIDTH = 12  # characters
_MAX_COLUMN_WIDTH = 48  # characters
_COLUMN_PADDING = 3  # characters
_LINE_WIDTH = 105  # characters


def format_dossier_title(dossier: PersonalDataDossier) -> str:
    """Return the title of a personal data export, also used for its file names."""
    return _("Data kept about {name}", name=dossier.person.name)


def build_personal_data_pdf(dossier: PersonalDataDossier, stationery: Stationery) -> MailAttachment:
    """Build the PDF of a person's data: a table per category, then the legally required notices."""
    dateline = _("Data as of {date}", date=format_date(dossier.on))
    handled_by = _("Handled by {name}", name=stationery.actor) if stationery.actor else ""
    ending = sectioned_summary.SummarySection(
        title=_("Use of your data, retention and your rights"), texts=tuple(_iter_rights_notices(dossier, stationery))
    )
    document = sectioned_summary.SectionedSummaryContent(
        letterhead=build_letterhead(stationery.association, stationery.logo),
        title=format_dossier_title(dossier),
        notes=(join_details(dateline, handled_by),),
        parts=(*map(_build_table, dossier.parts), ending),
    )

    pages = io.BytesIO()
    sectioned_summary.write_summary(pages, document)
    return MailAttachment(name=f"{safe_file_name(format_dossier_title(dossier))}.pdf", content=pages.getvalue())


def build_dossier_json(dossier: PersonalDataDossier, stationery: Stationery) -> MailAttachment:
    """Build a person's data as UTF-8 JSON: per table, the raw ``rows`` and their ``read`` form."""
    content = {
        "association": stationery.association.name,
        "person": dossier.person.name,
        "made_on": dossier.on.isoformat(),
        "made_by": stationery.actor,
        "kept_until": dossier.person.until.isoformat() if dossier.person.until else None,
        "data": {
            part.key: {
                "title": part.title,
                "rows": part.data,
                "read": [dict(zip(part.titles, row, strict=True)) for row in part.rows],
            }
            for part in dossier.parts
        },
    }

    encoded = json.dumps(content, ensure_ascii=False, indent=2).encode()
    return MailAttachment(
        name=f"{safe_file_name(format_dossier_title(dossier))}.json", content=encoded, media_type="application/json"
    )


def _build_table(part: DossierSection) -> sectioned_summary.SummarySection:
    """Build a section's table, merging the columns that do not fit the page into the last one."""
    titles = part.titles
    rows = [tuple(row) for row in part.rows]
    if len(titles) > _MAX_COLUMNS:
        last = _MAX_COLUMNS - 1
        rows = [(*row[:last], "\n".join(part.format_cells(row, last))) for row in rows]
        titles = (*titles[:last], _("Details"))
    rows = [tuple(cell or NOTHING for cell in row) for row in rows]

    widths = _compute_column_widths(titles, rows)
    columns = [PdfColumn(title=title, width=width) for title, width in zip(titles, widths, strict=True)]
    return sectioned_summary.SummarySection(
        title=part.title,
        columns=fit_column_widths(columns, rows, wide=TEXT_WIDTH),
        rows=rows if titles else (),
        photos=part.photos,
    )


def _compute_column_widths(titles: Sequence[str], rows: Sequence[Sequence[str]]) -> list[int]:
    """Return the width of each column, in characters, from its longest line."""
    widths = []
    for cells in zip(titles, *rows, strict=True):
        longest = max(len(line) for cell in cells for line in cell.splitlines())
        widths.append(min(max(longest, _MIN_COLUMN_WIDTH), _MAX_COLUMN_WIDTH) + _COLUMN_PADDING)

    # The last column fills the line, which aligns the dates across tables.
    if widths:
        widths[-1] = max(widths[-1], _LINE_WIDTH - sum(widths[:-1]))
    return widths


def _iter_rights_notices(dossier: PersonalDataDossier, stationery: Stationery) -> Iterator[str]:
    """Yield the information that must accompany the data (GDPR, art. 15)."""
    yield _(
        "These data come from you, from whoever registered you, or from the site on which you registered or paid. They "
        "serve to manage the memberships, the dues, the meetings and the events of the association, and are read by "
        "those who do so, and by its accountant for what is about money."
    )

    until = dossier.person.until
    if until is None:
        yield _("Your data is kept while you are involved with the association, then for the period that it has set.")
    else:
        yield _("The retention period ends on {date}. The data will then be anonymised.", date=format_date(until))

    yield _(
        "Invoices and accounts are kept for ten years, as the law requires. Minutes are kept for as long as the "
        "association exists."
    )
    yield _(
        "You may have them corrected or erased, have their use limited, object to it or withdraw a consent, by writing "
        "to {contact}. You may complain to the CNIL (www.cnil.fr).",
        contact=stationery.association.email or stationery.association.name,
    )
