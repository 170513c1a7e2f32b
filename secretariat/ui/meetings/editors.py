"""The forms of the tab: a meeting, an item of its agenda, the title of a document."""

from __future__ import annotations

from datetime import date, time
from typing import Any

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QWidget

from secretariat.association.phrases import check_coming
from secretariat.association.rules import ASSEMBLIES, MEETING_KIND_LABELS, MeetingKind
from secretariat.base.dates import Tense
from secretariat.base.i18n import _, labels, pgettext
from secretariat.bodies.rows import BodyRow
from secretariat.bodies.rules import BodyKind
from secretariat.meetings.commands import SaveAgendaItem, SaveDocument, SaveMeeting
from secretariat.meetings.rows import AgendaRow, DocumentRow, MeetingSheet
from secretariat.meetings.rules import BALLOT_LABELS, Ballot
from secretariat.meetings.rules.subjects import Subject, own_words, standard_text, subject_of, usual_ballot
from secretariat.ui.drafts import Drafts
from secretariat.ui.widgets.basics import boxed, button, row
from secretariat.ui.widgets.dates import DateEdit, TimeEdit
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.fields import ComboField, EnumField
from secretariat.ui.widgets.form import Form

_BODY_KINDS = {
    MeetingKind.BOARD: (BodyKind.BOARD,),
    MeetingKind.BUREAU: (BodyKind.BUREAU,),
    MeetingKind.COMMISSION: (BodyKind.COMMISSION, BodyKind.CLUB, BodyKind.COMMITTEE),
}


class MeetingForm(Form):
    """The fields of a meeting; those of an assembly only are hidden for the others."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.today = date.today()
        self.known_day: date | None = None
        self._bodies: tuple[BodyRow, ...] = ()
        candidacy = QPlainTextEdit()
        candidacy.setMaximumHeight(72)
        self.kind = EnumField(MeetingKind, MEETING_KIND_LABELS)
        self.body = ComboField([(None, "")])
        self.typical = QCheckBox(_("Begin with the usual agenda, and with what earlier meetings left"))
        self.add("kind", pgettext("meeting", "Kind"), self.kind, 6)
        self.add("body_id", _("Body"), self.body, 6)
        self.add("title", _("Title"), QLineEdit(), help=_("Empty: the usual title"))
        held_on = DateEdit(Tense.COMING, today=self._today)
        self.add("held_on", _("Day"), held_on, 4, required=True, check=self._check_day)
        self.add("starts", _("Start hour"), TimeEdit(), 3, required=True)
        self.add("ends", _("End hour"), TimeEdit(), 3)
        rank = self.add("rank", _("Convocation"), ComboField([(1, _("First")), (2, _("Second"))]), 2)
        self.section(_("Where"))
        self.add("room", _("Room"), QLineEdit(), 6)
        self.add("street", _("Address"), QLineEdit(), 6)
        self.add("postcode", _("Postcode"), QLineEdit(), 3)
        self.add("city", _("Town"), QLineEdit(), 9)
        self.add("video_link", _("Video link"), QLineEdit(), 9)
        self.add("video_opens", _("Opens at hour"), TimeEdit(), 3)
        self.section(_("Convocation"))
        self.add("convened_by", _("Who convenes"), QLineEdit(), 12, help=_("As printed: “the president”"))
        self.of_assembly = (
            rank,
            self.add("proxies_due_on", _("Proxies returned by"), DateEdit(Tense.COMING, today=self._today), 4),
            self.add("proxies_due_at", _("Hour"), TimeEdit(), 3),
            self.add("roll_on", _("Roll drawn up on"), DateEdit(Tense.COMING, today=self._today), 5),
            self.add(
                "candidacies_due_on",
                _("Candidacies close on"),
                DateEdit(Tense.COMING, today=self._today),
                5,
                help=_("Empty: as the statutes say"),
            ),
            self.add("candidacy_text", _("Call for candidates"), candidacy),
        )
        self.add_widget(self.typical)
        self.kind.currentIndexChanged.connect(lambda _at: self._follow_kind())

    def begin(self, bodies: tuple[BodyRow, ...], today: date) -> None:
        """Take the bodies that meet and the association's day."""
        self._bodies, self.today = bodies, today
        self._follow_kind()

    def _follow_kind(self) -> None:
        kind = self.kind.value()
        is_assembly = kind in ASSEMBLIES
        kinds = (BodyKind.ASSEMBLY,) if is_assembly else _BODY_KINDS[kind]
        found = [(body.id, body.name) for body in self._bodies if body.kind in kinds]
        self.body.set_options(found or [(None, _("Made on recording"))])
        for field in self.of_assembly:
            field.setVisible(is_assembly)
        self.typical.setVisible(self.typical.property("offered") is not False)

    def _check_day(self, day: date) -> tuple[str, str] | None:
        return check_coming(day, self.today) if day != self.known_day else None

    def _today(self) -> date:
        return self.today


class MeetingEditor(Editor):
    """Gives a ``SaveMeeting``; the page runs it."""

    def __init__(self, drafts: Drafts, parent: QWidget | None = None) -> None:
        self._sheet: MeetingSheet | None = None
        self._form = MeetingForm()
        super().__init__(
            self._form,
            self._command,
            title=_("New meeting"),
            verb=_("Create the meeting"),
            drafts=drafts,
            draft_name="meeting:new",
            parent=parent,
        )

    @property
    def is_new(self) -> bool:
        return self._sheet is None

    def open_new(self, bodies: tuple[BodyRow, ...], today: date) -> None:
        """An empty form, or the draft that was left."""
        self._sheet = None
        self._form.typical.setProperty("offered", True)
        self._form.typical.setChecked(True)
        values = dict.fromkeys(self._form.fields) | {"kind": MeetingKind.ORDINARY, "rank": 1, "starts": time(18, 30)}
        self._open(values, bodies, today, _("New meeting"), "meeting:new", _("Create the meeting"))

    def open_sheet(self, sheet: MeetingSheet, bodies: tuple[BodyRow, ...]) -> None:
        """The form of a meeting that exists, or the draft of its change."""
        self._sheet = sheet
        self._form.typical.setProperty("offered", False)
        values = {key: getattr(sheet, key) for key in self._form.fields}
        self._open(values, bodies, sheet.today, _("Edit the meeting"), f"meeting:{sheet.id}", _("Record"))

    def _open(
        self, values: dict[str, Any], bodies: tuple[BodyRow, ...], today: date, title: str, draft: str, verb: str
    ) -> None:
        self._form.known_day = None if self._sheet is None else self._sheet.held_on
        self._form.begin(bodies, today)
        self._form.kind.set_value(values["kind"])
        self._form.begin(bodies, today)
        self.record.setText(verb)
        self.begin(values, title=title, draft_name=draft)

    def _command(self, values: dict[str, Any]) -> SaveMeeting:
        form, is_assembly = self._form, values["kind"] in ASSEMBLIES
        return SaveMeeting(
            **{key: each for key, each in values.items() if is_assembly or form.fields[key] not in form.of_assembly},
            with_typical_agenda=form.typical.isVisibleTo(form) and form.typical.isChecked(),
            meeting_id=self._sheet.id if self._sheet else None,
            version=self._sheet.version if self._sheet else None,
        )


class ItemEditor(Editor):
    """Gives a ``SaveAgendaItem`` from the right column; the subject of a new item follows its title until chosen."""

    def __init__(self, drafts: Drafts, parent: QWidget | None = None) -> None:
        self._meeting_id = 0
        self._kind, self._is_secret = MeetingKind.ORDINARY, False
        self._item: AgendaRow | None = None
        self._proposed = Subject.OTHER
        form, title, self._text = Form(), QLineEdit(), QPlainTextEdit()
        self._subject, self._ballot = EnumField(Subject, labels(Subject)), EnumField(Ballot, BALLOT_LABELS)
        self.standard = button(_("Take the standard text"), "link", compact=True, on=self._take_standard)
        self._offer = boxed(row(self.standard, None))
        form.add("title", _("Title"), title, required=True)
        form.add("subject", _("What it is about"), self._subject, help=_("Deadlines and rules follow it."))
        form.add("presenter", _("Presented by"), QLineEdit())
        form.add(
            "ballot",
            _("Decision"),
            self._ballot,
            help=_("The majority is that of the statutes, unless its resolution says another."),
        )
        form.add_widget(self._offer)
        form.add("details", _("Text of the resolution or details"), self._text)
        super().__init__(form, self._command, title=_("Agenda item"), verb=_("Record"), drafts=drafts, parent=parent)
        title.textEdited.connect(self._propose)
        self._text.textChanged.connect(self._offer_standard)
        for field in (self._subject, self._ballot):
            field.currentIndexChanged.connect(self._follow_subject)

    def open_item(self, sheet: MeetingSheet, item: AgendaRow | None) -> None:
        """The form of an item, or an empty one."""
        self._meeting_id, self._kind, self._item, self._proposed = sheet.id, sheet.kind, item, Subject.OTHER
        self._is_secret = sheet.statutes.elections_are_secret
        values = dict.fromkeys(self.form.fields) | {"ballot": Ballot.OPEN, "subject": Subject.OTHER}
        if item is not None:
            values = {key: getattr(item, key) for key in self.form.fields}
        name = f"item:{item.id}" if item else f"item:new:{sheet.id}"
        self.begin(values, title=_("Edit the item") if item else _("New item"), draft_name=name)
        self._offer_standard()

    def _propose(self, title: str) -> None:
        if self._item is None and self._subject.value() is self._proposed:
            before, self._proposed = self._proposed, subject_of(title)
            self._subject.set_value(self._proposed)
            if self._ballot.value() is self._usual_ballot(before):
                self._ballot.set_value(self._usual_ballot(self._proposed))

    def _usual_ballot(self, subject: Subject) -> Ballot:
        return usual_ballot(subject, Ballot.OPEN, elections_are_secret=self._is_secret)

    def _standard_text(self) -> str:
        return "" if self._ballot.value() is Ballot.NONE else standard_text(self._subject.value(), self._kind)

    def _follow_subject(self) -> None:
        """A standard text goes with its subject and its vote; words of one's own stay."""
        typed = self._text.toPlainText()
        is_chosen = self._subject.hasFocus() or self._ballot.hasFocus()
        if is_chosen and typed and not own_words(typed):
            self._take_standard()
        self._offer_standard()

    def _offer_standard(self) -> None:
        self._offer.setVisible(bool(self._standard_text()) and not self._text.toPlainText().strip())
        self.standard.setToolTip(self._standard_text())

    def _take_standard(self) -> None:
        if self.standard.hasFocus():
            self._text.setFocus()
        self._text.setPlainText(self._standard_text())

    def _command(self, values: dict[str, Any]) -> SaveAgendaItem:
        return SaveAgendaItem(
            **values,
            meeting_id=self._meeting_id,
            item_id=self._item.id if self._item else None,
            version=self._item.version if self._item else None,
        )


class DocumentEditor(Editor):
    """Gives a ``SaveDocument`` without a file: a document that is expected, or its new title."""

    def __init__(self, drafts: Drafts, parent: QWidget | None = None) -> None:
        self._meeting_id = 0
        self._document: DocumentRow | None = None
        form = Form()
        form.add(
            "title",
            _("Title of the document"),
            QLineEdit(),
            required=True,
            help=_("Recorded as expected; attach its file when it is there."),
        )
        super().__init__(form, self._command, title=_("Document"), verb=_("Record"), drafts=drafts, parent=parent)

    def open_document(self, meeting_id: int, document: DocumentRow | None) -> None:
        """The title of a document, or of a new one."""
        self._meeting_id, self._document = meeting_id, document
        name = f"document:{document.id}" if document else f"document:new:{meeting_id}"
        self.begin(
            {"title": document.title if document else ""},
            title=_("Rename the document") if document else _("New document"),
            draft_name=name,
        )

    def _command(self, values: dict[str, Any]) -> SaveDocument:
        return SaveDocument(
            meeting_id=self._meeting_id,
            title=values["title"],
            document_id=self._document.id if self._document else None,
            version=self._document.version if self._document else None,
        )
