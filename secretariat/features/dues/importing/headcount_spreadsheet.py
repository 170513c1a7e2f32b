"""Read members' headcounts from a spreadsheet, leaving ambiguous lines for manual review."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable
from itertools import islice

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list, join_details
from secretariat.core.text_normalization import build_firm_key, name_key, normalize, search_key
from secretariat.features.dues.rows.headcounts import DueHeadcountRow, HeadcountAnswers
from secretariat.features.dues.rules.headcount_corrections import HeadcountOutcome
from secretariat.features.members.fields import cell_parsers
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.queries.former_identities import FormerIdentities
from secretariat.features.members.rows import PayerRow
from secretariat.formats.table_types import ParsedTable
from secretariat.importing.cells import SAMPLE_ROW_COUNT, is_staff_count
from secretariat.importing.fields import ColumnMatch, ImportField
from secretariat.importing.proposal import ColumnProposal, PointedColumns, propose_columns

HEADCOUNT_FIELDS = (
    ImportField(key="name", title=N_("Member"), headers=(*BY_KEY["name"].headers, "nom")),
    ImportField(key="number", title=N_("Member number"), headers=BY_KEY["number"].headers),
    ImportField(
        key="headcount",
        title=N_("Headcount"),
        headers=BY_KEY["headcount"].headers,
        keywords=("effectif", "salarie", "emploi", "employe", "declare", "headcount"),
        shape=lambda cell: any(map(str.isdecimal, cell)),
        proof=is_staff_count,
    ),
)
_STAFF = re.compile(r"\s*(?:salaries?|personnes?|emplois?|employees?)$")


class NoHeadcountsError(UserError):
    """Raised when the file has no line with a headcount."""


def propose_headcount_columns(table: ParsedTable) -> ColumnProposal:
    """Match the columns of a table. Of two columns, one is the headcount (by default the last) and one the member."""
    headers = table.headers if table.has_header else ("",) * len(table.headers)
    proposal = propose_columns(headers, [row.cells for row in islice(table.rows, SAMPLE_ROW_COUNT)], HEADCOUNT_FIELDS)
    keys = [match.key for match in proposal.matches]
    if len(keys) == 2 and (set(keys) == {"", "headcount"} or not (table.has_header or any(keys))):
        keys = ["headcount", "name"] if keys[0] else ["name", "headcount"]
        return proposal._replace(matches=[ColumnMatch(key) for key in keys])
    return proposal


def parse_headcount_answers(
    table: ParsedTable, members: Iterable[PayerRow], former: FormerIdentities, pointed: PointedColumns
) -> HeadcountAnswers:
    """Match the headcounts in a table with members; the warnings name every line left out, with the reason.

    Lines are left for review if the name is unknown or ambiguous, the number contradicts the name, the headcount is not
    a number, or a member has conflicting headcounts. Raises ``NoHeadcountsError`` or ``UnclearColumnsError``.
    """
    keys = (
        propose_headcount_columns(table)
        .point_at(pointed)
        .require(["headcount"], ["name", "number"], sure=["headcount"])
    )
    by_name: defaultdict[str, set[int]] = defaultdict(set)
    by_former_name: defaultdict[str, set[int]] = defaultdict(set)
    by_firm: defaultdict[str, set[int]] = defaultdict(set)
    by_number: defaultdict[str, set[int]] = defaultdict(set)
    for member in members:
        if not member.has_left:
            by_name[name_key(member.name)].add(member.party_id)
            by_firm[build_firm_key(member.name)].add(member.party_id)
            for name in former.names.get(member.party_id, ()):
                by_firm[build_firm_key(name)].add(member.party_id)
                by_former_name[name_key(name)].add(member.party_id)
            for number in (member.number, *former.numbers.get(member.party_id, ())):
                by_number[number.lstrip("0")].add(member.party_id)
    by_party: defaultdict[int, list[DueHeadcountRow]] = defaultdict(list)
    unknown = []
    left_out: defaultdict[str, list[str]] = defaultdict(list)
    for line, texts in table.rows:
        cells = dict(zip(keys, texts, strict=True))
        name, number, text = (cells.get(field.key, "") for field in HEADCOUNT_FIELDS)
        if not text:
            if name or number:
                left_out[N_("No headcount given: {names}.")].append(name or number)
            continue
        count = _parse_count(text)
        if name.isdecimal() and not number:
            number = name
            name = ""
        label = join_details(name or number or _("line {line}", line=line), text if count is None else "")
        row = DueHeadcountRow(
            id=-line, name=label, search_key=search_key(label), declared=count, outcome=HeadcountOutcome.UNKNOWN
        )
        named = by_name.get(name_key(name)) or by_former_name.get(name_key(name))
        party_ids = named = named or by_firm.get(build_firm_key(name), set())
        if number:
            numbered = by_number.get(number.lstrip("0"), set())
            party_ids = party_ids & numbered if name else numbered
        if len(party_ids) == 1 and count is not None:
            by_party[next(iter(party_ids))].append(row)
        else:
            unknown.append(row)
            left_out[_explain_refusal(count, named, party_ids)].append(label)
    if not by_party and not unknown:
        raise NoHeadcountsError(N_("This file contains no headcount. Check that it is the right file."))
    counts = {}
    for party_id, rows in by_party.items():
        if len({row.declared for row in rows}) == 1:
            counts[party_id] = rows[0].declared or 0
        else:
            unknown += rows
            left_out[N_("Two different headcounts are given for: {names}.")].append(rows[0].name)
    warnings = [*table.warnings]
    if left_out:
        total = sum(map(len, left_out.values()))
        warnings.append(ngettext("{count} line is not imported.", "{count} lines are not imported.", total))
        warnings += [_(reason, names=format_list(names)) for reason, names in left_out.items()]
    return HeadcountAnswers(
        counts=counts, unknown=tuple(sorted(unknown, key=lambda row: -row.id)), warnings=tuple(warnings)
    )


def _explain_refusal(count: int | None, named: set[int], matching: set[int]) -> str:
    """Return why a line is left out, given the members that fit its name and those that also fit its number."""
    if count is None:
        return N_("The headcount is not a whole number for: {names}.")
    if matching:
        return N_("Several members match: {names}.")
    if named:
        return N_("The member number does not match the name: {names}.")
    return N_("Not found among the members: {names}.")


def _parse_count(text: str) -> int | None:
    try:
        return cell_parsers.parse_headcount(_STAFF.sub("", normalize(text)))
    except UserError:
        return None
