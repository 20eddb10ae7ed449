image:
  repository: ""
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []
url: ""
existingSecret: ""
env: {}
storage:
  replicas: 3
  size: 20Gi
  storageClass: ""
  diskLost: false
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
  removeAfter: 2m
  tlsSecret: ""
  resources:
    requests: {cpu: 500m, memory: 1Gi}
    limits: {memory: 1Gi}
  env: {}
  envFrom: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
service:
  type: ClusterIP
  port: 7400
  annotations: {}
ingress:
  enabled: false
  className: ""
  tlsSecret: ""
  annotations: {}
metrics: false
networkPolicy:
  enabled: true
  trusted: []
