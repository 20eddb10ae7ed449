# See docs/operations/containers.md.

image:
  # Required. No image is published: build the Dockerfile, and push it to your registry.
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
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}
  env: {}
  envFrom: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []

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
