"""Parse each imported line into a member draft. Invalid cells are reported and kept in the notes."""

from __future__ import annotations

import re
from collections.abc import Callable, Collection, Container, Iterator, Sequence
from datetime import date
from functools import partial
from itertools import chain, repeat, starmap
from typing import Any, Literal, NamedTuple

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.member_kind import MemberKind
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import collapse_spaces, name_key, normalize
from secretariat.features.association.rules import Territory
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.date_cells import parse_partial_date
from secretariat.features.member_import.understanding.column_summary import summarize_columns
from secretariat.features.member_import.understanding.couples import split_couple_line
from secretariat.features.member_import.understanding.imported_line_draft import (
    LARGE_VALUE_KEYS,
    MemberImportDraft,
    assign_name_keys,
)
from secretariat.features.member_import.understanding.member_builder import assemble_member_draft
from secretariat.features.member_import.understanding.non_member_lines import ImportLineClassifier
from secretariat.features.members.fields.cell_parsers import (
    CLEAN_COLUMN_CHECKS,
    CellParser,
    parse_column,
    parse_email_cell,
    parse_turnover,
)
from secretariat.features.members.fields.importable_fields import (
    ADDRESS,
    BY_KEY,
    KEPT_AS_EXTRA,
    MATCHED_FIELDS,
    MemberImportField,
    MultiColumnMode,
    get_base_field,
)
from secretariat.features.members.fields.month_first_dates import has_month_first
from secretariat.features.members.fields.state_parsing import (
    STATUS_HEADERS,
    find_former_categories,
    infer_state_from_cell,
)
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL
from secretariat.features.members.rules.members import PartyKind, State
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.formats.cell_readers import read_date
from secretariat.formats.list_limits import check_name_lengths
from secretariat.formats.table_reader import ParsedTable, Row
from secretariat.formats.table_types import get_column_title
from secretariat.importing.cells import (
    DITTO_MARKS,
    choose_phone_key,
    is_house_number,
)
from secretariat.importing.headers import find_header_year, find_label_columns, get_vocabulary, normalize_header

_ROWS_PER_BLOCK = 500
_SEVERAL = re.compile(r"\s*(?::::|[;,\n|]|\s(?:/|-|ou|et)\s|(?<=\.\w\w)\s(?=\S+@)|(?<=\.\w{3})\s(?=\S+@))\s*")
_HOUSE_NUMBER_RANK = -1  # comes before the rest of the street
_UNKNOWN_HEADER_RANK = 999
_NOTHING = (
    "-",
    "--",
    "---",
    "–",
    "—",
    "/",
    ".",
    "?",
    "??",
    "???",
    "n/a",
    "néant",
    "aucun",
    "aucune",
    "sans objet",
    "à définir",
    "à compléter",
)
_OWN_RECORD_KEYS = frozenset(("number", *(key for key in BY_KEY if BY_KEY[key].group is ADDRESS)))
_PLACEHOLDERS = frozenset(
    (*DITTO_MARKS, *(write(word) for word in _NOTHING for write in (str, str.upper, str.capitalize)))
)


class _ColumnSpec(NamedTuple):
    """Hold how to parse one column. ``cache`` has the parsed values by cell, or is None if they are not cached."""

    position: int
    key: str
    read: CellParser
    several: MultiColumnMode
    cache: dict[str, Any] | None


class MemberRowParser:
    """Parse the lines of a table with a column mapping, caching repeated cells for speed."""

    def __init__(
        self,
        table: ParsedTable,
        mapping: MemberColumnMapping,
        *,
        today: date,
        territory: Territory,
        members: Container[int] = (),
        names: Container[str] = (),
        member_kind: MemberKind = MemberKind.BOTH,
        splits: Callable[[MemberImportDraft], bool] | None = None,
    ) -> None:
        """Prepare the column parsers.

        The line numbers in ``members``, and lines with a name key in ``names``, count as members whatever they look
        like. ``splits`` tells whether a line that names two people is split; without it, none is looked for.
        """
        self._table = table
        self._mapping = mapping
        self._members = members
        self._splits = splits
        self._today = today
        self._is_caledonian = territory is Territory.CALEDONIE
        self._territory: Literal["metropole", "caledonie"] = territory.value
        self.column_warnings: list[str] = []
        """Warnings that concern whole columns."""
        self._partial_date_keys: set[str] = set()

        self._columns = [self._build_column_spec(index, key) for index, key in _order_columns(table, mapping)]
        check_name_lengths(table, (column.position for column in self._columns if column.key.endswith("name")))
        keys = [column.key for column in self._columns]
        self._label_columns = find_label_columns(table.headers)
        self._sorts_phones = keys.count("phone") > 1 or ("phone" in keys and bool(self._label_columns))
        # Whether each column has a field of its own, which allows parsing column by column.
        self._is_one_to_one = len(set(keys)) == len(keys) and KEPT_AS_EXTRA not in keys and not self._sorts_phones
        self._titles = [mapping.get_extra_field_name(table, index) for index in range(len(mapping.keys))]
        self._address_groups = _group_address_columns(mapping.keys)

        has_only_persons = member_kind is MemberKind.PERSONS
        self._sections = ImportLineClassifier(table, mapping, members, names, has_only_persons=has_only_persons)
        self._summary = summarize_columns(table, mapping, has_only_persons=has_only_persons)

        is_of_firms = "name" in keys and "function" in keys and not _OWN_RECORD_KEYS.isdisjoint(keys)
        self._firm_column = mapping.keys.index("name") if is_of_firms else None
        self._size_dates: dict[SizeMeasure, date] = {}
        for measure in SizeMeasure:
            year = find_header_year(table.headers[mapping.keys.index(measure)]) if measure in keys else 0
            if 0 < year < today.year:  # « Effectif 2019 »
                self._size_dates[measure] = date(year, 12, 31)
        if "born_on" in keys and "name" in keys and "first_name" in mapping.keys[: mapping.keys.index("name")]:
            self.column_warnings.append(
                _(
                    "People with an organisation in the column “{column}” are imported as its contacts. If they are "
                    "members themselves, choose “Other information” for this column.",
                    column=get_column_title(table, mapping.keys.index("name")),
                )
            )

        # A « Statut » column that mixes categories and states is not mapped to the state; check it cell by cell.
        indexes = [index for index, key in enumerate(mapping.keys) if key in ("category", KEPT_AS_EXTRA)]
        self._former_categories = {} if "state" in keys else _find_former_category_columns(table, indexes)
        self._status_columns = [*_find_status_columns(table.headers, indexes), *self._former_categories]

    def iter_drafts(self, progress: Progress | None = None) -> Iterator[MemberImportDraft]:
        """Yield a member draft for each line. Raises ``OperationCancelledError`` if ``progress`` is cancelled."""
        rows = self._table.rows
        above: tuple[str, ...] = ()
        for start in range(0, len(rows), _ROWS_PER_BLOCK):
            if progress is not None:
                progress.update(start, len(rows), _("Reading the lines"))

            written = rows[start : start + _ROWS_PER_BLOCK]
            block = self._complete_block(written, above)
            above = block[-1].cells
            drafts = list(self._parse_block(block) if self._is_one_to_one else starmap(self._parse_row, block))
            assign_name_keys(drafts)

            for offset, (draft, (_line, cells)) in enumerate(zip(drafts, block, strict=True)):
                draft.row = start + offset
                if cells != written[offset].cells:
                    draft.cells = cells
                self._complete_draft(draft, cells)

                if self._splits is not None and draft.kind is PartyKind.PERSON and not draft.reasons:
                    draft.couple = split_couple_line(self._mapping.keys, cells, self._summary.name_orders)
                    if draft.couple is not None and self._splits(draft):
                        yield from self._iter_couple_drafts(draft)
                        continue
                yield draft

    def _complete_block(self, rows: Sequence[Row], above: tuple[str, ...]) -> list[Row]:
        """Return rows with what they leave to the line above filled in. ``above`` precedes the first one."""
        block = list(rows)
        if self._firm_column is not None:
            block = list(self._fill_down_organisation(block, self._firm_column, above))

        if not _PLACEHOLDERS.isdisjoint(chain.from_iterable(row.cells for row in block)):
            for index, row in enumerate(block):
                above = self._resolve_placeholders(row.cells, above)
                block[index] = Row(row.line, above)
        return block

    def _complete_draft(self, draft: MemberImportDraft, cells: Sequence[str]) -> None:
        """Make a lone contact a member where it is one, then apply the status columns and classify the line."""
        if not draft.name and draft.line in self._members:
            draft.convert_contact_to_member()
        elif draft.may_be_member and _is_individual_member(draft.values):
            draft.convert_contact_to_member()
            draft.add_warning(_("No organisation is given. This person is an individual member."))

        for measure, counted_on in self._size_dates.items():
            if measure in draft.values:
                draft.values.setdefault(measure.date_key, counted_on)
        for index in self._status_columns:
            self._apply_status_cell(draft, index, cells[index])
        self._sections.classify(draft, cells)

    def _iter_couple_drafts(self, whole: MemberImportDraft) -> Iterator[MemberImportDraft]:
        """Yield a draft for each of the two people that a line names."""
        couple = whole.couple
        assert couple is not None
        for position, (name, cells) in enumerate(zip(couple.names, couple.cells, strict=True)):
            draft = self._parse_row(whole.line, cells)
            draft.row = whole.row
            draft.cells = cells
            draft.couple = couple
            draft.is_second = position == 1
            draft.values |= {"civility": name.civility, "first_name": name.first_name, "last_name": name.last_name}
            draft.set_name(f"{name.first_name} {name.last_name}".strip())

            for key, cell in couple.unassigned:
                draft.add_note(BY_KEY[key].label, cell)
                draft.add_warning(
                    _("{field}: the list gives one for two people. It is kept in the notes.", field=BY_KEY[key].label)
                )

            for index in self._status_columns:
                self._apply_status_cell(draft, index, cells[index])
            if whole.section:
                self._sections.put_under_title(draft)
            yield draft

    def _fill_down_organisation(self, rows: Sequence[Row], index: int, above: tuple[str, ...]) -> Iterator[Row]:
        """Copy an organisation's name, in the column ``index``, to the lines of its employees below it.

        Such a line has a function but no number, no address and no e-mail at another domain.
        """
        keys = self._mapping.keys
        for line, cells in rows:
            filled_keys = {key for key, cell in zip(keys, cells, strict=True) if cell}
            is_employed = {"last_name", "function"} <= filled_keys and not filled_keys & _OWN_RECORD_KEYS
            has_name_above = bool(above) and above[index] != "" and above[index] not in _PLACEHOLDERS
            if is_employed and has_name_above and not cells[index]:
                known_domains = _extract_email_domains(above) | {name_key(above[index])}
                if _extract_email_domains(cells) <= known_domains:
                    cells = (*cells[:index], above[index], *cells[index + 1 :])

            above = cells
            yield Row(line, cells)

    def _apply_status_cell(self, draft: MemberImportDraft, index: int, cell: str) -> None:
        title = self._table.headers[index]
        state = infer_state_from_cell(title, cell) or self._former_categories.get(index, {}).get(cell)
        if state is None:
            return

        if self._mapping.keys[index] == "category":
            draft.values.pop("category", None)
        state_label = draft.set_inferred_state(state)
        if state_label:
            draft.add_warning(
                _(
                    "The list says “{remark}”, so a new member gets the status “{state}”.",
                    remark=f"{title} {cell}",
                    state=state_label,
                )
            )

    def _resolve_placeholders(self, cells: tuple[str, ...], above: tuple[str, ...]) -> tuple[str, ...]:
        """Replace « idem » with the cell above (for a street, the whole address), and blank cells such as « - »."""
        same = {index for index, cell in enumerate(cells) if cell in DITTO_MARKS} if above else set()
        if any(self._mapping.keys[index] == "street" for index in same):
            same |= {
                index
                for index, key in enumerate(self._mapping.keys)
                if key and BY_KEY[key].group is ADDRESS and not cells[index]
            }

        parsed_flags = (key in BY_KEY and key not in LARGE_VALUE_KEYS for key in self._mapping.keys)
        resolved = list(cells)
        for index, (cell, is_parsed) in enumerate(zip(cells, parsed_flags, strict=True)):
            if index in same:
                resolved[index] = above[index]
            elif is_parsed and cell in _PLACEHOLDERS and cell not in DITTO_MARKS:
                resolved[index] = ""
        return tuple(resolved)

    def _parse_block(self, rows: Sequence[Row]) -> Iterator[MemberImportDraft]:
        """Parse rows column by column, when each column has its own field. Rows with errors are parsed singly."""
        cells_by_column = list(zip(*(row.cells for row in rows), strict=True))
        keys: list[str] = []
        columns: list[list[Any]] = []
        invalid_indexes: set[int] = set()
        for index, key, read, _several, cache in self._columns:
            cells = cells_by_column[index]
            if any(cells):
                keys.append(key)
                columns.append(parse_column(cells, read, cache, invalid_indexes))
        if not keys:
            yield from (self._parse_row(line, cells) for line, cells in rows)
            return

        is_full = all(all(values) or ("" not in values and None not in values) for values in columns)
        territory = self._territory
        today = self._today
        summary = self._summary
        # One dict of values by field key for each row.
        lines = map(dict, map(zip, repeat(keys), zip(*columns, strict=True)))
        for index, ((line, cells), values) in enumerate(zip(rows, lines, strict=True)):
            if index in invalid_indexes:
                yield self._parse_row(line, cells)
                continue
            if not is_full:
                values = {key: value for key, value in values.items() if value is not None and value != ""}
            draft = MemberImportDraft(line, values)
            assemble_member_draft(draft, territory, today, summary)
            yield draft

    def _parse_row(self, line: int, cells: Sequence[str]) -> MemberImportDraft:
        values: dict[str, Any] = {}
        draft = MemberImportDraft(line, values)
        skipped_columns = self._note_additional_addresses(draft, cells) if self._address_groups else ()
        phones: list[tuple[str, str]] = []

        for index, key, read, several, cache in self._columns:
            cell = cells[index]
            if not cell or index in skipped_columns:
                continue

            if cache is not None and cell in cache:
                value = cache[cell]
            else:
                try:
                    value = read(cell)
                except UserError as error:
                    self._read_invalid_cell(draft, key, cell, error)
                    continue
                if cache is not None:
                    cache[cell] = value
            if value is None or value == "":
                continue

            if several is MultiColumnMode.JOINED:
                self._join(draft, index, key, value)
            elif key == "phone" and self._sorts_phones:
                phones.append((cells[self._label_columns[index]] if index in self._label_columns else "", cell))
            elif key not in values:
                values[key] = value
            elif key == "email":
                _keep_other_email(draft, values[key], value)
            elif values[key] != value:
                draft.keep_in_notes(key, cell)

        _sort_phones(draft, phones)
        assemble_member_draft(draft, self._territory, self._today, self._summary)
        return draft

    def _note_additional_addresses(self, draft: MemberImportDraft, cells: Sequence[str]) -> Collection[int]:
        """Keep a line's addresses after the first in the notes, and return their column indexes."""
        filled = [group for group in self._address_groups if any(cells[index] for index in group)]
        for group in filled[1:]:
            address = " ".join(cells[index] for index in group if cells[index])
            if normalize(address) != normalize(" ".join(cells[index] for index in filled[0] if cells[index])):
                draft.keep_in_notes("street", address)
        return {index for group in filled[1:] for index in group}

    def _join(self, draft: MemberImportDraft, index: int, key: str, value: Any) -> None:
        values = draft.values
        if key == KEPT_AS_EXTRA and self._mapping.custom_columns.get(index) == SECOND_EMAIL.title:
            _keep_other_email(draft, "", value)  # an e-mail column may have filled that field already
        elif key == KEPT_AS_EXTRA:
            values.setdefault(key, {})[self._titles[index]] = value
        elif key == "notes":
            values[key] = f"{values[key]}\n{value}" if key in values else value
        elif key == "domains":
            values[key] = values.get(key, ()) + value
        else:
            values[key] = f"{values[key]} {value}" if key in values else value

    def _read_invalid_cell(self, draft: MemberImportDraft, key: str, cell: str, error: UserError) -> None:
        """Use the valid part of a cell that its field refuses, or else report the cell."""
        value = self._extract_valid_part(draft, key, cell)
        if value is None:
            self._handle_invalid_cell(draft, key, cell, error)
            return

        first = draft.values.setdefault(key, value)
        if first != value and key == "email":
            _keep_other_email(draft, first, value)

    def _extract_valid_part(self, draft: MemberImportDraft, key: str, cell: str) -> Any:
        """Return the valid part of a cell, or the first of several e-mails, keeping the rest in the notes."""
        field = get_base_field(key)
        if field.key == "email" and cell.count("@") > 1:
            return self._extract_first_email(draft, key, cell)

        try:
            part = field.extract_usable_part(cell)
            value = field.read(part) if part else None
        except UserError:
            return None
        if value is not None:
            draft.keep_in_notes(key, cell)
        return value

    def _extract_first_email(self, draft: MemberImportDraft, key: str, cell: str) -> str | None:
        first_email = None
        for part in filter(None, _SEVERAL.split(cell)):
            try:
                address = parse_email_cell(part)
            except UserError as error:
                draft.report_invalid_cell(key, part, error)
                continue
            if first_email is None:
                first_email = address
            elif key == "email":
                _keep_other_email(draft, first_email, address)
            else:
                draft.keep_in_notes(key, address)
        return first_email

    def _handle_invalid_cell(self, draft: MemberImportDraft, key: str, cell: str, error: UserError) -> None:
        if day := parse_partial_date(key, cell, self._today):
            draft.values[key] = day
            if key not in self._partial_date_keys:  # warn once, so as not to bury the other warnings
                self._partial_date_keys.add(key)
                message = N_("{field}: years are converted to dates. For example, “{year}” becomes {day}.")
                self.column_warnings.append(_(message, field=BY_KEY[key].label, year=cell, day=format_short_date(day)))
            if not cell.isdecimal():
                draft.keep_in_notes(key, cell)
        else:
            draft.report_invalid_cell(key, cell, error)

    def _build_column_spec(self, index: int, key: str) -> _ColumnSpec:
        read = self._get_parser(get_base_field(key), index)
        # No cache for fields whose cells are mostly clean: parsing is as fast as a lookup.
        is_cached = read not in CLEAN_COLUMN_CHECKS and key not in LARGE_VALUE_KEYS
        return _ColumnSpec(index, key, read, BY_KEY[key].several, cache={} if is_cached else None)

    def _get_parser(self, field: MemberImportField, index: int) -> CellParser:
        if (tense := field.tense) is not None:
            cells = (row.cells[index] for row in self._table.rows)
            is_month_first = index in self._table.first_filled and has_month_first(cells)
            if is_month_first:
                title = get_column_title(self._table, index)
                self.column_warnings.append(
                    _("In the column “{column}”, the month comes before the day.", column=title)
                )
            return partial(_read_member_date, today=self._today, tense=tense, is_month_first=is_month_first)
        if field.key == SizeMeasure.TURNOVER:
            return partial(parse_turnover, header=self._table.headers[index])
        return collapse_spaces if field.key == "departement" and self._is_caledonian else field.read


def _read_member_date(cell: str, *, today: date, tense: DateTense, is_month_first: bool) -> date | None:
    # A birthday says nothing of the age, and on a record « 03/12 » may be March 2012.
    require_year = tense is DateTense.ORIGIN or not any(map(str.isalpha, cell))
    return read_date(cell, today, tense, is_month_first=is_month_first, require_year=require_year)


def _find_status_columns(headers: Sequence[str], indexes: Sequence[int]) -> list[int]:
    """Return the columns, among ``indexes``, whose header says that a cell may give a state."""
    columns = [index for index in indexes if infer_state_from_cell(headers[index], "oui")]
    columns += [index for index in indexes if normalize_header(headers[index]) in STATUS_HEADERS]
    if any("retrait" in normalize_header(header) for header in headers):  # then « Actif » means employed
        return [index for index in columns if normalize_header(headers[index]) != "actif"]
    return columns


def _find_former_category_columns(table: ParsedTable, indexes: Sequence[int]) -> dict[int, dict[str, State]]:
    """Return, for the columns among ``indexes`` that have categories of former members, the state of each cell."""
    columns = {}
    for index in indexes:
        if states := find_former_categories(table.headers[index], (row.cells[index] for row in table.rows)):
            columns[index] = states
    return columns


def _keep_other_email(draft: MemberImportDraft, first: str, address: str) -> None:
    """Keep a line's second e-mail address in its field, and any further one in the notes."""
    if address.lower() == first.lower():
        return

    extra = draft.values.setdefault(KEPT_AS_EXTRA, {})
    extra.setdefault(SECOND_EMAIL.name, address)
    if extra[SECOND_EMAIL.name] != address:
        draft.keep_in_notes("email", address)


def _sort_phones(draft: MemberImportDraft, phones: Sequence[tuple[str, str]]) -> None:
    """Store each ``(label, number)`` as the mobile or the telephone, in the other field if its own is taken."""
    values = draft.values
    others = []
    for label, number in phones:
        key = choose_phone_key(number, label)
        if key == "fax":
            draft.add_note(label, number)
            continue
        values.setdefault(key, number)
        if values[key] != number:
            others.append(number)

    for number in others:
        key = "mobile" if "phone" in values else "phone"
        values.setdefault(key, number)
        if values[key] != number:
            draft.keep_in_notes("phone", number)


def _extract_email_domains(cells: Sequence[str]) -> set[str]:
    """Return the domain names of a line's e-mails, e.g. « acier » for « eva@acier.fr »."""
    return {name_key(cell.rpartition("@")[2].rpartition(".")[0]) for cell in cells if "@" in cell}


def _is_individual_member(values: dict[str, Any]) -> bool:
    """Return whether a line without an organisation has one full name, a number or street, and no company data."""
    first, *others = values["contacts"]
    is_named = bool(first.first_name and first.last_name) and not others
    return is_named and bool(values.keys() & {"number", "street"}) and not values.keys() & {"siret", "headcount"}


def _group_address_columns(keys: Sequence[str]) -> list[list[int]]:
    """Return the column indexes of each address if there are several. A street after a town starts a new one."""
    groups: list[list[int]] = [[]]
    for index, key in enumerate(keys):
        if key and BY_KEY[key].group is ADDRESS:
            group_keys = {keys[column] for column in groups[-1]}
            if key == "street" and "street" in group_keys and group_keys & {"postcode", "city"}:
                groups.append([])
            groups[-1].append(index)
    return groups if len(groups) > 1 else []


def _order_columns(table: ParsedTable, mapping: MemberColumnMapping) -> list[tuple[int, str]]:
    """Return ``(column index, field key)`` pairs, best header first among the columns of one field."""
    readings = get_vocabulary(MATCHED_FIELDS).exact

    def rank(index: int, key: str) -> tuple[int, int]:
        if key == "street" and index in table.first_filled and is_house_number(table.first_filled[index].cells[index]):
            return _HOUSE_NUMBER_RANK, index
        if BY_KEY[key].several is not MultiColumnMode.FILLED:
            return 0, index
        known = readings.get(normalize_header(table.headers[index]), ())
        positions = (reading.position for reading in known if reading.field.key == key)
        return next(positions, _UNKNOWN_HEADER_RANK), index

    pairs = [(index, key) for index, key in enumerate(mapping.keys) if key in BY_KEY]
    return sorted(pairs, key=lambda pair: rank(*pair))
