apiVersion: v1
kind: Service
metadata:
  name: {{ include "quorate.name" . }}
  {{- include "quorate.metadata" . | nindent 2 }}
  annotations: {{ toJson .Values.service.annotations }}
spec:
  type: {{ .Values.service.type }}
  {{- if eq .Values.service.type "LoadBalancer" }}
  # Limits are counted by the clients' addresses.
  externalTrafficPolicy: Local
  {{- end }}
  selector:
    {{- include "quorate.selector" . | nindent 4 }}
    app.kubernetes.io/component: edge
  ports: {{ include "quorate.edgePorts" . }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "quorate.name" . }}-edge
  {{- include "quorate.metadata" . | nindent 2 }}
spec:
  replicas: {{ .Values.edge.replicas }}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      {{- include "quorate.selector" . | nindent 6 }}
      app.kubernetes.io/component: edge
  template:
    metadata:
      annotations: {{ toJson .Values.edge.podAnnotations }}
      labels:
        {{- include "quorate.selector" . | nindent 8 }}
        app.kubernetes.io/component: edge
        {{- include "quorate.moreLabels" (list 8 .Values.edge.podLabels .Values.commonLabels) }}
    spec:
      {{- include "quorate.pod" (list . "edge") | nindent 6 }}
      containers:
        - name: quorate
          args: [serve, --role=edge]
          {{- include "quorate.container" (list . "edge") | nindent 10 }}
            - name: QUORATE_HOST
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: QUORATE_ADVERTISE_URL
              value: {{ include "quorate.url" . | quote }}
            {{- if .Values.edge.tlsSecret }}
            - {name: QUORATE_TLS_CLIENT, value: /etc/quorate/tls/tls.crt}
            - {name: QUORATE_TLS_CLIENT_KEY, value: /etc/quorate/tls/tls.key}
            {{- end }}
            {{- include "quorate.items" (list 12 .Values.edge.extraEnv) }}
          lifecycle:
            # Load balancers must drop the pod before it sends its clients away.
            preStop: {sleep: {seconds: 5}}
          volumeMounts:
            - {name: data, mountPath: /var/lib/quorate}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.edge.tlsSecret }}
            - {name: tls, mountPath: /etc/quorate/tls, readOnly: true}
            {{- end }}
            {{- include "quorate.webIdentityMount" .Values.edge }}
            {{- include "quorate.items" (list 12 .Values.edge.extraVolumeMounts) }}
      volumes:
        - {name: data, emptyDir: {medium: Memory}}
        - {name: tmp, emptyDir: {}}
        {{- with .Values.edge.tlsSecret }}
        - {name: tls, secret: {secretName: {{ quote . }}, defaultMode: 0440}}
        {{- end }}
        {{- include "quorate.webIdentityVolume" .Values.edge }}
        {{- include "quorate.items" (list 8 .Values.edge.extraVolumes) }}
