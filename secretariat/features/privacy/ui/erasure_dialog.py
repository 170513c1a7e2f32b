"""Show what an erasure removes and keeps, and ask to confirm it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from PySide6.QtCore import QSize, Qt
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.progress import Progress
from secretariat.features.privacy.rows import DataSubjectRow, ErasurePlan, ErasureResult, RemainingCopies
from secretariat.features.privacy.rules.personal_traces import collect_strings
from secretariat.features.privacy.text import describe_erasure_plan
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import button, clear_layout, column, label, show_added_widgets, wrap_layout
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip

_MAX_LISTED_NAMES = 6


class ErasureDialog(ModalDialog):
    """Load and show the erasure plan, and anonymise the people on explicit confirmation."""

    def __init__(
        self, parent: QWidget, context: UiContext, people: Sequence[DataSubjectRow], then: Callable[[], Any]
    ) -> None:
        names = [person.name for person in people]
        if len(names) == 1:
            title = _("Anonymise {name}?", name=names[0])
            subtitle = ""
        else:
            title = _("Anonymise {count} people?", count=len(names))
            subtitle = _format_names(names)
        super().__init__(parent, title, subtitle, size=QSize(720, 560))

        self._context = context
        self._then = then
        self._ids = [person.id for person in people]
        self._contact_ids: Sequence[int] = ()
        self._is_erasing = False

        self.strip = ResultStrip("info", _("Looking through the file"))
        self.plan_panel = Panel("surface", margins=(0, 0, 8, 0), spacing=12)
        self.documents_box = QCheckBox(_("Remove these documents too"), self)
        self.documents_box.hide()
        self.firm_details_box = QCheckBox(_("These are personal: erase them too"), self)
        self.firm_details_box.hide()
        self.body.addWidget(self.strip)
        self.body.addWidget(ScrollColumn(self.plan_panel), 1)

        self.cancel = self.add_button(_("Close"), on=self.reject, is_default=True)
        self.erase = self.add_button(_("Erase permanently"), "danger", icon="trash", on=self._erase)
        self.erase.setEnabled(False)

        # Away from « Effacer définitivement », which a second click would otherwise reach.
        self.remove_contacts = button(_("Remove and anonymise…"), on=self._remove_contacts)
        self.body.insertWidget(1, self.remove_contacts, 0, Qt.AlignmentFlag.AlignLeft)
        self.remove_contacts.hide()

        self.cancel.setFocus()
        self._load_plan()

    def _remove_contacts(self) -> None:
        """Take the people off their organisations' records, which can be undone, then show what would be erased."""
        members = self._context.opened.members

        def remove(_progress: Progress) -> None:
            for contact_id in self._contact_ids:
                members.remove_contact(contact_id)

        self.cancel.setFocus()
        self.remove_contacts.hide()
        act(self._context, remove, on_done=lambda _result: self._load_plan(), on_refused=self._show_error, owner=self)

    def _load_plan(self) -> None:
        context = self._context
        app = context.opened

        def load_plan(progress: Progress) -> tuple[ErasurePlan, RemainingCopies]:
            return app.privacy.plan_erasure(self._ids, progress), app.backup_manager.find_remaining_copies()

        job = act(context, load_plan, on_done=self._show_plan, on_refused=self._show_error, lane="files", owner=self)
        self.rejected.connect(job.cancel)

    def _show_plan(self, result: tuple[ErasurePlan, RemainingCopies]) -> None:
        plan, copies = result
        clear_layout(self.plan_panel.content)
        self._contact_ids = plan.contact_ids
        self.remove_contacts.setVisible(bool(plan.contact_ids))
        self.erase.setVisible(not plan.obstacles)

        if plan.obstacles:
            self._show_obstacles(plan.obstacles)
        else:
            self._show_effects(plan, copies)
        show_added_widgets(self.plan_panel.layout())  # type: ignore[arg-type]

    def _show_obstacles(self, obstacles: Sequence[str]) -> None:
        self.strip.set_result("warn", _("Anonymising is not possible yet"))
        self.plan_panel.add(*(label(obstacle, wrap=True) for obstacle in obstacles), None)
        self.cancel.setText(_("Close"))

    def _show_effects(self, plan: ErasurePlan, copies: RemainingCopies) -> None:
        """Show the optional erasures with their check boxes, then what is erased and kept."""
        reminder = ""
        if len(self._ids) == 1:
            reminder = _("If you owe this person an answer, send it first. The address will be erased.")
        self.strip.set_result("warn", _("This cannot be undone."), reminder)

        if plan.firm_details:
            title = _("Contact details that stay on the organisation’s record")
            self.plan_panel.add(_build_section(title, plan.firm_details), self.firm_details_box)
            self.firm_details_box.show()
        if plan.documents:
            title = _("Kept documents that mention this name")
            self.plan_panel.add(_build_section(title, plan.documents), self.documents_box)
            self.documents_box.show()

        sections = [_build_section(title, sentences) for title, sentences in describe_erasure_plan(plan, copies)]
        self.plan_panel.add(*sections, None)
        self.erase.setEnabled(True)

    def _erase(self) -> None:
        context = self._context
        app = self._context.opened
        work = partial(
            app.anonymise,
            self._ids,
            with_documents=self.documents_box.isChecked(),
            with_firm_details=self.firm_details_box.isChecked(),
        )

        self.erase.setEnabled(False)
        job = act(
            context,
            lambda progress: work(progress=progress),
            on_done=self._on_erased,
            on_refused=self._show_error,
            title=_("Erasing"),
            owner=self,
        )
        self._is_erasing = True
        self.cancel.setEnabled(False)
        job.ended.connect(self._on_erasure_ended)

    def reject(self) -> None:
        """Close the dialog, except during erasure, which is cancelled from the progress bar."""
        if not self._is_erasing:
            super().reject()

    def _on_erasure_ended(self) -> None:
        self._is_erasing = False
        self.cancel.setEnabled(True)
        self.erase.setEnabled(True)

    def _show_error(self, error: UserError) -> None:
        self.strip.set_result("bad", str(error))

    def _on_erased(self, erased: ErasureResult) -> None:
        context = self._context
        # Unsaved drafts on this workstation may mention the people too.
        for name in context.drafts.names():
            texts = collect_strings(context.drafts.get(name))
            if any(erased.traces.find_matches(text) for text in texts):
                context.drafts.discard(name)

        self.accept()
        self._then()
        if not erased.is_wiped:
            _offer_wipe_retry(context)


def _format_names(names: Sequence[str]) -> str:
    if len(names) <= _MAX_LISTED_NAMES:
        return format_list(names)
    return ", ".join((*names[:_MAX_LISTED_NAMES], "…"))


def _offer_wipe_retry(context: UiContext) -> None:
    """Warn that the erased data left traces, and offer to wipe them again if this login may do so."""

    def report(is_done: bool) -> None:
        if is_done:
            context.notify(_("The traces of the erased data were removed"))
        else:
            _offer_wipe_retry(context)

    def retry() -> None:
        app = context.opened
        act(context, lambda _progress: app.privacy.wipe(), title=_("Erasing"), on_done=report)

    rights = context.opened.store.login_rights
    if rights is not None and not rights.is_owner:
        message = _(
            "The data are erased, but only the login “{owner}” can clean the server of their remains."
            " Ask its holder to run “secretariat privacy wipe”.",
            owner=rights.owner,
        )
        context.notify(message, kind="warning")
        return

    message = _("The data is erased, but traces remain in the file. Close the other windows in which it is open.")
    context.notify(message, kind="warning", action=_("Try again"), on_action=retry)


def _build_section(title: str, sentences: Sequence[str]) -> QWidget:
    return wrap_layout(
        column(label(title, "strong"), *(label(sentence, "muted", wrap=True) for sentence in sentences), spacing=3)
    )


def open_erasure_dialog(
    parent: QWidget, context: UiContext, people: Sequence[DataSubjectRow], then: Callable[[], Any] = lambda: None
) -> ErasureDialog:
    """Open the dialog that confirms anonymising these people; ``then`` runs after the erasure."""
    dialog = ErasureDialog(parent, context, people, then)
    dialog.open()
    return dialog
