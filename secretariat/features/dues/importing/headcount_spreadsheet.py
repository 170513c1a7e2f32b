"""Read members' headcounts from a spreadsheet, leaving ambiguous lines for manual review."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import name_key, normalize, search_key
from secretariat.features.dues.rows.scales_and_headcounts import DueHeadcountRow, HeadcountAnswers
from secretariat.features.dues.rules.headcount_corrections import HeadcountOutcome
from secretariat.features.members.importing import cell_parsers
from secretariat.features.members.importing.column_mapping import detect_column_mapping
from secretariat.features.members.rows import PayerRow
from secretariat.formats.table_types import ParsedTable

_HEADCOUNT_HEADER = re.compile(r"effectif|salarie|emploi|employe|declare|headcount")  # in the question of a form
_MAX_NAMES = 4
_STAFF = re.compile(r"\s*(?:salaries?|personnes?|emplois?|employees?)$")


class NoHeadcountsError(UserError):
    """Raised when the file has no recognisable members and headcounts."""


def parse_headcount_answers(table: ParsedTable, members: Iterable[PayerRow]) -> HeadcountAnswers:
    """Match the headcounts in a table with members, ignoring lines without a headcount.

    Lines are left for review if the name is unknown or ambiguous, the number contradicts the name, the headcount is not
    a number, or a member has conflicting headcounts. Raises ``NoHeadcountsError``.
    """
    name_index, number_index, count_index = _find_columns(table)
    by_name: defaultdict[str, set[int]] = defaultdict(set)
    by_number: defaultdict[str, set[int]] = defaultdict(set)
    for member in members:
        if not member.has_left:
            by_name[name_key(member.name)].add(member.party_id)
            by_number[member.number.lstrip("0")].add(member.party_id)
    by_party: defaultdict[int, list[DueHeadcountRow]] = defaultdict(list)
    unknown = []
    for line, texts in table.rows:
        name, number, text = (
            "" if index is None else texts[index] for index in (name_index, number_index, count_index)
        )
        if not text:
            continue
        count = _parse_count(text)
        if name.isdecimal() and not number:
            name, number = "", name
        label = " · ".join(filter(None, (name or number, text if count is None else "")))
        row = DueHeadcountRow(
            id=-line, name=label, search_key=search_key(label), declared=count, outcome=HeadcountOutcome.UNKNOWN
        )
        party_ids = by_name.get(name_key(name), set())
        if number:
            numbered = by_number.get(number.lstrip("0"), set())
            party_ids = party_ids & numbered if name else numbered
        if len(party_ids) == 1 and count is not None:
            by_party[next(iter(party_ids))].append(row)
        else:
            unknown.append(row)
    counts: Mapping[int, set[int | None]] = {id_: {row.declared for row in rows} for id_, rows in by_party.items()}
    unread = [row.name for row in unknown if row.declared is None]
    conflicts = [rows for id_, rows in by_party.items() if len(counts[id_]) > 1]
    unknown += [row for rows in conflicts for row in rows]
    problems = (
        (_("No whole number of jobs: {names}."), unread),
        (_("Given twice, with different headcounts: {names}."), [rows[0].name for rows in conflicts]),
    )
    if not by_party and not unknown:
        raise NoHeadcountsError(N_("No line of this file gives a headcount: check that it is the right file."))
    return HeadcountAnswers(
        counts={id_: rows[0].declared or 0 for id_, rows in by_party.items() if len(counts[id_]) == 1},
        unknown=tuple(sorted(unknown, key=lambda row: -row.id)),
        warnings=(
            *table.warnings,
            *(message.format(names=format_list(names[:_MAX_NAMES])) for message, names in problems if names),
        ),
    )


def _find_columns(table: ParsedTable) -> tuple[int | None, int | None, int]:
    """Return the indexes of the name, number and headcount columns.

    Two columns without headers are read as member, then headcount.
    """
    if len(table.headers) == 2 and not table.has_header:
        return 0, None, 1
    keys = detect_column_mapping(table).keys
    name_index = keys.index("name") if "name" in keys else None
    number_index = keys.index("number") if "number" in keys else None
    candidates = [index for index, header in enumerate(table.headers) if _HEADCOUNT_HEADER.search(normalize(header))]
    if "headcount" not in keys and len(candidates) != 1:
        raise NoHeadcountsError(
            N_("No column of this file is called “Headcount”: give it this title, then import it again.")
        )
    count_index = keys.index("headcount") if "headcount" in keys else candidates[0]
    if name_index is None and number_index is None:
        if len(keys) != 2:
            raise NoHeadcountsError(
                N_("No column of this file names the members: call one “Name”, then import it again.")
            )
        name_index = 1 - count_index
    return name_index, number_index, count_index


def _parse_count(text: str) -> int | None:
    try:
        return cell_parsers.parse_headcount(_STAFF.sub("", normalize(text)))
    except UserError:
        return None
