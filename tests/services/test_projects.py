"""The file of a project: its carriers, its rapporteurs, its grid, its news and its end."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.application.moot import is_moot
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Invalid
from secretariat.mailing.reads import Leaving
from secretariat.mailing.records import Mailing
from secretariat.mailing.rules import Moot
from secretariat.members.rules import State
from secretariat.projects.commands import GiveMarks, NameRapporteurs, SaveFollowUp, SaveRules, StopProject, WriteOpinion
from secretariat.projects.reads import aids_between
from secretariat.projects.rules import Advance, Opinion, Stage, Stop
from secretariat.projects.service.base import ProjectStep
from secretariat.projects.service.files import NotAMember
from tests.helpers.reading import pages_of, said
from tests.helpers.tables import assert_undoable
from tests.services.meetings_sample import add_company
from tests.services.projects_sample import GOOD, Committee

pytestmark = pytest.mark.both_databases

RULES = SaveRules(
    criteria=(("Idée", 3), ("", None), ("Équipe", 1)),
    labelled_from=Decimal(4),
    reserves_from=Decimal("3.25"),
    adjourned_from=Decimal(1),
    committee_days=14,
    review_days=7,
    file_days=21,
    members_only=False,
)
NEWS = SaveFollowUp(project_id=1, noted_on=date(2028, 6, 1), advance=Advance.RUNNING)


@pytest.fixture
def committee(app: Application, clock: FixedClock) -> Committee:
    return Committee.of(app, clock)


def test_a_project_goes_from_its_file_to_its_grid_by_undoable_steps(app: Application, committee: Committee) -> None:
    service, people = app.projects, committee.people
    command = committee.command(partners=("cierzo", "Joran", "Un laboratoire", "un laboratoire"))
    project = assert_undoable(app, lambda: service.save_project(command))
    row = service.project(project)
    assert (row.stage, row.partners, row.due_on) == (Stage.RECEIVED, ("Cierzo", "un laboratoire"), date(2027, 5, 14))
    named = NameRapporteurs(project_id=project, first_id=people["Alizé"], second_id=people["Borée"])
    for early in (lambda: service.name_rapporteurs(named), lambda: committee.schedule(project)):
        with pytest.raises(ProjectStep, match="recevable"):
            early()
    assert_undoable(app, lambda: service.admit(project))
    with pytest.raises(ProjectStep, match="déjà"):
        service.admit(project)
    assert_undoable(app, lambda: service.name_rapporteurs(named))
    first, second = service.project(project).reviews
    assert_undoable(app, lambda: service.give_marks(GiveMarks(review_id=first.id, marks=GOOD[0])))
    assert (service.project(project).stage, service.project(project).note) == (Stage.REVIEW, None)
    with pytest.raises(ProjectStep, match="6 critères"):
        service.give_marks(GiveMarks(review_id=second.id, marks=(1, 2)))
    service.give_marks(GiveMarks(review_id=second.id, marks=(1, 3, 5, 4, 4, 3), comment="Déjà vu."))
    pages = io.BytesIO()
    service.print_grid(project, pages)
    assert all(each in pages_of(pages.getvalue()) for each in ("3,55", "3,15", "3,35", "À discuter", "Déjà vu."))
    service.name_rapporteurs(replace(named, first_id=people["Duna"]))
    assert [each.marks for each in service.project(project).reviews] == [(1, 3, 5, 4, 4, 3), ()]
    assert_undoable(app, lambda: service.remove(project))


def test_nobody_reads_a_project_that_his_firm_is_in(app: Application, committee: Committee) -> None:
    project, people = committee.read(partners=("Cierzo",)), committee.people
    with pytest.raises(Invalid) as refused:
        app.projects.name_rapporteurs(
            NameRapporteurs(project_id=project, first_id=people["Joran"], second_id=people["Cierzo"])
        )
    assert set(refused.value.errors) == {"first_id", "second_id"}
    with pytest.raises(Invalid, match="Alix Renard est rapporteur"):
        app.projects.save_project(committee.command(partners=("Alizé",), project_id=project))
    assert app.projects.project(project).partners == ("Cierzo",)
    for outsider in ("Belle Rive", "Belle-Rive"):
        app.projects.save_project(committee.command(partners=("Du-Na", outsider), project_id=project))
        assert set(app.projects.project(project).partners) == {"Duna", outsider}


def test_other_rules_hold_for_the_projects_without_marks(app: Application, committee: Committee) -> None:
    marked = committee.read()
    candidate = add_company(app, "Zéphyr", ("Madame", "Zoé", "Roy"), state=State.CANDIDATE)
    project = app.projects.save_project(committee.command("Ibis", carrier_id=candidate))
    with pytest.raises(NotAMember):
        app.projects.admit(project)
    assert_undoable(app, lambda: app.projects.save_rules(RULES))
    app.projects.admit(project)
    row = app.projects.project(project)
    assert (row.grid.criteria, row.grid.floors) == ((("Idée", 3), ("Équipe", 1)), (400, 325, 100))
    assert row.days.committee_on == date(2027, 6, 1)
    assert app.projects.project(marked).proposal is Opinion.LABELLED


def test_a_notification_does_not_leave_once_its_label_is_withdrawn(app: Application, committee: Committee) -> None:
    one, other = (
        committee.write(committee.schedule(committee.read(*each))) for each in (("Hydra", "Joran"), ("Lyra", "Khamsin"))
    )
    committee.open()
    committee.vote(one)
    committee.vote(other)
    assert committee.meeting is not None
    app.projects.issue(committee.meeting)
    letters = app.projects.notifications(committee.meeting)
    mailing = app.write_out(letters, {each.party_id: (each.channel,) for each in letters.addressees}, enclosures=())
    app.projects.stop(StopProject(project_id=one, stop=Stop.WITHDRAWN, reason="Porteur en liquidation"))
    with app.store.read() as unit:
        written = unit.get(Mailing, mailing)
        found = [
            is_moot(Leaving(unit.session, written, [committee.firms[name]], "", committee.clock.now()))
            for name in ("Joran", "Khamsin")
        ]
    assert found == [Moot.PROJECT, None]


def test_an_aid_is_no_more_than_the_project_costs(app: Application, committee: Committee) -> None:
    committee.labelled(budget=Decimal(120_000))
    news = replace(NEWS, noted_on=app.today, aid=Decimal(540_000), aid_on=app.today)
    with pytest.raises(Invalid, match="dépasse le coût"):
        app.projects.save_follow_up(news)
    app.projects.save_follow_up(replace(news, aid=Decimal(120_000)))


def test_news_are_asked_each_year_until_the_project_is_over(app: Application, committee: Committee) -> None:
    project = committee.labelled()
    assert app.projects.project(project).follow_up_on == date(2028, 6, 4)
    assert app.projects.news_requests().addressees == ()
    committee.clock.instant += timedelta(days=363)
    letters = app.projects.news_requests()
    assert "Hydra" in said(letters, letters.addressees[0])[0]
    committee.send(letters)
    assert app.projects.news_requests().addressees[0].aside is not None
    with pytest.raises(Invalid, match="entre l’avis"):
        app.projects.save_follow_up(replace(NEWS, noted_on=date(2027, 6, 3)))
    news = replace(NEWS, aid=Decimal(90_000), aid_on=date(2027, 11, 3))
    assert_undoable(app, lambda: app.projects.save_follow_up(news))
    row = app.projects.project(project)
    assert (row.follow_up_on, row.is_asked) == (date(2029, 6, 1), False)
    last = app.projects.save_follow_up(replace(news, advance=Advance.FINISHED))
    assert app.projects.project(project).stage is Stage.CLOSED
    with app.store.read() as unit:
        years = [aids_between(unit.session, date(year, 1, 1), date(year, 12, 31)) for year in (2027, 2028)]
    assert [[each.aid for each in rows] for rows in years] == [[90_000], []]
    assert_undoable(app, lambda: app.projects.remove_follow_up(last))


def test_what_an_attestation_says_stays_until_the_label_is_withdrawn(app: Application, committee: Committee) -> None:
    project, service = committee.labelled(), app.projects
    with pytest.raises(Invalid, match="LAB-2027-001") as refused:
        service.save_project(committee.command(call_title="Un autre appel", partners=("Duna",), project_id=project))
    assert set(refused.value.errors) == {"call_title", "partners"}
    with pytest.raises(ProjectStep, match="a rendu son avis"):
        service.give_marks(GiveMarks(review_id=service.project(project).reviews[0].id, marks=GOOD[1]))
    with pytest.raises(ProjectStep, match="conservé"):
        service.remove(project)
    with pytest.raises(Invalid, match="retrait du label"):
        service.stop(StopProject(project_id=project, stop=Stop.INADMISSIBLE, reason="Non"))
    assert_undoable(app, lambda: service.stop(StopProject(project_id=project, stop=Stop.WITHDRAWN, reason="Fraude")))
    with pytest.raises(ProjectStep, match="pas d’attestation"):
        service.print_attestation(project, io.BytesIO())
    assert_undoable(app, lambda: service.resume(project))
    with pytest.raises(ProjectStep, match="pas été arrêté"):
        service.resume(project)


def test_a_project_that_was_ended_takes_no_step(app: Application, committee: Committee) -> None:
    project = committee.schedule(committee.read())
    ending = StopProject(project_id=project, stop=Stop.GIVEN_UP, reason="Partenaire parti")
    with pytest.raises(ProjectStep, match="pas labellisé"):
        app.projects.save_follow_up(NEWS)
    with pytest.raises(ProjectStep, match="retirez-le"):
        app.projects.stop(ending)
    app.projects.unschedule(project)
    app.projects.stop(ending)
    with pytest.raises(ProjectStep, match="reprenez-le"):
        committee.schedule(project)


@pytest.mark.parametrize(
    ("field", "changes"),
    [
        ("title", {"title": " "}),
        ("carrier_id", {"carrier_id": None}),
        ("call_title", {"call_title": ""}),
        ("closes_on", {"closes_on": None}),
        ("budget", {"budget": Decimal(-1)}),
        ("asked", {"budget": Decimal(10), "asked": Decimal(11)}),
    ],
)
def test_a_file_is_refused_where_it_is_wrong(field: str, changes: dict[str, Any]) -> None:
    with pytest.raises(Invalid) as refused:
        Committee(None, None, 0, {"Joran": 1}, {}).command(**changes)  # type: ignore[arg-type]
    assert set(refused.value.errors) == {field}


@pytest.mark.parametrize(
    ("field", "make"),
    [
        ("second_id", lambda: NameRapporteurs(project_id=1, first_id=2, second_id=2)),
        ("first_id", lambda: NameRapporteurs(project_id=1, first_id=None, second_id=2)),
        ("mark_1", lambda: GiveMarks(review_id=1, marks=(0, 6))),
        ("reasons", lambda: WriteOpinion(project_id=1, opinion=Opinion.REFUSED, reasons="")),
        ("advice", lambda: WriteOpinion(project_id=1, opinion=Opinion.RESERVES, reasons="Oui")),
        ("reason", lambda: StopProject(project_id=1, stop=Stop.GIVEN_UP, reason="")),
        ("aid_on", lambda: replace(NEWS, aid=Decimal(1))),
        ("aid", lambda: replace(NEWS, aid_on=NEWS.noted_on)),
        ("weight_0", lambda: replace(RULES, criteria=(("Idée", None),))),
        ("name_0", lambda: replace(RULES, criteria=())),
        ("name_1", lambda: replace(RULES, criteria=(("Idée", 1), ("idee", 2)))),
        ("name_1", lambda: replace(RULES, criteria=(("Idée", 1), ("", 2)))),
        ("reserves_from", lambda: replace(RULES, reserves_from=Decimal("4.5"))),
    ],
)
def test_a_request_is_refused_where_it_is_wrong(field: str, make: Any) -> None:
    with pytest.raises(Invalid) as refused:
        make()
    assert set(refused.value.errors) == {field}
