"""A PHP interpreter for web pages and command-line scripts. No PHP code runs natively."""
