"""Open the form that merges a class into another."""

from collections.abc import Mapping, Sequence

from PySide6.QtCore import QSize

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.classes.rows import ClassRow, SeasonClasses
from secretariat.features.classes.service import ClassService
from secretariat.features.classes.text import format_merged_excess
from secretariat.features.dues.commands import MergeActivities
from secretariat.ui.actions import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.validated_form_grid import FormWidget


@needs(Permission.MONEY)
def open_class_merge_dialog(
    page: Page, row: ClassRow, classes: Sequence[ClassRow], seasons: Mapping[int, str], *, asks_season: bool = False
) -> None:
    """Ask into which of ``classes`` a class is merged, and from which of ``seasons``, whose labels are by year.

    With ``asks_season``, no season is proposed.
    """
    form = FormWidget(page.context)
    others: list[tuple[int | None, str]] = [(other.id, other.name) for other in classes if other.id != row.id]
    form.add_choice(
        "kept_id", _("Class that is kept"), None, [(None, _("Choose…")), *others], missing=_("Choose the class.")
    )
    years: list[tuple[int | None, str]] = [(None, _("Choose…")), *sorted(seasons.items())]
    year = None if asks_season else row.season.year
    form.add_choice("year", _("From the season"), year, years, missing=_("Choose the season."))
    excess = label("", wrap=True)
    form.add_widget(excess)

    dialog = FormDialog(
        page,
        form,
        title=_("Merge “{name}” into another class", name=row.name),
        subtitle=_(
            "Its pupils move to the class that is kept. The dues of those who are enrolled do not change. "
            "Those who have yet to renew will be asked the price of the class that is kept."
        ),
        verb=_("Merge"),
        make=lambda values: MergeActivities(absorbed_id=row.id, kept_id=values["kept_id"], year=values["year"]),
        send=page.context.opened.dues.merge_activities,
        size=QSize(560, 420),
        draft_name=f"class_merge:{row.id}",
    )

    def check_places() -> None:
        kept_id = form.value("kept_id")
        year = form.value("year")

        def show(found: SeasonClasses) -> None:
            if (kept_id, year) == (form.value("kept_id"), form.value("year")):
                excess.setText(format_merged_excess(found, row.id, kept_id))

        excess.clear()
        if kept_id is not None and year is not None:
            service = page.context.opened.service(ClassService)
            act(page.context, lambda _progress: service.classes(year), on_done=show, owner=dialog)

    for choice in form.findChildren(ComboField):
        choice.currentIndexChanged.connect(lambda _index: check_places())
    dialog.help_page = "fusionner-cours"
    dialog.begin()
