{{/*
The ports of the edges' Service. TCP and UDP share a number, and a client-side patch merges ports by
number alone, so an upgrade that adds or removes one would damage the other. Unless Helm applies on
the server, the UDP port is therefore never removed, and the operator must add it beforehand.
*/}}
{{- define "quorate.edgePorts" -}}
{{- $name := include "quorate.name" . }}{{ $port := int .Values.service.port }}
{{- $live := lookup "v1" "Service" .Release.Namespace $name }}
{{- range dig "metadata" "managedFields" list $live }}
  {{- if and (eq .manager "helm") (eq .operation "Apply") }}{{ $live = dict }}{{ end }}
{{- end }}
{{- $has := dict }}
{{- range dig "spec" "ports" list $live }}
  {{- if eq (int .port) $port }}{{ $_ := set $has .protocol true }}{{ end }}
{{- end }}
{{- $ports := list (dict "name" "client" "port" $port "targetPort" 7400 "protocol" "TCP") }}
{{- if or .Values.edge.tlsSecret $has.UDP }}
  {{- $ports = append $ports (dict "name" "quic" "port" $port "targetPort" 7400 "protocol" "UDP") }}
  {{- if and $live (not (and $has.TCP $has.UDP)) }}
    {{- fail (printf "Helm cannot patch a TCP and a UDP port with the same number. Run this, and repeat the upgrade: kubectl -n %s patch service %s --type=merge -p '%s'" .Release.Namespace $name (dict "spec" (dict "ports" $ports) | toJson)) }}
  {{- end }}
{{- end }}
{{- toJson $ports }}
{{- end }}
