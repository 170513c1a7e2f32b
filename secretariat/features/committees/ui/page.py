"""Show « Bureau et conseil »: who sits today, what is to declare, and the mandates on any date."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from functools import partial

from PySide6.QtCore import QSize

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _, for_document, ngettext
from secretariat.core.locale_formatting import format_list, format_short_date
from secretariat.core.roles import Permission
from secretariat.core.routes import CommitteesRoute, Route
from secretariat.features.association.ui.shared.signer_question import ask_signer_if_vacant
from secretariat.features.committees.commands import RecordDeclaration
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.ui.overview import CommitteeOverviewData, CommitteeOverviewPage, list_shown_seats
from secretariat.features.committees.ui.shared.board_dialog import open_board_dialog
from secretariat.features.committees.ui.shared.mandate_columns import build_mandate_columns
from secretariat.features.committees.ui.shared.mandates_page import MANDATES, MandatesPage
from secretariat.features.mail.routes import WriteToMembersRoute
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.list_export import ExportableList
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.validated_form_grid import FormWidget

BOARD = "board"
_KINDS = (CommitteeKind.BOARD, CommitteeKind.BUREAU, CommitteeKind.ASSEMBLY)


def _load_overview(app: Application) -> CommitteeOverviewData:
    today = app.today
    return CommitteeOverviewData(
        today=today,
        details=tuple(detail for detail in app.committees.overview() if detail.committee.kind in _KINDS),
        declarations=app.committees.declarations(today),
        has_officers=app.committees.has_officers(),
    )


class CommitteesPage(MandatesPage):
    """Show the board and the bureau."""

    new_label = N_("Change the board")

    def __init__(self, context: UiContext) -> None:
        super().__init__(context, _("Officers and board"), _KINDS)
        self.board = CommitteeOverviewPage()
        self._seats: list[MandateRow] = []
        self._set_parts({BOARD: (_("Today"), self.board), MANDATES: (_("Mandates"), self._mandates_part)})
        self._overview_query = LiveQuery(self, context, _load_overview, self._show_overview)

        self.board.ratify_requested.connect(self._ratify)
        self.board.mandate_requested.connect(self._open_mandate_by_id)
        self.board.committee_requested.connect(self._open_committee_by_id)
        self.board.write_requested.connect(self._write)
        self.board.list_requested.connect(self._print_officers)
        self.board.declared.connect(self._declare)
        self.board.officers_requested.connect(self.new_mandate)
        self.board.move_requested.connect(self._move_change)

    def go_to(self, route: Route) -> None:
        super().go_to(route)
        if isinstance(route, CommitteesRoute) and route.asks_officers:
            self.new_mandate()

    def _write(self, committee_id: int) -> None:
        self.context.go_to(WriteToMembersRoute(committee_id=committee_id))

    @needs(Permission.SECRETARIAT)
    def new_mandate(self) -> None:
        """Open the table of the board."""
        open_board_dialog(self)

    def get_exportable_list(self) -> ExportableList:
        if self.parts.current() == MANDATES:
            return super().get_exportable_list()
        return ExportableList(
            title=_("Officers and board"), columns=build_mandate_columns(self.context.today), rows=self._seats
        )

    def _show_overview(self, overview: CommitteeOverviewData) -> None:
        self.board.show_overview(overview)
        self._seats = []
        for _detail, seats in list_shown_seats(overview.details):
            self._seats += seats

        people_count = len({mandate.person_id for mandate in self._seats})
        self.header.set_subtitle(ngettext("{count} person in office", "{count} persons in office", people_count))

    @needs(Permission.SECRETARIAT)
    def _ratify(self, mandate_id: int) -> None:
        ratify = partial(self._app.committees.ratify, mandate_id)
        self._ask_past_day(_("Co-option ratified"), _("Assembly date"), f"ratify:{mandate_id}", None, ratify)

    @needs(Permission.SECRETARIAT)
    def _move_change(self, day: date) -> None:
        move = partial(self._app.committees.move_change, day)
        self._ask_past_day(_("Correct the date"), _("Date of the change"), f"move:{day.isoformat()}", day, move)

    @needs(Permission.SECRETARIAT)
    def _ask_past_day(
        self,
        title: str,
        name: str,
        draft_name: str,
        proposed: date | None,
        record: Callable[[date], object],
        subtitle: str = "",
    ) -> None:
        """Ask for the day of something already done, then ``record`` it in the background."""
        form = FormWidget(self.context)
        form.add_date("on", name, proposed, tense=DateTense.PAST, span=6, required=True)
        dialog = FormDialog(
            self,
            form,
            title=title,
            subtitle=subtitle,
            verb=_("Save"),
            make=lambda values: values["on"],
            send=record,
            size=QSize(480, 300 if subtitle else 240),
            draft_name=draft_name,
        )
        dialog.begin()

    @needs(Permission.SECRETARIAT)
    def _declare(self, change_days: Sequence[date]) -> None:
        """Ask for the day of a declaration, which covers the changes made until then. The oldest comes first."""
        service = self._app.committees

        def record(day: date) -> None:
            # For a day before every change, the command refuses the oldest.
            changed_on = max((change_day for change_day in change_days if change_day <= day), default=change_days[0])
            service.record_declaration(RecordDeclaration(changed_on=changed_on, declared_on=day))

        subtitle = ngettext(
            "Change of officers on {dates}.",
            "Changes of officers on {dates}. Those made after the day that you enter will remain to be declared.",
            len(change_days),
            dates=format_list([format_short_date(day) for day in change_days]),
        )
        # Today would cover every change, although the user may be recording an old declaration.
        proposed = self.context.today() if len(change_days) == 1 else None
        self._ask_past_day(
            _("Declared to the prefecture"),
            _("Declared on"),
            f"declare:{change_days[-1].isoformat()}",
            proposed,
            record,
            subtitle,
        )

    def _print_officers(self, changed_on: date) -> None:
        ask_signer_if_vacant(self, partial(self._preview_officers, changed_on), on=changed_on)

    def _preview_officers(self, changed_on: date, signer: str) -> None:
        service = self._app.committees
        preview_print(
            self.context,
            self,
            lambda target, progress: service.print_officers(target, changed_on, progress, signer=signer),
            title=_("Persons in charge of the administration"),
            file_name=for_document(_("officers {date}.pdf", date=changed_on.isoformat())),
            progress_title=_("Creating the list"),
        )
