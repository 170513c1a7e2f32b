"""Hold one package per feature; ``core.registry`` finds them."""
