"""Score one column: the field that its header and cells suggest, the confidence, and whose data it holds."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from itertools import combinations
from typing import NamedTuple

from secretariat.features.members.importing.cell_patterns import CONCLUSIVE_PATTERNS
from secretariat.features.members.importing.column_detection_by_content import (
    are_flags,
    are_member_categories,
    are_repeated,
    cells_fit_field,
    cells_prove_field,
    infer_field_from_cells,
)
from secretariat.features.members.importing.header_lookup import (
    STOP_WORDS,
    find_field_by_abbreviation,
    get_fields_by_header,
    get_fields_by_word_set,
    header_words,
    normalize_header,
)
from secretariat.features.members.importing.importable_fields import (
    ADDRESS,
    CONTACT_HEADER_WORDS,
    REACH,
    get_base_field,
)
from secretariat.formats.header_detection import split_header_words

# Header words that refer to the member, or pick one of several values, and do not change the field.
_NEUTRAL_TEXT = """
    actuel actuelle additionnel additionnelle adh adherent adherente adherents administratif administrative alt
    alternate association autre bureau business champ client code complet complete contact coordonnees courant custom
    customer date default domicile employer entreprise etablissement family field fixe general generale home identite
    individu individuel intitule iso landline libelle mailing main member membership membre membres mon n no officiel
    officielle organisation organisme other participant perso personal personne personnel personnelle postal postale
    primary principal principale privat prive privee pro professionnel professionnelle saisir second secondaire
    secondary siege social sociale societe structure ta tes time ton travail user usuel usuelle valeur value vos votre
    work your
"""
# Header words that mark somebody else's data, or a column that only looks like a field.
_THIRD_PARTY_TEXT = """
    accident acheteur billet birth buyer compagne compagnon conjoint conjointe docteur doctor ecole emergency employeur
    epouse epoux fax fille fils formatted guardian label legal livraison maiden maman mari medecin mere
    naissance notfallnummer nounou owner pager papa parent parents parrain partner payer payeur pere phonetic photo
    prevenir proprietaire qr shipping spouse telecopie telecopieur ticket tuteur urgence urgences
"""
_TECHNICAL_TEXT = """
    file formatted id identifiant identifier label langue language login maj modification modifie modified
    ordre pass password phonetic photo photos picture rang session suffixe timestamp token uid updated uuid
"""
_NEUTRAL_WORDS, THIRD_PARTY_WORDS, _TECHNICAL = (
    frozenset(text.split()) for text in (_NEUTRAL_TEXT, _THIRD_PARTY_TEXT, _TECHNICAL_TEXT)
)
_MEMBER = frozenset(
    ("id", "adh", "adherent", "client", "contact", "member", "membership", "membre", "personne", "user")
)
_FIRMS = frozenset(("association", "entreprise", "organisation", "organisme", "societe", "structure"))
_MEMBERSHIP = _MEMBER | {"adhesion"}
_PAYERS = frozenset(("acheteur", "buyer", "payer", "payeur"))
ROLE_WORDS = (
    frozenset(word for person in CONTACT_HEADER_WORDS for word in person.split())
    - _NEUTRAL_WORDS
    - STOP_WORDS
    - THIRD_PARTY_WORDS
)
BILLING_WORDS = frozenset(("billing", "facturation"))
_OWNER_WORDS = _NEUTRAL_WORDS | ROLE_WORDS | BILLING_WORDS
_INFLECTED = re.compile(r"[(·.]\s?(?:e|s|es|ne|trice|euse)\s?(?:[)·]s?)?(?=\W|$)")
_LEVEL = re.compile(r"\.(?=[A-Za-z]{2})")
_PARTS = re.compile(r"[/()\[\]|,;\n]| - | – | ou | or ")
_REDUNDANT_KEYS = {ADDRESS: "street", REACH: "phone number street"}  # « Adresse : ville », « N° de portable »
_MIN_PREFIX_LENGTH = 4  # fewer letters before a dot are an abbreviation, as in « Tél.Prof »
_MAX_HEADER_WORDS = 10  # a longer header is a question, and its words name no field

NAME = "name"
"""Provisional key of a plain « Nom » column, until its neighbours show whether it holds family names."""

RANK_PLAIN_NAME, RANK_UNDERSTOOD, RANK_FALLBACK, RANK_UNPROVEN, RANK_CELLS_ONLY = 50, 80, 90, 92, 95
"""Ranks, best first: « Nom » alone; a fully understood header; a header with unknown words whose cells prove the field,
or do not; cells alone.

From ``RANK_FALLBACK`` on, a column is used only if there is no better one.
"""


class ColumnGuess(NamedTuple):
    """Hold the field guessed for a column, empty if it is skipped on purpose. A lower ``rank`` is surer.

    ``owner`` holds the other header words, which may show whose data it is: « élève », « père ».
    """

    key: str
    rank: int
    owner: frozenset[str] = frozenset()


def extract_header_label(header: str) -> str:
    """Return the part of a header after its colon (custom questions) or its last dot (« Adresse.Pays »)."""
    before, _colon, label = header.partition(":")
    text = label.strip() or before.strip()
    return text if " " in text or text.find(".") < _MIN_PREFIX_LENGTH else _LEVEL.split(text)[-1]


def build_header_key(header: str) -> str:
    """Return the normalized key by which a header is looked up.

    It is the whole header if that is known (« Contact : Nom »), else its label (« Champ additionnel: Ville »).
    """
    if _is_identifier(header):
        return "id"
    label = extract_header_label(header)
    before = header.removesuffix(label)
    full_keys = (normalize_header(header), normalize_header(label + before))
    return next((key for key in full_keys if before and key in get_fields_by_header()), normalize_header(label))


def guess_column_field(header: str, values: Sequence[str]) -> ColumnGuess | None:
    """Guess a column's field from its header and cells, or return None.

    A known header wins, unless the cells do not fit its field and fit another meaning of the header.
    """
    name, label = build_header_key(header), extract_header_label(header)
    before = header.rpartition(label)[0] if label and name == normalize_header(label) else ""
    prefix_owner = _find_owner_words(header_words(before), "street")
    if name in ("nom", "noms"):
        return ColumnGuess(NAME, RANK_PLAIN_NAME, prefix_owner)
    usual = get_fields_by_header().get(name)
    header_match = (usual[0], min(usual[1], RANK_PLAIN_NAME - 1)) if usual else find_field_by_abbreviation(label)
    if header_match and (not values or cells_fit_field(header_match[0].key, values)):
        return ColumnGuess(header_match[0].key, header_match[1], prefix_owner)
    # « Home » is a word, not short for « homepage »
    usual = header_match if usual or not label.isalpha() else None
    guess = _guess_from_words(_INFLECTED.sub("", label), values) if values else None
    if guess:
        guess = guess._replace(owner=guess.owner | prefix_owner)
    is_sure = guess and (
        guess.rank <= RANK_FALLBACK
        or (guess.rank == RANK_CELLS_ONLY and get_base_field(guess.key).shape in CONCLUSIVE_PATTERNS)
    )
    return (
        guess if usual is None or is_sure or usual[0].key in ("kind", "state") else ColumnGuess(usual[0].key, usual[1])
    )


def _guess_from_words(text: str, values: Sequence[str]) -> ColumnGuess | None:
    """Return the guess that leaves the fewest header words unexplained, trying the whole header and its parts."""
    words = header_words(text)
    guesses = [guess for part in _iter_header_parts(text) for guess in _iter_guesses(part, words, values)]
    best = min(
        guesses,
        key=lambda guess: (
            max(guess.rank, RANK_UNDERSTOOD - 1 if guess.rank == RANK_PLAIN_NAME else 0),
            len(guess.owner),
            guess.key == "phone",
        ),
        default=None,
    )
    if best is not None and best.rank < RANK_UNPROVEN:
        return best
    if words and _MEMBERSHIP.issuperset(set(words) - STOP_WORDS) and are_repeated(values):
        return ColumnGuess("category", RANK_UNDERSTOOD + 9)  # « Membership: Gold », « Adhésion : Famille »
    key = infer_field_from_cells(values)
    if key and (best is None or get_base_field(key).shape in CONCLUSIVE_PATTERNS):
        owner = _find_owner_words(words, key)  # « Domicile » is a sufficient header for phone numbers
        return ColumnGuess(
            key,
            RANK_CELLS_ONLY if owner or not words else RANK_UNDERSTOOD + 9,
            owner & (THIRD_PARTY_WORDS | ROLE_WORDS),
        )
    return best


def _iter_header_parts(text: str) -> Iterator[tuple[str, ...]]:
    """Yield the words of the whole header, then without neutral words, then of each part.

    For « Adresse - Ville », the last part comes first.
    """
    words = header_words(text)
    if len(words) <= _MAX_HEADER_WORDS:
        yield words
        yield tuple(word for word in words if word not in _NEUTRAL_WORDS)
        yield from map(header_words, reversed(text.split(" - ")))
        yield from map(header_words, _PARTS.split(text))


def _iter_guesses(part: Sequence[str], whole: Sequence[str], values: Sequence[str]) -> Iterator[ColumnGuess]:
    """Yield a guess for each field that consecutive words of a part name and the cells fit, longest first."""
    words = [word for word in part if word not in STOP_WORDS]
    outer_owner = (set(whole) - set(part)) & (THIRD_PARTY_WORDS | ROLE_WORDS | BILLING_WORDS)  # ignore others
    for start, end in sorted(combinations(range(len(words) + 1), 2), key=lambda span: span[0] - span[1]):
        named, rest = words[start:end], [*words[:start], *words[end:]]
        key = _find_field_key(named, is_whole=_NEUTRAL_WORDS.issuperset(rest))
        if key in ("state", "kind") and not cells_fit_field(key, values) and not are_flags(values):
            is_category = "type" in named or are_member_categories(values)
            key = "category" if is_category else ""  # « Statut : Membre bienfaiteur », « Type d'adhérent : Famille »
        if not key or not cells_fit_field(key, values) or (THIRD_PARTY_WORDS.issuperset(named) and key != "born_on"):
            continue
        if key == "number" and len(set(values)) < len(values):
            continue  # repeated numbers are a club's, not the members'
        owner = _find_owner_words(rest, key)
        if key == NAME and named == ["nom"]:
            if _FIRMS & set(whole):
                continue  # « Nom de votre entreprise » is never a family name
            yield ColumnGuess(NAME, RANK_PLAIN_NAME if not owner else RANK_UNPROVEN, owner | outer_owner)
        elif not owner:
            yield ColumnGuess(
                key, RANK_UNDERSTOOD + (8 if _OWNER_WORDS.issuperset(named) else -len(named)), frozenset(outer_owner)
            )
        else:
            yield ColumnGuess(
                key, RANK_FALLBACK if cells_prove_field(key, values) else RANK_UNPROVEN, owner | outer_owner
            )


def _find_owner_words(words: Sequence[str], key: str) -> frozenset[str]:
    """Return the header words that are neither neutral nor a repeat of the field. A lone number is an index."""
    field = get_base_field(key)
    redundant_keys = {field.key, *_REDUNDANT_KEYS.get(field.group, "").split()}
    owner = frozenset(
        word
        for word in set(words) - _NEUTRAL_WORDS - STOP_WORDS
        if _find_field_key([word], is_whole=False) not in redundant_keys
    )
    # « Prénom 2 » is another person, « E-mail 2 » is not
    is_of_person = field.key.endswith("name") and owner != {"1"}
    return owner if is_of_person or not all(map(str.isdecimal, owner)) else frozenset()


def _find_field_key(words: Sequence[str], *, is_whole: bool) -> str:
    """Return the field key that the words name in any order, or ``""``. Abbreviations need ``is_whole``."""
    if list(words) in (["nom"], ["noms"]):
        return NAME
    singular = [word.rstrip("s") if len(word) > 3 else word for word in words]  # « Mails »
    match = (
        get_fields_by_header().get("".join(words))
        or get_fields_by_header().get("".join(singular))
        or get_fields_by_word_set().get(frozenset(singular))
    )
    match = match or (find_field_by_abbreviation(" ".join(words)) if is_whole else None)
    return match[0].key if match else ""


def _is_identifier(header: str) -> bool:
    """Return whether a header names another program's id, e.g. « membership_id » or « ID adhérent »."""
    words = set(split_header_words(extract_header_label(header)))
    return "id" in words and words <= _MEMBER | STOP_WORDS


def is_payer_column(header: str) -> bool:
    """Return whether a column describes the payer, often a parent or employer. « Reste à payer » does not."""
    words = split_header_words(header)
    return any(word in _PAYERS and words[index - 1 : index] != ("a",) for index, word in enumerate(words))


def is_technical_column(header: str) -> bool:
    """Return whether a column holds the exporting program's internal data or the payer's details."""
    return bool(_TECHNICAL & set(split_header_words(extract_header_label(header)))) or is_payer_column(header)
