"""Edit the retention periods, list the people past theirs, and confirm an erasure."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QSize, Qt
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.features.privacy.commands import SaveRetentionYears
from secretariat.features.privacy.routes import PersonalDataRoute
from secretariat.features.privacy.rows import DataSubjectRow, ErasurePlan, ErasureResult
from secretariat.features.privacy.rules import DEFAULT_RETENTION_YEARS, RetentionCategory
from secretariat.features.privacy.rules.pii_matching_and_redaction import collect_strings
from secretariat.features.privacy.text import describe_erasure_plan
from secretariat.features.privacy.ui.section_base import PERSON_COLUMNS, PrivacySection, fill_remaining_height
from secretariat.hookspecs.people import EXTERNAL_PEOPLE
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.kit.settings_section import FormSection
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, clear_layout, column, label, show_added_widgets, wrap_layout
from secretariat.ui.widgets.count_and_money_fields import CountEdit
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel

if TYPE_CHECKING:
    from secretariat.application import Application

_MAX_LISTED_NAMES = 6


class ErasureDialog(ModalDialog):
    """Load and show the erasure plan, and anonymise the people on explicit confirmation."""

    def __init__(
        self, parent: QWidget, context: UiContext, people: Sequence[DataSubjectRow], then: Callable[[], Any]
    ) -> None:
        names = [person.name for person in people]
        title = (
            _("Anonymise {name}?", name=names[0])
            if len(names) == 1
            else _("Anonymise {count} people?", count=len(names))
        )
        name_list = (
            format_list(names) if len(names) <= _MAX_LISTED_NAMES else ", ".join((*names[:_MAX_LISTED_NAMES], "…"))
        )
        super().__init__(parent, title, name_list if len(names) > 1 else "", size=QSize(720, 560))
        self._context = context
        self._then = then
        self._ids = [person.id for person in people]
        self.strip = ResultStrip("info", _("Looking through the file"))
        self.plan_panel = Panel("surface", margins=(0, 0, 8, 0), spacing=12)
        self.documents = QCheckBox(_("Remove these documents too"), self)
        self.documents.hide()
        self.firm_details = QCheckBox(_("These are personal: erase them too"), self)
        self.firm_details.hide()
        self.body.addWidget(self.strip)
        self.body.addWidget(ScrollColumn(self.plan_panel), 1)
        self.cancel = self.add_button(_("Cancel"), on=self.reject, is_default=True)
        self.erase = self.add_button(_("Erase permanently"), "danger", icon="trash", on=self._erase)
        self.erase.setEnabled(False)
        # Away from « Effacer définitivement », which a second click would otherwise reach.
        self.remove_contacts = button(_("Remove and anonymise…"), on=self._remove_contacts)
        self.body.insertWidget(1, self.remove_contacts, 0, Qt.AlignmentFlag.AlignLeft)
        self.remove_contacts.hide()
        self._contact_ids: Sequence[int] = ()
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

        def load_plan(progress: Progress) -> tuple[ErasurePlan, list[date]]:
            return app.privacy.plan_erasure(self._ids, progress), app.backup_manager.backup_dates()

        job = act(context, load_plan, on_done=self._show_plan, on_refused=self._show_error, lane="files", owner=self)
        self.rejected.connect(job.cancel)

    def _show_plan(self, result: tuple[ErasurePlan, list[date]]) -> None:
        plan, backups = result
        clear_layout(self.plan_panel.content)
        self._contact_ids = plan.contact_ids
        self.remove_contacts.setVisible(bool(plan.contact_ids))
        self.erase.setVisible(not plan.obstacles)
        if plan.obstacles:
            self.strip.set_result("warn", _("Anonymising is not possible yet"))
            self.plan_panel.add(*(label(obstacle, wrap=True) for obstacle in plan.obstacles), None)
            self.cancel.setText(_("Close"))
        else:
            reminder = (
                _("If you owe this person an answer, send it first. The address will be erased.")
                if len(self._ids) == 1
                else ""
            )
            self.strip.set_result("warn", _("This cannot be undone."), reminder)
            parts = describe_erasure_plan(plan, backups, is_server=self._context.opened.store.is_server)
            if plan.firm_details:
                title = _("Contact details that stay on the organisation’s record")
                self.plan_panel.add(_build_section(title, list(plan.firm_details)), self.firm_details)
                self.firm_details.show()
            if plan.documents:
                title = _("Kept documents that mention this name")
                self.plan_panel.add(_build_section(title, plan.documents), self.documents)
                self.documents.show()
            self.plan_panel.add(*(_build_section(*section) for section in parts), None)
            self.erase.setEnabled(True)
        show_added_widgets(self.plan_panel.layout())  # type: ignore[arg-type]

    def _erase(self) -> None:
        context = self._context
        app = self._context.opened
        work = partial(
            app.anonymise,
            self._ids,
            with_documents=self.documents.isChecked(),
            with_firm_details=self.firm_details.isChecked(),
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
        self.cancel.setEnabled(False)
        job.ended.connect(self._enable_buttons)

    def reject(self) -> None:
        """Close the dialog, except during erasure, which is cancelled from the progress bar."""
        if self.cancel.isEnabled():
            super().reject()

    def _enable_buttons(self) -> None:
        self.cancel.setEnabled(True)
        self.erase.setEnabled(True)

    def _show_error(self, error: UserError) -> None:
        self.strip.set_result("bad", str(error))

    def _on_erased(self, erased: ErasureResult) -> None:
        context = self._context
        # unsaved drafts on this workstation may mention the people too
        for name in context.drafts.names():
            if any(map(erased.traces.find_matches, collect_strings(context.drafts.get(name)))):
                context.drafts.discard(name)
        self.accept()
        self._then()
        if not erased.is_wiped:
            _offer_wipe_retry(context)


def _offer_wipe_retry(context: UiContext) -> None:
    def retry() -> None:
        app = context.opened
        act(
            context,
            lambda _progress: app.privacy.wipe(),
            title=_("Erasing"),
            on_done=lambda is_done: (
                context.notify(_("The traces of the erased data were removed"))
                if is_done
                else _offer_wipe_retry(context)
            ),
        )

    if (rights := context.opened.store.login_rights) is not None and not rights.is_owner:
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


_EXPIRED = "over"
_UPCOMING = "next"


class ExpiredRetentionSection(PrivacySection):
    """Propose expired people, already ticked, for erasure; nothing is erased automatically."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("Yearly review"),
            _(
                "The law limits how long personal data may be kept. Untick the people to keep. You will see the "
                "details before confirming."
            ),
        )
        self._rows: tuple[DataSubjectRow, ...] = ()
        self._toggled_ids: set[int] = set()  # expired people who were unticked, and others who were ticked
        self.list_selector = SegmentedControl(
            [(_EXPIRED, _("Period ended")), (_UPCOMING, _("To come"))], name=_("People to show")
        )
        self.list_selector.chosen.connect(lambda _key: self._show_people(self._rows))
        self.head.addWidget(self.list_selector)
        self.model = RowTableModel((checkbox_column(self._is_ticked), *PERSON_COLUMNS))
        self.view = CheckableTableView(self.model, self._is_ticked, row_height=46, lead=12, name=_("Yearly review"))
        fill_remaining_height(self.view)
        self.view.activated_row.connect(lambda row: context.go_to(PersonalDataRoute(row.id)))
        self.view.ticked.connect(self._tick)
        self.empty = label("", "small", wrap=True)
        self.empty.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.body.add((self.view, 1), (self.empty, 1))
        self.count = label("", "muted")
        self.extend_button = button(_("Keep one more year"), on=self._extend_retention)
        self.erase = button(_("Anonymise…"), "primary", on=self._erase)
        self.foot = self.add_footer(self.count, None, self.extend_button, self.erase)
        self.empty.hide()
        self.foot.hide()

    def load(self) -> None:
        self.run_query(lambda app: app.privacy.expired_people(date.max), self._show_people)

    def take_focus(self) -> None:
        self.view.setFocus(Qt.FocusReason.OtherFocusReason)

    def _show_people(self, rows: tuple[DataSubjectRow, ...]) -> None:
        self._rows = rows
        today = self.context.today()
        is_over = self.list_selector.current() == _EXPIRED
        visible_rows = [person for person in rows if person.until is not None and (person.until < today) == is_over]
        self.model.replace(visible_rows)
        empty_text = _("No retention period has ended.") if is_over else _("No retention period has started.")
        self.empty.setText(empty_text)
        self.empty.setVisible(not visible_rows)
        self.view.setVisible(bool(visible_rows))
        self.foot.setVisible(bool(visible_rows))
        if visible_rows and self.view.current_row() is None:
            self.view.select_id(visible_rows[0].id)
        self.extend_button.setVisible(is_over)
        self._update_count()

    def _is_ticked(self, row: DataSubjectRow) -> bool:
        return (self.list_selector.current() == _EXPIRED) != (row.id in self._toggled_ids)

    def _tick(self, rows: Sequence[DataSubjectRow], is_ticked: bool) -> None:
        self._toggled_ids ^= {person.id for person in rows if self._is_ticked(person) != is_ticked}
        self._update_count()

    def _update_count(self) -> None:
        self.strip.hide()
        ticked = sum(map(self._is_ticked, self.model.rows))
        count = len(self.model.rows)
        self.count.setText(ngettext("{count} ticked of {total}", "{count} ticked of {total}", ticked, total=count))

    def _get_ticked_or_warn(self) -> tuple[DataSubjectRow, ...]:
        if not (rows := tuple(filter(self._is_ticked, self.model.rows))):
            self.show_hint(_("Tick at least one person in the list."))
        return rows

    @needs(Permission.SECRETARIAT)
    def _extend_retention(self) -> None:
        if ids := [person.id for person in self._get_ticked_or_warn()]:
            self.run_change(lambda app: app.privacy.extend_retention(ids))

    @needs(Permission.SECRETARIAT)
    def _erase(self) -> None:
        if rows := self._get_ticked_or_warn():
            open_erasure_dialog(self, self.context, rows)


class RetentionPeriodsSection(FormSection):
    """Show a number of years per retention category, with the default below it."""

    permission = Permission.SECRETARIAT

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("Retention periods"),
            _(
                "These periods, in years, start from the person’s last activity (departure, payment, event or call). "
                "Nothing is erased automatically. When the period ends, the person appears under “Yearly review”."
            ),
        )
        self._years: Mapping[RetentionCategory, int] = {}
        self._categories = [
            category
            for category in DEFAULT_RETENTION_YEARS
            if (category is not RetentionCategory.OUTSIDER or EXTERNAL_PEOPLE.enabled(context.features))
            and (category is not RetentionCategory.PROSPECT or context.member_kind.has_organisations)
        ]
        for category in self._categories:
            years = DEFAULT_RETENTION_YEARS[category]
            self.form.add(
                category.value,
                _(category.label),
                CountEdit(N_("Type a number of years."), max_digits=2),
                6,
                required=True,
                help=_("Usually {count}", count=years),
            )
        self.form.add_section(_("Documents that the law requires you to keep"))
        legal_notice = _(
            "Accounting records are kept for ten years. Minutes, meeting records and the names of board members are "
            "kept for as long as the association exists. Anonymising does not change them."
        )
        self.form.add_widget(label(legal_notice, "muted", wrap=True))
        self.form.finish()

    def load(self) -> None:
        self.run_query(lambda app: app.privacy.retention_years(), self._show_years)

    def activate(self) -> None:
        self.take_focus()

    def _show_years(self, years: Mapping[RetentionCategory, int]) -> None:
        self._years = years
        self.fill({str(category): years[category] for category in self._categories})

    def build_command(self, values: dict[str, Any]) -> SaveRetentionYears:
        """Build the command that saves each category's retention period in years."""
        return SaveRetentionYears(
            years={RetentionCategory(key): years for key, years in values.items()}, over=self._years
        )

    def execute_command(self, app: Application, command: SaveRetentionYears) -> None:
        app.privacy.save_retention_years(command)
