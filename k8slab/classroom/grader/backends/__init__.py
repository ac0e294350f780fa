"""Back ends for grading: Dask, cloud storage and papermill."""
