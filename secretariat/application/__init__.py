"""Provide the ``Application`` facade used by the UI, CLI and tests: services, change feed, undo, backups, documents."""

from secretariat.application.facade import Application
