"""What is chosen on the desk: which text, from whom, who else, which way to an only reader, files that go along."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject

from secretariat.base.i18n import _
from secretariat.directory.places import WritingToGuests, WritingToMembers
from secretariat.mailing.printing import Correspondence
from secretariat.mailing.rows import File
from secretariat.members.rules import State
from secretariat.ui.act import act
from secretariat.ui.mailing.desk_aside import reason_text
from secretariat.ui.mailing.desk_compose import enclosures, read_file
from secretariat.ui.mailing.desk_drafts import has_words
from secretariat.ui.mailing.desk_origins import may_add, reading
from secretariat.ui.mailing.desk_readers import Ways
from secretariat.ui.widgets.basics import button

if TYPE_CHECKING:
    from secretariat.ui.mailing.desk import WritingPage

_SIGNERS = "signers"


class Choices(QObject):
    """Carries out what the options and the list ask."""

    def __init__(self, desk: WritingPage) -> None:
        super().__init__(desk)
        self._desk = desk
        self.files: dict[str, str] = {}  # where those that were joined lie, by name
        desk.list.added.connect(self._add)
        options = desk.options
        options.kind_chosen.connect(self._choose_kind)
        options.sender_chosen.connect(self._choose_sender)
        options.signer_chosen.connect(self._choose_signer)
        options.ways_chosen.connect(self._choose_ways)
        options.join_asked.connect(self._join)

    def show_enclosures(self, text: Correspondence, ticks: Mapping[str, bool]) -> None:
        """What may go with a text: as it was ticked, else as is usual."""
        offered = enclosures(text)
        self._desk.options.show_enclosures(offered, [each.key for each in offered if ticks.get(each.key, each.is_on)])

    def _choose_sender(self, key: str) -> None:
        self._desk.senders.choose(key)
        self._desk.show_senders()
        self._desk.chosen_changed()

    def signed(self, text: Correspondence) -> Correspondence:
        """A text signed by whoever signed the last one of its kind at this seat, if that was chosen."""
        name = self._desk.context.settings.ui.get(_SIGNERS, {}).get(text.kind, "")
        self._desk.options.show_signers(text.signers, name)
        return text.signed_by(name)

    def _choose_signer(self, name: str) -> None:
        desk, settings = self._desk, self._desk.context.settings
        if desk.text is not None:
            settings.ui[_SIGNERS] = {**settings.ui.get(_SIGNERS, {}), desk.text.kind: name}
            settings.save()
            desk.ask()

    def _choose_kind(self, kind: str) -> None:
        """Write another text to the same readers."""
        desk = self._desk
        desk.keep_draft()
        if not has_words(desk.context.drafts, desk.draft_name()):
            desk.context.drafts.forget(desk.draft_name())  # its readers go on to the other text
        if isinstance(desk.place, (WritingToMembers, WritingToGuests)):
            desk.place = replace(desk.place, kind=kind)
            desk.read = reading(desk.place)
            desk.ask()

    def _choose_ways(self, ways: Ways) -> None:
        reader = self._desk.reader()
        if reader is not None:
            self._desk.readers.set_ways(reader, ways)
            self._desk.chosen_changed()

    def _add(self, party_id: int, person: str) -> None:
        """Write to somebody else too, and show what he gets; a member that was found by a person, to that person."""
        desk = self._desk
        known = desk.readers.all.get(party_id)
        if known is not None:
            desk.list.include(known)
            if may_add(desk.place) and person and known.addressee.person not in ("", person):
                said = _(
                    "One reader for each member: {new} takes the place of {old}.",
                    new=person,
                    old=known.addressee.person,
                )
                desk.context.notify(said, kind="warning")
        if may_add(desk.place) and (known is None or person):
            desk.added = {**desk.added, party_id: person}
            desk.ask()
            desk.reading.when_shown(lambda: desk.list.read(party_id))
        elif known is None:
            desk.context.notify(_("This text is not for this member."), kind="refused")

    def offer_somebody(self) -> None:
        """Where there is no message to show, say why and what can be done."""
        desk = self._desk
        everybody = list(desk.readers.all.values())
        left_out = desk.readers.left_out(everybody[0]) if len(everybody) == 1 else None
        if not desk.readers.all:
            find = button(_("Add"), icon="plus", on=desk.list.find_by_name)
            everyone = button(_("All active members"), icon="people", on=self.add_everybody)
            said = _("Find by name whom you write to. For a group: tick it among the members, then “Write”.")
            desk.message.say_nobody(_("Nobody is chosen"), said, find, *([everyone] if may_add(desk.place) else []))
        elif left_out is None:
            desk.message.say_nobody(_("Nobody is chosen"), _("Tick at least one person in the list."))
        else:
            remedy = button(_(left_out.remedy.label), on=partial(desk.list.remedy, left_out))
            desk.message.say_nobody(left_out.reader.addressee.name, reason_text(left_out), remedy)

    def add_everybody(self) -> None:
        """Write to all active members."""
        desk, app = self._desk, self._desk.context.opened

        def add(party_ids: tuple[int, ...]) -> None:
            desk.added = dict.fromkeys(party_ids, "")
            desk.list.show_all()
            desk.ask()

        act(
            desk.context,
            lambda _progress: tuple(row.id for row in app.directory.rows() if row.state is State.ACTIVE),
            on_done=add,
            owner=desk,
        )

    def _join(self) -> None:
        """Let a file go with every message."""
        desk = self._desk
        chosen = desk.context.ask_open(desk, _("Attach a file"), ((_("All files"), "*"),))
        if chosen is not None:
            self.join(chosen)

    def join(self, path: Path) -> None:
        """Read a file and tick it; a refusal is told."""
        desk = self._desk
        joined = partial(self._joined, self.files, path)
        act(desk.context, lambda _progress: read_file(path), on_done=joined, owner=desk, lane="files")

    def _joined(self, files: dict[str, str], path: Path, file: File) -> None:
        desk, text = self._desk, self._desk.text
        if text is not None and files is self.files:  # else another letter was begun meanwhile
            files[file.name] = str(path)
            others = tuple(each for each in text.joined if each.name != file.name)
            desk.text = replace(text, joined=(*others, file))
            self.show_enclosures(desk.text, desk.options.ticks() | {file.name: True})
            desk.follow()
