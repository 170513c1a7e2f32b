"""Word the refusal of a date that is in a locked period."""

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.association.queries import load_enabled_features, load_first_unlocked_date
from secretariat.features.ledger.rules.periods import DAY


def build_locked_date_error(session: Session, kind: type[UserError] = UserError) -> UserError:
    """Build the error for a locked date, which gives the first open day and says where to unlock."""
    open_on = load_first_unlocked_date(session)
    if "accounts_tab" in load_enabled_features(session):
        message = N_(
            "The accounts are locked until {until}. Enter {first} or a later date, or unlock them: in “Accounts › "
            "Year end”, choose that year, then “Unlock…” in the menu “⋯”."
        )
    else:
        message = N_(
            "The accounts are locked until {until}. Enter {first} or a later date. To unlock the period, first switch "
            "on the feature “Accounts” in the settings."
        )
    return kind(message, until=format_short_date(open_on - DAY), first=format_short_date(open_on))
