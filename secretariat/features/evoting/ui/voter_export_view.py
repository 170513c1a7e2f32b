"""Show the voters, weights and questions to give to an e-voting tool."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import NamedTuple
from zoneinfo import ZoneInfo

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QAbstractItemView, QButtonGroup, QLabel, QPushButton, QSizePolicy, QWidget

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date_and_time
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.polls import VOTE_OVER_REASON, Poll
from secretariat.features.evoting.rules.voter_list_export import (
    InvitedVoter,
    VoterStatus,
    VotingTool,
    build_invited_voters,
    build_voters_table,
    format_poll_questions,
    format_voter_list,
    get_voter_login,
)
from secretariat.features.evoting.ui.two_pane_layout import EvotingSplitView
from secretariat.features.meetings.text.meeting_phrases import format_vote_count
from secretariat.ui.icons import set_icon
from secretariat.ui.widgets.basic_controls import Pill, ThemedIcon, button, column, label, row, wrap_layout
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import CardPanel, wrap_in_card
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


class _ToolHelp(NamedTuple):
    description: str
    export_help: str  # how to give the voters to the tool
    import_help: str  # which files to bring back from it


class _VoterFilter(NamedTuple):
    title: str
    accepts: Callable[[InvitedVoter], bool]


_BY_EMAIL = N_("Each voter is recognised by the e-mail address.")
_TOOL_HELP = {
    VotingTool.BELENIOS: _ToolHelp(
        N_("secret and verifiable"),
        N_("Paste the list into the voters’ page. It gives each person’s number of votes."),
        N_("Import the list of voters, the result file and election.json."),
    ),
    VotingTool.BALOTILO: _ToolHelp(
        N_("secret, by e-mail"),
        N_(
            "The file has each name, e-mail and number of votes. After importing it into Balotilo, check each "
            "voter’s votes."
        ),
        N_("Import the list of voters, then enter the totals."),
    ),
    VotingTool.LIMESURVEY: _ToolHelp(
        N_("survey with access codes"),
        N_("Add one participant attribute for the number of votes, then import the file."),
        N_("Export the responses with their access codes, which identify the voters."),
    ),
    VotingTool.FORM: _ToolHelp(
        N_("Google or Microsoft"),
        N_("Paste the addresses as Bcc in your invitation. The form must collect e-mail addresses."),
        _BY_EMAIL,
    ),
    VotingTool.TABLE: _ToolHelp(
        N_("Excel table"),
        N_("The file has every column. Use those that the site asks for."),
        _BY_EMAIL,
    ),
}
_FILTERS = {
    "listed": _VoterFilter(N_("In the voters’ file"), lambda voter: voter.status is VoterStatus.LISTED),
    "holders": _VoterFilter(N_("With proxies"), lambda voter: bool(voter.givers)),
    "represented": _VoterFilter(N_("Represented voters"), lambda voter: voter.status is VoterStatus.REPRESENTED),
    "unreached": _VoterFilter(N_("Without e-mail"), lambda voter: voter.status is VoterStatus.UNREACHED),
}


class _ToolCard(QPushButton):
    """Show a button sized to its two lines of text."""

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("kind", "card")
        self.setProperty("filled", True)
        self.setAutoDefault(False)

    def sizeHint(self) -> QSize:
        layout = self.layout()
        return layout.sizeHint() if layout is not None else super().sizeHint()


class VoterExportView(EvotingSplitView):
    """Show the voter list and the instructions for the selected ``tool``."""

    def __init__(self) -> None:
        super().__init__()
        self.tool = VotingTool.BELENIOS
        self._import_context: VoteImportContext | None = None
        self._rows: tuple[InvitedVoter, ...] = ()

        self._build_voter_list()
        self._build_cards()
        self.tools[self.tool].setChecked(True)

    def _build_voter_list(self) -> None:
        self._group = QButtonGroup(self)
        self.tools = {tool: self._build_tool_button(tool) for tool in VotingTool}
        self.chips = ChipBar()
        self.count_label = ElidedLabel("", "small")
        self.count_label.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        for key, voter_filter in _FILTERS.items():
            self.chips.add_state(key, _(voter_filter.title))

        self.model = RowTableModel(self._build_columns())
        self.table = RowTableView(self.model, row_height=32, name=_("Electors"))
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.chips.chosen.connect(lambda key: self.model.set_filter("place", _FILTERS[key].accepts))
        self.chips.choose("listed")

        self.unreached = ResultStrip()
        self.unreached_button = button(_("See them"), "link", compact=True, on=partial(self.chips.choose, "unreached"))
        self.unreached.add_action(self.unreached_button)
        tools = row(*((tool_button, 1) for tool_button in self.tools.values()))
        self.work.add(tools, row(self.chips, (self.count_label, 1)), (wrap_in_card(self.table), 1), self.unreached)

    def _build_cards(self) -> None:
        self.title = label("", "sub")
        self._voters_help = label("", "small", wrap=True)
        self._questions_help = label("", "small", wrap=True)
        self._results_help = label("", "small", wrap=True)
        self.copy_voters = button("", icon="people", compact=True, on=self._copy_voters)
        self.copy_questions = button("", icon="list", compact=True, on=self._copy_questions)
        steps = CardPanel(margins=(16, 12))
        steps.add(
            self.title,
            _build_step(1, _("Add the voters"), self._voters_help, self.copy_voters),
            _build_step(2, _("Paste the questions"), self._questions_help, self.copy_questions),
            _build_step(3, _("Import the results"), self._results_help),
        )

        self.proxies_label = label("", "small", wrap=True)
        self._proxies_card = CardPanel(_("Proxies counted"), margins=(16, 12), spacing=6)
        self._proxies_card.add(self.proxies_label)
        self.cards.add(steps, self._proxies_card, None)

    def _build_tool_button(self, tool: VotingTool) -> QPushButton:
        card = _ToolCard()
        card.setCheckable(True)
        card.setAccessibleName(_(tool.label))
        card.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

        name = ElidedLabel(_(tool.label), "strong")
        description = ElidedLabel(_(_TOOL_HELP[tool].description), "small")
        tick = ThemedIcon("check", "accent_text", parent=card)
        tick.hide()
        for widget in (name, description, tick):
            widget.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        card.setLayout(column(row((name, 1), tick, 4, spacing=0), description, spacing=0, margins=(12, 8, 6, 8)))

        card.toggled.connect(tick.setVisible)
        card.toggled.connect(partial(self._on_tool_toggled, tool))
        self._group.addButton(card)
        return card

    def _build_columns(self) -> tuple[TableColumn, ...]:
        return (
            TableColumn(key="name", title=lambda: _("Voter"), kind="strong", width=190, stretch=2),
            TableColumn(
                key="email", title=lambda: _("Address"), text=lambda voter: voter.contact.email, width=220, stretch=2
            ),
            TableColumn(
                key="login", title=lambda: _("Login"), text=lambda voter: get_voter_login(self.tool, voter), width=96
            ),
            TableColumn(
                key="weight",
                title=lambda: _("Votes"),
                text=lambda voter: str(voter.weight),
                kind="number",
                width=64,
                value=lambda voter: voter.weight,
            ),
            TableColumn(
                key="givers",
                title=lambda: _("Proxies held"),
                kind="muted",
                width=200,
                stretch=3,
                text=lambda voter: _("Proxy to {name}", name=voter.holder) if voter.holder else ", ".join(voter.givers),
            ),
        )

    def show_context(self, import_context: VoteImportContext) -> None:
        """Show the meeting's current voters and proxies."""
        self._import_context = import_context
        self._rows = build_invited_voters(import_context)
        self.model.replace(self._rows)

        counts = {key: sum(map(voter_filter.accepts, self._rows)) for key, voter_filter in _FILTERS.items()}
        self.chips.set_counts(counts)
        votes = format_vote_count(sum(voter.weight for voter in self._rows if voter.status is VoterStatus.LISTED))
        people = ngettext("{count} elector", "{count} electors", counts["listed"])
        self.count_label.setText(_("{people}, {votes}", people=people, votes=votes))

        count = counts["unreached"]
        message = ngettext("{count} voter has no e-mail address", "{count} voters have no e-mail address", count)
        may_give = import_context.live_meeting.statutes.proxies_allowed
        if may_give:
            detail = _("A voter without an e-mail address can give a proxy or vote at the meeting.")
        else:
            detail = _("A voter without an e-mail address can vote at the meeting.")
        self.unreached.set_result("warn", message if count else "", detail)

        self._proxies_card.setVisible(may_give)
        self.proxies_label.setText(_format_proxies_note(import_context, counts["represented"]))
        self._update_instructions()

    def _on_tool_toggled(self, tool: VotingTool, is_on: bool) -> None:
        if is_on:
            self.tool = tool
            self.table.viewport().update()
            self._update_instructions()

    @property
    def _open_polls(self) -> tuple[Poll, ...]:
        return self._import_context.open_polls if self._import_context is not None else ()

    def _update_instructions(self) -> None:
        polls = self._open_polls
        is_named = self.tool not in (VotingTool.FORM, VotingTool.TABLE)
        self.title.setText(_("In {tool}", tool=_(self.tool.label)) if is_named else _("On your voting site"))

        questions_help = _("Do not change the titles or answers. They identify the votes on import.")
        if not polls:
            questions_help = _("This meeting has no resolution or election left to vote on.")
        elif self.tool is VotingTool.FORM and any(poll.is_secret for poll in polls):
            questions_help += " " + _("A form’s owner sees how each person voted, so it is not a secret ballot.")

        tool_help = _TOOL_HELP[self.tool]
        self._voters_help.setText(_(tool_help.export_help))
        self._questions_help.setText(" ".join((questions_help, *_describe_excluded_polls(self._import_context))))
        self._results_help.setText(_(tool_help.import_help))

        _headers, lines = build_voters_table(self.tool, self._rows)
        self.copy_voters.setText(ngettext("Copy the line", "Copy the {count} lines", len(lines)))
        set_icon(self.copy_voters, "people")
        self.copy_voters.setVisible(bool(lines))

        self.copy_questions.setText(ngettext("Copy the question", "Copy the {count} questions", len(polls)))
        set_icon(self.copy_questions, "list")
        self.copy_questions.setVisible(bool(polls))

    def _copy_voters(self) -> None:
        self._copy(self.copy_voters, format_voter_list(self.tool, self._rows))

    def _copy_questions(self) -> None:
        self._copy(self.copy_questions, format_poll_questions(self._open_polls))

    def _copy(self, pressed: QPushButton, text: str) -> None:
        QGuiApplication.clipboard().setText(text)
        self._update_instructions()
        pressed.setText(_("Copied. Paste with Ctrl+V"))
        set_icon(pressed, "check")


def _build_step(number: int, title: str, help_label: QLabel, action: QPushButton | None = None) -> QWidget:
    action_rows = [row(action, None)] if action is not None else []
    texts = column(label(title, "medium"), help_label, *action_rows, spacing=3)
    return wrap_layout(row((Pill(str(number)), Qt.AlignmentFlag.AlignTop), (texts, 1), spacing=10))


def _describe_excluded_polls(import_context: VoteImportContext | None) -> Iterator[str]:
    """Yield a sentence per reason for which upcoming polls are left out of the questions."""
    if import_context is None:
        return
    polls = [poll for poll in import_context.polls if not poll.is_open and poll.blocked_reason != VOTE_OVER_REASON]
    for reason in dict.fromkeys(poll.blocked_reason for poll in polls):
        titles = [poll.title for poll in polls if poll.blocked_reason == reason]
        yield ngettext(
            "“{title}” is not among the questions: {reason}.",
            "{count} votes are not among the questions: {reason}.",
            len(titles),
            title=titles[0],
            reason=_(reason),
        )


def _format_proxies_note(import_context: VoteImportContext, count: int) -> str:
    if count:
        text = ngettext("{count} proxy is included in the votes.", "{count} proxies are included in the votes.", count)
    else:
        text = _("No proxy is included in the votes.")
    return f"{text} {_format_proxy_deadline(import_context)}"


def _format_proxy_deadline(import_context: VoteImportContext) -> str:
    live_meeting = import_context.live_meeting
    due_at = live_meeting.proxies_due_at
    if due_at is None:
        return _("If you receive another proxy, update the voters on the voting site.")

    local_due_at = due_at.astimezone(ZoneInfo(live_meeting.meeting.time_zone))
    when = format_date_and_time(local_due_at.date(), local_due_at.time())
    if due_at < live_meeting.now:
        return _("The proxy deadline ({when}) has passed. A new proxy will not change the file.", when=when)
    return _(
        "Proxies are accepted until {when}. If you receive another, update the voters on the voting site.", when=when
    )
