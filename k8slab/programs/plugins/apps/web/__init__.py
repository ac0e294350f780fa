"""Web servers: nginx, HAProxy, Apache, Caddy and Tomcat."""
