"""Show the counts and totals of the member list, or the reason why it is empty."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.features.member_directory.member_filter_evaluation import ALL, CANDIDATES, FORMER, get_member_group
from secretariat.features.member_directory.rows import MemberRow
from secretariat.features.member_directory.ui import formatters_and_sort_keys
from secretariat.features.member_directory.ui.filters import build_state_predicate, count_states
from secretariat.features.members.rules import State
from secretariat.ui.actions import act
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.table_search import LARGE_TABLE_ROWS

if TYPE_CHECKING:
    from secretariat.features.member_directory.ui.page import MembersPage


def format_visible_member_count(rows: Sequence[MemberRow], visible_rows: Sequence[MemberRow]) -> str:
    """Format the number of visible members, followed by « of N » if it differs from the total."""
    is_counted = build_state_predicate(ALL)
    total = sum(1 for row in rows if is_counted(row))
    if len(visible_rows) == total:
        return _format_member_counts(visible_rows)
    return _(
        "{members} of {total}",
        members=_format_member_counts(visible_rows),
        total=locale_formatting.format_number(total),
    )


def _format_member_counts(rows: Sequence[MemberRow]) -> str:
    """Count members, candidates and prospects separately, as in « 184 adhérents et 4 candidats »."""
    candidates = sum(1 for row in rows if get_member_group(row) == CANDIDATES)
    prospects = sum(1 for row in rows if row.state is State.PROSPECT)
    members = len(rows) - candidates - prospects
    *first, last = filter(
        None,
        (
            formatters_and_sort_keys.format_member_count(members) if members or not rows else "",
            ngettext("{count} candidate", "{count} candidates", candidates) if candidates else "",
            ngettext("{count} prospect", "{count} prospects", prospects) if prospects else "",
        ),
    )
    return _("{members} and {candidates}", members=", ".join(first), candidates=last) if first else last


def _format_job_total(rows: Sequence[MemberRow]) -> str:
    return formatters_and_sort_keys.format_job_count(
        sum(row.headcount or 0 for row in rows if row.state in (State.ACTIVE, State.SUSPENDED))
    )


def format_print_summary(rows: Sequence[MemberRow]) -> tuple[str, ...]:
    """Return the subtitle lines of a printed list: the number of members and the jobs they represent."""
    return (f"{_format_member_counts(rows)} · {_format_job_total(rows)}",)


def format_member_totals(rows: Sequence[MemberRow], currency: str, *, with_dues: bool = True) -> tuple[str, ...]:
    """Return texts for the total jobs, dues called and amount owed of the rows."""
    parts = [_format_job_total(rows)]
    if with_dues:
        called = sum((row.called for row in rows), Decimal(0))
        owed = sum((row.balance for row in rows), Decimal(0))
        parts.append(_("{amount} called", amount=locale_formatting.format_money(called, currency)))
        if owed:
            message = N_("{amount} owed in all") if any(row.owes_other_years for row in rows) else N_("{amount} owed")
            parts.append(_(message, amount=locale_formatting.format_money(owed, currency)))
    return tuple(parts)


class MemberFooterController(QObject):
    """Keep the counts of the state chips and of the footer up to date."""

    def __init__(self, page: MembersPage) -> None:
        super().__init__(page)
        self.page = page
        self.saved_at = ""
        self._last_request_id = 0  # only the result of the latest count is shown

    def update_counts(self) -> None:
        """Recount the members for the chips and the footer, in the background for a long list."""
        page = self.page
        rows, visible_rows, matching_rows = (
            page.model.rows,
            page.view.shown_rows(),
            page.model.matching_rows(ignoring="state"),
        )
        currency, with_dues, is_compact = page.setting.currency, not page.editing.is_open, page.page_layout.is_compact
        saved_at = "" if is_compact else self.saved_at
        self._last_request_id += 1
        request_id = self._last_request_id

        def count(_progress: Progress | None = None) -> tuple[dict[str, int], tuple[str, ...]]:
            total_texts = () if is_compact else format_member_totals(visible_rows, currency, with_dues=with_dues)
            return count_states(matching_rows), (format_visible_member_count(rows, visible_rows), *total_texts)

        def show_counts(result: tuple[dict[str, int], tuple[str, ...]]) -> None:
            if request_id == self._last_request_id:
                page.toolbar.set_counts(result[0])
                page.footer.set_texts(*result[1], right=_("Saved at {time}", time=saved_at) if saved_at else "")

        if len(rows) > LARGE_TABLE_ROWS:
            act(page.context, count, on_done=show_counts, lane="files", owner=self)
        else:
            show_counts(count())

    def show_selection_count(self, count: int) -> None:
        """Show the number of selected members. From two on, the bulk bar replaces the counts."""
        page = self.page
        text = ngettext(
            "{count} member selected", "{count} members selected", count, shown=locale_formatting.format_number(count)
        )
        page.foot.set_selected(count, text)
        if count > 1:
            totals_text = " · ".join(format_member_totals(page.view.selected_rows(), page.setting.currency))
            page.bulk.count.setToolTip(totals_text)
            page.bulk.count.setAccessibleDescription(totals_text)

    def deselect(self) -> None:
        """Reduce the selection to the current row."""
        view = self.page.view
        row = view.currentIndex().row()
        view.clearSelection()
        if row >= 0:
            view.selectRow(row)
        view.setFocus()


def update_members_empty_state(page: MembersPage) -> None:
    """Explain why the member list is empty and offer actions to fill it."""
    if not page.model.rows and not page.filtering.is_archived:
        page.empty.set_texts(_("No members yet"), _("Import your members’ file, or add the first member by hand."))
        page.empty.set_actions(
            [
                button(_("Import a file…"), "primary", icon="upload", on=page.actions_.import_file),
                button(_("Add a member"), icon="plus", on=page.new_record),
            ]
        )
        return
    typed = page.toolbar.search.text().strip()
    state, filters_text = page.toolbar.chips.current(), page.filtering.format_active_filters()
    title = _("No member found for “{text}”", text=typed) if typed else _("No member here")
    former = sum(1 for row in page.model.matching_rows(ignoring="state") if get_member_group(row) == FORMER)
    if filters_text:
        text = filters_text
    elif former and state == ALL:
        text = ngettext("{count} former member matches.", "{count} former members match.", former)
    else:
        text = _("Check the spelling, or type less.")
    page.empty.set_texts(title, text)
    names = (name for row in page.model.filtered_rows() for name in (row.name, row.representative))
    page.empty.suggest_similar_names(typed, names, page.toolbar.search.setText)
    actions = [button(_("Remove the filters"), "primary" if not typed else "secondary", on=page.filtering.clear)]
    if former and state == ALL:
        actions.append(button(_("See the former members"), on=lambda: page.toolbar.chips.choose(FORMER)))
    if typed:
        actions.append(
            button(_("Create “{name}”", name=typed[:30]), icon="plus", on=lambda: page.editing.open_new(name=typed))
        )
    page.empty.set_actions(actions)
