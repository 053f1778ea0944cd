# Runs one agent on each node. Pods reach it at the node's address (status.hostIP), port 7947.
# A hostPort needs a namespace at the pod security level "privileged". The Helm chart does without one.
# Create the swarm key and the API tokens first:
#   (umask 077; head -c 32 /dev/urandom | base64 > swarm.key; murmur token apps write > apps.token)
#   kubectl create secret generic murmur --from-file=swarm.key --from-file=murmur.tokens
apiVersion: v1
kind: Service
metadata:
  name: murmur
spec:
  clusterIP: None                  # the name resolves to every agent, so it serves as the seed list
  publishNotReadyAddresses: true   # the first agents find each other before any is ready
  selector: {app: murmur}
  ports:
    - {name: gossip, port: 7946, protocol: UDP}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: murmur
spec:
  minReadySeconds: 10   # an update stops at a pod that fails soon after it is ready
  selector:
    matchLabels: {app: murmur}
  template:
    metadata:
      labels: {app: murmur}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 75   # api.drain (1m) to finish calls and hand over data, and 15 s to leave
      securityContext:
        runAsNonRoot: true
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: agent
          image: localhost/murmur:0.9.0-SNAPSHOT
          env:
            - name: MURMUR_AGENT_NAME
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - {name: MURMUR_AGENT_BIND, value: "0.0.0.0:7946"}
            - {name: MURMUR_AGENT_JOIN, value: "murmur:7946"}
            - {name: MURMUR_API_BIND, value: "0.0.0.0:7947"}
            - {name: MURMUR_API_EXPOSED, value: "true"}
            - name: MURMUR_API_TOKENS   # required, because the host port is open to the node's network
              value: /etc/murmur/murmur.tokens
            - {name: MURMUR_API_HEALTH, value: "0.0.0.0:7948"}   # serves only health checks
            - {name: MURMUR_STORE_TEMPORARY, value: "true"}   # an emptyDir; remove this with a host directory
            - {name: MURMUR_SECURITY_KEY_FILE, value: /etc/murmur/swarm.key}
            - {name: MURMUR_SECURITY_ENVELOPE_MIN, value: "2"}   # "3" for pair keys
          ports:
            - {name: gossip, containerPort: 7946, protocol: UDP}
            - {name: api, containerPort: 7947, hostPort: 7947}
            - {name: health, containerPort: 7948}
          startupProbe: {httpGet: {path: /v1/health/live, port: health}, periodSeconds: 1, failureThreshold: 30}
          livenessProbe: {httpGet: {path: /v1/health/live, port: health}}
          readinessProbe: {httpGet: {path: /v1/health/ready, port: health}}
          resources:
            requests: {cpu: 20m, memory: 96Mi}
            limits: {memory: 256Mi}   # a quarter of it is the heap
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/murmur}
            - {name: key, mountPath: /etc/murmur, readOnly: true}
      volumes:
        # A new pod is a new member, and gets the entries from the others. To keep its identity across pods, use a host directory
        # owned by user 65532: hostPath: {path: /var/lib/murmur, type: Directory}
        - name: data
          emptyDir: {sizeLimit: 1Gi}
        - name: key
          secret: {secretName: murmur, defaultMode: 0440}
