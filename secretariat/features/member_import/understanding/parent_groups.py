"""Read the column of a member list that names each company's group."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import _, for_document
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.rules.company_groups import GroupNameIndex, may_name_company, means_no_group
from secretariat.features.members.rules.members import PartyKind


def resolve_parent_groups(index: GroupNameIndex, drafts: Sequence[MemberImportDraft]) -> set[str]:
    """Replace each draft's group with the name that will be recorded, and return the names of the unknown groups.

    A text that names no company, such as « Bureau », moves to a custom field. That field has a title of its own, so
    that the preview does not show the text as a group of companies.
    """
    for draft in drafts:
        if draft.name:
            index.add_company(draft.name)

    unknown_names = set()
    for draft in drafts:
        text = draft.values.pop("parent", "")
        if means_no_group(text):
            continue

        if index.find(text) is None:
            if draft.kind is PartyKind.PERSON or not may_name_company(text):
                draft.values.setdefault(KEPT_AS_EXTRA, {})[for_document(_("Other group"))] = text
                continue
            unknown_names.add(index.get_or_create(text))

        # Lists often repeat the group's name on the line of its head.
        name = index.get_or_create(text)
        if name != index.find(draft.name):
            draft.values["parent"] = name
    return unknown_names
