"""Define the column, the groups and the search of the list of projects."""

from __future__ import annotations

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.text_normalization import search_key
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.rules import ProjectStage
from secretariat.ui.widgets.table_column import TableColumn

_GROUPS = {
    ProjectStage.TO_NOTIFY: (0, N_("Opinion to send")),
    ProjectStage.RECEIVED: (1, N_("Being examined")),
    ProjectStage.REVIEW: (1, N_("Being examined")),
    ProjectStage.READY: (1, N_("Being examined")),
    ProjectStage.SCHEDULED: (2, N_("On the agenda")),
    ProjectStage.FOLLOWED: (3, N_("Labelled projects")),
    ProjectStage.CLOSED: (4, N_("Closed projects")),
}


def get_project_group(project: ProjectRow) -> tuple[int, str]:
    """Return the (sort rank, title) of the list group for a project's stage."""
    rank, title = _GROUPS[project.stage]
    return rank, _(title)


def build_project_search_key(project: ProjectRow) -> str:
    """Build a project's search key from its title, carrier, call, label number and partners."""
    return search_key(project.title, project.carrier, project.call_title, _get_label_number(project), *project.partners)


def _get_label_number(project: ProjectRow) -> str:
    label = project.label
    return label.number if label is not None and label.number else ""


def build_project_list_column() -> TableColumn:
    """Build the single two-line column of the project list."""
    return TableColumn(
        key="title",
        title=lambda: _("Project"),
        kind="two_lines",
        width=160,
        stretch=1,
        second=lambda row: f"{projects_text.format_project_state(row)} · {row.carrier}",
        tip=lambda row: f"{row.title}\n{row.carrier}",
        export_columns=_build_export_columns(),
    )


def _build_export_columns() -> tuple[TableColumn, ...]:
    """Build the export columns, without the marks, which are confidential to the committee."""
    return (
        TableColumn(key="title", title=lambda: _("Project"), width=220),
        TableColumn(key="carrier", title=lambda: _("Project leader"), width=160),
        TableColumn(key="partners", title=lambda: _("Partners"), text=lambda row: ", ".join(row.partners), width=180),
        TableColumn(key="call_title", title=lambda: _("Call for projects"), width=160),
        TableColumn(
            key="closes_on",
            title=lambda: _("Call closing date"),
            width=90,
            text=lambda row: format_short_date(row.closes_on) if row.closes_on else "",
            value=lambda row: row.closes_on,
        ),
        TableColumn(key="state", title=lambda: _("State"), text=projects_text.format_project_state, width=130),
        TableColumn(key="number", title=lambda: _("Number"), text=_get_label_number),
    )
