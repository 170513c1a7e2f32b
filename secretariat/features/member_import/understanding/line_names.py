"""Decide whether an imported line is a person or an organisation, and set its names."""

from __future__ import annotations

import re
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_siret
from secretariat.core.name_recognition import is_civility, is_organisation_name, is_person_name
from secretariat.core.text_normalization import name_key, normalize
from secretariat.features.member_import.understanding.column_summary import PERSON_ONLY_KEYS, ImportColumnSummary
from secretariat.features.member_import.understanding.couples import WHOLE_NAME_KEYS
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.fields.state_parsing import infer_state_from_remark
from secretariat.features.members.rules.members import (
    PartyKind,
)
from secretariat.features.members.rules.name_parsing import (
    UNKNOWN_ORDER,
    FullName,
    NameOrder,
    is_split_doubtful,
    is_titled_person_name,
    split_full_name,
)

_NAME_WITH_REMARK = re.compile(r"(?P<name>.{1,80}?) ?\((?P<remark>.+)\)")

_INDIVIDUAL_MARKERS = frozenset(
    (
        "a titre individuel",
        "a titre personnel",
        "independant",
        "independante",
        "individuel",
        "individuelle",
        "particulier",
        "personne physique",
        "retraite",
        "retraitee",
    )
)


def assign_name(draft: MemberImportDraft, columns: ImportColumnSummary) -> None:
    """Set a draft's name and kind, and the state implied by a remark beside the name."""
    values = draft.values
    if columns.is_mixed and "siret" not in values and is_person_name(values.get("name", "")):
        values["kind"] = PartyKind.PERSON
        draft.add_warning(_("Imported as a person. If it is an organisation, you can convert its record."))
        _resolve_kind_and_name(draft, columns)
        return

    has_only_organisations = not (columns.has_people or columns.has_kind or columns.has_only_persons)
    if has_only_organisations and "name" in values and not is_titled_person_name(values["name"]):
        draft.name = values["name"]
        return

    remark = _clean_family_names(draft)
    _resolve_kind_and_name(draft, columns)
    if remark and draft.kind is PartyKind.PERSON:
        _apply_remark(draft, remark)


def _apply_remark(draft: MemberImportDraft, remark: str) -> None:
    """Give a new member the state that a remark such as « décédé » implies, with a warning."""
    state_label = draft.set_inferred_state(infer_state_from_remark(remark))
    if state_label:
        draft.add_warning(
            _("The list says “{remark}”, so a new member gets the status “{state}”.", remark=remark, state=state_label)
        )


def _clean_family_names(draft: MemberImportDraft) -> str:
    """Move a civility (« Mme PETIT ») to its field and a remark (« FABRE (décédé) ») to the notes.

    Return the remark, or an empty string.
    """
    values = draft.values
    remark = ""
    for prefix in ("contact.1.", ""):
        first_name = values.get(f"{prefix}first_name", "")
        if first_name.startswith("M") and _are_civilities(first_name):
            values.setdefault(f"{prefix}civility", first_name)
            values[f"{prefix}first_name"] = ""

        key = f"{prefix}last_name"
        name = values.get(key)
        if not name or not (values.get(f"{prefix}first_name") or values.get("name")):
            continue

        if name.endswith(")") and (match := _NAME_WITH_REMARK.fullmatch(name)):
            draft.keep_in_notes(key, name)
            name = match["name"]
            remark = match["remark"]

        first, _space, rest = name.partition(" ")
        if rest and is_civility(first) and not _names_couple(rest):
            name = rest
            values.setdefault(f"{prefix}civility", first)
        values[key] = name
    return remark


def _names_couple(text: str) -> bool:
    """Return whether the text after a civility has a second one among its last words, as in « et Mme PETIT »."""
    last_words = text.split()[-2:]
    return is_civility(last_words[0])


def _are_civilities(text: str) -> bool:
    """Return whether a text consists only of several civilities, e.g. « M. et Mme »."""
    return " " in text and all(is_civility(word) or word in ("et", "ou", "&") for word in text.split())


def _resolve_kind_and_name(draft: MemberImportDraft, columns: ImportColumnSummary) -> None:
    """Make the draft a person, or an organisation with a first contact, by its kind column or else its names."""
    values = draft.values
    kind = values.pop("kind", None)
    if columns.has_only_persons:
        kind = PartyKind.PERSON
    _split_whole_names(draft, columns, kind)

    name = values.get("name", "")
    first = values.get("first_name", "")
    last = values.get("last_name", "")
    if kind is None and name and (first or last) and _is_full_name(name, first, last):
        kind = PartyKind.PERSON if first else PartyKind.ORGANISATION
        if not first:  # the last name only repeats the name of the organisation
            del values["last_name"]
            last = ""
    if kind is None and not (name or first or values.get("civility")) and _is_firm(last, values):
        name = values.pop("last_name")
        last = ""

    draft.kind = _guess_party_kind(values, name, first, last) if kind is None else kind
    if draft.kind is PartyKind.PERSON:
        _fill_person_names(draft, name, first, last, columns.name_orders.get("name", UNKNOWN_ORDER))
    else:
        _fill_organisation_names(draft, name, first, last)


def _split_whole_names(draft: MemberImportDraft, columns: ImportColumnSummary, kind: PartyKind | None) -> None:
    """Replace the full-name fields of a draft by an organisation's name, or by the parts of a person's name."""
    values = draft.values
    for key in WHOLE_NAME_KEYS:
        full_name = values.pop(key, "")
        if full_name and not values.get("name") and kind is not PartyKind.PERSON and is_organisation_name(full_name):
            values["name"] = full_name
        elif full_name and name_key(full_name) != name_key(values.get("name", "")):
            fill_name_parts(draft, full_name, values, columns.name_orders[key], values.get("name", ""))


def _is_full_name(name: str, first: str, last: str) -> bool:
    """Return whether ``name`` consists of the first and the last name, in either order."""
    return name_key(name) in (name_key(first + last), name_key(last + first))


def _guess_party_kind(values: dict[str, Any], name: str, first: str, last: str) -> PartyKind:
    """Guess whether a line is a person or an organisation from its organisation name, first name and last name."""
    if last and normalize(name) in _INDIVIDUAL_MARKERS:
        return PartyKind.PERSON
    if not (first or last or "siret" in values) and is_titled_person_name(name):
        return PartyKind.ORGANISATION if any(key.startswith("contact.") for key in values) else PartyKind.PERSON
    return PartyKind.ORGANISATION if name or not (first or last) else PartyKind.PERSON


def _fill_person_names(draft: MemberImportDraft, name: str, first: str, last: str, order: NameOrder) -> None:
    """Set the names of a person; keep an organisation name and a function as extra fields."""
    values = draft.values
    values.pop("name", None)
    if not (first or last):
        fill_name_parts(draft, name, values, order)
        first = values.get("first_name", "")
        last = values.get("last_name", "")
        name = ""
    elif not last:
        last = first
        first = ""

    values["first_name"] = first
    values["last_name"] = last
    draft.name = f"{first} {last}".strip()
    if name and not _is_full_name(name, first, last):
        values.setdefault("extra", {})[BY_KEY["name"].label] = name
    if function := values.pop("function", ""):
        values.setdefault("extra", {})[BY_KEY["function"].label] = function


def _fill_organisation_names(draft: MemberImportDraft, name: str, first: str, last: str) -> None:
    """Set the name of an organisation, and move the personal fields of the line to its first contact."""
    values = draft.values
    if not name and (first or last):
        name = f"{first} {last}".strip()
    elif not name and "siret" in values:
        name = _("Establishment {siret}", siret=format_siret(values["siret"]))
    values["name"] = draft.name = name

    keys = FullName._fields + PERSON_ONLY_KEYS if first or last else FullName._fields
    for key in keys:
        if value := values.pop(key, ""):
            values.setdefault(f"contact.1.{key}", value)
    if profession := values.pop("profession", ""):
        _assign_profession(values, profession)


def _is_firm(name: str, values: dict[str, Any]) -> bool:
    """Return whether a lone value under « Nom » is an organisation, by its words or a SIRET or VAT number."""
    is_registered = ("vat_number" in values or "siret" in values) and not is_person_name(name)
    return " " in name and (is_organisation_name(name) or is_registered)


def fill_name_parts(
    draft: MemberImportDraft, full_name: str, values: dict[str, Any], order: NameOrder, organisation: str = ""
) -> None:
    """Split a full name into the fields of ``values`` that are still empty, and warn if the split is doubtful."""
    name = split_full_name(full_name, order, organisation=organisation)
    if not values.get("last_name") and is_split_doubtful(full_name, name):
        draft.add_warning(
            _(
                "“{first}” is read as the first name and “{last}” as the family name. If not, correct the record.",
                first=name.first_name,
                last=name.last_name,
            )
        )

    for part, value in name._asdict().items():
        if value and not values.get(part):
            values[part] = value


def _assign_profession(values: dict[str, Any], profession: str) -> None:
    """Use the profession on an organisation's line as its first contact's profession and function.

    Without a contact, keep it as extra information.
    """
    if any(key.startswith("contact.1.") and key.endswith("name") and value for key, value in values.items()):
        values.setdefault("contact.1.profession", profession)
        values.setdefault("contact.1.function", profession)
    else:
        values.setdefault("extra", {})[BY_KEY["profession"].label] = profession
