# A small shop: a web front of six replicas behind a service, and a cart of two in a namespace of
# its own with configuration and an account.
apiVersion: v1
kind: Namespace
metadata:
  name: backend
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: cart
  namespace: backend
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cart-settings
  namespace: backend
data:
  currency: EUR
  max-items: "50"
---
apiVersion: v1
kind: Secret
metadata:
  name: cart-key
  namespace: backend
type: Opaque
stringData:
  token: not-a-real-token
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cart
  namespace: backend
  labels: {app: cart}
spec:
  replicas: 2
  selector:
    matchLabels: {app: cart}
  template:
    metadata:
      labels: {app: cart}
    spec:
      serviceAccountName: cart
      containers:
        - name: redis
          image: redis:7.4
          ports: [{containerPort: 6379}]
          envFrom:
            - configMapRef: {name: cart-settings}
          env:
            - name: TOKEN
              valueFrom:
                secretKeyRef: {name: cart-key, key: token}
          resources:
            requests: {cpu: 100m, memory: 64Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: cart
  namespace: backend
spec:
  selector: {app: cart}
  ports:
    - port: 6379
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 6
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop, tier: web}
    spec:
      containers:
        - name: web
          image: nginx:1.27
          ports:
            - containerPort: 80
          readinessProbe:
            httpGet: {path: /, port: 80}
            periodSeconds: 5
          resources:
            requests: {cpu: 200m, memory: 128Mi}
            limits: {memory: 256Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: LoadBalancer
  selector: {app: shop}
  ports:
    - port: 80
      targetPort: 80
