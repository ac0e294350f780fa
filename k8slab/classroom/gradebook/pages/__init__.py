"""The gradebook's pages. Each module has a page's view and the actions of its forms."""
