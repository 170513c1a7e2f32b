"""Test the ``new`` command's member kind, year and rates."""

from __future__ import annotations

from contextlib import closing
from pathlib import Path

import pytest

from secretariat import bootstrap
from secretariat.core.member_kind import MemberKind
from secretariat.core.workstation_settings import Settings
from secretariat.features.dues.queries.rates import load_rates
from tests.helpers.cli.runner import Run


def test_a_club_is_created_with_its_season_and_rates(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "a.secretariat"
    rates = ("--rate", "Normal=40,50", "--rate", "Couple=65/household")
    assert run("new", file, "--name", "Chorale", "--members", "persons", "--year-starts", "10", *rates).code == 0
    with closing(bootstrap.open_association(file, Settings())) as app, app.store.read() as unit:
        saved = [(rate.name, rate.amount, rate.is_per_household) for rate in load_rates(unit.session, app.today)]
        assert saved == [("Normal", 40.5, False), ("Couple", 65, True)]
        assert app.member_kind == MemberKind.PERSONS
        assert app.association.period().starts_on.month == 10


@pytest.mark.parametrize(
    ("options", "month", "categories"),
    [(("--members", "persons"), 9, ["Adhérent"]), ((), 1, ["Adhérent", "Membre d’honneur"])],
)
def test_without_rates_the_first_month_and_categories_follow_the_member_kind(
    run: Run, tmp_path: Path, options: tuple[str, ...], month: int, categories: list[str]
) -> None:
    file = tmp_path / "a.secretariat"
    assert run("new", file, "--name", "Amis", *options).code == 0
    with closing(bootstrap.open_association(file, Settings())) as app:
        assert app.association.period().starts_on.month == month
        assert [category.name for category in app.members.categories()] == categories


@pytest.mark.parametrize(
    ("options", "message"),
    [
        (("--rate", "Normal"), "n’est pas un tarif"),
        (("--rate", "=40"), "n’est pas un tarif"),
        (("--rate", "Couple=65/maison"), "n’est pas un tarif"),
        (("--rate", "Normal=quarante"), "Normal"),
        (("--rate", "Normal=-4"), "négatif"),
        (("--rate", "Réduit=4", "--rate", "reduit=5"), "Deux tarifs"),
        (("--members", "organisations", "--rate", "Couple=65/household"), "par famille"),
    ],
)
def test_a_wrong_rate_is_explained_and_leaves_no_file(
    run: Run, tmp_path: Path, options: tuple[str, ...], message: str
) -> None:
    result = run("new", tmp_path / "a.secretariat", "--name", "Amis", *options)
    assert result.code != 0
    assert message in result.err
    assert not list(tmp_path.glob("a.*"))
