"""Hold the functions that stage the guide's pictures, one module per part. ``guide_builder.scene`` explains them."""
