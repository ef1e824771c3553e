{{- with .Values.nodeCertificate.issuer }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $.Values.nodeCertificate.secretName }}
spec:
  secretName: {{ $.Values.nodeCertificate.secretName }}
  commonName: {{ $.Release.Name }}-node
  # Nodes read their certificate at startup. Restart them after each renewal, before the old certificate expires.
  duration: 8760h
  renewBefore: 2160h
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
  usages: [digital signature, server auth, client auth]
  issuerRef:
    {{- toYaml . | nindent 4 }}
{{- end }}
