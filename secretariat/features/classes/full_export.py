"""Add the schedules of classes to the full export."""

from secretariat.core.i18n import N_, _
from secretariat.features.association.export_archive import FULL_EXPORT, ExportArchive
from secretariat.features.classes import FEATURE
from secretariat.features.classes.queries import load_classes
from secretariat.features.dues.queries.listed_season import load_season_labels
from secretariat.features.dues.text.class_phrases import format_slots


@FULL_EXPORT.implement(FEATURE)
def _export_classes(archive: ExportArchive) -> None:
    years = sorted(load_season_labels(archive.session, archive.today))
    archive.add_rows(
        (_("Members"), _("Classes")),
        [row for year in years for row in load_classes(archive.session, archive.today, year).rows],
        {
            N_("Season"): lambda row: row.season.label,
            N_("Class"): lambda row: row.name,
            N_("Schedule"): lambda row: format_slots(row.schedule.slots),
            N_("First day"): lambda row: row.schedule.starts_on,
            N_("Last day"): lambda row: row.schedule.ends_on,
            N_("Stopped on"): lambda row: row.stopped_on,
            N_("Teacher"): lambda row: row.schedule.teacher,
            N_("Number of places"): lambda row: row.schedule.capacity,
            N_("Pupils"): lambda row: len(row.pupils),
        },
    )
