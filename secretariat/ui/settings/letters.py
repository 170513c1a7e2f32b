"""The wordings of letters: the text as it reads for an invented member, and the merge fields to put into it."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import Any

from PySide6.QtWidgets import QVBoxLayout

from secretariat.application import Application
from secretariat.application.wordings import WORDINGS, example, wording_named
from secretariat.association.commands import SetWording
from secretariat.association.phrases import delivered_subject
from secretariat.association.service import WordingChanged
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.text import squeeze
from secretariat.directory.phrases import COPIED, LETTER, OWN, own_letters
from secretariat.mailing.phrases.passages import parse
from secretariat.mailing.phrases.wordings import WordingKind, WrongWording, check_wording
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.drafts import wording_draft
from secretariat.ui.letters.fields import FieldList
from secretariat.ui.letters.paragraph_text import ParagraphText
from secretariat.ui.letters.replacing import ChangedStrip, may_replace
from secretariat.ui.letters.sheet import LetterSheet
from secretariat.ui.live import Live
from secretariat.ui.settings.section import Section
from secretariat.ui.widgets.basics import Pill, boxed, button, column, fill, label, line, named, row, set_shown
from secretariat.ui.widgets.fields import ComboField

_Read = tuple[str, str, str, frozenset[str], tuple[str, datetime] | None]


class LettersSection(Section):
    """The letter at the left, its fields at the right; a wrong text is never recorded."""

    def __init__(self, context: UiContext, window: Any) -> None:
        super().__init__(
            context,
            window,
            _("Letters"),
            _("The letter as it reads. Choose a field to put it where you type."),
        )
        self._kind: WordingKind = WORDINGS[0]
        self._recorded = ("", "")
        self._copied = LETTER.name  # what a new model begins with
        self.which = named(ComboField([(each.name, _(each.label)) for each in WORDINGS]), _("Letter"))
        self.which.setMinimumContentsLength(24)
        self.which.activated.connect(lambda _at: self._choose(self.which.value()))
        self.draft = Pill(_("Draft kept"), "neutral", "none", small=True, parent=self)
        self.draft.hide()
        fill(self.head, self.draft, self.which)
        self.subject = named(ParagraphText(is_framed=True), _("Subject"))
        self.subject.typed.connect(self._typed)
        self.about = boxed(_titled(_("Subject"), self.subject))
        self.text = LetterSheet()
        self.text.setMinimumSize(260, 260)
        self.fields = FieldList()
        self.fields.setMinimumSize(220, 260)
        self.text.take_from(self.fields)
        sides = row((_titled(_("Text"), self.text, 1), 3), (_titled(_("Insert into the letter"), self.fields, 1), 1),
                    spacing=16)
        self.changed = ChangedStrip(self._see_newer)
        self._watch, self._newer = Live(self, context), ("", "")  # it goes on reading while one types
        self.body.add(self.changed, self.about, (sides, 1))
        self.bundled = button(_("Take the text of the program again"), "quiet", on=self._bundled)
        self.record = button(_("Save"), "primary", on=self.save)
        fill(self.outer, line(), row(self.bundled, None, self.record, margins=(24, 10, 24, 12)))
        self.text.changed.connect(self._typed)

    def load(self) -> None:
        name = self._kind.name
        source = self._copied if name == OWN else name

        def read(app: Application) -> _Read:
            texts = app.association
            subject = "" if name == OWN else texts.subject(name)
            return name, subject, texts.wording(source), texts.changed_wordings(), texts.wording_changed(name)

        self.read(read, self._show)
        self._watch.ask(read, self._tell_newer)

    def _show(self, found: _Read) -> None:
        name, subject, text, changed, _by = found
        kind = self._kind
        if name != kind.name:
            return
        self._recorded = subject, text
        offered = [(each.name, _(each.label)) for each in (*WORDINGS, *own_letters(changed))]
        self.which.set_options([*offered, (OWN, _("New model"))] if name == OWN else offered)
        self.which.set_value(name)
        self.bundled.setText(_("Delete this model") if self._is_own() else _("Take the text of the program again"))
        set_shown(self.bundled, name != OWN)
        set_shown(self.about, self._is_own() or bool(delivered_subject(name)))
        draft = self.context.drafts.get(wording_draft(name))
        if draft is not None:
            subject, text = str(draft.get("subject", subject)), str(draft["text"])
        self.text.set_kind(kind)
        self.fields.offer(kind)
        if (subject, text) != self._texts():
            values = example(kind)
            self.subject.show_nodes(parse(subject), values)
            self.text.set_readers(values)
            self.text.set_template(text)
        set_shown(self.draft, draft is not None)

    def _texts(self) -> tuple[str, str]:
        return self.subject.source(), self.text.template()

    def show_kind(self, name: str) -> None:
        """Show the text of that name."""
        self._choose(name)

    def begin_copy(self, name: str) -> None:
        """Begin a model of the association's own with the text of that name; its subject will be what it is called."""
        self._copied = name if name.startswith(OWN) or wording_named(name) in COPIED else LETTER.name
        self._choose(OWN)
        self.subject.setFocus()

    def _tell_newer(self, found: _Read) -> None:
        name, subject, text, _changed, by = found
        self._newer = subject, text
        is_typed = name != OWN and self.context.drafts.get(wording_draft(name)) is not None
        if is_typed and self._newer not in (tuple(self._typed_over()), self._texts()):
            self.changed.tell(self.context, by)
        else:
            self.changed.forget()

    def _see_newer(self) -> None:
        self._forget()
        self._recorded = self._newer
        self.subject.show_nodes(parse(self._newer[0]), example(self._kind))
        self.text.rewrite(self._newer[1])
        self.text.focus_text()
        self.changed.forget()

    def _is_own(self) -> bool:
        return self._kind.name.startswith(OWN)

    def _choose(self, name: str) -> None:
        self._kind = wording_named(name)
        self.load()

    def save(self) -> None:
        """Record the text when it can be filled in."""
        subject, text = self._texts()
        if text.strip():
            try:
                check_wording(self._kind, text, example(self._kind), subject)
            except WrongWording as wrong:
                self.refuse(wrong)
                return
        if self._kind.name == OWN:
            self._add_model(subject, text)
            return
        former_subject, former_text = self._typed_over()
        self._record(SetWording(name=self._kind.name, body=text, subject=subject, over=(former_subject, former_text)))

    def _add_model(self, subject: str, text: str) -> None:
        if not subject.strip() or "{" in subject:
            self.refuse(Refusal(N_("Give it a subject first: the model is called by it.")))
            self.subject.setFocus()
            return
        app, command = self.app, SetWording(name=f"{OWN}{squeeze(subject)}", body=text, subject=subject, over=("", ""))

        def added(_result: object) -> None:
            self._forget()
            self._choose(command.name)

        def refused(refusal: Refusal) -> None:
            is_taken = isinstance(refusal, WordingChanged)
            self.refuse(Refusal(N_("Another model is called so already: change the subject.")) if is_taken else refusal)

        act(self.context, lambda _progress: app.association.set_wording(command), on_done=self._done(added),
            on_refused=refused, owner=self)  # fmt: skip

    def _record(self, command: SetWording) -> None:
        def refused(refusal: Refusal) -> None:
            if not isinstance(refusal, WordingChanged):
                self.refuse(refusal)
            elif may_replace(self.context, self, refusal):
                self._record(replace(command, over=None))

        app = self.app
        act(self.context, lambda _progress: app.association.set_wording(command),
            on_done=self._done(lambda _result: self._forget()), on_refused=refused, owner=self)  # fmt: skip

    def _bundled(self) -> None:
        command = SetWording(name=self._kind.name, body="")
        if self._is_own():  # « Annuler » brings it back
            self._forget()
            self._choose(LETTER.name)
        elif not self.context.ask(
            self,
            _("Take the text of the program again?"),
            _("It takes the place of your own text of this letter, and of what you typed and did not save."),
            verb=_("Take the text of the program"),
            safe=_("Keep my text"),
        ):
            return
        self.change(lambda app: app.association.set_wording(command), then=lambda _result: self._forget())

    def _typed(self) -> None:
        subject, text = self._texts()
        is_changed = (subject, text) != self._recorded
        if is_changed:
            draft = {"subject": subject, "text": text, "over": self._typed_over()}
            self.context.drafts.keep(wording_draft(self._kind.name), draft)
        else:
            self.context.drafts.forget(wording_draft(self._kind.name))
        set_shown(self.draft, is_changed)

    def _typed_over(self) -> list[str]:
        """Subject and text as they were recorded when the draft was begun."""
        return list((self.context.drafts.get(wording_draft(self._kind.name)) or {}).get("over", self._recorded))

    def _forget(self) -> None:
        self.context.drafts.forget(wording_draft(self._kind.name))


def _titled(title: str, widget: Any, stretch: int = 0) -> QVBoxLayout:
    return column(label(title, "field"), (widget, stretch), spacing=4)
