"""The forms of a project, each opened on the page in the place of its cards."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import time
from decimal import Decimal
from typing import Any

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text, long_date, number, short_date
from secretariat.base.i18n import N_, _, labels
from secretariat.base.money import currency
from secretariat.bodies.rows import BodyRow, PersonChoice
from secretariat.bodies.rules import GROUPS
from secretariat.dues.rows import PayerRow
from secretariat.projects import phrases
from secretariat.projects.commands import (
    FLOORS,
    GiveMarks,
    NameRapporteurs,
    SaveFollowUp,
    SaveProject,
    SaveRules,
    Schedule,
    StopProject,
    WriteOpinion,
)
from secretariat.projects.rows import FollowUpRow, ProjectRow, ReviewRow, SittingChoice
from secretariat.projects.rules import Advance, Opinion, Stop, counted_back
from secretariat.projects.rules.grid import MOST_CRITERIA, TOP
from secretariat.ui.bodies.person_field import PersonField
from secretariat.ui.dues.payer import PayerEdit, payer_words
from secretariat.ui.meetings.beside import BesidePage, naming
from secretariat.ui.projects.sheet import Loaded
from secretariat.ui.widgets.basics import label
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit, TimeEdit
from secretariat.ui.widgets.fields import ComboField, EnumField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.tags import TagsEdit
from secretariat.ui.widgets.values import CountEdit, MoneyEdit, ValueEdit

_MARK = N_("Type a mark from 0 to 5.")


class NoteEdit(ValueEdit[Decimal]):
    """A note out of 5: « 3,5 »."""

    def _read(self, text: str) -> Decimal:
        whole, _point, part = text.strip().replace(",", ".").partition(".")
        if not (f"{whole}{part}".isascii() and f"{whole}{part}".isdecimal()) or len(whole) > 1 or len(part) > 2:
            raise Refusal(N_("Type a note from 0 to 5, no higher than the one before it."))
        return Decimal(f"{whole or 0}.{part or 0}")

    def _written(self, value: Decimal) -> str:
        return number(value)


class CarrierEdit(PayerEdit):
    """A member whose name, in a draft, is found again."""

    def setText(self, text: str | None) -> None:
        super().setText(text)
        if self._chosen is None or text != payer_words(self._chosen):
            self._chosen = next((each for each in self._payers if payer_words(each) == text), None)


class Forms:
    """Each method opens one form; what it offers to choose from was read just before."""

    def __init__(self, page: BesidePage, loaded: Loaded) -> None:
        self._page, self._loaded, self._service = page, loaded, page.app.projects

    def _day(self, tense: Tense) -> DateEdit:
        return DateEdit(tense, today=self._page.context.today)

    def _money(self) -> MoneyEdit:
        return MoneyEdit(currency=currency(self._loaded.currency))

    def file(
        self,
        project: ProjectRow | None,
        found: tuple[Sequence[PayerRow], str],
        then: Callable[[int], Any],
        *,
        is_copy: bool = False,
    ) -> None:
        """``found`` are the members and the territory; a copy is a new project, for another call."""
        members, territory = found
        form, carrier, call, loaded = Form(), CarrierEdit(), QLineEdit(), self._loaded
        carrier.set_payers(members)
        closings = {each.call_title: each.closes_on for each in loaded.projects if each.closes_on >= loaded.today}
        call.setCompleter(completion(list(closings), call))
        closing = self._day(Tense.COMING)

        def counted(day: Any) -> tuple[str, str]:
            committee_on = counted_back(day, loaded.rules.delays, territory).committee_on
            return "ok", _("Committee by {date}", date=long_date(committee_on))

        followed = [(project.call_title, project.closes_on)] if project else []

        def follow_call() -> None:
            """The day of the call before gives way; one that was typed stays."""
            is_left = followed and followed[-1][0] != call.text() and followed[-1][1] == closing.value()
            if call.text() in closings and (is_left or not closing.text()):
                closing.set_value(closings[call.text()])
                followed.append((call.text(), closings[call.text()]))

        call.editingFinished.connect(follow_call)
        form.add("title", _("Title of the project"), QLineEdit(), 7, required=True)
        form.add("carrier_id", _("Carrier"), carrier, 5, required=True)
        form.add("call_title", _("Call for projects"), call, 7, required=True)
        form.add("closes_on", _("Closing day of the call"), closing, 5, required=True, check=counted)
        form.add(
            "partners",
            _("Partners"),
            TagsEdit(known=[each.name for each in members], name=_("Partners")),
            help=_("Members, or any name"),
        )
        form.add("budget", _("Budget"), self._money(), 4)
        form.add("asked", _("Aid asked"), self._money(), 4)
        form.add("received_on", _("Received on"), self._day(Tense.PAST), 4)
        form.add("summary", _("In a few lines"), QPlainTextEdit())
        values = {key: getattr(project, key, None) for key in form.fields}
        values["partners"] = values["partners"] or ()
        known = None if is_copy else project
        if known is None:
            values |= {"received_on": loaded.today, "call_title": "", "closes_on": None}
        follows = project if is_copy else None
        if follows and (given := follows.adjournment):
            said = _(
                "Adjourned on {date}, for the call “{call}”.", date=date_text(given.given_on), call=follows.call_title
            )
            values["summary"] = f"{follows.summary}\n{said}".strip()
        self._page.edit(
            form,
            values,
            lambda typed: SaveProject(
                **typed, **naming("project_id", known), follows_id=follows.id if follows else None
            ),
            self._service.save_project,
            title=_("Edit the file") if known else _("New project"),
            then=then,
            draft=f"project:{known.id}" if known else f"project:new:{project.id if project else ''}",
        )
        if project is not None and not carrier.text():
            carrier.show_payer(project.carrier_id, project.carrier, "")

    def rapporteurs(self, project: ProjectRow, people: Sequence[PersonChoice]) -> None:
        form, values = Form(), dict[str, Any]()
        named = {"first_id": _("First rapporteur"), "second_id": _("Second rapporteur")}
        for (key, title), review in zip(named.items(), (*project.reviews, None, None), strict=False):
            field = PersonField()
            field.set_choices(people)
            form.add(key, title, field, 6, missing=_("Choose a person of the list: a project has two rapporteurs."))
            values[key] = next((each for each in people if review and each.person_id == review.person_id), None)
        form.add_widget(
            label(
                _("Neither may belong to the carrier or a partner. Who is replaced loses his marks."),
                "small",
                wrap=True,
            )
        )
        self._page.edit(
            form,
            values,
            lambda typed: NameRapporteurs(
                project_id=project.id,
                **{key: typed[key].person_id for key in named},
                over=frozenset(each.person_id for each in project.reviews),
            ),
            self._service.name_rapporteurs,
            title=_("Rapporteurs"),
            subtitle=project.title,
            draft=f"project-rapporteurs:{project.id}",
        )

    def marks(self, project: ProjectRow, review: ReviewRow) -> None:
        """The note follows the keys."""
        form, grid, note = Form(), project.grid, label("", "strong")
        keys = [f"mark_{rank}" for rank in range(len(grid.criteria))]
        for key, (name, weight) in zip(keys, grid.criteria, strict=True):
            title = _("{name} (weight {weight})", name=name, weight=weight)
            form.add(
                key,
                title.replace("&", "&&"),
                CountEdit(_MARK, least=0, figures=1),
                4,
                missing=_(_MARK),
                check=lambda mark: ("error", _(_MARK)) if mark > TOP else None,
            )
        form.add_widget(note)
        form.add("comment", _("What the rapporteur says"), QPlainTextEdit())

        def say() -> None:
            marks = [form.value(key) for key in keys]
            is_whole = all(mark is not None and mark <= TOP for mark in marks)
            note.setText(phrases.out_of_five(grid.note(marks)) if is_whole else _("Each criterion from 0 to 5"))

        form.changed.connect(say)
        self._page.edit(
            form,
            {**dict(zip(keys, review.marks, strict=False)), "comment": review.comment},
            lambda typed: GiveMarks(
                review_id=review.id,
                version=review.version,
                comment=typed["comment"],
                marks=tuple(typed[key] for key in keys),
            ),
            self._service.give_marks,
            title=_("Marks of {name}", name=review.name),
            subtitle=project.title,
            draft=f"project-marks:{review.id}",
        )
        say()

    def schedule(self, project: ProjectRow, found: tuple[Sequence[SittingChoice], Sequence[BodyRow], Any]) -> None:
        """``found`` are the meetings, the bodies, and the id of the one that examined last."""
        sittings, bodies, last_id = found
        form, today, latest = Form(), self._loaded.today, project.days.committee_on
        offered = [each for each in sittings if each.held_on <= project.closes_on]
        meeting = ComboField(
            [*((each.id, f"{short_date(each.held_on)} · {each.title}") for each in offered), (None, _("A new meeting"))]
        )
        groups = [(each.id, each.name) for each in bodies if each.kind in GROUPS]
        if last_id is None and _("Labelling committee") not in dict(groups).values():
            groups.insert(0, (None, _("Labelling committee, to be created")))  # type: ignore[arg-type]
        advised = _(
            "The call closes on {closing}: the committee sits by {date}.",
            closing=date_text(project.closes_on),
            date=long_date(latest),
        )
        form.add("meeting_id", _("Meeting"), meeting, help=advised)
        new = (
            form.add("body_id", _("Body"), ComboField(groups), 6),
            form.add("held_on", _("Day"), self._day(Tense.COMING), 3),
            form.add("starts", _("Hour"), TimeEdit(), 3),
        )

        def follow() -> None:
            for each in new:
                each.setVisible(meeting.value() is None)

        meeting.currentIndexChanged.connect(follow)
        suited = [each.id for each in offered if each.body_id == last_id and today <= each.held_on <= latest]
        day = max(latest, today)
        is_taken = any((each.body_id, each.held_on) == (last_id, day) for each in sittings)
        values = {"body_id": last_id, "held_on": None if is_taken else day, "starts": time(10)}
        meeting.setCurrentIndex(meeting.findData(suited[0]) if suited else meeting.count() - 1)
        self._page.edit(
            form,
            values,
            lambda typed: Schedule(project_id=project.id, **typed),
            self._service.schedule,
            title=_("Put it to the committee"),
            subtitle=project.title,
            draft=f"project-meeting:{project.id}",
        )
        follow()

    def opinion(self, project: ProjectRow) -> None:
        current, form = project.current, Form()
        assert current is not None
        if current.is_amended or (current.is_voted and not current.is_given):
            form.add_widget(label(_("{title}: {text}", title=_("Resolution"), text=current.voted_text), wrap=True))
        choice = ComboField([(None, "—"), *((each, _(each.label)) for each in Opinion)])
        choice.setEnabled(not current.is_given)
        form.add(
            "opinion",
            _("Opinion") if current.is_voted else _("Opinion to put to the vote"),
            choice,
            required=True,
            help=phrases.proposal_text(project) if project.proposal else "",
        )
        settled = phrases.settled_parts(current)
        for key, title in (("reasons", _("Reasons")), ("advice", _("Reserves, or what to improve"))):
            form.add(
                key,
                title,
                QPlainTextEdit(readOnly=key in settled),
                required=key == "reasons",
                help=_("The committee voted this text: it no longer changes.") * (key in settled),
            )
        values = {key: getattr(current, key) for key in form.fields} | settled
        if current.is_amended:  # the carrier is told what was voted
            values |= phrases.voted_parts(current.voted_text)
        if not current.is_given and (current.figures is not None or current.is_amended):
            values["opinion"] = None  # the one that was written here is not the one that counts
        self._page.edit(
            form,
            values,
            lambda typed: WriteOpinion(project_id=project.id, version=current.version, **typed),
            self._service.write_opinion,
            title=_("Opinion of the committee"),
            subtitle=project.title,
            draft=f"project-opinion:{current.id}",
        )

    def news(self, project: ProjectRow, known: FollowUpRow | None) -> None:
        form, last = Form(), known or next(reversed(project.follow_ups), None)
        form.add("noted_on", _("Day"), self._day(Tense.PAST), 4, required=True)
        form.add("advance", _("Where the project stands"), EnumField(Advance, labels(Advance)), 8)
        form.add("aid", _("Aid obtained, in all"), self._money(), 4)
        form.add("aid_on", _("Notified on"), self._day(Tense.PAST), 4)
        form.add("jobs", _("Jobs created so far"), CountEdit(least=0, figures=5), 4)
        form.add("text", _("What the carrier says"), QPlainTextEdit())
        values = {
            "noted_on": known.noted_on if known else self._loaded.today,
            "text": known.text if known else "",
            "advance": last.advance if last else Advance.AWAITING,
            "jobs": last and last.jobs,
            "aid": project.aid,
            "aid_on": project.aid_on,
        }
        self._page.edit(
            form,
            values,
            lambda typed: SaveFollowUp(
                project_id=project.id, **naming("follow_up_id", known), **typed, over=(project.aid, project.aid_on)
            ),
            self._service.save_follow_up,
            title=_("News of the project"),
            subtitle=project.title,
            # Not the draft of something new, which keeps every field: the aid goes on following the project.
            draft=f"project-news:{known.id}" if known else f"project-news:of:{project.id}",
        )

    def stop(self, project: ProjectRow) -> None:
        form = Form()
        stops = [Stop.WITHDRAWN] if project.label else [Stop.INADMISSIBLE, Stop.GIVEN_UP]
        form.add("stop", _("State"), ComboField([(each, _(each.label)) for each in stops]), 8)
        form.add("on", _("Day"), self._day(Tense.PAST), 4, required=True)
        form.add("reason", _("Reason"), QPlainTextEdit(), required=True)
        self._page.edit(
            form,
            {"stop": stops[0 if project.admitted_on is None else -1], "on": self._loaded.today},
            lambda typed: StopProject(project_id=project.id, **typed),
            self._service.stop,
            title=_("Withdraw the label") if project.label else _("End the project"),
            subtitle=project.title,
            draft=f"project-stop:{project.id}",
        )

    def rules(self) -> None:
        form, rules, values = Form(), self._loaded.rules, dict[str, Any]()
        form.section(_("The grid"))
        ranks = range(MOST_CRITERIA)
        for rank, (name, weight) in zip(ranks, (*rules.grid.criteria, *[("", None)] * MOST_CRITERIA), strict=False):
            form.add(f"name_{rank}", _("Criterion {rank}", rank=rank + 1), QLineEdit(), 4)
            control = CountEdit()
            control.setAccessibleName(_("Weight of criterion {rank}", rank=rank + 1))
            form.add(f"weight_{rank}", _("Weight"), control, 2)
            values |= {f"name_{rank}": name, f"weight_{rank}": weight}
        form.section(_("What the note proposes"))
        titles = (_("Labelled from"), _("With reserves from"), _("Adjourned from"))
        for key, title, least in zip(FLOORS, titles, rules.grid.floors, strict=True):
            form.add(key, title, NoteEdit(), 4)
            values[key] = Decimal(least) / 100
        form.section(_("Days counted back"))
        for key, title in (
            ("committee_days", _("Committee before the closing")),
            ("review_days", _("Marks before the committee")),
            ("file_days", _("File before the committee")),
        ):
            form.add(key, title, CountEdit(least=0), 4)
            values[key] = getattr(rules.delays, key)
        form.add("members_only", _("Carrier"), QCheckBox(_("Only an active member may carry a project")))

        def make(typed: dict[str, Any]) -> SaveRules:
            criteria = tuple((typed.pop(f"name_{rank}"), typed.pop(f"weight_{rank}")) for rank in ranks)
            return SaveRules(criteria=criteria, version=rules.version, **typed)

        self._page.edit(
            form,
            values | {"members_only": rules.members_only},
            make,
            self._service.save_rules,
            title=_("Rules of the label"),
            subtitle=_("Projects that have marks keep their grid."),
            draft="label-rules",
        )
        form.focus("name_0")
