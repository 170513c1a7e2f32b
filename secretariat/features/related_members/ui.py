"""Show the relations between an assembly's voters, and edit the thresholds."""

from __future__ import annotations

from dataclasses import asdict

from PySide6.QtCore import QSize, Qt
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, for_document
from secretariat.core.roles import Permission
from secretariat.features.related_members import text as related_members_text
from secretariat.features.related_members.commands import SetRelatedMembersLimits
from secretariat.features.related_members.rows import FindingsChapter, RelatedVotersReport
from secretariat.features.related_members.service import RelatedMembersService
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import (
    Pill,
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
    with_accessible_name,
)
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit


class RelatedVotersDialog(ModalDialog):
    """Show the relations between voters, updated as proxies and arrivals are recorded."""

    help_page = "adherents-lies"

    def __init__(self, page: Page, meeting_id: int) -> None:
        super().__init__(
            page,
            related_members_text.get_report_title(),
            related_members_text.get_report_disclaimer(),
            size=QSize(860, 660),
        )
        self._page = page
        self._meeting_id = meeting_id
        self.findings: RelatedVotersReport | None = None

        self.basis = label("", "medium", wrap=True)
        self._chapters = column(spacing=10)
        content = Panel("surface", margins=(0, 0, 8, 0), spacing=10)
        content.add(self.basis, self._chapters, None)
        self.scrolled = with_accessible_name(ScrollColumn(content), related_members_text.get_report_title())
        self.scrolled.setFocusPolicy(Qt.FocusPolicy.StrongFocus)  # so that the arrow keys scroll it
        self.body.addWidget(self.scrolled, 1)

        self.limits_button = self.add_button(_("Change the thresholds…"), "quiet", on=self.edit_limits)
        self.print_button = self.add_form_buttons(_("Print…"), icon="printer", on=self.print_page, is_default=True)

        self._live = LiveQuery(self, page.context)
        self._live.set_query(
            lambda app: app.service(RelatedMembersService).findings(meeting_id), self._show, on_refused=self._on_error
        )

    def _on_error(self, error: UserError) -> None:
        self._page.context.notify(str(error), kind="refused")
        self.reject()

    def _show(self, findings: RelatedVotersReport) -> None:
        self.findings = findings
        self.basis.setText(related_members_text.format_report_basis(findings))
        clear_layout(self._chapters)
        for chapter in related_members_text.build_report_chapters(findings):
            self._chapters.addWidget(_build_chapter_card(chapter))
        show_added_widgets(self._chapters)

    def print_page(self) -> None:
        """Open a print preview of the report on related voters, and close the dialog."""
        service = self._page.context.opened.service(RelatedMembersService)
        meeting_id = self._meeting_id
        title = related_members_text.get_report_title()
        preview_print(
            self._page.context,
            self._page,
            lambda target, _progress: service.print_findings(target, meeting_id),
            title=title,
            file_name=for_document(_("Confidential - {title}.pdf", title=title)),
            progress_title=title,
        )
        self.accept()

    @needs(Permission.SECRETARIAT)
    def edit_limits(self) -> None:
        """Open a form to change the thresholds from which a finding is flagged."""
        if self.findings is None:
            return

        form = FormWidget()
        limits = self.findings.limits
        for key, text in (
            ("group_percent", _("Share of votes of a group (%)")),
            ("proxies", _("Proxies held by one person")),
            ("newcomers_percent", _("Share of new voters (%)")),
            ("days", _("Recent admission (days)")),
            ("sponsored", _("Admissions with the same sponsor")),
        ):
            form.add(key, text, CountEdit(), 6, required=True)

        FormDialog(
            self._page,
            form,
            title=_("Alert thresholds"),
            verb=_("Save"),
            over=self,
            subtitle=_("These thresholds apply to all assemblies."),
            make=lambda values: SetRelatedMembersLimits(**values, over=limits),
            send=self._page.context.opened.service(RelatedMembersService).set_limits,
            draft_name="guard limits",
        ).begin(asdict(limits))


def _build_chapter_card(chapter: FindingsChapter) -> QWidget:
    card = Panel("soft", margins=(16, 12, 16, 14), spacing=8)
    card.add(column(label(chapter.title, "sub"), label(chapter.rule, "small", wrap=True), spacing=2))
    for point in chapter.points:
        head = row((label(point.text, "strong" if point.facts else "", wrap=True), 1))
        if point.is_over_limit:
            head.addWidget(Pill(_("threshold reached"), "info", small=True), 0, Qt.AlignmentFlag.AlignTop)
        card.add(column(head, *(label(fact, "small", wrap=True) for fact in point.facts), spacing=2))
    return card
