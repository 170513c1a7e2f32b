"""Test that names, titles and places are stored on one line, however they were pasted."""

from __future__ import annotations

from datetime import date, time
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.db.column_types import is_single_line_type
from secretariat.db.model_base import Base, Record
from secretariat.features.association.models import Association
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.models import Event
from secretariat.features.members.models import College
from tests.helpers.pdf.pdf_samples import flat, texts

PASTED = "Paul Martin, Atelier du Marais\r\nJulie Petit,\u2028 Quai Libre\n\nMarc Fontanel, Dioptrix\n"
KINDS = sorted((mapper.class_ for mapper in Base.registry.mappers if issubclass(mapper.class_, Record)), key=str)


@pytest.mark.parametrize("kind", KINDS, ids=lambda kind: kind.__tablename__)
def test_no_table_keeps_several_lines_where_one_is_expected(kind: type[Record]) -> None:
    names = [column.name for column in kind.__table__.columns if is_single_line_type(column.type)]
    row = kind(**dict.fromkeys(names, PASTED))
    assert [name for name in names if len(getattr(row, name).splitlines()) != 1] == []


def test_multiline_names_are_flattened_and_the_attendance_sheet_is_written(app: Application, tmp_path: Path) -> None:
    with app.store.write("Association") as unit:
        unit.add(Association(name="Arvenne\nNumérique"))
    event = app.events.create_event(
        CreateEvent(
            title="Dîner\nde fin d’année",
            starts_on=date(2027, 6, 2),
            starts=time(19),
            ends_on=date(2027, 6, 2),
            ends=time(22),
        )
    )
    app.events.register(RegisterParticipant(event_id=event, name=PASTED, organisation_name=PASTED))

    detail = app.events.detail(event)
    assert detail.row.title == "Dîner de fin d’année"
    assert [len(registration.name.splitlines()) for registration in detail.registrations] == [1]

    target = tmp_path / "sheet.pdf"
    assert app.events.write_attendance_sheet(event, target) == 1
    assert "Julie Petit" in flat(texts(target.read_bytes())[0])


def test_bulk_insert_flattens_titles_but_not_descriptions(app: Application) -> None:
    with app.store.write("Two events") as unit:
        now = unit.now
        rows = [
            {
                "id": id_,
                "uid": f"u{id_}",
                "title": title,
                "starts_at": now,
                "ends_at": now,
                "changed_at": now,
                "description": "a\nb",
            }
            for id_, title in zip(unit.allocate_ids(Event, 2), ("A\nB", "C"), strict=True)
        ]
        unit.insert_rows(Event, rows)

    with app.store.read() as unit:
        stored = {(row.title, row.description) for row in unit.session.execute(select(Event.title, Event.description))}
    assert stored == {("A B", "a\nb"), ("C", "a\nb")}


@pytest.mark.parametrize("count", [49, 50, 500, 1_101])
def test_bulk_insert_keeps_every_row_in_order(app: Application, count: int) -> None:
    with app.store.write("Colleges") as unit:
        unit.insert_rows(College, [{"name": f"n°\n{rank}", "weight": "1\n/2"} for rank in range(count)])
    with app.store.read() as unit:
        colleges = [tuple(row) for row in unit.session.query(College.name, College.weight).order_by(College.id)]
    assert colleges == [(f"n° {rank}", "1 /2") for rank in range(count)]
