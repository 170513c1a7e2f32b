"""Take signatures from the columns of an imported list of members, such as « Charte signée le »."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_parsing import InvalidDateError
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, for_document, ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import NO_WORDS, YES_WORDS, normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.charters import FEATURE
from secretariat.features.charters.models import Charter, CharterSignature
from secretariat.features.charters.queries import load_charters, load_party_signatures
from secretariat.features.charters.rows import CharterRow
from secretariat.features.charters.rules import CharterKind, is_withdrawn_by
from secretariat.features.member_import.hookspecs import SIGNATURE_COLUMNS
from secretariat.features.member_import.imported_lines import ImportedLines
from secretariat.features.member_import.member_refs import resolve_ref
from secretariat.features.member_import.rows import Difference
from secretariat.features.members.fields.month_first_dates import has_month_first
from secretariat.features.members.rules.members import PartyKind
from secretariat.formats.cell_readers import read_date
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable

_KINDS_BY_WORD = {"charte": CharterKind.CHARTER, "charter": CharterKind.CHARTER, "manifeste": CharterKind.MANIFESTO}
_SIGNING_WORDS = frozenset(("signe", "signee", "signature", "signataire", "signed"))
# The words of a header that do not tell one charter from another.
_PLAIN_WORDS = _SIGNING_WORDS | {
    "a",
    "d",
    "date",
    "de",
    "des",
    "du",
    "e",
    "l",
    "la",
    "le",
    "n",
    "non",
    "o",
    "on",
    "oui",
}
# A column with one of these says that the text was sent, or who signed it.
_OTHER_WORDS = frozenset(("envoi", "envoye", "envoyee", "relance", "retrait", "retiree", "publication", "par"))

_SIGNED_CELLS = YES_WORDS | {"ok", "✓", "✔", "☑", "signe", "signee"}
_UNSIGNED_CELLS = NO_WORDS | {"☐", "non signe", "non signee"}
_DATE_AMONG_WORDS = re.compile(r"(?:oui|signee?)\W+(?:le )?(?P<day>\d[\d/.-]+\d)\W*")
_PARTIAL_DATE = re.compile(r"(?:[a-z]{3,9}\.? |\d\d?[/.-])?(?P<year>(?:19|20)\d\d)")


class _ListedSignature(NamedTuple):
    signed_on: date | None
    note: str = ""


def _parse_cell(cell: str, today: date, *, is_month_first: bool) -> _ListedSignature | None:
    """Return the signature that a cell gives, or None if it says there is none. Raises ``InvalidDateError``."""
    text = normalize(cell)
    if text in _SIGNED_CELLS:
        return _ListedSignature(None)
    if text in _UNSIGNED_CELLS:
        return None

    # A year or a month is not turned into a day that nobody entered.
    partial = _PARTIAL_DATE.fullmatch(text)
    if partial and int(partial["year"]) <= today.year:
        return _ListedSignature(None, for_document(_("{field}: {value}", field=_("Signature date"), value=cell)))

    among_words = _DATE_AMONG_WORDS.fullmatch(text)
    day = read_date(among_words["day"] if among_words else cell, today, is_month_first=is_month_first)
    return None if day is None else _ListedSignature(day)


class _CharterColumns(Struct, frozen=True):
    """The charters of an association, as ``SignatureColumns``. ``signed_ids`` are those that have a signature."""

    charters: tuple[CharterRow, ...]
    signed_ids: frozenset[int]
    today: date

    @property
    def titles(self) -> list[str]:
        return [charter.title for charter in self.charters]

    def propose_title(self, header: str) -> str:
        words = header.split()
        while words and _PLAIN_WORDS.issuperset(split_header_words(words[0])):
            del words[0]
        while words and _PLAIN_WORDS.issuperset(split_header_words(words[-1])):
            del words[-1]

        title = " ".join(words).strip(" ?:") or for_document(_("Charter"))
        return title[0].upper() + title[1:]

    def detect(self, table: ParsedTable, custom_titles: Collection[str]) -> dict[int, str]:
        custom_names = set(map(normalize, custom_titles))
        titles = {}
        for position, header in enumerate(table.headers):
            title = self._find_title(header, may_create=normalize(header) not in custom_names)
            if title and self._holds_signatures(table, position):
                titles[position] = title
        return titles

    def _find_title(self, header: str, *, may_create: bool) -> str:
        """Return the title of the existing or new charter that a header is about; empty if it is about none."""
        words = set(split_header_words(header))
        for charter in self.charters:
            if _list_distinctive_words(charter.title) == words - _PLAIN_WORDS and not charter.has_ended(self.today):
                return charter.title

        kind = _find_kind(header)
        is_bare = words <= _PLAIN_WORDS and not words.isdisjoint(_SIGNING_WORDS)  # « Date de signature »
        if not words.isdisjoint(_OTHER_WORDS) or (kind is None and not is_bare):
            return ""

        in_force = [row for row in self.charters if kind in (None, row.kind) and not row.has_ended(self.today)]
        subject = words - _PLAIN_WORDS - _KINDS_BY_WORD.keys()
        named = [row for row in in_force if kind and subject <= _list_distinctive_words(row.title)]

        # A charter that nobody has signed yet was most likely created for this list.
        candidates = named or [row for row in in_force if row.id not in self.signed_ids]
        if candidates:
            return candidates[-1].title
        return self.propose_title(header) if kind and may_create else ""

    def _holds_signatures(self, table: ParsedTable, position: int) -> bool:
        """Return whether most of a column's filled cells are dates or say yes or no."""
        cells = [row.cells[position] for row in table.rows if row.cells[position]]
        is_month_first = has_month_first(cells)
        unknown_count = 0
        for cell in cells:
            try:
                _parse_cell(cell, self.today, is_month_first=is_month_first)
            except InvalidDateError:
                unknown_count += 1
        return 2 * unknown_count < len(cells)

    def read(self, session: Session, lines: ImportedLines) -> _ListedSignatures:
        return _ListedSignatures(session, lines, self.today)


def _list_distinctive_words(title: str) -> set[str]:
    return set(split_header_words(title)) - _PLAIN_WORDS or {title}


def _find_kind(text: str) -> CharterKind | None:
    return next((_KINDS_BY_WORD[word] for word in split_header_words(text) if word in _KINDS_BY_WORD), None)


class _ListedSignatures:
    """The signatures that a list adds, as ``ListedSignatures``. It changes a stored one only to give it a date."""

    def __init__(self, session: Session, lines: ImportedLines, today: date) -> None:
        self._lines = lines
        self._today = today
        charters = {normalize(charter.title): charter for charter in reversed(load_charters(session))}

        # All by title, then by the member's reference.
        self._charters: dict[str, CharterRow | None] = {}
        self._stored: dict[str, dict[int, CharterSignature]] = {}
        self._new: dict[str, dict[int, _ListedSignature]] = {}
        for position, title in lines.mapping.charter_columns.items():
            charter = charters.get(normalize(title))
            self._charters[title] = charter
            self._stored[title] = load_party_signatures(session, charter.id) if charter else {}
            self._new.setdefault(title, {})
            self._read_column(position, title)

        self._person_refs = {ref for index, ref in lines.refs.items() if lines.drafts[index].kind is PartyKind.PERSON}

    def _get_kind(self, title: str) -> CharterKind:
        charter = self._charters[title]
        return charter.kind if charter else _find_kind(title) or CharterKind.CHARTER

    def _read_column(self, position: int, title: str) -> None:
        lines = self._lines
        is_month_first = has_month_first(row.cells[position] for row in lines.table.rows)
        for index in (*lines.refs, *lines.repeats):
            first = lines.get_first_index(index)
            cell = lines.get_cells(index)[position]
            if not cell or first not in lines.refs:
                continue

            try:
                if signature := _parse_cell(cell, self._today, is_month_first=is_month_first):
                    self._add(title, first, signature)
            except UserError as error:
                warning = _("The signature of “{title}” is not imported. {reason}", title=title, reason=str(error))
                lines.drafts[first].add_warning(warning)
                lines.drafts[first].add_note(lines.mapping.get_extra_field_name(lines.table, position), cell)

    def _add(self, title: str, index: int, signature: _ListedSignature) -> None:
        """Keep a line's signature if it is new. Raises ``UserError`` if it cannot be recorded."""
        ref = self._lines.refs[index]
        stored = self._stored[title].get(ref)
        if stored is not None and stored.withdrawn_on is None:
            if stored.signed_on is None and signature.signed_on is not None:
                self._new[title][ref] = signature
            return
        if stored is not None and not is_withdrawn_by(stored, signature.signed_on):
            return  # the list does not know of the withdrawal

        if self._get_kind(title) is CharterKind.MANIFESTO and self._lines.drafts[index].kind is PartyKind.PERSON:
            raise UserError(N_("An individual must consent explicitly. Record this signature in “Charters”."))
        if ref not in self._new[title] or signature.signed_on is not None:
            self._new[title][ref] = signature

    def describe(self, ref: int) -> Iterator[Difference]:
        for title, signatures in self._new.items():
            if ref in signatures:
                day = signatures[ref].signed_on
                after = format_short_date(day) if day else _("Yes")
                yield Difference(label=_("Signature of “{title}”", title=title), before="", after=after)

    def iter_notes(self) -> Iterator[str]:
        for title, signatures in self._new.items():
            if not signatures:
                continue
            count = len(signatures)
            yield ngettext(
                "{count} signature of “{title}” is recorded.",
                "{count} signatures of “{title}” are recorded.",
                count,
                title=title,
            )
            if self._charters[title] is None:
                yield _("This text is added to “Charters”, where you can rename it.")

    def write(self, unit: WriteUnit, new_ids: Mapping[int, int]) -> None:
        for title, signatures in self._new.items():
            if not signatures:
                continue
            charter = self._charters[title]
            charter_id = charter.id if charter else unit.add(Charter(title=title, kind=self._get_kind(title))).id

            rows = []
            for ref, signature in signatures.items():
                stored = self._stored[title].get(ref)
                if stored is not None and stored.withdrawn_on is None:
                    stored.signed_on = signature.signed_on
                    continue
                row = {
                    "charter_id": charter_id,
                    "party_id": resolve_ref(ref, new_ids),
                    "is_person": ref in self._person_refs,
                    "signed_on": signature.signed_on,
                    "note": signature.note,
                }
                rows.append(row)
            unit.insert_rows(CharterSignature, rows)


@SIGNATURE_COLUMNS.implement(FEATURE)
def _load_charter_columns(session: Session, today: date) -> _CharterColumns:
    signed_ids = frozenset(session.scalars(select(CharterSignature.charter_id).distinct()))
    return _CharterColumns(load_charters(session), signed_ids, today)
