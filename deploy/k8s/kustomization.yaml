# Create the secrets and run the migration first, then run: kubectl apply --kustomize deploy/k8s
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: deskbell
resources:
  - namespace.yaml
  - chat-api.yaml
  - admin-api.yaml
  - sms-notifier.yaml
  - ingress.yaml
# The generated name changes with the contents, so applying new settings restarts the pods.
configMapGenerator:
  - name: deskbell-settings
    files: [deskbell.toml]
images:
  - name: deskbell
    newName: deskbell
    newTag: local
