# Migrates the database. The previous release works with the new schema, so run this before updating the services:
#   kubectl --namespace deskbell delete job/migrate --ignore-not-found
#   kubectl apply --filename deploy/k8s/migrate.yaml && kubectl --namespace deskbell wait --for=condition=complete job/migrate
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  namespace: deskbell
spec:
  backoffLimit: 6
  template:
    spec:
      restartPolicy: OnFailure
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: migrate
          image: deskbell:local
          args: [migrate]
          envFrom: [{ secretRef: { name: deskbell-owner } }]
          resources:
            requests: { cpu: 10m, memory: 32Mi }
            limits: { memory: 128Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
