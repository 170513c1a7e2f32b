"""Reads the cells of each line into what a member may hold; what cannot be read is said and kept in the notes."""

from __future__ import annotations

import re
from collections.abc import Collection, Container, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from itertools import chain, repeat, starmap
from typing import Any, Literal

from secretariat.association.rules import Territory
from secretariat.base.dates import Tense, WrongDate, add_months, parse_date
from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.base.text import bare, fold, squeeze
from secretariat.interchange.tables import Row, Table
from secretariat.members.rules import State
from secretariat.members.rules.names import lists_family_first
from secretariat.members.transfer import shapes
from secretariat.members.transfer.assembly import WHOLE_NAMES, Shape, assemble
from secretariat.members.transfer.cells import KEPT, Reader, day_first, email, has_month_first, read_column
from secretariat.members.transfer.content import SAMPLE, are_mixed
from secretariat.members.transfer.drafts import BULK, Draft, call_all
from secretariat.members.transfer.fields import ADDRESS, BY_KEY, KEPT_AS_EXTRA, Field, Several, meaning
from secretariat.members.transfer.headers import by_header, folded, year_of
from secretariat.members.transfer.mapping import Mapping, column_title
from secretariat.members.transfer.sections import Sections
from secretariat.members.transfer.words import STANDINGS, state_under

REPORT_EVERY = 500
_NO_DATES = frozenset(
    (
        "0001-01-01",
        "0000-00-00",
        "00/00/0000",
        "01/01/0001",
        "-",
        "--",
        "/",
        "?",
        "??",
        "n/a",
        "na",
        "nc",
        "n.c.",
        "0/0/00",
    )
)
_YEAR = re.compile(r"(?:19|20)\d\d", re.ASCII)
_MONTH = re.compile(r"([^\W\d_]{3,})\.?(?: ((?:19|20)\d\d)|-(\d\d))")  # « mars 2013 »; Excel shows « janv-15 »
_NUMBERED_MONTH = re.compile(r"(0?[1-9]|1[0-2])[/.-]((?:19|20)\d\d)", re.ASCII)
_SEVERAL = re.compile(r"\s*(?::::|[;,\n|]|\s(?:/|-|ou|et)\s|(?<=\.\w\w)\s(?=\S+@)|(?<=\.\w{3})\s(?=\S+@))\s*")
_OF_YEARS = 1905  # what a spreadsheet makes of « 2013 » in a column of dates
_IDEM = ("idem", "Idem", "IDEM", '"', "〃")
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
_OF_ITS_OWN = frozenset(("number", *(key for key in BY_KEY if BY_KEY[key].group is ADDRESS)))
_NOT_MEANT = frozenset((*_IDEM, *(write(word) for word in _NOTHING for write in (str, str.upper, str.capitalize))))


class LineReader:
    """Reads the lines of one table by one mapping; memory of repeated cells makes long files quick."""

    def __init__(
        self,
        table: Table,
        mapping: Mapping,
        *,
        today: date,
        territory: Territory,
        members: Container[int] = (),
        names: Container[str] = (),
    ) -> None:
        """``members`` are the lines that the user said to be somebody, whatever they look like; so are those that bear
        one of the bare ``names``."""
        self._table = table
        self._today = today
        self.told: list[str] = []
        """What there is to know of whole columns."""
        self._dayless: set[str] = set()
        self._is_caledonian = territory is Territory.CALEDONIE
        self._territory: Literal["metropole", "caledonie"] = territory.value
        self._columns = [self._column(at, key) for at, key in _ordered(table, mapping)]
        keys = [key for _at, key, *_rest in self._columns]
        self._is_straight = len(set(keys)) == len(keys) and KEPT_AS_EXTRA not in keys
        self._titles = [mapping.kept_title(table, at) for at in range(len(mapping.keys))]
        self._places = _places(mapping.keys)
        self._mapping, self._members = mapping, members
        self._sections = Sections(table, mapping, members, names)
        self._shape = Shape.of(mapping.keys, _family_first(table, mapping), _ending(table, mapping))
        if "name" in keys and not (self._shape.has_people or self._shape.has_kind):
            at = mapping.keys.index("name")
            called = [row.cells[at] for row in table.rows[:SAMPLE] if row.cells[at]]
            self._shape = replace(self._shape, is_mixed=are_mixed(called, folded(table.headers[at])))
        is_of_firms = "name" in keys and "function" in keys and not _OF_ITS_OWN.isdisjoint(keys)
        self._firm = mapping.keys.index("name") if is_of_firms else None
        year = year_of(table.headers[mapping.keys.index("headcount")]) if "headcount" in keys else 0
        self._counted_on = date(year, 12, 31) if 0 < year < today.year else None  # « Effectif 2019 »
        if "born_on" in keys and "name" in keys and "first_name" in mapping.keys[: mapping.keys.index("name")]:
            self.told.append(
                _(
                    "Whoever has a firm under “{column}” comes in as its contact. If it is the people who are members, "
                    "make this column other information.",
                    column=column_title(table, mapping.keys.index("name")),
                )
            )
        # « Statut » that says now which member, now how it stands, is no column of states as a whole.
        titles = [(at, table.headers[at]) for at, key in enumerate(mapping.keys) if key in ("category", KEPT_AS_EXTRA)]
        self._standings = [at for at, title in titles if state_under(title, "oui")]
        self._standings += [at for at, title in titles if folded(title) in STANDINGS]
        if any("retrait" in folded(title) for title in table.headers):  # then « Actif » says who works
            self._standings = [at for at in self._standings if folded(table.headers[at]) != "actif"]

    def read(self, progress: Progress | None = None) -> Iterator[Draft]:
        """Each line in turn. Raises ``Cancelled``."""
        rows, place = self._table.rows, self._sections.place
        above: tuple[str, ...] = ()
        for start in range(0, len(rows), REPORT_EVERY):
            if progress is not None:
                progress.update(start, len(rows), _("Reading the lines"))
            block = list(rows[start : start + REPORT_EVERY])
            if self._firm is not None:
                block = list(self._under_firms(block, above))
            if not _NOT_MEANT.isdisjoint(chain.from_iterable(row.cells for row in block)):
                for at, row in enumerate(block):
                    block[at] = Row(row.line, self._as_above(row.cells, block[at - 1].cells if at else above))
            above = block[-1].cells
            drafts = list(self._block(block) if self._is_straight else starmap(self._line, block))
            call_all(drafts)
            for draft, (line, cells) in zip(drafts, block, strict=True):
                if not draft.name and line in self._members:
                    draft.become_person()
                elif draft.may_be_member and _is_on_its_own(draft.values):
                    draft.become_person()
                    draft.tell(_("No organisation is named: this is somebody who is a member in person."))
                if self._counted_on and "headcount" in draft.values:
                    draft.values.setdefault("headcount_on", self._counted_on)
                for at in self._standings:
                    self._stand(draft, at, cells[at])
                place(draft, cells)
                yield draft

    def _under_firms(self, rows: Sequence[Row], above: tuple[str, ...]) -> Iterator[Row]:
        """A firm is written once: who has a function below it, and neither number nor place nor an e-mail
        elsewhere, is of it too."""
        at, keys = self._firm or 0, self._mapping.keys
        for line, cells in rows:
            told = {key for key, cell in zip(keys, cells, strict=True) if cell}
            is_employed = {"last_name", "function"} <= told and not told & _OF_ITS_OWN
            is_below = is_employed and above and above[at] not in ("", *_NOT_MEANT) and not cells[at]
            is_below = is_below and _domains(cells) <= _domains(above) | {bare(above[at])}
            above = (*cells[:at], above[at], *cells[at + 1 :]) if is_below else cells
            yield Row(line, above)

    def _stand(self, draft: Draft, at: int, cell: str) -> None:
        title = self._table.headers[at]
        if (state := state_under(title, cell)) is None:
            return
        if self._mapping.keys[at] == "category":
            draft.values.pop("category", None)
        if said := draft.come_in_as(state):
            draft.tell(_("“{remark}”: a new member comes in as “{state}”.", remark=f"{title} {cell}", state=said))

    def _as_above(self, cells: tuple[str, ...], above: tuple[str, ...]) -> tuple[str, ...]:
        """« idem » is what stands above; said of a street, of the rest of the address too. « - » is nothing."""
        same = {at for at, cell in enumerate(cells) if cell in _IDEM} if above else set()
        if any(self._mapping.keys[at] == "street" for at in same):
            same |= {
                at
                for at, key in enumerate(self._mapping.keys)
                if key and BY_KEY[key].group is ADDRESS and not cells[at]
            }
        told = (key in BY_KEY and key not in BULK for key in self._mapping.keys)
        return tuple(
            above[at] if at in same else "" if is_told and cell in _NOT_MEANT and cell not in _IDEM else cell
            for at, (cell, is_told) in enumerate(zip(cells, told, strict=True))
        )

    def _block(self, rows: Sequence[Row]) -> Iterator[Draft]:
        """Lines in which each column fills a field of its own: read column by column, the readable ones at once."""
        cells_of = list(zip(*(row.cells for row in rows), strict=True))
        keys: list[str] = []
        columns: list[list[Any]] = []
        odd: set[int] = set()
        for at, key, read, _several, memory in self._columns:
            cells = cells_of[at]
            if any(cells):
                keys.append(key)
                columns.append(read_column(cells, read, memory, odd))
        if not keys:
            yield from (self._line(line, cells) for line, cells in rows)
            return
        is_full = all(all(values) or ("" not in values and None not in values) for values in columns)
        territory, today, shape = self._territory, self._today, self._shape
        lines = map(dict, map(zip, repeat(keys), zip(*columns, strict=True)))
        for at, ((line, cells), values) in enumerate(zip(rows, lines, strict=True)):
            if at in odd:
                yield self._line(line, cells)
                continue
            draft = Draft(line, values if is_full else {k: v for k, v in values.items() if v is not None and v != ""})
            assemble(draft, territory, today, shape)
            yield draft

    def _line(self, line: int, cells: Sequence[str]) -> Draft:
        values: dict[str, Any] = {}
        draft = Draft(line, values)
        elsewhere = self._other_places(draft, cells) if self._places else ()
        more_phones: list[str] = []
        for at, key, read, several, memory in self._columns:
            cell = cells[at]
            if not cell or at in elsewhere:
                continue
            if memory is not None and cell in memory:
                value = memory[cell]
            else:
                try:
                    value = read(cell)
                except Refusal as refusal:
                    several_value = self._one_of_several(draft, key, cell)
                    if several_value is None:
                        self._cannot(draft, key, cell, refusal)
                    else:
                        values.setdefault(key, several_value)
                    continue
                if memory is not None:
                    memory[cell] = value
            if value is None or value == "":
                continue
            if several is Several.JOINED:
                self._join(draft, at, key, value)
            elif key not in values:
                values[key] = value
            elif key == "phone" and values[key] != value:
                more_phones.append(cell)
            elif values[key] != value:
                draft.keep(key, cell)
        for phone in more_phones:  # once the mobile's own column had its say
            if values.setdefault("mobile", phone) != phone:
                draft.keep("phone", phone)
        assemble(draft, self._territory, self._today, self._shape)
        return draft

    def _other_places(self, draft: Draft, cells: Sequence[str]) -> Collection[int]:
        """The columns of the addresses behind the first that a line fills: they are kept in the notes."""
        filled = [place for place in self._places if any(cells[at] for at in place)]
        for place in filled[1:]:
            written = " ".join(cells[at] for at in place if cells[at])
            if fold(written) != fold(" ".join(cells[at] for at in filled[0] if cells[at])):
                draft.keep("street", written)
        return {at for place in filled[1:] for at in place}

    def _join(self, draft: Draft, at: int, key: str, value: Any) -> None:
        values = draft.values
        if key == KEPT_AS_EXTRA:
            values.setdefault(key, {})[self._titles[at]] = value
        elif key == "notes":
            values[key] = f"{values[key]}\n{value}" if key in values else value
        elif key == "domains":
            values[key] = values.get(key, ()) + value
        else:
            values[key] = f"{values[key]} {value}" if key in values else value

    def _one_of_several(self, draft: Draft, key: str, cell: str) -> Any:
        """What can be read in a cell that says more, or the first e-mail of several; the rest is kept in the notes."""
        parts = [part for part in _SEVERAL.split(cell) if part]
        field = meaning(key)
        if field.shape is not shapes.EMAIL or cell.count("@") < 2:
            try:
                value = field.read(part) if (part := shapes.part(field.shape, cell)) else None
            except Refusal:
                return None
            if value is not None:
                draft.keep(key, cell)
            return value
        found = None
        for part in parts:
            try:
                read = email(part)
            except Refusal as refusal:
                draft.warn(key, part, refusal)
                continue
            if found is None:
                found = read
            else:
                draft.keep(key, read)
        return found

    def _cannot(self, draft: Draft, key: str, cell: str, refusal: Refusal) -> None:
        if day := self._day_of(key, cell):
            draft.values[key] = day
            if key not in self._dayless:  # said once: told on each line, it would bury what is doubtful
                self._dayless.add(key)
                told = N_("{field}: where the day is missing, “{year}” is read as {day}, and so on.")
                self.told.append(_(told, field=BY_KEY[key].label, year=cell, day=short_date(day)))
            if not cell.isdecimal():
                draft.keep(key, cell)
        else:
            draft.warn(key, cell, refusal)

    def _day_of(self, key: str, cell: str) -> date | None:
        """The day that a year, or a month and its year, stand for."""
        field = BY_KEY[key]
        if field.day is None or field.tense is None:
            return None
        if _YEAR.fullmatch(cell):
            return date(int(cell), *field.day)
        if not (month := _MONTH.fullmatch(cell) or _NUMBERED_MONTH.fullmatch(cell)):
            return None
        year = int(month[2] or 0) or self._today.year - (self._today.year - int(month[3])) % 100
        try:
            first = parse_date(f"1 {month[1]} {year}", field.tense, self._today, is_whole=True)
        except WrongDate:
            return None
        return first if field.day == (1, 1) else add_months(first, 1) - timedelta(days=1)

    def _column(self, at: int, key: str) -> tuple[int, str, Reader, Several, dict[str, Any] | None]:
        read = self._reader(meaning(key), at)
        # What most cells hold as it is meant is read as quickly as it is remembered.
        return at, key, read, BY_KEY[key].several, None if read in KEPT or key in BULK else {}

    def _reader(self, field: Field, at: int) -> Reader:
        if (tense := field.tense) is not None:
            if at in self._table.first_filled and has_month_first(row.cells[at] for row in self._table.rows):
                title = column_title(self._table, at)
                self.told.append(_("“{column}”: the month stands before the day.", column=title))
                return lambda cell: self._date(day_first(cell), tense)
            return lambda cell: self._date(cell, tense)
        return squeeze if field.key == "departement" and self._is_caledonian else field.read

    def _date(self, cell: str, tense: Tense) -> date | None:
        if cell.lower() in _NO_DATES or cell.startswith(("0001-01-01", "0000-00-00")):
            return None
        if _YEAR.fullmatch(cell):
            raise WrongDate(N_("“{text}” is a year, not a date: type for example 05/11/2026."), text=cell)
        day = parse_date(cell, tense, self._today, is_whole=True)
        if day.year == _OF_YEARS and tense is Tense.ENTRY:
            year = str((day - date(1899, 12, 30)).days)
            raise WrongDate(N_("“{text}” is a year, not a date: type for example 05/11/2026."), text=year)
        return day


def _domains(cells: Sequence[str]) -> set[str]:
    """Where the e-mails of a line are: « acier » of « eva@acier.fr »."""
    return {bare(cell.rpartition("@")[2].rpartition(".")[0]) for cell in cells if "@" in cell}


def _is_on_its_own(values: dict[str, Any]) -> bool:
    """Whether a line without an organisation gives somebody's two names, a number or a street, nothing of a firm."""
    first, *others = values["contacts"]
    is_named = bool(first.first_name and first.last_name) and not others
    return is_named and bool(values.keys() & {"number", "street"}) and not values.keys() & {"siret", "headcount"}


def _ending(table: Table, mapping: Mapping) -> State:
    """How those left whose day of leaving a list gives."""
    said = folded(table.headers[mapping.keys.index("left_on")]) if "left_on" in mapping.keys else ""
    return State.STRUCK_OFF if "radi" in said else State.RESIGNED


def _family_first(table: Table, mapping: Mapping) -> Iterator[str]:
    """The columns of whole names that begin with the family's."""
    for at, key in enumerate(mapping.keys):
        if key in WHOLE_NAMES or (key.startswith("contact.") and key.endswith(".name")):
            cells = (row.cells[at] for row in table.rows[:SAMPLE])
            if lists_family_first(cells, unless_told=key == "listed_name"):
                yield key


def _places(keys: Sequence[str]) -> list[list[int]]:
    """The columns of each address when a list has several: a second street behind a town begins another one."""
    places: list[list[int]] = [[]]
    for at, key in enumerate(keys):
        if key and BY_KEY[key].group is ADDRESS:
            held = {keys[each] for each in places[-1]}
            if key == "street" and "street" in held and held & {"postcode", "city"}:
                places.append([])
            places[-1].append(at)
    return places if len(places) > 1 else []


def _ordered(table: Table, mapping: Mapping) -> list[tuple[int, str]]:
    """The columns with their fields; of those that fill one field, the best header comes first."""
    known = by_header()

    def rank(at: int, key: str) -> tuple[int, int]:
        if BY_KEY[key].several is not Several.FILLED:
            return 0, at
        found = known.get(folded(table.headers[at]))
        return (found[1] if found and found[0].key == key else 999), at

    pairs = [(at, key) for at, key in enumerate(mapping.keys) if key in BY_KEY]
    return sorted(pairs, key=lambda pair: rank(*pair))
