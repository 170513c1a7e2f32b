"""Find a member's unsaved drafts and the actions that resume them."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from secretariat.core.i18n import _
from secretariat.features.members_tab.ui.draft_list import DraftAction
from secretariat.features.members_tab.ui.member_actions import MemberActions
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.tasks.ui.shared.task_list import open_task_editor


def list_member_drafts(
    page: BaseMembersPage, actions: MemberActions, edit_record: Callable[[], object]
) -> list[DraftAction]:
    """Return the displayed member's unsaved drafts as ``(label, callback that resumes it)``."""
    if page.member is None:
        return []

    detail = page.member.detail
    draft_names = page.context.drafts.names()

    drafts: dict[str, DraftAction] = {
        f"member:{detail.id}": (_("Draft: changes to the record"), edit_record),
        f"contact:new:{detail.id}": (_("Draft: new contact"), actions.add_contact),
        f"payment:{detail.id}": (_("Draft: payment"), actions.record_payment),
        f"state:{detail.id}": (_("Draft: status change"), lambda: actions.change_state(page.current_rows())),
        f"departure-correction:{detail.id}": (_("Draft: correction of the departure"), actions.correct_departure),
        f"readmission:{detail.id}": (_("Draft: readmission"), actions.readmit),
        f"task:new:{detail.id}": (_("Draft: task"), partial(open_task_editor, page, party=(detail.id, detail.name))),
        f"headcount:{detail.id}": (_("Draft: headcount"), actions.record_headcount),
    }
    for contact in detail.contacts:
        drafts[f"contact:{contact.id}"] = _("Draft: {name}", name=contact.name), partial(actions.edit_contact, contact)
    return [draft for name, draft in drafts.items() if name in draft_names]
