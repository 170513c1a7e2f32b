"""Read and write the file formats and protocols of other programs."""
