"""Read members' headcounts from a spreadsheet, leaving ambiguous lines for manual review."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from itertools import islice
from typing import NamedTuple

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


class _Answer(NamedTuple):
    """Hold a line that gives a headcount. ``headcount`` is None if it is not a whole number."""

    line: int
    label: str
    headcount: int | None


class _MemberIndex:
    """Find the ids of current members by their present or former names and numbers."""

    def __init__(self, members: Iterable[PayerRow], former: FormerIdentities) -> None:
        self._by_name: defaultdict[str, set[int]] = defaultdict(set)
        self._by_former_name: defaultdict[str, set[int]] = defaultdict(set)
        self._by_firm: defaultdict[str, set[int]] = defaultdict(set)
        self._by_number: defaultdict[str, set[int]] = defaultdict(set)

        for member in members:
            if member.has_left:
                continue
            self._by_name[name_key(member.name)].add(member.party_id)
            self._by_firm[build_firm_key(member.name)].add(member.party_id)
            for name in former.names.get(member.party_id, ()):
                self._by_firm[build_firm_key(name)].add(member.party_id)
                self._by_former_name[name_key(name)].add(member.party_id)
            for number in (member.number, *former.numbers.get(member.party_id, ())):
                self._by_number[number.lstrip("0")].add(member.party_id)

    def find_by_name(self, name: str) -> set[int]:
        """Return the members with this name, else those who had it, else those with the same firm key."""
        party_ids = self._by_name.get(name_key(name)) or self._by_former_name.get(name_key(name))
        return party_ids or self._by_firm.get(build_firm_key(name), set())

    def find_by_number(self, number: str) -> set[int]:
        return self._by_number.get(number.lstrip("0"), set())


def propose_headcount_columns(table: ParsedTable) -> ColumnProposal:
    """Match the columns of a table. Of two columns, one is the headcount (by default the last) and one the member."""
    headers = table.headers if table.has_header else ("",) * len(table.headers)
    proposal = propose_columns(headers, [row.cells for row in islice(table.rows, SAMPLE_ROW_COUNT)], HEADCOUNT_FIELDS)
    keys = [match.key for match in proposal.matches]
    if len(keys) != 2:
        return proposal

    has_only_headcount = set(keys) == {"", "headcount"}
    has_no_hint = not table.has_header and not any(keys)
    if has_only_headcount or has_no_hint:
        keys = ["headcount", "name"] if keys[0] else ["name", "headcount"]
        return proposal._replace(matches=[ColumnMatch(key) for key in keys])
    return proposal


class _SortedLines(NamedTuple):
    """Hold the lines of a table according to whether they name exactly one member and give a whole number."""

    answers_by_party: dict[int, list[_Answer]]
    to_review: list[_Answer]
    left_out: defaultdict[str, list[str]]
    """The labels of the lines that are not imported, by reason."""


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
    answers_by_party, to_review, left_out = _sort_lines(table, keys, _MemberIndex(members, former))
    if not answers_by_party and not to_review:
        raise NoHeadcountsError(N_("This file contains no headcount. Check that it is the right file."))

    counts = {}
    for party_id, answers in answers_by_party.items():
        headcounts = {answer.headcount for answer in answers if answer.headcount is not None}
        if len(headcounts) == 1:
            counts[party_id] = headcounts.pop()
        else:
            to_review += answers
            left_out[N_("Two different headcounts are given for: {names}.")].append(answers[0].label)

    to_review.sort(key=lambda answer: answer.line)
    return HeadcountAnswers(
        counts=counts,
        unknown=tuple(_build_unmatched_row(answer) for answer in to_review),
        warnings=(*table.warnings, *_describe_left_out(left_out)),
    )


def _sort_lines(table: ParsedTable, keys: Sequence[str], index: _MemberIndex) -> _SortedLines:
    """Find the member and the headcount of each line. ``keys`` gives the field of each column."""
    answers_by_party: defaultdict[int, list[_Answer]] = defaultdict(list)
    to_review: list[_Answer] = []
    left_out: defaultdict[str, list[str]] = defaultdict(list)
    for line, texts in table.rows:
        cells = dict(zip(keys, texts, strict=True))
        name = cells.get("name", "")
        number = cells.get("number", "")
        text = cells.get("headcount", "")
        if not text:
            if name or number:
                left_out[N_("No headcount given: {names}.")].append(name or number)
            continue

        if name.isdecimal() and not number:
            number = name
            name = ""
        count = _parse_count(text)
        label = join_details(name or number or _("line {line}", line=line), text if count is None else "")

        named_ids = index.find_by_name(name)
        party_ids = named_ids
        if number:
            numbered_ids = index.find_by_number(number)
            party_ids = named_ids & numbered_ids if name else numbered_ids
        if len(party_ids) == 1 and count is not None:
            (party_id,) = party_ids
            answers_by_party[party_id].append(_Answer(line, label, count))
        else:
            to_review.append(_Answer(line, label, count))
            left_out[_explain_refusal(count, named_ids, party_ids)].append(label)
    return _SortedLines(answers_by_party, to_review, left_out)


def _build_unmatched_row(answer: _Answer) -> DueHeadcountRow:
    return DueHeadcountRow(
        id=-answer.line,  # the row is listed among the members' rows, so its id must differ from every party id
        name=answer.label,
        search_key=search_key(answer.label),
        declared=answer.headcount,
        outcome=HeadcountOutcome.UNKNOWN,
    )


def _describe_left_out(labels_by_reason: Mapping[str, list[str]]) -> list[str]:
    """Return a sentence that counts the lines left out, then one for each reason; nothing if there is no such line."""
    if not labels_by_reason:
        return []

    total = sum(len(labels) for labels in labels_by_reason.values())
    return [
        ngettext("{count} line is not imported.", "{count} lines are not imported.", total),
        *(_(reason, names=format_list(labels)) for reason, labels in labels_by_reason.items()),
    ]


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
