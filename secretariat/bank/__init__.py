"""Import bank statements without duplicate lines and reconcile them with the association's records."""
