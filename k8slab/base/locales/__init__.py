"""The gettext catalogues of the package: a folder for each language. See README.md."""
