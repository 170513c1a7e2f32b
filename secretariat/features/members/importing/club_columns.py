"""Adapt the detected columns to a list of persons: no company fields, a column of rates, the guardian's columns."""

from __future__ import annotations

import enum
import re
from collections.abc import Collection, Sequence

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import group_key
from secretariat.features.members.importing.column_detection_by_content import (
    DITTO_MARKS,
    SAMPLE_ROW_COUNT,
    are_flags,
    cells_fit_field,
)
from secretariat.features.members.importing.couples import WHOLE_NAME_KEYS
from secretariat.features.members.importing.importable_fields import BILLING, BY_KEY, KEPT_AS_EXTRA
from secretariat.features.members.rules import PartyKind
from secretariat.features.members.rules.field_definitions_and_defaults import OrganisationField
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable


class ColumnRole(enum.StrEnum):
    """Enumerate the uses of a column that fills no field of the member's own record."""

    PAYMENT = "payment"
    GUARDIAN = "guardian"
    GUARDIAN_FIRST_NAME = "guardian_first_name"
    GUARDIAN_EMAIL = "guardian_email"
    GUARDIAN_PHONE = "guardian_phone"


COLUMN_ROLE_LABELS = {
    ColumnRole.PAYMENT: N_("Payment of the dues"),
    ColumnRole.GUARDIAN: N_("Legal guardian – name"),
    ColumnRole.GUARDIAN_FIRST_NAME: N_("Legal guardian – first name"),
    ColumnRole.GUARDIAN_EMAIL: N_("Legal guardian – e-mail"),
    ColumnRole.GUARDIAN_PHONE: N_("Legal guardian – telephone"),
}

COMPANY_KEYS = frozenset(
    (
        *OrganisationField,
        *(key for key, field in BY_KEY.items() if field.form is PartyKind.ORGANISATION),
        *(key for key, field in BY_KEY.items() if field.number or field.group is BILLING),
    )
) | {"name", "function"}
"""Fields that an association of persons is never offered."""

_PERSON_NAME_KEYS = frozenset(("last_name", *WHOLE_NAME_KEYS))
_GUARDIAN_TEXT = "guardian legal legale legaux maman mere papa parent parents pere responsable resp tuteur tutrice"
_GUARDIAN_WORDS = frozenset(_GUARDIAN_TEXT.split())
_GUARDIAN_FILLER_TEXT = """
    1 d de des du enfant et famille l la le les mineur mineure mineurs name nom noms ou pour prenom representant s si
"""
_GUARDIAN_FILLER_WORDS = frozenset(_GUARDIAN_FILLER_TEXT.split())
_RATE_HEADER_WORDS = frozenset(("tarif", "tarifs", "formule", "forfait", "abonnement", "rate"))
_DUES_HEADER_WORDS = frozenset(("adhesion", "cotisation", "cotis"))
_PAYMENT_HEADER_TEXT = "date mode montant moyen paiement paye payee regle reglee reglement statut etat verse"
_PAYMENT_HEADER_WORDS = frozenset(_PAYMENT_HEADER_TEXT.split())
_RATE_FILLER_WORDS = frozenset(("adhesion", "cotisation", "e", "eur", "euro", "formule", "tarif"))
_FEMININE_ENDING = re.compile(r"(\w)\1?e$")  # « réduite », « individuelle »
_PRICE = re.compile(r"\d+(?:[.,]\d+)? ?(?:€|euros?\b)")
_PAYMENT_CELL = re.compile(r"(?:pay|r[eé]gl|[àa] jour|oui|non|ok|ch[eè]?q|vir|esp|impay|en attente|x$)", re.IGNORECASE)


def build_rate_key(name: str) -> str:
    """Return the comparison key of a rate: « Tarif étudiante (25 €) » and « ÉTUDIANT » have the same."""
    words = [word for word in group_key(_PRICE.sub(" ", name)).split() if word not in _RATE_FILLER_WORDS]
    return " ".join(_FEMININE_ENDING.sub(r"\1", word) for word in words) or group_key(name)


def adapt_columns_to_persons(
    table: ParsedTable, detected: Sequence[str], rate_names: Collection[str], *, has_only_persons: bool
) -> tuple[tuple[str, ...], dict[int, ColumnRole]]:
    """Return the field key of each column, and the roles of the guardian's columns by position.

    Unless the association ``has_only_persons``, a list that names organisations is left as it is.
    """
    keys = list(detected)
    if not has_only_persons and ("name" in keys or _PERSON_NAME_KEYS.isdisjoint(keys)):
        return tuple(keys), {}
    rows = table.rows[:SAMPLE_ROW_COUNT]
    columns = [
        [row.cells[index] for row in rows if row.cells[index] and row.cells[index] not in DITTO_MARKS]
        for index in range(len(keys))
    ]
    words = [set(split_header_words(header)) for header in table.headers]
    if has_only_persons:
        _drop_company_fields(keys, columns)
    roles = _find_guardian_columns(keys, words, columns)
    if ColumnRole.GUARDIAN in roles.values():
        keys = [KEPT_AS_EXTRA if index in roles else key for index, key in enumerate(keys)]
    else:
        # Without the parent's name, « Mail des parents » is how the child is reached.
        contact_keys = {ColumnRole.GUARDIAN_EMAIL: "email", ColumnRole.GUARDIAN_PHONE: "phone"}
        for index, role in roles.items() if has_only_persons else ():
            keys[index] = contact_keys.get(role, keys[index])
        roles = {}
    candidates = [index for index, key in enumerate(keys) if key in ("category", KEPT_AS_EXTRA) and index not in roles]
    rate_keys = set(map(build_rate_key, rate_names))
    scores = {index: _score_rate_column(words[index], columns[index], rate_keys) for index in candidates}
    best = max(scores, key=scores.__getitem__, default=None)
    if has_only_persons:
        # « Catégorie : Poussin » is no rate.
        keys = [KEPT_AS_EXTRA if key == "category" and rate_keys else key for key in keys]
    if best is not None and "category" not in keys and scores[best] > (0 if has_only_persons else 1):
        keys[best] = "category"
    return tuple(keys), roles


def _drop_company_fields(keys: list[str], columns: Sequence[Sequence[str]]) -> None:
    """Turn the columns of company fields into custom fields; a lone column of names holds the persons' names."""
    if "name" in keys and _PERSON_NAME_KEYS.isdisjoint(keys):
        keys[keys.index("name")] = "last_name" if "first_name" in keys else "listed_name"
    for index, key in enumerate(keys):
        is_misread = key == "joined_on" and columns[index] and not cells_fit_field(key, columns[index])
        if key in COMPANY_KEYS or is_misread:  # « Adhésion 2026 : 40 € » is not a joining date
            keys[index] = KEPT_AS_EXTRA if columns[index] and key != "kind" else ""


def _find_guardian_columns(
    keys: Sequence[str], words: Sequence[set[str]], columns: Sequence[Sequence[str]]
) -> dict[int, ColumnRole]:
    """Return the roles of the columns that describe the first guardian named, by position."""
    roles: dict[int, ColumnRole] = {}
    first_owner: set[str] = set()
    for index, (header, cells) in enumerate(zip(words, columns, strict=True)):
        if not cells or not header & _GUARDIAN_WORDS or "2" in header or keys[index] in _PERSON_NAME_KEYS:
            continue
        owner = header & {"mere", "maman", "pere", "papa"}
        if cells_fit_field("email", cells):
            role = ColumnRole.GUARDIAN_EMAIL
        elif header <= _GUARDIAN_WORDS | _GUARDIAN_FILLER_WORDS and cells_fit_field("name", cells):
            is_first_name = "prenom" in header and "nom" not in header
            role = ColumnRole.GUARDIAN_FIRST_NAME if is_first_name else ColumnRole.GUARDIAN
        elif cells_fit_field("phone", cells):
            role = ColumnRole.GUARDIAN_PHONE
        else:
            continue
        is_other_parent = bool(owner and first_owner and owner != first_owner)
        if role not in roles.values() and not are_flags(cells) and not is_other_parent and keys[index] != "first_name":
            roles[index], first_owner = role, first_owner or owner
    return roles


def _score_rate_column(header: set[str], cells: Sequence[str], rate_keys: Collection[str]) -> float:
    """Return how likely a column holds the rates: above 1 if its cells name them, 0 if it does not."""
    if not cells or header & _PAYMENT_HEADER_WORDS - {"statut"}:
        return 0
    share = sum(build_rate_key(cell) in rate_keys for cell in cells) / len(cells)
    is_text = cells_fit_field("name", cells) and sum(bool(_PAYMENT_CELL.match(cell)) for cell in cells) * 3 < len(cells)
    is_text = is_text and sum(cell[0].isdecimal() for cell in cells) * 2 < len(cells)
    is_titled = is_text and bool(header & (_RATE_HEADER_WORDS | _DUES_HEADER_WORDS))
    if share >= 0.5 or (share and is_titled):
        return 1 + share + is_titled
    return 0.5 if is_titled else 0
