"""Define the commands for projects that apply for the label."""

from __future__ import annotations

from argparse import SUPPRESS
from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import (
    CommandContext,
    add_command,
    check_document_path,
    parse_positive_int,
    parse_year_argument,
)
from secretariat.cli.console import echo, echo_json, echo_saved, echo_table
from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_long_date, format_short_date

if TYPE_CHECKING:
    from secretariat.features.projects.rows import ProjectRow
    from secretariat.features.projects.service import ProjectsService


def add_commands(commands: Any) -> None:
    """Register ``projects`` and its subcommands."""
    list_parser = add_command(
        commands, "projects", list_projects, _("list the projects that apply for the label"), has_json=True
    )
    list_parser.add_argument("--year", type=parse_year_argument, help=_("only projects whose call closes in that year"))
    subcommands = list_parser.add_subparsers(dest="action")

    def add(name: str, run: Any, help_text: str) -> Any:
        """Register a subcommand that accepts ``--json`` before or after its name."""
        parser = add_command(subcommands, name, run, help_text)
        parser.add_argument("--json", action="store_true", default=SUPPRESS)
        return parser

    show_parser = add("show", show_project, _("show a project with its scores and opinions"))
    attestation_parser = add("attestation", print_attestation, _("save the label certificate as a PDF"))
    grid_parser = add("grid", print_grid, _("save a project’s scoring grid as a PDF"))
    for subparser in (show_parser, attestation_parser, grid_parser):
        subparser.add_argument("id", type=parse_positive_int, metavar="N")
    for subparser in (attestation_parser, grid_parser):
        subparser.add_argument("file", metavar="FILE.pdf")
    add("dates", show_deadlines, _("calculate the deadlines from a closing date")).add_argument(
        "closing", metavar="DATE"
    )
    add("issue", issue_attestations, _("number the certificates of a meeting")).add_argument(
        "meeting", metavar="REFERENCE"
    )


def list_projects(context: CommandContext, arguments: Any) -> None:
    """Print the projects that apply for the label, optionally of one closing year."""
    from secretariat.features.projects import text as projects_text

    rows = [
        row
        for row in _get_service(context).projects()
        if not arguments.year
        or context.app.association.period(row.closes_on or row.labelled_on or row.received_on).year == arguments.year
    ]
    if arguments.json:
        echo_json([_serialize_project(row) for row in rows])
    elif not rows:
        echo(_("No project yet"))
    else:
        echo_table(
            (_("No."), _("Project"), _("Project leader"), _("Closing"), _("State"), _("Label certificate")),
            [
                (
                    row.id,
                    row.title,
                    row.carrier,
                    format_short_date(row.closes_on) if row.closes_on else "",
                    projects_text.format_project_state(row),
                    row.label and row.label.number,
                )
                for row in rows
            ],
        )


def show_project(context: CommandContext, arguments: Any) -> None:
    """Print a project with its reviewers' marks and the committee's opinions."""
    from secretariat.features.projects import text as projects_text

    row = _load_project(context, arguments.id)
    if arguments.json:
        opinions = [
            {
                "meeting": opinion.reference.rpartition("-")[0],
                "on": opinion.given_on,
                "opinion": opinion.opinion,
                "vote": opinion.state,
                "reasons": opinion.reasons,
                "advice": opinion.advice,
                "notified_on": opinion.notified_on,
                "recused": [name for name, _reason in opinion.recused],
            }
            for opinion in row.opinions
        ]
        echo_json(
            _serialize_project(row)
            | {
                "summary": row.summary,
                "days": row.days,
                "criteria": row.grid.criteria,
                "opinions": opinions,
                "rapporteurs": [{"name": review.name, "marks": review.marks} for review in row.reviews],
                "follow_ups": [
                    {
                        "on": follow_up.noted_on,
                        "advance": follow_up.advance,
                        "jobs": follow_up.jobs,
                        "text": follow_up.text,
                    }
                    for follow_up in row.follow_ups
                ],
            }
        )
        return
    echo(" · ".join((row.title, row.carrier, projects_text.format_project_state(row))))
    if call := projects_text.format_project_call(row):
        echo(call)
    echo_table(
        (_("Criterion"), _("Weight"), *(review.name for review in row.reviews)),
        [
            (name, weight, *(review.marks[rank] if review.marks else "" for review in row.reviews))
            for rank, (name, weight) in enumerate(row.grid.criteria)
        ],
    )
    echo(projects_text.format_grid_proposal(row))
    for opinion in row.opinions:
        echo(
            " · ".join(
                filter(
                    None,
                    (
                        format_short_date(opinion.given_on),
                        _(opinion.state.label),
                        projects_text.format_opinion_vote(opinion),
                    ),
                )
            )
        )
        echo(opinion.voted_text)


def show_deadlines(context: CommandContext, arguments: Any) -> None:
    """Print the review deadlines computed back from the closing date of a call for projects."""
    from secretariat.core.date_parsing import DateTense, parse_date
    from secretariat.features.projects.rules import compute_project_deadlines

    app = context.app
    closes_on = parse_date(arguments.closing, DateTense.COMING, app.today)
    days = compute_project_deadlines(
        closes_on, _get_service(context).rules().delays, app.association.detail().territory
    )
    if arguments.json:
        echo_json(days)
        return
    milestones = (
        (_("Complete file"), days.file_on),
        (_("Rapporteurs' scores"), days.review_on),
        (_("Committee"), days.committee_on),
        (_("Call closing date"), closes_on),
    )
    for title, day in milestones:
        echo(_("{title}: {text}", title=title, text=format_long_date(day)))


def issue_attestations(context: CommandContext, arguments: Any) -> None:
    """Assign numbers to the attestations of the labels awarded at a meeting."""
    app = context.app
    numbers = _get_service(context).issue_attestations(app.meetings.find(arguments.meeting))
    if arguments.json:
        echo_json({"numbers": numbers})
    else:
        echo(app.history(limit=1)[0].label)


def print_attestation(context: CommandContext, arguments: Any) -> None:
    """Write the attestation of a project's label as a PDF."""
    target = check_document_path(arguments.file, ending=".pdf")
    _get_service(context).print_attestation(_load_project(context, arguments.id).id, target)
    echo_saved(target, as_json=arguments.json)


def print_grid(context: CommandContext, arguments: Any) -> None:
    """Write a project's scoring grid as a PDF."""
    target = check_document_path(arguments.file, ending=".pdf")
    _get_service(context).print_grid(_load_project(context, arguments.id).id, target)
    echo_saved(target, as_json=arguments.json)


def _get_service(context: CommandContext) -> ProjectsService:
    from secretariat.features.projects.service import ProjectsService

    return context.app.service(ProjectsService)


def _load_project(context: CommandContext, project_id: int) -> ProjectRow:
    try:
        return _get_service(context).project(project_id)
    except NotFoundError as error:
        raise NotFoundError(
            N_("There is no project {number}. Run “projects” to list them."), number=project_id
        ) from error


def _serialize_project(row: ProjectRow) -> dict[str, Any]:
    from secretariat.features.projects.rules import truncate_score

    field_names = "id title carrier partners call_title closes_on budget asked stage due_on proposal stop aid aid_on"
    current = row.current_opinion
    return {name: getattr(row, name) for name in field_names.split()} | {
        "note": None if row.note is None else truncate_score(row.note),
        "opinion": current.opinion if current is not None and current.is_given else None,
        "number": row.label and row.label.number,
        "labelled_on": row.labelled_on,
    }
