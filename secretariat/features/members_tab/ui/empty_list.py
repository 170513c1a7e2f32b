"""Fill the panel that replaces an empty member list."""

from __future__ import annotations

from collections.abc import Callable

from secretariat.core.i18n import _, ngettext
from secretariat.core.roles import Permission
from secretariat.features.members_tab.member_filter_fields import ALL, FORMER, get_member_group
from secretariat.features.members_tab.ui.editor_controller import MemberEditorController
from secretariat.features.members_tab.ui.filter_controller import MemberFilterController
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.empty_state import EmptyState

_MAX_SUGGESTED_NAME_LENGTH = 30


def update_members_empty_state(
    page: BaseMembersPage,
    empty: EmptyState,
    filtering: MemberFilterController,
    editing: MemberEditorController,
    *,
    on_import: Callable[[], object],
    on_add: Callable[[], object],
) -> None:
    """Explain why the member list is empty and offer actions to fill it."""
    if not page.model.rows and not filtering.is_archived and page.year is None:
        empty.set_texts(_("No members yet"), _("Import your member list, or add the first member by hand."))
        empty.set_actions(
            [
                button(_("Import a file…"), "primary", icon="upload", on=on_import),
                button(_("Add a member"), icon="plus", on=on_add),
            ]
        )
    else:
        _explain_no_match(page, empty, filtering, editing)


def _explain_no_match(
    page: BaseMembersPage, empty: EmptyState, filtering: MemberFilterController, editing: MemberEditorController
) -> None:
    """Say that no member matches the search and the filters, and offer ways to widen them."""
    typed = page.toolbar.search.text().strip()
    filters_text = filtering.format_active_filters()
    former_count = sum(1 for row in page.model.matching_rows(ignoring="state") if get_member_group(row) == FORMER)
    hides_former_members = former_count > 0 and page.toolbar.chips.current() == ALL

    title = _("No member found for “{text}”", text=typed) if typed else _("No members in this list")
    if filters_text:
        text = filters_text
    elif hides_former_members:
        text = ngettext("{count} former member matches.", "{count} former members match.", former_count)
    else:
        text = _("Check the spelling, or type less.")
    empty.set_texts(title, text)

    names = (name for row in page.model.filtered_rows() for name in (row.name, row.representative))
    empty.suggest_similar_names(typed, names, page.toolbar.search.setText)

    renewals = page.toolbar.with_renewals
    if not renewals.isHidden() and not renewals.isChecked():
        actions = [button(_("See the members to renew"), "primary", on=renewals.click)]
    else:
        actions = [button(_("Remove the filters"), "secondary" if typed else "primary", on=filtering.clear)]
    if hides_former_members:
        actions.append(button(_("See the former members"), on=lambda: page.toolbar.chips.choose(FORMER)))
    if typed:
        actions.append(
            button(
                _("Create “{name}”", name=typed[:_MAX_SUGGESTED_NAME_LENGTH]),
                icon="plus",
                on=lambda: editing.open_new(name=typed),
                needs=Permission.COMMON,
            )
        )
    empty.set_actions(actions)
