{{- $storage := print (include "quorate.name" .) "-storage" }}
# Only a pod without data needs these. They are not in the pods' templates, so a change restarts nothing.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "quorate.name" . }}
  {{- include "quorate.metadata" . | nindent 2 }}
data:
  seeds: {{ range until (int .Values.storage.replicas) }}{{ if . }},{{ end }}{{ $storage }}-{{ . }}.{{ $storage }}{{ end }}
  disk-lost: {{ quote .Values.storage.diskLost }}
