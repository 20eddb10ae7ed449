# Values that use each of the platform's rules.
url: https://chat.test
commonLabels: {team: chat}
metrics: true
ingress: {enabled: true, className: nginx, tlsSecret: chat-tls}
networkPolicy:
  trusted: [{namespaceSelector: {matchLabels: {team: chat}}}]
podSecurityContext: {runAsUser: 1000680000, runAsGroup: 1000680000, fsGroup: 1000680000}
backup: {passphraseSecret: backup-passphrase}
storage:
  zoneSpread: required
  zoneFromNode: true
  priorityClassName: important
  podLabels: {tier: data}
  serviceAccount:
    annotations: {example.org/role: backups}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}]
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: database}}}
  topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {tier: data}}}
  extraEnv:
    - {name: AWS_SECRET_ACCESS_KEY, valueFrom: {secretKeyRef: {name: bucket, key: secret}}}
  extraVolumes: [{name: archive, persistentVolumeClaim: {claimName: archive}}]
  extraVolumeMounts: [{name: archive, mountPath: /archive}]
edge:
  tlsSecret: chat-tls
  zoneSpread: none
  priorityClassName: important
  podLabels: {tier: front}
  serviceAccount: {name: existing}
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - {weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {tier: front}}}}
  extraEnv: [{name: MACHINE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
  extraVolumes: [{name: roots, configMap: {name: roots}}]
  extraVolumeMounts: [{name: roots, mountPath: /roots}]
