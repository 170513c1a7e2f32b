"""What is recorded of a membership apart from its fields: another state, a return, a headcount with its date."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit

from secretariat.base.dates import Tense
from secretariat.base.formats import money
from secretariat.base.i18n import _
from secretariat.directory.rows import MemberRow
from secretariat.members.commands import ChangeState, Readmit, SetHeadcount
from secretariat.members.rules import ENDED, STATE_LABELS, next_states
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.members.controls import headcount_edit
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage

Then = Callable[[], Any] | None


def open_state(page: MembersPage, row: MemberRow, then: Then = None) -> FormDialog:
    """Move a member to another state: from when, which may be a day to come, decided by whom, why."""
    app, today = page.app, page.setting.today
    form = Form()
    possible = [(state, _(STATE_LABELS[state])) for state in next_states(row.kind, row.state)]
    membership = page.sheet.detail.membership if page.sheet is not None and page.sheet.detail.id == row.id else None
    if membership is not None and membership.coming is not None:
        possible.append((row.state, _("{state}: nothing changes any more", state=_(STATE_LABELS[row.state]))))
    states = ComboField([(None, _("To choose")), *possible])
    form.add("state", _("New state"), states, 6, required=True)
    form.add("since", _("From"), DateEdit(Tense.EITHER, today=lambda: today), 6, required=True)
    form.add(
        "decided_by",
        _("Decided by"),
        QLineEdit(),
        12,
        help=_("Needed to strike off or to exclude: the body that the statutes name."),
    )
    form.add("reason", _("Reason"), QLineEdit(), 12)
    owed = QCheckBox(_("Cancel the {amount} still owed", amount=money(row.balance, page.setting.currency)))
    form.add("cancels_dues", _("Dues"), owed, 12)

    def ask_dues() -> None:
        form.fields["cancels_dues"].setVisible(row.balance > 0 and states.value() in ENDED)

    states.currentIndexChanged.connect(lambda _at: ask_dues())
    dialog = FormDialog(
        page,
        form,
        title=_("Change the state of {name}", name=row.name),
        subtitle=_("Now: {state}", state=_(STATE_LABELS[row.state])),
        verb=_("Change state"),
        size=QSize(640, 440),
        make=lambda values: ChangeState(party_id=row.id, **values),
        send=app.members.change_state,
        then=then,
        draft_name=f"state:{row.id}",
    )
    dialog.begin({"since": today, "state": None})
    ask_dues()
    return dialog


def open_readmission(page: MembersPage, row: MemberRow, then: Then = None) -> FormDialog:
    """Open a new period for a member who left; the number stays."""
    app, setting = page.app, page.setting
    form = Form()
    form.add(
        "category_id",
        _("Category"),
        ComboField([(each.id, each.name) for each in setting.categories]),
        6,
        required=True,
    )
    form.add("college_id", _("College"), ComboField([(None, "—"), *((c.id, c.name) for c in setting.colleges)]), 6)
    form.add("joined_on", _("Joined on"), DateEdit(Tense.ENTRY, today=lambda: setting.today), 4, required=True)
    form.add("admitted_by", _("Admitted by"), QLineEdit(), 8)
    form.add("admitted_on", _("Admitted on"), DateEdit(Tense.ORIGIN, today=lambda: setting.today), 4)
    dialog = FormDialog(
        page,
        form,
        title=_("Readmit {name}", name=row.name),
        subtitle=_("The record and its number {number} are kept; a new period begins.", number=row.number),
        verb=_("Readmit"),
        size=QSize(640, 400),
        make=lambda values: Readmit(party_id=row.id, **values),
        send=app.members.readmit,
        then=then,
        draft_name=f"readmission:{row.id}",
    )
    dialog.begin({"category_id": row.category_id, "college_id": row.college_id, "joined_on": setting.today})
    return dialog


def open_headcount(page: MembersPage, row: MemberRow, then: Then = None) -> FormDialog:
    """Record how many jobs a member represents on a day; the earlier counts stay."""
    app, today = page.app, page.setting.today
    form = Form()
    form.add("count", _("Headcount"), headcount_edit(), 6, required=True)
    form.add("counted_on", _("Headcount on"), DateEdit(Tense.PAST, today=lambda: today), 6, required=True)
    known = "" if row.headcount is None else _("Known so far: {count}", count=row.headcount)
    dialog = FormDialog(
        page,
        form,
        title=_("Headcount of {name}", name=row.name),
        subtitle=known,
        verb=_("Save"),
        size=QSize(520, 260),
        make=lambda values: SetHeadcount(party_id=row.id, **values),
        send=app.members.set_headcount,
        then=then,
        draft_name=f"headcount:{row.id}",
    )
    dialog.begin({"counted_on": today})
    return dialog
