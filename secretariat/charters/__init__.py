"""Manage charters and manifestos, their editions and their signatures."""
