"""Open the form that merges a class into another."""

from collections.abc import Mapping, Sequence

from PySide6.QtCore import QSize

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.classes.rows import ClassRow
from secretariat.features.dues.commands import MergeActivities
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.validated_form_grid import FormWidget


@needs(Permission.MONEY)
def open_class_merge_dialog(page: Page, row: ClassRow, classes: Sequence[ClassRow], seasons: Mapping[int, str]) -> None:
    """Ask into which of ``classes`` a class is merged, and from which of ``seasons``, whose labels are by year."""
    form = FormWidget(page.context)
    others: list[tuple[int | None, str]] = [(other.id, other.name) for other in classes if other.id != row.id]
    form.add_choice(
        "kept_id", _("Class that is kept"), None, [(None, _("Choose…")), *others], missing=_("Choose the class.")
    )
    form.add_choice("year", _("From the season"), row.season.year, sorted(seasons.items()))

    dialog = FormDialog(
        page,
        form,
        title=_("Merge “{name}” into another class", name=row.name),
        subtitle=_("Its pupils move to the class that is kept. Their dues do not change."),
        verb=_("Merge"),
        make=lambda values: MergeActivities(absorbed_id=row.id, kept_id=values["kept_id"], year=values["year"]),
        send=page.context.opened.dues.merge_activities,
        size=QSize(560, 340),
        draft_name=f"class_merge:{row.id}",
    )
    dialog.help_page = "fusionner-cours"
    dialog.begin()
