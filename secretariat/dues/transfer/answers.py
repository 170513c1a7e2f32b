"""A sheet of answers: a name or a number, and a headcount. What would be a guess is left to somebody."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping

from secretariat.base.errors import Refusal
from secretariat.base.formats import enumeration
from secretariat.base.i18n import N_, _
from secretariat.base.text import bare, fold, search_key
from secretariat.dues.rows import PayerRow
from secretariat.dues.rows.headcounts import Answers, HeadcountRow
from secretariat.dues.rules.headcounts import Outcome
from secretariat.interchange.shapes import Table
from secretariat.members.transfer import cells
from secretariat.members.transfer.mapping import automatic

_ASKED = re.compile(r"effectif|salarie|emploi|employe|declare|headcount")  # in the question of a form
_SHOWN = 4
_STAFF = re.compile(r"\s*(?:salaries?|personnes?|emplois?|employees?)$")


class NoAnswers(Refusal):
    """The file does not say who has how many employees."""


def answers_in(table: Table, members: Iterable[PayerRow]) -> Answers:
    """Who has how many employees by a table; a line without a headcount is no answer.

    Left to be recognised are a name of nobody or of several, a number of another than the name, a headcount that is no
    number, and two of one member that differ. Raises :class:`NoAnswers`.
    """
    name_at, number_at, count_at = _columns(table)
    by_name: defaultdict[str, set[int]] = defaultdict(set)
    by_number: defaultdict[str, set[int]] = defaultdict(set)
    for member in members:
        if not member.has_left:
            by_name[bare(member.name)].add(member.party_id)
            by_number[member.number.lstrip("0")].add(member.party_id)
    said: defaultdict[int, list[HeadcountRow]] = defaultdict(list)
    unknown = []
    for line, texts in table.rows:
        name, number, text = ("" if at is None else texts[at] for at in (name_at, number_at, count_at))
        if not text:
            continue
        count = _count(text)
        if name.isdecimal() and not number:
            name, number = "", name
        shown = " · ".join(filter(None, (name or number, text if count is None else "")))
        row = HeadcountRow(id=-line, name=shown, search_key=search_key(shown), declared=count, outcome=Outcome.UNKNOWN)
        found = by_name.get(bare(name), set())
        if number:
            numbered = by_number.get(number.lstrip("0"), set())
            found = found & numbered if name else numbered
        if len(found) == 1 and count is not None:
            said[next(iter(found))].append(row)
        else:
            unknown.append(row)
    counts: Mapping[int, set[int | None]] = {id_: {row.declared for row in rows} for id_, rows in said.items()}
    unread = [row.name for row in unknown if row.declared is None]
    twice = [rows for id_, rows in said.items() if len(counts[id_]) > 1]
    unknown += [row for rows in twice for row in rows]
    whys = (
        (_("No whole number of jobs: {names}."), unread),
        (_("Given twice, with different headcounts: {names}."), [rows[0].name for rows in twice]),
    )
    if not said and not unknown:
        raise NoAnswers(N_("No line of this file gives a headcount: check that it is the right file."))
    return Answers(
        counts={id_: rows[0].declared or 0 for id_, rows in said.items() if len(counts[id_]) == 1},
        unknown=tuple(sorted(unknown, key=lambda row: -row.id)),
        warnings=(*table.warnings, *(why.format(names=enumeration(names[:_SHOWN])) for why, names in whys if names)),
    )


def _columns(table: Table) -> tuple[int | None, int | None, int]:
    """Where the name, the number and the headcount stand; two columns without titles are who, then how many."""
    if len(table.headers) == 2 and not table.has_header:
        return 0, None, 1
    keys = automatic(table).keys
    name_at = keys.index("name") if "name" in keys else None
    number_at = keys.index("number") if "number" in keys else None
    asked = [at for at, header in enumerate(table.headers) if _ASKED.search(fold(header))]
    if "headcount" not in keys and len(asked) != 1:
        raise NoAnswers(N_("No column of this file is called “Headcount”: give it this title, then import it again."))
    count_at = keys.index("headcount") if "headcount" in keys else asked[0]
    if name_at is None and number_at is None:
        if len(keys) != 2:
            raise NoAnswers(N_("No column of this file names the members: call one “Name”, then import it again."))
        name_at = 1 - count_at
    return name_at, number_at, count_at


def _count(text: str) -> int | None:
    try:
        return cells.headcount(_STAFF.sub("", fold(text)))
    except Refusal:
        return None
