# Projects such as learners write. Each is built, and its Pod gets one request on `port`.
#   files: the build context.  page: part of the response.  why: part of the reason for a placeholder.
#   fails: part of the build's error.  crashes: part of the log of a Pod that fails as the real one would.

express:
  port: 3000
  page: hello from routes
  files:
    Dockerfile: |
      FROM node:18-alpine
      WORKDIR /usr/src/app
      COPY package*.json ./
      RUN npm install --omit=dev && npm cache clean --force
      COPY --chown=node:node . .
      USER node
      EXPOSE 3000
      CMD ["npm", "start"]
    package.json: '{"name": "web", "scripts": {"start": "node src/server.js"}, "dependencies": {"express": "^4"}}'
    src/server.js: |
      const express = require('express');
      const bodyParser = require('body-parser');
      const app = express();
      app.use(bodyParser.json());
      app.get('/', require('./routes/home'));
      app.listen(process.env.PORT || 3000, () => console.log('listening'));
    src/routes/home.js: |
      const { text } = require('../text');
      module.exports = (req, res) => res.send(text);
    src/text.js: "exports.text = 'hello from routes';\n"

express-as-module:
  port: 8080
  page: module
  files:
    Dockerfile: |
      FROM node:20-slim
      ENV NODE_ENV production
      WORKDIR /app
      COPY ["package.json", "package-lock.json*", "./"]
      RUN yarn
      COPY . .
      CMD node index.js
    package.json: '{"type": "module", "dependencies": {"express": "^4"}}'
    index.js: |
      import express from 'express';
      const app = express();
      app.get('/', (_, res) => res.json({ kind: 'module' }));
      app.listen(8080);

express-with-unknown-library:
  port: 3000
  why: sequelize
  files:
    Dockerfile: &node |
      FROM node:20
      WORKDIR /app
      COPY . .
      RUN npm install
      EXPOSE 3000
      CMD ["node", "index.js"]
    package.json: '{"dependencies": {"express": "^4", "sequelize": "^6"}}'
    index.js: "require('./app');\n"
    app.js: "require('sequelize');\nrequire('express')().listen(3000);\n"

express-with-templates:
  port: 3000
  why: render
  files:
    Dockerfile: *node
    package.json: '{"dependencies": {"express": "^4", "ejs": "^3"}}'
    index.js: |
      const app = require('express')();
      app.set('view engine', 'ejs');
      app.get('/', (req, res) => res.render('index', { title: 'x' }));
      app.listen(3000);

express-with-static-files:
  port: 3000
  page: static page
  files:
    Dockerfile: *node
    package.json: '{"dependencies": {"express": "^4"}}'
    public/index.html: static page
    index.js: |
      const express = require('express'), path = require('path');
      const app = express();
      app.use(express.static(path.join(__dirname, 'public')));
      app.listen(3000);

nodemon:
  port: 3000
  why: nodemon
  files:
    Dockerfile: "FROM node:20\nWORKDIR /app\nCOPY . .\nRUN npm i\nEXPOSE 3000\nCMD npm run dev\n"
    package.json: '{"scripts": {"dev": "nodemon index.js"}, "devDependencies": {"nodemon": "^3"}}'

express-never-installed:
  crashes: Cannot find module 'express'
  files:
    Dockerfile: "FROM node:20\nCOPY index.js .\nCMD [\"node\", \"index.js\"]\n"
    index.js: "require('express')().listen(3000);\n"

single-quotes-in-cmd:
  crashes: "[python,app.py]: not found"
  files:
    Dockerfile: "FROM python:3.12\nRUN pip install flask\nCMD ['python','app.py']\n"

mistyped-tool:
  fails: "exit code: 127"
  files:
    Dockerfile: "FROM node:20\nWORKDIR /app\nRUN npm install express\nRUN nmp test\n"

entrypoint-with-crlf:
  crashes: not found
  files:
    Dockerfile: "FROM debian:12\nCOPY --chmod=755 start.sh /\nENTRYPOINT [\"/start.sh\"]\n"
    start.sh: "#!/bin/bash\r\nsleep 999\r\n"

uid-of-the-base-image:
  fails: UID 1000 is not unique
  files:
    Dockerfile: "FROM node:20\nRUN useradd -u 1000 app\n"

uid-beside-a-distributions-node:
  port: 3000
  page: "1000"
  files:
    Dockerfile: "FROM alpine:3.22\nRUN apk add nodejs\nRUN adduser -D -u 1000 app\nCOPY a.js /\nUSER app\nCMD node /a.js\n"
    a.js: "require('http').createServer((q, s) => s.end(`${process.getuid()}`)).listen(3000);\n"

httpd-on-another-port:
  port: 8080
  page: It works!
  files:
    Dockerfile: "FROM httpd:2.4\nRUN sed -i 's/Listen 80/Listen 8080/' conf/httpd.conf\n"

npm-ci-without-lock-file:
  fails: package-lock.json
  files:
    Dockerfile: "FROM node:20\nWORKDIR /app\nCOPY package.json .\nRUN npm ci\n"
    package.json: "{}"

react:
  port: 80
  why: npm run build
  files:
    Dockerfile: |
      FROM node:18 AS build
      WORKDIR /app
      COPY package.json yarn.lock* ./
      RUN npm install --silent
      COPY . ./
      RUN npm run build
      FROM nginx:stable-alpine
      COPY --from=build /app/build /usr/share/nginx/html
      RUN chmod 644 /usr/share/nginx/html/index.html /usr/share/nginx/html/main.js
      CMD ["nginx", "-g", "daemon off;"]
    package.json: '{"scripts": {"build": "react-scripts build"}, "dependencies": {"react-scripts": "5"}}'

next:
  port: 3000
  why: pnpm
  files:
    Dockerfile: |
      FROM node:20-alpine AS base
      FROM base AS builder
      RUN apk add --no-cache libc6-compat
      WORKDIR /app
      COPY . .
      RUN npm install -g pnpm && pnpm install && cd .next
      FROM base
      RUN addgroup --system --gid 1001 nodejs && adduser --system --uid 1001 nextjs
      COPY --from=builder --chown=nextjs:nodejs /app/.next/standalone ./
      USER nextjs
      ENV PORT=3000
      CMD ["node", "server.js"]
    package.json: "{}"

flask:
  port: 5000
  page: hello from Flask
  files:
    Dockerfile: |
      FROM python:3.11-slim
      ENV PYTHONUNBUFFERED=1 \
          # a comment inside
          WHO="from Flask"
      RUN apt-get update && apt-get install -y --no-install-recommends gcc libpq-dev curl \
          && rm -rf /var/lib/apt/lists/*
      RUN adduser --disabled-password --gecos "" app
      USER app
      WORKDIR /app
      COPY requirements.txt .
      RUN pip install --upgrade pip && pip install --no-cache-dir -r requirements.txt
      COPY . .
      EXPOSE 5000
      ENTRYPOINT ["python"]
      CMD ["app.py"]
    requirements.txt: "Flask==3.0.0\r\ngunicorn\r\n"
    app.py: &flask |
      import os
      from flask import Flask
      app = Flask(__name__)
      @app.route("/")
      def home():
          return "hello " + os.environ.get("WHO", "world")
      if __name__ == "__main__":
          app.run(host="0.0.0.0")

gunicorn-from-a-script:
  port: 8000
  page: hello world
  files:
    Dockerfile: |
      FROM alpine:3.20
      RUN apk add --update python3 py3-pip && pip3 install flask gunicorn --break-system-packages
      RUN addgroup -S app && adduser -S -g "An app" -G app app
      WORKDIR /srv
      ADD . /srv
      RUN chmod +x start.sh
      USER app
      ENTRYPOINT ["./start.sh"]
    start.sh: "#!/bin/sh\nset -e\nexec gunicorn --bind 0.0.0.0:8000 app:app\n"
    app.py: *flask

flask-run-on-ubuntu:
  port: 5000
  page: hello world
  files:
    Dockerfile: |
      FROM ubuntu:22.04
      MAINTAINER Somebody
      RUN apt-get update -y && DEBIAN_FRONTEND=noninteractive apt-get install -y python3 python3-pip python3-dev
      RUN groupadd -r web && useradd --no-log-init -r -g web web && adduser --system --group other
      RUN python3 -m pip install flask
      COPY app.py /opt/
      USER other:other
      ENTRYPOINT FLASK_APP=/opt/app.py flask run --host=0.0.0.0
    app.py: *flask

flask-with-unknown-library:
  port: 5000
  why: PIL
  files:
    Dockerfile: "FROM python:3.12\nRUN pip install flask pillow\nCOPY . .\nEXPOSE 5000\nCMD python app.py\n"
    app.py: "import flask\nfrom PIL import Image\n"

flask-in-a-virtual-environment:
  port: 5000
  why: /opt/venv
  files:
    Dockerfile: |
      FROM python:3.12 AS builder
      RUN python -m venv /opt/venv
      ENV PATH="/opt/venv/bin:$PATH"
      RUN pip install flask
      FROM python:3.12-slim
      COPY --from=builder /opt/venv /opt/venv
      COPY app.py .
      CMD ["/opt/venv/bin/python", "app.py"]
    app.py: *flask

django:
  port: 8000
  why: manage.py
  files:
    Dockerfile: |
      FROM python:3.10
      WORKDIR /code
      RUN pip install django
      COPY . /code/
      RUN python manage.py collectstatic --noinput
      EXPOSE 8000
      CMD ["python", "manage.py", "runserver", "0.0.0.0:8000"]
    manage.py: |
      try:
          from django.core.management import execute_from_command_line
      except ImportError as error:
          raise ImportError("Is Django installed?") from error

nginx-with-configuration:
  port: 8080
  page: my site
  files:
    Dockerfile: |
      FROM nginx:alpine
      RUN rm /etc/nginx/conf.d/default.conf && rm -rf /usr/share/nginx/html/*
      COPY site.conf /etc/nginx/conf.d
      COPY index.html /usr/share/nginx/html
      EXPOSE 8080
    site.conf: "server { listen 8080; location / { root /usr/share/nginx/html; try_files $uri /index.html; } }\n"
    index.html: my site

nginx-on-ubuntu:
  port: 80
  page: my site
  files:
    Dockerfile: |
      FROM ubuntu
      RUN apt-get update && apt-get -y install nginx
      COPY index.html /var/www/html/
      CMD ["/usr/sbin/nginx", "-g", "daemon off;"]
    index.html: my site

httpd:
  port: 80
  page: my site
  files:
    Dockerfile: "FROM httpd:2.4\nCOPY ./public/ /usr/local/apache2/htdocs/\n"
    public/index.html: my site

download:
  port: 80
  why: wget
  files:
    Dockerfile: |
      FROM centos:7
      RUN yum install -y httpd zip unzip wget
      WORKDIR /var/www/html
      RUN wget -q https://www.example.org/theme.zip && unzip theme.zip
      RUN cp -rvf theme/* . && rm -rf theme theme.zip
      CMD ["/usr/sbin/httpd", "-D", "FOREGROUND"]
      EXPOSE 80

apt-without-update:
  fails: Unable to locate package curl
  files:
    Dockerfile: "FROM debian:12\nRUN apt-get install -y curl\n"

go:
  port: 8080
  why: go build
  files:
    Dockerfile: |
      FROM --platform=$BUILDPLATFORM golang:1.22-alpine AS builder
      WORKDIR /src
      COPY go.* ./
      RUN go mod download
      COPY . .
      RUN CGO_ENABLED=0 go build -a -installsuffix cgo -o /out/app . && chmod +x /out/app
      FROM scratch
      COPY --from=builder /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
      COPY --from=builder /out/app /app
      EXPOSE 8080
      ENTRYPOINT ["/app"]
    go.mod: "module app\n"
    main.go: &go |
      package main
      import "net/http"
      func main() { http.ListenAndServe(":8080", nil) }

go-run:
  port: 8080
  why: main.go
  files:
    Dockerfile: "FROM golang:1.22\nCOPY main.go .\nCMD [\"go\", \"run\", \"main.go\"]\n"
    main.go: *go

go-on-distroless:
  port: 8080
  why: go build
  files:
    Dockerfile: |
      FROM golang:1.22 as build
      COPY main.go .
      RUN go build -o /server main.go
      FROM gcr.io/distroless/static-debian12
      COPY --from=build /server /server
      USER nonroot:nonroot
      CMD ["/server"]
    main.go: *go

maven:
  port: 8080
  why: mvn
  files:
    Dockerfile: |
      FROM maven:3.8.5-openjdk-17 AS build
      COPY pom.xml .
      RUN mvn -B clean package -DskipTests
      FROM amazoncorretto:17
      RUN yum update -y
      COPY --from=build /target/*.jar app.jar
      ENTRYPOINT ["java", "-jar", "app.jar"]
    pom.xml: <project/>

maven-wrapper:
  port: 8080
  why: mvnw
  files:
    Dockerfile: "FROM openjdk:17-jdk-slim\nCOPY . .\nRUN chmod +x mvnw && ./mvnw package\nCMD java -jar target/a.jar\n"
    mvnw: "#!/bin/sh\nexit 3\n"

jar:
  port: 8080
  why: bytecode
  files:
    Dockerfile: &jar_dockerfile |
      FROM openjdk:8-jdk-alpine
      VOLUME /tmp
      ARG JAR_FILE=target/*.jar
      COPY ${JAR_FILE} app.jar
      ENTRYPOINT ["java", "-Djava.security.egd=file:/dev/./urandom", "-jar", "/app.jar"]
    target/demo-1.jar: "PK\x03\x04"

jar-that-was-not-built:
  fails: "lstat /target: no such file or directory"
  files:
    Dockerfile: *jar_dockerfile

war:
  port: 8080
  why: ROOT.war
  files:
    Dockerfile: "FROM tomcat:9\nCOPY app.war /usr/local/tomcat/webapps/ROOT.war\n"
    app.war: "PK\x03\x04"

php:
  port: 80
  page: sum 3
  files:
    Dockerfile: "FROM php:8.2-apache\nRUN docker-php-ext-install mysqli pdo pdo_mysql\nCOPY src/ /var/www/html/\n"
    src/index.php: "<?php echo 'sum ' . (1 + 2);"

php-development-server:
  port: 8000
  page: sum 3
  files:
    Dockerfile: "FROM php:8.2-cli\nCOPY . /app\nWORKDIR /app\nCMD [\"php\", \"-S\", \"0.0.0.0:8000\"]\n"
    index.php: "<?php echo 'sum ' . (1 + 2);"

php-with-composer:
  port: 80
  why: composer
  files:
    Dockerfile: |
      FROM php:8.2-apache
      RUN a2enmod rewrite && mv $PHP_INI_DIR/php.ini-production $PHP_INI_DIR/php.ini
      COPY --from=composer:latest /usr/bin/composer /usr/bin/composer
      COPY . .
      RUN composer install --no-dev && chown -R www-data:www-data vendor

dotnet:
  port: 8080
  why: dotnet publish
  files:
    Dockerfile: |
      FROM mcr.microsoft.com/dotnet/aspnet:8.0 AS base
      USER $APP_UID
      WORKDIR /app
      EXPOSE 8080
      FROM mcr.microsoft.com/dotnet/sdk:8.0 AS build
      ARG CONFIGURATION=Release
      WORKDIR /src
      COPY ["Web.csproj", "."]
      RUN dotnet restore "./Web.csproj"
      WORKDIR "/src/."
      FROM build AS publish
      RUN dotnet publish "./Web.csproj" -c $CONFIGURATION -o /app/publish /p:UseAppHost=false
      FROM base AS final
      COPY --from=publish /app/publish .
      ENTRYPOINT ["dotnet", "Web.dll"]
    Web.csproj: <Project/>
