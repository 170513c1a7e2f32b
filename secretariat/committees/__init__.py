"""Manage the association's committees (board, bureau, commissions, clubs), mandates and volunteer hours."""
