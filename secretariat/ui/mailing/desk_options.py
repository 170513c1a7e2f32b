"""The right of the desk: which text, from whom, what goes with it, and what was made sure of before it leaves."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QFrame, QWidget

from secretariat.association.rows import SignatoryRow
from secretariat.base.formats import enumeration
from secretariat.base.i18n import _, ngettext
from secretariat.mailing.rows import Enclosure
from secretariat.ui.mailing.desk_check import Checked
from secretariat.ui.mailing.desk_readers import Ways
from secretariat.ui.mailing.desk_table import ways_text
from secretariat.ui.widgets.basics import Picture, boxed, clear, column, label, line, row, set_shown
from secretariat.ui.widgets.fields import ComboField, FieldRow
from secretariat.ui.widgets.panels import Panel, ScrollColumn, SectionTitle

WIDTH = 304
_NAMED = 4
_SIGNS = {"ok": "checkcircle", "wait": "clock", "warn": "alert"}


class Assurance(QWidget):
    """One thing that was made sure of, or that is still to be done."""

    def __init__(self) -> None:
        super().__init__()
        self._sign = Picture("clock", "warn_fill", 16)
        self.text, self._detail = label("", "medium", wrap=True), label("", "small", wrap=True)
        self.setLayout(
            row((self._sign, Qt.AlignmentFlag.AlignTop), (column(self.text, self._detail, spacing=0), 1), spacing=10)
        )

    def say(self, tone: str, text: str, detail: str) -> None:
        """``tone`` is ok, wait or warn."""
        self._sign.set_picture(_SIGNS[tone], "ok_fill" if tone == "ok" else "warn_fill")
        self.text.setText(text)
        self._detail.setText(detail)


class DeskOptions(QFrame):
    """``kind_chosen`` gives the name of another wording, ``sender_chosen`` another sender; ``enclosed`` when other
    files go with the text."""

    kind_chosen = Signal(str)
    sender_chosen = Signal(str)
    signer_chosen = Signal(str)
    ways_chosen = Signal(object)
    enclosed = Signal()
    text_asked = Signal()
    join_asked = Signal()
    proof_asked = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.setFixedWidth(WIDTH)
        self.text = SectionTitle(_("Message"), link=_("Change the text"), on_link=self.text_asked.emit, icon="edit")
        self.kinds, self.senders = ComboField(), ComboField()
        self.kinds.activated.connect(lambda _at: self.kind_chosen.emit(self.kinds.value()))
        self.senders.activated.connect(lambda _at: self.sender_chosen.emit(self.senders.value()))
        self.signers, self.ways = ComboField(), ComboField()
        self.signers.activated.connect(lambda _at: self.signer_chosen.emit(self.signers.value()))
        self._signers = FieldRow(_("Signed by"), self.signers)
        self.ways.activated.connect(lambda _at: self.ways_chosen.emit(self.ways.value()))
        self._ways = FieldRow(_("Channel"), self.ways)
        self._ways.hide()
        self.files = SectionTitle(_("Attachments"), link=_("Attach"), on_link=self.join_asked.emit, icon="plus")
        self._boxes: dict[str, QCheckBox] = {}
        self._enclosures = column(spacing=6)
        self.alone, self.full, self.tried, self.refused, self.longer = (Assurance() for _each in range(5))
        self.say_shared(())
        proof = SectionTitle(_("Before it leaves"), link=_("Proof"), on_link=self.proof_asked.emit, icon="printer")
        if proof.link is not None:
            proof.link.setToolTip(_("All letters on paper, to read over; nothing is recorded as sent"))
        body = Panel("surface", margins=(16, 12, 16, 12), spacing=10)
        body.add(
            self.text,
            FieldRow(_("Model"), self.kinds),
            FieldRow(_("Sender"), self.senders),
            self._signers,
            self._ways,
            line(),
            self.files,
            self._enclosures,
        )
        body.add(line(), proof, self.refused, self.longer, self.alone, self.full, self.tried, None)
        self.say_letters((), 0, 0, ())
        self.setLayout(row(line(vertical=True), (ScrollColumn(body), 1), spacing=0))

    def show_kinds(self, kinds: Sequence[tuple[str, str]], kind: str) -> None:
        """The texts that can be written from here, and the one that is."""
        self.kinds.set_options(kinds)
        self.kinds.set_value(kind)

    def show_senders(self, senders: Sequence[tuple[str, str]], sender: str) -> None:
        """In whose name it can be written."""
        self.senders.set_options(senders)
        self.senders.set_value(sender)

    def show_signers(self, signers: Sequence[SignatoryRow], name: str) -> None:
        """Who may sign, where there is a choice; without a ``name``, those who sign by default."""
        usual = [each for each in signers if each.is_default]
        others = [each for each in signers if [each] != usual]
        said = enumeration([each.name for each in usual]) or _("Nobody")
        self.signers.set_options([("", said), *((each.name, f"{each.name} · {each.title}") for each in others)])
        self.signers.set_value(name if any(each.name == name for each in others) else "")
        self._signers.setVisible(bool(others))

    def show_ways(self, ways: Sequence[Ways], chosen: Ways) -> None:
        """How the only reader can be written to; for several, that stands in their list."""
        self.ways.set_options([(each, ways_text(each)) for each in ways])
        self.ways.set_value(chosen)
        self._ways.setVisible(bool(ways))

    def show_enclosures(self, enclosures: Sequence[Enclosure], keys: Collection[str]) -> None:
        """What may go with the text, and what does."""
        labels = {each.key: each.label.replace("&", "&&") for each in enclosures}
        if {key: box.text() for key, box in self._boxes.items()} == labels:
            for key, box in self._boxes.items():
                box.setChecked(key in keys)
            return
        clear(self._enclosures)
        self._boxes.clear()
        for each in enclosures:
            box = self._boxes[each.key] = QCheckBox(labels[each.key])
            box.setChecked(each.key in keys)
            box.toggled.connect(lambda _on: self.enclosed.emit())
            whose = each.detail or (_("In the name of each") if each.is_own else _("The same file for all"))
            is_mailed = each.make and not each.page
            said = label(_("{whose}, by e-mail", whose=whose) if is_mailed else whose, "small", wrap=True)
            if not each.is_printed:
                said = label(_("By e-mail only: only a PDF is printed with letters"), "small", tone="warn", wrap=True)
            self._enclosures.addWidget(boxed(column(box, row(24, said), spacing=0)))

    def ticks(self) -> dict[str, bool]:
        """Of all that is offered, whether it goes with the text."""
        return {key: box.isChecked() for key, box in self._boxes.items()}

    def keys(self) -> tuple[str, ...]:
        """What goes with the text."""
        return tuple(key for key, box in self._boxes.items() if box.isChecked())

    def say_shared(self, addresses: Sequence[str]) -> None:
        """Whether some e-mail addresses stand for several readers."""
        self.alone.setToolTip("\n".join(addresses[:20]))
        if not addresses:
            self.alone.say("ok", _("One message for each person"), _("No duplicate, nobody sees other addresses."))
            return
        count = len(addresses)
        said = ngettext("{count} address gets several messages", "{count} addresses get several messages", count)
        self.alone.say("warn", said, _("One for each person who has it. Untick those who need none."))

    def say_checked(self, checked: Checked | None, count: int, tried_at: str) -> None:
        """What was made sure of for ``count`` readers: nobody gets a gap, and a trial was read."""
        if checked is None:
            self.full.say("wait", _("Reading every text"), _("Nothing leaves before."))
        elif checked.fault:
            self.full.say("warn", _("The text is not complete"), checked.fault)
        else:
            said = ngettext("{count} text checked.", "{count} texts checked.", count)
            self.full.say("ok", _("No empty field"), said)
        if tried_at:
            self.tried.say("ok", _("Trial sent at {time}", time=tried_at), _("Look at it in your own mailbox."))
        else:
            self.tried.say("wait", _("No trial sent yet"), _("Read it again in your own mailbox."))

    def say_letters(self, refused: Sequence[str], letters: int, pages: int, longer: Sequence[str]) -> None:
        """Who gets a letter for an address that was ``refused``, and whose is ``longer`` where they differ."""
        said = ngettext("{count} refused address: on paper", "{count} refused addresses: on paper", len(refused))
        self.refused.say("warn", said, _some(refused))
        set_shown(self.refused, bool(refused))
        whose = _some(longer) or _("See the proof before folding them.")
        self.longer.say("warn", _("Some letters have more pages"), whose)
        set_shown(self.longer, bool(letters and pages % letters))

    def set_read_only(self, is_read_only: bool) -> None:
        """Show everything, change nothing."""
        for each in (self.text.link, self.files.link):
            if each is not None:
                set_shown(each, not is_read_only)
        for box in (self.kinds, self.senders, self.signers, self.ways, *self._boxes.values()):
            box.setEnabled(not is_read_only)


def _some(names: Sequence[str]) -> str:
    return ", ".join(names[:_NAMED]) + ("…" if len(names) > _NAMED else "")
