"""Parse the terms that files use for contact roles, party kinds, channels and countries."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from typing import TypeVar

from secretariat.core.i18n import _, document_language
from secretariat.core.text_normalization import normalize, split_words
from secretariat.features.members.rules.members import (
    CHANNEL_LABELS,
    PARTY_KIND_LABELS,
    ROLE_LABELS,
    Channel,
    ContactRoleKind,
    PartyKind,
)

Choice = TypeVar("Choice")


_ROLES = {
    "titulaire": ContactRoleKind.REPRESENTATIVE,
    "representant": ContactRoleKind.REPRESENTATIVE,
    "suppleant": ContactRoleKind.ALTERNATE,
    "suppleante": ContactRoleKind.ALTERNATE,
    "facturation": ContactRoleKind.INVOICING,
    "comptabilite": ContactRoleKind.INVOICING,
}
_ACCOUNTS_WORDS = frozenset(("compta", "comptable", "comptabilite", "facturation"))
_KINDS = {
    "mor": PartyKind.ORGANISATION,
    "company": PartyKind.ORGANISATION,
    "phy": PartyKind.PERSON,
    "individual": PartyKind.PERSON,
    "organization": PartyKind.ORGANISATION,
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
    "mail": Channel.EMAIL,
    "courriel": Channel.EMAIL,
    "courrier": Channel.PAPER,
    "papier": Channel.PAPER,
    "poste": Channel.PAPER,
    "lettre": Channel.PAPER,
    **dict.fromkeys(("lettre recommandee", "courrier recommande", "lrar", "lr/ar", "rar"), Channel.REGISTERED),
}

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


def parse_party_kind(text: str) -> PartyKind | None:
    return parse_labelled_choice(text, PARTY_KIND_LABELS, _KINDS)


def parse_channel(text: str) -> Channel | None:
    return parse_labelled_choice(text, CHANNEL_LABELS, _CHANNELS)


def is_accounts_function(text: str) -> bool:
    """Return whether a contact's function, such as « Responsable comptable », is to handle the company's invoices."""
    words = split_words(text)
    # An « expert-comptable » keeps the accounts of the firm's clients.
    return not _ACCOUNTS_WORDS.isdisjoint(words) and not any(word.startswith("expert") for word in words)


def parse_contact_roles(text: str) -> tuple[ContactRoleKind, ...] | None:
    """Parse the roles in a cell such as « Titulaire, facturation ». Return None if any is unknown."""
    parsed = [parse_labelled_choice(part, ROLE_LABELS, _ROLES) for part in re.split(r"[,;/+]", text) if part.strip()]
    roles = [role for role in parsed if role is not None]
    return tuple(roles) if len(roles) == len(parsed) else None


def parse_country(text: str) -> str:
    """Return the ISO code of a country in any spelling, or the text itself if it is unknown."""
    from secretariat.core.countries import parse_country_code

    typed = text.strip()
    return _COUNTRIES.get(typed.upper()) or parse_country_code(typed)


def is_country(cell: str) -> bool:
    """Return whether a cell is the name of a country. Two-letter codes are too ambiguous to count."""
    return len(cell) > 2 and len(parse_country(cell)) == 2


@document_language()
def parse_labelled_choice(text: str, labels: Mapping[Choice, str], synonyms: Mapping[str, Choice]) -> Choice | None:
    """Return the choice whose English label, French label, stored value or synonym is the text, or None."""
    typed = normalize(text)
    for choice, label in labels.items():
        if typed in (_normalize_cached(label), normalize(_(label))) or typed == str(choice):
            return choice
    return synonyms.get(typed)


@cache
def _normalize_cached(text: str) -> str:
    return normalize(text)
