"""Export signatories for the website, limited to the data each agreed to publish (NET-43)."""

from __future__ import annotations

import json
from html import escape
from pathlib import Path
from typing import Any

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, get_language
from secretariat.core.locale_formatting import format_date
from secretariat.features.charters.rows import CharterDetail
from secretariat.features.charters.text import (
    format_edition,
    format_public_signer,
    format_signatory_count,
    format_unnamed_count,
)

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


def build_public_signatory_data(detail: CharterDetail) -> dict[str, Any]:
    """Build the publishable data of a charter as a JSON-ready dict with stable English keys."""
    return {
        "title": detail.charter.title,
        "version": detail.charter.edition.number,
        "dated_on": detail.charter.edition.dated_on.isoformat(),
        "on": detail.on.isoformat(),
        "count": len(detail.signatories),
        "signatories": [
            {
                "name": line.name,
                "signed_on": line.latest_signature.signed_on.isoformat(),
                "signer": format_public_signer(line),
            }
            for line in detail.published
        ],
    }


def export_signatories(target: Path, detail: CharterDetail) -> int:
    """Write the published signatories as HTML, JSON or a spreadsheet; return their number.

    The file extension selects the format. Raises ``UserError`` for an unknown one.
    """
    suffix = target.suffix.casefold()
    if suffix in (".csv", ".xlsx", ".ods"):
        from secretariat.formats.table_writer import write_table

        rows = [(line.name, line.latest_signature.signed_on, format_public_signer(line)) for line in detail.published]
        write_table(target, (_("Name"), _("Signature date"), _("Signer and position")), rows)
    elif suffix in (".html", ".json"):
        if suffix == ".html":
            text = _render_html(detail)
        else:
            text = json.dumps(build_public_signatory_data(detail), ensure_ascii=False, indent=2)
        with write_atomically(target) as file:
            file.write_text(text, encoding="utf-8")
    else:
        raise UserError(N_("Choose a name that ends in .html, .json, .csv, .xlsx or .ods."))
    return len(detail.published)


def _render_html(detail: CharterDetail) -> str:
    items = []
    for line in detail.published:
        day = line.latest_signature.signed_on
        signer = format_public_signer(line)
        fragments = (
            f"<strong>{escape(line.name)}</strong>",
            escape(signer),
            f'<time datetime="{day}">{format_date(day)}</time>',
        )
        items.append(f"<li>{' · '.join(filter(None, fragments))}</li>")

    counted = format_signatory_count(detail)
    note = format_unnamed_count(detail)
    return _PAGE.format(
        language=get_language(),
        title=escape(detail.charter.title),
        items="\n".join(items),
        subtitle=escape(f"{format_edition(detail.charter.edition)} · {counted}"),
        note=f"<p>{escape(note)}</p>\n" if note else "",
    )
