"""Changing the text of the desk: the readers and the options make room, and the page follows what is typed."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, QTimer

from secretariat.application.wordings import refuse_wrong
from secretariat.association.commands import SetWording
from secretariat.association.phrases import delivered_subject, delivered_wording
from secretariat.association.service import WordingChanged
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.base.text import squeeze
from secretariat.directory.phrases import LETTER, OWN
from secretariat.mailing.phrases.wordings import field_named
from secretariat.mailing.printing import Correspondence, Remedy
from secretariat.ui.act import act
from secretariat.ui.letters.replacing import may_replace
from secretariat.ui.mailing.desk_drafts import typed_name
from secretariat.ui.mailing.desk_origins import may_add, place_of
from secretariat.ui.mailing.desk_text import TextEditor

if TYPE_CHECKING:
    from secretariat.ui.mailing.desk import WritingPage

PREVIEW_WIDTH = 436


class Rewriting(QObject):
    """What is typed is a draft until it is kept, for this sending; « Annuler » brings the text before back."""

    def __init__(self, desk: WritingPage) -> None:
        super().__init__(desk)
        self._desk, self._context = desk, desk.context
        self._before: Correspondence | None = None
        self._in_force = "", ""  # the subject and the body of the association, as they were read before typing
        self._newer = "", ""  # as they were read last
        self._changed: tuple[str, datetime] | None = None  # by whom, and when
        self.is_of_emails = False  # who is shown gets no page of it
        self._own: dict[str, tuple[str, str]] = {}  # subject and body that were kept for this sending, by kind

    @cached_property
    def editor(self) -> TextEditor:
        """Built when a text is first changed."""
        made = TextEditor()
        made.typed.connect(self._typed)
        made.kept.connect(self._keep)
        made.given_up.connect(self._give_up)
        made.original_asked.connect(self._restore)
        made.newer_asked.connect(self._see_newer)
        made.preview_asked.connect(self._desk.show_parts)
        made.sheet.origin_asked.connect(self._go_to_origin)
        self._desk.middle.insertWidget(0, made, 1)
        self._desk.below.addWidget(made.foot)
        return made

    def show_editor(self, *, is_narrow: bool) -> bool:
        """Show the editor with its buttons, or hide it; whether the message has its place beside it, or instead."""
        if "editor" not in vars(self):
            return True
        editor = self.editor
        is_previewed = is_narrow and editor.preview.isChecked()
        editor.setVisible(self.is_open and not is_previewed)
        editor.foot.setVisible(self.is_open)
        editor.set_narrow(is_narrow)
        return not self.is_open or not is_narrow or is_previewed

    @property
    def is_open(self) -> bool:
        return self._before is not None

    # What the desk shows

    def forget(self) -> None:
        """Another text is begun."""
        if self.is_open:
            self._bring_back()
            self._show_readers()
        self._own.clear()

    def kept(self) -> list[str]:
        """Subject and body that were kept for this sending, if any."""
        text = self._desk.text
        return list(self._own.get(text.kind, ())) if text is not None else []

    def restore(self, text: Correspondence, kept: Sequence[str]) -> None:
        """Bring back what :meth:`kept` gave."""
        if kept:
            subject, body = kept
            self._own[text.kind] = subject, body

    def join(self, text: Correspondence, changed: tuple[str, datetime] | None) -> Correspondence:
        """What was read, in the words of this sending; what is being typed goes on, to the readers of now."""
        self._newer, self._changed = (text.subject, text.body), changed
        if self.is_open:
            self._tell_newer()
        else:
            self._in_force = self._newer
        if text.kind in self._own:
            text = _reworded(text, *self._own[text.kind])
        if self._before is None or self._before.kind != text.kind:
            self._before = None
            return text
        self._before = text
        return _reworded(text, *self.editor.texts())

    # Changing it

    def open(self) -> None:
        """Show the text as it reads for whoever is being read, once all of them are shown, with what was typed before
        and not kept."""
        self._desk.reading.when_shown(self._read_values)

    def _read_values(self) -> None:
        desk, text = self._desk, self._desk.text
        if text is not None and not self.is_open:
            people = [(each.addressee, desk.readers.by_email(each)) for each in desk.readers.chosen()]
            act(
                self._context,
                lambda _progress: [{**text.values(each), "by_email": way} for each, way in people],
                lane="files",
                owner=desk,
                on_done=partial(self._open, text),
            )

    def _open(self, text: Correspondence, people: Sequence[Mapping[str, Any]]) -> None:
        desk, reader = self._desk, self._desk.reader()
        if text is not desk.text:  # it was read again meanwhile
            self.open()
            return
        draft = self._context.drafts.get(self._draft_name()) or {}
        is_printed = desk.options.ticks().get(text.own) or reader is None or desk.readers.on_paper(reader)
        self.is_of_emails = not (is_printed or text.remark)
        self.editor.open_text(
            text.wording,
            str(draft.get("subject", text.subject)),
            str(draft.get("text", text.body)),
            {**text.values(reader.addressee), "by_email": self.is_of_emails} if reader is not None else {},
            people,
        )
        self.editor.offer_next(is_model=text.kind == LETTER.name, is_asked=not desk.is_of_model)
        self.editor.set_read_only(self._context.opened.store.is_read_only)
        self._offer_original()
        self._before = text
        desk.follow()
        desk.show_parts()
        desk.header.show_standing("", "")
        desk.message.say_obstacle("")  # it is being written
        begin = self.editor.subject.setFocus if text.kind == OWN else self.editor.sheet.focus_text
        QTimer.singleShot(0, self.editor.sheet, begin)  # once it is shown
        if draft:
            subject, body = draft.get("over", self._in_force)
            self._in_force = subject, body  # a colleague may have changed it since
            self._tell_newer()
            self._typed()

    def _tell_newer(self) -> None:
        if self._newer not in (self._in_force, self.editor.texts()):
            self.editor.changed.tell(self._context, self._changed)

    def _typed(self) -> None:
        """The message beside shows what is typed."""
        before, now = self._before, self._desk.text
        if before is None or now is None:
            return
        subject, body = self.editor.texts()
        self._offer_original()
        self._context.drafts.keep(self._draft_name(), {"subject": subject, "text": body, "over": list(self._in_force)})
        self._desk.header.show_standing(_("Draft kept"), "neutral")
        try:
            refuse_wrong(before.wording, subject, body)
            self._desk.text = replace(before.with_body(body), subject=subject, joined=now.joined)
        except Refusal as refusal:
            self.editor.show_fault(str(refusal))
        else:
            self.editor.show_fault("")
            self._desk.follow()
        if may_add(self._desk.place):
            self._desk.keep_draft()  # whom it is for, to find it again after a crash

    def _keep(self) -> None:
        """Go on with this text, for this sending; where it is wished, for the next ones of its kind too. A free letter
        is written for one occasion: its text becomes a model of its own, called by its subject."""
        if self._context.opened.store.is_read_only:
            return
        self._typed()
        text = self._desk.text
        if text is None or not self.editor.fault.isHidden():
            return
        if not text.body.strip():
            self.editor.show_fault(_("Write the text first."))
            return
        if self._before is not None and (text.subject, text.body) != (self._before.subject, self._before.body):
            self._desk.say_tried("")  # that was another text
        is_kept = self.editor.for_next.isChecked()
        is_model = text.kind == OWN or (text.kind == LETTER.name and not self._desk.is_of_model)
        if is_kept and is_model and squeeze(text.known_as) in ("", text.title):
            self.editor.show_fault(_("Give it a subject first: the model is called by it."))
            self.editor.subject.setFocus()
            self.editor.subject.selectAll()
            return
        if is_model or not is_kept:
            self._own[text.kind] = text.subject, text.body
            self._desk.keep_draft()
        if not is_kept:
            self.close()
            return
        name, over = (f"{OWN}{squeeze(text.known_as)}", ("", "")) if is_model else (text.kind, self._in_force)
        self._record(SetWording(name=name, body=text.body, subject=text.subject, over=over), is_model=is_model)

    def _record(self, command: SetWording, *, is_model: bool) -> None:
        def refused(refusal: Refusal) -> None:
            if not isinstance(refusal, WordingChanged):
                self.editor.show_fault(str(refusal))
            elif is_model:
                self.editor.show_fault(_("Another model is called so already: change the subject, or keep no model."))
            elif may_replace(self._context, self.editor, refusal):
                self._record(replace(command, over=None), is_model=False)

        app = self._context.opened
        act(
            self._context,
            lambda _progress: app.association.set_wording(command),
            on_done=lambda _none: self.close() if is_model else self._kept_for_next(),
            on_refused=refused,
            owner=self.editor,
        )

    def _kept_for_next(self) -> None:
        self._own.clear()
        self.close()

    def _give_up(self) -> None:
        """« Annuler »: what was typed is let go, and comes back by the notice."""
        desk, name, place = self._desk, self._draft_name(), self._desk.place
        before, (subject, body) = self._before, self.editor.texts()
        self._bring_back()
        self.close()

        def take_up() -> None:
            self._context.drafts.keep(name, {"subject": subject, "text": body})
            if place is not None:
                self._context.go_to(place)
                if not desk.is_of_model:
                    self.open()

        if before is not None and (subject, body) != (before.subject, before.body):
            self._context.notify(_("What you typed is given up."), action=_("Take it up again"), on_action=take_up)

    def _bring_back(self) -> None:
        """The words from before; files that were joined meanwhile stay."""
        if self._before is not None and self._desk.text is not None:
            self._desk.text = replace(self._before, joined=self._desk.text.joined)

    def _draft_name(self) -> str:
        return typed_name(self._desk.draft_name())

    def close(self) -> None:
        """Show the readers again with the text that stands; the draft is no longer needed."""
        if self._before is not None:
            self._context.drafts.forget(self._draft_name())
        self._go_back()

    def leave(self) -> None:
        """Échap: back to the readers with the text as it was; what is typed stays a draft."""
        if self._before is not None and self.editor.texts() != (self._before.subject, self._before.body):
            self._typed()  # the last keys too, whose pause is not over
            self._context.notify(_("What you typed is put aside: it leaves only after “Keep this text”."))
        self._bring_back()
        self._go_back()

    def _go_back(self) -> None:
        self._show_readers()
        if self._desk.is_of_model:
            self._desk.leave()

    def _show_readers(self) -> None:
        desk, self._before = self._desk, None
        desk.show_parts()
        (desk if desk.list.isHidden() else desk.list.table).setFocus()  # else it goes to the notice, and the keys too
        desk.check()

    def _restore(self) -> None:
        """Bring back the text as it was delivered; « Annuler » takes it away again."""
        if self._before is not None:
            bring_back = partial(self.editor.rewrite, *self.editor.texts())
            self.editor.rewrite(*self._delivered())
            self._context.notify(_("The original text is back."), action=_("Undo"), on_action=bring_back)

    def _see_newer(self) -> None:
        self._in_force = self._newer
        self.editor.rewrite(*self._newer)
        self.editor.sheet.focus_text()
        self.editor.changed.forget()

    def _offer_original(self) -> None:
        self.editor.original.setEnabled(self._delivered() not in (("", ""), self.editor.texts()))

    def _delivered(self) -> tuple[str, str]:
        """The subject and the text as they were delivered; nothing of a model of the association's own."""
        kind = self._desk.text.kind if self._desk.text is not None else OWN
        return ("", "") if kind.startswith(OWN) else (delivered_subject(kind), delivered_wording(kind))

    def _go_to_origin(self, name: str) -> None:
        """Go where the value of a field is changed; what is typed here stays."""
        text, reader, field = self._desk.text, self._desk.reader(), field_named(name)
        if text is not None and reader is not None and field is not None:
            self._context.go_to(place_of(field, text, reader.id))


def _reworded(text: Correspondence, subject: str, body: str) -> Correspondence:
    """The same in other words; where they no longer fit, nothing leaves and it says why."""
    try:
        return replace(text.with_body(body), subject=subject)
    except Refusal as refusal:
        return replace(text, subject=subject, body=body, obstacle=str(refusal), remedy=Remedy.TEXT)
