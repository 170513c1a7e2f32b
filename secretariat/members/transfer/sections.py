"""The lines of a list that are nobody: totals, remarks, headers once more, and titles that speak of the lines below."""

from __future__ import annotations

import re
from collections.abc import Container, Sequence

from secretariat.base.i18n import _
from secretariat.base.text import fold
from secretariat.base.totals import is_total, may_be_total
from secretariat.interchange.tables import Table
from secretariat.members.rules import PartyKind
from secretariat.members.rules.facts import ANSWERS, PLACE, REGISTER, telling
from secretariat.members.transfer.content import SAMPLE
from secretariat.members.transfer.drafts import Draft
from secretariat.members.transfer.fields import KEPT_AS_EXTRA, meaning
from secretariat.members.transfer.headers import by_header, folded, vocabulary
from secretariat.members.transfer.mapping import Mapping
from secretariat.members.transfer.words import state_remarked

# What lists count, and the words around it: a line of nothing else holds a sum. Other lines only part a list.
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
_FOOT = re.compile(
    r"legende\b|fait a .*\d|(?:mise?|mettre) a jour\b|(?:edite|imprime|arrete)e? (?:le|au) "
    r"|.+ page [\d/]+$"
)
_OF_FORMER = re.compile(r"(?:les )?(?:anciens (?:membres|adherents)|radies|decedes|demissionnaires)[\d /-]*")
_SUM = re.compile(r"(?:moyenne|recettes?)\b.*")
_OF_ITSELF = telling(REGISTER, PLACE)
_REACHED_AT = ("postcode", *telling(REGISTER, ANSWERS))
_TELLS_WHO = ("contacts", *telling(REGISTER, ANSWERS, PLACE))
_LONGEST_TITLE = 40


class Sections:
    """Follows the lines of one table from its top; ``members`` are those that the user said to be somebody, ``names``
    the bare ones of those who are members already."""

    def __init__(self, table: Table, mapping: Mapping, members: Container[int], names: Container[str]) -> None:
        self._names = names
        self._keys, self._members, self._words = mapping.keys, members, vocabulary() | {"nom"}
        lines = [row.cells for row in table.rows[:SAMPLE]]
        told = [cells for cells in lines if sum(map(bool, cells)) > 1]
        self._says_more = len(told) * 3 > len(lines)
        self._has_titles = False
        if "name" in mapping.keys:
            # Names in capitals stand apart where most lines say more than a name, in small letters.
            at = mapping.keys.index("name")
            body = lines[: max((rank for rank, cells in enumerate(lines) if sum(map(bool, cells)) > 1), default=0)]
            alone = [cells[at] for cells in body if cells[at] and sum(map(bool, cells)) == 1]
            self._has_titles = sum(not cells[at].isupper() for cells in told) * 2 > len(lines) - len(told)
            self._has_titles &= sum(map(str.isupper, alone)) * 3 > len(alone) * 2
        first = mapping.keys.index("first_name") if {"first_name", "last_name"} <= set(mapping.keys) else None
        is_first = first is not None and sum(bool(cells[first]) for cells in told) * 2 > len(told)
        self._gives_first_names = self._says_more and is_first
        self._above: Draft | None = None  # the organisation that a line without a name may belong to
        self._lone: Draft | None = None  # the line before, when one word stood alone on it
        self._is_below = False  # what stands alone under a total is a remark
        # A sheet of former members is a section of them.
        said = (words for words in (table.sheet, table.title) if _OF_FORMER.fullmatch(fold(words)))
        self._title, self._other_list = next(said, ""), 0

    def place(self, draft: Draft, cells: Sequence[str]) -> None:
        """Tell what the next line is, by what stands above it."""
        is_usual = not (self._title or self._other_list or self._is_below or draft.reasons)
        if is_usual and draft.values.get("postcode") and draft.folded_name.partition(" ")[0] not in self._words:
            self._above, self._lone = draft if draft.kind is PartyKind.ORGANISATION else None, None
            return
        is_sum = _is_sum(draft.folded_name)
        before, self._lone = self._lone, draft if sum(map(bool, cells)) == 1 else None
        if self._is_of_headers(draft, cells):
            self._begin_list(draft, cells)
            if before is not None and before.name and not before.reasons and before.line not in self._members:
                self._refuse(before, before.name, is_title=False)  # alone above headers, it names their list
        elif self._other_list:
            draft.reasons = (
                _("Another list begins at line {line}, with other columns: import it apart.", line=self._other_list),
            )
        elif draft.line in self._members:
            pass
        elif not is_sum and _is_remark(draft, [cell for cell in cells if cell]):
            draft.reasons, draft.warnings = (_("This line is a remark, not a member."),), ()
            draft.done, draft.may_be_member = _("Title or total"), bool(draft.name)
        elif draft.name and (is_sum or self._is_title(draft)):
            self._refuse(draft, draft.name, is_title=not is_sum)
        elif not draft.name and (alone := self._alone(cells)):
            self._refuse(draft, alone, is_title=not _is_sum(fold(alone)))
        elif self._above and not draft.name and _is_of_the_line_above(draft):
            draft.speak_of(self._above)
        if self._title and not draft.reasons:
            self._put_under_title(draft)
        self._is_below = self._says_more and bool(draft.reasons) and (self._is_below or is_sum)
        if draft.name or draft.done:
            self._above = draft if draft.kind is PartyKind.ORGANISATION and not draft.reasons else None

    def _is_title(self, draft: Draft) -> bool:
        """« INDUSTRIE », where other lines say more and are not in capitals, or « Bureau » where they are people."""
        is_shouted = self._has_titles and draft.name.isupper() and not draft.name[-1].isdecimal()
        is_person = self._gives_first_names and draft.kind is PartyKind.PERSON
        is_short = is_shouted or (is_person and not draft.values.get("first_name"))
        is_apart = (is_short or self._is_below) and draft.match_key not in self._names
        return is_apart and sum(map(bool, draft.values.values())) == 1

    def _alone(self, cells: Sequence[str]) -> str:
        """The words that stand alone on a line, in a column of numbers or of nothing."""
        filled = [(key, cell) for key, cell in zip(self._keys, cells, strict=True) if cell]
        if not self._says_more or len(filled) != 1 or filled[0][0] not in ("", "number", "civility", KEPT_AS_EXTRA):
            return ""
        return filled[0][1] if any(map(str.isalpha, filled[0][1])) else ""

    def _refuse(self, draft: Draft, words: str, *, is_title: bool) -> None:
        """A sum or the title of a part is not a member, unless the line tells where somebody of this name is found."""
        if (draft.name and draft.reasons) or any(draft.values.get(key) for key in _TELLS_WHO):
            return
        draft.reasons, draft.warnings = (_("“{name}” is a title or a total, not a member.", name=words),), ()
        draft.done, draft.may_be_member = _("Title or total"), is_title and bool(draft.name)
        is_surname = draft.kind is PartyKind.PERSON and words.istitle() and words.isalpha() and words[-1] not in "sx"
        if is_title and not is_surname and len(words) <= _LONGEST_TITLE and words[0].isalnum():
            self._title = words.rstrip(" :")
            draft.reasons += (_("Those below it get “{title}” as their section.", title=self._title),)

    def _put_under_title(self, draft: Draft) -> None:
        draft.section = self._title
        draft.values.setdefault(KEPT_AS_EXTRA, {}).setdefault(_("Section"), self._title)
        if said := draft.come_in_as(state_remarked(self._title)):
            draft.tell(_("Under “{title}”: a new member comes in as “{state}”.", title=self._title, state=said))

    def _is_of_headers(self, draft: Draft, cells: Sequence[str]) -> bool:
        if draft.name and draft.folded_name.partition(" ")[0] not in self._words:
            return False
        named = [folded(cell) in by_header() or folded(cell) == "nom" for cell in cells if cell]
        return sum(named) > 1 and sum(named) * 3 >= len(named) * 2

    def _begin_list(self, draft: Draft, cells: Sequence[str]) -> None:
        """Headers once more: of the same columns in other words, or of others."""
        fields = [found[0].key if (found := by_header().get(folded(cell))) else "" for cell in cells]
        pairs = [(key, field) for key, field, cell in zip(self._keys, fields, cells, strict=True) if cell]
        is_same = all(
            key and meaning(key).key == meaning(field).key if field else key in ("", KEPT_AS_EXTRA) or "name" in key
            for key, field in pairs
        )
        self._other_list, self._title = 0 if is_same else draft.line, ""
        draft.reasons, draft.warnings = (_("This line holds headers, not a member."),), ()
        draft.done = _("Title or total")


def _is_sum(folded_name: str) -> bool:
    return is_total(folded_name) or bool(_COUNT.fullmatch(folded_name))


def _is_remark(draft: Draft, cells: Sequence[str]) -> bool:
    """« Fait à Lyon le… », « Total encaissé » beside a figure: unless somebody is reached there."""
    if not cells or any(map(draft.values.get, _REACHED_AT)):
        return False
    first, *others = cells
    has_figures = bool(others) and not any(char.isalpha() for cell in others for char in cell)
    return bool(_FOOT.match(fold(first)) or (has_figures and (may_be_total(first) or _SUM.fullmatch(fold(first)))))


def _is_of_the_line_above(draft: Draft) -> bool:
    """Whether a line without a name only tells another contact, nothing of an organisation or of its place."""
    return bool(draft.values.get("contacts")) and not any(draft.values.get(key) for key in _OF_ITSELF)
