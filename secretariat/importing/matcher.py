"""Match each column of a table with a field, from its header, its neighbours and its cells.

See docs/design/imports.md#columns.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence

from secretariat.importing.cells import DITTO_MARKS, SAMPLE_ROW_COUNT, is_email, is_phone
from secretariat.importing.columns import ImportColumn, list_neighbour_keys
from secretariat.importing.fields import ColumnMatch, ImportField, Subject
from secretariat.importing.header_words import SUBJECT_BY_WORD, TECHNICAL_WORDS
from secretariat.importing.headers import (
    Evidence,
    HeaderReading,
    HeaderVocabulary,
    find_header_year,
    find_label_columns,
    get_vocabulary,
    normalize_header,
    split_shared_affixes,
)
from secretariat.importing.subjects import assign_subjects

_MAX_TECHNICAL_HEADER_WORDS = 4


def match_columns(
    headers: Sequence[str],
    rows: Sequence[Sequence[str]],
    fields: Sequence[ImportField],
    refine: Callable[[list[ImportColumn]], None] | None = None,
) -> tuple[ColumnMatch, ...]:
    """Return one match per header. ``rows`` is a sample; the headers of a table that has none are empty.

    ``refine`` may change the guesses before each field is given to its best column.
    """
    vocabulary = get_vocabulary(fields)
    fields_by_key = {field.key: field for field in fields}
    columns = _build_columns(headers, rows[:SAMPLE_ROW_COUNT], vocabulary)

    for column in columns:
        _guess_field(column, fields, vocabulary)
    _match_prefixes(columns, fields)
    assign_subjects(columns)

    for column in columns:
        if column.evidence is Evidence.PARTIAL and column.subject is Subject.SELF:
            field = fields_by_key[column.key]
            if field.is_strict and not column.proves(field):
                column.key = ""

    for column in (*columns, *reversed(columns)):  # a neighbour may be on either side
        _guess_from_neighbours(column, columns, fields)
    if refine:
        refine(columns)

    keys = _choose_columns(columns, fields_by_key)
    return tuple(
        ColumnMatch(
            key=keys.get(column, ""),
            subject=column.subject,
            is_sure=column not in keys or (column.evidence.is_sure and not column.is_doubtful),
            topic=column.key,
            is_technical=column.is_technical,
        )
        for column in columns
    )


def _build_columns(
    headers: Sequence[str], rows: Sequence[Sequence[str]], vocabulary: HeaderVocabulary
) -> list[ImportColumn]:
    data_rows = [row for row in rows if sum(map(bool, row)) > 1]  # a lone cell is a section title
    if len(data_rows) * 2 > len(rows):
        rows = data_rows

    columns = []
    labels = find_label_columns(headers).values()
    for index, (header, (label, affix)) in enumerate(zip(headers, split_shared_affixes(headers), strict=True)):
        cells = [row[index] for row in rows if index < len(row) and row[index] and row[index] not in DITTO_MARKS]
        # A few letters before an underscore name a database table: « CT_VILLE ».
        qualifier = frozenset() if affix.endswith("_") else vocabulary.find_qualifier(vocabulary.split(affix))
        words = frozenset(() if index in labels else vocabulary.split(header))

        column = ImportColumn(
            index=index, header=header, label=label, words=words, cells=cells, is_full=len(cells) == len(rows)
        )
        column.qualifier = qualifier
        has_technical_word = len(words) <= _MAX_TECHNICAL_HEADER_WORDS and bool(words & TECHNICAL_WORDS)
        column.is_technical = index in labels or has_technical_word
        columns.append(column)
    return columns


def _guess_field(column: ImportColumn, fields: Sequence[ImportField], vocabulary: HeaderVocabulary) -> None:
    """Take the best meaning of the header that the cells fit, else the field that the cells prove."""
    readings = _list_readings(column, fields, vocabulary) if column.words or not column.is_technical else []
    fitting = [reading for reading in readings if column.fits(reading.field)]
    if column.is_technical:
        fitting = [reading for reading in fitting if reading.qualifier <= {"contact"}]

    best = next(iter(fitting), None)
    if best and best.evidence is not Evidence.EXACT:  # the cells settle a tie: « Adresse 1 & 2 »
        rivals = [rival for rival in fitting if (rival.evidence, rival.qualifier) == (best.evidence, best.qualifier)]
        best = next((rival for rival in rivals if column.proves(rival.field)), best)

    proven = next((field for field in fields if field.proof and not field.neighbours and column.proves(field)), None)
    if proven and not column.is_technical and (best is None or _is_unproven(best, column)):
        qualifier = vocabulary.find_qualifier(column.words, proven.key)
        best = HeaderReading(proven, Evidence.CELLS, 0, qualifier)
    elif readings and _is_explicit(readings[0], column) and (best is None or best.qualifier - readings[0].qualifier):
        # The cells of « Code postal » are reported one by one as invalid, rather than dropped together.
        best = readings[0]
        column.is_doubtful = True

    if best is None:
        column.qualifier = vocabulary.find_qualifier(column.words)
    else:
        column.key = best.field.key
        column.evidence = best.evidence
        column.position = best.position
        column.qualifier = best.qualifier


def _is_explicit(reading: HeaderReading, column: ImportColumn) -> bool:
    """Return whether a header names a field clearly enough to keep it although the cells do not fit."""
    if reading.is_abbreviated:  # « Stand » is short for « standard » only above telephone numbers
        return False
    if reading.field.is_deciding and reading.field.shape and not any(map(reading.field.shape, column.cells)):
        return False
    is_understood = reading.evidence is not Evidence.VAGUE and reading.is_explained
    return reading.evidence is Evidence.EXACT or (is_understood and reading.field.shape in (is_email, is_phone))


def _match_prefixes(columns: Sequence[ImportColumn], fields: Sequence[ImportField]) -> None:
    """Give its field to each column whose header is that field's prefix followed by another column's header."""
    keys: dict[str, str] = {}
    for field in fields:
        if field.prefix:
            keys |= {field.prefix + normalize_header(other.header): field.key for other in columns if other.header}

    for column in columns:
        if column.evidence is not Evidence.EXACT and (key := keys.get(normalize_header(column.header))):
            column.assign(key)


def _is_unproven(reading: HeaderReading, column: ImportColumn) -> bool:
    """Return whether a header has unknown words, and nothing in the cells supports the field that it suggests."""
    is_partial = reading.evidence is Evidence.PARTIAL and not reading.is_explained
    return is_partial and reading.field.shape is None and not column.proves(reading.field)


def _list_readings(
    column: ImportColumn, fields: Sequence[ImportField], vocabulary: HeaderVocabulary
) -> list[HeaderReading]:
    """Return the meanings of a header, best first. Its label is read before the whole of it, unless that is known."""
    readings = vocabulary.read(column.header)
    if column.label != column.header and not vocabulary.find_field(column.header):
        of_label = [
            reading._replace(
                evidence=Evidence.PARTIAL if column.qualifier else reading.evidence,
                qualifier=reading.qualifier | column.qualifier,
            )
            for reading in vocabulary.read(column.label)
            if column.words.isdisjoint(reading.field.excluded_words)
        ]
        readings = sorted(of_label + readings, key=lambda reading: len(reading.qualifier))

    if "/" in column.label and all(reading.qualifier for reading in readings):
        readings = _read_alternatives(column, vocabulary) + readings

    asked = [
        HeaderReading(field, Evidence.KEYWORD if field.shape or field.column_shape else Evidence.VAGUE)
        for field in fields
        if any(_has_keyword(column, keyword) for keyword in field.keywords)
        and column.words.isdisjoint(field.excluded_words)
    ]

    explained = [reading for reading in readings if reading.is_explained]
    return explained + asked + [reading for reading in readings if not reading.is_explained]


def _has_keyword(column: ImportColumn, keyword: str) -> bool:
    return all(any(word.startswith(part) or f"{word}s" == part for word in column.words) for part in keyword.split())


def _read_alternatives(column: ImportColumn, vocabulary: HeaderVocabulary) -> list[HeaderReading]:
    """Read each side of a slash as a header: « Nom du garage / Raison sociale »."""
    sides = [vocabulary.read(side) for side in column.label.split("/")]
    # What says whose the column is applies to every side: « Nom / téléphone du voisin ».
    if column.qualifier or not column.words.isdisjoint(SUBJECT_BY_WORD) or (sides[-1] and sides[-1][0].qualifier):
        return []

    evidence = Evidence.UNDERSTOOD if all(sides) else Evidence.VAGUE
    return [
        reading._replace(evidence=max(evidence, reading.evidence))
        for side in sides
        for reading in side
        if not reading.qualifier and column.words.isdisjoint(reading.field.excluded_words)
    ]


def _guess_from_neighbours(
    column: ImportColumn, columns: Sequence[ImportColumn], fields: Sequence[ImportField]
) -> None:
    """Give an unknown column the field that its cells and the next columns suggest: a postcode before a town."""
    if column.key or column.subject is not Subject.SELF or column.is_technical:
        return
    keys = set(list_neighbour_keys(columns, column))
    for field in fields:
        neighbours = keys.intersection(field.neighbours)
        if not neighbours or not column.cells:
            continue
        is_enclosed = len(neighbours) > 1 and field.shape and column.fits(field)
        if is_enclosed or column.proves(field):
            column.assign(field.key, Evidence.CELLS)
            return


def _choose_columns(columns: Sequence[ImportColumn], fields: Mapping[str, ImportField]) -> dict[ImportColumn, str]:
    """Return the key of each column that gets a field: the best column, or all the sure ones of a repeatable field."""
    rivals: dict[str, list[ImportColumn]] = defaultdict(list)
    for column in columns:
        key = column.key if column.subject is Subject.SELF else f"{column.subject.value}.{column.key}"
        if key in fields:
            rivals[key].append(column)

    keys = {}
    for key, candidates in rivals.items():
        best = min(candidates, key=_rank_column)
        for column in candidates:
            is_alike = column.qualifier == best.qualifier and column.evidence == best.evidence != Evidence.CELLS
            if column is best or (fields[key].is_repeatable and (column.evidence.is_sure or is_alike)):
                keys[column] = key
    return keys


def _rank_column(column: ImportColumn) -> tuple[int, ...]:
    """Rank filled columns first, then by evidence; of « Effectif 2024 » and « Effectif 2025 », the later wins."""
    year = find_header_year(column.header)
    return not column.cells, column.is_doubtful, column.evidence, -year, column.position, column.index
