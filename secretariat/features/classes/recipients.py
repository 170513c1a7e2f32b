"""Offer the classes as groups of recipients in the composer."""

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.classes.service import ClassService
from secretariat.features.classes.text import format_pupil_count
from secretariat.features.mail.composer_hookspecs import RecipientGroup


def list_class_recipients(app: Application) -> list[RecipientGroup]:
    """List the pupils of each class of the running season and of an open next one, and apart those yet to renew."""
    service = app.service(ClassService)
    running = service.classes()
    seasons = [running, *(service.classes(year) for year in running.season_labels if year > running.season.year)]

    groups = []
    for classes in seasons:
        for row in classes.rows:
            name = join_details(row.name, classes.season.label if len(seasons) > 1 else "")
            if row.pupils:
                label = f"{name} ({format_pupil_count(len(row.pupils))})"
                groups.append(RecipientGroup(label=label, party_ids=tuple(row.pupils)))
            if row.to_renew:
                label = _("{name} ({count} to renew)", name=name, count=len(row.to_renew))
                groups.append(RecipientGroup(label=label, party_ids=tuple(row.to_renew)))
    return groups
