# Uses the cluster's default ingress controller, such as Traefik, and cert-manager. README.md lists the controller
# settings that Deskbell needs.
#
# Each controller ignores the other's annotations. Without its own, Traefik also serves these hosts over plain HTTP. The
# nginx ones keep chat links out of the access log on clusters that still run the retired ingress-nginx.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: deskbell
  annotations:
    cert-manager.io/cluster-issuer: letsencrypt
    traefik.ingress.kubernetes.io/router.tls: "true"
    nginx.ingress.kubernetes.io/proxy-body-size: 110m
    nginx.ingress.kubernetes.io/enable-access-log: "false"
spec:
  tls:
    - hosts: [chat.example.com, sms.example.com]
      secretName: deskbell-tls
  rules:
    - host: chat.example.com
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: chat-api, port: { name: http } } } }
    - host: sms.example.com
      http:
        paths:
          - { path: /twilio/, pathType: Prefix, backend: { service: { name: sms-notifier, port: { name: http } } } }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: deskbell-panel
  annotations:
    cert-manager.io/cluster-issuer: letsencrypt
    traefik.ingress.kubernetes.io/router.tls: "true"
    nginx.ingress.kubernetes.io/proxy-body-size: 110m
    nginx.ingress.kubernetes.io/enable-access-log: "false"
spec:
  tls:
    - hosts: [desk.example.com]
      secretName: deskbell-panel-tls
  rules:
    - host: desk.example.com
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: admin-api, port: { name: http } } } }
