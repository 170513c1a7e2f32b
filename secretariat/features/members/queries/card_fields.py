"""Load the fields that the association has chosen to print on its membership cards."""

from __future__ import annotations

from collections.abc import Mapping

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, document_language
from secretariat.features.association.models import Association
from secretariat.features.members.models import CustomField
from secretariat.features.members.queries.custom_fields import load_extra_values
from secretariat.features.members.queries.dues_options import load_class_names
from secretariat.features.members.rules.extra_fields import format_extra_value
from secretariat.features.members.season_rows import SeasonMember

MAX_CARD_FIELDS = 2
_ACTIVITIES = "activities"


def load_card_field_titles(session: Session) -> dict[str, str]:
    """Load by key the titles of the fields that a card can show. A custom field keeps its key when it is renamed."""
    titles = {_ACTIVITIES: _("Activities")} if load_class_names(session) else {}
    fields = session.scalars(select(CustomField).order_by(CustomField.position, CustomField.id))
    return titles | {f"custom.{field.id}": field.name for field in fields}


def load_chosen_card_fields(session: Session) -> dict[str, str]:
    """Load by key the titles of the chosen fields that still exist, in printing order."""
    titles = load_card_field_titles(session)
    return {key: titles[key] for key in session.scalars(select(Association.card_fields)).one() if key in titles}


@document_language()
def load_card_details(session: Session, members: Mapping[int, SeasonMember]) -> dict[int, list[str]]:
    """Load by party id one line for each chosen field that has a value."""
    lines: dict[int, list[str]] = {}
    for key, title in load_chosen_card_fields(session).items():
        texts = _load_activity_lines(session, members) if key == _ACTIVITIES else _load_field_lines(session, title)
        for party_id, text in texts.items():
            lines.setdefault(party_id, []).append(text)
    return lines


def _load_activity_lines(session: Session, members: Mapping[int, SeasonMember]) -> dict[int, str]:
    names = load_class_names(session)
    lines = {id_: ", ".join(member.name_activities(names).values()) for id_, member in members.items()}
    return {id_: line for id_, line in lines.items() if line}


def _load_field_lines(session: Session, name: str) -> dict[int, str]:
    return {
        party_id: _("{name}: {value}", name=name, value=format_extra_value(values[name]))
        for party_id, values in load_extra_values(session).items()
        if values.get(name) not in (None, "")
    }
