"""The words that files use for states, roles, kinds and ways of writing, told back into ours."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from functools import cache
from typing import TypeVar

from secretariat.base.i18n import _
from secretariat.base.text import fold, words
from secretariat.members.rules import (
    CHANNEL_LABELS,
    PARTY_KIND_LABELS,
    ROLE_LABELS,
    STATE_LABELS,
    Channel,
    PartyKind,
    Role,
    State,
)

_OWING = re.compile(r"impaye|\b(?:non|pas|pas encore) (?:paye|regle|a jour)|relanc|retard|\ba (?:payer|regler)")
_REMARKED = (
    (re.compile(r"\bdecede"), State.DECEASED),
    (re.compile(r"\bradie"), State.STRUCK_OFF),
    (re.compile(r"\bexclu"), State.EXCLUDED),
    (re.compile(r"demission|^ancien(?:ne)?s?(?: (?:membre|adherent)e?s?)?(?:$| ?\()"), State.RESIGNED),
    (re.compile(r"^(?:(?:parti|sorti)e?s?\b|inacti)"), State.RESIGNED),
    (re.compile(r"^candidat"), State.CANDIDATE),
    (re.compile(r"^prospect"), State.PROSPECT),
)
_ENDED_ON = re.compile(r"(?:decede|radie|exclu|demissionnaire|parti)\S{0,3}(?: le)?")
_GONE = re.compile(r"decede|radie|exclue?\b|demission")
STANDINGS = ("statut", "etat", "situation", "actif")
"""The folded titles under which cells may say that somebody is gone, among other things."""

W = TypeVar("W")
_OF_MEMBER = re.compile(r"(?:membre|adh[ée]rente?)\s+", re.IGNORECASE)
_COMPUTED = frozenset(("a regler", "en retard", "exempte", "non appele", "partiel"))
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
    "active": State.ACTIVE,
    "a jour": State.ACTIVE,
    "adherent": State.ACTIVE,
    "adherente": State.ACTIVE,
    "membre": State.ACTIVE,
    "valide": State.ACTIVE,
    "en cours": State.ACTIVE,
    "prospect": State.PROSPECT,
    "non adherent": State.PROSPECT,
    "candidat": State.CANDIDATE,
    "candidate": State.CANDIDATE,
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
_ROLES = {
    "titulaire": Role.REPRESENTATIVE,
    "representant": Role.REPRESENTATIVE,
    "suppleant": Role.ALTERNATE,
    "suppleante": Role.ALTERNATE,
    "facturation": Role.INVOICING,
    "comptabilite": Role.INVOICING,
    "convocations": Role.CONVOCATIONS,
    "communication": Role.COMMUNICATION,
}
_KINDS = {
    "mor": PartyKind.ORGANISATION,
    "company": PartyKind.ORGANISATION,
    "phy": PartyKind.PERSON,
    "person": PartyKind.PERSON,
    "individual": PartyKind.PERSON,
    "organization": PartyKind.ORGANISATION,
    "organisation": PartyKind.ORGANISATION,
    "personne morale": PartyKind.ORGANISATION,
    "entreprise": PartyKind.ORGANISATION,
    "societe": PartyKind.ORGANISATION,
    "morale": PartyKind.ORGANISATION,
    "association": PartyKind.ORGANISATION,
    "personne": PartyKind.PERSON,
    "personne physique": PartyKind.PERSON,
    "physique": PartyKind.PERSON,
    "particulier": PartyKind.PERSON,
    "individu": PartyKind.PERSON,
}
_CHANNELS = {
    "e-mail": Channel.EMAIL,
    "email": Channel.EMAIL,
    "mail": Channel.EMAIL,
    "courriel": Channel.EMAIL,
    "courrier": Channel.PAPER,
    "papier": Channel.PAPER,
    "poste": Channel.PAPER,
    "lettre": Channel.PAPER,
    **dict.fromkeys(("lettre recommandee", "courrier recommande", "lrar", "lr/ar", "rar"), Channel.REGISTERED),
}
CANCELLED = frozenset(
    (
        "annule",
        "annulee",
        "cancelled",
        "canceled",
        "rembourse",
        "remboursee",
        "refunded",
        "refuse",
        "refusee",
        "refused",
        "contestation",
        "conteste",
        "echoue",
        "abandonne",
        "en attente de paiement",
        "en attente",
        "pending",
    )
)

_COUNTRIES = {
    "FRA": "FR",
    "BEL": "BE",
    "CHE": "CH",
    "LUX": "LU",
    "MCO": "MC",
    "NCL": "NC",
    "PYF": "PF",
    "DEU": "DE",
    "ESP": "ES",
    "ITA": "IT",
    "GBR": "GB",
    "PRT": "PT",
    "NLD": "NL",
    "CAN": "CA",
    "USA": "US",
    "UNITED STATES OF AMERICA": "US",
    "UK": "GB",
    "ANGLETERRE": "GB",
    "HOLLANDE": "NL",
}


def state_of(text: str) -> State | None:
    """The state that « Actif », « Ancien adhérent » or « Membre radié » says."""
    told = text.partition(" - ")[0]
    return _told(told, STATE_LABELS, _STATES) or _told(_OF_MEMBER.sub("", told), STATE_LABELS, _STATES)


def is_kind_of_member(text: str) -> bool:
    """« Membre bienfaiteur » says which member, not how it stands."""
    return bool(_OF_MEMBER.match(text) or _KINDS_OF_MEMBERS.intersection(words(text))) and state_of(text) is None


def are_computed(cells: Sequence[str]) -> bool:
    """Whether a column holds what our own list says of dues, which nobody typed and no list changes."""
    others = {fold(cell) for cell in cells if state_of(cell) is None}
    return bool(others) and others <= _COMPUTED


def kind_of(text: str) -> PartyKind | None:
    return _told(text, PARTY_KIND_LABELS, _KINDS)


def channel_of(text: str) -> Channel | None:
    return _told(text, CHANNEL_LABELS, _CHANNELS)


def roles_of(text: str) -> tuple[Role, ...] | None:
    """The roles of a cell like « Titulaire, facturation »; nothing when one of them is unknown."""
    found = [_told(each, ROLE_LABELS, _ROLES) for each in re.split(r"[,;/+]", text) if each.strip()]
    known = [role for role in found if role is not None]
    return tuple(known) if len(known) == len(found) else None


def is_of_debtors(title: str) -> bool:
    """Whether the amounts below a title are owed, not paid: « Impayés », « À relancer »."""
    return bool(_OWING.search(fold(title)))


def state_remarked(text: str) -> State | None:
    """The state that a title or a remark speaks of: « ANCIENS MEMBRES », « décédé en mai »."""
    return next((state for said, state in _REMARKED if said.search(fold(text))), None)


def state_under(title: str, cell: str) -> State | None:
    """The state that a cell speaks of under « Statut », under « Actif », or under « Décédé le »."""
    called, said = fold(title), fold(cell)
    is_no = said in ("non", "n", "0", "faux", "no")
    if called in STANDINGS:  # « Ancien » beside « Nouveau » renews, and « Inactif » has no job
        return State.RESIGNED if is_no and called == "actif" else state_remarked(cell) if _GONE.match(said) else None
    return state_remarked(title) if said and not is_no and _ENDED_ON.fullmatch(called) else None


def country_of(text: str) -> str:
    """The ISO code of a country, whatever the way it is written; the text itself when it is unknown."""
    from secretariat.base.addresses import country_code

    typed = text.strip()
    return _COUNTRIES.get(typed.upper()) or country_code(typed)


def _told(text: str, labels: Mapping[W, str], others: Mapping[str, W]) -> W | None:
    typed = fold(text)
    for word, label in labels.items():
        if typed in (_folded(label), fold(_(label))) or typed == str(word):
            return word
    return others.get(typed)


@cache
def _folded(text: str) -> str:
    return fold(text)
