{{- if .Values.ingress.enabled }}
{{- $host := required "Set settings.PublicUrl or ingress.host." (.Values.ingress.host | default (include "approvals.publicHost" .)) }}
{{- $annotations := deepCopy (.Values.ingress.annotations | default dict) }}
{{- if .Values.ingress.routeByShard }}
{{- $snippet := "haproxy.org/backend-config-snippet" }}
{{- $_ := set $annotations $snippet (printf "%s\n%s" (include "approvals.shardRules" .) (get $annotations $snippet) | trim) }}
{{- end }}
{{- /* The default timeout of the HAProxy Kubernetes Ingress Controller is shorter than a long poll. */}}
{{- $annotations = merge $annotations (dict "haproxy.org/timeout-server" "75s") }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ .Release.Name }}
  {{- with $annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  tls:
    - hosts:
        - {{ $host }}
      secretName: {{ .Values.ingress.tlsSecretName }}
  rules:
    - host: {{ $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ .Release.Name }}
                port:
                  name: http
{{- end }}
