apiVersion: v2
name: <CHARTNAME>
description: A web server to start your own chart from
type: application
# The version of this chart. Raise it whenever you change a template or a default value.
version: 0.1.0
# The version of the application. The templates use it as the default image tag.
appVersion: "1.28.0"
