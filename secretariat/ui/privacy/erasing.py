"""Before people are made anonymous: what goes, what stays and why. Nothing undoes it, so Entrée is the safe key."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.formats import enumeration
from secretariat.base.i18n import _, ngettext
from secretariat.base.progress import Progress
from secretariat.privacy.phrases import plan_parts
from secretariat.privacy.rows import Erased, ErasurePlan, PersonRow
from secretariat.privacy.rules.traces import texts_in
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.widgets.basics import boxed, column, label, show_added
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Panel, ScrollColumn

_NAMED, _DOCUMENTS = 6, 12


class ErasureDialog(SheetDialog):
    """Reads the plan, shows it, and erases on the one button that says so."""

    def __init__(
        self, parent: QWidget, context: UiContext, people: Sequence[PersonRow], then: Callable[[], Any]
    ) -> None:
        names = [each.name for each in people]
        title = (
            _("Make {name} anonymous?", name=names[0])
            if len(names) == 1
            else _("Make {count} people anonymous?", count=len(names))
        )
        some = enumeration(names) if len(names) <= _NAMED else ", ".join((*names[:_NAMED], "…"))
        super().__init__(parent, title, some if len(names) > 1 else "", size=QSize(720, 560))
        self._context, self._then, self._ids = context, then, [each.id for each in people]
        self.strip = ResultStrip("info", _("Looking through the file"))
        self.said = Panel("surface", margins=(0, 0, 8, 0), spacing=12)
        self.documents = QCheckBox(_("Remove these documents too"), self)
        self.documents.hide()
        self.body.addWidget(self.strip)
        self.body.addWidget(ScrollColumn(self.said), 1)
        self.cancel = self.add_button(_("Cancel"), on=self.reject, is_default=True)
        self.erase = self.add_button(_("Erase for good"), "danger", icon="trash", on=self._erase)
        self.erase.setEnabled(False)
        self.cancel.setFocus()
        app = context.opened

        def read(progress: Progress) -> tuple[ErasurePlan, list[date] | None]:
            return app.privacy.plan_erasure(self._ids, progress), app.copies.days()

        job = act(context, read, on_done=self._show, on_refused=self._refuse, lane="files", owner=self)
        self.rejected.connect(job.cancel)

    def _show(self, found: tuple[ErasurePlan, list[date] | None]) -> None:
        plan, backups = found
        if plan.obstacles:
            self.strip.set_result("warn", _("This cannot be done yet"))
            self.said.add(*(label(each, wrap=True) for each in plan.obstacles), None)
            self.erase.hide()
            self.cancel.setText(_("Close"))
        else:
            asked = _("If you owe an answer, write it first: the address will be gone.") if len(self._ids) == 1 else ""
            self.strip.set_result("warn", _("Nothing undoes this."), asked)
            *parts, outside = plan_parts(plan, backups)
            self.said.add(*(_part(*each) for each in parts))
            if plan.documents:
                more = len(plan.documents) - _DOCUMENTS
                others = [ngettext("{count} other", "{count} others", more)] if more > 0 else []
                title = _("Documents that stay, and bear the name")
                self.said.add(_part(title, [*plan.documents[:_DOCUMENTS], *others]), self.documents)
                self.documents.show()
            self.said.add(_part(*outside), None)
            self.erase.setEnabled(True)
        show_added(self.said.layout())  # type: ignore[arg-type]

    def _erase(self) -> None:
        context, app = self._context, self._context.opened
        work = partial(app.anonymise, self._ids, with_documents=self.documents.isChecked())
        self.erase.setEnabled(False)
        job = act(
            context,
            lambda progress: work(progress=progress),
            on_done=self._done,
            on_refused=self._refuse,
            title=_("Erasing"),
            owner=self,
        )
        self.cancel.setEnabled(False)
        job.ended.connect(self._ended)

    def reject(self) -> None:
        """While it erases, the bar of progress stops it."""
        if self.cancel.isEnabled():
            super().reject()

    def _ended(self) -> None:
        self.cancel.setEnabled(True)
        self.erase.setEnabled(True)

    def _refuse(self, refusal: Refusal) -> None:
        self.strip.set_result("bad", str(refusal))

    def _done(self, erased: Erased) -> None:
        context = self._context
        for name in context.drafts.names():  # what was typed on this computer, and never recorded
            if any(map(erased.traces.hits, texts_in(context.drafts.get(name)))):
                context.drafts.forget(name)
        self.accept()
        self._then()
        if not erased.is_wiped:
            _offer_wiping(context)


def _offer_wiping(context: UiContext) -> None:
    def again() -> None:
        app = context.opened
        act(
            context,
            lambda _progress: app.privacy.wipe(),
            title=_("Erasing"),
            on_done=lambda is_done: context.notify(_("The file was cleaned")) if is_done else _offer_wiping(context),
        )

    said = _("The data are erased, but the file could not be cleaned of their remains. Close it in other windows.")
    context.notify(said, kind="warning", action=_("Try again"), on_action=again)


def _part(title: str, sentences: Sequence[str]) -> QWidget:
    return boxed(column(label(title, "strong"), *(label(each, "muted", wrap=True) for each in sentences), spacing=3))


def open_erasure(
    parent: QWidget, context: UiContext, people: Sequence[PersonRow], then: Callable[[], Any] = lambda: None
) -> ErasureDialog:
    """Show the question over the window."""
    dialog = ErasureDialog(parent, context, people, then)
    dialog.open()
    return dialog
