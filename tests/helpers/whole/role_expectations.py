"""Say who should be able to perform each action, in the volunteers' terms and without the program's rule."""

from secretariat.core.roles import Role

NOBODY_ELSE: set[Role] = set()
TREASURER = {Role.MONEY}
SECRETARY = {Role.SECRETARIAT}
BOTH = TREASURER | SECRETARY
AUTOMATIC = BOTH | {Role.READ_ONLY}

# Who, besides « Tout », performs the actions whose ``module:function`` starts so. The longest match wins.
_PERFORMERS = {
    "accounting/": TREASURER,
    "association/service:": BOTH,
    "association/service:create_association": NOBODY_ELSE,
    "association/service:remove_statute": SECRETARY,
    "association/service:set_feature_enabled": NOBODY_ELSE,
    "association/service:set_statute": SECRETARY,
    "association/user_accounts:": NOBODY_ELSE,
    "bank/": TREASURER,
    "bookkeeping/": TREASURER,
    "charters/": SECRETARY,
    "committees/": SECRETARY,
    "dues/": TREASURER,
    "dues/service/declared_headcounts:record_headcounts": BOTH,
    "events/": SECRETARY,
    "events/service/ticket_edits_and_payments:delete_payment": TREASURER,
    "events/service/ticket_edits_and_payments:keep_overpaid": TREASURER,
    "events/service/ticket_edits_and_payments:record_payment": TREASURER,
    "evoting/": SECRETARY,
    "finance/": TREASURER,
    "gifts/": TREASURER,
    "grants/": TREASURER,
    "invoices/": TREASURER,
    "mail/": BOTH,
    "mail/service/send_attempts:": AUTOMATIC,
    "meetings/": SECRETARY,
    "members/": BOTH,
    "members/service/categories_fields_and_lists:remove_college": SECRETARY,
    "members/service/categories_fields_and_lists:save_college": SECRETARY,
    "merge/": SECRETARY,
    "newsletter/": SECRETARY,
    "press/": SECRETARY,
    "privacy/": SECRETARY,
    "projects/": SECRETARY,
    "related_members/": SECRETARY,
    "reports/": BOTH,
    "reports/service:attach_to_assembly": SECRETARY,
    "tasks/": BOTH,
    "volunteering/": BOTH,
}


def find_allowed_roles(site: str, *, records_money: bool) -> set[Role]:
    """Return the roles that may perform an action. The secretary never records a payment or a rate."""
    performers = _PERFORMERS[max((start for start in _PERFORMERS if site.startswith(start)), key=len)]
    return {Role.FULL} | (performers - SECRETARY if records_money else performers)
