"""Test saving and deleting scales, and that a scale in use cannot change."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.dues.commands import DeleteScale, SaveScale
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.service.scales import ScaleInUseError
from tests.helpers.services.dues_sample import build_brackets, prepare, prepare_with_dues, save_scale
from tests.helpers.tables import assert_undoable


def test_a_scale_is_added_changed_and_deleted_with_undo(app: Application) -> None:
    prepare(app)
    scale = assert_undoable(app, lambda: save_scale(app))
    (row,) = app.dues.scale_detail().scales
    assert [(line.bracket, line.amount) for line in row.lines] == [
        ("0-9", Decimal("300.00")),
        ("10-25", Decimal("600.00")),
        ("26-50", Decimal("900.00")),
        ("51+", Decimal("1200.00")),
    ]

    def change() -> None:
        app.dues.save_scale(
            SaveScale(
                id=scale,
                version=app.dues.scale_detail().scales[0].version,
                name="Barème voté",
                effective_on=date(2027, 1, 1),
                lines=(ScaleLineRow(category_id=1, category="Entreprises", amount=Decimal(250)),),
            )
        )

    assert_undoable(app, change)
    (row,) = app.dues.scale_detail().scales
    assert row.name == "Barème voté"
    assert len(row.lines) == 1
    assert row.lines[0].is_flat

    assert_undoable(app, lambda: app.dues.delete_scale(DeleteScale(id=scale, version=row.version)))
    assert app.dues.scale_detail().scales == ()


def test_a_scale_in_use_cannot_be_changed_or_deleted(app: Application) -> None:
    prepare_with_dues(app)
    (row,) = app.dues.scale_detail().scales
    assert row.years == (2027,)

    with pytest.raises(ScaleInUseError):
        app.dues.save_scale(
            SaveScale(
                id=row.id,
                version=row.version,
                name=row.name,
                effective_on=row.effective_on,
                lines=build_brackets(),
            )
        )
    with pytest.raises(ScaleInUseError):
        app.dues.delete_scale(DeleteScale(id=row.id, version=row.version))


def test_the_scale_detail_counts_the_members_of_each_category(app: Application) -> None:
    prepare(app)
    categories = [
        (choice.name, choice.member_count, choice.is_honorary) for choice in app.dues.scale_detail().categories
    ]
    assert categories == [("Entreprises", 3, False), ("Honneur", 1, True), ("Écoles", 0, False)]


def test_a_fraction_of_a_franc_is_refused_on_its_line(app: Application) -> None:
    prepare(app, currency="XPF")
    with pytest.raises(ValidationError) as refused:
        save_scale(app, (ScaleLineRow(category_id=1, category="Entreprises", amount=Decimal("100.50")),))
    assert set(refused.value.errors) == {"lines.0"}
