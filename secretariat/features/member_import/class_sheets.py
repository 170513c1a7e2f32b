"""Read the sheets of a workbook that has one per class as a single list, with one line per person."""

import re
from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from itertools import combinations

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, for_document
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import normalize, split_words
from secretariat.core.total_row_detection import mentions_total
from secretariat.features.member_import.amount_cells import is_blank, is_tick, sum_cell
from secretariat.features.member_import.club_columns import PART_PAYMENT_ROLES, PRICE_ROLES, ColumnRole
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.commands import MemberImportSource
from secretariat.features.member_import.dues_columns import NAME_KEYS
from secretariat.features.member_import.total_rows import is_summary_row, read_price_row
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.rules.field_definitions import CONTACT_FACTS, LOCATION_FACTS
from secretariat.formats.table_reader import ParsedTable, Row, format_unread_sheets

_MAX_SHEETS = 20
_LINE_STEP = 1000  # line 5 of the second sheet is numbered 2005
_NOT_A_CLASS = re.compile(
    r"\b(?:ancien|archiv|radie|decede|demission|partis|depart|abandon|attente|essai|prospect|copie|modele|exemple"
    r"|dernier|precedent|prochain|passee?\b|n-1|non\b|pre.?inscri)"
)
_SEASON = re.compile(r"(?<!\d)(?:20(\d\d)(?:[ /_-]+(?:20)?\d\d)?|(2\d)[ /_-]+[23]\d)(?!\d)")
_DUES_TITLE = re.compile(r"\b(?:paye|paie|re?gl|vers|mode|moyen|ch\w?q|encaiss|sold|coti|montant|tarif|prix|a jour)")
_MEANS = (r"che?q\w*", r"vir\w*", r"esp\w*", r"cb|carte")
_PLAIN_AMOUNT = re.compile(r"[\d\s.,+x€-]+")
_CROSS_REFERENCE = re.compile(r"(?:voir|cf)\b.*|offerte?|gratuite?")
_DETAIL_KEYS = (*CONTACT_FACTS, *LOCATION_FACTS)
_PROOF_KEYS = ("born_on", "street", *CONTACT_FACTS)
_GUARDIAN_ROLES = (
    ColumnRole.GUARDIAN,
    ColumnRole.GUARDIAN_FIRST_NAME,
    ColumnRole.GUARDIAN_EMAIL,
    ColumnRole.GUARDIAN_PHONE,
)
_MONEY_ROLES = (
    *PRICE_ROLES,
    *PART_PAYMENT_ROLES,
    ColumnRole.AMOUNT_DUE,
    ColumnRole.PAYMENT,
    ColumnRole.BALANCE,
    ColumnRole.SUBTOTAL,
    ColumnRole.DEDUCTION,
    ColumnRole.DISCOUNT,
)

_CellsByName = Mapping[tuple[str, ...], tuple[str, ...]]


def find_class_sheets(source: MemberImportSource, read_sheet: Callable[[str], ParsedTable | None]) -> list[ParsedTable]:
    """Return the source's sheet and those with its columns and season, in workbook order; empty if it is alone."""
    table = source.table
    keys = source.mapping.keys
    if not 1 < len(table.sheets) <= _MAX_SHEETS:
        return []
    lists_organisations_or_orders = "name" in keys or "ordered_on" in keys
    if lists_organisations_or_orders or not _is_class(table):
        return []

    candidates = (table if name == table.sheet else read_sheet(name) for name in table.sheets)
    layout = _describe_layout(table)
    sheets = [sheet for sheet in candidates if sheet and _is_class(sheet) and _describe_layout(sheet) == layout]

    people = [{key: row.cells for row in sheet.rows if (key := _build_name_key(row, keys))} for sheet in sheets]
    headcount = len(set().union(*people))
    has_copy = any(
        _repeats(people[first], people[second], headcount)
        for first, second in combinations(range(len(sheets)), 2)
        if not (source.is_activity(sheets[first].sheet) and source.is_activity(sheets[second].sheet))
    )
    return sheets if len(sheets) > 1 and not has_copy else []


def _repeats(first: _CellsByName, second: _CellsByName, headcount: int) -> bool:
    """Return whether a sheet is another's copy, extract, full list or other season, whose money must not count twice.

    Sharing pupils is not enough: those of an instrument also take theory. ``headcount`` is that of the workbook.
    """
    shared = first.keys() & second.keys()
    smaller, larger = sorted((len(first), len(second)))
    if len(shared) * 2 <= smaller:
        return False

    has_same_lines = sum(first[name] == second[name] for name in shared) * 2 > len(shared)
    has_same_people = len(shared) * 4 > larger * 3
    return has_same_lines or has_same_people or larger * 2 > headcount


def _is_class(sheet: ParsedTable) -> bool:
    if not sheet.has_header or not sheet.rows or sheet.rows[-1].line >= _LINE_STEP:
        return False
    has_own_prices = any(read_price_row(row.cells) for row in sheet.rows)  # they would apply to the other sheets
    return not has_own_prices and not _NOT_A_CLASS.search(normalize(f"{sheet.sheet} {sheet.title}"))


def _describe_layout(sheet: ParsedTable) -> tuple[str, set[str]]:
    """Return the titles of the columns, without empty last ones, and the starting years that the sheet names."""
    years = {long or short for long, short in _SEASON.findall(f"{sheet.sheet}|{sheet.title}")}
    return "|".join(map(normalize, sheet.headers)).rstrip("|"), years


def _get_name(row: Row, keys: Sequence[str]) -> str:
    return " ".join(cell for key, cell in zip(keys, row.cells, strict=False) if key in NAME_KEYS)


def _build_name_key(row: Row, keys: Sequence[str]) -> tuple[str, ...]:
    """Return the words of a person's name; none for a title or a total."""
    name = _get_name(row, keys)
    if sum(map(bool, row.cells)) < 2 or mentions_total(name) or is_summary_row(row.cells):
        return ()
    return tuple(split_words(name))


def join_class_sheets(
    source: MemberImportSource, keys: Sequence[str], sheets: Sequence[ParsedTable]
) -> MemberImportSource:
    """Return the source with the lines of all ``sheets``, and one more column that names the sheet.

    Raises ``UserError`` if the sheets give one person several rates, or amounts that cannot be added.
    """
    headers = max((sheet.headers for sheet in sheets), key=len)
    rows = []
    for rank, sheet in enumerate(sheets, start=1):
        padding = ("",) * (len(headers) - len(sheet.headers))
        for row in sheet.rows:
            origin = sheet.sheet if _build_name_key(row, keys) else ""
            rows.append(Row(rank * _LINE_STEP + row.line, (*row.cells, *padding, origin)))

    unread = tuple(name for name in source.table.unread_sheets if name not in source.class_sheets)
    table = replace(
        source.table,
        headers=(*headers, for_document(_("Worksheet"))),
        rows=rows,
        warnings=_list_notes(sheets, unread),
        unread_sheets=unread,
        lines_per_sheet=_LINE_STEP,
    )
    return _merge_people(replace(source, table=table, sheet_column=len(headers)))


def _list_notes(sheets: Sequence[ParsedTable], unread: Sequence[str]) -> tuple[str, ...]:
    notes = [_("Line 2005 stands for line 5 of the sheet “{sheet}”, and so on.", sheet=sheets[1].sheet)]
    for sheet in sheets:
        sheet_notes = [note for note in sheet.warnings if note != format_unread_sheets(sheet.unread_sheets)]
        notes += [_("{field}: {value}", field=sheet.sheet, value=note) for note in sheet_notes]
    if unread:
        notes.append(format_unread_sheets(unread))
    return tuple(notes)


def _merge_people(source: MemberImportSource) -> MemberImportSource:
    """Give one line to each person who is on several sheets, and name her in a warning."""
    mapping = source.detect_mapping()
    rows = {row.line: row for row in source.table.rows}
    rows_by_name = defaultdict(list)
    for row in rows.values():
        if key := _build_name_key(row, mapping.keys):
            rows_by_name[key].append(row)

    merged_names = []
    unmerged_names = []
    ambiguous_names = []
    unaddable_names = []
    other_details = {}  # by line
    for person_rows in rows_by_name.values():
        sheet_count = len({row.cells[-1] for row in person_rows})  # the last column names the sheet
        if sheet_count == 1:
            continue

        first, *others = person_rows
        if _has_several_rates(person_rows, mapping.keys):
            ambiguous_names.append(_get_name(first, mapping.keys))

        has_one_row_per_sheet = sheet_count == len(person_rows)
        merged = _merge_rows(person_rows, source.table.headers, mapping) if has_one_row_per_sheet else None
        if merged is None:
            unmerged_names.append(_get_name(first, mapping.keys))
            if any(_has_unaddable_amounts(pair, mapping) for pair in combinations(person_rows, 2)):
                unaddable_names.append(_get_name(first, mapping.keys))
            continue

        merged_names.append(_get_name(first, mapping.keys))
        cells, other_details[first.line] = merged
        rows[first.line] = Row(first.line, cells)
        for row in others:
            del rows[row.line]

    if ambiguous_names:
        raise UserError(
            N_("The sheets give different rates for {names}. Keep one rate for each person, then try again."),
            names=format_list(ambiguous_names),
        )
    if unaddable_names:
        raise UserError(
            N_("The amounts of {names} cannot be added across sheets. Write them in figures on one sheet only."),
            names=format_list(unaddable_names),
        )

    warnings = []
    if merged_names:
        warnings.append(_("On several sheets, amounts added up: {names}.", names=format_list(merged_names)))
    if unmerged_names:
        warnings.append(_("On several sheets, with differing lines: {names}.", names=format_list(unmerged_names)))
    source = replace(source, table=replace(source.table, rows=list(rows.values())), sheet_warning=" ".join(warnings))
    return _add_other_details(source, other_details) if any(other_details.values()) else source


def _add_other_details(source: MemberImportSource, details: Mapping[int, str]) -> MemberImportSource:
    """Return the source with a column for the ``details``, given by line, that the records have no room for."""
    table = replace(
        source.table,
        headers=(*source.table.headers, for_document(_("Other details"))),
        rows=[Row(row.line, (*row.cells, details.get(row.line, ""))) for row in source.table.rows],
    )
    return replace(source, table=table, other_details_column=len(source.table.headers))


def _has_several_rates(rows: Sequence[Row], keys: Sequence[str]) -> bool:
    """Return whether the lines of one name give different rates, unless their details show namesakes."""
    return _differ_in(rows, keys, "category") and not _are_namesakes(rows, keys)


def _has_unaddable_amounts(pair: tuple[Row, Row], mapping: MemberColumnMapping) -> bool:
    """Return whether a person's lines on two sheets, left apart, would lose money.

    Repeated lines count the same amount due once, and « oui » on one of them would pay for both.
    """
    if pair[0].cells[-1] == pair[1].cells[-1] or _are_namesakes(pair, mapping.keys):
        return False

    positions = {*mapping.asked, *(position for position, role in mapping.roles.items() if role in _MONEY_ROLES)}
    for position, role in mapping.roles.items():
        cells = [row.cells[position] for row in pair]
        is_money = position in positions or role is ColumnRole.PAID_MARK
        if is_money and _add_amounts(cells) is None and normalize(cells[0]) != normalize(cells[1]):
            return True

    for roles in ((ColumnRole.AMOUNT_DUE,), PRICE_ROLES, (None,)):
        asked = [position for position in positions if mapping.roles.get(position) in roles]
        first, second = (sum(sum_cell(row.cells[position]) or 0 for position in asked) for row in pair)
        if first and first == second:
            return True
    return False


def _are_namesakes(rows: Sequence[Row], keys: Sequence[str]) -> bool:
    has_other_details = _differ_in(rows, keys, *_PROOF_KEYS) and not _is_one_person(rows, keys)
    return has_other_details or _differ_in(rows, keys, "born_on")


def _differ_in(rows: Sequence[Row], keys: Sequence[str], *compared_keys: str) -> bool:
    return any(_differ(rows, position) for position, key in enumerate(keys) if key in compared_keys)


def _differ(rows: Sequence[Row], position: int) -> bool:
    return len(_list_distinct_cells([row.cells[position] for row in rows])) > 1


def _merge_rows(
    rows: Sequence[Row], headers: Sequence[str], mapping: MemberColumnMapping
) -> tuple[tuple[str, ...], str] | None:
    """Return the cells of one line for all ``rows``, and the contact details that they leave out.

    Returns None if the rows may be namesakes or were paid in different ways.
    """
    paid = [position for position, role in mapping.roles.items() if role in (ColumnRole.PAYMENT, *PART_PAYMENT_ROLES)]
    have_paid = [any(sum_cell(row.cells[position]) for position in paid) for row in rows]

    is_one_person = _is_one_person(rows, mapping.keys)
    guardian = [position for position, role in mapping.roles.items() if role in _GUARDIAN_ROLES]
    has_several_guardians = any(_differ(rows, position) for position in guardian)
    if has_several_guardians and not is_one_person:
        return None

    details = {
        position: _list_distinct_cells([row.cells[position] for row in rows])
        for position, key in enumerate(mapping.keys)
        if key in _DETAIL_KEYS and is_one_person
    }
    if has_several_guardians:
        # One line gives the whole guardian, so that a parent never gets the other's e-mail or phone.
        first, *others = (row for row in rows if any(row.cells[position] for position in guardian))
        for position in sorted(guardian):
            details[position] = [first.cells[position], *_list_distinct_cells([row.cells[position] for row in others])]

    merged = []
    for position in range(len(mapping.keys)):
        if details.get(position):
            merged.append(details[position][0])
            continue
        cell = _merge_column([row.cells[position] for row in rows], have_paid, headers[position], mapping, position)
        if cell is None:
            return None
        merged.append(cell)

    return tuple(merged), ", ".join(cell for cells in details.values() for cell in cells[1:])


def _is_one_person(rows: Sequence[Row], keys: Sequence[str]) -> bool:
    """Return whether the lines of one name all have the same date of birth, e-mail, phone or street."""
    columns = ([row.cells[position] for row in rows] for position, key in enumerate(keys) if key in _PROOF_KEYS)
    return any(all(cells) and len(_list_distinct_cells(cells)) == 1 for cells in columns)


def _merge_column(
    cells: Sequence[str], have_paid: list[bool], header: str, mapping: MemberColumnMapping, position: int
) -> str | None:
    """Return one cell for a person's ``cells`` in a column, or None if they conflict.

    ``have_paid`` says, for each cell, whether its line shows a payment.
    """
    key = mapping.keys[position]
    role = mapping.roles.get(position)
    distinct = _list_distinct_cells(cells)
    is_money = role in _MONEY_ROLES or position in mapping.asked
    is_about_dues = key == KEPT_AS_EXTRA and _DUES_TITLE.search(normalize(header))

    if role is ColumnRole.ACTIVITY and all(map(is_tick, distinct)):
        return max(cells)  # a tick, if any cell has one
    if is_money and any(sum_cell(text) is not None for text in cells):
        return _add_amounts(cells)
    if is_about_dues and list(map(bool, cells)) == have_paid and _is_one_means(distinct):
        return distinct[0]
    if is_money or is_about_dues:
        # « oui » or « chèque » on one sheet says nothing of the other class.
        is_same = len(distinct) == 1 and all(cells) and "%" not in cells[0] and not sum_cell(cells[0])
        return cells[0] if is_same or all(map(is_blank, cells)) else None

    holds_one_value = key not in ("", KEPT_AS_EXTRA, "notes")
    if holds_one_value and len(distinct) > 1:
        return None
    return ", ".join(distinct)


def _list_distinct_cells(cells: Sequence[str]) -> list[str]:
    """Return the filled cells that differ by their words, each in its first spelling."""
    by_words = {"".join(split_words(cell)): cell for cell in reversed(cells) if cell}
    return list(reversed(by_words.values()))


def _is_one_means(cells: Sequence[str]) -> bool:
    """Return whether the cells all name the same means of payment, like « chq » and « chèques »."""
    return bool(cells) and any(all(re.fullmatch(means, normalize(cell)) for cell in cells) for means in _MEANS)


def _add_amounts(cells: Sequence[str]) -> str | None:
    """Return « 65 + 65 », which keeps two payments apart; None unless the cells are plain amounts."""
    amounts = [cell for cell in cells if not is_blank(cell) and not _CROSS_REFERENCE.fullmatch(normalize(cell))]
    if all(_PLAIN_AMOUNT.fullmatch(cell) and sum_cell(cell) is not None for cell in amounts):
        return " + ".join(amounts) or "0"
    return None
