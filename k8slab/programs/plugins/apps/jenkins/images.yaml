# This plug-in adds no images. The catalogue requires the file, so that a missing one is an error.
