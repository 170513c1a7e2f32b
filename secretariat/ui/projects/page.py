"""Labelled projects, under the tab of meetings: their list by what they wait for, and one of them."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from PySide6.QtWidgets import QMenu, QWidget

from secretariat.application import Application
from secretariat.base.i18n import _
from secretariat.directory.places import (
    AskingNews,
    MeetingStep,
    NewProject,
    NotifyingOpinions,
    OneMailing,
    OneMeeting,
    OneMember,
    OneProject,
    Place,
    RulesOfLabel,
    Sitting,
)
from secretariat.projects.rows import FollowUpRow, ProjectRow, ReviewRow
from secretariat.projects.rules import Stage
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.meetings.beside import BesidePage, below
from secretariat.ui.printing import preview_print
from secretariat.ui.projects import words
from secretariat.ui.projects.forms import Forms
from secretariat.ui.projects.sheet import Loaded, ProjectView
from secretariat.ui.projects.words import Ask
from secretariat.ui.widgets.basics import button, icon_button, row, stacked
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import EmptyState, Panel, centred
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

_JUDGED = (Stage.REVIEW, Stage.READY, Stage.SCHEDULED)


def _read(app: Application) -> Loaded:
    return Loaded(
        projects=app.projects.projects(),
        rules=app.projects.rules(),
        currency=app.association.sheet().currency,
        today=app.today,
    )


class ProjectsPage(BesidePage):
    """It reads and writes through the application only."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self._loaded: Loaded | None = None
        self._wanted: int | None = None
        self.search = SearchField(_("Project, carrier…"))
        self.add = icon_button("plus", _("New project"), on=self.new_record, kind="secondary", key="Ctrl+N")
        self.model = RowsModel((words.list_column(),), search=words.key_of, group=words.group_of)
        self.table = RowsView(self.model, row_height=48, name=_("Labelled projects"))
        self.view, self.empty = ProjectView(), EmptyState("tag", "")
        self._shown = stacked(centred(self.empty, "window"), self.view)
        top = Panel("surface", margins=(12,), spacing=0)
        top.add(row(self.search, self.add))
        self.rules = button(_("Grid and days"), "link", on=self.edit_rules, tip=_("Rules of the label"))
        self.lay_out(top, self.table, self._shown, self.rules)
        self._live = Live(self, context, _read, self._show)
        self.search.serve(self.table)
        self.model.shown_changed.connect(self._keep_one)
        self.table.current_changed.connect(self._follow)
        self.table.activated_row.connect(lambda _row: self.view.main.setFocus())
        self.table.edit_asked.connect(lambda _row: self.edit_record())
        self.table.remove_asked.connect(lambda _rows: self._remove())
        self.table.menu_asked.connect(lambda place, rows: self.menu().popup(place) if rows else None)
        self.view.asked.connect(lambda name, about: self.ask(Ask[name], about))
        self.view.news_removed.connect(self._remove_news)
        self.view.more.clicked.connect(lambda: below(self.menu(), self.view.more))
        self.view.papers.clicked.connect(lambda: below(self.papers(), self.view.papers))

    # What the window asks

    def go_to(self, place: Place) -> None:
        match place:
            case OneProject(project_id):
                self.leave_editor()
                self._show_project(project_id)
            case NewProject():
                self.new_record()
            case RulesOfLabel():
                self.edit_rules()

    def search_field(self) -> SearchField:
        return self.search

    def new_record(self) -> None:
        self._edit_file(None)

    def edit_record(self) -> None:
        self.ask(Ask.EDIT)

    def edit_rules(self) -> None:
        """The grid and the delays."""
        self._live.when_shown(lambda: self._forms().rules())

    def resting_place(self) -> QWidget:
        return self.table if self.view.project is None else self.view.main

    # What is shown

    def _show(self, loaded: Loaded) -> None:
        self._loaded = loaded
        self.model.replace(loaded.projects)
        self._keep_one()

    def _show_project(self, project_id: int) -> None:
        self._wanted = project_id
        self.search.clear()
        self._live.again()

    def _keep_one(self) -> None:
        """The one that is wanted, else the one of before, else the first."""
        if self._loaded is None:
            return
        rows, shown = self.table.shown_rows(), self.view.project
        if self._wanted is not None and self.table.select_id(self._wanted):
            self._wanted = None
        elif rows and self.table.current_row() is None and not (shown and self.table.select_id(shown.id)):
            self.table.select_id(rows[0].id)
        self._follow(self.table.current_row())

    def _follow(self, project: ProjectRow | None) -> None:
        if self._loaded is None:
            return
        if project is not None:
            if self.table.hasFocus() and self.view.project is not None and self.view.project.id != project.id:
                self.leave_editor()
            self.view.show_project(project, self._loaded)
        elif self.table.shown_rows():
            return  # a heading
        elif self._loaded.projects:
            self.empty.set_texts(_("No project matches"), _("Change the search or the filter."))
            self.empty.set_actions([button(_("Show all projects"), on=self.search.clear)])
        else:
            self.empty.set_texts(
                _("No project yet"),
                _(
                    "A member asks for your label? Note the project and the day on"
                    " which its call closes: the other days are counted back."
                ),
            )
            self.empty.set_actions([button(_("New project"), on=self.new_record)])
        self._shown.setCurrentIndex(0 if project is None else 1)

    def _in_hand(self) -> ProjectRow | None:
        return self.view.project if self._shown.currentIndex() else None

    def _forms(self) -> Forms:
        assert self._loaded is not None
        return Forms(self, self._loaded)

    # What is asked of a project

    def ask(self, ask: Ask, about: Any = None) -> None:
        """Do it to the project that is shown; a step that is not due says what comes first."""
        project, app = self._in_hand(), self.app
        if project is None:
            return
        current, forms, go = project.current, self._forms(), self.context.go_to
        if obstacle := _obstacle(project, ask):
            self.context.notify(obstacle, kind="refused")
        elif ask in (Ask.EDIT, Ask.AGAIN):
            self._edit_file(project, is_copy=ask is Ask.AGAIN)
        elif ask is Ask.ADMIT:
            self.do(partial(app.projects.admit, project.id))
        elif ask is Ask.RESUME:
            self.do(partial(app.projects.resume, project.id))
        elif ask is Ask.RAPPORTEURS or (ask is Ask.MARKS and not project.reviews):
            self.do(app.bodies.person_choices, partial(forms.rapporteurs, project))
        elif ask is Ask.MARKS:
            waiting: ReviewRow = next((each for each in project.reviews if not each.marks), project.reviews[0])
            forms.marks(project, about or waiting)
        elif ask is Ask.SCHEDULE:
            self.do(
                lambda: (app.projects.sittings(), app.bodies.bodies(), app.projects.last_committee()),
                partial(forms.schedule, project),
            )
        elif ask is Ask.OPINION:
            forms.opinion(project)
        elif ask is Ask.NEWS:
            forms.news(project, about)
        elif ask is Ask.MAILING and current is not None and current.mailing_id is not None:
            self.context.go_to(OneMailing(current.mailing_id))
        elif ask is Ask.NOTIFY and current is not None:
            self._notify(current.meeting_id, project.id)
        elif project.opinions:
            meeting_id = (current or project.opinions[-1]).meeting_id
            go(Sitting(meeting_id) if ask is Ask.SITTING else OneMeeting(meeting_id))

    def _edit_file(self, project: ProjectRow | None, *, is_copy: bool = False) -> None:
        app = self.app

        def open_it(found: Any) -> None:
            self._forms().file(project, found, self._show_project, is_copy=is_copy)

        self._live.when_shown(lambda: self.do(lambda: (app.dues.payers(), app.association.sheet().territory), open_it))

    def _notify(self, meeting_id: int, project_id: int) -> None:
        """The labels of the meeting get their numbers, then the desk opens."""
        assert self._loaded is not None
        place = NotifyingOpinions(meeting_id, project_id)
        if any(each.awaits_number(meeting_id) for each in self._loaded.projects):
            self.do(partial(self.app.projects.issue, meeting_id), lambda _numbers: self.context.go_to(place))
        else:
            self.context.go_to(place)

    def end(self) -> None:
        """Ask why the project that is shown goes no further."""
        if (project := self._in_hand()) is not None:
            self._forms().stop(project)

    def _remove(self) -> None:
        if (project := self._in_hand()) is not None:
            self.do(partial(self.app.projects.remove, project.id, project.version))

    def _remove_news(self, news: FollowUpRow) -> None:
        self.do(partial(self.app.projects.remove_follow_up, news.id, news.version))

    def menu(self) -> QMenu:
        """What else may be done with the project that is shown."""
        menu, project, go = PlainMenu(self), self._in_hand(), self.context.go_to
        if project is None:
            return menu
        stage = project.stage
        menu.addAction(_(Ask.EDIT.value), self.edit_record)
        menu.addAction(_("Show the carrier"), lambda: go(OneMember(project.carrier_id)))
        if stage is Stage.REVIEW:
            menu.addAction(_(Ask.SCHEDULE.value), lambda: self.ask(Ask.SCHEDULE))
        if stage is Stage.SCHEDULED:
            menu.addAction(_("Take off the agenda"), lambda: self.do(partial(self.app.projects.unschedule, project.id)))
        if stage is Stage.FOLLOWED:
            menu.addAction(_("Ask for news…"), lambda: go(AskingNews(project.id)))
        menu.addAction(_("Present it for another call…"), lambda: self.ask(Ask.AGAIN))
        menu.addSeparator()
        if project.stop is None and project.label is not None:
            menu.addAction(_("Withdraw the label"), self.end)
        elif stage in (Stage.RECEIVED, Stage.REVIEW, Stage.READY):
            menu.addAction(_("Not admissible, or withdrawn…"), self.end)
        if not project.opinions:
            menu.addAction(_("Remove (typed by mistake)"), self._remove)
        return menu

    def papers(self) -> QMenu:
        """What is printed of it."""
        menu, project, service = PlainMenu(self), self._in_hand(), self.app.projects
        if project is None:
            return menu

        def offer(title: str, name: str, write: Callable[[Any], Any], is_there: object = True) -> None:
            menu.addAction(
                title,
                lambda: preview_print(
                    self.context,
                    self,
                    lambda target, _progress: write(target),
                    title=title,
                    file_name=f"{title} - {name}.pdf",
                    waiting=title,
                ),
            ).setEnabled(bool(is_there))

        label, current = project.label, project.current
        meeting_id = current.meeting_id if current is not None else 0
        offer(
            _("Attestation of the label"),
            project.title,
            partial(service.print_attestation, project.id),
            label and label.number and project.stop is None,
        )
        offer(_("Grid for the committee"), project.title, partial(service.print_grid, project.id))
        offer(
            _("Undertaking of confidentiality"),
            current.given_on.isoformat() if current else "",
            partial(service.print_undertaking, meeting_id),
            current,
        )
        minutes = menu.addAction(_("Minutes"), lambda: self.context.go_to(OneMeeting(meeting_id, MeetingStep.MINUTES)))
        minutes.setEnabled(current is not None and current.figures is not None)
        return menu


def _obstacle(project: ProjectRow, ask: Ask) -> str:
    """Why a step of the rail cannot be taken now."""
    stage, current = project.stage, project.current
    if ask in (Ask.EDIT, Ask.AGAIN, Ask.ADMIT, Ask.RESUME, Ask.MEETING, Ask.SITTING):
        return ""
    if project.stop is not None:
        return _("“{title}” was ended: take it up again first.", title=project.title)
    if stage is Stage.RECEIVED:
        return _("Say first whether the file of “{title}” is admissible.", title=project.title)
    if ask in (Ask.RAPPORTEURS, Ask.MARKS) and stage not in _JUDGED:
        return _("The committee has voted: the grid stays as it saw it.")
    if ask is Ask.OPINION and (current is None or stage is Stage.READY):
        return _("“{title}” is on no agenda: choose its committee first.", title=project.title)
    if ask is Ask.NEWS and project.label is None:
        return _("“{title}” is not labelled: there is nothing to follow up.", title=project.title)
    return ""
