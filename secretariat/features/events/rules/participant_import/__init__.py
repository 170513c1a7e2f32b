"""Turn pasted text or a ticket site's export into an import action per participant.

See docs/design/imports.md#participants.
"""
