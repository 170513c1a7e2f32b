"""List the accounts and categories of a new association, in the order of their ids, with their ledger numbers."""

from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey, CategoryKind

FIRST_ACCOUNTS = (
    (AccountKind.BANK, "512000"),
    (AccountKind.CASH, "530000"),
    (AccountKind.CHEQUES, "511200"),
)

FIRST_CATEGORIES = (
    (CategoryKey.DUES, CategoryKind.INCOME, "756000"),
    (CategoryKey.GIFTS, CategoryKind.INCOME, "754100"),
    (CategoryKey.GRANTS, CategoryKind.INCOME, "741000"),
    (CategoryKey.EVENTS, CategoryKind.INCOME, "706000"),
    (CategoryKey.SERVICES, CategoryKind.INCOME, "706100"),
    (CategoryKey.SPONSORING, CategoryKind.INCOME, "706300"),
    (CategoryKey.SALES, CategoryKind.INCOME, "707000"),
    (CategoryKey.INTEREST, CategoryKind.INCOME, "768000"),
    (CategoryKey.OTHER_INCOME, CategoryKind.INCOME, "758000"),
    (CategoryKey.SUPPLIES, CategoryKind.EXPENSE, "606000"),
    (CategoryKey.EQUIPMENT, CategoryKind.EXPENSE, "606300"),
    (CategoryKey.RENT, CategoryKind.EXPENSE, "613000"),
    (CategoryKey.MAINTENANCE, CategoryKind.EXPENSE, "615000"),
    (CategoryKey.INSURANCE, CategoryKind.EXPENSE, "616000"),
    (CategoryKey.PROFESSIONAL_FEES, CategoryKind.EXPENSE, "622600"),
    (CategoryKey.ADVERTISING, CategoryKind.EXPENSE, "623000"),
    (CategoryKey.TRAVEL, CategoryKind.EXPENSE, "625100"),
    (CategoryKey.RECEPTIONS, CategoryKind.EXPENSE, "625700"),
    (CategoryKey.POSTAGE, CategoryKind.EXPENSE, "626000"),
    (CategoryKey.BANK_FEES, CategoryKind.EXPENSE, "627000"),
    (CategoryKey.AFFILIATIONS, CategoryKind.EXPENSE, "628100"),
    (CategoryKey.TAXES, CategoryKind.EXPENSE, "635000"),
    (CategoryKey.SALARIES, CategoryKind.EXPENSE, "641000"),
    (CategoryKey.SOCIAL_CHARGES, CategoryKind.EXPENSE, "645000"),
    (CategoryKey.BAD_DEBTS, CategoryKind.EXPENSE, "654000"),
    (CategoryKey.OTHER_EXPENSES, CategoryKind.EXPENSE, "658000"),
    (CategoryKey.EVENT_COSTS, CategoryKind.EXPENSE, "604000"),
)
