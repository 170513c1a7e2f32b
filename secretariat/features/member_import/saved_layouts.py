"""Save the user's choices for a file's layout, and apply them to the next file that has it."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.importer import MemberImporter
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.mapping_overrides import (
    apply_saved_choices,
    compute_layout_signature,
)
from secretariat.features.member_import.rate_matching import ACTIVITY_NAMES_KEY, RATE_NAMES_KEY
from secretariat.features.member_import.understanding.earlier_choices import MERGED_LINES_KEY, UNDECIDED_LINES_KEY
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.models import ImportMapping
from secretariat.features.members.queries.imported_hashes import IMPORTED_HASHES_KEY
from secretariat.features.members.queries.unlisted_members import LISTED_IDS_KEY

_MAX_SAVED_DIGESTS = 60  # files per layout that are recognized when imported again


def apply_saved_layout(
    detected: MemberColumnMapping, saved: dict[str, Any], custom_titles: Collection[str], *, was_imported: bool
) -> MemberColumnMapping:
    """Return a detected mapping changed by the choices that ``save_layout`` stored at the last import."""
    keys = apply_saved_choices(saved["keys"], saved.get("told", saved["keys"]), detected)
    custom_columns = {int(index): name for index, name in saved.get("own", {}).items() if name in custom_titles}

    saved_roles = {int(index): ColumnRole(role) for index, role in saved.get("roles", {}).items()}
    if "kind" not in saved and detected.kind is ListKind.PAYMENTS and not was_imported:
        # Version 2.0 took the « Montant » of a list of payments for the amount due, without asking.
        saved_roles = {index: role for index, role in saved_roles.items() if role is not ColumnRole.AMOUNT_DUE}
    # A first instalment was all that had been paid only as long as the next one's column was empty.
    for index in saved.get("detected_payments", ()):
        if saved_roles.get(index) is ColumnRole.PAYMENT and detected.roles.get(index) is ColumnRole.INSTALMENT:
            del saved_roles[index]
    declined = {*saved.get("declined_roles", ()), *custom_columns}
    roles = {
        index: role
        for index, role in {**detected.roles, **saved_roles}.items()
        if keys[index] == KEPT_AS_EXTRA and index not in declined
    }

    # Only the columns on which the user has not decided are asked about again.
    undecided = {index for index, key in enumerate(keys) if key == KEPT_AS_EXTRA} - {*saved_roles, *declined}
    kind = ListKind(saved["kind"]) if saved.get("kind") else None
    return MemberColumnMapping(
        keys=keys,
        is_remembered=keys != detected.keys or custom_columns != detected.custom_columns or roles != detected.roles,
        records_dues=saved.get("records_dues"),
        custom_columns=custom_columns,
        roles=roles,
        figures=detected.figures,
        asked=detected.asked & undecided,
        kind=detected.kind,
        # The same titles may head contact details one day, and a season's enrolments the next.
        chosen_kind=kind if was_imported or kind is ListKind.PAYMENTS else None,
        activity_candidates={
            index: roles[index] for index in undecided & roles.keys() & detected.activity_candidates.keys()
        },
    )


def apply_saved_charters(
    mapping: MemberColumnMapping, detected: MemberColumnMapping, saved: dict[str, Any], titles: Collection[str]
) -> MemberColumnMapping:
    """Return a mapping with its columns of signatures. Each keeps the charter of the last import, if it exists."""
    declined = {*saved.get("declined_charters", ()), *mapping.custom_columns}
    columns = {index: title for index, title in detected.charter_columns.items() if index not in declined}
    columns |= {int(index): title for index, title in saved.get("charters", {}).items() if title in titles}

    for position, title in columns.items():
        mapping = mapping.with_charter(position, title)
    return mapping


def save_layout(unit: WriteUnit, command: ImportMembers, importer: MemberImporter) -> None:
    """Save the mapping, file digest, user's matches and value hashes for the next file of the same layout."""
    source = command.source
    detected = source.detect_mapping()
    signature = compute_layout_signature(source.table, detected)
    row = unit.session.query(ImportMapping).filter_by(signature=signature).first()
    saved = row.fields if row else {}

    mapping = command.mapping
    undecided = saved.get(UNDECIDED_LINES_KEY, {}) | {source.digest: importer.matched.list_undecided_lines()}
    listed = saved.get(LISTED_IDS_KEY, {})
    year = str(importer.season_year)
    fields: dict[str, Any] = {
        "keys": list(mapping.keys),
        "told": list(detected.keys),  # what was detected, to tell the user's changes from it
        "records_dues": mapping.records_dues,
        "own": {str(index): title for index, title in mapping.custom_columns.items()},  # the columns of custom fields
        "roles": {str(index): str(role) for index, role in mapping.roles.items() if index not in mapping.asked},
        "detected_payments": [index for index, role in detected.roles.items() if role is ColumnRole.PAYMENT],
        "kind": mapping.chosen_kind,
        "declined_roles": sorted({*detected.roles, *detected.asked} - {*mapping.roles, *mapping.asked}),
        "charters": {str(index): title for index, title in mapping.charter_columns.items()},
        "declined_charters": sorted(detected.charter_columns.keys() - mapping.charter_columns.keys()),
        RATE_NAMES_KEY: saved.get(RATE_NAMES_KEY, {}) | importer.prices.rates.list_choices(),
        ACTIVITY_NAMES_KEY: saved.get(ACTIVITY_NAMES_KEY, {}) | importer.prices.activities.list_choices(),
        MERGED_LINES_KEY: saved.get(MERGED_LINES_KEY, {}) | importer.chosen_party_ids,
        IMPORTED_HASHES_KEY: saved.get(IMPORTED_HASHES_KEY, {}) | importer.imported_hashes,
        LISTED_IDS_KEY: listed | {year: sorted({*listed.get(year, ()), *importer.party_ids})},
        UNDECIDED_LINES_KEY: {digest: keys for digest, keys in undecided.items() if keys},
        "digests": [row.source_digest, *saved.get("digests", ())][:_MAX_SAVED_DIGESTS] if row else [],
    }

    digest = (
        "" if importer.parsed.deciding.has_held_lines else source.digest
    )  # the file will come again, with the answers
    if row is None:
        unit.add(ImportMapping(signature=signature, fields=fields, source_digest=digest))
    else:
        row.fields = fields
        row.source_digest = digest
