"""What is asked for a moment above a vote: who takes no part in it, and whether it is secret."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QTimer, Signal
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.base.i18n import _, ngettext
from secretariat.meetings.voting.rows import ResolutionRow, VoteSheet
from secretariat.meetings.voting.rules.words import METHOD_LABELS, VoteMethod
from secretariat.ui.sitting.digits import CountField
from secretariat.ui.sitting.finder import Finder
from secretariat.ui.sitting.picker import PersonPicker
from secretariat.ui.sitting.state import LiveSitting
from secretariat.ui.widgets.basics import boxed, button, clear, column, label, named_line, row
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.plain import PlainMenu


class RecusalPanel(Card):
    """Who takes no part in the vote; hidden until it is asked for."""

    given = Signal(int, str)
    taken_back = Signal(int)
    left = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(20, 12, 20, 12), spacing=8, parent=parent)
        self._chosen: int | None = None
        self._live: LiveSitting | None = None
        self.picker = PersonPicker(_("Who takes no part in this vote?"), _("Answers"))
        self.picker.most_lines = 3
        self.reason = named_line(_("Reason, then Enter"))
        self._names = column(spacing=2)
        self.add(
            row(
                label(_("Takes no part in this vote"), "sub"),
                None,
                button(_("Close"), "link", compact=True, on=self.leave),
            ),
            self.picker,
            self.reason,
            self._names,
        )
        self.picker.picked.connect(self._choose)
        self.picker.nobody.connect(self.picker.say)
        self.picker.field.left_out.connect(self.leave)
        self.reason.returnPressed.connect(self._give)
        self.hide()

    def set_live(self, live: LiveSitting, finder: Finder) -> None:
        """Look among those with a vote in this sitting."""
        self._live = live
        self.picker.finder = finder
        self.picker.keep = live.moment.electors.__contains__

    def show_resolution(self, resolution: ResolutionRow) -> None:
        """Show who steps aside already."""
        clear(self._names)
        for each in resolution.recused:
            text = _("{name}: {reason}", name=each.name, reason=each.reason) if each.reason else each.name
            back = button(_("Takes part again"), "link", compact=True)
            back.setAccessibleName(_("{name} takes part again", name=each.name))
            back.clicked.connect(lambda _checked=False, party_id=each.party_id: self.taken_back.emit(party_id))
            self._names.addWidget(boxed(row(label(text), back, None)))

    def begin(self) -> None:
        """Ask who."""
        self._chosen = None
        self.picker.clear()
        self.reason.clear()
        self.reason.hide()
        self.show()
        self.picker.field.setFocus()

    def leave(self) -> None:
        """Close the panel."""
        self.hide()
        self.left.emit()

    def _choose(self, party_id: int, _with_control: bool) -> None:
        if not party_id or self._live is None:
            return
        self._chosen = party_id
        self.picker.field.setText(self._live.name(party_id))
        self.picker.answers.hide()
        self.reason.show()
        self.reason.setFocus()

    def _give(self) -> None:
        if self._chosen is not None:
            self.given.emit(self._chosen, self.reason.text().strip())
            # Once this Entrée is over: it must not open the vote that gets the focus.
            QTimer.singleShot(0, self, self.leave)


def secrecy_sentence(sheet: VoteSheet) -> str:
    """« Scrutin secret de droit si 2 votants sur 14 le demandent (art. 9) »."""
    needed, article = sheet.secret_if_asked_by, sheet.secret_article
    if needed is None:
        said = _("Nobody can impose a secret ballot")
    else:
        said = ngettext(
            "Secret ballot as soon as {count} voter of {present} asks for it",
            "Secret ballot as soon as {count} voters of {present} ask for it",
            max(needed, 1),
            present=len(sheet.voters),
        )
    return f"{said} ({article})" if article else said


def method_menu(
    parent: QWidget, sheet: VoteSheet, choose: Callable[[VoteMethod], None], ask_secret: Callable[[], None]
) -> QMenu:
    """The ways of voting; below, what the statutes say of a secret ballot, which voters may ask for."""
    menu = PlainMenu(parent)
    for method in VoteMethod:
        action = menu.addAction(_(METHOD_LABELS[method]))
        action.setCheckable(True)
        action.setChecked(method is sheet.resolution.method)
        action.triggered.connect(lambda _checked=False, chosen=method: choose(chosen))
    menu.addSeparator()
    asked = menu.addAction(secrecy_sentence(sheet) + ("…" if sheet.secret_if_asked_by is not None else ""))
    asked.setEnabled(sheet.secret_if_asked_by is not None)
    asked.triggered.connect(lambda _checked=False: ask_secret())
    return menu


class SecrecyPanel(Card):
    """How many ask for a secret ballot; hidden until it is asked for."""

    given = Signal(int)
    left = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(20, 12, 20, 12), spacing=8, parent=parent)
        self.rule = label("", "small", wrap=True)
        self.count = CountField(_("How many voters ask for it?"))
        self.refused = label("", "small", tone="bad", wrap=True)
        self.keep = button(_("Hold a secret ballot"), "primary", on=self.act)
        self.add(
            row(
                label(_("Secret ballot asked for"), "sub"),
                None,
                button(_("Close"), "link", compact=True, on=self.leave),
            ),
            self.rule,
            row(label(_("How many voters ask for it?"), "medium"), self.count, self.keep, None),
            self.refused,
        )
        self.count.moved.connect(lambda _field, by: self.act() if by > 0 else None)
        self.hide()

    def begin(self, sheet: VoteSheet) -> None:
        """Ask how many."""
        self.rule.setText(f"{secrecy_sentence(sheet)}.")
        self.count.clear()
        self.refuse("")
        self.show()
        self.count.setFocus()

    def refuse(self, text: str) -> None:
        """Say why it is not granted."""
        self.refused.setText(text)
        self.refused.setVisible(bool(text))

    def act(self) -> None:
        """Entrée."""
        if self.count.number:
            self.given.emit(self.count.number)

    def leave(self) -> None:
        """Close the panel."""
        self.hide()
        self.left.emit()
