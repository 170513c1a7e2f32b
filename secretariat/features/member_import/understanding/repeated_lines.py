"""Find imported lines that repeat an earlier line, or only add a contact to its organisation."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.name_comparison import is_same_name
from secretariat.core.name_recognition import LEGAL_FORMS
from secretariat.core.text_normalization import name_key_from_normalized, normalize, split_words
from secretariat.features.member_import.understanding.image_answers import IMAGE_KEY
from secretariat.features.member_import.understanding.imported_line_draft import (
    LARGE_VALUE_KEYS,
    STATE_DATE_KEYS,
    MemberImportDraft,
)
from secretariat.features.member_import.understanding.matches import (
    CERTAIN_SCORE,
    MemberImportMatches,
    SuspectedDuplicate,
    build_line_candidate,
)
from secretariat.features.member_import.understanding.newsletter_answers import NEWSLETTER_KEY
from secretariat.features.member_import.understanding.value_comparison import (
    ALL_DISTINGUISHING_KEYS,
    has_conflicting_values,
    is_same_value,
)
from secretariat.features.members.commands import NewContact
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.rules.field_definitions import (
    CONTACT_FACTS,
    LOCATION,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.features.members.rules.members import ContactRoleKind, PartyKind, State
from secretariat.features.members.rules.name_parsing import FullName

_PER_CONTACT_KEYS = frozenset((*CONTACT_FACTS, "contacts", IMAGE_KEY, NEWSLETTER_KEY, *LARGE_VALUE_KEYS))


def flag_repeated_lines(drafts: Sequence[MemberImportDraft], matches: MemberImportMatches) -> None:
    """Flag lines that have an earlier line's name and no conflicting details.

    A line that only adds a contact is merged into the earlier one.
    """
    names = _build_comparison_names(drafts)
    times = Counter(names)
    if len(times) == len(drafts):
        return

    by_name: dict[str, list[int]] = defaultdict(list)
    for index, draft in enumerate(drafts):
        if draft.reasons or times[names[index]] == 1:
            continue

        same = by_name[names[index]]
        for other in same:
            first = drafts[other]
            if first.line == draft.line:  # « M. et Mme DUVAL », split in two
                continue
            if _adds_another_contact(draft, first):
                _merge_contact_line(first, draft)
                matches.folded.add(index)
                break

            has_conflict = has_conflicting_values(draft.values, first.values, ALL_DISTINGUISHING_KEYS)
            if not has_conflict and not _have_different_streets(draft, first):
                reason = _("This line repeats line {line}.", line=first.line)
                matches.doubts[index] = SuspectedDuplicate(
                    candidate=build_line_candidate(first, CERTAIN_SCORE), reason=reason, is_repeat=True
                )
                matches.repeated[index] = other
                _keep_earliest_joining_date(first, draft)
                break
        else:
            if same and draft.kind is PartyKind.ORGANISATION and not _has_location_or_registry_id(draft):
                matches.namesakes[index] = same[0]
            same.append(index)


def _have_different_streets(draft: MemberImportDraft, first: MemberImportDraft) -> bool:
    """Return whether two persons have different streets, not merely two spellings of one."""
    street_words, other_words = (set(split_words(line.values.get("street", ""))) for line in (draft, first))
    return (
        draft.kind is PartyKind.PERSON
        and bool(street_words and other_words)
        and len(street_words & other_words) * 2 < min(len(street_words), len(other_words))
    )


def _has_location_or_registry_id(draft: MemberImportDraft) -> bool:
    """Return whether a line has an address or a registry number, which distinguish namesakes."""
    return any(map(draft.values.get, list_fields_tagged(REGISTRY_ID, LOCATION)))


def _build_comparison_names(drafts: Sequence[MemberImportDraft]) -> list[str]:
    """Return each line's name key, without the legal form if another line uses that shorter name."""
    names = [draft.match_key for draft in drafts]
    shorter = {}
    for index, draft in enumerate(drafts):
        name = draft.folded_name
        if name.partition(" ")[0] in LEGAL_FORMS or name.rpartition(" ")[2] in LEGAL_FORMS:
            words = [word for word in name.split(" ") if word not in LEGAL_FORMS]
            shorter[index] = name_key_from_normalized("".join(words))
    if not shorter:
        return names

    used_names = set(shorter.values()).intersection(names)
    for index, short in shorter.items():
        if short in used_names:
            names[index] = short
    return names


def merge_repeated_draft(first: MemberImportDraft, draft: MemberImportDraft) -> None:
    """Fill the empty fields of ``first`` from a later line of the same member.

    Conflicting extra values go to the notes. Of two states, and of two answers about the newsletter, the later wins.
    """
    first_values = first.values
    if answer := draft.values.get(NEWSLETTER_KEY):
        first_values[NEWSLETTER_KEY] = answer.combine(first_values.get(NEWSLETTER_KEY))
    if image_answer := draft.values.get(IMAGE_KEY):
        first_values[IMAGE_KEY] = image_answer.combine(first_values.get(IMAGE_KEY))

    if _has_later_state(draft, first):
        for key in ("state", *STATE_DATE_KEYS):
            first_values.pop(key, None)
        first.is_state_inferred = False

    _merge_texts(first_values, draft.values)
    if not first_values.get("joined_on"):
        first.is_ordered = draft.is_ordered
    for key, value in draft.values.items():
        if value and not first_values.get(key) and key not in ("name", *FullName._fields):
            first_values[key] = value
            first.payer_keys |= draft.payer_keys & {key}


def _has_later_state(draft: MemberImportDraft, first: MemberImportDraft) -> bool:
    """Return whether a line's state replaces that of an earlier line: by their dates, or else by their order."""
    state = draft.values.get("state")
    first_state = first.values.get("state")
    if not state or draft.is_state_inferred or first_state in (None, state, State.DECEASED):
        return False

    day = _get_state_date(draft)
    first_day = _get_state_date(first)
    return state is State.DECEASED or not (day and first_day) or day >= first_day


def _get_state_date(draft: MemberImportDraft) -> date | None:
    return next((draft.values[key] for key in STATE_DATE_KEYS if draft.values.get(key)), None)


def _merge_texts(values: dict[str, Any], later: dict[str, Any], label: str = "") -> None:
    """Add a later line's notes and custom values. One that differs is noted, with ``label`` before its title."""
    notes = later.get("notes", "").splitlines()
    for title, text in later.get(KEPT_AS_EXTRA, {}).items():
        if values.setdefault(KEPT_AS_EXTRA, {}).setdefault(title, text) != text:
            notes.append(_("{field}: {value}", field=label + title, value=text))

    existing = values.get("notes", "").splitlines()
    if new_notes := [note for note in notes if note not in existing]:
        values["notes"] = "\n".join((*existing, *new_notes))


def _keep_earliest_joining_date(first: MemberImportDraft, draft: MemberImportDraft) -> None:
    """Keep the earlier joining date, since a file may hold a member's orders of several years."""
    first_day = first.values.get("joined_on")
    day = draft.values.get("joined_on")
    if day and (first_day is None or day < first_day):
        first.values["joined_on"] = day
        first.is_ordered = draft.is_ordered


def _adds_another_contact(draft: MemberImportDraft, first: MemberImportDraft) -> bool:
    """Return whether a line describes the same organisation as ``first``, with a new contact."""
    values = draft.values
    others = first.values
    if draft.kind is not PartyKind.ORGANISATION or first.kind is not draft.kind or not others.get("contacts"):
        return False
    if not _find_new_contacts(draft, first) or has_conflicting_values(values, others, ()):
        return False

    if not any(values.get(key) and values.get(key) == others.get(key) for key in ("siret", "ridet")):
        is_here = values.get("postcode") in (None, "", others.get("postcode"))
        if not is_here and has_conflicting_values(values, others, ALL_DISTINGUISHING_KEYS):
            return False

    for key, value in values.items():
        other_value = others.get(key)
        if key in _PER_CONTACT_KEYS or key == "name" or not (value and other_value):
            continue
        if is_same_value(key, value, other_value):
            continue
        if not isinstance(value, str) or normalize(value) != normalize(other_value):
            return False
    return True


def _find_new_contacts(draft: MemberImportDraft, first: MemberImportDraft) -> list[NewContact]:
    existing_names = [contact.name for contact in first.values["contacts"]]
    new = draft.values.get("contacts", ())
    return [contact for contact in new if not any(is_same_name(contact.name, name) for name in existing_names)]


def _merge_contact_line(first: MemberImportDraft, draft: MemberImportDraft) -> None:
    """Add a line's contacts, with its e-mail and phones, to an earlier line, and fill that line's empty fields."""
    values = draft.values
    first_values = first.values
    contacts = _find_new_contacts(draft, first)
    contact_details = {
        key: values[key] for key in CONTACT_FACTS if values.get(key) and values[key] != first_values.get(key)
    }
    for key, value in contact_details.items():
        if not getattr(contacts[0], key):
            contacts[0] = replace(contacts[0], **{key: value})

    if any(ContactRoleKind.REPRESENTATIVE in contact.roles for contact in first_values["contacts"]):
        contacts = [
            replace(contact, roles=tuple(role for role in contact.roles if role is not ContactRoleKind.REPRESENTATIVE))
            for contact in contacts
        ]
    first_values["contacts"] += tuple(contacts)

    _merge_texts(first_values, values, f"{contacts[0].name} – ")
    for key, value in values.items():
        if key not in _PER_CONTACT_KEYS:
            first_values.setdefault(key, value)
    draft.add_warning(_("Another contact of “{name}” (line {line}).", name=first.name, line=first.line))
    draft.handling = _("Contact added")
