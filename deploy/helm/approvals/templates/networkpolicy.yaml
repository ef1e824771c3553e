{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
spec:
  podSelector:
    matchLabels:
      {{- include "approvals.labels" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: http
      {{- with .Values.networkPolicy.from }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    # Metrics contain no personal data, so any pod can read them.
    - ports:
        - port: metrics
      from:
        - namespaceSelector: {}
    # Only the nodes can reach the cluster port.
    - ports:
        - port: akka
      from:
        - podSelector:
            matchLabels:
              {{- include "approvals.labels" . | nindent 14 }}
{{- end }}
