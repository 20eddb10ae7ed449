{{- if .Values.networkPolicy.enabled }}
{{- range list "storage" "edge" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "quorate.name" $ }}-{{ . }}
  {{- include "quorate.metadata" $ | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "quorate.selector" $ | nindent 6 }}
      app.kubernetes.io/component: {{ . }}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 7401}]
      from:
        - podSelector:
            matchLabels:
              {{- include "quorate.selector" $ | nindent 14 }}
    {{- if eq . "edge" }}
    - ports: [{port: 7400}, {port: 7400, protocol: UDP}]
    {{- else }}
    - from:
        - podSelector:
            matchLabels:
              {{- include "quorate.selector" $ | nindent 14 }}
              app.kubernetes.io/component: storage
    {{- end }}
    {{- with $.Values.networkPolicy.trusted }}
    - ports: [{port: 7400}, {port: 7403}]
      from: {{ toJson . }}
    {{- end }}
{{- end }}
{{- end }}
