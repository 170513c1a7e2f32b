"""Show the live meeting window: check-in, successive votes and the projector screen."""
