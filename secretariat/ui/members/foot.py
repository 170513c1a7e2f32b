"""What the members’ list says of itself: how many it shows and what they add up to, or why it shows nobody."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject

from secretariat.base import formats
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.progress import Progress
from secretariat.directory.criteria import ALL, CANDIDATES, FORMER, state_of
from secretariat.directory.rows import MemberRow
from secretariat.members.rules import State
from secretariat.ui.act import act
from secretariat.ui.members import words
from secretariat.ui.members.filters import count_states, keeps_state
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.rows_search import LARGE

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage


def count_text(rows: Sequence[MemberRow], shown: Sequence[MemberRow]) -> str:
    """Everybody, or so many of them."""
    is_counted = keeps_state(ALL)
    everybody = sum(1 for row in rows if is_counted(row))
    if len(shown) == everybody:
        return _people(shown)
    return _("{members} of {total}", members=_people(shown), total=formats.number(everybody))


def _people(rows: Sequence[MemberRow]) -> str:
    """« 184 adhérents et 4 candidats »: who only asked to join is no member, and a prospect no candidate."""
    candidates = sum(1 for row in rows if state_of(row) == CANDIDATES)
    prospects = sum(1 for row in rows if row.state is State.PROSPECT)
    members = len(rows) - candidates - prospects
    *first, last = filter(
        None,
        (
            words.members_text(members) if members or not rows else "",
            ngettext("{count} candidate", "{count} candidates", candidates) if candidates else "",
            ngettext("{count} prospect", "{count} prospects", prospects) if prospects else "",
        ),
    )
    return _("{members} and {candidates}", members=", ".join(first), candidates=last) if first else last


def _jobs(rows: Sequence[MemberRow]) -> str:
    return words.jobs_text(sum(row.headcount or 0 for row in rows if row.state in (State.ACTIVE, State.SUSPENDED)))


def counted(rows: Sequence[MemberRow]) -> tuple[str, ...]:
    """How many members, and the jobs they represent, under the title of a printed list, as its foot says."""
    return (f"{_people(rows)} · {_jobs(rows)}",)


def totals(rows: Sequence[MemberRow], code: str, *, with_dues: bool = True) -> tuple[str, ...]:
    """Jobs, dues called and what is still owed of some rows, in the currency ``code``."""
    parts = [_jobs(rows)]
    if with_dues:
        called = sum((row.called for row in rows), Decimal(0))
        owed = sum((row.balance for row in rows), Decimal(0))
        parts.append(_("{amount} called", amount=formats.money(called, code)))
        if owed:
            said = N_("{amount} owed in all") if any(row.owes_other_years for row in rows) else N_("{amount} owed")
            parts.append(_(said, amount=formats.money(owed, code)))
    return tuple(parts)


class Foot(QObject):
    """Says the counts of the chips and of the foot."""

    def __init__(self, page: MembersPage) -> None:
        super().__init__(page)
        self.page = page
        self.saved_at = ""
        self._asked = 0  # how often it was counted: only the last count is said

    def say_counts(self) -> None:
        """Count what is shown again; a long list is counted away from the window."""
        page = self.page
        rows, shown, found = page.model.rows, page.view.shown_rows(), page.model.found_rows(ignoring="state")
        code, with_dues, is_brief = page.setting.currency, not page.editing.is_open, page.arrangement.is_brief
        saved_at = "" if is_brief else self.saved_at
        self._asked += 1
        asked = self._asked

        def count(_progress: Progress | None = None) -> tuple[dict[str, int], tuple[str, ...]]:
            added_up = () if is_brief else totals(shown, code, with_dues=with_dues)
            return count_states(found), (count_text(rows, shown), *added_up)

        def say(counted: tuple[dict[str, int], tuple[str, ...]]) -> None:
            if asked == self._asked:
                page.toolbar.set_counts(counted[0])
                page.footer.say(*counted[1], right=_("Saved at {time}", time=saved_at) if saved_at else "")

        if len(rows) > LARGE:
            act(page.context, count, on_done=say, lane="files", owner=self)
        else:
            say(count())

    def select(self, count: int) -> None:
        """So many rows are selected: from two on the bulk bar takes the place of the counts."""
        page = self.page
        text = ngettext("{count} member selected", "{count} members selected", count, shown=formats.number(count))
        page.foot.set_selected(count, text)
        if count > 1:
            added_up = " · ".join(totals(page.view.selected_rows(), page.setting.currency))
            page.bulk.count.setToolTip(added_up)
            page.bulk.count.setAccessibleDescription(added_up)

    def deselect(self) -> None:
        """Leave the selection; the current row stays."""
        view = self.page.view
        row = view.currentIndex().row()
        view.clearSelection()
        if row >= 0:
            view.selectRow(row)
        view.setFocus()


def say_empty(page: MembersPage) -> None:
    """Say why the list is empty, and offer what can be done about it."""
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
    state, in_force = page.toolbar.chips.current(), page.filtering.in_force()
    title = _("No member found for “{text}”", text=typed) if typed else _("No member here")
    former = sum(1 for row in page.model.found_rows(ignoring="state") if state_of(row) == FORMER)
    if in_force:
        text = in_force
    elif former and state == ALL:
        text = ngettext("{count} former member matches.", "{count} former members match.", former)
    else:
        text = _("Check the spelling, or type less.")
    page.empty.set_texts(title, text)
    names = (name for row in page.model.kept_rows() for name in (row.name, row.representative))
    page.empty.offer_near(typed, names, page.toolbar.search.setText)
    actions = [button(_("Remove the filters"), "primary" if not typed else "secondary", on=page.filtering.clear)]
    if former and state == ALL:
        actions.append(button(_("See the former members"), on=lambda: page.toolbar.chips.choose(FORMER)))
    if typed:
        actions.append(
            button(_("Create “{name}”", name=typed[:30]), icon="plus", on=lambda: page.editing.open_new(name=typed))
        )
    page.empty.set_actions(actions)
