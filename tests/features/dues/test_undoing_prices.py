"""Test undoing a change of prices."""

from dataclasses import replace
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError
from tests.helpers.club import create_club
from tests.helpers.families import add_person


@pytest.mark.both_databases
def test_a_price_change_is_undone_only_after_the_enrolments_that_used_it(app: Application) -> None:
    create_club(app)
    anne = add_person(app, "Anne Roy")
    normal, *others = app.dues.rates()
    app.dues.save_rates([replace(normal, amount=Decimal(60)), *others])
    price_change = app.history(limit=1)[0].id
    add_person(app, "Paul Faure")

    with pytest.raises(UserError, match="Corrigez les tarifs"):
        app.undo(price_change)
    assert app.dues.member_dues(anne)[0].balance == 60

    app.undo()
    app.undo(price_change)
    assert app.dues.member_dues(anne)[0].balance == 40
