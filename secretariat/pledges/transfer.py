"""The signatories for the web site: only who gave leave, and of each only what he allowed (NET-43)."""

from __future__ import annotations

import json
from html import escape
from pathlib import Path
from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, _, language
from secretariat.base.writing import replacing
from secretariat.pledges.phrases import count_words, edition_words, public_signer, unnamed_words
from secretariat.pledges.rows import PledgeSheet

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


def published(sheet: PledgeSheet) -> dict[str, Any]:
    """What may be shown to all, with stable English keys."""
    return {
        "title": sheet.pledge.title,
        "version": sheet.pledge.edition.number,
        "dated_on": sheet.pledge.edition.dated_on.isoformat(),
        "on": sheet.on.isoformat(),
        "count": len(sheet.signatories),
        "signatories": [
            {"name": each.name, "signed_on": each.signatures[0].signed_on.isoformat(), "signer": public_signer(each)}
            for each in sheet.published
        ],
    }


def write_for_site(target: Path, sheet: PledgeSheet) -> int:
    """As ``.html``, ``.json`` or a table, by the extension; how many are named. Raises ``Refusal`` for another one."""
    ending = target.suffix.casefold()
    if ending in (".csv", ".xlsx", ".ods"):
        from secretariat.interchange.writers import write_table

        rows = [(each.name, each.signatures[0].signed_on, public_signer(each)) for each in sheet.published]
        write_table(target, (_("Name"), _("Day of the signature"), _("Who signed, and as what")), rows)
    elif ending in (".html", ".json"):
        text = _page(sheet) if ending == ".html" else json.dumps(published(sheet), ensure_ascii=False, indent=2)
        with replacing(target) as file:
            file.write_text(text, encoding="utf-8")
    else:
        raise Refusal(N_("Choose a name that ends in .html, .json, .csv, .xlsx or .ods."))
    return len(sheet.published)


def _page(sheet: PledgeSheet) -> str:
    items = []
    for each in sheet.published:
        day, signer = each.signatures[0].signed_on, public_signer(each)
        said = (
            f"<strong>{escape(each.name)}</strong>",
            escape(signer),
            f'<time datetime="{day}">{date_text(day)}</time>',
        )
        items.append(f"<li>{' · '.join(filter(None, said))}</li>")
    counted, note = count_words(sheet), unnamed_words(sheet)
    return _PAGE.format(
        language=language(),
        title=escape(sheet.pledge.title),
        items="\n".join(items),
        subtitle=escape(f"{edition_words(sheet.pledge.edition)} · {counted}"),
        note=note and f"<p>{escape(note)}</p>\n",
    )
