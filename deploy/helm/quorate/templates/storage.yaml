{{- $name := print (include "quorate.name" .) "-storage" }}
{{- $stopWait := dig "stopWaitSeconds" 300 .Values.storage | int }}
{{- $passphrase := (default dict .Values.backup).passphraseSecret }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  {{- include "quorate.metadata" . | nindent 2 }}
spec:
  clusterIP: None
  # Pods must find each other to become ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "quorate.selector" . | nindent 4 }}
    app.kubernetes.io/component: storage
  ports:
    - {name: client, port: 7400}
    - {name: peer, port: 7401}
---
# For back ends. It leaves out the pods that are not ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "quorate.name" . }}-admin
  {{- include "quorate.metadata" . | nindent 2 }}
spec:
  selector:
    {{- include "quorate.selector" . | nindent 4 }}
    app.kubernetes.io/component: storage
  ports:
    - {name: client, port: 7400}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  {{- include "quorate.metadata" . | nindent 2 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.storage.replicas }}
  # No pod becomes ready alone. Updates still go one pod at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "quorate.selector" . | nindent 6 }}
      app.kubernetes.io/component: storage
  template:
    metadata:
      annotations: {{ toJson .Values.storage.podAnnotations }}
      labels:
        {{- include "quorate.selector" . | nindent 8 }}
        app.kubernetes.io/component: storage
        {{- include "quorate.moreLabels" (list 8 .Values.storage.podLabels .Values.commonLabels) }}
    spec:
      {{- include "quorate.pod" (list . "storage") | nindent 6 }}
      terminationGracePeriodSeconds: {{ add $stopWait 30 }}
      containers:
        - name: quorate
          args: [serve]
          {{- include "quorate.container" (list . "storage") | nindent 10 }}
            - name: QUORATE_HOST
              value: $(QUORATE_NAME).{{ $name }}
            - name: QUORATE_DISK_LOST
              valueFrom: {configMapKeyRef: {name: {{ include "quorate.name" . }}, key: disk-lost}}
            - name: QUORATE_JOIN_SECRET
              valueFrom: {secretKeyRef: {name: {{ include "quorate.secret" . }}, key: join-secret}}
            - name: QUORATE_JOIN_REMOVE_EDGES_AFTER
              value: {{ quote .Values.edge.removeAfter }}
            # These four are also for commands in "kubectl exec".
            - name: QUORATE_SERVER
              value: http://127.0.0.1:7400
            - name: QUORATE_APP
              value: operator-app
            - name: QUORATE_KEY
              valueFrom: {secretKeyRef: {name: {{ include "quorate.secret" . }}, key: app-key}}
            - name: QUORATE_MASTER_KEY
              valueFrom: {secretKeyRef: {name: {{ include "quorate.secret" . }}, key: master-key}}
            - name: QUORATE_BOOTSTRAP_APPS
              value: '[{id = "$(QUORATE_APP)", name = "operator", key = "$(QUORATE_KEY)", master_key = "$(QUORATE_MASTER_KEY)"}]'
            {{- if .Values.storage.zoneFromNode }}
            - name: QUORATE_KUBERNETES_NODE
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            {{- end }}
            {{- if $passphrase }}
            - {name: QUORATE_PASSPHRASE_FILE, value: /etc/quorate/backup/passphrase}
            {{- $env := mergeOverwrite (dict) .Values.env .Values.storage.env }}
            {{- if and $env.QUORATE_BACKUP_TO (not (hasKey $env "QUORATE_BACKUP_PASSPHRASE_FILE")) }}
            - {name: QUORATE_BACKUP_PASSPHRASE_FILE, value: /etc/quorate/backup/passphrase}
            {{- end }}
            {{- end }}
            {{- include "quorate.items" (list 12 .Values.storage.extraEnv) }}
          lifecycle:
            # Readiness is not enough: an update of a parallel StatefulSet may not wait for a pod that was already
            # down, and "kubectl delete pod" never does.
            preStop:
              httpGet: {path: "/stopz?wait={{ $stopWait }}s", port: client}
          volumeMounts:
            - {name: data, mountPath: /var/lib/quorate}
            - {name: tmp, mountPath: /tmp}
            {{- if $passphrase }}
            - {name: backup, mountPath: /etc/quorate/backup, readOnly: true}
            {{- end }}
            {{- include "quorate.webIdentityMount" .Values.storage }}
            {{- include "quorate.items" (list 12 .Values.storage.extraVolumeMounts) }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- with $passphrase }}
        - {name: backup, secret: {secretName: {{ quote . }}, defaultMode: 0440}}
        {{- end }}
        {{- include "quorate.webIdentityVolume" .Values.storage }}
        {{- include "quorate.items" (list 8 .Values.storage.extraVolumes) }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ quote .Values.storage.size }}}
