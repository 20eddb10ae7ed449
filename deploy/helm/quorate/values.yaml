# See docs/operations/containers.md.

image:
  # A published chart names its image. Otherwise build the Dockerfile, and push it to your registry.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The URL at which clients reach the edges, such as https://chat.example.org.
# Default: the Service, which works only inside Kubernetes.
url: ""

# Your own Secret with join-secret, edge-secret, app-key and master-key, each of 32 or more random
# letters and digits. Set it with "helm template" or Argo CD, which would generate new ones each time.
existingSecret: ""

# Variables for all nodes, such as QUORATE_WEBHOOKS. See docs/reference/configuration.md.
env: {}

# Labels for all objects and pods.
commonLabels: {}

# Runs the pods as user and group 10001. Turn it off where the platform assigns the ids, as OpenShift does.
fixedUserIDs: true
# Fields that replace the chart's, such as runAsUser, runAsGroup and fsGroup.
podSecurityContext: {}

backup:
  # A Secret with the key "passphrase". Storage pods get it as /etc/quorate/backup/passphrase: name that file
  # in "quorate backup schedule --passphrase-file". The other backup commands use it by themselves, and so does
  # a schedule that QUORATE_BACKUP_TO sets in env or storage.env. Without a passphrase, that schedule starts no new
  # location, unless QUORATE_BACKUP_UNENCRYPTED is true.
  passphraseSecret: ""

storage:
  # Before you lower it, run "quorate node remove" for the pods that will go.
  replicas: 3
  # Kubernetes refuses a change in an upgrade: see "Grow the volumes" in containers.md.
  size: 20Gi
  storageClass: ""
  # Lets a pod whose volume is lost copy the data from the others. Turn it off again afterwards.
  diskLost: false
  # How long a pod that is told to stop waits until its shards have a caught-up quorum without it.
  stopWaitSeconds: 300
  # Keeps the pods on different machines. Turn it off for a trial on fewer.
  onePerMachine: true
  # Spreads the pods over zones: preferred, required or none. With required, every machine needs a zone.
  zoneSpread: preferred
  # Before Kubernetes 1.35, pods do not learn their zone. This lets them ask, with a ClusterRole that can get nodes.
  zoneFromNode: false
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}
  env: {}
  envFrom: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  podLabels: {}
  priorityClassName: ""
  # These add to onePerMachine and zoneSpread. A constraint for zones replaces zoneSpread.
  affinity: {}
  topologySpreadConstraints: []
  # Name an existing account, or let the chart create one. Annotations imply create.
  serviceAccount: {name: "", create: false, annotations: {}}
  # With a role, the pods get a token of their service account for buckets. QUORATE_S3_WEB_IDENTITY and
  # QUORATE_FILES_WEB_IDENTITY in env turn its use on. See docs/operations/object-stores.md.
  webIdentity: {role: "", audience: sts.amazonaws.com, stsEndpoint: ""}
  # In Kubernetes' own form, so a variable can have valueFrom.
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

edge:
  replicas: 2
  # How long the cluster lists an edge whose pod is gone.
  removeAfter: 2m
  # A kubernetes.io/tls Secret for the host of url. With it, the edges serve TLS and QUIC themselves.
  tlsSecret: ""
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
  env: {}
  envFrom: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  podLabels: {}
  priorityClassName: ""
  zoneSpread: preferred
  affinity: {}
  topologySpreadConstraints: []
  serviceAccount: {name: "", create: false, annotations: {}}
  # Only for files in a bucket. Give this role no access to the backups.
  webIdentity: {role: "", audience: sts.amazonaws.com, stsEndpoint: ""}
  extraEnv: []
  extraVolumes: []
  extraVolumeMounts: []

# The Service of the edges.
service:
  type: ClusterIP
  port: 7400
  annotations: {}

# An Ingress for the host of url.
ingress:
  enabled: false
  className: ""
  tlsSecret: ""
  annotations: {}

# Serves metrics and profiles, without authentication, on port 7403 of each pod.
metrics: false

networkPolicy:
  # Closes all but the edges' client port to other pods, and the admin API to the edges.
  enabled: true
  # NetworkPolicy peers that may reach the admin API and the metrics, such as your back end and Prometheus.
  trusted: []
