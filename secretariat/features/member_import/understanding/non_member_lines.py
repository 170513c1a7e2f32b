"""Detect lines that are not members: totals, remarks, repeated headers and section titles."""

from __future__ import annotations

import re
from collections.abc import Container, Sequence

from secretariat.core.i18n import _
from secretariat.core.name_recognition import is_first_name
from secretariat.core.text_normalization import normalize
from secretariat.core.total_row_detection import is_total_label, starts_with_total
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.total_rows import is_summary_row
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA, MATCHED_FIELDS, get_base_field
from secretariat.features.members.fields.state_parsing import infer_state_from_remark
from secretariat.features.members.rules.field_definitions import (
    CONTACT_DETAIL,
    LOCATION,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.features.members.rules.members import PartyKind
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.cells import SAMPLE_ROW_COUNT
from secretariat.importing.headers import get_vocabulary

# Nouns that lists count. A line made only of these and filler words is a total; other patterns are separators.
_COUNTED = (
    r"(?:adherente?s?|membres?|entreprises?|societes?|structures?|personnes?|lignes?|contacts?|cotisants?"
    r"|cotisations|hommes|femmes)"
)
_COUNT = re.compile(
    rf"(?:sommes?|(?:\d+|(?:nombre|nbre|nb)(?: total)?(?: des?| d')?) ?{_COUNTED})"
    rf"(?:[ :=.,'()-]+(?:{_COUNTED}|\d+|general|d|des?|la|les?|l|listes?|actifs?|actives?|inscrits?|inscrites?))*"
    r"[ :=.,'()-]*"
    r"|\(?suite\)?|(?:page|departement|section|secteur|annee|exercice|saison)s? [\d /-]*\d"
    r"|\d+ (?:nombre|nbre|nb)\b.*|(?:reste|solde|montant) (?:a|du|total)\b.*"
)
_FOOTER = re.compile(
    r"legende\b|fait a .*\d|(?:mise?|mettre) a jour\b|(?:edite|imprime|arrete)e? (?:le|au) "
    r"|.+ page [\d/]+$"
)
_FORMER_MEMBERS_TITLE = re.compile(r"(?:les )?(?:anciens (?:membres|adherents)|radies|decedes|demissionnaires)[\d /-]*")
_SUM = re.compile(r"(?:moyenne|recettes?)\b.*")
_ORGANISATION_KEYS = list_fields_tagged(REGISTRY_ID, LOCATION)
_REACHABLE_KEYS = ("postcode", *list_fields_tagged(REGISTRY_ID, CONTACT_DETAIL))
_IDENTIFYING_KEYS = ("contacts", *list_fields_tagged(REGISTRY_ID, CONTACT_DETAIL, LOCATION))
_LONGEST_TITLE = 40


class ImportLineClassifier:
    """Classify the lines of a table from top to bottom.

    ``members`` are the line numbers that the user declared to be members; ``names`` are the name keys of existing
    members.
    """

    def __init__(
        self,
        table: ParsedTable,
        mapping: MemberColumnMapping,
        members: Container[int],
        names: Container[str],
        *,
        has_only_persons: bool = False,
    ) -> None:
        self._names = names
        self._has_only_persons = has_only_persons
        self._keys = mapping.keys
        self._member_lines = members
        self._vocabulary = get_vocabulary(MATCHED_FIELDS)

        lines = [row.cells for row in table.rows[:SAMPLE_ROW_COUNT]]
        data_rows = [cells for cells in lines if _count_filled(cells) > 1]
        self._has_multi_cell_rows = len(data_rows) * 3 > len(lines)
        self._has_titles = "name" in self._keys and _has_titles_in_capitals(lines, self._keys.index("name"))
        self._gives_first_names = False
        if self._has_multi_cell_rows and {"first_name", "last_name"} <= set(self._keys):
            index = self._keys.index("first_name")
            self._gives_first_names = sum(bool(cells[index]) for cells in data_rows) * 2 > len(data_rows)

        self._organisation_above: MemberImportDraft | None = (
            None  # the organisation that a line without a name may belong to
        )
        self._lone: MemberImportDraft | None = None  # the previous line, if it had a single filled cell
        self._is_below_total = False  # a lone cell under a total is a remark

        # A worksheet titled « Anciens membres » acts as a section title.
        titles = (title for title in (table.sheet, table.title) if _FORMER_MEMBERS_TITLE.fullmatch(normalize(title)))
        self._title = next(titles, "")
        self._second_list_line: int | None = None  # where a list with other columns starts
        self._lines_per_sheet = table.lines_per_sheet
        self._sheet_rank = 0

    def classify(self, draft: MemberImportDraft, cells: Sequence[str]) -> None:
        """Classify the next line from those above it: reject a non-member, or assign the current section."""
        if self._lines_per_sheet and draft.line // self._lines_per_sheet != self._sheet_rank:
            self._sheet_rank = draft.line // self._lines_per_sheet
            self._title = ""
            self._second_list_line = None
            self._is_below_total = False

        if self._is_ordinary_member(draft):
            self._organisation_above = draft if draft.kind is PartyKind.ORGANISATION else None
            self._lone = None
            return

        # A full name is rebuilt in another order: « Nouveaux inscrits » is named « inscrits Nouveaux ».
        written = cells[self._keys.index("listed_name")] if "listed_name" in self._keys else ""
        is_sum = _is_sum(draft.folded_name) or _is_sum(normalize(written))
        before = self._lone
        self._lone = draft if _count_filled(cells) == 1 else None

        if self._is_header_line(draft, cells):
            self._begin_list(draft, cells)
            if before is not None and before.name and not before.reasons and before.line not in self._member_lines:
                # a lone cell above headers is the list's title
                self._reject_title_or_total(before, before.name, is_title=False)
        elif self._second_list_line:
            draft.reasons = (
                _(
                    "Another list starts at line {line}, with different columns. Import it separately.",
                    line=self._second_list_line,
                ),
            )
        elif draft.line not in self._member_lines:
            self._classify_by_content(draft, cells, written, is_sum=is_sum)

        if self._title and not draft.reasons:
            self.put_under_title(draft)
        self._is_below_total = self._has_multi_cell_rows and bool(draft.reasons) and (self._is_below_total or is_sum)
        if draft.name or draft.handling:
            self._organisation_above = draft if draft.kind is PartyKind.ORGANISATION and not draft.reasons else None

    def _is_ordinary_member(self, draft: MemberImportDraft) -> bool:
        """Return whether a line is plainly a member of the main list, and needs no further check."""
        if self._title or self._second_list_line or self._is_below_total or draft.reasons:
            return False
        return bool(draft.values.get("postcode")) and not self._starts_like_header(draft)

    def _starts_like_header(self, draft: MemberImportDraft) -> bool:
        """Return whether the first word of a line's name is one that headers use."""
        return draft.folded_name.partition(" ")[0] in self._vocabulary.words

    def _classify_by_content(
        self, draft: MemberImportDraft, cells: Sequence[str], written: str, *, is_sum: bool
    ) -> None:
        """Reject a remark, title or total, or attach a lone contact to the organisation above."""
        if not is_sum and _is_remark(draft, [cell for cell in cells if cell]):
            _set_aside(draft, _("This line is a remark, not a member."))
            draft.may_be_member = bool(draft.name)
        elif draft.name and (is_sum or self._is_title(draft)):
            self._reject_title_or_total(draft, written or draft.name, is_title=not is_sum)
        elif not draft.name and (alone := self._get_lone_text(cells)):
            self._reject_title_or_total(draft, alone, is_title=not _is_sum(normalize(alone)))
        elif self._organisation_above and not draft.name and _is_contact_only(draft):
            draft.inherit_organisation(self._organisation_above)

    def _is_title(self, draft: MemberImportDraft) -> bool:
        """Return whether a lone name is a title: « INDUSTRIE » among mixed-case names, or « Bureau » among persons."""
        is_all_caps = self._has_titles and draft.name.isupper() and not draft.name[-1].isdecimal()
        is_person = self._gives_first_names and draft.kind is PartyKind.PERSON
        is_short = is_all_caps or (is_person and not draft.values.get("first_name"))

        if self._has_only_persons and self._has_multi_cell_rows and self._lone is draft:
            # In one column of names, « Nouveaux 2026 » reads as a first name and a family name.
            is_short = is_short or not any(map(is_first_name, draft.name.split())) or draft.name[-1].isdecimal()
            return (is_short or self._is_below_total) and draft.match_key not in self._names

        stands_out = (is_short or self._is_below_total) and draft.match_key not in self._names
        return stands_out and sum(map(bool, draft.values.values())) == 1

    def _get_lone_text(self, cells: Sequence[str]) -> str:
        """Return the text of a line's only filled cell if it is in a number, civility or unmapped column."""
        filled = [(key, cell) for key, cell in zip(self._keys, cells, strict=True) if cell]
        if not self._has_multi_cell_rows or len(filled) != 1:
            return ""

        key, cell = filled[0]
        return cell if key in ("", "number", "civility", KEPT_AS_EXTRA) and any(map(str.isalpha, cell)) else ""

    def _reject_title_or_total(self, draft: MemberImportDraft, text: str, *, is_title: bool) -> None:
        """Reject a total or a section title, unless the line has an address, identifier or contact."""
        if (draft.name and draft.reasons) or any(draft.values.get(key) for key in _IDENTIFYING_KEYS):
            return

        _set_aside(draft, _("“{name}” is a title or a total, not a member.", name=text))
        draft.may_be_member = is_title and bool(draft.name)

        # A single capitalised word that is not a plural may be somebody's family name.
        is_surname = draft.kind is PartyKind.PERSON and text.istitle() and text.isalpha() and text[-1] not in "sx"
        if is_title and not is_surname and len(text) <= _LONGEST_TITLE and text[0].isalnum():
            self._title = text.rstrip(" :")
            if self._has_only_persons and normalize(text).startswith("nouve"):  # newcomers are no lasting section
                self._title = ""
                return
            draft.reasons += (_("The members below are placed in the section “{title}”.", title=self._title),)

    def put_under_title(self, draft: MemberImportDraft) -> None:
        """Give a line the section of the last title read."""
        draft.section = self._title
        draft.values.setdefault(KEPT_AS_EXTRA, {}).setdefault(_("Section"), self._title)
        state_label = draft.set_inferred_state(infer_state_from_remark(self._title))
        if state_label:
            draft.add_warning(
                _(
                    "This line is under “{title}”, so a new member gets the status “{state}”.",
                    title=self._title,
                    state=state_label,
                )
            )

    def _is_header_line(self, draft: MemberImportDraft, cells: Sequence[str]) -> bool:
        if draft.name and not self._starts_like_header(draft):
            return False
        named = [self._vocabulary.is_header(cell) for cell in cells if cell]
        return sum(named) > 1 and sum(named) * 3 >= len(named) * 2

    def _begin_list(self, draft: MemberImportDraft, cells: Sequence[str]) -> None:
        """Reject a further header line, and start a second list if its columns differ."""
        is_same = True
        for key, cell in zip(self._keys, cells, strict=True):
            field = self._vocabulary.find_field(cell)
            if cell and not _is_same_column(key, field.key if field else ""):
                is_same = False

        self._second_list_line = None if is_same else draft.line
        self._title = ""
        _set_aside(draft, _("This line holds headers, not a member."))


def _set_aside(draft: MemberImportDraft, reason: str) -> None:
    """Reject a line that is no member for this one reason, and drop the warnings about its cells."""
    draft.reasons = (reason,)
    draft.warnings = ()
    draft.handling = _("Title or total")
    draft.is_title_or_total = True


def _count_filled(cells: Sequence[str]) -> int:
    return sum(map(bool, cells))


def _has_titles_in_capitals(lines: Sequence[Sequence[str]], name_index: int) -> bool:
    """Return whether lone names are mostly in capitals, among enough lines of several cells and mixed-case names."""
    data_ranks = [rank for rank, cells in enumerate(lines) if _count_filled(cells) > 1]
    mixed_case_count = sum(not lines[rank][name_index].isupper() for rank in data_ranks)
    if mixed_case_count * 2 <= len(lines) - len(data_ranks):
        return False

    body = lines[: max(data_ranks)]
    lone_names = [cells[name_index] for cells in body if cells[name_index] and _count_filled(cells) == 1]
    return sum(name.isupper() for name in lone_names) * 3 > len(lone_names) * 2


def _is_sum(folded_name: str) -> bool:
    return is_total_label(folded_name) or bool(_COUNT.fullmatch(folded_name))


def _is_remark(draft: MemberImportDraft, cells: Sequence[str]) -> bool:
    """Return whether a line is a footer (« Fait à Lyon le… ») or a total, with no contact details."""
    if not cells or any(map(draft.values.get, _REACHABLE_KEYS)):
        return False

    first, *others = cells
    has_figures = bool(others) and not any(char.isalpha() for cell in others for char in cell)
    return bool(
        _FOOTER.match(normalize(first))
        or (draft.kind is PartyKind.PERSON and is_summary_row(cells))
        or (has_figures and (starts_with_total(first) or _SUM.fullmatch(normalize(first))))
    )


def _is_contact_only(draft: MemberImportDraft) -> bool:
    """Return whether a nameless line has only a contact, with no registry number or address."""
    return bool(draft.values.get("contacts")) and not any(draft.values.get(key) for key in _ORGANISATION_KEYS)


def _is_same_column(key: str, field: str) -> bool:
    """Return whether a further header, recognised as ``field``, fits the column that is mapped to ``key``."""
    if field in ("", "last_name"):
        return key in ("", KEPT_AS_EXTRA) or "name" in key
    return bool(key) and get_base_field(key).key == get_base_field(field).key
