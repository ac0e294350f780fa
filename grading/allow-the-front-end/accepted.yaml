"change metadata.name to api-from-frontendx in NetworkPolicy api-from-frontend": The task does not name this object.
"change metadata.name to api-from-scraperx in NetworkPolicy api-from-scraper": The task does not name this object.
