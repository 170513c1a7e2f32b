"""The forms of a body and of a mandate."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base.dates import Tense
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _, pgettext
from secretariat.bodies.commands import SaveBody, SaveMandate
from secretariat.bodies.rows import BodyRow, MandateRow, PersonChoice
from secretariat.bodies.rules import (
    BODY_LABELS,
    GROUPS,
    JOINING_LABELS,
    ORIGIN_LABELS,
    SIGNATURE_LABELS,
    BodyKind,
    Function,
    Origin,
    SignaturePower,
)
from secretariat.bodies.rules.titles import printed_title
from secretariat.ui.bodies.person_field import PersonField
from secretariat.ui.drafts import Drafts
from secretariat.ui.widgets.basics import icon_button
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.fields import ComboField, EnumField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.values import CountEdit


class MandateEditor(Editor):
    """Gives a ``SaveMandate``; the view runs it."""

    def __init__(self, drafts: Drafts, parent: QWidget | None = None) -> None:
        self._mandate: MandateRow | None = None
        self._today = date.today()
        self.person = PersonField()
        self._kinds: dict[int, BodyKind] = {}
        self.body, self.function = ComboField([(None, "")]), ComboField([(each, _(each.label)) for each in Function])
        form = Form()
        form.add("body_id", _("Body"), self.body)
        form.add("person", _("Person"), self.person, required=True, check=self.person.check)
        form.add("function", pgettext("mandate", "Function"), self.function, 6)
        form.add("title", _("Printed title"), QLineEdit(), 6, help=_("As printed, for example “Co-president”"))
        signatures = ComboField(
            [(None, _("Does not sign")), *((each, _(SIGNATURE_LABELS[each])) for each in SignaturePower)]
        )
        signature = form.add(
            "signature", _("Signature"), signatures, help=_("How the statutes let the person bind the association.")
        )
        form.add("starts_on", _("Since"), DateEdit(Tense.EITHER, today=lambda: self._today), 6, required=True)
        planned_end = DateEdit(Tense.COMING, today=lambda: self._today)
        form.add("planned_end_on", _("Until (planned)"), planned_end, 6, help=_("Empty: the term of the body"))
        form.add("ended_on", _("Ended on"), DateEdit(Tense.EITHER, today=lambda: self._today), 6)
        form.add("end_reason", _("Reason of the end"), QLineEdit(), 6, help=_("Resignation, end of the employment…"))
        self.replaces = ComboField([(None, "—")])
        self._of_seats = (
            signature,
            form.add("origin", _("Origin"), EnumField(Origin, ORIGIN_LABELS), 6),
            form.add("lot", _("Lot of renewal"), CountEdit(), 6),
            form.add("replaces_id", _("Takes over the seat of"), self.replaces),
        )
        super().__init__(form, self._command, title=_("New mandate"), verb=_("Record"), drafts=drafts, parent=parent)
        self.body.currentIndexChanged.connect(lambda _at: self._follow_body())

    def open_mandate(
        self,
        bodies: Sequence[BodyRow],
        people: Sequence[PersonChoice],
        *,
        mandates: Sequence[MandateRow] = (),
        mandate: MandateRow | None,
        body_id: int | None,
        today: date,
    ) -> None:
        """The form of a mandate, or of a new one in a body."""
        self._mandate, self._today = mandate, today
        self._kinds = {body.id: body.kind for body in bodies}
        self.body.set_options([(body.id, body.name) for body in bodies])
        self.person.set_choices(people)
        values = dict.fromkeys(self.form.fields) | {
            "body_id": body_id or (bodies[0].id if bodies else None),
            "function": Function.MEMBER,
            "starts_on": today,
            "origin": Origin.ELECTED,
        }
        if mandate is not None:
            chosen = next(
                (
                    each
                    for each in people
                    if each.person_id == mandate.person_id and each.organisation_id == mandate.organisation_id
                ),
                PersonChoice(
                    person_id=mandate.person_id,
                    name=mandate.person,
                    organisation="",
                    search_key="",
                    organisation_id=mandate.organisation_id,
                ),
            )
            values = {key: getattr(mandate, key) for key in self.form.fields}
            values |= {"title": mandate.given_title, "person": chosen}
            self.person.set_choices([*people, chosen])
        seats = sorted(mandates, key=lambda each: (each.starts_on, each.id), reverse=True)
        self.replaces.set_options(
            [
                (None, "—"),
                *(
                    (
                        each.id,
                        _(
                            "{name} ({body}, since {date})",
                            name=each.person,
                            body=each.body,
                            date=short_date(each.starts_on),
                        ),
                    )
                    for each in seats
                    if mandate is None or each.id != mandate.id
                ),
            ]
        )
        name = f"mandate:{mandate.id}" if mandate else "mandate:new"
        self.begin(values, title=_("Edit the mandate") if mandate else _("New mandate"), draft_name=name)
        self._follow_body()

    @property
    def _kind(self) -> BodyKind:
        return self._kinds.get(self.body.value(), BodyKind.BOARD)

    def _follow_body(self) -> None:
        """One joins a club, as a « Membre »: nobody is elected to it by lots, nor signs for the association there."""
        self.function.set_options([(each, printed_title(each, kind=self._kind)) for each in Function])
        for key, field in self.form.fields.items():
            if field in self._of_seats:
                is_recorded = getattr(self._mandate, key, None) not in (None, Origin.ELECTED)
                field.setVisible(self._kind not in GROUPS or is_recorded)

    def _command(self, values: dict[str, Any]) -> SaveMandate:
        person: PersonChoice | None = values.pop("person")
        return SaveMandate(
            **{key: each for key, each in values.items() if not self.form.fields[key].isHidden()},
            person_id=person.person_id if person else None,
            organisation_id=person.organisation_id if person else None,
            mandate_id=self._mandate.id if self._mandate else None,
            version=self._mandate.version if self._mandate else None,
        )


class BodyEditor(Editor):
    """Gives a ``SaveBody``."""

    delete_requested = Signal(object)  # the BodyRow

    def __init__(self, drafts: Drafts, parent: QWidget | None = None) -> None:
        self._body: BodyRow | None = None
        form = Form()
        form.add("name", _("Name"), QLineEdit(), required=True)
        form.add("kind", pgettext("body", "Kind"), EnumField(BodyKind, BODY_LABELS), 6)
        seats = CountEdit(N_("Type a number of seats, or leave the field empty."), figures=4)
        form.add("seats", _("Seats"), seats, 6, help=_("Empty: no limit"))
        form.add("min_seats", _("Fewest persons"), CountEdit(), 6)
        form.add("term_months", _("Term in months"), CountEdit(), 6, help=_("36 for three years"))
        form.add("lots", _("Renewed in"), CountEdit(), 6, help=_("Lots: 3 for thirds, or empty"))
        self.joining = form.add(
            "is_by_admission",
            _("Who may join"),
            ComboField([(each, _(JOINING_LABELS[each])) for each in (False, True)]),
            help=_("By admission: the group or the board decides on each person who joins."),
        )
        super().__init__(form, self._command, title=_("New body"), verb=_("Record"), drafts=drafts, parent=parent)
        form.changed.connect(lambda _key: self._follow_kind())
        self.delete_button = icon_button(
            "trash", _("Delete the body"), kind="danger", on=lambda: self.delete_requested.emit(self._body)
        )
        self.foot.insertWidget(0, self.delete_button)

    def open_body(self, body: BodyRow | None) -> None:
        """The form of a body, or of a new one."""
        self._body = body
        self.delete_button.setVisible(body is not None)
        values = dict.fromkeys(self.form.fields) | {"kind": BodyKind.COMMISSION, "is_by_admission": False}
        if body is not None:
            values = {key: getattr(body, key) for key in self.form.fields}
        name = f"body:{body.id}" if body else "body:new"
        self.begin(values, title=_("Edit the body") if body else _("New body"), draft_name=name)
        self._follow_kind()

    def _follow_kind(self) -> None:
        """Nobody joins an assembly, a board or a bureau: one is a member, or elected."""
        self.joining.setVisible(self.form.value("kind") in GROUPS)

    def _command(self, values: dict[str, Any]) -> SaveBody:
        return SaveBody(
            **values | {"is_by_admission": values["is_by_admission"] and values["kind"] in GROUPS},
            position=self._body.position if self._body else 0,
            body_id=self._body.id if self._body else None,
            version=self._body.version if self._body else None,
        )
