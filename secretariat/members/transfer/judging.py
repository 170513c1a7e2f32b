"""Judges one column: which field its header and its cells claim, how surely, and whose the header says that it is."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import combinations
from typing import NamedTuple

from secretariat.interchange.layout import folded_words
from secretariat.members.transfer.content import are_flags, are_kinds, are_repeated, holds, proves, told_by_cells
from secretariat.members.transfer.fields import ADDRESS, PEOPLE, REACH, meaning
from secretariat.members.transfer.headers import LITTLE, abbreviated, by_header, by_words, folded, header_words
from secretariat.members.transfer.shapes import TELLING

# Words that say that it is the member's, or which one of several, and change nothing.
_OURS_TEXT = """
    actuel actuelle additionnel additionnelle adh adherent adherente adherents administratif administrative alt
    alternate association autre bureau business champ client code complet complete contact coordonnees courant custom
    customer date default domicile employer entreprise etablissement family field fixe general generale home identite
    individu individuel intitule iso landline libelle mailing main member membership membre membres mon n no officiel
    officielle organisation organisme other participant perso personal personne personnel personnelle postal postale
    primary principal principale privat prive privee pro professionnel professionnelle saisir second secondaire
    secondary siege social sociale societe structure ta tes time ton travail user usuel usuelle valeur value vos votre
    work your
"""
# Somebody else's, or something that looks like a field and is none.
_ELSE_TEXT = """
    accident acheteur billet birth buyer compagne compagnon conjoint conjointe docteur doctor ecole emergency employeur
    epouse epoux fax fille fils formatted guardian label legal livraison maiden maman mari medecin mere
    naissance notfallnummer nounou owner pager papa parent parents parrain partner payer payeur pere phonetic photo
    prevenir proprietaire qr shipping spouse telecopie telecopieur ticket tuteur urgence urgences
"""
_TECHNICAL_TEXT = """
    file formatted id identifiant identifier label langue language login maj modification modifie modified
    ordre pass password phonetic photo photos picture rang session suffixe timestamp token uid updated uuid
"""
_OURS, ELSE, _TECHNICAL = (frozenset(text.split()) for text in (_OURS_TEXT, _ELSE_TEXT, _TECHNICAL_TEXT))
_MEMBER = frozenset(
    ("id", "adh", "adherent", "client", "contact", "member", "membership", "membre", "personne", "user")
)
_FIRMS = frozenset(("association", "entreprise", "organisation", "organisme", "societe", "structure"))
_MEMBERSHIP = _MEMBER | {"adhesion"}
_PAYERS = frozenset(("acheteur", "buyer", "payer", "payeur"))
ROLES = frozenset(word for person in PEOPLE for word in person.split()) - _OURS - LITTLE - ELSE
BILLED = frozenset(("billing", "facturation"))
_WHOSE = _OURS | ROLES | BILLED
_INFLECTED = re.compile(r"[(·.]\s?(?:e|s|es|ne|trice|euse)\s?(?:[)·]s?)?(?=\W|$)")
_LEVEL = re.compile(r"\.(?=[A-Za-z]{2})")
_PARTS = re.compile(r"[/()\[\]|,;\n]| - | – | ou | or ")
_AGAIN = {ADDRESS: "street", REACH: "phone number street"}  # « Adresse : ville », « N° de téléphone portable »
_SHORTENED = 4  # letters: before a point, fewer are a word cut short, as in « Tél.Prof »
_LONGEST = 10  # words: what is longer is a question, and its words name no field

NAME = "name"
"""What « Nom » alone claims, until its neighbours tell whether it is a family's."""

BARE, FIRM, STANDS_IN, UNPROVEN, BY_CELLS = 50, 80, 90, 92, 95
"""Ranks: « Nom » alone; a header understood whole; one with words that are not, above cells that prove its field, or
that do not; cells alone. From ``STANDS_IN`` on, a column serves where no better one does."""


class Claim(NamedTuple):
    """The field of a column, empty when it is left out on purpose; the lower its ``rank``, the surer.

    ``owner`` are the words of the header that are not of the field and may say whose it is: « élève », « père ».
    """

    key: str
    rank: int
    owner: frozenset[str] = frozenset()


def asked(header: str) -> str:
    """What a header says behind its colon, where programs write their own questions, or its point: « Adresse.Pays »."""
    before, _colon, behind = header.partition(":")
    said = behind.strip() or before.strip()
    return said if " " in said or said.find(".") < _SHORTENED else _LEVEL.split(said)[-1]


def name_of(header: str) -> str:
    """What a header is looked up by: « Contact : Nom » is a usual one, of « Champ additionnel: Ville » the end is."""
    if _is_identifier(header):
        return "id"
    behind = asked(header)
    before = header.removesuffix(behind)
    whole = (folded(header), folded(behind + before))
    return next((each for each in whole if before and each in by_header()), folded(behind))


def claimed(header: str, values: Sequence[str]) -> Claim | None:
    """The field of a usual header, unless its cells cannot be that and can be what else it may mean."""
    name, behind = name_of(header), asked(header)
    before = header.rpartition(behind)[0] if behind and name == folded(behind) else ""
    above = _owner(header_words(before), "street")
    if name in ("nom", "noms"):
        return Claim(NAME, BARE, above)
    usual = by_header().get(name)
    known = (usual[0], min(usual[1], BARE - 1)) if usual else abbreviated(behind)
    if known and (not values or holds(known[0].key, values)):
        return Claim(known[0].key, known[1], above)
    usual = known if usual or not behind.isalpha() else None  # « Home » is a word, not the beginning of « homepage »
    found = _judged(_INFLECTED.sub("", behind), values) if values else None
    if found:
        found = found._replace(owner=found.owner | above)
    is_sure = found and (found.rank <= STANDS_IN or (found.rank == BY_CELLS and meaning(found.key).shape in TELLING))
    return found if usual is None or is_sure or usual[0].key in ("kind", "state") else Claim(usual[0].key, usual[1])


def _judged(said: str, values: Sequence[str]) -> Claim | None:
    """What a header means by the words that leave least unexplained: those of the whole, or of one of its parts."""
    words = header_words(said)
    found = [each for part in _parts(said) for each in _claims(part, words, values)]
    best = min(
        found,
        key=lambda each: (max(each.rank, FIRM - 1 if each.rank == BARE else 0), len(each.owner), each.key == "phone"),
        default=None,
    )
    if best is not None and best.rank < UNPROVEN:
        return best
    if words and _MEMBERSHIP.issuperset(set(words) - LITTLE) and are_repeated(values):
        return Claim("category", FIRM + 9)  # « Membership: Gold », « Adhésion : Famille »
    key = told_by_cells(values)
    if key and (best is None or meaning(key).shape in TELLING):
        owner = _owner(words, key)  # « Domicile » above telephones says all that is needed
        return Claim(key, BY_CELLS if owner or not words else FIRM + 9, owner & (ELSE | ROLES))
    return best


def _parts(said: str) -> Iterator[tuple[str, ...]]:
    """The whole, the same without whose it is, then its parts; of « Adresse - Ville » the last one first."""
    words = header_words(said)
    if len(words) <= _LONGEST:
        yield words
        yield tuple(word for word in words if word not in _OURS)
        yield from map(header_words, reversed(said.split(" - ")))
        yield from map(header_words, _PARTS.split(said))


def _claims(part: Sequence[str], whole: Sequence[str], values: Sequence[str]) -> Iterator[Claim]:
    """Each field that some words of a part name and that the cells can be, the longest names first."""
    words = [word for word in part if word not in LITTLE]
    beside = (set(whole) - set(part)) & (ELSE | ROLES | BILLED)  # other words there are a remark
    for start, end in sorted(combinations(range(len(words) + 1), 2), key=lambda each: each[0] - each[1]):
        named, rest = words[start:end], [*words[:start], *words[end:]]
        key = _named(named, is_whole=_OURS.issuperset(rest))
        if key in ("state", "kind") and not holds(key, values) and not are_flags(values):
            is_category = "type" in named or are_kinds(values)
            key = "category" if is_category else ""  # « Statut : Membre bienfaiteur », « Type d'adhérent : Famille »
        if not key or not holds(key, values) or (ELSE.issuperset(named) and key != "born_on"):
            continue
        if key == "number" and len(set(values)) < len(values):
            continue  # of a club
        owner = _owner(rest, key)
        if key == NAME and named == ["nom"]:
            if _FIRMS & set(whole):
                continue  # « Nom de votre entreprise » is never a family's
            yield Claim(NAME, BARE if not owner else UNPROVEN, owner | beside)
        elif not owner:
            yield Claim(key, FIRM + (8 if _WHOSE.issuperset(named) else -len(named)), frozenset(beside))
        else:
            yield Claim(key, STANDS_IN if proves(key, values) else UNPROVEN, owner | beside)


def _owner(words: Sequence[str], key: str) -> frozenset[str]:
    """The words that neither are the member's nor say the field once more; a number alone only counts."""
    field = meaning(key)
    again = {field.key, *_AGAIN.get(field.group, "").split()}
    found = frozenset(word for word in set(words) - _OURS - LITTLE if _named([word], is_whole=False) not in again)
    is_of_person = field.key.endswith("name") and found != {"1"}  # « Prénom 2 » is another, « E-mail 2 » a second one
    return found if is_of_person or not all(map(str.isdecimal, found)) else frozenset()


def _named(words: Sequence[str], *, is_whole: bool) -> str:
    """The field that these words name, in any order; shortened only where they are all that a header says."""
    if list(words) in (["nom"], ["noms"]):
        return NAME
    one = [word.rstrip("s") if len(word) > 3 else word for word in words]  # « Mails »
    found = by_header().get("".join(words)) or by_header().get("".join(one)) or by_words().get(frozenset(one))
    found = found or (abbreviated(" ".join(words)) if is_whole else None)
    return found[0].key if found else ""


def _is_identifier(header: str) -> bool:
    """« membership_id », « ID adhérent »: a number that some program gave."""
    words = set(folded_words(asked(header)))
    return "id" in words and words <= _MEMBER | LITTLE


def is_payers(header: str) -> bool:
    """Whether a column is of who paid, often a parent or an employer; « Reste à payer » is of no payer."""
    words = folded_words(header)
    return any(word in _PAYERS and words[at - 1 : at] != ("a",) for at, word in enumerate(words))


def is_technical(header: str) -> bool:
    """Whether a column serves the program that wrote the list, not the people who read it."""
    return bool(_TECHNICAL & set(folded_words(asked(header)))) or is_payers(header)
