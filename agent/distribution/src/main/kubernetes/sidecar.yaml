# Runs an agent in each pod of an application, which reaches it at http://127.0.0.1:7947.
# The swarm is flat and has no passports; the chart has a sidecar with both.
# It meets the pod security level "restricted". Create the swarm key first:
#   (umask 077; head -c 32 /dev/urandom | base64 > swarm.key) && kubectl create secret generic murmur --from-file=swarm.key
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  minReadySeconds: 10
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop, murmur: member}
      annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: data}
    spec:
      terminationGracePeriodSeconds: 75   # api.drain (1m) and 15 s; add the time that the application needs to stop
      securityContext:
        runAsNonRoot: true
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: murmur
          image: localhost/murmur:0.9.0-SNAPSHOT
          restartPolicy: Always   # a sidecar: it starts before the application and stops after it
          env:
            - name: MURMUR_AGENT_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - {name: MURMUR_AGENT_BIND, value: "0.0.0.0:7946"}
            - {name: MURMUR_AGENT_JOIN, value: "shop-murmur:7946"}
            - {name: MURMUR_API_USERS, value: "*"}   # only the pod's own containers reach its loopback
            - {name: MURMUR_API_HEALTH, value: "0.0.0.0:7948"}
            - {name: MURMUR_STORE_TEMPORARY, value: "true"}   # an emptyDir
            - {name: MURMUR_SECURITY_KEY_FILE, value: /etc/murmur/swarm.key}
            - {name: MURMUR_SECURITY_ENVELOPE_MIN, value: "2"}   # "3" for pair keys
          ports:
            - {name: gossip, containerPort: 7946, protocol: UDP}
            - {name: health, containerPort: 7948}
          # The application starts once the agent has the swarm's entries and large values.
          startupProbe: {httpGet: {path: /v1/health/ready, port: health}, periodSeconds: 1, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /v1/health/live, port: health}, timeoutSeconds: 5}
          resources:
            requests: {cpu: 20m, memory: 96Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/murmur}
            - {name: key, mountPath: /etc/murmur, readOnly: true}
      containers:
        - name: shop
          image: shop:1
          env:
            - {name: MURMUR_API, value: "http://127.0.0.1:7947"}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
      volumes:
        - name: data   # each pod is a new member, and gets the entries from its peers
          emptyDir: {sizeLimit: 1Gi}
        - name: key
          secret: {secretName: murmur, defaultMode: 0440}
---
apiVersion: v1
kind: Service
metadata:
  name: shop-murmur
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {murmur: member}
  ports:
    - {name: gossip, port: 7946, protocol: UDP}
