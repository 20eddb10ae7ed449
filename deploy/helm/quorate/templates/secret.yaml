{{- if not .Values.existingSecret }}
{{- $old := (lookup "v1" "Secret" .Release.Namespace (include "quorate.secret" .)).data | default dict }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "quorate.secret" . }}
  {{- include "quorate.metadata" . | nindent 2 }}
  annotations:
    # The volumes outlast an uninstall, and so must the keys of their cluster.
    helm.sh/resource-policy: keep
data:
  {{- range list "join-secret" "edge-secret" "app-key" "master-key" }}
  {{ . }}: {{ get $old . | default (randAlphaNum 40 | b64enc) | quote }}
  {{- end }}
{{- end }}
