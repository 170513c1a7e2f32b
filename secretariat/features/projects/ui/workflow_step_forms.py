"""Open the editing forms of a project in place of its cards."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, get_choice_labels
from secretariat.core.locale_formatting import format_date, format_long_date, format_number
from secretariat.core.money import get_currency
from secretariat.core.name_matching import NameChoice
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.ui.shared.person_choices import build_person_picker
from secretariat.features.members.rows import PayerRow
from secretariat.features.members.ui.shared.member_choices import build_payer_picker
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.commands import (
    THRESHOLD_FIELDS,
    NameRapporteurs,
    SaveFollowUp,
    SaveLabelRules,
    SaveProject,
    SaveReviewScores,
    StopProject,
    WriteOpinion,
)
from secretariat.features.projects.rows import FollowUpRow, OpinionRow, ProjectRow, ReviewRow
from secretariat.features.projects.rules import (
    MAX_CRITERIA,
    MAX_MARK,
    Opinion,
    ProjectProgress,
    ProjectStopReason,
    compute_project_deadlines,
)
from secretariat.features.projects.service import ProjectsService
from secretariat.features.projects.ui.detail_view import ProjectsPageData
from secretariat.features.projects.ui.schedule_form import ProjectScheduleForm, ScheduleChoices
from secretariat.ui.kit.master_detail_page import MasterDetailPage, build_identity_kwargs
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.combo_field import ComboField, EnumField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.name_picker import build_text_picker
from secretariat.ui.widgets.tags_edit import NamesEdit
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit, MoneyEdit, ValueEdit

_MARK_ERROR = N_("Enter a whole score from 0 to 5.")


class ScoreEdit(ValueEdit[Decimal]):
    """Edit a score out of 5, such as « 3,5 »."""

    def _parse(self, text: str) -> Decimal:
        whole, _point, decimals = text.strip().replace(",", ".").partition(".")
        digits = whole + decimals
        if not (digits.isascii() and digits.isdecimal()) or len(whole) > 1 or len(decimals) > 2:
            raise UserError(N_("Enter a score from 0 to 5, no higher than the previous one."))
        return Decimal(f"{whole or 0}.{decimals or 0}")

    def _format(self, value: Decimal) -> str:
        return format_number(value)


def _format_adjournment(project: ProjectRow, adjournment: OpinionRow) -> str:
    message = N_("Adjourned on {date}, for the call “{call}”.") if project.call_title else N_("Adjourned on {date}.")
    return _(message, date=format_date(adjournment.given_on), call=project.call_title)


class ProjectForms:
    """Open one form per method; the caller loads the choices beforehand."""

    def __init__(self, page: MasterDetailPage, loaded: ProjectsPageData) -> None:
        self._page = page
        self._loaded = loaded
        self._service = page.app.service(ProjectsService)

    def _build_date_edit(self, tense: DateTense) -> DateEdit:
        return DateEdit(tense, today=self._page.context.today)

    def _build_money_edit(self) -> MoneyEdit:
        return MoneyEdit(currency=get_currency(self._loaded.currency))

    def _suggest_open_calls(self, call: QLineEdit, closing: DateEdit, project: ProjectRow | None) -> None:
        """Complete the titles of the calls that are still open, and fill in their closing dates."""
        loaded = self._loaded
        closings = {
            other.call_title: other.closes_on
            for other in loaded.projects
            if other.call_title and other.closes_on and other.closes_on >= loaded.today
        }
        call.setCompleter(make_completer(list(closings), call))

        # The last call whose closing date was filled in, and that date.
        filled_call = project.call_title if project else None
        filled_date = project.closes_on if project else None

        def fill_closing_date() -> None:
            """Fill in the closing date of a known call, unless the user typed a date."""
            nonlocal filled_call, filled_date
            is_from_previous_call = filled_call not in (None, call.text()) and filled_date == closing.value()
            if call.text() in closings and (is_from_previous_call or not closing.text()):
                filled_call = call.text()
                filled_date = closings[filled_call]
                closing.set_value(filled_date)

        call.editingFinished.connect(fill_closing_date)

    def open_application_form(
        self,
        project: ProjectRow | None,
        choices: tuple[Sequence[PayerRow], str],
        then: Callable[[int], Any],
        *,
        is_copy: bool = False,
    ) -> None:
        """Open the form of a project's application; ``choices`` is (members, territory).

        With ``is_copy``, the form creates a new project for another call.
        """
        members, territory = choices
        form = self._build_application_form(project, members, territory)
        if is_copy or project is None or project.current_opinion is None:
            hint = _("Only if the label was already given.")
            form.add("granted_on", _("Labelled on"), self._build_date_edit(DateTense.PAST), 4, help=hint)

        existing = None if is_copy else project
        follows = project if is_copy else None
        values: dict[str, Any]
        if project is None:
            values = dict.fromkeys(form.fields) | {"partners": ()}
        else:
            values = {key: getattr(project, key) for key in form.fields}
        if existing is None:
            values |= {"received_on": self._loaded.today, "call_title": "", "closes_on": None, "granted_on": None}
        if follows and follows.adjournment:
            values["summary"] = f"{follows.summary}\n{_format_adjournment(follows, follows.adjournment)}".strip()

        if existing:
            draft_name = f"project:{existing.id}"
        else:
            draft_name = f"project:new:{project.id if project else ''}"
        self._page.open_editor(
            form,
            values,
            lambda typed: SaveProject(
                **typed, **build_identity_kwargs("project_id", existing), follows_id=follows.id if follows else None
            ),
            self._service.save_project,
            title=_("Edit the application") if existing else _("New project"),
            then=then,
            draft=draft_name,
        )

    def _build_application_form(
        self, project: ProjectRow | None, members: Sequence[PayerRow], territory: str
    ) -> FormWidget:
        form = FormWidget()
        call = QLineEdit()
        carrier = build_payer_picker(members)
        if project is not None:
            carrier.add_choice(NameChoice(project.carrier_id, project.carrier))
        closing = self._build_date_edit(DateTense.COMING)
        self._suggest_open_calls(call, closing, project)

        def build_deadline_hint(day: date) -> tuple[str, str]:
            committee_on = compute_project_deadlines(day, self._loaded.rules.delays, territory).committee_on
            return "ok", _("Committee by {date}", date=format_long_date(committee_on))

        form.add_text("title", _("Title of the project"), span=7, required=True)
        form.add("carrier_id", _("Project leader"), carrier, 5, required=True)
        form.add("call_title", _("Call for projects"), call, 7, help=_("Optional"))
        form.add("closes_on", _("Call closing date"), closing, 5, check=build_deadline_hint)
        form.add(
            "partners",
            _("Partners"),
            NamesEdit(build_text_picker(member.name for member in members), name=_("Partners")),
            help=_("Members or other organisations"),
        )
        form.add("budget", _("Budget"), self._build_money_edit(), 4)
        form.add("asked", _("Aid requested"), self._build_money_edit(), 4)
        form.add("received_on", _("Received on"), self._build_date_edit(DateTense.PAST), 4)
        form.add_paragraphs("summary", _("In a few lines"))
        return form

    def open_rapporteurs_form(self, project: ProjectRow, people: Sequence[CommitteePersonChoice]) -> None:
        """Open the form that appoints a project's two reviewers among ``people``."""
        form = FormWidget()
        values = dict[str, Any]()
        field_titles = {"first_id": _("First rapporteur"), "second_id": _("Second rapporteur")}
        for rank, (key, title) in enumerate(field_titles.items()):
            field = build_person_picker(people)
            form.add(key, title, field, 6, missing=_("Choose a person of the list: a project has two rapporteurs."))
            person_id = project.reviews[rank].person_id if rank < len(project.reviews) else None
            values[key] = next((person for person in people if person.person_id == person_id), None)

        form.add_widget(
            label(
                _(
                    "A rapporteur must not be linked to the project leader or a partner. Replacing a rapporteur "
                    "deletes their scores."
                ),
                "small",
                wrap=True,
            )
        )

        self._page.open_editor(
            form,
            values,
            lambda typed: NameRapporteurs(
                project_id=project.id,
                **{key: typed[key].person_id for key in field_titles},
                over=frozenset(review.person_id for review in project.reviews),
            ),
            self._service.name_rapporteurs,
            title=_("Rapporteurs"),
            subtitle=project.title,
            draft=f"project-rapporteurs:{project.id}",
        )

    def open_marks_form(self, project: ProjectRow, review: ReviewRow) -> None:
        """Open the form of a reviewer's marks, with a score that updates while typing."""
        form = FormWidget()
        grid = project.grid
        score_label = label("", "strong")
        keys = [f"mark_{rank}" for rank in range(len(grid.criteria))]

        for key, (name, weight) in zip(keys, grid.criteria, strict=True):
            title = _("{name} (weight {weight})", name=name, weight=weight)
            form.add(
                key,
                title.replace("&", "&&"),
                CountEdit(_MARK_ERROR, minimum=0, max_digits=1),
                4,
                missing=_(_MARK_ERROR),
                check=lambda mark: ("error", _(_MARK_ERROR)) if mark > MAX_MARK else None,
            )
        form.add_widget(score_label)
        form.add_paragraphs("comment", _("Rapporteur’s comment"))

        def update_score() -> None:
            marks = [form.value(key) for key in keys]
            is_complete = all(mark is not None and mark <= MAX_MARK for mark in marks)
            if is_complete:
                score_label.setText(projects_text.format_score_out_of_five(grid.compute_score(marks)))
            else:
                score_label.setText(_("Score each criterion from 0 to 5"))

        form.changed.connect(update_score)
        self._page.open_editor(
            form,
            {**dict(zip(keys, review.marks, strict=False)), "comment": review.comment},
            lambda typed: SaveReviewScores(
                review_id=review.id,
                version=review.version,
                comment=typed["comment"],
                marks=tuple(typed[key] for key in keys),
            ),
            self._service.give_marks,
            title=_("Scores from {name}", name=review.name),
            subtitle=project.title,
            draft=f"project-marks:{review.id}",
        )
        update_score()

    def open_schedule_form(self, project: ProjectRow, choices: ScheduleChoices) -> None:
        """Open the form that puts a project on a committee's agenda.

        For a committee without members, the form also asks who sits on it.
        """
        form = ProjectScheduleForm(project, choices, self._build_date_edit(DateTense.COMING))
        values = form.propose_meeting(self._loaded.today)
        self._page.open_editor(
            form,
            values,
            form.build_command,
            self._service.schedule,
            title=_("Submit to the committee"),
            subtitle=project.title,
            draft=f"project-meeting:{project.id}",
        )
        form.update_visibility()

    def open_opinion_form(self, project: ProjectRow) -> None:
        """Open the form of the committee's opinion; texts already adopted are read-only."""
        examination = project.current_opinion
        form = FormWidget()
        assert examination is not None
        if examination.is_amended or (examination.is_voted and not examination.is_given):
            form.add_widget(label(_("{title}: {text}", title=_("Resolution"), text=examination.voted_text), wrap=True))

        choice = ComboField([(None, "—"), *((opinion, _(opinion.label)) for opinion in Opinion)])
        choice.setEnabled(not examination.is_given)
        form.add(
            "opinion",
            _("Opinion") if examination.is_voted else _("Opinion to put to the vote"),
            choice,
            required=True,
            help=projects_text.format_grid_proposal(project) if project.proposal else "",
        )

        adopted = projects_text.get_adopted_parts(examination)
        for key, title in (("reasons", _("Reasons")), ("advice", _("Reservations or improvements"))):
            form.add(
                key,
                title,
                QPlainTextEdit(readOnly=key in adopted),
                required=key == "reasons",
                help=_("The committee voted on this text, so it can no longer be changed.") if key in adopted else "",
            )

        values = {key: getattr(examination, key) for key in form.fields} | adopted
        if examination.is_amended:  # the carrier is notified of the text as voted
            values |= projects_text.parse_opinion_resolution(examination.voted_text)
        if not examination.is_given and (examination.figures is not None or examination.is_amended):
            values["opinion"] = None  # the drafted opinion is not the one that was voted

        self._page.open_editor(
            form,
            values,
            lambda typed: WriteOpinion(project_id=project.id, version=examination.version, **typed),
            self._service.write_opinion,
            title=_("Opinion of the committee"),
            subtitle=project.title,
            draft=f"project-opinion:{examination.id}",
        )

    def open_follow_up_form(self, project: ProjectRow, existing: FollowUpRow | None) -> None:
        """Open the form that adds or corrects a project's progress report."""
        form = FormWidget()
        last = existing or next(reversed(project.follow_ups), None)
        form.add("noted_on", _("Day"), self._build_date_edit(DateTense.PAST), 4, required=True)
        form.add("advance", _("Project progress"), EnumField(ProjectProgress, get_choice_labels(ProjectProgress)), 8)
        form.add("aid", _("Total aid obtained"), self._build_money_edit(), 4)
        form.add("aid_on", _("Notified on"), self._build_date_edit(DateTense.PAST), 4)
        form.add("jobs", _("Jobs created so far"), CountEdit(minimum=0, max_digits=5), 4)
        form.add_paragraphs("text", _("Project leader’s comment"))

        values = {
            "noted_on": existing.noted_on if existing else self._loaded.today,
            "text": existing.text if existing else "",
            "advance": last.advance if last else ProjectProgress.AWAITING,
            "jobs": last.jobs if last else None,
            "aid": project.aid,
            "aid_on": project.aid_on,
        }

        self._page.open_editor(
            form,
            values,
            lambda typed: SaveFollowUp(
                project_id=project.id,
                **build_identity_kwargs("follow_up_id", existing),
                **typed,
                over=(project.aid, project.aid_on),
            ),
            self._service.save_follow_up,
            title=_("Project update"),
            subtitle=project.title,
            # Not a "new" draft, which would keep every field: the aid must stay in step with the project.
            draft=f"project-news:{existing.id}" if existing else f"project-news:of:{project.id}",
        )

    def open_stop_form(self, project: ProjectRow) -> None:
        """Open the form that ends a project or withdraws its label."""
        form = FormWidget()
        if project.labelled_on:
            stops = [ProjectStopReason.WITHDRAWN]
            default = ProjectStopReason.WITHDRAWN
        else:
            stops = [ProjectStopReason.INADMISSIBLE, ProjectStopReason.GIVEN_UP]
            default = ProjectStopReason.INADMISSIBLE if project.admitted_on is None else ProjectStopReason.GIVEN_UP

        form.add("stop", _("State"), ComboField([(reason, _(reason.label)) for reason in stops]), 8)
        form.add("on", _("Day"), self._build_date_edit(DateTense.PAST), 4, required=True)
        form.add_paragraphs("reason", _("Reason"), required=True)

        self._page.open_editor(
            form,
            {"stop": default, "on": self._loaded.today},
            lambda typed: StopProject(project_id=project.id, **typed),
            self._service.stop,
            title=_("Withdraw the label") if project.labelled_on else _("Stop the project"),
            subtitle=project.title,
            draft=f"project-stop:{project.id}",
        )

    def open_rules_form(self) -> None:
        """Open the form of the scoring grid, its thresholds and the lead times."""
        form = FormWidget()
        rules = self._loaded.rules
        values = dict[str, Any]()

        form.add_section(_("Scoring grid"))
        ranks = range(MAX_CRITERIA)
        for rank in ranks:
            name, weight = rules.grid.criteria[rank] if rank < len(rules.grid.criteria) else ("", None)
            form.add(f"name_{rank}", _("Criterion {rank}", rank=rank + 1), QLineEdit(), 4)
            control = CountEdit()
            control.setAccessibleName(_("Weight of criterion {rank}", rank=rank + 1))
            form.add(f"weight_{rank}", _("Weight"), control, 2)
            values |= {f"name_{rank}": name, f"weight_{rank}": weight}

        form.add_section(_("Minimum score for each opinion"))
        titles = (_("Labelled from"), _("With reservations from"), _("Adjourned from"))
        for key, title, threshold in zip(THRESHOLD_FIELDS, titles, rules.grid.floors, strict=True):
            form.add(key, title, ScoreEdit(), 4)
            values[key] = Decimal(threshold) / 100

        form.add_section(_("Deadlines, in days"))
        for key, title, days in (
            ("committee_days", _("Committee, before closing"), rules.delays.committee_days),
            ("review_days", _("Scores, before the committee"), rules.delays.review_days),
            ("file_days", _("Application, before the committee"), rules.delays.file_days),
        ):
            form.add(key, title, CountEdit(minimum=0), 4)
            values[key] = days
        form.add_checkbox("members_only", _("Project leader"), text=_("Only active members may lead a project"))

        def build_command(typed: dict[str, Any]) -> SaveLabelRules:
            criteria = tuple((typed.pop(f"name_{rank}"), typed.pop(f"weight_{rank}")) for rank in ranks)
            return SaveLabelRules(criteria=criteria, version=rules.version, **typed)

        self._page.open_editor(
            form,
            values | {"members_only": rules.members_only},
            build_command,
            self._service.save_rules,
            title=_("Label rules"),
            subtitle=_("Projects that are already scored keep their grid."),
            draft="label-rules",
        )
        form.focus("name_0")
