"""Check the columns of a file of online votes, then import it."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.features.evoting.commands import ImportOnlineVotes
from secretariat.features.evoting.rules.columns import propose_columns
from secretariat.features.evoting.rules.counting import FileCount
from secretariat.features.evoting.rules.file_reading import VoteTable
from secretariat.features.evoting.rules.polls import OnlineVoting
from secretariat.features.evoting.service import EvotingService
from secretariat.features.evoting.ui.totals_form import TotalsForm
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.formats.table_types import ParsedTable
from secretariat.importing.ui.column_review import ColumnReview
from secretariat.importing.ui.value_questions import ValueQuestionList
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import column, fill_layout, label, row, set_shown, wrap_layout
from secretariat.ui.widgets.layout_containers import ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip


class VoteImportDialog(ModalDialog):
    """Show who is counted in each vote, but no total: the room may not have voted yet."""

    help_page = "vote-distance"

    def __init__(
        self,
        parent: QWidget,
        context: UiContext,
        voting: OnlineVoting,
        table: ParsedTable,
        *,
        file_name: str,
        vote_key: str,
    ) -> None:
        super().__init__(parent, _("Import the votes"), file_name, size=QSize(1040, 720))
        self._context = context
        self._voting = voting
        self._table = table
        self._file_name = file_name
        self._vote_key = vote_key

        self.review = ColumnReview()
        proposal = propose_columns(table, voting.polls, vote_key)
        self.review.set_table(*proposal._replace(sample_rows=_sort_each_column(proposal.sample_rows)))
        self.questions = ValueQuestionList()
        self.problem = ResultStrip("warn")
        self.summary = label("", wrap=True)
        self.totals = TotalsForm()
        self.by_post = QCheckBox(_("These votes were received by post"))
        self.by_post.setChecked(voting.statutes.postal_vote_allowed and not voting.statutes.electronic_vote_allowed)

        summary_area = ScrollColumn(wrap_layout(column(self.summary, None, margins=(12, 10))))
        self._outcome = wrap_layout(row((summary_area, 1), (self.totals, 1)))
        fill_layout(self.body, (self.review, 4), self.questions, (self._outcome, 3), self.by_post, self.problem)
        set_shown(self.by_post, voting.statutes.postal_vote_allowed)
        self.import_button = self.add_form_buttons(pgettext("verb", "Import"), icon="", on=self._import)

        self.review.mapping_changed.connect(self._refresh)
        self.questions.answers_changed.connect(self._refresh)
        self.by_post.toggled.connect(self._refresh)
        self._refresh()
        self.review.take_focus()

    @property
    def _channel(self) -> VoteChannel:
        return VoteChannel.POSTAL if self.by_post.isChecked() else VoteChannel.ELECTRONIC

    def _refresh(self) -> None:
        self.problem.set_result("warn", " ".join(self._table.warnings))
        set_shown(self._outcome, False)
        try:
            table = VoteTable(self._voting, self._table, self.review.keys())
            self.questions.set_questions(table.list_questions(self.questions.answers()))
        except UserError as error:
            self._show_problem(error)
            return
        if not self.questions.is_complete:
            return

        count = FileCount(self._voting, table.iter_lines(self.questions.answers()), table.polls, self._channel)
        self.summary.setText(_format_count(count))
        boxes = sorted(count.boxes, key=lambda box: box.poll.vote_key != self._vote_key)  # The user's vote comes first.
        self.totals.show_boxes(boxes if count.needs_totals else ())
        set_shown(self.totals, count.needs_totals)
        set_shown(self._outcome, True)

    def _show_problem(self, error: UserError) -> None:
        self.problem.set_result("warn", str(error))

    def _import(self) -> None:
        self.questions.focus_problem()
        command = ImportOnlineVotes(
            meeting_id=self._voting.meeting_id,
            file_name=self._file_name,
            table=self._table,
            keys=self.review.keys(),
            values=self.questions.answers(),
            totals=self.totals.totals(),
            channel=self._channel,
        )
        service = self._context.opened.service(EvotingService)
        self.import_button.setEnabled(False)
        job = act(
            self._context,
            lambda _progress: service.import_votes(command),
            on_done=lambda _count: self.accept(),
            on_refused=self._show_problem,
            owner=self,
        )
        job.ended.connect(self._enable_import)

    def _enable_import(self) -> None:
        self.import_button.setEnabled(True)


def _sort_each_column(rows: Sequence[Sequence[str]]) -> list[tuple[str, ...]]:
    """Sort the columns apart: in the order of the file, their examples would show who chose what.

    See docs/design/meetings.md#online-votes.
    """
    columns = [sorted(cells) for cells in zip_longest(*rows, fillvalue="")]
    return list(zip(*columns, strict=True))


def _format_count(count: FileCount) -> str:
    lines = []
    if count.needs_totals:
        lines.append(_("This file only says who voted. Type the totals, or choose the columns of the answers."))
    else:
        for box in count.boxes:
            is_replacing = any(voter.channel is count.channel for voter in box.poll.imported.voters.values())
            lines.append(
                _("{summary} (replaces the earlier import)", summary=box.summary) if is_replacing else box.summary
            )

    if uncounted := count.uncounted:
        lines += ["", ngettext("{count} line is not counted:", "{count} lines are not counted:", len(uncounted))]
    return "\n".join((*lines, *uncounted))
