# Web servers and proxies.

docker.io/library/tomcat:
  version: "11.0.14"
  env:
    CATALINA_HOME: /usr/local/tomcat
    PATH: /usr/local/tomcat/bin:/opt/java/openjdk/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
    JAVA_HOME: /opt/java/openjdk
    JAVA_VERSION: jdk-21.0.9+10
    TOMCAT_MAJOR: '{major}'
    TOMCAT_VERSION: '{version}'
  workdir: /usr/local/tomcat
  size: 212M
  versions: {6-7: 0, 8: 0-5, 9: 0, 10: 0-1, 11: 0}
  variants: {jdk: same, jre: same, temurin: same, corretto: same, noble: same, jammy: same}
  binaries: [tomcat]
  cmd: [catalina.sh, run]
  simulates:
    files: [/usr/local/tomcat/webapps/*, /usr/local/tomcat/conf/server.xml, "!*.war"]
    other_variables: [CATALINA_*, JAVA_*, JDK_*]
  program:
    ports: [8080]
    memory: 110Mi
    files:
      /usr/local/tomcat/bin/catalina.sh: "#!/bin/sh\n# Runs Tomcat (run), or tells its version (version).\nexec startup.sh \"$@\"\n"
      "/usr/local/tomcat/bin/catalina.sh\0": 755 0 0
      /usr/local/tomcat/conf/server.xml: |
        <?xml version="1.0" encoding="UTF-8"?>
        <Server port="8005" shutdown="SHUTDOWN">
          <Service name="Catalina">
            <Connector port="8080" protocol="HTTP/1.1" connectionTimeout="20000" redirectPort="8443" />
            <Engine name="Catalina" defaultHost="localhost">
              <Host name="localhost" appBase="webapps" unpackWARs="true" autoDeploy="true" />
            </Engine>
          </Service>
        </Server>
      /usr/local/tomcat/conf/web.xml: "<web-app/>\n"
      /usr/local/tomcat/conf/tomcat-users.xml: "<tomcat-users/>\n"
      /usr/local/tomcat/logs/: ""
      /usr/local/tomcat/lib/: ""
      /usr/local/tomcat/temp/: ""
      /usr/local/tomcat/webapps/: ""
      /usr/local/tomcat/webapps.dist/ROOT/index.jsp: |
        <%@ page session="false" pageEncoding="UTF-8" contentType="text/html; charset=UTF-8" %>
        <!DOCTYPE html>
        <html lang="en">
        <head><title>${pageContext.servletContext.serverInfo}</title></head>
        <body>
        <h1>${pageContext.servletContext.serverInfo}</h1>
        <h2>Tomcat is installed and works.</h2>
        </body>
        </html>
      /usr/local/tomcat/webapps.dist/docs/index.html: "<h1>Documentation</h1>\n"
      /usr/local/tomcat/webapps.dist/examples/index.html: "<h1>Apache Tomcat Examples</h1>\n"
      /usr/local/tomcat/webapps.dist/host-manager/index.jsp: "<h1>Host Manager</h1>\n"
      /usr/local/tomcat/webapps.dist/manager/index.jsp: "<h1>Manager</h1>\n"

docker.io/envoyproxy/envoy:
  size: 60M
  tags: []
  versions: {1: 5-35}
  prefix: v
  entrypoint: [/docker-entrypoint.sh]
  binaries: [/docker-entrypoint.sh]
  program:
    stand_in: true
    ports: [9901, 10000]
    stop_code: 143
    memory: 25Mi
    cpu: 5
    startup_cpu: 200
