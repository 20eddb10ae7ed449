{{/*
"helm upgrade --reuse-values" keeps the defaults of the installed chart, which lack any newer value. So the
templates repeat the defaults of those.
*/}}

{{/* The prefix of all names. It is short enough for a StatefulSet's labels. */}}
{{- define "quorate.name" -}}
{{ ternary .Release.Name (print .Release.Name "-quorate") (contains "quorate" .Release.Name) | replace "." "-" | trunc 36 | trimSuffix "-" }}
{{- end }}

{{- define "quorate.selector" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The operator's labels, as further lines of a map. It takes a list: the indentation, and maps, of which the first wins. */}}
{{- define "quorate.moreLabels" -}}
{{- $labels := dict }}
{{- range rest . }}{{ $labels = merge $labels (default dict .) }}{{ end }}
{{- range list "name" "instance" "component" "version" "managed-by" }}
  {{- if hasKey $labels (print "app.kubernetes.io/" .) }}{{ fail (printf "the chart sets the label app.kubernetes.io/%s itself: remove it from the values" .) }}{{ end }}
{{- end }}
{{- with $labels }}{{ toYaml . | nindent (first $) }}{{ end }}
{{- end }}

{{- define "quorate.labels" -}}
labels:
  {{- include "quorate.selector" . | nindent 2 }}
  app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
  {{- include "quorate.moreLabels" (list 2 .Values.commonLabels) }}
{{- end }}

{{/* The metadata that all objects share. */}}
{{- define "quorate.metadata" -}}
namespace: {{ .Release.Namespace | quote }}
{{ include "quorate.labels" . }}
{{- end }}

{{/* The name of a role's service account, or nothing for the namespace's default. It takes a list: the root, and "storage" or "edge". */}}
{{- define "quorate.serviceAccount" -}}
{{- $root := first . }}{{ $role := get $root.Values (last .) }}{{ $account := default dict $role.serviceAccount }}
{{- if $account.name }}{{ $account.name }}
{{- else if or $account.create $account.annotations $role.zoneFromNode (dig "webIdentity" "role" "" $role) }}{{ include "quorate.name" $root }}-{{ last . }}
{{- end }}
{{- end }}

{{/* Further items of a list. It takes a list: the indentation, and the items. */}}
{{- define "quorate.items" -}}
{{- range last . }}{{ print "- " (toJson .) | nindent (first $) }}{{ end }}
{{- end }}

{{/* The volume with the token for buckets, and its mount, as further items of a list. They take the values of a role. */}}
{{- define "quorate.webIdentityVolume" -}}
{{- if dig "webIdentity" "role" "" . }}
        - name: web-identity
          projected:
            sources:
              - serviceAccountToken: {path: token, audience: {{ dig "webIdentity" "audience" "sts.amazonaws.com" . | quote }}, expirationSeconds: 3600}
{{- end }}
{{- end }}
{{- define "quorate.webIdentityMount" -}}
{{- if dig "webIdentity" "role" "" . }}
            - {name: web-identity, mountPath: /etc/quorate/web-identity, readOnly: true}
{{- end }}
{{- end }}

{{- define "quorate.secret" -}}
{{ .Values.existingSecret | default (include "quorate.name" .) }}
{{- end }}

{{- define "quorate.url" -}}
{{- if or .Values.url .Values.ingress.enabled .Values.edge.tlsSecret (ne .Values.service.type "ClusterIP") -}}
{{ required "set url to the address at which clients reach the edges, such as https://chat.example.org" .Values.url }}
{{- else -}}
http://{{ include "quorate.name" . }}.{{ .Release.Namespace }}.svc:{{ .Values.service.port }}
{{- end }}
{{- end }}

{{/* The pod's fields that both roles share. It takes a list: the root, and "storage" or "edge". */}}
{{- define "quorate.pod" -}}
{{- $root := first . }}{{ $role := get $root.Values (last .) -}}
automountServiceAccountToken: {{ not (empty $role.zoneFromNode) }}
{{- with include "quorate.serviceAccount" . }}
serviceAccountName: {{ quote . }}
{{- end }}
{{- with $role.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
enableServiceLinks: false
imagePullSecrets: {{ toJson $root.Values.image.pullSecrets }}
nodeSelector: {{ toJson $role.nodeSelector }}
tolerations: {{ toJson $role.tolerations }}
{{- $peers := dict "matchLabels" (include "quorate.selector" $root | fromYaml | merge (dict "app.kubernetes.io/component" (last .))) }}
{{- $affinity := default dict $role.affinity | deepCopy }}
{{- if $role.onePerMachine }}
  {{- $apart := default dict $affinity.podAntiAffinity }}{{ $key := "requiredDuringSchedulingIgnoredDuringExecution" }}
  {{- $rules := append (get $apart $key | default list) (dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $peers) }}
  {{- $_ := set $affinity "podAntiAffinity" (set $apart $key $rules) }}
{{- end }}
{{- with $affinity }}
affinity: {{ toJson . }}
{{- end }}
{{- $spread := default list $role.topologySpreadConstraints }}
{{- $otherwise := get (dict "preferred" "ScheduleAnyway" "required" "DoNotSchedule") (default "preferred" $role.zoneSpread) }}
{{- range $spread }}{{ if eq .topologyKey "topology.kubernetes.io/zone" }}{{ $otherwise = "" }}{{ end }}{{ end }}
{{- with $otherwise }}
  {{- $spread = append $spread (dict "maxSkew" 1 "topologyKey" "topology.kubernetes.io/zone" "whenUnsatisfiable" . "labelSelector" $peers) }}
{{- end }}
{{- with $spread }}
topologySpreadConstraints: {{ toJson . }}
{{- end }}
{{- /* Without OnRootMismatch, each mount walks the whole volume. */}}
{{- $security := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- if ne (toString $root.Values.fixedUserIDs) "false" }}
  {{- $security = merge $security (dict "runAsUser" 10001 "runAsGroup" 10001 "fsGroup" 10001) }}
{{- end }}
{{- range $key, $value := $root.Values.podSecurityContext }}{{ $_ := set $security $key $value }}{{ end }}
securityContext: {{ toJson $security }}
{{- end }}

{{/* The same for the container. It ends in env, which the caller continues. */}}
{{- define "quorate.container" -}}
{{- $root := first . }}{{ $values := $root.Values }}{{ $role := get $values (last .) }}
{{- $tls := not (empty $role.tlsSecret) }}{{ $scheme := ternary "HTTPS" "HTTP" $tls -}}
image: "{{ required "set image.repository to where you have pushed the image" $values.image.repository }}:{{ $values.image.tag | default $root.Chart.AppVersion }}"
imagePullPolicy: {{ $values.image.pullPolicy }}
resources: {{ toJson $role.resources }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
ports:
  - {name: client, containerPort: 7400}
  - {name: peer, containerPort: 7401}
  {{- if $values.metrics }}
  - {name: metrics, containerPort: 7403}
  {{- end }}
# The port opens when the node has joined. A restart before that does no harm.
startupProbe:
  httpGet: {path: /livez, port: client, scheme: {{ $scheme }}}
  periodSeconds: 2
  timeoutSeconds: 2
  failureThreshold: 300
livenessProbe:
  httpGet: {path: /livez, port: client, scheme: {{ $scheme }}}
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: {path: "/readyz?caught-up", port: client, scheme: {{ $scheme }}}
  periodSeconds: 2
  timeoutSeconds: 5
  {{- if eq (last .) "storage" }}
  # Time for the edges and the DNS to find the pod before the next one stops. An image of 0.5.0 or earlier
  # does not check that it has caught up, and has only this time. Evictions ignore minReadySeconds.
  successThreshold: 8
  {{- end }}
envFrom: {{ toJson $role.envFrom }}
env:
  {{- /* The directory is below the volume's root, whose permissions belong to Kubernetes. */}}
  {{- $env := dict "QUORATE_DIR" "/var/lib/quorate/node" "QUORATE_TLS_PLAIN_CLIENTS" (toString (not $tls)) }}
  {{- if $values.metrics }}{{ $_ := set $env "QUORATE_LISTEN_METRICS" ":7403" }}{{ end }}
  {{- with dig "webIdentity" "role" "" $role }}
    {{- $_ := set $env "AWS_ROLE_ARN" . }}{{ $_ := set $env "AWS_WEB_IDENTITY_TOKEN_FILE" "/etc/quorate/web-identity/token" }}
  {{- end }}
  {{- with dig "webIdentity" "stsEndpoint" "" $role }}{{ $_ := set $env "AWS_ENDPOINT_URL_STS" . }}{{ end }}
  {{- range $name, $value := mergeOverwrite $env $values.env $role.env }}
  - name: {{ $name }}
    value: {{ ternary $value (toJson $value) (kindIs "string" $value) | quote }}
  {{- end }}
  - name: QUORATE_NAME
    valueFrom: {fieldRef: {fieldPath: metadata.name}}
  {{- if not (hasKey $env "QUORATE_ZONE") }}
  # Kubernetes 1.35 and newer copy this label from the pod's machine.
  - name: QUORATE_ZONE
    valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
  {{- end }}
  - name: QUORATE_SEEDS
    valueFrom: {configMapKeyRef: {name: {{ include "quorate.name" $root }}, key: seeds}}
  - name: QUORATE_JOIN_EDGE_SECRET
    valueFrom: {secretKeyRef: {name: {{ include "quorate.secret" $root }}, key: edge-secret}}
{{- end }}
