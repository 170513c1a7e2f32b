"""Test saving a form whose category disappeared while the form was open."""

from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import NotFoundError
from secretariat.features.ledger.commands import SaveFinanceCategory, SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.kinds import CategoryKind
from tests.helpers.club import create_club


@pytest.mark.both_databases
def test_an_expense_in_a_category_whose_creation_was_undone_is_refused(app: Application) -> None:
    create_club(app)
    category_id = app.ledger.save_category(SaveFinanceCategory(name="Ballons", kind=CategoryKind.EXPENSE))
    app.undo()
    expense = SaveTransaction(paid_on=app.today, splits=(SplitDraft(Decimal(-20), category_id=category_id),))
    with pytest.raises(NotFoundError):
        app.ledger.save_transaction(expense)
    assert not app.ledger.transactions(TransactionFilter())
