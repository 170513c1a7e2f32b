"""The card of the resolution that is voted: its place, rule and way of voting, its title and text."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.base.i18n import _, ngettext
from secretariat.meetings.voting.phrases.proposals import way_text
from secretariat.meetings.voting.rows import ElectionRow, VoteSheet
from secretariat.meetings.voting.rules.words import METHOD_LABELS, ResolutionState, VoteMethod, Way
from secretariat.ui.sitting import words
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import Pill, button, column, label, row
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.tags import FlowLayout

SHORT = 220
_NOT_DONE = (ResolutionState.PENDING, ResolutionState.OPEN)


def flowing(*parts: QWidget) -> QWidget:
    """Tags or links side by side, on as many lines as the window asks for."""
    made = QWidget()
    flow = FlowLayout(made, spacing=8)
    for each in parts:
        flow.addWidget(each)
    return made


def way_tag(on: Callable[[], object]) -> QPushButton:
    """The tag that says the way of voting, and offers the others."""
    made = button("", "tag", icon="down", on=on, tip=_("Change the way of voting (M)"))
    made.setLayoutDirection(Qt.LayoutDirection.RightToLeft)
    return made


def ballot_link(on: Callable[[], object]) -> QPushButton:
    return button(_("Ballot to print"), "link", icon="printer", compact=True, on=on)


def candidates_link(on: Callable[[], object]) -> QPushButton:
    return button(_("Seats and candidates…"), "link", icon="people", compact=True, on=on)


def import_link(on: Callable[[], object]) -> QPushButton:
    made = button(_("Import the result…"), "link", icon="upload", compact=True, on=on)
    made.setToolTip(_("The result file of votes cast in advance (I)"))
    return made


def tighten(card: Card, is_compact: bool) -> None:
    """On a small window the card of what is put to the vote leaves its room to the count."""
    card.content.setContentsMargins(*((16, 5, 16, 5) if is_compact else (20, 14, 20, 14)))
    card.content.setSpacing(0 if is_compact else 8)


class ResolutionCard(Card):
    """What is put to the vote."""

    method_pressed = Signal()
    way_pressed = Signal()
    print_asked = Signal()
    parting_asked = Signal()
    recuse_asked = Signal()
    import_asked = Signal()
    amend_asked = Signal()
    candidates_asked = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(20, 14, 20, 14), spacing=8, parent=parent)
        self._text = ""
        self._versions: list[str] = []
        self._is_whole = False
        self.takes_files = self.is_compact = False
        self.point = 0  # its place in the agenda of the sitting
        self.place = Pill()
        self.rule = Pill()
        self.late = Pill()
        self.method = button("", "tag", on=self.method_pressed.emit)
        self.method.setToolTip(_("Change the way of voting"))
        self.way = way_tag(self.way_pressed.emit)
        self.ballot = ballot_link(self.print_asked.emit)
        self.part = button(_("Vote one by one"), "link", icon="list", compact=True, on=self.parting_asked.emit)
        self.stand = candidates_link(self.candidates_asked.emit)
        self.recuse = button(_("Does not take part…"), "link", compact=True, on=self.recuse_asked.emit)
        self.recuse.setToolTip(_("Somebody in a conflict of interests steps aside for this vote (D)"))
        self.amend = button(_("Amend…"), "link", icon="edit", compact=True, on=self.amend_asked.emit)
        self.bring = import_link(self.import_asked.emit)
        self.whole = button(_("Full text"), "link", icon="file", compact=True, on=self._toggle)
        pills = flowing(self.place, self.rule, self.way, self.method, self.late)
        self._corner = column(self.stand, self.part, spacing=0)
        head = row((pills, 1), self._corner, spacing=4)
        self.links = (self.amend, self.bring, self.recuse, self.ballot)  # they stand below the result
        self.title = label("", "title", wrap=True)
        self.text = label("", "lead", wrap=True)
        self.recused = label("", "small", wrap=True)
        self.why = label("", "small", wrap=True)
        self.ahead = label("", "small", tone="warn", wrap=True)
        self._titled = row((self.title, 1), (self.whole, Qt.AlignmentFlag.AlignTop))
        self.add(head, self._titled, self.text, self.why, self.recused, self.ahead)

    def show_resolution(self, sheet: VoteSheet, count: int, whole: ElectionRow | None, *, takes_files: bool) -> None:
        """Show a resolution, the shortened text first; ``takes_files`` of votes that the statutes let cast early."""
        resolution = sheet.resolution
        is_done = resolution.state not in _NOT_DONE
        stage, place = resolution.stage, _("Resolution {number} of {count}")
        if self.point not in (0, resolution.number) and stage.number == 1:  # the agenda beside it counts points
            place = _("Point {point} · resolution {number}")
        elif whole is not None:
            place = _("Election {number} of {count}")
        elif stage.number > 1:
            place = _("Resolution {number}, final vote") if stage.is_final else _("Resolution {number}, round {round}")
        place = place.format(number=resolution.number, count=count, round=stage.number, point=self.point)
        self.place.set_state(place, "info")
        self.rule.set_state("" if stage.way is Way.MENTIONS else words.rule_text(resolution.rule), "neutral")
        self.way.setText(way_text(stage) if whole is None else _(Way.WHOLE_LIST.label))
        self.way.setEnabled(not is_done)
        self.part.setVisible(whole is not None and not is_done)
        has_paper = resolution.method in (VoteMethod.PAPER, VoteMethod.SECRET) or bool(stage.boxes)
        self.ballot.setVisible(has_paper and not is_done)
        self.late.set_state(_("Not on the agenda sent") if resolution.is_late else "", "warn", "act")
        self.why.setText(_("Put to the vote all the same: {reason}", reason=resolution.explanation))
        self.why.setVisible(resolution.is_late and not is_done and bool(resolution.explanation))
        self.method.setText(_(METHOD_LABELS[resolution.method]))
        self.method.setEnabled(not is_done)
        self.takes_files = takes_files and not is_done
        self.bring.setVisible(self.takes_files)
        self.recuse.setVisible(not is_done)
        self.amend.setVisible(resolution.state is ResolutionState.PENDING and whole is None)
        has_item = whole is not None and whole.agenda_item_id is not None
        self.stand.setVisible(has_item and resolution.state is ResolutionState.PENDING)
        self.title.setText(resolution.title)
        text = resolution.text
        if stage.is_final:
            text = resolution.question.text_of(stage.letters)
        elif stage.way is Way.MENTIONS and not text and not self.is_compact:
            text = _("Everybody gives each proposal a mention. The one that the majority judges best wins.")
        if text != self._text:
            self._is_whole = False
        self._text = text
        letters = stage.letters if stage.way is Way.VERSIONS else ""
        self._versions = [_("{proposal}: {text}", proposal=each, text=stage.question.text_of(each)) for each in letters]
        names = ", ".join(row.name for row in resolution.recused)
        self.recused.setText(
            ngettext(
                "{names} takes no part in this vote.",
                "{names} take no part in this vote.",
                len(resolution.recused),
                names=names,
            )
        )
        self.recused.setVisible(bool(names))
        self._say_text()

    def show_ahead(self, text: str) -> None:
        """Say who must keep their hand down."""
        self.ahead.setText(text)
        self.ahead.setVisible(bool(text))

    def set_compact(self, is_compact: bool) -> None:
        """On a small window the versions, which stand below the fold, are read here too."""
        self.is_compact = is_compact
        tighten(self, is_compact)
        for layout in (self._titled, self._corner):
            layout.removeWidget(self.part)  # addWidget() alone would free its layout item without telling PySide
        (self._titled if is_compact else self._corner).addWidget(self.part)  # the pills keep to one line
        set_prop(self.text, role="muted" if is_compact else "lead")
        self._say_text()

    def _toggle(self) -> None:
        self._is_whole = not self._is_whole
        self._say_text()

    def _say_text(self) -> None:
        plain = plain_text(self._text)
        is_long = len(plain) > SHORT or "\n" in plain
        versions = self._versions if self.is_compact else []
        self.whole.setVisible(is_long or bool(versions))
        self.whole.setText(_("Shorter") if self._is_whole else _("Texts") if versions else _("Full text"))
        self.text.setText("\n".join((plain, *versions)).strip() if self._is_whole else shortened(plain))
        self.text.setVisible(bool(self.text.text()))


def plain_text(markdown: str) -> str:
    """The text without the marks of Markdown, for a screen that is read from afar."""
    lines = (each.strip().lstrip("#>").strip() for each in markdown.strip().splitlines())
    return "\n".join(lines).replace("**", "").replace("__", "")


def shortened(text: str) -> str:
    """Its first line, cut at a word."""
    first = text.partition("\n")[0]
    if len(first) <= SHORT:
        return first + ("…" if first != text else "")
    return first[:SHORT].rpartition(" ")[0] + "…"
