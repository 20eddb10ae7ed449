{{- range list "storage" "edge" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "quorate.name" $ }}-{{ . }}
  {{- include "quorate.metadata" $ | nindent 2 }}
spec:
  maxUnavailable: 1
  # A broken pod must not block the repair of its machine.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "quorate.selector" $ | nindent 6 }}
      app.kubernetes.io/component: {{ . }}
{{- end }}
