"""Join a workbook's sheet of payments to its list of members, as one more column.

Each cell reads « 30 n°123 02/09/2026 ‹chèque› + 30 ‹virement› », so the usual rules decide what is already recorded.
"""

import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace

from secretariat.core.i18n import _
from secretariat.core.name_comparison import is_same_name
from secretariat.core.text_normalization import normalize, split_words
from secretariat.core.total_row_detection import mentions_total
from secretariat.features.member_import.amount_cells import is_blank, mark_means, parse_written_amounts, sum_cell
from secretariat.features.member_import.club_columns import PART_PAYMENT_ROLES
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.commands import MemberImportSource
from secretariat.features.member_import.dues_columns import NAME_KEYS
from secretariat.features.member_import.money_titles import is_instalment_title
from secretariat.formats.table_reader import ParsedTable, Row, format_unread_sheets
from secretariat.importing.left_out import LeftOutAmount

_SHEET_NAME = re.compile(r"(?:(?:suivi|detail|journal) (?:des )?)?(?:encaisse|paie|regle|verse)ments?(?: recus)?[ \d]*")
_TITLES = {
    "name_parts": r"(?:(?:nom|prenom|membre|adherente?|eleve|licenciee?|et|de|du|l)\b ?)+",
    "amount": r"(?:montant|somme)(?: (?:paye|regle|verse|recu|encaisse)e?| en| eur\w*)*",
    "date": r"date.*|(?:paye|recu|regle) le",
    "means": r"(?:mode|moyen).*|(?:type de )?(?:paiement|reglement)",
    "cheque": r"(?:n|no|num\w*) (?:d[eu] )?ch\w*",
    "paid_for": r"objet|motif|libelle|designation|nature",
}
_DUES_SUBJECT = re.compile(r"coti|adhesion|inscription|licence|acompte|solde|echeance|trimestre|versement")
_NOT_RECEIVED = re.compile(r"\b(?:rejet|rembours|annul|refus|impaye|sans provision|attente|prevu|promis|caution|non\b)")
_NOT_A_MEANS = re.compile(r"\b(?:offert|gratuit|exoner|remise|reduc|doit|reste|relanc|a (?:venir|payer|regler))|\?")
_ISO_DATE = re.compile(r"(?P<year>\d{4})-(?P<month>\d\d)-(?P<day>\d\d).*")


def find_payment_sheet(table: ParsedTable, mapping: MemberColumnMapping) -> str | None:
    """Return the only other sheet that is named after payments; None if the list has its own instalments."""
    has_instalments = any(role in PART_PAYMENT_ROLES for role in mapping.roles.values())
    has_instalments |= any(is_instalment_title(table.headers[position]) for position in mapping.asked & mapping.figures)
    lists_organisations_or_orders = "name" in mapping.keys or "ordered_on" in mapping.keys
    if has_instalments or not table.has_header or lists_organisations_or_orders:
        return None

    names = [name for name in table.sheets if _SHEET_NAME.fullmatch(" ".join(split_words(name)))]
    return names[0] if len(names) == 1 and names[0] != table.sheet else None


def join_payment_sheet(source: MemberImportSource, keys: Sequence[str], sheet: ParsedTable) -> MemberImportSource:
    """Return the source with a last column of payments; unchanged unless the sheet has names and one amount."""
    titles = [" ".join(split_words(header)) for header in sheet.headers]
    columns = {
        field: [position for position, title in enumerate(titles) if re.fullmatch(pattern, title)]
        for field, pattern in _TITLES.items()
    }
    if not columns["name_parts"] or len(columns["amount"]) != 1:
        return source

    table = source.table
    member_names = [
        " ".join(cell for key, cell in zip(keys, row.cells, strict=True) if key in NAME_KEYS) for row in table.rows
    ]

    payments = defaultdict(list)
    left_out = []
    reason = _("If these lines of “{sheet}” pay dues, correct them and import the workbook again.", sheet=sheet.sheet)
    for row in sheet.rows:
        cells = {field: row.cells[positions[0]] if positions else "" for field, positions in columns.items()}
        name = " ".join(row.cells[position] for position in columns["name_parts"]).strip()
        if is_blank(cells["amount"]) or mentions_total(name or " ".join(row.cells)):
            continue

        indexes = [index for index, member_name in enumerate(member_names) if is_same_name(name, member_name)]
        remarks = " ".join(cell for position, cell in enumerate(row.cells) if position not in columns["name_parts"])
        payment = _format_payment(cells, remarks)
        if name and payment and len(indexes) == 1:
            payments[indexes[0]].append(payment)
        else:
            left_out.append(LeftOutAmount(row.line, name, sum_cell(cells["amount"]), reason))

    joined = replace(
        table,
        headers=(*table.headers, sheet.sheet),
        rows=[Row(row.line, (*row.cells, " + ".join(payments[index]))) for index, row in enumerate(table.rows)],
        warnings=_list_notes(table, sheet),
    )
    return replace(source, table=joined, has_payment_sheet=True, sheet_left_out=tuple(left_out))


def _format_payment(cells: Mapping[str, str], remarks: str) -> str:
    """Return a payment as a list would write it; empty if it is unreadable, not received or not for dues."""
    is_for_dues = not cells["paid_for"] or _DUES_SUBJECT.search(normalize(cells["paid_for"]))
    if not is_for_dues or _NOT_RECEIVED.search(normalize(remarks)) or _NOT_A_MEANS.search(normalize(cells["means"])):
        return ""

    day = _ISO_DATE.sub(r"\g<day>/\g<month>/\g<year>", cells["date"]).replace(".", "/")
    cheque = f"n°{cells['cheque']}" if cells["cheque"].isdecimal() else ""
    text = " ".join(filter(None, (cells["amount"], cheque, day, mark_means(cells["means"]))))
    amounts = parse_written_amounts(text)
    return text if len(amounts) == 1 and amounts[0].amount > 0 else ""


def _list_notes(table: ParsedTable, sheet: ParsedTable) -> tuple[str, ...]:
    notes = [_("The payments are read from the sheet “{sheet}”.", sheet=sheet.sheet), *sheet.warnings]
    notes += [note for note in table.warnings if note != format_unread_sheets(table.unread_sheets)]
    if unread := [name for name in table.unread_sheets if name != sheet.sheet]:
        notes.append(format_unread_sheets(unread))
    return tuple(notes)
