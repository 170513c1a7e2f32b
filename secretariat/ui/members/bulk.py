"""Change the same things of many members: choose what, see what it would do, then do it in one step."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any, Self

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base.dates import Tense
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.directory.rows import MemberRow
from secretariat.members.commands import BulkChange
from secretariat.members.rows import BulkSummary
from secretariat.members.rules import CHANNEL_LABELS, STATE_LABELS, Channel, State
from secretariat.ui.act import act, send
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import fill
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.tags import TagsEdit

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage

_PAUSE_MS = 250
_NONE = "none"


class ManyDialog(SheetDialog):
    """Says below its form what the command would do to many members; only then can it be sent."""

    def __init__(self, page: MembersPage, rows: Sequence[MemberRow], title: str, subtitle: str, size: QSize) -> None:
        super().__init__(page, title, subtitle, size=size)
        self.page, self.ids = page, tuple(row.id for row in rows)
        self.summary = ResultStrip("neutral", "")
        self._command: Any = None

    def serve(self, form: Form, verb: str, foresee: Callable[[Any], Any], carry_out: Callable[[Any], Any]) -> None:
        """Offer what the form says: ``foresee`` tells what a command would do, ``carry_out`` does it."""
        self.form, self._foresee, self._carry_out = form, foresee, carry_out
        self.cancel = self.add_button(_("Cancel"), on=self.reject)
        self.record = self.add_button(verb, "primary", icon="check", on=self.submit)
        self.record.setEnabled(False)
        self._wait = pause(self, _PAUSE_MS, self.describe)
        form.changed.connect(lambda _key: self._wait.start())
        form.submitted.connect(self.submit)

    @abstractmethod
    def command(self) -> Any:
        """What is chosen, as a request. Raises ``Invalid``."""

    @abstractmethod
    def described(self, found: Any) -> None:
        """Say what the command would do; ``record`` it where that is something."""

    def describe(self) -> None:
        """Ask what the command would do, and say it."""
        self._wait.stop()
        self.record.setEnabled(False)
        for field in self.form.fields.values():
            field.set_state("")
        self._command = None
        try:
            self._command = command = self.command()
        except Invalid as invalid:
            self.say_incomplete(invalid)
            return
        act(
            self.page.context,
            lambda _progress: self._foresee(command),
            on_done=self.described,
            on_refused=self.show_refusal,
            owner=self,
        )

    def submit(self) -> None:
        """Do what is described."""
        if self._wait.isActive() or not self.record.isEnabled() or self._command is None:
            self.describe()
            return
        send(
            self.page.context,
            self.form,
            self._command,
            self._carry_out,
            on_done=lambda _count: self.accept(),
            on_refused=self.show_refusal,
            owner=self,
        )

    def say_incomplete(self, invalid: Invalid) -> None:
        """Say what is still to be chosen."""
        self.summary.set_result("neutral", str(invalid))

    def show_refusal(self, refusal: Refusal) -> None:
        """Say why it cannot be done."""
        self.record.setEnabled(False)
        self.summary.set_result("bad", str(refusal))


class BulkDialog(ManyDialog):
    """Only what is chosen changes; the summary below says to how many before anything is written."""

    def __init__(self, page: MembersPage, rows: Sequence[MemberRow], field: str) -> None:
        count = ngettext("{count} member", "{count} members", len(rows))
        super().__init__(
            page,
            rows,
            _("Change {members}", members=count),
            _("Only what you choose here changes; the rest stays."),
            QSize(680, 560),
        )
        members = page.app.members
        self.serve(self._build_form(), _("Change"), members.describe_bulk, members.bulk_change)
        holder = Panel("surface", margins=(0, 0, 8, 0))
        holder.add(self.form)
        fill(self.body, (ScrollColumn(holder), 1), self.summary)
        self._first = "add_domains" if field == "domains" else field
        self.summary.set_result("neutral", _("Choose at least one thing to change."))

    def _build_form(self) -> Form:
        setting = self.page.setting
        kept = (None, _("No change"))
        form = Form()
        categories = [kept, *((each.id, each.name) for each in setting.categories)]
        form.add("category_id", _("Category"), _combo(categories), 6)
        colleges = [kept, *((each.id, each.name) for each in setting.colleges), (_NONE, _("None"))]
        form.add("college_id", _("College"), _combo(colleges), 6)
        form.add(
            "channel", _("Written to by"), _combo([kept, *((each, _(CHANNEL_LABELS[each])) for each in Channel)]), 6
        )
        known = [each.name for each in setting.domains]
        form.add("add_domains", _("Domains to add"), TagsEdit(known=known, name=_("Domains to add")), 12)
        form.add("remove_domains", _("Domains to remove"), TagsEdit(known=known, name=_("Domains to remove")), 12)
        form.add("state", _("State"), _combo([kept, *((each, _(STATE_LABELS[each])) for each in State)]), 6)
        self._of_state = (  # asked for only once a state is chosen
            form.add("since", _("From"), DateEdit(Tense.EITHER, today=lambda: setting.today), 6),
            form.add("decided_by", _("Decided by"), QLineEdit(), 6),
            form.add("reason", _("Reason"), QLineEdit(), 6),
        )
        form.finish()
        form.set_values({"since": setting.today})
        for field in self._of_state:
            field.hide()
        return form

    def begin(self) -> Self:
        """Open on the field that was asked for."""
        self.keep_typed(self.page.context.drafts, f"bulk:{hash(self.ids)}", self.form)
        self.open()
        self.form.focus(self._first)
        self.describe()
        return self

    def command(self) -> BulkChange:
        given = {key: value for key, value in self.form.values().items() if value is not None}
        if given.get("college_id") == _NONE:
            given["college_id"] = None
        return BulkChange(party_ids=self.ids, **given)

    def describe(self) -> None:
        for field in self._of_state:
            field.setVisible(self.form.value("state") is not None)
        super().describe()

    def say_incomplete(self, invalid: Invalid) -> None:
        is_wrong = self.form.value("state") is not None
        for key, error in invalid.errors.items() if is_wrong else ():
            self.form.set_error(key, str(error))
        self.summary.set_result("bad" if is_wrong else "neutral", str(invalid))

    def described(self, summary: BulkSummary) -> None:
        lines = [
            _(
                "{label}: “{value}” – {count}, already so for {same}",
                label=line.label,
                value=line.value,
                count=ngettext("{count} member changes", "{count} members change", line.changed_count),
                same=line.same_count,
            )
            if line.same_count
            else _(
                "{label}: “{value}” – {count}",
                label=line.label,
                value=line.value,
                count=ngettext("{count} member changes", "{count} members change", line.changed_count),
            )
            for line in summary.lines
        ]
        if summary.refused:
            names = ", ".join(summary.refused[:5]) + ("…" if len(summary.refused) > 5 else "")
            lines.append(_("Cannot take this state: {names}. Deselect them first.", names=names))
            self.summary.set_result("bad", "\n".join(lines))
            return
        title = ngettext("{count} member will change", "{count} members will change", summary.changed_count)
        self.summary.set_result("info" if summary.changed_count else "neutral", title, "\n".join(lines))
        self.record.setText(ngettext("Change {count} member", "Change {count} members", summary.changed_count))
        self.record.setEnabled(bool(summary.changed_count))


def _combo(options: Sequence[tuple[Any, str]]) -> QWidget:
    return ComboField(options)
