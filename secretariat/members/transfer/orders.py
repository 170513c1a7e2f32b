"""The orders of HelloAsso whose money the bank has already: what is left of them is a list of people who join."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from secretariat.base.i18n import _
from secretariat.interchange.layout import folded_words
from secretariat.interchange.shapes import Row
from secretariat.interchange.statements import words
from secretariat.interchange.statements.cells import is_day
from secretariat.members.transfer import mapping as mappings
from secretariat.members.transfer.fields import KEPT_AS_EXTRA
from secretariat.members.transfer.rows import Source

_ORDER_TEXT = "campagne code commande date formule moyen paiement payeur produit tarif transaction verse versement"
_OF_ORDER = frozenset(_ORDER_TEXT.split()) | words.MONEY | words.STATUS


def joining(source: Source, emails: Collection[str]) -> Source:
    """The paid orders of these addresses, without their money; who ordered joins on that day."""
    table, keys = source.table, source.mapping.keys
    said, wanted = [set(folded_words(header)) for header in table.headers], {each.casefold() for each in emails}
    states = [at for at, each in enumerate(said) if each & words.STATUS]
    rows = [
        row
        for row in table.rows
        if wanted.intersection(map(str.casefold, row.cells))
        and all(words.is_booked(row.cells[at]) is not False for at in states)
    ]
    of_order = [
        at
        for at, key in enumerate(keys)
        if key in ("ordered_on", "order_status") or (key in ("", KEPT_AS_EXTRA) and said[at] & _OF_ORDER)
    ]
    headers = {at: header for at, header in enumerate(table.headers) if at not in of_order}
    days = [at for at in of_order if all(is_day(row.cells[at]) for row in rows)]
    if days and "joined_on" not in keys:
        headers[min(days, key=lambda at: words.day_rank(said[at]))] = _("Joined on")
    for word, header in (("nom", _("Family name")), ("prenom", _("First name"))) if "last_name" not in keys else ():
        headers |= {at: header for at in of_order if said[at] == {word, "payeur"}}
    kept = [Row(row.line, tuple(row.cells[at] for at in headers)) for row in rows]
    table = replace(table, headers=tuple(headers.values()), rows=kept)
    return replace(source, table=table, mapping=mappings.automatic(table, source.own_fields), was_imported=False)
