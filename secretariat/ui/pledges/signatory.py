"""One signatory beside the list, and the same in a line on the record of a member."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.base.formats import date_text
from secretariat.base.i18n import _
from secretariat.directory.places import Pledges
from secretariat.pledges.rows import PledgeRow, SignatoryLine, SignatureRow
from secretariat.ui.context import UiContext
from secretariat.ui.dues.payment import WIDTH
from secretariat.ui.live import Live
from secretariat.ui.pledges.words import leave_words, pill, signature_words
from secretariat.ui.widgets.basics import (
    Avatar,
    KeyCap,
    Pill,
    boxed,
    button,
    clear,
    column,
    icon_button,
    label,
    line,
    row,
)
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.lines import Entry, EntryList
from secretariat.ui.widgets.panels import Inspector, Panel, Section


class SignatorySheet(Inspector):
    """Shows one line with all that he ever signed; ``file_asked`` gives the digest of a proof to open."""

    file_asked = Signal(str)

    def __init__(self) -> None:
        super().__init__(WIDTH, can_enlarge=False)
        self._avatar, self.state = Avatar(size=40, square=True), Pill()
        self.name, self._about = ElidedLabel("", "title"), ElidedLabel("", "small")
        self._asked = label("", "small", wrap=True)
        self.go = button("", "primary", icon="sign")
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        top = Panel("surface", margins=(16, 2, 16, 12), spacing=10)
        top.add(
            row(self._avatar, (column(self.name, self._about, spacing=0), 1), spacing=12),
            row(self.state, (self._asked, 1)),
            row(self.go, KeyCap("Return"), None, self.more, spacing=6),
        )
        self._signatures, section = column(spacing=10), Section(_("Signatures given"))
        section.add(self._signatures)
        self.panel.add_section(top, rule=False)
        self.panel.add_section(section)
        self.panel.body.add(None)

    def show_line(self, who: SignatoryLine, *, can_write: bool) -> None:
        """Say one signatory."""
        self._avatar.set_name(who.name)
        self.name.setText(who.name)
        what = _("No. {number}", number=who.number) if who.number else "" if who.is_member else _("Not a member")
        self._about.setText(" · ".join(filter(None, (what, who.city))))
        state = pill(who)
        self.state.set_state(state.text, state.tone, state.sign)
        asked = _("asked on {date}", date=date_text(who.asked_on)) if who.asked_on else ""
        self._asked.setText("" if not who.is_to_ask else _("request still to leave") if who.is_leaving else asked)
        self.go.setText(
            _("Change the signature") if who.is_signatory or not who.is_counted else _("Record the signature")
        )
        self.go.setEnabled(can_write)
        clear(self._signatures)
        for each in who.signatures:
            self._signatures.addWidget(self._told(each))
        if not who.signatures:
            self._signatures.addWidget(label(_("Nothing yet."), "small"))

    def _told(self, signature: SignatureRow) -> QWidget:
        head = row(label(signature_words(signature), "strong"), None)
        if signature.digest:
            head.addWidget(
                button(_("See the proof"), "link", compact=True, on=partial(self.file_asked.emit, signature.digest))
            )
        said = (
            ", ".join(filter(None, (signature.signer, signature.capacity))),
            signature.email,
            f"{_(signature.means.label)} · {leave_words(signature)}",
            signature.withdrawn_on and _("Taken back on {date}", date=date_text(signature.withdrawn_on)),
        )
        return boxed(column(head, *(label(each, "small", wrap=True) for each in said if each), spacing=1))


class MemberPledges(QWidget):
    """The part « Engagements » of a record; it is there once the association has a text."""

    def __init__(self, record: QWidget, context: UiContext) -> None:
        super().__init__()
        self._context, self._party_id = context, 0
        self._found: Sequence[tuple[PledgeRow, SignatoryLine]] = ()
        self.entries, section = EntryList(), Section(_("Pledges"))
        section.add(self.entries)
        self.setLayout(column(line(), section, spacing=0))
        self._live = Live(record, context)  # this part is hidden while there is nothing to say
        self.hide()

    def show_party(self, party_id: int) -> None:
        """Follow another record."""
        if party_id != self._party_id:
            self._party_id = party_id
            self.entries.set_entries(())
            self._live.ask(lambda app: app.pledges.of_party(party_id), self._show)

    def _show(self, found: Sequence[tuple[PledgeRow, SignatoryLine]]) -> None:
        self._found, known = found, len(self.entries.lines())
        self.entries.set_entries(
            [
                Entry(
                    title=text.title,
                    detail=signature_words(who.signature) if who.signature else "",
                    icon="sign",
                    pills=(pill(who),),
                    tip=_("Open the pledges"),
                )
                for text, who in found
            ]
        )
        for at, each in list(enumerate(self.entries.lines()))[known:]:
            each.clicked.connect(lambda _checked=False, at=at: self._open(at))
        self.setVisible(bool(found))

    def _open(self, at: int) -> None:
        self._context.go_to(Pledges(self._found[at][0].id, self._party_id))
