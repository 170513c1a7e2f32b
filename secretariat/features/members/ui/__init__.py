"""Provide the member fields, dialogs and settings. The list and the record are in ``members_tab``."""
