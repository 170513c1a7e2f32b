"""Format the tasks left by meetings."""

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_day_month, join_details
from secretariat.features.tasks.models import Task


def format_task_line(task: Task) -> str:
    """Format a task for an agenda or for minutes, with the first name of its assignee and its due date."""
    first_name = task.assignee.partition(" ")[0]
    due = _("before {date}", date=format_short_day_month(task.due_on)) if task.due_on else ""
    details = join_details("" if first_name in task.text else first_name, due)
    return f"{task.text} ({details})" if details else task.text
