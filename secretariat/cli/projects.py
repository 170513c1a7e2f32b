"""Commands on labelled projects: the list, one of them, the days, the papers; and the actions of objectives."""

from __future__ import annotations

from argparse import SUPPRESS
from typing import TYPE_CHECKING, Any

from secretariat.base.errors import NotFound
from secretariat.base.formats import long_date, short_date
from secretariat.base.i18n import N_, _
from secretariat.cli.console import say, say_json, say_rows, say_saved, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, document, whole_number

if TYPE_CHECKING:
    from secretariat.projects.rows import ProjectRow


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    listing = command(commands, "projects", list_projects, _("projects that ask for the label"), has_json=True)
    listing.add_argument("--year", type=calendar_year, help=_("those whose call closes in that year"))
    below = listing.add_subparsers(dest="action")

    def add(name: str, run: Any, words: str) -> Any:
        """``--json`` may stand before the second word or behind it."""
        parser = command(below, name, run, words)
        parser.add_argument("--json", action="store_true", default=SUPPRESS)
        return parser

    showing = add("show", show_project, _("one project, with its marks and its opinions"))
    attesting = add("attestation", print_attestation, _("the attestation of a label, as a PDF"))
    marking = add("grid", print_grid, _("the grid of a project, as a PDF"))
    for each in (showing, attesting, marking):
        each.add_argument("id", type=whole_number, metavar="N")
    for each in (attesting, marking):
        each.add_argument("file", metavar="FILE.pdf")
    add("dates", count_back, _("the days counted back from a closing day")).add_argument("closing", metavar="DATE")
    add("issue", issue, _("number the attestations of a meeting")).add_argument("meeting", metavar="REFERENCE")
    actions = add("actions", list_actions, _("the actions of the objectives; with a file, the page of the assembly"))
    actions.add_argument("file", nargs="?", metavar="FILE.pdf")


def list_projects(context: CommandContext, arguments: Any) -> None:
    """``projects``."""
    from secretariat.projects import phrases

    rows = [each for each in context.app.projects.projects() if arguments.year in (None, each.closes_on.year)]
    if arguments.json:
        say_json([_told(each) for each in rows])
    elif not rows:
        say(_("No project yet"))
    else:
        say_table(
            (_("No."), _("Project"), _("Carrier"), _("Closing"), _("State"), _("Attestation of the label")),
            [
                (
                    each.id,
                    each.title,
                    each.carrier,
                    short_date(each.closes_on),
                    phrases.state_text(each),
                    each.label and each.label.number,
                )
                for each in rows
            ],
        )


def show_project(context: CommandContext, arguments: Any) -> None:
    """``projects show``."""
    from secretariat.projects import phrases

    row = _project(context, arguments.id)
    if arguments.json:
        opinions = [
            {
                "meeting": each.reference.rpartition("-")[0],
                "on": each.given_on,
                "opinion": each.opinion,
                "vote": each.state,
                "reasons": each.reasons,
                "advice": each.advice,
                "notified_on": each.notified_on,
                "recused": [name for name, _reason in each.recused],
            }
            for each in row.opinions
        ]
        say_json(
            _told(row)
            | {
                "summary": row.summary,
                "days": row.days,
                "criteria": row.grid.criteria,
                "opinions": opinions,
                "rapporteurs": [{"name": each.name, "marks": each.marks} for each in row.reviews],
                "follow_ups": [
                    {"on": each.noted_on, "advance": each.advance, "jobs": each.jobs, "text": each.text}
                    for each in row.follow_ups
                ],
            }
        )
        return
    say(" · ".join((row.title, row.carrier, phrases.state_text(row))))
    say(phrases.call_text(row))
    say_table(
        (_("Criterion"), _("Weight"), *(each.name for each in row.reviews)),
        [
            (name, weight, *(each.marks[rank] if each.marks else "" for each in row.reviews))
            for rank, (name, weight) in enumerate(row.grid.criteria)
        ],
    )
    say(phrases.proposal_text(row))
    for each in row.opinions:
        say(" · ".join(filter(None, (short_date(each.given_on), _(each.state.label), phrases.vote_text(each)))))
        say(each.voted_text)


def count_back(context: CommandContext, arguments: Any) -> None:
    """``projects dates``."""
    from secretariat.base.dates import Tense, parse_date
    from secretariat.projects.rules import counted_back

    app = context.app
    closes_on = parse_date(arguments.closing, Tense.COMING, app.today)
    days = counted_back(closes_on, app.projects.rules().delays, app.association.sheet().territory)
    if arguments.json:
        say_json(days)
        return
    told = (
        (_("Complete file"), days.file_on),
        (_("Marks of the rapporteurs"), days.review_on),
        (_("Committee"), days.committee_on),
        (_("Closing day of the call"), closes_on),
    )
    for title, day in told:
        say(_("{title}: {text}", title=title, text=long_date(day)))


def issue(context: CommandContext, arguments: Any) -> None:
    """``projects issue``."""
    app = context.app
    numbers = app.projects.issue(app.meetings.find(arguments.meeting))
    if arguments.json:
        say_json({"numbers": numbers})
    else:
        say(app.history(limit=1)[0].label)


def print_attestation(context: CommandContext, arguments: Any) -> None:
    """``projects attestation``."""
    target = document(arguments.file, ending=".pdf")
    context.app.projects.print_attestation(_project(context, arguments.id).id, target)
    say_saved(target, as_json=arguments.json)


def print_grid(context: CommandContext, arguments: Any) -> None:
    """``projects grid``."""
    target = document(arguments.file, ending=".pdf")
    context.app.projects.print_grid(_project(context, arguments.id).id, target)
    say_saved(target, as_json=arguments.json)


def list_actions(context: CommandContext, arguments: Any) -> None:
    """``projects actions``."""
    from secretariat.objectives.phrases import state_text

    if arguments.file:
        target = document(arguments.file, ending=".pdf")
        context.app.objectives.print_page(target)
        say_saved(target, as_json=arguments.json)
        return
    rows = context.app.objectives.plan().actions
    if arguments.json:
        say_rows(rows, "id name objective horizon responsible due_on state late=is_late closed_on standing")
    elif not rows:
        say(_("No action yet"))
    else:
        say_table(
            (_("Objective"), _("Name"), _("In charge"), _("By when"), _("State")),
            [
                (each.objective, each.name, each.responsible, each.due_on and short_date(each.due_on), state_text(each))
                for each in rows
            ],
        )


def _project(context: CommandContext, project_id: int) -> ProjectRow:
    try:
        return context.app.projects.project(project_id)
    except NotFound as error:
        raise NotFound(N_("No project has the number {number}: look at “projects”."), number=project_id) from error


def _told(row: ProjectRow) -> dict[str, Any]:
    from secretariat.projects.rules.grid import hundredths

    plain = "id title carrier partners call_title closes_on budget asked stage due_on proposal stop aid aid_on"
    current = row.current
    return {name: getattr(row, name) for name in plain.split()} | {
        "note": None if row.note is None else hundredths(row.note),
        "opinion": current.opinion if current is not None and current.is_given else None,
        "number": row.label and row.label.number,
    }
