"""Export signatories for the website, limited to the data each agreed to publish (NET-43)."""

from __future__ import annotations

import json
from datetime import date
from html import escape
from pathlib import Path

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, get_language, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.features.charters.rows import CharterDetail
from secretariat.features.charters.text import format_public_signer

_PAGE = """<!DOCTYPE html>
<html lang="{language}">
<head><meta charset="utf-8"><title>{title}</title></head>
<body>
<section class="signatories">
<h2>{title}</h2>
<p>{subtitle}</p>
<ul>
{items}
</ul>
{note}</section>
</body>
</html>
"""


def export_signatories(target: Path, detail: CharterDetail) -> int:
    """Write the published signatories as HTML, JSON or a spreadsheet; return their number.

    The file extension selects the format. Raises ``UserError`` for an unknown one.
    """
    suffix = target.suffix.casefold()
    if suffix in (".csv", ".xlsx", ".ods"):
        from secretariat.formats.table_writer import write_table

        rows = [(row.name, row.signed_on, format_public_signer(row)) for row in detail.published]
        write_table(target, (_("Name"), _("Signature date"), _("Signer and position")), rows)
    elif suffix in (".html", ".json"):
        text = _render_html(detail) if suffix == ".html" else _render_json(detail)
        with write_atomically(target) as file:
            file.write_text(text, encoding="utf-8")
    else:
        raise UserError(N_("Choose a name that ends in .html, .json, .csv, .xlsx or .ods."))
    return len(detail.published)


def _render_json(detail: CharterDetail) -> str:
    """Render the list with stable English keys. An unknown date is null."""
    signatories = [
        {"name": row.name, "signed_on": row.signed_on, "signer": format_public_signer(row)} for row in detail.published
    ]
    data = {
        "title": detail.charter.title,
        "dated_on": detail.charter.dated_on,
        "on": detail.on,
        "count": len(detail.signatories),
        "signatories": signatories,
    }
    return json.dumps(data, ensure_ascii=False, indent=2, default=date.isoformat)


def _render_html(detail: CharterDetail) -> str:
    items = []
    for row in detail.published:
        fragments = [f"<strong>{escape(row.name)}</strong>", escape(format_public_signer(row))]
        if row.signed_on is not None:
            fragments.append(f'<time datetime="{row.signed_on}">{format_date(row.signed_on)}</time>')
        items.append(f"<li>{' · '.join(filter(None, fragments))}</li>")

    count = len(detail.signatories)
    subtitle = ngettext(
        "{count} signatory on {date}", "{count} signatories on {date}", count, date=format_date(detail.on)
    )
    unnamed_count = count - len(detail.published)
    note = ngettext("{count} signatory is not named here.", "{count} signatories are not named here.", unnamed_count)
    return _PAGE.format(
        language=get_language(),
        title=escape(detail.charter.title),
        items="\n".join(items),
        subtitle=escape(subtitle),
        note=f"<p>{escape(note)}</p>\n" if unnamed_count else "",
    )
