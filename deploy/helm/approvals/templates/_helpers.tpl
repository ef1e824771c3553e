{{/* The host name in settings.PublicUrl, or nothing. */}}
{{- define "approvals.publicHost" -}}
{{- with (.Values.settings | default dict).PublicUrl }}{{ (urlParse .).hostname }}{{ end }}
{{- end }}

{{/* The pods' service account, or nothing for the namespace's default account. */}}
{{- define "approvals.serviceAccountName" -}}
{{- with .Values.serviceAccount }}{{ .name | default (ternary $.Release.Name "" (.create | default false)) }}{{ end }}
{{- end }}

{{/* "helm upgrade --reuse-values" from an earlier chart has no podSecurityContext, and the pods must still run unprivileged. */}}
{{- define "approvals.podSecurityContext" -}}
{{- if .Values.podSecurityContext }}
{{- toYaml .Values.podSecurityContext }}
{{- else -}}
runAsNonRoot: true
runAsUser: 1654
runAsGroup: 1654
fsGroup: 1654
seccompProfile:
  type: RuntimeDefault
{{- end }}
{{- end }}
