{{- range list "storage" "edge" }}
{{- $role := get $.Values . }}{{ $account := include "quorate.serviceAccount" (list $ .) }}
{{- if and $account (not (dig "serviceAccount" "name" "" $role)) }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $account }}
  {{- include "quorate.metadata" $ | nindent 2 }}
  annotations: {{ dig "serviceAccount" "annotations" dict $role | toJson }}
{{- else if dig "serviceAccount" "annotations" dict $role }}
{{- fail (printf "%s.serviceAccount.annotations are for an account that the chart creates: remove them, or the name" .) }}
{{- end }}
{{- end }}
{{- if .Values.storage.zoneFromNode }}
{{- /* These names are global, so they include the namespace. */}}
{{- $name := printf "%s:%s-zone" .Release.Namespace (include "quorate.name" .) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ quote $name }}
  {{- include "quorate.labels" . | nindent 2 }}
rules:
  - {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ quote $name }}
  {{- include "quorate.labels" . | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ quote $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "quorate.serviceAccount" (list . "storage") | quote }}, namespace: {{ quote .Release.Namespace }}}
{{- end }}
