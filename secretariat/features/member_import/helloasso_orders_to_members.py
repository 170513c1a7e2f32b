"""Turn HelloAsso orders, whose payments the bank import already covers, into a list of joining members."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from secretariat.core.i18n import _
from secretariat.features.member_import.commands import MemberImportSource
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.statements import bank_keywords
from secretariat.formats.statements.cell_parsing import is_date_cell
from secretariat.formats.table_types import Row

_ORDER_TEXT = "campagne code commande date formule moyen paiement payeur produit tarif transaction verse versement"
_ORDER_WORDS = frozenset(_ORDER_TEXT.split()) | bank_keywords.MONEY | bank_keywords.STATUS


def convert_orders_to_members(source: MemberImportSource, emails: Collection[str]) -> MemberImportSource:
    """Return a source with only the paid orders of the given e-mails, without the order and money columns.

    The order date is kept, since it is the joining date of new members.
    """
    table = source.table
    keys = source.mapping.keys
    word_sets = [set(split_header_words(header)) for header in table.headers]

    wanted = {email.casefold() for email in emails}
    status_columns = [index for index, word_set in enumerate(word_sets) if word_set & bank_keywords.STATUS]
    rows = []
    for row in table.rows:
        if wanted.isdisjoint(cell.casefold() for cell in row.cells):
            continue
        if all(bank_keywords.is_booked_status(row.cells[index]) is not False for index in status_columns):
            rows.append(row)

    order_columns = [
        index
        for index, key in enumerate(keys)
        if key in ("ordered_on", "order_status") or (key in ("", KEPT_AS_EXTRA) and word_sets[index] & _ORDER_WORDS)
    ]
    headers = {index: header for index, header in enumerate(table.headers) if index not in order_columns}

    # Two kinds of order columns come back under a title that the import recognises: the date and the payer's name.
    date_columns = [index for index in order_columns if all(is_date_cell(row.cells[index]) for row in rows)]
    if date_columns and "joined_on" not in keys:
        date_column = min(date_columns, key=lambda index: bank_keywords.rank_date_header(word_sets[index]))
        headers[date_column] = _("Date of the order")
    if "last_name" not in keys:
        for word, header in (("nom", _("Family name")), ("prenom", _("First name"))):
            headers |= {index: header for index in order_columns if word_sets[index] == {word, "payeur"}}

    member_rows = [Row(row.line, tuple(row.cells[index] for index in headers)) for row in rows]
    table = replace(table, headers=tuple(headers.values()), rows=member_rows)
    source = replace(source, table=table, was_imported=False)
    return replace(source, mapping=source.detect_mapping())
