{{/* Named templates for `include`. Helm creates no objects from a file whose name starts with "_". */}}

{{- define "<CHARTNAME>.name" -}}
{{ .Values.nameOverride | default .Chart.Name }}
{{- end }}

{{/* The name of the objects: RELEASE-CHART, or only RELEASE if that contains the chart's name. */}}
{{- define "<CHARTNAME>.fullname" -}}
{{- $chart := include "<CHARTNAME>.name" . }}
{{- $name := .Release.Name }}
{{- if not (contains $chart $name) }}
{{- $name = printf "%s-%s" $name $chart }}
{{- end }}
{{- .Values.fullnameOverride | default $name | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* A Deployment's selector is immutable, so these labels contain no version. */}}
{{- define "<CHARTNAME>.selectorLabels" -}}
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/name: {{ include "<CHARTNAME>.name" . }}
{{- end }}

{{- define "<CHARTNAME>.labels" -}}
{{ include "<CHARTNAME>.selectorLabels" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
helm.sh/chart: {{ .Chart.Name }}-{{ replace "+" "_" .Chart.Version }}
{{- end }}

{{- define "<CHARTNAME>.serviceAccountName" -}}
{{- $own := and .Values.serviceAccount.create (include "<CHARTNAME>.fullname" .) }}
{{- or .Values.serviceAccount.name $own "default" }}
{{- end }}
