"""Read the state of a member from the cells, headers and section titles of an imported file."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from secretariat.core.text_normalization import NO_WORDS, normalize, split_words
from secretariat.features.members.fields.enum_parsing import parse_labelled_choice
from secretariat.features.members.rules.members import (
    STATE_LABELS,
    State,
)

_OWING = re.compile(r"impaye|\b(?:non|pas|pas encore) (?:paye|regle|a jour)|relanc|retard|\ba (?:payer|regler)")

_STATE_PATTERNS = (
    (re.compile(r"\bdecede"), State.DECEASED),
    (re.compile(r"\bradie"), State.STRUCK_OFF),
    (re.compile(r"\bexclu"), State.EXCLUDED),
    (re.compile(r"demission|^ancien(?:ne)?s?(?: (?:membre|adherent)e?s?)?(?:$| ?\()"), State.RESIGNED),
    (re.compile(r"^(?:(?:parti|sorti)e?s?\b|inacti)"), State.RESIGNED),
    (re.compile(r"^candidat"), State.CANDIDATE),
    (re.compile(r"^prospect"), State.PROSPECT),
)

_LEAVING_DATE_HEADER = re.compile(r"(?:decede|radie|exclu|demissionnaire|parti)\S{0,3}(?: le)?")
_DEPARTURE = re.compile(r"decede|radie|exclue?\b|demission")
_FORMER_MEMBERS = re.compile(r"(?:ancien(?:ne)?s?|ex)[ -](?:membre|adherent)e?s?")
_CATEGORY_WORDS = frozenset(("categorie", "category", "groupe", "groupes", "qualite", "statut", "type"))

STATUS_HEADERS = ("statut", "etat", "situation", "actif")
"""Normalized headers of columns whose cells may, among other things, mark a member as having left."""

_MEMBER_PREFIX = re.compile(r"(?:membre|adh[ée]rente?)\s+", re.IGNORECASE)
_APPLICATION_PREFIX = re.compile(r"(?:dossier|inscription|adh[ée]sion|demande)\s+", re.IGNORECASE)
_WITHDRAWN = re.compile(r"\b(?:annul|refus|rejet|abandon|resili|desist|cancel|declined|rejected|liste d.attente)")

_DUES_STATUSES = frozenset(
    (
        "a payer",
        "a regler",
        "a renouveler",
        "cheques differes",
        "cheques remis",  # in the exports of 1.2.0
        "cotisation non demandee",
        "en retard",
        "exempte",
        "non appele",
        "partiel",
        "pas paye",
        "rien a payer",
        "saison prochaine",
    )
)

_KINDS_OF_MEMBERS = frozenset(
    (
        "associe",
        "benevole",
        "bienfaiteur",
        "couple",
        "donateur",
        "etudiant",
        "famille",
        "fondateur",
        "honneur",
        "honoraire",
        "individuel",
        "partenaire",
        "soutien",
        "sympathisant",
        "titulaire",
    )
)

_STATES = {
    "actif": State.ACTIVE,
    "a jour": State.ACTIVE,
    "adherent": State.ACTIVE,
    "adherente": State.ACTIVE,
    "membre": State.ACTIVE,
    "valide": State.ACTIVE,
    "validee": State.ACTIVE,
    "finalise": State.ACTIVE,
    "finalisee": State.ACTIVE,
    "en cours": State.ACTIVE,
    "non adherent": State.PROSPECT,
    "candidat": State.CANDIDATE,
    "en attente": State.CANDIDATE,
    "pending": State.CANDIDATE,
    "aktiv": State.ACTIVE,
    "suspendu": State.SUSPENDED,
    "suspendue": State.SUSPENDED,
    "demissionnaire": State.RESIGNED,
    "demission": State.RESIGNED,
    "ancien": State.RESIGNED,
    "ancien adherent": State.RESIGNED,
    "ancien membre": State.RESIGNED,
    "inactif": State.RESIGNED,
    "parti": State.RESIGNED,
    "sorti": State.RESIGNED,
    "radie": State.STRUCK_OFF,
    "radiee": State.STRUCK_OFF,
    "radiation": State.STRUCK_OFF,
    "exclu": State.EXCLUDED,
    "exclue": State.EXCLUDED,
    "dissous": State.DISSOLVED,
    "dissoute": State.DISSOLVED,
    "liquidation": State.DISSOLVED,
    "ferme": State.DISSOLVED,
    "fermee": State.DISSOLVED,
    "cessee": State.DISSOLVED,
    "inactive": State.RESIGNED,
    "decede": State.DECEASED,
    "decedee": State.DECEASED,
    "deces": State.DECEASED,
}


def parse_member_state(text: str) -> State | None:
    """Parse a membership state such as « Actif », « Ancien adhérent » or « Membre radié »; None if unknown."""
    label = text.partition(" - ")[0]
    # « Dossier en cours » keeps its prefix: it is not accepted yet, whereas « En cours » means active.
    if _APPLICATION_PREFIX.match(label) and not normalize(label).endswith("en cours"):
        label = _APPLICATION_PREFIX.sub("", label)

    if state := parse_labelled_choice(label, STATE_LABELS, _STATES):
        return state
    return parse_labelled_choice(_MEMBER_PREFIX.sub("", label), STATE_LABELS, _STATES)


def is_member_category(text: str) -> bool:
    """Return whether a text is a member category, such as « Membre bienfaiteur », rather than a state."""
    has_category_word = bool(_MEMBER_PREFIX.match(text) or _KINDS_OF_MEMBERS.intersection(split_words(text)))
    return has_category_word and parse_member_state(text) is None


def are_member_categories(cells: Sequence[str]) -> bool:
    """Return whether the cells are member categories (« Bienfaiteur », « Étudiant ») rather than states."""
    category_count = sum(map(is_member_category, cells))
    if category_count == 0:
        return False

    # « Membre actif » reads as a state, but here it is one of the categories.
    active_count = sum(parse_member_state(cell) is State.ACTIVE for cell in cells)
    return (category_count + active_count) * 2 >= len(cells)


def are_member_states(cells: Sequence[str]) -> bool:
    """Return whether the cells are states; « Radié » among unknown words is enough."""
    return (
        any(map(parse_member_state, cells)) and not _has_new_members(cells) and not any(map(is_member_category, cells))
    )


def _has_new_members(cells: Iterable[str]) -> bool:
    """Return whether a column marks somebody as new. In such a column, « Ancien » is still a member."""
    return any(normalize(cell).startswith("nouve") for cell in cells)


def has_withdrawals(cells: Sequence[str]) -> bool:
    """Return whether a column without categories says of somebody « annulé », « refusé » or « radié »."""
    texts = set(map(normalize, cells))
    has_withdrawal = any(_WITHDRAWN.search(text) or _DEPARTURE.match(text) for text in texts)
    return has_withdrawal and not any(map(is_member_category, texts))


def are_dues_statuses(cells: Sequence[str]) -> bool:
    """Return whether a column holds this program's computed dues statuses, which cannot be imported."""
    others = {normalize(cell) for cell in cells if parse_member_state(cell) is None}
    return bool(others) and others <= _DUES_STATUSES


def is_unpaid_section(title: str) -> bool:
    """Return whether a section title marks amounts as owed rather than paid: « Impayés », « À relancer »."""
    return bool(_OWING.search(normalize(title)))


def infer_state_from_remark(text: str) -> State | None:
    """Return the state implied by a title or remark such as « ANCIENS MEMBRES » or « décédé en mai », or None."""
    return next((state for pattern, state in _STATE_PATTERNS if pattern.search(normalize(text))), None)


def infer_state_from_cell(title: str, cell: str) -> State | None:
    """Return the state implied by a cell under a header like « Statut », « Actif » or « Décédé le », or None."""
    header = normalize(title)
    value = normalize(cell)
    if value in NO_WORDS:
        return State.RESIGNED if header == "actif" else None
    if header in STATUS_HEADERS:  # here « Ancien » may mean a renewal, and « Inactif » unemployed
        return infer_state_from_remark(cell) if _DEPARTURE.match(value) else None
    if value and _LEAVING_DATE_HEADER.fullmatch(header):
        return infer_state_from_remark(title)
    return None


def find_former_categories(title: str, cells: Iterable[str]) -> dict[str, State]:
    """Return the state meant by each cell such as « Anciens membres » or « Radiés » in a column of categories."""
    if _CATEGORY_WORDS.isdisjoint(split_words(title)):
        return {}

    texts = {cell: normalize(cell) for cell in set(cells)}
    has_new_members = _has_new_members(texts.keys())
    states = {}
    for cell, text in texts.items():
        if _DEPARTURE.match(text) or (_FORMER_MEMBERS.fullmatch(text) and not has_new_members):
            states[cell] = infer_state_from_remark(cell) or State.RESIGNED
    return states
