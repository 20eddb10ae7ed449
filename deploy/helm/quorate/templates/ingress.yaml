{{- if .Values.ingress.enabled }}
{{- $variables := print (toJson .Values.env) (toJson .Values.edge.env) (toJson .Values.edge.extraEnv) }}
{{- if not (or (contains "QUORATE_PROXY_TRUSTED" $variables) .Values.edge.envFrom) }}
{{- fail "set edge.env.QUORATE_PROXY_TRUSTED to the network of the Ingress controller, such as 10.42.0.0/16: otherwise all clients share the rate limits and lockouts of its address" }}
{{- end }}
{{- $host := (include "quorate.url" . | urlParse).hostname }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "quorate.name" . }}
  {{- include "quorate.metadata" . | nindent 2 }}
  annotations: {{ toJson .Values.ingress.annotations }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .Values.ingress.tlsSecret }}
  tls:
    - {hosts: [{{ quote $host }}], secretName: {{ quote . }}}
  {{- end }}
  rules:
    - host: {{ quote $host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: {{ include "quorate.name" . }}, port: {name: client}}
{{- end }}
