"""Say who should be able to perform each action, in the volunteers' terms and without the program's rule."""

from secretariat.core.roles import Role

NOBODY_ELSE: set[Role] = set()
TREASURER = {Role.MONEY}
SECRETARY = {Role.SECRETARIAT}
BOTH = TREASURER | SECRETARY
AUTOMATIC = BOTH | {Role.READ_ONLY}

# Who, besides « Tout », performs the actions whose ``module:function`` starts so. The longest match wins.
_PERFORMERS = {
    "closing/": TREASURER,
    "association/pictures_service:": BOTH,
    "association/service:": BOTH,
    "association/service:remove_statute": SECRETARY,
    "association/service:set_feature_enabled": NOBODY_ELSE,
    "association/service:set_statute": SECRETARY,
    "association/user_accounts:": NOBODY_ELSE,
    "bank/": TREASURER,
    "accounts_tab/": TREASURER,
    "charters/": SECRETARY,
    "committees/": SECRETARY,
    "committees/service:remove_signer": BOTH,
    "committees/service:set_signature": BOTH,
    "committees/service:set_usual_signer": BOTH,
    "dues/": TREASURER,
    "dues/service/enrolment_sheets:": BOTH,
    "dues/service/enrolments:save_enrolment": BOTH,
    "dues/service/waiting_lists:": BOTH,
    "events/": SECRETARY,
    "events/service/tickets:delete_payment": TREASURER,
    "events/service/tickets:keep_overpaid": TREASURER,
    "events/service/tickets:refund": TREASURER,
    "evoting/": SECRETARY,
    "ledger/": TREASURER,
    "gifts/": TREASURER,
    "grants/": TREASURER,
    "invoices/": TREASURER,
    "classes/": BOTH,
    "mail/": BOTH,
    "mail/service/recovery:": AUTOMATIC,
    "mail/service/send_attempts:": AUTOMATIC,
    "meetings/": SECRETARY,
    "meetings/service/agenda:remove_document": BOTH,
    "meetings/service/agenda:save_document": BOTH,
    "member_import/": BOTH,
    "members/": BOTH,
    "members/service/categories:remove_college": SECRETARY,
    "members/service/categories:save_college": SECRETARY,
    "merge/": SECRETARY,
    "merge/service:become_contact": BOTH,
    "merge/service:mark_not_duplicates": BOTH,
    "newsletter/": SECRETARY,
    "newsletter/service:process_unsubscribe_reply": BOTH,
    "press/": SECRETARY,
    "privacy/": SECRETARY,
    "projects/": SECRETARY,
    "takeover_guard/": SECRETARY,
    "annual_report/": BOTH,
    "tasks/": BOTH,
    "volunteering/": BOTH,
}
# These roles may get either answer, since it depends on what else the action touches or since it then only exports.
_EITHER_WAY = {
    "closing/service:export_archive": SECRETARY | {Role.READ_ONLY},
    "dues/service/collection:record_debtor_note": SECRETARY,
    "merge/service:change_firm": TREASURER,
    "merge/service:record_death": TREASURER,
}
_SENDING = ("mail/service/queueing:enqueue", "mail/service/delivery_tracking:mark_sent")
_NAMING_A_SIGNER = ("association/service:complete_sender", "association/service:name_signer")


def find_expected_roles(
    site: str, feature: str, *, adds_payments: bool, adds_rates: bool, adds_iban: bool, changes_mandates: bool
) -> tuple[set[Role], set[Role]]:
    """Return the roles that must be allowed an action, and those that must be refused, in a test of a feature."""
    performers = _find_performers(site)
    either_way = _EITHER_WAY.get(site, set())
    if site in _SENDING:  # a letter is for whoever keeps its subject
        performers = _find_performers(f"{feature}/") or BOTH
        either_way = BOTH

    is_import = site == "member_import/service:run"  # which leaves the payments out
    if adds_rates or adds_iban or (adds_payments and not is_import):
        performers = performers - SECRETARY

    if site in _NAMING_A_SIGNER and changes_mandates:
        performers = SECRETARY

    return {Role.FULL} | performers, set(Role) - {Role.FULL} - performers - either_way


def _find_performers(site: str) -> set[Role]:
    starts = [start for start in _PERFORMERS if site.startswith(start)]
    return _PERFORMERS[max(starts, key=len)] if starts else NOBODY_ELSE
