"""Compare an imported line with its existing member, field by field, to find the changes to preview."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from itertools import product
from typing import Any

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.postcode_lookup import find_communes, matches_any_town
from secretariat.core.text_normalization import group_key, is_named_in, is_same_name, name_key, normalize, split_words
from secretariat.db.change_journal import to_journal_value
from secretariat.features.member_import.address_parsing import FRENCH_COUNTRY_CODES
from secretariat.features.member_import.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.imported_value_hashes import CONTACT_VALUE_KEYS, hash_imported_value
from secretariat.features.member_import.manual_edits import ManualEdits, ManualEditsByParty
from secretariat.features.member_import.member_builder import CONTACT_DETAIL_KEYS, MOBILE_PREFIXES
from secretariat.features.member_import.repeated_lines import is_same_value, is_shortened_name
from secretariat.features.member_import.rows import Difference
from secretariat.features.members.commands import NewContact
from secretariat.features.members.fields.cell_parsers import format_consent
from secretariat.features.members.fields.existing_member_values import (
    MEMBERSHIP_FIELDS,
    ExistingMember,
    format_field_value,
)
from secretariat.features.members.fields.importable_fields import ADDRESS, BY_KEY, KEPT_AS_EXTRA
from secretariat.features.members.models import Headcount
from secretariat.features.members.queries.former_identities import FormerIdentities
from secretariat.features.members.rows import ContactRow
from secretariat.features.members.rules.extra_fields import count_seasons_between, format_extra_value, get_extra_title
from secretariat.features.members.rules.field_definitions import (
    ADDRESS_FACTS,
    CONTACT_DETAIL,
    LOCATION,
    MEMBERSHIP_FACTS,
    PARTY_FACTS,
    PERSONAL_ID,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.features.members.rules.members import (
    ENDED,
    ROLE_LABELS,
    STATE_LABELS,
    TRANSITIONS,
    ContactRoleKind,
    State,
    was_member_before,
)
from secretariat.features.members.rules.name_parsing import FullName, is_personal_email

_USUAL_ROLES = frozenset((ContactRoleKind.REPRESENTATIVE, ContactRoleKind.INVOICING))

GROUP_KEYS = frozenset(name.removesuffix("_id") for name in MEMBERSHIP_FACTS if name.endswith("_id"))
APPEND_ONLY_KEYS = frozenset((KEPT_AS_EXTRA, *(key for key, import_field in BY_KEY.items() if import_field.is_added)))
_ADDRESS_KEYS = tuple(key for key in BY_KEY if BY_KEY[key].group is ADDRESS)
_STREET_COMPLEMENT_KEYS = ("building", "locality")
_PLAIN_KEYS = tuple(
    key
    for key in BY_KEY
    if key in (*PARTY_FACTS, *MEMBERSHIP_FACTS, *GROUP_KEYS, "parent") and key not in APPEND_ONLY_KEYS
)
_LIFECYCLE_KEYS = frozenset(MEMBERSHIP_FIELDS) - {*MEMBERSHIP_FACTS}
# Dates of one-time events: an import may fill them in but never changes them.
_WRITE_ONCE_KEYS = frozenset(("joined_on", "admitted_on"))
_NAME_KEYS = frozenset(("name", *FullName._fields))


@dataclass(slots=True)
class MemberImportUpdate:
    """Hold an import's changes to one member: new values, contacts to add or edit, and their preview."""

    current: ExistingMember
    only_fills: bool = False
    manual_edits: ManualEditsByParty = field(default_factory=dict)
    imported_hashes: str = ""
    """Hashes of the values that earlier imports gave for this member."""
    prefers_file: bool = False
    is_held: bool = False
    """Whether a new value in the line was held back in favour of a manual edit."""
    former: FormerIdentities | None = None
    values: dict[str, Any] = field(default_factory=dict)
    new_contacts: list[NewContact] = field(default_factory=list)
    contacts: list[tuple[ContactRow, dict[str, Any]]] = field(default_factory=list)
    differences: list[Difference] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    def set_value(self, key: str, before: Any, after: Any, *, added: str = "") -> None:
        """Record a field's new value, unless a manual edit or fill-only mode keeps the old one.

        For an append-only field, the preview shows only ``added``.
        """
        if self.only_fills and before:
            return

        label = BY_KEY[key].label
        edits = None if key in APPEND_ONLY_KEYS else self.get_manual_edits(self.current.party_id, key)
        if self.yields_to_manual_edit(edits, key, label, before, after):
            return
        if self.yields_to_newer_value(self.current.party_id, key, label, before, after):
            return

        self.values[key] = after
        if added:
            self.differences.append(Difference(label=label, before="", after=added))
        else:
            before_text = format_field_value(key, before)
            self.differences.append(Difference(label=label, before=before_text, after=format_field_value(key, after)))

    def yields_to_newer_value(self, party_id: int, key: str, label: str, before: Any, after: Any) -> bool:
        """Return whether the list has a party's former e-mail or number, and add a warning if so."""
        if self.former is None or self.prefers_file or not before or key not in ("email", "number"):
            return False
        texts = (self.former.emails if key == "email" else self.former.numbers).get(party_id, ())
        if not any(is_same_value(key, text, after) for text in texts):
            return False

        self.is_held = True
        message = _("{field}: “{before}” stays. The list still has “{after}”.")
        self.warnings.append(message.format(field=label, before=before, after=after))
        return True

    def list_former_names(self, party_id: int) -> Sequence[str]:
        return self.former.names.get(party_id, ()) if self.former else ()

    def was_imported(self, *fact: object) -> bool:
        """Return whether an earlier import gave the same value, in which case the record was corrected since."""
        return (
            not self.prefers_file and bool(self.imported_hashes) and hash_imported_value(*fact) in self.imported_hashes
        )

    def get_manual_edits(self, party_id: int, key: str) -> ManualEdits | None:
        """Return the history of manual edits to a party's field, or None."""
        return self.manual_edits.get(party_id, {}).get(key)

    def yields_to_manual_edit(self, edits: ManualEdits | None, key: str, label: str, before: Any, after: Any) -> bool:
        """Return whether a manual edit overrides the imported value, and add a warning if so.

        It does if the file has a value that a user replaced or erased, or would replace a value that a user typed.
        """
        if edits is None:
            return False

        olds = (old for old in edits.replaced if old not in (None, ""))
        is_older = any(old == to_journal_value(after) or is_equivalent_value(key, old, after) for old in olds)
        if not is_older and (self.prefers_file or not before or to_journal_value(before) != edits.typed[-1]):
            return False

        message_values = {
            "field": label,
            "before": format_field_value(key, before),
            "after": format_field_value(key, after),
        }
        self.is_held |= not is_older
        if before and is_older:
            warning = _("{field}: “{before}” is kept, because it was entered to replace “{after}”.", **message_values)
        elif before:
            warning = _(
                "{field}: “{before}” was entered on the record and is kept. The list has “{after}”.", **message_values
            )
        else:
            warning = _("{field}: “{after}” is not imported, because it was erased from the record.", **message_values)
        self.warnings.append(warning)
        return True


def is_equivalent_value(key: str, before: Any, after: Any) -> bool:
    """Return whether an imported value is only another spelling or a short form of the stored one."""
    if key in ("email", "number"):
        return is_same_value(key, before or "", after)
    if key == "name" and len(after) < len(before or "") and is_shortened_name(normalize(after), normalize(before)):
        return True  # « Écume Carto » must not replace « Écume Cartographie »
    if key == "city" and before and f"{' '.join(split_words(before))} ".startswith(f"{_normalize_town(after)} "):
        return True  # « Le Puy (43) » must not replace « Le Puy-en-Velay »

    if not isinstance(after, str):
        return False
    stored = str(before or "")
    if key.endswith("name"):
        return name_key(stored) == name_key(after)
    if key in GROUP_KEYS:
        return group_key(stored) == group_key(after)
    return normalize(stored) == normalize(after)


def _normalize_town(text: str) -> str:
    return " ".join(split_words(text.partition("(")[0]))


def move_details_to_contact(values: dict[str, Any], change: MemberImportUpdate) -> dict[str, Any]:
    """Return a line's values with e-mail and phones moved to its first contact if they seem personal.

    A value that differs from the record is personal if the contact is new, if it is a mobile number or if the e-mail
    contains the contact's name.
    """
    current = change.current
    contact, *other_contacts = values["contacts"]
    stored = current.values
    row = _find_contact(contact, current.contacts)

    values = dict(values)
    personal = {}
    for key in CONTACT_DETAIL_KEYS:
        value = values.get(key)
        before = stored.get(key)
        if not value or not before or is_same_value(key, value, before):
            continue
        if change.was_imported(key, value):
            del values[key]
        elif (
            row is None
            or value.startswith(MOBILE_PREFIXES)
            or (key == "email" and is_personal_email(value, contact.first_name, contact.last_name))
        ):
            personal[key] = value
            if row is None or getattr(row, key) != before:  # else the organisation is reached through that person
                del values[key]
    return values | {"contacts": (replace(contact, **personal), *other_contacts)}


def _add_contact(change: MemberImportUpdate, contact: NewContact, with_roles: bool) -> None:
    """Add a contact that the record lacks, unless it was erased or the import only fills empty fields."""
    people = change.current.contacts
    if change.was_imported(contact.name):
        warning = _(
            "{field}: “{after}” is not imported, because it was erased from the record.",
            field=_("Contact"),
            after=contact.name,
        )
        change.warnings.append(warning)
        return
    if change.only_fills and people:
        return

    if not with_roles and _find_representative(people):
        contact = replace(contact, roles=tuple(role for role in contact.roles if role is ContactRoleKind.INVOICING))
    change.new_contacts.append(contact)

    change.differences += _describe_new_contact(contact)


def _describe_new_contact(contact: NewContact) -> list[Difference]:
    """List a new contact for the preview: one entry for its name and main details, then one per other field."""
    names = f"{contact.first_name or '—'} / {contact.last_name}"
    parts = (
        names,
        contact.function,
        _("receives the invoices") if ContactRoleKind.INVOICING in contact.roles else "",
        contact.email,
        locale_formatting.format_phone(contact.phone),
        locale_formatting.format_phone(contact.mobile),
    )
    label = _("Contact (first name / family name)")
    differences = [Difference(label=label, before="", after=" – ".join(filter(None, parts)))]

    for key in CONTACT_VALUE_KEYS:
        value = getattr(contact, key)
        is_shown = key in ("function", *CONTACT_DETAIL_KEYS) or (key == "roles" and _USUAL_ROLES.issuperset(value))
        if value and not is_shown:
            label = _format_contact_label(key, contact.name)
            differences.append(Difference(label=label, before="", after=format_field_value(key, value)))
    return differences


def _format_contact_label(key: str, name: str) -> str:
    title = {"roles": _("Roles"), "since": _("Since")}.get(key) or BY_KEY[key].label
    return _("{field} of {name}", field=title, name=name)


def compare_contact(change: MemberImportUpdate, contact: NewContact, with_roles: bool) -> None:
    """Add a new contact, or the edits to an existing one, to ``change``. Removed contacts are not re-added."""
    people = change.current.contacts
    row = _find_contact(contact, people) or _find_renamed_contact(change, contact)
    may_be_renamed = row is None and not change.was_imported(contact.name) and not change.only_fills
    if may_be_renamed and contact.email and contact.first_name:  # corrected or married name
        same = (contact.email.lower(), name_key(contact.first_name))
        row = next((person for person in people if (person.email.lower(), name_key(person.first_name)) == same), None)
    if row is None:
        _add_contact(change, contact, with_roles)
        return

    keys = [key for key in CONTACT_VALUE_KEYS if with_roles or key != "roles"]
    if may_be_renamed:
        keys.append("last_name")
    _compare_contact_fields(change, contact, row, keys)


def _compare_contact_fields(
    change: MemberImportUpdate, contact: NewContact, row: ContactRow, keys: Sequence[str]
) -> None:
    """Add to ``change`` the edits that an imported contact makes to the given fields of a stored one."""
    edits: dict[str, Any] = {}
    for key in keys:
        after = getattr(contact, key)
        before = getattr(row, key)
        is_same = set(after) == set(before) if key == "roles" else normalize(str(after)) == normalize(str(before or ""))
        if not after or is_same or (change.only_fills and before) or change.was_imported(contact.name, key, after):
            continue

        label = _format_contact_label(key, row.name)
        if change.yields_to_manual_edit(change.get_manual_edits(row.person_id, key), key, label, before, after):
            continue
        if change.yields_to_newer_value(row.person_id, key, label, before, after):
            continue

        edits[key] = after
        change.differences.append(
            Difference(label=label, before=format_field_value(key, before), after=format_field_value(key, after))
        )

    if edits:
        change.contacts.append((row, edits))


def _find_contact(contact: NewContact, people: Sequence[ContactRow]) -> ContactRow | None:
    row = next((row for row in people if is_same_name(contact.name, row.name)), None)
    return row or _find_by_short_name(contact.name, people)


def _find_renamed_contact(change: MemberImportUpdate, contact: NewContact) -> ContactRow | None:
    """Return the contact that had this name before a correction or a merge, or None."""
    for row in change.current.contacts:
        if any(is_same_name(contact.name, name) for name in change.list_former_names(row.person_id)):
            return row

        first_edits = change.get_manual_edits(row.person_id, "first_name")
        last_edits = change.get_manual_edits(row.person_id, "last_name")
        if first_edits is None and last_edits is None:
            continue
        names = product(_list_versions(row.first_name, first_edits), _list_versions(row.last_name, last_edits))
        if any(is_same_name(contact.name, " ".join(name)) for name in names):
            return row
    return None


def _list_versions(current: str, edits: ManualEdits | None) -> list[Any]:
    """Return a field's current value, then those that were replaced by hand."""
    return [current, *edits.replaced] if edits else [current]


def _find_by_short_name(name: str, people: Sequence[ContactRow]) -> ContactRow | None:
    """Return the only contact that matches a short name such as « Guérin P. » or « M. Guérin », or None."""
    matches = [row for row in people if _is_short_for(name, row.name)]
    return matches[0] if len(matches) == 1 else None


def _is_short_for(short: str, name: str) -> bool:
    initials = {word[0] for word in split_words(name)}
    return initials.issuperset(split_words(short)) or is_named_in(short, name, initials)


def _find_representative(people: Sequence[ContactRow]) -> ContactRow | None:
    return next((row for row in people if ContactRoleKind.REPRESENTATIVE in row.roles), None)


def report_representative_change(change: MemberImportUpdate, contacts: Sequence[NewContact]) -> None:
    """Record in ``change`` that the representative is replaced, or warn that one absent from the line stays."""
    before = _find_representative(change.current.contacts)
    edited = {row.id: (row.name, edits["roles"]) for row, edits in change.contacts if "roles" in edits}
    named = [*edited.values(), *((contact.name, contact.roles) for contact in change.new_contacts)]
    after = next((name for name, roles in named if ContactRoleKind.REPRESENTATIVE in roles), None)

    if before and after and before.id not in edited:
        label = _(ROLE_LABELS[ContactRoleKind.REPRESENTATIVE])
        change.differences.append(Difference(label=label, before=before.name, after=after))
    elif before and change.new_contacts and not any(_find_contact(contact, (before,)) for contact in contacts):
        warning = _("{name} stays the representative, though the list names somebody else.", name=before.name)
        change.warnings.append(warning)


def _change_field(change: MemberImportUpdate, key: str, before: Any, after: Any, *, is_ordered: bool) -> None:
    """Record a field's new value, or warn that a write-once field keeps its value."""
    if key == "joined_on" and not before:
        if is_ordered:
            return  # an existing member's order is a renewal
        stored = change.current.values
        if was_member_before(after, stored["state"], stored.get("state_since")):
            warning = _(
                "The joining date {date} is not imported, because this member had already joined.",
                date=format_field_value(key, after),
            )
            change.warnings.append(warning)
            return

    if not (before and key in _WRITE_ONCE_KEYS):
        change.set_value(key, before, after)
    elif not is_ordered or after < before:
        change.warnings.append(
            _(
                "{field}: {before} is kept, although the file has {after}. To correct it, open the member’s record.",
                field=BY_KEY[key].label,
                before=format_field_value(key, before),
                after=format_field_value(key, after),
            )
        )


def compare_with_member(
    draft: MemberImportDraft,
    current: ExistingMember,
    today: date,
    *,
    with_roles: bool,
    only_fills: bool = False,
    keeps_name: bool = False,
    reaches_contacts: bool = True,
    manual_edits: ManualEditsByParty | None = None,
    imported_hashes: str = "",
    prefers_file: bool = False,
    former: FormerIdentities | None = None,
) -> MemberImportUpdate:
    """Compute the changes that an imported line makes to a member. An empty cell never erases a value.

    Args:
        with_roles: The file has contact roles; otherwise a line's roles apply only to new members.
        only_fills: Fill only empty fields, because a file imported again predates later corrections.
        keeps_name: Keep the stored name, for a line whose name is only similar.
        reaches_contacts: Contacts have their own e-mail and phone columns; otherwise the line's may be theirs.
        manual_edits: Edits made by hand, which the import does not undo.
        imported_hashes: Hashes of the values given by earlier imports, which are not applied again.
        former: Former names, addresses and numbers, which an old list does not bring back.
        prefers_file: The user chose the file's values over those protections.
    """
    change = MemberImportUpdate(current, only_fills, manual_edits or {}, imported_hashes, prefers_file, former=former)
    values = draft.values
    stored = current.values
    if not reaches_contacts and values.get("contacts"):
        values = move_details_to_contact(values, change)

    _compare_plain_fields(change, draft, values, keeps_name=keeps_name)
    is_other_kind = draft.kind is not stored["kind"]
    if is_other_kind and draft.match_key != name_key(stored["name"]):
        change.warnings.append(
            _("An import cannot convert an organisation to a person, or the reverse. The record keeps its type.")
        )

    _compare_appended_fields(change, values)
    _compare_headcount(change, values, today)
    if not draft.is_state_inferred:
        _compare_state(change, values, today)
    elif stored["state"] not in (None, values["state"], *ENDED) and not values.get("left_on"):
        change.warnings.append(_format_state_warning(stored["state"], values["state"]))
    _warn_ignored_state_dates(change, values)
    _compare_addresses(change, values)
    _compare_contacts(change, values.get("contacts", ()), with_roles)
    return change


def _compare_plain_fields(
    change: MemberImportUpdate, draft: MemberImportDraft, values: Mapping[str, Any], *, keeps_name: bool
) -> None:
    """Compare the fields of the record that an imported value simply replaces."""
    stored = change.current.values
    former_names = change.list_former_names(change.current.party_id)
    is_old_name = keeps_name or draft.match_key in map(name_key, former_names)
    is_other_kind = draft.kind is not stored["kind"]
    protected_keys = _find_protected_address_keys(change, values)

    for key in _PLAIN_KEYS:
        after = values.get(key)
        if after is None or after == "" or key in protected_keys or (is_other_kind and key in _NAME_KEYS):
            continue
        before = stored.get(key)
        if after == before or is_equivalent_value(key, before, after) or (is_old_name and key.endswith("name")):
            continue
        _change_field(change, key, before, after, is_ordered=draft.is_ordered)

    keeps_address_part = any(
        values.get(key) and key not in change.values for key in (*_STREET_COMPLEMENT_KEYS, "postcode")
    )
    if not keeps_address_part:
        _clear_old_address_parts(change)


def _compare_contacts(change: MemberImportUpdate, contacts: Sequence[NewContact], with_roles: bool) -> None:
    """Compare the contacts of a line. Their roles are ignored if it names several representatives."""
    if with_roles and sum(ContactRoleKind.REPRESENTATIVE in contact.roles for contact in contacts) > 1:
        with_roles = False
        change.warnings.append(
            _(
                "“{name}” can have only one representative. Make the other person the alternate.",
                name=change.current.values["name"],
            )
        )

    for contact in contacts:
        compare_contact(change, contact, with_roles)
    report_representative_change(change, contacts)


def describe_new_member(draft: MemberImportDraft, today: date) -> list[Difference]:
    """List the values of a line for a new member, as differences from an empty record."""
    lifecycle = {key: value for key, value in draft.values.items() if key in _LIFECYCLE_KEYS}
    empty_member = ExistingMember(
        party_id=0, version=0, membership_version=0, values={"kind": draft.kind, "state": None, **lifecycle}
    )
    change = compare_with_member(draft, empty_member, today, with_roles=True)
    for key, value in lifecycle.items():
        change.set_value(key, None, value)

    for key in (*sorted(_WRITE_ONCE_KEYS), "former_names", "consents"):
        if draft.values.get(key) and key not in change.values:
            change.set_value(key, None, draft.values[key])
    return change.differences


def warn_about_ignored_history(change: MemberImportUpdate, values: Mapping[str, Any], stored_consents: str) -> None:
    """Warn about the former names and consents that a known member lacks, since only new members get them.

    ``stored_consents`` is the member's cell from ``format_consent_cells``.
    """
    names = (change.current.values["name"], *change.current.former_names)
    consents = stored_consents.splitlines()
    missing = {
        "former_names": [name for name in values.get("former_names", ()) if name not in names],
        "consents": [text for text in map(format_consent, values.get("consents", ())) if text not in consents],
    }
    for key, texts in missing.items():
        if texts:
            change.warnings.append(_format_ignored_value(key, ", ".join(texts)))


def _format_ignored_value(key: str, text: str) -> str:
    return _("{field}: “{value}” is not imported. Check the member’s record.", field=BY_KEY[key].label, value=text)


def iter_match_evidence(values: Mapping[str, Any], stored: Mapping[str, Any]) -> Iterator[tuple[bool, str]]:
    """Yield ``(is equal, description)`` for each identifying field that both a line and a member have."""
    for key in list_fields_tagged(REGISTRY_ID, PERSONAL_ID, CONTACT_DETAIL, LOCATION):
        imported = values.get(key)
        current = stored.get(key)
        if not (imported and current):
            continue

        is_equal = is_equivalent_value(key, current, imported) or is_same_value(key, imported, current)
        message_values = {"field": BY_KEY[key].label, "value": format_field_value(key, current)}
        if is_equal:
            text = _("{field}: {value}", **message_values)
        else:
            text = _("{field} on the record: {value}", **message_values)
        yield is_equal, text


def _find_protected_address_keys(change: MemberImportUpdate, values: Mapping[str, Any]) -> Sequence[str]:
    """Return all address keys if a manual edit protects one of them, since a half-updated address is wrong."""
    stored = change.current.values
    if not change.manual_edits.get(change.current.party_id):
        return ()

    trial = replace(change, values={}, differences=[], warnings=[])
    for key in _ADDRESS_KEYS:
        if values.get(key) and not is_equivalent_value(key, stored.get(key), values[key]):
            trial.set_value(key, stored.get(key), values[key])

    if not trial.is_held:
        return ()
    change.is_held = True
    change.warnings += trial.warnings
    return _ADDRESS_KEYS


def _clear_old_address_parts(change: MemberImportUpdate) -> None:
    """Clear the building, locality or postcode that belonged to the previous address."""
    stored = change.current.values
    new = change.values
    has_moved = any(key in new and stored.get(key) for key in ("postcode", "city"))
    if has_moved and "street" in new:
        for key in _STREET_COMPLEMENT_KEYS:
            if stored.get(key) and key not in new:
                change.set_value(key, stored[key], "")

    towns = find_communes(stored.get("postcode") or "") if stored.get("country") in FRENCH_COUNTRY_CODES else ()
    if towns and "city" in new and "postcode" not in new and not matches_any_town(new["city"], towns):
        change.set_value("postcode", stored["postcode"], "")
        change.warnings.append(
            _("The town has changed, but the rest of the address is missing. Complete it on the record.")
        )


def _compare_extra(change: MemberImportUpdate, imported: Mapping[str, Any]) -> None:
    stored = dict(change.current.values.get("extra") or {})
    extra_edits = change.get_manual_edits(change.current.party_id, "extra")
    for title, after in imported.items():
        before = stored.get(title)
        label = get_extra_title(title)
        if before is not None and format_extra_value(before) == format_extra_value(after):
            continue

        # Of two papers, that of the later season counts, whichever was entered first.
        seasons_later = count_seasons_between(before, after)
        if seasons_later < 0 or (before is not None and change.only_fills and not seasons_later):
            continue

        edits = _select_title_edits(extra_edits, title)
        is_renewed = seasons_later > 0 and (edits is None or after not in edits.replaced)
        if not is_renewed and change.yields_to_manual_edit(edits, "extra", label, before, after):
            continue

        change.values["extra"] = change.values.get("extra", stored) | {title: after}
        before_text = "" if before is None else format_extra_value(before)
        change.differences.append(Difference(label=label, before=before_text, after=format_extra_value(after)))


def _select_title_edits(extra_edits: ManualEdits | None, title: str) -> ManualEdits | None:
    """Return the manual edits of one custom field among those of all a member's custom fields, or None."""
    if extra_edits is None:
        return None

    edits = ManualEdits([], [])
    for old, new in zip(extra_edits.replaced, extra_edits.typed, strict=True):
        if old.get(title) != new.get(title):
            edits.replaced.append(old.get(title))
            edits.typed.append(new.get(title))
    return edits if edits.typed else None


def _compare_appended_fields(change: MemberImportUpdate, values: dict[str, Any]) -> None:
    _compare_notes(change, values.get("notes", ""))
    _compare_extra(change, values.get("extra", {}))
    _compare_domains(change, values.get("domains", ()))


def _compare_notes(change: MemberImportUpdate, imported: str) -> None:
    """Append the imported lines that the notes neither have nor had before a manual edit."""
    before = change.current.values.get("notes") or ""
    versions = _list_versions(before, change.get_manual_edits(change.current.party_id, "notes"))
    seen_lines = {normalize(line) for text in versions for line in (text or "").splitlines()}

    new_lines = [line for line in imported.splitlines() if normalize(line) and normalize(line) not in seen_lines]
    if new_lines:
        lines = [before, *new_lines] if before else new_lines
        change.set_value("notes", before, "\n".join(lines), added=" · ".join(new_lines))


def _compare_domains(change: MemberImportUpdate, imported: Sequence[str]) -> None:
    tags = tuple(change.current.values.get("domains", ()))
    folded = {normalize(tag) for tag in tags}
    added = tuple(tag for tag in imported if normalize(tag) not in folded and not change.was_imported("domains", tag))
    if added:
        change.set_value("domains", tags, tags + added)


def _compare_headcount(change: MemberImportUpdate, values: dict[str, Any], today: date) -> None:
    count = values.get("headcount")
    if count is None:
        return

    on = values.get("headcount_on")
    before = change.current.headcounts.get(on) if on else change.current.values.get("headcount")
    if before == count:
        return

    manual_edits = change.get_manual_edits(change.current.party_id, Headcount.count.key)
    if manual_edits is not None:
        # For a count without a date, the member's earlier counts are replaced values too.
        counted = change.current.headcounts
        older = [] if on else [counted[day] for day in sorted(counted)[:-1]]
        replaced = [*older, *manual_edits.replaced]
        manual_edits = ManualEdits(replaced, manual_edits.typed) if replaced else None
    if change.yields_to_manual_edit(manual_edits, "headcount", BY_KEY["headcount"].label, before, count):
        return

    change.set_value("headcount", before, count)
    if on and "headcount" in change.values:
        change.set_value("headcount_on", None, on)
    change.values["headcount_on"] = on or today


def _compare_state(change: MemberImportUpdate, values: dict[str, Any], today: date) -> None:
    after = values.get("state")
    before = change.current.values["state"]
    if after is None or after is before or change.was_imported("state", after):
        return
    if after not in TRANSITIONS[before]:
        change.warnings.append(_format_state_warning(before, after))
        return

    since = values.get("state_since") or values.get("left_on") or today
    latest = change.current.values.get("state_since")
    change.set_value("state", before, after)
    change.values["state_since"] = max(since, latest) if latest else since

    if "state" in change.values and since != today:
        if latest and since < latest:
            change.warnings.append(_format_ignored_value("state_since", format_field_value("state_since", since)))
        change.set_value("state_since", None, change.values["state_since"])


def _format_state_warning(before: State, after: State) -> str:
    return _(
        "The record has “{now}” and the list has “{then}”. An import cannot make this change: make it on the record.",
        now=_(STATE_LABELS[before]),
        then=_(STATE_LABELS[after]),
    )


def _warn_ignored_state_dates(change: MemberImportUpdate, values: dict[str, Any]) -> None:
    """Warn about state dates that differ, because they are imported only together with a state change."""
    for key in ("left_on", "state_since"):
        day = values.get(key)
        if day and "state" not in change.values and day != change.current.values.get(key):
            change.warnings.append(
                _(
                    "{field}: {value} is not imported, because the member’s status does not change. Make the change "
                    "on the record.",
                    field=BY_KEY[key].label,
                    value=format_field_value(key, day),
                )
            )


def _compare_addresses(change: MemberImportUpdate, values: dict[str, Any]) -> None:
    for address in values.get("addresses", ()):
        # An edit drops an address that says too little, unless it completes a stored one.
        is_stored = f"{address.kind.value}.street" in change.current.values
        is_dropped = bool(change.current.party_id) and address.is_empty and not is_stored
        for name in ADDRESS_FACTS:
            key = f"{address.kind.value}.{name}"
            after = getattr(address, name)
            before = change.current.values.get(key, "")
            if not after or normalize(after) == normalize(before) or change.was_imported(address.kind, name, after):
                continue
            if name == "country" and after == "FR" and before == "":
                continue

            if is_dropped:
                change.warnings.append(_format_ignored_value(key, after))
            else:
                change.set_value(key, before, after)
