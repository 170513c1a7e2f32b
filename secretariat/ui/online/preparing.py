"""Preparing an online vote: who the tool is given, with which weights, and its questions (picture 30b)."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from zoneinfo import ZoneInfo

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QAbstractItemView, QButtonGroup, QPushButton, QSizePolicy, QWidget

from secretariat.base.formats import date_and_time
from secretariat.base.i18n import N_, _, ngettext
from secretariat.meetings.phrases import votes_text
from secretariat.meetings.voting.rules.online.polls import OVER, Ground
from secretariat.meetings.voting.rules.online.sending import (
    Invited,
    Place,
    Tool,
    invited,
    login_of,
    questions_text,
    voters_table,
    voters_text,
)
from secretariat.ui.icons import set_icon
from secretariat.ui.online.sides import Sides
from secretariat.ui.widgets.basics import Picture, Pill, boxed, button, column, label, row
from secretariat.ui.widgets.chips import ChipBar
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Card, framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

_BY_EMAIL = N_("Each voter is recognised by the e-mail address.")
_TOOLS = {
    Tool.BELENIOS: (
        N_("secret and verifiable"),
        N_("On the page of the voters: one line for each person, with their number of votes."),
        N_("The list of those who voted, the result and election.json: members are recognised by their numbers."),
    ),
    Tool.BALOTILO: (
        N_("secret, by e-mail"),
        N_("Name, address, votes. Balotilo does not publish its format: try it, and check the votes of each."),
        N_("The list of those who voted; the totals are then typed."),
    ),
    Tool.LIMESURVEY: (
        N_("survey with codes"),
        N_("Import the file among the participants, after adding one attribute: it holds the votes."),
        N_("Export the responses with their access codes: each voter is recognised by the code."),
    ),
    Tool.FORM: (
        N_("Google or Microsoft"),
        N_("Paste the addresses as blind copies of your invitation, and have the form collect them."),
        _BY_EMAIL,
    ),
    Tool.TABLE: (N_("Excel table"), N_("Every column, for the tool to take those it wants."), _BY_EMAIL),
}
"""What each tool is, how it is given the voters, and what comes back from it."""
_FILTERS: dict[str, tuple[str, Callable[[Invited], bool]]] = {
    "listed": (N_("In the voters’ file"), lambda each: each.place is Place.LISTED),
    "holders": (N_("With proxies"), lambda each: bool(each.givers)),
    "represented": (N_("Represented voters"), lambda each: each.place is Place.REPRESENTED),
    "unreached": (N_("Without e-mail"), lambda each: each.place is Place.UNREACHED),
}


class _ToolCard(QPushButton):
    """A button that is as large as the two lines it holds."""

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("kind", "card")
        self.setProperty("filled", True)
        self.setAutoDefault(False)

    def sizeHint(self) -> QSize:
        layout = self.layout()
        return layout.sizeHint() if layout is not None else super().sizeHint()


class PreparingView(Sides):
    """The voters for the ``tool`` that is chosen."""

    def __init__(self) -> None:
        super().__init__()
        self.tool = Tool.BELENIOS
        self._ground: Ground | None = None
        self._rows: tuple[Invited, ...] = ()
        self._group = QButtonGroup(self)
        self.tools = {tool: self._tool_button(tool) for tool in Tool}
        self.chips, self.count = ChipBar(), ElidedLabel("", "small")
        self.count.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        for key, (title, _test) in _FILTERS.items():
            self.chips.add_state(key, _(title))
        self.model = RowsModel(self._columns())
        self.table = RowsView(self.model, row_height=32, name=_("Electors"))
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.chips.chosen.connect(lambda key: self.model.set_filter("place", _FILTERS[key][1]))
        self.chips.choose("listed")
        self.unreached = ResultStrip()
        self.see = button(_("See them"), "link", compact=True, on=partial(self.chips.choose, "unreached"))
        self.unreached.add_action(self.see)
        tools = row(*((each, 1) for each in self.tools.values()))
        self.work.add(tools, row(self.chips, (self.count, 1)), (framed(self.table), 1), self.unreached)
        self.title = label("", "sub")
        self._hows = [label("", "small", wrap=True) for _step in range(3)]
        self.copy_voters = button("", icon="people", compact=True, on=self._copy_voters)
        self.copy_questions = button("", icon="list", compact=True, on=self._copy_questions)
        steps = Card(margins=(16, 12))
        steps.add(
            self.title,
            self._step(0, _("Give it the voters"), self.copy_voters),
            self._step(1, _("Paste the questions"), self.copy_questions),
            self._step(2, _("Drop the results here")),
        )
        self.proxies = label("", "small", wrap=True)
        self._proxies = Card(_("Proxies counted"), margins=(16, 12), spacing=6)
        self._proxies.add(self.proxies)
        self.cards.add(steps, self._proxies, None)
        self.tools[self.tool].setChecked(True)

    def _tool_button(self, tool: Tool) -> QPushButton:
        made = _ToolCard()
        made.setCheckable(True)
        made.setAccessibleName(_(tool.label))
        texts = ElidedLabel(_(tool.label), "strong"), ElidedLabel(_(_TOOLS[tool][0]), "small")
        tick = Picture("check", "accent_text", parent=made)
        tick.hide()
        for each in (*texts, tick):
            each.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        made.setLayout(column(row((texts[0], 1), tick, 4, spacing=0), texts[1], spacing=0, margins=(12, 8, 6, 8)))
        made.toggled.connect(tick.setVisible)
        made.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        made.toggled.connect(partial(self._choose, tool))
        self._group.addButton(made)
        return made

    def _step(self, at: int, title: str, action: QPushButton | None = None) -> QWidget:
        more = [row(action, None)] if action is not None else []
        texts = column(label(title, "medium"), self._hows[at], *more, spacing=3)
        return boxed(row((Pill(str(at + 1)), Qt.AlignmentFlag.AlignTop), (texts, 1), spacing=10))

    def _columns(self) -> tuple[Column, ...]:
        return (
            Column(key="name", title=lambda: _("Elector"), kind="strong", width=190, stretch=2),
            Column(key="email", title=lambda: _("Address"), text=lambda each: each.reached.email, width=220, stretch=2),
            Column(key="login", title=lambda: _("Login"), text=lambda each: login_of(self.tool, each), width=96),
            Column(
                key="weight",
                title=lambda: _("Weight"),
                text=lambda each: str(each.weight),
                kind="number",
                width=64,
                value=lambda each: each.weight,
            ),
            Column(
                key="givers",
                title=lambda: _("Proxies held"),
                kind="muted",
                width=200,
                stretch=3,
                text=lambda each: _("Proxy to {name}", name=each.holder) if each.holder else ", ".join(each.givers),
            ),
        )

    def show_ground(self, ground: Ground) -> None:
        """The voters and their pouvoirs as they are now."""
        self._ground, self._rows = ground, invited(ground)
        self.model.replace(self._rows)
        counts = {key: sum(map(test, self._rows)) for key, (_title, test) in _FILTERS.items()}
        self.chips.set_counts(counts)
        votes = votes_text(sum(each.weight for each in self._rows if each.place is Place.LISTED))
        people = ngettext("{count} elector", "{count} electors", counts["listed"])
        self.count.setText(_("{people}, {votes}", people=people, votes=votes))
        count = counts["unreached"]
        said = ngettext("{count} voter has no e-mail address", "{count} voters have no e-mail address", count)
        may_give = ground.sitting.statutes.proxies_allowed
        detail = _("They may give a proxy, or vote in the sitting.") if may_give else _("They vote in the sitting.")
        self.unreached.set_result("warn", said if count else "", detail)
        self._proxies.setVisible(may_give)
        self.proxies.setText(_proxies_text(ground, counts["represented"]))
        self._say_steps()

    def _choose(self, tool: Tool, is_on: bool) -> None:
        if is_on:
            self.tool = tool
            self.table.viewport().update()
            self._say_steps()

    def _say_steps(self) -> None:
        polls = self._ground.open_polls if self._ground is not None else ()
        is_named = self.tool not in (Tool.FORM, Tool.TABLE)
        self.title.setText(_("In {tool}", tool=_(self.tool.label)) if is_named else _("In your tool"))
        _about, giving, back = _TOOLS[self.tool]
        asked = _("Keep their titles and their answers as they are: they are known by them when they come back.")
        if self.tool is Tool.FORM and any(poll.is_secret for poll in polls):
            asked += " " + _("A form shows its owner who voted what: it is no secret ballot.")
        asked = asked if polls else _("No vote of this meeting waits for votes.")
        texts = _(giving), " ".join((asked, *_left_out(self._ground))), _(back)
        for how, text in zip(self._hows, texts, strict=True):
            how.setText(text)
        count = len(voters_table(self.tool, self._rows)[1])
        self.copy_voters.setText(ngettext("Copy the line", "Copy the {count} lines", count))
        self.copy_questions.setText(ngettext("Copy the question", "Copy the {count} questions", len(polls)))
        for each, icon, has_some in ((self.copy_voters, "people", count), (self.copy_questions, "list", polls)):
            set_icon(each, icon)
            each.setVisible(bool(has_some))

    def _copy_voters(self) -> None:
        self._copy(self.copy_voters, voters_text(self.tool, self._rows))

    def _copy_questions(self) -> None:
        self._copy(self.copy_questions, questions_text(self._ground.open_polls if self._ground is not None else ()))

    def _copy(self, pressed: QPushButton, text: str) -> None:
        QGuiApplication.clipboard().setText(text)
        self._say_steps()
        pressed.setText(_("Copied: paste with Ctrl+V"))
        set_icon(pressed, "check")


def _left_out(ground: Ground | None) -> Iterator[str]:
    """The votes to come that are not among the questions, by reason."""
    polls = [poll for poll in ground.polls if poll.bar not in ("", OVER)] if ground is not None else []
    for bar in dict.fromkeys(poll.bar for poll in polls):
        titles = [poll.title for poll in polls if poll.bar == bar]
        yield ngettext(
            "“{title}” is not among them: {reason}.",
            "{count} votes are not among them: {reason}.",
            len(titles),
            title=titles[0],
            reason=_(bar),
        )


def _proxies_text(ground: Ground, count: int) -> str:
    said = ngettext("{count} proxy is in the weights.", "{count} proxies are in the weights.", count)
    said = said if count else _("No proxy is in the weights.")
    due_at = ground.sitting.proxies_due_at
    if due_at is None:
        return said + " " + _("After one more, give the tool the voters again.")
    at = due_at.astimezone(ZoneInfo(ground.sitting.meeting.time_zone))
    when = date_and_time(at.date(), at.time())
    if due_at < ground.sitting.now:
        return said + " " + _("They were taken until {when}: a later one no longer changes the file.", when=when)
    return said + " " + _("They are taken until {when}: after one more, give the tool the voters again.", when=when)
