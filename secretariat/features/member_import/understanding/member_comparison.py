"""Compare an imported line with its existing member, field by field, to find the changes to preview."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.postcode_lookup import find_communes, matches_any_town
from secretariat.core.text_normalization import name_key, normalize
from secretariat.features.member_import.rows import Difference
from secretariat.features.member_import.understanding.address_parsing import FRENCH_COUNTRY_CODES
from secretariat.features.member_import.understanding.contact_builder import has_email_of_contact, list_contacts
from secretariat.features.member_import.understanding.contact_comparison import (
    compare_contacts,
    move_details_to_contact,
)
from secretariat.features.member_import.understanding.imported_line_draft import STATE_DATE_KEYS, MemberImportDraft
from secretariat.features.member_import.understanding.known_records import ManualEdits
from secretariat.features.member_import.understanding.member_update import (
    APPEND_ONLY_KEYS,
    GROUP_KEYS,
    MemberImportUpdate,
    is_equivalent_value,
    list_field_versions,
)
from secretariat.features.member_import.understanding.payer_details import drop_payer_details
from secretariat.features.members.commands import NewConsent
from secretariat.features.members.fields.consent_cells import format_consent
from secretariat.features.members.fields.importable_fields import ADDRESS, BY_KEY
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.rows import ExistingMember
from secretariat.features.members.rules.extra_fields import (
    SECOND_EMAIL,
    count_seasons_between,
    format_extra_value,
    get_extra_title,
)
from secretariat.features.members.rules.field_definitions import (
    ADDRESS_FACTS,
    MEMBERSHIP_FACTS,
    PARTY_FACTS,
)
from secretariat.features.members.rules.members import (
    ENDED,
    STATE_LABELS,
    TRANSITIONS,
    State,
    was_member_before,
)
from secretariat.features.members.rules.name_parsing import FullName
from secretariat.features.members.rules.sizes import SizeMeasure

_ADDRESS_KEYS = tuple(key for key in BY_KEY if BY_KEY[key].group is ADDRESS)
_STREET_COMPLEMENT_KEYS = ("building", "locality")
_PLAIN_KEYS = tuple(
    key
    for key in BY_KEY
    if key in (*PARTY_FACTS, *MEMBERSHIP_FACTS, *GROUP_KEYS, "parent") and key not in APPEND_ONLY_KEYS
)
_LIFECYCLE_KEYS = frozenset(("state", *STATE_DATE_KEYS))
# Dates of one-time events: an import may fill them in but never changes them.
_WRITE_ONCE_KEYS = frozenset(("joined_on", "admitted_on"))
_NAME_KEYS = frozenset(("name", *FullName._fields))
_UNSAVED_PARTY_ID = 0  # of the empty record with which a new member is compared


def _change_field(change: MemberImportUpdate, key: str, before: Any, after: Any, *, is_ordered: bool) -> None:
    """Record a field's new value, or warn that a write-once field keeps its value."""
    if key == "joined_on" and not before:
        if is_ordered:
            return  # an existing member's order is a renewal
        stored = change.member.values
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
    change: MemberImportUpdate,
    today: date,
    *,
    with_roles: bool,
    keeps_name: bool = False,
    reaches_contacts: bool = True,
    recounted_on: date | None = None,
) -> None:
    """Add to ``change`` what an imported line changes on its member. An empty cell never erases a value.

    Args:
        with_roles: The file has contact roles; otherwise a line's roles apply only to new members.
        keeps_name: Keep the stored name, for a line whose name is only similar.
        reaches_contacts: Contacts have their own e-mail and phone columns; otherwise the line's may be theirs.
        recounted_on: The date of a new headcount that has none, instead of today.
    """
    stored = change.member.values
    values = drop_payer_details(draft.values, draft.payer_keys, stored) if draft.payer_keys else draft.values
    if not reaches_contacts and values.get("contacts"):
        values = move_details_to_contact(values, change)
    if not stored.get("email") and has_email_of_contact(values):
        values = {key: value for key, value in values.items() if key != "email"}

    _compare_plain_fields(change, draft, values, keeps_name=keeps_name)
    is_other_kind = draft.kind is not stored["kind"]
    if is_other_kind and draft.match_key != name_key(stored["name"]):
        change.warnings.append(
            _("An import cannot convert an organisation to a person, or the reverse. The record keeps its type.")
        )

    _compare_appended_fields(change, values)
    for measure in SizeMeasure:
        _compare_size(change, measure, values, recounted_on or today)
    if not draft.is_state_inferred:
        _compare_state(change, values, today)
    elif stored["state"] not in (None, values["state"], *ENDED) and not values.get("left_on"):
        change.warnings.append(_format_state_warning(stored["state"], values["state"]))
    _warn_ignored_state_dates(change, values)
    _compare_addresses(change, values)
    compare_contacts(change, list_contacts(values), with_roles)


def _compare_plain_fields(
    change: MemberImportUpdate, draft: MemberImportDraft, values: Mapping[str, Any], *, keeps_name: bool
) -> None:
    """Compare the fields of the record that an imported value simply replaces."""
    stored = change.member.values
    former_names = change.list_former_names(change.member.party_id)
    is_old_name = keeps_name or draft.match_key in map(name_key, former_names)
    is_other_kind = draft.kind is not stored["kind"]
    protected_keys = _protect_address(change, values)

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


def describe_new_member(draft: MemberImportDraft, today: date) -> list[Difference]:
    """List the values of a line for a new member, as differences from an empty record."""
    lifecycle = {key: value for key, value in draft.values.items() if key in _LIFECYCLE_KEYS}
    empty_member = ExistingMember(
        party_id=_UNSAVED_PARTY_ID,
        version=0,
        membership_version=0,
        values={"kind": draft.kind, "state": None, **lifecycle},
    )
    change = MemberImportUpdate(empty_member)
    compare_with_member(draft, change, today, with_roles=True)
    for key, value in lifecycle.items():
        change.set_value(key, None, value)

    for key in (*sorted(_WRITE_ONCE_KEYS), "former_names", "consents"):
        if draft.values.get(key) and key not in change.values:
            change.set_value(key, None, draft.values[key])
    return change.differences


def warn_about_ignored_history(
    change: MemberImportUpdate, values: Mapping[str, Any], stored_consents: Sequence[NewConsent]
) -> None:
    """Warn about the former names and consents that a known member lacks, since only new members get them."""
    names = (change.member.values["name"], *change.member.former_names)
    consents = list(map(format_consent, stored_consents)) if "consents" in values else []
    missing = {
        "former_names": [name for name in values.get("former_names", ()) if name not in names],
        "consents": [text for text in map(format_consent, values.get("consents", ())) if text not in consents],
    }
    for key, texts in missing.items():
        if texts:
            change.warnings.append(_format_ignored_value(key, ", ".join(texts)))


def _format_ignored_value(key: str, text: str) -> str:
    return _("{field}: “{value}” is not imported. Check the member’s record.", field=BY_KEY[key].label, value=text)


def _protect_address(change: MemberImportUpdate, values: Mapping[str, Any]) -> Sequence[str]:
    """Hold the change and return all address keys if one must be kept, since a half-updated address is wrong."""
    stored = change.member.values
    if change.is_outdated and _is_other_address(stored, values):
        return _ADDRESS_KEYS
    if not change.manual_edits.get(change.member.party_id):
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


def _is_other_address(stored: Mapping[str, Any], values: Mapping[str, Any]) -> bool:
    """Return whether a line contradicts a part of the stored address."""
    shared_keys = [key for key in _ADDRESS_KEYS if stored.get(key) and values.get(key)]
    return not all(is_equivalent_value(key, stored[key], values[key]) for key in shared_keys)


def _clear_old_address_parts(change: MemberImportUpdate) -> None:
    """Clear the building, locality or postcode that belonged to the previous address."""
    stored = change.member.values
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
    stored = dict(change.member.values.get("extra") or {})
    extra_edits = change.get_manual_edits(change.member.party_id, "extra")
    for title, after in imported.items():
        before = stored.get(title)
        label = get_extra_title(title)
        if before is not None and format_extra_value(before) == format_extra_value(after):
            continue

        # Of two papers, that of the later season counts, whichever was entered first.
        seasons_later = count_seasons_between(before, after)
        if seasons_later < 0 or (before is not None and change.keeps_stored_values and not seasons_later):
            continue

        # It gets a copy of the mail, and may be that of a parent who was left out since on purpose.
        if change.is_outdated and title == SECOND_EMAIL.name:
            change.warnings.append(
                _("{field}: “{value}” is not imported. Check the member’s record.", field=label, value=after)
            )
            continue

        edits = _select_title_edits(extra_edits, title)
        is_renewed = seasons_later > 0 and (edits is None or after not in edits.replaced)
        if not is_renewed and change.hold_for_manual_edit(edits, "extra", label, before, after):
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
    before = change.member.values.get("notes") or ""
    versions = list_field_versions(before, change.get_manual_edits(change.member.party_id, "notes"))
    seen_lines = {normalize(line) for text in versions for line in (text or "").splitlines()}

    new_lines = [line for line in imported.splitlines() if normalize(line) and normalize(line) not in seen_lines]
    if new_lines:
        lines = [before, *new_lines] if before else new_lines
        change.set_value("notes", before, "\n".join(lines), added=" · ".join(new_lines))


def _compare_domains(change: MemberImportUpdate, imported: Sequence[str]) -> None:
    tags = tuple(change.member.values.get("domains", ()))
    folded = {normalize(tag) for tag in tags}
    added = tuple(tag for tag in imported if normalize(tag) not in folded and not change.was_imported("domains", tag))
    if added:
        change.set_value("domains", tags, tags + added)


def _compare_size(change: MemberImportUpdate, measure: SizeMeasure, values: dict[str, Any], default_on: date) -> None:
    key = measure.value
    count = values.get(key)
    if count is None:
        return

    counted = change.member.sizes.get(measure, {})
    on = values.get(measure.date_key)
    before = counted.get(on) if on else change.member.values.get(key)
    if before == count:
        return

    # Kept under the column's name, these edits escape the rule of other fields: a typed count does not hold for ever.
    manual_edits = change.get_manual_edits(change.member.party_id, f"{key}.count")
    if manual_edits is not None:
        # For a count without a date, the member's earlier counts are replaced values too.
        older = [] if on else [counted[day] for day in sorted(counted)[:-1]]
        replaced = [*older, *manual_edits.replaced]
        manual_edits = ManualEdits(replaced, manual_edits.typed) if replaced else None
    if change.hold_for_manual_edit(manual_edits, key, BY_KEY[key].label, before, count):
        return

    change.set_value(key, before, count)
    if on and key in change.values:
        change.set_value(measure.date_key, None, on)
    change.values[measure.date_key] = on or max([default_on, *counted])


def _compare_state(change: MemberImportUpdate, values: dict[str, Any], today: date) -> None:
    after = values.get("state")
    before = change.member.values["state"]
    if after is None or after is before or change.was_imported("state", after):
        return
    if after not in TRANSITIONS[before]:
        change.warnings.append(_format_state_warning(before, after))
        return

    since = values.get("state_since") or values.get("left_on") or today
    latest = change.member.values.get("state_since")
    if before is State.WAITING and after is State.ACTIVE and not change.is_outdated:
        change.force_value("state", before, after)  # to have waited is no correction that a list must respect
    else:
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
        if day and "state" not in change.values and day != change.member.values.get(key):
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
        is_stored = f"{address.kind.value}.street" in change.member.values
        if is_stored and change.is_outdated:
            continue

        is_saved = change.member.party_id != _UNSAVED_PARTY_ID
        is_dropped = is_saved and address.is_empty and not is_stored
        for name in ADDRESS_FACTS:
            key = f"{address.kind.value}.{name}"
            after = getattr(address, name)
            before = change.member.values.get(key, "")
            if not after or normalize(after) == normalize(before) or change.was_imported(address.kind, name, after):
                continue
            if name == "country" and after == "FR" and before == "":
                continue

            if is_dropped:
                change.warnings.append(_format_ignored_value(key, after))
            else:
                change.set_value(key, before, after)
