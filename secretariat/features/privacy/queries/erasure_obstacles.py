"""List what must be resolved before people can be anonymised."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from secretariat.core.i18n import Reason, _
from secretariat.db.journal_reading import Values
from secretariat.db.model_base import Record
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules.message_states import IN_PROGRESS_STATES
from secretariat.features.privacy.models import DataRequest
from secretariat.features.privacy.queries.rows_mentioning_people import (
    PersonalDataScan,
    get_data_spec,
)
from secretariat.features.privacy.rules.data_rights import DataSubjectRight


def iter_erasure_obstacles(scan: PersonalDataScan) -> Iterator[str]:
    """Yield a message for each issue to resolve before the people can be anonymised."""
    yield from dict.fromkeys(_(message, **values) for message, values in iter_people_obstacles(scan))

    names = {person.id: person.name for person in scan.people}
    for person_id in _find_owners(scan, Message, lambda row: row["state"] in IN_PROGRESS_STATES):
        yield _("An e-mail to {name} is waiting to be sent. Send it or cancel it first.", name=names[person_id])
    for person_id in _find_owners(scan, DataRequest, _is_open_access_request):
        yield _("{name} asked for a copy of the data: send it first.", name=names[person_id])


def iter_people_obstacles(scan: PersonalDataScan) -> Iterator[Reason]:
    """Yield the untranslated obstacles that the people's rows carry, such as a membership or a mandate."""
    for person in scan.people:
        yield from person.obstacles


def _is_open_access_request(row: Values) -> bool:
    return row["kind"] is DataSubjectRight.ACCESS and not row["answered_on"]


def _find_owners(scan: PersonalDataScan, kind: type[Record], predicate: Callable[[Values], bool]) -> list[int]:
    """Return the ids of the people who own a row of this model for which ``predicate`` is true."""
    table_name = get_data_spec(kind).name
    return sorted({scan.owners[table_name][id_] for id_, row in scan.rows[table_name].items() if predicate(row)})
