"""Query the dues tables and return frozen rows."""

from secretariat.features.dues.queries.campaigns import (
    build_campaign_row,
    load_campaign_detail,
    load_campaign_rows,
)
from secretariat.features.dues.queries.due_balances import (
    load_due_rows,
    load_member_dues,
    load_unpaid_dues,
    load_year_dues,
)
from secretariat.features.dues.queries.dues_status import load_dues_statuses
from secretariat.features.dues.queries.enrolment_plan import plan_enrolments
from secretariat.features.dues.queries.scales import load_scale_detail, load_scale_rows
from secretariat.features.ledger.queries.invoices import load_invoice_rows
from secretariat.features.members.queries.payers import load_payer_rows
