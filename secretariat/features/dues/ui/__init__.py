"""Show the « Cotisations » tab: campaigns, dues, payments and scales."""
