"""Everything that is held on somebody, as a paper to read and as data for another program."""

from __future__ import annotations

import io
import json
from collections.abc import Iterator

from secretariat.association.printing import letterhead
from secretariat.association.rows import Stationery
from secretariat.base.formats import NOTHING, date_text
from secretariat.base.i18n import _
from secretariat.base.paths import safe_file_name
from secretariat.documents import summary
from secretariat.documents.styles import TEXT_WIDTH
from secretariat.documents.tables import Column, roomy
from secretariat.mailing.rows import File
from secretariat.privacy.rows import Dossier, Part

_COLUMNS = 5
_NARROW, _WIDE, _LINE = 12, 48, 105  # letters


def title_of(dossier: Dossier) -> str:
    """That of the paper, and the name of its files."""
    return _("Data kept about {name}", name=dossier.person.name)


def paper_of(dossier: Dossier, stationery: Stationery) -> File:
    """The PDF: a table for each kind of thing that is held, then what the law has an answer say."""
    made = _("As it stood on {date}", date=date_text(dossier.on))
    notes = (" · ".join(filter(None, (made, stationery.actor and _("Handled by {name}", name=stationery.actor)))),)
    ending = summary.Part(title=_("Why, for how long, and your rights"), texts=tuple(_rights(dossier, stationery)))
    paper = summary.Summary(
        letterhead=letterhead(stationery.association, stationery.logo),
        title=title_of(dossier),
        notes=notes,
        parts=(*map(_table, dossier.parts), ending),
    )
    pages = io.BytesIO()
    summary.write_summary(pages, paper)
    return File(name=f"{safe_file_name(title_of(dossier))}.pdf", content=pages.getvalue())


def data_of(dossier: Dossier, stationery: Stationery) -> File:
    """JSON in UTF-8: by table, the rows as they are stored, and under ``read`` as the paper says them."""
    content = {
        "association": stationery.association.name,
        "person": dossier.person.name,
        "made_on": dossier.on.isoformat(),
        "made_by": stationery.actor,
        "kept_until": dossier.person.until and dossier.person.until.isoformat(),
        "data": {
            part.key: {
                "title": part.title,
                "rows": part.data,
                "read": [dict(zip(part.titles, row, strict=True)) for row in part.rows],
            }
            for part in dossier.parts
        },
    }
    written = json.dumps(content, ensure_ascii=False, indent=2).encode()
    return File(name=f"{safe_file_name(title_of(dossier))}.json", content=written, media_type="application/json")


def _table(part: Part) -> summary.Part:
    """What would make more columns than a page takes stands together in the last one."""
    titles, rows = part.titles, [tuple(row) for row in part.rows]
    if len(titles) > _COLUMNS:
        last = _COLUMNS - 1
        rows = [(*row[:last], "\n".join(part.said(row, last))) for row in rows]
        titles = (*titles[:last], _("Details"))
    rows = [tuple(cell or NOTHING for cell in row) for row in rows]
    longest = [max(len(line) for row in (titles, *rows) for line in row[at].splitlines()) for at in range(len(titles))]
    widths = [min(max(each, _NARROW), _WIDE) + 3 for each in longest]
    widths[-1:] = [max(widths[-1], _LINE - sum(widths[:-1]))] if widths else []  # days stand below each other
    columns = [Column(title=title, width=width) for title, width in zip(titles, widths, strict=True)]
    return summary.Part(title=part.title, columns=roomy(columns, rows, wide=TEXT_WIDTH), rows=rows if titles else ())


def _rights(dossier: Dossier, stationery: Stationery) -> Iterator[str]:
    """What an answer must say beside the data (RGPD, art. 15)."""
    yield _(
        "These data come from you, from your organisation, or from the site on which you registered or paid. They "
        "serve to manage the memberships, the dues, the meetings and the events of the association, and are read by "
        "those who do so, and by its accountant for what is about money."
    )
    until = dossier.person.until
    if until is None:
        yield _("They are kept while you have dealings with the association, then for the time that it has set.")
    else:
        yield _("Their time of keeping ends on {date}: they are then made anonymous.", date=date_text(until))
    yield _("The law has invoices and accounts kept for ten years, and minutes for as long as the association lives.")
    yield _(
        "You may have them corrected or erased, have their use limited, object to it or withdraw a consent, by writing "
        "to {contact}. You may complain to the CNIL (www.cnil.fr).",
        contact=stationery.association.email or stationery.association.name,
    )
