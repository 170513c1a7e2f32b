"""Keep the one book of all money: accounts, categories, receivables and transactions (docs/design/money.md#ledger)."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "mail", "members"),
    permission=Permission.MONEY,
    extra_models=("bank_models",),
)
